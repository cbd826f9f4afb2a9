/* The `members list` command. It can add columns from a registrar's invitation
 * files, such as email addresses for sending reminders. */
#include "cli/members/register.h"

#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/members/departures.h"
#include "cli/members/listed.h"
#include "cli/signing/resolve_id.h"

#include <string.h>

static const char *address_text(struct cli *cli, const json_t *row)
{
	(void)cli;
	return show_holder(json_get_text(row, "account"));
}

/* Node accounts are not holders. The register's columns do not apply. */
static void show_holders(struct cli *cli, const json_t *list)
{
	static const struct column COLUMNS[] = {
		{"HOLDER", "account", CELL_UNIT, NULL},
		{"ADDRESS", "account", CELL_TEXT, address_text},
	};
	json_t *holders = json_array(), *row;
	size_t i;

	json_array_foreach (list, i, row) {
		if (strncmp(address_text(cli, row), "0x", 2) == 0)
			json_array_append(holders, row);
	}
	SHOW_ROWS_OF(cli, "member", holders, COLUMNS);
	json_decref(holders);
	cli_note(cli, "note: only holders who have linked a voting key are "
		      "listed; `voter list` shows their power");
}

static void show_members(struct cli *cli, const json_t *list)
{
	static const struct column COLUMNS[] = {
		{"MEMBER", "account", CELL_UNIT, NULL},
		{"STATE", "state", CELL_TEXT, NULL},
		{"JOINED", "joined_ms", CELL_UNIT, NULL},
		{"INVITED BY", "invited_by", CELL_UNIT, NULL},
		{"ACT", "invited_act", CELL_NUMBER, NULL},
		{"FROM INVITATION FILE", NULL, CELL_TEXT, listed_text},
	};
	const int all = sizeof(COLUMNS) / sizeof(COLUMNS[0]);
	json_auto_t *marked = departures_mark(cli, list);

	show_rows_of(cli, "member", marked, COLUMNS,
		     cli_option(cli, "invitations") ? all : all - 1);
}

/* The node knows only public names, and must not learn what the files contain.
 */
static const char *local_search(const struct cli *cli)
{
	return cli_option(cli, "invitations") ? cli_option(cli, "search")
					      : NULL;
}

static int take_filter(struct cli *cli, json_t *params)
{
	const char *state = cli_option(cli, "state");
	const char *search = cli_option(cli, "search");

	if (cli_flag(cli, "not-voted"))
		json_put(params, "not_voted",
			 json_u64(cli_value(cli, "not-voted", 0)));
	if (state)
		json_put(params, "state", json_text(state, strlen(state)));
	if (search && !local_search(cli))
		json_put(params, "search", json_text(search, strlen(search)));
	return id_put_account(cli, params, "invited-by", "invited_by");
}

static int cmd_MEMBERS_LIST(struct cli *cli)
{
	json_t *params, *members = NULL;
	const char *search = local_search(cli);
	const uint64_t limit = cli_value(cli, "limit", 0);
	int failed;

	params = json_object();
	failed = take_filter(cli, params);
	if (!failed)
		failed =
			cli_call_pages(cli, "member.list", json_incref(params),
				       "members", search ? 0 : limit, &members);
	if (!failed)
		failed = listed_add(cli, members);
	if (!failed && search)
		listed_search(members, search, limit);
	if (!failed)
		failed = cli_emit(cli, json_incref(members),
				  cli_power_token(cli) ? show_holders
						       : show_members);
	json_decref(members);
	json_decref(params);
	return failed;
}

static const struct cli_option MEMBERS_LIST_OPTIONS[] = {
	{"not-voted", "NUMBER", false,
	 "List only members who can still vote on this proposal and have not "
	 "voted, in person or by proxy, and "
	 "invitations that can vote once accepted",
	 VALUE_SERIAL, 0, UINT32_MAX},
	{"state", "STATE", false,
	 "List only entries in this state: member, invited, excluded, left, "
	 "withdrawn, expired or outside"},
	{"search", "TEXT", false,
	 "List only names that contain this text, ignoring case and accents; "
	 "with --invitations, also search the files' columns, word by word"},
	{"invited-by", "MEMBER", false,
	 "List only members invited by this registrar"},
	OPTION_INVITATIONS,
	OPTION_LIMIT,
	OPTIONS_END};

const struct cli_command COMMAND_MEMBERS_LIST = {
	.words = "members list",
	.group = CLI_GROUP_MEMBERS,
	.arguments = "",
	.doc = "List members and invitations, or a token's holders",
	.options = MEMBERS_LIST_OPTIONS,
	.list = {RPC_MEMBER_LIST, "members[]"},
	.run = cmd_MEMBERS_LIST,
};
