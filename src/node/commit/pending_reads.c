#include "node/commit/pending_reads.h"

#include "admin/server/deferred_reads.h"
#include "base/clock.h"
#include "node/commit/commit.h"
#include "node/state.h"

/* A pause lasts until the store has caught up with the ledger, and then for
 * TURNS_MAX checks, 1 ms apart. Checks are counted instead of timed so that a
 * delayed event loop does not use them up. */
#define TURNS_MAX   16u
#define PATIENCE_MS 200u /* wait before a pause, and thus between pauses */

static bool is_level(const struct node *n)
{
	return !n->commit.apply &&
	       ledger_last_block(n->ledger)->height == commit_durable_height(n);
}

bool pending_reads_await_store(void *ctx)
{
	struct node *n = ctx;
	struct pending_reads *r = &n->pending_reads;

	if (is_level(n))
		return false;
	if (!r->since_ms)
		r->since_ms = clock_mono_ms();
	r->has_asked = true;
	return true;
}

void pending_reads_on_durable(struct node *n)
{
	struct pending_reads *r = &n->pending_reads;

	r->has_asked = false;
	if (r->since_ms && is_level(n))
		commit_run_at(n, clock_mono_ms());
}

bool pending_reads_hold_blocks(struct node *n)
{
	struct pending_reads *r = &n->pending_reads;
	const uint64_t now = clock_mono_ms();

	if (!r->since_ms || !n->admin)
		return false;
	if (!admin_is_resuming(n->admin) && !r->has_asked) {
		*r = (struct pending_reads){0};
		return false;
	}
	if (now - r->since_ms < PATIENCE_MS)
		return false;
	if (!is_level(n))
		return true;
	if (++r->turns > TURNS_MAX) {
		*r = (struct pending_reads){0};
		return false;
	}
	commit_run_at(n, now + 1);
	return true;
}
