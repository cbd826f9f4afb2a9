/* Tests of address discovery. A node that listens on all addresses learns from
 * its peers where they see it and advertises that address; a peer that lies
 * gains little. The tests use "advertise 0.0.0.0:PORT" to give a port without a
 * host, so that no test accepts connections from other machines. */
#include "tests/unit/support/net_fixture.h"

#include "base/arena.h"
#include "base/clock.h"
#include "base/log.h"
#include "net/internal.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define PATIENCE_MS 10000u

static int setup(void **state)
{
	struct bench *b = mem_alloc(sizeof(*b));

	bench_init(b, 4);
	*state = b;
	return 0;
}

static int teardown(void **state)
{
	struct bench *b = *state;

	bench_fini(b);
	free(b);
	return 0;
}

/* Host `index` knows only host 0, and only the port of its own address. */
static void start_everywhere(struct bench *b, size_t index, size_t validators)
{
	struct net_config c = bench_config(b, index);
	char listen[NET_ADDRESS_BYTES], advertise[NET_ADDRESS_BYTES + 8];
	const char *bootstrap[1] = {index > 0 ? host_address(b, 0) : NULL};

	host_start(b, index, &c); /* Started once to obtain a free port. */
	memcpy(listen, b->hosts[index].listen, sizeof(listen));
	host_stop(&b->hosts[index]);
	snprintf(advertise, sizeof(advertise), "0.0.0.0%s",
		 strrchr(listen, ':'));
	c.listen = listen;
	c.advertise = advertise;
	c.bootstrap = bootstrap;
	c.bootstrap_count = index > 0;
	c.validator_count = validators;
	host_start(b, index, &c);
}

static void validators_on_wildcard_addresses_find_each_other(void **state)
{
	struct bench *b = *state;

	for (size_t i = 0; i < 4; i++)
		start_everywhere(b, i, 4);
	for (size_t i = 1; i < 4; i++)
		assert_true(bench_connect(b, i, i % 3 + 1, PATIENCE_MS));
	/* So the host that all others dialled first can stop. */
	host_stop(&b->hosts[0]);
	bench_sleep(b, 500);
	for (size_t i = 1; i < 4; i++)
		assert_true(bench_connect(b, i, i % 3 + 1, 0));
}

static void tell(struct bench *b, size_t index, const char *number)
{
	struct net *n = b->hosts[0].net;
	struct peer *p = peer_get(n, &b->keys[index]);

	p->up = true; /* Sufficient for this test. */
	seen_told(n, p,
		  (struct bytes){(const uint8_t *)number, strlen(number)});
}

static void the_address_that_most_validators_see_is_used(void **state)
{
	static const struct {
		const char *name;
		size_t validators;
		const char *told[3];
		const char *chosen;
	} CASES[] = {
		{"two of three",
		 4,
		 {"192.0.2.6", "192.0.2.5", "192.0.2.5"},
		 "192.0.2.5"},
		{"the same in another order",
		 4,
		 {"192.0.2.5", "192.0.2.5", "192.0.2.6"},
		 "192.0.2.5"},
		{"a validator before strangers",
		 2,
		 {"192.0.2.6", "192.0.2.5", "192.0.2.5"},
		 "192.0.2.6"},
		{"strangers when no validator says anything",
		 2,
		 {"", "192.0.2.6", "192.0.2.6"},
		 "192.0.2.6"},
		{"what means something on other machines",
		 4,
		 {"127.0.0.1", "127.0.0.1", "192.0.2.5"},
		 "192.0.2.5"},
		{"v4 written as v6", 4, {"::ffff:192.0.2.5"}, "192.0.2.5"},
		{"nothing", 4, {"", "example.org", "0.0.0.0"}, ""},
	};
	struct bench *b = *state;

	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		start_everywhere(b, 0, CASES[i].validators);
		b->hosts[0].net->seen.learns = false; /* So it dials nobody. */
		for (size_t k = 0; k < 3; k++)
			tell(b, k + 1,
			     CASES[i].told[k] ? CASES[i].told[k] : "");
		if (strcmp(seen_choose(b->hosts[0].net), CASES[i].chosen) != 0)
			fail_msg("%s: %s", CASES[i].name,
				 seen_choose(b->hosts[0].net));
		host_stop(&b->hosts[0]);
	}
}

static bool is_tried(struct bench *b, void *context)
{
	(void)context;
	return b->hosts[0].net->seen.done;
}

/* Each report names a different loopback address on which nothing listens. */
static void false_addresses_are_rarely_dialled_never_advertised(void **state)
{
	struct bench *b = *state;
	struct net *n;
	unsigned tries = 0;

	start_everywhere(b, 0, 1);
	n = b->hosts[0].net;
	for (unsigned i = 0; i < 20; i++) {
		char number[ADDRESS_NUMBER_BYTES];

		snprintf(number, sizeof(number), "127.0.0.%u", i + 2);
		tell(b, 1, number);
		seen_look(n);
		if (strcmp(n->seen.trying, number) != 0)
			continue;
		tries++;
		assert_true(bench_run(b, is_tried, NULL, PATIENCE_MS));
		assert_string_equal(n->own.host, "");
		seen_close(n);
	}
	assert_int_equal(tries, 4);
}

static bool is_told(struct bench *b, void *context)
{
	return strcmp(b->hosts[0].net->own.host, context) == 0;
}

static void a_verified_address_wins_over_the_majority(void **state)
{
	struct bench *b = *state;
	char here[] = "127.0.0.1";

	start_everywhere(b, 0, 4);
	tell(b, 1, "127.0.0.2"); /* Nothing listens on this address. */
	tell(b, 2, "127.0.0.2");
	tell(b, 3, here);
	assert_true(bench_run(b, is_told, here, PATIENCE_MS));
}

static void an_unreachable_validator_warns_about_its_address(void **state)
{
	struct bench *b = *state;
	FILE *log = tmpfile();
	char line[512];
	unsigned lines = 0;

	assert_non_null(log);
	start_everywhere(b, 0, 4);
	tell(b, 1, ""); /* The peer reports no address. */
	log_set_fd(fileno(log));
	for (uint64_t s = 0; s < 3000; s++)
		seen_tick(b->hosts[0].net, clock_mono_ms() + s * 1000);
	log_set_fd(STDERR_FILENO);
	rewind(log);
	while (fgets(line, sizeof(line), log))
		lines += strstr(line, "set advertise") != NULL;
	assert_int_equal(lines, 1);
	fclose(log);
}

#define SEEN_TEST(name) cmocka_unit_test_setup_teardown(name, setup, teardown)

TEST_SUITE(test_net_seen)
{
	const struct CMUnitTest tests[] = {
		SEEN_TEST(validators_on_wildcard_addresses_find_each_other),
		SEEN_TEST(the_address_that_most_validators_see_is_used),
		SEEN_TEST(false_addresses_are_rarely_dialled_never_advertised),
		SEEN_TEST(a_verified_address_wins_over_the_majority),
		SEEN_TEST(an_unreachable_validator_warns_about_its_address),
	};

	if (crypto_init() != ERR_OK)
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
