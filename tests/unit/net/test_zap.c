/* Tests of connection authorisation (ZAP), queried as libzmq does in each
 * handshake. */
#include "net/zap.h"

#include "base/clock.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdio.h>
#include <string.h>
#include <zmq.h>
#include <cmocka.h>

/* A frozen clock that replaces the system clocks. */
static atomic_uint_fast64_t now_ms = 1000000;

uint64_t clock_mono_ms(void)
{
	return now_ms;
}

uint64_t clock_mono_us(void)
{
	return now_ms * 1000;
}

uint64_t clock_wall_ms(void)
{
	return now_ms;
}

struct gate {
	void *context, *socket;
	struct zap *zap;
	const char *source;
};

static struct gate open_gate(uint32_t strangers_per_s)
{
	struct gate g = {.context = zmq_ctx_new(), .source = "127.0.0.1"};

	assert_int_equal(zap_start(&g.zap, g.context, true, strangers_per_s),
			 ERR_OK);
	g.socket = zmq_socket(g.context, ZMQ_REQ);
	assert_int_equal(zmq_connect(g.socket, "inproc://zeromq.zap.01"), 0);
	return g;
}

static void close_gate(struct gate *g)
{
	zmq_close(g->socket);
	zmq_ctx_shutdown(g->context);
	zap_stop(&g->zap);
	zmq_ctx_term(g->context);
}

/* The status for a key: 200, 300 or 400. */
static int knock(const struct gate *g, const uint8_t key[CURVE_KEY_BYTES])
{
	const char *const words[] = {"1.0",	"1", ZAP_DOMAIN,
				     g->source, "",  "CURVE"};
	char frame[128];
	int status = 0, more = 1;
	size_t size = sizeof(more);

	for (size_t i = 0; i < sizeof(words) / sizeof(words[0]); i++)
		assert_true(zmq_send(g->socket, words[i], strlen(words[i]),
				     ZMQ_SNDMORE) >= 0);
	assert_true(zmq_send(g->socket, key, CURVE_KEY_BYTES, 0) >= 0);
	for (int i = 0; more; i++) {
		int n = zmq_recv(g->socket, frame, sizeof(frame), 0);

		assert_true(n >= 0);
		if (i == 2 && n == 3)
			status = (frame[0] - '0') * 100;
		assert_int_equal(
			zmq_getsockopt(g->socket, ZMQ_RCVMORE, &more, &size),
			0);
	}
	return status;
}

static int count_admitted(const struct gate *g, int strangers)
{
	static uint8_t key[CURVE_KEY_BYTES];
	int admitted = 0;

	for (int i = 0; i < strangers; i++) {
		key[0]++;
		admitted += knock(g, key) == 200;
	}
	return admitted;
}

static void unknown_peers_are_rate_limited_even_after_idling(void **state)
{
	struct gate g = open_gate(5);

	(void)state;
	assert_int_equal(count_admitted(&g, 20), 5);
	now_ms += 400;
	assert_int_equal(count_admitted(&g, 20), 2);
	now_ms += 3600000;
	assert_int_equal(count_admitted(&g, 20), 5);
	close_gate(&g);
}

static void a_known_peer_is_admitted_unless_banned(void **state)
{
	const uint8_t key[CURVE_KEY_BYTES] = {9, 9};
	struct gate g = open_gate(1);

	(void)state;
	zap_know(g.zap, key);
	for (int i = 0; i < 5; i++)
		assert_int_equal(knock(&g, key), 200);
	zap_ban(g.zap, key, now_ms + 1000);
	assert_int_equal(knock(&g, key), 400);
	now_ms += 1000;
	assert_int_equal(knock(&g, key), 200);
	zap_forget(g.zap, key);
	assert_int_equal(count_admitted(&g, 1), 1);
	assert_int_equal(knock(&g, key), 300);
	close_gate(&g);
}

static void watch(void *context)
{
	(void)context;
}

static int count_probes(struct gate *g, const char *source)
{
	const uint8_t key[CURVE_KEY_BYTES] = {7, 7};
	int admitted = 0;

	g->source = source;
	for (int i = 0; i < 20; i++)
		admitted += knock(g, key) == 200;
	return admitted;
}

static void probes_are_limited_per_source_and_in_total(void **state)
{
	const uint8_t key[CURVE_KEY_BYTES] = {7, 7};
	struct gate g = open_gate(5);
	struct zap_counters counters;
	char source[32];
	int others = 0;

	(void)state;
	zap_set_probe_key(g.zap, key, watch, NULL);
	assert_int_equal(count_probes(&g, "2001:db8::1"), 0);
	zap_allow_probes(g.zap, 16);
	assert_int_equal(count_probes(&g, "2001:db8::1"), 8);
	assert_int_equal(count_probes(&g, "2001:db8::2"), 0);
	now_ms += 1000;
	assert_int_equal(count_probes(&g, "2001:db8::3"), 2);
	for (int i = 0; i < 8; i++) {
		snprintf(source, sizeof(source), "::ffff:192.0.2.%d", i);
		others += count_probes(&g, source);
	}
	assert_int_equal(others, 6);
	zap_count(g.zap, &counters);
	assert_int_equal(counters.admitted + counters.refused, 0);
	close_gate(&g);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			unknown_peers_are_rate_limited_even_after_idling),
		cmocka_unit_test(a_known_peer_is_admitted_unless_banned),
		cmocka_unit_test(probes_are_limited_per_source_and_in_total),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
