#include "node/mempool/overload.h"

#include "base/assert.h"
#include "base/clock.h"

/* A healthy network can need so many block intervals for a transaction. */
#define INTERVALS 3U

static uint64_t window_ms(const struct overload *o)
{
	return OVERLOAD_WINDOW_MS + INTERVALS * o->interval_ms;
}

static uint64_t step_of(const struct overload *o, uint64_t time_ms)
{
	return time_ms / (window_ms(o) / OVERLOAD_STEPS + 1);
}

void overload_note_finalised(struct overload *o, size_t bytes, uint64_t now_ms)
{
	const uint64_t number = step_of(o, now_ms);
	struct overload_step *step =
		&o->finalised[number % (OVERLOAD_STEPS + 1)];

	if (step->number != number)
		*step = (struct overload_step){.number = number};
	step->bytes += bytes;
	step->txs++;
}

static struct overload_step finalised_in(const struct overload *o,
					 uint64_t span_ms, uint64_t now_ms)
{
	const uint64_t first = step_of(o, clock_span_ms(span_ms, now_ms));
	struct overload_step sum = {0};

	for (size_t i = 0; i <= OVERLOAD_STEPS; i++) {
		if (o->finalised[i].number < first)
			continue;
		sum.bytes += o->finalised[i].bytes;
		sum.txs += o->finalised[i].txs;
	}
	return sum;
}

static uint64_t grace_ms(const struct overload *o)
{
	return OVERLOAD_GRACE_MS + INTERVALS * o->interval_ms;
}

uint64_t overload_sealed_max(const struct overload *o, uint64_t now_ms)
{
	return OVERLOAD_SEALED_TXS + finalised_in(o, grace_ms(o), now_ms).txs;
}

/* The throughput of the last `span_ms`, extrapolated to the window. */
static uint64_t capacity_of(const struct overload *o, uint64_t span_ms,
			    uint64_t now_ms)
{
	assert(span_ms > 0);

	const uint64_t bytes =
		finalised_in(o, span_ms, now_ms).bytes * window_ms(o) / span_ms;

	return bytes > OVERLOAD_FLOOR_BYTES ? bytes : OVERLOAD_FLOOR_BYTES;
}

bool overload_admits(struct overload *o, const struct backlog_size *backlog,
		     bool is_first, uint64_t now_ms)
{
	const uint64_t waited_ms = clock_span_ms(backlog->oldest_ms, now_ms);
	const bool has_waited = waited_ms >= grace_ms(o);

	/* An overload outlasts its backlog. Otherwise a block that empties the
	 * mempool would admit all waiting clients together. */
	o->is_active = now_ms < o->until_ms;
	if (backlog->bytes < OVERLOAD_FLOOR_BYTES ||
	    (!o->is_active && !has_waited))
		return true;

	/* The node may have been idle before the oldest transaction arrived. */
	const uint64_t span_ms = has_waited && waited_ms < window_ms(o)
					 ? waited_ms
					 : window_ms(o);
	const uint64_t capacity = capacity_of(o, span_ms, now_ms);

	if (backlog->bytes < capacity)
		return true;
	o->is_active = true;
	o->until_ms = now_ms + window_ms(o);
	return is_first && (backlog->first_bytes < OVERLOAD_RESERVE_BYTES ||
			    backlog->first_bytes < capacity);
}
