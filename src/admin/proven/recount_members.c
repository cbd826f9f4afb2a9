#include "admin/proven/recount_members.h"

#include "admin/methods/ballot_lookup.h"
#include "admin/proven/internal.h"
#include "base/arena.h"
#include "governance/proposals/minutes.h"

#include <stdlib.h>

static int by_index(const void *a, const void *b)
{
	const uint32_t left = ((const struct counted_member *)a)->index;
	const uint32_t right = ((const struct counted_member *)b)->index;

	return (left > right) - (left < right);
}

const struct counted_member *counted_member(const struct counted_members *all,
					    uint32_t index)
{
	const struct counted_member key = {.index = index};

	return bsearch(&key, all->list, all->count, sizeof(key), by_index);
}

static void add_voter(struct counted_members *all,
		      const struct recorded_vote *record, uint32_t voter)
{
	struct counted_member *m = &all->list[all->count];

	if (!recorded_ballot(&m->ballot, record, voter))
		return;

	const uint32_t signer = ballot_record_signer(&m->ballot, voter);

	m->index = voter;
	m->proxy = signer == voter ? NO_ACCOUNT : signer;
	m->has_ballot = true;
	recorded_carried(&m->carried, record, voter);
	all->count++;
}

static void add_principal(struct counted_members *all,
			  const struct recorded_vote *record,
			  const struct proxy *row)
{
	struct counted_member m = {row->principal, row->holder};
	struct power carried;

	if (!recorded_ballot(&m.ballot, record, row->principal) &&
	    recorded_ballot(&m.ballot, record, row->holder) &&
	    recorded_carried(&carried, record, row->holder) &&
	    carried.tokens > 0)
		all->list[all->count++] = m;
}

struct counted_members counted_members(const struct recorded_vote *record)
{
	const struct proposal *p = record->proposal;
	const struct bytes value =
		record_numbered(record->state, RECORD_MINUTES, p->number);
	struct minutes *minutes =
		value.data && p->rules.mechanism == MECHANISM_HEADS
			? minutes_record_read(value, LIMIT_ACCOUNTS)
			: NULL;
	const size_t voters = json_array_size(record->voters);
	const size_t principals = minutes ? minutes->proxy_count : 0;
	struct counted_members all = {
		mem_alloc((voters + principals + 1) * sizeof(*all.list)), 0};

	for (size_t i = 0; i < voters; i++)
		add_voter(&all, record,
			  (uint32_t)json_get_number(
				  json_array_get(record->voters, i), "index"));
	for (size_t i = 0; i < principals; i++)
		add_principal(&all, record, &minutes->proxies[i]);
	free(minutes);
	qsort(all.list, all.count, sizeof(*all.list), by_index);
	return all;
}
