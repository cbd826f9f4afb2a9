#include "ledger/vote_cut.h"

#include "base/arena.h"
#include "base/assert.h"
#include "governance/records/records.h"
#include "ledger/leaves.h"
#include "ledger/ledger.h"

#include <stdlib.h>
#include <string.h>

/* The first bit in which keys of the two kinds differ. */
#define KIND_BIT 7U
_Static_assert(RECORD_BALLOT % 2 == 0 && RECORD_CARRIED == RECORD_BALLOT + 1,
	       "the two kinds differ in their last bit");

static struct deferred_vote *take_first(struct deferred_vote **list)
{
	struct deferred_vote *first = *list;

	*list = first->next;
	first->next = NULL;
	return first;
}

static void append(struct deferred_vote **list, struct deferred_vote *vote)
{
	while (*list)
		list = &(*list)->next;
	*list = vote;
}

void vote_cut_fini(struct vote_cut *c)
{
	while (c->deferred)
		free(take_first(&c->deferred));
	while (c->released)
		free(take_first(&c->released));
	free(c->detaching);
	free(c->checksums);
}

/* ---- Checksums ---- */

/* Adds an entry if the vote has none. */
static struct vote_checksum *checksum_of(struct vote_cut *c, uint32_t number)
{
	const size_t size = sizeof(*c->checksums);
	uint32_t at = 0;

	for (uint32_t end = c->count; at < end;) {
		const uint32_t middle = at + (end - at) / 2;

		if (c->checksums[middle].number < number)
			at = middle + 1;
		else
			end = middle;
	}
	if (at == c->count || c->checksums[at].number != number) {
		c->checksums = mem_resize(c->checksums, (c->count + 1) * size);
		memmove(c->checksums + at + 1, c->checksums + at,
			(c->count++ - at) * size);
		c->checksums[at] = (struct vote_checksum){number, 0};
	}
	return &c->checksums[at];
}

static uint64_t take_checksum(struct vote_cut *c, uint32_t number)
{
	struct vote_checksum *entry = checksum_of(c, number);
	const uint64_t sum = entry->sum;
	const size_t after = --c->count - (size_t)(entry - c->checksums);

	memmove(entry, entry + 1, after * sizeof(*entry));
	return sum;
}

enum err vote_cut_put(struct vote_cut *c, struct bytes key, struct bytes record)
{
	struct reader r;

	reader_init(&r, key.data, key.size);

	const uint8_t kind = read_u8(&r);

	if (kind != RECORD_BALLOT && kind != RECORD_CARRIED)
		return statetree_put(c->tree, key, record);

	const uint64_t before = statetree_checksum(c->tree);
	const enum err err = statetree_put(c->tree, key, record);

	checksum_of(c, read_u32(&r))->sum +=
		statetree_checksum(c->tree) - before;
	return err;
}

/* ---- Cutting ---- */

static bool cut(struct statetree *tree, enum governance_record kind,
		uint32_t number)
{
	struct governance_key key;

	governance_key_vote(&key, kind, number);
	return statetree_cut(tree, (struct bytes){key.data, key.size});
}

static void begin(struct vote_cut *c, uint32_t number, uint32_t records)
{
	const bool has_ballots = cut(c->tree, RECORD_BALLOT, number);
	const uint64_t checksum = take_checksum(c, number);

	assert(has_ballots);
	c->step = VOTE_CUT_BALLOTS;
	if (records <= c->allowance) {
		c->allowance -= records;
		return;
	}
	statetree_discount(c->tree, records, checksum);
	c->detaching = mem_alloc(sizeof(*c->detaching));
	c->detaching->number = number;
	c->detaching->height = c->height;
}

static bool remove_some(struct vote_cut *c, struct hash *root, uint32_t *budget,
			const struct ledger_sink *sink)
{
	const bool is_ballots = c->step == VOTE_CUT_BALLOTS;
	struct deferred_vote *v = c->detaching;

	if (v)
		return statetree_detach_some(
			c->tree, is_ballots ? &v->ballots : &v->carried, root,
			budget);
	return statetree_give_some(c->tree, root, budget,
				   is_ballots ? sink->closed : NULL,
				   sink->context);
}

bool vote_cut_some(struct vote_cut *c, struct hash *root, uint32_t number,
		   uint32_t records, uint32_t *budget,
		   const struct ledger_sink *sink)
{
	if (c->step == VOTE_CUT_IDLE)
		begin(c, number, records);
	if (!remove_some(c, root, budget, sink))
		return false;
	if (c->step == VOTE_CUT_CARRIED) {
		hash_node(root, KIND_BIT, &c->ballots, root);
	} else if (cut(c->tree, RECORD_CARRIED, number)) {
		c->ballots = *root;
		c->step = VOTE_CUT_CARRIED;
		return false;
	}
	c->step = VOTE_CUT_IDLE;
	if (c->detaching && sink->deferred)
		sink->deferred(sink->context, number);
	if (c->detaching)
		append(&c->deferred, take_first(&c->detaching));
	return true;
}

/* ---- Deferred votes ---- */

const struct deferred_vote *vote_cut_deferred(const struct vote_cut *c,
					      uint32_t number)
{
	const struct deferred_vote *v = c->deferred;

	while (v && v->number != number)
		v = v->next;
	return v;
}

void vote_cut_release(struct vote_cut *c)
{
	append(&c->released, take_first(&c->deferred));
}

bool vote_cut_free_some(struct vote_cut *c, uint32_t budget)
{
	struct deferred_vote *v = c->released;

	if (!v || statetree_branch_is_pinned(c->tree, &v->ballots))
		return false;
	if (statetree_branch_free_some(c->tree, &v->ballots, budget) &&
	    statetree_branch_free_some(c->tree, &v->carried, budget))
		free(take_first(&c->released));
	return true;
}
