/* Descriptors of the methods for meetings. */
#include "admin/schema/meetings.h"

#include "admin/schema/descriptor.h"

const struct rpc_field MEETING_FIELDS[] = {
	{"meeting", "number", UNIT_ID, "Number of the meeting"},
	{"title", "string", UNIT_TEXT, "Title"},
	{"place", "string", UNIT_TEXT, "Place; it can be empty"},
	{"state", "meeting_state", UNIT_NONE,
	 "State; an announced meeting is in session from `starts_ms`"},
	{"author", "hash", UNIT_ACCOUNT, "Convener who called the meeting"},
	{"author_name", "string or null", UNIT_TEXT,
	 "Member name of `author`; null for none"},
	{"chair", "hash", UNIT_ACCOUNT,
	 "Member who opens and closes the items"},
	{"chair_name", "string or null", UNIT_TEXT,
	 "Member name of `chair`; null for none"},
	{"approve_by_ms", "time", UNIT_TIME,
	 "Deadline for the conveners' approvals"},
	{"announced_ms", "time or null", UNIT_TIME,
	 "Time of the notice; null without a notice"},
	{"starts_ms", "time", UNIT_TIME, "Start of the window"},
	{"ends_ms", "time", UNIT_TIME, "Planned end of the window"},
	{"ended_ms", "time or null", UNIT_TIME,
	 "Time of the end, cancellation or expiry; null until then"},
	{"full_ballot", "boolean", UNIT_NONE,
	 "True if a countdown ends an item only with the attendance of a short "
	 "vote (meetings.md 3.3)"},
	{"demands_needed", "number", UNIT_COUNT,
	 "Number of demands that cause a full ballot"},
	{"items[]", "number", UNIT_ID,
	 "Proposal numbers, in the order of the agenda"},
	{"positions[].account", "hash", UNIT_ACCOUNT,
	 "Convener who has taken a step; only current conveners count"},
	{"positions[].name", "string or null", UNIT_TEXT,
	 "Member name of that convener; null for none"},
	{"positions[].approves", "boolean", UNIT_NONE,
	 "True if the convener has approved the meeting"},
	{"positions[].cancels", "boolean", UNIT_NONE,
	 "True if the convener has requested its cancellation"},
	{"positions[].chair", "hash or null", UNIT_ACCOUNT,
	 "The convener's choice of a new chair; null for none"},
	{"positions[].chair_name", "string or null", UNIT_TEXT,
	 "Member name of that choice; null for none"},
	{"demands[].account", "hash", UNIT_ACCOUNT,
	 "Member who has demanded a full ballot"},
	{"demands[].name", "string or null", UNIT_TEXT,
	 "Name of that member; null for none"},
	FIELDS_END};

#define FIELDS_CONVENERS                                                       \
	{"conveners[].account", "hash", UNIT_ACCOUNT,                          \
	 "Member who can now call and approve meetings; it has no proof"},     \
		{"conveners[].name", "string or null", UNIT_TEXT,              \
		 "Name of that member; null for none"},                        \
		{"conveners_needed", "number", UNIT_COUNT,                     \
		 "Number of conveners who must agree"},                        \
	{                                                                      \
		"notice_ms", "decimal", UNIT_DURATION,                         \
			"Current value of `meeting.notice_ms`"                 \
	}

static const struct rpc_param LIST_PARAMS[] = {
	{"state", RPC_STRING, false, "List only meetings in this state",
	 "meeting_state"},
	PARAM_LIMIT,
	PARAM_CURSOR,
	PARAM_PROOF,
	PARAMS_END};

static const struct rpc_field LIST_RESULT[] = {
	{"meetings[]", "meeting", UNIT_NONE, "Meetings, newest first"},
	{"cursor", "decimal or null", UNIT_ID,
	 "Cursor for the next page; null on the last page"},
	FIELDS_CONVENERS,
	FIELD_PROOF,
	FIELDS_END};

RPC_METHOD(MEETING_LIST, "meeting.list", RPC_READ, RPC_PUBLIC,
	   .doc = "List the meetings, and the members who can call one.",
	   .params = LIST_PARAMS, .result = LIST_RESULT,
	   .errors = RPC_NO_ERRORS);

static const struct rpc_param GET_PARAMS[] = {
	{"meeting", RPC_NUMBER, true, "Number of the meeting"},
	{"account", RPC_HASH, false, "Include `may_demand` for this account"},
	PARAM_PROOF,
	PARAMS_END};

#define FIELDS_TERMS(row)                                                      \
	{row "all_seats", "boolean", UNIT_NONE,                                \
	 "True if the item elects all seats of a named office, for new "       \
	 "terms; otherwise such an election fills the seats that are due at "  \
	 "its opening"},                                                       \
	{                                                                      \
		row "repeats", "number or null", UNIT_ID,                      \
			"The item that missed its quorum, if this item "       \
			"repeats it without a "                                \
			"quorum or amendments (meetings.md 2.4)"               \
	}

static const struct rpc_field GET_RESULT[] = {
	{"", "meeting", UNIT_NONE, ""},
	{"agenda[]", "proposal", UNIT_NONE, "The proposals in `items`"},
	FIELDS_CONVENERS,
	{"may_demand", "boolean or absent", UNIT_NONE,
	 "True if `account` is among the members who can demand a full ballot"},
	{"terms", "array or absent", UNIT_NONE,
	 "Terms of each item; absent without a notice under protocol version "
	 "12"},
	{"terms[].proposal", "number", UNIT_ID, "Number of the item"},
	FIELDS_TERMS("terms[]."),
	FIELD_PROOF,
	FIELDS_END};

RPC_METHOD(MEETING_GET, "meeting.get", RPC_READ, RPC_PUBLIC,
	   .doc = "Return a meeting with its agenda.", .params = GET_PARAMS,
	   .result = GET_RESULT,
	   .errors = RPC_ERRORS(ERR_NOT_FOUND, ERR_UNKNOWN_ACCOUNT));

static const struct rpc_param FORECAST_PARAMS[] = {
	{"proposal", RPC_NUMBER, false,
	 "Number of an item that has not opened; required unless `type` is "
	 "given"},
	{"type", RPC_STRING, false, "Type of an item that does not exist yet",
	 "proposal_type"},
	{"actions", RPC_HEX, false,
	 "Encoded actions of that item (governance.md 11) (default: none)"},
	{"text_hash", RPC_HASH, false,
	 "Hash of its title and description (governance.md 7), to recognise "
	 "the repetition of a resolution"},
	{"starts_ms", RPC_NUMBER, false, "Start of its meeting (default: now)"},
	PARAMS_END};

static const struct rpc_field FORECAST_RESULT[] = {
	{"vote_kind", "string or null", UNIT_TEXT,
	 "`list` or `roll` (authority.md 2.2); null for any other vote"},
	{"base", "number", UNIT_COUNT, "Members to whom the quorum refers"},
	{"quorum_required", "number", UNIT_COUNT,
	 "Votes that the highest of its quorums needs"},
	FIELDS_TERMS(""),
	{"without_access", "number", UNIT_COUNT,
	 "Listed members who have not accepted a link. They can vote after "
	 "accepting, except in a roll vote"},
	{"on_probation", "number", UNIT_COUNT,
	 "Members who joined too recently for this vote"},
	{"new_keys", "number", UNIT_COUNT,
	 "Members whose current key is too new for this vote"},
	{"refused[].account", "hash", UNIT_ACCOUNT,
	 "The first 32 members of the last two groups"},
	{"refused[].name", "string or null", UNIT_TEXT,
	 "Name of that member; null for none"},
	FIELDS_END};

RPC_METHOD(MEETING_FORECAST, "meeting.forecast", RPC_READ, RPC_PUBLIC,
	   .doc = "Return the quorum of an item, and the members who could not "
		  "vote on it, if the register and the rules stay as they are.",
	   .params = FORECAST_PARAMS, .result = FORECAST_RESULT,
	   .errors = RPC_ERRORS(ERR_UNKNOWN_PROPOSAL, ERR_WRONG_STATE,
				ERR_ACTION_NOT_ALLOWED));
