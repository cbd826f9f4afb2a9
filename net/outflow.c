/* The send windows of the links. TCP acknowledges the data of a direct link.
 * Inside a tunnel, the response to a PING acknowledges all earlier messages. */
#include "net/outflow.h"

#include "base/clock.h"
#include "net/internal.h"

/* The least that ZMTP and CURVE add to a message. */
#define FRAMING_BYTES 35U

/* The link on which the peer's queues are sent. The peer must be up. */
static struct link *link_of(struct net *n, struct peer *p)
{
	return peer_sock(n, p) == &n->router ? &p->route->link
					     : &p->dealer->link;
}

void outflow_attach(struct link *l, bool is_tunnelled)
{
	struct link_outflow *o = &l->outflow;
	struct meter_acks acks = {0};

	*o = (struct link_outflow){.is_tunnelled = is_tunnelled};
	o->is_measured = is_tunnelled || meter_read_acks(&acks, l);
	send_window_init(&o->window, acks.acked_bytes, clock_mono_ms());
}

static void update(struct link *l)
{
	struct link_outflow *o = &l->outflow;
	const uint64_t now_ms = clock_mono_ms();
	struct meter_acks acks;

	if (!o->is_measured || o->is_tunnelled || now_ms == o->read_ms)
		return;
	o->read_ms = now_ms;
	/* A connection that has closed is soon reported as lost. */
	if (!meter_read_acks(&acks, l))
		return;
	/* Messages that bypass the queues are not counted when they are sent.
	 */
	if (o->window.sent < acks.acked_bytes + acks.unsent_bytes)
		o->window.sent = acks.acked_bytes + acks.unsent_bytes;
	send_window_update(&o->window, acks.acked_bytes, acks.min_trip_ms,
			   now_ms);
}

bool outflow_is_full(struct net *n, struct peer *p)
{
	struct link *l = link_of(n, p);

	if (send_window_is_full(&l->outflow.window))
		update(l);
	return send_window_is_full(&l->outflow.window);
}

void outflow_on_sent(struct net *n, struct peer *p, size_t size)
{
	struct link_outflow *o = &link_of(n, p)->outflow;

	if (o->is_measured)
		o->window.sent += size + FRAMING_BYTES;
}

bool outflow_needs_ping(const struct link *l)
{
	const struct link_outflow *o = &l->outflow;

	return o->is_tunnelled && o->ping_token == 0 &&
	       send_window_used(&o->window) >= o->window.size / 4;
}

void outflow_on_ping(struct link *l, uint64_t token)
{
	struct link_outflow *o = &l->outflow;

	if (!o->is_tunnelled || o->ping_token != 0)
		return;
	o->ping_token = token;
	o->ping_sent = o->window.sent;
}

void outflow_on_pong(struct link *l, uint64_t token, uint64_t trip_us)
{
	struct link_outflow *o = &l->outflow;

	if (o->ping_token == 0 || token < o->ping_token)
		return;
	o->ping_token = 0;
	if (o->min_trip_us == 0 || trip_us < o->min_trip_us)
		o->min_trip_us = trip_us;
	/* Data can wait for one round trip before a PING follows it. */
	send_window_update(&o->window, o->ping_sent, 2 * o->min_trip_us / 1000,
			   clock_mono_ms());
}

struct net_outflow net_outflow(struct net *net, const struct public_key *peer)
{
	struct peer *p = peer_find(net, peer);

	if (!p || !peer_sock(net, p))
		return (struct net_outflow){0};

	struct link *l = link_of(net, p);
	const struct link_outflow *o = &l->outflow;

	if (p->outbox.bytes + send_window_used(&o->window) >=
	    o->window.size / 4)
		update(l);
	return (struct net_outflow){
		p->outbox.bytes + send_window_used(&o->window),
		o->is_measured ? o->window.size : SEND_WINDOW_MAX_BYTES,
		p->latency_us};
}

bool net_is_queued(const struct net *net, const struct public_key *peer,
		   uint8_t kind, struct bytes body)
{
	const struct peer *p = peer_find(net, peer);

	return p && outbox_contains(&p->outbox, kind, body);
}
