/* One connection to PostgreSQL, and the only user of libpq.
 *
 * Every call waits for the server. Errors go to `error` of database_open:
 * ERR_DATABASE_AWAY for what may pass (no connection, a server that stops, a
 * full disk, a deadlock), ERR_DATABASE for all else. None quotes a password. */
#ifndef BCAI_CLI_POSTGRES_DATABASE_H
#define BCAI_CLI_POSTGRES_DATABASE_H

#include "admin/client.h"

struct database;

/* Whether `target` is a URI, keywords or a database's name. ERR_USAGE. */
enum err database_check_target(const char *target, bool *has_password,
			       struct err_text *text) MUST_USE;

/* `target` has passed that check; "" leaves all to the environment. `error` is
 * borrowed until the connection is closed. */
enum err database_open(struct database **out, const char *target,
		       struct admin_error *error) MUST_USE;
/* Close and null. An open transaction is rolled back. */
void database_close(struct database **db);

/* Statements without parameters. */
enum err database_run(struct database *db, const char *sql) MUST_USE;
/* One statement. `params` are texts, NULL at the end; NULL: none. With `rows`
 * it selects one column of JSON, and *rows is an array of these: the
 * caller's, also after an error. */
enum err database_ask(struct database *db, const char *sql,
		      const char *const *params, json_t **rows) MUST_USE;
/* Lines in the text format of COPY, with all columns of the table. */
enum err database_copy(struct database *db, const char *table,
		       struct bytes lines) MUST_USE;

#endif
