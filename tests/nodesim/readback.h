/* The final audit of a run: the ballots that the clients signed are compared
 * with the responses of the nodes' RPC methods. */
#ifndef BCAI_NODESIM_READBACK_H
#define BCAI_NODESIM_READBACK_H

/* Read every ballot on every correct node that is running, and verify the
 * receipts and state proofs of a sample. Call it when the faults have ended and
 * no ballot is pending. Returns the number of ballots. */
unsigned readback_check(void);

#endif
