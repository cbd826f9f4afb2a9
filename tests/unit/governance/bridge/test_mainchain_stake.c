/* Stake in and out: SPEC main-chain 7. */
#include "tests/unit/support/mainchain_fixture.h"

#include "base/limits.h"
#include "base/protocol.h"
#include "governance/accounts/stake.h"
#include "governance/internal.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

/* Of what is on its way out, what was an account's, and the rest. */
static uint64_t leaving(const struct test_chain *c, bool of_accounts)
{
	uint64_t sum = 0;

	for (uint32_t i = 1; i <= governance_withdrawal_count(c->n.g); i++) {
		const struct chain_withdrawal *x =
			governance_withdrawal(c->n.g, i);

		if ((x->account != NO_ACCOUNT) == of_accounts &&
		    (x->state == WITHDRAWAL_WAITING ||
		     x->state == WITHDRAWAL_LEAVING))
			sum += x->amount;
	}
	return sum;
}

/* What accounts hold, the treasury, and what is leaving. */
static uint64_t all_stake(const struct test_chain *c)
{
	uint64_t sum = governance_treasury(c->n.g);

	for (uint32_t i = 0; i < governance_account_count(c->n.g); i++) {
		const struct governance_account *a =
			governance_account(c->n.g, i);

		sum += a->power.tokens + a->maturing;
	}
	assert_int_equal(governance_main_chain(c->n.g)->leaving,
			 leaving(c, true) + leaving(c, false));
	return sum + leaving(c, true);
}

static enum err withdraw_to(struct test_chain *c, uint32_t account,
			    uint64_t amount, uint8_t to)
{
	const struct payload p = {
		.kind = PAYLOAD_WITHDRAW,
		.withdraw = {.to = test_address(to), .amount = amount}};

	return gov_apply(&c->n, account, &p, NULL);
}

static enum err withdraw(struct test_chain *c, uint32_t account,
			 uint64_t amount)
{
	return withdraw_to(c, account, amount, 0x55);
}

static void deposits_are_credited_in_sequence(void **state)
{
	struct payload first = chain_seen(CHAIN_MAIN, SEEN_DEPOSIT, 0);
	struct payload second = chain_seen(CHAIN_MAIN, SEEN_DEPOSIT, 1);
	const struct governance_account *carol;
	struct test_chain c;
	uint64_t before;

	(void)state;
	chain_init_open(&c, NULL);
	before = all_stake(&c);
	test_key(&first.chain_report.account, CAROL);
	first.chain_report.amount = 7 * TOKEN;
	test_key(&second.chain_report.account, CAROL);
	second.chain_report.amount = 5 * TOKEN;
	for (uint32_t i = 0; i < 3; i++)
		assert_int_equal(chain_report(&c, i, &second), ERR_OK);
	assert_int_equal(governance_main_chain(c.n.g)->next_deposit, 0);
	assert_int_equal(all_stake(&c), before);
	chain_restart(&c);
	assert_int_equal(chain_report(&c, 0, &first), ERR_OK);
	assert_int_equal(chain_report(&c, 0, &first), ERR_CHAIN_SETTLED);
	assert_int_equal(chain_report(&c, 1, &first), ERR_OK);
	chain_restart(&c);
	assert_int_equal(chain_report(&c, 2, &first), ERR_OK);
	assert_int_equal(governance_main_chain(c.n.g)->next_deposit, 2);
	assert_int_equal(governance_main_chain(c.n.g)->vault, 12 * TOKEN);
	assert_int_equal(all_stake(&c), before + 12 * TOKEN);
	carol = governance_account(c.n.g, CAROL);
	assert_int_equal(carol->maturing, 12 * TOKEN);
	assert_int_equal(carol->power.tokens, 4999 * TOKEN);
	assert_int_equal(governance_chain_deposit(c.n.g, 1)->credited,
			 5 * TOKEN);
	assert_null(governance_chain_deposit(c.n.g, 2));
	assert_int_equal(chain_report(&c, 3, &first), ERR_CHAIN_SETTLED);
	first.chain_report.number = 2 + 64;
	assert_int_equal(chain_report(&c, 3, &first), ERR_TOO_FAR);
	first.chain_report.number--;
	assert_int_equal(chain_report(&c, 3, &first), ERR_OK);
	chain_restart(&c);
	gov_sleep(&c.n, 2 * MS_DAY);
	carol = governance_account(c.n.g, CAROL);
	assert_int_equal(carol->power.tokens, 5011 * TOKEN);
	chain_fini(&c);
}

static void a_deposit_makes_an_account_or_backs_the_rest(void **state)
{
	struct test_chain c;
	uint64_t before;
	uint32_t count;

	(void)state;
	chain_init_open(&c, NULL);
	before = all_stake(&c);
	count = governance_account_count(c.n.g);
	/* By `fund`. */
	chain_deposit_of(&c, NO_ACCOUNT, 3 * TOKEN);
	/* Too little for a new account. */
	chain_deposit_of(&c, 500, TOKEN - 1);
	assert_int_equal(governance_account_count(c.n.g), count);
	assert_int_equal(all_stake(&c), before);
	assert_int_equal(governance_main_chain(c.n.g)->vault, 4 * TOKEN - 1);
	chain_deposit_of(&c, 500, TOKEN);
	assert_int_equal(governance_account_count(c.n.g), count + 1);
	assert_int_equal(governance_account(c.n.g, count)->maturing, TOKEN);
	chain_restart(&c);
	/* All stake has a limit, what is leaving included: what is above it
	 * credits nobody. */
	assert_int_equal(withdraw(&c, BOB, TOKEN), ERR_OK);
	chain_deposit_of(&c, ALICE, LIMIT_STAKE_TOTAL);
	assert_int_equal(all_stake(&c), LIMIT_STAKE_TOTAL);
	chain_deposit_of(&c, ALICE, UINT64_MAX);
	assert_int_equal(all_stake(&c), LIMIT_STAKE_TOTAL);
	assert_true(governance_main_chain(c.n.g)->vault == UINT64_MAX);
	assert_int_equal(governance_chain_deposit(c.n.g, 4)->credited, 0);
	chain_restart(&c);
	chain_fini(&c);
}

/* SPEC main-chain 7. The sender is that of chain_seen. */
static void what_credits_nobody_goes_back(void **state)
{
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	const struct chain_withdrawal *x;
	const struct chain_batch *b;
	struct test_chain c;
	uint64_t before;
	uint8_t *memory;

	(void)state;
	chain_init_open(&c, NULL);
	before = all_stake(&c);
	governance_set_protocol(c.n.g, PROTOCOL_OWN_CONTRACTS);
	chain_deposit_of(&c, 500, TOKEN - 1);
	assert_int_equal(governance_withdrawal_count(c.n.g), 0);
	governance_set_protocol(c.n.g, PROTOCOL_DEPOSIT_REFUNDS);
	chain_deposit_of(&c, NO_ACCOUNT, TOKEN);
	assert_int_equal(governance_withdrawal_count(c.n.g), 0);
	chain_deposit_of(&c, 500, TOKEN - 2);
	x = governance_withdrawal(c.n.g, 1);
	assert_non_null(x);
	assert_int_equal(x->account, NO_ACCOUNT);
	assert_int_equal(x->to.b[0], 0x66);
	assert_int_equal(x->amount, TOKEN - 2);
	assert_int_equal(x->due_ms, c.n.time_ms + MS_DAY);
	/* Nobody else can have it. */
	assert_int_equal(withdraw(&c, BOB, 2 * TOKEN), ERR_VAULT_SHORT);
	chain_restart(&c);
	gov_sleep(&c.n, MS_DAY);
	b = governance_batch(c.n.g, CHAIN_MAIN, 0);
	assert_non_null(b);
	assert_int_equal(governance_batch_calls(c.n.g, b, calls, &memory), 1);
	assert_int_equal(calls[0].target.b[0], 0x12); /* the vault */
	assert_int_equal(calls[0].gas, 600000);
	free(memory);
	chain_restart(&c);
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_EXECUTED);
	assert_int_equal(governance_main_chain(c.n.g)->vault, 2 * TOKEN - 1);
	assert_int_equal(governance_main_chain(c.n.g)->leaving, 0);
	assert_int_equal(all_stake(&c), before);
	/* So does what all stake has no room for; here the token refuses it. */
	chain_deposit_of(&c, ALICE, LIMIT_STAKE_TOTAL);
	assert_int_equal(all_stake(&c), LIMIT_STAKE_TOTAL);
	assert_int_equal(governance_withdrawal(c.n.g, 2)->amount, before);
	chain_restart(&c);
	gov_sleep(&c.n, MS_DAY);
	chain_settle(&c, CHAIN_MAIN, 1, CHAIN_FAILED);
	assert_int_equal(governance_withdrawal(c.n.g, 2)->state,
			 WITHDRAWAL_RETURNED);
	assert_int_equal(all_stake(&c), LIMIT_STAKE_TOTAL);
	assert_int_equal(governance_main_chain(c.n.g)->vault,
			 LIMIT_STAKE_TOTAL + 2 * TOKEN - 1);
	chain_restart(&c);
	chain_fini(&c);
}

static void only_mature_free_stake_that_the_vault_has_leaves(void **state)
{
	struct test_chain c;

	(void)state;
	chain_init(&c, NULL, 1, (const uint64_t[]){1});
	assert_int_equal(withdraw(&c, BOB, TOKEN), ERR_NO_MAIN_CHAIN);
	chain_fini(&c);
	chain_init_open(&c, NULL);
	assert_int_equal(withdraw(&c, BOB, 0), ERR_MALFORMED);
	assert_int_equal(withdraw(&c, BOB, TOKEN), ERR_VAULT_SHORT);
	chain_deposit_of(&c, BOB, 100 * TOKEN);
	assert_int_equal(withdraw(&c, BOB, TOKEN - 1), ERR_BELOW_MINIMUM_STAKE);
	assert_int_equal(withdraw(&c, BOB, 20001 * TOKEN),
			 ERR_NOT_ENOUGH_STAKE);
	assert_int_equal(withdraw(&c, BOB, 101 * TOKEN), ERR_VAULT_SHORT);
	assert_int_equal(withdraw(&c, BOB, 60 * TOKEN), ERR_OK);
	assert_int_equal(governance_account(c.n.g, BOB)->power.tokens,
			 (20000 - 60) * TOKEN);
	assert_int_equal(withdraw(&c, BOB, 41 * TOKEN), ERR_VAULT_SHORT);
	assert_int_equal(withdraw(&c, BOB, 40 * TOKEN), ERR_OK);
	assert_int_equal(governance_main_chain(c.n.g)->leaving, 100 * TOKEN);
	chain_fini(&c);
}

/* Contracts are those of test_contracts(0x10). */
static void nothing_leaves_for_the_vault_or_the_token(void **state)
{
	static const struct {
		uint32_t protocol;
		uint8_t to;
		enum err expected;
	} cases[] = {
		{PROTOCOL_OWN_CONTRACTS, 0x12, ERR_OK},
		{PROTOCOL_OWN_CONTRACTS, 0x14, ERR_OK},
		{PROTOCOL_WITHDRAWAL_TARGETS, 0x12, ERR_MALFORMED},
		{PROTOCOL_WITHDRAWAL_TARGETS, 0x14, ERR_MALFORMED},
		{PROTOCOL_WITHDRAWAL_TARGETS, 0x11, ERR_OK}, /* the treasury */
	};
	struct test_chain c;

	(void)state;
	chain_init_open(&c, NULL);
	chain_deposit_of(&c, BOB, 100 * TOKEN);
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		governance_set_protocol(c.n.g, cases[i].protocol);
		assert_int_equal(withdraw_to(&c, BOB, TOKEN, cases[i].to),
				 cases[i].expected);
	}
	chain_fini(&c);
}

static void what_is_due_leaves_together_or_comes_back(void **state)
{
	const struct chain_withdrawal *x;
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	const struct chain_batch *b;
	struct test_chain c;
	uint8_t *memory;
	uint64_t before;

	(void)state;
	chain_init_open(&c, NULL);
	chain_deposit_of(&c, BOB, 200 * TOKEN);
	before = all_stake(&c);
	for (uint32_t i = 1; i <= 18; i++)
		assert_int_equal(withdraw(&c, i % 2 ? BOB : ALICE,
					  i * TOKEN / 2 + TOKEN),
				 ERR_OK);
	assert_int_equal(all_stake(&c), before);
	x = governance_withdrawal(c.n.g, 1);
	assert_int_equal(x->state, WITHDRAWAL_WAITING);
	assert_int_equal(x->due_ms, c.n.time_ms + MS_DAY);
	assert_int_equal(governance_next_deadline_ms(c.n.g), x->due_ms);
	chain_restart(&c);
	gov_sleep(&c.n, MS_DAY - 1);
	assert_null(governance_batch(c.n.g, CHAIN_MAIN, 0));
	gov_sleep(&c.n, 1);
	b = governance_batch(c.n.g, CHAIN_MAIN, 0);
	assert_int_equal(b->proposal, 0);
	assert_int_equal(governance_batch_calls(c.n.g, b, calls, &memory), 16);
	assert_int_equal(calls[0].target.b[0], 0x12); /* the vault */
	assert_int_equal(calls[0].data.size, 4 + 64);
	free(memory);
	b = governance_batch(c.n.g, CHAIN_MAIN, 1);
	assert_int_equal(governance_batch_calls(c.n.g, b, calls, &memory), 2);
	free(memory);
	chain_restart(&c);
	assert_int_equal(governance_withdrawal(c.n.g, 18)->state,
			 WITHDRAWAL_LEAVING);
	assert_int_equal(governance_withdrawal(c.n.g, 18)->nonce, 1);
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_CANCELLED);
	assert_int_equal(governance_withdrawal(c.n.g, 16)->state,
			 WITHDRAWAL_RETURNED);
	assert_int_equal(all_stake(&c), before);
	chain_settle(&c, CHAIN_MAIN, 1, CHAIN_EXECUTED);
	assert_int_equal(governance_withdrawal(c.n.g, 17)->state,
			 WITHDRAWAL_RELEASED);
	assert_int_equal(governance_main_chain(c.n.g)->leaving, 0);
	/* 17 / 2 + 1 and 18 / 2 + 1 tokens. */
	assert_int_equal(all_stake(&c), before - 39 * TOKEN / 2);
	assert_int_equal(governance_main_chain(c.n.g)->vault,
			 200 * TOKEN - 39 * TOKEN / 2);
	chain_restart(&c);
	assert_int_equal(governance_main_chain(c.n.g)->settled, 2);
	chain_fini(&c);
}

static void a_deposit_joins_the_last_of_too_many_lots(void **state)
{
	struct test_chain c;
	uint32_t count;

	(void)state;
	chain_init_open(&c, NULL);
	for (uint32_t i = 1; i <= LIMIT_STAKE_LOTS; i++) {
		stake_put(&c.n.g->accounts, BOB, 1, 1,
			  c.n.time_ms + 9 * MS_DAY + i, c.n.time_ms);
		c.n.g->stake++;
	}
	chain_deposit_of(&c, BOB, TOKEN);
	governance_lots(c.n.g, BOB, &count);
	assert_int_equal(count, LIMIT_STAKE_LOTS);
	assert_int_equal(governance_account(c.n.g, BOB)->maturing,
			 TOKEN + LIMIT_STAKE_LOTS);
	chain_restart(&c);
	chain_fini(&c);
}

/* Whoever builds the certificate's transaction after a restart must find the
 * calls in the order that was signed. */
static void what_leaves_together_stands_by_number(void **state)
{
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	struct test_chain c;
	uint8_t *memory;

	(void)state;
	chain_init_open(&c, NULL);
	chain_deposit_of(&c, BOB, 10 * TOKEN);
	assert_int_equal(withdraw(&c, BOB, TOKEN), ERR_OK);
	c.n.g->params.value[PARAM_STAKE_MATURITY_MS] /= 2;
	assert_int_equal(withdraw(&c, BOB, 2 * TOKEN), ERR_OK);
	gov_block(&c.n, c.n.time_ms + MS_DAY);
	assert_int_equal(governance_batch_calls(
				 c.n.g, governance_batch(c.n.g, CHAIN_MAIN, 0),
				 calls, &memory),
			 2);
	/* 1,000,000 is 0x0f4240. */
	assert_int_equal(calls[0].data.data[4 + 61], 0x0f);
	free(memory);
	chain_fini(&c);
}

/* A token may refuse somebody: he must not keep the stake of others here, who
 * only happened to leave with him. */
static void those_that_fail_together_leave_alone(void **state)
{
	struct test_chain c;
	uint64_t before;

	(void)state;
	chain_init_open(&c, NULL);
	chain_deposit_of(&c, BOB, 10 * TOKEN);
	before = all_stake(&c);
	for (uint64_t i = 1; i <= 3; i++)
		assert_int_equal(withdraw(&c, BOB, i * TOKEN), ERR_OK);
	gov_sleep(&c.n, MS_DAY);
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_FAILED);
	assert_int_equal(governance_main_chain(c.n.g)->next_nonce, 4);
	chain_restart(&c);
	for (uint32_t i = 1; i <= 3; i++) {
		const struct chain_withdrawal *x =
			governance_withdrawal(c.n.g, i);

		assert_int_equal(x->state, WITHDRAWAL_LEAVING);
		assert_int_equal(x->nonce, i);
		chain_settle(&c, CHAIN_MAIN, i,
			     i == 2 ? CHAIN_FAILED : CHAIN_EXECUTED);
	}
	assert_int_equal(governance_withdrawal(c.n.g, 2)->state,
			 WITHDRAWAL_RETURNED);
	assert_int_equal(all_stake(&c), before - 4 * TOKEN);
	assert_int_equal(governance_main_chain(c.n.g)->leaving, 0);
	assert_int_equal(governance_main_chain(c.n.g)->next_nonce, 4);
	chain_restart(&c);
	chain_fini(&c);
}

/* Genesis and deposits are what accounts hold, what is leaving, and what has
 * left: through whatever happens. */
static void stake_is_neither_made_nor_lost(void **state)
{
	struct chance chance;

	(void)state;
	chance_init(&chance, 9);
	for (int round = 0; round < 8; round++) {
		struct governance_params params;
		uint64_t genesis, in = 0, out = 0;
		struct test_chain c;

		gov_params(&params);
		params.value[PARAM_PROPOSAL_DEPOSIT] = 10 * TOKEN;
		chain_init_open(&c, &params);
		governance_set_protocol(
			c.n.g, round % 2 ? PROTOCOL_VALIDATOR_CHANGES : 1);
		genesis = all_stake(&c);
		for (int i = 0; i < 150; i++) {
			const struct chain_state *s =
				governance_main_chain(c.n.g);
			uint64_t amount =
				1 + chance_below(&chance, 30) * (TOKEN / 2);
			uint32_t account = chance_below(&chance, 5);

			if (chance_below(&chance, 3) == 0) {
				if (amount < TOKEN && chance_below(&chance, 2))
					account = 500; /* is not made */
				chain_deposit_of(&c, account, amount);
				in += governance_chain_deposit(
					      c.n.g, s->next_deposit - 1)
					      ->credited;
			} else if (withdraw(&c, account, amount) != ERR_OK) {
				gov_sleep(&c.n, chance_below(&chance, MS_DAY));
			}
			s = governance_main_chain(c.n.g);
			if (s->settled < s->next_nonce &&
			    chance_below(&chance, 2)) {
				uint64_t before = leaving(&c, true),
					 nonce = s->settled;
				uint32_t outcome = 1 + chance_below(&chance, 3);

				chain_settle(&c, CHAIN_MAIN, nonce, outcome);
				if (outcome == CHAIN_EXECUTED)
					out += before - leaving(&c, true);
			}
			if (chance_below(&chance, 10) == 0)
				chain_restart(&c);
			assert_int_equal(all_stake(&c), genesis + in - out);
		}
		assert_true(in > 0 && out > 0);
		chain_fini(&c);
	}
}

static void where_heads_count_a_deposit_goes_back(void **state)
{
	struct governance_params params;
	struct test_chain c;

	(void)state;
	gov_params(&params);
	governance_params_members(&params, PROTOCOL_VERSION);
	chain_init_open(&c, &params);
	governance_set_protocol(c.n.g, PROTOCOL_MEMBERS);
	chain_deposit_of(&c, CAROL, 7 * TOKEN);
	assert_int_equal(governance_chain_deposit(c.n.g, 0)->credited, 0);
	assert_int_equal(leaving(&c, false), 7 * TOKEN);
	chain_fini(&c);
}

TEST_SUITE(test_mainchain_stake)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(where_heads_count_a_deposit_goes_back),
		cmocka_unit_test(deposits_are_credited_in_sequence),
		cmocka_unit_test(a_deposit_makes_an_account_or_backs_the_rest),
		cmocka_unit_test(what_credits_nobody_goes_back),
		cmocka_unit_test(
			only_mature_free_stake_that_the_vault_has_leaves),
		cmocka_unit_test(nothing_leaves_for_the_vault_or_the_token),
		cmocka_unit_test(what_is_due_leaves_together_or_comes_back),
		cmocka_unit_test(a_deposit_joins_the_last_of_too_many_lots),
		cmocka_unit_test(what_leaves_together_stands_by_number),
		cmocka_unit_test(those_that_fail_together_leave_alone),
		cmocka_unit_test(stake_is_neither_made_nor_lost),
	};

	if (crypto_init())
		return 1;
	return cmocka_run_group_tests_name("stake of a chain", tests, NULL,
					   NULL);
}
