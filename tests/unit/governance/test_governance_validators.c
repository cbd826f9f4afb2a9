/* Tests of validator sets. The next set is built from the decisions once it can
 * reach a quorum, stays fixed until the epoch changes, and is restored
 * unchanged from the records. */
#include "tests/unit/support/validators_fixture.h"

#include "base/arena.h"
#include "base/protocol.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

static void decisions_become_a_set_that_can_reach_a_quorum(void **state)
{
	static const struct {
		const char *name;
		uint32_t validators;
		uint32_t down;
		uint32_t who;
		uint64_t weight;
		bool made;
		enum validators_wait wait;
	} CASES[] = {
		{"more weight", 4, NOBODY, 1, 200, true, WAIT_NONE},
		{"the same", 4, NOBODY, 1, 100, false, WAIT_NONE},
		{"one goes", 4, NOBODY, 1, 0, true, WAIT_NONE},
		{"the one that is down goes", 4, 1, 1, 0, true, WAIT_NONE},
		{"three stay, one of them down", 4, 2, 1, 0, false, WAIT_SEEN},
		{"less weight for who is down", 4, 1, 1, 10, true, WAIT_NONE},
		{"too much for who is down", 4, 1, 1, 200, false, WAIT_SEEN},
		{"who was never there", 4, NOBODY, 7, 100, false, WAIT_JOINING},
		{"alone", 1, NOBODY, 0, 7, true, WAIT_NONE},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct net t;

		net_init(&t, CASES[i].validators, PROTOCOL_VALIDATOR_CHANGES);
		net_rounds(&t, ROUNDS, CASES[i].down);
		net_decide(&t, CASES[i].who, CASES[i].weight);
		if ((governance_next_validators(t.n.g) != NULL) !=
			    CASES[i].made ||
		    governance_validators_wait(t.n.g) != CASES[i].wait)
			fail_msg("%s", CASES[i].name);
		if (CASES[i].made)
			assert_int_equal(next_weight(&t, CASES[i].who),
					 CASES[i].weight);
		net_fini(&t);
	}
}

static void a_returning_validator_ends_the_wait(void **state)
{
	struct net t;

	(void)state;
	net_init(&t, 4, PROTOCOL_VALIDATOR_CHANGES);
	net_rounds(&t, ROUNDS, 2);
	net_decide(&t, 1, 0);
	net_rounds(&t, 1, 2);
	assert_null(governance_next_validators(t.n.g));
	net_begin(&t, 2);
	net_end(&t);
	assert_non_null(governance_next_validators(t.n.g));
	assert_int_equal(governance_validators_wait(t.n.g), WAIT_NONE);
	net_fini(&t);
}

static size_t events_of(const struct net *t, enum validators_step step)
{
	size_t count, found = 0;
	const struct governance_event *e = governance_events(t->n.g, &count);

	for (size_t i = 0; i < count; i++)
		found += e[i].kind == EVENT_VALIDATORS && e[i].from == step;
	return found;
}

static void the_next_set_is_fixed_until_the_epoch_changes(void **state)
{
	struct hash named, later;
	struct net t;

	(void)state;
	net_init(&t, 4, PROTOCOL_VALIDATOR_CHANGES);
	net_rounds(&t, 1, NOBODY);
	net_decide(&t, 1, 200);
	assert_int_equal(events_of(&t, VALIDATORS_MADE), 1);
	validator_set_hash(&named, &test_genesis,
			   governance_next_validators(t.n.g));
	net_decide(&t, 1, 300);
	validator_set_hash(&later, &test_genesis,
			   governance_next_validators(t.n.g));
	assert_memory_equal(&named, &later, sizeof(named));
	assert_int_equal(governance_running_epoch(t.n.g), 0);

	t.epoch = 1;
	net_begin(&t, 0);
	assert_int_equal(events_of(&t, VALIDATORS_BEGUN), 1);
	assert_int_equal(governance_running_epoch(t.n.g), 1);
	assert_int_equal(governance_validators(t.n.g, 1)->list[1].weight, 200);
	assert_int_equal(governance_validators(t.n.g, 0)->list[1].weight, 100);
	assert_true(governance_term(t.n.g, 1)->first_height == t.n.height);
	assert_null(governance_next_validators(t.n.g));
	net_end(&t);
	assert_int_equal(next_weight(&t, 1), 300);
	net_fini(&t);
}

/* A block with this time, which may end the epoch. */
static void block_at(struct net *t, uint64_t time_ms, bool seals)
{
	governance_note_block(t->n.g, t->epoch, 0);
	if (seals)
		governance_note_seal(t->n.g);
	gov_sleep(&t->n, time_ms - t->n.time_ms);
	net_end(t);
}

static void a_next_set_that_no_block_names_in_time_lapses(void **state)
{
	uint64_t until;
	struct net t;

	(void)state;
	net_init(&t, 4, PROTOCOL_VALIDATOR_CHANGES);
	assert_true(governance_next_until_ms(t.n.g) == UINT64_MAX);
	net_decide(&t, 1, 200);
	until = governance_next_until_ms(t.n.g);
	assert_true(until > t.n.time_ms);
	assert_true(governance_next_deadline_ms(t.n.g) <= until);
	net_decide(&t, 1, 300);
	block_at(&t, until - 1, false);
	assert_int_equal(next_weight(&t, 1), 200);
	block_at(&t, until, false);
	assert_int_equal(events_of(&t, VALIDATORS_LAPSED), 1);
	assert_int_equal(events_of(&t, VALIDATORS_MADE), 1);
	assert_int_equal(next_weight(&t, 1), 300);
	assert_int_equal(governance_next_validators(t.n.g)->epoch, 1);
	assert_true(governance_next_until_ms(t.n.g) > until);
	net_fini(&t);
}

static void a_set_named_at_the_end_of_an_epoch_does_not_lapse(void **state)
{
	struct net t;

	(void)state;
	net_init(&t, 4, PROTOCOL_VALIDATOR_CHANGES);
	net_decide(&t, 1, 200);
	net_decide(&t, 1, 300);
	block_at(&t, governance_next_until_ms(t.n.g), true);
	assert_int_equal(next_weight(&t, 1), 200);
	t.epoch = 1;
	net_begin(&t, 0);
	net_end(&t);
	assert_int_equal(governance_validators(t.n.g, 1)->list[1].weight, 200);
	assert_int_equal(next_weight(&t, 1), 300);
	net_fini(&t);
}

/* If the following set would equal the current one, there is no next set. */
static void a_lapsed_set_can_be_followed_by_another(void **state)
{
	struct net t;

	(void)state;
	net_init(&t, 4, PROTOCOL_VALIDATOR_CHANGES);
	net_decide(&t, 1, 200);
	net_decide(&t, 1, 100);
	block_at(&t, governance_next_until_ms(t.n.g), false);
	for (int i = 0; i < 2; i++) {
		struct governance *read = map_load(&t.map, t.n.g);

		governance_free(&t.n.g);
		t.n.g = read;
		assert_null(governance_validators(t.n.g, 1));
		net_begin(&t, 0);
		net_end(&t);
	}
	net_decide(&t, 1, 250);
	assert_int_equal(next_weight(&t, 1), 250);
	assert_int_equal(map_try_load(&t.map, t.n.g), ERR_OK);
	t.epoch = 1;
	net_begin(&t, 0);
	net_end(&t);
	assert_int_equal(governance_running_epoch(t.n.g), 1);
	assert_int_equal(map_try_load(&t.map, t.n.g), ERR_OK);
	net_fini(&t);
}

/* An older release must not encounter unknown records. */
static void earlier_versions_store_no_validator_sets(void **state)
{
	struct public_key key = validator_key_of(7);
	uint32_t account;
	struct net t;

	(void)state;
	net_init(&t, 4, PROTOCOL_VALIDATOR_CHANGES - 1);
	net_rounds(&t, 2, NOBODY);
	net_decide(&t, 1, 200);
	net_decide(&t, 7, 200);
	net_rounds(&t, 1, NOBODY);
	assert_null(governance_next_validators(t.n.g));
	assert_false(governance_find_account(t.n.g, &account, &key));
	for (size_t i = 0; i < t.map.count; i++)
		assert_true(t.map.list[i].key[0] <= 'Z');
	net_fini(&t);
}

static void an_elected_validator_gets_an_account(void **state)
{
	struct public_key key = validator_key_of(7);
	uint32_t account;
	struct net t;

	(void)state;
	net_init(&t, 4, PROTOCOL_VALIDATOR_CHANGES);
	net_decide(&t, 7, 200);
	assert_true(governance_find_account(t.n.g, &account, &key));
	assert_int_equal(account, governance_account_count(t.n.g) - 1);
	net_decide(&t, 7, 300);
	assert_int_equal(account, governance_account_count(t.n.g) - 1);
	net_fini(&t);
}

static void a_set_tolerates_a_limited_number_of_failures(void **state)
{
	static const struct {
		uint64_t weights[5];
		uint64_t quorum;
		uint32_t spare;
	} CASES[] = {
		{{1}, 1, 0},
		{{1, 1, 1}, 3, 0},
		{{1, 1, 1, 1}, 3, 1},
		{{2, 1, 1, 1}, 4, 0},
		{{9, 1, 1, 1, 1}, 9, 0},
		{{10, 10, 10, 10, 10}, 34, 1},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct validator_set s = {0};

		for (; s.count < 5 && CASES[i].weights[s.count]; s.count++)
			s.list[s.count].weight = CASES[i].weights[s.count];
		assert_int_equal(validator_set_quorum(&s), CASES[i].quorum);
		assert_int_equal(validator_set_spare(&s), CASES[i].spare);
	}
}

/* ---- Records ---- */

static void random_block(struct net *t, struct chance *c)
{
	bool turns =
		governance_next_validators(t->n.g) && chance_below(c, 4) == 0;

	t->epoch += turns;
	if (chance_below(c, 8) == 0)
		t->n.time_ms += 4 * 60 * 1000;
	net_begin(t, chance_below(c, 6));
	if (chance_below(c, 3) == 0)
		net_weigh(t, chance_below(c, 3), 50 + chance_below(c, 100));
	net_end(t);
}

/* A state that is reloaded after every block must match one that is never
 * reloaded. */
static void a_reloaded_state_stays_equal_to_the_original(void **state)
{
	struct chance a, b;
	struct net once, always;
	size_t lapsed = 0;

	(void)state;
	chance_init(&a, 7);
	b = a;
	net_init(&once, 5, PROTOCOL_VALIDATOR_CHANGES);
	net_init(&always, 5, PROTOCOL_VALIDATOR_CHANGES);
	for (int i = 0; i < 300; i++) {
		struct governance *read = map_load(&always.map, always.n.g);

		governance_free(&always.n.g);
		always.n.g = read;
		random_block(&once, &a);
		random_block(&always, &b);
		map_assert_equal(&once.map, &always.map);
		lapsed += events_of(&once, VALIDATORS_LAPSED);
	}
	assert_true(once.epoch > 10 && lapsed > 0);
	net_fini(&once);
	net_fini(&always);
}

static void corrupt_records_are_refused(void **state)
{
	struct net t;

	(void)state;
	net_init(&t, 4, PROTOCOL_VALIDATOR_CHANGES);
	net_decide(&t, 1, 200);
	t.epoch = 1;
	net_decide(&t, 1, 300);
	assert_int_equal(map_try_load(&t.map, t.n.g), ERR_OK);
	for (size_t i = 0; i < t.map.count; i++) {
		struct map_record *r = &t.map.list[i];
		struct map_record whole = *r;

		if (r->key[0] <= 'Z')
			continue;
		for (r->size = 0; r->size < whole.size; r->size++)
			assert_int_equal(map_try_load(&t.map, t.n.g),
					 ERR_DATA_DAMAGED);
		memmove(r, r + 1, (--t.map.count - i) * sizeof(*r));
		assert_int_equal(map_try_load(&t.map, t.n.g), ERR_DATA_DAMAGED);
		memmove(r + 1, r, (t.map.count++ - i) * sizeof(*r));
		*r = whole;
	}
	assert_int_equal(map_try_load(&t.map, t.n.g), ERR_OK);
	net_fini(&t);
}

TEST_SUITE(test_governance_validators)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			decisions_become_a_set_that_can_reach_a_quorum),
		cmocka_unit_test(a_returning_validator_ends_the_wait),
		cmocka_unit_test(the_next_set_is_fixed_until_the_epoch_changes),
		cmocka_unit_test(a_next_set_that_no_block_names_in_time_lapses),
		cmocka_unit_test(
			a_set_named_at_the_end_of_an_epoch_does_not_lapse),
		cmocka_unit_test(a_lapsed_set_can_be_followed_by_another),
		cmocka_unit_test(earlier_versions_store_no_validator_sets),
		cmocka_unit_test(an_elected_validator_gets_an_account),
		cmocka_unit_test(a_set_tolerates_a_limited_number_of_failures),
		cmocka_unit_test(a_reloaded_state_stays_equal_to_the_original),
		cmocka_unit_test(corrupt_records_are_refused),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
