/* The commands `key attach` and `key check`. */
#include "cli/validator/key_token.h"

#include "base/clock.h"
#include "cli/core/input.h"
#include "cli/core/options.h"
#include "cli/validator/key.h"
#include "cli/validator/key_rotate.h"
#include "cli/validator/key_token_node.h"
#include "crypto/chain_keystore.h"
#include "crypto/token.h"
#include "monitor/rules.h"

#include <stdio.h>
#include <string.h>

enum err key_token_identify(struct key_info *out, const char *name,
			    const char *uri, struct err_text *text)
{
	const bool is_chain = strcmp(name, CHAIN_KEY_NAME) == 0 ||
			      chain_keystore_is_retired(name);
	struct passphrase *pin = NULL;
	enum err e = token_check_uri(uri, text);

	if (strcmp(name, "payer") == 0)
		return err_set(
			text, ERR_KEY_IN_TOKEN,
			"the key \"payer\" must be an EVM key in a file; "
			"create it with `bcai-gov key new payer --evm`");
	if (!e)
		e = input_pin(&pin, name, text);
	if (!e)
		e = token_identify(out, uri, NULL, pin, text);
	passphrase_free(&pin);
	if (e)
		return e;
	if (is_chain && out->kind != KEY_SECP256K1)
		return err_set(text, ERR_KEY_KIND,
			       "a chain key must be secp256k1, but the key in "
			       "the token is Ed25519");
	if (!is_chain && out->kind == KEY_SECP256K1)
		return err_set(text, ERR_KEY_IN_TOKEN,
			       "a secp256k1 key in a token can only be the key "
			       "\"chain\"");
	return ERR_OK;
}

static int cmd_KEY_ATTACH(struct cli *cli)
{
	const char *name = cli->words[0];
	struct err_text text = {""};
	struct key_info key;
	enum err e;

	if (strcmp(name, "node") == 0)
		return key_token_attach_node(cli, cli->words[1]);
	if (cli_flag(cli, "move") || cli_flag(cli, "unused"))
		return cli_fail_code(
			cli, ERR_USAGE,
			"--move and --unused apply only to the key \"node\"");
	e = key_token_identify(&key, name, cli->words[1], &text);
	if (!e)
		e = key_prepare_folder(cli, &text);
	if (!e)
		e = keystore_create_token(cli->keys, name, &key, &text);
	if (e == ERR_KEY_EXISTS && strcmp(name, CHAIN_KEY_NAME) == 0)
		return cli_fail_with(cli, e, "the key \"chain\" already exists",
				     "replace it with `bcai-gov key rotate "
				     "chain --pkcs11 URI`");
	if (e)
		return cli_fail_code(cli, e, text.text);
	key_rotate_warn_if_lost(cli, name);
	return key_emit(cli, name);
}

static const struct cli_option ATTACH_OPTIONS[] = {
	{"move", NULL, false,
	 "Store the existing node key in the token first; the token will not "
	 "return it"},
	{"unused", NULL, false,
	 "Create an empty sign log, for a node key that has never signed a "
	 "vote"},
	OPTIONS_END};

const struct cli_command COMMAND_KEY_ATTACH = {
	.words = "key attach",
	.group = CLI_GROUP_KEYS,
	.arguments_min = 2,
	.arguments_max = 2,
	.arguments = "NAME URI",
	.doc = "Use a key that is in a PKCS#11 token",
	.details = "Verifies a test signature, and writes a key file that "
		   "refers to the token. URI has the form "
		   "pkcs11:token=LABEL;object=LABEL?module-name=NAME. Account "
		   "keys, owner keys and the keys \"chain\" and \"node\" can "
		   "be in a token. For \"node\", the command creates a new "
		   "transport key, and replaces an existing file of the same "
		   "key; stop the node first. Works offline.",
	.no_dry_run = true,
	.options = ATTACH_OPTIONS,
	.output = KEY_OUTPUT,
	.run = cmd_KEY_ATTACH,
};

static void show_check(struct cli *cli, const json_t *o)
{
	(void)cli;
	printf("%s: the token returned a valid signature in %s ms\n",
	       json_get_text(o, "name"), json_get_text(o, "signing_ms"));
}

/* Time a signature. For the node key the login is excluded, because votes do
 * not wait for it. */
static enum err time_signature(uint64_t *out_ms, const struct key_info *key,
			       const struct passphrase *pin,
			       struct err_text *text)
{
	static const uint8_t PROBE[] = "bcai-gov/token-probe/1";
	const struct bytes message = {PROBE, sizeof(PROBE) - 1};
	uint64_t start_ms = clock_mono_ms();
	struct signature signature;
	enum err e = token_check(key, pin, text);

	if (!e && transport_cert_is_set(&key->cert)) {
		start_ms = clock_mono_ms();
		e = token_sign_often(&signature, key, pin, message, text);
	}
	*out_ms = clock_mono_ms() - start_ms;
	return e;
}

static int cmd_KEY_CHECK(struct cli *cli)
{
	struct passphrase *pin = NULL;
	struct err_text text = {""};
	struct key_info key;
	uint64_t took_ms = 0;
	json_t *o;
	enum err e = keystore_info(&key, cli->keys, cli->words[0], &text);

	if (!e || e == ERR_KEY_KIND)
		e = key.token[0] ? input_pin(&pin, key.name, &text)
				 : err_set(&text, ERR_USAGE,
					   "the key \"%s\" is not in a token",
					   key.name);
	if (!e)
		e = time_signature(&took_ms, &key, pin, &text);
	passphrase_free(&pin);
	if (e)
		return cli_fail_code(cli, e, text.text);
	if (key.kind == KEY_SECP256K1 || transport_cert_is_set(&key.cert))
		cli_note(cli,
			 "the node's token_pin_file was not used; \"bcai-gov "
			 "health\" shows whether the node can sign");
	if (transport_cert_is_set(&key.cert) &&
	    (double)took_ms / 1000 >
		    rule_get(RULE_HARDWARE_KEY_SLOW)->when.threshold)
		cli_note(cli, "this signing time slows finality; use a faster "
			      "token, or see doc/operations/hardware-keys.md");
	o = json_object();
	json_put(o, "name", json_cstring(key.name));
	json_put(o, "pkcs11_uri", json_cstring(key.token));
	json_put(o, "signing_ms", json_u64(took_ms));
	return cli_emit(cli, o, show_check);
}

static const struct cli_field KEY_CHECK_OUTPUT[] = {
	OUT_GROUP("", KEY_OUTPUT),
	OUT("signing_ms", DURATION),
	OUT_END,
};

const struct cli_command COMMAND_KEY_CHECK = {
	.words = "key check",
	.group = CLI_GROUP_KEYS,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "NAME",
	.doc = "Verify that a key's PKCS#11 token can sign",
	.details = "Logs in to the token, verifies a test signature and prints "
		   "the time that it took. For the node key, that time "
		   "excludes the login. Works offline.",
	.output = KEY_CHECK_OUTPUT,
	.run = cmd_KEY_CHECK,
};

struct note {
	const struct cli *cli;
	const char *consequence;
};

static void note_one(void *context, enum err outcome,
		     const struct key_info *info)
{
	const struct note *n = context;

	(void)outcome;
	if (info->token[0])
		cli_note(n->cli, "the key \"%s\" is in a PKCS#11 token; %s",
			 info->name, n->consequence);
}

void key_token_note(const struct cli *cli, const char *consequence)
{
	struct note n = {cli, consequence};
	char keys[FILE_PATH_BYTES];

	if (file_path(keys, cli->data_dir, "keys") ||
	    keystore_list(keys, note_one, &n, NULL))
		return; /* The commands report an unreadable directory. */
}
