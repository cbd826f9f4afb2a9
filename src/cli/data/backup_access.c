#include "cli/data/backup_access.h"

#include "backup/secrets.h"
#include "cli/core/input.h"
#include "crypto/keystore.h"
#include "crypto/recovery_code.h"

#include <stdlib.h>
#include <string.h>

void backup_access_fini(struct backup_access *a)
{
	passphrase_free(&a->passphrase);
	backup_secrets_forget(&a->secrets);
}

enum err backup_check_key_options(const struct cli *cli, struct err_text *text)
{
	return cli_flag(cli, "with-keys") && cli_flag(cli, "without-keys")
		       ? err_set(text, ERR_USAGE,
				 "give either --with-keys or --without-keys")
		       : ERR_OK;
}

bool backup_passphrase_is_given(const struct cli *cli)
{
	const char *variable = getenv(PASSPHRASE_ENVIRONMENT);

	return cli_option(cli, "passphrase-file") || (variable && variable[0]);
}

enum err backup_stored_passphrase(struct passphrase **out,
				  const struct cli *cli, struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	const enum err e =
		file_path(path, cli->data_dir, BACKUP_PASSPHRASE_FILE);

	return e ? e : passphrase_from_file(out, path, text);
}

enum err backup_store_passphrase(const char *dir,
				 const struct passphrase *passphrase,
				 struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	size_t size;
	const char *bytes = passphrase_bytes(passphrase, &size);
	const enum err e = file_path(path, dir, BACKUP_PASSPHRASE_FILE);

	return e || file_is_there(dir, BACKUP_PASSPHRASE_FILE)
		       ? e
		       : file_create(path, bytes, size, 0600, text);
}

/* Either `cipher` or `file` is set. */
struct attempt {
	struct backup_access *access;
	struct cli *cli;
	struct backup_cipher *cipher;
	int fd;
	const struct backup_file *file;
};

typedef enum err try_passphrase(const struct attempt *t, struct err_text *text);

static enum err try_each_passphrase(const struct attempt *t,
				    try_passphrase *try, const char *prompt,
				    struct err_text *text)
{
	struct backup_access *a = t->access;
	enum err e = ERR_OK;

	if (!a->passphrase && !backup_passphrase_is_given(t->cli) &&
	    !backup_stored_passphrase(&a->passphrase, t->cli, NULL)) {
		e = try(t, text);
		if (e != ERR_KEY_PASSPHRASE)
			return e;
		passphrase_free(&a->passphrase);
	}
	e = a->passphrase ? ERR_OK
			  : input_passphrase(t->cli, &a->passphrase, prompt,
					     false, text);
	return e ? e : try(t, text);
}

/* --- The ledger --- */

/* A node key in a token is represented by its transport key. */
static bool try_key(struct backup_cipher *cipher, const char *dir,
		    const char *name, const struct passphrase *passphrase)
{
	struct secret_key *key = NULL;
	const enum err e =
		name ? keystore_open(&key, dir, name, passphrase, NULL)
		     : keystore_open_node(&key, dir, passphrase, NULL);
	const struct secret_key *usable = e ? NULL : secret_key_transport(key);
	const bool opens = usable && !secret_key_token(usable) &&
			   backup_cipher_open(cipher, usable);

	secret_key_free(&key);
	return opens;
}

static bool try_node_key(const struct attempt *t,
			 const struct passphrase *passphrase)
{
	char own[FILE_PATH_BYTES];

	return try_key(t->cipher, t->cli->keys, NULL, passphrase) ||
	       (!file_path(own, t->cli->data_dir, "keys") &&
		strcmp(own, t->cli->keys) != 0 &&
		try_key(t->cipher, own, NULL, passphrase));
}

struct search {
	const struct attempt *attempt;
	bool is_open;
};

static void try_listed(void *context, enum err outcome,
		       const struct key_info *info)
{
	struct search *s = context;

	if (!s->is_open && !outcome && !info->encrypted)
		s->is_open = try_key(s->attempt->cipher, s->attempt->cli->keys,
				     info->name, NULL);
}

static bool try_unencrypted_keys(const struct attempt *t)
{
	struct search s = {t, false};

	return try_node_key(t, NULL) ||
	       (!keystore_list(t->cli->keys, try_listed, &s, NULL) &&
		s.is_open);
}

static enum err try_on_ledger(const struct attempt *t, struct err_text *text)
{
	struct backup_access *a = t->access;
	const char *reader = cli_option(t->cli, "read-as");
	const enum err e =
		t->cipher->front.envelope.size == 0
			? ERR_KEY_PASSPHRASE
			: backup_secrets_open_front(&a->secrets, t->cipher,
						    t->fd, a->passphrase, text);

	if (e != ERR_KEY_PASSPHRASE)
		return e;

	struct secret_key *code = recovery_code_key(a->passphrase);
	const bool opens =
		code ? backup_cipher_open(t->cipher, code)
		     : try_node_key(t, a->passphrase) ||
				(reader && try_key(t->cipher, t->cli->keys,
						   reader, a->passphrase));

	a->is_code = code != NULL;
	secret_key_free(&code);
	if (opens)
		return ERR_OK;
	return err_set(text, e,
		       a->is_code ? "this recovery code is valid, but its key "
				    "was not a registrar's when the backup "
				    "was made"
				  : "this is neither the passphrase of the "
				    "backup nor a valid recovery code");
}

enum err backup_access_ledger(struct backup_access *a, struct cli *cli,
			      struct backup_cipher *cipher, int fd,
			      struct err_text *text)
{
	const struct attempt t = {a, cli, cipher, fd, NULL};
	const bool has_passphrase = cipher->front.envelope.size > 0;

	if (try_unencrypted_keys(&t))
		return ERR_OK;

	const enum err e = try_each_passphrase(
		&t, try_on_ledger,
		has_passphrase ? "Passphrase of the backup, or a registrar's "
				 "recovery code: "
			       : "A registrar's recovery code, or the "
				 "passphrase of your key: ",
		text);

	if (e != ERR_KEY_NO_PASSPHRASE)
		return e;
	return err_set(text, e,
		       "the backup is encrypted; give %sa registrar's recovery "
		       "code as the passphrase, or --keys DIR with the key of "
		       "its node, a validator or a registrar",
		       has_passphrase ? "its passphrase, " : "");
}

/* --- The secrets --- */

static enum err try_on_secrets(const struct attempt *t, struct err_text *text)
{
	struct backup_access *a = t->access;
	const enum err e = a->is_code
				   ? ERR_KEY_PASSPHRASE
				   : backup_secrets_open(&a->secrets, t->file,
							 a->passphrase, text);

	if (e != ERR_KEY_PASSPHRASE)
		return e;

	struct secret_key *code = recovery_code_key(a->passphrase);

	a->is_code = code != NULL;
	secret_key_free(&code);
	return a->is_code ? err_set(text, e,
				    "a recovery code opens only the ledger, "
				    "not the keys; `bcai-gov restore` "
				    "recovers that ledger")
			  : e;
}

enum err backup_access_secrets(struct backup_access *a, struct cli *cli,
			       const struct backup_file *f,
			       struct err_text *text)
{
	const struct attempt t = {a, cli, NULL, -1, f};

	if (!backup_file_has_keys(f))
		return err_set(text, ERR_CHECK_FAILED,
			       "the backup contains no keys");
	if (a->secrets.size > 0)
		return ERR_OK;
	return try_each_passphrase(&t, try_on_secrets,
				   "Passphrase of the backup: ", text);
}
