/* The limit on the proxies that one account holds. SPEC members 7.5. */
#include "governance/delegation/delegate.h"

#include <inttypes.h>

/* The proposal types in which the delegation applies, as a bit mask. */
static uint32_t types_of(const struct edge *e, uint64_t time_ms)
{
	if (!edge_is_alive(e) || e->expires_ms <= time_ms)
		return 0;
	return e->kind == DELEGATION_CONDITIONAL ? e->types
						 : DELEGATION_TYPES_ALL;
}

/* Omits the types of older delegations between the same accounts, so that a
 * principal counts once. */
static uint32_t added_types(const struct edges *all, const struct edge *e,
			    uint64_t time_ms)
{
	uint32_t types = types_of(e, time_ms);

	for (uint32_t i = all->owner[e->principal].first_out;
	     types != 0 && &all->pool[i] != e; i = all->pool[i].next_out)
		if (all->pool[i].target == e->target)
			types &= ~types_of(&all->pool[i], time_ms);
	return types;
}

enum err proxy_cap_check(const struct governance *g, const struct edge *made,
			 uint64_t time_ms, struct err_text *text)
{
	const uint64_t max = governance_param_global(
		&g->params, PARAM_DELEGATION_MAX_PROXIES);
	const uint32_t wanted = made->kind == DELEGATION_CONDITIONAL
					? made->types
					: DELEGATION_TYPES_ALL;
	const struct edges *all = &g->edges;
	uint32_t held[PROPOSAL_TYPES] = {0};
	bool is_full = false;

	if (max == 0 || edges_owner(all, made->target).received < max)
		return ERR_OK;
	for (uint32_t i = edges_owner(all, made->target).first_in;
	     i != EDGE_NONE && !is_full; i = all->pool[i].next_in) {
		const struct edge *e = &all->pool[i];
		const uint32_t types = wanted & added_types(all, e, time_ms);

		if (e->principal == made->principal)
			continue;
		for (uint32_t t = 0; t < PROPOSAL_TYPES; t++) {
			held[t] += types >> t & 1;
			is_full |= held[t] >= max;
		}
	}
	if (!is_full)
		return ERR_OK;
	err_set(text, ERR_TOO_MANY_DELEGATIONS,
		"the delegate has reached the limit of %" PRIu64
		" proxies (delegation.max_proxies); choose another "
		"delegate",
		max);
	return err_advise(text, ERR_TOO_MANY_DELEGATIONS,
			  "`bcai-gov delegates` lists who holds proxies");
}
