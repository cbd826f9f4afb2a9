/* The node's implementation of bridge/host.h, and the owner of its bridge. */
#ifndef BCAI_NODE_BRIDGE_HOST_H
#define BCAI_NODE_BRIDGE_HOST_H

#include "base/bytes.h"
#include "base/error.h"
#include "crypto/sign.h"

struct node;

/* Requires the ledger, the store and n->own_txs. Fails as mainchain_open(). */
enum err bridge_host_open(struct node *n, struct err_text *text) MUST_USE;
/* Call this after freeing the transaction pool and before freeing the admin
 * server, which receives the responses to pending requests. */
void bridge_host_close(struct node *n);
/* Pass WIRE_POWER_REQUEST or WIRE_POWER_RESULT to the bridge. */
void bridge_host_on_message(struct node *n, const struct public_key *peer,
			    uint8_t kind, struct bytes body);

#endif
