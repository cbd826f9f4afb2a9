#include "node/pruning/forecast.h"

#include "governance/params.h"

#include <string.h>

#define CLOCK_FASTER	10u
#define MEASURED_MS_MIN (600 * MS_SECOND)
#define HORIZON_MS	(36500 * MS_DAY)
/* Once block storage has stopped growing, it still varies by 1/NOISE_PART. */
#define NOISE_PART 32u

uint64_t forecast_clock(uint64_t clock_ms, uint64_t wall_ms, uint64_t passed_ms)
{
	const uint64_t most = clock_ms + CLOCK_FASTER * passed_ms;

	if (wall_ms < clock_ms)
		return clock_ms;
	return wall_ms < most ? wall_ms : most;
}

bool growth_is_due(const struct growth *g, uint64_t now_ms)
{
	uint64_t last_ms = g->count ? g->samples[g->count - 1].time_ms : 0;

	return g->count == 0 || now_ms < last_ms || now_ms - last_ms >= MS_HOUR;
}

void growth_add(struct growth *g, const struct growth_sample *now)
{
	/* The clock was set back. */
	while (g->count > 0 && g->samples[g->count - 1].time_ms > now->time_ms)
		g->count--;
	if (g->count == GROWTH_SAMPLES)
		memmove(g->samples, g->samples + 1, --g->count * sizeof(*now));
	g->samples[g->count++] = *now;
}

void growth_write(struct writer *w, const struct growth *g)
{
	for (size_t i = 0; i < g->count; i++) {
		write_u64(w, g->samples[i].time_ms);
		write_u64(w, g->samples[i].history);
		write_u64(w, g->samples[i].lasting);
		write_u64(w, g->samples[i].held_ms);
	}
}

void growth_read(struct growth *out, struct bytes raw)
{
	struct reader r;

	reader_init(&r, raw.data, raw.size);
	for (out->count = 0; out->count < GROWTH_SAMPLES && reader_left(&r) > 0;
	     out->count++) {
		out->samples[out->count].time_ms = read_u64(&r);
		out->samples[out->count].history = read_u64(&r);
		out->samples[out->count].lasting = read_u64(&r);
		out->samples[out->count].held_ms = read_u64(&r);
	}
	if (!reader_done(&r))
		out->count = 0;
}

/* a * b / c; never when that is too much, or c is 0. */
static uint64_t scale(uint64_t a, uint64_t b, uint64_t c)
{
	unsigned __int128 x = c ? (unsigned __int128)a * b / c : FORECAST_NEVER;

	return x < FORECAST_NEVER ? (uint64_t)x : FORECAST_NEVER;
}

static uint64_t per_day(uint64_t before, uint64_t now, uint64_t ms)
{
	return now > before ? scale(now - before, MS_DAY, ms) : 0;
}

static uint64_t full_in_ms(const struct forecast *f, uint64_t free_bytes)
{
	uint64_t ms = scale(free_bytes, MS_DAY, f->bytes_per_day);

	if (ms > f->level_in_ms) {
		free_bytes -= scale(f->bytes_per_day, f->level_in_ms, MS_DAY);
		ms = scale(free_bytes, MS_DAY, f->lasting_bytes_per_day);
		if (ms < HORIZON_MS)
			ms += f->level_in_ms;
	}
	return ms < HORIZON_MS ? ms : FORECAST_NEVER;
}

static bool is_long_before(const struct growth_sample *s,
			   const struct growth_sample *now)
{
	return now->time_ms >= s->time_ms &&
	       now->time_ms - s->time_ms >= MEASURED_MS_MIN;
}

/* Just after a pruning round, slightly less than `keep` may be stored. */
static bool spans_keep(const struct growth_sample *s, uint64_t keep_ms)
{
	return s->held_ms >= keep_ms - keep_ms / 100;
}

/* Once the stored history spans `keep`, it grows only if more data arrives now
 * than `keep` ago. Samples from before that point are ignored. */
static uint64_t rise_per_day(const struct growth *g,
			     const struct growth_sample *now, uint64_t keep_ms)
{
	for (size_t i = 0; i < g->count; i++) {
		const struct growth_sample *s = &g->samples[i];

		if (!spans_keep(s, keep_ms))
			continue;
		if (!is_long_before(s, now) ||
		    now->history <= s->history + s->history / NOISE_PART)
			return 0;
		return per_day(s->history, now->history,
			       now->time_ms - s->time_ms);
	}
	return 0;
}

bool forecast_make(struct forecast *out, const struct growth *g,
		   const struct growth_sample *now,
		   const struct forecast_terms *terms)
{
	const struct growth_sample *first = &g->samples[0];
	const uint64_t keep = terms->keep_ms;
	uint64_t history, lasting;

	if (g->count > 0 && is_long_before(first, now)) {
		out->measured_ms = now->time_ms - first->time_ms;
		history =
			per_day(first->history, now->history, out->measured_ms);
		lasting =
			per_day(first->lasting, now->lasting, out->measured_ms);
	} else if (now->held_ms > 0 && terms->age_ms > 0) {
		out->measured_ms = 0;
		history = per_day(0, now->history, now->held_ms);
		lasting = per_day(0, now->lasting, terms->age_ms);
	} else {
		return false;
	}
	if (keep == 0) {
		out->level_in_ms = FORECAST_NEVER;
	} else if (spans_keep(now, keep)) {
		history = rise_per_day(g, now, keep);
		out->level_in_ms = history > 0 ? keep : 0;
	} else {
		out->level_in_ms = keep - now->held_ms;
	}
	out->lasting_bytes_per_day = lasting;
	out->bytes_per_day = history + lasting;
	out->full_in_ms = full_in_ms(out, terms->free_bytes);
	return true;
}
