/* Checks of the settings that list peers: bootstrap, sentries and sentry_for.
 */
#ifndef BCAI_CONFIG_CONFIG_PEERS_H
#define BCAI_CONFIG_CONFIG_PEERS_H

#include "config/config.h"
#include "crypto/sign.h"

/* `own` is this node's key, or NULL if it is not known yet. ERR_CONFIG. */
enum err config_check_peers(const struct config *c,
			    const struct public_key *own,
			    struct err_text *text) MUST_USE;

/* Whether the node belongs to a private network: `http.access: members`. */
bool config_is_private(const struct config *c);
/* Whether the peer port gives the ledger to any node. */
bool config_serves_strangers(const struct config *c);
#define CONFIG_PEER_PORT_OPEN                                                  \
	"the site is private, but the peer port gives the ledger to any "      \
	"node; set \"strangers: refuse\" and restart the node"

#endif
