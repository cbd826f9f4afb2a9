/* What readers ask across proposals and accounts, from indexes. */
#include "governance/governance.h"

#include "base/arena.h"
#include "governance/voting/cast.h"

#include <stdlib.h>

void ballot_enlist(struct governance *g, uint32_t account)
{
	g->accounts.list[account].voted++;
	g->ballots++;
}

uint32_t governance_turnout(const struct governance *g,
			    const struct proposal *p)
{
	struct tally_result result;

	if (!proposal_was_opened(p))
		return 0;
	governance_evaluate(g, &result, p);
	return tally_turnout(&result);
}

/* ---- Who entrusts how much ---- */

/* What goes to the edge's target over all the edges of its principal. */
static uint64_t goes_to(const struct edges *e, const struct edge *edge,
			uint64_t stake)
{
	uint32_t next = e->owner[edge->principal].first_out;
	uint64_t limited = 0;

	for (; next != EDGE_NONE; next = e->pool[next].next_out) {
		const struct edge *other = &e->pool[next];

		if (!edge_is_alive(other) || other->target != edge->target)
			continue;
		if (other->kind != DELEGATION_LIMITED)
			return stake;
		limited += other->amount;
	}
	return limited < stake ? limited : stake;
}

/* The principal's first alive edge to its target speaks for all of them. */
static bool is_first(const struct edges *e, uint32_t index)
{
	const struct edge *edge = &e->pool[index];
	uint32_t next = e->owner[edge->principal].first_out;

	while (next != index && (!edge_is_alive(&e->pool[next]) ||
				 e->pool[next].target != edge->target))
		next = e->pool[next].next_out;
	return next == index;
}

void trusted_of(struct trusted *out, const struct edges *e, uint32_t account,
		uint64_t stake)
{
	uint32_t next = edges_owner(e, account).first_out;

	out->count = 0;
	for (; next != EDGE_NONE; next = e->pool[next].next_out) {
		const struct edge *edge = &e->pool[next];

		if (!edge_is_alive(edge) || edge->target == EDGE_NOBODY ||
		    !is_first(e, next))
			continue;
		out->account[out->count] = edge->target;
		out->tokens[out->count++] = goes_to(e, edge, stake);
	}
}

static void entrust(struct governance *g, uint32_t account, uint64_t stake,
		    uint64_t sign)
{
	struct trusted to;

	trusted_of(&to, &g->edges, account, stake);
	for (uint32_t i = 0; i < to.count; i++) {
		g->edges.owner[to.account[i]].entrusted += sign * to.tokens[i];
		delegate_ranking_entrust(&g->delegates, to.account[i],
					 to.tokens[i], sign == 1);
	}
}

void entrust_undo(struct governance *g, uint32_t account)
{
	entrust(g, account, g->accounts.list[account].power.tokens,
		(uint64_t)-1);
}

void entrust_do(struct governance *g, uint32_t account)
{
	entrust(g, account, g->accounts.list[account].power.tokens, 1);
}

void entrust_change(void *governance, uint32_t account, uint64_t before,
		    uint64_t now)
{
	entrust(governance, account, before, (uint64_t)-1);
	entrust(governance, account, now, 1);
}

uint64_t governance_received_stake(const struct governance *g, uint32_t account)
{
	return edges_owner(&g->edges, account).entrusted;
}

/* ---- Who carries most ---- */

uint64_t carried_rank(const struct proposal *p, const struct power *carried)
{
	switch (p->rules.mechanism) {
	case MECHANISM_QUADRATIC:
		return carried->quadratic;
	case MECHANISM_REPUTATION:
		return carried->reputation;
	case MECHANISM_TOKEN:
	case MECHANISM_HEADS:
	case MECHANISM_HYBRID:
		break;
	}
	return carried->tokens;
}

static uint64_t carried_value(const void *context, uint32_t place)
{
	const struct entry *e = context;

	return carried_rank(&e->p, &e->carry.list[place].power);
}

static uint32_t carrier_account(const void *context, uint32_t place)
{
	const struct entry *e = context;

	return e->carry.list[place].account;
}

struct governance_carrier carrier_of(const struct entry *e,
				     const struct carried *held)
{
	return (struct governance_carrier){
		.power = held->power,
		.account = held->account,
		.choice = ballots_find(&e->ballots, held->account)->choice,
	};
}

void carrier_changed(struct entry *e, const struct carried *held)
{
	uint32_t place = (uint32_t)(held - e->carry.list);

	if (!e->carriers.value_of) {
		largest_init(&e->carriers, carried_value, e);
		e->carriers.tie_of = carrier_account;
	}
	e->carriers.context = e; /* Entries move when there are more. */
	if (place == e->carriers.count)
		largest_add(&e->carriers);
	else
		largest_changed(&e->carriers, place);
}

uint32_t governance_carriers(const struct governance *g, uint32_t number,
			     struct governance_carrier *out, uint32_t max)
{
	struct entry *e = entry_of(g, number);
	struct largest_walk *w;
	uint32_t count = 0, place;

	if (e && e->closed) {
		const struct closed_vote *v = &e->closed->vote;

		for (; count < max && count < v->carrier_count; count++)
			out[count] = v->carriers[count];
		return count;
	}
	if (!e || e->carriers.count == 0)
		return 0;
	e->carriers.context = e;
	w = mem_alloc(sizeof(*w));
	largest_begin(w, &e->carriers);
	while (count < max && largest_next(w, &place))
		out[count++] = carrier_of(e, &e->carry.list[place]);
	free(w);
	return count;
}

unsigned __int128 governance_left_weight(const struct governance *g,
					 const struct proposal *p,
					 uint32_t account)
{
	const struct entry *e = entry_of(g, p->number);
	struct carry_graph graph;
	struct power left;

	if (p->state != STATE_VOTING || voters_has(&e->carry.voters, account))
		return 0;
	/* In a secret vote, a represented member has a ballot of its own. */
	if (p->privacy == PRIVACY_SECRET)
		return governance_ballot_weight(g, p, account);
	cast_graph(&graph, g, p);
	carry_left(&left, &e->carry, &graph, account);
	return tally_weight(&p->rules, &p->total.power, &left);
}

/* ---- Lists ---- */

const struct proposal_index *governance_index(const struct governance *g)
{
	uint32_t number;

	while ((number = index_touched(g->index)) > 0) {
		const struct proposal *p = governance_proposal(g, number);

		index_renew(g->index, p, governance_turnout(g, p));
	}
	return g->index;
}

void governance_largest(const struct governance *g, struct largest_walk *out,
			enum governance_unit unit)
{
	/* The heaps are no part of the state. */
	struct accounts *all = (struct accounts *)&g->accounts;

	largest_begin(out, unit == UNIT_STAKE ? &all->by_stake
					      : &all->by_reputation);
}

uint64_t governance_ballot_total(const struct governance *g)
{
	return g->ballots;
}

const struct delegate_ranking *governance_delegates(const struct governance *g)
{
	return &g->delegates;
}
