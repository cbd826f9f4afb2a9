#include "http/feeds/digest.h"

#include "admin/json/json.h"
#include "base/arena.h"

bool digest_claim(struct digest *d, const char *id)
{
	if (json_object_get(d->seen, id))
		return false;
	json_put(d->seen, id, json_true());
	return true;
}

static void reply_digest(struct request *r)
{
	struct digest *d = r->state;
	struct buffer *text = buffer_new("", 0);

	d->format->finish(d, text, r->held);
	reply_body(r, MHD_HTTP_OK, d->format->type, text);
	buffer_drop(&text);
}

static void on_page(void *arg, const struct answer *answer);

static void go_on(struct request *r, const char *cursor)
{
	struct digest *d = r->state;

	for (; d->step->ask; d->step++) {
		json_t *params = d->step->ask(d);

		if (!params)
			continue;
		if (cursor[0])
			json_put(params, "cursor", json_string(cursor));
		request_ask(r, d->step->method, params, on_page);
		return;
	}
	reply_digest(r);
}

static void on_page(void *arg, const struct answer *answer)
{
	json_t *page = answer_result(answer);
	struct request *r = arg;
	struct digest *d = r->state;
	const char *cursor = "";
	struct buffer *text;

	if (!page) {
		reply_answer(r, answer);
		return;
	}
	text = buffer_new("", 0);
	if (d->step->take(d, text, page))
		cursor = json_get_text(page, "cursor");
	request_hold_more(r, text->data, text->size);
	buffer_drop(&text);
	if (!cursor[0])
		d->step++;
	if (!r->is_dropped)
		go_on(r, cursor);
	json_decref(page);
}

static void digest_free(void *arg)
{
	struct digest *d = arg;

	if (d->format->release)
		d->format->release(d);
	json_decref(d->params);
	json_decref(d->seen);
	free(d);
}

static bool is_secure(const struct request *r)
{
	const char *scheme = request_header(r, "X-Forwarded-Proto");

	if (r->connection->is_proxy && scheme)
		return strcasecmp(scheme, "https") == 0;
	return r->connection->server->tls != NULL;
}

static enum err set_origin(struct digest *d, const struct request *r,
			   struct err_text *text)
{
	const char *prefix = request_header(r, "X-Forwarded-Prefix");
	size_t size;

	if (!r->connection->is_proxy || !prefix || !prefix[0])
		prefix = "/";
	if (!is_path_prefix(prefix))
		return err_set(
			text, ERR_HTTP_REQUEST,
			"X-Forwarded-Prefix must be a path such as /vote");
	size = strlen(prefix);
	size -= prefix[size - 1] == '/';
	snprintf(d->origin, sizeof(d->origin), "%s://%.*s%.*s",
		 is_secure(r) ? "https" : "http", (int)r->host_size, r->host,
		 (int)size, prefix);
	return ERR_OK;
}

enum err digest_serve(struct request *r, const struct digest_format *format,
		      struct err_text *text)
{
	struct digest *d = mem_alloc(format->state_size);
	enum err e = request_params(r, &d->params, format->params, text);

	d->format = format;
	r->state = d;
	r->release = digest_free;
	if (e)
		return e;
	d->words = words_find(json_get_text(d->params, "lang"));
	if (!d->words)
		return err_set(text, ERR_RPC_PARAMS,
			       "\"lang\" must be en, de, es or fr");
	d->step = format->steps;
	d->account = json_object_get(d->params, "account");
	d->site_name = r->connection->server->settings->site.name;
	d->seen = json_object();
	e = set_origin(d, r, text);
	if (!e)
		go_on(r, "");
	return e;
}
