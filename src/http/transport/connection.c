/* Connections of both protocols: their number, and the closing of idle ones. */
#include "http/server.h"

#include "base/arena.h"
#include "base/clock.h"

#include <sys/ioctl.h>
#include <utlist.h>

#define PROXY_IDLE_MS  120000u /* longer than balancers keep theirs */
#define SPARE_GRACE_MS 1000u   /* a loading page reuses it quickly */
#define CANDIDATES_MAX 16U     /* examined to find one that can be closed */

static void set_deadline(struct connection *c, uint64_t ms)
{
	c->deadline.repeat = (double)ms / 1000.;
	ev_timer_again(c->server->loop, &c->deadline);
}

static void on_deadline(struct ev_loop *loop, ev_timer *w, int events)
{
	(void)loop;
	(void)events;
	connection_drop(w->data);
}

void connection_set_idle(struct connection *c, bool is_idle)
{
	struct http_server *s = c->server;

	if (c->spare_since_ms) {
		DL_DELETE2(s->spare, c, prev_spare, next_spare);
		s->spare_count--;
		c->spare_since_ms = 0;
	}
	if (c->is_idle)
		DL_DELETE2(s->idle, c, prev_idle, next_idle);
	c->is_idle = is_idle && !c->is_dropped;
	if (!c->is_idle) {
		ev_timer_stop(s->loop, &c->deadline);
		return;
	}
	DL_APPEND2(s->idle, c, prev_idle, next_idle);
	set_deadline(c, c->is_proxy ? PROXY_IDLE_MS : s->settings->timeout_ms);
}

void connection_set_spare(struct connection *c)
{
	connection_set_idle(c, true);
	if (!c->is_idle || c->is_proxy)
		return;
	c->spare_since_ms = clock_mono_ms();
	DL_APPEND2(c->server->spare, c, prev_spare, next_spare);
	c->server->spare_count++;
}

/* On an overloaded listener, a connection that appears idle may have a request
 * waiting. Closing it would lose that request and add a handshake. */
static bool has_unread_input(const struct connection *c)
{
	int bytes = 0;

	return ioctl(c->fd, FIONREAD, &bytes) == 0 && bytes > 0;
}

/* With HTTP/1, a browser keeps up to six idle connections, and each uses as
 * much memory as a stream. */
void connection_shed_spare(struct http_server *s)
{
	struct connection *c = s->spare;

	if (s->spare_count <= s->settings->idle_connections)
		return;
	for (unsigned i = 0; c && i < CANDIDATES_MAX; i++, c = c->next_spare) {
		if (clock_mono_ms() - c->spare_since_ms < SPARE_GRACE_MS)
			return;
		if (!has_unread_input(c)) {
			connection_drop(c);
			return;
		}
	}
}

bool connection_limit_is_reached(const struct http_server *s)
{
	return s->connection_count + s->extra_streams >=
	       s->settings->connections;
}

/* Only a connection that has had a response is passed over, because an
 * incomplete ClientHello stays unread. */
struct connection *connection_to_evict(const struct http_server *s)
{
	struct connection *c = s->idle;

	for (unsigned i = 0; c && i < CANDIDATES_MAX; i++, c = c->next_idle) {
		if (!c->spare_since_ms || !has_unread_input(c))
			return c;
	}
	return s->idle;
}

static enum err add_extra_stream(const struct connection *c)
{
	struct http_server *s = c->server;
	const bool is_full = connection_limit_is_reached(s);
	struct connection *evicted = is_full ? connection_to_evict(s) : NULL;

	if (is_full && !evicted)
		return ERR_RPC_BUSY;
	if (!c->is_proxy &&
	    !client_enter(&s->clients, c->peer, clock_mono_ms()))
		return ERR_HTTP_LIMIT;
	if (evicted)
		connection_drop(evicted);
	s->extra_streams++;
	return ERR_OK;
}

enum err connection_add_stream(struct connection *c)
{
	const enum err e = c->stream_count > 0 ? add_extra_stream(c) : ERR_OK;

	if (!e)
		c->stream_count++;
	return e;
}

void connection_remove_stream(struct connection *c)
{
	struct client *client = c->peer_limits;

	if (--c->stream_count == 0)
		return;
	c->server->extra_streams--;
	client_leave(&c->server->clients, &client, clock_mono_ms());
}

void connection_drop(struct connection *c)
{
	c->is_dropped = true;
	connection_set_idle(c, false);
	c->on_drop(c);
}

struct connection *connection_new(struct http_server *s, int fd, struct ip peer)
{
	const bool is_proxy = ip_ranges_have(&s->proxies, peer);
	struct client *client =
		is_proxy ? NULL
			 : client_enter(&s->clients, peer, clock_mono_ms());
	struct connection *c;

	if (client && s->tls &&
	    !client_may_greet(&s->clients, client, clock_mono_ms()))
		client_leave(&s->clients, &client, clock_mono_ms());
	if (!is_proxy && !client)
		return NULL;
	c = mem_alloc(sizeof(*c));
	c->server = s;
	c->fd = fd;
	c->peer = peer;
	c->is_proxy = is_proxy;
	c->peer_limits = client;
	ev_timer_init(&c->deadline, on_deadline, 0., 0.);
	c->deadline.data = c;
	DL_APPEND(s->connections, c);
	s->connection_count++;
	connection_set_idle(c, true);
	return c;
}

void connection_free(struct connection *c)
{
	struct http_server *s = c->server;

	connection_set_idle(c, false);
	buffer_drop(&c->unsent);
	client_leave(&s->clients, &c->peer_limits, clock_mono_ms());
	DL_DELETE(s->connections, c);
	s->connection_count--;
	free(c);
}
