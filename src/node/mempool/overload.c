#include "node/mempool/overload.h"

#include "base/clock.h"

void overload_note_finalised(struct overload *o, size_t bytes, uint64_t now_ms)
{
	const uint64_t number = now_ms / OVERLOAD_STEP_MS;
	struct overload_step *step = &o->finalised[number % OVERLOAD_STEPS];

	if (step->number != number)
		*step = (struct overload_step){.number = number};
	step->bytes += bytes;
}

/* The throughput of the last `span_ms`, extrapolated to the window. */
static uint64_t capacity_of(const struct overload *o, uint64_t span_ms,
			    uint64_t now_ms)
{
	const uint64_t first =
		clock_span_ms(span_ms, now_ms) / OVERLOAD_STEP_MS;
	uint64_t bytes = 0;

	for (size_t i = 0; i < OVERLOAD_STEPS; i++) {
		if (o->finalised[i].number >= first)
			bytes += o->finalised[i].bytes;
	}
	bytes = bytes * OVERLOAD_WINDOW_MS / span_ms;
	return bytes > OVERLOAD_FLOOR_BYTES ? bytes : OVERLOAD_FLOOR_BYTES;
}

bool overload_admits(struct overload *o, const struct backlog_size *backlog,
		     bool is_first, uint64_t now_ms)
{
	const uint64_t waited_ms = clock_span_ms(backlog->oldest_ms, now_ms);
	const bool has_waited = waited_ms >= OVERLOAD_GRACE_MS;

	/* An overload outlasts its backlog. Otherwise a block that empties the
	 * mempool would admit all waiting clients together. */
	o->is_active = now_ms < o->until_ms;
	if (backlog->bytes < OVERLOAD_FLOOR_BYTES ||
	    (!o->is_active && !has_waited))
		return true;

	/* The node may have been idle before the oldest transaction arrived. */
	const uint64_t span_ms = has_waited && waited_ms < OVERLOAD_WINDOW_MS
					 ? waited_ms
					 : OVERLOAD_WINDOW_MS;
	const uint64_t capacity = capacity_of(o, span_ms, now_ms);

	if (backlog->bytes < capacity)
		return true;
	o->is_active = true;
	o->until_ms = now_ms + OVERLOAD_WINDOW_MS;
	return is_first && (backlog->first_bytes < OVERLOAD_RESERVE_BYTES ||
			    backlog->first_bytes < capacity);
}
