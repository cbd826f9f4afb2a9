/* A lost key: the member's request, and those who vouch for it. */
#include "cli/members/register.h"

#include "cli/core/names.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/signing/member_link.h"
#include "cli/signing/resolve_id.h"

#include <string.h>

/* --- The member --- */

static void show_request(struct cli *cli, const json_t *o)
{
	printf("give this to a guardian of %s, or to a registrar; it is no "
	       "secret:\n%s\n",
	       show_account(cli, json_get_text(o, "account")),
	       json_get_text(o, "request"));
}

static int emit_request(struct cli *cli, const char *url, struct key_request *r,
			const json_t *member)
{
	char link[MEMBER_LINK_BYTES];
	struct secret_key *fresh;
	json_t *o;
	int failed = register_own_key(cli, cli_option(cli, "new-key"), &fresh);

	if (failed)
		return failed;
	json_get_key(json_object_get(member, "account"), &r->account);
	r->key = *secret_key_public(fresh);
	register_prove_key(&r->proof, fresh, &r->genesis, &r->account);
	secret_key_free(&fresh);
	if (public_key_equal(&r->key, &r->account))
		return cli_fail_code(cli, ERR_KEY_IN_USE,
				     "the account has that key now");
	key_request_write(link, url, r);
	o = id_params_account(&r->account);
	json_object_set(o, "name", json_object_get(member, "name"));
	json_put(o, "new_key", json_key(&r->key));
	json_put(o, "request", json_text(link, strlen(link)));
	return cli_emit(cli, o, show_request);
}

static int request_key(struct cli *cli)
{
	struct key_request r;
	json_t *member = NULL;
	const char *url;
	int failed = register_url(cli, &url);

	if (!failed)
		failed = register_network(cli, &r.genesis);
	if (!failed)
		failed = id_whole_account(cli, cli->words[0], &r.account);
	if (!failed)
		failed = cli_call(cli, "member.get",
				  id_params_account(&r.account), &member);
	if (!failed)
		failed = emit_request(cli, url, &r, member);
	json_decref(member);
	return failed;
}

/* --- A guardian or registrar --- */

/* All get the same link, and their approvals must meet in one act. *number is
 * that act, or stays 0 for the first of them. */
static int find_act(struct cli *cli, const struct key_request *r,
		    uint32_t *number)
{
	json_t *member, *act;
	struct public_key key;
	size_t i;
	int failed = register_check_network(cli, &r->genesis);

	if (!failed)
		failed = cli_call(cli, "member.get",
				  id_params_account(&r->account), &member);
	if (failed)
		return failed;
	json_array_foreach (json_object_get(member, "acts"), i, act) {
		if (json_get_key(json_object_get(act, "new_key"), &key) &&
		    public_key_equal(&key, &r->key))
			*number = (uint32_t)json_get_number(act, "act");
	}
	names_learn(member);
	if (cli->format == FORMAT_TABLE)
		cli_note(cli,
			 "anybody can make such a request: be sure that it "
			 "comes from %s",
			 show_account(cli, json_get_text(member, "account")));
	json_decref(member);
	return CLI_EXIT_OK;
}

static int vouch(struct cli *cli)
{
	struct payload payload = {.kind = PAYLOAD_REGISTER_APPROVE};
	struct err_text text = {""};
	struct key_request r;
	uint32_t number = 0;
	int failed;

	if (key_request_read(&r, cli->words[0], &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);
	failed = cli_signs_offline(cli) ? CLI_EXIT_OK
					: find_act(cli, &r, &number);
	if (failed)
		return failed;
	if (number) {
		payload.register_approve.act = number;
	} else {
		payload.kind = PAYLOAD_REGISTER_ACT;
		payload.register_act = (struct payload_register_act){
			.kind = REGISTER_REPLACE,
			.member = r.account,
			.key = r.key,
			.proof = r.proof,
			.ground = cli_bytes(cli_option(cli, "reason")),
		};
	}
	return register_transact_show(cli, &payload);
}

static int cmd_MEMBERS_RECOVER(struct cli *cli)
{
	if (!cli_option(cli, "new-key") == !cli_option(cli, "as"))
		return cli_fail_code(
			cli, ERR_USAGE,
			"a member asks with NAME --new-key KEY; a guardian or "
			"registrar answers with REQUEST --as KEY");
	return cli_option(cli, "as") ? vouch(cli) : request_key(cli);
}

static const struct cli_option MEMBERS_RECOVER_OPTIONS[] = {
	{"new-key", "KEY", false,
	 "to ask: the new key; it is made if it is not there"},
	OPTION_ENCRYPT,
	{"url", "URL", false,
	 "where members open the web app; absent: that of --node"},
	OPTION_AS,
	{"reason", "TEXT", false, "why, for the public record"},
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};

const struct cli_command COMMAND_MEMBERS_RECOVER = {
	.words = "members recover",
	.group = CLI_GROUP_MEMBERS,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "MEMBER|REQUEST",
	.doc = "ask for a new key; as a guardian or registrar, vouch for such "
	       "a request",
	.options = MEMBERS_RECOVER_OPTIONS,
	.run = cmd_MEMBERS_RECOVER,
};
