#include "bridge/restored.h"

#include "bridge/chain_tasks.h"
#include "bridge/gateway_head.h"
#include "bridge/mainchain.h"
#include "governance/authority/gap.h"
#include "governance/bridge/lost_nonces.h"

/* Whether the state shows if the gateway has lost nonces below that of `b`.
 * Nonces are used in order, so the first nonce after the gap decides. */
static bool are_lost_nonces_known(struct bridge_chain *c,
				  const struct chain_batch *b)
{
	const struct governance *g = client_governance(c);
	uint64_t n = b->nonce;

	while (n > 0 &&
	       batch_follows_gap(g, governance_batch(g, b->chain, n - 1)))
		n--;

	const struct chain_batch *first = governance_batch(g, b->chain, n);
	const struct chain_task *t = task_find(c, CHAIN_BATCH, n);
	const bool is_delayed_as_ours =
		t && t->hold.until_s != 0 && t->hold.epoch != 0;

	return first == b || first->settled.outcome != CHAIN_PENDING ||
	       is_delayed_as_ours ||
	       (head_is_seen(c, 1) && c->head.at.next_nonce <= n);
}

bool restored_allows_signing(struct chain_task *t)
{
	const struct governance *g = client_governance(t->client);
	const struct chain_batch *b = task_batch(t);

	if (!batch_follows_gap(g, b) || !batch_proposal_precedes_gap(g, b))
		return true;
	if (batch_is_in_doubt(g, b))
		t->objects = true;
	else if (are_lost_nonces_known(t->client, b))
		return true;
	err_set(&t->problem, ERR_NOT_READY,
		"not signed: the proposal may have been executed before the "
		"restore");
	return false;
}

bool restored_defers_release(const struct bridge_chain *c, uint64_t nonce)
{
	const struct governance *g = client_governance(c);
	const struct chain_state *state = client_state(c);

	for (uint64_t n = state->settled; n < nonce; n++) {
		const struct chain_batch *b = governance_batch(g, state->id, n);

		if (b->proposal == 0 && !b->foreign &&
		    b->settled.outcome == CHAIN_PENDING &&
		    batch_follows_gap(g, b))
			return true;
	}
	return false;
}

bool restored_may_explain_anchor(const struct bridge_chain *c, uint64_t block)
{
	const struct governance *g = client_governance(c);
	const uint64_t restored_ms = gap_last(g).until_ms;

	if (restored_ms == 0)
		return false;
	for (uint32_t i = 0; i < governance_anchor_count(g); i++) {
		const struct chain_anchor *a = governance_anchor_at(g, i);

		if (a->made_ms >= restored_ms &&
		    a->settled.outcome == CHAIN_EXECUTED &&
		    a->settled.block <= block)
			return false;
	}
	return true;
}
