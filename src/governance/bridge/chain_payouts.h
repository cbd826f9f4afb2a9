/* Separate payments for the winners of an election: one chain batch each.
 *
 * The proposal's entry points to the last of them, and each points to the one
 * before. SPEC elections 5. */
#ifndef BCAI_GOVERNANCE_BRIDGE_CHAIN_PAYOUTS_H
#define BCAI_GOVERNANCE_BRIDGE_CHAIN_PAYOUTS_H

#include "counting/count.h"
#include "governance/bridge/mainchain.h"

struct chain_batch_entry;
struct entry;

/* The winners that get a chain batch each. The list is empty if one chain batch
 * executes the whole proposal. */
struct count_list payouts_winners(const struct governance *g,
				  const struct entry *e);
/* Update the election's record after the outcome of a separate payment has
 * changed. Ignores any other chain batch. */
void payout_note(struct governance *g, const struct chain_batch *b);
/* Check a loaded chain batch, while the entry still points to its predecessor.
 */
bool payout_fits(const struct entry *e, const struct chain_batch_entry *entry);

/* Whether the payment had to wait for another winner's that was not made. */
bool payout_was_blocked(const struct chain_batch_entry *b);

/* CHAIN_PENDING until all are settled. Then it is their common outcome, or
 * CHAIN_FAILED if they differ. */
enum chain_outcome payouts_outcome(const struct governance *g,
				   const struct entry *e);
/* See governance_batch_of(). */
const struct chain_batch *payouts_leading_batch(const struct governance *g,
						const struct entry *e);

#endif
