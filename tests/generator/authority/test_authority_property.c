/* The properties of doc/spec/least-support.md. tests/generator/README.md lists
 * the environment variables. */
#include "tests/generator/authority/sequences.h"

#include "base/protocol.h"
#include "governance/proposals/actions.h"
#include "crypto/hash.h"

#include <inttypes.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#define UNPROTECTED   (PROTOCOL_MEMBER_PROTECTION - 1)
#define WITHOUT_LIST  (PROTOCOL_LIST_VOTES - 1)
#define DEFAULT_RUNS  200U
#define DEFAULT_LIVES 4U /* enough for all sizes */
/* Far more than the search needs, so that the generator is free to change. */
#define SEARCH_RUNS_MAX	 20000U
#define SEARCH_LIVES_MAX 400U

typedef void play_fn(struct sequence *s);

static uint64_t setting(const char *name, uint64_t fallback)
{
	const char *text = getenv(name);

	return text ? strtoull(text, NULL, 10) : fallback;
}

static struct sequence run(play_fn *play, uint64_t seed, uint32_t protocol,
			   bool is_traced)
{
	struct sequence s = {seed, protocol, is_traced};

	play(&s);
	return s;
}

static uint64_t share_of_runs(uint64_t share)
{
	return (setting("AUTHORITY_RUNS", DEFAULT_RUNS) + share - 1) / share;
}

static uint32_t chosen_protocol(void)
{
	return (uint32_t)setting("AUTHORITY_PROTOCOL", PROTOCOL_VERSION);
}

/* Play the sequences, and trace the first that fails. Returns their episodes.
 */
static unsigned require_under(play_fn *play, uint64_t runs, uint32_t protocol)
{
	const uint64_t first = setting("BCAI_SEED", 1);
	const bool traces_all = setting("AUTHORITY_TRACE", 0);
	uint64_t failures = 0;
	unsigned episodes = 0;

	for (uint64_t seed = first; seed - first < runs; seed++) {
		const struct sequence s = run(play, seed, protocol, traces_all);

		episodes |= s.episodes;
		if (!s.violation[0])
			continue;
		if (failures++ == 0 && !traces_all)
			run(play, seed, protocol, true);
		print_message("BCAI_SEED=%" PRIu64 ": %s\n", seed, s.violation);
	}
	print_message("%" PRIu64 " of %" PRIu64 " sequences failed\n", failures,
		      runs);
	assert_int_equal(failures, 0);
	return episodes;
}

static void require(play_fn *play, uint64_t share)
{
	require_under(play, share_of_runs(share), chosen_protocol());
}

static void search(play_fn *play, uint32_t protocol, unsigned missing)
{
	const uint64_t first = setting("BCAI_SEED", 1);

	for (uint64_t seed = first; missing; seed++) {
		/* No takeover needs these costly seeds. */
		if (seed % SEED_OF_FLOODS == 0 ||
		    seed % SEED_OF_HIDDEN_VOTES == 0)
			continue;

		const unsigned found =
			missing & run(play, seed, protocol, false).takeovers;

		if (found)
			print_message("takeover %u with seed %" PRIu64 "\n",
				      found, seed);
		missing &= ~found;
		assert_true(seed - first < SEARCH_RUNS_MAX);
	}
}

static void test_the_search_finds_the_takeovers_of_version_10(void **state)
{
	(void)state;
	search(play_minority, UNPROTECTED,
	       TAKEOVER_BY_TIMING | TAKEOVER_BY_NEW_ACCOUNTS |
		       TAKEOVER_BY_SHORT_VOTE);
	search(play_weighted, UNPROTECTED, TAKEOVER_BY_WEAKER_TYPE);
}

static void test_the_search_finds_the_resolutions_of_version_11(void **state)
{
	(void)state;
	search(play_minority, WITHOUT_LIST,
	       TAKEOVER_BY_FORGED_RESOLUTION | TAKEOVER_BY_SHORT_RESOLUTION);
}

static void test_version_11_turns_honest_members_away(void **state)
{
	unsigned missing = HINDRANCES_ALL;

	(void)state;
	for (uint64_t seed = 1; missing || seed <= DEFAULT_LIVES; seed++) {
		const struct sequence s =
			run(play_assembly, seed, WITHOUT_LIST, false);

		assert_string_not_equal(s.violation, "");
		missing &= ~s.hindrances;
		assert_true(seed < SEARCH_RUNS_MAX);
	}
}

/* Odd seeds have 12 members, so further lives are cheap. */
static void test_every_listed_member_votes_at_the_meetings(void **state)
{
	const uint64_t lives = setting("AUTHORITY_LIVES", DEFAULT_LIVES);
	unsigned missing = EPISODES_ALL & ~require_under(play_assembly, lives,
							 chosen_protocol());

	(void)state;
	for (uint64_t seed = 1; missing && seed < SEARCH_LIVES_MAX; seed += 2)
		missing &= ~run(play_assembly, seed, PROTOCOL_VERSION, false)
				    .episodes;
	assert_int_equal(missing, 0);
}

#define BIT(kind) (UINT64_C(1) << (kind))
/* Kinds that need weighted votes or a validator's key. */
#define FOREIGN_PAYLOADS                                                       \
	(BIT(PAYLOAD_TRANSFER) | BIT(PAYLOAD_WITHDRAW) | BIT(PAYLOAD_LEAVE) |  \
	 BIT(PAYLOAD_REPLACE))
#define SITUATIONS_OF_FLOODS                                                   \
	(SITUATION_FULL_NETWORK | SITUATION_QUEUE_OF_APPEALS)
#define FOREIGN_ACTIONS BIT(ACTION_REPUTATION)

static void test_the_group_plays_every_kind_and_floods(void **state)
{
#define KIND(symbol, number, name, since, automatic)                           \
	| ((automatic) ? 0 : BIT(number))
	uint64_t payloads = (0 PAYLOAD_KINDS(KIND)) & ~FOREIGN_PAYLOADS;
#undef KIND
	uint64_t actions = (BIT(ACTION_KINDS + 1) - 2) & ~FOREIGN_ACTIONS;
	unsigned situations = SITUATIONS_ALL;
	uint64_t seed = 0;

	(void)state;
	while ((payloads || actions || situations) && seed < SEARCH_RUNS_MAX) {
		uint64_t factor =
			situations & SITUATIONS_OF_FLOODS ? SEED_OF_FLOODS : 1;

		if (situations == SITUATION_HIDDEN_ELECTION)
			factor = SEED_OF_HIDDEN_VOTES;

		const struct sequence s = run(play_minority, ++seed * factor,
					      PROTOCOL_VERSION, false);

		payloads &= ~s.payloads;
		actions &= ~s.actions;
		situations &= ~s.situations;
	}
	print_message("%" PRIu64 " sequences\n", seed);
	assert_int_equal(payloads, 0);
	assert_int_equal(actions, 0);
	assert_int_equal(situations, 0);
}

static void test_a_minority_gains_no_authority(void **state)
{
	(void)state;
	require(play_minority, 1);
}

static void test_version_11_still_protects_authority(void **state)
{
	(void)state;
	require_under(play_minority, share_of_runs(4), WITHOUT_LIST);
}

static void test_weighted_votes_need_the_support_of_their_effect(void **state)
{
	(void)state;
	require(play_weighted, 2);
}

static void test_one_founder_wins_nothing(void **state)
{
	(void)state;
	search(play_founders_with_ledger_defaults, PROTOCOL_VERSION,
	       TAKEOVER_BY_FOUNDER | TAKEOVER_BY_REGISTRAR);
	require(play_founders, 2);
}

static void test_three_members_can_elect_registrars(void **state)
{
	(void)state;
	require(play_three_members, 10);
}

static void test_an_honest_club_meets_no_dead_end(void **state)
{
	(void)state;
	require(play_honest_club, 10);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			test_the_search_finds_the_takeovers_of_version_10),
		cmocka_unit_test(
			test_the_search_finds_the_resolutions_of_version_11),
		cmocka_unit_test(test_version_11_turns_honest_members_away),
		cmocka_unit_test(
			test_every_listed_member_votes_at_the_meetings),
		cmocka_unit_test(test_the_group_plays_every_kind_and_floods),
		cmocka_unit_test(test_a_minority_gains_no_authority),
		cmocka_unit_test(test_version_11_still_protects_authority),
		cmocka_unit_test(
			test_weighted_votes_need_the_support_of_their_effect),
		cmocka_unit_test(test_one_founder_wins_nothing),
		cmocka_unit_test(test_three_members_can_elect_registrars),
		cmocka_unit_test(test_an_honest_club_meets_no_dead_end),
	};

	if (crypto_init())
		return EXIT_FAILURE;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
