/* Batches that are not final yet: checked, then held.
 *
 * A batch arrives once from its origin, or is fetched. Its signature and every
 * transaction's are checked in a worker; then it is given to the writer and
 * *held*, which is what notarizing a block that lists it asks for. The vote
 * that says so is written behind it, and leaves when both are durable. A final
 * batch leaves this pool; its bytes stay in the store.
 *
 * No batch is held unless this process has verified all its transactions
 * (SPEC consensus 18). */
#ifndef BCAI_NODE_BATCHPOOL_H
#define BCAI_NODE_BATCHPOOL_H

#include "crypto/keyed_uthash.h"
#include "ledger/batch.h"
#include "node/workers.h"

#include <stdint.h>

enum batch_state {
	BATCH_CHECKING,
	BATCH_HELD,
	BATCH_INVALID, /* its origin is at fault, provably; no bytes */
};

/* Invalid ones whose digests are remembered, so that blocks that list them
 * are refused at once. */
#define BATCHPOOL_INVALID_MAX 64u
/* For so long after an invalid batch, batches of its origin are taken only
 * when a block lists them. */
#define BATCHPOOL_DISTRUST_MS 60000u

struct pooled_batch {
	struct batch_ref ref;
	enum batch_state state;
	uint32_t count; /* of transactions */
	uint8_t *raw;	/* owned; NULL when invalid */
	size_t size;
	struct hash
		*ids;	/* owned; of `raw`'s transactions, if it was received */
	uint32_t since; /* version of the protocol that its transactions need */
	bool own;
	bool proposed;	 /* some block proposed lists it */
	uint32_t listed; /* blocks one would build on that list it */
	struct public_key sender;
	uint64_t since_ms;
	uint64_t check;			  /* number of the last one */
	UT_hash_handle hh;		  /* by digest */
	struct pooled_batch *prev, *next; /* by age */
};

struct batchpool;

struct batchpool_config {
	struct workers *workers; /* borrowed */
	struct hash genesis;
	size_t bytes_per_origin; /* bound on unfinished batches of one */
	void *context;
	/* Checked and good, and held: write it before any vote. */
	void (*write)(void *context, struct pooled_batch *batch);
	/* Does an unfinished block list it? Others than the origin may then
	 * send it, and its bound does not hold. */
	bool (*wanted)(void *context, const struct hash *digest);
	/* Is one that is not here in a final block? It may come once more, and
	 * is not proposed again. */
	bool (*is_final)(void *context, const struct batch_ref *ref);
	/* Its origin signed it, and transaction `bad` inside does not hold. */
	void (*invalid)(void *context, const struct batch_ref *ref,
			struct bytes raw, uint32_t bad);
	/* Not signed by its origin, so its sender is at fault: forgotten. */
	void (*forged)(void *context, const struct batch_ref *ref,
		       const struct public_key *sender);
};

/* Who seals batches under that number; a key keeps its number for ever. */
struct batch_origin {
	uint32_t number;
	struct public_key key;
	bool early; /* it validates from the next epoch on: no block lists them
		     */
};

/* Nobody's batches are taken before batchpool_set_origins. */
struct batchpool *batchpool_new(const struct batchpool_config *config);
void batchpool_free(struct batchpool **pool);

/* These from now on; copied. Batches of all others leave the pool; those who
 * stay keep their batches, their bounds and the distrust they earned. */
void batchpool_set_origins(struct batchpool *pool,
			   const struct batch_origin *list, uint32_t count);

/* A batch from a peer (copied). ERR_OK: taken or known already.
 *
 * ERR_MALFORMED, ERR_TOO_LARGE: the sender is at fault
 * ERR_NOT_VALIDATOR: of none of the origins
 * ERR_BUSY: nobody wants it from this sender, or the origin's bound is
 *	     reached */
enum err batchpool_receive(struct batchpool *pool, struct bytes raw,
			   const struct public_key *sender,
			   struct err_text *text) MUST_USE;
/* Whether the origin, which sends its batches in order, has not reached this
 * batch yet, and has sent another within BATCHPOOL_PAUSE_MS. */
#define BATCHPOOL_PAUSE_MS 2000u
bool batchpool_is_coming(const struct batchpool *pool,
			 const struct batch_ref *ref);
/* Add a batch that this node built from verified transactions. It is copied
 * and passed to `write`. */
void batchpool_add_own(struct batchpool *pool, const struct batch_ref *ref,
		       uint32_t count, struct bytes raw);
/* Add a batch that was read from the store at startup. Its transactions are
 * verified on the calling thread, because release 0.1.0 also stored batches
 * that it had not verified. Calls no callback.
 *
 * ERR_BAD_SIGNATURE: a transaction is forged or cannot be decoded
 * ERR_MALFORMED, ERR_TOO_LARGE: the batch cannot be decoded
 * ERR_NOT_VALIDATOR: all transactions are valid, but the origin is unknown */
enum err batchpool_restore(struct batchpool *pool, struct bytes raw,
			   struct err_text *text) MUST_USE;

struct pooled_batch *batchpool_find(const struct batchpool *pool,
				    const struct hash *digest);
/* A proposal lists it. */
void batchpool_proposed(struct batchpool *pool, const struct hash *digest);
/* A block of the chain being built on lists it (+1), or does no more (-1). */
void batchpool_list(struct batchpool *pool, const struct hash *digest,
		    int change);
/* The next block is judged by this version of the protocol: batches that need a
 * later one wait. The first one before it is said. */
void batchpool_set_protocol(struct batchpool *pool, uint32_t version);
/* Held and unlisted batches, oldest first, at most `max`, in payload order;
 * of several of one origin and sequence one, the others are for later blocks.
 * No batch overtakes an earlier batch of its origin that is still being
 * verified, so that a client's transactions keep their order. An origin's
 * batches end with the one that reaches `origin_bytes`, which is not 0. */
size_t batchpool_collect(const struct batchpool *pool, struct batch_ref *refs,
			 size_t max, uint64_t origin_bytes);
/* Is there any that batchpool_collect would give, or soon will? */
bool batchpool_has_work(const struct batchpool *pool);
/* Of how many origins those are. */
uint32_t batchpool_busy_origins(const struct batchpool *pool);
/* Own batches that no proposal has listed yet. */
uint32_t batchpool_own_waiting(const struct batchpool *pool);
/* Visit those held of one origin, oldest first. The visitor may not add or
 * remove. */
void batchpool_each_of(const struct batchpool *pool, uint32_t origin,
		       void (*visit)(void *context,
				     const struct pooled_batch *batch),
		       void *context);
/* Remove a finalised batch, which the store may still lack. Until
 * batchpool_stored, it is refused, and its bytes, if any, are kept for peers.
 */
void batchpool_retire(struct batchpool *pool, const struct hash *digest);
void batchpool_stored(struct batchpool *pool, const struct hash *digest);
/* Of one that is held or retired; no data otherwise. Lent until the pool
 * changes. */
struct bytes batchpool_raw(const struct batchpool *pool,
			   const struct hash *digest);

size_t batchpool_count(const struct batchpool *pool);
size_t batchpool_bytes(const struct batchpool *pool);
/* The total number of transactions in the valid batches received from peers. */
uint64_t batchpool_verified_txs(const struct batchpool *pool);

#endif
