/* JSON values of voting power from a token. */
#ifndef BCAI_ADMIN_METHODS_POWER_METHODS_H
#define BCAI_ADMIN_METHODS_POWER_METHODS_H

#include "governance/power/power.h"

#include <jansson.h>

json_t *voting_token_value(const struct power_token *token);
/* Without the field `live`, which the record does not determine. */
json_t *reading_value(const struct reading *reading);
/* The result of power.holder. `holder` and `reading` may be NULL. */
json_t *token_holder_value(const struct evm_address *address,
			   const struct holder *holder,
			   const struct reading *reading);

/* Add "scale" to an object with voting power, unless the scale is 0. */
void json_put_scale(json_t *o, uint8_t scale);

#endif
