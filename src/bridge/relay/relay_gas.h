/* The gas limit of a chain batch whose outcome depends on that limit.
 *
 * Under EIP-8037, a transaction's gas above FEES_GAS_MAX pays for new state,
 * beyond the signed gas of an action. Once the gateway accepts a failure,
 * eth_estimateGas finds the cheaper, failing outcome. The dry run is therefore
 * repeated with explicit limits: first FEES_GAS_MAX, and if an action fails
 * with that, a rising series. A chain batch whose dry run succeeds is never
 * sent with a limit at which it is known to fail. */
#ifndef BCAI_BRIDGE_RELAY_RELAY_GAS_H
#define BCAI_BRIDGE_RELAY_RELAY_GAS_H

#include <stdint.h>

struct chain_task;

enum relay_gas_state {
	RELAY_GAS_UNCHECKED,
	RELAY_GAS_CHECKING,
	RELAY_GAS_KNOWN,
	RELAY_GAS_UNKNOWN, /* the task's `problem` has the cause */
};

/* Reset to zeros for each try. */
struct relay_gas {
	enum relay_gas_state state;
	uint64_t limit; /* 0: an estimate is sufficient */
};

/* Find the limit for a chain batch whose dry run succeeds. Call again after
 * RELAY_GAS_CHECKING. */
enum relay_gas_state relay_gas_check(struct chain_task *t);

#endif
