/* Tests of the stake that was released in lost blocks. SPEC authority 4.1. */
#include "tests/unit/support/mainchain_fixture.h"

#include "base/protocol.h"
#include "crypto/evm_word.h"
#include "governance/accounts/stake.h"
#include "governance/bridge/lost_nonces.h"
#include "governance/bridge/stake_release.h"
#include "governance/internal.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdlib.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

static void start(struct test_chain *c, uint32_t protocol)
{
	struct governance_params params;

	gov_params(&params);
	params.value[PARAM_PROPOSAL_DEPOSIT] = 10 * TOKEN;
	chain_init_open(c, &params);
	governance_set_protocol(c->n.g, protocol);
	governance_note_block(c->n.g, 0, 0);
	gov_sleep(&c->n, 10);
	c->blocks = c->restarts = true;
}

static const struct chain_batch *batch(const struct test_chain *c,
				       uint64_t nonce)
{
	return governance_batch(c->n.g, CHAIN_MAIN, nonce);
}

static void restore(struct test_chain *c, uint64_t gap_ms)
{
	gap_begin(c->n.g,
		  (struct history_gap){c->n.time_ms, c->n.time_ms + gap_ms});
	gov_sleep(&c->n, gap_ms);
}

static void take(struct test_chain *c, uint64_t nonce)
{
	const struct payload p = {.kind = PAYLOAD_CHAIN_REPORT,
				  .chain_report = {.chain = CHAIN_MAIN,
						   .kind = SEEN_TAKEN,
						   .number = nonce}};

	chain_agree(c, &p);
}

/* The report that a nonce released Bob's stake to that test address. It is
 * valid until the next call. */
static const struct payload *released(const struct test_chain *c,
				      uint64_t nonce, uint8_t recipient,
				      uint64_t amount)
{
	static uint8_t list[RELEASE_BYTES];
	static struct payload p;
	const struct stake_release release = {
		test_address(recipient), amount,
		*governance_key_at(c->n.g, BOB, 0)};
	struct writer w;

	writer_init(&w, list, sizeof(list));
	releases_add(&w, &release);
	p = chain_seen(CHAIN_MAIN, SEEN_BATCH, nonce);
	p.chain_report.releases = (struct bytes){list, w.size};
	p.chain_report.amount = amount;
	return &p;
}

static void a_lost_release_settles_only_its_own_withdrawal(void **state)
{
	struct test_chain c;

	(void)state;
	start(&c, PROTOCOL_HISTORY_GAPS - 1);
	assert_int_equal(chain_report(&c, 0, released(&c, 1, 0x55, 2 * TOKEN)),
			 ERR_MALFORMED);
	governance_set_protocol(c.n.g, PROTOCOL_HISTORY_GAPS);
	chain_deposit_of(&c, BOB, 9 * TOKEN);
	assert_int_equal(chain_withdraw(&c, BOB, TOKEN), ERR_OK);
	assert_int_equal(chain_withdraw(&c, BOB, 2 * TOKEN), ERR_OK);
	restore(&c, 10);
	take(&c, 0);
	take(&c, 1);
	chain_agree(&c, released(&c, 0, 0x56, 2 * TOKEN));
	gov_sleep(&c.n, 2 * MS_DAY);
	assert_null(batch(&c, 2));
	assert_int_equal(governance_main_chain(c.n.g)->vault, 9 * TOKEN);
	chain_agree(&c, released(&c, 1, 0x55, 2 * TOKEN));
	gov_sleep(&c.n, 10);
	assert_int_equal(governance_main_chain(c.n.g)->vault, 7 * TOKEN);
	assert_int_equal(governance_withdrawal(c.n.g, 1)->state,
			 WITHDRAWAL_LEAVING);
	assert_int_equal(governance_withdrawal(c.n.g, 2)->state,
			 WITHDRAWAL_RELEASED);
	assert_true(nonce_may_be_lost(c.n.g, CHAIN_MAIN, 3));
	chain_settle(&c, CHAIN_MAIN, 2, CHAIN_EXECUTED);
	assert_false(nonce_may_be_lost(c.n.g, CHAIN_MAIN, 3));
	chain_fini(&c);
}

static void a_lost_release_needs_a_quorum_for_one_list(void **state)
{
	struct test_chain c;

	(void)state;
	start(&c, PROTOCOL_HISTORY_GAPS);
	chain_deposit_of(&c, BOB, 9 * TOKEN);
	assert_int_equal(chain_withdraw(&c, BOB, 2 * TOKEN), ERR_OK);
	restore(&c, 10);
	take(&c, 0);
	assert_int_equal(chain_report(&c, 0, released(&c, 0, 0x55, 2 * TOKEN)),
			 ERR_OK);
	assert_int_equal(chain_report(&c, 1, released(&c, 0, 0x55, 2 * TOKEN)),
			 ERR_OK);
	assert_int_equal(chain_report(&c, 2, released(&c, 0, 0x56, 2 * TOKEN)),
			 ERR_OK);
	/* Neither a second restore nor the due time starts a round. */
	restore(&c, 10);
	gov_sleep(&c.n, 2 * MS_DAY);
	assert_int_equal(batch(&c, 0)->settled.outcome, CHAIN_PENDING);
	assert_null(batch(&c, 1));
	assert_int_equal(chain_report(&c, 3, released(&c, 0, 0x55, 2 * TOKEN)),
			 ERR_OK);
	assert_int_equal(chain_report(&c, 2, released(&c, 0, 0x55, 2 * TOKEN)),
			 ERR_CHAIN_SETTLED);
	assert_int_equal(governance_withdrawal(c.n.g, 1)->state,
			 WITHDRAWAL_RELEASED);
	assert_int_equal(governance_main_chain(c.n.g)->vault, 7 * TOKEN);
	chain_fini(&c);
}

static void a_delayed_decision_blocks_no_withdrawal(void **state)
{
	const struct action payment = pay_on(CHAIN_MAIN, 1);
	struct payload delayed = {
		.kind = PAYLOAD_CHAIN_REPORT,
		.chain_report = {.chain = CHAIN_MAIN, .kind = SEEN_DELAYED}};
	struct test_chain c;

	(void)state;
	start(&c, PROTOCOL_DELAY_REPORTS - 1);
	chain_deposit_of(&c, BOB, 9 * TOKEN);
	chain_decide(&c, TYPE_TREASURY, &payment, 1);
	assert_int_equal(chain_withdraw(&c, BOB, TOKEN), ERR_OK);
	restore(&c, 10);
	assert_int_equal(chain_report(&c, 0, &delayed), ERR_MALFORMED);
	governance_set_protocol(c.n.g, PROTOCOL_DELAY_REPORTS);
	assert_int_equal(chain_report(&c, 0, &delayed), ERR_OK);
	assert_int_equal(chain_report(&c, 1, &delayed), ERR_OK);
	assert_int_equal(chain_report(&c, 1, &delayed), ERR_CHAIN_SETTLED);
	gov_sleep(&c.n, 2 * MS_DAY);
	assert_null(batch(&c, 1));

	/* A later nonce can still hide a release. */
	take(&c, 1);
	assert_int_equal(chain_report(&c, 2, &delayed), ERR_OK);
	delayed.chain_report.number = 1;
	assert_int_equal(chain_report(&c, 0, &delayed), ERR_CHAIN_SETTLED);
	gov_sleep(&c.n, 10);
	assert_null(batch(&c, 2));
	chain_settle(&c, CHAIN_MAIN, 1, CHAIN_CANCELLED);
	gov_sleep(&c.n, 10);
	assert_int_equal(governance_withdrawal(c.n.g, 1)->state,
			 WITHDRAWAL_LEAVING);
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_EXECUTED);
	chain_restart(&c);
	chain_fini(&c);
}

/* Queue refunds of 1 to 20 tokens. The last is due an hour after the others. */
static void queue_refunds(struct test_chain *c)
{
	start(c, PROTOCOL_HISTORY_GAPS);
	for (uint32_t i = 0; i < 20; i++) {
		struct payload p = chain_seen(CHAIN_MAIN, SEEN_DEPOSIT, i);

		p.chain_report.account = (struct public_key){.b[31] = 1};
		p.chain_report.amount = (i + 1) * TOKEN;
		if (i == 19)
			gov_sleep(&c->n, MS_HOUR);
		chain_agree(c, &p);
	}
}

static void a_lost_round_matches_although_it_skips_withdrawals(void **state)
{
	struct payload p = chain_seen(CHAIN_MAIN, SEEN_BATCH, 0);
	uint8_t list[RELEASES_BYTES_MAX];
	struct writer w;
	bool is_paid[21] = {false};
	struct test_chain c;

	(void)state;
	queue_refunds(&c);
	gov_sleep(&c.n, MS_DAY - MS_HOUR / 2);
	writer_init(&w, list, sizeof(list));
	for (uint32_t n = 1; n <= 20; n++) {
		const struct chain_withdrawal *x =
			governance_withdrawal(c.n.g, n);

		is_paid[n] = x->state == WITHDRAWAL_LEAVING;
		if (!is_paid[n])
			continue;
		releases_add(&w, &(struct stake_release){.to = x->to,
							 .amount = x->amount});
		p.chain_report.amount += x->amount;
	}
	assert_true(is_paid[8] && !is_paid[9] && is_paid[19] && !is_paid[20]);
	p.chain_report.releases = (struct bytes){list, w.size};
	chain_fini(&c);

	queue_refunds(&c);
	restore(&c, 10);
	take(&c, 0);
	chain_agree(&c, &p);
	for (uint32_t n = 1; n <= 20; n++)
		assert_int_equal(governance_withdrawal(c.n.g, n)->state,
				 is_paid[n] ? WITHDRAWAL_RELEASED
					    : WITHDRAWAL_WAITING);
	assert_int_equal(governance_main_chain(c.n.g)->vault,
			 (9 + 10 + 11 + 20) * TOKEN);
	chain_fini(&c);
}

static void settle_as_taken(struct test_chain *c, uint64_t nonce)
{
	struct payload p = chain_seen(CHAIN_MAIN, SEEN_BATCH, nonce);
	uint8_t reason[4 + HASH_BYTES] = {0};
	struct writer w;

	writer_init(&w, reason, sizeof(reason));
	abi_write_selector(&w, "NonceTaken(bytes32)");
	p.chain_report.outcome = CHAIN_FAILED;
	p.chain_report.reason = (struct bytes){reason, sizeof(reason)};
	chain_agree(c, &p);
}

static void a_closing_chain_returns_no_paid_withdrawal(void **state)
{
	const struct action close = {ACTION_CLOSE_CHAIN,
				     .close_chain.chain = CHAIN_MAIN};
	struct test_chain c;

	(void)state;
	for (int is_reported = 0; is_reported < 2; is_reported++) {
		start(&c, PROTOCOL_HISTORY_GAPS);
		chain_deposit_of(&c, BOB, 9 * TOKEN);
		assert_int_equal(chain_withdraw(&c, BOB, 2 * TOKEN), ERR_OK);
		restore(&c, 2 * MS_DAY);
		take(&c, 1);
		assert_int_equal(chain_execute(&c, close), ERR_OK);
		settle_as_taken(&c, 0);
		gov_sleep(&c.n, 10);
		assert_int_equal(governance_withdrawal(c.n.g, 1)->state,
				 WITHDRAWAL_WAITING);
		if (is_reported)
			chain_agree(&c, released(&c, 1, 0x55, 2 * TOKEN));
		gov_sleep(&c.n, 30 * MS_DAY);
		gov_sleep(&c.n, 10);
		assert_true(governance_main_chain(c.n.g)->closed);

		const struct chain_withdrawal *x =
			governance_withdrawal(c.n.g, 1);

		assert_int_equal(x->state, is_reported ? WITHDRAWAL_RELEASED
						       : WITHDRAWAL_RETURNED);
		assert_int_equal(governance_claim(c.n.g, x->account),
				 7 * TOKEN);
		chain_fini(&c);
	}
}

static uint64_t stake_of(const struct test_chain *c, uint32_t account)
{
	return stake_held(&c->n.g->accounts.list[account]);
}

static void only_a_long_and_recent_gap_debits_the_owner(void **state)
{
	static const struct {
		uint64_t gap_ms, later_ms, debit;
	} CASES[] = {{MS_DAY, 10, 2 * TOKEN},
		     {MS_DAY - 1, 10, 0},
		     {MS_DAY, 13 * MS_DAY, 2 * TOKEN},
		     {MS_DAY, 14 * MS_DAY, 0}};
	struct test_chain c;

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(*CASES); i++) {
		start(&c, PROTOCOL_HISTORY_GAPS);
		chain_deposit_of(&c, BOB, 9 * TOKEN);

		const uint64_t before = stake_of(&c, BOB),
			       debit = CASES[i].debit;

		restore(&c, CASES[i].gap_ms);
		gov_sleep(&c.n, CASES[i].later_ms);
		take(&c, 0);
		chain_agree(&c, released(&c, 0, 0x56, 2 * TOKEN));
		assert_int_equal(stake_of(&c, BOB), before - debit);
		assert_int_equal(governance_claim(c.n.g, BOB),
				 9 * TOKEN - debit);
		assert_int_equal(governance_main_chain(c.n.g)->vault,
				 9 * TOKEN - debit);
		chain_fini(&c);
	}
}

static void an_equal_withdrawal_of_another_account_stays_unpaid(void **state)
{
	struct test_chain c;

	(void)state;
	start(&c, PROTOCOL_HISTORY_GAPS);
	chain_deposit_of(&c, ALICE, 9 * TOKEN);
	chain_deposit_of(&c, BOB, 9 * TOKEN);
	restore(&c, MS_DAY);
	assert_int_equal(chain_withdraw(&c, ALICE, 2 * TOKEN), ERR_OK);
	take(&c, 0);
	chain_agree(&c, released(&c, 0, 0x55, 2 * TOKEN));
	assert_int_equal(governance_withdrawal(c.n.g, 1)->state,
			 WITHDRAWAL_WAITING);
	assert_int_equal(governance_claim(c.n.g, BOB), 7 * TOKEN);
	chain_fini(&c);
}

static enum err check_transfer(const struct test_chain *c)
{
	const struct governance_context ctx = {.account = ALICE,
					       .time_ms = c->n.time_ms};
	const struct payload_transfer t = {
		.to = *governance_key_at(c->n.g, BOB, 0), .amount = TOKEN};

	return transfer_check(c->n.g, &ctx, &t, NULL);
}

static void transfers_wait_for_the_lost_releases(void **state)
{
	struct test_chain c;

	(void)state;
	start(&c, PROTOCOL_HISTORY_GAPS);
	chain_deposit_of(&c, BOB, 9 * TOKEN);
	restore(&c, MS_HOUR);
	assert_int_equal(check_transfer(&c), ERR_OK);
	restore(&c, MS_DAY);
	assert_int_equal(check_transfer(&c), ERR_WRONG_STATE);
	take(&c, 0);
	gov_sleep(&c.n, 20 * MS_DAY);
	assert_int_equal(check_transfer(&c), ERR_WRONG_STATE);
	chain_agree(&c, released(&c, 0, 0x55, TOKEN));
	assert_int_equal(check_transfer(&c), ERR_OK);
	chain_fini(&c);
}

static void transfers_wait_until_the_chain_has_been_read(void **state)
{
	const struct hash root = {{1}};
	struct test_chain c;

	(void)state;
	start(&c, PROTOCOL_HISTORY_GAPS);
	chain_deposit_of(&c, BOB, 9 * TOKEN);
	restore(&c, MS_DAY);
	for (int day = 0; day < 2; day++) {
		governance_note_checkpoint(c.n.g, c.n.height, &root, &root);
		gov_sleep(&c.n, MS_DAY);
		assert_int_equal(governance_anchor_count(c.n.g), 1);
	}
	assert_int_equal(check_transfer(&c), ERR_WRONG_STATE);

	const struct payload anchored =
		chain_seen(CHAIN_MAIN, SEEN_ANCHOR,
			   governance_anchor_at(c.n.g, 0)->data.height);

	chain_agree(&c, &anchored);
	assert_int_equal(check_transfer(&c), ERR_OK);
	restore(&c, MS_DAY);
	gov_sleep(&c.n, 13 * MS_DAY);
	assert_int_equal(check_transfer(&c), ERR_WRONG_STATE);
	gov_sleep(&c.n, MS_DAY);
	assert_int_equal(check_transfer(&c), ERR_OK);
	chain_fini(&c);
}

static void fund(struct test_chain *c, uint64_t amount)
{
	struct payload p =
		chain_seen(CHAIN_MAIN, SEEN_DEPOSIT,
			   governance_main_chain(c->n.g)->next_deposit);

	p.chain_report.account = (struct public_key){{0}};
	p.chain_report.amount = amount;
	chain_agree(c, &p);
}

/* Bob also has unbacked stake, and has withdrawn more than his deposit. */
static void a_debit_never_takes_the_backing_of_others(void **state)
{
	struct test_chain c;

	(void)state;
	start(&c, PROTOCOL_HISTORY_GAPS);
	chain_deposit_of(&c, ALICE, 9 * TOKEN);
	chain_deposit_of(&c, BOB, 9 * TOKEN);
	restore(&c, MS_DAY);
	assert_int_equal(chain_withdraw(&c, BOB, 9 * TOKEN), ERR_OK);
	take(&c, 0);
	chain_agree(&c, released(&c, 0, 0x56, 12 * TOKEN));
	assert_int_equal(governance_main_chain(c.n.g)->leaving, 0);
	assert_int_equal(governance_withdrawable(c.n.g, BOB), 0);
	assert_int_equal(governance_withdrawable(c.n.g, ALICE), 9 * TOKEN);
	chain_fini(&c);
}

static void a_new_withdrawal_cannot_take_the_paid_backing(void **state)
{
	struct test_chain c;

	(void)state;
	start(&c, PROTOCOL_HISTORY_GAPS);
	fund(&c, 9 * TOKEN);
	restore(&c, MS_DAY);
	assert_int_equal(chain_withdraw(&c, ALICE, 9 * TOKEN), ERR_OK);
	take(&c, 0);
	chain_agree(&c, released(&c, 0, 0x56, 9 * TOKEN));
	assert_int_equal(governance_main_chain(c.n.g)->leaving, 0);
	assert_int_equal(governance_main_chain(c.n.g)->vault, 0);
	chain_fini(&c);
}

static void a_second_restore_prevents_no_debit(void **state)
{
	struct test_chain c;

	(void)state;
	start(&c, PROTOCOL_HISTORY_GAPS);
	chain_deposit_of(&c, BOB, 9 * TOKEN);
	restore(&c, MS_DAY);
	restore(&c, 10);
	assert_int_equal(check_transfer(&c), ERR_WRONG_STATE);
	take(&c, 0);
	chain_agree(&c, released(&c, 0, 0x56, 2 * TOKEN));
	assert_int_equal(governance_claim(c.n.g, BOB), 7 * TOKEN);
	chain_fini(&c);
}

static void a_debit_takes_withdrawals_and_deposits_but_no_more(void **state)
{
	const struct payload proposal = {
		.kind = PAYLOAD_SUBMIT,
		.submit = {.type = TYPE_STANDARD,
			   .title = text_of("A shelter")}};
	struct test_chain c;

	(void)state;
	start(&c, PROTOCOL_HISTORY_GAPS);
	fund(&c, 2 * stake_of(&c, BOB));
	chain_deposit_of(&c, BOB, 9 * TOKEN);

	const uint64_t all = stake_of(&c, BOB);
	const uint64_t vault = governance_main_chain(c.n.g)->vault;

	restore(&c, MS_DAY);
	assert_int_equal(chain_withdraw(&c, BOB, 9 * TOKEN), ERR_OK);
	assert_int_equal(gov_apply(&c.n, BOB, &proposal, NULL), ERR_OK);
	assert_true(c.n.g->accounts.list[BOB].locked > 0);
	take(&c, 0);
	chain_agree(&c, released(&c, 0, 0x56, all + TOKEN));
	assert_int_equal(stake_of(&c, BOB), 0);
	assert_int_equal(governance_withdrawal(c.n.g, 1)->state,
			 WITHDRAWAL_RETURNED);
	assert_int_equal(governance_main_chain(c.n.g)->vault, vault - all);
	gov_sleep(&c.n, 30 * MS_DAY);
	chain_restart(&c);
	assert_int_equal(stake_of(&c, BOB), 0);
	chain_fini(&c);
}

static void only_new_withdrawals_name_their_owner(void **state)
{
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	struct test_chain c;
	uint8_t *memory;

	(void)state;
	start(&c, PROTOCOL_HISTORY_GAPS - 1);
	chain_deposit_of(&c, BOB, 9 * TOKEN);
	assert_int_equal(chain_withdraw(&c, BOB, TOKEN), ERR_OK);
	governance_set_protocol(c.n.g, PROTOCOL_HISTORY_GAPS);
	assert_int_equal(chain_withdraw(&c, BOB, TOKEN), ERR_OK);
	gov_sleep(&c.n, 2 * MS_DAY);
	assert_int_equal(
		governance_batch_calls(c.n.g, batch(&c, 0), calls, &memory), 2);
	assert_int_equal(calls[0].data.size, 68);
	assert_int_equal(calls[1].data.size, 100);
	assert_memory_equal(calls[1].data.data + 68,
			    &c.n.g->accounts.list[BOB].key, PUBLIC_KEY_BYTES);
	free(memory);
	chain_fini(&c);
}

static void a_list_must_add_up_to_the_reported_amount(void **state)
{
	struct test_chain c;

	(void)state;
	start(&c, PROTOCOL_HISTORY_GAPS);

	struct payload_chain_report r =
		released(&c, 0, 0x55, TOKEN)->chain_report;

	assert_true(chain_report_is_formed(&r));
	r.amount = TOKEN - 1;
	assert_false(chain_report_is_formed(&r));
	r.amount = TOKEN + 1;
	assert_false(chain_report_is_formed(&r));
	r.amount = 0;
	r.releases.size--;
	assert_false(chain_report_is_formed(&r));
	chain_fini(&c);
}

TEST_SUITE(test_lost_releases)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(transfers_wait_until_the_chain_has_been_read),
		cmocka_unit_test(a_debit_never_takes_the_backing_of_others),
		cmocka_unit_test(a_new_withdrawal_cannot_take_the_paid_backing),
		cmocka_unit_test(a_delayed_decision_blocks_no_withdrawal),
		cmocka_unit_test(a_second_restore_prevents_no_debit),
		cmocka_unit_test(
			a_lost_release_settles_only_its_own_withdrawal),
		cmocka_unit_test(a_lost_release_needs_a_quorum_for_one_list),
		cmocka_unit_test(
			a_lost_round_matches_although_it_skips_withdrawals),
		cmocka_unit_test(a_closing_chain_returns_no_paid_withdrawal),
		cmocka_unit_test(only_a_long_and_recent_gap_debits_the_owner),
		cmocka_unit_test(
			an_equal_withdrawal_of_another_account_stays_unpaid),
		cmocka_unit_test(transfers_wait_for_the_lost_releases),
		cmocka_unit_test(
			a_debit_takes_withdrawals_and_deposits_but_no_more),
		cmocka_unit_test(only_new_withdrawals_name_their_owner),
		cmocka_unit_test(a_list_must_add_up_to_the_reported_amount),
	};

	if (crypto_init())
		return 1;
	return cmocka_run_group_tests_name("lost releases", tests, NULL, NULL);
}
