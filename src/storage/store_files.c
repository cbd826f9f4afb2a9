#include "storage/store_files.h"

#include "base/open_file.h"

#include <dirent.h>
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define NAME_BYTES 32u
/* A database with more tables is checked less often, and not during writes. */
#define TABLES_PER_CHECK 256u
/* A listing can miss a log that is rotated at the same time. */
#define LISTINGS 3u

static void note_loss(struct store_files *f, const char *path, const char *loss)
{
	if (loss && !f->loss.text[0])
		err_set(&f->loss, ERR_DATA_DAMAGED,
			"the database file %s %s while it was in use",
			strrchr(path, '/') + 1, loss);
}

static bool record_file(struct store_file *out, const char *dir,
			const char *name)
{
	return file_path(out->path, dir, name) == ERR_OK &&
	       stat(out->path, &out->known) == 0;
}

static void check_file(struct store_files *f, struct store_file *file)
{
	note_loss(f, file->path, open_file_compare(&file->known, file->path));
}

/* Switch to the newest log. Returns false if there is certainly no later log.
 */
static bool follow_rotation(struct store_files *f)
{
	const uint64_t before = f->log_number;
	DIR *d = opendir(f->dir);

	if (!d)
		return errno != ENOENT && errno != ENOTDIR;
	for (struct dirent *e = readdir(d); e; e = readdir(d)) {
		char *suffix;
		const uint64_t number = strtoull(e->d_name, &suffix, 10);
		struct store_file log;

		if (number > f->log_number && strcmp(suffix, ".log") == 0 &&
		    record_file(&log, f->dir, e->d_name)) {
			f->log = log;
			f->log_number = number;
		}
	}
	closedir(d);
	return f->log_number > before;
}

static void check_log(struct store_files *f, bool must_grow)
{
	const off_t before = f->log.known.st_size;
	const char *loss = open_file_compare(&f->log.known, f->log.path);

	if (!loss && must_grow && f->log.known.st_size == before)
		loss = "or its successor was replaced";
	for (unsigned i = 0; loss && i < LISTINGS; i++) {
		if (follow_rotation(f))
			return;
	}
	note_loss(f, f->log.path, loss);
}

/* Each table has a line " NUMBER:SIZE[KEYS]", in which the keys are escaped. */
static char *list_tables(const struct store_files *f)
{
	return leveldb_property_value(f->db, "leveldb.sstables");
}

static void check_table(struct store_files *f, uint64_t number, uint64_t size)
{
	char name[NAME_BYTES], *list;
	struct store_file table;
	bool exists;

	snprintf(name, sizeof(name), "%06" PRIu64 ".ldb", number);
	errno = 0;
	exists = record_file(&table, f->dir, name);
	if (exists ? (uint64_t)table.known.st_size == size : errno != ENOENT)
		return;
	/* A compaction may have removed the table since it was listed. */
	snprintf(name, sizeof(name), "\n %" PRIu64 ":", number);
	list = list_tables(f);
	if (list && strstr(list, name)) {
		note_loss(f, table.path,
			  exists ? "was overwritten" : "was deleted or moved");
		f->has_overwritten_table = exists;
	}
	leveldb_free(list);
}

static void check_tables(struct store_files *f)
{
	char *list = list_tables(f), *at = list;

	f->tables = f->table_budget = 0;
	while (at && !f->loss.text[0] && (at = strstr(at, "\n "))) {
		const uint64_t number = strtoull(at + 2, &at, 10);

		if (*at == ':')
			check_table(f, number, strtoull(at + 1, NULL, 10));
		f->tables++;
	}
	leveldb_free(list);
}

static bool are_tables_due(struct store_files *f, enum store_files_moment when)
{
	const struct timespec before = f->dir_changed;
	struct stat st;

	if (when == STORE_FILES_PERIODIC) {
		f->table_budget += TABLES_PER_CHECK;
		return f->table_budget >= f->tables;
	}
	if (f->tables > TABLES_PER_CHECK || stat(f->dir, &st) != 0)
		return false;
	f->dir_changed = st.st_mtim;
	return st.st_mtim.tv_sec != before.tv_sec ||
	       st.st_mtim.tv_nsec != before.tv_nsec;
}

enum err store_files_check(struct store_files *f, enum store_files_moment when,
			   struct err_text *text)
{
	check_file(f, &f->manifest);
	check_log(f, when == STORE_FILES_AFTER_WRITE);
	if (when != STORE_FILES_AFTER_WRITE && are_tables_due(f, when)) {
		check_file(f, &f->current);
		check_tables(f);
	}
	return f->loss.text[0]
		       ? err_set(text, ERR_DATA_DAMAGED, "%s", f->loss.text)
		       : ERR_OK;
}

enum err store_files_init(struct store_files *f, leveldb_t *db, const char *dir,
			  struct err_text *text)
{
	uint8_t *name;
	size_t size;
	enum err e;

	*f = (struct store_files){.db = db, .dir = dir};
	if (!record_file(&f->current, dir, "CURRENT"))
		return file_fail(text, errno, "find CURRENT in", dir);
	e = file_read(&name, &size, f->current.path, NAME_BYTES, text);
	if (e)
		return e;
	name[strcspn((char *)name, "\n")] = '\0';
	if (!record_file(&f->manifest, dir, (char *)name) ||
	    !follow_rotation(f) || f->log_number == 0)
		e = err_set(text, ERR_IO,
			    "cannot find the manifest and the log in %s", dir);
	free(name);
	return e;
}
