/* The thresholds that the effect of a proposal requires, and their record. SPEC
 * authority 1.1 and 2.1.
 *
 * The proposer chooses the type, so the type alone must not decide how easily
 * an action passes. Each action's descriptor names further types, and the vote
 * must meet their quorums and approvals too. Under protection, a vote that sets
 * thresholds must also meet the new values.
 *
 * A stricter requirement replaces the proposal's own. Requirements that cannot
 * be compared, for example because they weigh ballots differently, are kept as
 * further sets, and the vote must pass every set. */
#ifndef BCAI_GOVERNANCE_AUTHORITY_THRESHOLDS_H
#define BCAI_GOVERNANCE_AUTHORITY_THRESHOLDS_H

#include "governance/governance.h"

struct entry;

/* Add the thresholds and the notice that its actions require to `p`, which is
 * the proposal of `e` or a copy of it, and has the rules of its type. */
void thresholds_require(const struct governance *g, const struct entry *e,
			struct proposal *p);

/* The types, as bits, to which valid actions would give thresholds that the
 * vote on these actions need not meet. */
unsigned thresholds_raised(const struct governance *g, enum proposal_type type,
			   const struct action_list *actions);

/* False if the proposal cannot have further thresholds, which saves a proof. */
bool thresholds_may_have_record(const struct proposal *p);
/* RECORD_THRESHOLDS. It is separate from the proposal's record so that released
 * clients can still read that. */
void thresholds_record_write(struct writer *w,
			     const struct further_thresholds *further);
MUST_USE bool thresholds_record_read(struct further_thresholds *out,
				     struct bytes value);

#endif
