/* What validators sign for a chain: SPEC main-chain 4.3. */
#include "governance/bridge/chains.h"

#include "base/arena.h"
#include "base/protocol.h"
#include "governance/internal.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

bool chain_has_signed(const struct chain_signatures *s, uint32_t validator)
{
	static const struct evm_signature none;

	return s->by_seat && validator < LIMIT_VALIDATORS &&
	       memcmp(&s->by_seat[validator], &none, sizeof(none)) != 0;
}

void signatures_add(struct chain_signatures *s, uint32_t seat, uint64_t weight,
		    const struct evm_signature *signature)
{
	if (!s->by_seat)
		s->by_seat = mem_alloc(LIMIT_VALIDATORS * sizeof(*s->by_seat));
	s->by_seat[seat] = *signature;
	s->count++;
	s->weight += weight;
}

void signatures_drop(struct chain_signatures *s)
{
	free(s->by_seat);
	s->by_seat = NULL;
}

void signatures_restart(struct chain_signatures *s)
{
	signatures_drop(s);
	memset(s, 0, sizeof(*s));
}

/* Who signs, and by which address. */
struct signer {
	uint32_t seat;
	uint64_t weight;
	const struct evm_address *address; /* NULL: none that is its own */
};

/* What a signature can be of. */
struct subject {
	const struct chain_signatures *signatures;
	struct hash digest;
	bool again; /* it was settled, and its chain may have lost it */
	uint32_t proposal;
	bool settled;
	const char *closed; /* why none is taken; NULL: one is */
};

static enum err find_batch(const struct governance *g, struct subject *out,
			   uint64_t height, const struct payload_chain_sign *s,
			   struct err_text *text)
{
	const struct chain_batch_entry *b =
		chain_batch_of(g, s->chain, s->number);

	if (!b)
		return err_set(text, ERR_UNKNOWN_BATCH,
			       "batch %" PRIu64 " of chain %" PRIu64, s->number,
			       s->chain);
	out->proposal = b->b.proposal;
	out->settled = b->b.settled.outcome != CHAIN_PENDING;
	if (s->kind == CHAIN_BATCH) {
		out->signatures = &b->b.signatures;
		out->closed = b->b.cancelling
				      ? "the chain batch is being cancelled"
				      : NULL;
	} else {
		bool any =
			governance_protocol(g, height) >= PROTOCOL_CANCELLATION;

		out->signatures = &b->b.cancel;
		out->closed =
			any || b->b.cancelling
				? NULL
				: "the chain batch is not being cancelled";
	}
	out->digest = out->signatures->digest;
	out->again =
		chain_batch_again(g, b, (enum chain_kind)s->kind, &out->digest);
	/* An ordinary cancellation may have been in transit while the chain
	 * batch was settled. It is no evidence that the chain has lost
	 * anything. */
	if (out->again &&
	    (s->lost || !governance_batch_has_expired(g, &b->b))) {
		out->settled = false;
		out->closed = NULL;
	}
	return ERR_OK;
}

static enum err find_anchor(const struct governance *g, struct subject *out,
			    const struct payload_chain_sign *s,
			    struct err_text *text)
{
	const struct anchor_entry *a = anchor_of(g, s->number);

	if (!a || s->chain != g->chains.main->s.id)
		return err_set(text, ERR_UNKNOWN_BATCH,
			       "anchor of height %" PRIu64 " on chain %" PRIu64,
			       s->number, s->chain);
	out->signatures = &a->a.signatures;
	out->digest = out->signatures->digest;
	out->settled = a->a.settled.outcome != CHAIN_PENDING;
	return ERR_OK;
}

static enum err find_rotation(const struct governance *g, struct subject *out,
			      const struct payload_chain_sign *s,
			      struct err_text *text)
{
	const struct rotation_entry *e = rotation_of(g, s->chain, s->number);

	if (!e)
		return err_set(text, ERR_UNKNOWN_BATCH,
			       "no signer change to gateway epoch %" PRIu64
			       " on chain %" PRIu64,
			       s->number, s->chain);
	out->signatures = &e->r.signatures;
	out->digest = out->signatures->digest;
	out->settled = e->r.certified;
	return ERR_OK;
}

static enum err find_subject(const struct governance *g, struct subject *out,
			     uint64_t height,
			     const struct payload_chain_sign *s,
			     struct err_text *text)
{
	memset(out, 0, sizeof(*out));
	if (s->kind == CHAIN_ANCHOR)
		return find_anchor(g, out, s, text);
	if (s->kind == CHAIN_BATCH || s->kind == CHAIN_CANCEL)
		return find_batch(g, out, height, s, text);
	if (s->kind == CHAIN_ROTATE && g->validators.begun)
		return find_rotation(g, out, s, text);
	return err_set(text, ERR_MALFORMED, "unknown chain signature kind %u",
		       s->kind);
}

/* One alert a thing and validator is enough. */
static bool is_told(const struct governance *g, uint32_t account,
		    const struct payload_chain_sign *s)
{
	for (uint32_t i = 1; i <= governance_alert_count(g); i++) {
		const struct alert *a = governance_alert(g, i);

		if (a->kind == DETECT_MISCONDUCT && a->account[0] == account &&
		    a->figure[0] == s->kind && a->figure[1] == s->number &&
		    a->figure[4] == s->chain)
			return true;
	}
	return false;
}

/* A signature that was on its way while validators changed. */
static bool was_to_be_signed(const struct governance *g,
			     const struct payload_chain_sign *s)
{
	if (s->kind == CHAIN_ROTATE)
		return false;
	if (s->kind == CHAIN_ANCHOR)
		return anchor_had_digest(g, anchor_of(g, s->number),
					 &s->digest);
	return chain_batch_had_digest(g, chain_batch_of(g, s->chain, s->number),
				      &s->digest);
}

static enum err check_open(const struct governance *g, uint32_t account,
			   uint32_t seat, const struct subject *what,
			   const struct payload_chain_sign *s,
			   struct err_text *text)
{
	if (!hash_equal(&what->digest, &s->digest) && was_to_be_signed(g, s))
		return err_set(text, ERR_WRONG_STATE,
			       "the signature is for an earlier set of gateway "
			       "signers, or for an expired chain batch");
	if (!hash_equal(&what->digest, &s->digest))
		return is_told(g, account, s)
			       ? err_set(text, ERR_CHAIN_SETTLED,
					 "it is already recorded that the "
					 "validator signed a different digest")
			       : ERR_OK;
	if (what->settled)
		return err_set(text, ERR_CHAIN_SETTLED,
			       "number %" PRIu64 " is already settled",
			       s->number);
	if (what->closed)
		return err_set(text, ERR_WRONG_STATE, "%s", what->closed);
	if (chain_has_signed(what->signatures, seat))
		return err_set(text, ERR_CHAIN_SETTLED,
			       "the validator has already signed it");
	return ERR_OK;
}

/* Those of now; but a rotation is signed by the validators whom the gateway
 * knows until then, also when their epoch is over. */
static enum err find_signer(const struct governance *g, struct signer *out,
			    uint32_t account,
			    const struct payload_chain_sign *s,
			    struct err_text *text)
{
	const struct public_key *key = &g->accounts.list[account].key;
	const struct rotation_entry *e =
		s->kind == CHAIN_ROTATE ? rotation_of(g, s->chain, s->number)
					: NULL;
	const struct validator_set *set;
	enum err err;

	if (!e) {
		err = seat_check(g, account, &out->seat, text);
		if (err)
			return err;
		out->weight = g->chains.seats[out->seat].weight;
		out->address = seat_address(g, out->seat);
		return ERR_OK;
	}
	set = governance_validators(g, e->r.signed_by);
	out->seat = validator_set_find(set, key);
	if (out->seat == set->count)
		return err_set(text, ERR_NOT_VALIDATOR,
			       "the signer is not in the validator set that "
			       "must sign this change of gateway signers");
	out->weight = set->list[out->seat].weight;
	out->address = is_nobodys(&e->before[out->seat], key)
			       ? NULL
			       : &e->before[out->seat];
	return ERR_OK;
}

enum err chain_sign_check(const struct governance *g,
			  const struct governance_context *ctx,
			  const struct payload_chain_sign *s,
			  struct err_text *text)
{
	struct evm_address address;
	struct subject what;
	struct signer signer;
	char label[NODE_LABEL_BYTES];
	enum err err = find_signer(g, &signer, ctx->account, s, text);

	if (err)
		return err;
	if (!signer.address)
		return err_set(text, ERR_NOT_LINKED,
			       "validator %s has not linked an EVM address",
			       account_label(label, g, ctx->account));
	err = find_subject(g, &what, ctx->height, s, text);
	if (!err)
		err = check_open(g, ctx->account, signer.seat, &what, s, text);
	if (err || ctx->admits)
		return err;
	if (!evm_recover(&address, &s->digest, &s->signature) ||
	    !evm_address_equal(&address, signer.address))
		return err_set(text, ERR_BAD_SIGNATURE,
			       "it was not made by the validator's linked EVM "
			       "address");
	return ERR_OK;
}

static unsigned __int128 first_half(const struct hash *h)
{
	unsigned __int128 v = 0;

	for (size_t i = 0; i < 16; i++)
		v = v << 8 | h->b[i];
	return v;
}

void chain_sign_apply(struct governance *g,
		      const struct governance_context *ctx,
		      const struct payload_chain_sign *s)
{
	struct chain_batch_entry *b = NULL;
	struct subject what;
	struct signer signer;
	enum err err = find_signer(g, &signer, ctx->account, s, NULL);

	if (!err)
		err = find_subject(g, &what, ctx->height, s, NULL);
	assert(!err);
	if (!hash_equal(&what.digest, &s->digest)) {
		struct alert alert = {
			.kind = DETECT_MISCONDUCT,
			.account_count = 1,
			.account = {ctx->account},
			.figure = {s->kind, s->number, first_half(&s->digest),
				   first_half(&what.digest), s->chain},
		};

		watch_raise(g, what.proposal, &alert);
		return;
	}
	if (s->kind == CHAIN_ANCHOR) {
		struct anchor_entry *a = anchor_of(g, s->number);

		signatures_add(&a->a.signatures, signer.seat, signer.weight,
			       &s->signature);
		anchor_signed(g, a);
		return;
	}
	if (s->kind == CHAIN_ROTATE) {
		struct rotation_entry *e = rotation_of(g, s->chain, s->number);

		signatures_add(&e->r.signatures, signer.seat, signer.weight,
			       &s->signature);
		rotation_signed(g, e);
		return;
	}
	b = chain_batch_of(g, s->chain, s->number);
	if (what.again)
		chain_batch_renew(g, b, (enum chain_kind)s->kind);
	signatures_add(s->kind == CHAIN_BATCH ? &b->b.signatures : &b->b.cancel,
		       signer.seat, signer.weight, &s->signature);
	chain_batch_signed(g, b, (enum chain_kind)s->kind);
}
