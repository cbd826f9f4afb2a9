/* Structured JSON description of the effects of actions, from which the web app
 * builds localised text. */
#ifndef BCAI_ADMIN_JSON_EFFECTS_JSON_H
#define BCAI_ADMIN_JSON_EFFECTS_JSON_H

#include "admin/methods/values.h"

/* Return one row for each action, even if the actions are not executable. */
json_t *effects_value(const struct rpc_call *call, const struct preview *p);

#endif
