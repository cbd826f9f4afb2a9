/* Index of the keys that pending acts will give to accounts. Such a key is
 * public before it is used, so anybody could otherwise make the act fail by
 * creating an account for the key. SPEC members 4. */
#include "crypto/keyed_uthash.h"
#include "governance/internal.h"

#include <stdlib.h>

struct reserved_key {
	struct public_key key;
	uint32_t acts;
	UT_hash_handle hh;
};

static struct reserved_key *find(const struct member_register *r,
				 const struct public_key *key)
{
	struct reserved_key *found;

	HASH_FIND(hh, r->reserved, key->b, PUBLIC_KEY_BYTES, found);
	return found;
}

static struct key_list new_keys(const struct register_act *a)
{
	if (a->kind == REGISTER_REPLACE)
		return (struct key_list){&a->new_key, 1};
	return (struct key_list){a->keys,
				 a->kind == REGISTER_INVITE ? a->count : 0};
}

static void reserve(struct member_register *r, const struct public_key *key)
{
	struct reserved_key *entry = find(r, key);

	if (!entry) {
		entry = mem_alloc(sizeof(*entry));
		entry->key = *key;
		HASH_ADD(hh, r->reserved, key, PUBLIC_KEY_BYTES, entry);
	}
	entry->acts++;
}

static void release(struct member_register *r, const struct public_key *key)
{
	struct reserved_key *entry = find(r, key);

	assert(entry);
	if (--entry->acts > 0)
		return;
	HASH_DEL(r->reserved, entry);
	free(entry);
}

void reserved_keys_add(struct member_register *r, const struct register_act *a)
{
	const struct key_list keys = new_keys(a);

	for (uint32_t i = 0; i < keys.count; i++)
		reserve(r, &keys.list[i]);
}

void reserved_keys_remove(struct member_register *r,
			  const struct register_act *a)
{
	const struct key_list keys = new_keys(a);

	for (uint32_t i = 0; i < keys.count; i++)
		release(r, &keys.list[i]);
}

void reserved_keys_fini(struct member_register *r)
{
	struct reserved_key *entry = r->reserved;

	HASH_CLEAR(hh, r->reserved);
	while (entry) {
		struct reserved_key *next = entry->hh.next;

		free(entry);
		entry = next;
	}
}

bool key_is_reserved(const struct governance *g, const struct public_key *key)
{
	return rule_applies(g, PROTOCOL_RESERVED_KEYS) &&
	       find(&g->roll, key) != NULL;
}
