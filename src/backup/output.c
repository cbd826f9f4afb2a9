#include "backup/output.h"

#include "base/arena.h"
#include "base/libc.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#define FLUSH_BYTES (UINT64_C(1) << 20)
#define SPARE_MIB   256u
#define OWN_FILES   "/proc/self/fd"

/* The number of segments per write. */
#define WRITE_SEGMENTS 16u

struct backup_segments {
	const struct backup_cipher *cipher;
	uint64_t count;
	uint8_t clear[BACKUP_SEGMENT_BYTES];
	uint8_t stored[WRITE_SEGMENTS * BACKUP_STORED_SEGMENT_BYTES];
	size_t clear_size, stored_size;
};

static enum err create(struct backup_output *o, struct err_text *text)
{
	char name[FILE_PATH_BYTES], folder[FILE_PATH_BYTES];

	if (snprintf(name, sizeof(name), "%s.unfinished-XXXXXX", o->path) >=
	    (int)sizeof(name))
		return err_set(text, ERR_IO, "path too long");
	snprintf(folder, sizeof(folder), "%s", name);
	if (access(OWN_FILES, X_OK) == 0)
		o->fd = open(dirname(folder), O_TMPFILE | O_RDWR | O_CLOEXEC,
			     0600);
	if (o->fd >= 0)
		return ERR_OK;
	o->fd = mkostemp(name, O_CLOEXEC);
	if (o->fd < 0)
		return file_fail(text, errno, "create", o->path);
	snprintf(o->temporary, sizeof(o->temporary), "%s", name);
	return ERR_OK;
}

enum err backup_output_init(struct backup_output *o, const char *path,
			    const char *spared, struct err_text *text)
{
	struct stat own, other;
	enum err e;

	*o = (struct backup_output){.path = path, .fd = -1};
	hasher_init(&o->hasher, BACKUP_DOMAIN);
	if (lstat(path, &other) == 0)
		return err_set(text, ERR_FILE_EXISTS, "%s%s", path,
			       S_ISDIR(other.st_mode)
				       ? " is a directory; specify a file name"
				       : "");
	e = create(o, text);
	o->shares_disk = !e && spared && fstat(o->fd, &own) == 0 &&
			 stat(spared, &other) == 0 &&
			 own.st_dev == other.st_dev;
	return e;
}

void backup_output_fini(struct backup_output *o)
{
	if (o->fd >= 0)
		close(o->fd);
	if (o->temporary[0])
		unlink(o->temporary);
	free(o->segments);
}

/* Fail if `bytes` more would leave too little space for the node. */
static enum err check_spare(const struct backup_output *o, uint64_t bytes,
			    struct err_text *text)
{
	struct statvfs disk;

	if (!o->shares_disk || fstatvfs(o->fd, &disk) != 0 ||
	    (uint64_t)disk.f_bavail * disk.f_frsize >=
		    ((uint64_t)SPARE_MIB << 20) + bytes)
		return ERR_OK;
	return err_set(text, ERR_DISK_FULL,
		       "the backup would leave less than %u MiB free for the "
		       "node; write it to another disk",
		       SPARE_MIB);
}

/* Sync in pieces, because one large sync would delay the syncs of consensus
 * votes. fsync does not repeat an error that is reported here. */
static enum err flush(struct backup_output *o, struct err_text *text)
{
	if (sync_file_range(o->fd, 0, 0,
			    SYNC_FILE_RANGE_WAIT_BEFORE |
				    SYNC_FILE_RANGE_WRITE) != 0 &&
	    (errno == EIO || file_error(errno) == ERR_DISK_FULL))
		return file_fail(text, errno, "write", o->path);
	o->flushed = o->size;
	return ERR_OK;
}

static enum err store(void *output, struct bytes data, struct err_text *text)
{
	struct backup_output *o = output;
	const enum err e = check_spare(o, data.size + HASH_BYTES, text);

	if (e)
		return e;
	if (!file_write_all(o->fd, data.data, data.size))
		return file_fail(text, errno, "write", o->path);
	o->size += data.size;
	return o->size - o->flushed >= FLUSH_BYTES ? flush(o, text) : ERR_OK;
}

enum err backup_output_encrypt(struct backup_output *o,
			       struct backup_cipher *cipher, const char *words,
			       const struct backup_about *about,
			       struct bytes envelope, struct err_text *text)
{
	o->segments = mem_alloc(sizeof(*o->segments));
	o->segments->cipher = cipher;
	return backup_front_write(&cipher->front, words, about, envelope, store,
				  o, text);
}

static enum err end_segment(struct backup_output *o, bool is_last,
			    struct err_text *text)
{
	struct backup_segments *s = o->segments;

	stream_encrypt(s->stored + s->stored_size,
		       (struct bytes){s->clear, s->clear_size}, &s->cipher->key,
		       (struct stream_position){&s->cipher->front.hash,
						s->count++, is_last});
	s->stored_size += s->clear_size + STREAM_SEGMENT_EXTRA_BYTES;
	s->clear_size = 0;
	if (!is_last && s->stored_size < sizeof(s->stored))
		return ERR_OK;

	const struct bytes data = {s->stored, s->stored_size};

	s->stored_size = 0;
	return store(o, data, text);
}

/* A full segment waits for more data, because it may be the last. */
static enum err put_encrypted(struct backup_output *o, struct bytes data,
			      struct err_text *text)
{
	struct backup_segments *s = o->segments;
	enum err e = ERR_OK;

	while (!e && data.size > 0) {
		const size_t space = sizeof(s->clear) - s->clear_size;
		const size_t size = data.size < space ? data.size : space;

		memcpy(s->clear + s->clear_size, data.data, size);
		s->clear_size += size;
		data.data += size;
		data.size -= size;
		if (data.size > 0)
			e = end_segment(o, false, text);
	}
	return e;
}

enum err backup_output_put(struct backup_output *o, struct bytes data,
			   struct err_text *text)
{
	if (o->segments)
		return put_encrypted(o, data, text);
	hasher_add(&o->hasher, data.data, data.size);
	return store(o, data, text);
}

static enum err sync_and_evict(struct backup_output *o, struct err_text *text)
{
	if (fsync(o->fd) != 0)
		return file_fail(text, errno, "write", o->path);
	(void)posix_fadvise(o->fd, 0, 0, POSIX_FADV_DONTNEED);
	return ERR_OK;
}

enum err backup_output_end(struct backup_output *o, struct err_text *text)
{
	struct hash sum;

	if (o->segments)
		sum = o->segments->cipher->front.hash;
	else
		hasher_final(&o->hasher, &sum);

	const struct bytes body = {sum.b, HASH_BYTES};
	enum err e = o->segments ? put_encrypted(o, body, text)
				 : store(o, body, text);

	if (!e && o->segments)
		e = end_segment(o, true, text);
	return e ? e : sync_and_evict(o, text);
}

enum err backup_output_put_slots(struct backup_output *o, struct err_text *text)
{
	const struct backup_front *front = &o->segments->cipher->front;
	struct backup_front stored = *front;

	if (lseek(o->fd, (off_t)backup_front_slots_start(front), SEEK_SET) <
		    0 ||
	    !file_write_all(o->fd, &front->slots, sizeof(front->slots)))
		return file_fail(text, errno, "write", o->path);

	const enum err e = sync_and_evict(o, text);

	return e ? e : backup_front_read(&stored, o->fd, text);
}

static bool give_name(const struct backup_output *o)
{
	char own[sizeof(OWN_FILES) + 16];

	/* FAT has no links, and NFS no such rename. */
	if (o->temporary[0])
		return link(o->temporary, o->path) == 0 ||
		       (errno != EEXIST &&
			libc_rename_no_replace(o->temporary, o->path));
	snprintf(own, sizeof(own), OWN_FILES "/%d", o->fd);
	return linkat(AT_FDCWD, own, AT_FDCWD, o->path, AT_SYMLINK_FOLLOW) == 0;
}

enum err backup_output_publish(struct backup_output *o, struct err_text *text)
{
	if (!give_name(o) || fsync(o->fd) != 0)
		return file_fail(text, errno, "create", o->path);
	return file_sync_folder(o->path, text);
}
