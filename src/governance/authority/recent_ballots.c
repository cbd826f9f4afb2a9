#include "governance/authority/recent_ballots.h"

#include "governance/authority/eligibility.h"
#include "governance/hidden/internal.h"

#include <stdlib.h>

void recent_ballots_open(struct governance *g, const struct entry *e)
{
	if (proposal_is_list_vote(&e->p) &&
	    rule_applies(g, PROTOCOL_WAITING_RESULTS))
		review_add(g, e->p.number);
}

/* Whether a roll vote would refuse any member or delegation on the way to the
 * holder, apart from the holder. */
static bool is_path_recent(const struct governance *g, const struct proposal *p,
			   struct proxy path)
{
	struct snapshot at;

	proposal_snapshot(&at, p);
	for (uint32_t from = path.principal; from != path.holder;) {
		const uint32_t index =
			edges_effective(&g->edges, from, p->type, &at);

		assert(index != EDGE_NONE);
		if (eligibility_delegation_is_recent(g, p,
						     &g->edges.pool[index]))
			return true;
		from = g->edges.pool[index].target;
	}
	return false;
}

void recent_ballots_note(struct governance *g, const struct entry *e,
			 const struct governance_context *ctx, uint32_t voter)
{
	struct review_entry *x = review_find(g, e->p.number);

	if (!x)
		return;

	const struct governance_ballot *held = ballots_find(&e->ballots, voter);
	const bool is_recent =
		eligibility_is_recent(g, &e->p, ctx->account,
				      ctx->pending_key) ||
		is_path_recent(g, &e->p, (struct proxy){voter, ctx->account});

	if (held && ballot_signer(e, held) == voter &&
	    !voters_has(&x->recent, voter))
		x->review.established--;
	if (ctx->account == voter && !is_recent)
		x->review.established++;
	review_set_recent(g, x, voter, is_recent);
	review_touch(g, x);
}

void recent_ballots_close(struct governance *g, const struct entry *e)
{
	struct review_entry *x = review_find(g, e->p.number);

	if (!x)
		return;

	struct minutes *m = minutes_of_carried(g, e);

	for (uint32_t i = 0; i < m->proxy_count; i++)
		review_set_recent(
			g, x, m->proxies[i].principal,
			voters_has(&x->recent, m->proxies[i].holder) ||
				is_path_recent(g, &e->p, m->proxies[i]));
	free(m);
}
