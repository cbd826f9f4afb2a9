/* The signer for chain keys that are in PKCS#11 tokens.
 *
 * A token can block, so one background job at a time calls it. There is no
 * queue: when a job ends, the bridge re-evaluates its work and requests the
 * signatures that it still needs. A signature that has become obsolete in the
 * meantime is therefore never submitted. */
#ifndef BCAI_BRIDGE_SIGNING_TOKEN_SIGNER_H
#define BCAI_BRIDGE_SIGNING_TOKEN_SIGNER_H

#include "crypto/keystore.h"
#include "crypto/token.h"

struct mainchain;
struct token_signer;

struct token_signer *token_signer_new(struct mainchain *m);
/* Waits only briefly for a token that does not respond. */
void token_signer_free(struct token_signer **signer);

/* Returns true if the verified signature is ready. Otherwise requests it if the
 * token is free, and the caller tries again at its next evaluation. */
bool token_signer_sign(struct token_signer *s, struct evm_signature *out,
		       const struct key_info *key,
		       const struct hash *digest) MUST_USE;
/* Request a test signature if the key has not signed recently. */
void token_signer_probe(struct token_signer *s, const struct key_info *key);
/* The result of the key's last request, with a description. */
enum token_state token_signer_state(const struct token_signer *s,
				    const struct key_info *key,
				    struct err_text *text);

#endif
