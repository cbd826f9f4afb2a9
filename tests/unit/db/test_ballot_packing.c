/* Tests of ballots stored in runs and pages. Such a store must return the same
 * results as a store with one record per ballot. */
#include "tests/unit/support/governance_fixture.h"

#include "base/arena.h"
#include "base/protocol.h"
#include "db/ballot_check.h"
#include "db/ballot_index.h"
#include "db/ballot_packing.h"
#include "db/ballot_pages.h"
#include "db/deferred_votes.h"
#include "db/stored_state.h"
#include "governance/elections/definition.h"
#include "governance/voting/marks.h"
#include "ledger/vote_cut.h"
#include "node/sync/closed_ballots.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define PEOPLE	  1200u /* a block with all voters needs more than one run */
#define VOTING_MS 10000u

struct side {
	struct ledger *l;
	struct store *store;
	struct store_batch batch;
	struct ledger_sink sink;
};

struct pair {
	struct genesis genesis;
	struct side plain, packed;
	struct ballot_packing *packing;
	struct chance *c;
	struct ledger_block block;
	struct repacking repacking;
};

static void put_plainly(void *context, struct bytes key, struct bytes value)
{
	const struct store_key k = key_state(key);

	blockstore_put(context, &k, value.data, value.size);
}

static void remove_plainly(void *context, struct bytes key)
{
	const struct store_key k = key_state(key);

	store_batch_delete(context, k.data, k.size);
}

static void write_batch(struct side *s)
{
	const struct store_batch *list[] = {&s->batch};

	assert_int_equal(store_write(s->store, list, 1, false, NULL), ERR_OK);
	store_batch_clear(&s->batch);
}

static void side_init(struct side *s, const struct genesis *genesis)
{
	s->store = store_new_memory();
	store_batch_init(&s->batch);
	s->sink = (struct ledger_sink){.put = put_plainly,
				       .context = &s->batch,
				       .remove = remove_plainly};
	assert_int_equal(ledger_new(&s->l, genesis, &s->sink, NULL), ERR_OK);
	write_batch(s);
}

static void side_fini(struct side *s)
{
	ledger_free(&s->l);
	store_batch_fini(&s->batch);
	store_close(&s->store);
}

static enum err restart(struct pair *p)
{
	struct side *s = &p->packed;
	enum err e;

	ballot_packing_free(&p->packing);
	ledger_free(&s->l);
	s->l = ledger_open(ledger_genesis_hash(p->plain.l), &p->genesis);
	repacking_fini(&p->repacking);
	e = stored_state_load(s->store, s->l, NULL);
	if (!e)
		e = deferred_votes_resume(s->store, s->l, NULL);
	return e ? e : ballot_packing_new(&p->packing, s->l, s->store, NULL);
}

static struct pair *pair_new(struct chance *c, uint32_t protocol)
{
	static const struct {
		const char *name;
		uint64_t value;
	} PARAMS[] = {{"proposal.deposit", 0},
		      {"standard.delay_ms", 0},
		      {"standard.voting_ms", VOTING_MS}};
	struct pair *p = mem_alloc(sizeof(*p));
	struct genesis *g = &p->genesis;
	struct public_key key;
	enum err e = ERR_OK;

	p->c = c;
	genesis_init(g);
	memcpy(g->chain_id, "test", 5);
	g->time_ms = p->block.time_ms = T0;
	g->protocol = protocol;
	genesis_params_fast(g);
	for (size_t i = 0; !e && i < sizeof(PARAMS) / sizeof(PARAMS[0]); i++)
		e = genesis_param_set(g, PARAMS[i].name, PARAMS[i].value, NULL);
	for (uint32_t i = 0; !e && i < PEOPLE; i++) {
		test_key(&key, i);
		e = genesis_add_account(g, &key, TOKEN * 20000, POINT, "",
					NULL);
	}
	assert_int_equal(e, ERR_OK);
	assert_int_equal(genesis_add_validator(g, &key, 1, "v", NULL), ERR_OK);
	side_init(&p->plain, g);
	side_init(&p->packed, g);
	assert_int_equal(restart(p), ERR_OK);
	return p;
}

static void pair_free(struct pair *p)
{
	ballot_packing_free(&p->packing);
	repacking_fini(&p->repacking);
	side_fini(&p->plain);
	side_fini(&p->packed);
	genesis_fini(&p->genesis);
	free(p);
}

static void begin(struct pair *p, uint64_t later_ms)
{
	p->block.height++;
	p->block.time_ms += later_ms;
	ledger_block_begin(p->plain.l, &p->block);
	ledger_block_begin(p->packed.l, &p->block);
	p->packed.sink = ballot_packing_begin(p->packing, &p->packed.batch);
}

static enum err apply(struct pair *p, uint32_t account, struct payload payload)
{
	struct tx tx = {.nonce = ledger_nonces(p->plain.l, account).base,
			.valid_until_ms = p->block.time_ms,
			.payload = payload};
	const struct tx_place place = {0, 0};
	enum err code, other;

	test_key(&tx.account, account);
	assert_int_equal(ledger_apply_tx(p->plain.l, &code, &tx, place, NULL),
			 ERR_OK);
	assert_int_equal(ledger_apply_tx(p->packed.l, &other, &tx, place, NULL),
			 ERR_OK);
	assert_int_equal(code, other);
	return code;
}

static void side_end(struct side *s, uint32_t budget)
{
	const struct governance *g = ledger_governance(s->l);
	struct ledger_update up;
	struct ballot_indexer x;

	while (!ledger_block_flush_some(s->l, &s->sink, budget))
		continue;
	ledger_block_end(s->l, &up, &s->sink);
	for (uint32_t i = 0; governance_unreleased(g, i); i++) {
		ballot_indexer_init(&x, g, governance_unreleased(g, i));
		while (!ballot_indexer_some(&x, ballot_index_put_batch,
					    &s->batch))
			continue;
	}
}

static void end(struct pair *p)
{
	side_end(&p->plain, UINT32_MAX);
	side_end(&p->packed, 1 + chance_below(p->c, 50));
	ballot_packing_end(p->packing);
	stored_state_put_checksum(&p->packed.batch, p->packed.l);
	write_batch(&p->plain);
	write_batch(&p->packed);
}

static void submit(struct pair *p, uint32_t account)
{
	const struct payload payload = {
		.kind = PAYLOAD_SUBMIT,
		.submit = {.type = TYPE_STANDARD, .title = text_of("It")}};

	assert_int_equal(apply(p, account, payload), ERR_OK);
}

static void submit_election(struct pair *p, uint32_t account)
{
	static const uint8_t LABELS[] = "ABCDEFGHIJKLMNOP";
	struct election_definition d = {COUNT_APPROVAL, .seats = 1,
					.option_count = sizeof(LABELS) - 1};
	struct action action;
	const struct payload payload = {PAYLOAD_SUBMIT,
					.submit = {TYPE_STANDARD,
						   .title = text_of("It"),
						   .actions = {&action, 1}}};
	struct arena arena;

	for (uint32_t i = 0; i < d.option_count; i++)
		d.options[i].label = (struct bytes){LABELS + i, 1};
	arena_init(&arena, LIMIT_MESSAGE_BYTES);
	assert_int_equal(election_pack(&action, &arena, &d, NULL), ERR_OK);
	assert_int_equal(apply(p, account, payload), ERR_OK);
	arena_fini(&arena);
}

/* About half of these records are too long for a run. */
static struct bytes
random_marks(struct pair *p, uint8_t buffer[MARKS_BYTES_MAX], uint32_t number)
{
	const uint32_t options =
		governance_proposal(ledger_governance(p->plain.l), number)
			->election.options;
	const size_t count = options ? 1 + chance_below(p->c, options) : 0;

	for (size_t i = 0; i < count; i++) {
		buffer[2 * i] = (uint8_t)i;
		buffer[2 * i + 1] = 1;
	}
	return (struct bytes){buffer, 2 * count};
}

static enum err vote(struct pair *p, uint32_t account, uint32_t number,
		     bool is_long)
{
	uint8_t buffer[MARKS_BYTES_MAX];
	struct ballot b = {
		.proposal = number,
		.choice = 1 + chance_below(p->c, CHOICES),
		.reason = text_of(is_long ? "Long enough to be hashed in a leaf"
					  : "")};

	if (b.choice == CHOICE_FOR)
		b.marks = random_marks(p, buffer, number);
	return apply(p, account,
		     (struct payload){.kind = PAYLOAD_VOTE,
				      .vote = {.ballots = &b, .count = 1}});
}

/* A block in which this many accounts vote on the first proposal. */
static void first_vote_by(struct pair *p, uint32_t voters, bool is_long)
{
	begin(p, 1);
	for (uint32_t i = 0; i < voters; i++)
		assert_int_equal(vote(p, i, 1, is_long), ERR_OK);
	end(p);
}

static struct pair *open_vote(struct chance *c, uint32_t protocol)
{
	struct pair *p = pair_new(c, protocol);

	begin(p, 1);
	submit(p, 0);
	end(p);
	return p;
}

static void close_all(struct pair *p)
{
	for (int i = 0; i < 4; i++) {
		begin(p, 200000);
		end(p);
	}
}

/* From version 9 on, a long pause would count as a halt. */
static void close_first(struct pair *p)
{
	while (!governance_closed(ledger_governance(p->plain.l), 1)) {
		begin(p, VOTING_MS / 10);
		end(p);
	}
}

/* --- Comparing --- */

/* The records that a visit received, up to a limit. */
struct telling {
	struct hasher hasher;
	uint32_t left;
};

static bool tell(void *context, struct bytes key, struct bytes value)
{
	struct telling *t = context;

	assert_true(t->left > 0);
	hasher_add(&t->hasher, key.data, key.size);
	hasher_add(&t->hasher, value.data, value.size);
	return --t->left > 0;
}

static bool tell_place(void *context, const struct vote_place *place,
		       struct bytes value)
{
	struct governance_key room;

	return tell(context, vote_place_key(&room, place), value);
}

/* Visits the state if `from` belongs to no vote. */
static void assert_same_visit(struct pair *p, struct vote_place from,
			      uint32_t most)
{
	struct store *stores[] = {p->plain.store, p->packed.store};
	struct hash told[2];

	for (size_t i = 0; i < 2; i++) {
		struct telling t = {.left = most};

		hasher_init(&t.hasher, "test");
		assert_int_equal(
			from.number
				? ballot_index_each(stores[i], from, tell_place,
						    &t)
				: stored_state_each(stores[i], tell, &t, NULL),
			ERR_OK);
		hasher_final(&t.hasher, &told[i]);
	}
	assert_memory_equal(&told[0], &told[1], sizeof(told[0]));
}

static void assert_same_ballot(struct pair *p, uint32_t number,
			       uint32_t account)
{
	const struct vote_place place = {number, RECORD_BALLOT, account};
	struct governance_key room;
	const struct bytes key = vote_place_key(&room, &place);
	const struct store_key stored = key_state(key);
	uint8_t *plain = NULL, *packed = NULL;
	size_t plain_size = 0, packed_size = 0;

	assert_int_equal(
		ballot_packing_get(p->packing, p->packed.store, &packed,
				   &packed_size, key, p->block.height),
		blockstore_get(p->plain.store, &stored, &plain, &plain_size));
	assert_int_equal(plain_size, packed_size);
	if (plain)
		assert_memory_equal(plain, packed, plain_size);
	free(plain);
	free(packed);
}

static void assert_same(struct pair *p)
{
	const struct governance *g = ledger_governance(p->plain.l);

	assert_same_visit(p, vote_place_first(0), UINT32_MAX);
	assert_same_visit(p, vote_place_first(0),
			  PEOPLE + chance_below(p->c, PEOPLE));
	for (uint32_t n = governance_proposal_count(g); n > 0; n--) {
		struct vote_place from = vote_place_first(n);

		for (uint32_t i = 0; i < 10; i++)
			assert_same_ballot(p, n, chance_below(p->c, PEOPLE));
		if (!governance_closed(g, n) ||
		    ledger_is_deferred(p->packed.l, n))
			continue;
		assert_same_visit(p, from, UINT32_MAX);
		from.account = chance_below(p->c, PEOPLE);
		assert_same_visit(p, from, 1 + chance_below(p->c, 400));
	}
}

static bool count_record(void *context, struct bytes key, struct bytes value)
{
	(void)key;
	(void)value;
	++*(uint32_t *)context;
	return true;
}

static uint32_t records(const struct pair *p, const char *prefix)
{
	uint32_t count = 0;

	assert_int_equal(store_scan(p->packed.store, text_of(prefix),
				    text_of(""), 0, count_record, &count, NULL),
			 ERR_OK);
	return count;
}

static enum err check(const struct pair *p)
{
	struct closed_ballots_summary sum;

	return closed_ballots_check(&sum, p->packed.store, NULL);
}

/* --- Cases --- */

/* Large groups and single voters, with and without reasons, some of whom change
 * their ballots. */
static void vote_at_random(struct pair *p)
{
	const uint32_t count =
		governance_proposal_count(ledger_governance(p->plain.l));
	const uint32_t among = chance_below(p->c, 2) ? PEOPLE : 40;

	for (uint32_t i = chance_below(p->c, 2) ? 600 : 12; i > 0; i--)
		(void)vote(p, chance_below(p->c, among),
			   count - chance_below(p->c, count < 3 ? count : 3),
			   chance_below(p->c, 6) == 0);
}

static void reads_do_not_depend_on_how_ballots_are_stored(void **state)
{
	struct pair *p = open_vote(*state, PROTOCOL_BALLOT_RUNS);
	uint32_t runs = 0;

	for (uint32_t block = 1; block <= 40; block++) {
		begin(p, chance_below(p->c, VOTING_MS / 4));
		vote_at_random(p);
		if (block % 5 == 0)
			submit(p, block);
		end(p);
		if (chance_below(p->c, 3) == 0)
			assert_int_equal(restart(p), ERR_OK);
		assert_same(p);
		runs += records(p, "o");
	}
	close_all(p);
	assert_same(p);
	assert_true(runs > 0 && records(p, "n") > 0);
	assert_int_equal(records(p, "o"), 0);
	assert_int_equal(check(p), ERR_OK);
	pair_free(p);
}

static void marks_survive_runs_pages_and_restarts(void **state)
{
	struct pair *p = pair_new(*state, PROTOCOL_BALLOT_MARKS);

	begin(p, 1);
	submit_election(p, 0);
	end(p);
	for (int i = 0; i < 3; i++) {
		first_vote_by(p, PEOPLE, false);
		assert_same(p);
		assert_int_equal(restart(p), ERR_OK);
	}
	assert_true(records(p, "o") > 0 && records(p, "sB") > 0);
	close_first(p);
	assert_same(p);
	assert_true(records(p, "n") > 0);
	assert_int_equal(check(p), ERR_OK);
	pair_free(p);
}

static void a_run_needs_many_ballots_and_version_8(void **state)
{
	struct pair *p = open_vote(*state, PROTOCOL_BALLOT_RUNS - 1);

	first_vote_by(p, PEOPLE, false);
	close_all(p);
	assert_int_equal(records(p, "sB"), PEOPLE);
	assert_int_equal(records(p, "n") + records(p, "o"), 0);
	pair_free(p);

	p = open_vote(*state, PROTOCOL_BALLOT_RUNS);
	first_vote_by(p, BALLOT_PACKING_MIN - 1, false);
	assert_int_equal(records(p, "o"), 0);
	first_vote_by(p, BALLOT_PACKING_MIN, false);
	assert_int_equal(records(p, "o"), 1);
	first_vote_by(p, PEOPLE, false);
	assert_int_equal(records(p, "o"), 3);
	assert_int_equal(records(p, "sB"), BALLOT_PACKING_MIN - 1);
	close_all(p);
	for (uint32_t account = 0; account <= PEOPLE; account++)
		assert_same_ballot(p, 1, account);
	pair_free(p);
}

static void runs_are_deleted_even_if_no_page_is_written(void **state)
{
	struct pair *p = open_vote(*state, PROTOCOL_BALLOT_RUNS);

	first_vote_by(p, BALLOT_PACKING_MIN, false);
	first_vote_by(p, BALLOT_PACKING_MIN, true);
	close_all(p);
	assert_int_equal(records(p, "o"), 0);
	assert_same(p);
	assert_int_equal(check(p), ERR_OK);
	pair_free(p);
}

static void a_vote_may_close_in_the_block_of_its_first_run(void **state)
{
	struct pair *p = open_vote(*state, PROTOCOL_BALLOT_RUNS);
	const struct payload cancel = {.kind = PAYLOAD_CANCEL,
				       .cancel.proposal = 1};
	struct payload give_all = {.kind = PAYLOAD_TRANSFER,
				   .transfer.amount = TOKEN * 20000};

	test_key(&give_all.transfer.to, 1);
	begin(p, 1);
	for (uint32_t i = 0; i < BALLOT_PACKING_MIN; i++)
		assert_int_equal(vote(p, i, 1, false), ERR_OK);
	assert_int_equal(apply(p, 0, give_all), ERR_OK);
	assert_int_equal(apply(p, 1, cancel), ERR_OK);
	end(p);
	assert_int_equal(records(p, "o"), 0);
	assert_int_equal(records(p, "n"), 1);
	assert_int_equal(restart(p), ERR_OK);
	assert_same(p);
	pair_free(p);
}

static void a_ballot_is_invisible_until_its_block_is_written(void **state)
{
	struct pair *p = open_vote(*state, PROTOCOL_BALLOT_RUNS);
	struct governance_key key;
	uint8_t *record;
	size_t size;

	first_vote_by(p, BALLOT_PACKING_MIN, false);
	governance_key_ballot(&key, 1, 0);
	assert_int_equal(ballot_packing_get(p->packing, p->packed.store,
					    &record, &size,
					    (struct bytes){key.data, key.size},
					    p->block.height - 1),
			 ERR_NOT_FOUND);
	pair_free(p);
}

/* This happens if version 8 activates while the vote is open. */
static void runs_may_follow_single_records(void **state)
{
	struct pair *p = open_vote(*state, PROTOCOL_BALLOT_RUNS - 1);

	first_vote_by(p, PEOPLE, false);
	governance_set_protocol(
		(struct governance *)ledger_governance(p->plain.l),
		PROTOCOL_BALLOT_RUNS);
	governance_set_protocol(
		(struct governance *)ledger_governance(p->packed.l),
		PROTOCOL_BALLOT_RUNS);
	first_vote_by(p, PEOPLE / 2, false);
	assert_true(records(p, "o") > 0);
	assert_int_equal(restart(p), ERR_OK);
	assert_same(p);
	close_all(p);
	assert_same(p);
	assert_int_equal(check(p), ERR_OK);
	pair_free(p);
}

enum harm { LOSE, SHORTEN, LENGTHEN_KEY, COPY_TO_NEXT_VOTE, HARMS };

struct damage {
	enum harm harm;
	struct store_batch *to;
};

static bool do_harm(void *context, struct bytes key, struct bytes value)
{
	const struct damage *d = context;
	uint8_t other[BLOCKSTORE_KEY_BYTES] = {0};

	memcpy(other, key.data, key.size);
	if (d->harm == COPY_TO_NEXT_VOTE)
		other[4]++;
	if (d->harm == LOSE)
		store_batch_delete(d->to, key.data, key.size);
	else
		store_batch_put(d->to, other,
				key.size + (d->harm == LENGTHEN_KEY),
				value.data, value.size - (d->harm == SHORTEN));
	return false;
}

/* Corrupt the first or the last record with that prefix. */
static void harm(struct pair *p, const char *prefix, uint32_t which)
{
	struct damage d = {(enum harm)(which % HARMS), &p->packed.batch};
	struct store *s = p->packed.store;

	assert_int_equal(
		which < HARMS
			? store_scan(s, text_of(prefix), text_of(""), 1,
				     do_harm, &d, NULL)
			: store_last(s, text_of(prefix), do_harm, &d, NULL),
		ERR_OK);
	write_batch(&p->packed);
}

static void a_corrupt_run_is_detected_at_start_up(void **state)
{
	for (uint32_t which = 0; which < 2 * HARMS; which++) {
		struct pair *p = open_vote(*state, PROTOCOL_BALLOT_RUNS);

		first_vote_by(p, PEOPLE, false);
		harm(p, "o", which);
		assert_int_equal(restart(p), ERR_DATA_DAMAGED);
		pair_free(p);
	}
}

static void a_corrupt_page_is_detected_by_the_check(void **state)
{
	for (uint32_t which = 0; which < 2 * HARMS; which++) {
		struct pair *p = open_vote(*state, PROTOCOL_BALLOT_RUNS);

		first_vote_by(p, PEOPLE, false);
		close_all(p);
		harm(p, "n", which);
		assert_int_equal(check(p), ERR_DATA_DAMAGED);
		pair_free(p);
	}
}

static void pages_can_be_dropped_before_a_fetch(void **state)
{
	struct pair *p = open_vote(*state, PROTOCOL_BALLOT_RUNS);
	struct side *s = &p->packed;

	first_vote_by(p, PEOPLE, false);
	close_all(p);
	assert_int_equal(ballot_pages_drop_pages(s->store, &s->batch, 2),
			 ERR_OK);
	assert_int_equal(s->batch.count, 0);
	assert_int_equal(ballot_pages_drop_pages(s->store, &s->batch, 1),
			 ERR_OK);
	assert_true(s->batch.count > 1);
	write_batch(s);
	assert_int_equal(records(p, "n"), 0);
	pair_free(p);
}

/* --- Deferred votes --- */

/* One write of the first deferred vote. Returns false if there is none. */
static bool repack_some(struct pair *p)
{
	struct ledger *l = p->packed.l;
	const struct deferred_vote *v = ledger_vote_cut(l)->deferred;

	if (!v)
		return false;
	if (p->repacking.number == 0)
		repacking_begin(
			&p->repacking, l,
			ballot_packing_take_runs(p->packing, v->number));

	const bool done = repacking_some(&p->repacking, l, &p->packed.batch);

	assert_true(p->packed.batch.size < 32768);
	write_batch(&p->packed);
	if (done)
		ledger_release_deferred(l);
	return true;
}

static void assert_same_state(struct pair *p)
{
	struct statetree *trees[] = {ledger_tree(p->plain.l),
				     ledger_tree(p->packed.l)};
	struct hash roots[2];

	statetree_root(trees[0], &roots[0]);
	statetree_root(trees[1], &roots[1]);
	assert_true(hash_equal(&roots[0], &roots[1]));
	assert_int_equal(statetree_count(trees[0]), statetree_count(trees[1]));
	assert_int_equal(statetree_checksum(trees[0]),
			 statetree_checksum(trees[1]));
}

/* A closed vote with runs, single records, and a delegate. */
static struct pair *deferred_vote(struct chance *c)
{
	struct pair *p = pair_new(c, PROTOCOL_DEFERRED_VOTES);
	struct payload delegation = {
		.kind = PAYLOAD_DELEGATE,
		.delegate = {.kind = DELEGATION_FULL, .has_target = true}};

	test_key(&delegation.delegate.target, 1);
	begin(p, 1);
	assert_int_equal(apply(p, PEOPLE - 1, delegation), ERR_OK);
	end(p);
	begin(p, 1);
	submit(p, 0);
	end(p);
	first_vote_by(p, 20, true);
	first_vote_by(p, PEOPLE - 1, false);
	assert_int_equal(restart(p), ERR_OK);
	first_vote_by(p, 10, true);
	ledger_defer_votes(p->packed.l, PEOPLE - 1);
	close_first(p);
	assert_true(ledger_is_deferred(p->packed.l, 1));
	return p;
}

static void assert_same_delegate(const struct pair *p)
{
	struct governance_key room;
	const struct bytes key = vote_place_key(
		&room, &(struct vote_place){1, RECORD_CARRIED, 1});
	struct power power;
	uint8_t *record;
	size_t size;

	/* In memory, the record needs no store. */
	struct store *empty = store_new_memory();
	struct store *s =
		ledger_is_deferred(p->packed.l, 1) ? empty : p->packed.store;

	assert_int_equal(ballot_packing_get(p->packing, s, &record, &size, key,
					    p->block.height),
			 ERR_OK);
	assert_int_equal(
		carried_record_read(&power, (struct bytes){record, size}),
		ERR_OK);
	assert_int_equal(power.tokens, TOKEN * 20000);
	free(record);
	store_close(&empty);
}

static void assert_verified(struct pair *p)
{
	struct closed_ballots_summary sum;

	assert_same(p);
	assert_same_delegate(p);
	assert_same_state(p);
	assert_int_equal(closed_ballots_check(&sum, p->packed.store, NULL),
			 ERR_OK);
	assert_int_equal(sum.ballots, PEOPLE - 1);
}

static void a_deferred_vote_survives_a_stop_after_any_write(void **state)
{
	bool is_complete = false;

	for (uint32_t writes = 0; !is_complete; writes++) {
		struct pair *p = deferred_vote(*state);

		assert_int_equal(records(p, "n") + records(p, "i"), 0);
		for (uint32_t i = 0; i < writes; i++)
			assert_true(repack_some(p));
		is_complete = !ledger_is_deferred(p->packed.l, 1);
		assert_int_equal(records(p, "!deferred"), !is_complete);
		assert_int_equal(records(p, "l"), is_complete);
		assert_verified(p);
		assert_int_equal(restart(p), ERR_OK);
		assert_verified(p);
		assert_int_equal(records(p, "o") + records(p, "!deferred"), 0);
		assert_int_equal(records(p, "l"), 1);
		pair_free(p);
	}
}

static void corruption_of_a_deferred_vote_is_detected(void **state)
{
	static const char *const PREFIXES[] = {"o", "sC"};
	const struct store_key stray = deferred_vote_key(2);
	struct pair *p;

	for (size_t i = 0; i < 2; i++) {
		p = deferred_vote(*state);
		harm(p, PREFIXES[i], HARMS + LOSE);
		assert_int_equal(check(p), ERR_DATA_DAMAGED);
		assert_int_equal(restart(p), ERR_DATA_DAMAGED);
		assert_int_equal(records(p, "l"), 0);
		pair_free(p);
	}
	p = open_vote(*state, PROTOCOL_DEFERRED_VOTES);
	blockstore_put(&p->packed.batch, &stray, "", 0);
	write_batch(&p->packed);
	assert_int_equal(restart(p), ERR_DATA_DAMAGED);
	pair_free(p);
}

/* Returns a bit for each deferred vote among votes of 30, 30 and 10 ballots. */
static uint32_t deferred_of_three(struct chance *c, uint32_t protocol)
{
	struct pair *p = pair_new(c, protocol);
	uint32_t deferred = 0;

	ledger_defer_votes(p->packed.l, 40);
	begin(p, 1);
	for (uint32_t i = 0; i < 3; i++)
		submit(p, i);
	end(p);
	begin(p, 1);
	for (uint32_t i = 0; i < 70; i++)
		assert_int_equal(vote(p, i, 1 + i / 30, true), ERR_OK);
	end(p);
	begin(p, VOTING_MS);
	end(p);
	for (uint32_t n = 1; n <= 3; n++) {
		assert_non_null(
			governance_closed(ledger_governance(p->packed.l), n));
		deferred |= ledger_is_deferred(p->packed.l, n) ? 1U << n : 0;
	}
	while (repack_some(p))
		continue;
	assert_same(p);
	assert_int_equal(records(p, "l"), 3);
	assert_int_equal(check(p), ERR_OK);
	pair_free(p);
	return deferred;
}

static void votes_that_end_together_share_the_limit(void **state)
{
	assert_int_equal(deferred_of_three(*state, PROTOCOL_DEFERRED_VOTES),
			 1U << 2);
	assert_int_equal(deferred_of_three(*state, PROTOCOL_DEFERRED_VOTES - 1),
			 0);
}

static bool any_change(void *context, struct bytes key,
		       const struct statetree_value *before)
{
	(void)context;
	(void)key;
	(void)before;
	return true;
}

static void a_pinned_state_keeps_the_ballots_of_a_deferred_vote(void **state)
{
	struct pair *p = open_vote(*state, PROTOCOL_DEFERRED_VOTES);
	struct vote_cut *c = ledger_vote_cut(p->packed.l);
	struct governance_key room;
	const struct bytes key = vote_place_key(
		&room, &(struct vote_place){1, RECORD_BALLOT, 7});
	struct statetree_proof proof;
	struct arena arena;
	struct hash root;

	ledger_defer_votes(p->packed.l, 0);
	first_vote_by(p, PEOPLE, false);

	const uint32_t version = statetree_pin(c->tree, &root);

	close_first(p);
	while (repack_some(p))
		continue;
	assert_false(statetree_each_change(c->tree, any_change, NULL));
	assert_false(vote_cut_free_some(c, 10));
	arena_init(&arena, 2 * STATETREE_PROOF_BYTES_MAX);
	assert_int_equal(
		statetree_prove_pinned(c->tree, &proof, &arena, version, key),
		ERR_OK);
	assert_int_equal(statetree_verify(&proof, &root, key, NULL),
			 STATETREE_PRESENT);
	arena_fini(&arena);

	statetree_pin(c->tree, &root);
	assert_true(statetree_each_change(c->tree, any_change, NULL));
	statetree_unpin(c->tree, version);

	const size_t before = statetree_memory(c->tree);

	while (vote_cut_free_some(c, 10))
		continue;
	assert_null(c->released);
	assert_true(before - statetree_memory(c->tree) > 20 * PEOPLE);
	begin(p, 1);
	submit(p, 1);
	end(p);
	assert_same_state(p);
	pair_free(p);
}

TEST_SUITE(test_ballot_packing)
{
	struct chance c;
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_prestate(
			reads_do_not_depend_on_how_ballots_are_stored, &c),
		cmocka_unit_test_prestate(
			a_run_needs_many_ballots_and_version_8, &c),
		cmocka_unit_test_prestate(
			runs_are_deleted_even_if_no_page_is_written, &c),
		cmocka_unit_test_prestate(
			a_vote_may_close_in_the_block_of_its_first_run, &c),
		cmocka_unit_test_prestate(
			a_ballot_is_invisible_until_its_block_is_written, &c),
		cmocka_unit_test_prestate(runs_may_follow_single_records, &c),
		cmocka_unit_test_prestate(marks_survive_runs_pages_and_restarts,
					  &c),
		cmocka_unit_test_prestate(a_corrupt_run_is_detected_at_start_up,
					  &c),
		cmocka_unit_test_prestate(
			a_corrupt_page_is_detected_by_the_check, &c),
		cmocka_unit_test_prestate(pages_can_be_dropped_before_a_fetch,
					  &c),
		cmocka_unit_test_prestate(
			a_deferred_vote_survives_a_stop_after_any_write, &c),
		cmocka_unit_test_prestate(
			corruption_of_a_deferred_vote_is_detected, &c),
		cmocka_unit_test_prestate(
			votes_that_end_together_share_the_limit, &c),
		cmocka_unit_test_prestate(
			a_pinned_state_keeps_the_ballots_of_a_deferred_vote,
			&c),
	};

	if (crypto_init())
		return 1;
	chance_init(&c, 1);
	return cmocka_run_group_tests(tests, NULL, NULL);
}
