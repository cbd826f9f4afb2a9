/* The check of a request's host name, and the reporting of refused names. */
#include "http/server.h"

#include "base/clock.h"
#include "base/log.h"
#include "http/transport/head.h"

#include <string.h>

static bool is_local(const struct request *r)
{
	const struct connection *c = r->connection;

	return ip_ranges_have(&c->server->metrics.loopback, c->peer);
}

static bool is_literal(const char *name)
{
	return host_is_listed(name, "");
}

static void note_refused(const struct request *r, const char *name)
{
	struct http_server *s = r->connection->server;
	struct http_hosts *h = &s->hosts;
	const bool has_names = s->settings->hosts[0] || s->tls;
	const uint64_t now_ms = clock_mono_ms();
	struct err_text text = {""};
	enum site_state state;

	pthread_mutex_lock(&h->lock);
	refused_hosts_add(&h->refused, name,
			  r->connection->is_proxy || is_local(r) || !has_names,
			  now_ms);
	state = refused_hosts_state(&h->refused, now_ms, &text);
	pthread_mutex_unlock(&h->lock);
	/* Each state has its own limit, so that an isolated request does not
	 * delay the report of a broken site. */
	if (!lasting_is_due(&h->logged[state], now_ms))
		return;
	if (state == SITE_OK)
		log_info(HTTP, "%s", text.text);
	else
		log_warn(HTTP, "%s", text.text);
}

/* Probes and local clients use an IP address, so their success does not show
 * that the site works for its visitors. */
static void note_served(const struct request *r, const char *name)
{
	struct http_hosts *h = &r->connection->server->hosts;

	/* This thread is the only writer, so it can read without the lock. */
	if (h->refused.has_served || r->route->class == ROUTE_READY ||
	    r->route->class == ROUTE_METRICS ||
	    (is_literal(name) && is_local(r) &&
	     !request_header(r, "X-Forwarded-For")))
		return;
	pthread_mutex_lock(&h->lock);
	h->refused.has_served = true;
	pthread_mutex_unlock(&h->lock);
}

bool hosts_admit(const struct request *r)
{
	const struct http_server *s = r->connection->server;
	char name[HTTP_HOST_BYTES];

	if (!host_name(name, r->host, r->host_size))
		return false;
	/* The metrics listener accepts any host, because Prometheus uses
	 * whatever name its operator configured. */
	if (s->metrics.is_alone)
		return true;
	if (!host_is_listed(name, s->settings->hosts) &&
	    !(s->tls && tls_has_name(s->tls, name))) {
		note_refused(r, name);
		return false;
	}
	note_served(r, name);
	return true;
}

enum site_state hosts_state(struct http_hosts *h, struct err_text *text)
{
	enum site_state state;

	pthread_mutex_lock(&h->lock);
	state = refused_hosts_state(&h->refused, clock_mono_ms(), text);
	pthread_mutex_unlock(&h->lock);
	return state;
}
