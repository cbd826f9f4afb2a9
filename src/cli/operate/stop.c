#include "cli/core/cli.h"

#include "admin/server/peercred.h"
#include "cli/core/options.h"

#include <poll.h>
#include <stdio.h>
#include <sys/syscall.h>
#include <unistd.h>

static void show_stopping(struct cli *cli, const json_t *value)
{
	(void)cli;
	(void)value;
	puts("stopping");
}

/* It answers first, and then has blocks to write. Until it has ended no other
 * process may use its data. */
static bool has_ended(const struct cli *cli)
{
	struct peer_identity node;
	struct pollfd end = {.events = POLLIN};
	bool ended;

	if (!peer_identify(&node, admin_client_fd(cli->client)) ||
	    node.pid <= 0)
		return true; /* In another container: it cannot be seen. */
	end.fd = (int)syscall(SYS_pidfd_open, node.pid, 0);
	if (end.fd < 0)
		return true;
	ended = poll(&end, 1, (int)cli->timeout_ms) != 0;
	close(end.fd);
	return ended;
}

static int cmd_STOP(struct cli *cli)
{
	int failed = cli_show(cli, "node.stop", NULL, show_stopping);

	if (failed || cli->dry_run)
		return failed;
	fflush(stdout);
	return has_ended(cli) ? CLI_EXIT_OK
			      : cli_fail_code(cli, ERR_TIMEOUT,
					      "the node has not exited yet; it "
					      "may still be writing to disk");
}

const struct cli_command COMMAND_STOP = {
	.words = "stop",
	.group = CLI_GROUP_NODE,
	.arguments = "",
	.doc = "Stop the node and wait until it has exited",
	.details = "Exits with 7 if the node is still running when --timeout "
		   "expires.",
	.is_local = true,
	.output = REQUEST_OUTPUT,
	.run = cmd_STOP,
};
