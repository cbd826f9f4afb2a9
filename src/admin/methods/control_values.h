/* The fields that report proposals which change the control of the network.
 * Like the alerts about them, they are only for the operator, and absent over
 * HTTP. */
#ifndef BCAI_ADMIN_METHODS_CONTROL_VALUES_H
#define BCAI_ADMIN_METHODS_CONTROL_VALUES_H

#include "admin/server/server.h"

/* Add `control_proposals` and their total, if there are any. */
void put_control_proposals(json_t *o, const struct rpc_call *call);
/* The text for `status` and `health` about the most serious change that is
 * still pending, or NULL. The caller owns it. */
json_t *control_warning_value(const struct rpc_call *call);

#endif
