/* How a store grows and when its disk will be full; and the clock by which
 * blocks grow old. Pure: sizes and times are the caller's. */
#ifndef BCAI_NODE_PRUNING_FORECAST_H
#define BCAI_NODE_PRUNING_FORECAST_H

#include "base/bytes.h"

/* A clock that follows the wall clock forwards, at most ten times as fast as
 * time passes: one that jumps by a year does not make all blocks old. */
uint64_t forecast_clock(uint64_t clock_ms, uint64_t wall_ms,
			uint64_t passed_ms);

struct growth_sample {
	uint64_t time_ms;
	uint64_t history; /* bytes that `keep` bounds */
	uint64_t lasting; /* all others */
	uint64_t held_ms; /* the time that the history spans */
};

#define GROWTH_SAMPLES 168u /* one an hour, for a week */
#define GROWTH_BYTES   (GROWTH_SAMPLES * 32u)

struct growth {
	struct growth_sample samples[GROWTH_SAMPLES]; /* oldest first */
	size_t count;
};

bool growth_is_due(const struct growth *g, uint64_t now_ms);
void growth_add(struct growth *g, const struct growth_sample *now);
void growth_write(struct writer *w, const struct growth *g);
/* What is no list of samples gives none. */
void growth_read(struct growth *out, struct bytes raw);

#define FORECAST_NEVER UINT64_MAX

struct forecast {
	uint64_t measured_ms;		/* 0: a first estimate */
	uint64_t bytes_per_day;		/* from now on */
	uint64_t lasting_bytes_per_day; /* when it has levelled off */
	uint64_t level_in_ms;		/* history grows for so long */
	uint64_t full_in_ms;		/* never: not in a hundred years */
};

struct forecast_terms {
	uint64_t keep_ms; /* 0: nothing is pruned */
	uint64_t age_ms;  /* in which the lasting bytes came together */
	uint64_t free_bytes;
};

/* Until `g` spans ten minutes, it is estimated from `now` alone. False: that
 * spans no time either. */
bool forecast_make(struct forecast *out, const struct growth *g,
		   const struct growth_sample *now,
		   const struct forecast_terms *terms);

#endif
