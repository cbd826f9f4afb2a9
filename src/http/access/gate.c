#include "http/access/gate.h"

#include "admin/json/json.h"
#include "admin/server/public.h"
#include "base/clock.h"
#include "base/hex.h"
#include "base/network_time.h"
#include "http/server.h"
#include "http/events/streams.h"

#include <utlist.h>

#define NOT_READY_RETRY_MS 1000U

static struct gate *gate_of(const struct request *r)
{
	return &r->connection->server->gate;
}

enum err gate_take_settings(struct http_server *s, struct err_text *text)
{
	const char *list = s->settings->readers;
	struct public_key key;

	s->gate.is_private = http_is_private(s->settings);
	for (size_t size; (size = list_word(&list)); list += size) {
		if (!hex_decode(key.b, sizeof(key.b), list, size))
			return err_set(text, ERR_CONFIG,
				       "http.readers: \"%.*s\" is not a public "
				       "key of 64 hex digits",
				       (int)(size < 70 ? size : 70), list);
		passes_grant(&s->gate.passes, &key, true);
	}
	return ERR_OK;
}

/* --- Streams --- */

static void end_stream(const struct ticket *t, enum err code)
{
	struct answer why = answer_of_error(code, NULL, 0);

	stream_end(t->stream->state, code ? &why : NULL);
	buffer_drop(&why.body);
}

static void on_expiry(struct ev_loop *loop, ev_periodic *w, int events)
{
	(void)loop;
	(void)events;
	end_stream(w->data, ERR_PASS_EXPIRED);
}

static void watch_stream(struct request *r)
{
	struct ticket *t = &r->ticket;

	t->stream = r;
	DL_APPEND(gate_of(r)->streams, t);
	/* The expiry is a wall-clock time, also after a step of that clock. */
	ev_periodic_init(&t->expiry, on_expiry,
			 (double)t->pass.expires_ms / 1000., 0., NULL);
	t->expiry.data = t;
	ev_periodic_start(r->connection->server->loop, &t->expiry);
}

void gate_on_end(struct request *r)
{
	if (!r->ticket.stream)
		return;
	ev_periodic_stop(r->connection->server->loop, &r->ticket.expiry);
	DL_DELETE(gate_of(r)->streams, &r->ticket);
}

void gate_revoke(struct http_server *s, const json_t *keys)
{
	struct gate *g = &s->gate;
	const json_t *value;
	struct public_key key;
	size_t i;

	json_array_foreach (keys, i, value) {
		if (json_get_key(value, &key))
			passes_revoke(&g->passes, &key);
	}
	if (!json_is_array(keys)) {
		passes_revoke(&g->passes, NULL);
		g->resets++;
	}
	/* After a reset, a stream ends without an error, so that it resumes. */
	for (const struct ticket *t = g->streams; t; t = t->next) {
		if (!passes_has_access(&g->passes, &t->pass.key))
			end_stream(t, json_is_array(keys) ? ERR_NO_ACCESS
							  : ERR_OK);
	}
}

/* --- The check --- */

static bool is_feed(const struct request *r)
{
	return r->route->class == ROUTE_DIGEST;
}

/* `chars` is NULL if the request has no pass. */
static struct presented_pass presented_by(const struct request *r)
{
	struct presented_pass p = {.chars = request_header(r, READ_PASS_HEADER),
				   .host = r->host,
				   .host_size = r->host_size};

	if (!p.chars && is_feed(r))
		p.chars = request_argument(r, "pass");
	p.size = p.chars ? strlen(p.chars) : 0;
	/* libmicrohttpd 0.9 keeps the spaces after a value. */
	while (p.size > 0 && strchr(" \t", p.chars[p.size - 1]))
		p.size--;
	return p;
}

/* URLs end up in logs and histories, so they may only have the weaker scope. */
static enum err check_scope(const struct request *r, struct err_text *text)
{
	if (r->ticket.pass.scope == READ_PASS_FEEDS && !is_feed(r))
		return err_set(text, ERR_PASS_INVALID,
			       "it is valid only for the news feed and the "
			       "calendar");
	if (r->ticket.pass.scope != READ_PASS_FEEDS && is_feed(r) &&
	    !request_header(r, READ_PASS_HEADER))
		return err_set(text, ERR_PASS_INVALID,
			       "a pass in a URL must have scope 1");
	return ERR_OK;
}

static enum err check_signature(const struct request *r, struct err_text *text)
{
	struct read_pass_site site = {.genesis = gate_of(r)->genesis};

	if (!read_pass_set_authority(&site, r->host, r->host_size) ||
	    !authority_is_own(r, site.authority))
		return err_set(text, ERR_PASS_INVALID,
			       "this site does not accept passes for "
			       "\"%.80s\"; its operator can add that to "
			       "http.hosts",
			       site.authority);
	if (!read_pass_is_signed(&r->ticket.pass, &site))
		return err_set(text, ERR_PASS_INVALID,
			       "its signature is not valid for this network "
			       "and \"%.80s\"",
			       site.authority);
	return ERR_OK;
}

/* Only passes of keys with access are remembered, so that unknown clients
 * cannot displace them. */
static void accept_pass(struct request *r)
{
	struct http_server *s = r->connection->server;
	const struct presented_pass given = presented_by(r);

	passes_add(&s->gate.passes, &given, &r->ticket.pass);
	client_refund_pass(&s->clients, r->limits, r->ticket.is_shared);
}

static enum err admit(struct request *r, enum ticket_kind kind,
		      struct err_text *text)
{
	enum err e;

	r->ticket.kind = kind;
	r->ticket.resets = gate_of(r)->resets;
	r->ticket.revocations = gate_of(r)->passes.revocations;
	e = r->route->serve(r, text);
	if (r->route->class == ROUTE_EVENTS && r->state)
		watch_stream(r);
	return e;
}

static enum ticket_kind kind_of(const struct answer *answer)
{
	json_t *result = answer_result(answer);
	const char *grant = json_get_text(result, "grant");
	enum ticket_kind kind = TICKET_NONE;

	if (strcmp(grant, PUBLIC_GRANT_READ) == 0)
		kind = TICKET_READER;
	else if (strcmp(grant, PUBLIC_GRANT_ONCE) == 0)
		kind = TICKET_ONCE;
	else if (strcmp(grant, PUBLIC_GRANT_RECOVERY) == 0)
		kind = TICKET_RECOVERY;
	json_decref(result);
	return kind;
}

static void on_access(void *arg, const struct answer *answer)
{
	const enum ticket_kind kind = kind_of(answer);
	struct err_text text = {""};
	struct request *r = arg;
	enum err e;

	if (r->is_dropped)
		return;
	if (kind == TICKET_NONE) {
		reply_answer(r, answer);
		return;
	}
	if (kind == TICKET_READER) {
		passes_grant(&gate_of(r)->passes, &r->ticket.pass.key, false);
		accept_pass(r);
	}
	e = admit(r, kind, &text);
	if (e)
		reply_error(r, e, text.text, 0);
}

static bool is_receipt(const struct request *r)
{
	return strcmp(r->path, "/api/receipt.get") == 0;
}

static void ask_node(struct request *r)
{
	const bool is_submit = r->route->class == ROUTE_SUBMIT;
	const struct question question = {
		.method = PUBLIC_ACCESS,
		.params = json_pack("{s:o}", "key",
				    json_key(&r->ticket.pass.key)),
		.round = &r->limits->prefix->round,
	};
	struct err_text unused;
	json_t *params = NULL;

	if ((is_submit || is_receipt(r)) &&
	    !request_params(
		    r, &params,
		    rpc_method(is_submit ? RPC_TX_SUBMIT : RPC_RECEIPT_GET)
			    ->params,
		    &unused)) {
		json_put(question.params, is_submit ? "submit" : "receipt",
			 json_string(json_get_text(params, "tx")));
		json_decref(params);
	}
	/* The node then responds with the data for an appeal, and no grant. */
	if (strcmp(r->path, "/api/appeal.get") == 0)
		json_put(question.params, "appeal", json_true());
	if (strcmp(r->path, "/api/power.get") == 0 ||
	    strcmp(r->path, "/api/power.holder") == 0 ||
	    strcmp(r->path, "/api/power.request") == 0)
		json_put(question.params, "power", json_true());
	r->waiter = (struct waiter){.done = on_access, .arg = r};
	calls_ask(r->connection->server->calls, &r->waiter, &question);
}

static enum err check(struct request *r, struct err_text *text)
{
	struct passes *passes = &gate_of(r)->passes;
	const struct presented_pass given = presented_by(r);
	bool has_access = false;
	const struct read_pass *known =
		passes_find(passes, &given, &has_access);
	struct read_pass *pass = &r->ticket.pass;
	uint32_t wait_ms;
	enum err e;

	if (given.size == 0)
		return ERR_PASS_REQUIRED;
	if (known)
		*pass = *known;
	else if (!read_pass_parse(pass, given.chars, given.size))
		return err_set(text, ERR_PASS_INVALID, "it is malformed");
	e = read_pass_check_time(pass, network_time_ms(), text);
	if (!e)
		e = check_scope(r, text);
	if (e)
		return e;
	if (has_access)
		return admit(r, TICKET_READER, text);
	wait_ms = client_check_pass(&r->connection->server->clients, r->limits,
				    &r->ticket.is_shared, clock_mono_ms());
	if (wait_ms) {
		reply_error(r, ERR_HTTP_LIMIT, "too many refused passes",
			    wait_ms);
		return ERR_OK;
	}
	e = known ? ERR_OK : check_signature(r, text);
	if (e)
		return e;
	if (!passes_has_access(passes, &pass->key)) {
		ask_node(r);
		return ERR_OK;
	}
	accept_pass(r);
	return admit(r, TICKET_READER, text);
}

static bool needs_pass(const struct request *r)
{
	if (!gate_of(r)->is_private || r->connection->server->metrics.is_alone)
		return false;
	/* A mail program has no key; the link's token authorises it. */
	if (r->route->serve == reminders_serve)
		return false;
	/* A new device has no key yet, and only a member opens a channel. */
	if (r->route->serve == relay_exchange_serve)
		return false;
	if (r->route->class == ROUTE_METRICS)
		return !metrics_lists_client(r);
	/* With a pass, /site.json also has the texts for members. */
	if (r->route->class == ROUTE_FILE)
		return strcmp(r->path, SITE_JSON_PATH) == 0 &&
		       request_header(r, READ_PASS_HEADER);
	return r->route->class != ROUTE_READY;
}

enum err gate_serve(struct request *r, struct err_text *text)
{
	if (!needs_pass(r))
		return r->route->serve(r, text);
	if (calls_is_attached(r->connection->server->calls))
		return check(r, text);
	reply_error(r, ERR_NOT_READY, NULL, NOT_READY_RETRY_MS);
	return ERR_OK;
}

enum err gate_identify(struct request *r, struct err_text *text)
{
	const struct presented_pass given = presented_by(r);
	enum err e;

	if (r->ticket.kind == TICKET_READER)
		return ERR_OK;
	if (!calls_is_attached(r->connection->server->calls))
		return ERR_NOT_READY;
	if (given.size == 0)
		return ERR_PASS_REQUIRED;
	if (!read_pass_parse(&r->ticket.pass, given.chars, given.size))
		return err_set(text, ERR_PASS_INVALID, "it is malformed");
	e = read_pass_check_time(&r->ticket.pass, network_time_ms(), text);
	if (!e)
		e = check_scope(r, text);
	return e ? e : check_signature(r, text);
}

void gate_name_reader(struct request *r, enum rpc_method_id method,
		      json_t *params)
{
	struct err_text unused;

	json_object_del(params, PUBLIC_READER);
	if (method != RPC_TX_GET && method != RPC_RECEIPT_GET)
		return;
	/* A batch must not repeat the signature check for each of its calls. */
	if (!r->ticket.is_examined)
		r->ticket.is_identified = r->ticket.kind != TICKET_NONE ||
					  !gate_identify(r, &unused);
	r->ticket.is_examined = true;
	if (r->ticket.is_identified)
		json_put(params, PUBLIC_READER, json_key(&r->ticket.pass.key));
}

bool gate_is_open(const struct request *r)
{
	return !gate_of(r)->is_private || r->ticket.kind == TICKET_READER;
}

/* --- Responses --- */

static bool has_lost_access(const struct request *r)
{
	const struct gate *g = gate_of(r);

	/* The request itself may have ended the key's access. */
	return r->route->class != ROUTE_SUBMIT &&
	       r->ticket.revocations != g->passes.revocations &&
	       r->ticket.resets == g->resets &&
	       !passes_has_access(&g->passes, &r->ticket.pass.key) &&
	       !is_receipt(r);
}

bool gate_withholds(struct request *r, const struct answer *answer)
{
	const enum ticket_kind kind = r->ticket.kind;
	enum err code = answer->code;

	if (kind == TICKET_NONE ||
	    (kind == TICKET_READER ? !has_lost_access(r) : !code))
		return false;
	/* An error's text can contain a name. Anybody can sign a recovery, so
	 * its errors must not even show whether an account exists. */
	if (kind == TICKET_READER ||
	    (kind == TICKET_RECOVERY &&
	     reply_status(code) < MHD_HTTP_INTERNAL_SERVER_ERROR))
		reply_error(r, ERR_NO_ACCESS, NULL, 0);
	else
		reply_error(r, code, NULL, answer->retry_after_ms);
	return true;
}

/* A refused device needs the lineage to derive its key from a passkey. */
static void add_challenge(struct request *r)
{
	const struct lineage *lineage = &gate_of(r)->lineage;
	char challenge[(2 + LINEAGE_MAX) * HASH_HEX_BYTES];
	char hex[HASH_HEX_BYTES];
	char *end = stpcpy(challenge, READ_PASS_HEADER " genesis=\"");

	hash_hex(hex, &gate_of(r)->genesis);
	end = stpcpy(end, hex);
	for (uint32_t i = 0; i < lineage->count; i++) {
		hash_hex(hex, &lineage->networks[i]);
		end = stpcpy(end, i == 0 ? "\", predecessors=\"" : " ");
		end = stpcpy(end, hex);
	}
	stpcpy(end, "\"");
	reply_header(r, "WWW-Authenticate", challenge);
}

void gate_on_reply(struct request *r)
{
	if (!gate_of(r)->is_private) {
		/* The signer of a withheld transaction can send a pass. */
		if (r->status == MHD_HTTP_GONE)
			add_challenge(r);
		return;
	}
	reply_header(r, "X-Robots-Tag", "noindex");
	if (r->status == MHD_HTTP_UNAUTHORIZED ||
	    (r->status == MHD_HTTP_FORBIDDEN && gate_of(r)->lineage.count > 0))
		add_challenge(r);
}
