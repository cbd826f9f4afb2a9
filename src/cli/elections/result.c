#include "cli/elections/result.h"

#include "base/arena.h"
#include "cli/core/render.h"
#include "counting/count.h"
#include "cli/elections/decimal.h"
#include "base/numeral.h"

#include <string.h>

/* Wider pairwise tables are printed in several blocks. */
#define PAIRWISE_COLUMNS    8u
#define WEIGHT_DECIMALS_MAX 18u

struct phrase {
	const char *word, *text;
};

static const struct phrase METHODS[] = {
	{"single", "Single choice"},
	{"approval", "Approval voting"},
	{"score", "Score voting"},
	{"points", "Points"},
	{"stv", "Scottish STV"},
	{"irv", "Instant run-off"},
	{"meek", "Meek STV"},
	{"schulze", "Schulze method"},
	{"greedy", "Greedy selection"},
	{"equal-shares", "Method of Equal Shares"},
	{NULL, NULL},
};
static const struct phrase STEPS[] = {
	{"surplus", "transfer from"},
	{"iterate", "transfer surpluses"},
	{NULL, NULL},
};
static const struct phrase TIES[] = {
	{"earlier-round", "the votes of an earlier round"},
	{"cost", "the lower cost"},
	{"votes", "the number of votes"},
	{"order", "the tie order"},
	{NULL, NULL},
};
#define REASON_PHRASE(symbol, name, text) {name, text},
static const struct phrase REASONS[] = {
	COUNT_REASONS(REASON_PHRASE){NULL, NULL}};

static const char *phrase(const struct phrase *list, const json_t *object,
			  const char *field)
{
	const char *word = json_get_text(object, field);

	while (list->word && strcmp(list->word, word) != 0)
		list++;
	return list->word ? list->text : word;
}

static json_t *item(const json_t *object, const char *list, size_t index)
{
	return json_array_get(json_object_get(object, list), index);
}

static size_t length(const json_t *object, const char *list)
{
	return json_array_size(json_object_get(object, list));
}

bool result_lists(const json_t *object, const char *list, size_t option)
{
	for (size_t i = 0; i < length(object, list); i++) {
		if (json_integer_value(item(object, list, i)) ==
		    (json_int_t)option + 1)
			return true;
	}
	return false;
}

/* The results of figure(), key() and result_label() last until their next call.
 */
static const char *figure(const json_t *value)
{
	static char shown[160];
	const char *text =
		json_is_string(value) ? json_string_value(value) : "0";
	const size_t size = strcspn(text, ".");
	char whole[40];

	snprintf(whole, sizeof(whole), "%.*s", (int)size, text);
	snprintf(shown, sizeof(shown), "%s%s", show_thousands(whole),
		 text + size);
	return shown;
}

/* A copy of a figure, in the unit of weight that people use. */
static json_t *in_units(const json_t *result, const json_t *value,
			bool is_per_unit)
{
	uint64_t shift = json_get_number(result, "weight_decimals");
	struct numeral n;

	if (shift == 0 || shift > WEIGHT_DECIMALS_MAX ||
	    !json_is_string(value) ||
	    !numeral_read(&n, json_string_value(value), '.'))
		return json_deep_copy(value);
	for (; shift > 0; shift--) {
		if (!is_per_unit)
			n.places++;
		else if (n.places > 0)
			n.places--;
		else
			n.digits *= 10;
	}
	return json_string(decimal_text(n.digits, n.places));
}

static const char *weight(const json_t *result, const json_t *value)
{
	json_t *scaled = in_units(result, value, false);
	const char *shown = figure(scaled);

	json_decref(scaled);
	return shown;
}

static const char *key(const json_t *result, size_t option)
{
	static char number[24];
	const char *id = json_get_text(item(result, "options", option), "id");

	snprintf(number, sizeof(number), "%zu", option + 1);
	return *id ? id : number;
}

const char *result_label(const json_t *result, size_t option)
{
	static char shown[2048];
	const json_t *entry = item(result, "options", option);
	const char *name = json_get_text(entry, "name");

	if (*name)
		snprintf(shown, sizeof(shown), "%s (%s)", name,
			 key(result, option));
	else
		snprintf(shown, sizeof(shown), "%s %s",
			 json_object_get(entry, "id") ? "project" : "option",
			 key(result, option));
	return shown;
}

static void show_list(const json_t *result, const char *lead,
		      const json_t *numbers)
{
	const json_t *number;
	size_t i;

	json_array_foreach (numbers, i, number) {
		fputs(i ? ", " : lead, stdout);
		put_folded(result_label(
			result, (size_t)json_integer_value(number) - 1));
	}
	if (i)
		putchar('\n');
}

static const char *outcome(const json_t *result, size_t option)
{
	if (result_lists(result, "winners", option))
		return json_object_get(result, "budget") ? "funded" : "elected";
	if (json_get_flag(item(result, "options", option), "unsupported"))
		return "too little support";
	return json_get_flag(item(result, "options", option), "withdrawn")
		       ? "withdrawn"
		       : "";
}

/* A figure in units of 10^-WEIGHT_DECIMALS_MAX, or 0 if it is malformed. */
static unsigned __int128 fixed_point(const json_t *value)
{
	struct numeral n;

	if (!json_is_string(value) ||
	    !numeral_read(&n, json_string_value(value), '.'))
		return 0;
	for (; n.places < WEIGHT_DECIMALS_MAX; n.places++)
		n.digits *= 10;
	return n.digits;
}

/* Blank ballots are part of the total weight, but of no round of transfers. */
static void show_blank_weight(const json_t *result)
{
	const json_t *round = item(result, "rounds", 0);
	const unsigned __int128 total =
		fixed_point(json_object_get(result, "weight"));
	unsigned __int128 counted =
		fixed_point(json_object_get(round, "exhausted"));
	json_t *blank;

	for (size_t i = 0; i < length(round, "votes"); i++)
		counted += fixed_point(item(round, "votes", i));
	if (length(round, "votes") == 0 || counted >= total)
		return;
	blank = json_string(decimal_text(total - counted, WEIGHT_DECIMALS_MAX));
	printf("Not counted: weight %s, which is blank or only for withdrawn "
	       "options\n",
	       weight(result, blank));
	json_decref(blank);
}

static void show_heading(const json_t *result)
{
	const uint64_t seats = json_get_number(result, "seats");
	const char *unit = json_get_text(result, "weight_unit");

	if (*json_get_text(result, "title")) {
		put_folded(json_get_text(result, "title"));
		putchar('\n');
	}
	printf("%s: %s, ", phrase(METHODS, result, "method"),
	       show_some(length(result, "options"), "option"));
	if (seats)
		printf("%s, ", show_some(seats, "seat"));
	printf("total ballot weight %s",
	       weight(result, json_object_get(result, "weight")));
	if (*unit)
		printf(" (%s)", unit);
	putchar('\n');
	for (size_t i = 0; i < length(result, "options"); i++) {
		if (json_get_flag(item(result, "options", i), "withdrawn")) {
			fputs(json_get_flag(item(result, "options", i),
					    "unsupported")
				      ? "Left out for too little support: "
				      : "Withdrawn: ",
			      stdout);
			put_folded(result_label(result, i));
			putchar('\n');
		}
	}
	show_blank_weight(result);
	for (size_t i = 0; json_is_string(item(result, "assumptions", i));
	     i++) {
		fputs(i ? "  " : "\nAssumptions\n  ", stdout);
		put_folded(json_string_value(item(result, "assumptions", i)));
		putchar('\n');
	}
	putchar('\n');
}

static void show_totals(const json_t *result)
{
	const bool budget = json_object_get(result, "budget");
	struct table *t = table_new(budget ? 4 : 3);

	table_head(t, (const char *[]){"option", "total", budget ? "cost" : "",
				       ""});
	table_right(t, 1);
	if (budget)
		table_right(t, 2);
	for (size_t i = 0; i < length(result, "totals"); i++) {
		table_cell(t, result_label(result, i));
		table_cell(
			t,
			json_get_flag(item(result, "options", i), "withdrawn")
				? "–"
				: weight(result, item(result, "totals", i)));
		if (budget)
			table_cell(t, figure(json_object_get(
					      item(result, "options", i),
					      "cost")));
		table_cell(t, outcome(result, i));
	}
	table_print(&t, stdout);
	putchar('\n');
}

static void show_pairwise(const json_t *result, size_t first)
{
	const size_t count = length(result, "pairwise");
	const size_t end = count - first > PAIRWISE_COLUMNS
				   ? first + PAIRWISE_COLUMNS
				   : count;
	struct table *t = table_new((int)(end - first) + 1);

	puts("Weight that prefers the row to the column (* wins the pair)");
	table_cell(t, "");
	for (size_t b = first; b < end; b++) {
		table_right(t, (int)(b - first) + 1);
		table_cell(t, key(result, b));
	}
	for (size_t a = 0; a < count; a++) {
		table_cell(t, result_label(result, a));
		for (size_t b = first; b < end; b++) {
			uint64_t wins = 0, losses = 0;
			char cell[168];

			json_get_u64(
				json_array_get(item(result, "pairwise", a), b),
				&wins);
			json_get_u64(
				json_array_get(item(result, "pairwise", b), a),
				&losses);
			snprintf(cell, sizeof(cell), "%s%s",
				 wins > losses ? "*" : "",
				 weight(result,
					json_array_get(
						item(result, "pairwise", a),
						b)));
			table_cell(t, a == b ? "–" : cell);
		}
	}
	table_print(&t, stdout);
	putchar('\n');
}

static void show_default(const json_t *result)
{
	fputs("Default option: ", stdout);
	put_folded(result_label(result,
				json_get_number(result, "default_option") - 1));
	if (json_get_number(result, "quorum") > 0)
		printf("; quorum %s",
		       figure(json_object_get(result, "quorum")));
	putchar('\n');
	for (size_t i = 0; i < length(result, "options"); i++) {
		const char *ratio =
			json_get_text(item(result, "options", i), "ratio");

		if (*ratio && strcmp(ratio, "1:1") != 0) {
			printf("Majority of %s %s required for ",
			       json_get_flag(result, "strict_ratios")
				       ? "more than"
				       : "at least",
			       ratio);
			put_folded(result_label(result, i));
			putchar('\n');
		}
	}
	putchar('\n');
}

static void vote_row(struct table *t, const char *name, const char *votes,
		     const char *state)
{
	table_cell(t, "");
	table_cell(t, name);
	table_cell(t, votes);
	table_cell(t, state);
}

static const char *outcome_in(const json_t *result, const json_t *round,
			      size_t option)
{
	if (result_lists(round, "elected", option))
		return length(result, "winners") ? "elected" : "in the lead";
	return result_lists(round, "excluded", option) ? "excluded" : "";
}

/* `gone` marks the options that were withdrawn or excluded earlier. */
static void show_votes(const json_t *result, const json_t *round,
		       const bool *gone)
{
	struct table *t = table_new(4);

	table_right(t, 2);
	for (size_t i = 0; i < length(result, "options"); i++) {
		if (!gone[i])
			vote_row(t, result_label(result, i),
				 weight(result, item(round, "votes", i)),
				 outcome_in(result, round, i));
	}
	vote_row(t, "exhausted",
		 weight(result, json_object_get(round, "exhausted")), "");
	vote_row(t, "quota", weight(result, json_object_get(round, "quota")),
		 "");
	table_print(&t, stdout);
}

/* Where totals alone rank the options, a tie among winners only orders them. */
static bool is_tie_of_winners(const json_t *result, const json_t *round)
{
	const json_t *total =
		item(result, "totals", json_get_number(round, "option") - 1);

	if (!total ||
	    strcmp(json_get_text(result, "method"), "equal-shares") == 0)
		return false;
	for (size_t i = 0; i < length(result, "totals"); i++) {
		if (json_equal(item(result, "totals", i), total) &&
		    !result_lists(result, "winners", i))
			return false;
	}
	return true;
}

bool result_has_tie(const json_t *result, const json_t *round)
{
	return *json_get_text(round, "tie") &&
	       !is_tie_of_winners(result, round);
}

const char *result_tie_rule(const json_t *round)
{
	return phrase(TIES, round, "tie");
}

/* An election can be rejected although its count has a winner. */
static const char *step_text(const json_t *result, const json_t *round)
{
	return length(result, "winners") == 0 && length(round, "elected") > 0 &&
			       strcmp(json_get_text(round, "step"), "elect") ==
				       0
		       ? "in the lead is"
		       : phrase(STEPS, round, "step");
}

static void show_round(const json_t *result, const json_t *round,
		       const bool *gone)
{
	const uint64_t option = json_get_number(round, "option");
	const json_t *amount = json_object_get(round, "amount");

	printf("Round %s: %s", show_count(json_get_number(round, "round")),
	       step_text(result, round));
	if (option) {
		putchar(' ');
		put_folded(result_label(result, option - 1));
	}
	printf(": %s", phrase(REASONS, round, "reason"));
	if (amount)
		printf(" (%s %s)",
		       json_object_get(result, "budget") ? "cost"
		       : strcmp(json_get_text(result, "method"), "meek") == 0
			       ? "surplus"
			       : "votes",
		       json_object_get(result, "budget")
			       ? figure(amount)
			       : weight(result, amount));
	putchar('\n');
	if (result_has_tie(result, round))
		printf("  TIE, decided by %s\n", result_tie_rule(round));
	if (length(round, "votes")) {
		show_votes(result, round, gone);
	} else if (!option ||
		   length(round, "elected") + length(round, "excluded") > 1) {
		show_list(result,
			  length(result, "winners") ? "  elected: "
						    : "  in the lead: ",
			  json_object_get(round, "elected"));
		show_list(result,
			  "  excluded: ", json_object_get(round, "excluded"));
	}
}

static void show_rounds(const json_t *result)
{
	const size_t count = length(result, "options");
	bool *gone = mem_alloc(count + 1);

	for (size_t i = 0; i < count; i++)
		gone[i] =
			json_get_flag(item(result, "options", i), "withdrawn");
	for (size_t r = 0; r < length(result, "rounds"); r++) {
		const json_t *round = item(result, "rounds", r);

		show_round(result, round, gone);
		if (length(round, "votes") || r + 1 == length(result, "rounds"))
			putchar('\n');
		for (size_t i = 0; i < count; i++)
			gone[i] = gone[i] || result_lists(round, "excluded", i);
	}
	free(gone);
}

static void show_budget(const json_t *result)
{
	json_t *share =
		in_units(result, json_object_get(result, "share"), true);

	printf("Spent: %s", figure(json_object_get(result, "spent")));
	printf(" of %s\n", figure(json_object_get(result, "budget")));
	if (share) {
		const char *shown = figure(share);
		size_t size = strlen(shown);

		while (memchr(shown, '.', size) &&
		       strchr("0.", shown[size - 1]))
			size--;
		printf("Share for each unit of weight: %.*s\n", (int)size,
		       shown);
	}
	json_decref(share);
}

/* Whether the rounds from `r` on exclude all candidates without votes, so that
 * their order has no effect. The last of these rounds has no tie. */
static bool excludes_all_without_votes(const json_t *result, size_t r)
{
	for (;; r++) {
		const json_t *round = item(result, "rounds", r);

		if (strcmp(json_get_text(round, "step"), "exclude") != 0 ||
		    fixed_point(json_object_get(round, "amount")) > 0 ||
		    fixed_point(item(round, "votes",
				     json_get_number(round, "option") - 1)) > 0)
			return false;
		if (!*json_get_text(round, "tie"))
			return true;
	}
}

json_t *result_warnings(const json_t *result)
{
	json_t *warnings = json_array();
	size_t ties = 0, first = 0;

	for (size_t r = 0; r < length(result, "rounds"); r++) {
		const json_t *round = item(result, "rounds", r);

		if (strcmp(json_get_text(round, "tie"), "order") == 0 &&
		    !is_tie_of_winners(result, round) &&
		    !excludes_all_without_votes(result, r) && ties++ == 0)
			first = r + 1;
	}
	if (ties)
		json_push(warnings,
			  json_format(
				  "TIE: the tie order decided round %zu%s%s. "
				  "Another order may give other winners.",
				  first, ties > 1 ? " and " : "",
				  ties > 1 ? show_some(ties - 1, "later round")
					   : ""));
	if (json_get_flag(result, "bounded"))
		json_push(warnings,
			  json_string(
				  "LIMIT: the count reached its work limit. An "
				  "unlimited count may give other winners."));
	return warnings;
}

void result_show(struct cli *cli, const json_t *result)
{
	const size_t winners = length(result, "winners");
	const uint64_t seats = json_get_number(result, "seats");
	json_t *warnings = result_warnings(result);

	show_heading(result);
	if (length(result, "totals"))
		show_totals(result);
	for (size_t i = 0; i < length(result, "pairwise");
	     i += PAIRWISE_COLUMNS)
		show_pairwise(result, i);
	if (json_get_number(result, "default_option"))
		show_default(result);
	show_rounds(result);
	if (json_object_get(result, "budget"))
		show_budget(result);
	show_list(result, winners == 1 ? "Winner: " : "Winners: ",
		  json_object_get(result, "winners"));
	if (winners == 0)
		puts("Winners: none");
	if (winners < seats)
		printf("Unfilled: %s\n", show_some(seats - winners, "seat"));
	for (size_t i = 0; i < json_array_size(warnings); i++) {
		color_begin(cli, COLOR_YELLOW);
		puts(json_string_value(json_array_get(warnings, i)));
		color_end(cli);
	}
	json_decref(warnings);
}

json_t *result_rows(const json_t *result)
{
	json_t *rows = json_array();

	for (size_t i = 0; i < length(result, "options"); i++) {
		const json_t *option = item(result, "options", i);
		json_t *row = json_object();

		json_put(row, "option", json_cstring(key(result, i)));
		json_put(row, "name",
			 json_cstring(json_get_text(option, "name")));
		json_put(row, "outcome", json_string(outcome(result, i)));
		json_put(row, "round", json_null());
		for (size_t r = 0; r < length(result, "rounds"); r++) {
			const json_t *round = item(result, "rounds", r);

			if (result_lists(round, "elected", i) ||
			    result_lists(round, "excluded", i))
				json_put(row, "round", json_count(r + 1));
		}
		if (item(result, "totals", i))
			json_put(row, "total",
				 in_units(result, item(result, "totals", i),
					  false));
		json_push(rows, row);
	}
	return rows;
}

json_t *result_round_rows(const json_t *result)
{
	json_t *rows = json_array();

	for (size_t r = 0; r < length(result, "rounds"); r++) {
		const json_t *round = item(result, "rounds", r);

		for (size_t i = 0; i < length(round, "votes"); i++) {
			const json_t *option = item(result, "options", i);
			json_t *row = json_object();

			json_put(row, "round", json_count(r + 1));
			json_put(row, "name",
				 json_cstring(json_get_text(option, "name")));
			json_put(row, "total",
				 in_units(result, item(round, "votes", i),
					  false));
			json_put(row, "outcome",
				 json_string(outcome_in(result, round, i)));
			json_push(rows, row);
		}
	}
	return rows;
}
