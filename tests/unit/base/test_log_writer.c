/* Tests of the log's writer thread. Each case logs in a child process whose
 * standard error is a pipe. */
#include "base/log_writer.h"

#include "base/log.h"

#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

/* More than the queue and the pipe can hold. */
#define LINES	   40000ul
#define DEADLINE_S 120u
/* More than the pipe can hold, and less than the queue. */
#define REOPEN_LINES 5000

struct child {
	pid_t pid;
	FILE *log;
};

/* Returns when `body` has called flood(), or the child has ended. */
static struct child start(void (*body)(void))
{
	const struct rlimit no_core = {0, 0};
	int log[2], ready[2];
	struct child c;
	char byte;

	assert_int_equal(pipe(log), 0);
	assert_int_equal(pipe(ready), 0);
	fflush(NULL);
	c.pid = fork();
	if (c.pid == 0) {
		alarm(DEADLINE_S);
		setrlimit(RLIMIT_CORE, &no_core);
		dup2(log[1], STDERR_FILENO);
		dup2(ready[1], STDIN_FILENO);
		close(ready[1]);
		if (log_writer_open("") != 0)
			_exit(2);
		body();
		exit(0);
	}
	close(log[1]);
	close(ready[1]);
	assert_int_equal(read(ready[0], &byte, 1), 0);
	close(ready[0]);
	c.log = fdopen(log[0], "r");
	return c;
}

static int finish(struct child *c)
{
	int status;

	assert_int_equal(waitpid(c->pid, &status, 0), c->pid);
	fclose(c->log);
	return status;
}

static void flood(void)
{
	for (unsigned long i = 0; i < LINES; i++)
		log_info(NODE, "line %lu", i);
	if (log_writer_dropped() == 0)
		_exit(3);
	close(STDIN_FILENO);
}

static void flood_and_stay(void)
{
	flood();
	pause();
}

static void flood_and_abort(void)
{
	flood();
	fputs("assertion failed\n", stderr);
	abort();
}

static void log_and_get_killed(void)
{
	log_error(NODE, "the last line");
	log_writer_flush();
	raise(SIGKILL);
}

static void fail_to_reopen(void)
{
	if (log_writer_open("/dev/null/log") == ENOTDIR)
		log_error(NODE, "the last line");
}

/* The number after `words`, or -1 if the line does not contain them. */
static long number_after(const char *line, const char *words)
{
	const char *at = strstr(line, words);

	return at ? strtol(at + strlen(words), NULL, 10) : -1;
}

static void every_line_is_written_or_reported_as_dropped(void **state)
{
	struct child c = start(flood_and_stay);
	char line[LOG_LINE_BYTES];
	long next = 0, dropped = 0;

	(void)state;
	while (next < (long)LINES && fgets(line, sizeof(line), c.log)) {
		const long count = number_after(line, "warn  node: dropped ");

		if (count > 0) {
			dropped += count;
			next += count;
		} else {
			assert_int_equal(number_after(line, "node: line "),
					 next++);
		}
	}
	kill(c.pid, SIGKILL);
	finish(&c);
	assert_int_equal(next, LINES);
	assert_in_range(dropped, 1, LINES - 1);
}

static void a_blocked_log_does_not_prevent_an_exit(void **state)
{
	struct child c = start(flood);

	(void)state;
	assert_int_equal(finish(&c), 0);
}

static void a_blocked_log_does_not_prevent_an_abort(void **state)
{
	(void)state;
	if (getenv("EMULATOR")) {
		puts("reason: the emulator reports an abort on the blocked "
		     "stderr");
		skip();
	}

	struct child c = start(flood_and_abort);
	const int status = finish(&c);

	assert_true(WIFSIGNALED(status));
	assert_int_equal(WTERMSIG(status), SIGABRT);
}

static void expect_last_line(void (*body)(void))
{
	struct child c = start(body);
	char line[LOG_LINE_BYTES] = "", last[LOG_LINE_BYTES] = "";

	while (fgets(line, sizeof(line), c.log))
		if (strncmp(line, "qemu: ", 6) != 0)
			memcpy(last, line, sizeof(last));
	finish(&c);
	assert_non_null(strstr(last, "the last line"));
}

/* Leaves lines in the queue, because the reader begins only at the end. */
static void fill_the_pipe(void)
{
	for (int i = 0; i < 2000; i++)
		log_info(NODE, "line %d", i);
	log_error(NODE, "the last line");
	close(STDIN_FILENO);
}

static void fill_the_pipe_and_abort(void)
{
	fill_the_pipe();
	abort();
}

static void queued_lines_arrive_before_an_exit_or_abort(void **state)
{
	(void)state;
	expect_last_line(fill_the_pipe);
	expect_last_line(fill_the_pipe_and_abort);
	expect_last_line(log_and_get_killed);
}

static const char *reopened_path;

static size_t count_threads(void)
{
	glob_t found;
	size_t count;

	if (glob("/proc/self/task/*", 0, NULL, &found) != 0)
		_exit(4);
	count = found.gl_pathc;
	globfree(&found);
	return count;
}

static void reopen_while_blocked(void)
{
	/* The destination changes only while the queue is empty. */
	if (log_writer_open(reopened_path) != 0)
		_exit(2);
	for (int i = 0; i < REOPEN_LINES; i++) {
		log_info(NODE, "line %d", i);
		if (i % 100 == 0 && log_writer_open(reopened_path) != 0)
			_exit(2);
	}
	/* Besides the main thread and the writer, a sanitizer may have a
	 * thread. If the others remain, the alarm ends the process. */
	while (count_threads() > 3)
		usleep(1000);
	close(STDIN_FILENO);
	pause();
}

static void a_reopened_log_keeps_its_order_and_thread(void **state)
{
	static const char *const PATHS[] = {"", "/proc/self/fd/2"};

	(void)state;
	for (size_t i = 0; i < 2; i++) {
		char line[LOG_LINE_BYTES];
		struct child c;
		long next = 0;

		reopened_path = PATHS[i];
		c = start(reopen_while_blocked);
		while (next < REOPEN_LINES &&
		       fgets(line, sizeof(line), c.log)) {
			const long number = number_after(line, "node: line ");

			/* A slow open() adds a warning. */
			if (number >= 0 && number != next)
				break;
			next += number >= 0;
		}
		kill(c.pid, SIGKILL);
		finish(&c);
		assert_int_equal(next, REOPEN_LINES);
	}
}

static void a_failed_reopen_keeps_the_destination(void **state)
{
	(void)state;
	expect_last_line(fail_to_reopen);
}

TEST_SUITE(test_log_writer)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_line_is_written_or_reported_as_dropped),
		cmocka_unit_test(a_blocked_log_does_not_prevent_an_exit),
		cmocka_unit_test(a_blocked_log_does_not_prevent_an_abort),
		cmocka_unit_test(queued_lines_arrive_before_an_exit_or_abort),
		cmocka_unit_test(a_reopened_log_keeps_its_order_and_thread),
		cmocka_unit_test(a_failed_reopen_keeps_the_destination),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
