/* The alert rules as this node sees them, judged once a second. All calls are
 * the loop's. After a start every rule is ok until it has waited anew. */
#ifndef BCAI_NODE_MONITOR_ALERTS_H
#define BCAI_NODE_MONITOR_ALERTS_H

#include "monitor/evaluator.h"

struct node;
struct admin_verdict;

/* One rule, for one value of its label. */
struct node_alert {
	enum rule_id id;
	const struct rule *rule;
	size_t series; /* below RULE_SERIES_MAX; with `id` it names the alert */
	enum rule_state state;
	/* These four as when its condition last held; 0 and "" if never. */
	uint64_t since_ms; /* wall clock; when the condition began to hold */
	double value;
	char label[READING_TEXT_BYTES]; /* a chain's id, a detector's kind */
	char sentence[RULE_SENTENCE_BYTES];
};

#define ALERTS_MAX ((size_t)RULE_COUNT * RULE_SERIES_MAX)

void alerts_open(struct node *n);
void alerts_close(struct node *n);
/* After monitor_on_second. */
void alerts_on_second(struct node *n);

/* A row for each series that is pending or firing, and one for each rule that
 * is ok in all of them; in the order of the rules, without those that a node
 * cannot see. How many, at most `max`. */
size_t alerts_list(const struct node *n, struct node_alert *out, size_t max);
/* The same for the admin socket; `ctx` is the node. */
size_t alerts_verdicts(void *ctx, struct admin_verdict *out, size_t max);

#endif
