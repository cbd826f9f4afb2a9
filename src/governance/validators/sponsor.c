#include "governance/validators/sponsor.h"

#include "governance/internal.h"

void sponsor_proof_digest(struct hash *out, const struct hash *genesis,
			  const struct public_key *node)
{
	uint8_t input[HASH_BYTES + PUBLIC_KEY_BYTES];
	struct writer w;

	writer_init(&w, input, sizeof(input));
	write_bytes(&w, genesis->b, HASH_BYTES);
	write_bytes(&w, node->b, PUBLIC_KEY_BYTES);
	hash_bytes(out, "bcai-gov/sponsor/1", input, w.size);
}

/* Without a proof, a validator could occupy the voting key of a grant that has
 * not settled yet. SPEC token-power 7. */
static enum err check_proof(const struct governance *g,
			    const struct payload_sponsor *s,
			    struct err_text *text)
{
	struct hash digest;

	if (!governance_token(g))
		return ERR_OK;
	sponsor_proof_digest(&digest, &g->genesis, &s->node);
	if (sign_verify(&s->node, digest.b, HASH_BYTES, &s->proof))
		return ERR_OK;
	return err_set(
		text, ERR_BAD_SIGNATURE,
		"the node key's proof is missing or invalid; \"validator "
		"declare\" on that node prints it");
}

enum err sponsor_check(const struct governance *g, uint32_t sender,
		       const struct payload_sponsor *s, struct err_text *text)
{
	if (governance_token(g) && !power_seat_of(g, sender, NULL))
		return err_set(
			text, ERR_CANNOT_SPONSOR,
			"in this network only validators can sponsor a node");
	if (!governance_counts_heads(g) && !governance_token(g))
		return err_set(text, ERR_CANNOT_SPONSOR,
			       "this network weights votes by stake");
	if (governance_member_state(g, sender) != MEMBER_ACTIVE)
		return err_set(text, ERR_CANNOT_SPONSOR, "it is not a member");
	if (g->accounts.list[sender].funded >= LIMIT_SPONSORED_NODES)
		return err_set(text, ERR_CANNOT_SPONSOR,
			       "it has sponsored %u nodes, which is the limit",
			       LIMIT_SPONSORED_NODES);
	if (g->accounts.count >= LIMIT_ACCOUNTS)
		return err_set(text, ERR_TOO_MANY_ACCOUNTS, "%u",
			       g->accounts.count);
	if (!public_key_is_usable(&s->node))
		return err_set(text, ERR_UNUSABLE_RECIPIENT,
			       "the node key is not a valid public key");

	const enum err err = member_check_new_key(g, &s->node, false, text);

	return err ? err : check_proof(g, s, text);
}

void sponsor_apply(struct governance *g, const struct governance_context *ctx,
		   const struct payload_sponsor *s)
{
	accounts_mark(&g->accounts,
		      account_make(g, &s->node, ctx->height, ctx->account));
}

enum err sponsor_check_sender(const struct governance *g, uint32_t sender,
			      const struct payload *p, struct err_text *text)
{
	const struct governance_account *x = &g->accounts.list[sender];

	/* Without transfers, only sponsored accounts have a funder. */
	if (!governance_counts_heads(g) || x->funder == NO_ACCOUNT)
		return ERR_OK;
	if (payload_kind_is_automatic(p->kind) || p->kind == PAYLOAD_REPLACE ||
	    p->kind == PAYLOAD_LEAVE ||
	    validator_plan_weight(&g->settings.validators, &x->key) > 0)
		return ERR_OK;
	return err_set(text, ERR_NOT_MEMBER,
		       "it belongs to a node that is not a validator");
}
