#include "governance/bridge/lost_releases.h"

#include "base/span.h"
#include "governance/accounts/stake.h"
#include "governance/bridge/lost_nonces.h"
#include "governance/bridge/stake_release.h"
#include "governance/internal.h"

/* ---- Debits ---- */

static uint64_t maturity_ms(const struct governance *g)
{
	return governance_param_global(&g->params, PARAM_STAKE_MATURITY_MS);
}

bool gap_may_hide_withdrawals(const struct governance *g, uint64_t length_ms)
{
	return length_ms >= maturity_ms(g) && governance_main_chain(g) &&
	       !governance_counts_heads(g) && !governance_token(g);
}

/* Whether a nonce that the state learns of at this time may have paid a lost
 * withdrawal. The bounds are narrow because a thief can name any account. */
static bool allows_debit(const struct governance *g, uint64_t time_ms)
{
	const uint64_t window_ms =
		governance_param_global(&g->params, PARAM_EXECUTION_WINDOW);

	return g->gap.long_until_ms > 0 &&
	       time_ms < later(g->gap.long_until_ms, window_ms);
}

static uint64_t free_stake(const struct governance *g, uint32_t account)
{
	return stake_free(
		&g->accounts.list[account],
		governance_param_global(&g->params, PARAM_ACCOUNT_MIN_STAKE));
}

/* Return the withdrawals that occupy the account's stake or its backing. */
static void reclaim_withdrawals(struct governance *g, uint32_t account,
				uint64_t amount)
{
	for (uint32_t n = g->chains.withdrawal_count; n > 0; n--) {
		struct withdrawal_entry *x = &g->chains.withdrawals[n - 1];
		const bool lacks_backing = claim_limit(g, account) < amount;

		if (!lacks_backing && free_stake(g, account) >= amount)
			return;
		if (x->w.state != WITHDRAWAL_WAITING ||
		    x->w.account == NO_ACCOUNT)
			continue;
		if (x->w.account == account ||
		    (lacks_backing && x->w.claimed < x->w.amount))
			withdrawal_return(g, x);
	}
}

static void reclaim_deposits(struct governance *g, uint32_t account,
			     uint64_t amount)
{
	for (uint32_t n = g->entry_count;
	     n > 0 && free_stake(g, account) < amount; n--) {
		struct entry *e = entry_of(g, n);

		if (e->p.proposer == account && e->p.deposit > 0) {
			deposit_return(g, e);
			pending_proposal(g, e);
		}
	}
}

/* Recreate the withdrawal, as far as its owner has backed stake. Returns its
 * number, or 0. */
static uint32_t debit(struct governance *g, const struct stake_release *release)
{
	struct governance_context ctx = block_context(g);
	struct payload_withdraw w = {release->to, release->amount};

	if (!release_has_owner(release) ||
	    !accounts_find(&g->accounts, &ctx.account, &release->owner) ||
	    member_is_invitation(g, ctx.account))
		return 0;
	reclaim_withdrawals(g, ctx.account, w.amount);
	if (w.amount > claim_limit(g, ctx.account))
		w.amount = claim_limit(g, ctx.account);
	reclaim_deposits(g, ctx.account, w.amount);
	if (w.amount > free_stake(g, ctx.account))
		w.amount = free_stake(g, ctx.account);
	if (w.amount == 0)
		return 0;
	stake_take(&g->accounts, ctx.account, ctx.height + 1, w.amount);
	return withdrawal_begin(g, &ctx, &w);
}

/* Whether the outcome of an unsettled chain batch may cause a debit. */
static bool has_pending_debit(const struct governance *g)
{
	const struct chain_batch *b = lost_nonce_first_open(g);

	return b && allows_debit(g, b->made_ms);
}

/* Whether a report shows that the validators have read the chain since the long
 * gap. */
static bool has_read_chain(const struct governance *g,
			   const struct chain_state *main)
{
	const uint64_t since_ms = g->gap.long_until_ms;

	if (main->settled > 0 &&
	    governance_batch(g, main->id, main->settled - 1)->made_ms >=
		    since_ms)
		return true;
	for (uint32_t i = governance_anchor_count(g); i-- > 0;) {
		const struct chain_anchor *a = governance_anchor_at(g, i);

		if (a->settled.outcome == CHAIN_EXECUTED)
			return a->made_ms >= since_ms;
	}
	return false;
}

bool lost_releases_need_anchor(const struct governance *g,
			       uint64_t last_anchor_ms)
{
	return last_anchor_ms < g->gap.long_until_ms &&
	       g->chains.main->s.vault > 0 &&
	       g->advance.time_ms >=
		       later(g->gap.long_until_ms, maturity_ms(g));
}

/* Whether the validators may still find a lost nonce that causes a debit. */
static bool may_find_debit(const struct governance *g,
			   const struct chain_state *main, uint64_t time_ms)
{
	return allows_debit(g, time_ms) &&
	       nonce_may_be_lost(g, main->id, main->next_nonce) &&
	       (time_ms < later(gap_last(g).until_ms, maturity_ms(g)) ||
		!has_read_chain(g, main));
}

enum err lost_releases_check_transfer(const struct governance *g,
				      uint64_t time_ms, struct err_text *text)
{
	const struct chain_state *main = governance_main_chain(g);
	char span[SPAN_BYTES];

	if (!main || !main->open || main->vault == 0 ||
	    (!may_find_debit(g, main, time_ms) && !has_pending_debit(g)))
		return ERR_OK;
	return err_set(text, ERR_WRONG_STATE,
		       "a restore may have lost paid withdrawals, so transfers "
		       "pause for %s after it, and until a new anchor or the "
		       "open chain batches are settled",
		       span_text(span, maturity_ms(g)));
}

/* ---- Settlement ---- */

/* The number of the first waiting withdrawal with this release, or 0. */
static uint32_t find_waiting(const struct governance *g,
			     const struct stake_release *release)
{
	for (uint32_t n = 1; n <= g->chains.withdrawal_count; n++) {
		const struct chain_withdrawal *x = governance_withdrawal(g, n);

		if (x->state != WITHDRAWAL_WAITING ||
		    x->amount != release->amount ||
		    !evm_address_equal(&x->to, &release->to))
			continue;

		const struct stake_release own = release_of(g, x);

		if (public_key_equal(&own.owner, &release->owner))
			return n;
	}
	return 0;
}

uint64_t lost_releases_settle(struct governance *g, const struct chain_batch *b,
			      struct bytes list)
{
	uint64_t covered = 0;

	for (size_t i = 0; i < list.size / RELEASE_BYTES; i++) {
		const struct stake_release release = release_at(list, i);
		uint32_t number = find_waiting(g, &release);

		if (number == 0 && allows_debit(g, b->made_ms))
			number = debit(g, &release);
		if (number == 0)
			continue;
		withdrawal_was_paid(g, number, b->nonce);
		covered += governance_withdrawal(g, number)->amount;
	}
	return covered;
}
