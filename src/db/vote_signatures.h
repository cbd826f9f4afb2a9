/* The signed transactions of ballots and delegations, which vote records need
 * after their blocks are pruned. No root covers them. SPEC proofs 6.11.
 *
 *   x height(8) signer(4) nonce(8)             a vote transaction
 *   x height(8) signer(4) nonce(8) number(4)   the same, by a pending key,
 *                                              which can repeat a nonce
 *   y account(4) ~height(8) ~place(8)          a delegation, the newest first
 *
 * A ballot's record has all parts of its key, so a transaction is stored once
 * however many ballots it has. */
#ifndef BCAI_DB_VOTE_SIGNATURES_H
#define BCAI_DB_VOTE_SIGNATURES_H

#include "db/blockstore.h"
#include "governance/records/records.h"

/* Call directly after a transaction of any kind has taken effect in `g`. */
void vote_signatures_put(struct store_batch *to, const struct governance *g,
			 const struct tx *tx, uint64_t height,
			 struct tx_place place);

struct store_key vote_signatures_key(uint32_t number, uint32_t signer,
				     const struct ballot_record *ballot);
/* Visit the account's delegations from blocks below `height`, the newest first.
 * Errors of store_scan. */
enum err vote_signatures_each_delegation(struct store *s, uint32_t account,
					 uint64_t height, store_visit visit,
					 void *context) MUST_USE;

#endif
