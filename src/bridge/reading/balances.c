#include "bridge/reading/balances.h"

#include "admin/json/json.h"
#include "base/network_time.h"
#include "bridge/reading/contract_calls.h"
#include "bridge/preview/effects.h"
#include "bridge/mainchain.h"
#include "bridge/reading/shared_reads.h"
#include "chain/abi.h"
#include "chain/values.h"

#include <stdlib.h>

#define SYMBOL_BYTES 16u
#define DECIMALS_MAX 77u /* 10^78 is more than 256 bits hold */

/* The responses for a token. */
enum { ANSWER_AMOUNT, ANSWER_DECIMALS, ANSWER_SYMBOL, ANSWERS };
/* The responses for the native coin. The second is requested only from a Safe.
 */
enum { COIN_AMOUNT, COIN_MODULE, COIN_ANSWERS };

static bool is_symbol(struct bytes text)
{
	if (text.size == 0 || text.size > SYMBOL_BYTES)
		return false;
	for (size_t i = 0; i < text.size; i++)
		if (text.data[i] <= ' ' || text.data[i] > '~')
			return false;
	return true;
}

/* The symbol is optional in ERC-20, and its content is untrusted. */
json_t *balance_symbol(const json_t *answer)
{
	struct bytes data, text;
	struct reader r;
	json_t *value;

	if (!json_read_bytes(&data, answer))
		return json_null();
	reader_init(&r, data.data, data.size);
	text = abi_read_bytes(&r);
	value = !r.bad && is_symbol(text) ? json_text(text.data, text.size)
					  : json_null();
	free((void *)(uintptr_t)data.data);
	return value;
}

json_t *balance_decimals(const json_t *answer)
{
	uint64_t decimals;

	return view_number(&decimals, answer) && decimals <= DECIMALS_MAX
		       ? json_count(decimals)
		       : json_null();
}

static void on_answers(void *context, enum err e, const json_t *answers,
		       const char *data, const struct err_text *text)
{
	const bool is_token = json_array_size(answers) == ANSWERS;
	struct u256 amount;
	uint64_t enabled;
	json_t *o;

	(void)data;
	(void)text;
	if (e ||
	    !effect_read(&amount, json_array_get(answers, ANSWER_AMOUNT))) {
		shared_read_end(context, e ? e : ERR_CHAIN_ANSWER, NULL);
		return;
	}
	o = json_object();
	json_put(o, "amount", json_u256(&amount));
	json_put(o, "decimals",
		 is_token ? balance_decimals(
				    json_array_get(answers, ANSWER_DECIMALS))
			  : json_count(U256_COIN_PLACES));
	json_put(o, "symbol",
		 balance_symbol(json_array_get(answers, ANSWER_SYMBOL)));
	if (json_array_size(answers) == COIN_ANSWERS &&
	    view_number(&enabled, json_array_get(answers, COIN_MODULE)))
		json_put(o, "module_enabled", json_boolean(enabled != 0));
	json_put(o, "read_ms", json_u64(network_time_ms()));
	shared_read_end(context, ERR_OK, o);
}

static json_t *module_query(const struct bridge_chain *c)
{
	return view_request_about(&c->contract_check.safe,
				  "isModuleEnabled(address)",
				  &c->config->contracts.treasury, NULL);
}

static void ask(struct shared_read *q, const void *subject)
{
	const struct effect *held = subject;
	json_t *questions = json_array();

	json_push(questions, effect_question(held, NULL));
	if (held->kind == EFFECT_TOKENS) {
		json_push(questions,
			  view_request(&held->at, "decimals()", NULL));
		json_push(questions, view_request(&held->at, "symbol()", NULL));
	} else if (!evm_address_is_zero(&q->client->contract_check.safe)) {
		json_push(questions, module_query(q->client));
	}
	chain_rpc_each(q->client->rpc, questions, on_answers, q);
}

enum err balance_get(struct bridge_chain *c, json_t **result,
		     const struct evm_address *token, uint64_t since_ms,
		     bool is_local)
{
	bool is_coin = evm_address_is_zero(token);
	const struct evm_address *safe = &c->contract_check.safe;
	const bool has_safe = !evm_address_is_zero(safe);
	const struct effect held = {
		.kind = is_coin ? EFFECT_COINS : EFFECT_TOKENS,
		.at = *token,
		.who = has_safe ? *safe : client_state(c)->contracts.treasury,
	};
	const unsigned coin_calls = has_safe ? COIN_ANSWERS : 1;
	struct shared_read_request request = {
		.kind = INQUIRY_BALANCE,
		.calls = is_coin ? coin_calls : ANSWERS,
		.since_ms = since_ms,
		.is_exempt = is_local && since_ms > 0,
		.begin = ask,
		.subject = &held};
	const struct evm_address key[] = {*token, held.who};
	enum err e;

	/* A module's own balance is zero, which would misreport the funds. */
	if (!c->contract_check.safe_known)
		return ERR_CHAIN_ANSWER;
	keccak256(&request.key, key, sizeof(key));
	e = shared_read_get(c, result, &request, NULL);
	if (!e && has_safe)
		json_put(*result, "safe", json_address(safe));
	return e;
}
