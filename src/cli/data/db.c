/* The `db stats` command: the size of the store, and its growth. */
#include "cli/core/cli.h"

#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/data/set_aside.h"
#include "db/snapshot_file.h"
#include "governance/params.h"
#include "storage/datadir.h"
#include "storage/reserve.h"

#include <stdio.h>

static void show_figures(struct cli *cli, const json_t *o)
{
	struct table *t = table_new(2);
	const char *name;
	json_t *value;

	(void)cli;
	json_object_foreach ((json_t *)(uintptr_t)o, name, value) {
		if (!json_is_string(value))
			continue;
		table_cell(t, name);
		table_cell(t, show_thousands(json_string_value(value)));
	}
	table_right(t, 1);
	table_print(&t, stdout);
}

static const char *bytes_of(const json_t *o, const char *name)
{
	return show_bytes(json_get_number(o, name));
}

static const char *time_of(const json_t *o, const char *name)
{
	return show_duration(json_get_number(o, name));
}

static void show_sizes(const json_t *o)
{
	static const char *const KINDS[] = {"state",	"ballots", "blocks",
					    "indexes",	"proofs",  "unsorted",
					    "snapshots"};
	uint64_t total = 0;
	char name[32];

	for (size_t i = 0; i < sizeof(KINDS) / sizeof(KINDS[0]); i++) {
		snprintf(name, sizeof(name), "%s_bytes", KINDS[i]);
		printf("%-10s %10s\n", KINDS[i], bytes_of(o, name));
		total += json_get_number(o, name);
	}
	printf("total      %10s\n", show_bytes(total));
	printf("free       %10s\n", bytes_of(o, "free_bytes"));
	if (json_object_get(o, "reserve_bytes"))
		printf("reserve    %10s\n", bytes_of(o, "reserve_bytes"));
}

static void show_delays(const json_t *o)
{
	if (json_get_number(o, "unsorted_bytes") > 0 &&
	    json_get_number(o, "blocks_bytes") == 0)
		puts("note       the blocks and other recent writes still "
		     "count as unsorted");
	if (json_get_number(o, "pruning_blocked"))
		puts("pruning    blocked; run `bcai-gov doctor` for the cause");
	else if (json_get_number(o, "overdue_ms"))
		printf("pruning    %s behind\n", time_of(o, "overdue_ms"));
	if (json_get_number(o, "ageing_lag_ms") >= MS_HOUR)
		printf("ageing     delayed by %s, after downtime or a clock "
		       "jump\n",
		       time_of(o, "ageing_lag_ms"));
	if (json_get_number(o, "votes_lacking"))
		printf("missing    the ballots of %s of the closed votes\n",
		       show_count(json_get_number(o, "votes_lacking")));
}

static void show_growth(const json_t *o)
{
	if (!json_object_get(o, "growth_bytes_per_day")) {
		puts("growth     unknown: too few blocks so far");
		return;
	}
	printf("growth     %s per day, ", bytes_of(o, "growth_bytes_per_day"));
	if (json_get_number(o, "growth_measured_ms"))
		printf("measured over the last %s",
		       time_of(o, "growth_measured_ms"));
	else
		printf("initial estimate");
	if (json_get_number(o, "level_in_ms"))
		printf("; block storage stops growing in %s, then %s per day",
		       time_of(o, "level_in_ms"),
		       bytes_of(o, "lasting_bytes_per_day"));
	else if (json_object_get(o, "level_in_ms"))
		printf("; block storage has stopped growing");
	if (json_object_get(o, "full_in_ms"))
		printf("\nfull       in %s\n", time_of(o, "full_in_ms"));
	else
		puts("\nfull       not at this rate");
}

static void show_stats(struct cli *cli, const json_t *o)
{
	show_sizes(o);
	printf("retention  %s; %s of blocks stored, from height %s\n",
	       json_get_number(o, "keep_ms") ? time_of(o, "keep_ms") : "all",
	       time_of(o, "held_ms"),
	       show_count(json_get_number(o, "first_height")));
	show_delays(o);
	show_growth(o);
	set_aside_show(o);
	if (cli_flag(cli, "counters")) {
		putchar('\n');
		show_figures(cli, o);
	}
}

static void show_files(struct cli *cli, const json_t *o)
{
	printf("database   %10s\nsnapshots  %10s\nfree       %10s\n"
	       "reserve    %10s\n\n"
	       "no node responds at %s, so only the sizes of the files are "
	       "shown\n",
	       bytes_of(o, "store_bytes"), bytes_of(o, "snapshots_bytes"),
	       bytes_of(o, "free_bytes"), bytes_of(o, "reserve_bytes"),
	       cli->socket);
	set_aside_show(o);
}

/* Does not open the store, because that needs free space. */
static int emit_files(struct cli *cli)
{
	const char *dir = cli->data_dir;
	json_t *o = json_object();

	json_put(o, "offline", json_true());
	json_put(o, "store_bytes", json_u64(data_dir_bytes(dir, "db")));
	json_put(o, "snapshots_bytes",
		 json_u64(data_dir_bytes(dir, SNAPSHOT_FOLDER)));
	json_put(o, "free_bytes", json_u64(data_dir_free_bytes(dir)));
	json_put(o, "reserve_bytes", json_u64(reserve_bytes(dir)));
	set_aside_put(o, dir);
	return cli_emit(cli, o, show_files);
}

static int cmd_DB_STATS(struct cli *cli)
{
	struct admin_error error;
	json_t *stats;
	const enum err e = cli_ask(cli, "db.stats", NULL, &stats, &error);

	if (e == ERR_UNREACHABLE && !cli_names_socket_alone(cli) &&
	    file_is_there(cli->data_dir, "genesis.json"))
		return emit_files(cli);
	if (!e && !cli_names_socket_alone(cli))
		set_aside_put(stats, cli->data_dir);
	return e ? cli_fail(cli, &error) : cli_emit(cli, stats, show_stats);
}

static const struct cli_option DB_STATS_OPTIONS[] = {
	{"counters", NULL, false,
	 "Also list the raw counters, which JSON output always contains"},
	OPTIONS_END};

static const struct cli_field DB_STATS_OUTPUT[] = {
	OUT("store_bytes", SIZE),
	OUT("snapshots_bytes", SIZE),
	OUT("free_bytes", SIZE),
	OUT("reserve_bytes", SIZE),
	OUT("set_aside.bytes", SIZE),
	OUT_FROM("", "db.stats"),
	OUT_END,
};

const struct cli_command COMMAND_DB_STATS = {
	.words = "db stats",
	.group = CLI_GROUP_DATA,
	.arguments = "",
	.doc = "Show database size, growth and time to a full disk",
	.details = "If the node is stopped, shows only the sizes of its files "
		   "and the free space.",
	.options = DB_STATS_OPTIONS,
	.is_local = true,
	.output = DB_STATS_OUTPUT,
	.run = cmd_DB_STATS,
};
