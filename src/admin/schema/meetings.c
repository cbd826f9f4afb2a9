/* Descriptors of the methods for meetings. */
#include "admin/schema/meetings.h"

#include "admin/schema/call_fields.h"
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
	{"postponed_to", "number or absent", UNIT_ID,
	 "Later meeting with the same agenda or only its elections, which can "
	 "still await approval; it has no proof",
	 CSV_OMITTED},
	{"postponed_from", "number or absent", UNIT_ID,
	 "Meeting that this meeting replaces; it has no proof", CSV_OMITTED},
	{"replace_by_ms", "time or absent", UNIT_TIME,
	 "Deadline of the approval if it is before `approve_by_ms`, because "
	 "items of `postponed_from` open then; it has no proof",
	 CSV_OMITTED},
	{"postponed", "boolean or absent", UNIT_NONE,
	 "True if the meeting is cancelled, and `postponed_to` has had its "
	 "notice; it has no proof",
	 CSV_OMITTED},
	{"elections_remain", "boolean or absent", UNIT_NONE,
	 "True if the meeting is cancelled, and an election on its agenda is "
	 "yet to open; it has no proof",
	 CSV_OMITTED},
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
	{"account", RPC_HASH, false,
	 "Include `may_demand` and `lapsing_proxies` for this account"},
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
	{"lapsing_proxies", "array or absent", UNIT_NONE,
	 "Proxies of `account` that cover an earlier date of this postponed "
	 "meeting, but expire before `ends_ms`; it has no proof"},
	{"lapsing_proxies[].target", "hash", UNIT_ACCOUNT, "The proxy"},
	{"lapsing_proxies[].target_name", "string or null", UNIT_TEXT,
	 "Member name of `target`; null for none"},
	{"lapsing_proxies[].types[]", "proposal_type", UNIT_NONE,
	 "Types that the meeting can decide, and for which the proxy expires"},
	{"lapsing_proxies[].renewable", "boolean", UNIT_NONE,
	 "True if the ledger would now accept a conditional delegation of "
	 "those types until `ends_ms`"},
	{"terms", "array or absent", UNIT_NONE,
	 "Terms of each item; absent without a notice that fixes them"},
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
	{"voters", "number", UNIT_COUNT,
	 "Members who can vote, including those who must first accept a link"},
	{"opens_ms", "time", UNIT_TIME,
	 "Opening of the vote; for an item, its earliest opening"},
	{"ends_ms", "time", UNIT_TIME,
	 "End of the vote, unless a chair closes it or ballots extend it"},
	{"attendance_required", "number or null", UNIT_COUNT,
	 "Own ballots that a short vote needs to end on time; null for any "
	 "other vote"},
	{"continuation_ms", "decimal or null", UNIT_DURATION,
	 "Time for which a short vote continues with fewer ballots"},
	{"cannot_pass", "object or null", UNIT_NONE,
	 "Cause for which no ballots can pass the vote; null if there is none"},
	FIELDS_CANNOT_PASS,
	{"awaits", "object or null", UNIT_NONE,
	 "An item on the same subject that is still open. A notice before its "
	 "end is no second meeting, and keeps the quorum"},
	{"awaits.proposal", "number", UNIT_ID, "Number of that item"},
	{"awaits.ends_ms", "time", UNIT_TIME, "End of its vote"},
	{"lacks_candidates", "boolean", UNIT_NONE,
	 "True if a submitted election is cancelled unless somebody stands"},
	{"provisional", "boolean", UNIT_NONE,
	 "True if a pending decision or register act can change the forecast"},
	{"blocked", "boolean", UNIT_NONE,
	 "True if clients refuse to submit it, because of `cannot_pass` or "
	 "`awaits` (meetings.md 7.3)"},
	FIELDS_END};

RPC_METHOD(MEETING_FORECAST, "meeting.forecast", RPC_READ, RPC_PUBLIC,
	   .doc = "Return the quorum of an item, and the members who could not "
		  "vote on it, if the register and the rules stay as they are.",
	   .params = FORECAST_PARAMS, .result = FORECAST_RESULT,
	   .errors = RPC_ERRORS(ERR_UNKNOWN_PROPOSAL, ERR_WRONG_STATE,
				ERR_ACTION_NOT_ALLOWED));

static const struct rpc_param PLAN_PARAMS[] = {
	{"proposal", RPC_NUMBER, false,
	 "Number of a draft or a submitted proposal; required unless `type` is "
	 "given"},
	{"type", RPC_STRING, false,
	 "Type of a proposal that does not exist yet", "proposal_type"},
	{"actions", RPC_HEX, false,
	 "Encoded actions of that proposal (governance.md 11) (default: none)"},
	{"starts_ms", RPC_NUMBER, false,
	 "Its chosen opening (default: after the delay of the type)"},
	{"ends_ms", RPC_NUMBER, false,
	 "Its chosen end (default: after the period of the type)"},
	PARAMS_END};

RPC_METHOD(PROPOSAL_FORECAST, "proposal.forecast", RPC_READ, RPC_PUBLIC,
	   .doc = "Return the voters, quorum and dates of a proposal before it "
		  "opens, and any cause for which it cannot pass. Needs one "
		  "vote per member.",
	   .params = PLAN_PARAMS, .result = FORECAST_RESULT,
	   .errors = RPC_ERRORS(ERR_UNKNOWN_PROPOSAL, ERR_WRONG_STATE,
				ERR_ACTION_NOT_ALLOWED));

static const struct rpc_param OUTLOOK_PARAMS[] = {
	{"meeting", RPC_NUMBER, true, "Number of the meeting"},
	{"starts_ms", RPC_NUMBER, false,
	 "Fail unless `account` can postpone the meeting to this start"},
	{"account", RPC_HASH, false,
	 "Convener who would call the new meeting; required with `starts_ms`"},
	{"only_elections", RPC_BOOL, false,
	 "Postpone only the elections that survive the cancellation (default: "
	 "false)"},
	PARAMS_END};

static const struct rpc_field OUTLOOK_RESULT[] = {
	{"items[].proposal", "number", UNIT_ID, "Number of an undecided item"},
	{"items[].title", "string", UNIT_TEXT, "Its title"},
	{"items[].fate", "item_fate", UNIT_NONE,
	 "Its fate if the meeting is cancelled now or, in session, ended "
	 "(meetings.md 7)"},
	{"items[].opens_ms", "time or null", UNIT_TIME,
	 "Opening of its vote; null if it is cancelled"},
	{"items[].ends_ms", "time or null", UNIT_TIME,
	 "End of its vote; null if it is cancelled"},
	{"items[].may_have_run_off", "boolean", UNIT_NONE,
	 "True if a run-off can follow it"},
	{"items[].may_withdraw", "boolean", UNIT_NONE,
	 "True if the chair can withdraw it during the session"},
	{"items[].moves_candidates", "boolean", UNIT_NONE,
	 "True if a new meeting must call this election without candidates, "
	 "and then takes them over"},
	{"missed_quorum[].proposal", "number", UNIT_ID,
	 "Item that a second meeting can decide without a quorum"},
	{"missed_quorum[].title", "string", UNIT_TEXT, "Its title"},
	{"missed_quorum[].until_ms", "time", UNIT_TIME,
	 "Latest start of that meeting"},
	{"postponement", "object or null", UNIT_NONE,
	 "Limits of a postponement; null if the meeting cannot be postponed"},
	{"postponement.earliest_ms", "time", UNIT_TIME,
	 "First permitted start, for a notice that is given now"},
	{"postponement.latest_ms", "time", UNIT_TIME, "Last permitted start"},
	{"postponement.last_day_ms", "time", UNIT_TIME,
	 "Last permitted start that is a multiple of 24 hours from the old "
	 "start; `latest_ms` if there is none"},
	{"postponement.needs_cancellation", "boolean", UNIT_NONE,
	 "True if the new meeting can be called only after the cancellation"},
	FIELDS_END};

RPC_METHOD(MEETING_OUTLOOK, "meeting.outlook", RPC_READ, RPC_PUBLIC,
	   .doc = "Return the fate of a meeting's items after its cancellation "
		  "or end, and the dates to which it can be postponed.",
	   .params = OUTLOOK_PARAMS, .result = OUTLOOK_RESULT,
	   .errors = RPC_ERRORS(ERR_NOT_FOUND, ERR_UNKNOWN_ACCOUNT,
				ERR_WRONG_STATE, ERR_BAD_DATES,
				ERR_ELECTION_PENDING, ERR_UNAUTHORISED,
				ERR_TOO_MANY_OPEN, ERR_NOT_MEMBER,
				ERR_ACTION_NOT_ALLOWED));
