/* A validator's chain keys in the running node.
 *
 * The current key, `key` of struct mainchain, is the key that the validator
 * links. Each gateway epoch knows the validator by one address, which may be
 * that of a retired key (crypto/chain_keystore.h), so every message is signed
 * with the key of its epoch. The node loads changed key files while it runs. */
#ifndef BCAI_BRIDGE_SIGNING_CHAIN_KEYS_H
#define BCAI_BRIDGE_SIGNING_CHAIN_KEYS_H

#include "admin/admin.h"
#include "crypto/evm.h"

struct bridge_chain;
struct chain_keys;
struct mainchain;
struct readings;

/* Load the retired keys, after the current key has been opened. Does nothing on
 * a node without a current key. A file that cannot be opened is logged and
 * reported by chain_keys_health, but does not prevent the start. */
void chain_keys_open(struct mainchain *m);
void chain_keys_free(struct mainchain *m);
/* Load changed key files in the background, test the tokens, and log a missing
 * key. */
void chain_keys_poll(struct mainchain *m);

/* The current or retired key with this address, or NULL. Borrowed until the
 * next iteration of the event loop. */
const struct evm_key *chain_keys_find(const struct mainchain *m,
				      const struct evm_address *address);
/* Whether this node has the key of its place among the current signers. */
bool chain_keys_can_sign(const struct mainchain *m);
/* The address that this validator has linked in the ledger, or NULL. */
const struct evm_address *chain_keys_linked(const struct mainchain *m);
/* Whether the current key is or was a signer, but the validator has linked
 * another address since, as after a restore from an old backup. Requires a
 * current key. */
bool chain_keys_is_replaced(const struct mainchain *m);
/* Whether the only validator must not link its current key yet, because the
 * gateway would depend on a key that is in no backup. Several validators do not
 * wait, so that their links share one rotation. Requires a current key. */
bool chain_keys_awaits_backup(const struct mainchain *m);
/* This validator's index among the signers of that gateway epoch; UINT32_MAX if
 * it is not among them or lacks the key. */
uint32_t chain_keys_place(const struct bridge_chain *c, uint64_t epoch);
/* Sign with the current key or a retired key. Returns false while the key's
 * token has not returned the signature; the caller tries again at its next
 * evaluation. */
bool chain_keys_sign_with(struct evm_signature *out, const struct mainchain *m,
			  const struct evm_key *key,
			  const struct hash *digest) MUST_USE;
/* The same with the key of that gateway epoch, in which the validator must have
 * a place. */
bool chain_keys_sign(struct evm_signature *out, const struct bridge_chain *c,
		     uint64_t epoch, const struct hash *digest) MUST_USE;

/* Fill in the row "chain keys" of `health`. Returns false, and leaves `out`
 * unused, if there is no retired key, no token and no problem. */
bool chain_keys_health(const struct mainchain *m, struct admin_check *out);
void chain_keys_measure(const struct mainchain *m, struct readings *out);

#endif
