#include "cli/core/cli.h"
#include "cli/docgen/reference.h"

int cmd_COMPLETION(struct cli *cli)
{
	(void)cli;
	reference_completion(stdout);
	return CLI_EXIT_OK;
}
