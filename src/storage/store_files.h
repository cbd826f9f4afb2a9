/* Detection of deleted or replaced files of an open LevelDB. Private to
 * store_leveldb.c, which serialises the calls with its writes.
 *
 * LevelDB keeps one manifest while it is open. It deletes a log only after it
 * has created a log with a higher number, and a table only after it has stopped
 * listing that table. Any other disappearance is a loss. */
#ifndef BCAI_STORAGE_STORE_FILES_H
#define BCAI_STORAGE_STORE_FILES_H

#include "base/files.h"

#include <leveldb/c.h>
#include <sys/stat.h>

struct store_file {
	char path[FILE_PATH_BYTES];
	struct stat known;
};

struct store_files {
	leveldb_t *db;	 /* Borrowed. */
	const char *dir; /* Borrowed. */
	struct store_file current, manifest, log;
	uint64_t log_number;
	struct timespec dir_changed; /* as of the last check of the tables */
	size_t tables;		     /* their number at that check */
	size_t table_budget;
	struct err_text loss; /* empty until the first loss, then constant */
	bool has_overwritten_table;
};

enum store_files_moment {
	STORE_FILES_BEFORE_WRITE,
	STORE_FILES_AFTER_WRITE, /* a log must have grown */
	STORE_FILES_PERIODIC,
};

/* Record the files of a database that has just been opened. */
enum err store_files_init(struct store_files *f, leveldb_t *db, const char *dir,
			  struct err_text *text) MUST_USE;

/* Returns ERR_DATA_DAMAGED from the first loss on. */
enum err store_files_check(struct store_files *f, enum store_files_moment when,
			   struct err_text *text) MUST_USE;

#endif
