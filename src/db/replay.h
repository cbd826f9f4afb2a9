/* Replay of stored blocks into a private copy of the state. It verifies the
 * hashes that link blocks and batches, but no signature, and writes nothing. */
#ifndef BCAI_DB_REPLAY_H
#define BCAI_DB_REPLAY_H

#include "db/blockstore.h"
#include "ledger/ledger.h"

struct block_replay {
	struct store *store; /* Borrowed. */
	struct hash genesis;
	/* Owned. Set by block_replay_from_genesis, or loaded by the caller. */
	struct ledger *ledger;
	struct ledger_update update; /* of the last block */
	/* Optional; receives each transaction of each verified batch. */
	void (*on_tx)(void *context, struct bytes raw);
	void *context;
	struct arena batch_arena, tx_arena;
};

/* The ledger's view of a header. The running node uses it too, because it must
 * compute the same state as a replay. */
struct ledger_block ledger_block_from_header(const struct block_header *header,
					     const struct hash *digest);

void block_replay_init(struct block_replay *r, struct store *store,
		       const struct genesis *genesis);
void block_replay_fini(struct block_replay *r);
/* Create the state of height 0. Returns the errors of ledger_new. */
enum err block_replay_from_genesis(struct block_replay *r,
				   const struct genesis *genesis,
				   struct err_text *text) MUST_USE;

/* Apply the successor of the ledger's last block. Returns ERR_DATA_DAMAGED or
 * an error of the store, after which the state must not be used. */
enum err block_replay_apply(struct block_replay *r,
			    const struct stored_block *b,
			    struct err_text *text) MUST_USE;
/* Verify the batches of any block without applying them. Errors as above. */
enum err block_replay_check_batches(struct block_replay *r,
				    const struct stored_block *b,
				    struct err_text *text) MUST_USE;

#endif
