/* Blocking PostgreSQL connection. This is the only module that uses libpq.
 *
 * Errors are stored in the `error` passed to database_open(). ERR_DATABASE_AWAY
 * means a transient failure, such as a lost connection, a server shutdown, a
 * full disk or a deadlock. ERR_DATABASE means any other failure. No error text
 * contains a password. */
#ifndef BCAI_CLI_POSTGRES_DATABASE_H
#define BCAI_CLI_POSTGRES_DATABASE_H

#include "admin/client.h"

struct database;

/* Check that `target` is a URI, a keyword/value string or a database name.
 * Returns ERR_USAGE if it is not. */
enum err database_check_target(const char *target, bool *has_password,
			       struct err_text *text) MUST_USE;

/* Connect to `target`, which must have passed database_check_target(). If it is
 * "", all settings come from the environment. `error` is borrowed until the
 * connection is closed. */
enum err database_open(struct database **out, const char *target,
		       struct admin_error *error) MUST_USE;
/* Close the connection and set *db to NULL. An open transaction is rolled
 * back. */
void database_close(struct database **db);

/* Run one or more statements without parameters. */
enum err database_run(struct database *db, const char *sql) MUST_USE;
/* Run one statement. `params` is a NULL-terminated list of strings, or NULL. If
 * `rows` is given, the statement must select one JSON column, and *rows
 * receives an array of its values. The caller owns *rows, even after an
 * error. */
enum err database_ask(struct database *db, const char *sql,
		      const char *const *params, json_t **rows) MUST_USE;
/* Insert `lines`, which are in COPY text format and have all columns of
 * `table`. The server works on them while the caller continues, so its error
 * is returned by the next statement. */
enum err database_copy(struct database *db, const char *table,
		       struct bytes lines) MUST_USE;

#endif
