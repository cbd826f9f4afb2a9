/* The ballots of one proposal: by position, and by account.
 *
 * A ballot keeps its position for good; replacing one changes it in place. */
#ifndef BCAI_GOVERNANCE_BALLOTS_H
#define BCAI_GOVERNANCE_BALLOTS_H

#include "governance/governance.h"

struct hidden_ballot;
struct mark_store;

struct ballots {
	struct governance_ballot *list; /* Owned; by position. */
	uint32_t count;
	uint32_t capacity;
	uint32_t *slots; /* Owned; tag and position, open addressing; 0: free */
	uint32_t slot_count; /* a power of two, or 0 */
	/* Owned. After the table has doubled, the previous table still finds
	 * the ballots below position `unmoved`. NULL when that is 0. */
	uint32_t *old_slots;
	uint32_t unmoved;
	struct mark_store *marks; /* Owned; NULL in an ordinary vote. */
	/* Owned; by position. NULL in a public vote. */
	struct hidden_ballot *hidden;
};

/* The fields that share a word; each must be within its limit. */
void ballot_set(struct governance_ballot *b, uint32_t account, uint32_t choice,
		uint32_t changes);

/* All zeros is an empty one. */
void ballots_fini(struct ballots *b);
/* Have room for so many, not fewer than there are. */
void ballots_reserve(struct ballots *b, uint32_t capacity);
/* The account must have none yet. Lent until the next one is added. */
struct governance_ballot *ballots_add(struct ballots *b,
				      const struct governance_ballot *ballot);
/* The account's ballot, or NULL. */
struct governance_ballot *ballots_find(const struct ballots *b,
				       uint32_t account);
/* A hint that the account will be looked for in each, none of them empty: the
 * processor then waits for their memory once, not for one after the other. */
void ballots_fetch(const struct ballots *const *each, uint32_t count,
		   uint32_t account);

#endif
