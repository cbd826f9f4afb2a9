#include "cli/elections/count_setup.h"

#include "base/arena.h"
#include "base/numeral.h"
#include "base/text.h"
#include "cli/core/input.h"
#include "cli/core/render.h"
#include "cli/elections/decimal.h"
#include "cli/elections/rank_points.h"

#include <stdarg.h>
#include <strings.h>

const struct cli_option CLI_COUNT_OPTIONS[] = {
	{"method", "NAME", false,
	 "Counting method (required): " CLI_COUNT_METHODS},
	OPTIONS_BALLOT_FILE,
	{"withdraw", "LIST", true,
	 "Withdraw these options, given by number, project id or name"},
	{"tie-order", "LIST", true,
	 "Options in the order in which a tie favours them (default: the "
	 "file's order of options, or alphabetical if it declares none)"},
	{"max-choices", "N", false,
	 "Refuse the file if a ballot marks more than N options", VALUE_NUMBER,
	 0, UINT64_MAX},
	{"max-score", "N", false, "Refuse the file if a score exceeds N",
	 VALUE_NUMBER, 0, UINT64_MAX},
	{"points", "N", false,
	 "Refuse the file if a ballot distributes more than N points",
	 VALUE_NUMBER, 0, UINT64_MAX},
	{"min-support", "N", false,
	 "Withdraw projects with fewer than N votes or points (default: the "
	 "file's rule)",
	 VALUE_NUMBER, 0, UINT64_MAX},
	{"completion", "RULE", false,
	 "Completion of Equal Shares: add1, exhaustive or none (default: "
	 "add1)"},
	{"quorum", "WEIGHT", false,
	 "Weight that must prefer an option to the default option (default: "
	 "0)"},
	{"ratio", "OPTION=N:M", true,
	 "Majority that an option needs over the default option (default: "
	 "1:1)"},
	{"strict-ratios", NULL, false,
	 "Require that each ratio is exceeded, not only reached"},
	{"unranked", "RULE", false,
	 "Under Schulze, rank a ballot's unranked options last, or ignore them "
	 "(default: ignore if the file has \"No opinion\", otherwise last)"},
	OPTIONS_END,
};

/* The first error is kept; later steps continue with harmless values. */
struct setup {
	const struct cli *cli;
	struct ballot_file *file;
	struct count_rules *rules;
	enum err error;
	struct err_text *text;
};

__attribute__((format(printf, 2, 3))) static void
refuse(struct setup *s, const char *format, ...)
{
	va_list args;

	if (s->error)
		return;
	s->error = ERR_USAGE;
	va_start(args, format);
	vsnprintf(s->text->text, sizeof(s->text->text), format, args);
	va_end(args);
}

/* --- Values of options --- */

/* `replay` takes only some of the options. */
static bool given(const struct setup *s, const char *name)
{
	return cli_takes(s->cli, name) && cli_flag(s->cli, name);
}

static void only_if(struct setup *s, const char *name, bool applies,
		    const char *scope)
{
	if (!applies && given(s, name))
		refuse(s, "--%s applies only to %s", name, scope);
}

/* The position of the value in "a, b, c", from 1; 0 if it is not given. */
static unsigned keyword(struct setup *s, const char *name, const char *words)
{
	const char *value = given(s, name) ? cli_option(s->cli, name) : NULL;
	const char *at = words;

	for (unsigned position = 1; value && *at; position++) {
		const size_t size = strcspn(at, ",");

		if (strlen(value) == size && strncasecmp(at, value, size) == 0)
			return position;
		at += size + strspn(at + size, ", ");
	}
	if (value)
		refuse(s, "--%s must be one of: %s", name, words);
	return 0;
}

static uint64_t number(struct setup *s, const char *name, uint64_t otherwise)
{
	return given(s, name) ? cli_value(s->cli, name, otherwise) : otherwise;
}

static uint32_t positive(struct setup *s, const char *name, uint32_t otherwise)
{
	const uint64_t value = number(s, name, otherwise);

	if (given(s, name) && (value == 0 || value > UINT32_MAX))
		refuse(s, "--%s must be from 1 to %u", name, UINT32_MAX);
	return (uint32_t)value;
}

static json_t *values(const struct setup *s, const char *name,
		      const char *separators)
{
	json_t *list = json_array();
	const char *value;

	for (int at = 0;
	     given(s, name) && (value = cli_option_next(s->cli, name, &at));) {
		char *copy = mem_copy(value, strlen(value) + 1);

		for (char *rest = copy; rest;)
			json_push(list, json_cstring(text_trim(
						strsep(&rest, separators))));
		free(copy);
	}
	return list;
}

static uint32_t find_option(struct setup *s, const char *name, const char *word)
{
	uint32_t found = 0, matches = 0;
	uint64_t position;

	if (!parse_u64(word, &position))
		position = 0;
	for (uint32_t i = 0; i < s->file->option_count; i++) {
		const struct file_option *o = &s->file->options[i];

		if ((o->id ? strcmp(o->id, word) == 0 : position == i + 1) ||
		    (o->name && strcasecmp(o->name, word) == 0)) {
			found = i;
			matches++;
		}
	}
	if (matches != 1)
		refuse(s, "--%s: \"%.60s\" matches %s of the file", name, word,
		       matches ? "several options" : "no option");
	return found;
}

/* Append the listed options to `out`, and mark them in `listed`. */
static void find_options(struct setup *s, struct count_list *out, bool *listed,
			 const char *name)
{
	json_t *words = values(s, name, ",");
	const json_t *word;
	size_t i;

	json_array_foreach (words, i, word) {
		const uint32_t option =
			find_option(s, name, json_string_value(word));

		if (listed[option])
			refuse(s, "--%s lists \"%.60s\" twice", name,
			       json_string_value(word));
		else
			out->options[out->count++] = (uint8_t)option;
		listed[option] = true;
	}
	json_decref(words);
}

/* --- The file --- */

static void load(struct setup *s, const char *path, enum count_method method)
{
	const char *encoding = cli_option(s->cli, "encoding");
	json_t *ignored = values(s, "ignore-column", "");
	json_t *candidates = values(s, "candidate", "");
	json_t *columns = values(s, "column", "");
	const struct ballot_hints hints = {
		.format = keyword(s, "format", "blt, pabulib, csv, debian"),
		.encoding = encoding ? encoding : TEXT_ENCODING_UNNAMED,
		.decimal = s->cli->decimal,
		.layout = keyword(s, "layout", "ranks, scores, choices"),
		.expected = count_method_is_ranked(method) ||
					    given(s, "rank-points")
				    ? MARKS_RANKS
				    : MARKS_SCORES,
		.sums_points = method == COUNT_POINTS || method == COUNT_SCORE,
		.header_line = positive(s, "header-line", 0),
		.weight_column = cli_option(s->cli, "weight-column"),
		.columns = columns,
		.ignored = ignored,
		.candidates = candidates,
	};
	uint8_t *data;
	size_t size;

	if (!s->error)
		s->error = input_read(path, &data, &size, BALLOT_FILE_BYTES_MAX,
				      s->text);
	if (!s->error) {
		s->error =
			ballot_file_parse(&s->file, (struct bytes){data, size},
					  path, &hints, s->text);
		free(data);
	}
	json_decref(columns);
	json_decref(ignored);
	json_decref(candidates);
}

static void convert_ranks(struct setup *s, enum count_method method)
{
	json_t *points = values(s, "rank-points", ",");

	only_if(s, "rank-points",
		s->file->kind == MARKS_RANKS &&
			(method == COUNT_GREEDY || method == COUNT_SCORE ||
			 method == COUNT_POINTS),
		"rankings under greedy, score and points");
	if (!s->error && given(s, "rank-points"))
		s->error = rank_points_apply(s->file, points, s->text);
	json_decref(points);
}

static void clean(struct setup *s, enum count_method method)
{
	const bool is_csv = s->file->format == BALLOTS_CSV;
	const bool is_strict =
		count_method_is_transferable(method) || method == COUNT_SINGLE;
	const struct clean_rules rules = {
		.method = method,
		.overvote = keyword(s, "overvote", "stop, skip"),
		.max_skipped = number(s, "max-skipped", UINT64_MAX),
	};

	only_if(s, "layout", is_csv, "CSV files");
	only_if(s, "candidate", is_csv, "CSV files");
	only_if(s, "ignore-column", is_csv, "CSV files");
	only_if(s, "column", is_csv, "CSV files");
	only_if(s, "weight-column", is_csv, "CSV files");
	only_if(s, "header-line", is_csv, "CSV files");
	only_if(s, "overvote", is_strict || (is_csv && method == COUNT_SCHULZE),
		"stv, meek, irv and single");
	only_if(s, "max-skipped", is_strict && s->file->kind == MARKS_RANKS,
		"rankings under stv, meek, irv and single");
	convert_ranks(s, method);
	if (!s->error)
		s->error = ballots_clean(s->file, &rules, s->text);
}

/* --- Rules --- */

static void set_lists(struct setup *s)
{
	const struct ballot_file *f = s->file;
	struct count_list withdrawn = {0}, order = {0};
	bool listed[COUNT_OPTIONS_MAX] = {false};

	find_options(s, &withdrawn, s->rules->withdrawn, "withdraw");
	find_options(s, &order, listed, "tie-order");
	for (uint32_t i = 0; i < f->option_count; i++) {
		const uint32_t next = f->tie_count ? f->tie_order[i] : i;

		s->rules->withdrawn[i] |= f->options[i].withdrawn;
		if (!listed[next])
			order.options[order.count++] = (uint8_t)next;
	}
	memcpy(s->rules->tie_order, order.options, order.count);
}

static void set_seats(struct setup *s)
{
	struct ballot_file *f = s->file;
	uint32_t seats =
		f->seats && s->rules->method != COUNT_IRV ? f->seats : 1;

	if (seats > f->option_count)
		seats = f->option_count;
	s->rules->seats = positive(s, "seats", seats);
	if (f->seats && f->seats != s->rules->seats)
		ballot_file_note(f,
				 "The file states %s, but this count fills %u.",
				 show_some(f->seats, "seat"), s->rules->seats);
	if (!f->seats && !given(s, "seats") && s->rules->method != COUNT_IRV)
		ballot_file_note(f, "One seat is filled, because the file "
				    "states no number (--seats).");
	if (f->has_budget)
		ballot_file_note(f, "The file's budget and costs are ignored.");
}

static bool set_amount(struct setup *s, uint64_t *amount, const char *word)
{
	char settled[DECIMAL_SETTLED_BYTES];

	if (!s->error)
		s->error = decimal_settle(s->cli, &word, settled, s->text);
	return !s->error && ballot_file_set_money(s->file, amount, word);
}

static void set_money(struct setup *s)
{
	struct ballot_file *f = s->file;
	const char *budget = cli_option(s->cli, "budget");
	json_t *costs = values(s, "costs", ",");

	if (budget ? !set_amount(s, &f->budget, budget) : !f->has_budget)
		refuse(s, "give --budget as an amount such as 1234.5");
	if (given(s, "costs") ? json_array_size(costs) != f->option_count
			      : f->format != BALLOTS_PABULIB)
		refuse(s,
		       "give --costs with an amount for each of the %u options",
		       f->option_count);
	for (size_t i = 0; !s->error && i < json_array_size(costs); i++) {
		if (!set_amount(s, &f->options[i].cost,
				json_string_value(json_array_get(costs, i))))
			refuse(s, "--costs: amount %zu is invalid or too large",
			       i + 1);
	}
	json_decref(costs);
	s->rules->budget = f->budget;
	s->rules->money_decimals = f->money_places;
	for (uint32_t i = 0; i < f->option_count; i++) {
		const struct file_option *o = &f->options[i];

		s->rules->costs[i] = o->cost;
		if (!s->error && !given(s, "costs") &&
		    (o->cost == 0 || o->cost > COUNT_MONEY_MAX))
			s->error = err_set(s->text, ERR_MALFORMED,
					   "%s:%u: the cost must be above 0 "
					   "and at most 2^60 units",
					   f->origin, o->line);
	}
}

static void set_min_support(struct setup *s, bool follows_file)
{
	struct ballot_file *f = s->file;
	const uint64_t least =
		number(s, "min-support", follows_file ? f->min_support : 0);
	unsigned __int128 totals[COUNT_OPTIONS_MAX] = {0};

	if (!least) {
		if (f->min_support)
			ballot_file_note(f,
					 "The file's minimum support of %s is "
					 "not applied (--min-support).",
					 show_count(f->min_support));
		return;
	}
	for (uint32_t i = 0; i < f->ballot_count; i++) {
		const struct file_ballot *b = &f->ballots[i];

		for (uint32_t m = b->first; m < b->first + b->count; m++)
			totals[f->marks[m].option] +=
				(unsigned __int128)b->weight *
				f->marks[m].value;
	}
	for (uint32_t i = 0; i < f->option_count; i++) {
		for (unsigned place = 0; place < f->weight_places; place++)
			totals[i] /= 10;
	}
	for (uint32_t i = 0; i < f->option_count; i++)
		s->rules->withdrawn[i] |= totals[i] < least;
	ballot_file_note(
		f,
		"Projects with a total below %s are withdrawn (--min-support).",
		show_count(least));
	for (uint32_t i = 0; i < f->option_count; i++) {
		const struct file_option *o = &f->options[i];

		if (totals[i] >= least)
			continue;
		if (o->id)
			ballot_file_note(f, "Project %.60s had a total of %s.",
					 o->id,
					 show_count((uint64_t)totals[i]));
		else
			ballot_file_note(f, "Option %u had a total of %s.",
					 i + 1,
					 show_count((uint64_t)totals[i]));
	}
}

/* These two return Pabulib's name of the rule that they set. */
static const char *set_greedy(struct setup *s, const char *stated)
{
	const unsigned misfit = keyword(s, "misfit", "skip, stop");
	const bool stop = misfit ? misfit == 2
				 : strcasecmp(stated, "greedy-no-skip") == 0;

	s->rules->stop_at_first_misfit = stop;
	ballot_file_note(
		s->file,
		"A project that exceeds the remaining budget %s (--misfit).",
		stop ? "ends the selection" : "is skipped");
	return stop ? "greedy-no-skip" : "greedy";
}

static const char *set_equal_shares(struct setup *s)
{
	static const struct {
		enum count_completion completion;
		const char *rule, *note;
	} VARIANTS[] = {
		{COUNT_COMPLETION_ADD1, "equalshares/add1",
		 "raised in steps until the budget would be exceeded"},
		{COUNT_COMPLETION_EXHAUSTIVE, "equalshares/add1",
		 "raised in steps until no further project fits"},
		{COUNT_COMPLETION_NONE, "equalshares", "not raised"},
	};
	const unsigned position =
		keyword(s, "completion", "add1, exhaustive, none");
	const unsigned i = position ? position - 1 : 0;

	s->rules->completion = VARIANTS[i].completion;
	ballot_file_note(s->file, "The voters' shares are %s (--completion).",
			 VARIANTS[i].note);
	return VARIANTS[i].rule;
}

static void set_budget(struct setup *s)
{
	const char *stated = s->file->rule ? s->file->rule : "";
	const bool greedy = s->rules->method == COUNT_GREEDY;
	const char *rule = greedy ? set_greedy(s, stated) : set_equal_shares(s);

	if (*stated && strcasecmp(stated, rule) != 0)
		ballot_file_note(s->file,
				 "The file's rule is \"%.60s\", so its "
				 "official result may differ.",
				 stated);
	set_money(s);
	set_min_support(
		s, !*stated || greedy == !strcasestr(stated, "equalshares"));
}

static void set_ratio(struct setup *s, const char *value)
{
	char *copy = mem_copy(value, strlen(value) + 1);
	char *rest = strrchr(copy, '=');
	uint64_t over = 0, under = 1;

	if (rest)
		*rest++ = '\0';
	if (!rest || !parse_u64(strsep(&rest, ":"), &over) ||
	    (rest && !parse_u64(rest, &under)) || over > UINT32_MAX ||
	    under > over || under == 0)
		refuse(s, "--ratio needs an option and a ratio of at least "
			  "1:1, such as 2=3:1");
	else
		s->rules->ratios[find_option(s, "ratio", copy)] =
			(struct count_ratio){(uint32_t)over, (uint32_t)under};
	free(copy);
}

/* The quorum is rounded up to the unit of the weights. */
static void set_quorum(struct setup *s, const char *value)
{
	struct numeral n = {0, 0};
	const unsigned places = s->file->weight_places;
	const bool valid = !strchr(value, ',') && numeral_read(&n, value, '.');

	for (; valid && n.places > places; n.places--)
		n.digits = n.digits / 10 + (n.digits % 10 != 0);
	if (!valid || !numeral_scale(&s->rules->quorum, n, places))
		refuse(s, "--quorum must be a number such as 47 or 47.86");
}

/* CIVS and Elekto leave an option with "No opinion" out of the ballot's
 * comparisons. The ledger, and thus `replay`, has no such rule. */
static void set_unranked(struct setup *s)
{
	const unsigned rule = keyword(s, "unranked", "last, ignore");
	const bool can_ignore = cli_takes(s->cli, "unranked");

	s->rules->ignores_unranked =
		rule ? rule == 2 : can_ignore && s->file->has_no_opinion;
	if (s->rules->ignores_unranked)
		ballot_file_note(s->file,
				 "A ballot compares only the options that it "
				 "ranks, as in CIVS and Elekto (--unranked).");
	else if (s->file->has_no_opinion)
		ballot_file_note(s->file,
				 "Unranked options are last, although CIVS and "
				 "Elekto do not compare them%s.",
				 can_ignore ? " (--unranked)" : "");
}

static void set_schulze(struct setup *s)
{
	struct ballot_file *f = s->file;
	const char *value = cli_option(s->cli, "default-option");

	if (value && strcmp(value, "none") != 0)
		s->rules->default_option =
			find_option(s, "default-option", value);
	if (!value && f->default_option)
		s->rules->default_option = f->default_option - 1;
	if (!value && f->format == BALLOTS_DEBIAN) {
		s->rules->default_option = f->option_count - 1;
		ballot_file_note(f, "The last option is the default option "
				    "(--default-option).");
	}
	if (given(s, "quorum"))
		set_quorum(s, cli_option(s->cli, "quorum"));
	for (int at = 0; given(s, "ratio") &&
			 (value = cli_option_next(s->cli, "ratio", &at));)
		set_ratio(s, value);
	s->rules->strict_ratios = given(s, "strict-ratios");
	set_unranked(s);
	if (f->format == BALLOTS_DEBIAN && !given(s, "quorum"))
		ballot_file_note(f, "No quorum applies, because a tally sheet "
				    "states none (--quorum).");
	if (f->format == BALLOTS_DEBIAN && !given(s, "ratio"))
		ballot_file_note(
			f,
			"No option needs a supermajority (--ratio). If the "
			"vote required one, its official winner may differ.");
}

static void set_limits(struct setup *s)
{
	struct count_rules *rules = s->rules;
	const bool has_points = rules->method == COUNT_POINTS ||
				(rules->method == COUNT_GREEDY &&
				 s->file->kind == MARKS_SCORES);

	only_if(s, "points", has_points, "ballots with points");
	only_if(s, "max-score", rules->method == COUNT_SCORE,
		"--method score without a budget");
	if (s->file->work_limit)
		rules->work_limit = s->file->work_limit;
	rules->max_choices = positive(s, "max-choices", 0);
	if (has_points)
		rules->points = positive(s, "points", UINT32_MAX);
	if (rules->method == COUNT_SCORE)
		rules->max_score = positive(s, "max-score", UINT32_MAX);
}

static void refuse_unused(struct setup *s)
{
	const enum count_method method = s->rules->method;
	const bool budget = count_method_is_budget(method);
	const bool has_default = s->rules->default_option != COUNT_NO_OPTION;

	only_if(s, "seats", !budget, "counts without a budget");
	only_if(s, "budget", budget, "counts without seats");
	only_if(s, "costs", budget, "counts with a budget");
	only_if(s, "min-support", budget, "counts with a budget");
	only_if(s, "misfit", method == COUNT_GREEDY, "greedy selection");
	only_if(s, "completion", method == COUNT_EQUAL_SHARES,
		"--method equal-shares");
	only_if(s, "default-option", method == COUNT_SCHULZE,
		"--method schulze");
	only_if(s, "unranked", method == COUNT_SCHULZE, "--method schulze");
	only_if(s, "quorum", has_default, "Schulze with a default option");
	only_if(s, "ratio", has_default, "Schulze with a default option");
	only_if(s, "strict-ratios", has_default,
		"Schulze with a default option");
}

static void set_rules(struct setup *s, enum count_method method)
{
	struct ballot_file *f = s->file;

	if (f->kind != MARKS_RANKS && !count_method_is_budget(method) &&
	    (f->has_budget || given(s, "budget")) && !given(s, "seats") &&
	    (!f->seats || given(s, "budget"))) {
		method = COUNT_GREEDY;
		ballot_file_note(f, "There is a budget, so projects are funded "
				    "in the order of their totals; --seats "
				    "elects a fixed number instead.");
	}
	count_rules_init(s->rules, method, f->option_count);
	set_lists(s);
	set_limits(s);
	if (count_method_is_budget(method))
		set_budget(s);
	else
		set_seats(s);
	if (method == COUNT_SCHULZE)
		set_schulze(s);
	refuse_unused(s);
}

enum err count_setup(const struct cli *cli, struct ballot_file **file,
		     struct count_rules *rules, const char *path,
		     struct err_text *text)
{
	struct setup s = {.cli = cli, .rules = rules, .text = text};
	const char *name = cli_option(cli, "method");
	enum count_method method;

	*file = NULL;
	if (!name || !count_method_parse(&method, name))
		return err_set(text, ERR_USAGE,
			       "give --method " CLI_COUNT_METHODS);
	load(&s, path, method);
	*file = s.file;
	if (!s.error)
		clean(&s, method);
	if (!s.error)
		set_rules(&s, method);
	return s.error;
}
