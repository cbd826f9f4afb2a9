/* Handler for /metrics, and the listener's own counters (SPEC http 10). */
#include "http/server.h"

#include "base/clock.h"
#include "monitor/exposition.h"

#include <stdlib.h>

_Static_assert(ROUTE_METRICS + 1 == LABEL_ROUTE_COUNT,
	       "a label for each class");

enum err metrics_take_settings(struct http_metrics *m, const char *allow,
			       struct err_text *text)
{
	enum err e =
		ip_ranges_parse(&m->loopback, "127.0.0.0/8, ::1", "", text);

	return e ? e
		 : ip_ranges_parse(&m->allowed, allow, "metrics.allow", text);
}

/* A forwarded request is never authorised by the proxy's own address, because a
 * proxy forwards requests from the public. */
bool metrics_lists_client(const struct request *r)
{
	const struct connection *c = r->connection;
	const struct http_metrics *m = &c->server->metrics;

	if (!request_is_forwarded(r))
		return ip_ranges_have(&m->allowed, c->peer);
	return !ip_ranges_have(&c->server->proxies, r->client) && c->is_proxy &&
	       ip_ranges_have(&m->allowed, r->client);
}

static bool may_read(const struct request *r)
{
	const struct connection *c = r->connection;
	const struct http_metrics *m = &c->server->metrics;

	if (m->is_alone && m->allowed.count == 0 && gate_is_open(r))
		return true;
	return metrics_lists_client(r) ||
	       (!request_is_forwarded(r) &&
		ip_ranges_have(&m->loopback, c->peer));
}

static void copy_readings(struct http_metrics *m, struct readings *out)
{
	pthread_mutex_lock(&m->lock);
	*out = m->readings;
	if (readings_has(out, METRIC_READINGS_AGE, 0))
		readings_set(out, METRIC_READINGS_AGE,
			     (double)(clock_mono_ms() - m->taken_ms) / 1000);
	pthread_mutex_unlock(&m->lock);
}

enum err metrics_serve(struct request *r, struct err_text *text)
{
	struct readings readings;
	struct buffer *body;
	char *page;

	if (!may_read(r))
		return err_set(text, ERR_RPC_FORBIDDEN,
			       "metrics are available only to local clients "
			       "that do not use a proxy, and to the addresses "
			       "in metrics.allow");
	copy_readings(&r->connection->server->metrics, &readings);
	page = exposition_text(&readings);
	body = buffer_new(page, strlen(page));
	free(page);
	reply_body(r, MHD_HTTP_OK, EXPOSITION_TYPE, body);
	buffer_drop(&body);
	return ERR_OK;
}

static size_t status_label(unsigned status)
{
	return status == MHD_HTTP_TOO_MANY_REQUESTS ? STATUS_LABEL_429
	       : status >= 500			    ? STATUS_LABEL_5XX
	       : status >= 400			    ? STATUS_LABEL_4XX
	       : status >= 300			    ? STATUS_LABEL_3XX
						    : STATUS_LABEL_2XX;
}

void metrics_on_reply(struct request *r)
{
	struct http_metrics *m = &r->connection->server->metrics;

	m->requests[r->route->class]++;
	m->responses[status_label(r->status)]++;
	r->is_stream =
		r->route->class == ROUTE_EVENTS && r->status == MHD_HTTP_OK;
	if (r->is_stream)
		m->streams++;
}

void metrics_on_end(const struct request *r)
{
	if (r->is_stream)
		r->connection->server->metrics.streams--;
}

void metrics_publish(struct http_metrics *m, const struct readings *r)
{
	pthread_mutex_lock(&m->lock);
	m->readings = *r;
	m->taken_ms = clock_mono_ms();
	pthread_mutex_unlock(&m->lock);
}

void metrics_measure(const struct http_server *s, struct readings *out)
{
	const struct http_metrics *m = &s->metrics;

	for (size_t i = 0; i < LABEL_ROUTE_COUNT; i++)
		readings_set_at(out, METRIC_HTTP_REQUESTS, i,
				(double)m->requests[i]);
	for (size_t i = 0; i < LABEL_STATUS_COUNT; i++)
		readings_set_at(out, METRIC_HTTP_RESPONSES, i,
				(double)m->responses[i]);
	readings_set(out, METRIC_HTTP_CONNECTIONS, (double)s->connection_count);
	readings_set(out, METRIC_HTTP_CONNECTIONS_MAX,
		     (double)s->connections_max);
	readings_set(out, METRIC_HTTP_STREAMS, (double)m->streams);
}
