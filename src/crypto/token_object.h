/* Key objects in a PKCS#11 token: their public keys, and their creation. */
#ifndef BCAI_CRYPTO_TOKEN_OBJECT_H
#define BCAI_CRYPTO_TOKEN_OBJECT_H

#include "crypto/token_session.h"

/* Public keys that may belong to a private key. Only a signature can confirm
 * that, because neither labels nor IDs need to be unique. */
struct token_candidates {
	struct key_info keys[TOKEN_OBJECTS_MAX];
	size_t count;
	enum key_kind kind; /* of all keys; 0: not known yet */
	bool has_other_curve;
};

/* Collect at least one candidate for s->key: `expected`, which may be NULL, the
 * public objects that match the URI or the key's CKA_ID, and the key's own
 * attributes. ERR_KEY_KIND for an unsupported curve. */
enum err token_object_candidates(struct token_candidates *out,
				 struct token_session *s,
				 const struct public_key *expected) MUST_USE;

/* See token_import. */
enum err token_object_create(struct token_session *s,
			     const struct secret_key *key,
			     bool *is_refused) MUST_USE;

#endif
