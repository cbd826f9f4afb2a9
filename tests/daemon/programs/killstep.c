/* An LD_PRELOAD library that kills the process at its Nth sync or rename, where
 * N is $BCAI_KILL_AT. Every durable step involves a sync, so increasing N
 * reaches each step. Syncs do not wait for the disk, because killing a process
 * loses no written data. */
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
