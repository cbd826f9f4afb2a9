#include "cli/evm/gateway_state.h"

#include "chain/values.h"

#include <stdlib.h>
#include <string.h>

#define MICRO_TOKEN UINT64_C(1000000000000) /* in base units */

/* The EVM words that standing(), safety() and binding() return. */
enum { STANDING_HELD = 4, STANDING_RECOVERY, STANDING_TIME, STANDING_WORDS };
enum {
	SAFETY_FROZEN,
	SAFETY_HANDOVER,
	SAFETY_ROTATIONS,
	SAFETY_REQUESTS,
	SAFETY_WORDS
};
enum {
	BINDING_NETWORK,
	BINDING_SALTED,
	BINDING_NONCE,
	BINDING_SEQUENCE,
	BINDING_TOTAL,
	BINDING_WORDS
};

/* A series of calls that ends at the first error. */
struct reading {
	struct chain_client *client;
	const struct evm_address *gateway;
	struct err_text *text;
	enum err error;
};

const char *gateway_stop_command(uint64_t version)
{
	return version == 0 || version >= GATEWAY_WITH_FREEZE
		       ? "chain freeze"
		       : "chain stop all";
}

static void read_words(struct reading *r, struct hash *out, size_t count,
		       const char *function)
{
	memset(out, 0, count * sizeof(*out));
	if (!r->error)
		r->error = chain_client_view(r->client, out, count, r->gateway,
					     function, NULL, r->text);
}

static uint64_t read_number(struct reading *r, const char *function)
{
	struct hash word;

	read_words(r, &word, 1, function);
	return abi_word_number(&word);
}

static void read_safety(struct reading *r, struct gateway_state *out)
{
	struct hash safety[SAFETY_WORDS], binding[BINDING_WORDS];

	read_words(r, safety, SAFETY_WORDS, "safety()");
	out->frozen_since_s = abi_word_number(&safety[SAFETY_FROZEN]);
	out->handover_from_s = abi_word_number(&safety[SAFETY_HANDOVER]);
	out->rotations_held = abi_word_number(&safety[SAFETY_ROTATIONS]);
	out->guards_requests = abi_word_number(&safety[SAFETY_REQUESTS]);
	read_words(r, binding, BINDING_WORDS, "binding()");
	out->binding.network = binding[BINDING_NETWORK];
	out->binding.salted = !hash_is_zero(&binding[BINDING_SALTED]);
	out->binding.nonce = abi_word_number(&binding[BINDING_NONCE]);
	out->first_sequence = abi_word_number(&binding[BINDING_SEQUENCE]);
	out->first_total = abi_word_number(&binding[BINDING_TOTAL]);
}

enum err gateway_state_read(struct gateway_state *out, struct chain_client *c,
			    const struct evm_address *gateway,
			    struct err_text *text)
{
	struct reading r = {c, gateway, text, ERR_OK};
	struct hash standing[STANDING_WORDS];

	memset(out, 0, sizeof(*out));
	read_words(&r, &out->members, 1, "membersHash()");
	out->epoch = read_number(&r, "epoch()");
	out->next_nonce = read_number(&r, "nextNonce()");
	out->last_anchor = read_number(&r, "lastAnchor()");
	if (r.error)
		return r.error;
	out->version = read_number(&r, "version()");
	if (r.error == ERR_CHAIN_CONTRACTS) {
		out->version = 1;
		return ERR_OK;
	}
	read_words(&r, standing, STANDING_WORDS, "standing()");
	out->held = abi_word_number(&standing[STANDING_HELD]);
	out->recovery_from_s = abi_word_number(&standing[STANDING_RECOVERY]);
	out->now_s = abi_word_number(&standing[STANDING_TIME]);
	if (out->version >= GATEWAY_WITH_FREEZE)
		read_safety(&r, out);
	return r.error;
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

json_t *gateway_logs(struct chain_client *c, const struct evm_address *contract,
		     const char *event)
{
	struct err_text unused;
	struct hash topic;
	json_t *logs = NULL;

	keccak256(&topic, event, strlen(event));
	if (!chain_client_ask_once(
		    c, &logs, "eth_getLogs",
		    json_pack("[{sos[o]ssss}]", "address",
			      json_data(contract->b, EVM_ADDRESS_BYTES),
			      "topics", json_data(topic.b, HASH_BYTES),
			      "fromBlock", "0x0", "toBlock", "latest"),
		    &unused) &&
	    json_is_array(logs))
		return logs;
	json_decref(logs);
	return NULL;
}

bool gateway_log_topic(struct hash *out, const json_t *log, size_t index)
{
	return json_read_data(
		out->b, HASH_BYTES,
		json_array_get(json_object_get(log, "topics"), index));
}

bool gateway_log_word(struct hash *out, const json_t *log, size_t index)
{
	struct bytes data;
	bool found;

	if (!json_read_bytes(&data, json_object_get(log, "data")))
		return false;
	found = index < data.size / HASH_BYTES;
	if (found)
		memcpy(out->b, data.data + index * HASH_BYTES, HASH_BYTES);
	free((void *)data.data);
	return found;
}
