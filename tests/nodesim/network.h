/* The connections between hosts. net_api.c implements net/net.h with them.
 *
 * A connection keeps the order within each message class, and loses messages
 * only when it ends. Hosts reconnect automatically unless they are blocked. */
#ifndef BCAI_NODESIM_NETWORK_H
#define BCAI_NODESIM_NETWORK_H

#include "net/net.h"
#include "tests/nodesim/host.h"
#include "tests/nodesim/loop.h"

struct network {
	uint64_t delay;
	/* Optional, for directed tests: true drops the message. */
	bool (*drops)(const struct host *from, const struct host *to,
		      uint8_t kind);
};
extern struct network network;

/* The task that connects hosts and sends their pings. */
void *network_run(void *unused);
void network_disconnect(const struct host *a, const struct host *b);
void network_block(const struct host *a, const struct host *b);
void network_isolate(const struct host *h);
/* Delay the messages in one direction until the time `until`. */
void network_stall(const struct host *from, const struct host *to,
		   uint64_t until);
void network_heal(void);
/* End the host's connections. Peers notice a silent end only by a timeout. */
void network_unplug(const struct host *h, bool is_silent);

/* --- For net_api.c --- */

/* A node's knowledge of one key. */
struct peer {
	unsigned connections; /* a bit for each host that has the key */
	bool is_validator;
	uint64_t height, first;
	bool has_clock;
	struct net_clock clock;
};

struct net {
	struct host *host;
	struct ev_loop *loop;
	struct net_callbacks callbacks;
	ev_async readable;
	struct packet *inbox; /* in order of arrival */
	uint64_t height, first;
	bool wants_clocks;
	struct peer peers[NODES];
};

void network_plug(struct net *net);
/* Send to every connected host that has the identity's key. */
void network_send(const struct net *net, unsigned identity,
		  enum net_class class_, uint8_t kind, struct bytes body);

#endif
