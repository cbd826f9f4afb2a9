/* A random walk through the rules for funds, from the version before them. One
 * network is reloaded from its records after every block, and must produce the
 * same records as a twin that is not. SPEC main-chain 7, 9 and 10. */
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

static uint64_t stake_of(const struct test_chain *c, uint32_t account)
{
	return stake_held(governance_account(c->n.g, account));
}

#define GENESIS_STAKE (74999 * TOKEN)

static void next_block(struct test_chain *c, uint64_t ms, bool reload)
{
	bool turns;

	governance_settle(c->n.g);
	if (reload)
		chain_restart(c);
	else
		map_flush(&c->disk, c->n.g);
	turns = governance_next_validators(c->n.g) != NULL;
	governance_note_block(c->n.g, governance_running_epoch(c->n.g) + turns,
			      (uint32_t)(c->n.height % 4));
	gov_sleep(&c->n, ms);
}

/* The state may refuse any of these transactions. */
static void all_send(struct test_chain *c, const struct payload *p,
		     uint32_t validators)
{
	for (uint32_t i = 0; i < validators; i++)
		(void)chain_report(c, i, p);
}

static void report_deposit(struct test_chain *c, struct chance *r)
{
	struct payload p = chain_seen(CHAIN_MAIN, SEEN_DEPOSIT,
				      main_chain(c)->next_deposit);
	const uint32_t who = chance_below(r, 7);

	if (who <= ERIN)
		test_key(&p.chain_report.account, who);
	else
		p.chain_report.account.b[31] = who == ERIN + 1;
	p.chain_report.amount = (1 + chance_below(r, 3)) * 50 * TOKEN;
	all_send(c, &p, 4);
}

static void report_batch(struct test_chain *c, struct chance *r)
{
	const struct chain_batch *b =
		governance_batch(c->n.g, CHAIN_MAIN, main_chain(c)->settled);
	struct payload p =
		chain_seen(CHAIN_MAIN, SEEN_BATCH, main_chain(c)->settled);

	p.chain_report.outcome = 1 + chance_below(r, 5) % 3;
	if (b && b->foreign)
		p.chain_report.amount = chance_below(r, 200) * TOKEN;
	all_send(c, &p, 2 + chance_below(r, 3));
}

static void sign_batch(struct test_chain *c, struct chance *r)
{
	const uint64_t nonce =
		main_chain(c)->next_nonce - 1 - chance_below(r, 4);
	const uint32_t validators = 2 + chance_below(r, 3);
	const struct chain_batch *b =
		governance_batch(c->n.g, CHAIN_MAIN, nonce);
	enum chain_kind kind;
	struct hash digest;

	if (!b)
		return;
	if (!governance_batch_again(c->n.g, CHAIN_MAIN, nonce, &kind,
				    &digest)) {
		kind = CHAIN_BATCH;
		digest = b->signatures.digest;
	}
	for (uint32_t i = 0; i < validators; i++)
		if (kind == CHAIN_CANCEL &&
		    governance_batch_has_expired(c->n.g, b))
			(void)chain_sign_lost(c, i, nonce);
		else
			(void)chain_sign_as(c, i, CHAIN_MAIN, kind, nonce,
					    &digest);
}

static void act(struct test_chain *c, struct chance *r)
{
	const struct chain_state *s = main_chain(c);
	const bool upgraded = governance_protocol(c->n.g, c->n.height) >=
			      PROTOCOL_CLOSE_CHAIN;
	const uint32_t roll = chance_below(r, 100), who = chance_below(r, 5),
		       n = chance_below(r, 120);
	struct payload p = {PAYLOAD_CHAIN_REPORT,
			    .chain_report.chain = CHAIN_MAIN};

	if (s->closed && roll < 30) {
		p = (struct payload){PAYLOAD_CHAIN_WORD,
				     .chain_word = {CHAIN_MAIN,
						    test_contracts(0x20), true,
						    who, n * TOKEN}};
		all_send(c, &p, 2 + n % 3);
	} else if (roll < 20) {
		report_deposit(c, r);
	} else if (roll < 45) {
		(void)chain_withdraw(c, who, n * TOKEN);
	} else if (roll < 65) {
		report_batch(c, r);
	} else if (roll < 77) {
		sign_batch(c, r);
	} else if (roll < 85) {
		p = (struct payload){PAYLOAD_TRANSFER,
				     .transfer.amount =
					     stake_of(c, who) / (1 + n % 2)};
		test_key(&p.transfer.to, n % 5);
		(void)gov_apply(&c->n, who, &p, NULL);
	} else if (roll < 92) {
		p.chain_report.kind = roll < 88 ? SEEN_TAKEN : SEEN_LOST;
		p.chain_report.number =
			roll < 88 ? s->next_nonce : s->next_deposit - 1 - who;
		all_send(c, &p, 2 + n % 3);
	} else if (roll < 95) {
		chain_weigh(c, 3, 1 + n % 2);
	} else if (upgraded && roll < 98) {
		(void)chain_execute(
			c,
			(struct action){ACTION_RECONCILE,
					.reconcile = {CHAIN_MAIN,
						      ((int64_t)n - 60) *
							      (int64_t)TOKEN}});
	} else if (upgraded) {
		(void)chain_execute(
			c, (struct action){
				   ACTION_CLOSE_CHAIN,
				   .close_chain = {
					   CHAIN_MAIN,
					   test_address(n % 2 ? 0x44 : 0)}});
	}
}

/* Stake is conserved, and no account can withdraw more than the vault has. */
static void check_invariants(const struct test_chain *c)
{
	const struct chain_state *s = main_chain(c);
	uint64_t stake = 0, expected = GENESIS_STAKE;

	for (uint32_t i = 0; i < governance_account_count(c->n.g); i++) {
		const uint64_t most = governance_withdrawable(c->n.g, i);

		stake += stake_of(c, i);
		assert_true(governance_claim(c->n.g, i) <= stake_of(c, i));
		assert_true(most == 0 || most + s->leaving <= s->vault);
	}
	for (uint64_t n = 0; n < s->next_deposit; n++)
		expected += governance_chain_deposit(c->n.g, n)->credited;
	for (uint32_t n = 1; n <= governance_withdrawal_count(c->n.g); n++) {
		const struct chain_withdrawal *x =
			governance_withdrawal(c->n.g, n);

		if (x->account != NO_ACCOUNT && x->state != WITHDRAWAL_RETURNED)
			expected -= x->amount;
	}
	assert_int_equal(stake, expected);
}

static void walk(struct test_chain *c, struct chance *r, bool reload)
{
	static const uint64_t pauses_ms[] = {
		10, 10, 10, 10, 10, 10, 10, MS_HOUR, 2 * MS_DAY, 8 * MS_DAY};

	chain_init_open(c, NULL);
	governance_set_protocol(c->n.g, PROTOCOL_BACKED_STAKE - 1);
	gov_sleep(&c->n, 10);
	for (uint32_t block = 0; block < 250; block++) {
		if (block == 40)
			governance_set_protocol(c->n.g, PROTOCOL_VERSION);
		next_block(c, pauses_ms[chance_below(r, 10)], reload);
		act(c, r);
		check_invariants(c);
	}
	map_flush(&c->disk, c->n.g);
}

static void reloading_never_changes_the_result(void **state)
{
	uint32_t outcomes[CHAIN_LOST + 1] = {0};
	struct chance r;

	(void)state;
	chance_init(&r, 1);
	for (int round = 0; round < 12; round++) {
		struct chance same = r;
		struct test_chain c, twin;

		walk(&c, &r, true);
		walk(&twin, &same, false);
		map_assert_equal(&c.disk, &twin.disk);
		for (uint64_t n = 0; n < main_chain(&c)->next_nonce; n++)
			outcomes[governance_batch(c.n.g, CHAIN_MAIN, n)
					 ->settled.outcome]++;
		chain_fini(&c);
		chain_fini(&twin);
	}
	assert_true(outcomes[CHAIN_ABANDONED] > 0 && outcomes[CHAIN_LOST] > 0);
}

TEST_SUITE(test_mainchain_walk)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(reloading_never_changes_the_result),
	};

	if (crypto_init())
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
