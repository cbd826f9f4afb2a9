/* The command `peer admit`: the answer of a network's operator to the first
 * run of `join URL`. */
#include "cli/core/cli.h"

#include "cli/setup/fingerprint.h"
#include "cli/setup/network_export.h"

#include <stdio.h>
#include <string.h>

/* Without --url, the site is assumed to be on the advertised host. */
static enum err take_url(struct site_url *url, const struct cli *cli,
			 const char *address, struct err_text *text)
{
	const char *given = cli_option(cli, "url");
	const char *colon = strrchr(address, ':');
	char assumed[SITE_URL_BYTES];

	if (!colon)
		return err_set(
			text, ERR_CONFIG,
			"this node advertises no address, so no node can join "
			"through it; set listen and advertise and restart it, "
			"or, if it has sentries, run the command on a sentry");
	snprintf(assumed, sizeof(assumed), "https://%.*s",
		 (int)(colon - address), address);
	return site_url_parse(url, given ? given : assumed, text);
}

static enum err take_status(struct fingerprint *f, const json_t *status)
{
	const char *key =
		json_object_get(status, "peer_key") ? "peer_key" : "node_id";

	snprintf(f->peer, sizeof(f->peer), "%s@%s", json_get_text(status, key),
		 json_get_text(status, "advertise"));
	f->refuses_strangers =
		strcmp(json_get_text(status, "strangers"), "refuse") == 0;
	return json_get_hash(json_object_get(status, "genesis_hash"),
			     &f->genesis)
		       ? ERR_OK
		       : ERR_RPC_PARSE;
}

static void print_warnings(const struct cli *cli, const json_t *status)
{
	char host[ADDRESS_HOST_BYTES];
	uint16_t port;

	if (!address_split(host, &port, json_get_text(status, "advertise")) &&
	    address_is_loopback(host))
		cli_note(cli, "warning: this node advertises a loopback "
			      "address, which other machines cannot reach; set "
			      "listen and advertise");
	if (!json_get_flag(status, "synced"))
		cli_note(cli, "warning: this node is not in sync, so its "
			      "checkpoint may be outdated");
}

/* A closed network has no public archive, so its new nodes copy all blocks. */
static json_t *join_command(const struct site_url *url, const char *fingerprint,
			    const struct fingerprint *f, const json_t *status)
{
	const char *quote = strpbrk(url->text, "[]&;()$*!~") ? "'" : "";
	const bool is_full = f->refuses_strangers &&
			     json_get_number(status, "first_height") <= 1;

	return json_format("%s join %s%s%s --fingerprint %s%s",
			   fingerprint_program(), quote, url->text, quote,
			   fingerprint, is_full ? " --full" : "");
}

static void show_admitted(struct cli *cli, const json_t *o)
{
	(void)cli;
	printf("admitted the node; it can read the whole ledger until you run "
	       "\"peer remove\"\n\n"
	       "send this line to its operator, who must be able to tell that "
	       "it comes from you:\n%s\n",
	       json_get_text(o, "command"));
}

static int admit(struct cli *cli, const json_t *status)
{
	char fingerprint[FINGERPRINT_TEXT_BYTES];
	struct fingerprint f = {.refuses_strangers = false};
	struct err_text text = {""};
	struct site_url url = {"", ""};
	json_t *result;
	int code = network_newest_checkpoint(&f.checkpoint, cli);
	enum err e;

	if (code)
		return code;
	e = take_url(&url, cli, json_get_text(status, "advertise"), &text);
	if (!e)
		e = take_status(&f, status);
	if (!e)
		e = fingerprint_format(fingerprint, &f, &url, &text);
	if (e)
		return cli_fail_code(cli, e, text.text);
	code = cli_call(cli, "peer.add",
			cli_params_text("address", cli->words[0]), &result);
	if (code)
		return code;
	json_decref(result);
	print_warnings(cli, status);
	result = json_object();
	json_put(result, "url", json_cstring(url.text));
	json_put(result, "fingerprint", json_cstring(fingerprint));
	json_put(result, "command",
		 join_command(&url, fingerprint, &f, status));
	return cli_emit(cli, result, show_admitted);
}

static int cmd_PEER_ADMIT(struct cli *cli)
{
	json_t *status;
	int code = cli_call(cli, "node.status", NULL, &status);

	if (code)
		return code;
	code = admit(cli, status);
	json_decref(status);
	return code;
}

static const struct cli_option ADMIT_OPTIONS[] = {
	{"url", "URL", false,
	 "URL of the site (default: https:// and the advertised host)"},
	OPTIONS_END};

static const struct cli_field ADMIT_OUTPUT[] = {
	OUT("url", NONE),
	OUT("fingerprint", ID),
	OUT("command", NONE),
	OUT_END,
};

const struct cli_command COMMAND_PEER_ADMIT = {
	.words = "peer admit",
	.group = CLI_GROUP_PEERS,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "PUBKEY",
	.doc = "Admit another operator's node and print its join command",
	.details = "\"join URL\" prints PUBKEY on the new node. An admitted "
		   "node can read the whole ledger, but does not validate. The "
		   "admission applies to this node only and survives a "
		   "restart. \"peers\" lists it, and \"peer remove\" ends it.",
	.options = ADMIT_OPTIONS,
	.no_dry_run = true,
	.is_local = true,
	.output = ADMIT_OUTPUT,
	.run = cmd_PEER_ADMIT,
};
