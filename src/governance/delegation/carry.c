#include "governance/delegation/carry.h"

#include "base/arena.h"
#include "base/assert.h"
#include "base/prefetch.h"
#include "crypto/table_hash.h"

#include <stdlib.h>
#include <string.h>

/* Carriers moved to a doubled table with each new carrier. Moving all at once
 * would take time in proportion to the size of the vote. */
#define MOVES_A_CARRIER 16u

void carry_fini(struct carry *c)
{
	voters_fini(&c->voters);
	free(c->list);
	free(c->slots);
	free(c->old_slots);
	memset(c, 0, sizeof(*c));
}

/* The slot that holds the account, or the free one for it. */
static uint32_t *seek(const struct carry *c, uint32_t *slots, uint32_t count,
		      uint32_t account)
{
	uint32_t mask = count - 1;
	uint32_t at = table_hash_u32(account) & mask;

	while (slots[at] != 0 && c->list[slots[at] - 1].account != account)
		at = (at + 1) & mask;
	return &slots[at];
}

struct carried *carry_of(const struct carry *c, uint32_t account)
{
	uint32_t held = 0;

	if (c->slots)
		held = *seek(c, c->slots, c->slot_count, account);
	if (!held && c->old_slots)
		held = *seek(c, c->old_slots, c->slot_count / 2, account);
	return held ? &c->list[held - 1] : NULL;
}

static void enter(struct carry *c, uint32_t place)
{
	*seek(c, c->slots, c->slot_count, c->list[place].account) = place + 1;
}

static void make_room(struct carry *c)
{
	if (c->count == c->capacity) {
		c->capacity = c->capacity ? 2 * c->capacity : 8;
		c->list = mem_resize(c->list, c->capacity * sizeof(*c->list));
	}
	if (c->count + 1 <= c->slot_count / 4 * 3)
		return;
	assert(c->unmoved == 0);
	c->old_slots = c->slots;
	c->unmoved = c->count;
	c->slot_count = c->slot_count ? 2 * c->slot_count : 16;
	c->slots = mem_alloc(c->slot_count * sizeof(*c->slots));
}

static void move_some(struct carry *c)
{
	for (uint32_t i = 0; i < MOVES_A_CARRIER && c->unmoved > 0; i++)
		enter(c, --c->unmoved);
	if (c->unmoved > 0)
		return;
	free(c->old_slots);
	c->old_slots = NULL;
}

struct carried *carry_add(struct carry *c, uint32_t account)
{
	assert(!carry_of(c, account));
	make_room(c);
	move_some(c);
	c->list[c->count] = (struct carried){.account = account};
	enter(c, c->count);
	return &c->list[c->count++];
}

/* ---- Parcels ---- */

/* SPEC governance 10.3: the part of `whole` that belongs to 1 or more `tokens`
 * of it, rounded down. */
static struct power pro_rata(const struct power *whole, uint64_t tokens)
{
	unsigned __int128 quadratic =
		(unsigned __int128)whole->quadratic * tokens;
	unsigned __int128 reputation =
		(unsigned __int128)whole->reputation * tokens;

	return (struct power){
		.tokens = tokens,
		.quadratic = (uint64_t)(quadratic / whole->tokens),
		.reputation = (uint64_t)(reputation / whole->tokens),
	};
}

bool parcels_of(struct parcels *out, const struct carry_graph *g,
		uint32_t account)
{
	const struct edges *e = g->edges;
	uint32_t next = edges_owner(e, account).first_out;
	struct power whole;

	out->count = 0;
	if (!accounts_power_at(g->accounts, account, &g->at, &out->rest))
		return false;
	whole = out->rest;
	for (; next != EDGE_NONE; next = e->pool[next].next_out) {
		const struct edge *edge = &e->pool[next];
		struct parcel *p = &out->limited[out->count];

		if (edge->kind != DELEGATION_LIMITED ||
		    !edge_is_seen(edge, &g->at) || out->rest.tokens == 0)
			continue;
		assert(out->count < LIMIT_DELEGATIONS);
		p->edge = next;
		p->power = pro_rata(&whole, edge->amount < out->rest.tokens
						    ? edge->amount
						    : out->rest.tokens);
		power_subtract(&out->rest, &p->power);
		out->count++;
	}
	return true;
}

/* What the principal of an edge that is seen sends over it. */
static void parcel_over(struct power *out, const struct carry_graph *g,
			uint32_t index)
{
	const struct edge *edge = &g->edges->pool[index];
	struct parcels parcels;

	memset(out, 0, sizeof(*out));
	if (edge->sole && edge->kind != DELEGATION_LIMITED) {
		accounts_power_at(g->accounts, edge->principal, &g->at, out);
		return;
	}
	if (!parcels_of(&parcels, g, edge->principal))
		return;
	if (edge->kind != DELEGATION_LIMITED)
		*out = parcels.rest;
	for (uint32_t i = 0; i < parcels.count; i++)
		if (parcels.limited[i].edge == index)
			*out = parcels.limited[i].power;
}

/* ---- Walks ---- */

uint32_t carry_next(const struct carry_graph *g, uint32_t account)
{
	uint32_t edge = edges_effective(g->edges, account, g->type, &g->at);

	return edge == EDGE_NONE ? EDGE_NOBODY : g->edges->pool[edge].target;
}

static void spend(uint32_t *budget, uint32_t units)
{
	*budget -= units < *budget ? units : *budget;
}

/* Who carried, before `voter` voted, what arrives at `at` after *hops hops;
 * *hops becomes those to the carrier. EDGE_NONE: nobody within the depth. */
static uint32_t carrier_from(const struct carry *c, const struct carry_graph *g,
			     uint32_t voter, uint32_t at, uint32_t *hops,
			     uint32_t *budget)
{
	for (; at != EDGE_NOBODY && *hops <= g->depth; ++*hops) {
		if (at != voter && voters_has(&c->voters, at))
			return at;
		spend(budget, CARRY_LOOK_UNITS);
		at = carry_next(g, at);
	}
	return EDGE_NONE;
}

void carry_left(struct power *out, const struct carry *c,
		const struct carry_graph *g, uint32_t account)
{
	struct parcels parcels;
	uint32_t hops = 1, no_budget = 0;

	memset(out, 0, sizeof(*out));
	if (!parcels_of(&parcels, g, account))
		return;
	if (carrier_from(c, g, account, carry_next(g, account), &hops,
			 &no_budget) == EDGE_NONE)
		power_add(out, &parcels.rest);
	for (uint32_t i = 0; i < parcels.count; i++) {
		const struct parcel *p = &parcels.limited[i];

		hops = 1;
		if (carrier_from(c, g, account, g->edges->pool[p->edge].target,
				 &hops, &no_budget) == EDGE_NONE)
			power_add(out, &p->power);
	}
}

static void add_move(struct carry_walk *w, uint32_t carrier, uint32_t first,
		     const struct power *power)
{
	struct carry_move *move;

	if (carrier == EDGE_NONE)
		return;
	move = &w->moves[w->move_count++];
	move->carrier = carrier;
	move->first = first;
	move->power = *power;
}

/* The voter's own parcels come home, each from whoever carried it. */
static void recall(struct carry_walk *w, const struct carry *c,
		   const struct carry_graph *g, uint32_t *budget)
{
	struct parcels parcels;

	if (!parcels_of(&parcels, g, w->voter))
		return;
	add_move(w, w->carrier, carry_next(g, w->voter), &parcels.rest);
	for (uint32_t i = 0; i < parcels.count; i++) {
		const struct parcel *p = &parcels.limited[i];
		uint32_t first = g->edges->pool[p->edge].target;
		uint32_t hops = 1;

		add_move(w, carrier_from(c, g, w->voter, first, &hops, budget),
			 first, &p->power);
	}
}

void carry_walk_begin(struct carry_walk *w, const struct carry *c,
		      const struct carry_graph *g, uint32_t voter,
		      uint32_t *budget)
{
	const struct edge_owner own = edges_owner(g->edges, voter);
	uint32_t first;

	w->voter = voter;
	w->carrier = EDGE_NONE;
	w->move_count = 0;
	w->entering = accounts_is_outside_base(g->accounts, voter, &g->at);
	memset(w->reached, 0, sizeof(w->reached));
	w->level = own.first_in == EDGE_NONE ? 0 : 1;
	w->cursor[1] = own.first_in;
	if (own.first_out == EDGE_NONE)
		return;
	w->hops = 1;
	first = carry_next(g, voter);
	w->carrier = carrier_from(c, g, voter, first, &w->hops, budget);
	if (w->carrier != EDGE_NONE)
		w->entering = 0;
	add_move(w, w->carrier, first, &(struct power){0});
	recall(w, c, g, budget);
}

/* A parcel that reaches the voter after `distance` hops. */
static void take(struct carry_walk *w, const struct carry_graph *g,
		 uint32_t index, uint32_t distance)
{
	struct power power;

	parcel_over(&power, g, index);
	power_add(&w->reached[distance], &power);
	if (g->at.base_before_ms > 0 && !power_is_zero(&power) &&
	    (w->carrier == EDGE_NONE || distance + w->hops > g->depth))
		w->entering += accounts_is_outside_base(
			g->accounts, g->edges->pool[index].principal, &g->at);
}

void carry_reached(struct power *out, const struct carry_walk *w, uint32_t hops)
{
	memset(out, 0, sizeof(*out));
	for (uint32_t i = 1; i <= hops; i++)
		power_add(out, &w->reached[i]);
}

/* One edge that leads to an account at distance level - 1. */
static void look_at(struct carry_walk *w, const struct carry *c,
		    const struct carry_graph *g, uint32_t index)
{
	const struct edge *edge = &g->edges->pool[index];
	uint32_t level = w->level;

	prefetch(&g->accounts->list[edge->principal]);
	if (!edge_is_seen(edge, &g->at) ||
	    voters_has(&c->voters, edge->principal) ||
	    edge->principal == w->voter)
		return;
	if (edge->kind == DELEGATION_LIMITED) {
		take(w, g, index, level);
		return;
	}
	if (edge->kind == DELEGATION_CONDITIONAL &&
	    (edge->types & 1u << (g->type - 1)) == 0)
		return;
	if (!edge->sole && edges_effective(g->edges, edge->principal, g->type,
					   &g->at) != index)
		return;
	take(w, g, index, level);
	if (level == g->depth || !edge->fed)
		return;
	w->level++;
	w->cursor[w->level] = g->edges->owner[edge->principal].first_in;
}

/* A list of edges jumps all over memory: ask for the next one early. */
static void fetch(const struct carry_graph *g, uint32_t index)
{
	if (index != EDGE_NONE)
		prefetch(&g->edges->pool[index]);
}

bool carry_walk_some(struct carry_walk *w, const struct carry *c,
		     const struct carry_graph *g, uint32_t *budget)
{
	while (w->level > 0 && *budget > 0) {
		uint32_t *cursor = &w->cursor[w->level];
		uint32_t index = *cursor;

		if (index == EDGE_NONE) {
			w->level--;
			continue;
		}
		*cursor = g->edges->pool[index].next_in;
		fetch(g, *cursor);
		spend(budget,
		      g->edges->pool[index].sole ? 1 : CARRY_LOOK_UNITS);
		look_at(w, c, g, index);
	}
	if (w->level > 0)
		return false;
	carry_reached(&w->gained, w, g->depth);
	if (w->carrier != EDGE_NONE)
		carry_reached(&w->moves[0].power, w, g->depth - w->hops);
	return true;
}
