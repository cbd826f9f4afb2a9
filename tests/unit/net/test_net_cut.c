/* Tests of closing one connection of the ROUTER socket. No other socket may be
 * affected, even if the descriptor number has been reused. */
#include "tests/unit/support/net_fixture.h"

#include "net/internal.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define PATIENCE_MS 10000u

static uint16_t port_of(int fd, int (*get)(int, struct sockaddr *, socklen_t *))
{
	struct sockaddr_in a = {0};
	socklen_t size = sizeof(a);

	return get(fd, (struct sockaddr *)&a, &size) == 0 &&
			       a.sin_family == AF_INET
		       ? ntohs(a.sin_port)
		       : 0;
}

/* The descriptor in this process of a connection made to host 0, or -1. */
static int accepted_by(const struct host *h)
{
	uint16_t port = (uint16_t)strtoul(strchr(h->listen, ':') + 1, NULL, 10);

	for (int fd = 3; fd < 1024; fd++) {
		if (port_of(fd, getsockname) == port &&
		    port_of(fd, getpeername) != 0)
			return fd;
	}
	return -1;
}

/* Both ends of a TCP connection that is unrelated to any node. */
static void connect_strangers(int ends[2])
{
	struct sockaddr_in a = {.sin_family = AF_INET,
				.sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
	socklen_t size = sizeof(a);
	int listener = socket(AF_INET, SOCK_STREAM, 0);

	assert_int_equal(bind(listener, (struct sockaddr *)&a, size), 0);
	assert_int_equal(listen(listener, 1), 0);
	assert_int_equal(getsockname(listener, (struct sockaddr *)&a, &size),
			 0);
	ends[0] = socket(AF_INET, SOCK_STREAM, 0);
	assert_int_equal(connect(ends[0], (struct sockaddr *)&a, size), 0);
	ends[1] = accept(listener, NULL, NULL);
	assert_true(ends[1] >= 0);
	close(listener);
}

static void assert_talk(const int ends[2])
{
	char byte = 0;

	assert_int_equal(send(ends[0], "x", 1, MSG_NOSIGNAL), 1);
	assert_int_equal(recv(ends[1], &byte, 1, 0), 1);
	assert_int_equal(byte, 'x');
}

static void other_sockets_stay_open(void **state)
{
	int tcp[2], local[2];
	struct bench b;

	(void)state;
	bench_init(&b, 1);
	bench_start(&b, 0);
	connect_strangers(tcp);
	assert_int_equal(socketpair(AF_UNIX, SOCK_STREAM, 0, local), 0);
	for (int i = 0; i < 2; i++) {
		route_cut(b.hosts[0].net, NULL, tcp[i], "127.0.0.1");
		route_cut(b.hosts[0].net, NULL, local[i], "127.0.0.1");
		route_cut(b.hosts[0].net, NULL, local[i], "localhost");
	}
	route_cut(b.hosts[0].net, NULL, -1, "127.0.0.1");
	assert_talk(tcp);
	assert_talk(local);
	for (int i = 0; i < 2; i++) {
		close(tcp[i]);
		close(local[i]);
	}
	bench_fini(&b);
}

static bool is_down(struct bench *b, void *context)
{
	(void)context;
	return b->hosts[1].downs > 0;
}

static void a_peer_is_disconnected_only_for_its_own_faults(void **state)
{
	struct net_config c;
	struct bench b;
	struct net *n;
	int fd;

	(void)state;
	bench_init(&b, 2);
	bench_start(&b, 0);
	c = bench_config(&b, 1);
	c.listen = NULL; /* There is only one connection. */
	host_start(&b, 1, &c);
	n = b.hosts[0].net;
	assert_int_equal(
		net_peer_add(b.hosts[1].net, host_address(&b, 0), NULL),
		ERR_OK);
	assert_true(bench_connect(&b, 0, 1, PATIENCE_MS));
	fd = accepted_by(&b.hosts[0]);
	assert_true(fd >= 0);
	/* A descriptor number that belonged to another connection, and a
	 * different host. */
	route_cut(n, NULL, fd, "127.0.0.1");
	route_cut(n, n->routes, fd, "127.0.0.2");
	assert_false(bench_run(&b, is_down, NULL, 500));
	route_cut(n, n->routes, fd, "127.0.0.1");
	assert_true(bench_run(&b, is_down, NULL, PATIENCE_MS));
	bench_fini(&b);
}

TEST_SUITE(test_net_cut)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(other_sockets_stay_open),
		cmocka_unit_test(
			a_peer_is_disconnected_only_for_its_own_faults),
	};

	if (crypto_init() != ERR_OK)
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
