/* The connections between hosts. net_api.c implements net/net.h with them.
 *
 * A connection keeps the order within each message class, and loses messages
 * only when it ends. Two hosts connect if they are not blocked, one dials, and
 * the other admits it; see admission.h. */
#ifndef BCAI_NODESIM_NETWORK_H
#define BCAI_NODESIM_NETWORK_H

#include "base/files.h"
#include "net/book.h"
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
bool network_is_connected(const struct host *a, const struct host *b);
void network_disconnect(const struct host *a, const struct host *b);
void network_block(const struct host *a, const struct host *b);
void network_isolate(const struct host *h);
/* Delay the messages in one direction until the time `until`. */
void network_stall(const struct host *from, const struct host *to,
		   uint64_t until);
/* Nobody can dial a host with a closed port, as behind a firewall or NAT. The
 * host still dials out. Connections that it could not have made end. */
void network_close_port(const struct host *h);
void network_open_port(const struct host *h);
bool network_can_dial(const struct host *from, const struct host *to);
/* End all blocks, and open all ports. */
void network_heal(void);
/* End the host's connections. Peers notice a silent end only by a timeout. */
void network_unplug(const struct host *h, bool is_silent);

/* --- For net_api.c, admission.c and bandwidth.c --- */

/* A node's knowledge of one key. */
struct peer {
	unsigned connections; /* a bit for each host that has the key */
	bool is_validator, is_neighbour;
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
	bool wants_addresses; /* it has admitted a further validator */
	struct peer peers[NODES];

	struct book book;
	char book_path[FILE_PATH_BYTES]; /* "": not stored */
	uint64_t save_due;
	struct address_record own;
	bool admits_strangers, is_private;
	bool is_guest; /* of a state sync, which does not listen */
	struct dial {
		uint64_t due, backoff;
	} dials[HOSTS];
};

void network_plug(struct net *net);
/* NULL if no process of the host uses the network. */
struct net *network_of(const struct host *h);
/* Send an epoch proof without a connection. */
void network_send_proof(const struct host *from, const struct host *to,
			struct bytes body);
/* Deliver a message after the network's delay. */
void network_post(const struct host *from, const struct host *to,
		  enum net_class class_, uint8_t kind, struct bytes body);
/* Send to every connected host that has the identity's key. */
void network_send(const struct net *net, unsigned identity,
		  enum net_class class_, uint8_t kind, struct bytes body);

#endif
