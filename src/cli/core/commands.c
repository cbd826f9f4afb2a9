#include "cli/core/commands.h"

#include "base/assert.h"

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

const char *cli_group_title(enum cli_group group)
{
	static const char *const TITLES[CLI_GROUP_COUNT] = {
#define CLI_GROUP_TITLE(symbol, title) title,
		CLI_GROUPS(CLI_GROUP_TITLE)
#undef CLI_GROUP_TITLE
	};

	assert(group < CLI_GROUP_COUNT);
	return TITLES[group];
}
