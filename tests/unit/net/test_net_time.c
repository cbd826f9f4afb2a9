/* Tests of network behaviour that takes minutes or hours, run with an
 * accelerated clock. */
#include "tests/unit/support/net_fixture.h"

#include "base/clock.h"
#include "base/log.h"
#include "net/internal.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>
#include <cmocka.h>

/* Simulated seconds per real second. If a node's tick is delayed by 5 s or
 * more, the node excuses all silent peers, because it was suspended itself. */
#define PACE	    4u
#define PATIENCE_MS (PACE * 30000u)

static uint64_t later_ms;

static uint64_t read_us(clockid_t id)
{
	struct timespec t;

	clock_gettime(id, &t);
	return (uint64_t)t.tv_sec * 1000000 + (uint64_t)t.tv_nsec / 1000;
}

uint64_t clock_mono_us(void)
{
	return PACE * read_us(CLOCK_MONOTONIC) + later_ms * 1000;
}

uint64_t clock_mono_ms(void)
{
	return clock_mono_us() / 1000;
}

uint64_t clock_wall_ms(void)
{
	return read_us(CLOCK_REALTIME) / 1000 + later_ms;
}

static bool is_linked_twice(struct bench *b, void *context)
{
	struct net_peer_info info;

	/* A host that will hang has its own event loop. */
	ev_run(b->hosts[1].loop, EVRUN_NOWAIT);
	(void)context;
	return bench_info(b, 0, &b->keys[1], &info) && info.inbound &&
	       info.outbound && net_peer_is_up(b->hosts[0].net, &b->keys[2]);
}

static bool is_given_up(struct bench *b, void *context)
{
	(void)context;
	return !net_peer_is_up(b->hosts[0].net, &b->keys[1]);
}

static void a_peer_that_hangs_is_disconnected(void **state)
{
	struct ev_loop *loop = ev_loop_new(EVFLAG_AUTO);
	struct net_config c;
	const char *bootstrap[1];
	struct bench b;

	(void)state;
	bench_init(&b, 3);
	bench_start(&b, 0);
	bench_start(&b, 2);
	c = bench_config(&b, 1);
	bootstrap[0] = host_address(&b, 0);
	c.bootstrap = bootstrap;
	c.bootstrap_count = 1;
	c.loop = b.hosts[1].loop = loop;
	host_start(&b, 1, &c);
	assert_true(bench_run(&b, is_linked_twice, NULL, PATIENCE_MS));
	/* Its connections stay open; only its silence reveals the hang. */
	assert_true(bench_run(&b, is_given_up, NULL, PATIENCE_MS));
	assert_true(net_peer_is_up(b.hosts[0].net, &b.keys[2]));
	bench_fini(&b);
	ev_loop_destroy(loop);
}

static void faults_of_an_earlier_hour_are_forgotten(void **state)
{
	struct net_config c;
	struct bench b;

	(void)state;
	bench_init(&b, 2);
	c = bench_config(&b, 0);
	c.validator_count = 1;
	host_start(&b, 0, &c);
	bench_start(&b, 1);
	assert_true(bench_connect(&b, 0, 1, PATIENCE_MS));
	for (int i = 0; i < 5; i++) {
		net_peer_penalise(b.hosts[0].net, &b.keys[1], 60, "a slip");
		assert_true(net_peer_is_up(b.hosts[0].net, &b.keys[1]));
		later_ms += 3600001;
	}
	for (int i = 0; i < 2; i++)
		net_peer_penalise(b.hosts[0].net, &b.keys[1], 60, "a slip");
	assert_false(net_peer_is_up(b.hosts[0].net, &b.keys[1]));
	bench_fini(&b);
}

/* The number of log lines so far that contain `word`. */
static unsigned count_lines(FILE *log, const char *word)
{
	char line[1024];
	unsigned count = 0;

	rewind(log);
	while (fgets(line, sizeof(line), log))
		count += strstr(line, word) != NULL;
	return count;
}

struct expected_lines {
	FILE *log;
	const char *word;
	unsigned count;
};

static bool are_logged(struct bench *b, void *context)
{
	const struct expected_lines *e = context;

	(void)b;
	return count_lines(e->log, e->word) >= e->count;
}

static void a_persistent_error_is_logged_at_intervals(void **state)
{
	FILE *log = tmpfile();
	struct expected_lines first = {log, "is unreachable: cannot connect",
				       1};
	struct expected_lines end = {log, " connected (version", 2};
	struct net_config c;
	struct bench b;
	char listen[NET_ADDRESS_BYTES];
	unsigned lines;

	(void)state;
	assert_non_null(log);
	bench_init(&b, 2);
	bench_start(&b, 1); /* Started once to obtain a free port. */
	memcpy(listen, b.hosts[1].listen, sizeof(listen));
	host_stop(&b.hosts[1]);
	log_set_fd(fileno(log));
	c = bench_config(&b, 0);
	host_start(&b, 0, &c);
	assert_int_equal(
		net_peer_add(b.hosts[0].net, host_address(&b, 1), NULL),
		ERR_OK);
	assert_true(bench_run(&b, are_logged, &first, PATIENCE_MS));
	for (uint64_t s = 0; s < 36000; s++)
		trouble_tick(b.hosts[0].net, clock_mono_ms() + s * 1000);
	/* Six lines in about the first half hour, then one per hour. */
	lines = count_lines(log, first.word);
	assert_in_range(lines, 14, 16);
	c = bench_config(&b, 1);
	c.listen = listen;
	host_start(&b, 1, &c);
	assert_true(bench_run(&b, are_logged, &end, PATIENCE_MS));
	log_set_fd(STDERR_FILENO);
	assert_int_equal(count_lines(log, first.word), lines);
	bench_fini(&b);
	fclose(log);
}

/* Capture what host 0 logs about a peer that it knows but never connects to. */
static struct peer *log_of_two(struct bench *b, FILE *log)
{
	struct peer *other;

	bench_init(b, 2);
	bench_start(b, 0);
	log_set_fd(fileno(log));
	other = peer_find(b->hosts[0].net, &b->keys[1]);
	assert_non_null(other);
	return other;
}

/* Simulates the link events of a peer that restarts every 10 s for ten
 * hours. */
static void a_flapping_peer_is_logged_at_intervals(void **state)
{
	FILE *log = tmpfile();
	struct net *n;
	struct peer *p;
	struct bench b;
	unsigned downs;

	(void)state;
	assert_non_null(log);
	p = log_of_two(&b, log);
	n = b.hosts[0].net;
	p->up = true;
	/* The first outage is logged, and so is its end. */
	trouble_turned(n, p);
	peer_error(p, "it stopped");
	for (uint64_t s = 0; s < 36000; s++) {
		later_ms += 1000;
		if (s % 10 == 0 || s % 10 == 7) {
			p->up = !p->up;
			trouble_turned(n, p);
		}
		trouble_tick(n, clock_mono_ms());
		if (s < 10)
			assert_int_equal(
				count_lines(log, " connected (version"),
				1 + (s >= 7));
	}
	assert_int_equal(count_lines(log, " disconnected: it stopped"), 1);
	downs = count_lines(log, "has an unstable connection: disconnected ");
	assert_in_range(downs, 13, 16);
	assert_int_equal(count_lines(log, " connected (version"), 2 + downs);
	assert_int_equal(count_lines(log, "is unreachable"), 1);
	assert_int_equal(count_lines(log, "has a stable connection again"), 0);
	later_ms += 600000;
	trouble_tick(n, clock_mono_ms());
	assert_int_equal(count_lines(log, "has a stable connection again: "
					  "disconnected 3600 times in"),
			 1);
	/* The flapping has ended, so the next outage counts as a first one. */
	p->up = false;
	trouble_turned(n, p);
	assert_int_equal(count_lines(log, " disconnected: it stopped"), 2);
	log_set_fd(STDERR_FILENO);
	bench_fini(&b);
	fclose(log);
}

static void a_clean_stop_reports_no_unstable_connection(void **state)
{
	FILE *log = tmpfile();
	struct net *n;
	struct peer *p;
	struct bench b;

	(void)state;
	assert_non_null(log);
	p = log_of_two(&b, log);
	n = b.hosts[0].net;
	bench_start(&b, 1);
	assert_true(bench_connect(&b, 0, 1, PATIENCE_MS));
	/* The peer was restarted two minutes ago. */
	p->up = false;
	trouble_turned(n, p);
	p->up = true;
	trouble_turned(n, p);
	later_ms += 120000;
	host_stop(&b.hosts[0]);
	assert_int_equal(count_lines(log, "unstable"), 0);
	assert_int_equal(count_lines(log, " disconnected"), 2);
	log_set_fd(STDERR_FILENO);
	bench_fini(&b);
	fclose(log);
}

/* The peer's last disconnection had not been logged. */
static void a_peer_that_does_not_return_is_logged_as_down(void **state)
{
	FILE *log = tmpfile();
	struct net *n;
	struct peer *p;
	struct bench b;

	(void)state;
	assert_non_null(log);
	p = log_of_two(&b, log);
	n = b.hosts[0].net;
	for (int turn = 0; turn < 4; turn++) {
		p->up = !p->up;
		trouble_turned(n, p);
	}
	assert_int_equal(count_lines(log, " disconnected"), 1);
	later_ms += 61000;
	trouble_tick(n, clock_mono_ms());
	assert_int_equal(count_lines(log, " disconnected"), 2);
	log_set_fd(STDERR_FILENO);
	bench_fini(&b);
	fclose(log);
}

static void a_validator_without_an_address_is_logged(void **state)
{
	FILE *log = tmpfile();
	struct expected_lines told = {log, " is unreachable: no known address",
				      1};
	struct net_peer_info info;
	struct net_config c;
	struct bench b;

	(void)state;
	assert_non_null(log);
	log_set_fd(fileno(log));
	for (size_t validators = 1; validators <= 2; validators++) {
		/* With the first key alone host 1 is an observer. */
		size_t me = validators == 1;

		bench_init(&b, 2);
		c = bench_config(&b, me);
		c.validator_count = validators;
		host_start(&b, me, &c);
		assert_true(bench_run(&b, are_logged, &told, PATIENCE_MS));
		assert_int_equal(net_missed_peers(b.hosts[me].net, &info, 1),
				 1);
		assert_string_equal(info.last_error, "no known address");
		bench_fini(&b);
		told.count++;
	}
	log_set_fd(STDERR_FILENO);
	fclose(log);
}

static void refused_peers_do_not_flood_the_log(void **state)
{
	FILE *log = tmpfile();
	struct public_key key = {{0}};
	struct bench b;

	(void)state;
	assert_non_null(log);
	bench_init(&b, 1);
	bench_start(&b, 0);
	log_set_fd(fileno(log));
	for (int i = 0; i < 100; i++)
		trouble_denied(b.hosts[0].net, &key, "of another network");
	assert_int_equal(count_lines(log, "of another network"), 1);
	later_ms += 3600001;
	trouble_denied(b.hosts[0].net, &key, "of another network");
	assert_int_equal(count_lines(log, "of another network"), 2);
	for (int i = 0; i < 1000; i++) {
		memcpy(key.b, &i, sizeof(i));
		trouble_denied(b.hosts[0].net, &key, "with a new key");
	}
	log_set_fd(STDERR_FILENO);
	assert_in_range(count_lines(log, "with a new key"), 10, 30);
	bench_fini(&b);
	fclose(log);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_peer_that_hangs_is_disconnected),
		cmocka_unit_test(a_persistent_error_is_logged_at_intervals),
		cmocka_unit_test(a_flapping_peer_is_logged_at_intervals),
		cmocka_unit_test(a_clean_stop_reports_no_unstable_connection),
		cmocka_unit_test(a_peer_that_does_not_return_is_logged_as_down),
		cmocka_unit_test(a_validator_without_an_address_is_logged),
		cmocka_unit_test(refused_peers_do_not_flood_the_log),
		cmocka_unit_test(faults_of_an_earlier_hour_are_forgotten),
	};

	if (crypto_init() != ERR_OK)
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
