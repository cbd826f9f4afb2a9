/* Tests of the general appeal, the limits on quorums and vetoes, reported
 * departures and declined proxies. SPEC authority 2.4 and 2.10. */
#include "tests/unit/support/members_fixture.h"

#include "governance/members/departure.h"
#include "governance/members/general_appeal.h"
#include "governance/members/readers.h"
#include "tests/unit/support/definition_fixture.h"

#include "tests/unit/support/suite.h"

#define COUNCILLOR 3
#define APPEAL_MS  (30 * MS_DAY)

static void plan(bool is_protected)
{
	club_plan(PROTOCOL_MEMBER_PROTECTION);
	genesis_preset_members(&club->genesis);
	club->genesis.governance.value[PARAM_MEMBERS_PROTECTION] = is_protected;
}

static void set(const char *name, uint64_t value)
{
	club->genesis.governance
		.value[governance_param_find_bytes(words(name))] = value;
}

static int protected_club(void **state)
{
	(void)state;
	plan(true);
	set("delegation.max_proxies", 2);
	world_start(club);
	return (int)genesis_check(&club->genesis, NULL);
}

static bool is_protected(void)
{
	return club->genesis.governance.value[PARAM_MEMBERS_PROTECTION];
}

static void win_general_appeal(void)
{
	assert_int_equal(
		decide(open_vote(8, appeal(APPEAL_GENERAL)), CHOICE_FOR),
		STATE_EXECUTED);
}

static void one_vote_undoes_the_acts_of_registrars_only(void **state)
{
	(void)state;
	assert_does(7, guardians(0, 2, 2));
	carry_through(replace(7, 307));
	assert_does(3, replace(3, 303));
	assert_does(303, resign());
	enact(invite(100, 3));
	assert_does(100, accept_as(200, ""));
	enact(withdraw(101, 1));
	carry_through(exclude(4));
	carry_through(replace(5, 305));
	enact(exclude(6));
	open_vote(8, appeal(APPEAL_GENERAL));
	enact(invite(110, 1));
	club_wait(DELAY_MS);
	assert_int_equal(state_of(6), MEMBER_ACTIVE);
	assert_gets(200, ballot(1, CHOICE_AGAINST), ERR_NOT_ELIGIBLE);
	assert_gets(305, ballot(1, CHOICE_AGAINST), ERR_KEY_TOO_NEW);
	assert_does(4, ballot(1, CHOICE_FOR));
	assert_does(5, ballot(1, CHOICE_FOR));
	assert_int_equal(see_out(1), STATE_EXECUTED);
	for (uint32_t n = 1; n <= 9; n++)
		assert_int_equal(act_of(n)->state,
				 n <= 3 || n == 9 ? REGISTER_DONE
						  : REGISTER_OVERTURNED);
	assert_int_equal(state_of(4), MEMBER_ACTIVE);
	assert_int_equal(state_of(200), MEMBER_EXCLUDED);
	assert_int_equal(state_of(101), MEMBER_WITHDRAWN);
	assert_int_equal(state_of(102), MEMBER_WITHDRAWN);
}

static void a_rejection_releases_acts_and_uses_up_nothing(void **state)
{
	(void)state;
	assert_gets(0, appeal(APPEAL_GENERAL), ERR_NO_APPEAL);
	enact(exclude(4));
	open_vote(0, appeal(APPEAL_GENERAL));
	assert_gets(5, appeal(APPEAL_GENERAL), ERR_NO_APPEAL);
	assert_true(governance_may_appeal(gov(), act_of(1), true));
	assert_int_equal(decide(1, CHOICE_AGAINST), STATE_REJECTED);
	assert_int_equal(state_of(4), MEMBER_EXCLUDED);
	win_general_appeal();
	assert_int_equal(state_of(4), MEMBER_ACTIVE);
}

static void registrars_cannot_make_it_fail(void **state)
{
	const struct payload cancel = {PAYLOAD_CANCEL,
				       .cancel = {.proposal = 1}};

	(void)state;
	enact(exclude(4));
	enact(invite(100, 1));
	assert_does(100, accept_as(200, ""));
	assert_does(0, appeal(APPEAL_GENERAL));
	assert_gets(0, cancel, ERR_UNAUTHORISED);
	assert_does(0, object(1));
	club_wait(MS_SECOND);
	assert_int_equal(decide(1, CHOICE_FOR), STATE_EXECUTED);
	assert_int_equal(state_of(200), MEMBER_EXCLUDED);
}

static void an_old_invite_costs_no_voter_the_vote_or_membership(void **state)
{
	(void)state;
	carry_through(exclude(4));
	enact(invite(100, 2));
	assert_does(100, accept_as(200, ""));
	club_wait(2 * APPEAL_MS);
	assert_does(101, accept_as(201, ""));
	open_vote(0, appeal(APPEAL_GENERAL));
	assert_does(200, ballot(1, CHOICE_FOR));
	assert_int_equal(see_out(1), STATE_EXECUTED);
	assert_int_equal(state_of(200), MEMBER_ACTIVE);
	assert_int_equal(state_of(201), MEMBER_EXCLUDED);
	assert_int_equal(state_of(4), MEMBER_EXCLUDED);
	assert_true(governance_may_appeal(gov(), act_of(2), false));
}

static void excluded_members_return_before_newcomers_leave(void **state)
{
	(void)state;
	for (uint32_t who = 1; who < MEMBERS; who++)
		carry_through(exclude(who));
	enact(invite(100, 1));
	assert_does(100, accept_as(200, ""));
	open_vote(0, appeal(APPEAL_GENERAL));
	assert_does(0, resign());
	assert_int_equal(decide(1, CHOICE_FOR), STATE_EXECUTED);
	assert_int_equal(state_of(200), MEMBER_EXCLUDED);
}

static void founding_members_and_their_links_are_spared(void **state)
{
	(void)state;
	plan(true);
	for (uint32_t who = 1; who < MEMBERS; who++) {
		club->genesis.accounts[who].excluded = true;
		club->genesis.accounts[who].stake = 0;
	}
	world_start(club);
	enact(invite(100, 2));
	assert_does(100, accept_as(200, ""));
	assert_does(0,
		    ballot(open_vote(0, appeal(APPEAL_GENERAL)), CHOICE_FOR));
	assert_int_equal(see_out(1), STATE_EXECUTED);
	assert_int_equal(state_of(200), MEMBER_ACTIVE);
	assert_int_equal(state_of(101), MEMBER_INVITED);
}

static void a_flood_is_undone_over_several_blocks(void **state)
{
	(void)state;
	enact(invite(100, 1));
	enact(invite(2000, 256));
	open_vote(8, appeal(APPEAL_GENERAL));
	assert_does(8, ballot(1, CHOICE_FOR));
	while (proposal_of(1)->state == STATE_VOTING)
		club_wait(proposal_of(1)->voting_end_ms - club->time_ms);
	assert_int_equal(state_of(2000), MEMBER_WITHDRAWN);
	assert_does(100, accept_as(200, ""));
	assert_int_equal(see_out(1), STATE_EXECUTED);
	assert_int_equal(state_of(200), MEMBER_EXCLUDED);
}

static void statutes_cannot_stall_a_general_appeal(void **state)
{
	(void)state;
	plan(true);
	set("standard.delay_ms", 14 * MS_DAY);
	set("standard.voting_ms", 30 * MS_DAY);
	set("proposal.max_open", 1);
	world_start(club);
	enact(exclude(4));
	assert_does(8, appeal(1));
	assert_does(8, appeal(APPEAL_GENERAL));
	assert_true(proposal_of(2)->conditions.has_own_slot);
	club_wait(MS_DAY);
	assert_int_equal(decide(2, CHOICE_FOR), STATE_EXECUTED);
	assert_int_equal(club->time_ms - act_of(1)->created_ms, 8 * MS_DAY);
}

static void a_boycott_protects_no_act(void **state)
{
	plan(*(const uint32_t *)*state);
	set("standard.quorum_bp", 5000);
	world_start(club);
	enact(exclude(4));
	assert_int_equal(decide(open_vote(4, appeal(1)), CHOICE_FOR),
			 is_protected() ? STATE_EXECUTED : STATE_REJECTED);
}

static void a_general_appeal_needs_protection(void **state)
{
	enact(exclude(4));
	assert_gets(8, appeal(APPEAL_GENERAL),
		    *(const uint32_t *)*state < PROTOCOL_GENERAL_APPEALS
			    ? ERR_UNKNOWN_ACT
			    : ERR_NO_APPEAL);
}

static enum err veto(struct payload proposal)
{
	assert_does(8, proposal);
	return club_send(
		COUNCILLOR,
		(struct payload){PAYLOAD_VETO,
				 .veto = {governance_proposal_count(gov()),
					  words("No")}});
}

static void the_council_cannot_veto_a_change_of_overseers(void **state)
{
	const enum err barred = is_protected() ? ERR_UNAUTHORISED : ERR_OK;
	const struct action mixed[] = {
		{.kind = ACTION_COUNCIL},
		{ACTION_PARAMETER,
		 .parameter = {words("register.max_per_epoch"), 4}},
	};
	struct election_definition *d = definition_begin(COUNT_APPROVAL, 1);
	struct payload p = propose(TYPE_CONSTITUTIONAL, mixed[0]);

	(void)state;
	assert_int_equal(veto(p), barred);
	p.submit.actions = (struct action_list){mixed, 2};
	assert_int_equal(veto(p), ERR_OK);
	assert_int_equal(veto(submit()), ERR_OK);
	assert_int_equal(veto(elect(7, 1, 1)), barred);
	d->office = OFFICE_REGISTRARS;
	d->threshold = 1;
	d->options[0].account = account_key(8);
	assert_int_equal(
		veto(propose(TYPE_CONSTITUTIONAL, definition_action())),
		barred);
}

static struct payload death(uint32_t who)
{
	struct payload p = exclude(who);

	p.register_act.ground = words("Death: letter of 3 May");
	return p;
}

/* Member 6 votes. Returns the number of members whom that ballot represents. */
static uint64_t proxies_in(uint32_t number)
{
	assert_does(6, ballot(number, CHOICE_FOR));
	return proposal_of(number)->tally.carried[CHOICE_FOR - 1].tokens;
}

static bool has_council_seat(void)
{
	return is_key_of(governance_settings(gov())->council.members,
			 COUNCILLOR);
}

static void a_death_ends_proxies_and_seats(void **state)
{
	const struct public_key key = account_key(COUNCILLOR);

	(void)state;
	assert_does(COUNCILLOR, delegate_to(6));
	assert_does(0, death(COUNCILLOR));
	open_vote(0, submit());
	assert_false(departure_is_reported(gov(), COUNCILLOR));
	assert_does(1, approve(1));
	assert_int_equal(departure_is_reported(gov(), COUNCILLOR),
			 is_protected());
	assert_int_equal(proxies_in(open_vote(0, submit())), !is_protected());
	assert_int_equal(proxies_in(1), 1);
	assert_true(has_council_seat());
	club_wait(DELAY_MS);
	assert_int_equal(has_council_seat(), !is_protected());
	assert_int_equal(governance_received_count(gov(), 6), !is_protected());
	assert_true(governance_key_may_read(gov(), &key, COUNCILLOR, 0));
	overturn(COUNCILLOR, 1);
}

static void a_false_report_is_stopped_and_barred(void **state)
{
	(void)state;
	assert_does(4, delegate_to(6));
	assert_does(5, delegate_to(6));
	enact(death(4));
	enact(death(5));
	open_vote(0, submit());
	assert_does(4, ballot(1, CHOICE_AGAINST));
	assert_gets(6, object(1), ERR_UNAUTHORISED);
	assert_does(4, object(1));
	assert_does(0, object(2));
	assert_int_equal(proxies_in(1), 0);
	assert_int_equal(proxies_in(open_vote(0, submit())), 2);
	assert_gets(2, death(4), ERR_UNAUTHORISED);
	assert_gets(2, death(5), ERR_UNAUTHORISED);
	assert_gets(4, object(enact(exclude(4))), ERR_UNAUTHORISED);
	club_wait(APPEAL_MS);
	assert_does(2, death(5));
	assert_does(2, object(4));
	assert_does(2, death(5));
}

static void
a_general_appeal_bars_only_reports_that_suspend_a_proxy(void **state)
{
	(void)state;
	assert_does(5, delegate_to(6));
	enact(death(4));
	enact(death(5));
	win_general_appeal();
	assert_gets(2, death(5), ERR_UNAUTHORISED);
	overturn(6, enact(death(4)));
	assert_gets(2, death(4), ERR_UNAUTHORISED);
}

static void a_report_after_a_taken_key_ends_no_role(void **state)
{
	(void)state;
	assert_does(COUNCILLOR, delegate_to(6));
	carry_through(replace(COUNCILLOR, 303));
	carry_through(death(303));
	win_general_appeal();
	assert_true(has_council_seat());
	assert_int_equal(proxies_in(open_vote(0, submit())), 1);
}

static struct payload decline(uint32_t who)
{
	return (struct payload){PAYLOAD_UNDELEGATE,
				.undelegate = {.has_principal = true,
					       .principal = account_key(who)}};
}

static void a_proxy_frees_a_place_by_declining(void **state)
{
	(void)state;
	assert_does(4, delegate_to(6));
	assert_does(5, delegate_to(6));
	assert_gets(7, delegate_to(6), ERR_TOO_MANY_DELEGATIONS);
	open_vote(0, submit());
	assert_gets(7, decline(4), ERR_UNKNOWN_DELEGATION);
	assert_gets(6, decline(999), ERR_UNKNOWN_DELEGATION);
	assert_does(6, decline(4));
	assert_int_equal(proxies_in(1), 2);
	assert_int_equal(proxies_in(open_vote(0, submit())), 1);
	assert_does(7, delegate_to(6));
}

static void version_10_has_no_declining(void **state)
{
	(void)state;
	assert_does(4, delegate_to(6));
	assert_gets(6, decline(4), ERR_MALFORMED);
}

#define PROTECTED(test) CLUB_TEST(11, test, protected_club)

TEST_SUITE(test_register_remedies)
{
	const struct CMUnitTest tests[] = {
		PROTECTED(one_vote_undoes_the_acts_of_registrars_only),
		PROTECTED(a_rejection_releases_acts_and_uses_up_nothing),
		PROTECTED(
			a_general_appeal_bars_only_reports_that_suspend_a_proxy),
		PROTECTED(registrars_cannot_make_it_fail),
		PROTECTED(an_old_invite_costs_no_voter_the_vote_or_membership),
		PROTECTED(excluded_members_return_before_newcomers_leave),
		CLUB_TEST(11, founding_members_and_their_links_are_spared,
			  NULL),
		PROTECTED(a_flood_is_undone_over_several_blocks),
		CLUB_TEST(11, statutes_cannot_stall_a_general_appeal, NULL),
		/* The number is the value of members.protection. */
		CLUB_TEST(0, a_boycott_protects_no_act, NULL),
		CLUB_TEST(1, a_boycott_protects_no_act, NULL),
		HEADS_IN(10, a_general_appeal_needs_protection),
		HEADS_IN(11, a_general_appeal_needs_protection),
		PROTECTED(the_council_cannot_veto_a_change_of_overseers),
		HEADS_IN(11, the_council_cannot_veto_a_change_of_overseers),
		PROTECTED(a_death_ends_proxies_and_seats),
		HEADS_IN(11, a_death_ends_proxies_and_seats),
		PROTECTED(a_false_report_is_stopped_and_barred),
		PROTECTED(a_report_after_a_taken_key_ends_no_role),
		PROTECTED(a_proxy_frees_a_place_by_declining),
		HEADS_IN(10, version_10_has_no_declining),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
