#include "node/driver/pacing.h"

static bool is_under_way(const struct pacing *p)
{
	return p->proposed_ms > 0 && p->final_ms == 0;
}

void pacing_reset(struct pacing *p)
{
	*p = (struct pacing){0};
}

void pacing_set_peers(struct pacing *p, bool is_alone, bool is_near)
{
	p->is_alone = is_alone;
	p->is_near = is_near;
}

static uint64_t later_of(uint64_t a_ms, uint64_t b_ms)
{
	return a_ms > b_ms ? a_ms : b_ms;
}

/* The interval adapts to the speed of the machine. */
static uint64_t spacing_ms(const struct pacing *p)
{
	uint64_t total_ms = 0;

	for (unsigned i = 0; i < PACING_TIMED_BLOCKS; i++)
		total_ms += p->took_ms[i];
	return total_ms < PACING_SPACING_MS
		       ? later_of(total_ms, PACING_MIN_SPACING_MS)
		       : PACING_SPACING_MS;
}

/* Blocks beyond the rate leave no debt. */
static void count_block(struct pacing *p, uint32_t txs, uint64_t now_ms)
{
	const uint64_t interval_ms = spacing_ms(p);
	const uint64_t burst_ms = (PACING_BURST - 1) * interval_ms;

	if (p->slot_ms > now_ms)
		p->slot_ms = now_ms;
	if (p->slot_ms + burst_ms < now_ms)
		p->slot_ms = now_ms - burst_ms;
	p->slot_ms += interval_ms;
	if (txs >= PACING_LARGE_TXS)
		p->slot_ms = 0;
	if (txs > 1)
		p->lone_left = PACING_LONE_BLOCKS;
	else if (p->lone_left > 0)
		p->lone_left--;
}

/* When the rate permits the next block, or 0 if no limit applies. */
static uint64_t next_slot_ms(const struct pacing *p)
{
	return p->is_alone && p->lone_left > 0 && p->slot_ms > p->proposed_ms
		       ? p->slot_ms
		       : 0;
}

void pacing_proposed(struct pacing *p, uint64_t view, uint32_t origins,
		     uint32_t txs, uint64_t now_ms)
{
	if (view <= p->view)
		return;
	if (is_under_way(p))
		p->is_quick = now_ms - p->proposed_ms < PACING_QUICK_MS;
	p->view = view;
	p->proposed_ms = now_ms;
	p->final_ms = 0;
	p->origins = origins;
	if (txs > 0)
		count_block(p, txs, now_ms);
}

void pacing_final(struct pacing *p, uint64_t view, uint64_t now_ms)
{
	if (view < p->view || !is_under_way(p))
		return;
	p->final_ms = now_ms;
	p->took_ms[p->view % PACING_TIMED_BLOCKS] = now_ms - p->proposed_ms;
	p->is_quick = now_ms - p->proposed_ms < PACING_QUICK_MS;
}

static bool waits(const struct pacing *p)
{
	return p->is_near && p->is_quick;
}

/* Cap the total wait, however many proposals arrive meanwhile. */
static uint64_t bounded(uint64_t at_ms, uint64_t since_ms)
{
	return at_ms < since_ms + PACING_QUICK_MS ? at_ms
						  : since_ms + PACING_QUICK_MS;
}

uint64_t pacing_seal_at(const struct pacing *p, uint64_t since_ms)
{
	if (!waits(p))
		return 0;
	if (!is_under_way(p))
		return bounded(next_slot_ms(p), since_ms);
	return bounded(p->proposed_ms + PACING_QUICK_MS, since_ms);
}

uint64_t pacing_seal_next_at(const struct pacing *p, uint64_t since_ms)
{
	const uint64_t wait_ms = (uint64_t)p->origins * PACING_ORIGIN_MS;

	if (!p->is_near && p->proposed_ms >= since_ms)
		return since_ms;
	if (p->is_near || wait_ms < PACING_NEAR_VIEW_MS)
		return since_ms + PACING_NEAR_VIEW_MS;
	return since_ms +
	       (wait_ms < PACING_FAR_VIEW_MS ? wait_ms : PACING_FAR_VIEW_MS);
}

uint64_t pacing_write_wait_ms(const struct pacing *p)
{
	return p->is_near ? PACING_QUICK_MS : PACING_FAR_VIEW_MS;
}

uint64_t pacing_build_at(const struct pacing *p, uint64_t since_ms,
			 uint32_t origins)
{
	if (waits(p) && p->final_ms > 0 && origins < p->origins)
		return bounded(later_of(p->final_ms + PACING_GATHER_MS,
					next_slot_ms(p)),
			       since_ms);
	return pacing_seal_at(p, since_ms);
}

/* Stay well within the leader timeout, which is at least two delta. */
uint64_t pacing_pause_ms(uint64_t lag_ms, uint64_t delta_ms)
{
	const uint64_t most_ms = delta_ms * 3 / 4;

	return lag_ms < most_ms ? lag_ms : most_ms;
}
