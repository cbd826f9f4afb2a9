/* Tests of the rules that keep funds from being burnt or blocked: recipients,
 * calls, lost chain batches and lapsing validator sets. SPEC main-chain 5
 * and 9. */
#include "tests/unit/support/mainchain_fixture.h"

#include "base/protocol.h"
#include "governance/accounts/stake.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define OK(call) assert_int_equal(call, ERR_OK)

static const struct chain_state *main_chain(const struct test_chain *c)
{
	return governance_main_chain(c->n.g);
}

/* With an open main chain, under the latest protocol version. */
static void start(struct test_chain *c)
{
	chain_init_open(c, NULL);
	chain_upgrade(c);
}

static uint64_t stake_of(const struct test_chain *c, uint32_t account)
{
	return stake_held(governance_account(c->n.g, account));
}

/* Let stake mature, and withdrawals fall due. */
static void wait_for_maturity(struct test_chain *c)
{
	gov_sleep(&c->n, 2 * MS_DAY);
}

static void payments_that_would_be_lost_are_refused(void **state)
{
	/* Nobody, the vault, the parameters and the token that is paid. */
	static const uint8_t recipients[] = {0, 0x12, 0x13, 0x77};
	struct test_chain c;

	(void)state;
	for (size_t i = 0; i < sizeof(recipients); i++) {
		struct action pay = pay_on(CHAIN_MAIN, 1);

		pay.transfer.has_token = true;
		pay.transfer.token = test_address(0x77);
		pay.transfer.to = test_address(recipients[i]);
		chain_init_open(&c, NULL);
		governance_set_protocol(c.n.g, PROTOCOL_USABLE_RECIPIENTS - 1);
		OK(chain_propose(&c, TYPE_TREASURY, &pay, 1, NULL));
		chain_upgrade(&c);
		assert_int_equal(
			chain_propose(&c, TYPE_TREASURY, &pay, 1, NULL),
			ERR_UNUSABLE_RECIPIENT);
		chain_fini(&c);
	}
}

static void moving_the_gateway_s_tokens_needs_a_type_that_may_pay(void **state)
{
	struct action call = call_on(CHAIN_MAIN);
	uint32_t number;
	struct test_chain c;

	(void)state;
	call.call.data = text_of("\xa9\x05\x9c\xbb transfer");
	chain_init_open(&c, NULL);
	governance_set_protocol(c.n.g, PROTOCOL_ASSET_CALLS - 1);
	OK(chain_propose(&c, TYPE_TECHNICAL, &call, 1, &number));
	chain_upgrade(&c);
	assert_int_equal(chain_propose(&c, TYPE_TECHNICAL, &call, 1, NULL),
			 ERR_ACTION_NOT_ALLOWED);
	OK(chain_propose(&c, TYPE_TREASURY, &call, 1, NULL));
	gov_finish(&c.n, number);
	for (uint32_t i = ALICE; i <= DAVE; i++)
		OK(gov_vote(&c.n, i, number, CHOICE_FOR));
	gov_finish(&c.n, number);
	gov_finish(&c.n, number);
	assert_int_equal(gov_see(&c.n, number)->failure,
			 ERR_ACTION_NOT_ALLOWED);
	chain_fini(&c);
}

static void too_much_call_data_is_invalid_in_a_block(void **state)
{
	static const uint8_t data[LIMIT_CALL_BYTES];
	struct action calls[9];
	struct test_chain c;

	(void)state;
	for (size_t i = 0; i < 9; i++) {
		calls[i] = call_on(CHAIN_MAIN);
		calls[i].call.data =
			(struct bytes){data, i < 8 ? sizeof(data) : 1};
	}
	start(&c);
	OK(chain_propose(&c, TYPE_TECHNICAL, calls, 8, NULL));
	assert_int_equal(chain_propose(&c, TYPE_TECHNICAL, calls, 9, NULL),
			 ERR_TOO_LARGE);
	governance_set_protocol(c.n.g, PROTOCOL_CALL_DATA_LIMIT - 1);
	OK(chain_propose(&c, TYPE_TECHNICAL, calls, 9, NULL));
	chain_fini(&c);
}

static void
a_required_result_is_signed_as_the_highest_bit_of_the_gas(void **state)
{
	struct action action = call_on(CHAIN_MAIN);
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	struct chain_batch_data data = {
		.epoch = 1, .calls = calls, .call_count = 1};
	const struct chain_batch *b;
	struct hash domain, digest;
	uint8_t *memory;
	struct test_chain c;

	(void)state;
	action.call.require_true = true;
	chain_init_open(&c, NULL);
	governance_set_protocol(c.n.g, PROTOCOL_TRUE_RESULTS - 1);
	assert_int_equal(chain_propose(&c, TYPE_TECHNICAL, &action, 1, NULL),
			 ERR_MALFORMED);
	chain_upgrade(&c);
	chain_decide(&c, TYPE_TECHNICAL, &action, 1);
	b = governance_batch(c.n.g, CHAIN_MAIN, 0);
	assert_int_equal(governance_batch_calls(c.n.g, b, calls, &memory), 1);
	assert_true(calls[0].require_true);
	calls[0].require_true = false;
	calls[0].gas += UINT64_C(1) << 63;
	data.deadline_s = b->deadline_s;
	governance_chain_domain(c.n.g, &domain, CHAIN_MAIN, 1);
	chain_batch_digest(&digest, &domain, &data);
	assert_true(hash_equal(&digest, &b->signatures.digest));
	free(memory);
	chain_fini(&c);
}

/* The expected value is from `cast`. */
static void the_salt_is_the_last_field_of_the_domain(void **state)
{
	const struct evm_address gateway = test_address(0x33);
	struct hash salt, domain;

	(void)state;
	memset(&salt, 0x55, sizeof(salt));
	chain_domain_salted(&domain, 1, &gateway, &salt);
	assert_memory_equal(domain.b,
			    "\x5a\x3c\x44\x89\xe4\x19\xe3\xa2\x07\x63\xf2\x1b"
			    "\x2a\xb5\x53\xec"
			    "\x8f\x0e\xac\x66\x41\x70\x91\x94\x30\x77\xf4\x98"
			    "\xba\x4b\x1a\xbc",
			    HASH_BYTES);
}

/* The proposal's state in the first `leaves` of the outcome tree; 0: all. */
static uint8_t proven_state(const struct test_chain *c, uint32_t proposal,
			    uint32_t leaves)
{
	uint8_t payload[OUTCOME_PAYLOAD_BYTES_MAX];
	struct hash proof[OUTCOME_PROOF_MAX];
	uint32_t count;

	assert_true(governance_outcome_prove(c->n.g, proposal, leaves, payload,
					     proof, &count));
	return payload[3 * 32 - 1];
}

static void a_lost_payment_can_be_cancelled_after_its_deadline(void **state)
{
	const struct action pay = pay_on(CHAIN_MAIN, 1);
	enum chain_kind kind;
	struct hash digest;
	uint32_t number;
	struct test_chain c;

	(void)state;
	start(&c);
	number = chain_decide(&c, TYPE_TREASURY, &pay, 1);
	chain_certify(&c, CHAIN_BATCH, 0);
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_EXECUTED);
	assert_int_equal(chain_sign(&c, 0, CHAIN_MAIN, CHAIN_CANCEL, 0),
			 ERR_CHAIN_SETTLED);
	gov_sleep(&c.n, 15 * MS_DAY);
	governance_set_protocol(c.n.g, PROTOCOL_LOST_BATCHES - 1);
	assert_int_equal(chain_sign(&c, 0, CHAIN_MAIN, CHAIN_CANCEL, 0),
			 ERR_CHAIN_SETTLED);
	chain_upgrade(&c);
	assert_true(
		governance_batch_again(c.n.g, CHAIN_MAIN, 0, &kind, &digest));
	assert_int_equal(kind, CHAIN_CANCEL);

	/* A minority changes nothing, and cannot erase the others' signatures.
	 */
	for (uint32_t i = 0; i < 2; i++)
		OK(chain_sign_lost(&c, i, 0));
	assert_int_equal(chain_sign(&c, 3, CHAIN_MAIN, CHAIN_BATCH, 0),
			 ERR_CHAIN_SETTLED);
	assert_true(governance_batch(c.n.g, CHAIN_MAIN, 0)->certified);
	assert_int_equal(gov_see(&c.n, number)->state, STATE_EXECUTED);

	/* This signature may date from before the settlement. */
	assert_int_equal(chain_sign(&c, 2, CHAIN_MAIN, CHAIN_CANCEL, 0),
			 ERR_CHAIN_SETTLED);
	OK(chain_sign_lost(&c, 2, 0));
	assert_int_equal(
		governance_batch(c.n.g, CHAIN_MAIN, 0)->settled.outcome,
		CHAIN_LOST);
	assert_int_equal(gov_see(&c.n, number)->state, STATE_EXPIRED);
	assert_int_equal(gov_see(&c.n, number)->reason, REASON_NOT_CARRIED_OUT);
	assert_false(
		governance_batch_again(c.n.g, CHAIN_MAIN, 0, &kind, &digest));
	/* The proposal has two leaves, and the later one is proven. */
	assert_int_equal(proven_state(&c, number, 1), STATE_EXECUTED);
	assert_int_equal(proven_state(&c, number, 0), STATE_EXPIRED);
	chain_fini(&c);
}

static void a_signature_that_arrives_after_expiry_is_no_misconduct(void **state)
{
	const struct action pay = pay_on(CHAIN_MAIN, 1);
	enum chain_kind kind;
	struct hash digest;
	struct test_chain c;

	(void)state;
	start(&c);
	chain_decide(&c, TYPE_TREASURY, &pay, 1);
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_EXECUTED);
	chain_weigh(&c, 3, 2);
	chain_propose_blocks(&c, 4);
	chain_next_block(&c, false, 11 * 60 * MS_SECOND);
	chain_next_block(&c, false, 10);
	chain_next_block(&c, true, 10);
	assert_true(
		governance_batch_again(c.n.g, CHAIN_MAIN, 0, &kind, &digest));
	assert_int_equal(kind, CHAIN_BATCH);
	gov_sleep(&c.n, 15 * MS_DAY);
	assert_int_equal(chain_sign_as(&c, 0, CHAIN_MAIN, kind, 0, &digest),
			 ERR_WRONG_STATE);
	chain_fini(&c);
}

static void a_lost_release_returns_the_stake(void **state)
{
	struct test_chain c;

	(void)state;
	start(&c);
	chain_deposit_of(&c, ERIN, 100 * TOKEN);
	wait_for_maturity(&c);
	OK(chain_withdraw(&c, ERIN, 40 * TOKEN));
	wait_for_maturity(&c);
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_EXECUTED);
	gov_sleep(&c.n, 15 * MS_DAY);
	for (uint32_t i = 0; i < 3; i++)
		OK(chain_sign_lost(&c, i, 0));
	assert_int_equal(governance_withdrawal(c.n.g, 1)->state,
			 WITHDRAWAL_RETURNED);
	assert_int_equal(stake_of(&c, ERIN), 100 * TOKEN);
	assert_int_equal(governance_claim(c.n.g, ERIN), 100 * TOKEN);
	assert_int_equal(main_chain(&c)->vault, 100 * TOKEN);
	chain_fini(&c);
}

static void a_set_that_never_shows_life_lapses_without_a_rotation(void **state)
{
	struct public_key absent;
	struct test_chain c;

	(void)state;
	start(&c);
	test_key(&absent, 1003);
	chain_weigh(&c, 3, 10);
	chain_propose_blocks(&c, 3);
	assert_true(governance_next_awaits(c.n.g, &absent));
	assert_int_equal(governance_validators_wait(c.n.g), WAIT_SEEN);
	assert_null(governance_rotation(c.n.g, CHAIN_MAIN, 2));
	assert_null(governance_next_validators(c.n.g));

	chain_weigh(&c, 3, 0);
	chain_next_block(&c, false, 10 * 60 * MS_SECOND);
	chain_propose_blocks(&c, 3);
	assert_int_equal(governance_validators(c.n.g, 1)->count, 3);
	assert_int_equal(governance_next_until_ms(c.n.g), UINT64_MAX);
	for (uint32_t i = 0; i < 3; i++)
		OK(chain_sign_turn(&c, i, CHAIN_MAIN, 2));
	chain_next_block(&c, false, MS_DAY);
	chain_next_block(&c, true, 10);
	assert_int_equal(main_chain(&c)->epoch, 2);
	chain_fini(&c);
}

static void a_declaration_makes_the_next_set_ready(void **state)
{
	struct payload p = {PAYLOAD_DECLARE,
			    .declare.protocol = PROTOCOL_VERSION};
	struct public_key key;
	struct test_chain c;

	(void)state;
	start(&c);
	test_key(&key, 1003);
	p.declare.height = c.n.height;
	governance_note_checkpoint(c.n.g, c.n.height, &p.declare.checkpoint,
				   &p.declare.checkpoint);
	OK(chain_report(&c, 3, &p));
	chain_weigh(&c, 3, 10);
	chain_next_block(&c, false, 9 * 60 * MS_SECOND);
	assert_true(governance_next_awaits(c.n.g, &key));
	OK(chain_report(&c, 3, &p));
	assert_false(governance_next_awaits(c.n.g, &key));
	/* The signers get the full ten minutes. */
	chain_next_block(&c, false, 9 * 60 * MS_SECOND);
	chain_next_block(&c, false, 2 * 60 * MS_SECOND);
	assert_int_equal(governance_validators_wait(c.n.g), WAIT_CHAIN);
	chain_next_block(&c, false, 10);
	assert_non_null(governance_next_validators(c.n.g));
	chain_fini(&c);
}

TEST_SUITE(test_mainchain_safety)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(payments_that_would_be_lost_are_refused),
		cmocka_unit_test(
			moving_the_gateway_s_tokens_needs_a_type_that_may_pay),
		cmocka_unit_test(too_much_call_data_is_invalid_in_a_block),
		cmocka_unit_test(
			a_required_result_is_signed_as_the_highest_bit_of_the_gas),
		cmocka_unit_test(the_salt_is_the_last_field_of_the_domain),
		cmocka_unit_test(
			a_lost_payment_can_be_cancelled_after_its_deadline),
		cmocka_unit_test(a_lost_release_returns_the_stake),
		cmocka_unit_test(
			a_set_that_never_shows_life_lapses_without_a_rotation),
		cmocka_unit_test(a_declaration_makes_the_next_set_ready),
		cmocka_unit_test(
			a_signature_that_arrives_after_expiry_is_no_misconduct),
	};

	if (crypto_init())
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
