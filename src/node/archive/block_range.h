/* A run of blocks from a peer, checked and kept as a store in memory under the
 * keys that the node's own store would have. SPEC archive 3. Knows nothing of
 * peers or the ledger, so it runs beside the loop. */
#ifndef BCAI_NODE_ARCHIVE_BLOCK_RANGE_H
#define BCAI_NODE_ARCHIVE_BLOCK_RANGE_H

#include "node/archive/message.h"
#include "node/archive/records.h"

#define BLOCK_RANGE_OUTCOME_BYTES (8 + HASH_BYTES)
#define BLOCK_RANGE_HEADERS_MAX	  4096u

enum block_range_entry { EXCERPT_BLOCK = 1, EXCERPT_HEADER = 2 };

/* A result names that account for a transaction by that key. */
struct block_range_signer {
	uint32_t account;
	struct public_key key;
};

struct block_range {
	struct store *store;
	uint64_t first, last; /* blocks above have their headers alone */
	bool certified;	      /* a checkpoint vouches for the results, */
	struct outcome_list outcomes; /* by these */
	bool far_from_final; /* more headers than a receipt has room for */
	bool many_events;    /* in a block: too many to take on a peer's word */
	/* Left for the caller to compare: with the state, with validators. */
	struct block_range_signer *signers;
	size_t signer_count;
	struct hash witness;
};

/* What the node knows by itself. */
struct block_range_trust {
	struct hash genesis;
	struct electorate of_blocks, of_checkpoint;
	struct store *seals; /* Borrowed. */
	verify_fn verify;
};

/* Whose validators it takes to check these bytes. */
void block_range_epochs(uint32_t *of_blocks, uint32_t *of_checkpoint,
			struct bytes raw);
/* ERR_CHECK_FAILED: no correct node answers so; `text` says why. Those of
 * blockstore_load_seal. Finish `out` whatever comes. */
enum err block_range_check(struct block_range *out,
			   const struct block_range_trust *trust,
			   const struct archive_question *q, struct bytes raw,
			   struct err_text *text) MUST_USE;
/* The same of a checkpoint's certificate alone; `first` and `last` are the
 * heights that it covers. */
enum err block_range_check_checkpoint(struct block_range *out,
				      const struct block_range_trust *trust,
				      struct bytes raw,
				      struct err_text *text) MUST_USE;
/* Leaves it all zero, which may be finished again. */
void block_range_fini(struct block_range *x);

#endif
