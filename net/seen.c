/* Discovery of this node's public address: peers report the address that they
 * see, and the node tests it by connecting to itself. */
#include "net/internal.h"

#include "base/clock.h"
#include "base/log.h"

#include <stdio.h>
#include <string.h>

#define SEEN_FAILED_MS 300000u
#define SEEN_UNTOLD_MS 30000u
/* A lying peer can make this node connect to a host of its choice, so attempts
 * are limited to a burst of four, then one every 30 s. Each attempt is a single
 * connection to this node's own port number. */
#define SEEN_TRY_COST  30u
#define SEEN_TRIES_MAX 120u

#define SEEN_EVENTS                                                            \
	(ZMQ_EVENT_HANDSHAKE_SUCCEEDED | ZMQ_EVENT_DISCONNECTED |              \
	 ZMQ_EVENT_CLOSED | ZMQ_EVENT_HANDSHAKE_FAILED_NO_DETAIL |             \
	 ZMQ_EVENT_HANDSHAKE_FAILED_PROTOCOL |                                 \
	 ZMQ_EVENT_HANDSHAKE_FAILED_AUTH)

void seen_told(struct net *n, struct peer *p, struct bytes number)
{
	address_number(p->sees_us, number);
	n->seen.look = true;
}

/* The peers that report a given address for this node. */
struct witnesses {
	bool remote; /* not a loopback address */
	unsigned validators, others;
};

static struct witnesses witnesses_of(const struct net *n, const char *number)
{
	struct witnesses w = {.remote = !address_is_loopback(number)};
	const struct peer *p;

	for (p = n->peers; p; p = p->hh.next) {
		if (!p->up || !number[0] || strcmp(p->sees_us, number) != 0)
			continue;
		w.validators += p->validator;
		w.others += !p->validator;
	}
	return w;
}

/* Prefer a non-loopback address, then more validators, then more other
 * peers. */
static bool is_better(struct witnesses a, struct witnesses b)
{
	if (a.validators + a.others == 0 || b.validators + b.others == 0)
		return a.validators + a.others > 0;
	if (a.remote != b.remote)
		return a.remote;
	if (a.validators != b.validators)
		return a.validators > b.validators;
	return a.others > b.others;
}

/* SPEC wire 2.5 */
const char *seen_choose(const struct net *n)
{
	const char *best = n->own.host;
	struct witnesses most = witnesses_of(n, best);
	const struct peer *p;

	for (p = n->peers; p; p = p->hh.next) {
		struct witnesses w;

		if (!p->up || !p->sees_us[0] ||
		    strcmp(p->sees_us, n->seen.failed) == 0 ||
		    strcmp(p->sees_us, best) == 0)
			continue;
		w = witnesses_of(n, p->sees_us);
		if (is_better(w, most)) {
			best = p->sees_us;
			most = w;
		}
	}
	return best;
}

static void on_proved(struct net *n)
{
	struct address_record *own = &n->own;
	char text[NET_ADDRESS_BYTES];

	memset(own->host, 0, sizeof(own->host));
	memcpy(own->host, n->seen.trying, strlen(n->seen.trying));
	own->port = n->seen.port;
	address_join(text, own->host, own->port);
	log_info(NET, "discovered this node's external address: %s", text);
	gossip_renew(n, own->time_ms);
}

/* Warn, at most hourly, that this validator has no reachable address. */
static void ask_for_address(struct net *n, uint64_t now_ms, const char *why)
{
	uint64_t *told_ms = &n->seen.told_ms;

	if (n->own.host[0] || !n->is_validator ||
	    (*told_ms && now_ms < *told_ms + NET_HOUR_MS))
		return;
	*told_ms = now_ms;
	log_warn(NET,
		 "other validators cannot connect to this node: %s; set "
		 "advertise in config.yaml to an address at which it is "
		 "reachable",
		 why);
}

static void on_failed(struct net *n)
{
	struct seen *s = &n->seen;
	char address[NET_ADDRESS_BYTES];
	char why[NET_ADDRESS_BYTES + 64];

	memcpy(s->failed, s->trying, sizeof(s->failed));
	s->failed_ms = clock_mono_ms();
	address_join(address, s->trying, s->port);
	snprintf(why, sizeof(why),
		 "peers report its address as %s, where it is unreachable",
		 address);
	ask_for_address(n, s->failed_ms, why);
}

/* `failure` is NULL if this node completed the handshake. */
static void on_outcome(struct net *n, const char *failure)
{
	if (n->seen.done)
		return;
	n->seen.done = true;
	n->seen.look = true;
	if (!n->seen.learns)
		reach_on_outcome(n, failure);
	else if (failure)
		on_failed(n);
	else
		on_proved(n);
}

static const char *failure_of(int event)
{
	if (event == ZMQ_EVENT_HANDSHAKE_SUCCEEDED)
		return NULL;
	return event == ZMQ_EVENT_CLOSED ? "no connection"
					 : "another node or service responds";
}

static void monitor_receive(struct sock *s)
{
	int event, value;

	while (socket_monitor_read(s->zmq, &event, &value))
		on_outcome(s->net, failure_of(event));
}

/* Test an address by connecting to it. Only a holder of this node's key can
 * complete the handshake. */
static bool dial_self(struct net *n)
{
	struct seen *s = &n->seen;
	char address[NET_ADDRESS_BYTES];
	char endpoint[NET_ADDRESS_BYTES + 8];
	void *monitor;

	s->zmq = socket_dealer(n->context, n->curve_secret, n->curve_public,
			       n->curve_public);
	if (!s->zmq)
		return false;
	zap_know(n->zap, n->curve_public);
	monitor = socket_monitor(n, s->zmq, SEEN_EVENTS);
	if (monitor)
		sock_join(n, &s->monitor, monitor, NULL, monitor_receive);
	address_join(address, s->trying, s->port);
	snprintf(endpoint, sizeof(endpoint), "tcp://%s", address);
	return monitor && zmq_connect(s->zmq, endpoint) == 0;
}

void seen_try(struct net *n, const char *number)
{
	struct seen *s = &n->seen;

	snprintf(s->trying, sizeof(s->trying), "%s", number);
	s->began_ms = clock_mono_ms();
	s->done = false;
	s->look = false;
	if (!dial_self(n))
		on_outcome(n, "cannot create a socket");
}

void seen_look(struct net *n)
{
	struct seen *s = &n->seen;
	uint64_t now = clock_mono_ms();
	const char *best;

	if (!s->learns || !s->look || s->trying[0])
		return;
	best = seen_choose(n);
	if (strcmp(best, n->own.host) == 0) {
		s->look = false;
		return;
	}
	if (bucket_take(&s->tries, now, SEEN_TRY_COST, 1, SEEN_TRIES_MAX))
		seen_try(n, best);
}

void seen_close(struct net *n)
{
	struct seen *s = &n->seen;

	if (s->zmq) {
		zmq_socket_monitor(s->zmq, NULL, 0);
		zap_forget(n->zap, n->curve_public);
	}
	sock_leave(&s->monitor);
	if (s->zmq)
		zmq_close(s->zmq);
	s->zmq = NULL;
	s->trying[0] = '\0';
}

/* A peer that is connected through a tunnel does not see this node's address.
 */
static bool is_untold(const struct net *n)
{
	const struct peer *p;
	bool connected = false;

	if (!n->seen.learns || n->own.host[0])
		return false;
	for (p = n->peers; p; p = p->hh.next) {
		if (p->up && p->sees_us[0])
			return false;
		connected = connected || p->up;
	}
	return connected;
}

void seen_tick(struct net *n, uint64_t now_ms)
{
	struct seen *s = &n->seen;

	if (!is_untold(n))
		s->untold_ms = 0;
	else if (s->untold_ms == 0)
		s->untold_ms = now_ms;
	else if (now_ms > s->untold_ms + SEEN_UNTOLD_MS)
		ask_for_address(n, now_ms,
				"no peer has reported its external address");

	if (s->trying[0] && !s->done &&
	    now_ms > s->began_ms + 2 * NET_CONNECT_MS)
		on_outcome(n, "timeout");
	if (s->trying[0] && s->done)
		seen_close(n);
	if (s->failed[0] && now_ms > s->failed_ms + SEEN_FAILED_MS) {
		s->failed[0] = '\0';
		s->look = true;
	}
	seen_look(n);
}
