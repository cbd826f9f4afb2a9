#include "governance/power/key_index.h"

#include "base/arena.h"
#include "base/assert.h"
#include "crypto/table_hash.h"

#include <stdlib.h>

#define FIRST_ROOM 16U

struct key_slot {
	struct public_key key;
	uint32_t owner; /* 1 + the account; 0 in a free slot */
};

void key_index_fini(struct key_index *index)
{
	free(index->slots);
	*index = (struct key_index){0};
}

/* The slot that has the key, or the free slot where it belongs. */
static struct key_slot *seek(const struct key_index *index,
			     const struct public_key *key)
{
	uint32_t at = table_hash(key->b, PUBLIC_KEY_BYTES) & (index->room - 1);

	while (index->slots[at].owner != 0 &&
	       !public_key_equal(&index->slots[at].key, key))
		at = (at + 1) & (index->room - 1);
	return &index->slots[at];
}

bool key_index_find(const struct key_index *index, uint32_t *account,
		    const struct public_key *key)
{
	const uint32_t owner = index->room > 0 ? seek(index, key)->owner : 0;

	if (owner > 0 && account)
		*account = owner - 1;
	return owner > 0;
}

static void grow(struct key_index *index)
{
	const struct key_index old = *index;

	index->room = old.room > 0 ? 2 * old.room : FIRST_ROOM;
	index->slots = mem_alloc(index->room * sizeof(*index->slots));
	for (uint32_t i = 0; i < old.room; i++)
		if (old.slots[i].owner != 0)
			*seek(index, &old.slots[i].key) = old.slots[i];
	free(old.slots);
}

void key_index_add(struct key_index *index, const struct public_key *key,
		   uint32_t account)
{
	if (index->count >= index->room / 4 * 3)
		grow(index);

	struct key_slot *slot = seek(index, key);

	assert(slot->owner == 0);
	*slot = (struct key_slot){*key, account + 1};
	index->count++;
}

void key_index_remove(struct key_index *index, const struct public_key *key)
{
	struct key_slot *slot = seek(index, key);
	const uint32_t mask = index->room - 1;

	assert(slot->owner != 0);
	slot->owner = 0;
	index->count--;
	/* The gap would hide the keys after it, so insert them again. */
	for (uint32_t at = ((uint32_t)(slot - index->slots) + 1) & mask;
	     index->slots[at].owner != 0; at = (at + 1) & mask) {
		const struct key_slot moved = index->slots[at];

		index->slots[at].owner = 0;
		*seek(index, &moved.key) = moved;
	}
}
