/* Chains as they were read back: what each record could not know of the
 * others. */
#include "governance/bridge/chains.h"

#include "governance/bridge/chain_payouts.h"
#include "governance/internal.h"

#include <stdlib.h>

static int by_place(const void *a, const void *b)
{
	const struct chain_entry *const *x = a, *const *y = b;

	return ((*x)->place > (*y)->place) - ((*x)->place < (*y)->place);
}

/* Batches alone made a chain: its words came later, or never. */
static bool order_chains(struct chains *c, bool turned)
{
	if (c->count > 0)
		qsort(c->list, c->count, sizeof(*c->list), by_place);
	for (uint32_t i = 0; i < c->count; i++) {
		/* A turn takes all words back. */
		if (c->list[i]->place != i + 1 || !c->list[i]->words ||
		    (!turned && !c->list[i]->s.closed &&
		     seats_are_none(&c->list[i]->said)))
			return false;
		c->opened += c->list[i]->opened > 0;
		if (c->list[i]->opened == 1)
			c->main = c->list[i];
	}
	return (c->main != NULL) == (c->opened > 0);
}

/* The weight that stands there is that of those who signed. */
static bool signatures_hold(const struct chains *c,
			    const struct chain_signatures *s, bool emergency,
			    bool certified)
{
	uint64_t weight = 0;

	for (uint32_t i = 0; s->by_seat && i < LIMIT_VALIDATORS; i++) {
		if (!chain_has_signed(s, i))
			continue;
		if (i >= c->seat_count)
			return false;
		weight += c->seats[i].weight;
	}
	return (!s->by_seat || weight == s->weight) &&
	       certified == is_quorum(c, s->weight, emergency);
}

static bool take_proposal(struct governance *g, struct chain_batch_entry *b)
{
	struct entry *e = entry_of(g, b->b.proposal);

	if (b->b.proposal == 0)
		return true;
	if (!e || e->p.action_count == 0)
		return false;
	b->earlier = e->batch;
	if (!payout_fits(e, b))
		return false;
	e->batch = b;
	return true;
}

/* What is settled was signed by the members of its time, and their signatures
 * are gone. */
static bool is_past(const struct chain_signatures *s, uint64_t epoch,
		    enum chain_outcome outcome, const struct chain_state *c)
{
	return epoch < c->epoch && outcome != CHAIN_PENDING && !s->by_seat;
}

static bool flags_fit(const struct chain_batch_entry *entry)
{
	const struct chain_batch *b = &entry->b;

	if (b->settled.outcome == CHAIN_PENDING &&
	    (entry->calls_kept || (b->cancel_certified && !b->cancelling)))
		return false;
	if (b->postponed &&
	    (b->foreign || !b->cancelling ||
	     (b->settled.outcome == CHAIN_EXECUTED && b->proposal == 0)))
		return false;
	return !b->foreign ||
	       (b->cancelling && b->proposal == 0 && !b->emergency &&
		!b->closed && b->signatures.count == 0);
}

static bool delay_reports_fit(const struct governance *g,
			      const struct chain_batch_entry *b)
{
	if (seats_are_none(&b->delay_reports))
		return true;
	for (uint32_t i = governance_seat_count(g); i < LIMIT_VALIDATORS; i++)
		if (seats_have(&b->delay_reports, i))
			return false;
	return b->b.proposal != 0 && b->b.settled.outcome == CHAIN_PENDING;
}

static bool take_batch(struct governance *g, struct chain_batch_entry *b)
{
	const struct chains *c = &g->chains;
	const struct chain_state *chain = governance_chain(g, b->b.chain);

	if (!flags_fit(b) || !delay_reports_fit(g, b) ||
	    (b->b.nonce < chain->first_nonce) !=
		    (b->b.epoch < chain->first_epoch))
		return false;
	if (is_past(&b->b.signatures, b->b.epoch, b->b.settled.outcome,
		    chain) &&
	    !b->b.cancel.by_seat)
		return b->b.settled.outcome != CHAIN_SKIPPED &&
		       take_proposal(g, b);
	return b->b.epoch == chain->epoch &&
	       signatures_hold(c, &b->b.signatures, b->b.emergency,
			       b->b.certified) &&
	       signatures_hold(c, &b->b.cancel, false, b->b.cancel_certified) &&
	       b->b.settled.outcome != CHAIN_SKIPPED && take_proposal(g, b);
}

static bool take_batches(struct governance *g)
{
	for (uint32_t i = 0; i < g->chains.count; i++) {
		struct chain_entry *c = g->chains.list[i];

		if (c->s.next_nonce > 0 && c->opened == 0)
			return false;
		for (uint64_t n = 0; n < c->s.next_nonce; n++) {
			if (!take_batch(g, c->batches[n]))
				return false;
			if (n == c->s.settled &&
			    c->batches[n]->b.settled.outcome != CHAIN_PENDING)
				c->s.settled++;
		}
	}
	return true;
}

static bool take_anchors(struct governance *g)
{
	const struct chains *c = &g->chains;

	for (uint32_t i = 0; i < c->anchor_count; i++) {
		const struct chain_anchor *a = &c->anchors[i]->a;

		if (c->main && is_past(&a->signatures, a->data.epoch,
				       a->settled.outcome, &c->main->s))
			continue;
		if (!signatures_hold(c, &a->signatures, false, a->certified) ||
		    (a->settled.outcome == CHAIN_PENDING &&
		     i + 1 < c->anchor_count))
			return false;
	}
	return c->anchor_count == 0 || c->main;
}

/* They are in the chain batch that takes them there. */
static bool take_withdrawals(struct governance *g)
{
	struct chains *c = &g->chains;

	for (uint32_t i = 0; i < c->withdrawal_count; i++) {
		const struct chain_withdrawal *x = &c->withdrawals[i].w;
		struct chain_batch_entry *b;

		if (!c->main)
			return false;
		if (withdrawal_is_open(x)) {
			/* After a theft it may be more than the vault has. */
			if (x->amount > UINT64_MAX - c->main->s.leaving)
				return false;
			c->main->s.leaving += x->amount;
		}
		if (withdrawal_is_open(x) && !c->main->s.open)
			return false;
		if (x->state == WITHDRAWAL_RELEASED &&
		    x->nonce >= c->main->s.next_nonce)
			return false;
		if (x->state == WITHDRAWAL_WAITING || x->unsent)
			continue;
		b = chain_batch_of(g, c->main->s.id, x->nonce);
		if (!b || b->b.proposal > 0 || b->b.foreign ||
		    b->withdrawal_count == LIMIT_ACTIONS ||
		    (x->state == WITHDRAWAL_LEAVING) !=
			    (b->b.settled.outcome == CHAIN_PENDING))
			return false;
		b->withdrawals[b->withdrawal_count++] = x->number;
	}
	return true;
}

/* The fields of the main chain that refer to deposits and withdrawals. */
static bool vault_fits(const struct governance *g)
{
	const struct chains *c = &g->chains;
	const struct chain_withdrawal *last;

	if (!c->main)
		return true;
	if (c->main->s.next_deposit > c->deposit_count)
		return false;
	for (uint32_t i = 0; i < c->losses.count; i++) {
		const struct said *said = &c->losses.list[i];
		struct payload_chain_report r;

		if (!report_read(&r, (struct bytes){said->bytes, said->size}) ||
		    r.amount < c->main->s.first_deposit ||
		    r.amount >= c->main->s.next_deposit)
			return false;
	}
	last = governance_withdrawal(g, c->main->last_release);
	return claims_are_consistent(g) && !reports_settled(c, &c->losses) &&
	       (c->main->last_release == 0 ||
		(last && last->account == NO_ACCOUNT && !last->unsent &&
		 last->state != WITHDRAWAL_WAITING));
}

static bool take_outcomes(struct governance *g)
{
	for (uint32_t i = 0; i < g->chains.outcomes.count; i++) {
		if (!entry_of(g, g->chains.outcomes.list[i].proposal))
			return false;
		outcome_plant(g, i);
	}
	return true;
}

/* The latest checkpoint is that of the last anchor or a later one. */
static bool noted_fits(const struct chains *c)
{
	const struct anchor_entry *last =
		c->anchor_count > 0 ? c->anchors[c->anchor_count - 1] : NULL;

	if (c->noted.height == 0)
		return !last && c->checkpoints == 0 && c->noted.leaves == 0;
	if (!c->main || c->noted.leaves > c->outcomes.count)
		return false;
	if (!last || c->noted.height > last->a.data.height)
		return c->checkpoints > 0 &&
		       (!last || c->noted.leaves >= last->leaves);
	return c->noted.height == last->a.data.height && c->checkpoints == 0 &&
	       c->noted.leaves == last->leaves;
}

/* Those who sign for chains are the validators of the running epoch. */
static bool seats_fit(const struct governance *g)
{
	const struct validator_set *now =
		governance_validators(g, g->validators.running);
	const struct chains *c = &g->chains;

	if (g->validators.running == 0)
		return true;
	for (uint32_t i = 0; i < c->seat_count && i < now->count; i++)
		if (c->seats[i].weight != now->list[i].weight ||
		    !public_key_equal(governance_seat_key(g, i, NULL),
				      &now->list[i].key))
			return false;
	return c->seat_count == now->count;
}

static bool take_rotations(const struct governance *g)
{
	for (uint32_t i = 0; i < g->chains.count; i++)
		if (!rotations_fit(g, g->chains.list[i]))
			return false;
	return true;
}

/* What waits for a chain has a chain batch there. */
static bool proposals_have_batches(const struct governance *g)
{
	for (uint32_t i = 0; i < g->entry_count; i++) {
		const struct entry *e = &g->entries[i];

		if (e->p.on_chain &&
		    (!e->batch ||
		     governance_batch_of(g, i + 1)->settled.outcome !=
			     CHAIN_PENDING))
			return false;
	}
	return true;
}

bool chains_load_finish(struct governance *g)
{
	return order_chains(&g->chains, g->validators.running > 0) &&
	       seats_fit(g) && take_rotations(g) && take_batches(g) &&
	       take_anchors(g) && take_withdrawals(g) && vault_fits(g) &&
	       take_outcomes(g) && noted_fits(&g->chains) &&
	       proposals_have_batches(g) &&
	       g->chains.leaving <= LIMIT_STAKE_TOTAL - g->stake;
}
