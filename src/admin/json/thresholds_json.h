/* The thresholds of a vote as JSON. SPEC authority 1.1. */
#ifndef BCAI_ADMIN_JSON_THRESHOLDS_JSON_H
#define BCAI_ADMIN_JSON_THRESHOLDS_JSON_H

#include "admin/json/json.h"
#include "governance/governance.h"

/* Add `thresholds` and `raised_types` of proposal.preview, for a vote on valid
 * actions that would be submitted now. */
void thresholds_put_preview(json_t *o, const struct governance *g,
			    enum proposal_type type,
			    const struct action_list *actions);

/* Whether a tally meets the quorum of every set. */
bool thresholds_meet_quorums(const json_t *tally);

#endif
