/* Names by account and accounts by name, both in constant time.
 *
 * Knows no rule but the fold, so several accounts may have one name. A name
 * takes its own bytes and 18 more. The hash table grows by one bucket with each
 * account (linear hashing), so no change stops to hash everything anew. */
#ifndef BCAI_GOVERNANCE_MEMBERS_DIRECTORY_H
#define BCAI_GOVERNANCE_MEMBERS_DIRECTORY_H

#include "governance/members/name.h"

struct directory_row;

/* All zeros is an empty one. */
struct directory {
	struct directory_row *rows; /* Owned; by account. */
	uint32_t count, room;
	char *texts; /* Owned; each is its room as a byte, the name, a NUL. */
	size_t texts_size, texts_room;
};

void directory_fini(struct directory *d);

/* The name must fold; an empty one removes the account's. */
void directory_set(struct directory *d, uint32_t account, struct bytes name);

/* "" for none. Lent until the next change. */
const char *directory_name(const struct directory *d, uint32_t account);

/* An account that has the name, and the next one that has the same as this
 * account, the most recently named first; NO_ACCOUNT when there is none. */
uint32_t directory_first(const struct directory *d, struct bytes name);
uint32_t directory_next(const struct directory *d, uint32_t account);

#endif
