#include "governance/bridge/lost_nonces.h"

#include "crypto/evm_word.h"
#include "governance/bridge/chain_postponing.h"
#include "governance/internal.h"

bool batch_follows_gap(const struct governance *g, const struct chain_batch *b)
{
	const uint64_t restored_ms = gap_last(g).until_ms;

	return restored_ms > 0 && b->made_ms >= restored_ms;
}

bool batch_has_taken_nonce(const struct chain_batch *b)
{
	const struct bytes reason = {b->settled.reason, b->settled.reason_size};
	struct reader r;

	return b->foreign || abi_begin(&r, reason, "NonceTaken(bytes32)");
}

bool nonce_may_be_lost(const struct governance *g, uint64_t chain,
		       uint64_t nonce)
{
	const struct chain_entry *c = chain_of(g, chain);

	for (uint64_t n = nonce < c->s.next_nonce ? nonce : c->s.next_nonce;
	     n > 0 && batch_follows_gap(g, &c->batches[n - 1]->b); n--) {
		const struct chain_batch *b = &c->batches[n - 1]->b;

		if (!b->foreign && !b->emergency &&
		    b->settled.outcome == CHAIN_EXECUTED)
			return false;
	}
	return gap_last(g).until_ms > 0;
}

bool batch_proposal_precedes_gap(const struct governance *g,
				 const struct chain_batch *b)
{
	const struct entry *e = entry_of(g, b->proposal);

	return e && e->p.submitted_ms <= gap_last(g).from_ms;
}

bool batch_is_in_doubt(const struct governance *g, const struct chain_batch *b)
{
	const struct entry *e = entry_of(g, b->proposal);

	return e && attempt_may_be_lost(g, chain_of(g, b->chain), &e->p);
}

bool batch_nonce_is_open(const struct governance *g,
			 const struct chain_batch *b)
{
	const struct seats *by =
		&chain_batch_of(g, b->chain, b->nonce)->delay_reports;

	return b->settled.outcome == CHAIN_PENDING &&
	       !is_quorum(&g->chains, seats_weight(&g->chains, by), false);
}

const struct chain_batch *lost_nonce_first_open(const struct governance *g)
{
	const struct chain_state *main = governance_main_chain(g);

	if (!main)
		return NULL;
	for (uint64_t n = main->settled; n < main->next_nonce; n++) {
		const struct chain_batch *b = governance_batch(g, main->id, n);

		if (batch_nonce_is_open(g, b))
			return nonce_may_be_lost(g, main->id, n) ? b : NULL;
	}
	return NULL;
}

bool lost_nonce_is_unsettled(const struct governance *g)
{
	return lost_nonce_first_open(g) != NULL;
}

bool withdrawal_may_be_paid(const struct governance *g,
			    const struct chain_withdrawal *x)
{
	const struct chain_state *main = governance_main_chain(g);

	return x->due_ms <= gap_last(g).until_ms &&
	       nonce_may_be_lost(g, main->id, main->next_nonce);
}

/* Whether the chain batch has only refunds, or the last release. A closing
 * chain must not retry these, or a thief could keep it from closing. */
static bool releases_for_no_account(const struct governance *g,
				    const struct chain_batch *b)
{
	const struct chain_batch_entry *e =
		chain_batch_of(g, b->chain, b->nonce);

	for (uint32_t i = 0; i < e->withdrawal_count; i++)
		if (governance_withdrawal(g, e->withdrawals[i])->account !=
		    NO_ACCOUNT)
			return false;
	return e->withdrawal_count > 0;
}

bool release_may_be_lost(const struct governance *g,
			 const struct chain_batch *b)
{
	const struct chain_state *main = governance_main_chain(g);

	return b->chain == main->id &&
	       !(main->closing && releases_for_no_account(g, b)) &&
	       batch_has_taken_nonce(b) &&
	       nonce_may_be_lost(g, b->chain, b->nonce);
}
