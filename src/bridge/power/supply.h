/* The base of a candidate reading, from the token's supply. SPEC token-power
 * 3.1. */
#ifndef BCAI_BRIDGE_POWER_SUPPLY_H
#define BCAI_BRIDGE_POWER_SUPPLY_H

#include "governance/power/form.h"

#include <jansson.h>

struct power_work;

/* A new batch that begins with the requests for the supply at `point`. */
json_t *power_supply_requests(const struct power_work *w,
			      const struct reading_point *point);
/* Set the base and the scale of `point` from the results of that batch.
 * `claimed` is another validator's candidate, or NULL. */
enum err power_supply_take(const struct power_work *w,
			   struct reading_point *point,
			   const struct reading_point *claimed,
			   const json_t *results,
			   struct err_text *text) MUST_USE;

#endif
