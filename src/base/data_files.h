/* The table of the entries of a data directory.
 *
 * Every module that protects, moves, removes or documents these entries reads
 * it. A new file of the node or of a command needs a row, which
 * tests/daemon/storage/test_data_files.py enforces. */
#ifndef BCAI_BASE_DATA_FILES_H
#define BCAI_BASE_DATA_FILES_H

#include <stdbool.h>

/* The owner of an entry, which decides whether the entry moves aside when
 * another network takes over the directory. */
enum data_scope {
	DATA_NETWORK,	/* moves for a successor and for `join --reset` */
	DATA_COMMUNITY, /* moves only for `join --reset` */
	DATA_SITE,	/* stays */
	DATA_ARCHIVE,	/* stays, also when a test network is removed */
	DATA_SCOPES
};

struct data_file {
	/* A shell pattern: NAME, or DIRECTORY/NAME. NULL ends the table. */
	const char *pattern;
	enum data_scope scope;
	const char *doc; /* plain text without a final full stop */
};

/* The key directory itself has no row, because its files differ in scope. */
extern const struct data_file DATA_FILES[];

/* The first row that matches the entry `name` of the subdirectory `dir`, or
 * NULL. `dir` is "" for the data directory itself. */
const struct data_file *data_file_find(const char *dir, const char *name);
/* Whether that row exists and has this scope. */
bool data_file_is(const char *dir, const char *name, enum data_scope scope);

#endif
