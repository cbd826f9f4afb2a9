#include "storage/recovery_file.h"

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

enum err recovery_file_load(struct recovery_file *out, const char *dir,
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

enum err recovery_file_save(const struct recovery_file *f, const char *dir,
			    struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	uint8_t data[FILE_BYTES];
	struct writer w;
	enum err e = file_path(path, dir, NAME);

	writer_init(&w, data, sizeof(data));
	write_u64(&w, f->gap_from_ms);
	write_u64(&w, f->gap_until_ms);
	write_u8(&w, f->is_gap_local);
	write_u64(&w, f->peer_height);
	write_u64(&w, f->conflict_height);
	write_u64(&w, f->common_height);
	write_u8(&w, f->is_outdated);
	write_u8(&w, f->is_sole);
	write_u8(&w, f->is_confirmed);
	write_u8(&w, f->is_rolling_back);
	write_u8(&w, f->replaces_log);
	write_u8(&w, f->abandons_epochs);
	if (!e)
		e = file_replace(path, data, w.size, 0640, text);
	if (!e)
		e = file_remove_tree(dir, OLD_SOLE, text);
	return e ? e : file_remove_tree(dir, OLD_GAP, text);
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
