#include "cli/data/db_check.h"

#include "admin/json/genesis_json.h"
#include "backup/unpack.h"
#include "base/arena.h"
#include "cli/core/options.h"
#include "cli/data/history.h"
#include "db/blockstore.h"
#include "db/join_stage.h"
#include "db/stored_state.h"
#include "storage/reserve.h"
#include "storage/store_wipe.h"

#include <stdio.h>
#include <stdlib.h>

/* Without a complete state and without blocks, there is nothing to verify. */
static enum err check_initialised(struct store *s, const char *path,
				  struct err_text *text)
{
	if (!stored_state_is_absent(s))
		return ERR_OK;
	return err_set(text, ERR_NOT_FOUND,
		       "%s contains no ledger, for example because the first "
		       "start was interrupted; start the node",
		       path);
}

static enum err open_store(struct stopped_node *n, const char *dir,
			   struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	enum err e = file_path(path, dir, "db");

	genesis_hash(&n->hash, &n->genesis);
	if (!e && !store_exists(path))
		e = err_set(text, ERR_NOT_FOUND, "%s contains no database",
			    path);
	if (!e && join_is_installing(dir))
		e = err_set(text, ERR_NOT_FOUND,
			    "%s contains no ledger, because a state sync was "
			    "interrupted; start the node, or run join again",
			    path);
	if (!e)
		e = reserve_explain(store_open(&n->store, path, text), dir,
				    text);
	if (!e)
		e = store_claim(n->store, &n->hash, text);
	if (!e)
		e = check_initialised(n->store, path, text);
	if (!e)
		e = blockstore_base(n->store, &n->base);
	return e ? e
		 : history_find_snapshot(&n->snapshot, n->store, dir, &n->hash,
					 text);
}

enum err stopped_node_open(struct stopped_node **out, const char *dir,
			   struct err_text *text)
{
	struct stopped_node *n = mem_alloc(sizeof(*n));
	char path[FILE_PATH_BYTES];
	enum err e = backup_check_restored(dir, text);

	genesis_init(&n->genesis);
	if (!e)
		e = file_path(path, dir, "genesis.json");
	if (!e)
		e = genesis_json_read(&n->genesis, path, text);
	if (!e)
		e = data_lock_take(&n->lock, dir, text);
	if (!e)
		e = open_store(n, dir, text);
	if (e)
		stopped_node_close(&n);
	*out = n;
	return e;
}

void stopped_node_close(struct stopped_node **n)
{
	if (!*n)
		return;
	snapshot_file_close(&(*n)->snapshot);
	store_close(&(*n)->store);
	data_lock_release(&(*n)->lock);
	genesis_fini(&(*n)->genesis);
	free(*n);
	*n = NULL;
}

static enum err replay(const struct cli *cli, struct history_summary *sum,
		       const struct stopped_node *n, struct err_text *text)
{
	const struct history_order order = {
		.store = n->store,
		.genesis = &n->genesis,
		.snapshot = n->base > 0 ? n->snapshot : NULL,
		.depth = HISTORY_FULL,
	};
	struct progress progress;
	enum err e;

	progress_begin(&progress, cli, "replaying", "blocks", 0);
	e = history_check(sum, &order, &progress, text);
	progress_end(&progress, sum->old_blocks + sum->blocks);
	return e;
}

static void show_sound(struct cli *cli, const json_t *o)
{
	(void)cli;
	printf("%s records are intact %s\n",
	       show_thousands(json_get_text(o, "records")), show_mark(true));
	history_show(o);
}

static int cmd_DB_CHECK(struct cli *cli)
{
	struct err_text text = {""};
	struct history_summary sum;
	struct store_stats stats;
	struct stopped_node *n;
	json_t *o;
	enum err e = stopped_node_open(&n, cli->data_dir, &text);

	if (!e)
		e = store_check(n->store, &stats, &text);
	if (!e && n->snapshot)
		e = history_check_chunks(n->snapshot, &text);
	if (!e)
		e = replay(cli, &sum, n, &text);
	if (!e)
		e = history_require_valid(&sum, &text);
	stopped_node_close(&n);
	if (e)
		return cli_fail_code(cli, e, text.text);
	o = json_object();
	json_put(o, "ok", json_true());
	json_put(o, "records", json_u64(stats.records));
	json_put(o, "key_bytes", json_u64(stats.key_bytes));
	json_put(o, "value_bytes", json_u64(stats.value_bytes));
	history_put(o, &sum);
	return cli_emit(cli, o, show_sound);
}

static const struct cli_field DB_CHECK_OUTPUT[] = {
	OUT_GROUP("", HISTORY_OUTPUT),
	OUT("records", COUNT),
	OUT("key_bytes", SIZE),
	OUT("value_bytes", SIZE),
	OUT_END,
};

const struct cli_command COMMAND_DB_CHECK = {
	.words = "db check",
	.group = CLI_GROUP_DATA,
	.arguments = "",
	.doc = "Verify the database of a stopped node",
	.details = "Verifies the checksums of all records and the signatures "
		   "of all stored transactions, replays the stored "
		   "blocks and compares the result with the stored state. The "
		   "replay starts at the genesis, or at a state snapshot if "
		   "the node does not have the oldest blocks. The node must be "
		   "stopped.",
	.is_local = true,
	.output = DB_CHECK_OUTPUT,
	.run = cmd_DB_CHECK,
};
