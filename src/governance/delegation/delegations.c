/* Who delegates to whom, for people. */
#include "governance/internal.h"

#include <stdlib.h>

/* The most delegations and accounts that one page examines. */
#define LOOK_MAX       4096u
#define PRINCIPALS_MAX 65536u

static void describe(struct governance_delegation *out, const struct edge *e)
{
	out->principal = e->principal;
	out->target = e->target;
	out->serial = e->serial;
	out->kind = e->kind;
	out->types = e->types;
	out->amount = e->amount;
	out->expires_ms = e->expires_ms == EDGE_FOREVER ? 0 : e->expires_ms;
	out->from = e->from;
}

uint32_t governance_delegations(const struct governance *g,
				struct governance_delegation *out,
				uint32_t account)
{
	uint32_t next = edges_owner(&g->edges, account).first_out, count = 0;

	for (; next != EDGE_NONE; next = g->edges.pool[next].next_out)
		if (edge_is_alive(&g->edges.pool[next]))
			describe(&out[count++], &g->edges.pool[next]);
	return count;
}

uint32_t governance_received_count(const struct governance *g, uint32_t account)
{
	return edges_owner(&g->edges, account).received;
}

/* A place in the list of an account: whose edge, and which. */
static uint64_t place_of(const struct edge *e)
{
	return (uint64_t)e->principal << 32 | e->serial;
}

static int compare_places(const void *left, const void *right)
{
	const uint64_t a = place_of(*(const struct edge *const *)left);
	const uint64_t b = place_of(*(const struct edge *const *)right);

	return (a > b) - (a < b);
}

struct page {
	const struct edge *edges[LOOK_MAX + EDGES_KEPT_MAX];
	uint32_t count;
	uint32_t target;
	uint64_t from;
};

static void offer(struct page *p, const struct edge *e)
{
	if (edge_is_alive(e) && e->target == p->target &&
	    place_of(e) >= p->from)
		p->edges[p->count++] = e;
}

/* The order of the target's list depends on when the node started, so it is
 * sorted. Returns false, with an empty page, if the list is too long for that.
 */
static bool collect_by_target(struct page *p, const struct edges *all)
{
	uint32_t next = edges_owner(all, p->target).first_in;

	for (uint32_t i = 0; next != EDGE_NONE && i < LOOK_MAX; i++) {
		offer(p, &all->pool[next]);
		next = all->pool[next].next_in;
	}
	if (next != EDGE_NONE)
		p->count = 0;
	qsort((void *)p->edges, p->count, sizeof(*p->edges), compare_places);
	return next == EDGE_NONE;
}

/* Returns the place at which to continue, or 0 after the last account. */
static uint64_t collect_by_principal(struct page *p, const struct edges *all,
				     uint32_t room)
{
	uint32_t principal = (uint32_t)(p->from >> 32);

	for (uint32_t i = 0; principal < all->owners; principal++, i++) {
		if (i == PRINCIPALS_MAX || p->count > room ||
		    p->count >= LOOK_MAX)
			return (uint64_t)principal << 32;
		for (uint32_t next = all->owner[principal].first_out;
		     next != EDGE_NONE; next = all->pool[next].next_out)
			offer(p, &all->pool[next]);
	}
	return 0;
}

uint32_t governance_received(const struct governance *g,
			     struct governance_delegation *out, uint32_t room,
			     uint32_t account, uint64_t *cursor)
{
	struct page p = {.target = account, .from = *cursor};

	*cursor = collect_by_target(&p, &g->edges)
			  ? 0
			  : collect_by_principal(&p, &g->edges, room);
	if (p.count > room) {
		*cursor = place_of(p.edges[room]);
		p.count = room;
	}
	for (uint32_t i = 0; i < p.count; i++)
		describe(&out[i], p.edges[i]);
	return p.count;
}
