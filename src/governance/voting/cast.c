#include "governance/voting/cast.h"

#include "governance/authority/recent_ballots.h"
#include "governance/authority/roll.h"
#include "governance/authority/short_vote.h"
#include "governance/voting/mark_store.h"
#include "governance/hidden/internal.h"
#include "governance/hidden/proxy_ballots.h"
#include "governance/meetings/meetings.h"

void cast_graph(struct carry_graph *out, const struct governance *g,
		const struct proposal *p)
{
	out->accounts = &g->accounts;
	out->edges = &g->edges;
	out->type = p->type;
	out->depth = p->rules.depth;
	proposal_snapshot(&out->at, p);
}

/* The voter carries `now`; its ballot stands in the tally. */
static void carry_change(struct governance *g, struct entry *e,
			 struct carried *held, const struct power *now)
{
	const struct governance_ballot *ballot =
		ballots_find(&e->ballots, held->account);

	tally_carry(&e->p.tally, &e->p.rules, &e->p.total.power,
		    (enum choice)ballot->choice, &held->power, now);
	held->power = *now;
	carrier_changed(e, held);
	pending_carried(g, e, held);
}

static void settle(struct governance *g, struct entry *e,
		   const struct carry_walk *w)
{
	const struct governance_ballot *ballot =
		ballots_find(&e->ballots, w->voter);
	struct power stood[CHOICES] = {0};
	struct power power;

	pending_proposal(g, e);
	accounts_power_in(&g->accounts, w->voter, &e->p, &power);
	tally_add(&e->p.tally, (enum choice)ballot->choice, &power);
	roll_set_outside(&e->p, e->p.conditions.outside_base - w->entering);
	for (uint32_t i = 0; i < w->move_count; i++) {
		struct carried *held = carry_of(&e->carry, w->moves[i].carrier);

		if (power_is_zero(&w->moves[i].power))
			continue;
		late_moved(g, e, i, stood);
		power = held->power;
		power_subtract(&power, &w->moves[i].power);
		carry_change(g, e, held, &power);
	}
	if (!power_is_zero(&w->gained))
		carry_change(g, e, carry_add(&e->carry, w->voter), &w->gained);
	late_settled(g, e, w->voter, stood);
}

bool cast_some(struct governance *g, uint32_t *budget)
{
	struct casting *c = &g->casting;

	for (; c->next < c->count; c->next++) {
		struct entry *e = entry_of(g, c->number[c->next]);

		if (*budget == 0)
			return false;
		if (!c->walking) {
			cast_graph(&c->graph, g, &e->p);
			--*budget;
			carry_walk_begin(&c->walk, &e->carry, &c->graph,
					 c->account, budget);
			c->walking = true;
		}
		if (!carry_walk_some(&c->walk, &e->carry, &c->graph, budget))
			return false;
		settle(g, e, &c->walk);
		c->walking = false;
		vote_changed(g, e, c->time_ms);
	}
	c->next = c->count = 0;
	return true;
}

void cast_move(struct entry *e, struct governance_ballot *held,
	       enum choice choice, const struct power *power)
{
	static const struct power nothing = {0};
	const struct carried *carried = carry_of(&e->carry, held->account);
	struct tally *t = &e->p.tally;

	tally_remove(t, (enum choice)held->choice, power);
	tally_add(t, choice, power);
	if (carried) {
		tally_carry(t, &e->p.rules, &e->p.total.power,
			    (enum choice)held->choice, &carried->power,
			    &nothing);
		tally_carry(t, &e->p.rules, &e->p.total.power, choice, &nothing,
			    &carried->power);
	}
	ballot_set(held, held->account, choice, held->changes);
}

static void enter_base(const struct governance *g, struct proposal *p,
		       uint32_t account)
{
	struct snapshot at;

	if (p->conditions.outside_base == 0)
		return;
	proposal_snapshot(&at, p);
	if (accounts_is_outside_base(&g->accounts, account, &at))
		roll_set_outside(p, p->conditions.outside_base - 1);
}

/* True when a walk has to say first what comes along. */
static bool add_first(struct governance *g, struct entry *e,
		      struct governance_ballot *held, enum choice choice,
		      const struct power *power)
{
	const struct edge_owner own = edges_owner(&g->edges, held->account);
	struct casting *c = &g->casting;

	voters_add(&e->carry.voters, held->account);
	if (e->p.privacy == PRIVACY_SECRET ||
	    (own.first_out == EDGE_NONE && own.first_in == EDGE_NONE)) {
		tally_add(&e->p.tally, choice, power);
		enter_base(g, &e->p, held->account);
		return false;
	}
	c->account = held->account;
	c->number[c->count++] = e->p.number;
	return true;
}

void cast_ballot(struct governance *g, const struct governance_context *ctx,
		 const struct ballot *ballot)
{
	struct entry *e = entry_of(g, ballot->proposal);
	enum choice choice = (enum choice)ballot->choice;
	const uint32_t voter = ballot_voter(ballot, ctx->account);
	struct governance_ballot *held = ballots_find(&e->ballots, voter);
	struct governance_event event = {
		.kind = EVENT_BALLOT,
		.proposal = e->p.number,
		.account = voter,
		.state = e->p.state,
		.choice = choice,
	};
	const bool is_first = !held;
	struct governance_context of_voter = *ctx;
	struct power power;
	bool walks = false;

	assert(e->p.state == STATE_VOTING);
	accounts_power_in(&g->accounts, voter, &e->p, &power);
	of_voter.account = voter;
	watch_ballot(g, e, &of_voter, held, ballot, &power);
	recent_ballots_note(g, e, ctx, voter);
	short_vote_note_ballot(g, e, voter, ctx->account);
	/* A member who overrules a proxy's secret ballot is a new voter too,
	 * as is one who overrules a pending key. */
	if (!held || ballot_is_by_pending_key(held) ||
	    (ctx->account == voter && ballot_signer(e, held) != voter))
		countdown_note_voter(g, e);
	if (held) {
		cast_move(e, held, choice, &power);
		ballot_set(held, voter, choice,
			   ballot_signer(e, held) == ctx->account
				   ? held->changes + 1U
				   : 0);
	} else {
		struct governance_ballot first = {0};

		ballot_set(&first, voter, choice, 0);
		held = ballots_add(&e->ballots, &first);
		ballot_enlist(g, voter);
		walks = add_first(g, e, held, choice, &power);
	}
	held->nonce = ctx->nonce;
	held->height = ctx->height;
	mark_store_set(&e->ballots.marks, (uint32_t)(held - e->ballots.list),
		       ballot->marks, &power);
	if (ballot_is_hidden(ballot))
		opening_keep(e, held, ballot->hidden, ctx->account, &power,
			     is_first);
	pending_ballot(g, e, held, &power, ballot->reason);
	pending_proposal(g, e);
	event.changes = held->changes;
	event_add(g, &event);
	g->casting.time_ms = ctx->time_ms;
	if (!walks)
		vote_changed(g, e, ctx->time_ms);
}
