#include "db/stored_state.h"

#include "base/arena.h"
#include "db/ballot_pages.h"
#include "db/ballot_run_counts.h"
#include "db/deferred_votes.h"
#include "governance/records/retired.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

uint32_t vote_numbers_below(const struct vote_numbers *v, uint32_t number)
{
	uint32_t low = 0, high = v->count;

	while (low < high) {
		uint32_t middle = low + (high - low) / 2;

		if (v->list[middle] < number)
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

bool vote_numbers_has(const struct vote_numbers *v, uint32_t number)
{
	uint32_t at = vote_numbers_below(v, number);

	return at < v->count && v->list[at] == number;
}

void vote_numbers_remove(struct vote_numbers *v, uint32_t number)
{
	uint32_t at = vote_numbers_below(v, number);

	v->count--;
	memmove(v->list + at, v->list + at + 1,
		(v->count - at) * sizeof(*v->list));
}

/* A key without a valid number is rejected when the state is loaded. */
static bool add_number(void *context, struct bytes key, struct bytes value)
{
	struct vote_numbers *v = context;
	struct reader r;
	uint32_t number;

	(void)value;
	reader_init(&r, key.data + 2, key.size - 2);
	number = read_u32(&r);
	if (!reader_done(&r) || number == 0 || number == UINT32_MAX)
		return true;
	if ((v->count & (v->count - 1)) == 0) /* Full at each power of two. */
		v->list = mem_resize(v->list,
				     sizeof(*v->list) * 2 * (v->count + 1));
	v->list[v->count++] = number;
	return true;
}

static bool add_if_actions_retired(void *context, struct bytes key,
				   struct bytes value)
{
	struct texts_summary summary;

	return texts_summary_read(&summary, value) != ERR_OK ||
	       !summary.actions_retired || add_number(context, key, value);
}

static enum err scan_numbers(struct store *s, struct vote_numbers *out,
			     uint8_t kind, store_visit add,
			     struct err_text *text)
{
	const uint8_t prefix[] = {'s', kind};

	*out = (struct vote_numbers){NULL, 0};
	return store_scan(s, (struct bytes){prefix, sizeof(prefix)},
			  (struct bytes){NULL, 0}, 0, add, out, text);
}

enum err stored_state_numbers(struct store *s, struct vote_numbers *out,
			      uint8_t kind, struct err_text *text)
{
	return scan_numbers(s, out, kind, add_number, text);
}

enum err stored_state_closed(struct store *s, struct vote_numbers *out,
			     struct err_text *text)
{
	return stored_state_numbers(s, out, RECORD_CLOSED, text);
}

struct walk {
	store_visit visit;
	void *context;
	/* The numbers whose records are stored but have left the state. */
	struct vote_numbers closed, texts, actions, pages, elections;
	struct store_key next; /* where to scan from; size 0: nowhere */
	struct ballot_run_counts runs;
	uint32_t merged;       /* of those votes */
	struct store_key stop; /* key of the next such vote; size 0: none */
	bool is_at_stop;
};

static struct store_key key_of_vote(uint8_t kind, uint32_t number)
{
	struct governance_key key;

	governance_key_vote(&key, kind, number);
	return key_state((struct bytes){key.data, key.size});
}

static void set_stop(struct walk *w)
{
	w->is_at_stop = false;
	w->stop.size = 0;
	if (w->merged < w->runs.count)
		w->stop = key_of_vote(RECORD_BALLOT,
				      w->runs.list[w->merged].number);
}

static bool reaches(struct bytes key, const struct store_key *stop)
{
	return store_compare(key, (struct bytes){stop->data, stop->size}) >= 0;
}

/* Returns NULL if all stored records of that kind are in the state. */
static const struct vote_numbers *removed_of(const struct walk *w, uint8_t kind)
{
	if (kind == RECORD_BALLOT || kind == RECORD_CARRIED ||
	    kind == RECORD_PART)
		return &w->closed;
	if (kind == RECORD_TEXTS || kind == RECORD_REASON)
		return &w->texts;
	if (kind == RECORD_ACTIONS)
		return &w->actions;
	if (kind == RECORD_COUNT_RESULT)
		return &w->elections;
	return kind == RECORD_ANCHOR_PAGE ? &w->pages : NULL;
}

/* The scan ends at a record that has left the state. The next scan starts after
 * all consecutive numbers whose records have left. */
static bool visit_bare(void *context, struct bytes key, struct bytes value)
{
	const struct bytes bare = {key.data + 1, key.size - 1};
	struct walk *w = context;
	const struct vote_numbers *removed;
	struct reader r;
	uint32_t number;
	uint8_t kind;

	w->is_at_stop = w->stop.size > 0 && reaches(key, &w->stop);
	if (w->is_at_stop)
		return false;
	reader_init(&r, bare.data, bare.size);
	kind = read_u8(&r);
	number = read_u32(&r);
	removed = removed_of(w, kind);
	if (!removed || !vote_numbers_has(removed, number))
		return w->visit(w->context, bare, value);
	while (vote_numbers_has(removed, number))
		number++;
	w->next = key_of_vote(kind, number);
	return false;
}

static bool visit_ballot(void *context, uint32_t account, struct bytes record)
{
	struct walk *w = context;
	struct governance_key key;

	governance_key_ballot(&key, w->runs.list[w->merged].number, account);
	if (w->visit(w->context, (struct bytes){key.data, key.size}, record))
		return true;
	w->next.size = 0;
	return false;
}

/* The ballots of the vote at which the scan has stopped. */
static enum err visit_runs(struct walk *w, struct store *s,
			   struct err_text *text)
{
	const uint32_t number = w->runs.list[w->merged].number;
	enum err e = ERR_DATA_DAMAGED;

	w->next = key_of_vote(RECORD_BALLOT, number + 1);
	if (!vote_numbers_has(&w->closed, number))
		e = ballot_pages_each_open(s, number, visit_ballot, w);
	else if (deferred_vote_find(s, number) == ERR_OK)
		e = ERR_OK;
	if (e)
		return err_set(text, e,
			       "the ballots of proposal %u cannot be read",
			       number);
	w->merged++;
	set_stop(w);
	return ERR_OK;
}

enum err stored_state_each(struct store *s, store_visit visit, void *context,
			   struct err_text *text)
{
	struct walk w = {.visit = visit, .context = context, .next = {"s", 1}};
	enum err e = stored_state_closed(s, &w.closed, text);

	if (!e)
		e = stored_state_numbers(s, &w.texts, RECORD_TEXTS_SUMMARY,
					 text);
	if (!e)
		e = scan_numbers(s, &w.actions, RECORD_TEXTS_SUMMARY,
				 add_if_actions_retired, text);
	if (!e)
		e = stored_state_numbers(s, &w.pages, RECORD_ANCHORS_SUMMARY,
					 text);
	if (!e)
		e = stored_state_numbers(s, &w.elections, RECORD_PROGRESS,
					 text);
	if (!e)
		e = ballot_run_counts_read(&w.runs, s, text);
	set_stop(&w);
	while (!e && w.next.size > 0) {
		const struct store_key from = w.next;

		w.next.size = 0;
		e = store_scan(s, (struct bytes){from.data, 1},
			       (struct bytes){from.data, from.size}, 0,
			       visit_bare, &w, text);
		if (!e && w.is_at_stop)
			e = visit_runs(&w, s, text);
	}
	free(w.runs.list);
	free(w.closed.list);
	free(w.texts.list);
	free(w.actions.list);
	free(w.pages.list);
	free(w.elections.list);
	return e;
}

static const struct store_key KEY_CHECKSUM = {"!checksum", 9};

void stored_state_put_checksum(struct store_batch *to, struct ledger *ledger)
{
	uint8_t raw[2 * sizeof(uint64_t)];
	struct writer w;

	writer_init(&w, raw, sizeof(raw));
	write_u64(&w, ledger_last_block(ledger)->height);
	write_u64(&w, statetree_checksum(ledger_tree(ledger)));
	blockstore_put(to, &KEY_CHECKSUM, raw, w.size);
}

enum err stored_state_verify(struct store *s, struct ledger *ledger,
			     struct err_text *text)
{
	const uint64_t last = ledger_last_block(ledger)->height;
	uint64_t height, checksum;
	struct reader r;
	uint8_t *raw;
	size_t size;
	bool matches;
	enum err e = store_get(s, &raw, &size, KEY_CHECKSUM.data,
			       KEY_CHECKSUM.size, text);

	if (e)
		return e == ERR_NOT_FOUND ? ERR_OK : e;
	reader_init(&r, raw, size);
	height = read_u64(&r);
	checksum = read_u64(&r);
	matches = height == last &&
		  checksum == statetree_checksum(ledger_tree(ledger));
	if (!reader_done(&r) || (height >= last && !matches))
		e = err_set(text, ERR_DATA_DAMAGED,
			    "the stored state does not match the checksum of "
			    "height %" PRIu64,
			    height);
	free(raw);
	return e;
}

struct loading {
	struct ledger *ledger;
	enum err error;
	struct err_text *text;
};

static bool load_record(void *context, struct bytes key, struct bytes value)
{
	struct loading *l = context;

	l->error = ledger_load(l->ledger, key, value, l->text);
	return l->error == ERR_OK;
}

enum err stored_state_load(struct store *s, struct ledger *ledger,
			   struct err_text *text)
{
	struct loading l = {.ledger = ledger, .text = text};
	enum err e = stored_state_each(s, load_record, &l, text);

	if (e == ERR_OK)
		e = l.error;
	if (e == ERR_OK)
		e = stored_state_verify(s, ledger, text);
	return e ? e : ledger_load_finish(ledger, text);
}

static bool ignore_record(void *context, struct bytes key, struct bytes value)
{
	(void)context;
	(void)key;
	(void)value;
	return false;
}

static bool lacks_records(struct store *s, const char *kind)
{
	return store_last(s, (struct bytes){(const uint8_t *)kind, 1},
			  ignore_record, NULL, NULL) == ERR_NOT_FOUND;
}

bool stored_state_is_absent(struct store *s)
{
	return lacks_records(s, STORED_STATE_READY) && lacks_records(s, "h");
}
