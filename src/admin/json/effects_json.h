/* What actions would change, as values that a page can put into its own words.
 */
#ifndef BCAI_ADMIN_JSON_EFFECTS_JSON_H
#define BCAI_ADMIN_JSON_EFFECTS_JSON_H

#include "admin/methods/values.h"

/* A row for each action, whether or not they could be executed. */
json_t *effects_value(const struct rpc_call *call, const struct preview *p);

#endif
