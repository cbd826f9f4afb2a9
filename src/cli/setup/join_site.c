#include "cli/setup/join_site.h"

#include "cli/setup/data_dir.h"
#include "config/config_peers.h"
#include "config/privacy.h"
#include "crypto/keystore.h"
#include "db/join_stage.h"

#include <stdio.h>
#include <string.h>

#define COMMAND_BYTES (PEER_KEY_BYTES + 64U)

const char *join_site_url(const struct cli *cli)
{
	if (cli->word_count == 0)
		return NULL;
	return strstr(cli->words[0], "://") ? cli->words[0] : NULL;
}

enum err join_site_begin(struct fingerprint *out, struct cli *cli,
			 struct err_text *text)
{
	const char *given = cli_option(cli, "fingerprint");
	struct site_url url;
	enum err e;

	if (cli->word_count != 1 || cli_option(cli, "network") ||
	    cli_option(cli, "genesis-hash"))
		return err_set(text, ERR_USAGE,
			       "--fingerprint needs a URL, and a URL excludes "
			       "further peers, --network and --genesis-hash");
	e = site_url_parse(&url, cli->words[0], text);
	if (!e && given)
		e = fingerprint_parse(out, given, &url, text);
	if (!e && file_is_there(cli->data_dir, "genesis.json") &&
	    !file_is_there(cli->data_dir, JOIN_FOLDER))
		e = err_set(text, ERR_FILE_EXISTS,
			    "%.120s already contains a node; start that node, "
			    "or select an empty directory with --data-dir",
			    cli->data_dir);
	return e;
}

const char *join_site_listen(void)
{
	return address_has_ipv6() ? "[::]:7946" : "0.0.0.0:7946";
}

static enum err admit_command(char out[COMMAND_BYTES], struct public_key *node,
			      const struct cli *cli, struct err_text *text)
{
	char keys[FILE_PATH_BYTES];
	char peer_key[PEER_KEY_BYTES];
	struct key_info info;
	enum err e = file_path(keys, cli->data_dir, "keys");

	if (!e)
		e = keystore_info(&info, keys, "node", text);
	if (e)
		return e;
	*node = info.public_key;
	peer_key_format(peer_key, node, &info.cert);
	snprintf(out, COMMAND_BYTES, "%s peer admit %s", fingerprint_program(),
		 peer_key);
	return ERR_OK;
}

static void show_request(struct cli *cli, const json_t *o)
{
	(void)cli;
	printf("this node has not joined yet; its key is in %s\n\n"
	       "send this line to the site's operator, who replies with the "
	       "command that joins:\n%s\n",
	       json_get_text(o, "dir"), json_get_text(o, "command"));
}

int join_site_request(struct cli *cli)
{
	char command[COMMAND_BYTES];
	struct err_text text = {""};
	struct public_key node;
	const enum err e = admit_command(command, &node, cli, &text);
	json_t *o;

	if (e)
		return cli_fail_code(cli, e, text.text);
	o = json_object();
	json_put(o, "dir", json_cstring(cli->data_dir));
	json_put(o, "node_id", json_key(&node));
	json_put(o, "command", json_cstring(command));
	return cli_emit(cli, o, show_request);
}

/* The handshake fails in the same way for a refused key and a wrong server. */
int join_site_fail(const struct cli *cli, const struct fingerprint *f,
		   const struct net_fetch_notes *notes)
{
	const char *address = strchr(f->peer, '@') + 1;
	char message[2 * ERR_TEXT_BYTES];
	char command[COMMAND_BYTES];
	struct err_text unused;
	struct public_key node;

	if (!notes->is_port_open) {
		snprintf(message, sizeof(message),
			 "cannot connect to the peer port %s%s", address,
			 notes->is_unresolved ? ": cannot resolve the host name"
					      : "");
		return cli_fail_with(cli, ERR_TIMEOUT, message,
				     "the site's operator must start the node, "
				     "and open that TCP port in the firewall "
				     "and in the setting listen");
	}
	snprintf(message, sizeof(message),
		 "%s has not admitted this node, or is not the node that the "
		 "fingerprint names",
		 address);
	if (!admit_command(command, &node, cli, &unused))
		cli_note(cli, "the command that admits this node: %s", command);
	return cli_fail_with(cli, ERR_TIMEOUT, message,
			     "send that command to the site's operator, and "
			     "run the line that it prints");
}

static enum err read_privacy(bool *is_private, bool *is_open,
			     const struct cli *cli, struct err_text *text)
{
	struct config_set *set = config_new();
	char path[FILE_PATH_BYTES];
	enum err e = file_path(path, cli->data_dir, "config.yaml");

	if (!e && file_is_there(cli->data_dir, "config.yaml"))
		e = config_load_file(set, path, text);
	*is_private = config_is_private(config_get(set));
	*is_open = config_serves_strangers(config_get(set));
	config_free(&set);
	return e;
}

enum err join_make_private(const struct cli *cli, struct err_text *text)
{
	bool is_private;
	bool is_open;
	enum err e = read_privacy(&is_private, &is_open, cli, text);
	const struct data_dir_settings settings = {
		.strangers = is_open ? "refuse" : NULL,
		.access = is_private ? NULL : "members"};

	if (e)
		return e;
	e = data_dir_config_merge(cli, &settings, text);
	if (!e)
		e = read_privacy(&is_private, &is_open, cli, text);
	if (e == ERR_CONFIG || (!e && (is_open || !is_private)))
		return err_set(text, ERR_CONFIG,
			       "the network is private, but config.yaml would "
			       "publish its ledger; set \"http.access: "
			       "members\" and \"strangers: refuse\" there");
	if (!e)
		e = privacy_mark(cli->data_dir, text);
	if (!e)
		cli_note(cli, "the network is private, so config.yaml has "
			      "\"http.access: members\" and \"strangers: "
			      "refuse\"");
	return e;
}
