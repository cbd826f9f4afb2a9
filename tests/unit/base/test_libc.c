/* Tests of the C library wrappers. This file is built twice: with the functions
 * that configure found, and with the fallbacks. */
#include "base/libc.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

static void rename_does_not_replace_an_existing_file(void **state)
{
	char from[] = "test_libc.XXXXXX", to[] = "test_libc.XXXXXX";

	(void)state;
	assert_int_equal(close(mkstemp(from)), 0);
	assert_int_equal(close(mkstemp(to)), 0);
	assert_false(libc_rename_no_replace(from, to));
	assert_int_equal(errno, EEXIST);

	assert_int_equal(unlink(to), 0);
	assert_true(libc_rename_no_replace(from, to));
	assert_int_equal(access(from, F_OK), -1);
	assert_int_equal(unlink(to), 0);
}

static bool child_inherits(int fd, int first_closed)
{
	char path[32];
	char *const argv[] = {"test", "-e", path, NULL};
	posix_spawn_file_actions_t actions;
	int status;
	pid_t pid;

	snprintf(path, sizeof(path), "/proc/self/fd/%d", fd);
	assert_int_equal(posix_spawn_file_actions_init(&actions), 0);
	assert_int_equal(libc_spawn_close_from(&actions, first_closed), 0);
	assert_int_equal(
		posix_spawnp(&pid, argv[0], &actions, NULL, argv, environ), 0);
	posix_spawn_file_actions_destroy(&actions);
	assert_int_equal(waitpid(pid, &status, 0), pid);
	assert_true(WIFEXITED(status));
	return WEXITSTATUS(status) == 0;
}

static void a_child_inherits_only_descriptors_below_the_limit(void **state)
{
	const int low = open("/dev/null", O_RDONLY);
	const int first = dup(low);
	const int high = fcntl(low, F_DUPFD, 200);

	(void)state;
	assert_true(0 <= low && low < first && first < high);
	assert_true(child_inherits(low, first));
	assert_false(child_inherits(first, first));
	assert_false(child_inherits(high, first));
	close(low);
	close(first);
	close(high);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(rename_does_not_replace_an_existing_file),
		cmocka_unit_test(
			a_child_inherits_only_descriptors_below_the_limit),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
