/* The commands `power link` and `power request`. SPEC token-power 4. */
#include "base/clock.h"
#include "cli/core/input.h"
#include "cli/core/render.h"
#include "cli/members/register.h"
#include "cli/remote/remote.h"
#include "cli/signing/address_spec.h"
#include "cli/signing/attestation.h"
#include "crypto/chain_keystore.h"
#include "cli/chain/wallet.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct link {
	struct cli *cli;
	struct secret_key *key;
	struct attestation order;
	struct key_info wallet; /* of --evm */
	struct power_grant grant;
	struct evm_signature made;
	struct bytes pasted; /* Owned. */
	struct grant_scope scope;
	struct hash digest;
};

static void show_attested(struct cli *cli, const json_t *holder)
{
	printf("%s votes for %s until %s\nvoting power: %s in reading %" PRIu64
	       "\n",
	       cli->words[0], json_get_text(holder, "address"),
	       show_time(json_get_number(holder, "expires_ms")),
	       show_tokens(json_get_text(holder, "power")),
	       json_get_number(holder, "reading"));
}

static int obtain_and_show(struct cli *cli, const struct attestation *order)
{
	json_t *holder;
	const int failed = attestation_obtain(cli, order, &holder);

	return failed ? failed : cli_emit(cli, holder, show_attested);
}

/* ---- power link ---- */

static enum err take_signature(struct link *l, struct err_text *text)
{
	const char *given = cli_option(l->cli, "signature");

	if ((given != NULL) != (cli_option(l->cli, "issued") != NULL))
		return err_set(text, ERR_USAGE,
			       "--signature and --issued belong together; run "
			       "the command without both to get the text");
	if (given && strcmp(given, "0x") != 0 &&
	    input_hex(&l->pasted, given, "--signature", text))
		return ERR_USAGE;
	if (l->pasted.size > GRANT_SIGNATURE_BYTES)
		return err_set(text, ERR_USAGE,
			       "--signature has more than %u bytes",
			       GRANT_SIGNATURE_BYTES);
	l->grant.signature = l->pasted;
	return cli_number(l->cli, "issued", GRANT_ISSUED_MAX_S,
			  &l->grant.issued_s, text);
}

static enum err take_wallet(struct link *l, struct err_text *text)
{
	const char *address = cli_option(l->cli, "address");
	const char *name = cli_option(l->cli, "evm");

	if ((address != NULL) == (name != NULL))
		return err_set(text, ERR_USAGE,
			       "give either --evm with the wallet's key file, "
			       "or --address to sign in another wallet");
	if (name && cli_option(l->cli, "signature"))
		return err_set(text, ERR_USAGE,
			       "--signature requires --address");
	if (address && !address_spec_parse(&l->order.address, address))
		return address_spec_refuse("--address", address, text);
	if (address)
		return take_signature(l, text);

	const enum err e =
		keystore_info_evm(&l->wallet, l->cli->keys, name, text);

	l->order.address = l->wallet.address;
	return e ? e : take_signature(l, text);
}

/* A grant must be newer than the stored grant, which can come from a device
 * whose clock is ahead. */
static int choose_time(struct link *l)
{
	json_t *params = json_object();
	json_t *holder;

	json_put(params, "address", json_address(&l->order.address));

	const int failed = cli_call(l->cli, "power.holder", params, &holder);

	if (failed)
		return failed;

	const uint64_t stored_s = json_get_number(holder, "issued_s");

	l->grant.issued_s = clock_wall_ms() / MS_SECOND;
	if (stored_s >= l->grant.issued_s)
		l->grant.issued_s = stored_s + 1;
	json_decref(holder);
	return CLI_EXIT_OK;
}

static int prepare(struct link *l)
{
	struct cli *cli = l->cli;
	struct err_text text = {""};
	enum err e = take_wallet(l, &text);
	int failed = e ? cli_fail_code(cli, e, text.text)
		       : attestation_take_proposal(cli, &l->order.proposal);

	/* A pasted signature is for an existing key. */
	if (!failed)
		failed =
			cli_option(cli, "signature")
				? cli_open_key(cli, cli->words[0], &l->key)
				: register_own_key(cli, cli->words[0], &l->key);
	if (failed)
		return failed;
	remote_offer_key(cli, cli->words[0], l->key);
	failed = attestation_network(cli, &l->scope.token, &l->order.genesis);
	if (!failed && cli_option(cli, "address") &&
	    address_spec_check(cli_option(cli, "address"),
			       l->scope.token->chain, &text))
		failed = cli_fail_code(cli, ERR_USAGE, text.text);
	if (!failed && !cli_option(cli, "issued"))
		failed = choose_time(l);
	if (failed)
		return failed;
	l->order.key = l->key;
	l->order.grant = &l->grant;
	l->grant.key = *secret_key_public(l->key);
	l->scope.genesis = &l->order.genesis;
	l->scope.address = &l->order.address;
	grant_digest(&l->digest, &l->scope, &l->grant);
	return CLI_EXIT_OK;
}

/* Only the text goes to stdout, so that it can be piped to a signer. */
static void show_text(struct cli *cli, const json_t *o)
{
	cli_note(cli, "sign this text with the wallet, without the final line "
		      "break:");
	puts(json_get_text(o, "text"));
	fflush(stdout);
	cli_note(cli,
		 "then repeat this command with --issued %s --signature HEX",
		 json_get_text(o, "issued"));
}

static int print_text(const struct link *l)
{
	char text[GRANT_TEXT_BYTES];
	const size_t size = grant_text(text, &l->scope, &l->grant);
	json_t *o = json_object();

	json_put(o, "address", json_address(&l->order.address));
	json_put(o, "key", json_key(&l->grant.key));
	json_put(o, "issued", json_u64(l->grant.issued_s));
	json_put(o, "text", json_text(text, size));
	json_put(o, "digest", json_hash(&l->digest));
	return cli_emit(l->cli, o, show_text);
}

static int send_grant(struct link *l)
{
	struct hash proven;
	int failed = CLI_EXIT_OK;

	if (cli_option(l->cli, "evm")) {
		failed = wallet_sign(l->cli, &l->made, &l->wallet, &l->digest);
		l->grant.signature =
			(struct bytes){l->made.b, EVM_SIGNATURE_BYTES};
	}
	grant_proof_digest(&proven, &l->digest);
	if (!failed)
		failed = cli_sign_digest(l->cli, &l->grant.proof, l->key,
					 &proven);
	return failed ? failed : obtain_and_show(l->cli, &l->order);
}

static int cmd_POWER_LINK(struct cli *cli)
{
	struct link l = {.cli = cli};
	int code = prepare(&l);

	if (!code)
		code = cli_option(cli, "evm") || cli_option(cli, "signature")
			       ? send_grant(&l)
			       : print_text(&l);
	secret_key_free(&l.key);
	free((void *)l.pasted.data);
	return code;
}

static const struct cli_option LINK_OPTIONS[] = {
	{"evm", "KEY", false, "EVM key of the wallet that has the votes"},
	{"address", "ADDRESS", false,
	 "Address of a hardware wallet or a Safe; prints the text to sign "
	 "unless --signature is given"},
	{"issued", "NUMBER", false, "The number printed with that text"},
	{"signature", "HEX", false,
	 "The wallet's signature of that text; 0x for a Safe that has approved "
	 "it on the chain"},
	OPTION_READING_OF,
	OPTION_ENCRYPT,
	OPTIONS_END};

static const struct cli_field LINK_OUTPUT[] = {
	OUT_FROM("", "power.holder"),
	OUT("issued", ID),
	OUT("text", TEXT),
	OUT("digest", ID),
	OUT_END,
};

const struct cli_command COMMAND_POWER_LINK = {
	.words = "power link",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "NAME",
	.doc = "Let a key vote with the tokens of a wallet",
	.details =
		"The wallet signs one message, which costs no gas and cannot "
		"move tokens. The key NAME, which is created if it does not "
		"exist, can then vote and propose for 180 days. It replaces "
		"any key that the wallet has linked before. The wallet "
		"needs votes in the reading; see \"power show\".",
	.options = LINK_OPTIONS,
	.no_dry_run = true,
	.output = LINK_OUTPUT,
	.run = cmd_POWER_LINK,
};

/* ---- power request ---- */

static int cmd_POWER_REQUEST(struct cli *cli)
{
	struct attestation order = {.key = NULL};
	const struct power_token *token;
	struct secret_key *key = NULL;
	int code = attestation_take_proposal(cli, &order.proposal);

	if (!code)
		code = cli_open_key(cli, cli->words[0], &key);
	if (!code)
		code = attestation_network(cli, &token, &order.genesis);
	order.key = key;
	if (!code)
		code = obtain_and_show(cli, &order);
	secret_key_free(&key);
	return code;
}

static const struct cli_option REQUEST_OPTIONS[] = {OPTION_READING_OF,
						    OPTIONS_END};

const struct cli_command COMMAND_POWER_REQUEST = {
	.words = "power request",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "NAME",
	.doc = "Have the validators attest a linked key's voting power",
	.details = "Commands that vote or propose do this automatically. It is "
		   "needed only before \"tx submit\" of a transaction that was "
		   "signed with --dry-run.",
	.options = REQUEST_OPTIONS,
	.no_dry_run = true,
	.output = OUTPUT_OF("power.holder"),
	.run = cmd_POWER_REQUEST,
};
