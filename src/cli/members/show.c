/* The `members show` command: one member's entry in the register, or the list
 * of registrars. */
#include "cli/members/register.h"

#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/members/explain.h"
#include "cli/signing/resolve_id.h"
#include "cli/governance/representation.h"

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
	register_show_seats(cli, "  ", members);
}

static void show_admission(struct cli *cli, const json_t *m)
{
	const char *expiry = json_object_get(m, "link_expires_ms")
				     ? "link_expires_ms"
				     : "expires_ms";

	if (json_get_number(m, "invited_act"))
		printf("invited    by %s, act #%" PRIu64 "\n",
		       show_account(cli, json_get_text(m, "invited_by")),
		       json_get_number(m, "invited_act"));
	if (json_get_number(m, "link_act"))
		printf("new link   by act #%" PRIu64 "\n",
		       json_get_number(m, "link_act"));
	if (json_get_number(m, expiry))
		printf("expires    %s\n",
		       show_time(json_get_number(m, expiry)));
	if (json_get_number(m, "joined_ms"))
		printf("joined     %s\n",
		       show_time(json_get_number(m, "joined_ms")));
	if (json_get_number(m, "removed_act"))
		printf("removed    by act #%" PRIu64 "\n",
		       json_get_number(m, "removed_act"));
}

static void show_guardians(struct cli *cli, const json_t *m)
{
	const uint64_t threshold = json_get_number(m, "guardians_threshold");
	const uint64_t from_ms = explain_guardians_from_ms(cli, m);

	if (threshold > 0)
		printf("guardians  %" PRIu64 " of these may replace the key",
		       threshold);
	else if (from_ms > 0)
		fputs("guardians  none", stdout);
	else if (explain_guardians_at_stake(cli, m))
		puts("guardians  none; a recovery can remove any that were "
		     "named; choose guardians with members guardians");
	if (from_ms > 0)
		printf(" from %s", show_time(from_ms));
	if (threshold > 0 || from_ms > 0)
		putchar('\n');
	register_show_accounts(cli, "           ",
			       json_object_get(m, "guardians"));
	if (from_ms > 0 && json_get_number(m, "previous_threshold") > 0) {
		printf("previous   %" PRIu64
		       " of these may replace the key until then\n",
		       json_get_number(m, "previous_threshold"));
		register_show_accounts(
			cli, "           ",
			json_object_get(m, "previous_guardians"));
	}
	representation_show_ended(cli, m, 11);
}

static void show_member(struct cli *cli, const json_t *m)
{
	const char *name = json_get_text(m, "name");
	const char *seat = explain_former_seat(cli, m);
	const char *council = explain_former_council_seat(cli, m);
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
	if (seat[0])
		printf("registrar  %s\n", seat);
	if (council[0])
		printf("council    %s\n", council);
	show_admission(cli, m);
	if (json_get_number(m, "joined_ms"))
		explain_probation(cli, json_get_text(m, "account"));
	show_guardians(cli, m);
	json_array_foreach (json_object_get(m, "acts"), i, row) {
		fputs("pending    ", stdout);
		register_tell_act(cli, stdout, row);
		explain_replacement(cli, stdout, "           ", row);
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

static const struct cli_field MEMBERS_SHOW_OUTPUT[] = {
	OUT_FROM("", "registrars.get"),
	OUT_FROM("", "member.get"),
	OUT_END,
};

const struct cli_command COMMAND_MEMBERS_SHOW = {
	.words = "members show",
	.group = CLI_GROUP_MEMBERS,
	.arguments_max = 1,
	.arguments = "[MEMBER]",
	.doc = "Show a member, or list the registrars",
	.details = "MEMBER is a name or a key. Without MEMBER, lists the "
		   "registrars and the number of approvals that an act needs. "
		   "A seat is marked if its key was replaced and the seat has "
		   "not followed.",
	.output = MEMBERS_SHOW_OUTPUT,
	.run = cmd_MEMBERS_SHOW,
};
