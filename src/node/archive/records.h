/* Readers of the records that belong to a block. They work on the node's store
 * and on an excerpt, from any thread. */
#ifndef BCAI_NODE_ARCHIVE_RECORDS_H
#define BCAI_NODE_ARCHIVE_RECORDS_H

#include "db/blockstore.h"
#include "ledger/receipt.h"

#include <stdatomic.h>

struct next_record {
	uint64_t height;
	uint8_t *data; /* Owned; NULL: there is none. */
	size_t size;
};

/* Read the first finalization or checkpoint certificate at or above the key's
 * height. Errors: ERR_NOT_FOUND and those of store_scan. */
enum err records_next(struct store *s, struct next_record *out,
		      struct store_key from) MUST_USE;

/* The leaves under a checkpoint's outcome root. */
struct outcome_list {
	struct receipt_outcome *list; /* Owned, also after a failure. */
	size_t count;
	uint64_t height; /* of the checkpoint, once all are read */
	size_t read_blocks, read_bytes; /* the cost of reading them */
};

/* Reads all blocks since the checkpoint before. `stop` may be NULL. Those of
 * blockstore_load, and ERR_SHUTTING_DOWN. */
enum err records_outcomes(struct store *s, struct outcome_list *out,
			  const struct checkpoint *c,
			  const atomic_bool *stop) MUST_USE;
/* The same, but ERR_TOO_LARGE once the blocks exceed `bytes_max`. */
enum err records_outcomes_within(struct store *s, struct outcome_list *out,
				 const struct checkpoint *c,
				 const atomic_bool *stop,
				 size_t bytes_max) MUST_USE;

/* The digest of these blocks' results and events, SPEC archive 4; adds what was
 * read to *bytes. Those of blockstore_get, and ERR_TOO_LARGE. */
enum err records_witness(struct store *s, struct hash *out, size_t *bytes,
			 uint64_t first, uint64_t count) MUST_USE;

/* True if a transaction of the batch has a result; other batches are never
 * read. Call in ascending order, with *next initially 0. */
bool records_batch_counts(const struct stored_block *b, size_t *next,
			  size_t batch);

#endif
