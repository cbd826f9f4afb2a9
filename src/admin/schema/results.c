#include "admin/schema/results.h"

#include "admin/schema/election_fields.h"

#include "base/assert.h"

static const struct rpc_field NOTHING[] = {FIELDS_END};

/* --- The node --- */

static const struct rpc_field NODE_STATUS[] = {
	{"version", "string", "Software version of the node"},
	{"chain_id", "string", "Network name"},
	{"genesis_hash", "hash",
	 "Genesis hash, which identifies the network in every signature"},
	{"node_id", "hash", "Public key of the node"},
	{"peer_key", "string or absent",
	 "Replaces `node_id` in peer addresses if the node key is in a token"},
	{"role", "string", "Role of the node: validator or observer"},
	{"name", "string", "The `node_name` setting of the node; may be empty"},
	{"epoch", "decimal", "Current consensus epoch"},
	{"view", "decimal", "Current consensus view"},
	{"height", "decimal",
	 "Height of the latest finalised block that is stored"},
	{"block_hash", "hash", "Hash of the block at `height`"},
	{"block_time_ms", "time", "Timestamp of the block at `height`"},
	{"state_root", "hash", "State root after the block at `state_height`"},
	{"state_height", "decimal",
	 "Height to which `state_root` refers; may be lower than `height`"},
	{"synced", "boolean", "Whether the node is in sync with the network"},
	{"sync_target", "decimal", "Height that the node's peers have reached"},
	{"stranded", "boolean",
	 "Whether the node cannot sync because no peer retains the next block "
	 "that it needs"},
	{"first_height", "decimal",
	 "Height of the oldest block that the node retains"},
	{"keep", "string",
	 "Configured block retention: all, or a duration such as 90d"},
	{"signing", "boolean",
	 "Whether the node currently takes part in consensus"},
	{"ready", "boolean", "Whether the node is ready, as in `node.ready`"},
	{"problem", "string or absent",
	 "Reason why the node is not ready; absent if it is ready, and empty "
	 "over HTTP"},
	{"quorum", "boolean or absent",
	 "Whether a quorum of validators is online; absent if the node is too "
	 "far behind to know, or is an observer that reaches no validator"},
	{"note", "string",
	 "Reason why the node is not signing; empty if there is nothing to "
	 "report"},
	{"now_ms", "time", "Current time on the node's clock"},
	{"clock_ahead_ms", "number or null",
	 "Offset of the node's clock from the median of the validators' "
	 "clocks, negative if it is behind; null if too few validators have "
	 "reported their time"},
	{"peers", "number", "Number of connected peers"},
	{"peers_in", "number", "Number of inbound peer connections"},
	{"peers_out", "number", "Number of outbound peer connections"},
	{"advertise", "string",
	 "Address that the node announces to peers, as host:port; empty if it "
	 "has none, and over HTTP"},
	{"sentries", "number",
	 "Number of configured sentries; 0 unless the node is hidden"},
	{"strangers", "string",
	 "The `strangers` setting of the node: allow or refuse; empty over "
	 "HTTP"},
	{"validators", "number",
	 "Number of validators in the current consensus epoch"},
	{"weight", "decimal", "Weight of this validator; 0 on an observer"},
	{"weight_online", "decimal",
	 "Total weight of the validators that take part in consensus"},
	{"weight_total", "decimal", "Total weight of the validator set"},
	{"voters", "number", "Number of accounts"},
	{"proposals_open", "number",
	 "Number of proposals in state submitted or voting"},
	{"mempool", "number",
	 "Number of transactions that are waiting to be finalised"},
	{"protocol.version", "number",
	 "Highest protocol version that this release supports"},
	{"protocol.needed", "number or null",
	 "Protocol version that governance has approved as an upgrade; null if "
	 "there is none"},
	{"protocol.from_height", "decimal or null",
	 "Earliest height at which `protocol.needed` applies; null if no "
	 "upgrade is approved"},
	{"protocol.waits", "boolean",
	 "Whether the upgrade is waiting for a consensus epoch that starts "
	 "with the new version, at `protocol.from_height` or later"},
	{"protocol.lacking", "number",
	 "Number of validators that do not support the new version, while the "
	 "upgrade is waiting"},
	{"protocol.build", "hash or null",
	 "Hash of the build named in the upgrade; null if no upgrade is "
	 "approved"},
	{"protocol.ready", "boolean",
	 "Whether this release supports `protocol.needed`; true if no upgrade "
	 "is approved"},
	{"protocol.urgency", "string or null",
	 "Urgency of upgrading this node: planned, near, urgent or missed; "
	 "null if this release is ready"},
	FIELDS_END};

static const struct rpc_field NODE_OVERVIEW[] = {
	{"name", "string", "The `node_name` setting of the node; may be empty"},
	{"node_id", "hash", "Public key of the node"},
	{"role", "string", "Role of the node: validator or observer"},
	{"version", "string", "Software version of the node"},
	{"chain_id", "string", "Network name"},
	{"genesis_hash", "hash",
	 "Genesis hash, which identifies the network in every signature"},
	{"access", "string",
	 "Access level of the caller: operator, reader or public. Public "
	 "callers get neither alerts about the host nor the reason why a "
	 "validator is not signing"},
	{"now_ms", "time", "Current time on the node's clock"},
	{"height", "decimal",
	 "Height of the latest finalised block that is stored"},
	{"peers", "number", "Number of connected peers"},
	{"lines[].topic", "string",
	 "Topic of the summary line: finality, margin, signing, attention or "
	 "votes, in this order"},
	{"lines[].question", "string",
	 "Human-readable heading of the line, phrased as a question"},
	{"lines[].level", "string",
	 "Status of the line: good, warning, critical or plain (neutral)"},
	{"lines[].answer", "string",
	 "Human-readable status in one or two words"},
	{"lines[].detail", "string",
	 "Human-readable explanation of the status"},
	{"strip", "string",
	 "Signing history with one letter for each of the last 100 blocks, "
	 "oldest first: s (signed), p (proposed) or m (missed); empty on an "
	 "observer"},
	{"validators[].node_id", "hash",
	 "Public key of a validator in the current validator set"},
	{"validators[].presence", "string",
	 "Status of the validator as seen by this node: online, silent "
	 "(connected but not taking part), unlinked (not connected) or unknown "
	 "(this node receives no votes, and no peer reports them)"},
	{"alerts[].name", "string",
	 "Name of an operational alert that is firing; the most severe is "
	 "listed first"},
	{"alerts[].severity", "string",
	 "Severity of the alert: info, warning or critical"},
	{"alerts[].summary", "string", "Human-readable summary of the alert"},
	{"alerts[].command", "string",
	 "First command of the alert's runbook entry"},
	{"alerts[].since_ms", "time",
	 "Time at which the alert's condition became true"},
	{"votes[].proposal", "number",
	 "Number of a proposal in voting; the five that close next are listed"},
	{"votes[].title", "string", "Title of the proposal"},
	{"votes[].voting_end_ms", "time", "Time at which voting ends"},
	{"votes[].turnout_ppm", "number",
	 "Voting power cast, in millionths of the eligible total"},
	{"votes[].standing", "string",
	 "Outcome if voting closed now: \"would pass\", \"would fail\" or \"no "
	 "quorum yet\". An election has \"would be counted\" instead of "
	 "\"would pass\""},
	{"votes[].tally", "tally", "Tally of the proposal"},
	{"roots[].height", "decimal",
	 "Height to which the root refers. The latest certified checkpoint, if "
	 "there is one, is listed first, then the current state"},
	{"roots[].state_root", "hash",
	 "State root after the block at `height`"},
	FIELDS_END};

static const struct rpc_field NODE_HEALTH[] = {
	{"healthy", "boolean", "Whether all checks passed"},
	{"checks[].name", "string", "Name of the health check"},
	{"checks[].ok", "boolean", "Whether the check passed"},
	{"checks[].warning", "boolean or absent",
	 "True if the check passed but needs attention; otherwise absent"},
	{"checks[].text", "string", "Human-readable result of the check"},
	FIELDS_END};

static const struct rpc_field NODE_METRICS[] = {
	{"samples[].name", "string", "Metric name"},
	{"samples[].labels{}", "string",
	 "Label values by label name; a sample has at most one label"},
	{"samples[].value", "string",
	 "Value of the sample, which may have a fractional part"},
	{"text", "string", "All samples in the Prometheus text format"},
	FIELDS_END};

static const struct rpc_field NODE_ALERTS[] = {
	{"alerts[].name", "string",
	 "Name of the alert rule. A rule has one row for each label value that "
	 "is not ok, or a single row if all are ok"},
	{"alerts[].state", "string",
	 "State of the alert: ok, pending or firing"},
	{"alerts[].severity", "string",
	 "Severity of the alert: info, warning or critical"},
	{"alerts[].label", "string",
	 "Label value to which the row applies: an EVM chain ID, a kind of "
	 "detector alert, or empty"},
	{"alerts[].since_ms", "time or null",
	 "Time at which the alert's condition became true; null in state ok"},
	{"alerts[].value", "string or null",
	 "Value of the rule's metric, or for a counter its increase since "
	 "`since_ms`; null in state ok"},
	{"alerts[].text", "string",
	 "Human-readable description of the alert; empty in state ok"},
	{"alerts[].command", "string",
	 "First command to run when investigating the alert"},
	{"alerts[].public", "boolean",
	 "Whether the alert concerns the whole network and not only this host"},
	{"alerts[].skipped", "boolean or absent",
	 "True if this node does not evaluate the rule because it is not a "
	 "validator; the state is then always ok"},
	FIELDS_END};

static const struct rpc_field NODE_READY[] = {
	{"ready", "boolean", "Whether the node is ready to serve requests"},
	{"text", "string",
	 "Reason why the node is not ready; empty if it is ready"},
	FIELDS_END};

static const struct rpc_field NODE_STOP[] = {
	{"stopping", "boolean", "Always true: shutdown has started"},
	FIELDS_END};

static const struct rpc_field BACKUP_STREAM[] = {
	{"streaming", "boolean",
	 "Always true: the file descriptor was passed to the caller"},
	FIELDS_END};

static const struct rpc_field LOG_LEVEL[] = {
	{"level", "string", "The `level` parameter of the request"},
	FIELDS_END};

static const struct rpc_field MONITOR_TEST[] = {
	{"receivers[].name", "string",
	 "Kind of receiver: command, webhook or ping"},
	{"receivers[].ok", "boolean",
	 "Whether the receiver accepted the test alert"},
	{"receivers[].text", "string", "Human-readable result of the delivery"},
	FIELDS_END};

static const struct rpc_field PEER_LIST[] = {
	{"peers[].node_id", "hash", "Public key of the peer"},
	{"peers[].node_id_name", "string or null",
	 "Name of the node, from the genesis or its account; null if it has "
	 "none"},
	{"peers[].address", "string",
	 "Address of the peer as host:port; empty if unknown"},
	{"peers[].connected", "boolean", "Whether the peer is connected"},
	{"peers[].direction", "string",
	 "Direction of the connection: in (opened by the peer) or out (opened "
	 "by this node); empty if not connected"},
	{"peers[].hidden", "boolean",
	 "Whether the peer has announced sentries, or this node is its sentry"},
	{"peers[].sentry", "string or null",
	 "Key of the sentry through which this node sends to the peer; null "
	 "for a direct connection"},
	{"peers[].role", "string", "Role of the peer: validator or observer"},
	{"peers[].version", "string",
	 "Software version of the peer; empty if unknown"},
	{"peers[].commit", "string or null",
	 "Source commit that the peer reports, unverified; null if not "
	 "reported"},
	{"peers[].protocol_min", "number or null",
	 "Lowest protocol version that the peer claims to support; null if not "
	 "reported"},
	{"peers[].protocol_max", "number or null",
	 "Highest protocol version that the peer claims to support; null if "
	 "not reported"},
	{"peers[].schema_min", "number or null",
	 "Lowest data schema version that the peer claims to support; null if "
	 "not reported"},
	{"peers[].schema_max", "number or null",
	 "Highest data schema version that the peer claims to support; null if "
	 "not reported"},
	{"peers[].height", "decimal",
	 "Block height that the peer last reported"},
	{"peers[].connected_ms", "time",
	 "Time at which the connection was established; 0 if not connected"},
	{"peers[].first_height", "decimal or null",
	 "Height of the oldest block that the peer retains; null if not "
	 "connected"},
	{"peers[].latency_us", "number",
	 "Round-trip time in microseconds; 0 if not measured"},
	{"peers[].banned_until_ms", "time",
	 "Time at which the peer's ban ends; 0 if it is not banned"},
	{"peers[].bytes_in", "decimal", "Bytes received from the peer"},
	{"peers[].bytes_out", "decimal", "Bytes sent to the peer"},
	{"peers[].last_error", "string",
	 "Latest connection error or protocol violation of the peer; empty if "
	 "there was none"},
	{"cursor", "decimal or null",
	 "Cursor for the next page; null on the last page"},
	FIELDS_END};

/* clang-format off */
#define FIELDS_MISSING \
	{"missing[]", "object or absent", \
	 "Validators that do not take part in consensus; absent if there are " \
	 "none"}, \
	{"missing[].node_id", "hash", "Public key of the missing validator"}, \
	{"missing[].node_id_name", "string or null", \
	 "Name of the node, from the genesis or its account; null if it has " \
	 "none"}, \
	{"missing[].reason", "string", \
	 "Reason why the validator does not count: disconnected, connecting, " \
	 "unresponsive, not-voting, syncing, no-sign-log, recalling, " \
	 "sign-log-old, sign-log-ahead, data-missing, disk-stalled, token, " \
	 "observer, cut-off, unconfirmed or behind-this-sentry"}
/* clang-format on */

static const struct rpc_field VALIDATOR_CAN_STOP[] = {
	{"can_stop", "boolean",
	 "Whether the current validator set, and the next set if it is "
	 "decided, have a quorum without this node. Also true for a "
	 "duplicate process that signs nothing while the other process signs"},
	{"unconfirmed", "boolean",
	 "Whether `can_stop` is false only because validators were not heard "
	 "within `max_age_ms`, so that a later request may succeed"},
	{"observer", "boolean or absent",
	 "True if the node is an observer, also in the next validator set, so "
	 "that stopping it does not affect the quorum"},
	{"text", "string", "Human-readable explanation of the result"},
	FIELDS_MISSING,
	FIELDS_END};

static const struct rpc_field VALIDATOR_LIST[] = {
	{"validators[].node_id", "hash", "Public key of the validator"},
	{"validators[].node_id_name", "string or null",
	 "Name of the node, from the genesis or its account; null if it has "
	 "none"},
	{"validators[].weight", "decimal",
	 "Current weight; 0 if the node is not in the validator set"},
	{"validators[].pending_weight", "decimal",
	 "Weight once all approved changes are in effect; 0 if the node will "
	 "not be in the validator set"},
	{"validators[].online", "boolean",
	 "Whether the validator takes part in consensus; for a node outside "
	 "the validator set, whether it is connected"},
	{"validators[].reason", "string or absent",
	 "Reason why the validator does not take part, as in "
	 "`missing[].reason`; absent if it does"},
	{"validators[].last_signed_height", "decimal",
	 "Height of the latest block that this node saw the validator sign"},
	{"validators[].eth_address", "address or null",
	 "EVM address linked to the validator's account; null if it has none"},
	{"validators[].state", "string",
	 "Membership status: validator, leaving (voted out), joining (voted "
	 "in, but not yet in the validator set) or candidate (declared, but "
	 "not voted in)"},
	{"validators[].since_epoch", "number or null",
	 "Consensus epoch since which the node has been in the validator set "
	 "without interruption; null if it is not in the set"},
	{"validators[].since_height", "decimal or null",
	 "First block of `since_epoch`, or 0 if that epoch is the genesis "
	 "epoch or has no block yet; null if the node is not in the validator "
	 "set"},
	{"validators[].protocol", "number or null",
	 "Protocol version that the validator is known to support; null if "
	 "unknown"},
	{"validators[].declared_ms", "decimal or null",
	 "Time at which the node last declared itself ready to validate; null "
	 "if it never has"},
	{"validators[].owner", "hash or null",
	 "Owner key, which can replace the validator's key; null if it has "
	 "none"},
	{"validators[].successor", "hash or null",
	 "Key that replaced this key, which can never validate again; null if "
	 "it was not replaced"},
	{"validators[].height", "decimal or null",
	 "Block height that the validator has reached; null if this node "
	 "cannot reach it"},
	{"epoch", "number", "Current consensus epoch"},
	{"next_epoch", "number or null",
	 "Number of the next consensus epoch, once its validator set is fixed; "
	 "null until then"},
	{"may_fail", "number",
	 "Number of further validators that can fail now, in the worst case, "
	 "without halting the network; 0 if `quorum` is false or absent"},
	{"quorum", "boolean or absent",
	 "Whether a quorum of validators is online; absent if the node "
	 "receives no votes and no peer reports them"},
	FIELDS_MISSING,
	{"duplicate_key", "boolean or absent",
	 "True while another process uses this node's key"},
	{"may_fail_all_online", "number",
	 "Value of `may_fail` if all validators are online"},
	{"may_fail_next", "number",
	 "Value of `may_fail_all_online` once all approved changes are in "
	 "effect"},
	{"waits_for", "string or null",
	 "Reason why an approved change of the validator set is not yet in "
	 "effect: joining (a new validator is not ready), seen (too few of the "
	 "remaining validators were seen proposing), up (too few validators of "
	 "the next set are online) or chain (signatures for the gateways are "
	 "missing); null if nothing is waiting"},
	{"offences[].node_id", "hash",
	 "Public key of a validator with proven misbehaviour, which has lost "
	 "or will lose its weight"},
	{"offences[].node_id_name", "string or null",
	 "Name of the node, from the genesis or its account; null if it has "
	 "none"},
	{"offences[].kind", "evidence_kind",
	 "Kind of misbehaviour, as in `evidence.list`"},
	{"offences[].epoch", "number",
	 "Consensus epoch in which the misbehaviour occurred"},
	{"offences[].view", "decimal",
	 "View in which the misbehaviour occurred; for a false vouch, the "
	 "sequence number of the transaction batch"},
	{"offences[].height", "decimal",
	 "Height of the block that contains the evidence"},
	{"offences[].out_epoch", "number or null",
	 "First consensus epoch without the offender; null if the other "
	 "validators cannot continue without it"},
	{"checkpoint_height", "decimal or null",
	 "Height of the latest checkpoint to which a validator declaration can "
	 "refer; null if there is none"},
	{"checkpoint", "hash or null",
	 "Digest of the checkpoint at `checkpoint_height`; null if there is "
	 "none"},
	FIELDS_END};

static const struct rpc_field VALIDATOR_HISTORY[] = {
	{"epochs[].epoch", "decimal", "Consensus epoch"},
	{"epochs[].first_height", "decimal",
	 "Height of the first block of the epoch; 0 if the epoch has not "
	 "started"},
	{"epochs[].decided_ms", "time or null",
	 "Time at which the epoch's validator set was fixed; null for the "
	 "genesis set"},
	{"epochs[].validators[].node_id", "hash",
	 "Public key of the validator"},
	{"epochs[].validators[].weight", "decimal",
	 "Weight of the validator in the epoch"},
	{"epochs[].changes[].node_id", "hash",
	 "Public key of a validator whose weight differs from the previous "
	 "epoch"},
	{"epochs[].changes[].node_id_name", "string or null",
	 "Name of the node, from the genesis or its account; null if it has "
	 "none"},
	{"epochs[].changes[].from", "decimal",
	 "Weight in the previous epoch; 0 if the validator joined"},
	{"epochs[].changes[].to", "decimal",
	 "Weight in this epoch; 0 if the validator left"},
	{"epochs[].proof", "hex or null or absent",
	 "Proof of the epoch's validator set (ledger.md 7.9); null for the "
	 "genesis epoch and for an epoch that has not started; absent unless "
	 "`proofs` is set"},
	{"cursor", "decimal or null",
	 "Cursor for the next page; null on the last page"},
	FIELDS_END};

static const struct rpc_field EVIDENCE_LIST[] = {
	{"evidence[].id", "hash", "ID of the evidence"},
	{"evidence[].kind", "evidence_kind",
	 "Kind of misbehaviour: two_proposals, two_notarize, two_finalize, "
	 "nullify_finalize, invalid_batch or false_vouch"},
	{"evidence[].signer", "hash", "Public key of the offending validator"},
	{"evidence[].signer_name", "string or null",
	 "Name of the node, from the genesis or its account; null if it has "
	 "none"},
	{"evidence[].epoch", "decimal",
	 "Consensus epoch in which the misbehaviour occurred"},
	{"evidence[].view", "decimal",
	 "View in which the misbehaviour occurred; for invalid_batch and "
	 "false_vouch, the sequence number of the transaction batch"},
	{"evidence[].height", "decimal",
	 "Height of the block that contains the evidence; 0 if no block "
	 "contains it"},
	{"evidence[].out_epoch", "number or null",
	 "First consensus epoch from which this evidence excludes the "
	 "validator; null if it caused no removal"},
	{"cursor", "decimal or null",
	 "Cursor for the next page; null on the last page"},
	FIELDS_END};

/* --- Proposals, votes, accounts --- */

static const struct rpc_field PROPOSAL_LIST[] = {
	{"proposals[]", "proposal", "Proposals that match the filters"},
	{"cursor", "string or null",
	 "Cursor for the next page; null on the last page"},
	FIELD_PROOF,
	FIELDS_END};

#define FIELD_EXTENDED                                                         \
	{                                                                      \
		"extended_ms", "decimal or absent",                            \
			"Time by which late changes of outcome or a detector " \
			"alert extended voting; absent if it is 0"             \
	}
#define FIELD_HALTED                                                           \
	{                                                                      \
		"halted_ms", "decimal or absent",                              \
			"Time by which halts of the network extended an open " \
			"vote with a fixed end; absent if it is 0, and for "   \
			"other votes, whose records do not show it"            \
	}

static const struct rpc_field PROPOSAL_GET[] = {
	{"", "proposal", ""},
	{"description", "string", "Full description of the proposal"},
	{"proposer_key", "hash",
	 "Public key from which the proposal ID was computed; the proposer's "
	 "current key may differ"},
	{"nonce", "decimal",
	 "Nonce of the transaction that created the proposal; part of the "
	 "proposal ID"},
	{"starts_ms", "time or null",
	 "Start of voting that the proposer requested; null if none was "
	 "requested"},
	{"ends_ms", "time or null",
	 "End of voting that the proposer requested; null if none was "
	 "requested"},
	{"appeals", "number or null",
	 "Number of the register act that the proposal would overturn; null if "
	 "it is not an appeal"},
	FIELD_EXTENDED,
	FIELD_HALTED,
	{"actions[]", "action",
	 "Actions that are executed if the proposal passes"},
	{"actions_layout", "hex",
	 "The actions in the binary encoding that is hashed (governance.md "
	 "11); empty if there are none"},
	{"validators", "object or null",
	 "Effect on the validator set; null if no action changes the set, the "
	 "proposal ended without being executed, or the network's protocol "
	 "version has a fixed set"},
	{"validators.epoch", "number or null",
	 "First consensus epoch in which the change is, or could be, in "
	 "effect; null if the change is waiting or was superseded"},
	{"validators.count", "number",
	 "Number of validators before the change"},
	{"validators.may_fail", "number",
	 "Number of validators that can fail before the change, in the worst "
	 "case, without halting the network"},
	{"validators.count_next", "number",
	 "Number of validators after the change"},
	{"validators.may_fail_next", "number",
	 "Number of validators that can fail after the change, in the worst "
	 "case, without halting the network"},
	{"validators.waits_for", "string or null",
	 "Reason why the change is not yet in effect, as in `validator.list`; "
	 "null if it is not waiting"},
	{"validators.overruled", "boolean",
	 "Whether a later decision superseded the change before it took "
	 "effect"},
	{"tally", "tally", "Tally of the proposal"},
	{"vetoes.accounts[]", "hash",
	 "Public keys of the accounts that vetoed the proposal"},
	{"vetoes.accounts_names[]", "string or null",
	 "Member names of `accounts`, in the same order; null for an account "
	 "without a name"},
	{"vetoes.reasons[]", "string",
	 "Reason given for each veto, in the order of `vetoes.accounts`"},
	{"vetoes.last_reason", "string or null",
	 "Reason given for the latest veto; null if there is no veto"},
	{"vetoes.of_members", "number",
	 "Number of vetoes from current council members"},
	{"vetoes.needed", "number",
	 "Number of council members' vetoes that cancels the proposal"},
	{"vetoes.cancelled_it", "boolean",
	 "Whether the proposal is cancelled because of vetoes"},
	{"vetoes.overridden", "boolean",
	 "Whether the voters have overridden the vetoes"},
	{"ratifies", "number or null",
	 "Number of the council act that the proposal ratifies; null if it is "
	 "not a ratification"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field PROPOSAL_PREVIEW[] = {
	{"executable", "boolean", "Whether the actions could be executed now"},
	{"error", "object or null",
	 "Error that execution would cause; null if the actions are "
	 "executable"},
	{"error.code", "number", "Error number"},
	{"error.name", "string", "Error name"},
	{"error.message", "string", "Human-readable details of the error"},
	{"error.hint", "string", "Suggested next step"},
	{"changes[].what", "string",
	 "Human-readable name of the item that an action would change; the "
	 "list is empty if the actions are not executable"},
	{"changes[].from", "string", "Human-readable current value"},
	{"changes[].to", "string", "Human-readable new value"},
	{"changes[].when", "string",
	 "Human-readable time at which the change would take effect"},
	{"effects[].kind", "action_kind",
	 "Kind of the action. Every action has a row, even if the actions are "
	 "not executable"},
	{"effects[].when", "string",
	 "When the action takes effect: at_once, next_epoch, next_validators "
	 "(with the next consensus epoch), "
	 "upgrade or chain"},
	{"effects[].before", "decimal or null",
	 "Current value of the item that the action changes: a parameter "
	 "value, reputation in milli-points, a validator's weight, a number of "
	 "seats or a protocol version; null if not applicable"},
	{"effects[].after", "decimal or null",
	 "Value after the action, in the same unit as `before`; null if not "
	 "applicable"},
	{"effects[].unit", "string or null",
	 "Unit of the parameter; null for other actions"},
	{"effects[].call", "object or null",
	 "Decoded contract call; null for other actions"},
	{"effects[].call.contract", "string or null",
	 "Network contract that is called: gateway, treasury, vault, "
	 "parameters or token; null for a third-party contract, whose function "
	 "names prove nothing about its behaviour"},
	{"effects[].call.function", "string or null",
	 "Name of the called function; null if unknown"},
	{"effects[].call.arguments[].type", "string",
	 "ABI type of the argument, or terms for a gateway policy"},
	{"effects[].call.arguments[].value", "string",
	 "Value of the argument as text"},
	{"validators", "object or null",
	 "Effect on the validator set; null if the actions are not executable, "
	 "no action changes the set, or the network's protocol version has a "
	 "fixed set"},
	{"validators.decided_before", "boolean",
	 "Whether the change was approved by earlier proposals and would be "
	 "activated by this protocol upgrade"},
	{"validators.epoch", "number",
	 "First consensus epoch in which the change could take effect"},
	{"validators.count", "number",
	 "Number of validators before the change"},
	{"validators.may_fail", "number",
	 "Number of validators that can fail before the change, in the worst "
	 "case, without halting the network"},
	{"validators.count_there", "number",
	 "Number of validators if the change took effect immediately, with "
	 "only the new validators that are ready"},
	{"validators.may_fail_there", "number",
	 "Number of the `count_there` validators that can fail, in the worst "
	 "case, without halting the network"},
	{"validators.count_next", "number",
	 "Number of validators once all new validators have joined"},
	{"validators.may_fail_next", "number",
	 "Number of the `count_next` validators that can fail, in the worst "
	 "case, without halting the network"},
	{"validators.waits_for", "string or null",
	 "Reason why the change would not take effect immediately, as in "
	 "`validator.list`; null if it would"},
	{"validators.height", "decimal", "Height of the latest block"},
	{"validators.named[].node_id", "hash",
	 "Public key of a validator whose weight would change"},
	{"validators.named[].node_id_name", "string or null",
	 "Name of the node, from the genesis or its account; null if it has "
	 "none"},
	{"validators.named[].weight", "decimal",
	 "Current weight of the validator"},
	{"validators.named[].pending_weight", "decimal",
	 "Weight after the change; 0 if the validator would be removed"},
	{"validators.named[].declared_ms", "time or null",
	 "Time at which the node last declared itself in sync and ready to "
	 "validate; null if it never has"},
	{"validators.named[].height", "decimal or null",
	 "Block height that the validator has reached; null if this node "
	 "cannot reach it"},
	FIELDS_END};

static const struct rpc_field TALLY_GET[] = {
	{"", "tally", ""},
	FIELD_EXTENDED,
	FIELD_HALTED,
	{"type", "proposal_type", "Proposal type, as in the `proposal` object"},
	{"title", "string", "Title of the proposal"},
	{"reason", "string",
	 "Reason for the proposal's outcome, as in the `proposal` object"},
	{"voting_start_ms", "time or null",
	 "Time at which voting opened or is scheduled to open; null if not yet "
	 "known"},
	{"voting_end_ms", "time or null",
	 "Time at which voting ended or is scheduled to end; null if not yet "
	 "known"},
	{"ended_ms", "time or null",
	 "Time at which the proposal reached its final state; null until then"},
	{"snapshot_height", "decimal",
	 "Height of the block that opened voting, at which voting power was "
	 "fixed; 0 before voting opens"},
	{"waits_for_slot", "boolean or absent",
	 "True if the planned start has passed, and voting opens when a "
	 "reserved slot is free (governance.md 7)"},
	{"not_voted[]", "object or absent",
	 "Up to five of the largest accounts that have not voted, directly or "
	 "through a delegate; absent unless the proposal is in voting"},
	{"not_voted[].account", "hash", "Public key of the account"},
	{"not_voted[].name", "string or null",
	 "Member name of the account; null if it has none"},
	{"not_voted[].weight", "decimal",
	 "Voting power of the account that has not been cast"},
	{"carriers[].account", "hash",
	 "Public key of a delegate that has voted; the five that cast the most "
	 "delegated voting power are listed"},
	{"carriers[].name", "string or null",
	 "Member name of the account; null if it has none"},
	{"carriers[].choice", "ballot_choice",
	 "Choice on the ballot: for, against or abstain"},
	{"carriers[].carried", "decimal",
	 "Delegated voting power that the delegate cast"},
	{"carriers[].counted", "decimal",
	 "Part of `carried` that counts after the delegation cap"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field VOTE_LIST[] = {
	{"votes[].account", "hash", "Public key of the voter"},
	{"votes[].name", "string or null",
	 "Member name of the account; null if it has none"},
	{"votes[].choice", "ballot_choice",
	 "Choice on the ballot: for, against or abstain"},
	{"votes[].weight", "decimal",
	 "The voter's own voting power under the proposal's mechanism, without "
	 "delegations"},
	{"votes[].stake", "decimal",
	 "The voter's stake at the voting-power snapshot, in micro-tokens"},
	{"votes[].reputation", "decimal",
	 "The voter's reputation at the voting-power snapshot, in "
	 "milli-points"},
	{"votes[].height", "decimal",
	 "Height of the block that contains the counted ballot"},
	{"votes[].position", "number",
	 "Position of the voter in the order of first ballots, from 0"},
	{"votes[].nonce", "decimal",
	 "Nonce of the transaction that cast the ballot"},
	{"votes[].changes", "number",
	 "Number of times that the ballot was replaced"},
	{"votes[].reason", "string",
	 "Reason that the voter gave; may be empty"},
	{"votes[].proposal", "number", "Proposal number"},
	{"votes[].delegated", "decimal or absent",
	 "Delegated voting power that counts with this ballot, after the "
	 "delegation cap; absent if it is 0"},
	FIELD_COUNTED("votes[]."),
	FIELD_MARKS("votes[]."),
	{"cursor", "decimal or null",
	 "Cursor for the next page; null on the last page"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field VOTER_GET[] = {
	{"account", "hash", "Public key of the account"},
	{"name", "string or null",
	 "Member name of the account; null if it has none"},
	{"state", "member_state",
	 "Membership state, as in the `member` object"},
	{"one_member_one_vote", "boolean",
	 "Whether the network uses one member, one vote, in which case a stake "
	 "of 1 is one vote"},
	{"index", "number", "Index of the account in the account table"},
	{"stake", "decimal",
	 "Total stake in micro-tokens, including stake that has not matured"},
	{"stake_mature", "decimal",
	 "Part of `stake` that has matured and counts as voting power"},
	{"stake_locked", "decimal",
	 "Part of `stake` that is locked as deposits for the account's "
	 "proposals"},
	{"lots[].amount", "decimal",
	 "Amount of a stake lot that has not matured, in micro-tokens"},
	{"lots[].mature_ms", "time", "Time at which the lot matures"},
	{"withdrawals[].number", "number",
	 "Number of the withdrawal among all withdrawals of the network"},
	{"withdrawals[].to", "address",
	 "Recipient on the main chain of a stake withdrawal in progress"},
	{"withdrawals[].amount", "decimal",
	 "Amount of the withdrawal, in micro-tokens"},
	{"withdrawals[].due_ms", "time",
	 "Time at which the stake leaves the network"},
	{"withdrawals[].state", "withdrawal_state",
	 "State of the withdrawal: waiting or leaving"},
	{"quadratic", "decimal",
	 "Voting power of the mature stake under the quadratic mechanism"},
	{"reputation", "decimal", "Reputation, in milli-points"},
	{"reputation_decay.epoch", "number", "Current governance epoch"},
	{"reputation_decay.at_ms", "time",
	 "Time at which the governance epoch ends and reputation decays"},
	{"reputation_decay.kept_bp", "number",
	 "Share of reputation that remains after the decay, in basis points"},
	{"reputation_decay.left", "decimal",
	 "Reputation of this account after the decay, in milli-points"},
	{"eligible", "boolean", "Whether the account is eligible to vote"},
	{"excluded", "boolean",
	 "Whether the genesis or the membership register excludes the account "
	 "from governance"},
	{"eth_address", "address or null",
	 "EVM address linked to the account; null if it has none"},
	{"wallet_recovery", "boolean or absent",
	 "True if the linked address can replace the account's key"},
	{"nonce", "decimal", "Lowest unused nonce of the account"},
	{"nonces_used", "decimal",
	 "Bitmap of used nonces: bit i is set if `nonce` + i is used "
	 "(transactions.md 4)"},
	{"bytes_used", "decimal or absent",
	 "Part of the byte budget that the account has used in this governance "
	 "epoch, from protocol version 9 on"},
	{"bytes_limit", "decimal or absent",
	 "The byte budget, account.bytes_per_epoch"},
	{"delegations[]", "delegation",
	 "Delegations that the account has made"},
	{"delegations_received.count", "number",
	 "Number of delegations to the account"},
	{"delegations_received.weight", "decimal",
	 "Mature stake delegated to the account, including expired "
	 "delegations, in micro-tokens"},
	{"participation", "participation", "Voting record of the account"},
	{"proposals_open", "number",
	 "Number of the account's proposals in state submitted or voting"},
	{"drafts", "number", "Number of the account's draft proposals"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field VOTER_BALLOTS[] = {
	{"ballots[].proposal", "number", "Proposal number"},
	{"ballots[].type", "proposal_type",
	 "Proposal type, as in the `proposal` object"},
	{"ballots[].state", "proposal_state",
	 "Proposal state, as in the `proposal` object"},
	{"ballots[].choice", "ballot_choice",
	 "Choice on the ballot: for, against or abstain"},
	{"ballots[].weight", "decimal",
	 "The account's own voting power under the proposal's mechanism, "
	 "without delegations"},
	{"ballots[].height", "decimal",
	 "Height of the block that contains the counted ballot"},
	{"ballots[].changes", "number",
	 "Number of times that the ballot was replaced"},
	{"ballots[].nonce", "decimal",
	 "Nonce of the transaction that cast the ballot"},
	{"ballots[].reason", "string",
	 "Reason that the voter gave; may be empty"},
	{"ballots[].title", "string", "Title of the proposal"},
	{"ballots[].delegated", "decimal or absent",
	 "Delegated voting power that counts with this ballot, after the "
	 "delegation cap; absent if it is 0"},
	FIELD_ELECTION("ballots[]."),
	FIELD_COUNTED("ballots[]."),
	FIELD_MARKS("ballots[]."),
	{"cursor", "decimal or null",
	 "Cursor for the next page; null on the last page"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field VOTER_POWER[] = {
	{"account", "hash", "Public key of the account"},
	{"name", "string or null",
	 "Member name of the account; null if it has none"},
	{"eligible", "boolean",
	 "Whether the account could vote on a proposal that opened now"},
	{"obstacle", "obstacle or null",
	 "Reason why the account would have no voting power on a proposal that "
	 "opened now; null if it would have some"},
	{"stake", "decimal", "Mature stake, in micro-tokens"},
	{"reputation", "decimal", "Reputation, in milli-points"},
	{"locked", "decimal",
	 "Stake locked as deposits for the account's proposals, in "
	 "micro-tokens; it still counts as voting power"},
	{"withdrawable", "decimal or absent",
	 "Largest withdrawal that the account's stake and the vault allow now, "
	 "in micro-tokens; absent without a main chain"},
	{"claim", "decimal or absent",
	 "Deposits that the account has not withdrawn or passed on, in "
	 "micro-tokens; absent if there are none. Unbacked stake cannot "
	 "withdraw these tokens"},
	{"maturing[].amount", "decimal",
	 "Amount of a stake lot that has not matured, in micro-tokens"},
	{"maturing[].mature_ms", "time", "Time at which the lot matures"},
	{"matured[].amount", "decimal",
	 "Amount of a matured stake lot in micro-tokens, even if the stake has "
	 "since left the account. The last 8 lots that this node saw mature "
	 "are listed, newest first"},
	{"matured[].mature_ms", "time", "Time at which the lot matured"},
	{"undated", "decimal",
	 "Mature stake not covered by `matured`, in micro-tokens: stake from "
	 "the genesis, the membership register or older lots, or from before "
	 "this node recorded maturity times"},
	{"min_stake", "decimal",
	 "Minimum stake that an account without reputation needs to vote, in "
	 "micro-tokens"},
	{"lent[]", "loan", "Delegations that the account has made"},
	{"borrowed.principals", "number",
	 "Number of accounts that delegate directly to this account, as in "
	 "`delegate.list`"},
	{"borrowed.stake", "decimal",
	 "Stake delegated directly to this account, in micro-tokens"},
	{"vote", "standing or null",
	 "The account's position on the requested proposal; null if the "
	 "request has no `proposal`"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field VOTER_AGENDA[] = {
	{"votes[]", "standing",
	 "Proposals, each with the account's position on it"},
	{"cursor", "string or null",
	 "Cursor for the next page; null on the last page"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field VOTE_GET[] = {
	{"", "ballot", ""},
	{"proposal", "number", "Proposal number"},
	{"account", "hash", "Current public key of the voter"},
	{"name", "string or null",
	 "Member name of the account; null if it has none"},
	{"tx", "hash or null",
	 "ID of the transaction that cast the ballot, for use with `tx.get` "
	 "and `receipt.get`; null if its block is pruned and no peer supplies "
	 "it"},
	{"delegated", "decimal or absent",
	 "Delegated voting power that counts with this ballot, after the "
	 "delegation cap; absent if it is 0"},
	FIELD_COUNTED(""),
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field DELEGATE_LIST[] = {
	{"votes[]", "proposal",
	 "The five proposals with the latest end of voting, among those that "
	 "opened for voting and were not cancelled"},
	{"delegates[].account", "hash", "Public key of the delegate"},
	{"delegates[].name", "string or null",
	 "Member name of the account; null if it has none"},
	{"delegates[].principals", "number",
	 "Number of accounts that delegate directly to the delegate. An "
	 "expired delegation is counted until its principal next changes a "
	 "delegation"},
	{"delegates[].stake", "decimal",
	 "Stake delegated directly to the delegate, in micro-tokens"},
	{"delegates[].participation", "participation",
	 "Voting record of the account"},
	{"delegates[].ballots[].proposal", "number",
	 "Proposal number; there is one row for each proposal in `votes`"},
	{"delegates[].ballots[].choice", "ballot_choice or null",
	 "The delegate's choice: for, against or abstain; null if the delegate "
	 "did not vote"},
	{"delegates[].ballots[].reason", "string",
	 "Reason that the delegate gave; may be empty"},
	{"delegates[].ballots[].election", "boolean or absent",
	 "True if the proposal is an election, in which against rejects all "
	 "options"},
	FIELD_MARKS("delegates[].ballots[]."),
	{"cursor", "string or null",
	 "Cursor for the next page; null on the last page"},
	FIELDS_END};

static const struct rpc_field TREASURY_GET[] = {
	{"ledger", "decimal",
	 "Total of forfeited proposal deposits, in micro-tokens"},
	{"deposits", "decimal",
	 "Total of the proposal deposits that are currently locked, in "
	 "micro-tokens"},
	{"chains[].chain", "decimal",
	 "ID of an EVM chain that the network has opened"},
	{"chains[].address", "address",
	 "Address of the treasury contract on the chain"},
	{"chains[].balances[].token", "address or null",
	 "Token address; null for the native coin. Up to 20 balances are "
	 "listed: the native coin, the network's token, the tokens in the "
	 "node's setting `assets` and the tokens of the payments on this page. "
	 "The first page has the tokens of all `limit` chain batches, even if "
	 "the node's time limit shortens `payments`"},
	{"chains[].balances[].amount", "decimal",
	 "Balance at the chain's latest block, in base units"},
	{"chains[].balances[].symbol", "string or null",
	 "Symbol that the token contract reports; null if unknown"},
	{"chains[].balances[].decimals", "number or null",
	 "Number of decimal places of the token; null if unknown"},
	{"chains[].safe", "address or absent",
	 "Safe that owns the balances, if the treasury is its module; "
	 "otherwise "
	 "absent"},
	{"chains[].module_enabled", "boolean or absent",
	 "Whether the Safe lets the treasury pay; absent without a Safe, or if "
	 "unknown"},
	{"chains[].balances[].read_ms", "time",
	 "Time at which this node read the balance (evm-endpoints.md)"},
	{"chains[].problem", "string or null",
	 "Reason why a balance is missing: no_end_point (no RPC endpoint is "
	 "configured), unreadable (the request failed) or budget (the call "
	 "budget is exhausted); null if none is missing"},
	{"payments[].proposal", "number",
	 "Number of the proposal that approved the payment. Payments are "
	 "listed by chain, newest first"},
	{"payments[].title", "string", "Title of the proposal"},
	{"payments[].chain", "decimal", "EVM chain ID"},
	{"payments[].nonce", "decimal",
	 "Nonce of the chain batch that contains the payment"},
	{"payments[].made_ms", "time",
	 "Time at which the chain batch was created"},
	{"payments[].token", "address or null",
	 "Address of the token that is paid; null for the native coin"},
	{"payments[].to", "address", "Address of the recipient"},
	{"payments[].amount", "decimal", "Amount, in base units"},
	{"payments[].state", "string",
	 "State of the payment: pending, or the outcome that the validators "
	 "observed on the chain (executed, failed or cancelled); abandoned if "
	 "the chain was closed before the result was known; lost if the chain "
	 "lost the payment and it was not made again"},
	{"payments[].block", "decimal or null",
	 "Number of the EVM block that settled the chain batch; null while "
	 "pending"},
	{"payments[].tx", "data or null",
	 "Hash of the EVM transaction that settled the chain batch; null while "
	 "pending"},
	{"payments[].relayer", "address or null",
	 "Address that sent the EVM transaction; null while pending"},
	{"payments[].fee_wei", "decimal or null",
	 "Fee of the EVM transaction, in wei; null while pending"},
	{"cursor", "decimal or null",
	 "Cursor for the next page; null on the last page"},
	FIELDS_END};

static const struct rpc_field DELEGATION_LIST[] = {
	{"delegations[]", "delegation",
	 "Delegations that the account has made or, with `received`, "
	 "delegations to the account"},
	{"cursor", "decimal or null",
	 "Cursor for the next page; null on the last page"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field VOTER_LIST[] = {
	{"voters[].account", "hash", "Public key of the account"},
	{"voters[].name", "string or null",
	 "Member name of the account; null if it has none"},
	{"voters[].stake", "decimal", "Mature stake, in micro-tokens"},
	{"voters[].reputation", "decimal", "Reputation, in milli-points"},
	{"voters[].eligible", "boolean",
	 "Whether the account is eligible to vote"},
	{"voters[].participation", "participation",
	 "Voting record of the account"},
	{"cursor", "decimal or null",
	 "Cursor for the next page; null on the last page"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field PARAMS_LIST[] = {
	{"params[].name", "string", "Parameter name"},
	{"params[].value", "decimal", "Value currently in effect"},
	{"params[].unit", "string", "Unit of the value"},
	{"params[].default", "decimal", "Default value"},
	{"params[].min", "decimal", "Lowest allowed value"},
	{"params[].max", "decimal", "Highest allowed value"},
	{"params[].step", "decimal or null",
	 "Largest increase or decrease allowed in one change; null if "
	 "unlimited, or limited by a factor (governance.md 12.1)"},
	{"params[].class", "parameter_class",
	 "Class that determines how the parameter can be changed: normal, "
	 "fixed or emergency (governance.md 12)"},
	{"params[].pending", "decimal or null",
	 "Approved value that is not yet in effect; null if there is none"},
	{"params[].pending_from_ms", "time or null",
	 "Time at which `pending` takes effect; null if no value is pending, "
	 "or if it takes effect with the next consensus epoch"},
	{"params[].changed_ms", "time or null",
	 "Time at which a change was last approved; null if there has been "
	 "none"},
	{"params[].doc", "string", "Description of the parameter"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field MEMBER_LIST[] = {
	{"members[]", "member",
	 "Members and invitations that match the filters"},
	{"cursor", "decimal or null",
	 "Cursor for the next page; null on the last page"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field MEMBER_GET[] = {
	{"", "member", ""},
	{"former_key", "boolean",
	 "Whether the key in the request is a replaced key or a used "
	 "invitation key"},
	{"registrar", "boolean", "Whether the member is a registrar"},
	{"guardians[].account", "hash",
	 "Public key of a guardian, who can approve the replacement of the "
	 "member's key"},
	{"guardians[].name", "string or null",
	 "Member name of the account; null if it has none"},
	{"guardians_threshold", "number",
	 "Number of guardians that must approve a key replacement"},
	{"guardians_from_ms", "decimal or absent",
	 "Time at which these guardians take over, or took over, from the "
	 "previous guardians"},
	{"acts[]", "register_act",
	 "Pending register acts that concern the member, newest first"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field REGISTRARS_GET[] = {
	{"members[]", "hash",
	 "Public keys of the registrars. A former key cannot approve acts; "
	 "from protocol version 9 on, a seat follows the account's key "
	 "(members.md 6.5)"},
	{"members_names[]", "string or null",
	 "Member names of `members`, in the same order; null for an account "
	 "without a name"},
	{"threshold", "number",
	 "Number of registrars that must approve a register act"},
	{"acts", "number", "Total number of register acts"},
	{"one_member_one_vote", "boolean",
	 "Whether the network uses one member, one vote"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field REGISTER_ACTS[] = {
	{"acts[]", "register_act", "Register acts that match the filters"},
	{"cursor", "decimal or null",
	 "Cursor for the next page; null on the last page"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field REGISTER_ACT[] = {
	{"", "register_act", ""},
	{"invitations[].invitation", "hash",
	 "Public key of the invitation. The list is empty for an invite act "
	 "that ended without being executed"},
	{"invitations[].account", "hash or null",
	 "Current public key of the invitation's account; null if it has no "
	 "account yet"},
	{"invitations[].name", "string or null",
	 "Member name of the account; null if it has none"},
	{"invitations[].state", "member_state or null",
	 "Membership state, as in the `member` object; null if the invitation "
	 "has no account yet"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field COUNCIL_GET[] = {
	{"members[]", "hash", "Public keys of the council members"},
	{"members_names[]", "string or null",
	 "Member names of `members`, in the same order; null for an account "
	 "without a name"},
	{"threshold", "number",
	 "Number of approvals that executes a council act immediately"},
	{"threshold_delayed", "number",
	 "Number of approvals that executes a council act after a delay; also "
	 "the number of vetoes that cancels a proposal"},
	{"acts", "number", "Total number of council acts"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field COUNCIL_ACTS[] = {
	{"acts[]", "act", "Council acts, newest first"},
	{"cursor", "decimal or null",
	 "Cursor for the next page; null on the last page"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field COUNCIL_ACT[] = {
	{"", "act", ""},
	{"actions[]", "action", "Actions that the act executes"},
	{"revert[]", "action", "Actions that revert the act"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field STATS_GET[] = {
	{"height", "decimal", "Height of the latest block"},
	{"block_time_ms", "time", "Timestamp of the latest block"},
	{"epoch", "number", "Current governance epoch"},
	{"epoch_ends_ms", "time",
	 "Time at which the current governance epoch ends"},
	{"accounts", "number", "Total number of accounts"},
	{"voters", "number", "Number of accounts that are eligible to vote"},
	{"stake", "decimal",
	 "Total mature stake of eligible accounts, in micro-tokens"},
	{"quadratic", "decimal",
	 "Total voting power of eligible accounts under the quadratic "
	 "mechanism"},
	{"reputation", "decimal",
	 "Total reputation of eligible accounts, in milli-points"},
	{"treasury", "decimal",
	 "Total of forfeited proposal deposits, in micro-tokens"},
	{"deposits", "decimal",
	 "Total of the proposal deposits that are currently locked, in "
	 "micro-tokens"},
	{"deposit_next", "decimal",
	 "Deposit that the next proposal would lock, in micro-tokens"},
	{"proposals", "number", "Total number of proposals since the genesis"},
	{"proposals_open", "number",
	 "Number of proposals in state submitted or voting"},
	{"states{}", "number", "Number of proposals, by state"},
	{"types{}.proposals", "number", "Number of proposals of the type"},
	{"types{}.mechanism", "mechanism",
	 "Voting mechanism for the type, as in the `proposal` object"},
	{"types{}.states{}", "number",
	 "Number of proposals of the type, by state"},
	{"ended.votes", "number",
	 "Number of completed votes, that is, proposals that passed or were "
	 "rejected"},
	{"ended.turnout_ppm", "number",
	 "Mean turnout of the completed votes, in millionths"},
	{"ended.ballots", "decimal",
	 "Total number of ballots in the completed votes"},
	{"ended.eligible", "decimal",
	 "Number of eligible voters, summed over the completed votes"},
	{"turnout[].proposal", "number",
	 "Proposal number. The last 20 completed votes are listed, newest "
	 "first"},
	{"turnout[].type", "proposal_type",
	 "Proposal type, as in the `proposal` object"},
	{"turnout[].state", "proposal_state",
	 "Proposal state, as in the `proposal` object"},
	{"turnout[].voting_end_ms", "time", "Time at which voting ended"},
	{"turnout[].turnout_ppm", "number",
	 "Voting power cast, in millionths of the eligible total"},
	{"turnout[].ballots", "number", "Number of ballots on the proposal"},
	{"turnout[].eligible", "number",
	 "Number of accounts that were eligible to vote on the proposal"},
	{"ballots", "decimal",
	 "Number of counted ballots on all proposals; a replaced ballot is not "
	 "counted"},
	{"transactions", "decimal",
	 "Number of transactions applied since the genesis"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field ALERT_LIST[] = {
	{"alerts[].alert", "number or null",
	 "Number of the detector alert; null for kind equivocation"},
	{"alerts[].kind", "alert_kind",
	 "Kind of alert: the name of the detector, or equivocation"},
	{"alerts[].says", "string",
	 "Human-readable description of this kind of alert"},
	{"alerts[].proposal", "number or null",
	 "Number of the proposal that the alert concerns; null if there is "
	 "none"},
	{"alerts[].height", "decimal",
	 "Height of the block that raised the alert; 0 for an equivocation "
	 "whose evidence is in no block"},
	{"alerts[].time_ms", "time or null",
	 "Timestamp of the block that raised the alert; null for kind "
	 "equivocation"},
	{"alerts[].delayed", "boolean",
	 "Whether the alert extended the voting period"},
	{"alerts[].accounts[]", "hash",
	 "Public keys of up to 8 accounts that triggered the alert, largest "
	 "first"},
	{"alerts[].accounts_names[]", "string or null",
	 "Member names of `accounts`, in the same order; null for an account "
	 "without a name"},
	{"alerts[].figures{}", "decimal",
	 "Measurements that triggered the alert, by name"},
	{"alerts[].finding", "payload_finding or absent",
	 "Problem found in the proposal's action; present only for kind "
	 "payload"},
	{"alerts[].evidence", "hash or absent",
	 "ID of the evidence in `evidence.list`; present only for kind "
	 "equivocation"},
	{"alerts[].evidence_kind", "evidence_kind or absent",
	 "Kind of misbehaviour, as in `evidence.list`; present only for kinds "
	 "equivocation, validator-removed and validator-needed"},
	{"cursor", "decimal or null",
	 "Cursor for the next page; null on the last page"},
	FIELDS_END};

/* --- Proof --- */

static const struct rpc_field TX_SUBMIT[] = {
	{"tx", "hash", "Transaction ID; the only field if `wait` is accepted"},
	{"height", "decimal or absent",
	 "Height of the block that contains the transaction; absent if `wait` "
	 "is accepted"},
	{"index", "number or absent",
	 "Position of the transaction among the results of its block, from 0; "
	 "absent if `wait` is accepted"},
	{"result", "outcome or absent",
	 "Result of the transaction; absent if `wait` is accepted"},
	{"proposal", "number or absent",
	 "Number of the proposal that the transaction created or acted on; "
	 "absent if there is none or `wait` is accepted"},
	FIELDS_END};

static const struct rpc_field TX_GET[] = {
	{"tx", "hash", "Transaction ID"},
	{"height", "decimal",
	 "Height of the block that contains the transaction"},
	{"index", "number",
	 "Position of the transaction among the results of its block, from 0"},
	{"result", "outcome", "Result of the transaction"},
	{"proposal", "number or null",
	 "Number of the proposal that the transaction created or acted on; "
	 "null if there is none"},
	{"told_by", "hash or absent",
	 "Public key of the peer that supplied `proposal`, which this node "
	 "could not verify (archive.md 4); absent if nothing is unverified"},
	{"raw", "hex or null",
	 "Encoded SignedTx message; null if the node cannot read it"},
	FIELDS_END};

static const struct rpc_field RECEIPT_GET[] = {
	{"tx", "hash", "Transaction ID"},
	{"receipt", "hex",
	 "Encoded receipt (ledger.md 7). To verify a receipt from a later "
	 "consensus epoch than the genesis epoch, get the validator set proofs "
	 "from `validator.history`"},
	{"checkpoint_in_ms", "decimal or absent",
	 "Milliseconds until the next checkpoint, which a receipt needs before "
	 "it can include the result; 0 if no checkpoint is due or it is "
	 "overdue; absent unless `when` is set"},
	FIELDS_END};

static const struct rpc_field NETWORK_GET[] = {
	{"genesis_hash", "hash",
	 "Genesis hash, which identifies the network in every signature"},
	{"head", "hex", "Encoded head of the genesis (ledger.md 9)"},
	{"accounts_hash", "hash",
	 "Hash of the genesis accounts, which together with `head` determines "
	 "the genesis hash"},
	{"chain_id", "string", "Network name"},
	{"protocol", "number",
	 "Protocol version under which transactions are currently admitted"},
	{"now_ms", "time",
	 "Current time on the node's clock, or the timestamp of the latest "
	 "block if that is later"},
	{"file", "hex or absent",
	 "Up to 131,072 bytes of the genesis file, starting at `file_from`; "
	 "absent without that parameter"},
	{"file_size", "decimal or absent",
	 "Total size of the genesis file in bytes; absent without `file_from`"},
	FIELD_PROOF,
	FIELDS_END};

static const struct rpc_field STATE_PROOF[] = {{"", "proof", ""}, FIELDS_END};

static const struct rpc_field STATE_CLOSED[] = {
	{"records[]", "object",
	 "Records of the closed vote, in ascending key order"},
	{"records[].key", "hex", "Key of the record"},
	{"records[].value", "hex", "Encoded value of the record"},
	{"cursor", "decimal or null",
	 "Cursor for the next page; null on the last page"},
	FIELDS_END};

static const struct rpc_field BLOCK_GET[] = {
	{"height", "decimal", "Height of the block"},
	{"hash", "hash", "Hash of the block"},
	{"parent", "hash", "Hash of the parent block"},
	{"epoch", "decimal", "Consensus epoch of the block"},
	{"view", "decimal", "View in which the block was proposed"},
	{"time_ms", "time", "Timestamp of the block"},
	{"proposer", "hash",
	 "Public key of the validator that proposed the block"},
	{"proposer_name", "string or null",
	 "Name of the node, from the genesis or its account; null if it has "
	 "none"},
	{"payload_root", "hash",
	 "Root hash of the block's transaction batches; all zeros if it has "
	 "none"},
	{"batches", "number", "Number of transaction batches in the block"},
	{"txs[].tx", "hash",
	 "ID of a transaction that the block applied, in execution order"},
	{"txs[].result", "outcome", "Result of the transaction"},
	{"txs[].account_index", "number",
	 "Index of the account whose nonce the transaction used"},
	{"txs[].nonce", "decimal", "Nonce of the transaction"},
	{"final_height", "decimal or null",
	 "Height of the block, this one or a descendant, whose signatures "
	 "finalise this block; null if the signatures are not stored yet"},
	{"weight.signed", "decimal",
	 "Total weight of the validators in `signatures`"},
	{"weight.total", "decimal",
	 "Total weight of the epoch's validator set"},
	{"signatures[].node_id", "hash", "Public key of the validator"},
	{"signatures[].weight", "decimal",
	 "Weight of the validator in the block's epoch"},
	{"signatures[].signature", "hex",
	 "Signature of the validator, 64 bytes"},
	FIELDS_END};

static const struct rpc_field CHECKPOINT_GET[] = {
	{"height", "decimal", "Height of the checkpoint"},
	{"previous", "decimal",
	 "Height of the previous checkpoint; 0 if there is none"},
	{"time_ms", "time", "Timestamp of the block at `height`"},
	{"block_hash", "hash", "Hash of the block at `height`"},
	{"state_root", "hash", "State root after the block at `height`"},
	{"outcome_root", "hash",
	 "Merkle root of the transaction results since the previous checkpoint "
	 "(ledger.md 6)"},
	{"digest", "hash",
	 "Checkpoint digest, which validators sign, anchors record and `join "
	 "--trust` accepts"},
	{"epoch", "decimal",
	 "Consensus epoch whose validator set signs the checkpoint"},
	{"certified", "boolean", "Whether a quorum has signed the checkpoint"},
	{"weight.signed", "decimal",
	 "Total weight of the validators in `signatures`"},
	{"weight.total", "decimal",
	 "Total weight of the epoch's validator set"},
	{"signatures[].node_id", "hash", "Public key of the validator"},
	{"signatures[].weight", "decimal",
	 "Weight of the validator in the checkpoint's epoch"},
	{"signatures[].signature", "hex",
	 "Signature of the validator, 64 bytes"},
	FIELDS_END};

static const struct rpc_field AUDIT_TAIL[] = {
	{"entries[].number", "decimal",
	 "Sequence number of the entry, from 1 and without gaps"},
	{"entries[].time_ms", "time", "Time of the call"},
	{"entries[].uid", "number", "User ID of the caller"},
	{"entries[].pid", "number", "Process ID of the caller"},
	{"entries[].method", "string", "Name of the called method"},
	{"entries[].params_hash", "hash", "Hash of the call's parameters"},
	{"entries[].result", "outcome", "Result of the call"},
	{"entries[].hash", "hash",
	 "Hash that chains this entry to the previous entry"},
	FIELDS_END};

/* --- EVM chains --- */

static const struct rpc_field CHAIN_STATUS[] = {
	{"[].chain", "decimal", "EVM chain ID"},
	{"[].main", "boolean",
	 "Whether this is the main chain, which stores the anchors and the "
	 "stake"},
	{"[].open", "boolean",
	 "Whether the chain is open, that is, enough validators have attested "
	 "its contracts"},
	{"[].contracts", "object or null",
	 "Contract addresses; null if the chain is not open and this node's "
	 "configuration has no addresses for it"},
	{"[].contracts.gateway", "address",
	 "Address of the gateway contract. All contract addresses are those "
	 "that the network agreed on or, if the chain is not open, those in "
	 "this node's configuration"},
	{"[].contracts.treasury", "address",
	 "Address of the treasury contract"},
	{"[].contracts.vault", "address", "Address of the vault contract"},
	{"[].contracts.parameters", "address",
	 "Address of the parameters contract"},
	{"[].contracts.token", "address", "Address of the token contract"},
	{"[].epoch", "decimal",
	 "Gateway epoch whose signers are the current validators; 0 if the "
	 "chain is not open"},
	{"[].gateway_epoch", "decimal or null",
	 "Epoch that the gateway contract last reported; null if it has not "
	 "been queried. If this is lower than `epoch`, the gateway still "
	 "trusts an earlier validator set"},
	{"[].rotations[].epoch", "decimal",
	 "Gateway epoch that a signer rotation starts. By default, up to 16 "
	 "rotations that are not certified or have not reached the gateway are "
	 "listed, oldest first"},
	{"[].rotations[].made_ms", "time",
	 "Time at which the rotation became ready for signing"},
	{"[].rotations[].certified", "boolean",
	 "Whether enough validators have signed the rotation"},
	{"[].rotations[].signed", "signed",
	 "Signatures collected for the rotation"},
	{"[].rotations[].missing[]", "hash",
	 "Public keys of the previous epoch's validators that have not signed; "
	 "empty once the rotation is certified"},
	{"[].rotations[].missing_names[]", "string or null",
	 "Name of the validator at the same position in `missing`; null if it "
	 "has none"},
	{"[].next_nonce", "decimal", "Nonce of the next chain batch"},
	{"[].settled", "decimal",
	 "Nonce below which all chain batches are settled"},
	{"[].said", "number",
	 "Number of validators that have attested these contract addresses"},
	{"[].configured", "boolean",
	 "Whether this node is configured for the chain. If false, the fields "
	 "that report this node's view of the chain are empty, 0, false or "
	 "null"},
	{"[].endpoint", "string", "RPC endpoint in use, without credentials"},
	{"[].reachable", "boolean",
	 "Whether this node can reach the RPC endpoint"},
	{"[].head", "decimal",
	 "Number of the latest EVM block that this node has seen; 0 if it has "
	 "seen none"},
	{"[].final", "decimal",
	 "Number of the latest finalised EVM block that this node has seen"},
	{"[].problem", "string",
	 "Reason why this node cannot use the chain; empty if there is no "
	 "problem"},
	{"[].signer", "address or null",
	 "Address of the key with which this node signs for the gateway; null "
	 "if it has no keys for the chain"},
	{"[].payer", "object or null",
	 "Account that pays for this node's EVM transactions; null if the node "
	 "has no keys for the chain"},
	{"[].payer.address", "address", "Address of the paying account"},
	{"[].payer.balance_wei", "decimal",
	 "Balance of the paying account, in wei"},
	{"[].payer.low", "boolean",
	 "Whether the balance of the paying account is too low"},
	{"[].vault", "object or null",
	 "Comparison of the vault's balance with the network state; null if "
	 "this node has not checked it yet"},
	{"[].vault.state", "decimal",
	 "Vault balance according to the network state, in micro-tokens"},
	{"[].vault.contract", "decimal",
	 "Vault balance according to the vault contract, in micro-tokens"},
	{"[].vault.equal", "boolean", "Whether the two vault balances agree"},
	{"[].held", "decimal",
	 "Number of chain batches that the gateway is delaying"},
	{"[].calls", "object or null",
	 "This node's usage of the chain's RPC endpoints; null if it is not "
	 "configured for the chain"},
	{"[].calls.last_day", "decimal",
	 "Number of calls in the last 24 hours, counted since the node "
	 "started"},
	{"[].calls.per_day", "decimal",
	 "Projected number of calls per day at the recent rate"},
	{"[].calls.budget", "decimal or null",
	 "The `calls_per_day` setting; null if there is no budget"},
	{"[].calls.over_budget", "boolean",
	 "Whether the node exceeds its call budget"},
	{"[].gateway_version", "decimal or absent",
	 "Version of the gateway contract; absent until this node has read it"},
	{"[].network", "hash or absent",
	 "Genesis hash of the network to which the gateway is bound; absent if "
	 "the gateway is not bound"},
	{"[].salted", "boolean or absent",
	 "True if signatures for the gateway cover the genesis hash; otherwise "
	 "absent"},
	{"[].frozen_since_ms", "time or absent",
	 "Time at which the guards froze the gateway, by the chain's clock; "
	 "absent unless it is frozen"},
	{"[].rotation_from_ms", "time or absent",
	 "Time at which the delay of this network's pending rotation ends, by "
	 "the chain's clock; absent unless the gateway is delaying it"},
	{"[].handover_from_ms", "time or absent",
	 "Time from which another network can take over the gateway, by the "
	 "chain's clock; absent unless a handover is pending"},
	{"[].safe", "address or absent",
	 "Safe from which the treasury pays; absent for an ordinary treasury"},
	{"[].keys_stolen", "boolean or absent",
	 "True while keys that signed a message which this network did not "
	 "certify can still control the gateway; otherwise absent"},
	{"[].payer_has_code", "boolean or absent",
	 "True if the paying account has code, such as an EIP-7702 delegation, "
	 "and therefore cannot relay chain batches; otherwise absent"},
	{"[].vault_tokens", "decimal or absent",
	 "Token balance of the vault, in micro-tokens; absent until this node "
	 "has read it. `vault.equal` compares the network state with the lower "
	 "of this balance and `vault.contract`"},
	{"[].reconcile", "string or absent",
	 "Action of a constitutional proposal that makes the network state "
	 "match the vault; absent unless they differ"},
	{"[].unbacked", "decimal or absent",
	 "Stake that the vault does not cover, in micro-tokens; absent if "
	 "there is none"},
	{"[].deposits_refused", "string or absent",
	 "Reason why a deposit would be unsafe; absent if this node knows of "
	 "no reason. While `vault` is null, as on an observer, the node has "
	 "checked neither the vault nor the gateway's events"},
	{"[].closing", "boolean or absent",
	 "True while the chain is being closed; otherwise absent"},
	{"[].closed", "boolean or absent",
	 "True if the chain was closed and has not opened again; otherwise "
	 "absent"},
	{"[].first_epoch", "decimal or absent",
	 "Gateway epoch with which new or adopted contracts must start; absent "
	 "unless the chain is closed"},
	{"[].first_nonce", "decimal or absent",
	 "Gateway nonce with which new or adopted contracts must start; absent "
	 "unless the chain is closed"},
	FIELDS_END};

static const struct rpc_field CHAIN_MEMBERS[] = {
	{"fixed", "boolean",
	 "Whether the signer addresses are fixed, so that gateways can be "
	 "deployed with them"},
	{"fixed_ms", "time or null",
	 "Latest time at which the signer addresses will be fixed; null if "
	 "unknown"},
	{"epoch", "decimal or absent",
	 "The requested gateway epoch; absent if none was requested"},
	{"members[].node_id", "hash",
	 "Public key of a validator in the current validator set, or in the "
	 "set of that epoch"},
	{"members[].node_id_name", "string or null",
	 "Name of the node, from the genesis or its account; null if it has "
	 "none"},
	{"members[].weight", "decimal", "Weight of the validator"},
	{"members[].address", "address or null",
	 "The validator's signer address at the gateways, or a placeholder "
	 "that nobody controls if it linked no address in time; null if it has "
	 "no address yet"},
	{"members[].linked", "boolean",
	 "Whether the validator's account has linked an EVM address"},
	FIELDS_END};

static const struct rpc_field EXECUTION_LIST[] = {
	{"executions[]", "execution",
	 "Chain batches, by chain and newest first"},
	{"cursor", "decimal or null",
	 "Cursor for the next page; null on the last page"},
	FIELDS_END};

static const struct rpc_field EXECUTION_SHOW[] = {
	{"", "execution", ""},
	{"calls[].target", "address", "Address that is called"},
	{"calls[].value_wei", "decimal",
	 "Amount of the native coin sent with the call, in wei"},
	{"calls[].data", "data", "Call data: function selector and arguments"},
	{"calls[].gas", "decimal", "Gas provided to the call"},
	{"calls[].require_true", "boolean or absent",
	 "True if the call fails unless it returns true; otherwise absent"},
	{"calls[].words", "string", "Human-readable description of the call"},
	FIELDS_END};

static const struct rpc_field ANCHOR_LIST[] = {
	{"anchors[]", "anchor", "Anchors, newest first"},
	{"cursor", "decimal or null",
	 "Cursor for the next page; null on the last page"},
	FIELDS_END};

static const struct rpc_field ANCHOR_STATUS[] = {{"", "anchor or absent", ""},
						 FIELDS_END};

static const struct rpc_field OUTCOME_PROOF[] = {
	{"height", "decimal or null",
	 "Height of the anchor against which the proof verifies; null if the "
	 "network has no main chain"},
	{"payload", "data",
	 "Encoded outcome to pass to the gateway's `verifyOutcome` "
	 "(main-chain.md 6)"},
	{"proof[]", "data", "Hashes of the Merkle proof, 32 bytes each"},
	{"outcome_root", "hash",
	 "Root of the tree of proposal outcomes, to which the proof leads"},
	{"state", "proposal_state",
	 "Final state of the proposal, as in the `proposal` object"},
	{"ended_ms", "time",
	 "Time at which the proposal reached its final state"},
	FIELDS_END};

static const struct rpc_field ACTION_SIMULATE[] = {
	{"ok", "boolean",
	 "Whether the gateway would execute the actions successfully"},
	{"reason", "string",
	 "Reason why execution would fail; empty if it would succeed"},
	{"held", "boolean",
	 "Whether the gateway would delay the actions before executing them"},
	{"binds", "boolean",
	 "Whether this network allows a call to require a specific proxy "
	 "implementation"},
	{"checks_results", "boolean or absent",
	 "True if the network and the gateway support calls that must return "
	 "true; otherwise absent"},
	{"frozen", "boolean or absent",
	 "True if the guards have frozen the gateway; otherwise absent"},
	{"calls[].ok", "boolean or null",
	 "Whether the call would succeed; false if it reverts or returns "
	 "false. Null if the RPC endpoint cannot determine it, or if an "
	 "unknown function returns 0"},
	{"calls[].reason", "string",
	 "Reason why the call would fail; empty if it would succeed"},
	{"calls[].words", "string", "Human-readable description of the call"},
	{"calls[].reverted", "boolean or absent",
	 "True if the call would revert; otherwise absent"},
	{"calls[].returned", "number or absent",
	 "0 or 1 if the call would return exactly that word; otherwise absent"},
	{"calls[].boolean", "boolean or absent",
	 "True if the selector is that of a well-known function that returns a "
	 "boolean; otherwise absent"},
	{"calls[].code_hash", "hash or absent",
	 "Hash of the target's code, if the call's code hash is zero and the "
	 "target has code; otherwise absent"},
	{"calls[].decimals", "number or absent",
	 "Decimal places of the third-party token that the call pays or whose "
	 "limit it sets; otherwise absent"},
	{"calls[].gas_used", "decimal or null",
	 "Gas that the call would use; null if unknown"},
	{"calls[].implementation", "address or null",
	 "Current implementation of the target if it is a third-party proxy; "
	 "otherwise null"},
	{"changes[].what", "string",
	 "Human-readable name of the item that would change"},
	{"changes[].from", "string", "Human-readable current value"},
	{"changes[].to", "string", "Human-readable new value"},
	{"changes[].kind", "string",
	 "Kind of change: coins, tokens, parameter, paused or code"},
	{"changes[].contract", "address or null",
	 "Address of the token or of the contract that would change; null if "
	 "not applicable"},
	{"changes[].holder", "address or null",
	 "Address whose coin or token balance would change; null for other "
	 "kinds"},
	{"changes[].key", "string or null",
	 "Key of the parameter that would change; null for other kinds"},
	{"changes[].decimals", "number or null",
	 "Number of decimal places of the native coin or the network's token; "
	 "otherwise null"},
	{"changes[].before", "string",
	 "Current value, depending on `kind`: a balance in base units, a "
	 "parameter value, 0 or 1 for paused, or the address of the code"},
	{"changes[].after", "string",
	 "New value, in the same form as `before`"},
	{"treasury[]", "object",
	 "Balances of the treasury itself, in the same form as `changes`"},
	{"read_ms", "time",
	 "Time at which the simulation ran; HTTP clients share one cached "
	 "result (evm-endpoints.md)"},
	FIELDS_END};

/* --- Search by shortened ID --- */

static const struct rpc_field VOTER_FIND[] = {
	{"voters[].account", "hash", "Full public key of a matching account"},
	{"voters[].name", "string or null",
	 "Member name of the account; null if it has none"},
	{"cursor", "hash or null",
	 "Cursor for the next page; null on the last page"},
	FIELDS_END};

static const struct rpc_field TX_FIND[] = {
	{"txs[].tx", "hash", "Full ID of a matching transaction"},
	{"searched_from", "decimal or absent",
	 "Lowest height that was searched completely. Older blocks may contain "
	 "more matches, because no peer responded or too many IDs match; "
	 "absent if all blocks were searched"},
	{"told_by", "hash or absent",
	 "Public key of the peer that reported, unverified, that older blocks "
	 "contain no further matches; absent if the search relied on no peer"},
	{"cursor", "hash or null",
	 "Cursor for the next page; null on the last page"},
	FIELDS_END};

/* --- Statistics, events and the method table --- */

static const struct rpc_field DB_COMPACT[] = {
	{"compacting", "boolean", "Always true: compaction was requested"},
	FIELDS_END};

static const struct rpc_field DB_STATS[] = {
	{"{}", "decimal",
	 "Statistics by name; those of the admin socket start with admin_"},
	FIELDS_END};

static const struct rpc_field EVENTS_SUBSCRIBE[] = {
	{"subscription", "number",
	 "Subscription ID, unique within this connection"},
	{"from_height", "decimal",
	 "Height of the first block whose events are delivered"},
	FIELDS_END};

static const struct rpc_field RPC_METHODS_LIST[] = {
	{"methods[].name", "string", "Method name"},
	{"methods[].role", "string",
	 "Role required to call the method: read or operate"},
	{"methods[].doc", "string", "Description of the method"},
	{"methods[].params{}", "string",
	 "Type of each parameter, by parameter name"},
	{"methods[].errors[]", "outcome", "Errors specific to the method"},
	{"errors[]", "outcome", "Errors that any method can return"},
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
		[RPC_VALIDATOR_CAN_STOP] = VALIDATOR_CAN_STOP,
		[RPC_VALIDATOR_HISTORY] = VALIDATOR_HISTORY,
		[RPC_EVIDENCE_LIST] = EVIDENCE_LIST,
		[RPC_PROPOSAL_LIST] = PROPOSAL_LIST,
		[RPC_PROPOSAL_GET] = PROPOSAL_GET,
		[RPC_PROPOSAL_PREVIEW] = PROPOSAL_PREVIEW,
		[RPC_TALLY_GET] = TALLY_GET,
		[RPC_ELECTION_GET] = ELECTION_GET_FIELDS,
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
