/* The `export postgres` command. It copies history and state in rounds, and
 * retries while the node or the database is unavailable. */
#include "cli/core/cli.h"

#include "base/arena.h"
#include "base/clock.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/core/retry.h"
#include "cli/postgres/follow.h"
#include "cli/postgres/refresh.h"

#include <inttypes.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define ROUND_MS      250u
#define AGAIN_MAX_MS  4000u
#define TELL_AGAIN_MS 60000u

struct exporter {
	struct cli *cli;
	char *target; /* Owned. */
	char schema[SCHEMA_NAME_BYTES];
	uint64_t from; /* 0: not given */
	bool once;
	struct admin_error error;
	struct database *db;
	struct node_client node;
	struct export_cursor cursor;
	struct follower follower;
	bool begun;	     /* node and schema were reached once */
	bool level;	     /* "in sync" was reported, with no error since */
	uint64_t trouble_ms; /* monotonic start of the error; 0: no error */
	enum err told;	     /* the last error reported, */
	uint64_t told_ms;    /* and when */
	uint64_t rows[COPIER_TABLES], state_rows; /* of this run */
};

/* --- While connected --- */

/* Without a timeout, another session's table lock would block the export
 * silently and forever. */
static enum err limit_locks(const struct exporter *x)
{
	const uint64_t ms = x->cli->timeout_ms;
	char sql[64];

	snprintf(sql, sizeof(sql), "SET lock_timeout = %" PRIu64,
		 ms < INT32_MAX ? ms : INT32_MAX);
	return database_run(x->db, sql);
}

static enum err connect_both(struct exporter *x)
{
	json_t *status = NULL;
	enum err e = node_client_open(&x->node);

	if (!e)
		e = node_client_call(&x->node, "node.status", NULL, &status);
	if (!e)
		e = database_open(&x->db, x->target, &x->error);
	if (!e)
		e = limit_locks(x);
	if (!e)
		e = schema_open(&x->cursor, x->db, x->schema, status, x->from,
				&x->error);
	x->follower = (struct follower){
		.copier = {.db = x->db,
			   .node = &x->node,
			   .contents = !cli_flag(x->cli, "no-contents")},
		.cursor = &x->cursor};
	json_get_hash(json_object_get(status, "genesis_hash"),
		      &x->follower.copier.genesis);
	json_decref(status);
	if (!e && !x->begun && x->cursor.first_height > 1)
		cli_note(x->cli,
			 "blocks, transactions and events before height %s are "
			 "not in this schema",
			 show_count(x->cursor.first_height));
	x->begun = x->begun || !e;
	return e;
}

static void disconnect_both(struct exporter *x)
{
	for (int i = 0; i < COPIER_TABLES; i++)
		x->rows[i] += x->follower.committed[i];
	follower_fini(&x->follower);
	database_close(&x->db);
	node_client_close(&x->node);
}

/* If the node is ahead of the database, the next block's parent hash is
 * compared instead. */
static enum err node_height(struct exporter *x, uint64_t *height)
{
	const struct export_cursor *c = &x->cursor;
	json_t *status;
	enum err e = node_client_call(&x->node, "node.status", NULL, &status);

	*height = json_get_number(status, "height");
	if (!e && *height < c->height)
		e = export_refuse(&x->error, ERR_NOT_READY,
				  "`bcai-gov status` shows whether the node is "
				  "catching up",
				  "the node is at height %" PRIu64
				  ", behind the database at %" PRIu64,
				  *height, c->height);
	else if (!e && *height == c->height && c->hash[0] &&
		 strcmp(c->hash, json_get_text(status, "block_hash")) != 0)
		e = copier_differ(&x->error, c->height);
	json_decref(status);
	return e;
}

static enum err catch_up(struct exporter *x, uint64_t target)
{
	struct progress p;
	enum err e = ERR_OK;

	progress_begin(&p, x->cli, "history", "blocks", target);
	p.had = x->cursor.height;
	while (x->cursor.height < target) {
		e = follower_advance(&x->follower, target);
		if (e || x->cursor.height == target)
			break;
		x->trouble_ms = 0;
		progress_step(&p, x->cursor.height);
	}
	if (p.shown > 0 || (!x->level && x->cursor.height > p.had))
		progress_end(&p, x->cursor.height);
	return e;
}

static enum err run_round(struct exporter *x)
{
	struct export_cursor *c = &x->cursor;
	uint64_t target;
	enum err e = node_height(x, &target);

	/* Over HTTP, a block is known to be complete only once the next
	 * exists. */
	if (x->cli->remote && !x->once && target > 0)
		target--;
	if (!e)
		e = catch_up(x, target);
	if (!e && (!c->has_state || c->state_height < c->height))
		e = refresh_state(x->db, &x->node, c, &x->state_rows);
	return e;
}

/* ERR_OK only with --once. */
static enum err run_rounds(struct exporter *x)
{
	for (;;) {
		const uint64_t next_ms = clock_mono_ms() + ROUND_MS;
		const enum err e = run_round(x);

		if (e || x->once)
			return e;
		if (!x->level)
			cli_note(x->cli,
				 "schema %s is in sync at height %s; following "
				 "new blocks",
				 x->schema, show_count(x->cursor.height));
		x->level = true;
		x->trouble_ms = 0;
		x->told = ERR_OK;
		clock_sleep_ms(clock_span_ms(clock_mono_ms(), next_ms));
	}
}

/* --- Errors and retries --- */

/* Is the error transient? A lock may belong to our own previous session, if the
 * server has not yet noticed that it ended. */
static bool may_pass(enum err e)
{
	const unsigned classes =
		RETRY_EARLY | RETRY_OVERLOAD | RETRY_OUTAGE | RETRY_TIMEOUT;

	return retry_covers(classes, e) || e == ERR_PRUNED ||
	       e == ERR_DATABASE_AWAY || e == ERR_DATA_LOCKED;
}

/* Wait before the next attempt; returns false to give up. Pruned blocks are
 * retried only for as long as a node may need to find its peers. */
static bool outwait(struct exporter *x, enum err e)
{
	const uint64_t now = clock_mono_ms();
	uint64_t lasted;

	if (!x->begun || !may_pass(e))
		return false;
	if (!x->trouble_ms || (e == ERR_PRUNED && x->told != e))
		x->trouble_ms = now;
	lasted = now - x->trouble_ms;
	if ((x->once || e == ERR_PRUNED) && lasted >= x->cli->timeout_ms)
		return false;
	if (e != x->told || now - x->told_ms >= TELL_AGAIN_MS) {
		cli_note(x->cli, "%s; retrying", x->error.message);
		x->told = e;
		x->told_ms = now;
	}
	x->level = false;
	clock_sleep_ms(retry_backoff_ms(lasted, AGAIN_MAX_MS));
	return true;
}

/* --- The command --- */

/* It is safe to exit at any time: the server rolls back uncommitted work. */
static void on_stop(int number)
{
	(void)number;
	_exit(CLI_EXIT_OK);
}

static enum err take_words(struct exporter *x, struct err_text *text)
{
	const struct cli *cli = x->cli;
	const char *target = cli->word_count > 0 ? cli->words[0] : "";
	const char *schema = cli_option(cli, "schema");
	bool has_password = false;
	enum err e = schema_name(x->schema, schema ? schema : "bcai", text);

	x->from = cli_value(cli, "from", x->from);
	if (!e)
		e = database_check_target(target, &has_password, text);
	if (e)
		return e;
	x->once = cli_flag(cli, "once");
	x->target = mem_copy(target, strlen(target) + 1);
	if (has_password) /* Other users can read a process's arguments. */
		memset((char *)(uintptr_t)target, '*', strlen(target));
	return ERR_OK;
}

static void show_summary(struct cli *cli, const json_t *o)
{
	(void)cli;
	printf("schema %s is at height %s: added %s, %s and %s\n",
	       json_get_text(o, "schema"),
	       show_thousands(json_get_text(o, "height")),
	       show_some(json_get_number(o, "blocks"), "block"),
	       show_some(json_get_number(o, "transactions"), "transaction"),
	       show_some(json_get_number(o, "events"), "event"));
}

static json_t *summary(const struct exporter *x)
{
	json_t *o = json_object();

	json_put(o, "schema", json_cstring(x->schema));
	json_put(o, "first_height", json_u64(x->cursor.first_height));
	json_put(o, "height", json_u64(x->cursor.height));
	json_put(o, "blocks", json_count(x->rows[COPIER_BLOCKS]));
	json_put(o, "transactions", json_count(x->rows[COPIER_TRANSACTIONS]));
	json_put(o, "events", json_count(x->rows[COPIER_EVENTS]));
	json_put(o, "state_rows", json_count(x->state_rows));
	return o;
}

static int cmd_EXPORT_POSTGRES(struct cli *cli)
{
	struct exporter x = {.cli = cli, .node = {cli, &x.error}};
	struct err_text text = {""};
	enum err e = take_words(&x, &text);

	if (e)
		return cli_fail_code(cli, e, text.text);
	if (!x.once) {
		signal(SIGINT, on_stop);
		signal(SIGTERM, on_stop);
	}
	do {
		e = connect_both(&x);
		if (!e)
			e = run_rounds(&x);
		disconnect_both(&x);
	} while (e && outwait(&x, e));
	free(x.target);
	return e ? cli_fail(cli, &x.error)
		 : cli_emit(cli, summary(&x), show_summary);
}

static const struct cli_option EXPORT_POSTGRES_OPTIONS[] = {
	{"schema", "NAME", false,
	 "Schema that contains the tables (default: bcai)"},
	{"once", NULL, false, "Exit after catching up with the node"},
	{"from", "HEIGHT", false,
	 "First height to export into a new schema (default: 1)", VALUE_SERIAL,
	 1, INT64_MAX},
	{"no-contents", NULL, false,
	 "Do not fetch the contents of transactions; this is faster, "
	 "especially with --node"},
	OPTIONS_END};

static const struct cli_field EXPORT_POSTGRES_OUTPUT[] = {
	OUT("first_height", HEIGHT),
	OUT("height", HEIGHT),
	OUT("blocks", COUNT),
	OUT("transactions", COUNT),
	OUT("events", COUNT),
	OUT("state_rows", COUNT),
	OUT_END,
};

const struct cli_command COMMAND_EXPORT_POSTGRES = {
	.words = "export postgres",
	.group = CLI_GROUP_STREAM,
	.arguments_max = 1,
	.arguments = "[DATABASE]",
	.doc = "Export the ledger to PostgreSQL continuously",
	.details = "DATABASE is a database name, a URI or a libpq connection "
		   "string. Without it, the PG* environment variables apply. "
		   "The command runs until it is interrupted, unless --once is "
		   "given, and reconnects if the node or the database becomes "
		   "unavailable. A later run continues at the last exported "
		   "height.",
	.options = EXPORT_POSTGRES_OPTIONS,
	.no_dry_run = true,
	.output = EXPORT_POSTGRES_OUTPUT,
	.run = cmd_EXPORT_POSTGRES,
};
