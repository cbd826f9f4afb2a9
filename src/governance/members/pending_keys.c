/* Pending keys: the new keys of approved replacements, which can read and cast
 * a first ballot before the delay has passed. SPEC members 6.9. */
#include "governance/authority/protection.h"
#include "governance/hidden/proxy_ballots.h"
#include "governance/internal.h"

#include <inttypes.h>

/* The owner cannot object to a contested replacement. */
static bool gives_rights(const struct governance *g,
			 const struct register_act *a)
{
	return a->kind == REGISTER_REPLACE && a->state == REGISTER_DELAYED &&
	       !a->is_contested && !a->by_wallet && register_is_approved(g, a);
}

bool governance_find_pending_key(const struct governance *g, uint32_t *account,
				 const struct public_key *key)
{
	const uint32_t member = reserved_keys_member(&g->roll, key);

	if (member == NO_ACCOUNT || !protection_applies(g) ||
	    !rule_applies(g, PROTOCOL_PENDING_KEYS))
		return false;
	for (const struct register_act *a = register_act_of(
		     g, governance_profile(g, member)->last_pending);
	     a; a = register_act_of(g, a->previous_pending))
		if (gives_rights(g, a) && public_key_equal(&a->new_key, key)) {
			*account = member;
			return true;
		}
	return false;
}

enum err pending_key_check(const struct governance *g,
			   const struct governance_context *ctx,
			   const struct payload *payload, struct err_text *text)
{
	if (payload->kind != PAYLOAD_VOTE)
		return err_set(text, ERR_UNKNOWN_ACCOUNT,
			       "this key can only vote until its recovery has "
			       "taken effect");
	if (ctx->nonce < PENDING_NONCE_MIN)
		return err_set(text, ERR_MALFORMED,
			       "a key whose recovery is pending needs a nonce "
			       "of at least %" PRIu64,
			       PENDING_NONCE_MIN);
	for (uint32_t i = 0; i < payload->vote.count && i < LIMIT_TX_BALLOTS;
	     i++) {
		const struct ballot *b = &payload->vote.ballots[i];
		const struct governance_ballot *held = governance_ballot_of(
			g, b->proposal, ctx->account, NULL);

		if (ballot_voter(b, ctx->account) != ctx->account)
			return err_set(text, ERR_KEY_TOO_NEW,
				       "this key cannot vote as a proxy until "
				       "its recovery has taken effect");
		if (held && held->nonce == ctx->nonce)
			return err_set(text, ERR_REPLAY,
				       "nonce %" PRIu64 " has cast the ballot "
				       "on proposal %u",
				       ctx->nonce, b->proposal);
	}
	return ERR_OK;
}
