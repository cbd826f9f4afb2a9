#include "net/internal.h"

#include "base/assert.h"
#include "base/clock.h"
#include "base/log.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* A build that supports this version of the ledger's protocol sends every kind
 * of message that this node relies on. SPEC wire 2.2. */
#define PEER_LEDGER_VERSION_MIN 12u

static const char *const STATE_NAMES[LINK_STATES] = {"down", "greeting", "up",
						     "refused"};
static const char *const EVENT_NAMES[LINK_EVENTS] = {"connected", "accepted",
						     "denied", "lost"};

static const char TUNNEL_TIMEOUT[] =
	"no response through the sentries: the validator or a sentry hangs";

static const struct path DEALER_PATH = {.id_size = 0};

static const enum link_state NEXT_STATE[LINK_STATES][LINK_EVENTS] = {
	/*		   connected	  accepted   denied	   lost */
	[LINK_DOWN] = {LINK_GREETING, LINK_UP, LINK_REFUSED, LINK_DOWN},
	[LINK_GREETING] = {LINK_GREETING, LINK_UP, LINK_REFUSED, LINK_DOWN},
	[LINK_UP] = {LINK_GREETING, LINK_UP, LINK_REFUSED, LINK_DOWN},
	[LINK_REFUSED] = {LINK_GREETING, LINK_UP, LINK_REFUSED, LINK_DOWN},
};

void link_turn(struct net *n, struct link *l, struct peer *p,
	       enum link_event event, const char *why)
{
	enum link_state old = l->state;
	char key[NODE_LABEL_BYTES];

	l->state = NEXT_STATE[old][event];
	if (l->state != old)
		log_debug(NET, "link with %s: %s -> %s (%s%s%s)",
			  peer_label(key, n, &p->key), STATE_NAMES[old],
			  STATE_NAMES[l->state], EVENT_NAMES[event],
			  why[0] ? ": " : "", why);
	if (event == LINK_CONNECTED)
		l->hello_ms = 0;
	peer_update(n, p, event == LINK_ACCEPTED);
}

/* Sending. */

static void release_frame(void *data, void *hint)
{
	struct net_frame *f = hint;

	(void)data;
	frame_release(&f);
}

static int send_message(void *zmq, zmq_msg_t *m)
{
	int error;

	if (zmq_msg_send(m, zmq, ZMQ_DONTWAIT) >= 0)
		return 0;
	error = errno;
	zmq_msg_close(m);
	return error;
}

/* Short frames are copied: that is cheaper than sharing. */
static int send_frame(void *zmq, struct net_frame *f)
{
	zmq_msg_t m;

	if (f->size <= 1024) {
		zmq_msg_init_size(&m, f->size);
		memcpy(zmq_msg_data(&m), f->data, f->size);
	} else {
		zmq_msg_init_data(&m, f->data, f->size, release_frame,
				  frame_share(f));
	}
	return send_message(zmq, &m);
}

static int send_route_id(void *zmq, const uint8_t *id, size_t size)
{
	return zmq_send(zmq, id, size, ZMQ_SNDMORE | ZMQ_DONTWAIT) >= 0 ? 0
									: errno;
}

static int send_own(void *zmq, uint8_t kind, struct bytes body)
{
	zmq_msg_t m;

	zmq_msg_init_size(&m, 1 + body.size);
	memcpy(zmq_msg_data(&m), &kind, 1);
	if (body.size > 0)
		memcpy((uint8_t *)zmq_msg_data(&m) + 1, body.data, body.size);
	return send_message(zmq, &m);
}

int dealer_write(struct dealer *d, uint8_t kind, struct bytes body)
{
	sock_mark(&d->socket);
	return send_own(d->socket.zmq, kind, body);
}

int router_write(struct net *n, const uint8_t *id, size_t id_size, uint8_t kind,
		 struct bytes body)
{
	int error;

	sock_mark(&n->router);
	error = send_route_id(n->router.zmq, id, id_size);
	return error ? error : send_own(n->router.zmq, kind, body);
}

int path_write(struct net *n, const struct peer *p, const struct path *path,
	       uint8_t kind, struct bytes body)
{
	if (path->id_size > 0)
		return router_write(n, path->id, path->id_size, kind, body);
	if (!p->dealer || !p->dealer->socket.zmq)
		return EHOSTUNREACH;
	return dealer_write(p->dealer, kind, body);
}

static bool dealer_is_up(const struct peer *p)
{
	return p->dealer && !p->dealer->closing &&
	       p->dealer->link.state == LINK_UP;
}

struct sock *peer_sock(struct net *n, const struct peer *p)
{
	if (dealer_is_up(p))
		return &p->dealer->socket;
	return p->route && p->route->link.state == LINK_UP ? &n->router : NULL;
}

static int peer_send(struct net *n, struct peer *p, struct sock *s,
		     struct net_frame *f)
{
	int error = 0;

	sock_mark(s);
	if (s == &n->router)
		error = send_route_id(s->zmq, p->route->id, p->route->id_size);
	return error ? error : send_frame(s->zmq, f);
}

/* The ends of a tunnel count the messages that it carries. */
static bool is_counted_inside(const struct net *n, uint8_t kind)
{
	return kind == WIRE_TUNNEL && !n->sentry.protects;
}

struct net_frame *peer_next_frame(struct net *n, struct peer *p,
				  enum net_class *class_)
{
	struct net_frame *f = outbox_next(&p->outbox, class_);

	if (!f || *class_ == NET_CONSENSUS || !outflow_is_full(n, p))
		return f;
	/* No event announces an acknowledgement. */
	retry_soon(n);
	return outbox_next_urgent(&p->outbox, class_);
}

static void dealer_ping(struct net *n, struct dealer *d, uint64_t now_ms);

static void request_ack(struct net *n, struct peer *p)
{
	if (dealer_is_up(p) && outflow_needs_ping(&p->dealer->link))
		dealer_ping(n, p->dealer, clock_mono_ms());
}

void peer_flush(struct net *n, struct peer *p)
{
	enum net_class class_;
	struct net_frame *f;

	for (unsigned i = 0; i < NET_DRAIN_MAX; i++) {
		struct sock *s = peer_sock(n, p);
		int error;

		f = s ? peer_next_frame(n, p, &class_) : NULL;
		if (!f)
			return;
		error = peer_send(n, p, s, f);
		if (error == EAGAIN && s == &n->router)
			retry_soon(n);
		if (error == EHOSTUNREACH && s == &n->router)
			route_free(n, p->route, "connection closed");
		if (error)
			return;
		outflow_on_sent(n, p, f->size);
		request_ack(n, p);
		p->messages_out++;
		p->bytes_out += f->size;
		if (!is_counted_inside(n, f->data[0])) {
			n->counters.messages_out++;
			n->counters.bytes_out += f->size;
		}
		n->queue_bytes -= frame_cost(f);
		outbox_pop(&p->outbox, class_);
		if (outbox_empty(&p->outbox))
			peer_clear_outbox(n, p);
	}
	/* No event announces that the ROUTER can take the rest. */
	if (peer_sock(n, p) == &n->router)
		retry_soon(n);
}

size_t net_send_links(struct net *net, const struct public_key *peer,
		      uint8_t kind, struct bytes body)
{
	struct peer *p = peer_find(net, peer);
	size_t sent = 0;

	if (p && dealer_is_up(p))
		sent += dealer_write(p->dealer, kind, body) == 0;
	if (p && p->route && p->route->link.state == LINK_UP)
		sent += router_write(net, p->route->id, p->route->id_size, kind,
				     body) == 0;
	return sent;
}

/* HELLO and PING. */

/* `seen` is the receiver's IP address, in brackets or not. `dealer` is NULL
 * unless this node has dialled. */
static struct bytes make_hello(struct net *n, bool answer, const char *seen,
			       const struct dealer *dealer)
{
	char number[ADDRESS_NUMBER_BYTES];
	struct wire_hello h = {.protocol = NET_PROTOCOL_VERSION,
			       .genesis = n->genesis,
			       .key = n->self,
			       .height = n->height,
			       .first = n->first,
			       .is_private = n->is_private,
			       .build = n->build,
			       .instance = n->instance,
			       .uptime_ms = clock_mono_ms() - n->started_ms,
			       .answer = answer};

	h.version.data = (const uint8_t *)n->version;
	h.version.size = strlen(n->version);
	address_to_wire(&h.address, &n->own);
	address_number_of(number, seen);
	h.seen = (struct bytes){(const uint8_t *)number, strlen(number)};
	if (dealer) {
		h.seen_port = dealer->port;
		h.seen_host = (struct bytes){(const uint8_t *)dealer->host,
					     strlen(dealer->host)};
	}
	return wire_encode_hello(&n->arena, &h);
}

static void dealer_greet(struct net *n, struct dealer *d)
{
	d->link.hello_ms = clock_mono_ms();
	dealer_write(d, WIRE_HELLO, make_hello(n, false, d->number, d));
}

void path_greet(struct net *n, const struct peer *p, const struct path *path)
{
	arena_reset(&n->arena);
	if (path->id_size > 0)
		path_write(n, p, path, WIRE_HELLO,
			   make_hello(n, false, "", NULL));
	else if (p->dealer && p->dealer->link.state == LINK_GREETING)
		dealer_greet(n, p->dealer);
}

static void dealer_ping(struct net *n, struct dealer *d, uint64_t now_ms)
{
	struct peer *p = d->peer;
	/* An older round trip would understate the delay of a ping that is
	 * still on its way. */
	const struct wire_ping ping = {
		.height = n->height,
		.first = n->first,
		.token = clock_mono_us(),
		.time_ms = clock_wall_ms(),
		.trip_us = p->is_latency_new ? p->latency_us : 0};
	struct arena arena; /* The caller may be using the shared arena. */

	p->is_latency_new = false;
	d->link.ping_ms = now_ms;
	arena_init(&arena, LIMIT_DECODE_BYTES);
	if (dealer_write(d, WIRE_PING, wire_encode_ping(&arena, &ping)) == 0)
		outflow_on_ping(&d->link, ping.token);
	arena_fini(&arena);
}

static void on_ping(struct net *n, struct peer *p, struct route *r,
		    struct bytes body)
{
	uint64_t now_us = clock_mono_us();
	struct wire_ping ping;

	if (wire_decode_ping(&ping, &n->arena, body, NULL) != ERR_OK) {
		n->counters.malformed++;
		peer_penalise(n, p, 20, "sent a malformed ping");
		return;
	}
	p->height = ping.height;
	p->first = ping.first;
	if (ping.answer) {
		uint64_t took_us = now_us - ping.token;

		if (!r && ping.token <= now_us) {
			outflow_on_pong(&p->dealer->link, ping.token, took_us);
			request_ack(n, p);
		}
		if (took_us >= NET_SILENCE_MS * 1000u)
			return;
		p->latency_us = (uint32_t)took_us;
		p->is_latency_new = true;
		clock_told(p, ping.time_ms, took_us, now_us);
		return;
	}
	if (!r)
		return; /* Only who dials pings. */
	if (clock_was_stalled(n, now_us / 1000))
		p->clock.ping_ms = 0;
	else
		clock_pinged(p, &ping, now_us);
	ping.answer = true;
	ping.height = n->height;
	ping.first = n->first;
	ping.time_ms = clock_wall_ms();
	router_write(n, r->id, r->id_size, WIRE_PING,
		     wire_encode_ping(&n->arena, &ping));
}

static void copy_version(char out[NET_VERSION_BYTES], struct bytes version)
{
	memcpy(out, version.data, version.size);
	out[version.size] = '\0';
}

/* Is this a peer we can work with? The key has been compared with the one
 * that CURVE proved. */
static enum err judge_hello(const struct net *n, const struct wire_hello *h,
			    struct err_text *why)
{
	char key[NODE_LABEL_BYTES], theirs[HEX_SHORT_BYTES],
		ours[HEX_SHORT_BYTES];
	char version[NET_VERSION_BYTES] = "";
	struct address_record record;

	if (h->version.size > 0)
		copy_version(version, h->version);
	peer_label(key, n, &h->key);
	if (!hash_equal(&h->genesis, &n->genesis))
		return err_set(why, ERR_PEER_WRONG_NETWORK,
			       "peer %s runs network %s, but this node runs %s",
			       key, hex_short(theirs, h->genesis.b, HASH_BYTES),
			       hex_short(ours, n->genesis.b, HASH_BYTES));
	if (h->protocol != NET_PROTOCOL_VERSION)
		return err_set(why, ERR_PEER_WRONG_VERSION,
			       "peer %s runs version %s (wire protocol %u), "
			       "but this node runs %s (wire protocol %u)",
			       key, version, h->protocol, n->version,
			       NET_PROTOCOL_VERSION);
	if (h->build.protocols.max < PEER_LEDGER_VERSION_MIN)
		return err_set(why, ERR_PEER_WRONG_VERSION,
			       "peer %s runs release %s, which lacks messages "
			       "that this node needs; upgrade that peer (see "
			       "UPGRADING.md)",
			       key, version);
	if (!public_key_equal(&h->key, &h->address.key) ||
	    address_from_wire(&record, &h->address) != ERR_OK ||
	    !address_verify(&record, &n->genesis))
		return err_set(why, ERR_PEER_IDENTITY,
			       "peer %s failed to prove its key: invalid "
			       "address record",
			       key);
	if (book_is_revoked(&n->book, &h->key, &record.cert))
		return err_set(why, ERR_PEER_IDENTITY,
			       "peer %s uses a transport key that its node key "
			       "has replaced; if it is the real node, run "
			       "`bcai-gov key attach node` on it again",
			       key);
	return ERR_OK;
}

static void note_hello(struct net *n, struct peer *p,
		       const struct wire_hello *h, const char *number)
{
	address_number_of(p->number, number);
	p->instance = h->instance;
	p->version[0] = '\0';
	if (h->version.size > 0)
		copy_version(p->version, h->version);
	p->build = h->build;
	p->height = h->height;
	p->first = h->first;
	p->is_private = h->is_private;
	/* A protected validator dials its sentry at a private address. */
	if (!p->sentry.is_protected)
		seen_told(n, p, h->seen);
	gossip_learn(n, &h->address, &p->key);
	book_certify(&n->book, &p->key, &h->address.cert, h->address.time_ms,
		     clock_wall_ms());
	book_seen(&n->book, &p->key, clock_wall_ms());
}

static void deny(struct net *n, const struct public_key *key, struct peer *p,
		 const struct err_text *why)
{
	n->counters.hello_refused++;
	if (p)
		peer_error(p, "%s", why->text);
	trouble_denied(n, key, why->text);
}

static void dealer_on_hello(struct net *n, struct dealer *d, struct bytes body,
			    int fd)
{
	struct peer *p = d->peer;
	struct wire_hello h;
	struct err_text why;

	if (!bucket_take(&p->answers, clock_mono_ms(), 1, 1, 5))
		return;
	if (wire_decode_hello(&h, &n->arena, body, &why) != ERR_OK) {
		n->counters.malformed++;
		return;
	}
	if (!public_key_equal(&h.key, &p->key) ||
	    memcmp(&h.address.cert, &d->link.cert, sizeof(d->link.cert)) != 0) {
		err_set(&why, ERR_PEER_IDENTITY,
			"the peer announced a different key than expected");
		certified_on_mismatch(n, d);
		deny(n, &p->key, p, &why);
		link_turn(n, &d->link, p, LINK_DENIED, why.text);
		return;
	}
	if (!h.answer) { /* It lost us, or does not know us yet. */
		dealer_greet(n, d);
		return;
	}
	if (judge_hello(n, &h, &why) != ERR_OK) {
		deny(n, &p->key, p, &why);
		link_turn(n, &d->link, p, LINK_DENIED, why.text);
		return;
	}
	if (duplicate_holds(n, p, &h, &DEALER_PATH, d->number))
		return;
	note_hello(n, p, &h, d->number);
	meter_attach(&d->link, fd);
	outflow_attach(&d->link, d->is_tunnelled);
	probes_on_accepted(d);
	link_turn(n, &d->link, p, LINK_ACCEPTED, "");
	if (!d->closing)
		dealer_ping(n, d, clock_mono_ms());
	seen_look(n);
}

static struct route *route_of(const struct net *n, const uint8_t *id,
			      size_t size)
{
	struct route *r;

	HASH_FIND(hh, n->routes, id, size, r);
	return r;
}

void route_free(struct net *n, struct route *r, const char *why)
{
	struct peer *p = r->peer;

	HASH_DEL(n->routes, r);
	incoming_detach(n->incoming, r);
	p->route = NULL;
	link_turn(n, &r->link, p, LINK_LOST, why);
	free(r);
}

static struct route *route_add(struct net *n, struct peer *p, const uint8_t *id,
			       size_t size)
{
	struct route *r = mem_alloc(sizeof(*r));

	memcpy(r->id, id, size);
	r->id_size = size;
	r->peer = p;
	r->is_sentry = book_is_listed(&n->book, &p->key);
	p->route = r;
	HASH_ADD(hh, n->routes, id, r->id_size, r);
	return r;
}

/* The peer that has made this handshake, whether or not its HELLO was accepted.
 */
static struct peer *sender_of(const struct net *n, const char *user)
{
	/* Anybody can create a peer whose node ID is another's transport key.
	 */
	for (struct peer *p = n->peers; p; p = p->hh.next) {
		if (strcmp(p->certified_id, user) == 0)
			return p;
	}
	return peer_find_user(n, user);
}

/* What arrived on the ROUTER: one body and what libzmq knows of its way. */
struct arrival {
	uint8_t id[NET_ROUTE_ID_MAX];
	size_t id_size; /* 0: too long for us */
	zmq_msg_t body;
	int frames; /* behind the id */
};

/* The other end's number, without its port. */
static const char *number_of(zmq_msg_t *m)
{
	const char *number = zmq_msg_gets(m, "Peer-Address");

	return number ? number : "";
}

static struct path path_of(const struct arrival *a)
{
	struct path path = {.id_size = a->id_size};

	memcpy(path.id, a->id, a->id_size);
	return path;
}

/* A refused peer would stay connected until it leaves. */
static void cut_off(const struct net *n, struct arrival *a)
{
	route_cut(n, route_of(n, a->id, a->id_size),
		  zmq_msg_get(&a->body, ZMQ_SRCFD), number_of(&a->body));
}

static bool hello_is_due(struct net *n, struct peer *p)
{
	uint64_t now = clock_mono_ms();
	uint64_t strangers = 2u * n->limits.strangers_per_s;

	if (p)
		return bucket_take(&p->hellos, now, 1, 1, 5);
	return bucket_take(&n->stranger_hellos, now, 1, strangers, strangers);
}

static bool is_stranger(const struct net *n, const struct peer *p)
{
	return !p->is_admitted && !book_is_listed(&n->book, &p->key);
}

static bool has_room_for(const struct net *n, const struct peer *newcomer)
{
	uint32_t strangers = 0;
	const struct route *r;

	if (!is_stranger(n, newcomer) || newcomer->route)
		return true;
	for (r = n->routes; r; r = r->hh.next)
		strangers += is_stranger(n, r->peer);
	return strangers < n->limits.inbound_max;
}

static enum err admit(struct net *n, const struct wire_hello *h,
		      const char *user, struct peer **out, struct err_text *why)
{
	struct peer *p = peer_get(n, &h->key);
	enum err e;

	*out = NULL;
	if (!p || !certified_matches(p, &h->address.cert, user))
		return err_set(why, ERR_PEER_IDENTITY,
			       "a peer announced a key that does not match its "
			       "handshake");
	*out = p;
	e = judge_hello(n, h, why);
	if (e != ERR_OK)
		return e;
	if (book_is_banned(&n->book, &p->key, clock_wall_ms()))
		return err_set(why, ERR_PEER_BANNED, "the peer is banned");
	/* The operator may have removed the peer since its handshake. */
	if (!book_accepts(&n->book, &p->key, n->admit_strangers,
			  clock_wall_ms()))
		return err_set(why, ERR_PEER_UNKNOWN,
			       "refused a peer that is no longer admitted");
	if (!has_room_for(n, p))
		return err_set(
			why, ERR_BUSY,
			"this node has reached its limit of connected peers");
	return ERR_OK;
}

static void router_accept(struct net *n, struct arrival *a, struct peer *p,
			  const struct wire_hello *h)
{
	struct route *r = route_of(n, a->id, a->id_size);

	if (r && r->peer != p) {
		route_free(n, r, "the peer changed its key");
		r = NULL;
	}
	if (!r && p->route)
		route_free(n, p->route, "the peer reconnected");
	if (!r)
		r = route_add(n, p, a->id, a->id_size);
	snprintf(r->user_id, sizeof(r->user_id), "%s",
		 zmq_msg_gets(&a->body, "User-Id"));
	r->link.cert = h->address.cert;
	route_name(n, r, zmq_msg_get(&a->body, ZMQ_SRCFD), number_of(&a->body));
	r->link.heard_ms = clock_mono_ms();
	meter_attach(&r->link, zmq_msg_get(&a->body, ZMQ_SRCFD));
	outflow_attach(&r->link, false);
	address_number(r->dialled, h->seen);
	r->dialled_port = h->seen_port;
	r->dialled_own_host =
		h->seen_host.size > 0 &&
		h->seen_host.size == strlen(n->own.host) &&
		memcmp(h->seen_host.data, n->own.host, h->seen_host.size) == 0;
	note_hello(n, p, h, number_of(&a->body));
	link_turn(n, &r->link, p, LINK_ACCEPTED, "");
	dealer_hurry(n, p);
	seen_look(n);
}

static void router_on_hello(struct net *n, struct arrival *a, const char *user,
			    struct bytes body)
{
	const struct path from = path_of(a);
	struct peer *p = sender_of(n, user);
	struct wire_hello h;
	struct err_text why;
	struct route *r;
	enum err e;

	if (!hello_is_due(n, p))
		return;
	if (wire_decode_hello(&h, &n->arena, body, &why) != ERR_OK) {
		n->counters.malformed++;
		return;
	}
	e = admit(n, &h, user, &p, &why);
	if (e == ERR_OK)
		certified_on_hello(n, p, &h.address.cert, user);
	if (e == ERR_OK &&
	    duplicate_holds(n, p, &h, &from, number_of(&a->body)))
		return;
	/* Who runs another network or version is to learn of it. */
	if (e == ERR_OK || e == ERR_PEER_WRONG_NETWORK ||
	    e == ERR_PEER_WRONG_VERSION)
		router_write(n, a->id, a->id_size, WIRE_HELLO,
			     make_hello(n, true, number_of(&a->body), NULL));
	else
		cut_off(n, a);
	if (e == ERR_OK) {
		router_accept(n, a, p, &h);
		return;
	}
	deny(n, &h.key, p, &why);
	r = route_of(n, a->id, a->id_size);
	if (r)
		route_free(n, r, why.text);
}

/* Receiving. */

static void reset_arena(struct net *n, size_t body_size)
{
	arena_reset(&n->arena);
	n->arena.limit = wire_arena_limit(body_size);
}

static void note_message(struct link *l, struct bytes body)
{
	l->heard_ms = clock_mono_ms();
	meter_on_message(l, 1 + body.size);
}

/* A peer that is no validator may not take more than its share. */
static bool is_flooding(struct net *n, struct peer *p, size_t size)
{
	uint64_t most = UINT64_C(32) * 1024 * 1024;

	if (p->validator)
		return false;
	/* A message costs as much as 2 KiB. */
	if (bucket_take(&p->flood, clock_mono_ms(), size + 2048, most, most))
		return false;
	n->counters.unexpected++;
	return true;
}

static bool is_muted(const struct peer *p)
{
	return clock_mono_ms() < p->muted_until_ms;
}

static void deliver(struct net *n, struct peer *p, struct route *r,
		    uint8_t kind, struct bytes body)
{
	p->messages_in++;
	p->bytes_in += 1 + body.size;
	if (!is_counted_inside(n, kind)) {
		n->counters.messages_in++;
		n->counters.bytes_in += 1 + body.size;
	}
	/* A tunnel has its own flow control, and ends if a message is lost. */
	if (!(kind == WIRE_TUNNEL && tunnel_expects(n, p, body)) &&
	    (is_muted(p) || is_flooding(n, p, body.size))) {
		p->dropped++;
		return;
	}
	if (kind == WIRE_PING)
		on_ping(n, p, r, body);
	else if (kind == WIRE_ADDRESSES)
		gossip_on_addresses(n, p, body);
	else if (kind == WIRE_SENTRIES)
		sentry_on_message(n, p, body);
	else if (kind == WIRE_TUNNEL)
		tunnel_on_message(n, p, body);
	else if (n->callbacks.on_message)
		n->callbacks.on_message(n->callbacks.context, &p->key, kind,
					body);
}

/* One that we have lost, or that forgot to greet. */
static void ask_for_hello(struct net *n, struct arrival *a)
{
	n->counters.unexpected++;
	if (bucket_take(&n->strange_answers, clock_mono_ms(), 1, 50, 50))
		router_write(n, a->id, a->id_size, WIRE_HELLO,
			     make_hello(n, false, number_of(&a->body), NULL));
}

static void router_on_message(struct net *n, struct arrival *a)
{
	const char *user = zmq_msg_gets(&a->body, "User-Id");
	const uint8_t *data = zmq_msg_data(&a->body);
	struct bytes body = {data + 1, zmq_msg_size(&a->body) - 1};
	struct route *r = route_of(n, a->id, a->id_size);
	const uint64_t probe = user ? zap_probe_serial(user) : 0;

	if (probe > 0) {
		introduction_receive(n, probe,
				     (struct bytes){data, 1 + body.size});
		cut_off(n, a);
		return;
	}
	/* A connection outlives the admission of its key, and the genesis is
	 * served without a HELLO. */
	if (!user || (r && strcmp(r->user_id, user) != 0) ||
	    (!r && n->is_private && !zap_admits(n->zap, user))) {
		n->counters.hello_refused++;
		cut_off(n, a);
		return;
	}
	reset_arena(n, body.size);
	if (r)
		note_message(&r->link, body);
	else
		incoming_note_message(n->incoming,
				      zmq_msg_get(&a->body, ZMQ_SRCFD));
	if (data[0] == WIRE_HELLO)
		router_on_hello(n, a, user, body);
	else if (data[0] == WIRE_GENESIS_REQUEST) {
		body = genesis_answer(n, body);
		if (body.data)
			router_write(n, a->id, a->id_size, WIRE_GENESIS_CHUNK,
				     body);
	} else if (data[0] == WIRE_DUPLICATE) {
		const struct path from = path_of(a);

		duplicate_on_notice(n, sender_of(n, user), &from, body);
	} else if (r)
		deliver(n, r->peer, r, data[0], body);
	else
		ask_for_hello(n, a);
}

static void router_on_garbage(struct net *n, struct arrival *a)
{
	const struct route *r = route_of(n, a->id, a->id_size);

	n->counters.malformed++;
	if (r)
		peer_penalise(n, r->peer, 50,
			      "sent an invalid message: exactly one frame is "
			      "expected");
	cut_off(n, a);
}

/* False when nothing is there. Takes all frames of a message off the socket;
 * of those behind the second only the number is kept. */
static bool router_read(struct net *n, struct arrival *a)
{
	zmq_msg_t m;
	int more = 1;

	zmq_msg_init(&m);
	if (zmq_msg_recv(&m, n->router.zmq, ZMQ_DONTWAIT) < 0) {
		zmq_msg_close(&m);
		return false;
	}
	a->id_size = 0;
	if (zmq_msg_size(&m) <= sizeof(a->id)) {
		a->id_size = zmq_msg_size(&m);
		memcpy(a->id, zmq_msg_data(&m), a->id_size);
	}
	zmq_msg_close(&m);
	zmq_msg_init(&a->body);
	for (a->frames = 0; more; a->frames++) {
		zmq_msg_t *target = a->frames == 0 ? &a->body : &m;

		if (a->frames > 0)
			zmq_msg_init(&m);
		if (zmq_msg_recv(target, n->router.zmq, ZMQ_DONTWAIT) < 0)
			break;
		more = zmq_msg_more(target);
		if (a->frames > 0)
			zmq_msg_close(&m);
	}
	return true;
}

void router_receive(struct sock *s)
{
	struct net *n = s->net;

	for (unsigned i = 0; i < NET_DRAIN_MAX; i++) {
		struct arrival a;

		if ((i > 0 && turn_is_over(n)) || !router_read(n, &a))
			return;
		if (a.frames != 1 || a.id_size == 0 ||
		    zmq_msg_size(&a.body) == 0)
			router_on_garbage(n, &a);
		else
			router_on_message(n, &a);
		zmq_msg_close(&a.body);
	}
}

static void dealer_on_message(struct net *n, struct dealer *d, zmq_msg_t *m)
{
	const uint8_t *data = zmq_msg_data(m);
	struct bytes body = {data + 1, zmq_msg_size(m) - 1};

	note_message(&d->link, body);
	reset_arena(n, body.size);
	if (data[0] == WIRE_HELLO)
		dealer_on_hello(n, d, body, zmq_msg_get(m, ZMQ_SRCFD));
	else if (data[0] == WIRE_DUPLICATE)
		duplicate_on_notice(n, d->peer, &DEALER_PATH, body);
	else if (d->link.state == LINK_UP)
		deliver(n, d->peer, NULL, data[0], body);
	else
		n->counters.unexpected++;
}

void dealer_receive(struct sock *s)
{
	struct net *n = s->net;
	struct dealer *d = s->owner;
	bool continued = false;

	for (unsigned i = 0; i < NET_DRAIN_MAX && !d->closing; i++) {
		zmq_msg_t m;
		bool more;

		if (i > 0 && !continued && turn_is_over(n))
			return;
		zmq_msg_init(&m);
		if (zmq_msg_recv(&m, s->zmq, ZMQ_DONTWAIT) < 0) {
			zmq_msg_close(&m);
			return;
		}
		more = zmq_msg_more(&m);
		if (more || continued || zmq_msg_size(&m) == 0) {
			n->counters.malformed++;
			peer_penalise(n, d->peer, 50,
				      "sent an invalid message: exactly one "
				      "frame is expected");
		} else {
			dealer_on_message(n, d, &m);
		}
		continued = more;
		zmq_msg_close(&m);
	}
}

/* A ROUTER is not told that a connection ended; sending on it tells. */
void route_probe(struct net *n, struct route *r)
{
	const struct wire_ping ping = {
		.height = n->height, .first = n->first, .answer = true};
	struct arena arena; /* The caller may be using the shared arena. */
	int error;

	arena_init(&arena, LIMIT_DECODE_BYTES);
	error = router_write(n, r->id, r->id_size, WIRE_PING,
			     wire_encode_ping(&arena, &ping));
	arena_fini(&arena);
	if (error == EHOSTUNREACH)
		route_free(n, r, "connection closed");
}

/* What the monitors tell. */

static void on_connected(struct net *n, struct dealer *d)
{
	arena_reset(&n->arena);
	d->trying_ms = 0;
	d->peer->bans_us = false;
	d->link.heard_ms = clock_mono_ms();
	link_turn(n, &d->link, d->peer, LINK_CONNECTED, "");
	dealer_greet(n, d);
}

/* libzmq tells of a failure, not of its reason: time tells whether the other
 * end said no or nothing. */
static bool was_silent(const struct dealer *d)
{
	return clock_mono_ms() >= d->trying_ms + NET_CONNECT_MS / 2;
}

static const char *place_of(char out[RESOLVE_PLACE_BYTES],
			    const struct dealer *d)
{
	return resolve_place(out, d->host, d->port, &d->addresses, d->attempts);
}

static void on_no_connection(struct dealer *d)
{
	const char *why = "connection refused";
	char place[RESOLVE_PLACE_BYTES];

	if (d->trying_ms == 0)
		why = "no route from this machine";
	else if (was_silent(d))
		why = "timeout";
	d->trying_ms = 0;
	d->has_failed = true;
	d->peer->probes.reached = 0;
	peer_error(d->peer, "cannot connect to %s: %s", place_of(place, d),
		   why);
}

static void on_no_handshake(struct dealer *d)
{
	char place[RESOLVE_PLACE_BYTES];

	d->has_failed = true;
	if (d->trying_ms == 0)
		return; /* An event before this one told why. */
	/* libzmq sends no reason to a dialler that ZAP refuses with status 300.
	 * It keeps the connection open or closes it, depending on timing, so a
	 * refusal can cause either result. */
	if (was_silent(d))
		peer_error(d->peer,
			   "handshake timeout at %s: the peer does not "
			   "admit this node, or it hangs",
			   place_of(place, d));
	else
		peer_error(d->peer,
			   "handshake failed at %s: the peer does not "
			   "admit this node, or the address has the wrong key "
			   "or port",
			   place_of(place, d));
	d->trying_ms = 0;
}

/* A tunnel that is refused or closed records its own reason. */
static void on_no_tunnel(struct dealer *d)
{
	if (d->trying_ms > 0 && was_silent(d))
		peer_error(d->peer, "%s", TUNNEL_TIMEOUT);
	d->trying_ms = 0;
}

static void on_broken(struct net *n, struct dealer *d)
{
	char place[RESOLVE_PLACE_BYTES];

	if (d->is_tunnelled && d->link.state != LINK_UP)
		on_no_tunnel(d);
	else if (d->link.state == LINK_DOWN)
		on_no_handshake(d);
	else if (d->link.state == LINK_GREETING)
		peer_error(
			d->peer,
			"%s disconnected after the handshake: it is at "
			"its peer limit or has banned this node%s",
			place_of(place, d),
			transport_cert_is_set(&n->own.cert)
				? ", or this node's transport key was replaced"
				: "");
	else if (d->link.state == LINK_UP)
		peer_error(d->peer, "connection lost");
	if (d->link.state != LINK_DOWN && d->peer->route)
		route_probe(n, d->peer->route);
	link_turn(n, &d->link, d->peer, LINK_LOST, "disconnected");
}

static void on_refused(struct net *n, struct dealer *d, int status)
{
	d->trying_ms = 0;
	d->peer->bans_us = status == 400;
	if (status == 400) {
		peer_error(d->peer, "the peer has banned this node");
		d->redial_ms = clock_mono_ms() + NET_BANNED_US_MS;
	} else {
		peer_error(d->peer,
			   "the peer does not admit this node at present");
	}
	link_turn(n, &d->link, d->peer, LINK_LOST, "not admitted");
}

static void on_monitor(struct net *n, struct dealer *d, int event, int value)
{
	if (event == ZMQ_EVENT_CONNECT_DELAYED || event == ZMQ_EVENT_CONNECTED)
		d->trying_ms = clock_mono_ms();
	else if (event == ZMQ_EVENT_HANDSHAKE_SUCCEEDED)
		on_connected(n, d);
	else if (event == ZMQ_EVENT_HANDSHAKE_FAILED_AUTH)
		on_refused(n, d, value);
	else if (event == ZMQ_EVENT_DISCONNECTED ||
		 event == ZMQ_EVENT_HANDSHAKE_FAILED_NO_DETAIL ||
		 event == ZMQ_EVENT_HANDSHAKE_FAILED_PROTOCOL)
		on_broken(n, d);
	else if (event == ZMQ_EVENT_CLOSED && d->link.state == LINK_DOWN &&
		 !d->is_tunnelled)
		on_no_connection(d);
	/* libzmq does not reconnect after a protocol error or a refusal, both
	 * of which a faulty sentry can cause. */
	if (d->is_tunnelled)
		d->redial_ms = d->link.state == LINK_DOWN && d->trying_ms == 0
				       ? clock_mono_ms() + NET_HELLO_MS
				       : 0;
}

void dealer_monitor_receive(struct sock *s)
{
	struct dealer *d = s->owner;
	int event, value;

	while (!d->closing && socket_monitor_read(s->zmq, &event, &value))
		on_monitor(s->net, d, event, value);
}

void router_monitor_receive(struct sock *s)
{
	struct net *n = s->net;
	uint64_t now = clock_mono_ms();
	int event, value;

	while (socket_monitor_read(s->zmq, &event, &value)) {
		n->counters.accept_failed++;
		if (n->emfile_logged_ms && now < n->emfile_logged_ms + 60000)
			continue;
		n->emfile_logged_ms = now;
		log_error(NET, "cannot accept a peer connection: %s",
			  value == ECONNABORTED ? "too many connections"
						: strerror(value));
	}
}

/* Once a second. */

static void on_no_hello(struct dealer *d, uint64_t now_ms)
{
	char place[RESOLVE_PLACE_BYTES];

	if (!d->is_tunnelled) {
		peer_error(d->peer,
			   "connected to %s, but the peer does not respond",
			   place_of(place, d));
		return;
	}
	peer_error(d->peer, "%s", TUNNEL_TIMEOUT);
	d->redial_ms = now_ms; /* on the next route */
}

static void dealer_tick(struct net *n, struct dealer *d, uint64_t now)
{
	struct link *l = &d->link;
	uint64_t patience =
		l->state == LINK_REFUSED ? NET_REFUSED_MS : NET_HELLO_MS;

	arena_reset(&n->arena);
	if (l->state == LINK_UP && meter_is_silent(l, now)) {
		peer_error(d->peer, "timeout: no message received for %u s",
			   NET_SILENCE_MS / 1000);
		link_turn(n, l, d->peer, LINK_LOST, "idle timeout");
		d->redial_ms = now;
		return;
	}
	if (l->state == LINK_UP && now >= l->ping_ms + NET_PING_MS)
		dealer_ping(n, d, now);
	if (l->state == LINK_GREETING && now > l->heard_ms + NET_SILENCE_MS)
		on_no_hello(d, now);
	if ((l->state == LINK_GREETING || l->state == LINK_REFUSED) &&
	    now >= l->hello_ms + patience)
		dealer_greet(n, d);
}

void links_tick(struct net *n, uint64_t now_ms)
{
	struct route *r, *next;
	struct dealer *d;

	meter_tick(n, now_ms);
	for (d = n->dealers; d; d = d->next) {
		if (!d->closing && d->socket.zmq)
			dealer_tick(n, d, now_ms);
	}
	HASH_ITER (hh, n->routes, r, next) {
		if (meter_is_silent(&r->link, now_ms))
			route_free(n, r, "idle timeout");
		else if (r->is_sentry && is_stranger(n, r->peer))
			route_free(n, r, "no longer a sentry");
		else if (now_ms > r->link.heard_ms + NET_PING_MS + 2000)
			route_probe(n, r);
	}
}
