#include "bridge/preview/balance_trace.h"

#include "admin/json/json.h"
#include "bridge/reading/balances.h"
#include "bridge/preview/effects.h"
#include "chain/abi.h"
#include "chain/values.h"
#include "governance/bridge/chain_names.h"

/* The reads of each contract that follow the calls. */
enum { READ_BALANCE, READ_DECIMALS, READ_SYMBOL, READS };

void balance_trace_add(struct balance_trace *t,
		       const struct evm_address *contract, bool has_transfer)
{
	uint32_t i = 0;

	if (evm_address_equal(contract, &t->holder) ||
	    evm_address_equal(contract, &t->ours->treasury))
		return;
	while (i < t->count &&
	       !evm_address_equal(&t->contracts[i].address, contract))
		i++;
	if (i == TRACE_CONTRACTS_MAX) {
		t->is_partial = true;
		return;
	}
	t->count += i == t->count;
	t->contracts[i].address = *contract;
	t->contracts[i].has_transfer |= has_transfer;
}

static bool has_topic(const json_t *log, const struct hash *wanted)
{
	const json_t *topics = json_object_get(log, "topics");
	struct hash topic;

	for (size_t i = 0; i < json_array_size(topics); i++)
		if (json_read_data(topic.b, HASH_BYTES,
				   json_array_get(topics, i)) &&
		    hash_equal(&topic, wanted))
			return true;
	return false;
}

static bool is_transfer(const json_t *log)
{
	static const char *const EVENTS[] = {
		"Transfer(address,address,uint256)",
		"TransferSingle(address,address,address,uint256,uint256)",
		"TransferBatch(address,address,address,uint256[],uint256[])",
	};
	struct hash topic;

	for (size_t i = 0; i < sizeof(EVENTS) / sizeof(EVENTS[0]); i++) {
		keccak256(&topic, EVENTS[i], strlen(EVENTS[i]));
		if (has_topic(log, &topic))
			return true;
	}
	return false;
}

/* EIP-7708 logs coin transfers from the address 0xff...fe. */
static bool is_coin_log(const struct evm_address *source)
{
	struct evm_address logger;

	memset(logger.b, 0xff, EVM_ADDRESS_BYTES);
	logger.b[EVM_ADDRESS_BYTES - 1] = 0xfe;
	return evm_address_equal(source, &logger);
}

void balance_trace_add_logs(struct balance_trace *t, const json_t *results)
{
	const struct hash holder = abi_address_word(&t->holder);
	struct evm_address source;

	for (size_t i = 0; i < json_array_size(results); i++) {
		const json_t *logs =
			json_object_get(json_array_get(results, i), "logs");

		for (size_t k = 0; k < json_array_size(logs); k++) {
			const json_t *log = json_array_get(logs, k);

			if (has_topic(log, &holder) &&
			    json_read_data(source.b, EVM_ADDRESS_BYTES,
					   json_object_get(log, "address")) &&
			    !is_coin_log(&source))
				balance_trace_add(t, &source, is_transfer(log));
		}
	}
}

/* Asset 0 is the coin, and the contracts follow. */
static struct effect asset_at(const struct balance_trace *t, size_t asset)
{
	struct effect e = {.kind = asset ? EFFECT_TOKENS : EFFECT_COINS,
			   .who = t->holder};

	if (asset > 0)
		e.at = t->contracts[asset - 1].address;
	return e;
}

/* Without a `function`, read the balance. */
static json_t *read_call(const struct balance_trace *t, size_t asset,
			 const char *function)
{
	const struct effect e = asset_at(t, asset);
	json_t *call = effect_call(&e);
	uint8_t selector[ABI_SELECTOR_BYTES];

	if (function) {
		abi_selector(selector, function);
		json_put(call, "input", json_data(selector, sizeof(selector)));
	}
	return call;
}

json_t *balance_trace_calls(const struct balance_trace *t, const json_t *calls,
			    size_t count)
{
	json_t *list = json_array();

	for (size_t i = 0; i <= t->count; i++)
		json_push(list, read_call(t, i, NULL));
	for (size_t i = 0; i < count; i++)
		json_array_append(list, json_array_get(calls, i));
	json_push(list, read_call(t, 0, NULL));
	for (size_t i = 1; i <= t->count; i++) {
		json_push(list, read_call(t, i, NULL));
		json_push(list, read_call(t, i, "decimals()"));
		json_push(list, read_call(t, i, "symbol()"));
	}
	return list;
}

/* Returns NULL if the call has failed. */
static const json_t *returned(const json_t *results, size_t at)
{
	const json_t *result = json_array_get(results, at);

	return strcmp(json_get_text(result, "status"), "0x1") == 0
		       ? json_object_get(result, "returnData")
		       : NULL;
}

static bool read_balance(struct u256 *out, const json_t *results, size_t at)
{
	return json_read_data(out->b, U256_BYTES, returned(results, at));
}

static json_t *scaled(const struct u256 *amount, const json_t *token)
{
	char text[U256_DECIMAL_BYTES];

	u256_format_decimal(text, amount,
			    (unsigned)json_get_number(token, "decimals"));
	return json_string(text);
}

static json_t *token_change(const struct effect *e, const json_t *token,
			    const struct u256 *before, const struct u256 *after)
{
	json_t *row = effect_change(e, before, after);
	json_t *decimals = json_object_get(token, "decimals");
	const char *symbol = json_get_text(token, "symbol");

	json_put(row, "what",
		 json_format("the treasury's %s (%s%s)",
			     symbol[0] ? symbol : "tokens",
			     json_is_null(decimals) ? "base units of " : "",
			     json_get_text(token, "address")));
	json_put(row, "from", scaled(before, token));
	json_put(row, "to", scaled(after, token));
	json_object_set(row, "decimals", decimals);
	json_object_set(row, "symbol", json_object_get(token, "symbol"));
	return row;
}

/* `at` is the position of the asset's reads that follow the calls. */
static void put_token(json_t *out, struct balance_trace *t, size_t asset,
		      const json_t *results, size_t at)
{
	const struct effect e = asset_at(t, asset);
	struct u256 before;
	struct u256 after;
	const bool has_before = read_balance(&before, results, asset);
	const bool has_after = read_balance(&after, results, at + READ_BALANCE);

	if (!has_before || !has_after) {
		t->is_partial |= has_before || has_after ||
				 t->contracts[asset - 1].has_transfer;
		return;
	}

	json_t *token = json_pack(
		"{sososo}", "address", json_address(&e.at), "symbol",
		balance_symbol(returned(results, at + READ_SYMBOL)), "decimals",
		balance_decimals(returned(results, at + READ_DECIMALS)));

	if (memcmp(before.b, after.b, U256_BYTES) != 0)
		json_push(json_object_get(out, "treasury"),
			  token_change(&e, token, &before, &after));
	json_push(json_object_get(out, "tokens"), token);
}

void balance_trace_put(json_t *out, struct balance_trace *t,
		       const json_t *results, size_t count)
{
	const size_t end = t->count + 1 + count;
	const struct effect coins = asset_at(t, 0);
	struct u256 before;
	struct u256 after;

	for (size_t i = end - count; i < end; i++)
		if (!returned(results, i))
			return;
	if (json_array_size(results) != end + 1 + (size_t)t->count * READS ||
	    !read_balance(&before, results, 0) ||
	    !read_balance(&after, results, end))
		return;
	json_put(out, "treasury", json_array());
	json_put(out, "tokens", json_array());
	if (memcmp(before.b, after.b, U256_BYTES) != 0) {
		json_t *row = effect_change(&coins, &before, &after);

		json_put(row, "what",
			 json_format("the treasury's %s",
				     chain_coins(t->chain)));
		json_push(json_object_get(out, "treasury"), row);
	}
	for (size_t i = 0; i < t->count; i++)
		put_token(out, t, i + 1, results, end + 1 + i * READS);
	json_put(out, "traced",
		 json_string(t->is_partial ? "partial" : "complete"));
}
