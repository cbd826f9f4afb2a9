/* Delegating: who else may vote with an account's power. */
#include "cli/members/explain.h"
#include "cli/signing/sign.h"

#include "admin/schema/unknown_name.h"
#include "cli/core/network_rules.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/signing/resolve_id.h"
#include "governance/delegation/edges.h"
#include "governance/params.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- What to delegate --- */

/* "technical,parameter" */
static enum err take_types(const char *given, uint32_t *types,
			   struct err_text *text)
{
	*types = 0;
	while (given) {
		const char *comma = strchr(given, ',');
		size_t size = comma ? (size_t)(comma - given) : strlen(given);
		char name[32] = "";
		uint32_t type;

		if (size < sizeof(name))
			memcpy(name, given, size);
		type = proposal_type_from_name(name);
		if (type == 0)
			return unknown_name_error(
				text, ERR_USAGE, "proposal type",
				name[0] ? name : given, proposal_type_name);
		*types |= 1u << (type - 1);
		given = comma ? comma + 1 : NULL;
	}
	return ERR_OK;
}

static enum err take_delegation(const struct cli *cli,
				struct payload_delegate *d, uint64_t *lasts_ms,
				struct err_text *text)
{
	const char *types = cli_option(cli, "types");
	const char *amount = cli_option(cli, "amount");
	enum err e = take_types(types, &d->types, text);

	d->amount = cli_value(cli, "amount", d->amount);
	*lasts_ms = cli_value(cli, "expires", 0);
	if (!e && types && amount)
		e = err_set(text, ERR_USAGE,
			    "give --types or --amount, not both");
	d->kind = types	   ? DELEGATION_CONDITIONAL
		  : amount ? DELEGATION_LIMITED
			   : DELEGATION_FULL;
	d->has_target = strcmp(cli->words[0], "none") != 0;
	if (!e && !d->has_target && !types)
		e = err_set(text, ERR_USAGE,
			    "\"none\" needs --types, and exempts those types "
			    "from a full delegation; to remove delegations, "
			    "use delegate clear");
	return e;
}

/* By the time of the network. */
static int take_expiry(struct cli *cli, struct payload_delegate *d,
		       uint64_t lasts_ms)
{
	uint64_t now_ms;
	int failed;

	if (lasts_ms == 0)
		return CLI_EXIT_OK;
	failed = cli_network_now(cli, &now_ms);
	if (failed)
		return failed;
	d->expires_ms = now_ms + lasts_ms;
	return CLI_EXIT_OK;
}

/* Send a change of delegations. An open vote keeps those of its snapshot. */
static int send_change(struct cli *cli, const struct payload *payload)
{
	const int failed = cli_transact_show(cli, payload);
	json_t *params, *page;

	if (failed || cli->format != FORMAT_TABLE || cli->dry_run ||
	    cli_signs_offline(cli))
		return failed;
	params = cli_params_text("state", "voting");
	json_put(params, "limit", json_count(1));
	page = rules_lookup(cli, "proposal.list", params);
	if (json_array_size(json_object_get(page, "proposals")) > 0)
		cli_note(cli, "this change does not count in votes that are "
			      "already open; cast your own ballot in them");
	json_decref(page);
	return CLI_EXIT_OK;
}

static bool has_proxy(struct cli *cli, const struct public_key *account,
		      bool received)
{
	json_t *rows = rules_lookup_rows(cli, "delegation.list",
					 json_pack("{sosb}", "account",
						   json_key(account),
						   "received", received),
					 "delegations");
	const json_t *row;
	bool found = false;
	size_t i;

	json_array_foreach (rows, i, row)
		found |= *json_get_text(row, "target") &&
			 !json_get_flag(row, "expired");
	json_decref(rows);
	return found;
}

/* With one hop, a chain of two delegations leaves the first vote uncast. */
static void warn_of_chain(struct cli *cli, const struct public_key *target)
{
	const char *signer = cli_option(cli, "as");
	struct err_text text = {""};
	struct public_key own;
	uint64_t depth;

	if (cli->format != FORMAT_TABLE || cli_signs_offline(cli) ||
	    !rules_param(cli, "delegation.depth", &depth) || depth != 1)
		return;
	if (has_proxy(cli, target, false))
		cli_note(cli, "warning: your delegate has also delegated; your "
			      "proxy counts only if they vote themselves");
	if (signer && !cli_find_key(&own, cli->keys, signer, &text) &&
	    has_proxy(cli, &own, true))
		cli_note(cli,
			 "warning: the proxies that you hold are not passed "
			 "on; they count only if you vote yourself");
}

static int cmd_DELEGATE_SET(struct cli *cli)
{
	struct payload payload = {.kind = PAYLOAD_DELEGATE};
	struct payload_delegate *d = &payload.delegate;
	struct err_text text = {""};
	uint64_t lasts_ms;
	int failed = CLI_EXIT_OK;
	enum err e = take_delegation(cli, d, &lasts_ms, &text);

	if (e)
		return cli_fail_code(cli, e, text.text);
	if (d->has_target)
		failed = id_recipient(cli, cli->words[0], &d->target);
	if (!failed)
		failed = take_expiry(cli, d, lasts_ms);
	if (!failed && d->has_target)
		warn_of_chain(cli, &d->target);
	if (!failed && d->has_target)
		explain_recovered_proxy(cli);
	return failed ? failed : send_change(cli, &payload);
}

static const struct cli_option DELEGATE_OPTIONS[] = {
	OPTION_AS,
	{"types", "TYPE,TYPE…", false,
	 "Delegate only for these proposal types; takes precedence over other "
	 "delegations (default: all types)"},
	{"amount", "TOKENS", false,
	 "Delegate at most this many tokens of your stake (default: all)",
	 VALUE_TOKENS},
	{"expires", "TIME", false,
	 "End the delegation after this time, such as 30d, 12h, 90m or 45s "
	 "(default: never)",
	 VALUE_DURATION, 1},
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};

const struct cli_command COMMAND_DELEGATE_SET = {
	.words = "delegate set",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "KEY|PUBKEY|none",
	.doc = "Delegate voting power to another account",
	.details = "Without --types or --amount, all of the account's voting "
		   "power is delegated. The delegation does not count in votes "
		   "that are already open. Your own ballot on a proposal "
		   "overrides your delegate's. Use \"none\" with --types to "
		   "exempt those proposal types from a full delegation.",
	.options = DELEGATE_OPTIONS,
	.output = TX_OUTPUT,
	.run = cmd_DELEGATE_SET,
};

/* --- Ending --- */

static int ascending(const void *a, const void *b)
{
	const uint32_t *x = a, *y = b;

	return (*x > *y) - (*x < *y);
}

static int decline(struct cli *cli, const char *principal)
{
	struct payload payload = {.kind = PAYLOAD_UNDELEGATE,
				  .undelegate.has_principal = true};
	int failed;

	if (cli->word_count > 0 || cli_flag(cli, "all"))
		return cli_fail_code(
			cli, ERR_USAGE,
			"--from takes neither serial numbers nor --all");
	failed = id_recipient(cli, principal, &payload.undelegate.principal);
	return failed ? failed : cli_transact_show(cli, &payload);
}

static int cmd_DELEGATE_CLEAR(struct cli *cli)
{
	struct payload payload = {.kind = PAYLOAD_UNDELEGATE};
	uint32_t serials[LIMIT_DELEGATIONS];
	struct err_text text = {""};
	bool all = cli_flag(cli, "all");

	if (cli_option(cli, "from"))
		return decline(cli, cli_option(cli, "from"));
	if (all == (cli->word_count > 0))
		return cli_fail_code(cli, ERR_USAGE,
				     "give either serial numbers from delegate "
				     "list, or --all");
	if (cli->word_count > (int)LIMIT_DELEGATIONS)
		return cli_fail_code(cli, ERR_USAGE,
				     "an account has at most 16 delegations");
	for (int i = 0; i < cli->word_count; i++) {
		uint64_t serial;

		if (cli_word_number(cli, i, &serial, &text) ||
		    serial > UINT32_MAX)
			return cli_fail_code(cli, ERR_USAGE, text.text);
		serials[i] = (uint32_t)serial;
	}
	payload.undelegate.serials = serials;
	payload.undelegate.count = (uint32_t)cli->word_count;
	if (payload.undelegate.count > 1)
		qsort(serials, payload.undelegate.count, sizeof(*serials),
		      ascending);
	return send_change(cli, &payload);
}

static const struct cli_option CLEAR_OPTIONS[] = {
	OPTION_AS,
	{"all", NULL, false, "Remove all delegations of the account"},
	{"from", "MEMBER", false,
	 "Decline the delegations that this account has made to you"},
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};

const struct cli_command COMMAND_DELEGATE_CLEAR = {
	.words = "delegate clear",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_max = CLI_MANY,
	.arguments = "[SERIAL…]",
	.doc = "Remove delegations",
	.details = "SERIAL is a number from the SERIAL column of \"delegate "
		   "list\". A removed delegation still counts in votes that "
		   "are already open, unless you vote yourself.",
	.options = CLEAR_OPTIONS,
	.output = TX_OUTPUT,
	.run = cmd_DELEGATE_CLEAR,
};

/* --- Looking --- */

static const char *types_text(struct cli *cli, const json_t *row)
{
	static char out[128];
	size_t at = 0, i;
	const json_t *type;

	(void)cli;
	out[0] = '\0';
	json_array_foreach (json_object_get(row, "types"), i, type) {
		int n = snprintf(out + at, sizeof(out) - at, "%s%s",
				 i ? "," : "", json_string_value(type));

		at += n > 0 && (size_t)n < sizeof(out) - at ? (size_t)n : 0;
	}
	return out;
}

static const char *target_text(struct cli *cli, const json_t *row)
{
	const char *to = json_get_text(row, "target");

	return to[0] ? show_account(cli, to) : "nobody";
}

static const char *expiry_text(struct cli *cli, const json_t *row)
{
	uint64_t at = json_get_number(row, "expires_ms");

	(void)cli;
	if (json_get_number(row, "from_height") == EDGE_SUSPENDED)
		return "suspended";
	return at == 0			       ? "never"
	       : json_get_flag(row, "expired") ? "expired"
					       : show_time(at);
}

static void show_delegations(struct cli *cli, const json_t *list)
{
	static const struct column COLUMNS[] = {
		{"SERIAL", "serial", CELL_NUMBER, NULL},
		{"FROM", "principal", CELL_UNIT, NULL},
		{"TO", NULL, CELL_TEXT, target_text},
		{"KIND", "kind", CELL_TEXT, NULL},
		{"TYPES", "types", CELL_TEXT, types_text},
		{"TOKENS", "amount", CELL_UNIT, NULL},
		{"EXPIRES", NULL, CELL_TEXT, expiry_text},
	};
	const struct column without_tokens[] = {COLUMNS[0], COLUMNS[1],
						COLUMNS[2], COLUMNS[3],
						COLUMNS[4], COLUMNS[6]};

	if (cli_counts_heads(cli))
		SHOW_ROWS_OF(cli, "delegation", list, without_tokens);
	else
		SHOW_ROWS_OF(cli, "delegation", list, COLUMNS);
}

static int cmd_DELEGATE_LIST(struct cli *cli)
{
	json_t *params = json_object();
	struct public_key key;
	int failed = CLI_EXIT_OK;

	if (cli->word_count > 0)
		failed = id_account(cli, cli->words[0], &key);
	else if (!cli_only_key(cli, &key))
		failed = cli_fail_code(cli, ERR_USAGE,
				       "specify an account: the key directory "
				       "does not have exactly one account key");
	if (failed) {
		json_decref(params);
		return failed;
	}
	json_put(params, "account", json_key(&key));
	if (cli_flag(cli, "received"))
		json_put(params, "received", json_true());
	return cli_list(cli, "delegation.list", params, "delegations",
			show_delegations);
}

static const struct cli_option DELEGATIONS_OPTIONS[] = {
	{"received", NULL, false,
	 "List the delegations that the account has received"},
	OPTION_LIMIT,
	OPTIONS_END};

const struct cli_command COMMAND_DELEGATE_LIST = {
	.words = "delegate list",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_max = 1,
	.arguments = "[KEY|PUBKEY]",
	.doc = "List the delegations made or received by an account",
	.details = "The account may be omitted if the key directory has "
		   "exactly one key besides the node key. This command calls "
		   "the RPC method delegation.list; the method delegate.list "
		   "serves the command \"delegates\".",
	.options = DELEGATIONS_OPTIONS,
	.list = {RPC_DELEGATION_LIST, "delegations[]"},
	.run = cmd_DELEGATE_LIST,
};
