/* Tests of the limits of the relay between devices. */
#include "http/members/relay.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

static struct relay relay;

static struct relay_channel *open_at(unsigned number, uint64_t now_ms)
{
	const struct ip prefix = {{(uint8_t)(number / RELAY_PREFIX_CHANNELS)}};
	struct relay_id id = {0};

	memcpy(id.b, &number, sizeof(number));
	return relay_open(&relay, &id, prefix, now_ms);
}

static void a_full_relay_keeps_its_channels_until_they_expire(void **state)
{
	const struct relay_message message = {.size = 1};

	(void)state;
	for (unsigned i = 0; i < RELAY_CHANNELS; i++)
		relay_put(open_at(i, 0), 0, &message);
	assert_null(open_at(RELAY_CHANNELS, RELAY_LIFETIME_MS - 1));
	assert_int_equal(open_at(0, RELAY_LIFETIME_MS - 1)->count, 1);
	assert_int_equal(open_at(0, RELAY_LIFETIME_MS)->count, 0);
	assert_non_null(open_at(RELAY_CHANNELS, RELAY_LIFETIME_MS));
}

static void finished_transfers_count_towards_no_limit(void **state)
{
	const struct relay_message message = {.size = 1};
	const struct ip prefix = {{1}};
	struct relay_id id = {0};

	(void)state;
	memset(&relay, 0, sizeof(relay));
	for (unsigned i = 0; i <= RELAY_CHANNELS; i++) {
		memcpy(id.b, &i, sizeof(i));

		struct relay_channel *c = relay_open(&relay, &id, prefix, i);

		assert_non_null(c);
		for (unsigned index = 0; index < RELAY_MESSAGES; index++)
			relay_put(c, index, &message);
	}
	assert_null(relay_find(&relay, &(struct relay_id){0}, RELAY_CHANNELS));
	assert_int_equal(open_at(1, RELAY_CHANNELS)->count, RELAY_MESSAGES);
}

TEST_SUITE(test_relay)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			a_full_relay_keeps_its_channels_until_they_expire),
		cmocka_unit_test(finished_transfers_count_towards_no_limit),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
