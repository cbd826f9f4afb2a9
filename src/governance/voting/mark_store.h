/* The marks of one election's ballots in memory, by ballot position.
 *
 * Each voter's own power is stored with the marks, because the count runs after
 * the voting-power snapshot has been released. However often a ballot changes,
 * it uses less than four times the size of its longest marks. */
#ifndef BCAI_GOVERNANCE_VOTING_MARK_STORE_H
#define BCAI_GOVERNANCE_VOTING_MARK_STORE_H

#include "governance/voting/tally.h"

struct mark_store; /* NULL is an empty store */

/* Free and null. */
void mark_store_free(struct mark_store **store);
/* Copy valid marks, replacing those of that position. Empty marks allocate
 * nothing, so an ordinary vote never has a store. */
void mark_store_set(struct mark_store **store, uint32_t position,
		    struct bytes marks, const struct power *own);
/* Lent until the next change. Empty if the ballot has no marks. */
struct bytes mark_store_get(const struct mark_store *store, uint32_t position);
/* The ballot must have marks. */
struct power mark_store_power(const struct mark_store *store,
			      uint32_t position);
/* The space assigned to marks, including that of replaced marks. */
size_t mark_store_bytes(const struct mark_store *store);

#endif
