/* The fields that report the early end of a vote. SPEC governance 7. */
#ifndef BCAI_ADMIN_JSON_EARLY_END_JSON_H
#define BCAI_ADMIN_JSON_EARLY_END_JSON_H

#include "admin/json/json.h"
#include "governance/governance.h"

/* Add `may_end_early` or `ended_early` to `o`, if either is true. Without
 * `params` and `settings`, which may both be NULL, it adds only what the
 * proposal's own record shows. */
void json_put_early_end(json_t *o, const struct proposal *p,
			const struct governance_params *params,
			const struct settings *settings);

/* Add `deciding_choices` to `o`, if a ballot of the account would end the vote.
 * The account must be able to vote on the proposal now. */
void json_put_deciding_choices(json_t *o, const struct governance *g,
			       const struct proposal *p, uint32_t account);

#endif
