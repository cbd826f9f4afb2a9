/* Health and readiness checks of this node. They cover consensus as well as
 * local resources, so they also fail when a validator does not sign or the
 * network finalises no blocks. */
#include "node/state.h"

#include "node/api/health.h"
#include "base/assert.h"
#include "base/clock.h"
#include "base/network_time.h"
#include "base/protocol.h"
#include "base/span.h"
#include "monitor/rules.h"
#include "node/api/diagnosis.h"
#include "node/api/listener.h"
#include "node/commit/commit.h"
#include "node/driver/clocks.h"
#include "node/driver/sign_recovery.h"
#include "node/epoch/upgrade.h"
#include "node/epoch/owner.h"
#include "node/mempool/own_txs.h"
#include "node/monitor/delays.h"
#include "node/monitor/facts.h"
#include "node/monitor/monitor.h"
#include "node/monitor/peer_reports.h"
#include "node/notify/notify.h"
#include "node/pruning/pruning.h"
#include "node/sync/snapshots.h"
#include "node/sync/sync.h"
#include "node/trustee/trustee.h"

#include <string.h>

bool health_is_synced(const struct node *n)
{
	struct diagnosis d;

	diagnosis_make(&d, n);
	return d.result.is_synced;
}

static void check_row(struct admin_check *out, const char *name, bool ok,
		      const char *format, unsigned long long a,
		      unsigned long long b)
{
	out->name = name;
	out->ok = ok;
	snprintf(out->text, sizeof(out->text), format, a, b);
}

#define append(row, ...) diagnosis_append((row)->text, __VA_ARGS__)

/* Fail the row with the text that `ready` gives for the condition. */
static void fail_row(struct admin_check *out, const struct diagnosis *d,
		     enum condition condition)
{
	out->ok = false;
	diagnosis_explain(out->text, d, condition);
}

/* A row that could not be verified neither passes nor fails. */
static void unknown_row(struct admin_check *out, const char *name,
			const char *text)
{
	*out = (struct admin_check){
		.name = name, .ok = true, .is_warning = true};
	append(out, "%s", text);
}

#define LACKING_NAMED 4u

static void check_upgrade(struct admin_check *out, const struct node *n)
{
	const struct upgrade_plan *plan = upgrade_plan(n);
	struct public_key lacking[LACKING_NAMED];
	uint32_t count = upgrade_lacking(n, lacking, LACKING_NAMED);
	char when[UPGRADE_WHEN_BYTES], key[NODE_LABEL_BYTES];

	upgrade_when(when, n);
	out->name = "upgrade";
	out->ok = upgrade_urgency(n) == URGENCY_NONE;
	if (!plan->version) {
		snprintf(out->text, sizeof(out->text),
			 "none scheduled; protocol version %u",
			 governance_protocol(ledger_governance(n->ledger), 0));
		return;
	}
	if (out->ok && commit_durable_height(n) >= plan->height) {
		snprintf(out->text, sizeof(out->text),
			 "none scheduled; protocol version %u is active %s",
			 plan->version, when);
		return;
	}
	snprintf(out->text, sizeof(out->text),
		 "protocol version %u is required %s; this node supports up to "
		 "version %u",
		 plan->version, when, protocol_version_supported());
	if (plan->version > protocol_version_supported() + 1) {
		append(out, "; if the version is mistyped, a technical "
			    "proposal may be able to correct or cancel it");
		return;
	}
	for (uint32_t i = 0; i < count && i < LACKING_NAMED; i++)
		append(out, "%s %s",
		       i == 0 ? "; validators not yet upgraded:" : ",",
		       label_of_key(key, n, &lacking[i]));
	if (count > LACKING_NAMED)
		append(out, " and %u more", count - LACKING_NAMED);
}

static void check_disk(struct admin_check *out, const struct node *n)
{
	struct err_text text;

	out->name = "disk";
	out->ok = data_dir_has_room(n->config->data_dir, &text);
	snprintf(out->text, sizeof(out->text), "%s", text.text);
	if (!out->ok)
		append(out, "; see \"Reclaim disk space\" in "
			    "doc/operations/disk.md");
}

static bool keeps_missing_blocks(const struct node *n)
{
	const struct comparison *c = &rule_get(RULE_NOT_SIGNING)->when;

	return readings_get(monitor_latest(n), c->metric, 0) > c->threshold;
}

/* The node's own note may advise a new sign log, with which both processes
 * would sign. */
static const char *note_of(const struct node *n)
{
	if (n->recovery.is_outvoted)
		return RECOVERY_OUTVOTED;
	return peer_health_has_duplicate(n)
		       ? "another process uses this node's key; stop the copy, "
			 "as the row identity of bcai-gov health describes"
		       : n->note;
}

static const char *signing_text(char waits[ERR_TEXT_BYTES],
				const struct diagnosis *d)
{
	const struct node *n = d->node;

	if (n->note)
		return note_of(n);
	if (d->facts.seat < 0)
		return "no: this node is an observer, not a validator";
	if (d->result.own == ABSENCE_DISK_STALLED)
		return "no: votes cannot be written to disk; see the row "
		       "storage";
	if (d->result.own == ABSENCE_DATA_MISSING)
		return "no: a finalised block is missing; see the row synced";
	if (d->result.own == ABSENCE_SIGN_LOG_AHEAD)
		return "not yet: this validator's key has already signed for "
		       "later blocks than this node has; see the row synced";
	if (recovery_explain(n, waits))
		return waits;
	if (n->clock_hold.is_active)
		return "no: waiting for the clock; see the row clock";
	if (d->result.own == ABSENCE_SYNCING)
		return "paused until this validator is in sync";
	return keeps_missing_blocks(n)
		       ? "no: this validator's votes are late or do not reach "
			 "the others; check bcai-gov peers, the disk and the "
			 "CPU"
		       : "yes: this validator signs consensus votes";
}

/* Check that the node signs if it is in the validator set and is not configured
 * as an observer. Outside the set, a note means that the node was elected but
 * cannot validate, or that its key was retired. */
static void check_signing(struct admin_check *out, const struct diagnosis *d)
{
	const struct node *n = d->node;
	const enum absence own = d->result.own;
	char waits[ERR_TEXT_BYTES];
	struct err_text cause;
	const enum token_state token = signer_state(n->signer, &cause);
	const enum doubt evidence = recovery_evidence(n);

	out->name = "signing";
	if (electorate_find(&n->voters, secret_key_public(n->key)) < 0)
		out->ok = !n->note;
	else
		out->ok = d->facts.seat < 0 || own == ABSENCE_SYNCING ||
			  (own == ABSENCE_NONE && !n->clock_hold.is_active &&
			   !keeps_missing_blocks(n));
	if (evidence == DOUBT_LOST_BLOCKS || evidence == DOUBT_CONFLICT ||
	    evidence == DOUBT_LATER_BACKUP || evidence == DOUBT_PEER_AHEAD)
		out->ok = false;
	out->is_token =
		own == ABSENCE_TOKEN || (out->ok && token == TOKEN_FAILS);
	if (out->is_token) {
		out->ok = false;
		append(out, "no: the token of the node key cannot sign: %s",
		       cause.text);
		return;
	}
	append(out, "%s", signing_text(waits, d));
	if (token == TOKEN_FAILS)
		append(out, "; its token also fails: %s", cause.text);
	else
		delays_describe_signing(out, n);
}

#define AWAY_NAMED 2u

/* The age of the block at `height`, as text. */
static const char *span_since(char out[SPAN_BYTES], const struct node *n,
			      uint64_t height)
{
	struct block_header header;

	if (blockstore_header(n->store, &header, height) != ERR_OK)
		return "some time";
	return span_text(out, clock_span_ms(header.time_ms, network_time_ms()));
}

/* List inactive validators. Absence does not remove a validator from the set,
 * so an operator has to act. */
static void name_away(struct admin_check *out, const struct node *n)
{
	const struct governance *g = ledger_governance(n->ledger);
	const struct validator_set *s =
		governance_validators(g, governance_running_epoch(g));
	char key[NODE_LABEL_BYTES], span[SPAN_BYTES];
	uint32_t count = 0;

	for (uint32_t i = 0; i < s->count; i++) {
		uint64_t seen = governance_validator_seen(g, i);

		if (!governance_validator_is_away(g, i) || ++count > AWAY_NAMED)
			continue;
		append(out,
		       "; %s has proposed no block since height %llu, %s ago",
		       label_of_key(key, n, &s->list[i].key),
		       (unsigned long long)seen, span_since(span, n, seen));
	}
	if (count > AWAY_NAMED)
		append(out, "; %u more inactive", count - AWAY_NAMED);
}

/* Report how many more validators may fail, and what a pending change of the
 * validator set is waiting for. */
static void check_validators(struct admin_check *out, const struct diagnosis *d)
{
	const struct node *n = d->node;
	const struct assessment *a = &d->result;
	const uint32_t online = voter_set_count(&a->online);
	const char *wait = epoch_waits_for(n);

	check_row(out, "validators", !epoch_is_stuck(n), "%llu in the set",
		  n->voters.count, 0);
	out->is_warning =
		out->ok && (!a->is_verified || online < n->voters.count ||
			    (a->may_fail == 0 && online > 1));
	if (!a->is_verified)
		append(out, "; no peer reports which of them are online");
	else if (a->may_fail < 0)
		append(out, ", %u online, which is not a quorum", online);
	else if (a->may_fail == 0 && a->is_needed)
		append(out,
		       ", %u online, but they reach a quorum only through this "
		       "node; see bcai-gov validator can-stop",
		       online);
	else if (a->may_fail == 0)
		append(out,
		       ", %u online; the next failure can halt the network",
		       online);
	else
		append(out, ", %u online; %d more may fail", online,
		       a->may_fail);
	name_away(out, n);
	if (wait)
		append(out, "; a change of the set is waiting for %s", wait);
}

static void check_finality(struct admin_check *out, const struct diagnosis *d)
{
	const uint64_t overdue_ms = d->result.overdue_ms;

	check_row(out, "finality", true,
		  overdue_ms >= ASSESSMENT_TIMEOUT_MS
			  ? "the next finalised block is overdue by %llu s"
			  : "no block is overdue",
		  overdue_ms / 1000, 0);
	if (d->facts.is_stranded ||
	    d->result.condition == CONDITION_DUPLICATE_KEY)
		unknown_row(out, "finality",
			    "unknown until this node is in sync");
	else if (d->result.condition == CONDITION_CUT_OFF)
		unknown_row(out, "finality", "unknown; see the row quorum");
	else if (overdue_ms > d->facts.halt_ms)
		fail_row(out, d, CONDITION_HALTED);
	else
		out->is_warning = overdue_ms >= ASSESSMENT_TIMEOUT_MS;
}

void health_why_late(const struct node *n, struct err_text *text)
{
	struct diagnosis d;
	const char *where = "this validator has received the transaction";
	char network[96] = "";

	diagnosis_make(&d, n);
	if (d.result.condition == CONDITION_DUPLICATE_KEY) {
		diagnosis_explain(text->text, &d, d.result.condition);
		return;
	}
	if (!node_is_validator(n))
		where = txpool_ready_count(n->txpool) > 0
				? "no reachable validator accepts the "
				  "transaction; this node will forward it as "
				  "soon as one does"
				: "the transaction was forwarded to a "
				  "validator, and will be forwarded to the "
				  "others in turn";
	if (facts_waited_ms(n) >= 1000)
		snprintf(network, sizeof(network),
			 "; this node has seen no new finalised block for %llu "
			 "s; see bcai-gov ready",
			 (unsigned long long)facts_since_block_ms(n) / 1000);
	err_set(text, ERR_TIMEOUT, "%s%s", where, network);
}

#define MISSED_NAMED 2u
#define MORE_BYTES   sizeof("; 999 more unreachable")

/* List unreachable peers with the reason. Some peers may always be down, so the
 * check fails only if the node has no peer and is not a quorum on its own. */
static void check_peers(struct admin_check *out, const struct diagnosis *d)
{
	const struct node *n = d->node;
	struct net_peer_info missed[MISSED_NAMED];
	size_t count = net_missed_peers(n->net, missed, MISSED_NAMED);
	struct net_peer_info refused[NET_REFUSED_MAX];
	const size_t refused_count = net_refused_peers(n->net, refused);
	size_t named = 0;
	struct net_counters counters;
	char key[NODE_LABEL_BYTES];

	net_counters(n->net, &counters);
	out->name = "peers";
	out->ok = counters.peers_up > 0 || epoch_is_own_quorum(n, &n->voters);
	snprintf(out->text, sizeof(out->text), "%u connected",
		 counters.peers_up);
	if (refused_count > 0)
		append(out, "; this node refuses %zu more (see bcai-gov peers)",
		       refused_count);
	for (; named < count && named < MISSED_NAMED; named++) {
		const struct net_peer_info *p = &missed[named];
		const size_t used = strlen(out->text);

		append(out, "; %s %s is unreachable: %s",
		       p->validator ? "validator" : "peer",
		       label_of_key(key, n, &p->key),
		       p->last_error[0] ? p->last_error : "no response yet");
		/* Count a further peer instead of truncating its reason. */
		if (named > 0 &&
		    strlen(out->text) + MORE_BYTES >= sizeof(out->text)) {
			out->text[used] = '\0';
			break;
		}
	}
	out->is_warning = out->ok && net_misses_protected(n->net);
	if (!out->ok && count == 0 && refused_count == 0)
		append(out, "; check the settings bootstrap and listen, and "
			    "the firewall");
	if (count > named)
		append(out, "; %zu more unreachable", count - named);
}

static void tell_offence(struct admin_check *out, const struct offence *o,
			 const char *who)
{
	char now[80] = "stays in the validator set until the others can "
		       "continue without it";

	if (o->out > 0)
		snprintf(now, sizeof(now),
			 "is excluded from the validator set since epoch %u",
			 o->out);
	out->name = "evidence";
	out->ok = false;
	snprintf(out->text, sizeof(out->text),
		 "%s %s %llu of consensus epoch %u, and %s", who,
		 o->charge.kind == EVIDENCE_FALSE_VOUCH
			 ? "vouched for a forged transaction in batch"
			 : "signed conflicting messages in view",
		 (unsigned long long)o->charge.view, o->charge.epoch, now);
}

/* Report evidence that has excluded this node, or that will exclude a
 * validator. Returns false if there is no row to show. */
static bool check_evidence(struct admin_check *out, const struct node *n)
{
	const struct governance *g = ledger_governance(n->ledger);
	const struct public_key *own = secret_key_public(n->key);
	bool has_weight = validator_plan_weight(
				  &governance_settings(g)->validators, own) > 0;
	char name[NODE_LABEL_BYTES];
	uint32_t count;
	const struct offence *all = governance_offences(g, &count);

	for (uint32_t i = 0; i < count; i++) {
		const struct public_key *key =
			&governance_account(g, all[i].account)->key;
		bool is_own = public_key_equal(key, own);

		if (all[i].out > 0 && (!is_own || has_weight))
			continue;
		tell_offence(out, &all[i],
			     is_own ? "this node's key"
				    : label_of_key(name, n, key));
		return true;
	}
	return false;
}

/* Returns false if there is no row to show. */
static bool check_submissions(struct admin_check *out, const struct node *n)
{
	if (!own_txs_explain(n->own_txs, out->text))
		return false;
	out->name = "submissions";
	out->ok = false;
	return true;
}

static bool check_owner_key(struct admin_check *out, const struct node *n)
{
	if (!owner_explain_conflict(n, out->text))
		return false;
	out->name = "owner key";
	out->ok = false;
	return true;
}

static void check_quorum(struct admin_check *out, const struct diagnosis *d)
{
	const struct assessment *a = &d->result;
	const struct electorate *voters = d->facts.voters;

	if (a->condition == CONDITION_DUPLICATE_KEY) {
		unknown_row(out, "quorum", "unknown; see the row identity");
		return;
	}
	/* The node's validator set may be outdated. */
	if (!a->is_verified && !d->facts.is_level) {
		unknown_row(out, "quorum",
			    "unknown until this node is in sync");
		return;
	}
	check_row(out, "quorum", true,
		  "validators with weight %llu of %llu are ", a->online_weight,
		  voters->total);
	append(out, "%s; finalising a block needs %llu",
	       a->is_verified ? "online" : "connected",
	       (unsigned long long)electorate_quorum(voters));
	if (a->is_verified)
		diagnosis_name_absent(out->text, d);
	if (a->condition == CONDITION_CUT_OFF ||
	    a->condition == CONDITION_NO_PATH)
		fail_row(out, d, a->condition);
	else if (!a->has_quorum)
		fail_row(out, d, CONDITION_NO_QUORUM);
}

static void check_synced(struct admin_check *out, const struct diagnosis *d)
{
	const struct node *n = d->node;
	const enum condition condition = d->result.condition;
	struct net_counters counters;

	net_counters(n->net, &counters);
	check_row(out, "synced", true,
		  counters.peers_up == 0
			  ? "this node is at height %llu and has no peers"
		  : epoch_is_own_quorum(n, &n->voters)
			  ? "this node is at height %llu"
			  : "this node is at height %llu, its peers at %llu",
		  commit_durable_height(n), n->sync.target);
	if (d->result.is_synced)
		return;
	if (condition != CONDITION_NO_QUORUM &&
	    (condition != CONDITION_CUT_OFF || d->facts.has_other_history)) {
		fail_row(out, d, condition);
	} else if (counters.peers_up == 0 ||
		   peer_reports_has_higher(n, commit_durable_height(n))) {
		fail_row(out, d, CONDITION_HEIGHT_UNKNOWN);
	} else {
		check_row(out, "synced", true,
			  "this node is at height %llu, and no connected peer "
			  "reports more; only a quorum can confirm the height",
			  commit_durable_height(n), 0);
		out->is_warning = true;
	}
}

static void check_storage(struct admin_check *out, const struct diagnosis *d)
{
	const struct node *n = d->node;

	check_row(out, "storage", store_writer_error(n->writer, NULL) == ERR_OK,
		  "%llu bytes queued for writing to disk (limit: %llu MiB)",
		  store_writer_queued_bytes(n->writer), 256);
	if (d->result.condition == CONDITION_DISK_STALLED)
		fail_row(out, d, CONDITION_DISK_STALLED);
	else
		delays_describe_disk(out, n);
}

#define MIB (1u << 20)

static void check_pool(struct admin_check *out, const struct node *n)
{
	const uint64_t limit = n->config->pool_bytes;
	const bool in_mib = limit % MIB == 0;

	check_row(out, "pool", txpool_bytes(n->txpool) < limit,
		  "%llu bytes of transactions in the mempool (limit: %llu",
		  txpool_bytes(n->txpool), in_mib ? limit / MIB : limit);
	append(out, " %s)", in_mib ? "MiB" : "bytes");
}

size_t health_look(struct node *n, struct admin_check *out, size_t max)
{
	struct admin_check rows[32] = {0};
	struct diagnosis d;
	size_t count = 0;

	diagnosis_make(&d, n);
	check_disk(&rows[count++], n);
	count += pruning_health(n, &rows[count]);
	count += snapshots_health(n, &rows[count]);
	check_storage(&rows[count++], &d);
	check_quorum(&rows[count++], &d);
	check_validators(&rows[count++], &d);
	check_synced(&rows[count++], &d);
	check_signing(&rows[count++], &d);
	check_finality(&rows[count++], &d);
	check_pool(&rows[count++], n);
	check_upgrade(&rows[count++], n);
	check_peers(&rows[count++], &d);
	count += peer_health(n, &rows[count]);
	count += check_evidence(&rows[count], n);
	count += check_submissions(&rows[count], n);
	count += check_owner_key(&rows[count], n);
	count += trustee_health(&rows[count], &d);
	count += listeners_health(n->listeners, &rows[count]);
	count += notify_health(n, &rows[count]);
	rows[count].name = "clock";
	rows[count].ok = clocks_look(n, rows[count].text, ERR_TEXT_BYTES);
	/* Detect a jump now, because clients act on this row before the next
	 * tick. */
	clocks_now_ms(n);
	clock_hold_health(n, &rows[count]);
	count++;
	assert(count <= sizeof(rows) / sizeof(rows[0]));
	if (count > max)
		count = max;
	memcpy(out, rows, count * sizeof(*out));
	return count;
}

enum err health_is_whole(const struct node *n, struct err_text *text)
{
	if (sync_is_whole(n))
		return ERR_OK;
	if (n->recovery.is_outvoted)
		return err_set(text, ERR_NOT_READY, RECOVERY_OUTVOTED);
	if (n->sync.target <= commit_durable_height(n))
		return err_set(text, ERR_NOT_READY,
			       "not found on this node, which may be behind: "
			       "too few peers have reported their height");
	return err_set(text, ERR_NOT_READY,
		       "not found on this node, which is still syncing: it is "
		       "at height %llu, its peers at %llu",
		       (unsigned long long)commit_durable_height(n),
		       (unsigned long long)n->sync.target);
}

enum err health_is_ready(const struct node *n, struct err_text *text)
{
	struct diagnosis d;

	diagnosis_make(&d, n);
	diagnosis_explain(text->text, &d, d.result.condition);
	return d.result.condition == CONDITION_READY ? ERR_OK : ERR_NOT_READY;
}

static void fill_quorum(struct admin_quorum *out, const struct assessment *a)
{
	*out = (struct admin_quorum){.is_verified = a->is_verified,
				     .has_quorum = a->has_quorum,
				     .may_fail = a->may_fail};
}

void health_fill_status(struct admin_status *out, const struct node *n)
{
	struct diagnosis d;

	diagnosis_make(&d, n);
	out->condition = d.result.condition;
	out->note = note_of(n);
	diagnosis_explain(out->problem, &d, d.result.condition);
	fill_quorum(&out->quorum, &d.result);
	out->weight_online = d.result.online_weight;
	out->synced = d.result.is_synced;
	out->signing = d.result.own == ABSENCE_NONE && !n->clock_hold.is_active;
}

void health_fill_validators(struct admin_validator *rows, size_t count,
			    struct admin_quorum *quorum, const struct node *n)
{
	struct diagnosis d;

	diagnosis_make(&d, n);
	fill_quorum(quorum, &d.result);
	quorum->has_duplicate = peer_health_has_duplicate(n);
	for (size_t v = 0; v < count; v++)
		rows[v].absence = absence_name(d.result.absences[v]);
}
