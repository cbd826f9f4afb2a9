/* The fields on lost history that need the node. SPEC authority 4.1. */
#ifndef BCAI_ADMIN_METHODS_GAP_VALUES_H
#define BCAI_ADMIN_METHODS_GAP_VALUES_H

#include "admin/methods/values.h"

/* Like gap_affects, for a gap that spans blocks of this node. A vote that was
 * submitted in those blocks counts too, because the lost history may branch
 * off later, or may have admitted further voters. */
bool local_gap_affects(struct history_gap gap, const struct proposal *p);
/* Add the last gap, whether or not the ledger has recorded it. */
void put_last_gap(const struct rpc_call *call, json_t *status);
/* The start of the last gap if its restore was in the last 30 days, or 0. */
uint64_t recent_loss_ms(const struct rpc_call *call);
/* Add "reported_loss_ms" if a gap that the ledger lacks affected the vote, and
 * "repeated_in" if it has lost its key and was repeated. */
void put_reported_loss(struct rpc_call *call, json_t *o,
		       const struct proposal *p);

#endif
