/* The choice of a vote's trustees, and their transaction. SPEC hidden-votes 4.2
 * and 5.2. */
#include "governance/hidden/internal.h"

static bool ranks_before(const struct governance *g,
			 const struct validator_set *set, uint32_t a,
			 uint32_t b)
{
	const bool is_away = governance_validator_is_away(g, a);

	if (is_away != governance_validator_is_away(g, b))
		return !is_away;
	return set->list[a].weight > set->list[b].weight;
}

static void add_trustee(const struct governance *g, struct hidden_vote *v,
			const struct public_key *key)
{
	struct trustee t = {.key = *key};

	if (accounts_find(&g->accounts, &t.account, key))
		v->trustees[v->count++] = t;
}

static void choose_validators(const struct governance *g, struct hidden_vote *v)
{
	const struct validator_set *set =
		governance_validators(g, governance_running_epoch(g));
	const uint32_t count = set ? set->count : 0;
	uint32_t order[LIMIT_VALIDATORS];

	for (uint32_t i = 0; i < count; i++) {
		uint32_t at = i;

		for (; at > 0 && ranks_before(g, set, i, order[at - 1]); at--)
			order[at] = order[at - 1];
		order[at] = i;
	}
	for (uint32_t i = 0; i < count && v->count < DKG_TRUSTEES_MAX; i++)
		add_trustee(g, v, &set->list[order[i]].key);
}

void trustees_choose(const struct governance *g, struct hidden_vote *v)
{
	const struct named_trustees *named = &g->settings.trustees;

	if (named->count == 0)
		choose_validators(g, v);
	for (uint32_t i = 0; i < named->count; i++)
		add_trustee(g, v, &named->keys[i]);
}

uint32_t trustees_with(const struct hidden_vote *v, enum trustee_sent sent)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < v->count; i++)
		count += v->trustees[i].sent >= sent;
	return count;
}

void trustee_blame(struct governance *g, struct entry *e, struct trustee *t,
		   enum trustee_fault fault)
{
	t->fault = fault;
	pending_trustees(g, e);
	hidden_report(g, e,
		      fault == TRUSTEE_ABSENT ? TRUSTEE_EVENT_ABSENT
					      : TRUSTEE_EVENT_BARRED,
		      t->account);
}

/* By key, so that a new key of a removed trustee's account is no trustee. */
static const struct trustee *sender_of(const struct governance *g,
				       const struct entry *e, uint32_t account)
{
	return e->hidden ? hidden_trustee(e->hidden,
					  &g->accounts.list[account].key)
			 : NULL;
}

enum err trustee_check(const struct governance *g, uint32_t sender,
		       const struct payload_trustee *p, struct err_text *text)
{
	const struct entry *e = entry_of(g, p->proposal);
	const enum err err = trustee_check_form(p, text);

	if (err)
		return err;
	if (!e)
		return err_set(text, ERR_UNKNOWN_PROPOSAL, "proposal %u",
			       p->proposal);

	const struct trustee *t = sender_of(g, e, sender);

	if (!t)
		return err_set(text, ERR_UNAUTHORISED,
			       "the account is not a trustee of proposal %u",
			       p->proposal);

	if (p->step == TRUSTEE_LOST)
		return lost_seed_check(e->hidden, t, p, text);
	if (p->step >= TRUSTEE_HEAD)
		return steps_check(e->hidden, t, p, text);

	const struct dkg *dkg = &e->hidden->dkg;
	const uint32_t step =
		p->step == TRUSTEE_COMPLAIN ? TRUSTEE_CONFIRM : p->step;

	if (step != hidden_awaited_step(e->hidden, t) ||
	    p->round != dkg->attempt)
		return err_set(text, ERR_WRONG_STATE,
			       "proposal %u does not await the step \"%s\" of "
			       "round %u from this trustee",
			       p->proposal, trustee_step_name(p->step),
			       p->round);
	if (step == TRUSTEE_DEAL && p->data.size != dkg_deal_size(dkg))
		return err_set(text, ERR_MALFORMED,
			       "the deal has %zu bytes; expected %zu",
			       p->data.size, dkg_deal_size(dkg));
	return ERR_OK;
}

void trustee_apply(struct governance *g, uint32_t sender,
		   const struct payload_trustee *p)
{
	struct entry *e = entry_of(g, p->proposal);
	struct trustee *all = e->hidden->trustees;
	struct trustee *t = &all[sender_of(g, e, sender) - all];

	pending_trustees(g, e);
	if (p->step == TRUSTEE_LOST)
		lost_seed_apply(g, e, t);
	else if (p->step >= TRUSTEE_HEAD)
		steps_apply(g, e, t, p);
	else if (p->step == TRUSTEE_SHARE)
		opening_apply_share(g, e, t, p->data);
	else
		keygen_apply(g, e, t, p);
}
