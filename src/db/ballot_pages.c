#include "db/ballot_pages.h"

#include "base/arena.h"
#include "base/radix.h"
#include "governance/records/records.h"

#include <stdlib.h>
#include <string.h>

/* An entry's sort key is its account, followed by its offset. */
#define OFFSET_BYTES 5u
#define OFFSET_BITS  (8u * OFFSET_BYTES)

_Static_assert((LIMIT_ACCOUNTS - 1u) >> 24 == 0, "an account fits three bytes");

void ballot_pages_entry_write(struct writer *w, uint32_t account,
			      struct bytes record)
{
	write_u32(w, account << 8 | (uint32_t)record.size);
	write_bytes(w, record.data, record.size);
}

bool ballot_pages_entry_read(struct reader *r, uint32_t *account,
			     struct bytes *record)
{
	uint32_t head;

	if (reader_left(r) == 0)
		return false;
	head = read_u32(r);
	*account = head >> 8;
	record->size = head & 0xff;
	record->data = read_lend(r, record->size);
	r->bad |= record->size == 0 ||
		  record->size > BALLOT_PAGES_RECORD_BYTES_MAX;
	return !r->bad;
}

static enum err scan_vote(struct store *s, struct store_key from, size_t limit,
			  store_visit visit, void *context)
{
	/* The state's keys have one letter more. */
	const size_t prefix = from.size - sizeof(uint32_t);

	return store_scan(s, (struct bytes){from.data, prefix},
			  (struct bytes){from.data, from.size}, limit, visit,
			  context, NULL);
}

static struct store_key key_single(uint32_t number, uint32_t account)
{
	struct governance_key key;

	governance_key_ballot(&key, number, account);
	return key_state((struct bytes){key.data, key.size});
}

/* --- Entries in memory --- */

struct entries {
	uint8_t *data; /* Owned, as are the ranks. */
	size_t size, room;
	uint64_t *ranks; /* ascending, one for each account */
	uint32_t count;
	uint32_t last; /* no entry of another value is of a lower account */
	bool damaged;
};

static void entries_fini(struct entries *x)
{
	free(x->data);
	free(x->ranks);
	*x = (struct entries){0};
}

static bool entries_add(void *context, struct bytes key, struct bytes value)
{
	struct entries *x = context;
	struct bytes record;
	struct reader r;
	uint32_t number, account;

	reader_init(&r, value.data, value.size);
	while (ballot_pages_entry_read(&r, &account, &record))
		x->count++;
	x->damaged = r.bad || !key_numbered_read(key, &number, &x->last);
	if (x->damaged || value.size == 0)
		return !x->damaged;
	if (x->size + value.size > x->room) {
		x->room = x->size + x->size / 2 + value.size;
		x->data = mem_resize(x->data, x->room);
	}
	memcpy(x->data + x->size, value.data, value.size);
	x->size += value.size;
	return true;
}

/* Keep only the last entry of each account. */
static void entries_rank(struct entries *x)
{
	uint32_t count = 0, account;
	struct bytes record;
	struct reader r;

	if (x->count == 0)
		return;
	x->ranks = mem_resize(NULL, 2 * sizeof(*x->ranks) * x->count);
	reader_init(&r, x->data, x->size);
	for (size_t at = 0; ballot_pages_entry_read(&r, &account, &record);
	     at = r.offset)
		x->ranks[count++] = (uint64_t)account << OFFSET_BITS | at;
	radix_sort(x->ranks, x->ranks + count, count, OFFSET_BYTES);
	x->count = 0;
	for (uint32_t i = 0; i < count; i++) {
		if (i + 1 == count ||
		    (x->ranks[i] ^ x->ranks[i + 1]) >> OFFSET_BITS != 0)
			x->ranks[x->count++] = x->ranks[i];
	}
}

static uint32_t entries_account(const struct entries *x, uint32_t index)
{
	return (uint32_t)(x->ranks[index] >> OFFSET_BITS);
}

static struct bytes entries_record(const struct entries *x, uint32_t index)
{
	const size_t at = x->ranks[index] & ((UINT64_C(1) << OFFSET_BITS) - 1);
	struct bytes record = {NULL, 0};
	struct reader r;
	uint32_t account;

	reader_init(&r, x->data + at, x->size - at);
	ballot_pages_entry_read(&r, &account, &record);
	return record;
}

/* A scan that finds nothing steps over all deleted records that follow, and
 * runs are deleted by the thousand. Check with a point lookup first. */
static enum err has_pages(struct store *s, uint32_t number)
{
	const struct store_key key =
		key_numbered(BALLOT_PAGES_PAGE, number, BALLOT_PAGES_END);

	return blockstore_look(s, &key);
}

/* The page that the account belongs in, of a vote that has pages. */
static enum err read_page(struct entries *x, struct store *s, uint32_t number,
			  uint32_t account)
{
	enum err e =
		scan_vote(s, key_numbered(BALLOT_PAGES_PAGE, number, account),
			  1, entries_add, x);

	if (e || x->damaged)
		return e ? e : ERR_DATA_DAMAGED;
	entries_rank(x);
	if (x->last < account ||
	    (x->count > 0 && entries_account(x, x->count - 1) > x->last))
		return ERR_DATA_DAMAGED;
	return ERR_OK;
}

/* An unreadable record wins, so that the next reader rejects it. */
static struct bytes later_of(struct bytes single, struct bytes entry)
{
	struct ballot_record a, b;

	if (ballot_record_read(&a, single) != ERR_OK)
		return single;
	if (ballot_record_read(&b, entry) != ERR_OK)
		return entry;
	return a.height > b.height ? single : entry;
}

/* --- Entries and single records, in one order --- */

struct merge {
	struct entries entries;
	uint32_t next; /* of those */
	ballot_pages_visit *visit;
	void *context;
	bool is_of_runs, ended, damaged;
};

static bool give(struct merge *m, uint32_t account, struct bytes record)
{
	m->ended = !m->visit(m->context, account, record);
	return !m->ended;
}

static bool is_below(const struct merge *m, uint64_t account)
{
	return m->next < m->entries.count &&
	       entries_account(&m->entries, m->next) < account;
}

static bool give_below(struct merge *m, uint32_t account)
{
	for (; !m->ended && is_below(m, account); m->next++)
		give(m, entries_account(&m->entries, m->next),
		     entries_record(&m->entries, m->next));
	return !m->ended;
}

static bool merge_single(void *context, struct bytes key, struct bytes record)
{
	struct merge *m = context;
	uint32_t number, account;

	if (!key_numbered_read((struct bytes){key.data + 1, key.size - 1},
			       &number, &account)) {
		m->ended = m->damaged = true;
		return false;
	}
	if (account > m->entries.last || !give_below(m, account))
		return false;
	if (is_below(m, (uint64_t)account + 1)) {
		const struct bytes entry =
			entries_record(&m->entries, m->next++);

		record = m->is_of_runs ? later_of(record, entry) : entry;
	}
	return give(m, account, record);
}

/* From that account up to the entries' last. */
static enum err merge(struct merge *m, struct store *s, uint32_t number,
		      uint32_t from)
{
	enum err e;

	m->next = 0;
	while (is_below(m, from))
		m->next++;
	e = scan_vote(s, key_single(number, from), 0, merge_single, m);
	if (e || m->damaged)
		return e ? e : ERR_DATA_DAMAGED;
	give_below(m, BALLOT_PAGES_END);
	return ERR_OK;
}

enum err ballot_pages_each_open(struct store *s, uint32_t number,
				ballot_pages_visit *visit, void *context)
{
	struct merge m = {
		.visit = visit, .context = context, .is_of_runs = true};
	enum err e = scan_vote(s, key_numbered(BALLOT_PAGES_RUN, number, 0), 0,
			       entries_add, &m.entries);

	if (!e && m.entries.damaged)
		e = ERR_DATA_DAMAGED;
	if (!e) {
		entries_rank(&m.entries);
		m.entries.last = BALLOT_PAGES_END;
		e = merge(&m, s, number, 0);
	}
	entries_fini(&m.entries);
	return e;
}

enum err ballot_pages_each(struct store *s, uint32_t number, uint32_t from,
			   ballot_pages_visit *visit, void *context)
{
	struct merge m = {.visit = visit, .context = context};
	enum err e = has_pages(s, number);

	if (e == ERR_NOT_FOUND) {
		m.entries.last = BALLOT_PAGES_END;
		return merge(&m, s, number, from);
	}
	while (!e && !m.ended) {
		e = read_page(&m.entries, s, number, from);
		if (!e)
			e = merge(&m, s, number, from);
		m.ended |= m.entries.last == BALLOT_PAGES_END;
		from = m.entries.last + 1;
		entries_fini(&m.entries);
	}
	return e;
}

enum err ballot_pages_each_deferred(struct store *s, uint32_t number,
				    ballot_pages_visit *visit, void *context)
{
	const enum err e = has_pages(s, number);

	if (e == ERR_NOT_FOUND)
		return ballot_pages_each_open(s, number, visit, context);
	return e ? e : ballot_pages_each(s, number, 0, visit, context);
}

struct finding {
	uint32_t account;
	uint8_t record[BALLOT_PAGES_RECORD_BYTES_MAX];
	size_t size; /* 0: not found */
	bool damaged;
};

static bool find_in_page(void *context, struct bytes key, struct bytes page)
{
	struct finding *f = context;
	struct bytes record;
	struct reader r;
	uint32_t account;

	(void)key;
	reader_init(&r, page.data, page.size);
	while (f->size == 0 && ballot_pages_entry_read(&r, &account, &record)) {
		if (account != f->account)
			continue;
		memcpy(f->record, record.data, record.size);
		f->size = record.size;
	}
	f->damaged = r.bad;
	return false;
}

enum err ballot_pages_get(struct store *s, uint8_t **record, size_t *size,
			  uint32_t number, uint32_t account)
{
	const struct store_key key = key_single(number, account);
	struct finding f = {.account = account};
	enum err e = has_pages(s, number);

	if (!e)
		e = scan_vote(s,
			      key_numbered(BALLOT_PAGES_PAGE, number, account),
			      1, find_in_page, &f);
	if (f.damaged)
		return ERR_DATA_DAMAGED;
	if (e && e != ERR_NOT_FOUND)
		return e;
	if (f.size == 0)
		return blockstore_get(s, &key, record, size);
	*record = mem_copy(f.record, f.size);
	*size = f.size;
	return ERR_OK;
}

static bool drop_record(void *to, struct bytes key, struct bytes value)
{
	(void)value;
	store_batch_delete(to, key.data, key.size);
	return true;
}

enum err ballot_pages_drop_pages(struct store *s, struct store_batch *to,
				 uint32_t number)
{
	enum err e = has_pages(s, number);

	if (e)
		return e == ERR_NOT_FOUND ? ERR_OK : e;
	return scan_vote(s, key_numbered(BALLOT_PAGES_PAGE, number, 0), 0,
			 drop_record, to);
}
