#include "monitor/rules.h"

#include "base/assert.h"
#include "base/span.h"

#include <stdio.h>
#include <string.h>

#define MINUTE 60
#define HOUR   (60 * MINUTE)
#define DAY    (24 * HOUR)
#define MIB    (1024.0 * 1024.0)

/* NetworkHalted is suppressed when a node lags by more blocks than this, so
 * NodeBehind must use the same threshold. */
#define BLOCKS_ON_THE_WAY 2

/* clang-format off */
static const struct rule RULES[RULE_COUNT] = {
[RULE_NETWORK_HALTED] = {
	"NetworkHalted", SEVERITY_CRITICAL, .is_public = true,
	.when = {METRIC_FINALITY_OVERDUE, TEST_WAITED, 30},
	.unless = {METRIC_SYNC_BEHIND, TEST_ABOVE, BLOCKS_ON_THE_WAY},
	.yields_to = &RULES[RULE_NODE_CUT_OFF],
	.for_s = 5,
	.summary = "The next finalised block is overdue by {value}.",
	.voters = "No ballot can be finalised, and no voting period starts or "
		"ends. Finalised data is not lost.",
	.command = "bcai-gov health",
	.then = "The `quorum` row names the validators that do not take part, with the reason for each. If the `synced` row reports that the sign log is ahead of the data, see [The sign log is ahead of the data](operations/recovery.md#the-sign-log-is-ahead-of-the-data). Otherwise the network resumes automatically once validators with more than two thirds of the weight are running and connected to each other. Do not delete any data or sign log to restart it, and do not start a second copy of a validator.",
	.wake = "Page the operators of the missing validators immediately.",
},
[RULE_QUORUM_AT_RISK] = {
	"QuorumAtRisk", SEVERITY_CRITICAL, .is_public = true,
	.needs_validator = true,
	.when = {METRIC_OFFLINE_LONGEST, TEST_WAITED, 30},
	.unless = {METRIC_MAY_FAIL, TEST_ABOVE, 0},
	.yields_to = &RULES[RULE_NODE_ISOLATED],
	.for_s = 5,
	.summary = "A validator has been offline for {value}, and the network "
		"cannot tolerate another failure or has already lost its "
		"quorum.",
	.voters = "Voters are not affected while a quorum remains, but one "
		"more validator failure can stop all voting.",
	.command = "bcai-gov validators",
	.then = "Contact the operator of each offline validator. A validator "
		"that is connected but does not vote counts as offline. Do "
		"not restart or upgrade any other validator until `bcai-gov "
		"validator can-stop` succeeds on it.",
	.wake = "Page the operator of the offline validator immediately.",
},
[RULE_VALIDATOR_DOWN] = {
	"ValidatorDown", SEVERITY_WARNING, .is_public = true,
	.needs_validator = true,
	.when = {METRIC_OFFLINE_LONGEST, TEST_WAITED, 30},
	.yields_to = &RULES[RULE_QUORUM_AT_RISK],
	.for_s = 5,
	.summary = "A validator has been offline for {value}.",
	.voters = "Ballots take slightly longer whenever the offline "
		"validator is the leader. The network can still tolerate "
		"another failure.",
	.command = "bcai-gov validators",
	.then = "Contact the validator's operator. If only this node reports "
		"it as offline, `bcai-gov peers` shows why the connection "
		"fails. Absence does not remove a validator from the "
		"validator set, so one that is permanently gone must be voted "
		"out.",
	.wake = "Page only if QuorumAtRisk follows.",
},
[RULE_FINALITY_SLOW] = {
	"FinalitySlow", SEVERITY_WARNING, .is_public = true,
	.when = {METRIC_FINALITY_RECENT, TEST_ABOVE, 2},
	.unless = {METRIC_CLOCK_ERROR, TEST_ABOVE, 1},
	.for_s = 10 * MINUTE,
	.summary = "Blocks take {value} on average to be finalised.",
	.voters = "Voters wait several seconds for a ballot to be confirmed.",
	.command = "bcai-gov peers",
	.then = "Check for slow network links and overloaded machines. If "
		"every node reports this alert, more than a third of the "
		"validators are slow. If only this node reports it, the cause "
		"is this machine or its network link, or its disk if DiskSlow "
		"is also firing.",
	.wake = "Page only if an important vote is about to end.",
},
[RULE_DOUBLE_SIGN] = {
	"DoubleSign", SEVERITY_CRITICAL, .is_public = true,
	.when = {METRIC_EQUIVOCATIONS, TEST_GREW, HOUR},
	.summary = "There is new evidence that a validator signed conflicting "
		"or false messages.",
	.voters = "Results remain safe as long as the misbehaving validators have less than a third of the weight. The validator is removed from the validator set once the others can continue without it.",
	.command = "bcai-gov evidence",
	.then = "The validator's key is running on two machines, is running "
		"from an old copy of its data directory, or was stolen. "
		"Evidence of the kind `false_vouch` can only come from a "
		"stolen key or a modified program. The validator's operator "
		"must stop every process that has the key. See [Removal for "
		"double "
		"signing](operations/recovery.md#removal-for-double-signing).",
	.wake = "Page the operator of the validator named in the evidence "
		"immediately.",
},
[RULE_STATE_DIFFERS] = {
	"StateDiffers", SEVERITY_CRITICAL, .is_public = true,
	.when = {METRIC_ROOT_MISMATCHES, TEST_GREW, HOUR},
	.summary = "A validator signed a state root that differs from the one "
		"this node computed.",
	.voters = "One of the two nodes has computed a wrong state. Any state "
		"that a quorum has certified remains valid.",
	.command = "bcai-gov checkpoint",
	.then = "Compare the state root and its signers with other operators. "
		"A node whose state contradicts a quorum exits with code 21. "
		"On that node only, save the `db` directory for the "
		"maintainers and follow the procedure for [a lost "
		"database](operations/recovery.md#lost-database). Do not "
		"change its `keys` directory or any other node.",
	.wake = "Page immediately. If more than one node differs, also "
		"contact a maintainer.",
},
[RULE_DUPLICATE_KEY] = {
	"DuplicateKey", SEVERITY_CRITICAL,
	.when = {METRIC_DUPLICATE_KEY, TEST_ABOVE, 0},
	.summary = "Another process uses this node's key.",
	.voters = "Peers accept only one of the two processes, so ballots that "
		"are sent to the other are not finalised. A validator is "
		"removed from the validator set if both processes sign.",
	.command = "bcai-gov health",
	.then = "The `identity` row shows the address of the other process. "
		"Stop the process that is the copy, and make sure that it "
		"does not start again. Do not give it a sign log. If both "
		"processes can sign, one of them exits automatically. If "
		"nobody has made a copy, the key was stolen.",
	.wake = "Page immediately.",
},
[RULE_NODE_ISOLATED] = {
	"NodeIsolated", SEVERITY_CRITICAL,
	.when = {METRIC_PEERS_CONNECTED, TEST_BELOW, 1},
	.unless = {METRIC_MAY_FAIL, TEST_ABOVE, -1},
	.yields_to = &RULES[RULE_DUPLICATE_KEY],
	.for_s = 30,
	.summary = "This node is not connected to any peer.",
	.voters = "Users of this node see outdated results, and their ballots "
		"are delayed. This node cannot determine the state of the "
		"network.",
	.command = "bcai-gov peers",
	.then = "Each row shows why the connection to that peer fails. Check "
		"this machine's network link, firewall and DNS. Then ask the "
		"other operators whether their nodes are running. The only "
		"validator of a network needs no peers; there, this alert "
		"means that the node cannot sign, as for SigningRefused.",
	.wake = "Page immediately if the node is a validator or the only node "
		"that voters use.",
},
[RULE_NODE_CUT_OFF] = {
	"NodeCutOff", SEVERITY_CRITICAL,
	.when = {METRIC_CUT_OFF, TEST_ABOVE, 0},
	.yields_to = &RULES[RULE_NODE_ISOLATED],
	.for_s = 30,
	.summary = "This observer follows no validator, directly or through "
		"its peers. It is cut off, has abandoned blocks, or all "
		"validators are down.",
	.voters = "Users of this node may see outdated results, and their "
		"ballots are delayed. This node cannot determine the state of "
		"the network.",
	.command = "bcai-gov peers",
	.then = "Each row shows why the connection to that peer fails. Ask a "
		"validator's operator whether the network is finalising "
		"blocks. If it is, restore the connection. Validators with "
		"`strangers: refuse` must admit an observer with `peer add` or "
		"in `bootstrap`, so have at least two of them do that. If the "
		"row `history` of `health` fails, follow that row. If all "
		"validators are down, continue with "
		"[NetworkHalted](#networkhalted).",
	.wake = "Page immediately if this is the only node that voters use, "
		"or if no validator is known to be running.",
},
[RULE_NODE_BEHIND] = {
	"NodeBehind", SEVERITY_WARNING,
	.when = {METRIC_SYNC_BEHIND, TEST_ABOVE, BLOCKS_ON_THE_WAY},
	.for_s = 5 * MINUTE,
	.summary = "This node is {value} blocks behind its peers.",
	.voters = "This node shows outdated results. If it is a validator, it "
		"does not vote until it has caught up.",
	.command = "bcai-gov status",
	.then = "If the gap is shrinking, wait. If no peer still stores the "
		"next block, see [Rejoin after a long "
		"outage](operations/recovery.md#rejoin-after-a-long-outage).",
	.wake = "Page only if other nodes report QuorumAtRisk.",
},
[RULE_SIGNING_REFUSED] = {
	"SigningRefused", SEVERITY_CRITICAL,
	.needs_validator = true,
	.when = {METRIC_SIGNING_ENABLED, TEST_BELOW, 1},
	.yields_to = &RULES[RULE_NODE_ISOLATED],
	.for_s = MINUTE,
	.summary = "This validator is not signing because it cannot rule out "
		"double signing.",
	.voters = "The network has one working validator fewer.",
	.command = "bcai-gov health",
	.then = "If DuplicateKey is also firing, follow only that alert. "
		"The `signing` row shows the reason. After a restore from a "
		"backup, the node waits for the validators listed in that "
		"row, unless [the sign log is ahead of the "
		"data](operations/recovery.md"
		"#the-sign-log-is-ahead-of-the-data). "
		"Do not delete the sign log to end the wait; if a peer is "
		"gone, run `bcai-gov validator resume`. If the sign "
		"log is lost, make sure that no other machine can run the "
		"key. Then stop the node, run `bcai-gov key recover-sign-log` "
		"and start the node again. See [Lost machine or "
		"disk](operations/recovery.md#lost-machine-or-disk).",
	.wake = "Page immediately.",
},
[RULE_NOT_SIGNING] = {
	"ValidatorNotSigning", SEVERITY_CRITICAL,
	.needs_validator = true,
	.when = {METRIC_MISSED_CONSECUTIVE, TEST_ABOVE, 9},
	.unless = {METRIC_SYNCING, TEST_ABOVE, 0},
	.yields_to = &RULES[RULE_SIGNING_REFUSED],
	.for_s = MINUTE,
	.summary = "This validator has missed {value} blocks in a row.",
	.voters = "The network has one working validator fewer. If the node "
		"reaches no other validator, ballots that are sent to it are "
		"not finalised.",
	.command = "bcai-gov validator status",
	.then = "The node receives blocks but does not take part in "
		"consensus. Check `bcai-gov peers` for validators that it "
		"cannot reach, and check whether the disk or CPU is too slow "
		"for it to vote in time.",
	.wake = "Page immediately.",
},
[RULE_UPGRADE_NEEDED] = {
	"UpgradeNeeded", SEVERITY_WARNING,
	.when = {METRIC_UPGRADE_NEEDED, TEST_ABOVE, 0},
	.for_s = 5 * MINUTE,
	.summary = "The network has adopted a protocol version that this "
		"release does not support.",
	.voters = "Voters are not affected yet. This node will exit when the "
		"new version activates.",
	.command = "bcai-gov status",
	.then = "The output shows the protocol version, the build and the "
		"activation height. Upgrade the node before that height; see "
		"[Upgrading](../UPGRADING.md).",
	.wake = "Page only if the network will reach that height before the "
		"next working day.",
},
[RULE_CLOCK_OFF] = {
	"ClockOff", SEVERITY_WARNING,
	.when = {METRIC_CLOCK_ERROR, TEST_ABOVE, 1},
	.for_s = 5 * MINUTE,
	.summary = "This machine's clock differs from the validators' median "
		"by {value}.",
	.voters = "A single wrong clock does not affect any vote, because "
		"the node uses the validators' median time instead.",
	.command = "bcai-gov health",
	.then = "The `clock` row shows whether the clock is ahead or behind. "
		"Either this clock or at least half of the validators' clocks "
		"are wrong. Check the dates, and synchronise the wrong clocks "
		"with NTP. No node needs a restart.",
	.wake = "Page only if several validators report this alert.",
},
[RULE_DISK_ALMOST_FULL] = {
	"DiskAlmostFull", SEVERITY_CRITICAL,
	.when = {METRIC_DISK_FREE, TEST_BELOW, 512 * MIB},
	.for_s = MINUTE,
	.summary = "The disk has only {value} of free space.",
	.voters = "This node exits when the disk is full. No data that it has "
		"acknowledged is lost.",
	.command = "bcai-gov db stats",
	.then = "Remove files that do not belong to the node, or enlarge the "
		"disk. Never delete files in `db` or `keys`. See [Reclaiming "
		"disk space](operations/disk.md#reclaim-disk-space).",
	.wake = "Page immediately.",
},
[RULE_DISK_FILLING] = {
	"DiskFilling", SEVERITY_WARNING,
	.when = {METRIC_DISK_FULL_IN, TEST_BELOW, 4 * DAY},
	.yields_to = &RULES[RULE_DISK_ALMOST_FULL],
	.for_s = HOUR,
	.summary = "At its current growth rate, the store will fill the disk "
		"in {value}.",
	.voters = "Voters are not affected yet.",
	.command = "bcai-gov db stats",
	.then = "The `growth` row shows the growth rate. Enlarge the disk, or "
		"[shorten the retention period](operations/disk.md#limit-block-retention).",
	.wake = "Page only if the disk will be full before the next working "
		"day.",
},
[RULE_DISK_SLOW] = {
	"DiskSlow", SEVERITY_WARNING,
	.when = {METRIC_DISK_SYNC_RECENT, TEST_ABOVE, 0.25},
	.for_s = 10 * MINUTE,
	.summary = "Disk writes take {value} on average.",
	.voters = "This node confirms ballots late. A validator writes each "
		"consensus vote to disk before sending it, so its votes are "
		"also late.",
	.command = "bcai-gov db stats",
	.then = "Check whether a compaction, a backup or another program is "
		"using the disk, and whether a cloud volume has reached its "
		"limit. If not, the disk may be failing.",
	.wake = "Page only if ValidatorNotSigning follows.",
},
[RULE_SNAPSHOT_LARGE] = {
	"SnapshotLarge", SEVERITY_WARNING,
	.when = {METRIC_SNAPSHOT_CHUNKS, TEST_ABOVE, 135000},
	.for_s = HOUR,
	.summary = "The state snapshot has {value} chunks, more than a quarter "
		"of the limit of 540,000.",
	.voters = "Voters are not affected yet. At the limit, nodes can no "
		"longer create state snapshots, so pruning stops.",
	.command = "bcai-gov stats",
	.then = "Find out whether accounts, drafts or ballots of open votes "
		"make the state grow, and propose stricter limits for them. "
		"Check that the protocol version is at least 9, because earlier "
		"versions keep the texts of all ended proposals in the state.",
	.wake = "Do not page.",
},
[RULE_BACKUP_OLD] = {
	"BackupOld", SEVERITY_WARNING,
	.needs_validator = true,
	.when = {METRIC_BACKUP_AGE, TEST_ABOVE, 2 * DAY},
	.unless = {METRIC_IS_VALIDATOR, TEST_BELOW, 1},
	.for_s = HOUR,
	.summary = "This validator has not been backed up for {value}.",
	.voters = "Voters are not affected unless every node is lost.",
	.command = "bcai-gov backup create FILE",
	.then = "Find out why the daily backup job did not run, or set one "
		"up. The node does not count copies made by other programs. "
		"See [Backups](operations/backup.md).",
	.wake = "Do not page.",
},
[RULE_CERTIFICATE_EXPIRING] = {
	"CertificateExpiring", SEVERITY_WARNING,
	.when = {METRIC_TLS_EXPIRES_IN, TEST_BELOW, 7 * DAY},
	.for_s = HOUR,
	.summary = "The TLS certificate has expired or will expire within a "
		"week.",
	.voters = "Once the certificate has expired, browsers refuse to load "
		"this node's pages.",
	.command = "bcai-gov config show",
	.then = "Renew the certificate named in the configuration, then send "
		"the node SIGHUP (`systemctl reload bcai-govd`).",
	.wake = "Page only if the certificate expires during a vote.",
},
[RULE_EXECUTION_STUCK] = {
	"ExecutionStuck", SEVERITY_WARNING, .is_public = true,
	.when = {METRIC_EXECUTION_OLDEST, TEST_WAITED, HOUR},
	.for_s = MINUTE,
	.summary = "A passed proposal has been due for {value} but has not "
		"been executed.",
	.voters = "The voters' decision has not taken effect. It expires "
		"unless it reaches the gateway within `execution.window_ms`, "
		"or within a day for an emergency. A delayed decision can be "
		"executed later, so do not pay it by other means.",
	.command = "bcai-gov execution list",
	.then = "Run `bcai-gov execution show NUMBER` to see what blocks the "
		"execution: missing signatures, the EVM chain, a payer, or a "
		"failing call.",
	.wake = "Page only for an emergency proposal, or if the execution "
		"window ends before the next working day.",
},
[RULE_ELECTION_DOUBTFUL] = {
	"ElectionDoubtful", SEVERITY_WARNING, .is_public = true,
	.when = {METRIC_ELECTIONS_DOUBTFUL, TEST_ABOVE, 0},
	.summary = "An election that is about to take effect may have a "
		"winner with little support.",
	.voters = "Under protocol version 9, one vote can win a payment or "
		"a seat.",
	.command = "bcai-gov proposal list",
	.then = "Check the votes with `bcai-gov election show`. The council "
		"can veto during the timelock. After a restart, a node reports "
		"every queued election of version 9. Upgrade the protocol "
		"version.",
	.wake = "Notify the council before the timelock ends.",
},
[RULE_CONTROL_PROPOSED] = {
	"ControlProposed", SEVERITY_WARNING,
	.when = {METRIC_CONTROL_PROPOSED, TEST_ABOVE, 0},
	.summary = "An open proposal changes the control of the network: "
		"{label}.",
	.voters = "If it passes, it changes who finalises blocks, or how later "
		"decisions are made. It may pass with few ballots if nobody "
		"votes against it.",
	.command = "bcai-gov validator status",
	.then = "The output lists the proposals. Read the actions of each with "
		"`bcai-gov proposal show NUMBER`, because a title can mislead. "
		"If you object, vote against it and inform the other members. "
		"The node sends a [notification]"
		"(operations/notifications.md#changes-of-control) for each "
		"proposal; Prometheus fires once for each kind.",
	.wake = "Page only if voting can end before the next working day. A "
		"vote that ends \"at the latest\" at some time can end at any "
		"moment, and then only its timelock remains.",
},
[RULE_CONTROL_PASSED] = {
	"ControlPassed", SEVERITY_WARNING,
	.when = {METRIC_CONTROL_PASSED, TEST_ABOVE, 0},
	.summary = "A proposal that changes the control of the network has "
		"passed: {label}.",
	.voters = "It takes effect after its timelock, unless the council "
		"vetoes it.",
	.command = "bcai-gov validator status",
	.then = "The output lists the proposals, and when each is due. Prepare "
		"your node for a new protocol version or new validators. If "
		"the change is hostile, ask the council for a veto, and warn "
		"the gateway guards. The alert ends an hour after the "
		"execution, or with a restart after it.",
	.wake = "Page the council if the change is unexpected and is due "
		"before the next working day.",
},
[RULE_TRUSTEE_SEED_MISSING] = {
	"TrusteeSeedMissing", SEVERITY_CRITICAL,
	.when = {METRIC_TRUSTEE_SEEDS_MISSING, TEST_ABOVE, 0},
	.for_s = 5,
	.summary = "This node cannot use its trustee seed for a hidden vote.",
	.voters = "The vote expires without a result if too many trustees lose "
		"their seeds. Its ballots stay encrypted.",
	.command = "bcai-gov health",
	.then = "The `trustees` row names the file and the cause. Free disk "
		"space or correct the permissions; no restart is needed. "
		"The node reports a missing or corrupt seed in the ledger, if "
		"it has a sign log. Otherwise, inform "
		"the other trustees' operators. A node that has "
		"decrypted one list of ballots refuses any other, for example "
		"after a rollback; repeat that vote. See [Sealed "
		"votes](operations/sealed-votes.md).",
	.wake = "Page this node's operator.",
},
[RULE_TRUSTEE_OVERDUE] = {
	"TrusteeOverdue", SEVERITY_WARNING, .is_public = true,
	.when = {METRIC_TRUSTEE_AWAITED, TEST_WAITED, 30},
	.yields_to = &RULES[RULE_NETWORK_HALTED],
	.for_s = 5,
	.summary = "A hidden vote has waited {value} for a trustee.",
	.voters = "Voting opens late, or the result is delayed. Without enough "
		"trustees, the vote expires after `trustee.wait_ms`.",
	.command = "bcai-gov health",
	.then = "The `trustees` row names the awaited trustees. Their nodes "
		"must run and be in sync, even if they have left the validator "
		"set. They then send their messages automatically.",
	.wake = "Contact the operators of the awaited trustees the same day.",
},
[RULE_TRUSTEE_BARRED] = {
	"TrusteeBarred", SEVERITY_WARNING, .is_public = true,
	.when = {METRIC_TRUSTEES_BARRED, TEST_GREW, HOUR},
	.summary = "A trustee of a hidden vote was barred for a false message.",
	.voters = "The vote continues if enough trustees remain. A false "
		"message cannot change a ballot.",
	.command = "bcai-gov health",
	.then = "The log names the trustee and the proposal, and so does the "
		"`trustees` row while the vote runs. An unmodified node sends "
		"no false message, so suspect a stolen node key, a modified "
		"program or faulty hardware.",
	.wake = "Contact the trustee's operator by the next working day.",
},
[RULE_NO_SPARE_TRUSTEE] = {
	"NoSpareTrustee", SEVERITY_WARNING, .is_public = true,
	.when = {METRIC_VOTES_WITHOUT_SPARE, TEST_ABOVE, 0},
	.for_s = 10 * MINUTE,
	.summary = "A hidden vote cannot spare another trustee.",
	.voters = "If another trustee is lost, the vote expires without a "
		"result and must be repeated.",
	.command = "bcai-gov health",
	.then = "The `trustees` row names the unavailable trustees. An offline "
		"trustee counts again when it returns with its seed, and a "
		"non-validator only while it is connected to this node. A "
		"trustee that missed a deadline or was barred cannot return. "
		"Keep the remaining trustees' nodes and their `keys` "
		"directories until the vote ends.",
	.wake = "Inform the remaining trustees' operators by the next working "
		"day.",
},
[RULE_TOKEN_OUTAGE] = {
	"TokenOutage", SEVERITY_CRITICAL, .is_public = true,
	.when = {METRIC_POWER_OUTAGE, TEST_ABOVE, 0},
	.yields_to = &RULES[RULE_NETWORK_HALTED],
	.for_s = MINUTE,
	.summary = "Too few validators can read the token that gives voting "
		"power.",
	.voters = "Holders whose power is not attested yet cannot vote. Open "
		"votes are extended until the outage ends.",
	.command = "bcai-gov health",
	.then = "The `power` row of each validator names its problem. Check "
		"the RPC provider and its request quota, or add a second [RPC "
		"endpoint](operations/evm-endpoints.md).",
	.wake = "Page the operators of the validators.",
},
[RULE_POWER_DISPUTED] = {
	"PowerDisputed", SEVERITY_WARNING,
	.when = {METRIC_POWER_DISPUTES, TEST_GREW, HOUR},
	.summary = "Another validator reported token data that this node "
		"cannot confirm.",
	.voters = "Voting continues. False voting power needs more than two "
		"thirds of the validators' weight.",
	.command = "bcai-gov health",
	.then = "The `power` row names the validator. If the other validators "
		"name it too, it is dishonest or has a faulty RPC endpoint. If "
		"they name this node, replace this node's endpoint.",
	.wake = "Contact the validator's operator by the next working day.",
},
[RULE_CHAIN_UNREACHABLE] = {
	"ChainUnreachable", SEVERITY_WARNING,
	.when = {METRIC_CHAIN_REACHABLE, TEST_BELOW, 1},
	.for_s = 5 * MINUTE,
	.summary = "No RPC endpoint of chain {label} is responding.",
	.voters = "Voting continues. Payments, deposits and anchors are "
		"delayed if a third of the validators cannot reach the chain.",
	.command = "bcai-gov chain status",
	.then = "Check the RPC provider and its request quota, or add a "
		"second [RPC endpoint](operations/evm-endpoints.md).",
	.wake = "Page only if ExecutionStuck follows for an urgent proposal.",
},
[RULE_CHAIN_UNUSABLE] = {
	"ChainUnusable", SEVERITY_WARNING,
	.when = {METRIC_CHAIN_PROBLEM, TEST_ABOVE, 0},
	.for_s = 5 * MINUTE,
	.summary = "Chain {label} is reachable, but this node has a problem "
		"using it.",
	.voters = "Voting continues. Payments, deposits and anchors may be "
		"delayed.",
	.command = "bcai-gov chain status",
	.then = "The output describes the problem. Run `bcai-gov chain "
		"doctor` to check the RPC endpoints, the contracts and this "
		"node's keys.",
	.wake = "Page only if ChainAlarm is also firing.",
},
[RULE_CHAIN_ENDPOINT_STALE] = {
	"ChainEndpointStale", SEVERITY_WARNING,
	.when = {METRIC_CHAIN_ENDPOINTS_STALE, TEST_ABOVE, 0},
	.for_s = 5 * MINUTE,
	.summary = "An RPC endpoint of chain {label} is not current, or fails "
		"while another responds.",
	.voters = "Voters are not affected while another endpoint is current. "
		"Otherwise this node sees no new deposits, and cannot raise "
		"the alarm for a theft.",
	.command = "bcai-gov chain doctor",
	.then = "The output names the [stale endpoint]"
		"(operations/evm-endpoints.md#stale-endpoints). Repair or "
		"replace it. If all endpoints are stale, check this machine's "
		"clock and whether the chain has halted.",
	.wake = "Page if ChainUnusable is also firing and the guards rely on "
		"this node.",
},
[RULE_PAYER_POOR] = {
	"PayerPoor", SEVERITY_WARNING,
	.when = {METRIC_CHAIN_PAYER_LOW, TEST_ABOVE, 0},
	.for_s = 15 * MINUTE,
	.summary = "The payer account on chain {label} has too low a balance "
		"to pay fees.",
	.voters = "Voters are not affected as long as another validator can "
		"pay. If no validator can, approved payments and anchors are "
		"delayed, and an emergency decision expires after a day.",
	.command = "bcai-gov chain status",
	.then = "The output shows the payer's address and the balance that "
		"it needs at the current fees. Send several times that amount "
		"in the chain's native coin, because fees can rise.",
	.wake = "Page only if an emergency decision is waiting.",
},
[RULE_HARDWARE_KEY_FAILING] = {
	"HardwareKeyFailing", SEVERITY_WARNING,
	.when = {METRIC_HARDWARE_KEY_FAILING, TEST_ABOVE, 0},
	.summary = "The PKCS#11 token of the node key or a chain key cannot "
		"sign.",
	.voters = "Without its node key, this validator takes no part in "
		"consensus. Payments, anchors and changes of the "
		"validator set wait unless validators with more than two "
		"thirds of the weight can sign with their chain keys.",
	.command = "bcai-gov health",
	.then = "The row `signing` or `chain keys` shows the cause. "
		"Reconnect the token, "
		"or correct the PIN in `token_pin_file`. The node then "
		"resumes signing automatically.",
	.wake = "Page if it concerns the node key, or if it fires on "
		"several validators.",
},
[RULE_CHAIN_ALARM] = {
	"ChainAlarm", SEVERITY_CRITICAL,
	.when = {METRIC_CHAIN_ALERTS, TEST_GREW, HOUR},
	.except = "batch-held",
	.summary = "An event that the network did not authorise occurred on "
		"an EVM chain: {label}.",
	.voters = "The treasury or the voters' stake may be at risk.",
	.command = "bcai-gov chain status",
	.then = "The node's log has the details. For `keys-stolen`, follow "
		"[When keys are "
		"stolen](guide/safeguards.md#when-keys-are-stolen). "
		"`recovery-begun` means that the recovery set is appointing "
		"other validators, which is final unless the guards run "
		"`bcai-gov chain oppose` within the notice period. "
		"`gateway-frozen` means that the guards have "
		"frozen the gateway, and `handover-begun` that another network "
		"is about to take it over. `vault-differs` means that the "
		"vault's balance does not match the ledger; `bcai-gov health` "
		"shows the `reconcile` action that repairs the ledger. "
		"`execution-differs` means that the effect of a payment "
		"differs from what was approved.",
	.wake = "Page immediately. Also alert the gateway guards, who can "
		"cancel delayed payments.",
},
[RULE_CHAIN_KEYS_STOLEN] = {
	"ChainKeysStolen", SEVERITY_CRITICAL,
	.when = {METRIC_CHAIN_KEYS_STOLEN, TEST_ABOVE, 0},
	.summary = "Stolen keys can control the gateway on chain {label}. "
		"Its guards must freeze it immediately, unless a restore "
		"explains the alarm.",
	.voters = "The treasury and the voters' stake are at risk. Deposits "
		"are refused.",
	.command = "bcai-gov chain status",
	.then = "Follow [When keys are "
		"stolen](guide/safeguards.md#when-keys-are-stolen). The alert "
		"ends when the gateway has signers with new keys and every "
		"forged anchor is dropped.",
	.wake = "Page immediately. Also alert the gateway guards, who can "
		"freeze the gateway.",
},
[RULE_ANCHOR_CONTRADICTED] = {
	"AnchorContradicted", SEVERITY_CRITICAL,
	.when = {METRIC_ANCHOR_CONTRADICTED, TEST_ABOVE, 0},
	.summary = "This node's history contradicts an anchor on the main "
		"chain.",
	.voters = "Ballots and results may have been removed or replaced.",
	.command = "bcai-gov anchor verify",
	.then = "The output names the anchor. Either the validators have "
		"rolled back the network without recording a gap, or the "
		"anchor was signed with [stolen "
		"keys](guide/safeguards.md#when-keys-are-stolen). Keep all "
		"backups and receipts, and follow [Verify the "
		"history](operations/anchors.md#after-a-contradiction).",
	.wake = "Page immediately, and notify the other operators.",
},
[RULE_ANCHOR_OVERDUE] = {
	"AnchorOverdue", SEVERITY_WARNING,
	.when = {METRIC_ANCHOR_OVERDUE, TEST_ABOVE, 0},
	.summary = "An anchor has not reached the main chain for more than "
		"an hour.",
	.voters = "Voting continues, but a rollback of the latest results "
		"would leave no evidence on the main chain.",
	.command = "bcai-gov anchor list",
	.then = "Run `bcai-gov chain doctor` on the validators. The usual "
		"causes are payers without funds, fees above `fee_cap_gwei`, "
		"a frozen gateway, and a stale RPC endpoint of this node.",
	.wake = "Contact the validators' operators by the next working day.",
},
[RULE_GATEWAY_FROZEN] = {
	"GatewayFrozen", SEVERITY_WARNING,
	.when = {METRIC_CHAIN_FROZEN, TEST_ABOVE, 0},
	.summary = "The guards have frozen the gateway on chain {label}.",
	.voters = "Voting continues. Payments, withdrawals, deposits and "
		"anchors stop. Lifting the freeze cancels the chain batches "
		"that the gateway has delayed.",
	.command = "bcai-gov chain status",
	.then = "Find out from the guards why they froze the gateway. The "
		"freeze ends when they lift it or a recovery is completed.",
	.wake = "Do not page, because ChainAlarm pages when the freeze begins.",
},
[RULE_EXECUTION_DELAYED] = {
	"ExecutionDelayed", SEVERITY_WARNING,
	.when = {METRIC_CHAIN_DELAYED, TEST_ABOVE, 0},
	.summary = "The gateway on chain {label} is delaying a payment or "
		"call, or has set it aside. Its guards should check it.",
	.voters = "It is executed after the delay, unless the guards stop it. "
		"If it is set aside, it can run at any time within the limits.",
	.command = "bcai-gov execution list",
	.then = "Read each delayed proposal, and [cancel]"
		"(guide/safeguards.md#cancel-a-delayed-payment) it if it is "
		"harmful. The node also sends [DecisionDelayed]"
		"(operations/notifications.md#decisions) for each, with its "
		"payments and the command that stops it. Prometheus does not, "
		"so guards need the node's own notifications.",
	.wake = "Do not page. Notify the guards before the delay ends, or "
		"immediately if it is set aside.",
},
[RULE_EXECUTION_FAILING] = {
	"ExecutionFailing", SEVERITY_WARNING,
	.when = {METRIC_CHAIN_FAILING, TEST_ABOVE, 0},
	.for_s = MINUTE,
	.summary = "A passed proposal fails in its simulation on chain "
		"{label}.",
	.voters = "Unless the cause ends in time, the decision needs a new "
		"vote. Do not pay it by other means meanwhile.",
	.command = "bcai-gov health",
	.then = "The chain's row names the proposal and the cause, unless "
		"the chain has another problem; fix that first. Remove the "
		"cause, for example by refilling the treasury. The validators "
		"[retry](guide/treasury.md#order-and-failures) automatically. "
		"The node also sends [DecisionFailing]"
		"(operations/notifications.md#decisions) for each decision. "
		"If the failure becomes final, this alert ends and "
		"DecisionNotExecuted fires.",
	.wake = "Page only if the proposal is due before the next working day.",
},
[RULE_DECISION_NOT_EXECUTED] = {
	"DecisionNotExecuted", SEVERITY_WARNING,
	.when = {METRIC_DECISIONS_FAILED, TEST_GREW, HOUR},
	.summary = "A passed proposal has ended without a confirmed execution.",
	.voters = "The decision is not retried. Check on the chain what was "
		  "paid before a new vote.",
	.command = "bcai-gov proposal list --state accepted",
	.then = "The node's alert names the latest proposal and its cause, and "
		"the log has a line `passed, but` for each. Read "
		"`bcai-gov proposal show NUMBER`, or `bcai-gov execution list` "
		"for a failed closing, and inform the proposer. If "
		"the result is unknown, or some winners of an election were "
		"paid, check the chain before anybody proposes a payment "
		"again. The alert ends after an hour or with a restart, "
		"although the decision remains unexecuted.",
	.wake = "Page only if the decision was urgent.",
},
[RULE_DEPOSITS_UNSAFE] = {
	"DepositsUnsafe", SEVERITY_WARNING,
	.when = {METRIC_CHAIN_DEPOSITS_UNSAFE, TEST_ABOVE, 0},
	.for_s = HOUR,
	.summary = "Deposits into the vault on chain {label} are unsafe.",
	.voters = "Voting continues. `bcai-gov stake deposit` refuses, and "
		"tokens that are deposited in another way may be lost.",
	.command = "bcai-gov chain status",
	.then = "The output gives the reason, for example unbacked stake or a "
		"vault that has fewer tokens than it counts. Warn the members "
		"not to deposit until it is resolved.",
	.wake = "Do not page.",
},
[RULE_MEMBERS_ADMITTED] = {
	"MembersAdmitted", SEVERITY_INFO,
	.when = {METRIC_ADMISSIONS, TEST_GREW, HOUR},
	.summary = "The registrars have invited members or issued new links; "
		"verify these people before the appeal period ends.",
	.voters = "After their probation, the holders of these links vote on "
		"the validators and the rules. A registrar who invents a few "
		"members each month raises no detector alert.",
	.command = "bcai-gov members acts",
	.then = "If nobody knows these people, [appeal against the act]"
		"(guide/cooperative.md#probation-and-the-founding-period) "
		"within `register.appeal_ms`, which is 30 days by default.",
	.wake = "Do not page. Review the acts during working hours.",
},
[RULE_DETECTOR_ALERT] = {
	"DetectorAlert", SEVERITY_INFO, .is_public = true,
	.when = {METRIC_DETECTOR_ALERTS, TEST_GREW, HOUR},
	.summary = "A detector has raised an alert: {label}.",
	.voters = "Activity around a vote or a validator is unusual. This is "
		"not proof of misconduct, and no ballot is discarded because "
		"of it.",
	.command = "bcai-gov alerts",
	.then = "Compare the alert's figures with the [typical false "
		"alarms](reference/detectors.md"
		"#what-a-false-alarm-looks-like). Inform the council before "
		"the voting period or the timelock ends.",
	.wake = "Do not page. Review the alert during working hours.",
},
[RULE_HARDWARE_KEY_SLOW] = {
	"HardwareKeySlow", SEVERITY_WARNING,
	.when = {METRIC_SIGNING_RECENT, TEST_ABOVE, 0.15},
	.for_s = 10 * MINUTE,
	.summary = "The token of the node key takes {value} on average for a "
		"signature.",
	.voters = "Ballots that are sent to this validator are confirmed late. "
		"If a quorum needs a slow validator, all ballots are.",
	.command = "bcai-gov health",
	.then = "Check the connection to the token, and whether another "
		"program uses it. If the device is that slow, see "
		"[Signing time](operations/hardware-keys.md#signing-time).",
	.wake = "Page only if ValidatorNotSigning follows.",
},
[RULE_HALTS_REPEATED] = {
	"HaltsRepeated", SEVERITY_WARNING, .is_public = true,
	.when = {METRIC_HALTS_RECENT, TEST_ABOVE, 2},
	.for_s = MINUTE,
	.summary = "Halts have extended the running deadlines {value} times "
		"in the last hour.",
	.voters = "Votes and timelocks end later than announced.",
	.command = "bcai-gov health",
	.then = "Either the network keeps losing its quorum, or its blocks are "
		"so slow that the gaps count as "
		"[halts](operations/availability.md#if-the-network-halts). "
		"Check the rows `quorum`, `signing` and `storage` on each "
		"validator. If the network is only slow, raise `halt.min_ms`.",
	.wake = "Page only if an urgent decision is waiting.",
},
[RULE_CHECK_FAILING] = {
	"HealthCheckFailing", SEVERITY_WARNING,
	.when = {METRIC_CHECKS_FAILING, TEST_ABOVE, 0},
	.for_s = 2 * MINUTE,
	.summary = "A health check is failing.",
	.voters = "The impact depends on the check. Voters can use this node "
		"as long as `bcai-gov ready` succeeds.",
	.command = "bcai-gov health",
	.then = "Follow the row that is marked as failed. This alert covers "
		"every row without a more specific alert, such as a wrong "
		"`advertise` address, blocked pruning or a failing alert "
		"receiver. The node's own alert quotes the first such row.",
	.wake = "Page only if `bcai-gov ready` fails.",
},
[RULE_NODE_GONE] = {
	"NodeGone", SEVERITY_CRITICAL,
	.when = {METRIC_READINGS_AGE, TEST_GONE, 30},
	.unless = {METRIC_IS_VALIDATOR, TEST_BELOW, 1},
	.for_s = MINUTE,
	.summary = "The node cannot be scraped, or its event loop is stalled.",
	.voters = "Users of this node get no response. If it is a validator, "
		"the other validators also report it as offline.",
	.command = "bcai-gov doctor",
	.then = "Run the command on the node's machine; it also reports why a "
		"node has stopped. If it finds no problem, check the network "
		"path from Prometheus to the node. Never start a validator's "
		"key on another machine while the first machine may be "
		"running or may come back, because the key would double-sign. "
		"A node that has not been scraped in the last hour is assumed "
		"to be a validator. An alert without an `instance` label "
		"means that the scrape job has no targets.",
	.wake = "Page immediately.",
},
[RULE_OBSERVER_GONE] = {
	"ObserverGone", SEVERITY_WARNING,
	.when = {METRIC_READINGS_AGE, TEST_GONE, 30},
	.unless = {METRIC_IS_VALIDATOR, TEST_ABOVE, 0},
	.for_s = MINUTE,
	.summary = "The observer cannot be scraped, or its event loop is "
		"stalled.",
	.voters = "Users of this node get no response. Voting continues on "
		"the other nodes.",
	.command = "bcai-gov doctor",
	.then = "Run the command on the node's machine; it also reports why a "
		"node has stopped. If it finds no problem, check the network "
		"path from Prometheus to the node.",
	.wake = "Page only if voters have no other node. In that case, route "
		"this alert to the pager.",
},
[RULE_WATCHDOG] = {
	"Watchdog", SEVERITY_NONE,
	.when = {.test = TEST_ALWAYS},
	.summary = "This alert always fires, to show that alert delivery "
		"works.",
	.voters = "Voters are not affected. Route this alert to an external "
		"service that raises an alarm when it stops arriving.",
	.command = "bcai-gov monitor alerts",
	.then = "If this alert has stopped arriving, the command shows the "
		"alerts that the node evaluates itself. Then repair "
		"Prometheus or Alertmanager.",
	.wake = "Page when this alert stops arriving, because no other alert "
		"is being delivered either.",
},
};
/* clang-format on */

const struct rule *rule_get(enum rule_id id)
{
	assert(id < RULE_COUNT);
	return &RULES[id];
}

bool rule_is_local(const struct rule *rule)
{
	return rule->when.test != TEST_GONE && rule->when.test != TEST_ALWAYS;
}

bool rule_is_about_control(const char *name)
{
	return strcmp(name, RULES[RULE_CONTROL_PROPOSED].name) == 0 ||
	       strcmp(name, RULES[RULE_CONTROL_PASSED].name) == 0;
}

const char *severity_name(enum severity severity)
{
	static const char *const NAMES[] = {
		[SEVERITY_NONE] = "none",
		[SEVERITY_INFO] = "info",
		[SEVERITY_WARNING] = "warning",
		[SEVERITY_CRITICAL] = "critical",
	};

	return NAMES[severity];
}

const char *rule_anchor(char out[RULE_ANCHOR_BYTES], const struct rule *rule)
{
	snprintf(out, RULE_ANCHOR_BYTES, "%s", rule->name);
	for (char *c = out; *c; c++) {
		if (*c >= 'A' && *c <= 'Z')
			*c = (char)(*c - 'A' + 'a');
	}
	return out;
}

uint32_t rule_for_s(const struct rule *rule, uint32_t drill_s)
{
	const uint32_t most =
		(rule == &RULES[RULE_CHECK_FAILING] ? 3 : 1) * drill_s;

	return most > 0 && most < rule->for_s ? most : rule->for_s;
}

double comparison_threshold(const struct comparison *c, uint32_t drill_s)
{
	double most = (c->test == TEST_GREW ? 3.0 : 1.0) * drill_s;
	bool is_time = c->test == TEST_WAITED || c->test == TEST_GREW ||
		       c->test == TEST_GONE;

	return is_time && drill_s > 0 && most < c->threshold ? most
							     : c->threshold;
}

const char *rule_fill(char out[RULE_SENTENCE_BYTES], const struct rule *rule,
		      const char *value, const char *label)
{
	const char *rest = rule->summary;

	out[0] = '\0';
	while (*rest) {
		size_t used = strlen(out), plain = strcspn(rest, "{");
		const char *word = "";

		if (rest[plain])
			word = rest[plain + 1] == 'v' ? value : label;
		snprintf(&out[used], RULE_SENTENCE_BYTES - used, "%.*s%s",
			 (int)plain, rest, word);
		rest += plain + (rest[plain] ? strlen("{value}") : 0);
	}
	return out;
}

const char *rule_sentence(char out[RULE_SENTENCE_BYTES],
			  const struct rule *rule, double value,
			  const char *label)
{
	char amount[AMOUNT_BYTES];

	amount_text(amount, metric_info(rule->when.metric)->unit, value);
	return rule_fill(out, rule, amount, label ? label : "");
}

const char *amount_text(char out[AMOUNT_BYTES], enum metric_unit unit,
			double value)
{
	_Static_assert(AMOUNT_BYTES >= SPAN_BYTES, "a span must fit");

	if (unit == METRIC_UNIT_SECONDS && value >= 1)
		span_text(out, (uint64_t)(value * 1000));
	else if (unit == METRIC_UNIT_SECONDS)
		snprintf(out, AMOUNT_BYTES, "%.0f ms", value * 1000);
	else if (unit == METRIC_UNIT_BYTES)
		snprintf(out, AMOUNT_BYTES, "%.0f MiB", value / MIB);
	else
		snprintf(out, AMOUNT_BYTES, "%.15g", value);
	return out;
}
