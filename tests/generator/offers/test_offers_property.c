/* The property of the steps and proxies that clients show to a member.
 * tests/generator/README.md lists the environment variables. */
#include "tests/generator/offers/offers.h"

#include "base/protocol.h"

#include <inttypes.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>

/* Enough to reach every case from seed 1. */
#define DEFAULT_RUNS 300U

static uint64_t setting(const char *name, uint64_t fallback)
{
	const char *text = getenv(name);

	return text ? strtoull(text, NULL, 10) : fallback;
}

static void offers_are_admitted_and_proxies_are_counted(void **state)
{
	const uint64_t first = setting("BCAI_SEED", 1);
	const uint64_t runs = setting("OFFERS_RUNS", DEFAULT_RUNS);
	uint64_t failures = 0;
	unsigned cases = 0;
	unsigned remedies = 0;

	(void)state;
	for (uint64_t seed = first; seed - first < runs; seed++) {
		struct sequence s = {seed, PROTOCOL_VERSION};

		play_offers(&s);
		cases |= s.situations;
		remedies |= s.episodes;
		if (!s.violation[0])
			continue;
		if (failures++ == 0)
			play_offers(&(struct sequence){seed, PROTOCOL_VERSION,
						       true});
		print_message("BCAI_SEED=%" PRIu64 ": %s\n", seed, s.violation);
	}
	assert_int_equal(failures, 0);
	if (first > 1 || runs < DEFAULT_RUNS)
		return;
	assert_int_equal(CASES_OF_OFFERS & ~cases, 0);
	assert_int_equal(REMEDIES_ALL & ~remedies, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(offers_are_admitted_and_proxies_are_counted),
	};

	if (crypto_init())
		return EXIT_FAILURE;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
