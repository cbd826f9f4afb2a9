/* Thresholds that follow the token's supply and the number of open proposals.
 * Both functions have no effect without a token. SPEC token-power 2 and 7. */
#ifndef BCAI_GOVERNANCE_POWER_THRESHOLDS_H
#define BCAI_GOVERNANCE_POWER_THRESHOLDS_H

#include "base/error.h"
#include "governance/params.h"

struct governance;

/* Replace the largest step of a parameter that is an amount of power. */
void power_adapt_step(struct governance_param_info *info,
		      const struct governance *g, size_t index);

/* Whether the account has the power for another ordinary proposal while `open`
 * of them are open. */
enum err power_check_slot(const struct governance *g, uint32_t account,
			  uint32_t open, struct err_text *text) MUST_USE;

#endif
