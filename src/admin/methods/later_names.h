/* The node's use of the filter for names in ended votes. SPEC authority 1.3. */
#ifndef BCAI_ADMIN_METHODS_LATER_NAMES_H
#define BCAI_ADMIN_METHODS_LATER_NAMES_H

#include "admin/server/server.h"

/* Replace later names in the call's result by null, unless it requests a proof:
 * verifying clients refuse any name that differs from the account's record. */
void call_hide_later_names(struct rpc_call *call, enum rpc_method_id method);

#endif
