#include "governance/members/directory.h"

#include "base/arena.h"
#include "base/assert.h"
#include "crypto/table_hash.h"
#include "governance/types.h"

#include <stdlib.h>
#include <string.h>

/* There are as many buckets as accounts, so a row holds one of each. */
struct directory_row {
	uint32_t text;	 /* where its name begins; 0: it never had one */
	uint32_t hash;	 /* of the fold */
	uint32_t next;	 /* account in the same bucket */
	uint32_t bucket; /* the first account in the bucket of this number */
};

_Static_assert(UINT32_MAX / LIMIT_ACCOUNTS >= 2 * (LIMIT_NAME_BYTES + 2),
	       "two places for every account's name");

void directory_fini(struct directory *d)
{
	free(d->rows);
	free(d->texts);
	memset(d, 0, sizeof(*d));
}

const char *directory_name(const struct directory *d, uint32_t account)
{
	return account < d->count && d->rows[account].text > 0
		       ? d->texts + d->rows[account].text
		       : "";
}

static uint32_t hash_of(const char *folded)
{
	return table_hash(folded, strlen(folded));
}

static void fold_held(char out[NAME_FOLDED_BYTES], const struct directory *d,
		      uint32_t account)
{
	const char *name = directory_name(d, account);
	bool folds = name_fold(
		out, (struct bytes){(const uint8_t *)name, strlen(name)});

	assert(folds);
}

static uint32_t top_bit(uint32_t v)
{
	return 1u << (31 - __builtin_clz(v));
}

static uint32_t *bucket_of(const struct directory *d, uint32_t hash)
{
	uint32_t top = top_bit(d->count);
	uint32_t at = hash & (2 * top - 1);

	return &d->rows[at < d->count ? at : at - top].bucket;
}

static void enter(struct directory *d, uint32_t account)
{
	uint32_t *bucket = bucket_of(d, d->rows[account].hash);

	d->rows[account].next = *bucket;
	*bucket = account;
}

static void strike(struct directory *d, uint32_t account)
{
	uint32_t *at = bucket_of(d, d->rows[account].hash);

	while (*at != account)
		at = &d->rows[*at].next;
	*at = d->rows[account].next;
	d->texts[d->rows[account].text] = '\0';
}

/* Moves to the new bucket the accounts that now belong there. Both buckets keep
 * their order, so the order of namesakes does not depend on the keyed hash. */
static void split(struct directory *d, uint32_t bucket, uint32_t new_bucket)
{
	uint32_t *const target = &d->rows[new_bucket].bucket;
	uint32_t *at = &d->rows[bucket].bucket, *tail = target;

	while (*at != NO_ACCOUNT) {
		struct directory_row *row = &d->rows[*at];

		if (bucket_of(d, row->hash) != target) {
			at = &row->next;
			continue;
		}
		*tail = *at;
		*at = row->next;
		tail = &row->next;
	}
	*tail = NO_ACCOUNT;
}

static void add_row(struct directory *d)
{
	uint32_t at = d->count++;

	if (at == d->room) {
		d->room = 2 * d->room + 64;
		d->rows = mem_resize(d->rows, d->room * sizeof(*d->rows));
	}
	d->rows[at] = (struct directory_row){.bucket = NO_ACCOUNT};
	if (at > 0)
		split(d, at - top_bit(at), at);
}

/* An account's first name gets a slot of its exact size. A longer name gets a
 * slot of the maximum size, so each account wastes at most one slot. */
static char *place_for(struct directory *d, struct directory_row *row,
		       size_t size)
{
	size_t room = row->text > 0 ? LIMIT_NAME_BYTES : size;

	if (row->text > 0 && size <= (size_t)d->texts[row->text - 1])
		return d->texts + row->text;
	if (d->texts_size + room + 2 > d->texts_room) {
		d->texts_room = 2 * d->texts_room + 1024;
		d->texts = mem_resize(d->texts, d->texts_room);
	}
	d->texts[d->texts_size] = (char)room;
	row->text = (uint32_t)d->texts_size + 1;
	d->texts_size += room + 2;
	return d->texts + row->text;
}

void directory_set(struct directory *d, uint32_t account, struct bytes name)
{
	char folded[NAME_FOLDED_BYTES], *text;

	assert(name.size <= LIMIT_NAME_BYTES);
	if (*directory_name(d, account))
		strike(d, account);
	if (name.size == 0)
		return;
	while (d->count <= account)
		add_row(d);
	text = place_for(d, &d->rows[account], name.size);
	memcpy(text, name.data, name.size);
	text[name.size] = '\0';
	fold_held(folded, d, account);
	d->rows[account].hash = hash_of(folded);
	enter(d, account);
}

/* Search a bucket, starting at the given account. */
static uint32_t search(const struct directory *d, uint32_t account,
		       const char *folded, uint32_t hash)
{
	for (; account != NO_ACCOUNT; account = d->rows[account].next) {
		char held[NAME_FOLDED_BYTES];

		if (d->rows[account].hash != hash)
			continue;
		fold_held(held, d, account);
		if (strcmp(held, folded) == 0)
			break;
	}
	return account;
}

uint32_t directory_first(const struct directory *d, struct bytes name)
{
	char folded[NAME_FOLDED_BYTES];
	uint32_t hash;

	if (d->count == 0 || !name_fold(folded, name))
		return NO_ACCOUNT;
	hash = hash_of(folded);
	return search(d, *bucket_of(d, hash), folded, hash);
}

uint32_t directory_next(const struct directory *d, uint32_t account)
{
	char folded[NAME_FOLDED_BYTES];

	if (!*directory_name(d, account) || d->rows[account].next == NO_ACCOUNT)
		return NO_ACCOUNT;
	fold_held(folded, d, account);
	return search(d, d->rows[account].next, folded, d->rows[account].hash);
}
