/* Histogram of durations, with fixed buckets from 1 ms to 10 s. */
#ifndef BCAI_BASE_HISTOGRAM_H
#define BCAI_BASE_HISTOGRAM_H

#include <stdint.h>

#define HISTOGRAM_BOUNDS 13u

/* The longest duration of each bucket. */
extern const uint64_t HISTOGRAM_BOUNDS_US[HISTOGRAM_BOUNDS];

/* Zeroed it is empty. */
struct histogram {
	uint64_t buckets[HISTOGRAM_BOUNDS]; /* each without those before */
	uint64_t count;			    /* with those beyond the last */
	uint64_t sum_us;
};

void histogram_add(struct histogram *h, uint64_t us);

#endif
