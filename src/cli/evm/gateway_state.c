#include "cli/evm/gateway_state.h"

#include <string.h>

#define MICRO_TOKEN UINT64_C(1000000000000) /* in base units */

const char *gateway_stop_command(uint64_t version)
{
	return version == 0 || version >= GATEWAY_WITH_FREEZE
		       ? "chain freeze"
		       : "chain stop all";
}

enum err gateway_state_read(struct gateway_state *out, struct chain_client *c,
			    const struct evm_address *gateway,
			    struct err_text *text)
{
	json_t *results;
	enum err e = chain_client_read_each(c, &results,
					    view_state_requests(gateway), text);

	memset(out, 0, sizeof(*out));
	if (!e)
		e = view_state(out, results, text);
	json_decref(results);
	return e;
}

enum err gateway_read_contracts(struct chain_contracts *out,
				struct chain_client *c, struct err_text *text)
{
	enum err e = chain_client_address(c, &out->treasury, &out->gateway,
					  "treasury()", text);

	if (!e)
		e = chain_client_address(c, &out->vault, &out->gateway,
					 "vault()", text);
	if (!e)
		e = chain_client_address(c, &out->parameters, &out->gateway,
					 "parameters()", text);
	return e ? e
		 : chain_client_address(c, &out->token, &out->vault, "token()",
					text);
}

/* A balance in whole micro-tokens, or UINT64_MAX if there are more. */
static uint64_t micro_tokens(const struct hash *balance)
{
	unsigned __int128 units = 0;

	for (size_t i = 0; i < HASH_BYTES; i++) {
		units = units << 8 | balance->b[i];
		if (units / MICRO_TOKEN > UINT64_MAX)
			return UINT64_MAX;
	}
	return (uint64_t)(units / MICRO_TOKEN);
}

/* The balance is read on both sides of the total, because a deposit or a
 * release between two calls would otherwise look like a shortage. */
enum err gateway_vault_shortage(uint64_t *out, struct chain_client *c,
				const struct chain_contracts *contracts,
				struct err_text *text)
{
	const struct hash vault = abi_address_word(&contracts->vault);
	struct hash before, total, after;
	uint64_t owned;
	enum err e = chain_client_view(c, &before, 1, &contracts->token,
				       "balanceOf(address)", &vault, text);

	*out = 0;
	if (!e)
		e = chain_client_view(c, &total, 1, &contracts->vault,
				      "total()", NULL, text);
	if (!e)
		e = chain_client_view(c, &after, 1, &contracts->token,
				      "balanceOf(address)", &vault, text);
	if (e)
		return e;
	owned = micro_tokens(hash_compare(&before, &after) > 0 ? &before
							       : &after);
	if (owned < abi_word_number(&total))
		*out = abi_word_number(&total) - owned;
	return ERR_OK;
}

enum err gateway_read_safe(struct evm_address *out, struct chain_client *c,
			   const struct evm_address *treasury,
			   struct err_text *text)
{
	enum err e = chain_client_address(c, out, treasury, "safe()", text);

	return e == ERR_CHAIN_CONTRACTS ? ERR_OK : e;
}

enum err gateway_is_module(bool *is, struct chain_client *c,
			   const struct evm_address *safe,
			   const struct evm_address *module,
			   struct err_text *text)
{
	struct hash argument = abi_address_word(module), word;
	enum err e = chain_client_view(
		c, &word, 1, safe, "isModuleEnabled(address)", &argument, text);

	*is = !hash_is_zero(&word);
	return e;
}

bool gateway_counters_unchanged(struct chain_client *c,
				const struct evm_address *gateway,
				const struct gateway_safety *safety)
{
	struct gateway_safety now;
	struct err_text unused;
	json_t *result;
	const bool known =
		!chain_client_read(c, &result,
				   view_request(gateway, "safety()", NULL),
				   &unused) &&
		view_safety(&now, result);

	json_decref(result);
	return known && now.rotations_held == safety->rotations_held &&
	       now.guards_requests == safety->guards_requests;
}
