/* The count of an election, repeated from the marks in a vote record. SPEC
 * proofs 6.6. */
#ifndef BCAI_ADMIN_PROVEN_RECOUNT_MARKS_H
#define BCAI_ADMIN_PROVEN_RECOUNT_MARKS_H

#include "governance/elections/count_job.h"

#include <jansson.h>

struct recount_marks;

/* Borrows `p` and `progress`. `contents` has the proposal's verified
 * "actions_layout". Returns NULL if that is no valid election. */
struct recount_marks *
recount_marks_new(const struct proposal *p,
		  const struct election_progress *progress,
		  const json_t *contents);
void recount_marks_free(struct recount_marks *r); /* accepts NULL */

/* Borrows the marks. Returns false if the ballot breaks the rules. */
bool recount_marks_add(struct recount_marks *r, struct bytes marks,
		       const struct power *power);
/* Decide the election, once. Returns NULL unless the decision matches the
 * records. It is lent until recount_marks_free(). */
const struct count_decision *recount_marks_decide(struct recount_marks *r);

#endif
