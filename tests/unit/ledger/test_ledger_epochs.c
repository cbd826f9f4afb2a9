/* Tests of validator sets and batch origins across consensus epochs. */
#include "tests/unit/support/ledger_fixture.h"

#include "base/protocol.h"
#include "governance/proposals/execute.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define VALIDATORS 4u
#define NEWCOMER   2000u

/* Four genesis validators, one of which has the key of account 3. */
static struct world *start(void)
{
	struct world *w = world_new();
	struct public_key key = account_key(3);

	assert_int_equal(genesis_add_validator(&w->genesis, &key, 1, "", NULL),
			 ERR_OK);
	for (uint32_t i = 2; i < VALIDATORS; i++) {
		key = account_key(1000 + i);
		assert_int_equal(
			genesis_add_validator(&w->genesis, &key, 1, "", NULL),
			ERR_OK);
	}
	w->genesis.protocol = PROTOCOL_VALIDATOR_CHANGES;
	ledger_free(&w->l);
	while (w->disk.count > 0)
		free(w->disk.records[--w->disk.count].value);
	world_start(w);
	return w;
}

/* As if a proposal were executed in the current block. */
static void weigh(struct world *w, uint32_t who, uint64_t weight)
{
	struct governance *g =
		(struct governance *)(uintptr_t)ledger_governance(w->l);
	const struct action action = {
		.kind = ACTION_VALIDATORS,
		.validators = {.key = account_key(who), .weight = weight},
	};
	const struct action_list one = {&action, 1};
	const struct execution x = {
		.type = TYPE_CONSTITUTIONAL,
		.height = ledger_last_block(w->l)->height + 1,
		.time_ms = w->time_ms,
	};

	assert_int_equal(execute_actions(g, &x, &one, NULL), ERR_OK);
}

static void an_epoch_has_the_validator_set_that_was_named(void **state)
{
	struct world *w = start();
	struct electorate e;

	(void)state;
	assert_int_equal(ledger_electorate(w->l, &e, 0), ERR_OK);
	assert_int_equal(e.count, VALIDATORS);
	for (uint32_t i = 0; i < VALIDATORS; i++)
		assert_true(public_key_equal(&e.voters[i].key,
					     &w->genesis.validators[i].key));
	assert_int_equal(electorate_quorum(&e),
			 validator_set_quorum(governance_validators(
				 ledger_governance(w->l), 0)));
	assert_int_equal(ledger_electorate(w->l, &e, 1), ERR_NOT_FOUND);
	begin(w, 10);
	weigh(w, 3, 2);
	end(w);
	assert_int_equal(ledger_electorate(w->l, &e, 1), ERR_OK);
	assert_int_equal(e.epoch, 1);
	assert_true(e.total == 5 && e.voters[1].weight == 2);
	w->epoch = 1;
	idle(w, 10);
	assert_int_equal(governance_running_epoch(ledger_governance(w->l)), 1);
	assert_int_equal(ledger_electorate(w->l, &e, 0), ERR_OK);
	assert_int_equal(e.total, 4);
	world_free(w);
}

static void a_key_keeps_its_origin_number_permanently(void **state)
{
	struct world *w = start();
	struct public_key key;
	uint32_t origin, found = 0;

	(void)state;
	begin(w, 10);
	weigh(w, NEWCOMER, 1);
	weigh(w, 1000, 0);
	end(w);
	w->epoch = 1;
	idle(w, 10);
	for (uint32_t i = 0; i < 2 * LIMIT_VALIDATORS; i++) {
		if (!ledger_origin_key(w->l, i, &key))
			continue;
		assert_true(ledger_origin_of(w->l, &key, &origin));
		assert_int_equal(origin, i);
		found++;
	}
	/* The four genesis validators, one of which has its own account. */
	assert_int_equal(found,
			 governance_account_count(ledger_governance(w->l)));
	key = account_key(1000);
	assert_true(ledger_origin_of(w->l, &key, &origin) && origin == 0);
	key = account_key(NEWCOMER);
	assert_true(ledger_origin_of(w->l, &key, &origin));
	assert_int_equal(origin, LIMIT_VALIDATORS + found - 1);
	key = account_key(NEWCOMER + 1);
	assert_false(ledger_origin_of(w->l, &key, &origin));
	assert_false(ledger_origin_key(w->l, UINT32_MAX, &key));
	world_free(w);
}

/* The account exists in the block that creates it. */
static void a_newly_named_validator_can_send_transactions(void **state)
{
	struct world *w = start();
	struct tx tx = tx_of(NEWCOMER, 0, submit());
	enum err code;

	(void)state;
	begin(w, 10);
	weigh(w, NEWCOMER, 1);
	assert_int_equal(apply(w, &code, &tx), ERR_OK);
	assert_int_equal(code, ERR_BELOW_MINIMUM_STAKE);
	end(w);
	assert_root(w);
	world_free(w);
}

/* A host may take records in slices, or all at the end. */
static void epoch_changes_are_equal_in_slices_and_after_restart(void **state)
{
	struct world *a = start(), *b = start();
	struct hash x, y;

	(void)state;
	for (uint32_t i = 0; i < 40; i++) {
		const bool turns = governance_next_validators(
					   ledger_governance(a->l)) != NULL;
		struct ledger *read = reload(b);

		ledger_free(&b->l);
		b->l = read;
		for (int k = 0; k < 2; k++) {
			struct world *w = k ? b : a;

			w->epoch += turns;
			w->proposer = i % VALIDATORS;
			begin(w, 10);
			if (i % 3 == 0)
				weigh(w, 3, 1 + i % 2);
			while (k && !ledger_block_flush_some(w->l, &w->sink, 1))
				continue;
			end(w);
			assert_root(w);
		}
		assert_int_equal(a->up.event_count, b->up.event_count);
		ledger_root(a->l, &x);
		ledger_root(b->l, &y);
		assert_memory_equal(&x, &y, sizeof(x));
	}
	assert_true(a->epoch > 5);
	world_free(a);
	world_free(b);
}

/* Also queried before the next block. */
static void absent_validators_are_known_after_a_restart(void **state)
{
	struct world *w = start();
	struct ledger *read;

	(void)state;
	for (uint32_t i = 0; i < 12 * VALIDATORS; i++) {
		w->proposer = i % (VALIDATORS - 1);
		begin(w, 10);
		end(w);
	}
	read = reload(w);
	for (uint32_t i = 0; i < VALIDATORS; i++) {
		bool away = i == VALIDATORS - 1;

		assert_int_equal(governance_validator_is_away(
					 ledger_governance(w->l), i),
				 away);
		assert_int_equal(governance_validator_is_away(
					 ledger_governance(read), i),
				 away);
	}
	ledger_free(&read);
	world_free(w);
}

TEST_SUITE(test_ledger_epochs)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_epoch_has_the_validator_set_that_was_named),
		cmocka_unit_test(a_key_keeps_its_origin_number_permanently),
		cmocka_unit_test(a_newly_named_validator_can_send_transactions),
		cmocka_unit_test(absent_validators_are_known_after_a_restart),
		cmocka_unit_test(
			epoch_changes_are_equal_in_slices_and_after_restart),
	};

	if (crypto_init())
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
