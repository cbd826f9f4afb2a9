/* Simulated changes of the treasury's balances, for arbitrary calls.
 *
 * A first simulation finds the contracts that can be tokens: the targets, and
 * the contracts whose logs name the treasury. A second simulation reads their
 * balances before and after the calls. Amounts do not come from logs, because
 * WETH and rebasing tokens log no matching transfers. The module does no I/O.
 */
#ifndef BCAI_BRIDGE_PREVIEW_BALANCE_TRACE_H
#define BCAI_BRIDGE_PREVIEW_BALANCE_TRACE_H

#include "governance/bridge/mainchain.h"

#include <jansson.h>

#define TRACE_CONTRACTS_MAX 16u

struct balance_trace {
	uint64_t chain;
	const struct chain_contracts *ours;
	struct evm_address holder; /* the treasury, or its Safe */
	struct {
		struct evm_address address;
		bool has_transfer; /* so its balance must be readable */
	} contracts[TRACE_CONTRACTS_MAX];
	uint32_t count;
	bool is_partial;
};

/* Find the contracts in the call results of the first simulation. */
void balance_trace_add_logs(struct balance_trace *t, const json_t *results);
void balance_trace_add(struct balance_trace *t,
		       const struct evm_address *contract, bool has_transfer);

/* The calls of the second simulation, around the first `count` of `calls`. */
json_t *balance_trace_calls(const struct balance_trace *t, const json_t *calls,
			    size_t count);

/* Set `treasury`, `tokens` and `traced` in a result of action.simulate. Changes
 * nothing unless all `count` calls have succeeded. */
void balance_trace_put(json_t *out, struct balance_trace *t,
		       const json_t *results, size_t count);

#endif
