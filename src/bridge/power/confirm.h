/* Confirmation of other validators' pages, after this validator's own calls.
 * SPEC token-power 5. */
#ifndef BCAI_BRIDGE_POWER_CONFIRM_H
#define BCAI_BRIDGE_POWER_CONFIRM_H

#include "base/limits.h"
#include "bridge/power/calls.h"

struct page_check;

struct power_confirm {
	struct page_check *checks; /* owned; of the open pages */
	/* By sponsor, so that a dishonest one delays only its own pages. */
	struct power_allowance allowances[LIMIT_VALIDATORS];
};

void power_confirm_fini(struct power_confirm *confirm);
void power_confirm_poll(struct power_work *w);
/* The result of power_readings_check(). `point` is the reading that this node
 * has found for the candidate's block, or NULL if it has found none. */
void power_confirm_candidate(struct power_work *w, uint64_t page,
			     const struct reading_point *point);

#endif
