#include "cli/signing/payment_list.h"

#include "admin/json/json.h"
#include "base/sheet.h"
#include "base/text.h"
#include "cli/core/input.h"
#include "cli/signing/address_spec.h"
#include "cli/signing/assets.h"
#include "cli/signing/payment_columns.h"
#include "governance/bridge/chain_names.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define LIST_BYTES (1u << 20)

enum { RECIPIENT, AMOUNT, ASSET, TOKEN_TYPE, CHAIN_ID, COLUMN_COUNT };

static const struct sheet_column COLUMNS[COLUMN_COUNT] = {
	{"recipient|receiver|to", SHEET_REQUIRED | SHEET_FILLED},
	{"amount", SHEET_REQUIRED | SHEET_FILLED | SHEET_NUMBERS},
	{"token_address|token|asset", SHEET_REQUIRED},
	{"token_type", 0},
	{"chain_id|chain", SHEET_FILLED},
};

struct list {
	struct cli *cli;
	const char *plain; /* the text of the file */
	struct sheet *sheet;
	struct assets assets;
	uint64_t chain; /* if the file has no such column */
};

bool payment_list_has_suffix(const char *path)
{
	const char *suffix = strrchr(path, '.');

	return suffix &&
	       (!strcasecmp(suffix, ".csv") || !strcasecmp(suffix, ".tsv"));
}

static enum err find_only_chain(struct list *l, struct err_text *text)
{
	struct admin_error error;
	json_t *chains = NULL;
	unsigned open = 0;

	if (cli_ask(l->cli, "chain.status", NULL, &chains, &error))
		return err_set(text, error.code, "%s", error.message);
	for (size_t i = 0; i < json_array_size(chains); i++) {
		const json_t *row = json_array_get(chains, i);

		if (json_get_flag(row, "open")) {
			l->chain = json_get_number(row, "chain");
			open++;
		}
	}
	json_decref(chains);
	return open == 1 ? ERR_OK
			 : err_set(text, ERR_USAGE,
				   "%s needs the column chain, because the "
				   "network has %u open EVM chains",
				   sheet_origin(l->sheet), open);
}

static enum err read_address(struct evm_address *out, const char *name,
			     const char *cell, uint64_t chain,
			     struct err_text *text)
{
	return address_spec_parse(out, cell)
		       ? address_spec_check(cell, chain, text)
		       : address_spec_refuse(name, cell, text);
}

/* An empty cell alone does not select the coin, because it may be a mistake. */
static enum err read_asset(struct action_transfer *t, const char *token,
			   const char *type, struct err_text *text)
{
	const char *coin = chain_known_coin(t->chain);
	const bool is_coin =
		token[0] ? !strcasecmp(token, "coin") ||
				   (coin && !strcasecmp(token, coin))
			 : !strcasecmp(type, "native");

	if (type[0] && strcasecmp(type, is_coin ? "native" : "erc20") != 0)
		return err_set(text, ERR_MALFORMED,
			       "token_type must be erc20 for a token, or "
			       "native for the coin");
	if (!is_coin && !strchr(token, ':') && strncasecmp(token, "0x", 2) != 0)
		return err_set(
			text, ERR_MALFORMED,
			"token: \"%.64s\" is not an EVM address; use the "
			"token's address, or \"coin\" for the native coin",
			token);
	t->has_token = !is_coin;
	return is_coin ? ERR_OK
		       : read_address(&t->token, "token", token, t->chain,
				      text);
}

static enum err scale_amount(struct list *l, struct action *a, struct numeral n,
			     struct err_text *text)
{
	struct u256 *amount = &a->transfer.amount;
	char whole[U256_DECIMAL_BYTES];
	char scaled[2 * U256_DECIMAL_BYTES];

	if (n.digits == 0)
		return err_set(text, ERR_MALFORMED, "the amount is zero");
	for (; n.places > 0 && n.digits % 10 == 0; n.places--)
		n.digits /= 10;
	for (size_t i = U256_BYTES; n.digits > 0; n.digits >>= 8)
		amount->b[--i] = (uint8_t)n.digits;

	const int decimals = a->transfer.has_token
				     ? assets_decimals(&l->assets, l->cli, a)
				     : (int)U256_COIN_PLACES;

	if (decimals < 0)
		return err_set(text, ERR_MALFORMED,
			       "the node does not report the token's decimals; "
			       "check the token's address");
	if (n.places > (unsigned)decimals)
		return err_set(text, ERR_MALFORMED,
			       "the amount has more than %d decimal places",
			       decimals);
	u256_format_decimal(whole, amount, 0);
	snprintf(scaled, sizeof(scaled), "%se%u", whole,
		 (unsigned)decimals - n.places);
	return u256_parse_amount(amount, scaled)
		       ? ERR_OK
		       : err_set(text, ERR_MALFORMED,
				 "the amount is too large");
}

#define NUMBERED                                                               \
	"invoice|invoiceno|invoicenumber|invoiceid|rechnung|facture|factura|"  \
	"ref|reference|no|nr|number|year|hours|network|networkid"

/* Whether the cell is one of its column, rather than the decimals of an amount.
 */
static bool is_own_number(const struct sheet *s, size_t row, unsigned index)
{
	bool is_filled = sheet_rows(s) > 1;

	for (size_t i = 0; i < sheet_rows(s); i++)
		is_filled = is_filled && *sheet_field(s, i, index);
	return sheet_is_word(sheet_header(s, index), NUMBERED) &&
	       (is_filled || strlen(sheet_field(s, row, index)) > 3);
}

/* Without quotes, the end of 1,500 or 2,5 can land in an unused column. */
static bool is_split(const struct list *l, size_t row)
{
	const struct sheet *s = l->sheet;
	const char *amount = sheet_cell(s, row, AMOUNT);
	char joined[2 * U256_DECIMAL_BYTES];
	struct numeral n;

	for (unsigned i = 1; i < sheet_width(s); i++) {
		if (sheet_field(s, row, i - 1) != amount || sheet_is_used(s, i))
			continue;
		snprintf(joined, sizeof(joined), "%.40s,%.40s", amount,
			 sheet_field(s, row, i));
		return strstr(l->plain, joined) &&
		       (numeral_read(&n, joined, '.') ||
			(sheet_decimal(s) != '.' && !is_own_number(s, row, i) &&
			 numeral_read(&n, joined, ',')));
	}
	return false;
}

static enum err check_columns(struct list *l, const struct action *a,
			      size_t row, struct err_text *text)
{
	const struct action_transfer *t = &a->transfer;
	const struct payment_meaning meaning = {
		t->chain,
		t->has_token ? assets_symbol(&l->assets, l->cli, a)
			     : chain_coins(t->chain),
		t->has_token ? sheet_cell(l->sheet, row, ASSET) : "coin"};

	return payment_columns_check(l->sheet, row, &meaning, text);
}

static enum err read_row(struct list *l, struct action *a, size_t row,
			 struct err_text *text)
{
	const struct sheet *s = l->sheet;
	struct action_transfer *t = &a->transfer;
	struct err_text cause = {""};
	struct numeral amount;
	const enum err e = sheet_numeral(s, &amount, row, AMOUNT, text);

	if (e)
		return e;
	/* Other tables assume a decimal point in a comma-separated file. */
	if (!sheet_decimal(s) && strchr(sheet_cell(s, row, AMOUNT), '.'))
		return sheet_fail(s, row, text,
				  "the point in the amount may separate "
				  "thousands; use --decimal point or --decimal "
				  "comma");
	*a = (struct action){.kind = ACTION_TRANSFER,
			     .transfer.chain = l->chain};
	if (sheet_has(s, CHAIN_ID) &&
	    !parse_u64(sheet_cell(s, row, CHAIN_ID), &t->chain))
		return sheet_fail(s, row, text,
				  "chain must be an EVM chain ID");
	if (read_address(&t->to, "recipient", sheet_cell(s, row, RECIPIENT),
			 t->chain, &cause) ||
	    read_asset(t, sheet_cell(s, row, ASSET),
		       sheet_cell(s, row, TOKEN_TYPE), &cause) ||
	    scale_amount(l, a, amount, &cause))
		return sheet_fail(s, row, text, "%s", cause.text);
	if (is_split(l, row))
		return sheet_fail(s, row, text,
				  "the amount may continue after the comma; "
				  "write it like 1500.00");
	return check_columns(l, a, row, text);
}

enum err payment_list_read(struct cli *cli, struct action actions[ACTIONS_MAX],
			   uint32_t *count, const char *path,
			   struct err_text *text)
{
	const struct sheet_format format = {.columns = COLUMNS,
					    .column_count = COLUMN_COUNT,
					    .decimal = cli->decimal,
					    .note = input_note};
	struct list l = {.cli = cli};
	char *plain = NULL;
	enum err e = text_read_once(&plain, path, LIST_BYTES,
				    cli_option(cli, "encoding"), text);

	if (!e)
		e = sheet_parse(
			&l.sheet,
			(struct bytes){(const uint8_t *)plain, strlen(plain)},
			path, &format, text);

	l.plain = plain;

	const size_t rows = e ? 0 : sheet_rows(l.sheet);

	if (!e && (rows == 0 || rows > ACTIONS_MAX - *count))
		e = err_set(text, rows ? ERR_TOO_LARGE : ERR_MALFORMED,
			    "%s has %zu payments, but 1 to %u fit into the "
			    "proposal",
			    path, rows, ACTIONS_MAX - *count);
	if (!e && !sheet_has(l.sheet, CHAIN_ID))
		e = find_only_chain(&l, text);
	for (size_t row = 0; !e && row < rows; row++)
		e = read_row(&l, &actions[(*count)++], row, text);
	if (!e && l.assets.is_requested)
		cli_note(cli, "token amounts are converted with the decimals "
			      "that the node reports");
	assets_fini(&l.assets);
	sheet_free(&l.sheet);
	free(plain);
	return e;
}
