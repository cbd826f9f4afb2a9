/* The state behind inflow.h, and its hooks in the transport. Times are
 * monotonic. */
#ifndef BCAI_NET_METER_H
#define BCAI_NET_METER_H

#include "net/codec.h"

struct link;
struct net;
struct peer;

struct link_meter {
	int fd;		/* owned by libzmq; stale if its inode has changed */
	uint64_t inode; /* 0: not a TCP connection */
	uint64_t received_bytes;
	uint64_t small_bytes;	     /* of small messages, with their framing */
	uint64_t large_bytes;	     /* the rest of `received_bytes` */
	uint64_t unfinished_bytes;   /* since the last complete message */
	uint64_t began_ms, moved_ms; /* first and last growth of that number */
	bool is_suspected;	     /* of a stall */
};

struct peer_meter {
	uint64_t large_bytes;
	/* A connection that looks stalled, until another one confirms it. */
	uint64_t suspected_ms;
	struct wire_instance suspected_instance;
	uint32_t stalls;
	uint64_t stalled_ms;
	uint64_t slow_ms, slow_kbit_per_s;
};

struct net_meter {
	uint64_t large_bytes;
	uint64_t read_ms;
};

/* The bytes that a TCP socket has received, or 0. */
uint64_t meter_socket_bytes(int fd);
struct meter_acks {
	uint64_t acked_bytes;  /* since the connection was opened */
	uint64_t unsent_bytes; /* in the kernel */
	uint64_t min_trip_ms;
};
/* False if the kernel reports no acknowledgements for this link. */
bool meter_read_acks(struct meter_acks *out, const struct link *l);
/* Start to measure the connection on which a HELLO was accepted. */
void meter_attach(struct link *l, int fd);
void meter_on_message(struct link *l, size_t size);
/* Count bytes that a tunnel has delivered from this peer, which may be NULL. */
void meter_on_tunnel_data(struct peer *p, size_t size);
/* Whether neither a message nor a part of one has arrived for too long. */
bool meter_is_silent(const struct link *l, uint64_t now_ms);
void meter_tick(struct net *n, uint64_t now_ms);

#endif
