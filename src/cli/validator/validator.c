/* What a node says of itself with its own key: that it may validate, in whose
 * place, or that it goes; and how it goes to another machine. */
#include "cli/signing/sign.h"

#include "base/arena.h"
#include "base/files.h"
#include "base/hex.h"
#include "cli/core/input.h"
#include "cli/core/options.h"
#include "cli/signing/validator_change.h"
#include "cli/validator/export_import.h"
#include "crypto/keystore.h"
#include "governance/proposals/actions.h"
#include "governance/validators/candidates.h"
#include "net/address.h"
#include "storage/signlog.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* It is beside the node's data, wherever people's keys are. */
static enum err find_node_key(const struct cli *cli, struct public_key *out,
			      struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	struct key_info info;
	enum err e = file_path(path, cli->data_dir, "keys/sign.log");

	if (!e && signlog_has_moved(path))
		return err_set(text, ERR_KEY_MOVED, "validator export took it");
	if (!e)
		e = file_path(path, cli->data_dir, "keys");
	if (!e)
		e = keystore_info(&info, path, "node", text);
	if (!e)
		*out = info.public_key;
	return e;
}

/* From now on it signs, not a person's. */
static int sign_as_node(struct cli *cli)
{
	cli->signer = "node";
	return file_path(cli->keys, cli->data_dir, "keys")
		       ? cli_fail_code(cli, ERR_IO, cli->data_dir)
		       : CLI_EXIT_OK;
}

/* ---- An account for it ---- */

/* What makes a new account, in micro-tokens. */
static int ask_least_stake(struct cli *cli, uint64_t *out)
{
	json_t *result;
	const json_t *row;
	size_t i;
	int failed = cli_call(cli, "params.list", NULL, &result);

	if (failed)
		return failed;
	*out = 0;
	json_array_foreach (json_object_get(result, "params"), i, row)
		if (strcmp(json_get_text(row, "name"), "account.min_stake") ==
		    0)
			*out = json_get_number(row, "value");
	json_decref(result);
	return CLI_EXIT_OK;
}

/* Only accounts send transactions: whom --as names gives the key the stake that
 * makes it one, unless it is. */
static int make_account(struct cli *cli, const struct public_key *key)
{
	struct payload p = {.kind = PAYLOAD_TRANSFER, .transfer.to = *key};
	char account[2 * PUBLIC_KEY_BYTES + 1];
	bool finalized = cli->finalized;
	struct admin_error error;
	json_t *result;
	int failed;

	if (!cli_option(cli, "as"))
		return CLI_EXIT_OK;
	hex_encode(account, key->b, PUBLIC_KEY_BYTES);
	if (!cli_ask(cli, "voter.get", cli_params_text("account", account),
		     &result, &error)) {
		json_decref(result);
		return CLI_EXIT_OK;
	}
	if (error.code != ERR_UNKNOWN_ACCOUNT)
		return cli_refused(cli, &error);
	failed = ask_least_stake(cli, &p.transfer.amount);
	cli->finalized = true;
	if (!failed)
		failed = cli_transact(cli, &p, &result);
	cli->finalized = finalized;
	if (!failed)
		json_decref(result);
	return failed;
}

/* ---- It is there ---- */

static enum err take_declaration(struct cli *cli, char host[ADDRESS_HOST_BYTES],
				 struct payload_declare *d,
				 struct err_text *text)
{
	const char *address = cli_option(cli, "address");
	const char *owner = cli_option(cli, "owner");
	uint16_t port;

	if (owner) {
		enum err e = cli_find_key(&d->owner, cli->keys, owner, text);

		if (e)
			return e;
	}
	if (!address)
		return ERR_OK;
	if (address_split(host, &port, address) != ERR_OK || port == 0)
		return err_set(text, ERR_USAGE,
			       "--address is HOST:PORT, or [IPV6]:PORT");
	d->host = (struct bytes){(const uint8_t *)host, strlen(host)};
	d->port = port;
	return ERR_OK;
}

/* What the node that answers knows: the latest checkpoint and its version. */
static int fill_declaration(struct cli *cli, struct payload_declare *d)
{
	json_t *list, *status;
	int failed = cli_call(cli, "validator.list", json_object(), &list);

	if (failed)
		return failed;
	d->height = json_get_number(list, "checkpoint_height");
	if (!json_get_hash(json_object_get(list, "checkpoint"), &d->checkpoint))
		failed = cli_fail_code(cli, ERR_NOT_READY,
				       "the network has made no checkpoint "
				       "that a declaration could name");
	json_decref(list);
	if (!failed)
		failed = cli_call(cli, "node.status", NULL, &status);
	if (failed)
		return failed;
	d->protocol = (uint32_t)json_get_number(
		json_object_get(status, "protocol"), "version");
	json_decref(status);
	return CLI_EXIT_OK;
}

static int cmd_VALIDATOR_DECLARE(struct cli *cli)
{
	struct payload p = {.kind = PAYLOAD_DECLARE};
	char host[ADDRESS_HOST_BYTES];
	struct err_text text = {""};
	struct public_key key;
	int failed;
	enum err e = find_node_key(cli, &key, &text);

	if (!e)
		e = take_declaration(cli, host, &p.declare, &text);
	if (!e && public_key_equal(&p.declare.owner, &key))
		e = err_set(&text, ERR_USAGE,
			    "--owner must be another key than the node's: who "
			    "steals that one would own it");
	if (e)
		return cli_fail_code(cli, e, text.text);
	failed = make_account(cli, &key);
	if (!failed)
		failed = sign_as_node(cli);
	if (!failed)
		failed = fill_declaration(cli, &p.declare);
	return failed ? failed : cli_transact_show(cli, &p);
}

#define OPTION_FUNDS                                                           \
	{                                                                      \
		"as", "KEY", false,                                            \
			"who gives this node's key the stake of an account, "  \
			"if it has none"                                       \
	}

static const struct cli_option DECLARE_OPTIONS[] = {
	{"address", "HOST:PORT", false,
	 "where others find it; absent: as peers tell each other"},
	{"owner", "KEY|PUBKEY", false,
	 "who may name another key in its place; stays as it was when absent"},
	OPTION_FUNDS,
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};

const struct cli_command COMMAND_VALIDATOR_DECLARE = {
	.words = "validator declare",
	.group = CLI_GROUP_CONSENSUS,
	.arguments = "",
	.doc = "say with this node's key that it may validate and is there",
	.options = DECLARE_OPTIONS,
	.is_local = true,
	.run = cmd_VALIDATOR_DECLARE,
};

/* ---- A new key in the place of an old one ---- */

struct replacement {
	struct payload_replace *r;
	struct public_key fresh;
	struct hash genesis;
};

/* By the owner's key, which is in the folder of people's keys. */
static int sign_replacement(struct cli *cli, const struct replacement *x)
{
	const char *owner = cli_option(cli, "owner");
	struct secret_key *key;
	struct hash digest;
	int failed;

	if (!owner)
		return cli_fail_code(cli, ERR_USAGE,
				     "--owner must name the key that the old "
				     "node has named as its owner, or "
				     "--signature what that key has signed");
	failed = cli_open_key(cli, owner, &key);
	if (failed)
		return failed;
	governance_replace_digest(&digest, &x->genesis, &x->r->old, &x->fresh,
				  &x->r->owner);
	sign_message(&x->r->signature, key, digest.b, HASH_BYTES);
	secret_key_free(&key);
	return CLI_EXIT_OK;
}

static void show_signature(struct cli *cli, const json_t *o)
{
	(void)cli;
	puts(json_get_text(o, "signature"));
}

/* Where the owner's key is there need be no network. */
static int replace_offline(struct cli *cli, struct replacement *x)
{
	const char *fresh = cli_option(cli, "offline");
	struct err_text text = {""};
	json_t *o;
	int failed;
	enum err e = input_genesis(cli, &x->genesis, &text);

	if (!hex_decode(x->fresh.b, PUBLIC_KEY_BYTES, fresh, strlen(fresh)))
		e = err_set(&text, ERR_USAGE,
			    "--offline takes the new node's key, 64 hex "
			    "digits: key show node, there");
	failed =
		e ? cli_fail_code(cli, e, text.text) : sign_replacement(cli, x);
	if (failed)
		return failed;
	o = json_object();
	json_put(o, "old", json_key(&x->r->old));
	json_put(o, "new", json_key(&x->fresh));
	json_put(o, "signature", json_hex(x->r->signature.b, SIGNATURE_BYTES));
	return cli_emit(cli, o, show_signature);
}

static int take_signature(struct cli *cli, struct replacement *x)
{
	const char *given = cli_option(cli, "signature");
	json_t *status;
	int failed;

	if (given && !hex_decode(x->r->signature.b, SIGNATURE_BYTES, given,
				 strlen(given)))
		return cli_fail_code(cli, ERR_USAGE,
				     "--signature takes the 128 hex digits "
				     "that --offline has printed");
	if (given)
		return CLI_EXIT_OK;
	failed = cli_call(cli, "node.status", NULL, &status);
	if (failed)
		return failed;
	if (!json_get_hash(json_object_get(status, "genesis_hash"),
			   &x->genesis))
		failed = cli_fail_code(cli, ERR_RPC_PARSE, "no genesis hash");
	json_decref(status);
	return failed ? failed : sign_replacement(cli, x);
}

/* The new node is there, and the network knows it. */
static int declare_first(struct cli *cli)
{
	struct payload p = {.kind = PAYLOAD_DECLARE};
	bool finalized = cli->finalized;
	json_t *result;
	int failed = fill_declaration(cli, &p.declare);

	if (failed || cli->dry_run)
		return failed;
	cli->finalized = true;
	failed = cli_transact(cli, &p, &result);
	cli->finalized = finalized;
	if (!failed)
		json_decref(result);
	return failed;
}

static int cmd_VALIDATOR_REPLACE_KEY(struct cli *cli)
{
	struct payload p = {.kind = PAYLOAD_REPLACE};
	struct replacement x = {.r = &p.replace};
	const char *next = cli_option(cli, "next-owner");
	struct err_text text = {""};
	enum err e;
	int failed = cli_public_key(cli, cli->words[0], &p.replace.old);

	if (!failed && next)
		failed = cli_public_key(cli, next, &p.replace.owner);
	if (failed)
		return failed;
	if (cli_option(cli, "offline"))
		return replace_offline(cli, &x);
	e = find_node_key(cli, &x.fresh, &text);
	failed = e ? cli_fail_code(cli, e, text.text) : take_signature(cli, &x);
	if (!failed)
		failed = make_account(cli, &x.fresh);
	if (!failed)
		failed = sign_as_node(cli);
	if (!failed)
		failed = declare_first(cli);
	return failed ? failed : cli_transact_show(cli, &p);
}

static const struct cli_option REPLACE_OPTIONS[] = {
	{"owner", "KEY", false, "the key that OLD named as its owner"},
	{"next-owner", "KEY|PUBKEY", false,
	 "who owns the new one; absent: the same"},
	{"offline", "PUBKEY", false,
	 "only sign, for the new node of that key, and print the signature; "
	 "asks no node"},
	{"signature", "HEX", false, "what --offline printed, for --owner"},
	OPTION_FUNDS,
	OPTION_GENESIS,
	{"genesis-hash", "HASH", false, "the network, for --offline"},
	OPTION_VALID,
	OPTIONS_END};

const struct cli_command COMMAND_VALIDATOR_REPLACE_KEY = {
	.words = "validator replace-key",
	.group = CLI_GROUP_CONSENSUS,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "OLD",
	.doc = "put this node in the place of the validator OLD, by its "
	       "owner's signature and without a vote; OLD never validates "
	       "again",
	.options = REPLACE_OPTIONS,
	.run = cmd_VALIDATOR_REPLACE_KEY,
};

/* ---- Leaving ---- */

/* What a vote on the same would come to. */
static int look_ahead(struct cli *cli, const struct public_key *key,
		      json_t **preview)
{
	const struct action action = {.kind = ACTION_VALIDATORS,
				      .validators = {.key = *key}};
	const struct action_list one = {&action, 1};
	uint8_t *layout = mem_alloc(actions_size(&one));
	json_t *params = json_object();
	struct writer w;

	writer_init(&w, layout, actions_size(&one));
	actions_write(&w, &one);
	json_put(params, "type", json_string("constitutional"));
	json_put(params, "actions", json_hex(layout, w.size));
	free(layout);
	return cli_call(cli, "proposal.preview", params, preview);
}

/* What is fatal without it, before it is signed. */
static int weigh(struct cli *cli, const struct public_key *key)
{
	const json_t *error, *outlook;
	json_t *preview;
	int failed = look_ahead(cli, key, &preview);

	if (failed)
		return failed;
	error = json_object_get(preview, "error");
	outlook = json_object_get(preview, "validators");
	if (strcmp(json_get_text(error, "name"), "not_validator") == 0)
		failed = cli_fail_code(cli, ERR_NOT_VALIDATOR,
				       "this node has no weight to give up");
	else if (json_is_object(error))
		failed = cli_fail_code(cli, ERR_BAD_ELECTORATE,
				       json_get_text(error, "message"));
	else if (cli->format == FORMAT_TABLE)
		validator_change_show(stderr, outlook);
	if (!failed && !cli->dry_run && validator_change_is_worse(outlook) &&
	    !cli_confirm(cli, "fewer may fail without this one: leave?"))
		failed = cli_fail_code(cli, ERR_USAGE,
				       "fewer validators may fail without this "
				       "one: confirm with --yes");
	json_decref(preview);
	return failed;
}

static int cmd_VALIDATOR_LEAVE(struct cli *cli)
{
	const struct payload p = {.kind = PAYLOAD_LEAVE};
	struct err_text text = {""};
	struct public_key key;
	enum err e = find_node_key(cli, &key, &text);
	int failed = e ? cli_fail_code(cli, e, text.text) : weigh(cli, &key);

	if (!failed)
		failed = sign_as_node(cli);
	return failed ? failed : cli_transact_show(cli, &p);
}

static const struct cli_option LEAVE_OPTIONS[] = {OPTION_VALID, OPTION_NONCE,
						  OPTIONS_END};

const struct cli_command COMMAND_VALIDATOR_LEAVE = {
	.words = "validator leave",
	.group = CLI_GROUP_CONSENSUS,
	.arguments = "",
	.doc = "give up this node's place among the validators; asks first "
	       "when fewer may fail then",
	.options = LEAVE_OPTIONS,
	.is_local = true,
	.run = cmd_VALIDATOR_LEAVE,
};

/* ---- To another machine ---- */

static json_t *moved_value(const struct cli *cli,
			   const struct signlog_identity *is)
{
	json_t *o = json_object();

	json_put(o, "file", json_cstring(cli->words[0]));
	json_put(o, "dir", json_cstring(cli->data_dir));
	json_put(o, "node_id", json_key(&is->key));
	json_put(o, "genesis_hash", json_hash(&is->genesis));
	return o;
}

static void show_exported(struct cli *cli, const json_t *o)
{
	(void)cli;
	printf("node %s is in %s\n"
	       "%s signs no more\n\n"
	       "on the other machine: bcai-gov --data-dir DIR validator import "
	       "%s\n",
	       json_get_text(o, "node_id"), json_get_text(o, "file"),
	       json_get_text(o, "dir"), json_get_text(o, "file"));
}

static int cmd_VALIDATOR_EXPORT(struct cli *cli)
{
	struct signlog_identity is;
	struct err_text text = {""};
	enum err e = validator_file_export(cli, cli->words[0], &is, &text);

	return e ? cli_fail_code(cli, e, text.text)
		 : cli_emit(cli, moved_value(cli, &is), show_exported);
}

const struct cli_command COMMAND_VALIDATOR_EXPORT = {
	.words = "validator export",
	.group = CLI_GROUP_CONSENSUS,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "FILE",
	.doc = "take this node's key and sign log into a file, for another "
	       "machine; the node must not run, and never signs here again",
	.is_local = true,
	.run = cmd_VALIDATOR_EXPORT,
};

static void show_imported(struct cli *cli, const json_t *o)
{
	(void)cli;
	printf("node %s is in %s\n\n"
	       "set listen and advertise in config.yaml to this machine's "
	       "address\n"
	       "start it: bcai-govd --data-dir %s\n"
	       "when it signs, delete %s: the key is in it\n",
	       json_get_text(o, "node_id"), json_get_text(o, "dir"),
	       json_get_text(o, "dir"), json_get_text(o, "file"));
}

static int cmd_VALIDATOR_IMPORT(struct cli *cli)
{
	struct signlog_identity is;
	struct err_text text = {""};
	enum err e = validator_file_import(cli, cli->words[0], &is, &text);

	return e ? cli_fail_code(cli, e, text.text)
		 : cli_emit(cli, moved_value(cli, &is), show_imported);
}

const struct cli_command COMMAND_VALIDATOR_IMPORT = {
	.words = "validator import",
	.group = CLI_GROUP_CONSENSUS,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "FILE",
	.doc = "make a data directory of what validator export wrote",
	.is_local = true,
	.run = cmd_VALIDATOR_IMPORT,
};
