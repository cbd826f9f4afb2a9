#include "base/histogram.h"

const uint64_t HISTOGRAM_BOUNDS_US[HISTOGRAM_BOUNDS] = {
	1000,	2500,	5000,	 10000,	  25000,   50000,    100000,
	250000, 500000, 1000000, 2500000, 5000000, 10000000,
};

void histogram_add(struct histogram *h, uint64_t us)
{
	unsigned i = 0;

	while (i < HISTOGRAM_BOUNDS && us > HISTOGRAM_BOUNDS_US[i])
		i++;
	if (i < HISTOGRAM_BOUNDS)
		h->buckets[i]++;
	h->count++;
	h->sum_us += us;
}
