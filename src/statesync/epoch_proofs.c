#include "statesync/epoch_proofs.h"

#include "base/assert.h"
#include "governance/records/records.h"
#include "ledger/epochs.h"
#include "ledger/statetree.h"

#include <stdlib.h>
#include <string.h>

void epoch_chain_fini(struct epoch_chain *l)
{
	for (uint32_t i = 0; i < l->last; i++)
		free((void *)l->proofs[i].data);
	free(l->proofs);
}

static struct bytes set_of(const struct epoch_chain *l, uint32_t epoch)
{
	struct reader r;

	assert(epoch > 0 && epoch <= l->last);
	reader_init(&r, l->proofs[epoch - 1].data, l->proofs[epoch - 1].size);
	return read_blob(&r, VALIDATOR_SET_BYTES_MAX);
}

void epoch_chain_validators(const struct epoch_chain *l, struct electorate *out,
			    uint32_t epoch)
{
	struct validator_set set;
	struct bytes raw;
	struct reader r;
	bool good;

	if (epoch == 0) {
		good = epochs_first(out, l->genesis) == ERR_OK;
	} else {
		raw = set_of(l, epoch);
		reader_init(&r, raw.data, raw.size);
		good = validator_set_read(&r, &set) &&
		       epochs_electorate(out, &set) == ERR_OK;
	}
	assert(good);
}

enum err epoch_chain_add(struct epoch_chain *l, struct bytes proof,
			 struct err_text *text)
{
	const uint32_t next = l->last + 1;
	struct electorate voters;
	enum err e;

	epoch_chain_validators(l, &voters, l->last);
	l->proofs = mem_grow(l->proofs, l->last * sizeof(*l->proofs),
			     next * sizeof(*l->proofs));
	l->proofs[l->last] = proof;
	e = epochs_advance(&voters, next,
			   &(struct epoch_proofs){l->proofs, next},
			   l->genesis_hash, text);
	if (!e)
		l->proofs[l->last++].data = mem_copy(proof.data, proof.size);
	return e;
}

struct bytes epoch_chain_seal(const struct epoch_chain *l, uint32_t epoch)
{
	const struct bytes set = set_of(l, epoch + 1);

	return (struct bytes){set.data + set.size,
			      l->proofs[epoch].size - 4 - set.size};
}

void epoch_chain_end(const struct epoch_chain *l, struct block_header *out,
		     uint32_t epoch)
{
	const struct bytes raw = epoch_chain_seal(l, epoch);
	struct epoch_seal *seal = mem_alloc(sizeof(*seal));
	struct reader r;

	reader_init(&r, raw.data, raw.size);
	epoch_seal_read(&r, seal);
	*out = seal->headers[0];
	free(seal);
}

/* An encoded set includes its length, so a prefix comparison suffices. */
static bool begins_with(struct bytes all, struct bytes set)
{
	return all.size >= set.size &&
	       memcmp(all.data, set.data, set.size) == 0;
}

uint32_t epoch_chain_fork(const struct epoch_chain *a,
			  const struct epoch_chain *b)
{
	for (uint32_t epoch = a->last < b->last ? a->last : b->last; epoch > 0;
	     epoch--) {
		if (!begins_with(set_of(a, epoch), set_of(b, epoch)))
			return epoch;
	}
	return 0;
}

bool epoch_chain_is_past(const struct epoch_chain *l,
			 const struct checkpoint *c)
{
	struct block_header end;

	if (c->epoch >= l->last)
		return false;
	epoch_chain_end(l, &end, c->epoch);
	return c->height > end.height;
}

bool epoch_chain_has_term(const struct epoch_chain *l, uint32_t epoch,
			  struct bytes record)
{
	return begins_with(record, set_of(l, epoch));
}

bool epoch_chain_certifies(const struct epoch_chain *l,
			   const struct checkpoint_certificate *c)
{
	struct electorate voters;

	if (c->checkpoint.epoch > l->last)
		return false;
	epoch_chain_validators(l, &voters, c->checkpoint.epoch);
	return checkpoint_certificate_verify(c, &voters, l->genesis_hash,
					     epochs_check_signature,
					     NULL) == ERR_OK;
}

bool shown_checkpoint_read(struct shown_checkpoint *out, struct bytes answer)
{
	struct reader r;

	reader_init(&r, answer.data, answer.size);
	out->raw = read_blob(&r, CHECKPOINT_CERTIFICATE_BYTES_MAX);
	out->proof = read_blob(&r, STATETREE_PROOF_BYTES_MAX);
	out->term = read_blob(&r, GOVERNANCE_RECORD_BYTES_MAX);
	if (!reader_done(&r))
		return false;
	reader_init(&r, out->raw.data, out->raw.size);
	checkpoint_certificate_read(&r, &out->certificate);
	return reader_done(&r);
}

/* SPEC snapshots 5.2. */
bool epoch_chain_is_in_state(const struct epoch_chain *l,
			     const struct shown_checkpoint *shown)
{
	const struct checkpoint *c = &shown->certificate.checkpoint;
	struct statetree_value proven, told;
	struct statetree_proof proof;
	struct governance_key key;
	struct arena arena;
	struct reader r;
	bool good;

	if (c->epoch == 0 || c->epoch > l->last)
		return c->epoch == 0;
	governance_key_term(&key, c->epoch);
	statetree_value_of(&told, shown->term);
	reader_init(&r, shown->proof.data, shown->proof.size);
	arena_init(&arena, (size_t)2 * STATETREE_PROOF_BYTES_MAX);
	good = statetree_proof_read(&r, &proof, &arena) == ERR_OK &&
	       statetree_verify(&proof, &c->state_root,
				(struct bytes){key.data, key.size},
				&proven) == STATETREE_PRESENT &&
	       statetree_value_equal(&proven, &told) &&
	       epoch_chain_has_term(l, c->epoch, shown->term);
	arena_fini(&arena);
	return good;
}
