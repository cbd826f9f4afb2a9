/* Bounds on the EVM transactions that free transactions cause: SPEC main-chain
 * 6 and 7. */
#include "tests/unit/support/mainchain_fixture.h"

#include "base/protocol.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define OK(call) assert_int_equal(call, ERR_OK)

static uint64_t batches(const struct test_chain *c)
{
	return governance_main_chain(c->n.g)->next_nonce;
}

/* A day with a checkpoint every minute, and optionally an outcome too. */
static uint32_t anchors_in_a_day(uint32_t protocol, bool with_outcomes)
{
	const struct hash digest = {{1}};
	struct governance_params params;
	struct test_chain c;

	gov_params(&params);
	params.value[PARAM_ANCHOR_CHECKPOINTS] = 30;
	params.value[PARAM_ANCHOR_MS] = 600 * MS_SECOND;
	params.value[PARAM_EPOCH_MS] = 60 * MS_SECOND;
	chain_init_open(&c, &params);
	chain_upgrade_to(&c, protocol);
	for (uint32_t minute = 0; minute < 24 * 60; minute++) {
		if (with_outcomes && minute % 2 == 0)
			OK(gov_cancel(&c.n, ALICE,
				      gov_submit(&c.n, ALICE, TYPE_STANDARD,
						 true, NULL),
				      ""));
		governance_note_checkpoint(c.n.g, c.n.height, &digest, &digest);
		gov_sleep(&c.n, 60 * MS_SECOND);
	}

	const uint32_t count = governance_anchor_count(c.n.g);

	chain_fini(&c);
	return count;
}

static void traffic_does_not_shorten_the_anchor_interval(void **state)
{
	(void)state;
	assert_int_equal(anchors_in_a_day(PROTOCOL_PACED_ANCHORS - 1, false),
			 48);
	assert_int_equal(anchors_in_a_day(PROTOCOL_PACED_ANCHORS, false), 5);
	assert_int_equal(anchors_in_a_day(PROTOCOL_PACED_ANCHORS, true), 144);
}

static void start_funded(struct test_chain *c, uint32_t protocol)
{
	chain_init_open(c, NULL);
	chain_upgrade_to(c, protocol);
	chain_deposit_of(c, NO_ACCOUNT, 1000 * TOKEN);
}

static void an_account_has_three_open_withdrawals(void **state)
{
	struct test_chain c;

	(void)state;
	start_funded(&c, PROTOCOL_WITHDRAWAL_ROUNDS - 1);
	for (int i = 0; i < 4; i++)
		OK(chain_withdraw(&c, ALICE, TOKEN));
	chain_upgrade(&c);
	assert_int_equal(chain_withdraw(&c, ALICE, TOKEN), ERR_TOO_MANY_OPEN);
	OK(chain_withdraw(&c, BOB, TOKEN));
	gov_sleep(&c.n, 2 * MS_DAY);
	assert_int_equal(chain_withdraw(&c, ALICE, TOKEN), ERR_TOO_MANY_OPEN);
	c.restarts = false;
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_EXECUTED);
	for (int i = 0; i < 3; i++)
		OK(chain_withdraw(&c, ALICE, TOKEN));
	assert_int_equal(chain_withdraw(&c, ALICE, TOKEN), ERR_TOO_MANY_OPEN);
	chain_fini(&c);
}

static bool is_leaving(const struct test_chain *c, uint32_t number)
{
	return governance_withdrawal(c->n.g, number)->state ==
	       WITHDRAWAL_LEAVING;
}

static void withdrawals_share_hourly_rounds(void **state)
{
	struct test_chain c;

	(void)state;
	start_funded(&c, PROTOCOL_WITHDRAWAL_ROUNDS - 1);
	for (uint32_t number = 1; number <= 40; number++)
		OK(chain_withdraw(&c, ALICE, number == 30 ? 9 * TOKEN : TOKEN));
	chain_upgrade(&c);
	gov_sleep(&c.n, 2 * MS_DAY);
	assert_int_equal(batches(&c), 1);
	/* Dust that is older does not delay a larger amount. */
	for (uint32_t number = 1; number <= 40; number++)
		assert_int_equal(is_leaving(&c, number),
				 number <= 15 || number == 30);

	const uint64_t next_ms = c.n.time_ms + MS_HOUR;

	chain_certify(&c, CHAIN_BATCH, 0);
	assert_int_equal(governance_next_deadline_ms(c.n.g), next_ms);
	gov_sleep(&c.n, next_ms - 1 - c.n.time_ms);
	assert_int_equal(batches(&c), 1);
	chain_restart(&c);
	gov_sleep(&c.n, 1);
	assert_int_equal(batches(&c), 2);

	/* Rounds do not pile up while nobody signs. */
	gov_sleep(&c.n, 5 * MS_HOUR);
	assert_int_equal(batches(&c), 2);
	assert_true(governance_next_deadline_ms(c.n.g) > c.n.time_ms);
	chain_certify(&c, CHAIN_BATCH, 1);
	gov_sleep(&c.n, 1);
	assert_int_equal(batches(&c), 3);
	assert_true(is_leaving(&c, 40));
	chain_fini(&c);
}

/* Deposits for an unusable key are refunded, and belong to no account. */
static void refunds_share_the_rounds(void **state)
{
	struct test_chain c;

	(void)state;
	start_funded(&c, PROTOCOL_VERSION);
	for (uint64_t number = 1; number <= 3; number++) {
		struct payload p = chain_seen(CHAIN_MAIN, SEEN_DEPOSIT, number);

		p.chain_report.account = (struct public_key){{[31] = 1}};
		p.chain_report.amount = 1;
		chain_agree(&c, &p);
		gov_sleep(&c.n, MS_SECOND);
	}
	gov_sleep(&c.n, governance_withdrawal(c.n.g, 1)->due_ms - c.n.time_ms);
	chain_certify(&c, CHAIN_BATCH, 0);
	gov_sleep(&c.n, MS_HOUR / 2);
	assert_int_equal(batches(&c), 1);
	gov_sleep(&c.n, MS_HOUR / 2);
	assert_int_equal(batches(&c), 2);
	assert_true(is_leaving(&c, 3));
	chain_fini(&c);
}

TEST_SUITE(test_mainchain_costs)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(traffic_does_not_shorten_the_anchor_interval),
		cmocka_unit_test(an_account_has_three_open_withdrawals),
		cmocka_unit_test(withdrawals_share_hourly_rounds),
		cmocka_unit_test(refunds_share_the_rounds),
	};

	if (crypto_init())
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
