#include "cli/core/cli.h"

#include "base/arena.h"
#include "base/container.h"
#include "base/owner.h"
#include "cli/core/amounts.h"
#include "cli/core/columns.h"
#include "cli/core/help.h"
#include "cli/operate/rpc_help.h"
#include "cli/remote/remote.h"
#include "cli/signing/request_journal.h"
#include "cli/signing/submission.h"
#include "crypto/sign.h"
#include "crypto/token.h"

#include <locale.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

static int run(struct cli *cli)
{
	if (cli_flag(cli, "help") && cli->command == CLI_RPC)
		return rpc_help_print(cli);
	if (cli_flag(cli, "help")) {
		if (cli->topic)
			help_topic(stdout, cli->topic);
		else if (cli->command != CLI_COMMAND_COUNT)
			help_command(stdout, cli_command(cli->command),
				     cli->name);
		else if (cli->help_all)
			help_all(stdout);
		else
			help_overview(stdout);
		return CLI_EXIT_OK;
	}
	if (cli_flag(cli, "version")) {
		cli->command = CLI_VERSION;
		return COMMAND_VERSION.run(cli);
	}
	if (cli->dry_run && cli_command(cli->command)->no_dry_run)
		return cli_fail_code(
			cli, ERR_USAGE,
			"--dry-run is not supported by this command, because "
			"it makes its changes locally and not through a node");
	if (columns_check(cli))
		return CLI_EXIT_USAGE;
	if (cli->format == FORMAT_TSV && cli->decimal == ',')
		cli_note(cli, "warning: --decimal comma does not affect TSV "
			      "output; use -o csv for a spreadsheet");
	owner_register(cli->data_dir);
	owner_register(cli->keys);
	amounts_use_node(cli);
	return remote_run(cli, cli_command(cli->command)->run);
}

/* Set aside for the report that memory has run out. Larger than glibc's
 * threshold for a separate mapping, so that any thread can reuse it. */
#define RESERVE_BYTES (2u << 20)

static void *_Atomic reserve;
static struct cli *running;

static void fail_without_memory(void)
{
	struct err_text text;
	int code;

	free(atomic_exchange(&reserve, NULL));
	if (running->undo)
		running->undo(running);
	file_explain_exhaustion(&text);
	code = cli_fail_code(running, ERR_NO_MEMORY, text.text);
	fflush(stdout);
	_exit(code);
}

/* Input within its limit can still need more memory than the system grants.
 * That ends the command with an ordinary error instead of an abort. */
static int run_guarded(struct cli *cli)
{
	int code;

	running = cli;
	reserve = mem_take(RESERVE_BYTES);
	mem_on_exhaustion(fail_without_memory);
	/* Otherwise jansson reports a lack of memory as a syntax error. */
	json_set_alloc_funcs(mem_take, free);
	code = run(cli);
	token_log_out();
	mem_on_exhaustion(NULL);
	free(atomic_exchange(&reserve, NULL));
	running = NULL;
	return code;
}

int main(int argc, char **argv)
{
	struct err_text text = {""};
	struct cli cli;
	enum err e;
	int code;

	container_exit_on_signals();
	setlocale(LC_CTYPE, "C.UTF-8");
	e = crypto_init();
	if (e) {
		crypto_explain(&text, e);
		fprintf(stderr, "bcai-gov: %s\n", text.text);
		return CLI_EXIT_CHECK_FAILED;
	}
	if (argc < 2) {
		help_overview(stderr);
		return CLI_EXIT_USAGE;
	}
	if (cli_parse(&cli, argc, argv, &text)) {
		code = cli_fail_code(&cli, ERR_USAGE, text.text);
	} else {
		code = run_guarded(&cli);
	}
	if (code != CLI_EXIT_OK)
		submission_remind();
	request_journal_close(code == CLI_EXIT_OK && fflush(stdout) == 0);
	cli_free(&cli);
	return code;
}
