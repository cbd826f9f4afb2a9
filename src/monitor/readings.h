/* The values of all metrics at one moment. Plain data that can be copied by
 * assignment.
 *
 * A series is identified by its metric and the index of its label value, such
 * as (METRIC_PEERS, DIRECTION_IN). The index is 0 for a metric without a label.
 * A series that does not apply is absent: it is not exported, and every
 * comparison with it is false. */
#ifndef BCAI_MONITOR_READINGS_H
#define BCAI_MONITOR_READINGS_H

#include "base/error.h"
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
	char chains[METRIC_CHAINS_MAX][READING_TEXT_BYTES]; /* chain IDs */
	/* The public keys of the validators, in hex. */
	char validators[METRIC_VALIDATORS_MAX][READING_TEXT_BYTES];
	char not_ready[ERR_TEXT_BYTES]; /* the reason, if METRIC_READY is 0 */
	/* The first row that METRIC_CHECKS_FAILING counts, with its name. */
	char failing[READING_TEXT_BYTES + ERR_TEXT_BYTES];
};

/* Mark every series as absent. */
void readings_init(struct readings *r);

void readings_set(struct readings *r, enum metric m, double value);
void readings_set_at(struct readings *r, enum metric m, size_t series,
		     double value);
/* Set all series of `m`. `counts` has one value per series. */
void readings_set_counts(struct readings *r, enum metric m,
			 const uint64_t *counts);
/* Set a histogram. readings_get() returns its number of observations. */
void readings_set_histogram(struct readings *r, enum metric m,
			    const struct histogram *h);

bool readings_has(const struct readings *r, enum metric m, size_t series);
/* Returns NAN if the series is absent. */
double readings_get(const struct readings *r, enum metric m, size_t series);
const struct histogram *readings_histogram(const struct readings *r,
					   enum metric m);
/* Returns the label value of a series, or NULL if the metric has no label. */
const char *readings_label(const struct readings *r, enum metric m,
			   size_t series);

#endif
