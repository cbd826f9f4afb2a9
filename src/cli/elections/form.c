#include "cli/elections/form.h"

#include "base/arena.h"
#include "base/cell.h"
#include "base/json_bounds.h"
#include "base/people_words.h"
#include "base/text.h"
#include "cli/core/input.h"
#include "cli/elections/decimal.h"
#include "cli/signing/payment_columns.h"
#include "counting/count.h"

#include <stdlib.h>

#define FILE_BYTES_MAX (4U << 20)

/* The fields of an option, and the command-line options that set them. */
enum field { LABEL, DESCRIPTION, COST, PAYEE, ACCOUNT, ACTIONS, FIELDS };
static const char *const FIELD_NAMES[] = {
	"label", "description", "cost", "payee", "account", "actions", NULL};
static const char *const FIELD_OPTIONS[] = {
	"option", "about", "cost", "payee", "candidate", "action", NULL};

/* A file may set these. It never chooses a key, a node or another file. */
static const char *const SETTINGS[] = {"title",
				       "description",
				       "type",
				       "from",
				       "until",
				       "method",
				       "seats",
				       "max-choices",
				       "max-score",
				       "points",
				       "default-option",
				       "budget",
				       "unit",
				       "misfit",
				       "chain",
				       "token",
				       "token-decimals",
				       "office",
				       "threshold",
				       "threshold-delayed",
				       "min-support-bp",
				       "privacy",
				       NULL};

/* The index of `word`, or that of the final NULL. */
static unsigned index_of(const char *const *list, const char *word)
{
	unsigned i = 0;

	while (list[i] && strcmp(list[i], word) != 0)
		i++;
	return i;
}

void form_default(struct form *form, const char *name, const char *value)
{
	struct cli *cli = form->cli;

	if (cli_option(cli, name) || (strcmp(name, "description") == 0 &&
				      cli_option(cli, "description-file")))
		return;
	json_put(form->values, name, json_cstring(value));
	cli->given = mem_resize(cli->given, (size_t)(cli->given_count + 1) *
						    sizeof(*cli->given));
	cli->given[cli->given_count++] =
		(struct cli_given){name, json_get_text(form->values, name)};
	/* Only a file can have an invalid value, which form_read() reports. */
	(void)cli_parse_values(cli, cli->given_count - 1,
			       &(struct err_text){""});
}

static json_t *add_option(struct form *form)
{
	json_t *option = json_object();

	json_push(form->options, option);
	json_put(option, "origin",
		 json_format("option %zu", json_array_size(form->options)));
	json_put(option, "actions", json_array());
	return option;
}

static void set_field(json_t *option, enum field field, const char *value)
{
	if (field == ACTIONS)
		json_push(json_object_get(option, "actions"),
			  json_cstring(value));
	else
		json_put(option, FIELD_NAMES[field], json_cstring(value));
}

/* --- Arguments --- */

static enum err read_arguments(struct form *form, struct err_text *text)
{
	json_t *option = NULL;

	for (int i = 0; i < form->given_count; i++) {
		const struct cli_given *given = &form->cli->given[i];
		const enum field field = index_of(FIELD_OPTIONS, given->name);

		if (field == FIELDS)
			continue;
		if (!text_is_plain(cli_bytes(given->value)))
			return err_set(text, ERR_USAGE,
				       "--%s is not plain UTF-8 text",
				       given->name);
		if (field == LABEL || field == ACCOUNT)
			option = add_option(form);
		if (!option ||
		    json_is_string(json_object_get(option, FIELD_NAMES[field])))
			return err_set(text, ERR_USAGE,
				       "each --%s must follow its own --option "
				       "or --candidate",
				       given->name);
		set_field(option, field, given->value);
	}
	return ERR_OK;
}

/* --- JSON --- */

/* The value as text, until the next call. NULL for a fraction, because the JSON
 * parser has rounded it. */
static const char *scalar(const json_t *value)
{
	static char digits[24];

	if (!json_is_integer(value))
		return json_string_value(value);
	snprintf(digits, sizeof(digits), "%" JSON_INTEGER_FORMAT,
		 json_integer_value(value));
	return digits;
}

/* These functions return what is wrong with the field, or NULL. */
#define NOT_SCALAR "must be a whole number or a string, such as \"1.5\""

static const char *read_json_field(json_t *option, const char *name,
				   const json_t *value)
{
	const enum field field = index_of(FIELD_NAMES, name);
	const json_t *action;
	size_t i;

	if (field == FIELDS)
		return "is unknown";
	if (json_is_null(value))
		return NULL;
	if (field != ACTIONS) {
		if (!scalar(value))
			return NOT_SCALAR;
		set_field(option, field, scalar(value));
		return NULL;
	}
	json_array_foreach (value, i, action) {
		if (!json_is_string(action))
			break;
		set_field(option, ACTIONS, json_string_value(action));
	}
	return json_is_array(value) && i == json_array_size(value)
		       ? NULL
		       : "must be a list of strings, each as for --action";
}

static const char *read_json_setting(struct form *form, const char *name,
				     const json_t *value)
{
	const char *setting;
	char dashed[32];

	if (strcmp(name, "options") == 0)
		return json_is_array(value) || json_is_null(value)
			       ? NULL
			       : "must be a list";
	snprintf(dashed, sizeof(dashed), "%s", name);
	for (char *c = dashed; (c = strchr(c, '_'));)
		*c = '-';
	setting = SETTINGS[index_of(SETTINGS, dashed)];
	if (!setting || strchr(name, '-'))
		return "is unknown";
	if (json_is_null(value))
		return NULL;
	if (!scalar(value))
		return NOT_SCALAR;
	form_default(form, setting, scalar(value));
	return NULL;
}

static enum err read_json_object(struct form *form, json_t *file,
				 const char *origin, struct err_text *text)
{
	const char *name, *problem;
	json_t *value, *entry;
	size_t i;

	json_object_foreach (file, name, value) {
		problem = read_json_setting(form, name, value);
		if (problem)
			return err_set(text, ERR_MALFORMED,
				       "%s: the field \"%.40s\" %s", origin,
				       name, problem);
	}
	json_array_foreach (json_object_get(file, "options"), i, entry) {
		json_t *option = add_option(form);

		if (i == COUNT_OPTIONS_MAX)
			break;
		if (scalar(entry))
			set_field(option, LABEL, scalar(entry));
		json_object_foreach (entry, name, value) {
			problem = read_json_field(option, name, value);
			if (problem)
				return err_set(text, ERR_MALFORMED,
					       "%s: option %zu: the field "
					       "\"%.40s\" %s",
					       origin, i + 1, name, problem);
		}
	}
	return ERR_OK;
}

static enum err read_json(struct form *form, const char *plain,
			  const char *origin, struct err_text *text)
{
	enum err e = json_bounds_check(cli_bytes(plain), JSON_BOUNDS_VALUES,
				       origin, text);
	json_error_t error;
	json_t *file;

	if (e)
		return e;
	file = json_loads(plain, JSON_REJECT_DUPLICATES, &error);
	if (!file)
		return err_set(text, ERR_MALFORMED, "%s:%d: %s", origin,
			       error.line, error.text);
	e = read_json_object(form, file, origin, text);
	json_decref(file);
	return e;
}

/* --- Spreadsheets --- */

enum { FIRST_NAME = FIELDS, LAST_NAME, COLUMN_COUNT };

#define LABEL_WORDS                                                            \
	"label|project|candidate|name|title|option|projectname|projecttitle|"  \
	"candidatename|optionname|fullname|projekt|projektname|kandidat|"      \
	"titel|projet|candidat|titre|nom|proyecto|candidato|titulo|nombre"
#define ADVICE	   "; --column label=HEADER selects a column"
#define COST_WORDS "cost|price|amount"
#define MORE_COST_WORDS                                                        \
	"costs|estimatedcost|projectcost|kosten|preis|betrag|cout|prix|"       \
	"montant|coste|costo|precio|importe"
#define HONORIFICS                                                             \
	"mr|mrs|ms|miss|mx|dr|prof|profdr|rev|sir|herr|frau|m|mme|sr|sra|dra"

static const struct sheet_column COLUMNS[COLUMN_COUNT] = {
	/* Beside a column with names, "option" usually contains numbers. */
	[LABEL] = {LABEL_WORDS, 0},
	[DESCRIPTION] = {"description", 0},
	[COST] = {COST_WORDS, SHEET_NUMBERS},
	[PAYEE] = {"payee|recipient", 0},
	[ACCOUNT] = {"account|key", 0},
	[ACTIONS] = {"action|actions", 0},
	[FIRST_NAME] = {WORDS_FIRST_NAME, SHEET_LOOSE},
	[LAST_NAME] = {WORDS_LAST_NAME, SHEET_LOOSE},
};

enum label_source { FROM_LABEL, FROM_NAME_PARTS, FROM_NAME_AND_PART };

/* Apply each --column FIELD=HEADER. `words` stores the headers. */
static enum err choose_columns(const struct cli *cli,
			       struct sheet_column *columns,
			       char words[FIELDS][CELL_WORD_BYTES],
			       struct err_text *text)
{
	const char *value;

	memcpy(columns, COLUMNS, sizeof(COLUMNS));
	/* Without a budget or a payee, a cost is an error. */
	if (cli_flag(cli, "budget"))
		columns[COST] =
			(struct sheet_column){COST_WORDS "|" MORE_COST_WORDS,
					      SHEET_NUMBERS | SHEET_UNIT};
	for (int at = 0; (value = cli_option_next(cli, "column", &at));) {
		const size_t size = strcspn(value, "=");
		unsigned field = 0;

		while (field < FIELDS &&
		       (size < strlen(FIELD_NAMES[field]) -
					(field == ACTIONS) ||
			strncmp(value, FIELD_NAMES[field], size) != 0))
			field++;
		if (field < FIELDS)
			cell_word(words[field], value + size + !!value[size]);
		if (field == FIELDS || !words[field][0])
			return err_set(
				text, ERR_USAGE,
				"--column needs label, description, cost, "
				"payee, account or action, and a header of at "
				"most %u bytes, such as cost=Estimate",
				CELL_WORD_BYTES - 1);
		columns[field].headers = words[field];
		columns[field].flags |= SHEET_REQUIRED;
	}
	return ERR_OK;
}

/* Whether the label's column has forms of address, or only numbers. */
static bool lacks_labels(const struct sheet *sheet)
{
	bool only_numbers = true;

	for (size_t row = 0; row < sheet_rows(sheet); row++) {
		const char *cell = sheet_cell(sheet, row, LABEL);

		if (cell_is_word(cell, HONORIFICS))
			return true;
		only_numbers =
			only_numbers && !cell[strspn(cell, "0123456789")];
	}
	return only_numbers;
}

/* Beside "Project", the names are those of the proposers. */
static enum label_source choose_labels(const struct sheet *sheet,
				       bool is_chosen)
{
	const char *header = sheet_title(sheet, LABEL);
	const char *first = sheet_title(sheet, FIRST_NAME);
	const char *last = sheet_title(sheet, LAST_NAME);

	if (!*first && !*last)
		return FROM_LABEL;
	if (!*header || !strcmp(header, first) || !strcmp(header, last) ||
	    (!is_chosen && lacks_labels(sheet)))
		return FROM_NAME_PARTS;
	if (!is_chosen && cell_header(header) == HEADER_NAME &&
	    !sheet_has(sheet, COST))
		return FROM_NAME_AND_PART;
	cli_note(NULL,
		 "%s: the labels are in the column \"%s\"; to use the names "
		 "instead, add --column 'label=%s'",
		 sheet_origin(sheet), header, *last ? last : first);
	return FROM_LABEL;
}

static char *label_of(const struct sheet *sheet, size_t row,
		      enum label_source source)
{
	const char *label = sheet_cell(sheet, row, LABEL);

	if (source == FROM_LABEL)
		return mem_copy(label, strlen(label) + 1);
	return cell_full_name(source == FROM_NAME_PARTS ? "" : label,
			      sheet_cell(sheet, row, FIRST_NAME),
			      sheet_cell(sheet, row, LAST_NAME),
			      sheet_has(sheet, FIRST_NAME) &&
				      sheet_has(sheet, LAST_NAME));
}

static enum err read_row(struct form *form, struct sheet *sheet, size_t row,
			 const char *label, struct err_text *text)
{
	const unsigned places =
		sheet_has(sheet, COST) ? sheet_places(sheet, COST) : 0;
	json_t *option = add_option(form);
	uint64_t cost;
	enum err e = sheet_once(sheet, row, LABEL, cli_bytes(label), text);

	json_put(option, "origin",
		 json_format("%s:%u", sheet_origin(sheet),
			     sheet_line(sheet, row)));
	for (unsigned field = 0; field < FIELDS; field++) {
		if (*sheet_cell(sheet, row, field))
			set_field(option, field, sheet_cell(sheet, row, field));
	}
	if (!*label)
		return sheet_fail(sheet, row, text,
				  "the label is empty or has no column" ADVICE);
	set_field(option, LABEL, label);
	/* A second action would become part of a resolution's text. */
	if (!e && strchr(sheet_cell(sheet, row, ACTIONS), '\n'))
		return sheet_fail(sheet, row, text,
				  "the action has several lines; use a JSON "
				  "file for several actions");
	if (e || !*sheet_cell(sheet, row, COST))
		return e;
	e = sheet_number(sheet, &cost, row, COST, places, text);
	if (!e)
		set_field(option, COST, decimal_text(cost, places));
	return e;
}

/* The other columns of a project with a payee must not contradict the options
 * --chain, --token and --unit. */
static enum err check_payment(const struct cli *cli, const struct sheet *sheet,
			      size_t row, struct err_text *text)
{
	const char *chain = cli_option(cli, "chain");
	const char *unit = cli_option(cli, "unit");
	const char *token = cli_option(cli, "token");
	struct payment_meaning meaning = {0, unit ? unit : "",
					  token ? token : "coin"};

	if (chain && !parse_u64(chain, &meaning.chain))
		meaning.chain = 0;
	return payment_columns_check(sheet, row, &meaning, text);
}

static enum err read_sheet(struct form *form, const char *plain,
			   const char *origin, struct err_text *text)
{
	struct sheet_column columns[COLUMN_COUNT];
	char words[FIELDS][CELL_WORD_BYTES];
	const struct sheet_format format = {
		.columns = columns,
		.column_count = COLUMN_COUNT,
		.decimal = form->cli->decimal,
		.note = input_note,
		.advice = "; see --column",
	};
	enum label_source source;
	struct sheet *sheet;
	enum err e = choose_columns(form->cli, columns, words, text);

	if (!e)
		e = sheet_parse(&sheet, cli_bytes(plain), origin, &format,
				text);
	if (e)
		return e;
	source = choose_labels(sheet, columns[LABEL].flags & SHEET_REQUIRED);
	for (size_t row = 0;
	     !e && row < sheet_rows(sheet) && row <= COUNT_OPTIONS_MAX; row++) {
		char *label = label_of(sheet, row, source);

		e = read_row(form, sheet, row, label, text);
		if (!e && *sheet_cell(sheet, row, PAYEE))
			e = check_payment(form->cli, sheet, row, text);
		free(label);
	}
	form->sheet_rows = sheet_rows(sheet);
	sheet_free(&sheet);
	return e;
}

/* --- The form --- */

static enum err read_file(struct form *form, const char *path,
			  struct err_text *text)
{
	const char *encoding = cli_option(form->cli, "encoding");
	char *plain;
	enum err e = input_check(path, text);

	if (!e)
		e = text_read_once(&plain, path, FILE_BYTES_MAX,
				   encoding ? encoding : TEXT_ENCODING_UNNAMED,
				   text);
	if (e)
		return e;
	e = plain[strspn(plain, " \t\n")] == '{'
		    ? read_json(form, plain, text_origin(path), text)
		    : read_sheet(form, plain, text_origin(path), text);
	free(plain);
	return e;
}

/* A sheet has settled its decimal mark already. */
static enum err settle_costs(struct form *form, struct err_text *text)
{
	for (size_t i = form->sheet_rows; i < json_array_size(form->options);
	     i++) {
		json_t *option = json_array_get(form->options, i);
		const char *cost = json_get_text(option, "cost");
		char settled[DECIMAL_SETTLED_BYTES];

		if (decimal_settle(form->cli, &cost, settled, text))
			return ERR_USAGE;
		if (cost == settled)
			set_field(option, COST, cost);
	}
	return ERR_OK;
}

enum err form_read(struct form *form, struct cli *cli, struct err_text *text)
{
	const char *path = cli_option(cli, "file");
	enum err e;

	*form = (struct form){cli, cli->given_count, json_object(),
			      json_array(), 0};
	e = path ? read_file(form, path, text) : ERR_OK;
	if (!e)
		e = cli_parse_values(cli, form->given_count, text);
	if (!e && cli_flag(cli, "column") && form->sheet_rows == 0)
		e = err_set(text, ERR_USAGE,
			    "--column needs a CSV file with options");
	if (!e)
		e = read_arguments(form, text);
	if (!e && json_array_size(form->options) == 0 &&
	    !cli_flag(cli, "office"))
		e = err_set(text, ERR_USAGE,
			    "the election has no options; give --option, "
			    "--candidate or --file");
	if (!e && json_array_size(form->options) > COUNT_OPTIONS_MAX)
		e = err_set(text, ERR_TOO_LARGE,
			    "an election has at most %u options",
			    COUNT_OPTIONS_MAX);
	return e ? e : settle_costs(form, text);
}

void form_fini(struct form *form)
{
	form->cli->given_count = form->given_count;
	json_decref(form->values);
	json_decref(form->options);
}
