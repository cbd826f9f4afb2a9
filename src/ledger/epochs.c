#include "ledger/epochs.h"

#include "base/arena.h"

#include <stdlib.h>

bool epochs_check_signature(void *context, const struct public_key *key,
			    const void *bytes, size_t size,
			    const struct signature *signature)
{
	(void)context;
	return sign_verify(key, bytes, size, signature);
}

enum err epochs_electorate(struct electorate *out,
			   const struct validator_set *s)
{
	struct voter voters[LIMIT_VALIDATORS];

	for (uint32_t i = 0; i < s->count; i++) {
		voters[i].key = s->list[i].key;
		voters[i].weight = s->list[i].weight;
	}
	return electorate_init(out, s->epoch, voters, s->count);
}

enum err epochs_first(struct electorate *out, const struct genesis *g)
{
	struct voter voters[LIMIT_VALIDATORS];

	for (uint32_t i = 0; i < g->validator_count; i++) {
		voters[i].key = g->validators[i].key;
		voters[i].weight = g->validators[i].weight;
	}
	return electorate_init(out, 0, voters, g->validator_count);
}

static struct bytes set_bytes(uint8_t raw[VALIDATOR_SET_BYTES_MAX],
			      const struct validator_set *s)
{
	struct writer w;

	writer_init(&w, raw, VALIDATOR_SET_BYTES_MAX);
	validator_set_write(&w, s);
	return (struct bytes){raw, w.size};
}

size_t epoch_proof_size(const struct validator_set *s, struct bytes seal)
{
	uint8_t raw[VALIDATOR_SET_BYTES_MAX];

	return 4 + set_bytes(raw, s).size + seal.size;
}

void epoch_proof_write(struct writer *w, const struct validator_set *s,
		       struct bytes seal)
{
	uint8_t raw[VALIDATOR_SET_BYTES_MAX];
	struct bytes set = set_bytes(raw, s);

	write_blob(w, set.data, set.size);
	write_bytes(w, seal.data, seal.size);
}

bool epoch_proof_read(struct validator_set *next, struct epoch_seal *seal,
		      struct bytes proof)
{
	struct reader r, inner;
	struct bytes set;

	reader_init(&r, proof.data, proof.size);
	set = read_blob(&r, VALIDATOR_SET_BYTES_MAX);
	if (r.bad)
		return false;
	reader_init(&inner, set.data, set.size);
	if (!validator_set_read(&inner, next) || !reader_done(&inner))
		return false;
	epoch_seal_read(&r, seal);
	return reader_done(&r);
}

/* SPEC ledger 7.9. Returns the reason why the proof is invalid, or NULL after
 * advancing *e to the next validator set. */
static const char *turn(struct electorate *e, struct epoch_seal *seal,
			struct bytes proof, const struct hash *genesis)
{
	struct validator_set next;
	struct electorate after;
	struct hash named;

	if (!epoch_proof_read(&next, seal, proof))
		return "it is malformed";
	validator_set_hash(&named, genesis, &next);
	if (next.epoch != e->epoch + 1 ||
	    !hash_equal(&named, &seal->headers[0].set_change))
		return "the previous epoch named a different validator set";
	if (epoch_seal_verify(seal, e, genesis, epochs_check_signature, NULL))
		return "it is not signed by a quorum of the previous validator "
		       "set";
	if (epochs_electorate(&after, &next))
		return "its validator set is invalid";
	*e = after;
	return NULL;
}

enum err epochs_step(struct electorate *e, uint64_t *end_height,
		     struct bytes proof, const struct hash *genesis)
{
	struct epoch_seal *seal = mem_alloc(sizeof(*seal));
	const bool is_valid = !turn(e, seal, proof, genesis);

	if (is_valid)
		*end_height = seal->headers[0].height;
	free(seal);
	return is_valid ? ERR_OK : ERR_CHECK_FAILED;
}

enum err epochs_advance(struct electorate *e, uint32_t epoch,
			const struct epoch_proofs *proofs,
			const struct hash *genesis, struct err_text *text)
{
	struct epoch_seal *room;
	const char *wrong = NULL;

	if (epoch == e->epoch)
		return ERR_OK;
	room = mem_alloc(sizeof(*room));
	while (!wrong && e->epoch < epoch)
		wrong = e->epoch < proofs->count
				? turn(e, room, proofs->list[e->epoch], genesis)
				: "it is missing";
	free(room);
	if (!wrong)
		return ERR_OK;
	return err_set(text, ERR_CHECK_FAILED,
		       "cannot verify the proof of consensus epoch %u: %s",
		       e->epoch + 1, wrong);
}
