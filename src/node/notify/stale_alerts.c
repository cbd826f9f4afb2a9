#include "node/notify/stale_alerts.h"

#include <string.h>

/* Returns true if a more severe rule suppresses this rule, directly or through
 * a chain of `yields_to`. */
static bool is_hidden(const struct stale_alerts *d, const struct rule *rule)
{
	while ((rule = rule->yields_to)) {
		for (size_t i = 0; i < d->count; i++) {
			if (d->rows[i].rule == rule &&
			    d->rows[i].state != RULE_OK)
				return true;
		}
	}
	return false;
}

static bool is_measured(const struct readings *r, enum metric m,
			const char *label)
{
	for (size_t s = 0; s < metric_info(m)->series; s++) {
		const char *own = readings_label(r, m, s);

		if (readings_has(r, m, s) && strcmp(own ? own : "", label) == 0)
			return true;
	}
	return false;
}

/* A validator can only miss blocks when blocks are produced, and an idle
 * network produces few. */
static bool has_yet_to_sign(const struct readings *r)
{
	return readings_get(r, METRIC_IS_VALIDATOR, 0) > 0 &&
	       !(readings_get(r, METRIC_SIGNED, 0) > 0);
}

bool stale_alerts_remains(const struct stale_alerts *d, const struct rule *rule,
			  const char *label, uint64_t age_s)
{
	const uint64_t settle_s =
		d->drill_s && 3 * d->drill_s < STALE_ALERTS_SETTLE_S
			? 3 * d->drill_s
			: STALE_ALERTS_SETTLE_S;

	if (d->up_s < settle_s || d->is_syncing || is_hidden(d, rule))
		return true;
	/* Counters restart at 0, so keep the alert for as long as it would have
	 * lasted without the restart. */
	if (rule->when.test == TEST_GREW)
		return (double)age_s <
		       comparison_threshold(&rule->when, d->drill_s);
	if (rule == rule_get(RULE_NOT_SIGNING))
		return has_yet_to_sign(d->readings);
	/* Wait for a missing metric only for a limited time: the chain or the
	 * certificate may have been removed from the configuration. */
	return !is_measured(d->readings, rule->when.metric, label) &&
	       d->up_s < settle_s + rule_for_s(rule, d->drill_s);
}
