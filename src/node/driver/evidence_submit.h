/* Submission of stored evidence to the ledger. */
#ifndef BCAI_NODE_DRIVER_EVIDENCE_SUBMIT_H
#define BCAI_NODE_DRIVER_EVIDENCE_SUBMIT_H

struct node;

/* Submit chargeable evidence that the ledger lacks. Called once a second. */
void evidence_submit_tick(struct node *n);

#endif
