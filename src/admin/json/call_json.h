/* The JSON fields of short votes, second calls and gaps. SPEC
 * authority 2.6, 2.9, 4.1. */
#ifndef BCAI_ADMIN_JSON_CALL_JSON_H
#define BCAI_ADMIN_JSON_CALL_JSON_H

#include "governance/proposals/proposal.h"

#include <jansson.h>

/* All fields that these functions can add, and then NULL. */
extern const char *const CALL_FIELDS[];

/* For a proposal or a tally. */
void json_put_call(json_t *o, const struct proposal *p);
/* For a tally whose quorum has that base. */
void json_put_attendance(json_t *o, const struct proposal *p, uint64_t base);

#endif
