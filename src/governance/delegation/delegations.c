/* Who delegates to whom, for people. */
#include "governance/internal.h"

/* Ended ones are passed over; a reading looks at no more than this. */
#define LOOK_MAX 4096u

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

/* EDGE_NONE: it leads there no more, ended or not. */
static uint32_t find_place(const struct edges *e, uint32_t account,
			   uint64_t place)
{
	uint32_t next = edges_owner(e, (uint32_t)(place >> 32)).first_out;

	while (next != EDGE_NONE && (place_of(&e->pool[next]) != place ||
				     e->pool[next].target != account))
		next = e->pool[next].next_out;
	return next;
}

bool governance_received(const struct governance *g,
			 struct governance_delegation *out, uint32_t room,
			 uint32_t account, uint64_t *cursor, uint32_t *count)
{
	uint32_t next = *cursor == 0 ? edges_owner(&g->edges, account).first_in
				     : find_place(&g->edges, account, *cursor);
	uint32_t looked = 0;

	*count = 0;
	if (*cursor != 0 && next == EDGE_NONE)
		return false;
	*cursor = 0;
	for (; next != EDGE_NONE; next = g->edges.pool[next].next_in) {
		if (*count == room || looked++ == LOOK_MAX) {
			*cursor = place_of(&g->edges.pool[next]);
			break;
		}
		if (edge_is_alive(&g->edges.pool[next]))
			describe(&out[(*count)++], &g->edges.pool[next]);
	}
	return true;
}
