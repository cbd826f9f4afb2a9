/* Field tables of the named objects that several responses share. */
#include "admin/schema/results.h"

#include "admin/schema/call_fields.h"
#include "admin/schema/election_fields.h"
#include "admin/schema/hidden_fields.h"
#include "admin/schema/meetings.h"
#include "admin/schema/power.h"

static const struct rpc_field OUTCOME[] = {
	{"code", "number", UNIT_ID, "Error number; 0 for success"},
	{"name", "string", UNIT_TEXT, "Error name; ok for success"},
	FIELDS_END};

static const struct rpc_field PROPOSAL[] = {
	{"proposal", "number", UNIT_ID, "Proposal number"},
	{"id", "hash", UNIT_ID,
	 "Proposal ID, a hash that covers the proposer, type, text and "
	 "actions"},
	{"type", "proposal_type", UNIT_NONE,
	 "Proposal type: standard, technical, emergency, constitutional, "
	 "treasury, parameter or crosschain"},
	{"mechanism", "mechanism", UNIT_NONE,
	 "Voting mechanism: token-weighted, quadratic, reputation-weighted, "
	 "hybrid or one-member-one-vote"},
	{"state", "proposal_state", UNIT_NONE,
	 "Proposal state: draft, submitted, voting, decrypting, counting, "
	 "passed, "
	 "rejected, cancelled, expired, queued, executed or execution-failed"},
	{"reason", "string", UNIT_TEXT,
	 "Human-readable reason why the proposal was rejected, was cancelled, "
	 "expired or failed; otherwise empty. For a cancellation, this is the "
	 "reason given by the account that cancelled it, if any"},
	{"title", "string", UNIT_TEXT, "Title of the proposal"},
	{"proposer", "hash", UNIT_ACCOUNT,
	 "Public key of the account that created the proposal"},
	{"proposer_name", "string or null", UNIT_TEXT,
	 "Member name of `proposer`; null if there is none"},
	{"submitted_ms", "time or null", UNIT_TIME,
	 "Time at which the proposal was submitted; null if it is, or ended "
	 "as, a draft"},
	{"voting_start_ms", "time or null", UNIT_TIME,
	 "Time at which voting opened or is scheduled to open; null if not yet "
	 "known"},
	{"voting_end_ms", "time or null", UNIT_TIME,
	 "Time at which voting ended or is scheduled to end; null if not yet "
	 "known"},
	FIELD_EXPECTED_END(""),
	FIELD_MAY_END_EARLY(""),
	FIELD_ENDED_EARLY(""),
	{"execute_after_ms", "time or null", UNIT_TIME,
	 "End of the timelock, or of the wait for appeals; null unless the "
	 "proposal has passed and was queued"},
	{"expires_ms", "time or null", UNIT_TIME,
	 "Time at which the draft expires or would have expired; null if not "
	 "applicable"},
	{"ended_ms", "time or null", UNIT_TIME,
	 "Time at which the proposal reached its final state; null until then"},
	{"deposit", "decimal", UNIT_TOKENS,
	 "Deposit that the proposal currently locks, in micro-tokens"},
	{"snapshot_height", "decimal", UNIT_HEIGHT,
	 "Height of the block that opened voting, at which voting power was "
	 "fixed; 0 before voting opens"},
	{"turnout_ppm", "number or null", UNIT_PPM,
	 "Voting power cast, in millionths of the eligible total; null before "
	 "voting opens"},
	{"action_count", "number", UNIT_COUNT,
	 "Number of actions in the proposal"},
	{"tally", "tally or absent", UNIT_NONE,
	 "Tally; in a list, only with `tallies` and once voting has opened"},
	{"waits_for_slot", "boolean or absent", UNIT_NONE,
	 "True if the planned start has passed, and voting opens when a "
	 "reserved slot is free (governance.md 7)"},
	{"reason_unavailable", "boolean or absent", UNIT_NONE,
	 "True in a row of a list if the node has yet to fetch the reason for "
	 "the cancellation from its peers; `reason` is then a placeholder"},
	FIELD_ELECTION(""),
	FIELD_PRIVACY,
	FIELDS_CALL,
	FIELDS_ITEM,
	FIELD_REPORTED_LOSS,
	FIELD_REVIEW,
	FIELDS_END};

static const struct rpc_field REVIEW[] = {
	{"established", "number", UNIT_COUNT,
	 "Ballots that members signed themselves, and that a roll vote would "
	 "accept"},
	{"recent", "number", UNIT_COUNT,
	 "Votes whose member, key or delegation a roll vote would refuse. "
	 "Delegated votes without a ballot are added when voting ends"},
	{"appeal_until_ms", "time or absent", UNIT_TIME,
	 "End of the period for appeals; absent unless the result waits or has "
	 "waited"},
	{"waits_until_ms", "time or absent", UNIT_TIME,
	 "While the result waits: the time at which it takes effect, unless an "
	 "appeal succeeds or is extended"},
	{"appeal", "number or absent", UNIT_ID,
	 "Proposal that appeals against this result"},
	{"general_appeal", "number or absent", UNIT_ID,
	 "Latest general appeal for which the result has waited"},
	{"cancelled_by", "number or absent", UNIT_ID,
	 "Appeal that cancelled the result"},
	FIELDS_END};

static const struct rpc_field CHOICE[] = {
	{"weight", "decimal", UNIT_WEIGHT,
	 "Total voting power counted for the choice"},
	{"direct", "decimal", UNIT_WEIGHT,
	 "Part of `weight` that is the voters' own"},
	{"delegated", "decimal", UNIT_WEIGHT,
	 "Part of `weight` that was delegated to the voters"},
	{"voters", "number", UNIT_COUNT,
	 "Number of accounts that voted for the choice"},
	{"stake", "decimal", UNIT_TOKENS,
	 "Own and delegated stake counted for the choice, in micro-tokens"},
	FIELDS_END};

static const struct rpc_field TALLY[] = {
	{"proposal", "number", UNIT_ID, "Proposal number"},
	{"state", "proposal_state", UNIT_NONE,
	 "Proposal state, as in the `proposal` object"},
	{"mechanism", "mechanism", UNIT_NONE,
	 "Voting mechanism, as in the `proposal` object. All voting power in "
	 "the tally is in the integer units of this mechanism (governance.md "
	 "6)"},
	{"choices.for", "choice or absent", UNIT_NONE,
	 "Totals of the ballots in favour; absent only with `choices.hidden`"},
	{"choices.against", "choice or absent", UNIT_NONE,
	 "Totals of the ballots against; absent only with `choices.hidden`"},
	{"choices.abstain", "choice or absent", UNIT_NONE,
	 "Totals of the abstentions; absent only with `choices.hidden`"},
	{"choices.hidden", "choice or absent", UNIT_NONE,
	 "Totals of all ballots of a hidden vote, until the last one is "
	 "opened; otherwise absent. With it, every field that depends on the "
	 "choices is null"},
	{"eligible.weight", "decimal", UNIT_WEIGHT,
	 "Total voting power of all eligible accounts; the current total "
	 "unless voting has opened. In a protected resolution, the base of the "
	 "quorum (authority.md 2.5)"},
	{"eligible.voters", "number or null", UNIT_COUNT,
	 "Number of eligible accounts; null if voting power comes from a "
	 "token"},
	{"eligible.members_before_ms", "decimal or absent", UNIT_TIME,
	 "For a vote on the register or on authority: the members from before "
	 "this "
	 "time are eligible (members.md 5.4, authority.md 2.2)"},
	{"eligible.includes_invitations", "boolean or absent", UNIT_NONE,
	 "True if invitations that were valid when voting opened are eligible "
	 "(members.md 7.4)"},
	{"fixed_end", "boolean or absent", UNIT_NONE,
	 "True if ballots cannot move the chosen end of voting"},
	{"quorum.required", "decimal", UNIT_WEIGHT,
	 "Minimum voting power that must be cast to meet the quorum"},
	{"quorum.reached", "decimal or null", UNIT_WEIGHT,
	 "Voting power cast that counts towards the quorum"},
	{"quorum.met", "boolean or null", UNIT_NONE,
	 "Whether the quorum is met"},
	{"quorum.bp", "number", UNIT_BP,
	 "Quorum as a share of the eligible voting power, in basis points",
	 CSV_UNCONVERTED},
	{"quorum.counts_abstain", "boolean", UNIT_NONE,
	 "Whether abstentions count towards the quorum"},
	{"quorum.counts_against", "boolean or absent", UNIT_NONE,
	 "True if ballots against count towards the quorum and the token "
	 "floor"},
	{"floor.required", "decimal", UNIT_TOKENS,
	 "Token floor: the minimum combined stake of for and abstain ballots, "
	 "in micro-tokens; 0 if there is no floor"},
	{"floor.reached", "decimal or null", UNIT_TOKENS,
	 "Stake that counts towards the token floor, in micro-tokens"},
	{"floor.met", "boolean or null", UNIT_NONE,
	 "Whether the token floor is met"},
	{"approval.threshold_bp", "number", UNIT_BP,
	 "Approval threshold: the required share of for among for and against, "
	 "in basis points"},
	{"approval.strict", "boolean", UNIT_NONE,
	 "Whether the share must exceed the threshold; if false, reaching it "
	 "is enough"},
	{"approval.met", "boolean or null", UNIT_NONE,
	 "Whether the approval threshold is met"},
	{"approval.ballots_needed", "number or absent", UNIT_COUNT,
	 "For an appeal against a result: the own ballots in favour that "
	 "`approval.met` also requires",
	 CSV_OMITTED},
	{"would_pass", "boolean or null", UNIT_NONE,
	 "Whether the proposal would pass if voting closed now; for an "
	 "election, whether its marks would be counted. With `proof` and "
	 "without member protection, it disregards `further` (authority.md "
	 "1.1)"},
	FIELD_ELECTION(""),
	FIELD_PRIVACY,
	{"further[]", "tally or absent", UNIT_NONE,
	 "The tally under each further set of thresholds that the same ballots "
	 "must pass "
	 "(authority.md 1.1); absent if there are none"},
	FIELDS_CALL,
	FIELD_SCALE(""),
	FIELDS_ITEM,
	{"attendance", "object or absent", UNIT_NONE,
	 "The condition for a short vote to end on time; absent once it was "
	 "continued"},
	{"attendance.required", "decimal or absent", UNIT_COUNT,
	 "Members who must cast their own ballots"},
	{"attendance.reached", "decimal or absent", UNIT_COUNT,
	 "Members who have done so"},
	{"attendance.met", "boolean or absent", UNIT_NONE,
	 "Whether they are enough"},
	FIELDS_END};

static const struct rpc_field ACTION[] = {
	{"kind", "action_kind", UNIT_NONE,
	 "Kind of action: text, parameter, reputation, validators, council, "
	 "upgrade, transfer, call, override, registrars, appeal, reconcile, "
	 "close-chain, election, office, trustees or appeal-result. Each "
	 "optional field is "
	 "present only for the "
	 "kinds that its description names. The kind treasury-call has the "
	 "fields of call"},
	{"words", "string", UNIT_TEXT,
	 "Human-readable description of the action"},
	{"text", "string or absent", UNIT_TEXT,
	 "For kind text: the text of the resolution"},
	{"key", "string or absent", UNIT_NONE,
	 "For kind parameter: the parameter name"},
	{"value", "decimal or absent", UNIT_VARIES,
	 "For kind parameter: the new value. For kind call: the amount sent "
	 "with the call, in wei"},
	{"account", "hash or absent", UNIT_ACCOUNT,
	 "For kinds reputation and dismiss: the public key of the recipient or "
	 "holder"},
	{"name", "string or null or absent", UNIT_TEXT,
	 "For kinds reputation and dismiss: the member name of `account`; null "
	 "if it "
	 "has none"},
	{"contribution", "contribution or absent", UNIT_NONE,
	 "For kind reputation: the type of contribution, one of code_commit, "
	 "bug_report, security_audit, documentation, community_support, "
	 "research or governance_proposal"},
	{"points", "decimal or number or absent", UNIT_POINTS,
	 "For kind reputation: the award, in milli-points, as a string. For "
	 "kind election: the number of points that a ballot distributes, or 0"},
	{"node_id", "hash or absent", UNIT_NODE,
	 "For kind validators: the public key of the validator"},
	{"weight", "decimal or absent", UNIT_WEIGHT,
	 "For kind validators: the new weight; 0 removes the validator"},
	{"members[]", "hash or absent", UNIT_ACCOUNT,
	 "For kinds council, registrars and trustees: the public keys of the "
	 "new "
	 "members"},
	{"members_names[]", "string or null or absent", UNIT_TEXT,
	 "For the same kinds: the member names of `members`, in "
	 "the same order; null for an account without a name"},
	{"threshold", "number or absent", UNIT_COUNT,
	 "For kind council: the number of approvals that executes an act "
	 "immediately. For kind registrars: the number of approvals that an "
	 "act needs"},
	{"threshold_delayed", "number or absent", UNIT_COUNT,
	 "For kind council: the number of approvals that executes an act after "
	 "a delay"},
	{"act", "number or absent", UNIT_ID,
	 "For kind appeal: the number of the register act to overturn, or "
	 "4294967295 for a general appeal"},
	{"version", "number or absent", UNIT_ID,
	 "For kind upgrade: the new protocol version"},
	{"build", "hash or absent", UNIT_ID,
	 "For kind upgrade: the hash of a build that supports the version"},
	{"height", "decimal or absent", UNIT_HEIGHT,
	 "For kind upgrade: the earliest height at which the version applies"},
	{"chain", "decimal or absent", UNIT_ID,
	 "For kinds transfer, call, reconcile and close-chain: the EVM chain "
	 "ID"},
	{"token", "address or null or absent", UNIT_ADDRESS,
	 "For kind transfer: the token address; null for the native coin"},
	{"to", "address or absent", UNIT_ADDRESS,
	 "For kind transfer: the address of the recipient"},
	{"amount", "decimal or absent", UNIT_BASE,
	 "For kind transfer: the amount, in base units"},
	{"target", "address or absent", UNIT_ADDRESS,
	 "For kind call: the address of the contract", CSV_WITH_NAME},
	{"data", "hex or absent", UNIT_NONE,
	 "For kind call: the function selector and arguments"},
	{"gas", "decimal or absent", UNIT_GAS,
	 "For kind call: the exact amount of gas provided to the call"},
	{"code_hash", "hash or absent", UNIT_ID,
	 "For kind call: the required hash of the target's code; all zeros "
	 "accepts any code"},
	{"implementation", "address or absent", UNIT_ADDRESS,
	 "For kind call: the implementation to which the target, a proxy, must "
	 "point; absent if none is required"},
	{"require_true", "boolean or absent", UNIT_NONE,
	 "For kind call: true if the call fails unless it returns true; "
	 "otherwise absent"},
	{"signature", "string or absent", UNIT_TEXT,
	 "For kind call: the function signature that the proposer supplied. "
	 "Use it only if the decoded arguments encode to `data` again"},
	{"correction", "string or absent", UNIT_TOKENS,
	 "For kind reconcile: the new correction of the vault balance, as a "
	 "signed decimal number of micro-tokens"},
	{"stake_to", "address or absent", UNIT_ADDRESS,
	 "For kind close-chain: the recipient of all tokens in the vault; "
	 "absent if they stay there"},
	{"proposal", "number or absent", UNIT_ID,
	 "For kind override: the number of the vetoed proposal. For kind "
	 "appeal-result: that of the proposal whose result is contested"},
	{"method", "election_method or absent", UNIT_NONE,
	 "For kind election: the counting method"},
	{"seats", "number or absent", UNIT_COUNT,
	 "For kinds election and office: the number of seats; 0 for a budget, "
	 "and to remove the definition of an office"},
	{"max_choices", "number or absent", UNIT_COUNT,
	 "For kind election: the most marks on a ballot; 0 for no limit"},
	{"max_score", "number or absent", UNIT_COUNT,
	 "For kind election: the highest score; 0 unless the method is score"},
	{"default_option", "number or null or absent", UNIT_ID,
	 "For kind election: the number of the Schulze method's default "
	 "option; null if there is none"},
	{"budget", "decimal or absent", UNIT_VARIES,
	 "For kind election: the budget, in 10^-`decimals` of `unit`; 0 if "
	 "there is none"},
	{"decimals", "number or absent", UNIT_COUNT,
	 "For kind election: the decimal places of the budget and the costs"},
	{"asset_decimals", "number or absent", UNIT_COUNT,
	 "For kind election: the decimal places of the asset that a budget "
	 "pays; 0 without payments"},
	{"unit", "string or absent", UNIT_NONE,
	 "For kind election: the unit of the budget; may be empty"},
	{"stop_at_first_misfit", "boolean or absent", UNIT_NONE,
	 "For kind election: whether greedy selection stops at the first "
	 "project that does not fit"},
	{"office", "string or null or absent", UNIT_NONE,
	 "For kinds office, dismiss and election: the name of the office; null "
	 "if an "
	 "election fills none. The new thresholds of the council or the "
	 "registrars are `threshold` and `threshold_delayed`"},
	{"options[]", "option or absent", UNIT_NONE,
	 "For kind election: the options, which are numbered from 1"},
	{"min_support_bp", "number or absent", UNIT_BP,
	 "For kind election: the proposer's minimum support; absent if there "
	 "is none"},
	{"election_method", "election_method or null or absent", UNIT_NONE,
	 "For kind office: counting method of its elections; null without a "
	 "definition"},
	{"groups", "number or absent", UNIT_COUNT,
	 "For kind office: number of groups of seats whose terms end together"},
	{"endorsers", "number or absent", UNIT_COUNT,
	 "For kind office: number of endorsers that a candidate needs"},
	{"appoints", "boolean or absent", UNIT_NONE,
	 "For kind office: true if the holders can fill a vacancy"},
	{"term_ms", "decimal or absent", UNIT_DURATION,
	 "For kind office: term of office; 0 for none"},
	{"nomination_ms", "decimal or absent", UNIT_DURATION,
	 "For kind office: shortest nomination period"},
	{"limits_marks", "boolean or absent", UNIT_NONE,
	 "For kind office: true if a ballot has at most one mark for each "
	 "seat"},
	{"plurality", "boolean or absent", UNIT_NONE,
	 "For kind office: true if a single seat needs no majority"},
	{"convenes", "boolean or absent", UNIT_NONE,
	 "For kind office: true if its holders call meetings"},
	FIELDS_END};

static const struct rpc_field OPTION[] = {
	{"label", "string", UNIT_TEXT, "Label of the option"},
	{"description", "string", UNIT_TEXT,
	 "Description of the option; may be empty"},
	{"cost", "decimal", UNIT_VARIES,
	 "Cost, on the scale of the election's `budget`; 0 without a budget"},
	{"account", "hash or null", UNIT_ACCOUNT,
	 "Public key of the candidate; null if no office is filled"},
	{"name", "string or null or absent", UNIT_TEXT,
	 "Member name of the candidate, if there is one"},
	{"actions[]", "action", UNIT_NONE,
	 "Actions that are executed only if the option wins"},
	FIELDS_END};

static const struct rpc_field ACT[] = {
	{"act", "number", UNIT_ID, "Number of the council act"},
	{"title", "string", UNIT_TEXT, "Title of the act"},
	{"state", "act_state", UNIT_NONE,
	 "State of the act: open, delayed, done, failed or expired"},
	{"author", "hash", UNIT_ACCOUNT,
	 "Public key of the council member that proposed the act"},
	{"author_name", "string or null", UNIT_TEXT,
	 "Member name of `author`; null if there is none"},
	{"nonce", "decimal", UNIT_ID,
	 "Nonce of the transaction that proposed the act"},
	{"created_ms", "time", UNIT_TIME, "Time at which the act was proposed"},
	{"due_ms", "time", UNIT_TIME,
	 "Time at which the act expires or will be executed; for a finished "
	 "act, the time at which it finished"},
	{"approvals[]", "hash", UNIT_ACCOUNT,
	 "Public keys of the accounts that approved the act, its author first"},
	{"approvals_names[]", "string or null", UNIT_TEXT,
	 "Member names of `approvals`, in the same order; null for an account "
	 "without a name"},
	{"approvals_of_members", "number", UNIT_COUNT,
	 "Number of approvals from current council members; for an act that "
	 "has ended, use `approvals`"},
	{"failure", "string or null", UNIT_NONE,
	 "Name of the error that prevented execution of the act; null if there "
	 "was none"},
	{"ratification", "number or null", UNIT_ID,
	 "Number of the proposal in which the voters ratify the act; null if "
	 "there is none"},
	{"ratification_state", "proposal_state or null", UNIT_NONE,
	 "State of the ratification proposal; null if there is none"},
	{"revert_failure", "string or null", UNIT_NONE,
	 "Name of the error that prevented the act from being reverted; null "
	 "if there was none"},
	FIELDS_END};

static const struct rpc_field MEMBER[] = {
	{"account", "hash", UNIT_ACCOUNT, "Current public key of the account"},
	{"name", "string or null", UNIT_TEXT,
	 "Member name of the account; null if it has none"},
	{"index", "number", UNIT_ID,
	 "Index of the account in the account table"},
	{"state", "member_state", UNIT_NONE,
	 "Membership state: member, excluded or left for a member; invited, "
	 "withdrawn or expired for an invitation; outside for an account that "
	 "is not a member. With member protection, an invited or expired "
	 "account "
	 "is a listed member without access (members.md 4.9)"},
	{"eligible", "boolean", UNIT_NONE,
	 "Whether the account is eligible to vote"},
	{"invitation", "hash or null", UNIT_KEY,
	 "Public key of the invitation that created the account; null if it "
	 "was not invited"},
	{"invited_by", "hash or null", UNIT_ACCOUNT,
	 "Public key of the registrar that proposed the invitation; null if "
	 "the account was not invited",
	 CSV_WITHOUT_NAME},
	{"invited_by_name", "string or null", UNIT_TEXT,
	 "Member name of `invited_by`; null if there is none"},
	{"invited_act", "number or null", UNIT_ID,
	 "Number of the register act that issued the invitation and lists its "
	 "approvers; null if the account was not invited"},
	{"expires_ms", "time or null", UNIT_TIME,
	 "Expiry time of an invitation that has not been accepted; otherwise "
	 "null"},
	{"joined_ms", "time or null", UNIT_TIME,
	 "Time at which the invitation was accepted; null if none was "
	 "accepted"},
	{"removed_act", "number or null", UNIT_ID,
	 "Number of the register act that removed the member or invitation; "
	 "null if there is none"},
	{"link_act", "number or absent", UNIT_ID,
	 "Number of the register act that issued the member's latest new link; "
	 "absent if there is none",
	 CSV_OMITTED},
	{"link_expires_ms", "time or absent", UNIT_TIME,
	 "Time at which the latest link stops, or stopped, working; absent "
	 "if `expires_ms` gives it, or if the link was accepted",
	 CSV_OMITTED},
	FIELDS_END};

static const struct rpc_field REGISTER_ACT[] = {
	{"act", "number", UNIT_ID, "Number of the register act"},
	{"kind", "register_kind", UNIT_NONE,
	 "Kind of act: invite, withdraw, replace, exclude, leave or link"},
	{"state", "register_state", UNIT_NONE,
	 "State of the act: open, delayed, done, failed, expired, objected, "
	 "retracted or overturned"},
	{"pending", "boolean", UNIT_NONE, "Whether the act is open or delayed"},
	{"account", "hash or null", UNIT_ACCOUNT,
	 "Public key of the member that the act concerns; null unless the kind "
	 "is replace, exclude or leave"},
	{"name", "string or null", UNIT_TEXT,
	 "Member name of the account; null if it has none"},
	{"count", "number", UNIT_COUNT,
	 "Number of invitations, for kinds invite and withdraw"},
	{"expires_ms", "time or null", UNIT_TIME,
	 "Time at which the invitations expire; null unless the kind is "
	 "invite"},
	{"old_key", "hash or null", UNIT_KEY,
	 "Key that is replaced; null unless the kind is replace"},
	{"new_key", "hash or null", UNIT_KEY,
	 "Replacement key; null unless the kind is replace"},
	{"ground", "string", UNIT_TEXT,
	 "Reason that the author gave for the act"},
	{"own", "boolean or absent", UNIT_NONE,
	 "True if the member replaced their own key"},
	{"contested", "boolean or absent", UNIT_NONE,
	 "True if the replacement was repeated after an objection, so that "
	 "only an appeal can stop it"},
	{"wallet", "boolean or absent", UNIT_NONE,
	 "True if the account's linked address requested the replacement"},
	{"holds_seat", "boolean or absent", UNIT_NONE,
	 "True while a registrar's seat would not yet follow the new key"},
	{"departure", "boolean or absent", UNIT_NONE,
	 "True if the exclusion reports a death or a resignation, so that the "
	 "member can object to it"},
	{"appeal_until_ms", "decimal or absent", UNIT_TIME,
	 "End of the appeal period of an act that is done"},
	{"author", "hash", UNIT_ACCOUNT,
	 "Public key of the account that proposed the act"},
	{"author_name", "string or null", UNIT_TEXT,
	 "Member name of `author`; null if there is none"},
	{"nonce", "decimal", UNIT_ID,
	 "Nonce of the transaction that proposed the act"},
	{"created_ms", "time", UNIT_TIME, "Time at which the act was proposed"},
	{"due_ms", "time", UNIT_TIME,
	 "Time at which the act expires or will be executed; for a finished "
	 "act, the time at which it finished"},
	{"approvals[]", "hash", UNIT_ACCOUNT,
	 "Public keys of the accounts that approved the act, its author first"},
	{"approvals_names[]", "string or null", UNIT_TEXT,
	 "Member names of `approvals`, in the same order; null for an account "
	 "without a name"},
	{"registrars.approved", "number", UNIT_COUNT,
	 "Number of approvals from current registrars; for an act that has "
	 "ended, use `approvals`"},
	{"registrars.needed", "number", UNIT_COUNT,
	 "Number of registrar approvals required; 0 if registrars cannot "
	 "approve the act"},
	{"guardians.approved", "number", UNIT_COUNT,
	 "Number of approvals from the guardians who are in charge of the act "
	 "(members.md 3.1)"},
	{"guardians.needed", "number", UNIT_COUNT,
	 "Number of guardian approvals required; 0 if guardians cannot approve "
	 "the act. Reaching either the registrars' or the guardians' threshold "
	 "is enough"},
	{"failure", "string or null", UNIT_NONE,
	 "Name of the error that prevented execution of the act; null if there "
	 "was none"},
	{"appeal", "number or null", UNIT_ID,
	 "Number of the latest proposal that appeals against the act; null if "
	 "there is none"},
	{"appeal_state", "proposal_state or null", UNIT_NONE,
	 "State of the appeal proposal; null if there is none"},
	{"may_appeal", "boolean", UNIT_NONE,
	 "Whether other members can currently appeal against the act"},
	{"member_may_appeal", "boolean", UNIT_NONE,
	 "Whether the member that the act concerns can currently appeal "
	 "against it"},
	{"general_appeal", "number or absent", UNIT_ID,
	 "Number of the running general appeal, if it covers the act"},
	FIELDS_END};

static const struct rpc_field SIGNED[] = {
	{"weight", "decimal", UNIT_WEIGHT,
	 "Total weight of the validators that have signed"},
	{"needed", "decimal", UNIT_WEIGHT,
	 "Minimum weight required for a certificate"},
	{"validators[]", "hash", UNIT_NODE,
	 "Public keys of the validators that have signed"},
	FIELDS_END};

static const struct rpc_field EXECUTION[] = {
	{"proposal", "number or null", UNIT_ID,
	 "Number of the proposal that the chain batch executes; null for stake "
	 "withdrawals and for a foreign chain batch"},
	{"chain", "decimal", UNIT_ID, "EVM chain ID"},
	{"nonce", "decimal", UNIT_ID,
	 "Sequence number of the chain batch on its chain"},
	{"state", "string", UNIT_NONE,
	 "State of the chain batch: signing, certified, executed, failed, "
	 "cancelled, abandoned (its chain was closed before the result was "
	 "known) or lost (the chain lost it, and it was not executed again)"},
	{"deadline_ms", "time", UNIT_TIME,
	 "Time after which the gateway no longer accepts the chain batch"},
	{"emergency", "boolean", UNIT_NONE,
	 "Whether this is an emergency chain batch, which needs more than four "
	 "fifths of the weight instead of two thirds"},
	{"cancelling", "boolean", UNIT_NONE,
	 "Whether the validators are signing a cancellation of the chain "
	 "batch"},
	{"cancel_weight", "decimal", UNIT_WEIGHT,
	 "Total weight of the validators that have signed the cancellation"},
	{"foreign", "boolean", UNIT_NONE,
	 "Whether the nonce was used on the chain by a chain batch that this "
	 "network did not create, which indicates stolen keys"},
	{"signed", "signed", UNIT_NONE,
	 "Signatures collected for the chain batch or, if `cancelling` is "
	 "true, for its cancellation"},
	{"reported", "object or null", UNIT_NONE,
	 "Validators' reports of the outcome in a finalised EVM block; null "
	 "once the chain batch is settled"},
	{"reported.weight", "decimal", UNIT_WEIGHT,
	 "Total weight of the validators that have reported the outcome"},
	{"reported.total", "decimal", UNIT_WEIGHT,
	 "Total weight of the validator set"},
	{"settled", "object or null", UNIT_NONE,
	 "Outcome on which the validators agreed; null until the chain batch "
	 "is settled"},
	{"settled.outcome", "string", UNIT_NONE,
	 "Outcome of the chain batch: executed, failed, cancelled, abandoned "
	 "or lost"},
	{"settled.block", "decimal", UNIT_HEIGHT,
	 "Number of the EVM block that settled the chain batch"},
	{"settled.tx", "data", UNIT_ID,
	 "Hash of the EVM transaction that settled the chain batch"},
	{"settled.relayer", "address", UNIT_ADDRESS,
	 "Address that sent the EVM transaction"},
	{"settled.fee_wei", "decimal", UNIT_BASE,
	 "Fee of the EVM transaction, in wei"},
	{"settled.reason", "string", UNIT_TEXT,
	 "Human-readable reason why execution failed; empty for other "
	 "outcomes"},
	{"relay", "object or null", UNIT_NONE,
	 "This node's progress in relaying the chain batch; null if it is not "
	 "relaying it"},
	{"relay.state", "string", UNIT_NONE,
	 "Relay state: waiting, checking, sending or done"},
	{"relay.tx", "data or null", UNIT_ID,
	 "Hash of the latest EVM transaction that this node sent; null if it "
	 "has sent none"},
	{"relay.attempts", "number", UNIT_COUNT,
	 "Number of EVM transactions that this node has sent for the chain "
	 "batch"},
	{"relay.held_until_ms", "time or null", UNIT_TIME,
	 "Time until which the gateway delays the chain batch; null if it is "
	 "not delayed, or is set aside and can run at any time within the "
	 "limits"},
	{"relay.problem", "string", UNIT_NONE,
	 "Reason why relaying cannot proceed; empty if there is no problem"},
	{"relay.set_aside", "boolean or absent", UNIT_NONE,
	 "True if the gateway has set the chain batch aside after a failure, "
	 "so that it can run after its deadline; otherwise absent"},
	{"simulation", "object or null", UNIT_NONE,
	 "Result of this node's dry run of the chain batch; null if it has not "
	 "run one"},
	{"simulation.ok", "boolean", UNIT_NONE,
	 "Whether the dry run succeeded"},
	{"simulation.reason", "string", UNIT_TEXT,
	 "Reason why the dry run failed; empty if it succeeded"},
	{"waiting", "object or absent", UNIT_NONE,
	 "Why the chain batch waits, according to this node, which need not be "
	 "a validator; absent if no wait is known"},
	{"waiting.cause", "string or absent", UNIT_NONE,
	 "Cause: delay, failure, order (an earlier decision comes first), "
	 "freeze or cancellation"},
	{"waiting.reason", "string or absent", UNIT_TEXT,
	 "Reason why the chain batch would fail now; otherwise empty"},
	{"waiting.next_ms", "time or null or absent", UNIT_TIME,
	 "End of the gateway's delay; null if the chain batch is executed as "
	 "soon as the cause ends"},
	{"waiting.last_ms", "time or null or absent", UNIT_TIME,
	 "Time until which attempts are planned, which is only a lower bound "
	 "unless `set_aside` is true; null if no attempt is planned"},
	{"waiting.set_aside", "boolean or absent", UNIT_NONE,
	 "Whether it can run before `next_ms`, within the limits"},
	{"waiting.stop_requested", "boolean or absent", UNIT_NONE,
	 "Whether a guard has voted to stop this nonce in a finalised block"},
	{"cause", "string or absent", UNIT_TEXT,
	 "Reason why the chain batch was postponed or cancelled, or why its "
	 "nonce was taken; absent otherwise, or if the state does not show the "
	 "reason"},
	FIELDS_END};

static const struct rpc_field ANCHOR[] = {
	{"height", "decimal", UNIT_HEIGHT, "Height of the anchored checkpoint"},
	{"checkpoint", "hash", UNIT_ID, "Digest of the anchored checkpoint"},
	{"state_root", "hash", UNIT_ID,
	 "State root of the anchored checkpoint"},
	{"outcome_root", "hash", UNIT_ID,
	 "Root of the tree of proposal outcomes (main-chain.md 6)"},
	{"state", "string", UNIT_NONE,
	 "State of the anchor: signing, certified, confirmed, skipped or local "
	 "(recorded only in this node's journal)"},
	{"signed", "signed or null", UNIT_NONE,
	 "Signatures collected for the anchor; null for a local anchor"},
	{"block", "decimal or null", UNIT_HEIGHT,
	 "Number of the EVM block that contains the anchor; null unless it is "
	 "confirmed"},
	{"tx", "data or null", UNIT_ID,
	 "Hash of the EVM transaction that stored the anchor; null unless it "
	 "is confirmed"},
	{"relayer", "address or null", UNIT_ADDRESS,
	 "Address that sent the EVM transaction; null unless the anchor is "
	 "confirmed"},
	{"fee_wei", "decimal or null", UNIT_BASE,
	 "Fee of the EVM transaction, in wei; null unless the anchor is "
	 "confirmed"},
	{"made_ms", "time or null", UNIT_TIME,
	 "Time at which the ledger created the anchor; null for a local "
	 "anchor"},
	FIELDS_END};

static const struct rpc_field DELEGATION[] = {
	{"serial", "number", UNIT_ID,
	 "Number that identifies the delegation among those of its principal"},
	{"kind", "delegation_kind", UNIT_NONE,
	 "Kind of delegation: full, conditional or limited"},
	{"principal", "hash", UNIT_ACCOUNT,
	 "Public key of the delegating account"},
	{"principal_name", "string or null", UNIT_TEXT,
	 "Member name of `principal`; null if there is none"},
	{"target", "hash or null", UNIT_ACCOUNT,
	 "Public key of the delegate; null for an opt-out, which delegates to "
	 "nobody"},
	{"target_name", "string or null", UNIT_TEXT,
	 "Member name of `target`; null if there is none"},
	{"types[]", "proposal_type", UNIT_NONE,
	 "Proposal types to which a conditional delegation applies; empty for "
	 "other kinds"},
	{"amount", "decimal or null", UNIT_TOKENS,
	 "Stake that a limited delegation covers, in micro-tokens; null for "
	 "other kinds"},
	{"expires_ms", "time or null", UNIT_TIME,
	 "Time at which the delegation expires; null if it does not expire"},
	{"expired", "boolean", UNIT_NONE,
	 "Whether the delegation had expired at the time of the latest block"},
	{"from_height", "decimal", UNIT_HEIGHT,
	 "First height at which a voting-power snapshot includes the "
	 "delegation; 9223372036854775807 while a reported death or "
	 "resignation suspends it"},
	FIELDS_END};

static const struct rpc_field MINUTES[] = {
	{"height", "decimal", UNIT_HEIGHT,
	 "Height at which voting ended. The keys in `minutes` are those of "
	 "this height"},
	{"cancelled_by", "hash or null", UNIT_ACCOUNT,
	 "Account that sent the cancellation; null if there was none"},
	{"cancelled_by_name", "string or null", UNIT_TEXT,
	 "Member name of `cancelled_by`; null if there is none"},
	{"proxies", "number or null", UNIT_COUNT,
	 "Number of rows of `proposal.proxies`; null if the proxies were not"
	 " recorded"},
	{"unusable_seats[]", "hash", UNIT_ACCOUNT,
	 "Holders who could not use their seat when the election took "
	 "effect, because their key had been replaced"},
	{"unusable_seats_names[]", "string or null", UNIT_TEXT,
	 "Member names of `unusable_seats`; null for an account without a "
	 "name"},
	FIELDS_END};

static const struct rpc_field ENDED_ROLE[] = {
	{"role", "string", UNIT_NONE,
	 "Role that the former member had: delegate or guardian"},
	{"account", "hash", UNIT_ACCOUNT, "Public key of the former member"},
	{"name", "string or null", UNIT_TEXT,
	 "Member name of `account`; null if there is none"},
	{"act", "number", UNIT_ID, "Register act that ended the membership"},
	{"since_ms", "time", UNIT_TIME, "Time at which the membership ended"},
	FIELDS_END};

static const struct rpc_field FORECAST[] = {
	{"vote_kind", "string or null", UNIT_NONE,
	 "list or roll (authority.md 2.2); null for a resolution that is "
	 "neither"},
	{"without_access", "number", UNIT_COUNT,
	 "Listed members who have not accepted a link; in a roll vote, only "
	 "those who could not vote after accepting"},
	{"on_probation", "number", UNIT_COUNT,
	 "Members who joined too recently for this vote"},
	{"new_keys", "number", UNIT_COUNT,
	 "Members for whom only a former key can vote"},
	{"tally", "tally", UNIT_NONE,
	 "The tally at the opening, if the register does not change"},
	FIELDS_END};

static const struct rpc_field OBSTACLE[] = {
	{"why", "string", UNIT_NONE,
	 "Reason why the account has no voting power: excluded, no_member, "
	 "invited, new_key (the current key is too new for this vote), "
	 "came_later (joined after voting opened), probation (joined too "
	 "recently for this kind of vote), no_link (listed, but needs a new "
	 "link), pending_key (the key's recovery has not taken effect), "
	 "no_reputation, maturing, "
	 "too_little_stake or power_unknown (the validators have not attested "
	 "the holder's power in the vote's reading)"},
	{"remedy", "string", UNIT_NONE,
	 "Recommended next step: ask_registrar, accept_invitation, next_vote, "
	 "earn_reputation, wait, get_stake or request_power (`power.request`)"},
	{"until_ms", "time or null", UNIT_TIME,
	 "Time at which enough stake will have matured, or at which probation "
	 "ends; null unless `why` is maturing, probation or new_key"},
	{"stake", "decimal or null", UNIT_TOKENS,
	 "Missing stake, in micro-tokens; null unless `why` is "
	 "too_little_stake"},
	FIELDS_END};

static const struct rpc_field BALLOT[] = {
	{"choice", "ballot_choice", UNIT_CHOICE,
	 "Choice on the ballot: for, against, abstain or hidden"},
	{"reason", "string", UNIT_TEXT,
	 "Reason that the voter gave; may be empty"},
	{"stake", "decimal", UNIT_TOKENS,
	 "The account's own stake at the voting-power snapshot, in "
	 "micro-tokens"},
	FIELD_SCALE(""),
	{"weight", "decimal", UNIT_WEIGHT,
	 "The account's own voting power under the proposal's mechanism, "
	 "without delegations"},
	{"changes", "number", UNIT_COUNT,
	 "Number of times that the ballot was replaced"},
	{"changes_left", "number", UNIT_COUNT,
	 "Number of times that the ballot can still be replaced"},
	{"height", "decimal", UNIT_HEIGHT,
	 "Height of the block that contains the ballot"},
	{"nonce", "decimal", UNIT_ID,
	 "Nonce of the transaction that cast the ballot"},
	FIELD_MARKS(""),
	FIELD_SPOILED(""),
	FIELD_PROXY(""),
	FIELDS_END};

static const struct rpc_field STANDING[] = {
	{"", "proposal", UNIT_NONE, ""},
	{"may_vote", "boolean", UNIT_NONE,
	 "Whether a ballot from the account would be accepted now, signed with "
	 "its current key unless the request selects another"},
	{"voting_key", "hash or absent", UNIT_KEY,
	 "Former key that casts the account's ballot in this vote on the "
	 "register (members.md 5.4)"},
	{"obstacle", "obstacle or null", UNIT_NONE,
	 "Reason why the account has no voting power on this open or upcoming "
	 "vote; otherwise null"},
	{"own", "object or null", UNIT_NONE,
	 "The account's own voting power at the voting-power snapshot, or its "
	 "current power if voting has not opened; null if the proposal is "
	 "neither submitted nor in voting and the account has no ballot"},
	{"own.stake", "decimal", UNIT_TOKENS,
	 "The account's own stake, in micro-tokens"},
	FIELD_SCALE("own."),
	{"own.weight", "decimal", UNIT_WEIGHT,
	 "The account's own voting power under the proposal's mechanism"},
	{"ballot", "ballot or null", UNIT_NONE,
	 "The account's ballot; null if it has not voted"},
	{"lent[].to", "hash", UNIT_ACCOUNT,
	 "Public key of a delegate of the account. The list is empty once the "
	 "account has voted or voting has ended",
	 CSV_WITHOUT_NAME},
	{"lent[].to_name", "string or null", UNIT_TEXT,
	 "Member name of `to`; null if there is none"},
	{"lent[].stake", "decimal", UNIT_TOKENS,
	 "Stake delegated to the delegate, in micro-tokens"},
	{"lent[].weight", "decimal", UNIT_WEIGHT,
	 "Voting power delegated to the delegate, before the delegation cap"},
	{"lent[].carrier", "hash or null", UNIT_ACCOUNT,
	 "Public key of the account that cast this voting power, either the "
	 "delegate or an account further along the delegation chain; null if "
	 "it has not been cast",
	 CSV_WITHOUT_NAME},
	{"lent[].carrier_name", "string or null", UNIT_TEXT,
	 "Member name of `carrier`; null if there is none"},
	{"lent[].choice", "ballot_choice or null", UNIT_CHOICE,
	 "Choice of `carrier`: for, against, abstain or hidden; null if the "
	 "voting "
	 "power has not been cast"},
	{"borrowed", "object or null", UNIT_NONE,
	 "Delegated voting power that the account casts, or would cast by "
	 "voting now; null if voting is not open, or if the account has "
	 "thousands of delegations, which are counted only when it votes"},
	{"borrowed.stake", "decimal", UNIT_TOKENS,
	 "Stake delegated to the account, in micro-tokens"},
	FIELD_SCALE("borrowed."),
	{"borrowed.weight", "decimal", UNIT_WEIGHT,
	 "Voting power delegated to the account, before the delegation cap"},
	{"borrowed.counted", "decimal", UNIT_WEIGHT,
	 "Part of `borrowed.weight` that counts after the delegation cap"},
	{"delegated", "decimal or absent", UNIT_WEIGHT,
	 "After voting has ended, the delegated voting power that counted with "
	 "the account's ballot; absent if it is 0"},
	{"candidacy", "candidacy or absent", UNIT_NONE,
	 "The account's nomination for an office; absent unless it is a "
	 "candidate and can still accept or decline"},
	{"lent[].chain[]", "hash or absent", UNIT_ACCOUNT,
	 "Delegates in order, up to `carrier` or the depth limit; absent if "
	 "there is only one",
	 CSV_OMITTED},
	{"lent[].chain_names[]", "string or null or absent", UNIT_TEXT,
	 "Member names of `chain`; null for an account without a name",
	 CSV_OMITTED},
	{"lent[].stranded", "boolean or absent", UNIT_NONE,
	 "True if no delegate in the chain has cast this voting power or can "
	 "cast it; otherwise absent",
	 CSV_OMITTED},
	{"represented", "boolean or absent", UNIT_NONE,
	 "True if delegates have cast all of the account's voting power in "
	 "an open vote; otherwise absent",
	 CSV_OMITTED},
	{"consents[]", "candidacy or absent", UNIT_NONE,
	 "Consent of each candidate for an office, while it can change; absent "
	 "unless a request for voter.agenda names the proposal",
	 CSV_OMITTED},
	{"deciding_choices", "object or absent", UNIT_NONE,
	 "The choices with which the account's next ballot would end the vote "
	 "early, without a proof; absent if there is none",
	 CSV_OMITTED},
	{"deciding_choices.for", "proposal_state or absent", UNIT_NONE,
	 "Outcome after a ballot in favour: passed or rejected", CSV_OMITTED},
	{"deciding_choices.against", "proposal_state or absent", UNIT_NONE,
	 "Outcome after a ballot against: passed or rejected", CSV_OMITTED},
	{"deciding_choices.abstain", "proposal_state or absent", UNIT_NONE,
	 "Outcome after a ballot that abstains: passed or rejected",
	 CSV_OMITTED},
	{"vote_kind", "string or absent", UNIT_NONE,
	 "list or roll (authority.md 2.2); absent for other votes, and unless "
	 "`eligibility` is requested",
	 CSV_OMITTED},
	{"recent", "boolean or absent", UNIT_NONE,
	 "True if `eligibility` is requested, and the account's ballot would "
	 "make the result wait; otherwise absent",
	 CSV_OMITTED},
	{"proxy_ignored", "boolean or absent", UNIT_NONE,
	 "True if `eligibility` is requested, and the account's delegation "
	 "does not count because a recently recovered key made it; otherwise "
	 "absent",
	 CSV_OMITTED},
	{"may_appeal", "boolean or absent", UNIT_NONE,
	 "True if `eligibility` is requested, and the account can appeal "
	 "against the waiting result; otherwise absent",
	 CSV_OMITTED},
	{"principals[]", "hash or absent", UNIT_ACCOUNT,
	 "With `eligibility` and one vote per member, the members whose votes "
	 "make up `borrowed`; absent if there are none or more than 64, or if "
	 "the cap reduces their votes",
	 CSV_OMITTED},
	{"principals_names[]", "string or null or absent", UNIT_TEXT,
	 "Member names of `principals`; null for an account without a name",
	 CSV_OMITTED},
	{"proxy_ballots_left", "number or absent", UNIT_COUNT,
	 "With `eligibility`, the number of missing ballots in a secret vote "
	 "that the account can cast as a proxy; absent if it is 0",
	 CSV_OMITTED},
	{"carrier", "hash or null or absent", UNIT_ACCOUNT,
	 "With `eligibility`, the delegate that cast the account's vote, or "
	 "null; absent unless voting has ended, the account has no ballot, and "
	 "the proxies were recorded",
	 CSV_OMITTED},
	{"carrier_name", "string or null or absent", UNIT_TEXT,
	 "Member name of `carrier`; null if there is none", CSV_OMITTED},
	FIELDS_END};

static const struct rpc_field LOAN[] = {
	{"", "delegation", UNIT_NONE, ""},
	{"stake", "decimal", UNIT_TOKENS,
	 "Stake that the delegation covers in the votes to which it applies, "
	 "in micro-tokens"},
	FIELDS_END};

static const struct rpc_field PARTICIPATION[] = {
	{"voted", "number", UNIT_COUNT,
	 "Number of proposals on which the account has voted"},
	{"eligible", "number", UNIT_COUNT,
	 "Number of proposals that have opened for voting since the account "
	 "was created; 0 for an ineligible account that has never voted"},
	FIELDS_END};

static const struct rpc_field PROOF[] = {
	{"height", "decimal", UNIT_HEIGHT,
	 "Height of the checkpoint against which the records are proven; 0 for "
	 "the genesis state"},
	{"certificate", "hex or null", UNIT_NONE,
	 "Encoded checkpoint certificate (ledger.md 6); null at height 0"},
	{"node_height", "decimal", UNIT_HEIGHT,
	 "Height of the latest block that the node has applied or is applying"},
	{"current", "boolean", UNIT_NONE,
	 "Whether no block since the checkpoint is fresh (ledger.md 6), in "
	 "which case the response must agree with the records"},
	{"records[]", "object", UNIT_NONE,
	 "Proven state records. The list may be incomplete; request the "
	 "remaining records with `state.proof`"},
	{"records[].key", "hex", UNIT_NONE, "Key of the state record"},
	{"records[].value", "hex or null", UNIT_NONE,
	 "Encoded value of the record; null if the record does not exist"},
	{"records[].proof", "hex", UNIT_NONE,
	 "Merkle path from the record to the state root (ledger.md 5)"},
	FIELDS_END};

static const struct rpc_field EVENT[] = {
	{"type", "string", UNIT_NONE, "Event type"},
	{"height", "decimal", UNIT_HEIGHT,
	 "Height of the event's block; for peer and evidence events, the "
	 "latest finalised height at the time"},
	{"time_ms", "time", UNIT_TIME,
	 "Timestamp of the event's block; for peer and evidence events, the "
	 "time on the node's clock"},
	{"position", "number or absent", UNIT_ID,
	 "Position among the events of the block, from 0; absent for "
	 "checkpoint, peer and evidence events and for equivocation alerts, "
	 "which are delivered once and cannot be replayed"},
	{"tx", "hash or absent", UNIT_ID,
	 "ID of the transaction that caused the event; absent if no "
	 "transaction caused it, for example when a deadline passed"},
	{"told_by", "hash or absent", UNIT_NODE,
	 "Public key of the peer that supplied the block's events, which this "
	 "node could not verify (archive.md 4); absent if nothing is "
	 "unverified"},
	FIELDS_END};

const struct rpc_object *rpc_objects(void)
{
	static const struct rpc_object OBJECTS[] = {
		{"outcome", OUTCOME},
		{"proposal", PROPOSAL},
		{"tally", TALLY},
		{"choice", CHOICE},
		{"action", ACTION},
		{"option", OPTION},
		{"election", ELECTION_FIELDS},
		{"trustees", TRUSTEES_FIELDS},
		{"voting_token", TOKEN_FIELDS},
		{"reading", READING_FIELDS},
		{"mark", MARK_FIELDS},
		{"review", REVIEW},
		{"candidacy", CANDIDACY_FIELDS},
		{"act", ACT},
		{"member", MEMBER},
		{"register_act", REGISTER_ACT},
		{"delegation", DELEGATION},
		{"meeting", MEETING_FIELDS},
		{"minutes", MINUTES},
		{"ended_role", ENDED_ROLE},
		{"forecast", FORECAST},
		{"obstacle", OBSTACLE},
		{"ballot", BALLOT},
		{"standing", STANDING},
		{"loan", LOAN},
		{"participation", PARTICIPATION},
		{"execution", EXECUTION},
		{"signed", SIGNED},
		{"anchor", ANCHOR},
		{"proof", PROOF},
		{"event", EVENT},
		{NULL, NULL},
	};

	return OBJECTS;
}
