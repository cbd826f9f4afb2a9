/* The label that identifies a node or an account in logs, errors and tables:
 * "NAME (d4bb92…bd65)", or only the short key if it has no name. */
#ifndef BCAI_GOVERNANCE_NODE_LABEL_H
#define BCAI_GOVERNANCE_NODE_LABEL_H

#include "base/hex.h"
#include "crypto/sign.h"

/* Longer names are truncated, so that several labels fit into one message. */
#define NODE_LABEL_NAME_BYTES 32u
#define NODE_LABEL_BYTES      (NODE_LABEL_NAME_BYTES + 3u + HEX_SHORT_BYTES)

/* `name` may be NULL or empty. It is untrusted: control characters become
 * spaces. Returns `out`. */
const char *node_label(char out[NODE_LABEL_BYTES], const char *name,
		       const struct public_key *key);

#endif
