#include "net/internal.h"

#include "base/clock.h"
#include "base/descriptors.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <utlist.h>

#define KEY_DOMAIN "bcai-gov/probe/1"
/* Every second tick, even if a tick is late. */
#define INTERVAL_MS 1500U
/* Validators may refuse an observer permanently. */
#define OBSERVER_BURST	     5U
#define OBSERVER_INTERVAL_MS 30000U
/* The response to a PING is overdue. */
#define SILENT_MS (NET_PING_MS + 2000U)

struct probe {
	struct sock monitor; /* first, for on_events() */
	void *zmq;
	struct public_key peer;
	struct probe_target target;
	uint64_t opened_ms;
	bool is_connected, is_sent;
	struct probe *prev, *next;
};

void probes_init(struct net *n)
{
	struct secret_key *key;
	struct hash seed;

	hash_bytes(&seed, KEY_DOMAIN, n->genesis.b, HASH_BYTES);
	key = secret_key_from_seed(seed.b);
	curve_secret_from_sign(n->probes.curve_secret, key);
	if (curve_public_from_sign(n->probes.curve_public,
				   secret_key_public(key)))
		introductions_start(n);
	secret_key_free(&key);
}

static void close_probe(struct net *n, struct probe *probe)
{
	zmq_socket_monitor(probe->zmq, NULL, 0);
	sock_leave(&probe->monitor);
	zmq_close(probe->zmq);
	DL_DELETE(n->probes.open, probe);
	free(probe);
}

void probes_close(struct net *n)
{
	for (struct probe *probe = n->probes.open, *next; probe; probe = next) {
		next = probe->next;
		close_probe(n, probe);
	}
}

static struct probe_target target_of(const struct dealer *d)
{
	struct probe_target target = {.port = d->port};

	memcpy(target.host, d->host, sizeof(target.host));
	memcpy(target.number, d->number, sizeof(target.number));
	return target;
}

static bool is_at(const struct probe *probe, const char *number, uint16_t port)
{
	return probe->target.port == port &&
	       strcmp(probe->target.number, number) == 0;
}

void probes_on_accepted(const struct dealer *d)
{
	d->peer->probes.previous = target_of(d);
}

static bool needs_probe(const struct net *n, const struct peer *p,
			uint64_t now_ms)
{
	const struct dealer *d = p ? p->dealer : NULL;

	return d && !d->is_tunnelled && d->link.state != LINK_REFUSED &&
	       (d->link.state != LINK_UP ||
		now_ms > d->link.heard_ms + SILENT_MS) &&
	       book_admits(book_find(&n->book, &p->key));
}

/* --- Events --- */

void net_send_proof(struct net *net, const struct public_key *peer,
		    struct bytes body)
{
	struct probe *probe = net->probes.sending;
	struct writer w;

	if (!probe || probe->is_sent || !public_key_equal(peer, &probe->peer) ||
	    body.size > (size_t)WIRE_EPOCH_PROOF_BYTES_MAX)
		return;
	writer_init(&w, mem_alloc(INTRODUCTION_HEAD_BYTES + body.size),
		    INTRODUCTION_HEAD_BYTES + body.size);
	introduction_write(&w, net, body);
	probe->is_sent =
		zmq_send(probe->zmq, w.data, w.size, ZMQ_DONTWAIT) >= 0;
	free(w.data);
}

static void introduce(struct net *n, struct probe *probe)
{
	n->probes.sending = probe;
	n->callbacks.on_peer_refuses(n->callbacks.context, &probe->peer);
	/* A certificate or a sentry list is useful even without a proof. */
	net_send_proof(n, &probe->peer, (struct bytes){NULL, 0});
	n->probes.sending = NULL;
}

/* The peer closes the connection once it has processed the introduction. */
static void on_delivered(const struct net *n, const struct probe *probe,
			 struct peer *p)
{
	struct dealer *d = p->dealer;
	char place[NET_ADDRESS_BYTES];

	if (d->link.state != LINK_DOWN || (p->bans_us && !dial_wants_all(n)))
		return;
	if (is_at(probe, d->number, d->port) && d->trying_ms > 0 &&
	    d->trying_ms < probe->opened_ms) {
		address_join(place, d->host, d->port);
		peer_error(p,
			   "the peer runs at %s, but does not admit this node",
			   place);
	}
	dealer_retry_at(d, &probe->target);
}

/* Returns false when the probe is over. */
static bool on_event(struct net *n, struct probe *probe, int event)
{
	struct peer *p = peer_find(n, &probe->peer);

	if (!needs_probe(n, p, clock_mono_ms()))
		return false;
	if (event == ZMQ_EVENT_CONNECTED) {
		probe->is_connected = true;
		p->probes.reached++;
		return true;
	}
	if (event == ZMQ_EVENT_HANDSHAKE_SUCCEEDED) {
		introduce(n, probe);
		return true;
	}
	if (probe->is_sent)
		on_delivered(n, probe, p);
	return false;
}

static void on_events(struct sock *s)
{
	struct probe *probe = (struct probe *)s;
	int event, value;

	while (socket_monitor_read(s->zmq, &event, &value)) {
		if (!on_event(s->net, probe, event)) {
			close_probe(s->net, probe);
			return;
		}
	}
}

/* --- Opening --- */

static bool connect_probe(struct net *n, struct probe *probe)
{
	char endpoint[NET_ADDRESS_BYTES];
	void *monitor = socket_monitor(
		n, probe->zmq,
		ZMQ_EVENT_CONNECTED | ZMQ_EVENT_HANDSHAKE_SUCCEEDED |
			ZMQ_EVENT_DISCONNECTED | ZMQ_EVENT_CLOSED);

	if (!monitor)
		return false;
	sock_join(n, &probe->monitor, monitor, NULL, on_events);
	if (descriptor_is_reserved(probe->monitor.io.fd))
		return false;
	snprintf(endpoint, sizeof(endpoint), "tcp://%s:%u",
		 probe->target.number, (unsigned)probe->target.port);
	/* The event of the handshake can precede the pipe of ZMQ_IMMEDIATE. */
	return socket_set(probe->zmq, ZMQ_IMMEDIATE, 0) &&
	       socket_set(probe->zmq, ZMQ_RECONNECT_IVL, NET_REFUSED_MS) &&
	       zmq_connect(probe->zmq, endpoint) == 0;
}

static void open_probe(struct net *n, const struct peer *p,
		       struct probe_target target)
{
	const struct book_entry *e = book_find(&n->book, &p->key);
	struct probe *probe;
	void *zmq;

	if (!target.number[0] ||
	    book_address_index(e, target.host, target.port) < 0)
		return;
	DL_FOREACH (n->probes.open, probe) {
		if (public_key_equal(&probe->peer, &p->key) &&
		    is_at(probe, target.number, target.port))
			return;
	}
	zmq = socket_dealer(
		n->context, n->probes.curve_secret, n->probes.curve_public,
		transport_cert_is_set(&e->cert) ? e->cert_curve : p->curve);
	if (!zmq)
		return;
	probe = mem_alloc(sizeof(*probe));
	probe->zmq = zmq;
	probe->peer = p->key;
	probe->target = target;
	probe->opened_ms = clock_mono_ms();
	DL_APPEND(n->probes.open, probe);
	if (!connect_probe(n, probe))
		close_probe(n, probe);
}

/* The dealer may be busy with another address, or with a name that does not
 * resolve while the peer is offline. */
static struct probe_target previous_target(const struct net *n,
					   const struct peer *p)
{
	const struct address_record *r = &book_find(&n->book, &p->key)->record;
	struct probe_target target = {.port = r->port};

	if (p->probes.previous.number[0] ||
	    !resolve_number(target.number, r->host))
		return p->probes.previous;
	memcpy(target.host, r->host, sizeof(target.host));
	return target;
}

static void tick_peer(struct net *n, struct peer *p, uint64_t now_ms)
{
	struct peer_probes *s = &p->probes;
	const bool is_slow = !dial_wants_all(n) && s->reached >= OBSERVER_BURST;

	if (!needs_probe(n, p, now_ms)) {
		s->next_ms = 0;
		s->reached = 0;
	} else if (s->next_ms == 0) {
		s->next_ms = now_ms; /* The dealer gets one tick. */
	} else if (now_ms >=
		   s->next_ms + (is_slow ? OBSERVER_INTERVAL_MS : 0)) {
		s->next_ms = now_ms + INTERVAL_MS;
		open_probe(n, p, target_of(p->dealer));
		open_probe(n, p, previous_target(n, p));
	}
}

void probes_tick(struct net *n, uint64_t now_ms)
{
	if (!n->callbacks.on_peer_refuses)
		return;
	/* A new connection avoids the back-off of TCP. */
	for (struct probe *probe = n->probes.open, *next; probe; probe = next) {
		next = probe->next;
		if (now_ms >= probe->opened_ms + (probe->is_connected
							  ? NET_CONNECT_MS
							  : INTERVAL_MS))
			close_probe(n, probe);
	}
	for (struct peer *p = n->peers; p; p = p->hh.next)
		tick_peer(n, p, now_ms);
}
