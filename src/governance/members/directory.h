/* Two-way index between accounts and names, with constant-time lookups.
 *
 * Names are compared in folded form. The index enforces no other rule, so
 * several accounts can have the same name. A name uses its own length plus 18
 * bytes. The hash table grows by one bucket per account (linear hashing), so no
 * update has to rehash the entire table. */
#ifndef BCAI_GOVERNANCE_MEMBERS_DIRECTORY_H
#define BCAI_GOVERNANCE_MEMBERS_DIRECTORY_H

#include "governance/members/name.h"

struct directory_row;

/* All zeros is an empty one. */
struct directory {
	struct directory_row *rows; /* Owned; by account. */
	uint32_t count, room;
	char *texts; /* Owned. Each entry is a capacity byte, the name and a
			NUL. */
	size_t texts_size, texts_room;
};

void directory_fini(struct directory *d);

/* name_fold must accept the name. An empty name removes the account's name. */
void directory_set(struct directory *d, uint32_t account, struct bytes name);

/* "" for none. Lent until the next change. */
const char *directory_name(const struct directory *d, uint32_t account);

/* Iterate over the accounts that have a name, most recently named first. Both
 * functions return NO_ACCOUNT at the end. */
uint32_t directory_first(const struct directory *d, struct bytes name);
uint32_t directory_next(const struct directory *d, uint32_t account);

#endif
