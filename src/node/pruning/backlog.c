/* The pruning backlog: whether pruning keeps up with the setting `keep`, and
 * the corresponding row of `health` and `doctor`. */
#include "node/pruning/internal.h"

#include "base/clock.h"
#include "base/span.h"
#include "node/api/diagnosis.h"
#include "node/commit/commit.h"
#include "node/sync/snapshots.h"

#include <inttypes.h>

/* Waiting for a snapshot is normal for the duration of `keep`, clamped to this
 * range. */
#define PATIENCE_MS_MIN (10 * MS_SECOND)
#define PATIENCE_MS_MAX (600 * MS_SECOND)
/* A weekend and a few days of repair. */
#define SHORT_MS (7 * MS_DAY)

static uint64_t patience_ms(uint64_t keep)
{
	if (keep < PATIENCE_MS_MIN)
		return PATIENCE_MS_MIN;
	return keep < PATIENCE_MS_MAX ? keep : PATIENCE_MS_MAX;
}

/* The planned pause after a slow snapshot does not count as waiting. */
static bool lacks_snapshot(const struct node *n, uint64_t mono)
{
	const uint64_t since = n->keep->pruning.waits_since_ms;
	const uint64_t patience = patience_ms(n->config->keep_ms);

	return since > 0 && mono > since + patience &&
	       mono > snapshots_pause_end_ms(n) + patience;
}

struct backlog backlog_of(const struct node *n)
{
	const struct prune_state *p = &n->keep->pruning;
	const uint64_t keep = n->config->keep_ms, mono = clock_mono_ms();
	const uint64_t newest = commit_durable_time_ms(n);
	const uint64_t aged = forecast_clock(p->mark.clock_ms, clock_wall_ms(),
					     mono - p->clock_mono_ms);
	struct backlog d = {.blocked = NULL};
	struct block_header first;

	if (blockstore_header(n->store, &first, commit_base(n) + 1) == ERR_OK)
		d.held_ms = clock_span_ms(first.time_ms, newest);
	if (p->trouble.text[0])
		d.blocked = p->trouble.text;
	else if (lacks_snapshot(n, mono))
		d.blocked = "no state snapshot covers the old blocks; unless "
			    "the log shows an error, one is being created or "
			    "will be after the next transaction";
	if (keep == 0)
		return d;
	d.lag_ms = clock_span_ms(aged, newest);
	if (d.held_ms > keep + d.lag_ms + keep / 10 + patience_ms(keep))
		d.overdue_ms = d.held_ms - keep - d.lag_ms;
	return d;
}

static void remark_on(char *out, size_t size, const struct backlog *d)
{
	char span[SPAN_BYTES];

	out[0] = 0;
	if (d->lag_ms >= MS_HOUR)
		snprintf(out, size,
			 "; expiry is delayed by %s, after downtime or a clock "
			 "jump",
			 span_text(span, d->lag_ms));
	else if (d->overdue_ms > 0)
		snprintf(out, size,
			 "; pruning is %s behind (an idle network, a joining "
			 "peer or a backlog)",
			 span_text(span, d->overdue_ms));
}

/* Such a site prunes in order to erase data, so an archive would be a mistake.
 */
static bool is_only_server(const struct node *n)
{
	return n->voters.count == 1 && n->config->bootstrap.count == 0 &&
	       n->config->sentries.count == 0;
}

bool pruning_health(const struct node *n, struct admin_check *out)
{
	const struct backlog d = backlog_of(n);
	const uint64_t keep = n->config->keep_ms;
	const bool lacks_archive = (keep > 0 || commit_base(n) > 0) &&
				   !is_only_server(n) &&
				   !pruning_sees_archive(n);
	const bool is_short = keep > 0 && keep < SHORT_MS;
	char remark[96];

	out->name = "keep";
	out->ok = !d.blocked;
	out->is_warning = out->ok && (lacks_archive || is_short);
	remark_on(remark, sizeof(remark), &d);
	out->text[0] = '\0';
	if (d.blocked)
		diagnosis_append(out->text, "pruning is blocked: %s",
				 d.blocked);
	else
		diagnosis_append(
			out->text,
			"keep is %s; %s are stored from height %" PRIu64
			"%s%s%s%s",
			n->config->keep,
			keep == 0 ? "pruning is off, but blocks" : "blocks",
			commit_base(n) + 1,
			keep == 0 ? ", so this is not an archive node" : "",
			lacks_archive ? "; no connected peer keeps all blocks"
				      : "",
			is_short ? "; 7d or more is safer, because peers go "
				   "offline"
				 : "",
			remark);
	return keep > 0 || commit_base(n) > 0;
}
