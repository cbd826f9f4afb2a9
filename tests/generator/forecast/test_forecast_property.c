/* The properties of confirmations and forecasts. tests/generator/README.md
 * lists the environment variables. */
#include "tests/generator/forecast/promises.h"

#include "base/protocol.h"

#include <inttypes.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>

/* Enough to reach every case from seed 1, and from any seed. */
#define DEFAULT_RUNS 1500U
#define AMPLE_RUNS   20000U

static uint64_t setting(const char *name, uint64_t fallback)
{
	const char *text = getenv(name);

	return text ? strtoull(text, NULL, 10) : fallback;
}

/* Play the sequences, and trace the first that fails. */
static void require(void (*play)(struct sequence *s), unsigned cases)
{
	const uint64_t first = setting("BCAI_SEED", 1);
	const uint64_t runs = setting("FORECAST_RUNS", DEFAULT_RUNS);
	uint64_t failures = 0;
	unsigned reached = 0;

	for (uint64_t seed = first; seed - first < runs; seed++) {
		struct sequence s = {seed, PROTOCOL_VERSION};

		play(&s);
		reached |= s.situations;
		if (!s.violation[0])
			continue;
		if (failures++ == 0)
			play(&(struct sequence){seed, PROTOCOL_VERSION, true});
		print_message("BCAI_SEED=%" PRIu64 ": %s\n", seed, s.violation);
	}
	print_message("%" PRIu64 " of %" PRIu64 " sequences failed\n", failures,
		      runs);
	assert_int_equal(failures, 0);
	if (runs >= (first == 1 ? DEFAULT_RUNS : AMPLE_RUNS))
		assert_int_equal(cases & ~reached, 0);
}

static void a_confirmation_lists_every_item_that_opens(void **state)
{
	(void)state;
	require(play_confirmation, CASES_OF_CONFIRMATIONS);
}

static void a_forecast_comes_true(void **state)
{
	(void)state;
	require(play_forecast, CASES_OF_FORECASTS);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_confirmation_lists_every_item_that_opens),
		cmocka_unit_test(a_forecast_comes_true),
	};

	if (crypto_init())
		return EXIT_FAILURE;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
