/* Index of the keys that pending acts will give to accounts, and of the new
 * keys of stopped replacements that can still be repeated. Such a key is public
 * before it is used, so anybody could otherwise make the act fail by creating
 * an account for the key. SPEC members 4. */
#include "crypto/keyed_uthash.h"
#include "governance/internal.h"

#include <stdlib.h>

struct reserved_key {
	struct public_key key;
	uint32_t acts;	  /* pending acts that introduce the key */
	uint32_t stopped; /* the newest stopped replacement with it; 0: none */
	uint32_t member;  /* of the latest pending replacement, or NO_ACCOUNT */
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
	return (struct key_list){a->keys, act_gives_access(a) ? a->count : 0};
}

static struct reserved_key *find_or_add(struct member_register *r,
					const struct public_key *key)
{
	struct reserved_key *entry = find(r, key);

	if (!entry) {
		entry = mem_alloc(sizeof(*entry));
		entry->key = *key;
		entry->member = NO_ACCOUNT;
		HASH_ADD(hh, r->reserved, key, PUBLIC_KEY_BYTES, entry);
	}
	return entry;
}

static void release(struct member_register *r, const struct public_key *key)
{
	struct reserved_key *entry = find(r, key);

	assert(entry);
	if (--entry->acts > 0 || entry->stopped > 0)
		return;
	HASH_DEL(r->reserved, entry);
	free(entry);
}

void reserved_keys_add(struct member_register *r, const struct register_act *a)
{
	const struct key_list keys = new_keys(a);

	for (uint32_t i = 0; i < keys.count; i++) {
		struct reserved_key *entry = find_or_add(r, &keys.list[i]);

		entry->acts++;
		entry->member = a->member;
	}
}

uint32_t reserved_keys_member(const struct member_register *r,
			      const struct public_key *key)
{
	const struct reserved_key *entry = find(r, key);

	return entry ? entry->member : NO_ACCOUNT;
}

void reserved_keys_keep(struct member_register *r, const struct register_act *a)
{
	struct reserved_key *entry;

	if (!replacement_was_stopped(a))
		return;
	entry = find_or_add(r, &a->new_key);
	if (a->number > entry->stopped)
		entry->stopped = a->number;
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
	TABLE_FREE(r->reserved, free);
}

const struct register_act *reserved_keys_attempt(const struct governance *g,
						 const struct public_key *key)
{
	const struct reserved_key *entry = find(&g->roll, key);
	const struct register_act *a =
		entry ? register_act_of(g, entry->stopped) : NULL;

	return a && replacement_is_recent(g, a) ? a : NULL;
}

bool key_is_reserved(const struct governance *g, const struct public_key *key)
{
	const struct reserved_key *entry = find(&g->roll, key);

	return rule_applies(g, PROTOCOL_RESERVED_KEYS) && entry &&
	       (entry->acts > 0 || reserved_keys_attempt(g, key));
}
