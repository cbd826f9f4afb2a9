/* Delegating: who else may vote with an account's power. */
#include "cli/signing/sign.h"

#include "admin/schema/unknown_name.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/signing/resolve_id.h"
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
			return unknown_name_error(text, ERR_USAGE, "type",
						  name[0] ? name : given,
						  proposal_type_name);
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
	const char *expires = cli_option(cli, "expires");
	enum err e = take_types(types, &d->types, text);

	*lasts_ms = 0;
	if (!e && amount)
		e = cli_tokens(amount, &d->amount, text);
	if (!e && expires)
		e = cli_duration(expires, lasts_ms, text);
	if (!e && types && amount)
		e = err_set(text, ERR_USAGE,
			    "a delegation is for --types or of an --amount, "
			    "not both");
	d->kind = types	   ? DELEGATION_CONDITIONAL
		  : amount ? DELEGATION_LIMITED
			   : DELEGATION_FULL;
	d->has_target = strcmp(cli->words[0], "none") != 0;
	if (!e && !d->has_target && !types)
		e = err_set(text, ERR_USAGE,
			    "\"none\" opts out of a full delegation for "
			    "--types; delegate clear ends delegations");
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
		failed = id_whole_account(cli, cli->words[0], &d->target);
	if (!failed)
		failed = take_expiry(cli, d, lasts_ms);
	return failed ? failed : cli_transact_show(cli, &payload);
}

static const struct cli_option DELEGATE_OPTIONS[] = {
	OPTION_AS,
	{"types", "TYPE,TYPE…", false,
	 "for proposals of these types only, before any other delegation"},
	{"amount", "TOKENS", false, "only so much of the own stake"},
	{"expires", "TIME", false,
	 "30d, 12h, 90m or 45s from now; absent: never"},
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};

const struct cli_command COMMAND_DELEGATE_SET = {
	.words = "delegate set",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "KEY|PUBKEY|none",
	.doc = "let another account vote for this one, or for some types "
	       "nobody",
	.options = DELEGATE_OPTIONS,
	.run = cmd_DELEGATE_SET,
};

/* --- Ending --- */

static int ascending(const void *a, const void *b)
{
	const uint32_t *x = a, *y = b;

	return (*x > *y) - (*x < *y);
}

static int cmd_DELEGATE_CLEAR(struct cli *cli)
{
	struct payload payload = {.kind = PAYLOAD_UNDELEGATE};
	uint32_t serials[LIMIT_DELEGATIONS];
	struct err_text text = {""};
	bool all = cli_flag(cli, "all");

	if (all == (cli->word_count > 0))
		return cli_fail_code(cli, ERR_USAGE,
				     "either the serials that delegate list "
				     "shows, or --all");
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
	return cli_transact_show(cli, &payload);
}

static const struct cli_option CLEAR_OPTIONS[] = {
	OPTION_AS,
	{"all", NULL, false, "all of them"},
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};

const struct cli_command COMMAND_DELEGATE_CLEAR = {
	.words = "delegate clear",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_max = CLI_MANY,
	.arguments = "[SERIAL…]",
	.doc = "end delegations",
	.options = CLEAR_OPTIONS,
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
	return at == 0			       ? "never"
	       : json_get_flag(row, "expired") ? "expired"
					       : show_time(at);
}

static void show_delegations(struct cli *cli, const json_t *list)
{
	static const struct column COLUMNS[] = {
		{"SERIAL", "serial", CELL_NUMBER, NULL},
		{"FROM", "principal", CELL_ACCOUNT, NULL},
		{"TO", NULL, CELL_TEXT, target_text},
		{"KIND", "kind", CELL_TEXT, NULL},
		{"TYPES", "types", CELL_TEXT, types_text},
		{"TOKENS", "amount", CELL_TOKENS, NULL},
		{"EXPIRES", NULL, CELL_TEXT, expiry_text},
	};
	const struct column without_tokens[] = {COLUMNS[0], COLUMNS[1],
						COLUMNS[2], COLUMNS[3],
						COLUMNS[4], COLUMNS[6]};

	if (cli_counts_heads(cli))
		SHOW_ROWS(cli, list, without_tokens);
	else
		SHOW_ROWS(cli, list, COLUMNS);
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
				       "whose? there is more than one key, or "
				       "none");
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
	{"received", NULL, false, "those that lead to it"},
	OPTION_LIMIT,
	OPTIONS_END};

const struct cli_command COMMAND_DELEGATE_LIST = {
	.words = "delegate list",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_max = 1,
	.arguments = "[KEY|PUBKEY]",
	.doc = "the delegations an account made, or received",
	.options = DELEGATIONS_OPTIONS,
	.list = {RPC_DELEGATION_LIST, "delegations[]"},
	.run = cmd_DELEGATE_LIST,
};
