#include "admin/methods/hidden_texts.h"
#include "admin/server/server.h"

#include "admin/json/json.h"
#include "admin/json/writer.h"
#include "admin/methods/gap_values.h"
#include "admin/methods/later_names.h"
#include "admin/methods/state_methods.h"
#include "base/clock.h"
#include "base/json_bounds.h"
#include "base/limits.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define CALL_US 3000u /* of the 5 ms that nothing may hold the loop */

#define EXACT_REAL_MAX 9007199254740992.0 /* 2^53 */

#define PUBLIC_PUT_OFF_MAX 192u /* the other places are the operator's */
#define PUBLIC_RETRY_MS	   1000u

static rpc_handler *const HANDLERS[RPC_METHOD_COUNT] = {
#define RPC_HANDLER(symbol) [RPC_##symbol] = rpc_##symbol##_handler,
	RPC_METHODS(RPC_HANDLER)
#undef RPC_HANDLER
};

static void write_line(struct admin_conn *c, struct json_writer *w)
{
	json_write_raw(w, "\n");
	conn_write(c, w->data, w->size);
	free(w->data);
}

static void write_json(struct admin_conn *c, const json_t *value)
{
	struct json_writer w = {NULL, 0, 0};

	json_write(&w, value);
	write_line(c, &w);
}

static json_t *id_value(const struct rpc_id *id)
{
	json_t *value = NULL;

	if (id->present)
		value = json_loads(id->text, JSON_DECODE_ANY, NULL);
	return value ? value : json_null();
}

void rpc_answer(struct admin_conn *c, const struct rpc_id *id, json_t *result)
{
	struct json_writer w = {NULL, 0, 0};

	if (!id->present) {
		json_decref(result);
		return;
	}
	json_write_raw(&w, "{\"jsonrpc\":\"2.0\",\"id\":");
	json_write_raw(&w, id->text);
	json_write_raw(&w, ",\"result\":");
	if (result)
		json_write(&w, result);
	json_write_raw(&w, result ? "}" : "{}}");
	write_line(c, &w);
	json_decref(result);
}

void rpc_notify(struct admin_conn *c, const char *method, json_t *params)
{
	json_t *line = json_object();

	json_put(line, "jsonrpc", json_string("2.0"));
	json_put(line, "method", json_string(method));
	json_put(line, "params", params);
	write_json(c, line);
	json_decref(line);
}

json_t *rpc_error_value(enum err code, const char *text,
			uint32_t retry_after_ms, uint64_t from_height)
{
	const struct error_info *info = error_info(code);
	json_t *error = json_object(), *data = json_object();
	char message[2 * ERR_TEXT_BYTES];

	if (text && *text)
		snprintf(message, sizeof(message), "%s: %s", info->sentence,
			 text);
	else
		snprintf(message, sizeof(message), "%s", info->sentence);
	json_put(data, "name", json_string(info->name));
	json_put(data, "hint", json_string(info->hint));
	json_put(data, "retry_after_ms", json_integer(retry_after_ms));
	if (from_height)
		json_put(data, "from_height", json_u64(from_height));
	json_put(error, "code", json_integer((json_int_t)info->code));
	json_put(error, "message", json_text(message, strlen(message)));
	json_put(error, "data", data);
	return error;
}

static json_t *error_object(const struct rpc_id *id, json_t *error)
{
	json_t *line = json_object();

	json_put(line, "jsonrpc", json_string("2.0"));
	json_put(line, "id", id ? id_value(id) : json_null());
	json_put(line, "error", error);
	return line;
}

size_t rpc_error_line(char *out, size_t capacity, enum err code,
		      const char *text, uint64_t from_height)
{
	json_t *line =
		error_object(NULL, rpc_error_value(code, text, 0, from_height));
	size_t size = json_dumpb(line, out, capacity - 1, JSON_COMPACT);

	json_decref(line);
	if (size > capacity - 1)
		size = 0;
	out[size] = '\n';
	return size + 1;
}

static void send_error(struct admin_conn *c, const struct rpc_id *id,
		       enum err code, const char *text, uint32_t retry_after_ms,
		       uint64_t searched_from, const char *hint,
		       enum refusal_cause cause, uint64_t lost_from_ms)
{
	struct err_text told;
	json_t *error, *line;

	c->server->counters.errors++;
	if (!id->present)
		return;
	if (c->is_public)
		text = public_context(&told, code, text);
	error = rpc_error_value(code, text, retry_after_ms, 0);
	if (code == ERR_NOT_FOUND && searched_from) {
		json_t *data = json_object_get(error, "data");

		json_put(data, "hint",
			 json_string(error_info(ERR_PRUNED)->hint));
		json_put(data, "searched_from", json_u64(searched_from));
	} else if (hint) {
		json_put(json_object_get(error, "data"), "hint",
			 json_string(hint));
	}
	if (cause != REFUSAL_UNSPECIFIED)
		json_put(json_object_get(error, "data"), "cause",
			 json_string(refusal_cause_name(cause)));
	if (lost_from_ms)
		json_put(json_object_get(error, "data"), "lost_from_ms",
			 json_u64(lost_from_ms));
	line = error_object(id, error);
	write_json(c, line);
	json_decref(line);
}

void rpc_fail(struct admin_conn *c, const struct rpc_id *id, enum err code,
	      const char *text, uint32_t retry_after_ms)
{
	send_error(c, id, code, text, retry_after_ms, 0, NULL,
		   REFUSAL_UNSPECIFIED, 0);
}

void rpc_fail_call(const struct rpc_call *call, enum err code)
{
	send_error(call->conn, &call->id, code, call->text.text,
		   call->retry_after_ms, call->searched_from,
		   code == ERR_NOT_FOUND && call->hint ? call->hint
						       : call->text.hint,
		   REFUSAL_UNSPECIFIED,
		   code == ERR_NO_ACCESS ? recent_loss_ms(call) : 0);
}

void rpc_refuse(struct admin_conn *c, const struct rpc_id *id,
		const struct admin_submit_result *result, const char *hint)
{
	send_error(c, id, result->refused, result->text, result->retry_after_ms,
		   0, hint, result->cause, 0);
}

/* --- Parameters --- */

static bool kind_fits(enum rpc_kind kind, const json_t *value)
{
	const char *text = json_string_value(value);
	struct hash hash;
	uint64_t number;
	const json_t *item;
	size_t i;

	switch (kind) {
	case RPC_STRING:
		return text && strlen(text) == json_string_length(value);
	case RPC_NUMBER:
		return json_get_u64(value, &number);
	case RPC_HASH:
		return json_get_hash(value, &hash);
	case RPC_HEX:
		return text && json_string_length(value) % 2 == 0;
	case RPC_STRINGS:
		json_array_foreach (value, i, item) {
			if (!kind_fits(RPC_STRING, item))
				return false;
		}
		return json_is_array(value);
	case RPC_BOOL:
		return json_is_boolean(value);
	}
	return false;
}

static const struct rpc_param *find_param(const struct rpc_method *method,
					  const char *name)
{
	for (const struct rpc_param *p = method->params; p->name; p++) {
		if (strcmp(p->name, name) == 0)
			return p;
	}
	return NULL;
}

/* Some languages have only floating-point numbers, and write 10 as 10.0. */
static bool is_integral_real(const json_t *value)
{
	const double real = json_real_value(value);

	return json_is_real(value) && real >= 0 && real < EXACT_REAL_MAX &&
	       real <= (double)(json_int_t)real;
}

/* Remove the parameters that are null, and turn 10.0 into 10. */
static void normalise_params(const struct rpc_method *method, json_t *params)
{
	for (const struct rpc_param *p = method->params; p->name; p++) {
		const json_t *value = json_object_get(params, p->name);

		if (json_is_null(value))
			json_object_del(params, p->name);
		else if (p->kind == RPC_NUMBER && is_integral_real(value))
			json_put(params, p->name,
				 json_integer(
					 (json_int_t)json_real_value(value)));
	}
}

static enum err check_params(struct rpc_call *call)
{
	const struct rpc_param *p;
	const char *name;
	json_t *value;

	json_object_foreach ((json_t *)(uintptr_t)call->params, name, value) {
		if (call->conn->is_public && strcmp(name, PUBLIC_READER) == 0)
			continue;
		p = find_param(call->method, name);
		if (!p)
			return err_set(&call->text, ERR_RPC_PARAMS,
				       "%s has no parameter \"%.64s\"",
				       call->method->name, name);
		if (p->kind == RPC_STRINGS && !kind_fits(p->kind, value))
			return err_set(
				&call->text, ERR_RPC_PARAMS,
				"parameter \"%s\" must be a list of strings",
				name);
		if (!kind_fits(p->kind, value))
			return err_set(&call->text, ERR_RPC_PARAMS,
				       "parameter \"%s\" must be of type %s",
				       name, rpc_kind_name(p->kind));
	}
	for (p = call->method->params; p->name; p++) {
		if (p->required && !json_object_get(call->params, p->name))
			return err_set(&call->text, ERR_RPC_PARAMS,
				       "missing parameter \"%s\"", p->name);
	}
	return ERR_OK;
}

uint64_t call_number(const struct rpc_call *call, const char *name,
		     uint64_t otherwise)
{
	uint64_t v;

	return json_get_u64(json_object_get(call->params, name), &v)
		       ? v
		       : otherwise;
}

const char *call_text(const struct rpc_call *call, const char *name)
{
	return json_string_value(json_object_get(call->params, name));
}

void call_hash(const struct rpc_call *call, const char *name, struct hash *out)
{
	if (!json_get_hash(json_object_get(call->params, name), out))
		memset(out, 0, sizeof(*out));
}

void call_key(const struct rpc_call *call, const char *name,
	      struct public_key *out)
{
	if (!json_get_key(json_object_get(call->params, name), out))
		memset(out, 0, sizeof(*out));
}

enum err call_limit(struct rpc_call *call, uint32_t *limit)
{
	uint64_t n = call_number(call, "limit", ADMIN_PAGE_DEFAULT);

	if (n < 1 || n > ADMIN_PAGE_MAX)
		return err_set(&call->text, ERR_RPC_PARAMS,
			       "\"limit\" must be between 1 and %u",
			       ADMIN_PAGE_MAX);
	*limit = (uint32_t)n;
	return ERR_OK;
}

bool call_is_late(const struct rpc_call *call)
{
	return work_timer_exceeds(&call->work, CALL_US);
}

enum err call_page(struct rpc_call *call, uint32_t *limit, uint64_t *cursor)
{
	const char *text = call_text(call, "cursor");

	*cursor = 0;
	if (text && !parse_u64(text, cursor))
		return err_set(&call->text, ERR_RPC_PARAMS,
			       "invalid \"cursor\"; use the value from the "
			       "previous page");
	return call_limit(call, limit);
}

/* --- One line --- */

static void audit(struct rpc_call *call, enum err code)
{
	struct admin_server *s = call->server;
	char *params = json_dumps(call->params, JSON_COMPACT);
	struct admin_audit entry = {
		.uid = call->conn->uid,
		.pid = call->conn->pid,
		.method = call->method->name,
		.params = params ? params : "{}",
		.code = (int)code,
	};

	s->backend->audit(s->ctx, &entry);
	free(params);
}

/* Something that the network has or has not. */
static bool is_unknown(enum err e)
{
	return e == ERR_UNKNOWN_PROPOSAL || e == ERR_UNKNOWN_ACCOUNT ||
	       e == ERR_UNKNOWN_ACT || e == ERR_UNKNOWN_DELEGATION ||
	       e == ERR_UNKNOWN_BATCH || e == ERR_NOT_FOUND;
}

enum err server_judge_unknown(const struct admin_server *s, enum err e,
			      struct err_text *text)
{
	struct err_text lacks = {""};
	enum err whole =
		is_unknown(e) ? s->backend->whole(s->ctx, &lacks) : ERR_OK;

	if (!whole)
		return e;
	*text = lacks;
	return whole;
}

enum err rpc_handle(struct rpc_call *call, enum rpc_method_id method)
{
	enum err e = HANDLERS[method](call);

	if (call->unstored) {
		json_decref(call->result);
		call->result = NULL;
		call->fetching = true;
		return ERR_BUSY;
	}
	if (call->unread)
		return call->unread;
	if (!e)
		call_hide_later_names(call, method);
	if (!e)
		call_hide_grounds(call, method);
	if (!e && call->conn->is_public)
		public_redact(call->result, method);
	if (!e)
		call_put_proof(call, method);
	return method == RPC_EVENTS_UNSUBSCRIBE
		       ? e
		       : server_judge_unknown(call->server, e, &call->text);
}

static void conclude(struct rpc_call *call, enum err e)
{
	if (e) {
		json_decref(call->result);
		rpc_fail_call(call, e);
	} else if (!call->later) {
		rpc_answer(call->conn, &call->id, call->result);
	}
}

static enum err check_role(struct rpc_call *call, enum rpc_method_id method)
{
	if (call->conn->is_public)
		return public_may_call(method)
			       ? ERR_OK
			       : err_set(&call->text, ERR_RPC_FORBIDDEN,
					 "%s is not available on the public "
					 "interface",
					 call->method->name);
	return call->method->role == RPC_OPERATE &&
			       call->conn->role != RPC_OPERATE
		       ? ERR_RPC_FORBIDDEN
		       : ERR_OK;
}

static enum err put_off(struct rpc_call *call, enum rpc_method_id method)
{
	if (!call->conn->is_public ||
	    call->server->older.count < PUBLIC_PUT_OFF_MAX)
		return older_put_off(call, method);
	call->retry_after_ms = PUBLIC_RETRY_MS;
	return ERR_BUSY;
}

static void call_method(struct rpc_call *call, enum rpc_method_id method)
{
	enum err e = check_role(call, method);

	if (!e)
		e = check_params(call);
	if (!e)
		e = rpc_handle(call, method);
	if (call->fetching)
		e = put_off(call, method);
	if (e && call->unstored) /* Too many wait. */
		e = older_unstored(&call->text);
	/* Strangers must not be able to fill the audit log. */
	if (call->method->audited && !call->conn->is_public)
		audit(call, e);
	conclude(call, e);
}

/* SPEC JSON-RPC 2.0, 4: a string, a number or null. */
static bool take_id(struct rpc_id *out, const json_t *value)
{
	size_t size;

	out->present = value != NULL;
	if (!value)
		return true;
	if (!json_is_string(value) && !json_is_number(value) &&
	    !json_is_null(value))
		return false;
	size = json_dumpb(value, out->text, RPC_ID_BYTES - 1,
			  JSON_ENCODE_ANY | JSON_COMPACT);
	if (size == 0 || size > RPC_ID_BYTES - 1)
		return false;
	out->text[size] = '\0';
	return true;
}

/* The object of named parameters. Clients that always send an array send an
 * empty array, or the object as its only element. NULL for any other value. */
static json_t *named_params(json_t *params, json_t *no_params)
{
	if (!params || json_is_null(params) ||
	    (json_is_array(params) && json_array_size(params) == 0))
		return no_params;
	if (json_array_size(params) == 1)
		params = json_array_get(params, 0);
	return json_is_object(params) ? params : NULL;
}

static enum err take_request(struct rpc_call *call, const json_t *line,
			     enum rpc_method_id *method, json_t *no_params)
{
	const json_t *name = json_object_get(line, "method");
	json_t *params =
		named_params(json_object_get(line, "params"), no_params);

	if (json_is_array(line))
		return err_set(&call->text, ERR_RPC_REQUEST,
			       "JSON-RPC batches are not supported; send one "
			       "request per line (requests can be pipelined)");
	if (!take_id(&call->id, json_object_get(line, "id"))) {
		call->id.present = false;
		return err_set(&call->text, ERR_RPC_REQUEST,
			       "id must be a number, null, or a string of at "
			       "most %d bytes",
			       RPC_ID_BYTES - 3);
	}
	if (!json_is_object(line) || !json_is_string(name) ||
	    strcmp(json_get_text(line, "jsonrpc"), "2.0") != 0)
		return ERR_RPC_REQUEST;
	if (!params)
		return err_set(&call->text, ERR_RPC_PARAMS,
			       "params must be an object; positional "
			       "parameters are not supported");
	call->params = params;
	*method = rpc_method_find(json_string_value(name),
				  json_string_length(name));
	if (*method == RPC_METHOD_COUNT)
		return err_set(&call->text, ERR_RPC_METHOD, "\"%.64s\"",
			       json_string_value(name));
	call->method = rpc_method(*method);
	normalise_params(call->method, params);
	return ERR_OK;
}

/* Parsing a line of tiny values would block the event loop for a quarter of a
 * second, so they are counted first. The HTTP listener has done that. */
static enum err check_size(struct rpc_call *call, const char *text, size_t size)
{
	const struct bytes line = {(const uint8_t *)text, size};
	struct json_extent extent;

	if (size > LIMIT_RPC_LINE_BYTES)
		return ERR_RPC_TOO_LARGE;
	if (call->conn->is_public || size <= ADMIN_VALUES_MAX)
		return ERR_OK;
	extent = json_bounds_measure(line);
	if (extent.depth > ADMIN_VALUES_MAX)
		return err_set(&call->text, ERR_RPC_PARSE,
			       "the request is nested too deeply");
	if (extent.values > ADMIN_VALUES_MAX)
		return err_set(&call->text, ERR_RPC_TOO_LARGE,
			       "it has more than %u JSON values",
			       ADMIN_VALUES_MAX);
	return ERR_OK;
}

void rpc_line(struct admin_conn *c, const char *text, size_t size)
{
	struct rpc_call call = {
		.server = c->server, .conn = c, .arrived_ms = clock_mono_ms()};
	enum rpc_method_id method = RPC_METHOD_COUNT;
	json_t *line, *no_params;
	rpc_handler *extra = NULL;
	json_error_t why;
	enum err e;

	c->server->counters.requests++;
	if (size <= LIMIT_RPC_LINE_BYTES && submit_fast(c, text, size))
		return;
	/* This takes two system calls, which the fast path avoids. */
	call.work = work_timer_start();
	call.id = (struct rpc_id){.present = true, .text = "null"};
	e = check_size(&call, text, size);
	if (e) {
		rpc_fail(c, &call.id, e, call.text.text, 0);
		return;
	}
	line = json_loadb(text, size, JSON_REJECT_DUPLICATES | JSON_DECODE_ANY,
			  &why);
	if (!line) {
		rpc_fail(c, &call.id, ERR_RPC_PARSE, why.text, 0);
		return;
	}
	no_params = json_object();
	e = take_request(&call, line, &method, no_params);
	if (e == ERR_RPC_METHOD && c->is_public)
		extra = public_handler(json_get_text(line, "method"));
	if (extra) {
		call.text.text[0] = '\0';
		conclude(&call, extra(&call));
	} else if (e) {
		/* An object without an id may be a notification; one that is
		 * no request at all is answered with id null. */
		if (e == ERR_RPC_REQUEST && !call.id.present)
			call.id = (struct rpc_id){.present = true,
						  .text = "null"};
		rpc_fail(c, &call.id, e, call.text.text, 0);
	} else {
		call_method(&call, method);
	}
	json_decref(no_params);
	json_decref(line);
}

static json_t *errors_value(const enum err *errors)
{
	json_t *list = json_array();

	for (; *errors != ERR_OK; errors++)
		json_push(list, json_outcome((uint32_t)*errors));
	return list;
}

enum err rpc_RPC_LIST_handler(struct rpc_call *call)
{
	json_t *list = json_array();

	for (int i = 0; i < RPC_METHOD_COUNT; i++) {
		const struct rpc_method *m = rpc_method((enum rpc_method_id)i);
		json_t *row = json_object(), *params = json_object();

		for (const struct rpc_param *p = m->params; p->name; p++)
			json_put(params, p->name,
				 json_string(rpc_kind_name(p->kind)));
		json_put(row, "name", json_string(m->name));
		json_put(row, "role",
			 json_string(m->role == RPC_OPERATE ? "operate"
							    : "read"));
		json_put(row, "doc", json_string(m->doc));
		json_put(row, "params", params);
		json_put(row, "errors", errors_value(m->errors));
		json_push(list, row);
	}
	call->result = json_object();
	json_put(call->result, "methods", list);
	json_put(call->result, "errors", errors_value(rpc_common_errors()));
	return ERR_OK;
}
