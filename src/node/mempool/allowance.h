/* The allowance: a limit on the bytes of one account that this node puts into
 * blocks without effect.
 *
 * The ledger's byte budget cannot bound them. A transaction that expires or
 * loses its nonce on the way is stored but not charged, and an exempt one is
 * admitted whatever the account has used. The node cannot know the outcome in
 * advance, so it reserves the size of every transaction. It releases the bytes
 * if the transaction takes effect, and otherwise forgets them at a fixed rate.
 *
 * Node policy, in memory only. It reads no clock: the caller passes the
 * monotonic time. SPEC costs 2. */
#ifndef BCAI_NODE_MEMPOOL_ALLOWANCE_H
#define BCAI_NODE_MEMPOOL_ALLOWANCE_H

#include "base/error.h"
#include "crypto/sign.h"

#include <stddef.h>

#define ALLOWANCE_BYTES (1024u * 1024u)
/* An account without any allowance waits about 20 s for a ballot. */
#define ALLOWANCE_BYTES_PER_S 8u

struct allowance;

/* Zeroed, it is empty. */
struct allowances {
	struct allowance *by_key;  /* Owned. */
	struct allowance *resting; /* those with nothing pending */
};

void allowances_fini(struct allowances *all);

/* Reserve `size` bytes for a transaction whose signature has been verified.
 * Fails with ERR_RATE_LIMITED and the time after which to try again. */
enum err allowance_reserve(struct allowances *all,
			   const struct public_key *account, size_t size,
			   uint64_t now_ms, uint32_t *retry_after_ms,
			   struct err_text *text) MUST_USE;
/* End a reservation of `size` bytes. `wasted` of them are not released, because
 * they are in a block, or will be, without effect. */
void allowance_settle(struct allowances *all, const struct public_key *account,
		      size_t size, size_t wasted, uint64_t now_ms);
/* The bytes that the account has reserved. */
size_t allowance_pending(const struct allowances *all,
			 const struct public_key *account);

/* Free some of the entries that have recovered. Call once a second. */
void allowances_sweep(struct allowances *all, uint64_t now_ms);
size_t allowances_count(const struct allowances *all);

#endif
