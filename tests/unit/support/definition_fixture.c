/* A builder of election definitions for tests. */
#include "tests/unit/support/definition_fixture.h"

#include <stdio.h>

static struct election_definition definition;
static struct arena arena;

struct election_definition *definition_begin(enum count_method method,
					     uint32_t options)
{
	static char labels[COUNT_OPTIONS_MAX][24];
	bool is_budget = count_method_is_budget(method);

	arena_fini(&arena);
	arena_init(&arena, 1U << 24);
	definition =
		(struct election_definition){.method = method,
					     .seats = !is_budget,
					     .budget = is_budget ? options : 0,
					     .option_count = options};
	for (uint32_t i = 0; i < options; i++) {
		int size = snprintf(labels[i], sizeof(labels[i]), "Option %u",
				    i + 1);

		definition.options[i].label =
			(struct bytes){(uint8_t *)labels[i], (size_t)size};
		definition.options[i].cost = is_budget;
	}
	return &definition;
}

void definition_attach(uint32_t option, struct action action, uint32_t count)
{
	struct action copies[LIMIT_ACTIONS];
	const struct action_list list = {copies, count};
	struct writer w;

	for (uint32_t i = 0; i < LIMIT_ACTIONS; i++)
		copies[i] = action;
	writer_init(&w, arena_alloc(&arena, actions_size(&list)),
		    actions_size(&list));
	actions_write(&w, &list);
	definition.options[option].actions = (struct bytes){w.data, w.size};
}

struct action definition_action(void)
{
	struct err_text why = {""};
	struct action action = {0};

	if (election_pack(&action, &arena, &definition, &why))
		fail_msg("%s", why.text);
	return action;
}

struct payload definition_ballot(uint32_t proposal, uint32_t first,
				 uint32_t count)
{
	static uint8_t marks[2 * COUNT_OPTIONS_MAX];
	static struct ballot ballot;

	for (size_t i = 0; i < count; i++) {
		marks[2 * i] = (uint8_t)(first + i);
		marks[2 * i + 1] = 1;
	}
	ballot = (struct ballot){.proposal = proposal,
				 .choice = CHOICE_FOR,
				 .marks = {marks, 2 * (size_t)count}};
	return (struct payload){PAYLOAD_VOTE,
				.vote = {.ballots = &ballot, .count = 1}};
}
