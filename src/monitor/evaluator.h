/* Alert rule evaluator with the semantics of Prometheus.
 *
 * An alert fires once its condition has been true at every step for the rule's
 * `for` duration. It resolves at the first step at which the condition is
 * false. The evaluator reads no clock and allocates no memory. */
#ifndef BCAI_MONITOR_EVALUATOR_H
#define BCAI_MONITOR_EVALUATOR_H

#include "monitor/readings.h"
#include "monitor/rules.h"

/* Maximum number of series of any metric that a rule uses. */
#define RULE_SERIES_MAX 16u

enum rule_state { RULE_OK, RULE_PENDING, RULE_FIRING };

struct evaluator_time {
	uint64_t mono_ms; /* monotonic; used for all durations */
	uint64_t wall_ms; /* recorded for display only */
};

/* Evaluation state of one series of one rule. */
struct verdict {
	enum rule_state state;
	struct evaluator_time began; /* when the condition became true */
	/* The metric's value when the condition was last true. For a counter,
	 * its increase since the condition became true. */
	double value;
	double counted; /* the counter's value at the last step */
	uint64_t grew_ms;
};

struct evaluator {
	uint32_t drill_s;
	struct verdict verdicts[RULE_COUNT][RULE_SERIES_MAX];
};

/* Callback for an alert that started or stopped firing. */
typedef void evaluator_changed(void *arg, enum rule_id rule, size_t series);

/* Initialise the evaluator. All counters are assumed to be 0. */
void evaluator_init(struct evaluator *e, uint32_t drill_s);
/* Evaluate all rules, then call `changed` for each alert that changed. */
void evaluator_step(struct evaluator *e, const struct readings *r,
		    struct evaluator_time now, evaluator_changed *changed,
		    void *arg);

/* "ok", "pending", "firing". */
const char *rule_state_name(enum rule_state state);

#endif
