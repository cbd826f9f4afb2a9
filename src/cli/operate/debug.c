/* The `debug bundle` command: selects the node and writes the archive that
 * src/cli/bundle builds. */
#include "cli/core/cli.h"

#include "cli/bundle/bundle.h"
#include "cli/core/options.h"
#include "cli/core/render.h"

#include <errno.h>
#include <libgen.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#define TIMEOUT_S 5u

static void show_bundle(struct cli *cli, const json_t *o)
{
	show_findings(cli, json_object_get(o, "parts"), 18);
	printf("\nthe node is %s; wrote %s\nthe README in the archive lists "
	       "what is included; review the archive before you share it\n",
	       json_get_text(o, "node"), json_get_text(o, "file"));
}

/* If only --socket is given, use the directory of the socket instead of the
 * default data directory. */
static enum err find_folder(struct cli *cli, struct err_text *text)
{
	char socket[FILE_PATH_BYTES];

	if (cli_names_socket_alone(cli)) {
		memcpy(socket, cli->socket, sizeof(socket));
		snprintf(cli->data_dir, sizeof(cli->data_dir), "%s",
			 dirname(socket));
		if (!file_is_there(cli->data_dir, "genesis.json"))
			return err_set(
				text, ERR_USAGE,
				"the socket is not in a data directory; give "
				"the node's directory with --data-dir");
	}
	if (access(cli->data_dir, F_OK) != 0 && errno == ENOENT)
		return err_set(text, ERR_NOT_FOUND,
			       "directory %.150s does not exist; give the "
			       "node's directory with --data-dir",
			       cli->data_dir);
	return ERR_OK;
}

static enum err check_file(const char *file, struct err_text *text)
{
	if (strcmp(file, "-") == 0)
		return isatty(STDOUT_FILENO)
			       ? err_set(text, ERR_USAGE,
					 "refusing to write an archive to a "
					 "terminal; give a file name or "
					 "redirect the output")
			       : ERR_OK;
	if (access(file, F_OK) == 0)
		return err_set(text, ERR_FILE_EXISTS, "%.200s", file);
	return ERR_OK;
}

static int cmd_DEBUG_BUNDLE(struct cli *cli)
{
	const struct bundle_order order = {
		.data_dir = cli->data_dir,
		.socket = cli->socket,
		.config = cli_option(cli, "config"),
		.log = cli_option(cli, "log"),
		.timeout_s =
			cli->timeout_given ? cli->timeout_ms / 1000 : TIMEOUT_S,
	};
	char dated[64];
	const char *file = cli->word_count ? cli->words[0] : dated;
	const time_t now = time(NULL);
	struct err_text text = {""};
	struct bytes archive;
	struct tm utc;
	json_t *summary;
	bool piped;
	enum err e;

	strftime(dated, sizeof(dated), "bcai-gov-debug-%Y%m%d-%H%M%S.tar",
		 gmtime_r(&now, &utc));
	piped = strcmp(file, "-") == 0;
	e = find_folder(cli, &text);
	if (!e)
		e = check_file(file, &text);
	if (e)
		return cli_fail_code(cli, e, text.text);
	summary = bundle_make(&archive, &order);
	if (!piped)
		e = file_create(file, archive.data, archive.size, 0600, &text);
	else if (!file_write_all(STDOUT_FILENO, archive.data, archive.size))
		e = file_fail(&text, errno, "write", "stdout");
	free((void *)(uintptr_t)archive.data);
	if (e || piped) {
		json_decref(summary);
		return e ? cli_fail_code(cli, e, text.text) : CLI_EXIT_OK;
	}
	json_put(summary, "file", json_text(file, strlen(file)));
	return cli_emit(cli, summary, show_bundle);
}

static const struct cli_option BUNDLE_OPTIONS[] = {
	{"config", "FILE", false,
	 "Configuration file of the node (default: config.yaml in the data "
	 "directory)"},
	{"log", "FILE", false,
	 "Log file of the node (default: the setting log_file, then \"log\" in "
	 "the data directory, then the systemd journal)"},
	OPTIONS_END};

const struct cli_command COMMAND_DEBUG_BUNDLE = {
	.words = "debug bundle",
	.group = CLI_GROUP_DATA,
	.arguments_max = 1,
	.arguments = "[FILE|-]",
	.doc = "Collect diagnostics for a bug report",
	.details = "Writes a tar archive to FILE (default: "
		   "bcai-gov-debug-DATE-TIME.tar), or to stdout for \"-\". "
		   "Secrets are removed, but read the archive before you share "
		   "it. Works whether the node is running, hung or stopped. "
		   "Each request to the node times out after 5 seconds unless "
		   "--timeout is given.",
	.options = BUNDLE_OPTIONS,
	.no_dry_run = true,
	.is_local = true,
	.output = PLAIN_OUTPUT,
	.run = cmd_DEBUG_BUNDLE,
};
