/* Field tables of the named objects that several responses share. */
#include "admin/schema/results.h"

#include "admin/schema/election_fields.h"

static const struct rpc_field OUTCOME[] = {
	{"code", "number", "Error number; 0 for success"},
	{"name", "string", "Error name; ok for success"},
	FIELDS_END};

static const struct rpc_field PROPOSAL[] = {
	{"proposal", "number", "Proposal number"},
	{"id", "hash",
	 "Proposal ID, a hash that covers the proposer, type, text and "
	 "actions"},
	{"type", "proposal_type",
	 "Proposal type: standard, technical, emergency, constitutional, "
	 "treasury, parameter or crosschain"},
	{"mechanism", "mechanism",
	 "Voting mechanism: token-weighted, quadratic, reputation-weighted, "
	 "hybrid or one-member-one-vote"},
	{"state", "proposal_state",
	 "Proposal state: draft, submitted, voting, counting, passed, "
	 "rejected, "
	 "cancelled, expired, queued, executed or execution-failed"},
	{"reason", "string",
	 "Human-readable reason why the proposal was rejected, was cancelled, "
	 "expired or failed; otherwise empty. For a cancellation, this is the "
	 "reason given by the account that cancelled it, if any"},
	{"title", "string", "Title of the proposal"},
	{"proposer", "hash",
	 "Public key of the account that created the proposal"},
	{"proposer_name", "string or null",
	 "Member name of `proposer`; null if there is none"},
	{"submitted_ms", "time or null",
	 "Time at which the proposal was submitted; null if it is, or ended "
	 "as, a draft"},
	{"voting_start_ms", "time or null",
	 "Time at which voting opened or is scheduled to open; null if not yet "
	 "known"},
	{"voting_end_ms", "time or null",
	 "Time at which voting ended or is scheduled to end; null if not yet "
	 "known"},
	{"execute_after_ms", "time or null",
	 "End of the timelock; null unless the proposal has actions and has "
	 "passed"},
	{"expires_ms", "time or null",
	 "Time at which the draft expires or would have expired; null if not "
	 "applicable"},
	{"ended_ms", "time or null",
	 "Time at which the proposal reached its final state; null until then"},
	{"deposit", "decimal",
	 "Deposit that the proposal currently locks, in micro-tokens"},
	{"snapshot_height", "decimal",
	 "Height of the block that opened voting, at which voting power was "
	 "fixed; 0 before voting opens"},
	{"turnout_ppm", "number or null",
	 "Voting power cast, in millionths of the eligible total; null before "
	 "voting opens"},
	{"action_count", "number", "Number of actions in the proposal"},
	{"tally", "tally or absent",
	 "Tally; in a list, only with `tallies` and once voting has opened"},
	{"waits_for_slot", "boolean or absent",
	 "True if the planned start has passed, and voting opens when a "
	 "reserved slot is free (governance.md 7)"},
	{"reason_unavailable", "boolean or absent",
	 "True in a row of a list if the node has yet to fetch the reason for "
	 "the cancellation from its peers; `reason` is then a placeholder"},
	FIELD_ELECTION(""),
	FIELDS_END};

static const struct rpc_field CHOICE[] = {
	{"weight", "decimal", "Total voting power counted for the choice"},
	{"direct", "decimal", "Part of `weight` that is the voters' own"},
	{"delegated", "decimal",
	 "Part of `weight` that was delegated to the voters"},
	{"voters", "number", "Number of accounts that voted for the choice"},
	{"stake", "decimal",
	 "Own and delegated stake counted for the choice, in micro-tokens"},
	FIELDS_END};

static const struct rpc_field TALLY[] = {
	{"proposal", "number", "Proposal number"},
	{"state", "proposal_state",
	 "Proposal state, as in the `proposal` object"},
	{"mechanism", "mechanism",
	 "Voting mechanism, as in the `proposal` object. All voting power in "
	 "the tally is in the integer units of this mechanism (governance.md "
	 "6)"},
	{"choices.for", "choice", "Totals of the ballots in favour"},
	{"choices.against", "choice", "Totals of the ballots against"},
	{"choices.abstain", "choice", "Totals of the abstentions"},
	{"eligible.weight", "decimal",
	 "Total voting power of all eligible accounts"},
	{"eligible.voters", "number", "Number of eligible accounts"},
	{"eligible.members_before_ms", "decimal or absent",
	 "For a vote on the membership register: the members from before this "
	 "time are eligible (members.md 5.4)"},
	{"eligible.includes_invitations", "boolean or absent",
	 "True if invitations that were valid when voting opened are eligible "
	 "(members.md 7.4)"},
	{"fixed_end", "boolean or absent",
	 "True if ballots cannot move the chosen end of voting"},
	{"quorum.required", "decimal",
	 "Minimum voting power that must be cast to meet the quorum"},
	{"quorum.reached", "decimal",
	 "Voting power cast that counts towards the quorum"},
	{"quorum.met", "boolean", "Whether the quorum is met"},
	{"quorum.bp", "number",
	 "Quorum as a share of the eligible voting power, in basis points"},
	{"quorum.counts_abstain", "boolean",
	 "Whether abstentions count towards the quorum"},
	{"quorum.counts_against", "boolean or absent",
	 "True if ballots against count towards the quorum and the token "
	 "floor"},
	{"floor.required", "decimal",
	 "Token floor: the minimum combined stake of for and abstain ballots, "
	 "in micro-tokens; 0 if there is no floor"},
	{"floor.reached", "decimal",
	 "Stake that counts towards the token floor, in micro-tokens"},
	{"floor.met", "boolean", "Whether the token floor is met"},
	{"approval.threshold_bp", "number",
	 "Approval threshold: the required share of for among for and against, "
	 "in basis points"},
	{"approval.strict", "boolean",
	 "Whether the share must exceed the threshold; if false, reaching it "
	 "is enough"},
	{"approval.met", "boolean", "Whether the approval threshold is met"},
	{"would_pass", "boolean",
	 "Whether the proposal would pass if voting closed now; for an "
	 "election, whether its marks would be counted"},
	FIELD_ELECTION(""),
	FIELDS_END};

static const struct rpc_field ACTION[] = {
	{"kind", "action_kind",
	 "Kind of action: text, parameter, reputation, validators, council, "
	 "upgrade, transfer, call, override, registrars, appeal, reconcile, "
	 "close-chain or election. Each "
	 "optional field is present only for the kinds that its description "
	 "names"},
	{"words", "string", "Human-readable description of the action"},
	{"text", "string or absent",
	 "For kind text: the text of the resolution"},
	{"key", "string or absent", "For kind parameter: the parameter name"},
	{"value", "decimal or absent",
	 "For kind parameter: the new value. For kind call: the amount sent "
	 "with the call, in wei"},
	{"account", "hash or absent",
	 "For kind reputation: the public key of the recipient"},
	{"name", "string or null or absent",
	 "For kind reputation: the member name of the recipient; null if it "
	 "has none"},
	{"contribution", "contribution or absent",
	 "For kind reputation: the type of contribution, one of code_commit, "
	 "bug_report, security_audit, documentation, community_support, "
	 "research or governance_proposal"},
	{"points", "decimal or number or absent",
	 "For kind reputation: the award, in milli-points, as a string. For "
	 "kind election: the number of points that a ballot distributes, or 0"},
	{"node_id", "hash or absent",
	 "For kind validators: the public key of the validator"},
	{"weight", "decimal or absent",
	 "For kind validators: the new weight; 0 removes the validator"},
	{"members[]", "hash or absent",
	 "For kinds council and registrars: the public keys of the new "
	 "members"},
	{"members_names[]", "string or null or absent",
	 "For kinds council and registrars: the member names of `members`, in "
	 "the same order; null for an account without a name"},
	{"threshold", "number or absent",
	 "For kind council: the number of approvals that executes an act "
	 "immediately. For kind registrars: the number of approvals that an "
	 "act needs"},
	{"threshold_delayed", "number or absent",
	 "For kind council: the number of approvals that executes an act after "
	 "a delay"},
	{"act", "number or absent",
	 "For kind appeal: the number of the register act to overturn"},
	{"version", "number or absent",
	 "For kind upgrade: the new protocol version"},
	{"build", "hash or absent",
	 "For kind upgrade: the hash of a build that supports the version"},
	{"height", "decimal or absent",
	 "For kind upgrade: the earliest height at which the version applies"},
	{"chain", "decimal or absent",
	 "For kinds transfer, call, reconcile and close-chain: the EVM chain "
	 "ID"},
	{"token", "address or null or absent",
	 "For kind transfer: the token address; null for the native coin"},
	{"to", "address or absent",
	 "For kind transfer: the address of the recipient"},
	{"amount", "decimal or absent",
	 "For kind transfer: the amount, in base units"},
	{"target", "address or absent",
	 "For kind call: the address of the contract"},
	{"data", "hex or absent",
	 "For kind call: the function selector and arguments"},
	{"gas", "decimal or absent",
	 "For kind call: the exact amount of gas provided to the call"},
	{"code_hash", "hash or absent",
	 "For kind call: the required hash of the target's code; all zeros "
	 "accepts any code"},
	{"implementation", "address or absent",
	 "For kind call: the implementation to which the target, a proxy, must "
	 "point; absent if none is required"},
	{"require_true", "boolean or absent",
	 "For kind call: true if the call fails unless it returns true; "
	 "otherwise absent"},
	{"correction", "string or absent",
	 "For kind reconcile: the new correction of the vault balance, as a "
	 "signed decimal number of micro-tokens"},
	{"stake_to", "address or absent",
	 "For kind close-chain: the recipient of all tokens in the vault; "
	 "absent if they stay there"},
	{"proposal", "number or absent",
	 "For kind override: the number of the vetoed proposal"},
	{"method", "election_method or absent",
	 "For kind election: the counting method"},
	{"seats", "number or absent",
	 "For kind election: the number of seats; 0 for a budget"},
	{"max_choices", "number or absent",
	 "For kind election: the most marks on a ballot; 0 for no limit"},
	{"max_score", "number or absent",
	 "For kind election: the highest score; 0 unless the method is score"},
	{"default_option", "number or null or absent",
	 "For kind election: the number of the Schulze method's default "
	 "option; null if there is none"},
	{"budget", "decimal or absent",
	 "For kind election: the budget, in 10^-`decimals` of `unit`; 0 if "
	 "there is none"},
	{"decimals", "number or absent",
	 "For kind election: the decimal places of the budget and the costs"},
	{"asset_decimals", "number or absent",
	 "For kind election: the decimal places of the asset that a budget "
	 "pays; 0 without payments"},
	{"unit", "string or absent",
	 "For kind election: the unit of the budget; may be empty"},
	{"stop_at_first_misfit", "boolean or absent",
	 "For kind election: whether greedy selection stops at the first "
	 "project that does not fit"},
	{"office", "string or null or absent",
	 "For kind election: council or registrars, whose new thresholds are "
	 "`threshold` and `threshold_delayed`; null if no office is filled"},
	{"options[]", "option or absent",
	 "For kind election: the options, which are numbered from 1"},
	FIELDS_END};

static const struct rpc_field OPTION[] = {
	{"label", "string", "Label of the option"},
	{"description", "string", "Description of the option; may be empty"},
	{"cost", "decimal",
	 "Cost, on the scale of the election's `budget`; 0 without a budget"},
	{"account", "hash or null",
	 "Public key of the candidate; null if no office is filled"},
	{"name", "string or null or absent",
	 "Member name of the candidate, if there is one"},
	{"actions[]", "action",
	 "Actions that are executed only if the option wins"},
	FIELDS_END};

static const struct rpc_field ACT[] = {
	{"act", "number", "Number of the council act"},
	{"title", "string", "Title of the act"},
	{"state", "act_state",
	 "State of the act: open, delayed, done, failed or expired"},
	{"author", "hash",
	 "Public key of the council member that proposed the act"},
	{"author_name", "string or null",
	 "Member name of `author`; null if there is none"},
	{"nonce", "decimal", "Nonce of the transaction that proposed the act"},
	{"created_ms", "time", "Time at which the act was proposed"},
	{"due_ms", "time",
	 "Time at which the act expires or will be executed; for a finished "
	 "act, the time at which it finished"},
	{"approvals[]", "hash",
	 "Public keys of the accounts that approved the act, its author first"},
	{"approvals_names[]", "string or null",
	 "Member names of `approvals`, in the same order; null for an account "
	 "without a name"},
	{"approvals_of_members", "number",
	 "Number of approvals from current council members"},
	{"failure", "string or null",
	 "Name of the error that prevented execution of the act; null if there "
	 "was none"},
	{"ratification", "number or null",
	 "Number of the proposal in which the voters ratify the act; null if "
	 "there is none"},
	{"ratification_state", "proposal_state or null",
	 "State of the ratification proposal; null if there is none"},
	{"revert_failure", "string or null",
	 "Name of the error that prevented the act from being reverted; null "
	 "if there was none"},
	FIELDS_END};

static const struct rpc_field MEMBER[] = {
	{"account", "hash", "Current public key of the account"},
	{"name", "string or null",
	 "Member name of the account; null if it has none"},
	{"index", "number", "Index of the account in the account table"},
	{"state", "member_state",
	 "Membership state: member, excluded or left for a member; invited, "
	 "withdrawn or expired for an invitation; outside for an account that "
	 "is not a member"},
	{"eligible", "boolean", "Whether the account is eligible to vote"},
	{"invitation", "hash or null",
	 "Public key of the invitation that created the account; null if it "
	 "was not invited"},
	{"invited_by", "hash or null",
	 "Public key of the registrar that proposed the invitation; null if "
	 "the account was not invited"},
	{"invited_by_name", "string or null",
	 "Member name of `invited_by`; null if there is none"},
	{"invited_act", "number or null",
	 "Number of the register act that issued the invitation and lists its "
	 "approvers; null if the account was not invited"},
	{"expires_ms", "time or null",
	 "Expiry time of an invitation that has not been accepted; otherwise "
	 "null"},
	{"joined_ms", "time or null",
	 "Time at which the invitation was accepted; null if none was "
	 "accepted"},
	{"removed_act", "number or null",
	 "Number of the register act that removed the member or invitation; "
	 "null if there is none"},
	FIELDS_END};

static const struct rpc_field REGISTER_ACT[] = {
	{"act", "number", "Number of the register act"},
	{"kind", "register_kind",
	 "Kind of act: invite, withdraw, replace, exclude or leave"},
	{"state", "register_state",
	 "State of the act: open, delayed, done, failed, expired, objected, "
	 "retracted or overturned"},
	{"pending", "boolean", "Whether the act is open or delayed"},
	{"account", "hash or null",
	 "Public key of the member that the act concerns; null unless the kind "
	 "is replace, exclude or leave"},
	{"name", "string or null",
	 "Member name of the account; null if it has none"},
	{"count", "number",
	 "Number of invitations, for kinds invite and withdraw"},
	{"expires_ms", "time or null",
	 "Time at which the invitations expire; null unless the kind is "
	 "invite"},
	{"old_key", "hash or null",
	 "Key that is replaced; null unless the kind is replace"},
	{"new_key", "hash or null",
	 "Replacement key; null unless the kind is replace"},
	{"ground", "string", "Reason that the author gave for the act"},
	{"own", "boolean or absent",
	 "True if the member replaced their own key"},
	{"contested", "boolean or absent",
	 "True if the replacement was repeated after an objection, so that "
	 "only an appeal can stop it"},
	{"wallet", "boolean or absent",
	 "True if the account's linked address requested the replacement"},
	{"holds_seat", "boolean or absent",
	 "True while a registrar's seat would not yet follow the new key"},
	{"appeal_until_ms", "decimal or absent",
	 "End of the appeal period of an act that is done, from protocol "
	 "version 9 on"},
	{"author", "hash", "Public key of the account that proposed the act"},
	{"author_name", "string or null",
	 "Member name of `author`; null if there is none"},
	{"nonce", "decimal", "Nonce of the transaction that proposed the act"},
	{"created_ms", "time", "Time at which the act was proposed"},
	{"due_ms", "time",
	 "Time at which the act expires or will be executed; for a finished "
	 "act, the time at which it finished"},
	{"approvals[]", "hash",
	 "Public keys of the accounts that approved the act, its author first"},
	{"approvals_names[]", "string or null",
	 "Member names of `approvals`, in the same order; null for an account "
	 "without a name"},
	{"registrars.approved", "number",
	 "Number of approvals from current registrars"},
	{"registrars.needed", "number",
	 "Number of registrar approvals required; 0 if registrars cannot "
	 "approve the act"},
	{"guardians.approved", "number",
	 "Number of approvals from the guardians who are in charge of the act "
	 "(members.md 3.1)"},
	{"guardians.needed", "number",
	 "Number of guardian approvals required; 0 if guardians cannot approve "
	 "the act. Reaching either the registrars' or the guardians' threshold "
	 "is enough"},
	{"failure", "string or null",
	 "Name of the error that prevented execution of the act; null if there "
	 "was none"},
	{"appeal", "number or null",
	 "Number of the latest proposal that appeals against the act; null if "
	 "there is none"},
	{"appeal_state", "proposal_state or null",
	 "State of the appeal proposal; null if there is none"},
	{"may_appeal", "boolean",
	 "Whether other members can currently appeal against the act"},
	{"member_may_appeal", "boolean",
	 "Whether the member that the act concerns can currently appeal "
	 "against it"},
	FIELDS_END};

static const struct rpc_field SIGNED[] = {
	{"weight", "decimal",
	 "Total weight of the validators that have signed"},
	{"needed", "decimal", "Minimum weight required for a certificate"},
	{"validators[]", "hash",
	 "Public keys of the validators that have signed"},
	FIELDS_END};

static const struct rpc_field EXECUTION[] = {
	{"proposal", "number or null",
	 "Number of the proposal that the chain batch executes; null for stake "
	 "withdrawals and for a foreign chain batch"},
	{"chain", "decimal", "EVM chain ID"},
	{"nonce", "decimal", "Sequence number of the chain batch on its chain"},
	{"state", "string",
	 "State of the chain batch: signing, certified, executed, failed, "
	 "cancelled, abandoned (its chain was closed before the result was "
	 "known) or lost (the chain lost it, and it was not executed again)"},
	{"deadline_ms", "time",
	 "Time after which the gateway no longer accepts the chain batch"},
	{"emergency", "boolean",
	 "Whether this is an emergency chain batch, which needs more than four "
	 "fifths of the weight instead of two thirds"},
	{"cancelling", "boolean",
	 "Whether the validators are signing a cancellation of the chain "
	 "batch"},
	{"cancel_weight", "decimal",
	 "Total weight of the validators that have signed the cancellation"},
	{"foreign", "boolean",
	 "Whether the nonce was used on the chain by a chain batch that this "
	 "network did not create, which indicates stolen keys"},
	{"signed", "signed",
	 "Signatures collected for the chain batch or, if `cancelling` is "
	 "true, for its cancellation"},
	{"reported", "object or null",
	 "Validators' reports of the outcome in a finalised EVM block; null "
	 "once the chain batch is settled"},
	{"reported.weight", "decimal",
	 "Total weight of the validators that have reported the outcome"},
	{"reported.total", "decimal", "Total weight of the validator set"},
	{"settled", "object or null",
	 "Outcome on which the validators agreed; null until the chain batch "
	 "is settled"},
	{"settled.outcome", "string",
	 "Outcome of the chain batch: executed, failed, cancelled, abandoned "
	 "or lost"},
	{"settled.block", "decimal",
	 "Number of the EVM block that settled the chain batch"},
	{"settled.tx", "data",
	 "Hash of the EVM transaction that settled the chain batch"},
	{"settled.relayer", "address", "Address that sent the EVM transaction"},
	{"settled.fee_wei", "decimal", "Fee of the EVM transaction, in wei"},
	{"settled.reason", "string",
	 "Human-readable reason why execution failed; empty for other "
	 "outcomes"},
	{"relay", "object or null",
	 "This node's progress in relaying the chain batch; null if it is not "
	 "relaying it"},
	{"relay.state", "string",
	 "Relay state: waiting, checking, sending or done"},
	{"relay.tx", "data or null",
	 "Hash of the latest EVM transaction that this node sent; null if it "
	 "has sent none"},
	{"relay.attempts", "number",
	 "Number of EVM transactions that this node has sent for the chain "
	 "batch"},
	{"relay.held_until_ms", "time or null",
	 "Time until which the gateway delays the chain batch; null if it is "
	 "not delayed"},
	{"relay.problem", "string",
	 "Reason why relaying cannot proceed; empty if there is no problem"},
	{"simulation", "object or null",
	 "Result of this node's dry run of the chain batch; null if it has not "
	 "run one"},
	{"simulation.ok", "boolean", "Whether the dry run succeeded"},
	{"simulation.reason", "string",
	 "Reason why the dry run failed; empty if it succeeded"},
	FIELDS_END};

static const struct rpc_field ANCHOR[] = {
	{"height", "decimal", "Height of the anchored checkpoint"},
	{"checkpoint", "hash", "Digest of the anchored checkpoint"},
	{"state_root", "hash", "State root of the anchored checkpoint"},
	{"outcome_root", "hash",
	 "Root of the tree of proposal outcomes (main-chain.md 6)"},
	{"state", "string",
	 "State of the anchor: signing, certified, confirmed, skipped or local "
	 "(recorded only in this node's journal)"},
	{"signed", "signed or null",
	 "Signatures collected for the anchor; null for a local anchor"},
	{"block", "decimal or null",
	 "Number of the EVM block that contains the anchor; null unless it is "
	 "confirmed"},
	{"tx", "data or null",
	 "Hash of the EVM transaction that stored the anchor; null unless it "
	 "is confirmed"},
	{"relayer", "address or null",
	 "Address that sent the EVM transaction; null unless the anchor is "
	 "confirmed"},
	{"fee_wei", "decimal or null",
	 "Fee of the EVM transaction, in wei; null unless the anchor is "
	 "confirmed"},
	FIELDS_END};

static const struct rpc_field DELEGATION[] = {
	{"serial", "number",
	 "Number that identifies the delegation among those of its principal"},
	{"kind", "delegation_kind",
	 "Kind of delegation: full, conditional or limited"},
	{"principal", "hash", "Public key of the delegating account"},
	{"principal_name", "string or null",
	 "Member name of `principal`; null if there is none"},
	{"target", "hash or null",
	 "Public key of the delegate; null for an opt-out, which delegates to "
	 "nobody"},
	{"target_name", "string or null",
	 "Member name of `target`; null if there is none"},
	{"types[]", "proposal_type",
	 "Proposal types to which a conditional delegation applies; empty for "
	 "other kinds"},
	{"amount", "decimal or null",
	 "Stake that a limited delegation covers, in micro-tokens; null for "
	 "other kinds"},
	{"expires_ms", "time or null",
	 "Time at which the delegation expires; null if it does not expire"},
	{"expired", "boolean",
	 "Whether the delegation had expired at the time of the latest block"},
	{"from_height", "decimal",
	 "First height at which a voting-power snapshot includes the "
	 "delegation"},
	FIELDS_END};

static const struct rpc_field OBSTACLE[] = {
	{"why", "string",
	 "Reason why the account has no voting power: excluded, no_member, "
	 "invited, new_key (the current key is too new for this vote), "
	 "came_later "
	 "(joined after voting opened), probation (joined too recently for a "
	 "vote on the register), no_reputation, maturing or "
	 "too_little_stake"},
	{"remedy", "string",
	 "Recommended next step: ask_registrar, accept_invitation, next_vote, "
	 "earn_reputation, wait or get_stake"},
	{"until_ms", "time or null",
	 "Time at which enough stake will have matured, or at which probation "
	 "ends; null unless `why` is maturing or probation"},
	{"stake", "decimal or null",
	 "Missing stake, in micro-tokens; null unless `why` is "
	 "too_little_stake"},
	FIELDS_END};

static const struct rpc_field BALLOT[] = {
	{"choice", "ballot_choice",
	 "Choice on the ballot: for, against or abstain"},
	{"reason", "string", "Reason that the voter gave; may be empty"},
	{"stake", "decimal",
	 "The account's own stake at the voting-power snapshot, in "
	 "micro-tokens"},
	{"weight", "decimal",
	 "The account's own voting power under the proposal's mechanism, "
	 "without delegations"},
	{"changes", "number", "Number of times that the ballot was replaced"},
	{"changes_left", "number",
	 "Number of times that the ballot can still be replaced"},
	{"height", "decimal", "Height of the block that contains the ballot"},
	{"nonce", "decimal", "Nonce of the transaction that cast the ballot"},
	FIELD_MARKS(""),
	FIELDS_END};

static const struct rpc_field STANDING[] = {
	{"", "proposal", ""},
	{"may_vote", "boolean",
	 "Whether a ballot from the account would be accepted now, signed with "
	 "its current key"},
	{"voting_key", "hash or absent",
	 "Former key that casts the account's ballot in this vote on the "
	 "register (members.md 5.4)"},
	{"obstacle", "obstacle or null",
	 "Reason why the account has no voting power on this open or upcoming "
	 "vote; otherwise null"},
	{"own", "object or null",
	 "The account's own voting power at the voting-power snapshot, or its "
	 "current power if voting has not opened; null if the proposal is "
	 "neither submitted nor in voting and the account has no ballot"},
	{"own.stake", "decimal", "The account's own stake, in micro-tokens"},
	{"own.weight", "decimal",
	 "The account's own voting power under the proposal's mechanism"},
	{"ballot", "ballot or null",
	 "The account's ballot; null if it has not voted"},
	{"lent[].to", "hash",
	 "Public key of a delegate of the account. The list is empty once the "
	 "account has voted or voting has ended"},
	{"lent[].to_name", "string or null",
	 "Member name of `to`; null if there is none"},
	{"lent[].stake", "decimal",
	 "Stake delegated to the delegate, in micro-tokens"},
	{"lent[].weight", "decimal",
	 "Voting power delegated to the delegate, before the delegation cap"},
	{"lent[].carrier", "hash or null",
	 "Public key of the account that cast this voting power, either the "
	 "delegate or an account further along the delegation chain; null if "
	 "it has not been cast"},
	{"lent[].carrier_name", "string or null",
	 "Member name of `carrier`; null if there is none"},
	{"lent[].choice", "ballot_choice or null",
	 "Choice of `carrier`: for, against or abstain; null if the voting "
	 "power has not been cast"},
	{"borrowed", "object or null",
	 "Delegated voting power that the account casts, or would cast by "
	 "voting now; null if voting is not open, or if the account has "
	 "thousands of delegations, which are counted only when it votes"},
	{"borrowed.stake", "decimal",
	 "Stake delegated to the account, in micro-tokens"},
	{"borrowed.weight", "decimal",
	 "Voting power delegated to the account, before the delegation cap"},
	{"borrowed.counted", "decimal",
	 "Part of `borrowed.weight` that counts after the delegation cap"},
	{"delegated", "decimal or absent",
	 "After voting has ended, the delegated voting power that counted with "
	 "the account's ballot; absent if it is 0"},
	{"candidacy", "candidacy or absent",
	 "The account's nomination for an office; absent unless it is a "
	 "candidate and can still accept or decline"},
	FIELDS_END};

static const struct rpc_field LOAN[] = {
	{"", "delegation", ""},
	{"stake", "decimal",
	 "Stake that the delegation covers in the votes to which it applies, "
	 "in micro-tokens"},
	FIELDS_END};

static const struct rpc_field PARTICIPATION[] = {
	{"voted", "number",
	 "Number of proposals on which the account has voted"},
	{"eligible", "number",
	 "Number of proposals that have opened for voting since the account "
	 "was created; 0 for an ineligible account that has never voted"},
	FIELDS_END};

static const struct rpc_field PROOF[] = {
	{"height", "decimal",
	 "Height of the checkpoint against which the records are proven; 0 for "
	 "the genesis state"},
	{"certificate", "hex or null",
	 "Encoded checkpoint certificate (ledger.md 6); null at height 0"},
	{"node_height", "decimal",
	 "Height of the latest block that the node has applied or is applying"},
	{"current", "boolean",
	 "Whether no block since the checkpoint is fresh (ledger.md 6), in "
	 "which case the response must agree with the records"},
	{"records[]", "object",
	 "Proven state records. The list may be incomplete; request the "
	 "remaining records with `state.proof`"},
	{"records[].key", "hex", "Key of the state record"},
	{"records[].value", "hex or null",
	 "Encoded value of the record; null if the record does not exist"},
	{"records[].proof", "hex",
	 "Merkle path from the record to the state root (ledger.md 5)"},
	FIELDS_END};

static const struct rpc_field EVENT[] = {
	{"type", "string", "Event type"},
	{"height", "decimal",
	 "Height of the event's block; for peer and evidence events, the "
	 "latest finalised height at the time"},
	{"time_ms", "time",
	 "Timestamp of the event's block; for peer and evidence events, the "
	 "time on the node's clock"},
	{"position", "number or absent",
	 "Position among the events of the block, from 0; absent for "
	 "checkpoint, peer and evidence events and for equivocation alerts, "
	 "which are delivered once and cannot be replayed"},
	{"tx", "hash or absent",
	 "ID of the transaction that caused the event; absent if no "
	 "transaction caused it, for example when a deadline passed"},
	{"told_by", "hash or absent",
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
		{"mark", MARK_FIELDS},
		{"candidacy", CANDIDACY_FIELDS},
		{"act", ACT},
		{"member", MEMBER},
		{"register_act", REGISTER_ACT},
		{"delegation", DELEGATION},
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
