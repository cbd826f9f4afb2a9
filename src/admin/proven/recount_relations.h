/* The relations between the certified facts of a vote record, which every
 * honest ledger maintains. SPEC proofs 6.16; src/web/protocol/vote-relations.js
 * has the same rules. */
#ifndef BCAI_ADMIN_PROVEN_RECOUNT_RELATIONS_H
#define BCAI_ADMIN_PROVEN_RECOUNT_RELATIONS_H

#include "admin/proven/proven.h"
#include "governance/proposals/proposal.h"

/* `closed` is the verified set of the vote's B and C records. Fails with
 * ERR_CHECK_FAILED and the first contradiction. */
enum err recount_check_relations(struct proven *s, const struct proposal *p,
				 json_t *closed,
				 struct err_text *text) MUST_USE;

#endif
