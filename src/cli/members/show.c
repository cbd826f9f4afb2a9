/* The `members show` command: one member's entry in the register, or the list
 * of registrars. */
#include "cli/members/register.h"

#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/signing/resolve_id.h"

#include <inttypes.h>

static void show_registrars(struct cli *cli, const json_t *o)
{
	const json_t *members = json_object_get(o, "members");

	if (json_get_flag(o, "one_member_one_vote"))
		puts("each member has one vote");
	if (json_array_size(members) == 0)
		puts("there are no registrars");
	else
		printf("an act needs approval by %" PRIu64
		       " of these registrars:\n",
		       json_get_number(o, "threshold"));
	register_show_accounts(cli, "  ", members);
}

static void show_admission(struct cli *cli, const json_t *m)
{
	if (json_get_number(m, "invited_act"))
		printf("invited    by %s, act #%" PRIu64 "\n",
		       show_account(cli, json_get_text(m, "invited_by")),
		       json_get_number(m, "invited_act"));
	if (json_get_number(m, "expires_ms"))
		printf("expires    %s\n",
		       show_time(json_get_number(m, "expires_ms")));
	if (json_get_number(m, "joined_ms"))
		printf("joined     %s\n",
		       show_time(json_get_number(m, "joined_ms")));
	if (json_get_number(m, "removed_act"))
		printf("removed    by act #%" PRIu64 "\n",
		       json_get_number(m, "removed_act"));
}

static void show_member(struct cli *cli, const json_t *m)
{
	const char *name = json_get_text(m, "name");
	const json_t *row;
	size_t i;

	fputs("name       ", stdout);
	put_folded(name[0] ? name : "–");
	printf("\naccount    %s\n", json_get_text(m, "account"));
	if (json_get_flag(m, "former_key"))
		puts("           the key that you gave has been replaced by "
		     "this one");
	printf("state      %s%s\n", json_get_text(m, "state"),
	       json_get_flag(m, "registrar") ? ", registrar" : "");
	show_admission(cli, m);
	if (json_get_number(m, "guardians_threshold"))
		printf("guardians  %" PRIu64 " of these may replace the key\n",
		       json_get_number(m, "guardians_threshold"));
	register_show_accounts(cli, "           ",
			       json_object_get(m, "guardians"));
	json_array_foreach (json_object_get(m, "acts"), i, row) {
		fputs("pending    ", stdout);
		register_tell_act(cli, stdout, row);
	}
}

static int cmd_MEMBERS_SHOW(struct cli *cli)
{
	struct public_key key;
	int failed;

	if (cli->word_count == 0)
		return cli_show(cli, "registrars.get", NULL, show_registrars);
	failed = id_account(cli, cli->words[0], &key);
	return failed ? failed
		      : cli_show(cli, "member.get", id_params_account(&key),
				 show_member);
}

const struct cli_command COMMAND_MEMBERS_SHOW = {
	.words = "members show",
	.group = CLI_GROUP_MEMBERS,
	.arguments_max = 1,
	.arguments = "[MEMBER]",
	.doc = "Show a member, or list the registrars",
	.details = "MEMBER is a name or a key. Without MEMBER, lists the "
		   "registrars and the number of approvals that an act needs.",
	.run = cmd_MEMBERS_SHOW,
};
