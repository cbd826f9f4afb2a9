/* The checks that tie a certified proposal to its id, which the voters sign,
 * and to the genesis. SPEC proofs 6.13; src/web/protocol/vote-binding.js has
 * the same rules. */
#ifndef BCAI_ADMIN_PROVEN_RECOUNT_BINDING_H
#define BCAI_ADMIN_PROVEN_RECOUNT_BINDING_H

#include "admin/proven/proven.h"
#include "governance/elections/progress.h"
#include "governance/proposals/proposal.h"

/* `contents` has the proposal's verified texts and actions. Fails with
 * ERR_CHECK_FAILED. A missing record of the proposer is no error, but leaves
 * the id unverified and *has_proposer false. */
enum err recount_check_binding(bool *has_proposer, struct proven *s,
			       const struct proposal *p, const json_t *contents,
			       struct err_text *text) MUST_USE;

/* Return the facts that can decide a vote, are only certified, and are not
 * part of a tally. `progress` is NULL unless an election was counted. */
json_t *binding_certified_facts(const struct proposal *p,
				const struct election_progress *progress,
				const json_t *contents);

#endif
