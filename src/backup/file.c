#include "backup/file.h"

#include "base/arena.h"
#include "base/assert.h"
#include "base/files.h"
#include "storage/store_impl.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#define PIECE_BYTES ((size_t)256 << 10)

static enum err damaged(struct err_text *text, uint64_t at)
{
	return err_set(text, ERR_CHECK_FAILED,
		       "the backup is corrupt at or after byte %" PRIu64, at);
}

static enum err cut_short(const struct backup_file *f, struct err_text *text)
{
	return err_set(text, ERR_CHECK_FAILED,
		       "the backup is truncated: it ends after %" PRIu64
		       " bytes",
		       f->stored_size);
}

enum err backup_file_read(const struct backup_file *f, void *out,
			  uint64_t start, size_t size, struct err_text *text)
{
	if (start > f->size || size > f->size - start)
		return cut_short(f, text);

	const struct backup_span range = {start, size};

	return f->cipher ? backup_cipher_read(f->cipher, f->fd, f->stored_size,
					      out, range, text)
			 : backup_read_stored(f->fd, out, range, text);
}

bool backup_file_has_keys(const struct backup_file *f)
{
	return f->cipher ? backup_front_has_keys(&f->cipher->front)
			 : f->parts[BACKUP_SECRETS].size > 0;
}

static enum err read_snapshot(const void *file, void *out, uint64_t offset,
			      size_t size, struct err_text *text)
{
	const struct backup_file *f = file;

	return backup_file_read(
		f, out, f->parts[BACKUP_SNAPSHOT].start + offset, size, text);
}

enum err backup_file_snapshot(struct snapshot_file **out,
			      const struct backup_file *f,
			      struct err_text *text)
{
	return snapshot_file_open_in(
		out, (struct snapshot_container){read_snapshot, f},
		f->parts[BACKUP_SNAPSHOT].size, &f->about.genesis, text);
}

enum err backup_file_part(const struct backup_file *f, uint8_t **out,
			  enum backup_kind kind, struct err_text *text)
{
	const struct backup_span *part = &f->parts[kind];

	*out = mem_alloc(part->size + 1);
	return backup_file_read(f, *out, part->start, part->size, text);
}

enum err backup_file_frame(const struct backup_file *f,
			   struct backup_frame *out, uint64_t at,
			   struct err_text *text)
{
	uint8_t raw[BACKUP_FRAME_BYTES] = {0};
	enum err e = backup_file_read(f, raw, at, sizeof(raw), text);

	*out = (struct backup_frame){BACKUP_END, 0};
	if (e)
		return e;
	if (!backup_frame_read(out, raw))
		return damaged(text, at);
	return out->size > f->size - at - sizeof(raw) ? cut_short(f, text)
						      : ERR_OK;
}

/* --- Sequential reading --- */

struct walk {
	struct hasher hasher;
	const struct backup_file *f;
	uint64_t at;
	uint8_t *room;
	size_t room_size;
	uint8_t last_key[STORE_KEY_BYTES_MAX];
	size_t last_size;
	backup_visit *visit;
	void *context;
	struct err_text *text;
};

static enum err take(struct walk *w, size_t size)
{
	enum err e;

	if (size > w->room_size) {
		w->room = mem_resize(w->room, size);
		w->room_size = size;
	}
	e = backup_file_read(w->f, w->room, w->at, size, w->text);
	if (!e && !w->f->cipher)
		hasher_add(&w->hasher, w->room, size);
	w->at += size;
	return e;
}

/* Reject duplicate and unordered keys: a restore would write records that the
 * verification's lookups never saw. */
static bool page_follows(struct walk *w, struct bytes page)
{
	struct bytes last = {w->last_key, w->last_size}, key, value;
	struct reader r;

	reader_init(&r, page.data, page.size);
	while (backup_record_read(&r, &key, &value)) {
		if (store_compare(last, key) >= 0 ||
		    !backup_key_is_possible(key))
			return false;
		last = key;
	}
	memmove(w->last_key, last.data, last.size);
	w->last_size = last.size;
	return reader_done(&r);
}

static enum err walk_body(struct walk *w, const struct backup_frame *frame)
{
	const bool is_page = frame->kind == BACKUP_PAGE;
	enum err e = ERR_OK;

	for (uint64_t left = frame->size; !e && left > 0;) {
		const size_t size =
			is_page || left < PIECE_BYTES ? left : PIECE_BYTES;
		struct backup_piece piece = {.kind = frame->kind,
					     .start = w->at,
					     .is_last = size == left};

		e = take(w, size);
		piece.data = (struct bytes){w->room, size};
		if (!e && is_page && !page_follows(w, piece.data))
			e = damaged(w->text, piece.start);
		if (!e)
			e = w->visit(w->context, &piece, w->text);
		left -= size;
	}
	return e;
}

/* SPEC backup 2 */
static enum err walk_frames(struct walk *w)
{
	for (unsigned last = 0;;) {
		uint8_t head[BACKUP_FRAME_BYTES];
		struct backup_frame frame;
		enum err e = backup_file_frame(w->f, &frame, w->at, w->text);

		if (e)
			return e;
		if (frame.kind <= last && frame.kind != BACKUP_PAGE)
			return damaged(w->text, w->at);
		last = frame.kind;
		backup_frame_write(head, frame.kind, frame.size);
		hasher_add(&w->hasher, head, sizeof(head));
		w->at += sizeof(head);
		if (frame.kind == BACKUP_END)
			return ERR_OK;
		e = walk_body(w, &frame);
		if (e)
			return e;
	}
}

static enum err walk_words(struct walk *w)
{
	uint8_t front[BACKUP_WORDS_BYTES];
	size_t size = w->f->size < sizeof(front) ? w->f->size : sizeof(front);
	enum err e = backup_file_read(w->f, front, 0, size, w->text);

	if (!e)
		e = backup_words_end(&size, (struct bytes){front, size},
				     w->text);
	return e ? e : take(w, size);
}

static enum err walk(const struct backup_file *f, struct hash *sum,
		     backup_visit *visit, void *context, struct err_text *text)
{
	struct walk w = {
		.f = f, .visit = visit, .context = context, .text = text};
	struct hash written;
	enum err e;

	hasher_init(&w.hasher, BACKUP_DOMAIN);
	e = walk_words(&w);
	if (!e)
		e = walk_frames(&w);
	free(w.room);
	if (!e)
		e = backup_file_read(f, written.b, w.at, HASH_BYTES, text);
	if (e)
		return e;
	/* Decryption has authenticated every byte, so no second hash is needed.
	 */
	if (f->cipher)
		*sum = f->cipher->front.hash;
	else
		hasher_final(&w.hasher, sum);
	if (!hash_equal(sum, &written))
		return err_set(
			text, ERR_CHECK_FAILED,
			"the backup is corrupt: its checksum does not match");
	if (w.at + HASH_BYTES != f->size)
		return err_set(text, ERR_CHECK_FAILED,
			       "the backup ends after %" PRIu64
			       " bytes, but the file has trailing data",
			       w.at + HASH_BYTES);
	return ERR_OK;
}

enum err backup_file_each(const struct backup_file *f, backup_visit *visit,
			  void *context, struct err_text *text)
{
	struct hash sum;
	enum err e = walk(f, &sum, visit, context, text);

	if (!e && !hash_equal(&sum, &f->hash))
		e = err_set(text, ERR_CHECK_FAILED,
			    "the backup has changed since it was verified");
	return e;
}

/* --- Opening --- */

struct opening {
	struct backup_file *f;
	size_t marks_max;
	backup_visit *visit;
	void *context;
};

/* When the array of marks is full, every second mark is dropped. */
static void mark_page(struct backup_file *f, size_t most, uint64_t at)
{
	if (f->pages++ % f->stride != 0)
		return;
	if (f->mark_count == most) {
		f->mark_count /= 2;
		f->stride *= 2;
		for (size_t i = 0; i < f->mark_count; i++)
			f->marks[i] = f->marks[2 * i];
	}
	f->marks[f->mark_count++] = at;
}

static enum err note_piece(void *context, const struct backup_piece *piece,
			   struct err_text *text)
{
	const struct opening *o = context;

	if (piece->kind == BACKUP_PAGE) {
		mark_page(o->f, o->marks_max,
			  piece->start - BACKUP_FRAME_BYTES);
		o->f->pages_end = piece->start + piece->data.size;
	} else {
		struct backup_span *part = &o->f->parts[piece->kind];

		if (part->size == 0)
			part->start = piece->start;
		part->size += piece->data.size;
	}
	return o->visit ? o->visit(o->context, piece, text) : ERR_OK;
}

static bool matches_label(const struct backup_about *a,
			  const struct backup_about *label)
{
	return hash_equal(&a->genesis, &label->genesis) &&
	       public_key_equal(&a->node, &label->node) &&
	       a->made_ms == label->made_ms && a->height == label->height;
}

static enum err read_about(struct backup_file *f, struct err_text *text)
{
	enum err e = backup_file_part(f, &f->about_raw, BACKUP_ABOUT, text);
	const struct bytes raw = {f->about_raw, f->parts[BACKUP_ABOUT].size};

	if (e)
		return e;
	if (!backup_about_read(&f->about, raw) || f->pages == 0 ||
	    f->parts[BACKUP_GENESIS].size == 0 ||
	    (f->cipher &&
	     (f->parts[BACKUP_SECRETS].size > 0 ||
	      !matches_label(&f->about, &f->cipher->front.label))) ||
	    (f->about.snapshot > 0) != (f->parts[BACKUP_SNAPSHOT].size > 0))
		return err_set(
			text, ERR_CHECK_FAILED,
			"the contents of the backup do not match its metadata");
	return ERR_OK;
}

enum err backup_file_open(struct backup_file **out, int fd, size_t marks,
			  backup_visit *visit, void *context,
			  struct err_text *text)
{
	return backup_file_decrypt(out, fd, NULL, marks, visit, context, text);
}

enum err backup_file_decrypt(struct backup_file **out, int fd,
			     const struct backup_cipher *cipher, size_t marks,
			     backup_visit *visit, void *context,
			     struct err_text *text)
{
	struct opening o = {NULL, marks, visit, context};
	struct stat st;
	enum err e;

	assert(marks > 0 && marks % 2 == 0);
	*out = NULL;
	if (fstat(fd, &st) != 0)
		return file_fail(text, errno, "stat", "the backup");
	o.f = mem_alloc(sizeof(*o.f));
	o.f->fd = fd;
	o.f->size = o.f->stored_size = (uint64_t)st.st_size;
	if (cipher) {
		o.f->cipher = mem_copy(cipher, sizeof(*cipher));
		o.f->size =
			backup_cipher_contents_size(cipher, o.f->stored_size);
	}
	o.f->marks = mem_alloc(marks * sizeof(*o.f->marks));
	o.f->stride = 1;
	e = walk(o.f, &o.f->hash, note_piece, &o, text);
	if (!e)
		e = read_about(o.f, text);
	if (e)
		backup_file_close(&o.f);
	*out = o.f;
	return e;
}

void backup_file_close(struct backup_file **f)
{
	if (!*f)
		return;
	if ((*f)->cipher)
		secret_wipe(&(*f)->cipher->key, sizeof((*f)->cipher->key));
	free((*f)->cipher);
	free((*f)->about_raw);
	free((*f)->marks);
	free(*f);
	*f = NULL;
}
