/* Tests of the ledger under generated transactions, and of the generator's
 * coverage. ../README.md lists the environment variables. */
#include "tests/generator/walk/walk.h"

#include "governance/members/members.h"
#include "governance/meetings/meeting.h"

#include <inttypes.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>

#include <cmocka.h>

#pragma GCC diagnostic error "-Wswitch"
#pragma GCC diagnostic error "-Wswitch-enum"

/* This many consecutive seeds combine each preset with each version. */
#define COMBINATIONS	   (PRESET_COUNT * (PROTOCOL_VERSION - WALK_PROTOCOL_MIN + 1))
#define LIVE_SEEDS	   (2 * PRESET_COUNT)
#define COVERAGE_SEEDS_MAX (40 * PRESET_COUNT)
#define RESTORE_SEEDS	   4U
#define TOKEN_SEEDS	   6U
#define POWER_PAYLOADS                                                         \
	(WALK_BIT(PAYLOAD_POWER_PAGE) | WALK_BIT(PAYLOAD_POWER_CONFIRM))

/* The kinds that a preset's rules refuse. All other kinds must take effect. */
static struct walk_kinds forbidden_by(enum preset preset)
{
	switch (preset) {
	case PRESET_MEMBERS:
	case PRESET_ASSOCIATION:
		return (struct walk_kinds){
			.payloads = WALK_BIT(PAYLOAD_TRANSFER) |
				    WALK_BIT(PAYLOAD_WITHDRAW),
			.actions = WALK_BIT(ACTION_REPUTATION),
		};
	case PRESET_NONE:
	case PRESET_TOKENS:
		return (struct walk_kinds){.payloads =
						   WALK_BIT(PAYLOAD_SPONSOR) |
						   WALK_BIT(PAYLOAD_MEETING)};
	case PRESET_COUNT:
		break;
	}
	return (struct walk_kinds){0};
}

/* A kind or an event that the walks have not reached yet, or NULL. */
static const char *missing(const struct walk_totals *t,
			   const struct walk_kinds *forbidden)
{
	const uint64_t payloads = t->effective.payloads |
				  (t->forbidden.payloads & forbidden->payloads);
	const uint64_t actions = t->effective.actions |
				 (t->forbidden.actions & forbidden->actions);

	for (uint32_t k = 1; k < 64; k++) {
		if (payload_kind_name(k) && !(payloads & WALK_BIT(k)))
			return payload_kind_name(k);
		/* covers_protection requires this kind. */
		if (k != ACTION_APPEAL_RESULT && action_kind_name(k) &&
		    !(actions & WALK_BIT(k)))
			return action_kind_name(k);
		/* A new link needs protection; see covers_protection. */
		if (register_kind_name(k) && k != REGISTER_LINK &&
		    !(t->effective.register_acts & WALK_BIT(k)))
			return register_kind_name(k);
	}
	if (t->decryptions == 0)
		return "decrypted vote";
	if (t->halts == 0)
		return "halt";
	if (t->gaps == 0)
		return "gap";
	if (t->lost_seeds == 0)
		return "lost seed";
	if (t->early_checkpoints == 0)
		return "early checkpoint";
	if (t->timing_changes == 0)
		return "timing change";
	if (t->validator_changes == 0)
		return "validator change";
	return t->upgrades == 0 ? "version activation" : NULL;
}

static uint64_t setting(const char *name, uint64_t fallback)
{
	const char *text = getenv(name);
	uint64_t value;
	char *end;

	if (!text)
		return fallback;
	value = strtoull(text, &end, 10);
	if (end == text || *end)
		fail_msg("%s must be a whole number", name);
	return value;
}

static void print_totals(const char *name, const struct walk_totals *t)
{
	print_message("%s: %u of %u transactions succeeded, %u proposals "
		      "executed, %u validator changes, %u timing changes, %u "
		      "upgrades, %u halts, %u votes decrypted (%u secret, %u "
		      "turns abandoned), %u lost by "
		      "their trustees, %u opened after shortlisting\n",
		      name, t->successes, t->transactions, t->executions,
		      t->validator_changes, t->timing_changes, t->upgrades,
		      t->halts, t->decryptions, t->secret_decryptions,
		      t->abandoned_turns, t->trustee_failures,
		      t->shortlisted_votes);
	if (t->authority_votes > 0)
		print_message(
			"%s: executed %u run-offs, %u replacements and %u "
			"general appeals; founders made %u definitions "
			"and %u appointments\n",
			name, t->run_offs, t->replacements, t->general_appeals,
			t->founder_definitions, t->founder_appointments);
}

static void test_a_reloaded_ledger_agrees(void **state)
{
	const uint64_t runs = setting("WALK_RUNS", 1);
	const char *trace = getenv("WALK_TRACE");
	struct walk_options options = {
		.seed = setting("BCAI_SEED", COVERAGE_SEEDS_MAX),
		.protocol_max = (uint32_t)setting("WALK_PROTOCOL_MAX",
						  PROTOCOL_VERSION),
		.token = setting("WALK_TOKEN", 0) != 0,
		.trace = trace ? fopen(trace, "wb") : NULL,
	};
	struct walk_totals totals = {0};

	(void)state;
	assert_true(!trace || options.trace);
	assert_in_range(options.protocol_max, WALK_PROTOCOL_MIN,
			PROTOCOL_VERSION);
	for (uint64_t i = 0; i < runs; i++, options.seed++) {
		/* An assertion in the ledger does not print the seed. */
		print_message("BCAI_SEED=%" PRIu64 "\n", options.seed);
		walk_run(&totals, &options);
	}
	if (options.trace)
		assert_int_equal(fclose(options.trace), 0);
	print_totals("all presets", &totals);
	assert_true(totals.successes > totals.transactions / 2);
}

/* Shortlists are too rare to require under each preset. Only a genesis with the
 * highest version permits the hidden votes that they need. */
static void require_shortlist(struct walk_totals *t)
{
	for (uint64_t i = 0;
	     t->shortlisted_votes == 0 || t->shortlist_endorsements == 0; i++) {
		const struct walk_options options = {
			(i / PRESET_COUNT + 2) * COMBINATIONS - 1 -
				i % PRESET_COUNT,
			PROTOCOL_VERSION};

		if (i == COVERAGE_SEEDS_MAX)
			fail_msg("no walk reached a shortlist");
		walk_run(t, &options);
	}
}

/* The number of seeds adapts, because any new rule changes every history. */
static void test_every_kind_takes_effect_under_every_preset(void **state)
{
	struct walk_totals shortlists = {0};

	(void)state;
	for (enum preset preset = 0; preset < PRESET_COUNT; preset++) {
		struct walk_kinds forbidden = forbidden_by(preset);
		struct walk_options options = {preset, PROTOCOL_VERSION};
		struct walk_totals t = {0};

		forbidden.payloads |= POWER_PAYLOADS;
		while (options.seed < COMBINATIONS || missing(&t, &forbidden)) {
			if (options.seed >= COVERAGE_SEEDS_MAX)
				fail_msg("preset %s: no walk reached \"%s\"",
					 preset_name(preset),
					 missing(&t, &forbidden));
			assert_int_equal(walk_preset(options.seed), preset);
			walk_run(&t, &options);
			options.seed += PRESET_COUNT;
		}
		print_totals(preset_name(preset), &t);
		assert_int_equal(t.effective.payloads & forbidden.payloads, 0);
		assert_int_equal(t.effective.actions & forbidden.actions, 0);
		shortlists.shortlisted_votes += t.shortlisted_votes;
		shortlists.shortlist_endorsements += t.shortlist_endorsements;
	}
	require_shortlist(&shortlists);
}

/* The n-th seed that founds this preset with the highest version. */
static void walk_newest(struct walk_totals *t, enum preset preset, uint64_t n)
{
	const struct walk_options options = {(n + 1) * COMBINATIONS -
						     PRESET_COUNT + preset,
					     PROTOCOL_VERSION};

	assert_true(n < COVERAGE_SEEDS_MAX);
	walk_run(t, &options);
}

static bool covers_protection(const struct walk_totals *t)
{
	return t->founding_votes && t->reduced_bases && t->short_votes &&
	       t->second_calls && t->run_offs && t->replacements &&
	       t->general_appeals && t->founder_definitions &&
	       t->founder_appointments && t->closed_items && t->amendments &&
	       t->repeated_items && t->all_seat_elections &&
	       t->list_elections && t->pending_ballots && t->ended_access &&
	       (t->effective.register_acts & WALK_BIT(REGISTER_LINK)) &&
	       t->final_results && t->cancelled_results &&
	       (t->effective.actions & WALK_BIT(ACTION_APPEAL_RESULT)) &&
	       t->meeting_events ==
		       WALK_BIT(MEETING_EVENT_ITEM_WITHDRAWN + 1) - 2;
}

/* The walk recounts the roll of every open vote after each block. */
static void test_protection_is_founded_and_enabled(void **state)
{
	struct walk_totals t = {0};

	(void)state;
	for (uint64_t n = 0; t.protections == 0 || t.authority_votes == 0; n++)
		walk_newest(&t, PRESET_MEMBERS, n);
	for (uint64_t n = 0; !covers_protection(&t); n++)
		walk_newest(&t, PRESET_ASSOCIATION, n);
	print_totals("protection", &t);
}

/* The walk compares every tally with the token after each block. */
static void test_no_token_counts_twice(void **state)
{
	const uint64_t needed = POWER_PAYLOADS | WALK_BIT(PAYLOAD_VOTE) |
				WALK_BIT(PAYLOAD_COUNCIL_ACT) |
				WALK_BIT(PAYLOAD_OFFICE);
	const uint64_t refused =
		WALK_BIT(PAYLOAD_TRANSFER) | WALK_BIT(PAYLOAD_WITHDRAW) |
		WALK_BIT(PAYLOAD_DELEGATE) | WALK_BIT(PAYLOAD_REGISTER_ACT);
	struct walk_options options = {0, PROTOCOL_VERSION, .token = true};
	struct walk_totals t = {0};

	(void)state;
	for (;
	     options.seed < TOKEN_SEEDS ||
	     (t.effective.payloads & needed) != needed || t.decryptions == 0 ||
	     t.validator_changes == 0 || t.lost_with_reading == 0 ||
	     !(t.effective.actions & WALK_BIT(ACTION_ELECTION));
	     options.seed++) {
		assert_true(options.seed < COVERAGE_SEEDS_MAX);
		walk_run(&t, &options);
	}
	print_totals("token power", &t);
	assert_int_equal(t.effective.payloads & refused, 0);
	assert_int_equal(t.effective.actions & (WALK_BIT(ACTION_REPUTATION) |
						WALK_BIT(ACTION_REGISTRARS)),
			 0);
}

static void test_few_transactions_change_a_live_network_safely(void **state)
{
	struct walk_options options = {0, PROTOCOL_VERSION, .live_nodes = true};
	struct walk_totals totals = {0};

	(void)state;
	for (; options.seed < LIVE_SEEDS; options.seed++)
		walk_run(&totals, &options);
	print_totals("live nodes", &totals);
	assert_true(totals.executions >= 4 * LIVE_SEEDS);
	assert_true(totals.validator_changes >= LIVE_SEEDS / 3);
	assert_true(totals.timing_changes >= LIVE_SEEDS / 3);
	assert_true(totals.upgrades >= LIVE_SEEDS / 3);
}

static void test_a_live_network_holds_a_meeting(void **state)
{
	struct walk_totals t = {0};

	(void)state;
	for (uint64_t n = 1; t.closed_items == 0; n++) {
		const struct walk_options options = {
			n * COMBINATIONS - PRESET_COUNT + PRESET_ASSOCIATION,
			PROTOCOL_VERSION, .live_nodes = true};

		assert_true(n < COVERAGE_SEEDS_MAX);
		walk_run(&t, &options);
	}
	print_totals("live meetings", &t);
}

static void test_lost_releases_are_matched_and_unmatched(void **state)
{
	struct walk_totals t = {0};

	(void)state;
	for (uint64_t n = 1; n <= RESTORE_SEEDS || !t.matched_releases ||
			     !t.debited_releases || !t.unmatched_releases;
	     n++) {
		const struct walk_options options = {
			n * COMBINATIONS - PRESET_COUNT + PRESET_TOKENS,
			PROTOCOL_VERSION, .lost_releases = true};

		assert_true(n < COVERAGE_SEEDS_MAX);
		walk_run(&t, &options);
	}
	print_message("lost releases: %u matched, %u debited, %u unmatched\n",
		      t.matched_releases, t.debited_releases,
		      t.unmatched_releases);
}

static void test_successors_keep_their_people(void **state)
{
	struct walk_totals t = {0};

	(void)state;
	for (uint64_t seed = 0; seed < COMBINATIONS + 2; seed++)
		walk_run(&t,
			 &(struct walk_options){seed, PROTOCOL_VERSION,
						.token = seed >= COMBINATIONS,
						.successors = 2});
	print_totals("successors", &t);
	assert_true(t.inherited_acts > COMBINATIONS);
}

/* The twins then differ unless register_list_old_undone() works. */
static void test_an_old_undone_replacement_is_inferred(void **state)
{
	struct walk_options options = {PRESET_MEMBERS, WALK_PROTOCOL_MIN};
	struct walk_totals t = {0};

	(void)state;
	for (; t.inferred_replacements == 0; options.seed += PRESET_COUNT) {
		assert_true(options.seed < COVERAGE_SEEDS_MAX);
		walk_run(&t, &options);
	}
	print_message("inferred replacement: seed %" PRIu64 "\n",
		      options.seed - PRESET_COUNT);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_a_reloaded_ledger_agrees),
		cmocka_unit_test(test_protection_is_founded_and_enabled),
		cmocka_unit_test(test_a_live_network_holds_a_meeting),
		cmocka_unit_test(test_lost_releases_are_matched_and_unmatched),
		cmocka_unit_test(test_successors_keep_their_people),
		cmocka_unit_test(test_an_old_undone_replacement_is_inferred),
		cmocka_unit_test(test_no_token_counts_twice),
		cmocka_unit_test(
			test_every_kind_takes_effect_under_every_preset),
		cmocka_unit_test(
			test_few_transactions_change_a_live_network_safely),
	};

	if (crypto_init())
		return EXIT_FAILURE;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
