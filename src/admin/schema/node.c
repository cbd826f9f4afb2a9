/* Descriptors of the methods for the node and its monitoring. */
#include "admin/schema/descriptor.h"

#include "admin/schema/call_fields.h"

static const struct rpc_field NODE_STATUS_RESULT[] = {
	{"version", "string", UNIT_NONE, "Software version of the node"},
	{"chain_id", "string", UNIT_NONE, "Network name"},
	{"genesis_hash", "hash", UNIT_ID,
	 "Genesis hash, which identifies the network in every signature"},
	{"node_id", "hash", UNIT_NODE, "Public key of the node"},
	{"peer_key", "string or absent", UNIT_KEY,
	 "Replaces `node_id` in peer addresses if the node key is in a token"},
	{"role", "string", UNIT_NONE,
	 "Role of the node: validator or observer"},
	{"name", "string", UNIT_TEXT,
	 "The `node_name` setting of the node; may be empty"},
	{"epoch", "decimal", UNIT_ID, "Current consensus epoch"},
	{"view", "decimal", UNIT_ID, "Current consensus view"},
	{"height", "decimal", UNIT_HEIGHT,
	 "Height of the latest finalised block that is stored"},
	{"block_hash", "hash", UNIT_ID, "Hash of the block at `height`"},
	{"block_time_ms", "time", UNIT_TIME,
	 "Timestamp of the block at `height`"},
	{"state_root", "hash", UNIT_ID,
	 "State root after the block at `state_height`"},
	{"state_height", "decimal", UNIT_HEIGHT,
	 "Height to which `state_root` refers. It is above `height` while a "
	 "block is applied but not stored yet, and below it while a large "
	 "change is being hashed"},
	{"synced", "boolean", UNIT_NONE,
	 "Whether the node is in sync with the network"},
	{"sync_target", "decimal", UNIT_HEIGHT,
	 "Height that the node's peers have reached"},
	{"stranded", "boolean", UNIT_NONE,
	 "Whether the node cannot sync because no peer retains the next block "
	 "that it needs"},
	{"first_height", "decimal", UNIT_HEIGHT,
	 "Height of the oldest block that the node retains"},
	{"keep", "string", UNIT_NONE,
	 "Configured block retention: all, or a duration such as 90d"},
	{"signing", "boolean", UNIT_NONE,
	 "Whether the node currently takes part in consensus"},
	{"ready", "boolean", UNIT_NONE,
	 "Whether the node is ready, as in `node.ready`"},
	{"problem", "string or absent", UNIT_NONE,
	 "Reason why the node is not ready; absent if it is ready, and empty "
	 "over HTTP"},
	{"quorum", "boolean or absent", UNIT_NONE,
	 "Whether a quorum of validators is online; absent if the node is too "
	 "far behind to know, or is an observer that reaches no validator"},
	{"note", "string", UNIT_NONE,
	 "Reason why the node is not signing; empty if there is nothing to "
	 "report"},
	{"now_ms", "time", UNIT_TIME,
	 "Current time, corrected by the validators' clocks"},
	{"clock_ahead_ms", "number or null", UNIT_DURATION,
	 "Offset of the node's clock from the median of the validators' "
	 "clocks, negative if it is behind; null if too few validators have "
	 "reported their time"},
	{"peers", "number", UNIT_COUNT, "Number of connected peers"},
	{"peers_in", "number", UNIT_COUNT,
	 "Number of inbound peer connections"},
	{"peers_out", "number", UNIT_COUNT,
	 "Number of outbound peer connections"},
	{"advertise", "string", UNIT_NONE,
	 "Address that the node announces to peers, as host:port; empty if it "
	 "has none, and over HTTP"},
	{"sentries", "number", UNIT_COUNT,
	 "Number of configured sentries; 0 unless the node is hidden"},
	{"strangers", "string", UNIT_NONE,
	 "The `strangers` setting of the node: allow or refuse; empty over "
	 "HTTP"},
	{"validators", "number", UNIT_COUNT,
	 "Number of validators in the current consensus epoch"},
	{"weight", "decimal", UNIT_WEIGHT,
	 "Weight of this validator; 0 on an observer"},
	{"weight_online", "decimal", UNIT_WEIGHT,
	 "Total weight of the validators that take part in consensus"},
	{"weight_total", "decimal", UNIT_WEIGHT,
	 "Total weight of the validator set"},
	{"voters", "number", UNIT_COUNT, "Number of accounts"},
	{"proposals_open", "number", UNIT_COUNT,
	 "Number of proposals in state submitted or voting"},
	{"mempool", "number", UNIT_COUNT,
	 "Number of transactions that are waiting to be finalised"},
	{"protocol.version", "number", UNIT_ID,
	 "Highest protocol version that this release supports"},
	{"protocol.needed", "number or null", UNIT_ID,
	 "Protocol version that governance has approved as an upgrade; null if "
	 "there is none"},
	{"protocol.from_height", "decimal or null", UNIT_HEIGHT,
	 "Earliest height at which `protocol.needed` applies; null if no "
	 "upgrade is approved"},
	{"protocol.waits", "boolean", UNIT_NONE,
	 "Whether the upgrade is waiting for a consensus epoch that starts "
	 "with the new version, at `protocol.from_height` or later"},
	{"protocol.lacking", "number", UNIT_COUNT,
	 "Number of validators that do not support the new version, while the "
	 "upgrade is waiting"},
	{"protocol.build", "hash or null", UNIT_ID,
	 "Hash of the build named in the upgrade; null if no upgrade is "
	 "approved"},
	{"protocol.ready", "boolean", UNIT_NONE,
	 "Whether this release supports `protocol.needed`; true if no upgrade "
	 "is approved"},
	{"protocol.urgency", "string or null", UNIT_NONE,
	 "Urgency of upgrading this node: planned, near, urgent or missed; "
	 "null if this release is ready"},
	{"lost_from_ms", "time or absent", UNIT_TIME,
	 "After a restore of the network: the time from which "
	 "transactions may be lost (authority.md 4.1)"},
	{"restored_ms", "time or absent", UNIT_TIME,
	 "The time of that restore"},
	{"instance", "hash or absent", UNIT_ID,
	 "Random value that distinguishes this process from a copy of the "
	 "node; absent unless requested"},
	{"meeting_in_session", "boolean or absent", UNIT_NONE,
	 "True while a meeting is in session; otherwise absent"},
	{"control_warning", "string or absent", UNIT_TEXT,
	 "Description of the most serious pending proposal that changes the "
	 "control of the network; absent if there is none, over HTTP, and "
	 "until the node has caught up"},
	FIELDS_END};

static const struct rpc_param NODE_STATUS_PARAMS[] = {
	{"instance", RPC_BOOL, false, "Include `instance` (default: false)"},
	PARAMS_END};

RPC_METHOD(NODE_STATUS, "node.status", RPC_READ, RPC_PUBLIC,
	   .doc = "Return the node's identity, role, sync status and protocol "
		  "version.",
	   .params = NODE_STATUS_PARAMS, .result = NODE_STATUS_RESULT,
	   .errors = RPC_NO_ERRORS, .redacted = true);

static const struct rpc_field NODE_OVERVIEW_RESULT[] = {
	{"name", "string", UNIT_TEXT,
	 "The `node_name` setting of the node; may be empty"},
	{"node_id", "hash", UNIT_NODE, "Public key of the node"},
	{"role", "string", UNIT_NONE,
	 "Role of the node: validator or observer"},
	{"version", "string", UNIT_NONE, "Software version of the node"},
	{"chain_id", "string", UNIT_NONE, "Network name"},
	{"genesis_hash", "hash", UNIT_ID,
	 "Genesis hash, which identifies the network in every signature"},
	{"access", "string", UNIT_NONE,
	 "Access level of the caller: operator, reader or public. Public "
	 "callers get neither alerts about the host nor the reason why a "
	 "validator is not signing"},
	{"now_ms", "time", UNIT_TIME,
	 "Current time, corrected by the validators' clocks"},
	{"height", "decimal", UNIT_HEIGHT,
	 "Height of the latest finalised block that is stored"},
	{"peers", "number", UNIT_COUNT, "Number of connected peers"},
	{"lines[].topic", "string", UNIT_NONE,
	 "Topic of the summary line: finality, margin, signing, attention or "
	 "votes, in this order"},
	{"lines[].question", "string", UNIT_NONE,
	 "Human-readable heading of the line, phrased as a question"},
	{"lines[].level", "string", UNIT_NONE,
	 "Status of the line: good, warning, critical or plain (neutral)"},
	{"lines[].answer", "string", UNIT_NONE,
	 "Human-readable status in one or two words"},
	{"lines[].detail", "string", UNIT_NONE,
	 "Human-readable explanation of the status"},
	{"strip", "string", UNIT_NONE,
	 "Signing history with one letter for each of the last 100 blocks, "
	 "oldest first: s (signed), p (proposed) or m (missed); empty on an "
	 "observer"},
	{"validators[].node_id", "hash", UNIT_NODE,
	 "Public key of a validator in the current validator set"},
	{"validators[].presence", "string", UNIT_NONE,
	 "Status of the validator as seen by this node: online, silent "
	 "(connected but not taking part), unlinked (not connected) or unknown "
	 "(this node receives no votes, and no peer reports them)"},
	{"alerts[].name", "string", UNIT_TEXT,
	 "Name of an operational alert that is firing; the most severe is "
	 "listed first"},
	{"alerts[].severity", "string", UNIT_NONE,
	 "Severity of the alert: info, warning or critical"},
	{"alerts[].summary", "string", UNIT_NONE,
	 "Human-readable summary of the alert"},
	{"alerts[].command", "string", UNIT_NONE,
	 "First command of the alert's runbook entry"},
	{"alerts[].since_ms", "time", UNIT_TIME,
	 "Time at which the alert's condition became true"},
	{"votes[].proposal", "number", UNIT_ID,
	 "Number of a proposal in voting; the five that close next are listed"},
	{"votes[].title", "string", UNIT_TEXT, "Title of the proposal"},
	{"votes[].voting_end_ms", "time", UNIT_TIME,
	 "Time at which voting ends"},
	FIELD_EXPECTED_END("votes[]."),
	FIELD_MAY_END_EARLY("votes[]."),
	FIELD_ENDED_EARLY("votes[]."),
	{"votes[].turnout_ppm", "number", UNIT_PPM,
	 "Voting power cast, in millionths of the eligible total"},
	{"votes[].standing", "string", UNIT_NONE,
	 "Outcome if voting closed now: \"would pass\", \"would fail\" or \"no "
	 "quorum yet\". An election has \"would be counted\" instead of "
	 "\"would pass\""},
	{"votes[].tally", "tally", UNIT_NONE, "Tally of the proposal"},
	{"roots[].height", "decimal", UNIT_HEIGHT,
	 "Height to which the root refers. The latest certified checkpoint, if "
	 "there is one, is listed first, then the current state"},
	{"roots[].state_root", "hash", UNIT_ID,
	 "State root after the block at `height`"},
	FIELDS_END};

RPC_METHOD(NODE_OVERVIEW, "node.overview", RPC_READ, RPC_PUBLIC,
	   .doc = "Return the dashboard's five summary lines and the data that "
		  "they are based on.",
	   .params = RPC_NO_PARAMS, .result = NODE_OVERVIEW_RESULT,
	   .errors = RPC_NO_ERRORS);

static const struct rpc_field NODE_HEALTH_RESULT[] = {
	{"healthy", "boolean", UNIT_NONE, "Whether all checks passed"},
	{"checks[].name", "string", UNIT_TEXT, "Name of the health check"},
	{"checks[].ok", "boolean", UNIT_NONE, "Whether the check passed"},
	{"checks[].warning", "boolean or absent", UNIT_NONE,
	 "True if the check passed but needs attention; otherwise absent"},
	{"checks[].text", "string", UNIT_TEXT,
	 "Human-readable result of the check"},
	{"exposure", "object or absent", UNIT_NONE,
	 "Present if the network lacks the newest protocol version or member "
	 "protection; it does not affect `healthy`"},
	{"exposure.text", "string", UNIT_TEXT, "The risk and the next step"},
	{"exposure.command", "string or null", UNIT_TEXT,
	 "Command that submits the next proposal; null if its effect is "
	 "already scheduled"},
	{"upgrade_warning", "string or absent", UNIT_TEXT,
	 "Present if the upgrade makes expired invitations "
	 "members; it does not affect `healthy`"},
	FIELDS_END};

RPC_METHOD(NODE_HEALTH, "node.health", RPC_READ, RPC_PRIVATE,
	   .doc = "Run the node's health checks and return one row for each "
		  "check.",
	   .params = RPC_NO_PARAMS, .result = NODE_HEALTH_RESULT,
	   .errors = RPC_NO_ERRORS, .in_dashboard = true);

static const struct rpc_field NODE_METRICS_RESULT[] = {
	{"samples[].name", "string", UNIT_TEXT, "Metric name"},
	{"samples[].labels{}", "string", UNIT_NONE,
	 "Label values by label name; a sample has at most one label"},
	{"samples[].value", "string", UNIT_VARIES,
	 "Value of the sample, which may have a fractional part"},
	{"text", "string", UNIT_TEXT,
	 "All samples in the Prometheus text format"},
	FIELDS_END};

RPC_METHOD(NODE_METRICS, "node.metrics", RPC_READ, RPC_PRIVATE,
	   .doc = "Return the current values of the node's metrics "
		  "(doc/reference/metrics.md).",
	   .params = RPC_NO_PARAMS, .result = NODE_METRICS_RESULT,
	   .errors = RPC_NO_ERRORS);

static const struct rpc_field NODE_ALERTS_RESULT[] = {
	{"alerts[].name", "string", UNIT_TEXT,
	 "Name of the alert rule. A rule has one row for each label value that "
	 "is not ok, or a single row if all are ok"},
	{"alerts[].state", "string", UNIT_NONE,
	 "State of the alert: ok, pending or firing"},
	{"alerts[].severity", "string", UNIT_NONE,
	 "Severity of the alert: info, warning or critical"},
	{"alerts[].label", "string", UNIT_TEXT,
	 "Label value to which the row applies: an EVM chain ID, a kind of "
	 "detector alert, or empty"},
	{"alerts[].since_ms", "time or null", UNIT_TIME,
	 "Time at which the alert's condition became true; null in state ok"},
	{"alerts[].value", "string or null", UNIT_VARIES,
	 "Value of the rule's metric, or for a counter its increase since "
	 "`since_ms`; null in state ok"},
	{"alerts[].text", "string", UNIT_TEXT,
	 "Human-readable description of the alert; empty in state ok"},
	{"alerts[].command", "string", UNIT_NONE,
	 "First command to run when investigating the alert"},
	{"alerts[].public", "boolean", UNIT_NONE,
	 "Whether the alert concerns the whole network and not only this host"},
	{"alerts[].skipped", "boolean or absent", UNIT_NONE,
	 "True if this node does not evaluate the rule because it is not a "
	 "validator; the state is then always ok"},
	FIELDS_END};

RPC_METHOD(NODE_ALERTS, "node.alerts", RPC_READ, RPC_PRIVATE,
	   .doc = "Return the state of each operational alert rule on this "
		  "node (doc/runbook.md).",
	   .params = RPC_NO_PARAMS, .result = NODE_ALERTS_RESULT,
	   .errors = RPC_NO_ERRORS);

static const struct rpc_field NODE_READY_RESULT[] = {
	{"ready", "boolean", UNIT_NONE,
	 "Whether the node is ready to serve requests"},
	{"text", "string", UNIT_TEXT,
	 "Reason why the node is not ready; empty if it is ready"},
	FIELDS_END};

RPC_METHOD(NODE_READY, "node.ready", RPC_READ, RPC_PUBLIC,
	   .doc = "Report whether the node is ready to serve requests: in sync "
		  "and part of a live network.",
	   .params = RPC_NO_PARAMS, .result = NODE_READY_RESULT,
	   .errors = RPC_NO_ERRORS);

static const struct rpc_field NODE_STOP_RESULT[] = {
	{"stopping", "boolean", UNIT_NONE, "Always true: shutdown has started"},
	FIELDS_END};

RPC_METHOD(NODE_STOP, "node.stop", RPC_OPERATE, RPC_PRIVATE,
	   .doc = "Start a graceful shutdown of the node.",
	   .params = RPC_NO_PARAMS, .result = NODE_STOP_RESULT,
	   .errors = RPC_NO_ERRORS, .audited = true, .in_dashboard = true);

static const struct rpc_param CLOCK_CONFIRM_PARAMS[] = {
	{"time_ms", RPC_NUMBER, true,
	 "Current time in milliseconds since 1970, within 10 minutes of the "
	 "node's clock"},
	PARAMS_END};

RPC_METHOD(CLOCK_CONFIRM, "clock.confirm", RPC_OPERATE, RPC_PRIVATE,
	   .doc = "Confirm the time, so that a validator that waits for its "
		  "clock resumes.",
	   .params = CLOCK_CONFIRM_PARAMS, .result = RPC_NO_FIELDS,
	   .errors = RPC_ERRORS(ERR_CHECK_FAILED), .audited = true);

static const struct rpc_param NODE_CHECK_PARAMS[] = {
	{"method", RPC_STRING, false,
	 "Method to check, such as peer.add (default: node.stop)"},
	{"address", RPC_STRING, false, "As for peer.add"},
	{"node_id", RPC_HASH, false,
	 "As for peer.remove, peer.ban and peer.unban"},
	{"for_ms", RPC_NUMBER, false, "As for peer.ban"},
	{"level", RPC_STRING, false, "As for log.level"},
	{"chain", RPC_NUMBER, false,
	 "As for execution.retry and execution.cancel, for which only the "
	 "existence of the chain batch is checked"},
	{"nonce", RPC_NUMBER, false, "As for those two methods"},
	PARAMS_END};

static const struct rpc_field NODE_CHECK_RESULT[] = {
	{"admissible", "boolean", UNIT_NONE,
	 "Always true: a refusal is returned as an error"},
	FIELDS_END};

RPC_METHOD(NODE_CHECK, "node.check", RPC_OPERATE, RPC_PRIVATE,
	   .doc = "Check a request that would change the node, without "
		  "executing it or recording it in the audit log.",
	   .params = NODE_CHECK_PARAMS, .result = NODE_CHECK_RESULT,
	   .errors = RPC_ERRORS(ERR_PEER_ADDRESS, ERR_PEER_BANNED,
				ERR_PEER_UNKNOWN, ERR_CONFIG, ERR_CHECK_FAILED,
				ERR_UNKNOWN_BATCH));

static const struct rpc_param LOG_PARAMS[] = {
	{"level", RPC_STRING, true,
	 "Log level for all subsystems, or subsystem=level for one subsystem"},
	PARAMS_END};

static const struct rpc_field LOG_LEVEL_RESULT[] = {
	{"level", "string", UNIT_NONE, "The `level` parameter of the request"},
	FIELDS_END};

RPC_METHOD(LOG_LEVEL, "log.level", RPC_OPERATE, RPC_PRIVATE,
	   .doc = "Change the log level until the node restarts.",
	   .params = LOG_PARAMS, .result = LOG_LEVEL_RESULT,
	   .errors = RPC_NO_ERRORS, .audited = true, .in_dashboard = true);

static const struct rpc_field MONITOR_TEST_RESULT[] = {
	{"receivers[].name", "string", UNIT_TEXT,
	 "Kind of receiver: command, webhook or ping"},
	{"receivers[].ok", "boolean", UNIT_NONE,
	 "Whether the receiver accepted the test alert"},
	{"receivers[].text", "string", UNIT_TEXT,
	 "Human-readable result of the delivery"},
	FIELDS_END};

RPC_METHOD(MONITOR_TEST, "monitor.test", RPC_OPERATE, RPC_PRIVATE,
	   .doc = "Send a test alert to each configured receiver and wait for "
		  "the results.",
	   .params = RPC_NO_PARAMS, .result = MONITOR_TEST_RESULT,
	   .errors = RPC_ERRORS(ERR_BUSY, ERR_TIMEOUT), .audited = true);
