/* Tests of the support that winners need. SPEC elections 4. Counts take many
 * blocks, and the fixture also applies every block to a reloaded state. */
#include "governance/elections/progress.h"
#include "tests/unit/support/definition_fixture.h"
#include "tests/unit/support/members_fixture.h"
#include "tests/unit/support/suite.h"

static void start(uint32_t protocol)
{
	club_plan(protocol);
	genesis_preset_members(&club->genesis);
	assert_int_equal(genesis_param_set(&club->genesis,
					   "election.work_per_block", 3000,
					   NULL),
			 ERR_OK);
	world_start(club);
}

static struct election_definition *resolutions(enum count_method method,
					       uint32_t options)
{
	struct election_definition *d = definition_begin(method, options);

	for (uint32_t i = 0; i < options; i++)
		definition_attach(
			i, (struct action){ACTION_TEXT, .text = {words("Go")}},
			1);
	return d;
}

static struct election_definition *council(uint32_t seats, uint32_t threshold)
{
	struct election_definition *d = definition_begin(COUNT_APPROVAL, 3);

	d->office = OFFICE_COUNCIL;
	d->seats = seats;
	d->threshold = d->threshold_delayed = threshold;
	for (uint32_t i = 0; i < 3; i++)
		d->options[i].account = account_key(i);
	return d;
}

static struct payload election(void)
{
	return propose(TYPE_CONSTITUTIONAL, definition_action());
}

static void consent(uint32_t number, uint32_t who, bool accept)
{
	const struct payload p = {PAYLOAD_CONSENT,
				  .consent = {.proposal = number,
					      .id = proposal_of(number)->id,
					      .accept = accept}};

	assert_does(who, p);
}

/* A ballot is an option from '0', '+' for all options but the first, '*' for
 * all, or '-' for none. */
static uint32_t cast(const char *ballots)
{
	/* An office is free once its last election has ended, and a pause after
	 * a failure. */
	if (governance_proposal_count(gov()) > 0 &&
	    proposal_of(1)->election.office) {
		see_out(governance_proposal_count(gov()));
		club_wait(proposal_of(1)->rules.voting_ms);
	}

	const uint32_t number = open_vote(0, election());
	const struct election_summary s = proposal_of(number)->election;

	for (uint32_t who = 0; s.office && who < s.options; who++)
		consent(number, who, true);
	for (uint32_t who = 0; ballots[who]; who++) {
		const char c = ballots[who];
		const uint32_t first =
			c >= '0' ? (uint32_t)(c - '0') : c == '+';

		assert_does(
			who,
			c == '-' ? ballot(number, CHOICE_AGAINST)
				 : definition_ballot(
					   number, first,
					   c >= '0' ? 1 : s.options - first));
	}
	return number;
}

static void count(uint32_t number)
{
	club_wait(proposal_of(number)->voting_end_ms - club->time_ms);
	while (proposal_of(number)->state == STATE_COUNTING)
		club_wait(1);
	club_wait(1);
}

static void expect(uint32_t number, uint32_t winners, enum shortfall reason,
		   uint32_t left_out)
{
	count(number);

	const struct election_progress *p =
		governance_election_progress(gov(), number);
	uint32_t found = 0;

	for (uint32_t i = 0; i < p->options; i++) {
		if (p->shortfalls.reason[i] == SHORTFALL_NONE)
			continue;
		assert_int_equal(p->shortfalls.reason[i], reason);
		found++;
	}
	assert_int_equal(p->winners.count, winners);
	assert_int_equal(found, left_out);
}

static void an_option_with_actions_passes_its_own_tally(void **state)
{
	(void)state;
	start(PROTOCOL_WINNER_SUPPORT);
	resolutions(COUNT_APPROVAL, 2)->seats = 2;
	expect(cast("000001"), 1, SHORTFALL_TALLY, 1);
	expect(cast("00**11"), 2, SHORTFALL_NONE, 0);
	resolutions(COUNT_SINGLE, 3);
	expect(cast("0001122"), 0, SHORTFALL_NONE, 0);
	assert_int_equal(proposal_of(3)->reason, REASON_NOT_APPROVED);
}

static void splitting_a_project_gains_nothing(void **state)
{
	(void)state;
	start(PROTOCOL_WINNER_SUPPORT);
	for (enum count_method m = COUNT_GREEDY; m <= COUNT_EQUAL_SHARES; m++) {
		struct election_definition *d = resolutions(m, 2);

		d->budget = 90;
		d->options[1].cost = 30;
		expect(cast("0000000-1"), 2, SHORTFALL_NONE, 0);
		d->options[1].cost = 31;
		expect(cast("0000000-1"), 1, SHORTFALL_COST, 1);
		resolutions(m, 10)->budget = 10;
		expect(cast("00000000+"), 4, SHORTFALL_ALLOWANCE, 6);
		expect(cast("000000+++"), 10, SHORTFALL_NONE, 0);
	}
}

static void a_small_group_cannot_control_an_office(void **state)
{
	(void)state;
	start(PROTOCOL_WINNER_SUPPORT);
	council(2, 1);
	expect(cast("000***"), 1, SHORTFALL_MAJORITY, 2);
	council(5, 2);
	expect(cast("0000000++"), 2, SHORTFALL_ALLOWANCE, 1);
	expect(cast("000001122"), 3, SHORTFALL_NONE, 0);
	/* A loser without support does not change the record. */
	expect(cast("000000001"), 2, SHORTFALL_NONE, 0);
}

static void a_withdrawn_candidate_lends_no_approval(void **state)
{
	(void)state;
	start(PROTOCOL_WINNER_SUPPORT);
	council(3, 2);
	consent(cast("0000+++--"), 0, false);
	count(1);
	assert_int_equal(proposal_of(1)->reason, REASON_NOT_APPROVED);
	council(1, 1);
	consent(cast("00000001"), 0, false);
	count(2);
	assert_int_equal(proposal_of(2)->reason, REASON_NO_WINNER);
}

static void a_proposer_can_only_raise_the_minimum(void **state)
{
	struct election_definition *d = definition_begin(COUNT_SINGLE, 2);

	(void)state;
	start(PROTOCOL_WINNER_SUPPORT);
	d->seats = 2;
	d->min_support_bp = 2500;
	expect(cast("0001"), 1, SHORTFALL_MINIMUM, 1);
	d->min_support_bp = 1;
	expect(cast("0001"), 2, SHORTFALL_NONE, 0);
	assert_int_equal(
		governance_election_progress(gov(), 2)->terms.min_support_bp,
		1000);
	assert_gets(0,
		    set_parameter(TYPE_PARAMETER, "election.min_support_bp", 0),
		    ERR_ACTION_NOT_ALLOWED);
}

static void an_award_always_needs_its_own_tally(void **state)
{
	const struct action award = {ACTION_REPUTATION,
				     .reputation = {.account = account_key(1),
						    .kind = 1,
						    .points = 1}};

	(void)state;
	club_plan(PROTOCOL_WINNER_SUPPORT);
	world_start(club);
	definition_begin(COUNT_IRV, 2);
	definition_attach(1, award, 1);
	assert_gets(0, election(), ERR_ACTION_NOT_ALLOWED);
	definition_begin(COUNT_GREEDY, 2);
	definition_attach(1, award, 1);
	expect(cast("00011"), 1, SHORTFALL_TALLY, 1);
}

static void version_9_keeps_its_rules_and_reports_doubt(void **state)
{
	(void)state;
	start(PROTOCOL_ELECTIONS);
	resolutions(COUNT_APPROVAL, 2)->seats = 2;
	expect(cast("000001"), 2, SHORTFALL_NONE, 0);
	assert_true(governance_election_is_doubtful(gov(), 1));
	expect(cast("***"), 2, SHORTFALL_NONE, 0);
	assert_false(governance_election_is_doubtful(gov(), 2));
	for (uint32_t spare = 0; spare <= 1; spare++) {
		council(3 + spare, 2)->min_support_bp = !spare;

		const struct action a = definition_action();

		assert_int_equal(actions_since(&(struct action_list){&a, 1}),
				 10);
	}
}

static void the_version_at_the_end_of_voting_applies(void **state)
{
	(void)state;
	for (uint32_t has_ended = 0; has_ended <= 1; has_ended++) {
		start(PROTOCOL_ELECTIONS);
		club_schedule_upgrade();
		resolutions(COUNT_APPROVAL, 2)->seats = 2;
		cast("000001");
		if (has_ended)
			count(2);
		club_upgrade();
		if (!has_ended)
			expect(2, 1, SHORTFALL_TALLY, 1);
		assert_int_equal(governance_election_is_doubtful(gov(), 2),
				 has_ended);
		assert_int_equal(see_out(2), STATE_EXECUTED);
		club_close(NULL);
	}
}

#define CLOSING(test) cmocka_unit_test_teardown(test, club_close)

TEST_SUITE(test_election_support)
{
	const struct CMUnitTest tests[] = {
		CLOSING(an_option_with_actions_passes_its_own_tally),
		CLOSING(splitting_a_project_gains_nothing),
		CLOSING(a_small_group_cannot_control_an_office),
		CLOSING(a_withdrawn_candidate_lends_no_approval),
		CLOSING(a_proposer_can_only_raise_the_minimum),
		CLOSING(an_award_always_needs_its_own_tally),
		CLOSING(version_9_keeps_its_rules_and_reports_doubt),
		cmocka_unit_test(the_version_at_the_end_of_voting_applies),
	};

	return crypto_init() ? 1 : cmocka_run_group_tests(tests, NULL, NULL);
}
