/* The values of all metrics at one moment. Plain data: copy it by assignment.
 *
 * A series is named by its metric and the place of its label's value, such as
 * (METRIC_PEERS, DIRECTION_IN); the place is 0 without a label. What does not
 * apply is absent: it is not exported, and no comparison with it holds. */
#ifndef BCAI_MONITOR_READINGS_H
#define BCAI_MONITOR_READINGS_H

#include "base/histogram.h"
#include "monitor/table.h"

#include <stdbool.h>

#define READING_TEXT_BYTES 72

/* clang-format off */
enum {
#define READING_COUNT(symbol, name, kind, unit, label, help) \
	LABEL_##label##_COUNT + /* NOLINT(bugprone-macro-parentheses): a term */
	READING_VALUES = METRICS(READING_COUNT) 0
#undef READING_COUNT
};
/* clang-format on */

struct readings {
	double values[READING_VALUES]; /* NAN: absent */
	struct histogram finality, disk_sync;
	char version[READING_TEXT_BYTES];
	char commit[READING_TEXT_BYTES];
	char network[READING_TEXT_BYTES];
	char chains[METRIC_CHAINS_MAX][READING_TEXT_BYTES]; /* their ids */
};

/* Everything absent. */
void readings_init(struct readings *r);

void readings_set(struct readings *r, enum metric m, double value);
void readings_set_at(struct readings *r, enum metric m, size_t series,
		     double value);
/* A value for each of its series. */
void readings_set_counts(struct readings *r, enum metric m,
			 const uint64_t *counts);
/* Its value as a series is the number of observations. */
void readings_set_histogram(struct readings *r, enum metric m,
			    const struct histogram *h);

bool readings_has(const struct readings *r, enum metric m, size_t series);
/* NAN when it is absent. */
double readings_get(const struct readings *r, enum metric m, size_t series);
const struct histogram *readings_histogram(const struct readings *r,
					   enum metric m);
/* The value of that series' label; NULL for a metric without one. */
const char *readings_label(const struct readings *r, enum metric m,
			   size_t series);

#endif
