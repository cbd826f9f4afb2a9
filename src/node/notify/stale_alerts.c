#include "node/notify/stale_alerts.h"

#include <string.h>

/* What it yields to may itself yield. */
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

/* No block is missed until blocks come, and an idle network makes few. */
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
	/* A counter begins at 0 again: its alert lasts as it would have. */
	if (rule->when.test == TEST_GREW)
		return (double)age_s <
		       comparison_threshold(&rule->when, d->drill_s);
	if (rule == rule_get(RULE_NOT_SIGNING))
		return has_yet_to_sign(d->readings);
	/* Not for ever: the chain or the certificate may be gone. */
	return !is_measured(d->readings, rule->when.metric, label) &&
	       d->up_s < settle_s + rule_for_s(rule, d->drill_s);
}
