/* The count of an election, repeated from the marks in a vote record. SPEC
 * proofs 6.6. */
#ifndef BCAI_ADMIN_PROVEN_RECOUNT_MARKS_H
#define BCAI_ADMIN_PROVEN_RECOUNT_MARKS_H

#include "governance/elections/progress.h"
#include "governance/proposals/proposal.h"

#include <jansson.h>

/* Set `rules` to the ledger's, and start a count. `contents` has the proposal's
 * verified "actions_layout". Returns NULL if that is no valid election. Free
 * with count_free(). */
struct count *recount_marks_new(struct count_rules *rules,
				const struct proposal *p,
				const struct election_progress *progress,
				const json_t *contents);
/* Returns false if the ballot breaks the rules. */
bool recount_marks_add(struct count *count, struct bytes marks,
		       uint64_t weight);
/* Finish the count, and compare its rounds and winners with the records. */
bool recount_marks_match(struct count *count, const struct proposal *p,
			 const struct election_progress *progress);

#endif
