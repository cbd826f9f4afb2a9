#include "node/monitor/facts.h"

#include "base/clock.h"
#include "monitor/rules.h"
#include "node/mempool/tx_relay.h"
#include "node/monitor/internal.h"

#include <string.h>

/* An assessment compares the reports of all validators with each other. */
#define TICK_MS_PER_VALIDATOR 5u
#define TICK_MIN_MS	      20u
/* Notarized blocks that may not have been stored when a node stopped. */
#define BLOCKS_IN_PROGRESS 2u
/* With a longer heartbeat, waiting for the next vote would take too long. */
#define HEARTBEAT_MAX_MS 5000u

int monitor_seat(const struct node *n)
{
	return strcmp(n->config->role, "observer") == 0
		       ? -1
		       : electorate_find(&n->voters, secret_key_public(n->key));
}

bool monitor_has_seat(const struct node *n)
{
	return monitor_seat(n) >= 0;
}

/* --- Finality --- */

/* An observer waits for a block after it has forwarded a transaction. */
uint64_t facts_waited_ms(const struct node *n)
{
	uint64_t work_ms =
		n->drive.work_told ? n->drive.work_ms : n->forward.waits_ms;

	/* The node then reports no work to consensus, but still waits. */
	if (commit_is_blocked(n))
		return facts_since_block_ms(n);
	if (!n->drive.work_told && work_ms == 0 && n->commit.queue)
		work_ms = n->commit.queue->came_ms;
	if (!n->drive.work_told && work_ms == 0)
		return 0;
	return clock_span_ms(
		work_ms > n->commit.applied_ms ? work_ms : n->commit.applied_ms,
		clock_mono_ms());
}

static uint64_t heartbeat_ms(const struct node *n)
{
	return ledger_params(n->ledger)->value[NETWORK_CONSENSUS_HEARTBEAT_MS];
}

static uint64_t last_block_ms(const struct node *n)
{
	return n->commit.applied_ms ? n->commit.applied_ms
				    : n->monitor->began_ms;
}

uint64_t facts_since_block_ms(const struct node *n)
{
	return clock_span_ms(last_block_ms(n), clock_mono_ms());
}

uint64_t monitor_overdue_ms(const struct node *n)
{
	const uint64_t beat_ms = heartbeat_ms(n);
	const uint64_t last_ms = last_block_ms(n);
	const uint64_t idle_ms =
		beat_ms ? clock_span_ms(last_ms + beat_ms, clock_mono_ms()) : 0;
	const uint64_t work_ms = facts_waited_ms(n);

	return work_ms > idle_ms ? work_ms : idle_ms;
}

/* `ready` fails at the same threshold as the alert, also during a drill. */
static uint64_t halt_ms(const struct node *n)
{
	const double seconds =
		comparison_threshold(&rule_get(RULE_NETWORK_HALTED)->when,
				     (uint32_t)n->config->alert_drill_s);

	return (uint64_t)(seconds * 1000);
}

/* --- The sign log and the data --- */

/* Catching up and the end of an epoch do not block signing for long. */
static enum absence signing_of(const struct node *n)
{
	struct consensus_status c;

	if (!node_is_validator(n))
		return monitor_has_seat(n) ? ABSENCE_NO_SIGN_LOG
					   : ABSENCE_OBSERVER;
	if (n->recovery.is_outvoted)
		return ABSENCE_RECALLING;
	consensus_status(n->consensus, &c);
	if (c.may_sign || c.syncing || consensus_root(n->consensus)->seals)
		return signer_state(n->signer, NULL) > TOKEN_WORKS
			       ? ABSENCE_TOKEN
			       : ABSENCE_NONE;
	if (c.log_is_old)
		return ABSENCE_SIGN_LOG_OLD;
	return c.recalling ? ABSENCE_RECALLING : ABSENCE_SIGN_LOG_AHEAD;
}

static uint64_t durable_view(const struct node *n)
{
	return n->commit.durable_epoch == n->voters.epoch
		       ? n->commit.durable_view
		       : 0;
}

/* A validator stores a block's payload before it logs its vote, so the data is
 * older than the log if it lacks that payload. */
static bool is_payload_lost(const struct node *n,
			    const struct certificate *notarization)
{
	const struct hash *digest = &notarization->what.digest;
	const struct block_header *h = consensus_block(n->consensus, digest);

	return h && !hash_is_zero(&h->payload) &&
	       !blockpool_find(n->blocks, digest);
}

/* At the start, consensus has only the records of the sign log. */
static void note_log_end(struct node *n)
{
	struct monitor *m = n->monitor;
	struct consensus_status c;
	unsigned notarized = 0;
	uint64_t view;

	consensus_status(n->consensus, &c);
	m->logged.epoch = c.epoch;
	m->logged.view = c.view;
	m->logged.final_view = c.finalised_view;
	for (view = c.view; view > m->logged.final_view &&
			    c.view - view < CONSENSUS_WINDOW_MAX;
	     view--) {
		const struct certificate *notarization = consensus_certificate(
			n->consensus, VOTE_NOTARIZE, view);

		if (consensus_certificate(n->consensus, VOTE_FINALIZE, view) ||
		    (notarization && is_payload_lost(n, notarization)))
			m->logged.final_view = view;
		if (notarization && notarized++ == BLOCKS_IN_PROGRESS)
			m->logged.notarized_view = view;
	}
}

/* Whether the sign log proves that the data lacks a block. */
static bool is_logged_final(const struct node *n)
{
	return n->monitor->logged.epoch == n->voters.epoch &&
	       n->monitor->logged.final_view > durable_view(n);
}

/* The sign log need not contain a finalization. It is also ahead if it has
 * many notarizations that no missing quorum explains, or if it ended well after
 * a finalised block that nobody has. */
static bool is_log_ahead(const struct node *n, enum absence signing)
{
	const struct monitor *m = n->monitor;

	if (signing == ABSENCE_SIGN_LOG_AHEAD || is_logged_final(n))
		return true;
	return m->logged.epoch == n->voters.epoch &&
	       ((m->logged.notarized_view > durable_view(n) &&
		 sync_is_current(n)) ||
		(m->missing_ms > 0 &&
		 m->logged.view > durable_view(n) + BLOCKS_IN_PROGRESS));
}

static bool lacks_batch(const struct node *n, const struct commit_item *item)
{
	const struct pooled_block *b = blockpool_find(n->blocks, &item->digest);

	for (uint32_t i = 0; b && !item->batches && i < b->ref_count; i++) {
		if (!batchpool_raw(n->batches, &b->refs[i].digest).data)
			return true;
	}
	return false;
}

/* Whether a finalised block is known to exist that no peer offers. */
static bool lacks_next_block(const struct node *n)
{
	const uint64_t height = ledger_last_block(n->ledger)->height;

	if (n->commit.apply || n->commit.root_due ||
	    peer_reports_has_higher(n, height))
		return false;
	return signing_of(n) == ABSENCE_SIGN_LOG_AHEAD || is_logged_final(n) ||
	       commit_lacks_body(n) ||
	       (n->commit.queue ? lacks_batch(n, n->commit.queue)
				: n->sync.proven > height);
}

static void watch_data(struct node *n, uint64_t now_ms)
{
	struct monitor *m = n->monitor;

	if (m->ticked_ms == 0)
		note_log_end(n);
	if (!lacks_next_block(n))
		m->missing_ms = 0;
	else if (m->missing_ms == 0 || m->missing_ms < n->commit.applied_ms)
		m->missing_ms = now_ms;
}

/* --- All facts --- */

static uint64_t age_ms(uint64_t since_ms)
{
	return since_ms ? clock_span_ms(since_ms, clock_mono_ms()) : 0;
}

static void gather_peers(struct health_facts *f, const struct node *n)
{
	for (uint32_t v = 0; v < n->voters.count; v++) {
		const struct liveness *s = &n->monitor->silence[v];
		struct peer_facts *p = &f->validators[v];

		*p = peer_reports_of(n, &n->voters.voters[v].key);
		p->is_protected =
			net_protects(n->net, &n->voters.voters[v].key);
		p->is_silent = s->is_silent;
		if (s->heard_ms > 0)
			p->vote_age_ms = age_ms(s->heard_ms);
	}
	f->relay = peer_reports_best_relay(n);
}

static bool has_heights(const struct node *n)
{
	if (node_is_validator(n))
		return sync_is_current(n);
	return peer_reports_has_current_peer(n);
}

void facts_assess(struct assessment *out, struct health_facts *facts,
		  const struct node *n)
{
	const struct monitor *m = n->monitor;
	struct health_facts *f = facts;

	f->voters = &n->voters;
	f->seat = monitor_seat(n);
	f->signing = signing_of(n);
	f->is_unheard = !missed_blocks_is_heard(&m->attendance);
	f->has_heartbeat =
		heartbeat_ms(n) > 0 && heartbeat_ms(n) <= HEARTBEAT_MAX_MS;
	f->is_level = sync_is_level(n);
	f->has_heights = has_heights(n);
	f->is_syncing = n->sync.syncing || (!f->is_level && !m->has_caught_up);
	f->is_outranked =
		peer_health_has_duplicate(n) && net_duplicate(n->net)->outranks;
	f->has_other_history =
		f->seat < 0 ? history_conflict(n) > 0 : n->recovery.is_outvoted;
	f->has_path = tx_relay_has_path(n);
	f->is_stranded = sync_is_stranded(n);
	f->is_log_ahead = is_log_ahead(n, f->signing);
	f->missing_ms = age_ms(m->missing_ms);
	f->write_wait_ms =
		n->drive.writes ? age_ms(n->drive.writes->came_ms) : 0;
	f->overdue_ms = monitor_overdue_ms(n);
	f->halt_ms = halt_ms(n);
	f->awaits_clock = n->clock_hold.is_active && f->seat >= 0 &&
			  n->voters.total - n->voters.voters[f->seat].weight <
				  electorate_quorum(&n->voters);
	f->needed_ms = age_ms(m->needed_ms);
	gather_peers(f, n);
	assessment_make(out, f);
}

static uint64_t tick_ms(const struct node *n)
{
	const uint64_t ms = (uint64_t)n->voters.count * TICK_MS_PER_VALIDATOR;

	return ms > TICK_MIN_MS ? ms : TICK_MIN_MS;
}

void facts_tick(struct node *n)
{
	struct monitor *m = n->monitor;
	const uint64_t now_ms = clock_mono_ms();
	struct health_facts facts;

	if (n->stopping ||
	    (m->ticked_ms > 0 && now_ms < m->ticked_ms + tick_ms(n)))
		return;
	watch_data(n, now_ms);
	m->ticked_ms = now_ms;
	facts_assess(&m->assessment, &facts, n);
	if (!m->assessment.is_needed)
		m->needed_ms = 0;
	else if (m->needed_ms == 0)
		m->needed_ms = now_ms;
	peer_reports_send(n, &m->assessment.report);
}
