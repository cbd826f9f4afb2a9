#include "cli/elections/summary.h"

#include "cli/core/choices.h"
#include "cli/core/render.h"
#include "cli/core/saved_responses.h"
#include "cli/elections/caveats.h"
#include "cli/elections/fetch.h"
#include "cli/elections/marking.h"
#include "cli/elections/result.h"
#include "cli/elections/support_text.h"
#include "cli/signing/action_spec.h"
#include "cli/signing/election_text.h"
#include "cli/signing/payload.h"
#include "cli/signing/payment_text.h"
#include "cli/signing/verified_proposal.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

static bool read_definition(struct election_definition *out,
			    struct arena *arena, const json_t *proposal)
{
	struct action_list actions = {NULL, 0};

	arena_init(arena, ACTION_SPECS_ARENA_BYTES);
	return !proposal_actions(proposal, &actions, arena, NULL) &&
	       election_of_actions(out, &actions);
}

bool summary_show_definition(struct cli *cli, const json_t *proposal,
			     const json_t *consents)
{
	struct election_definition d;
	struct arena arena;
	const bool is_election = read_definition(&d, &arena, proposal);
	struct payment_text payments = {.cli = cli};

	if (is_election)
		election_print(stdout, cli, &d, consents, &payments);
	assets_fini(&payments.assets);
	arena_fini(&arena);
	return is_election;
}

void summary_show_dismissed(const struct cli *cli, const json_t *proposal)
{
	struct action_list actions = {NULL, 0};
	struct arena arena;

	arena_init(&arena, ACTION_SPECS_ARENA_BYTES);
	if (!proposal_actions(proposal, &actions, &arena, NULL))
		election_print_dismissed(stdout, cli, &actions);
	arena_fini(&arena);
}

void summary_show_support_rules(struct cli *cli, const json_t *proposal,
				const json_t *state)
{
	struct election_definition d;
	struct arena arena;

	if (read_definition(&d, &arena, proposal))
		support_print_rules(stdout, cli, &d, state);
	arena_fini(&arena);
}

void summary_show_support(const json_t *proposal, const json_t *state)
{
	struct election_definition d;
	struct arena arena;

	support_show_outcome(read_definition(&d, &arena, proposal) ? &d : NULL,
			     state);
	arena_fini(&arena);
}

void summary_show_status(const json_t *o)
{
	const char *sentence = caveat_of_result(o);

	if (sentence)
		printf("result   %s\n", sentence);
	caveat_show_course(o);
}

json_t *summary_enacted_actions(const json_t *proposal)
{
	const json_t *election = json_object_get(proposal, "election"), *winner;
	json_t *actions = json_object_get(proposal, "actions");
	const json_t *options =
		json_object_get(json_array_get(actions, 0), "options");
	size_t i;

	if (!json_is_object(election))
		return json_incref(actions);
	actions = json_array();
	json_array_foreach (json_object_get(election, "winners"), i, winner) {
		const json_t *option = json_array_get(
			options, (size_t)json_integer_value(winner) - 1);

		json_array_extend(actions, json_object_get(option, "actions"));
	}
	return actions;
}

/* The last definition is cached, because a list needs it for every row. Returns
 * NULL unless the node provides a definition that matches the proposal's id. */
static const struct election_definition *definition_of(struct cli *cli,
						       uint64_t number)
{
	static struct verified_proposal proposal;
	static struct election_definition d;
	static bool is_known;

	if (number != proposal.number) {
		verified_proposal_fini(&proposal);
		verified_proposal_init(&proposal, (uint32_t)number);
		is_known = verified_proposal_lookup(&proposal, cli) &&
			   election_of_actions(&d, &proposal.actions);
	}
	return is_known ? &d : NULL;
}

/* The `labels` of a response are not used, because they may be unproven. */
static void show_winners(const json_t *winners,
			 const struct election_definition *d)
{
	const json_t *winner;
	size_t i;

	json_array_foreach (winners, i, winner) {
		const uint32_t n = (uint32_t)json_integer_value(winner);

		fputs(i ? ", " : "winners  ", stdout);
		if (d && n >= 1 && n <= d->option_count)
			printf("%.*s (option %u)",
			       (int)d->options[n - 1].label.size,
			       (const char *)d->options[n - 1].label.data, n);
		else
			printf("option %u", n);
	}
	putchar('\n');
}

static void show_warnings(const json_t *warnings)
{
	for (size_t i = 0; i < json_array_size(warnings); i++)
		printf("warning  %s\n",
		       json_string_value(json_array_get(warnings, i)));
}

/* Only the rounds show a tie or the work limit. */
static void show_count_remarks(struct cli *cli, const json_t *o,
			       bool has_winners)
{
	const uint64_t number = json_get_number(o, "proposal");
	json_t *election = election_lookup_counted(cli, number);
	json_t *warnings = result_warnings(json_object_get(election, "result"));

	if (!election && has_winners)
		puts("ties     unknown: the node returned no valid rounds");
	if (election)
		support_show_outcome(definition_of(cli, number), election);
	show_warnings(warnings);
	summary_show_status(json_object_get(election, "payouts") ? election
								 : o);
	json_decref(warnings);
	json_decref(election);
}

void summary_show_recounted(const json_t *o)
{
	const json_t *winners =
		json_object_get(json_object_get(o, "election"), "winners");
	struct election_definition d;
	struct arena arena;

	if (!choice_in_election(o))
		return;
	if (json_is_array(winners)) {
		show_winners(winners,
			     read_definition(&d, &arena, o) ? &d : NULL);
		arena_fini(&arena);
	}
	summary_show_support(o, o);
	show_warnings(json_object_get(o, "warnings"));
	summary_show_status(o);
}

void summary_show_outcome(struct cli *cli, const json_t *o)
{
	const json_t *winners =
		json_object_get(json_object_get(o, "election"), "winners");
	const uint64_t number = json_get_number(o, "proposal");

	if (!choice_in_election(o))
		return;
	if (json_is_array(winners))
		show_winners(winners, definition_of(cli, number));
	if (json_is_array(winners) ||
	    strcmp(json_get_text(o, "state"), "rejected") == 0)
		show_count_remarks(cli, o, json_is_array(winners));
	else
		summary_show_status(o);
	printf("details  bcai-gov election show %" PRIu64 "%s\n", number,
	       saved_responses_are_used() ? " --record FILE" : "");
}

const char *summary_ballot(struct cli *cli, const json_t *subject,
			   const json_t *ballot)
{
	static char *text;
	const json_t *list = json_object_get(ballot, "marks");
	const struct election_definition *d;
	struct marks marks;
	size_t size;
	FILE *out;

	if (json_get_flag(ballot, "spoiled"))
		return "spoiled";
	if (!json_is_array(list))
		return choice_text(subject, ballot);
	d = definition_of(cli, json_get_number(subject, "proposal"));
	if (!d || !marking_from_json(&marks, d, list))
		return choice_marks(list);
	free(text);
	out = open_memstream(&text, &size);
	if (!out)
		mem_exhausted();
	marking_print(out, d, &marks);
	if (fclose(out) != 0)
		mem_exhausted();
	return text;
}

const char *summary_ballot_cell(struct cli *cli, const json_t *row)
{
	return summary_ballot(cli, row, row);
}

const char *summary_plaintext_cell(struct cli *cli, const json_t *row)
{
	const uint64_t number = json_get_number(row, "proposal");
	json_t *subject = json_object();

	json_put(subject, "proposal", json_count((uint32_t)number));
	json_put_flag(subject, "election", definition_of(cli, number) != NULL);

	const char *text = summary_ballot(cli, subject, row);

	json_decref(subject);
	return text;
}
