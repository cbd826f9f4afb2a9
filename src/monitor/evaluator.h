/* Judges readings by the rules, as Prometheus would: a condition must hold at
 * every step for the rule's `for` before it fires, and it ends with the first
 * step at which it does not hold.
 *
 * Pure: time is an argument, and nothing is allocated. */
#ifndef BCAI_MONITOR_EVALUATOR_H
#define BCAI_MONITOR_EVALUATOR_H

#include "monitor/readings.h"
#include "monitor/rules.h"

/* Values of the label of any rule's metric. */
#define RULE_SERIES_MAX 16u

enum rule_state { RULE_OK, RULE_PENDING, RULE_FIRING };

struct evaluator_time {
	uint64_t mono_ms; /* never goes back; all waiting goes by it */
	uint64_t wall_ms; /* only noted, for people */
};

/* Of one rule and one series. */
struct verdict {
	enum rule_state state;
	struct evaluator_time began; /* when its condition last began to hold */
	/* When the condition last held. Of a counter: by how much it grew since
	 * it began to. */
	double value;
	double counted; /* a counter, at the last step */
	uint64_t grew_ms;
};

struct evaluator {
	uint32_t drill_s;
	struct verdict verdicts[RULE_COUNT][RULE_SERIES_MAX];
};

/* It began to fire, or has ended to. */
typedef void evaluator_changed(void *arg, enum rule_id rule, size_t series);

/* Counters are taken to be 0 now. */
void evaluator_init(struct evaluator *e, uint32_t drill_s);
/* `changed` is called when all rules are judged. */
void evaluator_step(struct evaluator *e, const struct readings *r,
		    struct evaluator_time now, evaluator_changed *changed,
		    void *arg);

/* "ok", "pending", "firing". */
const char *rule_state_name(enum rule_state state);

#endif
