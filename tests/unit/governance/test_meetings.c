/* Tests of meetings. SPEC meetings 1 to 6. The registrars 0 and 1 convene, and
 * member 4 is the chair. */
#include "governance/hidden/turn.h"
#include "governance/meetings/meeting.h"
#include "governance/offices/office.h"
#include "tests/unit/support/hidden_fixture.h"

#include "tests/unit/support/suite.h"
#include "governance/authority/gap.h"

#include <stdio.h>

#define MINUTE_MS (60 * MS_SECOND)
#define WEEK_MS	  (7 * MS_DAY)
#define NOTICE_MS (14 * MS_DAY)
#define WINDOW_MS (3 * MS_HOUR)
#define CHAIR	  4U
#define BOARD	  2U /* its slot */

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
				      .term_ms = 365 * MS_DAY,
				      .nomination_ms = WEEK_MS,
				      .convenes = true};
	parameters()[governance_param_find("standard.voting_ms")] = WEEK_MS;
	parameters()[PARAM_STANDARD_VOTING_MIN_MS] = 2 * MINUTE_MS;
	parameters()[PARAM_MEMBERS_PROTECTION] = 1;
	return 0;
}

static const struct meeting *meeting(void)
{
	return governance_meeting(gov(), governance_meeting_count(gov()));
}

static struct payload step(enum meeting_step which, uint32_t proposal)
{
	return (struct payload){
		PAYLOAD_MEETING,
		.meeting = {which, meeting()->number, proposal}};
}

/* An agenda with `count` copies of a proposal. */
static struct payload agenda(struct payload item, uint32_t count,
			     uint64_t in_ms)
{
	static struct payload_submit items[MEETING_AGENDA_MAX];
	static char titles[MEETING_AGENDA_MAX][16];

	for (uint32_t i = 0; i < count; i++) {
		snprintf(titles[i], sizeof(titles[i]), "Item %u", i);
		items[i] = item.submit;
		items[i].title = words(titles[i]);
	}
	return (struct payload){
		PAYLOAD_MEETING,
		.meeting = {MEETING_CALL, .title = words("General meeting"),
			    .chair = account_key(CHAIR),
			    .starts_ms = club->time_ms + in_ms,
			    .ends_ms = club->time_ms + in_ms + WINDOW_MS,
			    .items = items, .item_count = count}};
}

static struct payload motion(struct payload item)
{
	struct payload p = step(MEETING_MOTION, 0);

	p.meeting.items = agenda(item, 1, 0).meeting.items;
	p.meeting.item_count = 1;
	return p;
}

static struct payload new_chair(uint32_t who)
{
	struct payload p = step(MEETING_CHAIR, 0);

	p.meeting.chair = account_key(who);
	return p;
}

static struct payload board_election(enum privacy privacy)
{
	struct election_definition *d = definition_begin(COUNT_APPROVAL, 0);

	d->office = OFFICE_NAMED;
	d->seats = governance_office(gov(), BOARD)->rules.seats;
	office_name_set(d->office_name, words("Board"));

	struct payload p = propose(TYPE_STANDARD, definition_action());

	p.submit.privacy = privacy;
	return p;
}

static struct payload stand(void)
{
	return (struct payload){PAYLOAD_OFFICE,
				.office = {OFFICE_STAND, "Board", latest()}};
}

static void announce(struct payload call)
{
	assert_does(0, call);
	assert_does(1, step(MEETING_APPROVE, 0));
	assert_int_equal(meeting()->state, MEETING_ANNOUNCED);
}

static void cancel_meeting(void)
{
	assert_does(0, step(MEETING_CANCEL, 0));
	assert_int_equal(meeting()->state, MEETING_ANNOUNCED);
	assert_does(1, step(MEETING_CANCEL, 0));
	assert_int_equal(meeting()->state, MEETING_CANCELLED);
}

static void begin_session(struct payload item, uint32_t count)
{
	announce(agenda(item, count, NOTICE_MS));
	wait_until(meeting()->starts_ms);
}

static void open_item(uint32_t n, uint32_t voters)
{
	assert_does(CHAIR, step(MEETING_OPEN, n));
	club_wait(1);
	assert_int_equal(proposal_of(n)->state, STATE_VOTING);
	for (uint32_t i = 0; i < voters; i++)
		assert_does(i, ballot(n, CHOICE_FOR));
}

static void begin_countdown(uint32_t n)
{
	club_wait(MINUTE_MS);
	assert_does(CHAIR, step(MEETING_CLOSE, n));
}

static void tick(uint32_t seconds)
{
	for (uint32_t i = 0; i < seconds / 3; i++)
		club_wait(3 * MS_SECOND);
}

static void close_item(uint32_t n)
{
	begin_countdown(n);
	tick(60);
}

static uint64_t left_ms(uint32_t n)
{
	assert_int_equal(proposal_of(n)->state, STATE_VOTING);
	return proposal_of(n)->voting_end_ms - club->time_ms;
}

/* ---- Notice ---- */

static void other_networks_have_no_meetings(void **state)
{
	(void)state;
	assert_gets(0, agenda(submit(), 1, NOTICE_MS),
		    governance_counts_heads(gov()) ? ERR_MALFORMED
						   : ERR_ACTION_NOT_ALLOWED);
}

static void the_notice_needs_agreement_and_fixes_the_items(void **state)
{
	const struct payload publish = {PAYLOAD_PUBLISH, .publish = {1}};
	const struct payload cancel = {PAYLOAD_CANCEL, .cancel = {1}};

	(void)state;
	world_start(club);
	assert_gets(CHAIR, agenda(submit(), 1, NOTICE_MS), ERR_UNAUTHORISED);
	assert_gets(0, agenda(submit(), 1, NOTICE_MS - 1), ERR_BAD_DATES);
	assert_does(0, agenda(submit(), MEETING_AGENDA_MAX, NOTICE_MS));
	assert_gets(0, agenda(submit(), 1, NOTICE_MS), ERR_TOO_MANY_OPEN);
	assert_gets(0, publish, ERR_UNAUTHORISED);
	assert_gets(0, step(MEETING_APPROVE, 0), ERR_WRONG_STATE);
	assert_gets(CHAIR, step(MEETING_APPROVE, 0), ERR_UNAUTHORISED);
	assert_does(1, step(MEETING_APPROVE, 0));
	assert_true(proposal_of(MEETING_AGENDA_MAX)->conditions.awaits_chair);
	assert_int_equal(governance_alert_count(gov()), 0);
	assert_gets(0, cancel, ERR_UNAUTHORISED);
	assert_gets(CHAIR, step(MEETING_OPEN, 1), ERR_WRONG_STATE);
	assert_does(0, submit());
	announce(agenda(submit(), 1, NOTICE_MS));
	assert_gets(0, agenda(submit(), 1, NOTICE_MS), ERR_TOO_MANY_OPEN);
	cancel_meeting();
	assert_int_equal(proposal_of(latest())->reason,
			 REASON_MEETING_CANCELLED);
}

static void a_plan_is_checked_again_and_expires(void **state)
{
	(void)state;
	world_start(club);
	assert_does(0, agenda(board_election(0), 1, NOTICE_MS + WEEK_MS));
	assert_does(5, board_election(0));
	assert_does(5, stand());
	club_wait(WEEK_MS);
	assert_gets(1, step(MEETING_APPROVE, 0), ERR_ELECTION_PENDING);
	club_wait(1);
	assert_int_equal(meeting()->state, MEETING_EXPIRED);
	assert_int_equal(proposal_of(1)->state, STATE_EXPIRED);
	assert_does(0, agenda(submit(), 1, NOTICE_MS));
	assert_does(0, step(MEETING_CANCEL, 0));
	assert_int_equal(meeting()->state, MEETING_CANCELLED);
}

static void invalid_agendas_are_refused(void **state)
{
	(void)state;
	world_start(club);

	struct payload p = agenda(submit(), 2, NOTICE_MS);
	struct payload_submit twins[] = {submit().submit, submit().submit};

	p.meeting.ends_ms = p.meeting.starts_ms + MEETING_WINDOW_MAX_MS + 1;
	assert_gets(0, p, ERR_MALFORMED);
	p.meeting.ends_ms--;
	p.meeting.chair = account_key(VALIDATOR);
	assert_gets(0, p, ERR_NOT_MEMBER);
	p.meeting.items = twins;
	assert_gets(0, p, ERR_MALFORMED);
	assert_gets(0, agenda(submit(), 0, NOTICE_MS), ERR_MALFORMED);
	assert_gets(0, agenda(appeal(1), 1, NOTICE_MS), ERR_MALFORMED);
	assert_gets(0, agenda(board_election(0), 2, NOTICE_MS),
		    ERR_ELECTION_PENDING);
}

static void a_majority_of_the_current_board_convenes(void **state)
{
	(void)state;
	club->genesis.offices[0].seats = 3;
	world_start(club);
	assert_does(0, board_election(0));
	for (uint32_t who = 5; who < 8; who++)
		assert_does(who, stand());
	club_wait(WEEK_MS);
	assert_does(0, definition_ballot(1, 0, 3));
	assert_int_equal(see_out(1), STATE_EXECUTED);
	assert_gets(0, agenda(submit(), 1, NOTICE_MS), ERR_UNAUTHORISED);
	assert_does(5, agenda(submit(), 1, NOTICE_MS));
	assert_does(5, resign());
	assert_does(6, step(MEETING_APPROVE, 0));
	assert_int_equal(meeting()->state, MEETING_PLANNED);
	assert_does(7, resign());
	assert_does(6, step(MEETING_APPROVE, 0));
	assert_int_equal(meeting()->state, MEETING_ANNOUNCED);
}

/* ---- The session ---- */

static void the_chair_closes_after_the_queue(void **state)
{
	(void)state;
	world_start(club);
	begin_session(submit(), 2);
	assert_gets(0, ballot(2, CHOICE_FOR), ERR_NOT_VOTING);
	assert_gets(0, step(MEETING_OPEN, 2), ERR_UNAUTHORISED);
	assert_gets(0, step(MEETING_CANCEL, 0), ERR_WRONG_STATE);
	assert_gets(CHAIR, step(MEETING_CLOSE, 2), ERR_WRONG_STATE);
	open_item(2, 0);
	open_item(1, 1);
	assert_does(CHAIR, step(MEETING_CLOSE, 1));
	assert_gets(CHAIR, step(MEETING_CLOSE, 2), ERR_WRONG_STATE);
	assert_int_equal(left_ms(1), 2 * MINUTE_MS);
	tick(117);
	assert_does(0, ballot(1, CHOICE_ABSTAIN));
	assert_int_equal(left_ms(1), 3 * MS_SECOND);
	assert_does(1, ballot(1, CHOICE_FOR));
	assert_int_equal(left_ms(1), MINUTE_MS);
	tick(60);
	assert_int_equal(proposal_of(1)->state, STATE_PASSED);
	assert_false(proposal_of(1)->conditions.is_advisory);
}

static void the_shortest_period_must_fit_the_window(void **state)
{
	(void)state;
	parameters()[PARAM_STANDARD_VOTING_MIN_MS] = 3 * MS_DAY;
	world_start(club);
	begin_session(submit(), 1);
	open_item(1, 0);
	assert_gets(CHAIR, step(MEETING_CLOSE, 1), ERR_WRONG_STATE);
}

static void a_tenth_can_demand_a_full_ballot(void **state)
{
	(void)state;
	for (uint32_t who = MEMBERS; who < 11; who++) {
		const struct public_key key = account_key(who);

		assert_int_equal(genesis_add_account(&club->genesis, &key, 1, 0,
						     "", NULL),
				 ERR_OK);
	}
	world_start(club);
	begin_session(submit(), 2);
	assert_gets(VALIDATOR, step(MEETING_DEMAND, 0), ERR_NOT_ELIGIBLE);
	assert_does(7, step(MEETING_DEMAND, 0));
	assert_gets(7, step(MEETING_DEMAND, 0), ERR_WRONG_STATE);
	assert_false(meeting()->is_full_ballot);
	open_item(1, 5);
	begin_countdown(1);
	assert_does(8, step(MEETING_DEMAND, 0));
	tick(60);
	assert_int_equal(left_ms(1), WEEK_MS);
	assert_int_equal(proposal_of(1)->ends_ms, club->time_ms);
	assert_gets(CHAIR, step(MEETING_CLOSE, 1), ERR_WRONG_STATE);
	open_item(2, 6);
	close_item(2);
	assert_int_equal(proposal_of(2)->state, STATE_PASSED);
}

static void ending_the_meeting_prevents_no_demand(void **state)
{
	(void)state;
	parameters()[PARAM_MEMBERS_PROTECTION] = 0;
	world_start(club);
	begin_session(submit(), 1);
	open_item(1, 1);
	begin_countdown(1);
	assert_does(CHAIR, step(MEETING_END, 0));
	assert_does(8, step(MEETING_DEMAND, 0));
	tick(60);
	assert_int_equal(left_ms(1), WEEK_MS);
}

static void a_motion_from_the_floor_needs_attendance(void **state)
{
	const struct action text = {ACTION_TEXT, .text = {words("Agreed")}};
	const struct payload cancel = {PAYLOAD_CANCEL, .cancel = {4}};

	(void)state;
	world_start(club);
	begin_session(submit(), 1);
	assert_gets(CHAIR, motion(propose(TYPE_STANDARD, text)),
		    ERR_ACTION_NOT_ALLOWED);
	assert_gets(CHAIR, motion(board_election(0)), ERR_ACTION_NOT_ALLOWED);
	for (uint32_t voters = 4; voters <= 5; voters++) {
		assert_does(CHAIR, motion(submit()));
		open_item(latest(), voters);
		close_item(latest());
		assert_int_equal(proposal_of(latest())->state, STATE_PASSED);
		assert_int_equal(proposal_of(latest())->conditions.is_advisory,
				 voters == 4);
	}
	club_begin(1);
	while (club_apply(CHAIR, motion(submit())) == ERR_OK)
		continue;
	club_end();
	assert_int_equal(meeting()->item_count, 64);
	assert_does(CHAIR, cancel);
}

static void a_missing_chair_prevents_no_decision(void **state)
{
	(void)state;
	world_start(club);
	begin_session(submit(), 3);
	open_item(1, 0);
	assert_does(CHAIR, resign());
	assert_gets(CHAIR, step(MEETING_OPEN, 2), ERR_NOT_MEMBER);
	assert_does(0, new_chair(5));
	assert_does(1, new_chair(6));
	assert_gets(6, step(MEETING_OPEN, 2), ERR_UNAUTHORISED);
	assert_does(2, new_chair(5));
	assert_does(5, step(MEETING_OPEN, 2));
	wait_until(meeting()->ends_ms);
	assert_int_equal(left_ms(1), WEEK_MS - WINDOW_MS + 1);
	assert_int_equal(left_ms(3), WEEK_MS);
	assert_gets(5, step(MEETING_CLOSE, 1), ERR_WRONG_STATE);
}

static void registrars_cannot_take_the_chair_with_a_new_key(void **state)
{
	(void)state;
	world_start(club);
	begin_session(submit(), 1);
	carry_through(replace(CHAIR, 100));
	assert_gets(100, step(MEETING_OPEN, 1), ERR_UNAUTHORISED);
}

/* ---- Elections ---- */

static void decrypt(uint32_t n)
{
	static uint8_t room[TURN_PART_BYTES_MAX];
	const struct group_seed seed = {{0}};
	struct payload p = {.kind = PAYLOAD_TRUSTEE};

	for (; proposal_needs_ballots(proposal_of(n)); club_wait(100)) {
		if (record_of(n)->phase != HIDDEN_TURN)
			continue;

		struct turn *turn = turn_new(gov(), n, trustee_of(n, 0));

		assert_int_equal(turn_prove(turn, &seed, &seed, NULL), ERR_OK);
		turn_head(&p.trustee, turn);
		assert_does(VALIDATOR, p);
		turn_part(&p.trustee, room, turn, 0);
		assert_does(VALIDATOR, p);
		turn_free(turn);
	}
}

/* Three members spread their marks over the candidates. */
static void hold_secret_round(uint32_t n)
{
	const struct election_summary s = proposal_of(n)->election;
	struct count_rules rules;

	assert_gets(CHAIR, step(MEETING_OPEN, n), ERR_WRONG_STATE);
	run_until(n, HIDDEN_KEYED);
	open_item(n, 0);
	election_count_rules(&rules, definition_begin(s.method, s.options));
	for (uint32_t i = 0; i < 3; i++) {
		const struct payload plain =
			definition_ballot(n, i % s.options, 1);

		assert_does(i, encrypted(i, n, plain.vote.ballots[0], &rules));
	}
	close_item(n);
	decrypt(n);
}

static void a_secret_run_off_ends_within_the_meeting(void **state)
{
	(void)state;
	world_start(club);
	begin_session(board_election(PRIVACY_SECRET), 1);
	for (uint32_t who = 5; who < 8; who++)
		assert_does(who, stand());
	assert_does(CHAIR, motion(submit()));
	hold_secret_round(1);
	assert_int_equal(meeting()->items[1], 3);
	hold_secret_round(3);
	assert_int_equal(see_out(3), STATE_EXECUTED);
	assert_true(club->time_ms < meeting()->starts_ms + 5 * MINUTE_MS);
}

static void elect_in_session(uint32_t who)
{
	assert_gets(CHAIR, step(MEETING_OPEN, latest()), ERR_WRONG_STATE);
	club_wait(MS_HOUR);
	assert_does(who, stand());
	open_item(latest(), 0);
	assert_gets(8, stand(), ERR_WRONG_STATE);
	assert_int_equal(proposal_of(latest())->electorate_ms,
			 meeting()->starts_ms -
				 parameters()[PARAM_REGISTER_PROBATION_MS]);
	assert_does(0, definition_ballot(latest(), 0, 1));
	close_item(latest());
	assert_int_equal(see_out(latest()), STATE_EXECUTED);
	assert_true(meeting_is_in_session(meeting(), club->time_ms));
}

static void winners_do_not_wait_for_the_handover(void **state)
{
	(void)state;
	world_start(club);
	begin_session(board_election(0), 1);
	elect_in_session(5);
	club_wait(310 * MS_DAY);
	assert_does(5, agenda(board_election(0), 1, NOTICE_MS));
	wait_until(meeting()->starts_ms);
	elect_in_session(6);
}

static void a_meeting_takes_over_an_election_but_cannot_stall(void **state)
{
	(void)state;
	world_start(club);
	assert_does(5, board_election(PRIVACY_SEALED));
	assert_does(5, stand());
	announce(agenda(board_election(0), 1, 50 * MS_DAY));
	assert_int_equal(proposal_of(1)->reason, REASON_REPLACED);
	assert_int_equal(proposal_of(2)->privacy, PRIVACY_SEALED);
	assert_int_equal(proposal_of(2)->election.options, 1);
	assert_int_equal(proposal_of(2)->voting_start_ms, meeting()->starts_ms);
	assert_gets(0, agenda(board_election(0), 1, NOTICE_MS),
		    ERR_ELECTION_PENDING);
	club_wait(30 * MS_DAY);
	cancel_meeting();
	assert_int_equal(proposal_of(2)->state, STATE_SUBMITTED);
	assert_false(proposal_of(2)->conditions.awaits_chair);
	assert_gets(0, agenda(board_election(0), 1, 23 * MS_DAY + 1),
		    ERR_ELECTION_PENDING);
	announce(agenda(board_election(0), 1, 23 * MS_DAY));
}

static void a_member_can_add_privacy_but_not_advance_an_item(void **state)
{
	struct count_rules rules;

	(void)state;
	world_start(club);
	announce(agenda(council_election(0, &rules), 1, 50 * MS_DAY));
	assert_gets(5, council_election(0, &rules), ERR_ELECTION_PENDING);
	announce(agenda(board_election(0), 1, 50 * MS_DAY));
	assert_gets(5, board_election(0), ERR_ELECTION_PENDING);
	assert_does(5, board_election(PRIVACY_SECRET));
	assert_int_equal(meeting()->items[0], 3);
	assert_memory_equal(gap_title(gov(), 3).data, "Item 0", 6);
	assert_true(proposal_of(3)->conditions.awaits_chair);
	assert_int_equal(proposal_of(3)->voting_start_ms, meeting()->starts_ms);
	club_wait(1);
}

static void a_member_cannot_change_the_seats_of_an_item(void **state)
{
	struct election_definition *d = definition_begin(COUNT_APPROVAL, 0);
	struct count_rules rules;

	(void)state;
	world_start(club);
	d->office = OFFICE_COUNCIL;
	d->seats = d->threshold = d->threshold_delayed = 2;
	announce(agenda(propose(TYPE_CONSTITUTIONAL, definition_action()), 1,
			NOTICE_MS));

	struct payload routine = council_election(0, &rules);

	routine.submit.privacy = PRIVACY_SECRET;
	assert_gets(5, routine, ERR_ELECTION_PENDING);
}

static void the_chair_gets_no_halved_quorum(void **state)
{
	(void)state;
	world_start(club);
	assert_does(5, board_election(0));
	assert_does(5, stand());
	assert_int_equal(see_out(1), STATE_REJECTED);
	begin_session(board_election(0), 1);
	assert_int_equal(proposal_of(2)->conditions.quorum_halvings, 1);
	open_item(2, 0);
	assert_int_equal(proposal_of(2)->rules.quorum_bp,
			 proposal_of(1)->rules.quorum_bp);
}

/* ---- Outages ---- */

static void no_outage_uses_up_a_countdown(void **state)
{
	(void)state;
	parameters()[PARAM_HALT_MIN_MS] = 10 * MS_SECOND;
	world_start(club);
	begin_session(board_election(0), 1);
	assert_int_equal(proposal_of(1)->voting_start_ms, club->time_ms);
	assert_does(5, stand());
	open_item(1, 0);
	begin_countdown(1);
	assert_int_equal(governance_next_block_ms(gov(), club->time_ms),
			 club->time_ms + MS_SECOND);
	tick(57);
	club_wait(4 * MS_SECOND);
	assert_int_equal(left_ms(1), 3 * MS_SECOND);
	club_wait(30 * MS_SECOND);
	assert_int_equal(left_ms(1), MINUTE_MS);
	club_wait(5 * MINUTE_MS);
	assert_int_equal(left_ms(1), MINUTE_MS);
	club_wait(MS_HOUR);
	assert_in_range(left_ms(1), WEEK_MS - MINUTE_MS, WEEK_MS);
	close_item(1);
	assert_int_equal(proposal_of(1)->state, STATE_REJECTED);
}

static void a_halt_over_the_window_keeps_the_nominations(void **state)
{
	(void)state;
	parameters()[PARAM_HALT_MIN_MS] = MS_DAY;
	world_start(club);
	announce(agenda(board_election(0), 1, NOTICE_MS));
	club_wait(NOTICE_MS + MS_DAY);
	assert_int_equal(meeting()->state, MEETING_ENDED);
	club_wait(MS_DAY);
	assert_does(5, stand());
}

static void lost_history_gives_a_full_ballot(void **state)
{
	(void)state;
	world_start(club);
	announce(agenda(submit(), 2, NOTICE_MS));
	club_restore(NOTICE_MS - 3 * MS_DAY);
	assert_false(meeting()->is_full_ballot);
	club_restore(1);
	assert_true(meeting()->is_full_ballot);
	wait_until(meeting()->starts_ms);
	open_item(1, 1);
	begin_countdown(1);
	club_restore(1);
	assert_int_equal(meeting()->state, MEETING_ENDED);
	for (uint32_t n = 1; n <= 2; n++) {
		assert_int_equal(left_ms(n), WEEK_MS);
		assert_int_equal(proposal_of(n)->conditions.restored_ms,
				 club->time_ms);
	}
	club_wait(WEEK_MS);
	assert_int_equal(proposal_of(1)->state, STATE_PASSED);
}

static void begin_secret_session(void)
{
	struct payload item = submit();

	item.submit.privacy = PRIVACY_SECRET;
	begin_session(item, 1);
	run_until(1, HIDDEN_KEYED);
}

static void overruling_a_proxy_restarts_the_countdown(void **state)
{
	(void)state;
	world_start(club);
	assert_does(7, delegate_to(0));
	begin_secret_session();
	open_item(1, 0);
	assert_does(0, hidden(7, 1, CHOICE_FOR));
	begin_countdown(1);
	tick(30);
	assert_does(7, hidden(7, 1, CHOICE_AGAINST));
	assert_int_equal(left_ms(1), MINUTE_MS);
	tick(30);
	assert_does(7, hidden(7, 1, CHOICE_FOR));
	assert_int_equal(left_ms(1), MINUTE_MS / 2);
}

static void a_waiting_item_gets_a_limited_number_of_keys(void **state)
{
	(void)state;
	world_start(club);
	begin_secret_session();
	for (uint32_t i = 0; i < DKG_TRUSTEES_MAX; i++) {
		assert_does(VALIDATOR, seed_lost(1));
		assert_gets(CHAIR, step(MEETING_OPEN, 1), ERR_WRONG_STATE);
		run_until(1, HIDDEN_KEYED);
	}
	assert_does(VALIDATOR, seed_lost(1));
	assert_ended(1, STATE_EXPIRED, REASON_KEY_LOST);
}

static void an_open_item_gets_no_new_key(void **state)
{
	(void)state;
	world_start(club);
	begin_secret_session();
	open_item(1, 0);
	assert_does(VALIDATOR, seed_lost(1));
	assert_ended(1, STATE_EXPIRED, REASON_KEY_LOST);
}

#define TEST(name) CLUB_TEST(11, name, planned)

TEST_SUITE(test_meetings)
{
	const struct CMUnitTest tests[] = {
		HEADS_IN(10, other_networks_have_no_meetings),
		TOKENS_IN(11, other_networks_have_no_meetings),
		TEST(the_notice_needs_agreement_and_fixes_the_items),
		TEST(a_plan_is_checked_again_and_expires),
		TEST(invalid_agendas_are_refused),
		TEST(a_majority_of_the_current_board_convenes),
		TEST(the_chair_closes_after_the_queue),
		TEST(the_shortest_period_must_fit_the_window),
		TEST(a_tenth_can_demand_a_full_ballot),
		TEST(ending_the_meeting_prevents_no_demand),
		TEST(a_motion_from_the_floor_needs_attendance),
		TEST(a_missing_chair_prevents_no_decision),
		TEST(registrars_cannot_take_the_chair_with_a_new_key),
		TEST(a_secret_run_off_ends_within_the_meeting),
		TEST(winners_do_not_wait_for_the_handover),
		TEST(a_meeting_takes_over_an_election_but_cannot_stall),
		TEST(a_member_can_add_privacy_but_not_advance_an_item),
		TEST(a_member_cannot_change_the_seats_of_an_item),
		TEST(the_chair_gets_no_halved_quorum),
		TEST(no_outage_uses_up_a_countdown),
		TEST(a_halt_over_the_window_keeps_the_nominations),
		TEST(lost_history_gives_a_full_ballot),
		TEST(overruling_a_proxy_restarts_the_countdown),
		TEST(a_waiting_item_gets_a_limited_number_of_keys),
		TEST(an_open_item_gets_no_new_key),
	};

	return cmocka_run_group_tests_name("meetings", tests, NULL, NULL);
}
