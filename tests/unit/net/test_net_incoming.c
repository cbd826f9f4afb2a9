/* The limit on incoming connections that have not identified a peer. */
#include "net/internal.h"
#include "tests/unit/support/net_fixture.h"
#include "tests/unit/support/suite.h"

#include <errno.h>
#include <netinet/in.h>
#include <poll.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/un.h>
#include <unistd.h>
#include <cmocka.h>

#define FILES	    512
#define PENDING_MAX 64
#define FLOOD	    200
#define PATIENCE_MS 30000

static struct bench bench;
static int idle[FLOOD];

static int setup(void **state)
{
	(void)state;
	bench_init(&bench, 2);
	bench_start(&bench, 0);
	return 0;
}

static int teardown(void **state)
{
	(void)state;
	bench_fini(&bench);
	for (int i = 0; i < FLOOD && idle[i] > 0; i++)
		close(idle[i]);
	memset(idle, 0, sizeof(idle));
	return 0;
}

/* Wait until libzmq sends its greeting or closes the connection. */
static int await_accept(int fd)
{
	assert_int_equal(poll(&(struct pollfd){fd, POLLIN, 0}, 1, PATIENCE_MS),
			 1);
	return fd;
}

static int dial_from(uint32_t source)
{
	const char *port = strchr(bench.hosts[0].listen, ':') + 1;
	struct sockaddr_in a = {.sin_family = AF_INET,
				.sin_addr.s_addr = htonl(source)};
	const int fd = socket(AF_INET, SOCK_STREAM, 0);

	assert_int_equal(bind(fd, (struct sockaddr *)&a, sizeof(a)), 0);
	a.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
	a.sin_port = htons((uint16_t)strtoul(port, NULL, 10));
	assert_int_equal(connect(fd, (struct sockaddr *)&a, sizeof(a)), 0);
	return await_accept(fd);
}

static bool is_open(int fd)
{
	return poll(&(struct pollfd){fd, POLLRDHUP, 0}, 1, 0) == 0;
}

/* The event loop does not run meanwhile, so the bound cannot depend on it. */
static void flood(const struct local_name *tunnels)
{
	for (int i = 0; i < FLOOD; i++) {
		int count = 0;

		idle[i] = tunnels ? await_accept(local_connect(tunnels))
				  : dial_from(INADDR_LOOPBACK);
		for (int k = 0; k <= i; k++)
			count += is_open(idle[k]);
		assert_in_range(count, 1, PENDING_MAX);
		assert_true(is_open(idle[i]));
	}
}

/* It has no listener, so its only link is an incoming connection of host 0. */
static void connect_validator(void)
{
	struct net_config c = bench_config(&bench, 1);

	c.listen = NULL;
	host_start(&bench, 1, &c);
	assert_int_equal(
		net_peer_add(bench.hosts[1].net, host_address(&bench, 0), NULL),
		ERR_OK);
	assert_true(bench_connect(&bench, 0, 1, PATIENCE_MS));
}

static bool was_disconnected(struct bench *b, void *context)
{
	(void)context;
	return b->hosts[1].downs > 0;
}

static void a_flood_displaces_only_its_own_source(void **state)
{
	const int slow = dial_from(INADDR_LOOPBACK + 1);

	(void)state;
	flood(NULL);
	assert_true(is_open(slow));
	close(slow);
	connect_validator();
}

static void a_connected_peer_is_not_displaced(void **state)
{
	(void)state;
	connect_validator();
	flood(NULL);
	assert_false(bench_run(&bench, was_disconnected, NULL, 200));
}

/* libzmq has no timeout for a connection that has completed its handshake. */
static void a_connection_without_a_route_is_displaced(void **state)
{
	struct net *n = bench.hosts[0].net;

	(void)state;
	connect_validator();
	route_free(n, n->routes, "idle timeout");
	flood(NULL);
	assert_true(bench_run(&bench, was_disconnected, NULL, PATIENCE_MS));
}

static void the_listener_for_tunnels_is_limited(void **state)
{
	const struct local_name name = local_name_new();

	(void)state;
	assert_true(incoming_bind(bench.hosts[0].net, name.endpoint));
	flood(&name);
}

/* libzmq aborts if accepting on a Unix socket fails with EMFILE. */
static void a_tunnel_waits_while_no_descriptor_is_free(void **state)
{
	const struct local_name name = local_name_new();
	const int fd = socket(AF_UNIX, SOCK_STREAM, 0);
	const char *path = strchr(name.endpoint, '@') + 1;
	struct sockaddr_un to = {.sun_family = AF_UNIX};
	int all[FILES], count = 0, connected, greetings;

	(void)state;
	memcpy(to.sun_path + 1, path, strlen(path));
	assert_true(incoming_bind(bench.hosts[0].net, name.endpoint));
	while ((all[count] = dup(fd)) >= 0)
		count++;
	connected =
		connect(fd, (struct sockaddr *)&to,
			(socklen_t)(sizeof(sa_family_t) + 1 + strlen(path)));
	greetings = poll(&(struct pollfd){fd, POLLIN, 0}, 1, 100);
	while (count > 0)
		close(all[--count]);
	assert_int_equal(connected, 0);
	assert_int_equal(greetings, 0);
	close(await_accept(fd));
}

/* A local socket produces the errors that TCP reports after ICMP messages. */
static void send_reports_no_error_on_which_libzmq_aborts(void **state)
{
	static const char large[1 << 20];
	int pair[2];

	(void)state;
	assert_int_equal(socketpair(AF_UNIX, SOCK_DGRAM, 0, pair), 0);
	setsockopt(pair[0], SOL_SOCKET, SO_SNDBUF, &(int){1}, sizeof(int));
	assert_int_equal(send(pair[0], large, sizeof(large), 0), -1);
	assert_int_equal(errno, EHOSTUNREACH); /* instead of EMSGSIZE */
	assert_int_equal(send(pair[0], large, 1, MSG_OOB), -1);
	assert_int_equal(errno, EHOSTUNREACH); /* instead of EOPNOTSUPP */
	close(pair[0]);
	close(pair[1]);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, setup, teardown)

TEST_SUITE(test_net_incoming)
{
	const struct CMUnitTest tests[] = {
		TEST(a_flood_displaces_only_its_own_source),
		TEST(a_connected_peer_is_not_displaced),
		TEST(a_connection_without_a_route_is_displaced),
		TEST(the_listener_for_tunnels_is_limited),
		TEST(a_tunnel_waits_while_no_descriptor_is_free),
		cmocka_unit_test(send_reports_no_error_on_which_libzmq_aborts),
	};

	if (crypto_init() != ERR_OK ||
	    setrlimit(RLIMIT_NOFILE, &(struct rlimit){FILES, FILES}) != 0)
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
