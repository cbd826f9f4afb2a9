/* Tests of moving closed votes from the ledger to the store and reading them
 * back. */
#include "tests/unit/support/governance_fixture.h"

#include "base/arena.h"
#include "base/protocol.h"
#include "db/ballot_check.h"
#include "db/ballot_root.h"
#include "db/blockstore.h"
#include "db/stored_state.h"
#include "node/sync/ballot_message.h"
#include "node/sync/closed_ballots.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define PEOPLE 40u
#define CROWD  4200u /* more than a page of any kind */
#define ALL    ((struct bytes){NULL, 0})

struct replica {
	struct ledger *l;
	struct store *store;
	struct store_batch batch;
	struct ledger_sink sink;
	uint32_t removed;
};

/* OLD stays on the previous protocol version; RESTARTED is reloaded
 * constantly. */
enum { OLD, STEADY, RESTARTED, REPLICAS };

struct trio {
	struct genesis genesis;
	struct replica r[REPLICAS];
	struct chance *c;
	uint64_t height, time_ms;
};

static void put(void *context, struct bytes key, struct bytes value)
{
	struct replica *r = context;
	struct store_key k = key_state(key);

	blockstore_put(&r->batch, &k, value.data, value.size);
}

static void drop(void *context, struct bytes key)
{
	struct replica *r = context;
	struct store_key k = key_state(key);

	store_batch_delete(&r->batch, k.data, k.size);
	r->removed++;
}

static void commit(struct replica *r)
{
	const struct store_batch *list[] = {&r->batch};

	assert_int_equal(store_write(r->store, list, 1, false, NULL), ERR_OK);
	store_batch_clear(&r->batch);
}

static void set(struct trio *t, const char *name, uint64_t value)
{
	assert_int_equal(genesis_param_set(&t->genesis, name, value, NULL),
			 ERR_OK);
}

static struct trio *trio_new(struct chance *c, uint32_t accounts)
{
	struct trio *t = mem_alloc(sizeof(*t));
	struct public_key key;

	t->c = c;
	genesis_init(&t->genesis);
	memcpy(t->genesis.chain_id, "test", 5);
	t->genesis.time_ms = t->time_ms = T0;
	t->genesis.protocol = PROTOCOL_CLOSED_VOTES - 1;
	genesis_params_fast(&t->genesis);
	set(t, "proposal.deposit", 0);
	set(t, "standard.delay_ms", 0);
	set(t, "standard.voting_ms", 5000);
	/* These proposals stay open longer than the last sixteen that ended. */
	set(t, "constitutional.voting_ms", 70000);
	set(t, "detect.history", 1u << chance_below(c, 5));
	set(t, "detect.history_min", 1);
	for (uint32_t i = 0; i < accounts; i++) {
		test_key(&key, i);
		assert_int_equal(
			genesis_add_account(&t->genesis, &key,
					    TOKEN * 20000 * (1 + i % 2), POINT,
					    "", NULL),
			ERR_OK);
	}
	assert_int_equal(genesis_add_validator(&t->genesis, &key, 1, "v", NULL),
			 ERR_OK);
	for (struct replica *r = t->r; r < t->r + REPLICAS; r++) {
		r->store = store_new_memory();
		r->sink = (struct ledger_sink){
			.put = put, .context = r, .remove = drop};
		store_batch_init(&r->batch);
		assert_int_equal(ledger_new(&r->l, &t->genesis, &r->sink, NULL),
				 ERR_OK);
		commit(r);
	}
	return t;
}

static void trio_free(struct trio *t)
{
	for (struct replica *r = t->r; r < t->r + REPLICAS; r++) {
		ledger_free(&r->l);
		store_batch_fini(&r->batch);
		store_close(&r->store);
	}
	genesis_fini(&t->genesis);
	free(t);
}

static const struct governance *see(const struct trio *t, size_t which)
{
	return ledger_governance(t->r[which].l);
}

/* Upgrade from the next block on, as if a proposal had passed. */
static void upgrade(struct trio *t)
{
	for (size_t i = STEADY; i < REPLICAS; i++)
		governance_set_protocol((struct governance *)see(t, i),
					PROTOCOL_CLOSED_VOTES);
}

static enum err restart(struct trio *t)
{
	struct replica *r = &t->r[RESTARTED];

	ledger_free(&r->l);
	r->l = ledger_open(ledger_genesis_hash(t->r[OLD].l), &t->genesis);
	return stored_state_load(r->store, r->l, NULL);
}

static void begin(struct trio *t, uint64_t later_ms)
{
	const struct ledger_block block = {.height = ++t->height,
					   .time_ms = t->time_ms += later_ms};

	for (size_t i = 0; i < REPLICAS; i++)
		ledger_block_begin(t->r[i].l, &block);
}

static void apply(struct trio *t, uint32_t account, struct payload payload)
{
	struct tx tx = {.nonce = ledger_nonces(t->r[OLD].l, account).base,
			.valid_until_ms = t->time_ms,
			.payload = payload};
	enum err code[REPLICAS];

	test_key(&tx.account, account);
	for (size_t i = 0; i < REPLICAS; i++) {
		assert_int_equal(ledger_apply_tx(t->r[i].l, &code[i], &tx,
						 (struct tx_place){0, 0}, NULL),
				 ERR_OK);
		assert_int_equal(code[i], code[OLD]);
	}
}

static void end(struct trio *t)
{
	struct replica *steady = &t->r[STEADY];
	struct hash roots[2];

	while (!ledger_block_flush_some(steady->l, &steady->sink,
					1 + chance_below(t->c, 5)))
		continue;
	for (struct replica *r = t->r; r < t->r + REPLICAS; r++) {
		const struct governance *g = ledger_governance(r->l);
		struct ledger_update up;
		struct ballot_indexer x;

		ledger_block_end(r->l, &up, &r->sink);
		for (uint32_t i = 0; governance_unreleased(g, i); i++) {
			ballot_indexer_init(&x, g, governance_unreleased(g, i));
			while (!ballot_indexer_some(&x, ballot_index_put_batch,
						    &r->batch))
				continue;
		}
		commit(r);
	}
	/* Only sometimes, so that votes are also removed from trees with stale
	 * hashes. */
	if (chance_below(t->c, 2))
		return;
	assert_int_equal(restart(t), ERR_OK);
	ledger_root(steady->l, &roots[0]);
	ledger_root(t->r[RESTARTED].l, &roots[1]);
	assert_memory_equal(&roots[0], &roots[1], sizeof(roots[0]));
}

static void submit(struct trio *t, uint32_t account, uint32_t type)
{
	apply(t, account,
	      (struct payload){
		      .kind = PAYLOAD_SUBMIT,
		      .submit = {.type = type, .title = text_of("It")}});
}

static void vote(struct trio *t, uint32_t account, uint32_t number)
{
	const struct ballot b = {
		.proposal = number,
		.choice = 1 + chance_below(t->c, CHOICES),
		.reason = text_of(
			account % 5 ? ""
				    : "Long enough to be hashed in a leaf")};

	apply(t, account,
	      (struct payload){.kind = PAYLOAD_VOTE,
			       .vote = {.ballots = &b, .count = 1}});
}

static void delegate(struct trio *t, uint32_t account, uint32_t to)
{
	struct payload p = {
		.kind = PAYLOAD_DELEGATE,
		.delegate = {.kind = DELEGATION_FULL, .has_target = true}};

	test_key(&p.delegate.target, to);
	apply(t, account, p);
}

static void do_something(struct trio *t)
{
	uint32_t account = chance_below(t->c, 1 + chance_below(t->c, PEOPLE));
	uint32_t what = chance_below(t->c, 40);
	uint32_t number = governance_proposal_count(see(t, OLD)) -
			  chance_below(t->c, what % 2 ? 4 : 40);
	const struct proposal *p = governance_proposal(see(t, OLD), number);

	if (what < 2)
		submit(t, account,
		       chance_below(t->c, 12) ? TYPE_STANDARD
					      : TYPE_CONSTITUTIONAL);
	else if (what < 3)
		delegate(t, chance_below(t->c, PEOPLE), account);
	else if (what < 4 && p)
		apply(t, p->proposer,
		      (struct payload){.kind = PAYLOAD_CANCEL,
				       .cancel.proposal = number});
	else
		vote(t, account, number);
}

/* Skips the records that depend on the protocol version or on a state root. */
static bool is_stored_alike(void *store, struct bytes key, struct bytes value)
{
	uint8_t *other;
	size_t size;

	if (key.data[1] == 'N' || key.data[1] == RECORD_SETTINGS ||
	    key.data[1] == RECORD_PRESENCE)
		return true;
	assert_int_equal(
		store_get(store, &other, &size, key.data, key.size, NULL),
		ERR_OK);
	assert_int_equal(size, value.size);
	assert_memory_equal(other, value.data, size);
	free(other);
	return true;
}

static void assert_same_records(struct trio *t, const char *prefix)
{
	assert_int_equal(store_scan(t->r[OLD].store, text_of(prefix), ALL, 0,
				    is_stored_alike, t->r[RESTARTED].store,
				    NULL),
			 ERR_OK);
}

static void assert_same_vote(struct trio *t, uint32_t number)
{
	const struct governance *old = see(t, OLD), *g = see(t, RESTARTED);
	struct governance_carrier was[CLOSED_CARRIERS] = {0},
				  is[CLOSED_CARRIERS] = {0};
	uint32_t count = governance_ballot_count(old, number);
	uint32_t accounts[CROWD];

	assert_int_equal(governance_ballot_count(g, number), count);
	assert_null(governance_ballot_at(see(t, STEADY), number, 0));
	assert_int_equal(ballot_index_voters(t->r[STEADY].store, accounts,
					     number, count / 3,
					     count - count / 3),
			 ERR_OK);
	for (uint32_t i = count / 3; i < count; i++)
		assert_int_equal(accounts[i - count / 3],
				 governance_ballot_at(old, number, i)->account);
	governance_carriers(old, number, was, CLOSED_CARRIERS);
	count = governance_carriers(g, number, is, CLOSED_CARRIERS);
	for (uint32_t i = 0; i < count; i++)
		assert_int_equal(
			is[i].choice,
			governance_ballot_of(old, number, is[i].account, NULL)
				->choice);
	if (governance_proposal(g, number)->type == TYPE_STANDARD)
		for (uint32_t i = 0; i < CLOSED_CARRIERS; i++)
			assert_int_equal(is[i].power.tokens,
					 was[i].power.tokens);
}

static void assert_same_voter(struct trio *t, uint32_t account)
{
	uint32_t numbers[256], count = 0;
	struct ballot_search v = {
		.account = account,
		.most = governance_proposal_count(see(t, OLD)),
		.least = 1,
		.numbers = numbers,
		.room = 256};

	assert_int_equal(ballot_index_votes(t->r[STEADY].store, &v), ERR_OK);
	assert_int_equal(governance_account(see(t, RESTARTED), account)->voted,
			 v.count);
	for (uint32_t n = v.most; n > 0; n--)
		if (governance_ballot_of(see(t, OLD), n, account, NULL))
			assert_int_equal(numbers[count++], n);
	assert_int_equal(count, v.count);
}

/* Let every vote end, then compare the store with the old version's memory. */
static void end_all(struct trio *t)
{
	struct closed_ballots_summary sum;

	for (int i = 0; i < 5; i++) {
		begin(t, 200000);
		end(t);
	}
	assert_int_equal(restart(t), ERR_OK);
	assert_same_records(t, "s");
	for (uint32_t n = governance_proposal_count(see(t, OLD)); n > 0; n--)
		assert_same_vote(t, n);
	for (uint32_t a = 0; a < t->genesis.account_count; a++)
		assert_same_voter(t, a);
	assert_int_equal(closed_ballots_check(&sum, t->r[STEADY].store, NULL),
			 ERR_OK);
	assert_int_equal(sum.lacking, 0);
	assert_int_equal(sum.ballots, governance_ballot_total(see(t, OLD)));
	assert_int_equal(sum.ballots,
			 governance_ballot_total(see(t, RESTARTED)));
}

static void closing_changes_no_decision_after_any_restart(void **state)
{
	for (uint32_t round = 0; round < 12; round++) {
		struct trio *t = trio_new(*state, PEOPLE);

		for (uint32_t block = 0; block < 180; block++) {
			if (block == round * 10)
				upgrade(t);
			begin(t, chance_below(t->c, 2000));
			for (uint32_t i = chance_below(t->c, 30); i > 0; i--)
				do_something(t);
			end(t);
			assert_same_records(t, "sW");
		}
		end_all(t);
		assert_true(governance_ballot_total(see(t, OLD)) > 300);
		assert_true(governance_alert_count(see(t, OLD)) > 0);
		assert_true(t->r[STEADY].removed > 0);
		trio_free(t);
	}
}

/* All but the first twenty accounts vote, in random order; some are delegates
 * of those twenty. */
static void hold_vote(struct trio *t)
{
	const uint32_t voters = t->genesis.account_count - 20;

	begin(t, 100000);
	for (uint32_t i = 0; i < 20; i++)
		delegate(t, i, 20 + i % 9);
	submit(t, 20, TYPE_STANDARD);
	end(t);
	begin(t, 1);
	for (uint32_t i = 0; i < voters; i++)
		vote(t, 20 + i * 7919 % voters,
		     governance_proposal_count(see(t, OLD)));
	end(t);
}

static struct trio *one_closed_vote(struct chance *c, uint32_t accounts)
{
	struct trio *t = trio_new(c, accounts);

	upgrade(t);
	hold_vote(t);
	end_all(t);
	return t;
}

static void the_tree_does_not_grow_with_closed_ballots(void **state)
{
	struct trio *t = one_closed_vote(*state, 1000);
	size_t steady = ledger_memory(t->r[STEADY].l);
	size_t old = ledger_memory(t->r[OLD].l);

	for (int i = 0; i < 10; i++)
		hold_vote(t);
	end_all(t);
	assert_true(ledger_memory(t->r[STEADY].l) - steady <
		    (ledger_memory(t->r[OLD].l) - old) / 50);
	trio_free(t);
}

static struct bytes piece_at(uint8_t *room, struct trio *t,
			     struct vote_place from)
{
	struct writer w;

	writer_init(&w, room, BALLOT_MESSAGE_BYTES_MAX);
	ballot_message_place_write(&w, &from);
	assert_int_equal(ballot_message_fill(&w, t->r[STEADY].store, from),
			 ERR_OK);
	return (struct bytes){room, w.size};
}

static void a_large_vote_is_transferred_in_pieces(void **state)
{
	struct trio *t = one_closed_vote(*state, CROWD);
	struct ballot_root *g =
		ballot_root_new(1, governance_closed(see(t, STEADY), 1));
	uint8_t room[BALLOT_MESSAGE_BYTES_MAX];
	uint32_t pieces = 0;

	for (; g->state == BALLOT_ROOT_PARTIAL && pieces < 20; pieces++)
		assert_true(ballot_message_each(piece_at(room, t, g->next),
						ballot_root_add, g));
	assert_int_equal(g->state, BALLOT_ROOT_COMPLETE);
	assert_true(pieces > 2);
	ballot_root_free(&g);
	trio_free(t);
}

static bool is_whole(struct trio *t, struct bytes piece)
{
	struct ballot_root *g =
		ballot_root_new(1, governance_closed(see(t, STEADY), 1));
	bool whole = ballot_message_each(piece, ballot_root_add, g) &&
		     g->state == BALLOT_ROOT_COMPLETE;

	ballot_root_free(&g);
	return whole;
}

static void a_piece_changed_anywhere_is_refused(void **state)
{
	struct trio *t = one_closed_vote(*state, PEOPLE);
	uint8_t room[BALLOT_MESSAGE_BYTES_MAX] = {0};
	const struct bytes piece = piece_at(room, t, vote_place_first(1));

	assert_true(is_whole(t, piece));
	assert_false(is_whole(t, (struct bytes){room, piece.size + 1}));
	for (size_t i = BALLOT_MESSAGE_PLACE_BYTES; i < piece.size; i++) {
		assert_false(is_whole(t, (struct bytes){room, i}));
		room[i] ^= 1;
		assert_false(is_whole(t, piece));
		room[i] ^= 1;
	}
	trio_free(t);
}

enum harm { LOSE, CHANGE, COPY };

struct damage {
	const char *prefix; /* the last key with this prefix is corrupted */
	enum harm harm;
	enum err load, check;
	struct store_batch *batch;
};

static bool do_harm(void *context, struct bytes key, struct bytes value)
{
	const struct damage *d = context;
	uint8_t k[64], v[512];

	memcpy(k, key.data, key.size);
	memcpy(v, value.data, value.size);
	if (d->harm == COPY)
		k[key.size - 1]++;
	if (d->harm == CHANGE)
		v[value.size - 1] ^= 1;
	if (d->harm == LOSE)
		store_batch_delete(d->batch, k, key.size);
	else
		store_batch_put(d->batch, k, key.size, v, value.size);
	return false;
}

static void corruption_is_detected_at_start_up_or_by_the_check(void **state)
{
	static const struct damage CASES[] = {
		{"sB", .check = ERR_DATA_DAMAGED},
		{"sC", .check = ERR_DATA_DAMAGED},
		{"i", .check = ERR_DATA_DAMAGED},
		{"j", .check = ERR_DATA_DAMAGED},
		{"sh", .load = ERR_DATA_DAMAGED},
		{"sN", .load = ERR_DATA_DAMAGED},
		{"sb", .load = ERR_DATA_DAMAGED, .check = ERR_DATA_DAMAGED},
	};

	for (size_t i = 0; i < 3 * sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct damage d = CASES[i / 3];
		struct closed_ballots_summary sum;
		struct replica *r;
		struct trio *t;

		d.harm = (enum harm)(i % 3);
		/* Only the state root authenticates the other contents of
		 * `b`. */
		if (d.load && d.check && d.harm != LOSE)
			continue;
		t = one_closed_vote(*state, PEOPLE);
		r = &t->r[RESTARTED];
		d.batch = &r->batch;
		assert_int_equal(store_last(r->store, text_of(d.prefix),
					    do_harm, &d, NULL),
				 ERR_OK);
		commit(r);
		if (restart(t) != d.load ||
		    closed_ballots_check(&sum, r->store, NULL) != d.check)
			fail_msg("%s, harm %d", d.prefix, d.harm);
		trio_free(t);
	}
}

TEST_SUITE(test_closed_ballots)
{
	struct chance c;
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_prestate(
			closing_changes_no_decision_after_any_restart, &c),
		cmocka_unit_test_prestate(
			the_tree_does_not_grow_with_closed_ballots, &c),
		cmocka_unit_test_prestate(a_large_vote_is_transferred_in_pieces,
					  &c),
		cmocka_unit_test_prestate(a_piece_changed_anywhere_is_refused,
					  &c),
		cmocka_unit_test_prestate(
			corruption_is_detected_at_start_up_or_by_the_check, &c),
	};

	if (crypto_init())
		return 1;
	chance_init(&c, 1);
	return cmocka_run_group_tests(tests, NULL, NULL);
}
