#include "bridge/signing/key_proof.h"

#include "bridge/checks/binding.h"
#include "bridge/mainchain.h"
#include "bridge/signing/rotations.h"

#include <stdlib.h>

/* Build a proof from the signatures `s` of the signers of `epoch` on `chain`.
 * Returns false unless the hash of that signer set is `wanted`. */
static bool take(struct key_proof *out, const struct governance *g,
		 uint64_t chain, uint64_t epoch, const struct hash *wanted,
		 const struct chain_signatures *s)
{
	uint32_t count =
		s->by_seat ? signing_members(g, chain, epoch, out->members,
					     out->signatures, s)
			   : 0;
	struct hash members;

	if (count == 0)
		return false;
	chain_members_hash(&members, out->members, count);
	out->shown.chain = chain;
	out->shown.gateway = governance_chain(g, chain)->contracts.gateway;
	out->shown.certificate = (struct chain_certificate){
		.members = out->members,
		.signature = out->signatures,
		.count = count,
	};
	return hash_equal(&members, wanted);
}

/* Use their certificate for the next rotation. */
static bool take_rotation(struct key_proof *out, const struct governance *g,
			  uint64_t chain, uint64_t epoch,
			  const struct hash *wanted)
{
	const struct chain_rotation *r =
		governance_rotation(g, chain, epoch + 1);
	struct chain_member next[LIMIT_VALIDATORS];
	struct hash members;
	uint32_t count;

	if (!r || !r->certified)
		return false;
	count = signing_members(g, chain, epoch + 1, next, NULL, NULL);
	chain_members_hash(&members, next, count);
	chain_rotate_digest(&out->shown.struct_hash, NULL, epoch + 1, &members);
	return take(out, g, chain, epoch, wanted, &r->signatures);
}

static bool take_batch(struct key_proof *out, const struct governance *g,
		       const struct chain_batch *b, const struct hash *wanted)
{
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	struct chain_batch_data data = {
		.epoch = b->epoch,
		.nonce = b->nonce,
		.deadline_s = b->deadline_s,
		.emergency = b->emergency,
		.calls = calls,
	};
	uint8_t *memory = NULL;

	if (b->settled.outcome != CHAIN_PENDING)
		return false;
	if (b->cancel_certified) {
		chain_cancel_digest(&out->shown.struct_hash, NULL, b->epoch,
				    b->nonce);
		return take(out, g, b->chain, b->epoch, wanted, &b->cancel);
	}
	if (!b->certified)
		return false;
	data.call_count = governance_batch_calls(g, b, calls, &memory);
	chain_batch_digest(&out->shown.struct_hash, NULL, &data);
	free(memory);
	return take(out, g, b->chain, b->epoch, wanted, &b->signatures);
}

static bool take_anchor(struct key_proof *out, const struct governance *g,
			const struct hash *wanted)
{
	uint32_t count = governance_anchor_count(g);
	const struct chain_anchor *a =
		count ? governance_anchor_at(g, count - 1) : NULL;

	if (!a || !a->certified || a->settled.outcome != CHAIN_PENDING)
		return false;
	chain_anchor_digest(&out->shown.struct_hash, NULL, &a->data);
	return take(out, g, governance_main_chain(g)->id, a->data.epoch, wanted,
		    &a->signatures);
}

bool key_proof_find(struct key_proof *out, const struct bridge_chain *c,
		    uint64_t epoch)
{
	const struct governance *g = client_governance(c);
	const struct chain_state *state = client_state(c);
	struct chain_member members[LIMIT_VALIDATORS];
	struct hash wanted;

	chain_members_hash(&wanted, members,
			   gateway_members(c, epoch, members, NULL, NULL));
	if (take_rotation(out, g, state->id, epoch, &wanted))
		return true;
	/* Anchors are signed for the main chain's gateway. If its domain is
	 * salted, only a gateway that knows the salt can verify them. */
	if ((!governance_main_chain(g)->salted || binding_is_ours(c)) &&
	    take_anchor(out, g, &wanted))
		return true;
	for (uint64_t n = state->settled; n < state->next_nonce; n++)
		if (take_batch(out, g, governance_batch(g, state->id, n),
			       &wanted))
			return true;
	return false;
}

bool key_proof_is_ready(const struct bridge_chain *c, uint64_t epoch)
{
	struct key_proof proof;

	return !c->head.at.has_terms || key_proof_find(&proof, c, epoch);
}
