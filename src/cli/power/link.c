/* The commands `power link`, `power revoke` and `power request`. SPEC
 * token-power 4. */
#include "base/clock.h"
#include "chain/url.h"
#include "cli/core/amounts.h"
#include "cli/core/input.h"
#include "cli/core/network_rules.h"
#include "cli/core/render.h"
#include "cli/members/register.h"
#include "cli/remote/remote.h"
#include "cli/server/site.h"
#include "cli/signing/address_spec.h"
#include "cli/signing/attestation.h"
#include "crypto/chain_keystore.h"
#include "cli/chain/wallet.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define LOCAL_SITE "https://localhost"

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
	if (json_get_flag(holder, "revoked")) {
		printf("no key votes for %s; its ballots remain until a new "
		       "key changes them\n",
		       json_get_text(holder, "address"));
		return;
	}
	printf("%s votes for %s until %s\nvoting power: %s in reading %" PRIu64
	       "\n",
	       cli->words[0], json_get_text(holder, "address"),
	       show_time(json_get_number(holder, "expires_ms")),
	       *json_get_text(holder, "power")
		       ? amounts_show_power(json_get_text(holder, "power"),
					    holder)
		       : "unknown",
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
	l->grant.issued_s = cli_value(l->cli, "issued", 0);
	return ERR_OK;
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

static void origin_of(char out[GRANT_SITE_BYTES], const char *url)
{
	struct url parts;

	out[0] = '\0';
	if (url_parse(&parts, url))
		url_origin(out, GRANT_SITE_BYTES, &parts);
	for (char *c = out; *c; c++)
		*c = (char)tolower((unsigned char)*c);
}

/* A key file signs on this machine, without any site. */
static void choose_site(struct link *l)
{
	struct cli *cli = l->cli;
	char url[SITE_URL_BYTES];

	if (l->grant.kind == GRANT_LINK &&
	    rules_protocol(cli) < PROTOCOL_SITE_GRANTS)
		return;
	(void)site_url(url, cli->data_dir);
	origin_of(l->grant.site, cli->remote ? remote_url(cli->remote) : url);
	if (!cli_option(cli, "address") ||
	    grant_site_host(l->grant.site).size == 0)
		origin_of(l->grant.site, LOCAL_SITE);
}

static int open_key(struct link *l)
{
	struct cli *cli = l->cli;

	if (l->grant.kind == GRANT_REVOCATION) {
		l->key = secret_key_new();
		remote_offer_key(cli, NULL, l->key);
		return CLI_EXIT_OK;
	}

	/* A pasted signature is for an existing key. */
	const int failed =
		cli_option(cli, "signature") || l->grant.kind == GRANT_SURRENDER
			? cli_open_key(cli, cli->words[0], &l->key)
			: register_own_key(cli, cli->words[0], &l->key);

	if (!failed)
		remote_offer_key(cli, cli->words[0], l->key);
	return failed;
}

/* A surrender names the address and the time of the key's grant. */
static int find_grant(struct link *l)
{
	struct admin_error error;
	json_t *holder;
	const enum err e = cli_ask(
		l->cli, "power.holder",
		json_pack("{so}", "key", json_key(secret_key_public(l->key))),
		&holder, &error);

	if (e)
		return e == ERR_UNKNOWN_ACCOUNT
			       ? attestation_fail_unlinked(l->cli)
			       : cli_fail(l->cli, &error);
	(void)evm_address_parse(&l->order.address,
				json_get_text(holder, "address"));
	l->grant.issued_s = json_get_number(holder, "issued_s");
	json_decref(holder);
	return CLI_EXIT_OK;
}

static int prepare(struct link *l)
{
	struct cli *cli = l->cli;
	struct err_text text = {""};
	const bool has_wallet = l->grant.kind != GRANT_SURRENDER;
	const enum err e = has_wallet ? take_wallet(l, &text) : ERR_OK;
	int failed = e ? cli_fail_code(cli, e, text.text) : open_key(l);

	if (!failed)
		failed = attestation_network(cli, &l->scope.token,
					     &l->order.genesis);
	if (!failed && cli_option(cli, "address") &&
	    address_spec_check(cli_option(cli, "address"),
			       l->scope.token->chain, &text))
		failed = cli_fail_code(cli, ERR_USAGE, text.text);
	if (!failed)
		choose_site(l);
	if (!failed && !cli_option(cli, "issued"))
		failed = has_wallet ? choose_time(l) : find_grant(l);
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
	if (l->grant.kind == GRANT_LINK)
		json_put(o, "key", json_key(&l->grant.key));
	json_put(o, "issued", json_u64(l->grant.issued_s));
	json_put(o, "text", json_text(text, size));
	json_put(o, "digest", json_hash(&l->digest));
	return cli_emit(l->cli, o, show_text);
}

static int send_grant(struct link *l)
{
	int failed = CLI_EXIT_OK;

	if (cli_option(l->cli, "evm")) {
		failed = wallet_sign(l->cli, &l->made, &l->wallet, &l->digest);
		l->grant.signature =
			(struct bytes){l->made.b, EVM_SIGNATURE_BYTES};
	}
	return failed ? failed : obtain_and_show(l->cli, &l->order);
}

static int run(struct link *l)
{
	int code = prepare(l);

	if (!code)
		code = cli_option(l->cli, "address") &&
				       !cli_option(l->cli, "signature")
			       ? print_text(l)
			       : send_grant(l);
	secret_key_free(&l->key);
	free((void *)l->pasted.data);
	return code;
}

static int cmd_POWER_LINK(struct cli *cli)
{
	struct link l = {.cli = cli,
			 .order.proposal =
				 (uint32_t)cli_value(cli, "proposal", 0)};

	return run(&l);
}

#define WALLET_OPTIONS                                                         \
	{"evm", "KEY", false, "EVM key of the wallet that has the votes"},     \
		{"address", "ADDRESS", false,                                  \
		 "Address of a hardware wallet or a Safe; prints the text to " \
		 "sign "                                                       \
		 "unless --signature is given"},                               \
		{"issued",                                                     \
		 "NUMBER",                                                     \
		 false,                                                        \
		 "The number printed with that text",                          \
		 VALUE_SERIAL,                                                 \
		 0,                                                            \
		 GRANT_ISSUED_MAX_S},                                          \
	{                                                                      \
		"signature", "HEX", false,                                     \
			"The wallet's signature of that text; 0x for a Safe "  \
			"that has approved "                                   \
			"it on the chain"                                      \
	}

static const struct cli_option LINK_OPTIONS[] = {
	WALLET_OPTIONS, OPTION_READING_OF, OPTION_ENCRYPT, OPTIONS_END};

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

/* ---- power revoke ---- */

static int cmd_POWER_REVOKE(struct cli *cli)
{
	const bool has_wallet =
		cli_option(cli, "evm") || cli_option(cli, "address") ||
		cli_option(cli, "issued") || cli_option(cli, "signature");
	struct link l = {.cli = cli,
			 .grant.kind = has_wallet ? GRANT_REVOCATION
						  : GRANT_SURRENDER};

	if (has_wallet == (cli->word_count > 0))
		return cli_fail_code(cli, ERR_USAGE,
				     "give either the name of the linked key, "
				     "or the wallet with --evm or --address");
	return run(&l);
}

static const struct cli_option REVOKE_OPTIONS[] = {WALLET_OPTIONS, OPTIONS_END};

const struct cli_command COMMAND_POWER_REVOKE = {
	.words = "power revoke",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_max = 1,
	.arguments = "[NAME]",
	.doc = "End a key's permission to vote for a wallet",
	.details = "Either the linked key NAME or the wallet signs the "
		   "revocation, which costs no gas. The wallet does not need "
		   "the key, so the new owners of a Safe can revoke an earlier "
		   "grant. Ballots remain; to change them, use \"power link\" "
		   "and vote again.",
	.options = REVOKE_OPTIONS,
	.no_dry_run = true,
	.output = LINK_OUTPUT,
	.run = cmd_POWER_REVOKE,
};

/* ---- power request ---- */

static int cmd_POWER_REQUEST(struct cli *cli)
{
	struct attestation order = {
		.proposal = (uint32_t)cli_value(cli, "proposal", 0)};
	const struct power_token *token;
	struct secret_key *key = NULL;
	int code = cli_open_key(cli, cli->words[0], &key);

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
