/* Tests of the roll, the founding period and the base of the quorum.
 * SPEC authority 2.2, 2.3 and 2.5. */
#include "governance/authority/roll.h"
#include "governance/members/general_appeal.h"
#include "governance/query/voter_power.h"
#include "tests/unit/support/members_fixture.h"
#include "tests/unit/support/suite.h"

#define PROBATION_MS (30 * MS_DAY)

static uint64_t *plan(bool is_protected)
{
	club_plan(PROTOCOL_MEMBER_PROTECTION);
	genesis_preset_members(&club->genesis);
	club->genesis.registrars = (struct registrars){0};
	registrars_set(&club->genesis.registrars,
		       &(struct action_registrars){keys_of(0, 1), 1});
	club->genesis.governance.value[PARAM_MEMBERS_PROTECTION] = is_protected;
	return club->genesis.governance.value;
}

static void establish(void)
{
	plan(true);
	world_start(club);
}

static void found_alone(bool is_protected)
{
	plan(is_protected);
	for (uint32_t i = 1; i < MEMBERS; i++)
		club->genesis.accounts[i].stake = 0;
	world_start(club);
}

/* Invitation i is accepted with the key 1000 higher than i. */
static void join(uint32_t who)
{
	assert_does(who, accept_as(who + 1000, ""));
}

static void admit(uint32_t first, uint32_t count)
{
	assert_does(0, invite(first, count));
	for (uint32_t i = 0; i < count; i++)
		join(first + i);
}

/* A vote on authority that is not a vote on the register. */
static struct payload new_council(void)
{
	return propose(
		TYPE_CONSTITUTIONAL,
		(struct action){ACTION_COUNCIL,
				.council = {keys_of(0, 1).list, 1, 1, 1}});
}

static uint32_t base_of(uint32_t number)
{
	struct tally_result result;

	governance_evaluate(gov(), &result, proposal_of(number));
	return (uint32_t)result.base;
}

static bool is_on_roll(uint32_t who)
{
	return roll_has(gov(), index_of(who));
}

static struct obstacle obstacle_in(uint32_t number, uint32_t who)
{
	struct voter_power power;

	governance_voter_power(gov(), &power, proposal_of(number),
			       index_of(who));
	return power.obstacle;
}

static void enable_protection(void)
{
	const uint32_t number = open_vote(
		0, set_parameter(TYPE_CONSTITUTIONAL, "members.protection", 1));

	assert_does(0, ballot(number, CHOICE_FOR));
	assert_int_equal(see_out(number), STATE_EXECUTED);
	club_wait(MS_DAY);
	assert_true(is_on_roll(0));
}

static void newcomers_vote_only_on_resolutions(void **state)
{
	(void)state;
	establish();
	assert_false(roll_is_founding(gov()));
	admit(100, 2);
	assert_does(1101, delegate_to(0));
	assert_int_equal(base_of(open_vote(4, new_council())), MEMBERS);
	assert_gets(1100, ballot(1, CHOICE_FOR), ERR_NOT_ELIGIBLE);
	assert_int_equal(obstacle_in(1, 1100).kind, OBSTACLE_PROBATION);
	assert_does(0, ballot(1, CHOICE_FOR));
	assert_int_equal(proposal_of(1)->tally.carried[0].tokens, 0);
	assert_does(1100, ballot(open_vote(4, submit()), CHOICE_FOR));
}

static void the_roll_is_counted_at_the_opening(void **state)
{
	(void)state;
	establish();
	admit(100, 1);
	club_wait(PROBATION_MS - MS_HOUR);
	assert_does(4, elect(4, 1, 1));
	club_wait(2 * MS_HOUR);
	assert_does(1100, ballot(1, CHOICE_AGAINST));
}

static void an_appeal_has_the_roll_of_its_submission(void **state)
{
	(void)state;
	establish();
	admit(100, 1);
	club_wait(PROBATION_MS - MS_DAY);
	assert_does(0, exclude(4));
	club_wait(2 * MS_DAY);
	assert_true(is_on_roll(1100));
	assert_does(1100, ballot(open_vote(4, appeal(2)), CHOICE_FOR));
}

static void a_late_acceptance_revives_no_old_roll(void **state)
{
	(void)state;
	establish();
	assert_does(0, invite(100, 1));
	club_wait(MS_DAY);
	admit(110, 1);
	club_wait(PROBATION_MS + MS_DAY);
	join(100);
	assert_does(1110, ballot(open_vote(4, appeal(1)), CHOICE_AGAINST));
	assert_gets(1100, ballot(1, CHOICE_AGAINST), ERR_NOT_ELIGIBLE);
}

static void an_act_never_counts_in_its_own_appeal(void **state)
{
	(void)state;
	plan(true)[PARAM_REGISTER_APPEAL_MS] = 2 * PROBATION_MS;
	world_start(club);
	admit(100, 1);
	assert_does(0, exclude(4));
	club_wait(DELAY_MS);
	club_wait(PROBATION_MS + MS_DAY);
	assert_does(4, ballot(open_vote(4, appeal(2)), CHOICE_FOR));
	assert_gets(1100, ballot(open_vote(5, appeal(1)), CHOICE_AGAINST),
		    ERR_NOT_ELIGIBLE);
}

static void only_the_member_appeals_against_an_own_act(void **state)
{
	(void)state;
	establish();
	assert_does(4, resign());
	assert_does(5, replace(5, 205));
	assert_gets(6, appeal(1), ERR_NO_APPEAL);
	assert_gets(6, appeal(2), ERR_NO_APPEAL);
	assert_does(4, appeal(1));
	assert_does(5, appeal(2));
}

static void halts_extend_the_probation(void **state)
{
	uint64_t *value = plan(true);

	(void)state;
	value[PARAM_HALT_MIN_MS] = 2 * MS_HOUR;
	value[PARAM_REGISTER_PROBATION_MS] = MS_HOUR;
	world_start(club);
	admit(100, 1);
	/* More halts than the record can list. Each costs 5 seconds. */
	for (uint32_t i = 0; i < 40; i++)
		club_wait(MS_DAY);

	const uint64_t left_ms = MS_HOUR - 40 * (5 * MS_SECOND);

	assert_int_equal(governance_probation_end_ms(gov(), index_of(1100)),
			 club->time_ms + left_ms + 1);
	club_wait(left_ms);
	assert_false(is_on_roll(1100));
	club_wait(1);
	assert_true(is_on_roll(1100));
}

static void a_gap_restarts_only_running_probations(void **state)
{
	(void)state;
	plan(true)[PARAM_REGISTER_PROBATION_MS] = MS_HOUR;
	world_start(club);
	admit(100, 1);
	club_wait(MS_SECOND);
	admit(101, 1);
	for (uint32_t i = 0; i < 2; i++) {
		club_wait(MS_HOUR - 1);
		club_restore(MS_SECOND);
		assert_true(is_on_roll(1100));
	}
	assert_int_equal(governance_probation_end_ms(gov(), index_of(1101)),
			 club->time_ms + MS_HOUR + 1);
	club_wait(MS_HOUR - 1);
	assert_false(is_on_roll(1101));
	club_wait(2);
	assert_true(is_on_roll(1101));
}

/* Returns when probation would have ended, and act 1 is under appeal. */
static void appeal_late(void)
{
	club_wait(PROBATION_MS - 2 * MS_SECOND);
	open_vote(5, appeal(1));
	club_wait(2 * MS_SECOND);
}

static void an_appeal_extends_the_probation(void **state)
{
	(void)state;
	establish();
	admit(100, 1);
	appeal_late();
	assert_int_equal(base_of(open_vote(0, new_council())), MEMBERS);
	assert_true(obstacle_in(2, 1100).until_ms >
		    proposal_of(1)->voting_end_ms);
	assert_int_equal(decide(1, CHOICE_AGAINST), STATE_REJECTED);
	assert_true(is_on_roll(1100));
	assert_gets(1100, ballot(2, CHOICE_FOR), ERR_NOT_ELIGIBLE);
}

static void an_appeal_against_an_own_act_holds_no_roll(void **state)
{
	(void)state;
	establish();
	assert_does(4, resign());
	assert_does(5, replace(5, 205));
	admit(100, 1);
	club_wait(PROBATION_MS - MS_SECOND);
	assert_does(4, appeal(1));
	assert_does(5, appeal(2));
	club_wait(2 * MS_SECOND);
	assert_true(is_on_roll(1100));
}

static void win_appeal(uint32_t act)
{
	const uint32_t number = open_vote(0, appeal(act));

	assert_does(0, ballot(number, CHOICE_FOR));
	assert_int_equal(see_out(number), STATE_EXECUTED);
}

static void a_hold_exposes_only_the_members_of_the_appealed_act(void **state)
{
	(void)state;
	plan(true)[governance_param_find("standard.voting_ms")] = 20 * MS_DAY;
	world_start(club);
	for (uint32_t who = 100; who <= 120; who += 10) {
		assert_does(0, invite(who, 2));
		join(who);
	}
	appeal_late();
	/* Late acceptances keep all three invites appealable. */
	for (uint32_t who = 101; who <= 121; who += 10)
		join(who);
	assert_does(6, appeal(3)); /* After the probation of 1120. */
	assert_false(is_on_roll(1110));
	win_appeal(APPEAL_GENERAL);
	assert_int_equal(state_of(1100), MEMBER_EXCLUDED);
	assert_int_equal(state_of(1110), MEMBER_ACTIVE);
	assert_int_equal(state_of(1111), MEMBER_EXCLUDED);
	assert_int_equal(state_of(1120), MEMBER_ACTIVE);
}

static void an_extended_probation_cannot_be_raised(void **state)
{
	(void)state;
	establish();
	admit(100, 1);
	appeal_late();
	assert_gets(0,
		    set_parameter(TYPE_CONSTITUTIONAL, "register.probation_ms",
				  2 * PROBATION_MS),
		    ERR_ACTION_NOT_ALLOWED);
}

/* The long vote has the same effect as a long queue of appeals. */
static void an_undecided_appeal_holds_the_roll_for_60_days(void **state)
{
	(void)state;
	plan(true)[governance_param_find("standard.voting_ms")] = 90 * MS_DAY;
	world_start(club);
	admit(100, 1);

	const uint64_t end_ms = club->time_ms + PROBATION_MS + 60 * MS_DAY;

	appeal_late();
	club_wait(end_ms - club->time_ms);
	assert_false(is_on_roll(1100));
	club_wait(1);
	assert_true(is_on_roll(1100));
	assert_int_equal(governance_probation_end_ms(gov(), index_of(1100)),
			 club->time_ms);
	assert_int_equal(proposal_of(1)->state, STATE_VOTING);
}

static void overturned_members_miss_a_vote_of_the_same_block(void **state)
{
	(void)state;
	establish();
	admit(100, 1);
	appeal_late();
	assert_does(5, ballot(1, CHOICE_FOR));
	club_wait(proposal_of(1)->voting_end_ms - club->time_ms);
	assert_int_equal(proposal_of(1)->state, STATE_QUEUED);
	assert_int_equal(base_of(open_vote(0, new_council())), MEMBERS);
	assert_int_equal(proposal_of(1)->state, STATE_EXECUTED);
}

static void an_excluded_member_proposes_and_votes_until_decided(void **state)
{
	(void)state;
	establish();
	assert_does(0, exclude(4));
	club_wait(DELAY_MS);
	appeal_late();
	assert_does(4, ballot(open_vote(4, elect(5, 1, 1)), CHOICE_FOR));
	decide(1, CHOICE_AGAINST);
	assert_gets(4, submit(), ERR_NOT_ELIGIBLE);
}

static void only_a_trusted_recovery_votes_immediately(void **state)
{
	(void)state;
	establish();
	assert_does(4, guardians(8, 1, 1));
	assert_does(5, guardians(8, 1, 1));
	open_vote(0, new_council());
	open_vote(0, elect(1, 1, 1));
	assert_does(5, ballot(1, CHOICE_FOR));
	assert_does(8, replace(4, 204));
	assert_does(8, replace(5, 205));
	assert_does(0, replace(6, 206));
	club_wait(DELAY_MS);
	assert_does(204, ballot(1, CHOICE_FOR));
	assert_gets(4, ballot(1, CHOICE_FOR), ERR_KEY_REPLACED);
	assert_gets(204, ballot(2, CHOICE_FOR), ERR_KEY_TOO_NEW);
	assert_gets(205, ballot(1, CHOICE_AGAINST), ERR_KEY_TOO_NEW);
	assert_int_equal(obstacle_in(1, 206).until_ms,
			 club->time_ms + PROBATION_MS + 1);
	open_vote(0, new_council());
	assert_gets(206, ballot(3, CHOICE_FOR), ERR_KEY_TOO_NEW);
	assert_does(6, ballot(3, CHOICE_FOR));
}

static void a_proposal_can_mix_the_register_with_other_actions(void **state)
{
	(void)state;
	establish();
	admit(100, 1);

	struct payload mixed = elect(0, 1, 1);
	struct action actions[2] = {mixed.submit.actions.list[0]};

	actions[1] = new_council().submit.actions.list[0];
	mixed.submit.actions = (struct action_list){actions, 2};
	assert_does(4, mixed);
}

static void founding_members_are_on_the_roll_immediately(void **state)
{
	(void)state;
	found_alone(true);
	club_wait(2 * PROBATION_MS);
	assert_int_equal(roll_founder(gov()), 0);
	assert_does(0, invite(100, 3));
	club_wait(PROBATION_MS - 1);
	admit(110, 1);
	club_wait(1);
	assert_int_equal(roll_founder(gov()), NO_ACCOUNT);
	admit(120, 1);
	assert_int_equal(base_of(open_vote(0, elect(0, 1, 1))), 5);
	join(100);
	assert_does(1100, ballot(1, CHOICE_AGAINST));
	assert_does(1110, ballot(1, CHOICE_AGAINST));
	assert_gets(1120, ballot(1, CHOICE_FOR), ERR_NOT_ELIGIBLE);
	assert_does(1100, ballot(open_vote(0, appeal(1)), CHOICE_AGAINST));
	club_wait(2 * PROBATION_MS);
	assert_int_equal(state_of(101), MEMBER_EXPIRED);
	assert_false(is_on_roll(101));
}

static void founding_links_are_restored_only_during_founding(void **state)
{
	(void)state;
	found_alone(true);
	assert_does(0, invite(100, 2));
	assert_does(0, withdraw(100, 1));
	win_appeal(2);
	assert_true(is_on_roll(100));
	club_wait(PROBATION_MS);
	assert_does(0, withdraw(101, 1));
	win_appeal(APPEAL_GENERAL);
	assert_int_equal(state_of(101), MEMBER_WITHDRAWN);
	assert_int_equal(act_of(3)->state, REGISTER_DONE);
	assert_gets(0, appeal(3), ERR_NO_APPEAL);
	assert_does(0, invite(110, 1));
	assert_does(0, withdraw(110, 1));
	win_appeal(5);
	assert_int_equal(state_of(110), MEMBER_INVITED);
}

static void a_vote_fails_if_the_roll_more_than_doubles(void **state)
{
	(void)state;
	found_alone(true);
	assert_does(0, ballot(open_vote(0, new_council()), CHOICE_FOR));
	admit(100, 1);
	assert_int_equal(see_out(1), STATE_EXECUTED);
	assert_does(0, ballot(open_vote(0, elect(0, 1, 1)), CHOICE_FOR));
	assert_does(0, ballot(open_vote(0, appeal(1)), CHOICE_FOR));
	assert_does(0,
		    invite(200, 200)); /* More than one slice of the count. */
	assert_int_equal(see_out(2), STATE_CANCELLED);
	assert_int_equal(proposal_of(2)->reason, REASON_ROLL_DOUBLED);
	assert_int_equal(see_out(3), STATE_EXECUTED);
}

static void new_invitations_enter_the_base_with_their_votes(void **state)
{
	(void)state;
	establish();
	assert_does(0, invite(100, 120));
	for (uint32_t who = 100; who < 103; who++)
		join(who);
	assert_does(1100, delegate_to(1101));
	assert_does(1101, delegate_to(4));
	assert_does(1102, delegate_to(5));
	assert_int_equal(base_of(open_vote(4, submit())), MEMBERS);
	assert_does(4, ballot(1, CHOICE_FOR));
	assert_int_equal(base_of(1), MEMBERS + 2);
	assert_does(1101, ballot(1, CHOICE_FOR));
	assert_int_equal(base_of(1), MEMBERS + 2);
	assert_does(1102, ballot(1, CHOICE_FOR));
	join(103);
	assert_does(1103, ballot(1, CHOICE_AGAINST));
	assert_does(1103, ballot(1, CHOICE_FOR));
	assert_int_equal(base_of(1), MEMBERS + 4);
	assert_int_equal(see_out(1), STATE_PASSED);
}

static void old_invitations_stay_in_the_base_of_resolutions(void **state)
{
	(void)state;
	establish();
	assert_does(0, invite(100, 3));
	club_wait(PROBATION_MS);
	assert_int_equal(base_of(open_vote(4, submit())), MEMBERS + 3);
	club_wait(3 * PROBATION_MS);
	assert_int_equal(base_of(open_vote(4, submit())), MEMBERS + 3);
	assert_int_equal(base_of(open_vote(4, new_council())), MEMBERS);
	assert_does(0, withdraw(100, 1));
	assert_int_equal(base_of(open_vote(4, submit())), MEMBERS + 2);
}

static void later_protection_revives_no_invitation(void **state)
{
	(void)state;
	found_alone(false);
	assert_does(0, invite(100, 3));
	club_wait(4 * PROBATION_MS);
	enable_protection();
	assert_int_equal(base_of(open_vote(0, submit())), 1);
}

static void later_protection_starts_no_founding_period(void **state)
{
	(void)state;
	found_alone(false);
	enable_protection();
	admit(100, 1);
	assert_false(is_on_roll(1100));
}

#define ROLL_TEST(test) cmocka_unit_test_teardown(test, club_close)

TEST_SUITE(test_register_roll)
{
	const struct CMUnitTest tests[] = {
		ROLL_TEST(newcomers_vote_only_on_resolutions),
		ROLL_TEST(the_roll_is_counted_at_the_opening),
		ROLL_TEST(a_gap_restarts_only_running_probations),
		ROLL_TEST(an_appeal_has_the_roll_of_its_submission),
		ROLL_TEST(a_late_acceptance_revives_no_old_roll),
		ROLL_TEST(an_act_never_counts_in_its_own_appeal),
		ROLL_TEST(only_the_member_appeals_against_an_own_act),
		ROLL_TEST(halts_extend_the_probation),
		ROLL_TEST(an_appeal_extends_the_probation),
		ROLL_TEST(an_appeal_against_an_own_act_holds_no_roll),
		ROLL_TEST(a_hold_exposes_only_the_members_of_the_appealed_act),
		ROLL_TEST(an_extended_probation_cannot_be_raised),
		ROLL_TEST(an_undecided_appeal_holds_the_roll_for_60_days),
		ROLL_TEST(overturned_members_miss_a_vote_of_the_same_block),
		ROLL_TEST(an_excluded_member_proposes_and_votes_until_decided),
		ROLL_TEST(only_a_trusted_recovery_votes_immediately),
		ROLL_TEST(a_proposal_can_mix_the_register_with_other_actions),
		ROLL_TEST(founding_members_are_on_the_roll_immediately),
		ROLL_TEST(founding_links_are_restored_only_during_founding),
		ROLL_TEST(a_vote_fails_if_the_roll_more_than_doubles),
		ROLL_TEST(new_invitations_enter_the_base_with_their_votes),
		ROLL_TEST(old_invitations_stay_in_the_base_of_resolutions),
		ROLL_TEST(later_protection_revives_no_invitation),
		ROLL_TEST(later_protection_starts_no_founding_period),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
