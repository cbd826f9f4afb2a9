/* LevelDB's log is a row of blocks of 32 KiB, and so is its manifest, which
 * names the tables. A record is written as one piece or, where it does not fit
 * into what is left of a block, as several:
 *
 *    4  masked CRC-32C of type and data
 *    2  length of the data
 *    1  type: all of a record, or its first, a middle or its last piece
 *    n  data
 *
 * with integers little-endian. No piece begins in the last six bytes of a
 * block. */
#include "storage/store_tail.h"

#include "base/arena.h"
#include "base/bytes.h"
#include "base/files.h"
#include "storage/store.h"
#include "storage/store_gaps.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define BLOCK_BYTES  32768u
#define HEAD_BYTES   7u
#define SECTOR_BYTES 512u
#define CRC_MASK     0xa282ead8u
#define NAME_BYTES   32u /* "MANIFEST-" and 20 digits are the longest */
/* Far above a write buffer plus the largest write batch. */
#define LOG_BYTES_MAX	(UINT64_C(4) << 30)
#define MANIFEST_PREFIX "MANIFEST-"
#define REPAIR		"; keep the database, and repair this file with: "

enum type { TYPE_WHOLE = 1, TYPE_FIRST, TYPE_MIDDLE, TYPE_LAST };

enum piece { PIECE_GOOD, PIECE_SHORT, PIECE_BAD };

struct log_file {
	char name[NAME_BYTES];
	uint64_t number;
	bool is_manifest;
	size_t size;
	size_t good_bytes; /* up to the end of the last whole record */
};

static uint32_t unmasked(const uint8_t *at)
{
	uint32_t rotated = ((uint32_t)at[3] << 24 | (uint32_t)at[2] << 16 |
			    (uint32_t)at[1] << 8 | at[0]) -
			   CRC_MASK;

	return rotated >> 17 | rotated << 15;
}

static size_t left_of_block(size_t at)
{
	return BLOCK_BYTES - at % BLOCK_BYTES;
}

/* Classify the piece at `at`. If it is good, *end is the offset after it. */
static enum piece read_piece(size_t *end, const uint8_t *data, size_t at,
			     size_t size)
{
	const uint8_t *head = data + at;
	size_t length;

	if (size - at < HEAD_BYTES)
		return PIECE_SHORT;
	length = (size_t)head[5] << 8 | head[4];
	if (head[6] < TYPE_WHOLE || head[6] > TYPE_LAST ||
	    HEAD_BYTES + length > left_of_block(at))
		return PIECE_BAD;
	if (HEAD_BYTES + length > size - at)
		return PIECE_SHORT;
	*end = at + HEAD_BYTES + length;
	return crc32c(0, head + 6, 1 + length) == unmasked(head) ? PIECE_GOOD
								 : PIECE_BAD;
}

static size_t without_zeros(const uint8_t *data, size_t start, size_t size)
{
	while (size > start && data[size - 1] == 0)
		size--;
	return size;
}

/* The piece at `start` is invalid. Is it a write torn by a power failure? Such
 * a piece is truncated, or has only zeros from a sector boundary (or its own
 * start) to the end of the file, and no valid piece follows it. */
static bool is_torn(const uint8_t *data, size_t start, size_t size,
		    enum piece piece)
{
	size_t written = without_zeros(data, start, size);
	size_t sector =
		(written + SECTOR_BYTES - 1) / SECTOR_BYTES * SECTOR_BYTES;
	size_t end;

	if (piece == PIECE_BAD && written > start && sector >= size)
		return false;
	for (size_t at = start + 1; at < written; at++) {
		if (left_of_block(at) >= HEAD_BYTES &&
		    read_piece(&end, data, at, size) == PIECE_GOOD)
			return false;
	}
	return true;
}

static enum err take_record(struct store_gaps *gaps, const struct log_file *log,
			    struct bytes record, struct err_text *text)
{
	if (!log->is_manifest)
		return store_gaps_check_write(gaps, log->number, record, text);
	store_gaps_note_edit(gaps, record);
	return ERR_OK;
}

/* Find the end of the last complete record. LevelDB itself reports pieces in
 * the wrong order. Each record is assembled at the start of `data`, over bytes
 * that have already been read. */
static enum err look(struct log_file *log, struct store_gaps *gaps,
		     uint8_t *data, struct err_text *text)
{
	size_t at = 0, end = 0, joined = 0;
	enum err e = ERR_OK;

	while (e == ERR_OK && at < log->size) {
		enum piece piece;
		bool is_last;

		if (left_of_block(at) < HEAD_BYTES) {
			at += left_of_block(at);
			continue;
		}
		piece = read_piece(&end, data, at, log->size);
		if (piece != PIECE_GOOD) {
			if (is_torn(data, at, log->size, piece))
				break;
			return err_set(text, ERR_DATA_DAMAGED,
				       "invalid record in %s at byte %zu",
				       log->name, at);
		}
		is_last =
			data[at + 6] == TYPE_WHOLE || data[at + 6] == TYPE_LAST;
		at += HEAD_BYTES;
		memmove(data + joined, data + at, end - at);
		joined += end - at;
		if (is_last) {
			log->good_bytes = end;
			e = take_record(gaps, log, (struct bytes){data, joined},
					text);
			joined = 0;
		}
		at = end;
	}
	return e;
}

static enum err read_and_look(struct log_file *log, struct store_gaps *gaps,
			      struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	uint8_t *data;
	enum err e = file_path(path, gaps->folder, log->name);

	if (e != ERR_OK)
		return err_set(text, e, "path too long");
	e = file_read(&data, &log->size, path, LOG_BYTES_MAX, text);
	if (e != ERR_OK)
		return e;
	e = look(log, gaps, data, text);
	free(data);
	return e;
}

/* Truncate durably. LevelDB deletes a log without a sync, so the log may
 * reappear after a power failure and must then end with a complete record. */
static enum err cut(size_t *cut_bytes, const char *folder,
		    const struct log_file *log, struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	enum err e = file_path(path, folder, log->name);
	int fd;

	if (e != ERR_OK)
		return err_set(text, e, "path too long");
	if (log->good_bytes == log->size)
		return ERR_OK;
	fd = open(path, O_WRONLY | O_CLOEXEC);
	if (fd < 0)
		return file_fail(text, errno, "open", path);
	if (ftruncate(fd, (off_t)log->good_bytes) != 0 || fsync(fd) != 0)
		e = file_fail(text, errno, "truncate", path);
	*cut_bytes += log->size - log->good_bytes;
	close(fd);
	return e;
}

static int by_number(const void *a, const void *b)
{
	const struct log_file *x = a, *y = b;

	return (x->number > y->number) - (x->number < y->number);
}

/* The logs in the order in which they were written. */
static enum err list_logs(struct log_file **out, size_t *count,
			  const char *folder, struct err_text *text)
{
	DIR *d = opendir(folder);

	*out = NULL;
	*count = 0;
	if (!d)
		return file_fail(text, errno, "open directory", folder);
	for (struct dirent *e = readdir(d); e; e = readdir(d)) {
		struct log_file log = {.size = 0};
		int end = 0;

		if (sscanf(e->d_name, "%" SCNu64 ".log%n", &log.number, &end) !=
			    1 ||
		    end == 0 || e->d_name[end] || end >= (int)NAME_BYTES)
			continue;
		memcpy(log.name, e->d_name, (size_t)end);
		*out = mem_resize(*out, (*count + 1) * sizeof(**out));
		(*out)[(*count)++] = log;
	}
	closedir(d);
	if (*count > 0)
		qsort(*out, *count, sizeof(**out), by_number);
	return ERR_OK;
}

static enum err look_at_all(struct log_file *logs, size_t count,
			    struct store_gaps *gaps, struct err_text *text)
{
	const struct log_file *torn = NULL;
	enum err e = ERR_OK;

	for (size_t i = 0; e == ERR_OK && i < count; i++) {
		store_gaps_note_log(gaps, logs[i].number);
		e = read_and_look(&logs[i], gaps, text);
		if (e == ERR_OK && torn && logs[i].good_bytes > 0)
			e = err_set(text, ERR_DATA_DAMAGED,
				    "%s is truncated at byte %zu, but a later "
				    "log has records",
				    torn->name, torn->good_bytes);
		if (logs[i].good_bytes < logs[i].size)
			torn = &logs[i];
	}
	return e;
}

/* Returns 0 if `name` is not the name of a manifest. */
static uint64_t manifest_number(const char *name)
{
	const size_t prefix = strlen(MANIFEST_PREFIX);

	if (strlen(name) >= NAME_BYTES ||
	    strncmp(name, MANIFEST_PREFIX, prefix) != 0 ||
	    name[prefix + strspn(name + prefix, "0123456789")])
		return 0;
	return strtoull(name + prefix, NULL, 10);
}

/* An unfinished or outdated manifest names no log that exists. With an outdated
 * manifest, LevelDB would delete the later tables. */
static bool is_usable_manifest(const char *folder, const char *name)
{
	struct log_file manifest = {.is_manifest = true};
	struct store_gaps gaps = {.folder = folder};
	char log[NAME_BYTES];
	enum err e;

	memcpy(manifest.name, name, strlen(name));
	e = read_and_look(&manifest, &gaps, NULL);
	snprintf(log, sizeof(log), "%06" PRIu64 ".log", gaps.first_log);
	store_gaps_fini(&gaps);
	return e == ERR_OK && file_is_there(folder, log);
}

enum err store_tail_refuse_current(const char *folder, const char *problem,
				   struct err_text *text)
{
	DIR *d = opendir(folder);
	uint64_t newest = 0;

	if (!d)
		return file_fail(text, errno, "open directory", folder);
	for (struct dirent *e = readdir(d); e; e = readdir(d)) {
		const uint64_t number = manifest_number(e->d_name);

		if (number > newest && is_usable_manifest(folder, e->d_name))
			newest = number;
	}
	closedir(d);
	if (newest == 0)
		return err_set(text, ERR_DATA_DAMAGED,
			       "db/CURRENT %s, and no MANIFEST file matches "
			       "the database's logs",
			       problem);
	return err_set(text, ERR_DATA_DAMAGED,
		       "db/CURRENT %s" REPAIR "echo " MANIFEST_PREFIX
		       "%06" PRIu64 " > '%s/CURRENT'",
		       problem, newest, folder);
}

bool store_error_has_repair(const char *message)
{
	return strstr(message, REPAIR) != NULL;
}

/* The manifest in use; its name stays empty in a new database. */
static enum err look_at_manifest(struct log_file *out, struct store_gaps *gaps,
				 struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	uint8_t *name;
	size_t size;
	enum err e = file_path(path, gaps->folder, "CURRENT");

	*out = (struct log_file){.is_manifest = true};
	if (e != ERR_OK)
		return err_set(text, e, "path too long");
	e = file_read(&name, &size, path, NAME_BYTES, text);
	if (e == ERR_NOT_FOUND)
		return ERR_OK;
	if (e == ERR_TOO_LARGE)
		return store_tail_refuse_current(gaps->folder, "is corrupt",
						 text);
	if (e != ERR_OK)
		return e;
	if (size > 1 && name[size - 1] == '\n')
		memcpy(out->name, name, size - 1);
	free(name);
	if (manifest_number(out->name) == 0)
		return store_tail_refuse_current(gaps->folder, "is corrupt",
						 text);
	e = read_and_look(out, gaps, text);
	if (e == ERR_NOT_FOUND)
		return store_tail_refuse_current(gaps->folder,
						 "names a missing file", text);
	return e;
}

enum err store_tail_next_file(uint64_t *out, const char *folder,
			      struct err_text *text)
{
	struct store_gaps gaps = {.folder = folder};
	struct log_file manifest;
	const enum err e = look_at_manifest(&manifest, &gaps, text);

	*out = gaps.next_file;
	store_gaps_fini(&gaps);
	return e;
}

static enum err mend(size_t *cut_bytes, const char *folder,
		     struct err_text *text)
{
	struct store_gaps gaps = {.folder = folder};
	struct log_file manifest, *logs;
	size_t count;
	enum err e = list_logs(&logs, &count, folder, text);

	if (e == ERR_OK)
		e = look_at_manifest(&manifest, &gaps, text);
	if (e == ERR_OK)
		e = store_gaps_check_tables(&gaps, text);
	if (e == ERR_OK)
		e = look_at_all(logs, count, &gaps, text);
	store_gaps_fini(&gaps);
	if (e == ERR_OK)
		e = cut(cut_bytes, folder, &manifest, text);
	for (size_t i = 0; e == ERR_OK && i < count; i++)
		e = cut(cut_bytes, folder, &logs[i], text);
	free(logs);
	return e;
}

enum err store_tail_mend(size_t *cut_bytes, const char *folder,
			 struct err_text *text)
{
	/* LevelDB's own lock, which a writer holds. */
	struct flock whole = {.l_type = F_WRLCK, .l_whence = SEEK_SET};
	char path[FILE_PATH_BYTES];
	enum err e = file_path(path, folder, "LOCK");
	int fd;

	*cut_bytes = 0;
	if (e != ERR_OK)
		return err_set(text, e, "path too long");
	if (access(folder, F_OK) != 0)
		return ERR_OK;
	fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0644);
	if (fd < 0)
		return file_fail(text, errno, "open", path);
	if (fcntl(fd, F_OFD_SETLK, &whole) == 0)
		e = mend(cut_bytes, folder, text);
	else if (errno == EAGAIN || errno == EACCES)
		e = err_set(text, ERR_DATA_LOCKED, "%s is locked", path);
	else
		e = file_fail(text, errno, "lock", path);
	close(fd);
	return e;
}
