#include "governance/validators/change_preview.h"

#include "base/protocol.h"
#include "governance/internal.h"
#include "governance/proposals/contents.h"
#include "governance/proposals/execute.h"
#include "governance/query/index.h"

#define NOMINATING_PROPOSALS_MAX 64u

void change_preview_plan(struct validator_plan *out, const struct governance *g,
			 const struct action_list *actions)
{
	*out = g->settings.validators;
	for (uint32_t i = 0; i < actions->count; i++) {
		const struct action_validators *v =
			&actions->list[i].validators;

		if (actions->list[i].kind == ACTION_VALIDATORS &&
		    validator_plan_set(out, execute_validator(g, actions, v),
				       v->weight, NULL))
			return; /* It could not be executed. */
	}
}

static struct validators_size size_of(const struct validator_set *s)
{
	return (struct validators_size){
		s->count, s->count > 0 ? validator_set_spare(s) : 0};
}

static struct validators_size size_of_plan(const struct validator_plan *plan)
{
	struct validator_set s = {.count = plan->count};

	for (uint32_t i = 0; i < plan->count; i++)
		s.list[i].weight = plan->list[i].weight;
	return size_of(&s);
}

uint32_t validator_plan_spare(const struct validator_plan *plan)
{
	return size_of_plan(plan).spare;
}

static bool have_turns(const struct governance *g)
{
	return governance_protocol(g, g->advance.height + 1) >=
	       PROTOCOL_VALIDATOR_CHANGES;
}

static void look(const struct governance *g, const struct validator_plan *plan,
		 struct change_preview *out)
{
	uint32_t running = governance_running_epoch(g);

	/* A set that is already prepared takes effect first. */
	out->epoch = running + (governance_validators(g, running + 1) ? 2 : 1);
	out->now = size_of(governance_validators(g, out->epoch - 1));
	out->wait = validators_draft(g, plan, &out->next);
	out->there = size_of(&out->next);
	out->all = size_of_plan(plan);
}

bool governance_change_preview(const struct governance *g,
			       const struct validator_plan *plan,
			       struct change_preview *out)
{
	if (!have_turns(g))
		return false;
	look(g, plan, out);
	return true;
}

bool governance_upgrade_preview(const struct governance *g,
				const struct action_list *actions,
				struct change_preview *out)
{
	bool brings = false;

	for (uint32_t i = 0; i < actions->count; i++)
		brings = brings || (actions->list[i].kind == ACTION_UPGRADE &&
				    actions->list[i].upgrade.version >=
					    PROTOCOL_VALIDATOR_CHANGES);
	if (!brings || have_turns(g))
		return false;
	look(g, &g->settings.validators, out);
	/* In the first block of that version, all current validators count as
	 * active. */
	if (out->wait == WAIT_SEEN)
		out->wait = out->there.count < out->all.count ? WAIT_JOINING
							      : WAIT_NONE;
	return true;
}

static bool has_weight(const struct validator_set *s,
		       const struct public_key *key, uint64_t weight)
{
	uint32_t at = validator_set_find(s, key);

	return weight == (at < s->count ? s->list[at].weight : 0);
}

/* Advance *epoch to the first epoch in which the validator has the requested
 * weight. Returns false if there is none yet. */
static bool find_weight(const struct governance *g, uint32_t *epoch,
			const struct action_validators *v,
			const struct public_key *whose)
{
	const struct validator_set *s;

	for (uint32_t at = *epoch; (s = governance_validators(g, at)); at++) {
		bool first = has_weight(s, &v->key, v->weight);
		bool last = has_weight(s, whose, v->weight);

		/* Either key may have the weight. A removal needs both keys to
		 * be out. */
		if (v->weight > 0 ? !first && !last : !first || !last)
			continue;
		*epoch = at;
		return true;
	}
	return false;
}

/* The last epoch whose set was prepared before `time_ms`. */
static uint32_t epoch_before(const struct governance *g, uint64_t time_ms)
{
	const struct validator_term *t;
	uint32_t epoch = 0;

	while ((t = governance_term(g, epoch + 1)) && t->made_ms < time_ms)
		epoch++;
	return epoch;
}

bool governance_change_result(const struct governance *g,
			      const struct action_list *actions,
			      uint64_t executed_ms, struct change_result *out)
{
	const struct validator_plan *plan = &g->settings.validators;
	uint32_t before = epoch_before(g, executed_ms), named = 0;

	if (!have_turns(g))
		return false;
	*out = (struct change_result){.is_made = true, .epoch = before};
	for (uint32_t i = 0; i < actions->count; i++) {
		const struct action_validators *v =
			&actions->list[i].validators;
		const struct public_key *whose;
		uint32_t epoch = before;

		if (actions->list[i].kind != ACTION_VALIDATORS)
			continue;
		named++;
		whose = execute_validator(g, actions, v);
		if (!find_weight(g, &epoch, v, whose)) {
			out->is_made = false;
			if (validator_plan_weight(plan, whose) != v->weight)
				out->overruled = true;
		} else if (epoch > out->epoch) {
			out->epoch = epoch;
		}
	}
	out->before = size_of(governance_validators(g, before));
	out->after = out->is_made
			     ? size_of(governance_validators(g, out->epoch))
			     : size_of_plan(plan);
	if (!out->is_made || (out->epoch > governance_running_epoch(g) &&
			      !governance_next_validators(g)))
		out->wait = governance_validators_wait(g);
	return named > 0;
}

static size_t add_nominees(struct public_key out[LIMIT_VALIDATORS],
			   size_t count, const struct entry *e)
{
	struct action room[ACTIONS_MAX];
	struct action_list actions;

	if (!e->actions)
		return count;
	contents_unpack(&actions, room, e->actions, e->actions_size);
	for (uint32_t i = 0; i < actions.count && count < LIMIT_VALIDATORS;
	     i++) {
		const struct action *a = &actions.list[i];

		if (a->kind == ACTION_VALIDATORS && a->validators.weight > 0)
			out[count++] = a->validators.key;
	}
	return count;
}

size_t governance_validator_nominees(const struct governance *g,
				     struct public_key out[LIMIT_VALIDATORS])
{
	const struct index_query open = {
		.states = 1u << STATE_SUBMITTED | 1u << STATE_VOTING |
			  1u << STATE_DECRYPTING | 1u << STATE_QUEUED,
		.types = 1u << TYPE_CONSTITUTIONAL,
	};
	struct index_place place = {0, 0};
	struct index_walk walk;
	size_t count = 0;

	index_begin(&walk, governance_index(g), &open, &place);
	for (unsigned i = 0;
	     i < NOMINATING_PROPOSALS_MAX && index_next(&walk, &place); i++)
		count = add_nominees(out, count, entry_of(g, place.number));
	return count;
}
