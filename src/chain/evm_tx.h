/* Transactions of an EVM chain with a fee market (EIP-1559, type 2), or
 * without (EIP-155).
 *
 * Encodes, signs and hashes them. Which nonce and which fees is the sender's
 * business (chain/sender.h). No access lists. */
#ifndef BCAI_CHAIN_EVM_TX_H
#define BCAI_CHAIN_EVM_TX_H

#include "base/u256.h"
#include "crypto/evm.h"

struct evm_tx {
	uint64_t chain; /* EIP-155 id */
	uint64_t nonce;
	uint64_t tip_wei; /* of a unit of gas, for whoever makes the block */
	uint64_t fee_cap_wei; /* of a unit of gas, tip included */
	bool legacy; /* no fee market: it pays `fee_cap_wei`, and has no tip */
	uint64_t gas;
	const struct evm_address *to; /* Borrowed; NULL creates a contract. */
	struct u256 value;	      /* wei */
	struct bytes data; /* Borrowed; the creation code when `to` is NULL. */
};

/* The most that a signed transaction is longer than its data. */
#define EVM_TX_OVERHEAD 256

/* Append the signed transaction, as eth_sendRawTransaction takes it, and tell
 * its hash. `out` turns bad when it has no room. Signing is deterministic: the
 * same transaction has the same bytes. */
void evm_tx_sign(struct writer *out, struct hash *tx_hash,
		 const struct evm_tx *tx, const struct evm_key *key);

/* Where the contract stands that this account creates with this nonce. */
void evm_created_address(struct evm_address *out,
			 const struct evm_address *creator, uint64_t nonce);

#endif
