/* Assembly of the metric readings from the state of the node's modules. */
#include "node/monitor/internal.h"

#include "base/arena.h"
#include "base/clock.h"
#include "base/clock_sync.h"
#include "bridge/bridge.h"
#include "node/api/diagnosis.h"
#include "node/api/listener.h"
#include "node/commit/commit.h"
#include "node/driver/clocks.h"
#include "node/epoch/upgrade.h"
#include "node/monitor/alerts.h"
#include "node/monitor/availability.h"
#include "node/monitor/control_watch.h"
#include "node/monitor/delays.h"
#include "node/monitor/facts.h"
#include "node/notify/notify.h"
#include "node/pruning/pruning.h"
#include "node/sync/sync.h"
#include "node/trustee/trustee.h"

#include <math.h>
#include <stdlib.h>
#include <sys/stat.h>

/* Count descriptors only this often, because older kernels must list them
 * all. */
#define DESCRIPTORS_EVERY_S 10u
/* Older decisions are not news, even to a node that was off. */
#define MISSED_MAX_MS (30 * MS_DAY)

void monitor_open(struct node *n)
{
	struct monitor *m = n->monitor = mem_alloc(sizeof(*m));
	struct stat st;

	m->began_ms = clock_mono_ms();
	m->made_wall_ms = m->began_wall_ms = clock_wall_ms();
	m->clock_ms = (int64_t)m->began_wall_ms - (int64_t)m->began_ms;
	if (stat(node_path(n, "genesis.json"), &st) == 0 && st.st_mtime > 0)
		m->made_wall_ms = (uint64_t)st.st_mtime * 1000;
	m->alerts_seen = governance_alert_count(ledger_governance(n->ledger));
	m->descriptors = (double)NAN;
	m->news_ms = ledger_last_block(n->ledger)->height > 0
			     ? clock_span_ms(MISSED_MAX_MS, m->began_wall_ms)
			     : m->began_wall_ms;
	failed_decisions_open(n);
	availability_open(n);
	control_watch_open(n);
	readings_init(&m->latest);
}

void monitor_close(struct node *n)
{
	if (!n->monitor)
		return;
	availability_close(n);
	peer_reports_fini(&n->monitor->reports);
	control_watch_close(n);
	free(n->monitor);
	n->monitor = NULL;
}

/* Once the node has been in sync, every block is new, whatever the clock shows.
 */
bool monitor_is_history(const struct node *n, const struct ledger_update *up)
{
	return !n->monitor->has_caught_up &&
	       up->block.time_ms < n->monitor->news_ms;
}

/* This second's slot still contains the totals of
 * one minute ago. */
double recent_mean(const struct recent *r, uint64_t second,
		   const struct histogram *h)
{
	const uint64_t count = h->count - r->at[second % RECENT_SECONDS].count;
	const uint64_t us = h->sum_us - r->at[second % RECENT_SECONDS].sum_us;

	return count ? (double)us / 1e6 / (double)count : 0;
}

static void recent_note(struct recent *r, uint64_t second,
			const struct histogram *h)
{
	r->at[second % RECENT_SECONDS].count = h->count;
	r->at[second % RECENT_SECONDS].sum_us = h->sum_us;
}

static void read_node(const struct node *n, struct readings *out)
{
	int64_t ahead_ms;

	snprintf(out->network, sizeof(out->network), "%s",
		 n->genesis->chain_id);
	readings_set(out, METRIC_NETWORK_INFO, 1);
	readings_set(out, METRIC_UP_SINCE,
		     seconds_of(n->monitor->began_wall_ms));
	readings_set(out, METRIC_READINGS_AGE, 0);
	readings_set(out, METRIC_JOINING, 0);
	readings_set(out, METRIC_UPGRADE_NEEDED, upgrade_urgency(n));
	if (!clocks_ahead_ms(n, &ahead_ms))
		return;
	readings_set(out, METRIC_CLOCK_OFFSET, (double)ahead_ms / 1000);
	readings_set(out, METRIC_CLOCK_ERROR, (double)llabs(ahead_ms) / 1000);
}

static void read_condition(const struct diagnosis *d, struct readings *out)
{
	const enum condition condition = d->result.condition;
	const uint64_t height = commit_durable_height(d->node);
	/* With data missing, a finalization proves a height that no peer has.
	 */
	const uint64_t target =
		condition == CONDITION_DATA_MISSING ? 0 : d->node->sync.target;
	struct net_counters c;

	net_counters(d->node->net, &c);
	readings_set(out, METRIC_CUT_OFF,
		     condition == CONDITION_CUT_OFF ||
			     (c.peers_up == 0 && !d->result.has_quorum));
	readings_set(out, METRIC_READY, condition == CONDITION_READY);
	diagnosis_explain(out->not_ready, d, condition);
	readings_set(out, METRIC_FINALITY_OVERDUE,
		     seconds_of(d->result.overdue_ms));
	readings_set(out, METRIC_SYNCING, !d->facts.is_level);
	readings_set(out, METRIC_SYNC_BEHIND,
		     target > height ? (double)(target - height) : 0);
}

static void read_finality(const struct node *n, struct readings *out)
{
	const struct monitor *m = n->monitor;
	const uint64_t height = commit_durable_height(n);
	struct consensus_status c;

	consensus_status(n->consensus, &c);
	readings_set(out, METRIC_HEIGHT, (double)height);
	readings_set(out, METRIC_LAST_FINALISED,
		     seconds_of(commit_durable_time_ms(n)));
	readings_set_histogram(out, METRIC_FINALITY, &m->finality);
	readings_set(
		out, METRIC_FINALITY_RECENT,
		recent_mean(&m->recent_finality, m->seconds, &m->finality));
	readings_set(out, METRIC_EPOCH, c.epoch);
	readings_set(out, METRIC_VIEW, (double)c.view);
	readings_set_counts(out, METRIC_VIEWS_FAILED, m->views_failed);
	readings_set(out, METRIC_EQUIVOCATIONS, (double)m->equivocations);
	readings_set(out, METRIC_ROOT_MISMATCHES, (double)m->mismatches);
}

static void read_peers(const struct node *n, struct readings *out)
{
	struct net_counters c;

	net_counters(n->net, &c);
	readings_set(out, METRIC_PEERS_CONNECTED, c.peers_up);
	readings_set(out, METRIC_DUPLICATE_KEY, peer_health_has_duplicate(n));
	readings_set_at(out, METRIC_PEERS, DIRECTION_IN, c.peers_inbound);
	readings_set_at(out, METRIC_PEERS, DIRECTION_OUT, c.peers_outbound);
	readings_set_counts(out, METRIC_NETWORK_BYTES,
			    (const uint64_t[]){[DIRECTION_IN] = c.bytes_in,
					       [DIRECTION_OUT] = c.bytes_out});
}

static void read_queues(const struct node *n, struct readings *out)
{
	const uint64_t now_ms = clock_mono_ms();
	const uint64_t since_ms[LABEL_QUEUE_COUNT] = {
		[QUEUE_TRANSACTIONS] = txpool_oldest_ms(n->txpool),
		[QUEUE_BLOCKS] = n->commit.queue ? n->commit.queue->came_ms : 0,
		[QUEUE_WRITES] = n->drive.writes ? n->drive.writes->came_ms : 0,
	};

	for (size_t i = 0; i < LABEL_QUEUE_COUNT; i++)
		readings_set_at(out, METRIC_QUEUE_OLDEST, i,
				since_ms[i] ? seconds_of(now_ms - since_ms[i])
					    : 0);
	readings_set(out, METRIC_TRANSACTIONS_WAITING,
		     (double)txpool_count(n->txpool));
	readings_set_counts(out, METRIC_TRANSACTIONS, n->monitor->transactions);
	readings_set_counts(
		out, METRIC_SIGNATURES,
		(const uint64_t[]){[CHECKER_SELF] =
					   batchpool_verified_txs(n->batches),
				   [CHECKER_VOUCH] = 0});
}

/* The metric is shared with the chain keys, which are read first. */
static void read_token(const struct node *n, struct readings *out)
{
	const enum token_state state = signer_state(n->signer, NULL);

	if (state == TOKEN_WORKS || state == TOKEN_FAILS)
		readings_set(out, METRIC_HARDWARE_KEY_FAILING,
			     state == TOKEN_FAILS ||
				     readings_get(out,
						  METRIC_HARDWARE_KEY_FAILING,
						  0) > 0);
}

/* A time in the future, left by a wrong clock, must not silence BackupOld. */
static uint64_t backup_age_ms(const struct monitor *m, uint64_t backup_ms)
{
	const uint64_t since_ms = backup_ms ? backup_ms : m->made_wall_ms;

	return since_ms > clock_wall_ms() + CLOCK_JUMP_MS
		       ? clock_span_ms(m->began_ms, clock_mono_ms())
		       : clock_span_ms(since_ms, clock_wall_ms());
}

static void read_disk(struct node *n, struct readings *out)
{
	const struct monitor *m = n->monitor;
	const uint64_t backup_ms = n->backed_up.verified_ms;
	struct store_writer_stats s;

	store_writer_stats(n->writer, &s);
	readings_set_histogram(out, METRIC_DISK_SYNC, &s.synced);
	readings_set(out, METRIC_DISK_SYNC_RECENT,
		     recent_mean(&m->recent_disk, m->seconds, &s.synced));
	readings_set_at(out, METRIC_STORAGE, STORAGE_SIGN_LOG,
			(double)store_writer_signlog_bytes(n->writer));
	pruning_measure(n, out);
	readings_set(out, METRIC_BACKUP_LAST, seconds_of(backup_ms));
	readings_set(out, METRIC_BACKUP_AGE,
		     seconds_of(backup_age_ms(m, backup_ms)));
}

void monitor_read(struct node *n, struct readings *out)
{
	struct diagnosis d;

	diagnosis_make(&d, n);
	readings_init(out);
	monitor_look_at_alerts(n);
	monitor_read_process(out, n->monitor->descriptors);
	read_node(n, out);
	read_finality(n, out);
	read_condition(&d, out);
	monitor_read_validators(n, &d.result, out);
	availability_measure(n, out);
	read_peers(n, out);
	read_queues(n, out);
	read_disk(n, out);
	monitor_read_proposals(n, out);
	control_watch_read(n, out);
	trustee_measure(out, &d);
	mainchain_measure(n->mainchain, out);
	read_token(n, out);
	delays_read(n, out);
	readings_set_counts(out, METRIC_CHAIN_ALERTS, n->monitor->chain_alerts);
	listeners_measure(n->listeners, out);
	notify_read(n, out);
	alerts_read_checks(n, out);
}

const struct readings *monitor_latest(const struct node *n)
{
	return &n->monitor->latest;
}

void monitor_on_second(struct node *n)
{
	struct monitor *m = n->monitor;

	facts_tick(n);
	m->has_caught_up = m->has_caught_up || m->assessment.is_synced;
	if (m->seconds % DESCRIPTORS_EVERY_S == 0)
		m->descriptors = monitor_count_descriptors();
	monitor_look_at_validators(n);
	availability_on_second(n);
	control_watch_on_second(n);
	monitor_read(n, &m->latest);
	recent_note(&m->recent_finality, m->seconds, &m->latest.finality);
	recent_note(&m->recent_disk, m->seconds, &m->latest.disk_sync);
	recent_note(&m->recent_signing, m->seconds,
		    signer_durations(n->signer));
	m->seconds++;
	listeners_publish(n->listeners, &m->latest);
}
