/* The digest that a voting key signs to request a holder's voting power. The
 * signature keeps third parties from causing calls and records for holders who
 * do not vote. SPEC wire 5.10. */
#ifndef BCAI_CRYPTO_POWER_REQUEST_H
#define BCAI_CRYPTO_POWER_REQUEST_H

#include "crypto/evm.h"

void power_request_digest(struct hash *out, const struct hash *genesis,
			  uint32_t reading, const struct evm_address *address);

#endif
