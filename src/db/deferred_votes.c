#include "db/deferred_votes.h"

#include "db/ballot_run_counts.h"
#include "governance/voting/closing.h"
#include "ledger/ledger.h"
#include "ledger/vote_cut.h"

#include <stdlib.h>

/* The work of one call: about 700 ballots, or this many deletions. */
#define SLICE_NODES 256U
#define SLICE_RUNS  256U

static const struct store_key KEY_DEFERRED = {"!deferred", 9};

struct store_key deferred_vote_key(uint32_t number)
{
	struct store_key key = KEY_DEFERRED;
	struct writer w;

	writer_init(&w, key.data + key.size, sizeof(number));
	write_u32(&w, number);
	key.size += w.size;
	return key;
}

enum err deferred_vote_find(struct store *s, uint32_t number)
{
	const struct store_key key = deferred_vote_key(number);

	return blockstore_look(s, &key);
}

/* --- Writing --- */

static void put_page(struct repacking *r, uint32_t last)
{
	const struct store_key key =
		key_numbered(BALLOT_PAGES_PAGE, r->number, last);

	blockstore_put(r->to, &key, r->page, r->page_size);
	r->page_size = 0;
	r->needs_pages = last != BALLOT_PAGES_END;
}

/* The pages depend only on the ballots, so that a second attempt overwrites the
 * pages of the first. */
static void add_ballot(struct repacking *r, uint32_t account,
		       struct bytes record)
{
	struct writer w;

	if (record.size > BALLOT_PAGES_RECORD_BYTES_MAX)
		return;
	writer_init(&w, r->page + r->page_size, BALLOT_PAGES_ENTRY_BYTES_MAX);
	ballot_pages_entry_write(&w, account, record);
	r->page_size += w.size;
	if (r->page_size >= BALLOT_PAGES_PAGE_BYTES)
		put_page(r, account);
}

static void add_leaf(void *context, struct bytes key, struct bytes value)
{
	uint32_t number = 0;
	uint32_t account = 0;

	if (key_numbered_read(key, &number, &account))
		add_ballot(context, account, value);
}

/* From the last run down, because the serial numbers must have no gaps. */
static void delete_runs(struct repacking *r)
{
	for (uint32_t i = 0; i < SLICE_RUNS && r->runs > 0; i++) {
		const struct store_key key =
			key_numbered(BALLOT_PAGES_RUN, r->number, --r->runs);

		store_batch_delete(r->to, key.data, key.size);
	}
}

/* The steps after the pages. */
static bool finish_some(struct repacking *r)
{
	const struct store_key marker = deferred_vote_key(r->number);

	if (r->runs > 0) {
		delete_runs(r);
		return false;
	}
	if (!ballot_indexer_some(&r->indexer, ballot_index_put_batch, r->to))
		return false;
	store_batch_delete(r->to, marker.data, marker.size);
	repacking_fini(r);
	return true;
}

void repacking_begin(struct repacking *r, struct ledger *ledger, uint32_t runs)
{
	r->number = ledger_vote_cut(ledger)->deferred->number;
	r->runs = runs;
	r->needs_pages = runs > 0;
	ballot_indexer_init(&r->indexer, ledger_governance(ledger), r->number);
}

bool repacking_some(struct repacking *r, struct ledger *ledger,
		    struct store_batch *to)
{
	const struct vote_cut *c = ledger_vote_cut(ledger);

	r->to = to;
	if (!r->needs_pages)
		return finish_some(r);
	if (statetree_branch_visit_some(c->tree, &c->deferred->ballots,
					SLICE_NODES, add_leaf, r))
		put_page(r, BALLOT_PAGES_END);
	return false;
}

void repacking_fini(struct repacking *r)
{
	ballot_indexer_fini(&r->indexer);
	*r = (struct repacking){0};
}

/* --- Reading --- */

struct reading {
	struct ballot_root *root;
	struct repacking *pages; /* NULL if no pages are wanted */
};

static bool read_ballot(void *context, uint32_t account, struct bytes record)
{
	const struct reading *x = context;
	const struct vote_place place = {x->root->next.number, RECORD_BALLOT,
					 account};

	if (x->pages)
		add_ballot(x->pages, account, record);
	return ballot_root_add(x->root, &place, record);
}

static enum err read_records(struct reading x, struct store *s)
{
	const struct vote_place carried = {x.root->next.number, RECORD_CARRIED,
					   0};
	const enum err e =
		ballot_pages_each_deferred(s, carried.number, read_ballot, &x);

	return e ? e : ballot_index_each(s, carried, ballot_root_add, x.root);
}

enum err deferred_vote_read(struct ballot_root *root, struct store *s)
{
	return read_records((struct reading){root, NULL}, s);
}

/* --- Resuming --- */

static enum err rebuild(struct repacking *r, struct ballot_root *root,
			struct store *s)
{
	const struct reading x = {root, r->needs_pages ? r : NULL};
	const enum err e = read_records(x, s);

	if (e || root->state != BALLOT_ROOT_COMPLETE)
		return e ? e : ERR_DATA_DAMAGED;
	if (r->needs_pages)
		put_page(r, BALLOT_PAGES_END);
	ballot_root_put_index(root, &r->indexer);
	while (!finish_some(r))
		continue;
	return ERR_OK;
}

static enum err resume(struct store *s, const struct closed_vote *vote,
		       uint32_t number, uint32_t runs, struct err_text *text)
{
	struct ballot_root *root = ballot_root_new(number, vote);
	struct store_batch batch;
	const struct store_batch *list[] = {&batch};
	struct repacking r = {.number = number,
			      .runs = runs,
			      .needs_pages = runs > 0,
			      .to = &batch};

	store_batch_init(&batch);

	enum err e = rebuild(&r, root, s);

	if (e)
		err_set(text, e,
			"the stored ballots of proposal %u are unreadable or "
			"do "
			"not match the ballots that were counted",
			number);
	else
		e = store_write(s, list, 1, true, text);
	store_batch_fini(&batch);
	ballot_root_free(&root);
	return e;
}

static bool add_marked(void *context, struct bytes key, struct bytes value)
{
	struct reader r;

	(void)value;
	reader_init(&r, key.data + KEY_DEFERRED.size,
		    key.size - KEY_DEFERRED.size);
	number_queue_push(context, read_u32(&r));
	return true;
}

enum err deferred_votes_resume(struct store *s, const struct ledger *ledger,
			       struct err_text *text)
{
	const struct bytes prefix = {KEY_DEFERRED.data, KEY_DEFERRED.size};
	struct ballot_run_counts runs = {0};
	struct number_queue marked = {0};
	enum err e = store_scan(s, prefix, (struct bytes){NULL, 0}, 0,
				add_marked, &marked, text);

	if (!e && marked.end > 0)
		e = ballot_run_counts_read(&runs, s, text);
	for (uint32_t i = 0; !e && i < marked.end; i++) {
		const uint32_t number = marked.list[i];
		const struct closed_vote *vote =
			governance_closed(ledger_governance(ledger), number);

		if (vote)
			e = resume(s, vote, number,
				   ballot_run_counts_take(&runs, number), text);
		else
			e = err_set(text, ERR_DATA_DAMAGED,
				    "proposal %u is marked for repacking, but "
				    "its vote is not closed",
				    number);
	}
	free(marked.list);
	free(runs.list);
	return e;
}
