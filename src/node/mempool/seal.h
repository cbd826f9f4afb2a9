/* Building batches from verified transactions. */
#ifndef BCAI_NODE_MEMPOOL_SEAL_H
#define BCAI_NODE_MEMPOOL_SEAL_H

#include "node/mempool/batchpool.h"

#include <ev.h>

struct node;

struct seal_state {
	struct ev_timer timer;
	uint8_t *buffer; /* LIMIT_BATCH_BYTES */
	uint64_t next_sequence;
};

/* After the store and the pools; goes on behind the last sequence used. */
enum err seal_open(struct node *n, struct err_text *text) MUST_USE;
void seal_close(struct node *n);
/* An own batch from the store that is not final, while this node validates no
 * more: its transactions go on as an observer's do. */
void seal_return(struct node *n, struct bytes raw);
/* Something became sealable, or free: look again. */
void seal_consider(struct node *n);
/* This node is about to build a block: what is ready goes into it. */
void seal_for_own_block(struct node *n);
/* seal_consider, for the pool of transactions. */
void seal_on_ready(void *context);
/* Into the store, whoever sealed it; ours to the validators, too. */
void seal_write_batch(void *context, struct pooled_batch *batch);
/* To a validator that came up: own batches that are not final, for it may have
 * been away when they were spread. */
void seal_tell(struct node *n, const struct public_key *peer);

#endif
