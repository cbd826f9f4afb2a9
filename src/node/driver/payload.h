/* Block payloads: building, validation, and fetching of missing batches. */
#ifndef BCAI_NODE_DRIVER_PAYLOAD_H
#define BCAI_NODE_DRIVER_PAYLOAD_H

#include "base/lasting.h"
#include "consensus/consensus.h"
#include "node/driver/blockpool.h"

struct node;

struct payload_state {
	/* What the last BUILT listed, until its proposal comes out. */
	struct batch_ref built[LIMIT_BLOCK_BATCHES];
	size_t built_count;
	struct lasting full_blockpool, bad_batches;
};

void payload_answer(struct node *n, const struct consensus_ask *ask);
/* A body came in: from a proposal, a peer or the store. */
void payload_block_known(struct node *n, struct pooled_block *b);
/* The state moved on: some blocks wait for what it says. */
void payload_judge_again(struct node *n);
/* A batch came into a new state: see which blocks waited for it. */
void payload_batch_changed(struct node *n);
/* Does it list a batch that is not to be taken? */
bool payload_is_invalid(struct node *n, const struct pooled_block *b);
/* Ask for those batches of the block that are missing; true when none is. */
bool payload_complete(struct node *n, struct pooled_block *b);
void payload_request_block(struct node *n, const struct hash *digest,
			   uint32_t from);
/* blockpool_add() had no room for this one. */
void payload_left_out(struct node *n, const char *what,
		      const struct err_text *text);
/* Our own proposal: its body is what was built last. */
void payload_keep_own(struct node *n, const struct block_header *header);
bool payload_wants_batch(void *context, const struct hash *digest);
/* Of one that is not in the pool: is it final? */
bool payload_had_batch(void *context, const struct batch_ref *ref);
void payload_invalid_batch(void *context, const struct batch_ref *ref,
			   struct bytes raw, uint32_t bad);
void payload_forged_batch(void *context, const struct batch_ref *ref,
			  const struct public_key *sender);
/* What was asked for and did not come is asked for again after a while. */
void payload_retry_later(struct node *n);
/* Blocks have left the block pool. */
void payload_on_pruned(struct node *n);
void payload_on_epoch(struct node *n);

#endif
