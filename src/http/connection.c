/* Connection deadlines and the limit on buffer memory across all connections.
 *
 * The library's own timeout restarts with every byte, so it cannot stop a
 * client that sends or reads very slowly. */
#include "http/server.h"

#include "base/arena.h"
#include "base/clock.h"

#include <utlist.h>

#define SLOWEST_BYTES_A_MS 8u
#define PROXY_IDLE_MS	   120000u /* longer than balancers keep theirs */
#define SPARE_GRACE_MS	   1000u   /* a loading page reuses it quickly */
#define HELD_BYTES	   (32u << 20)
#define OWN_BYTES	   4096u /* smaller buffers, like ballots, are exempt */

static void set_deadline(struct connection *c, uint64_t ms)
{
	c->deadline.repeat = (double)ms / 1000.;
	ev_timer_again(c->server->loop, &c->deadline);
}

void connection_allow(struct connection *c, uint64_t bytes)
{
	set_deadline(c, c->server->settings->timeout_ms +
				bytes / SLOWEST_BYTES_A_MS);
}

void connection_extend(struct connection *c, uint64_t bytes)
{
	const double left_s = ev_timer_remaining(c->server->loop, &c->deadline);

	if (left_s > 0 && bytes >= SLOWEST_BYTES_A_MS)
		set_deadline(c, (uint64_t)(left_s * 1000.) +
					bytes / SLOWEST_BYTES_A_MS);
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
	if (!c->is_idle)
		return;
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

/* A browser keeps up to six idle connections, and each uses as much memory as a
 * stream. */
void connection_shed_spare(struct http_server *s)
{
	if (s->spare_count > s->settings->idle_connections &&
	    clock_mono_ms() - s->spare->spare_since_ms >= SPARE_GRACE_MS)
		connection_drop(s->spare);
}

void connection_suspend(struct connection *c)
{
	ev_timer_stop(c->server->loop, &c->deadline);
	if (!c->is_suspended)
		MHD_suspend_connection(c->mhd);
	c->is_suspended = true;
}

void connection_resume(struct connection *c)
{
	if (!c->is_suspended)
		return;
	c->is_suspended = false;
	connection_allow(c, 0);
	MHD_resume_connection(c->mhd);
	shard_wake(c->shard);
}

static void release(struct connection *c)
{
	if (c->held && c->held->size >= OWN_BYTES) {
		if (--c->held->holders == 0)
			c->server->held_bytes -= c->held->size;
		DL_DELETE2(c->server->holding, c, prev_holding, next_holding);
	}
	buffer_drop(&c->held);
}

void connection_drop(struct connection *c)
{
	c->is_dropped = true;
	/* Before it starts a connection, the library may close the descriptor
	 * without notice. shards.c repeats the drop at the start. */
	if (c->mhd)
		shutdown(c->fd, SHUT_RDWR);
	connection_set_idle(c, false);
	release(c);
	handshake_resume(c);
	connection_resume(c);
}

static void make_room(struct http_server *s)
{
	while (s->holding && s->held_bytes > HELD_BYTES)
		connection_drop(s->holding);
}

static void count_held(struct connection *c)
{
	if (c->held->size < OWN_BYTES)
		return;
	if (c->held->holders++ == 0)
		c->server->held_bytes += c->held->size;
	DL_APPEND2(c->server->holding, c, prev_holding, next_holding);
	make_room(c->server);
}

void connection_hold(struct connection *c, struct buffer *b)
{
	release(c);
	if (!b)
		return;
	c->held = buffer_share(b);
	count_held(c);
}

void connection_hold_more(struct connection *c, const char *data, size_t size)
{
	if (!c->held)
		c->held = buffer_new("", 0);
	buffer_add(c->held, data, size);
	if (c->held->holders > 0) {
		c->server->held_bytes += size;
		make_room(c->server);
	} else {
		count_held(c);
	}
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
	c->client = client;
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
	release(c);
	buffer_drop(&c->unsent);
	ev_timer_stop(s->loop, &c->deadline);
	client_leave(&s->clients, &c->client, clock_mono_ms());
	DL_DELETE(s->connections, c);
	s->connection_count--;
	free(c);
}
