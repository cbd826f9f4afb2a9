#include "governance/ballots.h"

#include "base/arena.h"

#include <string.h>

_Static_assert(sizeof(struct governance_ballot) == 24,
	       "a million ballots are meant to fit in 24 MB and a table");
_Static_assert(LIMIT_ACCOUNTS <= 1u << 24 && CHOICES < 4 &&
		       LIMIT_BALLOT_CHANGES < 64,
	       "account, choice and changes share 32 bits");

void ballot_set(struct governance_ballot *b, uint32_t account, uint32_t choice,
		uint32_t changes)
{
	b->account = account & 0xffffffu;
	b->choice = choice & 3u;
	b->changes = changes & 63u;
}

void ballots_fini(struct ballots *b)
{
	mem_release(b->list, b->capacity * sizeof(*b->list));
	mem_release(b->slots, b->slot_count * sizeof(*b->slots));
	memset(b, 0, sizeof(*b));
}

/* Fibonacci hashing: its highest bits spread consecutive accounts evenly. */
static uint32_t home_of(const struct ballots *b, uint32_t account)
{
	const uint32_t mixed = account * UINT32_C(0x9e3779b1);

	return (uint32_t)((uint64_t)mixed * b->slot_count >> 32);
}

/* The slot that holds the account's ballot, or the free one for it. */
static uint32_t *seek(const struct ballots *b, uint32_t account)
{
	uint32_t mask = b->slot_count - 1;
	uint32_t at = home_of(b, account);

	while (b->slots[at] != 0 &&
	       b->list[b->slots[at] - 1].account != account)
		at = (at + 1) & mask;
	return &b->slots[at];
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
	mem_release(b->slots, b->slot_count * sizeof(*b->slots));
	b->slot_count = b->slot_count ? 2 * b->slot_count : 32;
	b->slots = mem_alloc(b->slot_count * sizeof(*b->slots));
	for (uint32_t i = 0; i < b->count; i++)
		*seek(b, b->list[i].account) = i + 1;
}

struct governance_ballot *ballots_add(struct ballots *b,
				      const struct governance_ballot *ballot)
{
	make_room(b);
	b->list[b->count++] = *ballot;
	*seek(b, ballot->account) = b->count;
	return &b->list[b->count - 1];
}

struct governance_ballot *ballots_find(const struct ballots *b,
				       uint32_t account)
{
	uint32_t held;

	if (b->slot_count == 0)
		return NULL;
	held = *seek(b, account);
	return held ? &b->list[held - 1] : NULL;
}

void ballots_fetch(const struct ballots *const *each, uint32_t count,
		   uint32_t account)
{
	for (uint32_t i = 0; i < count; i++)
		__builtin_prefetch(&each[i]->slots[home_of(each[i], account)]);
	for (uint32_t i = 0; i < count; i++) {
		const struct ballots *b = each[i];
		uint32_t held = b->slots[home_of(b, account)];

		__builtin_prefetch(&b->list[held ? held - 1 : b->count]);
	}
}
