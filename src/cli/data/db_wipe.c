/* The `db wipe` command, which empties the store and removes the state
 * snapshots. A stopped node cannot verify that another node has its data, so
 * the files are moved aside unless the operator passes --delete. */
#include "cli/core/cli.h"

#include "admin/json/genesis_json.h"
#include "cli/core/options.h"
#include "cli/data/backup_verify.h"
#include "cli/data/db_check.h"
#include "cli/data/set_aside.h"
#include "cli/setup/data_dir.h"
#include "crypto/keystore.h"
#include "db/join_stage.h"
#include "db/snapshot_file.h"
#include "statesync/own_batches.h"
#include "storage/datadir.h"
#include "storage/reserve.h"
#include "storage/store_wipe.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#define KEPT	   SET_ASIDE_NAME
#define UNFINISHED KEPT ".tmp"
#define KEPT_BYTES 32u

/* --- Keeping the old data --- */

static enum err link_files(const char *from, const char *to,
			   struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	DIR *d = opendir(from);
	enum err e = ERR_OK;

	if (!d)
		return file_fail(text, errno, "open directory", from);
	for (struct dirent *f = readdir(d); f && !e; f = readdir(d)) {
		struct stat st;

		if (fstatat(dirfd(d), f->d_name, &st, AT_SYMLINK_NOFOLLOW) ==
			    0 &&
		    S_ISDIR(st.st_mode))
			continue;
		e = file_path(path, to, f->d_name);
		if (!e && linkat(dirfd(d), f->d_name, AT_FDCWD, path, 0) != 0)
			e = file_fail(text, errno, "create the hard link",
				      path);
	}
	closedir(d);
	if (!e) /* Any name in the directory serves to sync it. */
		e = file_path(path, to, ".");
	return e ? e : file_sync_folder(path, text);
}

/* Give every file of dir/part a second name in dir/part/kept. Hard links need
 * no space, and leave the original complete if the command is interrupted. */
static enum err keep_files(const char *dir, const char *part, const char *kept,
			   struct err_text *text)
{
	char from[FILE_PATH_BYTES], unfinished[FILE_PATH_BYTES];
	char to[FILE_PATH_BYTES];
	enum err e = file_path(from, dir, part);

	if (!e)
		e = file_path(to, from, kept);
	if (!e)
		e = file_remove_tree(from, UNFINISHED, text);
	if (!e)
		e = file_make_folder(unfinished, from, UNFINISHED, text);
	if (!e)
		e = link_files(from, unfinished, text);
	return e ? e : file_move(unfinished, to, text);
}

static bool is_name_used(const char *dir, const char *kept)
{
	char db[2 * KEPT_BYTES], snapshots[2 * KEPT_BYTES];

	snprintf(db, sizeof(db), "db/%s", kept);
	snprintf(snapshots, sizeof(snapshots), SNAPSHOT_FOLDER "/%s", kept);
	return file_is_there(dir, db) || file_is_there(dir, snapshots);
}

/* The data of an earlier wipe is never replaced. */
static void choose_name(char out[KEPT_BYTES], const char *dir)
{
	snprintf(out, KEPT_BYTES, KEPT);
	for (unsigned i = 2; is_name_used(dir, out); i++)
		snprintf(out, KEPT_BYTES, KEPT "-%u", i);
}

static bool has_snapshot(const char *dir)
{
	return snapshot_newest(dir, UINT64_MAX) > 0;
}

/* Snapshots are also kept without a store, because a pruned store that was
 * moved elsewhere needs them. */
static enum err keep_data(const char *dir, const char *db, const char *kept,
			  struct err_text *text)
{
	struct err_text cause = {""};
	enum err e =
		store_exists(db) ? keep_files(dir, "db", kept, &cause) : ERR_OK;

	if (!e && has_snapshot(dir))
		e = keep_files(dir, SNAPSHOT_FOLDER, kept, &cause);
	return e ? err_set(text, e,
			   "%.140s; nothing was removed; move db "
			   "and " SNAPSHOT_FOLDER " elsewhere, or "
			   "use --delete if another node or a backup has the "
			   "data",
			   cause.text)
		 : ERR_OK;
}

/* --- Wiping --- */

static enum err plan_start(const char *dir, bool full, struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	enum err e = join_end(dir, text);

	if (!e)
		e = join_mark_full(dir, full, text);
	return e || full ? e : file_make_folder(path, dir, JOIN_FOLDER, text);
}

/* An error must not stop the wipe, which is the remedy for a damaged store and
 * for a full disk. */
static void save_batches(const struct cli *cli, const char *kept)
{
	struct signlog_identity own;
	const struct batch_owner owner = {cli->data_dir, &own.genesis,
					  &own.key};
	struct err_text text = {""};
	enum err e = data_dir_identity(cli, &own, &text);

	if (!e)
		e = own_batches_save(&owner, &text);
	if (e == ERR_DISK_FULL && reserve_release(cli->data_dir) > 0) {
		cli_note(cli, "the disk is full: released the reserve");
		e = own_batches_save(&owner, &text);
	}
	if (e)
		cli_note(cli,
			 "cannot save all pending transactions: %s; any that "
			 "this node has accepted as a validator must be "
			 "submitted again%s",
			 text.text,
			 kept[0] ? ", unless you undo the wipe, remove the "
				   "cause and wipe again"
				 : "");
}

/* The order matters after a crash. The mode of the next start is recorded
 * before the store is deleted. The store is deleted before the snapshots,
 * because a pruned store needs the newest snapshot. */
static enum err wipe(const struct cli *cli, bool full, const char *kept,
		     struct err_text *text)
{
	const char *dir = cli->data_dir;
	char db[FILE_PATH_BYTES];
	enum join_stage stage;
	enum err unmade = ERR_OK, e = file_path(db, dir, "db");

	if (!e) /* Remove a half-written store before the join's markers. */
		e = join_look(&stage, dir, text);
	if (!e && kept[0])
		e = keep_data(dir, db, kept, text);
	if (!e && store_exists(db))
		save_batches(cli, kept);
	if (!e)
		unmade = plan_start(dir, full, text);
	/* If the disk is full, retry after the deletion has freed space. */
	if (unmade && unmade != ERR_DISK_FULL)
		return unmade;
	if (!e)
		e = store_wipe_begin(db, text);
	if (!e)
		e = snapshot_remove_all(dir, text);
	if (!e)
		e = store_wipe_finish(db, text);
	if (!e && unmade)
		e = plan_start(dir, full, text);
	if (!e) /* A link or a mount point stays. */
		(void)rmdir(db);
	return e;
}

static enum err check_folder(const struct cli *cli, struct err_text *text)
{
	char path[FILE_PATH_BYTES];

	if (cli_names_socket_alone(cli))
		return err_set(text, ERR_USAGE,
			       "specify the data directory to wipe with "
			       "--data-dir, not --socket");
	if (file_path(path, cli->data_dir, "genesis.json") ||
	    access(path, F_OK) != 0)
		return err_set(text, ERR_NOT_FOUND,
			       "%s is not a node's data directory: it has no "
			       "genesis.json",
			       cli->data_dir);
	if (file_path(path, cli->data_dir, "db") ||
	    store_check_link(path, text) ||
	    file_path(path, cli->data_dir, SNAPSHOT_FOLDER))
		return ERR_IO;
	return store_check_link(path, text);
}

/* If the store is damaged, the genesis is the only evidence. */
static bool is_sole_validator(const struct cli *cli,
			      const struct public_key *own)
{
	struct stopped_node *n = NULL;
	struct history_summary sum = {0};
	struct genesis genesis;
	struct progress progress;
	struct err_text unused;
	char path[FILE_PATH_BYTES];
	enum err e = stopped_node_open(&n, cli->data_dir, &unused);

	progress_begin(&progress, cli, "reading", "blocks", 0);
	if (!e)
		e = history_check(
			&sum,
			&(struct history_order){.store = n->store,
						.genesis = &n->genesis,
						.snapshot = n->snapshot,
						.depth = HISTORY_STATE},
			&progress, &unused);
	backup_progress_end(&progress, progress.shown);
	stopped_node_close(&n);
	if (!e || e == ERR_DATA_LOCKED)
		return !e && public_key_equal(&sum.affected.validator, own);
	genesis_init(&genesis);

	const bool is_sole = !file_path(path, cli->data_dir, "genesis.json") &&
			     !genesis_json_read(&genesis, path, &unused) &&
			     genesis.validator_count == 1 &&
			     public_key_equal(&genesis.validators[0].key, own);

	genesis_fini(&genesis);
	return is_sole;
}

/* No other node has to store the blocks of a network's only validator. */
static enum err check_deletion(const struct cli *cli, struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	struct key_info key;

	if (file_path(path, cli->data_dir, "db") || !store_exists(path) ||
	    file_path(path, cli->data_dir, "keys") ||
	    keystore_info(&key, path, "node", NULL) ||
	    !is_sole_validator(cli, &key.public_key))
		return ERR_OK;
	return err_set(
		text, ERR_USAGE,
		"this node may have the only copy of the ledger, because "
		"its data names no other validator; omit --delete, so "
		"that the data is moved aside");
}

static enum err confirm(const struct cli *cli, struct err_text *text)
{
	const char *effect =
		cli_flag(cli, "delete")
			? "permanently delete all blocks and the state"
			: "move all blocks and the state aside";
	char question[FILE_PATH_BYTES + 128];

	snprintf(question, sizeof(question),
		 "%s in %s (the node must then get its data from peers)?",
		 effect, cli->data_dir);
	if (cli_confirm(cli, question))
		return ERR_OK;
	return err_set(text, ERR_USAGE,
		       "this would %s, and the node must then get its data "
		       "from peers; confirm with --yes",
		       effect);
}

static void show_part(const struct cli *cli, const json_t *o, const char *part,
		      const char *what)
{
	const char *kept = json_get_text(o, "kept");

	if (!json_get_flag(json_object_get(o, "found"), part))
		printf("found no %s\n", what);
	else if (kept[0])
		printf("%s the %s to %s/%s\n",
		       cli->dry_run ? "would move" : "moved", what, part, kept);
	else
		printf("%s the %s\n", cli->dry_run ? "would delete" : "deleted",
		       what);
}

static bool is_config_lost(const struct cli *cli, struct err_text *text)
{
	char path[FILE_PATH_BYTES];

	return !file_path(path, cli->data_dir, "config.yaml") &&
	       store_check_link(path, text);
}

static void show_wiped(struct cli *cli, const json_t *o)
{
	show_part(cli, o, "db", "database");
	show_part(cli, o, SNAPSHOT_FOLDER, "state snapshots");
	puts("the keys, the sign log and all other files are kept");
	set_aside_show(o);
	if (!cli->dry_run)
		printf("\n%sstart the node; it will fetch %s\n",
		       is_config_lost(cli, NULL)
			       ? "repair the link config.yaml, then "
			       : "",
		       json_get_flag(o, "full")
			       ? "all blocks from a peer that keeps them"
			       : "a state snapshot from its peers");
}

static int cmd_DB_WIPE(struct cli *cli)
{
	const bool full = cli_flag(cli, "full");
	char db[FILE_PATH_BYTES], kept[KEPT_BYTES] = "";
	struct err_text text = {""};
	struct data_lock *lock = NULL;
	bool had_store, had_snapshot;
	json_t *o;
	enum err e = check_folder(cli, &text);

	if (!e && is_config_lost(cli, &text))
		cli_note(cli, "warning: %s", text.text);
	if (!e && cli_flag(cli, "delete"))
		e = check_deletion(cli, &text);
	if (!e)
		e = data_lock_take(&lock, cli->data_dir, &text);
	if (!e)
		e = file_path(db, cli->data_dir, "db");
	had_store = !e && store_exists(db);
	had_snapshot = !e && has_snapshot(cli->data_dir);
	if (!cli_flag(cli, "delete") && (had_store || had_snapshot))
		choose_name(kept, cli->data_dir);
	if (!e && !cli->dry_run)
		e = confirm(cli, &text);
	if (!e && !cli->dry_run)
		e = wipe(cli, full, kept, &text);
	data_lock_release(&lock);
	if (e)
		return cli_fail_code(cli, e, text.text);
	o = json_object();
	json_put(o, "wiped", json_boolean(!cli->dry_run));
	json_put(o, "full", json_boolean(full));
	if (kept[0])
		json_put(o, "kept", json_string(kept));
	json_put(o, "found",
		 json_pack("{sbsb}", "db", had_store, SNAPSHOT_FOLDER,
			   had_snapshot));
	set_aside_put(o, cli->data_dir);
	return cli_emit(cli, o, show_wiped);
}

static const struct cli_option DB_WIPE_OPTIONS[] = {
	{"full", NULL, false,
	 "At the next start, replay all blocks instead of using state sync"},
	{"delete", NULL, false,
	 "Delete the data permanently instead of moving it aside. Refused on a "
	 "network's only validator. The data of "
	 "earlier wipes is listed, but not deleted"},
	OPTIONS_END};

static const struct cli_field DB_WIPE_OUTPUT[] = {
	OUT("set_aside.bytes", SIZE),
	OUT_END,
};

const struct cli_command COMMAND_DB_WIPE = {
	.words = "db wipe",
	.group = CLI_GROUP_DATA,
	.arguments = "",
	.doc = "Empty the database of a stopped node",
	.details =
		"Moves all blocks and the state to db/" KEPT ", and the "
		"state snapshots to " SNAPSHOT_FOLDER "/" KEPT
		", because they may be the only copy. The "
		"keys, the sign log and the configuration are kept, and so are "
		"the transactions that a validator has accepted; on a full "
		"disk, the reserve file is released to save them. At its "
		"next start the node fetches the data from its peers. "
		"Requires confirmation, or --yes.",
	.options = DB_WIPE_OPTIONS,
	.is_local = true,
	.output = DB_WIPE_OUTPUT,
	.run = cmd_DB_WIPE,
};
