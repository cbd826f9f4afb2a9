#include "crypto/chain_keystore.h"

#include "crypto/key_file.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

void chain_keystore_retired_name(char out[KEY_NAME_BYTES],
				 const struct evm_address *address)
{
	char hex[EVM_ADDRESS_TEXT_BYTES];

	evm_address_format(hex, address);
	snprintf(out, KEY_NAME_BYTES, CHAIN_KEY_RETIRED "-%s", hex);
}

bool chain_keystore_is_retired(const char *name)
{
	return strncmp(name, CHAIN_KEY_RETIRED, strlen(CHAIN_KEY_RETIRED)) == 0;
}

struct visitor {
	void (*visit)(void *context, enum err outcome,
		      const struct key_info *info);
	void *context;
};

/* keystore_list reports ERR_KEY_KIND for an EVM key, and ERR_OK for the other
 * kind. */
static void visit_retired(void *context, enum err outcome,
			  const struct key_info *info)
{
	const struct visitor *v = context;

	if (!chain_keystore_is_retired(info->name))
		return;
	if (outcome == ERR_KEY_KIND)
		outcome = ERR_OK;
	else if (outcome == ERR_OK)
		outcome = ERR_KEY_KIND;
	v->visit(v->context, outcome, info);
}

enum err chain_keystore_list(const char *dir,
			     void (*visit)(void *context, enum err outcome,
					   const struct key_info *info),
			     void *context, struct err_text *text)
{
	struct visitor v = {visit, context};

	return keystore_list(dir, visit_retired, &v, text);
}

enum err chain_keystore_retire(const char *dir, struct bytes file,
			       struct err_text *text)
{
	char name[KEY_NAME_BYTES], path[FILE_PATH_BYTES];
	struct key_info info, stored;
	enum err e = keystore_inspect(&info, file);

	if (!e && info.kind != KEY_SECP256K1)
		e = ERR_KEY_KIND;
	if (e)
		return err_set(text, e, "the chain key to retire");
	chain_keystore_retired_name(name, &info.address);
	e = keystore_path(path, dir, name);
	if (!e)
		e = keystore_import(dir, name, file, NULL, KEY_COST_MODERATE,
				    text);
	if (e && e != ERR_KEY_EXISTS)
		return e;
	e = keystore_info_evm(&stored, dir, name, text);
	if (e)
		return e;
	if (!evm_address_equal(&stored.address, &info.address))
		return err_set(text, ERR_KEY_EXISTS,
			       "%.200s contains another key; rename it", path);
	/* An interrupted run may have created the file without syncing it. */
	return file_sync_folder(path, text);
}

enum err chain_keystore_open(struct evm_key **out, const char *dir,
			     const char *name,
			     const struct passphrase *passphrase,
			     struct err_text *text)
{
	struct key_info info;

	if (keystore_info_evm(&info, dir, name, NULL) || !info.token[0])
		return keystore_open_evm(out, dir, name, passphrase, text);
	*out = evm_key_in_token(&info);
	return ERR_OK;
}

/* Retire the current key. An existing retired file may be left from a run
 * before a change of passphrase, so verify that `passphrase` opens it. */
static enum err retire_current(const char *dir, const struct key_info *current,
			       const struct passphrase *passphrase,
			       struct err_text *text)
{
	char path[FILE_PATH_BYTES], name[KEY_NAME_BYTES];
	struct evm_key *key = NULL;
	uint8_t *data = NULL;
	size_t size = 0;
	enum err e = chain_keystore_open(&key, dir, CHAIN_KEY_NAME, passphrase,
					 text);

	evm_key_free(&key);
	if (!e)
		e = keystore_path(path, dir, CHAIN_KEY_NAME);
	if (!e)
		e = file_read_private(&data, &size, path, KEY_FILE_MAX, text);
	if (e)
		return e;
	e = chain_keystore_retire(dir, (struct bytes){data, size}, text);
	secret_wipe(data, size);
	free(data);
	chain_keystore_retired_name(name, &current->address);
	if (!e)
		e = chain_keystore_open(&key, dir, name, passphrase, text);
	evm_key_free(&key);
	return e;
}

/* The new key: `token`, or else a random key that is sealed at `cost`. */
struct successor {
	const struct key_info *token;
	enum key_cost cost;
};

static enum err check_successor(const char *dir, const struct key_info *current,
				const struct key_info *token,
				struct err_text *text)
{
	char name[KEY_NAME_BYTES];
	struct key_info retired;

	if (!token && current->token[0])
		return err_set(text, ERR_KEY_IN_TOKEN,
			       "create the new chain key in a token, and give "
			       "its URI with --pkcs11");
	if (!token)
		return ERR_OK;
	chain_keystore_retired_name(name, &token->address);
	if (evm_address_equal(&token->address, &current->address) ||
	    !keystore_info_evm(&retired, dir, name, NULL))
		return err_set(text, ERR_USAGE,
			       "the key in the token is or was the chain key; "
			       "create a new key in the token");
	return ERR_OK;
}

static enum err rotate_locked(struct chain_key_change *out, const char *dir,
			      const struct passphrase *passphrase,
			      struct successor next, struct err_text *text)
{
	struct key_info current;
	struct evm_key *fresh;
	enum err e = keystore_info_evm(&current, dir, CHAIN_KEY_NAME, text);

	if (!e)
		e = check_successor(dir, &current, next.token, text);
	if (!e)
		e = retire_current(dir, &current, passphrase, text);
	if (e)
		return e;
	out->retired = current.address;
	if (next.token) {
		out->current = next.token->address;
		return keystore_replace_token(dir, CHAIN_KEY_NAME, next.token,
					      text);
	}
	fresh = evm_key_new();
	out->current = *evm_key_address(fresh);
	e = keystore_replace_evm(dir, CHAIN_KEY_NAME, fresh,
				 current.encrypted ? passphrase : NULL,
				 next.cost, text);
	evm_key_free(&fresh);
	return e;
}

static enum err rotate(struct chain_key_change *out, const char *dir,
		       const struct passphrase *passphrase,
		       struct successor next, struct err_text *text)
{
	/* Without the lock, two runs could retire the same key, and the second
	 * would overwrite the first one's new key, which the node may use. */
	const int fd = file_lock_folder(dir);
	enum err e;

	if (fd < 0)
		return file_fail(text, errno, "lock", dir);
	e = rotate_locked(out, dir, passphrase, next, text);
	close(fd);
	return e;
}

enum err chain_keystore_rotate(struct chain_key_change *out, const char *dir,
			       const struct passphrase *passphrase,
			       enum key_cost cost, struct err_text *text)
{
	return rotate(out, dir, passphrase, (struct successor){.cost = cost},
		      text);
}

enum err chain_keystore_rotate_to(struct chain_key_change *out, const char *dir,
				  const struct passphrase *passphrase,
				  const struct key_info *token,
				  struct err_text *text)
{
	return rotate(out, dir, passphrase, (struct successor){.token = token},
		      text);
}
