/* Keys in PKCS#11 tokens, reached through the modules registered with p11-kit.
 *
 * A key is named by a URI (RFC 7512) with the attribute module-name. A URI
 * cannot name a library by its path, because a key file from elsewhere could
 * then run code.
 *
 * Each call initialises the module, logs in, and finalises the module again, so
 * no state goes stale when a token is removed. Only token_sign_often keeps its
 * session. Calls run one at a time and can block indefinitely. Every signature
 * is verified before it is returned.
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
 * token_check. */
enum err token_identify(struct key_info *out, const char *uri,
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

/* Sign a message with an Ed25519 key and stay logged in, because a login takes
 * far longer than a signature. A failure, token_log_out or any other call ends
 * the session. */
enum err token_sign_often(struct signature *out, const struct key_info *key,
			  const struct passphrase *pin, struct bytes message,
			  struct err_text *text) MUST_USE;
void token_log_out(void);

/* Store an Ed25519 key pair under `uri`, marked as sensitive and not
 * extractable. ERR_KEY_EXISTS if the URI already matches a private key. */
enum err token_import(const char *uri, const struct secret_key *key,
		      const struct passphrase *pin,
		      struct err_text *text) MUST_USE;

/* Read the file that the setting token_pin_file names. */
enum err token_read_pin(struct passphrase **out, const char *file,
			struct err_text *text) MUST_USE;

#endif
