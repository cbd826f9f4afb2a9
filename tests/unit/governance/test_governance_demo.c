/* The original demo's electorate with its balances, reputations, delegations,
 * rules and four proposals. Every number of the outcome stands in the table
 * below, worked out with unbounded integers apart from this code; the page
 * demo-election.md beside this file goes through them. */
#include "tests/unit/support/governance_fixture.h"

#include "base/u128.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

enum { WHALE, DEV, CHARLIE, DIANA, EVE, FRANK, GRACE, HENRY, VOTERS };

static const struct {
	uint64_t tokens, points;
} electorate[VOTERS] = {
	[WHALE] = {5000000, 0}, [DEV] = {100000, 85},	[CHARLIE] = {50000, 0},
	[DIANA] = {200000, 78}, [EVE] = {75000, 92},	[FRANK] = {25000, 0},
	[GRACE] = {1000000, 0}, [HENRY] = {150000, 65},
};

/* A ballot paper in the order of the electorate: + for, - against, o
 * abstains, space stays away. Weights are for, against, abstain. */
static const struct election {
	enum proposal_type type;
	uint32_t proposer;
	const char *paper;
	const char *direct[CHOICES];
	const char *delegated[CHOICES];
	const char *base, *quorum;
	uint32_t epoch; /* of the snapshot */
} elections[] = {
	{TYPE_STANDARD,
	 HENRY,
	 "+++o+ - ",
	 {"3197909147338", "1048576000000", "468937443114"},
	 {"0", "0", "0"}, /* henry stays away, charlie votes himself */
	 "5287328751964",
	 "793099312795",
	 1},
	{TYPE_TECHNICAL,
	 DEV,
	 "o+ ++  +",
	 {"149822400000000000000", "0", "47040000000000000000"},
	 /* frank's 25,000 by henry, 30,000 of charlie's by diana */
	 {"517440000000000000", "0", "0"},
	 "206976000000000000000",
	 "31046400000000000000",
	 1},
	{TYPE_EMERGENCY,
	 DIANA,
	 "++ ++ ++",
	 {"6525000000000", "0", "0"},
	 {"55000000000", "0", "0"}, /* the same two */
	 "6600000000000",
	 "990000000000",
	 0},
	{TYPE_CONSTITUTIONAL,
	 GRACE,
	 "++-++ +o",
	 {"4480953868895", "234468721557", "406111738523"},
	 {"0", "0", "165794422989"}, /* frank's by henry */
	 "5287328751964",
	 "793099312795",
	 2},
};

#define ELECTIONS (sizeof(elections) / sizeof(elections[0]))

static uint32_t choice_of(char mark)
{
	return mark == '+'   ? CHOICE_FOR
	       : mark == '-' ? CHOICE_AGAINST
	       : mark == 'o' ? CHOICE_ABSTAIN
			     : 0;
}

static void assert_decimal(unsigned __int128 value, const char *expected)
{
	char text[U128_TEXT_BYTES];

	u128_format(text, value);
	assert_string_equal(text, expected);
}

static void demo_init(struct test_gov *n)
{
	struct governance_params params;

	governance_params_default(&params);
	params.value[PARAM_DELEGATION_DEPTH] = 5;
	for (uint32_t t = 0; t < PROPOSAL_TYPES; t++) {
		uint64_t *of = &params.value[PARAM_GLOBALS + t * PARAM_TYPES];

		of[PARAM_TYPE_QUORUM_BP] = 1500;
		of[PARAM_TYPE_APPROVAL_BP] =
			t + 1 == TYPE_EMERGENCY ? 7000 : 5500;
	}
	gov_init(n, &params);
	for (uint32_t i = 0; i < VOTERS; i++)
		gov_account(n, electorate[i].tokens, electorate[i].points);
}

static void delegate(struct test_gov *n, uint32_t from, uint32_t to,
		     struct payload_delegate d)
{
	struct payload p = {.kind = PAYLOAD_DELEGATE, .delegate = d};

	p.delegate.has_target = true;
	p.delegate.target = governance_account(n->g, to)->key;
	assert_int_equal(gov_apply(n, from, &p, NULL), ERR_OK);
}

static void delegate_all(struct test_gov *n)
{
	delegate(n, WHALE, DEV,
		 (struct payload_delegate){.kind = DELEGATION_CONDITIONAL,
					   .types = 1u << (TYPE_TECHNICAL - 1) |
						    1u << (TYPE_PARAMETER - 1),
					   .expires_ms =
						   n->time_ms + 30 * MS_DAY});
	delegate(n, FRANK, HENRY,
		 (struct payload_delegate){.kind = DELEGATION_FULL});
	delegate(n, CHARLIE, DIANA,
		 (struct payload_delegate){.kind = DELEGATION_LIMITED,
					   .amount = 30000 * TOKEN,
					   .expires_ms =
						   n->time_ms + 14 * MS_DAY});
}

/* All ballots in the block that opened the vote: the emergency is settled by
 * the first of them and ends with the next block. */
static void vote(struct test_gov *n, uint32_t number)
{
	const char *paper = elections[number - 1].paper;

	assert_int_equal(governance_proposal(n->g, number)->state,
			 STATE_VOTING);
	for (uint32_t i = 0; i < VOTERS; i++)
		if (choice_of(paper[i]))
			assert_int_equal(
				gov_vote(n, i, number, choice_of(paper[i])),
				ERR_OK);
	while (!governance_work(n->g, 1))
		continue;
}

static void check_election(const struct test_gov *n, uint32_t number)
{
	const struct election *e = &elections[number - 1];
	const struct proposal *p = governance_proposal(n->g, number);
	struct tally_result r;

	governance_evaluate(n->g, &r, p);
	for (uint32_t c = 0; c < CHOICES; c++) {
		assert_decimal(tally_weight(&p->rules, &p->total.power,
					    &p->tally.choice[c].power),
			       e->direct[c]);
		assert_decimal(tally_weight(&p->rules, &p->total.power,
					    &p->tally.carried[c]),
			       e->delegated[c]);
	}
	assert_decimal(r.base, e->base);
	assert_decimal(r.quorum_required, e->quorum);
	assert_int_equal(p->snapshot_epoch, e->epoch);
	assert_int_equal(p->total.voters, VOTERS);
	assert_true(r.quorum_met && r.floor_met && r.approval_met);
	assert_int_equal(p->state, STATE_PASSED);
	assert_int_equal(p->deposit, 0);
}

static void the_demo_s_four_proposals_pass_by_these_numbers(void **state)
{
	static const uint64_t opens[] = {0, MS_DAY, 2 * MS_DAY};
	struct test_gov n;

	(void)state;
	demo_init(&n);
	delegate_all(&n);
	gov_sleep(&n, 1);
	for (uint32_t k = 0; k < ELECTIONS; k++)
		assert_int_equal(gov_submit(&n, elections[k].proposer,
					    elections[k].type, false, NULL),
				 k + 1);
	for (uint32_t i = 0; i < 3; i++) {
		gov_block(&n, T0 + 1 + opens[i]);
		for (uint32_t k = 1; k <= ELECTIONS; k++)
			if (elections[k - 1].epoch == i)
				vote(&n, k);
	}
	gov_sleep(&n, 20 * MS_DAY);
	for (uint32_t k = 1; k <= ELECTIONS; k++)
		check_election(&n, k);
	/* Nobody lost a deposit. */
	assert_int_equal(governance_treasury(n.g), 0);
	gov_fini(&n);
}

/* Why it could never pass in the demo: root against tokens. */
static void a_quadratic_vote_was_compared_with_tokens(void **state)
{
	const uint64_t quorum = 6600000 * 15 / 100;
	uint64_t votes = 0;

	(void)state;
	for (uint32_t i = 0; i < VOTERS; i++)
		votes += power_quadratic(electorate[i].tokens * TOKEN) /
			 (UINT64_C(1) << 20) / 1000;
	assert_int_equal(votes, 5040); /* of roots of whole tokens */
	assert_true(votes < quorum / 100);
}

TEST_SUITE(test_governance_demo)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			the_demo_s_four_proposals_pass_by_these_numbers),
		cmocka_unit_test(a_quadratic_vote_was_compared_with_tokens),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
