/* The sockets and TLS sessions of HTTP/2 connections.
 *
 * A socket is read once when it is readable, and written once at the end of an
 * event-loop iteration. GnuTLS works on memory in between. A connection keeps
 * only the output that its socket has refused, and produces no more frames
 * until that is sent. */
#include "http/server.h"

#include "base/arena.h"
#include "base/assert.h"
#include "http/transport/http2.h"

#include <errno.h>
#include <unistd.h>
#include <utlist.h>

#define READ_BYTES (32U << 10)
/* A connection's memory above OWN_BYTES counts towards SHARED_BYTES. */
#define OWN_BYTES    (48U << 10)
#define SHARED_BYTES (64U << 20)

struct http2_socket {
	struct connection *connection;
	struct tls *certificate; /* must outlive `tls` */
	gnutls_session_t tls;
	struct http2 *session; /* NULL during the handshake */
	ev_io io;
	ev_timer stalled;     /* active while the socket refuses `unsent` */
	const uint8_t *input; /* during on_ready() */
	size_t input_size;
	struct buffer *unsent;
	size_t shared_bytes;
	bool is_due;
	struct http2_socket *prev_due, *next_due;
	struct http2_socket *prev_large, *next_large;
};

static struct http2_shared *shared_of(const struct http2_socket *k)
{
	return &k->connection->server->http2;
}

static void wake(struct connection *c)
{
	struct http2_socket *k = c->http2;

	if (!k->is_due)
		DL_APPEND2(c->server->http2.due, k, prev_due, next_due);
	k->is_due = true;
}

static void clear_due(struct http2_shared *all, struct http2_socket *k)
{
	if (k->is_due)
		DL_DELETE2(all->due, k, prev_due, next_due);
	k->is_due = false;
}

/* --- Output --- */

static ssize_t push(gnutls_transport_ptr_t arg, const void *data, size_t size)
{
	struct http2_socket *k = arg;

	if (k->unsent)
		buffer_add(k->unsent, data, size);
	else
		k->unsent = buffer_new(data, size);
	return (ssize_t)size;
}

/* Returns true if the session may have more frames. */
static bool encrypt_frames(struct http2_socket *k)
{
	struct http2_output out;
	const bool has_more = http2_send(k->session, &out);

	for (size_t at = 0; at < out.size;) {
		const ssize_t size = gnutls_record_send(k->tls, out.data + at,
							out.size - at);

		if (size <= 0) {
			connection_drop(k->connection);
			return false;
		}
		at += (size_t)size;
	}
	return has_more;
}

static void send_unsent(struct http2_socket *k)
{
	ssize_t size;

	if (!k->unsent)
		return;
	size = send(k->io.fd, k->unsent->data, k->unsent->size, MSG_NOSIGNAL);
	if (size == (ssize_t)k->unsent->size)
		buffer_drop(&k->unsent);
	else if (size >= 0)
		buffer_consume(k->unsent, (size_t)size);
	else if (errno != EAGAIN)
		connection_drop(k->connection);
}

static void watch(struct http2_socket *k, bool wants_write)
{
	const struct http_server *s = k->connection->server;

	if (!k->unsent) {
		ev_timer_stop(s->loop, &k->stalled);
	} else if (!ev_is_active(&k->stalled)) {
		k->stalled.repeat = transfer_seconds(s, k->unsent->size);
		ev_timer_again(s->loop, &k->stalled);
	}
	if (wants_write == ((k->io.events & EV_WRITE) != 0))
		return;
	ev_io_stop(s->loop, &k->io);
	ev_io_set(&k->io, k->io.fd, EV_READ | (wants_write ? EV_WRITE : 0));
	ev_io_start(s->loop, &k->io);
}

static void on_stalled(struct ev_loop *loop, ev_timer *w, int events)
{
	(void)loop;
	(void)events;
	connection_drop(w->data);
}

static void flush(struct http2_socket *k)
{
	struct connection *c = k->connection;
	bool has_more = false;

	if (k->session) {
		http2_serve(k->session);
		has_more = ev_is_active(&k->stalled) || encrypt_frames(k);
	}
	send_unsent(k);
	watch(k, has_more || k->unsent);
	if (!k->session || has_more || k->unsent)
		return;
	if (http2_is_over(k->session))
		connection_drop(c);
	else if (!c->is_idle && !http2_has_requests(k->session))
		connection_set_spare(c);
}

/* --- Memory and closing --- */

static void set_memory(struct http2_shared *all, struct http2_socket *k,
		       size_t bytes)
{
	const size_t shared = bytes > OWN_BYTES ? bytes - OWN_BYTES : 0;

	if (shared && !k->shared_bytes)
		DL_APPEND2(all->large, k, prev_large, next_large);
	else if (!shared && k->shared_bytes)
		DL_DELETE2(all->large, k, prev_large, next_large);
	all->bytes = all->bytes - k->shared_bytes + shared;
	k->shared_bytes = shared;
}

/* GOAWAY lets the client repeat the requests that were not processed. It is
 * sent only if the socket accepts it now. */
static void socket_close(struct http2_shared *all, struct http2_socket *k)
{
	struct connection *c = k->connection;

	connection_drop(c);
	if (k->session) {
		encrypt_frames(k);
		gnutls_bye(k->tls, GNUTLS_SHUT_WR);
	}
	send_unsent(k);
	http2_free(&k->session);
	set_memory(all, k, 0);
	clear_due(all, k);
	ev_io_stop(c->server->loop, &k->io);
	ev_timer_stop(c->server->loop, &k->stalled);
	gnutls_deinit(k->tls);
	tls_free(&k->certificate);
	buffer_drop(&k->unsent);
	close(c->fd);
	connection_free(c);
	assert(all->due != k && all->large != k);
	free(k);
}

/* Close `k` if it is dropped, and enforce the shared limit. This can free any
 * socket, so it must be the last step of an event. */
static void settle(struct http2_shared *all, struct http2_socket *k)
{
	if (k->connection->is_dropped)
		socket_close(all, k);
	else if (k->session)
		set_memory(all, k,
			   http2_memory(k->session) +
				   (k->unsent ? k->unsent->capacity : 0));
	while (all->large && all->bytes > SHARED_BYTES) {
		http2_refuse(all->large->session, "memory");
		socket_close(all, all->large);
	}
}

static void on_turn_end(struct ev_loop *loop, ev_prepare *w, int events)
{
	struct http2_shared *all = w->data;

	(void)loop;
	(void)events;
	while (all->due) {
		struct http2_socket *k = all->due;

		clear_due(all, k);
		if (!k->connection->is_dropped)
			flush(k);
		settle(all, k);
	}
}

/* --- Input --- */

static ssize_t pull(gnutls_transport_ptr_t arg, void *out, size_t room)
{
	struct http2_socket *k = arg;
	const size_t size = k->input_size < room ? k->input_size : room;

	if (size == 0) {
		gnutls_transport_set_errno(k->tls, EAGAIN);
		return -1;
	}
	memcpy(out, k->input, size);
	k->input += size;
	k->input_size -= size;
	return (ssize_t)size;
}

static int has_input(gnutls_transport_ptr_t arg, unsigned wait_ms)
{
	(void)wait_ms;
	return ((const struct http2_socket *)arg)->input_size > 0;
}

static bool continue_handshake(struct http2_socket *k)
{
	const int result = gnutls_handshake(k->tls);

	if (result == GNUTLS_E_SUCCESS) {
		k->session = http2_new(k->connection, wake);
	} else if (result != GNUTLS_E_AGAIN) {
		gnutls_alert_send_appropriate(k->tls, result);
		return false;
	}
	return true;
}

/* A renegotiation fails too, as RFC 9113 9.2.1 requires. */
static bool decrypt_record(struct http2_socket *k)
{
	uint8_t data[TLS_RECORD_BYTES];
	const ssize_t size = gnutls_record_recv(k->tls, data, sizeof(data));

	if (size > 0)
		http2_receive(k->session, data, (size_t)size);
	return size > 0 || size == GNUTLS_E_AGAIN;
}

static void receive(struct http2_socket *k)
{
	uint8_t data[READ_BYTES];
	const ssize_t size = recv(k->io.fd, data, sizeof(data), 0);
	bool is_open = size > 0 || (size < 0 && errno == EAGAIN);

	k->input = data;
	k->input_size = size > 0 ? (size_t)size : 0;
	while (is_open && k->input_size > 0 && !k->connection->is_dropped) {
		const size_t before = k->input_size;

		is_open =
			k->session ? decrypt_record(k) : continue_handshake(k);
		is_open &= k->input_size < before;
	}
	k->input = NULL;
	k->input_size = 0;
	if (!is_open)
		connection_drop(k->connection);
}

static void on_ready(struct ev_loop *loop, ev_io *w, int events)
{
	struct http2_socket *k = w->data;

	(void)loop;
	wake(k->connection);
	if (events & EV_READ)
		receive(k);
	settle(shared_of(k), k);
}

/* --- Opening --- */

static bool start_tls(struct http2_socket *k)
{
	struct tls *t = k->certificate;
	const gnutls_datum_t key = {t->ticket_key, TLS_TICKET_KEY_BYTES};
	const gnutls_datum_t name = {(unsigned char *)"h2", 2};

	if (gnutls_init(&k->tls, GNUTLS_SERVER | GNUTLS_NONBLOCK) != 0) {
		k->tls = NULL;
		return false;
	}
	gnutls_transport_set_ptr(k->tls, k);
	gnutls_transport_set_push_function(k->tls, push);
	gnutls_transport_set_pull_function(k->tls, pull);
	gnutls_transport_set_pull_timeout_function(k->tls, has_input);
	/* The connection's own deadline applies. */
	gnutls_handshake_set_timeout(k->tls, 0);
	return !gnutls_priority_set(k->tls, t->priorities) &&
	       !gnutls_credentials_set(k->tls, GNUTLS_CRD_CERTIFICATE,
				       t->credentials) &&
	       !gnutls_session_ticket_enable_server(k->tls, &key) &&
	       !gnutls_alpn_set_protocols(k->tls, &name, 1,
					  GNUTLS_ALPN_MANDATORY);
}

void http2_socket_open(struct connection *c)
{
	struct http2_socket *k = mem_alloc(sizeof(*k));

	c->http2 = k;
	c->on_drop = wake;
	k->connection = c;
	k->certificate = tls_share(c->server->tls);
	ev_io_init(&k->io, on_ready, c->fd, EV_READ);
	k->io.data = k;
	ev_timer_init(&k->stalled, on_stalled, 0., 0.);
	k->stalled.data = c;
	ev_io_start(c->server->loop, &k->io);
	if (!start_tls(k))
		connection_drop(c);
	on_ready(c->server->loop, &k->io, EV_READ);
}

void http2_sockets_init(struct http_server *s)
{
	ev_prepare *turn_end = &s->http2.turn_end;

	ev_prepare_init(turn_end, on_turn_end);
	/* Handlers must run before link.c sends the calls of this iteration. */
	ev_set_priority(turn_end, EV_MAXPRI);
	turn_end->data = &s->http2;
	ev_prepare_start(s->loop, turn_end);
}

void http2_sockets_close(struct http_server *s)
{
	on_turn_end(s->loop, &s->http2.turn_end, 0);
	for (struct connection *c = s->connections, *next; c; c = next) {
		next = c->next;
		if (c->http2)
			socket_close(&s->http2, c->http2);
	}
	ev_prepare_stop(s->loop, &s->http2.turn_end);
}
