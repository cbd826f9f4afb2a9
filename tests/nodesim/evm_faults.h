/* Faults of the EVM chain and its endpoints, and interference by the gateway's
 * guard and by outsiders. */
#ifndef BCAI_NODESIM_EVM_FAULTS_H
#define BCAI_NODESIM_EVM_FAULTS_H

#include "tests/nodesim/evm.h"

/* Start one random fault, which lasts until evm_faults_end. */
void evm_faults_inject(void);
void evm_faults_end(void);

/* The guard calls a function without arguments, such as "freeze()". */
void evm_faults_guard(const char *function);
/* The guard cancels each delayed chain batch. */
void evm_faults_stop_delayed(void);
/* The newest call of `execute` in the transaction pool, or NULL. */
const struct evm_transaction *evm_faults_pending_execution(void);
/* An outsider repeats the call of a relayer. Returns false if it reverts. */
bool evm_faults_replay(const struct evm_transaction *t);
void evm_faults_replay_all(void);

#endif
