#include "node/api/listener.h"

#include "http/http.h"
#include "node/monitor/monitor.h"
#include "node/state.h"
#include "statesync/join.h"

static enum err open_missing(struct listeners *l, const struct config *c,
			     struct err_text *text)
{
	enum err e = ERR_OK;

	if (!l->web && c->http.listen[0]) {
		e = http_new(&l->web, &c->http, &c->metrics, text);
		if (!e)
			http_set_data_dir(l->web, c->data_dir);
	}
	if (!e && !l->metrics && c->metrics.listen[0])
		e = http_new_metrics(&l->metrics, &c->metrics,
				     http_is_private(&c->http), text);
	return e;
}

static enum err start(struct listeners *l, struct err_text *text)
{
	enum err e = l->web ? http_start(l->web, text) : ERR_OK;

	return e || !l->metrics ? e : http_start(l->metrics, text);
}

void listeners_await(struct listeners *l, const struct config *config)
{
	struct err_text unused;
	struct readings r;

	if (!file_is_there(config->data_dir, JOIN_FOLDER))
		return;
	(void)open_missing(l, config, &unused);
	monitor_read_joining(&r);
	listeners_publish(l, &r);
	(void)start(l, &unused);
}

enum err listeners_attach(struct listeners *l, struct node *n,
			  struct err_text *text)
{
	enum err e = open_missing(l, n->config, text);
	struct readings r;

	if (!e && l->web)
		e = http_attach(l->web, n->admin, &n->genesis_hash,
				&n->genesis->lineage, text);
	if (!e) {
		n->listeners = l;
		monitor_read(n, &r);
		listeners_publish(l, &r);
		e = start(l, text);
	}
	if (e)
		node_keep_reason(n, e, text->text);
	return e;
}

void listeners_close(struct listeners *l)
{
	http_free(&l->web);
	http_free(&l->metrics);
}

size_t listeners_health(const struct listeners *l, struct admin_check *out)
{
	struct err_text text = {""};
	const enum site_state state =
		l && l->web ? http_site_state(l->web, &text) : SITE_OK;

	if (state == SITE_OK)
		return 0;
	*out = (struct admin_check){.name = "site",
				    .ok = state != SITE_BROKEN,
				    .is_warning = state == SITE_WARNING};
	snprintf(out->text, sizeof(out->text), "%s", text.text);
	return 1;
}

void listeners_measure(const struct listeners *l, struct readings *out)
{
	if (l && l->web)
		http_measure(l->web, out);
}

void listeners_publish(const struct listeners *l, const struct readings *r)
{
	if (l && l->web)
		http_publish(l->web, r);
	if (l && l->metrics)
		http_publish(l->metrics, r);
}
