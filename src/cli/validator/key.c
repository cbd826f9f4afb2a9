/* The keys of people and nodes, on disk. */
#include "cli/validator/key.h"

#include "cli/core/input.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/setup/setup.h"
#include "cli/signing/sign.h"
#include "cli/validator/key_recall.h"
#include "cli/validator/key_rotate.h"
#include "crypto/chain_keystore.h"
#include "crypto/token.h"
#include "db/recovery_file.h"

#include <libgen.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* A key has the public key of an account, or an address on EVM chains. */
static json_t *key_value(const struct key_info *info)
{
	char address[EVM_ADDRESS_TEXT_BYTES];
	json_t *o = json_object();

	json_put(o, "name", json_cstring(info->name));
	if (info->kind == KEY_SECP256K1) {
		evm_address_format(address, &info->address);
		json_put(o, "address", json_string(address));
	} else {
		json_put(o, "public_key", json_key(&info->public_key));
	}
	json_put(o, "encrypted", json_boolean(info->encrypted));
	if (info->token[0])
		json_put(o, "pkcs11_uri", json_cstring(info->token));
	if (transport_cert_is_set(&info->cert))
		json_put(o, "peer_key",
			 json_peer_key(&info->public_key, &info->cert));
	if (chain_keystore_is_retired(info->name))
		json_put(o, "retired", json_true());
	return o;
}

static const char *public_text(struct cli *cli, const json_t *o)
{
	(void)cli;
	return json_get_text(o, json_object_get(o, "address") ? "address"
							      : "public_key");
}

static void show_key(struct cli *cli, const json_t *o)
{
	printf("%s  %s", json_get_text(o, "name"), public_text(cli, o));
	if (json_object_get(o, "pkcs11_uri"))
		printf("  (%s)\n", json_get_text(o, "pkcs11_uri"));
	else
		puts(json_get_flag(o, "encrypted") ? "" : "  (no passphrase)");
	if (json_object_get(o, "peer_key"))
		printf("peer key  %s\n", json_get_text(o, "peer_key"));
}

/* Of either kind. */
static enum err any_info(struct cli *cli, struct key_info *out,
			 const char *name, struct err_text *text)
{
	enum err e = keystore_info(out, cli->keys, name, text);

	return e == ERR_KEY_KIND ? ERR_OK : e;
}

int key_emit(struct cli *cli, const char *name)
{
	struct err_text text = {""};
	struct key_info info;
	enum err e = any_info(cli, &info, name, &text);

	if (e)
		return cli_fail_code(cli, e, text.text);
	return cli_emit(cli, key_value(&info), show_key);
}

static enum err make_key(struct cli *cli, const struct passphrase *passphrase,
			 struct err_text *text)
{
	struct secret_key *key;
	struct evm_key *evm;
	enum err e;

	if (cli_flag(cli, "evm")) {
		evm = evm_key_new();
		e = keystore_create_evm(cli->keys, cli->words[0], evm,
					passphrase, KEY_COST_MODERATE, text);
		evm_key_free(&evm);
		return e;
	}
	key = secret_key_new();
	if (strcmp(cli->words[0], "node") == 0)
		e = setup_node_key(cli->keys, key, passphrase, text);
	else
		e = keystore_create(cli->keys, cli->words[0], key, passphrase,
				    KEY_COST_MODERATE, text);
	secret_key_free(&key);
	return e;
}

enum err key_prepare_folder(const struct cli *cli, struct err_text *text)
{
	char parent[FILE_PATH_BYTES];

	/* For root, the default can be outside the data directory. */
	if (!cli_option(cli, "keys") && !getenv("BCAI_GOV_KEYS"))
		return setup_folder(
			dirname(memcpy(parent, cli->keys, sizeof(parent))),
			text);
	if (strncmp(cli->keys, cli->data_dir, strlen(cli->data_dir)) != 0)
		return ERR_OK;
	return setup_folder(cli->data_dir, text);
}

static int cmd_KEY_NEW(struct cli *cli)
{
	struct passphrase *passphrase = NULL;
	struct err_text text = {""};
	enum err e = key_prepare_folder(cli, &text);

	if (e)
		return cli_fail_code(cli, e, text.text);
	e = setup_passphrase(cli, &passphrase,
			     "Passphrase for the new key: ", &text);
	if (!e)
		e = make_key(cli, passphrase, &text);
	passphrase_free(&passphrase);
	if (e == ERR_KEY_EXISTS && strcmp(cli->words[0], CHAIN_KEY_NAME) == 0)
		return cli_fail_with(
			cli, e, "the key \"chain\" already exists",
			"replace it with `bcai-gov key rotate chain`; do not "
			"delete it, because the gateways need it to sign the "
			"change");
	if (e)
		return cli_fail_code(cli, e, text.text);
	key_rotate_warn_if_lost(cli, cli->words[0]);
	return key_emit(cli, cli->words[0]);
}

const struct cli_command COMMAND_KEY_NEW = {
	.words = "key new",
	.group = CLI_GROUP_KEYS,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "NAME",
	.doc = "Create a key",
	.details = "Works offline.",
	.options = CLI_KEY_OPTIONS,
	.no_dry_run = true,
	.output = KEY_OUTPUT,
	.run = cmd_KEY_NEW,
};

static int cmd_KEY_SHOW(struct cli *cli)
{
	return key_emit(cli, cli->words[0]);
}

const struct cli_command COMMAND_KEY_SHOW = {
	.words = "key show",
	.group = CLI_GROUP_KEYS,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "NAME",
	.doc = "Show a key's public key or EVM address",
	.details = "Works offline.",
	.output = KEY_OUTPUT,
	.run = cmd_KEY_SHOW,
};

static void add_key(void *context, enum err outcome,
		    const struct key_info *info)
{
	json_t *o;

	if (!outcome || outcome == ERR_KEY_KIND) {
		json_push(context, key_value(info));
		return;
	}
	o = json_object();
	json_put(o, "name", json_cstring(info->name));
	json_put(o, "error", json_string(error_name(outcome)));
	json_push(context, o);
}

static const char *locked_text(struct cli *cli, const json_t *row)
{
	const char *wrong = json_get_text(row, "error");

	(void)cli;
	if (json_object_get(row, "pkcs11_uri"))
		return "token PIN";
	return wrong[0]				 ? wrong
	       : json_get_flag(row, "encrypted") ? "yes"
						 : "no";
}

static void show_keys(struct cli *cli, const json_t *list)
{
	static const struct column COLUMNS[] = {
		{"NAME", "name", CELL_TEXT, NULL},
		{"PUBLIC KEY", NULL, CELL_TEXT, public_text},
		{"PASSPHRASE", NULL, CELL_TEXT, locked_text},
	};

	SHOW_ROWS(cli, list, COLUMNS);
}

static int cmd_KEY_LIST(struct cli *cli)
{
	struct err_text text = {""};
	json_t *list = json_array();
	enum err e = keystore_list(cli->keys, add_key, list, &text);

	if (e) {
		json_decref(list);
		return cli_fail_code(cli, e, text.text);
	}
	return cli_emit(cli, list, show_keys);
}

const struct cli_command COMMAND_KEY_LIST = {
	.words = "key list",
	.group = CLI_GROUP_KEYS,
	.arguments = "",
	.doc = "List the keys in the key directory",
	.details = "Works offline.",
	.output = KEY_OUTPUT,
	.run = cmd_KEY_LIST,
};

static int cmd_KEY_PASSWD(struct cli *cli)
{
	struct passphrase *old = NULL, *fresh = NULL;
	const char *file = cli_option(cli, "new-passphrase-file");
	const char *name = cli->words[0];
	struct err_text text = {""};
	struct key_info info;
	enum err e = any_info(cli, &info, name, &text);

	if (!e && info.token[0])
		e = err_set(&text, ERR_KEY_IN_TOKEN,
			    "\"%s\" has no passphrase%s", name,
			    strcmp(name, CHAIN_KEY_NAME)
				    ? ""
				    : "; run this command on each encrypted "
				      "chain.retired key instead");
	if (!e && info.encrypted)
		e = input_passphrase(cli, &old, "Old passphrase: ", false,
				     &text);
	/* What opened the key is not what shall open it from now on. */
	if (old && !cli_option(cli, "passphrase-file"))
		unsetenv(PASSPHRASE_ENVIRONMENT);
	if (!e && !cli_flag(cli, "remove"))
		e = file ? passphrase_from_pipe(&fresh, file, &text)
			 : passphrase_obtain(&fresh, NULL,
					     "New passphrase: ", true, &text);
	if (fresh)
		e = input_check_new_passphrase(cli, &fresh, &text);
	/* The chain key is last, so that an interrupted run can be repeated. */
	if (!e && strcmp(name, CHAIN_KEY_NAME) == 0)
		e = key_rotate_passwd_retired(cli, old, fresh, &text);
	if (!e)
		e = keystore_passwd(cli->keys, name, old, fresh,
				    KEY_COST_MODERATE, &text);
	passphrase_free(&old);
	passphrase_free(&fresh);
	if (e)
		return cli_fail_code(cli, e, text.text);
	return key_emit(cli, name);
}

static const struct cli_option PASSWD_OPTIONS[] = {
	{"new-passphrase-file", "FILE", false,
	 "Read the new passphrase from this file"},
	{"remove", NULL, false,
	 "Remove the passphrase and store the key unencrypted"},
	OPTIONS_END};

const struct cli_command COMMAND_KEY_PASSWD = {
	.words = "key passwd",
	.group = CLI_GROUP_KEYS,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "NAME",
	.doc = "Change or remove a key's passphrase",
	.details = "For the key \"chain\", the change also applies to the "
		   "retired chain keys. Works offline.",
	.options = PASSWD_OPTIONS,
	.no_dry_run = true,
	.output = KEY_OUTPUT,
	.run = cmd_KEY_PASSWD,
};

static void show_log(struct cli *cli, const json_t *o)
{
	struct recovery_state s;

	printf("created a new sign log at %s\n\nstart the node; it will sign "
	       "once it has recovered its signing history from the other "
	       "validators\n",
	       json_get_text(o, "sign_log"));
	if (!recovery_file_load(&s, cli->data_dir, NULL) && s.saved.is_sole)
		puts("if neither its data nor a peer shows another validator, "
		     "it will sign alone once its configured peers have "
		     "connected");
}

static int cmd_KEY_RECALL(struct cli *cli)
{
	char path[FILE_PATH_BYTES], question[FILE_PATH_BYTES + 80];
	struct err_text text = {""};
	json_t *o;
	bool is_sole;
	enum err e = key_recall_check(cli, &text);

	if (e)
		return cli_fail_code(cli, e, text.text);
	snprintf(question, sizeof(question),
		 "Is every other machine that has used the key in %s "
		 "permanently stopped?",
		 cli->data_dir);
	if (!cli_confirm(cli, question))
		return cli_fail_code(
			cli, ERR_USAGE,
			"two machines that sign with one key can double-sign, "
			"which excludes the validator; if no other machine "
			"uses the key, confirm with --yes, which also lets a "
			"node sign alone if it finds no other validator");
	is_sole = cli_confirm(
		cli, "Is this node the only validator of its network today? A "
		     "wrong \"y\" can start a second history.");
	e = key_recall_begin_log(cli, path, is_sole, &text);
	if (e)
		return cli_fail_code(cli, e, text.text);
	o = json_object();
	json_put(o, "sign_log", json_cstring(path));
	return cli_emit(cli, o, show_log);
}

static const struct cli_option RECALL_OPTIONS[] = {
	{"replace", NULL, false,
	 "Also replace a valid sign log, in a rollback or for an old copy; it "
	 "is kept as keys/sign.log.abandoned, or as keys/sign.log.other-key "
	 "if it belongs to another key"},
	OPTIONS_END};

const struct cli_command COMMAND_KEY_RECALL = {
	.words = "key recover-sign-log",
	.alias = "key recall",
	.group = CLI_GROUP_KEYS,
	.arguments = "",
	.doc = "Replace a lost or damaged sign log",
	.details =
		"The sign log records the votes that a validator has signed, "
		"to prevent double signing. This command creates a new one; at "
		"its next start, the node recovers its signing history from "
		"the other validators before it signs. A damaged log is kept "
		"as keys/sign.log.damaged. The node must be stopped, and you "
		"must confirm that no other machine uses its key. A node that "
		"is the only validator in its data also needs your "
		"confirmation that no other validator exists; --yes gives "
		"both.",
	.options = RECALL_OPTIONS,
	.is_local = true,
	.output = PLAIN_OUTPUT,
	.run = cmd_KEY_RECALL,
};

static void show_seed(struct cli *cli, const json_t *o)
{
	(void)cli;
	puts(json_get_text(o, "seed"));
}

/* The 32 bytes that the key is made of. */
static enum err open_seed(struct cli *cli, const struct key_info *info,
			  const struct passphrase *passphrase,
			  uint8_t seed[SEED_BYTES], struct err_text *text)
{
	struct secret_key *key = NULL;
	struct evm_key *evm = NULL;
	enum err e;

	_Static_assert(SEED_BYTES == EVM_SECRET_BYTES,
		       "one buffer serves both");
	if (info->kind == KEY_SECP256K1) {
		e = keystore_open_evm(&evm, cli->keys, info->name, passphrase,
				      text);
		if (!e)
			evm_key_secret(evm, seed);
		evm_key_free(&evm);
		return e;
	}
	e = keystore_open(&key, cli->keys, info->name, passphrase, text);
	if (!e)
		secret_key_seed(key, seed);
	secret_key_free(&key);
	return e;
}

static int cmd_KEY_EXPORT(struct cli *cli)
{
	struct passphrase *passphrase = NULL;
	struct err_text text = {""};
	uint8_t seed[SEED_BYTES];
	struct key_info info;
	json_t *o;
	enum err e;

	if (!cli_confirm(cli, "Print the secret seed to stdout?"))
		return cli_fail_code(
			cli, ERR_USAGE,
			"this command prints a secret key; confirm with --yes");
	e = any_info(cli, &info, cli->words[0], &text);
	if (!e && info.encrypted)
		e = input_passphrase(cli, &passphrase, "Passphrase: ", false,
				     &text);
	if (!e)
		e = open_seed(cli, &info, passphrase, seed, &text);
	passphrase_free(&passphrase);
	if (e)
		return cli_fail_code(cli, e, text.text);
	o = key_value(&info);
	json_put(o, "seed", json_hex(seed, sizeof(seed)));
	secret_wipe(seed, sizeof(seed));
	return cli_emit(cli, o, show_seed);
}

const struct cli_command COMMAND_KEY_EXPORT = {
	.words = "key export",
	.group = CLI_GROUP_KEYS,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "NAME",
	.doc = "Print a key's secret seed",
	.details = "Asks for confirmation first, because anyone who has the "
		   "seed can sign with the key. Works offline.",
	.output = KEY_OUTPUT,
	.run = cmd_KEY_EXPORT,
};
