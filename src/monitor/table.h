/* The table of all metrics.
 *
 * The readings, the Prometheus exposition and the reference page are derived
 * from it, and alert rules refer to its rows by symbol. A released metric name
 * never changes its kind or meaning. A metric has at most one label, whose
 * values come from a bounded set. */
#ifndef BCAI_MONITOR_TABLE_H
#define BCAI_MONITOR_TABLE_H

#include <stddef.h>

#define METRIC_CHAINS_MAX     4u
#define METRIC_VALIDATORS_MAX 128U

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
/* The next two lists follow the ledger's numbering, which starts at 1. */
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
	V(STATE_LABEL_EXECUTION_FAILED, "execution-failed") \
	V(STATE_LABEL_COUNTING, "counting") \
	V(STATE_LABEL_DECRYPTING, "decrypting")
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
	V(DETECTOR_LABEL_NEEDED, "validator-needed") \
	V(DETECTOR_LABEL_GROWTH, "membership-growth")
#define CHAIN_ALERTS(V) \
	V(CHAIN_ALERT_HELD, "batch-held") \
	V(CHAIN_ALERT_RECOVERY, "recovery-begun") \
	V(CHAIN_ALERT_VAULT, "vault-differs") \
	V(CHAIN_ALERT_KEYS, "keys-stolen") \
	V(CHAIN_ALERT_EXECUTION, "execution-differs") \
	V(CHAIN_ALERT_FROZEN, "gateway-frozen") \
	V(CHAIN_ALERT_HANDOVER, "handover-begun")
/* In the order of enum control_kind (src/governance/authority/control.h). */
#define CONTROL_LABELS(V) \
	V(CONTROL_LABEL_TWO_THIRDS, "two-thirds-of-weight") \
	V(CONTROL_LABEL_ONE_THIRD, "one-third-of-weight") \
	V(CONTROL_LABEL_VALIDATORS, "validators") \
	V(CONTROL_LABEL_PROTOCOL, "protocol") \
	V(CONTROL_LABEL_RULES, "voting-rules") \
	V(CONTROL_LABEL_COUNCIL, "council") \
	V(CONTROL_LABEL_REGISTRARS, "registrars") \
	V(CONTROL_LABEL_TRUSTEES, "trustees")
/* In the order of enum route_class (src/http/server.h). */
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

/* X(symbol, name, values). The labels VERSION, COMMIT, NETWORK, CHAIN and
 * VALIDATOR have their values in the readings. */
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
	X(CONTROL, "kind", CONTROL_LABELS) \
	X(RECEIVER, "receiver", RECEIVERS) \
	X(ROUTE, "route", ROUTE_LABELS) \
	X(STATUS, "status", STATUS_LABELS) \
	X(BOUND, "bound", BOUNDS)

/* X(symbol, name, kind, unit, label, help) */
#define METRICS(X) \
	/* The process. */ \
	X(BUILD_INFO, "bcai_build_info", GAUGE, NONE, VERSION, \
	  "Always 1. The label is the release version of the program.") \
	X(COMMIT_INFO, "bcai_build_commit_info", GAUGE, NONE, COMMIT, \
	  "Always 1. The label is the commit that the program was built " \
	  "from. Absent if the commit is unknown.") \
	X(PROTOCOLS, "bcai_build_protocol_version", GAUGE, NONE, BOUND, \
	  "The lowest and highest protocol version that the program " \
	  "supports.") \
	X(SCHEMAS, "bcai_build_data_schema", GAUGE, NONE, BOUND, \
	  "The lowest and highest data schema that the program supports.") \
	X(NETWORK_INFO, "bcai_network_info", GAUGE, NONE, NETWORK, \
	  "Always 1. The label is the network name.") \
	X(UP_SINCE, "bcai_up_since_timestamp_seconds", GAUGE, TIMESTAMP, NONE, \
	  "Time at which the node started or last restarted internally.") \
	X(READINGS_AGE, "bcai_readings_age_seconds", GAUGE, SECONDS, NONE, \
	  "Age of these metric values. A value above 2 means that the " \
	  "node's event loop is stalled.") \
	X(JOINING, "bcai_joining", GAUGE, FLAG, NONE, \
	  "1 while the node downloads a state snapshot. Only the build " \
	  "metrics are also exported during that time.") \
	X(IS_VALIDATOR, "bcai_is_validator", GAUGE, FLAG, NONE, \
	  "1 if the node's key is in the validator set and its role is not " \
	  "observer.") \
	X(UPGRADE_NEEDED, "bcai_upgrade_needed", GAUGE, NONE, NONE, \
	  "Whether the network has adopted a protocol version that this " \
	  "release does not support: 0 no, 1 scheduled, 2 within 10,000 " \
	  "blocks, 3 within 1,000 blocks or waiting for validators, 4 " \
	  "active.") \
	X(CLOCK_OFFSET, "bcai_clock_offset_seconds", GAUGE, SECONDS, NONE, \
	  "How far this machine's clock is ahead of the validators' median. " \
	  "Absent while too few validators have reported their time.") \
	X(CLOCK_ERROR, "bcai_clock_error_seconds", GAUGE, SECONDS, NONE, \
	  "Absolute value of the clock offset.") \
	X(DESCRIPTORS, "bcai_file_descriptors", GAUGE, NONE, NONE, \
	  "Number of open file descriptors, including sockets.") \
	X(DESCRIPTORS_MAX, "bcai_file_descriptors_max", GAUGE, NONE, NONE, \
	  "Maximum number of open file descriptors.") \
	X(DESCRIPTORS_USED, "bcai_file_descriptors_used_ratio", GAUGE, RATIO, \
	  NONE, \
	  "Open file descriptors as a fraction of the limit.") \
	X(MEMORY, "bcai_resident_memory_bytes", GAUGE, BYTES, NONE, \
	  "Resident memory of the process.") \
	X(PROCESSOR, "bcai_processor_seconds_total", COUNTER, SECONDS, NONE, \
	  "CPU time used by all threads.") \
	X(LOG_DROPPED, "bcai_log_lines_dropped_total", COUNTER, NONE, NONE, \
	  "Log lines that were dropped because the log's reader or file did " \
	  "not accept them.") \
	/* Finality. */ \
	X(HEIGHT, "bcai_finalised_height", GAUGE, NONE, NONE, \
	  "Height of the last finalised block that is applied and written " \
	  "to disk.") \
	X(LAST_FINALISED, "bcai_last_finalised_timestamp_seconds", GAUGE, \
	  TIMESTAMP, NONE, \
	  "Timestamp of the last finalised block.") \
	X(FINALITY_OVERDUE, "bcai_finality_overdue_seconds", GAUGE, SECONDS, \
	  NONE, \
	  "How long pending work or a due heartbeat has been waiting for a " \
	  "finalised block. 0 in an idle network.") \
	X(FINALITY, "bcai_finality_seconds", HISTOGRAM, SECONDS, NONE, \
	  "Time from a block's timestamp until it is finalised and written " \
	  "to this node's disk. Excludes blocks fetched while catching up.") \
	X(FINALITY_RECENT, "bcai_finality_recent_seconds", GAUGE, SECONDS, \
	  NONE, \
	  "Mean time to finality over the last minute. 0 if there was no " \
	  "block.") \
	X(EPOCH, "bcai_consensus_epoch", GAUGE, NONE, NONE, \
	  "Current consensus epoch. Each validator set has its own epoch.") \
	X(VIEW, "bcai_consensus_view", GAUGE, NONE, NONE, \
	  "Current view of the consensus epoch.") \
	X(VIEWS_FAILED, "bcai_views_failed_total", COUNTER, NONE, FAILURE, \
	  "Views that were skipped by a later finalised block.") \
	X(READY, "bcai_ready", GAUGE, FLAG, NONE, \
	  "1 if the node is in sync and the network finalises blocks, as " \
	  "`bcai-gov ready` reports it.") \
	X(CHECKS_FAILING, "bcai_health_uncovered_failures", GAUGE, NONE, NONE, \
	  "Number of failing rows of `bcai-gov health` for which no more " \
	  "specific alert is pending or firing on the node.") \
	X(SYNCING, "bcai_syncing", GAUGE, FLAG, NONE, \
	  "1 while the node is catching up with its peers.") \
	X(SYNC_BEHIND, "bcai_sync_behind_blocks", GAUGE, NONE, NONE, \
	  "Number of blocks that peers have and this node has not applied " \
	  "yet.") \
	/* The validators. */ \
	X(VALIDATORS, "bcai_validators", GAUGE, NONE, NONE, \
	  "Number of validators in the current consensus epoch.") \
	X(VALIDATORS_WEIGHT, "bcai_validators_weight", GAUGE, NONE, NONE, \
	  "Total weight of the validator set.") \
	X(QUORUM_WEIGHT, "bcai_quorum_weight", GAUGE, NONE, NONE, \
	  "Validator weight needed to finalise a block.") \
	X(ONLINE_WEIGHT, "bcai_online_weight", GAUGE, NONE, NONE, \
	  "Total weight of the validators that are connected and voting. Validators only.") \
	X(VALIDATORS_OFFLINE, "bcai_validators_offline", GAUGE, NONE, NONE, \
	  "Number of other validators that are disconnected or not voting. " \
	  "Validators only.") \
	X(OFFLINE_LONGEST, "bcai_validator_offline_longest_seconds", GAUGE, \
	  SECONDS, NONE, \
	  "Longest time for which another validator has been continuously " \
	  "offline. 0 if all are online. Validators only.") \
	X(MAY_FAIL, "bcai_validators_may_fail", GAUGE, NONE, NONE, \
	  "Number of further validator failures that the network can " \
	  "tolerate, whichever validators fail. -1 if there is no quorum. " \
	  "Validators only.") \
	X(AVAILABILITY, "bcai_validator_availability_ratio", GAUGE, RATIO, \
	  VALIDATOR, \
	  "Share of the last 30 days in which each current validator filled " \
	  "its turns as leader, without halts and missing blocks. Updated " \
	  "every minute; absent until the node has read its blocks.") \
	X(AVAILABILITY_HALTED, "bcai_availability_halted_seconds", GAUGE, \
	  SECONDS, NONE, \
	  "Time of the last 30 days that availability leaves out because the " \
	  "network was halted.") \
	X(AVAILABILITY_MISSING, "bcai_availability_missing_seconds", GAUGE, \
	  SECONDS, NONE, \
	  "Time of the last 30 days that availability leaves out because " \
	  "this node does not have the blocks.") \
	X(EQUIVOCATIONS, "bcai_equivocations_total", COUNTER, NONE, NONE, \
	  "New pieces of evidence that a validator signed conflicting or " \
	  "false messages.") \
	X(ROOT_MISMATCHES, "bcai_state_root_mismatches_total", COUNTER, NONE, \
	  NONE, \
	  "Checkpoints at which a validator signed a state root that " \
	  "differs from this node's. A node exits if a quorum contradicts " \
	  "it.") \
	/* This validator. */ \
	X(OWN_WEIGHT, "bcai_validator_weight", GAUGE, NONE, NONE, \
	  "Weight of this validator. Validators only.") \
	X(SIGNING_ENABLED, "bcai_signing_enabled", GAUGE, FLAG, NONE, \
	  "0 while double-sign protection prevents signing, otherwise 1. " \
	  "Validators only.") \
	X(SIGNING_BLOCKED, "bcai_signing_blocked", GAUGE, FLAG, BLOCK, \
	  "1 for the reason why double-sign protection prevents signing. " \
	  "Validators only.") \
	X(SIGNED, "bcai_validator_signed_total", COUNTER, NONE, NONE, \
	  "Finalised blocks that this validator signed. Validators only.") \
	X(MISSED, "bcai_validator_missed_total", COUNTER, NONE, NONE, \
	  "Finalised blocks that this validator missed. Validators only.") \
	X(MISSED_CONSECUTIVE, "bcai_validator_missed_consecutive", GAUGE, \
	  NONE, NONE, \
	  "Number of blocks missed since the last signed block. Validators " \
	  "only.") \
	X(MISSED_RECENT, "bcai_validator_missed_recent", GAUGE, NONE, NONE, \
	  "Number of blocks missed among the last 100. Validators only.") \
	X(LAST_SIGNED, "bcai_validator_last_signed_height", GAUGE, NONE, NONE, \
	  "Height of the last block signed since the node started, or 0. " \
	  "Validators only.") \
	X(TURNS_MADE, "bcai_validator_turns_made_total", COUNTER, NONE, NONE, \
	  "Leader slots of this validator that produced a finalised block. " \
	  "Validators only.") \
	X(TURNS_FAILED, "bcai_validator_turns_failed_total", COUNTER, NONE, \
	  NONE, \
	  "Leader slots of this validator that produced no finalised block. " \
	  "Validators only.") \
	/* Peers and queues. */ \
	X(PEERS_CONNECTED, "bcai_peers_connected", GAUGE, NONE, NONE, \
	  "Number of peers connected in either direction.") \
	X(CUT_OFF, "bcai_cut_off", GAUGE, FLAG, NONE, \
	  "1 if this node cannot determine the state of the network: it has " \
	  "no peer and is not a quorum on its own, or it is an observer that " \
	  "reaches no validator, directly or through its peers.") \
	X(DUPLICATE_KEY, "bcai_duplicate_key", GAUGE, FLAG, NONE, \
	  "1 if another process has proven within the last 10 s that it runs " \
	  "with this node's key.") \
	X(PEERS, "bcai_peers", GAUGE, NONE, DIRECTION, \
	  "Number of peers with an inbound or an outbound connection. A " \
	  "peer can have both.") \
	X(NETWORK_BYTES, "bcai_network_bytes_total", COUNTER, BYTES, \
	  DIRECTION, \
	  "Bytes of messages received from and sent to peers.") \
	X(TRANSACTIONS_WAITING, "bcai_transactions_waiting", GAUGE, NONE, \
	  NONE, \
	  "Number of transactions in the mempool: accepted by this node but " \
	  "not finalised yet.") \
	X(TRANSACTIONS, "bcai_transactions_total", COUNTER, NONE, RESULT, \
	  "Transactions in the blocks that this node applied.") \
	X(SIGNATURES, "bcai_signatures_total", COUNTER, NONE, CHECKER, \
	  "Transactions in other validators' batches whose signatures this " \
	  "node verified (self). The value for vouch is always 0, and exists " \
	  "for compatibility.") \
	X(QUEUE_OLDEST, "bcai_queue_oldest_seconds", GAUGE, SECONDS, QUEUE, \
	  "Age of the oldest item in each queue: transactions not yet " \
	  "finalised, finalised blocks not yet applied, and writes not yet " \
	  "on disk.") \
	/* The disk. */ \
	X(DISK_SYNC, "bcai_disk_sync_seconds", HISTOGRAM, SECONDS, NONE, \
	  "Duration of each group of writes to the store and the sign log.") \
	X(DISK_SYNC_RECENT, "bcai_disk_sync_recent_seconds", GAUGE, SECONDS, \
	  NONE, \
	  "Mean duration of a group of writes over the last minute.") \
	X(STORAGE, "bcai_storage_bytes", GAUGE, BYTES, PART, \
	  "Disk space used by the node. The store is measured every 30 s.") \
	X(DISK_FREE, "bcai_disk_free_bytes", GAUGE, BYTES, NONE, \
	  "Free space on the disk that contains the store.") \
	X(DISK_FULL_IN, "bcai_disk_full_in_seconds", GAUGE, SECONDS, NONE, \
	  "Estimated time until the store fills its disk at the measured " \
	  "growth rate. Absent until growth has been measured, and if the " \
	  "disk will never fill.") \
	X(SNAPSHOT_CHUNKS, "bcai_snapshot_chunks", GAUGE, NONE, NONE, \
	  "Number of chunks in the node's newest state snapshot. A snapshot " \
	  "can have at most 540,000. Absent if the node has no snapshot.") \
	X(BACKUP_LAST, "bcai_backup_last_success_timestamp_seconds", GAUGE, \
	  TIMESTAMP, NONE, \
	  "Time at which a backup of this node was last written and " \
	  "verified. 0 if there has been no backup.") \
	X(BACKUP_AGE, "bcai_backup_age_seconds", GAUGE, SECONDS, NONE, \
	  "Age of the last backup, or of the data directory if there has " \
	  "been no backup.") \
	/* Governance. */ \
	X(PROPOSALS, "bcai_governance_proposals", GAUGE, NONE, STATE, \
	  "Number of proposals in each state.") \
	X(EXECUTIONS_DUE, "bcai_governance_executions_due", GAUGE, NONE, NONE, \
	  "Number of passed proposals whose timelock has ended but that " \
	  "have not been executed. Excludes proposals that a gateway is " \
	  "delaying.") \
	X(EXECUTION_OLDEST, "bcai_governance_execution_overdue_seconds", \
	  GAUGE, SECONDS, NONE, \
	  "How long the oldest unexecuted proposal has been due. 0 if no " \
	  "proposal is due.") \
	X(DECISIONS_FAILED, "bcai_governance_decisions_failed_total", COUNTER, \
	  NONE, NONE, \
	  "Passed proposals whose execution failed permanently, or that " \
	  "expired on their chain. Includes blocks of the last 30 days that " \
	  "the node missed while it was off.") \
	X(ELECTIONS_DOUBTFUL, "bcai_governance_elections_doubtful", GAUGE, \
	  NONE, NONE, \
	  "Number of queued elections that were counted under protocol " \
	  "version 9 and may have a winner with little support.") \
	X(CONTROL_PROPOSED, "bcai_governance_control_proposed", GAUGE, NONE, \
	  CONTROL, \
	  "Number of undecided proposals that change the control of the " \
	  "network, by their most serious change. Absent until the node has " \
	  "caught up.") \
	X(CONTROL_PASSED, "bcai_governance_control_passed", GAUGE, NONE, \
	  CONTROL, \
	  "Number of such proposals that have passed and wait for their " \
	  "execution, or whose execution the node saw in the last hour.") \
	X(TRUSTEE_DUTIES, "bcai_trustee_duties", GAUGE, NONE, NONE, \
	  "Number of running hidden votes that need a seed of this node.") \
	X(TRUSTEE_SEEDS_MISSING, "bcai_trustee_seeds_missing", GAUGE, NONE, \
	  NONE, \
	  "Number of those votes for which this node cannot write or read " \
	  "its seed, or has the wrong seed.") \
	X(TRUSTEE_AWAITED, "bcai_trustee_awaited_seconds", GAUGE, SECONDS, \
	  NONE, \
	  "Longest time for which this node has seen a hidden vote wait for " \
	  "a trustee in its current phase or turn, less the time to prove " \
	  "a turn. 0 if no trustee is awaited.") \
	X(TRUSTEES_BARRED, "bcai_trustees_barred_total", COUNTER, NONE, NONE, \
	  "Trustees that were barred for a false message, in the blocks " \
	  "that this node applied within a day of their time.") \
	X(VOTES_WITHOUT_SPARE, "bcai_hidden_votes_without_spare", GAUGE, \
	  NONE, NONE, \
	  "Number of running hidden votes that have an unavailable trustee " \
	  "and cannot spare another.") \
	X(ADMISSIONS, "bcai_governance_admissions_total", COUNTER, NONE, NONE, \
	  "Executed acts of the registrars that invite members or give a " \
	  "member a new link, in the blocks that this node applied " \
	  "while the network had several validators.") \
	X(DETECTOR_ALERTS, "bcai_detector_alerts_total", COUNTER, NONE, \
	  DETECTOR, \
	  "Detector alerts in the blocks that this node applied. Excludes " \
	  "alerts that were a day old or older when applied.") \
	/* Voting power from a token. */ \
	X(POWER_HOLDERS, "bcai_power_holders", GAUGE, NONE, NONE, \
	  "Number of token holders with an account. Like all metrics of " \
	  "`bcai_power`, it is absent on a network without a token.") \
	X(POWER_OUTAGE, "bcai_power_outage", GAUGE, FLAG, NONE, \
	  "1 while open votes are extended because the validators cannot " \
	  "read the token.") \
	X(POWER_READING_AGE, "bcai_power_reading_age_seconds", GAUGE, SECONDS, \
	  NONE, \
	  "Age of the EVM block of the newest reading. Absent before the " \
	  "first reading.") \
	X(POWER_CALLS, "bcai_power_calls_total", COUNTER, NONE, NONE, \
	  "RPC calls for readings, voting power and wallet signatures.") \
	X(POWER_LIMITED, "bcai_power_limited_total", COUNTER, NONE, NONE, \
	  "Requests for voting power that this validator refused because an " \
	  "allowance was spent.") \
	X(POWER_DISPUTES, "bcai_power_disputes_total", COUNTER, NONE, NONE, \
	  "Readings and entries of other validators that this validator " \
	  "found to be false.") \
	/* EVM chains. */ \
	X(CHAIN_REACHABLE, "bcai_chain_reachable", GAUGE, FLAG, CHAIN, \
	  "1 if at least one RPC endpoint of the chain responds.") \
	X(CHAIN_PROBLEM, "bcai_chain_problem", GAUGE, FLAG, CHAIN, \
	  "1 if the chain is reachable but unusable for another reason, if " \
	  "its vault does not match the ledger, or if a closed treasury or " \
	  "gateway is still a module of a Safe.") \
	X(CHAIN_KEYS_STOLEN, "bcai_chain_keys_stolen", GAUGE, FLAG, CHAIN, \
	  "1 while keys that signed a message which the network did not " \
	  "certify can still control the gateway. Instead of 0, it is " \
	  "absent on a node that does not read the gateway's events.") \
	X(CHAIN_FROZEN, "bcai_chain_frozen", GAUGE, FLAG, CHAIN, \
	  "1 while the guards have frozen the gateway.") \
	X(CHAIN_DELAYED, "bcai_chain_delayed_batches", GAUGE, NONE, CHAIN, \
	  "Number of chain batches that the gateway is delaying.") \
	X(CHAIN_FAILING, "bcai_chain_failing_decisions", GAUGE, NONE, CHAIN, \
	  "Number of passed decisions whose last simulation on the chain " \
	  "failed. Absent on an observer.") \
	X(CHAIN_DEPOSITS_UNSAFE, "bcai_chain_deposits_unsafe", GAUGE, FLAG, \
	  CHAIN, \
	  "1 while a deposit into the main chain's vault would be unsafe. " \
	  "Instead of 0, it is absent until the node has verified the vault.") \
	X(ANCHOR_AGE, "bcai_anchor_age_seconds", GAUGE, SECONDS, NONE, \
	  "Age of the newest anchor on the main chain that matches this " \
	  "node's history. Absent without an anchor or an RPC endpoint.") \
	X(ANCHOR_CONTRADICTED, "bcai_anchor_contradicted", GAUGE, FLAG, NONE, \
	  "1 while this node's history contradicts an anchor on the main " \
	  "chain, unless a recorded gap or dropAnchor acknowledges that. " \
	  "Instead of 0, it is absent until all anchors are compared.") \
	X(ANCHOR_OVERDUE, "bcai_anchor_overdue", GAUGE, FLAG, NONE, \
	  "1 while the gateway lacks an anchor that the ledger made more " \
	  "than an hour ago.") \
	X(CHAIN_LAG, "bcai_chain_lag_blocks", GAUGE, NONE, CHAIN, \
	  "Number of finalised blocks of the chain whose events this node " \
	  "has not read yet.") \
	X(CHAIN_HEAD_AGE, "bcai_chain_head_age_seconds", GAUGE, SECONDS, \
	  CHAIN, \
	  "Age of the latest block of the best RPC endpoint at its last " \
	  "poll. Absent while no endpoint responds.") \
	X(CHAIN_ENDPOINTS_STALE, "bcai_chain_endpoints_stale", GAUGE, NONE, \
	  CHAIN, \
	  "Number of RPC endpoints that have stalled, disagree with a " \
	  "current endpoint, or failed their last poll. Absent while no " \
	  "endpoint responds.") \
	X(CHAIN_PAYER_BALANCE, "bcai_chain_payer_balance", GAUGE, COINS, \
	  CHAIN, \
	  "Last observed balance of the payer account, in whole coins.") \
	X(CHAIN_PAYER_LOW, "bcai_chain_payer_low", GAUGE, FLAG, CHAIN, \
	  "1 if the payer's balance is too low for the current fees.") \
	X(HARDWARE_KEY_FAILING, "bcai_hardware_key_failing", GAUGE, FLAG, NONE, \
	  "1 while the PKCS#11 token of the node key or of a needed chain " \
	  "key cannot sign. " \
	  "Absent without such a token, and until its first result.") \
	X(CHAIN_ALERTS, "bcai_chain_alerts_total", COUNTER, NONE, CHAIN_ALERT, \
	  "Alerts that this node raised about events on any EVM chain.") \
	/* The receivers of `alerts:`. */ \
	X(NOTIFICATIONS, "bcai_notifications_total", COUNTER, NONE, RECEIVER, \
	  "Notifications and pings that this node delivered.") \
	X(NOTIFICATIONS_FAILED, "bcai_notifications_failed_total", COUNTER, \
	  NONE, RECEIVER, \
	  "Failed attempts to deliver a notification or a ping.") \
	/* The HTTP listener. */ \
	X(HTTP_REQUESTS, "bcai_http_requests_total", COUNTER, NONE, ROUTE, \
	  "HTTP requests served, by route class.") \
	X(HTTP_RESPONSES, "bcai_http_responses_total", COUNTER, NONE, STATUS, \
	  "HTTP responses, by status. 4xx excludes 429.") \
	X(HTTP_CONNECTIONS, "bcai_http_connections", GAUGE, NONE, NONE, \
	  "Number of open connections to the HTTP listener.") \
	X(HTTP_CONNECTIONS_MAX, "bcai_http_connections_max", GAUGE, NONE, \
	  NONE, \
	  "Maximum number of connections that the HTTP listener accepts.") \
	X(HTTP_STREAMS, "bcai_http_streams", GAUGE, NONE, NONE, \
	  "Number of open event streams.") \
	X(TLS_EXPIRES_IN, "bcai_tls_certificate_expires_in_seconds", GAUGE, \
	  SECONDS, NONE, \
	  "Time until the HTTP listener's TLS certificate expires. Negative " \
	  "if it has expired. Absent without TLS.") \
	/* Lasting delays. */ \
	X(SIGNING_RECENT, "bcai_signing_recent_seconds", GAUGE, SECONDS, NONE, \
	  "Mean time that the token of the node key took for a signature in " \
	  "the last minute. 0 if it made none, or if the key is in a file.") \
	X(CONSENSUS_DELTA, "bcai_consensus_delta_seconds", GAUGE, SECONDS, \
	  NONE, \
	  "Message delay from which the consensus timeouts derive now. It " \
	  "exceeds consensus.delta_ms while votes are slow or views fail.") \
	X(HALTS_RECENT, "bcai_halts_recent", GAUGE, NONE, NONE, \
	  "Halts that extended deadlines in the last hour, up to 16. Counts " \
	  "only blocks that this node has applied since its start.")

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
	LABEL_VALIDATOR_COUNT = METRIC_VALIDATORS_MAX,
};

enum metric_label {
	LABEL_NONE,
	LABEL_VERSION,
	LABEL_COMMIT,
	LABEL_NETWORK,
	LABEL_CHAIN,
	LABEL_VALIDATOR,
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
	size_t series; /* number of label values; 1 without a label */
	const char *help;
};

const struct metric_info *metric_info(enum metric m);
/* "gauge", "counter", "histogram". */
const char *metric_kind_name(enum metric_kind kind);
/* Returns the label's name, such as "reason", or NULL for LABEL_NONE. */
const char *metric_label_name(enum metric_label label);
/* Returns a value of a fixed label. Returns NULL for any other label, or if
 * `series` is out of range. */
const char *metric_label_value(enum metric_label label, size_t series);

#endif
