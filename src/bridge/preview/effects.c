#include "bridge/preview/effects.h"

#include "admin/json/json.h"
#include "base/hex.h"
#include "chain/abi.h"
#include "chain/call_result.h"
#include "chain/values.h"
#include "chain/views.h"
#include "governance/bridge/stake_release.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define MICRO_TOKEN UINT64_C(1000000000000) /* least units: 18 decimals */

/* Limited, so that no contract can use up the gas of a simulation. */
#define READ_GAS 200000u

/* --- What a call does --- */

static struct u256 sum(const struct u256 *a, const struct u256 *b)
{
	struct u256 out;
	unsigned carry = 0;

	for (size_t i = U256_BYTES; i-- > 0;) {
		carry += (unsigned)a->b[i] + b->b[i];
		out.b[i] = (uint8_t)carry;
		carry >>= 8;
	}
	return out;
}

static void from_address(struct u256 *out, const struct evm_address *a)
{
	memset(out, 0, sizeof(*out));
	memcpy(out->b + U256_BYTES - EVM_ADDRESS_BYTES, a->b,
	       EVM_ADDRESS_BYTES);
}

static void from_micro(struct u256 *out, uint64_t micro)
{
	unsigned __int128 units = (unsigned __int128)micro * MICRO_TOKEN;

	memset(out, 0, sizeof(*out));
	for (size_t i = U256_BYTES; units > 0; units >>= 8)
		out->b[--i] = (uint8_t)units;
}

static bool of_token(struct effect *out, const struct chain_call *call)
{
	struct reader r;

	if (!abi_begin(&r, call->data, "transfer(address,uint256)"))
		return false;
	out->kind = EFFECT_TOKENS;
	out->at = call->target;
	word_read_address(&r, &out->who);
	read_copy(&r, out->expected.b, U256_BYTES);
	return reader_done(&r);
}

static bool of_treasury(struct effect *out, const struct chain_call *call)
{
	struct reader r;

	if (abi_begin(&r, call->data, "sendNative(address,uint256)")) {
		out->kind = EFFECT_COINS;
	} else if (abi_begin(&r, call->data,
			     "sendToken(address,address,uint256)")) {
		out->kind = EFFECT_TOKENS;
		word_read_address(&r, &out->at);
	} else {
		const struct chain_call inner = call_unwrap(call);

		return of_token(out, &inner);
	}
	word_read_address(&r, &out->who);
	read_copy(&r, out->expected.b, U256_BYTES);
	return reader_done(&r);
}

static bool of_vault(struct effect *out, const struct chain_call *call,
		     const struct evm_address *token)
{
	struct stake_release release;

	if (!release_call_read(&release, call->data))
		return false;
	out->kind = EFFECT_TOKENS;
	out->at = *token;
	out->who = release.to;
	from_micro(&out->expected, release.amount);
	return true;
}

static bool of_parameters(struct effect *out, const struct chain_call *call)
{
	struct reader r;

	out->at = call->target;
	if (abi_begin(&r, call->data, "set(bytes32,uint256)")) {
		out->kind = EFFECT_PARAMETER;
		read_copy(&r, out->key.b, HASH_BYTES);
		read_copy(&r, out->expected.b, U256_BYTES);
		return reader_done(&r);
	}
	out->kind = EFFECT_PAUSED;
	if (abi_begin(&r, call->data, "pause()")) {
		out->expected.b[U256_BYTES - 1] = 1;
		return true;
	}
	return abi_begin(&r, call->data, "unpause()");
}

static bool of_proxy(struct effect *out, const struct chain_call *call)
{
	struct evm_address code;
	struct reader r;

	if (!abi_begin(&r, call->data, "upgradeToAndCall(address,bytes)"))
		return false;
	out->kind = EFFECT_CODE;
	out->at = call->target;
	word_read_address(&r, &code);
	from_address(&out->expected, &code);
	return !r.bad;
}

static bool effect_of(struct effect *out, const struct chain_call *call,
		      const struct chain_contracts *ours)
{
	memset(out, 0, sizeof(*out));
	if (of_proxy(out, call))
		return true;
	memset(out, 0, sizeof(*out));
	if (evm_address_equal(&call->target, &ours->treasury))
		return of_treasury(out, call);
	if (evm_address_equal(&call->target, &ours->vault))
		return of_vault(out, call, &ours->token);
	if (evm_address_equal(&call->target, &ours->parameters))
		return of_parameters(out, call);
	if (call->data.size > 0)
		return of_token(out, call);
	out->kind = EFFECT_COINS;
	out->who = call->target;
	out->expected = call->value;
	return !u256_is_zero(&call->value);
}

static bool is_sum(const struct effect *e)
{
	return e->kind == EFFECT_COINS || e->kind == EFFECT_TOKENS;
}

static bool is_same_thing(const struct effect *a, const struct effect *b)
{
	return a->kind == b->kind && evm_address_equal(&a->at, &b->at) &&
	       evm_address_equal(&a->who, &b->who) &&
	       hash_equal(&a->key, &b->key);
}

uint32_t effects_of(struct effect out[LIMIT_EXECUTED_ACTIONS],
		    const struct chain_call *calls, uint32_t count,
		    const struct chain_contracts *ours)
{
	struct effect e;
	uint32_t found = 0;

	for (uint32_t i = 0; i < count; i++) {
		uint32_t k = 0;

		if (!effect_of(&e, &calls[i], ours))
			continue;
		e.is_stake = e.kind == EFFECT_TOKENS &&
			     evm_address_equal(&e.at, &ours->token);
		while (k < found && !is_same_thing(&out[k], &e))
			k++;
		if (k < found && is_sum(&e))
			e.expected = sum(&out[k].expected, &e.expected);
		out[k] = e;
		found += k == found;
	}
	return found;
}

uint32_t effects_on_treasury(struct effect out[LIMIT_EXECUTED_ACTIONS],
			     const struct chain_call *calls, uint32_t count,
			     const struct chain_contracts *ours,
			     const struct evm_address *holder)
{
	uint32_t found = 0;

	for (uint32_t i = 0; i < count; i++) {
		struct effect e = {.kind = EFFECT_COINS};
		uint32_t k = 0;

		if (evm_address_equal(&calls[i].target, &ours->treasury)
			    ? !of_treasury(&e, &calls[i])
			    : u256_is_zero(&calls[i].value))
			continue;
		e.who = *holder;
		e.is_stake = e.kind == EFFECT_TOKENS &&
			     evm_address_equal(&e.at, &ours->token);
		while (k < found && !is_same_thing(&out[k], &e))
			k++;
		out[k] = e;
		found += k == found;
	}
	return found;
}

/* --- Looking at it --- */

static json_t *call_of(const struct evm_address *to, const char *signature,
		       const void *word, size_t size)
{
	uint8_t data[ABI_SELECTOR_BYTES + EVM_WORD_BYTES] = {0};
	size_t used = ABI_SELECTOR_BYTES;

	abi_selector(data, signature);
	if (word) {
		memcpy(data + sizeof(data) - size, word, size);
		used = sizeof(data);
	}
	return json_pack("{s:o,s:o}", "to", json_data(to->b, EVM_ADDRESS_BYTES),
			 "data", json_data(data, used));
}

static json_t *read_of(const struct effect *e)
{
	uint8_t word[EVM_WORD_BYTES] = {0};

	switch (e->kind) {
	case EFFECT_COINS:
		memcpy(word + sizeof(word) - EVM_ADDRESS_BYTES, e->who.b,
		       EVM_ADDRESS_BYTES);
		return json_pack("{s:s,s:o}", "to", EFFECT_PROBE_ADDRESS,
				 "data", json_data(word, sizeof(word)));
	case EFFECT_TOKENS:
		return call_of(&e->at, "balanceOf(address)", e->who.b,
			       EVM_ADDRESS_BYTES);
	case EFFECT_PARAMETER:
		return call_of(&e->at, "get(bytes32)", e->key.b, HASH_BYTES);
	case EFFECT_PAUSED:
		return call_of(&e->at, "paused()", NULL, 0);
	case EFFECT_CODE:
		break;
	}
	return NULL;
}

json_t *effect_call(const struct effect *e)
{
	json_t *call = read_of(e);

	if (!call)
		return NULL;
	json_object_set(call, "input", json_object_get(call, "data"));
	json_object_del(call, "data");
	json_put(call, "gas", json_quantity(READ_GAS));
	return call;
}

json_t *effect_question(const struct effect *e, const uint64_t *block)
{
	json_t *when;

	if (e->kind == EFFECT_CODE)
		return view_request_implementation(&e->at, block);
	when = block ? json_quantity(*block) : json_string("latest");
	if (e->kind == EFFECT_COINS)
		return json_pack("[s,[o,o]]", "eth_getBalance",
				 json_data(e->who.b, EVM_ADDRESS_BYTES), when);
	return json_pack("[s,[o,o]]", "eth_call", read_of(e), when);
}

bool effect_read(struct u256 *out, const json_t *answer)
{
	return json_read_data(out->b, U256_BYTES, answer) ||
	       json_read_u256(out, answer);
}

/* --- What events say --- */

static bool has_topic(const json_t *log, size_t i, const uint8_t *word)
{
	struct hash topic;

	return json_read_data(
		       topic.b, HASH_BYTES,
		       json_array_get(json_object_get(log, "topics"), i)) &&
	       memcmp(topic.b, word, HASH_BYTES) == 0;
}

static bool is_event(const json_t *log, const struct evm_address *of,
		     const char *signature)
{
	struct evm_address at;
	struct hash topic;

	keccak256(&topic, signature, strlen(signature));
	return json_read_data(at.b, EVM_ADDRESS_BYTES,
			      json_object_get(log, "address")) &&
	       evm_address_equal(&at, of) && has_topic(log, 0, topic.b);
}

static bool in_log(struct u256 *out, const struct effect *e, const json_t *log,
		   const struct chain_contracts *ours)
{
	static const struct u256 COINS;
	bool has_word = json_read_data(out->b, U256_BYTES,
				       json_object_get(log, "data"));
	struct u256 who;

	from_address(&who, &e->who);
	switch (e->kind) {
	case EFFECT_COINS:
		return has_word &&
		       is_event(log, &ours->treasury,
				"Sent(address,address,uint256)") &&
		       has_topic(log, 1, COINS.b) && has_topic(log, 2, who.b);
	case EFFECT_TOKENS:
		return has_word &&
		       is_event(log, &e->at,
				"Transfer(address,address,uint256)") &&
		       has_topic(log, 2, who.b);
	case EFFECT_PARAMETER:
		return has_word &&
		       is_event(log, &e->at, "ParameterSet(bytes32,uint256)") &&
		       has_topic(log, 1, e->key.b);
	case EFFECT_PAUSED:
		memset(out, 0, sizeof(*out));
		out->b[U256_BYTES - 1] =
			is_event(log, &e->at, "Paused(address)");
		return !u256_is_zero(out) ||
		       is_event(log, &e->at, "Unpaused(address)");
	case EFFECT_CODE:
		break;
	}
	return is_event(log, &e->at, "Upgraded(address)") &&
	       json_read_data(
		       out->b, U256_BYTES,
		       json_array_get(json_object_get(log, "topics"), 1));
}

bool effect_in_logs(struct u256 *value, const struct effect *e,
		    const json_t *logs, const struct chain_contracts *ours)
{
	bool found = false;
	struct u256 said;

	for (size_t i = 0; i < json_array_size(logs); i++) {
		if (!in_log(&said, e, json_array_get(logs, i), ours))
			continue;
		*value = found && is_sum(e) ? sum(value, &said) : said;
		found = true;
	}
	return found;
}

/* Return the amount that the log releases from the vault, or 0. */
static uint64_t released_by(const json_t *log, const struct evm_address *vault)
{
	uint8_t word[EVM_WORD_BYTES];
	struct reader r;

	if (!is_event(log, vault, "Released(address,uint64)") ||
	    !json_read_data(word, sizeof(word), json_object_get(log, "data")))
		return 0;
	reader_init(&r, word, sizeof(word));
	return word_read_u64(&r);
}

uint64_t effects_released(const json_t *logs, const struct evm_address *vault)
{
	uint64_t released = 0;

	for (size_t i = 0; i < json_array_size(logs); i++)
		released += released_by(json_array_get(logs, i), vault);
	return released;
}

bool effects_settled(struct hash *digest, const json_t *logs,
		     const struct evm_address *gateway, uint64_t nonce)
{
	uint8_t word[EVM_WORD_BYTES];
	struct writer w;

	writer_init(&w, word, sizeof(word));
	word_write_u64(&w, nonce);
	for (size_t i = 0; i < json_array_size(logs); i++) {
		const json_t *log = json_array_get(logs, i);
		const json_t *topics = json_object_get(log, "topics");

		if (is_event(log, gateway,
			     "Settled(uint64,bytes32,uint8,bytes)") &&
		    has_topic(log, 1, word))
			return json_read_data(digest->b, HASH_BYTES,
					      json_array_get(topics, 2));
	}
	return false;
}

/* --- Judging it --- */

bool effect_is_expected(const struct effect *e, const struct u256 *before,
			const struct u256 *after)
{
	struct u256 wanted = e->expected;

	if (is_sum(e))
		wanted = sum(before, &e->expected);
	return memcmp(&wanted, after, sizeof(wanted)) == 0;
}

/* --- Words --- */

#define PARAMETER_WORD "parameter "

/* Most keys are short texts, filled up with zeros. */
static void key_words(char *out, size_t size, const struct hash *key)
{
	size_t used = strnlen((const char *)key->b, HASH_BYTES);
	char hex[HASH_HEX_BYTES];

	for (size_t i = 0; i < HASH_BYTES; i++) {
		if (i < used ? key->b[i] <= ' ' || key->b[i] > '~'
			     : key->b[i] != 0)
			used = 0;
	}
	hash_hex(hex, key);
	if (used > 0)
		snprintf(out, size, PARAMETER_WORD "%.*s", (int)used,
			 (const char *)key->b);
	else
		snprintf(out, size, PARAMETER_WORD "0x%s", hex);
}

void effect_words(char out[EFFECT_WORDS_BYTES], const struct effect *e)
{
	char at[EVM_ADDRESS_TEXT_BYTES], who[EVM_ADDRESS_TEXT_BYTES];

	evm_address_format(at, &e->at);
	evm_address_format(who, &e->who);
	switch (e->kind) {
	case EFFECT_COINS:
		snprintf(out, EFFECT_WORDS_BYTES, "coins of %s", who);
		return;
	case EFFECT_TOKENS:
		if (e->is_stake)
			snprintf(out, EFFECT_WORDS_BYTES,
				 "network token balance of %s", who);
		else
			snprintf(out, EFFECT_WORDS_BYTES,
				 "base units of token %s owned by %s", at, who);
		return;
	case EFFECT_PARAMETER:
		key_words(out, EFFECT_WORDS_BYTES, &e->key);
		return;
	case EFFECT_PAUSED:
		snprintf(out, EFFECT_WORDS_BYTES, "pause state of %s", at);
		return;
	case EFFECT_CODE:
		snprintf(out, EFFECT_WORDS_BYTES, "implementation of proxy %s",
			 at);
		return;
	}
}

void effect_value_words(char out[EFFECT_WORDS_BYTES], const struct effect *e,
			const struct u256 *value)
{
	struct evm_address code;

	switch (e->kind) {
	case EFFECT_COINS:
	case EFFECT_TOKENS:
		u256_format_decimal(out, value,
				    e->kind == EFFECT_COINS || e->is_stake
					    ? U256_COIN_PLACES
					    : 0);
		return;
	case EFFECT_PARAMETER:
		u256_format(out, value);
		return;
	case EFFECT_PAUSED:
		snprintf(out, EFFECT_WORDS_BYTES, "%s",
			 u256_is_zero(value) ? "no" : "yes");
		return;
	case EFFECT_CODE:
		memcpy(code.b, value->b + U256_BYTES - EVM_ADDRESS_BYTES,
		       EVM_ADDRESS_BYTES);
		evm_address_format(out, &code);
		return;
	}
}

json_t *effect_change(const struct effect *e, const struct u256 *before,
		      const struct u256 *after)
{
	static const char *const KINDS[] = {
		[EFFECT_COINS] = "coins",	  [EFFECT_TOKENS] = "tokens",
		[EFFECT_PARAMETER] = "parameter", [EFFECT_PAUSED] = "paused",
		[EFFECT_CODE] = "code",
	};
	char what[EFFECT_WORDS_BYTES], from[EFFECT_WORDS_BYTES];
	char to[EFFECT_WORDS_BYTES];
	bool is_coin = e->kind == EFFECT_COINS,
	     is_code = e->kind == EFFECT_CODE;
	json_t *o = json_object();

	effect_words(what, e);
	effect_value_words(from, e, before);
	effect_value_words(to, e, after);
	json_put(o, "what", json_text(what, strlen(what)));
	json_put(o, "from", json_string(from));
	json_put(o, "to", json_string(to));
	json_put(o, "kind", json_string(KINDS[e->kind]));
	json_put(o, "contract", is_coin ? json_null() : json_address(&e->at));
	json_put(o, "holder", is_sum(e) ? json_address(&e->who) : json_null());
	json_put(o, "key",
		 e->kind == EFFECT_PARAMETER
			 ? json_cstring(what + strlen(PARAMETER_WORD))
			 : json_null());
	json_put(o, "decimals",
		 is_coin || e->is_stake ? json_count(U256_COIN_PLACES)
					: json_null());
	json_put(o, "before", is_code ? json_string(from) : json_u256(before));
	json_put(o, "after", is_code ? json_string(to) : json_u256(after));
	return o;
}
