/* The send window, against a model of a link with a rate and a round trip. */
#include "net/send_window.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define MESSAGE_BYTES 4096U
#define TRIP_MS_MAX   512U

struct model {
	struct send_window window;
	uint64_t now_ms, trip_ms, carried;
	uint64_t history[TRIP_MS_MAX]; /* of `carried`, by time */
};

/* Keep the window full, and return the bytes that the link has carried. */
static uint64_t run(struct model *m, uint64_t bytes_per_ms, uint64_t span_ms)
{
	const uint64_t before = m->carried;

	for (uint64_t i = 0; i < span_ms; i++) {
		while (!send_window_is_full(&m->window))
			m->window.sent += MESSAGE_BYTES;
		m->carried += bytes_per_ms;
		if (m->carried > m->window.sent)
			m->carried = m->window.sent;
		m->history[(m->now_ms + m->trip_ms) % TRIP_MS_MAX] = m->carried;
		send_window_update(&m->window,
				   m->history[m->now_ms % TRIP_MS_MAX],
				   m->trip_ms, m->now_ms);
		m->now_ms++;
	}
	return m->carried - before;
}

static void a_link_is_used_fully_with_a_short_queue(void **state)
{
	static const uint64_t RATES[] = {32, 125, 1250, 4000};
	static const uint64_t TRIPS_MS[] = {1, 50, 300};

	(void)state;
	for (size_t i = 0; i < 12; i++) {
		struct model m = {.trip_ms = TRIPS_MS[i % 3]};
		const uint64_t rate = RATES[i / 3];

		send_window_init(&m.window, 0, 0);
		run(&m, rate, 4000);
		assert_int_equal(run(&m, rate, 5000), rate * 5000);
		assert_in_range((m.window.sent - m.carried) / rate, 0,
				500 + m.trip_ms);
	}
}

static void the_window_follows_a_link_that_slows_down(void **state)
{
	struct model m = {.trip_ms = 20};

	(void)state;
	send_window_init(&m.window, 0, 0);
	run(&m, 10000, 2000);
	assert_int_equal(m.window.size, SEND_WINDOW_MAX_BYTES);
	run(&m, 10, 3000);
	assert_in_range(m.window.size, SEND_WINDOW_MIN_BYTES,
			SEND_WINDOW_MIN_BYTES + 100);
}

static void an_unused_link_returns_to_the_first_window(void **state)
{
	struct model m = {.trip_ms = 20};

	(void)state;
	send_window_init(&m.window, 0, 0);
	run(&m, 10000, 2000);
	send_window_update(&m.window, m.window.sent, 20, m.now_ms + 60000);
	assert_in_range(m.window.size, SEND_WINDOW_FIRST_BYTES,
			2 * SEND_WINDOW_FIRST_BYTES);
	assert_int_equal(send_window_used(&m.window), 0);
}

TEST_SUITE(test_send_window)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_link_is_used_fully_with_a_short_queue),
		cmocka_unit_test(the_window_follows_a_link_that_slows_down),
		cmocka_unit_test(an_unused_link_returns_to_the_first_window),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
