/* The forecast of the store's growth and of the time until the disk is full,
 * and the clock by which blocks age. Performs no I/O: the caller passes all
 * sizes and times. */
#ifndef BCAI_NODE_PRUNING_FORECAST_H
#define BCAI_NODE_PRUNING_FORECAST_H

#include "base/bytes.h"

/* Advance the ageing clock. It follows the wall clock forwards at up to ten
 * times real time, so that a jump of a year does not expire all blocks. */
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
/* Invalid data results in no samples. */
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
	uint64_t age_ms;  /* time over which the lasting bytes accumulated */
	uint64_t free_bytes;
};

/* Until `g` spans ten minutes, the estimate uses only `now`. Returns false if
 * `now` spans no time either. */
bool forecast_make(struct forecast *out, const struct growth *g,
		   const struct growth_sample *now,
		   const struct forecast_terms *terms);

#endif
