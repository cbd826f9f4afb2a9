/* The emergency council: who sits in it, and its acts. */
#include "cli/signing/sign.h"

#include "base/protocol.h"
#include "cli/core/network_rules.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/members/explain.h"
#include "cli/signing/action_spec.h"
#include "cli/signing/payment_text.h"
#include "governance/offices/office.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* ---- Members ---- */

static void show_council(struct cli *cli, const json_t *c)
{
	const json_t *members = json_object_get(c, "members"), *key;
	size_t i, usable = 0;

	if (json_array_size(members) == 0) {
		puts("there is no council");
		return;
	}
	printf("an act needs %" PRIu64
	       " of %zu approvals to be executed immediately, or %" PRIu64
	       " after a delay\n",
	       json_get_number(c, "threshold"), json_array_size(members),
	       json_get_number(c, "threshold_delayed"));
	json_array_foreach (members, i, key) {
		struct public_key holder;

		if (json_get_key(key, &holder) &&
		    office_key_is_vacancy(&holder)) {
			puts("  (vacant)");
			continue;
		}

		const char *seat =
			explain_council_seat(cli, json_string_value(key));

		printf("  %s%s%s\n", show_account(cli, json_string_value(key)),
		       seat[0] ? ": " : "", seat);
		usable += !seat[0];
	}
	if (usable < json_array_size(members))
		printf("only %zu of %zu seats can be used\n", usable,
		       json_array_size(members));
}

/* ---- Acts ---- */

static const char *state_words(struct cli *cli, const json_t *act)
{
	static char text[96];
	const char *vote = json_get_text(act, "ratification_state");
	const char *state = json_get_text(act, "state");

	(void)cli;
	if (json_get_text(act, "failure")[0])
		snprintf(text, sizeof(text), "%s: %s", state,
			 json_get_text(act, "failure"));
	else if (strcmp(vote, "passed") == 0)
		snprintf(text, sizeof(text), "ratified");
	else if (strcmp(vote, "rejected") == 0)
		snprintf(text, sizeof(text), "%s",
			 json_get_text(act, "revert_failure")[0]
				 ? "rejected, revert failed"
				 : "rejected, reverted");
	else
		snprintf(text, sizeof(text), "%s", state);
	return text;
}

/* A later change of the council does not affect an act that has ended. */
static const char *approvals_text(struct cli *cli, const json_t *act)
{
	const char *state = json_get_text(act, "state");

	(void)cli;
	if (strcmp(state, "open") == 0 || strcmp(state, "delayed") == 0)
		return show_count(json_get_number(act, "approvals_of_members"));
	return show_count(json_array_size(json_object_get(act, "approvals")));
}

static void show_acts(struct cli *cli, const json_t *list)
{
	static const struct column COLUMNS[] = {
		{"#", "act", CELL_NUMBER, NULL},
		{"STATE", "state", CELL_TEXT, state_words},
		{"DUE", "due_ms", CELL_UNIT, NULL},
		{"APPROVALS", "approvals_of_members", CELL_NUMBER,
		 approvals_text},
		{"RATIFICATION", "ratification", CELL_NUMBER, NULL},
		{"TITLE", "title", CELL_TEXT, NULL},
	};

	SHOW_ROWS_OF(cli, "act", list, COLUMNS);
}

static int cmd_COUNCIL_LIST(struct cli *cli)
{
	return cli_list(cli, "council.acts", json_object(), "acts", show_acts);
}

const struct cli_command COMMAND_COUNCIL_LIST = {
	.words = "council list",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments = "",
	.doc = "List the emergency council's acts, newest first",
	.options = CLI_LIST_OPTIONS,
	.list = {RPC_COUNCIL_ACTS, "acts[]"},
	.run = cmd_COUNCIL_LIST,
};

static void show_act(struct cli *cli, const json_t *act)
{
	static const struct {
		const char *state, *label;
	} DUE[] = {{"open", "expires  "},
		   {"delayed", "executes "},
		   {"done", "done     "},
		   {"failed", "failed   "},
		   {"expired", "expired  "}};
	const json_t *key;
	uint64_t vote = json_get_number(act, "ratification");
	size_t i;

	printf("act #%" PRIu64 "  %s  \"%s\"\n", json_get_number(act, "act"),
	       state_words(cli, act), json_get_text(act, "title"));
	for (i = 0; i < sizeof(DUE) / sizeof(DUE[0]); i++)
		if (strcmp(json_get_text(act, "state"), DUE[i].state) == 0)
			printf("%s %s\n", DUE[i].label,
			       show_time(json_get_number(act, "due_ms")));
	json_array_foreach (json_object_get(act, "approvals"), i, key)
		printf("approved  %s\n",
		       show_account(cli, json_string_value(key)));
	if (vote)
		printf("vote      proposal #%" PRIu64 ", %s\n", vote,
		       json_get_text(act, "ratification_state"));
	payment_text_show_actions(cli, "action   ",
				  json_object_get(act, "actions"));
	payment_text_show_actions(cli, "revert   ",
				  json_object_get(act, "revert"));
}

static int cmd_COUNCIL_SHOW(struct cli *cli)
{
	struct err_text text = {""};
	uint32_t number;

	if (cli->word_count == 0)
		return cli_show(cli, "council.get", NULL, show_council);
	if (cli_word_ordinal(cli, 0, "acts", &number, &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);
	return cli_show(cli, "council.act", cli_params_number("act", number),
			show_act);
}

static const struct cli_field COUNCIL_SHOW_OUTPUT[] = {
	OUT_FROM("", "council.get"),
	OUT_FROM("", "council.act"),
	OUT_END,
};

const struct cli_command COMMAND_COUNCIL_SHOW = {
	.words = "council show",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_max = 1,
	.arguments = "[ACT]",
	.doc = "Show the emergency council or one of its acts",
	.details = "Without ACT, lists the council members and the number of "
		   "approvals that an act needs. A seat is marked as unusable "
		   "if its key was replaced.",
	.output = COUNCIL_SHOW_OUTPUT,
	.run = cmd_COUNCIL_SHOW,
};

/* ---- What a member signs ---- */

static int cmd_COUNCIL_APPROVE(struct cli *cli)
{
	struct payload payload = {.kind = PAYLOAD_COUNCIL_APPROVE};
	struct err_text text = {""};
	int failed = CLI_EXIT_OK;

	if (cli_word_ordinal(cli, 0, "acts", &payload.council_approve.act,
			     &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);
	if (!cli_signs_offline(cli))
		failed = rules_check_act(cli, "council.act",
					 payload.council_approve.act);
	return failed ? failed : cli_transact_show(cli, &payload);
}

const struct cli_command COMMAND_COUNCIL_APPROVE = {
	.words = "council approve",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "ACT",
	.doc = "Approve an act as a council member",
	.options = CLI_SIGN_OPTIONS,
	.output = TX_OUTPUT,
	.run = cmd_COUNCIL_APPROVE,
};

static enum err read_act(struct cli *cli, struct payload_council_act *act,
			 struct arena *arena, struct err_text *text)
{
	enum err e;

	act->title = cli_bytes(cli_option(cli, "title"));
	if (act->title.size == 0)
		return err_set(text, ERR_USAGE, "--title is required");
	e = action_specs_take(cli, "action", &act->actions, arena, text);
	if (!e && act->actions.count == 0)
		e = err_set(text, ERR_USAGE, "--action is required");
	if (!e)
		e = action_specs_take(cli, "revert", &act->revert, arena, text);
	if (!e && act->revert.count == 0)
		e = err_set(text, ERR_USAGE,
			    "--revert is required: give the actions that undo "
			    "the act");
	if (!e)
		e = actions_check(&act->actions, TYPE_EMERGENCY,
				  PROTOCOL_VERSION, text);
	if (!e)
		e = actions_check(&act->revert, TYPE_EMERGENCY,
				  PROTOCOL_VERSION, text);
	return e;
}

/* The number that the act got, which the other members need: that of the act
 * of this author and nonce. 0 when it is not among the newest. */
static uint64_t find_act(struct cli *cli, const json_t *sent)
{
	json_t *params = cli_params_number("limit", LIMIT_ACTS_OPEN);
	struct admin_error error;
	struct public_key author, key;
	const json_t *row;
	uint64_t number = 0;
	json_t *page;
	size_t i;

	if (cli_public_key(cli, cli_option(cli, "as"), &author) ||
	    cli_ask(cli, "council.acts", params, &page, &error))
		return 0;
	json_array_foreach (json_object_get(page, "acts"), i, row)
		if (json_get_key(json_object_get(row, "author"), &key) &&
		    public_key_equal(&author, &key) &&
		    json_get_number(row, "nonce") ==
			    json_get_number(sent, "nonce"))
			number = json_get_number(row, "act");
	json_decref(page);
	return number;
}

static void show_proposed(struct cli *cli, const json_t *sent)
{
	if (json_object_get(sent, "act"))
		printf("act #%" PRIu64 "\n", json_get_number(sent, "act"));
	cli_show_sent(cli, sent);
}

static int send_act(struct cli *cli, const struct payload *payload)
{
	json_t *sent;
	int failed = cli_transact(cli, payload, &sent);
	uint64_t number;

	if (failed || !sent)
		return failed;
	json_object_del(sent, "proposal");
	number = json_is_string(json_object_get(sent, "height"))
			 ? find_act(cli, sent)
			 : 0;
	if (number)
		json_put(sent, "act", json_integer((json_int_t)number));
	return cli_emit(cli, sent, show_proposed);
}

static int cmd_COUNCIL_ACT(struct cli *cli)
{
	struct payload payload = {.kind = PAYLOAD_COUNCIL_ACT};
	struct err_text text = {""};
	struct arena arena;
	int code;
	enum err e;

	arena_init(&arena, 2 * ACTION_SPECS_ARENA_BYTES);
	e = read_act(cli, &payload.council_act, &arena, &text);
	code = e ? cli_fail_code(cli, e, text.text) : send_act(cli, &payload);
	arena_fini(&arena);
	return code;
}

static const struct cli_option COUNCIL_ACT_OPTIONS[] = {
	OPTION_AS,
	{"title", "TEXT", false,
	 "Title: one line, at most 200 bytes (required)"},
	{"action", "SPEC", true,
	 "Action to execute, as for proposal submit (required)"},
	{"revert", "SPEC", true,
	 "Action that undoes the act if voters do not ratify it (required)"},
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};

const struct cli_command COMMAND_COUNCIL_ACT = {
	.words = "council act",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments = "",
	.doc = "Propose an emergency act as a council member",
	.details = "Proposing an act counts as your approval. An act is "
		   "executed once enough council members approve it, and is "
		   "then put to a ratification vote. If that vote rejects it, "
		   "the --revert actions are executed.",
	.options = COUNCIL_ACT_OPTIONS,
	.output = TX_OUTPUT,
	.run = cmd_COUNCIL_ACT,
};
