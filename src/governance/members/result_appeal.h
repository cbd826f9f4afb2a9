/* The appeal against a waiting result, which asks the roll to cancel it.
 * authority/review.h has its effect. SPEC authority 2.11. */
#ifndef BCAI_GOVERNANCE_MEMBERS_RESULT_APPEAL_H
#define BCAI_GOVERNANCE_MEMBERS_RESULT_APPEAL_H

#include "governance/governance.h"

/* The value of `appeals` in such a proposal. No act has this number. */
#define APPEAL_RESULT (UINT32_MAX - 1)

/* Whether `account` can appeal against the result of proposal `number`. */
MUST_USE enum err result_appeal_check(const struct governance *g,
				      uint32_t account, uint32_t number,
				      struct err_text *text);
/* Set the conditions of a new appeal. */
void result_appeal_lodge(const struct governance *g, struct proposal *p);
/* Whether the loaded record of such an appeal fits the result. */
bool result_appeal_fits(const struct governance *g, const struct proposal *p);

#endif
