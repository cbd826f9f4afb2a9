/* Submission of stored evidence to the ledger. */
#ifndef BCAI_NODE_DRIVER_EVIDENCE_SUBMIT_H
#define BCAI_NODE_DRIVER_EVIDENCE_SUBMIT_H

struct node;

/* Once a second: does the ledger lack evidence that would count? */
void evidence_submit_tick(struct node *n);

#endif
