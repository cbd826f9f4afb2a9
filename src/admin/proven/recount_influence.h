/* The test whether some members' votes could have changed the outcome of a
 * verified vote. SPEC proofs 6.19. */
#ifndef BCAI_ADMIN_PROVEN_RECOUNT_INFLUENCE_H
#define BCAI_ADMIN_PROVEN_RECOUNT_INFLUENCE_H

#include "admin/proven/recount_members.h"
#include "admin/proven/recount_report.h"

/* `doubted` has a flag for each of the members. The result has
 * `could_change_outcome`, which is null if that is unknown, and if they apply,
 * `without` and `other_winners`. In a secret vote, it depends only on the
 * number of the doubted votes. */
json_t *recount_influence(const struct verified_vote *v,
			  const struct counted_members *members,
			  const bool *doubted);

#endif
