/* Forwarding of transactions from observers to validators. */
#ifndef BCAI_NODE_MEMPOOL_FORWARD_H
#define BCAI_NODE_MEMPOOL_FORWARD_H

#include "node/mempool/txpool.h"

struct node;

#define FORWARD_SLOTS 1024u
/* The bits that mark the mempool ticket of a transaction from a peer. A relayed
 * transaction has both. */
#define FORWARD_TICKET (UINT64_C(1) << 63)
#define RELAY_TICKET   (UINT64_C(1) << 61)
/* How long a transaction is offered to peers that limit its rate. */
#define FORWARD_LIMITED_MS 10000u
#define FORWARD_RETRY_MS   1000u

struct forward_slot {
	uint64_t number;
	struct public_key peer;
};

struct forward_state {
	uint32_t turn;
	bool lacks_token;  /* a validator forwards, because it cannot sign
			      batches */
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
/* Whether the connected validators are a quorum. */
bool forward_reaches_quorum(const struct node *n);
bool forward_is_ticket(uint64_t ticket);
void forward_answer(struct node *n, uint64_t ticket,
		    const struct txpool_outcome *outcome);
/* Send the outcome to the peer that forwarded the transaction, if it is a
 * rejection. */
void forward_report(struct node *n, const struct public_key *peer,
		    const struct txpool_outcome *outcome);
/* Count a peer's error response. Call at most once for each copy sent. */
void forward_note_response(struct tx_way *way, int32_t code);
/* Whether a rejection concerns only the peer, and not the transaction. */
bool forward_is_own_trouble(enum err e);

#endif
