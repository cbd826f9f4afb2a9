/* Validator metrics: which validators are online, and the signing record of
 * this validator. */
#include "node/monitor/internal.h"

#include "base/clock.h"
#include "node/api/health.h"

#include <string.h>

/* Time that a validator has to start signing after it has caught up. */
#define SETTLE_MS 10000u
#define NO_BLOCK  LABEL_BLOCK_COUNT

static int seat_of(const struct node *n)
{
	return strcmp(n->config->role, "observer") == 0
		       ? -1
		       : electorate_find(&n->voters, secret_key_public(n->key));
}

bool monitor_has_seat(const struct node *n)
{
	return seat_of(n) >= 0;
}

uint64_t monitor_overdue_ms(const struct node *n)
{
	const uint64_t beat_ms =
		ledger_params(n->ledger)->value[NETWORK_CONSENSUS_HEARTBEAT_MS];
	const uint64_t last_ms = n->commit.applied_ms ? n->commit.applied_ms
						      : n->monitor->began_ms;
	const uint64_t idle_ms =
		beat_ms ? clock_span_ms(last_ms + beat_ms, clock_mono_ms()) : 0;
	const uint64_t work_ms = health_waited_ms(n);

	return work_ms > idle_ms ? work_ms : idle_ms;
}

/* Returns why signing is prevented (one of SIGNING_BLOCKS), or NO_BLOCK.
 * Catching up and the end of an epoch do not count as reasons. */
static size_t signing_block(const struct node *n)
{
	struct consensus_status c;

	if (!node_is_validator(n))
		return SIGNING_NO_LOG;
	consensus_status(n->consensus, &c);
	if (c.may_sign || c.syncing || consensus_root(n->consensus)->seals)
		return NO_BLOCK;
	return c.log_is_old  ? SIGNING_LOG_OLD
	       : c.recalling ? SIGNING_RECALLING
			     : SIGNING_LOG_AHEAD;
}

static bool is_linked(const struct node *n, uint32_t voter)
{
	return net_peer_is_up(n->net, &n->voters.voters[voter].key);
}

static enum presence presence_of(const struct node *n, uint32_t voter, int seat)
{
	const struct monitor *m = n->monitor;

	if (seat < 0)
		return PRESENCE_UNKNOWN;
	if (voter == (uint32_t)seat)
		return signing_block(n) == NO_BLOCK && !n->sync.syncing &&
				       missed_blocks_is_heard(&m->attendance)
			       ? PRESENCE_ONLINE
			       : PRESENCE_SILENT;
	if (!is_linked(n, voter))
		return PRESENCE_UNLINKED;
	return m->silence[voter].is_silent ? PRESENCE_SILENT : PRESENCE_ONLINE;
}

enum presence monitor_presence(const struct node *n, uint32_t voter)
{
	return presence_of(n, voter, seat_of(n));
}

size_t monitor_strip(const struct node *n, struct strip_block out[STRIP_BLOCKS])
{
	return monitor_has_seat(n)
		       ? missed_blocks_strip(&n->monitor->attendance, out)
		       : 0;
}

void monitor_look_at_validators(struct node *n)
{
	struct monitor *m = n->monitor;
	struct liveness_moment now = {.is_stalled = monitor_overdue_ms(n) >=
						    LIVENESS_SILENT_MS,
				      .now_ms = clock_mono_ms()};
	struct consensus_status c;

	if (!monitor_has_seat(n)) {
		m->seated_ms = 0;
		return;
	}
	consensus_status(n->consensus, &c);
	now.view = c.view;
	for (uint32_t v = 0; v < n->voters.count; v++) {
		liveness_look(&m->silence[v], is_linked(n, v), &now);
		if (m->silence[v].was_linked && !m->silence[v].is_silent)
			m->offline_ms[v] = 0;
		else if (m->offline_ms[v] == 0)
			m->offline_ms[v] = now.now_ms;
	}
	if (m->seated_ms == 0 && health_is_synced(n))
		m->seated_ms = now.now_ms;
	if (m->seated_ms > 0 && now.now_ms >= m->seated_ms + SETTLE_MS)
		missed_blocks_begin(&m->attendance, c.view);
}

static void read_online(const struct node *n, int seat, struct readings *out)
{
	struct voter_set online = {0};
	const uint64_t now_ms = clock_mono_ms();
	uint64_t weight = 0, first_ms = now_ms;
	uint32_t offline = 0;

	for (uint32_t v = 0; v < n->voters.count; v++) {
		const uint64_t since_ms = n->monitor->offline_ms[v];

		if (presence_of(n, v, seat) == PRESENCE_ONLINE) {
			voter_set_add(&online, v);
			weight += n->voters.voters[v].weight;
		} else if (v != (uint32_t)seat) {
			offline++;
			if (since_ms > 0 && since_ms < first_ms)
				first_ms = since_ms;
		}
	}
	readings_set(out, METRIC_OFFLINE_LONGEST,
		     seconds_of(now_ms - first_ms));
	readings_set(out, METRIC_ONLINE_WEIGHT, (double)weight);
	readings_set(out, METRIC_VALIDATORS_OFFLINE, offline);
	readings_set(out, METRIC_MAY_FAIL,
		     liveness_may_fail(&n->voters, &online));
}

static void read_own(const struct node *n, struct readings *out)
{
	const struct missed_blocks *a = &n->monitor->attendance;
	struct strip_block strip[STRIP_BLOCKS];
	const size_t count = missed_blocks_strip(a, strip);
	const size_t block = signing_block(n);
	uint32_t missed = 0;

	for (size_t i = 0; i < count; i++)
		missed += strip[i].mark == STRIP_MISSED;
	readings_set(out, METRIC_SIGNING_ENABLED, block == NO_BLOCK);
	for (size_t i = 0; i < LABEL_BLOCK_COUNT; i++)
		readings_set_at(out, METRIC_SIGNING_BLOCKED, i, i == block);
	readings_set(out, METRIC_SIGNED, (double)a->signed_blocks);
	readings_set(out, METRIC_MISSED, (double)a->missed_blocks);
	readings_set(out, METRIC_MISSED_CONSECUTIVE,
		     n->sync.syncing ? 0 : (double)a->consecutive);
	readings_set(out, METRIC_MISSED_RECENT, missed);
	readings_set(out, METRIC_LAST_SIGNED, (double)a->last_signed);
	readings_set(out, METRIC_TURNS_MADE, (double)a->turns_made);
	readings_set(out, METRIC_TURNS_FAILED, (double)a->turns_failed);
}

void monitor_read_validators(const struct node *n, struct readings *out)
{
	const int seat = seat_of(n);
	uint64_t weight = 0;

	for (uint32_t v = 0; v < n->voters.count; v++)
		weight += n->voters.voters[v].weight;
	readings_set(out, METRIC_IS_VALIDATOR, seat >= 0);
	readings_set(out, METRIC_VALIDATORS, n->voters.count);
	readings_set(out, METRIC_VALIDATORS_WEIGHT, (double)weight);
	readings_set(out, METRIC_QUORUM_WEIGHT,
		     (double)electorate_quorum(&n->voters));
	if (seat < 0)
		return;
	readings_set(out, METRIC_OWN_WEIGHT,
		     (double)n->voters.voters[seat].weight);
	read_online(n, seat, out);
	read_own(n, out);
}
