/* The notifications DecisionDelayed and DecisionFailing, one for each decision.
 *
 * The bridge lists them, and the delivery states record them like the alerts of
 * rules. They take their severity from ExecutionDelayed and ExecutionFailing,
 * which fire only once for a chain, and they are omitted with those rules. */
#ifndef BCAI_NODE_NOTIFY_DECISIONS_H
#define BCAI_NODE_NOTIFY_DECISIONS_H

#include "monitor/rules.h"
#include "node/notify/delivery_state.h"

struct node;

struct decision_notices {
	/* By key: a notice, or null for a decision whose state is unknown. The
	 * object is NULL while the node is not in sync. */
	json_t *current;
	/* By key: when the bridge first reported it, by the monotonic clock. */
	json_t *since;
};

/* The rule that a notification of this name belongs to, or NULL. */
const struct rule *decision_notice_rule(const char *name);
void decision_notices_update(struct decision_notices *d, struct node *n);
/* A sentence about a decision whose notice no longer applies, or "". */
const char *decision_notice_outcome(const struct node *n, const json_t *notice);
void decision_notices_fini(struct decision_notices *d);

#endif
