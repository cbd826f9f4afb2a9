#include "governance/bridge/chain_postponing.h"

#include "base/protocol.h"
#include "crypto/evm_word.h"
#include "governance/bridge/chain_payouts.h"
#include "governance/bridge/lost_nonces.h"
#include "governance/elections/enact.h"
#include "governance/internal.h"

#include <stdlib.h>

bool governance_batch_requests_guards(const struct governance *g,
				      const struct chain_batch *b)
{
	const struct chain_contracts *ours =
		governance_chain_contracts(g, b->chain, b->epoch);
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	uint8_t *memory = NULL;
	struct reader r;

	if (b->proposal == 0 || b->option != 0)
		return false;

	const bool requests =
		governance_batch_calls(g, b, calls, &memory) == 1 &&
		evm_address_equal(&calls[0].target, &ours->gateway) &&
		abi_begin(&r, calls[0].data, "replaceGuards(address[],uint8)");

	free(memory);
	return requests;
}

/* Whether `b` must not be executed before the replacement of `earlier`, because
 * an earlier decision would then overwrite a later decision. */
static bool must_follow(const struct governance *g, const struct chain_batch *b,
			const struct chain_batch *earlier)
{
	return earlier->postponed && earlier->proposal != 0 &&
	       earlier->settled.outcome == CHAIN_PENDING && b->proposal != 0 &&
	       b->settled.outcome == CHAIN_PENDING && !b->cancelling &&
	       (!b->emergency || earlier->emergency) &&
	       !governance_batch_requests_guards(g, b);
}

void postpone_for_freeze(struct governance *g, struct chain_batch_entry *b)
{
	const struct chain_entry *c = chain_of(g, b->b.chain);

	chain_batch_postpone(g, b);
	for (uint64_t n = b->b.nonce + 1; n < c->s.next_nonce; n++)
		if (must_follow(g, &c->batches[n]->b, &b->b))
			chain_batch_postpone(g, c->batches[n]);
}

void postpone_for_order(struct governance *g, struct chain_batch_entry *b)
{
	const struct chain_entry *c = chain_of(g, b->b.chain);

	for (uint64_t n = c->s.settled; n < b->b.nonce; n++)
		if (must_follow(g, &b->b, &c->batches[n]->b))
			chain_batch_postpone(g, b);
}

/* Whether a winner's payment expired while it waited for other payees. */
static bool expired_in_line(const struct governance *g,
			    const struct chain_batch_entry *b)
{
	return b->b.option != 0 && b->b.settled.outcome == CHAIN_CANCELLED &&
	       b->b.cancel_certified &&
	       g->advance.time_ms / MS_SECOND > b->b.deadline_s &&
	       rule_applies(g, PROTOCOL_POSTPONED_BATCHES) &&
	       payout_was_blocked(b);
}

/* The proposal's previous chain batch for the same work, or NULL. */
static const struct chain_batch_entry *
attempt_before(const struct chain_batch_entry *b)
{
	const struct chain_batch_entry *before = b->earlier;

	while (before && before->b.option != b->b.option)
		before = before->earlier;
	return before;
}

static bool follows_execution(const struct chain_batch_entry *b)
{
	for (b = attempt_before(b); b; b = attempt_before(b))
		if (b->b.settled.outcome == CHAIN_EXECUTED)
			return true;
	return false;
}

struct chain_batch_entry *attempt_latest(const struct governance *g,
					 const struct chain_batch *b)
{
	struct chain_batch_entry *latest = entry_of(g, b->proposal)->batch;

	while (latest->b.option != b->option)
		latest = latest->earlier;
	return latest;
}

enum chain_outcome attempt_effect(const struct chain_batch_entry *b)
{
	return b->b.settled.outcome != CHAIN_PENDING && follows_execution(b)
		       ? CHAIN_EXECUTED
		       : b->b.settled.outcome;
}

bool attempt_may_be_lost(const struct governance *g,
			 const struct chain_entry *c, const struct proposal *p)
{
	const struct history_gap gap = gap_last(g);

	if (gap.until_ms == 0 || p->submitted_ms > gap.from_ms)
		return false;
	/* The submission is the bound, because there may be earlier gaps. */
	for (uint64_t n = c->s.next_nonce;
	     n > 0 && c->batches[n - 1]->b.made_ms >= p->submitted_ms; n--)
		if (batch_has_taken_nonce(&c->batches[n - 1]->b))
			return true;
	return false;
}

bool governance_batch_is_replacement(const struct governance *g,
				     const struct chain_batch *b)
{
	return attempt_before(chain_batch_of(g, b->chain, b->nonce)) != NULL;
}

bool governance_batch_is_duplicate(const struct governance *g,
				   const struct chain_batch *b)
{
	return follows_execution(chain_batch_of(g, b->chain, b->nonce));
}

static bool has_call(const struct governance *g, const struct entry *e)
{
	struct enactment enacted;

	enactment_of(&enacted, g, e);
	for (uint32_t i = 0; i < enacted.actions.count; i++)
		if (action_is_call(&enacted.actions.list[i]))
			return true;
	return false;
}

/* Payments have the same effect in any order. The actions of an ended proposal
 * are forgotten, so every later decision counts, except for an election's. */
bool governance_batch_is_overtaken(const struct governance *g,
				   const struct chain_batch *b)
{
	const struct chain_entry *c = chain_of(g, b->chain);
	const struct entry *e = entry_of(g, b->proposal);

	if (!e || !e->p.on_chain || !has_call(g, e))
		return false;
	for (uint64_t n = b->nonce + 1; n < c->s.next_nonce; n++) {
		const struct chain_batch *later = &c->batches[n]->b;

		if (later->proposal != 0 && later->option == 0 &&
		    later->settled.outcome == CHAIN_EXECUTED &&
		    (!later->emergency || b->emergency))
			return true;
	}
	return false;
}

bool postponed_batch_replace(struct governance *g, struct chain_batch_entry *b)
{
	struct chain_entry *c = chain_of(g, b->b.chain);
	struct entry *e = entry_of(g, b->b.proposal);
	const enum chain_outcome outcome = b->b.settled.outcome;

	/* It counts as failed if a thief's chain batch had its nonce. */
	b->b.postponed =
		(b->b.postponed || expired_in_line(g, b)) &&
		(outcome == CHAIN_CANCELLED || outcome == CHAIN_FAILED) &&
		!c->s.closing &&
		(!e || (e->p.on_chain && !attempt_may_be_lost(g, c, &e->p))) &&
		!follows_execution(b) &&
		!governance_batch_is_overtaken(g, &b->b);
	if (b->b.postponed && e)
		chain_batch_for_proposal(g, c, e, b->b.option);
	else if (b->b.postponed)
		withdrawals_wait_again(g, b);
	return b->b.postponed;
}
