/* The JSON form of a list vote's review. SPEC authority 2.11. */
#ifndef BCAI_ADMIN_JSON_REVIEW_JSON_H
#define BCAI_ADMIN_JSON_REVIEW_JSON_H

#include "governance/authority/review.h"

#include <jansson.h>

/* Add "review", unless `r` is NULL. */
void json_put_review(json_t *o, const struct review *r,
		     const struct proposal *p);
/* The same for a row of a list, which has it only if the result has waited.
 * Ordinary votes would otherwise get further CSV columns. */
void json_put_review_in_row(json_t *o, const struct review *r,
			    const struct proposal *p);
/* The value of "appeals", which names only acts of the register. */
json_t *json_appealed_act(const struct proposal *p);

#endif
