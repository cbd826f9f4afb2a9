/* Tests of the extension of deadlines after a halt. The fixture also applies
 * every block to a reloaded state. SPEC governance 19. */
#include "tests/unit/support/members_fixture.h"

#include "base/protocol.h"
#include "tests/unit/support/suite.h"

#define HALT_MS	    (3 * MS_DAY)
#define MIN_MS	    (10 * MS_SECOND)
#define ELAPSED_MS  (5 * MS_SECOND)
#define VOTING_MS   (20 * MS_SECOND)
#define TIMELOCK_MS MS_SECOND

static void set(const char *name, uint64_t value)
{
	assert_int_equal(genesis_param_set(&club->genesis, name, value, NULL),
			 ERR_OK);
}

static void plan(uint32_t protocol, uint64_t heartbeat_ms)
{
	club_plan(protocol);
	set("halt.min_ms", MIN_MS);
	set("consensus.heartbeat_ms", heartbeat_ms);
	set("proposal.deposit", 0);
}

static void start(uint32_t protocol, uint64_t heartbeat_ms)
{
	plan(protocol, heartbeat_ms);
	world_start(club);
}

/* Apply a block after a gap, and return the length in its halt event or 0. */
static uint64_t gap(uint64_t ms)
{
	club_wait(ms);
	for (size_t i = 0; i < club->up.event_count; i++)
		if (club->up.events[i].kind == EVENT_HALT)
			return club->up.events[i].amount;
	return 0;
}

/* Let time pass in gaps that are too short to be halts. */
static void run_until(uint64_t time_ms)
{
	while (club->time_ms + MIN_MS < time_ms)
		club_wait(MIN_MS);
	club_wait(time_ms - club->time_ms);
}

static uint64_t left_ms(uint32_t number)
{
	return proposal_deadline_ms(proposal_of(number)) - club->time_ms;
}

static void a_gap_is_a_halt_only_beyond_both_bounds(void **state)
{
	static const struct {
		const char *name;
		uint64_t heartbeat_ms, gap_ms;
		uint32_t protocol;
		bool is_halt;
	} CASES[] = {
		{"version 8", 2000, HALT_MS, 8, false},
		{"halt.min_ms", 2000, MIN_MS, 9, false},
		{"above halt.min_ms", 2000, MIN_MS + 1, 9, true},
		{"two heartbeats", 8000, 16000, 9, false},
		{"above two heartbeats", 8000, 16001, 9, true},
		{"idle", 0, VOTING_MS - 1, 9, false},
		{"a slightly late block", 0, VOTING_MS + MIN_MS, 9, false},
		{"a missed deadline", 0, VOTING_MS + MIN_MS + 1, 9, true},
	};

	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		const uint64_t by_ms = CASES[i].is_halt ? CASES[i].gap_ms : 0;
		uint64_t end_ms;

		start(CASES[i].protocol, CASES[i].heartbeat_ms);
		end_ms = proposal_of(open_vote(0, submit()))->voting_end_ms;
		if (gap(CASES[i].gap_ms) != by_ms ||
		    proposal_of(1)->voting_end_ms != end_ms + by_ms)
			fail_msg("%s", CASES[i].name);
		club_close(state);
	}
}

static void a_halt_without_running_deadlines_has_no_event(void **state)
{
	struct payload draft = submit();

	(void)state;
	start(PROTOCOL_HALT_EXTENSION, 2000);
	draft.submit.draft = true;
	assert_does(0, draft);
	assert_int_equal(gap(HALT_MS), 0);
	assert_int_equal(proposal_of(1)->state, STATE_EXPIRED);
}

static void a_ballot_in_the_first_block_after_a_halt_counts(void **state)
{
	uint32_t number;

	(void)state;
	start(PROTOCOL_HALT_EXTENSION, 2000);
	number = open_vote(0, submit());
	club_wait(5000);
	club_begin(HALT_MS);
	assert_int_equal(club_apply(1, ballot(number, CHOICE_FOR)), ERR_OK);
	club_end();
	/* The ballot changed the outcome, but is not late. */
	assert_int_equal(left_ms(number), VOTING_MS - 5000);
	run_until(proposal_of(number)->voting_end_ms);
	assert_int_equal(proposal_of(number)->state, STATE_PASSED);
	assert_int_equal(governance_alert_count(gov()), 0);
}

/* More proposals than one unit of work examines. */
static void every_open_vote_is_extended(void **state)
{
	(void)state;
	plan(PROTOCOL_HALT_EXTENSION, 2000);
	set("proposal.max_open", 64);
	world_start(club);
	club_begin(0);
	for (uint32_t i = 0; i < 64; i++)
		assert_int_equal(club_apply(0, submit()), ERR_OK);
	club_end();
	club_wait(MS_SECOND);
	assert_int_equal(gap(HALT_MS), HALT_MS);
	for (uint32_t number = 1; number <= 64; number++)
		assert_int_equal(left_ms(number), VOTING_MS);
}

static void a_settled_emergency_vote_is_not_extended(void **state)
{
	struct payload emergency = submit();
	uint32_t number;

	(void)state;
	start(PROTOCOL_HALT_EXTENSION, 2000);
	emergency.submit.type = TYPE_EMERGENCY;
	number = open_vote(0, emergency);
	for (uint32_t who = 0; who < MEMBERS; who++)
		assert_does(who, ballot(number, CHOICE_FOR));
	assert_int_equal(gap(HALT_MS), 0);
	assert_int_equal(proposal_of(number)->state, STATE_PASSED);
}

static void a_vote_with_dates_keeps_its_length(void **state)
{
	struct payload dated = submit();

	(void)state;
	plan(PROTOCOL_HALT_EXTENSION, 2000);
	set("vote.fixed_end", 1);
	world_start(club);
	dated.submit.starts_ms = START_MS + MS_DAY;
	dated.submit.ends_ms = START_MS + 2 * MS_DAY;
	assert_does(0, dated);
	dated.submit.starts_ms += HALT_MS;
	dated.submit.ends_ms += HALT_MS;
	assert_does(0, dated);
	assert_int_equal(gap(HALT_MS), HALT_MS);
	assert_int_equal(proposal_of(1)->state, STATE_VOTING);
	assert_int_equal(left_ms(1), MS_DAY);
	assert_int_equal(proposal_of(2)->voting_end_ms, dated.submit.ends_ms);
	club_wait(1);
}

static void the_council_can_veto_after_a_halt_in_the_timelock(void **state)
{
	struct payload veto = {.kind = PAYLOAD_VETO};
	uint32_t number;

	(void)state;
	start(PROTOCOL_HALT_EXTENSION, 2000);
	number = open_vote(
		0, set_parameter(TYPE_PARAMETER, "proposal.max_open", 4));
	assert_does(1, ballot(number, CHOICE_FOR));
	run_until(proposal_of(number)->voting_end_ms);
	assert_int_equal(gap(HALT_MS), HALT_MS);
	assert_int_equal(proposal_of(number)->state, STATE_QUEUED);
	assert_int_equal(left_ms(number), TIMELOCK_MS);
	veto.veto = (struct payload_veto){number, words("No")};
	assert_does(3, veto);
	assert_int_equal(proposal_of(number)->reason, REASON_VETOED);
}

static void start_council_act(uint32_t protocol)
{
	const struct action raise = {
		ACTION_PARAMETER, .parameter = {words("proposal.max_open"), 4}};
	const struct action revert = {
		ACTION_PARAMETER, .parameter = {words("proposal.max_open"), 3}};
	const struct payload act = {
		PAYLOAD_COUNCIL_ACT,
		.council_act = {.title = words("More"),
				.actions = {&raise, 1},
				.revert = {&revert, 1}},
	};

	plan(protocol, 2000);
	council_set(&club->genesis.council,
		    &(struct action_council){keys_of(3, 3).list, 3, 3, 2});
	world_start(club);
	assert_does(3, act);
}

static void a_council_act_keeps_its_delay(void **state)
{
	(void)state;
	start_council_act(PROTOCOL_HALT_EXTENSION);
	assert_int_equal(gap(HALT_MS), HALT_MS);
	assert_does(4, ((struct payload){PAYLOAD_COUNCIL_APPROVE,
					 .council_approve = {1}}));
	assert_int_equal(gap(HALT_MS), HALT_MS);
	assert_int_equal(governance_act(gov(), 1)->state, ACT_DELAYED);
	club_wait(MS_SECOND);
	assert_int_equal(governance_act(gov(), 1)->state, ACT_DONE);
	/* Only the vote on its ratification is left to extend. */
	assert_int_equal(gap(HALT_MS), HALT_MS);
	assert_int_equal(governance_act(gov(), 1)->due_ms,
			 club->time_ms - HALT_MS);
}

static void an_objection_after_a_halt_counts_from_version_9_on(void **state)
{
	for (uint32_t protocol = 8; protocol <= 9; protocol++) {
		uint32_t act;

		start(protocol, 2000);
		act = enact(replace(5, 50));
		club_begin(HALT_MS);
		assert_int_equal(club_apply(5, object(act)),
				 protocol == 9 ? ERR_OK : ERR_KEY_REPLACED);
		club_end();
		assert_int_equal(act_of(act)->state, protocol == 9
							     ? REGISTER_OBJECTED
							     : REGISTER_DONE);
		club_close(state);
	}
}

static void only_a_running_appeal_period_is_extended(void **state)
{
	uint32_t early, late;

	(void)state;
	plan(PROTOCOL_HALT_EXTENSION, 2000);
	set("register.appeal_ms", 5000);
	world_start(club);
	early = enact(exclude(5));
	club_wait(DELAY_MS);
	late = enact(exclude(6));
	club_wait(DELAY_MS);
	club_wait(2000);
	assert_int_equal(gap(HALT_MS), HALT_MS);
	assert_int_equal(governance_appeal_end_ms(gov(), act_of(late)),
			 club->time_ms + 3000);
	assert_gets(5, appeal(early), ERR_NO_APPEAL);
	club_wait(2999);
	assert_does(6, appeal(late));
}

static void the_limit_follows_the_timing_from_version_10_on(void **state)
{
	static const struct {
		const char *parameter;
		uint64_t value, limit_ms;
	} CASES[] = {
		{"consensus.heartbeat_ms", 5000, 70000},
		{"consensus.heartbeat_ms", MS_HOUR, 2 * MS_HOUR + 60000},
		{"consensus.heartbeat_ms", 0, VOTING_MS + 60012},
		{"consensus.interval_ms", 10500, 81000},
		{"consensus.delta_ms", MS_HOUR, 730000},
		{"consensus.delta_max_ms", 1, 12400},
		{"consensus.delta_max_ms", MS_HOUR, 730000},
		{"halt.min_ms", MS_DAY, MS_DAY},
	};

	for (size_t i = 0; i < 2 * sizeof(CASES) / sizeof(CASES[0]); i++) {
		const uint64_t gap_ms = CASES[i / 2].limit_ms + i % 2;
		const uint64_t by_ms = i % 2 ? gap_ms - ELAPSED_MS : 0;
		uint64_t end_ms;

		plan(PROTOCOL_TIME_ADVANCES, 5000);
		set(CASES[i / 2].parameter, CASES[i / 2].value);
		world_start(club);
		end_ms = proposal_of(open_vote(0, submit()))->voting_end_ms;
		assert_int_equal(gap(gap_ms), by_ms);
		assert_int_equal(proposal_of(1)->voting_end_ms, end_ms + by_ms);
		club_close(state);
	}
}

static void a_vote_ends_even_if_every_gap_is_a_halt(void **state)
{
	static const uint64_t LEFT_MS[] = {
		20000, 15000, 10000, 5000, 2500, 1250, 625, 312,
		156,   78,    39,    19,   9,	 4,    2,   1};

	for (uint64_t heartbeat_ms = 0; heartbeat_ms <= 1; heartbeat_ms++) {
		start(PROTOCOL_TIME_ADVANCES, heartbeat_ms);
		open_vote(0, submit());
		for (size_t i = 0; i < sizeof(LEFT_MS) / sizeof(LEFT_MS[0]);
		     i++) {
			assert_int_equal(proposal_of(1)->state, STATE_VOTING);
			assert_int_equal(left_ms(1), LEFT_MS[i]);
			club_wait(HALT_MS);
		}
		assert_int_equal(proposal_of(1)->state, STATE_REJECTED);
		club_close(state);
	}
}

static void an_objection_after_a_halt_counts_in_version_10(void **state)
{
	uint32_t act;

	(void)state;
	plan(PROTOCOL_TIME_ADVANCES, MS_HOUR);
	set("register.replace_delay_ms", 4000);
	world_start(club);
	act = enact(replace(5, 50));
	club_begin(HALT_MS);
	assert_int_equal(club_apply(5, object(act)), ERR_OK);
	club_end();
	assert_int_equal(act_of(act)->state, REGISTER_OBJECTED);
}

static void a_last_second_ballot_and_veto_survive_a_halt(void **state)
{
	const struct payload veto = {PAYLOAD_VETO, .veto = {1, words("No")}};

	(void)state;
	start(PROTOCOL_TIME_ADVANCES, 2000);
	open_vote(0, set_parameter(TYPE_PARAMETER, "proposal.max_open", 4));
	club_wait(VOTING_MS - 2);
	club_begin(HALT_MS);
	assert_int_equal(club_apply(1, ballot(1, CHOICE_FOR)), ERR_OK);
	club_end();
	while (proposal_of(1)->state == STATE_VOTING)
		run_until(proposal_of(1)->voting_end_ms);
	club_begin(HALT_MS);
	assert_int_equal(left_ms(1), TIMELOCK_MS / 2);
	assert_int_equal(club_apply(3, veto), ERR_OK);
	club_end();
	assert_int_equal(proposal_of(1)->reason, REASON_VETOED);
}

static void a_short_council_delay_is_halved_by_a_halt(void **state)
{
	(void)state;
	start_council_act(PROTOCOL_TIME_ADVANCES);
	assert_does(4, ((struct payload){PAYLOAD_COUNCIL_APPROVE,
					 .council_approve = {1}}));
	club_wait(governance_act(gov(), 1)->due_ms - club->time_ms - 801);
	club_wait(HALT_MS);
	assert_int_equal(governance_act(gov(), 1)->state, ACT_DELAYED);
	assert_int_equal(governance_act(gov(), 1)->due_ms, club->time_ms + 400);
}

static void a_short_appeal_period_is_halved_by_a_halt(void **state)
{
	uint32_t act;

	(void)state;
	plan(PROTOCOL_TIME_ADVANCES, 2000);
	set("register.appeal_ms", 4000);
	world_start(club);
	act = enact(exclude(5));
	club_wait(DELAY_MS);
	club_wait(HALT_MS);
	assert_int_equal(governance_appeal_end_ms(gov(), act_of(act)),
			 club->time_ms + 2000);
	assert_does(5, appeal(act));
}

static void a_quiet_vote_needs_hourly_blocks_from_version_10_on(void **state)
{
	for (uint32_t protocol = 9; protocol <= 10; protocol++) {
		plan(protocol, 0);
		set("standard.voting_ms", 7 * MS_DAY);
		world_start(club);
		assert_int_equal(governance_next_block_ms(gov(), club->time_ms),
				 0);
		open_vote(0, submit());
		assert_int_equal(
			governance_next_block_ms(gov(), club->time_ms) -
				club->time_ms,
			protocol == 10 ? MS_HOUR : 7 * MS_DAY);
		assert_int_equal(gap(MS_HOUR + MIN_MS), 0);
		assert_int_equal(gap(HALT_MS),
				 protocol == 10 ? HALT_MS - ELAPSED_MS : 0);
		club_close(state);
	}
}

#define TEST(name) cmocka_unit_test_teardown(name, club_close)

TEST_SUITE(test_governance_halt)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_gap_is_a_halt_only_beyond_both_bounds),
		TEST(a_halt_without_running_deadlines_has_no_event),
		TEST(a_ballot_in_the_first_block_after_a_halt_counts),
		TEST(every_open_vote_is_extended),
		TEST(a_settled_emergency_vote_is_not_extended),
		TEST(a_vote_with_dates_keeps_its_length),
		TEST(the_council_can_veto_after_a_halt_in_the_timelock),
		TEST(a_council_act_keeps_its_delay),
		cmocka_unit_test(
			an_objection_after_a_halt_counts_from_version_9_on),
		TEST(only_a_running_appeal_period_is_extended),
		cmocka_unit_test(
			the_limit_follows_the_timing_from_version_10_on),
		cmocka_unit_test(a_vote_ends_even_if_every_gap_is_a_halt),
		TEST(an_objection_after_a_halt_counts_in_version_10),
		TEST(a_last_second_ballot_and_veto_survive_a_halt),
		TEST(a_short_council_delay_is_halved_by_a_halt),
		TEST(a_short_appeal_period_is_halved_by_a_halt),
		cmocka_unit_test(
			a_quiet_vote_needs_hourly_blocks_from_version_10_on),
	};

	return cmocka_run_group_tests_name("governance halts", tests, NULL,
					   NULL);
}
