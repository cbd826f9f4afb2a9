/* Tests of the changes that protocol version 6 makes to votes and names, and
 * that none of them applies before it activates. */
#include "tests/unit/support/members_fixture.h"

#include "base/protocol.h"

#include <string.h>

#include "tests/unit/support/suite.h"

static struct payload dated(uint64_t starts_in_ms, uint64_t ends_in_ms)
{
	struct payload p = submit();

	p.submit.starts_ms = starts_in_ms ? club->time_ms + starts_in_ms : 0;
	p.submit.ends_ms = ends_in_ms ? club->time_ms + ends_in_ms : 0;
	return p;
}

static struct bytes letters(size_t size)
{
	static uint8_t text[LIMIT_DESCRIPTION_BYTES + 1];

	memset(text, 'x', size);
	return (struct bytes){text, size};
}

static struct payload draft_of(size_t size)
{
	struct payload p = submit();

	p.submit.draft = true;
	p.submit.description = letters(size);
	return p;
}

static uint32_t holder_of(const char *name)
{
	uint32_t account;

	return governance_find_name(gov(), &account, words(name)) ? NO_ACCOUNT
								  : account;
}

static void a_ballot_names_the_id_of_its_proposal(void **state)
{
	struct ballot b = {.proposal = 1, .choice = CHOICE_FOR, .has_id = true};

	(void)state;
	open_vote(0, submit());
	b.id = proposal_of(open_vote(0, submit()))->id;
	assert_gets(4, vote(&b), ERR_OTHER_PROPOSAL);
	b.id = proposal_of(1)->id;
	assert_does(4, vote(&b));
}

static void nothing_makes_members_unequal(void **state)
{
	const struct action award = {
		ACTION_REPUTATION,
		.reputation = {account_key(4), CONTRIBUTION_RESEARCH, 1}};
	const struct action text = {ACTION_TEXT, .text = {words("Done")}};
	const struct payload out = {PAYLOAD_WITHDRAW, .withdraw = {{{1}}, 1}};
	struct payload part = delegate_to(5);

	(void)state;
	part.delegate.kind = DELEGATION_LIMITED;
	part.delegate.amount = 1;
	assert_gets(4, part, ERR_EQUAL_VOTES);
	assert_gets(4, pay(5, 1), ERR_EQUAL_VOTES);
	assert_gets(4, out, ERR_EQUAL_VOTES);
	assert_gets(4, propose(TYPE_STANDARD, award), ERR_EQUAL_VOTES);
	assert_gets(4, set_parameter(TYPE_PARAMETER, "proposal.deposit", 1),
		    ERR_PARAMETER_BOUNDS);
	assert_gets(4, set_parameter(TYPE_PARAMETER, "vote.min_stake", 2),
		    ERR_PARAMETER_BOUNDS);
	assert_gets(4, set_parameter(TYPE_PARAMETER, "members.equal", 0),
		    ERR_PARAMETER_BOUNDS);
	assert_gets(VALIDATOR, submit(), ERR_NOT_ELIGIBLE);
	assert_int_equal(
		decide(open_vote(4, propose(TYPE_TECHNICAL, text)), CHOICE_FOR),
		STATE_EXECUTED);
	assert_int_equal(proposal_of(1)->rules.mechanism, MECHANISM_HEADS);
	assert_int_equal(governance_total(gov())->power.reputation, 0);
}

#define NODE 150 /* among the usable keys that have no account */

static struct payload sponsor(uint32_t who)
{
	return (struct payload){PAYLOAD_SPONSOR, .sponsor = {account_key(who)}};
}

static void a_sponsored_node_has_none_of_the_rights_of_a_member(void **state)
{
	const struct payload leave = {.kind = PAYLOAD_LEAVE};
	const uint64_t votes = governance_total(gov())->power.tokens;

	(void)state;
	assert_does(4, sponsor(NODE));
	assert_int_equal(state_of(NODE), MEMBER_OUTSIDE);
	assert_int_equal(governance_total(gov())->power.tokens, votes);
	assert_gets(NODE, ballot(open_vote(0, submit()), CHOICE_FOR),
		    ERR_NOT_MEMBER);
	assert_gets(NODE, submit(), ERR_NOT_MEMBER);
	assert_gets(NODE, name_is("squatter"), ERR_NOT_MEMBER);
	assert_gets(NODE, sponsor(NODE + 1), ERR_NOT_MEMBER);
	assert_gets(NODE, leave, ERR_NOT_VALIDATOR);
}

static void only_members_sponsor_and_each_a_limited_number(void **state)
{
	const struct payload unusable = {.kind = PAYLOAD_SPONSOR};

	(void)state;
	assert_gets(VALIDATOR, sponsor(NODE), ERR_CANNOT_SPONSOR);
	assert_does(6, resign());
	assert_gets(6, sponsor(NODE), ERR_CANNOT_SPONSOR);
	assert_gets(4, unusable, ERR_UNUSABLE_RECIPIENT);
	assert_does(0, replace(7, NODE - 1));
	assert_gets(4, sponsor(NODE - 1), ERR_KEY_RESERVED);
	for (uint32_t i = 1; i <= LIMIT_SPONSORED_NODES; i++)
		assert_does(4, sponsor(NODE + i));
	assert_gets(4, sponsor(NODE), ERR_CANNOT_SPONSOR);
	assert_does(5, sponsor(NODE));
	assert_gets(5, sponsor(NODE), ERR_KEY_IN_USE);
}

static void sponsoring_needs_version_10_and_equal_votes(void **state)
{
	(void)state;
	assert_gets(4, sponsor(NODE),
		    governance_counts_heads(gov()) ? ERR_MALFORMED
						   : ERR_CANNOT_SPONSOR);
}

static void two_thirds_of_the_members_are_enough(void **state)
{
	struct payload p = submit();
	struct tally tally = {{{{2000000}}, {{1000000}}}};
	const struct power total = {3000000};
	struct rules rules;

	(void)state;
	p.submit.type = TYPE_CONSTITUTIONAL;
	for (uint32_t who = 4; who < MEMBERS; who++)
		assert_does(who, delegate_to(3));
	assert_does(3, ballot(open_vote(0, p), CHOICE_FOR));
	assert_int_equal(decide(1, CHOICE_AGAINST), STATE_PASSED);
	rules = proposal_of(1)->rules;
	assert_true(tally_would_pass(&tally, &rules, &total));
	rules.approval_strict = true;
	assert_false(tally_would_pass(&tally, &rules, &total));
	rules.approval_strict = false;
	tally.choice[CHOICE_FOR - 1].power.tokens--;
	assert_false(tally_would_pass(&tally, &rules, &total));
}

static void dates_must_be_within_the_bounds_of_the_type(void **state)
{
	struct payload urgent = dated(2000, 0);

	(void)state;
	assert_gets(4, dated(999, 0), ERR_BAD_DATES);
	assert_gets(4, dated(90 * MS_DAY + 1, 0), ERR_BAD_DATES);
	assert_gets(4, dated(0, 20999), ERR_BAD_DATES);
	assert_gets(4, dated(MS_DAY, MS_HOUR), ERR_BAD_DATES);
	assert_gets(4, dated(MS_DAY, 91 * MS_DAY + 1), ERR_BAD_DATES);
	assert_does(4, dated(1000, 21000));
	assert_does(4, dated(90 * MS_DAY, 180 * MS_DAY));
	urgent.submit.type = TYPE_EMERGENCY;
	assert_gets(4, urgent, ERR_BAD_DATES);
	assert_gets(4,
		    set_parameter(TYPE_PARAMETER,
				  "constitutional.voting_min_ms", 1),
		    ERR_ACTION_NOT_ALLOWED);
	assert_gets(4,
		    set_parameter(TYPE_PARAMETER, "register.exclude_delay_ms",
				  1000),
		    ERR_ACTION_NOT_ALLOWED);
}

static void a_vote_ends_on_its_date_unless_that_is_too_soon(void **state)
{
	(void)state;
	assert_does(4, dated(MS_HOUR, 2 * MS_HOUR));
	assert_does(4, dated(MS_HOUR, 5 * MS_HOUR));
	club_wait(MS_HOUR - 1);
	assert_int_equal(proposal_of(1)->state, STATE_SUBMITTED);
	club_wait(2 * MS_HOUR);
	assert_int_equal(proposal_of(1)->voting_end_ms, club->time_ms + 20000);
	assert_int_equal(decide(2, CHOICE_FOR), STATE_PASSED);
	assert_int_equal(proposal_of(2)->ended_ms, START_MS + 5 * MS_HOUR);
}

static void
a_draft_is_not_published_with_dates_that_have_come_too_near(void **state)
{
	const struct payload publish = {PAYLOAD_PUBLISH, .publish = {1}};
	struct payload amend = {PAYLOAD_AMEND,
				.amend = {1, words("T"), .starts_ms = 1}};
	struct payload draft = dated(5000, 0);

	(void)state;
	draft.submit.draft = true;
	assert_does(4, draft);
	club_wait(4500);
	assert_gets(4, publish, ERR_BAD_DATES);
	assert_gets(4, amend, ERR_BAD_DATES);
	amend.amend.starts_ms = START_MS + MS_DAY;
	assert_does(4, amend);
	assert_does(4, publish);
	assert_int_equal(proposal_of(1)->voting_start_ms, START_MS + MS_DAY);
}

static void an_idle_network_admits_dates_by_the_clock(void **state)
{
	struct tx tx = tx_of(4, 0, dated(100 * MS_DAY, 0));

	(void)state;
	tx.valid_until_ms = START_MS + 50 * MS_DAY;
	assert_int_equal(
		ledger_admit(club->l, NULL, &tx, tx.valid_until_ms, NULL),
		ERR_OK);
}

static void the_number_of_long_descriptions_is_limited(void **state)
{
	struct payload amend = {
		PAYLOAD_AMEND,
		.amend = {1, words("T"),
			  letters(LIMIT_SHORT_DESCRIPTION_BYTES + 1)}};

	(void)state;
	assert_gets(4, draft_of(LIMIT_DESCRIPTION_BYTES + 1), ERR_TOO_LARGE);
	assert_does(4, draft_of(LIMIT_DESCRIPTION_BYTES));
	for (int i = 0; i < 3; i++)
		assert_does(4, amend);
	assert_gets(4, amend, ERR_MEMBER_RATE);
	assert_does(4, draft_of(LIMIT_SHORT_DESCRIPTION_BYTES));
	club_wait(MS_DAY);
	assert_does(4, draft_of(LIMIT_DESCRIPTION_BYTES));
}

static void a_name_is_unique_and_its_changes_are_limited(void **state)
{
	(void)state;
	assert_does(4, name_is("Jörg Weiß"));
	assert_gets(5, name_is("JÖRG  WEISS"), ERR_NAME_TAKEN);
	assert_gets(5, name_is("a\u200bb"), ERR_BAD_NAME);
	assert_does(5, name_is("Member-4"));
	assert_does(4, name_is("Jörg Weiss"));
	assert_int_equal(holder_of("jörg weiß"), 4);
	assert_does(4, name_is("李明"));
	assert_gets(4, name_is("Again"), ERR_MEMBER_RATE);
	assert_does(4, name_is(""));
	assert_int_equal(holder_of("李明"), NO_ACCOUNT);
	club_wait(MS_DAY);
	assert_does(4, name_is("Again"));
}

static void assert_too_early(struct payload p)
{
	const struct tx again = tx_of(4, 0, p);

	assert_gets(4, p, ERR_MALFORMED);
	assert_string_equal(club->disk.kinds, "NL");
	assert_int_equal(ledger_admit(club->l, NULL, &again, START_MS, NULL),
			 payload_is_long(&p) ? ERR_TOO_LARGE : ERR_MALFORMED);
}

static void member_transactions_are_malformed_before_version_6(void **state)
{
	const struct ballot b = {
		.proposal = 1, .choice = CHOICE_FOR, .has_id = true};

	(void)state;
	club_plan(2);
	world_start(club);
	assert_too_early(vote(&b));
	assert_too_early(dated(5000, 0));
	assert_too_early(draft_of(LIMIT_SHORT_DESCRIPTION_BYTES + 1));
	assert_too_early(name_is("A"));
	assert_too_early(resign());
	assert_too_early(appeal(1));
	assert_too_early(propose(TYPE_CONSTITUTIONAL,
				 (struct action){.kind = ACTION_REGISTRARS}));
	assert_gets(4, set_parameter(TYPE_PARAMETER, "name.max_per_epoch", 2),
		    ERR_PARAMETER_BOUNDS);
}

static void add_member(uint32_t who, const char *name)
{
	const struct public_key key = account_key(who);

	assert_int_equal(
		genesis_add_account(&club->genesis, &key, 1, 0, name, NULL),
		ERR_OK);
}

static void the_names_of_an_old_genesis_survive_the_upgrade(void **state)
{
	const struct action upgrade = {
		ACTION_UPGRADE, .upgrade = {PROTOCOL_MEMBERS, .height = 10}};
	uint32_t account;

	(void)state;
	club_plan(2);
	add_member(9, "Bob");
	add_member(10, "bob");
	assert_int_equal(genesis_check(&club->genesis, NULL), ERR_OK);
	world_start(club);
	assert_int_equal(holder_of("MEMBER-4"), 4);
	assert_int_equal(holder_of("Bob"), 9);
	assert_int_equal(governance_find_name(gov(), &account, words("BOB")),
			 ERR_NAME_AMBIGUOUS);
	assert_int_equal(decide(open_vote(0, propose(TYPE_TECHNICAL, upgrade)),
				CHOICE_FOR),
			 STATE_EXECUTED);
	while (ledger_last_block(club->l)->height < 10)
		club_wait(1);
	assert_gets(4, name_is("member-5"), ERR_NAME_TAKEN);
	assert_gets(10, name_is("BOB"), ERR_NAME_TAKEN);
	assert_does(10, name_is(""));
	assert_does(5, name_is("Five"));
	assert_does(4, name_is("member-5"));
	assert_does(6, resign());
	ledger_free(&club->l);
	club->l = reload(club);
	assert_int_equal(holder_of("BOB"), 9);
	assert_int_equal(holder_of("member-5"), 4);
	assert_string_equal(governance_name(gov(), 7), "member-7");
}

TEST_SUITE(test_register_votes)
{
	const struct CMUnitTest tests[] = {
		HEADS(a_ballot_names_the_id_of_its_proposal),
		HEADS(nothing_makes_members_unequal),
		HEADS_IN(10,
			 a_sponsored_node_has_none_of_the_rights_of_a_member),
		HEADS_IN(10, only_members_sponsor_and_each_a_limited_number),
		HEADS_IN(9, sponsoring_needs_version_10_and_equal_votes),
		TOKENS_IN(10, sponsoring_needs_version_10_and_equal_votes),
		HEADS(two_thirds_of_the_members_are_enough),
		HEADS(dates_must_be_within_the_bounds_of_the_type),
		HEADS(a_vote_ends_on_its_date_unless_that_is_too_soon),
		HEADS(a_draft_is_not_published_with_dates_that_have_come_too_near),
		HEADS(an_idle_network_admits_dates_by_the_clock),
		HEADS(the_number_of_long_descriptions_is_limited),
		HEADS(a_name_is_unique_and_its_changes_are_limited),
		cmocka_unit_test_teardown(
			member_transactions_are_malformed_before_version_6,
			club_close),
		cmocka_unit_test_teardown(
			the_names_of_an_old_genesis_survive_the_upgrade,
			club_close),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
