#include "db/recovery_file.h"

#include "base/assert.h"
#include "base/clock.h"
#include "base/files.h"
#include "storage/signed_epochs.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>

#define NAME	   "recovery"
#define OLD_GAP	   "history-gap" /* has only the first three fields */
#define OLD_SOLE   "sole-validator"
#define ASIDE	   "keys/sign.log.abandoned"
#define FILE_BYTES 47U

#define EARLIER_GAP "earlier-gap"
#define RETURNED    "returned-epochs"
#define ABANDONED   "abandoned-peers"
#define PEER_BYTES  (PUBLIC_KEY_BYTES + sizeof(uint64_t))
#define BYTES_MAX   (RECOVERY_ABANDONED_MAX * PEER_BYTES)

static enum err load_main(struct recovery_file *out, const char *dir,
			  struct err_text *text)
{
	const bool is_old =
		file_is_there(dir, OLD_GAP) && !file_is_there(dir, NAME);
	char path[FILE_PATH_BYTES];
	uint8_t *data = NULL;
	size_t size = 0;
	struct reader r;
	enum err e = file_path(path, dir, is_old ? OLD_GAP : NAME);

	*out = (struct recovery_file){.is_sole = file_is_there(dir, OLD_SOLE)};
	if (!e)
		e = file_read(&data, &size, path, FILE_BYTES, text);
	if (e && e != ERR_TOO_LARGE)
		return e == ERR_NOT_FOUND ? ERR_OK : e;
	reader_init(&r, data, size);
	out->gap_from_ms = read_u64(&r);
	out->gap_until_ms = read_u64(&r);
	out->is_gap_local = read_u8(&r) == 1;
	if (!is_old) {
		out->peer_height = read_u64(&r);
		out->conflict_height = read_u64(&r);
		out->common_height = read_u64(&r);
		out->is_outdated = read_u8(&r) == 1;
		out->is_sole |= read_u8(&r) == 1;
		out->is_confirmed = read_u8(&r) == 1;
		out->is_rolling_back = read_u8(&r) == 1;
		out->replaces_log = read_u8(&r) == 1;
		out->abandons_epochs = read_u8(&r) == 1;
	}
	if (!reader_done(&r) || out->gap_from_ms > out->gap_until_ms)
		e = err_set(text, ERR_CHECK_FAILED,
			    "%.120s is corrupt; run \"bcai-gov key "
			    "recover-sign-log --replace\"",
			    path);
	free(data);
	return e;
}

static void read_earlier_gap(struct recovery_state *s, struct reader *r)
{
	struct history_gap gap;

	gap.from_ms = read_u64(r);
	gap.until_ms = read_u64(r);
	if (reader_done(r) && gap.from_ms <= gap.until_ms)
		s->earlier_gap = gap;
}

static void read_returned(struct recovery_state *s, struct reader *r)
{
	s->returned_until_ms = read_u64(r);
	/* The file is damaged, but the lost blocks precede this process. */
	if (!reader_done(r))
		s->returned_until_ms = clock_wall_ms();
}

static void read_abandoned(struct recovery_state *s, struct reader *r)
{
	while (reader_left(r) >= PEER_BYTES) {
		struct abandoned_peer *peer =
			&s->abandoned.list[s->abandoned.count++];

		read_copy(r, peer->key.b, PUBLIC_KEY_BYTES);
		peer->height = read_u64(r);
	}
}

/* Damage to one of these files must not keep a validator from starting. */
static void
load_optional(struct recovery_state *s, const char *dir, const char *name,
	      void (*parse)(struct recovery_state *, struct reader *))
{
	char path[FILE_PATH_BYTES];
	uint8_t *data = NULL;
	size_t size = 0;
	struct reader r;

	if (file_path(path, dir, name) ||
	    file_read(&data, &size, path, BYTES_MAX, NULL) == ERR_NOT_FOUND)
		return;
	reader_init(&r, data, data ? size : 0);
	parse(s, &r);
	free(data);
}

enum err recovery_file_load(struct recovery_state *out, const char *dir,
			    struct err_text *text)
{
	*out = (struct recovery_state){0};
	load_optional(out, dir, EARLIER_GAP, read_earlier_gap);
	load_optional(out, dir, RETURNED, read_returned);
	load_optional(out, dir, ABANDONED, read_abandoned);
	return load_main(&out->saved, dir, text);
}

static void write_main(struct writer *w, const struct recovery_file *f)
{
	write_u64(w, f->gap_from_ms);
	write_u64(w, f->gap_until_ms);
	write_u8(w, f->is_gap_local);
	write_u64(w, f->peer_height);
	write_u64(w, f->conflict_height);
	write_u64(w, f->common_height);
	write_u8(w, f->is_outdated);
	write_u8(w, f->is_sole);
	write_u8(w, f->is_confirmed);
	write_u8(w, f->is_rolling_back);
	write_u8(w, f->replaces_log);
	write_u8(w, f->abandons_epochs);
}

/* Without data, the file is removed. */
static enum err replace(const char *dir, const char *name,
			const struct writer *w, struct err_text *text)
{
	char path[FILE_PATH_BYTES];

	if (w->size == 0)
		return file_remove_tree(dir, name, text);
	return file_path(path, dir, name)
		       ? err_set(text, ERR_IO, "path too long")
		       : file_replace(path, w->data, w->size, 0640, text);
}

enum err recovery_file_save(const struct recovery_state *s,
			    enum recovery_effect effect, const char *dir,
			    struct err_text *text)
{
	uint8_t data[BYTES_MAX];
	struct writer w;

	writer_init(&w, data, sizeof(data));
	if (effect == RECOVERY_SAVE_EARLIER_GAP) {
		write_u64(&w, s->earlier_gap.from_ms);
		write_u64(&w, s->earlier_gap.until_ms);
		return replace(dir, EARLIER_GAP, &w, text);
	}
	if (effect == RECOVERY_SAVE_RETURNED) {
		if (s->returned_until_ms > 0)
			write_u64(&w, s->returned_until_ms);
		return replace(dir, RETURNED, &w, text);
	}
	if (effect == RECOVERY_SAVE_ABANDONED) {
		for (uint32_t i = 0; i < s->abandoned.count; i++) {
			write_bytes(&w, s->abandoned.list[i].key.b,
				    PUBLIC_KEY_BYTES);
			write_u64(&w, s->abandoned.list[i].height);
		}
		return replace(dir, ABANDONED, &w, text);
	}
	assert(effect == RECOVERY_SAVE);
	write_main(&w, &s->saved);

	enum err e = replace(dir, NAME, &w, text);

	if (!e)
		e = file_remove_tree(dir, OLD_SOLE, text);
	return e ? e : file_remove_tree(dir, OLD_GAP, text);
}

enum err recovery_file_deliver(const char *dir,
			       const struct recovery_event *event,
			       struct err_text *text)
{
	struct recovery_state state;
	enum err e = recovery_file_load(&state, dir, text);

	/* With a new log, the node collects the lost evidence again. */
	if (e == ERR_CHECK_FAILED && event->kind == RECOVERY_LOG_LOST)
		state.saved = (struct recovery_file){0};
	else if (e)
		return e;

	const struct recovery_step step = recovery_step(&state, event);

	/* Also without a change, because the file may be corrupt. */
	e = recovery_file_save(&step.next, RECOVERY_SAVE, dir, text);
	return e ? e
		 : recovery_file_save(&step.next, RECOVERY_SAVE_ABANDONED, dir,
				      text);
}

enum err recovery_file_replace_log(const char *dir,
				   const struct signlog_identity *id,
				   struct bytes record, struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	char aside[FILE_PATH_BYTES];
	char name[sizeof(ASIDE ".4294967295")] = ASIDE;

	for (unsigned i = 2; file_is_there(dir, name); i++)
		(void)snprintf(name, sizeof(name), ASIDE ".%u", i);
	if (file_path(path, dir, "keys/sign.log") ||
	    file_path(aside, dir, name))
		return err_set(text, ERR_IO, "path too long");
	if (rename(path, aside) != 0 && errno != ENOENT)
		return file_fail(text, errno, "rename", path);

	const enum err e = signed_epochs_remove(dir, text);

	return e ? e : signlog_create_with(path, id, record, text);
}
