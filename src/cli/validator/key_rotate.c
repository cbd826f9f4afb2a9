/* The `key rotate` command, and the handling of the keys that it retires. */
#include "cli/validator/key_rotate.h"

#include "base/clock.h"
#include "cli/core/input.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/validator/key_token.h"
#include "crypto/chain_keystore.h"
#include "storage/signlog.h"

#include <glob.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define LOAD_WAIT_MS 15000u
#define LOAD_POLL_US 200000u

static bool is_same_directory(const char *a, const char *b)
{
	struct stat x, y;

	return stat(a, &x) == 0 && stat(b, &y) == 0 && x.st_dev == y.st_dev &&
	       x.st_ino == y.st_ino;
}

/* Whether `keys` is the key directory of the selected node. */
static bool belongs_to_node(const struct cli *cli, const char *keys)
{
	char own[FILE_PATH_BYTES];

	return !file_path(own, cli->data_dir, "keys") &&
	       is_same_directory(own, keys);
}

/* --- key rotate --- */

/* The node reads the chain key from its data directory, so the environment's
 * personal key directory does not apply. */
static enum err choose_directory(const struct cli *cli,
				 char keys[FILE_PATH_BYTES],
				 struct err_text *text)
{
	if (cli_option(cli, "keys")) {
		memcpy(keys, cli->keys, FILE_PATH_BYTES);
		return ERR_OK;
	}
	if (cli_names_socket_alone(cli))
		return err_set(text, ERR_USAGE,
			       "specify the node's data directory with "
			       "--data-dir, because the command changes its "
			       "key files");
	return file_path(keys, cli->data_dir, "keys");
}

/* Refuse cases in which the validator would never use the new key. */
static enum err check_directory(const char *keys, struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	struct stat st;

	if (!file_path(path, keys, "sign.log") && signlog_has_moved(path))
		return err_set(text, ERR_KEY_MOVED,
			       "it was exported with validator export; rotate "
			       "the key on the new machine");
	if (!keystore_path(path, keys, CHAIN_KEY_NAME) &&
	    stat(path, &st) == 0 && st.st_uid != geteuid() && geteuid() != 0)
		return err_set(text, ERR_USAGE,
			       "%.120s belongs to user %u; run the command as "
			       "that user, so that the node can read the new "
			       "key",
			       path, (unsigned)st.st_uid);
	return ERR_OK;
}

static enum err rotate(struct cli *cli, struct chain_key_change *change,
		       const char *keys, struct err_text *text)
{
	const char *uri = cli_option(cli, "pkcs11");
	struct passphrase *passphrase = NULL;
	struct key_info info, token;
	enum err e = check_directory(keys, text);

	if (!e)
		e = keystore_info_evm(&info, keys, CHAIN_KEY_NAME, text);
	if (!e && info.encrypted)
		e = input_passphrase(cli, &passphrase,
				     "Passphrase for chain: ", false, text);
	if (!e && uri && info.token[0])
		cli_note(cli,
			 "the node uses one PIN for the old and the new key; "
			 "if their tokens differ, give them the same PIN");
	if (!e && uri)
		e = key_token_identify(&token, CHAIN_KEY_NAME, uri, text);
	if (!e)
		e = uri ? chain_keystore_rotate_to(change, keys, passphrase,
						   &token, text)
			: chain_keystore_rotate(change, keys, passphrase,
						KEY_COST_MODERATE, text);
	passphrase_free(&passphrase);
	return e;
}

/* The address with which the node signs; false if it reports none. */
static bool read_signer(struct evm_address *out, const json_t *chains)
{
	const json_t *row;
	size_t i;

	json_array_foreach (chains, i, row)
		if (evm_address_parse(out, json_get_text(row, "signer")))
			return true;
	return false;
}

/* Wait for the node to load the key. Returns the field `node` of the result. */
static const char *wait_for_node(struct cli *cli,
				 const struct evm_address *address)
{
	const uint64_t end_ms =
		clock_mono_ms() +
		(cli->timeout_given ? cli->timeout_ms : LOAD_WAIT_MS);

	for (;;) {
		struct admin_error error;
		struct evm_address signer;
		json_t *chains;
		bool signs;

		if (cli_ask(cli, "chain.status", NULL, &chains, &error))
			return "unreachable";
		signs = read_signer(&signer, chains);
		json_decref(chains);
		if (signs && evm_address_equal(&signer, address))
			return "loaded";
		if (!signs || clock_mono_ms() >= end_ms)
			return "not-loaded";
		usleep(LOAD_POLL_US);
	}
}

static const char *next_step(const char *node, bool in_token)
{
	if (strcmp(node, "loaded") == 0 && in_token)
		return "The running node has loaded the key file; \"bcai-gov "
		       "health\" shows whether it can use the token.";
	if (strcmp(node, "loaded") == 0)
		return "The running node has loaded the new key; no restart is "
		       "needed.";
	if (strcmp(node, "not-loaded") == 0)
		return "The running node has not loaded the new key. Restart "
		       "it; \"bcai-gov health\" may show the cause.";
	if (strcmp(node, "unreachable") == 0)
		return "No node responds. Start the node; it loads the new key "
		       "at its start.";
	return "The node that uses this key directory loads the new key "
	       "automatically.";
}

static void show_rotation(struct cli *cli, const json_t *o)
{
	printf("new key  %s\nretired  %s, kept as %s.key\n\n%s\n"
	       "The node links the new address, and signs with the retired key "
	       "until the gateways\nhave rotated. \"bcai-gov health\" reports "
	       "when the retired key may be deleted.\n"
	       "Back up the keys again: earlier backups lack the new key.\n",
	       json_get_text(o, "address"), json_get_text(o, "retired_address"),
	       json_get_text(o, "retired_name"),
	       next_step(json_get_text(o, "node"),
			 cli_option(cli, "pkcs11") != NULL));
}

static json_t *address_value(const struct evm_address *address)
{
	char hex[EVM_ADDRESS_TEXT_BYTES];

	evm_address_format(hex, address);
	return json_string(hex);
}

static int cmd_KEY_ROTATE(struct cli *cli)
{
	char keys[FILE_PATH_BYTES], retired[KEY_NAME_BYTES];
	struct chain_key_change change;
	struct err_text text = {""};
	json_t *o;
	enum err e;

	if (strcmp(cli->words[0], CHAIN_KEY_NAME) != 0)
		return cli_fail_code(
			cli, ERR_USAGE,
			"only the key \"chain\" can be rotated; replace a node "
			"key with validator replace-key");
	e = choose_directory(cli, keys, &text);
	if (!e)
		e = rotate(cli, &change, keys, &text);
	if (e)
		return cli_fail_code(cli, e, text.text);
	chain_keystore_retired_name(retired, &change.retired);
	o = json_object();
	json_put(o, "name", json_string(CHAIN_KEY_NAME));
	json_put(o, "address", address_value(&change.current));
	json_put(o, "retired_name", json_string(retired));
	json_put(o, "retired_address", address_value(&change.retired));
	json_put(o, "node",
		 json_string(belongs_to_node(cli, keys)
				     ? wait_for_node(cli, &change.current)
				     : "unknown"));
	return cli_emit(cli, o, show_rotation);
}

static const struct cli_option ROTATE_OPTIONS[] = {
	{"pkcs11", "URI", false,
	 "Use this key in a PKCS#11 token as the new key; required if the "
	 "current key is in a token"},
	OPTIONS_END};

static const struct cli_field KEY_ROTATE_OUTPUT[] = {
	OUT_GROUP("", KEY_OUTPUT),
	OUT("retired_name", TEXT),
	OUT("retired_address", ADDRESS),
	OUT_END,
};

const struct cli_command COMMAND_KEY_ROTATE = {
	.words = "key rotate",
	.group = CLI_GROUP_KEYS,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "chain",
	.doc = "Replace this validator's chain key, keeping the old key",
	.details =
		"Creates a new key \"chain\" in the node's data directory, "
		"with the same passphrase, and keeps the old key as "
		"chain.retired-ADDRESS. The node signs with the old key until "
		"every gateway has rotated, so all validators can run the "
		"command at the same time. The node may be running or stopped. "
		"A running node loads the new key automatically, unless its "
		"passphrase was typed at a terminal; then restart it. Each "
		"further run creates another key and keeps all earlier keys. "
		"A validator's address normally "
		"changes at most twice in 30 days; the old key remains a "
		"signer until it does.",
	.options = ROTATE_OPTIONS,
	.no_dry_run = true,
	.is_local = true,
	.output = KEY_ROTATE_OUTPUT,
	.run = cmd_KEY_ROTATE,
};

/* --- Retired keys in other commands --- */

struct passwd {
	const char *keys;
	const struct passphrase *old_passphrase, *new_passphrase;
	enum err error;
	struct err_text *text;
};

static void passwd_one(void *context, enum err outcome,
		       const struct key_info *info)
{
	struct passwd *p = context;
	struct evm_key *key = NULL;

	if (p->error || outcome || info->token[0])
		return;
	p->error =
		keystore_passwd(p->keys, info->name, p->old_passphrase,
				p->new_passphrase, KEY_COST_MODERATE, p->text);
	if ((p->error == ERR_KEY_PASSPHRASE ||
	     p->error == ERR_KEY_NO_PASSPHRASE) &&
	    !keystore_open_evm(&key, p->keys, info->name, p->new_passphrase,
			       NULL))
		p->error = ERR_OK;
	evm_key_free(&key);
}

enum err key_rotate_passwd_retired(const struct cli *cli,
				   const struct passphrase *old_passphrase,
				   const struct passphrase *new_passphrase,
				   struct err_text *text)
{
	struct passwd p = {cli->keys, old_passphrase, new_passphrase, ERR_OK,
			   text};
	enum err e = chain_keystore_list(cli->keys, passwd_one, &p, text);

	return e ? e : p.error;
}

struct census {
	unsigned count;
	enum err error; /* of the first unusable file, which is `name` */
	char name[KEY_NAME_BYTES];
};

static void count_one(void *context, enum err outcome,
		      const struct key_info *info)
{
	struct census *c = context;

	c->count++;
	if (outcome && !c->error) {
		c->error = outcome;
		memcpy(c->name, info->name, sizeof(c->name));
	}
}

void key_rotate_check_files(const struct cli *cli, json_t *findings)
{
	char keys[FILE_PATH_BYTES];
	struct census c = {0};

	if (file_path(keys, cli->data_dir, "keys") ||
	    chain_keystore_list(keys, count_one, &c, NULL) || c.count == 0)
		return;
	if (c.error)
		add_finding(findings, "retired keys", false,
			    "keys/%s.key: %s; a gateway may still need this "
			    "key; %s",
			    c.name, error_info(c.error)->sentence,
			    error_info(c.error)->hint);
	else
		add_finding(findings, "retired keys", true,
			    "%u in keys/; keep them until the running node "
			    "reports that no gateway needs them",
			    c.count);
}

static bool has_used_a_chain(const struct cli *cli)
{
	char pattern[FILE_PATH_BYTES];
	glob_t found;
	bool used;

	if (file_path(pattern, cli->data_dir, "chain-*"))
		return false;
	used = glob(pattern, GLOB_NOSORT, NULL, &found) == 0;
	globfree(&found);
	return used;
}

void key_rotate_warn_if_lost(const struct cli *cli, const char *name)
{
	if (strcmp(name, CHAIN_KEY_NAME) == 0 &&
	    belongs_to_node(cli, cli->keys) && has_used_a_chain(cli))
		cli_note(cli,
			 "warning: this node has used an EVM chain before. If "
			 "it had another chain key, the gateways need that key "
			 "to sign the change: restore it with \"key import "
			 "chain.retired FILE\". \"key rotate chain\" replaces "
			 "a key safely.");
}

void key_rotate_note_outgoing(struct cli *cli, const char *who)
{
	struct admin_error error;
	const json_t *row;
	bool open = false;
	json_t *chains;
	size_t i;

	if (cli_ask(cli, "chain.status", NULL, &chains, &error))
		return;
	json_array_foreach (chains, i, row)
		open = open || json_get_flag(row, "open");
	json_decref(chains);
	if (open)
		cli_note(cli,
			 "the outgoing validators must sign the gateways' "
			 "rotation: if possible, keep %s running with its "
			 "chain key and its retired chain keys until \"chain "
			 "status\" shows no pending rotation",
			 who);
}
