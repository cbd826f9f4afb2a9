/* The `db wipe` command, which deletes the data that peers can supply again:
 * the store and the state snapshots. */
#include "cli/core/cli.h"

#include "cli/core/options.h"
#include "db/join_stage.h"
#include "db/snapshot_file.h"
#include "storage/datadir.h"
#include "storage/store_wipe.h"

#include <stdio.h>
#include <unistd.h>

static enum err plan_start(const char *dir, bool full, struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	enum err e = join_end(dir, text);

	if (!e)
		e = join_mark_full(dir, full, text);
	return e || full ? e : file_make_folder(path, dir, JOIN_FOLDER, text);
}

/* The order matters after a crash. The mode of the next start is recorded
 * before the store is deleted. The store is deleted before the snapshots,
 * because a pruned store needs the newest snapshot. */
static enum err wipe(const char *dir, bool full, struct err_text *text)
{
	char db[FILE_PATH_BYTES];
	enum join_stage stage;
	enum err unmade = ERR_OK, e = file_path(db, dir, "db");

	if (!e) /* Remove a half-written store before the join's markers. */
		e = join_look(&stage, dir, text);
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
	return ERR_OK;
}

static enum err confirm(const struct cli *cli, struct err_text *text)
{
	char question[FILE_PATH_BYTES + 128];

	snprintf(question, sizeof(question),
		 "delete all blocks and the state in %s (only peers or a "
		 "backup can restore them)?",
		 cli->data_dir);
	if (cli_confirm(cli, question))
		return ERR_OK;
	return err_set(text, ERR_USAGE,
		       "this deletes all blocks and the state, which only "
		       "peers or a backup can restore; confirm with --yes");
}

static void show_wiped(struct cli *cli, const json_t *o)
{
	printf("%s the database and the state snapshots; the keys, the sign "
	       "log and all other files are kept\n",
	       cli->dry_run ? "would remove" : "removed");
	if (!cli->dry_run)
		printf("\nstart the node; it will fetch %s\n",
		       json_get_flag(o, "full")
			       ? "all blocks from a peer that keeps them"
			       : "a state snapshot from its peers");
}

static int cmd_DB_WIPE(struct cli *cli)
{
	const bool full = cli_flag(cli, "full");
	struct err_text text = {""};
	struct data_lock *lock = NULL;
	json_t *o;
	enum err e = check_folder(cli, &text);

	if (!e)
		e = data_lock_take(&lock, cli->data_dir, &text);
	if (!e && !cli->dry_run)
		e = confirm(cli, &text);
	if (!e && !cli->dry_run)
		e = wipe(cli->data_dir, full, &text);
	data_lock_release(&lock);
	if (e)
		return cli_fail_code(cli, e, text.text);
	o = json_object();
	json_put(o, "wiped", json_boolean(!cli->dry_run));
	json_put(o, "full", json_boolean(full));
	return cli_emit(cli, o, show_wiped);
}

static const struct cli_option DB_WIPE_OPTIONS[] = {
	{"full", NULL, false,
	 "At the next start, replay all blocks instead of using state sync"},
	OPTIONS_END};

const struct cli_command COMMAND_DB_WIPE = {
	.words = "db wipe",
	.group = CLI_GROUP_DATA,
	.arguments = "",
	.doc = "Delete the database of a stopped node",
	.details = "Deletes all blocks, the state and the state snapshots. The "
		   "keys, the sign log and the configuration are kept. At its "
		   "next start the node fetches the data from its peers. "
		   "Requires confirmation, or --yes.",
	.options = DB_WIPE_OPTIONS,
	.is_local = true,
	.run = cmd_DB_WIPE,
};
