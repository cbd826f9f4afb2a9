/* Tests of ballots stored in runs and pages. Such a store must return the same
 * results as a store with one record per ballot. */
#include "tests/unit/support/governance_fixture.h"

#include "base/arena.h"
#include "base/protocol.h"
#include "db/ballot_check.h"
#include "db/ballot_index.h"
#include "db/ballot_packing.h"
#include "db/ballot_pages.h"
#include "db/stored_state.h"
#include "governance/elections/definition.h"
#include "governance/voting/marks.h"
#include "node/sync/closed_ballots.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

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
	e = stored_state_load(s->store, s->l, NULL);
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
		if (!governance_closed(g, n))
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
	while (!governance_closed(ledger_governance(p->plain.l), 1)) {
		begin(p, VOTING_MS / 10);
		end(p);
	}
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

int main(void)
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
	};

	if (crypto_init())
		return 1;
	chance_init(&c, 1);
	return cmocka_run_group_tests(tests, NULL, NULL);
}
