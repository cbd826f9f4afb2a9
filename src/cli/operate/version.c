#include "cli/core/cli.h"

#include "cli/core/options.h"
#include "config/version.h"

#include <stdio.h>

static void show_version(struct cli *cli, const json_t *value)
{
	(void)cli;
	(void)value;
	version_print(stdout, "bcai-gov");
}

static int cmd_VERSION(struct cli *cli)
{
	const struct build_info build = version_build();
	json_t *value = cli_params_text("version", version_release());

	json_put_build(value, &build);
	return cli_emit(cli, value, show_version);
}

static const struct cli_field VERSION_OUTPUT[] = {
	OUT("commit", ID),     OUT("protocol_min", ID), OUT("protocol_max", ID),
	OUT("schema_min", ID), OUT("schema_max", ID),	OUT_END,
};

const struct cli_command COMMAND_VERSION = {
	.words = "version",
	.group = CLI_GROUP_NODE,
	.arguments = "",
	.doc = "Print the release, protocol and schema versions",
	.details = "Also prints the commit of this build. Works offline.",
	.output = VERSION_OUTPUT,
	.run = cmd_VERSION,
};
