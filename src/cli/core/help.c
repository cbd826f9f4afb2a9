#include "cli/core/help.h"

#include "cli/core/render.h"

#include <string.h>

#define USAGE	       "usage: bcai-gov [OPTION…] COMMAND [ARGUMENT…]\n"
#define SUMMARY_COLUMN 24u
#define OPTION_COLUMN  26u
#define TASK_COLUMN    26
#define ACTION_COLUMN  6u
#define LINE_BYTES     256

/* --- Wrapping --- */

static size_t width_of(const char *text, size_t size)
{
	char part[LINE_BYTES];

	snprintf(part, sizeof(part), "%.*s", (int)size, text);
	return cells_of(part, NULL);
}

/* The length of the text up to the next possible line break. No line starts
 * with an option name, which would look like an entry of the option list, and
 * "(default:" stays with its value. */
static size_t unbreakable_size(const char *text)
{
	size_t size = strcspn(text, " \n");

	while (text[size] == ' ' && (text[size + 1] == '-' ||
				     (size == strlen("(default:") &&
				      strncmp(text, "(default:", size) == 0)))
		size += 1 + strcspn(text + size + 1, " \n");
	return size;
}

/* Continue a line that is filled up to `column`. Further lines start at
 * `indent`. Returns the column after the text, and leaves the line open. */
static size_t wrap(FILE *out, const char *text, size_t column, size_t indent)
{
	while (*(text += strspn(text, " "))) {
		const size_t size = unbreakable_size(text);
		const size_t width = width_of(text, size);

		if (*text == '\n' ||
		    (column > indent && column + 1 + width > HELP_COLUMNS)) {
			fputc('\n', out);
			column = 0;
		}
		if (*text == '\n') {
			text++;
			continue;
		}
		if (column != indent) {
			const size_t gap =
				column < indent ? indent - column : 1;

			fprintf(out, "%*s", (int)gap, "");
			column += gap;
		}
		fwrite(text, 1, size, out);
		column += width;
		text += size;
	}
	return column;
}

static void print_paragraph(FILE *out, const char *text, size_t indent)
{
	(void)wrap(out, text, 0, indent);
	fputc('\n', out);
}

/* Print a list entry whose text starts at `indent`, on the next line if `head`
 * is too wide. Leaves the line open, like wrap(). */
static size_t begin_entry(FILE *out, const char *head, const char *text,
			  size_t indent)
{
	size_t column = 2 + cells_of(head, NULL);

	fprintf(out, "  %s", head);
	if (column >= indent) {
		fputc('\n', out);
		column = 0;
	}
	return wrap(out, text, column, indent);
}

/* --- Lists --- */

static void print_summary(FILE *out, const struct cli_command *c)
{
	(void)begin_entry(out, c->words, c->doc, SUMMARY_COLUMN);
	fputc('\n', out);
}

static void print_options(FILE *out, const char *title,
			  const struct cli_option *options)
{
	if (options->name)
		fprintf(out, "\n%s:\n", title);
	for (; options->name; options++) {
		char head[CLI_OPTION_LABEL_BYTES];
		size_t column;

		cli_option_label(head, options);
		column = begin_entry(out, head, options->doc, OPTION_COLUMN);
		if (options->many)
			(void)wrap(out, "(repeatable)", column, OPTION_COLUMN);
		fputc('\n', out);
	}
}

static void print_group(FILE *out, enum cli_group group)
{
	fprintf(out, "%s (%s):\n", cli_group_title(group),
		cli_group_name(group));
	for (int id = 0; id < CLI_COMMAND_COUNT; id++) {
		const struct cli_command *c =
			cli_command((enum cli_command_id)id);

		if (c->group == group)
			print_summary(out, c);
	}
}

static void print_subcommands(FILE *out, const char *word)
{
	fprintf(out, "Subcommands of \"bcai-gov %s\":\n", word);
	for (int id = 0; id < CLI_COMMAND_COUNT; id++) {
		const struct cli_command *c =
			cli_command((enum cli_command_id)id);

		if (cli_subcommand_of(c, word))
			print_summary(out, c);
	}
}

static void print_actions(FILE *out)
{
	fputs("\nActions (SPEC):\n", out);
	for (const struct cli_action *a = CLI_ACTION_FORMS; a->form; a++) {
		const size_t name = strcspn(a->form, " ");

		fprintf(out, "  %.*s", (int)name, a->form);
		(void)wrap(out, a->form + name, 2 + name, 4);
		fputc('\n', out);
		print_paragraph(out, a->doc, ACTION_COLUMN);
	}
}

/* Whether the action's first word is `word` or its plural. */
static bool is_action_for(const struct cli_action *a, const char *word)
{
	const size_t size = strlen(word);
	const char *rest = a->form + size;

	return size > 0 && strncmp(a->form, word, size) == 0 &&
	       rest[*rest == 's'] == ' ';
}

bool help_has_actions(const char *word)
{
	for (const struct cli_action *a = CLI_ACTION_FORMS; a->form; a++) {
		if (is_action_for(a, word))
			return true;
	}
	return false;
}

static void print_actions_for(FILE *out, const char *word)
{
	fputs("Changes that need a proposal:\n", out);
	for (const struct cli_action *a = CLI_ACTION_FORMS; a->form; a++) {
		char line[LINE_BYTES];

		if (!is_action_for(a, word))
			continue;
		snprintf(line, sizeof(line),
			 "bcai-gov proposal submit --action \"%s\"", a->form);
		fputs("  ", out);
		(void)wrap(out, line, 2, 2);
		fputc('\n', out);
		print_paragraph(out, a->doc, ACTION_COLUMN);
	}
}

/* Append the actions to a page, if `word` has any. */
static void append_actions_for(FILE *out, const char *word)
{
	if (!help_has_actions(word))
		return;
	fputc('\n', out);
	print_actions_for(out, word);
}

/* List the commands whose second word is `word`. */
static void append_namesakes(FILE *out, const char *word)
{
	const char *title = "\nCommands with a similar name:\n";

	for (int id = 0; id < CLI_COMMAND_COUNT; id++) {
		const struct cli_command *c =
			cli_command((enum cli_command_id)id);
		const char *space = strchr(c->words, ' ');

		if (!space || strcmp(space + 1, word) != 0)
			continue;
		fputs(title, out);
		title = "";
		print_summary(out, c);
	}
}

static void print_footer(FILE *out)
{
	fputs("\nRun \"bcai-gov help COMMAND\" for the arguments and options "
	      "of a command.\n",
	      out);
}

/* --- Pages --- */

void help_overview(FILE *out)
{
	static const char *const TASKS[][2] = {
		{"Try a local network", "testnet up"},
		{"Found a network",
		 "setup (one server), or genesis entry, genesis make"},
		{"Join a network", "join"},
		{"Check a node", "status, doctor"},
		{"Propose and vote",
		 "key new, proposal submit, proposal list, vote, tally"},
		{"Add or remove validators",
		 "help validators, validator leave"},
		{"Upgrade the protocol", "help upgrade"},
		{"Call a socket method", "rpc"},
	};
	const int rows = (CLI_GROUP_COUNT + 1) / 2;

	fputs(USAGE "\nCommon tasks:\n", out);
	for (size_t i = 0; i < sizeof(TASKS) / sizeof(TASKS[0]); i++)
		fprintf(out, "  %-*s%s\n", TASK_COLUMN, TASKS[i][0],
			TASKS[i][1]);
	fputs("\nCommand groups:\n", out);
	for (int row = 0; row < rows; row++) {
		for (int g = row; g < CLI_GROUP_COUNT; g += rows)
			fprintf(out, "  %-11s %-*s",
				cli_group_name((enum cli_group)g),
				g + rows < CLI_GROUP_COUNT ? 26 : 0,
				cli_group_title((enum cli_group)g));
		fputc('\n', out);
	}
	fputs("\nbcai-gov help GROUP     List the commands of a group\n"
	      "bcai-gov help COMMAND   Show the arguments and options of a "
	      "command\n"
	      "bcai-gov help --all     List all commands and the global "
	      "options\n",
	      out);
}

void help_all(FILE *out)
{
	fputs(USAGE, out);
	for (int g = 0; g < CLI_GROUP_COUNT; g++) {
		fputc('\n', out);
		print_group(out, (enum cli_group)g);
	}
	print_options(out, "Global options", CLI_GLOBAL_OPTIONS);
	print_footer(out);
}

void help_topic(FILE *out, const char *topic)
{
	if (cli_has_subcommands(topic)) {
		print_subcommands(out, topic);
		append_actions_for(out, topic);
	} else if (cli_group_find(topic) != CLI_GROUP_COUNT) {
		print_group(out, cli_group_find(topic));
	} else {
		print_actions_for(out, topic);
		append_namesakes(out, topic);
	}
	print_footer(out);
}

void help_command(FILE *out, const struct cli_command *command,
		  const char *name)
{
	const struct cli_option *options = cli_options_of(command);
	char line[LINE_BYTES];

	snprintf(line, sizeof(line), "bcai-gov %s%s %s", name,
		 options->name ? " [OPTION…]" : "", command->arguments);
	fputs("usage:", out);
	(void)wrap(out, line, strlen("usage:"), strlen("usage: "));
	fputs("\n\n", out);
	snprintf(line, sizeof(line), "%s.", command->doc);
	print_paragraph(out, line, 0);
	if (command->details) {
		fputc('\n', out);
		print_paragraph(out, command->details, 0);
	}
	if (strcmp(name, command->words) != 0)
		fprintf(out, "\nAlias of: %s\n", command->words);
	else if (command->alias)
		fprintf(out, "\nAlias: %s\n", command->alias);
	print_options(out, "Options", options);
	if (cli_takes_actions(command))
		print_actions(out);
	append_actions_for(out, name);
	fputs("\n\"bcai-gov help --all\" lists the global options.\n", out);
	if (cli_has_subcommands(name)) {
		fputc('\n', out);
		print_subcommands(out, name);
	} else if (cli_group_find(name) == command->group) {
		fputc('\n', out);
		print_group(out, command->group);
	}
}

void help_paragraph(FILE *out, const char *mark, const char *text)
{
	fputs(mark, out);
	(void)wrap(out, text, strlen(mark), strlen(mark));
	fputc('\n', out);
}
