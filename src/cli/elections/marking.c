#include "cli/elections/marking.h"

#include "admin/json/json.h"
#include "base/fold.h"
#include "governance/power/token.h"

#include <stdlib.h>
#include <string.h>

static bool has_values(const struct election_definition *d)
{
	return d->method == COUNT_SCORE || d->points > 0;
}

const char *marking_usage(const struct election_definition *d)
{
	if (d->method == COUNT_SCHULZE)
		return "FIRST SECOND EQUAL+EQUAL …";
	if (count_method_is_ranked(d->method))
		return "FIRST SECOND …";
	if (has_values(d))
		return d->points ? "OPTION=POINTS …" : "OPTION=SCORE …";
	return d->method == COUNT_SINGLE ? "OPTION" : "OPTION OPTION …";
}

/* --- Options --- */

static bool is_label(struct bytes label, const char *word, bool exactly)
{
	char plain[ELECTION_LABEL_BYTES + 1], *left, *right;
	bool is_equal;

	snprintf(plain, sizeof(plain), "%.*s", (int)label.size,
		 (const char *)label.data);
	if (exactly)
		return strcmp(plain, word) == 0;
	left = fold_text(plain);
	right = fold_text(word);
	is_equal = *left && strcmp(left, right) == 0;
	free(left);
	free(right);
	return is_equal;
}

/* A holder's address selects its candidacy, whatever the labels claim. */
static bool match_address(uint32_t *out, const struct election_definition *d,
			  const char *word)
{
	struct evm_address address;
	struct public_key account;

	if (!d->office || !evm_address_parse(&address, word))
		return false;
	holder_account_key(&account, &address);
	for (uint32_t i = 0; i < d->option_count; i++) {
		if (public_key_equal(&d->options[i].account, &account)) {
			*out = i;
			return true;
		}
	}
	return false;
}

/* Returns the number of options that `word` can mean; *out is the last. */
static unsigned match(uint32_t *out, const struct election_definition *d,
		      const char *word)
{
	uint64_t number;
	const bool is_number = parse_u64(word + (*word == '#'), &number);
	const bool may_be_label = !is_number || *word != '#';
	unsigned matches = match_address(out, d, word);

	for (int pass = 0; pass < 2 && matches == 0; pass++) {
		for (uint32_t i = 0; i < d->option_count; i++) {
			if ((is_number && number == i + 1) ||
			    (may_be_label &&
			     is_label(d->options[i].label, word, pass == 0))) {
				*out = i;
				matches++;
			}
		}
	}
	return matches;
}

static enum err refuse_ambiguous(const char *word, struct err_text *text)
{
	return err_set(text, ERR_USAGE,
		       "\"%.60s\" matches several options; give the option's "
		       "number in the form '#2'",
		       word);
}

enum err marking_find_option(uint32_t *out, const struct election_definition *d,
			     const char *word, struct err_text *text)
{
	const unsigned matches = match(out, d, word);

	if (matches == 0)
		return err_set(text, ERR_USAGE,
			       "\"%.60s\" is neither a label nor a number from "
			       "1 to %u",
			       word, d->option_count);
	return matches == 1 ? ERR_OK : refuse_ambiguous(word, text);
}

/* --- Reading --- */

static enum err add_mark(struct marks *marks,
			 const struct election_definition *d, const char *word,
			 uint32_t value, struct err_text *text)
{
	uint32_t option = 0;

	if (marking_find_option(&option, d, word, text))
		return ERR_USAGE;
	for (size_t i = 0; i < marks->count; i++) {
		if (marks->list[i].option == option)
			return err_set(text, ERR_USAGE,
				       "the ballot marks option %u twice",
				       option + 1);
	}
	marks->list[marks->count++] = (struct count_mark){option, value};
	return ERR_OK;
}

static enum err read_value(struct marks *marks,
			   const struct election_definition *d, char *word,
			   struct err_text *text)
{
	char *equals = strrchr(word, '=');
	uint64_t value;

	if (!equals || !parse_u64(equals + 1, &value) || value > UINT32_MAX)
		return err_set(
			text, ERR_USAGE,
			"\"%.60s\" does not end with = and a whole number",
			word);
	*equals = '\0';
	return add_mark(marks, d, word, (uint32_t)value, text);
}

/* Equal ranks are joined by "+", because a voter who types Ann=1 means a rank,
 * not a tie with option 1. A label may contain "+" too. */
static enum err read_rank(struct marks *marks,
			  const struct election_definition *d, const char *word,
			  char *parts, uint32_t rank, struct err_text *text)
{
	uint32_t option;
	bool splits = true;
	enum err e = ERR_OK;

	if (!strchr(word, '+') || match(&option, d, word) == 0) {
		while (!e && parts)
			e = add_mark(marks, d, strsep(&parts, "+"), rank, text);
		return e;
	}
	while (splits && parts)
		splits = match(&option, d, strsep(&parts, "+")) > 0;
	return splits ? refuse_ambiguous(word, text)
		      : add_mark(marks, d, word, rank, text);
}

enum err marking_read(struct marks *out, const struct election_definition *d,
		      const char *const *words, int count,
		      struct err_text *text)
{
	struct count_rules rules;
	enum err e = ERR_OK;

	out->count = 0;
	for (int i = 0; !e && i < count; i++) {
		const uint32_t rank =
			count_method_is_ranked(d->method) ? (uint32_t)i + 1 : 1;
		char *copy = mem_copy(words[i], strlen(words[i]) + 1);

		if (has_values(d))
			e = read_value(out, d, copy, text);
		else if (d->method == COUNT_SCHULZE)
			e = read_rank(out, d, words[i], copy, rank, text);
		else
			e = add_mark(out, d, copy, rank, text);
		free(copy);
	}
	election_count_rules(&rules, d);
	if (e ||
	    count_check_ballot(&rules,
			       &(struct count_ballot){1, out->list, out->count},
			       text))
		return ERR_USAGE;
	if (out->count > 0)
		return ERR_OK;
	return err_set(text, ERR_USAGE, "the ballot supports no option");
}

bool marking_from_json(struct marks *out, const struct election_definition *d,
		       const json_t *list)
{
	const json_t *mark;

	json_array_foreach (list, out->count, mark) {
		const uint64_t option = json_get_number(mark, "option") - 1;
		const uint64_t value = json_get_number(mark, "value");

		if (out->count == d->option_count ||
		    option >= d->option_count || value > UINT32_MAX)
			return false;
		out->list[out->count] =
			(struct count_mark){(uint32_t)option, (uint32_t)value};
	}
	return true;
}

/* --- Printing --- */

static int compare_marks(const void *left, const void *right, void *is_ranked)
{
	const struct count_mark *a = left, *b = right;

	if (a->value != b->value)
		return (a->value < b->value) == *(bool *)is_ranked ? -1 : 1;
	return (a->option > b->option) - (a->option < b->option);
}

void marking_sort(struct marks *marks, enum count_method method)
{
	bool is_ranked = count_method_is_ranked(method);

	qsort_r(marks->list, marks->count, sizeof(marks->list[0]),
		compare_marks, &is_ranked);
}

void marking_print(FILE *out, const struct election_definition *d,
		   const struct marks *marks)
{
	struct marks sorted = *marks;

	marking_sort(&sorted, d->method);
	for (size_t i = 0; i < sorted.count; i++) {
		const struct count_mark mark = sorted.list[i];
		const struct bytes label = d->options[mark.option].label;

		if (i > 0 && count_method_is_ranked(d->method))
			fputs(mark.value == sorted.list[i - 1].value ? " = "
								     : " > ",
			      out);
		else if (i > 0)
			fputs(", ", out);
		fprintf(out, "%.*s (%u)", (int)label.size,
			(const char *)label.data, mark.option + 1);
		if (has_values(d))
			fprintf(out, ": %u", mark.value);
	}
}
