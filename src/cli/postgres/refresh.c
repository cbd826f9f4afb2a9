#include "cli/postgres/refresh.h"

#include "cli/core/network_rules.h"
#include "cli/core/render.h"
#include "cli/postgres/lines.h"
#include "cli/postgres/steps.h"

#include <inttypes.h>
#include <string.h>

#define PAGE	    200u /* the node's maximum page size */
#define STORE_BYTES (1u << 20)
/* The columns by which the steps select rows of the history. Autovacuum
 * analyses the others later, which here would take a third of the server's
 * time. */
#define HISTORY_COLUMNS                                                        \
	"blocks (height), events (height, type, account, proposal)"

struct refresh {
	struct database *db;
	struct node_client *node;
	const char *range[3]; /* the parameters of a step's select */
	const struct refresh_step *step;
	struct lines batch; /* a JSON array without its closing bracket */
	struct progress progress;
	uint64_t of_step, of_all; /* rows */
};

static enum err store(struct refresh *r)
{
	if (r->batch.size == 0)
		return ERR_OK;
	lines_append(&r->batch, "]", 1);
	r->batch.size = 0;
	progress_step(&r->progress, r->of_step);
	return database_ask(r->db, r->step->store,
			    (const char *[]){r->batch.data, NULL}, NULL);
}

static void add_row(struct refresh *r, const json_t *row)
{
	lines_append(&r->batch, r->batch.size ? "," : "[", 1);
	lines_append_json(&r->batch, row);
	r->of_step++;
}

static enum err take(void *context, size_t index, json_t *answer)
{
	struct refresh *r = context;
	const json_t *row;

	if (r->step->list) {
		json_array_foreach (json_object_get(answer, r->step->list),
				    index, row)
			add_row(r, row);
	} else {
		add_row(r, answer);
	}
	return r->batch.size < STORE_BYTES ? ERR_OK : store(r);
}

static enum err ask_pages(struct refresh *r, json_t *params)
{
	const uint64_t limit = json_get_number(params, "limit");
	const uint64_t end = limit ? r->of_step + limit : UINT64_MAX;
	bool more = true;
	enum err e = ERR_OK;

	while (!e && more && r->of_step < end) {
		const uint64_t left = end - r->of_step;
		json_t *page, *cursor;

		json_put(params, "limit",
			 json_count(left < PAGE ? left : PAGE));
		e = node_client_call(r->node, r->step->method, params, &page);
		if (!e)
			e = take(r, 0, page);
		cursor = json_object_get(page, "cursor");
		more = json_is_string(cursor);
		if (more)
			json_put(params, "cursor", json_incref(cursor));
		json_decref(page);
	}
	return e;
}

static enum err ask(struct refresh *r, const json_t *questions)
{
	enum err e = ERR_OK;

	if (!r->step->paged)
		return node_client_call_each(r->node, r->step->method,
					     questions, take, r);
	for (size_t i = 0; !e && i < json_array_size(questions); i++)
		e = ask_pages(r, json_array_get(questions, i));
	return e;
}

/* A step can have millions of requests, so their parameters stay in a
 * server-side cursor. */
static enum err declare_questions(struct refresh *r)
{
	static const char BEGIN[] = "DECLARE questions NO SCROLL CURSOR FOR "
				    "SELECT json_strip_nulls(q::json) FROM (";
	static const char END[] = ") AS questions (q)";
	struct lines sql = {0};
	enum err e;

	lines_append(&sql, BEGIN, strlen(BEGIN));
	lines_append(&sql, r->step->select, strlen(r->step->select));
	lines_append(&sql, END, strlen(END));
	e = database_ask(r->db, sql.data, r->range, NULL);
	lines_fini(&sql);
	return e;
}

static enum err run_step(struct refresh *r)
{
	bool more = true;
	enum err e;

	if (!r->step->method)
		return database_ask(r->db, r->step->select, r->range, NULL);
	r->of_step = 0;
	progress_begin(&r->progress, r->node->cli, r->step->table, "rows", 0);
	e = declare_questions(r);
	while (!e && more) {
		json_t *questions;

		e = database_ask(r->db, "FETCH 2048 FROM questions", NULL,
				 &questions);
		more = json_array_size(questions) > 0;
		if (!e)
			e = ask(r, questions);
		json_decref(questions);
	}
	if (!e)
		e = store(r);
	if (r->progress.shown > 0)
		progress_end(&r->progress, r->of_step);
	r->of_all += r->of_step;
	return e ? e : database_run(r->db, "CLOSE questions");
}

static bool is_due(const struct refresh_step *step, const json_t *types)
{
	for (size_t i = 0; step->after && i < json_array_size(types); i++) {
		const char *type = json_string_value(json_array_get(types, i));

		if (type && strstr(step->after, type))
			return true;
	}
	return false;
}

/* Update the statistics, or the planner would treat a newly filled table as
 * empty. Autovacuum cannot see the rows of an open transaction. */
static enum err analyze(const struct refresh *r, const char *tables)
{
	char sql[128];

	snprintf(sql, sizeof(sql), "ANALYZE %s", tables);
	return database_run(r->db, sql);
}

static enum err run_steps(struct refresh *r, bool is_first)
{
	json_t *types = NULL;
	enum err e =
		is_first ? analyze(r, HISTORY_COLUMNS)
			 : database_ask(
				   r->db,
				   "SELECT to_json(' ' || type || ' ')"
				   " FROM events WHERE height > $1::bigint"
				   " AND height <= $2::bigint GROUP BY type",
				   r->range, &types);

	for (size_t i = 0; !e && i < REFRESH_STEP_COUNT; i++) {
		r->step = &REFRESH_STEPS[i];
		if (is_first || is_due(r->step, types))
			e = run_step(r);
		if (!e && is_first && r->step->method && r->of_step > 0)
			e = analyze(r, r->step->table);
	}
	json_decref(types);
	return e;
}

/* The network can activate a new protocol version while the export runs. */
static enum err check_protocol(struct node_client *node)
{
	json_auto_t *params = json_object(), *network = NULL;
	const enum err e =
		node_client_call(node, "network.get", params, &network);

	return e ? e : rules_check_protocol(network, node->error);
}

enum err refresh_state(struct database *db, struct node_client *node,
		       struct export_cursor *cursor, uint64_t *count)
{
	char from[24] = "-1", to[24];
	struct refresh r = {db, node, {from, to, NULL}};
	struct export_cursor next = *cursor;
	enum err e = check_protocol(node);

	if (!e)
		e = database_run(db, "BEGIN");
	if (cursor->has_state)
		snprintf(from, sizeof(from), "%" PRIu64, cursor->state_height);
	snprintf(to, sizeof(to), "%" PRIu64, cursor->height);
	next.has_state = true;
	next.state_height = cursor->height;
	if (!e)
		e = run_steps(&r, !cursor->has_state);
	if (!e)
		e = schema_commit(db, &next);
	if (!e) {
		*cursor = next;
		*count += r.of_all;
	}
	lines_fini(&r.batch);
	return e;
}
