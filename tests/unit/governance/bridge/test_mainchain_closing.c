/* Tests of closing and reopening a chain. SPEC main-chain 10. */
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

static enum err close_chain(struct test_chain *c, uint64_t chain, uint8_t to)
{
	return chain_execute(
		c, (struct action){ACTION_CLOSE_CHAIN,
				   .close_chain = {chain, test_address(to)}});
}

static const struct chain_batch *batch(const struct test_chain *c,
				       uint64_t nonce)
{
	return governance_batch(c->n.g, CHAIN_MAIN, nonce);
}

static struct payload attestation(uint64_t sequence, uint64_t total)
{
	return (struct payload){PAYLOAD_CHAIN_WORD,
				.chain_word = {CHAIN_MAIN, test_contracts(0x20),
					       true, sequence, total}};
}

/* Attest new contracts with a salted domain. */
static void reopen(struct test_chain *c, uint64_t sequence, uint64_t total)
{
	const struct payload p = attestation(sequence, total);

	for (uint32_t i = 0; !main_chain(c)->open; i++)
		OK(chain_report(c, i, &p));
}

static void checkpoint(struct test_chain *c)
{
	const struct hash digest = {{1}};

	governance_note_checkpoint(c->n.g, c->n.height, &digest, &digest);
	gov_sleep(&c->n, MS_HOUR);
}

static void the_vault_is_paid_out_last_and_claims_survive(void **state)
{
	const struct action pay = pay_on(CHAIN_MAIN, 1);
	const struct payload deposit = chain_seen(CHAIN_MAIN, SEEN_DEPOSIT, 2);
	const struct chain_withdrawal *last;
	struct test_chain c;

	(void)state;
	start(&c);
	chain_deposit_of(&c, ERIN, 100 * TOKEN);
	chain_decide(&c, TYPE_TREASURY, &pay, 1);
	OK(chain_withdraw(&c, ERIN, 30 * TOKEN));
	assert_int_equal(close_chain(&c, CHAIN_MAIN, 0x11),
			 ERR_UNUSABLE_RECIPIENT);
	OK(close_chain(&c, CHAIN_MAIN, 0x44));
	assert_true(main_chain(&c)->open && main_chain(&c)->closing);
	assert_int_equal(stake_of(&c, ERIN), 100 * TOKEN);
	assert_int_equal(close_chain(&c, CHAIN_MAIN, 0), ERR_CHAIN_CLOSED);
	assert_int_equal(chain_withdraw(&c, ERIN, TOKEN), ERR_CHAIN_CLOSED);
	assert_int_equal(chain_propose(&c, TYPE_TREASURY, &pay, 1, NULL),
			 ERR_CHAIN_CLOSED);
	chain_deposit_of(&c, DAVE, 20 * TOKEN);
	assert_int_equal(main_chain(&c)->next_nonce, 1);

	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_EXECUTED);
	last = governance_withdrawal(c.n.g, 2);
	assert_int_equal(last->amount, 120 * TOKEN);
	assert_int_equal(last->to.b[0], 0x44);
	chain_settle(&c, CHAIN_MAIN, 1, CHAIN_EXECUTED);
	chain_next_block(&c, false, 10);
	assert_true(main_chain(&c)->closed && !main_chain(&c)->open &&
		    !main_chain(&c)->closing);
	assert_int_equal(main_chain(&c)->epoch, 2);
	assert_int_equal(main_chain(&c)->first_nonce, 2);
	assert_int_equal(chain_report(&c, 0, &deposit), ERR_UNKNOWN_BATCH);

	reopen(&c, 0, 0);
	assert_int_equal(chain_deposit_number(main_chain(&c), 0), 2);
	chain_deposit_of(&c, BOB, 7 * TOKEN);
	wait_for_maturity(&c);
	assert_int_equal(governance_withdrawable(c.n.g, ERIN), 0);
	chain_deposit_of(&c, NO_ACCOUNT, 120 * TOKEN);
	assert_int_equal(governance_withdrawable(c.n.g, ERIN), 100 * TOKEN);
	assert_int_equal(governance_withdrawable(c.n.g, BOB), 7 * TOKEN);
	assert_int_equal(governance_withdrawable(c.n.g, ALICE), 0);
	chain_fini(&c);
}

static void a_deposit_that_misses_the_last_release_has_no_claim(void **state)
{
	struct test_chain c;

	(void)state;
	start(&c);
	chain_deposit_of(&c, ERIN, 100 * TOKEN);
	OK(close_chain(&c, CHAIN_MAIN, 0x44));
	chain_deposit_of(&c, DAVE, 100 * TOKEN);
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_EXECUTED);
	chain_next_block(&c, false, 10);
	reopen(&c, 0, 0);
	chain_deposit_of(&c, NO_ACCOUNT, 100 * TOKEN);
	wait_for_maturity(&c);
	assert_int_equal(stake_of(&c, DAVE), 100 * TOKEN);
	assert_int_equal(governance_withdrawable(c.n.g, DAVE), 0);
	assert_int_equal(governance_withdrawable(c.n.g, ERIN), 100 * TOKEN);
	chain_fini(&c);
}

static void the_chain_stays_open_if_the_vault_was_not_paid_out(void **state)
{
	struct test_chain c;

	(void)state;
	start(&c);
	chain_deposit_of(&c, ERIN, 100 * TOKEN);
	wait_for_maturity(&c);
	OK(close_chain(&c, CHAIN_MAIN, 0x44));
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_FAILED);
	chain_next_block(&c, false, 10);
	assert_true(main_chain(&c)->open && !main_chain(&c)->closing);
	OK(chain_withdraw(&c, ERIN, 100 * TOKEN));
	chain_fini(&c);
}

static void unsettled_batches_are_abandoned_and_never_repeated(void **state)
{
	const struct action pay = pay_on(CHAIN_MAIN, 1);
	uint64_t due_ms;
	uint32_t number;
	enum chain_kind kind;
	struct hash digest;
	struct test_chain c;

	(void)state;
	start(&c);
	chain_deposit_of(&c, ERIN, 100 * TOKEN);
	number = chain_decide(&c, TYPE_TREASURY, &pay, 1);
	for (int i = 0; i < 2; i++) {
		OK(chain_withdraw(&c, ERIN, 30 * TOKEN));
		wait_for_maturity(&c);
	}
	chain_certify(&c, CHAIN_BATCH, 1);
	OK(close_chain(&c, CHAIN_MAIN, 0));
	due_ms = batch(&c, 0)->deadline_s * MS_SECOND + 14 * MS_DAY;
	gov_block(&c.n, due_ms - 1);
	assert_int_equal(batch(&c, 0)->settled.outcome, CHAIN_PENDING);
	assert_int_equal(governance_next_deadline_ms(c.n.g), due_ms);
	gov_block(&c.n, due_ms);
	chain_next_block(&c, false, 10);
	assert_int_equal(batch(&c, 0)->settled.outcome, CHAIN_ABANDONED);
	assert_int_equal(gov_see(&c.n, number)->state, STATE_EXPIRED);
	assert_int_equal(gov_see(&c.n, number)->reason, REASON_ABANDONED);

	chain_next_block(&c, false, 10 * MS_DAY);
	assert_true(main_chain(&c)->closed);
	/* Only the certified release may have been paid. */
	assert_int_equal(stake_of(&c, ERIN), 100 * TOKEN);
	assert_int_equal(governance_claim(c.n.g, ERIN), 70 * TOKEN);
	reopen(&c, 0, 0);
	assert_false(
		governance_batch_again(c.n.g, CHAIN_MAIN, 0, &kind, &digest));
	chain_fini(&c);
}

static void a_proposal_that_falls_due_on_a_closed_chain_fails(void **state)
{
	const struct action pay = pay_on(CHAIN_MAIN, 1);
	uint32_t number;
	struct test_chain c;

	(void)state;
	start(&c);
	OK(chain_propose(&c, TYPE_TREASURY, &pay, 1, &number));
	OK(close_chain(&c, CHAIN_MAIN, 0));
	gov_finish(&c.n, number);
	for (uint32_t i = ALICE; i <= DAVE; i++)
		OK(gov_vote(&c.n, i, number, CHOICE_FOR));
	gov_finish(&c.n, number);
	gov_finish(&c.n, number);
	chain_restart(&c);
	assert_int_equal(gov_see(&c.n, number)->state, STATE_EXECUTION_FAILED);
	assert_int_equal(gov_see(&c.n, number)->failure, ERR_CHAIN_CLOSED);
	chain_fini(&c);
}

/* A validator's weight changes. The other chain is open and rotates. */
static void change_validators(struct test_chain *c, uint64_t weight)
{
	const uint64_t epoch = governance_chain(c->n.g, CHAIN_OTHER)->epoch + 1;

	chain_weigh(c, 3, weight);
	chain_propose_blocks(c, 4);
	for (uint32_t i = 0;
	     i < 4 &&
	     !governance_rotation(c->n.g, CHAIN_OTHER, epoch)->certified;
	     i++)
		OK(chain_sign_turn(c, i, CHAIN_OTHER, epoch));
	chain_next_block(c, false, 11 * 60 * MS_SECOND);
	chain_next_block(c, true, 10);
	assert_int_equal(governance_chain(c->n.g, CHAIN_OTHER)->epoch, epoch);
}

static void each_epoch_keeps_its_contracts_and_signers(void **state)
{
	const struct chain_contracts old = test_contracts(0x10),
				     fresh = test_contracts(0x20);
	const struct action pay = pay_on(CHAIN_MAIN, 1);
	struct chain_signer signers[LIMIT_VALIDATORS];
	struct hash domain, digest, first;
	struct payload seen;
	struct test_chain c;

	(void)state;
	start(&c);
	chain_open_now(&c, CHAIN_OTHER);
	chain_decide(&c, TYPE_TREASURY, &pay, 1);
	first = batch(&c, 0)->signatures.digest;
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_EXECUTED);
	checkpoint(&c);
	seen = chain_seen(CHAIN_MAIN, SEEN_ANCHOR,
			  governance_anchor_at(c.n.g, 0)->data.height);
	OK(close_chain(&c, CHAIN_MAIN, 0));
	assert_int_equal(governance_anchor_at(c.n.g, 0)->settled.outcome,
			 CHAIN_SKIPPED);
	change_validators(&c, 2);
	checkpoint(&c);
	assert_int_equal(governance_anchor_count(c.n.g), 1);
	assert_null(governance_rotation(c.n.g, CHAIN_MAIN, 2));
	for (uint64_t epoch = 1; epoch <= 2; epoch++) {
		assert_int_equal(governance_chain_signers(c.n.g, CHAIN_MAIN,
							  epoch, signers),
				 4);
		assert_int_equal(signers[3].member.weight, epoch);
	}

	reopen(&c, 9, 50 * TOKEN);
	assert_int_equal(main_chain(&c)->vault, 50 * TOKEN);
	assert_int_equal(chain_deposit_number(main_chain(&c), 9), 0);
	assert_int_equal(chain_report(&c, 0, &seen), ERR_UNKNOWN_BATCH);
	assert_int_equal(governance_anchor_at(c.n.g, 1)->data.epoch, 2);
	change_validators(&c, 1);
	assert_int_equal(main_chain(&c)->epoch, 3);
	chain_decide(&c, TYPE_TREASURY, &pay, 1);
	chain_domain_salted(&domain, CHAIN_MAIN, &fresh.gateway, &test_genesis);
	chain_cancel_digest(&digest, &domain, 3, 1);
	assert_true(hash_equal(&digest, &batch(&c, 1)->cancel.digest));
	chain_anchor_digest(&digest, &domain,
			    &governance_anchor_at(c.n.g, 1)->data);
	assert_true(hash_equal(
		&digest, &governance_anchor_at(c.n.g, 1)->signatures.digest));

	chain_domain(&domain, CHAIN_MAIN, &old.gateway);
	governance_chain_domain(c.n.g, &digest, CHAIN_MAIN, 1);
	assert_true(hash_equal(&digest, &domain));
	assert_true(governance_batch_is(c.n.g, batch(&c, 0), &first));
	assert_int_equal(governance_chain_epoch_at(c.n.g, CHAIN_MAIN,
						   batch(&c, 0)->made_height),
			 1);
	assert_int_equal(chain_sign(&c, 0, CHAIN_MAIN, CHAIN_CANCEL, 0),
			 ERR_CHAIN_SETTLED);
	chain_fini(&c);
}

static void closing_waits_for_a_rotation_that_was_created(void **state)
{
	struct test_chain c;

	(void)state;
	start(&c);
	chain_weigh(&c, 3, 2);
	chain_propose_blocks(&c, 4);
	OK(close_chain(&c, CHAIN_MAIN, 0));
	chain_next_block(&c, false, 11 * 60 * MS_SECOND);
	chain_next_block(&c, false, 10);
	assert_true(main_chain(&c)->closing);
	chain_next_block(&c, true, 10);
	assert_true(main_chain(&c)->closed);
	assert_int_equal(main_chain(&c)->epoch, 3);

	/* With no open chain, the validators change without a rotation. */
	chain_weigh(&c, 3, 3);
	chain_next_block(&c, false, 10);
	chain_next_block(&c, true, 10);
	chain_next_block(&c, false, 10);
	assert_int_equal(governance_running_epoch(c.n.g), 2);
	assert_int_equal(main_chain(&c)->epoch, 3);
	chain_fini(&c);
}

static void attestations_must_agree_on_the_binding(void **state)
{
	const struct payload one = attestation(1, 5), other = attestation(1, 6);
	struct test_chain c;

	(void)state;
	start(&c);
	OK(close_chain(&c, CHAIN_MAIN, 0));
	OK(chain_report(&c, 3, &other));
	for (uint32_t i = 0; i < 2; i++)
		OK(chain_report(&c, i, &one));
	assert_false(main_chain(&c)->open);
	assert_int_equal(
		governance_chain_attestation(c.n.g, CHAIN_MAIN, 3)->first_total,
		6);
	OK(chain_report(&c, 3, &one));
	assert_true(main_chain(&c)->open && main_chain(&c)->salted);
	assert_int_equal(payload_since(&one), PROTOCOL_BOUND_GATEWAYS);
	chain_fini(&c);
}

TEST_SUITE(test_mainchain_closing)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_vault_is_paid_out_last_and_claims_survive),
		cmocka_unit_test(
			the_chain_stays_open_if_the_vault_was_not_paid_out),
		cmocka_unit_test(
			unsettled_batches_are_abandoned_and_never_repeated),
		cmocka_unit_test(
			a_proposal_that_falls_due_on_a_closed_chain_fails),
		cmocka_unit_test(each_epoch_keeps_its_contracts_and_signers),
		cmocka_unit_test(closing_waits_for_a_rotation_that_was_created),
		cmocka_unit_test(attestations_must_agree_on_the_binding),
		cmocka_unit_test(
			a_deposit_that_misses_the_last_release_has_no_claim),
	};

	if (crypto_init())
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
