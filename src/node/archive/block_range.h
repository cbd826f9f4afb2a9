/* A verified range of blocks from a peer (an excerpt), kept as an in-memory
 * store with the same keys as the node's store. SPEC archive 3. It does not
 * access peers or the ledger, so it can run outside the event loop. */
#ifndef BCAI_NODE_ARCHIVE_BLOCK_RANGE_H
#define BCAI_NODE_ARCHIVE_BLOCK_RANGE_H

#include "node/archive/message.h"
#include "node/archive/records.h"

#define BLOCK_RANGE_OUTCOME_BYTES (8 + HASH_BYTES)
#define BLOCK_RANGE_HEADERS_MAX	  4096u

enum block_range_entry { EXCERPT_BLOCK = 1, EXCERPT_HEADER = 2 };

/* An account that a result names for a transaction signed by `key`. */
struct block_range_signer {
	uint64_t height;
	uint32_t account;
	struct public_key key;
};

struct block_range {
	struct store *store;
	uint64_t first, last; /* blocks above have their headers alone */
	bool certified;	      /* a checkpoint certifies the results */
	struct outcome_list outcomes; /* through these leaves */
	bool far_from_final; /* more headers than a receipt has room for */
	bool many_events;    /* a block has too many to accept unconfirmed */
	/* The caller compares `signers` with the state, `witness` with
	 * validators. */
	struct block_range_signer *signers;
	size_t signer_count;
	struct hash witness;
	/* Bit i: the state does not confirm a signer of block `first` + i. */
	uint64_t unmatched;
};

/* Trusted data from the node itself. */
struct block_range_trust {
	struct hash genesis;
	struct electorate of_blocks, of_checkpoint;
	struct store *seals; /* Borrowed. */
	verify_fn verify;
};

/* The epochs whose validator sets are needed to verify `raw`. */
void block_range_epochs(uint32_t *of_blocks, uint32_t *of_checkpoint,
			struct bytes raw);
/* Verify an excerpt. Returns ERR_CHECK_FAILED, with the reason in `text`, for a
 * response that no correct node sends, and the errors of blockstore_load_seal.
 * Always call block_range_fini on `out`. */
enum err block_range_check(struct block_range *out,
			   const struct block_range_trust *trust,
			   const struct archive_question *q, struct bytes raw,
			   struct err_text *text) MUST_USE;
/* Like block_range_check, for a checkpoint certificate. `first` and `last` are
 * the heights that it covers. */
enum err block_range_check_checkpoint(struct block_range *out,
				      const struct block_range_trust *trust,
				      struct bytes raw,
				      struct err_text *text) MUST_USE;
/* Zeroes *x, so it is safe to call again. */
void block_range_fini(struct block_range *x);

#endif
