/* The texts that a wallet signs for key recovery, and the wallet's authority
 * over an account. SPEC members 4.7. */
#ifndef BCAI_GOVERNANCE_MEMBERS_WALLETS_H
#define BCAI_GOVERNANCE_MEMBERS_WALLETS_H

#include "governance/governance.h"
#include "governance/payload.h"

/* The EIP-191 digest that an address signs to be linked to `account`. */
void wallet_link_digest(struct hash *out, const struct hash *genesis,
			const struct public_key *account, bool recovery);

/* The EIP-191 digest that the linked address signs to replace the key `member`
 * with `fresh`, in the account's transaction with this nonce. */
void wallet_recover_digest(struct hash *out, const struct hash *genesis,
			   const struct public_key *member,
			   const struct public_key *fresh, uint64_t nonce);

/* Part of tx_is_signed; governance_check does not verify the signature. */
bool wallet_recover_is_signed(const struct payload_recover *p,
			      const struct hash *genesis,
			      const struct public_key *fresh, uint64_t nonce);

/* Whether the account's linked address can replace the account's key. */
bool governance_wallet_may_recover(const struct governance *g,
				   uint32_t account);
/* The number of the account's former keys. */
uint32_t governance_key_changes(const struct governance *g, uint32_t account);

#endif
