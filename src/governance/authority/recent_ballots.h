/* The counts of established and recent ballots in a list vote. A ballot is
 * classified when it is cast, because the register can change afterwards.
 * SPEC authority 2.11. */
#ifndef BCAI_GOVERNANCE_AUTHORITY_RECENT_BALLOTS_H
#define BCAI_GOVERNANCE_AUTHORITY_RECENT_BALLOTS_H

#include "governance/governance.h"

struct entry;

/* Each function has no effect unless the vote is a list vote. */

void recent_ballots_open(struct governance *g, const struct entry *e);
/* Classify a ballot that is cast for `voter`, before it is stored. */
void recent_ballots_note(struct governance *g, const struct entry *e,
			 const struct governance_context *ctx, uint32_t voter);
/* Classify the votes that proxies carry without a ballot. Call at the end of
 * voting, before the snapshot is released. */
void recent_ballots_close(struct governance *g, const struct entry *e);

#endif
