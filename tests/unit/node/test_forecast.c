/* Tests of the disk forecast: growth, the time until the disk is full, and the
 * retention clock of `keep`. Expected values are computed independently of the
 * product. */
#include "node/pruning/forecast.h"

#include "governance/params.h"

#include <setjmp.h>
#include <stdarg.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

static void the_retention_clock_does_not_jump(void **state)
{
	(void)state;
	assert_int_equal(forecast_clock(1000, 1100, 100), 1100);
	assert_int_equal(forecast_clock(1000, 365 * MS_DAY, 100), 2000);
	assert_int_equal(forecast_clock(1000, 5, 100), 1000);
}

/* In two days history has grown by 180 bytes to span 3 days; 1,000 are free. */
static void history_grows_until_it_levels_off(void **state)
{
	static const struct {
		uint64_t lasting, keep_days, per_day, full_in_ms;
	} CASES[] = {
		{70, 0, 100, 10 * MS_DAY},   {70, 23, 100, 10 * MS_DAY},
		{70, 7, 100, 64 * MS_DAY},   {70, 3, 10, 100 * MS_DAY},
		{50, 7, 90, FORECAST_NEVER}, {10, 3, 0, FORECAST_NEVER},
	};
	const struct growth g = {{{MS_DAY, 20, 50, MS_DAY}}, 1};
	struct forecast f;

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		const struct growth_sample now = {3 * MS_DAY, 200,
						  CASES[i].lasting, 3 * MS_DAY};
		const struct forecast_terms terms = {
			CASES[i].keep_days * MS_DAY, 3 * MS_DAY, 1000};

		assert_true(forecast_make(&f, &g, &now, &terms));
		assert_int_equal(f.bytes_per_day, CASES[i].per_day);
		assert_int_equal(f.full_in_ms, CASES[i].full_in_ms);
	}
}

static void history_grows_again_when_traffic_rises(void **state)
{
	const struct growth g = {
		{{0, 900, 0, 9 * MS_DAY}, {MS_DAY, 1000, 0, 10 * MS_DAY}}, 2};
	const struct forecast_terms terms = {10 * MS_DAY, 11 * MS_DAY, 2700};
	struct growth_sample now = {2 * MS_DAY, 1020, 0, 10 * MS_DAY};
	struct forecast f;

	(void)state;
	assert_true(forecast_make(&f, &g, &now, &terms));
	assert_int_equal(f.level_in_ms, 0);
	now.history = 1900;
	assert_true(forecast_make(&f, &g, &now, &terms));
	assert_int_equal(f.bytes_per_day, 900);
	assert_int_equal(f.full_in_ms, 3 * MS_DAY);
}

static void the_first_estimate_uses_the_stored_history(void **state)
{
	const struct growth g = {.count = 0};
	const struct forecast_terms terms = {0, 50 * MS_DAY, 1000};
	struct growth_sample now = {MS_DAY, 180, 500, 2 * MS_DAY};
	struct forecast f;

	(void)state;
	assert_true(forecast_make(&f, &g, &now, &terms));
	assert_int_equal(f.measured_ms, 0);
	assert_int_equal(f.full_in_ms, 10 * MS_DAY);
	now.held_ms = 0;
	assert_false(forecast_make(&f, &g, &now, &terms));
}

static void a_week_of_samples_is_kept_and_no_future_ones(void **state)
{
	struct growth g = {.count = 0}, back;
	uint8_t raw[GROWTH_BYTES + 32] = {0};
	struct writer w;

	(void)state;
	for (uint64_t ms = 0; ms < 200 * MS_HOUR; ms += MS_HOUR / 2) {
		if (growth_is_due(&g, ms))
			growth_add(&g, &(struct growth_sample){ms, 1, 2, 3});
	}
	assert_int_equal(g.samples[0].time_ms, 32 * MS_HOUR);
	writer_init(&w, raw, sizeof(raw));
	growth_write(&w, &g);
	for (size_t size = 0; size <= sizeof(raw); size++) {
		growth_read(&back, (struct bytes){raw, size});
		assert_int_equal(back.count,
				 size % 32 || size > w.size ? 0 : size / 32);
	}
	assert_memory_equal(back.samples, g.samples, sizeof(g.samples));
	assert_true(growth_is_due(&g, 33 * MS_HOUR - 1));
	growth_add(&g, &(struct growth_sample){33 * MS_HOUR - 1, 1, 2, 3});
	assert_int_equal(g.count, 2);
}

TEST_SUITE(test_forecast)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_retention_clock_does_not_jump),
		cmocka_unit_test(history_grows_until_it_levels_off),
		cmocka_unit_test(history_grows_again_when_traffic_rises),
		cmocka_unit_test(the_first_estimate_uses_the_stored_history),
		cmocka_unit_test(a_week_of_samples_is_kept_and_no_future_ones),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
