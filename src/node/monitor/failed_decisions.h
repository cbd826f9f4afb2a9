/* The record of passed proposals that ended without being executed, for the
 * alert DecisionNotExecuted. */
#ifndef BCAI_NODE_MONITOR_FAILED_DECISIONS_H
#define BCAI_NODE_MONITOR_FAILED_DECISIONS_H

#include "monitor/rules.h"

#include <stdint.h>

struct ledger_update;
struct node;

#define FAILED_DECISIONS_NAMED 16u

struct failed_decisions {
	uint64_t count;
	/* A ring, indexed by `count`; 0 for the closing of a chain. */
	uint32_t proposals[FAILED_DECISIONS_NAMED];
	/* The proposal and the cause of the last failure. */
	char latest[RULE_SENTENCE_BYTES];
	bool was_closing; /* the main chain, after the previous block */
};

void failed_decisions_open(struct node *n);
/* Count and log the failures in a block that was applied. That includes
 * blocks that the node missed while it was off, but not a replay of history. */
void failed_decisions_on_applied(struct node *n,
				 const struct ledger_update *up);
/* Write the alert's sentence, given the number of recent failures. */
void failed_decisions_describe(char out[RULE_SENTENCE_BYTES],
			       const struct node *n, unsigned recent);

#endif
