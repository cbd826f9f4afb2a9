/* The conditions that the rules of authority attach to a vote. Only values
 * other than 0 are stored, so a vote without conditions keeps the record format
 * that earlier clients can verify. SPEC authority 3. */
#ifndef BCAI_GOVERNANCE_AUTHORITY_CONDITIONS_H
#define BCAI_GOVERNANCE_AUTHORITY_CONDITIONS_H

#include "base/bytes.h"

/* X(tag, type, field, maximum), in ascending order of the tags. */
#define VOTE_CONDITIONS(X)                                                     \
	X(1, bool, is_protected, 1)                                            \
	X(2, bool, is_on_authority, 1)

struct vote_conditions {
#define CONDITION_FIELD(tag, type, field, max) type field;
	VOTE_CONDITIONS(CONDITION_FIELD)
#undef CONDITION_FIELD
};

bool conditions_exist(const struct vote_conditions *c);
void conditions_write(struct writer *w, const struct vote_conditions *c);
/* Marks `r` as bad unless the list is canonical and not empty. */
void conditions_read(struct reader *r, struct vote_conditions *out);

#endif
