/* Hooks through which the node reports events to its monitor. They only record
 * the events. */
#ifndef BCAI_NODE_MONITOR_HOOKS_H
#define BCAI_NODE_MONITOR_HOOKS_H

#include "consensus/consensus.h"
#include "ledger/ledger.h"

struct commit_item;
struct node;

/* Call after a consensus step, before its update is carried out. */
void monitor_on_step(struct node *n, const struct consensus_event *ev,
		     const struct consensus_update *up);
/* A vote, verified or not, arrived on the connection of validator `from`. */
void monitor_on_vote(struct node *n, uint32_t from, const struct vote *vote);
/* A new consensus epoch has begun. `old` is the previous validator set. */
void monitor_on_turn(struct node *n, const struct electorate *old);

/* A block was finalised, applied, or written to disk, respectively. */
void monitor_on_final(struct node *n, const struct commit_item *item);
void monitor_on_applied(struct node *n, const struct ledger_update *up,
			size_t refused);
void monitor_on_durable(struct node *n);

void monitor_on_evidence(struct node *n, const struct public_key *signer);
/* A validator signed a checkpoint at `height` that differs from this node's. */
void monitor_on_mismatch(struct node *n, uint64_t height, uint32_t epoch,
			 uint32_t voter);
/* Count a chain alert. `kind` is one of CHAIN_ALERTS. */
void monitor_on_chain_alert(struct node *n, const char *kind);

#endif
