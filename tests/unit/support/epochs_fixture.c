#include "tests/unit/support/epochs_fixture.h"

#include "base/assert.h"

#include <stdlib.h>

static void sign(struct certificate *c, struct signature *signatures,
		 const struct hash *genesis, struct secret_key *const *keys,
		 uint32_t count)
{
	uint8_t bytes[STATEMENT_BYTES];

	statement_bytes(bytes, genesis, &c->what);
	for (uint32_t i = 0; i < count; i++) {
		voter_set_add(&c->voters, i);
		sign_message(&signatures[i], keys[i], bytes, sizeof(bytes));
	}
	c->count = count;
	c->signatures = signatures;
}

struct bytes seal_of(struct arena *arena, const struct hash *genesis,
		     const struct block_header *last, uint32_t behind,
		     struct secret_key *const *keys, uint32_t count)
{
	struct epoch_seal *s = mem_alloc(sizeof(*s));
	struct statement *what = &s->certificate.what;
	struct signature signatures[VOTERS_MAX];
	struct bytes out;
	struct writer w;
	uint8_t *raw;

	s->headers[0] = *last;
	block_digest(&what->digest, genesis, last);
	for (s->count = 1; s->count <= behind; s->count++) {
		struct block_header *h = &s->headers[s->count];

		*h = s->headers[s->count - 1];
		h->parent = what->digest;
		h->parent_view = h->view;
		h->view += 2;
		h->height++;
		h->payload = h->evidence = (struct hash){{0}};
		block_digest(&what->digest, genesis, h);
	}
	what->kind = VOTE_FINALIZE;
	what->epoch = last->epoch;
	what->view = s->headers[behind].view;
	sign(&s->certificate, signatures, genesis, keys, count);
	out.size = epoch_seal_size(s);
	raw = arena_alloc(arena, out.size);
	assert(raw);
	writer_init(&w, raw, out.size);
	epoch_seal_write(&w, s);
	assert(!w.bad);
	out.data = raw;
	free(s);
	return out;
}

struct bytes proof_of(struct arena *arena, const struct hash *genesis,
		      const struct validator_set *next, uint32_t behind,
		      struct secret_key *const *keys, uint32_t count)
{
	struct block_header last = {.epoch = next->epoch - 1,
				    .view = 7,
				    .height = 10 * next->epoch,
				    .payload = {{1}}};
	struct bytes seal, out;
	struct writer w;
	uint8_t *raw;

	validator_set_hash(&last.set_change, genesis, next);
	seal = seal_of(arena, genesis, &last, behind, keys, count);
	out.size = epoch_proof_size(next, seal);
	raw = arena_alloc(arena, out.size);
	assert(raw);
	writer_init(&w, raw, out.size);
	epoch_proof_write(&w, next, seal);
	assert(!w.bad && w.size == out.size);
	out.data = raw;
	return out;
}
