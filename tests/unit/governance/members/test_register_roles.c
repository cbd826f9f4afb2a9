/* Tests of the end of roles, trusted recoveries, proxies and minutes. SPEC
 * members 4.8, 6.8 and 7.5; SPEC governance 21. */
#include "tests/unit/support/members_fixture.h"

#include "governance/proposals/minutes.h"
#include "governance/query/voter_power.h"
#include "ledger/preset.h"

#include <stdlib.h>

#include "tests/unit/support/suite.h"

#define COUNCILLOR 3
#define NEW	   203

static bool has_new_rules(void)
{
	return club->genesis.protocol >= PROTOCOL_ROLES_END;
}

static int association(void **state)
{
	club_plan(*(const uint32_t *)*state);
	preset_apply(&club->genesis, PRESET_ASSOCIATION);
	world_start(club);
	return (int)genesis_check(&club->genesis, NULL);
}

static struct payload motion(void)
{
	return (struct payload){
		PAYLOAD_SUBMIT,
		.submit = {.type = TYPE_STANDARD, .title = words("Roof")}};
}

static struct payload cancel(uint32_t number)
{
	return (struct payload){PAYLOAD_CANCEL, .cancel = {.proposal = number}};
}

static uint64_t delegated_for(uint32_t number)
{
	return proposal_of(number)->tally.carried[CHOICE_FOR - 1].tokens;
}

static uint32_t delegations_of(uint32_t who)
{
	struct governance_delegation list[LIMIT_DELEGATIONS];

	return governance_delegations(gov(), list, index_of(who));
}

static void test_votes_do_not_pass_through_a_former_member(void **state)
{
	struct voter_power power;

	(void)state;
	assert_does(4, delegate_to(5));
	assert_does(5, delegate_to(6));
	open_vote(0, motion());
	assert_does(5, resign());
	open_vote(0, motion());
	governance_voter_power(gov(), &power, proposal_of(2), 4);
	assert_int_equal(power.loans[0].is_stranded, has_new_rules());
	assert_does(6, ballot(1, CHOICE_FOR));
	assert_does(6, ballot(2, CHOICE_FOR));
	assert_int_equal(delegated_for(1), 2);
	assert_int_equal(delegated_for(2), !has_new_rules());
}

static void test_an_exclusion_ends_roles_after_its_appeals(void **state)
{
	(void)state;
	assert_does(4, delegate_to(6));
	assert_does(5, delegate_to(6));
	carry_through(exclude(4));
	carry_through(exclude(5));
	club_wait(act_of(1)->appeal_until_ms - club->time_ms - 1);
	assert_int_equal(delegations_of(4), 1);
	open_vote(5, appeal(2));
	assert_int_equal(delegations_of(4), 0);
	club_wait(act_of(2)->appeal_until_ms - club->time_ms);
	assert_int_equal(delegations_of(5), 1);
	assert_int_equal(decide(1, CHOICE_AGAINST), STATE_REJECTED);
	assert_int_equal(delegations_of(5), 0);
}

static void test_registrars_cannot_resign_for_a_member(void **state)
{
	(void)state;
	assert_does(4, delegate_to(6));
	carry_through(replace(4, NEW));
	club_wait(MS_SECOND);
	assert_does(NEW, resign());
	assert_int_equal(delegations_of(4), 1);
	club_wait(act_of(1)->appeal_until_ms - club->time_ms);
	assert_int_equal(delegations_of(4), 0);
}

static void test_invitations_end_with_their_author(void **state)
{
	(void)state;
	enact(invite(100, 2));
	enact(invite(102, 2));
	enact(withdraw(103, 1));
	assert_does(100, accept_as(200, ""));
	open_vote(4, appeal(3));
	assert_does(0, resign());
	assert_int_equal(decide(1, CHOICE_FOR), STATE_EXECUTED);
	assert_int_equal(state_of(200), MEMBER_ACTIVE);
	for (uint32_t who = 101; who <= 103; who++)
		assert_int_equal(state_of(who), has_new_rules()
							? MEMBER_WITHDRAWN
							: MEMBER_INVITED);
}

static void test_a_former_member_cannot_stop_pending_business(void **state)
{
	const enum err expected = has_new_rules() ? ERR_NOT_MEMBER : ERR_OK;

	(void)state;
	assert_does(4, guardians(5, 2, 2));
	assert_does(5, replace(4, NEW));
	assert_does(5, motion());
	assert_does(5, resign());
	assert_gets(5, cancel(1), expected);
	assert_gets(5, object(1), expected);
	assert_does(6, resign());
	assert_gets(6, approve(1), ERR_UNAUTHORISED);
}

static uint32_t recover(uint32_t first, uint32_t second)
{
	assert_does(first, replace(COUNCILLOR, NEW));

	const uint32_t act = governance_register_count(gov());

	assert_does(second, approve(act));
	club_wait(act_of(act)->due_ms - club->time_ms);
	assert_int_equal(act_of(act)->state, REGISTER_DONE);
	return act;
}

static void assert_keeps(bool keeps)
{
	assert_gets(NEW, ballot(1, CHOICE_FOR),
		    keeps ? ERR_OK : ERR_KEY_TOO_NEW);
	assert_true(is_key_of(governance_settings(gov())->council.members,
			      keeps ? NEW : COUNCILLOR));
}

static void prepare_recovery(void)
{
	assert_does(COUNCILLOR, guardians(5, 2, 2));
	open_vote(0, motion());
}

static void test_guardians_recover_the_vote_and_the_seat(void **state)
{
	(void)state;
	prepare_recovery();
	open_vote(0, motion());
	assert_does(COUNCILLOR, ballot(2, CHOICE_FOR));
	recover(5, 6);
	assert_keeps(has_new_rules());
	assert_keeps(has_new_rules()); /* The key can change its own ballot. */
	assert_gets(NEW, ballot(2, CHOICE_AGAINST), ERR_KEY_TOO_NEW);
}

static void test_an_appeal_returns_the_vote_and_the_seat(void **state)
{
	struct payload long_vote = motion();

	(void)state;
	long_vote.submit.ends_ms = club->time_ms + 5 * MS_DAY;
	assert_does(COUNCILLOR, guardians(5, 2, 2));
	open_vote(0, long_vote);
	recover(5, 6);
	assert_keeps(true);
	open_vote(COUNCILLOR, appeal(1));
	assert_gets(NEW, ballot(2, CHOICE_AGAINST), ERR_KEY_TOO_NEW);
	assert_int_equal(decide(2, CHOICE_FOR), STATE_EXECUTED);
	assert_true(is_key_of(governance_settings(gov())->council.members,
			      COUNCILLOR));
	assert_does(COUNCILLOR, ballot(1, CHOICE_AGAINST));
}

static void test_registrars_recover_neither(void **state)
{
	(void)state;
	prepare_recovery();
	recover(0, 1);
	assert_keeps(false);
}

static void test_registrars_cannot_act_as_guardians(void **state)
{
	(void)state;
	prepare_recovery();
	carry_through(replace(6, 206));
	recover(5, 206);
	assert_keeps(false);
}

static void test_a_contested_recovery_keeps_neither(void **state)
{
	(void)state;
	prepare_recovery();
	assert_does(5, replace(COUNCILLOR, NEW));
	assert_does(COUNCILLOR, object(1));
	assert_true(act_of(recover(5, 6))->is_contested);
	assert_keeps(false);
}

static void test_a_holder_has_two_proxies_of_one_hop(void **state)
{
	struct payload for_treasury = delegate_to(6);
	struct payload brief = delegate_to(6);

	(void)state;
	for_treasury.delegate.kind = DELEGATION_CONDITIONAL;
	for_treasury.delegate.types = 1U << (TYPE_TREASURY - 1);
	brief.delegate.expires_ms = club->time_ms + MS_HOUR;
	assert_does(4, delegate_to(6));
	assert_does(4, for_treasury);
	assert_does(5, brief);
	assert_does(4, delegate_to(6));
	assert_gets(7, delegate_to(6), ERR_TOO_MANY_DELEGATIONS);
	assert_gets(7, for_treasury, ERR_TOO_MANY_DELEGATIONS);
	club_wait(MS_HOUR);
	assert_does(7, delegate_to(6));
	assert_does(8, delegate_to(7));
	open_vote(0, motion());
	assert_does(6, ballot(1, CHOICE_FOR));
	assert_int_equal(delegated_for(1), 2);
}

/* The graph has a chain, a fork, a cycle and a former member. */
static void test_displayed_figures_equal_the_tally(void **state)
{
	static const uint32_t TARGETS[MEMBERS] = {1, 2, 3, 1, 0, 0, 8, 6, 4};

	(void)state;
	for (uint32_t who = 0; who < MEMBERS; who++)
		assert_does(who, delegate_to(TARGETS[who]));
	assert_does(8, resign());
	for (uint32_t who = 0; who < MEMBERS - 1; who++) {
		const uint32_t number = open_vote(who, motion());
		uint32_t represented = 0;
		struct reach reach;

		assert_true(
			governance_reach(gov(), &reach, who, club->time_ms));
		assert_does(who, ballot(number, CHOICE_FOR));
		assert_in_range(delegated_for(number), reach.counted_min,
				reach.counted_max);
		for (uint32_t i = 0; i < MEMBERS; i++)
			represented += governance_is_represented(
				gov(), proposal_of(number), i);
		see_out(number);

		const struct minutes *m = governance_minutes(gov(), number);

		if (!governance_counts_heads(gov())) {
			assert_int_equal(m->lists_proxies, represented == 0);
			continue;
		}
		assert_int_equal(reach.stake, delegated_for(number));
		assert_int_equal(represented, delegated_for(number));
		assert_int_equal(m->proxy_count, represented);
		for (uint32_t i = 0; i < m->proxy_count; i++)
			assert_int_equal(m->proxies[i].holder, who);
	}
}

static void test_minutes_name_the_nearest_voter(void **state)
{
	static const struct proxy EXPECTED[] = {{0, 2}, {1, 2}, {3, 4}};

	(void)state;
	for (uint32_t who = 0; who < 5; who++)
		assert_does(who, delegate_to((who + 1) % 5));
	open_vote(0, motion());
	assert_does(1, delegate_to(4));
	assert_does(4, ballot(1, CHOICE_FOR));
	assert_does(2, ballot(1, CHOICE_FOR));
	see_out(1);
	assert_int_equal(governance_minutes(gov(), 1)->proxy_count, 3);
	assert_memory_equal(governance_minutes(gov(), 1)->proxies, EXPECTED,
			    sizeof(EXPECTED));
}

static void test_damaged_minutes_are_refused(void **state)
{
	uint8_t record[] = {9, 2, 3, 1, 1, 5, 1, 2, 0, 4, 1, 4};
	const struct bytes whole = {record, sizeof(record)};
	struct minutes *m = minutes_record_read(whole, 5);

	(void)state;
	assert_int_equal(m->cancelled_by, 4);
	assert_int_equal(m->unusable[0], 2);
	free(m);
	assert_null(minutes_record_read(whole, 4));
	for (size_t size = 0; size < sizeof(record); size++)
		assert_null(
			minutes_record_read((struct bytes){record, size}, 5));
	record[10] = 0; /* the same principal twice */
	assert_null(minutes_record_read(whole, 5));
}

/* Any other order would depend on whether the node has just restarted. */
static void test_departures_of_one_block_follow_the_accounts(void **state)
{
	(void)state;
	assert_does(4, delegate_to(6));
	assert_does(5, delegate_to(6));
	carry_through(exclude(5));
	carry_through(exclude(4));
	assert_int_equal(delegations_of(4) + delegations_of(5), 2);
	club_wait(act_of(2)->appeal_until_ms - club->time_ms);
	assert_int_equal(delegations_of(4) + delegations_of(5), 0);
	assert_int_equal(club->up.events[club->up.event_count - 2].account, 4);
	assert_int_equal(club->up.events[club->up.event_count - 1].account, 5);
}

#define BOTH(test) HEADS_IN(9, test), HEADS_IN(10, test)

TEST_SUITE(test_register_roles)
{
	const struct CMUnitTest tests[] = {
		BOTH(test_votes_do_not_pass_through_a_former_member),
		HEADS_IN(10, test_an_exclusion_ends_roles_after_its_appeals),
		HEADS_IN(10, test_departures_of_one_block_follow_the_accounts),
		HEADS_IN(10, test_registrars_cannot_resign_for_a_member),
		BOTH(test_invitations_end_with_their_author),
		BOTH(test_a_former_member_cannot_stop_pending_business),
		BOTH(test_guardians_recover_the_vote_and_the_seat),
		HEADS_IN(10, test_an_appeal_returns_the_vote_and_the_seat),
		HEADS_IN(10, test_registrars_recover_neither),
		HEADS_IN(10, test_registrars_cannot_act_as_guardians),
		HEADS_IN(10, test_a_contested_recovery_keeps_neither),
		CLUB_TEST(10, test_a_holder_has_two_proxies_of_one_hop,
			  association),
		CLUB_TEST(10, test_displayed_figures_equal_the_tally,
			  association),
		HEADS_IN(10, test_displayed_figures_equal_the_tally),
		TOKENS_IN(10, test_displayed_figures_equal_the_tally),
		HEADS_IN(10, test_minutes_name_the_nearest_voter),
		cmocka_unit_test(test_damaged_minutes_are_refused),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
