#include "tests/nodesim/network.h"

#include "base/log.h"
#include "tests/nodesim/admission.h"
#include "tests/nodesim/bandwidth.h"
#include "tests/nodesim/task.h"

#include <sodium.h>
#include <stdlib.h>
#include <string.h>

#define PING_INTERVAL	 (5 * SECOND)
#define SILENCE_TIMEOUT	 (15 * SECOND)
#define DRAIN_MAX	 64u
#define TICK		 (100 * MS)
#define SAVE_INTERVAL	 (2 * SECOND)
#define REFUSED_INTERVAL (2 * SECOND)
#define BACKOFF_MAX	 (NET_REDIAL_MAX_MS * MS - TICK)
/* Packet kinds beside those of enum wire_kind. */
#define CLOSE	       0
#define REFUSAL	       254
#define STRANGER_PROOF 255

struct packet {
	struct packet *next;
	uint64_t arrival;
	const struct host *from;
	uint8_t kind;
	size_t size;
	uint8_t body[];
};

/* The body of HELLO and PING. */
struct ping {
	uint64_t height, first;
	int64_t clock_ms;
};

/* One direction of a connection. */
static struct link {
	bool is_open, is_blocked;
	uint64_t ping_due;
	uint64_t timeout; /* when the receiver notices a silent end; 0: none */
	uint64_t last_arrival[NET_CLASSES];
} links[HOSTS][HOSTS];

static struct net *nets[HOSTS];
static unsigned closed_ports; /* a bit for each host */
struct network network;

static struct link *link_of(const struct host *from, const struct host *to)
{
	return &links[from - hosts][to - hosts];
}

struct net *network_of(const struct host *h)
{
	return nets[h - hosts];
}

bool network_is_connected(const struct host *a, const struct host *b)
{
	return link_of(a, b)->is_open;
}

bool network_can_dial(const struct host *from, const struct host *to)
{
	return !link_of(from, to)->is_blocked && !(closed_ports & host_bit(to));
}

void network_stall(const struct host *from, const struct host *to,
		   uint64_t until)
{
	uint64_t *last = link_of(from, to)->last_arrival;

	for (unsigned i = 0; i < NET_CLASSES; i++)
		until = last[i] > until ? last[i] : until;
	for (unsigned i = 0; i < NET_CLASSES; i++)
		last[i] = until;
}

static void trace(const struct packet *p)
{
	const uint64_t key[2] = {sim.trace, p->arrival};

	crypto_shorthash((uint8_t *)&sim.trace, p->body, p->size,
			 (const uint8_t *)key);
}

void network_post(const struct host *from, const struct host *to,
		  enum net_class class_, uint8_t kind, struct bytes body)
{
	struct net *net = nets[to - hosts];
	uint64_t *last = &link_of(from, to)->last_arrival[class_];
	const uint64_t arrival = sim.now + sim_delay(network.delay);
	struct packet *p, **place;

	if (!net)
		return;
	if (kind == WIRE_HELLO || kind == CLOSE)
		network_stall(from, to, arrival);
	*last = arrival > *last ? arrival : *last;
	place = &net->inbox;
	while (*place && (*place)->arrival <= *last)
		place = &(*place)->next;
	p = mem_take(sizeof(*p) + body.size);
	*p = (struct packet){*place, *last, from, kind, body.size};
	if (body.size > 0)
		memcpy(p->body, body.data, body.size);
	*place = p;
	trace(p);
	loop_signal_at(net->loop, &net->readable, p->arrival);
}

/* Twins ignore the messages from which correct processes learn that they share
 * a key. Returns false to drop the message. */
static bool blind_twin(uint8_t kind, struct bytes *body)
{
	if (kind == WIRE_RECORDS) /* Keep only the prefix with the epoch. */
		body->size = body->size >= 4 && body->data[0] == 0 ? 4 : 0;
	return kind != WIRE_ALIVE && kind != WIRE_EVIDENCE;
}

void network_send(const struct net *net, unsigned identity,
		  enum net_class class_, uint8_t kind, struct bytes body)
{
	EACH_HOST (to) {
		if (to->identity != identity ||
		    !link_of(net->host, to)->is_open ||
		    (to->is_byzantine && !blind_twin(kind, &body)) ||
		    (network.drops && network.drops(net->host, to, kind)))
			continue;
		if (!bandwidth_take(net->host, to, class_, kind, body))
			network_post(net->host, to, class_, kind, body);
	}
}

void network_send_proof(const struct host *from, const struct host *to,
			struct bytes body)
{
	if (network_can_dial(from, to))
		network_post(from, to, NET_CONTROL, STRANGER_PROOF, body);
}

static void receive_unconnected(const struct net *net, const struct packet *p)
{
	const struct net_callbacks *c = &net->callbacks;

	if (log_enabled(LOG_NET, LOG_DEBUG))
		sim_log("receives %s from %s",
			p->kind == REFUSAL ? "a refusal" : "a stranger's proof",
			p->from->name);
	if (p->kind == REFUSAL && c->on_peer_refuses)
		c->on_peer_refuses(c->context, host_key(p->from));
	if (p->kind == STRANGER_PROOF && c->on_proof)
		c->on_proof(c->context, (struct bytes){p->body, p->size});
}

static void receive_ping(struct peer *peer, const struct packet *p)
{
	const int64_t error_ms = (int64_t)(network.delay / MS) + 1;
	struct ping ping;

	memcpy(&ping, p->body, sizeof(ping));
	peer->height = ping.height;
	peer->first = ping.first;
	peer->has_clock = true;
	peer->clock = (struct net_clock){ping.clock_ms - error_ms,
					 ping.clock_ms + error_ms};
}

static void receive(struct net *net, const struct packet *p)
{
	const struct net_callbacks *c = &net->callbacks;
	struct peer *peer = &net->peers[p->from->identity];
	const unsigned bit = 1u << (p->from - hosts);
	void (*notify)(void *, const struct public_key *) = NULL;

	if (log_enabled(LOG_NET, LOG_DEBUG))
		sim_log("receives %s from %s",
			p->kind == CLOSE ? "close" : wire_kind_name(p->kind),
			p->from->name);
	if (p->kind == WIRE_HELLO) {
		notify = peer->connections ? c->on_peer_again : c->on_peer_up;
		peer->connections |= bit;
		receive_ping(peer, p);
	} else if (!(peer->connections & bit)) {
		return;
	} else if (p->kind == CLOSE) {
		peer->connections &= ~bit;
		notify = peer->connections ? NULL : c->on_peer_down;
	} else if (p->kind == WIRE_PING) {
		receive_ping(peer, p);
	} else {
		c->on_message(c->context, host_key(p->from), p->kind,
			      (struct bytes){p->body, p->size});
	}
	if (notify)
		notify(c->context, host_key(p->from));
}

static void on_readable(struct ev_loop *loop, ev_async *w, int events)
{
	struct net *net = w->data;

	for (unsigned i = 0;
	     i < DRAIN_MAX && net->inbox && net->inbox->arrival <= sim.now;
	     i++) {
		struct packet *p = net->inbox;

		net->inbox = p->next;
		if (p->kind == REFUSAL || p->kind == STRANGER_PROOF)
			receive_unconnected(net, p);
		else
			receive(net, p);
		free(p);
	}
	if (net->inbox)
		loop_signal_at(loop, w, net->inbox->arrival);
}

void network_plug(struct net *net)
{
	nets[net->host - hosts] = net;
	ev_async_init(&net->readable, on_readable);
	net->readable.data = net;
	ev_async_start(net->loop, &net->readable);
}

/* The receiver gets only a prefix of the messages that are on their way. */
static void close_link(const struct host *from, const struct host *to,
		       bool is_silent)
{
	struct link *link = link_of(from, to);
	struct net *net = nets[to - hosts];
	bool is_lost = false;

	if (!link->is_open)
		return;
	link->is_open = false;
	bandwidth_close(from, to);
	for (struct packet **place = &net->inbox, *p; (p = *place);) {
		const bool is_affected = p->from == from && p->kind != CLOSE;

		is_lost = is_lost || (is_affected && sim_one_in(2));
		if (is_affected && is_lost) {
			*place = p->next;
			free(p);
		} else {
			place = &p->next;
		}
	}
	if (is_silent)
		link->timeout = sim.now + SILENCE_TIMEOUT;
	else
		network_post(from, to, NET_CONTROL, CLOSE, (struct bytes){0});
}

static void disconnect(const struct host *a, const struct host *b,
		       bool is_silent)
{
	close_link(a, b, is_silent);
	close_link(b, a, is_silent);
}

void network_disconnect(const struct host *a, const struct host *b)
{
	disconnect(a, b, false);
}

void network_block(const struct host *a, const struct host *b)
{
	link_of(a, b)->is_blocked = link_of(b, a)->is_blocked = true;
	disconnect(a, b, !sim.is_steady && sim_one_in(2));
}

void network_isolate(const struct host *h)
{
	sim_log("isolate %s", h->name);
	EACH_HOST (other)
		network_block(h, other);
}

void network_close_port(const struct host *h)
{
	sim_log("close the port of %s", h->name);
	closed_ports |= host_bit(h);
	EACH_HOST (other) {
		if (network_is_connected(h, other) &&
		    !(network_can_dial(h, other) &&
		      admission_dials(network_of(h), other)))
			disconnect(h, other, !sim.is_steady && sim_one_in(2));
	}
}

void network_open_port(const struct host *h)
{
	closed_ports &= ~host_bit(h);
}

void network_heal(void)
{
	closed_ports = 0;
	EACH_HOST (a) {
		EACH_HOST (b)
			link_of(a, b)->is_blocked = false;
	}
}

void network_unplug(const struct host *h, bool is_silent)
{
	EACH_HOST (other)
		disconnect(h, other, is_silent);
	nets[h - hosts] = NULL;
}

static void send_ping(const struct host *from, const struct host *to)
{
	struct link *link = link_of(from, to);
	const struct net *net = nets[from - hosts];
	const struct ping ping = {
		net->height, net->first,
		(int64_t)(host_wall_ms(from) - host_uptime(to) / MS)};

	network_post(from, to, NET_CONTROL,
		     link->is_open ? WIRE_PING : WIRE_HELLO,
		     (struct bytes){(const uint8_t *)&ping, sizeof(ping)});
	link->is_open = true;
	link->timeout = 0;
	link->ping_due = sim.now + PING_INTERVAL;
}

static bool responds(const struct host *h)
{
	return nets[h - hosts] && h->frozen_until <= sim.now;
}

/* Directed tests expect a prompt connection after an outage. */
static void back_off(struct dial *d)
{
	d->backoff = 2 * d->backoff + TICK;
	if (d->backoff > BACKOFF_MAX)
		d->backoff = BACKOFF_MAX;
	if (!sim.is_steady)
		d->due = sim.now + d->backoff;
}

static void dial(struct net *net, const struct host *to)
{
	const struct host *from = net->host;
	struct dial *d = &net->dials[to - hosts];
	struct net *peer = network_of(to);

	if (sim.now < d->due || !admission_dials(net, to) ||
	    (d->backoff == 0 && !sim_one_in(3)))
		return;
	if (!network_can_dial(from, to) || !responds(to) || peer->is_guest) {
		back_off(d);
	} else if (!admission_accepts(peer, from)) {
		network_post(to, from, NET_CONTROL, REFUSAL, (struct bytes){0});
		d->due = sim.now + REFUSED_INTERVAL;
	} else {
		*d = peer->dials[from - hosts] = (struct dial){0};
		send_ping(from, to);
		send_ping(to, from);
		admission_greet(peer, net);
		admission_greet(net, peer);
	}
}

static void maintain(struct net *net, const struct host *from)
{
	const struct host *to = net->host;
	struct link *link = link_of(from, to);

	if (link->timeout > 0 && sim.now >= link->timeout) {
		link->timeout = 0;
		network_post(from, to, NET_CONTROL, CLOSE, (struct bytes){0});
	}
	if (link->is_open && sim.now > link->ping_due + SILENCE_TIMEOUT)
		network_disconnect(from, to);
	if (!link->is_open)
		dial(net, from);
	else if (!admission_keeps(net, from))
		network_disconnect(from, to);
	else if (responds(from) &&
		 (sim.now >= link->ping_due || net->wants_clocks))
		send_ping(from, to);
}

static void tick(struct net *net)
{
	EACH_HOST (from) {
		maintain(net, from);
		/* The request for sentry lists also returns addresses. */
		if (net->wants_addresses &&
		    network_is_connected(from, net->host))
			admission_greet(net, network_of(from));
	}
	net->wants_clocks = net->wants_addresses = false;
	if (net->book.changed &&
	    (net->book.is_urgent || sim.now >= net->save_due)) {
		net->save_due = sim.now + SAVE_INTERVAL;
		admission_save(net);
	}
}

void *network_run(void *unused)
{
	for (;;) {
		bool is_active = false;

		EACH_HOST (to) {
			if (!responds(to))
				continue;
			tick(network_of(to));
			is_active = true;
		}
		task_sleep(is_active ? TICK : SECOND);
	}
	return NULL;
}
