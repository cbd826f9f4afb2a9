#include "storage/datadir.h"

#include "base/arena.h"
#include "base/bytes.h"
#include "base/files.h"
#include "base/open_file.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#define MARK_BYTES   (4 + HASH_BYTES)
#define LOCK_WAITS   20u
#define LOCK_WAIT_US 50000u

#define FREE_MIB_MIN 512u
#define INODES_MIN   256u
/* Below these, a start is unlikely to succeed. */
#define START_BYTES  (1u << 20)
#define START_INODES 4u

struct data_lock {
	int fd;
	struct owner_ids previous;
	char path[FILE_PATH_BYTES];
};

/* Who holds the lock, from what the holder wrote into the file. */
static enum err report_holder(int fd, const char *path, struct err_text *text)
{
	char pid[16] = "";
	ssize_t n = pread(fd, pid, sizeof(pid) - 1, 0);

	if (n < 0)
		n = 0;
	pid[n] = 0;
	pid[strspn(pid, "0123456789")] = 0;
	return err_set(text, ERR_DATA_LOCKED, "%s is locked by process %s",
		       path, *pid ? pid : "unknown");
}

/* A killed process keeps its files until its last thread is gone, which may
 * be a moment after it is seen to have ended. */
static bool lock_soon(int fd)
{
	for (unsigned waited = 0; flock(fd, LOCK_EX | LOCK_NB) != 0; waited++) {
		if (errno != EWOULDBLOCK || waited == LOCK_WAITS)
			return false;
		usleep(LOCK_WAIT_US);
	}
	return true;
}

static enum err lock_and_sign(int fd, const char *path, struct err_text *text)
{
	char pid[16];
	int size;

	if (!lock_soon(fd))
		return errno == EWOULDBLOCK
			       ? report_holder(fd, path, text)
			       : file_fail(text, errno, "lock", path);
	size = snprintf(pid, sizeof(pid), "%d\n", (int)getpid());
	/* The pid is only for messages, so a full disk must not keep the
	 * commands that free space from taking the lock. */
	if (pwrite(fd, pid, (size_t)size, 0) != size)
		size = 0;
	if (ftruncate(fd, size) != 0 && file_error(errno) != ERR_DISK_FULL)
		return file_fail(text, errno, "write", path);
	return ERR_OK;
}

/* Checks both a link and its target: root may have linked the service's db to
 * another disk, and the service can link to any file of root. */
static bool belongs_to_root(const char *dir, const char *name)
{
	char path[FILE_PATH_BYTES];
	struct stat st;

	return !file_path(path, dir, name) && lstat(path, &st) == 0 &&
	       st.st_uid == 0 && stat(path, &st) == 0 && st.st_uid == 0;
}

bool data_dir_service_user(struct owner_ids *out, const char *dir)
{
	owner_register(dir);
	/* With root's files in it, root itself runs the node, as in a container
	 * on a volume of the host. */
	return owner_find(out, dir) && !belongs_to_root(dir, "LOCK") &&
	       !belongs_to_root(dir, "db") && !belongs_to_root(dir, "keys");
}

bool data_lock_is_held(const char *dir, long *pid)
{
	char path[FILE_PATH_BYTES], line[16] = "";
	const int fd = file_path(path, dir, "LOCK")
			       ? -1
			       : open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	bool is_held;

	if (fd < 0)
		return false;
	is_held = flock(fd, LOCK_SH | LOCK_NB) != 0 && errno == EWOULDBLOCK;
	*pid = read(fd, line, sizeof(line) - 1) > 0 ? strtol(line, NULL, 10)
						    : 0;
	close(fd);
	return is_held;
}

enum err data_lock_take(struct data_lock **out, const char *dir,
			struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	enum err e = file_path(path, dir, "LOCK");
	struct owner_ids service, previous;
	int fd;

	*out = NULL;
	if (e != ERR_OK)
		return err_set(text, e, "path too long");
	previous =
		owner_enter(data_dir_service_user(&service, dir) ? path : NULL);
	/* Root must not overwrite the target of another user's link. */
	fd = open(path,
		  O_RDWR | O_CREAT | O_CLOEXEC |
			  (owner_find(&service, dir) ? O_NOFOLLOW : 0),
		  0640);
	e = fd < 0 ? file_fail(text, errno, "open", path)
		   : lock_and_sign(fd, path, text);
	if (e != ERR_OK) {
		if (fd >= 0)
			close(fd);
		owner_leave(previous);
		return e;
	}
	*out = mem_alloc(sizeof(**out));
	**out = (struct data_lock){.fd = fd, .previous = previous};
	strcpy((*out)->path, path);
	return ERR_OK;
}

enum err data_lock_renew(struct data_lock *lock, struct err_text *text)
{
	enum err e;
	int fd;

	if (!open_file_loss(lock->fd, lock->path, 0))
		return ERR_OK;
	fd = open(lock->path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0640);
	if (fd < 0)
		return file_fail(text, errno, "open", lock->path);
	e = lock_and_sign(fd, lock->path, text);
	close(e ? fd : lock->fd);
	if (!e)
		lock->fd = fd;
	return e;
}

void data_lock_release(struct data_lock **lock)
{
	if (!*lock)
		return;
	close((*lock)->fd);
	owner_leave((*lock)->previous);
	free(*lock);
	*lock = NULL;
}

static bool note_any(void *context, struct bytes key, struct bytes value)
{
	bool *any = context;

	(void)key;
	(void)value;
	*any = true;
	return false;
}

void store_put_schema(struct store_batch *to, uint32_t version,
		      const struct hash *genesis)
{
	uint8_t value[MARK_BYTES];
	struct writer w;

	writer_init(&w, value, sizeof(value));
	write_u32(&w, version);
	write_bytes(&w, genesis->b, HASH_BYTES);
	store_batch_put(to, STORE_SCHEMA_KEY, strlen(STORE_SCHEMA_KEY), value,
			w.size);
}

/* Write the mark into a store that is empty. */
static enum err mark(struct store *s, const struct hash *genesis,
		     struct err_text *text)
{
	const struct bytes all = {NULL, 0};
	const struct store_batch *batches[1];
	struct store_batch batch;
	bool any = false;
	enum err e = store_scan(s, all, all, 1, note_any, &any, text);

	if (e != ERR_OK)
		return e;
	if (any)
		return err_set(text, ERR_DATA_DAMAGED,
			       "the database has data but no schema record");
	store_batch_init(&batch);
	store_put_schema(&batch, STORE_SCHEMA_WHOLE, genesis);
	batches[0] = &batch;
	e = store_write(s, batches, 1, true, text);
	store_batch_fini(&batch);
	return e;
}

static enum err check_mark(const uint8_t *value, size_t size,
			   const struct hash *genesis, struct err_text *text)
{
	struct hash stored;
	struct reader r;
	uint32_t version;

	reader_init(&r, value, size);
	version = read_u32(&r);
	if (!r.bad && version > STORE_SCHEMA_VERSION)
		return err_set(text, ERR_DATA_NEWER,
			       "the database has schema version %u; this "
			       "release supports up to %u",
			       version, STORE_SCHEMA_VERSION);
	if (version > 0 && version < STORE_SCHEMA_WHOLE)
		return err_set(text, ERR_DATA_OLDER,
			       "the database has schema version %u; this "
			       "release needs at least %u",
			       version, STORE_SCHEMA_WHOLE);
	read_copy(&r, stored.b, HASH_BYTES);
	if (!reader_done(&r) || version == 0)
		return err_set(text, ERR_DATA_DAMAGED,
			       "the database's schema record is invalid");
	if (!hash_equal(&stored, genesis)) {
		char hex[HASH_HEX_BYTES];

		hash_hex(hex, &stored);
		return err_set(text, ERR_DATA_OTHER_NETWORK,
			       "the database belongs to genesis %s", hex);
	}
	return ERR_OK;
}

enum err store_claim(struct store *s, const struct hash *genesis,
		     struct err_text *text)
{
	uint8_t *value;
	size_t size;
	enum err e = store_get(s, &value, &size, STORE_SCHEMA_KEY,
			       strlen(STORE_SCHEMA_KEY), text);

	if (e == ERR_NOT_FOUND)
		return mark(s, genesis, text);
	if (e != ERR_OK)
		return e;
	e = check_mark(value, size, genesis, text);
	free(value);
	return e;
}

static bool has_room(const char *dir, struct err_text *text)
{
	struct statvfs disk;
	unsigned long long free_mib;

	if (statvfs(dir, &disk) != 0) {
		file_fail(text, errno, "check the free space of", dir);
		return false;
	}
	free_mib = (uint64_t)disk.f_bavail * disk.f_frsize >> 20;
	/* A file system that does not count inodes reports a total of 0. */
	if (disk.f_files > 0 && disk.f_favail < INODES_MIN) {
		err_set(text, ERR_DISK_FULL,
			"too few free inodes: %llu (minimum: %u); delete files "
			"that are not needed%s",
			(unsigned long long)disk.f_favail, INODES_MIN,
			free_mib < FREE_MIB_MIN ? "; free space is low too"
						: "");
		return false;
	}
	err_set(text, ERR_OK, "%s%llu MiB are free (minimum: %u MiB)",
		free_mib < FREE_MIB_MIN ? "too little space: " : "", free_mib,
		FREE_MIB_MIN);
	return free_mib >= FREE_MIB_MIN;
}

/* The store may be on another disk. */
bool data_dir_has_room(const char *dir, struct err_text *text)
{
	char db[FILE_PATH_BYTES];

	if (!has_room(dir, text))
		return false;
	return file_path(db, dir, "db") != ERR_OK || access(db, F_OK) != 0 ||
	       has_room(db, text);
}

uint64_t data_dir_free_bytes(const char *dir)
{
	char db[FILE_PATH_BYTES];
	struct statvfs disk;

	if (file_path(db, dir, "db") != ERR_OK ||
	    (statvfs(db, &disk) != 0 && statvfs(dir, &disk) != 0))
		return 0;
	return (uint64_t)disk.f_bavail * disk.f_frsize;
}

uint64_t data_dir_bytes(const char *dir, const char *name)
{
	char path[FILE_PATH_BYTES];
	DIR *d = file_path(path, dir, name) ? NULL : opendir(path);
	uint64_t total = 0;

	if (!d)
		return 0;
	for (struct dirent *e = readdir(d); e; e = readdir(d)) {
		struct stat st;

		if (fstatat(dirfd(d), e->d_name, &st, 0) == 0 &&
		    S_ISREG(st.st_mode))
			total += (uint64_t)st.st_size;
	}
	closedir(d);
	return total;
}

static enum err check_full(const char *path, struct err_text *text)
{
	struct statvfs disk;

	if (statvfs(path, &disk) != 0)
		return ERR_OK;
	if (disk.f_files > 0 && disk.f_favail < START_INODES)
		return err_set(text, ERR_DISK_FULL,
			       "the disk of %s has no free inodes", path);
	if ((uint64_t)disk.f_bavail * disk.f_frsize < START_BYTES)
		return err_set(text, ERR_DISK_FULL, "the disk of %s is full",
			       path);
	return ERR_OK;
}

enum err data_dir_check_full(const char *dir, struct err_text *text)
{
	char db[FILE_PATH_BYTES];
	const enum err e = check_full(dir, text);

	return e || file_path(db, dir, "db") ? e : check_full(db, text);
}

enum err store_check_link(const char *path, struct err_text *text)
{
	struct stat st;

	if (stat(path, &st) == 0 || errno != ENOENT ||
	    file_fail(NULL, ENOENT, "open", path) == ERR_NOT_FOUND)
		return ERR_OK;
	return file_fail(text, ENOENT, "open", path);
}
