/* Proofs attached to RPC responses (doc/spec/proofs.md). */
#ifndef BCAI_ADMIN_METHODS_STATE_METHODS_H
#define BCAI_ADMIN_METHODS_STATE_METHODS_H

#include "admin/schema/commands.h"

#include <stdint.h>

#define PROOF_KEYS_MAX 256u

struct rpc_call;
/* Add the `proof` field to the result if the request calls for it. Call this
 * after the handler has succeeded. */
void call_put_proof(struct rpc_call *call, enum rpc_method_id method);

struct voter_list {
	uint32_t list[PROOF_KEYS_MAX];
	size_t count;
};

/* Read the account indexes in the parameter `voters`. ERR_RPC_PARAMS. */
enum err call_voters(struct rpc_call *call, struct voter_list *out) MUST_USE;

#endif
