/* Calls that pause once, for a result that is due within a moment. Repeating
 * the call here costs far less than a second request through a proxy. */
#ifndef BCAI_ADMIN_SERVER_PAUSED_CALLS_H
#define BCAI_ADMIN_SERVER_PAUSED_CALLS_H

#include "admin/server/server.h"

/* Run the handler again after `ms`; it must have no side effects. Returns
 * false if the call has already paused, or if too many calls are paused. The
 * handler must then respond immediately. */
bool call_pause(struct rpc_call *call, enum rpc_method_id method, uint32_t ms);

void paused_calls_fini(struct admin_server *server);

#endif
