/* What several answers contain. */
#include "admin/schema/results.h"

static const struct rpc_field OUTCOME[] = {
	{"code", "number", "the number of the error, 0 for none"},
	{"name", "string", "its name; ok for none"},
	FIELDS_END};

static const struct rpc_field PROPOSAL[] = {
	{"proposal", "number", "its number"},
	{"id", "hash", ""},
	{"type", "string",
	 "standard, technical, emergency, constitutional, treasury, parameter "
	 "or crosschain"},
	{"mechanism", "string",
	 "token-weighted, quadratic, reputation-weighted, hybrid or "
	 "one-member-one-vote"},
	{"state", "string",
	 "draft, submitted, voting, passed, rejected, cancelled, expired, "
	 "queued, executed or execution-failed"},
	{"reason", "string",
	 "why it ended so; of a cancellation what its author said, if "
	 "anything; else empty"},
	{"title", "string", ""},
	{"proposer", "hash", "the account that made it"},
	{"proposer_name", "string or null", ""},
	{"submitted_ms", "time or null",
	 "null: still a draft, or never more than that"},
	{"voting_start_ms", "time or null",
	 "when voting opened; before, when it is to open"},
	{"voting_end_ms", "time or null", "when it ended or is to end"},
	{"execute_after_ms", "time or null",
	 "the end of the timelock of one with actions that has passed"},
	{"expires_ms", "time or null", "when a draft expires, or would have"},
	{"ended_ms", "time or null", "when it reached its last state"},
	{"deposit", "decimal", "micro-tokens that it locks now"},
	{"snapshot_height", "decimal",
	 "the block that opened voting; 0 before"},
	{"turnout_ppm", "number or null",
	 "weight cast, in millionths of all; null before voting opened"},
	{"action_count", "number", ""},
	FIELDS_END};

static const struct rpc_field CHOICE[] = {
	{"weight", "decimal", "all that counts for it"},
	{"direct", "decimal", "of it, the voters' own"},
	{"delegated", "decimal", "of it, what they carry for others"},
	{"voters", "number", "accounts with such a ballot"},
	{"stake", "decimal", "micro-tokens, own and carried"},
	FIELDS_END};

static const struct rpc_field TALLY[] = {
	{"proposal", "number", "its number"},
	{"state", "string", "as of a proposal"},
	{"mechanism", "string",
	 "as of a proposal; weights are in its integers (governance.md 6)"},
	{"choices.for", "choice", ""},
	{"choices.against", "choice", ""},
	{"choices.abstain", "choice", ""},
	{"eligible.weight", "decimal", "what everybody weighs who may vote"},
	{"eligible.voters", "number", "how many they are"},
	{"quorum.required", "decimal", "the least weight that reaches it"},
	{"quorum.reached", "decimal", ""},
	{"quorum.met", "boolean", ""},
	{"quorum.bp", "number", "the share that is required, in basis points"},
	{"quorum.counts_abstain", "boolean",
	 "whether abstentions count for it"},
	{"floor.required", "decimal",
	 "micro-tokens that for and abstain need together; 0: none"},
	{"floor.reached", "decimal", ""},
	{"floor.met", "boolean", ""},
	{"approval.threshold_bp", "number",
	 "the share of for among for and against"},
	{"approval.strict", "boolean",
	 "whether it has to be above that share, not at it"},
	{"approval.met", "boolean", ""},
	{"would_pass", "boolean", "if it closed now"},
	FIELDS_END};

static const struct rpc_field ACTION[] = {
	{"kind", "string",
	 "text, parameter, reputation, validators, council, upgrade, transfer, "
	 "call, override, registrars or appeal"},
	{"words", "string", "what it does, for people"},
	{"text", "string or absent", "text: the resolution"},
	{"key", "string or absent", "parameter: its name"},
	{"value", "decimal or absent",
	 "parameter: what it is set to; call: wei that go with it"},
	{"account", "hash or absent", "reputation: who gets it"},
	{"name", "string or null or absent", "of that account"},
	{"contribution", "string or absent",
	 "reputation: code_commit, bug_report, security_audit, documentation, "
	 "community_support, research or governance_proposal"},
	{"points", "decimal or absent", "reputation: milli-points"},
	{"node_id", "hash or absent", "validators: the node's key"},
	{"weight", "decimal or absent", "validators: its weight; 0 removes it"},
	{"members[]", "hash or absent", "council, registrars: accounts"},
	{"members_names[]", "string or null or absent", ""},
	{"threshold", "number or absent",
	 "council: approvals that act at once; registrars: that an act needs"},
	{"threshold_delayed", "number or absent",
	 "council: approvals that act after a delay"},
	{"act", "number or absent", "appeal: the act of the register"},
	{"version", "number or absent", "upgrade: of the protocol"},
	{"build", "hash or absent", "upgrade: of the program that has it"},
	{"height", "decimal or absent", "upgrade: from which on it counts"},
	{"chain", "decimal or absent", "transfer, call: the chain's id"},
	{"token", "address or null or absent",
	 "transfer: null for the chain's own coin"},
	{"to", "address or absent", "transfer: who is paid"},
	{"amount", "decimal or absent", "transfer: least units"},
	{"target", "address or absent", "call: the contract"},
	{"data", "hex or absent", "call: selector and arguments"},
	{"gas", "decimal or absent", "call: exactly what it gets"},
	{"code_hash", "hash or absent",
	 "call: of the target's code; zeros: any"},
	{"implementation", "address or absent",
	 "call: what must stand behind the target, a proxy"},
	{"proposal", "number or absent", "override: the one that was vetoed"},
	FIELDS_END};

static const struct rpc_field ACT[] = {
	{"act", "number", "its number"},
	{"title", "string", ""},
	{"state", "string", "open, delayed, done, failed or expired"},
	{"author", "hash", "the member that proposed it"},
	{"author_name", "string or null", ""},
	{"nonce", "decimal", "of the transaction that did"},
	{"created_ms", "time", ""},
	{"due_ms", "time",
	 "when it expires or is done; of one that is over, when that was"},
	{"approvals[]", "hash", "accounts that agreed, its author first"},
	{"approvals_names[]", "string or null", ""},
	{"approvals_of_members", "number",
	 "of these, who sits in the council now"},
	{"failure", "string or null",
	 "the name of the error that kept it from being done"},
	{"ratification", "number or null",
	 "the proposal with which the voters decide on it"},
	{"ratification_state", "string or null", "as of a proposal"},
	{"revert_failure", "string or null",
	 "the name of the error that kept it from being undone"},
	FIELDS_END};

static const struct rpc_field MEMBER[] = {
	{"account", "hash", "today's public key"},
	{"name", "string or null", ""},
	{"index", "number", "its place in the register"},
	{"state", "string",
	 "member, excluded or left; of an invitation: invited, withdrawn or "
	 "expired; outside: an account that is no member's"},
	{"eligible", "boolean", "whether it may vote"},
	{"invitation", "hash or null",
	 "the public key of the invitation that made it"},
	{"invited_by", "hash or null", "the registrar who made that"},
	{"invited_by_name", "string or null", ""},
	{"invited_act", "number or null", "the act, which says who approved"},
	{"expires_ms", "time or null",
	 "of an invitation that was not accepted"},
	{"joined_ms", "time or null", "when it was accepted"},
	{"removed_act", "number or null", "the act by which it is out"},
	FIELDS_END};

static const struct rpc_field REGISTER_ACT[] = {
	{"act", "number", "its number"},
	{"kind", "string", "invite, withdraw, replace, exclude or leave"},
	{"state", "string",
	 "open, delayed, done, failed, expired, objected, retracted or "
	 "overturned"},
	{"pending", "boolean", "whether it is open or delayed"},
	{"account", "hash or null", "replace, exclude, leave: the member"},
	{"name", "string or null", ""},
	{"count", "number", "invite, withdraw: how many invitations"},
	{"expires_ms", "time or null", "invite: when they expire"},
	{"old_key", "hash or null", "replace"},
	{"new_key", "hash or null", "replace"},
	{"ground", "string", "the reason that its author gave"},
	{"author", "hash", "who proposed it"},
	{"author_name", "string or null", ""},
	{"nonce", "decimal", "of the transaction that did"},
	{"created_ms", "time", ""},
	{"due_ms", "time",
	 "when it expires or is done; of one that is over, when that was"},
	{"approvals[]", "hash", "accounts that agreed, its author first"},
	{"approvals_names[]", "string or null", ""},
	{"registrars.approved", "number", "of these, who is a registrar now"},
	{"registrars.needed", "number", "0: registrars have no say"},
	{"guardians.approved", "number", "the same of the member's guardians"},
	{"guardians.needed", "number", "either body suffices"},
	{"failure", "string or null",
	 "the name of the error that kept it from being done"},
	{"appeal", "number or null", "the latest proposal against it"},
	{"appeal_state", "string or null", "as of a proposal"},
	{"may_appeal", "boolean", "whether others can take it to a vote now"},
	{"member_may_appeal", "boolean", "whether the member it concerns can"},
	FIELDS_END};

static const struct rpc_field SIGNED[] = {
	{"weight", "decimal", "of the validators that have signed"},
	{"needed", "decimal", "the least that makes a certificate"},
	{"validators[]", "hash", "who they are"},
	FIELDS_END};

static const struct rpc_field EXECUTION[] = {
	{"proposal", "number or null",
	 "the proposal that it carries out; null: withdrawals, or foreign"},
	{"chain", "decimal", "the chain's id"},
	{"nonce", "decimal", "its place among the chain batches there"},
	{"state", "string",
	 "signing, certified, executed, failed or cancelled"},
	{"deadline_ms", "time", "until when the chain takes it"},
	{"emergency", "boolean",
	 "whether it needs four fifths of the weight, not two thirds"},
	{"cancelling", "boolean", "whether its cancellation is signed now"},
	{"cancel_weight", "decimal",
	 "of those who have signed its cancellation"},
	{"foreign", "boolean",
	 "whether somebody else has used its nonce, with stolen keys"},
	{"signed", "signed",
	 "signatures of the chain batch, or of its cancellation"},
	{"reported", "object or null",
	 "who saw at the chain's finality what came of it; null once it is "
	 "settled"},
	{"reported.weight", "decimal", "of these validators"},
	{"reported.total", "decimal", "of all"},
	{"settled", "object or null", "null: nothing is settled yet"},
	{"settled.outcome", "string", "executed, failed or cancelled"},
	{"settled.block", "decimal", "of the chain"},
	{"settled.tx", "data", "there"},
	{"settled.relayer", "address", "who brought it"},
	{"settled.fee_wei", "decimal", "what that cost"},
	{"settled.reason", "string", "why the chain refused it, in words"},
	{"relay", "object or null", "this node's part in it; null: none"},
	{"relay.state", "string", "waiting, checking, sending or done"},
	{"relay.tx", "data or null", "the transaction that it sent last"},
	{"relay.attempts", "number", "how many it sent"},
	{"relay.held_until_ms", "time or null", "so long the gateway holds it"},
	{"relay.problem", "string", "what keeps it from going on"},
	{"simulation", "object or null",
	 "null: this node has not tried it without sending"},
	{"simulation.ok", "boolean", "whether it would work"},
	{"simulation.reason", "string", "why not"},
	FIELDS_END};

static const struct rpc_field ANCHOR[] = {
	{"height", "decimal", "of the checkpoint"},
	{"checkpoint", "hash", "its digest"},
	{"state_root", "hash", ""},
	{"outcome_root", "hash", "of the tree of outcomes (main-chain.md 6)"},
	{"state", "string",
	 "signing, certified, confirmed, skipped; local: in this node's own "
	 "journal"},
	{"signed", "signed or null", "null: a local one"},
	{"block", "decimal or null",
	 "of the chain; this and the next three are null until it stands "
	 "there"},
	{"tx", "data or null", "there"},
	{"relayer", "address or null", "who brought it"},
	{"fee_wei", "decimal or null", "what that cost"},
	FIELDS_END};

static const struct rpc_field DELEGATION[] = {
	{"serial", "number", "names it among those of its principal"},
	{"kind", "string", "full, conditional or limited"},
	{"principal", "hash", "who delegates"},
	{"principal_name", "string or null", ""},
	{"target", "hash or null", "to whom; null: nobody, an opt-out"},
	{"target_name", "string or null", ""},
	{"types[]", "string",
	 "conditional: for proposals of these types; else none"},
	{"amount", "decimal or null", "limited: micro-tokens"},
	{"expires_ms", "time or null", "null: never"},
	{"expired", "boolean", "whether that has passed"},
	{"from_height", "decimal", "the first block whose votes see it"},
	FIELDS_END};

static const struct rpc_field OBSTACLE[] = {
	{"why", "string",
	 "excluded, no_member, invited, new_key or came_later (than the vote "
	 "opened), no_reputation, maturing or too_little_stake"},
	{"remedy", "string",
	 "the one thing to do: ask_registrar, accept_invitation, next_vote, "
	 "earn_reputation, wait or get_stake"},
	{"until_ms", "time or null", "maturing: when enough stake counts"},
	{"stake", "decimal or null",
	 "too_little_stake: the micro-tokens that it lacks"},
	FIELDS_END};

static const struct rpc_field BALLOT[] = {
	{"choice", "string", "for, against or abstain"},
	{"reason", "string", ""},
	{"stake", "decimal", "the account's own micro-tokens at the snapshot"},
	{"weight", "decimal", "the account's own, in the proposal's mechanism"},
	{"changes", "number", "how often it was replaced"},
	{"changes_left", "number", "how often it still may be"},
	{"height", "decimal", "of its block"},
	{"nonce", "decimal", "of its transaction"},
	FIELDS_END};

static const struct rpc_field STANDING[] = {
	{"", "proposal", ""},
	{"may_vote", "boolean",
	 "whether a ballot of the account would be taken now"},
	{"obstacle", "obstacle or null",
	 "why it has no say in this open or coming vote"},
	{"own", "object or null",
	 "at the snapshot; before that, as of now; null: the vote is not open, "
	 "and it has no ballot"},
	{"own.stake", "decimal", "micro-tokens"},
	{"own.weight", "decimal", "in the proposal's mechanism"},
	{"ballot", "ballot or null", "its own"},
	{"lent[].to", "hash",
	 "its delegate; no rows once it has voted or the vote has ended"},
	{"lent[].to_name", "string or null", ""},
	{"lent[].stake", "decimal", "micro-tokens"},
	{"lent[].weight", "decimal", "before any cap"},
	{"lent[].carrier", "hash or null",
	 "who has voted with it: the delegate, or one of theirs"},
	{"lent[].carrier_name", "string or null", ""},
	{"lent[].choice", "string or null", "the carrier's"},
	{"borrowed", "object or null",
	 "what it carries, or would with a ballot now; null: the vote is not "
	 "open, or thousands of delegations are counted only when it votes"},
	{"borrowed.stake", "decimal", "micro-tokens"},
	{"borrowed.weight", "decimal", ""},
	{"borrowed.counted", "decimal", "of that weight, within the cap"},
	FIELDS_END};

static const struct rpc_field LOAN[] = {
	{"", "delegation", ""},
	{"stake", "decimal",
	 "micro-tokens that follow it in the votes it applies to"},
	FIELDS_END};

static const struct rpc_field PARTICIPATION[] = {
	{"voted", "number", "proposals on which it has a ballot"},
	{"eligible", "number", "votes that have opened since it is there"},
	FIELDS_END};

static const struct rpc_field PROOF[] = {
	{"height", "decimal", "of the checkpoint; 0: the genesis"},
	{"certificate", "hex or null", "ledger.md 6; null at height 0"},
	{"node_height", "decimal", "the last block applied, or being applied"},
	{"current", "boolean", "no block since the checkpoint was fresh"},
	{"records[]", "object", "may end early: ask state.proof for the rest"},
	{"records[].key", "hex", ""},
	{"records[].value", "hex or null", "null: there is no such record"},
	{"records[].proof", "hex", "its path (ledger.md 5)"},
	FIELDS_END};

static const struct rpc_field EVENT[] = {
	{"type", "string", "which event it is"},
	{"height", "decimal",
	 "of its block; of peer and evidence, the last one that was final "
	 "then"},
	{"time_ms", "time",
	 "of its block; of peer and evidence, the node's clock"},
	{"position", "number or absent",
	 "its place among the events of its block, from 0; checkpoint, peer, "
	 "evidence and the alert of an equivocation have none and are told "
	 "once"},
	{"tx", "hash or absent",
	 "the transaction that did it; absent: time did"},
	{"told_by", "hash or absent",
	 "the peer on whose word alone the events of its block rest "
	 "(archive.md 4)"},
	FIELDS_END};

const struct rpc_object *rpc_objects(void)
{
	static const struct rpc_object OBJECTS[] = {
		{"outcome", OUTCOME},
		{"proposal", PROPOSAL},
		{"tally", TALLY},
		{"choice", CHOICE},
		{"action", ACTION},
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
