/* The `members recover` command: a member's request to replace a lost key, and
 * its approval by guardians or registrars. */
#include "cli/members/register.h"

#include "base/hex.h"
#include "cli/core/names.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/members/explain.h"
#include "cli/members/site_check.h"
#include "cli/remote/remote.h"
#include "cli/signing/member_link.h"
#include "cli/signing/resolve_id.h"

#include <string.h>

/* --- The member --- */

static void show_request(struct cli *cli, const json_t *o)
{
	const char *request = json_get_text(o, "request");
	const bool has_address = request[0] != '/';

	printf("read out this code to each person who approves the request: "
	       "%s\n",
	       explain_key_code(json_get_text(o, "new_key")));
	if (!has_address)
		puts("without --url, the request works only with \"members "
		     "recover\", and not in a browser");
	printf("send this %s to a guardian of %s, or to a registrar; it is "
	       "not secret:\n%s\n",
	       has_address ? "link" : "request",
	       show_account(cli, json_get_text(o, "account")), request);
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
	failed = register_prove_key(cli, &r->proof, fresh, &r->genesis,
				    &r->account);
	secret_key_free(&fresh);
	if (failed)
		return failed;
	if (public_key_equal(&r->key, &r->account))
		return cli_fail_code(
			cli, ERR_KEY_IN_USE,
			"it is already the current key of this account");
	names_learn(member);
	if (cli->format == FORMAT_TABLE)
		explain_risks(cli, member, false);
	key_request_write(link, url, r);
	o = id_params_account(&r->account);
	json_object_set(o, "name", json_object_get(member, "name"));
	json_put(o, "new_key", json_key(&r->key));
	json_put(o, "request", json_text(link, strlen(link)));
	return cli_emit(cli, o, show_request);
}

static bool is_shut_out(struct cli *cli)
{
	return cli->remote && remote_is_shut_out(cli->remote);
}

/* A member who has lost the key cannot read a private site. The approver's
 * command checks the account. */
static int request_without_access(struct cli *cli, const char *url,
				  struct key_request *r)
{
	const char *word = cli->words[0];
	struct err_text text = {""};
	json_t *member;
	int failed;

	if (!hex_decode(r->account.b, PUBLIC_KEY_BYTES, word, strlen(word)))
		return cli_fail_with(
			cli, ERR_PASS_REQUIRED,
			"names cannot be looked up on a "
			"members-only site without a member's key",
			"give all 64 digits of the account's key, "
			"which a guardian or registrar can send you");
	if (cli_known_network(cli, &r->genesis, &text))
		return cli_fail_code(
			cli, ERR_USAGE,
			"give the network with --genesis-hash; a "
			"guardian or registrar can send it to you");
	member = id_params_account(&r->account);
	json_put(member, "name", json_null());
	failed = emit_request(cli, url, r, member);
	json_decref(member);
	return failed;
}

static int request_key(struct cli *cli)
{
	struct key_request r;
	json_t *member = NULL;
	const char *url;
	int failed = register_url(cli, &url);

	if (!failed && is_shut_out(cli))
		return request_without_access(cli, url, &r);
	if (!failed)
		failed = register_network(cli, &r.genesis);
	if (!failed)
		failed = id_whole_account(cli, cli->words[0], &r.account);
	if (!failed)
		failed = cli_call(cli, "member.get",
				  id_params_account(&r.account), &member);
	if (!failed)
		failed = site_check_url(cli, &r.genesis);
	if (!failed)
		failed = emit_request(cli, url, &r, member);
	json_decref(member);
	return failed;
}

/* --- A guardian or registrar --- */

/* Find the pending act for this request. Every approver receives the same link,
 * and all approvals must go to the same act. *number stays 0 if no act exists
 * yet. */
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
	if (cli->format == FORMAT_TABLE) {
		json_t *new_key = json_key(&r->key);

		explain_request(cli, member, json_string_value(new_key));
		json_decref(new_key);
	}
	json_decref(member);
	return CLI_EXIT_OK;
}

static int approve_request(struct cli *cli)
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
		return cli_fail_code(cli, ERR_USAGE,
				     "give MEMBER --new-key KEY to request a "
				     "new key, or REQUEST --as KEY to approve "
				     "a request as a guardian or registrar");
	return cli_option(cli, "as") ? approve_request(cli) : request_key(cli);
}

static const struct cli_option MEMBERS_RECOVER_OPTIONS[] = {
	{"new-key", "KEY", false,
	 "Name of the new key to request; it is created if it does not exist"},
	OPTION_ENCRYPT,
	{"url", "URL", false,
	 "Address at which members open the web app (default: the address of "
	 "--node)"},
	OPTION_AS,
	{"reason", "TEXT", false,
	 "Reference to record permanently, such as \"letter of 3 May\"; give "
	 "no personal details"},
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};

static const struct cli_field MEMBERS_RECOVER_OUTPUT[] = {
	OUT("name", TEXT),
	OUT_GROUP("", TX_OUTPUT),
	OUT_END,
};

const struct cli_command COMMAND_MEMBERS_RECOVER = {
	.words = "members recover",
	.group = CLI_GROUP_MEMBERS,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "MEMBER|REQUEST",
	.doc = "Request or approve a new key for a lost or stolen key",
	.details =
		"The member runs \"members recover MEMBER --new-key KEY\", "
		"which prints a request link and a code. Each guardian or "
		"registrar "
		"then approves it with \"members recover REQUEST --as "
		"KEY\". Anyone can create a request, so have the member read "
		"out "
		"the code before you approve. The current key can object "
		"during "
		"the delay. Guardians or registrars "
		"can then insist: they approve the same request again within "
		"register.appeal_ms, even if a thief has changed the key. That "
		"act is contested: it waits for register.contested_delay_ms, "
		"and the key can stop it only by an appeal. A recovery that a "
		"registrar proposes, or that is contested, removes the "
		"member's guardians. So does a recovery during which other "
		"guardians take over or are named.",
	.options = MEMBERS_RECOVER_OPTIONS,
	.output = MEMBERS_RECOVER_OUTPUT,
	.run = cmd_MEMBERS_RECOVER,
};
