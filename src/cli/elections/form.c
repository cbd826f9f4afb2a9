#include "cli/elections/form.h"

#include "base/arena.h"
#include "base/json_bounds.h"
#include "base/text.h"
#include "cli/core/input.h"
#include "cli/elections/decimal.h"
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
static const char *const SETTINGS[] = {
	"title",	  "description", "type",	   "from",
	"until",	  "method",	 "seats",	   "max-choices",
	"max-score",	  "points",	 "default-option", "budget",
	"unit",		  "misfit",	 "chain",	   "token",
	"token-decimals", "office",	 "threshold",	   "threshold-delayed",
	"min-support-bp", NULL};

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
		return json_is_array(value) ? NULL : "must be a list";
	snprintf(dashed, sizeof(dashed), "%s", name);
	for (char *c = dashed; (c = strchr(c, '_'));)
		*c = '-';
	setting = SETTINGS[index_of(SETTINGS, dashed)];
	if (!setting || strchr(name, '-'))
		return "is unknown";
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

static const struct sheet_column COLUMNS[FIELDS] = {
	/* Beside a column with names, "option" usually contains numbers. */
	[LABEL] = {"label|project|candidate|name|title|option",
		   SHEET_REQUIRED | SHEET_FILLED},
	[DESCRIPTION] = {"description", 0},
	[COST] = {"cost|price|amount", SHEET_NUMBERS},
	[PAYEE] = {"payee|recipient", 0},
	[ACCOUNT] = {"account|key", 0},
	[ACTIONS] = {"action|actions", 0},
};

static enum err read_row(struct form *form, struct sheet *sheet, size_t row,
			 struct err_text *text)
{
	const unsigned places =
		sheet_has(sheet, COST) ? sheet_places(sheet, COST) : 0;
	const char *label = sheet_cell(sheet, row, LABEL);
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

static void print_note(const char *sentence)
{
	cli_note(NULL, "%s", sentence);
}

static enum err read_sheet(struct form *form, const char *plain,
			   const char *origin, struct err_text *text)
{
	const struct sheet_format format = {
		.columns = COLUMNS,
		.column_count = FIELDS,
		.decimal = form->cli->decimal,
		.note = print_note,
	};
	struct sheet *sheet;
	enum err e =
		sheet_parse(&sheet, cli_bytes(plain), origin, &format, text);

	for (size_t row = 0;
	     !e && row < sheet_rows(sheet) && row <= COUNT_OPTIONS_MAX; row++)
		e = read_row(form, sheet, row, text);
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

enum err form_read(struct form *form, struct cli *cli, struct err_text *text)
{
	const char *path = cli_option(cli, "file");
	enum err e;

	*form = (struct form){cli, cli->given_count, json_object(),
			      json_array()};
	e = path ? read_file(form, path, text) : ERR_OK;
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
	return e;
}

void form_fini(struct form *form)
{
	form->cli->given_count = form->given_count;
	json_decref(form->values);
	json_decref(form->options);
}
