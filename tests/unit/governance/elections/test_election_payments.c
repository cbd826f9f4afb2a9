/* Tests of the chain batch that pays a budget. SPEC elections 1.5. */
#include "governance/elections/progress.h"
#include "tests/unit/support/definition_fixture.h"
#include "tests/unit/support/mainchain_fixture.h"

#include <stdlib.h>

#include "tests/unit/support/suite.h"

/* Project i pays the address whose last byte is i. */
static enum err propose_budget(struct test_chain *c, uint64_t chain,
			       uint32_t *number)
{
	struct election_definition *d = definition_begin(COUNT_GREEDY, 100);
	struct action action = pay_on(chain, 1);

	d->budget = LIMIT_EXECUTED_ACTIONS;
	d->decimals = d->asset_decimals = 18;
	for (uint32_t i = 0; i < d->option_count; i++) {
		action.transfer.to.b[EVM_ADDRESS_BYTES - 1] = (uint8_t)i;
		definition_attach(i, action, 1);
	}
	action = definition_action();
	return chain_propose(c, TYPE_TREASURY, &action, 1, number);
}

/* Hold the election, and certify its first chain batch. */
static uint32_t decide_budget(struct test_chain *c, uint32_t protocol,
			      uint32_t first, uint32_t count)
{
	uint32_t number = 0;

	chain_init_open(c, NULL);
	chain_upgrade_to(c, protocol);
	assert_int_equal(propose_budget(c, CHAIN_OTHER, &number),
			 ERR_NO_MAIN_CHAIN);
	assert_int_equal(propose_budget(c, CHAIN_MAIN, &number), ERR_OK);
	gov_finish(&c->n, number);

	const struct payload vote = definition_ballot(number, first, count);

	for (uint32_t who = ALICE; who <= DAVE; who++)
		assert_int_equal(gov_apply(&c->n, who, &vote, NULL), ERR_OK);
	gov_finish(&c->n, number);
	assert_int_equal(gov_see(&c->n, number)->state, STATE_QUEUED);
	assert_null(governance_batch_of(c->n.g, number));
	gov_finish(&c->n, number);
	chain_certify(c, CHAIN_BATCH, 0);
	return number;
}

static void assert_pays(uint32_t first, uint32_t count, uint64_t gas)
{
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	struct test_chain c;
	uint8_t *memory = NULL;
	const uint32_t number =
		decide_budget(&c, PROTOCOL_SEPARATE_PAYMENTS - 1, first, count);

	assert_int_equal(governance_batch_calls(
				 c.n.g, governance_batch_of(c.n.g, number),
				 calls, &memory),
			 count);
	for (uint32_t i = 0; i < count; i++) {
		assert_int_equal(calls[i].data.data[4 + 31], first + i);
		assert_int_equal(calls[i].gas, gas);
	}
	free(memory);
	/* This fixture never closes a vote, and a state with the ballots of an
	 * ended election is invalid. */
	c.restarts = false;
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_EXECUTED);
	assert_int_equal(gov_see(&c.n, number)->state, STATE_EXECUTED);
	chain_fini(&c);
}

static void the_winners_share_the_gas_of_one_chain_batch(void **state)
{
	(void)state;
	assert_pays(97, 3, 600000);
	assert_pays(0, 21, 571428);
	assert_pays(30, 64, 187500);
}

static void assert_pays_only(const struct test_chain *c, uint64_t nonce,
			     uint32_t option)
{
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	uint8_t *memory = NULL;

	assert_int_equal(governance_batch_calls(
				 c->n.g,
				 governance_batch(c->n.g, CHAIN_MAIN, nonce),
				 calls, &memory),
			 1);
	assert_int_equal(calls[0].data.data[4 + 31], option);
	assert_int_equal(calls[0].gas, 600000);
	free(memory);
}

/* The reports arrive in reverse order. */
static enum proposal_state pay_separately(enum chain_outcome second)
{
	struct test_chain c;
	const uint32_t number = decide_budget(&c, PROTOCOL_VERSION, 5, 3);
	const struct count_list winners =
		governance_election_progress(c.n.g, number)->winners;

	for (uint64_t nonce = 0; nonce < 3; nonce++)
		assert_pays_only(&c, nonce, winners.options[nonce]);
	chain_certify(&c, CHAIN_BATCH, 1);
	chain_certify(&c, CHAIN_BATCH, 2);
	for (uint64_t nonce = 3; nonce-- > 0;) {
		assert_int_equal(gov_see(&c.n, number)->state, STATE_QUEUED);
		c.restarts = nonce > 0;
		chain_settle(&c, CHAIN_MAIN, nonce,
			     nonce == 1 ? second : CHAIN_EXECUTED);
	}
	for (uint32_t i = 0; i < 3; i++) {
		const enum payout listed = i == 1 ? PAYOUT_UNPAID : PAYOUT_PAID;

		assert_int_equal(governance_election_progress(c.n.g, number)
					 ->payouts[winners.options[i]],
				 second == CHAIN_EXECUTED ? PAYOUT_NONE
							  : listed);
	}
	assert_null(governance_batch(c.n.g, CHAIN_MAIN, 3));

	const enum proposal_state state = gov_see(&c.n, number)->state;

	chain_fini(&c);
	return state;
}

static void a_failed_payment_does_not_stop_the_others(void **state)
{
	(void)state;
	assert_int_equal(pay_separately(CHAIN_EXECUTED), STATE_EXECUTED);
	assert_int_equal(pay_separately(CHAIN_FAILED), STATE_EXECUTION_FAILED);
	assert_int_equal(pay_separately(CHAIN_CANCELLED),
			 STATE_EXECUTION_FAILED);
}

static void a_failed_payment_is_not_repeated(void **state)
{
	(void)state;
	for (uint32_t winners = 1; winners <= 2; winners++) {
		struct test_chain c;

		decide_budget(&c, PROTOCOL_VERSION, 0, winners);
		c.restarts = false;
		chain_settle(&c, CHAIN_MAIN, 0, CHAIN_FAILED);
		assert_null(governance_batch(c.n.g, CHAIN_MAIN, winners));
		chain_fini(&c);
	}
}

static void expire(struct test_chain *c, uint64_t nonce)
{
	gov_sleep(&c->n, 16 * MS_DAY);
	chain_certify(c, CHAIN_CANCEL, nonce);
	chain_settle(c, CHAIN_MAIN, nonce, CHAIN_CANCELLED);
}

static void winners_do_not_expire_because_of_other_payees(void **state)
{
	const struct chain_batch *list[LIMIT_EXECUTED_ACTIONS];
	struct test_chain c;
	const uint32_t number = decide_budget(&c, PROTOCOL_VERSION, 5, 3);
	const struct count_list winners =
		governance_election_progress(c.n.g, number)->winners;

	(void)state;
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_FAILED);
	expire(&c, 1);
	expire(&c, 2);
	assert_pays_only(&c, 3, winners.options[1]);
	assert_pays_only(&c, 4, winners.options[2]);
	/* Nobody was ahead of this attempt, so it is the winner's last. */
	expire(&c, 3);
	expire(&c, 4);
	assert_pays_only(&c, 5, winners.options[2]);
	assert_int_equal(governance_payouts(c.n.g, number, list), 3);
	c.restarts = false;
	chain_settle(&c, CHAIN_MAIN, 5, CHAIN_EXECUTED);
	assert_null(governance_batch(c.n.g, CHAIN_MAIN, 6));
	assert_int_equal(gov_see(&c.n, number)->state, STATE_EXECUTION_FAILED);

	/* The chain loses the two missed payments, and executes them. */
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_EXECUTED);
	assert_int_equal(governance_election_progress(c.n.g, number)
				 ->payouts[winners.options[0]],
			 PAYOUT_PAID);
	assert_int_equal(gov_see(&c.n, number)->state, STATE_EXECUTION_FAILED);
	chain_settle(&c, CHAIN_MAIN, 3, CHAIN_EXECUTED);
	assert_int_equal(gov_see(&c.n, number)->state, STATE_EXECUTED);
	chain_fini(&c);
}

static void a_replaced_payment_that_ran_counts_as_paid(void **state)
{
	struct test_chain c;
	const uint32_t number = decide_budget(&c, PROTOCOL_VERSION, 5, 3);
	const uint8_t second =
		governance_election_progress(c.n.g, number)->winners.options[1];

	(void)state;
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_FAILED);
	expire(&c, 1);
	chain_settle(&c, CHAIN_MAIN, 1, CHAIN_EXECUTED);
	assert_true(governance_batch(c.n.g, CHAIN_MAIN, 3)->cancelling);
	expire(&c, 3);
	assert_null(governance_batch(c.n.g, CHAIN_MAIN, 4));
	assert_int_equal(
		governance_election_progress(c.n.g, number)->payouts[second],
		PAYOUT_PAID);
	c.restarts = false;
	chain_fini(&c);
}

static void each_of_64_payments_has_the_full_gas(void **state)
{
	struct test_chain c;
	const uint32_t number = decide_budget(&c, PROTOCOL_VERSION, 30, 64);

	(void)state;
	assert_pays_only(&c, 63,
			 governance_election_progress(c.n.g, number)
				 ->winners.options[63]);
	chain_fini(&c);
}

/* An override would create the payments a second time. */
static void separate_payments_cannot_be_vetoed(void **state)
{
	struct council council = {
		.count = 1, .threshold = 1, .threshold_delayed = 1};
	struct test_chain c;
	const struct payload veto = {
		.kind = PAYLOAD_VETO,
		.veto = {decide_budget(&c, PROTOCOL_VERSION, 0, 2),
			 text_of("It harms")}};

	(void)state;
	test_key(&council.members[0], BOB);
	assert_int_equal(governance_set_council(c.n.g, &council, NULL), ERR_OK);
	assert_int_equal(gov_apply(&c.n, BOB, &veto, NULL), ERR_WRONG_STATE);
	chain_fini(&c);
}

TEST_SUITE(test_election_payments)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_winners_share_the_gas_of_one_chain_batch),
		cmocka_unit_test(a_failed_payment_does_not_stop_the_others),
		cmocka_unit_test(a_failed_payment_is_not_repeated),
		cmocka_unit_test(winners_do_not_expire_because_of_other_payees),
		cmocka_unit_test(a_replaced_payment_that_ran_counts_as_paid),
		cmocka_unit_test(each_of_64_payments_has_the_full_gas),
		cmocka_unit_test(separate_payments_cannot_be_vetoed),
	};

	if (crypto_init())
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
