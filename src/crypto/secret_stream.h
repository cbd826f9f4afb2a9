/* Encryption of large data with libsodium's secret stream, and the sealing of
 * its key to Ed25519 keys.
 *
 * Each segment is a stream of one message, so that it can be decrypted without
 * the segments before it. Its additional data binds it to its file and
 * position. */
#ifndef BCAI_CRYPTO_SECRET_STREAM_H
#define BCAI_CRYPTO_SECRET_STREAM_H

#include "base/bytes.h"
#include "crypto/hash.h"
#include "crypto/sign.h"

#define STREAM_KEY_BYTES	   32U
#define STREAM_SEGMENT_EXTRA_BYTES 41U
#define STREAM_SEALED_KEY_BYTES	   80U

struct stream_key {
	uint8_t b[STREAM_KEY_BYTES];
};

struct stream_sealed_key {
	uint8_t b[STREAM_SEALED_KEY_BYTES];
};

struct stream_position {
	const struct hash *file;
	uint64_t index;
	bool is_last;
};

/* `out` is STREAM_SEGMENT_EXTRA_BYTES larger than `clear`. */
void stream_encrypt(uint8_t *out, struct bytes clear,
		    const struct stream_key *key, struct stream_position at);
/* Returns false unless `segment` was encrypted with this key and position. */
bool stream_decrypt(uint8_t *out, struct bytes segment,
		    const struct stream_key *key,
		    struct stream_position at) MUST_USE;

/* Returns false if `recipient` is not a valid point. */
bool stream_key_seal(struct stream_sealed_key *out,
		     const struct stream_key *key,
		     const struct public_key *recipient) MUST_USE;
/* `recipient` must not be in a token. */
bool stream_key_open(struct stream_key *out,
		     const struct stream_sealed_key *sealed,
		     const struct secret_key *recipient) MUST_USE;

#endif
