/* A hash table from holders' voting keys to their accounts. Unlike the index of
 * account keys, it supports removal. */
#ifndef BCAI_GOVERNANCE_POWER_KEY_INDEX_H
#define BCAI_GOVERNANCE_POWER_KEY_INDEX_H

#include "crypto/sign.h"

#include <stdint.h>

struct key_slot;

/* All zeros is an empty table. */
struct key_index {
	struct key_slot *slots; /* Owned. */
	uint32_t room;		/* a power of two, or 0 */
	uint32_t count;
};

void key_index_fini(struct key_index *index);
/* `account` may be NULL. */
bool key_index_find(const struct key_index *index, uint32_t *account,
		    const struct public_key *key);
/* The key must not be in the table. */
void key_index_add(struct key_index *index, const struct public_key *key,
		   uint32_t account);
/* The key must be in the table. */
void key_index_remove(struct key_index *index, const struct public_key *key);

#endif
