#define _GNU_SOURCE /* mkostemp */
#include "base/files.h"

#include "base/container.h"
#include "base/owner.h"
#include "base/text.h"

#include <endian.h>
#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <linux/posix_acl.h>
#include <linux/posix_acl_xattr.h>
#include <linux/xattr.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/xattr.h>
#include <unistd.h>

enum err file_error(int error_number)
{
	switch (error_number) {
	case ENOSPC:
	case EDQUOT:
	case EFBIG:
		return ERR_DISK_FULL;
	case ENOENT:
		return ERR_NOT_FOUND;
	case EEXIST:
		return ERR_FILE_EXISTS;
	default:
		return ERR_IO;
	}
}

bool file_error_passes(int error_number)
{
	static const int PASSING[] = {
		ENOSPC, EDQUOT, EROFS, EIO,    ESTALE, ETIMEDOUT,  EMFILE,
		ENFILE, ENOMEM, EINTR, EAGAIN, EBUSY,  EADDRINUSE,
	};

	for (size_t i = 0; i < sizeof(PASSING) / sizeof(PASSING[0]); i++) {
		if (PASSING[i] == error_number)
			return true;
	}
	return false;
}

const char *file_inode_note(const char *path)
{
	const char *slash = strrchr(path, '/');
	const int saved = errno;
	char dir[FILE_PATH_BYTES] = ".";
	struct statvfs disk;
	bool exhausted;

	if (slash)
		snprintf(dir, sizeof(dir), "%.*s/", (int)(slash - path), path);
	/* A file system that does not count inodes reports a total of 0. */
	exhausted = statvfs(dir, &disk) == 0 && disk.f_files > 0 &&
		    disk.f_favail == 0;
	errno = saved;
	return exhausted ? " (the file system has no free inodes)" : "";
}

/* Find a symbolic link without a target in `path`. Preserves errno. */
static bool find_dangling(char out[FILE_PATH_BYTES], const char *path)
{
	const int saved = errno;
	struct stat st;
	char *slash;
	bool found;

	snprintf(out, FILE_PATH_BYTES, "%s", path);
	while (lstat(out, &st) != 0 && (slash = strrchr(out, '/')))
		*slash = '\0';
	found = lstat(out, &st) == 0 && stat(out, &st) != 0;
	errno = saved;
	return found;
}

enum err file_fail(struct err_text *text, int error_number, const char *what,
		   const char *path)
{
	char link[FILE_PATH_BYTES];

	/* Callers use defaults for a file that is not found, but the target of
	 * a link may only be unmounted. */
	if (error_number == ENOENT && find_dangling(link, path))
		return err_set(text, ERR_IO,
			       "%.140s is a symbolic link whose target is "
			       "unavailable; mount that disk or correct the "
			       "link",
			       link);
	return err_set(text, file_error(error_number), "cannot %s %s: %s%s",
		       what, path, strerror(error_number),
		       error_number == ENOSPC ? file_inode_note(path) : "");
}

enum err file_path(char out[FILE_PATH_BYTES], const char *dir, const char *name)
{
	int n = snprintf(out, FILE_PATH_BYTES, "%s/%s", dir, name);

	return n < 0 || n >= FILE_PATH_BYTES ? ERR_IO : ERR_OK;
}

bool file_write_all(int fd, const void *data, size_t size)
{
	const uint8_t *at = data;

	while (size > 0) {
		ssize_t n = write(fd, at, size);

		if (n < 0 && errno == EINTR)
			continue;
		if (n < 0)
			return false;
		at += n;
		size -= (size_t)n;
	}
	return true;
}

#define FIRST_READ_BYTES 4096u
#define SIZE_TEXT_BYTES	 32u
/* Smaller input is not a likely reason for running out of memory. */
#define NOTABLE_BYTES (1u << 20)

static _Thread_local struct {
	char name[ERR_TEXT_BYTES / 2];
	size_t size;
} largest_input;

/* An exact size in the largest unit that divides it: "4 GiB", "1000 bytes". */
static const char *size_text(char out[SIZE_TEXT_BYTES], size_t size)
{
	static const char *const UNITS[] = {"bytes", "KiB", "MiB", "GiB"};
	size_t unit = 0;

	for (; unit < 3 && size > 0 && size % 1024 == 0; unit++)
		size /= 1024;
	snprintf(out, SIZE_TEXT_BYTES, "%zu %s", size, UNITS[unit]);
	return out;
}

void file_note_input(const char *path, size_t size)
{
	if (size < NOTABLE_BYTES || size < largest_input.size)
		return;
	snprintf(largest_input.name, sizeof(largest_input.name), "%s",
		 text_origin(path));
	largest_input.size = size;
}

void file_explain_exhaustion(struct err_text *text)
{
	char size[SIZE_TEXT_BYTES];

	if (largest_input.size == 0)
		err_set(text, ERR_NO_MEMORY, "an allocation failed");
	else
		err_set(text, ERR_NO_MEMORY,
			"an allocation failed after reading %s (%s)",
			largest_input.name,
			size_text(size, largest_input.size));
}

enum err file_too_long(struct err_text *text, const char *path, size_t max)
{
	char limit[SIZE_TEXT_BYTES];

	return err_set(text, ERR_TOO_LARGE,
		       "%s is longer than the limit of %s; check that it is "
		       "the right file",
		       text_origin(path), size_text(limit, max));
}

static enum err does_not_fit(struct err_text *text, const char *path,
			     size_t size)
{
	char needed[SIZE_TEXT_BYTES];

	errno = ENOMEM;
	return err_set(text, ERR_NO_MEMORY,
		       "%s does not fit into the available memory: reading it "
		       "needs %s",
		       text_origin(path), size_text(needed, size));
}

/* Read at most `max` bytes, into a buffer for `expected` bytes at first. The
 * buffer has one spare byte, which detects further input or takes the NUL. */
static enum err read_to_end(uint8_t **data, size_t *size, int fd,
			    size_t expected, size_t max, const char *path,
			    struct err_text *text)
{
	size_t capacity = expected < max ? expected : max, used = 0;
	uint8_t *buffer = malloc(capacity + 1);
	enum err e = buffer ? ERR_OK : does_not_fit(text, path, capacity);

	while (!e) {
		const ssize_t n = read(fd, buffer + used, capacity + 1 - used);
		uint8_t *grown;

		if (n == 0)
			break;
		if (n < 0 && errno != EINTR)
			e = file_fail(text, errno, "read", path);
		if (n < 0)
			continue;
		used += (size_t)n;
		if (used <= capacity)
			continue;
		if (used > max) {
			e = file_too_long(text, path, max);
			break;
		}
		capacity = capacity > max / 2 ? max : 2 * capacity;
		grown = realloc(buffer, capacity + 1);
		if (grown)
			buffer = grown;
		else
			e = does_not_fit(text, path, capacity);
	}
	if (e) {
		free(buffer);
		return e;
	}
	buffer[used] = 0;
	file_note_input(path, used);
	*data = buffer;
	*size = used;
	return ERR_OK;
}

/* The size is only a forecast: the file may grow, and files in /proc report 0.
 * Redirected stdin may be positioned in the middle of its file. */
static enum err read_regular(uint8_t **data, size_t *size, int fd,
			     const struct stat *st, size_t max,
			     const char *path, struct err_text *text)
{
	const off_t at = lseek(fd, 0, SEEK_CUR);
	const uint64_t left =
		at >= 0 && at < st->st_size ? (uint64_t)(st->st_size - at) : 0;

	if (left > max)
		return file_too_long(text, path, max);
	return read_to_end(data, size, fd, left ? left : FIRST_READ_BYTES, max,
			   path, text);
}

static enum err read_stream(uint8_t **data, size_t *size, int fd, size_t max,
			    const char *path, struct err_text *text)
{
	const bool capped = max > FILE_PIPE_BYTES_MAX;
	char limit[SIZE_TEXT_BYTES];
	enum err e =
		read_to_end(data, size, fd, FIRST_READ_BYTES,
			    capped ? FILE_PIPE_BYTES_MAX : max, path, text);

	if (e == ERR_TOO_LARGE && capped)
		err_set(text, e,
			"%s is longer than the limit of %s for a pipe or "
			"device; save larger input to a regular file",
			text_origin(path),
			size_text(limit, FILE_PIPE_BYTES_MAX));
	return e;
}

/* What may be read. */
enum {
	FOR_OWNER = 1, /* only what nobody else has any access to */
	FROM_PIPE = 2, /* also what is no regular file, but a directory */
};

/* Whether the file has an access list that admits only this process's user,
 * root and, if `with_group`, the file's group. */
static bool is_list_for_us(int fd, bool with_group)
{
	struct {
		struct posix_acl_xattr_header header;
		struct posix_acl_xattr_entry entries[16];
	} list;
	ssize_t size =
		fgetxattr(fd, XATTR_NAME_POSIX_ACL_ACCESS, &list, sizeof(list));
	size_t count;

	if (size < (ssize_t)sizeof(list.header) ||
	    le32toh(list.header.a_version) != POSIX_ACL_XATTR_VERSION)
		return false;
	count = ((size_t)size - sizeof(list.header)) / sizeof(*list.entries);
	for (size_t i = 0; i < count; i++) {
		const struct posix_acl_xattr_entry *e = &list.entries[i];
		uint16_t tag = le16toh(e->e_tag);
		uid_t user = le32toh(e->e_id);

		if (tag == ACL_USER_OBJ || tag == ACL_MASK || e->e_perm == 0)
			continue;
		if (tag == ACL_GROUP_OBJ && with_group)
			continue;
		if (tag != ACL_USER || (user != geteuid() && user != 0))
			return false;
	}
	return true;
}

static bool has_no_list(int fd)
{
	return fgetxattr(fd, XATTR_NAME_POSIX_ACL_ACCESS, NULL, 0) < 0 &&
	       (errno == ENODATA || errno == EOPNOTSUPP);
}

/* Whether no other user has access. The group's bits may be set in two cases.
 * Kubernetes gives the pod's fsGroup access to every file of a volume. systemd
 * provides a credential as a file of root with an access list for the service's
 * user, and the bits are then the list's mask. */
static bool is_for_us(int fd, const struct stat *st)
{
	if ((st->st_mode & 077) == 0)
		return true;
	if (st->st_mode & 07)
		return false;
	if (container_is_secret_group(st->st_gid))
		return has_no_list(fd) || is_list_for_us(fd, true);
	return (st->st_uid == 0 || st->st_uid == geteuid()) &&
	       is_list_for_us(fd, false);
}

static enum err refuse_permissions(int fd, const struct stat *st,
				   const char *path, struct err_text *text)
{
	const unsigned mode = st->st_mode & 0777;

	if ((mode & 07) || !has_no_list(fd))
		return err_set(text, ERR_KEY_PERMISSIONS,
			       "%s has permissions %03o", path, mode);
	return err_set(text, ERR_KEY_PERMISSIONS,
		       "%s has permissions %03o (if its group has no other "
		       "users, as with a pod's fsGroup, "
		       "set " SECRET_GROUP_ENVIRONMENT "=%u)",
		       path, mode, (unsigned)st->st_gid);
}

static enum err check_kind(int fd, const struct stat *st, const char *path,
			   int flags, struct err_text *text)
{
	bool is_kept = S_ISREG(st->st_mode) || S_ISFIFO(st->st_mode);

	if (S_ISDIR(st->st_mode))
		return err_set(text, ERR_IO, "%s is a directory", path);
	if (!S_ISREG(st->st_mode) && !(flags & FROM_PIPE))
		return err_set(text, ERR_IO, "%s is not a regular file", path);
	/* A terminal has nothing that others could read later. */
	if ((flags & FOR_OWNER) && is_kept && !is_for_us(fd, st))
		return refuse_permissions(fd, st, path, text);
	return ERR_OK;
}

static bool is_stdin(const char *path)
{
	return strcmp(path, "-") == 0 || strcmp(path, "/dev/stdin") == 0;
}

/* Without O_NONBLOCK a FIFO in the file's place would hang us; with it one that
 * nobody writes to yet would be empty. A socket as stdin cannot be opened. */
static int open_to_read(const char *path, int flags)
{
	if (!(flags & FROM_PIPE))
		return open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	if (is_stdin(path))
		return fcntl(STDIN_FILENO, F_DUPFD_CLOEXEC, 0);
	return open(path, O_RDONLY | O_CLOEXEC | O_NOCTTY);
}

static enum err read_checked(uint8_t **data, size_t *size, const char *path,
			     size_t max, int flags, struct err_text *text)
{
	int fd = open_to_read(path, flags);
	struct stat st;
	enum err e;

	if ((flags & FROM_PIPE) && strcmp(path, "-") == 0)
		path = "stdin";
	if (fd < 0)
		return file_fail(text, errno, "open", path);
	if (fstat(fd, &st) != 0)
		e = file_fail(text, errno, "stat", path);
	else
		e = check_kind(fd, &st, path, flags, text);
	if (!e && S_ISREG(st.st_mode))
		e = read_regular(data, size, fd, &st, max, path, text);
	else if (!e)
		e = read_stream(data, size, fd, max, path, text);
	close(fd);
	return e;
}

enum err file_read(uint8_t **data, size_t *size, const char *path, size_t max,
		   struct err_text *text)
{
	return read_checked(data, size, path, max, 0, text);
}

enum err file_read_private(uint8_t **data, size_t *size, const char *path,
			   size_t max, struct err_text *text)
{
	return read_checked(data, size, path, max, FOR_OWNER, text);
}

enum err file_read_once(uint8_t **data, size_t *size, const char *path,
			size_t max, struct err_text *text)
{
	return read_checked(data, size, path, max, FROM_PIPE, text);
}

enum err file_read_private_once(uint8_t **data, size_t *size, const char *path,
				size_t max, struct err_text *text)
{
	return read_checked(data, size, path, max, FOR_OWNER | FROM_PIPE, text);
}

enum err file_sync_folder(const char *path, struct err_text *text)
{
	const char *slash = strrchr(path, '/');
	char folder[FILE_PATH_BYTES] = ".";
	enum err e = ERR_OK;
	int fd;

	if (slash) {
		size_t size = slash == path ? 1 : (size_t)(slash - path);

		if (size >= sizeof(folder))
			return err_set(text, ERR_IO, "path too long");
		memcpy(folder, path, size);
		folder[size] = 0;
	}
	fd = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (fd < 0)
		return file_fail(text, errno, "open", folder);
	if (fsync(fd) != 0)
		e = file_fail(text, errno, "sync", folder);
	close(fd);
	return e;
}

int file_lock_folder(const char *dir)
{
	const int fd = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);

	if (fd < 0 || flock(fd, LOCK_EX) == 0)
		return fd;

	const int error_number = errno;

	(void)close(fd);
	errno = error_number;
	return -1;
}

/* A synced temporary file beside `path`; its name goes into `temporary`. */
static enum err write_temporary(char temporary[FILE_PATH_BYTES],
				const char *path, const void *data, size_t size,
				unsigned permissions, struct err_text *text)
{
	int n = snprintf(temporary, FILE_PATH_BYTES, "%s.XXXXXX", path);
	enum err e = ERR_OK;
	int fd;

	if (n < 0 || n >= FILE_PATH_BYTES)
		return err_set(text, ERR_IO, "path too long");
	fd = mkostemp(temporary, O_CLOEXEC);
	if (fd < 0)
		return file_fail(text, errno, "create", path);
	if (!file_write_all(fd, data, size) ||
	    fchmod(fd, (mode_t)permissions) != 0 || fsync(fd) != 0)
		e = file_fail(text, errno, "write", path);
	if (close(fd) != 0 && e == ERR_OK)
		e = file_fail(text, errno, "close", path);
	if (e != ERR_OK)
		unlink(temporary);
	return e;
}

static enum err replace(const char *path, const void *data, size_t size,
			unsigned permissions, struct err_text *text)
{
	char temporary[FILE_PATH_BYTES];
	enum err e =
		write_temporary(temporary, path, data, size, permissions, text);

	if (e != ERR_OK)
		return e;
	owner_inherit(temporary, path);
	if (rename(temporary, path) != 0) {
		e = file_fail(text, errno, "rename", path);
		unlink(temporary);
		return e;
	}
	return file_sync_folder(path, text);
}

enum err file_replace(const char *path, const void *data, size_t size,
		      unsigned permissions, struct err_text *text)
{
	const struct owner_ids previous = owner_enter(path);
	const enum err e = replace(path, data, size, permissions, text);

	owner_leave(previous);
	return e;
}

static enum err create(const char *path, const void *data, size_t size,
		       unsigned permissions, struct err_text *text)
{
	char temporary[FILE_PATH_BYTES];
	enum err e =
		write_temporary(temporary, path, data, size, permissions, text);

	if (e != ERR_OK)
		return e;
	/* link, unlike rename, never takes the place of a file. */
	if (link(temporary, path) != 0)
		e = file_fail(text, errno, "create", path);
	unlink(temporary);
	return e == ERR_OK ? file_sync_folder(path, text) : e;
}

enum err file_create(const char *path, const void *data, size_t size,
		     unsigned permissions, struct err_text *text)
{
	const struct owner_ids previous = owner_enter(path);
	const enum err e = create(path, data, size, permissions, text);

	owner_leave(previous);
	return e;
}

enum err file_move(const char *from, const char *to, struct err_text *text)
{
	owner_inherit(from, to);
	if (rename(from, to) != 0)
		return file_fail(text, errno, "rename to", to);
	return file_sync_folder(to, text);
}

enum err file_make_folder(char out[FILE_PATH_BYTES], const char *dir,
			  const char *name, struct err_text *text)
{
	if (file_path(out, dir, name) != ERR_OK)
		return err_set(text, ERR_IO, "path too long");
	if (owner_mkdir(out, 0750) == 0)
		return file_sync_folder(out, text);
	return errno == EEXIST
		       ? ERR_OK
		       : file_fail(text, errno, "create directory", out);
}

static int remove_entry(const char *path, const struct stat *st, int kind,
			struct FTW *place)
{
	(void)st;
	(void)kind;
	(void)place;
	return remove(path);
}

enum err file_remove_tree(const char *dir, const char *name,
			  struct err_text *text)
{
	char path[FILE_PATH_BYTES];

	if (file_path(path, dir, name) != ERR_OK)
		return err_set(text, ERR_IO, "path too long");
	if (nftw(path, remove_entry, 8, FTW_DEPTH | FTW_PHYS) == 0)
		return file_sync_folder(path, text);
	return errno == ENOENT ? ERR_OK
			       : file_fail(text, errno, "remove", path);
}

bool file_is_there(const char *dir, const char *name)
{
	char path[FILE_PATH_BYTES];

	return file_path(path, dir, name) == ERR_OK && access(path, F_OK) == 0;
}
