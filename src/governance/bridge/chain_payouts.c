#include "governance/bridge/chain_payouts.h"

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

void payout_note(struct governance *g, const struct chain_batch *b)
{
	struct entry *e = entry_of(g, b->proposal);

	if (b->option == 0)
		return;
	e->progress->payouts[b->option - 1] =
		(uint8_t)payout_of(b->settled.outcome);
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

bool payouts_split(struct governance *g, struct entry *e)
{
	struct chain_batch *joint = &e->batch->b;

	if (joint->option || joint->settled.outcome != CHAIN_FAILED ||
	    !rule_applies(g, PROTOCOL_SEPARATE_PAYMENTS) ||
	    chain_check_usable(g, joint->chain, NULL))
		return false;

	const struct count_list winners = winners_with_payments(e);

	joint->split = winners.count > 1;
	for (uint32_t i = 0; joint->split && i < winners.count; i++) {
		e->batch = chain_batch_add(g, chain_of(g, joint->chain));
		e->batch->b.proposal = e->p.number;
		e->batch->b.option = winners.options[i] + 1U;
		chain_batch_make(g, e->batch);
		payout_note(g, &e->batch->b);
	}
	return joint->split;
}

bool payout_load(struct entry *e, const struct chain_batch *b)
{
	if (!e->batch || !e->progress || b->option > e->progress->options ||
	    e->progress->payouts[b->option - 1] !=
		    payout_of(b->settled.outcome))
		return false;

	struct chain_batch *before = &e->batch->b;

	before->split = before->option == 0;
	return before->split ? before->settled.outcome == CHAIN_FAILED
			     : before->nonce + 1 == b->nonce;
}

/* The preceding payment of the same election, or NULL. */
static const struct chain_batch *preceding(const struct governance *g,
					   const struct chain_batch *b)
{
	const struct chain_batch *before =
		governance_batch(g, b->chain, b->nonce - 1);

	return before && before->option && before->proposal == b->proposal
		       ? before
		       : NULL;
}

enum chain_outcome payouts_outcome(const struct governance *g,
				   const struct entry *e)
{
	enum chain_outcome common = e->batch->b.settled.outcome;

	for (const struct chain_batch *b = &e->batch->b; b;
	     b = preceding(g, b)) {
		if (b->settled.outcome == CHAIN_PENDING)
			return CHAIN_PENDING;
		if (b->settled.outcome != common)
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
		    (b->settled.outcome != CHAIN_EXECUTED &&
		     leading->settled.outcome != CHAIN_PENDING))
			leading = b;
	return leading;
}
