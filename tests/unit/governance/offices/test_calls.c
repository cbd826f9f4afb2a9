/* Tests of short votes, second calls, chosen dates after a halt, dated
 * names and lost history. SPEC authority 1.2, 1.3, 2.6, 2.9 and 4. */
#include "governance/authority/second_call.h"
#include "governance/authority/short_vote.h"
#include "governance/offices/office.h"
#include "tests/unit/support/hidden_fixture.h"

#include "tests/unit/support/suite.h"

#define WEEK_MS	     (7 * MS_DAY)
#define MEETING_MS   (120 * MS_SECOND)
#define HALT_LOSS_MS (5 * MS_SECOND)

static void set_all_types(enum param_type which, uint64_t value)
{
	for (size_t t = 0; t < PROPOSAL_TYPES; t++)
		parameters()[PARAM_GLOBALS + t * PARAM_TYPES + which] = value;
}

static int planned(void **state)
{
	club_plan(*(const uint32_t *)*state);
	genesis_preset_members(&club->genesis);
	governance_params_permit_hidden(&club->genesis.governance);
	club->genesis.offices[club->genesis.office_count++] =
		(struct office_rules){.name = "Board",
				      .seats = 2,
				      .method = COUNT_APPROVAL + 1,
				      .groups = 1,
				      .nomination_ms = WEEK_MS};
	set_all_types(PARAM_TYPE_VOTING_MS, WEEK_MS);
	parameters()[PARAM_STANDARD_VOTING_MIN_MS] = MEETING_MS;
	parameters()[PARAM_MEMBERS_PROTECTION] =
		club->genesis.protocol >= PROTOCOL_MEMBER_PROTECTION;
	return 0;
}

static struct payload dated(struct payload p, uint64_t in_ms,
			    uint64_t length_ms)
{
	p.submit.starts_ms = club->time_ms + in_ms;
	p.submit.ends_ms = p.submit.starts_ms + length_ms;
	return p;
}

static struct payload board_election(void)
{
	struct election_definition *d = definition_begin(COUNT_APPROVAL, 0);

	d->office = OFFICE_NAMED;
	d->seats = 2;
	office_name_set(d->office_name, words("Board"));
	return propose(TYPE_STANDARD, definition_action());
}

static uint32_t call(struct payload p)
{
	struct payload stand = {PAYLOAD_OFFICE, .office = {.step = OFFICE_STAND,
							   .name = "Board"}};

	assert_does(0, p);
	stand.office.proposal = latest();
	if (proposal_is_election(proposal_of(latest())))
		assert_does(1, stand);
	return latest();
}

/* Open the vote, and let that many members vote for it. */
static uint32_t attend(struct payload p, uint32_t members)
{
	const uint32_t n = call(p);

	if (p.submit.privacy) {
		club_wait(1);
		run_until(n, HIDDEN_KEYED);
	}
	wait_until(proposal_of(n)->voting_start_ms);
	for (uint32_t i = 0; i < members; i++)
		if (p.submit.privacy)
			assert_does(i, hidden(i, n, CHOICE_FOR));
		else if (proposal_is_election(proposal_of(n)))
			assert_does(i, definition_ballot(n, 0, 1));
		else
			assert_does(i, ballot(n, CHOICE_FOR));
	return n;
}

static bool continues(uint32_t n)
{
	const uint64_t end_ms = proposal_of(n)->voting_end_ms;

	wait_until(end_ms);
	if (proposal_of(n)->state != STATE_VOTING)
		return false;
	assert_int_equal(proposal_of(n)->voting_end_ms, end_ms + WEEK_MS);
	return true;
}

static struct payload short_motion(enum privacy privacy)
{
	struct payload p = dated(submit(), 2 * MS_SECOND, MEETING_MS);

	p.submit.privacy = privacy;
	return p;
}

static void a_short_resolution_needs_more_than_half(void **state)
{
	(void)state;
	world_start(club);
	assert_does(8, resign());
	assert_does(7, delegate_to(0));
	for (enum privacy mode = 0; mode <= PRIVACY_SECRET; mode++) {
		assert_true(continues(attend(short_motion(mode), 4)));
		assert_false(continues(latest()));
		assert_false(continues(attend(short_motion(mode), 5)));
	}
	assert_int_equal(proposal_of(1)->state, STATE_PASSED);
}

static void a_short_election_needs_two_thirds(void **state)
{
	(void)state;
	world_start(club);
	assert_true(continues(
		attend(dated(board_election(), WEEK_MS, MEETING_MS), 5)));
	for (uint32_t i = 4; i < MEMBERS; i++)
		assert_does(i, ballot(1, CHOICE_AGAINST));
	assert_int_equal(see_out(1), STATE_REJECTED);
	assert_false(continues(
		attend(dated(board_election(), WEEK_MS, MEETING_MS), 6)));
}

static void proxies_raise_the_attendance_of_a_vote_on_authority(void **state)
{
	(void)state;
	parameters()[PARAM_STANDARD_VOTING_MIN_MS +
		     (TYPE_PARAMETER - 1) * PARAM_DATES] = MEETING_MS;
	parameters()[PARAM_PARAMETER_COOLDOWN_MS] = 0;
	world_start(club);
	assert_does(7, delegate_to(0));
	assert_does(8, delegate_to(0));
	for (enum privacy mode = 0; mode <= PRIVACY_SECRET; mode++) {
		for (uint32_t present = 7; present <= 8; present++) {
			const struct action change = {
				ACTION_PARAMETER,
				.parameter = {words("detect.replays"), 33}};
			struct payload p = short_motion(mode);

			p.submit.type = TYPE_PARAMETER;
			p.submit.actions = (struct action_list){&change, 1};

			const uint32_t n = attend(p, present);

			for (uint32_t i = present;
			     mode == PRIVACY_SECRET && i < MEMBERS; i++)
				assert_does(0, hidden(i, n, CHOICE_FOR));
			assert_int_equal(
				short_vote_quorum(proposal_of(n), MEMBERS),
				6 + MEMBERS - present);
			assert_int_equal(continues(n), present == 7);
		}
	}
}

static void only_own_ballots_show_attendance(void **state)
{
	(void)state;
	world_start(club);
	assert_does(7, delegate_to(0));
	assert_does(8, delegate_to(0));
	attend(short_motion(PRIVACY_SECRET), 3);
	assert_does(0, hidden(7, 1, CHOICE_FOR));
	assert_does(0, hidden(8, 1, CHOICE_FOR));
	assert_does(8, hidden(8, 1, CHOICE_FOR));
	assert_does(8, hidden(8, 1, CHOICE_AGAINST));
	assert_int_equal(proposal_of(1)->conditions.own_ballots, 4);
	assert_true(continues(1));
	assert_int_equal(record_of(1)->phase, HIDDEN_KEYED);
}

static struct payload non_routine_election(void)
{
	struct election_definition *d = definition_begin(COUNT_APPROVAL, 1);

	d->office = OFFICE_REGISTRARS;
	d->threshold = 1;
	d->min_support_bp = 9000;
	d->options[0].account = account_key(0);
	return propose(TYPE_CONSTITUTIONAL, definition_action());
}

static void only_protection_extends_a_short_reservation(void **state)
{
	const uint64_t reserved_ms =
		parameters()[PARAM_MEMBERS_PROTECTION] ? WEEK_MS : MEETING_MS;

	(void)state;
	parameters()[governance_param_find("constitutional.voting_min_ms")] =
		MEETING_MS;
	world_start(club);
	assert_does(0, dated(non_routine_election(), WEEK_MS, MEETING_MS));
	club_wait(WEEK_MS);
	for (uint32_t i = 0; i < MEMBERS; i++)
		assert_does(i, ballot(1, CHOICE_AGAINST));
	assert_int_equal(see_out(1), STATE_REJECTED);
	wait_until(proposal_of(1)->ended_ms + reserved_ms - 1);
	assert_gets(0, non_routine_election(), ERR_ACTION_NOT_ALLOWED);
	club_wait(1);
	assert_does(0, non_routine_election());
}

static void three_days_are_not_short(void **state)
{
	(void)state;
	world_start(club);
	assert_true(continues(
		attend(dated(submit(), MS_HOUR, SHORT_VOTE_MS - 1), 1)));
	call(dated(submit(), MS_HOUR, SHORT_VOTE_MS));
	club_wait(MS_HOUR + MS_SECOND);
	assert_false(continues(latest()));
	call(dated(submit(), MS_HOUR, SHORT_VOTE_MS));
	club_wait(SHORT_VOTE_MS);
	assert_true(continues(latest()));
}

static void nothing_changes_without_protection(void **state)
{
	(void)state;
	parameters()[PARAM_MEMBERS_PROTECTION] = 0;
	world_start(club);
	assert_false(continues(
		attend(dated(board_election(), WEEK_MS, MEETING_MS), 0)));
	assert_false(conditions_exist(
		&proposal_of(call(board_election()))->conditions));
}

/* Let two members vote for it. Returns the quorum that applied. */
static uint16_t attempt(struct payload p, enum proposal_state result)
{
	assert_int_equal(see_out(attend(p, 2)), result);
	return proposal_of(latest())->rules.quorum_bp;
}

static void each_call_of_an_election_halves_the_quorum(void **state)
{
	(void)state;
	set_all_types(PARAM_TYPE_QUORUM_BP, 8000);
	world_start(club);
	assert_int_equal(attempt(board_election(), STATE_REJECTED), 8000);
	club_wait(SECOND_CALL_MS);
	assert_int_equal(attempt(board_election(), STATE_REJECTED), 8000);
	club_wait(SECOND_CALL_MS - 1);
	assert_int_equal(attempt(dated(board_election(), WEEK_MS, 4 * MS_DAY),
				 STATE_REJECTED),
			 4000);
	assert_int_equal(proposal_of(latest())->rules.voting_ms, WEEK_MS);
	assert_int_equal(attempt(board_election(), STATE_EXECUTED), 2000);
	assert_int_equal(attempt(board_election(), STATE_REJECTED), 8000);
}

static struct payload set_quorum(uint64_t bp)
{
	return set_parameter(TYPE_PARAMETER, "standard.quorum_bp", bp);
}

static void only_the_same_lower_quorums_get_a_second_call(void **state)
{
	struct action both[2];

	(void)state;
	both[0] = set_quorum(3800).submit.actions.list[0];
	both[1] = set_parameter(TYPE_PARAMETER, "proposal.max_open", 24)
			  .submit.actions.list[0];
	set_all_types(PARAM_TYPE_QUORUM_BP, 4000);
	world_start(club);
	for (int i = 0; i < 2; i++) {
		struct payload mixed = set_quorum(0);

		mixed.submit.actions = (struct action_list){both, 2};
		assert_int_equal(attempt(mixed, STATE_REJECTED), 4000);
		assert_int_equal(attempt(submit(), STATE_REJECTED), 4000);
		assert_int_equal(attempt(set_quorum(4100), STATE_REJECTED),
				 4100);
	}
	assert_int_equal(attempt(set_quorum(3900), STATE_REJECTED), 4000);
	assert_int_equal(attempt(set_quorum(3800), STATE_REJECTED), 4000);
	assert_int_equal(attempt(set_quorum(3900), STATE_EXECUTED), 2000);
}

static void halts_move_dates_only_for_the_minimum_nominations(void **state)
{
	(void)state;
	parameters()[PARAM_MEMBERS_PROTECTION] = 0;
	parameters()[PARAM_HALT_MIN_MS] = MS_DAY;
	world_start(club);
	call(dated(board_election(), 10 * MS_DAY, MS_HOUR));

	const bool keeps = club->genesis.protocol >= PROTOCOL_KEPT_DATES;
	uint64_t start_ms = proposal_of(1)->voting_start_ms;

	club_wait(2 * MS_DAY + HALT_LOSS_MS);
	start_ms += keeps ? 0 : 2 * MS_DAY;
	assert_int_equal(proposal_of(1)->voting_start_ms, start_ms);
	club_wait(2 * MS_DAY + HALT_LOSS_MS);
	start_ms += keeps ? MS_DAY : 2 * MS_DAY;
	assert_int_equal(proposal_of(1)->voting_start_ms, start_ms);
	assert_int_equal(proposal_of(1)->voting_end_ms, start_ms + MS_HOUR);
	assert_false(conditions_exist(&proposal_of(1)->conditions));
}

static void a_halt_over_the_opening_costs_no_voting_time(void **state)
{
	(void)state;
	parameters()[PARAM_HALT_MIN_MS] = WEEK_MS;
	world_start(club);
	call(dated(board_election(), 10 * MS_DAY, SHORT_VOTE_MS));
	club_wait(WEEK_MS);
	club_wait(2 * WEEK_MS);
	assert_int_equal(proposal_of(1)->voting_end_ms,
			 club->time_ms + SHORT_VOTE_MS);
	assert_false(continues(1));
}

static bool is_later_after_reload(uint32_t who)
{
	struct ledger *loaded = reload(club);
	const bool is_later = governance_name_is_later(
		ledger_governance(loaded), index_of(who), proposal_of(1));

	ledger_free(&loaded);
	return is_later;
}

static void a_name_is_dated(void **state)
{
	(void)state;
	world_start(club);
	attend(submit(), 3);
	assert_does(0, name_is("Ana"));
	see_out(1);
	assert_does(0, name_is("Ana"));
	assert_does(1, name_is(""));
	assert_does(2, name_is("member-1"));
	assert_true(
		governance_name_is_later(gov(), index_of(2), proposal_of(1)));
	club_wait(2 * MS_DAY);
	assert_does(3, name_is("member-2"));
	club_wait(WEEK_MS);
	assert_false(is_later_after_reload(0));
	assert_int_equal(is_later_after_reload(2),
			 club->genesis.protocol >= PROTOCOL_DATED_NAMES);
	assert_true(is_later_after_reload(3));
	assert_false(is_later_after_reload(4));
}

static void a_gap_restarts_a_short_vote_with_its_ballots(void **state)
{
	(void)state;
	world_start(club);
	attend(short_motion(PRIVACY_PUBLIC), 1);

	const uint64_t from_ms = club->time_ms;

	for (uint32_t i = 0; i < 2; i++) {
		club_restore(MS_HOUR);
		assert_int_equal(proposal_of(1)->voting_end_ms,
				 club->time_ms + WEEK_MS);
		assert_int_equal(proposal_of(1)->conditions.lost_from_ms,
				 from_ms);
		assert_int_equal(proposal_of(1)->conditions.restored_ms,
				 club->time_ms);
		club_wait(MS_DAY);
	}
	assert_int_equal(tally_voters(&proposal_of(1)->tally), 1);
	assert_false(continues(1));
}

static void a_gap_affects_only_votes_that_could_have_opened(void **state)
{
	(void)state;
	world_start(club);
	see_out(attend(submit(), 5));
	call(short_motion(PRIVACY_PUBLIC));
	call(dated(submit(), MS_DAY, MEETING_MS));
	club_restore(MS_HOUR);
	assert_int_equal(proposal_of(1)->conditions.restored_ms, 0);
	assert_int_equal(proposal_of(2)->conditions.restored_ms, club->time_ms);
	assert_int_equal(proposal_of(2)->voting_end_ms,
			 club->time_ms + WEEK_MS);
	assert_int_equal(proposal_of(3)->conditions.restored_ms, 0);
	assert_int_equal(proposal_of(3)->rules.voting_ms, MEETING_MS);
	assert_false(continues(2));
}

static void a_gap_restarts_nominations_within_the_chosen_dates(void **state)
{
	(void)state;
	world_start(club);
	call(dated(board_election(), 10 * MS_DAY, MS_HOUR));

	const uint64_t start_ms = proposal_of(1)->voting_start_ms;

	club_restore(MS_DAY);
	assert_int_equal(proposal_of(1)->voting_start_ms, start_ms);
	club_wait(8 * MS_DAY);
	club_restore(1);
	assert_int_equal(proposal_of(1)->voting_start_ms,
			 club->time_ms + WEEK_MS);
	assert_int_equal(proposal_of(1)->rules.voting_ms, MS_HOUR);
	club_restore(2 * WEEK_MS);
	assert_int_equal(proposal_of(1)->voting_end_ms,
			 club->time_ms + 2 * WEEK_MS);
}

static void a_gap_restarts_delays_appeal_periods_and_timelocks(void **state)
{
	(void)state;
	set_all_types(PARAM_TYPE_TIMELOCK_MS, MS_DAY);
	world_start(club);
	end_voting(attend(set_parameter(TYPE_PARAMETER, "detect.replays", 33),
			  MEMBERS));

	const uint32_t done = carry_through(invite(100, 1));
	const uint32_t delayed = enact(exclude(8));

	club_wait(DELAY_MS - 1);
	club_restore(2);
	assert_int_equal(proposal_of(1)->execute_after_ms,
			 club->time_ms + MS_DAY);
	assert_int_equal(act_of(delayed)->due_ms, club->time_ms + DELAY_MS);
	assert_int_equal(act_of(done)->appeal_until_ms,
			 club->time_ms +
				 parameters()[PARAM_REGISTER_APPEAL_MS]);
}

static void version_10_knows_no_gap_and_no_lost_seed(void **state)
{
	(void)state;
	world_start(club);
	attend(short_motion(PRIVACY_SEALED), 1);
	club_restore(1);
	assert_false(conditions_exist(&proposal_of(1)->conditions));
	assert_gets(VALIDATOR, seed_lost(1), ERR_MALFORMED);
}

/* Member 1 stands, with the endorsement of member 2. */
static void lose_election(bool is_open)
{
	struct payload p = board_election();
	struct payload endorse = {PAYLOAD_OFFICE,
				  .office = {.step = OFFICE_ENDORSE,
					     .name = "Board",
					     .account = account_key(1)}};

	p.submit.privacy = PRIVACY_SECRET;
	endorse.office.proposal = call(p);
	assert_does(2, endorse);
	club_wait(WEEK_MS - MS_SECOND);
	run_until(latest(), HIDDEN_KEYED);
	if (is_open)
		open_voting(latest());
	assert_does(VALIDATOR, seed_lost(latest()));
	assert_ended(latest(), STATE_EXPIRED, REASON_KEY_LOST);
}

static void a_repetition_keeps_the_candidates_for_30_days(void **state)
{
	(void)state;
	club->genesis.offices[0].endorsers = 1;
	world_start(club);
	for (uint32_t is_open = 0; is_open < 2; is_open++) {
		lose_election(is_open);
		assert_does(4, board_election());
		club_wait(WEEK_MS);
		assert_int_equal(proposal_of(latest())->state, STATE_VOTING);
		assert_int_equal(proposal_of(latest())->election.options, 1);
		assert_false(election_is_withdrawn(
			&proposal_of(latest())->election, 0));
		see_out(latest());
		club_wait(SECOND_CALL_MS);
	}
	lose_election(true);
	club_wait(SECOND_CALL_MS);
	assert_does(4, board_election());
	assert_int_equal(proposal_of(latest())->election.options, 0);
}

static void a_second_call_keeps_the_candidates_for_30_days(void **state)
{
	(void)state;
	set_all_types(PARAM_TYPE_QUORUM_BP, 8000);
	world_start(club);
	attempt(board_election(), STATE_REJECTED);
	assert_does(4, board_election());
	club_wait(WEEK_MS);
	assert_int_equal(proposal_of(2)->state, STATE_VOTING);
	assert_int_equal(proposal_of(2)->rules.quorum_bp, 4000);
	assert_false(election_is_withdrawn(&proposal_of(2)->election, 0));
	see_out(2);
	club_wait(SECOND_CALL_MS);
	assert_does(4, board_election());
	assert_int_equal(proposal_of(3)->election.options, 0);
}

#define TEST(name) CLUB_TEST(11, name, planned)

TEST_SUITE(test_calls)
{
	const struct CMUnitTest tests[] = {
		TEST(a_short_resolution_needs_more_than_half),
		TEST(a_short_election_needs_two_thirds),
		TEST(proxies_raise_the_attendance_of_a_vote_on_authority),
		TEST(only_own_ballots_show_attendance),
		TEST(only_protection_extends_a_short_reservation),
		CLUB_TEST(10, only_protection_extends_a_short_reservation,
			  planned),
		TEST(three_days_are_not_short),
		TEST(nothing_changes_without_protection),
		TEST(each_call_of_an_election_halves_the_quorum),
		TEST(only_the_same_lower_quorums_get_a_second_call),
		TEST(halts_move_dates_only_for_the_minimum_nominations),
		CLUB_TEST(10, halts_move_dates_only_for_the_minimum_nominations,
			  planned),
		TEST(a_halt_over_the_opening_costs_no_voting_time),
		TEST(a_gap_restarts_a_short_vote_with_its_ballots),
		TEST(a_gap_affects_only_votes_that_could_have_opened),
		TEST(a_gap_restarts_nominations_within_the_chosen_dates),
		TEST(a_gap_restarts_delays_appeal_periods_and_timelocks),
		CLUB_TEST(10, version_10_knows_no_gap_and_no_lost_seed,
			  planned),
		TEST(a_repetition_keeps_the_candidates_for_30_days),
		TEST(a_second_call_keeps_the_candidates_for_30_days),
		TEST(a_name_is_dated),
		CLUB_TEST(10, a_name_is_dated, planned),
	};

	return cmocka_run_group_tests_name("calls", tests, NULL, NULL);
}
