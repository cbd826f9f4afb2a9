/* The joint limit on the winners that the same voters support.
 *
 * Each ballot has an allowance, from which it pays for the winners that it
 * supports. Splitting a project therefore gains nothing. SPEC elections 4.3. */
#ifndef BCAI_GOVERNANCE_ELECTIONS_ALLOWANCE_H
#define BCAI_GOVERNANCE_ELECTIONS_ALLOWANCE_H

#include "governance/elections/support.h"

struct allowances;

/* Whether the option has so little support that the limit applies to it. */
bool allowance_applies(const struct support *s, uint32_t option);
/* Whether winners without a shortfall could together exceed the limit. */
bool allowance_needs_check(const struct support *s,
			   const struct count_list *winners);

/* Begin the first pass over the ballots. Borrows `s` and `winners`. Release the
 * result with free(). */
struct allowances *allowances_new(const struct support *s,
				  const struct count_list *winners,
				  uint32_t ballots);
/* Each pass visits every ballot with marks once, in any order. */
void allowances_visit(struct allowances *a, uint32_t position,
		      const struct marked_ballot *b);
/* End a pass. Returns true if another pass is needed. */
bool allowances_next_pass(struct allowances *a);

/* After the last pass: whether the option's supporters have paid for it, and
 * whether they still could. */
bool allowances_have_paid(const struct allowances *a, uint32_t option);
bool allowances_can_pay(const struct allowances *a, uint32_t option);

#endif
