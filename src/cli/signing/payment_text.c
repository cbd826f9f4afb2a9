#include "cli/signing/payment_text.h"

#include "admin/json/json.h"
#include "chain/values.h"
#include "cli/core/render.h"
#include "crypto/evm_word.h"
#include "governance/bridge/chain_names.h"

#include <stdlib.h>
#include <string.h>

#define ACTION_INDENT 10
#define LEAD_BYTES    48

static bool format_amount(char out[ASSETS_AMOUNT_BYTES],
			  struct payment_text *text, const struct action *a)
{
	return a->kind == ACTION_TRANSFER && a->transfer.has_token &&
	       cli_has_node(text->cli) &&
	       assets_format_amount(out, &text->assets, text->cli, a);
}

/* "1500000 base units of 0x…", as in a row of proposal.preview. */
struct exact_amount {
	char text[U256_TEXT_BYTES + EVM_ADDRESS_TEXT_BYTES +
		  sizeof(" base units of ")];
};

static struct exact_amount exact_amount(const struct action_transfer *t)
{
	char digits[U256_TEXT_BYTES];
	char token[EVM_ADDRESS_TEXT_BYTES];
	struct exact_amount exact;

	u256_format(digits, &t->amount);
	evm_address_format(token, &t->token);
	snprintf(exact.text, sizeof(exact.text), "%s base units of %s", digits,
		 token);
	return exact;
}

bool payment_text_print(FILE *out, struct payment_text *text, const char *lead,
			int indent, const struct action *action)
{
	const struct action_transfer *t = &action->transfer;
	char amount[ASSETS_AMOUNT_BYTES];
	char to[EVM_ADDRESS_TEXT_BYTES];

	if (!format_amount(amount, text, action))
		return false;
	evm_address_format(to, &t->to);
	fprintf(out, "%stransfer %s to %s on %s\n", lead, amount, to,
		chain_label(t->chain).text);
	fprintf(out, "%*s%s; symbol and decimals according to the node\n",
		indent, "", exact_amount(t).text);
	return true;
}

/* Returns false unless `row` is a token transfer. */
static bool read_transfer(struct action *out, const json_t *row)
{
	struct action_transfer *t = &out->transfer;

	*out = (struct action){
		.kind = ACTION_TRANSFER,
		.transfer = {.chain = json_get_number(row, "chain"),
			     .has_token = true}};
	return strcmp(json_get_text(row, "kind"), "transfer") == 0 &&
	       evm_address_parse(&t->token, json_get_text(row, "token")) &&
	       evm_address_parse(&t->to, json_get_text(row, "to")) &&
	       u256_parse_amount(&t->amount, json_get_text(row, "amount"));
}

void payment_text_show_actions(struct cli *cli, const char *label,
			       const json_t *actions)
{
	struct payment_text text = {.cli = cli};

	for (size_t i = 0; i < json_array_size(actions); i++) {
		const json_t *row = json_array_get(actions, i);
		char lead[LEAD_BYTES];
		struct action a;

		snprintf(lead, sizeof(lead), "%s %-2zu ", label, i + 1);
		if (!read_transfer(&a, row) ||
		    !payment_text_print(stdout, &text, lead, ACTION_INDENT, &a))
			show_action(label, i + 1, row);
	}
	assets_fini(&text.assets);
}

static void reword_changes(const json_t *changes, struct payment_text *text,
			   const struct action *a)
{
	const struct exact_amount exact = exact_amount(&a->transfer);
	char amount[ASSETS_AMOUNT_BYTES];

	if (!format_amount(amount, text, a))
		return;
	for (size_t i = 0; i < json_array_size(changes); i++) {
		json_t *row = json_array_get(changes, i);

		if (strcmp(json_get_text(row, "from"), exact.text) == 0)
			json_put(row, "from", json_string(amount));
	}
}

void payment_text_show_changes(struct cli *cli, const json_t *preview,
			       const json_t *actions)
{
	struct payment_text text = {.cli = cli};
	json_t *copy = json_deep_copy(preview);
	struct action a;

	for (size_t i = 0; copy && i < json_array_size(actions); i++)
		if (read_transfer(&a, json_array_get(actions, i)))
			reword_changes(json_object_get(copy, "changes"), &text,
				       &a);
	show_changes(copy);
	json_decref(copy);
	assets_fini(&text.assets);
}

static bool read_call(struct action_transfer *out, const json_t *call)
{
	struct bytes data;
	struct reader r;

	if (!json_read_bytes(&data, json_object_get(call, "data")))
		return false;

	bool is_payment =
		abi_begin(&r, data, "sendToken(address,address,uint256)");

	if (is_payment) {
		word_read_address(&r, &out->token);
		word_read_address(&r, &out->to);
		read_copy(&r, out->amount.b, U256_BYTES);
		is_payment = reader_done(&r);
	}
	free((void *)data.data);
	return is_payment;
}

void payment_text_show_call(struct payment_text *text, uint64_t chain,
			    const json_t *call)
{
	struct action a = {.kind = ACTION_TRANSFER,
			   .transfer = {.chain = chain, .has_token = true}};
	char amount[ASSETS_AMOUNT_BYTES];
	char to[EVM_ADDRESS_TEXT_BYTES];

	if (!read_call(&a.transfer, call) ||
	    !assets_is_treasury(&text->assets, text->cli, chain,
				json_get_text(call, "target")) ||
	    !format_amount(amount, text, &a))
		return;
	evm_address_format(to, &a.transfer.to);
	printf("             pays %s to %s, according to the node\n", amount,
	       to);
}
