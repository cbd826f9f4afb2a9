#include "bridge/reading/token_units.h"

#include "admin/json/json.h"
#include "base/clock.h"
#include "bridge/reading/balances.h"
#include "bridge/mainchain.h"
#include "governance/bridge/chain_names.h"

#include <ctype.h>

/* Before a failed read is repeated, or an unused entry is replaced. */
#define KEEP_MS 600000u

enum { DECIMALS, SYMBOL };

/* A token chooses its symbol, which must not become markup in a chat. */
static bool is_plain(const char *symbol)
{
	for (const char *at = symbol; *at; at++)
		if (!isalnum((unsigned char)*at))
			return false;
	return symbol[0] != '\0';
}

static void on_results(void *context, enum err e, const json_t *results,
		       const char *data, const struct err_text *text)
{
	struct token_unit *u = context;

	(void)data;
	(void)text;
	u->asking = false;
	u->answered_ms = clock_mono_ms();
	if (e != ERR_OK)
		return;

	json_t *decimals = balance_decimals(json_array_get(results, DECIMALS));
	json_t *symbol = balance_symbol(json_array_get(results, SYMBOL));
	const char *name = json_string_value(symbol);

	if (json_is_integer(decimals))
		u->decimals = (int)json_integer_value(decimals);
	snprintf(u->symbol, sizeof(u->symbol), "%s",
		 name && is_plain(name) ? name : "tokens");
	json_decref(decimals);
	json_decref(symbol);
}

/* Returns NULL if all entries are in use. */
static struct token_unit *find(struct bridge_chain *c,
			       const struct evm_address *token)
{
	struct token_unit *unused = NULL;

	for (unsigned i = 0; i < TOKEN_UNITS_KEPT; i++) {
		struct token_unit *u = &c->token_units[i];

		if (evm_address_equal(&u->token, token))
			return u;
		if (!unused && !u->asking &&
		    (u->used_ms == 0 || clock_mono_ms() > u->used_ms + KEEP_MS))
			unused = u;
	}
	if (unused)
		*unused = (struct token_unit){*token, .decimals = -1};
	return unused;
}

static void refresh(struct bridge_chain *c, struct token_unit *u)
{
	u->used_ms = clock_mono_ms();
	if (u->asking || u->decimals >= 0 ||
	    (u->answered_ms != 0 && u->used_ms < u->answered_ms + KEEP_MS))
		return;
	u->asking = true;
	chain_rpc_each(c->rpc,
		       json_pack("[oo]",
				 view_request(&u->token, "decimals()", NULL),
				 view_request(&u->token, "symbol()", NULL)),
		       on_results, u);
}

bool token_units_print(FILE *out, struct bridge_chain *c,
		       const struct asset_payment *p)
{
	char amount[U256_DECIMAL_BYTES], token[EVM_ADDRESS_TEXT_BYTES];

	if (evm_address_is_zero(&p->asset)) {
		fputs(coin_amount(c->config->chain_id, &p->amount).text, out);
		return true;
	}

	struct token_unit *u = find(c, &p->asset);
	const bool is_known = u && u->decimals >= 0;

	if (u)
		refresh(c, u);
	u256_format_decimal(amount, &p->amount,
			    is_known ? (unsigned)u->decimals : 0);
	evm_address_format(token, &p->asset);
	fprintf(out, "%s %s (token %s)", amount,
		is_known ? u->symbol : "base units", token);
	return !u || u->answered_ms != 0;
}
