/* Reports on a network that lacks the newest rules. */
#ifndef BCAI_ADMIN_METHODS_EXPOSURE_METHODS_H
#define BCAI_ADMIN_METHODS_EXPOSURE_METHODS_H

#include "admin/server/server.h"

/* Add the field `exposure` of node.health, if the network is exposed. */
void put_exposure(json_t *health, const struct rpc_call *call);

#endif
