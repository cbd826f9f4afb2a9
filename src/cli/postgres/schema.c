#include "cli/postgres/schema.h"

#include "base/clock.h"
#include "cli/core/cli.h"
#include "cli/core/render.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdarg.h>
#include <string.h>

/* The server needs a moment to notice that an exporter was killed. */
#define LOCK_WAIT_MS  3000u
#define LOCK_AGAIN_MS 50u

static const char TABLES[] =
#include "cli/postgres/tables.inc"
	;

static const char ELECTIONS[] =
#include "cli/postgres/elections.inc"
	;

static const char EXPORT_ROW[] = "SELECT to_json(e) FROM export e";

static const char DELEGATED[] =
	"ALTER TABLE ballots ADD delegated numeric DEFAULT 0;"
	" ALTER TABLE ballots ALTER delegated DROP DEFAULT;"
	" UPDATE ballots b SET delegated = NULL FROM proposals p"
	" WHERE p.proposal = b.proposal AND (p.state = 'voting'"
	" OR tally #>> ARRAY['choices', choice, 'delegated'] <> '0');"
	" CREATE INDEX ballots_delegated_idx ON ballots (proposal, choice)"
	" WHERE delegated > 0;"
	" CREATE INDEX ballots_unknown_idx ON ballots (proposal)"
	" WHERE delegated IS NULL;"
	" COMMENT ON COLUMN ballots.delegated IS 'Delegated voting power that"
	" counts with the ballot. Null until the node has reported it.'";

/* An older exporter fetched neither the opened ballots nor the mode. The null
 * and the placeholder 'hidden' make a refresh fetch them. */
static const char HIDDEN[] =
	"ALTER TABLE proposals ADD privacy text NOT NULL DEFAULT 'public',"
	" ADD vote_key text, ADD trustees jsonb;"
	" ALTER TABLE ballots ADD spoiled boolean NOT NULL DEFAULT false,"
	" ADD proxy hash;"
	" CREATE TABLE anonymous_ballots (proposal bigint, position bigint,"
	" choice text NOT NULL, marks jsonb, spoiled boolean NOT NULL,"
	" PRIMARY KEY (proposal, position));"
	" COMMENT ON TABLE anonymous_ballots IS 'The decrypted ballots of "
	"secret"
	" votes. Their positions are unrelated to those in ballots.';"
	" COMMENT ON COLUMN ballots.proxy IS 'The proxy that cast the ballot "
	"in a"
	" secret vote.';"
	" CREATE INDEX ballots_hidden_idx ON ballots (proposal)"
	" WHERE choice = 'hidden';"
	" UPDATE ballots SET delegated = NULL WHERE choice = 'hidden';"
	" UPDATE proposals SET privacy = 'hidden' WHERE proposal IN"
	" (SELECT proposal FROM ballots WHERE choice = 'hidden');"
	" COMMENT ON COLUMN proposals.privacy IS 'Until a hidden vote is"
	" opened, its choices are hidden, and their weights and would_pass are"
	" null.';"
	" COMMENT ON COLUMN ballots.spoiled IS 'True if an opened ballot was"
	" invalid, and counts as an abstention.'";

/* By the version that they start from. */
static const char *const UPGRADES[SCHEMA_VERSION] = {
	[1] = DELEGATED,
	[2] = ELECTIONS,
	[3] = HIDDEN,
};

/* The lower state_height causes a refresh, which fetches the missing values,
 * even if there is no new block. */
static const char END_UPGRADE[] =
	"UPDATE export SET schema_version = schema_version + 1,"
	" state_height = state_height - (state_height > 0)::integer; COMMIT";

/* The keep-alives end the session of a vanished client, which releases its
 * lock. */
static const char SESSION[] =
	"SELECT set_config('search_path', quote_ident($1), false),"
	" set_config('standard_conforming_strings', 'on', false),"
	" set_config('default_transaction_isolation', 'read committed', false),"
	" set_config('statement_timeout', '0', false),"
	" set_config('jit', 'off', false),"
	" set_config('cursor_tuple_fraction', '1', false),"
	" set_config('tcp_keepalives_idle', '30', false),"
	" set_config('tcp_keepalives_interval', '10', false)";

enum err export_refuse(struct admin_error *error, enum err code,
		       const char *hint, const char *format, ...)
{
	va_list args;

	admin_error_set(error, code, NULL);
	snprintf(error->hint, sizeof(error->hint), "%s", hint);
	va_start(args, format);
	vsnprintf(error->message, sizeof(error->message), format, args);
	va_end(args);
	make_harmless(error->message);
	return code;
}

enum err schema_name(char out[SCHEMA_NAME_BYTES], const char *given,
		     struct err_text *text)
{
	const size_t size = strlen(given);
	bool good = size > 0 && size < SCHEMA_NAME_BYTES &&
		    !isdigit((uint8_t)given[0]);

	for (size_t i = 0; good && i <= size; i++) {
		out[i] = (char)tolower((uint8_t)given[i]);
		good = i == size || out[i] == '_' || isalnum((uint8_t)out[i]);
	}
	if (good)
		return ERR_OK;
	return err_set(text, ERR_USAGE,
		       "--schema must be at most %u letters, digits or "
		       "underscores, and must not start with a digit",
		       SCHEMA_NAME_BYTES - 1);
}

static enum err ask_flag(struct database *db, const char *sql, const char *name,
			 bool *out)
{
	json_t *rows;
	const enum err e =
		database_ask(db, sql, (const char *[]){name, NULL}, &rows);

	*out = json_is_true(json_array_get(rows, 0));
	json_decref(rows);
	return e;
}

static enum err lock(struct database *db, const char *name,
		     struct admin_error *error)
{
	const uint64_t until_ms = clock_mono_ms() + LOCK_WAIT_MS;

	do {
		bool has;
		const enum err e = ask_flag(
			db,
			"SELECT to_json(pg_try_advisory_lock(('x' || "
			"left(encode(sha256(('bcai-gov export ' || $1)::bytea),"
			" 'hex'), 16))::bit(64)::bigint))",
			name, &has);

		if (e || has)
			return e;
		clock_sleep_ms(LOCK_AGAIN_MS);
	} while (clock_mono_ms() < until_ms);
	return export_refuse(
		error, ERR_DATA_LOCKED,
		"stop the other exporter, or choose another --schema",
		"another exporter is writing to schema %s", name);
}

/* Run CREATE SCHEMA only if necessary: a role that owns an existing schema may
 * lack the privilege to create schemas. */
static enum err create(struct database *db, const char *name,
		       const json_t *status, uint64_t from)
{
	char begin[SCHEMA_NAME_BYTES + 32] = "BEGIN", first[24], version[12];
	bool exists;
	enum err e = ask_flag(
		db, "SELECT to_json(true) FROM pg_namespace WHERE nspname = $1",
		name, &exists);

	if (!exists)
		snprintf(begin, sizeof(begin), "BEGIN; CREATE SCHEMA \"%s\"",
			 name);
	snprintf(first, sizeof(first), "%" PRIu64, from ? from : 1);
	snprintf(version, sizeof(version), "%u", SCHEMA_VERSION);
	if (!e)
		e = database_run(db, begin);
	if (!e)
		e = database_run(db, TABLES);
	if (!e)
		e = database_run(db, ELECTIONS);
	if (!e)
		e = database_run(db, HIDDEN);
	if (!e)
		e = database_ask(
			db,
			"INSERT INTO export VALUES ($1::integer, $2, $3,"
			" $4::bigint, $4::bigint - 1)",
			(const char *[]){version,
					 json_get_text(status, "chain_id"),
					 json_get_text(status, "genesis_hash"),
					 first, NULL},
			NULL);
	return e ? e : database_run(db, "COMMIT");
}

static bool is_empty(const json_t *row)
{
	return json_get_number(row, "height") <
		       json_get_number(row, "first_height") &&
	       !json_is_integer(json_object_get(row, "state_height"));
}

/* Change the first height of a schema into which nothing was exported. */
static enum err restart_at(struct export_cursor *cursor, struct database *db,
			   uint64_t from)
{
	char first[24];

	snprintf(first, sizeof(first), "%" PRIu64, from);
	*cursor = (struct export_cursor){.first_height = from,
					 .height = from - 1};
	return database_ask(db,
			    "UPDATE export SET first_height = $1::bigint,"
			    " height = $1::bigint - 1",
			    (const char *[]){first, NULL}, NULL);
}

static enum err check(const json_t *row, const char *name, const json_t *status,
		      uint64_t from, struct admin_error *error)
{
	static const char HINT[] = "choose another database or --schema";
	const uint64_t version = json_get_number(row, "schema_version");
	const uint64_t first = json_get_number(row, "first_height");

	if (version == 0)
		return export_refuse(
			error, ERR_DATABASE, HINT,
			"table %s.export was not created by bcai-gov export",
			name);
	if (version > SCHEMA_VERSION)
		return export_refuse(
			error, ERR_DATA_NEWER,
			"install a newer release, or choose another --schema",
			"schema %s has version %" PRIu64
			", but this release writes version %u",
			name, version, SCHEMA_VERSION);
	if (strcmp(json_get_text(row, "genesis_hash"),
		   json_get_text(status, "genesis_hash")) != 0)
		return export_refuse(error, ERR_DATA_OTHER_NETWORK, HINT,
				     "schema %s contains another network: %s, "
				     "with genesis hash %s",
				     name, json_get_text(row, "network"),
				     json_get_text(row, "genesis_hash"));
	if (from && from != first && !is_empty(row))
		return export_refuse(error, ERR_USAGE,
				     "omit --from to continue the export, or "
				     "choose another --schema",
				     "--from does not match schema %s, which "
				     "begins at height %" PRIu64,
				     name, first);
	return ERR_OK;
}

static void take_cursor(struct export_cursor *out, const json_t *row)
{
	*out = (struct export_cursor){
		.first_height = json_get_number(row, "first_height"),
		.height = json_get_number(row, "height")};
	snprintf(out->hash, sizeof(out->hash), "%s",
		 json_get_text(row, "block_hash"));
	out->has_state = json_get_u64(json_object_get(row, "state_height"),
				      &out->state_height);
}

/* Upgrade an older schema, and read the rows of `export` again. */
static enum err upgrade(struct database *db, json_t **rows)
{
	uint64_t version =
		json_get_number(json_array_get(*rows, 0), "schema_version");
	enum err e = ERR_OK;

	if (version == SCHEMA_VERSION)
		return ERR_OK;
	json_decref(*rows);
	*rows = NULL;
	for (; !e && version < SCHEMA_VERSION; version++) {
		e = database_run(db, "BEGIN");
		if (!e)
			e = database_run(db, UPGRADES[version]);
		if (!e)
			e = database_run(db, END_UPGRADE);
	}
	return e ? e : database_ask(db, EXPORT_ROW, NULL, rows);
}

enum err schema_open(struct export_cursor *out, struct database *db,
		     const char *name, const json_t *status, uint64_t from,
		     struct admin_error *error)
{
	json_t *rows = NULL;
	bool exists = false;
	enum err e =
		database_ask(db, SESSION, (const char *[]){name, NULL}, NULL);

	if (!e)
		e = lock(db, name, error);
	if (!e)
		e = ask_flag(db,
			     "SELECT to_json(to_regclass(quote_ident($1) || "
			     "'.export') IS NOT NULL)",
			     name, &exists);
	if (!e && !exists)
		e = create(db, name, status, from);
	if (!e)
		e = database_ask(db, EXPORT_ROW, NULL, &rows);
	if (!e)
		e = check(json_array_get(rows, 0), name, status, from, error);
	if (!e)
		e = upgrade(db, &rows);
	if (!e)
		take_cursor(out, json_array_get(rows, 0));
	if (!e && from && from != out->first_height)
		e = restart_at(out, db, from);
	json_decref(rows);
	return e;
}

enum err schema_commit(struct database *db, const struct export_cursor *cursor)
{
	char height[24], state[24] = "";
	enum err e;

	snprintf(height, sizeof(height), "%" PRIu64, cursor->height);
	if (cursor->has_state)
		snprintf(state, sizeof(state), "%" PRIu64,
			 cursor->state_height);
	e = database_ask(db,
			 "UPDATE export SET height = $1::bigint,"
			 " block_hash = nullif($2, ''),"
			 " state_height = nullif($3, '')::bigint,"
			 " updated_at = clock_timestamp()",
			 (const char *[]){height, cursor->hash, state, NULL},
			 NULL);
	return e ? e : database_run(db, "COMMIT");
}
