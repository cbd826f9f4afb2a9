/* Tests of reserved keys, own and contested key replacements, guardians and
 * registrars' seats. SPEC members 3.1, 4, 6.5.
 *
 * Member 4 is the owner whose key was stolen, and NEW is the owner's new key.
 * Members 5 and 6 are the owner's guardians, and 7 and 8 help the thief. */
#include "tests/unit/support/members_fixture.h"

#include "governance/members/register.h"
#include "tests/unit/support/suite.h"

#define NEW    204
#define THIEFS 304 /* a key that only the thief has */

static uint32_t propose_act(uint32_t who, struct payload act)
{
	assert_does(who, act);
	return governance_register_count(gov());
}

/* The holder of key 4 objects to the act. */
static void stop(uint32_t act)
{
	assert_does(4, object(act));
	club_wait(1);
}

static void assert_holder(uint32_t account, uint32_t who)
{
	assert_true(is_key_of(&governance_account(gov(), account)->key, who));
}

static uint32_t guardian_count(void)
{
	return governance_guardians_at(gov(), 4, club->time_ms)->count;
}

/* ---- Reserved keys ---- */

static void before_version_9_a_transfer_makes_an_act_fail(void **state)
{
	(void)state;
	enact(replace(4, NEW));
	assert_does(7, pay(NEW, TOKEN));
	club_wait(DELAY_MS);
	assert_int_equal(act_of(1)->failure, ERR_KEY_IN_USE);
}

static void the_new_keys_of_pending_acts_are_reserved(void **state)
{
	(void)state;
	enact(invite(110, 1));
	assert_does(0, invite(100, 2));
	enact(replace(4, NEW));
	assert_gets(7, pay(NEW, TOKEN), ERR_KEY_RESERVED);
	assert_gets(7, pay(101, TOKEN), ERR_KEY_RESERVED);
	assert_gets(110, accept_as(NEW, ""), ERR_KEY_RESERVED);
	assert_gets(2, invite(NEW, 1), ERR_KEY_RESERVED);
	assert_gets(2, replace(5, NEW), ERR_KEY_RESERVED);
	assert_gets(5, replace(5, 100), ERR_KEY_RESERVED);
	assert_does(2, object(propose_act(2, replace(4, NEW))));
	assert_gets(7, pay(NEW, TOKEN), ERR_KEY_RESERVED);
	assert_does(0, object(2));
	assert_does(7, pay(101, TOKEN));
	club_wait(DELAY_MS);
	assert_holder(4, NEW);
}

static void a_key_stays_reserved_while_it_can_be_contested(void **state)
{
	(void)state;
	stop(enact(replace(4, NEW)));
	stop(enact(replace(4, NEW + 1)));
	assert_gets(4, pay(NEW, TOKEN), ERR_KEY_RESERVED);
	assert_gets(0, replace(5, NEW), ERR_KEY_RESERVED);
	club_wait(act_of(1)->created_ms + 30 * MS_DAY - club->time_ms);
	assert_does(4, pay(NEW, TOKEN));
	assert_true(act_of(enact(replace(4, NEW + 1)))->is_contested);
}

static void one_registrar_cannot_block_the_election_of_a_validator(void **state)
{
	const struct action seat = {ACTION_VALIDATORS,
				    .validators = {account_key(100), 1}};

	(void)state;
	assert_does(0, invite(100, 1));
	assert_int_equal(
		decide(open_vote(4, propose(TYPE_CONSTITUTIONAL, seat)),
		       CHOICE_FOR),
		STATE_EXECUTED);
	assert_int_equal(governance_settings(gov())->validators.count, 2);
	assert_does(1, approve(1));
	assert_int_equal(act_of(1)->failure, ERR_KEY_IN_USE);
}

/* ---- Own replacements ---- */

static void before_version_9_only_others_replace_a_key_and_objections_are_final(
	void **state)
{
	(void)state;
	assert_gets(4, replace(4, NEW), ERR_UNAUTHORISED);
	stop(enact(replace(4, NEW)));
	stop(enact(replace(4, NEW)));
	assert_does(4, guardians(5, 1, 1));
	assert_does(4, guardians(7, 1, 1));
	assert_gets(5, replace(4, NEW), ERR_UNAUTHORISED);
	carry_through(replace(4, NEW));
	assert_int_equal(guardian_count(), 1);
}

static void an_own_replacement_keeps_the_ballot_and_the_seat(void **state)
{
	(void)state;
	assert_does(0, guardians(5, 1, 1));
	assert_does(0, ballot(open_vote(4, submit()), CHOICE_FOR));
	assert_does(0, replace(0, 200));
	assert_holder(0, 200);
	assert_gets(0, ballot(1, CHOICE_FOR), ERR_KEY_REPLACED);
	assert_gets(200, replace(0, 201), ERR_KEY_REPLACED);
	assert_does(200, ballot(1, CHOICE_AGAINST));
	assert_int_equal(proposal_of(1)->tally.choice[CHOICE_FOR - 1].voters,
			 0);
	assert_does(200, invite(100, 1));
	assert_int_equal(governance_profile(gov(), 0)->guardians.count, 1);
}

static void own_replacements_do_not_stop_a_recovery(void **state)
{
	uint32_t key = 4, recovery;

	(void)state;
	recovery = propose_act(0, replace(4, NEW));
	for (uint32_t i = 0; i < LIMIT_FORMER_KEYS / 2; i++) {
		assert_does(key, replace(key, THIEFS + i));
		key = THIEFS + i;
		club_wait(8 * MS_HOUR);
	}
	assert_gets(key, replace(key, key + 1), ERR_KEY_FIXED);
	assert_does(1, approve(recovery));
	club_wait(DELAY_MS);
	assert_holder(4, NEW);
	assert_true(is_key_of(&act_of(recovery)->old_key, key));
}

static void undoing_an_own_replacement_keeps_a_pending_recovery(void **state)
{
	(void)state;
	assert_does(4, replace(4, THIEFS));
	assert_does(0, replace(4, NEW));
	overturn(4, 1);
	assert_holder(4, 4);
	assert_does(1, approve(2));
	club_wait(DELAY_MS);
	assert_holder(4, NEW);
}

static void a_thief_cannot_fix_the_key_by_declaring_a_node(void **state)
{
	const struct payload declare = {.kind = PAYLOAD_DECLARE};
	/* An empty declaration that is allowed fails for its checkpoint. */
	const enum err refused =
		club_runs_version_9() ? ERR_KEY_FIXED : ERR_NOT_LEVEL;

	(void)state;
	assert_gets(VALIDATOR, declare, ERR_NOT_LEVEL);
	assert_gets(4, declare,
		    governance_counts_heads(gov()) ? refused : ERR_NOT_LEVEL);
	assert_does(4, guardians(5, 1, 1));
	assert_does(4, guardians(0, 0, 0));
	if (!club_runs_version_9())
		assert_does(4, guardians(5, 1, 1));
	assert_gets(4, declare, refused);
}

/* ---- Contested replacements ---- */

static void a_repeated_recovery_overrides_the_objection(void **state)
{
	(void)state;
	stop(enact(replace(4, NEW)));
	assert_false(act_of(propose_act(2, replace(4, 205)))->is_contested);
	assert_true(act_of(enact(replace(4, NEW)))->is_contested);
	assert_gets(4, object(3), ERR_WRONG_STATE);
	assert_does(4, replace(4, THIEFS));
	assert_gets(THIEFS, object(3), ERR_WRONG_STATE);
	assert_does(THIEFS, guardians(7, 1, 1));
	club_wait(CONTESTED_MS - 1);
	assert_holder(4, THIEFS);
	club_wait(1);
	assert_holder(4, NEW);
	assert_int_equal(guardian_count(), 0);
	assert_int_equal(act_of(2)->failure, ERR_KEY_REPLACED);
	assert_false(act_of(propose_act(2, replace(NEW, 205)))->is_contested);
}

static void
the_members_decide_an_appeal_against_a_contested_recovery(void **state)
{
	(void)state;
	stop(enact(replace(4, NEW)));
	overturn(4, enact(replace(4, NEW)));
	assert_holder(4, 4);
	stop(enact(replace(4, NEW)));
	open_vote(4, appeal(enact(replace(4, NEW))));
	club_wait(CONTESTED_MS);
	assert_holder(4, 4);
	assert_int_equal(decide(2, CHOICE_AGAINST), STATE_REJECTED);
	assert_holder(4, NEW);
}

static void the_previous_guardians_stay_in_charge(void **state)
{
	(void)state;
	assert_does(4, guardians(5, 2, 2));
	assert_does(4, guardians(7, 1, 1));
	club_wait(DELAY_MS - 1);
	assert_does(4, guardians(7, 2, 1));
	assert_gets(7, replace(4, THIEFS), ERR_UNAUTHORISED);
	assert_does(5, replace(4, NEW));
	club_wait(1);
	assert_gets(6, replace(4, NEW + 1), ERR_UNAUTHORISED);
	assert_gets(7, approve(1), ERR_UNAUTHORISED);
	assert_does(6, approve(1));
	club_wait(DELAY_MS);
	assert_holder(4, NEW);
	assert_int_equal(guardian_count(), 0);
}

static void only_a_recovery_by_guardians_keeps_them(void **state)
{
	(void)state;
	assert_does(4, guardians(5, 1, 1));
	assert_does(5, replace(4, NEW));
	club_wait(DELAY_MS);
	assert_int_equal(guardian_count(), 1);
	carry_through(replace(NEW, NEW + 1));
	assert_int_equal(guardian_count(), 0);
}

static void a_thiefs_guardians_cannot_hide_or_crowd_out_an_attempt(void **state)
{
	uint32_t recovery;

	(void)state;
	assert_does(4, guardians(5, 1, 1));
	for (uint32_t i = 0; i < LIMIT_GUARDIANS; i++)
		assert_does(8, pay(100 + i, TOKEN));
	assert_does(4, guardians(100, LIMIT_GUARDIANS, 2));
	stop(propose_act(5, replace(4, NEW)));
	club_wait(DELAY_MS);
	stop(propose_act(100, replace(4, NEW)));
	assert_does(101, object(propose_act(101, replace(4, NEW))));
	for (uint32_t i = 0; i < LIMIT_GUARDIANS; i++)
		assert_does(100 + i, replace(4, THIEFS));
	recovery = propose_act(5, replace(4, NEW));
	assert_true(act_of(recovery)->is_contested);
	club_wait(CONTESTED_MS);
	assert_holder(4, NEW);
	assert_int_equal(governance_register_pending(gov()), 0);
}

static void a_guardian_cannot_void_an_approval_by_resigning(void **state)
{
	(void)state;
	assert_does(4, guardians(7, 1, 1));
	assert_does(0, replace(4, NEW));
	assert_does(7, approve(1));
	assert_gets(1, approve(1), ERR_WRONG_STATE);
	assert_does(7, resign());
	assert_gets(7, replace(4, THIEFS), ERR_UNAUTHORISED);
	club_wait(DELAY_MS);
	assert_holder(4, club_runs_version_9() ? NEW : 4);
}

static void a_recovery_by_registrars_ends_the_thiefs_attempts(void **state)
{
	(void)state;
	assert_does(4, guardians(7, 2, 1));
	stop(propose_act(7, replace(4, THIEFS)));
	assert_does(8, replace(4, THIEFS));
	carry_through(replace(4, NEW));
	assert_int_equal(act_of(2)->failure, ERR_KEY_REPLACED);
	assert_gets(7, replace(NEW, THIEFS), ERR_UNAUTHORISED);
	club_wait(CONTESTED_MS);
	assert_holder(4, NEW);
}

static void a_registrars_contested_recovery_survives_the_thiefs(void **state)
{
	(void)state;
	assert_does(4, guardians(7, 1, 1));
	stop(propose_act(7, replace(4, THIEFS)));
	assert_does(7, replace(4, THIEFS));
	stop(enact(replace(4, NEW)));
	assert_does(7, approve(propose_act(0, replace(4, NEW))));
	club_wait(CONTESTED_MS - 1);
	assert_holder(4, THIEFS);
	club_wait(1);
	assert_holder(4, NEW);
}

static void
a_recovery_that_another_key_change_stopped_can_be_contested(void **state)
{
	(void)state;
	assert_does(4, guardians(7, 1, 1));
	assert_does(7, replace(4, THIEFS));
	club_wait(1);
	enact(replace(4, NEW));
	club_wait(DELAY_MS);
	assert_int_equal(act_of(2)->failure, ERR_KEY_REPLACED);
	enact(replace(THIEFS, NEW));
	club_wait(CONTESTED_MS);
	assert_holder(4, NEW);
}

static void undoing_a_recovery_ends_the_attempts_of_the_usurper(void **state)
{
	(void)state;
	carry_through(replace(4, THIEFS));
	club_wait(1);
	assert_does(THIEFS, guardians(7, 1, 1));
	assert_does(THIEFS, object(propose_act(7, replace(THIEFS, 305))));
	assert_does(THIEFS, object(propose_act(0, replace(THIEFS, 306))));
	assert_true(act_of(propose_act(0, replace(THIEFS, 306)))->is_contested);
	overturn(4, 1);
	assert_int_equal(act_of(4)->failure, ERR_KEY_REPLACED);
	assert_gets(7, replace(4, 305), ERR_UNAUTHORISED);
	stop(enact(replace(4, 306)));
}

/* ---- Registrars' seats ---- */

static void
a_seat_waits_for_the_appeal_period_unless_guardians_approve(void **state)
{
	(void)state;
	carry_through(replace(2, 202));
	assert_does(202, replace(202, 203));
	assert_does(1, guardians(5, 1, 1));
	assert_does(5, replace(1, 201));
	club_wait(DELAY_MS);
	assert_true(governance_is_registrar(gov(), 1));
	club_wait(30 * MS_DAY - DELAY_MS - 1);
	assert_does(2, appeal(1));
	club_wait(MS_SECOND);
	assert_false(governance_is_registrar(gov(), 2));
	assert_int_equal(see_out(1), STATE_REJECTED);
	assert_does(203, invite(100, 1));
}

static void a_seat_returns_with_an_overturned_replacement(void **state)
{
	(void)state;
	assert_does(2, replace(2, 202));
	assert_does(4, ballot(open_vote(2, appeal(1)), CHOICE_FOR));
	assert_int_equal(see_out(1), STATE_EXECUTED);
	assert_does(2, invite(100, 1));
}

static void
an_approval_counts_only_in_the_role_in_which_it_was_given(void **state)
{
	(void)state;
	carry_through(replace(2, 202));
	club_wait(29 * MS_DAY);
	assert_does(4, guardians(202, 1, 1));
	assert_does(202, replace(4, NEW));
	assert_does(0, replace(5, 205));
	assert_int_equal(
		governance_register_support(gov(), act_of(2)).registrars, 0);
	assert_does(6, appeal(2));
	club_wait(MS_DAY);
	assert_true(governance_is_registrar(gov(), 2));
	assert_int_equal(
		governance_register_support(gov(), act_of(2)).registrars, 0);
	assert_does(202, approve(3));
	assert_int_equal(act_of(3)->state, REGISTER_DELAYED);
}

/* ---- The upgrade ---- */

static void pending_and_objected_acts_continue_after_the_upgrade(void **state)
{
	(void)state;
	club_schedule_upgrade();
	stop(enact(replace(4, NEW)));
	assert_does(6, guardians(5, 1, 1));
	assert_does(5, replace(6, 206));
	assert_does(0, invite(100, 1));
	assert_does(2, invite(100, 1));
	club_upgrade();
	assert_gets(7, pay(206, TOKEN), ERR_KEY_RESERVED);
	assert_does(6, guardians(7, 1, 1));
	club_wait(DELAY_MS - MS_SECOND);
	assert_holder(6, 206);
	assert_does(1, approve(3));
	assert_does(1, approve(4));
	assert_int_equal(act_of(4)->failure, ERR_KEY_IN_USE);
	assert_true(act_of(enact(replace(4, NEW)))->is_contested);
	club_wait(14 * MS_DAY);
	assert_holder(4, NEW);
}

static void a_replacement_from_before_the_upgrade_moves_no_seat(void **state)
{
	(void)state;
	club_schedule_upgrade();
	carry_through(replace(2, 202));
	club_upgrade();
	assert_does(202, replace(202, 203));
	assert_false(governance_is_registrar(gov(), 2));
	assert_does(4, ballot(open_vote(4, elect(203, 1, 1)), CHOICE_FOR));
	assert_int_equal(see_out(2), STATE_EXECUTED);
	assert_does(203, replace(203, NEW));
	assert_true(governance_is_registrar(gov(), 2));
}

/* The account resigns, and a vote then overturns the replacement of its key.
 * From version 10 on, the fixture's reloaded ledger must end the delegation in
 * the same block as the running ledger. Returns whether it ended at once. */
static bool departs_after_overturning(uint32_t replacement, uint32_t holder)
{
	assert_does(holder, delegate_to(5));
	assert_does(holder, resign());
	overturn(5, replacement);
	for (unsigned version = 9; version <= 10; version++) {
		club_schedule_upgrade();
		club_upgrade();
	}
	club_wait(1);
	return member_has_departed(gov(), 4);
}

static void a_reload_remembers_an_undone_replacement_of_version_8(void **state)
{
	(void)state;
	assert_false(
		departs_after_overturning(carry_through(replace(4, NEW)), NEW));
}

static void a_reload_ignores_a_stopped_replacement_of_version_8(void **state)
{
	(void)state;
	assert_true(departs_after_overturning(enact(replace(4, NEW)), 4));
}

TEST_SUITE(test_register_recovery)
{
	const struct CMUnitTest tests[] = {
		TOKENS_IN(8, before_version_9_a_transfer_makes_an_act_fail),
		TOKENS_IN(9, the_new_keys_of_pending_acts_are_reserved),
		TOKENS_IN(9, a_key_stays_reserved_while_it_can_be_contested),
		HEADS_IN(
			9,
			one_registrar_cannot_block_the_election_of_a_validator),
		HEADS_IN(
			8,
			before_version_9_only_others_replace_a_key_and_objections_are_final),
		HEADS_IN(9, an_own_replacement_keeps_the_ballot_and_the_seat),
		HEADS_IN(9, own_replacements_do_not_stop_a_recovery),
		HEADS_IN(9,
			 undoing_an_own_replacement_keeps_a_pending_recovery),
		HEADS(a_thief_cannot_fix_the_key_by_declaring_a_node),
		TOKENS(a_thief_cannot_fix_the_key_by_declaring_a_node),
		HEADS_IN(9, a_repeated_recovery_overrides_the_objection),
		HEADS_IN(
			9,
			the_members_decide_an_appeal_against_a_contested_recovery),
		HEADS_IN(9, the_previous_guardians_stay_in_charge),
		HEADS_IN(9, only_a_recovery_by_guardians_keeps_them),
		TOKENS_IN(
			9,
			a_thiefs_guardians_cannot_hide_or_crowd_out_an_attempt),
		HEADS(a_guardian_cannot_void_an_approval_by_resigning),
		HEADS_IN(9, a_recovery_by_registrars_ends_the_thiefs_attempts),
		HEADS_IN(9,
			 a_registrars_contested_recovery_survives_the_thiefs),
		HEADS_IN(
			9,
			a_recovery_that_another_key_change_stopped_can_be_contested),
		HEADS_IN(9,
			 undoing_a_recovery_ends_the_attempts_of_the_usurper),
		HEADS_IN(
			9,
			a_seat_waits_for_the_appeal_period_unless_guardians_approve),
		HEADS_IN(9, a_seat_returns_with_an_overturned_replacement),
		HEADS_IN(
			9,
			an_approval_counts_only_in_the_role_in_which_it_was_given),
		TOKENS_IN(8,
			  pending_and_objected_acts_continue_after_the_upgrade),
		HEADS_IN(8,
			 a_replacement_from_before_the_upgrade_moves_no_seat),
		HEADS_IN(8,
			 a_reload_remembers_an_undone_replacement_of_version_8),
		HEADS_IN(8,
			 a_reload_ignores_a_stopped_replacement_of_version_8),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
