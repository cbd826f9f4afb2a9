/* Output of actions and of their previewed or simulated effects. */
#include "cli/core/render.h"

#include "cli/core/amounts.h"
#include "cli/core/call_text.h"
#include "ledger/genesis.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* The row of a parameter has "NAME (UNIT)" and two stored integers. Returns
 * false for any other row. */
static bool show_parameter_change(const json_t *row)
{
	char name[PARAM_NAME_BYTES];

	snprintf(name, sizeof(name), "%s", json_get_text(row, "what"));
	name[strcspn(name, " ")] = '\0';
	if (genesis_param_find(name) == GENESIS_PARAM_COUNT)
		return false;
	printf("would change  %s: %s -> %s (%s)\n", name,
	       amounts_parameter(name, json_get_number(row, "from")).text,
	       amounts_parameter(name, json_get_number(row, "to")).text,
	       json_get_text(row, "when"));
	return true;
}

bool actions_may_repeat(const struct action_list *actions)
{
	for (uint32_t i = 0; i < actions->count; i++)
		if (action_chain(&actions->list[i]) != 0 ||
		    actions->list[i].kind == ACTION_ELECTION)
			return true;
	return false;
}

struct err_text repeat_text(const json_t *row)
{
	const char *status = json_get_text(row, "status");
	struct err_text out = {"repeats an earlier payment of this proposal"};

	if (strcmp(status, "own") != 0)
		snprintf(out.text, sizeof(out.text),
			 "repeats a payment or call of proposal #%" PRIu64
			 ", which %s",
			 json_get_number(row, "proposal"),
			 strcmp(status, "waiting") == 0
				 ? "has passed and is still waiting"
			 : strcmp(status, "open") == 0 ? "is not decided yet"
			 : strcmp(status, "paid") == 0
				 ? "has already been executed"
				 : "may have been executed");
	return out;
}

void show_repeats(FILE *out, const json_t *preview)
{
	const json_t *row;
	size_t i;

	json_array_foreach (json_object_get(preview, "repeats"), i, row) {
		if (json_get_number(row, "option"))
			fprintf(out, "WARNING   option %" PRIu64,
				json_get_number(row, "option"));
		else
			fputs("WARNING   this", out);
		fprintf(out, " %s, so it could be made twice\n",
			repeat_text(row).text);
	}
}

void show_changes(const json_t *preview)
{
	const json_t *list = json_object_get(preview, "changes"), *row;
	const json_t *error = json_object_get(preview, "error");
	size_t i;

	show_repeats(stdout, preview);
	if (json_is_object(error))
		printf("execution would fail now: %s\n%s\n",
		       json_get_text(error, "message"),
		       json_get_text(error, "hint"));
	json_array_foreach (list, i, row) {
		const char *from = json_get_text(row, "from");

		if (show_parameter_change(row))
			continue;
		printf("would change  %s: %s%s%s (%s)\n",
		       json_get_text(row, "what"), from, from[0] ? " -> " : "",
		       json_get_text(row, "to"), json_get_text(row, "when"));
	}
}

/* The calls that were tried, each with how it went; then what is different. */
static void show_calls(FILE *out, const json_t *list)
{
	const json_t *row;
	size_t i;

	json_array_foreach (list, i, row) {
		const bool is_unknown =
			json_is_null(json_object_get(row, "ok"));
		const char *reason = json_get_text(row, "reason");

		if (is_unknown && !reason[0])
			reason = "the RPC endpoint did not simulate this call "
				 "separately";
		fprintf(out, "on the chain  %s %s%s%s\n",
			is_unknown ? "?" : show_mark(json_get_flag(row, "ok")),
			json_get_text(row, "words"), reason[0] ? ": " : "",
			reason);
	}
}

/* The verdict is that of all payments together, so count the single calls. */
static void show_failing_payments(FILE *out, const json_t *s)
{
	const json_t *calls = json_object_get(s, "calls"), *row;
	size_t failing = 0;
	size_t i;

	json_array_foreach (calls, i, row)
		failing += json_is_false(json_object_get(row, "ok"));
	if (failing > 0)
		fprintf(out, "%zu of %s would fail on the chain now", failing,
			show_some(json_array_size(calls), "payment"));
	else
		fprintf(out, "a payment would fail on the chain now: %s",
			json_get_text(s, "reason"));
	fputs("; each winner takes effect separately\n", out);
}

/* The caller adds "separate" if each winner has a chain batch of its own. */
void show_simulation(FILE *out, const json_t *s)
{
	const json_t *error = json_object_get(s, "error"), *row;
	size_t i;

	if (error) {
		fprintf(out, "on the chain  not simulated: %s\n",
			json_get_text(error, "message"));
		return;
	}
	show_calls(out, json_object_get(s, "calls"));
	json_array_foreach (json_object_get(s, "changes"), i, row)
		fprintf(out, "would change  %s: %s -> %s\n",
			json_get_text(row, "what"), json_get_text(row, "from"),
			json_get_text(row, "to"));
	call_text_print_balances(out, s);
	if (json_get_flag(s, "frozen"))
		fputs("the gateway is frozen: it executes nothing, so new "
		      "decisions wait until the freeze is lifted\n",
		      out);
	else if (json_get_flag(s, "held"))
		fputs("the gateway would delay execution, as its policy "
		      "requires\n",
		      out);
	if (json_get_flag(s, "ok"))
		return;
	if (json_get_flag(s, "separate"))
		show_failing_payments(out, s);
	else
		fprintf(out, "execution would FAIL on the chain now: %s\n",
			json_get_text(s, "reason"));
}

void show_action(const char *label, size_t number, const json_t *action)
{
	printf("%s %-2zu %s\n", label, number, json_get_text(action, "words"));
	call_text_print_json(stdout, action);
}

void show_actions(const char *label, const json_t *list)
{
	const json_t *row;
	size_t i;

	json_array_foreach (list, i, row)
		show_action(label, i + 1, row);
}
