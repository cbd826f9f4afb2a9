/* The `members list` command. It can add columns from a registrar's invitation
 * files, such as email addresses for sending reminders. */
#include "cli/members/register.h"

#include "base/hex.h"
#include "cli/core/csv.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/members/invitations.h"
#include "cli/signing/resolve_id.h"

#include <string.h>

#define LISTED_BYTES 128

/* --- The columns of --invitations --- */

/* Return the cells of a row, except any cell that contains the secret link. */
static json_t *listed_value(const struct invitations *file, size_t row)
{
	json_t *o = json_object();

	for (unsigned i = 0; i < sheet_width(file->sheet); i++) {
		const char *cell = sheet_field(file->sheet, row, i);
		const char *header = sheet_header(file->sheet, i);
		json_t *name = json_sprintf(CSV_LISTED_PREFIX "%s", header);

		if (json_object_get(o, json_string_value(name))) {
			json_decref(name);
			name = json_sprintf(CSV_LISTED_PREFIX "%s_%u", header,
					    i + 1);
		}
		if (!strstr(cell, invitations_link(file, row)))
			json_put(o, json_string_value(name), json_string(cell));
		json_decref(name);
	}
	return o;
}

/* Add the file's rows to `listed`, by the public key of their invitation. */
static int read_listed(struct cli *cli, json_t *listed, const char *path)
{
	char key[2 * PUBLIC_KEY_BYTES + 1];
	struct err_text text = {""};
	struct invitations file;
	struct hash genesis;
	int failed = register_network(cli, &genesis);
	enum err e;

	if (failed)
		return failed;
	e = invitations_read(cli, &file, path, &genesis, &text);
	for (size_t row = 0; !e && row < file.count; row++) {
		hex_encode(key, file.keys[row].b, PUBLIC_KEY_BYTES);
		json_put(listed, key, listed_value(&file, row));
	}
	invitations_fini(&file);
	return e ? cli_fail_code(cli, e, text.text) : CLI_EXIT_OK;
}

static int add_listed(struct cli *cli, json_t *members)
{
	json_t *listed = json_object(), *member;
	int failed = CLI_EXIT_OK, at = 0;
	const char *path;
	size_t i;

	while (!failed && (path = cli_option_next(cli, "invitations", &at)))
		failed = read_listed(cli, listed, path);
	json_array_foreach (members, i, member) {
		json_t *row = json_object_get(
			listed, json_get_text(member, "invitation"));

		if (row)
			json_object_update(member, row);
	}
	json_decref(listed);
	return failed;
}

/* Join as many complete cells as fit. */
static const char *listed_text(struct cli *cli, const json_t *row)
{
	static char out[LISTED_BYTES];
	const char *name;
	json_t *cell;

	(void)cli;
	out[0] = '\0';
	json_object_foreach ((json_t *)(uintptr_t)row, name, cell) {
		size_t used = strlen(out), size = json_string_length(cell);

		if (strncmp(name, CSV_LISTED_PREFIX,
			    strlen(CSV_LISTED_PREFIX)) == 0 &&
		    size > 0 && used + size + 2 < sizeof(out))
			snprintf(out + used, sizeof(out) - used, "%s%s",
				 used ? ", " : "", json_string_value(cell));
	}
	return out;
}

/* --- The command --- */

static void show_members(struct cli *cli, const json_t *list)
{
	static const struct column COLUMNS[] = {
		{"MEMBER", "account", CELL_ACCOUNT, NULL},
		{"STATE", "state", CELL_TEXT, NULL},
		{"JOINED", "joined_ms", CELL_TIME, NULL},
		{"INVITED BY", "invited_by", CELL_ACCOUNT, NULL},
		{"ACT", "invited_act", CELL_NUMBER, NULL},
		{"FROM INVITATION FILE", NULL, CELL_TEXT, listed_text},
	};
	const int all = sizeof(COLUMNS) / sizeof(COLUMNS[0]);

	show_rows(cli, list, COLUMNS,
		  cli_option(cli, "invitations") ? all : all - 1);
}

static int take_filter(struct cli *cli, json_t *params)
{
	const char *state = cli_option(cli, "state");
	const char *search = cli_option(cli, "search");
	const char *vote = cli_option(cli, "not-voted");
	uint64_t number = 0;

	if (vote && !cli_shown_number(vote, &number))
		return cli_fail_code(
			cli, ERR_USAGE,
			"--not-voted takes the number of a proposal");
	if (vote)
		json_put(params, "not_voted", json_u64(number));
	if (state)
		json_put(params, "state", json_text(state, strlen(state)));
	if (search)
		json_put(params, "search", json_text(search, strlen(search)));
	return id_put_account(cli, params, "invited-by", "invited_by");
}

static int cmd_MEMBERS_LIST(struct cli *cli)
{
	struct err_text text = {""};
	json_t *params, *members = NULL;
	uint64_t limit = 0;
	int failed;

	if (cli_number(cli, "limit", UINT32_MAX, &limit, &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);
	params = json_object();
	failed = take_filter(cli, params);
	if (!failed)
		failed = cli_call_pages(cli, "member.list", json_incref(params),
					"members", limit, &members);
	if (!failed)
		failed = add_listed(cli, members);
	if (!failed)
		failed = cli_emit(cli, json_incref(members), show_members);
	json_decref(members);
	json_decref(params);
	return failed;
}

static const struct cli_option MEMBERS_LIST_OPTIONS[] = {
	{"not-voted", "NUMBER", false,
	 "List only members who can still vote on this proposal and have not "
	 "voted, and invitations that can vote once accepted"},
	{"state", "STATE", false,
	 "List only entries in this state: member, invited, excluded, left, "
	 "withdrawn, expired or outside"},
	{"search", "TEXT", false, "List only names that contain this text"},
	{"invited-by", "MEMBER", false,
	 "List only members invited by this registrar"},
	{"invitations", "FILE.csv", true,
	 "Add the columns of a file written by members invite, such as email "
	 "addresses; the links are never shown"},
	OPTION_LIMIT,
	OPTIONS_END};

const struct cli_command COMMAND_MEMBERS_LIST = {
	.words = "members list",
	.group = CLI_GROUP_MEMBERS,
	.arguments = "",
	.doc = "List members and invitations",
	.options = MEMBERS_LIST_OPTIONS,
	.list = {RPC_MEMBER_LIST, "members[]"},
	.run = cmd_MEMBERS_LIST,
};
