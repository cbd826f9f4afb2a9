/* Gateway signer sets by gateway epoch, and signing of the rotations from one
 * set to the next (SPEC main-chain 9). */
#ifndef BCAI_BRIDGE_SIGNING_ROTATIONS_H
#define BCAI_BRIDGE_SIGNING_ROTATIONS_H

#include "base/limits.h"
#include "crypto/evm.h"
#include "governance/bridge/mainchain.h"

struct bridge_chain;
struct err_text;
struct governance;
struct public_key;

/* Sign pending rotations. This needs no access to the chain. */
void rotations_sign(struct bridge_chain *c);
/* Whether the rotation to the active validator set lacks signatures. */
bool rotations_problem(const struct bridge_chain *c, struct err_text *text);
/* List the signers of a gateway epoch in ascending order, with their signatures
 * unless `s` is NULL. Returns their number, or 0 if they are unknown. */
uint32_t signing_members(const struct governance *g, uint64_t chain,
			 uint64_t epoch,
			 struct chain_member members[LIMIT_VALIDATORS],
			 struct evm_signature signatures[LIMIT_VALIDATORS],
			 const struct chain_signatures *s);
/* The same, on this chain. */
uint32_t gateway_members(const struct bridge_chain *c, uint64_t epoch,
			 struct chain_member members[LIMIT_VALIDATORS],
			 struct evm_signature signatures[LIMIT_VALIDATORS],
			 const struct chain_signatures *s);
/* A validator's index among those signers, or UINT32_MAX. */
uint32_t gateway_place(const struct bridge_chain *c, uint64_t epoch,
		       const struct public_key *key,
		       const struct evm_address *address);

#endif
