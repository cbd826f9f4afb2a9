/* Key proofs for gateway rotations (SPEC main-chain 9).
 *
 * The gateway accepts new signers only with proof that they have their keys.
 * Any certificate that they have signed is such a proof, so the ledger contains
 * one as soon as they have something to relay. */
#ifndef BCAI_BRIDGE_SIGNING_KEY_PROOF_H
#define BCAI_BRIDGE_SIGNING_KEY_PROOF_H

#include "base/limits.h"
#include "chain/contracts.h"
#include "crypto/evm.h"
#include "governance/bridge/mainchain.h"

struct bridge_chain;

struct key_proof {
	struct chain_key_proof shown; /* points into the others */
	struct chain_member members[LIMIT_VALIDATORS];
	struct evm_signature signatures[LIMIT_VALIDATORS];
};
/* Find a proof that the signers of `epoch` have their keys. Returns false if
 * they have signed nothing yet. */
bool key_proof_find(struct key_proof *out, const struct bridge_chain *c,
		    uint64_t epoch);
/* Whether the proof exists, or the gateway does not require it. */
bool key_proof_is_ready(const struct bridge_chain *c, uint64_t epoch);

#endif
