#include "governance/authority/control.h"

#include "governance/actions/descriptor.h"
#include "governance/elections/definition.h"
#include "governance/internal.h"

#define KIND(name) (1U << CONTROL_##name)

static unsigned kinds_of_action(const struct action *a)
{
	const struct action_traits t = action_traits(a, PROTOCOL_VERSION);

	if (t.flags & ACTION_AFFECTS_VALIDATORS)
		return a->kind == ACTION_UPGRADE ? KIND(PROTOCOL)
						 : KIND(VALIDATORS);
	if (t.flags & ACTION_AFFECTS_OVERSEERS)
		return t.subject == ACTION_ON_REGISTER ? KIND(REGISTRARS)
						       : KIND(COUNCIL);
	if (a->kind != ACTION_PARAMETER)
		return t.subject == ACTION_ON_TRUSTEES ? KIND(TRUSTEES) : 0;
	/* A parameter has thresholds exactly if it is a voting rule. */
	if (t.thresholds != TYPES_NONE)
		return KIND(RULES);
	return network_param_changeable(a->parameter.key, PROTOCOL_VERSION) <
			       NETWORK_PARAM_COUNT
		       ? KIND(PROTOCOL)
		       : 0;
}

static unsigned kinds_of(const struct action_list *actions)
{
	unsigned kinds = 0;

	for (uint32_t i = 0; i < actions->count; i++)
		kinds |= kinds_of_action(&actions->list[i]);
	return kinds;
}

/* `winners` is NULL until the election has passed. */
static void add_election(struct control_change *out, const struct governance *g,
			 const struct election_definition *d,
			 const struct option_set *winners)
{
	if (d->office == OFFICE_COUNCIL)
		out->kinds |= KIND(COUNCIL);
	if (d->office == OFFICE_REGISTRARS)
		out->kinds |= KIND(REGISTRARS);
	for (uint32_t i = 0; i < d->option_count; i++) {
		struct action storage[ACTIONS_MAX];
		const struct action_list own =
			election_option_actions(&d->options[i], storage);
		const unsigned kinds = kinds_of(&own);

		if (kinds == 0 || (winners && !option_set_has(winners, i)))
			continue;
		out->kinds |= kinds;
		option_set_put(&out->options, i, true);
		concentration_add_outcome(&out->concentration, g, &own, i + 1);
	}
}

static void add_actions(struct control_change *out, const struct governance *g,
			const struct action_list *actions,
			const struct option_set *winners)
{
	struct election_definition d;

	if (election_of_actions(&d, actions)) {
		add_election(out, g, &d, winners);
		return;
	}
	out->kinds |= kinds_of(actions);
	concentration_add_outcome(&out->concentration, g, actions, 0);
}

/* An override cannot be vetoed, so overrides do not nest. */
static void add_overridden(struct control_change *out,
			   const struct governance *g,
			   const struct action_list *actions)
{
	for (uint32_t i = 0; i < actions->count; i++) {
		const struct action *a = &actions->list[i];
		const struct entry *vetoed =
			a->kind == ACTION_OVERRIDE
				? entry_of(g, a->override.proposal)
				: NULL;
		struct action storage[ACTIONS_MAX];
		struct action_list own;

		if (!vetoed)
			continue;
		contents_actions(vetoed, &own, storage);
		add_actions(out, g, &own, NULL);
	}
}

struct concentration control_concentration(const struct governance *g,
					   const struct action_list *actions)
{
	struct control_change change = {0};

	add_actions(&change, g, actions, NULL);
	add_overridden(&change, g, actions);
	return change.concentration;
}

bool control_classify(struct control_change *out, const struct governance *g,
		      uint32_t number)
{
	const struct entry *e = entry_of(g, number);
	struct action storage[ACTIONS_MAX];
	struct action_list actions;

	if (!e->actions)
		return false;
	*out = (struct control_change){0};
	contents_actions(e, &actions, storage);
	add_actions(out, g, &actions,
		    e->p.state == STATE_QUEUED ? &e->p.election.winners : NULL);
	add_overridden(out, g, &actions);

	const enum concentration_level level =
		concentration_level(&out->concentration);

	if (level == CONCENTRATION_TWO_THIRDS)
		out->kinds |= KIND(TWO_THIRDS);
	if (level == CONCENTRATION_ONE_THIRD)
		out->kinds |= KIND(ONE_THIRD);
	return true;
}

void control_drop_losing_share(struct control_change *c,
			       const struct option_set *winners)
{
	if (c->concentration.option == 0 ||
	    option_set_has(winners, c->concentration.option - 1))
		return;
	c->concentration = (struct concentration){0};
	c->kinds &= ~(KIND(TWO_THIRDS) | KIND(ONE_THIRD));
}

enum control_kind control_worst_kind(const struct control_change *c)
{
	assert(c->kinds != 0);
	return (enum control_kind)__builtin_ctz(c->kinds);
}
