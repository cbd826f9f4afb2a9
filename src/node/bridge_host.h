/* The node's implementation of bridge/host.h, and the owner of its bridge. */
#ifndef BCAI_NODE_BRIDGE_HOST_H
#define BCAI_NODE_BRIDGE_HOST_H

#include "base/error.h"

struct node;

/* Requires the ledger, the store and n->own_txs. Fails as mainchain_open(). */
enum err bridge_host_open(struct node *n, struct err_text *text) MUST_USE;
/* Call this after freeing the transaction pool and before freeing the admin
 * server, which receives the responses to pending requests. */
void bridge_host_close(struct node *n);

#endif
