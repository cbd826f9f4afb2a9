/* The search for pending proposals that new actions would undo. An action
 * replaces an office's whole list of holders or all its rules, so it also
 * reverts a change that was pending when it was written. SPEC meetings 7.4.
 *
 * This module adds no rule to the ledger. */
#ifndef BCAI_GOVERNANCE_OFFICES_OVERLAPS_H
#define BCAI_GOVERNANCE_OFFICES_OVERLAPS_H

#include "governance/governance.h"

#define OVERLAPS_MAX 16U

struct overlap {
	uint32_t proposal; /* the pending one */
	uint32_t place;	   /* of the new action that undoes it */
	bool can_combine;
	/* That action with the pending change. It borrows `keys`. */
	struct action combined;
	struct public_key keys[LIMIT_COUNCIL + LIMIT_REGISTRARS];
};

/* `actions` have passed actions_check. Returns the number of overlaps. */
uint32_t overlaps_find(struct overlap out[OVERLAPS_MAX],
		       const struct governance *g,
		       const struct action_list *actions);

#endif
