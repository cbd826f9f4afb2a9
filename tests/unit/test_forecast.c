/* Growth, when a disk is full, and the clock of `keep`; figures by hand. */
#include "node/keep/forecast.h"

#include "governance/params.h"

#include <setjmp.h>
#include <stdarg.h>
#include <cmocka.h>

static void the_clock_does_not_jump(void **state)
{
	(void)state;
	assert_int_equal(forecast_clock(1000, 1100, 100), 1100);
	assert_int_equal(forecast_clock(1000, 365 * MS_DAY, 100), 2000);
	assert_int_equal(forecast_clock(1000, 5, 100), 1000);
}

/* In two days history has grown by 180 bytes; 1,000 are free. */
static void history_grows_until_it_levels_off(void **state)
{
	static const struct {
		uint64_t lasting, level_in_ms, per_day, full_in_ms;
	} CASES[] = {
		{70, FORECAST_NEVER, 100, 10 * MS_DAY},
		{70, 20 * MS_DAY, 100, 10 * MS_DAY},
		{70, 4 * MS_DAY, 100, 64 * MS_DAY},
		{70, 0, 10, 100 * MS_DAY},
		{50, 4 * MS_DAY, 90, FORECAST_NEVER},
		{10, 0, 0, FORECAST_NEVER},
	};
	const struct growth g = {{{MS_DAY, 20, 50}}, 1};
	struct forecast f;

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		const struct growth_sample now = {3 * MS_DAY, 200,
						  CASES[i].lasting};

		assert_true(forecast_make(&f, &g, &now, CASES[i].level_in_ms,
					  1000));
		assert_int_equal(f.bytes_per_day, CASES[i].per_day);
		assert_int_equal(f.full_in_ms, CASES[i].full_in_ms);
	}
	assert_false(forecast_make(&f, &g, &g.samples[0], 0, 1000));
}

static void a_week_is_kept_and_nothing_of_the_future(void **state)
{
	struct growth g = {.count = 0}, back;
	uint8_t raw[GROWTH_BYTES + 24] = {0};
	struct writer w;

	(void)state;
	for (uint64_t ms = 0; ms < 200 * MS_HOUR; ms += MS_HOUR / 2) {
		if (growth_is_due(&g, ms))
			growth_add(&g, &(struct growth_sample){ms, 1, 2});
	}
	assert_int_equal(g.samples[0].time_ms, 32 * MS_HOUR);
	writer_init(&w, raw, sizeof(raw));
	growth_write(&w, &g);
	for (size_t size = 0; size <= sizeof(raw); size++) {
		growth_read(&back, (struct bytes){raw, size});
		assert_int_equal(back.count,
				 size % 24 || size > w.size ? 0 : size / 24);
	}
	assert_memory_equal(back.samples, g.samples, sizeof(g.samples));
	assert_true(growth_is_due(&g, 33 * MS_HOUR - 1));
	growth_add(&g, &(struct growth_sample){33 * MS_HOUR - 1, 1, 2});
	assert_int_equal(g.count, 2);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_clock_does_not_jump),
		cmocka_unit_test(history_grows_until_it_levels_off),
		cmocka_unit_test(a_week_is_kept_and_nothing_of_the_future),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
