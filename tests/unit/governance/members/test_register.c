/* Tests of the membership register: invitations, lost keys, exclusions and
 * appeals. */
#include "governance/detectors/detect.h"
#include "tests/unit/support/members_fixture.h"
#include "tests/unit/support/suite.h"

static uint32_t voters(void)
{
	return governance_total(gov())->voters;
}

static struct payload veto(uint32_t proposal)
{
	return (struct payload){PAYLOAD_VETO, .veto = {proposal, words("No")}};
}

/* ---- Invitations ---- */

static void an_act_needs_its_threshold_of_registrars(void **state)
{
	(void)state;
	assert_gets(4, invite(100, 2), ERR_UNAUTHORISED);
	assert_does(0, invite(100, 2));
	assert_int_equal(index_of(100), NO_ACCOUNT);
	assert_gets(0, approve(1), ERR_WRONG_STATE);
	assert_gets(4, approve(1), ERR_UNAUTHORISED);
	assert_gets(1, approve(2), ERR_UNKNOWN_ACT);
	assert_true(governance_may_approve(gov(), act_of(1), 1));
	assert_does(1, approve(1));
	assert_string_equal(member_state_name(state_of(100)), "invited");
	assert_gets(2, approve(1), ERR_WRONG_STATE);
	assert_does(0, invite(110, 1));
	assert_int_equal(governance_next_deadline_ms(gov()),
			 club->time_ms + 14 * MS_DAY);
	club_wait(14 * MS_DAY);
	assert_int_equal(act_of(2)->state, REGISTER_EXPIRED);
}

static void an_invitation_signs_one_acceptance_and_gives_one_vote(void **state)
{
	(void)state;
	enact(invite(100, 2));
	open_vote(0, submit());
	assert_int_equal(voters(), MEMBERS);
	assert_gets(100, name_is("Early"), ERR_NOT_MEMBER);
	assert_gets(4, delegate_to(100), ERR_NOT_MEMBER);
	assert_gets(100, accept_as(101, ""), ERR_KEY_IN_USE);
	assert_gets(100, accept_as(200, "MEMBER-1"), ERR_NAME_TAKEN);
	assert_does(100, accept_as(200, "Zoë"));
	assert_string_equal(member_step_name(club->up.events[0].from),
			    "joined");
	assert_gets(100, accept_as(201, ""), ERR_KEY_REPLACED);
	assert_gets(200, accept_as(201, ""), ERR_INVITATION_VOID);
	assert_gets(0, invite(100, 1), ERR_KEY_IN_USE);
	assert_int_equal(governance_profile(gov(), index_of(200))->invited_by,
			 1);
	assert_string_equal(governance_name(gov(), index_of(200)), "Zoë");
	/* From version 9 on, the preset lets both invitations count. */
	assert_gets(200, ballot(1, CHOICE_FOR),
		    club_runs_version_9() ? ERR_OK : ERR_NOT_ELIGIBLE);
	assert_does(200, ballot(open_vote(200, submit()), CHOICE_FOR));
	assert_int_equal(proposal_of(2)->total.power.tokens,
			 MEMBERS + 1 + club_runs_version_9());
}

static void with_tokens_an_invitation_gives_an_empty_account(void **state)
{
	(void)state;
	enact(invite(100, 1));
	assert_gets(4, pay(100, TOKEN), ERR_NOT_MEMBER);
	assert_does(100, accept_as(200, ""));
	assert_int_equal(voters(), MEMBERS);
	assert_does(4, pay(200, TOKEN));
	club_wait(DELAY_MS);
	assert_int_equal(voters(), MEMBERS + 1);
}

static void invitations_expire_and_are_withdrawn(void **state)
{
	struct payload p = invite(100, 3);

	(void)state;
	p.register_act.expires_ms = club->time_ms;
	assert_gets(0, p, ERR_BAD_DATES);
	p.register_act.expires_ms = club->time_ms + 90 * MS_DAY + 1;
	assert_gets(0, p, ERR_BAD_DATES);
	p.register_act.expires_ms = club->time_ms + MS_HOUR;
	enact(p);
	assert_gets(0, withdraw(4, 1), ERR_INVITATION_VOID);
	assert_does(0, withdraw(100, 2));
	assert_does(100, accept_as(200, ""));
	assert_does(1, approve(2));
	assert_int_equal(state_of(200), MEMBER_ACTIVE);
	assert_gets(101, accept_as(201, ""), ERR_INVITATION_VOID);
	overturn(4, 2);
	assert_does(101, accept_as(201, ""));
	club_wait(p.register_act.expires_ms - club->time_ms);
	assert_int_equal(state_of(102), MEMBER_EXPIRED);
	assert_gets(102, accept_as(202, ""), ERR_INVITATION_VOID);
}

static void a_registrars_invitations_per_epoch_are_limited(void **state)
{
	(void)state;
	assert_gets(0, invite(2000, LIMIT_INVITATIONS + 1), ERR_TOO_LARGE);
	for (uint32_t i = 0; i < 5; i++)
		assert_does(0, invite(2000 + 1000 * i, LIMIT_INVITATIONS));
	assert_gets(0, invite(100, 1), ERR_MEMBER_RATE);
	club_wait(MS_DAY);
	if (club_runs_version_9()) {
		assert_gets(0, invite(4000, 1), ERR_KEY_RESERVED);
		assert_does(0, invite(100, 1));
		return;
	}
	enact(invite(4000, 1));
	assert_does(1, approve(3));
	assert_int_equal(act_of(3)->failure, ERR_KEY_IN_USE);
	assert_int_equal(governance_account_count(gov()), MEMBERS + 2);
}

static void new_members_who_vote_alike_raise_no_voting_alert(void **state)
{
	(void)state;
	assert_does(0, invite(2000, 150));
	club_begin(1);
	assert_int_equal(club_apply(1, approve(1)), ERR_OK);
	for (uint32_t i = 0; i < 150; i++)
		assert_int_equal(club_apply(2000 + i, accept_as(3000 + i, "")),
				 ERR_OK);
	club_end();
	open_vote(0, submit());
	club_begin(1);
	for (uint32_t i = 0; i < 150; i++)
		assert_int_equal(club_apply(3000 + i, ballot(1, CHOICE_FOR)),
				 ERR_OK);
	club_end();
	assert_int_equal(see_out(1), STATE_PASSED);
	for (uint32_t n = 1; n <= governance_alert_count(gov()); n++)
		assert_true(club_runs_version_9() &&
			    governance_alert(gov(), n)->kind == DETECT_GROWTH);
}

/* ---- Keys ---- */

static void a_new_key_keeps_the_account_and_votes_only_later(void **state)
{
	uint64_t height, nonce;

	(void)state;
	assert_does(4, ballot(open_vote(4, submit()), CHOICE_FOR));
	enact(replace(4, 204));
	club_wait(DELAY_MS - 1);
	assert_int_equal(index_of(204), NO_ACCOUNT);
	club_wait(1);
	height = ledger_last_block(club->l)->height;
	assert_true(is_key_of(governance_key_at(gov(), 4, height - 1), 4));
	assert_true(is_key_of(governance_key_at(gov(), 4, height), 204));
	nonce = ledger_nonces(club->l, 4).base;
	assert_gets(4, ballot(1, CHOICE_AGAINST), ERR_KEY_REPLACED);
	assert_int_equal(ledger_nonces(club->l, 4).base, nonce);
	assert_gets(204, ballot(1, CHOICE_AGAINST), ERR_KEY_TOO_NEW);
	assert_int_equal(proposal_of(1)->tally.choice[CHOICE_FOR - 1].voters,
			 1);
	assert_does(204, ballot(open_vote(204, submit()), CHOICE_FOR));
	assert_true(
		is_key_of(governance_proposer_key(gov(), proposal_of(1)), 4));
	assert_true(
		is_key_of(governance_proposer_key(gov(), proposal_of(2)), 204));
	assert_does(5, pay(4, TOKEN));
	assert_int_equal(governance_account(gov(), 4)->maturing, TOKEN);
	assert_gets(204, pay(4, TOKEN), ERR_MALFORMED);
	assert_gets(0, replace(4, 205), ERR_KEY_REPLACED);
	assert_gets(0, replace(5, 4), ERR_KEY_IN_USE);
}

static void the_old_key_objects_and_an_author_retracts(void **state)
{
	(void)state;
	enact(replace(4, 204));
	enact(exclude(4));
	assert_gets(5, object(1), ERR_UNAUTHORISED);
	assert_gets(4, object(2), ERR_UNAUTHORISED);
	assert_gets(4, object(3), ERR_UNKNOWN_ACT);
	assert_does(4, object(1));
	assert_does(0, object(2));
	assert_gets(4, object(1), ERR_WRONG_STATE);
	club_wait(DELAY_MS);
	assert_int_equal(act_of(1)->state, REGISTER_OBJECTED);
	assert_int_equal(act_of(2)->state, REGISTER_RETRACTED);
	assert_does(4, submit());
	assert_gets(5, appeal(1), ERR_NO_APPEAL);
}

static void guardians_can_only_replace_a_key(void **state)
{
	(void)state;
	assert_gets(4, guardians(4, 2, 1), ERR_MALFORMED);
	assert_gets(4, guardians(50, 1, 1), ERR_UNKNOWN_ACCOUNT);
	assert_does(4, guardians(5, 3, 2));
	assert_gets(5, exclude(4), ERR_UNAUTHORISED);
	assert_gets(8, replace(4, 204), ERR_UNAUTHORISED);
	assert_does(7, replace(4, 207));
	assert_gets(7, replace(4, 208), ERR_TOO_MANY_OPEN);
	assert_does(5, replace(4, 204));
	/* One approval from each body does not count as two. */
	assert_does(0, approve(2));
	assert_int_equal(act_of(2)->state, REGISTER_OPEN);
	assert_does(6, approve(2));
	club_wait(DELAY_MS);
	assert_int_equal(index_of(204), 4);
	assert_does(6, approve(1));
	club_wait(DELAY_MS);
	assert_int_equal(act_of(1)->failure, ERR_KEY_REPLACED);
	for (uint32_t act = 3; act < 6; act++) {
		assert_does(7, replace(204, 207));
		assert_does(7, object(act));
	}
	assert_gets(7, replace(204, 207), ERR_MEMBER_RATE);
}

static void a_seat_does_not_pass_to_a_new_key(void **state)
{
	(void)state;
	open_vote(4, submit());
	open_vote(4, submit());
	assert_does(3, veto(1));
	carry_through(replace(3, 203));
	assert_gets(203, veto(2), ERR_UNAUTHORISED);
	assert_int_equal(decide(1, CHOICE_FOR), STATE_CANCELLED);
	carry_through(replace(2, 202));
	/* From version 9 on, a registrar's seat follows later. */
	assert_gets(202, invite(100, 1), ERR_UNAUTHORISED);
	assert_gets(4, elect(2, 1, 1), ERR_KEY_REPLACED);
}

static void the_register_and_the_nodes_share_no_key(void **state)
{
	const struct action seat = {ACTION_VALIDATORS,
				    .validators = {account_key(204), 1}};
	const struct payload declare = {.kind = PAYLOAD_DECLARE};

	(void)state;
	assert_gets(0, replace(VALIDATOR, 200), ERR_KEY_FIXED);
	assert_gets(0, exclude(VALIDATOR), ERR_NOT_MEMBER);
	open_vote(0, propose(TYPE_CONSTITUTIONAL, seat));
	carry_through(replace(4, 204));
	assert_gets(204, declare, ERR_KEY_FIXED);
	assert_gets(0, propose(TYPE_CONSTITUTIONAL, seat), ERR_KEY_FIXED);
	assert_int_equal(decide(1, CHOICE_FOR), STATE_EXECUTED);
	assert_int_equal(governance_settings(gov())->validators.count, 1);
}

/* ---- Exclusions and appeals ---- */

static void exclude_and_restore(void)
{
	uint64_t own = governance_account(gov(), 4)->power.tokens;

	assert_does(4, delegate_to(5));
	open_vote(0, submit());
	carry_through(exclude(4));
	assert_int_equal(proposal_of(1)->total.voters, MEMBERS);
	assert_does(5, ballot(1, CHOICE_FOR));
	assert_int_equal(proposal_of(1)->tally.carried[CHOICE_FOR - 1].tokens,
			 own);
	assert_does(4, ballot(1, CHOICE_AGAINST));
	assert_gets(4, submit(), ERR_NOT_ELIGIBLE);
	assert_gets(4, delegate_to(6), ERR_NOT_MEMBER);
	assert_gets(4, name_is("Other"), ERR_NOT_MEMBER);
	assert_does(4, name_is(""));
	open_vote(4, appeal(1));
	assert_int_equal(proposal_of(2)->deposit, 0);
	club_wait(10 * MS_SECOND);
	open_vote(0, submit());
	assert_int_equal(decide(2, CHOICE_FOR), STATE_EXECUTED);
	assert_int_equal(voters(), MEMBERS);
	assert_int_equal(proposal_of(3)->total.voters, MEMBERS - 1);
	assert_gets(4, ballot(3, CHOICE_FOR), ERR_NOT_ELIGIBLE);
	assert_does(4, ballot(open_vote(4, submit()), CHOICE_FOR));
}

static void leaving_or_returning_changes_no_open_vote(void **state)
{
	(void)state;
	exclude_and_restore();
}

static void leaving_changes_no_open_token_weighted_vote(void **state)
{
	(void)state;
	exclude_and_restore();
}

static void an_act_is_stayed_twice_at_most(void **state)
{
	const struct payload cancel = {PAYLOAD_CANCEL, .cancel = {1}};

	(void)state;
	assert_does(0, exclude(4));
	assert_does(5, appeal(1));
	assert_gets(5, cancel, ERR_UNAUTHORISED);
	assert_gets(3, veto(1), ERR_WRONG_STATE);
	assert_gets(4, appeal(1), ERR_NO_APPEAL);
	assert_gets(2, exclude(4), ERR_TOO_MANY_OPEN);
	assert_int_equal(see_out(1), STATE_REJECTED);
	assert_gets(6, appeal(1), ERR_NO_APPEAL);
	assert_does(1, approve(1));
	assert_true(governance_may_appeal(gov(), act_of(1), true));
	open_vote(4, appeal(1));
	club_wait(DELAY_MS);
	assert_int_equal(state_of(4), MEMBER_ACTIVE);
	assert_int_equal(decide(2, CHOICE_AGAINST), STATE_REJECTED);
	assert_int_equal(state_of(4), MEMBER_EXCLUDED);
	assert_gets(4, appeal(1), ERR_NO_APPEAL);
}

static void an_appeal_must_be_plain_and_timely(void **state)
{
	const struct action two[] = {{ACTION_APPEAL, .appeal = {1}},
				     {ACTION_TEXT, .text = {words("And")}}};
	struct payload p = appeal(1);
	struct payload amend = {PAYLOAD_AMEND,
				.amend = {1, words("T"), .actions = {two, 1}}};

	(void)state;
	assert_gets(4, p, ERR_UNKNOWN_ACT);
	assert_does(4, resign());
	p.submit.draft = true;
	assert_gets(5, p, ERR_ACTION_NOT_ALLOWED);
	p.submit.actions.count = 0;
	assert_does(5, p);
	assert_gets(5, amend, ERR_ACTION_NOT_ALLOWED);
	p = appeal(1);
	p.submit.ends_ms = club->time_ms + MS_DAY;
	assert_gets(4, p, ERR_ACTION_NOT_ALLOWED);
	p = submit();
	p.submit.actions = (struct action_list){two, 2};
	assert_gets(4, p, ERR_ACTION_NOT_ALLOWED);
	club_wait(30 * MS_DAY - 1);
	assert_true(governance_may_appeal(gov(), act_of(1), false));
	club_wait(1);
	assert_gets(4, appeal(1), ERR_NO_APPEAL);
}

static void an_appeal_restores_a_replaced_key(void **state)
{
	(void)state;
	carry_through(replace(4, 204));
	assert_does(204, guardians(5, 1, 1));
	assert_int_equal(see_out(open_vote(204, appeal(1))), STATE_REJECTED);
	for (uint32_t i = 1; i < LIMIT_FORMER_KEYS; i++)
		carry_through(replace(203 + i, 204 + i));
	assert_gets(0, replace(235, 236), ERR_KEY_FIXED);
	for (int i = 0; i < 3; i++)
		assert_does(235, submit());
	assert_gets(4, appeal(2), ERR_KEY_REPLACED);
	overturn(4, 1);
	assert_gets(235, submit(), ERR_KEY_REPLACED);
	assert_int_equal(governance_profile(gov(), 4)->guardians.count, 0);
	assert_does(4, ballot(open_vote(4, submit()), CHOICE_FOR));
	/* The key that held the account in the meantime cannot appeal. */
	assert_gets(204, appeal(2), ERR_KEY_REPLACED);
}

static void an_appeal_revokes_invitations_and_their_accounts(void **state)
{
	(void)state;
	enact(invite(100, 3));
	assert_does(100, accept_as(200, ""));
	enact(withdraw(102, 1));
	overturn(4, 1);
	overturn(4, 2);
	assert_int_equal(state_of(200), MEMBER_EXCLUDED);
	assert_int_equal(state_of(101), MEMBER_WITHDRAWN);
	assert_int_equal(state_of(102), MEMBER_WITHDRAWN);
	assert_does(0, invite(110, 1));
	open_vote(4, appeal(3));
	assert_does(1, approve(3));
	assert_int_equal(decide(3, CHOICE_FOR), STATE_EXECUTED);
	assert_int_equal(index_of(110), NO_ACCOUNT);
}

static void removed_registrars_cannot_complete_an_act(void **state)
{
	(void)state;
	assert_gets(4, elect(50, 1, 1), ERR_UNKNOWN_ACCOUNT);
	assert_does(4, ballot(open_vote(4, elect(5, 2, 1)), CHOICE_FOR));
	club_wait(20 * MS_SECOND);
	enact(exclude(4));
	assert_int_equal(see_out(1), STATE_EXECUTED);
	club_wait(DELAY_MS);
	assert_int_equal(act_of(1)->state, REGISTER_EXPIRED);
	assert_int_equal(governance_registrars(gov())->count, 2);
	assert_does(5, invite(100, 1));
	assert_int_equal(state_of(100), MEMBER_INVITED);
}

static void free_appeals_leave_capacity_for_proposals(void **state)
{
	(void)state;
	club_begin(0);
	for (uint32_t i = 1; i <= 65; i++) {
		assert_int_equal(club_apply(8, pay(100 + i, TOKEN)), ERR_OK);
		assert_int_equal(club_apply(100 + i, resign()), ERR_OK);
		assert_int_equal(club_apply(100 + i, appeal(i)),
				 i <= 64 ? ERR_OK : ERR_TOO_MANY_OPEN);
	}
	club_end();
	assert_does(4, guardians(5, 1, 1));
	assert_does(5, replace(4, 204));
	assert_gets(4, appeal(66), ERR_TOO_MANY_OPEN);
	assert_does(6, appeal(66));
	assert_does(6, appeal(enact(replace(6, 206))));
	assert_does(7, appeal(enact(exclude(7))));
}

static void an_award_does_not_fail_if_its_recipient_leaves(void **state)
{
	const struct action award = {
		ACTION_REPUTATION,
		.reputation = {account_key(4), CONTRIBUTION_RESEARCH, 1}};

	(void)state;
	open_vote(0, propose(TYPE_STANDARD, award));
	assert_does(4, resign());
	assert_gets(0, propose(TYPE_STANDARD, award), ERR_NOT_ELIGIBLE);
	assert_int_equal(decide(1, CHOICE_FOR), STATE_EXECUTED);
	assert_int_equal(governance_total(gov())->power.reputation,
			 (MEMBERS - 1) * POINT);
	overturn(4, 1);
	assert_int_equal(governance_total(gov())->power.reputation,
			 MEMBERS * POINT + 1);
}

static void the_last_member_cannot_be_removed(void **state)
{
	(void)state;
	for (uint32_t who = 1; who < MEMBERS; who++)
		assert_does(who, resign());
	assert_int_equal(state_of(1), MEMBER_LEFT);
	assert_gets(1, resign(), ERR_NOT_MEMBER);
	assert_gets(0, resign(), ERR_LAST_MEMBER);
	assert_gets(1, exclude(0), ERR_LAST_MEMBER);
	assert_gets(1, exclude(50), ERR_UNKNOWN_ACCOUNT);
}

TEST_SUITE(test_register)
{
	const struct CMUnitTest tests[] = {
		HEADS(an_act_needs_its_threshold_of_registrars),
		HEADS(an_invitation_signs_one_acceptance_and_gives_one_vote),
		TOKENS(with_tokens_an_invitation_gives_an_empty_account),
		HEADS(invitations_expire_and_are_withdrawn),
		HEADS(a_registrars_invitations_per_epoch_are_limited),
		HEADS(new_members_who_vote_alike_raise_no_voting_alert),
		TOKENS(a_new_key_keeps_the_account_and_votes_only_later),
		HEADS(the_old_key_objects_and_an_author_retracts),
		HEADS(guardians_can_only_replace_a_key),
		HEADS(a_seat_does_not_pass_to_a_new_key),
		HEADS(the_register_and_the_nodes_share_no_key),
		HEADS(leaving_or_returning_changes_no_open_vote),
		TOKENS(leaving_changes_no_open_token_weighted_vote),
		HEADS(an_act_is_stayed_twice_at_most),
		HEADS(an_appeal_must_be_plain_and_timely),
		HEADS(an_appeal_restores_a_replaced_key),
		HEADS(an_appeal_revokes_invitations_and_their_accounts),
		HEADS(removed_registrars_cannot_complete_an_act),
		TOKENS_IN(8, free_appeals_leave_capacity_for_proposals),
		TOKENS(an_award_does_not_fail_if_its_recipient_leaves),
		HEADS(the_last_member_cannot_be_removed),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
