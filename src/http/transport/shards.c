/* Instances of libmicrohttpd, each with a share of the connections.
 *
 * To resume a connection, the library scans all suspended ones, and every
 * idle event stream is suspended. Small instances keep that scan short. They
 * also let new connections use a new certificate while existing connections
 * continue with the old one.
 *
 * Version 0.9 starts a connection inside MHD_add_connection(), and 1.0 in a
 * later MHD_run(). To support any order, a connection is pending until the
 * library reports its start, and is then found by its descriptor. */
#include "http/server.h"

#include "base/arena.h"
#include "base/assert.h"
#include "base/clock.h"
#include "http/transport/mhd.h"

#include <unistd.h>
#include <utlist.h>

#define SHARD_CONNECTIONS 64u

/* Each connection has a buffer of a fixed size for the heads of a request and
 * its response. A busy listener saves memory with small buffers, unless it has
 * recently received a large head (SPEC http 5). */
#define SMALL_BUFFER_BYTES 7168u
#define BUSY_CONNECTIONS   256u
#define LARGE_HEADS_MS	   86400000u

struct shard {
	struct http_server *server;
	struct MHD_Daemon *daemon;
	ev_io readable;
	ev_timer again;
	struct connection *pending;  /* added but not started, newest first */
	struct connection *greeting; /* in their TLS handshake */
	uint32_t count;		     /* includes the pending connections */
	size_t buffer_bytes;
	bool is_retired;
	struct shard *prev, *next;
};

/* Remove the pending connection with descriptor `fd` and return it, or NULL. */
static struct connection *take_pending(struct shard *shard, int fd)
{
	struct connection *c;

	LL_SEARCH_SCALAR2(shard->pending, c, fd, fd, next_pending);
	if (c)
		LL_DELETE2(shard->pending, c, next_pending);
	return c;
}

static void release(struct shard *shard, struct connection *c)
{
	connection_free(c);
	shard->count--;
}

/* When the library fails to start a connection, it closes the socket and calls
 * no callback. Call this only when the library has no work left. */
static void release_pending(struct shard *shard)
{
	while (shard->pending)
		release(shard, take_pending(shard, shard->pending->fd));
}

static void shard_free(struct shard *shard)
{
	struct http_server *s = shard->server;

	ev_io_stop(s->loop, &shard->readable);
	MHD_stop_daemon(shard->daemon);
	release_pending(shard);
	ev_timer_stop(s->loop, &shard->again);
	DL_DELETE(s->shards, shard);
	free(shard);
}

void shard_wake(struct shard *shard)
{
	if (ev_is_active(&shard->again))
		return;
	ev_timer_set(&shard->again, 0., 0.);
	ev_timer_start(shard->server->loop, &shard->again);
}

static void end_greeting(struct shard *shard, struct connection *c)
{
	if (c->prev_greeting)
		DL_DELETE2(shard->greeting, c, prev_greeting, next_greeting);
	c->prev_greeting = NULL;
}

static void run(struct shard *shard)
{
	MHD_UNSIGNED_LONG_LONG wait_ms;

	ev_timer_stop(shard->server->loop, &shard->again);
	ev_clear_pending(shard->server->loop, &shard->readable);
	MHD_run(shard->daemon);
	for (struct connection *c = shard->greeting, *next; c; c = next) {
		next = c->next_greeting;
		packets_flush(c);
		if (!handshake_wait(c))
			end_greeting(shard, c);
	}
	/* The library's own timeouts are disabled, so a reported timeout means
	 * that it has work left. */
	if (MHD_get_timeout(shard->daemon, &wait_ms) == MHD_YES)
		shard_wake(shard);
	else
		release_pending(shard);
	if (shard->count == 0 &&
	    (shard->is_retired || shard->buffer_bytes == SMALL_BUFFER_BYTES))
		shard_free(shard);
}

static void on_readable(struct ev_loop *loop, ev_io *w, int events)
{
	(void)loop;
	(void)events;
	run(w->data);
}

static void on_again(struct ev_loop *loop, ev_timer *w, int events)
{
	(void)loop;
	(void)events;
	run(w->data);
}

static struct connection *start_connection(struct shard *shard,
					   struct MHD_Connection *mhd)
{
	const union MHD_ConnectionInfo *info =
		MHD_get_connection_info(mhd, MHD_CONNECTION_INFO_CONNECTION_FD);
	struct connection *c = take_pending(shard, info->connect_fd);

	assert(c);
	c->mhd = mhd;
	if (shard->server->tls) {
		handshake_begin(c);
		DL_APPEND2(shard->greeting, c, prev_greeting, next_greeting);
	}
	if (c->is_dropped)
		connection_drop(c);
	return c;
}

static void on_connection(void *arg, struct MHD_Connection *mhd, void **context,
			  enum MHD_ConnectionNotificationCode what)
{
	struct shard *shard = arg;

	if (what == MHD_CONNECTION_NOTIFY_STARTED) {
		*context = start_connection(shard, mhd);
	} else {
		end_greeting(shard, *context);
		release(shard, *context);
	}
}

static struct MHD_Daemon *start_daemon(struct shard *shard,
				       const struct tls *tls)
{
	struct MHD_OptionItem secure[] = {
		{MHD_OPTION_HTTPS_MEM_CERT, 0, tls ? tls->cert : NULL},
		{MHD_OPTION_HTTPS_MEM_KEY, 0, tls ? tls->key : NULL},
		{MHD_OPTION_HTTPS_PRIORITIES, 0, TLS_PRIORITIES},
		{MHD_OPTION_END, 0, NULL},
	};
	struct MHD_OptionItem plain[] = {{MHD_OPTION_END, 0, NULL}};

	return MHD_start_daemon(
		MHD_USE_EPOLL | MHD_USE_NO_LISTEN_SOCKET |
			MHD_ALLOW_SUSPEND_RESUME | (tls ? MHD_USE_TLS : 0),
		0, NULL, NULL, http1_on_data, NULL, MHD_OPTION_NOTIFY_COMPLETED,
		http1_on_end, NULL, MHD_OPTION_NOTIFY_CONNECTION, on_connection,
		shard, MHD_OPTION_CONNECTION_MEMORY_LIMIT, shard->buffer_bytes,
		MHD_OPTION_URI_LOG_CALLBACK, mhd_skip_cookies, NULL,
		MHD_OPTION_STRICT_FOR_CLIENT, mhd_strictness(),
		MHD_OPTION_SIGPIPE_HANDLED_BY_APP, 1, MHD_OPTION_ARRAY,
		tls ? secure : plain, MHD_OPTION_END);
}

void shards_expect_large_heads(struct http_server *s)
{
	s->large_heads_until_ms = clock_mono_ms() + LARGE_HEADS_MS;
}

static size_t buffer_bytes(const struct http_server *s)
{
	if (s->connection_count <= BUSY_CONNECTIONS ||
	    clock_mono_ms() < s->large_heads_until_ms)
		return mhd_large_buffer_bytes();
	return SMALL_BUFFER_BYTES;
}

static struct shard *shard_new(struct http_server *s, size_t bytes)
{
	struct shard *shard = mem_alloc(sizeof(*shard));
	const union MHD_DaemonInfo *info;

	shard->server = s;
	shard->buffer_bytes = bytes;
	shard->daemon = start_daemon(shard, s->tls);
	if (!shard->daemon) {
		free(shard);
		return NULL;
	}
	info = MHD_get_daemon_info(shard->daemon, MHD_DAEMON_INFO_EPOLL_FD);
	ev_io_init(&shard->readable, on_readable, info->epoll_fd, EV_READ);
	ev_timer_init(&shard->again, on_again, 0., 0.);
	shard->readable.data = shard->again.data = shard;
	ev_io_start(s->loop, &shard->readable);
	DL_APPEND(s->shards, shard);
	return shard;
}

void shards_add(struct connection *c, const struct sockaddr *address,
		socklen_t size)
{
	struct shard *shard = c->server->shards;
	const size_t bytes = buffer_bytes(c->server);
	const int fd = c->fd;

	while (shard && (shard->is_retired || shard->buffer_bytes != bytes ||
			 shard->count == SHARD_CONNECTIONS))
		shard = shard->next;
	if (!shard)
		shard = shard_new(c->server, bytes);
	if (!shard) {
		close(fd);
		connection_free(c);
		return;
	}
	c->shard = shard;
	c->on_drop = http1_on_drop;
	shard->count++;
	LL_PREPEND2(shard->pending, c, next_pending);
	if (MHD_add_connection(shard->daemon, fd, address, size) != MHD_YES) {
		/* The socket is closed, and a callback may have freed `c`. */
		c = take_pending(shard, fd);
		if (c)
			release(shard, c);
	}
	shard_wake(shard);
}

void shards_retire(struct http_server *s)
{
	for (struct shard *shard = s->shards; shard; shard = shard->next) {
		shard->is_retired = true;
		shard_wake(shard);
	}
}

void shards_close(struct http_server *s)
{
	struct shard *shard, *next;

	/* Flush the responses that are ready: the first run queues them, and
	 * the second writes them. */
	for (shard = s->shards; shard; shard = shard->next) {
		MHD_run(shard->daemon);
		MHD_run(shard->daemon);
	}
	/* The library aborts when it stops with a suspended connection. */
	for (struct connection *c = s->connections; c; c = c->next)
		connection_drop(c);
	for (shard = s->shards; shard; shard = next) {
		next = shard->next;
		shard_free(shard);
	}
}
