/* Proofs beside answers (doc/spec/proofs.md). */
#ifndef BCAI_ADMIN_METHODS_STATE_METHODS_H
#define BCAI_ADMIN_METHODS_STATE_METHODS_H

#include "admin/schema/commands.h"

#define PROOF_KEYS_MAX 256u

struct rpc_call;
/* Behind a handler that has answered: add the member `proof` if it is wanted.
 */
void call_put_proof(struct rpc_call *call, enum rpc_method_id method);

#endif
