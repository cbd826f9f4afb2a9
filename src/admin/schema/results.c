#include "admin/schema/results.h"

#include "base/assert.h"

static const struct rpc_field NOTHING[] = {FIELDS_END};

/* --- The node --- */

static const struct rpc_field NODE_STATUS[] = {
	{"version", "string", "of the program"},
	{"chain_id", "string", "the network's name"},
	{"genesis_hash", "hash", "what names the network in every signature"},
	{"node_id", "hash", "the node's public key"},
	{"role", "string", "validator or observer"},
	{"name", "string", "node_name of its configuration; may be empty"},
	{"epoch", "decimal", "of consensus"},
	{"view", "decimal", "of consensus"},
	{"height", "decimal", "of the last block that is final and stored"},
	{"block_hash", "hash", "of that block"},
	{"block_time_ms", "time", "of that block"},
	{"state_root", "hash",
	 "the root of the state after the block at state_height"},
	{"state_height", "decimal", "may be behind height"},
	{"synced", "boolean", "whether it is level with the network"},
	{"sync_target", "decimal", "the height that peers have"},
	{"stranded", "boolean", "no peer keeps the block that it needs next"},
	{"first_height", "decimal", "of the oldest block that it holds"},
	{"keep", "string", "as configured: all, or a time like 90d"},
	{"signing", "boolean", "whether it takes part in consensus now"},
	{"note", "string", "why not, where there is a reason to tell"},
	{"now_ms", "time", "the node's clock"},
	{"clock_ahead_ms", "number or null",
	 "of the median of the validators' clocks; below 0: behind; null: too "
	 "few "
	 "tell theirs"},
	{"peers", "number", "connected"},
	{"peers_in", "number", "of the links to them, those that they opened"},
	{"peers_out", "number", "and those that this node opened"},
	{"validators", "number", "of this epoch"},
	{"weight", "decimal", "of this validator; 0 of an observer"},
	{"weight_online", "decimal",
	 "of the validators that it reaches, itself included"},
	{"weight_total", "decimal", "of all validators"},
	{"voters", "number", "accounts"},
	{"proposals_open", "number", "submitted or in voting"},
	{"mempool", "number", "transactions that are not final yet"},
	{"protocol.version", "number", "that this program speaks"},
	{"protocol.needed", "number or null",
	 "that was decided; null: no other"},
	{"protocol.from_height", "decimal or null",
	 "from which on it is needed"},
	{"protocol.waits", "boolean",
	 "for an epoch that begins with it, not before that height"},
	{"protocol.lacking", "number",
	 "as long as it waits, validators whose programs lack it"},
	{"protocol.build", "hash or null", "of the program that has it"},
	{"protocol.ready", "boolean", "whether this program has it"},
	{"protocol.urgency", "string or null",
	 "planned, near, urgent or missed; null: it is ready"},
	FIELDS_END};

static const struct rpc_field NODE_OVERVIEW[] = {
	{"name", "string", "as in node.status; so the next five"},
	{"node_id", "hash", ""},
	{"role", "string", ""},
	{"version", "string", ""},
	{"chain_id", "string", ""},
	{"genesis_hash", "hash", ""},
	{"access", "string",
	 "of who asks: operator, reader or public. The public gets no alert "
	 "about the machine, and not why a validator does not sign"},
	{"now_ms", "time", "the node's clock"},
	{"height", "decimal", "of the last block that is final and stored"},
	{"peers", "number", "connected"},
	{"lines[].topic", "string",
	 "finality, margin, signing, attention and votes, in this order"},
	{"lines[].question", "string", "for people, as answer and detail are"},
	{"lines[].level", "string", "good, warning, critical or plain"},
	{"lines[].answer", "string", "a word or two"},
	{"lines[].detail", "string", ""},
	{"strip", "string",
	 "a letter for each of the last 100 blocks, the oldest first: s "
	 "signed, p proposed, m missed; empty of an observer"},
	{"validators[].node_id", "hash", "of this epoch"},
	{"validators[].presence", "string",
	 "online; silent: linked, without votes; unlinked; unknown: this node "
	 "is an observer"},
	{"alerts[].name", "string", "of a rule that fires; the gravest first"},
	{"alerts[].severity", "string", "info, warning or critical"},
	{"alerts[].summary", "string", ""},
	{"alerts[].command", "string", "the first of its runbook page"},
	{"alerts[].since_ms", "time", "when its condition began to hold"},
	{"votes[].proposal", "number", "the five open votes that close next"},
	{"votes[].title", "string", ""},
	{"votes[].voting_end_ms", "time", ""},
	{"votes[].turnout_ppm", "number", "as of a proposal"},
	{"votes[].standing", "string",
	 "would pass, would fail or no quorum yet"},
	{"votes[].tally", "tally", ""},
	{"roots[].height", "decimal",
	 "of the last certified checkpoint, if any; then the state's"},
	{"roots[].state_root", "hash", "after that block"},
	FIELDS_END};

static const struct rpc_field NODE_HEALTH[] = {
	{"healthy", "boolean", "whether all of them are ok"},
	{"checks[].name", "string", ""},
	{"checks[].ok", "boolean", ""},
	{"checks[].text", "string", "what was seen"},
	FIELDS_END};

static const struct rpc_field NODE_METRICS[] = {
	{"samples[].name", "string", ""},
	{"samples[].labels{}", "string", "one at most"},
	{"samples[].value", "string", "a number, perhaps with a fraction"},
	{"text", "string", "the same in the text format of Prometheus"},
	FIELDS_END};

static const struct rpc_field NODE_ALERTS[] = {
	{"alerts[].name", "string",
	 "of the rule; it has a row for each label that is not ok, or else "
	 "one"},
	{"alerts[].state", "string", "ok, pending or firing"},
	{"alerts[].severity", "string", "info, warning or critical"},
	{"alerts[].label", "string", "a chain's id, a kind of alert, or empty"},
	{"alerts[].since_ms", "time or null",
	 "when its condition began to hold"},
	{"alerts[].value", "string or null",
	 "of its metric; of a counter, the growth since then"},
	{"alerts[].text", "string", "for people; empty when it is ok"},
	{"alerts[].command", "string", "what to run first"},
	{"alerts[].public", "boolean", "whether it concerns the whole network"},
	FIELDS_END};

static const struct rpc_field NODE_READY[] = {
	{"ready", "boolean", ""},
	{"text", "string", "why not; else empty"},
	FIELDS_END};

static const struct rpc_field NODE_STOP[] = {{"stopping", "boolean", "true"},
					     FIELDS_END};

static const struct rpc_field BACKUP_STREAM[] = {
	{"streaming", "boolean", "true"}, FIELDS_END};

static const struct rpc_field LOG_LEVEL[] = {
	{"level", "string", "as it was given"}, FIELDS_END};

static const struct rpc_field MONITOR_TEST[] = {
	{"receivers[].name", "string", "command, webhook or ping"},
	{"receivers[].ok", "boolean", "whether it took the alert"},
	{"receivers[].text", "string", "what came of it"},
	FIELDS_END};

static const struct rpc_field PEER_LIST[] = {
	{"peers[].node_id", "hash", "its public key"},
	{"peers[].address", "string", "host:port; empty when it is not known"},
	{"peers[].connected", "boolean", ""},
	{"peers[].direction", "string",
	 "who opened the link: in, out; empty without one"},
	{"peers[].role", "string", "validator or observer"},
	{"peers[].version", "string",
	 "of its program; empty when it is not known"},
	{"peers[].commit", "string or null",
	 "of its program; this and the next four fields are the peer's own "
	 "unverified report, and null if it reported none"},
	{"peers[].protocol_min", "number or null",
	 "lowest protocol version that it supports"},
	{"peers[].protocol_max", "number or null",
	 "highest protocol version that it supports"},
	{"peers[].schema_min", "number or null",
	 "lowest data schema that it supports"},
	{"peers[].schema_max", "number or null",
	 "highest data schema that it supports"},
	{"peers[].height", "decimal", "that it told"},
	{"peers[].connected_ms", "time", "since when; 0: it is not"},
	{"peers[].first_height", "decimal or null",
	 "of the oldest block that it holds; null: not connected"},
	{"peers[].latency_us", "number", "to it and back; 0: not measured"},
	{"peers[].banned_until_ms", "time", "0: it is not"},
	{"peers[].bytes_in", "decimal", ""},
	{"peers[].bytes_out", "decimal", ""},
	{"peers[].last_error", "string",
	 "why it is not reached, or what it did wrong last; else empty"},
	{"cursor", "decimal or null", "for the next page"},
	FIELDS_END};

static const struct rpc_field VALIDATOR_LIST[] = {
	{"validators[].node_id", "hash", "its public key"},
	{"validators[].weight", "decimal", "0 of one that is to be"},
	{"validators[].pending_weight", "decimal",
	 "that it is to have; 0: it is to go"},
	{"validators[].online", "boolean", "whether this node reaches it"},
	{"validators[].last_signed_height", "decimal",
	 "the last block it signed, as far as this node saw"},
	{"validators[].eth_address", "address or null",
	 "that its account has linked"},
	{"validators[].state", "string",
	 "validator; leaving: voted out; joining: voted in, without a seat so "
	 "far; candidate: it has declared itself"},
	{"validators[].since_epoch", "number or null",
	 "since when it validates without a gap"},
	{"validators[].since_height", "decimal or null",
	 "the first block of that epoch; 0: the genesis, or it is to come"},
	{"validators[].protocol", "number or null",
	 "the version that its program has, as far as it is known"},
	{"validators[].declared_ms", "decimal or null",
	 "when its node last said that it is there"},
	{"validators[].owner", "hash or null",
	 "the key that can put another one in its place"},
	{"validators[].successor", "hash or null",
	 "the key that took its place; it never validates again"},
	{"validators[].height", "decimal or null",
	 "at which it is; null: this node does not reach it"},
	{"epoch", "number", "of consensus"},
	{"next_epoch", "number or null",
	 "its validators are fixed, and it begins"},
	{"may_fail", "number", "so many validators, whichever they are"},
	{"may_fail_next", "number", "the same when all counts that is decided"},
	{"waits_for", "string or null",
	 "why something that is decided does not count: joining: for who was "
	 "voted in; seen, up: for more of those who are to go on; chain: for "
	 "signatures that gateways need"},
	{"offences[].node_id", "hash",
	 "it signed what it must not, and has no weight, or will have none"},
	{"offences[].kind", "string", "as in evidence.list"},
	{"offences[].epoch", "number", "in which it did"},
	{"offences[].view", "decimal",
	 "of that epoch; of a false vouch: the sequence of its batch"},
	{"offences[].height", "decimal", "of the block that has the evidence"},
	{"offences[].out_epoch", "number or null",
	 "from which on it is out; null: the others cannot go on without it"},
	{"checkpoint_height", "decimal or null",
	 "of the last checkpoint that a declaration can name"},
	{"checkpoint", "hash or null", "its digest"},
	FIELDS_END};

static const struct rpc_field VALIDATOR_HISTORY[] = {
	{"epochs[].epoch", "decimal", "of consensus"},
	{"epochs[].first_height", "decimal", "its first block; 0: to come"},
	{"epochs[].decided_ms", "time or null",
	 "when it was fixed that they would be next; null: by the genesis"},
	{"epochs[].validators[].node_id", "hash", "its public key"},
	{"epochs[].validators[].weight", "decimal", ""},
	{"epochs[].changes[].node_id", "hash",
	 "whose weight is not that of the epoch before"},
	{"epochs[].changes[].from", "decimal", "0: it joined"},
	{"epochs[].changes[].to", "decimal", "0: it left"},
	{"epochs[].proof", "hex or null or absent",
	 "asked for with `proofs` (ledger.md 7.9); null: the genesis proves "
	 "it, or it is to come"},
	{"cursor", "decimal or null", "for the next page"},
	FIELDS_END};

static const struct rpc_field EVIDENCE_LIST[] = {
	{"evidence[].id", "hash", ""},
	{"evidence[].kind", "string",
	 "two_proposals, two_notarize, two_finalize, nullify_finalize, "
	 "invalid_batch or false_vouch"},
	{"evidence[].signer", "hash", "the validator"},
	{"evidence[].epoch", "decimal", ""},
	{"evidence[].view", "decimal",
	 "of an invalid batch or a false vouch: the batch's sequence"},
	{"evidence[].height", "decimal", "0: it stands in no block"},
	{"evidence[].out_epoch", "number or null",
	 "from which on the validator was taken out for it"},
	{"cursor", "decimal or null", "for the next page"},
	FIELDS_END};

/* --- Proposals, votes, accounts --- */

static const struct rpc_field PROPOSAL_LIST[] = {
	{"proposals[]", "proposal", ""},
	{"cursor", "string or null", "for the next page"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field PROPOSAL_GET[] = {
	{"", "proposal", ""},
	{"description", "string", ""},
	{"proposer_key", "hash",
	 "the key that went into the id; the proposer may have another by now"},
	{"nonce", "decimal", "of the transaction that made it; part of the id"},
	{"starts_ms", "time or null", "the start that the proposer asked for"},
	{"ends_ms", "time or null", "the end that the proposer asked for"},
	{"appeals", "number or null",
	 "the act of the register that it would overturn"},
	{"actions[]", "action", ""},
	{"actions_layout", "hex",
	 "the same as they are hashed (governance.md 11); empty for none"},
	{"validators", "object or null",
	 "what becomes of the validators; null: no action is about them, it "
	 "ended without being executed, or the network's version of the "
	 "protocol has one set for ever"},
	{"validators.epoch", "number or null",
	 "of consensus: from which on it holds, or could; null: it waits, or "
	 "was overruled"},
	{"validators.count", "number", "how many there are until then"},
	{"validators.may_fail", "number",
	 "so many of them, whichever they are"},
	{"validators.count_next", "number", "how many there are then"},
	{"validators.may_fail_next", "number", "so many of them"},
	{"validators.waits_for", "string or null",
	 "why it does not hold, as in validator.list"},
	{"validators.overruled", "boolean",
	 "whether something else was decided before it held"},
	{"tally", "tally", ""},
	{"vetoes.accounts[]", "hash", "who vetoed it"},
	{"vetoes.accounts_names[]", "string or null", ""},
	{"vetoes.reasons[]", "string", "why, in the same order"},
	{"vetoes.last_reason", "string or null", "the last of them"},
	{"vetoes.of_members", "number",
	 "vetoes of those who sit in the council now"},
	{"vetoes.needed", "number", "how many of them cancel it"},
	{"vetoes.cancelled_it", "boolean", ""},
	{"vetoes.overridden", "boolean", "whether voters have overruled them"},
	{"ratifies", "number or null",
	 "the act of the council that it is about"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field PROPOSAL_PREVIEW[] = {
	{"executable", "boolean", ""},
	{"error", "object or null", "why not"},
	{"error.code", "number", ""},
	{"error.name", "string", ""},
	{"error.message", "string", ""},
	{"error.hint", "string", ""},
	{"changes[].what", "string", "in words, as the next three"},
	{"changes[].from", "string", ""},
	{"changes[].to", "string", ""},
	{"changes[].when", "string", ""},
	{"effects[].kind", "string",
	 "of the action; a row for each, also when they are not executable"},
	{"effects[].when", "string",
	 "at_once, next_epoch, next_validators, upgrade or chain"},
	{"effects[].before", "decimal or null",
	 "as it is today: a parameter's value, milli-points, a validator's "
	 "weight, seats, a version"},
	{"effects[].after", "decimal or null", ""},
	{"effects[].unit", "string or null", "of a parameter"},
	{"effects[].call", "object or null", "a call, decoded"},
	{"effects[].call.contract", "string or null",
	 "gateway, treasury, vault, parameters or token; null: a stranger's, "
	 "which may mean anything by a name"},
	{"effects[].call.function", "string or null", "null: not known"},
	{"effects[].call.arguments[].type", "string",
	 "of the contract ABI, or terms"},
	{"effects[].call.arguments[].value", "string", ""},
	{"validators", "object or null",
	 "what becomes of the validators; null: no action is about them, or "
	 "the network's version of the protocol has one set for ever"},
	{"validators.decided_before", "boolean",
	 "whether earlier votes said so, and an upgrade makes it hold"},
	{"validators.epoch", "number",
	 "of consensus: the first in which it can hold"},
	{"validators.count", "number", "how many there are until then"},
	{"validators.may_fail", "number",
	 "so many of them, whichever they are"},
	{"validators.count_there", "number",
	 "how many there would be if it held at once"},
	{"validators.may_fail_there", "number", "so many of them"},
	{"validators.count_next", "number",
	 "how many there will be once all have joined"},
	{"validators.may_fail_next", "number", "so many of them"},
	{"validators.waits_for", "string or null",
	 "why it would not hold at once, as in validator.list"},
	{"validators.height", "decimal", "of the last block"},
	{"validators.named[].node_id", "hash", "whose weight changes"},
	{"validators.named[].weight", "decimal", "that it has now"},
	{"validators.named[].pending_weight", "decimal",
	 "that it is to have; 0: it is to go"},
	{"validators.named[].declared_ms", "time or null",
	 "when its node last said that it is there, and level"},
	{"validators.named[].height", "decimal or null",
	 "at which it is; null: this node does not reach it"},
	FIELDS_END};

static const struct rpc_field TALLY_GET[] = {
	{"", "tally", ""},
	{"type", "string", "as of a proposal"},
	{"title", "string", ""},
	{"reason", "string", "as of a proposal"},
	{"voting_start_ms", "time or null",
	 "as of a proposal; so the next three"},
	{"voting_end_ms", "time or null", ""},
	{"ended_ms", "time or null", ""},
	{"snapshot_height", "decimal", ""},
	{"not_voted[]", "object or absent",
	 "in voting alone: at most five of the largest for whom nobody votes"},
	{"not_voted[].account", "hash", ""},
	{"not_voted[].name", "string or null", ""},
	{"not_voted[].weight", "decimal", "that the vote misses"},
	{"carriers[].account", "hash", "at most five who carry most"},
	{"carriers[].name", "string or null", ""},
	{"carriers[].choice", "string", "for, against or abstain"},
	{"carriers[].carried", "decimal", "what it carries for others"},
	{"carriers[].counted", "decimal", "and what of that counts"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field VOTE_LIST[] = {
	{"votes[].account", "hash", "who voted"},
	{"votes[].name", "string or null", ""},
	{"votes[].choice", "string", "for, against or abstain"},
	{"votes[].weight", "decimal",
	 "the account's own, in the proposal's mechanism"},
	{"votes[].stake", "decimal", "micro-tokens at the snapshot"},
	{"votes[].reputation", "decimal", "milli-points at the snapshot"},
	{"votes[].height", "decimal",
	 "of the block with the ballot that counts"},
	{"votes[].position", "number", "in the order of first ballots, from 0"},
	{"votes[].nonce", "decimal", "of its transaction"},
	{"votes[].changes", "number", "how often it was replaced"},
	{"votes[].reason", "string", ""},
	{"votes[].proposal", "number", ""},
	{"cursor", "decimal or null", "for the next page"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field VOTER_GET[] = {
	{"account", "hash", "its public key"},
	{"name", "string or null", ""},
	{"state", "string", "as of a member"},
	{"one_member_one_vote", "boolean",
	 "whether the network counts heads: a stake of 1 is then a vote"},
	{"index", "number", "its place in the register"},
	{"stake", "decimal",
	 "micro-tokens, those that do not count yet included"},
	{"stake_mature", "decimal", "of these, what counts"},
	{"stake_locked", "decimal", "of these, what its proposals lock"},
	{"lots[].amount", "decimal", "micro-tokens that do not count yet"},
	{"lots[].mature_ms", "time", "when they will"},
	{"withdrawals[].to", "address",
	 "stake on its way to the main chain: to whom"},
	{"withdrawals[].amount", "decimal", "micro-tokens"},
	{"withdrawals[].due_ms", "time", "when it leaves the network"},
	{"withdrawals[].state", "string", "waiting or leaving"},
	{"quadratic", "decimal",
	 "what its mature stake weighs in a quadratic vote"},
	{"reputation", "decimal", "milli-points"},
	{"reputation_decay.epoch", "number", "that runs now"},
	{"reputation_decay.at_ms", "time", "when it ends"},
	{"reputation_decay.kept_bp", "number",
	 "what an account keeps then, in basis points"},
	{"reputation_decay.left", "decimal",
	 "milli-points that this one will have"},
	{"eligible", "boolean", "whether it may vote"},
	{"excluded", "boolean",
	 "whether the genesis or the register keeps it out of governance"},
	{"eth_address", "address or null", "that it has linked"},
	{"nonce", "decimal", "the next free one"},
	{"nonces_used", "decimal",
	 "bit i: nonce + i is used (transactions.md 4)"},
	{"delegations[]", "delegation", "that it made"},
	{"delegations_received.count", "number", "that lead to it"},
	{"delegations_received.weight", "decimal", "micro-tokens behind them"},
	{"participation", "participation", ""},
	{"proposals_open", "number", "its own, submitted or in voting"},
	{"drafts", "number", "its own"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field VOTER_BALLOTS[] = {
	{"ballots[].proposal", "number", ""},
	{"ballots[].type", "string", "as of a proposal"},
	{"ballots[].state", "string", "as of a proposal"},
	{"ballots[].choice", "string", "for, against or abstain"},
	{"ballots[].weight", "decimal",
	 "the account's own, in the proposal's mechanism"},
	{"ballots[].height", "decimal",
	 "of the block with the ballot that counts"},
	{"ballots[].changes", "number", "how often it was replaced"},
	{"ballots[].nonce", "decimal", "of its transaction"},
	{"ballots[].reason", "string", ""},
	{"ballots[].title", "string", "of the proposal"},
	{"cursor", "decimal or null", "for the next page"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field VOTER_POWER[] = {
	{"account", "hash", "its public key"},
	{"name", "string or null", ""},
	{"eligible", "boolean",
	 "whether it could vote in a vote that opened now"},
	{"obstacle", "obstacle or null", "why it would have no say there"},
	{"stake", "decimal", "micro-tokens that count"},
	{"reputation", "decimal", "milli-points"},
	{"locked", "decimal",
	 "micro-tokens that its proposals lock; they still count"},
	{"maturing[].amount", "decimal", "micro-tokens that do not count yet"},
	{"maturing[].mature_ms", "time", "when they will"},
	{"matured[].amount", "decimal",
	 "micro-tokens that began to count, whether or not they have left "
	 "since: the last 8 lots that this node saw mature, the newest first"},
	{"matured[].mature_ms", "time", "from when on they counted"},
	{"undated", "decimal",
	 "micro-tokens of the stake beyond those lots: from the genesis or the "
	 "register, of older lots, or from before this node kept dates"},
	{"min_stake", "decimal",
	 "that makes a voter of an account without reputation"},
	{"lent[]", "loan", "its delegations"},
	{"borrowed.principals", "number", "as in delegate.list"},
	{"borrowed.stake", "decimal", "the same"},
	{"vote", "standing or null", "in the proposal that was named"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field VOTER_AGENDA[] = {
	{"votes[]", "standing", ""},
	{"cursor", "string or null", "for the next page"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field VOTE_GET[] = {
	{"", "ballot", ""},
	{"proposal", "number", ""},
	{"account", "hash", "its public key of today"},
	{"name", "string or null", ""},
	{"tx", "hash", "for tx.get and receipt.get"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field DELEGATE_LIST[] = {
	{"votes[]", "proposal",
	 "of the votes that opened and were not cancelled, the five with the "
	 "latest end"},
	{"delegates[].account", "hash", ""},
	{"delegates[].name", "string or null", ""},
	{"delegates[].principals", "number",
	 "accounts that delegate to it directly; an expired delegation stands "
	 "until its principal changes any"},
	{"delegates[].stake", "decimal", "the micro-tokens that they entrust"},
	{"delegates[].participation", "participation", ""},
	{"delegates[].ballots[].proposal", "number", "a row for each of votes"},
	{"delegates[].ballots[].choice", "string or null",
	 "null: it did not vote"},
	{"delegates[].ballots[].reason", "string", ""},
	{"cursor", "string or null", "for the next page"},
	FIELDS_END};

static const struct rpc_field TREASURY_GET[] = {
	{"ledger", "decimal",
	 "micro-tokens from deposits that were not given back"},
	{"deposits", "decimal", "micro-tokens that proposals lock now"},
	{"chains[].chain", "decimal", "the id of an open chain"},
	{"chains[].address", "address", "of the treasury there"},
	{"chains[].balances[].token", "address or null",
	 "null: the coin; then the network's token and those of this page's "
	 "payments, 8 in all"},
	{"chains[].balances[].amount", "decimal",
	 "least units, at the latest block"},
	{"chains[].balances[].symbol", "string or null",
	 "what the token calls itself"},
	{"chains[].balances[].decimals", "number or null", ""},
	{"chains[].balances[].read_ms", "time",
	 "when this node read it (evm-endpoints.md)"},
	{"chains[].problem", "string or null",
	 "why a balance is missing: no_end_point, unreadable or budget"},
	{"payments[].proposal", "number", "the newest of each chain first"},
	{"payments[].title", "string", ""},
	{"payments[].chain", "decimal", ""},
	{"payments[].nonce", "decimal", "of its chain batch"},
	{"payments[].made_ms", "time", "of that"},
	{"payments[].token", "address or null", "null: the coin"},
	{"payments[].to", "address", ""},
	{"payments[].amount", "decimal", "least units"},
	{"payments[].state", "string",
	 "pending; or executed, failed or cancelled, as validators saw it "
	 "there"},
	{"payments[].block", "decimal or null",
	 "as of an execution; so the next three"},
	{"payments[].tx", "data or null", ""},
	{"payments[].relayer", "address or null", ""},
	{"payments[].fee_wei", "decimal or null", ""},
	{"cursor", "decimal or null", "for the next page"},
	FIELDS_END};

static const struct rpc_field DELEGATION_LIST[] = {
	{"delegations[]", "delegation", ""},
	{"cursor", "decimal or null", "for the next page"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field VOTER_LIST[] = {
	{"voters[].account", "hash", "its public key"},
	{"voters[].name", "string or null", ""},
	{"voters[].stake", "decimal", "micro-tokens that count"},
	{"voters[].reputation", "decimal", "milli-points"},
	{"voters[].eligible", "boolean", "whether it may vote"},
	{"voters[].participation", "participation", ""},
	{"cursor", "decimal or null", "for the next page"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field PARAMS_LIST[] = {
	{"params[].name", "string", ""},
	{"params[].value", "decimal", "in force"},
	{"params[].unit", "string", ""},
	{"params[].default", "decimal", ""},
	{"params[].min", "decimal", ""},
	{"params[].max", "decimal", ""},
	{"params[].step", "decimal or null",
	 "the most that one change may add or take; null: any"},
	{"params[].class", "string",
	 "normal, fixed or emergency (governance.md 12)"},
	{"params[].pending", "decimal or null",
	 "decided, and not in force yet"},
	{"params[].pending_from_ms", "time or null", "when it will be"},
	{"params[].changed_ms", "time or null",
	 "when it was last decided; null: never"},
	{"params[].doc", "string", "what it is"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field MEMBER_LIST[] = {
	{"members[]", "member", ""},
	{"cursor", "decimal or null", "for the next page"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field MEMBER_GET[] = {
	{"", "member", ""},
	{"former_key", "boolean",
	 "whether the key asked for is a replaced one, or a used invitation"},
	{"registrar", "boolean", ""},
	{"guardians[].account", "hash", "who may replace its key"},
	{"guardians[].name", "string or null", ""},
	{"guardians_threshold", "number", "how many of them it takes"},
	{"acts[]", "register_act", "pending ones about it, newest first"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field REGISTRARS_GET[] = {
	{"members[]", "hash", "the keys that were voted in"},
	{"members_names[]", "string or null", ""},
	{"threshold", "number", "approvals that an act needs"},
	{"acts", "number", "how many there are"},
	{"one_member_one_vote", "boolean", "whether the network counts heads"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field REGISTER_ACTS[] = {
	{"acts[]", "register_act", ""},
	{"cursor", "decimal or null", "for the next page"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field REGISTER_ACT[] = {
	{"", "register_act", ""},
	{"invitations[].invitation", "hash",
	 "its public key; an invite that ended without being done lists none"},
	{"invitations[].account", "hash or null",
	 "today's key of its account; null: it has none yet"},
	{"invitations[].name", "string or null", ""},
	{"invitations[].state", "string or null", "as of a member"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field COUNCIL_GET[] = {
	{"members[]", "hash", "accounts"},
	{"members_names[]", "string or null", ""},
	{"threshold", "number", "approvals that act at once"},
	{"threshold_delayed", "number",
	 "approvals that act after a delay, and vetoes that cancel"},
	{"acts", "number", "how many there are"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field COUNCIL_ACTS[] = {
	{"acts[]", "act", ""},
	{"cursor", "decimal or null", "for the next page"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field COUNCIL_ACT[] = {
	{"", "act", ""},
	{"actions[]", "action", "what it does"},
	{"revert[]", "action", "what undoes that"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field STATS_GET[] = {
	{"height", "decimal", "of the last block"},
	{"block_time_ms", "time", "of that block"},
	{"epoch", "number", "of governance"},
	{"epoch_ends_ms", "time", ""},
	{"accounts", "number", ""},
	{"voters", "number", "of these, who may vote; so for the next three"},
	{"stake", "decimal", "micro-tokens that count"},
	{"quadratic", "decimal", "what they weigh in a quadratic vote"},
	{"reputation", "decimal", "milli-points"},
	{"treasury", "decimal",
	 "micro-tokens from deposits that were not given back"},
	{"deposits", "decimal", "micro-tokens that proposals lock now"},
	{"deposit_next", "decimal", "that one more would lock"},
	{"proposals", "number", "all there ever were"},
	{"proposals_open", "number", "submitted or in voting"},
	{"states{}", "number", "proposals in each state"},
	{"types{}.proposals", "number", "of each type"},
	{"types{}.mechanism", "string", "as of a proposal"},
	{"types{}.states{}", "number", ""},
	{"ended.votes", "number", "votes that passed or were rejected"},
	{"ended.turnout_ppm", "number", "their mean turnout, in millionths"},
	{"ended.ballots", "decimal", "of all of them together"},
	{"ended.eligible", "decimal",
	 "who could have voted, summed up likewise"},
	{"turnout[].proposal", "number",
	 "the last 20 votes that ended, the latest first"},
	{"turnout[].type", "string", "as of a proposal"},
	{"turnout[].state", "string", "as of a proposal"},
	{"turnout[].voting_end_ms", "time", ""},
	{"turnout[].turnout_ppm", "number",
	 "weight cast, in millionths of all"},
	{"turnout[].ballots", "number", ""},
	{"turnout[].eligible", "number", "who could have voted"},
	{"ballots", "decimal", "that stand, on all proposals"},
	{"transactions", "decimal", "that took effect since the genesis"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field ALERT_LIST[] = {
	{"alerts[].alert", "number or null",
	 "its number; null of an equivocation"},
	{"alerts[].kind", "string", ""},
	{"alerts[].says", "string", "what that is"},
	{"alerts[].proposal", "number or null", "that it is about"},
	{"alerts[].height", "decimal",
	 "of its block; of an equivocation 0: it stands in none"},
	{"alerts[].time_ms", "time or null", "of its block"},
	{"alerts[].delayed", "boolean", "whether it prolonged the vote"},
	{"alerts[].accounts[]", "hash",
	 "who made it fire, at most 8, the heaviest first"},
	{"alerts[].accounts_names[]", "string or null", ""},
	{"alerts[].figures{}", "decimal", "what made it fire, by name"},
	{"alerts[].finding", "string or absent",
	 "payload: what is wrong with the action"},
	{"alerts[].evidence", "hash or absent",
	 "equivocation: its id in evidence.list"},
	{"alerts[].evidence_kind", "string or absent",
	 "equivocation, validator-removed, validator-needed: as in "
	 "evidence.list"},
	{"cursor", "decimal or null", "for the next page"},
	FIELDS_END};

/* --- Proof --- */

static const struct rpc_field TX_SUBMIT[] = {
	{"tx", "hash",
	 "its id; all there is when only acceptance was waited for"},
	{"height", "decimal or absent", "of its block"},
	{"index", "number or absent",
	 "its place among the results of that block, from 0"},
	{"result", "outcome or absent", "what came of it"},
	{"proposal", "number or absent", "the one that it made or acted upon"},
	FIELDS_END};

static const struct rpc_field TX_GET[] = {
	{"tx", "hash", "its id"},
	{"height", "decimal", "of its block"},
	{"index", "number",
	 "its place among the results of that block, from 0"},
	{"result", "outcome", "what came of it"},
	{"proposal", "number or null", "the one that it made or acted upon"},
	{"told_by", "hash or absent",
	 "the peer on whose word alone proposal rests (archive.md 4)"},
	{"raw", "hex or null", "the SignedTx"},
	FIELDS_END};

static const struct rpc_field RECEIPT_GET[] = {
	{"tx", "hash", "its id"},
	{"receipt", "hex",
	 "the proof (ledger.md 7); who validates in a later epoch proves "
	 "validator.history"},
	{"checkpoint_in_ms", "decimal or absent",
	 "with `when`: until the next checkpoint is due, which a receipt "
	 "without a result waits for; 0: none is, or it is overdue"},
	FIELDS_END};

static const struct rpc_field NETWORK_GET[] = {
	{"genesis_hash", "hash", ""},
	{"head", "hex", "of the genesis (ledger.md 9)"},
	{"accounts_hash", "hash", "with the head it gives the genesis hash"},
	{"chain_id", "string", "the network's name"},
	{"protocol", "number",
	 "the version by which transactions are admitted"},
	{"now_ms", "time", "the node's clock, or the last block's if later"},
	{"file", "hex or absent", "up to 131,072 bytes of the genesis file"},
	{"file_size", "decimal or absent", "of all of it"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field STATE_PROOF[] = {{"", "proof", ""}, FIELDS_END};

static const struct rpc_field STATE_CLOSED[] = {
	{"records[]", "object", "ascending by key"},
	{"records[].key", "hex", ""},
	{"records[].value", "hex", ""},
	{"cursor", "decimal or null", "for the next page"},
	FIELDS_END};

static const struct rpc_field BLOCK_GET[] = {
	{"height", "decimal", ""},
	{"hash", "hash", ""},
	{"parent", "hash", "the block before"},
	{"epoch", "decimal", "of consensus"},
	{"view", "decimal", "of consensus"},
	{"time_ms", "time", ""},
	{"proposer", "hash", "the validator"},
	{"payload_root", "hash", "of its batches; zeros: it has none"},
	{"batches", "number", ""},
	{"txs[].tx", "hash", "transactions that took effect, in order"},
	{"txs[].result", "outcome", ""},
	{"final_height", "decimal or null",
	 "the block, this or a later one, whose signatures make it final; "
	 "null: "
	 "they are not stored yet"},
	{"weight.signed", "decimal", "of that epoch's validators"},
	{"weight.total", "decimal", ""},
	{"signatures[].node_id", "hash", "the validator"},
	{"signatures[].weight", "decimal", "in that epoch"},
	{"signatures[].signature", "hex", "64 bytes"},
	FIELDS_END};

static const struct rpc_field CHECKPOINT_GET[] = {
	{"height", "decimal", ""},
	{"previous", "decimal", "height of the checkpoint before; 0: none"},
	{"time_ms", "time", "of its block"},
	{"block_hash", "hash", ""},
	{"state_root", "hash", "after that block"},
	{"outcome_root", "hash",
	 "of the results since the checkpoint before (ledger.md 6)"},
	{"digest", "hash",
	 "what validators sign, anchors hold and join --trust takes"},
	{"epoch", "decimal", "of consensus, whose validators sign it"},
	{"certified", "boolean", "whether a quorum has signed it"},
	{"weight.signed", "decimal", ""},
	{"weight.total", "decimal", ""},
	{"signatures[].node_id", "hash", "the validator"},
	{"signatures[].weight", "decimal", "in that epoch"},
	{"signatures[].signature", "hex", "64 bytes"},
	FIELDS_END};

static const struct rpc_field AUDIT_TAIL[] = {
	{"entries[].number", "decimal", "from 1, without gaps"},
	{"entries[].time_ms", "time", ""},
	{"entries[].uid", "number", "the user that called"},
	{"entries[].pid", "number", "and the process"},
	{"entries[].method", "string", ""},
	{"entries[].params_hash", "hash", "of the parameters"},
	{"entries[].result", "outcome", ""},
	{"entries[].hash", "hash", "over this entry and the one before"},
	FIELDS_END};

/* --- EVM chains --- */

static const struct rpc_field CHAIN_STATUS[] = {
	{"[].chain", "decimal", "its id"},
	{"[].main", "boolean", "whether anchors and stake are there"},
	{"[].open", "boolean",
	 "whether enough validators vouched for its contracts"},
	{"[].contracts.gateway", "address",
	 "as agreed on, or else as configured"},
	{"[].contracts.treasury", "address", ""},
	{"[].contracts.vault", "address", ""},
	{"[].contracts.parameters", "address", ""},
	{"[].contracts.token", "address", ""},
	{"[].epoch", "decimal",
	 "of the gateway, whose members are the validators of now"},
	{"[].gateway_epoch", "decimal or null",
	 "as the gateway said last; null: it was not asked. Behind epoch it "
	 "counts on validators of before"},
	{"[].rotations[].epoch", "decimal",
	 "of the gateway: a step to it that is not signed, or has not got "
	 "there; at most 16, the oldest first"},
	{"[].rotations[].made_ms", "time", "since when it is to be signed"},
	{"[].rotations[].certified", "boolean", "whether enough have signed"},
	{"[].rotations[].signed", "signed", ""},
	{"[].rotations[].missing[]", "hash",
	 "validators of the epoch before who have not, while it lacks them"},
	{"[].next_nonce", "decimal", "that the next chain batch gets"},
	{"[].settled", "decimal", "chain batches below it are settled"},
	{"[].said", "number",
	 "validators whose word agrees with these contracts"},
	{"[].configured", "boolean",
	 "whether this node is; if not, the rest is empty"},
	{"[].endpoint", "string", "in use, without credentials"},
	{"[].reachable", "boolean", ""},
	{"[].head", "decimal", "the newest block seen; 0: none"},
	{"[].final", "decimal", "the last one that is final"},
	{"[].problem", "string", "what keeps the chain from being used"},
	{"[].signer", "address or null", "what this node signs with"},
	{"[].payer", "object or null", ""},
	{"[].payer.address", "address", "what pays for its transactions there"},
	{"[].payer.balance_wei", "decimal", ""},
	{"[].payer.low", "boolean", "whether that is too little"},
	{"[].vault", "object or null", "null: it was not looked at yet"},
	{"[].vault.state", "decimal", "micro-tokens in it, as the state says"},
	{"[].vault.contract", "decimal", "and as it says itself"},
	{"[].vault.equal", "boolean", ""},
	{"[].held", "decimal", "chain batches that the gateway holds"},
	{"[].calls", "object or null", "of this node to its end points"},
	{"[].calls.last_day", "decimal", "in the last 24 hours of this run"},
	{"[].calls.per_day", "decimal", "if it goes on as lately"},
	{"[].calls.budget", "decimal or null",
	 "calls_per_day of the configuration"},
	{"[].calls.over_budget", "boolean", ""},
	FIELDS_END};

static const struct rpc_field CHAIN_MEMBERS[] = {
	{"fixed", "boolean", "whether gateways may be made with them"},
	{"fixed_ms", "time or null",
	 "when that will be at the latest; null: nobody knows"},
	{"members[].node_id", "hash", "a validator of the running epoch"},
	{"members[].weight", "decimal", ""},
	{"members[].address", "address or null",
	 "by which gateways know it; nobody's where it had linked none in "
	 "time"},
	{"members[].linked", "boolean", "whether its account has linked one"},
	FIELDS_END};

static const struct rpc_field EXECUTION_LIST[] = {
	{"executions[]", "execution", ""},
	{"cursor", "decimal or null", "for the next page"},
	FIELDS_END};

static const struct rpc_field EXECUTION_SHOW[] = {
	{"", "execution", ""},
	{"calls[].target", "address", ""},
	{"calls[].value_wei", "decimal", ""},
	{"calls[].data", "data", ""},
	{"calls[].gas", "decimal", ""},
	{"calls[].words", "string", "what the call does, for people"},
	FIELDS_END};

static const struct rpc_field ANCHOR_LIST[] = {
	{"anchors[]", "anchor", ""},
	{"cursor", "decimal or null", "for the next page"},
	FIELDS_END};

static const struct rpc_field ANCHOR_STATUS[] = {{"", "anchor or absent", ""},
						 FIELDS_END};

static const struct rpc_field OUTCOME_PROOF[] = {
	{"height", "decimal or null",
	 "the anchor against which it holds; null without a main chain"},
	{"payload", "data",
	 "what verifyOutcome of the gateway takes (main-chain.md 6)"},
	{"proof[]", "data", "32 bytes each"},
	{"outcome_root", "hash", ""},
	{"state", "string", "as of a proposal"},
	{"ended_ms", "time", ""},
	FIELDS_END};

static const struct rpc_field ACTION_SIMULATE[] = {
	{"ok", "boolean", "whether the gateway would carry them out"},
	{"reason", "string", "why not"},
	{"held", "boolean", "whether the gateway would hold them first"},
	{"binds", "boolean",
	 "whether calls may name an implementation in this network"},
	{"calls[].ok", "boolean or null", "null: the end point cannot tell"},
	{"calls[].reason", "string", "why not"},
	{"calls[].words", "string", "what the call does, for people"},
	{"calls[].gas_used", "decimal or null", ""},
	{"calls[].implementation", "address or null",
	 "behind its target now, where that is a stranger's proxy"},
	{"changes[].what", "string", "in words, as the next two"},
	{"changes[].from", "string", ""},
	{"changes[].to", "string", ""},
	{"changes[].kind", "string",
	 "coins, tokens, parameter, paused or code"},
	{"changes[].contract", "address or null",
	 "the token, or what is changed"},
	{"changes[].holder", "address or null", "of coins or tokens"},
	{"changes[].key", "string or null", "of a parameter"},
	{"changes[].decimals", "number or null",
	 "of the coin and the network's token"},
	{"changes[].before", "string",
	 "least units, a value, 0 or 1, or the address of code"},
	{"changes[].after", "string", ""},
	{"treasury[]", "object", "as changes: the treasury's own balances"},
	{"read_ms", "time",
	 "when it was tried; over HTTP all share one reading "
	 "(evm-endpoints.md)"},
	FIELDS_END};

/* --- Whole ids --- */

static const struct rpc_field VOTER_FIND[] = {
	{"voters[].account", "hash", "the whole key"},
	{"voters[].name", "string or null", ""},
	{"cursor", "hash or null", "for the next page"},
	FIELDS_END};

static const struct rpc_field TX_FIND[] = {
	{"txs[].tx", "hash", "the whole id"},
	{"searched_from", "decimal or absent",
	 "lower heights may have more: no peer told, or too many fit"},
	{"told_by", "hash or absent",
	 "the peer on whose word older blocks have no more"},
	{"cursor", "hash or null", "for the next page"},
	FIELDS_END};

/* --- Figures, events, this table --- */

static const struct rpc_field DB_COMPACT[] = {{"compacting", "boolean", "true"},
					      FIELDS_END};

static const struct rpc_field DB_STATS[] = {
	{"{}", "decimal",
	 "figures by name; those of the socket begin with admin_"},
	FIELDS_END};

static const struct rpc_field EVENTS_SUBSCRIBE[] = {
	{"subscription", "number", "names it on this connection"},
	{"from_height", "decimal", "the first block whose events come"},
	FIELDS_END};

static const struct rpc_field RPC_METHODS_LIST[] = {
	{"methods[].name", "string", ""},
	{"methods[].role", "string", "read or operate"},
	{"methods[].doc", "string", ""},
	{"methods[].params{}", "string", "the kind of each parameter"},
	{"methods[].errors[]", "outcome", "that it may refuse with"},
	{"errors[]", "outcome", "that all of them may refuse with"},
	FIELDS_END};

const struct rpc_field *rpc_result_fields(enum rpc_method_id id)
{
	static const struct rpc_field *const FIELDS[RPC_METHOD_COUNT] = {
		[RPC_NODE_STATUS] = NODE_STATUS,
		[RPC_NODE_OVERVIEW] = NODE_OVERVIEW,
		[RPC_NODE_HEALTH] = NODE_HEALTH,
		[RPC_NODE_METRICS] = NODE_METRICS,
		[RPC_NODE_ALERTS] = NODE_ALERTS,
		[RPC_NODE_READY] = NODE_READY,
		[RPC_NODE_STOP] = NODE_STOP,
		[RPC_BACKUP_STREAM] = BACKUP_STREAM,
		[RPC_LOG_LEVEL] = LOG_LEVEL,
		[RPC_MONITOR_TEST] = MONITOR_TEST,
		[RPC_PEER_LIST] = PEER_LIST,
		[RPC_VALIDATOR_LIST] = VALIDATOR_LIST,
		[RPC_VALIDATOR_HISTORY] = VALIDATOR_HISTORY,
		[RPC_EVIDENCE_LIST] = EVIDENCE_LIST,
		[RPC_PROPOSAL_LIST] = PROPOSAL_LIST,
		[RPC_PROPOSAL_GET] = PROPOSAL_GET,
		[RPC_PROPOSAL_PREVIEW] = PROPOSAL_PREVIEW,
		[RPC_TALLY_GET] = TALLY_GET,
		[RPC_VOTE_LIST] = VOTE_LIST,
		[RPC_VOTER_GET] = VOTER_GET,
		[RPC_VOTER_BALLOTS] = VOTER_BALLOTS,
		[RPC_VOTER_POWER] = VOTER_POWER,
		[RPC_VOTER_AGENDA] = VOTER_AGENDA,
		[RPC_VOTE_GET] = VOTE_GET,
		[RPC_DELEGATE_LIST] = DELEGATE_LIST,
		[RPC_TREASURY_GET] = TREASURY_GET,
		[RPC_DELEGATION_LIST] = DELEGATION_LIST,
		[RPC_VOTER_LIST] = VOTER_LIST,
		[RPC_VOTER_FIND] = VOTER_FIND,
		[RPC_PARAMS_LIST] = PARAMS_LIST,
		[RPC_MEMBER_LIST] = MEMBER_LIST,
		[RPC_MEMBER_GET] = MEMBER_GET,
		[RPC_REGISTRARS_GET] = REGISTRARS_GET,
		[RPC_REGISTER_ACTS] = REGISTER_ACTS,
		[RPC_REGISTER_ACT] = REGISTER_ACT,
		[RPC_COUNCIL_GET] = COUNCIL_GET,
		[RPC_COUNCIL_ACTS] = COUNCIL_ACTS,
		[RPC_COUNCIL_ACT] = COUNCIL_ACT,
		[RPC_STATS_GET] = STATS_GET,
		[RPC_ALERT_LIST] = ALERT_LIST,
		[RPC_TX_SUBMIT] = TX_SUBMIT,
		[RPC_TX_GET] = TX_GET,
		[RPC_TX_FIND] = TX_FIND,
		[RPC_RECEIPT_GET] = RECEIPT_GET,
		[RPC_NETWORK_GET] = NETWORK_GET,
		[RPC_STATE_PROOF] = STATE_PROOF,
		[RPC_STATE_CLOSED] = STATE_CLOSED,
		[RPC_BLOCK_GET] = BLOCK_GET,
		[RPC_CHECKPOINT_GET] = CHECKPOINT_GET,
		[RPC_CHAIN_STATUS] = CHAIN_STATUS,
		[RPC_CHAIN_MEMBERS] = CHAIN_MEMBERS,
		[RPC_EXECUTION_LIST] = EXECUTION_LIST,
		[RPC_EXECUTION_SHOW] = EXECUTION_SHOW,
		[RPC_EXECUTION_RETRY] = EXECUTION_SHOW,
		[RPC_EXECUTION_CANCEL] = EXECUTION_SHOW,
		[RPC_ANCHOR_LIST] = ANCHOR_LIST,
		[RPC_ANCHOR_STATUS] = ANCHOR_STATUS,
		[RPC_OUTCOME_PROOF] = OUTCOME_PROOF,
		[RPC_ACTION_SIMULATE] = ACTION_SIMULATE,
		[RPC_DB_COMPACT] = DB_COMPACT,
		[RPC_DB_STATS] = DB_STATS,
		[RPC_AUDIT_TAIL] = AUDIT_TAIL,
		[RPC_EVENTS_SUBSCRIBE] = EVENTS_SUBSCRIBE,
		[RPC_RPC_LIST] = RPC_METHODS_LIST,
	};

	assert(id < RPC_METHOD_COUNT);
	return FIELDS[id] ? FIELDS[id] : NOTHING;
}
