/* The command `network export`. Its output is published, so it takes no address
 * from the address book, and only a certified checkpoint. */
#include "cli/setup/network_export.h"

#include "base/arena.h"
#include "cli/setup/network_file.h"
#include "net/address.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static enum err take_named_peers(struct network_peers *peers,
				 const struct cli *cli, struct err_text *text)
{
	const char *given;
	enum err e = ERR_OK;
	int at = 0;

	while (!e && (given = cli_option_next(cli, "peer", &at)))
		e = network_peers_add(peers, given, text);
	return e;
}

static enum err add_self(struct network_peers *peers, const struct cli *cli,
			 const json_t *status, struct err_text *text)
{
	const char *address = json_get_text(status, "advertise");
	struct network_peer self;

	if (!address[0]) {
		cli_note(cli, "this node is not listed, because it advertises "
			      "no address");
		return ERR_OK;
	}
	snprintf(self.text, sizeof(self.text), "%s@%s",
		 json_get_text(status, json_object_get(status, "peer_key")
					       ? "peer_key"
					       : "node_id"),
		 address);
	return network_peers_add(peers, self.text, text);
}

static enum err refuse_hidden(const json_t *node, struct err_text *text)
{
	return err_set(text, ERR_USAGE,
		       "the file would reveal the address of node %s, which is "
		       "hidden behind sentries and accepts no connections; "
		       "name an observer with --peer instead",
		       json_get_text(node, "node_id"));
}

/* Returns an exit code. */
static int check_for_hidden(struct cli *cli, const struct network_peers *peers)
{
	struct err_text text = {""};
	enum err e = ERR_OK;
	json_t *known, *row;
	size_t i;
	const int code =
		cli_call_pages(cli, "peer.list", NULL, "peers", 0, &known);

	if (code)
		return code;
	json_array_foreach (known, i, row) {
		struct public_key key;

		if (json_get_flag(row, "hidden") &&
		    json_get_key(json_object_get(row, "node_id"), &key) &&
		    network_peers_find(peers, &key))
			e = refuse_hidden(row, &text);
	}
	json_decref(known);
	return e ? cli_fail_code(cli, e, text.text) : 0;
}

static void warn_about_self(const struct cli *cli, const json_t *status)
{
	if (strcmp(json_get_text(status, "strangers"), "refuse") == 0)
		cli_note(cli, "warning: this node has `strangers: refuse`, so "
			      "new nodes cannot join through it; list an "
			      "observer with --peer and --no-self");
}

static void warn_about_loopback(const struct cli *cli,
				const struct network_peers *peers)
{
	for (size_t i = 0; i < peers->count; i++) {
		const char *address = strchr(peers->list[i].text, '@') + 1;
		char host[ADDRESS_HOST_BYTES];
		uint16_t port;

		if (!address_split(host, &port, address) &&
		    address_is_loopback(host))
			cli_note(cli,
				 "warning: %s is a loopback address, which "
				 "other machines cannot reach",
				 address);
	}
}

static enum err take_status(struct network_file *file, const struct cli *cli,
			    const json_t *status, struct err_text *text)
{
	struct network_peers *peers = &file->peers;
	struct public_key self;
	enum err e;

	if (!json_get_hash(json_object_get(status, "genesis_hash"),
			   &file->genesis_hash) ||
	    !json_get_key(json_object_get(status, "node_id"), &self))
		return ERR_RPC_PARSE;
	snprintf(file->chain_id, sizeof(file->chain_id), "%s",
		 json_get_text(status, "chain_id"));
	e = take_named_peers(peers, cli, text);
	if (!e && !cli_flag(cli, "no-self") &&
	    !network_peers_find(peers, &self))
		e = add_self(peers, cli, status, text);
	if (e)
		return e;
	if (peers->count == 0)
		return err_set(text, ERR_USAGE,
			       "the network file needs a bootstrap peer; name "
			       "one with --peer PUBKEY@HOST:PORT");
	if (network_peers_find(peers, &self) &&
	    json_get_number(status, "sentries") > 0)
		return refuse_hidden(status, text);
	if (network_peers_find(peers, &self))
		warn_about_self(cli, status);
	warn_about_loopback(cli, peers);
	if (!json_get_flag(status, "synced"))
		cli_note(cli, "warning: this node is not in sync, so its "
			      "checkpoint may be outdated");
	return ERR_OK;
}

int network_newest_checkpoint(struct join_witness *out, struct cli *cli)
{
	uint64_t height = 0;

	do {
		struct admin_error error;
		json_t *c;
		const enum err e = cli_ask(cli, "checkpoint.get",
					   cli_params_number("height", height),
					   &c, &error);

		if (e == ERR_NOT_FOUND || e == ERR_NOT_READY)
			break;
		if (e)
			return cli_fail(cli, &error);
		if (json_get_flag(c, "certified") &&
		    json_get_hash(json_object_get(c, "digest"), &out->hash))
			out->height = json_get_number(c, "height");
		height = json_get_number(c, "previous");
		json_decref(c);
	} while (out->height == 0 && height > 0);
	return 0;
}

static void show_saved(struct cli *cli, const json_t *value)
{
	printf("wrote the network file of %s to %s\n",
	       json_get_text(value, "chain_id"), cli_option(cli, "file"));
}

static int cmd_NETWORK_EXPORT(struct cli *cli)
{
	struct err_text text = {""};
	struct network_file *file;
	json_t *status;
	enum err e;
	int code = cli_call(cli, "node.status", NULL, &status);

	if (code)
		return code;
	file = mem_alloc(sizeof(*file));
	e = take_status(file, cli, status, &text);
	code = e ? cli_fail_code(cli, e, text.text)
		 : check_for_hidden(cli, &file->peers);
	if (!code)
		code = network_newest_checkpoint(&file->checkpoint, cli);
	if (!code && file->checkpoint.height == 0)
		cli_note(cli, "warning: this node has no certified checkpoint "
			      "yet, so the file has no trusted checkpoint; "
			      "export it again later");
	if (!code)
		code = cli_emit_file(cli, network_file_value(file), show_saved);
	json_decref(status);
	free(file);
	return code;
}

static const struct cli_option EXPORT_OPTIONS[] = {
	{"peer", "PUBKEY@HOST:PORT", true,
	 "List this bootstrap peer, without contacting it"},
	{"no-self", NULL, false, "Omit this node's own address"},
	{"file", "FILE", false,
	 "Write to this file (default: standard output)"},
	OPTIONS_END};

static const struct cli_field NETWORK_EXPORT_OUTPUT[] = {
	OUT("chain_id", NONE),
	OUT("genesis_hash", ID),
	OUT("checkpoint.digest", ID),
	OUT("checkpoint.height", HEIGHT),
	OUT_END,
};

const struct cli_command COMMAND_NETWORK_EXPORT = {
	.words = "network export",
	.group = CLI_GROUP_SETUP,
	.arguments = "",
	.doc = "Write the network file that new nodes join with",
	.details = "The file is meant to be published, for use with \"join "
		   "--network\". It contains the network name, the genesis "
		   "hash, the newest certified checkpoint, the peers given "
		   "with --peer and this node's advertised address. It reveals "
		   "no other address, and refuses a peer that is hidden behind "
		   "sentries.",
	.options = EXPORT_OPTIONS,
	.no_dry_run = true,
	.is_local = true,
	.output = NETWORK_EXPORT_OUTPUT,
	.run = cmd_NETWORK_EXPORT,
};
