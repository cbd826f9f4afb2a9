/* The filter that keeps an ended vote from showing a name that was taken later,
 * because that name may have been another voter's. SPEC authority 1.3. */
#ifndef BCAI_ADMIN_METHODS_LATER_NAMES_H
#define BCAI_ADMIN_METHODS_LATER_NAMES_H

#include "admin/server/server.h"

/* Replace such names in the call's result by null. */
void call_hide_later_names(struct rpc_call *call, enum rpc_method_id method);

#endif
