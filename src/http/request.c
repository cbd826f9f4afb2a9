/* The life cycle of one HTTP request.
 *
 * The library calls request_on_data() for the head, for each piece of the body,
 * and then repeatedly until a response is queued. */
#include "http/server.h"

#include "base/arena.h"
#include "base/clock.h"
#include "base/log.h"
#include "http/encoding.h"
#include "http/mhd.h"
#include "http/params.h"

#define CROWDED_RETRY_MS 5000u
#define LARGE_HEAD_BYTES 2048u

const char *request_header(const struct request *r, const char *name)
{
	return MHD_lookup_connection_value(r->connection->mhd, MHD_HEADER_KIND,
					   name);
}

bool request_is_forwarded(const struct request *r)
{
	static const char *const HEADERS[] = {
		"Forwarded",	     "X-Forwarded-For", "X-Forwarded-Host",
		"X-Forwarded-Proto", "X-Real-IP",	"Via"};

	for (size_t i = 0; i < sizeof(HEADERS) / sizeof(HEADERS[0]); i++) {
		if (request_header(r, HEADERS[i]))
			return true;
	}
	return false;
}

bool request_accepts(const struct request *r, const char *coding)
{
	return encoding_is_accepted(request_header(r, "Accept-Encoding"),
				    coding);
}

static struct connection *connection_of(struct MHD_Connection *mhd)
{
	return MHD_get_connection_info(mhd, MHD_CONNECTION_INFO_SOCKET_CONTEXT)
		->socket_context;
}

/* --- The head --- */

static enum MHD_Result on_proxy_header(void *arg, enum MHD_ValueKind kind,
				       const char *name, const char *value)
{
	struct request *r = arg;
	const struct connection *c = r->connection;

	(void)kind;
	if (strcasecmp(name, "X-Forwarded-For") == 0)
		ip_forwarded(&r->client, c->peer, &c->server->proxies, value);
	return MHD_YES;
}

/* Load balancers send their health checks as HTTP/1.0 without Host. Browsers
 * never do, so this permits no DNS rebinding. */
static bool may_omit_host(const struct request *r, const char *version)
{
	return r->route->class == ROUTE_READY &&
	       strcmp(version, MHD_HTTP_VERSION_1_0) == 0 &&
	       strcmp(r->verb, "POST") != 0;
}

static enum err take_head(struct request *r, const char *version,
			  struct err_text *text)
{
	struct connection *c = r->connection;
	struct head head;
	const enum err e = mhd_check_head(&head, c->mhd, r->verb, text);

	if (e == ERR_HTTP_HOST && may_omit_host(r, version))
		head.host = "localhost";
	else if (e)
		return e;
	if (mhd_head_size(c->mhd) > LARGE_HEAD_BYTES)
		shards_expect_large_heads(c->server);
	if (!r->host) {
		r->host = head.host;
		r->host_size = strlen(head.host);
		/* libmicrohttpd 0.9 keeps the spaces after a value. */
		while (r->host_size && strchr(" \t", r->host[r->host_size - 1]))
			r->host_size--;
	}
	if (!hosts_admit(r))
		return err_set(text, ERR_HTTP_HOST, "\"%.*s\"",
			       r->host_size < 64 ? (int)r->host_size : 64,
			       r->host);
	r->client = c->peer;
	if (c->is_proxy) {
		MHD_get_connection_values(c->mhd, MHD_HEADER_KIND,
					  on_proxy_header, r);
		c->client = client_enter(&c->server->clients, r->client,
					 clock_mono_ms());
	}
	return c->client
		       ? ERR_OK
		       : err_set(text, ERR_HTTP_LIMIT, "too many connections");
}

static struct request *begin(struct MHD_Connection *mhd, const char *verb,
			     const char *path, const char *version)
{
	struct request *r = mem_alloc(sizeof(*r));
	struct err_text text = {""};
	enum err e;

	r->connection = connection_of(mhd);
	r->verb = verb;
	r->path = target_path(path, &r->host, &r->host_size);
	r->route = route_find(r->path);
	connection_set_idle(r->connection, false);
	connection_allow(r->connection, 0);
	e = take_head(r, version, &text);
	if (e) {
		reply_error(r, e, text.text,
			    e == ERR_HTTP_LIMIT ? CROWDED_RETRY_MS : 0);
		/* The end of the request body is unknown. */
		reply_header(r, "Connection", "close");
	}
	return r;
}

/* --- Parameters --- */

struct query_reading {
	json_t *params;
	const struct rpc_param *known;
	struct err_text *text;
	enum err error;
};

static enum MHD_Result on_argument(void *arg, enum MHD_ValueKind kind,
				   const char *name, size_t name_size,
				   const char *value, size_t value_size)
{
	struct query_reading *q = arg;

	(void)kind;
	if (strlen(name) != name_size || (value && strlen(value) != value_size))
		q->error = err_set(q->text, ERR_RPC_PARAMS,
				   "the query string contains a NUL character");
	else if (name[0] && !value)
		q->error = err_set(q->text, ERR_RPC_PARAMS,
				   "\"%.64s\" has no value", name);
	else if (value)
		q->error =
			params_add(q->params, q->known, name, value, q->text);
	return q->error ? MHD_NO : MHD_YES;
}

enum err request_params(const struct request *r, json_t **out,
			const struct rpc_param *known, struct err_text *text)
{
	struct query_reading q = {json_object(), known, text, ERR_OK};
	const struct buffer *body = r->connection->held;

	MHD_get_connection_values_n(r->connection->mhd, MHD_GET_ARGUMENT_KIND,
				    on_argument, &q);
	if (!q.error && body)
		q.error =
			params_add_body(q.params, body->data, body->size, text);
	if (q.error)
		json_decref(q.params);
	else
		*out = q.params;
	return q.error;
}

static void on_answer(void *arg, const struct answer *answer)
{
	struct request *r = arg;

	if (!gate_withholds(r, answer))
		r->done(r, answer);
}

void request_ask(struct request *r, enum rpc_method_id method, json_t *params,
		 void (*done)(void *r, const struct answer *answer))
{
	const struct question question = {
		.method = rpc_method(method)->name,
		.params = params,
		.is_shared = method != RPC_TX_SUBMIT,
		/* Schedule by prefix, because with IPv6 one household can have
		 * many client addresses. */
		.round = &r->connection->client->prefix->round,
	};

	r->done = done;
	r->waiter = (struct waiter){.done = on_answer, .arg = r};
	calls_ask(r->connection->server->calls, &r->waiter, &question);
}

/* --- The library's calls --- */

/* The library cannot send a response in the middle of a body, so an oversized
 * body is read to its end, up to twice the limit. */
static enum MHD_Result take_body(struct request *r, const char *data,
				 size_t *size)
{
	r->body_size += *size;
	if (r->body_size <= HTTP_BODY_BYTES) {
		connection_extend(r->connection, *size);
		connection_hold_more(r->connection, data, *size);
	}
	*size = 0;
	return r->body_size / 2 <= HTTP_BODY_BYTES ? MHD_YES : MHD_NO;
}

static enum MHD_Result send_reply(struct request *r)
{
	enum MHD_Result queued =
		MHD_queue_response(r->connection->mhd, r->status, r->response);

	r->connection->keeps_next = r->has_body && strcmp(r->verb, "HEAD") != 0;
	metrics_on_reply(r);
	log_debug(HTTP, "%s: %u", r->route->path, r->status);
	MHD_destroy_response(r->response);
	r->response = NULL;
	return queued;
}

enum MHD_Result request_on_data(void *arg, struct MHD_Connection *mhd,
				const char *path, const char *verb,
				const char *version, const char *data,
				size_t *size, void **state)
{
	struct request *r = *state;

	(void)arg;
	if (!r) {
		r = *state = begin(mhd, verb, path, version);
		return r->response ? send_reply(r) : MHD_YES;
	}
	if (r->connection->is_dropped)
		return MHD_NO;
	if (*size > 0)
		return take_body(r, data, size);
	if (!r->is_served)
		route_serve(r);
	r->is_served = true;
	if (r->response)
		return send_reply(r);
	connection_suspend(r->connection);
	return MHD_YES;
}

void request_on_end(void *arg, struct MHD_Connection *mhd, void **state,
		    enum MHD_RequestTerminationCode why)
{
	struct request *r = *state;
	struct connection *c = connection_of(mhd);

	(void)arg;
	(void)why;
	/* The head was never completed, possibly because it did not fit. */
	if (!r) {
		if (c)
			shards_expect_large_heads(c->server);
		return;
	}
	metrics_on_end(r);
	gate_on_end(r);
	calls_cancel(c->server->calls, &r->waiter);
	if (r->release)
		r->release(r->state);
	if (r->response)
		MHD_destroy_response(r->response);
	if (c->is_proxy)
		client_leave(&c->server->clients, &c->client, clock_mono_ms());
	connection_hold(c, NULL);
	connection_set_spare(c);
	free(r);
	*state = NULL;
}
