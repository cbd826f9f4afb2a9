/* /api/calendar.ics: the coming votes, then the open ones, page by page. */
#include "http/server.h"

#include "admin/json.h"
#include "base/arena.h"
#include "http/head.h"
#include "http/ical.h"

const struct rpc_param CALENDAR_PARAMS[] = {
	{"account", RPC_HASH, false,
	 "leave out open votes that it has voted on, or has no say in"},
	{"lang", RPC_STRING, false, "en (the default), de, es or fr"},
	{NULL, RPC_STRING, false, NULL},
};

/* Its text so far is the connection's `held`. */
struct calendar {
	json_t *params;
	json_t *seen; /* ids: a vote may open between the two lists */
	const struct ical_words *words;
	char origin[sizeof("https://") + HTTP_HOST_BYTES];
	bool has_coming;
};

static void on_page(void *arg, const struct answer *answer);

static void ask_page(struct request *r, const char *cursor)
{
	const struct calendar *c = r->state;
	json_t *account = json_object_get(c->params, "account");
	json_t *params = json_object();

	json_put(params, "state",
		 json_string(c->has_coming ? "voting" : "submitted"));
	if (account && c->has_coming)
		json_put(params, "not_voted_by", json_incref(account));
	if (cursor[0])
		json_put(params, "cursor", json_string(cursor));
	request_ask(r, RPC_PROPOSAL_LIST, params, on_page);
}

static void add_page(struct request *r, const json_t *page)
{
	const struct calendar *c = r->state;
	struct buffer *text = buffer_new("", 0);
	const json_t *row;
	size_t i;

	json_array_foreach (json_object_get(page, "proposals"), i, row) {
		if (!json_object_get(c->seen, json_get_text(row, "id")))
			ical_add_vote(text, c->words, row, c->origin);
		json_put(c->seen, json_get_text(row, "id"), json_true());
	}
	connection_hold_more(r->connection, text->data, text->size);
	buffer_drop(&text);
}

static void reply_calendar(struct request *r)
{
	const struct buffer *votes = r->connection->held;
	const struct calendar *c = r->state;
	struct buffer *text = buffer_new("", 0);

	ical_begin(text, c->words);
	buffer_add(text, votes->data, votes->size);
	ical_end(text);
	reply_body(r, MHD_HTTP_OK, "text/calendar; charset=utf-8", text);
	buffer_drop(&text);
}

static void on_page(void *arg, const struct answer *answer)
{
	json_t *page = answer_result(answer);
	const char *cursor = json_get_text(page, "cursor");
	struct request *r = arg;
	struct calendar *c = r->state;

	if (!page) {
		reply_answer(r, answer);
		return;
	}
	add_page(r, page);
	if (cursor[0] || !c->has_coming) {
		c->has_coming = c->has_coming || !cursor[0];
		ask_page(r, cursor);
	} else if (!r->connection->is_dropped) {
		reply_calendar(r);
	}
	json_decref(page);
}

static void calendar_free(void *arg)
{
	struct calendar *c = arg;

	json_decref(c->params);
	json_decref(c->seen);
	free(c);
}

static bool is_secure(const struct request *r)
{
	const char *scheme = request_header(r, "X-Forwarded-Proto");

	if (r->connection->is_proxy && scheme)
		return strcasecmp(scheme, "https") == 0;
	return r->connection->server->tls != NULL;
}

enum err calendar_serve(struct request *r, struct err_text *text)
{
	struct calendar *c = mem_alloc(sizeof(*c));
	enum err e = request_params(r, &c->params, CALENDAR_PARAMS, text);

	r->state = c;
	r->release = calendar_free;
	if (e)
		return e;
	c->words = ical_language(json_get_text(c->params, "lang"));
	if (!c->words)
		return err_set(text, ERR_RPC_PARAMS,
			       "\"lang\" is en, de, es or fr");
	c->seen = json_object();
	snprintf(c->origin, sizeof(c->origin), "%s://%s",
		 is_secure(r) ? "https" : "http", request_header(r, "Host"));
	ask_page(r, "");
	return ERR_OK;
}
