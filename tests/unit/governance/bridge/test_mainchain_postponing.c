/* Chain batches that outlast a freeze, and failures that the chain has lost:
 * SPEC main-chain 5 and 9. */
#include "tests/unit/support/mainchain_fixture.h"

#include "base/protocol.h"
#include "crypto/evm_word.h"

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

static const struct chain_batch *batch(const struct test_chain *c,
				       uint64_t nonce)
{
	return governance_batch(c->n.g, CHAIN_MAIN, nonce);
}

static struct payload frozen(uint64_t nonce)
{
	return (struct payload){.kind = PAYLOAD_CHAIN_REPORT,
				.chain_report = {.chain = CHAIN_MAIN,
						 .kind = SEEN_FROZEN,
						 .number = nonce}};
}

static void postpone(struct test_chain *c, uint64_t nonce)
{
	const struct payload p = frozen(nonce);

	chain_agree(c, &p);
}

static void cancel(struct test_chain *c, uint64_t nonce)
{
	chain_certify(c, CHAIN_CANCEL, nonce);
	chain_settle(c, CHAIN_MAIN, nonce, CHAIN_CANCELLED);
}

static uint32_t decide_payment(struct test_chain *c)
{
	const struct action pay = pay_on(CHAIN_MAIN, 1);

	return chain_decide(c, TYPE_TREASURY, &pay, 1);
}

static uint32_t start(struct test_chain *c, uint32_t protocol)
{
	struct governance_params params;

	gov_params(&params);
	params.value[PARAM_EXECUTION_WINDOW] = 365 * MS_DAY;
	chain_init_open(c, &params);
	chain_upgrade_to(c, protocol);
	return decide_payment(c);
}

static void a_postponed_decision_outlasts_its_deadline(void **state)
{
	const struct payload p = frozen(0);
	struct test_chain c;
	const uint32_t number = start(&c, PROTOCOL_VERSION);

	(void)state;
	assert_int_equal(payload_since(&p), PROTOCOL_POSTPONED_BATCHES);
	OK(chain_report(&c, 0, &p));
	OK(chain_report(&c, 1, &p));
	assert_false(batch(&c, 0)->cancelling);
	assert_true(governance_chain_reported(c.n.g, CHAIN_MAIN, SEEN_FROZEN, 0,
					      0));
	assert_false(
		governance_chain_reported(c.n.g, CHAIN_MAIN, SEEN_BATCH, 0, 0));
	OK(chain_report(&c, 2, &p));
	assert_true(batch(&c, 0)->cancelling);
	assert_int_equal(chain_report(&c, 3, &p), ERR_CHAIN_SETTLED);
	gov_sleep(&c.n, 400 * MS_DAY);
	cancel(&c, 0);
	assert_int_equal(gov_see(&c.n, number)->state, STATE_QUEUED);
	assert_ptr_equal(governance_batch_of(c.n.g, number), batch(&c, 1));
	assert_true(batch(&c, 1)->deadline_s * MS_SECOND > c.n.time_ms);
	/* The replacement is an ordinary chain batch. */
	cancel(&c, 1);
	assert_int_equal(gov_see(&c.n, number)->state, STATE_EXPIRED);
	assert_int_equal(batches(&c), 2);
	chain_fini(&c);
}

static void a_postponed_batch_that_ran_is_not_replaced(void **state)
{
	struct test_chain c;
	const uint32_t number = start(&c, PROTOCOL_VERSION);

	(void)state;
	chain_certify(&c, CHAIN_BATCH, 0);
	postpone(&c, 0);
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_EXECUTED);
	assert_int_equal(gov_see(&c.n, number)->state, STATE_EXECUTED);
	assert_int_equal(batches(&c), 1);
	chain_fini(&c);
}

static void only_a_request_for_guards_overtakes(void **state)
{
	struct action request = call_on(CHAIN_MAIN);
	uint8_t data[ABI_SELECTOR_BYTES];
	uint32_t numbers[3];
	struct test_chain c;
	struct writer w;

	(void)state;
	numbers[0] = start(&c, PROTOCOL_VERSION);
	writer_init(&w, data, sizeof(data));
	abi_write_selector(&w, "replaceGuards(address[],uint8)");
	request.call.target = governance_main_chain(c.n.g)->contracts.gateway;
	request.call.data = (struct bytes){data, sizeof(data)};
	numbers[1] = decide_payment(&c);
	chain_decide(&c, TYPE_CONSTITUTIONAL, &request, 1);
	postpone(&c, 0);
	numbers[2] = decide_payment(&c);
	for (uint64_t nonce = 0; nonce < 4; nonce++) {
		assert_int_equal(batch(&c, nonce)->postponed, nonce != 2);
		if (nonce != 2)
			cancel(&c, nonce);
	}
	for (uint32_t i = 0; i < 3; i++) {
		assert_int_equal(batch(&c, 4 + i)->proposal, numbers[i]);
		assert_false(batch(&c, 4 + i)->postponed);
	}
	chain_fini(&c);
}

static void postponed_withdrawals_join_the_next_round(void **state)
{
	struct test_chain c;

	(void)state;
	chain_init_open(&c, NULL);
	chain_upgrade(&c);
	chain_deposit_of(&c, NO_ACCOUNT, 10 * TOKEN);
	OK(chain_withdraw(&c, ALICE, TOKEN));
	gov_sleep(&c.n, 2 * MS_DAY);
	postpone(&c, 0);
	cancel(&c, 0);
	assert_int_equal(governance_withdrawal(c.n.g, 1)->state,
			 WITHDRAWAL_WAITING);
	gov_sleep(&c.n, MS_HOUR);
	chain_settle(&c, CHAIN_MAIN, 1, CHAIN_EXECUTED);
	assert_int_equal(governance_main_chain(c.n.g)->vault, 9 * TOKEN);
	chain_fini(&c);
}

/* Validators defer its outcome for days if any of them has signed it. */
static void a_postponed_round_does_not_block_the_next(void **state)
{
	struct test_chain c;

	(void)state;
	chain_init_open(&c, NULL);
	chain_upgrade(&c);
	chain_deposit_of(&c, NO_ACCOUNT, 10 * TOKEN);
	OK(chain_withdraw(&c, ALICE, TOKEN));
	gov_sleep(&c.n, 2 * MS_DAY);
	OK(chain_sign(&c, 0, CHAIN_MAIN, CHAIN_BATCH, 0));
	OK(chain_withdraw(&c, ALICE, TOKEN));
	postpone(&c, 0);
	gov_sleep(&c.n, 2 * MS_DAY);
	assert_int_equal(batches(&c), 1);
	chain_certify(&c, CHAIN_CANCEL, 0);
	gov_sleep(&c.n, MS_HOUR);
	assert_int_equal(batches(&c), 2);
	chain_fini(&c);
}

static void a_lost_failure_is_cancelled_instead_of_resent(void **state)
{
	struct test_chain c;

	(void)state;
	start(&c, PROTOCOL_LOST_FAILURES - 1);
	chain_certify(&c, CHAIN_BATCH, 0);
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_FAILED);
	assert_int_equal(governance_batch_resend_kind(c.n.g, batch(&c, 0)),
			 CHAIN_BATCH);
	assert_int_equal(chain_sign(&c, 0, CHAIN_MAIN, CHAIN_CANCEL, 0),
			 ERR_CHAIN_SETTLED);
	chain_upgrade(&c);
	assert_int_equal(governance_batch_resend_kind(c.n.g, batch(&c, 0)),
			 CHAIN_CANCEL);
	chain_certify(&c, CHAIN_CANCEL, 0);
	assert_true(batch(&c, 0)->cancel_certified && batch(&c, 0)->certified);
	assert_int_equal(batch(&c, 0)->settled.outcome, CHAIN_FAILED);
	chain_fini(&c);
}

static void an_execution_corrects_a_lost_outcome(void **state)
{
	struct payload executed = chain_seen(CHAIN_MAIN, SEEN_BATCH, 0);

	(void)state;
	executed.chain_report.outcome = CHAIN_EXECUTED;
	for (enum chain_outcome lost = CHAIN_FAILED; lost <= CHAIN_CANCELLED;
	     lost++) {
		struct test_chain c;
		const uint32_t number = start(&c, PROTOCOL_LOST_FAILURES - 1);

		chain_settle(&c, CHAIN_MAIN, 0, lost);
		assert_int_equal(chain_report(&c, 0, &executed),
				 ERR_CHAIN_SETTLED);
		chain_upgrade(&c);
		chain_settle(&c, CHAIN_MAIN, 0, CHAIN_EXECUTED);
		assert_int_equal(gov_see(&c.n, number)->state, STATE_EXECUTED);
		assert_int_equal(gov_see(&c.n, number)->failure, ERR_OK);
		assert_int_equal(chain_report(&c, 3, &executed),
				 ERR_CHAIN_SETTLED);
		chain_fini(&c);
	}
}

/* The gateway has cancelled the first chain batch without a certificate of the
 * state, and it has been replaced. */
static uint32_t start_replaced(struct test_chain *c)
{
	const uint32_t number = start(c, PROTOCOL_VERSION);

	chain_certify(c, CHAIN_BATCH, 0);
	postpone(c, 0);
	chain_settle(c, CHAIN_MAIN, 0, CHAIN_CANCELLED);
	assert_false(governance_batch_is_replacement(c->n.g, batch(c, 0)));
	assert_true(governance_batch_is_replacement(c->n.g, batch(c, 1)));
	assert_false(governance_batch_is_duplicate(c->n.g, batch(c, 1)));
	return number;
}

static void a_late_execution_cancels_the_replacement(void **state)
{
	struct test_chain c;
	const uint32_t number = start_replaced(&c);

	(void)state;
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_EXECUTED);
	assert_true(governance_batch_is_duplicate(c.n.g, batch(&c, 1)));
	assert_int_not_equal(chain_sign(&c, 0, CHAIN_MAIN, CHAIN_BATCH, 1),
			     ERR_OK);
	/* A freeze must not cause a third attempt. */
	postpone(&c, 1);
	cancel(&c, 1);
	assert_int_equal(batches(&c), 2);
	assert_int_equal(gov_see(&c.n, number)->state, STATE_EXECUTED);
	chain_fini(&c);
}

static void a_lost_duplicate_is_cancelled_instead_of_resent(void **state)
{
	struct test_chain c;
	const uint32_t number = start_replaced(&c);

	(void)state;
	chain_certify(&c, CHAIN_BATCH, 1);
	chain_settle(&c, CHAIN_MAIN, 1, CHAIN_EXECUTED);
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_EXECUTED);
	assert_int_equal(governance_batch_resend_kind(c.n.g, batch(&c, 1)),
			 CHAIN_CANCEL);
	for (uint32_t seat = 0; seat < 3; seat++)
		OK(chain_sign_lost(&c, seat, 1));
	assert_int_equal(batch(&c, 1)->settled.outcome, CHAIN_LOST);
	assert_int_equal(gov_see(&c.n, number)->state, STATE_EXECUTED);
	/* An outsider relays it before its cancellation arrives. */
	chain_settle(&c, CHAIN_MAIN, 1, CHAIN_EXECUTED);
	assert_int_equal(batch(&c, 1)->settled.outcome, CHAIN_EXECUTED);
	chain_fini(&c);
}

static void only_a_payment_is_replaced_after_a_later_decision(void **state)
{
	const struct action call = call_on(CHAIN_MAIN);
	struct test_chain c;
	const uint32_t payment = start(&c, PROTOCOL_VERSION);
	const uint32_t setting = chain_decide(&c, TYPE_TECHNICAL, &call, 1);

	(void)state;
	decide_payment(&c);
	assert_false(governance_batch_is_overtaken(c.n.g, batch(&c, 1)));
	postpone(&c, 0);
	chain_settle(&c, CHAIN_MAIN, 2, CHAIN_EXECUTED);
	cancel(&c, 0);
	cancel(&c, 1);
	assert_int_equal(gov_see(&c.n, payment)->state, STATE_QUEUED);
	assert_int_equal(gov_see(&c.n, setting)->state, STATE_EXPIRED);
	assert_int_equal(batches(&c), 4);
	chain_fini(&c);
}

TEST_SUITE(test_mainchain_postponing)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_postponed_decision_outlasts_its_deadline),
		cmocka_unit_test(a_late_execution_cancels_the_replacement),
		cmocka_unit_test(
			a_lost_duplicate_is_cancelled_instead_of_resent),
		cmocka_unit_test(
			only_a_payment_is_replaced_after_a_later_decision),
		cmocka_unit_test(a_postponed_batch_that_ran_is_not_replaced),
		cmocka_unit_test(only_a_request_for_guards_overtakes),
		cmocka_unit_test(postponed_withdrawals_join_the_next_round),
		cmocka_unit_test(a_postponed_round_does_not_block_the_next),
		cmocka_unit_test(a_lost_failure_is_cancelled_instead_of_resent),
		cmocka_unit_test(an_execution_corrects_a_lost_outcome),
	};

	if (crypto_init())
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
