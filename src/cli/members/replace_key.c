/* The `members replace-key` command: a member's own replacement of their key.
 * SPEC members 4.5. */
#include "cli/members/register.h"

#include "base/protocol.h"
#include "cli/core/names.h"
#include "cli/core/options.h"
#include "cli/members/explain.h"
#include "cli/signing/resolve_id.h"

/* Before version 9, the same transaction would propose a recovery. */
static int check_protocol(struct cli *cli)
{
	json_t *network;
	int failed = cli_call(cli, "network.get", NULL, &network);

	if (failed)
		return failed;
	if (json_get_number(network, "protocol") < PROTOCOL_KEY_RECOVERY)
		failed =
			cli_fail_with(cli, ERR_UNAUTHORISED,
				      "replacing your own key requires a newer "
				      "protocol version; until then, `bcai-gov "
				      "members recover` requests a new key",
				      HINT_ACTIVATE_VERSION);
	json_decref(network);
	return failed;
}

/* Check this first, to avoid creating a key that cannot be used. */
static int check_account(struct cli *cli, const struct public_key *key)
{
	json_t *member;
	int failed = check_protocol(cli);

	if (!failed)
		failed = cli_call(cli, "member.get", id_params_account(key),
				  &member);
	if (failed)
		return failed;
	names_learn(member);
	if (json_get_flag(member, "former_key"))
		failed = cli_fail_code(cli, ERR_KEY_REPLACED,
				       "--as must name the current key");
	else if (cli->format == FORMAT_TABLE)
		explain_risks(cli, member, true);
	json_decref(member);
	return failed;
}

static int prove_new_key(struct cli *cli, struct payload_register_act *act)
{
	struct secret_key *fresh;
	struct hash genesis;
	uint64_t now_ms;
	int failed = cli_network(cli, &genesis, &now_ms);

	if (!failed)
		failed = register_own_key(cli, cli_option(cli, "new-key"),
					  &fresh);
	if (failed)
		return failed;
	act->key = *secret_key_public(fresh);
	failed = register_prove_key(cli, &act->proof, fresh, &genesis,
				    &act->member);
	secret_key_free(&fresh);
	if (failed)
		return failed;
	if (public_key_equal(&act->key, &act->member))
		return cli_fail_code(
			cli, ERR_KEY_IN_USE,
			"it is already the current key of this account");
	return CLI_EXIT_OK;
}

static void show_replaced(struct cli *cli, const json_t *sent)
{
	const json_t *act = json_object_get(sent, "register_act");

	if (json_get_flag(act, "own")) {
		register_tell_act(cli, stdout, act);
		printf("sign with --as %s from now on\n"
		       "the account keeps its name, stake, ballots, "
		       "delegations, guardians and voting rights\n",
		       cli_option(cli, "new-key"));
	}
	cli_show_sent(cli, sent);
}

static int cmd_MEMBERS_REPLACE_KEY(struct cli *cli)
{
	struct payload payload = {.kind = PAYLOAD_REGISTER_ACT};
	struct payload_register_act *act = &payload.register_act;
	json_t *sent = NULL;
	int failed;

	if (!cli_option(cli, "as") || !cli_option(cli, "new-key"))
		return cli_fail_code(cli, ERR_USAGE,
				     "give your current key with --as, and a "
				     "name for the new key with --new-key");
	*act = (struct payload_register_act){
		.kind = REGISTER_REPLACE,
		.ground = cli_bytes(cli_option(cli, "reason"))};
	failed = cli_public_key(cli, cli_option(cli, "as"), &act->member);
	if (!failed && !cli_signs_offline(cli))
		failed = check_account(cli, &act->member);
	if (!failed)
		failed = prove_new_key(cli, act);
	if (!failed)
		failed = register_transact(cli, &payload, &sent);
	return failed || !sent ? failed : cli_emit(cli, sent, show_replaced);
}

static const struct cli_option MEMBERS_REPLACE_KEY_OPTIONS[] = {
	OPTION_AS,
	{"new-key", "KEY", false,
	 "Name of the new key; it is created if it does not exist (required)"},
	OPTION_ENCRYPT,
	{"reason", "TEXT", false,
	 "Reference to record permanently, such as \"letter of 3 May\"; give "
	 "no personal details"},
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};

const struct cli_command COMMAND_MEMBERS_REPLACE_KEY = {
	.words = "members replace-key",
	.group = CLI_GROUP_MEMBERS,
	.arguments = "",
	.doc = "Replace your own key with a new key",
	.details = "The replacement takes effect "
		   "immediately, without approvals. The account keeps its "
		   "name, stake, ballots, delegations, guardians, voting "
		   "rights and a registrar's seat, but not a seat on the "
		   "council. The old key can appeal against the replacement. "
		   "If you no longer have your key, use \"members recover\".",
	.options = MEMBERS_REPLACE_KEY_OPTIONS,
	.output = TX_OUTPUT,
	.run = cmd_MEMBERS_REPLACE_KEY,
};
