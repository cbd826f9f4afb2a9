/* An LD_PRELOAD library that simulates a network mount without its server.
 * While the file $BCAI_MOUNT.hung exists, a call with a path that begins with
 * $BCAI_MOUNT does not return, and only SIGKILL ends its process. While
 * $BCAI_MOUNT.down exists, such a call fails. */
#define _GNU_SOURCE
#include <dirent.h>
#include <dlfcn.h>
#include <errno.h>
#include <limits.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define POLL_US	       50000
#define REAL(function) ((__typeof__(&(function)))dlsym(RTLD_NEXT, #function))

static bool is_in_state(const char *mount, const char *state)
{
	char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s.%s", mount, state);
	return REAL(access)(path, F_OK) == 0;
}

static bool fails(const char *path)
{
	const char *mount = getenv("BCAI_MOUNT");
	sigset_t all;
	sigset_t before;

	if (!mount || strncmp(path, mount, strlen(mount)) != 0)
		return false;
	sigfillset(&all);
	pthread_sigmask(SIG_BLOCK, &all, &before);
	while (is_in_state(mount, "hung"))
		usleep(POLL_US);
	pthread_sigmask(SIG_SETMASK, &before, NULL);
	if (!is_in_state(mount, "down"))
		return false;
	errno = EHOSTDOWN;
	return true;
}

int access(const char *name, int type)
{
	return fails(name) ? -1 : REAL(access)(name, type);
}

int chdir(const char *path)
{
	return fails(path) ? -1 : REAL(chdir)(path);
}

DIR *opendir(const char *name)
{
	return fails(name) ? NULL : REAL(opendir)(name);
}

int stat(const char *restrict file, struct stat *restrict buf)
{
	return fails(file) ? -1 : REAL(stat)(file, buf);
}

int stat64(const char *restrict file, struct stat64 *restrict buf)
{
	return fails(file) ? -1 : REAL(stat64)(file, buf);
}
