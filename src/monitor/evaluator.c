#include "monitor/evaluator.h"

#include "base/assert.h"

#include <string.h>

void evaluator_init(struct evaluator *e, uint32_t drill_s)
{
	memset(e, 0, sizeof(*e));
	e->drill_s = drill_s;
	for (enum rule_id id = 0; id < RULE_COUNT; id++)
		assert(metric_info(rule_get(id)->when.metric)->series <=
		       RULE_SERIES_MAX);
}

/* Compare a gauge with its threshold. An absent value is NAN, which is neither
 * above nor below. */
static bool compares(const struct evaluator *e, const struct comparison *c,
		     const struct readings *r, size_t series)
{
	double threshold = comparison_threshold(c, e->drill_s);

	if (c->test == TEST_NEVER)
		return false;
	assert(c->test == TEST_ABOVE || c->test == TEST_WAITED ||
	       c->test == TEST_BELOW);
	return c->test == TEST_BELOW
		       ? readings_get(r, c->metric, series) < threshold
		       : readings_get(r, c->metric, series) > threshold;
}

static bool gauge_holds(const struct evaluator *e, const struct rule *rule,
			const struct readings *r, size_t series)
{
	return compares(e, &rule->when, r, series) &&
	       !compares(e, &rule->unless, r, 0);
}

static bool judge_gauge(const struct evaluator *e, struct verdict *v,
			const struct rule *rule, const struct readings *r,
			size_t series)
{
	if (!gauge_holds(e, rule, r, series))
		return false;
	if (v->state != RULE_FIRING && rule->yields_to &&
	    gauge_holds(e, rule->yields_to, r, 0))
		return false;
	v->value = readings_get(r, rule->when.metric, series);
	return true;
}

static bool judge_counter(const struct evaluator *e, struct verdict *v,
			  const struct comparison *c, double count,
			  uint64_t now_ms)
{
	/* A counter that decreased has restarted from 0. */
	double growth = count < v->counted ? count : count - v->counted;

	if (count >= 0)
		v->counted = count;
	if (growth > 0) {
		v->value = (v->state == RULE_OK ? 0 : v->value) + growth;
		v->grew_ms = now_ms;
		return true;
	}
	return v->state != RULE_OK &&
	       (double)(now_ms - v->grew_ms) <
		       comparison_threshold(c, e->drill_s) * 1000;
}

/* Evaluate one series. Returns true if the alert started or stopped firing. */
static bool judge(struct evaluator *e, enum rule_id id, size_t series,
		  const struct readings *r, struct evaluator_time now)
{
	const struct rule *rule = rule_get(id);
	const struct comparison *c = &rule->when;
	struct verdict *v = &e->verdicts[id][series];
	bool fired = v->state == RULE_FIRING;
	bool holds = c->test == TEST_GREW
			     ? judge_counter(e, v, c,
					     readings_get(r, c->metric, series),
					     now.mono_ms)
			     : judge_gauge(e, v, rule, r, series);

	if (!holds) {
		v->state = RULE_OK;
		return fired;
	}
	if (v->state == RULE_OK)
		v->began = now;
	v->state = now.mono_ms - v->began.mono_ms >=
				   rule_for_s(rule, e->drill_s) * 1000ull
			   ? RULE_FIRING
			   : RULE_PENDING;
	return fired != (v->state == RULE_FIRING);
}

static bool is_judged(const struct rule *rule, size_t series)
{
	const struct metric_info *m = metric_info(rule->when.metric);

	if (!rule_is_local(rule) || series >= m->series)
		return false;
	return !rule->except ||
	       strcmp(rule->except, metric_label_value(m->label, series)) != 0;
}

void evaluator_step(struct evaluator *e, const struct readings *r,
		    struct evaluator_time now, evaluator_changed *changed,
		    void *arg)
{
	bool turned[RULE_COUNT][RULE_SERIES_MAX];

	for (enum rule_id id = 0; id < RULE_COUNT; id++) {
		for (size_t s = 0; s < RULE_SERIES_MAX; s++)
			turned[id][s] = is_judged(rule_get(id), s) &&
					judge(e, id, s, r, now);
	}
	for (enum rule_id id = 0; id < RULE_COUNT; id++) {
		for (size_t s = 0; s < RULE_SERIES_MAX; s++) {
			if (turned[id][s])
				changed(arg, id, s);
		}
	}
}

const char *rule_state_name(enum rule_state state)
{
	static const char *const NAMES[] = {
		[RULE_OK] = "ok",
		[RULE_PENDING] = "pending",
		[RULE_FIRING] = "firing",
	};

	return NAMES[state];
}
