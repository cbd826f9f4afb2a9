/* Block payloads: building, validation, and fetching of missing batches. */
#ifndef BCAI_NODE_DRIVER_PAYLOAD_H
#define BCAI_NODE_DRIVER_PAYLOAD_H

#include "base/lasting.h"
#include "consensus/consensus.h"
#include "node/driver/awaited.h"
#include "node/driver/blockpool.h"

struct node;

struct payload_state {
	/* The batches of the last BUILT event, kept until its proposal is
	 * emitted. */
	struct batch_ref built[LIMIT_BLOCK_BATCHES];
	size_t built_count;
	uint64_t built_view;
	struct awaited_batches awaited;
	struct lasting full_blockpool, bad_batches;
};

void payload_answer(struct node *n, const struct consensus_ask *ask);
/* Call when a block body arrives in a proposal, from a peer or from the
 * store. */
void payload_block_known(struct node *n, struct pooled_block *b);
/* Re-evaluate the blocks whose validity depends on the state, after the state
 * has advanced. */
void payload_judge_again(struct node *n);
/* Re-evaluate waiting blocks after a batch has changed state. */
void payload_batch_changed(struct node *n);
/* True if the block lists a batch that must be rejected. */
bool payload_is_invalid(struct node *n, const struct pooled_block *b);
/* Request the block's missing batches. Returns true if none are missing. */
bool payload_complete(struct node *n, struct pooled_block *b);
void payload_request_block(struct node *n, const struct hash *digest,
			   uint32_t from);
/* Log that a block was dropped because the block pool is full. */
void payload_left_out(struct node *n, const char *what,
		      const struct err_text *text);
/* Store this node's own proposal, whose body is the payload built last. */
void payload_keep_own(struct node *n, const struct block_header *header);
bool payload_wants_batch(void *context, const struct hash *digest);
/* True if a batch that is not in the pool has been finalised already. */
bool payload_had_batch(void *context, const struct batch_ref *ref);
void payload_invalid_batch(void *context, const struct batch_ref *ref,
			   struct bytes raw, uint32_t bad);
void payload_forged_batch(void *context, const struct batch_ref *ref,
			  const struct public_key *sender);
/* Schedule a retry of unanswered requests. */
void payload_retry_later(struct node *n);
/* Call after blocks were removed from the block pool. */
void payload_on_pruned(struct node *n);
void payload_on_epoch(struct node *n);

/* False if this node has built a block for `view` and has lost one of its
 * batches since. */
bool payload_has_built(const struct node *n, uint64_t view);

#endif
