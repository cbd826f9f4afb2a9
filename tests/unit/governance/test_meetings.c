/* Tests of meetings. SPEC meetings 1 to 6. The registrars 0 and 1 convene, and
 * member 4 is the chair. */
#include "governance/authority/review.h"
#include "governance/hidden/turn.h"
#include "governance/meetings/meeting.h"
#include "governance/offices/office.h"
#include "tests/unit/support/hidden_fixture.h"

#include "tests/unit/support/suite.h"
#include "governance/authority/gap.h"

#include <stdio.h>
#include <string.h>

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
	assert_true(governance_is_in_session(gov(), club->time_ms));
	assert_false(governance_is_in_session(gov(), meeting()->starts_ms - 1));
	assert_false(governance_is_in_session(gov(), meeting()->ends_ms));
	assert_does(CHAIR, step(MEETING_END, 0));
	assert_false(governance_is_in_session(gov(), club->time_ms));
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

/* ---- Elections at any time ---- */

static void assert_outcome(uint32_t n, enum proposal_state state,
			   enum proposal_reason reason)
{
	assert_int_equal(proposal_of(n)->state, state);
	assert_int_equal(proposal_of(n)->reason, reason);
}

static const struct office *board(void)
{
	return governance_office(gov(), BOARD);
}

static struct payload election_of(uint32_t seats)
{
	struct election_definition *d = definition_begin(COUNT_APPROVAL, 0);

	d->office = OFFICE_NAMED;
	d->seats = seats;
	office_name_set(d->office_name, words("Board"));
	return propose(TYPE_STANDARD, definition_action());
}

static void nominate(uint32_t first, uint32_t count)
{
	struct payload p = stand();

	p.office.proposal = board()->election;
	for (uint32_t who = first; who < first + count; who++)
		assert_does(who, p);
}

/* Five members mark all candidates, and the chair closes the election. */
static void approve_candidates(uint32_t n)
{
	for (uint32_t who = 0; who < 5; who++)
		assert_does(who,
			    definition_ballot(
				    n, 0, proposal_of(n)->election.options));
	close_item(n);
}

/* The members from 5 on are elected. The registrars stay the conveners. */
static void start_with_board(uint32_t seats, uint32_t groups)
{
	club->genesis.offices[0].seats = seats;
	club->genesis.offices[0].groups = groups;
	club->genesis.offices[0].convenes = false;
	world_start(club);
	begin_session(election_of(seats), 1);
	nominate(5, seats);
	open_item(1, 0);
	approve_candidates(1);
	assert_int_equal(see_out(1), STATE_EXECUTED);
	assert_does(CHAIR, step(MEETING_END, 0));
}

/* The person in each seat, or a dash. */
static const char *holders(void)
{
	static char text[OFFICE_SEATS_MAX + 1];

	memset(text, 0, sizeof(text));
	for (uint32_t i = 0; i < board()->rules.seats; i++) {
		text[i] = '-';
		for (uint32_t who = 0; who < MEMBERS; who++)
			if (board()->seats[i].holder == index_of(who))
				text[i] = (char)('0' + who);
	}
	return text;
}

static struct payload leave_seat(void)
{
	return (struct payload){PAYLOAD_OFFICE,
				.office = {OFFICE_RESIGN, "Board"}};
}

static void all_seats_are_elected_for_new_terms(void **state)
{
	(void)state;
	start_with_board(2, 2);
	assert_gets(3, election_of(2), ERR_ACTION_NOT_ALLOWED);
	assert_gets(0, agenda(election_of(3), 1, NOTICE_MS),
		    ERR_ACTION_NOT_ALLOWED);
	begin_session(election_of(2), 1);
	nominate(6, 2);
	open_item(2, 0);
	approve_candidates(2);
	assert_int_equal(see_out(2), STATE_EXECUTED);
	assert_int_equal(strspn(holders(), "67"), 2);
	assert_int_equal(board()->seats[0].ends_ms,
			 proposal_of(2)->ended_ms + 365 * MS_DAY);
	assert_int_equal(board()->seats[1].ends_ms,
			 proposal_of(2)->ended_ms + 365 * MS_DAY / 2);
}

static void the_notice_is_the_nomination_period(void **state)
{
	(void)state;
	parameters()[PARAM_MEETING_NOTICE_MS] = 0;
	parameters()[PARAM_STANDARD_DELAY_MAX_MS] = 100 * MS_DAY;
	world_start(club);
	assert_gets(0, agenda(board_election(0), 1, MEETING_HORIZON_MS + 1),
		    ERR_BAD_DATES);
	announce(agenda(board_election(0), 1, MEETING_HORIZON_MS));
	cancel_meeting();
	announce(agenda(board_election(0), 1, MINUTE_MS));
}

static void a_meeting_postpones_an_election_for_90_days(void **state)
{
	(void)state;
	world_start(club);
	assert_does(5, board_election(0));
	assert_does(5, stand());
	announce(agenda(board_election(0), 1, 50 * MS_DAY));
	club_wait(30 * MS_DAY);
	cancel_meeting();
	assert_gets(0, agenda(board_election(0), 1, 60 * MS_DAY + 1),
		    ERR_ELECTION_PENDING);
	announce(agenda(board_election(0), 1, 60 * MS_DAY));
	assert_int_equal(proposal_of(latest())->election.options, 1);
}

static void due_seats_are_fixed_at_the_opening(void **state)
{
	(void)state;
	start_with_board(3, 1);

	const uint64_t ends_ms = board()->seats[0].ends_ms;

	begin_session(election_of(1), 1);
	assert_gets(5, stand(), ERR_ACTION_NOT_ALLOWED);
	nominate(2, 2);
	assert_gets(CHAIR, step(MEETING_OPEN, 2), ERR_WRONG_STATE);
	assert_does(5, leave_seat());
	assert_does(6, leave_seat());
	open_item(2, 0);
	assert_int_equal(proposal_of(2)->election.seats, 2);
	approve_candidates(2);
	assert_int_equal(see_out(2), STATE_EXECUTED);
	assert_int_equal(strspn(holders(), "237"), 3);
	for (uint32_t i = 0; i < 3; i++)
		assert_int_equal(board()->seats[i].ends_ms, ends_ms);
}

static void an_election_without_due_seats_lapses(void **state)
{
	(void)state;
	start_with_board(3, 1);
	begin_session(election_of(1), 1);
	nominate(2, 1);
	assert_does(CHAIR, step(MEETING_END, 0));
	club_wait(1);
	assert_outcome(2, STATE_CANCELLED, REASON_NO_WINNER);
}

static struct payload redefine(struct office_rules rules)
{
	return propose(TYPE_CONSTITUTIONAL,
		       (struct action){ACTION_OFFICE, .office = rules});
}

/* Returns the election, which is open or submitted when the rules change. */
static uint32_t redefine_during(struct office_rules rules, uint32_t seats,
				bool is_open)
{
	announce(agenda(election_of(seats), 1, 60 * MS_DAY));

	const uint32_t n = latest();

	nominate(1, 3);
	if (is_open) {
		wait_until(meeting()->starts_ms);
		open_item(n, 0);
		for (uint32_t who = 0; who < 5; who++)
			assert_does(who, definition_ballot(n, 0, 3 - who / 2));
	}
	assert_int_equal(decide(open_vote(0, redefine(rules)), CHOICE_FOR),
			 STATE_EXECUTED);
	assert_int_equal(proposal_of(n)->state,
			 is_open ? STATE_VOTING : STATE_SUBMITTED);
	return n;
}

static void winners_fill_the_seats_of_a_new_definition(void **state)
{
	(void)state;
	start_with_board(3, 1);

	struct office_rules rules = board()->rules;

	rules.seats = 2;
	rules.term_ms = 100 * MS_DAY;

	const uint32_t n = redefine_during(rules, 3, true);

	assert_int_equal(see_out(n), STATE_EXECUTED);
	assert_string_equal(holders(), "12");
	assert_int_equal(board()->seats[1].ends_ms,
			 proposal_of(n)->ended_ms + 100 * MS_DAY);
}

/* Without a term, every seat is due. */
static void a_new_definition_adds_no_seat_to_an_open_election(void **state)
{
	(void)state;
	start_with_board(3, 1);

	struct office_rules rules = board()->rules;

	rules.term_ms = 0;
	assert_does(6, leave_seat());
	assert_int_equal(see_out(redefine_during(rules, 1, true)),
			 STATE_EXECUTED);
	assert_int_equal(strspn(holders(), "157"), 3);
}

static void a_new_definition_keeps_the_candidates(void **state)
{
	(void)state;
	start_with_board(2, 1);

	struct office_rules rules = board()->rules;

	rules.seats = 3;
	rules.endorsers = 2;

	const uint32_t n = redefine_during(rules, 2, false);

	wait_until(meeting()->starts_ms);
	open_item(n, 0);
	assert_int_equal(proposal_of(n)->election.seats, 3);
	assert_int_equal(proposal_of(n)->election.options, 3);
}

static void an_abolished_office_is_not_filled(void **state)
{
	(void)state;
	start_with_board(3, 1);

	const uint32_t n = redefine_during(
		(struct office_rules){.name = "Board"}, 3, true);

	assert_int_equal(see_out(n), STATE_EXECUTION_FAILED);
}

/* Otherwise the board could avoid a secret vote, or keep a lost seat. */
static void an_election_of_all_seats_outlives_its_meeting(void **state)
{
	(void)state;
	start_with_board(2, 1);
	announce(agenda(election_of(2), 1, NOTICE_MS));
	nominate(2, 2);
	for (uint32_t mode = PRIVACY_SEALED; mode <= PRIVACY_SECRET; mode++) {
		if (mode == PRIVACY_SECRET)
			cancel_meeting();

		struct payload call = election_of(1);

		assert_gets(3, call, ERR_ELECTION_PENDING);
		call.submit.privacy = mode;
		assert_does(3, call);
		assert_int_equal(meeting()->items[0], latest());
		assert_int_equal(proposal_of(latest())->election.seats, 2);
		assert_int_equal(proposal_of(latest())->voting_start_ms,
				 meeting()->starts_ms);
		assert_true(meeting()->terms[0].all_seats);
	}
}

static void another_meeting_takes_over_all_seats_or_none(void **state)
{
	(void)state;
	start_with_board(2, 1);
	announce(agenda(election_of(2), 1, 2 * NOTICE_MS));
	nominate(2, 2);
	cancel_meeting();
	assert_gets(0, agenda(election_of(1), 1, NOTICE_MS),
		    ERR_ELECTION_PENDING);
	announce(agenda(election_of(2), 1, NOTICE_MS));
	assert_int_equal(proposal_of(latest())->election.options, 2);
}

static void a_cancelled_meeting_delays_no_handover(void **state)
{
	(void)state;
	start_with_board(1, 1);
	announce(agenda(election_of(1), 1, NOTICE_MS));
	nominate(2, 1);
	cancel_meeting();
	wait_until(meeting()->starts_ms);
	assert_does(0, definition_ballot(2, 0, 1));
	assert_int_equal(see_out(2), STATE_EXECUTED);
	assert_true(club->time_ms < meeting()->starts_ms + 2 * WEEK_MS);
}

static void nobody_gets_a_second_seat_from_a_second_call(void **state)
{
	(void)state;
	start_with_board(2, 1);
	begin_session(election_of(2), 1);
	nominate(6, 2);
	open_item(2, 0);
	close_item(2);
	assert_outcome(2, STATE_REJECTED, REASON_BELOW_QUORUM);
	assert_does(5, leave_seat());
	assert_does(3, election_of(1));
	assert_int_equal(proposal_of(3)->election.options, 2);
	wait_until(proposal_of(3)->voting_start_ms);
	assert_int_equal(proposal_of(3)->election.options, 1);
}

/* Candidate 7 has only one of five ballots. Returns the holders. */
static const char *elect_with_outsider(uint32_t candidates, bool last_withdraws)
{
	club->genesis.offices[0].seats = 3;
	world_start(club);
	begin_session(election_of(3), 1);
	nominate(5, candidates);
	if (last_withdraws)
		assert_does(4 + candidates,
			    ((struct payload){PAYLOAD_CONSENT,
					      .consent = {1, proposal_of(1)->id,
							  false}}));
	open_item(1, 0);
	for (uint32_t who = 0; who < 5; who++)
		assert_does(who,
			    definition_ballot(1, 0, who ? 2 - who / 4 : 3));
	close_item(1);
	assert_int_equal(see_out(1), STATE_EXECUTED);
	return holders();
}

static void an_uncontested_candidate_needs_a_majority(void **state)
{
	assert_string_equal(elect_with_outsider(3, false),
			    *(const uint32_t *)*state < 12 ? "567" : "56-");
}

static void a_withdrawn_candidate_contests_no_seat(void **state)
{
	(void)state;
	assert_string_equal(elect_with_outsider(4, true), "56-");
}

static void only_accepted_candidacies_cause_a_shortlist(void **state)
{
	struct count_rules rules;
	struct payload p = council_election(MEMBERS, &rules);

	(void)state;
	world_start(club);
	assert_true(hidden_options_max(&rules) < MEMBERS);
	assert_does(5, p);
	p = council_election(0, &rules);
	p.submit.privacy = PRIVACY_SECRET;
	begin_session(p, 1);
	assert_int_equal(proposal_of(2)->election.options, MEMBERS);
	assert_does(5, ((struct payload){
			       PAYLOAD_CONSENT,
			       .consent = {2, proposal_of(2)->id, true}}));
	run_until(2, HIDDEN_KEYED);
	open_item(2, 0);
	assert_int_equal(proposal_of(2)->election.options, 1);
}

static void a_contested_seat_needs_no_majority(void **state)
{
	(void)state;
	assert_string_equal(elect_with_outsider(4, false), "567");
}

static void an_office_can_accept_a_plurality(void **state)
{
	(void)state;
	club->genesis.offices[0].plurality = true;
	assert_string_equal(elect_with_outsider(3, false), "567");
}

static void several_seats_have_no_run_off(void **state)
{
	(void)state;
	club->genesis.offices[0].seats = 2;
	world_start(club);
	begin_session(election_of(2), 1);
	nominate(5, 2);
	open_item(1, 0);
	for (uint32_t who = 0; who < 2; who++)
		assert_does(who, definition_ballot(1, who, 1));
	close_item(1);
	assert_int_equal(see_out(1), STATE_REJECTED);
	assert_int_equal(proposal_of(1)->reason, REASON_NO_MAJORITY);
	assert_int_equal(latest(), 1);
}

/* ---- Withdrawal and amendment ---- */

static struct payload statutes(const char *text)
{
	return propose(TYPE_CONSTITUTIONAL,
		       (struct action){ACTION_TEXT, .text = {words(text)}});
}

static struct payload amendment(uint32_t n, struct payload item)
{
	static struct payload_submit amended;
	struct payload p = step(MEETING_AMEND, n);

	amended = item.submit;
	amended.title = words("Amended");
	p.meeting.items = &amended;
	p.meeting.item_count = 1;
	return p;
}

static void a_withdrawn_motion_never_opens(void **state)
{
	(void)state;
	world_start(club);
	announce(agenda(submit(), 2, NOTICE_MS));
	assert_gets(CHAIR, step(MEETING_WITHDRAW, 1), ERR_WRONG_STATE);
	wait_until(meeting()->starts_ms);
	assert_gets(0, step(MEETING_WITHDRAW, 1), ERR_UNAUTHORISED);
	assert_does(CHAIR, step(MEETING_WITHDRAW, 1));
	assert_gets(CHAIR, step(MEETING_WITHDRAW, 1), ERR_WRONG_STATE);
	open_item(2, 0);
	assert_gets(CHAIR, step(MEETING_WITHDRAW, 2), ERR_WRONG_STATE);
	assert_gets(CHAIR, amendment(2, submit()), ERR_WRONG_STATE);
	assert_does(CHAIR, step(MEETING_END, 0));
	club_wait(1);
	assert_outcome(1, STATE_CANCELLED, REASON_WITHDRAWN);
}

static void version_11_has_no_withdrawal(void **state)
{
	(void)state;
	world_start(club);
	begin_session(submit(), 1);
	assert_gets(CHAIR, step(MEETING_WITHDRAW, 1), ERR_MALFORMED);
	assert_gets(CHAIR, amendment(1, submit()), ERR_MALFORMED);
	assert_false(meeting()->has_terms);
}

static void the_chair_changes_only_resolutions(void **state)
{
	(void)state;
	world_start(club);
	announce(agenda(board_election(0), 1, NOTICE_MS));
	begin_session(elect(5, 1, 1), 1);
	assert_gets(CHAIR, step(MEETING_WITHDRAW, 2), ERR_ACTION_NOT_ALLOWED);
	assert_gets(CHAIR, amendment(2, statutes("A")), ERR_ACTION_NOT_ALLOWED);

	struct payload p = step(MEETING_WITHDRAW, 1);

	assert_gets(CHAIR, p, ERR_UNKNOWN_PROPOSAL);
	p.meeting.meeting = 1;
	assert_gets(CHAIR, p, ERR_ACTION_NOT_ALLOWED);
}

static void an_amendment_takes_the_place_of_its_item(void **state)
{
	struct payload secret = statutes("Fee 50");

	(void)state;
	parameters()[PARAM_MEETING_QUORUM_BP] = 300;
	secret.submit.privacy = PRIVACY_SECRET;
	world_start(club);
	begin_session(statutes("Fee 55"), 2);
	assert_gets(CHAIR, amendment(1, submit()), ERR_ACTION_NOT_ALLOWED);
	assert_gets(CHAIR, amendment(1, secret), ERR_ACTION_NOT_ALLOWED);
	assert_gets(CHAIR, amendment(1, elect(5, 1, 1)),
		    ERR_ACTION_NOT_ALLOWED);
	assert_does(CHAIR, amendment(1, statutes("Fee 50")));
	assert_gets(CHAIR, amendment(3, statutes("Fee 50")), ERR_WRONG_STATE);
	assert_outcome(1, STATE_CANCELLED, REASON_WITHDRAWN);
	assert_int_equal(proposal_of(1)->conditions.continued_in, 3);
	assert_true(item_is_amendment(proposal_of(3)));
	assert_memory_equal(meeting()->items, ((uint32_t[]){1, 3, 2}),
			    3 * sizeof(uint32_t));
	open_item(3, 1);
	assert_int_equal(proposal_of(3)->rules.quorum_bp, 300);
}

/* SPEC authority 2.11. */
static void an_amended_result_waits_for_appeals(void **state)
{
	(void)state;
	world_start(club);
	begin_session(statutes("Fee 55"), 1);
	assert_does(CHAIR, amendment(1, statutes("Fee 50")));
	open_item(2, 5);
	end_voting(2);
	assert_int_equal(governance_review(gov(), 2)->recent, 0);
	assert_true(review_takes_appeal(gov(), proposal_of(2)));
	assert_int_equal(see_out(2), STATE_EXECUTED);
}

static void an_appeal_needs_no_higher_quorum_than_its_result(void **state)
{
	(void)state;
	parameters()[PARAM_MEETING_QUORUM_BP] = 0;
	world_start(club);
	begin_session(statutes("Fee 55"), 1);
	assert_does(CHAIR, amendment(1, statutes("Fee 50")));
	open_item(2, 1);
	end_voting(2);
	open_vote(0, propose(TYPE_STANDARD,
			     (struct action){ACTION_APPEAL_RESULT,
					     .appeal_result = {2}}));
	assert_int_equal(proposal_of(3)->rules.quorum_bp, 0);
	assert_does(0, ballot(3, CHOICE_FOR));
	assert_int_equal(see_out(3), STATE_EXECUTED);
	assert_outcome(2, STATE_CANCELLED, REASON_APPEALED);
}

static void an_amended_motion_from_the_floor_stays_advisory(void **state)
{
	struct payload binding = statutes("A");

	(void)state;
	binding.submit.type = TYPE_STANDARD;
	world_start(club);
	begin_session(submit(), 1);
	assert_does(CHAIR, motion(submit()));
	assert_gets(CHAIR, amendment(2, binding), ERR_ACTION_NOT_ALLOWED);
	assert_does(CHAIR, amendment(2, submit()));
	open_item(3, 2);
	close_item(3);
	assert_true(proposal_of(3)->conditions.is_advisory);
}

static void amendments_leave_places_for_run_offs(void **state)
{
	static const char *const TEXTS[] = {"A", "B"};
	const uint32_t places = MEETING_ITEMS_MAX - MEETING_AGENDA_MAX;

	(void)state;
	club_reload_interval = 16;
	world_start(club);
	begin_session(statutes("A"), 1);
	for (uint32_t n = 1; n <= places; n++)
		assert_gets(CHAIR, amendment(n, statutes(TEXTS[n % 2])),
			    n < places ? ERR_OK : ERR_TOO_MANY_OPEN);
	assert_does(CHAIR, step(MEETING_WITHDRAW, places));
}

static void amendments_need_protection(void **state)
{
	(void)state;
	parameters()[PARAM_MEMBERS_PROTECTION] = 0;
	world_start(club);
	begin_session(submit(), 1);
	assert_gets(CHAIR, amendment(1, submit()), ERR_ACTION_NOT_ALLOWED);
	assert_does(CHAIR, step(MEETING_WITHDRAW, 1));
}

/* ---- Quorums ---- */

static uint32_t highest_quorum(uint32_t n)
{
	const struct rules *rules = &proposal_of(n)->rules;
	uint32_t highest = rules->quorum_bp;

	for (uint32_t i = 0; i < rules->further.count; i++)
		if (rules->further.set[i].quorum_bp > highest)
			highest = rules->further.set[i].quorum_bp;
	return highest;
}

static void require_half(void)
{
	parameters()[governance_param_find("standard.quorum_bp")] = 5000;
	/* A constitutional vote then has a further set. */
	parameters()[governance_param_find(
		"constitutional.quorum_counts_abstain")] = 0;
}

static void the_quorum_applies_to_announced_list_votes(void **state)
{
	(void)state;
	require_half();
	parameters()[PARAM_MEETING_QUORUM_BP] = 0;
	world_start(club);

	struct payload call = agenda(submit(), 3, NOTICE_MS);
	struct payload_submit items[3] = {0};

	items[0] = statutes("A").submit;

	const struct action text = items[0].actions.list[0];

	items[0].actions.list = &text;
	items[1] = elect(5, 1, 1).submit;

	const struct action registrars = items[1].actions.list[0];

	items[1].actions.list = &registrars;
	items[2] = board_election(0).submit;
	for (uint32_t i = 0; i < 3; i++)
		items[i].title = call.meeting.items[i].title;
	call.meeting.items = items;
	announce(call);
	nominate(5, 1);
	wait_until(meeting()->starts_ms);
	assert_does(CHAIR, motion(submit()));
	for (uint32_t n = 1; n <= 4; n++) {
		assert_int_equal(highest_quorum(n), n % 2 ? 0 : 5000);
		open_item(n, 0);
		assert_int_equal(highest_quorum(n), n % 2 ? 0 : 5000);
	}
	assert_int_equal(proposal_of(1)->rules.further.count, 1);
	assert_int_equal(highest_quorum(open_vote(5, submit())), 5000);
}

static void the_notice_shows_no_halved_quorum(void **state)
{
	(void)state;
	world_start(club);
	assert_does(5, board_election(0));
	assert_does(5, stand());
	assert_int_equal(see_out(1), STATE_REJECTED);
	begin_session(board_election(0), 1);
	assert_int_equal(proposal_of(2)->conditions.quorum_halvings, 0);
	assert_int_equal(highest_quorum(2), highest_quorum(1));
}

/* Hold a meeting with one motion, which gets one ballot. */
static enum proposal_state meet_about(struct payload item, uint64_t in_ms)
{
	announce(agenda(item, 1, in_ms));
	wait_until(meeting()->starts_ms);
	open_item(latest(), 1);
	close_item(latest());
	assert_does(CHAIR, step(MEETING_END, 0));
	return see_out(latest());
}

static void a_second_meeting_needs_no_quorum(void **state)
{
	struct payload other = submit();

	(void)state;
	require_half();
	world_start(club);
	other.submit.description = words("Another text");
	assert_int_equal(meet_about(submit(), NOTICE_MS), STATE_REJECTED);
	assert_int_equal(meet_about(other, NOTICE_MS), STATE_REJECTED);
	assert_int_equal(meet_about(submit(), NOTICE_MS), STATE_PASSED);
	assert_int_equal(meeting()->terms[0].repeats, 1);
	/* A decision ends the repetitions. */
	assert_int_equal(meet_about(submit(), NOTICE_MS), STATE_REJECTED);
}

static void a_second_meeting_follows_within_90_days(void **state)
{
	(void)state;
	require_half();
	world_start(club);
	meet_about(submit(), NOTICE_MS);
	club_wait(MS_DAY);

	const uint64_t in_ms =
		proposal_of(1)->ended_ms + MEETING_HORIZON_MS - club->time_ms;

	announce(agenda(submit(), 1, in_ms + 1));
	assert_int_equal(meeting()->terms[0].repeats, 0);
	announce(agenda(submit(), 1, in_ms));
	assert_int_equal(highest_quorum(3), 0);
	wait_until(meeting()->starts_ms);
	assert_gets(CHAIR, amendment(3, submit()), ERR_ACTION_NOT_ALLOWED);
	assert_does(7, step(MEETING_DEMAND, 0));
	open_item(3, 1);
	close_item(3);
	assert_int_equal(left_ms(3), WEEK_MS);
}

static void a_roll_vote_always_needs_its_quorum(void **state)
{
	(void)state;
	require_half();
	parameters()[governance_param_find("constitutional.voting_ms")] =
		WEEK_MS;
	parameters()[PARAM_STANDARD_VOTING_MIN_MS +
		     (TYPE_CONSTITUTIONAL - 1) * PARAM_DATES] = 2 * MINUTE_MS;
	world_start(club);
	for (uint32_t n = 1; n <= 2; n++) {
		meet_about(elect(5, 1, 1), NOTICE_MS);
		assert_outcome(n, STATE_REJECTED, REASON_BELOW_QUORUM);
	}
}

static void miss_quorum_of_election(uint32_t seats, uint32_t candidates)
{
	begin_session(election_of(seats), 1);
	nominate(1, candidates);
	open_item(latest(), 0);
	close_item(latest());
	assert_outcome(latest(), STATE_REJECTED, REASON_BELOW_QUORUM);
	assert_does(CHAIR, step(MEETING_END, 0));
}

static void a_second_meeting_keeps_candidates_and_has_a_run_off(void **state)
{
	(void)state;
	require_half();
	world_start(club);
	miss_quorum_of_election(1, 3);
	club_wait(40 * MS_DAY);
	begin_session(election_of(1), 1);
	open_item(2, 0);
	for (uint32_t who = 0; who < 3; who++)
		assert_does(who, definition_ballot(2, who, 1));
	close_item(2);
	assert_int_equal(highest_quorum(3), 0);
	open_item(3, 0);
	assert_does(0, definition_ballot(3, 0, 1));
	close_item(3);
	assert_int_equal(see_out(3), STATE_EXECUTED);
}

static void a_second_meeting_elects_no_further_seats(void **state)
{
	(void)state;
	start_with_board(3, 1);
	assert_does(5, leave_seat());
	miss_quorum_of_election(1, 1);
	announce(agenda(election_of(3), 1, NOTICE_MS));
	assert_int_equal(meeting()->terms[0].repeats, 0);
}

static void a_new_member_can_demand_a_full_ballot(void **state)
{
	world_start(club);
	begin_session(submit(), 1);
	carry_through(invite(100, 1));
	assert_does(100, accept_as(200, "new"));
	assert_gets(200, step(MEETING_DEMAND, 0),
		    *(const uint32_t *)*state < 12 ? ERR_NOT_ELIGIBLE : ERR_OK);
}

#define TEST_11(name) CLUB_TEST(11, name, planned)
#define TEST_12(name) CLUB_TEST(12, name, planned)
#define TEST(name)    TEST_11(name), TEST_12(name)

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
		TEST_11(registrars_cannot_take_the_chair_with_a_new_key),
		TEST(a_secret_run_off_ends_within_the_meeting),
		TEST_11(winners_do_not_wait_for_the_handover),
		TEST_11(a_meeting_takes_over_an_election_but_cannot_stall),
		TEST(a_member_can_add_privacy_but_not_advance_an_item),
		TEST(a_member_cannot_change_the_seats_of_an_item),
		TEST_11(the_chair_gets_no_halved_quorum),
		TEST(no_outage_uses_up_a_countdown),
		TEST(a_halt_over_the_window_keeps_the_nominations),
		TEST(lost_history_gives_a_full_ballot),
		TEST(overruling_a_proxy_restarts_the_countdown),
		TEST(a_waiting_item_gets_a_limited_number_of_keys),
		TEST(an_open_item_gets_no_new_key),
		TEST_12(all_seats_are_elected_for_new_terms),
		TEST_12(the_notice_is_the_nomination_period),
		TEST_12(a_meeting_postpones_an_election_for_90_days),
		TEST_12(due_seats_are_fixed_at_the_opening),
		TEST_12(an_election_without_due_seats_lapses),
		TEST_12(winners_fill_the_seats_of_a_new_definition),
		TEST_12(a_new_definition_adds_no_seat_to_an_open_election),
		TEST_12(a_new_definition_keeps_the_candidates),
		TEST_12(an_abolished_office_is_not_filled),
		TEST_12(an_election_of_all_seats_outlives_its_meeting),
		TEST_12(another_meeting_takes_over_all_seats_or_none),
		TEST_12(a_cancelled_meeting_delays_no_handover),
		TEST_12(nobody_gets_a_second_seat_from_a_second_call),
		TEST(an_uncontested_candidate_needs_a_majority),
		TEST_12(a_withdrawn_candidate_contests_no_seat),
		TEST_12(only_accepted_candidacies_cause_a_shortlist),
		TEST_12(an_appeal_needs_no_higher_quorum_than_its_result),
		TEST_12(a_contested_seat_needs_no_majority),
		TEST_12(an_office_can_accept_a_plurality),
		TEST_12(several_seats_have_no_run_off),
		TEST_12(a_withdrawn_motion_never_opens),
		TEST_11(version_11_has_no_withdrawal),
		TEST_12(the_chair_changes_only_resolutions),
		TEST_12(an_amendment_takes_the_place_of_its_item),
		TEST_12(an_amended_result_waits_for_appeals),
		TEST_12(an_amended_motion_from_the_floor_stays_advisory),
		TEST_12(amendments_leave_places_for_run_offs),
		TEST_12(amendments_need_protection),
		TEST_12(the_quorum_applies_to_announced_list_votes),
		TEST_12(the_notice_shows_no_halved_quorum),
		TEST_12(a_second_meeting_needs_no_quorum),
		TEST_12(a_second_meeting_follows_within_90_days),
		TEST_12(a_roll_vote_always_needs_its_quorum),
		TEST_12(a_second_meeting_keeps_candidates_and_has_a_run_off),
		TEST_12(a_second_meeting_elects_no_further_seats),
		TEST(a_new_member_can_demand_a_full_ballot),
	};

	return cmocka_run_group_tests_name("meetings", tests, NULL, NULL);
}
