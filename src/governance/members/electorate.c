/* The electorate of votes on the register, and of votes in which invitations
 * count. A registrar must not be able to change the outcome of a vote on their
 * own acts, so recent admissions, exclusions and key replacements have no
 * effect on such a vote. SPEC members 5.4, 7.4. */
#include "governance/authority/eligibility.h"
#include "governance/authority/protection.h"
#include "governance/authority/roll.h"
#include "governance/internal.h"
#include "governance/actions/descriptor.h"
#include "governance/elections/definition.h"

#include <stdlib.h>

/* Accounts counted in one unit of governance_work. */
#define CENSUS_SLICE 128u

/* The subjects of a proposal. An election has those of all its options. */
struct subjects {
	bool has_register;
	uint32_t other; /* the first action on anything else, from 1; or 0 */
};

static struct subjects subjects_of(const struct action_list *actions)
{
	struct election_definition d;
	struct action_list all;
	struct action *memory = election_flatten(&all, actions);
	struct subjects s = {.has_register = election_of_actions(&d, actions) &&
					     d.office == OFFICE_REGISTRARS};

	for (uint32_t i = 0; i < all.count; i++) {
		const enum action_subject subject =
			action_subject(&all.list[i]);

		if (subject == ACTION_ON_REGISTER ||
		    subject == ACTION_ON_REGISTER_RULE)
			s.has_register = true;
		else if (s.other == 0)
			s.other = i + 1;
	}
	free(memory);
	return s;
}

/* Never 0, because 0 marks an ordinary vote. */
static uint64_t before_probation(const struct governance *g, uint64_t time_ms)
{
	uint64_t probation_ms = governance_param_global(
		&g->params, PARAM_REGISTER_PROBATION_MS);

	return time_ms > probation_ms ? time_ms - probation_ms : 1;
}

static bool extends_probation(const struct governance *g,
			      const struct action_list *actions)
{
	struct action_list all;
	struct action *memory = election_flatten(&all, actions);
	bool extends = false;

	for (uint32_t i = 0; i < all.count; i++) {
		const struct action *a = &all.list[i];

		if (a->kind == ACTION_PARAMETER &&
		    governance_param_find_bytes(a->parameter.key) ==
			    PARAM_REGISTER_PROBATION_MS &&
		    a->parameter.value >
			    governance_param_global(
				    &g->params, PARAM_REGISTER_PROBATION_MS))
			extends = true;
	}
	free(memory);
	return extends;
}

/* Otherwise the older members could keep new members out of any decision, by
 * attaching an action on the register to it or by extending their probation. */
enum err electorate_check(const struct governance *g, uint64_t time_ms,
			  const struct action_list *actions,
			  struct err_text *text)
{
	const struct subjects s = subjects_of(actions);
	const uint64_t cutoff_ms = protection_applies(g)
					   ? roll_cutoff_ms(g, time_ms)
					   : before_probation(g, time_ms);

	if (!rule_applies(g, PROTOCOL_ELECTORATES) || !s.has_register ||
	    joins_since(&g->roll, cutoff_ms) == 0)
		return ERR_OK;
	if (rule_applies(g, PROTOCOL_FIXED_PROBATION) &&
	    extends_probation(g, actions))
		return err_set(
			text, ERR_ACTION_NOT_ALLOWED,
			"register.probation_ms cannot be raised while members "
			"are on probation, because they cannot vote on it");
	if (s.other == 0 || protection_applies(g))
		return ERR_OK;
	return err_set(
		text, ERR_ACTION_NOT_ALLOWED,
		"action %u%s needs a proposal of its own, because new members "
		"can vote on it but not yet on the registrars and their rules",
		s.other,
		actions_are_election(actions) ? ", counted over all options,"
					      : "");
}

uint32_t electorate_invitations(const struct governance *g,
				const struct action_list *actions)
{
	const uint64_t now_ms = g->advance.time_ms;
	uint32_t count = 0;

	if (!governance_param_global(&g->params, PARAM_INVITATION_MAY_VOTE) ||
	    subjects_of(actions).has_register)
		return 0;
	for (uint32_t number = 1; number <= g->roll.count; number++) {
		const struct register_act *a = register_act_of(g, number);

		if (a->kind != REGISTER_INVITE || a->state != REGISTER_DONE ||
		    a->expires_ms <= now_ms)
			continue;
		for (uint32_t i = 0; i < a->count; i++) {
			const struct governance_account *x =
				&g->accounts.list[a->first_account + i];

			count += x->standing == MEMBER_INVITED &&
				 x->profile->standing_ms > now_ms;
		}
	}
	return count;
}

uint64_t electorate_time_of(const struct governance *g,
			    const struct action_list *actions, uint64_t time_ms)
{
	if (!rule_applies(g, PROTOCOL_ELECTORATES) || governance_token(g) ||
	    !subjects_of(actions).has_register)
		return 0;
	return before_probation(g, time_ms);
}

uint64_t electorate_time(const struct governance *g, const struct entry *e)
{
	const struct register_act *act = register_act_of(g, e->p.appeals);
	struct action room[ACTIONS_MAX];
	struct action_list actions;

	contents_actions(e, &actions, room);
	return electorate_time_of(g, &actions,
				  act ? act->created_ms : e->p.submitted_ms);
}

bool electorate_count_some(struct governance *g, const struct snapshot *s,
			   struct power_sum *total, uint32_t *outside)
{
	struct census *c = &g->census;
	struct power power;

	*outside = 0;
	if (governance_token(g)) {
		*total = *governance_total(g);
		return true;
	}
	if (g->roll.count == 0 || (s->electorate_ms == 0 &&
				   !s->invitations_vote && !s->is_protected)) {
		*total = g->opening;
		return true;
	}
	/* The items of an agenda open in the same block and share one count. */
	if (c->at.height != s->height ||
	    c->at.electorate_ms != s->electorate_ms ||
	    c->at.is_protected != s->is_protected ||
	    c->at.is_list != s->is_list ||
	    c->at.base_before_ms != s->base_before_ms)
		*c = (struct census){.at = *s};
	for (uint32_t i = 0; i < CENSUS_SLICE && c->next < g->accounts.count;
	     i++) {
		const enum base_place place =
			eligibility_place(g, s, c->next++, &power);

		if (place == NOT_IN_TOTAL)
			continue;
		c->outside += place == OUTSIDE_BASE;
		power_add(&c->total.power, &power);
		c->total.voters++;
	}
	*total = c->total;
	*outside = c->outside;
	return c->next == g->accounts.count;
}

static bool casts_all(const struct governance *g, uint32_t account,
		      const struct public_key *signer,
		      const struct payload_vote *v)
{
	for (uint32_t i = 0; i < v->count; i++) {
		const struct entry *e = entry_of(g, v->ballots[i].proposal);
		const struct public_key *key =
			e ? governance_voting_former_key(g, &e->p, account)
			  : NULL;

		if (!key || !public_key_equal(key, signer))
			return false;
	}
	return v->count > 0;
}

bool governance_former_key_may_sign(const struct governance *g,
				    uint32_t account,
				    const struct public_key *signer,
				    const struct payload *payload)
{
	const struct register_act *a;

	if (payload->kind == PAYLOAD_VOTE)
		return casts_all(g, account, signer, &payload->vote);
	if (payload->kind != PAYLOAD_SUBMIT)
		return false;
	a = register_act_of(g, appeal_of(&payload->submit.actions));
	return a && a->kind == REGISTER_REPLACE && a->state == REGISTER_DONE &&
	       public_key_equal(&a->old_key, signer);
}
