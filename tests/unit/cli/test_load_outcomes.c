/* Tests of how `load` counts outcomes, against a scripted node. */
#include "cli/load/http_users.h"

#include "cli/core/process.h"

#include <netinet/in.h>
#include <pthread.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

struct script {
	enum err responses[3];
	uint32_t final, refused, unknown;
};

static struct cli cli;
static struct bulk bulk;
static int listener;

static int set_up(void **state)
{
	const struct payload payload = {.kind = PAYLOAD_LEAVE};
	const struct hash genesis = {{0}};
	struct secret_key *key = bulk_key("client");

	(void)state;
	bulk_init(&bulk, &genesis, 1);
	assert_int_equal(bulk_add(&bulk, key, 0, &payload, NULL), ERR_OK);
	secret_key_free(&key);
	return 0;
}

static int tear_down(void **state)
{
	(void)state;
	bulk_fini(&bulk);
	return close(listener);
}

static void listen_at(const struct sockaddr *address, socklen_t size)
{
	listener = socket(address->sa_family, SOCK_STREAM, 0);
	assert_int_equal(bind(listener, address, size), 0);
	assert_int_equal(listen(listener, 2), 0);
}

static void *serve_socket(void *responses)
{
	FILE *client = fdopen(accept(listener, NULL, NULL), "r");
	char line[1024];

	for (const enum err *e = responses; fgets(line, sizeof(line), client);
	     e++)
		dprintf(fileno(client), "{\"id\":0,\"%s\":{\"code\":%d}}\n",
			*e ? "error" : "result", *e);
	fclose(client);
	return NULL;
}

static void a_refused_retry_leaves_the_outcome_unknown(void **state)
{
	struct script scripts[] = {
		{{ERR_BUSY, ERR_EXPIRED}, .refused = 1},
		{{ERR_TIMEOUT}, .unknown = 1},
		{{ERR_SHUTTING_DOWN, ERR_EXPIRED}, .unknown = 1},
		{{ERR_SHUTTING_DOWN, ERR_REPLAY, ERR_NOT_FOUND}, .unknown = 1},
		{{ERR_SHUTTING_DOWN, ERR_REPLAY, ERR_OK}, .final = 1},
	};
	static struct network net;
	struct sockaddr_un address = {.sun_family = AF_UNIX};
	const struct bulk_item unsent = bulk.items[0];
	char dir[] = "/tmp/bcai-load-XXXXXX";
	struct process_facts self = {.started = 0};

	(void)state;
	assert_true(mkdtemp(dir) && process_facts(&self, getpid()));
	snprintf(address.sun_path, sizeof(address.sun_path), "%s/s", dir);
	snprintf(net.nodes[0].socket, sizeof(net.nodes[0].socket), "%s/s", dir);
	net.nodes[0].pid = getpid();
	net.nodes[0].started = self.started;
	net.count = 1;
	listen_at((struct sockaddr *)&address, sizeof(address));
	for (size_t i = 0; i < sizeof(scripts) / sizeof(scripts[0]); i++) {
		struct bulk_run run = {.net = &net,
				       .cli = &cli,
				       .in_flight = 1,
				       .timeout_ms = 60000};
		pthread_t node;

		bulk.items[0] = unsent;
		pthread_create(&node, NULL, serve_socket, scripts[i].responses);
		assert_int_equal(bulk_send(&bulk, &run, NULL), ERR_OK);
		pthread_join(node, NULL);
		assert_int_equal(run.final, scripts[i].final);
		assert_int_equal(run.refused, scripts[i].refused);
		assert_int_equal(run.unknown, scripts[i].unknown);
	}
	unlink(address.sun_path);
	rmdir(dir);
}

/* Serve one connection up to its submission. ERR_UNREACHABLE closes the
 * connection without a response. */
static void serve_requests(enum err e)
{
	const int fd = accept(listener, NULL, NULL);
	char request[2048], body[64];
	const int size =
		snprintf(body, sizeof(body), "{\"error\":{\"code\":%d}}", e);

	while (read(fd, request, sizeof(request)) > 0 && request[0] == 'G')
		dprintf(fd, "HTTP/1.1 200\r\nContent-Length: 0\r\n\r\n");
	if (e != ERR_UNREACHABLE)
		dprintf(fd, "HTTP/1.1 503\r\nContent-Length: %d\r\n\r\n%s",
			size, body);
	close(fd);
}

static void *serve_http(void *responses)
{
	const int stream = accept(listener, NULL, NULL);

	dprintf(stream, "HTTP/1.1 200\r\n\r\n");
	for (const enum err *e = responses; *e; e++)
		serve_requests(*e);
	close(stream);
	return NULL;
}

static uint64_t no_cpu_time(const void *context)
{
	(void)context;
	return 0;
}

static void an_unknown_outcome_over_http_is_no_refusal(void **state)
{
	struct script scripts[] = {
		{{ERR_BUSY}, .refused = 1},
		{{ERR_SHUTTING_DOWN}, .unknown = 1},
		{{ERR_UNREACHABLE, ERR_REPLAY}, .unknown = 1},
	};
	struct sockaddr_in address = {.sin_family = AF_INET,
				      .sin_addr.s_addr =
					      htonl(INADDR_LOOPBACK)};
	socklen_t size = sizeof(address);
	const struct public_key key = {{0}};
	char url[32];
	const struct http_users_plan plan = {.cli = &cli,
					     .url = url,
					     .visit = &VISIT_STRESS,
					     .cpu_us = no_cpu_time,
					     .users = 1,
					     .ballots = &bulk,
					     .keys = &key};

	(void)state;
	listen_at((struct sockaddr *)&address, size);
	getsockname(listener, (struct sockaddr *)&address, &size);
	snprintf(url, sizeof(url), "http://127.0.0.1:%u",
		 ntohs(address.sin_port));
	for (size_t i = 0; i < sizeof(scripts) / sizeof(scripts[0]); i++) {
		struct http_users_report report;
		pthread_t node;

		pthread_create(&node, NULL, serve_http, scripts[i].responses);
		assert_int_equal(http_users_run(&report, &plan, NULL), ERR_OK);
		pthread_join(node, NULL);
		assert_int_equal(report.refused, scripts[i].refused);
		assert_int_equal(report.unknown, scripts[i].unknown);
		json_decref(report.refusals);
		json_decref(latencies_take(&report.reading));
		json_decref(latencies_take(&report.page));
	}
}

TEST_SUITE(test_load_outcomes)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(
			a_refused_retry_leaves_the_outcome_unknown, set_up,
			tear_down),
		cmocka_unit_test_setup_teardown(
			an_unknown_outcome_over_http_is_no_refusal, set_up,
			tear_down),
	};

	return crypto_init() == ERR_OK
		       ? cmocka_run_group_tests(tests, NULL, NULL)
		       : 1;
}
