/* The step from an election's winners to the actions that are executed. */
#include "governance/elections/enact.h"

#include "governance/elections/support.h"
#include "governance/internal.h"
#include "governance/proposals/execute.h"

#include <inttypes.h>
#include <stdlib.h>

static uint64_t points_awarded(const struct election_option *o,
			       uint32_t contribution)
{
	struct action room[ACTIONS_MAX];
	struct action_list actions = election_option_actions(o, room);
	uint64_t points = 0;

	for (uint32_t i = 0; i < actions.count; i++)
		if (room[i].kind == ACTION_REPUTATION &&
		    room[i].reputation.kind == contribution)
			points += room[i].reputation.points;
	return points;
}

/* Each option is within the caps by itself, so its sum cannot overflow. */
static enum err check_award_caps(const struct governance *g,
				 const struct election_definition *d,
				 struct err_text *text)
{
	for (uint32_t kind = 1; kind <= CONTRIBUTIONS; kind++) {
		uint64_t points[COUNT_OPTIONS_MAX] = {0};
		uint64_t cap = governance_param_global(
			&g->params,
			PARAM_REPUTATION_CAP_CODE_COMMIT + kind - 1);
		uint64_t given =
			settings_awarded(&g->settings, kind, g->accounts.epoch);
		uint64_t left = given < cap ? cap - given : 0;

		for (uint32_t i = 0; i < d->option_count; i++)
			points[i] = points_awarded(&d->options[i], kind);
		if (election_winners_bound(d, points) > left)
			return err_set(text, ERR_AWARD_CAP,
				       "%s: the winners together could exceed "
				       "the remaining %" PRIu64 " milli-points",
				       contribution_name(kind), left);
	}
	return ERR_OK;
}

enum err election_check_effects(const struct governance *g,
				const struct execution *x,
				const struct election_definition *d,
				struct err_text *text)
{
	for (uint32_t i = 0; i < d->option_count; i++) {
		struct action room[ACTIONS_MAX];
		struct action_list actions =
			election_option_actions(&d->options[i], room);
		const struct key_list candidate = {&d->options[i].account, 1};
		struct err_text why = {""};
		enum err err = ERR_OK;

		if (!x->decided && support_is_unclear(d, i) &&
		    governance_protocol(g, x->height) >=
			    PROTOCOL_WINNER_SUPPORT)
			err = err_set(&why, ERR_ACTION_NOT_ALLOWED,
				      "a payment or an award needs a budget, "
				      "or the method single, approval, or "
				      "schulze with a default option");
		else if (actions.count > 0)
			err = execute_preview(g, x, &actions, NULL, &why);
		else if (d->office != OFFICE_NONE && !x->decided)
			err = registrars_check_accounts(g, &candidate, &why);
		if (err)
			return err_set(text, err, "option %u: %s", i + 1,
				       why.text);
	}
	return check_award_caps(g, d, text);
}

bool entry_has_effect(const struct entry *e)
{
	struct election_definition d;

	if (!contents_election(e, &d))
		return e->p.action_count > 0;
	for (uint32_t i = 0; i < d.option_count; i++)
		if (option_set_has(&e->p.election.winners, i) &&
		    d.options[i].actions.size > 0)
			return true;
	return d.office != OFFICE_NONE;
}

/* A seat follows the key changes that the candidate or their guardians made,
 * but never passes to a key that others chose. */
static const struct public_key *seat_key(const struct governance *g,
					 const struct public_key *nominated)
{
	uint32_t account = NO_ACCOUNT;

	if (accounts_find(&g->accounts, &account, nominated) &&
	    key_passes_seat(g, account, nominated))
		return &g->accounts.list[account].key;
	return nominated;
}

static int compare_keys(const void *a, const void *b)
{
	return public_key_compare(a, b);
}

static enum err seat_winners(struct enactment *out, const struct governance *g,
			     const struct election_definition *d,
			     const struct option_set *winners)
{
	struct action *a = out->room;
	uint32_t count = 0;

	for (uint32_t i = 0; i < d->option_count && count < LIMIT_COUNCIL; i++)
		if (option_set_has(winners, i))
			out->seated[count++] =
				*seat_key(g, &d->options[i].account);
	if (count < d->threshold)
		return ERR_TOO_FEW_ELECTED;
	qsort(out->seated, count, sizeof(out->seated[0]), compare_keys);
	if (d->office == OFFICE_COUNCIL) {
		a->kind = ACTION_COUNCIL;
		a->council = (struct action_council){
			out->seated, count, d->threshold, d->threshold_delayed};
	} else {
		a->kind = ACTION_REGISTRARS;
		a->registrars = (struct action_registrars){{out->seated, count},
							   d->threshold};
	}
	out->actions.count = 1;
	return ERR_OK;
}

enum err enactment_choose(struct enactment *out, const struct governance *g,
			  const struct election_definition *d,
			  const struct option_set *winners)
{
	out->actions = (struct action_list){out->room, 0};
	if (election_office_name(d->office))
		return seat_winners(out, g, d, winners);
	return election_chosen_actions(&out->actions, out->room, d, winners)
		       ? ERR_OK
		       : ERR_TOO_LARGE;
}

enum err enactment_read(struct enactment *out, const struct governance *g,
			const struct proposal *p, struct bytes layout)
{
	struct election_definition d;

	if (!actions_decode(&out->actions, out->room, layout) ||
	    election_of_actions(&d, &out->actions) != proposal_is_election(p)) {
		out->actions = (struct action_list){out->room, 0};
		return ERR_DATA_DAMAGED;
	}
	return proposal_is_election(p)
		       ? enactment_choose(out, g, &d, &p->election.winners)
		       : ERR_OK;
}

enum err enactment_of(struct enactment *out, const struct governance *g,
		      const struct entry *e)
{
	out->actions = (struct action_list){out->room, 0};
	if (!e->actions)
		return ERR_OK;
	return enactment_read(out, g, &e->p,
			      (struct bytes){e->actions, e->actions_size});
}

enum err enactment_of_batch(struct enactment *out, const struct governance *g,
			    const struct chain_batch *b, struct bytes layout)
{
	struct proposal p = *governance_proposal(g, b->proposal);

	if (b->option) {
		p.election.winners = (struct option_set){0};
		option_set_put(&p.election.winners, b->option - 1, true);
	}
	return enactment_read(out, g, &p, layout);
}
