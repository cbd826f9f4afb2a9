#include "db/snapshot_file.h"

#include "base/clock.h"
#include "db/stored_state.h"
#include "ledger/statetree_undo.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#define MAGIC	     "bcai-gov snapshot\n"
#define MAGIC_BYTES  (sizeof(MAGIC) - 1)
#define FILE_VERSION 1u
#define FRONT_BYTES  (MAGIC_BYTES + 1)
#define BACK_BYTES   4u
#define UNFINISHED   SNAPSHOT_FOLDER "/unfinished"
/* Free space reserved for the store, because a failed write stops the node. */
#define SPARE_BYTES (UINT64_C(128) << 20)
/* About half a millisecond of work, then a pause. */
#define STRIDE_RECORDS 512u
#define PAUSE_MS       2u
/* Well below the timeout of a joining node. */
#define PAUSED_MS_MAX 15000u

/* ---- Names ---- */

enum err snapshot_path(char out[FILE_PATH_BYTES], const char *data_dir,
		       uint64_t height)
{
	char name[sizeof(SNAPSHOT_FOLDER) + 24];

	snprintf(name, sizeof(name), SNAPSHOT_FOLDER "/%" PRIu64, height);
	return file_path(out, data_dir, name);
}

uint64_t snapshot_newest(const char *data_dir, uint64_t most)
{
	char path[FILE_PATH_BYTES];
	uint64_t newest = 0;
	DIR *d = file_path(path, data_dir, SNAPSHOT_FOLDER) ? NULL
							    : opendir(path);

	if (!d)
		return 0;
	for (struct dirent *e = readdir(d); e; e = readdir(d)) {
		char *end;
		uint64_t height = strtoull(e->d_name, &end, 10);

		if (!*end && height <= most && height > newest)
			newest = height;
	}
	closedir(d);
	return newest;
}

enum err snapshot_remove_all(const char *data_dir, struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	uint64_t height = UINT64_MAX;
	enum err e = file_remove_tree(data_dir, UNFINISHED, text);

	while (!e && (height = snapshot_newest(data_dir, height - 1)) > 0) {
		e = snapshot_path(path, data_dir, height);
		if (!e && unlink(path) != 0 && errno != ENOENT)
			e = file_fail(text, errno, "remove", path);
	}
	if (!e && file_path(path, data_dir, SNAPSHOT_FOLDER) == ERR_OK)
		(void)rmdir(path);
	return e;
}

/* ---- Reading ---- */

static enum err read_at(const struct snapshot_file *f, uint8_t *out,
			uint64_t offset, size_t size, struct err_text *text)
{
	ssize_t got = 0;

	if (offset <= f->size && size <= f->size - offset) {
		if (f->container.read)
			return f->container.read(f->container.context, out,
						 offset, size, text);
		got = pread(f->fd, out, size, (off_t)offset);
	}
	if (got < 0)
		return file_fail(text, errno, "read", "a state snapshot");
	if ((size_t)got != size)
		return err_set(text, ERR_DATA_DAMAGED,
			       "the state snapshot is truncated");
	return ERR_OK;
}

static enum err read_head_size(const struct snapshot_file *f, size_t *size,
			       struct err_text *text)
{
	uint8_t front[FRONT_BYTES] = {0}, back[BACK_BYTES] = {0};
	struct reader r;
	enum err e = read_at(f, front, 0, sizeof(front), text);

	if (!e)
		e = read_at(f, back, f->size - BACK_BYTES, BACK_BYTES, text);
	if (e)
		return e;
	if (memcmp(front, MAGIC, MAGIC_BYTES) != 0 || front[MAGIC_BYTES] == 0)
		return err_set(text, ERR_DATA_DAMAGED,
			       "the file is not a state snapshot");
	if (front[MAGIC_BYTES] > FILE_VERSION)
		return err_set(
			text, ERR_DATA_NEWER,
			"the state snapshot has unsupported format version %u",
			front[MAGIC_BYTES]);
	reader_init(&r, back, sizeof(back));
	*size = read_u32(&r);
	if (*size > SNAPSHOT_HEAD_BYTES_MAX)
		return err_set(text, ERR_DATA_DAMAGED,
			       "the state snapshot has no valid header");
	return ERR_OK;
}

static enum err read_head(struct snapshot_file *f, const struct hash *genesis,
			  struct err_text *text)
{
	struct err_text why = {
		"the size of its chunks does not match its header"};
	uint8_t *raw;
	size_t size = 0;
	enum err e = read_head_size(f, &size, text);

	if (e)
		return e;
	raw = mem_alloc(size + 1);
	e = read_at(f, raw, f->size - BACK_BYTES - size, size, text);
	if (!e && (snapshot_head_read(&f->head, genesis,
				      (struct bytes){raw, size}, &why) ||
		   FRONT_BYTES + f->head->bytes + size + BACK_BYTES != f->size))
		e = err_set(text, ERR_DATA_DAMAGED,
			    "invalid state snapshot: %.200s", why.text);
	free(raw);
	return e;
}

/* Takes the descriptor of `place`. */
static enum err open_place(struct snapshot_file **out,
			   struct snapshot_file place,
			   const struct hash *genesis, struct err_text *text)
{
	struct snapshot_file *f = mem_copy(&place, sizeof(place));
	const enum err e = read_head(f, genesis, text);

	if (e)
		snapshot_file_close(&f);
	*out = f;
	return e;
}

enum err snapshot_file_open_in(struct snapshot_file **out,
			       struct snapshot_container container,
			       uint64_t size, const struct hash *genesis,
			       struct err_text *text)
{
	return open_place(out,
			  (struct snapshot_file){.fd = -1,
						 .container = container,
						 .size = size},
			  genesis, text);
}

enum err snapshot_file_open(struct snapshot_file **out, const char *path,
			    int flags, const struct hash *genesis,
			    struct err_text *text)
{
	int fd = open(path, flags | O_CLOEXEC);
	struct stat st;
	enum err e;

	*out = NULL;
	if (fd < 0)
		return file_fail(text, errno, "open", path);
	if (fstat(fd, &st) == 0)
		return open_place(
			out,
			(struct snapshot_file){.fd = fd,
					       .size = (uint64_t)st.st_size},
			genesis, text);
	e = file_fail(text, errno, "stat", path);
	close(fd);
	return e;
}

void snapshot_file_close(struct snapshot_file **f)
{
	if (!*f)
		return;
	if ((*f)->fd >= 0)
		close((*f)->fd);
	snapshot_head_free(&(*f)->head);
	free(*f);
	*f = NULL;
}

enum err snapshot_file_read(const struct snapshot_file *f, uint8_t *out,
			    uint32_t chunk, struct err_text *text)
{
	const struct subtree *c = &f->head->chunks[chunk];

	return read_at(f, out, FRONT_BYTES + c->offset, c->size, text);
}

enum err snapshot_file_each(const struct snapshot_file *f,
			    snapshot_visit *visit, void *context,
			    struct err_text *text)
{
	uint8_t *room = mem_alloc(SNAPSHOT_CHUNK_BYTES_MAX);
	enum err e = ERR_OK;

	for (uint32_t i = 0; !e && i < f->head->count; i++) {
		const struct bytes raw = {room, f->head->chunks[i].size};

		e = snapshot_file_read(f, room, i, text);
		if (!e && !snapshot_chunk_holds(&f->head->chunks[i], raw))
			e = err_set(text, ERR_DATA_DAMAGED,
				    "chunk %u of the state snapshot at height "
				    "%" PRIu64 " is corrupt",
				    i, f->head->header.height);
		if (!e && !snapshot_chunk_each(raw, visit, context))
			break;
	}
	free(room);
	return e;
}

/* ---- Writing ---- */

static enum err write_at(int fd, uint64_t offset, const void *data, size_t size,
			 struct err_text *text)
{
	if (lseek(fd, (off_t)offset, SEEK_SET) < 0 ||
	    !file_write_all(fd, data, size))
		return file_fail(text, errno, "write", "a state snapshot");
	return ERR_OK;
}

/* Write the data before and after the chunks, which take `bytes` bytes. */
static enum err write_frame(int fd, uint64_t bytes, struct bytes head,
			    struct err_text *text)
{
	uint8_t front[FRONT_BYTES] = MAGIC, back[BACK_BYTES];
	uint64_t end = FRONT_BYTES + bytes;
	struct writer w;
	enum err e;

	front[MAGIC_BYTES] = FILE_VERSION;
	writer_init(&w, back, sizeof(back));
	write_u32(&w, (uint32_t)head.size);
	e = write_at(fd, 0, front, sizeof(front), text);
	if (!e)
		e = write_at(fd, end, head.data, head.size, text);
	return e ? e : write_at(fd, end + head.size, back, sizeof(back), text);
}

static enum err create(int *fd, const char *path, struct err_text *text)
{
	*fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0640);
	return *fd < 0 ? file_fail(text, errno, "create", path) : ERR_OK;
}

enum err snapshot_file_begin(struct snapshot_file **out, const char *path,
			     const struct snapshot_head *head,
			     const struct hash *genesis, struct err_text *text)
{
	int fd;
	enum err e = create(&fd, path, text);

	*out = NULL;
	if (e)
		return e;
	e = write_frame(fd, head->bytes, (struct bytes){head->raw, head->size},
			text);
	close(fd);
	return e ? e : snapshot_file_open(out, path, O_RDWR, genesis, text);
}

enum err snapshot_file_write(const struct snapshot_file *f, uint32_t chunk,
			     const uint8_t *data, struct err_text *text)
{
	const struct subtree *c = &f->head->chunks[chunk];

	return write_at(f->fd, FRONT_BYTES + c->offset, data, c->size, text);
}

enum err snapshot_file_publish(const struct snapshot_file *f, const char *path,
			       const char *data_dir, struct err_text *text)
{
	char name[FILE_PATH_BYTES];
	enum err e = file_make_folder(name, data_dir, SNAPSHOT_FOLDER, text);

	if (!e)
		e = snapshot_path(name, data_dir, f->head->header.height);
	if (!e && fsync(f->fd) != 0)
		e = file_fail(text, errno, "sync", path);
	return e ? e : file_move(path, name, text);
}

/* ---- Creating a snapshot from a store ---- */

struct making {
	int fd;
	struct snapshot_cutter *cutter;
	uint64_t written; /* of chunks */
	uint64_t records;
	struct snapshot_pace *pace;
	const atomic_bool *stop;
	enum err error;
	struct err_text *text;
	struct writer w;
	uint8_t room[2 * SNAPSHOT_CHUNK_BYTES_MAX];
};

static enum err flush(struct making *m)
{
	const uint64_t offset = FRONT_BYTES + m->written;
	const size_t size = m->w.size;
	struct statvfs disk;
	enum err e;

	if (atomic_load(m->stop))
		return ERR_SHUTTING_DOWN;
	if (fstatvfs(m->fd, &disk) == 0 &&
	    (uint64_t)disk.f_bavail * disk.f_frsize < SPARE_BYTES)
		return err_set(m->text, ERR_DISK_FULL,
			       "the disk is nearly full");
	e = write_at(m->fd, offset, m->room, size, m->text);
	/* Sync in pieces: one large sync would delay consensus votes. */
	(void)sync_file_range(m->fd, (off_t)offset, (off_t)size,
			      SYNC_FILE_RANGE_WRITE |
				      SYNC_FILE_RANGE_WAIT_AFTER);
	m->written += size;
	writer_init(&m->w, m->room, sizeof(m->room));
	return e;
}

static void give_way(struct snapshot_pace *pace)
{
	if (!atomic_load(&pace->busy) || pace->paused_ms >= PAUSED_MS_MAX)
		return;
	clock_sleep_ms(PAUSE_MS);
	pace->paused_ms += PAUSE_MS;
}

static bool add_record(void *context, struct bytes key, struct bytes record)
{
	struct making *m = context;

	if (m->pace && ++m->records % STRIDE_RECORDS == 0)
		give_way(m->pace);
	if (!snapshot_cutter_add(m->cutter, &m->w, key, record))
		m->error = err_set(m->text, ERR_DATA_DAMAGED,
				   "a stored state record is invalid");
	else if (m->w.size >= SNAPSHOT_CHUNK_BYTES_MAX)
		m->error = flush(m);
	return m->error == ERR_OK;
}

static enum err write_state(struct making *m, const struct snapshot_order *o)
{
	struct undo_merge merge = {.visit = add_record, .context = m};
	struct writer head;
	size_t room;
	enum err e;

	undo_merge_begin(&merge, o->undo);
	e = stored_state_each(o->view, undo_merge_add, &merge, m->text);
	undo_merge_end(&merge);
	if (!e)
		e = m->error ? m->error : flush(m);
	if (e)
		return e;
	room = snapshot_cutter_head_bytes(m->cutter);
	writer_init(&head, mem_resize(NULL, room), room);
	snapshot_cutter_head(m->cutter, &head, &o->header, o->certificate);
	if (head.bad)
		e = err_set(m->text, ERR_TOO_LARGE,
			    "the state has more than %u chunks",
			    SNAPSHOT_CHUNKS_MAX);
	else
		e = write_frame(m->fd, m->written,
				(struct bytes){head.data, head.size}, m->text);
	free(head.data);
	return e;
}

static enum err write_file(const char *path, const struct snapshot_order *order,
			   const atomic_bool *stop, struct err_text *text)
{
	struct making *m = mem_alloc(sizeof(*m));
	enum err e = create(&m->fd, path, text);

	if (!e) {
		m->cutter = snapshot_cutter_new(SNAPSHOT_CUT_BYTES);
		m->pace = order->pace;
		m->stop = stop;
		m->text = text;
		writer_init(&m->w, m->room, sizeof(m->room));
		e = write_state(m, order);
		snapshot_cutter_free(&m->cutter);
		close(m->fd);
	}
	free(m);
	return e;
}

enum err snapshot_file_make(struct snapshot_file **out,
			    const struct snapshot_order *order,
			    const atomic_bool *stop, struct err_text *text)
{
	const char *dir = order->data_dir;
	char path[FILE_PATH_BYTES];
	enum err e = file_make_folder(path, dir, SNAPSHOT_FOLDER, text);

	*out = NULL;
	if (!e)
		e = file_path(path, dir, UNFINISHED);
	if (e)
		return e;
	e = write_file(path, order, stop, text);
	/* This compares the root with the certified one. */
	if (!e)
		e = snapshot_file_open(out, path, O_RDONLY, order->genesis,
				       text);
	if (*out)
		e = snapshot_file_publish(*out, path, dir, text);
	if (e) {
		snapshot_file_close(out);
		unlink(path);
	}
	return e;
}
