/* Tests of consent, offices and the support rule. The fixture also applies
 * every block to a reloaded state. SPEC elections 1.3 to 1.5. */
#include "tests/unit/support/definition_fixture.h"
#include "tests/unit/support/members_fixture.h"
#include "tests/unit/support/suite.h"

#define CANDIDATE  4U /* the first of four */
#define COUNCILLOR 3U

static struct election_definition *office(enum election_office which)
{
	struct election_definition *d = definition_begin(COUNT_APPROVAL, 4);

	d->office = which;
	d->seats = 3;
	d->threshold = 2;
	d->threshold_delayed = which == OFFICE_COUNCIL;
	for (uint32_t i = 0; i < d->option_count; i++)
		d->options[i].account = account_key(CANDIDATE + i);
	return d;
}

static struct payload election(void)
{
	return propose(TYPE_CONSTITUTIONAL, definition_action());
}

static struct payload consent(uint32_t number, bool accept)
{
	return (struct payload){
		PAYLOAD_CONSENT,
		.consent = {number, proposal_of(number)->id, accept}};
}

/* The first `count` candidates consent, and everybody approves of all four. */
static uint32_t hold(enum election_office which, uint32_t count)
{
	office(which);

	uint32_t number = open_vote(0, election());

	for (uint32_t i = 0; i < count; i++)
		assert_does(CANDIDATE + i, consent(number, true));
	for (uint32_t who = 0; who < MEMBERS; who++)
		assert_does(who, definition_ballot(number, 0, 4));
	return number;
}

static bool is_councillor(uint32_t who)
{
	const struct council *c = &governance_settings(gov())->council;

	for (uint32_t i = 0; i < c->count; i++)
		if (is_key_of(&c->members[i], who))
			return true;
	return false;
}

static void only_consenting_candidates_are_seated(void **state)
{
	uint32_t number = hold(OFFICE_COUNCIL, 3);

	(void)state;
	assert_int_equal(proposal_of(number)->electorate_ms, 0);
	assert_gets(0, consent(number, true), ERR_UNAUTHORISED);
	assert_gets(4, consent(number, true), ERR_WRONG_STATE);
	assert_does(4, consent(number, false));
	assert_int_equal(see_out(number), STATE_EXECUTED);
	for (uint32_t who = 0; who < MEMBERS; who++)
		assert_int_equal(is_councillor(who), who == 5 || who == 6);
	assert_int_equal(governance_settings(gov())->council.threshold, 2);
	assert_gets(7, consent(number, true), ERR_WRONG_STATE);
}

static void too_few_winners_leave_the_office_unchanged(void **state)
{
	uint32_t number = hold(OFFICE_COUNCIL, 1);

	(void)state;
	assert_int_equal(see_out(number), STATE_EXECUTION_FAILED);
	assert_int_equal(proposal_of(number)->failure, ERR_TOO_FEW_ELECTED);
	assert_int_equal(see_out(hold(OFFICE_COUNCIL, 0)), STATE_REJECTED);
	assert_true(is_councillor(COUNCILLOR));
}

static void an_amendment_needs_new_consent(void **state)
{
	struct election_definition *d = office(OFFICE_COUNCIL);
	struct payload draft = election();

	(void)state;
	draft.submit.draft = true;
	assert_does(0, draft);
	d->seats = 2;

	const struct payload old = consent(1, true);
	const struct payload amend = {
		PAYLOAD_AMEND, .amend = {.proposal = 1,
					 .title = draft.submit.title,
					 .actions = election().submit.actions}};

	assert_does(CANDIDATE, old);
	assert_false(election_is_withdrawn(&proposal_of(1)->election, 0));
	assert_does(0, amend);
	assert_true(election_is_withdrawn(&proposal_of(1)->election, 0));
	assert_gets(CANDIDATE, old, ERR_OTHER_PROPOSAL);
	assert_does(CANDIDATE, consent(1, true));
}

static void a_candidacy_follows_only_own_key_changes(void **state)
{
	uint32_t number = hold(OFFICE_COUNCIL, 2);

	(void)state;
	assert_does(6, replace(6, 60));
	carry_through(replace(4, 40));
	assert_does(60, consent(number, true));
	assert_gets(40, consent(number, false), ERR_UNAUTHORISED);
	assert_int_equal(see_out(number), STATE_EXECUTED);
	assert_true(is_councillor(4) && is_councillor(5) && is_councillor(60));
	assert_gets(0, election(), ERR_KEY_REPLACED);
}

static void registrars_cannot_exclude_their_successors(void **state)
{
	uint32_t number = hold(OFFICE_REGISTRARS, 1);

	(void)state;
	assert_true(proposal_of(number)->electorate_ms > 0);
	carry_through(exclude(5));
	assert_does(5, consent(number, true));
	assert_int_equal(see_out(number), STATE_EXECUTED);
	for (uint32_t who = 0; who < MEMBERS; who++)
		assert_int_equal(governance_is_registrar(gov(), index_of(who)),
				 who == 4 || who == 5);
}

static void options_on_the_register_use_its_electorate(void **state)
{
	(void)state;
	enact(invite(100, 1));
	assert_does(100, accept_as(20, ""));
	definition_begin(COUNT_SINGLE, 2);
	definition_attach(1, *elect(4, 2, 1).submit.actions.list, 1);
	assert_true(proposal_of(open_vote(0, election()))->electorate_ms > 0);
	definition_attach(0, (struct action){.kind = ACTION_COUNCIL}, 1);
	assert_gets(0, election(), ERR_ACTION_NOT_ALLOWED);
}

static void an_override_seats_the_vetoed_winners(void **state)
{
	uint32_t number = hold(OFFICE_COUNCIL, 2);
	const struct payload veto = {PAYLOAD_VETO,
				     .veto = {number, words("No")}};
	const struct action override = {ACTION_OVERRIDE, .override = {number}};

	(void)state;
	assert_does(COUNCILLOR, veto);
	assert_int_equal(see_out(number), STATE_CANCELLED);
	assert_false(is_councillor(CANDIDATE));
	assert_int_equal(
		decide(open_vote(0, propose(TYPE_CONSTITUTIONAL, override)),
		       CHOICE_FOR),
		STATE_EXECUTED);
	assert_int_equal(see_out(number), STATE_EXECUTED);
	assert_true(is_councillor(CANDIDATE));
}

static void an_election_needs_the_right_kind_of_proposal(void **state)
{
	(void)state;
	office(OFFICE_COUNCIL)->options[2].account = account_key(77);
	assert_gets(0, election(), ERR_UNKNOWN_ACCOUNT);
	assert_gets(0, propose(TYPE_STANDARD, definition_action()),
		    ERR_ACTION_NOT_ALLOWED);
	definition_begin(COUNT_SINGLE, 2);

	const struct action_list poll = election().submit.actions;
	const struct payload act = {PAYLOAD_COUNCIL_ACT,
				    .council_act = {words("Act"), poll, poll}};

	assert_gets(COUNCILLOR, act, ERR_ACTION_NOT_ALLOWED);
	assert_gets(0, propose(TYPE_EMERGENCY, definition_action()),
		    ERR_ACTION_NOT_ALLOWED);

	uint32_t number = open_vote(0, election());

	assert_gets(0, consent(number, true), ERR_WRONG_STATE);
}

/* Option 1 dissolves the council and option 2 keeps it. The ballots are one
 * character each: an option, 'n' for against, or '-' for an abstention. */
static enum proposal_state dissolve(enum count_method method,
				    const char *ballots)
{
	definition_begin(method, 2)->default_option =
		method == COUNT_SCHULZE ? 2 : 0;
	definition_attach(0, (struct action){.kind = ACTION_COUNCIL}, 1);

	uint32_t number = open_vote(0, election());

	for (uint32_t who = 0; ballots[who]; who++) {
		char c = ballots[who];

		assert_does(who,
			    c == '1' || c == '2'
				    ? definition_ballot(number, c == '2', 1)
				    : ballot(number, c == 'n'
							     ? CHOICE_AGAINST
							     : CHOICE_ABSTAIN));
	}
	return see_out(number);
}

static void a_winner_needs_the_supermajority_of_its_type(void **state)
{
	static const enum count_method METHODS[] = {
		COUNT_SINGLE, COUNT_APPROVAL, COUNT_SCHULZE};

	(void)state;
	for (size_t i = 0; i < 3; i++) {
		assert_int_equal(dissolve(METHODS[i], "11122"), STATE_REJECTED);
		assert_int_equal(dissolve(METHODS[i], "1112n"), STATE_REJECTED);
		assert_int_equal(dissolve(METHODS[i], "11222"), STATE_PASSED);
	}
	assert_int_equal(proposal_of(1)->reason, REASON_NOT_APPROVED);
	assert_false(option_set_has(&proposal_of(1)->election.winners, 0));
	assert_true(is_councillor(COUNCILLOR));
	for (size_t i = 0; i < 3; i++)
		assert_int_equal(dissolve(METHODS[i], "1112-"), STATE_EXECUTED);
	assert_false(is_councillor(COUNCILLOR));
}

static void the_winners_awards_stay_within_the_cap(void **state)
{
	uint64_t cap = governance_params(gov())
			       ->value[PARAM_REPUTATION_CAP_CODE_COMMIT];
	const struct action award = {ACTION_REPUTATION,
				     .reputation = {account_key(8),
						    CONTRIBUTION_CODE_COMMIT,
						    cap / 40}};
	struct election_definition *d = definition_begin(COUNT_APPROVAL, 50);

	(void)state;
	for (uint32_t i = 0; i < d->option_count; i++)
		definition_attach(i, award, 1);
	d->seats = 41;
	assert_gets(0, election(), ERR_AWARD_CAP);
	d->seats = 40;

	uint32_t number = open_vote(0, election());

	for (uint32_t who = 0; who < MEMBERS; who++)
		assert_does(who, definition_ballot(number, 0, 30));
	assert_int_equal(see_out(number), STATE_EXECUTED);
	assert_int_equal(
		governance_account(gov(), index_of(8))->power.reputation,
		POINT + 30 * (cap / 40));
}

TEST_SUITE(test_election_effects)
{
	const struct CMUnitTest tests[] = {
		HEADS_IN(9, only_consenting_candidates_are_seated),
		HEADS_IN(9, too_few_winners_leave_the_office_unchanged),
		HEADS_IN(9, an_amendment_needs_new_consent),
		HEADS_IN(9, a_candidacy_follows_only_own_key_changes),
		HEADS_IN(9, registrars_cannot_exclude_their_successors),
		HEADS_IN(9, options_on_the_register_use_its_electorate),
		HEADS_IN(9, an_override_seats_the_vetoed_winners),
		HEADS_IN(9, an_election_needs_the_right_kind_of_proposal),
		HEADS_IN(9, a_winner_needs_the_supermajority_of_its_type),
		TOKENS_IN(9, a_winner_needs_the_supermajority_of_its_type),
		TOKENS_IN(9, the_winners_awards_stay_within_the_cap),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
