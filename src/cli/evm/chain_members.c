#include "cli/evm/chain_members.h"

#include "base/sheet.h"
#include "cli/core/input.h"
#include "cli/core/network_rules.h"
#include "cli/core/render.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <strings.h>

#define FILE_MAX (1u << 20)

enum err members_add(struct members *m, const struct evm_address *address,
		     uint64_t weight, struct err_text *text)
{
	char shown[EVM_ADDRESS_TEXT_BYTES];
	uint32_t at = m->count;

	evm_address_format(shown, address);
	if (m->count == LIMIT_VALIDATORS)
		return err_set(text, ERR_USAGE, "more than %u validators",
			       LIMIT_VALIDATORS);
	if (weight == 0 || evm_address_is_zero(address))
		return err_set(
			text, ERR_USAGE,
			"invalid validator %s with weight %" PRIu64
			": neither the address nor the weight may be zero",
			shown, weight);
	while (at > 0 &&
	       evm_address_compare(&m->list[at - 1].address, address) >= 0)
		at--;
	if (at < m->count && evm_address_equal(&m->list[at].address, address))
		return err_set(text, ERR_USAGE, "%s is listed twice", shown);
	memmove(&m->list[at + 1], &m->list[at],
		(m->count - at) * sizeof(m->list[0]));
	m->list[at] = (struct chain_member){*address, weight};
	m->count++;
	return ERR_OK;
}

enum { ADDRESS, WEIGHT, COLUMN_COUNT };

static enum err read_row(struct members *m, const struct sheet *sheet,
			 size_t row, struct err_text *text)
{
	struct evm_address address;
	struct err_text why;
	uint64_t weight;
	enum err e = sheet_number(sheet, &weight, row, WEIGHT, 0, text);

	if (e)
		return e;
	if (!evm_address_parse(&address, sheet_cell(sheet, row, ADDRESS)))
		return sheet_fail(
			sheet, row, text,
			"invalid EVM address: expected 0x and 40 hex digits, "
			"either with a valid checksum or all in one case");
	if (members_add(m, &address, weight, &why))
		return sheet_fail(sheet, row, text, "%s", why.text);
	return ERR_OK;
}

enum err members_read(struct members *m, const char *path,
		      struct err_text *text)
{
	static const struct sheet_column COLUMNS[COLUMN_COUNT] = {
		[ADDRESS] = {"address", SHEET_REQUIRED | SHEET_FILLED},
		[WEIGHT] = {"weight",
			    SHEET_REQUIRED | SHEET_FILLED | SHEET_NUMBERS},
	};
	static const struct sheet_format FORMAT = {.columns = COLUMNS,
						   .column_count = COLUMN_COUNT,
						   .header_optional = true,
						   .note = input_note};
	struct sheet *sheet;
	uint8_t *data;
	size_t size;
	enum err e = file_read_once(&data, &size, path, FILE_MAX, text);

	m->count = 0;
	m->missing = 0;
	if (e)
		return e;
	e = sheet_parse(&sheet, (struct bytes){data, size}, path, &FORMAT,
			text);
	for (size_t row = 0; !e && row < sheet_rows(sheet); row++)
		e = read_row(m, sheet, row, text);
	sheet_free(&sheet);
	free(data);
	if (!e && m->count == 0)
		return err_set(text, ERR_USAGE, "%s lists no validators", path);
	return e ? ERR_USAGE : ERR_OK;
}

/* Whom the network waits for, and until when. */
static enum err not_fixed(const json_t *result, struct err_text *text)
{
	const json_t *row, *until = json_object_get(result, "fixed_ms");
	const char *missing = "";
	size_t i;

	json_array_foreach (json_object_get(result, "members"), i, row)
		if (!json_get_flag(row, "linked"))
			missing = show_node(row, "node_id");
	return err_set(text, ERR_NOT_READY,
		       "validator %s has not linked an EVM address yet; its "
		       "operator must run \"chain prepare\"%s%s",
		       missing,
		       json_is_string(until)
			       ? "; the network stops waiting for it at "
			       : "",
		       json_is_string(until)
			       ? show_time(json_get_number(result, "fixed_ms"))
			       : "");
}

static enum err take_result(struct members *m, const json_t *result,
			    struct err_text *text)
{
	enum err e = json_get_flag(result, "fixed") ? ERR_OK
						    : not_fixed(result, text);
	const json_t *row;
	size_t i;

	json_array_foreach (json_object_get(result, "members"), i, row) {
		struct evm_address address;

		if (e)
			break;
		m->missing += !json_get_flag(row, "linked");
		if (evm_address_parse(&address, json_get_text(row, "address")))
			e = members_add(m, &address,
					json_get_number(row, "weight"), text);
		else
			e = err_set(
				text, ERR_NOT_READY,
				"validator %s has not linked an EVM address "
				"yet; its operator must run \"chain prepare\"",
				show_node(row, "node_id"));
	}
	return e;
}

enum err members_ask(struct cli *cli, struct members *m, struct err_text *text)
{
	struct admin_error error;
	json_t *result;
	enum err e = cli_ask(cli, "chain.members", NULL, &result, &error);

	m->count = m->missing = 0;
	if (e)
		return err_set(text, e, "%s", error.message);
	e = take_result(m, result, text);
	json_decref(result);
	return e;
}

enum err members_ask_epoch(struct cli *cli, struct members *m,
			   const json_t *chain, uint64_t epoch,
			   struct err_text *text)
{
	json_t *params = cli_params_number("epoch", epoch), *result;
	enum err e;

	json_put(params, "chain", json_u64(json_get_number(chain, "chain")));
	result = rules_lookup(cli, "chain.members", params);
	m->count = m->missing = 0;
	if (result)
		e = take_result(m, result, text);
	else
		e = err_set(text, ERR_NOT_READY,
			    "the node does not report the signers of gateway "
			    "epoch %" PRIu64 "; specify them with --members",
			    epoch);
	json_decref(result);
	if (!e && m->count == 0)
		return err_set(text, ERR_NOT_FOUND,
			       "the network has no signers for gateway epoch "
			       "%" PRIu64,
			       epoch);
	return e;
}

void members_warn_unproven(const struct cli *cli)
{
	if (cli->remote)
		cli_note(cli, "warning: the signers that the remote node "
			      "reports are NOT proven; compare them with "
			      "\"chain signers\" on a node that you trust");
}

enum err members_confirm_unproven(const struct cli *cli,
				  const struct members *m, bool sends,
				  struct err_text *text)
{
	char shown[EVM_ADDRESS_TEXT_BYTES];

	members_warn_unproven(cli);
	if (!cli->remote || !sends || !cli->terminal || !cli->progress ||
	    !isatty(STDIN_FILENO))
		return ERR_OK;
	for (uint32_t i = 0; i < m->count; i++) {
		evm_address_format(shown, &m->list[i].address);
		cli_note(cli, "signer %s, weight %llu", shown,
			 (unsigned long long)m->list[i].weight);
	}
	if (cli_confirm(cli, "Give these signers control of the gateway?"))
		return ERR_OK;
	return err_set(text, ERR_USAGE,
		       "the signers were not confirmed; nothing was sent");
}

int members_take(struct cli *cli, struct members *m)
{
	const char *file = cli_option(cli, "members");
	struct err_text text = {""};
	enum err e = file ? members_read(m, file, &text)
			  : members_ask(cli, m, &text);

	if (!e && m->missing > 0)
		cli_note(cli,
			 "%u of %u validators have not linked an EVM address; "
			 "each gets a placeholder address that cannot sign",
			 m->missing, m->count);
	if (e == ERR_NOT_READY)
		return cli_fail_with(
			cli, e, text.text,
			"run this command again when `bcai-gov chain signers` "
			"shows that every validator has linked an address");
	return e ? cli_fail_code(cli, e, text.text) : CLI_EXIT_OK;
}

bool members_has_waiting_address(struct cli *cli, const json_t *row,
				 struct err_text *text)
{
	const char *signer = json_get_text(row, "address");
	json_t *account = rules_lookup(
		cli, "voter.get",
		cli_params_text("account", json_get_text(row, "node_id")));
	const char *linked = json_get_text(account, "eth_address");
	const bool waits =
		signer[0] && linked[0] && strcasecmp(signer, linked) != 0;

	if (waits)
		snprintf(text->text, sizeof(text->text),
			 "validator %s has linked %s, which is not a signer "
			 "yet; its signer is still %s",
			 show_node(row, "node_id"), linked, signer);
	json_decref(account);
	return waits;
}

json_t *members_value(const struct members *m)
{
	json_t *list = json_array();

	for (uint32_t i = 0; i < m->count; i++)
		json_push(list,
			  json_pack("{s:o,s:o}", "address",
				    json_address(&m->list[i].address), "weight",
				    json_u64(m->list[i].weight)));
	return list;
}

void members_show(const json_t *list)
{
	const json_t *row;
	size_t i;

	json_array_foreach (list, i, row)
		printf("            %s,%s\n", json_get_text(row, "address"),
		       json_get_text(row, "weight"));
}
