/* The council: its seats, vetoes and emergency acts. */
#include "tests/generator/internal.h"

static struct actor *councillor(struct generator *gen)
{
	const struct council *council = &governance_settings(gen->g)->council;

	return gen_among(gen, council->members, council->count);
}

struct actor *gen_veto(struct generator *gen, struct payload *p)
{
	const struct proposal *target =
		gen_proposal(gen, proposal_needs_actions);

	if (!target)
		return NULL;
	p->veto.proposal = target->number;
	p->veto.reason = gen_text("Too risky");
	return councillor(gen);
}

struct actor *gen_council_act(struct generator *gen, struct payload *p)
{
	struct action *change = gen_alloc(gen, sizeof(*change));
	struct action *revert = gen_alloc(gen, sizeof(*revert));
	const enum action_kind kind = gen_action_kind(gen);

	if (gen_one_in(gen, 2))
		gen_emergency_change(gen, change, revert);
	else if (!gen_action(gen, change, kind) ||
		 !gen_action(gen, revert, kind))
		return NULL;
	p->council_act.title = gen_text("Emergency");
	p->council_act.actions = (struct action_list){change, 1};
	p->council_act.revert = (struct action_list){revert, 1};
	return councillor(gen);
}

struct actor *gen_council_approve(struct generator *gen, struct payload *p)
{
	p->council_approve.act = gen_recent(gen, governance_act_count(gen->g));
	return councillor(gen);
}

bool gen_action_council(struct generator *gen, struct action *a)
{
	struct key_list seats;

	if (gen_one_in(gen, 10))
		return true; /* abolishes the council */
	seats = gen_keys(gen, 1 + gen_roll(gen, 4), gen_member);
	a->council.members = seats.list;
	a->council.count = seats.count;
	a->council.threshold = 1 + gen_roll(gen, seats.count);
	a->council.threshold_delayed = 1 + gen_roll(gen, a->council.threshold);
	return true;
}

static bool was_vetoed(const struct proposal *p)
{
	return p->reason == REASON_VETOED;
}

bool gen_action_override(struct generator *gen, struct action *a)
{
	const struct proposal *target = gen_proposal(
		gen, gen_one_in(gen, 4) ? proposal_is_open : was_vetoed);

	if (!target)
		return false;
	a->override.proposal = target->number;
	return true;
}
