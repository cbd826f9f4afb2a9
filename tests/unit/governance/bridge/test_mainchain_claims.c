/* Tests of claims, corrections and lost deposits. SPEC main-chain 7. */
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

static uint64_t withdrawable(const struct test_chain *c, uint32_t account)
{
	return governance_withdrawable(c->n.g, account);
}

static enum err reconcile(struct test_chain *c, int64_t tokens)
{
	return chain_execute(
		c, (struct action){
			   ACTION_RECONCILE,
			   .reconcile = {CHAIN_MAIN, tokens * (int64_t)TOKEN}});
}

static struct payload loss_from(uint64_t number)
{
	return (struct payload){PAYLOAD_CHAIN_REPORT,
				.chain_report = {.chain = CHAIN_MAIN,
						 .kind = SEEN_LOST,
						 .number = number}};
}

static void unbacked_stake_cannot_take_a_deposit(void **state)
{
	struct test_chain c;

	(void)state;
	start(&c);
	chain_deposit_of(&c, ERIN, 100 * TOKEN);
	wait_for_maturity(&c);
	assert_int_equal(governance_unbacked(c.n.g), 74999 * TOKEN);
	assert_int_equal(chain_withdraw(&c, ALICE, TOKEN), ERR_STAKE_UNBACKED);
	chain_deposit_of(&c, NO_ACCOUNT, 30 * TOKEN);
	assert_int_equal(withdrawable(&c, ALICE), 30 * TOKEN);
	assert_int_equal(chain_withdraw(&c, ALICE, 30 * TOKEN + 1),
			 ERR_STAKE_UNBACKED);
	OK(chain_withdraw(&c, ALICE, 30 * TOKEN));
	OK(chain_withdraw(&c, ERIN, 100 * TOKEN));
	assert_int_equal(governance_claim(c.n.g, ERIN), 0);

	wait_for_maturity(&c);
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_CANCELLED);
	assert_int_equal(governance_claim(c.n.g, ERIN), 100 * TOKEN);
	assert_int_equal(governance_claim(c.n.g, ALICE), 0);
	chain_fini(&c);
}

static void all_stake_can_leave_a_funded_vault(void **state)
{
	struct test_chain c;

	(void)state;
	start(&c);
	chain_deposit_of(&c, ERIN, 100 * TOKEN);
	chain_deposit_of(&c, NO_ACCOUNT, governance_unbacked(c.n.g));
	wait_for_maturity(&c);
	assert_int_equal(governance_unbacked(c.n.g), 0);
	for (uint32_t i = ALICE; i <= ERIN; i++)
		if (stake_of(&c, i) > 0)
			OK(chain_withdraw(&c, i, stake_of(&c, i)));
	assert_int_equal(main_chain(&c)->leaving, main_chain(&c)->vault);
	chain_fini(&c);
}

static void a_claim_follows_the_stake_that_it_backs(void **state)
{
	struct payload p = {PAYLOAD_TRANSFER, .transfer.amount = 5059 * TOKEN};
	struct test_chain c;

	(void)state;
	start(&c);
	chain_deposit_of(&c, CAROL, 100 * TOKEN);
	test_key(&p.transfer.to, ERIN);
	OK(gov_apply(&c.n, CAROL, &p, NULL));
	chain_restart(&c);
	assert_int_equal(governance_claim(c.n.g, CAROL), 40 * TOKEN);
	assert_int_equal(governance_claim(c.n.g, ERIN), 60 * TOKEN);
	chain_fini(&c);
}

static void a_burnt_proposal_deposit_takes_its_claim_along(void **state)
{
	struct governance_params params;
	uint32_t number;
	struct test_chain c;

	(void)state;
	gov_params(&params);
	params.value[PARAM_PROPOSAL_DEPOSIT] = 500 * TOKEN;
	chain_init_open(&c, &params);
	chain_upgrade(&c);
	chain_deposit_of(&c, ERIN, 6000 * TOKEN);
	wait_for_maturity(&c);
	number = gov_open(&c.n, ERIN, TYPE_STANDARD);
	gov_finish(&c.n, number);
	chain_restart(&c);
	assert_int_equal(stake_of(&c, ERIN), 5500 * TOKEN);
	assert_int_equal(governance_claim(c.n.g, ERIN), 5500 * TOKEN);
	chain_fini(&c);
}

static void
the_upgrade_derives_claims_and_stops_an_unbacked_withdrawal(void **state)
{
	struct test_chain c;

	(void)state;
	chain_init_open(&c, NULL);
	governance_set_protocol(c.n.g, PROTOCOL_BACKED_STAKE - 1);
	chain_deposit_of(&c, ERIN, 100 * TOKEN);
	chain_deposit_of(&c, BOB, 5 * TOKEN);
	wait_for_maturity(&c);
	OK(chain_withdraw(&c, ERIN, 10 * TOKEN));
	wait_for_maturity(&c);
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_EXECUTED);
	OK(chain_withdraw(&c, ERIN, 20 * TOKEN));
	OK(chain_withdraw(&c, BOB, 60 * TOKEN));
	assert_int_equal(governance_claim(c.n.g, ERIN), 0);

	chain_upgrade(&c);
	assert_int_equal(governance_withdrawal(c.n.g, 2)->state,
			 WITHDRAWAL_WAITING);
	assert_int_equal(governance_withdrawal(c.n.g, 2)->claimed, 20 * TOKEN);
	assert_int_equal(governance_withdrawal(c.n.g, 3)->state,
			 WITHDRAWAL_RETURNED);
	assert_int_equal(stake_of(&c, BOB), 20005 * TOKEN);
	assert_int_equal(withdrawable(&c, ERIN), 70 * TOKEN);
	assert_int_equal(withdrawable(&c, BOB), 5 * TOKEN);
	chain_fini(&c);
}

static void depositors_share_a_theft_and_later_ones_do_not(void **state)
{
	const struct payload taken = {
		PAYLOAD_CHAIN_REPORT,
		.chain_report = {.chain = CHAIN_MAIN, .kind = SEEN_TAKEN}};
	struct payload theft = chain_seen(CHAIN_MAIN, SEEN_BATCH, 0);
	struct test_chain c;

	(void)state;
	start(&c);
	chain_deposit_of(&c, ERIN, 300 * TOKEN);
	chain_deposit_of(&c, BOB, 100 * TOKEN);
	theft.chain_report.amount = 200 * TOKEN;
	chain_agree(&c, &taken);
	chain_agree(&c, &theft);
	chain_deposit_of(&c, DAVE, 70 * TOKEN);
	wait_for_maturity(&c);
	assert_int_equal(withdrawable(&c, ERIN), 150 * TOKEN);
	assert_int_equal(withdrawable(&c, BOB), 50 * TOKEN);
	assert_int_equal(withdrawable(&c, DAVE), 70 * TOKEN);

	/* New funds go to the victims first. */
	chain_deposit_of(&c, NO_ACCOUNT, 210 * TOKEN);
	assert_int_equal(withdrawable(&c, ERIN), 300 * TOKEN);
	assert_int_equal(withdrawable(&c, ALICE), 10 * TOKEN);
	chain_fini(&c);
}

static void a_correction_is_absolute(void **state)
{
	const struct action other = {ACTION_RECONCILE,
				     .reconcile = {CHAIN_OTHER, 1}};
	const struct action voted = {ACTION_RECONCILE,
				     .reconcile = {CHAIN_MAIN, 5 * TOKEN}};
	struct test_chain c;

	(void)state;
	start(&c);
	chain_deposit_of(&c, ERIN, 100 * TOKEN);
	wait_for_maturity(&c);
	OK(reconcile(&c, -40));
	OK(reconcile(&c, -40));
	assert_int_equal(main_chain(&c)->vault, 60 * TOKEN);
	assert_int_equal(withdrawable(&c, ERIN), 60 * TOKEN);
	assert_int_equal(reconcile(&c, -101), ERR_VAULT_SHORT);
	assert_int_equal(chain_execute(&c, other), ERR_NO_MAIN_CHAIN);
	assert_int_equal(chain_propose(&c, TYPE_TREASURY, &voted, 1, NULL),
			 ERR_ACTION_NOT_ALLOWED);
	chain_decide(&c, TYPE_CONSTITUTIONAL, &voted, 1);
	assert_int_equal(main_chain(&c)->vault, 105 * TOKEN);
	assert_int_equal(withdrawable(&c, ERIN), 100 * TOKEN);
	chain_fini(&c);
}

static void a_deposit_after_a_rollback_is_credited(void **state)
{
	const struct payload first = loss_from(0), second = loss_from(1),
			     beyond = loss_from(2);
	struct test_chain c;

	(void)state;
	start(&c);
	chain_deposit_of(&c, BOB, 10 * TOKEN);
	chain_deposit_of(&c, ERIN, 100 * TOKEN);
	assert_int_equal(chain_report(&c, 0, &beyond), ERR_UNKNOWN_BATCH);
	OK(chain_report(&c, 0, &first));
	assert_true(
		governance_chain_reported(c.n.g, CHAIN_MAIN, SEEN_LOST, 0, 0));
	assert_false(
		governance_chain_reported(c.n.g, CHAIN_MAIN, SEEN_LOST, 1, 0));
	chain_agree(&c, &second);
	assert_int_equal(chain_report(&c, 3, &second), ERR_CHAIN_SETTLED);
	assert_true(governance_chain_deposit(c.n.g, 1)->lost);
	assert_int_equal(main_chain(&c)->vault, 10 * TOKEN);
	assert_int_equal(governance_claim(c.n.g, ERIN), 0);
	assert_int_equal(withdrawable(&c, BOB), 10 * TOKEN);
	assert_int_equal(chain_deposit_number(main_chain(&c), 1), 2);

	chain_deposit_of(&c, DAVE, 70 * TOKEN);
	assert_int_equal(stake_of(&c, DAVE), 70 * TOKEN);
	assert_int_equal(governance_chain_deposit(c.n.g, 2)->vault_sequence, 1);

	/* The lost deposit is mined again, lost again and mined once more. */
	for (int round = 0; round < 2; round++) {
		const struct payload again = loss_from(3);

		if (round > 0)
			chain_agree(&c, &again);
		chain_deposit_of(&c, ERIN, 100 * TOKEN);
		assert_int_equal(stake_of(&c, ERIN), 100 * TOKEN);
		assert_int_equal(governance_claim(c.n.g, ERIN), 100 * TOKEN);
		assert_int_equal(main_chain(&c)->vault, 180 * TOKEN);
		assert_int_equal(
			chain_deposit_sequence(main_chain(&c),
					       main_chain(&c)->next_deposit),
			3);
	}
	/* Nothing is lost now, so an equal deposit is a new one. */
	chain_deposit_of(&c, ERIN, 100 * TOKEN);
	assert_int_equal(stake_of(&c, ERIN), 200 * TOKEN);
	chain_agree(&c, &first);
	assert_int_equal(main_chain(&c)->vault, 0);
	assert_int_equal(chain_deposit_number(main_chain(&c), 0), 6);
	chain_fini(&c);
}

/* Alice has mature stake, so she can use a new claim immediately. */
static void a_withdrawal_against_a_lost_deposit_is_returned(void **state)
{
	const struct payload loss = loss_from(2);
	struct test_chain c;

	(void)state;
	start(&c);
	chain_deposit_of(&c, BOB, 100 * TOKEN);
	chain_deposit_of(&c, ALICE, 30 * TOKEN);
	chain_deposit_of(&c, ALICE, 100 * TOKEN);
	OK(chain_withdraw(&c, ALICE, 10 * TOKEN));
	OK(chain_withdraw(&c, ALICE, 110 * TOKEN));
	OK(chain_withdraw(&c, BOB, 40 * TOKEN));
	chain_agree(&c, &loss);
	for (uint32_t n = 1; n <= 3; n++)
		assert_int_equal(governance_withdrawal(c.n.g, n)->state,
				 n == 2 ? WITHDRAWAL_RETURNED
					: WITHDRAWAL_WAITING);
	assert_int_equal(withdrawable(&c, BOB), 60 * TOKEN);
	assert_int_equal(withdrawable(&c, ALICE), 20 * TOKEN);

	chain_deposit_of(&c, ALICE, 100 * TOKEN);
	assert_int_equal(withdrawable(&c, ALICE), 120 * TOKEN);
	assert_int_equal(stake_of(&c, ALICE), 50120 * TOKEN);
	chain_fini(&c);
}

/* Alice must be the only registrar. */
static void replace_key(struct test_chain *c, uint32_t account, uint8_t number)
{
	const uint8_t seed[SEED_BYTES] = {number};
	struct secret_key *secret = secret_key_from_seed(seed);
	const struct payload p = {
		PAYLOAD_REGISTER_ACT,
		.register_act = {
			REGISTER_REPLACE,
			.member = governance_account(c->n.g, account)->key,
			.key = *secret_key_public(secret)}};

	secret_key_free(&secret);
	OK(gov_apply(&c->n, ALICE, &p, NULL));
	chain_next_block(c, false, 30 * MS_DAY);
	assert_true(public_key_equal(&governance_account(c->n.g, account)->key,
				     &p.register_act.key));
}

/* The records of deposits name the key that the account had at the time. */
static void a_claim_survives_a_key_replacement(void **state)
{
	const struct payload loss = loss_from(1);
	struct public_key alice;
	const struct action appoint = {ACTION_REGISTRARS,
				       .registrars = {{&alice, 1}, 1}};
	struct test_chain c;

	(void)state;
	test_key(&alice, ALICE);
	chain_init_open(&c, NULL);
	governance_set_protocol(c.n.g, PROTOCOL_BACKED_STAKE - 1);
	OK(chain_execute(&c, appoint));
	chain_deposit_of(&c, ERIN, 100 * TOKEN);
	replace_key(&c, ERIN, 1);
	chain_upgrade(&c);
	assert_int_equal(withdrawable(&c, ERIN), 100 * TOKEN);

	chain_deposit_of(&c, ERIN, 20 * TOKEN);
	replace_key(&c, ERIN, 2);
	assert_int_equal(withdrawable(&c, ERIN), 120 * TOKEN);
	chain_agree(&c, &loss);
	assert_int_equal(governance_claim(c.n.g, ERIN), 100 * TOKEN);
	chain_deposit_of(&c, ERIN, 20 * TOKEN);
	assert_int_equal(governance_claim(c.n.g, ERIN), 120 * TOKEN);
	assert_int_equal(stake_of(&c, ERIN), 120 * TOKEN);
	assert_int_equal(withdrawable(&c, ALICE), 0);
	chain_fini(&c);
}

static struct public_key padded_address(void)
{
	struct public_key key = {{0}};

	memset(key.b + 12, 0x5a, EVM_ADDRESS_BYTES);
	return key;
}

static void a_lost_deposit_is_refunded_only_when_it_is_mined_again(void **state)
{
	struct payload deposit = chain_seen(CHAIN_MAIN, SEEN_DEPOSIT, 0);
	const struct payload loss = loss_from(0);
	uint32_t account;
	struct test_chain c;

	(void)state;
	start(&c);
	deposit.chain_report.account = padded_address();
	deposit.chain_report.amount = 500 * TOKEN;
	chain_agree(&c, &deposit);
	assert_false(governance_find_account(c.n.g, &account,
					     &deposit.chain_report.account));
	assert_int_equal(main_chain(&c)->leaving, 500 * TOKEN);
	chain_agree(&c, &loss);
	assert_int_equal(main_chain(&c)->leaving, 0);
	deposit.chain_report.number = 1;
	chain_agree(&c, &deposit);
	assert_int_equal(main_chain(&c)->leaving, 500 * TOKEN);
	assert_int_equal(main_chain(&c)->vault, 500 * TOKEN);
	chain_fini(&c);
}

static void stake_goes_only_to_keys_that_can_sign(void **state)
{
	struct payload p = {PAYLOAD_TRANSFER,
			    .transfer = {padded_address(), TOKEN}};
	struct test_chain c;

	(void)state;
	start(&c);
	assert_int_equal(gov_apply(&c.n, ALICE, &p, NULL),
			 ERR_UNUSABLE_RECIPIENT);
	/* No point has y = 2, and y = 1 is the neutral element. */
	for (uint8_t y = 1; y <= 2; y++) {
		p.transfer.to = (struct public_key){{y}};
		assert_int_equal(gov_apply(&c.n, ALICE, &p, NULL),
				 ERR_UNUSABLE_RECIPIENT);
	}
	for (uint8_t i = 0; i < 32; i++) {
		const uint8_t seed[SEED_BYTES] = {i};
		struct secret_key *key = secret_key_from_seed(seed);

		p.transfer.to = *secret_key_public(key);
		secret_key_free(&key);
		OK(gov_apply(&c.n, ALICE, &p, NULL));
	}
	governance_set_protocol(c.n.g, PROTOCOL_USABLE_RECIPIENTS - 1);
	p.transfer.to = padded_address();
	OK(gov_apply(&c.n, ALICE, &p, NULL));
	chain_fini(&c);
}

static void a_claim_that_is_missing_or_too_large_is_corrupt(void **state)
{
	static const uint8_t key[] = {RECORD_CLAIM, 0, 0, 0, BOB};
	struct map_record *record;
	struct test_chain c;

	(void)state;
	start(&c);
	chain_deposit_of(&c, BOB, 100);
	record = map_find(&c.disk, key, sizeof(key));
	assert_int_equal(record->size, 2);
	assert_memory_equal(record->value, "\x64\0", 2);
	record->value[0]++;
	assert_int_equal(map_try_load(&c.disk, c.n.g), ERR_DATA_DAMAGED);
	free(record->value);
	c.disk.count--;
	memmove(record, record + 1,
		(size_t)(c.disk.list + c.disk.count - record) *
			sizeof(*record));
	assert_int_equal(map_try_load(&c.disk, c.n.g), ERR_DATA_DAMAGED);
	chain_fini(&c);
}

TEST_SUITE(test_mainchain_claims)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(unbacked_stake_cannot_take_a_deposit),
		cmocka_unit_test(all_stake_can_leave_a_funded_vault),
		cmocka_unit_test(a_claim_follows_the_stake_that_it_backs),
		cmocka_unit_test(
			a_burnt_proposal_deposit_takes_its_claim_along),
		cmocka_unit_test(
			the_upgrade_derives_claims_and_stops_an_unbacked_withdrawal),
		cmocka_unit_test(
			depositors_share_a_theft_and_later_ones_do_not),
		cmocka_unit_test(a_correction_is_absolute),
		cmocka_unit_test(a_deposit_after_a_rollback_is_credited),
		cmocka_unit_test(
			a_lost_deposit_is_refunded_only_when_it_is_mined_again),
		cmocka_unit_test(stake_goes_only_to_keys_that_can_sign),
		cmocka_unit_test(
			a_claim_that_is_missing_or_too_large_is_corrupt),
		cmocka_unit_test(
			a_withdrawal_against_a_lost_deposit_is_returned),
		cmocka_unit_test(a_claim_survives_a_key_replacement),
	};

	if (crypto_init())
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
