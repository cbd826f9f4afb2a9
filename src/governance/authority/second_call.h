/* Second calls: repetitions of a vote that missed its quorum, with which an
 * inactive club can fill its offices or lower its quorums.
 * SPEC authority 2.9.
 *
 * A proposal does not name the vote that it repeats. It is matched by subject
 * with the votes that missed their quorum within SECOND_CALL_MS. Each attempt
 * halves the quorums again (50%, 25%, 12.5%), and never lowers the approval.
 * The index of missed votes is rebuilt from the proposals when they load. */
#ifndef BCAI_GOVERNANCE_AUTHORITY_SECOND_CALL_H
#define BCAI_GOVERNANCE_AUTHORITY_SECOND_CALL_H

#include "governance/proposals/proposal.h"

#define SECOND_CALL_MS (30 * MS_DAY)

struct action_list;
struct entry;
struct governance;

/* The time before which a repetition of `p` is a second call, or 0. */
uint64_t second_call_until_ms(const struct proposal *p);
/* Find the earlier attempts of a proposal that is being submitted. */
void second_call_plan(const struct governance *g, struct entry *e);
/* Lower the quorums that `p` has just taken from the parameters. `p` is the
 * proposal of `e` or a copy of it. */
void second_call_halve(const struct governance *g, const struct entry *e,
		       struct proposal *p);
/* Remember a proposal if it can have a second call. */
void second_call_enlist(struct governance *g, const struct proposal *p);

#endif
