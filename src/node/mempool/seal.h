/* Building batches from verified transactions. */
#ifndef BCAI_NODE_MEMPOOL_SEAL_H
#define BCAI_NODE_MEMPOOL_SEAL_H

#include "node/mempool/batchpool.h"

#include <ev.h>

struct bandwidth;
struct node;

struct seal_state {
	struct ev_timer timer;
	uint8_t *buffer; /* LIMIT_BATCH_BYTES */
	uint64_t next_sequence;
	/* The size and time of the last batch, if the links limited that size;
	 * otherwise 0. */
	uint64_t cut_bytes, cut_ms;
	/* While the links are full: since when, and the next check. */
	uint64_t full_ms, check_ms;
	uint64_t spare_until_ms; /* the end of a pause for a slower link */
	/* The batch in `buffer` that waits for its signature. */
	bool is_signing;
	struct batch_builder closed;
	struct batch_ref closed_ref;
};

/* Call after the store and the pools are open. Continues after the last used
 * sequence number. */
enum err seal_open(struct node *n, struct err_text *text) MUST_USE;
void seal_close(struct node *n);
/* Check whether to build a batch, after transactions became ready or capacity
 * became free. */
void seal_consider(struct node *n);
/* Whether the links need more time for earlier batches. If so, sets the time of
 * the next check. */
bool seal_must_wait(struct seal_state *s, const struct bandwidth *links,
		    uint64_t now);
/* Put the ready transactions into a batch just before this node builds a
 * block. */
void seal_for_own_block(struct node *n);
/* Complete the batch that waits for its signature, if that is ready. */
void seal_on_signature(struct node *n);
/* seal_consider() as a callback for the transaction pool. */
void seal_on_ready(void *context);
/* Write a batch to the store. An own batch is also sent to the validators. */
void seal_write_batch(void *context, struct pooled_batch *batch);
/* Send this node's unfinalised batches to a newly connected validator, which
 * may have missed the broadcast. */
void seal_tell(struct node *n, const struct public_key *peer);

#endif
