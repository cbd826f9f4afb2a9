/* Encodings of a release of stake: the vault's call data, and an entry of a
 * chain report. SPEC authority 4.1. */
#ifndef BCAI_GOVERNANCE_BRIDGE_STAKE_RELEASE_H
#define BCAI_GOVERNANCE_BRIDGE_STAKE_RELEASE_H

#include "governance/bridge/mainchain.h"

#define RELEASE_SIGNATURE  "release(address,uint64)"
#define RELEASE_BYTES	   (EVM_ADDRESS_BYTES + 8U + PUBLIC_KEY_BYTES)
#define RELEASES_BYTES_MAX (LIMIT_ACTIONS * RELEASE_BYTES)

/* A call of the vault's `release`. */
struct stake_release {
	struct evm_address to;
	uint64_t amount;
	struct public_key owner; /* zeros if the call names no account */
};

struct stake_release release_of(const struct governance *g,
				const struct chain_withdrawal *x);
bool release_has_owner(const struct stake_release *release);
/* The call data. The owner follows the arguments, and the vault ignores it. */
void release_call_write(struct writer *w, const struct stake_release *release);
bool release_call_read(struct stake_release *out, struct bytes data);
/* Append a release to the list of a chain report. */
void releases_add(struct writer *list, const struct stake_release *release);
struct stake_release release_at(struct bytes list, size_t index);
/* Whether the list is well-formed, and its amounts add up to `total`. */
bool releases_are_valid(struct bytes list, uint64_t total);

#endif
