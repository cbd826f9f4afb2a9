/* The exporter's database schema, and the export cursor that is stored in
 * it. */
#ifndef BCAI_CLI_POSTGRES_SCHEMA_H
#define BCAI_CLI_POSTGRES_SCHEMA_H

#include "cli/postgres/database.h"

#define SCHEMA_VERSION	  4u
#define SCHEMA_NAME_BYTES 64u /* PostgreSQL's identifier limit, with NUL */

struct export_cursor {
	uint64_t first_height;
	uint64_t height;       /* of the last completely exported block */
	char hash[64 + 1];     /* of that block; empty before the first */
	bool has_state;	       /* the state tables have been filled */
	uint64_t state_height; /* and include all changes up to this height */
};

/* Validate a schema name and convert it to lower case, as SQL does with
 * unquoted names. Returns ERR_USAGE if it is invalid. */
enum err schema_name(char out[SCHEMA_NAME_BYTES], const char *given,
		     struct err_text *text) MUST_USE;

/* Lock the schema for this connection, create its tables if they are missing,
 * and read the cursor. `status` is the result of node.status. `from` is the
 * first height of the export; 0 accepts that of an existing schema, and means 1
 * for a new schema.
 *
 * ERR_DATA_LOCKED         another exporter has the lock
 * ERR_DATA_OTHER_NETWORK  the schema contains another network
 * ERR_DATA_NEWER          the schema has another version
 * ERR_USAGE               the schema has data and begins at another height */
enum err schema_open(struct export_cursor *out, struct database *db,
		     const char *name, const json_t *status, uint64_t from,
		     struct admin_error *error) MUST_USE;

/* Store the cursor and commit the open transaction. */
enum err schema_commit(struct database *db,
		       const struct export_cursor *cursor) MUST_USE;

/* Set an error with a custom message and hint instead of the generic texts of
 * `code`. Returns `code`. */
enum err export_refuse(struct admin_error *error, enum err code,
		       const char *hint, const char *format, ...)
	__attribute__((format(printf, 4, 5)));

#endif
