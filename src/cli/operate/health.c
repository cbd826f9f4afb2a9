/* What the node watches about itself. */
#include "cli/core/cli.h"

#include "cli/core/render.h"

static void show_checks(struct cli *cli, const json_t *value)
{
	show_findings(cli, json_object_get(value, "checks"), 12);
}

int cmd_HEALTH(struct cli *cli)
{
	json_t *result;
	int failed = cli_call(cli, "node.health", NULL, &result);
	bool healthy;

	if (failed)
		return failed;
	healthy = json_get_flag(result, "healthy");
	failed = cli_emit(cli, result, show_checks);
	return healthy ? failed : CLI_EXIT_CHECK_FAILED;
}
