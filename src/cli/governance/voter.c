/* An account: what it has, what it voted, and who has most. */
#include "cli/core/cli.h"

#include "base/arena.h"
#include "cli/core/amounts.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/governance/tally.h"
#include "cli/governance/voter_power.h"
#include "cli/members/explain.h"
#include "cli/signing/byte_budget.h"
#include "cli/signing/pending_key.h"
#include "cli/signing/resolve_id.h"
#include "cli/elections/summary.h"
#include "cli/core/choices.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define RECENT	       10u
#define RECENT_WAIT_MS 500u
#define PAGE_ROWS      200u

/* --- One account --- */

static void show_recent_ballots(const json_t *list)
{
	const json_t *row;
	size_t i;

	json_array_foreach (list, i, row) {
		printf("%s#%" PRIu64 " %s", i ? ", " : "ballots     ",
		       json_get_number(row, "proposal"), choice_text(row, row));
	}
	if (json_array_size(list) > 0)
		putchar('\n');
}

static void show_recent_proposals(const json_t *list)
{
	const json_t *row;
	size_t i;

	json_array_foreach (list, i, row) {
		const char *label = i ? "            " : "proposals   ";

		printf("%s#%" PRIu64 " \"%s\" %s\n", label,
		       json_get_number(row, "proposal"),
		       json_get_text(row, "title"),
		       json_get_text(row, "state"));
	}
}

static void show_delegating(struct cli *cli, const json_t *v)
{
	const json_t *list = json_object_get(v, "delegations"), *row;
	const json_t *received = json_object_get(v, "delegations_received");
	uint64_t count = json_get_number(received, "count");
	size_t i;

	json_array_foreach (list, i, row) {
		const char *to = json_get_text(row, "target");

		fputs(i ? ", " : "delegates   ", stdout);
		printf("%s to %s", json_get_text(row, "kind"),
		       to[0] ? show_account(cli, to) : "nobody");
	}
	if (json_array_size(list) > 0)
		putchar('\n');
	if (count > 0)
		printf("received    %s\n", show_some(count, "delegation"));
}

static void show_lots(const json_t *v)
{
	const json_t *list = json_object_get(v, "lots"), *row;
	size_t i;

	if (json_get_number(v, "stake_locked") > 0)
		printf("locked      %s\n",
		       show_tokens(json_get_text(v, "stake_locked")));
	json_array_foreach (list, i, row) {
		printf("%s%s on %s\n", i ? "            " : "matures     ",
		       show_tokens(json_get_text(row, "amount")),
		       show_time(json_get_number(row, "mature_ms")));
	}
}

static void show_main_chain(const json_t *v)
{
	const json_t *list = json_object_get(v, "withdrawals"), *row;
	const char *address = json_get_text(v, "eth_address");
	size_t i;

	if (address[0])
		printf("address     %s%s\n", address,
		       json_get_flag(v, "wallet_recovery")
			       ? ", can replace the key"
			       : "");
	json_array_foreach (list, i, row) {
		printf("%s%s to %s, ", i ? "            " : "withdrawal  ",
		       show_tokens(json_get_text(row, "amount")),
		       json_get_text(row, "to"));
		if (strcmp(json_get_text(row, "state"), "waiting") == 0)
			printf("due %s\n",
			       show_time(json_get_number(row, "due_ms")));
		else
			puts("in a chain batch; see execution list");
	}
	if (json_array_size(list) > 0)
		puts("            the gateway may add a delay above its daily "
		     "limit; see chain policy");
}

/* The rest of the line: what is left of it, and when. */
static void show_decay(const json_t *decay)
{
	if (json_get_number(decay, "left") > 0 &&
	    json_get_number(decay, "kept_bp") < 10000)
		printf(", decaying to %s on %s",
		       show_decimal(json_get_text(decay, "left"), 3),
		       show_time(json_get_number(decay, "at_ms")));
	putchar('\n');
}

static void show_holdings(const json_t *v)
{
	printf("stake       %s (%s mature)\n",
	       show_tokens(json_get_text(v, "stake")),
	       show_decimal(json_get_text(v, "stake_mature"),
			    amounts_places(UNIT_TOKENS)));
	show_lots(v);
	show_main_chain(v);
	printf("reputation  %s points",
	       show_decimal(json_get_text(v, "reputation"), 3));
	show_decay(json_object_get(v, "reputation_decay"));
}

static void show_right(const json_t *v)
{
	const char *state = json_get_text(v, "state");

	fputs("may vote    ", stdout);
	if (json_get_flag(v, "eligible"))
		puts(json_get_flag(v, "one_member_one_vote")
			     ? "yes (one member, one vote)"
			     : "yes");
	else if (json_get_flag(v, "excluded"))
		printf("no: %s\n", state[0] && strcmp(state, "outside") != 0
					   ? state
					   : "excluded");
	else
		puts("no");
}

static void show_voter(struct cli *cli, const json_t *v)
{
	const json_t *part = json_object_get(v, "participation");

	explain_wallet_limit(cli, v, 0);
	printf("account     %s (%s)\n", json_get_text(v, "account"),
	       show_account(cli, json_get_text(v, "account")));
	if (!voter_show_token_power(cli, v)) {
		if (!json_get_flag(v, "one_member_one_vote"))
			show_holdings(v);
		show_right(v);
	}
	voter_show_exclusion(cli, json_get_text(v, "state"));
	if (!cli_power_token(cli))
		printf("voted on    %" PRIu64 " of %s\n",
		       json_get_number(part, "voted"),
		       show_some(json_get_number(part, "eligible"),
				 "proposal"));
	show_delegating(cli, v);
	show_recent_ballots(json_object_get(v, "ballots"));
	if (json_object_get(v, "lacking"))
		printf("incomplete  %s\n", json_get_text(v, "lacking"));
	show_recent_proposals(json_object_get(v, "proposals"));
	if (json_get_number(v, "bytes_limit") > 0)
		printf("budget      %s of %s bytes used in this governance "
		       "epoch; resets %s\n",
		       show_count(json_get_number(v, "bytes_used")),
		       show_count(json_get_number(v, "bytes_limit")),
		       show_time(byte_budget_reset_ms(v)));
	printf("nonce       %s\n", json_get_text(v, "nonce"));
}

/* Its newest rows of a list, as a member of `voter`; "lacking" says why
 * when the node cannot give them all yet. */
static int add_recent(struct cli *cli, json_t *voter, const char *method,
		      const char *parameter, const char *member)
{
	json_t *params =
		cli_params_text(parameter, json_get_text(voter, "account"));
	struct admin_error lacking;
	json_t *rows;
	int failed = cli_call_pages_held(cli, method, params, member, RECENT,
					 RECENT_WAIT_MS, &rows, &lacking);

	if (lacking.code)
		json_put(voter, "lacking",
			 json_text(lacking.message, strlen(lacking.message)));
	if (!failed)
		json_put(voter, member, rows);
	return failed;
}

/* {name: the key that the first word names}; NULL when the error was told. */
static json_t *params_account(struct cli *cli, int *failed)
{
	struct public_key key;

	*failed = id_account(cli, cli->words[0], &key);
	return *failed ? NULL : id_params_account(&key);
}

static int cmd_VOTER_SHOW(struct cli *cli)
{
	json_t *voter;
	int failed;
	json_t *params = params_account(cli, &failed);

	if (!failed)
		failed = cli_call(cli, "voter.get", params, &voter);
	if (failed)
		return failed;
	failed = add_recent(cli, voter, "voter.ballots", "account", "ballots");
	if (!failed)
		failed = add_recent(cli, voter, "proposal.list", "proposer",
				    "proposals");
	if (!failed)
		return cli_emit(cli, voter, show_voter);
	json_decref(voter);
	return failed;
}

static const struct cli_field VOTER_SHOW_OUTPUT[] = {
	OUT_FROM("", "voter.get"),
	OUT_FROM("ballots", "voter.ballots:ballots"),
	OUT_FROM("proposals", "proposal"),
	OUT_END,
};

const struct cli_command COMMAND_VOTER_SHOW = {
	.words = "voter show",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "KEY|PUBKEY",
	.doc = "Show an account's stake, nonce and recent activity",
	.details = "Also shows the account's byte "
		   "budget. The budget never prevents an objection, an "
		   "appeal, a first ballot, or a changed ballot without "
		   "--reason.",
	.output = VOTER_SHOW_OUTPUT,
	.run = cmd_VOTER_SHOW,
};

static bool has_reasons(const json_t *ballots)
{
	for (size_t i = 0; i < json_array_size(ballots); i++)
		if (json_get_text(json_array_get(ballots, i), "reason")[0])
			return true;
	return false;
}

static void show_ballots(struct cli *cli, const json_t *list)
{
	struct column columns[9] = {
		{"#", "proposal", CELL_NUMBER, NULL},
		{"TYPE", "type", CELL_TEXT, NULL},
		{"STATE", "state", CELL_TEXT, NULL},
		{"CHOICE", "choice", CELL_TEXT, summary_ballot_cell},
	};
	int count = 4 + tally_power_columns(cli, columns + 4, list);

	columns[count++] =
		(struct column){"HEIGHT", "height", CELL_NUMBER, NULL};
	columns[count++] =
		(struct column){"CHANGES", "changes", CELL_NUMBER, NULL};
	if (has_reasons(list))
		columns[count++] =
			(struct column){"REASON", "reason", CELL_TEXT, NULL};
	show_rows(cli, list, columns, count);
}

static int cmd_VOTER_BALLOTS(struct cli *cli)
{
	int failed;
	json_t *params = params_account(cli, &failed);

	return failed ? failed
		      : cli_list(cli, "voter.ballots", params, "ballots",
				 show_ballots);
}

const struct cli_command COMMAND_VOTER_BALLOTS = {
	.words = "voter ballots",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "KEY|PUBKEY",
	.doc = "List an account's ballots, newest proposal first",
	.details = "SHARE is the account's own voting power, without "
		   "delegations, as a share of that proposal's total. "
		   "DELEGATED is the delegated voting power that counts with "
		   "the ballot, and appears only if there is any. JSON, "
		   "CSV and TSV output has the exact weights.",
	.options = CLI_LIST_OPTIONS,
	.list = {RPC_VOTER_BALLOTS, "ballots[]"},
	.run = cmd_VOTER_BALLOTS,
};

/* --- Where it stands --- */

/* The error was told; the return is the exit code. */
static int take_params(struct cli *cli, json_t **params)
{
	struct err_text text = {""};
	struct public_key key;
	uint32_t number = 0;
	int failed;

	*params = NULL;
	if (cli->word_count > 1 &&
	    cli_word_ordinal(cli, 1, "proposals", &number, &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);
	failed = id_account(cli, cli->words[0], &key);
	if (failed)
		return failed;
	*params =
		number ? cli_params_number("proposal", number) : json_object();
	json_put(*params, "account", json_key(&key));
	return 0;
}

static int take_voter_params(struct cli *cli, json_t **params)
{
	struct public_key key, account;
	const int failed = take_params(cli, params);

	if (failed)
		return failed;
	if (cli->format == FORMAT_TABLE)
		json_put(*params, "eligibility", json_true());
	if (json_get_key(json_object_get(*params, "account"), &key) &&
	    pending_key_account(cli, &account, &key)) {
		json_put(*params, "account", json_key(&account));
		json_put(*params, "pending_key", json_true());
	}
	return CLI_EXIT_OK;
}

static int cmd_VOTER_POWER(struct cli *cli)
{
	json_t *params;
	int failed = take_voter_params(cli, &params);

	return failed ? failed
		      : cli_show(cli, "voter.power", params, voter_show_power);
}

const struct cli_command COMMAND_VOTER_POWER = {
	.words = "voter power",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 2,
	.arguments = "KEY|PUBKEY [N]",
	.doc = "Show an account's own and delegated voting power",
	.details = "With N, shows the account's voting power in proposal N. "
		   "Otherwise shows its current voting power.",
	.output = OUTPUT_OF("voter.power"),
	.run = cmd_VOTER_POWER,
};

static int cmd_VOTER_AGENDA(struct cli *cli)
{
	json_t *params;
	int failed = take_voter_params(cli, &params);

	if (failed)
		return failed;
	json_put(params, "indirect", json_true());
	return cli_list(cli, "voter.agenda", params, "votes",
			voter_show_agenda);
}

const struct cli_command COMMAND_VOTER_AGENDA = {
	.words = "voter agenda",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "KEY|PUBKEY",
	.doc = "List open and upcoming votes for an account",
	.details = "For each proposal, shows the account's voting power, its "
		   "ballot, and any delegate who has voted on its behalf.",
	.options = CLI_LIST_OPTIONS,
	.list = {RPC_VOTER_AGENDA, "votes[]"},
	.run = cmd_VOTER_AGENDA,
};

static int cmd_VOTER_BALLOT(struct cli *cli)
{
	json_t *params;
	int failed = take_params(cli, &params);

	return failed ? failed
		      : cli_show(cli, "vote.get", params, voter_show_ballot);
}

const struct cli_command COMMAND_VOTER_BALLOT = {
	.words = "voter ballot",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 2,
	.arguments_max = 2,
	.arguments = "KEY|PUBKEY N",
	.doc = "Show an account's ballot on one proposal",
	.details = "N is the proposal number. The output includes the "
		   "transaction that cast the ballot.",
	.output = OUTPUT_OF("vote.get"),
	.run = cmd_VOTER_BALLOT,
};

/* --- The largest --- */

static const char *voted_text(struct cli *cli, const json_t *row)
{
	(void)cli;
	return show_count(json_get_number(json_object_get(row, "participation"),
					  "voted"));
}

static bool has_maturing(const json_t *list)
{
	const json_t *row;
	size_t i;

	json_array_foreach (list, i, row)
		if (json_get_number(row, "stake_maturing") > 0)
			return true;
	return false;
}

static const char *address_cell(struct cli *cli, const json_t *row)
{
	const char *account = json_get_text(row, "account");
	const char *address = show_holder(account);

	(void)cli;
	return address == account ? "–" : address;
}

/* The ledger knows only the power that a holder has requested recently. */
static const char *power_cell(struct cli *cli, const json_t *row)
{
	(void)cli;
	return json_get_flag(row, "power_unknown")
		       ? "unknown"
		       : amounts_show_power(json_get_text(row, "stake"), row);
}

static void show_voters(struct cli *cli, const json_t *list)
{
	static const struct column COLUMNS[] = {
		{"ACCOUNT", "account", CELL_UNIT, NULL},
		{"TOKENS", "stake", CELL_UNIT, NULL},
		{"REPUTATION", "reputation", CELL_UNIT, NULL},
		{"VOTED ON", "participation", CELL_NUMBER, voted_text},
		{"MATURING", "stake_maturing", CELL_UNIT, NULL}, /* optional */
	};
	static const struct column OF_MEMBERS[] = {
		{"ACCOUNT", "account", CELL_UNIT, NULL},
		{"VOTES", "stake", CELL_NUMBER, NULL},
		{"VOTED ON", "participation", CELL_NUMBER, voted_text},
	};
	static const struct column OF_HOLDERS[] = {
		{"ACCOUNT", "account", CELL_UNIT, NULL},
		{"ADDRESS", "account", CELL_TEXT, address_cell},
		{"POWER", "stake", CELL_NUMBER, power_cell},
	};

	if (cli_power_token(cli))
		SHOW_ROWS_OF(cli, "voter.list:voters", list, OF_HOLDERS);
	else if (cli_counts_heads(cli))
		SHOW_ROWS_OF(cli, "voter.list:voters", list, OF_MEMBERS);
	else
		show_rows_of(cli, "voter.list:voters", list, COLUMNS,
			     (int)(sizeof(COLUMNS) / sizeof(COLUMNS[0])) -
				     !has_maturing(list));
}

struct rank {
	uint64_t value;
	size_t row;
};

static int largest_first(const void *left, const void *right)
{
	const struct rank *a = left, *b = right;

	if (a->value != b->value)
		return a->value < b->value ? 1 : -1;
	return (a->row > b->row) - (a->row < b->row);
}

/* Ranks shift between pages, and would lose or repeat an account. So more than
 * a page is fetched in the order of the register, and sorted here. */
static int list_many(struct cli *cli, const char *by, uint64_t limit)
{
	json_t *all, *sorted;
	struct rank *ranks;
	size_t count;
	int failed = cli_call_pages(cli, "voter.list",
				    cli_params_text("by", "index"), "voters", 0,
				    &all);

	if (failed)
		return failed;
	count = json_array_size(all);
	ranks = mem_alloc((count + 1) * sizeof(*ranks));
	for (size_t i = 0; i < count; i++)
		ranks[i] = (struct rank){
			json_get_number(json_array_get(all, i), by), i};
	qsort(ranks, count, sizeof(*ranks), largest_first);
	sorted = json_array();
	for (size_t i = 0; i < count && (limit == 0 || i < limit); i++)
		json_array_append(sorted, json_array_get(all, ranks[i].row));
	free(ranks);
	json_decref(all);
	return cli_emit(cli, sorted, show_voters);
}

static int cmd_VOTER_LIST(struct cli *cli)
{
	const char *by = cli_option(cli, "by");
	/* A spreadsheet would pass the first hundred off as all. */
	const uint64_t limit =
		cli_value(cli, "limit", cli->format == FORMAT_CSV ? 0 : 100);
	json_t *params;

	if (by && strcmp(by, "stake") != 0 && strcmp(by, "reputation") != 0)
		return cli_fail_code(cli, ERR_RPC_PARAMS,
				     "--by must be stake or reputation");
	if (limit == 0 || limit > PAGE_ROWS)
		return list_many(cli, by ? by : "stake", limit);
	params = cli_params_number("limit", limit);
	if (by)
		json_put(params, "by", json_text(by, strlen(by)));
	return cli_list_whole(cli, "voter.list", params, "voters", show_voters);
}

static const struct cli_option VOTERS_OPTIONS[] = {
	{"by", "WHAT", false, "Sort by stake or reputation (default: stake)"},
	{"limit", "N", false,
	 "Show at most N accounts; 0 shows all (default: 100, or all with -o "
	 "csv)",
	 VALUE_NUMBER, 0, UINT32_MAX},
	OPTIONS_END};

const struct cli_command COMMAND_VOTER_LIST = {
	.words = "voter list",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments = "",
	.doc = "List accounts by stake or reputation",
	.options = VOTERS_OPTIONS,
	.list = {RPC_VOTER_LIST, "voters[]"},
	.run = cmd_VOTER_LIST,
};
