#include "cli/validator/key_token_node.h"

#include "base/clock.h"
#include "cli/core/input.h"
#include "cli/setup/setup.h"
#include "cli/validator/key.h"
#include "crypto/token.h"
#include "storage/datadir.h"

#include <stdio.h>

struct attachment {
	struct cli *cli;
	const char *uri;
	bool replaces;
	bool is_import_refused;
	struct key_info old, key;
	struct passphrase *pin;
	struct data_lock *lock;
	struct err_text text;
};

static enum err check_place(struct attachment *a)
{
	const struct cli *cli = a->cli;
	char dir[FILE_PATH_BYTES];
	enum err e = keystore_info(&a->old, cli->keys, "node", &a->text);

	if (e == ERR_KEY_UNKNOWN && file_is_there(cli->keys, "node.key.moved"))
		return err_set(&a->text, ERR_USAGE,
			       "the validator in this data directory was "
			       "exported; attach the key on its new machine");
	if (e == ERR_KEY_UNKNOWN && !cli_flag(cli, "move"))
		return key_prepare_folder(cli, &a->text);
	if (e)
		return e;
	a->replaces = true;
	if (cli_flag(cli, "unused"))
		return err_set(&a->text, ERR_USAGE,
			       "there is a node key already, which keeps its "
			       "sign log; omit --unused");
	/* The records that a running node signs would revoke the certificate.
	 */
	e = file_path(dir, cli->keys, "..");
	return !e && file_is_there(dir, "LOCK")
		       ? data_lock_take(&a->lock, dir, &a->text)
		       : e;
}

static enum err move_into_token(struct attachment *a)
{
	struct passphrase *passphrase = NULL;
	struct secret_key *key = NULL;
	enum err e = ERR_OK;

	if (a->old.encrypted)
		e = input_passphrase(a->cli, &passphrase,
				     "Passphrase for node: ", false, &a->text);
	if (!e)
		e = keystore_open(&key, a->cli->keys, "node", passphrase,
				  &a->text);
	if (!e)
		e = token_import(a->uri, key, a->pin, &a->is_import_refused,
				 &a->text);
	secret_key_free(&key);
	passphrase_free(&passphrase);
	/* An interrupted run may have stored it; identify() compares the keys.
	 */
	return e == ERR_KEY_EXISTS ? ERR_OK : e;
}

static enum err identify(struct attachment *a)
{
	const enum err e = token_identify(
		&a->key, a->uri, a->replaces ? &a->old.public_key : NULL,
		a->pin, &a->text);

	if (e)
		return e;
	if (a->key.kind != KEY_ED25519)
		return err_set(&a->text, ERR_KEY_KIND,
			       "a node key must be Ed25519, but the key in the "
			       "token is secp256k1");
	if (a->replaces &&
	    !public_key_equal(&a->key.public_key, &a->old.public_key))
		return err_set(
			&a->text, ERR_KEY_EXISTS,
			"the key in the token is not this node's key; to keep "
			"the node ID, use --move with an unused object label");
	return ERR_OK;
}

static enum err write_file(struct attachment *a)
{
	const uint64_t old_ms = transport_cert_time_ms(&a->old.cert);
	const uint64_t now_ms = clock_wall_ms();
	struct secret_key *node = secret_key_in_token(&a->key, a->pin);
	struct secret_key *transport = secret_key_new();
	enum err e = transport_cert_issue(&a->key.cert, node,
					  secret_key_public(transport), now_ms,
					  &a->text);

	if (!e)
		e = keystore_attach_node(a->cli->keys, &a->key, transport,
					 a->replaces, &a->text);
	if (!e && old_ms >= now_ms)
		cli_note(a->cli,
			 "warning: the previous transport certificate is dated "
			 "later than this clock, so peers may prefer it; check "
			 "the clock and repeat this command");
	if (!e && cli_flag(a->cli, "unused"))
		e = setup_first_sign_log(a->cli->keys, &a->key.public_key,
					 &a->text);
	secret_key_free(&transport);
	secret_key_free(&node);
	return e;
}

static void advise(const struct attachment *a)
{
	if (a->replaces && !a->old.token[0])
		cli_note(a->cli,
			 "node.key no longer contains the node key's secret, "
			 "but earlier backups, exports and disk images do");
	if (!file_is_there(a->cli->keys, "sign.log"))
		cli_note(a->cli,
			 "no sign log was created, because this key "
			 "may have signed before; a validator needs "
			 "its sign log, or `bcai-gov key recover-sign-log`");
	cli_note(a->cli,
		 "the node needs token_pin_file; use the peer key instead of "
		 "the node ID in the settings of other nodes; releases "
		 "without this feature cannot connect to this node");
}

static int fail_import(const struct attachment *a)
{
	char message[2 * ERR_TEXT_BYTES];

	snprintf(message, sizeof(message),
		 "the token did not accept the node key, and node.key is "
		 "unchanged: %s",
		 a->text.text);
	return cli_fail_with(a->cli, ERR_TOKEN, message,
			     "if the token supports Ed25519, import the seed "
			     "from `bcai-gov key export node` with the token's "
			     "own tool, and omit --move; see "
			     "doc/operations/hardware-keys.md");
}

int key_token_attach_node(struct cli *cli, const char *uri)
{
	struct attachment a = {.cli = cli, .uri = uri};
	enum err e = token_check_uri(uri, &a.text);

	if (!e)
		e = check_place(&a);
	if (!e)
		e = input_pin(&a.pin, "node", &a.text);
	if (!e && cli_flag(cli, "move"))
		e = move_into_token(&a);
	if (!e)
		e = identify(&a);
	if (!e)
		e = write_file(&a);
	passphrase_free(&a.pin);
	data_lock_release(&a.lock);
	if (a.is_import_refused)
		return fail_import(&a);
	if (e)
		return cli_fail_code(cli, e, a.text.text);
	advise(&a);
	return key_emit(cli, "node");
}
