/* The interface of net/net.h on the simulated network. */
#include "base/clock.h"
#include "net/genesis.h"
#include "net/incoming.h"
#include "net/inflow.h"
#include "net/link_check.h"
#include "net/peer_check.h"
#include "tests/nodesim/admission.h"
#include "tests/nodesim/oracle.h"

#include <stdio.h>
#include <stdlib.h>

#define ADDRESS "simulated:1"

enum err net_new(struct net **out, const struct net_config *config,
		 struct err_text *why)
{
	struct net *net = mem_alloc(sizeof(*net));

	*net = (struct net){.host = sim.host,
			    .loop = config->loop,
			    .callbacks = config->callbacks};
	admission_open(net, config);
	network_plug(net);
	*out = net;
	return ERR_OK;
}

void net_free(struct net **net)
{
	if (!*net)
		return;
	network_unplug((*net)->host, false);
	ev_async_stop((*net)->loop, &(*net)->readable);
	admission_save(*net);
	book_fini(&(*net)->book);
	free(*net);
	*net = NULL;
}

void net_set_height(struct net *net, uint64_t height)
{
	net->height = height;
}

void net_set_first(struct net *net, uint64_t height)
{
	net->first = height;
}

/* --- Sending --- */

enum err net_send(struct net *net, const struct public_key *peer,
		  enum net_class class_, uint8_t kind, const void *data,
		  size_t size)
{
	const struct bytes body = {data, size};

	if (size > LIMIT_MESSAGE_BYTES)
		return ERR_TOO_LARGE;
	if (!net_peer_is_up(net, peer))
		return ERR_PEER_DOWN;
	oracle_on_message(kind, body);
	network_send(net, host_with_key(peer)->identity, class_, kind, body);
	return ERR_OK;
}

size_t net_send_links(struct net *net, const struct public_key *peer,
		      uint8_t kind, struct bytes body)
{
	return net_send(net, peer, wire_kind_class(kind), kind, body.data,
			body.size) == ERR_OK;
}

void net_send_proof(struct net *net, const struct public_key *peer,
		    struct bytes body)
{
	REQUIRE(body.size <= WIRE_EPOCH_PROOF_BYTES_MAX,
		"blame: %s sent an oversized epoch proof", net->host->name);
	network_send_proof(net->host, host_with_key(peer), body);
}

static size_t broadcast(struct net *net, bool to_validators,
			enum net_class class_, uint8_t kind, struct bytes body)
{
	size_t count = 0;

	oracle_on_message(kind, body);
	for (unsigned i = 0; i < NODES; i++) {
		if (net->peers[i].connections &&
		    net->peers[i].is_validator == to_validators) {
			network_send(net, i, class_, kind, body);
			count++;
		}
	}
	return count;
}

size_t net_broadcast_validators(struct net *net, enum net_class class_,
				uint8_t kind, const void *data, size_t size)
{
	return broadcast(net, true, class_, kind, (struct bytes){data, size});
}

size_t net_broadcast_observers(struct net *net, enum net_class class_,
			       uint8_t kind, const void *data, size_t size)
{
	return broadcast(net, false, class_, kind, (struct bytes){data, size});
}

size_t net_broadcast_peers(struct net *net, enum net_class class_, uint8_t kind,
			   const void *data, size_t size)
{
	const size_t count =
		net_broadcast_validators(net, class_, kind, data, size);

	return count + net_broadcast_observers(net, class_, kind, data, size);
}

/* --- Peers --- */

static const struct peer *find(const struct net *net,
			       const struct public_key *peer)
{
	static const struct peer ABSENT;
	const struct host *h = host_with_key(peer);

	return h && net->peers[h->identity].connections
		       ? &net->peers[h->identity]
		       : &ABSENT;
}

bool net_peer_is_up(const struct net *net, const struct public_key *peer)
{
	return find(net, peer)->connections != 0;
}

bool net_find_path_problem(const struct net *net, struct net_path_problem *out)
{
	return false;
}

enum net_port net_check_port(struct net *net, const struct public_key *peer)
{
	if (!net_peer_is_up(net, peer))
		return NET_PORT_UNKNOWN;
	return network_can_dial(net->host, host_with_key(peer))
		       ? NET_PORT_OPEN
		       : NET_PORT_CLOSED;
}

uint64_t net_peer_height(const struct net *net, const struct public_key *peer)
{
	return find(net, peer)->height;
}

uint64_t net_peer_first(const struct net *net, const struct public_key *peer)
{
	return find(net, peer)->first;
}

bool net_peer_clock(const struct net *net, const struct public_key *peer,
		    struct net_clock *out)
{
	const struct peer *p = find(net, peer);

	if (p->has_clock)
		*out = p->clock;
	return p->has_clock;
}

void net_forget_clocks(struct net *net)
{
	for (unsigned i = 0; i < NODES; i++)
		net->peers[i].has_clock = false;
	net->wants_clocks = true;
}

static struct net_peer_info describe(const struct net *net,
				     const struct host *h)
{
	const struct book_entry *e = book_find(&net->book, host_key(h));
	const struct peer *p = &net->peers[h->identity];
	struct net_peer_info info = {
		.key = *host_key(h),
		.validator = p->is_validator,
		.is_added = e && e->is_added,
		.outbound = p->connections != 0,
		.height = p->height,
		.first = p->first,
	};

	if (e && book_has_address(e))
		address_join(info.address, h->name, HOST_PORT);
	if (p->connections) {
		info.state = NET_PEER_UP;
		info.latency_us = (uint32_t)(2 * network.delay);
	} else if (admission_dials(net, h)) {
		info.state = NET_PEER_CONNECTING;
	}
	return info;
}

size_t net_peers(const struct net *net, struct net_peer_info *out,
		 size_t capacity)
{
	size_t count = 0;

	EACH_NODE (h) {
		if (net->peers[h->identity].connections && count++ < capacity)
			out[count - 1] = describe(net, h);
	}
	EACH_NODE (h) {
		if (!net->peers[h->identity].connections &&
		    book_find(&net->book, host_key(h)) && count++ < capacity)
			out[count - 1] = describe(net, h);
	}
	return count;
}

size_t net_missed_peers(const struct net *net, struct net_peer_info *out,
			size_t capacity)
{
	size_t count = 0;

	EACH_NODE (h) {
		const struct book_entry *e = book_find(&net->book, host_key(h));
		const struct peer *p = &net->peers[h->identity];

		if (e && !p->connections &&
		    (p->is_validator || e->configured_host[0]) &&
		    count++ < capacity)
			out[count - 1] = describe(net, h);
	}
	return count;
}

void net_counters(const struct net *net, struct net_counters *out)
{
	*out = (struct net_counters){0};
	for (unsigned i = 0; i < NODES; i++) {
		if (net->peers[i].connections) {
			out->peers_outbound = ++out->peers_up;
			out->validators_up += net->peers[i].is_validator;
		}
	}
}

void net_peer_penalise(struct net *net, const struct public_key *peer,
		       uint32_t points, const char *why)
{
	const struct host *h = host_with_key(peer);

	REQUIRE(h->is_byzantine || net->host->is_byzantine || h->is_forking ||
			net->host->is_forking,
		"blame: %s penalised %s: %s", net->host->name, h->name, why);
}

/* --- Not simulated: self-dialling, sentries, bans and queue limits --- */

const char *net_listen_address(const struct net *net)
{
	return ADDRESS;
}

const struct net_duplicate *net_duplicate(const struct net *net)
{
	static const struct net_duplicate NONE;

	return &NONE;
}

bool net_is_hidden(const struct net *net)
{
	return false;
}

bool net_protects(const struct net *net, const struct public_key *peer)
{
	return false;
}

bool net_misses_protected(const struct net *net)
{
	return false;
}

bool net_is_undiallable(const struct net *net, struct err_text *why)
{
	return false;
}

bool net_needs_address(const struct net *net)
{
	return false;
}

bool net_peer_bans_us(const struct net *net, const struct public_key *peer)
{
	return false;
}

size_t net_sentries(const struct net *net,
		    struct net_sentry_info out[NET_SENTRIES_MAX])
{
	return 0;
}

size_t net_queued_bytes(const struct net *net, const struct public_key *peer,
			enum net_class class_)
{
	return 0;
}

size_t net_bans(const struct net *net, const char *preferred,
		struct net_ban *out)
{
	return 0;
}

enum err net_peer_remove(struct net *net, const struct public_key *peer)
{
	return ERR_PEER_UNKNOWN;
}

enum err net_peer_ban(struct net *net, const struct public_key *peer,
		      uint64_t seconds)
{
	return ERR_PEER_UNKNOWN;
}

enum err net_peer_unban(struct net *net, const struct public_key *peer)
{
	return ERR_PEER_UNKNOWN;
}

enum err net_peer_check_add(struct net *net, const char *address,
			    struct err_text *why)
{
	return ERR_PEER_UNKNOWN;
}

enum err net_peer_check_remove(struct net *net, const struct public_key *peer)
{
	return ERR_PEER_UNKNOWN;
}

enum err net_peer_check_ban(struct net *net, const struct public_key *peer)
{
	return ERR_PEER_UNKNOWN;
}

enum err net_peer_check_unban(struct net *net, const struct public_key *peer)
{
	return ERR_PEER_UNKNOWN;
}

enum err net_fetch_genesis_first(struct net_genesis_outcome *out,
				 const struct net_genesis_order *order,
				 struct err_text *why)
{
	*out = (struct net_genesis_outcome){0};
	return ERR_PEER_UNKNOWN;
}

size_t net_refused_peers(const struct net *net,
			 struct net_peer_info out[NET_REFUSED_MAX])
{
	return 0;
}

/* The replacement of accept4() calls this, and the original would link the real
 * transport. */
bool incoming_refuses(int listener, int fd)
{
	sim_fail("set-up: listening sockets are not simulated");
}
