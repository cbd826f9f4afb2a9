/* Verification of the transactions of finalised blocks before they are applied.
 * SPEC ledger 2.1.
 *
 * The batch pool verifies the batches that pass through it. Batches that come
 * with block sync bypass the pool, so this module verifies them in the workers,
 * while earlier blocks are being applied. It also stops the node at a finalised
 * block that fails either check. */
#ifndef BCAI_NODE_COMMIT_VERIFY_H
#define BCAI_NODE_COMMIT_VERIFY_H

#include "db/tx_verdict.h"
#include "ledger/batch.h"

struct commit_item;
struct node;
struct pooled_block;
struct verifier;

/* The progress of one queued block. Starts zeroed. */
struct block_verification {
	uint32_t next_batch, next_tx; /* the first that no job has */
	uint32_t jobs;		      /* in the workers */
	struct tx_verdict worst;
};

struct verifier *verifier_new(void);
/* Call after the workers have stopped. */
void verifier_free(struct verifier **v);

/* Pass more transactions of the commit queue to the workers. */
void verify_queue(struct node *n);
/* True if the first queued block, whose batches came with block sync, may be
 * applied. False if it is not verified yet, or if it is invalid; the node is
 * then stopping. */
bool verify_synced_block(struct node *n, const struct commit_item *item);

/* Remember that the pool rejected transaction `bad` of a batch, so that it can
 * be named if a block with that batch is finalised. */
void verify_note_invalid_batch(struct node *n, const struct batch_ref *ref,
			       struct bytes raw, uint32_t bad);
/* Stop the node at a finalised block for which payload_is_invalid() is true. */
void verify_reject_block(struct node *n, const struct pooled_block *b);
/* Stop the node at an invalid transaction of the block at `height`. */
void verify_reject_tx(struct node *n, uint64_t height, struct bytes raw);

/* Log the progress of a long catch-up, and the result of the first catch-up
 * after the start. Call periodically. */
void verify_log_progress(struct node *n);

#endif
