/* The property of the early end: a vote that ends early has the result that it
 * would have had without the flag, for every choice of the accounts that have
 * not voted. SPEC governance 7. */
#include "base/protocol.h"
#include "tests/unit/support/governance_fixture.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define SCENARIOS 600U
#define ACCOUNTS  5U
#define BALLOTS	  8U
#define STAY_AWAY 0U

struct scenario {
	struct governance_params params;
	uint64_t tokens[ACCOUNTS], points[ACCOUNTS];
	uint32_t delegate[ACCOUNTS]; /* the account itself: nobody */
	bool is_payment_rule;	     /* which needs further thresholds */
	struct {
		uint32_t account, choice;
		uint64_t after_ms; /* 0: in the block of the previous ballot */
	} ballots[BALLOTS];
};

struct result {
	bool has_passed, is_forfeited;
};

static void choose_thresholds(struct governance_params *p, struct chance *c,
			      uint32_t type)
{
	static const uint64_t APPROVALS[] = {5000, 5000, 6700, 7500, 10000};
	uint64_t *value = &p->value[PARAM_GLOBALS + (type - 1) * PARAM_TYPES];

	value[PARAM_TYPE_MECHANISM] = MECHANISM_TOKEN + chance_below(c, 4);
	value[PARAM_TYPE_QUORUM_BP] = 1 + chance_below(c, 8000);
	value[PARAM_TYPE_QUORUM_ABSTAIN] = chance_below(c, 2);
	value[PARAM_TYPE_APPROVAL_BP] = APPROVALS[chance_below(c, 5)];
	value[PARAM_TYPE_APPROVAL_STRICT] = chance_below(c, 2);
	value[PARAM_TYPE_CARRY_CAP_BP] = 1000 + chance_below(c, 9001);
	p->value[PARAM_STANDARD_QUORUM_AGAINST + type - 1] = chance_below(c, 2);
}

static void choose(struct scenario *s, struct chance *c)
{
	const uint32_t favourite = CHOICE_FOR + (chance_below(c, 3) == 0);

	gov_params(&s->params);
	s->params.value[PARAM_EPOCH_MS] = 365 * MS_DAY;
	s->params.value[PARAM_PROPOSAL_DEPOSIT] = 1000 * TOKEN;
	s->params.value[PARAM_TOKENS_FLOOR_BP] = chance_below(c, 5001);
	for (uint32_t type = 1; type <= PROPOSAL_TYPES; type++)
		choose_thresholds(&s->params, c, type);
	s->is_payment_rule = chance_below(c, 2);
	for (uint32_t i = 0; i < ACCOUNTS; i++) {
		s->tokens[i] = UINT64_C(10000) * (1 + chance_below(c, 4));
		s->points[i] = UINT64_C(50) * (1 + chance_below(c, 4));
		s->delegate[i] =
			chance_below(c, 3) ? i : chance_below(c, i + 1);
	}
	for (uint32_t i = 0; i < BALLOTS; i++) {
		s->ballots[i].account = chance_below(c, ACCOUNTS);
		s->ballots[i].choice =
			chance_below(c, 3) ? favourite
					   : CHOICE_FOR + chance_below(c, 3);
		s->ballots[i].after_ms = MS_HOUR * 12 * chance_below(c, 2);
	}
}

/* Found the network, and open its only vote, number 1. */
static void begin(struct test_gov *n, const struct scenario *s, bool has_flag)
{
	const struct action action = set_param("treasury.timelock_ms", MS_DAY);
	const struct payload submit = {
		PAYLOAD_SUBMIT,
		.submit = {.type = s->is_payment_rule ? TYPE_CONSTITUTIONAL
						      : TYPE_STANDARD,
			   .title = text_of("A proposal"),
			   .actions = {.list = &action,
				       .count = s->is_payment_rule}}};
	struct governance_params params = s->params;

	params.value[PARAM_VOTE_EARLY_END] = has_flag;
	gov_init(n, &params);
	governance_set_protocol(n->g, PROTOCOL_EARLY_END);
	for (uint32_t i = 0; i < ACCOUNTS; i++)
		gov_account(n, s->tokens[i], s->points[i]);
	for (uint32_t i = 0; i < ACCOUNTS; i++)
		if (s->delegate[i] != i)
			assert_int_equal(gov_delegate(n, i, DELEGATION_FULL,
						      s->delegate[i], 0, 0),
					 ERR_OK);
	assert_int_equal(gov_apply(n, 0, &submit, NULL), ERR_OK);
	gov_finish(n, 1);
}

/* Cast up to `count` ballots while the vote is open. Returns their number. */
static uint32_t play(struct test_gov *n, const struct scenario *s,
		     uint32_t count)
{
	for (uint32_t i = 0; i < count; i++) {
		if (s->ballots[i].after_ms > 0)
			gov_sleep(n, s->ballots[i].after_ms);
		if (gov_see(n, 1)->state != STATE_VOTING)
			return i;
		assert_int_equal(gov_vote(n, s->ballots[i].account, 1,
					  s->ballots[i].choice),
				 ERR_OK);
	}
	return count;
}

static struct result finish(struct test_gov *n)
{
	while (gov_see(n, 1)->state == STATE_VOTING)
		gov_finish(n, 1);
	return (struct result){gov_see(n, 1)->state != STATE_REJECTED,
			       gov_see(n, 1)->burnt > 0};
}

static bool has_voted(const struct scenario *s, uint32_t cast, uint32_t account)
{
	for (uint32_t i = 0; i < cast; i++)
		if (s->ballots[i].account == account)
			return true;
	return false;
}

/* Without the flag, the first `cast` ballots are followed by the choices of the
 * other accounts, which are the digits of `way` in base 4. */
static struct result full_vote(const struct scenario *s, uint32_t cast,
			       uint32_t way)
{
	struct test_gov n;

	begin(&n, s, false);
	assert_int_equal(play(&n, s, cast), cast);
	for (uint32_t i = 0; i < ACCOUNTS; i++) {
		if (has_voted(s, cast, i))
			continue;
		if (way % 4 != STAY_AWAY)
			assert_int_equal(gov_vote(&n, i, 1, way % 4), ERR_OK);
		way /= 4;
	}

	const struct result result = finish(&n);

	gov_fini(&n);
	return result;
}

/* Returns the number of ways in which the others could have voted. */
static uint32_t compare(const struct scenario *s, uint32_t cast,
			struct result early)
{
	uint32_t ways = 1;

	for (uint32_t i = 0; i < ACCOUNTS; i++)
		ways *= has_voted(s, cast, i) ? 1 : 4;
	for (uint32_t way = 0; way < ways; way++) {
		const struct result full = full_vote(s, cast, way);

		assert_int_equal(early.has_passed, full.has_passed);
		assert_true(!early.is_forfeited || full.is_forfeited);
	}
	return ways;
}

static void an_early_end_has_the_result_of_every_full_vote(void **state)
{
	uint32_t early[2] = {0}, with_further = 0, in_full = 0;
	struct chance c;

	(void)state;
	chance_init(&c, 1);
	for (uint32_t i = 0; i < SCENARIOS; i++) {
		struct scenario s;
		struct test_gov n;

		choose(&s, &c);
		begin(&n, &s, true);

		const uint32_t cast = play(&n, &s, BALLOTS);
		const struct result result = finish(&n);
		const struct proposal *p = gov_see(&n, 1);

		if (p->voting_end_ms >=
		    p->voting_start_ms + p->rules.voting_ms) {
			in_full++;
		} else if (compare(&s, cast, result) > 1) {
			early[result.has_passed]++;
			with_further += p->rules.further.count > 0;
		}
		gov_fini(&n);
	}
	printf("%u passed early, %u were rejected early, %u of both had "
	       "further thresholds, %u ran in full\n",
	       early[true], early[false], with_further, in_full);
	assert_true(early[true] >= 30 && early[false] >= 30);
	assert_true(with_further >= 30 && in_full >= 30);
}

TEST_SUITE(test_early_end_property)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			an_early_end_has_the_result_of_every_full_vote),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
