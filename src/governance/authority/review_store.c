#include "governance/authority/review_store.h"

#include "base/arena.h"
#include "governance/internal.h"

#include <stdlib.h>
#include <string.h>

#define PAGE_WORDS (VOTERS_PAGE_ACCOUNTS / 64)
#define PAGES_MAX  (LIMIT_ACCOUNTS / VOTERS_PAGE_ACCOUNTS)
/* Bounds the cost of a query. */
#define SEARCHED_MAX (4 * LIMIT_PROPOSALS_OPEN)

void reviews_fini(struct reviews *all)
{
	for (uint32_t i = 0; i < all->count; i++) {
		voters_fini(&all->list[i].recent);
		voters_fini(&all->list[i].changed_pages);
	}
	free(all->list);
	deadlines_fini(&all->changed);
}

/* The index of the first review with this number or a higher number. */
static uint32_t position_of(const struct reviews *all, uint32_t number)
{
	uint32_t low = 0;
	uint32_t high = all->count;

	while (low < high) {
		const uint32_t middle = low + (high - low) / 2;

		if (all->list[middle].number < number)
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

struct review_entry *review_find(const struct governance *g, uint32_t number)
{
	const struct reviews *all = &g->reviews;
	const uint32_t at = position_of(all, number);

	return at < all->count && all->list[at].number == number
		       ? &all->list[at]
		       : NULL;
}

const struct review *governance_review(const struct governance *g,
				       uint32_t number)
{
	const struct review_entry *x = review_find(g, number);

	return x ? &x->review : NULL;
}

bool governance_is_recent_voter(const struct governance *g, uint32_t number,
				uint32_t account)
{
	const struct review_entry *x = review_find(g, number);

	return x && voters_has(&x->recent, account);
}

uint32_t governance_recent_votes(const struct governance *g, uint32_t *out,
				 uint32_t max, uint32_t account,
				 uint64_t since_ms)
{
	const struct reviews *all = &g->reviews;
	uint32_t count = 0;

	for (uint32_t i = 0; i < all->count && i < SEARCHED_MAX && count < max;
	     i++) {
		const struct review_entry *x = &all->list[all->count - 1 - i];

		if (voters_has(&x->recent, account) &&
		    entry_of(g, x->number)->p.voting_end_ms > since_ms)
			out[count++] = x->number;
	}
	return count;
}

static struct review_entry *insert(struct reviews *all, uint32_t number)
{
	const uint32_t at = position_of(all, number);
	const size_t size = sizeof(*all->list);

	all->list =
		mem_grow(all->list, all->count * size, (all->count + 1) * size);
	memmove(&all->list[at + 1], &all->list[at], (all->count++ - at) * size);
	all->list[at] = (struct review_entry){.number = number};
	return &all->list[at];
}

void review_add(struct governance *g, uint32_t number)
{
	assert(!review_find(g, number));
	review_touch(g, insert(&g->reviews, number));
}

void review_touch(struct governance *g, const struct review_entry *x)
{
	deadlines_set(&g->reviews.changed, x->number, 1);
}

void review_set_recent(struct governance *g, struct review_entry *x,
		       uint32_t account, bool is_recent)
{
	if (voters_has(&x->recent, account) == is_recent)
		return;
	if (is_recent) {
		voters_add(&x->recent, account);
		x->review.recent++;
	} else {
		assert(x->review.recent > 0);
		voters_remove(&x->recent, account);
		x->review.recent--;
	}
	voters_add(&x->changed_pages, account / VOTERS_PAGE_ACCOUNTS);
	review_touch(g, x);
}

/* ---- Records ---- */

void review_record_write(struct writer *w, const struct review *r)
{
	write_u32(w, r->established);
	write_u32(w, r->recent);
	write_u64(w, r->until_ms);
	write_u64(w, r->timelock_end_ms);
	write_u32(w, r->appeal);
	write_u32(w, r->general_appeal);
	write_u32(w, r->upheld);
}

bool review_record_read(struct review *out, struct bytes value)
{
	struct reader r;

	reader_init(&r, value.data, value.size);
	out->established = read_u32(&r);
	out->recent = read_u32(&r);
	out->until_ms = read_u64(&r);
	out->timelock_end_ms = read_u64(&r);
	out->appeal = read_u32(&r);
	out->general_appeal = read_u32(&r);
	out->upheld = read_u32(&r);
	return reader_done(&r);
}

/* A page stays in the state when its last account is removed. */
static void write_page(struct writer *w, const uint64_t *page)
{
	uint32_t words = PAGE_WORDS;

	while (words > 1 && page[words - 1] == 0)
		words--;
	for (uint32_t i = 0; i < words; i++)
		write_u64(w, page[i]);
}

bool review_flush_next(struct governance *g, struct governance_key *key,
		       struct writer *value)
{
	struct deadline next;

	if (!deadlines_first(&g->reviews.changed, &next))
		return false;

	struct review_entry *x = review_find(g, next.number);

	assert(x);
	for (uint32_t page = 0; page < x->recent.pages; page++) {
		if (!voters_has(&x->changed_pages, page))
			continue;
		voters_remove(&x->changed_pages, page);
		governance_key_recent(key, x->number, page);
		write_page(value, x->recent.page[page]);
		return true;
	}
	voters_fini(&x->changed_pages);
	deadlines_clear(&g->reviews.changed, x->number);
	governance_key_vote(key, RECORD_REVIEW, x->number);
	review_record_write(value, &x->review);
	return true;
}

static bool load_page(struct review_entry *x, uint32_t page, struct bytes value)
{
	const size_t words = value.size / sizeof(uint64_t);
	uint64_t word = 0;
	struct reader r;

	if (!x || page > PAGES_MAX || words == 0 || words > PAGE_WORDS)
		return false;
	reader_init(&r, value.data, value.size);
	for (uint32_t i = 0; i < words; i++) {
		const uint32_t first = page * VOTERS_PAGE_ACCOUNTS + 64 * i;

		word = read_u64(&r);
		for (uint64_t left = word; left != 0; left &= left - 1)
			voters_add(&x->recent,
				   first + (uint32_t)__builtin_ctzll(left));
	}
	return reader_done(&r) && (word != 0 || words == 1);
}

enum err review_load(struct governance *g, struct reader *key,
		     struct bytes value, struct err_text *text)
{
	const uint32_t number = read_u32(key);
	const bool is_valid =
		key->data[0] == RECORD_RECENT
			? load_page(review_find(g, number), read_u32(key),
				    value)
			: review_record_read(
				  &insert(&g->reviews, number)->review, value);

	if (is_valid && reader_done(key))
		return ERR_OK;
	return err_set(text, ERR_DATA_DAMAGED,
		       "governance state: the review of a vote is invalid");
}

static bool has_only_accounts(const struct governance *g,
			      const struct voters *v)
{
	for (uint32_t i = g->accounts.count;
	     i < v->pages * VOTERS_PAGE_ACCOUNTS; i++)
		if (voters_has(v, i))
			return false;
	return true;
}

static bool is_appeal(const struct governance *g, uint32_t number)
{
	const struct proposal *p = governance_proposal(g, number);

	return number == 0 || (p && p->appeals > 0);
}

static bool fits(const struct governance *g, const struct review_entry *x)
{
	const struct review *r = &x->review;

	return r->recent == voters_count(&x->recent) &&
	       has_only_accounts(g, &x->recent) &&
	       r->established <=
		       tally_voters(
			       &governance_proposal(g, x->number)->tally) &&
	       is_appeal(g, r->appeal) && is_appeal(g, r->general_appeal) &&
	       is_appeal(g, r->upheld);
}

bool reviews_fit(const struct governance *g)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < g->entry_count; i++) {
		const struct proposal *p = &g->entries[i].p;
		const struct review_entry *x = review_find(g, p->number);

		if (!proposal_is_list_vote(p) || !proposal_was_opened(p))
			continue;
		if (!x || !fits(g, x))
			return false;
		count++;
	}
	return count == g->reviews.count;
}
