#include "tests/unit/support/vouch_fixture.h"

#include "base/assert.h"
#include "ledger/batch_fault.h"
#include "tests/unit/support/batch_seal.h"

#include <stdlib.h>
#include <string.h>

#define SMALL_BYTES 110u

struct tx vouched_tx(uint8_t *raw, size_t size, const struct hash *genesis,
		     bool forged)
{
	/* Subtract two tags, the signature with its length, and the body's
	 * length. */
	size_t body_size = size - 3 - SIGNATURE_BYTES - (size > 196 ? 2 : 1);
	struct secret_key *key = secret_key_new();
	uint8_t *body = mem_alloc(body_size);
	struct tx tx = {0};
	struct writer w;

	body[0] = 0x0a;
	body[1] = PUBLIC_KEY_BYTES;
	memcpy(body + 2, secret_key_public(key)->b, PUBLIC_KEY_BYTES);
	tx_compute_id(&tx.id, genesis, (struct bytes){body, body_size});
	sign_message(&tx.signature, key, tx.id.b, HASH_BYTES);
	tx.signature.b[0] ^= forged;
	writer_init(&w, raw, size);
	tx_join(&w, (struct bytes){body, body_size}, &tx.signature);
	assert(!w.bad && w.size == size);
	tx.raw = (struct bytes){raw, size};
	free(body);
	secret_key_free(&key);
	return tx;
}

static struct bytes seal(struct hash *digest, struct arena *arena,
			 const struct vouched *v)
{
	size_t size = v->size ? v->size : SMALL_BYTES;
	uint8_t small[SMALL_BYTES];
	const struct tx other =
		vouched_tx(small, sizeof(small), v->genesis, false);
	const struct tx shown = vouched_tx(arena_alloc(arena, size), size,
					   v->genesis, v->forged);
	struct batch_builder b;

	batch_begin(&b, arena_alloc(arena, LIMIT_BATCH_BYTES),
		    LIMIT_BATCH_BYTES, v->genesis, VOUCHED_ORIGIN,
		    VOUCHED_SEQUENCE);
	for (uint32_t i = 0; i == 0 || i < v->count; i++) {
		bool fits = batch_add(&b, i == v->index ? &shown : &other);

		assert(fits);
	}
	/* The batch's origin is irrelevant to the evidence. */
	return batch_seal(&b, digest, v->key);
}

struct bytes vouched_evidence(const struct vouched *v)
{
	static const char DOMAIN[] = "bcai-gov/vouch/1";
	uint8_t vouch[sizeof(DOMAIN) - 1 + 4 + HASH_BYTES], *raw;
	struct evidence of_batch, e;
	struct hash digest;
	struct arena arena;
	struct batch batch;
	struct writer w;
	enum err err;

	arena_init(&arena, 4u * LIMIT_BATCH_BYTES);
	err = batch_parse(&batch, &arena, seal(&digest, &arena, v), NULL);
	if (err == ERR_OK)
		err = batch_fault_make(
			&of_batch, arena_alloc(&arena, BATCH_FAULT_BYTES_MAX),
			&arena, v->genesis, &batch, v->index, v->epoch);
	assert(err == ERR_OK);
	writer_init(&w, vouch, sizeof(vouch));
	write_bytes(&w, DOMAIN, sizeof(DOMAIN) - 1);
	write_u32(&w, v->epoch);
	write_bytes(&w, digest.b, HASH_BYTES);
	e = (struct evidence){
		.kind = EVIDENCE_FALSE_VOUCH,
		.epoch = v->epoch,
		.view = VOUCHED_SEQUENCE,
		.signer = v->signer,
		.first = {vouch, w.size},
		.second = of_batch.second,
	};
	sign_message(&e.first_signature, v->key, vouch, w.size);
	raw = mem_alloc(512 + e.second.size);
	writer_init(&w, raw, 512 + e.second.size);
	evidence_write(&w, &e);
	assert(!w.bad);
	arena_fini(&arena);
	return (struct bytes){raw, w.size};
}
