#include "monitor/readings.h"

#include "base/assert.h"

#include <math.h>
#include <string.h>

/* One byte per value, so that offsetof() gives the index of each metric's first
 * value. */
struct layout {
#define MEMBER(symbol, name, kind, unit, label, help)                          \
	char of_##symbol[LABEL_##label##_COUNT];
	METRICS(MEMBER)
#undef MEMBER
};

_Static_assert(sizeof(struct layout) == READING_VALUES, "no padding");

static size_t place(enum metric m, size_t series)
{
	static const size_t FIRST[] = {
#define OFFSET(symbol, ...) offsetof(struct layout, of_##symbol),
		METRICS(OFFSET)
#undef OFFSET
	};

	assert(series < metric_info(m)->series);
	return FIRST[m] + series;
}

void readings_init(struct readings *r)
{
	memset(r, 0, sizeof(*r));
	for (size_t i = 0; i < READING_VALUES; i++)
		r->values[i] = (double)NAN;
}

void readings_set(struct readings *r, enum metric m, double value)
{
	readings_set_at(r, m, 0, value);
}

void readings_set_at(struct readings *r, enum metric m, size_t series,
		     double value)
{
	r->values[place(m, series)] = value;
}

void readings_set_counts(struct readings *r, enum metric m,
			 const uint64_t *counts)
{
	for (size_t i = 0; i < metric_info(m)->series; i++)
		readings_set_at(r, m, i, (double)counts[i]);
}

void readings_set_histogram(struct readings *r, enum metric m,
			    const struct histogram *h)
{
	*(struct histogram *)readings_histogram(r, m) = *h;
	readings_set(r, m, (double)h->count);
}

bool readings_has(const struct readings *r, enum metric m, size_t series)
{
	return !isnan(readings_get(r, m, series));
}

double readings_get(const struct readings *r, enum metric m, size_t series)
{
	return r->values[place(m, series)];
}

const struct histogram *readings_histogram(const struct readings *r,
					   enum metric m)
{
	assert(m == METRIC_FINALITY || m == METRIC_DISK_SYNC);
	return m == METRIC_FINALITY ? &r->finality : &r->disk_sync;
}

const char *readings_label(const struct readings *r, enum metric m,
			   size_t series)
{
	const enum metric_label label = metric_info(m)->label;

	assert(series < metric_info(m)->series);
	if (label == LABEL_VALIDATOR)
		return r->validators[series];
	return label == LABEL_VERSION	? r->version
	       : label == LABEL_COMMIT	? r->commit
	       : label == LABEL_NETWORK ? r->network
	       : label == LABEL_CHAIN	? r->chains[series]
					: metric_label_value(label, series);
}
