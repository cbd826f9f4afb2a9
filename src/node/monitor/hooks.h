/* What the rest of the node reports to its monitor. Each only notes it. */
#ifndef BCAI_NODE_MONITOR_HOOKS_H
#define BCAI_NODE_MONITOR_HOOKS_H

#include "consensus/consensus.h"
#include "ledger/ledger.h"

struct commit_item;
struct node;

/* A step of consensus, before its update is carried out. */
void monitor_on_step(struct node *n, const struct consensus_event *ev,
		     const struct consensus_update *up);
/* Over the link of that validator, checked or not. */
void monitor_on_vote(struct node *n, uint32_t from, const struct vote *vote);
/* Another epoch has begun. */
void monitor_on_turn(struct node *n, const struct electorate *old);

/* A block is final; applied; on the disk. */
void monitor_on_final(struct node *n, const struct commit_item *item);
void monitor_on_applied(struct node *n, const struct ledger_update *up,
			size_t refused);
void monitor_on_durable(struct node *n);

void monitor_on_evidence(struct node *n);
/* A validator signed another checkpoint of that height than this node's. */
void monitor_on_mismatch(struct node *n, uint64_t height);
/* One of CHAIN_ALERTS. */
void monitor_on_chain_alert(struct node *n, const char *kind);

#endif
