/* Tests of who votes on the register, of invitations that vote, and of the
 * alert on fast growth. SPEC members 5.4, 7.4; SPEC detectors 2.15. */
#include "governance/detectors/detect.h"
#include "governance/query/voter_power.h"
#include "tests/unit/support/members_fixture.h"
#include "tests/unit/support/suite.h"

#define PROBATION_MS (30 * MS_DAY)

/* Invitation i is accepted with the key 1000 higher than i. */
static uint32_t admit(uint32_t first, uint32_t count)
{
	uint32_t act = enact(invite(first, count));

	club_begin(0);
	for (uint32_t i = first; i < first + count; i++)
		assert_int_equal(club_apply(i, accept_as(i + 1000, "")),
				 ERR_OK);
	club_end();
	return act;
}

static uint32_t voters_in(uint32_t proposal)
{
	return proposal_of(proposal)->total.voters;
}

static struct voter_power power_in(uint32_t proposal, uint32_t who)
{
	struct voter_power power;

	governance_voter_power(gov(), &power, proposal_of(proposal),
			       index_of(who));
	return power;
}

/* ---- Votes on the register ---- */

static void before_version_9_an_appeal_has_the_ordinary_electorate(void **state)
{
	(void)state;
	admit(100, 3);
	carry_through(exclude(4));
	carry_through(replace(5, 205));
	assert_int_equal(voters_in(open_vote(6, appeal(1))), MEMBERS + 2);
	assert_does(1100, ballot(1, CHOICE_AGAINST));
	assert_gets(4, ballot(1, CHOICE_FOR), ERR_NOT_ELIGIBLE);
	assert_gets(5, ballot(1, CHOICE_FOR), ERR_KEY_REPLACED);
	assert_does(205, ballot(1, CHOICE_FOR));
	assert_int_equal(governance_alert_count(gov()), 0);
}

static void new_members_neither_vote_nor_delegate_on_the_register(void **state)
{
	(void)state;
	admit(100, 200); /* More than one slice of the count. */
	assert_does(1100, delegate_to(0));
	assert_does(5, delegate_to(1101));
	assert_does(1101, delegate_to(4));
	assert_does(4, appeal(1));
	assert_does(4, elect(4, 1, 1));
	assert_does(4, set_parameter(TYPE_CONSTITUTIONAL,
				     "invitation.max_per_epoch", 1));
	assert_int_equal(power_in(1, 1100).obstacle.kind, OBSTACLE_PROBATION);
	assert_int_equal(voters_in(open_vote(4, submit())), MEMBERS + 200);
	for (uint32_t n = 1; n <= 3; n++) {
		const struct tally *t = &proposal_of(n)->tally;

		assert_int_equal(voters_in(n), MEMBERS);
		assert_gets(1100, ballot(n, CHOICE_AGAINST), ERR_NOT_ELIGIBLE);
		assert_does(0, ballot(n, CHOICE_AGAINST));
		assert_does(4, ballot(n, CHOICE_FOR));
		assert_int_equal(t->carried[CHOICE_AGAINST - 1].tokens, 0);
		assert_int_equal(t->carried[CHOICE_FOR - 1].tokens, 1);
	}
	assert_int_equal(see_out(1), STATE_EXECUTED);
	assert_int_equal(governance_total(gov())->voters, MEMBERS);
}

static void probation_is_measured_from_the_appealed_act(void **state)
{
	(void)state;
	admit(100, 1);
	club_wait(PROBATION_MS);
	assert_does(0, exclude(4));
	club_wait(1);
	assert_does(0, exclude(5));
	club_wait(MS_DAY);
	assert_int_equal(voters_in(open_vote(4, appeal(2))), MEMBERS);
	assert_int_equal(voters_in(open_vote(5, appeal(3))), MEMBERS + 1);
	assert_does(1100, ballot(open_vote(5, elect(5, 1, 1)), CHOICE_FOR));
}

static void a_recently_excluded_member_votes_on_the_register(void **state)
{
	const uint64_t stake = governance_account(gov(), 4)->power.tokens;

	(void)state;
	carry_through(exclude(4));
	assert_does(5, resign());
	assert_int_equal(voters_in(open_vote(6, elect(6, 1, 1))), MEMBERS - 1);
	assert_gets(5, ballot(1, CHOICE_FOR), ERR_NOT_ELIGIBLE);
	if (!governance_counts_heads(gov()))
		assert_does(4, pay(6, 1000 * TOKEN));
	assert_does(4, ballot(1, CHOICE_AGAINST));
	assert_int_equal(
		proposal_of(1)->tally.choice[CHOICE_AGAINST - 1].power.tokens,
		stake);
	club_wait(PROBATION_MS);
	assert_int_equal(voters_in(open_vote(6, elect(6, 1, 1))), MEMBERS - 2);
}

static void
an_overturned_invitation_removes_its_members_permanently(void **state)
{
	(void)state;
	admit(100, 2);
	carry_through(exclude(1100));
	assert_does(1101, resign());
	overturn(4, 1);
	if (!club_runs_version_9()) {
		overturn(1101, 3);
		assert_int_equal(state_of(1101), MEMBER_ACTIVE);
		return;
	}
	assert_gets(1100, appeal(2), ERR_NO_APPEAL);
	assert_gets(1101, appeal(3), ERR_NO_APPEAL);
	assert_int_equal(state_of(1101), MEMBER_EXCLUDED);
}

static void the_key_from_before_a_recovery_votes_on_the_register(void **state)
{
	struct ballot both[] = {{.proposal = 1, .choice = CHOICE_FOR},
				{.proposal = 2, .choice = CHOICE_FOR}};
	struct payload p = vote(both);

	(void)state;
	assert_does(4, replace(4, 204));
	carry_through(replace(204, 205));
	assert_does(205, replace(205, 206));
	carry_through(replace(206, 207));
	open_vote(6, elect(6, 1, 1));
	open_vote(6, submit());
	assert_int_equal(power_in(1, 207).obstacle.kind, OBSTACLE_NEW_KEY);
	assert_gets(207, ballot(1, CHOICE_AGAINST), ERR_KEY_TOO_NEW);
	assert_gets(206, ballot(1, CHOICE_AGAINST), ERR_KEY_REPLACED);
	assert_gets(4, ballot(1, CHOICE_AGAINST), ERR_KEY_REPLACED);
	p.vote.count = 2;
	assert_gets(204, p, ERR_KEY_REPLACED);
	assert_gets(204, ballot(3, CHOICE_FOR), ERR_KEY_REPLACED);
	assert_does(204, ballot(1, CHOICE_AGAINST));
	assert_does(207, ballot(2, CHOICE_FOR));
	club_wait(PROBATION_MS);
	assert_does(207, ballot(open_vote(6, elect(6, 1, 1)), CHOICE_FOR));
}

static uint64_t delegated_to_0_in(uint32_t proposal)
{
	assert_does(0, ballot(proposal, CHOICE_FOR));
	return proposal_of(proposal)->tally.carried[CHOICE_FOR - 1].tokens;
}

static void a_recovered_key_does_not_delegate_on_the_register(void **state)
{
	(void)state;
	assert_does(5, delegate_to(0));
	carry_through(replace(4, 204));
	carry_through(replace(5, 205));
	assert_does(204, replace(204, 206));
	assert_does(206, delegate_to(0));
	assert_int_equal(delegated_to_0_in(open_vote(6, submit())), 2);
	assert_int_equal(delegated_to_0_in(open_vote(6, elect(6, 1, 1))), 1);
	club_wait(PROBATION_MS);
	assert_int_equal(delegated_to_0_in(open_vote(6, elect(6, 1, 1))), 2);
}

static void a_usurper_cannot_take_the_vote_away_by_resigning(void **state)
{
	(void)state;
	carry_through(replace(4, 204));
	assert_does(204, resign());
	assert_int_equal(voters_in(open_vote(4, appeal(1))), MEMBERS);
	assert_does(4, ballot(1, CHOICE_FOR));
	assert_int_equal(see_out(1), STATE_EXECUTED);
	assert_int_equal(state_of(4), MEMBER_ACTIVE);
	assert_int_equal(act_of(2)->state, REGISTER_OVERTURNED);

	/* The owner's own resignation remains. */
	assert_does(5, resign());
	overturn(5, carry_through(replace(5, 205)));
	assert_int_equal(state_of(5), MEMBER_LEFT);
}

static void
a_vote_on_the_register_decides_nothing_else_during_probation(void **state)
{
	const struct action both[] = {
		{ACTION_REGISTRARS, .registrars = {keys_of(4, 1), 1}},
		{ACTION_TEXT, .text = {words("And")}}};
	struct payload p = submit();

	(void)state;
	p.submit.type = TYPE_CONSTITUTIONAL;
	p.submit.actions = (struct action_list){both, 2};
	admit(100, 1);
	keys_of(4, 1);
	assert_gets(4, p,
		    club_runs_version_9() ? ERR_ACTION_NOT_ALLOWED : ERR_OK);
	club_wait(PROBATION_MS + 1);
	assert_does(4, p);
}

static void older_members_cannot_extend_a_running_probation(void **state)
{
	const bool is_refused = *(const uint32_t *)*state >= 10;
	struct action change = {ACTION_PARAMETER,
				.parameter = {words("register.probation_ms"),
					      PROBATION_MS - 1}};
	struct payload p = submit();

	p.submit.type = TYPE_CONSTITUTIONAL;
	p.submit.actions = (struct action_list){&change, 1};
	admit(100, 1);
	assert_does(4, p);
	change.parameter.value = PROBATION_MS + 1;
	assert_gets(5, p, is_refused ? ERR_ACTION_NOT_ALLOWED : ERR_OK);
	club_wait(PROBATION_MS + 1);
	assert_does(6, p);
}

static void an_acceptance_restarts_the_appeal_period(void **state)
{
	(void)state;
	enact(invite(100, 1));
	club_wait(40 * MS_DAY);
	assert_gets(4, appeal(1), ERR_NO_APPEAL);
	assert_does(100, accept_as(200, ""));
	club_wait(30 * MS_DAY - 1);
	assert_int_equal(governance_may_appeal(gov(), act_of(1), false),
			 club_runs_version_9());
	club_wait(1);
	assert_gets(4, appeal(1), ERR_NO_APPEAL);
}

static void a_late_acceptance_does_not_expose_earlier_members(void **state)
{
	(void)state;
	enact(invite(100, 4));
	assert_does(100, accept_as(200, ""));
	club_wait(1);
	assert_does(101, accept_as(201, ""));
	club_wait(20 * MS_DAY);
	assert_does(102, accept_as(202, ""));
	club_wait(governance_profile(gov(), index_of(200))->joined_ms +
		  30 * MS_DAY - club->time_ms);
	overturn(4, 1);
	assert_int_equal(state_of(200), MEMBER_ACTIVE);
	assert_int_equal(state_of(201), MEMBER_EXCLUDED);
	assert_int_equal(state_of(202), MEMBER_EXCLUDED);
	assert_int_equal(state_of(103), MEMBER_WITHDRAWN);
}

static void an_acceptance_allows_another_appeal(void **state)
{
	(void)state;
	enact(invite(100, 1));
	assert_int_equal(decide(open_vote(4, appeal(1)), CHOICE_AGAINST),
			 STATE_REJECTED);
	assert_gets(5, appeal(1), ERR_NO_APPEAL);
	assert_does(100, accept_as(200, ""));
	club_wait(1);
	if (club_runs_version_9())
		assert_int_equal(
			decide(open_vote(5, appeal(1)), CHOICE_AGAINST),
			STATE_REJECTED);
	assert_gets(6, appeal(1), ERR_NO_APPEAL);
}

/* ---- Invitations that vote ---- */

static void an_invitation_that_is_valid_at_the_snapshot_votes_once(void **state)
{
	struct payload brief = invite(110, 1);

	(void)state;
	brief.register_act.expires_ms = club->time_ms + MS_SECOND;
	enact(brief);
	enact(invite(100, 4));
	enact(withdraw(103, 1));
	assert_does(4, appeal(1));
	assert_int_equal(voters_in(open_vote(4, submit())), MEMBERS + 3);
	assert_int_equal(voters_in(1), MEMBERS);
	assert_int_equal(power_in(2, 100).obstacle.kind, OBSTACLE_INVITED);
	assert_gets(100, ballot(2, CHOICE_FOR), ERR_NOT_MEMBER);
	assert_does(100, accept_as(200, ""));
	assert_gets(100, ballot(2, CHOICE_FOR), ERR_KEY_REPLACED);
	assert_gets(200, ballot(1, CHOICE_FOR), ERR_NOT_ELIGIBLE);
	assert_does(200, ballot(2, CHOICE_FOR));
	assert_int_equal(
		proposal_of(2)->tally.choice[CHOICE_FOR - 1].power.tokens, 1);
	admit(120, 1);
	assert_gets(1120, ballot(2, CHOICE_FOR), ERR_NOT_ELIGIBLE);
	assert_does(101, accept_as(201, ""));
	carry_through(replace(201, 202));
	assert_gets(202, ballot(2, CHOICE_FOR), ERR_KEY_TOO_NEW);
	enact(withdraw(102, 1));
	assert_int_equal(voters_in(2), MEMBERS + 3);
}

static void otherwise_an_invitation_does_not_vote(void **state)
{
	(void)state;
	enact(invite(100, 1));
	assert_int_equal(voters_in(open_vote(4, submit())), MEMBERS);
	assert_does(100, accept_as(200, ""));
	assert_gets(200, ballot(1, CHOICE_FOR), ERR_NOT_ELIGIBLE);
}

/* ---- Growth ---- */

static void growth_raises_an_alert_each_time_it_doubles(void **state)
{
	const struct alert *a;

	(void)state;
	admit(100, 2);
	assert_int_equal(governance_alert_count(gov()), 0);
	admit(110, 3);
	assert_int_equal(governance_alert_count(gov()), 1);
	a = governance_alert(gov(), 1);
	assert_int_equal(a->kind, DETECT_GROWTH);
	assert_int_equal(a->account[0], 0);
	assert_true(a->figure[0] == 3 && a->figure[1] == MEMBERS);
	admit(120, 1);
	assert_int_equal(governance_alert_count(gov()), 2);
	club_wait(30 * MS_DAY + 1);
	admit(130, 3); /* Less than a quarter of 15. */
	assert_int_equal(governance_alert_count(gov()), 2);
	admit(140, 1);
	assert_int_equal(governance_alert_count(gov()), 3);
}

static void growth_without_voting_power_raises_no_alert(void **state)
{
	(void)state;
	admit(100, 20);
	assert_int_equal(governance_alert_count(gov()), 0);
}

/* ---- The upgrade ---- */

static void a_vote_keeps_the_electorate_of_its_submission(void **state)
{
	(void)state;
	club_schedule_upgrade();
	admit(100, 2);
	enact(invite(110, 1));
	carry_through(exclude(4));
	carry_through(replace(5, 205));
	open_vote(6, appeal(3));
	club_upgrade();
	assert_int_equal(voters_in(2), MEMBERS + 1);
	assert_does(1100, ballot(2, CHOICE_AGAINST));
	assert_does(205, ballot(2, CHOICE_AGAINST));

	/* An exclusion from before the upgrade has no stored time. */
	assert_int_equal(voters_in(open_vote(6, appeal(1))), MEMBERS - 1);
	assert_gets(1100, ballot(3, CHOICE_AGAINST), ERR_NOT_ELIGIBLE);
	assert_does(5, ballot(3, CHOICE_FOR));
	assert_does(110, accept_as(210, ""));
	assert_int_equal(see_out(3), STATE_EXECUTED);
	assert_int_equal(state_of(1100), MEMBER_EXCLUDED);
}

/* Registrars propose to exclude `who`, who appeals, and they retract the act.
 */
static enum err appeal_against_exclusion(uint32_t who)
{
	uint32_t act = governance_register_count(gov()) + 1;
	enum err err;

	assert_int_equal(club_apply(0, exclude(who)), ERR_OK);
	err = club_apply(who, appeal(act));
	assert_int_equal(club_apply(0, object(act)), ERR_OK);
	return err;
}

static void a_registrar_cannot_flood_the_queue_of_appeals(void **state)
{
	const uint32_t invitation = admit(100, 1);

	(void)state;
	club_begin(0);
	for (uint32_t i = 0; i < LIMIT_RESERVED_VOTES; i++)
		assert_int_equal(appeal_against_exclusion(4), ERR_OK);
	assert_int_equal(appeal_against_exclusion(4), ERR_TOO_MANY_OPEN);
	assert_int_equal(appeal_against_exclusion(1100), ERR_TOO_MANY_OPEN);
	club_end();
	assert_does(6, appeal(invitation));
	club_wait(proposal_of(1)->rules.delay_ms);
	assert_int_equal(proposal_of(LIMIT_RESERVED_VOTES)->state,
			 STATE_VOTING);
	assert_int_equal(proposal_of(LIMIT_RESERVED_VOTES + 1)->state,
			 STATE_SUBMITTED);
	club_wait(proposal_of(1)->rules.voting_ms);
	assert_int_equal(proposal_of(LIMIT_RESERVED_VOTES + 1)->state,
			 STATE_VOTING);
}

static void own_key_changes_give_no_further_places_in_the_queue(void **state)
{
	(void)state;
	club_begin(0);
	for (uint32_t i = 0; i < LIMIT_RESERVED_VOTES; i++)
		assert_int_equal(appeal_against_exclusion(4), ERR_OK);
	club_end();
	assert_does(5, replace(5, 205));
	assert_does(205, replace(205, 206));
	assert_does(205, appeal(LIMIT_RESERVED_VOTES + 2));
	assert_gets(5, appeal(LIMIT_RESERVED_VOTES + 1), ERR_KEY_REPLACED);
}

TEST_SUITE(test_register_electorate)
{
	const struct CMUnitTest tests[] = {
		HEADS_IN(
			8,
			before_version_9_an_appeal_has_the_ordinary_electorate),
		HEADS_IN(9,
			 new_members_neither_vote_nor_delegate_on_the_register),
		HEADS_IN(9, probation_is_measured_from_the_appealed_act),
		HEADS_IN(9, a_recently_excluded_member_votes_on_the_register),
		TOKENS_IN(9, a_recently_excluded_member_votes_on_the_register),
		HEADS(an_overturned_invitation_removes_its_members_permanently),
		HEADS_IN(9,
			 the_key_from_before_a_recovery_votes_on_the_register),
		HEADS_IN(9, a_usurper_cannot_take_the_vote_away_by_resigning),
		TOKENS_IN(9, a_usurper_cannot_take_the_vote_away_by_resigning),
		HEADS(a_vote_on_the_register_decides_nothing_else_during_probation),
		HEADS_IN(9, older_members_cannot_extend_a_running_probation),
		HEADS_IN(10, older_members_cannot_extend_a_running_probation),
		HEADS(an_acceptance_restarts_the_appeal_period),
		HEADS_IN(9, a_late_acceptance_does_not_expose_earlier_members),
		HEADS(an_acceptance_allows_another_appeal),
		HEADS_IN(9, a_recovered_key_does_not_delegate_on_the_register),
		HEADS_IN(9,
			 own_key_changes_give_no_further_places_in_the_queue),
		HEADS_IN(
			9,
			an_invitation_that_is_valid_at_the_snapshot_votes_once),
		HEADS_IN(8, otherwise_an_invitation_does_not_vote),
		TOKENS_IN(9, otherwise_an_invitation_does_not_vote),
		HEADS_IN(9, a_registrar_cannot_flood_the_queue_of_appeals),
		HEADS_IN(9, growth_raises_an_alert_each_time_it_doubles),
		TOKENS_IN(9, growth_without_voting_power_raises_no_alert),
		HEADS_IN(8, a_vote_keeps_the_electorate_of_its_submission),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
