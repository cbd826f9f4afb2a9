/* Tests of recent ballots, waiting results and appeals against them.
 * SPEC authority 2.11. */
#include "governance/authority/review.h"
#include "governance/members/general_appeal.h"
#include "governance/offices/office.h"
#include "tests/unit/support/hidden_fixture.h"

#include "tests/unit/support/suite.h"

#define COUNCILLOR   3
#define NEWCOMER     200 /* the first of NEWCOMERS */
#define NEWCOMERS    6U
#define PERIOD_MS    (3 * MS_DAY)
#define WEEK_MS	     (7 * MS_DAY)
#define SHORT_MS     (120 * MS_SECOND)
#define HALT_LOSS_MS (5 * MS_SECOND)

static void set(const char *name, uint64_t value)
{
	assert_true(governance_param_find(name) < PARAM_COUNT);
	parameters()[governance_param_find(name)] = value;
}

static int planned(void **state)
{
	club_plan(*(const uint32_t *)*state);
	genesis_preset_members(&club->genesis);
	governance_params_permit_hidden(&club->genesis.governance);
	club->genesis.offices[club->genesis.office_count++] =
		(struct office_rules){.name = "Board",
				      .seats = 1,
				      .method = COUNT_APPROVAL + 1,
				      .groups = 1,
				      .nomination_ms = WEEK_MS};
	set("members.protection", 1);
	set("register.probation_ms", 30 * MS_DAY);
	set("register.appeal_ms", 30 * MS_DAY);
	set("standard.delay_ms", MS_DAY);
	set("standard.voting_ms", WEEK_MS);
	set("standard.voting_min_ms", SHORT_MS);
	set("standard.late_window_bp", 2500);
	set("standard.timelock_ms", 2 * MS_DAY);
	return 0;
}

static void start_with_newcomers(void)
{
	world_start(club);
	enact(invite(100, NEWCOMERS));
	for (uint32_t i = 0; i < NEWCOMERS; i++)
		assert_does(100 + i, accept_as(NEWCOMER + i, ""));
}

static int started(void **state)
{
	planned(state);
	start_with_newcomers();
	return (int)genesis_check(&club->genesis, NULL);
}

static const struct review *review_of(uint32_t number)
{
	return governance_review(gov(), number);
}

static struct payload statutes(void)
{
	return propose(TYPE_STANDARD,
		       (struct action){ACTION_TEXT, .text = {words("Agreed")}});
}

static struct payload contest(uint32_t number)
{
	return propose(TYPE_STANDARD,
		       (struct action){ACTION_APPEAL_RESULT,
				       .appeal_result = {number}});
}

static uint32_t open_latest(void)
{
	const uint32_t n = latest();

	if (proposal_is_hidden(proposal_of(n))) {
		club_wait(1);
		run_until(n, HIDDEN_KEYED);
	}
	if (proposal_of(n)->state == STATE_SUBMITTED)
		wait_until(proposal_of(n)->voting_start_ms);
	return n;
}

static uint32_t propose_and_open(uint32_t who, struct payload p)
{
	assert_does(who, p);
	return open_latest();
}

static void cast(uint32_t number, enum choice choice, uint32_t first,
		 uint32_t count)
{
	for (uint32_t who = first; who < first + count; who++)
		assert_does(who, ballot(number, choice));
}

/* Six established ballots and one recent ballot, so an appeal needs four. */
static uint32_t doubtful(struct payload p)
{
	const uint32_t n = propose_and_open(0, p);

	cast(n, CHOICE_FOR, 0, 6);
	cast(n, CHOICE_FOR, NEWCOMER, 1);
	end_voting(n);
	return n;
}

static void assert_counts(uint32_t number, uint32_t established,
			  uint32_t recent)
{
	assert_int_equal(review_of(number)->established, established);
	assert_int_equal(review_of(number)->recent, recent);
}

static void assert_overturned(uint32_t number, uint32_t by)
{
	assert_int_equal(proposal_of(number)->state, STATE_CANCELLED);
	assert_int_equal(proposal_of(number)->reason, REASON_APPEALED);
	assert_int_equal(review_of(number)->upheld, by);
	club_wait(1); /* reloads the state */
}

static void established_ballots_decide_immediately(void **state)
{
	const uint32_t n = propose_and_open(0, submit());

	(void)state;
	cast(n, CHOICE_FOR, 0, 4);
	cast(n, CHOICE_AGAINST, 0, 1);
	assert_counts(n, 4, 0);
	end_voting(n);
	assert_int_equal(proposal_of(n)->state, STATE_PASSED);
	assert_gets(1, contest(n), ERR_NO_APPEAL);
	assert_gets(1, contest(n + 9), ERR_UNKNOWN_PROPOSAL);
}

static void a_recent_ballot_delays_the_result_by_three_days(void **state)
{
	(void)state;
	for (int has_action = 0; has_action < 2; has_action++) {
		const uint32_t n = doubtful(has_action ? statutes() : submit());

		assert_counts(n, 6, 1);
		assert_true(governance_is_recent_voter(gov(), n,
						       index_of(NEWCOMER)));
		club_wait(PERIOD_MS - 1);
		assert_int_equal(proposal_of(n)->state, STATE_QUEUED);
		club_wait(1);
		assert_int_equal(proposal_of(n)->state,
				 has_action ? STATE_EXECUTED : STATE_PASSED);
		assert_gets(1, contest(n), ERR_NO_APPEAL);
	}
}

static void version_11_has_no_review(void **state)
{
	(void)state;
	assert_int_equal(proposal_of(doubtful(submit()))->state, STATE_PASSED);
	assert_null(review_of(1));
	assert_gets(1, contest(1), ERR_MALFORMED);
}

static void an_appeal_needs_more_than_half_of_the_established(void **state)
{
	(void)state;
	for (uint32_t support = 3; support <= 4; support++) {
		const uint32_t n = doubtful(statutes());

		assert_gets(NEWCOMER, contest(n), ERR_NOT_ELIGIBLE);

		const uint32_t a = propose_and_open(8, contest(n));

		assert_gets(7, contest(n), ERR_NO_APPEAL);
		assert_int_equal(proposal_of(a)->conditions.holds_roll_ms, 0);
		assert_gets(NEWCOMER, ballot(a, CHOICE_AGAINST),
			    ERR_NOT_ELIGIBLE);
		cast(a, CHOICE_FOR, 0, support);
		assert_int_equal(see_out(a), support == 4 ? STATE_EXECUTED
							  : STATE_REJECTED);
		if (support == 4)
			assert_overturned(n, a);
		else
			assert_int_equal(see_out(n), STATE_EXECUTED);
	}
}

static void proxies_cannot_cancel_a_result(void **state)
{
	const uint32_t n = doubtful(submit());

	(void)state;
	assert_does(7, delegate_to(0));
	assert_does(8, delegate_to(1));
	cast(propose_and_open(0, contest(n)), CHOICE_FOR, 0, 3);
	assert_int_equal(see_out(n), STATE_PASSED);
}

static void the_last_appeal_ends_within_13_days(void **state)
{
	const uint32_t n = doubtful(submit());
	const uint64_t closed_ms = club->time_ms;

	(void)state;
	club_wait(PERIOD_MS - 1);
	assert_does(7, appeal(APPEAL_GENERAL));

	const uint32_t a = propose_and_open(8, contest(n));

	cast(a, CHOICE_FOR, 0, 4);
	/* Each change of the outcome extends the appeal. */
	for (uint32_t i = 0; i < 7; i++) {
		wait_until(proposal_of(a)->voting_end_ms - 1);
		cast(a, i % 2 ? CHOICE_FOR : CHOICE_AGAINST, 0, 1);
	}
	assert_int_equal(proposal_of(n)->state, STATE_QUEUED);
	assert_does(7, appeal(APPEAL_GENERAL));
	assert_int_equal(see_out(n), STATE_PASSED);
	assert_in_range(proposal_of(n)->ended_ms, closed_ms + 12 * MS_DAY,
			closed_ms + 13 * MS_DAY);
}

static void a_general_appeal_during_the_vote_cancels_it(void **state)
{
	(void)state;
	assert_does(1, appeal(APPEAL_GENERAL));
	club_wait(2 * MS_DAY);

	const uint32_t n = propose_and_open(0, statutes());

	cast(1, CHOICE_FOR, 1, 3);
	cast(n, CHOICE_FOR, 0, 1);
	cast(n, CHOICE_FOR, NEWCOMER, NEWCOMERS);
	cast(n, CHOICE_AGAINST, 1, 3);
	assert_int_equal(see_out(1), STATE_EXECUTED);
	end_voting(n);
	assert_overturned(n, 1);
}

/* Proposal 2 is a general appeal that passes while proposal 1 waits. */
static void win_general_appeal(uint32_t support)
{
	doubtful(submit());
	cast(propose_and_open(8, appeal(APPEAL_GENERAL)), CHOICE_FOR, 0,
	     support);
	club_wait(PERIOD_MS);
	assert_int_equal(proposal_of(1)->state, STATE_QUEUED);
	assert_int_equal(see_out(2), STATE_EXECUTED);
}

static void a_strong_general_appeal_cancels_a_waiting_result(void **state)
{
	(void)state;
	win_general_appeal(4);
	assert_overturned(1, 2);
}

static void a_weak_general_appeal_only_delays_it(void **state)
{
	(void)state;
	win_general_appeal(3);
	assert_int_equal(see_out(1), STATE_PASSED);
}

static void carried_votes_of_newcomers_are_recent(void **state)
{
	(void)state;
	assert_does(NEWCOMER, delegate_to(0));
	assert_does(7, delegate_to(1));
	assert_does(8, delegate_to(NEWCOMER + 1));

	const uint32_t n = propose_and_open(0, submit());

	cast(n, CHOICE_FOR, 0, 2);
	end_voting(n);
	assert_counts(n, 2, 1);
	assert_int_equal(proposal_of(n)->state, STATE_QUEUED);
	cast(propose_and_open(0, submit()), CHOICE_FOR, NEWCOMER + 1, 1);
	end_voting(n + 1);
	assert_counts(n + 1, 0, 2);
}

static void a_member_replaces_the_ballot_of_a_recent_proxy(void **state)
{
	struct payload p = submit();

	(void)state;
	assert_does(7, delegate_to(NEWCOMER));
	assert_does(8, delegate_to(0));
	p.submit.privacy = PRIVACY_SECRET;

	const uint32_t n = propose_and_open(0, p);

	assert_does(0, hidden(8, n, CHOICE_FOR));
	assert_counts(n, 0, 0);
	assert_does(NEWCOMER, hidden(7, n, CHOICE_FOR));
	assert_counts(n, 0, 1);
	assert_does(7, hidden(7, n, CHOICE_AGAINST));
	assert_does(7, hidden(7, n, CHOICE_FOR));
	assert_counts(n, 1, 0);
}

static uint32_t begin_short_vote(void)
{
	struct payload p = submit();

	p.submit.starts_ms = club->time_ms + 2 * MS_DAY;
	p.submit.ends_ms = p.submit.starts_ms + SHORT_MS;
	return propose_and_open(0, p);
}

static void recent_ballots_are_no_attendance(void **state)
{
	const uint32_t n = begin_short_vote();

	(void)state;
	cast(n, CHOICE_FOR, 0, 2);
	cast(n, CHOICE_FOR, NEWCOMER, NEWCOMERS);
	assert_int_equal(proposal_of(n)->conditions.own_ballots, 2);
	club_wait(SHORT_MS);
	assert_true(proposal_of(n)->conditions.is_continued);
}

static void a_short_vote_waits_if_a_third_may_have_won_it(void **state)
{
	(void)state;
	assert_does(8, delegate_to(0));
	for (uint32_t in_favour = 3; in_favour >= 2; in_favour--) {
		const uint32_t n = begin_short_vote();

		cast(n, CHOICE_FOR, 0, in_favour);
		cast(n, CHOICE_ABSTAIN, in_favour, 5 - in_favour);
		club_wait(SHORT_MS);
		assert_int_equal(proposal_of(n)->state,
				 in_favour == 3 ? STATE_PASSED : STATE_QUEUED);
	}
}

static void call_board_election(void)
{
	struct election_definition *d = definition_begin(COUNT_APPROVAL, 0);
	const struct payload stand = {PAYLOAD_OFFICE,
				      .office = {.step = OFFICE_STAND,
						 .name = "Board",
						 .proposal = 1}};

	d->office = OFFICE_NAMED;
	d->seats = club->genesis.offices[0].seats;
	office_name_set(d->office_name, words("Board"));
	assert_does(0, propose(TYPE_STANDARD, definition_action()));
	for (uint32_t i = 0; i < 3; i++)
		assert_does(i, stand);
}

/* A general appeal passes before or after the end of an election, whose winner
 * has two recent votes and whose loser has three established votes. */
static enum proposal_state elect_beside_appeal(uint32_t support,
					       uint64_t appeal_in_ms)
{
	call_board_election();
	club_wait(appeal_in_ms);
	cast(propose_and_open(8, appeal(APPEAL_GENERAL)), CHOICE_FOR, 0, 7);
	if (proposal_of(1)->state == STATE_SUBMITTED)
		wait_until(proposal_of(1)->voting_start_ms);
	for (uint32_t i = 0; i < 3 + support; i++)
		assert_does(i, definition_ballot(1, i < 3, 1));
	for (uint32_t i = 0; i < 2; i++)
		assert_does(NEWCOMER + i, definition_ballot(1, 0, 1));
	assert_int_equal(see_out(2), STATE_EXECUTED);
	return see_out(1);
}

static void an_ended_general_appeal_spares_a_clear_winner(void **state)
{
	(void)state;
	assert_int_equal(elect_beside_appeal(6, 2 * MS_DAY), STATE_EXECUTED);
}

static void a_running_general_appeal_spares_a_clear_winner(void **state)
{
	(void)state;
	assert_int_equal(elect_beside_appeal(6, WEEK_MS), STATE_EXECUTED);
}

static void a_general_appeal_cancels_a_win_by_recent_votes(void **state)
{
	(void)state;
	assert_int_equal(elect_beside_appeal(5, WEEK_MS), STATE_CANCELLED);
}

static void overruled_proxies_make_no_result_clear(void **state)
{
	(void)state;
	assert_does(NEWCOMER, delegate_to(3));
	cast(propose_and_open(8, appeal(APPEAL_GENERAL)), CHOICE_FOR, 0, 7);
	cast(propose_and_open(0, submit()), CHOICE_FOR, 0, 3);
	cast(2, CHOICE_AGAINST, 3, 2);
	cast(2, CHOICE_FOR, NEWCOMER, 1);
	assert_int_equal(see_out(2), STATE_CANCELLED);
}

/* Three of five ballots are a majority, but three of six are not. */
static void an_election_with_a_vacancy_is_not_clear(void **state)
{
	(void)state;
	club->genesis.offices[0].seats = 3;
	start_with_newcomers();
	call_board_election();
	open_latest();
	cast(propose_and_open(8, appeal(APPEAL_GENERAL)), CHOICE_FOR, 0, 7);
	for (uint32_t i = 0; i < 5; i++)
		assert_does(i, definition_ballot(1, 0, i < 3 ? 3 : 1));
	assert_does(NEWCOMER, definition_ballot(1, 0, 1));
	assert_int_equal(see_out(1), STATE_CANCELLED);
}

static void a_clear_resolution_needs_its_own_appeal(void **state)
{
	(void)state;
	cast(propose_and_open(8, appeal(APPEAL_GENERAL)), CHOICE_FOR, 0, 7);
	doubtful(submit());
	assert_int_equal(see_out(1), STATE_EXECUTED);
	cast(propose_and_open(8, contest(2)), CHOICE_FOR, 0, 4);
	assert_int_equal(see_out(3), STATE_EXECUTED);
	assert_overturned(2, 3);
}

static void a_run_off_waits_for_its_first_round(void **state)
{
	(void)state;
	call_board_election();
	open_latest();
	for (uint32_t i = 0; i < 3; i++)
		assert_does(NEWCOMER + i, definition_ballot(1, i, 1));
	assert_int_equal(see_out(1), STATE_REJECTED);
	assert_int_equal(open_latest(), 2);
	for (uint32_t i = 0; i < 3; i++)
		assert_does(i, definition_ballot(2, 0, 1));
	end_voting(2);
	club_wait(1);
	assert_counts(2, 3, 0);
	assert_true(review_is_waiting(review_of(2), proposal_of(2)));
	cast(propose_and_open(8, contest(2)), CHOICE_FOR, 0, 2);
	assert_int_equal(see_out(3), STATE_EXECUTED);
	assert_overturned(2, 3);
}

static void the_wait_gives_the_council_no_time_to_veto(void **state)
{
	struct payload veto = {PAYLOAD_VETO, .veto = {.reason = words("No")}};

	(void)state;
	veto.veto.proposal = doubtful(submit());
	assert_gets(COUNCILLOR, veto, ERR_WRONG_STATE);
	veto.veto.proposal = doubtful(statutes());
	club_wait(2 * MS_DAY);
	assert_gets(COUNCILLOR, veto, ERR_WRONG_STATE);
	veto.veto.proposal = doubtful(statutes());
	assert_does(COUNCILLOR, veto);
}

static void a_gap_restarts_the_period(void **state)
{
	const uint32_t n = doubtful(submit());

	(void)state;
	club_wait(PERIOD_MS - MS_HOUR);
	club_restore(MS_DAY);
	assert_int_equal(proposal_of(n)->execute_after_ms,
			 club->time_ms + PERIOD_MS);
	club_wait(PERIOD_MS - 1);
	assert_does(8, contest(n));
}

static void a_halt_extends_the_period(void **state)
{
	const uint64_t halt_ms = 400 * MS_DAY;
	const uint32_t n = doubtful(submit());
	const uint64_t until_ms = review_of(n)->until_ms;

	(void)state;
	club_wait(halt_ms);
	assert_int_equal(review_of(n)->until_ms,
			 until_ms + halt_ms - HALT_LOSS_MS);
	assert_does(8, contest(n));
}

#define TEST(name) CLUB_TEST(12, name, started)

TEST_SUITE(test_waiting_results)
{
	const struct CMUnitTest tests[] = {
		TEST(established_ballots_decide_immediately),
		TEST(a_recent_ballot_delays_the_result_by_three_days),
		CLUB_TEST(11, version_11_has_no_review, started),
		TEST(an_appeal_needs_more_than_half_of_the_established),
		TEST(proxies_cannot_cancel_a_result),
		TEST(the_last_appeal_ends_within_13_days),
		TEST(a_general_appeal_during_the_vote_cancels_it),
		TEST(a_strong_general_appeal_cancels_a_waiting_result),
		TEST(a_weak_general_appeal_only_delays_it),
		TEST(carried_votes_of_newcomers_are_recent),
		TEST(a_member_replaces_the_ballot_of_a_recent_proxy),
		TEST(recent_ballots_are_no_attendance),
		TEST(a_short_vote_waits_if_a_third_may_have_won_it),
		TEST(an_ended_general_appeal_spares_a_clear_winner),
		TEST(a_running_general_appeal_spares_a_clear_winner),
		TEST(a_general_appeal_cancels_a_win_by_recent_votes),
		TEST(overruled_proxies_make_no_result_clear),
		CLUB_TEST(12, an_election_with_a_vacancy_is_not_clear, planned),
		TEST(a_clear_resolution_needs_its_own_appeal),
		TEST(a_run_off_waits_for_its_first_round),
		TEST(the_wait_gives_the_council_no_time_to_veto),
		TEST(a_gap_restarts_the_period),
		TEST(a_halt_extends_the_period),
	};

	return cmocka_run_group_tests_name("waiting results", tests, NULL,
					   NULL);
}
