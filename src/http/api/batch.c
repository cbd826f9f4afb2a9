/* Handler for /api/batch: several reads in one request (SPEC http 2).
 *
 * A request costs a reverse proxy much more than a cached result costs the
 * listener. Each call is queued, shared and limited as if it had come alone. */
#include "admin/json/json.h"
#include "base/arena.h"
#include "base/clock.h"
#include "http/api/joined_body.h"
#include "http/server.h"

#define CALLS_MAX 32U
/* Results beyond these limits are omitted: for one response, and for all
 * batches that are waiting for other calls. */
#define RESULT_BYTES  (128U << 10)
#define WAITING_BYTES (16U << 20)

struct batch_call {
	struct request *request;
	struct waiter waiter;
	struct buffer *body; /* NULL: pending or omitted */
	bool is_error;
};

struct call_batch {
	struct http_server *server;
	size_t count, pending, bytes;
	struct batch_call calls[];
};

static void release_results(struct call_batch *b)
{
	for (size_t i = 0; i < b->count; i++) {
		struct buffer **body = &b->calls[i].body;

		if (*body && --(*body)->batches == 0)
			b->server->batch_bytes -= (*body)->size;
		buffer_drop(body);
	}
}

static void free_batch(void *state)
{
	struct call_batch *b = state;

	for (size_t i = 0; i < b->count; i++)
		calls_cancel(b->server->calls, &b->calls[i].waiter);
	release_results(b);
	free(b);
}

static void add_outcome(struct joined_body *body, const struct batch_call *c)
{
	if (!c->body) {
		joined_body_add_text(body, "null");
	} else if (c->is_error) {
		joined_body_add(body, c->body);
	} else {
		joined_body_add_text(body, "{\"result\":");
		joined_body_add(body, c->body);
		joined_body_add_text(body, "}");
	}
}

static void respond(struct request *r, const struct call_batch *b)
{
	struct joined_body body = joined_body_begin(request_accepts(r, "gzip"));

	for (size_t i = 0; i < b->count; i++) {
		joined_body_add_text(&body, i ? "," : "{\"responses\":[");
		add_outcome(&body, &b->calls[i]);
	}
	joined_body_add_text(&body, "]}");

	struct buffer *out = joined_body_end(&body);

	reply_encoded(r, TYPE_JSON, out, body.is_gzip ? "gzip" : NULL);
	buffer_drop(&out);
}

static void on_outcome(void *arg, const struct answer *answer)
{
	struct batch_call *c = arg;
	struct request *r = c->request;
	struct call_batch *b = r->state;
	const size_t size = answer->body->size;
	const size_t added = answer->body->batches > 0 ? 0 : size;

	if (b->bytes + size <= RESULT_BYTES &&
	    b->server->batch_bytes + added <= WAITING_BYTES) {
		c->body = buffer_share(answer->body);
		c->body->batches++;
		c->is_error = answer->code != ERR_OK;
		b->bytes += size;
		b->server->batch_bytes += added;
	}
	if (--b->pending > 0)
		return;
	if (!r->is_dropped && !gate_withholds(r, answer))
		respond(r, b);
	release_results(b);
}

static void refuse(struct batch_call *c, enum err code, const char *text,
		   uint32_t wait_ms)
{
	struct answer a = answer_of_error(code, text, wait_ms);

	on_outcome(c, &a);
	buffer_drop(&a.body);
}

/* These methods have rate limits of their own. */
static bool needs_own_request(enum rpc_method_id method)
{
	return method == RPC_TX_SUBMIT || method == RPC_ACTION_SIMULATE ||
	       method == RPC_POWER_REQUEST;
}

static void start_call(struct batch_call *c, const json_t *call, uint64_t cost)
{
	struct http_server *s = c->request->connection->server;
	struct client *client = c->request->limits;
	const char *name = json_get_text(call, "method");
	const enum rpc_method_id method = rpc_method_find(name, strlen(name));
	json_t *params = json_object_get(call, "params");
	const uint32_t wait_ms =
		client_spend(&s->clients, client, cost, clock_mono_ms());

	if (wait_ms) {
		refuse(c, ERR_HTTP_LIMIT, NULL, wait_ms);
	} else if (method == RPC_METHOD_COUNT) {
		refuse(c, ERR_RPC_METHOD, NULL, 0);
	} else if (needs_own_request(method)) {
		refuse(c, ERR_RPC_PARAMS, "the method needs its own request",
		       0);
	} else {
		const struct question q = {
			.method = rpc_method(method)->name,
			.params = params ? json_incref(params) : json_object(),
			.is_shared = true,
			.round = &client->prefix->round,
		};

		gate_name_reader(c->request, method, q.params);
		c->waiter = (struct waiter){.done = on_outcome, .arg = c};
		calls_ask(s->calls, &c->waiter, &q);
		if (cost > 0 && c->waiter.has_joined)
			client_refund(&s->clients, client, cost - COST_FILE);
	}
}

static bool is_well_formed(const json_t *body)
{
	const json_t *calls = json_object_get(body, "calls");
	const size_t count = json_array_size(calls);

	for (size_t i = 0; i < count; i++) {
		const json_t *call = json_array_get(calls, i);
		const json_t *params = json_object_get(call, "params");

		if (!json_is_string(json_object_get(call, "method")) ||
		    json_object_size(call) != (json_is_object(params) ? 2 : 1))
			return false;
	}
	return json_object_size(body) == 1 && count > 0 && count <= CALLS_MAX;
}

static void start_batch(struct request *r, const json_t *calls)
{
	const size_t count = json_array_size(calls);
	struct call_batch *b =
		mem_alloc(sizeof(*b) + count * sizeof(b->calls[0]));

	b->server = r->connection->server;
	b->count = b->pending = count;
	r->state = b;
	r->release = free_batch;
	for (size_t i = 0; i < count; i++) {
		b->calls[i].request = r;
		/* The route has charged the first call. */
		start_call(&b->calls[i], json_array_get(calls, i),
			   i > 0 ? COST_REQUEST : 0);
	}
}

enum err batch_serve(struct request *r, struct err_text *text)
{
	static const struct rpc_param NO_QUERY[] = {{.name = NULL}};
	json_t *body = NULL;
	/* A grant for a single request does not extend to other methods. */
	enum err e = gate_is_open(r) ? request_params(r, &body, NO_QUERY, text)
				     : ERR_NO_ACCESS;

	if (!e && !is_well_formed(body))
		e = err_set(text, ERR_RPC_PARAMS,
			    "\"calls\" must be a list of 1 to %u objects with "
			    "\"method\" and optionally \"params\"",
			    CALLS_MAX);
	if (!e)
		start_batch(r, json_object_get(body, "calls"));
	json_decref(body);
	return e;
}
