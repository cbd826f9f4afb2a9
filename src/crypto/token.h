/* Keys in PKCS#11 tokens, reached through the modules registered with p11-kit.
 *
 * A key is named by a URI (RFC 7512) with the attribute module-name. A URI
 * cannot name a library by its path, because a key file from elsewhere could
 * then run code.
 *
 * Each key keeps its session until token_log_out, because a login takes far
 * longer than a signature; see token_session.h. Calls can block indefinitely.
 * Every signature is verified before it is returned.
 *
 * To avoid locking a token, a process never repeats a PIN that the token has
 * rejected, and never uses a token's final attempt.
 *
 * ERR_TOKEN      the token or key is missing, or the signature is invalid
 * ERR_TOKEN_PIN  the PIN is wrong, locked or was not tried */
#ifndef BCAI_CRYPTO_TOKEN_H
#define BCAI_CRYPTO_TOKEN_H

#include "crypto/keystore.h"

/* The health of a token, in order of severity. */
enum token_state { TOKEN_UNUSED, TOKEN_WORKS, TOKEN_UNTESTED, TOKEN_FAILS };

/* Check the form of a URI without contacting a token. ERR_USAGE. */
enum err token_check_uri(const char *uri, struct err_text *text) MUST_USE;

/* Read the kind and the public part of a key, and confirm them with
 * a test signature. `expected`, if not NULL, is tried first, so that the token
 * needs no public object. A long URI is shortened to fit into a key file. */
enum err token_identify(struct key_info *out, const char *uri,
			const struct public_key *expected,
			const struct passphrase *pin,
			struct err_text *text) MUST_USE;
/* Have the token sign a digest that has no meaning in any protocol. */
enum err token_check(const struct key_info *key, const struct passphrase *pin,
		     struct err_text *text) MUST_USE;

enum err token_sign(struct signature *out, const struct key_info *key,
		    const struct passphrase *pin, const struct hash *digest,
		    struct err_text *text) MUST_USE;
enum err token_sign_evm(struct evm_signature *out, const struct key_info *key,
			const struct passphrase *pin, const struct hash *digest,
			struct err_text *text) MUST_USE;

/* Sign a message with an Ed25519 key. The other functions log in again when the
 * PIN changes. This one keeps its login, so that editing the PIN file does not
 * interrupt a validator's votes. */
enum err token_sign_often(struct signature *out, const struct key_info *key,
			  const struct passphrase *pin, struct bytes message,
			  struct err_text *text) MUST_USE;
/* Close all sessions and finalise all modules. Call it before exiting. */
void token_log_out(void);

/* Store an Ed25519 key under `uri`, marked as sensitive and not extractable.
 * It ends with token_log_out, so that a later signature proves that the key
 * outlives its session. *is_refused: the token did not accept the key.
 *
 * ERR_KEY_EXISTS  the URI already matches a private key
 * ERR_USAGE       another private key has the URI's id */
enum err token_import(const char *uri, const struct secret_key *key,
		      const struct passphrase *pin, bool *is_refused,
		      struct err_text *text) MUST_USE;

/* Read the file that the setting token_pin_file names. */
enum err token_read_pin(struct passphrase **out, const char *file,
			struct err_text *text) MUST_USE;

#endif
