#include "cli/signing/newest_version.h"

#include "base/protocol.h"
#include "cli/remote/remote.h"
#include "cli/signing/sign.h"
#include "governance/proposals/actions.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

struct parts {
	struct action action;
	char title[LIMIT_TITLE_BYTES];
	/* Every protocol version accepts a description of this size. */
	char description[LIMIT_SHORT_DESCRIPTION_BYTES];
};

bool newest_version_is_requested(struct cli *cli)
{
	int at = 0;
	const char *first = cli->command == CLI_PROPOSAL_SUBMIT
				    ? cli_option_next(cli, "action", &at)
				    : NULL;

	return first && strcmp(first, "upgrade") == 0 &&
	       !cli_option_next(cli, "action", &at);
}

static int fetch(struct cli *cli, const struct payload_submit *s, json_t **out)
{
	json_t *params =
		json_pack("{sIsIsb}", "starts_ms", (json_int_t)s->starts_ms,
			  "ends_ms", (json_int_t)s->ends_ms, "newest", true);

	struct admin_error error;
	const enum err e = cli->remote
				   ? remote_ask_raw(cli->remote, "exposure.get",
						    params, out, &error)
				   : cli_ask(cli, "exposure.get",
					     json_incref(params), out, &error);

	json_decref(params);
	if (e == ERR_RPC_PARAMS)
		return cli_fail_with(cli, ERR_UPGRADE,
				     "the node's release is too old to work "
				     "out the upgrade; upgrade the node first",
				     "if the new release is already installed, "
				     "restart the node");
	return e ? cli_fail(cli, &error) : CLI_EXIT_OK;
}

/* A second proposal would postpone the activation, or fail after its vote. */
static int refuse_second(struct cli *cli, uint64_t proposal,
			 const struct action_upgrade *u)
{
	char message[ERR_TEXT_BYTES], hint[ERR_TEXT_BYTES];
	char build[HASH_HEX_BYTES];

	hash_hex(build, &u->build);
	(void)snprintf(message, sizeof(message),
		       "proposal %" PRIu64 " for this upgrade is in progress",
		       proposal);
	(void)snprintf(hint, sizeof(hint),
		       "vote on that proposal; to submit another anyway, give "
		       "--title and --action \"upgrade %" PRIu32 " %s %" PRIu64
		       "\"",
		       u->version, build, u->height);
	return cli_fail_with(cli, ERR_UPGRADE, message, hint);
}

static int take_action(struct cli *cli, struct action *out,
		       const json_t *exposure)
{
	const json_t *remedy = json_object_get(exposure, "remedy");
	const json_t *action = json_object_get(remedy, "action");

	if (!json_get_flag(exposure, "needs_upgrade"))
		return cli_fail_with(cli, ERR_UPGRADE,
				     "the network already runs the newest "
				     "protocol version that this node supports",
				     "nothing needs to be proposed");
	if (!action)
		return cli_fail_with(cli, ERR_UPGRADE,
				     "the upgrade is already scheduled",
				     "`bcai-gov status` shows its height");
	*out = (struct action){
		ACTION_UPGRADE,
		.upgrade = {.version = PROTOCOL_VERSION,
			    .height = json_get_number(action, "height")}};
	/* The response has no proof, so it must not choose the version. */
	if (json_get_number(action, "version") != PROTOCOL_VERSION ||
	    !json_get_hash(json_object_get(action, "build"),
			   &out->upgrade.build))
		return cli_fail_with(
			cli, ERR_UPGRADE,
			"the node and this program differ in their "
			"newest protocol version",
			"install the same release for both");
	if (json_get_number(remedy, "proposal"))
		return refuse_second(cli, json_get_number(remedy, "proposal"),
				     &out->upgrade);
	return CLI_EXIT_OK;
}

/* A line that does not fit into the description is only printed. */
static void add_line(struct cli *cli, struct parts *p, const char *lead,
		     const char *text)
{
	const size_t used = strlen(p->description);
	const size_t left = sizeof(p->description) - used;

	cli_note(cli, "%s%s", lead, text);
	if (strlen(lead) + strlen(text) + 1 < left)
		(void)snprintf(p->description + used, left, "%s%s\n", lead,
			       text);
}

static void add_list(struct cli *cli, struct parts *p, const char *heading,
		     const json_t *rows)
{
	if (json_array_size(rows) > 0)
		add_line(cli, p, "", heading);
	for (size_t i = 0; i < json_array_size(rows); i++)
		add_line(cli, p, "- ",
			 json_get_text(json_array_get(rows, i), "text"));
}

int newest_version_fill(struct cli *cli, struct payload_submit *s,
			struct arena *arena)
{
	struct parts *p = arena_alloc(arena, sizeof(*p));
	json_auto_t *exposure = NULL;

	if (!p)
		return cli_fail_code(cli, ERR_NO_MEMORY, NULL);
	if (s->draft || cli_signs_offline(cli))
		return cli_fail_with(
			cli, ERR_USAGE,
			"the height of an upgrade can only be worked out by a "
			"node, and for a proposal that is submitted now",
			"submit it through a node and without --draft, or give "
			"--action \"upgrade VERSION BUILD HEIGHT\"");

	int failed = fetch(cli, s, &exposure);

	if (!failed)
		failed = take_action(cli, &p->action, exposure);
	if (failed)
		return failed;

	const json_t *upgrade = json_object_get(exposure, "upgrade");

	p->description[0] = '\0';
	add_list(cli, p, "Cases that could lock members out:",
		 json_object_get(upgrade, "lockouts"));
	add_list(cli, p,
		 "Rules that change:", json_object_get(upgrade, "changes"));
	(void)snprintf(p->title, sizeof(p->title),
		       "Activate protocol version %u", PROTOCOL_VERSION);
	s->actions = (struct action_list){.list = &p->action, .count = 1};
	if (!cli_option(cli, "title"))
		s->title = cli_bytes(p->title);
	/* A remote node must not choose a text that the user signs. */
	if (s->description.size == 0 && !cli->remote)
		s->description = cli_bytes(p->description);
	return CLI_EXIT_OK;
}
