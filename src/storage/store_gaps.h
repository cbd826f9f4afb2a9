/* Whether LevelDB's files belong together, for store_tail.c alone.
 *
 * A copy of a database in use has each file from another moment. LevelDB sees
 * that a table is missing. It does not see that a log is missing or ends early
 * before the next, and would open a state that never was; nor that a table was
 * copied before it was complete. */
#ifndef BCAI_STORAGE_STORE_GAPS_H
#define BCAI_STORAGE_STORE_GAPS_H

#include "base/bytes.h"
#include "base/error.h"

/* Begins as zeros, but for the folder. */
struct store_gaps {
	const char *folder; /* Borrowed. */
	uint64_t first_log; /* those before it are in tables */
	bool has_first_log;
	/* Changes are numbered without gaps, across logs. */
	uint64_t next_change;
	bool has_changes;
	uint64_t *odd_tables; /* Owned; their files have another size. */
	size_t odd_count;
};

void store_gaps_fini(struct store_gaps *g);

/* First the records of the manifest. What makes no sense is left to LevelDB. */
void store_gaps_note_edit(struct store_gaps *g, struct bytes record);
/* ERR_DATA_DAMAGED. */
enum err store_gaps_check_tables(const struct store_gaps *g,
				 struct err_text *text) MUST_USE;

/* Then each log, ascending, and its records. ERR_DATA_DAMAGED. */
void store_gaps_note_log(struct store_gaps *g, uint64_t log);
enum err store_gaps_check_write(struct store_gaps *g, uint64_t log,
				struct bytes record,
				struct err_text *text) MUST_USE;

#endif
