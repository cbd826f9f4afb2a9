/* Forwarding of transactions from observers to validators. */
#ifndef BCAI_NODE_MEMPOOL_FORWARD_H
#define BCAI_NODE_MEMPOOL_FORWARD_H

#include "node/mempool/txpool.h"

struct node;

#define FORWARD_SLOTS 1024u

struct forward_slot {
	uint64_t number;
	struct public_key peer;
};

struct forward_state {
	uint32_t turn;
	uint64_t waits_ms; /* monotonic; since when transactions wait, or 0 */
	uint64_t next;
	struct forward_slot slots[FORWARD_SLOTS]; /* most recently received */
};

/* Forward verified transactions to validators. An observer does this instead of
 * building batches. */
void forward_ready(struct node *n);
void forward_on_tx(struct node *n, const struct public_key *peer,
		   struct bytes body);
void forward_on_result(struct node *n, const struct public_key *peer,
		       struct bytes body);
/* Forward again the transactions that are overdue. Called once a second. */
void forward_stale(struct node *n);
bool forward_is_ticket(uint64_t ticket);
void forward_answer(struct node *n, uint64_t ticket,
		    const struct txpool_outcome *outcome);

#endif
