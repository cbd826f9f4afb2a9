#include "monitor/rules.h"

#include "base/assert.h"
#include "base/span.h"

#include <stdio.h>
#include <string.h>

#define MINUTE 60
#define HOUR   (60 * MINUTE)
#define DAY    (24 * HOUR)
#define MIB    (1024.0 * 1024.0)

/* Beyond this NetworkHalted is silent, so NodeBehind must speak. */
#define BLOCKS_ON_THE_WAY 2

/* clang-format off */
static const struct rule RULES[RULE_COUNT] = {
[RULE_NETWORK_HALTED] = {
	"NetworkHalted", SEVERITY_CRITICAL, .is_public = true,
	.when = {METRIC_FINALITY_OVERDUE, TEST_WAITED, 30},
	.unless = {METRIC_SYNC_BEHIND, TEST_ABOVE, BLOCKS_ON_THE_WAY},
	.yields_to = &RULES[RULE_NODE_ISOLATED],
	.for_s = 5,
	.summary = "A final block has been overdue for {value}.",
	.voters = "No ballot becomes final, and no vote opens or ends. "
		"Nothing that was final is lost.",
	.command = "bcai-gov health",
	.then = "The row `quorum` says whether enough weight is reachable, "
		"and `peers` names who is missing. The network goes on by "
		"itself when validators with more than two thirds of the "
		"weight run and reach each other. Delete no data and no sign "
		"log to get it going, and start no second copy of a validator.",
	.wake = "At once: the operators of the missing validators.",
},
[RULE_QUORUM_AT_RISK] = {
	"QuorumAtRisk", SEVERITY_CRITICAL, .is_public = true,
	.when = {METRIC_OFFLINE_LONGEST, TEST_WAITED, 30},
	.unless = {METRIC_MAY_FAIL, TEST_ABOVE, 0},
	.yields_to = &RULES[RULE_NODE_ISOLATED],
	.for_s = 5,
	.summary = "A validator has been offline for {value}, and the "
		"network has none to spare.",
	.voters = "Nothing yet, unless NetworkHalted fires too. One more "
		"failure can stop all voting.",
	.command = "bcai-gov validators",
	.then = "Tell the operator of each validator that is offline. One "
		"that is linked and does not vote counts as offline. Restart "
		"and upgrade no other validator until it is back.",
	.wake = "At once: the operator of the missing validator.",
},
[RULE_VALIDATOR_DOWN] = {
	"ValidatorDown", SEVERITY_WARNING, .is_public = true,
	.when = {METRIC_OFFLINE_LONGEST, TEST_WAITED, 30},
	.yields_to = &RULES[RULE_QUORUM_AT_RISK],
	.for_s = 5,
	.summary = "A validator has been offline for {value}.",
	.voters = "Ballots take a little longer whenever it would lead. "
		"Another validator may still fail.",
	.command = "bcai-gov validators",
	.then = "Tell its operator. If only this node misses it, "
		"`bcai-gov peers` says why it is not reached. Nobody loses a "
		"seat by absence: one that is gone for good must be voted out.",
	.wake = "Not unless QuorumAtRisk follows.",
},
[RULE_FINALITY_SLOW] = {
	"FinalitySlow", SEVERITY_WARNING, .is_public = true,
	.when = {METRIC_FINALITY_RECENT, TEST_ABOVE, 2},
	.unless = {METRIC_CLOCK_ERROR, TEST_ABOVE, 1},
	.for_s = 10 * MINUTE,
	.summary = "Blocks take {value} to become final.",
	.voters = "They wait seconds for a ballot to be confirmed.",
	.command = "bcai-gov peers",
	.then = "Look for slow links and overloaded machines. If every node "
		"says so, more than a third of the validators are slow. If "
		"only this one does, it is this machine, its link or, with "
		"DiskSlow, its disk.",
	.wake = "Only while an important vote is about to end.",
},
[RULE_DOUBLE_SIGN] = {
	"DoubleSign", SEVERITY_CRITICAL, .is_public = true,
	.when = {METRIC_EQUIVOCATIONS, TEST_GREW, HOUR},
	.summary = "There is new proof that a validator signed what it must "
		"not.",
	.voters = "Results stay safe while less than a third of the weight "
		"does so. The validator loses its seat once the others can go "
		"on without it.",
	.command = "bcai-gov evidence",
	.then = "The key runs on two machines, runs from an old copy of its "
		"folder, or was stolen; false_vouch takes a stolen key or an "
		"altered program. Its operator stops every process that "
		"has the key. See [The seat, by evidence]"
		"(operations/operator.md#the-seat-by-evidence).",
	.wake = "At once: the operator whom the evidence names.",
},
[RULE_STATE_DIFFERS] = {
	"StateDiffers", SEVERITY_CRITICAL, .is_public = true,
	.when = {METRIC_ROOT_MISMATCHES, TEST_GREW, HOUR},
	.summary = "A validator signed another state than this node computed.",
	.voters = "One of the two nodes counts wrongly. What a quorum has "
		"certified stands.",
	.command = "bcai-gov checkpoint",
	.then = "Compare the root and the signers with other operators. A "
		"node that a quorum contradicts stops with exit code 21. Only "
		"there: keep its `db` for the maintainers, and go on as for "
		"[a lost database](operations/operator.md#the-database). Leave "
		"`keys` and the other nodes as they are.",
	.wake = "At once. If more than one node differs, a maintainer too.",
},
[RULE_NODE_ISOLATED] = {
	"NodeIsolated", SEVERITY_CRITICAL,
	.when = {METRIC_PEERS_CONNECTED, TEST_BELOW, 1},
	.unless = {METRIC_MAY_FAIL, TEST_ABOVE, -1},
	.for_s = 30,
	.summary = "This node reaches no peer.",
	.voters = "Those who use this node see old results, and their ballots "
		"wait. This node cannot tell how the network is.",
	.command = "bcai-gov peers",
	.then = "Each row says why that peer is not reached. Check this "
		"machine's link, firewall and name service, then ask whether "
		"the others run.",
	.wake = "At once for a validator, and for the only node that voters "
		"use.",
},
[RULE_NODE_BEHIND] = {
	"NodeBehind", SEVERITY_WARNING,
	.when = {METRIC_SYNC_BEHIND, TEST_ABOVE, BLOCKS_ON_THE_WAY},
	.for_s = 5 * MINUTE,
	.summary = "This node is {value} blocks behind its peers.",
	.voters = "This node shows old results. A validator does not vote "
		"until it has caught up.",
	.command = "bcai-gov status",
	.then = "If the gap shrinks, wait. If no peer keeps the next block, "
		"connect the node to an archive or [start again with an empty "
		"store](operations/disk.md#start-again-with-an-empty-store), which gives "
		"up this node's old blocks.",
	.wake = "Not unless other nodes report QuorumAtRisk.",
},
[RULE_SIGNING_REFUSED] = {
	"SigningRefused", SEVERITY_CRITICAL,
	.when = {METRIC_SIGNING_ENABLED, TEST_BELOW, 1},
	.yields_to = &RULES[RULE_NODE_ISOLATED],
	.for_s = MINUTE,
	.summary = "This validator does not sign: it cannot rule out signing "
		"twice.",
	.voters = "The network has one validator less.",
	.command = "bcai-gov health",
	.then = "The row `signing` says why. After a restore it waits for the "
		"validators that it names. Do not delete the sign log to end "
		"the wait. If that is lost, make sure that no other machine "
		"can run the key, stop the node, run `bcai-gov key recall` and "
		"start it. See "
		"[The machine, or its disk]"
		"(operations/operator.md#the-machine-or-its-disk).",
	.wake = "At once.",
},
[RULE_NOT_SIGNING] = {
	"ValidatorNotSigning", SEVERITY_CRITICAL,
	.when = {METRIC_MISSED_CONSECUTIVE, TEST_ABOVE, 9},
	.unless = {METRIC_SYNCING, TEST_ABOVE, 0},
	.yields_to = &RULES[RULE_SIGNING_REFUSED],
	.for_s = MINUTE,
	.summary = "This validator has missed {value} blocks in a row.",
	.voters = "The network has one validator less.",
	.command = "bcai-gov validator status",
	.then = "The node follows the others and takes no part. Look in "
		"`bcai-gov peers` for validators that it does not reach, and "
		"for a disk or processor too slow to vote in time.",
	.wake = "At once.",
},
[RULE_UPGRADE_NEEDED] = {
	"UpgradeNeeded", SEVERITY_WARNING,
	.when = {METRIC_UPGRADE_NEEDED, TEST_ABOVE, 0},
	.for_s = 5 * MINUTE,
	.summary = "The network has decided on a protocol version that this "
		"program lacks.",
	.voters = "Nothing yet. This node stops when the version begins.",
	.command = "bcai-gov status",
	.then = "It names the version, the build and the height. See "
		"[Stop and upgrade](operations/operator.md#stop-and-upgrade).",
	.wake = "Only if that height comes before the next working day.",
},
[RULE_CLOCK_OFF] = {
	"ClockOff", SEVERITY_WARNING,
	.when = {METRIC_CLOCK_ERROR, TEST_ABOVE, 1},
	.for_s = 5 * MINUTE,
	.summary = "This machine's clock is {value} off the validators' "
		"median.",
	.voters = "One wrong clock harms no vote. Transactions that take "
		"their time from this node may be refused as expired.",
	.command = "bcai-gov health",
	.then = "The row `clock` has the direction. Let NTP set the clock; "
		"the node needs no restart.",
	.wake = "Only if several validators report it.",
},
[RULE_DISK_ALMOST_FULL] = {
	"DiskAlmostFull", SEVERITY_CRITICAL,
	.when = {METRIC_DISK_FREE, TEST_BELOW, 512 * MIB},
	.for_s = MINUTE,
	.summary = "The disk has {value} left.",
	.voters = "This node stops when the disk is full. Nothing that it "
		"acknowledged is lost.",
	.command = "bcai-gov db stats",
	.then = "Remove what is not the node's, or enlarge the disk. Never "
		"delete files in `db` or `keys`. See [Give space back]"
		"(operations/disk.md#give-space-back).",
	.wake = "At once.",
},
[RULE_DISK_FILLING] = {
	"DiskFilling", SEVERITY_WARNING,
	.when = {METRIC_DISK_FULL_IN, TEST_BELOW, 4 * DAY},
	.yields_to = &RULES[RULE_DISK_ALMOST_FULL],
	.for_s = HOUR,
	.summary = "The store will fill its disk in {value}.",
	.voters = "Nothing yet.",
	.command = "bcai-gov db stats",
	.then = "The row `growth` says how fast. Enlarge the disk, or "
		"[keep less](operations/disk.md#keep-less).",
	.wake = "Only if it will be full before the next working day.",
},
[RULE_DISK_SLOW] = {
	"DiskSlow", SEVERITY_WARNING,
	.when = {METRIC_DISK_SYNC_RECENT, TEST_ABOVE, 0.25},
	.for_s = 10 * MINUTE,
	.summary = "A write to the disk takes {value}.",
	.voters = "This node confirms ballots late. A validator writes each "
		"vote before it sends it, so its votes are late too.",
	.command = "bcai-gov db stats",
	.then = "See whether a compaction, a backup or another program uses "
		"the disk, and whether a cloud volume is at its limit. "
		"Otherwise suspect the disk.",
	.wake = "Not unless ValidatorNotSigning follows.",
},
[RULE_BACKUP_OLD] = {
	"BackupOld", SEVERITY_WARNING,
	.when = {METRIC_BACKUP_AGE, TEST_ABOVE, 2 * DAY},
	.unless = {METRIC_IS_VALIDATOR, TEST_BELOW, 1},
	.for_s = HOUR,
	.summary = "This validator has had no backup for {value}.",
	.voters = "Nothing, unless every node is lost.",
	.command = "bcai-gov backup create FILE",
	.then = "Find out why the daily job did not run, or set one up. Copies "
		"made by other means do not count. See "
		"[Backups](operations/backup.md).",
	.wake = "Never.",
},
[RULE_CERTIFICATE_EXPIRING] = {
	"CertificateExpiring", SEVERITY_WARNING,
	.when = {METRIC_TLS_EXPIRES_IN, TEST_BELOW, 7 * DAY},
	.for_s = HOUR,
	.summary = "The TLS certificate has expired, or will within a week.",
	.voters = "Once it has expired, browsers refuse this node's pages.",
	.command = "bcai-gov config show",
	.then = "Renew the certificate that the configuration names, then send "
		"the node HUP (`systemctl reload bcai-govd`).",
	.wake = "Only if it expires during a vote.",
},
[RULE_EXECUTION_STUCK] = {
	"ExecutionStuck", SEVERITY_WARNING, .is_public = true,
	.when = {METRIC_EXECUTION_OLDEST, TEST_WAITED, HOUR},
	.for_s = MINUTE,
	.summary = "A decision has been due for {value} and is not executed.",
	.voters = "What they decided has not happened. It expires when "
		"`execution.window_ms` is over.",
	.command = "bcai-gov execution list",
	.then = "`bcai-gov execution show NUMBER` says what it waits for: "
		"signatures, a chain, a payer, or a call that fails.",
	.wake = "Only for an emergency proposal, or if its window ends before "
		"the next working day.",
},
[RULE_CHAIN_UNREACHABLE] = {
	"ChainUnreachable", SEVERITY_WARNING,
	.when = {METRIC_CHAIN_REACHABLE, TEST_BELOW, 1},
	.for_s = 5 * MINUTE,
	.summary = "No end point of chain {label} answers.",
	.voters = "Voting goes on. Payments, deposits and anchors wait if a "
		"third of the validators cannot see the chain.",
	.command = "bcai-gov chain status",
	.then = "Check the provider and its allowance, or add a second "
		"[end point](operations/evm-endpoints.md).",
	.wake = "Not unless ExecutionStuck follows for something urgent.",
},
[RULE_CHAIN_UNUSABLE] = {
	"ChainUnusable", SEVERITY_WARNING,
	.when = {METRIC_CHAIN_PROBLEM, TEST_ABOVE, 0},
	.for_s = 5 * MINUTE,
	.summary = "Chain {label} answers, and this node has a problem with it.",
	.voters = "Voting goes on. Payments, deposits and anchors may wait.",
	.command = "bcai-gov chain status",
	.then = "It names the problem. `bcai-gov chain doctor` checks the end "
		"points, the contracts and this node's keys.",
	.wake = "Not unless ChainAlarm fires too.",
},
[RULE_PAYER_POOR] = {
	"PayerPoor", SEVERITY_WARNING,
	.when = {METRIC_CHAIN_PAYER_LOW, TEST_ABOVE, 0},
	.for_s = 15 * MINUTE,
	.summary = "The payer on chain {label} has too few coins for fees.",
	.voters = "Nothing while another validator can pay. When none can, "
		"decided payments and anchors wait.",
	.command = "bcai-gov chain status",
	.then = "Send coins to the payer's address that it shows.",
	.wake = "Never.",
},
[RULE_CHAIN_ALARM] = {
	"ChainAlarm", SEVERITY_CRITICAL,
	.when = {METRIC_CHAIN_ALERTS, TEST_GREW, HOUR},
	.except = "batch-held",
	.summary = "Something happened on a chain that the network did not "
		"decide: {label}.",
	.voters = "The treasury or their stake may be in danger.",
	.command = "bcai-gov chain status",
	.then = "For `keys-stolen` follow [When keys are stolen]"
		"(guide/safeguards.md#when-keys-are-stolen). `recovery-begun`: "
		"the recovery set is naming other validators. `vault-differs`: "
		"the vault does not hold what the ledger says. "
		"`execution-differs`: a payment had another effect than was "
		"decided. The log has the details.",
	.wake = "At once: the guards too, who can stop what is held.",
},
[RULE_DETECTOR_ALERT] = {
	"DetectorAlert", SEVERITY_INFO, .is_public = true,
	.when = {METRIC_DETECTOR_ALERTS, TEST_GREW, HOUR},
	.summary = "A detector has found something: {label}.",
	.voters = "Something about a vote or a validator is unusual. It is no "
		"verdict, and nobody loses a ballot by it.",
	.command = "bcai-gov alerts",
	.then = "Read the figures with [what a false alarm looks like]"
		"(reference/detectors.md#what-a-false-alarm-looks-like), and tell the "
		"council while the vote or its timelock runs.",
	.wake = "Never. It is news for the day.",
},
[RULE_NODE_GONE] = {
	"NodeGone", SEVERITY_CRITICAL,
	.when = {METRIC_READINGS_AGE, TEST_GONE, 30},
	.unless = {METRIC_IS_VALIDATOR, TEST_BELOW, 1},
	.for_s = MINUTE,
	.summary = "The node cannot be scraped, or its loop stands still.",
	.voters = "Those who use this node get no answer. If it is a "
		"validator, the others report that too.",
	.command = "bcai-gov doctor",
	.then = "Run it on the node's machine: it also tells why a node has "
		"stopped. If all is well there, look at the way from Prometheus "
		"to it. Never start a validator's key on another machine while "
		"the first may run or come back: it would sign twice. A node "
		"that was not scraped in the last hour counts as a validator. "
		"An alert without an `instance` means that the job has no "
		"target.",
	.wake = "At once.",
},
[RULE_OBSERVER_GONE] = {
	"ObserverGone", SEVERITY_WARNING,
	.when = {METRIC_READINGS_AGE, TEST_GONE, 30},
	.unless = {METRIC_IS_VALIDATOR, TEST_ABOVE, 0},
	.for_s = MINUTE,
	.summary = "The observer cannot be scraped, or its loop stands still.",
	.voters = "Those who use this node get no answer. Voting goes on at "
		"the others.",
	.command = "bcai-gov doctor",
	.then = "Run it on the node's machine: it also tells why a node has "
		"stopped. If all is well there, look at the way from Prometheus "
		"to it.",
	.wake = "Only if voters have no other node. Then route this alert to "
		"the pager.",
},
[RULE_WATCHDOG] = {
	"Watchdog", SEVERITY_NONE,
	.when = {.test = TEST_ALWAYS},
	.summary = "This alert always fires, to show that alerts arrive.",
	.voters = "Nothing. Route it to a service elsewhere that raises the "
		"alarm when it stops coming.",
	.command = "bcai-gov monitor alerts",
	.then = "When it has stopped, this shows what a node sees by itself. "
		"Then repair Prometheus or Alertmanager.",
	.wake = "When it stops: no other alert arrives either.",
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
	return drill_s > 0 && drill_s < rule->for_s ? drill_s : rule->for_s;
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
