/* Tests that the voting power reported to a member equals what the tally
 * counts. */
#include "tests/unit/support/governance_fixture.h"

#include "governance/delegation/ranking.h"
#include "governance/query/voter_power.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define PEOPLE 12u
#define WORLDS 300u

static void town_init(struct test_gov *n, uint32_t count, uint64_t depth)
{
	struct governance_params params;

	gov_params(&params);
	params.value[PARAM_PROPOSAL_MIN_STAKE] = 0;
	params.value[PARAM_DELEGATION_DEPTH] = depth;
	gov_init(n, &params);
	for (uint32_t i = 0; i < count; i++)
		gov_account(n, 100 + i % 3, 0);
}

/* Random chains, cycles and partial delegations. Delegations that the rules
 * refuse are skipped. */
static void delegate_by_chance(struct test_gov *n, struct chance *c)
{
	for (uint32_t i = 0; i < 2 * PEOPLE; i++) {
		uint32_t kind = 1 + chance_below(c, 3);
		uint32_t from = chance_below(c, PEOPLE);
		uint32_t to = chance_below(c, PEOPLE);

		gov_delegate(n, from, kind, to,
			     kind == DELEGATION_FULL ? 0
						     : 1 + chance_below(c, 99),
			     0);
	}
	gov_undelegate(n, chance_below(c, PEOPLE), 0);
}

static struct voter_power standing_of(const struct test_gov *n, uint32_t number,
				      uint32_t account)
{
	struct voter_power s;

	governance_voter_power(n->g, &s, gov_see(n, number), account);
	return s;
}

static void assert_loans_are_the_tally(const struct test_gov *n)
{
	uint64_t lent[CHOICES] = {0};

	for (uint32_t i = 0; i < PEOPLE; i++) {
		const struct voter_power s = standing_of(n, 1, i);

		for (uint32_t k = 0; k < s.loan_count; k++)
			if (s.loans[k].carrier != NO_ACCOUNT)
				lent[s.loans[k].choice - 1] +=
					s.loans[k].power.tokens;
	}
	for (uint32_t i = 0; i < CHOICES; i++)
		assert_int_equal(lent[i],
				 gov_see(n, 1)->tally.carried[i].tokens);
}

static void assert_ranking_is_whole(const struct test_gov *n)
{
	const struct delegate_ranking *all = governance_delegates(n->g);
	struct delegate last = {.stake = UINT64_MAX};
	uint32_t ranked = 0, trusted = 0;

	for (const struct delegate *d; (d = delegate_ranking_next(all, &last));
	     last = *d, ranked++)
		assert_true(d->stake <= last.stake);
	for (uint32_t i = 0; i < PEOPLE; i++) {
		trusted += governance_received_count(n->g, i) > 0;
		assert_int_equal(delegate_ranking_find(all, i).stake,
				 governance_received_stake(n->g, i));
	}
	assert_int_equal(ranked, trusted);
}

static void reported_delegated_power_matches_the_tally(void **state)
{
	struct test_gov n;
	struct chance c;

	(void)state;
	chance_init(&c, 1);
	for (uint32_t world = 0; world < WORLDS; world++) {
		town_init(&n, PEOPLE, 1 + chance_below(&c, 5));
		delegate_by_chance(&n, &c);
		gov_open(&n, 0, TYPE_STANDARD);
		delegate_by_chance(&n, &c);
		assert_ranking_is_whole(&n);
		for (uint32_t i = 0; i < PEOPLE; i++) {
			uint64_t would = standing_of(&n, 1, i).borrowed.tokens;

			assert_int_equal(gov_vote(&n, i, 1, 1 + i % CHOICES),
					 ERR_OK);
			assert_int_equal(standing_of(&n, 1, i).borrowed.tokens,
					 would);
			assert_loans_are_the_tally(&n);
		}
		gov_fini(&n);
	}
}

static void a_very_large_holder_is_counted_only_when_it_votes(void **state)
{
	struct test_gov n;

	(void)state;
	town_init(&n, VOTER_POWER_SCAN_MAX + 2, 1);
	for (uint32_t i = 1; i < VOTER_POWER_SCAN_MAX + 2; i++)
		gov_delegate(&n, i, DELEGATION_FULL, 0, 0, 0);
	gov_open(&n, 0, TYPE_STANDARD);
	assert_false(standing_of(&n, 1, 0).knows_borrowed);
	while (standing_of(&n, 1, 0).may_vote)
		assert_int_equal(gov_vote(&n, 0, 1, CHOICE_FOR), ERR_OK);
	assert_int_equal(gov_vote(&n, 0, 1, CHOICE_FOR), ERR_TOO_MANY_CHANGES);
	assert_true(standing_of(&n, 1, 0).knows_borrowed);
	gov_fini(&n);
}

static void a_delegation_applies_until_it_expires(void **state)
{
	struct test_gov n;
	uint64_t end_ms;

	(void)state;
	town_init(&n, 3, 1);
	end_ms = n.time_ms + 1000;
	gov_delegate(&n, 0, DELEGATION_FULL, 1, 0, 0);
	gov_delegate(&n, 0, DELEGATION_LIMITED, 2, 30, end_ms);
	assert_int_equal(governance_lent_stake(n.g, 0, 1, end_ms - 1),
			 70 * TOKEN);
	assert_int_equal(governance_lent_stake(n.g, 0, 2, end_ms - 1),
			 30 * TOKEN);
	assert_int_equal(governance_lent_stake(n.g, 0, 2, end_ms), 0);
	gov_submit(&n, 0, TYPE_STANDARD, false, NULL);
	assert_int_equal(standing_of(&n, 1, 0).loan_count, 1);
	assert_false(standing_of(&n, 1, 0).may_vote);
	gov_fini(&n);
}

static void an_account_without_voting_power_gets_the_reason(void **state)
{
	struct payload gift = {.kind = PAYLOAD_TRANSFER};
	struct governance_params params;
	struct obstacle x;
	struct test_gov n;

	(void)state;
	gov_params(&params);
	params.value[governance_param_known(text_of("technical.mechanism"),
					    1)] = MECHANISM_REPUTATION;
	gov_init(&n, &params);
	for (uint32_t i = ALICE; i <= ERIN; i++)
		gov_account(&n, i == ERIN ? 0 : 10000, i == ALICE);
	governance_exclude_account(n.g, gov_account(&n, 5, 0));
	gov_open(&n, ALICE, TYPE_STANDARD);
	gov_submit(&n, ALICE, TYPE_TECHNICAL, false, NULL);
	assert_int_equal(standing_of(&n, 1, ERIN + 1).obstacle.kind,
			 OBSTACLE_NO_MEMBER);
	assert_int_equal(standing_of(&n, 2, CAROL).obstacle.kind,
			 OBSTACLE_NO_REPUTATION);
	x = governance_obstacle(n.g, ERIN);
	assert_int_equal(x.kind, OBSTACLE_TOO_LITTLE_STAKE);
	gift.transfer.to = governance_account(n.g, ERIN)->key;
	gift.transfer.amount = x.stake;
	assert_int_equal(gov_apply(&n, ALICE, &gift, NULL), ERR_OK);
	x = governance_obstacle(n.g, ERIN);
	assert_int_equal(x.kind, OBSTACLE_MATURING);
	gov_block(&n, x.until_ms);
	assert_int_equal(governance_obstacle(n.g, ERIN).kind, OBSTACLE_NONE);
	assert_int_equal(standing_of(&n, 1, ERIN).obstacle.kind,
			 OBSTACLE_CAME_LATER);
	gov_fini(&n);
}

TEST_SUITE(test_governance_voter_power)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(reported_delegated_power_matches_the_tally),
		cmocka_unit_test(
			a_very_large_holder_is_counted_only_when_it_votes),
		cmocka_unit_test(a_delegation_applies_until_it_expires),
		cmocka_unit_test(
			an_account_without_voting_power_gets_the_reason),
	};

	if (crypto_init() != ERR_OK)
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
