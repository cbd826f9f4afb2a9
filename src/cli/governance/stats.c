/* Totals of the agreed state. */
#include "cli/core/cli.h"

#include "cli/core/amounts.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/signing/resolve_id.h"

#include <stdio.h>

/* Whatever became of it then. */
static uint64_t passed_in(const json_t *states)
{
	static const char *const PASSED[] = {"passed", "queued", "executed",
					     "execution-failed"};
	uint64_t sum = 0;

	for (size_t i = 0; i < sizeof(PASSED) / sizeof(PASSED[0]); i++)
		sum += json_get_number(states, PASSED[i]);
	return sum;
}

static void show_types(const json_t *types)
{
	static const char *const HEAD[] = {"TYPE",	"MECHANISM",
					   "PROPOSALS", "IN VOTING",
					   "PASSED",	"REJECTED"};
	struct table *t = table_new(6);
	const char *name;
	json_t *row;

	table_head(t, HEAD);
	for (int i = 2; i < 6; i++)
		table_right(t, i);
	json_object_foreach ((json_t *)(uintptr_t)types, name, row) {
		const json_t *states = json_object_get(row, "states");

		table_cell(t, name);
		table_cell(t, json_get_text(row, "mechanism"));
		table_cell(t, show_count(json_get_number(row, "proposals")));
		table_cell(t, show_count(json_get_number(states, "voting")));
		table_cell(t, show_count(passed_in(states)));
		table_cell(t, show_count(json_get_number(states, "rejected")));
	}
	putchar('\n');
	table_print(&t, stdout);
}

static void show_turnouts(struct cli *cli, const json_t *list)
{
	static const struct column COLUMNS[] = {
		{"#", "proposal", CELL_NUMBER, NULL},
		{"TYPE", "type", CELL_TEXT, NULL},
		{"STATE", "state", CELL_TEXT, NULL},
		{"ENDED", "voting_end_ms", CELL_UNIT, NULL},
		{"BALLOTS", "ballots", CELL_NUMBER, NULL},
		{"TURNOUT", "turnout_ppm", CELL_UNIT, NULL},
	};

	if (json_array_size(list) == 0)
		return;
	putchar('\n');
	SHOW_ROWS_OF(cli, "stats.get:turnout", list, COLUMNS);
}

static void show_holdings(const json_t *s)
{
	printf("stake         %s\n", show_tokens(json_get_text(s, "stake")));
	printf("reputation    %s\n",
	       show_amount(json_get_text(s, "reputation"), 3, "point"));
	printf("deposits      %s locked; the next proposal locks %s\n",
	       show_tokens(json_get_text(s, "deposits")),
	       show_decimal(json_get_text(s, "deposit_next"),
			    amounts_places(UNIT_TOKENS)));
	printf("treasury      %s\n", show_tokens(json_get_text(s, "treasury")));
}

static void show_stats(struct cli *cli, const json_t *s)
{
	const json_t *states = json_object_get(s, "states");
	const json_t *ended = json_object_get(s, "ended");
	bool listed = false;
	const char *name;
	json_t *count;

	printf("height        %s, %s\n",
	       show_thousands(json_get_text(s, "height")),
	       show_time(json_get_number(s, "block_time_ms")));
	printf("epoch         %s (governance), ends %s\n",
	       show_count(json_get_number(s, "epoch")),
	       show_time(json_get_number(s, "epoch_ends_ms")));
	printf("accounts      %s", show_count(json_get_number(s, "accounts")));
	if (!cli_power_token(cli))
		printf(", of which %s may vote",
		       show_count(json_get_number(s, "voters")));
	putchar('\n');
	if (cli_power_token(cli))
		printf("supply        %s\n",
		       show_tokens(json_get_text(s, "stake")));
	else if (cli_counts_heads(cli))
		puts("votes         one for each member");
	else
		show_holdings(s);
	printf("transactions  %s\n",
	       show_thousands(json_get_text(s, "transactions")));
	printf("ballots       %s\n",
	       show_thousands(json_get_text(s, "ballots")));
	printf("proposals     %s", show_count(json_get_number(s, "proposals")));
	json_object_foreach ((json_t *)(uintptr_t)states, name, count) {
		if (json_integer_value(count) == 0)
			continue;
		printf("%s%lld %s", listed ? ", " : " (",
		       (long long)json_integer_value(count), name);
		listed = true;
	}
	puts(listed ? ")" : "");
	if (json_get_number(ended, "votes") > 0 && cli_power_token(cli))
		printf("votes ended   %s, mean turnout %s of the supply\n",
		       show_count(json_get_number(ended, "votes")),
		       show_ppm(json_get_number(ended, "turnout_ppm")));
	else if (json_get_number(ended, "votes") > 0)
		printf("votes ended   %s, mean turnout %s of the voting power, "
		       "own and delegated; %s of eligible accounts cast a "
		       "ballot\n",
		       show_count(json_get_number(ended, "votes")),
		       show_ppm(json_get_number(ended, "turnout_ppm")),
		       show_percent(json_get_text(ended, "ballots"),
				    json_get_text(ended, "eligible")));
	show_types(json_object_get(s, "types"));
	show_turnouts(cli, json_object_get(s, "turnout"));
}

static int cmd_STATS(struct cli *cli)
{
	return cli_show(cli, "stats.get", NULL, show_stats);
}

const struct cli_command COMMAND_STATS = {
	.words = "stats",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments = "",
	.doc = "Show totals for accounts, proposals and turnout",
	.output = OUTPUT_OF("stats.get"),
	.run = cmd_STATS,
};
