#include "config/privacy.h"

#include "admin/json/genesis_json.h"
#include "base/arena.h"
#include "base/files.h"
#include "config/config_peers.h"
#include "crypto/keystore.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

/* Backups with keys include this directory. */
#define MARK_DIRECTORY "site-files"
#define PRIVATE_MARK   MARK_DIRECTORY "/private"
/* Not in that directory, because a restore does not bring back the flags. */
#define OVERRIDE_MARK "started-private"
/* A larger file has more than one account, and is not worth parsing. */
#define SITE_GENESIS_BYTES_MAX 65536

/* `setup` founds a private network under a host name, with one unnamed
 * validator and one unnamed member, who is the registrar. */
static bool is_site_genesis(const struct genesis *g)
{
	return !g->token.source && g->validator_count == 1 &&
	       !g->validators[0].name[0] && g->account_count == 1 &&
	       !genesis_account_name(g, 0)[0] && g->registrars.count == 1 &&
	       (strchr(g->chain_id, '.') ||
		strcmp(g->chain_id, "localhost") == 0);
}

static bool has_node_key(const char *dir, const struct public_key *key)
{
	char keys[FILE_PATH_BYTES];
	struct key_info info;

	return !file_path(keys, dir, "keys") &&
	       !keystore_info(&info, keys, "node", NULL) &&
	       public_key_equal(&info.public_key, key);
}

/* The genesis is the only evidence that every backup and every release keeps.
 */
static bool was_founded_private(const char *dir)
{
	char path[FILE_PATH_BYTES];
	struct err_text unused;
	struct stat st;

	if (file_path(path, dir, "genesis.json") || stat(path, &st) != 0 ||
	    !S_ISREG(st.st_mode) || st.st_size > SITE_GENESIS_BYTES_MAX)
		return false;

	struct genesis *g = mem_alloc(sizeof(*g));

	genesis_init(g);

	const bool is_site = !genesis_json_read(g, path, &unused) &&
			     is_site_genesis(g) &&
			     (file_is_there(dir, "public-url.json") ||
			      has_node_key(dir, &g->validators[0].key));

	genesis_fini(g);
	free(g);
	return is_site;
}

static bool has_private_site(const char *dir)
{
	return file_is_there(dir, PRIVATE_MARK) || was_founded_private(dir);
}

enum err privacy_apply(struct config_set *set, const char *data_dir,
		       struct err_text *text)
{
	const bool lacks_access = config_is_default(set, "http.access");
	const bool lacks_strangers = config_is_default(set, "strangers");
	enum err e = ERR_OK;

	if (!(lacks_access || lacks_strangers) || !has_private_site(data_dir))
		return ERR_OK;
	if (lacks_access)
		e = config_set_value(set, "http.access", "members",
				     CONFIG_DEFAULT, text);
	if (!e && lacks_strangers && config_is_private(config_get(set)) &&
	    (lacks_access || was_founded_private(data_dir)))
		e = config_set_value(set, "strangers", "refuse", CONFIG_DEFAULT,
				     text);
	return e;
}

enum err privacy_mark(const char *data_dir, struct err_text *text)
{
	static const char NOTE[] =
		"http.access defaults to members, and strangers to refuse\n";
	char path[FILE_PATH_BYTES];

	if (has_private_site(data_dir))
		return ERR_OK;

	enum err e = file_make_folder(path, data_dir, MARK_DIRECTORY, text);

	if (!e)
		e = file_path(path, data_dir, PRIVATE_MARK);
	return e ? e : file_replace(path, NOTE, strlen(NOTE), 0640, text);
}

enum err privacy_record(const struct config *config, const char *data_dir,
			struct err_text *text)
{
	return config_is_private(config) ? privacy_mark(data_dir, text)
					 : ERR_OK;
}

enum err privacy_record_override(const struct config_set *set,
				 struct err_text *text)
{
	const struct config *c = config_get(set);
	char path[FILE_PATH_BYTES];

	if (!config_is_private(c) || !config_is_overridden(set, "http.access"))
		return file_remove_tree(c->data_dir, OVERRIDE_MARK, text);

	const enum err e = file_path(path, c->data_dir, OVERRIDE_MARK);

	return e || privacy_was_overridden(c->data_dir)
		       ? e
		       : file_replace(path, "", 0, 0640, text);
}

bool privacy_was_overridden(const char *data_dir)
{
	return file_is_there(data_dir, OVERRIDE_MARK);
}

static bool is_valid_yaml(const char *yaml)
{
	struct config_set *set = config_new();
	struct err_text unused;
	const bool is_valid = !config_load_text(set, "", yaml, &unused);

	config_free(&set);
	return is_valid;
}

char *privacy_make_explicit(struct bytes yaml, const char *data_dir)
{
	static const char ACCESS[] = "\nhttp.access: members\n";
	static const char STRANGERS[] = "strangers: refuse\n";
	const size_t added = sizeof(ACCESS) + sizeof(STRANGERS);
	char *out = mem_alloc(yaml.size + added);
	struct config_set *set = config_new();
	struct err_text unused;

	if (yaml.size > 0)
		memcpy(out, yaml.data, yaml.size);

	const bool is_implicit = !config_load_text(set, "", out, &unused) &&
				 config_is_default(set, "http.access") &&
				 has_private_site(data_dir);

	snprintf(out + yaml.size, added, "%s%s", ACCESS,
		 config_is_default(set, "strangers") ? STRANGERS : "");
	config_free(&set);
	if (is_implicit && is_valid_yaml(out))
		return out;
	free(out);
	return NULL;
}
