#include "tests/nodesim/disk.h"

#include "tests/nodesim/planted.h"
#include "tests/nodesim/task.h"

#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#define DESCRIPTORS_MAX 1024
#define UNSYNCED_MAX	256u
#define SECTOR_BYTES	512

static struct descriptor {
	const struct host *owner;
	ino_t inode; /* 0 until it is needed */
} descriptors[DESCRIPTORS_MAX];

/* An own descriptor follows the file through renames and kills. */
static struct unsynced {
	const struct host *host;
	int fd;
	ino_t inode;
	off_t synced_size;
} unsynced[UNSYNCED_MAX];
static size_t unsynced_count;

static int adopt(int fd)
{
	REQUIRE(fd < DESCRIPTORS_MAX, "set-up: too many open files");
	if (fd >= 0)
		descriptors[fd] = (struct descriptor){.owner = sim.host};
	return fd;
}

WRAP(open);
int wrap_open(const char *path, int flags, ...)
{
	mode_t mode = 0;
	va_list args;

	va_start(args, flags);
	if ((flags & O_CREAT) || (flags & O_TMPFILE) == O_TMPFILE)
		mode = va_arg(args, mode_t);
	va_end(args);
	return adopt(real_open(path, flags, mode));
}

WRAP(mkostemp);
int wrap_mkostemp(char *pattern, int flags)
{
	return adopt(real_mkostemp(pattern, flags));
}

WRAP(socket);
int wrap_socket(int domain, int type, int protocol)
{
	return adopt(real_socket(domain, type, protocol));
}

WRAP(close);
int wrap_close(int fd)
{
	if (fd >= 0 && fd < DESCRIPTORS_MAX && descriptors[fd].owner) {
		/* The copy in `unsynced` would keep the lock. */
		if (descriptors[fd].inode)
			flock(fd, LOCK_UN);
		descriptors[fd].owner = NULL;
	}
	return real_close(fd);
}

WRAP(fdopen);
FILE *wrap_fdopen(int fd, const char *mode)
{
	descriptors[fd].owner = NULL;
	return real_fdopen(fd, mode);
}

void disk_close_all(const struct host *h)
{
	for (int fd = 0; fd < DESCRIPTORS_MAX; fd++) {
		if (descriptors[fd].owner == h)
			wrap_close(fd);
	}
}

static void forget(struct unsynced *u)
{
	real_close(u->fd);
	unsynced_count--;
	memmove(u, u + 1, (size_t)(unsynced + unsynced_count - u) * sizeof(*u));
}

void disk_mark(struct host *h, int fd, bool is_synced)
{
	struct stat st;

	if (!is_synced || !descriptors[fd].owner || !descriptors[fd].inode) {
		MUST(fstat(fd, &st));
		descriptors[fd].inode = st.st_ino;
	}
	for (size_t i = 0; i < unsynced_count; i++) {
		if (unsynced[i].inode != descriptors[fd].inode)
			continue;
		if (is_synced)
			forget(&unsynced[i]);
		return;
	}
	if (is_synced)
		return;
	/* The kernel has written the oldest file by now. */
	if (unsynced_count == UNSYNCED_MAX)
		forget(unsynced);
	unsynced[unsynced_count++] =
		(struct unsynced){h, dup(fd), st.st_ino, st.st_size};
}

/* The file is cut short, or keeps its size and ends in sectors of zeros. */
static void tear(const struct unsynced *u)
{
	const uint64_t part = sim_one_in(2) ? 0 : sim_below(1024);
	const bool keeps_size = sim_one_in(2);
	off_t size = lseek(u->fd, 0, SEEK_END), kept;

	if (size <= u->synced_size)
		return;
	kept = u->synced_size + (size - u->synced_size) * (off_t)part / 1023;
	if (keeps_size)
		kept -= kept % SECTOR_BYTES;
	MUST(ftruncate(u->fd, kept > u->synced_size ? kept : u->synced_size));
	if (keeps_size)
		MUST(ftruncate(u->fd, size));
}

void disk_lose_unsynced(const struct host *h)
{
	for (size_t i = unsynced_count; i-- > 0;) {
		if (unsynced[i].host == h) {
			tear(&unsynced[i]);
			forget(&unsynced[i]);
		}
	}
}

size_t disk_synced_size(const char *path)
{
	struct stat st;

	MUST(stat(path, &st));
	for (size_t i = 0; i < unsynced_count; i++) {
		if (unsynced[i].inode == st.st_ino &&
		    unsynced[i].synced_size < st.st_size)
			return (size_t)unsynced[i].synced_size;
	}
	return (size_t)st.st_size;
}

void disk_await_sync(const struct host *h, uint64_t limit)
{
	task_wait(&h->sync_delay, sim.now + limit);
}

void disk_spend_sync(void)
{
	const struct host *h = sim.host;
	const uint64_t delay = sim_delay(h->sync_delay) + h->slow_disk_delay;

	task_wake(&h->sync_delay, sim.now + sim_below(delay));
	task_sleep(delay);
	while (sim.now < h->disk_stalled_until)
		task_sleep(100 * MS);
}

bool disk_is_full(void)
{
	if (!sim.host || !sim.host->is_disk_full)
		return false;
	sim.host->met_full_disk = true;
	errno = ENOSPC;
	return true;
}

/* A full disk may still take the beginning of a write. */
static bool prepare_write(int fd, size_t *size)
{
	if (!sim.host || descriptors[fd].owner != sim.host)
		return true;
	disk_mark(sim.host, fd, false);
	if (!disk_is_full())
		return true;
	*size /= 2;
	return sim_one_in(2) && *size > 0;
}

WRAP(write);
ssize_t wrap_write(int fd, const void *data, size_t size)
{
	return prepare_write(fd, &size) ? real_write(fd, data, size) : -1;
}

WRAP(pwrite);
ssize_t wrap_pwrite(int fd, const void *data, size_t size, off_t offset)
{
	return prepare_write(fd, &size) ? real_pwrite(fd, data, size, offset)
					: -1;
}

WRAP(fsync);
int wrap_fsync(int fd)
{
	if (sim.host) {
		disk_spend_sync();
		disk_mark(sim.host, fd, true);
	}
	return 0;
}

WRAP(fdatasync);
int wrap_fdatasync(int fd)
{
	char magic[8];

	if (planted == PLANTED_UNSYNCED_SIGN_LOG &&
	    pread(fd, magic, sizeof(magic), 0) == sizeof(magic) &&
	    memcmp(magic, "bcaisign", sizeof(magic)) == 0)
		return 0;
	return wrap_fsync(fd);
}

/* Each node's reserve file would occupy real space. */
WRAP(fallocate);
int wrap_fallocate(int fd, int mode, off_t offset, off_t size)
{
	return disk_is_full() ? -1 : 0;
}

WRAP(statvfs);
int wrap_statvfs(const char *path, struct statvfs *out)
{
	const fsblkcnt_t all = 1u << 26;
	const fsblkcnt_t left = disk_is_full() ? 0 : all / 2;

	*out = (struct statvfs){.f_bsize = 4096,
				.f_frsize = 4096,
				.f_blocks = all,
				.f_bfree = left,
				.f_bavail = left};
	return 0;
}

WRAP(fstatvfs);
int wrap_fstatvfs(int fd, struct statvfs *out)
{
	return wrap_statvfs("", out);
}
