#include "node/monitor/delays.h"

#include "base/clock.h"
#include "monitor/rules.h"
#include "node/api/diagnosis.h"
#include "node/api/health.h"
#include "node/driver/clocks.h"
#include "node/monitor/internal.h"

void delays_on_applied(struct node *n, const struct ledger_update *up)
{
	struct monitor *m = n->monitor;

	for (size_t i = 0; i < up->event_count; i++) {
		if (up->events[i].kind == EVENT_HALT)
			m->halt_ms[m->halts++ % RECENT_HALTS] =
				up->block.time_ms;
	}
}

/* Block time decides, so that old halts do not count while a node catches up.
 */
static uint32_t recent_halts(struct node *n)
{
	const struct monitor *m = n->monitor;
	const uint64_t now_ms = clocks_now_ms(n);
	uint32_t count = 0;

	for (size_t i = 0; i < RECENT_HALTS && i < m->halts; i++)
		count += clock_span_ms(m->halt_ms[i], now_ms) < MS_HOUR;
	return count;
}

static double signing_s(const struct node *n)
{
	return recent_mean(&n->monitor->recent_signing, n->monitor->seconds,
			   signer_durations(n->signer));
}

void delays_read(struct node *n, struct readings *out)
{
	struct consensus_status c;

	consensus_status(n->consensus, &c);
	readings_set(out, METRIC_SIGNING_RECENT, signing_s(n));
	readings_set(out, METRIC_CONSENSUS_DELTA, seconds_of(c.delta_ms));
	readings_set(out, METRIC_HALTS_RECENT, recent_halts(n));
}

static void describe(struct admin_check *row, const char *operation,
		     double mean_s, enum rule_id rule, const char *remedy)
{
	if (mean_s <= 0)
		return;
	diagnosis_append(row->text, "; %s takes %.1f ms", operation,
			 1000 * mean_s);
	if (mean_s <= rule_get(rule)->when.threshold)
		return;
	row->is_warning = row->ok;
	diagnosis_append(row->text, ", which slows finality; %s", remedy);
}

void delays_describe_signing(struct admin_check *row, const struct node *n)
{
	describe(row, "a signature", signing_s(n), RULE_HARDWARE_KEY_SLOW,
		 "use a faster token, or see doc/operations/hardware-keys.md");
}

void delays_describe_disk(struct admin_check *row, const struct node *n)
{
	const struct monitor *m = n->monitor;
	struct store_writer_stats stats;

	store_writer_stats(n->writer, &stats);
	describe(row, "a disk sync",
		 recent_mean(&m->recent_disk, m->seconds, &stats.synced),
		 RULE_DISK_SLOW,
		 "reduce the disk's load, or use a faster disk");
}
