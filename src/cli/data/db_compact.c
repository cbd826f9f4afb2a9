/* The `db compact` command, which reclaims the disk space of deleted records. A
 * running node does the work itself; otherwise this process does it. */
#include "cli/core/cli.h"

#include "base/clock.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/data/set_aside.h"
#include "db/compaction.h"
#include "storage/datadir.h"
#include "storage/reserve.h"
#include "storage/store_wipe.h"

#include <stdio.h>

#define LOOK_MS 200u

static void show_sizes(struct cli *cli, const json_t *o)
{
	const char *before = show_bytes(json_get_number(o, "before_bytes"));

	if (cli->dry_run)
		printf("would compact a database of %s\n", before);
	else if (json_get_number(o, "before_bytes") == 0)
		puts("found no data to compact");
	else
		printf("compacted from %s to %s\n", before,
		       show_bytes(json_get_number(o, "after_bytes")));
	set_aside_show(o);
}

static int emit(struct cli *cli, uint64_t before, uint64_t after)
{
	json_t *o = json_object();

	json_put(o, "before_bytes", json_u64(before));
	json_put(o, "after_bytes", json_u64(after));
	if (!cli_names_socket_alone(cli))
		set_aside_put(o, cli->data_dir);
	return cli_emit(cli, o, show_sizes);
}

static void tell(void *context, uint64_t done_bytes)
{
	struct progress *p = context;
	uint64_t done = done_bytes >> 20;

	progress_step(p, done < p->total ? done : p->total);
}

/* Also resets the count of dead bytes, or the node would compact again. */
static enum err compact_all(struct compaction *c, struct err_text *text)
{
	struct store_batch changes;
	const struct store_batch *list = &changes;
	struct prune_mark mark;
	uint64_t base;
	enum err e = blockstore_base(c->store, &base);

	if (!e)
		e = prune_mark_read(&mark, c->store, base, text);
	if (e)
		return e;
	c->dead_bytes = mark.dead_bytes;
	e = compaction_run(c, NULL, text);
	if (e)
		return e;
	store_batch_init(&changes);
	compaction_finish(c, &mark, &changes);
	e = store_write(c->store, &list, 1, true, text);
	store_batch_fini(&changes);
	return e;
}

/* Release the reserve file if the compaction may need its space. Returns
 * true if it did. */
static bool make_room(const struct cli *cli)
{
	const char *dir = cli->data_dir;
	uint64_t freed;

	if (cli->dry_run || cli_names_socket_alone(cli) ||
	    (data_dir_free_bytes(dir) >=
		     reserve_wanted(data_dir_bytes(dir, "db")) &&
	     !data_dir_check_full(dir, NULL)))
		return false;
	freed = reserve_release(dir);
	if (freed > 0)
		cli_note(cli,
			 "the disk is almost full: released the reserve of %s; "
			 "free more space or enlarge the disk before the node "
			 "has used it up",
			 show_bytes(freed));
	return freed > 0;
}

static int compact_stopped(struct cli *cli)
{
	struct progress progress;
	struct compaction c = {
		.data_dir = cli->data_dir, .tell = tell, .context = &progress};
	char path[FILE_PATH_BYTES];
	struct err_text text = {""};
	struct data_lock *lock = NULL;
	uint64_t before = 0, after = 0;
	enum err e = file_path(path, cli->data_dir, "db");

	if (!e)
		e = store_check_link(path, &text);
	if (!e && !store_exists(path)) {
		/* After a wipe, the next start needs the reserve's space. */
		if (file_is_there(cli->data_dir, "genesis.json") &&
		    make_room(cli))
			return emit(cli, 0, 0);
		e = err_set(&text, ERR_NOT_FOUND, "%s contains no database",
			    path);
	}
	if (!e)
		e = data_lock_take(&lock, cli->data_dir, &text);
	if (!e)
		before = after = data_dir_bytes(cli->data_dir, "db");
	if (!e && !cli->dry_run) {
		make_room(cli);
		e = store_open(&c.store, path, &text);
	}
	if (!e && !cli->dry_run) {
		progress_begin(&progress, cli, "compacting", "MiB",
			       before >> 20);
		e = compact_all(&c, &text);
		progress_end(&progress, e ? c.done_bytes >> 20 : before >> 20);
		after = store_size(c.store);
	}
	store_close(&c.store);
	data_lock_release(&lock);
	return e ? cli_fail_code(cli, e, text.text) : emit(cli, before, after);
}

/* Wait for the compaction to end. The caller frees *stats, the last statistics,
 * even after an error. */
static int await(struct cli *cli, struct progress *progress, json_t **stats)
{
	const uint64_t until_ms = clock_mono_ms() + cli->timeout_ms;

	for (;;) {
		int failed;

		json_decref(*stats);
		failed = cli_call(cli, "db.stats", NULL, stats);
		if (failed || !json_get_number(*stats, "compacting"))
			return failed;
		if (cli->timeout_given && clock_mono_ms() > until_ms)
			return cli_fail_code(cli, ERR_TIMEOUT,
					     "the node is still compacting and "
					     "continues in the background");
		tell(progress, json_get_number(*stats, "compacted_bytes"));
		clock_sleep_ms(LOOK_MS);
	}
}

static int compact_running(struct cli *cli, const json_t *first)
{
	const uint64_t before = json_get_number(first, "store_bytes");
	struct progress progress;
	json_t *last;
	int code;

	if (cli->dry_run) {
		code = cli_call(cli, "node.check",
				cli_params_text("method", "db.compact"), &last);
		json_decref(last);
		return code ? code : emit(cli, before, before);
	}
	make_room(cli);
	code = cli_call(cli, "db.compact", NULL, &last);
	if (code)
		return code;
	progress_begin(&progress, cli, "compacting", "MiB", before >> 20);
	code = await(cli, &progress, &last);
	if (!code && json_get_number(last, "compactions_failed") >
			     json_get_number(first, "compactions_failed"))
		code = cli_fail_code(
			cli, ERR_IO,
			"compaction failed; see the node's log for the cause");
	if (!code) {
		progress_end(&progress, before >> 20);
		code = emit(cli, before, json_get_number(last, "store_bytes"));
	}
	json_decref(last);
	return code;
}

static int cmd_DB_COMPACT(struct cli *cli)
{
	struct admin_error error;
	json_t *stats;
	int code;
	enum err e = cli_ask(cli, "db.stats", NULL, &stats, &error);

	if (e == ERR_UNREACHABLE && !cli_names_socket_alone(cli))
		return compact_stopped(cli);
	if (e)
		return cli_fail(cli, &error);
	code = compact_running(cli, stats);
	json_decref(stats);
	return code;
}

static const struct cli_field DB_COMPACT_OUTPUT[] = {
	OUT("before_bytes", SIZE),
	OUT("after_bytes", SIZE),
	OUT_END,
};

const struct cli_command COMMAND_DB_COMPACT = {
	.words = "db compact",
	.group = CLI_GROUP_DATA,
	.arguments = "",
	.doc = "Reclaim the disk space of deleted data",
	.details = "The node may be running or stopped. A running node "
		   "compacts its database in the background, and the command "
		   "waits until it has finished. If the disk is almost full, "
		   "the command first releases the node's reserve file.",
	.is_local = true,
	.output = DB_COMPACT_OUTPUT,
	.run = cmd_DB_COMPACT,
};
