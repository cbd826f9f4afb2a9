/* Tests of list votes, new links and pending keys. SPEC authority 2.2 and 2.5,
 * SPEC members 4.9, 5.3 and 6.9. */
#include "governance/authority/forecast.h"
#include "governance/authority/roll.h"
#include "governance/members/general_appeal.h"
#include "governance/members/key_limits.h"
#include "governance/members/readers.h"
#include "governance/offices/offices.h"
#include "governance/query/voter_power.h"
#include "tests/unit/support/hidden_fixture.h"
#include "tests/unit/support/suite.h"

#define MONTH_MS (30 * MS_DAY) /* the probation, and the appeal period */
#define PHONE	 500	       /* a new key */

static void prepare(uint32_t protocol)
{
	club_plan(protocol);
	genesis_preset_members(&club->genesis);
	governance_params_permit_hidden(&club->genesis.governance);
	club->genesis.registrars = (struct registrars){0};
	registrars_set(&club->genesis.registrars,
		       &(struct action_registrars){keys_of(0, 1), 1});
	club->genesis.offices[club->genesis.office_count++] =
		(struct office_rules){.name = "Board",
				      .seats = 1,
				      .method = COUNT_APPROVAL + 1,
				      .groups = 1,
				      .nomination_ms = MS_HOUR};
	parameters()[PARAM_MEMBERS_PROTECTION] = 1;
	parameters()[PARAM_REGISTER_APPEAL_MS] = MONTH_MS;
	parameters()[PARAM_INVITATION_EXPIRY_MS] = 3 * MONTH_MS;
}

static int established(void **state)
{
	prepare(*(const uint32_t *)*state);
	world_start(club);
	return 0;
}

/* The founder invites 100 to 109, of whom 100 and 101 join. */
static int founded(void **state)
{
	prepare(*(const uint32_t *)*state);
	for (uint32_t i = 1; i < MEMBERS; i++)
		club->genesis.accounts[i].stake = 0;
	world_start(club);
	assert_does(0, invite(100, 10));
	assert_does(100, accept_as(1100, ""));
	assert_does(101, accept_as(1101, ""));
	return 0;
}

static struct payload new_link(uint32_t who, uint32_t link)
{
	static uint32_t account;

	account = index_of(who);
	return (struct payload){
		PAYLOAD_REGISTER_ACT,
		.register_act = {REGISTER_LINK, keys_of(link, 1),
				 .accounts = &account, .account_count = 1}};
}

/* The member gets the link `link`, and joins with the key 1000 higher. */
static uint32_t let_in(uint32_t who, uint32_t link)
{
	assert_does(0, new_link(who, link));
	assert_does(link, accept_as(link + 1000, ""));
	return governance_register_count(gov());
}

static struct payload new_council(void)
{
	return propose(
		TYPE_CONSTITUTIONAL,
		(struct action){ACTION_COUNCIL,
				.council = {keys_of(0, 1).list, 1, 1, 1}});
}

static struct payload stand(uint32_t election)
{
	return (struct payload){PAYLOAD_OFFICE,
				.office = {.step = OFFICE_STAND,
					   .name = "Board",
					   .proposal = election}};
}

static uint32_t call_election(void)
{
	struct election_definition *d = definition_begin(COUNT_APPROVAL, 0);

	d->office = OFFICE_NAMED;
	d->seats = 1;
	office_name_set(d->office_name, words("Board"));
	assert_does(0, propose(TYPE_STANDARD, definition_action()));
	return latest();
}

static uint32_t open_election(uint32_t candidate)
{
	const uint32_t n = call_election();

	assert_does(candidate, stand(n));
	wait_until(proposal_of(n)->voting_start_ms);
	return n;
}

static uint32_t base_of(uint32_t number)
{
	struct tally_result result;

	governance_evaluate(gov(), &result, proposal_of(number));
	return (uint32_t)result.base;
}

static struct eligibility verdict_on(uint32_t number, uint32_t who)
{
	return eligibility_of(gov(), proposal_of(number), index_of(who),
			      KEY_CURRENT);
}

static bool is_recent(uint32_t number, uint32_t who)
{
	return verdict_on(number, who).counts &&
	       eligibility_is_recent(gov(), proposal_of(number), index_of(who),
				     false);
}

static bool is_listed(uint32_t who)
{
	return eligibility_is_listed(gov(), index_of(who));
}

static bool may_read(uint32_t who)
{
	const struct public_key key = account_key(who);

	return governance_key_may_read(gov(), &key, index_of(who),
				       club->time_ms);
}

static void win_appeal(uint32_t who, uint32_t act)
{
	const uint32_t n = open_vote(who, appeal(act));

	assert_does(who, ballot(n, CHOICE_FOR));
	assert_does(0, ballot(n, CHOICE_FOR));
	assert_int_equal(see_out(n), STATE_EXECUTED);
}

/* ---- List votes ---- */

static void newcomers_elect_a_named_office_from_version_12(void **state)
{
	const bool has_list = *(const uint32_t *)*state >= PROTOCOL_LIST_VOTES;

	assert_does(0, invite(100, 1));
	assert_does(100, accept_as(1100, ""));

	const uint32_t n = open_election(1);

	assert_int_equal(eligibility_kind(proposal_of(n)),
			 has_list ? VOTE_LIST : VOTE_ROLL);
	assert_int_equal(is_recent(n, 1100), has_list);
	assert_false(is_recent(n, 1));
	assert_gets(1100, definition_ballot(n, 0, 1),
		    has_list ? ERR_OK : ERR_NOT_ELIGIBLE);
	assert_gets(1100, ballot(open_vote(0, new_council()), CHOICE_FOR),
		    ERR_NOT_ELIGIBLE);
}

static struct vote_forecast latest_forecast(void)
{
	struct vote_forecast f;

	forecast_proposal(&f, gov(), proposal_of(latest()), 0);
	return f;
}

static void assert_base(uint32_t base)
{
	const struct proposal *p = proposal_of(latest());

	assert_int_equal(latest_forecast().base, base);
	wait_until(p->voting_start_ms);
	assert_int_equal(base_of(latest()), base);
}

static void texts_and_elections_have_the_same_base(void **state)
{
	struct payload statutes = new_council();
	const struct action actions[] = {
		statutes.submit.actions.list[0],
		{ACTION_TEXT, .text = {words("Statutes")}},
	};

	(void)state;
	club_wait(4 * MONTH_MS);
	assert_does(0, invite(200, 50));
	assert_does(0, submit());
	assert_base(11);
	assert_does(0, stand(call_election()));
	assert_int_equal(latest_forecast().without_access, 58);
	assert_base(11);
	assert_does(0, new_council());
	assert_base(3);
	statutes.submit.actions = (struct action_list){actions, 2};
	assert_does(0, statutes);
	assert_base(11);
	assert_int_equal(eligibility_kind(proposal_of(latest())), VOTE_ROLL);
}

static void a_member_votes_until_the_departure(void **state)
{
	struct payload report = exclude(5);

	(void)state;
	report.register_act.ground = words("Resignation: letter");
	assert_does(0, report);
	assert_does(0, exclude(4));
	assert_does(6, resign());
	club_wait(DELAY_MS);
	club_wait(MONTH_MS - 2 * MS_SECOND);

	const uint32_t n = open_vote(0, submit());

	assert_int_equal(base_of(n), MEMBERS - 2);
	assert_gets(5, ballot(n, CHOICE_FOR), ERR_NOT_ELIGIBLE);
	assert_gets(6, ballot(n, CHOICE_FOR), ERR_NOT_ELIGIBLE);
	club_wait(MS_SECOND);
	assert_false(is_listed(4));
	assert_does(4, ballot(n, CHOICE_FOR));
}

/* ---- Links ---- */

static void a_new_link_works_in_an_open_list_vote(void **state)
{
	(void)state;
	club_wait(4 * MONTH_MS);

	const uint32_t n = open_election(0);

	assert_int_equal(verdict_on(n, 102).verdict, VOTER_NEEDS_LINK);
	assert_does(0, new_link(102, 200));
	assert_int_equal(verdict_on(n, 102).verdict, VOTER_MUST_ACCEPT);
	let_in(102, 201);
	assert_gets(200, accept_as(1200, ""), ERR_KEY_REPLACED);
	assert_true(is_recent(n, 102));
	assert_does(1201, definition_ballot(n, 0, 1));
	assert_int_equal(base_of(n), 11);
	assert_gets(0, new_link(102, 202), ERR_INVITATION_VOID);
	assert_gets(1100, new_link(103, 202), ERR_UNAUTHORISED);
}

static void a_new_link_has_a_probation_even_when_founding(void **state)
{
	const uint32_t n = open_vote(0, new_council());

	(void)state;
	assert_true(roll_has(gov(), index_of(102)));
	assert_does(0, new_link(102, 200));
	assert_false(roll_has(gov(), index_of(102)));
	assert_does(200, accept_as(1200, ""));
	assert_gets(1200, ballot(n, CHOICE_FOR), ERR_NOT_ELIGIBLE);
	club_wait(MONTH_MS);
	assert_false(roll_has(gov(), index_of(102)));
	club_wait(1);
	assert_true(roll_has(gov(), index_of(102)));
}

static void a_departure_voids_only_the_inviters_links(void **state)
{
	const bool stays = *(const uint32_t *)*state >= PROTOCOL_NEW_LINKS;

	assert_gets(0, new_link(103, 200), stays ? ERR_OK : ERR_MALFORMED);
	assert_does(0, resign());
	assert_int_equal(state_of(102),
			 stays ? MEMBER_EXPIRED : MEMBER_WITHDRAWN);
	assert_int_equal(state_of(103), state_of(102));
	assert_gets(102, accept_as(1102, ""), ERR_INVITATION_VOID);
	assert_int_equal(base_of(open_vote(1100, submit())), stays ? 10 : 2);
}

static void links_leave_key_changes_for_the_member(void **state)
{
	(void)state;
	club_reload_interval = 20;
	for (uint32_t i = 0; i < LINKS_MAX; i++)
		assert_does(0, new_link(102, 200 + i));
	club_reload_interval = 1;
	assert_gets(0, new_link(102, 300), ERR_KEY_FIXED);
	assert_does(199 + LINKS_MAX, accept_as(1102, ""));
	assert_does(1102, replace(1102, PHONE));
}

/* ---- Appeals ---- */

static void an_appeal_undoes_all_that_an_impostor_arranged(void **state)
{
	(void)state;
	club_wait(4 * MONTH_MS);

	const uint32_t act = let_in(102, 200);

	assert_does(1200, replace(1200, 1201));
	assert_does(1201, guardians(0, 1, 1));
	assert_does(1201, delegate_to(0));
	assert_does(1201, resign());
	win_appeal(1100, act);
	assert_int_equal(state_of(102), MEMBER_EXPIRED);
	assert_true(is_listed(102));
	assert_false(may_read(1201));
	assert_gets(1201, accept_as(1202, ""), ERR_INVITATION_VOID);
	assert_int_equal(
		governance_profile(gov(), index_of(102))->guardians.count, 0);
	let_in(102, 210);
	assert_gets(1200, appeal(act + 1), ERR_KEY_REPLACED);
	assert_int_equal(
		governance_delegations(
			gov(),
			(struct governance_delegation[LIMIT_DELEGATIONS]){0},
			index_of(102)),
		0);
}

static void a_general_appeal_voids_the_links_of_founding_members(void **state)
{
	(void)state;
	club_wait(4 * MONTH_MS);
	let_in(102, 200);
	assert_does(0, new_link(103, 201));
	assert_does(0, replace(1200, PHONE));
	win_appeal(1100, APPEAL_GENERAL);
	for (uint32_t who = 102; who <= 103; who++) {
		assert_int_equal(state_of(who), MEMBER_EXPIRED);
		assert_true(is_listed(who));
	}
	assert_false(may_read(PHONE));
}

static void a_late_acceptance_restarts_the_appeal_period(void **state)
{
	(void)state;
	assert_does(0, new_link(102, 200));
	club_wait(2 * MONTH_MS);
	assert_gets(1100, appeal(2), ERR_NO_APPEAL);
	assert_does(200, accept_as(1200, ""));
	win_appeal(1100, 2);
	assert_int_equal(state_of(102), MEMBER_EXPIRED);
}

static void only_a_recent_invite_can_lose_its_members(void **state)
{
	(void)state;
	assert_does(0, invite(100, 3));
	club_wait(MONTH_MS);
	assert_does(100, accept_as(1100, ""));
	let_in(101, 200);
	assert_does(0, invite(110, 2));
	let_in(110, 210);
	win_appeal(4, 1);
	win_appeal(4, 3);
	assert_int_equal(state_of(100), MEMBER_EXPIRED);
	assert_int_equal(state_of(101), MEMBER_ACTIVE);
	assert_int_equal(state_of(102), MEMBER_EXPIRED);
	assert_int_equal(state_of(110), MEMBER_EXCLUDED);
	assert_int_equal(state_of(111), MEMBER_WITHDRAWN);
	assert_int_equal(base_of(open_vote(0, submit())), MEMBERS + 3);
}

static void a_restored_invitation_keeps_its_void_link(void **state)
{
	(void)state;
	assert_does(0, invite(100, 1));
	win_appeal(4, let_in(100, 200));
	assert_does(0, withdraw(100, 1));
	win_appeal(4, 3);
	assert_gets(1200, accept_as(1201, ""), ERR_INVITATION_VOID);
}

/* The fixture reloads the ballot, which must still have an eligible voter. */
static void losing_access_changes_no_open_roll_vote(void **state)
{
	struct payload late = new_council();

	(void)state;
	club_wait(2 * MONTH_MS);
	assert_does(102, accept_as(1102, ""));
	late.submit.ends_ms = club->time_ms + MONTH_MS;

	const uint32_t n = open_vote(0, late);

	assert_does(1102, ballot(n, CHOICE_FOR));
	win_appeal(1100, 1);
	let_in(102, 200);
	assert_true(verdict_on(n, 102).counts);
	assert_gets(1200, ballot(n, CHOICE_AGAINST), ERR_NOT_ELIGIBLE);
}

static void a_seat_ends_with_the_access(void **state)
{
	(void)state;
	assert_does(0, invite(100, 1));

	const uint32_t act = let_in(100, 200);
	const uint32_t n = open_election(1200);

	for (uint32_t who = 0; who < MEMBERS; who++)
		assert_does(who, definition_ballot(n, 0, 1));
	assert_int_equal(see_out(n), STATE_EXECUTED);
	assert_int_equal(office_find(gov(), "Board")->seats[0].holder,
			 index_of(100));
	win_appeal(4, act);
	assert_int_equal(office_find(gov(), "Board")->seats[0].holder,
			 NO_ACCOUNT);
}

/* ---- Pending and recovered keys ---- */

static void a_pending_key_casts_only_a_first_ballot(void **state)
{
	const uint32_t n = open_vote(0, submit());
	const uint32_t on_council = open_vote(0, new_council());

	(void)state;
	assert_false(may_read(PHONE));
	assert_does(0, replace(4, PHONE));
	assert_true(may_read(PHONE));
	assert_gets(PHONE, name_is("thief"), ERR_UNKNOWN_ACCOUNT);
	assert_gets(PHONE, ballot(on_council, CHOICE_FOR), ERR_KEY_TOO_NEW);
	assert_does(PHONE, ballot(n, CHOICE_FOR));
	assert_gets(PHONE, ballot(n, CHOICE_AGAINST), ERR_KEY_TOO_NEW);
	assert_int_equal(ledger_nonces(club->l, index_of(4)).base, 0);
	assert_does(4, ballot(n, CHOICE_AGAINST));
	assert_int_equal(proposal_of(n)->tally.choice[CHOICE_FOR - 1].voters,
			 0);
	assert_int_equal(governance_ballot_count(gov(), n), 1);
}

static void a_pending_ballot_cannot_be_replayed(void **state)
{
	const uint32_t n = open_vote(0, submit());

	(void)state;
	assert_does(0, replace(4, PHONE));
	club_begin(0);
	assert_int_equal(club_apply(PHONE, ballot(n, CHOICE_FOR)), ERR_OK);
	assert_int_equal(club_apply(PHONE, ballot(n, CHOICE_FOR)), ERR_REPLAY);
	club_end();
}

static void an_objection_ends_the_pending_key(void **state)
{
	const uint32_t n = open_vote(0, submit());

	(void)state;
	assert_does(0, replace(4, PHONE));
	assert_does(4, object(1));
	assert_gets(PHONE, ballot(n, CHOICE_FOR), ERR_UNKNOWN_ACCOUNT);
	assert_does(0, replace(4, PHONE));
	assert_true(act_of(2)->is_contested);
	assert_gets(PHONE, ballot(n, CHOICE_FOR), ERR_UNKNOWN_ACCOUNT);
	assert_false(may_read(PHONE));
}

static void version_11_has_no_pending_keys(void **state)
{
	(void)state;
	assert_does(0, replace(4, PHONE));
	assert_false(may_read(PHONE));
	assert_gets(PHONE, ballot(open_vote(0, submit()), CHOICE_FOR),
		    ERR_UNKNOWN_ACCOUNT);
}

static void a_secret_vote_keeps_one_ballot_for_both_keys(void **state)
{
	struct payload motion = submit();

	(void)state;
	motion.submit.privacy = PRIVACY_SECRET;
	assert_does(5, delegate_to(4));
	assert_does(0, motion);
	club_wait(1);
	run_until(1, HIDDEN_KEYED);
	wait_until(proposal_of(1)->voting_start_ms);
	assert_does(0, replace(4, PHONE));
	assert_gets(PHONE, hidden(5, 1, CHOICE_FOR), ERR_KEY_TOO_NEW);
	assert_does(PHONE, hidden(4, 1, CHOICE_FOR));
	assert_does(4, hidden(4, 1, CHOICE_AGAINST));
	assert_int_equal(governance_ballot_count(gov(), 1), 1);
}

static void a_recovery_overwrites_no_ballot_of_the_member(void **state)
{
	struct payload motion = submit();

	(void)state;
	motion.submit.ends_ms = club->time_ms + MONTH_MS;

	const uint32_t n = open_vote(0, motion);

	assert_does(4, ballot(n, CHOICE_AGAINST));
	for (uint32_t i = 0; i < 3; i++)
		assert_does(0, replace(4 + i, PHONE + i));
	assert_does(PHONE + 1, ballot(n, CHOICE_FOR));
	club_wait(DELAY_MS);
	assert_gets(PHONE, ballot(n, CHOICE_FOR), ERR_KEY_TOO_NEW);
	assert_does(PHONE + 1, ballot(n, CHOICE_AGAINST));
	assert_does(PHONE + 2, ballot(n, CHOICE_FOR));
	assert_true(is_recent(n, 6));
}

static void a_recovered_key_stands_and_votes_from_version_12(void **state)
{
	const bool may = *(const uint32_t *)*state >= PROTOCOL_RECOVERED_ROLES;
	struct voter_power power;

	assert_does(0, replace(4, PHONE));
	club_wait(DELAY_MS);
	assert_does(PHONE, delegate_to(1));

	const uint32_t n = call_election();

	assert_gets(PHONE, stand(n), may ? ERR_OK : ERR_UNAUTHORISED);
	assert_does(1, stand(n));
	wait_until(proposal_of(n)->voting_start_ms);
	assert_gets(4, definition_ballot(n, 0, 1),
		    may ? ERR_KEY_REPLACED : ERR_OK);
	assert_gets(PHONE, definition_ballot(n, 0, 1),
		    may ? ERR_OK : ERR_KEY_TOO_NEW);
	assert_does(0, new_council());
	governance_voter_power(gov(), &power, proposal_of(latest()),
			       index_of(4));
	assert_true(power.ignores_delegation);
	assert_int_equal(power.obstacle.kind, OBSTACLE_NEW_KEY);
}

static void a_recovered_key_cannot_vote_on_a_shortlist(void **state)
{
	(void)state;
	assert_does(0, replace(4, PHONE));
	club_wait(DELAY_MS);

	const struct office o = {.election = call_election()};

	assert_int_equal(shortlist_check(gov(), &o, index_of(4), NULL),
			 ERR_UNAUTHORISED);
	assert_int_equal(shortlist_check(gov(), &o, index_of(5), NULL), ERR_OK);
}

static void an_open_appeal_keeps_its_effect_across_the_upgrade(void **state)
{
	(void)state;
	club_schedule_upgrade();
	assert_does(0, invite(100, 1));
	club_wait(MONTH_MS);
	assert_does(100, accept_as(1100, ""));

	const uint32_t n = open_vote(4, appeal(1));

	assert_does(4, ballot(n, CHOICE_FOR));
	assert_does(0, ballot(n, CHOICE_FOR));
	club_upgrade();
	assert_true(eligibility_has_list(gov()));
	assert_int_equal(proposal_of(n)->state, STATE_VOTING);
	assert_int_equal(see_out(n), STATE_EXECUTED);
	assert_int_equal(state_of(100), MEMBER_EXCLUDED);
}

#define ESTABLISHED(test) CLUB_TEST(12, test, established)
#define FOUNDED(test)	  CLUB_TEST(12, test, founded)
#define BOTH(test, setup) CLUB_TEST(11, test, setup), CLUB_TEST(12, test, setup)

TEST_SUITE(test_list_votes)
{
	const struct CMUnitTest tests[] = {
		BOTH(newcomers_elect_a_named_office_from_version_12,
		     established),
		FOUNDED(texts_and_elections_have_the_same_base),
		ESTABLISHED(a_member_votes_until_the_departure),
		FOUNDED(a_new_link_works_in_an_open_list_vote),
		FOUNDED(a_new_link_has_a_probation_even_when_founding),
		BOTH(a_departure_voids_only_the_inviters_links, founded),
		FOUNDED(links_leave_key_changes_for_the_member),
		FOUNDED(an_appeal_undoes_all_that_an_impostor_arranged),
		FOUNDED(a_general_appeal_voids_the_links_of_founding_members),
		FOUNDED(a_late_acceptance_restarts_the_appeal_period),
		ESTABLISHED(only_a_recent_invite_can_lose_its_members),
		ESTABLISHED(a_restored_invitation_keeps_its_void_link),
		FOUNDED(losing_access_changes_no_open_roll_vote),
		ESTABLISHED(a_seat_ends_with_the_access),
		ESTABLISHED(a_pending_key_casts_only_a_first_ballot),
		ESTABLISHED(a_pending_ballot_cannot_be_replayed),
		ESTABLISHED(an_objection_ends_the_pending_key),
		CLUB_TEST(11, version_11_has_no_pending_keys, established),
		ESTABLISHED(a_secret_vote_keeps_one_ballot_for_both_keys),
		ESTABLISHED(a_recovery_overwrites_no_ballot_of_the_member),
		BOTH(a_recovered_key_stands_and_votes_from_version_12,
		     established),
		ESTABLISHED(a_recovered_key_cannot_vote_on_a_shortlist),
		CLUB_TEST(11,
			  an_open_appeal_keeps_its_effect_across_the_upgrade,
			  established),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
