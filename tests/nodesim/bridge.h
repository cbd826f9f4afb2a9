/* The part of a scenario that connects the nodes' real bridge to the simulated
 * EVM chain. Without bridge_plan, the functions for the search do nothing. */
#ifndef BCAI_NODESIM_BRIDGE_H
#define BCAI_NODESIM_BRIDGE_H

#include "tests/nodesim/evm.h"
#include "tests/nodesim/payments.h"

/* Configure every host and start the chain. Call it before world_start. */
void bridge_plan(void);

/* --- For the search --- */

/* In a share of the seeds, call bridge_plan and deploy at a random time. */
void bridge_plan_sometimes(void);
bool bridge_is_planned(void);
/* Start and stop random payments and faults of the chain. */
void bridge_generate(void);
void bridge_stop_generating(void);
/* Check that the bridge recovers. The network must be running. */
void bridge_check_liveness(void);
/* A part of the verdict, which starts with a comma; or empty. */
const char *bridge_summary(void);

/* --- Steps --- */

/* Deploy the gateway for the current signers, unless the chain is open. */
void bridge_deploy(void);
/* Deploy as often as necessary. Returns whether the chain opened in time. */
bool bridge_open(uint64_t limit);
/* Like payments_decide, but it must succeed. */
const struct payment *bridge_decide(enum payment_amount amount);
/* Wait until all chain batches are settled and the gateway has the current
 * signers. All hosts are suspended while a deadline is awaited. */
void bridge_settle(void);

/* A freeze has overtaken the relayers of a payment, the gateway delays it, and
 * the ledger has postponed it. The chain is congested and does not finalise. */
struct bridge_race {
	const struct payment *payment;
	const struct evm_transaction *execution;
	uint64_t block_before; /* the last EVM block before the freeze */
};
/* Returns false if the payment was not postponed. */
bool bridge_race_freeze(struct bridge_race *out);

#endif
