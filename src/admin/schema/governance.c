/* Descriptors of the methods for parameters, the council, totals and alerts. */
#include "admin/schema/descriptor.h"

#include "governance/detectors/detect.h"

static const struct rpc_param PROOF_PARAMS[] = {PARAM_PROOF, PARAMS_END};

static const struct rpc_param PARAMS_LIST_PARAMS[] = {
	PARAM_PROOF,
	{"unused", RPC_BOOL, false, "Has no effect"},
	{"known_protocol", RPC_NUMBER, false, "Has no effect"},
	PARAMS_END};

static const struct rpc_field PARAMS_LIST_RESULT[] = {
	{"params[].name", "string", UNIT_TEXT, "Parameter name"},
	{"params[].value", "decimal", UNIT_VARIES, "Value currently in effect"},
	{"params[].unit", "string", UNIT_NONE, "Unit of the value"},
	{"params[].default", "decimal", UNIT_VARIES, "Default value"},
	{"params[].min", "decimal", UNIT_VARIES, "Lowest allowed value"},
	{"params[].max", "decimal", UNIT_VARIES, "Highest allowed value"},
	{"params[].step", "decimal or null", UNIT_VARIES,
	 "Largest increase or decrease allowed in one change; null if "
	 "unlimited, or limited by a factor (governance.md 12.1)"},
	{"params[].class", "parameter_class", UNIT_NONE,
	 "Class that determines how the parameter can be changed: normal, "
	 "fixed or emergency (governance.md 12)"},
	{"params[].pending", "decimal or null", UNIT_VARIES,
	 "Approved value that is not yet in effect; null if there is none"},
	{"params[].pending_from_ms", "time or null", UNIT_TIME,
	 "Time at which `pending` takes effect; null if no value is pending, "
	 "or if it takes effect with the next consensus epoch"},
	{"params[].changed_ms", "time or null", UNIT_TIME,
	 "Time at which a change was last approved; null if there has been "
	 "none"},
	{"params[].doc", "string", UNIT_NONE, "Description of the parameter"},
	FIELD_PROOF,
	FIELDS_END};

RPC_METHOD(PARAMS_LIST, "params.list", RPC_READ, RPC_PUBLIC,
	   .doc = "List the network's parameters with their current values and "
		  "limits.",
	   .params = PARAMS_LIST_PARAMS, .result = PARAMS_LIST_RESULT,
	   .errors = RPC_NO_ERRORS);

static const struct rpc_param EXPOSURE_GET_PARAMS[] = {
	{"starts_ms", RPC_NUMBER, false,
	 "Chosen opening of the vote on an upgrade, which can raise its height "
	 "(default: after the delay of the type)"},
	{"ends_ms", RPC_NUMBER, false,
	 "Chosen end of that vote (default: after the period of the type)"},
	{"newest", RPC_BOOL, false,
	 "Report every protocol version below the newest as `needs_upgrade` "
	 "(default: only versions below 12, which have known risks)"},
	PARAMS_END};

static const struct rpc_field EXPOSURE_GET_RESULT[] = {
	{"needs_upgrade", "boolean", UNIT_NONE,
	 "Whether the protocol version is below 12 or, with `newest`, below "
	 "the newest"},
	{"needs_protection", "boolean", UNIT_NONE,
	 "Whether the network has one vote per member without "
	 "`members.protection`"},
	{"remedy", "object or null", UNIT_NONE,
	 "The next proposal to pass; null if none is needed, or if its effect "
	 "is already scheduled"},
	{"remedy.type", "string", UNIT_TEXT, "Its proposal type"},
	{"remedy.action", "action", UNIT_NONE, "Its only action"},
	{"remedy.proposal", "number or null", UNIT_ID,
	 "A recent proposal for this purpose that has not ended; null if none "
	 "was found. An upgrade does not count if its height has passed, or "
	 "if an idle network needs more than a year after the vote to reach "
	 "it"},
	{"upgrade", "object or absent", UNIT_NONE,
	 "Effects of the upgrade on this network; present with "
	 "`needs_upgrade`"},
	{"upgrade.from", "number", UNIT_ID, "Protocol version in force"},
	{"upgrade.to", "number", UNIT_ID, "Newest protocol version"},
	{"upgrade.idle_ms", "decimal or null", UNIT_DURATION,
	 "Time in which an idle network reaches the height of `remedy.action`; "
	 "null without a remedy or a heartbeat"},
	{"upgrade.changes[].id", "string", UNIT_TEXT,
	 "Name of a rule that changes"},
	{"upgrade.changes[].version", "number", UNIT_ID,
	 "Protocol version that introduces it"},
	{"upgrade.changes[].text", "string", UNIT_TEXT, "The new rule"},
	{"upgrade.lockouts[].id", "string", UNIT_TEXT,
	 "A case that could lock members out: `validators`, `council`, "
	 "`registrars`, `quorum` or `expired_invitations`"},
	{"upgrade.lockouts[].type", "string or null", UNIT_TEXT,
	 "Proposal type of a quorum; otherwise null"},
	{"upgrade.lockouts[].count", "number", UNIT_VARIES,
	 "Number of validators, remaining seats or invitations; for a quorum, "
	 "the best recent turnout in basis points"},
	{"upgrade.lockouts[].limit", "number", UNIT_VARIES,
	 "Approvals that an act needs, or the quorum in basis points; "
	 "otherwise 0"},
	{"upgrade.lockouts[].text", "string", UNIT_TEXT,
	 "The risk, and the step that avoids it"},
	FIELDS_END};

RPC_METHOD(EXPOSURE_GET, "exposure.get", RPC_READ, RPC_PUBLIC,
	   .doc = "Report whether the network lacks the newest protocol "
		  "version or member protection, which proposal adds it, and "
		  "what an upgrade changes.",
	   .params = EXPOSURE_GET_PARAMS, .result = EXPOSURE_GET_RESULT,
	   .errors = RPC_NO_ERRORS);

static const struct rpc_field COUNCIL_GET_RESULT[] = {
	{"members[]", "hash", UNIT_ACCOUNT,
	 "Public keys of the council members"},
	{"members_names[]", "string or null", UNIT_TEXT,
	 "Member names of `members`, in the same order; null for an account "
	 "without a name"},
	{"threshold", "number", UNIT_COUNT,
	 "Number of approvals that executes a council act immediately"},
	{"threshold_delayed", "number", UNIT_COUNT,
	 "Number of approvals that executes a council act after a delay; also "
	 "the number of vetoes that cancels a proposal"},
	{"acts", "number", UNIT_COUNT, "Total number of council acts"},
	FIELD_PROOF,
	FIELDS_END};

RPC_METHOD(COUNCIL_GET, "council.get", RPC_READ, RPC_PUBLIC,
	   .doc = "Return the members and thresholds of the emergency council.",
	   .params = PROOF_PARAMS, .result = COUNCIL_GET_RESULT,
	   .errors = RPC_NO_ERRORS);

static const struct rpc_param ACTS_PARAMS[] = {PARAM_LIMIT, PARAM_CURSOR,
					       PARAM_PROOF, PARAMS_END};

static const struct rpc_field COUNCIL_ACTS_RESULT[] = {
	{"acts[]", "act", UNIT_NONE, "Council acts, newest first"},
	{"cursor", "decimal or null", UNIT_ID,
	 "Cursor for the next page; null on the last page"},
	FIELD_PROOF,
	FIELDS_END};

RPC_METHOD(COUNCIL_ACTS, "council.acts", RPC_READ, RPC_PUBLIC,
	   .doc = "List the acts of the emergency council, newest first.",
	   .params = ACTS_PARAMS, .result = COUNCIL_ACTS_RESULT,
	   .errors = RPC_NO_ERRORS, .in_dashboard = true);

static const struct rpc_param ACT_PARAMS[] = {
	{"act", RPC_NUMBER, true, "Number of the act"},
	PARAM_PROOF,
	PARAMS_END};

static const struct rpc_field COUNCIL_ACT_RESULT[] = {
	{"", "act", UNIT_NONE, ""},
	{"actions[]", "action", UNIT_NONE, "Actions that the act executes"},
	{"revert[]", "action", UNIT_NONE, "Actions that revert the act"},
	FIELD_PROOF,
	FIELDS_END};

RPC_METHOD(COUNCIL_ACT, "council.act", RPC_READ, RPC_PUBLIC,
	   .doc = "Return a council act with its actions and the actions that "
		  "revert it.",
	   .params = ACT_PARAMS, .result = COUNCIL_ACT_RESULT,
	   .errors = RPC_ERRORS(ERR_UNKNOWN_ACT, ERR_NOT_READY));

static const struct rpc_field STATS_GET_RESULT[] = {
	{"height", "decimal", UNIT_HEIGHT, "Height of the latest block"},
	{"block_time_ms", "time", UNIT_TIME, "Timestamp of the latest block"},
	{"epoch", "number", UNIT_ID, "Current governance epoch"},
	{"epoch_ends_ms", "time", UNIT_TIME,
	 "Time at which the current governance epoch ends"},
	{"accounts", "number", UNIT_COUNT, "Total number of accounts"},
	{"voters", "number or null", UNIT_COUNT,
	 "Number of accounts that are eligible to vote; null if voting power "
	 "comes from a token"},
	{"stake", "decimal", UNIT_TOKENS,
	 "Total mature stake of eligible accounts, in micro-tokens"},
	{"quadratic", "decimal", UNIT_WEIGHT,
	 "Total voting power of eligible accounts under the quadratic "
	 "mechanism"},
	{"reputation", "decimal", UNIT_POINTS,
	 "Total reputation of eligible accounts, in milli-points"},
	{"treasury", "decimal", UNIT_TOKENS,
	 "Total of forfeited proposal deposits, in micro-tokens"},
	{"deposits", "decimal", UNIT_TOKENS,
	 "Total of the proposal deposits that are currently locked, in "
	 "micro-tokens"},
	{"deposit_next", "decimal", UNIT_TOKENS,
	 "Deposit that the next proposal would lock, in micro-tokens"},
	{"proposals", "number", UNIT_COUNT,
	 "Total number of proposals since the genesis"},
	{"proposals_open", "number", UNIT_COUNT,
	 "Number of proposals in state submitted or voting"},
	{"states{}", "number", UNIT_COUNT, "Number of proposals, by state"},
	{"types{}.proposals", "number", UNIT_COUNT,
	 "Number of proposals of the type"},
	{"types{}.mechanism", "mechanism", UNIT_NONE,
	 "Voting mechanism for the type, as in the `proposal` object"},
	{"types{}.states{}", "number", UNIT_COUNT,
	 "Number of proposals of the type, by state"},
	{"ended.votes", "number", UNIT_COUNT,
	 "Number of completed votes, that is, proposals that passed or were "
	 "rejected"},
	{"ended.turnout_ppm", "number", UNIT_PPM,
	 "Mean turnout of the completed votes, in millionths"},
	{"ended.ballots", "decimal", UNIT_COUNT,
	 "Total number of ballots in the completed votes"},
	{"ended.eligible", "decimal", UNIT_COUNT,
	 "Number of eligible voters, summed over the completed votes; 0 if "
	 "voting power comes from a token"},
	{"turnout[].proposal", "number", UNIT_ID,
	 "Proposal number. The last 20 completed votes are listed, newest "
	 "first"},
	{"turnout[].type", "proposal_type", UNIT_NONE,
	 "Proposal type, as in the `proposal` object"},
	{"turnout[].state", "proposal_state", UNIT_NONE,
	 "Proposal state, as in the `proposal` object"},
	{"turnout[].voting_end_ms", "time", UNIT_TIME,
	 "Time at which voting ended"},
	{"turnout[].turnout_ppm", "number", UNIT_PPM,
	 "Voting power cast, in millionths of the eligible total"},
	{"turnout[].ballots", "number", UNIT_COUNT,
	 "Number of ballots on the proposal"},
	{"turnout[].eligible", "number or null", UNIT_COUNT,
	 "Number of accounts that were eligible to vote on the proposal; null "
	 "if voting power comes from a token"},
	{"ballots", "decimal", UNIT_COUNT,
	 "Number of counted ballots on all proposals; a replaced ballot is not "
	 "counted"},
	{"transactions", "decimal", UNIT_COUNT,
	 "Number of transactions applied since the genesis"},
	FIELD_PROOF,
	FIELDS_END};

RPC_METHOD(STATS_GET, "stats.get", RPC_READ, RPC_PUBLIC,
	   .doc = "Return network-wide totals for accounts, proposals and "
		  "ballots.",
	   .params = PROOF_PARAMS, .result = STATS_GET_RESULT,
	   .errors = RPC_NO_ERRORS);

#define ALERT_KIND(symbol, number, name, ...) name ", "

static const struct rpc_param ALERTS_PARAMS[] = {
	{"kind", RPC_STRING, false,
	 "Return only alerts of this kind: " DETECTORS(
		 ALERT_KIND) "equivocation",
	 "alert_kind"},
	{"proposal", RPC_NUMBER, false,
	 "Return only alerts about the proposal with this number"},
	{"from_height", RPC_NUMBER, false,
	 "Return only alerts raised at this height or later"},
	PARAM_LIMIT,
	PARAM_CURSOR,
	PARAMS_END};

static const struct rpc_field ALERT_LIST_RESULT[] = {
	{"alerts[].alert", "number or null", UNIT_ID,
	 "Number of the detector alert; null for kind equivocation"},
	{"alerts[].kind", "alert_kind", UNIT_NONE,
	 "Kind of alert: the name of the detector, or equivocation"},
	{"alerts[].says", "string", UNIT_NONE,
	 "Human-readable description of this kind of alert"},
	{"alerts[].proposal", "number or null", UNIT_ID,
	 "Number of the proposal that the alert concerns; null if there is "
	 "none"},
	{"alerts[].height", "decimal", UNIT_HEIGHT,
	 "Height of the block that raised the alert; 0 for an equivocation "
	 "whose evidence is in no block"},
	{"alerts[].time_ms", "time or null", UNIT_TIME,
	 "Timestamp of the block that raised the alert; null for kind "
	 "equivocation"},
	{"alerts[].delayed", "boolean", UNIT_NONE,
	 "Whether the alert extended the voting period"},
	{"alerts[].accounts[]", "hash", UNIT_ACCOUNT,
	 "Public keys of up to 8 accounts that triggered the alert, largest "
	 "first"},
	{"alerts[].accounts_names[]", "string or null", UNIT_TEXT,
	 "Member names of `accounts`, in the same order; null for an account "
	 "without a name"},
	{"alerts[].figures.share_bp", "decimal or absent", UNIT_BP,
	 "Share of the voting power or stake, in basis points"},
	{"alerts[].figures.window_ms", "decimal or absent", UNIT_DURATION,
	 "Length of the observed period"},
	{"alerts[].figures.tokens", "decimal or absent", UNIT_VOTING_STAKE,
	 "Stake delegated to the account"},
	{"alerts[].figures.tokens_cast", "decimal or absent", UNIT_VOTING_STAKE,
	 "Stake of the ballots cast"},
	{"alerts[].figures.tokens_median", "decimal or absent",
	 UNIT_VOTING_STAKE, "Median stake cast in earlier votes"},
	{"alerts[].figures.weight_cast", "decimal or absent", UNIT_WEIGHT,
	 "Voting power cast"},
	{"alerts[].figures.late_weight", "decimal or absent", UNIT_WEIGHT,
	 "Voting power cast near the end of voting"},
	{"alerts[].figures.quorum_before", "decimal or absent", UNIT_WEIGHT,
	 "Voting power towards the quorum before the late ballots"},
	{"alerts[].figures.quorum_required", "decimal or absent", UNIT_WEIGHT,
	 "Voting power that the quorum requires"},
	{"alerts[].figures.quorum_now", "decimal or absent", UNIT_WEIGHT,
	 "Voting power towards the quorum with the late ballots"},
	{"alerts[].figures{}", "decimal", UNIT_VARIES,
	 "Measurements that triggered the alert, by name"},
	{"alerts[].finding", "payload_finding or absent", UNIT_NONE,
	 "Problem found in the proposal's action; present only for kind "
	 "payload"},
	{"alerts[].evidence", "hash or absent", UNIT_ID,
	 "ID of the evidence in `evidence.list`; present only for kind "
	 "equivocation"},
	{"alerts[].evidence_kind", "evidence_kind or absent", UNIT_NONE,
	 "Kind of misbehaviour, as in `evidence.list`; present only for kinds "
	 "equivocation, validator-removed and validator-needed"},
	{"cursor", "decimal or null", UNIT_ID,
	 "Cursor for the next page; null on the last page"},
	FIELDS_END};

RPC_METHOD(ALERT_LIST, "alert.list", RPC_READ, RPC_PUBLIC,
	   .doc = "List detector alerts, newest first, followed by evidence of "
		  "validator misbehaviour as kind equivocation.",
	   .params = ALERTS_PARAMS, .result = ALERT_LIST_RESULT,
	   .errors = RPC_ERRORS(ERR_UNKNOWN_PROPOSAL, ERR_NOT_READY),
	   .in_dashboard = true);
