/* Queries on a valid definition of an election. */
#include "governance/elections/definition.h"

#include "governance/actions/descriptor.h"

#include <stdlib.h>

const char *election_office_title(const struct election_definition *d)
{
	return d->office == OFFICE_NAMED ? d->office_name
					 : election_office_name(d->office);
}

void election_count_rules(struct count_rules *out,
			  const struct election_definition *d)
{
	count_rules_init(out, d->method, d->option_count);
	out->seats = d->seats;
	out->max_choices = d->max_choices;
	out->max_score = d->max_score;
	out->points = d->points;
	out->budget = d->budget;
	out->money_decimals = d->decimals;
	out->stop_at_first_misfit = d->stop_at_first_misfit;
	if (d->default_option > 0)
		out->default_option = d->default_option - 1;
	for (uint32_t i = 0; i < d->option_count; i++)
		out->costs[i] = d->options[i].cost;
}

struct action_list election_option_actions(const struct election_option *option,
					   struct action room[ACTIONS_MAX])
{
	struct action_list actions;

	if (!actions_decode(&actions, room, option->actions) ||
	    actions.count > LIMIT_ACTIONS)
		return (struct action_list){room, 0};
	return actions;
}

bool election_option_has(const struct election_option *option,
			 enum action_kind kind)
{
	struct action room[ACTIONS_MAX];
	struct action_list actions = election_option_actions(option, room);

	for (uint32_t i = 0; i < actions.count; i++)
		if (room[i].kind == kind)
			return true;
	return false;
}

bool election_shows_approval(const struct election_definition *d)
{
	return d->method == COUNT_SINGLE || d->method == COUNT_APPROVAL ||
	       d->default_option != 0 || count_method_is_budget(d->method);
}

bool election_option_needs_approval(const struct election_option *option)
{
	struct action room[ACTIONS_MAX];
	struct action_list actions = election_option_actions(option, room);

	for (uint32_t i = 0; i < actions.count; i++)
		if (action_descriptor(room[i].kind)->options !=
		    ACTION_IN_ANY_OPTION)
			return true;
	return false;
}

static int ascending(const void *a, const void *b)
{
	uint64_t x = *(const uint64_t *)a;
	uint64_t y = *(const uint64_t *)b;

	return (x > y) - (x < y);
}

/* The most projects that a budget can fund. Sorts `costs`. */
static uint32_t most_funded(uint64_t *costs, uint32_t count, uint64_t budget)
{
	uint32_t funded = 0;

	qsort(costs, count, sizeof(*costs), ascending);
	while (funded < count && costs[funded] <= budget)
		budget -= costs[funded++];
	return funded;
}

uint64_t election_winners_bound(const struct election_definition *d,
				const uint64_t values[COUNT_OPTIONS_MAX])
{
	uint64_t sorted[COUNT_OPTIONS_MAX];
	uint64_t costs[COUNT_OPTIONS_MAX];
	uint32_t count = 0;
	uint64_t sum = 0;

	for (uint32_t i = 0; i < d->option_count; i++) {
		if (values[i] == 0)
			continue;
		sorted[count] = values[i];
		costs[count++] = d->options[i].cost;
	}
	qsort(sorted, count, sizeof(*sorted), ascending);

	uint32_t winners = count_method_is_budget(d->method)
				   ? most_funded(costs, count, d->budget)
				   : d->seats;

	for (uint32_t i = 0; i < winners && i < count; i++)
		if (__builtin_add_overflow(sum, sorted[count - 1 - i], &sum))
			return UINT64_MAX;
	return sum;
}

bool election_chosen_actions(struct action_list *out,
			     struct action room[LIMIT_EXECUTED_ACTIONS],
			     const struct election_definition *d,
			     const struct option_set *chosen)
{
	uint32_t count = 0;

	*out = (struct action_list){room, 0};
	for (uint32_t i = 0; i < d->option_count; i++) {
		if (!option_set_has(chosen, i))
			continue;

		struct action own[ACTIONS_MAX];
		struct action_list actions =
			election_option_actions(&d->options[i], own);

		for (uint32_t k = 0; k < actions.count; k++) {
			if (own[k].kind == ACTION_TEXT)
				continue;
			if (count == LIMIT_EXECUTED_ACTIONS)
				return false;
			room[count++] = own[k];
		}
	}
	out->count = count;
	return true;
}

struct action *election_flatten(struct action_list *out,
				const struct action_list *actions)
{
	struct election_definition d;

	if (!election_of_actions(&d, actions)) {
		*out = *actions;
		return NULL;
	}

	struct action *all =
		mem_take((ELECTION_ACTIONS_MAX + ACTIONS_MAX) * sizeof(*all));
	uint32_t count = 0;

	for (uint32_t i = 0;
	     i < d.option_count && count <= ELECTION_ACTIONS_MAX; i++)
		count += election_option_actions(&d.options[i], all + count)
				 .count;
	*out = (struct action_list){all, count};
	return all;
}
