/* SPEC main-chain 7: what the vault holds is what the state says it holds. Both
 * are sums over deposits and releases, compared as of the same final block. */
#include "node/bridge/mainchain.h"

#include "base/log.h"

#include <inttypes.h>

static bool has_released_since(const struct chain_client *c, uint64_t block)
{
	const struct chain_state *state = client_state(c);

	for (uint64_t n = c->bygone.nonce; n < state->next_nonce; n++) {
		const struct chain_batch *b =
			governance_batch(client_governance(c), state->id, n);

		if (b->settled.block > block && b->proposal == 0)
			return true;
	}
	return false;
}

static uint64_t released_since(struct chain_client *c, uint64_t block)
{
	const struct governance *g = client_governance(c);
	uint32_t *bygone = &c->bygone.withdrawals;
	uint64_t sum = 0;

	for (uint32_t i = *bygone + 1; i <= governance_withdrawal_count(g);
	     i++) {
		const struct chain_withdrawal *w = governance_withdrawal(g, i);
		bool released = w->state == WITHDRAWAL_RELEASED;

		if (released &&
		    governance_batch(g, c->config->chain_id, w->nonce)
				    ->settled.block > block)
			sum += w->amount;
		else if (i == *bygone + 1 &&
			 (released || w->state == WITHDRAWAL_RETURNED))
			*bygone = i;
	}
	return sum;
}

/* The state may have settled what came later. */
static uint64_t total_at(struct chain_client *c, uint64_t block)
{
	const struct governance *g = client_governance(c);
	const struct chain_state *state = client_state(c);
	uint64_t total = state->vault;

	/* Asked first, since one withdrawal may stay open for years. */
	if (has_released_since(c, block))
		total += released_since(c, block);
	for (uint64_t n = state->next_deposit;
	     n > 0 && governance_chain_deposit(g, n - 1)->block > block; n--)
		total -= governance_chain_deposit(g, n - 1)->amount;
	return total;
}

/* The state does not keep how much it has written off, and when. */
static bool may_have_lost_since(const struct chain_client *c, uint64_t block)
{
	const struct chain_state *state = client_state(c);

	for (uint64_t n = c->bygone.nonce; n < state->next_nonce; n++) {
		const struct chain_batch *b =
			governance_batch(client_governance(c), state->id, n);

		if (b->settled.block > block &&
		    (b->foreign || b->settled.outcome == CHAIN_FAILED))
			return true;
	}
	return false;
}

bool vault_check_compare(struct chain_client *c, const struct reading *r)
{
	struct vault_check *v = &c->vault;
	uint64_t wanted = total_at(c, r->block);
	bool differed = v->known && !v->equal;

	if (r->total != wanted && may_have_lost_since(c, r->block))
		return false;
	v->total = r->total;
	v->equal = r->total == wanted;
	v->known = true;
	if (!v->equal && !differed) {
		log_error(CHAIN,
			  "ALARM: the vault on %s contains %" PRIu64
			  " micro-tokens, but the ledger records %" PRIu64
			  "; no stake is released until they match",
			  c->name, v->total, wanted);
		client_alert(c, "vault-differs", 0);
	} else if (v->equal && differed) {
		log_info(CHAIN, "the vault on %s matches the ledger again",
			 c->name);
	}
	return v->equal;
}
