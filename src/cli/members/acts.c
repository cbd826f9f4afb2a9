/* The `members acts` command: the list of register acts, or one act in
 * detail. */
#include "cli/members/register.h"

#include "cli/core/network_rules.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/members/explain.h"
#include "cli/members/listed.h"
#include "cli/signing/resolve_id.h"

#include <inttypes.h>
#include <string.h>

static void show_acts(struct cli *cli, const json_t *list)
{
	static const struct column COLUMNS[] = {
		{"#", "act", CELL_NUMBER, NULL},
		{"PROPOSED", "created_ms", CELL_UNIT, NULL},
		{"BY", "author", CELL_UNIT, NULL},
		{"DESCRIPTION", NULL, CELL_TEXT, register_act_words},
		{"STATE", NULL, CELL_TEXT, register_state_words},
	};

	SHOW_ROWS_OF(cli, "register_act", list, COLUMNS);
}

/* An act from before version 9 does not store the end of its appeal period. */
static void show_appeal_period(struct cli *cli, const json_t *act)
{
	uint64_t until_ms = json_get_number(act, "appeal_until_ms"), period_ms;

	if (strcmp(json_get_text(act, "state"), "done") != 0)
		return;
	if (!until_ms && rules_param(cli, "register.appeal_ms", &period_ms))
		until_ms = json_get_number(act, "due_ms") + period_ms;
	if (until_ms)
		printf("appeals   until %s\n", show_time(until_ms));
}

static void show_act(struct cli *cli, const json_t *act)
{
	static const struct column INVITATIONS[] = {
		{"INVITATION", "invitation", CELL_TEXT, NULL},
		{"STATE", "state", CELL_TEXT, NULL},
		{"NAME", "name", CELL_TEXT, NULL},
		{"FROM INVITATION FILE", NULL, CELL_TEXT, listed_text},
	};
	const int all = sizeof(INVITATIONS) / sizeof(INVITATIONS[0]);
	const json_t *invitations = json_object_get(act, "invitations"), *key;
	size_t i;

	register_tell_act(cli, stdout, act);
	explain_replacement(cli, stdout, "          ", act);
	printf("proposed  %s\n", show_time(json_get_number(act, "created_ms")));
	if (json_get_text(act, "ground")[0]) {
		fputs("reason    ", stdout);
		put_indented(json_get_text(act, "ground"), 10);
	}
	if (json_get_text(act, "new_key")[0])
		printf("new key   %s\n", json_get_text(act, "new_key"));
	json_array_foreach (json_object_get(act, "approvals"), i, key)
		printf("approved  %s\n",
		       show_account(cli, json_string_value(key)));
	show_appeal_period(cli, act);
	if (json_get_number(act, "appeal"))
		printf("appeal    proposal #%" PRIu64 ", %s\n",
		       json_get_number(act, "appeal"),
		       json_get_text(act, "appeal_state"));
	if (json_array_size(invitations) > 0)
		show_rows(cli, invitations, INVITATIONS,
			  cli_option(cli, "invitations") ? all : all - 1);
}

static void note_unlisted(struct cli *cli, const json_t *invitations)
{
	const json_t *row;
	size_t i, count = 0;

	json_array_foreach (invitations, i, row)
		count += !listed_text(cli, row)[0];
	if (count > 0)
		cli_note(cli,
			 "--invitations names nobody for %s of this act; ask "
			 "its author before you approve it",
			 show_some(count, "invitation"));
}

static int review_act(struct cli *cli)
{
	json_t *act = NULL;
	uint64_t number;
	int failed;

	if (cli->word_count == 0 || !cli_shown_number(cli->words[0], &number))
		return cli_fail_code(
			cli, ERR_USAGE,
			"--invitations needs the number of an act");
	failed = cli_call(cli, "register.act", cli_params_number("act", number),
			  &act);
	if (!failed)
		failed = listed_add(cli, json_object_get(act, "invitations"));
	if (!failed) {
		note_unlisted(cli, json_object_get(act, "invitations"));
		failed = cli_emit(cli, json_incref(act), show_act);
	}
	json_decref(act);
	return failed;
}

static int cmd_MEMBERS_ACTS(struct cli *cli)
{
	json_t *params;
	int failed;

	if (cli_option(cli, "invitations"))
		return review_act(cli);
	if (cli->word_count > 0)
		return cli_show_numbered(cli, "register.act", "act", show_act);
	params = json_object();
	if (cli_flag(cli, "pending"))
		json_put(params, "pending", json_true());
	failed = id_put_account(cli, params, "about", "account");
	if (!failed)
		failed = id_put_account(cli, params, "waiting-for", "approver");
	if (failed) {
		json_decref(params);
		return failed;
	}
	return cli_list(cli, "register.acts", params, "acts", show_acts);
}

static const struct cli_option MEMBERS_ACTS_OPTIONS[] = {
	{"pending", NULL, false, "List only acts that are still pending"},
	{"about", "MEMBER", false, "List only acts about this member"},
	{"waiting-for", "MEMBER", false,
	 "List only acts that this registrar or guardian can approve"},
	OPTION_INVITATIONS,
	OPTION_LIMIT,
	OPTIONS_END};

const struct cli_command COMMAND_MEMBERS_ACTS = {
	.words = "members acts",
	.group = CLI_GROUP_MEMBERS,
	.arguments_max = 1,
	.arguments = "[ACT]",
	.doc = "List acts of the membership register, or show one",
	.details = "An act is a change to the membership register, such as an "
		   "invitation, an exclusion or a key replacement. The newest "
		   "act is listed first.",
	.options = MEMBERS_ACTS_OPTIONS,
	.list = {RPC_REGISTER_ACTS, "acts[]"},
	.output = OUTPUT_OF("register.act"),
	.run = cmd_MEMBERS_ACTS,
};
