/* Tests of vote.early_end on a ledger that is reloaded before every block.
 * SPEC governance 7. */
#include "governance/authority/exposure.h"
#include "governance/authority/forecast.h"
#include "governance/offices/office.h"
#include "governance/proposals/early_end.h"
#include "tests/unit/support/definition_fixture.h"
#include "tests/unit/support/members_fixture.h"

#include "tests/unit/support/suite.h"

#define WEEK_MS	  (7 * MS_DAY)
#define WINDOW_MS (WEEK_MS / 8)
#define MAJORITY  5U /* of the nine members, who have equal stakes */

static void set(const char *name, uint64_t value)
{
	assert_int_equal(genesis_param_set(&club->genesis, name, value, NULL),
			 ERR_OK);
}

/* Without a heartbeat, a long wait is no halt if nothing was due. */
static int planned(void **state)
{
	club_plan(*(const uint32_t *)*state);
	set("halt.min_ms", 30 * MS_DAY);
	set("epoch.length_ms", 365 * MS_DAY);
	set("proposal.deposit", 0);
	set("standard.mechanism", MECHANISM_TOKEN);
	set("standard.voting_ms", WEEK_MS);
	set("constitutional.voting_ms", WEEK_MS);
	set("constitutional.delay_ms", 0);
	set("constitutional.timelock_ms", MS_DAY);
	club->genesis.governance.value[PARAM_VOTE_EARLY_END] =
		club->genesis.protocol >= PROTOCOL_EARLY_END;
	return 0;
}

static struct payload resolution(void)
{
	return (struct payload){PAYLOAD_SUBMIT,
				.submit = {.type = TYPE_STANDARD,
					   .title = words("A resolution")}};
}

static void cast(uint32_t number, uint32_t first, uint32_t count,
		 enum choice choice)
{
	for (uint32_t who = first; who < first + count; who++)
		assert_does(who, ballot(number, choice));
}

static uint64_t regular_end_ms(uint32_t number)
{
	return proposal_of(number)->voting_start_ms + WEEK_MS;
}

static bool has_ended_early(uint32_t number)
{
	return early_end_has_occurred(proposal_of(number));
}

static void the_settling_ballot_ends_the_vote_with_either_outcome(void **state)
{
	static const struct {
		enum choice choice;
		enum proposal_state result;
	} CASES[] = {{CHOICE_FOR, STATE_PASSED},
		     {CHOICE_AGAINST, STATE_REJECTED}};

	(void)state;
	world_start(club);
	for (uint32_t i = 0; i < 2; i++) {
		const uint32_t n = open_vote(i, resolution());

		cast(n, 0, MAJORITY - 1, CASES[i].choice);
		assert_true(proposal_of(n)->voting_end_ms == regular_end_ms(n));
		assert_false(has_ended_early(n));
		cast(n, MAJORITY - 1, 1, CASES[i].choice);
		club_wait(1);
		assert_int_equal(proposal_of(n)->state, CASES[i].result);
		assert_true(has_ended_early(n));
		assert_gets(8, ballot(n, CHOICE_FOR), ERR_NOT_VOTING);
	}
}

static void the_timelock_still_applies(void **state)
{
	(void)state;
	world_start(club);

	const uint32_t n = open_vote(0, elect(0, 2, 1));

	cast(n, 0, 7, CHOICE_FOR);
	club_wait(1);
	assert_int_equal(proposal_of(n)->state, STATE_QUEUED);
	club_wait(MS_DAY - 1);
	assert_int_equal(proposal_of(n)->state, STATE_QUEUED);
	club_wait(1);
	assert_int_equal(proposal_of(n)->state, STATE_EXECUTED);
}

/* Everybody votes for the proposal, and it must still run its full period. */
static void clearing_the_flag_forfeits_no_deposit(void **state)
{
	(void)state;
	set("proposal.deposit", 1000 * TOKEN);
	set("epoch.length_ms", 3 * MS_DAY);
	set("standard.quorum_bp", 9000);
	set("standard.approval_bp", 9000);
	world_start(club);

	const uint32_t clearing = open_vote(
		0, set_parameter(TYPE_CONSTITUTIONAL, "vote.early_end", 0));
	const uint32_t n = open_vote(1, resolution());

	cast(clearing, 0, 7, CHOICE_FOR);
	club_wait(1);
	club_wait(MS_DAY);
	/* The change takes effect with the next governance epoch. */
	club_begin(START_MS + (3 * MS_DAY) - 1 - club->time_ms);
	assert_int_equal(club_apply(2, ballot(n, CHOICE_AGAINST)), ERR_OK);
	assert_int_equal(club_apply(3, ballot(n, CHOICE_AGAINST)), ERR_OK);
	club_end();
	club_wait(1);
	assert_false(early_end_is_enabled(governance_params(gov())));
	assert_int_equal(proposal_of(n)->state, STATE_REJECTED);
	assert_int_equal(proposal_of(n)->burnt, 0);
}

static void assert_runs_in_full(struct payload proposal)
{
	const uint32_t n = open_vote(0, proposal);
	const uint64_t end_ms = proposal_of(n)->voting_end_ms;

	cast(n, 0, MEMBERS, CHOICE_FOR);
	club_wait(1);
	assert_int_equal(proposal_of(n)->state, STATE_VOTING);
	assert_true(proposal_of(n)->voting_end_ms >= end_ms);
	assert_false(has_ended_early(n));
}

static void a_vote_without_the_flag_runs_in_full(void **state)
{
	(void)state;
	club->genesis.governance.value[PARAM_VOTE_EARLY_END] = 0;
	world_start(club);
	assert_runs_in_full(resolution());
}

static void a_chosen_end_stays(void **state)
{
	struct payload dated = resolution();

	(void)state;
	world_start(club);
	dated.submit.ends_ms = club->time_ms + 2 * WEEK_MS;
	assert_runs_in_full(dated);
}

static void the_flag_has_no_effect_with_one_vote_per_member(void **state)
{
	(void)state;
	genesis_preset_members(&club->genesis);
	world_start(club);
	assert_runs_in_full(resolution());
}

static void tokens_hidden_votes_and_elections_are_exempt(void **state)
{
	struct governance_params params = club->genesis.governance;
	const struct proposal plain = {.privacy = PRIVACY_PUBLIC};
	const struct proposal sealed = {.privacy = PRIVACY_SEALED};
	const struct proposal election = {.election.options = 2};

	(void)state;
	world_start(club);
	assert_true(early_end_applies(&params, &plain));
	assert_false(early_end_applies(&params, &sealed));
	assert_false(early_end_applies(&params, &election));
	params.value[PARAM_POWER_TOKEN] = 1;
	assert_false(early_end_applies(&params, &plain));
}

/* The fifth member settles the vote, and replaces that ballot in the block. */
static void settle_and_reopen(uint32_t number, uint64_t later_ms,
			      enum choice second)
{
	club_begin(later_ms);
	assert_int_equal(club_apply(4, ballot(number, CHOICE_FOR)), ERR_OK);
	assert_int_equal(club_apply(4, ballot(number, second)), ERR_OK);
	club_end();
}

static void a_reopened_vote_gets_its_full_period(void **state)
{
	(void)state;
	world_start(club);

	const uint32_t n = open_vote(0, resolution());

	cast(n, 0, MAJORITY - 1, CHOICE_FOR);
	settle_and_reopen(n, 1, CHOICE_AGAINST);
	assert_true(proposal_of(n)->voting_end_ms == regular_end_ms(n));
}

static void reopening_does_not_shorten_an_extension(void **state)
{
	(void)state;
	world_start(club);

	const uint32_t n = open_vote(0, resolution());

	club_wait(WEEK_MS - MS_HOUR);
	cast(n, 0, MAJORITY - 1, CHOICE_FOR);

	const uint64_t extended_ms = proposal_of(n)->voting_end_ms;

	assert_true(extended_ms > regular_end_ms(n) + WINDOW_MS / 2);
	settle_and_reopen(n, 2 * MS_HOUR, CHOICE_AGAINST);
	assert_true(proposal_of(n)->voting_end_ms >= extended_ms);
	cast(n, 5, 1, CHOICE_FOR);
	club_wait(1);
	assert_int_equal(proposal_of(n)->state, STATE_PASSED);
}

static void a_ballot_in_the_last_millisecond_extends_nothing(void **state)
{
	(void)state;
	world_start(club);

	const uint32_t n = open_vote(0, resolution());

	cast(n, 0, 2, CHOICE_FOR);
	club_begin(regular_end_ms(n) - 1 - club->time_ms);
	assert_int_equal(club_apply(2, ballot(n, CHOICE_FOR)), ERR_OK);
	club_end();
	assert_true(proposal_of(n)->voting_end_ms == regular_end_ms(n));
}

/* Members 0 to 4 settle a vote. In the next, member 8 has no history, which
 * raises power-surge. Returns that vote, at the moment when it falls due. */
static uint32_t vote_with_a_newcomer(uint32_t others)
{
	set("detect.history_min", 1);
	world_start(club);
	cast(open_vote(0, resolution()), 0, MAJORITY, CHOICE_FOR);
	club_wait(1);

	const uint32_t n = open_vote(1, resolution());
	const uint32_t alerts = governance_alert_count(gov());

	cast(n, 0, others, CHOICE_FOR);
	cast(n, 8, 1, CHOICE_FOR);

	const uint64_t forecast_ms = forecast_end_ms(gov(), proposal_of(n));

	club_wait(proposal_of(n)->voting_end_ms - club->time_ms);
	assert_int_equal(governance_alert_count(gov()), alerts + 1);
	assert_true(proposal_of(n)->voting_end_ms == forecast_ms);
	return n;
}

static void no_alert_extends_a_settled_vote(void **state)
{
	(void)state;
	assert_int_equal(proposal_of(vote_with_a_newcomer(4))->state,
			 STATE_PASSED);
}

static void an_alert_still_extends_an_open_outcome(void **state)
{
	(void)state;
	assert_int_equal(proposal_of(vote_with_a_newcomer(3))->state,
			 STATE_VOTING);
}

static void reopening_does_not_shorten_the_extension_by_an_alert(void **state)
{
	(void)state;
	set("detect.history_min", 1);
	world_start(club);
	cast(open_vote(0, resolution()), 4, MAJORITY, CHOICE_FOR);
	club_wait(1);

	const uint32_t n = open_vote(1, resolution());

	club_wait(WEEK_MS - MS_HOUR);
	cast(n, 0, MAJORITY - 1, CHOICE_FOR);
	club_wait(proposal_of(n)->voting_end_ms - club->time_ms);

	const uint64_t delayed_ms = proposal_of(n)->voting_end_ms;

	assert_int_equal(proposal_of(n)->state, STATE_VOTING);
	settle_and_reopen(n, MS_HOUR, CHOICE_AGAINST);
	assert_true(proposal_of(n)->voting_end_ms >= delayed_ms);
}

static void a_built_in_office_has_three_days_of_nominations(void **state)
{
	struct election_definition *d = definition_begin(COUNT_APPROVAL, 0);

	(void)state;
	world_start(club);
	d->office = OFFICE_COUNCIL;
	d->seats = d->threshold = d->threshold_delayed = 1;
	assert_does(0, propose(TYPE_CONSTITUTIONAL, definition_action()));
	club_wait(1);
	assert_int_equal(proposal_of(1)->state, STATE_SUBMITTED);
	assert_true(proposal_of(1)->voting_start_ms ==
		    proposal_of(1)->submitted_ms + 3 * MS_DAY);
}

static void only_a_constitutional_proposal_sets_the_flag(void **state)
{
	const bool is_known = club->genesis.protocol >= PROTOCOL_EARLY_END;

	(void)state;
	club->genesis.governance.value[PARAM_VOTE_EARLY_END] = 0;
	world_start(club);
	assert_int_not_equal(club_send(0, set_parameter(TYPE_PARAMETER,
							"vote.early_end", 1)),
			     ERR_OK);
	assert_int_equal(club_send(0, set_parameter(TYPE_CONSTITUTIONAL,
						    "vote.early_end", 1)) ==
				 ERR_OK,
			 is_known);
}

static void version_12_is_offered_an_upgrade_only_on_request(void **state)
{
	const struct vote_offsets dates = {0};

	(void)state;
	world_start(club);
	assert_false(exposure_of(gov(), 0, PROTOCOL_VERSION_ADVISED, dates)
			     .has_remedy);
	assert_int_equal(exposure_of(gov(), 0, PROTOCOL_VERSION, dates)
				 .action.upgrade.version,
			 PROTOCOL_VERSION);
}

#define TEST(name) CLUB_TEST(13, name, planned)

TEST_SUITE(test_early_end)
{
	const struct CMUnitTest tests[] = {
		TEST(the_settling_ballot_ends_the_vote_with_either_outcome),
		TEST(the_timelock_still_applies),
		TEST(clearing_the_flag_forfeits_no_deposit),
		TEST(a_vote_without_the_flag_runs_in_full),
		TEST(a_chosen_end_stays),
		TEST(the_flag_has_no_effect_with_one_vote_per_member),
		TEST(tokens_hidden_votes_and_elections_are_exempt),
		TEST(a_reopened_vote_gets_its_full_period),
		TEST(reopening_does_not_shorten_an_extension),
		TEST(a_ballot_in_the_last_millisecond_extends_nothing),
		TEST(no_alert_extends_a_settled_vote),
		TEST(an_alert_still_extends_an_open_outcome),
		TEST(reopening_does_not_shorten_the_extension_by_an_alert),
		TEST(a_built_in_office_has_three_days_of_nominations),
		TEST(only_a_constitutional_proposal_sets_the_flag),
		CLUB_TEST(12, only_a_constitutional_proposal_sets_the_flag,
			  planned),
		CLUB_TEST(12, version_12_is_offered_an_upgrade_only_on_request,
			  planned),
	};

	return cmocka_run_group_tests_name("early_end", tests, NULL, NULL);
}
