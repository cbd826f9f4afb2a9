/* When stake began to count. The state forgets a lot as it matures, so a node
 * notes the newest of each account, in the write of the block:
 *
 *	r account(4)	the newest first: u64 time, u64 amount
 *
 * These notes are in no root and no snapshot. They tell only of blocks that
 * this node applied with a program that keeps them. */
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

/* Errors of store_get, but for ERR_NOT_FOUND; `out` is empty then. */
enum err stake_maturity_get(const struct stake_maturity *m,
			    struct matured_lots *out, struct store *s,
			    uint32_t account) MUST_USE;
/* `to` is the write of the block at `height`. Lots of one time become one. */
void stake_maturity_add(struct stake_maturity *m, struct store_batch *to,
			struct store *s, uint64_t height,
			const struct matured_lot *lot);
/* Free one note that the store has by now; false when there is none. */
bool stake_maturity_release_one(struct stake_maturity *m,
				uint64_t durable_height);

#endif
