/* Tests of the HTTP listener's RPC calls. The test acts as the node. */
#include "admin/json/json.h"
#include "admin/server/public.h"
#include "http/api/calls.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cmocka.h>

#define ASKERS 5000
#define WINDOW 128 /* limit on unread lines in total */
#define SHARE  16  /* limit on unread lines per client */

static struct asker {
	struct waiter waiter;
	int answers;
	enum err code;
} askers[ASKERS];
static struct ev_loop *loop;
static struct calls *calls;
static int node, detachments;
static char heard[8192];

static void on_detached(void *arg)
{
	(void)arg;
	detachments++;
}

static void attach(void)
{
	int pair[2];

	assert_int_equal(
		socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, pair), 0);
	calls_attach(calls, pair[0]);
	node = pair[1];
}

static int set_up(void **state)
{
	(void)state;
	memset(askers, 0, sizeof(askers));
	detachments = 0;
	loop = ev_loop_new(0);
	calls = calls_new(loop, &(struct calls_hooks){.detached = on_detached});
	attach();
	return 0;
}

static int tear_down(void **state)
{
	(void)state;
	calls_free(&calls);
	ev_loop_destroy(loop);
	return close(node);
}

static void on_answer(void *arg, const struct answer *answer)
{
	struct asker *a = arg;

	a->answers++;
	a->code = answer->code;
}

static void ask(int who, int what, uint64_t *round)
{
	const struct question q = {"m", json_pack("[i]", what), true, round};

	askers[who].waiter = (struct waiter){on_answer, &askers[who]};
	calls_ask(calls, &askers[who].waiter, &q);
}

/* How many lines have reached the node. */
static int hear(void)
{
	int lines = 0;

	ev_run(loop, EVRUN_NOWAIT);
	ev_run(loop, EVRUN_NOWAIT);
	memset(heard, 0, sizeof(heard));
	recv(node, heard, sizeof(heard) - 1, 0);
	for (const char *at = heard; *at; at++)
		lines += *at == '\n';
	return lines;
}

static void answer(int id)
{
	dprintf(node, "{\"jsonrpc\":\"2.0\",\"id\":%d,\"result\":{}}\n", id);
	assert_int_equal(hear(), 0);
}

static void take(int lines)
{
	dprintf(node, PUBLIC_TAKEN_START "%d}}\n", lines);
}

/* Replaces base/clock at link time, so that cached responses do not expire by
 * themselves. */
static uint64_t now_ms = 1;
uint64_t __wrap_clock_mono_ms(void); /* NOLINT */
uint64_t __wrap_clock_mono_ms(void)  /* NOLINT */
{
	return now_ms;
}

static void identical_reads_are_cached_until_something_changes(void **state)
{
	(void)state;
	ask(0, 7, NULL);
	ask(1, 7, NULL);
	assert_int_equal(hear(), 1);
	calls_invalidate(calls);
	ask(2, 7, NULL);
	assert_int_equal(hear(), 1);
	answer(1);
	assert_int_equal(askers[0].answers + askers[1].answers, 2);
	assert_int_equal(askers[2].answers, 0);
	answer(2);
	ask(3, 7, NULL);
	assert_int_equal(askers[3].answers, 1);
	now_ms += 200;
	ask(4, 7, NULL);
	assert_int_equal(hear(), 1);
}

static void a_backlog_is_bounded_and_others_pass_it(void **state)
{
	uint64_t greedy = 0, modest = 0, echo = 0;

	(void)state;
	for (int i = 2; i < ASKERS; i++)
		ask(i, i, &greedy);
	assert_int_equal(hear(), SHARE);
	assert_int_equal(askers[ASKERS - 1].code, ERR_BUSY);
	ask(0, 0, &modest);
	ask(1, 3000, &echo);
	assert_int_equal(hear(), 2);
	assert_non_null(strstr(heard, "[0]"));
	assert_non_null(strstr(heard, "[3000]"));
	take(4);
	assert_int_equal(hear(), 3);
	for (int i = 2; i < 4000; i++)
		calls_cancel(calls, &askers[i].waiter);
	take(SHARE + 1);
	assert_int_equal(hear(), SHARE);
	assert_non_null(strstr(heard, "[4000]"));
}

static void a_large_response_costs_its_client_extra_turns(void **state)
{
	uint64_t heavy = 0;

	(void)state;
	ask(0, 0, &heavy);
	assert_int_equal(hear(), 1);
	dprintf(node, "{\"jsonrpc\":\"2.0\",\"id\":1,\"result\":[%*s]}\n",
		5 * 8192, "");
	assert_int_equal(hear(), 0);
	for (int i = 1; i < WINDOW; i++)
		ask(i, i, &heavy);
	assert_int_equal(hear(), SHARE - 1 - 5);
}

static void requests_of_a_disconnected_client_are_dropped(void **state)
{
	(void)state;
	for (int i = 0; i <= WINDOW; i++)
		ask(i, i, NULL);
	assert_int_equal(hear(), WINDOW);
	calls_cancel(calls, &askers[0].waiter);
	calls_cancel(calls, &askers[WINDOW].waiter);
	take(WINDOW);
	answer(1);
	assert_int_equal(askers[0].answers, 0);
}

static void a_restarted_node_is_queried_again(void **state)
{
	(void)state;
	for (int i = 0; i <= WINDOW; i++)
		ask(i, i, NULL);
	close(node);
	ev_run(loop, EVRUN_NOWAIT);
	assert_int_equal(detachments, 1);
	for (int i = 0; i <= WINDOW; i++)
		assert_int_equal(askers[i].code, ERR_SHUTTING_DOWN);
	ask(0, 0, NULL);
	assert_int_equal(askers[0].code, ERR_NOT_READY);
	attach();
	ask(0, 0, NULL);
	assert_int_equal(hear(), 1);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(identical_reads_are_cached_until_something_changes),
		TEST(a_backlog_is_bounded_and_others_pass_it),
		TEST(a_large_response_costs_its_client_extra_turns),
		TEST(requests_of_a_disconnected_client_are_dropped),
		TEST(a_restarted_node_is_queried_again),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
