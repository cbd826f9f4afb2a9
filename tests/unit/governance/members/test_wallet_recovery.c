/* Tests of key recovery by the linked wallet. SPEC members 4.7.
 *
 * Member 4 owns WALLET, and NEW is that member's new key. */
#include "tests/unit/support/members_fixture.h"

#include "governance/members/key_limits.h"
#include "governance/members/wallets.h"
#include "tests/unit/support/suite.h"

#define NEW    204
#define WALLET 44

static uint32_t request(uint32_t who, uint32_t fresh)
{
	assert_does(fresh, recover_by_wallet(who, WALLET));
	return governance_register_count(gov());
}

static uint32_t link_and_request(uint32_t who)
{
	assert_does(who, link_wallet(WALLET, true));
	return request(who, NEW);
}

static void assert_key(uint32_t who, bool recovery)
{
	assert_true(is_key_of(&governance_account(gov(), 4)->key, who));
	assert_int_equal(governance_wallet_may_recover(gov(), 4), recovery);
}

static void assert_skipped(uint32_t fresh, struct payload p, enum err err)
{
	const uint64_t nonce = ledger_nonces(club->l, 4).base;
	const uint32_t bytes = ledger_bytes_used(club->l, 4, 0);

	assert_gets(fresh, p, err);
	assert_int_equal(club->up.result_count, 0);
	assert_int_equal(ledger_nonces(club->l, 4).base, nonce);
	assert_int_equal(ledger_bytes_used(club->l, 4, 0), bytes);
}

static void an_earlier_link_gives_no_authority(void **state)
{
	(void)state;
	assert_gets(4, link_wallet(WALLET, true), ERR_MALFORMED);
	assert_does(4, link_wallet(WALLET, false));
	assert_skipped(NEW, recover_by_wallet(4, WALLET), ERR_MALFORMED);
	club_schedule_upgrade();
	club_upgrade();
	assert_skipped(NEW, recover_by_wallet(4, WALLET), ERR_UNAUTHORISED);
	link_and_request(4);
}

static void the_account_survives_and_votes_once(void **state)
{
	uint32_t vote;

	(void)state;
	assert_does(4, guardians(6, 1, 1));
	assert_does(5, delegate_to(4));
	vote = open_vote(0, submit());
	link_and_request(4);
	assert_does(4, ballot(vote, CHOICE_FOR));
	club_wait(DELAY_MS - 1);
	assert_gets(NEW, ballot(vote, CHOICE_FOR), ERR_UNKNOWN_ACCOUNT);
	club_wait(1);
	assert_key(NEW, true);
	assert_gets(4, ballot(vote, CHOICE_AGAINST), ERR_KEY_REPLACED);
	assert_gets(NEW, ballot(vote, CHOICE_AGAINST), ERR_KEY_TOO_NEW);
	assert_int_equal(governance_profile(gov(), 4)->guardians.count, 1);
	vote = open_vote(0, submit());
	assert_does(NEW, ballot(vote, CHOICE_FOR));
	assert_int_equal(
		proposal_of(vote)->tally.carried[CHOICE_FOR - 1].tokens,
		governance_account(gov(), 5)->power.tokens);
}

static void a_refused_request_leaves_no_trace(void **state)
{
	(void)state;
	assert_skipped(NEW, recover_by_wallet(4, WALLET), ERR_UNAUTHORISED);
	assert_does(4, link_wallet(WALLET, true));
	assert_gets(4, link_wallet(WALLET, true), ERR_CHAIN_SETTLED);
	assert_gets(5, link_wallet(WALLET, true), ERR_ADDRESS_TAKEN);
	assert_does(5, link_wallet(55, true));
	assert_skipped(NEW, recover_by_wallet(4, 55), ERR_UNAUTHORISED);
	assert_skipped(NEW, recover_by_wallet(99, WALLET), ERR_UNKNOWN_ACCOUNT);
	assert_skipped(5, recover_by_wallet(4, WALLET), ERR_KEY_IN_USE);
	assert_does(4, replace(4, 104));
	assert_skipped(NEW, recover_by_wallet(4, WALLET), ERR_KEY_REPLACED);
	request(104, NEW);
	assert_skipped(NEW + 1, recover_by_wallet(104, WALLET),
		       ERR_TOO_MANY_OPEN);
	assert_skipped(NEW, recover_by_wallet(5, 55), ERR_KEY_RESERVED);
}

static void the_key_stops_the_wallet(void **state)
{
	(void)state;
	assert_gets(5, object(link_and_request(4)), ERR_UNAUTHORISED);
	assert_does(4, object(1));
	assert_skipped(NEW, recover_by_wallet(4, WALLET), ERR_UNAUTHORISED);
	link_and_request(4);
	assert_does(4, link_wallet(45, true));
	assert_skipped(NEW, recover_by_wallet(4, WALLET), ERR_UNAUTHORISED);
	link_and_request(4);
	assert_does(4, replace(4, 104));
	club_wait(DELAY_MS);
	assert_key(104, false);
	for (uint32_t act = 1; act <= 3; act++)
		assert_int_equal(act_of(act)->state, REGISTER_OBJECTED);
	assert_false(act_of(enact(replace(104, NEW)))->is_contested);
}

static void registrars_disable_a_thiefs_wallet(void **state)
{
	(void)state;
	enact(replace(4, 104));
	link_and_request(4);
	club_wait(DELAY_MS);
	assert_key(104, false);
	assert_int_equal(act_of(2)->failure, ERR_KEY_REPLACED);
}

static void a_wallet_does_not_escape_a_contested_recovery(void **state)
{
	(void)state;
	link_and_request(4);
	enact(replace(4, 104));
	club_wait(DELAY_MS);
	assert_true(act_of(enact(replace(4, 104)))->is_contested);
	request(NEW, NEW + 1);
	club_wait(CONTESTED_MS);
	assert_key(104, false);
}

static void a_vote_disables_the_wallet(void **state)
{
	(void)state;
	overturn(5, link_and_request(4));
	assert_key(4, false);
	link_and_request(4);
	club_wait(DELAY_MS);
	overturn(4, 2);
	assert_key(4, false);
	assert_does(4, replace(4, 104));
	assert_does(104, link_wallet(45, true));
	overturn(4, 3);
	assert_key(4, false);
}

static void seats_and_nodes_are_protected(void **state)
{
	const struct payload declare = {PAYLOAD_DECLARE,
					.declare = {.protocol = 9}};

	(void)state;
	assert_gets(VALIDATOR, link_wallet(1, true), ERR_KEY_FIXED);
	link_and_request(2);
	assert_gets(2, declare, ERR_KEY_FIXED);
	club_wait(DELAY_MS);
	assert_false(governance_is_registrar(gov(), 2));
	club_wait(act_of(1)->appeal_until_ms - club->time_ms);
	assert_true(governance_is_registrar(gov(), 2));
}

static void requests_are_limited(void **state)
{
	uint32_t key = 4;

	(void)state;
	assert_does(4, link_wallet(WALLET, true));
	for (uint32_t i = 0; i < LIMIT_FORMER_KEYS / 2; i++) {
		if (i > 0 && i % 4 == 0) {
			assert_skipped(NEW + i, recover_by_wallet(key, WALLET),
				       ERR_MEMBER_RATE);
			club_wait(MS_DAY);
		}
		request(key, NEW + i);
		club_wait(DELAY_MS);
		key = NEW + i;
	}
	assert_skipped(104, recover_by_wallet(key, WALLET), ERR_KEY_FIXED);
	carry_through(replace(key, 104));
}

static void recovery_continues_at_a_limited_rate(void **state)
{
	uint32_t key = 4;

	(void)state;
	assert_does(4, link_wallet(WALLET, true));
	for (uint32_t i = 0; i < WALLET_REPLACEMENTS_MAX; i++) {
		if (i == WALLET_PACED_FROM)
			assert_skipped(2000 + i, recover_by_wallet(key, WALLET),
				       ERR_KEY_FIXED);
		club_wait(i < WALLET_PACED_FROM ? MS_DAY : 90 * MS_DAY);
		request(key, 2000 + i);
		club_wait(DELAY_MS);
		key = 2000 + i;
	}
	club_wait(90 * MS_DAY);
	assert_skipped(104, recover_by_wallet(key, WALLET), ERR_KEY_FIXED);
	carry_through(replace(key, 104));
}

TEST_SUITE(test_wallet_recovery)
{
	const struct CMUnitTest tests[] = {
		TOKENS_IN(8, an_earlier_link_gives_no_authority),
		TOKENS_IN(9, the_account_survives_and_votes_once),
		HEADS_IN(9, the_account_survives_and_votes_once),
		TOKENS_IN(9, a_refused_request_leaves_no_trace),
		TOKENS_IN(9, the_key_stops_the_wallet),
		TOKENS_IN(9, registrars_disable_a_thiefs_wallet),
		TOKENS_IN(9, a_wallet_does_not_escape_a_contested_recovery),
		TOKENS_IN(9, a_vote_disables_the_wallet),
		TOKENS_IN(9, seats_and_nodes_are_protected),
		TOKENS_IN(9, requests_are_limited),
		TOKENS_IN(10, recovery_continues_at_a_limited_rate),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
