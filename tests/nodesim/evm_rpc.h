/* The JSON-RPC methods of the simulated EVM chain. */
#ifndef BCAI_NODESIM_EVM_RPC_H
#define BCAI_NODESIM_EVM_RPC_H

#include <stdint.h>

/* The blocks that an RPC endpoint knows. */
struct evm_view {
	uint64_t head, finalised;
};

/* Process a request or a JSON-RPC batch. The caller frees the response. */
char *evm_rpc_respond(const char *body, struct evm_view view);

#endif
