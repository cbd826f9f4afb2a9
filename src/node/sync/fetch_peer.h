/* The link between a peer rotation and the node's connections. */
#ifndef BCAI_NODE_SYNC_FETCH_PEER_H
#define BCAI_NODE_SYNC_FETCH_PEER_H

#include "node/sync/peer_rotation.h"

/* The penalty for a response that fails verification. */
#define FETCH_INVALID_POINTS 100u

struct node;

/* Choose a peer if necessary. Returns true if a request may be sent to r->peer
 * now, which also requires that the node is in sync and can write. */
bool fetch_peer_find(struct peer_rotation *r, const struct node *n);

#endif
