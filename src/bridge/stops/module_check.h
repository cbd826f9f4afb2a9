/* Detection of a Safe whose owners have disabled the treasury as its module,
 * which stops the decisions that use the Safe (SPEC main-chain 5).
 *
 * A cancellation cannot be undone, so it needs two reads: at a recent head, and
 * at a finalised block. No result outlasts a failed read. */
#ifndef BCAI_BRIDGE_STOPS_MODULE_CHECK_H
#define BCAI_BRIDGE_STOPS_MODULE_CHECK_H

#include "crypto/hash.h"

#include <stdbool.h>
#include <stdint.h>

struct bridge_chain;
struct chain_task;

struct module_block {
	uint64_t number, time_s;
	struct hash hash;
};

struct module_check {
	struct bridge_chain *client;
	bool asking;
	uint64_t asked_ms;
	struct module_block head; /* of the current request */
	/* An earlier head with a disabled module, for endpoints that lack the
	 * state of finalised blocks. Its number is 0 if there is no such head.
	 */
	struct module_block earlier;
	bool asks_earlier; /* a part of the current request */
};

/* Repeat the reads after each poll of the gateway, while a chain batch needs
 * the module. Sets `objects` and `is_stopped_by_safe` in the affected tasks. */
void module_check_poll(struct bridge_chain *c);

#endif
