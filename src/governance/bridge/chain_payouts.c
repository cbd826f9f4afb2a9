#include "governance/bridge/chain_payouts.h"

#include "governance/bridge/chain_postponing.h"
#include "governance/elections/definition.h"
#include "governance/elections/progress.h"
#include "governance/internal.h"

static enum payout payout_of(enum chain_outcome outcome)
{
	if (outcome == CHAIN_PENDING)
		return PAYOUT_PENDING;
	if (outcome == CHAIN_EXECUTED)
		return PAYOUT_PAID;
	return outcome == CHAIN_ABANDONED ? PAYOUT_UNKNOWN : PAYOUT_UNPAID;
}

static bool was_replaced(const struct chain_batch *b)
{
	return b->postponed && b->settled.outcome != CHAIN_PENDING;
}

/* The preceding payment of the same election that still counts, or NULL. */
static const struct chain_batch *preceding(const struct governance *g,
					   const struct chain_batch *b)
{
	const struct chain_batch_entry *before =
		chain_batch_of(g, b->chain, b->nonce)->earlier;

	while (before && was_replaced(&before->b))
		before = before->earlier;
	return before && before->b.option ? &before->b : NULL;
}

uint32_t
governance_payouts(const struct governance *g, uint32_t proposal,
		   const struct chain_batch *out[LIMIT_EXECUTED_ACTIONS])
{
	const struct entry *e = entry_of(g, proposal);
	uint32_t count = 0;

	if (!e || !e->batch || !e->batch->b.option)
		return 0;
	for (const struct chain_batch *b = &e->batch->b;
	     b && count < LIMIT_EXECUTED_ACTIONS; b = preceding(g, b))
		out[count++] = b;
	return count;
}

/* Only payments after the winner's previous attempt count. The first of each
 * series is thus never blocked, and the attempts end. */
bool payout_was_blocked(const struct chain_batch_entry *b)
{
	for (const struct chain_batch_entry *before = b->earlier;
	     before && before->b.option && before->b.option != b->b.option;
	     before = before->earlier)
		if (before->b.settled.outcome != CHAIN_EXECUTED &&
		    !was_replaced(&before->b))
			return true;
	return false;
}

/* Whether the chain batch is the next in the series, or a replacement. */
static bool continues(const struct chain_batch_entry *last,
		      const struct chain_batch *b)
{
	for (const struct chain_batch_entry *before = last; before;
	     before = before->earlier)
		if (before->b.option == b->option)
			return was_replaced(&before->b);
	return last->b.nonce + 1 == b->nonce;
}

static enum chain_outcome effect_of(const struct governance *g,
				    const struct chain_batch *b)
{
	return attempt_effect(chain_batch_of(g, b->chain, b->nonce));
}

static bool is_missed(enum chain_outcome effect)
{
	return effect != CHAIN_PENDING && effect != CHAIN_EXECUTED;
}

/* The record lists the payments only once one of them is missed, because
 * clients of protocol version 9 cannot read the list. */
void payout_note(struct governance *g, const struct chain_batch *b)
{
	struct entry *e = entry_of(g, b->proposal);

	if (b->option == 0 ||
	    (!is_missed(attempt_effect(attempt_latest(g, b))) &&
	     e->progress->payouts[b->option - 1] == PAYOUT_NONE))
		return;
	for (b = &e->batch->b; b; b = preceding(g, b))
		e->progress->payouts[b->option - 1] =
			(uint8_t)payout_of(effect_of(g, b));
	pending_progress(g, e);
}

/* In order of election, which decides who is paid if funds run out. */
static struct count_list winners_with_payments(const struct entry *e)
{
	struct count_list list = {0};
	struct election_definition d;

	if (!contents_election(e, &d))
		return list;
	for (uint32_t i = 0; i < e->progress->winners.count; i++) {
		const uint8_t option = e->progress->winners.options[i];

		if (election_option_has(&d.options[option], ACTION_TRANSFER))
			list.options[list.count++] = option;
	}
	return list;
}

struct count_list payouts_winners(const struct governance *g,
				  const struct entry *e)
{
	const struct count_list winners = winners_with_payments(e);

	return winners.count > 0 && e->progress->winners.count > 1 &&
			       rule_applies(g, PROTOCOL_SEPARATE_PAYMENTS)
		       ? winners
		       : (struct count_list){0};
}

bool payout_fits(const struct entry *e, const struct chain_batch_entry *entry)
{
	const struct chain_batch *b = &entry->b;
	const enum chain_outcome effect = attempt_effect(entry);

	if (e->batch && e->batch->b.option &&
	    (b->option == 0 || !continues(e->batch, b)))
		return false;
	if (b->option == 0)
		return true;
	if (!e->progress || b->option > e->progress->options ||
	    !option_set_has(&e->p.election.winners, b->option - 1))
		return false;
	if (was_replaced(b))
		return true;

	const enum payout listed = e->progress->payouts[b->option - 1];

	return listed == PAYOUT_NONE ? !is_missed(effect)
				     : listed == payout_of(effect);
}

enum chain_outcome payouts_outcome(const struct governance *g,
				   const struct entry *e)
{
	enum chain_outcome common = attempt_effect(e->batch);

	for (const struct chain_batch *b = &e->batch->b; b;
	     b = preceding(g, b)) {
		if (b->settled.outcome == CHAIN_PENDING)
			return CHAIN_PENDING;
		if (effect_of(g, b) != common)
			common = CHAIN_FAILED;
	}
	return common;
}

const struct chain_batch *payouts_leading_batch(const struct governance *g,
						const struct entry *e)
{
	const struct chain_batch *leading = &e->batch->b;

	for (const struct chain_batch *b = leading; b; b = preceding(g, b))
		if (b->settled.outcome == CHAIN_PENDING ||
		    (effect_of(g, b) != CHAIN_EXECUTED &&
		     leading->settled.outcome != CHAIN_PENDING))
			leading = b;
	return leading;
}
