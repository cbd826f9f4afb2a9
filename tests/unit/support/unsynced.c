#include "tests/unit/support/unsynced.h"

#include "base/assert.h"

#include <fcntl.h>
#include <pthread.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#define CHANGES_MAX 32u

struct change {
	dev_t device;
	ino_t inode; /* 0: no sync can make it durable */
	char path[256];
};

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct change changed[CHANGES_MAX];
static unsigned count;

static struct change *find(const struct stat *st)
{
	for (unsigned i = 0; i < count; i++)
		if (changed[i].device == st->st_dev &&
		    changed[i].inode == st->st_ino)
			return &changed[i];
	return NULL;
}

static void add(const struct stat *st, const char *path)
{
	pthread_mutex_lock(&lock);
	if (!find(st)) {
		assert(count < CHANGES_MAX);
		changed[count].device = st->st_dev;
		changed[count].inode = st->st_ino;
		snprintf(changed[count++].path, sizeof(changed[0].path), "%s",
			 path);
	}
	pthread_mutex_unlock(&lock);
}

static void drop(const struct stat *st)
{
	struct change *c;

	pthread_mutex_lock(&lock);
	c = find(st);
	if (c)
		*c = changed[--count];
	pthread_mutex_unlock(&lock);
}

static void bytes_changed(int fd)
{
	char name[32], path[256] = "";
	struct stat st;

	if (fd <= STDERR_FILENO || fstat(fd, &st) != 0 || !S_ISREG(st.st_mode))
		return;
	snprintf(name, sizeof(name), "/proc/self/fd/%d", fd);
	if (readlink(name, path, sizeof(path) - 1) > 0)
		add(&st, path);
}

static void name_added(const char *path)
{
	const char *slash = strrchr(path, '/');
	char folder[256];
	struct stat st;

	snprintf(folder, sizeof(folder), "%.*s",
		 slash ? (int)(slash - path) + 1 : 1, slash ? path : ".");
	if (stat(folder, &st) == 0)
		add(&st, folder);
}

/* A file's data is lost with its last name. */
static void name_goes(const char *path)
{
	struct stat st;

	if (stat(path, &st) == 0 && st.st_nlink == 1)
		drop(&st);
}

static void check_bytes(const char *path)
{
	struct stat st;
	bool is_changed;

	if (stat(path, &st) != 0)
		return;
	pthread_mutex_lock(&lock);
	is_changed = find(&st) != NULL;
	pthread_mutex_unlock(&lock);
	st.st_ino = 0;
	if (is_changed)
		add(&st, path);
}

static int sync_it(long how, int fd)
{
	struct stat st;

	if (syscall(how, fd) != 0)
		return -1;
	if (fstat(fd, &st) == 0)
		drop(&st);
	return 0;
}

const char *unsynced(void)
{
	return count > 0 ? changed[0].path : "";
}

void unsynced_forget(void)
{
	count = 0;
}

/* ---- Replacements for system functions ---- */

ssize_t write(int fd, const void *data, size_t size)
{
	bytes_changed(fd);
	return syscall(SYS_write, fd, data, size);
}

int ftruncate(int fd, off_t size)
{
	bytes_changed(fd);
	return (int)syscall(SYS_ftruncate, fd, size);
}

int fsync(int fd)
{
	return sync_it(SYS_fsync, fd);
}

int fdatasync(int fd)
{
	return sync_it(SYS_fdatasync, fd);
}

int rename(const char *from, const char *to)
{
	check_bytes(from);
	name_goes(to);
	name_added(to);
	return (int)syscall(SYS_renameat2, AT_FDCWD, from, AT_FDCWD, to, 0);
}

int link(const char *from, const char *to)
{
	check_bytes(from);
	name_added(to);
	return (int)syscall(SYS_linkat, AT_FDCWD, from, AT_FDCWD, to, 0);
}

int unlink(const char *path)
{
	name_goes(path);
	return (int)syscall(SYS_unlinkat, AT_FDCWD, path, 0);
}

int mkdir(const char *path, mode_t mode)
{
	name_added(path);
	return (int)syscall(SYS_mkdirat, AT_FDCWD, path, mode);
}
