/* Changes of the address book: peers added, removed and banned. */
#include "cli/signing/resolve_id.h"

#include "cli/core/options.h"
#include "config/config_file.h"

#include <stdio.h>

static void show_done(struct cli *cli, const json_t *value)
{
	(void)cli;
	(void)value;
	puts("done");
}

static void show_added(struct cli *cli, const json_t *value)
{
	(void)cli;
	(void)value;
	puts("added the peer; this node now admits it, even with `strangers: "
	     "refuse`\n"
	     "`bcai-gov peers` shows whether it is connected");
}

static int cmd_PEER_ADD(struct cli *cli)
{
	return cli_show(cli, "peer.add",
			cli_params_text("address", cli->words[0]), show_added);
}

const struct cli_command COMMAND_PEER_ADD = {
	.words = "peer add",
	.group = CLI_GROUP_PEERS,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "PUBKEY@HOST:PORT",
	.doc = "Add a peer and connect to it",
	.details = "The node also admits the peer if it has \"strangers: "
		   "refuse\".",
	.is_local = true,
	.output = REQUEST_OUTPUT,
	.run = cmd_PEER_ADD,
};

/* {node_id: the peer that the first word names} */
static json_t *params_peer(struct cli *cli, int *failed)
{
	return id_params(cli, ID_PEER, cli->words[0], failed);
}

/* The address book records the removal. The configuration is edited too,
 * because it applies again if the address book is lost. */
static void drop_from_bootstrap(const struct cli *cli, const char *node_id)
{
	struct err_text text = {""};
	char path[FILE_PATH_BYTES];
	bool is_changed = false;

	if (cli_names_socket_alone(cli) ||
	    (cli_option(cli, "socket") && !cli_option(cli, "data-dir")) ||
	    !file_is_there(cli->data_dir, "config.yaml") ||
	    file_path(path, cli->data_dir, "config.yaml"))
		return;
	if (config_file_drop_bootstrap(path, node_id, &is_changed, &text))
		cli_note(cli, "%s; the node ignores the peer in bootstrap",
			 text.text);
	else if (is_changed)
		cli_note(cli, "deleted the peer from bootstrap in config.yaml");
}

static int cmd_PEER_REMOVE(struct cli *cli)
{
	int failed;
	json_auto_t *params = params_peer(cli, &failed);

	if (!failed)
		failed = cli_show(cli, "peer.remove", json_incref(params),
				  show_done);
	if (!failed && !cli->dry_run)
		drop_from_bootstrap(cli, json_get_text(params, "node_id"));
	return failed;
}

const struct cli_command COMMAND_PEER_REMOVE = {
	.words = "peer remove",
	.group = CLI_GROUP_PEERS,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "PUBKEY",
	.doc = "Remove a peer from the address book",
	.details = "Also deletes the peer from bootstrap in config.yaml. If it "
		   "stays in that setting, the node ignores it there until "
		   "\"peer add\". A "
		   "validator is connected again automatically; \"peer ban\" "
		   "prevents that.",
	.is_local = true,
	.output = REQUEST_OUTPUT,
	.run = cmd_PEER_REMOVE,
};

static int cmd_PEER_BAN(struct cli *cli)
{
	const uint64_t seconds = cli_value(cli, "for", 0);
	json_t *params;
	int failed;

	params = params_peer(cli, &failed);
	if (failed)
		return failed;
	if (seconds)
		json_put(params, "for_ms", json_u64(seconds * 1000));
	return cli_show(cli, "peer.ban", params, show_done);
}

static const struct cli_option BAN_OPTIONS[] = {
	{"for", "SECONDS", false, "Duration of the ban (default: permanent)",
	 VALUE_SECONDS, 0, UINT32_MAX},
	OPTIONS_END};

const struct cli_command COMMAND_PEER_BAN = {
	.words = "peer ban",
	.group = CLI_GROUP_PEERS,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "PUBKEY",
	.doc = "Refuse connections with a peer",
	.options = BAN_OPTIONS,
	.is_local = true,
	.output = REQUEST_OUTPUT,
	.run = cmd_PEER_BAN,
};

static int cmd_PEER_UNBAN(struct cli *cli)
{
	int failed;
	json_t *params = params_peer(cli, &failed);

	return failed ? failed : cli_show(cli, "peer.unban", params, show_done);
}

const struct cli_command COMMAND_PEER_UNBAN = {
	.words = "peer unban",
	.group = CLI_GROUP_PEERS,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "PUBKEY",
	.doc = "Lift the ban on a peer",
	.is_local = true,
	.output = REQUEST_OUTPUT,
	.run = cmd_PEER_UNBAN,
};
