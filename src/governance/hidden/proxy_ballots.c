#include "governance/hidden/proxy_ballots.h"

#include "base/arena.h"
#include "governance/hidden/internal.h"

#include <stdlib.h>

uint32_t ballot_voter(const struct ballot *b, uint32_t signer)
{
	struct hidden_field field;

	return hidden_field_read(&field, b->hidden) ? field.voter : signer;
}

uint32_t proxy_ballot_limit(const struct proposal *p)
{
	if (p->rules.carry_cap_bp >= BP_ONE)
		return PROXY_NO_LIMIT;
	return (uint32_t)((uint64_t)p->total.voters * p->rules.carry_cap_bp /
			  BP_ONE);
}

uint32_t ballot_signer(const struct entry *e,
		       const struct governance_ballot *held)
{
	return e->ballots.hidden
		       ? e->ballots.hidden[held - e->ballots.list].signer
		       : held->account;
}

/* The delegation that names an eligible member's proxy, or EDGE_NONE. */
static uint32_t mandate_of(const struct governance *g, const struct proposal *p,
			   uint32_t member)
{
	struct snapshot at;
	struct power power;

	if (member >= g->accounts.count ||
	    !accounts_power_in(&g->accounts, member, p, &power))
		return EDGE_NONE;
	proposal_snapshot(&at, p);
	return edges_effective(&g->edges, member, p->type, &at);
}

static int compare_members(const void *left, const void *right)
{
	const struct proxy_member *a = left;
	const struct proxy_member *b = right;

	return (a->account > b->account) - (a->account < b->account);
}

/* In no order; only members with a ballot have `can_cast`. */
static struct proxy_member *collect(const struct governance *g,
				    const struct entry *e, uint32_t proxy,
				    uint32_t *count)
{
	struct proxy_member *list = NULL;

	*count = 0;
	for (uint32_t i = edges_owner(&g->edges, proxy).first_in;
	     i != EDGE_NONE; i = g->edges.pool[i].next_in) {
		const uint32_t member = g->edges.pool[i].principal;

		if (mandate_of(g, &e->p, member) != i)
			continue;

		const struct governance_ballot *held =
			ballots_find(&e->ballots, member);
		const uint32_t signer =
			held ? ballot_signer(e, held) : NO_ACCOUNT;

		list = mem_grow(list, *count * sizeof(*list),
				(*count + 1) * sizeof(*list));
		list[(*count)++] = (struct proxy_member){
			member, signer,
			held && signer == proxy &&
				held->changes < LIMIT_BALLOT_CHANGES &&
				eligibility_may_replace(g, &e->p, proxy, held)};
	}
	return list;
}

static uint32_t count_cast(const struct proxy_member *list, uint32_t count,
			   uint32_t proxy)
{
	uint32_t cast = 0;

	for (uint32_t i = 0; i < count; i++)
		cast += list[i].signer == proxy;
	return cast;
}

struct proxy_member *governance_proxy_mandates(const struct governance *g,
					       const struct proposal *p,
					       uint32_t proxy, uint32_t *count)
{
	struct power power;

	*count = 0;
	if (p->privacy != PRIVACY_SECRET || p->state != STATE_VOTING ||
	    !accounts_power_in(&g->accounts, proxy, p, &power))
		return NULL;

	struct proxy_member *list =
		collect(g, entry_of(g, p->number), proxy, count);
	uint32_t cast = count_cast(list, *count, proxy);

	if (list)
		qsort(list, *count, sizeof(*list), compare_members);
	for (uint32_t i = 0; list && i < *count; i++)
		if (list[i].signer == NO_ACCOUNT)
			list[i].can_cast = cast++ < proxy_ballot_limit(p);
	return list;
}

struct proxy_member *
governance_proxy_members(const struct governance *g, const struct proposal *p,
			 uint32_t proxy, enum signing_key key, uint32_t *count)
{
	struct proxy_member *list =
		governance_proxy_mandates(g, p, proxy, count);

	/* pending_key_check refuses the ballots of other members. */
	if (list &&
	    (key == KEY_PENDING ||
	     eligibility_of(g, p, proxy, key).verdict != VOTER_ADMITTED))
		for (uint32_t i = 0; i < *count; i++)
			list[i].can_cast = false;
	return list;
}

enum err proxy_check_ballot(const struct governance *g,
			    const struct proposal *p, uint32_t signer,
			    uint32_t member, struct err_text *text)
{
	const struct entry *e = entry_of(g, p->number);
	const uint32_t mandate = mandate_of(g, p, member);

	if (mandate == EDGE_NONE || g->edges.pool[mandate].target != signer)
		return err_set(text, ERR_NOT_PROXY,
			       "when voting on proposal %u opened, account %u "
			       "was not an eligible member with this delegate",
			       p->number, member);

	const struct governance_ballot *held =
		ballots_find(&e->ballots, member);

	if (held && ballot_signer(e, held) == member)
		return err_set(text, ERR_PROXY_BALLOT,
			       "account %u has cast its own ballot on proposal "
			       "%u",
			       member, p->number);
	return ERR_OK;
}

static bool adds_proxy_ballot(const struct entry *e, uint32_t signer,
			      const struct ballot *b)
{
	const uint32_t member = ballot_voter(b, signer);

	return b->proposal == e->p.number && member != signer &&
	       !ballots_find(&e->ballots, member);
}

/* Only the first new ballot of each vote causes a count. */
static enum err check_limit(const struct governance *g, uint32_t signer,
			    const struct payload_vote *v, uint32_t first,
			    struct err_text *text)
{
	const struct entry *e = entry_of(g, v->ballots[first].proposal);
	uint32_t added = 0;
	uint32_t count = 0;

	if (!adds_proxy_ballot(e, signer, &v->ballots[first]) ||
	    proxy_ballot_limit(&e->p) == PROXY_NO_LIMIT)
		return ERR_OK;
	for (uint32_t i = 0; i < v->count; i++) {
		if (!adds_proxy_ballot(e, signer, &v->ballots[i]))
			continue;
		if (i < first)
			return ERR_OK;
		added++;
	}

	struct proxy_member *list = collect(g, e, signer, &count);
	const uint32_t total = count_cast(list, count, signer) + added;

	free(list);
	if (total <= proxy_ballot_limit(&e->p))
		return ERR_OK;
	return err_set(text, ERR_PROXY_BALLOT,
		       "the proxy would have %u ballots of other members on "
		       "proposal %u; the limit is %u (%s.carry_cap_bp)",
		       total, e->p.number, proxy_ballot_limit(&e->p),
		       proposal_type_name(e->p.type));
}

enum err proxy_check_limits(const struct governance *g, uint32_t signer,
			    const struct payload_vote *v, struct err_text *text)
{
	enum err err = ERR_OK;

	for (uint32_t i = 0; !err && i < v->count; i++)
		if (ballot_is_hidden(&v->ballots[i]))
			err = check_limit(g, signer, v, i, text);
	return err;
}
