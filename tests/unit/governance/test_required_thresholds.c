/* Tests of the thresholds that an effect requires. The fixture also applies
 * every block to a reloaded state. SPEC authority 1.1 and 2.1. */
#include "governance/authority/forecast.h"
#include "governance/authority/thresholds.h"
#include "governance/elections/support.h"
#include "tests/unit/support/definition_fixture.h"
#include "tests/unit/support/governance_fixture.h"
#include "tests/unit/support/members_fixture.h"
#include "tests/unit/support/suite.h"

#define NEW PROTOCOL_REQUIRED_THRESHOLDS

static void set(const char *name, uint64_t value)
{
	assert_int_equal(genesis_param_set(&club->genesis, name, value, NULL),
			 ERR_OK);
}

static void plan_heads(bool is_protected)
{
	club_plan(NEW);
	genesis_preset_members(&club->genesis);
	set("members.protection", is_protected);
}

/* One letter for each member who votes: y for, n against, a abstain. */
static void cast(uint32_t number, const char *ballots)
{
	static const char LETTERS[] = "yna";

	for (uint32_t who = 0; ballots[who]; who++)
		assert_does(who,
			    ballot(number,
				   (enum choice)(strchr(LETTERS, ballots[who]) -
						 LETTERS + 1)));
}

static const struct proposal *hold(struct payload proposal, const char *ballots)
{
	const uint32_t number = open_vote(0, proposal);

	cast(number, ballots);
	see_out(number);
	return proposal_of(number);
}

#define assert_ends(proposal, ballots, wanted)                                 \
	assert_int_equal(hold(proposal, ballots)->reason, REASON_##wanted)

static struct payload change(const char *key, uint64_t value)
{
	return set_parameter(TYPE_PARAMETER, key, value);
}

static struct payload motion(enum proposal_type type)
{
	struct payload p = submit();

	p.submit.type = type;
	return p;
}

/* --- Sets --- */

static struct rules random_set(struct chance *c, bool counts_heads)
{
	static const uint16_t SHARES[] = {5000,	  6666, 6667, 7500,
					  BP_ONE, 1,	2500};
	struct rules r = {.exact_quorum = counts_heads};

	r.mechanism = counts_heads ? MECHANISM_HEADS
				   : (enum mechanism)(1 + chance_below(c, 4));
	r.weight_tokens = (uint8_t)(1 + chance_below(c, 2));
	r.weight_reputation = (uint8_t)(1 + chance_below(c, 2));
	r.quorum_counts_abstain = chance_below(c, 2);
	r.quorum_counts_against = chance_below(c, 2);
	r.approval_strict = chance_below(c, 2);
	r.quorum_bp = SHARES[chance_below(c, 7)];
	r.approval_bp = SHARES[chance_below(c, 5)];
	r.floor_bp = r.mechanism == MECHANISM_QUADRATIC ? 5000 : 0;
	return r;
}

static struct tally random_tally(struct chance *c, struct power *total)
{
	struct tally t = {0};

	*total = (struct power){0};
	for (uint32_t i = 0; i <= CHOICES; i++) {
		const uint32_t bound = i == 0 ? 12 : 4;
		struct power p;

		p.tokens = chance_below(c, bound);
		p.quadratic = chance_below(c, bound);
		p.reputation = chance_below(c, bound);
		power_add(total, &p);
		if (i < CHOICES)
			t.choice[i].power = p;
	}
	return t;
}

static void combined_rules_equal_the_separate_sets(void **state)
{
	struct chance c;
	uint32_t passed = 0;

	(void)state;
	chance_init(&c, 11);
	for (uint32_t round = 0; round < 50000; round++) {
		const bool counts_heads = round % 2;
		const uint32_t count =
			1 +
			chance_below(&c, round % 8 == 1 ? 40 : PROPOSAL_TYPES);
		struct power total;
		const struct tally t = random_tally(&c, &total);
		struct rules all = random_set(&c, counts_heads);
		struct rules one = all;
		struct tally_result r;
		bool passes = true, has_quorums = true, is_far = false;

		for (uint32_t i = 0; i < count; i++) {
			rules_require(&all, &one);
			tally_evaluate(&r, &t, &one, &total);
			passes &= r.would_pass;
			has_quorums &= r.quorum_met;
			is_far |= tally_is_far_below_quorum(&t, &one, &total);
			one = random_set(&c, counts_heads);
		}
		tally_evaluate(&r, &t, &all, &total);
		assert_int_equal(r.would_pass, passes);
		assert_int_equal(r.all_quorums_met, has_quorums);
		assert_int_equal(r.verdict == TALLY_BELOW_QUORUM ||
					 r.verdict == TALLY_NO_POWER,
				 !has_quorums);
		assert_int_equal(tally_would_pass(&t, &all, &total), passes);
		assert_int_equal(tally_is_far_below_quorum(&t, &all, &total),
				 is_far);
		passed += passes && all.further.count > 0;
	}
	assert_true(passed > 500);
}

static void an_altered_record_is_refused_or_canonical(void **state)
{
	static const uint8_t VALID[] = {1, 4, 40, 60, 3, 3, 232, 19, 136, 0, 0};
	struct further_thresholds further;
	uint8_t altered[sizeof(VALID)], written[sizeof(VALID)];
	struct writer w;

	(void)state;
	for (size_t size = 0; size <= sizeof(VALID); size++)
		assert_int_equal(thresholds_record_read(
					 &further, (struct bytes){VALID, size}),
				 size == sizeof(VALID));
	for (size_t i = 0; i < 256 * sizeof(VALID); i++) {
		memcpy(altered, VALID, sizeof(VALID));
		altered[i / 256] = (uint8_t)i;
		if (!thresholds_record_read(
			    &further, (struct bytes){altered, sizeof(altered)}))
			continue;
		writer_init(&w, written, sizeof(written));
		thresholds_record_write(&w, &further);
		assert_memory_equal(written, altered, sizeof(altered));
	}
}

/* --- Every network --- */

static void abstentions_cannot_unlock_the_treasury(void **state)
{
	for (uint32_t protocol = NEW - 1; protocol <= NEW; protocol++) {
		club_plan(protocol);
		set("treasury.quorum_bp", 3000);
		world_start(club);

		const struct proposal *p =
			hold(change("treasury.quorum_bp", 2000), "yaaa");

		assert_int_equal(p->reason, protocol == NEW
						    ? REASON_BELOW_QUORUM
						    : REASON_NONE);
		assert_int_equal(p->burnt > 0, protocol == NEW);
		assert_int_equal(p->rules.mechanism, MECHANISM_HYBRID);
		assert_false(conditions_exist(&p->conditions));
		assert_ends(change("treasury.timelock_ms", 0), "yyy", NONE);
		club_close(state);
	}
}

static void only_shared_rules_need_two_thirds(void **state)
{
	(void)state;
	plan_heads(false);
	world_start(club);
	assert_ends(change("delegation.depth", 7), "yyynn", NOT_APPROVED);
	assert_int_equal(proposal_of(1)->rules.further.count, 0);
	assert_ends(change("delegation.depth", 7), "yyn", NONE);
	assert_ends(change("standard.quorum_bp", 1500), "yyynn", NONE);
	assert_ends(change("detect.replays", 33), "yyynn", NONE);
}

static uint16_t quorum_for(enum proposal_type type, struct action a)
{
	const struct vote_plan plan = {.type = type, .actions = {&a, 1}};

	return forecast_rules(gov(), &plan).quorum_bp;
}

static uint16_t quorum_to_set(const char *key)
{
	return quorum_for(TYPE_CONSTITUTIONAL,
			  change(key, 1).submit.actions.list[0]);
}

static void periods_need_the_thresholds_of_every_effect(void **state)
{
	(void)state;
	plan_heads(false);
	set("treasury.quorum_bp", 4000);
	world_start(club);
	assert_int_equal(quorum_to_set("crosschain.delay_ms"), 4000);
	assert_int_equal(quorum_to_set("constitutional.privacy"), 4000);
	assert_int_equal(quorum_to_set("parameter.carry_cap_bp"), 4000);
	assert_int_equal(quorum_to_set("parameter.quorum_bp"), 1000);
	assert_int_equal(quorum_to_set("technical.delay_ms"), 1000);
	assert_ends(change("parameter.voting_min_ms", 10000), "yyyynnn",
		    NOT_APPROVED);
	assert_ends(change("parameter.voting_min_ms", 10000), "yyyynn", NONE);
}

static void funds_need_the_treasury_thresholds(void **state)
{
	const struct action transfer = {
		ACTION_TRANSFER, .transfer = {.chain = 1, .amount.b = {1}}};
	struct action call = {ACTION_CALL, .call.chain = 1};
	struct action close = {ACTION_CLOSE_CHAIN, .close_chain.chain = 1};

	(void)state;
	plan_heads(false);
	set("treasury.quorum_bp", 4000);
	world_start(club);
	assert_int_equal(quorum_for(TYPE_CROSSCHAIN, transfer), 4000);
	assert_int_equal(quorum_for(TYPE_CROSSCHAIN, call), 1000);
	assert_int_equal(quorum_for(TYPE_CONSTITUTIONAL, call), 4000);
	call.call.value.b[0] = 1;
	assert_int_equal(quorum_for(TYPE_CROSSCHAIN, call), 4000);
	assert_int_equal(quorum_for(TYPE_CONSTITUTIONAL, close), 1000);
	close.close_chain.stake_to.b[0] = 1;
	assert_int_equal(quorum_for(TYPE_CONSTITUTIONAL, close), 4000);
	definition_begin(COUNT_APPROVAL, 2);
	definition_attach(1, transfer, 1);
	assert_int_equal(quorum_for(TYPE_CROSSCHAIN, definition_action()),
			 4000);
}

static void a_winner_must_pass_every_set(void **state)
{
	(void)state;
	club_plan(NEW);
	set("treasury.approval_bp", 7500);
	world_start(club);
	for (uint32_t supporters = 3; supporters <= 4; supporters++) {
		definition_begin(COUNT_APPROVAL, 2);
		definition_attach(0, set_param("treasury.quorum_bp", 1), 1);

		const uint32_t number = open_vote(
			0, propose(TYPE_PARAMETER, definition_action()));

		for (uint32_t who = 0; who < 5; who++)
			assert_does(who, definition_ballot(
						 number, who >= supporters, 1));
		assert_int_equal(see_out(number), supporters == 4
							  ? STATE_EXECUTED
							  : STATE_REJECTED);
	}
}

static void a_project_needs_its_support_in_every_mechanism(void **state)
{
	static struct support s = {
		.proposal.rules.mechanism = MECHANISM_REPUTATION,
		.needs = {{.minimum = true}},
		.min_support_bp = 1000,
		.marked = {100, 100, 100},
		.of = {{1, 1, 90}},
	};

	(void)state;
	assert_int_equal(support_shortfall(&s, 0), SHORTFALL_NONE);
	rules_require(&s.proposal.rules,
		      &(struct rules){.mechanism = MECHANISM_TOKEN});
	assert_int_equal(support_shortfall(&s, 0), SHORTFALL_TALLY);
}

static void a_late_swing_in_a_further_set_extends_voting(void **state)
{
	(void)state;
	club_plan(NEW);
	set("treasury.quorum_bp", 3000);
	world_start(club);

	const uint32_t number =
		open_vote(0, change("treasury.quorum_bp", 2000));
	const uint64_t end_ms = proposal_of(number)->voting_end_ms;

	cast(number, "yy");
	club_wait(end_ms - ledger_last_block(club->l)->time_ms - 500);
	assert_does(2, ballot(number, CHOICE_FOR));
	assert_true(proposal_of(number)->voting_end_ms > end_ms);
}

static void the_opening_can_remove_a_further_set(void **state)
{
	struct payload waiting = change("standard.quorum_bp", 900);

	(void)state;
	club_plan(NEW);
	set("parameter.mechanism", MECHANISM_TOKEN);
	world_start(club);
	waiting.submit.starts_ms = START_MS + 2 * MS_DAY;
	assert_does(1, waiting);
	assert_int_equal(proposal_of(1)->rules.further.count, 1);
	assert_ends(change("standard.mechanism", MECHANISM_TOKEN), "yyy", NONE);
	club_wait(2 * MS_DAY);
	assert_int_equal(proposal_of(1)->rules.further.count, 0);
	assert_int_equal(decide(1, CHOICE_FOR), STATE_EXECUTED);
}

/* --- Member protection --- */

static void protection_adds_thresholds(void **state)
{
	static const struct {
		const char *genesis;
		uint64_t before;
		const char *changed; /* NULL: a technical motion */
		uint64_t after;
		const char *refused, *accepted;
	} CASES[] = {
		{"standard.quorum_bp", 5000, NULL, 0, "yyyy", "yyyna"},
		{"standard.quorum_bp", 1000, "standard.quorum_bp", 900, "yyynn",
		 "yyn"},
		{"treasury.quorum_bp", 3000, "treasury.quorum_bp", 4000, "yyy",
		 "yyyy"},
		{"treasury.quorum_bp", 3000, "treasury.quorum_counts_abstain",
		 0, "yya", "yyy"},
	};

	for (size_t i = 0; i < 2 * sizeof(CASES) / sizeof(*CASES); i++) {
		const bool is_protected = i % 2;
		const size_t k = i / 2;
		const struct payload p =
			CASES[k].changed
				? change(CASES[k].changed, CASES[k].after)
				: motion(TYPE_TECHNICAL);

		plan_heads(is_protected);
		set(CASES[k].genesis, CASES[k].before);
		world_start(club);
		assert_int_equal(hold(p, CASES[k].refused)->state ==
					 STATE_REJECTED,
				 is_protected);
		if (is_protected)
			assert_ends(p, CASES[k].accepted, NONE);
		club_close(state);
	}
}

static void a_quorum_of_two_thirds_is_exact_under_protection(void **state)
{
	for (uint32_t is_protected = 0; is_protected <= 1; is_protected++) {
		struct tally_result r;

		plan_heads(is_protected);
		set("standard.quorum_bp", BP_TWO_THIRDS);
		world_start(club);
		governance_evaluate(gov(), &r, hold(submit(), "yyyyyy"));
		assert_int_equal(r.quorum_required, is_protected ? 6 : 7);
		assert_int_equal(proposal_of(1)->state,
				 is_protected ? STATE_PASSED : STATE_REJECTED);
		club_close(state);
	}
}

static void a_second_call_halves_every_quorum(void **state)
{
	(void)state;
	plan_heads(true);
	set("parameter.quorum_counts_abstain", 0);
	set("standard.quorum_bp", 6000);
	world_start(club);
	assert_ends(change("standard.quorum_bp", 5000), "yyy", BELOW_QUORUM);
	assert_int_equal(proposal_of(1)->rules.further.count, 1);
	assert_int_equal(quorum_for(TYPE_PARAMETER,
				    set_param("standard.quorum_bp", 5000)),
			 500);
	assert_ends(change("standard.quorum_bp", 5000), "yyy", NONE);
}

static void resolutions_get_the_standard_notice(void **state)
{
	const struct action mixed[] = {set_param("detect.replays", 33),
				       {ACTION_TEXT, .text = {words("Sell")}}};
	struct payload p = motion(TYPE_PARAMETER);

	(void)state;
	plan_heads(true);
	set("standard.delay_ms", 14 * MS_DAY);
	world_start(club);
	for (uint32_t count = 0; count <= 2; count++) {
		p.submit.actions = (struct action_list){mixed, count};
		assert_does(0, p);
		assert_int_equal(proposal_of(count + 1)->voting_start_ms >=
					 START_MS + 14 * MS_DAY,
				 count != 1);
	}
	p.submit.starts_ms = START_MS + MS_DAY;
	assert_gets(0, p, ERR_BAD_DATES);
}

static void resolutions_get_the_standard_privacy(void **state)
{
	struct payload p = motion(TYPE_TECHNICAL);

	(void)state;
	plan_heads(true);
	set("standard.privacy", 1U << PRIVACY_SEALED);
	set("standard.quorum_bp", 5000);
	set("technical.privacy", 7);
	world_start(club);
	assert_ends(change("detect.replays", 33), "yyyyy", NONE);
	assert_int_equal(
		decide(open_vote(3, motion(TYPE_EMERGENCY)), CHOICE_FOR),
		STATE_PASSED);
	assert_gets(0, p, ERR_PRIVACY);
	p.submit.privacy = PRIVACY_SECRET;
	assert_does(0, p);
}

#define IN_CLUB(test) cmocka_unit_test_teardown(test, club_close)

TEST_SUITE(test_required_thresholds)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(combined_rules_equal_the_separate_sets),
		cmocka_unit_test(an_altered_record_is_refused_or_canonical),
		cmocka_unit_test(abstentions_cannot_unlock_the_treasury),
		IN_CLUB(periods_need_the_thresholds_of_every_effect),
		IN_CLUB(only_shared_rules_need_two_thirds),
		IN_CLUB(funds_need_the_treasury_thresholds),
		IN_CLUB(a_winner_must_pass_every_set),
		cmocka_unit_test(
			a_project_needs_its_support_in_every_mechanism),
		IN_CLUB(a_late_swing_in_a_further_set_extends_voting),
		IN_CLUB(the_opening_can_remove_a_further_set),
		cmocka_unit_test(protection_adds_thresholds),
		cmocka_unit_test(
			a_quorum_of_two_thirds_is_exact_under_protection),
		IN_CLUB(a_second_call_halves_every_quorum),
		IN_CLUB(resolutions_get_the_standard_notice),
		IN_CLUB(resolutions_get_the_standard_privacy),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
