/* A pool of threads that verifies the transactions of stored blocks, for the
 * offline commands. It has one thread per CPU core. Adding blocks the caller
 * while the threads are busy, so the pool needs a few MiB per thread
 * however long the history is. */
#ifndef BCAI_DB_VERIFY_POOL_H
#define BCAI_DB_VERIFY_POOL_H

#include "db/tx_verdict.h"

struct verify_summary {
	uint64_t valid, invalid; /* numbers of transactions */
	/* The first invalid transaction in the order of the ledger, if any. */
	struct tx_verdict first;
	uint64_t first_height;
};

struct verify_pool;

struct verify_pool *verify_pool_new(const struct hash *genesis);
/* Queue a copy of a transaction of at most LIMIT_TX_BYTES. `protocol` is the
 * version of its block. Blocks may be added in any order, and the transactions
 * of one block in their order. */
void verify_pool_add(struct verify_pool *pool, struct bytes raw,
		     uint64_t height, uint32_t protocol);
/* Wait for all results, then free and null the pool. */
void verify_pool_finish(struct verify_pool **pool, struct verify_summary *out);

#endif
