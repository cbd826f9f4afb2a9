/* Checks of the network to which a gateway is bound (SPEC main-chain 4.2).
 *
 * Without them, a second network with the same keys, such as a rehearsal, could
 * attest the gateway and spend its treasury. */
#ifndef BCAI_BRIDGE_CHECKS_BINDING_H
#define BCAI_BRIDGE_CHECKS_BINDING_H

#include "base/error.h"

#include <stdbool.h>
#include <stdint.h>

struct bridge_chain;

/* Check that c->binding belongs to this network and matches the state. */
enum err binding_check(const struct bridge_chain *c,
		       struct err_text *text) MUST_USE;
/* Check that a gateway with these counters starts where the state expects. */
enum err binding_check_unused(const struct bridge_chain *c, uint64_t epoch,
			      uint64_t next_nonce, uint64_t last_anchor,
			      struct err_text *text) MUST_USE;
/* Whether the gateway can verify a signature that is salted with this network's
 * genesis hash. */
bool binding_is_ours(const struct bridge_chain *c);

#endif
