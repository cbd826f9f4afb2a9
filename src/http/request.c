/* The life cycle of one request, for both versions of HTTP. */
#include "http/server.h"

#include "base/clock.h"
#include "http/encoding.h"
#include "http/transport/head.h"
#include "http/api/params.h"

static bool match_field(void *arg, const struct field *field)
{
	struct field *wanted = arg;

	if (field->name_size != wanted->name_size ||
	    strcasecmp(field->name, wanted->name) != 0)
		return true;
	wanted->value = field->value;
	return false;
}

static const char *find_field(const struct request *r, enum field_kind kind,
			      const char *name)
{
	struct field wanted = {name, strlen(name), NULL, 0};

	r->protocol->visit(r, kind, match_field, &wanted);
	return wanted.value;
}

const char *request_header(const struct request *r, const char *name)
{
	return find_field(r, FIELD_HEADER, name);
}

const char *request_argument(const struct request *r, const char *name)
{
	return find_field(r, FIELD_ARGUMENT, name);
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

/* --- Parameters --- */

struct query_reading {
	json_t *params;
	const struct rpc_param *known;
	struct err_text *text;
	enum err error;
};

static bool on_argument(void *arg, const struct field *field)
{
	const char *name = field->name;
	const char *value = field->value;
	struct query_reading *q = arg;

	if (strlen(name) != field->name_size ||
	    (value && strlen(value) != field->value_size))
		q->error = err_set(q->text, ERR_RPC_PARAMS,
				   "the query string contains a NUL character");
	else if (name[0] && !value)
		q->error = err_set(q->text, ERR_RPC_PARAMS,
				   "\"%.64s\" has no value", name);
	else if (value)
		q->error =
			params_add(q->params, q->known, name, value, q->text);
	return !q->error;
}

enum err request_params(const struct request *r, json_t **out,
			const struct rpc_param *known, struct err_text *text)
{
	struct query_reading q = {json_object(), known, text, ERR_OK};
	const struct buffer *body = r->held;

	r->protocol->visit(r, FIELD_ARGUMENT, on_argument, &q);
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
		.round = &r->limits->prefix->round,
	};

	r->done = done;
	r->waiter = (struct waiter){.done = on_answer, .arg = r};
	calls_ask(r->connection->server->calls, &r->waiter, &question);
}

/* --- Steps --- */

static void on_deadline(struct ev_loop *loop, ev_timer *w, int events)
{
	(void)loop;
	(void)events;
	request_drop(w->data);
}

void request_init(struct request *r, struct connection *c,
		  const struct http_protocol *protocol)
{
	r->connection = c;
	r->protocol = protocol;
	ev_timer_init(&r->deadline, on_deadline, 0., 0.);
	r->deadline.data = r;
	request_allow(r, 0);
}

void request_begin(struct request *r, const char *verb, const char *path)
{
	r->verb = verb;
	r->path = path;
	r->route = route_find(path);
	connection_set_idle(r->connection, false);
}

static bool on_proxy_header(void *arg, const struct field *header)
{
	struct request *r = arg;
	const struct connection *c = r->connection;

	if (strcasecmp(header->name, "X-Forwarded-For") == 0)
		ip_forwarded(&r->client, c->peer, &c->server->proxies,
			     header->value);
	return true;
}

void request_admit(struct request *r, const char *host)
{
	struct connection *c = r->connection;
	struct err_text text;

	if (!r->host) {
		r->host = host;
		r->host_size = strlen(host);
		/* libmicrohttpd 0.9 keeps the spaces after a value. */
		while (r->host_size && strchr(" \t", host[r->host_size - 1]))
			r->host_size--;
	}
	if (!hosts_admit(r)) {
		err_set(&text, ERR_HTTP_HOST, "\"%.*s\"",
			r->host_size < 64 ? (int)r->host_size : 64, r->host);
		reply_error(r, ERR_HTTP_HOST, text.text, 0);
		return;
	}
	r->client = c->peer;
	r->limits = c->peer_limits;
	if (c->is_proxy) {
		r->protocol->visit(r, FIELD_HEADER, on_proxy_header, r);
		r->limits = client_enter(&c->server->clients, r->client,
					 clock_mono_ms());
	}
	if (!r->limits)
		reply_crowded(r, ERR_HTTP_LIMIT);
}

void request_add_body(struct request *r, const char *data, size_t size)
{
	r->body_size += size;
	if (r->body_size > HTTP_BODY_BYTES)
		return;
	request_extend(r, size);
	request_hold_more(r, data, size);
}

void request_serve(struct request *r)
{
	if (r->is_served || r->status)
		return;
	r->is_served = true;
	route_serve(r);
}

void request_fini(struct request *r)
{
	struct http_server *s = r->connection->server;

	metrics_on_end(r);
	gate_on_end(r);
	calls_cancel(s->calls, &r->waiter);
	if (r->release)
		r->release(r->state);
	if (r->connection->is_proxy)
		client_leave(&s->clients, &r->limits, clock_mono_ms());
	fields_clear(&r->reply_headers);
	request_hold(r, NULL);
	ev_timer_stop(s->loop, &r->deadline);
}
