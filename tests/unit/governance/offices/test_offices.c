/* Tests of offices. The fixture also applies every block to a reloaded state.
 */
#include "governance/offices/office.h"
#include "tests/unit/support/definition_fixture.h"
#include "tests/unit/support/members_fixture.h"

#include <stdio.h>
#include <string.h>

#include "tests/unit/support/suite.h"

#define YEAR_MS (300 * MS_DAY) /* shorter than the fixture's halt */
#define NOBODY	UINT32_MAX

static const struct office_rules BOARD = {
	.name = "Board",
	.appoints = true,
	.seats = 3,
	.method = COUNT_APPROVAL + 1,
	.groups = 2,
	.term_ms = 2 * YEAR_MS,
	.nomination_ms = MS_DAY,
};

static int with_board(void **state)
{
	club_plan(*(const uint32_t *)*state);
	genesis_preset_members(&club->genesis);
	club->genesis.offices[club->genesis.office_count++] = BOARD;
	world_start(club);
	return (int)genesis_check(&club->genesis, NULL);
}

static const struct office *board(void)
{
	return governance_office(gov(), OFFICES_BUILT_IN);
}

static const struct council *council(void)
{
	return &governance_settings(gov())->council;
}

static uint32_t latest(void)
{
	return governance_proposal_count(gov());
}

/* A digit for each holder, and '-' for a vacancy. */
static const char *holders(void)
{
	static char text[OFFICE_SEATS_MAX + 1];

	memset(text, 0, sizeof(text));
	for (uint32_t i = 0; i < board()->rules.seats; i++) {
		const uint32_t holder = board()->seats[i].holder;

		text[i] = "012345678-"[holder < MEMBERS ? holder : MEMBERS];
	}
	return text;
}

/* `listed` has a digit for each candidate whom the proposer names. */
static struct payload call(const char *name, uint32_t seats, const char *listed)
{
	struct election_definition *d =
		definition_begin(COUNT_APPROVAL, (uint32_t)strlen(listed));

	d->office = office_kind_of(name);
	office_name_set(d->office_name, words(name));
	d->seats = seats;
	d->threshold = d->office == OFFICE_NAMED ? 0 : seats / 2 + 1;
	d->threshold_delayed = d->office == OFFICE_COUNCIL;
	for (uint32_t i = 0; listed[i]; i++)
		d->options[i].account =
			account_key((uint32_t)(listed[i] - '0'));
	return propose(d->threshold ? TYPE_CONSTITUTIONAL : TYPE_STANDARD,
		       definition_action());
}

static struct payload step(enum office_step kind, const char *name,
			   uint32_t who)
{
	struct payload p = {PAYLOAD_OFFICE, .office = {.step = kind}};

	office_name_set(p.office.name, words(name));
	if (kind == OFFICE_STAND || kind == OFFICE_ENDORSE)
		p.office.proposal = latest();
	if (who != NOBODY)
		p.office.account = account_key(who);
	return p;
}

static struct payload stand(const char *name)
{
	return step(OFFICE_STAND, name, NOBODY);
}

static struct payload define(struct office_rules rules)
{
	return propose(TYPE_CONSTITUTIONAL,
		       (struct action){ACTION_OFFICE, .office = rules});
}

static void pass(struct payload proposal)
{
	assert_int_equal(decide(open_vote(0, proposal), CHOICE_FOR),
			 STATE_EXECUTED);
}

static void await_voting(uint32_t number)
{
	club_wait(proposal_of(number)->voting_start_ms - club->time_ms);
}

static uint32_t nominate(const char *name, uint32_t seats, const char *people)
{
	assert_does(0, call(name, seats, ""));
	club_begin(1);
	for (; *people; people++)
		assert_int_equal(
			club_apply((uint32_t)(*people - '0'), stand(name)),
			ERR_OK);
	club_end();
	return latest();
}

/* The candidates get fewer votes in the order of the list. */
static enum proposal_state hold(uint32_t number)
{
	await_voting(number);
	for (uint32_t i = 0; i < proposal_of(number)->election.options; i++)
		assert_does(i, definition_ballot(number, 0, i + 1));
	return see_out(number);
}

static void seat(uint32_t seats, const char *people)
{
	assert_int_equal(hold(nominate("Board", seats, people)),
			 STATE_EXECUTED);
}

static void terms_are_staggered_and_keep_their_rhythm(void **state)
{
	(void)state;
	seat(3, "4567");

	const uint64_t start_ms = club->time_ms;

	assert_string_equal(holders(), "465");
	assert_int_equal(board()->seats[0].ends_ms, start_ms + 2 * YEAR_MS);
	assert_int_equal(board()->seats[1].ends_ms, start_ms + YEAR_MS);
	assert_gets(0, call("Board", 1, ""), ERR_ACTION_NOT_ALLOWED);
	club_wait(YEAR_MS + 20 * MS_DAY);
	assert_string_equal(holders(), "465");
	assert_gets(0, call("Board", 3, ""), ERR_ACTION_NOT_ALLOWED);
	assert_gets(0, call("Board", 1, "4"), ERR_ACTION_NOT_ALLOWED);
	nominate("Board", 1, "76");
	assert_gets(4, stand("Board"), ERR_ACTION_NOT_ALLOWED);
	hold(latest());
	assert_string_equal(holders(), "475");
	assert_int_equal(board()->seats[1].ends_ms, start_ms + 3 * YEAR_MS);
	club_wait(YEAR_MS - 50 * MS_DAY);
	seat(2, "5");
	assert_string_equal(holders(), "57-");
	assert_int_equal(board()->seats[2].ends_ms, start_ms + 4 * YEAR_MS);
}

static void a_majority_of_the_holders_fills_a_vacancy(void **state)
{
	(void)state;
	seat(3, "456");

	const uint64_t ends_ms = board()->seats[0].ends_ms;

	assert_gets(5, step(OFFICE_APPOINT, "Board", 7),
		    ERR_ACTION_NOT_ALLOWED);
	assert_does(4, step(OFFICE_RESIGN, "Board", NOBODY));
	assert_gets(4, step(OFFICE_APPOINT, "Board", 7), ERR_UNAUTHORISED);
	assert_gets(3, step(OFFICE_APPOINT, "council", 7), ERR_UNAUTHORISED);
	assert_gets(5, step(OFFICE_APPOINT, "Board", 6),
		    ERR_ACTION_NOT_ALLOWED);
	assert_gets(5, step(OFFICE_APPOINT, "Board", 99), ERR_UNKNOWN_ACCOUNT);
	assert_does(5, step(OFFICE_APPOINT, "Board", 7));
	assert_does(6, step(OFFICE_APPOINT, "Board", 8));
	assert_string_equal(holders(), "-65");
	assert_does(6, step(OFFICE_APPOINT, "Board", 7));
	assert_string_equal(holders(), "765");
	seat(1, "87");
	assert_string_equal(holders(), "865");
	assert_int_equal(board()->seats[0].ends_ms, ends_ms);
}

static int with_board_and_tokens(void **state)
{
	club_plan(*(const uint32_t *)*state);
	club->genesis.offices[club->genesis.office_count++] = BOARD;
	world_start(club);
	return 0;
}

/* A candidate whom the proposer listed needs no stake. */
static void a_candidate_keeps_the_stake_until_voting_opens(void **state)
{
	(void)state;
	assert_does(0, call("Board", 3, "4"));
	assert_does(4, stand("Board"));
	assert_does(5, stand("Board"));
	assert_does(6, stand("Board"));
	for (uint32_t who = 4; who <= 5; who++) {
		const uint64_t stake =
			governance_account(gov(), index_of(who))->power.tokens;

		assert_does(
			who,
			pay(6, stake - proposal_of(latest())->least_stake + 1));
	}
	await_voting(latest());
	assert_int_equal(proposal_of(latest())->election.options, 2);

	struct ballot b = definition_ballot(latest(), 0, 2).vote.ballots[0];

	assert_gets(0, vote(&b), ERR_OTHER_PROPOSAL);
	b.has_id = true;
	b.id = proposal_of(latest())->id;
	for (uint32_t who = 0; who <= 3; who++)
		assert_does(who, vote(&b));
	assert_int_equal(see_out(latest()), STATE_EXECUTED);
	assert_non_null(strchr(holders(), '4'));
	assert_non_null(strchr(holders(), '6'));
	assert_null(strchr(holders(), '5'));
}

static void ballots_commit_to_the_endorsed_list(void **state)
{
	struct office_rules rules = BOARD;

	(void)state;
	rules.endorsers = 2;
	pass(define(rules));
	assert_does(0, call("Board", 3, "45"));
	assert_does(5, stand("Board"));
	assert_gets(5, stand("Board"), ERR_WRONG_STATE);
	assert_does(6, stand("Board"));
	assert_gets(6, step(OFFICE_ENDORSE, "Board", 6), ERR_UNAUTHORISED);
	assert_gets(1, step(OFFICE_ENDORSE, "Board", 7), ERR_UNAUTHORISED);
	assert_gets(VALIDATOR, step(OFFICE_ENDORSE, "Board", 6),
		    ERR_NOT_ELIGIBLE);
	assert_does(1, step(OFFICE_ENDORSE, "Board", 6));
	assert_gets(1, step(OFFICE_ENDORSE, "Board", 6), ERR_WRONG_STATE);
	assert_does(1, step(OFFICE_ENDORSE, "Board", 5));
	assert_does(2, step(OFFICE_ENDORSE, "Board", 6));
	assert_gets(3, step(OFFICE_ENDORSE, "Board", 6), ERR_WRONG_STATE);

	struct ballot b = definition_ballot(latest(), 0, 1).vote.ballots[0];

	b.id = proposal_of(latest())->id;
	await_voting(latest());
	assert_gets(7, stand("Board"), ERR_WRONG_STATE);
	assert_gets(0, vote(&b), ERR_OTHER_PROPOSAL);
	b.has_id = true;
	assert_gets(0, vote(&b), ERR_OTHER_PROPOSAL);
	b.id = proposal_of(latest())->id;
	assert_does(0, vote(&b));
	see_out(latest());
	assert_string_equal(holders(), "6--");
}

static void a_proposer_cannot_block_the_office(void **state)
{
	const struct payload cancel = {PAYLOAD_CANCEL, .cancel.proposal = 2};
	const struct payload publish = {PAYLOAD_PUBLISH, .publish.proposal = 1};
	struct payload p = call("Board", 3, "");

	(void)state;
	p.submit.starts_ms = club->time_ms + MS_HOUR;
	assert_gets(0, p, ERR_BAD_DATES);
	p.submit.starts_ms = club->time_ms + 61 * MS_DAY;
	assert_gets(0, p, ERR_BAD_DATES);
	p.submit.starts_ms = 0;
	p.submit.ends_ms = club->time_ms + 61 * MS_DAY;
	assert_gets(0, p, ERR_BAD_DATES);
	p.submit.ends_ms = club->time_ms + MS_HOUR;
	assert_gets(0, p, ERR_BAD_DATES);
	p.submit.ends_ms = 0;
	p.submit.type = TYPE_TREASURY;
	assert_gets(0, p, ERR_ACTION_NOT_ALLOWED);
	p.submit.type = TYPE_STANDARD;
	p.submit.draft = true;
	assert_does(0, p);
	nominate("Board", 3, "04");
	assert_gets(1, call("Board", 3, ""), ERR_ELECTION_PENDING);
	assert_gets(0, publish, ERR_ELECTION_PENDING);
	assert_gets(0, cancel, ERR_UNAUTHORISED);
	assert_int_equal(see_out(2), STATE_REJECTED);
	assert_int_equal(see_out(nominate("Board", 3, "")), STATE_CANCELLED);
	nominate("Board", 3, "0");
	assert_does(0,
		    ((struct payload){PAYLOAD_CANCEL, .cancel.proposal = 4}));
	assert_gets(0, call("Jury", 1, ""), ERR_UNKNOWN_OFFICE);
	assert_gets(0, stand("Jury"), ERR_UNKNOWN_OFFICE);
}

static void long_statements_leave_room_for_every_candidate(void **state)
{
	static uint8_t statement[OFFICE_STATEMENT_BYTES];

	(void)state;
	memset(statement, 's', sizeof(statement));
	club_plan(PROTOCOL_OFFICES);
	for (uint32_t who = MEMBERS; who <= COUNT_OPTIONS_MAX; who++) {
		const struct public_key key = account_key(who);

		assert_int_equal(genesis_add_account(&club->genesis, &key, 1, 0,
						     "", NULL),
				 ERR_OK);
	}
	genesis_preset_members(&club->genesis);
	world_start(club);
	assert_does(0, call("council", 1, ""));
	club_begin(1);

	struct payload p = stand("council");

	p.office.statement = (struct bytes){statement, sizeof(statement)};
	for (uint32_t who = 0; who < COUNT_OPTIONS_MAX; who++)
		if (club_apply(who, p) == ERR_TOO_LARGE)
			assert_int_equal(club_apply(who, stand("council")),
					 ERR_OK);
	club_end();
	assert_int_equal(proposal_of(1)->election.options, COUNT_OPTIONS_MAX);
	assert_gets(COUNT_OPTIONS_MAX, stand("council"), ERR_TOO_LARGE);
}

static void new_members_cannot_fill_the_list(void **state)
{
	const uint32_t half = COUNT_OPTIONS_MAX / 2;

	(void)state;
	enact(invite(2000, half + 1));
	assert_does(0, call("registrars", 3, ""));
	club_begin(1);
	for (uint32_t i = 0; i <= half; i++) {
		assert_int_equal(club_apply(2000 + i, accept_as(3000 + i, "")),
				 ERR_OK);
		assert_int_equal(club_apply(3000 + i, stand("registrars")),
				 i < half ? ERR_OK : ERR_TOO_LARGE);
	}
	club_end();
	assert_does(4, stand("registrars"));
}

/* Version 9 cannot decode the transaction, so it must not use a nonce. */
static void an_option_with_an_office_action_needs_version_10(void **state)
{
	(void)state;
	definition_begin(COUNT_SINGLE, 2);
	definition_attach(1, (struct action){ACTION_OFFICE, .office = BOARD},
			  1);

	const struct payload p =
		propose(TYPE_CONSTITUTIONAL, definition_action());

	assert_int_equal(payload_since(&p), PROTOCOL_OFFICES);
}

static enum proposal_state five_to_four(uint32_t number)
{
	await_voting(number);
	for (uint32_t who = 0; who < MEMBERS; who++)
		assert_does(
			who,
			who < 5 ? definition_ballot(
					  number, 0,
					  proposal_of(number)->election.options)
				: ballot(number, CHOICE_AGAINST));
	return see_out(number);
}

static void only_a_routine_election_passes_by_simple_majority(void **state)
{
	(void)state;
	assert_int_equal(five_to_four(nominate("council", 2, "45")),
			 STATE_REJECTED);
	assert_gets(0, call("council", 2, ""), ERR_ACTION_NOT_ALLOWED);
	assert_does(0, call("council", 1, ""));
	assert_does(0,
		    ((struct payload){PAYLOAD_CANCEL, .cancel.proposal = 2}));
	assert_gets(0, call("council", 2, ""), ERR_ACTION_NOT_ALLOWED);
	assert_int_equal(five_to_four(nominate("council", 1, "4")),
			 STATE_EXECUTED);
	assert_true(is_key_of(council()->members, 4));
	assert_int_equal(five_to_four(nominate("registrars", 3, "67")),
			 STATE_EXECUTED);
	assert_int_equal(five_to_four(nominate("registrars", 3, "678")),
			 STATE_EXECUTED);
}

static void an_election_does_not_overwrite_a_later_decision(void **state)
{
	struct office_rules rules = {.name = "registrars",
				     .seats = 3,
				     .method = BOARD.method,
				     .groups = 1,
				     .term_ms = YEAR_MS,
				     .nomination_ms = MS_DAY};

	(void)state;
	pass(define(rules));

	const uint32_t number = nominate("registrars", 3, "456");

	pass(elect(7, 1, 1));
	assert_int_equal(governance_office(gov(), 1)->ends_ms,
			 club->time_ms + YEAR_MS);
	assert_int_equal(hold(number), STATE_EXECUTION_FAILED);
	assert_int_equal(proposal_of(number)->failure, ERR_OFFICE_CHANGED);
	assert_true(governance_is_registrar(gov(), 7));
}

static enum err veto_successors(void)
{
	assert_does(0, call("council", 1, "4"));

	const enum err err =
		club_send(3, (struct payload){PAYLOAD_VETO,
					      .veto = {latest(), words("No")}});

	see_out(latest());
	return err;
}

static void a_parameter_decides_the_veto_of_successors(void **state)
{
	const bool heads = governance_counts_heads(gov());

	(void)state;
	assert_int_equal(veto_successors(), heads ? ERR_UNAUTHORISED : ERR_OK);
	assert_gets(0,
		    set_parameter(TYPE_PARAMETER, "council.veto_successors", 1),
		    ERR_ACTION_NOT_ALLOWED);
	pass(set_parameter(TYPE_CONSTITUTIONAL, "council.veto_successors",
			   heads ? 1 : 2));
	club_wait(MS_DAY);
	assert_int_equal(veto_successors(), heads ? ERR_OK : ERR_UNAUTHORISED);
}

static void leaving_ends_roles_but_lowers_no_threshold(void **state)
{
	const uint32_t number = nominate("Board", 3, "3456");
	const struct payload consent = {
		PAYLOAD_CONSENT,
		.consent = {number, proposal_of(number)->id, true}};

	(void)state;
	assert_does(4, resign());
	assert_gets(4, consent, ERR_NOT_MEMBER);
	assert_does(8, resign());
	assert_gets(8, stand("Board"), ERR_NOT_MEMBER);
	hold(number);
	assert_string_equal(holders(), "365");
	assert_does(3, resign());
	assert_string_equal(holders(), "-65");
	assert_true(office_key_is_vacancy(council()->members));
	for (uint32_t who = 0; who < 3; who++) {
		assert_does(who, step(OFFICE_RESIGN, "registrars", NOBODY));
		assert_gets(who, invite(20, 1), ERR_UNAUTHORISED);
		assert_int_equal(governance_registrars(gov())->threshold, 2);
	}
	assert_does(5, replace(5, 25));
	nominate("registrars", 3, "67");
	assert_true(governance_office(gov(), 1)->is_routine);
}

static void an_exclusion_ends_a_seat_once_it_is_final(void **state)
{
	(void)state;
	seat(3, "456");
	overturn(4, carry_through(exclude(4)));

	const uint32_t appealed = carry_through(exclude(5));
	const uint64_t end_ms =
		act_of(carry_through(exclude(6)))->appeal_until_ms;

	assert_int_equal(governance_next_deadline_ms(gov()),
			 act_of(appealed)->appeal_until_ms);
	club_wait(end_ms - 10 * MS_SECOND - club->time_ms);

	const uint32_t number = open_vote(5, appeal(appealed));

	club_wait(end_ms - 1 - club->time_ms);
	assert_string_equal(holders(), "465");
	club_wait(1);
	assert_string_equal(holders(), "4-5");
	decide(number, CHOICE_AGAINST);
	assert_string_equal(holders(), "4--");
}

static void registrars_cannot_resign_for_a_rival(void **state)
{
	(void)state;
	seat(3, "456");

	const uint32_t act = carry_through(replace(4, 24));

	assert_gets(24, step(OFFICE_RESIGN, "Board", NOBODY), ERR_UNAUTHORISED);
	assert_does(24, resign());
	overturn(4, act);
	club_wait(YEAR_MS);
	assert_string_equal(holders(), "465");
}

static void an_office_can_shrink_and_be_abolished(void **state)
{
	struct office_rules rules = BOARD;

	(void)state;
	seat(3, "45");
	rules.seats = 2;
	rules.groups = 1;
	rules.term_ms = 0;
	pass(define(rules));
	assert_string_equal(holders(), "45");
	seat(2, "67");
	assert_int_equal(board()->seats[0].ends_ms, 0);
	pass(define((struct office_rules){.name = "Board"}));
	assert_gets(0, define((struct office_rules){.name = "Board"}),
		    ERR_UNKNOWN_OFFICE);
	pass(define(BOARD));
	assert_string_equal(holders(), "---");
	office_name_set(rules.name, words("BOARD"));
	assert_gets(0, define(rules), ERR_ACTION_NOT_ALLOWED);
	for (uint32_t slot = OFFICES_BUILT_IN + 1; slot < OFFICES_MAX; slot++) {
		(void)snprintf(rules.name, sizeof(rules.name), "Jury %u", slot);
		pass(define(rules));
	}
	office_name_set(rules.name, words("Too many"));
	assert_gets(0, define(rules), ERR_TOO_LARGE);
}

static void the_rules_begin_with_the_upgrade(void **state)
{
	(void)state;
	assert_gets(0, define(BOARD), ERR_MALFORMED);
	assert_gets(0, call("council", 1, ""), ERR_MALFORMED);
	assert_does(3, resign());
	assert_does(0, call("council", 1, "5"));
	assert_int_equal(veto_successors(), ERR_OK);
	club_schedule_upgrade();
	assert_true(is_key_of(council()->members, 3));
	club_upgrade();
	assert_true(office_key_is_vacancy(council()->members));
	pass(define(BOARD));
}

static void invalid_rules_are_refused(void **state)
{
	const struct office_rules cases[] = {
		{"", false, 1, 2, 1, 0, 0, MS_DAY},
		{"Council", false, 1, 2, 1, 0, 0, MS_DAY},
		{"council", true, 1, 2, 1, 0, 0, MS_DAY},
		{"Jury", false, 0, 2, 0, 0, 0, 0},
		{"Jury", false, 33, 2, 1, 0, 0, MS_DAY},
		{"Jury", false, 2, COUNT_IRV + 1, 1, 0, 0, MS_DAY},
		{"Jury", false, 1, 2, 2, 0, MS_DAY, MS_DAY},
		{"Jury", false, 2, 2, 2, 0, 0, MS_DAY},
		{"Jury", false, 1, 2, 1, 21, 0, MS_DAY},
		{"Jury", false, 1, 2, 1, 0, UINT64_MAX, MS_DAY},
		{"Jury", false, 1, 2, 1, 0, 0, 0},
		{"Jury", false, 1, COUNT_STV + 1, 1, 0, 0, MS_DAY, true},
		{"council", false, 1, 2, 1, 0, 0, MS_DAY, false, true},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++)
		assert_int_equal(office_rules_check(&cases[i], NULL),
				 ERR_MALFORMED);
}

static void a_malformed_step_is_refused(void **state)
{
	const struct payload_office cases[] = {
		{.step = 6, .name = "Board"},
		{.step = OFFICE_STAND, .name = "Board"},
		{.step = OFFICE_APPOINT, .name = "Board"},
		{.step = OFFICE_RESIGN,
		 .name = "Board",
		 .statement = words("Bye")},
		{.step = OFFICE_STAND,
		 .name = "Board",
		 .proposal = 1,
		 .statement = words("\033")},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++)
		assert_int_equal(office_check_form(&cases[i], NULL),
				 ERR_MALFORMED);
}

static void a_corrupt_record_is_refused(void **state)
{
	uint8_t bytes[256];
	struct office back;
	struct writer w;

	(void)state;
	writer_init(&w, bytes, sizeof(bytes));
	office_record_write(&w, board());
	for (size_t size = 0; size <= w.size; size++)
		assert_int_equal(
			office_record_read(&back, OFFICES_BUILT_IN,
					   (struct bytes){bytes, size}),
			size == w.size);
	assert_false(
		office_record_read(&back, 0, (struct bytes){bytes, w.size}));
	bytes[w.size - 3] = 1; /* an endorsement, although none is needed */
	assert_false(office_record_read(&back, OFFICES_BUILT_IN,
					(struct bytes){bytes, w.size}));
	office_fini(&back);
}

static void a_halt_extends_nominations(void **state)
{
	const uint32_t number = nominate("Board", 3, "1");
	const uint64_t left_ms =
		proposal_of(number)->voting_start_ms - club->time_ms;

	(void)state;
	club_wait(2 * YEAR_MS);
	assert_int_equal(proposal_of(number)->voting_start_ms,
			 club->time_ms + left_ms - 5 * MS_SECOND);
	assert_does(2, stand("Board"));
}

/* --- Member protection --- */

static const struct office_rules CHAIR = {
	.name = "Chair",
	.seats = 1,
	.method = COUNT_APPROVAL + 1,
	.groups = 1,
	.term_ms = YEAR_MS,
	.nomination_ms = 7 * MS_DAY,
};

static void set_at_genesis(const char *name, uint64_t value)
{
	assert_int_equal(genesis_param_set(&club->genesis, name, value, NULL),
			 ERR_OK);
}

static void plan_protected(struct office_rules rules)
{
	club_plan(PROTOCOL_MEMBER_PROTECTION);
	genesis_preset_members(&club->genesis);
	governance_params_permit_hidden(&club->genesis.governance);
	set_at_genesis("members.protection", 1);
	set_at_genesis("standard.voting_ms", 7 * MS_DAY);
	set_at_genesis("constitutional.voting_ms", 7 * MS_DAY);
	set_at_genesis("constitutional.voting_min_ms", 3 * MS_DAY);
	club->genesis.offices[club->genesis.office_count++] = rules;
}

static void protect(struct office_rules rules)
{
	plan_protected(rules);
	world_start(club);
}

static struct payload dismiss(const char *name, uint32_t who)
{
	struct action a = {ACTION_DISMISS, .dismiss.account = account_key(who)};

	office_name_set(a.dismiss.name, words(name));
	return propose(office_kind_of(name) == OFFICE_NAMED
			       ? TYPE_STANDARD
			       : TYPE_CONSTITUTIONAL,
		       a);
}

static struct payload cancel_latest(void)
{
	return (struct payload){PAYLOAD_CANCEL, .cancel.proposal = latest()};
}

static struct payload veto(uint32_t number)
{
	return (struct payload){PAYLOAD_VETO, .veto = {number, words("No")}};
}

/* Voter i marks the option `marks[i]`. '+' is for and '-' against. */
static uint32_t cast(uint32_t number, const char *marks)
{
	if (proposal_of(number)->state == STATE_SUBMITTED)
		await_voting(number);
	for (uint32_t who = 0; marks[who]; who++) {
		const struct payload p =
			marks[who] < '0'
				? ballot(number, marks[who] == '+'
							 ? CHOICE_FOR
							 : CHOICE_AGAINST)
				: definition_ballot(
					  number, (uint32_t)(marks[who] - '0'),
					  1);
		struct ballot b = p.vote.ballots[0];

		b.has_id = true;
		b.id = proposal_of(number)->id;
		assert_does(who, vote(&b));
	}
	return number;
}

static void a_simple_majority_dismisses_a_holder(void **state)
{
	struct action both[2] = {
		dismiss("registrars", 0).submit.actions.list[0],
		{ACTION_OFFICE, .office = CHAIR}};
	struct payload p = dismiss("council", 3);

	(void)state;
	protect(BOARD);
	p.submit.type = TYPE_STANDARD;
	assert_gets(0, p, ERR_ACTION_NOT_ALLOWED);
	assert_gets(0, dismiss("council", 4), ERR_ACTION_NOT_ALLOWED);
	assert_gets(0, dismiss("Jury", 4), ERR_UNKNOWN_OFFICE);
	p.submit.type = TYPE_CONSTITUTIONAL;
	p.submit.actions = (struct action_list){both, 2};
	assert_int_equal(see_out(cast(open_vote(0, p), "+++++----")),
			 STATE_REJECTED);
	assert_int_equal(
		see_out(cast(open_vote(0, dismiss("council", 3)), "++++----")),
		STATE_REJECTED);
	cast(open_vote(0, dismiss("council", 3)), "+++++----");
	assert_gets(3, veto(latest()), ERR_UNAUTHORISED);
	see_out(latest());
	assert_true(office_key_is_vacancy(council()->members));
}

static void only_an_election_returns_a_dismissed_holder(void **state)
{
	(void)state;
	protect(BOARD);
	seat(3, "456");
	pass(dismiss("Board", 4));
	assert_string_equal(holders(), "-65");
	open_vote(0, dismiss("Board", 6));
	assert_does(6, step(OFFICE_RESIGN, "Board", NOBODY));
	assert_int_equal(decide(latest(), CHOICE_FOR), STATE_EXECUTED);
	assert_gets(5, step(OFFICE_APPOINT, "Board", 4),
		    ERR_ACTION_NOT_ALLOWED);
	assert_gets(5, step(OFFICE_APPOINT, "Board", 6),
		    ERR_ACTION_NOT_ALLOWED);
	assert_does(5, step(OFFICE_APPOINT, "Board", 7));
	seat(2, "4");
	assert_string_equal(holders(), "4-5");
	assert_does(5, step(OFFICE_APPOINT, "Board", 6));
}

/* Member 4 is the chair, and `winner` is elected 55 days before the term ends.
 */
static uint32_t elect_early(const char *winner)
{
	protect(CHAIR);
	hold(nominate("Chair", 1, "4"));
	club_wait(YEAR_MS - 55 * MS_DAY);
	cast(nominate("Chair", 1, winner), "00");
	club_wait(8 * MS_DAY);
	club_wait(MS_DAY);
	assert_int_equal(proposal_of(latest())->state, STATE_QUEUED);
	assert_string_equal(holders(), "4");
	return latest();
}

static void winners_take_over_when_the_term_ends(void **state)
{
	const uint32_t number = elect_early("5");
	const uint64_t ends_ms = board()->seats[0].ends_ms;

	(void)state;
	assert_gets(3, veto(number), ERR_WRONG_STATE);
	see_out(number);
	assert_int_equal(club->time_ms, ends_ms);
	assert_string_equal(holders(), "5");
	assert_int_equal(board()->seats[0].ends_ms, ends_ms + YEAR_MS);
}

static void a_halt_does_not_prolong_a_term(void **state)
{
	(void)state;
	elect_early("5");
	club_wait(2 * YEAR_MS);
	assert_string_equal(holders(), "5");
}

static void winners_take_a_vacant_seat_immediately(void **state)
{
	(void)state;
	elect_early("5");
	assert_does(4, step(OFFICE_RESIGN, "Chair", NOBODY));
	club_wait(1);
	assert_string_equal(holders(), "5");
}

static void a_dismissal_prevails_over_an_earlier_re_election(void **state)
{
	const uint32_t number = elect_early("4");

	(void)state;
	pass(dismiss("Chair", 4));
	assert_int_equal(proposal_of(number)->state, STATE_EXECUTED);
	assert_string_equal(holders(), "-");
}

static void late_winners_get_a_full_term(void **state)
{
	(void)state;
	protect(CHAIR);
	hold(nominate("Chair", 1, "4"));
	club_wait(YEAR_MS);
	club_wait(YEAR_MS / 2);
	hold(nominate("Chair", 1, "5"));
	assert_int_equal(board()->seats[0].ends_ms, club->time_ms + YEAR_MS);
}

static void an_office_can_limit_the_marks(void **state)
{
	struct office_rules rules = BOARD;

	(void)state;
	rules.limits_marks = true;
	protect(rules);
	seat(3, "4");
	await_voting(nominate("Board", 2, "567"));
	assert_gets(0, definition_ballot(latest(), 0, 3), ERR_MALFORMED);
	assert_does(0, definition_ballot(latest(), 1, 2));
	assert_int_equal(see_out(latest()), STATE_EXECUTED);
}

static void the_best_two_have_a_run_off(void **state)
{
	struct office_rules rules = CHAIR;

	(void)state;
	rules.endorsers = 1;
	protect(rules);
	nominate("Chair", 1, "456");
	for (uint32_t who = 4; who <= 6; who++)
		assert_does(0, step(OFFICE_ENDORSE, "Chair", who));
	see_out(cast(1, "222200011"));
	assert_int_equal(proposal_of(1)->reason, REASON_NO_MAJORITY);
	assert_int_equal(proposal_of(1)->conditions.continued_in, 2);
	assert_int_equal(proposal_of(2)->state, STATE_VOTING);
	assert_int_equal(proposal_of(2)->election.options, 2);
	assert_int_equal(proposal_of(2)->rules.voting_ms, 7 * MS_DAY);
	assert_int_equal(see_out(cast(2, "000011111")), STATE_EXECUTED);
	assert_string_equal(holders(), "4");
}

static void nobody_wins_a_single_seat_without_a_majority(void **state)
{
	(void)state;
	protect(CHAIR);
	see_out(cast(nominate("Chair", 1, "45"), "000011---"));
	assert_int_equal(see_out(cast(2, "0011")), STATE_REJECTED);
	assert_int_equal(latest(), 2);
	cast(nominate("Chair", 1, "45"), "00000001");
	assert_does(4, ((struct payload){
			       PAYLOAD_CONSENT,
			       .consent = {3, proposal_of(3)->id, false}}));
	assert_int_equal(see_out(3), STATE_REJECTED);
	assert_int_equal(latest(), 3);

	struct office_rules rules = CHAIR;

	rules.plurality = true;
	pass(define(rules));
	see_out(cast(nominate("Chair", 1, "456"), "222200011"));
	assert_string_equal(holders(), "6");
}

static struct payload on_days(struct payload p, uint64_t from, uint64_t until)
{
	p.submit.starts_ms = START_MS + from * MS_DAY;
	p.submit.ends_ms = START_MS + until * MS_DAY;
	return p;
}

static void an_earlier_call_replaces_an_election(void **state)
{
	struct office_rules rules = CHAIR;

	(void)state;
	rules.endorsers = 1;
	protect(rules);
	assert_does(0, on_days(call("Chair", 1, ""), 50, 58));
	assert_does(4, stand("Chair"));
	assert_does(5, step(OFFICE_ENDORSE, "Chair", 4));

	struct payload p = on_days(call("Chair", 1, ""), 20, 57);

	p.submit.ends_ms++;
	assert_gets(4, p, ERR_ELECTION_PENDING);
	assert_gets(4, on_days(call("Chair", 1, ""), 6, 14), ERR_BAD_DATES);
	assert_gets(4, on_days(call("Chair", 1, "5"), 20, 40),
		    ERR_ELECTION_PENDING);
	assert_does(4, on_days(call("Chair", 1, ""), 20, 45));
	assert_int_equal(proposal_of(1)->reason, REASON_REPLACED);
	assert_gets(4, cancel_latest(), ERR_UNAUTHORISED);
	assert_does(1, on_days(call("Chair", 1, ""), 30, 40));
	assert_int_equal(proposal_of(3)->voting_start_ms,
			 START_MS + 20 * MS_DAY);
	cast(3, "00");
	assert_gets(1, call("Chair", 1, ""), ERR_ELECTION_PENDING);
	see_out(3);
	assert_string_equal(holders(), "4");
}

static void a_replacement_keeps_the_more_private_mode(void **state)
{
	(void)state;
	protect(CHAIR);
	assert_does(0, on_days(call("Chair", 1, ""), 20, 31));

	struct payload p = on_days(call("Chair", 1, ""), 50, 58);

	p.submit.privacy = PRIVACY_SECRET;
	p.submit.draft = true;
	assert_does(1, p);
	assert_does(1,
		    ((struct payload){PAYLOAD_PUBLISH, .publish.proposal = 2}));
	assert_int_equal(proposal_of(2)->voting_end_ms, START_MS + 31 * MS_DAY);
	assert_does(0, call("Chair", 1, ""));
	assert_int_equal(proposal_of(3)->privacy, PRIVACY_SECRET);
	club_wait(1);
}

static void assert_secrecy_keeps_the_dates(struct payload p)
{
	const struct proposal before = *proposal_of(latest());

	p.submit.privacy = PRIVACY_SECRET;
	assert_does(1, p);
	assert_int_equal(proposal_of(latest())->voting_start_ms,
			 before.voting_start_ms);
	assert_int_equal(proposal_of(latest())->voting_end_ms,
			 before.voting_end_ms);
}

static void a_call_for_secrecy_alone_moves_no_date(void **state)
{
	(void)state;
	protect(CHAIR);
	assert_does(0, on_days(call("Chair", 1, ""), 50, 58));
	assert_secrecy_keeps_the_dates(call("Chair", 1, ""));
}

static void an_election_within_30_days_keeps_its_dates(void **state)
{
	(void)state;
	protect(CHAIR);
	assert_does(0, on_days(call("Chair", 1, ""), 22, 30));
	assert_gets(1, call("Chair", 1, ""), ERR_ELECTION_PENDING);
	assert_secrecy_keeps_the_dates(on_days(call("Chair", 1, ""), 8, 16));
	assert_does(0, on_days(call("council", 1, ""), 22, 30));
	assert_does(1, call("council", 1, ""));
}

static void an_election_before_the_handover_keeps_its_dates(void **state)
{
	(void)state;
	protect(CHAIR);
	hold(nominate("Chair", 1, "4"));
	club_wait(YEAR_MS - 55 * MS_DAY);

	struct payload p = call("Chair", 1, "");

	p.submit.starts_ms = club->time_ms + 40 * MS_DAY;
	assert_does(0, p);
	assert_gets(1, call("Chair", 1, ""), ERR_ELECTION_PENDING);
	assert_does(4, step(OFFICE_RESIGN, "Chair", NOBODY));
	assert_does(1, call("Chair", 1, ""));
}

/* Member 3 is the council. */
static enum err decree(size_t index, uint64_t value)
{
	struct governance_param_info info;

	governance_param_info(&info, index);

	const struct action action = {ACTION_PARAMETER,
				      .parameter = {words(info.name), value}};
	struct action revert = action;

	revert.parameter.value = governance_params(gov())->value[index];
	club_begin(1);

	const enum err err = club_apply(
		3, (struct payload){PAYLOAD_COUNCIL_ACT,
				    .council_act = {.title = words("Limit"),
						    .actions = {&action, 1},
						    .revert = {&revert, 1}}});

	club_end();
	return err;
}

static void emergency_limits_cannot_keep_a_council_in_office(void **state)
{
	(void)state;
	plan_protected(CHAIR);
	set_at_genesis("proposal.max_open", 2);
	set_at_genesis("proposal.max_per_epoch", 1);
	set_at_genesis("proposal.long_per_epoch", 0);
	set_at_genesis("account.bytes_per_epoch", LIMIT_TX_BYTES);
	set_at_genesis("account.min_stake", LIMIT_STAKE_TOTAL);
	world_start(club);
	assert_int_equal(decree(PARAM_PROPOSAL_MIN_STAKE, 2),
			 ERR_PARAMETER_BOUNDS);
	assert_int_equal(decree(PARAM_PROPOSAL_DEPOSIT, 1),
			 ERR_PARAMETER_BOUNDS);
	assert_int_equal(decree(PARAM_PROPOSAL_MAX_OPEN, 1), ERR_OK);
	assert_int_equal(
		see_out(cast(nominate("council", 1, "5"), "00000----")),
		STATE_EXECUTED);
	assert_true(is_key_of(council()->members, 5));
}

static void an_undated_change_of_seats_cannot_be_replaced(void **state)
{
	(void)state;
	protect(CHAIR);
	assert_does(0, call("council", 2, ""));
	assert_int_equal(proposal_of(1)->voting_start_ms,
			 club->time_ms + 3 * MS_DAY);
	assert_gets(1, on_days(call("council", 1, ""), 4, 8),
		    ERR_ELECTION_PENDING);
	assert_does(0, cancel_latest());
	assert_does(0, on_days(call("council", 2, "45"), 50, 58));
	assert_gets(1, call("council", 3, ""), ERR_ELECTION_PENDING);
	assert_does(1, call("council", 1, ""));
	assert_does(5, stand("council"));
	see_out(cast(latest(), "111--"));
	assert_true(is_key_of(council()->members, 5));
}

/* One seat is vacant, and the seat of member 6 is due in 12 hours. */
static void prepare_by_election(void)
{
	protect(BOARD);
	seat(3, "456");
	assert_does(4, step(OFFICE_RESIGN, "Board", NOBODY));
	club_wait(office_seat_due_ms(board(), 1) - 12 * MS_HOUR -
		  club->time_ms);
}

static void a_run_off_fills_only_the_seat_of_its_first_round(void **state)
{
	(void)state;
	prepare_by_election();
	see_out(cast(nominate("Board", 1, "123"), "000011122"));
	assert_int_equal(see_out(cast(latest(), "00")), STATE_EXECUTED);
	assert_string_equal(holders(), "165");
}

static void a_replacement_adds_no_seat_without_nominations(void **state)
{
	(void)state;
	prepare_by_election();

	struct payload p = call("Board", 1, "12");

	p.submit.ends_ms = club->time_ms + 30 * MS_DAY;
	assert_does(1, p);
	assert_gets(6, stand("Board"), ERR_ACTION_NOT_ALLOWED);
	club_wait(MS_DAY - 1);
	p = call("Board", 2, "");
	p.submit.privacy = PRIVACY_SECRET;
	p.submit.ends_ms = club->time_ms + 40 * MS_DAY;
	assert_gets(1, p, ERR_ELECTION_PENDING);
	assert_does(1, call("Board", 2, ""));
	club_wait(MS_DAY - 1);
	assert_does(6, stand("Board"));
}

static struct payload found(struct office_rules rules)
{
	struct payload p = step(OFFICE_DEFINE, rules.name, NOBODY);

	p.office.rules = rules;
	return p;
}

/* Member 0 is the founder, and has admitted member 30. */
static void begin_founding(void)
{
	plan_protected(CHAIR);
	set_at_genesis("register.probation_ms", 30 * MS_DAY);
	for (uint32_t i = 1; i < MEMBERS; i++)
		club->genesis.accounts[i].stake = 0;
	registrars_set(&club->genesis.registrars,
		       &(struct action_registrars){keys_of(0, 1), 1});
	world_start(club);
	assert_does(0, invite(20, 1));
	assert_does(20, accept_as(30, ""));
}

static void a_founder_who_has_left_has_no_role(void **state)
{
	(void)state;
	begin_founding();
	assert_does(0, resign());
	assert_gets(0, found(BOARD), ERR_UNAUTHORISED);
	assert_gets(0, step(OFFICE_APPOINT, "Chair", 30), ERR_UNAUTHORISED);
}

static void the_founder_enters_the_sitting_board(void **state)
{
	struct office_rules rules = CHAIR;

	(void)state;
	begin_founding();
	assert_gets(30, found(BOARD), ERR_UNAUTHORISED);
	assert_gets(30, step(OFFICE_APPOINT, "Chair", 30), ERR_UNAUTHORISED);
	assert_gets(0, step(OFFICE_APPOINT, "council", 0), ERR_UNAUTHORISED);
	assert_gets(0, found(CHAIR), ERR_ACTION_NOT_ALLOWED);
	office_name_set(rules.name, words("registrars"));
	assert_gets(0, found(rules), ERR_ACTION_NOT_ALLOWED);
	rules = BOARD;
	rules.nomination_ms = 3 * MS_DAY;
	assert_does(0, found(rules));
	assert_does(0, step(OFFICE_APPOINT, "Board", 30));
	assert_does(0, step(OFFICE_APPOINT, "Chair", 30));
	assert_int_equal(board()->seats[0].holder, index_of(30));
	assert_int_equal(hold(nominate("Chair", 1, "0")), STATE_EXECUTED);
	assert_does(0, step(OFFICE_RESIGN, "Chair", NOBODY));
	assert_gets(0, step(OFFICE_APPOINT, "Chair", 30), ERR_UNAUTHORISED);
	club_wait(20 * MS_DAY);
	assert_gets(0, step(OFFICE_APPOINT, "Board", 0), ERR_UNAUTHORISED);
	office_name_set(rules.name, words("Jury"));
	assert_gets(0, found(rules), ERR_UNAUTHORISED);
}

static void the_founder_blocks_neither_elections_nor_slots(void **state)
{
	struct office_rules rules = BOARD;

	(void)state;
	begin_founding();
	rules.nomination_ms = 3 * MS_DAY - 1;
	assert_gets(0, found(rules), ERR_ACTION_NOT_ALLOWED);
	rules.nomination_ms = 30 * MS_DAY + 1;
	assert_gets(0, found(rules), ERR_ACTION_NOT_ALLOWED);
	rules.nomination_ms--;
	rules.endorsers = 3;
	assert_gets(0, found(rules), ERR_ACTION_NOT_ALLOWED);
	rules.endorsers--;
	for (uint32_t named = 2; named <= 16; named++) {
		snprintf(rules.name, sizeof(rules.name), "Jury %u", named);
		assert_gets(0, found(rules),
			    named <= 15 ? ERR_OK : ERR_ACTION_NOT_ALLOWED);
	}
	rules.endorsers = 3;
	assert_does(30, define(rules));
}

static void version_10_refuses_the_new_forms(void **state)
{
	struct office_rules rules = CHAIR;

	(void)state;
	assert_gets(0, dismiss("council", 3), ERR_MALFORMED);
	assert_gets(0, found(rules), ERR_MALFORMED);
	rules.plurality = true;
	assert_gets(0, define(rules), ERR_MALFORMED);
}

#define WITH_BOARD(test) CLUB_TEST(10, test, with_board)

TEST_SUITE(test_offices)
{
	const struct CMUnitTest tests[] = {
		WITH_BOARD(terms_are_staggered_and_keep_their_rhythm),
		WITH_BOARD(a_majority_of_the_holders_fills_a_vacancy),
		CLUB_TEST(10, a_candidate_keeps_the_stake_until_voting_opens,
			  with_board_and_tokens),
		WITH_BOARD(ballots_commit_to_the_endorsed_list),
		WITH_BOARD(a_proposer_cannot_block_the_office),
		WITH_BOARD(a_halt_extends_nominations),
		CLUB_TEST(10, long_statements_leave_room_for_every_candidate,
			  NULL),
		HEADS_IN(10, only_a_routine_election_passes_by_simple_majority),
		HEADS_IN(10, an_election_does_not_overwrite_a_later_decision),
		HEADS_IN(10, a_parameter_decides_the_veto_of_successors),
		TOKENS_IN(10, a_parameter_decides_the_veto_of_successors),
		WITH_BOARD(leaving_ends_roles_but_lowers_no_threshold),
		WITH_BOARD(an_exclusion_ends_a_seat_once_it_is_final),
		WITH_BOARD(registrars_cannot_resign_for_a_rival),
		WITH_BOARD(an_office_can_shrink_and_be_abolished),
		HEADS_IN(9, the_rules_begin_with_the_upgrade),
		HEADS_IN(10, new_members_cannot_fill_the_list),
		cmocka_unit_test(
			an_option_with_an_office_action_needs_version_10),
		cmocka_unit_test(invalid_rules_are_refused),
		cmocka_unit_test(a_malformed_step_is_refused),
		WITH_BOARD(a_corrupt_record_is_refused),
		CLUB_TEST(11, a_simple_majority_dismisses_a_holder, NULL),
		CLUB_TEST(11, only_an_election_returns_a_dismissed_holder,
			  NULL),
		CLUB_TEST(11, winners_take_over_when_the_term_ends, NULL),
		CLUB_TEST(11, a_halt_does_not_prolong_a_term, NULL),
		CLUB_TEST(11, winners_take_a_vacant_seat_immediately, NULL),
		CLUB_TEST(11, a_dismissal_prevails_over_an_earlier_re_election,
			  NULL),
		CLUB_TEST(11, late_winners_get_a_full_term, NULL),
		CLUB_TEST(11, an_office_can_limit_the_marks, NULL),
		CLUB_TEST(11, the_best_two_have_a_run_off, NULL),
		CLUB_TEST(11, nobody_wins_a_single_seat_without_a_majority,
			  NULL),
		CLUB_TEST(11, an_earlier_call_replaces_an_election, NULL),
		CLUB_TEST(11, a_replacement_keeps_the_more_private_mode, NULL),
		CLUB_TEST(11, an_undated_change_of_seats_cannot_be_replaced,
			  NULL),
		CLUB_TEST(11, a_run_off_fills_only_the_seat_of_its_first_round,
			  NULL),
		CLUB_TEST(11, a_replacement_adds_no_seat_without_nominations,
			  NULL),
		CLUB_TEST(11, a_founder_who_has_left_has_no_role, NULL),
		CLUB_TEST(11, the_founder_enters_the_sitting_board, NULL),
		CLUB_TEST(11, the_founder_blocks_neither_elections_nor_slots,
			  NULL),
		CLUB_TEST(11, a_call_for_secrecy_alone_moves_no_date, NULL),
		CLUB_TEST(11, an_election_within_30_days_keeps_its_dates, NULL),
		CLUB_TEST(11, an_election_before_the_handover_keeps_its_dates,
			  NULL),
		CLUB_TEST(11, emergency_limits_cannot_keep_a_council_in_office,
			  NULL),
		WITH_BOARD(version_10_refuses_the_new_forms),
		CLUB_TEST(11, terms_are_staggered_and_keep_their_rhythm,
			  with_board),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
