/* For LD_PRELOAD: the process is killed at the sync or rename that BCAI_KILL_AT
 * numbers. What is done durably is synced, so counting up reaches every step.
 * No disk is waited for: a kill loses nothing that was written. */
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdatomic.h>
#include <stdlib.h>

int fsync(int fd);
int fdatasync(int fd);

int fsync(int fd)
{
	static atomic_long count;
	const char *at = getenv("BCAI_KILL_AT");

	(void)fd;
	return at && ++count == strtol(at, NULL, 10) ? raise(SIGKILL) : 0;
}

int fdatasync(int fd)
{
	return fsync(fd);
}

int rename(const char *old, const char *new)
{
	return fsync(-1) ? -1 : renameat(AT_FDCWD, old, AT_FDCWD, new);
}
