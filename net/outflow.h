/* The progress of outgoing messages, for callers that produce bulk data.
 * send_window.h has the rule that keeps such data out of the way of votes. */
#ifndef BCAI_NET_OUTFLOW_H
#define BCAI_NET_OUTFLOW_H

#include "base/bytes.h"
#include "crypto/sign.h"

struct net;

/* All zero for a peer that is down. */
struct net_outflow {
	uint64_t waiting_bytes; /* queued or unacknowledged */
	uint64_t window_bytes;
	uint64_t trip_us; /* of the last PING, including its wait in queues */
};
struct net_outflow net_outflow(struct net *net, const struct public_key *peer);

/* Whether that message is still in the peer's send queue. */
bool net_is_queued(const struct net *net, const struct public_key *peer,
		   uint8_t kind, struct bytes body);

#endif
