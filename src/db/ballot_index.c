#include "db/ballot_index.h"

#include "db/ballot_pages.h"
#include "governance/governance.h"

#include <stdlib.h>
#include <string.h>

#define PAGE_POSITIONS 1024u
#define PAGE_ACCOUNTS  256u
#define PAGE_WORDS     (PAGE_ACCOUNTS / 64)
/* Size of an index key's prefix: its letter and its first number. */
#define PREFIX_BYTES 5u

static struct store_key key_whole(uint32_t number)
{
	return key_indexed(BALLOT_INDEX_WHOLE, number);
}

/* --- Records --- */

struct vote_place vote_place_first(uint32_t number)
{
	return (struct vote_place){.number = number, .kind = RECORD_BALLOT};
}

struct bytes vote_place_key(struct governance_key *room,
			    const struct vote_place *place)
{
	if (place->kind == RECORD_BALLOT)
		governance_key_ballot(room, place->number, place->account);
	else
		governance_key_carried(room, place->number, place->account);
	return (struct bytes){room->data, room->size};
}

struct walk {
	struct vote_place at;
	vote_visit *visit;
	void *context;
	bool ended, damaged;
};

static bool visit_account(void *context, uint32_t account, struct bytes value)
{
	struct walk *w = context;

	w->at.account = account;
	w->ended = !w->visit(w->context, &w->at, value);
	return !w->ended;
}

static bool visit_carried(void *context, struct bytes key, struct bytes value)
{
	struct walk *w = context;
	uint32_t number, account;

	w->damaged = !key_numbered_read(
		(struct bytes){key.data + 1, key.size - 1}, &number, &account);
	return !w->damaged && visit_account(w, account, value);
}

enum err ballot_index_each(struct store *s, struct vote_place from,
			   vote_visit *visit, void *context)
{
	struct walk w = {.at = from, .visit = visit, .context = context};
	struct governance_key room;
	struct store_key key;
	enum err e;

	if (from.kind == RECORD_BALLOT) {
		e = ballot_pages_each(s, from.number, from.account,
				      visit_account, &w);
		if (e || w.ended)
			return e;
		w.at = (struct vote_place){from.number, RECORD_CARRIED, 0};
	}
	key = key_state(vote_place_key(&room, &w.at));
	e = store_scan(s, (struct bytes){key.data, 1 + PREFIX_BYTES},
		       (struct bytes){key.data, key.size}, 0, visit_carried, &w,
		       NULL);
	return w.damaged ? ERR_DATA_DAMAGED : e;
}

/* --- Reading the indexes --- */

enum err ballot_index_has(struct store *s, uint32_t number)
{
	const struct store_key key = key_whole(number);

	return blockstore_look(s, &key);
}

enum err ballot_index_voters(struct store *s, uint32_t *out, uint32_t number,
			     uint32_t position, uint32_t count)
{
	const uint32_t end = position + count;

	while (position < end) {
		const struct store_key key =
			key_numbered(BALLOT_INDEX_POSITIONS, number,
				     position / PAGE_POSITIONS);
		struct reader r;
		uint8_t *page;
		size_t size;
		enum err e = blockstore_get(s, &key, &page, &size);

		if (e)
			return e == ERR_NOT_FOUND ? ERR_DATA_DAMAGED : e;
		reader_init(&r, page, size);
		read_lend(&r, position % PAGE_POSITIONS * sizeof(uint32_t));
		do {
			*out++ = read_u32(&r);
			position++;
		} while (position < end && position % PAGE_POSITIONS != 0);
		free(page);
		if (r.bad)
			return ERR_DATA_DAMAGED;
	}
	return ERR_OK;
}

struct search {
	struct ballot_search *votes;
	bool damaged;
};

static bool visit_voters(void *context, struct bytes key, struct bytes value)
{
	struct search *search = context;
	struct ballot_search *v = search->votes;
	uint32_t bit = v->account % PAGE_ACCOUNTS, number;
	struct reader r;

	reader_init(&r, key.data + PREFIX_BYTES, key.size - PREFIX_BYTES);
	number = ~read_u32(&r);
	search->damaged = !reader_done(&r) || value.size != PAGE_ACCOUNTS / 8;
	if (search->damaged || number < v->least)
		return false;
	reader_init(&r, value.data + bit / 64 * sizeof(uint64_t),
		    sizeof(uint64_t));
	if (read_u64(&r) >> bit % 64 & 1)
		v->numbers[v->count++] = number;
	return v->count < v->room;
}

enum err ballot_index_votes(struct store *s, struct ballot_search *votes)
{
	const struct store_key key =
		key_numbered(BALLOT_INDEX_VOTERS,
			     votes->account / PAGE_ACCOUNTS, ~votes->most);
	struct search search = {.votes = votes};
	enum err e = store_scan(s, (struct bytes){key.data, PREFIX_BYTES},
				(struct bytes){key.data, key.size}, 0,
				visit_voters, &search, NULL);

	return search.damaged ? ERR_DATA_DAMAGED : e;
}

/* --- Building the indexes --- */

void ballot_index_put_batch(void *context, struct bytes key, struct bytes value)
{
	store_batch_put(context, key.data, key.size, value.data, value.size);
}

static uint32_t account_in_memory(const void *source, uint32_t number,
				  uint32_t position)
{
	return governance_ballot_at(source, number, position)->account;
}

void ballot_indexer_init(struct ballot_indexer *x, const struct governance *g,
			 uint32_t number)
{
	*x = (struct ballot_indexer){.number = number,
				     .ballots =
					     governance_ballot_count(g, number),
				     .account_at = account_in_memory,
				     .source = g};
}

void ballot_indexer_fini(struct ballot_indexer *x)
{
	voters_fini(&x->voters);
	memset(x, 0, sizeof(*x));
}

static void put_positions(struct ballot_indexer *x, ballot_index_put *put,
			  void *context)
{
	const struct store_key key =
		key_numbered(BALLOT_INDEX_POSITIONS, x->number,
			     x->position / PAGE_POSITIONS);
	uint8_t page[PAGE_POSITIONS * sizeof(uint32_t)];
	struct writer w;

	writer_init(&w, page, sizeof(page));
	while (x->position < x->ballots && w.size < sizeof(page)) {
		uint32_t account =
			x->account_at(x->source, x->number, x->position++);

		write_u32(&w, account);
		voters_add(&x->voters, account);
	}
	put(context, (struct bytes){key.data, key.size},
	    (struct bytes){page, w.size});
}

/* Pages on disk are smaller than those in memory: a search reads one for each
 * vote. */
static void put_voters(struct ballot_indexer *x, ballot_index_put *put,
		       void *context)
{
	const uint32_t parts = VOTERS_PAGE_ACCOUNTS / PAGE_ACCOUNTS;
	const uint64_t *word = x->voters.page[x->page];

	for (uint32_t i = 0; word && i < parts; i++) {
		const struct store_key key = key_numbered(
			BALLOT_INDEX_VOTERS, x->page * parts + i, ~x->number);
		uint8_t page[PAGE_ACCOUNTS / 8];
		uint64_t any = 0;
		struct writer w;

		writer_init(&w, page, sizeof(page));
		for (uint32_t k = 0; k < PAGE_WORDS; k++, word++) {
			any |= *word;
			write_u64(&w, *word);
		}
		if (any)
			put(context, (struct bytes){key.data, key.size},
			    (struct bytes){page, w.size});
	}
	x->page++;
}

bool ballot_indexer_some(struct ballot_indexer *x, ballot_index_put *put,
			 void *context)
{
	struct store_key key;

	if (x->position < x->ballots) {
		put_positions(x, put, context);
		return false;
	}
	if (x->page < x->voters.pages) {
		put_voters(x, put, context);
		return false;
	}
	key = key_whole(x->number);
	put(context, (struct bytes){key.data, key.size},
	    (struct bytes){(const uint8_t *)"", 0});
	ballot_indexer_fini(x);
	return true;
}
