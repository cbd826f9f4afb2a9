/* The `validator` commands that use the node's own key: declare the node,
 * replace another validator's key, leave the validator set, and move the
 * validator to another machine. */
#include "cli/signing/declaration.h"
#include "cli/server/site.h"
#include "cli/signing/sign.h"

#include "base/arena.h"
#include "base/clock.h"
#include "base/files.h"
#include "base/hex.h"
#include "cli/core/input.h"
#include "cli/core/options.h"
#include "cli/signing/validator_change.h"
#include "cli/validator/export_import.h"
#include "cli/validator/key_rotate.h"
#include "cli/validator/key_token.h"
#include "cli/validator/node_account.h"
#include "cli/validator/seeds.h"
#include "crypto/keystore.h"
#include "governance/proposals/actions.h"
#include "governance/validators/candidates.h"
#include "net/address.h"
#include "storage/signlog.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The node key is in the data directory, regardless of --keys. */
static enum err find_node_key(const struct cli *cli, struct public_key *out,
			      struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	struct key_info info;
	enum err e = file_path(path, cli->data_dir, "keys/sign.log");

	if (!e && signlog_has_moved(path))
		return err_set(text, ERR_KEY_MOVED,
			       "it was exported with validator export");
	if (!e)
		e = file_path(path, cli->data_dir, "keys");
	if (!e)
		e = keystore_info(&info, path, "node", text);
	if (!e)
		*out = info.public_key;
	return e;
}

/* ---- Declaration ---- */

static enum err take_declaration(struct cli *cli, char host[ADDRESS_HOST_BYTES],
				 struct payload_declare *d,
				 const struct public_key *node,
				 struct err_text *text)
{
	const char *address = cli_option(cli, "address");
	const char *owner = cli_option(cli, "owner");
	uint16_t port;

	if (owner) {
		enum err e = declaration_find_owner(cli, &d->owner, owner, node,
						    text);

		if (e)
			return e;
	}
	if (!address)
		return ERR_OK;
	if (address_split(host, &port, address) != ERR_OK || port == 0)
		return err_set(text, ERR_USAGE,
			       "--address takes HOST:PORT or [IPV6]:PORT");
	if (!address_is_dialable(host))
		return err_set(text, ERR_USAGE,
			       "other nodes cannot connect to \"%.64s\"; give "
			       "this machine's host name or IP address",
			       address);
	d->host = (struct bytes){(const uint8_t *)host, strlen(host)};
	d->port = port;
	return ERR_OK;
}

static int refuse_if_hidden(struct cli *cli)
{
	json_t *status;
	int failed = cli_call(cli, "node.status", NULL, &status);

	if (failed)
		return failed;
	if (json_get_number(status, "sentries") > 0)
		failed = cli_fail_code(
			cli, ERR_USAGE,
			"this node has sentries, and --address would publish "
			"its address permanently; omit the option");
	json_decref(status);
	return failed;
}

static int cmd_VALIDATOR_DECLARE(struct cli *cli)
{
	struct payload p = {.kind = PAYLOAD_DECLARE};
	char host[ADDRESS_HOST_BYTES];
	struct err_text text = {""};
	struct public_key key;
	bool has_account = false;
	int failed;
	enum err e = find_node_key(cli, &key, &text);

	if (!e)
		e = take_declaration(cli, host, &p.declare, &key, &text);
	if (e)
		return cli_fail_code(cli, e, text.text);
	failed = p.declare.port ? refuse_if_hidden(cli) : CLI_EXIT_OK;
	if (!failed)
		failed = node_account_cause_checkpoint(cli, &key);
	if (!failed)
		failed = node_account_ensure(cli, &has_account, &key);
	if (failed || !has_account)
		return failed;
	failed = node_account_sign_as_node(cli);
	if (!failed)
		failed = node_account_ensure_link(cli, &key);
	if (!failed)
		failed = declaration_fill(cli, &p.declare);
	return failed ? failed : cli_transact_show(cli, &p);
}

#define OPTION_FUNDS                                                           \
	{                                                                      \
		"as", "KEY", false,                                            \
			"Member who creates an account for the node key if "   \
			"it "                                                  \
			"has none, as \"validator sponsor\" does"              \
	}

static const struct cli_option DECLARE_OPTIONS[] = {
	{"address", "HOST:PORT", false,
	 "Address at which other nodes reach this node (default: found through "
	 "peer discovery)"},
	{"owner", "KEY|PUBKEY", false,
	 "Key that can replace the node key if it is lost or stolen; it cannot "
	 "be changed later (default: "
	 "unchanged)"},
	OPTION_FUNDS,
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};

const struct cli_command COMMAND_VALIDATOR_DECLARE = {
	.words = "validator declare",
	.group = CLI_GROUP_CONSENSUS,
	.arguments = "",
	.doc = "Announce that this node is ready to validate",
	.details = "Sends a transaction, signed with the node's key, which "
		   "declares that the node is online and ready to join the "
		   "validator set. It can also set the node's address and its "
		   "owner key.",
	.options = DECLARE_OPTIONS,
	.is_local = true,
	.output = TX_OUTPUT,
	.run = cmd_VALIDATOR_DECLARE,
};

/* ---- Key replacement ---- */

struct replacement {
	struct payload_replace *r;
	struct public_key fresh;
	struct hash genesis;
};

/* Sign with the owner's key, which is in the user's key directory. */
static int sign_replacement(struct cli *cli, const struct replacement *x)
{
	const char *owner = cli_option(cli, "owner");
	struct secret_key *key;
	struct hash digest;
	int failed;

	if (!owner)
		return cli_fail_code(cli, ERR_USAGE,
				     "give either --owner, the key that the "
				     "old validator declared as its owner, or "
				     "--signature, made with that key");
	failed = cli_open_key(cli, owner, &key);
	if (failed)
		return failed;
	governance_replace_digest(&digest, &x->genesis, &x->r->old, &x->fresh,
				  &x->r->owner);
	failed = cli_sign_digest(cli, &x->r->signature, key, &digest);
	secret_key_free(&key);
	return failed;
}

static void show_signature(struct cli *cli, const json_t *o)
{
	(void)cli;
	puts(json_get_text(o, "signature"));
}

/* Sign without a node, so that the owner's key can stay on an offline
 * machine. */
static int replace_offline(struct cli *cli, struct replacement *x)
{
	const char *fresh = cli_option(cli, "offline");
	struct err_text text = {""};
	json_t *o;
	int failed;
	enum err e = input_genesis(cli, &x->genesis, &text);

	if (!hex_decode(x->fresh.b, PUBLIC_KEY_BYTES, fresh, strlen(fresh)))
		e = err_set(&text, ERR_USAGE,
			    "--offline takes the new node's public key (64 hex "
			    "digits); run \"key show node\" on that node to "
			    "get it");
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
				     "that --offline printed");
	failed = cli_call(cli, "node.status", NULL, &status);
	if (failed)
		return failed;
	if (!json_get_hash(json_object_get(status, "genesis_hash"),
			   &x->genesis))
		failed = cli_fail_code(
			cli, ERR_RPC_PARSE,
			"the node's response contains no genesis hash");
	json_decref(status);
	return failed || given ? failed : sign_replacement(cli, x);
}

/* The ledger makes the same check, but only after the transactions that create
 * and declare the node's account. */
static int check_signature(struct cli *cli, const struct replacement *x)
{
	struct public_key key, owner;
	struct hash digest;
	json_t *list, *row;
	size_t i;
	int failed = cli_call(cli, "validator.list", NULL, &list);

	if (failed)
		return failed;
	governance_replace_digest(&digest, &x->genesis, &x->r->old, &x->fresh,
				  &x->r->owner);
	json_array_foreach (json_object_get(list, "validators"), i, row) {
		if (json_get_key(json_object_get(row, "node_id"), &key) &&
		    public_key_equal(&key, &x->r->old) &&
		    json_get_key(json_object_get(row, "owner"), &owner) &&
		    !sign_verify(&owner, digest.b, HASH_BYTES,
				 &x->r->signature))
			failed = cli_fail_code(
				cli, ERR_BAD_SIGNATURE,
				"it is not the owner's signature for "
				"this pair of old and new keys");
	}
	json_decref(list);
	return failed;
}

/* Declare the new node, so that the network knows that it is online. */
static int declare_first(struct cli *cli)
{
	struct payload p = {.kind = PAYLOAD_DECLARE};
	bool finalized = cli->finalized;
	json_t *result;
	int failed = declaration_fill(cli, &p.declare);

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
	bool has_account = false;
	enum err e;
	int failed = cli_public_key(cli, cli->words[0], &p.replace.old);

	if (failed)
		return failed;
	e = next ? declaration_find_owner(cli, &p.replace.owner, next, NULL,
					  &text)
		 : ERR_OK;
	if (e)
		return cli_fail_code(cli, e, text.text);
	if (cli_option(cli, "offline"))
		return replace_offline(cli, &x);
	e = find_node_key(cli, &x.fresh, &text);
	failed = e ? cli_fail_code(cli, e, text.text) : take_signature(cli, &x);
	if (!failed)
		failed = check_signature(cli, &x);
	if (!failed)
		failed = node_account_ensure(cli, &has_account, &x.fresh);
	if (failed || !has_account)
		return failed;
	failed = node_account_sign_as_node(cli);
	if (!failed)
		failed = node_account_ensure_link(cli, &x.fresh);
	if (!failed)
		failed = declare_first(cli);
	if (!failed)
		key_rotate_note_outgoing(cli, "the old node");
	return failed ? failed : cli_transact_show(cli, &p);
}

static const struct cli_option REPLACE_OPTIONS[] = {
	{"owner", "KEY", false,
	 "Key that OLD declared as its owner (required unless --signature is "
	 "given)"},
	{"next-owner", "KEY|PUBKEY", false,
	 "Owner of the new node key (default: the same owner)"},
	{"offline", "PUBKEY", false,
	 "Only print the owner's signature for the new node with this public "
	 "key; contacts no node"},
	{"signature", "HEX", false,
	 "Signature printed by --offline, instead of --owner"},
	OPTION_FUNDS,
	OPTION_GENESIS,
	{"genesis-hash", "HASH", false,
	 "Genesis hash of the network, for --offline"},
	OPTION_VALID,
	OPTIONS_END};

static const struct cli_field VALIDATOR_REPLACE_KEY_OUTPUT[] = {
	OUT_GROUP("", TX_OUTPUT),
	OUT("new", NODE),
	OUT_END,
};

const struct cli_command COMMAND_VALIDATOR_REPLACE_KEY = {
	.words = "validator replace-key",
	.group = CLI_GROUP_CONSENSUS,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "OLD",
	.doc = "Replace a validator's key with this node's key",
	.details = "This node takes over from the validator OLD. That needs "
		   "the signature of OLD's owner key, but no vote. OLD can "
		   "never validate again.",
	.options = REPLACE_OPTIONS,
	.output = VALIDATOR_REPLACE_KEY_OUTPUT,
	.run = cmd_VALIDATOR_REPLACE_KEY,
};

/* ---- Leaving ---- */

/* Preview a proposal that would remove this validator, which has the same
 * effect. */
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

/* The time for validators that have just started to be seen voting. */
#define ONLINE_WAIT_MS 5000u
#define ONLINE_POLL_MS 200u

/* The weight of the validators that would remain. */
struct remaining {
	uint64_t total, online;
};

static int count_remaining(struct cli *cli, const struct public_key *key,
			   struct remaining *out)
{
	char own[2 * PUBLIC_KEY_BYTES + 1];
	const json_t *row;
	json_t *list;
	size_t i;
	int failed = cli_call(cli, "validator.list", NULL, &list);

	if (failed)
		return failed;
	hex_encode(own, key->b, PUBLIC_KEY_BYTES);
	*out = (struct remaining){0};
	json_array_foreach (json_object_get(list, "validators"), i, row) {
		const uint64_t weight = json_get_number(row, "pending_weight");

		if (strcmp(json_get_text(row, "node_id"), own) == 0)
			continue;
		out->total += weight;
		if (json_get_flag(row, "online"))
			out->online += weight;
	}
	json_decref(list);
	return CLI_EXIT_OK;
}

/* The ledger notices an offline validator only after many blocks. Until then it
 * would accept a departure that cannot take effect. */
static int require_remaining_online(struct cli *cli,
				    const struct public_key *key)
{
	const uint64_t end_ms = clock_mono_ms() + ONLINE_WAIT_MS;
	struct err_text text;
	struct remaining r;

	for (;;) {
		int failed = count_remaining(cli, key, &r);

		if (failed || 3 * r.online > 2 * r.total)
			return failed;
		if (clock_mono_ms() >= end_ms && r.total == 0)
			return cli_fail_code(
				cli, ERR_BAD_ELECTORATE,
				"no validator would remain; leave "
				"when an elected node has its seat");
		if (clock_mono_ms() >= end_ms)
			break;
		clock_sleep_ms(ONLINE_POLL_MS);
	}
	err_set(&text, ERR_BAD_ELECTORATE,
		"the remaining validators have a total weight of %" PRIu64
		", of which only %" PRIu64 " is online now; leave when "
		"\"validator status\" shows that the others are back",
		r.total, r.online);
	return cli_fail_code(cli, ERR_BAD_ELECTORATE, text.text);
}

/* Show the effect of leaving before anything is signed, and require
 * confirmation if it reduces fault tolerance. */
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
				       "this node is not in the validator set, "
				       "or its removal is already decided");
	else if (json_is_object(error))
		failed = cli_fail_code(cli, ERR_BAD_ELECTORATE,
				       json_get_text(error, "message"));
	else
		failed = require_remaining_online(cli, key);
	if (!failed && cli->format == FORMAT_TABLE)
		validator_change_show(stderr, outlook);
	if (!failed)
		validator_change_warn_of_links(cli, outlook);
	if (!failed && !cli->dry_run && validator_change_is_worse(outlook) &&
	    !cli_confirm(cli, "Without this validator, the network tolerates "
			      "fewer failures. Leave anyway?"))
		failed = cli_fail_code(
			cli, ERR_USAGE,
			"without this validator, the network tolerates fewer "
			"failures; confirm with --yes");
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
		failed = node_account_sign_as_node(cli);
	if (failed)
		return failed;
	if (cli->format == FORMAT_TABLE)
		cli_note(cli, "the removal can wait for the other validators; "
			      "keep this node running until `validator "
			      "can-stop` succeeds");
	key_rotate_note_outgoing(cli, "this node");
	seeds_warn(cli, "the duty continues after leaving, so keep the node "
			"running until `validator can-stop` succeeds");
	return cli_transact_show(cli, &p);
}

static const struct cli_option LEAVE_OPTIONS[] = {OPTION_VALID, OPTION_NONCE,
						  OPTIONS_END};

const struct cli_command COMMAND_VALIDATOR_LEAVE = {
	.words = "validator leave",
	.group = CLI_GROUP_CONSENSUS,
	.arguments = "",
	.doc = "Remove this node from the validator set",
	.details = "Asks for confirmation if the network would then tolerate "
		   "fewer validator failures. Fails unless a quorum of the "
		   "remaining validators is online. The removal waits until "
		   "such a quorum reach each other, so keep the node running "
		   "until `validator can-stop` succeeds.",
	.options = LEAVE_OPTIONS,
	.is_local = true,
	.output = TX_OUTPUT,
	.run = cmd_VALIDATOR_LEAVE,
};

/* ---- Moving to another machine ---- */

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

static void show_paths(const json_t *o, const char *name, const char *title)
{
	const json_t *paths = json_object_get(o, name), *path;
	size_t i;

	if (json_array_size(paths) > 0)
		puts(title);
	json_array_foreach (paths, i, path)
		printf("  %s\n", json_string_value(path));
}

static void show_exported(struct cli *cli, const json_t *o)
{
	(void)cli;
	printf("exported node %s to %s\n%s can no longer sign\n\non the other "
	       "machine, run: bcai-gov --data-dir DIR validator import %s\n",
	       json_get_text(o, "node_id"), json_get_text(o, "file"),
	       json_get_text(o, "dir"), json_get_text(o, "file"));
	printf("the file does not contain the database; keep %s/db until the "
	       "new node is in sync and signs\n",
	       json_get_text(o, "dir"));
	show_paths(o, "keys_left",
		   "then delete the export file and these copies of its secret "
		   "keys:");
	show_paths(o, "keys_not_exported",
		   "these secret keys are not in the file; copy them to a safe "
		   "place before you erase this machine:");
}

static int cmd_VALIDATOR_EXPORT(struct cli *cli)
{
	const char *file = cli->words[0], *dir = cli->data_dir;
	struct signlog_identity is;
	struct err_text text = {""};
	struct key_info node;
	json_t *o, *others;
	bool is_in_token;
	enum err e;

	if (!file[0] || strcmp(file, "-") == 0)
		return cli_fail_code(
			cli, ERR_USAGE,
			"specify a file name: an export cannot go to standard "
			"output, because it is read back before the key is "
			"retired");
	/* The export renames the key file. */
	is_in_token =
		!keystore_info(&node, cli->keys, "node", NULL) && node.token[0];
	e = validator_file_export(cli, file, &is, &text);
	if (e)
		return cli_fail_code(cli, e, text.text);
	/* No node runs here again, so nothing else would erase the seeds. */
	seeds_warn(cli, "its seeds have moved into the export file, which is "
			"now their only copy");
	if (seeds_erase(dir, &text))
		cli_note(cli, "warning: %s; delete the trustee seeds yourself",
			 text.text);
	if (is_in_token)
		cli_note(cli,
			 "warning: the node key stays in its PKCS#11 token, "
			 "and the export contains only its transport key; move "
			 "the token and the PIN file to the new machine");
	key_token_note(cli, "the export does not contain its secret, so the "
			    "new machine needs the token to use it");
	o = moved_value(cli, &is);
	json_put(o, "keys_left", validator_keys_left(dir, true));
	others = validator_keys_left(dir, false);
	if (json_array_size(others) > 0)
		json_put(o, "keys_not_exported", json_incref(others));
	json_decref(others);
	if (validator_has_only_copy(dir)) {
		json_put(o, "only_copy", json_true());
		cli_note(cli,
			 "warning: %s/db may be the only copy of the ledger, "
			 "because no other validator is known to have its last "
			 "block; run `backup create` here, and `restore` that "
			 "backup on the other machine after the import, before "
			 "the first start",
			 dir);
	}
	return cli_emit(cli, o, show_exported);
}

const struct cli_command COMMAND_VALIDATOR_EXPORT = {
	.words = "validator export",
	.group = CLI_GROUP_CONSENSUS,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "FILE",
	.doc = "Export this validator to move it to another machine",
	.details =
		"Writes the node's key, sign log and trustee seeds to FILE, "
		"for \"validator "
		"import\". The node must be stopped, and can never sign from "
		"this data directory again. Keep FILE secret. "
		"FILE does not contain the database; the command warns if no "
		"other validator is known to have it. It also lists the secret "
		"keys that "
		"stay on this machine, such as keys/node.key.moved.",
	.no_dry_run = true,
	.is_local = true,
	.output = DATA_DIR_OUTPUT,
	.run = cmd_VALIDATOR_EXPORT,
};

static void show_imported(struct cli *cli, const json_t *o)
{
	(void)cli;
	printf("imported node %s into %s\n\nset listen and advertise in "
	       "config.yaml to this machine's address\nstart it: ",
	       json_get_text(o, "node_id"), json_get_text(o, "dir"));
	site_print_start(json_get_text(o, "dir"));
	printf("once the node signs, delete %s, because it "
	       "contains secret keys, and any trustee seeds in it can reveal "
	       "sealed and secret ballots\n",
	       json_get_text(o, "file"));
}

static int cmd_VALIDATOR_IMPORT(struct cli *cli)
{
	struct signlog_identity is;
	struct err_text text = {""};
	enum err e = validator_file_import(cli, cli->words[0], &is, &text);

	if (e)
		return cli_fail_code(cli, e, text.text);
	key_token_note(cli, "this machine needs that token and token_pin_file");
	return cli_emit(cli, moved_value(cli, &is), show_imported);
}

const struct cli_command COMMAND_VALIDATOR_IMPORT = {
	.words = "validator import",
	.group = CLI_GROUP_CONSENSUS,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "FILE",
	.doc = "Import a validator exported on another machine",
	.details = "Sets up the data directory from a FILE written by "
		   "\"validator export\". Works offline.",
	.no_dry_run = true,
	.is_local = true,
	.output = DATA_DIR_OUTPUT,
	.run = cmd_VALIDATOR_IMPORT,
};
