/* Submission of stored evidence to the ledger. */
#ifndef BCAI_NODE_DRIVER_EVIDENCE_SUBMIT_H
#define BCAI_NODE_DRIVER_EVIDENCE_SUBMIT_H

#include "base/bytes.h"

struct node;

/* Submit chargeable evidence that the ledger lacks. Called once a second. */
void evidence_submit_tick(struct node *n);
/* The stored evidence to submit against that validator, or no data. The caller
 * frees it. */
struct bytes evidence_submit_select(const struct node *n, uint32_t epoch,
				    uint32_t signer);

#endif
