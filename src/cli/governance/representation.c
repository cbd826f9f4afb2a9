/* The command `proposal proxies`, and related lines of other commands. */
#include "cli/governance/representation.h"

#include "cli/core/names.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/governance/record_source.h"

#include <inttypes.h>
#include <stdio.h>

const char *representation_person(struct cli *cli, const char *key)
{
	static char text[LIMIT_NAME_BYTES + 64];

	if (!names_find(cli, key))
		return show_account(cli, key);
	snprintf(text, sizeof(text), "%s (%s)", show_account(cli, key),
		 show_short(key));
	return text;
}

void representation_show_minutes(struct cli *cli, const json_t *proposal)
{
	const json_t *minutes = json_object_get(proposal, "minutes");
	const json_t *seats = json_object_get(minutes, "unusable_seats");
	const char *canceller = json_get_text(minutes, "cancelled_by");
	const uint64_t proxies = json_get_number(minutes, "proxies");

	if (canceller[0])
		printf("cancelled by %s\n",
		       representation_person(cli, canceller));
	if (proxies > 0)
		printf("proxies   %s represented; see proposal proxies %" PRIu64
		       "\n",
		       show_some(proxies, "member"),
		       json_get_number(proposal, "proposal"));
	for (size_t i = 0; i < json_array_size(seats); i++)
		printf("warning   %s could not use the seat when the result "
		       "took effect, because the key had been replaced\n",
		       representation_person(
			       cli,
			       json_string_value(json_array_get(seats, i))));
}

void representation_show_ended(struct cli *cli, const json_t *member, int width)
{
	const json_t *roles = json_object_get(member, "ended_roles");

	for (size_t i = 0; i < json_array_size(roles); i++) {
		const json_t *row = json_array_get(roles, i);
		const char *role = json_get_text(row, "role");

		printf("%-*sthe %s %s is no longer a member; choose another "
		       "%s\n",
		       width, "warning", role,
		       show_account(cli, json_get_text(row, "account")), role);
	}
}

void representation_put_chain(struct cli *cli, const json_t *loan)
{
	const json_t *chain = json_object_get(loan, "chain");

	for (size_t i = 1; i < json_array_size(chain); i++)
		printf(", then %s",
		       show_account(cli, json_string_value(
						 json_array_get(chain, i))));
}

static const char *principal_cell(struct cli *cli, const json_t *row)
{
	return representation_person(cli, json_get_text(row, "principal"));
}

static const char *holder_cell(struct cli *cli, const json_t *row)
{
	return representation_person(cli, json_get_text(row, "holder"));
}

static void show_proxies(struct cli *cli, const json_t *list)
{
	static const struct column COLUMNS[] = {
		{"MEMBER", "principal", CELL_TEXT, principal_cell},
		{"REPRESENTED BY", "holder", CELL_TEXT, holder_cell},
	};

	SHOW_ROWS_OF(cli, "proposal.proxies:proxies", list, COLUMNS);
}

static int list_proxies(struct cli *cli)
{
	struct err_text text = {""};
	uint64_t number = 0;

	if (cli_word_number(cli, 0, &number, &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);
	return cli_list(cli, "proposal.proxies",
			json_pack("{so}", "proposal", json_u64(number)),
			"proxies", show_proxies);
}

static int cmd_PROPOSAL_PROXIES(struct cli *cli)
{
	return record_source_run(cli, list_proxies);
}

const struct cli_command COMMAND_PROPOSAL_PROXIES = {
	.words = "proposal proxies",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "NUMBER",
	.doc = "List who represented whom in a vote that has ended",
	.details = "Needs one vote per member.",
	.options = RECORD_LIST_OPTIONS,
	.list = {RPC_PROPOSAL_PROXIES, "proxies[]"},
	.run = cmd_PROPOSAL_PROXIES,
};
