#include "db/checkpoint_note.h"

#include "base/assert.h"
#include "db/blockstore.h"

#include <stdlib.h>

#define ATTESTATION_DOMAIN "bcai-gov/checkpoint-note/1"

void checkpoint_note_put(struct store_batch *to, const struct hash *genesis,
			 const struct checkpoint *own,
			 const struct signature *signature)
{
	const struct store_key at = key_missing_checkpoint(own->height);
	uint8_t raw[HASH_BYTES + CHECKPOINT_BYTES + SIGNATURE_BYTES];
	struct hash digest;
	struct writer w;

	checkpoint_digest(&digest, genesis, own);
	writer_init(&w, raw, sizeof(raw));
	write_bytes(&w, digest.b, HASH_BYTES);
	checkpoint_write(&w, own);
	if (signature)
		write_bytes(&w, signature->b, SIGNATURE_BYTES);
	assert(!w.bad);
	blockstore_put(to, &at, raw, w.size);
}

bool checkpoint_note_get(struct store *s, struct checkpoint_note *out,
			 const struct hash *genesis, uint64_t height)
{
	const struct store_key at = key_missing_checkpoint(height);
	struct hash digest;
	struct reader r;
	uint8_t *raw;
	size_t size;

	*out = (struct checkpoint_note){.has_record = false};
	if (blockstore_get(s, &at, &raw, &size))
		return false;
	reader_init(&r, raw, size);
	read_copy(&r, out->digest.b, HASH_BYTES);
	checkpoint_read(&r, &out->record);
	checkpoint_digest(&digest, genesis, &out->record);
	out->has_record = !r.bad && out->record.height == height &&
			  hash_equal(&digest, &out->digest);
	read_copy(&r, out->signature.b, SIGNATURE_BYTES);
	out->has_signature = out->has_record && !r.bad;
	free(raw);
	return true;
}

bool checkpoint_note_is_signed(const struct checkpoint_note *note,
			       const struct public_key *key)
{
	uint8_t message[CHECKPOINT_SIGN_BYTES];

	checkpoint_sign_bytes(message, &note->digest);
	return note->has_signature &&
	       sign_verify(key, message, sizeof(message), &note->signature);
}

void checkpoint_note_attest(struct signature *out, const struct secret_key *key,
			    const struct hash *genesis,
			    const struct checkpoint *own)
{
	struct hash digest, message;

	checkpoint_digest(&digest, genesis, own);
	hash_bytes(&message, ATTESTATION_DOMAIN, digest.b, HASH_BYTES);
	sign_message(out, secret_key_transport(key), message.b, HASH_BYTES);
}

bool checkpoint_note_is_attested(const struct checkpoint_note *note,
				 const struct secret_key *key)
{
	struct hash message;

	hash_bytes(&message, ATTESTATION_DOMAIN, note->digest.b, HASH_BYTES);
	return note->has_signature &&
	       sign_verify(secret_key_public(secret_key_transport(key)),
			   message.b, HASH_BYTES, &note->signature);
}
