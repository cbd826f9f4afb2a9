#include "cli/core/commands.h"

#include "base/assert.h"

#include <string.h>

const struct cli_action CLI_ACTION_FORMS[] = {
#define CLI_ACTION_ROW(form, doc) {form, doc},
	CLI_ACTIONS(CLI_ACTION_ROW)
#undef CLI_ACTION_ROW
		{NULL, NULL}};

static const struct {
	const char *name, *title;
} GROUPS[CLI_GROUP_COUNT] = {
#define CLI_GROUP_ROW(symbol, name, title) {name, title},
	CLI_GROUPS(CLI_GROUP_ROW)
#undef CLI_GROUP_ROW
};

const struct cli_command *cli_command(enum cli_command_id id)
{
	static const struct cli_command *const COMMANDS[CLI_COMMAND_COUNT] = {
#define CLI_ROW(symbol) &COMMAND_##symbol,
		CLI_COMMANDS(CLI_ROW)
#undef CLI_ROW
	};

	assert(id < CLI_COMMAND_COUNT);
	return COMMANDS[id];
}

const struct cli_option *cli_options_of(const struct cli_command *c)
{
	static const struct cli_option NONE[] = {OPTIONS_END};

	return c->options ? c->options : NONE;
}

bool cli_takes_actions(const struct cli_command *c)
{
	const struct cli_option *o = cli_options_of(c);

	while (o->name && strcmp(o->name, "action") != 0)
		o++;
	return o->name != NULL;
}

const char *cli_subcommand_of(const struct cli_command *c, const char *word)
{
	const size_t size = strlen(word);

	return strncmp(c->words, word, size) == 0 && c->words[size] == ' '
		       ? c->words + size + 1
		       : NULL;
}

bool cli_has_subcommands(const char *word)
{
	for (int id = 0; id < CLI_COMMAND_COUNT; id++) {
		if (cli_subcommand_of(cli_command((enum cli_command_id)id),
				      word))
			return true;
	}
	return false;
}

const char *cli_group_name(enum cli_group group)
{
	assert(group < CLI_GROUP_COUNT);
	return GROUPS[group].name;
}

const char *cli_group_title(enum cli_group group)
{
	assert(group < CLI_GROUP_COUNT);
	return GROUPS[group].title;
}

enum cli_group cli_group_find(const char *name)
{
	int g = 0;

	while (g < CLI_GROUP_COUNT && strcmp(GROUPS[g].name, name) != 0)
		g++;
	return (enum cli_group)g;
}
