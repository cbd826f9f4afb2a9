#include "db/ballot_packing.h"

#include "base/arena.h"
#include "base/protocol.h"
#include "db/ballot_pages.h"
#include "db/ballot_run_counts.h"
#include "db/deferred_votes.h"
#include "governance/records/records.h"
#include "ledger/vote_cut.h"

#include <stdlib.h>

#define RUN_BYTES 16384u
/* Runs deleted per ballot of a closing vote, which spreads the deletions over
 * its slices. This suffices even if every ballot changes as often as
 * allowed. */
#define RUNS_A_BALLOT (LIMIT_BALLOT_CHANGES / BALLOT_PACKING_MIN + 1u)

struct ballot_packing {
	struct ledger *ledger;
	struct ballot_run_counts counts;
	struct store_batch *to; /* Borrowed for a block. */
	bool makes_runs;

	/* The value that is being built. */
	enum { FILLS_NOTHING, FILLS_RUN, FILLS_PAGE } fills;
	uint32_t number;
	uint32_t ballots;   /* in the run */
	uint32_t runs_left; /* of the closing vote, to be deleted */
	struct writer w;
	uint8_t room[RUN_BYTES + BALLOT_PAGES_ENTRY_BYTES_MAX];
};

enum err ballot_packing_new(struct ballot_packing **out, struct ledger *ledger,
			    struct store *s, struct err_text *text)
{
	struct ballot_packing *p = mem_alloc(sizeof(*p));

	*out = p;
	p->ledger = ledger;
	writer_init(&p->w, p->room, sizeof(p->room));
	return ballot_run_counts_read(&p->counts, s, text);
}

void ballot_packing_free(struct ballot_packing **p)
{
	if (*p)
		free((*p)->counts.list);
	free(*p);
	*p = NULL;
}

static bool is_ballot(struct bytes key, uint32_t *number, uint32_t *account)
{
	return key.data[0] == RECORD_BALLOT &&
	       key_numbered_read(key, number, account);
}

static void put_single(struct ballot_packing *p, struct bytes key,
		       struct bytes record)
{
	const struct store_key stored = key_state(key);

	blockstore_put(p->to, &stored, record.data, record.size);
}

static void put_singles(struct ballot_packing *p)
{
	struct governance_key key;
	struct bytes record;
	struct reader r;
	uint32_t account;

	reader_init(&r, p->room, p->w.size);
	while (ballot_pages_entry_read(&r, &account, &record)) {
		governance_key_ballot(&key, p->number, account);
		put_single(p, (struct bytes){key.data, key.size}, record);
	}
}

static void put_filled(struct ballot_packing *p, enum ballot_pages_key letter,
		       uint32_t place)
{
	const struct store_key key = key_numbered(letter, p->number, place);

	blockstore_put(p->to, &key, p->room, p->w.size);
	p->w.size = 0;
}

static void drop_runs(struct ballot_packing *p, uint32_t most)
{
	for (; most > 0 && p->runs_left > 0; most--) {
		const struct store_key key = key_numbered(
			BALLOT_PAGES_RUN, p->number, --p->runs_left);

		store_batch_delete(p->to, key.data, key.size);
	}
}

static void finish(struct ballot_packing *p)
{
	if (p->fills == FILLS_PAGE) {
		put_filled(p, BALLOT_PAGES_PAGE, BALLOT_PAGES_END);
		drop_runs(p, UINT32_MAX);
	} else if (p->ballots >= BALLOT_PACKING_MIN) {
		put_filled(p, BALLOT_PAGES_RUN,
			   ballot_run_counts_add(&p->counts, p->number));
	} else {
		put_singles(p);
	}
	p->fills = FILLS_NOTHING;
	p->ballots = 0;
	p->w.size = 0;
}

static void on_put(void *context, struct bytes key, struct bytes record)
{
	struct ballot_packing *p = context;
	uint32_t number, account;

	if (!p->makes_runs || record.size > BALLOT_PAGES_RECORD_BYTES_MAX ||
	    !is_ballot(key, &number, &account)) {
		put_single(p, key, record);
		return;
	}
	if (p->fills != FILLS_RUN || p->number != number ||
	    p->w.size >= RUN_BYTES)
		finish(p);
	p->fills = FILLS_RUN;
	p->number = number;
	p->ballots++;
	ballot_pages_entry_write(&p->w, account, record);
}

static void on_remove(void *context, struct bytes key)
{
	const struct ballot_packing *p = context;
	const struct store_key stored = key_state(key);

	store_batch_delete(p->to, stored.data, stored.size);
}

static void on_closed(void *context, struct bytes key, struct bytes value)
{
	struct ballot_packing *p = context;
	uint32_t number, account;

	if (!is_ballot(key, &number, &account))
		return;
	if (p->fills != FILLS_PAGE || p->number != number) {
		finish(p);
		p->runs_left = ballot_run_counts_take(&p->counts, number);
		if (p->runs_left == 0)
			return;
		p->fills = FILLS_PAGE;
		p->number = number;
	}
	drop_runs(p, RUNS_A_BALLOT);
	if (value.size <= BALLOT_PAGES_RECORD_BYTES_MAX)
		ballot_pages_entry_write(&p->w, account, value);
	if (p->w.size >= BALLOT_PAGES_PAGE_BYTES)
		put_filled(p, BALLOT_PAGES_PAGE, account);
}

static void on_deferred(void *context, uint32_t number)
{
	const struct ballot_packing *p = context;
	const struct store_key key = deferred_vote_key(number);

	blockstore_put(p->to, &key, "", 0);
}

uint32_t ballot_packing_take_runs(struct ballot_packing *p, uint32_t number)
{
	return ballot_run_counts_take(&p->counts, number);
}

struct ledger_sink ballot_packing_begin(struct ballot_packing *p,
					struct store_batch *to)
{
	const uint64_t height = ledger_last_block(p->ledger)->height + 1;

	p->to = to;
	p->makes_runs = governance_protocol(ledger_governance(p->ledger),
					    height) >= PROTOCOL_BALLOT_RUNS;
	return (struct ledger_sink){.put = on_put,
				    .context = p,
				    .remove = on_remove,
				    .closed = on_closed,
				    .deferred = on_deferred};
}

void ballot_packing_end(struct ballot_packing *p)
{
	finish(p);
	p->to = NULL;
}

/* Runs have no index, so a ballot that may be in one is read from memory. So
 * are the records of a deferred vote, whose last block may not be written yet.
 */
static bool find_in_memory(const struct ballot_packing *p,
			   struct statetree_value *value, struct bytes key,
			   uint32_t number)
{
	const struct vote_cut *c = ledger_vote_cut(p->ledger);
	const struct deferred_vote *v = vote_cut_deferred(c, number);
	const bool is_carried = key.data[0] == RECORD_CARRIED;

	if (v)
		return statetree_branch_get(
			c->tree, is_carried ? &v->carried : &v->ballots, value,
			key);
	return !is_carried && ballot_run_counts_has(&p->counts, number) &&
	       statetree_get(c->tree, value, key);
}

enum err ballot_packing_get(const struct ballot_packing *p, struct store *s,
			    uint8_t **record, size_t *size, struct bytes key,
			    uint64_t written_height)
{
	const struct store_key stored = key_state(key);
	const bool is_carried = key.data[0] == RECORD_CARRIED;
	struct statetree_value value;
	struct ballot_record ballot;
	uint32_t number, account;

	if (!(is_carried || key.data[0] == RECORD_BALLOT) ||
	    !key_numbered_read(key, &number, &account))
		return blockstore_get(s, &stored, record, size);
	if (!find_in_memory(p, &value, key, number) ||
	    value.size > BALLOT_PAGES_RECORD_BYTES_MAX)
		return is_carried ? blockstore_get(s, &stored, record, size)
				  : ballot_pages_get(s, record, size, number,
						     account);
	if (!is_carried &&
	    (ballot_record_read(&ballot, (struct bytes){value.b, value.size}) ||
	     ballot.height > written_height))
		return ERR_NOT_FOUND;
	*record = mem_copy(value.b, value.size);
	*size = value.size;
	return ERR_OK;
}
