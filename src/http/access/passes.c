#include "http/access/passes.h"

#include "base/assert.h"
#include "crypto/keyed_uthash.h"

#include <utlist.h>

#define ID_BYTES (READ_PASS_CHARS + READ_PASS_AUTHORITY_BYTES)

struct verified_pass {
	struct read_pass pass;
	bool has_access;
	uint64_t revocations;		   /* when `has_access` was set */
	struct verified_pass *prev, *next; /* least recently used first */
	UT_hash_handle hh;
	char id[]; /* the text form, followed by the host */
};

struct reader_key {
	struct public_key key;
	bool is_permanent;
	UT_hash_handle hh;
};

/* Returns the size of the id, or 0 if this cannot be a valid pass. */
static unsigned write_id(char out[ID_BYTES], const struct presented_pass *given)
{
	if (given->size != READ_PASS_CHARS ||
	    given->host_size > READ_PASS_AUTHORITY_BYTES)
		return 0;
	memcpy(out, given->chars, READ_PASS_CHARS);
	memcpy(out + READ_PASS_CHARS, given->host, given->host_size);
	return READ_PASS_CHARS + (unsigned)given->host_size;
}

const struct read_pass *passes_find(struct passes *all,
				    const struct presented_pass *given,
				    bool *has_access)
{
	char id[ID_BYTES];
	const unsigned size = write_id(id, given);
	struct verified_pass *found = NULL;

	if (size > 0)
		HASH_FIND(hh, all->verified, id, size, found);
	if (!found)
		return NULL;
	DL_DELETE(all->by_use, found);
	DL_APPEND(all->by_use, found);
	if (!found->has_access || found->revocations != all->revocations)
		found->has_access = passes_has_access(all, &found->pass.key);
	found->revocations = all->revocations;
	*has_access = found->has_access;
	return &found->pass;
}

static void forget_oldest(struct passes *all)
{
	struct verified_pass *oldest = all->by_use;

	assert(all->verified);
	DL_DELETE(all->by_use, oldest);
	HASH_DEL(all->verified, oldest);
	free(oldest);
}

void passes_add(struct passes *all, const struct presented_pass *given,
		const struct read_pass *pass)
{
	char id[ID_BYTES];
	const unsigned size = write_id(id, given);
	struct verified_pass *fresh;
	bool unused;

	if (size == 0 || passes_find(all, given, &unused))
		return;
	if (HASH_COUNT(all->verified) >= PASSES_MAX)
		forget_oldest(all);
	fresh = mem_alloc(sizeof(*fresh) + size);
	fresh->pass = *pass;
	memcpy(fresh->id, id, size);
	HASH_ADD_KEYPTR(hh, all->verified, fresh->id, size, fresh);
	DL_APPEND(all->by_use, fresh);
}

static struct reader_key *find_key(const struct passes *all,
				   const struct public_key *key)
{
	struct reader_key *found;

	HASH_FIND(hh, all->keys, key, sizeof(*key), found);
	return found;
}

bool passes_has_access(const struct passes *all, const struct public_key *key)
{
	return find_key(all, key) != NULL;
}

void passes_grant(struct passes *all, const struct public_key *key,
		  bool is_permanent)
{
	struct reader_key *fresh;

	if (find_key(all, key))
		return;
	fresh = mem_alloc(sizeof(*fresh));
	fresh->key = *key;
	fresh->is_permanent = is_permanent;
	HASH_ADD(hh, all->keys, key, sizeof(*key), fresh);
}

static void forget_key(struct passes *all, struct reader_key *k)
{
	assert(all->keys);
	HASH_DEL(all->keys, k);
	free(k);
}

void passes_revoke(struct passes *all, const struct public_key *key)
{
	struct reader_key *k = key ? find_key(all, key) : all->keys;

	all->revocations++;
	for (struct reader_key *next; k; k = next) {
		next = key ? NULL : k->hh.next;
		if (!k->is_permanent)
			forget_key(all, k);
	}
}

void passes_fini(struct passes *all)
{
	struct reader_key *k = all->keys;

	while (all->by_use)
		forget_oldest(all);
	HASH_CLEAR(hh, all->keys);
	for (struct reader_key *next; k; k = next) {
		next = k->hh.next;
		free(k);
	}
}
