#include "cli/postgres/database.h"

#include "base/arena.h"
#include "base/trust_store.h"
#include "cli/core/cli.h"

#include <libpq-fe.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>

#define TYPE_TEXT  25 /* PostgreSQL's OID of the type text */
#define PARAMS_MAX 4
/* Timeout of the second connection that tests a pooler. */
#define PROBE_MS 2000

struct database {
	PGconn *conn;
	struct admin_error *error;
	bool is_copying; /* the result of a COPY has not been read */
};

/* --- Errors --- */

/* Returns true for the SQLSTATE of a transient error: connection failure,
 * rollback, lack of resources, operator intervention, system error, read-only
 * standby, idle session timeout, or unavailable lock. */
static bool may_pass(const char *state)
{
	static const char *const BEGINNINGS[] = {
		"08", "40", "53", "57", "58", "25006", "25P03", "55P03"};

	for (size_t i = 0; i < sizeof(BEGINNINGS) / sizeof(*BEGINNINGS); i++) {
		if (strncmp(state, BEGINNINGS[i], strlen(BEGINNINGS[i])) == 0)
			return true;
	}
	return false;
}

/* Report only the first line of the server's message, because the other lines
 * quote rows and statements. */
static enum err fail(struct database *db, const PGresult *result)
{
	const char *state = PQresultErrorField(result, PG_DIAG_SQLSTATE);
	const char *said = PQresultErrorField(result, PG_DIAG_MESSAGE_PRIMARY);
	const bool away = PQstatus(db->conn) != CONNECTION_OK || !state ||
			  may_pass(state);
	char line[ERR_TEXT_BYTES + 128];

	if (!said)
		said = PQerrorMessage(db->conn);
	snprintf(line, sizeof(line), "%.*s", (int)strcspn(said, "\n"), said);
	return cli_error_set(db->error, away ? ERR_DATABASE_AWAY : ERR_DATABASE,
			     line);
}

/* Check the status of `result`, and free it. */
static enum err expect(struct database *db, PGresult *result,
		       ExecStatusType wanted)
{
	const ExecStatusType status = PQresultStatus(result);
	const bool good = status == wanted || status == PGRES_TUPLES_OK;
	const enum err e = good ? ERR_OK : fail(db, result);

	PQclear(result);
	return e;
}

/* --- Connecting --- */

/* An unescaped @ or / in a URI moves part of the password into the host, port
 * or database name, which libpq would quote in its errors. */
static bool has_spilled(const PQconninfoOption *o)
{
	if (strcmp(o->keyword, "host") == 0)
		return o->val[0] && strchr(o->val + 1, '@');
	if (strcmp(o->keyword, "port") == 0)
		return o->val[strspn(o->val, "0123456789, ")] != '\0';
	return strcmp(o->keyword, "dbname") == 0 && strchr(o->val, '@');
}

enum err database_check_target(const char *target, bool *has_password,
			       struct err_text *text)
{
	PQconninfoOption *options;
	bool good;

	*has_password = false;
	if (!strpbrk(target, "=:@"))
		return ERR_OK;
	options = PQconninfoParse(target, NULL);
	good = options != NULL;
	for (const PQconninfoOption *o = options; good && o->keyword; o++) {
		if (!o->val)
			continue;
		good = !strstr(target, "://") || !has_spilled(o);
		if (strstr(o->keyword, "password"))
			*has_password = true;
	}
	PQconninfoFree(options);
	if (good)
		return ERR_OK;
	return err_set(text, ERR_USAGE,
		       "invalid database; use postgresql://USER@HOST/NAME or "
		       "'host=HOST dbname=NAME', and in a URI's password write "
		       "@ as %%40, / as %%2F and %% as %%25");
}

static void ignore_notice(void *context, const char *message)
{
	(void)context;
	(void)message;
}

static bool wants_system_roots(const char *target)
{
	PQconninfoOption *options = PQconninfoParse(target, NULL);
	const char *value = getenv("PGSSLROOTCERT");
	bool wants;

	for (const PQconninfoOption *o = options; o && o->keyword; o++)
		if (o->val && strcmp(o->keyword, "sslrootcert") == 0)
			value = o->val;
	wants = value && strcmp(value, "system") == 0;
	PQconninfoFree(options);
	return wants;
}

/* The keywords before "dbname" are defaults that `target` can override, and
 * libpq ignores a NULL value.
 *
 * libpq implements sslrootcert=system only from version 16. As there, it needs
 * verify-full, because anybody can obtain a certificate from a public
 * authority. */
static PGconn *connect_to(const char *target)
{
	const bool adds_roots =
		PQlibVersion() < 160000 && wants_system_roots(target);
	const char *const names[] = {"fallback_application_name",
				     "connect_timeout",
				     "keepalives_idle",
				     "keepalives_interval",
				     "tcp_user_timeout",
				     "dbname",
				     "client_encoding",
				     "sslmode",
				     "sslrootcert",
				     NULL};
	const char *const values[] = {"bcai-gov export",
				      getenv("PGCONNECT_TIMEOUT") ? "" : "10",
				      "30",
				      "10",
				      "120000",
				      target,
				      "UTF8",
				      adds_roots ? "verify-full" : NULL,
				      adds_roots ? trust_store_file() : NULL,
				      NULL};

	return PQconnectdbParams(names, values, 1);
}

static enum err check_encoding(struct database *db)
{
	const char *name = PQparameterStatus(db->conn, "server_encoding");
	char line[ERR_TEXT_BYTES];

	if (name && strcmp(name, "UTF8") == 0)
		return ERR_OK;
	snprintf(line, sizeof(line),
		 "the database encoding is %.32s, but UTF8 is required to "
		 "store voters' texts",
		 name ? name : "unknown");
	cli_error_set(db->error, ERR_DATABASE, line);
	snprintf(db->error->hint, sizeof(db->error->hint),
		 "create a UTF8 database with: createdb -E UTF8 -T template0 "
		 "-l C.UTF-8 NAME");
	return ERR_DATABASE;
}

/* The process ID of the server session that runs a statement of `conn`, or 0
 * after an error. A `timeout_ms` of -1 waits indefinitely. */
static long session_of(PGconn *conn, int timeout_ms)
{
	struct pollfd fd = {.fd = PQsocket(conn), .events = POLLIN};
	PGresult *result;
	long pid = 0;

	if (!PQsendQuery(conn, "SELECT pg_backend_pid()") ||
	    poll(&fd, 1, timeout_ms) == 0)
		return 0;
	while ((result = PQgetResult(conn))) {
		if (PQntuples(result) == 1)
			pid = strtol(PQgetvalue(result, 0, 0), NULL, 10);
		PQclear(result);
	}
	return pid;
}

/* A pooler in transaction mode either moves a client to another session between
 * statements, or lends the client's idle session to a second client. In session
 * mode, the second client gets its own session or has to wait. */
static bool is_session_shared(PGconn *conn, const char *target)
{
	const long own = session_of(conn, -1);
	PGconn *second;
	long next;
	bool is_lent;

	if (own == 0 || own == PQbackendPID(conn)) /* There is no pooler. */
		return false;
	next = session_of(conn, -1);
	if (next != own)
		return next != 0;
	second = connect_to(target);
	is_lent = session_of(second, PROBE_MS) == own;
	PQfinish(second);
	next = session_of(conn, -1);
	return is_lent || (next != 0 && next != own);
}

/* Runs before any setting is changed, because other clients of a shared session
 * would inherit the change. */
static enum err check_pooler(struct database *db, const char *target)
{
	if (!is_session_shared(db->conn, target))
		return ERR_OK;
	cli_error_set(db->error, ERR_DATABASE,
		      "the connection goes through a pooler in transaction or "
		      "statement mode, but the exporter's lock and settings "
		      "need a session of their own");
	snprintf(db->error->hint, sizeof(db->error->hint),
		 "connect to PostgreSQL directly, or use a pool in session "
		 "mode (PgBouncer: pool_mode = session)");
	return ERR_DATABASE;
}

enum err database_open(struct database **out, const char *target,
		       struct admin_error *error)
{
	struct database *db = mem_alloc(sizeof(*db));
	enum err e;

	db->error = error;
	db->conn = connect_to(target);
	PQsetNoticeProcessor(db->conn, ignore_notice, NULL);
	e = PQstatus(db->conn) == CONNECTION_OK ? check_encoding(db)
						: fail(db, NULL);
	if (!e)
		e = check_pooler(db, target);
	if (e)
		database_close(&db);
	*out = db;
	return e;
}

void database_close(struct database **db)
{
	if (!*db)
		return;
	PQfinish((*db)->conn);
	free(*db);
	*db = NULL;
}

/* --- Statements --- */

static enum err finish_copy(struct database *db)
{
	if (!db->is_copying)
		return ERR_OK;
	db->is_copying = false;

	const enum err e = expect(db, PQgetResult(db->conn), PGRES_COMMAND_OK);

	PQclear(PQgetResult(db->conn)); /* The NULL that ends a command. */
	return e;
}

enum err database_run(struct database *db, const char *sql)
{
	const enum err e = finish_copy(db);

	return e ? e : expect(db, PQexec(db->conn, sql), PGRES_COMMAND_OK);
}

static json_t *rows_of(const PGresult *result)
{
	json_t *rows = json_array();

	for (int i = 0; i < PQntuples(result); i++) {
		json_t *row = json_loads(PQgetvalue(result, i, 0),
					 JSON_DECODE_ANY, NULL);

		json_push(rows, row ? row : json_null());
	}
	return rows;
}

enum err database_ask(struct database *db, const char *sql,
		      const char *const *params, json_t **rows)
{
	/* Declaring the types allows a statement to leave a parameter
	 * unused. */
	static const Oid TYPES[PARAMS_MAX] = {TYPE_TEXT, TYPE_TEXT, TYPE_TEXT,
					      TYPE_TEXT};
	PGresult *result;
	int count = 0;
	const enum err e = finish_copy(db);

	if (e) {
		if (rows)
			*rows = json_array();
		return e;
	}
	while (params && params[count] && count < PARAMS_MAX)
		count++;
	result = PQexecParams(db->conn, sql, count, TYPES, params, NULL, NULL,
			      0);
	if (rows)
		*rows = rows_of(result);
	return expect(db, result, PGRES_COMMAND_OK);
}

enum err database_copy(struct database *db, const char *table,
		       struct bytes lines)
{
	char sql[256];
	enum err e = finish_copy(db);

	snprintf(sql, sizeof(sql), "COPY %s FROM STDIN", table);
	if (!e)
		e = expect(db, PQexec(db->conn, sql), PGRES_COPY_IN);
	if (e)
		return e;
	if (PQputCopyData(db->conn, (const char *)lines.data,
			  (int)lines.size) != 1 ||
	    PQputCopyEnd(db->conn, NULL) != 1)
		return fail(db, NULL);
	db->is_copying = true;
	return ERR_OK;
}
