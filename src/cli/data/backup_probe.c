#include "cli/data/backup_probe.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

/* A child that is stuck in the kernel outlives the command. It must not keep
 * the command's output open, or a reader of that output would wait for it. */
static _Noreturn void report(int fd, const char *path)
{
	struct backup_probe result = {0};
	struct stat st;

	close(STDOUT_FILENO);
	close(STDERR_FILENO);
	if (stat(path, &st) == 0)
		result.size = (uint64_t)st.st_size;
	else
		result.error = errno;
	_exit(write(fd, &result, sizeof(result)) < 0);
}

struct backup_probe backup_probe(const char *path, uint64_t timeout_ms)
{
	struct backup_probe result = {.error = ETIMEDOUT};
	int ends[2];

	if (pipe2(ends, O_CLOEXEC) != 0)
		return (struct backup_probe){.error = errno};

	const pid_t child = fork();
	struct pollfd input = {.fd = ends[0], .events = POLLIN};

	if (child == 0)
		report(ends[1], path);
	if (child < 0)
		result.error = errno;
	else if (poll(&input, 1, (int)MIN(timeout_ms, INT_MAX)) > 0 &&
		 read(ends[0], &result, sizeof(result)) > 0)
		waitpid(child, NULL, 0);
	else
		kill(child, SIGKILL);
	close(ends[0]);
	close(ends[1]);
	return result;
}
