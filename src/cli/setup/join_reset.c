#include "cli/setup/join_reset.h"

#include "admin/json/genesis_json.h"
#include "base/arena.h"
#include "base/data_files.h"
#include "cli/setup/data_dir.h"
#include "config/config.h"
#include "config/privacy.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define ASIDE_NAME "before-reset"
#define GENESIS	   "genesis.json"

bool join_reset_is_other(const struct cli *cli, const struct hash *wanted)
{
	struct err_text unused;
	struct hash found;

	return !data_dir_genesis(cli, &found, &unused) &&
	       !hash_equal(&found, wanted);
}

bool join_reset_is_unfinished(const struct cli *cli)
{
	return file_is_there(cli->data_dir, ASIDE_NAME) &&
	       !file_is_there(cli->data_dir, GENESIS);
}

enum err join_reset_refuse(const struct cli *cli, const struct hash *wanted,
			   struct err_text *text)
{
	if (join_reset_is_other(cli, wanted))
		return err_set(text, ERR_FILE_EXISTS,
			       "%.100s already contains a node with another "
			       "genesis; select another --data-dir, or add "
			       "--reset to follow a test network that was "
			       "reset",
			       cli->data_dir);
	return err_set(text, ERR_FILE_EXISTS,
		       "%.100s already contains a node, so no join is needed; "
		       "start it with bcai-govd, and use `bcai-gov peer add` "
		       "to give it another peer",
		       cli->data_dir);
}

static enum err check_name(const char *dir, const struct genesis *next,
			   struct err_text *text)
{
	struct genesis *old = mem_alloc(sizeof(*old));
	char path[FILE_PATH_BYTES];
	enum err e = file_path(path, dir, GENESIS);

	genesis_init(old);
	if (!e)
		e = genesis_json_read(old, path, text);
	if (!e && strcmp(old->chain_id, next->chain_id) != 0)
		e = err_set(text, ERR_DATA_OTHER_NETWORK,
			    "--reset needs a network of the same name, but the "
			    "directory has \"%s\" and the peers run \"%s\"; "
			    "select another --data-dir",
			    old->chain_id, next->chain_id);
	genesis_fini(old);
	free(old);
	return e;
}

/* The genesis moves last, so a subdirectory without one is unfinished. */
static enum err make_aside(char out[FILE_PATH_BYTES], const char *dir,
			   struct err_text *text)
{
	char name[32] = ASIDE_NAME;

	for (unsigned i = 2;
	     !file_path(out, dir, name) && file_is_there(out, GENESIS); i++)
		snprintf(name, sizeof(name), ASIDE_NAME "-%u", i);
	return file_make_folder(out, dir, name, text);
}

static enum err move_entry(const char *dir, const char *aside, const char *name,
			   struct err_text *text)
{
	char from[FILE_PATH_BYTES];
	char to[FILE_PATH_BYTES];
	struct stat st;

	if (file_path(from, dir, name) || file_path(to, aside, name))
		return ERR_IO;
	if (lstat(from, &st) != 0 && errno == ENOENT)
		return ERR_OK;
	if (lstat(to, &st) == 0)
		return err_set(text, ERR_FILE_EXISTS,
			       "%.160s exists; rename that directory, and run "
			       "the command again",
			       to);
	return file_move(from, to, text);
}

static int moves_before_genesis(const struct dirent *entry)
{
	const char *name = entry->d_name;

	return (data_file_is("", name, DATA_NETWORK) ||
		data_file_is("", name, DATA_COMMUNITY)) &&
	       strcmp(name, GENESIS) != 0;
}

static int is_member_key(const struct dirent *entry)
{
	return data_file_is("keys", entry->d_name, DATA_SITE);
}

static enum err copy_entry(const char *from_dir, const char *to_dir,
			   const char *name, struct err_text *text)
{
	char from[FILE_PATH_BYTES];
	char to[FILE_PATH_BYTES];
	uint8_t *data = NULL;
	size_t size = 0;

	if (file_path(from, from_dir, name) || file_path(to, to_dir, name))
		return ERR_IO;
	if (!file_is_there(from_dir, name) || file_is_there(to_dir, name))
		return ERR_OK;

	enum err e = file_read(&data, &size, from, CONFIG_FILE_BYTES, text);

	if (!e) {
		e = file_create(to, data, size, 0600, text);
		secret_wipe(data, size);
		free(data);
	}
	return e;
}

static enum err for_entries(const char *from, const char *to,
			    int (*filter)(const struct dirent *),
			    enum err (*act)(const char *from, const char *to,
					    const char *name,
					    struct err_text *text),
			    struct err_text *text)
{
	struct dirent **found;
	const int count = scandir(from, &found, filter, alphasort);
	enum err e = ERR_OK;

	if (count < 0)
		return file_fail(text, errno, "read directory", from);
	for (int i = 0; i < count; i++) {
		if (!e)
			e = act(from, to, found[i]->d_name, text);
		free(found[i]);
	}
	free((void *)found);
	return e;
}

/* One rename moves the node key and its sign log, so that no interruption can
 * separate them. The key is never used in the new network. */
static enum err move_keys(const char *dir, const char *aside,
			  struct err_text *text)
{
	char old[FILE_PATH_BYTES];
	char fresh[FILE_PATH_BYTES];
	enum err e = file_path(old, aside, "keys");

	if (!e && (file_is_there(dir, "keys/node.key") ||
		   !file_is_there(aside, "keys")))
		e = move_entry(dir, aside, "keys", text);
	if (e || !file_is_there(aside, "keys"))
		return e;
	e = file_make_folder(fresh, dir, "keys", text);
	return e ? e : for_entries(old, fresh, is_member_key, copy_entry, text);
}

enum err join_reset_set_aside(const struct cli *cli, const struct genesis *next,
			      struct err_text *text)
{
	const char *dir = cli->data_dir;
	char aside[FILE_PATH_BYTES];
	enum err e = check_name(dir, next, text);

	if (!e)
		e = make_aside(aside, dir, text);
	if (!e)
		e = copy_entry(dir, aside, "config.yaml", text);
	if (!e && file_is_there(dir, "site-files/private"))
		e = privacy_mark(aside, text);
	if (!e)
		e = move_keys(dir, aside, text);
	if (!e)
		e = for_entries(dir, aside, moves_before_genesis, move_entry,
				text);
	if (!e)
		e = move_entry(dir, aside, GENESIS, text);
	if (!e)
		cli_note(cli,
			 "moved the old network's data, node key, sign log and "
			 "audit log to %s",
			 aside);
	return e;
}
