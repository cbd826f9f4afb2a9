#include "governance/voting/ballots.h"

#include "base/arena.h"
#include "base/assert.h"
#include "base/prefetch.h"
#include "crypto/table_hash.h"
#include "governance/voting/mark_store.h"

#include <stdlib.h>
#include <string.h>

_Static_assert(sizeof(struct governance_ballot) == 24,
	       "a million ballots are meant to fit in 24 MB and a table");
_Static_assert(LIMIT_ACCOUNTS <= 1u << 24 && RECORDED_CHOICES < 8 &&
		       LIMIT_BALLOT_CHANGES < 32,
	       "account, choice and changes share 32 bits");

#define POSITION_BITS 24u
#define POSITION_MASK ((UINT32_C(1) << POSITION_BITS) - 1)
_Static_assert(LIMIT_ACCOUNTS <= POSITION_MASK + 1, "a slot holds a position");

/* Ballots moved to a doubled table with each new ballot. Moving all at once
 * would take time in proportion to the size of the vote. */
#define MOVES_A_BALLOT 16u

void ballot_set(struct governance_ballot *b, uint32_t account, uint32_t choice,
		uint32_t changes)
{
	b->account = account & 0xffffffu;
	b->choice = choice & 7u;
	b->changes = changes & 31u;
}

static void release_old_slots(struct ballots *b)
{
	if (b->old_slots)
		mem_release(b->old_slots,
			    b->slot_count / 2 * sizeof(*b->slots));
	b->old_slots = NULL;
}

void ballots_fini(struct ballots *b)
{
	mem_release(b->list, b->capacity * sizeof(*b->list));
	mem_release(b->slots, b->slot_count * sizeof(*b->slots));
	release_old_slots(b);
	free(b->hidden);
	mark_store_free(&b->marks);
	memset(b, 0, sizeof(*b));
}

static uint32_t home_of(const struct ballots *b, uint32_t account)
{
	return table_hash_u32(account) & (b->slot_count - 1);
}

static uint32_t next_slot(const struct ballots *b, uint32_t at)
{
	return (at + 1) & (b->slot_count - 1);
}

/* Never 0. With it a search passes nearly all others' slots without reading
 * their ballots. */
static uint32_t tag_of(uint32_t account)
{
	return account << POSITION_BITS | UINT32_C(1) << 31;
}

/* From `at` on: the first slot that is free, or has the account's tag. */
static uint32_t next_alike(const struct ballots *b, uint32_t at,
			   uint32_t account)
{
	while (b->slots[at] != 0 &&
	       (b->slots[at] & ~POSITION_MASK) != tag_of(account))
		at = next_slot(b, at);
	return at;
}

static void enter(struct ballots *b, uint32_t position)
{
	const uint32_t account = b->list[position].account;
	uint32_t at = home_of(b, account);

	while (b->slots[at] != 0)
		at = next_slot(b, at);
	b->slots[at] = tag_of(account) | position;
}

void ballots_reserve(struct ballots *b, uint32_t capacity)
{
	b->capacity = capacity;
	b->list = mem_resize(b->list, capacity * sizeof(*b->list));
}

static void make_room(struct ballots *b)
{
	if (b->count == b->capacity)
		ballots_reserve(b, b->count ? 2 * b->count : 16);
	if (b->count + 1 <= b->slot_count / 4 * 3)
		return;
	assert(b->unmoved == 0);
	b->old_slots = b->slots;
	b->unmoved = b->count;
	b->slot_count = b->slot_count ? 2 * b->slot_count : 32;
	b->slots = mem_alloc(b->slot_count * sizeof(*b->slots));
}

static void move_some(struct ballots *b)
{
	for (uint32_t i = 0; i < MOVES_A_BALLOT && b->unmoved > 0; i++)
		enter(b, --b->unmoved);
	if (b->unmoved == 0)
		release_old_slots(b);
}

struct governance_ballot *ballots_add(struct ballots *b,
				      const struct governance_ballot *ballot)
{
	make_room(b);
	move_some(b);
	b->list[b->count++] = *ballot;
	enter(b, b->count - 1);
	return &b->list[b->count - 1];
}

static struct governance_ballot *search(const struct ballots *b,
					uint32_t account)
{
	if (b->slot_count == 0)
		return NULL;
	for (uint32_t at = next_alike(b, home_of(b, account), account);
	     b->slots[at] != 0; at = next_alike(b, next_slot(b, at), account)) {
		struct governance_ballot *held =
			&b->list[b->slots[at] & POSITION_MASK];

		if (held->account == account)
			return held;
	}
	return NULL;
}

struct governance_ballot *ballots_find(const struct ballots *b,
				       uint32_t account)
{
	struct governance_ballot *held = search(b, account);

	if (held || !b->old_slots)
		return held;
	return search(&(struct ballots){.list = b->list,
					.slots = b->old_slots,
					.slot_count = b->slot_count / 2},
		      account);
}

void ballots_fetch(const struct ballots *const *each, uint32_t count,
		   uint32_t account)
{
	for (uint32_t i = 0; i < count; i++)
		prefetch(&each[i]->slots[home_of(each[i], account)]);
	for (uint32_t i = 0; i < count; i++) {
		const struct ballots *b = each[i];
		const uint32_t slot =
			b->slots[next_alike(b, home_of(b, account), account)];
		const struct governance_ballot *held =
			&b->list[slot ? slot & POSITION_MASK : b->count];

		prefetch(held);
		prefetch(&held->pending); /* It may span two lines. */
	}
}
