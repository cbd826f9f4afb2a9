/* The one table of metrics. It makes the readings, the text that Prometheus
 * scrapes and the reference page; alert rules name its rows by symbol.
 *
 * A name that was released keeps its kind and its meaning. A metric has one
 * label at most, from a closed set. */
#ifndef BCAI_MONITOR_TABLE_H
#define BCAI_MONITOR_TABLE_H

#include <stddef.h>

#define METRIC_CHAINS_MAX 4u

/* The values of each label: V(symbol, text). */
/* clang-format off */
#define VIEW_FAILURES(V) \
	V(VIEW_LEADER_OFFLINE, "leader-offline") \
	V(VIEW_NO_PROPOSAL, "no-proposal") \
	V(VIEW_NO_QUORUM, "no-quorum") \
	V(VIEW_UNSEEN, "unseen")
#define SIGNING_BLOCKS(V) \
	V(SIGNING_NO_LOG, "no-sign-log") \
	V(SIGNING_RECALLING, "recalling") \
	V(SIGNING_LOG_OLD, "sign-log-old") \
	V(SIGNING_LOG_AHEAD, "sign-log-ahead")
#define DIRECTIONS(V) \
	V(DIRECTION_IN, "in") \
	V(DIRECTION_OUT, "out")
#define RECEIVERS(V) \
	V(RECEIVER_COMMAND, "command") \
	V(RECEIVER_WEBHOOK, "webhook") \
	V(RECEIVER_PING, "ping")
#define QUEUES(V) \
	V(QUEUE_TRANSACTIONS, "transactions") \
	V(QUEUE_BLOCKS, "blocks") \
	V(QUEUE_WRITES, "writes")
#define TX_RESULTS(V) \
	V(TX_RESULT_APPLIED, "applied") \
	V(TX_RESULT_FAILED, "failed") \
	V(TX_RESULT_REFUSED, "refused")
#define CHECKERS(V) \
	V(CHECKER_SELF, "self") \
	V(CHECKER_VOUCH, "vouch")
#define STORAGE_PARTS(V) \
	V(STORAGE_STORE, "store") \
	V(STORAGE_SNAPSHOTS, "snapshots") \
	V(STORAGE_SIGN_LOG, "sign-log")
/* These two in the order of their numbers in the ledger, from 1 on. */
#define STATE_LABELS(V) \
	V(STATE_LABEL_DRAFT, "draft") \
	V(STATE_LABEL_SUBMITTED, "submitted") \
	V(STATE_LABEL_VOTING, "voting") \
	V(STATE_LABEL_PASSED, "passed") \
	V(STATE_LABEL_REJECTED, "rejected") \
	V(STATE_LABEL_CANCELLED, "cancelled") \
	V(STATE_LABEL_EXPIRED, "expired") \
	V(STATE_LABEL_QUEUED, "queued") \
	V(STATE_LABEL_EXECUTED, "executed") \
	V(STATE_LABEL_EXECUTION_FAILED, "execution-failed")
#define DETECTOR_LABELS(V) \
	V(DETECTOR_LABEL_SURGE, "power-surge") \
	V(DETECTOR_LABEL_DORMANT, "dormant-accounts") \
	V(DETECTOR_LABEL_LATE_SWING, "late-swing") \
	V(DETECTOR_LABEL_SYBIL, "sybil-burst") \
	V(DETECTOR_LABEL_FLOODING, "flooding") \
	V(DETECTOR_LABEL_LOOK_ALIKE, "look-alike") \
	V(DETECTOR_LABEL_PAYLOAD, "payload") \
	V(DETECTOR_LABEL_FUNNEL, "delegation-funnel") \
	V(DETECTOR_LABEL_SNIPING, "quorum-sniping") \
	V(DETECTOR_LABEL_REPLAY, "replay") \
	V(DETECTOR_LABEL_MISCONDUCT, "main-chain-misconduct") \
	V(DETECTOR_LABEL_REMOVED, "validator-removed") \
	V(DETECTOR_LABEL_NEEDED, "validator-needed")
#define CHAIN_ALERTS(V) \
	V(CHAIN_ALERT_HELD, "batch-held") \
	V(CHAIN_ALERT_RECOVERY, "recovery-begun") \
	V(CHAIN_ALERT_VAULT, "vault-differs") \
	V(CHAIN_ALERT_KEYS, "keys-stolen") \
	V(CHAIN_ALERT_EXECUTION, "execution-differs")
/* In the order of the listener's classes. */
#define ROUTE_LABELS(V) \
	V(ROUTE_LABEL_FILE, "file") \
	V(ROUTE_LABEL_READ, "read") \
	V(ROUTE_LABEL_SUBMIT, "submit") \
	V(ROUTE_LABEL_SIMULATE, "simulate") \
	V(ROUTE_LABEL_EVENTS, "events") \
	V(ROUTE_LABEL_DIGEST, "digest") \
	V(ROUTE_LABEL_READY, "ready") \
	V(ROUTE_LABEL_METRICS, "metrics")
#define BOUNDS(V) \
	V(BOUND_MIN, "min") \
	V(BOUND_MAX, "max")
#define STATUS_LABELS(V) \
	V(STATUS_LABEL_2XX, "2xx") \
	V(STATUS_LABEL_3XX, "3xx") \
	V(STATUS_LABEL_4XX, "4xx") \
	V(STATUS_LABEL_429, "429") \
	V(STATUS_LABEL_5XX, "5xx")

/* X(symbol, name, values). The labels VERSION, COMMIT, NETWORK and CHAIN have
 * their values in the readings. */
#define FIXED_LABELS(X) \
	X(FAILURE, "reason", VIEW_FAILURES) \
	X(BLOCK, "reason", SIGNING_BLOCKS) \
	X(DIRECTION, "direction", DIRECTIONS) \
	X(QUEUE, "queue", QUEUES) \
	X(RESULT, "result", TX_RESULTS) \
	X(CHECKER, "by", CHECKERS) \
	X(PART, "part", STORAGE_PARTS) \
	X(STATE, "state", STATE_LABELS) \
	X(DETECTOR, "kind", DETECTOR_LABELS) \
	X(CHAIN_ALERT, "kind", CHAIN_ALERTS) \
	X(RECEIVER, "receiver", RECEIVERS) \
	X(ROUTE, "route", ROUTE_LABELS) \
	X(STATUS, "status", STATUS_LABELS) \
	X(BOUND, "bound", BOUNDS)

/* X(symbol, name, kind, unit, label, help) */
#define METRICS(X) \
	/* The process. */ \
	X(BUILD_INFO, "bcai_build_info", GAUGE, NONE, VERSION, \
	  "1, with the version of the program.") \
	X(COMMIT_INFO, "bcai_build_commit_info", GAUGE, NONE, COMMIT, \
	  "1, with the commit of the program. Absent if it is unknown.") \
	X(PROTOCOLS, "bcai_build_protocol_version", GAUGE, NONE, BOUND, \
	  "The lowest and highest protocol version that the program " \
	  "supports.") \
	X(SCHEMAS, "bcai_build_data_schema", GAUGE, NONE, BOUND, \
	  "The lowest and highest data schema that the program supports.") \
	X(NETWORK_INFO, "bcai_network_info", GAUGE, NONE, NETWORK, \
	  "1, with the name of the network.") \
	X(UP_SINCE, "bcai_up_since_timestamp_seconds", GAUGE, TIMESTAMP, NONE, \
	  "When the node started, or last started over.") \
	X(READINGS_AGE, "bcai_readings_age_seconds", GAUGE, SECONDS, NONE, \
	  "How old these values are. Above 2 the node's loop is held up.") \
	X(JOINING, "bcai_joining", GAUGE, FLAG, NONE, \
	  "1 while the node fetches a snapshot. It has no other news then.") \
	X(IS_VALIDATOR, "bcai_is_validator", GAUGE, FLAG, NONE, \
	  "1 if the node's key has a seat and its role is not observer.") \
	X(UPGRADE_NEEDED, "bcai_upgrade_needed", GAUGE, NONE, NONE, \
	  "The network has decided on a protocol that this program lacks: " \
	  "0 no, 1 planned, 2 within 10,000 blocks, 3 within 1,000 or " \
	  "waiting for validators, 4 in force.") \
	X(CLOCK_OFFSET, "bcai_clock_offset_seconds", GAUGE, SECONDS, NONE, \
	  "How far this machine's clock is ahead of the validators' median. " \
	  "Absent while too few tell theirs.") \
	X(CLOCK_ERROR, "bcai_clock_error_seconds", GAUGE, SECONDS, NONE, \
	  "The clock's offset without its sign.") \
	X(DESCRIPTORS, "bcai_file_descriptors", GAUGE, NONE, NONE, \
	  "Open files and sockets.") \
	X(DESCRIPTORS_MAX, "bcai_file_descriptors_max", GAUGE, NONE, NONE, \
	  "How many files and sockets may be open.") \
	X(DESCRIPTORS_USED, "bcai_file_descriptors_used_ratio", GAUGE, RATIO, \
	  NONE, "Open files and sockets, as a share of the limit.") \
	X(MEMORY, "bcai_resident_memory_bytes", GAUGE, BYTES, NONE, \
	  "Memory that the process occupies.") \
	X(PROCESSOR, "bcai_processor_seconds_total", COUNTER, SECONDS, NONE, \
	  "Processor time of all threads.") \
	/* Finality. */ \
	X(HEIGHT, "bcai_finalised_height", GAUGE, NONE, NONE, \
	  "The last final block that is applied and on the disk.") \
	X(LAST_FINALISED, "bcai_last_finalised_timestamp_seconds", GAUGE, \
	  TIMESTAMP, NONE, "The time of the last final block.") \
	X(FINALITY_OVERDUE, "bcai_finality_overdue_seconds", GAUGE, SECONDS, \
	  NONE, "For how long work or the heartbeat has waited for a final " \
	  "block. 0 in an idle network.") \
	X(FINALITY, "bcai_finality_seconds", HISTOGRAM, SECONDS, NONE, \
	  "From a block's time until it is final and on this disk. Without " \
	  "blocks that are caught up on.") \
	X(FINALITY_RECENT, "bcai_finality_recent_seconds", GAUGE, SECONDS, \
	  NONE, "The mean time to finality in the last minute. 0 without a " \
	  "block.") \
	X(EPOCH, "bcai_consensus_epoch", GAUGE, NONE, NONE, \
	  "The running epoch of consensus: one for each set of validators.") \
	X(VIEW, "bcai_consensus_view", GAUGE, NONE, NONE, \
	  "The current view of that epoch.") \
	X(VIEWS_FAILED, "bcai_views_failed_total", COUNTER, NONE, FAILURE, \
	  "Views that a final block passed over.") \
	X(SYNCING, "bcai_syncing", GAUGE, FLAG, NONE, \
	  "1 while the node catches up with its peers.") \
	X(SYNC_BEHIND, "bcai_sync_behind_blocks", GAUGE, NONE, NONE, \
	  "Blocks that peers have and this node has not applied.") \
	/* The validators. */ \
	X(VALIDATORS, "bcai_validators", GAUGE, NONE, NONE, \
	  "Validators of the running epoch.") \
	X(VALIDATORS_WEIGHT, "bcai_validators_weight", GAUGE, NONE, NONE, \
	  "The weight of all validators.") \
	X(QUORUM_WEIGHT, "bcai_quorum_weight", GAUGE, NONE, NONE, \
	  "The weight that a final block needs.") \
	X(ONLINE_WEIGHT, "bcai_online_weight", GAUGE, NONE, NONE, \
	  "The weight of the validators that are linked and vote. " \
	  "Validators only.") \
	X(VALIDATORS_OFFLINE, "bcai_validators_offline", GAUGE, NONE, NONE, \
	  "Other validators that are not linked or do not vote. " \
	  "Validators only.") \
	X(OFFLINE_LONGEST, "bcai_validator_offline_longest_seconds", GAUGE, \
	  SECONDS, NONE, "The longest that one of them has been so without a " \
	  "break. 0 when all are online. Validators only.") \
	X(MAY_FAIL, "bcai_validators_may_fail", GAUGE, NONE, NONE, \
	  "How many of those online may still fail, whichever they are. " \
	  "-1 without a quorum. Validators only.") \
	X(EQUIVOCATIONS, "bcai_equivocations_total", COUNTER, NONE, NONE, \
	  "New proofs that a validator signed what it must not.") \
	X(ROOT_MISMATCHES, "bcai_state_root_mismatches_total", COUNTER, NONE, \
	  NONE, "Checkpoints at which a validator signed another state than " \
	  "this node computed. A node that a quorum contradicts stops.") \
	/* This validator. */ \
	X(OWN_WEIGHT, "bcai_validator_weight", GAUGE, NONE, NONE, \
	  "This validator's weight. Validators only.") \
	X(SIGNING_ENABLED, "bcai_signing_enabled", GAUGE, FLAG, NONE, \
	  "0 while the guard against signing twice refuses. Validators only.") \
	X(SIGNING_BLOCKED, "bcai_signing_blocked", GAUGE, FLAG, BLOCK, \
	  "1 for the reason why the guard refuses. Validators only.") \
	X(SIGNED, "bcai_validator_signed_total", COUNTER, NONE, NONE, \
	  "Final blocks that this validator signed. Validators only.") \
	X(MISSED, "bcai_validator_missed_total", COUNTER, NONE, NONE, \
	  "Final blocks that this validator missed. Validators only.") \
	X(MISSED_CONSECUTIVE, "bcai_validator_missed_consecutive", GAUGE, \
	  NONE, NONE, "Blocks missed since the last one signed. " \
	  "Validators only.") \
	X(MISSED_RECENT, "bcai_validator_missed_recent", GAUGE, NONE, NONE, \
	  "Blocks missed among the last 100. Validators only.") \
	X(LAST_SIGNED, "bcai_validator_last_signed_height", GAUGE, NONE, NONE, \
	  "The last block signed since the start, or 0. Validators only.") \
	X(TURNS_MADE, "bcai_validator_turns_made_total", COUNTER, NONE, NONE, \
	  "Own turns as leader that gave a final block. Validators only.") \
	X(TURNS_FAILED, "bcai_validator_turns_failed_total", COUNTER, NONE, \
	  NONE, "Own turns as leader that gave none. Validators only.") \
	/* Peers and queues. */ \
	X(PEERS_CONNECTED, "bcai_peers_connected", GAUGE, NONE, NONE, \
	  "Peers with a link in either direction.") \
	X(PEERS, "bcai_peers", GAUGE, NONE, DIRECTION, \
	  "Peers that dialled this node, and that it dialled. One may be " \
	  "both.") \
	X(NETWORK_BYTES, "bcai_network_bytes_total", COUNTER, BYTES, \
	  DIRECTION, "Bytes of messages from and to peers.") \
	X(TRANSACTIONS_WAITING, "bcai_transactions_waiting", GAUGE, NONE, \
	  NONE, "Transactions that this node took and that are not final.") \
	X(TRANSACTIONS, "bcai_transactions_total", COUNTER, NONE, RESULT, \
	  "Transactions in the blocks that this node applied.") \
	X(SIGNATURES, "bcai_signatures_total", COUNTER, NONE, CHECKER, \
	  "Transactions in other validators' batches that this node checked " \
	  "itself, and that it took on the word of those who vouched.") \
	X(QUEUE_OLDEST, "bcai_queue_oldest_seconds", GAUGE, SECONDS, QUEUE, \
	  "The age of the oldest transaction that is not final, final block " \
	  "that is not applied, and write that is not on the disk.") \
	/* The disk. */ \
	X(DISK_SYNC, "bcai_disk_sync_seconds", HISTOGRAM, SECONDS, NONE, \
	  "How long a group of writes to store and sign log took.") \
	X(DISK_SYNC_RECENT, "bcai_disk_sync_recent_seconds", GAUGE, SECONDS, \
	  NONE, "The mean time of a group of writes in the last minute.") \
	X(STORAGE, "bcai_storage_bytes", GAUGE, BYTES, PART, \
	  "What the node keeps on its disk. The store is measured every " \
	  "30 s.") \
	X(DISK_FREE, "bcai_disk_free_bytes", GAUGE, BYTES, NONE, \
	  "Room on the disk of the store.") \
	X(DISK_FULL_IN, "bcai_disk_full_in_seconds", GAUGE, SECONDS, NONE, \
	  "Until the store fills its disk, as it has grown. Absent until " \
	  "growth was measured, and when the disk never fills.") \
	X(BACKUP_LAST, "bcai_backup_last_success_timestamp_seconds", GAUGE, \
	  TIMESTAMP, NONE, "When a backup of this node was last written and " \
	  "verified. 0 if never.") \
	X(BACKUP_AGE, "bcai_backup_age_seconds", GAUGE, SECONDS, NONE, \
	  "The age of the last backup. Without one, that of the data " \
	  "directory.") \
	/* Governance. */ \
	X(PROPOSALS, "bcai_governance_proposals", GAUGE, NONE, STATE, \
	  "Proposals in each state.") \
	X(EXECUTIONS_DUE, "bcai_governance_executions_due", GAUGE, NONE, NONE, \
	  "Proposals that passed, whose timelock is over, and that are not " \
	  "executed. Without those that a gateway holds.") \
	X(EXECUTION_OLDEST, "bcai_governance_execution_overdue_seconds", \
	  GAUGE, SECONDS, NONE, \
	  "For how long the oldest of them has been due. 0 without one.") \
	X(DETECTOR_ALERTS, "bcai_detector_alerts_total", COUNTER, NONE, \
	  DETECTOR, "Alerts of the detectors in the blocks that this node " \
	  "applied, if they were less than a day old then.") \
	/* EVM chains. */ \
	X(CHAIN_REACHABLE, "bcai_chain_reachable", GAUGE, FLAG, CHAIN, \
	  "1 if an end point of the chain answers.") \
	X(CHAIN_PROBLEM, "bcai_chain_problem", GAUGE, FLAG, CHAIN, \
	  "1 if the chain answers and something else keeps it from being " \
	  "used, or its vault differs from the ledger.") \
	X(CHAIN_LAG, "bcai_chain_lag_blocks", GAUGE, NONE, CHAIN, \
	  "Final blocks of the chain whose events this node has not read.") \
	X(CHAIN_PAYER_BALANCE, "bcai_chain_payer_balance", GAUGE, COINS, \
	  CHAIN, "The payer's balance in whole coins, as last seen.") \
	X(CHAIN_PAYER_LOW, "bcai_chain_payer_low", GAUGE, FLAG, CHAIN, \
	  "1 if the payer has too few coins for the fees of now.") \
	X(CHAIN_ALERTS, "bcai_chain_alerts_total", COUNTER, NONE, CHAIN_ALERT, \
	  "Alerts of this node about what it saw on any chain.") \
	/* The receivers of `alerts:`. */ \
	X(NOTIFICATIONS, "bcai_notifications_total", COUNTER, NONE, RECEIVER, \
	  "Alerts and pings that this node delivered itself.") \
	X(NOTIFICATIONS_FAILED, "bcai_notifications_failed_total", COUNTER, \
	  NONE, RECEIVER, "Attempts to deliver one that failed.") \
	/* The HTTP listener. */ \
	X(HTTP_REQUESTS, "bcai_http_requests_total", COUNTER, NONE, ROUTE, \
	  "Requests that the HTTP listener answered, by class of route.") \
	X(HTTP_RESPONSES, "bcai_http_responses_total", COUNTER, NONE, STATUS, \
	  "The same requests by status. 4xx is without 429.") \
	X(HTTP_CONNECTIONS, "bcai_http_connections", GAUGE, NONE, NONE, \
	  "Open connections of the HTTP listener.") \
	X(HTTP_CONNECTIONS_MAX, "bcai_http_connections_max", GAUGE, NONE, \
	  NONE, "How many connections the HTTP listener takes.") \
	X(HTTP_STREAMS, "bcai_http_streams", GAUGE, NONE, NONE, \
	  "Open event streams.") \
	X(TLS_EXPIRES_IN, "bcai_tls_certificate_expires_in_seconds", GAUGE, \
	  SECONDS, NONE, "Until the listener's certificate expires. Negative " \
	  "when it has. Absent without TLS.")

#define LABEL_VALUE(symbol, text) symbol,
#define LABEL_VALUES(symbol, name, values) \
	enum { values(LABEL_VALUE) LABEL_##symbol##_COUNT };
FIXED_LABELS(LABEL_VALUES)
#undef LABEL_VALUES
#undef LABEL_VALUE
enum {
	LABEL_NONE_COUNT = 1,
	LABEL_VERSION_COUNT = 1,
	LABEL_COMMIT_COUNT = 1,
	LABEL_NETWORK_COUNT = 1,
	LABEL_CHAIN_COUNT = METRIC_CHAINS_MAX,
};

enum metric_label {
	LABEL_NONE,
	LABEL_VERSION,
	LABEL_COMMIT,
	LABEL_NETWORK,
	LABEL_CHAIN,
#define LABEL_ENUM(symbol, name, values) LABEL_##symbol,
	FIXED_LABELS(LABEL_ENUM)
#undef LABEL_ENUM
};

enum metric {
#define METRIC_ENUM(symbol, ...) METRIC_##symbol,
	METRICS(METRIC_ENUM)
#undef METRIC_ENUM
	METRIC_COUNT
};
/* clang-format on */

enum metric_kind { METRIC_GAUGE, METRIC_COUNTER, METRIC_HISTOGRAM };

enum metric_unit {
	METRIC_UNIT_NONE,
	METRIC_UNIT_FLAG, /* 0 or 1 */
	METRIC_UNIT_RATIO,
	METRIC_UNIT_SECONDS,
	METRIC_UNIT_TIMESTAMP, /* seconds since 1970 */
	METRIC_UNIT_BYTES,
	METRIC_UNIT_COINS,
};

struct metric_info {
	const char *name;
	enum metric_kind kind;
	enum metric_unit unit;
	enum metric_label label;
	size_t series; /* values of its label; 1 without one */
	const char *help;
};

const struct metric_info *metric_info(enum metric m);
/* "gauge", "counter", "histogram". */
const char *metric_kind_name(enum metric_kind kind);
/* "reason"; NULL for LABEL_NONE. */
const char *metric_label_name(enum metric_label label);
/* Of a fixed label; NULL for another one, and behind the last value. */
const char *metric_label_value(enum metric_label label, size_t series);

#endif
