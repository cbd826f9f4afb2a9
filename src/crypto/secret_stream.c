#include "crypto/secret_stream.h"

#include <sodium.h>

#define HEADER_BYTES  crypto_secretstream_xchacha20poly1305_HEADERBYTES
#define CONTEXT_BYTES (HASH_BYTES + sizeof(uint64_t))

_Static_assert(HEADER_BYTES + crypto_secretstream_xchacha20poly1305_ABYTES ==
		       STREAM_SEGMENT_EXTRA_BYTES,
	       "header, tag and authenticator");
_Static_assert(STREAM_KEY_BYTES + crypto_box_SEALBYTES ==
		       STREAM_SEALED_KEY_BYTES,
	       "a sealed box");

static void write_context(uint8_t out[CONTEXT_BYTES], struct stream_position at)
{
	struct writer w;

	writer_init(&w, out, CONTEXT_BYTES);
	write_bytes(&w, at.file->b, HASH_BYTES);
	write_u64(&w, at.index);
}

static uint8_t tag_of(struct stream_position at)
{
	return at.is_last ? crypto_secretstream_xchacha20poly1305_TAG_FINAL
			  : crypto_secretstream_xchacha20poly1305_TAG_MESSAGE;
}

void stream_encrypt(uint8_t *out, struct bytes clear,
		    const struct stream_key *key, struct stream_position at)
{
	crypto_secretstream_xchacha20poly1305_state state;
	uint8_t context[CONTEXT_BYTES];

	write_context(context, at);
	crypto_secretstream_xchacha20poly1305_init_push(&state, out, key->b);
	crypto_secretstream_xchacha20poly1305_push(
		&state, out + HEADER_BYTES, NULL, clear.data, clear.size,
		context, sizeof(context), tag_of(at));
	secret_wipe(&state, sizeof(state));
}

bool stream_decrypt(uint8_t *out, struct bytes segment,
		    const struct stream_key *key, struct stream_position at)
{
	crypto_secretstream_xchacha20poly1305_state state;
	uint8_t context[CONTEXT_BYTES];
	uint8_t tag = 0;

	write_context(context, at);

	const bool is_valid =
		segment.size >= STREAM_SEGMENT_EXTRA_BYTES &&
		crypto_secretstream_xchacha20poly1305_init_pull(
			&state, segment.data, key->b) == 0 &&
		crypto_secretstream_xchacha20poly1305_pull(
			&state, out, NULL, &tag, segment.data + HEADER_BYTES,
			segment.size - HEADER_BYTES, context,
			sizeof(context)) == 0;

	secret_wipe(&state, sizeof(state));
	return is_valid && tag == tag_of(at);
}

bool stream_key_seal(struct stream_sealed_key *out,
		     const struct stream_key *key,
		     const struct public_key *recipient)
{
	uint8_t public[CURVE_KEY_BYTES];

	return curve_public_from_sign(public, recipient) &&
	       crypto_box_seal(out->b, key->b, sizeof(key->b), public) == 0;
}

bool stream_key_open(struct stream_key *out,
		     const struct stream_sealed_key *sealed,
		     const struct secret_key *recipient)
{
	uint8_t public[CURVE_KEY_BYTES];
	uint8_t secret[CURVE_KEY_BYTES];

	curve_secret_from_sign(secret, recipient);

	const bool is_open =
		curve_public_from_sign(public, secret_key_public(recipient)) &&
		crypto_box_seal_open(out->b, sealed->b, sizeof(sealed->b),
				     public, secret) == 0;

	secret_wipe(secret, sizeof(secret));
	return is_open;
}
