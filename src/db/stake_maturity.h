/* Local records of when stake matured. The state drops a lot when it matures,
 * so the node records each account's newest lots in the block's write:
 *
 *   r account(4)   newest first: u64 time, u64 amount
 *
 * These records are in no Merkle root and no snapshot. They cover only the
 * blocks that this node applied with a release that writes them. */
#ifndef BCAI_DB_STAKE_MATURITY_H
#define BCAI_DB_STAKE_MATURITY_H

#include "governance/governance.h"
#include "storage/store.h"

/* The notes of blocks that the store may not have yet. All zero at first. */
struct stake_maturity {
	struct matured_note *notes;    /* Owned; ascending by height. */
	struct matured_note **buckets; /* Owned; the same by account. */
};

void stake_maturity_fini(struct stake_maturity *m);

/* Errors of store_get, except ERR_NOT_FOUND, which leaves `out` empty. */
enum err stake_maturity_get(const struct stake_maturity *m,
			    struct matured_lots *out, struct store *s,
			    uint32_t account) MUST_USE;
/* `to` is the write of the block at `height`. Lots with the same time are
 * merged. */
void stake_maturity_add(struct stake_maturity *m, struct store_batch *to,
			struct store *s, uint64_t height,
			const struct matured_lot *lot);
/* Free one note that is now durable. Returns false if there is none. */
bool stake_maturity_release_one(struct stake_maturity *m,
				uint64_t durable_height);

#endif
