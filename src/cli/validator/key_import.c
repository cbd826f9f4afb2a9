/* The `key import` command: restores a key from the output of `key export`, or
 * from a key file saved by the web app or on another machine. */
#include "cli/validator/key.h"

#include "base/json_bounds.h"
#include "base/text.h"
#include "cli/core/input.h"
#include "cli/core/options.h"
#include "cli/setup/setup.h"
#include "cli/validator/key_rotate.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define FILE_MAX 65536u

/* The JSON output of `key export` includes the public key or address, which
 * reveals a mistyped seed. */
static bool is_as_exported(const json_t *exported, const struct secret_key *key,
			   const struct evm_key *evm)
{
	const json_t *public_key = json_object_get(exported, "public_key");
	const char *address = json_get_text(exported, "address");
	struct evm_address wanted_address;
	struct public_key wanted;

	if (public_key)
		return key && json_get_key(public_key, &wanted) &&
		       public_key_equal(&wanted, secret_key_public(key));
	return !address[0] ||
	       (evm_address_parse(&wanted_address, address) &&
		evm_address_equal(&wanted_address, evm_key_address(evm)));
}

static enum err store_seed(struct cli *cli, const uint8_t *seed,
			   const json_t *exported, const char *origin,
			   struct err_text *text)
{
	bool is_evm =
		cli_flag(cli, "evm") || json_object_get(exported, "address");
	struct evm_key *evm = is_evm ? evm_key_from_secret(seed) : NULL;
	struct secret_key *key = is_evm ? NULL : secret_key_from_seed(seed);
	struct passphrase *passphrase = NULL;
	enum err e;

	if (is_evm && !evm)
		e = err_set(text, ERR_MALFORMED,
			    "%s does not contain a valid EVM key", origin);
	else if (!is_as_exported(exported, key, evm))
		e = err_set(text, ERR_CHECK_FAILED,
			    "the seed in %s does not match the public key or "
			    "address in the same file",
			    origin);
	else
		e = setup_passphrase(cli, &passphrase,
				     "Passphrase for the key: ", text);
	if (!e && is_evm)
		e = keystore_create_evm(cli->keys, cli->words[0], evm,
					passphrase, KEY_COST_MODERATE, text);
	else if (!e)
		e = keystore_create(cli->keys, cli->words[0], key, passphrase,
				    KEY_COST_MODERATE, text);
	passphrase_free(&passphrase);
	secret_key_free(&key);
	evm_key_free(&evm);
	return e;
}

static enum err import_seed(struct cli *cli, struct bytes raw,
			    const char *origin, struct err_text *text)
{
	struct bytes seed = {NULL, 0};
	json_t *exported;
	char *plain;
	enum err e = text_decode(&plain, raw, origin, NULL, text);

	if (e)
		return e;
	e = json_bounds_check(cli_bytes(plain), JSON_BOUNDS_VALUES, origin,
			      text);
	exported = e ? NULL : json_loads(plain, 0, NULL);
	if (!e)
		e = input_hex(&seed,
			      json_is_object(exported)
				      ? json_get_text(exported, "seed")
				      : plain,
			      origin, text);
	if (!e && seed.size != SEED_BYTES)
		e = err_set(text, ERR_MALFORMED,
			    "%s has %zu hex digits, but a seed has %u", origin,
			    2 * seed.size, 2u * SEED_BYTES);
	if (!e)
		e = store_seed(cli, seed.data, exported, origin, text);
	if (!e && !cli_flag(cli, "evm") && strncmp(plain, "0x", 2) == 0)
		cli_note(cli, "imported as an Ed25519 key; for the secret of "
			      "an Ethereum wallet, import it under another "
			      "name with --evm");
	if (seed.data)
		secret_wipe((void *)(uintptr_t)seed.data, seed.size);
	free((void *)(uintptr_t)seed.data);
	secret_wipe(plain, strlen(plain));
	free(plain);
	json_decref(exported);
	return e;
}

/* An encrypted key file keeps its passphrase; an unencrypted file may get
 * one. */
static enum err import_file(struct cli *cli, struct bytes raw,
			    const char *origin, struct err_text *text)
{
	struct passphrase *passphrase = NULL;
	struct key_info info;
	enum err e = keystore_inspect(&info, raw);

	if (!e && cli_flag(cli, "evm") && info.kind != KEY_SECP256K1)
		e = ERR_KEY_KIND;
	if (e)
		return err_set(text, e, "%s", origin);
	if (!info.encrypted && !info.token[0])
		e = setup_passphrase(cli, &passphrase,
				     "Passphrase for the key: ", text);
	if (!e)
		e = keystore_import(cli->keys, cli->words[0], raw, passphrase,
				    KEY_COST_MODERATE, text);
	passphrase_free(&passphrase);
	return e;
}

/* A key named "node" gets no sign log here, because it may have signed before.
 * The daemon then requires `key recover-sign-log`. */
static int cmd_KEY_IMPORT(struct cli *cli)
{
	const char *path = cli->word_count > 1 ? cli->words[1] : "-";
	struct err_text text = {""};
	struct bytes raw;
	uint8_t *data;
	enum err e = key_prepare_folder(cli, &text);

	if (strspn(path, "0123456789abcdefABCDEFx") >= 2 * SEED_BYTES &&
	    access(path, F_OK) != 0)
		e = err_set(&text, ERR_USAGE,
			    "give the seed in a file or on stdin, because "
			    "other users can read the command line");
	if (strcmp(path, "-") == 0 && isatty(STDIN_FILENO))
		cli_note(cli, "type the seed, then press Enter and Ctrl-D");
	if (!e)
		e = input_read(path, &data, &raw.size, FILE_MAX, &text);
	if (e)
		return cli_fail_code(cli, e, text.text);
	raw.data = data;
	e = keystore_is_file(raw)
		    ? import_file(cli, raw, text_origin(path), &text)
		    : import_seed(cli, raw, text_origin(path), &text);
	secret_wipe(data, raw.size);
	free(data);
	if (e)
		return cli_fail_code(cli, e, text.text);
	key_rotate_warn_if_lost(cli, cli->words[0]);
	return key_emit(cli, cli->words[0]);
}

const struct cli_command COMMAND_KEY_IMPORT = {
	.words = "key import",
	.group = CLI_GROUP_KEYS,
	.arguments_min = 1,
	.arguments_max = 2,
	.arguments = "NAME [FILE]",
	.doc = "Import a key from a seed or a key file",
	.details = "Reads FILE, or stdin if FILE is omitted. An encrypted key "
		   "file keeps its passphrase. Works offline.",
	.options = CLI_KEY_OPTIONS,
	.output = KEY_OUTPUT,
	.run = cmd_KEY_IMPORT,
};
