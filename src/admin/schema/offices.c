/* Descriptor of the method for offices. */
#include "admin/schema/descriptor.h"

static const struct rpc_param OFFICE_LIST_PARAMS[] = {
	PARAM_PROOF,
	{"founder", RPC_BOOL, false,
	 "Include `founder`, which has no proof (default: false)"},
	PARAMS_END};

static const struct rpc_field OFFICE_LIST_RESULT[] = {
	{"offices[].office", "string", UNIT_TEXT,
	 "Name; only council and registrars have powers in the ledger"},
	{"offices[].seats", "number", UNIT_COUNT, "Number of seats"},
	{"offices[].election_method", "election_method or null", UNIT_NONE,
	 "Counting method of its elections; null without a definition"},
	{"offices[].groups", "number", UNIT_COUNT,
	 "Number of groups of seats whose terms end together"},
	{"offices[].endorsers", "number", UNIT_COUNT,
	 "Number of endorsers that a candidate needs"},
	{"offices[].appoints", "boolean", UNIT_NONE,
	 "True if the holders can fill a vacancy"},
	{"offices[].term_ms", "decimal", UNIT_DURATION,
	 "Term of office; 0 for none"},
	{"offices[].nomination_ms", "decimal", UNIT_DURATION,
	 "Shortest nomination period"},
	{"offices[].limits_marks", "boolean or absent", UNIT_NONE,
	 "True if a ballot has at most one mark for each seat; otherwise "
	 "absent"},
	{"offices[].plurality", "boolean or absent", UNIT_NONE,
	 "True if a single seat needs no majority despite member protection; "
	 "otherwise absent"},
	{"offices[].convenes", "boolean or absent", UNIT_NONE,
	 "True if its holders call meetings; otherwise absent"},
	{"offices[].threshold", "number", UNIT_COUNT,
	 "Approvals that an act needs; 0 for a named office"},
	{"offices[].threshold_delayed", "number", UNIT_COUNT,
	 "Approvals for a delayed act or a veto; 0 except for the council"},
	{"offices[].vacated_ms", "decimal or null", UNIT_TIME,
	 "Time at which a holder last left between elections; null if none "
	 "has"},
	{"offices[].proposal", "number or null", UNIT_ID,
	 "Pending election; null if there is none"},
	{"offices[].called_ms", "decimal or null", UNIT_TIME,
	 "Submission time of the pending election; null if there is none"},
	{"offices[].nominations_end_ms", "decimal or null", UNIT_TIME,
	 "Planned end of the nominations; null unless they are open"},
	{"offices[].shortlist_end_ms", "decimal or null", UNIT_TIME,
	 "Planned end of the shortlisting period, in which each voter can "
	 "endorse one candidate; null outside that period"},
	{"offices[].shortlist_places", "number", UNIT_COUNT,
	 "Number of candidates who remain after the shortlisting period; 0 "
	 "outside that period"},
	{"offices[].holders[].seat", "number", UNIT_ID,
	 "Number of the seat, from 1"},
	{"offices[].holders[].account", "hash or null", UNIT_ACCOUNT,
	 "Holder of the seat; null if it is vacant"},
	{"offices[].holders[].ends_ms", "decimal or null", UNIT_TIME,
	 "End of the term, after which the holder is overdue; null without a "
	 "term"},
	{"offices[].holders[].due_ms", "decimal or null", UNIT_TIME,
	 "Time from which a new election includes the seat; null for any time"},
	{"offices[].holders[].appointed", "boolean", UNIT_NONE,
	 "True if the holder was appointed"},
	{"offices[].holders[].appointee", "hash or null", UNIT_ACCOUNT,
	 "Member whom this holder has chosen for a vacancy; null for none"},
	{"offices[].holders[].name", "string or null", UNIT_TEXT,
	 "Member name of the holder; null for none"},
	{"offices[].holders[].appointee_name", "string or null", UNIT_TEXT,
	 "Member name of `appointee`; null for none"},
	{"offices[].endorsed[].account", "hash", UNIT_ACCOUNT,
	 "Candidate with an endorsement, until voting opens"},
	{"offices[].endorsed[].endorsers", "number", UNIT_COUNT,
	 "Number of that candidate's endorsers"},
	{"offices[].endorsed[].name", "string or null", UNIT_TEXT,
	 "Member name of the candidate; null for none"},
	{"founder", "hash or null or absent", UNIT_ACCOUNT,
	 "Member who can define offices and appoint their first holders; null "
	 "outside the founding period, and absent unless requested"},
	FIELD_PROOF,
	FIELDS_END};

RPC_METHOD(OFFICE_LIST, "office.list", RPC_READ, RPC_PUBLIC,
	   .doc = "List the council, the registrars and the named offices, "
		  "with their rules, holders and pending elections.",
	   .params = OFFICE_LIST_PARAMS, .result = OFFICE_LIST_RESULT,
	   .errors = RPC_NO_ERRORS);
