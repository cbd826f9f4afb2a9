#include "cli/elections/write_file.h"

#include "cli/elections/decimal.h"
#include "base/sheet.h"

#include <inttypes.h>

static void write_withdrawn(FILE *out, const struct count_rules *rules,
			    const char *first, const char *between)
{
	bool any = false;

	for (uint32_t i = 0; i < rules->options; i++) {
		if (rules->withdrawn[i]) {
			fprintf(out, "%s%u", any ? between : first, i + 1);
			any = true;
		}
	}
	if (any)
		fputc('\n', out);
}

/* Write `name` in quotes to the end of the line. `quote` replaces a quote in
 * it. */
static void write_name(FILE *out, const char *prefix, const char *name,
		       const char *quote)
{
	fprintf(out, "\"%s", prefix);
	for (; *name; name++) {
		if (*name == '"')
			fputs(quote, out);
		else
			fputc(*name, out);
	}
	fputs("\"\n", out);
}

/* --- BLT --- */

void write_blt(FILE *out, const struct ballot_file *f,
	       const struct count_rules *rules, bool with_tie_order)
{
	fprintf(out, "%u %u\n", rules->options, rules->seats);
	if (with_tie_order) {
		/* Droop's extension lists the least favoured option first. */
		fputs("[tie", out);
		for (uint32_t i = rules->options; i > 0; i--)
			fprintf(out, " %d", rules->tie_order[i - 1] + 1);
		fputs("]\n", out);
	}
	if (rules->default_option != COUNT_NO_OPTION)
		fprintf(out, "[default %u]\n", rules->default_option + 1);
	if (rules->work_limit != COUNT_WORK_LIMIT)
		fprintf(out, "[work_limit %" PRIu64 "]\n", rules->work_limit);
	write_withdrawn(out, rules, "-", " -");
	for (uint32_t i = 0; i < f->ballot_count; i++) {
		const struct file_mark *marks = f->marks + f->ballots[i].first;

		fprintf(out, "%" PRIu64, f->ballots[i].weight);
		for (uint32_t m = 0; m < f->ballots[i].count; m++)
			fprintf(out, "%c%u",
				m && marks[m].value == marks[m - 1].value ? '='
									  : ' ',
				marks[m].option + 1);
		fputs(" 0\n", out);
	}
	fputs("0\n", out);
	/* Readers of BLT do not agree on an escape for quotes, so comments
	 * keep the exact text. */
	for (uint32_t i = 0; i < rules->options; i++)
		write_name(out, "", f->options[i].name, "'");
	write_name(out, "", f->title, "'");
	for (uint32_t i = 0; i < rules->options; i++) {
		if (strchr(f->options[i].name, '"'))
			fprintf(out, "# ALTERNATIVE NAME %u: %s\n", i + 1,
				f->options[i].name);
	}
	if (strchr(f->title, '"'))
		fprintf(out, "# TITLE: %s\n", f->title);
}

/* --- Pabulib --- */

static void write_text_cell(FILE *out, const char *text)
{
	write_name(out, sheet_needs_guard(text) ? "'" : "", text, "\"\"");
}

static void write_money(FILE *out, const struct count_rules *rules,
			uint64_t amount)
{
	fputs(decimal_text(amount, rules->money_decimals), out);
}

static const char *vote_type(const struct ballot_file *f,
			     const struct count_rules *rules)
{
	if (f->kind == MARKS_SCORES)
		return rules->points ? "cumulative" : "scoring";
	return f->kind == MARKS_RANKS ? "ordinal" : "approval";
}

static const char *rule_name(const struct ballot_file *f,
			     const struct count_rules *rules)
{
	if (f->kind == MARKS_RANKS)
		return count_method_name(rules->method);
	if (rules->method == COUNT_EQUAL_SHARES)
		return "equalshares/add1";
	return rules->stop_at_first_misfit ? "greedy-no-skip" : "greedy";
}

static void write_meta(FILE *out, const struct ballot_file *f,
		       const struct count_rules *rules, bool with_tie_order)
{
	const struct {
		const char *key;
		uint32_t value; /* 0 is omitted */
	} numbers[] = {
		{"num_projects", rules->options},
		{"num_votes", f->ballot_count},
		{"max_length",
		 rules->method == COUNT_SINGLE ? 1 : rules->max_choices},
		{"max_points", rules->max_score},
		{"max_sum_points", rules->points},
		{"seats", rules->seats},
		{"money_decimals", rules->money_decimals},
	};

	fputs("META\nkey;value\ndescription;", out);
	write_text_cell(out, f->title);
	fputs("budget;", out);
	write_money(out, rules, rules->seats ? rules->seats : rules->budget);
	fprintf(out, "\nvote_type;%s\nrule;%s\n", vote_type(f, rules),
		rule_name(f, rules));
	for (size_t i = 0; i < sizeof(numbers) / sizeof(numbers[0]); i++) {
		if (numbers[i].value)
			fprintf(out, "%s;%u\n", numbers[i].key,
				numbers[i].value);
	}
	if (rules->work_limit != COUNT_WORK_LIMIT)
		fprintf(out, "work_limit;%" PRIu64 "\n", rules->work_limit);
	write_withdrawn(out, rules, "withdrawn_projects;", ",");
	if (with_tie_order) {
		for (uint32_t i = 0; i < rules->options; i++)
			fprintf(out, "%s%d", i ? "," : "tie_order;",
				rules->tie_order[i] + 1);
		fputc('\n', out);
	}
}

static void write_marks(FILE *out, const struct ballot_file *f,
			const struct file_ballot *b, bool as_values)
{
	const struct file_mark *marks = f->marks + b->first;

	for (uint32_t m = 0; m < b->count; m++)
		fprintf(out, "%c%u", m ? ',' : ';',
			as_values ? marks[m].value : marks[m].option + 1);
}

/* The format requires a budget, so each seat costs 1. */
void write_pabulib(FILE *out, const struct ballot_file *f,
		   const struct count_rules *rules, bool with_tie_order)
{
	const bool has_weights = f->weight != f->ballot_count;

	write_meta(out, f, rules, with_tie_order);
	fputs("PROJECTS\nproject_id;cost;name\n", out);
	for (uint32_t i = 0; i < rules->options; i++) {
		fprintf(out, "%u;", i + 1);
		write_money(out, rules, rules->seats ? 1 : rules->costs[i]);
		fputc(';', out);
		write_text_cell(out, f->options[i].name);
	}
	fprintf(out, "VOTES\nvoter_id;vote%s%s\n",
		f->kind == MARKS_SCORES ? ";points" : "",
		has_weights ? ";weight" : "");
	for (uint32_t i = 0; i < f->ballot_count; i++) {
		fprintf(out, "%u", i + 1);
		write_marks(out, f, &f->ballots[i], false);
		if (f->kind == MARKS_SCORES)
			write_marks(out, f, &f->ballots[i], true);
		if (has_weights)
			fprintf(out, ";%" PRIu64, f->ballots[i].weight);
		fputc('\n', out);
	}
}
