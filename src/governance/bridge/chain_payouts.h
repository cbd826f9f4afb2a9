/* Separate payments for the winners of an election, after their joint chain
 * batch has failed.
 *
 * They have consecutive nonces, and the proposal's entry points to the last of
 * them. SPEC elections 5. */
#ifndef BCAI_GOVERNANCE_BRIDGE_CHAIN_PAYOUTS_H
#define BCAI_GOVERNANCE_BRIDGE_CHAIN_PAYOUTS_H

#include "governance/bridge/mainchain.h"

struct entry;

/* Create the payments if the proposal's latest chain batch calls for them.
 * Returns false otherwise. */
bool payouts_split(struct governance *g, struct entry *e);
/* Copy the outcome of a separate payment to the election's record. Ignores any
 * other chain batch. */
void payout_note(struct governance *g, const struct chain_batch *b);
/* Check a loaded payment, while the entry still points to the preceding chain
 * batch. */
bool payout_load(struct entry *e, const struct chain_batch *b);

/* CHAIN_PENDING until all are settled. Then it is their common outcome, or
 * CHAIN_FAILED if they differ. */
enum chain_outcome payouts_outcome(const struct governance *g,
				   const struct entry *e);
/* See governance_batch_of(). */
const struct chain_batch *payouts_leading_batch(const struct governance *g,
						const struct entry *e);

#endif
