/* The owner of this node's key: the setting `owner`, compared with the ledger.
 * candidate.h sends the declaration. SPEC governance 16.6. */
#ifndef BCAI_NODE_EPOCH_OWNER_H
#define BCAI_NODE_EPOCH_OWNER_H

#include "base/error.h"
#include "crypto/sign.h"

struct node;

/* Get the configured owner, if the ledger has none and the node key is able to
 * declare one. Otherwise returns false, and leaves *out unchanged. */
bool owner_to_declare(const struct node *n, struct public_key *out);
/* Describe why the configured owner can never become the owner, with the
 * remedy. Returns false if there is no such conflict. */
bool owner_explain_conflict(const struct node *n, char out[ERR_TEXT_BYTES]);

#endif
