/* The tables, and the one row that says how far they are. */
#ifndef BCAI_CLI_POSTGRES_SCHEMA_H
#define BCAI_CLI_POSTGRES_SCHEMA_H

#include "cli/postgres/database.h"

#define SCHEMA_VERSION	  1u
#define SCHEMA_NAME_BYTES 64u /* of the server's names, with the NUL */

struct export_cursor {
	uint64_t first_height;
	uint64_t height;       /* of the last block that is there, whole */
	char hash[64 + 1];     /* of that block; empty before the first */
	bool has_state;	       /* the tables of the state were filled */
	uint64_t state_height; /* and hold all that happened up to here */
};

/* In lower case, as SQL reads a name without quotes. ERR_USAGE. */
enum err schema_name(char out[SCHEMA_NAME_BYTES], const char *given,
		     struct err_text *text) MUST_USE;

/* Take the schema for this connection alone, make its tables unless it has
 * them, and read the cursor. `status` is the node's. `from` is the height with
 * which the tables begin; 0: whichever it is, 1 of new ones.
 *
 * ERR_DATA_LOCKED         another exporter has it
 * ERR_DATA_OTHER_NETWORK, ERR_DATA_NEWER, ERR_USAGE: it holds something else */
enum err schema_open(struct export_cursor *out, struct database *db,
		     const char *name, const json_t *status, uint64_t from,
		     struct admin_error *error) MUST_USE;

/* End the open transaction, with the cursor in it. */
enum err schema_commit(struct database *db,
		       const struct export_cursor *cursor) MUST_USE;

/* Fill in an error whose table has no fitting words. Returns `code`. */
enum err export_refuse(struct admin_error *error, enum err code,
		       const char *hint, const char *format, ...)
	__attribute__((format(printf, 4, 5)));

#endif
