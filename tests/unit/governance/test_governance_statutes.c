/* Tests of the rules for statutes and of the preset "members". The fixture also
 * applies every block to a reloaded state. SPEC governance 6, 7 and 15, and
 * members 7 and 8. */
#include "tests/unit/support/members_fixture.h"

#include "base/protocol.h"
#include "tests/unit/support/suite.h"

#define OLD	  (PROTOCOL_STATUTE_RULES - 1)
#define NEW	  PROTOCOL_STATUTE_RULES
#define VOTING_MS (20 * MS_SECOND)
#define COUNCIL	  3u
#define AGENDA	  20u

static void set(const char *name, uint64_t value)
{
	assert_int_equal(genesis_param_set(&club->genesis, name, value, NULL),
			 ERR_OK);
}

/* These tests skip to the next deadline, which must not count as a halt. */
static void plan(uint32_t protocol)
{
	club_plan(protocol);
	genesis_preset_members(&club->genesis);
	if (protocol >= PROTOCOL_HALT_EXTENSION)
		set("halt.min_ms", 365 * MS_DAY);
}

static void open_club(void)
{
	assert_int_equal(genesis_check(&club->genesis, NULL), ERR_OK);
	world_start(club);
}

static void start(uint32_t protocol)
{
	plan(protocol);
	open_club();
}

static struct payload of_type(enum proposal_type type)
{
	struct payload p = submit();

	p.submit.type = type;
	return p;
}

/* The first `count` members cast the same ballot. */
static void cast(uint32_t number, uint32_t count, enum choice choice)
{
	for (uint32_t who = 0; who < count; who++)
		assert_does(who, ballot(number, choice));
}

/* --- Quorum and majority --- */

static void a_motion_that_all_vote_down_lacks_the_majority(void **state)
{
	for (uint32_t protocol = OLD; protocol <= NEW; protocol++) {
		start(protocol);
		assert_int_equal(decide(open_vote(0, submit()), CHOICE_AGAINST),
				 STATE_REJECTED);
		assert_int_equal(proposal_of(1)->reason,
				 protocol == NEW ? REASON_NOT_APPROVED
						 : REASON_BELOW_QUORUM);
		club_close(state);
	}
}

static void a_statute_can_require_everybody_and_unanimity(void **state)
{
	static const struct {
		enum choice last; /* 0: the last member stays away */
		enum proposal_reason reason;
	} CASES[] = {
		{0, REASON_BELOW_QUORUM},
		{CHOICE_AGAINST, REASON_NOT_APPROVED},
		{CHOICE_ABSTAIN, REASON_NONE},
		{CHOICE_FOR, REASON_NONE},
	};

	(void)state;
	plan(NEW);
	set("standard.quorum_bp", BP_ONE);
	set("standard.approval_bp", BP_ONE);
	open_club();
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		const uint32_t number = open_vote(0, submit());

		cast(number, MEMBERS - 1, CHOICE_FOR);
		if (CASES[i].last)
			assert_does(MEMBERS - 1, ballot(number, CASES[i].last));
		see_out(number);
		assert_int_equal(proposal_of(number)->reason, CASES[i].reason);
	}
}

static void version_8_keeps_its_bounds_and_parameters(void **state)
{
	static const struct {
		const char *name;
		uint64_t old_max;
		enum proposal_type type;
	} CASES[] = {
		{"standard.quorum_bp", 6000, TYPE_PARAMETER},
		{"crosschain.approval_bp", 9000, TYPE_PARAMETER},
		{"treasury.quorum_counts_against", 0, TYPE_PARAMETER},
		{"emergency.council_only", 0, TYPE_PARAMETER},
		{"vote.fixed_end", 0, TYPE_CONSTITUTIONAL},
		{"vote.ignore_unopposed", 0, TYPE_CONSTITUTIONAL},
	};

	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		const char *name = CASES[i].name;
		const uint64_t above = CASES[i].old_max + 1;

		plan(OLD);
		set(name, above);
		assert_int_equal(genesis_check(&club->genesis, NULL),
				 ERR_GENESIS);
		set(name, above - 1);
		open_club();
		assert_gets(0, set_parameter(TYPE_PARAMETER, name, above),
			    ERR_PARAMETER_BOUNDS);
		club_close(state);

		plan(NEW);
		set(name, above - 1);
		open_club();
		assert_does(0, set_parameter(CASES[i].type, name, above));
		if (CASES[i].type != TYPE_PARAMETER)
			assert_gets(0,
				    set_parameter(TYPE_PARAMETER, name, above),
				    ERR_ACTION_NOT_ALLOWED);
		club_close(state);
	}
}

/* --- The end of a vote --- */

/* Open a vote that is to end after its regular period, and return that end. */
static uint64_t open_dated(uint32_t who, enum proposal_type type)
{
	struct payload p = of_type(type);

	p.submit.ends_ms = club->time_ms + MS_SECOND + VOTING_MS;
	assert_does(who, p);
	club_wait(MS_SECOND + 500); /* The opening block is late. */
	return p.submit.ends_ms;
}

static void a_chosen_end_is_kept_with_fixed_end(void **state)
{
	for (uint32_t fixed = 0; fixed <= 1; fixed++) {
		uint64_t end_ms;

		plan(NEW);
		set("vote.fixed_end", fixed);
		open_club();
		end_ms = open_dated(0, TYPE_STANDARD);
		cast(1, 1, CHOICE_AGAINST);
		club_wait(end_ms - 1 - club->time_ms);
		assert_does(1, ballot(1, CHOICE_FOR));
		assert_does(2, ballot(1, CHOICE_FOR));
		assert_int_equal(see_out(1), STATE_PASSED);
		assert_int_equal(proposal_of(1)->ended_ms == end_ms, fixed);
		assert_int_equal(governance_alert_count(gov()) == 0, fixed);
		club_close(state);
	}
}

static void an_emergency_vote_with_a_fixed_end_runs_until_then(void **state)
{
	uint64_t end_ms;

	(void)state;
	start(NEW);
	end_ms = open_dated(COUNCIL, TYPE_EMERGENCY);
	cast(1, MEMBERS, CHOICE_FOR);
	assert_int_equal(proposal_of(1)->voting_end_ms, end_ms);
	cast(open_vote(COUNCIL, of_type(TYPE_EMERGENCY)), MEMBERS, CHOICE_FOR);
	assert_int_equal(proposal_of(2)->voting_end_ms, club->time_ms + 1);
}

static void a_late_ballot_extends_only_an_opposed_vote(void **state)
{
	static const struct {
		const char *name;
		bool ignores, opposed, extends;
	} CASES[] = {
		{"unopposed", true, false, false},
		{"opposed", true, true, true},
		{"unopposed without the parameter", false, false, true},
	};

	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		uint64_t end_ms;

		plan(NEW);
		set("vote.ignore_unopposed", CASES[i].ignores);
		open_club();
		end_ms = proposal_of(open_vote(0, submit()))->voting_end_ms;
		cast(1, CASES[i].opposed, CHOICE_AGAINST);
		club_wait(VOTING_MS - 1);
		assert_does(1, ballot(1, CHOICE_FOR));
		assert_does(2, ballot(1, CHOICE_FOR));
		assert_int_equal(see_out(1), STATE_PASSED);
		if ((proposal_of(1)->ended_ms > end_ms) != CASES[i].extends ||
		    (governance_alert_count(gov()) > 0) != CASES[i].extends)
			fail_msg("%s", CASES[i].name);
		club_close(state);
	}
}

/* Member 1 has no ballot in the history window, and is the only voter. */
static void a_single_member_is_no_power_surge_from_version_9_on(void **state)
{
	for (uint32_t protocol = PROTOCOL_EQUAL_SURGE - 1;
	     protocol <= PROTOCOL_EQUAL_SURGE; protocol++) {
		plan(protocol);
		set("detect.history_min", 1);
		open_club();
		for (uint32_t who = 0; who < 2; who++) {
			const uint32_t number = open_vote(0, submit());

			assert_does(who, ballot(number, CHOICE_FOR));
			see_out(number);
		}
		assert_int_equal(governance_alert_count(gov()),
				 protocol < PROTOCOL_EQUAL_SURGE);
		club_close(state);
	}
}

/* --- Proposers --- */

static void only_the_council_submits_emergency_proposals(void **state)
{
	struct payload draft = of_type(TYPE_EMERGENCY);
	struct payload publish = {.kind = PAYLOAD_PUBLISH, .publish = {1}};

	(void)state;
	plan(NEW);
	set("emergency.council_only", 0);
	set("epoch.length_ms", MS_SECOND);
	open_club();
	draft.submit.draft = true;
	assert_does(0, draft);
	assert_int_equal(
		decide(open_vote(0, set_parameter(TYPE_PARAMETER,
						  "emergency.council_only", 1)),
		       CHOICE_FOR),
		STATE_EXECUTED);
	club_wait(MS_SECOND);
	assert_gets(0, publish, ERR_UNAUTHORISED);
	assert_gets(0, draft, ERR_UNAUTHORISED);
	assert_gets(0, of_type(TYPE_EMERGENCY), ERR_UNAUTHORISED);
	assert_does(COUNCIL, of_type(TYPE_EMERGENCY));
}

static void a_former_member_cannot_amend_from_version_9_on(void **state)
{
	const struct payload amend = {
		.kind = PAYLOAD_AMEND,
		.amend = {.proposal = 1, .title = words("Amended")},
	};
	struct payload draft = submit();

	draft.submit.draft = true;
	for (uint32_t protocol = OLD; protocol <= NEW; protocol++) {
		start(protocol);
		assert_does(5, draft);
		assert_does(5, amend);
		assert_does(5, resign());
		assert_gets(5, amend,
			    protocol == NEW ? ERR_NOT_ELIGIBLE : ERR_OK);
		club_close(state);
	}
}

/* --- The council --- */

static void council_sets_max_open(uint64_t from, uint64_t to)
{
	const struct bytes name = words("proposal.max_open");
	const struct action change = {ACTION_PARAMETER,
				      .parameter = {name, to}};
	const struct action revert = {ACTION_PARAMETER,
				      .parameter = {name, from}};
	const struct payload act = {
		PAYLOAD_COUNCIL_ACT,
		.council_act = {.title = words("More"),
				.actions = {&change, 1},
				.revert = {&revert, 1}},
	};

	assert_does(COUNCIL, act);
}

/* Two steps of 16 lead further than one step can return. */
static void a_revert_has_no_largest_step_from_version_9_on(void **state)
{
	for (uint32_t protocol = OLD; protocol <= NEW; protocol++) {
		plan(protocol);
		set("proposal.max_open", 3);
		open_club();
		council_sets_max_open(3, 19);
		club_wait(MS_SECOND);
		council_sets_max_open(19, 35);
		assert_int_equal(see_out(1), STATE_REJECTED);
		assert_int_equal(proposal_of(1)->failure,
				 protocol == NEW ? ERR_OK
						 : ERR_PARAMETER_BOUNDS);
		assert_int_equal(governance_params(gov())
					 ->value[PARAM_PROPOSAL_MAX_OPEN],
				 protocol == NEW ? 3 : 35);
		club_close(state);
	}
}

/* --- Meetings --- */

/* Prepare an agenda as drafts, publish it, and return its first number. */
static uint32_t open_agenda(void)
{
	const uint32_t first = governance_proposal_count(gov()) + 1;
	struct payload draft = submit();

	draft.submit.draft = true;
	club_begin(MS_DAY);
	for (uint32_t i = 0; i < AGENDA; i++)
		assert_int_equal(club_apply(0, draft), ERR_OK);
	for (uint32_t i = 0; i < AGENDA; i++)
		assert_int_equal(
			club_apply(0, (struct payload){PAYLOAD_PUBLISH,
						       .publish = {first + i}}),
			ERR_OK);
	club_end();
	club_wait(MS_SECOND);
	return first;
}

/* The members from `from` to `to` - 1 support every item. */
static void attend(uint32_t first, uint32_t from, uint32_t to)
{
	club_begin(0);
	for (uint32_t who = from; who < to; who++)
		for (uint32_t i = 0; i < AGENDA; i++)
			assert_int_equal(
				club_apply(who, ballot(first + i, CHOICE_FOR)),
				ERR_OK);
	club_end();
}

/* Hold a meeting of the first `count` members, who vote at the last moment. */
static uint32_t meet(uint32_t count)
{
	const uint32_t first = open_agenda();

	club_wait(VOTING_MS - 1);
	attend(first, 0, count);
	return first;
}

static void assert_all_passed(uint32_t first)
{
	club_wait(1);
	for (uint32_t i = 0; i < AGENDA; i++)
		assert_int_equal(proposal_of(first + i)->state, STATE_PASSED);
}

static void ordinary_meetings_of_a_small_club_raise_no_alert(void **state)
{
	uint32_t first;

	(void)state;
	start(NEW);
	assert_all_passed(meet(MEMBERS));
	/* A meeting that just reaches the quorum, and then a full one. */
	assert_all_passed(meet(1));
	assert_all_passed(meet(MEMBERS));
	/* Somebody accepts an invitation during a meeting of two. */
	enact(invite(40, 1));
	first = meet(1);
	assert_does(40, accept_as(41, "newcomer"));
	attend(first, 41, 42);
	assert_all_passed(first);
	assert_int_equal(governance_alert_count(gov()), 0);
}

static void a_vote_of_dormant_accounts_alone_raises_an_alert(void **state)
{
	uint32_t number;

	(void)state;
	start(NEW);
	assert_all_passed(meet(MEMBERS));
	assert_all_passed(meet(1));
	number = open_vote(0, submit());
	for (uint32_t who = 1; who <= 5; who++)
		assert_does(who, ballot(number, CHOICE_FOR));
	see_out(number);
	assert_int_equal(governance_alert_count(gov()), 1);
	assert_int_equal(governance_alert(gov(), 1)->kind, DETECT_DORMANT);
}

#define TEST(name) cmocka_unit_test_teardown(name, club_close)

TEST_SUITE(test_governance_statutes)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			a_motion_that_all_vote_down_lacks_the_majority),
		TEST(a_statute_can_require_everybody_and_unanimity),
		cmocka_unit_test(version_8_keeps_its_bounds_and_parameters),
		cmocka_unit_test(a_chosen_end_is_kept_with_fixed_end),
		TEST(an_emergency_vote_with_a_fixed_end_runs_until_then),
		cmocka_unit_test(a_late_ballot_extends_only_an_opposed_vote),
		cmocka_unit_test(
			a_single_member_is_no_power_surge_from_version_9_on),
		TEST(only_the_council_submits_emergency_proposals),
		cmocka_unit_test(
			a_former_member_cannot_amend_from_version_9_on),
		cmocka_unit_test(
			a_revert_has_no_largest_step_from_version_9_on),
		TEST(ordinary_meetings_of_a_small_club_raise_no_alert),
		TEST(a_vote_of_dormant_accounts_alone_raises_an_alert),
	};

	return cmocka_run_group_tests_name("governance statutes", tests, NULL,
					   NULL);
}
