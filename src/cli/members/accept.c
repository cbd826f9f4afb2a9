/* The `members accept` command: turns an invitation link into a membership with
 * the member's own key. */
#include "cli/members/register.h"

#include "admin/proven/proof.h"
#include "cli/signing/agenda.h"
#include "cli/core/input.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/members/explain.h"
#include "cli/remote/remote.h"
#include "cli/signing/member_link.h"
#include "cli/signing/resolve_id.h"
#include "governance/members/name.h"
#include "ledger/genesis.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

/* Reading the link from stdin keeps its secret out of the shell history. */
static enum err take_link(struct cli *cli, struct invitation *out,
			  char url[MEMBER_URL_BYTES], struct err_text *text)
{
	char *link;
	enum err e;

	if (strcmp(cli->words[0], "-") != 0)
		return invitation_read(out, url, cli->words[0], text);
	e = input_text(cli, &link, "-", MEMBER_LINK_BYTES, text);
	if (e)
		return e;
	e = invitation_read(out, url, link, text);
	secret_wipe(link, strlen(link));
	free(link);
	return e;
}

/* List the open votes in which the new member can vote, or those in which they
 * cannot. */
static void show_open_votes(const json_t *agenda, bool may_vote)
{
	const json_t *vote;
	size_t i, count = 0;

	json_array_foreach (agenda, i, vote) {
		if (strcmp(json_get_text(vote, "state"), "voting") != 0 ||
		    json_get_flag(vote, "may_vote") != may_vote)
			continue;
		if (count++ == 0)
			printf("open votes in which you %s vote:",
			       may_vote ? "can" : "cannot");
		printf(" #%" PRIu64, json_get_number(vote, "proposal"));
	}
	if (count > 0)
		putchar('\n');
}

static void show_joined(struct cli *cli, const json_t *o)
{
	if (json_get_flag(o, "earlier")) {
		printf("the key %s has already accepted this invitation\n",
		       cli_option(cli, "as"));
		return;
	}
	printf("account %s\n", json_get_text(o, "account"));
	if (json_get_number(o, "height") > 0) {
		json_t *agenda =
			agenda_as_reported(cli, json_get_text(o, "account"));

		explain_probation(cli, json_get_text(o, "account"));
		show_open_votes(agenda, true);
		show_open_votes(agenda, false);
		if (cli->remote && json_array_size(agenda) > 0)
			puts("these votes are listed as the node reports them, "
			     "without a proof");
		json_decref(agenda);
	}
	cli_show_sent(cli, o);
}

static int emit_joined(struct cli *cli, json_t *sent,
		       const struct public_key *key)
{
	json_t *o = sent ? sent : json_object();

	json_object_del(o, "proposal");
	json_put(o, "account", json_key(key));
	json_put(o, "earlier", json_boolean(!sent));
	return cli_emit(cli, o, show_joined);
}

/* The key is saved to disk before it is sent to the network, so a crash cannot
 * lose it. */
static int join(struct cli *cli, const struct invitation *invitation)
{
	struct payload payload = {.kind = PAYLOAD_ACCEPT};
	struct secret_key *own, *invited;
	json_t *sent = NULL;
	int failed = register_own_key(cli, cli_option(cli, "as"), &own);

	if (failed)
		return failed;
	invited = secret_key_from_seed(invitation->seed);
	payload.accept.key = *secret_key_public(own);
	payload.accept.name = cli_bytes(cli_option(cli, "name"));
	failed = register_prove_key(cli, &payload.accept.proof, own,
				    &invitation->genesis,
				    secret_key_public(invited));
	secret_key_free(&own);
	cli->signer = "the invitation";
	cli->signer_key = invited;
	if (!failed)
		failed = cli_transact(cli, &payload, &sent);
	cli->signer_key = NULL;
	secret_key_free(&invited);
	return failed || !sent ? failed
			       : emit_joined(cli, sent, &payload.accept.key);
}

/* Report why the invitation cannot be accepted. If an earlier run accepted it
 * with the same key and lost the response, report success. */
static int explain_void(struct cli *cli, const json_t *member)
{
	struct public_key own, present;

	if (!json_get_flag(member, "former_key") &&
	    strcmp(json_get_text(member, "state"), "member") == 0)
		return cli_fail_code(cli, ERR_INVITATION_VOID,
				     "it is a link from setup; open it in a "
				     "browser, or run members replace-key --as "
				     "setup-link --new-key NAME on the server");
	if (!json_get_flag(member, "former_key"))
		return cli_fail_code(
			cli, ERR_INVITATION_VOID,
			strcmp(json_get_text(member, "state"), "expired") == 0
				? "it has expired; ask a registrar for a new "
				  "link"
				: "it was withdrawn");
	if (!json_get_number(member, "joined_ms"))
		return cli_fail_code(cli, ERR_INVITATION_VOID,
				     "it was replaced; use the newest link, or "
				     "ask a registrar for a new link");
	if (!cli_find_key(&own, cli->keys, cli_option(cli, "as"), NULL) &&
	    json_get_key(json_object_get(member, "account"), &present) &&
	    public_key_equal(&own, &present))
		return emit_joined(cli, NULL, &own);
	return cli_fail_code(cli, ERR_INVITATION_VOID,
			     "it has already been used; if you did not use it, "
			     "contact a registrar");
}

static void read_as_invitation(struct cli *cli,
			       const struct invitation *invitation)
{
	struct secret_key *key = secret_key_from_seed(invitation->seed);

	remote_offer_key(cli, NULL, key);
	secret_key_free(&key);
}

/* Replace a predecessor's genesis hash with the successor's. The connection has
 * already required the user's choice of that successor. */
static void follow_succession(struct cli *cli, struct hash *network)
{
	struct admin_error unused;
	struct genesis head;
	struct hash hash;
	uint32_t accounts;
	json_t *response;

	if (cli->remote)
		response =
			remote_peek(cli->remote, "network.get", json_object());
	else if (cli_ask(cli, "network.get", json_object(), &response, &unused))
		return;
	genesis_init(&head);
	if (response &&
	    proof_read_network(&head, &accounts, &hash, response, NULL) &&
	    lineage_has(&head.lineage, network))
		*network = hash;
	genesis_fini(&head);
	json_decref(response);
}

static int check_network(struct cli *cli, struct hash *of_link)
{
	struct hash genesis;
	const int failed = register_network(cli, &genesis);

	if (failed || hash_equal(&genesis, of_link))
		return failed;
	follow_succession(cli, of_link);
	return register_check_network(cli, of_link);
}

static int accept_invitation(struct cli *cli, struct invitation *invitation)
{
	const struct public_key key = invitation_key(invitation);
	struct admin_error error;
	json_t *member;
	int failed;
	enum err e;

	if (cli->remote && remote_is_shut_out(cli->remote))
		return cli_fail_code(cli, ERR_INVITATION_VOID,
				     "the site does not accept it; it may be "
				     "used, expired, withdrawn or not approved "
				     "yet, so contact a registrar");
	failed = check_network(cli, &invitation->genesis);
	if (failed)
		return failed;
	e = cli_ask(cli, "member.get", id_params_account(&key), &member,
		    &error);
	if (e == ERR_UNKNOWN_ACCOUNT)
		return cli_fail_code(cli, ERR_INVITATION_VOID,
				     "the registrars have not approved it yet, "
				     "or the link is mistyped");
	if (e)
		return cli_fail(cli, &error);
	failed = strcmp(json_get_text(member, "state"), "invited") == 0 &&
				 !json_get_flag(member, "former_key")
			 ? join(cli, invitation)
			 : explain_void(cli, member);
	json_decref(member);
	return failed;
}

static int cmd_MEMBERS_ACCEPT(struct cli *cli)
{
	const char *name = cli_option(cli, "name");
	struct err_text text = {""};
	struct invitation invitation;
	char url[MEMBER_URL_BYTES];
	int failed;
	enum err e = take_link(cli, &invitation, url, &text);

	if (!e && !cli_option(cli, "as"))
		e = err_set(&text, ERR_USAGE,
			    "--as is required: give a name for your key, which "
			    "is created if it does not exist");
	if (!e && name)
		e = name_check(cli_bytes(name), &text);
	if (!e)
		e = remote_use(cli, url[0] ? url : NULL, &invitation.genesis,
			       &text);
	if (!e)
		read_as_invitation(cli, &invitation);
	failed = e ? cli_fail_code(cli, e, text.text)
		   : accept_invitation(cli, &invitation);
	secret_wipe(&invitation, sizeof(invitation));
	return failed;
}

static const struct cli_option MEMBERS_ACCEPT_OPTIONS[] = {
	{"as", "KEY", false,
	 "Name of your key; it is created if it does not exist (required)"},
	{"name", "NAME", false, "Your public name (default: none)"},
	OPTION_ENCRYPT,
	OPTION_VALID,
	OPTIONS_END};

static const struct cli_field MEMBERS_ACCEPT_OUTPUT[] = {
	OUT_GROUP("", TX_OUTPUT),
	OUT_FROM("", "member.get"),
	OUT_END,
};

const struct cli_command COMMAND_MEMBERS_ACCEPT = {
	.words = "members accept",
	.group = CLI_GROUP_MEMBERS,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "LINK|-",
	.doc = "Accept an invitation and become a member",
	.details = "Your key is created on this machine if it does not exist. "
		   "Use - to read the link from standard input, which keeps "
		   "its secret out of the shell history.",
	.options = MEMBERS_ACCEPT_OPTIONS,
	.output = MEMBERS_ACCEPT_OUTPUT,
	.run = cmd_MEMBERS_ACCEPT,
};
