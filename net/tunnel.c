#include "net/internal.h"

#include "base/clock.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>
#include <utlist.h>

#define HEADER_BYTES 13u
#define CHUNK_BYTES  32768u
/* Added to the size of each DATA, so that the window also bounds the memory of
 * many small messages. */
#define OVERHEAD_BYTES 64u
#define CREDIT_BYTES   (TUNNEL_WINDOW_BYTES / 4)
/* Longer than any pause between the PING or HELLO messages of a link. */
#define IDLE_MS 60000u
/* OPEN and stray messages per second, except between a sentry and its
 * validator. */
#define OPEN_RATE  32u
#define OPEN_BURST 64u
/* The tunnels that one peer may have opened. */
#define OPENED_MAX 1024u
/* Four windows; see charge_sender(). */
#define DEBT_MAX_MS 4000u

enum reason { REASON_ENDED, REASON_REFUSED, REASON_NO_LINK, REASON_NO_TARGET };

static const char *const REASONS[] = {
	[REASON_ENDED] = "the connection was closed",
	[REASON_REFUSED] = "a node on the route refuses to relay; check "
			   "sentry_for, and that the sentries are in sync",
	[REASON_NO_LINK] = "the sentry reaches neither this validator nor a "
			   "sentry of it",
	[REASON_NO_TARGET] = "the validator is not connected to its sentry",
};

/* The body of OPEN. */
struct route_keys {
	struct public_key origin, entry, target;
};

struct end_key {
	struct public_key peer;
	uint64_t id;
};

/* One side of a tunnel on this node: a connected peer, or the local socket. */
struct tunnel_end {
	struct end_key key;
	struct peer *peer; /* NULL: the local socket */
	struct tunnel *tunnel;
	struct tunnel_end *other;
	uint32_t sent, received; /* numbers of messages */
	size_t allowance;	 /* bytes that may still come from this side */
	UT_hash_handle hh;
};

struct tunnel {
	struct net *net;
	struct route_keys route;
	struct tunnel_end in, out; /* towards the origin and the target */
	uint64_t used_ms;
	/* Only at the origin and the target: */
	struct tunnel_end *local;
	ev_io readable, writable;
	uint8_t *pending; /* received, but not yet taken by libzmq */
	size_t pending_size;
	struct tunnel *prev, *next;
};

static void send_to(struct net *n, struct tunnel_end *e,
		    enum tunnel_operation operation, const void *data,
		    size_t size)
{
	uint8_t body[HEADER_BYTES + CHUNK_BYTES];
	struct writer w;

	writer_init(&w, body, sizeof(body));
	write_u8(&w, (uint8_t)operation);
	write_u64(&w, e->key.id);
	write_u32(&w, e->sent++);
	write_bytes(&w, data, size);
	peer_post(n, e->peer, WIRE_TUNNEL, (struct bytes){body, w.size});
}

/* --- Closing --- */

static void close_end(struct net *n, struct tunnel_end *e, uint8_t reason)
{
	if (!e->peer)
		return;
	send_to(n, e, TUNNEL_CLOSE, &reason, 1);
	HASH_DEL(n->tunnels.by_id, e);
}

/* The debt of the tunnel's sender, or NULL if this node keeps none. It belongs
 * to a position in the origin's list, so that a new key does not reset it. */
static uint64_t *debt_of(const struct tunnel *t)
{
	struct peer *origin = peer_find(t->net, &t->route.origin);

	if (t->local || !origin || origin->sentry.is_protected)
		return NULL;
	for (size_t i = 0; i < origin->sentry.list.count; i++) {
		if (public_key_equal(&origin->sentry.list.keys[i],
				     &t->in.key.peer))
			return &origin->sentry.debt_ms[i];
	}
	return &origin->sentry.debt_ms[NET_SENTRIES_MAX];
}

/* The data of a closed tunnel may still be queued, so reopening would evade the
 * window. A sender may leave one window per second behind. */
static void charge_sender(const struct tunnel *t)
{
	const uint64_t window = (uint64_t)TUNNEL_WINDOW_BYTES;
	const uint64_t now_ms = clock_mono_ms();
	uint64_t *debt_ms = debt_of(t);

	if (debt_ms)
		*debt_ms = (*debt_ms > now_ms ? *debt_ms : now_ms) +
			   1000 * (window - t->in.allowance) / window;
}

static bool is_authorised(const struct tunnel *t)
{
	const struct peer *p = t->in.peer;

	return !p || p->sentry.is_own ||
	       sentry_speaks_for(t->net, p, &t->route.origin);
}

static void tunnel_close(struct tunnel *t, uint8_t reason)
{
	struct net *n = t->net;

	charge_sender(t);
	close_end(n, &t->in, reason);
	close_end(n, &t->out, reason);
	if (t->local) {
		ev_io_stop(n->loop, &t->readable);
		ev_io_stop(n->loop, &t->writable);
		close(t->readable.fd);
	}
	DL_DELETE(n->tunnels.all, t);
	free(t->pending);
	free(t);
}

static void on_close(struct tunnel *t, uint8_t reason)
{
	struct peer *target = peer_find(t->net, &t->route.target);
	char label[NODE_LABEL_BYTES];

	if (reason > REASON_NO_TARGET)
		reason = REASON_ENDED;
	if (t->local == &t->in && target && !target->up)
		peer_error(target, "through sentry %s: %s",
			   peer_label(label, t->net, &t->out.key.peer),
			   REASONS[reason]);
	tunnel_close(t, reason);
}

void tunnels_on_peer_down(struct net *n, const struct peer *p)
{
	struct tunnel *t, *next;

	DL_FOREACH_SAFE(n->tunnels.all, t, next)
	{
		if (t->in.peer == p || t->out.peer == p)
			tunnel_close(t, REASON_ENDED);
	}
}

void tunnels_tick(struct net *n, uint64_t now_ms)
{
	struct tunnel *t, *next;

	DL_FOREACH_SAFE(n->tunnels.all, t, next)
	{
		if (now_ms > t->used_ms + IDLE_MS || !is_authorised(t))
			tunnel_close(t, REASON_ENDED);
	}
}

/* --- Data --- */

static bool would_block(ssize_t result)
{
	return result < 0 && (errno == EAGAIN || errno == EINTR);
}

static void on_readable(struct ev_loop *loop, ev_io *w, int events)
{
	struct tunnel *t = w->data;
	uint8_t data[CHUNK_BYTES];
	const ssize_t size = read(w->fd, data, sizeof(data));

	(void)events;
	if (would_block(size))
		return;
	if (size <= 0) {
		tunnel_close(t, REASON_ENDED);
		return;
	}
	send_to(t->net, t->local->other, TUNNEL_DATA, data, (size_t)size);
	t->local->allowance -= (size_t)size + OVERHEAD_BYTES;
	if (t->local->allowance < CHUNK_BYTES + OVERHEAD_BYTES)
		ev_io_stop(loop, w);
}

/* Let this side send more. Returns false if that would exceed the window. */
static bool grant_credit(struct tunnel_end *e)
{
	struct tunnel *t = e->tunnel;

	if (e->allowance > TUNNEL_WINDOW_BYTES - CREDIT_BYTES)
		return false;
	e->allowance += CREDIT_BYTES;
	if (e->peer)
		send_to(t->net, e, TUNNEL_CREDIT, NULL, 0);
	else
		ev_io_start(t->net->loop, &t->readable);
	return true;
}

/* Credit is granted only when nothing is pending, which bounds that buffer by
 * the window. Returns false if the local socket has failed. */
static bool flush(struct tunnel *t)
{
	const ssize_t sent =
		send(t->writable.fd, t->pending, t->pending_size, MSG_NOSIGNAL);

	if (sent < 0 && !would_block(sent))
		return false;
	if (sent > 0) {
		t->pending_size -= (size_t)sent;
		memmove(t->pending, t->pending + sent, t->pending_size);
	}
	if (t->pending_size > 0) {
		ev_io_start(t->net->loop, &t->writable);
		return true;
	}
	ev_io_stop(t->net->loop, &t->writable);
	while (grant_credit(t->local->other))
		continue;
	return true;
}

static void on_writable(struct ev_loop *loop, ev_io *w, int events)
{
	(void)loop;
	(void)events;
	if (!flush(w->data))
		tunnel_close(w->data, REASON_ENDED);
}

static bool take_data(struct tunnel_end *e, struct bytes data)
{
	struct tunnel *t = e->tunnel;

	if (data.size == 0 || data.size > CHUNK_BYTES ||
	    data.size + OVERHEAD_BYTES > e->allowance)
		return false;
	e->allowance -= data.size + OVERHEAD_BYTES;
	t->used_ms = clock_mono_ms();
	if (!t->local) {
		send_to(t->net, e->other, TUNNEL_DATA, data.data, data.size);
		return true;
	}
	meter_on_tunnel_data(peer_find(t->net, t->local == &t->in
						       ? &t->route.target
						       : &t->route.origin),
			     data.size);
	t->pending = mem_resize(t->pending, t->pending_size + data.size);
	memcpy(t->pending + t->pending_size, data.data, data.size);
	t->pending_size += data.size;
	return flush(t);
}

/* --- Opening --- */

static struct tunnel *tunnel_new(struct net *n, const struct route_keys *route)
{
	struct tunnel *t = mem_alloc(sizeof(*t));

	t->net = n;
	t->route = *route;
	t->used_ms = clock_mono_ms();
	t->in.tunnel = t->out.tunnel = t;
	t->in.allowance = t->out.allowance = (size_t)TUNNEL_WINDOW_BYTES;
	t->in.other = &t->out;
	t->out.other = &t->in;
	DL_APPEND(n->tunnels.all, t);
	return t;
}

/* Make room for a window of each tunnel that can share the link. */
static void widen_queue(struct peer *p)
{
	const size_t pairs = peer_is_paired(p)
				     ? LIMIT_VALIDATORS
				     : NET_SENTRIES_MAX * NET_SENTRIES_MAX;

	p->outbox.queues[wire_kind_class(WIRE_TUNNEL)].limit =
		2 * pairs * (size_t)TUNNEL_WINDOW_BYTES;
}

static void attach_peer(struct tunnel_end *e, struct peer *p, uint64_t id)
{
	e->peer = p;
	e->key = (struct end_key){p->key, id};
	HASH_ADD(hh, e->tunnel->net->tunnels.by_id, key, sizeof(e->key), e);
}

static void attach_socket(struct tunnel_end *e, int fd)
{
	struct tunnel *t = e->tunnel;

	t->local = e;
	ev_io_init(&t->readable, on_readable, fd, EV_READ);
	ev_io_init(&t->writable, on_writable, fd, EV_WRITE);
	t->readable.data = t->writable.data = t;
	ev_io_start(t->net->loop, &t->readable);
}

static void extend(struct tunnel *t, struct peer *hop)
{
	uint64_t id;

	random_bytes(&id, sizeof(id));
	attach_peer(&t->out, hop, id);
	widen_queue(hop);
	if (t->in.peer)
		widen_queue(t->in.peer);
	send_to(t->net, &t->out, TUNNEL_OPEN, &t->route, sizeof(t->route));
}

static void on_dial(struct ev_loop *loop, ev_io *w, int events)
{
	struct dealer *d = w->data;
	struct net *n = d->socket.net;
	struct route_keys route = {.origin = n->self, .target = d->peer->key};
	const int fd = local_accept(w->fd);
	struct peer *hop;
	struct tunnel *t;

	(void)loop;
	(void)events;
	if (fd < 0) {
		/* Without descriptors, the listener would stay readable. */
		if (errno != EPERM && !would_block(fd))
			dealer_close(d, strerror(errno));
		return;
	}
	hop = sentry_route(n, d->peer, &route.entry);
	if (!hop) {
		close(fd);
		return;
	}
	t = tunnel_new(n, &route);
	d->first_hop = hop->key;
	attach_socket(&t->in, fd);
	extend(t, hop);
}

bool tunnel_listen(struct dealer *d, struct local_name *out)
{
	int fd;

	*out = local_name_new();
	fd = local_listen(out);
	if (fd < 0)
		return false;
	ev_io_init(&d->tunnel_listener, on_dial, fd, EV_READ);
	d->tunnel_listener.data = d;
	ev_io_start(d->socket.net->loop, &d->tunnel_listener);
	return true;
}

void tunnel_stop_listening(struct dealer *d)
{
	if (!ev_is_active(&d->tunnel_listener))
		return;
	ev_io_stop(d->socket.net->loop, &d->tunnel_listener);
	close(d->tunnel_listener.fd);
}

static int connect_to_router(struct net *n)
{
	if (!n->tunnels.router.endpoint[0]) {
		const struct local_name name = local_name_new();

		sock_mark(&n->router);
		if (!n->router.zmq || !incoming_bind(n, name.endpoint))
			return -1;
		n->tunnels.router = name;
	}
	return local_connect(&n->tunnels.router);
}

static void accept_tunnel(struct tunnel *t)
{
	const int fd = is_authorised(t) ? connect_to_router(t->net) : -1;

	if (fd < 0)
		tunnel_close(t, REASON_REFUSED);
	else
		attach_socket(&t->out, fd);
}

/* A sentry relays only from or to a validator that it protects. */
static void relay_tunnel(struct tunnel *t)
{
	struct net *n = t->net;
	const struct route_keys *route = &t->route;
	const struct peer *p = t->in.peer;
	const uint64_t *debt_ms = debt_of(t);
	const bool is_inbound = net_protects(n, &route->target);
	struct peer *hop =
		peer_find(n, is_inbound ? &route->target : &route->entry);

	if (!sentry_speaks_for(n, p, &route->origin) ||
	    !(is_inbound || p->sentry.is_protected) ||
	    (debt_ms && *debt_ms > clock_mono_ms() + DEBT_MAX_MS))
		tunnel_close(t, REASON_REFUSED);
	else if (!hop || !hop->up || !sentry_speaks_for(n, hop, &route->target))
		tunnel_close(t, is_inbound ? REASON_NO_TARGET : REASON_NO_LINK);
	else
		extend(t, hop);
}

/* A peer has one tunnel for each origin and target. An own sentry may have
 * more, because it merges the routes through the origin's sentries. Returns the
 * number of the peer's remaining tunnels. */
static size_t close_replaced(struct net *n, const struct peer *p,
			     const struct route_keys *route)
{
	struct tunnel *t, *next;
	size_t count = 0;

	DL_FOREACH_SAFE(n->tunnels.all, t, next)
	{
		if (t->in.peer != p)
			continue;
		if (!p->sentry.is_own &&
		    public_key_equal(&t->route.origin, &route->origin) &&
		    public_key_equal(&t->route.target, &route->target))
			tunnel_close(t, REASON_ENDED);
		else
			count++;
	}
	return count;
}

static void on_open(struct net *n, struct peer *p, uint64_t id,
		    struct bytes body)
{
	struct route_keys route;
	struct tunnel *t;

	if (body.size != sizeof(route))
		return;
	memcpy(&route, body.data, sizeof(route));
	if (close_replaced(n, p, &route) >= OPENED_MAX)
		return;
	t = tunnel_new(n, &route);
	attach_peer(&t->in, p, id);
	t->in.received = 1;
	if (public_key_equal(&route.target, &n->self))
		accept_tunnel(t);
	else
		relay_tunnel(t);
}

/* --- Receiving --- */

static void on_unknown_id(struct net *n, struct peer *p, uint8_t operation,
			  uint64_t id, struct bytes rest)
{
	struct tunnel_end stray = {.peer = p, .key.id = id};
	const uint8_t reason = REASON_ENDED;

	if (operation == TUNNEL_CLOSE ||
	    !(peer_is_paired(p) || bucket_take(&p->opens, clock_mono_ms(), 1,
					       OPEN_RATE, OPEN_BURST)))
		return;
	if (operation == TUNNEL_OPEN)
		on_open(n, p, id, rest);
	else
		send_to(n, &stray, TUNNEL_CLOSE, &reason, 1);
}

/* A link can lose or reorder messages when it changes. A gap in the numbers
 * ends the tunnel, and the origin dials again. */
static bool take_message(struct tunnel_end *e, uint8_t operation,
			 uint32_t number, struct bytes rest)
{
	if (number != e->received++)
		return false;
	if (operation == TUNNEL_DATA)
		return take_data(e, rest);
	return operation == TUNNEL_CREDIT && grant_credit(e->other);
}

static struct tunnel_end *find_end(const struct net *n, const struct peer *p,
				   uint64_t id)
{
	const struct end_key key = {p->key, id};
	struct tunnel_end *e;

	HASH_FIND(hh, n->tunnels.by_id, &key, sizeof(key), e);
	return e;
}

bool tunnel_expects(const struct net *n, const struct peer *p,
		    struct bytes body)
{
	struct reader r;

	reader_init(&r, body.data, body.size);
	(void)read_u8(&r);
	return body.size >= HEADER_BYTES &&
	       (peer_is_paired(p) || find_end(n, p, read_u64(&r)));
}

void tunnel_on_message(struct net *n, struct peer *p, struct bytes body)
{
	struct tunnel_end *e;
	struct bytes rest;
	struct reader r;
	uint64_t id;
	uint32_t number;
	uint8_t operation;

	if (body.size < HEADER_BYTES) {
		peer_penalise(n, p, 20, "sent a malformed tunnel message");
		return;
	}
	reader_init(&r, body.data, HEADER_BYTES);
	operation = read_u8(&r);
	id = read_u64(&r);
	number = read_u32(&r);
	rest = (struct bytes){body.data + HEADER_BYTES,
			      body.size - HEADER_BYTES};
	e = find_end(n, p, id);
	if (!e)
		on_unknown_id(n, p, operation, id, rest);
	else if (operation == TUNNEL_CLOSE)
		on_close(e->tunnel, rest.size ? rest.data[0] : REASON_ENDED);
	else if (!take_message(e, operation, number, rest))
		tunnel_close(e->tunnel, REASON_ENDED);
}
