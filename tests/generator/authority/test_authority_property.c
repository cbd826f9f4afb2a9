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

#define UNPROTECTED  (PROTOCOL_MEMBER_PROTECTION - 1)
#define DEFAULT_RUNS 200U
/* Far more than the search needs, so that the generator is free to change. */
#define SEARCH_RUNS_MAX 20000U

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

static void search(play_fn *play, unsigned missing)
{
	const uint64_t first = setting("BCAI_SEED", 1);

	for (uint64_t seed = first; missing; seed++) {
		const unsigned found =
			missing & run(play, seed, UNPROTECTED, false).takeovers;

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
	search(play_minority, TAKEOVER_BY_TIMING | TAKEOVER_BY_NEW_ACCOUNTS |
				      TAKEOVER_BY_SHORT_VOTE);
	search(play_weighted, TAKEOVER_BY_WEAKER_TYPE);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			test_the_search_finds_the_takeovers_of_version_10),
	};

	if (crypto_init())
		return EXIT_FAILURE;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
