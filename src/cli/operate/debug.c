/* `debug bundle`: which node is meant, and where the archive goes. */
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
	printf("\nthe node is %s; wrote %s\n"
	       "its README says what is left out; read it before you pass it "
	       "on\n",
	       json_get_text(o, "node"), json_get_text(o, "file"));
}

/* Who names a socket alone does not mean the node in the default folder. */
static enum err find_folder(struct cli *cli, struct err_text *text)
{
	char socket[FILE_PATH_BYTES];

	if (cli_names_socket_alone(cli)) {
		memcpy(socket, cli->socket, sizeof(socket));
		snprintf(cli->data_dir, sizeof(cli->data_dir), "%s",
			 dirname(socket));
		if (!file_is_there(cli->data_dir, "genesis.json"))
			return err_set(text, ERR_USAGE,
				       "the socket is not in a data directory; "
				       "name that with --data-dir");
	}
	if (access(cli->data_dir, F_OK) != 0 && errno == ENOENT)
		return err_set(
			text, ERR_NOT_FOUND,
			"there is no folder %.150s; name the node's with "
			"--data-dir",
			cli->data_dir);
	return ERR_OK;
}

static enum err check_file(const char *file, struct err_text *text)
{
	if (strcmp(file, "-") == 0)
		return isatty(STDOUT_FILENO)
			       ? err_set(text, ERR_USAGE,
					 "an archive is not for a terminal; "
					 "name a file")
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
	 "the node's configuration; config.yaml in the data directory"},
	{"log", "FILE", false,
	 "the node's log; log_file, or else the service's journal"},
	OPTIONS_END};

const struct cli_command COMMAND_DEBUG_BUNDLE = {
	.words = "debug bundle",
	.group = CLI_GROUP_DATA,
	.arguments_max = 1,
	.arguments = "[FILE|-]",
	.doc = "write what a maintainer needs into a tar archive, without "
	       "secrets; the node may run, hang or be stopped",
	.options = BUNDLE_OPTIONS,
	.no_dry_run = true,
	.is_local = true,
	.run = cmd_DEBUG_BUNDLE,
};
