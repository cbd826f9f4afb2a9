/* Remove what peers can give again: the store and the snapshots. */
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

/* What the next start is to do is settled before the store goes, and the store
 * goes before the snapshots, of which a pruned one needs the newest. */
static enum err wipe(const char *dir, bool full, struct err_text *text)
{
	char db[FILE_PATH_BYTES];
	enum join_stage stage;
	enum err unmade = ERR_OK, e = file_path(db, dir, "db");

	if (!e) /* What a join left half written goes before its marks do. */
		e = join_look(&stage, dir, text);
	if (!e)
		unmade = plan_start(dir, full, text);
	/* On a full disk that is done when there is room. */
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
			       "name the folder to wipe with --data-dir, not "
			       "--socket");
	if (file_path(path, cli->data_dir, "genesis.json") ||
	    access(path, F_OK) != 0)
		return err_set(text, ERR_NOT_FOUND,
			       "%s is no node's folder: it has no genesis.json",
			       cli->data_dir);
	return ERR_OK;
}

static enum err confirm(const struct cli *cli, struct err_text *text)
{
	char question[FILE_PATH_BYTES + 128];

	snprintf(question, sizeof(question),
		 "only peers or a backup can bring them back: delete the "
		 "blocks and the state in %s?",
		 cli->data_dir);
	if (cli_confirm(cli, question))
		return ERR_OK;
	return err_set(text, ERR_USAGE,
		       "it deletes all blocks and the state, which only peers "
		       "or a backup can bring back: confirm with --yes");
}

static void show_wiped(struct cli *cli, const json_t *o)
{
	printf("%s the store and the snapshots; keys, sign log and all else "
	       "stay\n",
	       cli->dry_run ? "would remove" : "removed");
	if (!cli->dry_run)
		printf("\nstart the node: it fetches %s\n",
		       json_get_flag(o, "full")
			       ? "all blocks from a peer that keeps them"
			       : "a snapshot from its peers");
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
	 "the next start replays all blocks, and takes no snapshot"},
	OPTIONS_END};

const struct cli_command COMMAND_DB_WIPE = {
	.words = "db wipe",
	.group = CLI_GROUP_DATA,
	.arguments = "",
	.doc = "delete the store of a stopped node; keys and sign log stay",
	.options = DB_WIPE_OPTIONS,
	.is_local = true,
	.run = cmd_DB_WIPE,
};
