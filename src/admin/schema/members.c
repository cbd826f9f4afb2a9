/* Descriptors of the methods for the membership register. */
#include "admin/schema/descriptor.h"

static const struct rpc_param MEMBERS_PARAMS[] = {
	{"state", RPC_STRING, false,
	 "Return only entries in this membership state (default: all states "
	 "except outside)",
	 "member_state"},
	{"prefix", RPC_STRING, false,
	 "Return only members whose name starts with this text, ignoring case "
	 "and accents"},
	{"search", RPC_STRING, false,
	 "Return only members whose name contains this text, ignoring case and "
	 "accents"},
	{"not_voted", RPC_NUMBER, false,
	 "Return only members who can vote on this proposal and have not "
	 "voted, in person or through a delegate, "
	 "including members who need to accept a link first, but no member "
	 "whose death or resignation is recorded; the proposal must be in "
	 "voting"},
	{"invited_by", RPC_HASH, false,
	 "Return only members whose invitation this registrar proposed or "
	 "approved"},
	{"guarded_by", RPC_HASH, false,
	 "Return only members who have this account as a guardian"},
	PARAM_LIMIT,
	PARAM_CURSOR,
	PARAM_PROOF,
	PARAMS_END};

static const struct rpc_field MEMBER_LIST_RESULT[] = {
	{"members[]", "member", UNIT_NONE,
	 "Members and invitations that match the filters"},
	{"cursor", "decimal or null", UNIT_ID,
	 "Cursor for the next page; null on the last page"},
	FIELD_PROOF,
	FIELDS_END};

RPC_METHOD(
	MEMBER_LIST, "member.list", RPC_READ, RPC_PUBLIC,
	.doc = "List members and invitations by account index. With a filter, "
	       "a page can be short or empty although more pages follow.",
	.params = MEMBERS_PARAMS, .result = MEMBER_LIST_RESULT,
	.errors = RPC_ERRORS(ERR_UNKNOWN_ACCOUNT, ERR_UNKNOWN_PROPOSAL,
			     ERR_NOT_VOTING, ERR_NOT_READY));

static const struct rpc_param MEMBER_PARAMS[] = {
	{"account", RPC_HASH, false,
	 "Current key, former key or invitation key of the member; give either "
	 "this or `name`"},
	{"name", RPC_STRING, false,
	 "Name of the member, ignoring case; give either this or `account`"},
	{"address", RPC_STRING, false,
	 "EVM address that the account has linked; give this instead of "
	 "`account` and `name`"},
	PARAM_PROOF,
	{"probation", RPC_BOOL, false,
	 "Include `probation_end_ms` and `key_wait_end_ms`, which have no "
	 "proof (default: false)"},
	{"pending_key", RPC_HASH, false,
	 "New key of an approved replacement that has not taken effect "
	 "(members.md 6.9); give this instead of `account` and `name`"},
	{"old_key", RPC_BOOL, false,
	 "Include `has_old_key`, which has no proof (default: false)"},
	PARAMS_END};

static const struct rpc_field MEMBER_GET_RESULT[] = {
	{"", "member", UNIT_NONE, ""},
	{"former_key", "boolean", UNIT_NONE,
	 "Whether the key in the request is a replaced key or a used "
	 "invitation key"},
	{"registrar", "boolean", UNIT_NONE,
	 "Whether the member is a registrar"},
	{"guardians[].account", "hash", UNIT_ACCOUNT,
	 "Public key of a guardian, who can approve the replacement of the "
	 "member's key"},
	{"guardians[].name", "string or null", UNIT_TEXT,
	 "Member name of the account; null if it has none"},
	{"guardians_threshold", "number", UNIT_COUNT,
	 "Number of guardians that must approve a key replacement"},
	{"guardians_from_ms", "decimal or absent", UNIT_TIME,
	 "Time at which these guardians take over, or took over, from the "
	 "previous guardians"},
	{"acts[]", "register_act", UNIT_NONE,
	 "Pending register acts that concern the member, newest first"},
	{"ended_roles[]", "ended_role or absent", UNIT_NONE,
	 "A delegate or guardian who is no longer a member; absent if there "
	 "is none"},
	{"previous_guardians[]", "object or absent", UNIT_NONE,
	 "A guardian who is, or was, in charge until `guardians_from_ms`; "
	 "absent without that field"},
	{"previous_guardians[].account", "hash or absent", UNIT_ACCOUNT,
	 "Public key of the previous guardian"},
	{"previous_guardians[].name", "string or null or absent", UNIT_TEXT,
	 "Member name of the account; null if it has none"},
	{"previous_threshold", "number or absent", UNIT_COUNT,
	 "Number of previous guardians that must approve a key replacement"},
	{"probation_end_ms", "time or absent", UNIT_TIME,
	 "Expected end of the member's probation; absent unless it is running "
	 "and was requested"},
	{"key_wait_end_ms", "time or absent", UNIT_TIME,
	 "Expected time from which the delegations of a recovered key count in "
	 "all votes; absent unless it is ahead and `probation` was requested"},
	{"has_old_key", "boolean or absent", UNIT_NONE,
	 "True if `old_key` is requested, and `old_key_acts` of voter.agenda "
	 "can have rows; otherwise absent",
	 CSV_OMITTED},
	FIELD_PROOF,
	FIELDS_END};

RPC_METHOD(MEMBER_GET, "member.get", RPC_READ, RPC_PUBLIC,
	   .doc = "Look up a member by name or by any key that the account has "
		  "had.",
	   .params = MEMBER_PARAMS, .result = MEMBER_GET_RESULT,
	   .errors = RPC_ERRORS(ERR_UNKNOWN_ACCOUNT, ERR_NAME_AMBIGUOUS,
				ERR_NOT_READY));

static const struct rpc_param PROOF_PARAMS[] = {PARAM_PROOF, PARAMS_END};

static const struct rpc_field REGISTRARS_GET_RESULT[] = {
	{"members[]", "hash", UNIT_ACCOUNT,
	 "Public keys of the registrars. A former key cannot approve acts; "
	 "a seat follows the account's key "
	 "(members.md 6.5)"},
	{"members_names[]", "string or null", UNIT_TEXT,
	 "Member names of `members`, in the same order; null for an account "
	 "without a name"},
	{"threshold", "number", UNIT_COUNT,
	 "Number of registrars that must approve a register act"},
	{"acts", "number", UNIT_COUNT, "Total number of register acts"},
	{"one_member_one_vote", "boolean", UNIT_NONE,
	 "Whether the network uses one member, one vote"},
	FIELD_PROOF,
	FIELDS_END};

RPC_METHOD(
	REGISTRARS_GET, "registrars.get", RPC_READ, RPC_PUBLIC,
	.doc = "Return the registrars, who maintain the membership register.",
	.params = PROOF_PARAMS, .result = REGISTRARS_GET_RESULT,
	.errors = RPC_NO_ERRORS);

static const struct rpc_param REGISTER_PARAMS[] = {
	{"account", RPC_HASH, false,
	 "Return only acts that concern this account"},
	{"approver", RPC_HASH, false,
	 "Return only pending acts that this registrar or guardian can "
	 "approve"},
	{"pending", RPC_BOOL, false,
	 "Return only open and delayed acts (default: false)"},
	PARAM_LIMIT,
	PARAM_CURSOR,
	PARAM_PROOF,
	PARAMS_END};

static const struct rpc_field REGISTER_ACTS_RESULT[] = {
	{"acts[]", "register_act", UNIT_NONE,
	 "Register acts that match the filters"},
	{"cursor", "decimal or null", UNIT_ID,
	 "Cursor for the next page; null on the last page"},
	FIELD_PROOF,
	FIELDS_END};

RPC_METHOD(REGISTER_ACTS, "register.acts", RPC_READ, RPC_PUBLIC,
	   .doc = "List the acts of the membership register, newest first.",
	   .params = REGISTER_PARAMS, .result = REGISTER_ACTS_RESULT,
	   .errors = RPC_ERRORS(ERR_UNKNOWN_ACCOUNT, ERR_NOT_READY));

static const struct rpc_param ACT_PARAMS[] = {
	{"act", RPC_NUMBER, true, "Number of the act"},
	PARAM_PROOF,
	PARAMS_END};

static const struct rpc_field REGISTER_ACT_RESULT[] = {
	{"", "register_act", UNIT_NONE, ""},
	{"invitations[].invitation", "hash", UNIT_KEY,
	 "Public key of the invitation. The list is empty for an invite act "
	 "that ended without being executed"},
	{"invitations[].account", "hash or null", UNIT_ACCOUNT,
	 "Current public key of the invitation's account; null if it has no "
	 "account yet"},
	{"invitations[].name", "string or null", UNIT_TEXT,
	 "Member name of the account; null if it has none"},
	{"invitations[].state", "member_state or null", UNIT_NONE,
	 "Membership state, as in the `member` object; null if the invitation "
	 "has no account yet"},
	FIELD_PROOF,
	FIELDS_END};

RPC_METHOD(
	REGISTER_ACT, "register.act", RPC_READ, RPC_PUBLIC,
	.doc = "Return an act of the membership register with its invitations.",
	.params = ACT_PARAMS, .result = REGISTER_ACT_RESULT,
	.errors = RPC_ERRORS(ERR_UNKNOWN_ACT, ERR_NOT_READY));
