#include "cli/setup/data_dir.h"

#include "admin/json/genesis_json.h"
#include "backup/unpack.h"
#include "base/arena.h"
#include "base/hex.h"
#include "base/text.h"
#include "cli/server/site.h"
#include "cli/setup/bootstrap_list.h"
#include "cli/setup/rules_text.h"
#include "cli/setup/setup.h"
#include "cli/signing/declaration.h"
#include "config/config.h"
#include "config/config_file.h"
#include "crypto/keystore.h"
#include "crypto/recovery_code.h"
#include "storage/signlog.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

/* With --successor-of, the given passphrase may be a registrar's recovery code.
 * The node would need it at each start, so the server would store that key. */
static enum err node_passphrase(struct cli *cli, struct passphrase **out,
				struct err_text *text)
{
	static const char PROMPT[] = "Passphrase for the node's key: ";
	const enum err e = setup_passphrase(cli, out, PROMPT, text);

	if (e || !*out || !cli_takes(cli, "successor-of") ||
	    !cli_option(cli, "successor-of"))
		return e;

	struct secret_key *code = recovery_code_key(*out);

	if (!code)
		return ERR_OK;
	secret_key_free(&code);
	passphrase_free(out);
	if (cli_flag(cli, "encrypt"))
		return passphrase_from_terminal(out, PROMPT, true, text);
	cli_note(cli, "the new node key is not encrypted, because the "
		      "passphrase is a recovery code");
	return ERR_OK;
}

enum err data_dir_key(struct cli *cli, struct public_key *out, bool *made,
		      struct err_text *text)
{
	struct passphrase *passphrase = NULL;
	char dir[FILE_PATH_BYTES];
	struct secret_key *key;
	struct key_info info;
	enum err e = file_path(dir, cli->data_dir, "keys");

	if (e)
		return e;
	e = keystore_info(&info, dir, "node", text);
	*out = info.public_key;
	if (e != ERR_KEY_UNKNOWN)
		return e;
	e = node_passphrase(cli, &passphrase, text);
	if (!e) {
		key = secret_key_new();
		*out = *secret_key_public(key);
		e = setup_node_key(dir, key, passphrase, text);
		*made = !e;
		secret_key_free(&key);
	}
	passphrase_free(&passphrase);
	return e;
}

/* No reason to fail: the directory is good for a node that follows, and a start
 * tries again. */
static void bind_sign_log(struct cli *cli, const struct genesis *genesis,
			  const struct public_key *key)
{
	struct signlog_identity identity = {.key = *key};
	struct err_text text = {""};
	char path[FILE_PATH_BYTES];
	enum err e = file_path(path, cli->data_dir, "keys/sign.log");

	genesis_hash(&identity.genesis, genesis);
	if (!e)
		e = signlog_bind(path, &identity, &text);
	if (e == ERR_NOT_FOUND)
		err_set(&text, e,
			"%s is missing, so the key's signing history is "
			"unknown; run \"bcai-gov key recover-sign-log\"",
			path);
	if (e && setup_validator(genesis, key))
		cli_note(cli, "this validator will not sign: %s", text.text);
}

enum err data_dir_finish(struct cli *cli, const struct genesis *genesis,
			 const struct public_key *key, struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	enum err e = file_path(path, cli->data_dir, "genesis.json");

	if (!e)
		e = genesis_json_write(genesis, path, text);
	if (!e)
		bind_sign_log(cli, genesis, key);
	return e;
}

void data_dir_drop_key(const struct cli *cli)
{
	static const char *const MADE[] = {"keys/node.key", "keys/sign.log"};
	char path[FILE_PATH_BYTES];

	for (int i = 0; i < 2; i++) {
		if (!file_path(path, cli->data_dir, MADE[i]))
			remove(path);
	}
}

static void put_setting(FILE *f, const char *key, const char *value)
{
	if (value)
		fprintf(f, "%s: \"%s\"\n", key, value);
}

static void put_settings(FILE *f, const struct data_dir_settings *settings)
{
	put_setting(f, "listen", settings->listen);
	put_setting(f, "advertise", settings->advertise);
	put_setting(f, "role", settings->role);
	if (settings->owner && settings->owner[0])
		put_setting(f, "owner", settings->owner);
	put_setting(f, "strangers", settings->strangers);
	put_setting(f, "http.access", settings->access);
	put_setting(f, "grant_sites", settings->grant_sites);
	if (settings->peer_count > 0)
		fputs("bootstrap:\n", f);
	for (int i = 0; i < settings->peer_count; i++)
		fprintf(f, "  - \"%s\"\n", settings->peers[i]);
}

enum err data_dir_config(const struct cli *cli,
			 const struct data_dir_settings *settings,
			 struct err_text *text)
{
	char path[FILE_PATH_BYTES], *data = NULL;
	size_t size = 0;
	FILE *f = open_memstream(&data, &size);
	enum err e = file_path(path, cli->data_dir, "config.yaml");

	if (!f)
		return ERR_NO_MEMORY;
	fputs("# bcai-govd --print-config shows every key.\n", f);
	put_settings(f, settings);
	fclose(f);
	if (!e)
		e = file_create(path, data, size, 0640, text);
	free(data);
	return e;
}

static bool sets(const char *yaml, const char *key)
{
	for (const char *at = yaml; (at = strstr(at, key)); at++) {
		if ((at == yaml || at[-1] == '\n') && at[strlen(key)] == ':')
			return true;
	}
	return false;
}

bool data_dir_config_sets(const struct cli *cli, const char *key)
{
	char path[FILE_PATH_BYTES];
	char *yaml = NULL;
	bool found = !file_path(path, cli->data_dir, "config.yaml") &&
		     !text_read(&yaml, path, CONFIG_FILE_BYTES, NULL) &&
		     sets(yaml, key);

	free(yaml);
	return found;
}

static enum err check_configured_owner(const struct cli *cli, const char *owner,
				       struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	struct config_set *set = config_new();
	enum err e = file_path(path, cli->data_dir, "config.yaml");

	if (!e)
		e = config_load_file(set, path, text);
	if (!e && strcasecmp(config_get(set)->owner, owner) != 0)
		e = err_set(text, ERR_FILE_EXISTS,
			    "config.yaml already sets another owner; change it "
			    "there, or omit --owner");
	config_free(&set);
	return e;
}

enum err data_dir_owner(const struct cli *cli, char out[DATA_DIR_OWNER_BYTES],
			struct err_text *text)
{
	const char *given = cli_option(cli, "owner");
	char keys[FILE_PATH_BYTES];
	struct public_key owner;
	struct key_info node;

	out[0] = '\0';
	if (!given)
		return ERR_OK;

	/* A node key that is created later cannot equal the owner. */
	const bool has_node = !file_path(keys, cli->data_dir, "keys") &&
			      !keystore_info(&node, keys, "node", NULL);
	const enum err e = declaration_find_owner(
		cli, &owner, given, has_node ? &node.public_key : NULL, text);

	if (e)
		return e;
	hex_encode(out, owner.b, PUBLIC_KEY_BYTES);
	return data_dir_config_sets(cli, "owner")
		       ? check_configured_owner(cli, out, text)
		       : ERR_OK;
}

/* Not all YAML can be added to at its end. */
static enum err replace_config(const char *name, struct bytes yaml,
			       struct err_text *text)
{
	char *trial = strndup((const char *)yaml.data, yaml.size);
	struct config_set *set = config_new();
	struct err_text unused;
	enum err e;

	if (!trial)
		mem_exhausted();
	if (config_load_text(set, name, trial, &unused))
		e = err_set(text, ERR_CONFIG,
			    "cannot append settings to %.160s; rewrite it with "
			    "one key per line",
			    name);
	else
		e = config_file_replace(name, yaml, text);
	free(trial);
	config_free(&set);
	return e;
}

enum err data_dir_config_add(const struct cli *cli,
			     const struct data_dir_settings *settings,
			     struct err_text *text)
{
	struct data_dir_settings rest = *settings;
	char path[FILE_PATH_BYTES], *old = NULL, *data = NULL;
	size_t size = 0;
	FILE *f;
	enum err e = file_path(path, cli->data_dir, "config.yaml");

	if (!e)
		e = text_read(&old, path, CONFIG_FILE_BYTES, text);
	f = e ? NULL : open_memstream(&data, &size);
	if (f) {
		rest.listen = sets(old, "listen") ? NULL : rest.listen;
		rest.advertise = sets(old, "advertise") ? NULL : rest.advertise;
		rest.role = sets(old, "role") ? NULL : rest.role;
		rest.owner = sets(old, "owner") ? NULL : rest.owner;
		rest.strangers = sets(old, "strangers") ? NULL : rest.strangers;
		rest.access = sets(old, "http.access") ? NULL : rest.access;
		rest.grant_sites =
			sets(old, "grant_sites") ? NULL : rest.grant_sites;
		rest.peer_count = sets(old, "bootstrap") ? 0 : rest.peer_count;
		fprintf(f, "%s\n", old);
		put_settings(f, &rest);
		fclose(f);
		if (size > strlen(old) + 1)
			e = replace_config(path, cli_bytes(data), text);
		if (!e && rest.peer_count < settings->peer_count &&
		    !settings->keeps_peers)
			bootstrap_list_update(cli, settings);
	}
	free(old);
	free(data);
	return e || f ? e : ERR_NO_MEMORY;
}

enum err data_dir_config_merge(const struct cli *cli,
			       const struct data_dir_settings *settings,
			       struct err_text *text)
{
	return file_is_there(cli->data_dir, "config.yaml")
		       ? data_dir_config_add(cli, settings, text)
		       : data_dir_config(cli, settings, text);
}

enum err data_dir_genesis(const struct cli *cli, struct hash *out,
			  struct err_text *text)
{
	struct genesis *genesis = mem_alloc(sizeof(*genesis));
	char path[FILE_PATH_BYTES];
	enum err e = file_path(path, cli->data_dir, "genesis.json");

	genesis_init(genesis);
	if (!e)
		e = genesis_json_read(genesis, path, text);
	if (!e)
		genesis_hash(out, genesis);
	genesis_fini(genesis);
	free(genesis);
	return e;
}

enum err data_dir_identity(const struct cli *cli, struct signlog_identity *out,
			   struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	struct key_info info;
	enum err e = data_dir_genesis(cli, &out->genesis, text);

	if (!e)
		e = file_path(path, cli->data_dir, "keys");
	if (!e)
		e = keystore_info(&info, path, "node", text);
	if (!e)
		out->key = info.public_key;
	return e;
}

enum err data_dir_begin(struct cli *cli, struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	enum err e = file_path(path, cli->data_dir, "genesis.json");

	if (!e && access(path, F_OK) == 0)
		e = err_set(text, ERR_FILE_EXISTS,
			    "%s already contains a node%s", cli->data_dir,
			    cli_option(cli, "owner")
				    ? "; to name its owner, start it and run "
				      "`validator declare --owner`"
				    : "");
	if (!e)
		e = backup_check_restored(cli->data_dir, text);
	return e ? e : setup_folder(cli->data_dir, text);
}

static void show_made(struct cli *cli, const json_t *o)
{
	(void)cli;
	printf("data directory  %s\nnode            %s (%s)\n"
	       "network         %s\n"
	       "genesis hash    %s\n",
	       json_get_text(o, "dir"), json_get_text(o, "node_id"),
	       json_get_text(o, "role"), json_get_text(o, "chain_id"),
	       json_get_text(o, "genesis_hash"));
	rules_print(stdout, json_object_get(o, "rules"));
	fputs("\nstart it: ", stdout);
	site_print_start(json_get_text(o, "dir"));
}

int data_dir_emit(struct cli *cli, const struct public_key *node,
		  const struct genesis *genesis, json_t *more)
{
	json_t *o = json_object();
	struct hash hash;

	genesis_hash(&hash, genesis);
	json_put(o, "dir", json_cstring(cli->data_dir));
	json_put(o, "node_id", json_key(node));
	json_put(o, "role",
		 json_string(setup_validator(genesis, node) ? "validator"
							    : "observer"));
	json_put(o, "chain_id", json_string(genesis->chain_id));
	json_put(o, "genesis_hash", json_hash(&hash));
	if (more)
		json_object_update_new(o, more);
	return cli_emit(cli, o, show_made);
}
