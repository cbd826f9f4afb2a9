#include "cli/report/ties.h"

#include "base/arena.h"
#include "cli/elections/result.h"
#include "counting/count.h"

#include <stdlib.h>
#include <string.h>

static json_t *item(const json_t *o, const char *list, size_t index)
{
	return json_array_get(json_object_get(o, list), index);
}

static size_t length(const json_t *o, const char *list)
{
	return json_array_size(json_object_get(o, list));
}

static bool has(const json_t *o, const char *field, const char *text)
{
	return strcmp(json_get_text(o, field), text) == 0;
}

const char *ties_file_name(const json_t *count)
{
	for (enum count_method m = 0; m <= COUNT_EQUAL_SHARES; m++)
		if (has(count, "method", count_method_name(m)) &&
		    count_method_is_ranked(m))
			return "ballots.blt";
	return "ballots.pb";
}

/* The figures on which the round's option was chosen, or NULL. Meek records
 * them before a round's decision, and the other transferable methods after it.
 */
static const json_t *figures_of(const json_t *count, size_t round)
{
	if (has(count, "method", "equal-shares") ||
	    has(item(count, "rounds", round), "step", "surplus"))
		return NULL;
	if (json_object_get(count, "totals"))
		return json_object_get(count, "totals");
	for (size_t r = round + has(count, "method", "meek"); r > 0; r--)
		if (length(item(count, "rounds", r - 1), "votes") > 0)
			return json_object_get(item(count, "rounds", r - 1),
					       "votes");
	return NULL;
}

static bool is_undecided(const json_t *count, size_t round, size_t option)
{
	for (size_t r = 0; r < round; r++)
		if (result_lists(item(count, "rounds", r), "elected", option) ||
		    result_lists(item(count, "rounds", r), "excluded", option))
			return false;
	return !json_get_flag(item(count, "options", option), "withdrawn");
}

static json_t *rivals_of(const json_t *count, size_t round, size_t option)
{
	const json_t *figures = figures_of(count, round);
	json_t *rivals = json_array();

	for (size_t i = 0; i < json_array_size(figures); i++)
		if (i != option &&
		    json_equal(json_array_get(figures, i),
			       json_array_get(figures, option)) &&
		    is_undecided(count, round, i))
			json_push(rivals, json_count(i + 1));
	return rivals;
}

/* The order in which the option changes from the most favoured among its equals
 * to the least, or the reverse. */
static json_t *other_order(const json_t *count, const json_t *round)
{
	const json_int_t option = (json_int_t)json_get_number(round, "option");
	json_t *order = json_array();

	for (size_t i = 0; i < length(count, "tie_order"); i++)
		if (json_integer_value(item(count, "tie_order", i)) != option)
			json_array_append(order, item(count, "tie_order", i));
	json_array_insert_new(
		order,
		has(round, "step", "exclude") ? 0 : json_array_size(order),
		json_integer(option));
	return order;
}

static FILE *open_text(char **text, size_t *size)
{
	FILE *out = open_memstream(text, size);

	if (!out)
		mem_exhausted();
	return out;
}

static json_t *close_text(FILE *out, char **text)
{
	if (fclose(out) != 0)
		mem_exhausted();

	json_t *value = json_cstring(*text);

	free(*text);
	return value;
}

static json_t *command_of(const json_t *count, const json_t *order)
{
	char *text = NULL;
	size_t size = 0;
	FILE *out = open_text(&text, &size);

	fprintf(out, "bcai-gov count %s --method %s --tie-order ",
		ties_file_name(count), json_get_text(count, "method"));
	for (size_t i = 0; i < json_array_size(order); i++)
		fprintf(out, "%s%" JSON_INTEGER_FORMAT, i ? "," : "",
			json_integer_value(json_array_get(order, i)));
	return close_text(out, &text);
}

static const char *fate_of(const json_t *round)
{
	if (has(round, "step", "exclude"))
		return "excluded";
	return has(round, "step", "surplus") ? "transferred first from"
					     : "favoured";
}

static json_t *text_of(const json_t *count, const json_t *round,
		       const json_t *rivals)
{
	char *text = NULL;
	size_t size = 0;
	FILE *out = open_text(&text, &size);

	fprintf(out, "%s %s %s", result_tie_rule(round), fate_of(round),
		result_label(count, json_get_number(round, "option") - 1));
	for (size_t i = 0; i < json_array_size(rivals); i++) {
		const json_int_t number =
			json_integer_value(json_array_get(rivals, i));

		fprintf(out, "%s%s", i ? ", " : " in a tie with ",
			result_label(count, (size_t)number - 1));
	}
	return close_text(out, &text);
}

static json_t *tie_value(const json_t *count, size_t index)
{
	const json_t *round = item(count, "rounds", index);
	json_t *rivals =
		rivals_of(count, index, json_get_number(round, "option") - 1);
	json_t *o = json_object();

	json_object_set(o, "round", json_object_get(round, "round"));
	json_object_set(o, "option", json_object_get(round, "option"));
	json_put(o, "tied_with", rivals);
	json_object_set(o, "decided_by", json_object_get(round, "tie"));
	json_put(o, "text", text_of(count, round, rivals));
	if (has(round, "tie", "order")) {
		json_t *order = other_order(count, round);

		json_put(o, "other_order", order);
		json_put(o, "command", command_of(count, order));
	}
	return o;
}

json_t *ties_of(const json_t *count)
{
	json_t *ties = json_array();

	for (size_t r = 0; r < length(count, "rounds"); r++)
		if (result_has_tie(count, item(count, "rounds", r)))
			json_push(ties, tie_value(count, r));
	return ties;
}
