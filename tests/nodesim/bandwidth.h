/* Links of a limited rate. Each host has one in each direction, which its
 * connections share equally.
 *
 * A message passes the product's send queues and send window. It then enters a
 * buffer that stands for libzmq and the kernel, where nothing overtakes it.
 * Lost packets are not simulated, and pings take no time on a link. */
#ifndef BCAI_NODESIM_BANDWIDTH_H
#define BCAI_NODESIM_BANDWIDTH_H

#include "net/codec.h"
#include "tests/nodesim/host.h"

/* Set the rate of all links. 0 lifts the limit. */
void bandwidth_limit(uint64_t kbit_per_s);
/* The bytes that all links have carried while they were limited. */
uint64_t bandwidth_carried_bytes(void);

/* --- For network.c --- */

/* Queue the message. Returns false if no limit applies to it. */
bool bandwidth_take(const struct host *from, const struct host *to,
		    enum net_class class_, uint8_t kind, struct bytes body);
/* Drop the messages of a connection that has ended. */
void bandwidth_close(const struct host *from, const struct host *to);

#endif
