/* The `members link` command: new links for listed members without access.
 *
 * The links are printed and not stored, because a lost link is replaced by
 * running the command again. */
#include "cli/members/link.h"

#include "base/arena.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/members/register.h"
#include "cli/members/site_check.h"
#include "cli/signing/member_link.h"
#include "cli/signing/resolve_id.h"

#include <stdlib.h>

struct renewal {
	struct public_key key;
	uint32_t account;
};

static int by_key(const void *a, const void *b)
{
	return public_key_compare(&((const struct renewal *)a)->key,
				  &((const struct renewal *)b)->key);
}

/* Add the member's row, with a fresh link, to `rows`. */
static int prepare(struct cli *cli, struct renewal *out, json_t *rows,
		   const struct public_key *key, const char *url,
		   const struct hash *genesis)
{
	struct invitation invitation = {.genesis = *genesis};
	json_auto_t *member = NULL;
	char link[MEMBER_LINK_BYTES];
	const int failed =
		cli_call(cli, "member.get", id_params_account(key), &member);

	if (failed)
		return failed;
	random_bytes(invitation.seed, SEED_BYTES);
	invitation_write(link, url, &invitation);
	*out = (struct renewal){invitation_key(&invitation),
				(uint32_t)json_get_number(member, "index")};
	json_push(rows,
		  json_pack("{sO?sO?ss}", "invitation",
			    json_object_get(member, "invitation"), "name",
			    json_object_get(member, "name"), "link", link));
	secret_wipe(&invitation, sizeof(invitation));
	secret_wipe(link, sizeof(link));
	return CLI_EXIT_OK;
}

static int send_act(struct cli *cli, struct renewal *all, uint32_t count,
		    json_t **sent)
{
	struct public_key *keys = mem_alloc(count * sizeof(*keys));
	uint32_t *accounts = mem_alloc(count * sizeof(*accounts));
	const struct payload payload = {
		.kind = PAYLOAD_REGISTER_ACT,
		.register_act = {.kind = REGISTER_LINK,
				 .keys = {keys, count},
				 .expires_ms = cli_value(cli, "until", 0),
				 .ground = cli_bytes(cli_option(cli, "reason")),
				 .accounts = accounts,
				 .account_count = count},
	};

	qsort(all, count, sizeof(*all), by_key);
	for (uint32_t i = 0; i < count; i++) {
		keys[i] = all[i].key;
		accounts[i] = all[i].account;
	}
	cli->finalized = true; /* A link must work when it is handed out. */
	const int failed = register_transact(cli, &payload, sent);

	free(keys);
	free(accounts);
	return failed;
}

int link_renew(struct cli *cli, const struct public_key *keys, uint32_t count,
	       const char *url, const struct hash *genesis, json_t **sent)
{
	struct renewal *all = mem_alloc(count * sizeof(*all));
	json_auto_t *rows = json_array();
	int failed = CLI_EXIT_OK;

	*sent = NULL;
	for (uint32_t i = 0; !failed && i < count; i++)
		failed = prepare(cli, &all[i], rows, &keys[i], url, genesis);
	if (!failed)
		failed = send_act(cli, all, count, sent);
	if (!failed && *sent)
		json_object_set(*sent, "links", rows);
	free(all);
	return failed;
}

static void show_links(struct cli *cli, const json_t *o)
{
	const json_t *act = json_object_get(o, "register_act");
	const json_t *links = json_object_get(o, "links");

	if (act)
		register_tell_act(cli, stdout, act);
	printf("%s, in the order given; %s\n",
	       show_some(json_array_size(links), "secret link"),
	       json_get_flag(act, "pending")
		       ? "a link works once its act is approved"
		       : "earlier links no longer work");
	for (size_t i = 0; i < json_array_size(links); i++)
		puts(json_get_text(json_array_get(links, i), "link"));
}

static int cmd_MEMBERS_LINK(struct cli *cli)
{
	struct public_key keys[CLI_MANY];
	json_t *sent = NULL;
	struct hash genesis;
	const char *url = "";
	int failed = register_url(cli, &url);

	if (!failed && !url[0])
		return cli_fail_code(cli, ERR_USAGE,
				     "--url is required: give the address at "
				     "which members open the web app");
	if (!failed)
		failed = register_network(cli, &genesis);
	if (!failed)
		failed = site_check_url(cli, &genesis);
	for (int i = 0; !failed && i < cli->word_count; i++)
		failed = id_whole_account(cli, cli->words[i], &keys[i]);
	if (!failed)
		failed = link_renew(cli, keys, (uint32_t)cli->word_count, url,
				    &genesis, &sent);
	return failed || !sent ? failed : cli_emit(cli, sent, show_links);
}

static const struct cli_option MEMBERS_LINK_OPTIONS[] = {
	OPTION_AS,
	{"url", "URL", false,
	 "Address at which members open the web app (default: the address of "
	 "--node)"},
	{"until", "DATE", false,
	 "When the links expire (default: the latest time that "
	 "invitation.expiry_ms allows)",
	 VALUE_END_DATE, 1},
	{"reason", "TEXT", false,
	 "Reference to record permanently, such as \"letter of 3 May\"; give "
	 "no personal details"},
	OPTION_VALID,
	OPTIONS_END};

const struct cli_command COMMAND_MEMBERS_LINK = {
	.words = "members link",
	.group = CLI_GROUP_MEMBERS,
	.arguments_min = 1,
	.arguments_max = CLI_MANY,
	.arguments = "LINK|PUBKEY…",
	.doc = "Give new links to members without access as a registrar",
	.details =
		"Give each member as an earlier link or its public key. The "
		"new links are secret, are printed once, and void the earlier "
		"links. A member who accepts one can immediately vote on "
		"resolutions and named offices, also in open votes, and on "
		"everything else after register.probation_ms. Needs "
		"members.protection. For a member who has lost "
		"the key, use \"members recover\".",
	.options = MEMBERS_LINK_OPTIONS,
	.output = TX_OUTPUT,
	.run = cmd_MEMBERS_LINK,
};
