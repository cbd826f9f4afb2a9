#include "monitor/table.h"

#include "base/assert.h"

static const struct metric_info TABLE[] = {
#define ROW(symbol, name, kind, unit, label, help)                             \
	{name,		METRIC_##kind,	       METRIC_UNIT_##unit,             \
	 LABEL_##label, LABEL_##label##_COUNT, help},
	METRICS(ROW)
#undef ROW
};

static const struct {
	const char *name;
	const char *const *values;
	size_t count;
} LABELS[] = {[LABEL_VERSION] = {"version", NULL, 0},
	      [LABEL_COMMIT] = {"commit", NULL, 0},
	      [LABEL_NETWORK] = {"network", NULL, 0},
	      [LABEL_CHAIN] = {"chain", NULL, 0},
	      [LABEL_VALIDATOR] = {"validator", NULL, 0},
#define TEXT(symbol, text) text,
#define ROW(symbol, name, values)                                              \
	[LABEL_##symbol] = {name, (const char *const[]){values(TEXT)},         \
			    LABEL_##symbol##_COUNT},
	      FIXED_LABELS(ROW)
#undef ROW
#undef TEXT
};

const struct metric_info *metric_info(enum metric m)
{
	assert(m < METRIC_COUNT);
	return &TABLE[m];
}

const char *metric_kind_name(enum metric_kind kind)
{
	static const char *const NAMES[] = {[METRIC_GAUGE] = "gauge",
					    [METRIC_COUNTER] = "counter",
					    [METRIC_HISTOGRAM] = "histogram"};

	return NAMES[kind];
}

const char *metric_label_name(enum metric_label label)
{
	return LABELS[label].name;
}

const char *metric_label_value(enum metric_label label, size_t series)
{
	return series < LABELS[label].count ? LABELS[label].values[series]
					    : NULL;
}
