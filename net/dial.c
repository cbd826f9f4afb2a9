#include "net/internal.h"

#include "base/clock.h"
#include "base/log.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <utlist.h>

#define MONITORED                                                              \
	(ZMQ_EVENT_CONNECT_DELAYED | ZMQ_EVENT_CONNECTED |                     \
	 ZMQ_EVENT_HANDSHAKE_SUCCEEDED | ZMQ_EVENT_DISCONNECTED |              \
	 ZMQ_EVENT_CLOSED | ZMQ_EVENT_HANDSHAKE_FAILED_NO_DETAIL |             \
	 ZMQ_EVENT_HANDSHAKE_FAILED_PROTOCOL |                                 \
	 ZMQ_EVENT_HANDSHAKE_FAILED_AUTH)

static bool connect_endpoint(struct dealer *d, const char *endpoint)
{
	struct net *n = d->socket.net;
	void *zmq, *monitor;

	zmq = socket_dealer(n->context, n->curve_secret, n->curve_public,
			    certified_select(n, d));
	if (!zmq) {
		peer_error(d->peer, "cannot create a socket: %s",
			   zmq_strerror(errno));
		return false;
	}
	/* A peer that returns may be unable to dial this node. */
	if (!d->is_tunnelled && book_admits(book_find(&n->book, &d->peer->key)))
		socket_set(zmq, ZMQ_RECONNECT_IVL_MAX, 1000);
	sock_join(n, &d->socket, zmq, d, dealer_receive);
	monitor = socket_monitor(n, zmq, MONITORED);
	if (monitor)
		sock_join(n, &d->monitor, monitor, d, dealer_monitor_receive);
	if (!monitor || zmq_connect(zmq, endpoint) != 0) {
		peer_error(d->peer, "cannot connect to %s: %s", endpoint,
			   zmq_strerror(errno));
		return false;
	}
	return true;
}

static bool dealer_connect(struct dealer *d, const char *number)
{
	char endpoint[NET_ADDRESS_BYTES];

	snprintf(d->number, sizeof(d->number), "%s", number);
	snprintf(endpoint, sizeof(endpoint), "tcp://%s:%u", number,
		 (unsigned)d->port);
	return connect_endpoint(d, endpoint);
}

static void close_sockets(struct dealer *d)
{
	if (d->monitor.zmq)
		zmq_socket_monitor(d->socket.zmq, NULL, 0);
	sock_leave(&d->monitor);
	sock_leave(&d->socket);
}

/* Dial the next address of the host name. A new socket has no pending events of
 * the previous address. */
static void dial_next(struct dealer *d, uint64_t now_ms)
{
	close_sockets(d);
	d->trying_ms = 0;
	d->has_failed = false;
	d->dialled_ms = now_ms;
	if (!dealer_connect(
		    d,
		    d->addresses.numbers[d->attempts++ % d->addresses.count]))
		dealer_close(d, d->peer->last_error);
}

/* Each round over the addresses is slower, because libzmq's back-off starts
 * again with each socket. SPEC wire 3.1. */
static bool should_dial_next(const struct dealer *d, uint64_t now_ms)
{
	if (d->addresses.count < 2 || d->link.state != LINK_DOWN ||
	    d->redial_ms)
		return false;
	if (!d->has_failed)
		return now_ms > d->dialled_ms + 2 * NET_CONNECT_MS;
	return now_ms >= d->dialled_ms + UINT64_C(1000) * (d->attempts /
							   d->addresses.count);
}

/* Starting again would never reach the last addresses of a long list. */
static bool is_in_first_round(const struct dealer *d)
{
	return d->addresses.count > 1 &&
	       (d->attempts < d->addresses.count ||
		(d->attempts == d->addresses.count && !d->has_failed));
}

static bool connect_tunnel(struct dealer *d)
{
	struct local_name name;

	d->is_tunnelled = true;
	if (tunnel_listen(d, &name))
		return connect_endpoint(d, name.endpoint);
	peer_error(d->peer, "cannot create a socket: %s", strerror(errno));
	return false;
}

static void dealer_open(struct net *n, struct peer *p, struct book_entry *e)
{
	char number[RESOLVE_NUMBER_BYTES];
	struct dealer *d;

	d = mem_alloc(sizeof(*d));
	d->socket.net = n;
	d->peer = p;
	d->opened_ms = clock_mono_ms();
	e->tried_ms = d->opened_ms;
	p->dealer = d;
	DL_APPEND(n->dealers, d);
	if (sentry_needs_tunnel(n, p)) {
		if (!connect_tunnel(d))
			dealer_close(d, p->last_error);
		return;
	}
	book_address(e, d->host, &d->port);
	if (!resolve_number(number, d->host))
		d->lookup = lookup_start(d->host);
	else if (!dealer_connect(d, number))
		dealer_close(d, p->last_error);
}

static void dealer_tick_lookup(struct dealer *d, uint64_t now_ms)
{
	if (!d->lookup || d->closing)
		return;
	switch (lookup_poll(d->lookup, &d->addresses)) {
	case LOOKUP_PENDING:
		return;
	case LOOKUP_FOUND:
		dial_next(d, now_ms);
		break;
	case LOOKUP_FAILED:
		peer_error(d->peer, "cannot resolve the host name %s", d->host);
		d->redial_ms = clock_mono_ms() + NET_REDIAL_MS;
		break;
	}
	lookup_drop(&d->lookup);
}

void dealer_close(struct dealer *d, const char *why)
{
	struct peer *p = d->peer;

	if (d->closing)
		return;
	d->closing = true;
	d->socket.net->has_closing_dealer = true;
	tunnel_stop_listening(d);
	p->dealer = NULL;
	link_turn(d->socket.net, &d->link, p, LINK_LOST, why);
}

void dealers_reap(struct net *n)
{
	struct dealer *d, *next;

	if (!n->has_closing_dealer)
		return;
	n->has_closing_dealer = false;
	DL_FOREACH_SAFE(n->dealers, d, next)
	{
		if (!d->closing)
			continue;
		close_sockets(d);
		lookup_drop(&d->lookup);
		DL_DELETE(n->dealers, d);
		free(d);
	}
}

void dealer_hurry(struct net *n, struct peer *p)
{
	const struct dealer *d = p->dealer;

	(void)n;
	if (d && d->link.state == LINK_DOWN && !is_in_first_round(d) &&
	    clock_mono_ms() > d->opened_ms + 2000)
		dealer_close(p->dealer, "the peer is online; reconnecting");
}

void dealer_retry_at(struct dealer *d, const struct probe_target *target)
{
	struct book_entry *e = book_find(&d->socket.net->book, &d->peer->key);
	const int index = book_address_index(e, target->host, target->port);

	if (index < 0)
		return;
	e->failures = (uint32_t)index;
	close_sockets(d);
	lookup_drop(&d->lookup);
	memcpy(d->host, target->host, sizeof(d->host));
	d->port = target->port;
	d->addresses.count = 0;
	d->trying_ms = d->redial_ms = 0;
	d->has_failed = false;
	if (!dealer_connect(d, target->number))
		dealer_close(d, d->peer->last_error);
}

/* Whom to dial. */

static bool may_dial(const struct net *n, const struct book_entry *e)
{
	const struct peer *p;

	if (!e || e->is_cert_foreign || e->banned_until_ms > clock_wall_ms() ||
	    public_key_equal(&e->record.key, &n->self))
		return false;
	/* A dialled peer is served like a peer that has dialled. */
	if (n->is_private && !book_admits(e))
		return false;
	p = peer_find(n, &e->record.key);
	if (p && sentry_needs_tunnel(n, p))
		return true;
	/* Any other connection would reveal a hidden node's address. */
	if (net_is_hidden(n) && !(p && p->sentry.is_own))
		return false;
	return book_has_address(e) && !sentry_hides(p);
}

static void want(struct net *n, struct book_entry *e)
{
	struct peer *p = peer_get(n, &e->record.key);

	if (!p)
		return;
	p->wanted = true;
	if (!p->dealer)
		dealer_open(n, p, e);
}

/* One that has been down for long does not take the place of another. */
static bool is_promising(const struct peer *p)
{
	return p->dealer &&
	       (p->dealer->link.state == LINK_UP ||
		clock_mono_ms() < p->dealer->opened_ms + NET_REDIAL_MS);
}

bool dial_wants_all(const struct net *n)
{
	return n->is_validator || n->is_neighbour || n->sentry.protects;
}

static void want_validators(struct net *n)
{
	bool all = dial_wants_all(n);
	uint32_t left = all ? UINT32_MAX : n->limits.validators_max;
	struct peer *p;

	/* First those that are dialled already, then others to fill up. */
	for (int pass = 0; pass < 2; pass++) {
		for (p = n->peers; p && left > 0; p = p->hh.next) {
			struct book_entry *e = book_find(&n->book, &p->key);

			if (!(p->validator || p->is_remembered ||
			      (all && p->neighbour)) ||
			    (p->dealer != NULL) != !pass || p->wanted ||
			    !may_dial(n, e))
				continue;
			want(n, e);
			if (is_promising(p))
				left--;
		}
	}
}

/* An observer needs only some sentries, as it needs only some validators. */
static void want_sentries(struct net *n)
{
	uint32_t left =
		dial_wants_all(n) ? UINT32_MAX : n->limits.validators_max;

	for (struct book_entry *e = n->book.entries; e && left > 0;
	     e = e->hh.next) {
		const struct peer *p;

		if (e->listings == 0 || !may_dial(n, e))
			continue;
		want(n, e);
		p = peer_find(n, &e->record.key);
		if (p && is_promising(p))
			left--;
	}
}

static void want_port_checks(struct net *n, uint64_t now_ms)
{
	for (const struct peer *p = n->peers; p; p = p->hh.next) {
		struct book_entry *e = book_find(&n->book, &p->key);

		if (now_ms < p->port_check.until_ms && may_dial(n, e))
			want(n, e);
	}
}

static uint64_t backoff_ms(const struct book_entry *e)
{
	uint32_t doublings = e->failures < 6 ? e->failures : 6;

	return e->failures ? UINT64_C(30000) << doublings : 0;
}

static bool is_candidate(const struct net *n, const struct book_entry *e,
			 uint64_t now_ms)
{
	const struct peer *p = peer_find(n, &e->record.key);

	return may_dial(n, e) && !e->pinned && !e->configured_host[0] &&
	       (!p || (!p->dealer && !p->route)) &&
	       now_ms >= e->tried_ms + backoff_ms(e);
}

/* One more of those that are neither validators nor configured. */
static void want_another(struct net *n, uint64_t now_ms)
{
	struct book_entry *chosen = NULL;
	struct book_entry *e;
	uint32_t seen = 0;

	for (e = n->book.entries; e; e = e->hh.next) {
		uint32_t dice;

		if (!is_candidate(n, e, now_ms))
			continue;
		random_bytes(&dice, sizeof(dice));
		if (dice % ++seen == 0)
			chosen = e;
	}
	if (chosen)
		want(n, chosen);
}

static void want_others(struct net *n, uint64_t now_ms)
{
	uint32_t count = 0;
	struct dealer *d;

	DL_FOREACH (n->dealers, d) {
		const struct book_entry *e = book_find(&n->book, &d->peer->key);

		if (d->closing || d->peer->wanted || !may_dial(n, e))
			continue;
		if (d->link.state != LINK_UP &&
		    !(d->link.state == LINK_DOWN && is_in_first_round(d)) &&
		    now_ms > d->opened_ms + NET_REDIAL_MS)
			continue;
		d->peer->wanted = count++ < n->limits.outbound_max;
	}
	if (count < n->limits.outbound_max)
		want_another(n, now_ms);
}

static bool dials(const struct dealer *d, const char *host, uint16_t port)
{
	return port == d->port && strcmp(host, d->host) == 0;
}

/* In vain for long: the other address, or the name again. A number that is
 * all we have is left to libzmq, which tries again by itself. */
static bool should_redial(struct net *n, const struct dealer *d,
			  uint64_t now_ms)
{
	struct book_entry *e = book_find(&n->book, &d->peer->key);
	char number[RESOLVE_NUMBER_BYTES];
	char host[ADDRESS_HOST_BYTES];
	uint16_t port;

	if (d->is_tunnelled != sentry_needs_tunnel(n, d->peer))
		return d->link.state != LINK_UP;
	if (d->redial_ms)
		return now_ms >= d->redial_ms;
	if (d->is_tunnelled)
		return false;
	/* A hung process or a rival at an outdated address completes the
	 * handshake, so the dealer would stay there. */
	if (d->link.state == LINK_GREETING)
		return e && book_address(e, host, &port) &&
		       !dials(d, host, port);
	if (d->link.state != LINK_DOWN || d->lookup || !e ||
	    is_in_first_round(d) || now_ms < d->opened_ms + NET_REDIAL_MS)
		return false;
	e->failures++;
	if (!book_address(e, host, &port))
		return true;
	return !dials(d, host, port) || !resolve_number(number, host);
}

void dial_tick(struct net *n, uint64_t now_ms)
{
	struct dealer *d;
	struct book_entry *e;
	struct peer *p;

	DL_FOREACH (n->dealers, d) {
		dealer_tick_lookup(d, now_ms);
		if (!d->closing && should_redial(n, d, now_ms))
			dealer_close(d, "reconnecting");
		if (!d->closing && should_dial_next(d, now_ms))
			dial_next(d, now_ms);
	}
	for (p = n->peers; p; p = p->hh.next)
		p->wanted = false;
	for (e = n->book.entries; e; e = e->hh.next) {
		if (e->configured_host[0] && may_dial(n, e))
			want(n, e);
	}
	want_validators(n);
	want_sentries(n);
	want_port_checks(n, now_ms);
	want_others(n, now_ms);
	DL_FOREACH (n->dealers, d) {
		if (!d->closing && !d->peer->wanted)
			dealer_close(d, "connection no longer needed");
	}
}

/* Who tells whom about whom. */

void gossip_later(struct net *n, const struct public_key *key)
{
	if (n->gossip_count < NET_GOSSIP_MAX)
		n->gossip[n->gossip_count++] = *key;
}

/* A loopback address is meaningful only on the machine that it comes from.
 * SPEC wire 3.2 */
static bool may_share(const char *host, const struct peer *p)
{
	return !address_is_loopback(host) ||
	       (p && address_is_loopback(p->number));
}

void gossip_learn(struct net *n, const struct wire_address *w,
		  const struct public_key *source)
{
	const struct peer *known = peer_find(n, &w->key);
	struct address_record record;

	if (w->host.size == 0 || (known && peer_is_paired(known)))
		return;
	if (!n->admit_strangers && !(known && known->is_admitted) &&
	    !book_find(&n->book, &w->key))
		return;
	if (address_from_wire(&record, w) != ERR_OK) {
		n->counters.addresses_refused++;
		return;
	}
	if (!may_share(record.host, peer_find(n, source)))
		return;
	switch (book_learn(&n->book, &record, source, clock_wall_ms())) {
	case BOOK_NEWER:
		n->counters.addresses_learnt++;
		gossip_later(n, &record.key);
		break;
	case BOOK_NOTHING:
		break;
	case BOOK_REFUSED:
		n->counters.addresses_refused++;
		break;
	}
}

void gossip_on_addresses(struct net *n, struct peer *p, struct bytes body)
{
	struct wire_addresses m;

	if (wire_decode_addresses(&m, &n->arena, body, NULL) != ERR_OK) {
		n->counters.malformed++;
		peer_penalise(n, p, 20, "sent a malformed address list");
		return;
	}
	for (size_t i = 0; i < m.count; i++) {
		if (!bucket_take(&p->addresses, clock_mono_ms(), 1, 4, 128))
			return;
		gossip_learn(n, &m.addresses[i], &p->key);
	}
}

struct selection {
	const struct address_record *list[WIRE_ADDRESSES_MAX];
	size_t count;
};

static void select_entry(struct selection *s, const struct book_entry *e)
{
	if (s->count < WIRE_ADDRESSES_MAX && e && e->record.host[0] &&
	    e->banned_until_ms == 0)
		s->list[s->count++] = &e->record;
}

static void send_to(struct net *n, const struct selection *s, struct peer *p)
{
	struct wire_address list[WIRE_ADDRESSES_MAX];
	struct wire_addresses m = {list, 0};
	struct arena arena;

	for (size_t i = 0; i < s->count; i++) {
		if (may_share(s->list[i]->host, p) &&
		    !sentry_hides(peer_find(n, &s->list[i]->key)))
			address_to_wire(&list[m.count++], s->list[i]);
	}
	if (m.count == 0)
		return;
	arena_init(&arena, LIMIT_DECODE_BYTES);
	peer_post(n, p, WIRE_ADDRESSES, wire_encode_addresses(&arena, &m));
	arena_fini(&arena);
}

static void send_selection(struct net *n, const struct selection *s,
			   struct peer *only)
{
	struct peer *p;

	if (s->count == 0 || n->guest)
		return;
	for (p = n->peers; p; p = p->hh.next) {
		if (p->up && (!only || p == only))
			send_to(n, s, p);
	}
}

static bool is_needed_by_all(const struct book_entry *e)
{
	return e->pinned || e->is_remembered || e->listings > 0;
}

/* Validators first: they are what a newcomer needs most. */
void gossip_send_sample(struct net *n, struct peer *p)
{
	struct selection s = {.count = 0};
	const struct book_entry *e;
	uint32_t skip = 0;

	for (e = n->book.entries; e; e = e->hh.next) {
		if (is_needed_by_all(e))
			select_entry(&s, e);
	}
	if (book_count(&n->book) > WIRE_ADDRESSES_MAX) {
		random_bytes(&skip, sizeof(skip));
		skip %= book_count(&n->book) - WIRE_ADDRESSES_MAX;
	}
	for (e = n->book.entries; e; e = e->hh.next) {
		if (skip > 0)
			skip--;
		else if (!is_needed_by_all(e))
			select_entry(&s, e);
	}
	send_selection(n, &s, p);
}

void gossip_tick(struct net *n)
{
	struct selection s = {.count = 0};

	while (n->gossip_count > 0 && s.count < WIRE_ADDRESSES_MAX)
		select_entry(
			&s, book_find(&n->book, &n->gossip[--n->gossip_count]));
	send_selection(n, &s, NULL);
}

void gossip_renew(struct net *n, uint64_t after_ms)
{
	const struct selection s = {{&n->own}, 1};
	const uint64_t now = clock_wall_ms();

	n->own.time_ms = now > after_ms ? now : after_ms + 1;
	address_sign(&n->own, &n->genesis, n->key);
	send_selection(n, &s, NULL);
}
