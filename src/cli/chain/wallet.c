/* The commands `key link` and `key recover`, which an EVM key authorises. SPEC
 * main-chain 4.1, members 4.7. */
#include "cli/chain/wallet.h"

#include "cli/core/input.h"
#include "cli/core/options.h"
#include "cli/members/explain.h"
#include "cli/members/register.h"
#include "cli/remote/remote.h"
#include "cli/signing/attestation.h"
#include "cli/signing/resolve_id.h"
#include "crypto/chain_keystore.h"
#include "crypto/token.h"
#include "governance/members/wallets.h"

#include <stdio.h>

static int find_evm_key(struct cli *cli, struct key_info *out)
{
	const char *name = cli_option(cli, "evm");
	struct err_text text = {""};
	enum err e =
		name ? keystore_info_evm(out, cli->keys, name, &text)
		     : err_set(&text, ERR_USAGE,
			       "--evm is required: the EVM key of the address; "
			       "create one with key new --evm, or import it");

	return e ? cli_fail_code(cli, e, text.text) : CLI_EXIT_OK;
}

int wallet_sign(struct cli *cli, struct evm_signature *out,
		const struct key_info *info, const struct hash *digest)
{
	const char *name = cli_option(cli, "evm");
	struct passphrase *pin = NULL;
	struct err_text text = {""};
	struct evm_key *key = NULL;
	int failed;

	if (info->token[0]) {
		enum err e = input_pin(&pin, name, &text);

		if (!e)
			e = token_sign_evm(out, info, pin, digest, &text);
		passphrase_free(&pin);
		return e ? cli_fail_code(cli, e, text.text) : CLI_EXIT_OK;
	}
	failed = cli_open_evm_key(cli, name, &key);
	if (!failed)
		evm_sign(out, key, digest);
	evm_key_free(&key);
	return failed;
}

/* ---- key link ---- */

static int cmd_KEY_LINK(struct cli *cli)
{
	struct payload payload = {.kind = PAYLOAD_LINK};
	struct key_info evm = {.encrypted = false};
	struct public_key account;
	struct hash genesis, digest;
	uint64_t now_ms;
	int failed = find_evm_key(cli, &evm);

	if (!failed)
		failed = cli_public_key(cli, cli->words[0], &account);
	if (!failed)
		failed = cli_network(cli, &genesis, &now_ms);
	if (failed)
		return failed;
	cli->signer = cli->words[0];
	payload.link.address = evm.address;
	payload.link.recovery = cli_option(cli, "recovery") != NULL;
	wallet_link_digest(&digest, &genesis, &account, payload.link.recovery);
	failed = wallet_sign(cli, &payload.link.signature, &evm, &digest);
	return failed ? failed : cli_transact_show(cli, &payload);
}

static const struct cli_option LINK_OPTIONS[] = {
	{"evm", "KEY", false, "EVM key of the address to link (required)"},
	{"recovery", NULL, false,
	 "Allow the address to replace the account's key after a delay"},
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};

const struct cli_command COMMAND_KEY_LINK = {
	.words = "key link",
	.group = CLI_GROUP_KEYS,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "NAME",
	.doc = "Link a main-chain address to an account",
	.details =
		"Sends a transaction that both the account's key NAME and the "
		"EVM key sign. With --recovery, the holder of the EVM key can "
		"take over the account with "
		"\"key recover\" unless the account's key objects in time. A "
		"link without the option turns recovery off.",
	.options = LINK_OPTIONS,
	.output = TX_OUTPUT,
	.run = cmd_KEY_LINK,
};

/* ---- key recover ---- */

/* Find the current key and the next nonce of the address's account. */
static int find_account(struct cli *cli, struct payload_recover *r,
			uint64_t *nonce)
{
	json_t *member, *voter;
	int failed = cli_call(
		cli, "member.get",
		json_pack("{so}", "address", json_address(&r->address)),
		&member);

	if (failed)
		return failed;
	json_get_key(json_object_get(member, "account"), &r->member);
	json_decref(member);
	failed = cli_call(cli, "voter.get", id_params_account(&r->member),
			  &voter);
	if (failed)
		return failed;
	*nonce = json_get_number(voter, "nonce");
	if (!json_get_flag(voter, "wallet_recovery"))
		failed = cli_fail_with(
			cli, ERR_UNAUTHORISED,
			"the address is linked, but cannot replace the "
			"account's key",
			"only the account's key can allow that, with \"key "
			"link --recovery\"; guardians and registrars can help "
			"with \"members recover\"");
	explain_wallet_limit(cli, voter, 1);
	json_decref(voter);
	return failed;
}

/* A lost key cannot read a members-only site, so a member must look these
 * values up. The request is then signed without checks against the network. */
static int take_account(struct cli *cli, struct payload_recover *r)
{
	const char *account = cli_option(cli, "account");

	if (account && cli_option(cli, "nonce"))
		return cli_public_key(cli, account, &r->member);
	return cli_fail_with(cli, account ? ERR_USAGE : ERR_PASS_REQUIRED,
			     "without access to the site, both --account and "
			     "--nonce are required",
			     "any member can send you the account's key and "
			     "nonce, from `bcai-gov voter show`");
}

static void show_requested(struct cli *cli, const json_t *sent)
{
	const json_t *act = json_object_get(sent, "register_act");

	if (act)
		register_tell_act(cli, stdout, act);
	printf("keep the key %s: it signs for the account once the act is "
	       "done, unless the current key objects\n",
	       cli->words[0]);
	cli_show_sent(cli, sent);
}

static int send_request(struct cli *cli, const struct payload *payload,
			const struct secret_key *fresh, uint64_t nonce)
{
	json_t *sent;
	int failed;

	cli->signer = cli->words[0];
	cli->signer_key = fresh;
	failed = cli_transact_with_nonce(cli, payload, nonce, &sent);
	cli->signer_key = NULL;
	if (failed || !sent)
		return failed;
	register_add_act(cli, payload, sent);
	return cli_emit(cli, sent, show_requested);
}

static int cmd_KEY_RECOVER(struct cli *cli)
{
	struct payload payload = {.kind = PAYLOAD_RECOVER};
	struct payload_recover *r = &payload.recover;
	struct key_info evm = {.encrypted = false};
	struct hash genesis, digest;
	struct secret_key *fresh;
	uint64_t now_ms, nonce = 0;
	int failed = find_evm_key(cli, &evm);

	r->address = evm.address;
	if (failed)
		return failed;
	cli->offline = cli->remote && remote_is_shut_out(cli->remote);
	if (cli_has_node(cli) || !cli->remote)
		failed = attestation_refuse(cli, "a wallet can link a new key "
						 "without recovery");
	if (failed)
		return failed;
	if (cli->offline || cli_option(cli, "account"))
		failed = take_account(cli, r);
	else
		failed = find_account(cli, r, &nonce);
	nonce = cli_value(cli, "nonce", nonce);
	if (!failed)
		failed = cli_network(cli, &genesis, &now_ms);
	if (!failed)
		failed = register_own_key(cli, cli->words[0], &fresh);
	if (failed)
		return failed;
	remote_offer_key(cli, cli->words[0], fresh);
	if (cli->offline)
		cli_note(cli,
			 "keep the key %s: it can read the site once the "
			 "recovery has taken effect",
			 cli->words[0]);
	wallet_recover_digest(&digest, &genesis, &r->member,
			      secret_key_public(fresh), nonce);
	failed = wallet_sign(cli, &r->signature, &evm, &digest);
	if (!failed)
		failed = send_request(cli, &payload, fresh, nonce);
	secret_key_free(&fresh);
	return failed;
}

static const struct cli_option RECOVER_OPTIONS[] = {
	{"evm", "KEY", false, "EVM key of the linked address (required)"},
	{"account", "KEY", false,
	 "Current public key of the account, if a members-only site prevents "
	 "the lookup; requires --nonce"},
	OPTION_ENCRYPT,
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};

const struct cli_command COMMAND_KEY_RECOVER = {
	.words = "key recover",
	.group = CLI_GROUP_KEYS,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "NEW-KEY",
	.doc = "Replace a lost key by using the linked address",
	.details =
		"Finds the account that linked the address with \"key link "
		"--recovery\". NEW-KEY is created if it does not exist, and "
		"needs no stake. It becomes the account's key after "
		"register.replace_delay_ms, unless the current key stops that "
		"with \"members object\". The account keeps its stake, claim "
		"and delegations, but not a seat on the council. The new key "
		"cannot vote on proposals that are already open then.",
	.options = RECOVER_OPTIONS,
	.output = TX_OUTPUT,
	.run = cmd_KEY_RECOVER,
};
