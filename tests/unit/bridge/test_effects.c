/* What calls to our contracts change. */
#include "bridge/preview/effects.h"

#include "base/arena.h"
#include "chain/contracts.h"
#include "chain/values.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

static struct arena arena;

static struct evm_address address(uint8_t last)
{
	struct evm_address a = {{0}};

	a.b[EVM_ADDRESS_BYTES - 1] = last;
	return a;
}

static struct hash word(uint64_t v)
{
	struct hash h = {{0}};

	for (size_t i = 0; i < 8; i++)
		h.b[HASH_BYTES - 1 - i] = (uint8_t)(v >> 8 * i);
	return h;
}

static struct u256 number(uint64_t v)
{
	struct hash h = word(v);
	struct u256 out;

	memcpy(out.b, h.b, U256_BYTES);
	return out;
}

static struct chain_contracts ours(void)
{
	return (struct chain_contracts){address(1), address(2), address(3),
					address(4), address(5)};
}

static struct chain_call call(uint8_t target, const char *signature,
			      const struct hash *words, uint32_t count)
{
	return (struct chain_call){
		.target = address(target),
		.data = chain_encode_call(&arena, signature, words, count)};
}

static void only_a_token_payment_names_a_token(void **state)
{
	const struct chain_contracts contracts = ours();
	const struct hash words[] = {word(6), word(9), word(70)};
	const struct evm_address expected = address(6);
	struct chain_call c =
		call(2, "sendToken(address,address,uint256)", words, 3);
	struct evm_address token;

	(void)state;
	assert_true(chain_call_token(&token, &c, &contracts));
	assert_true(evm_address_equal(&token, &expected));
	c.data.size = 3;
	assert_false(chain_call_token(&token, &c, &contracts));
	c = call(2, "sendNative(address,uint256)", words, 2);
	assert_false(chain_call_token(&token, &c, &contracts));
}

static void each_of_our_calls_has_its_effect(void **state)
{
	const struct chain_contracts contracts = ours();
	const struct hash pay[] = {word(9), word(70)};
	const struct hash token[] = {word(5), word(9), word(70)};
	const struct hash other[] = {word(6), word(9), word(70)};
	const struct hash release[] = {word(9), word(2)};
	const struct hash code[] = {word(8), word(64), word(0)};
	const struct {
		struct chain_call call;
		const char *what, *to;
	} ROWS[] = {
		{call(2, "sendNative(address,uint256)", pay, 2),
		 "coins of 0x0000000000000000000000000000000000000009",
		 "0.00000000000000007"},
		{call(2, "sendToken(address,address,uint256)", token, 3),
		 "network token balance of "
		 "0x0000000000000000000000000000000000000009",
		 "0.00000000000000007"},
		{call(2, "sendToken(address,address,uint256)", other, 3),
		 "base units of token "
		 "0x0000000000000000000000000000000000000006 owned by "
		 "0x0000000000000000000000000000000000000009",
		 "70"},
		{call(3, "release(address,uint64)", release, 2),
		 "network token balance of "
		 "0x0000000000000000000000000000000000000009",
		 "0.000002"},
		{call(4, "set(bytes32,uint256)", pay, 2),
		 "parameter 0x00000000000000000000000000000000000000000000000"
		 "00000000000000009",
		 "70"},
		{call(4, "pause()", NULL, 0),
		 "pause state of 0x0000000000000000000000000000000000000004",
		 "yes"},
		{call(4, "unpause()", NULL, 0),
		 "pause state of 0x0000000000000000000000000000000000000004",
		 "no"},
		{call(1, "upgradeToAndCall(address,bytes)", code, 3),
		 "implementation of proxy "
		 "0x0000000000000000000000000000000000000001",
		 "0x0000000000000000000000000000000000000008"},
		{{.target = address(7), .value = number(3)},
		 "coins of 0x0000000000000000000000000000000000000007",
		 "0.000000000000000003"},
	};
	char words[EFFECT_WORDS_BYTES];
	struct effect e[LIMIT_EXECUTED_ACTIONS];

	(void)state;
	for (size_t i = 0; i < sizeof(ROWS) / sizeof(ROWS[0]); i++) {
		assert_int_equal(effects_of(e, &ROWS[i].call, 1, &contracts),
				 1);
		effect_words(words, e);
		assert_string_equal(words, ROWS[i].what);
		effect_value_words(words, e, &e->expected);
		assert_string_equal(words, ROWS[i].to);
	}
}

static void a_safe_pays_in_place_of_its_module(void **state)
{
	const struct chain_contracts contracts = ours();
	const struct hash pay[] = {word(9), word(70)};
	const struct chain_call payment =
		call(2, "sendNative(address,uint256)", pay, 2);
	const struct evm_address safe = address(8);
	struct effect e[LIMIT_EXECUTED_ACTIONS];

	(void)state;
	assert_int_equal(effects_on_treasury(e, &payment, 1, &contracts, &safe),
			 1);
	assert_true(evm_address_equal(&e[0].who, &safe));
}

static void a_token_transfer_by_the_gateway_is_checked(void **state)
{
	const struct chain_contracts contracts = ours();
	const struct hash pay[] = {word(9), word(70)};
	const struct chain_call transfer =
		call(7, "transfer(address,uint256)", pay, 2);
	const struct u256 nothing = {{0}};
	struct effect e[LIMIT_EXECUTED_ACTIONS];

	(void)state;
	assert_int_equal(effects_of(e, &transfer, 1, &contracts), 1);
	assert_true(evm_address_equal(&e[0].at, &transfer.target));
	assert_false(effect_is_expected(&e[0], &nothing, &nothing));
}

static void other_calls_have_none_that_is_known(void **state)
{
	const struct chain_contracts contracts = ours();
	const struct hash pay[] = {word(9), word(70)};
	struct chain_call calls[] = {
		call(7, "sendNative(address,uint256)", pay, 2),
		call(2, "sendNative(address,uint256)", pay, 1),
		call(4, "get(bytes32)", pay, 1),
		{.target = address(7)},
	};
	struct effect e[LIMIT_EXECUTED_ACTIONS];

	(void)state;
	assert_int_equal(effects_of(e, calls, 4, &contracts), 0);
}

static void payments_to_one_are_summed_up(void **state)
{
	const struct chain_contracts contracts = ours();
	const struct hash pay[] = {word(9), word(200)};
	const struct hash other[] = {word(10), word(1)};
	struct chain_call calls[] = {
		call(2, "sendNative(address,uint256)", pay, 2),
		call(2, "sendNative(address,uint256)", other, 2),
		call(2, "sendNative(address,uint256)", pay, 2),
	};
	struct u256 before = number(100), after = number(500);
	struct effect e[LIMIT_EXECUTED_ACTIONS];

	(void)state;
	assert_int_equal(effects_of(e, calls, 3, &contracts), 2);
	assert_true(effect_is_expected(&e[0], &before, &after));
	after = number(499);
	assert_false(effect_is_expected(&e[0], &before, &after));
}

static json_t *word_value(uint64_t v)
{
	const struct hash h = word(v);

	return json_data(h.b, HASH_BYTES);
}

static void events_tell_of_their_own_contract_and_holder(void **state)
{
	static const struct {
		uint8_t at;
		const char *event;
		uint64_t first, second, data;
	} LOGS[] = {
		{2, "Sent(address,address,uint256)", 0, 9, 1},
		{2, "Sent(address,address,uint256)", 0, 9, 2},
		{2, "Sent(address,address,uint256)", 5, 9, 4},
		{2, "Sent(address,address,uint256)", 0, 8, 8},
		{9, "Sent(address,address,uint256)", 0, 9, 16},
		{5, "Transfer(address,address,uint256)", 2, 9, 32},
		{4, "ParameterSet(bytes32,uint256)", 7, 0, 64},
		{4, "ParameterSet(bytes32,uint256)", 7, 0, 128},
		{4, "Paused(address)", 0, 0, 6},
		{4, "Upgraded(address)", 77, 0, 0},
	};
	const struct effect effects[] = {
		{EFFECT_COINS, .who = address(9), .expected = number(3)},
		{EFFECT_TOKENS, address(5), address(9), .expected = number(32)},
		{EFFECT_PARAMETER, address(4), .key = word(7),
		 .expected = number(128)},
		{EFFECT_PAUSED, address(4), .expected = number(1)},
		{EFFECT_CODE, address(4), .expected = number(77)},
	};
	const struct effect untold = {EFFECT_COINS, .who = address(6)};
	const struct chain_contracts c = ours();
	json_t *logs = json_array();
	struct u256 value;

	(void)state;
	for (size_t i = 0; i < sizeof(LOGS) / sizeof(LOGS[0]); i++) {
		const struct evm_address at = address(LOGS[i].at);
		struct hash topic;

		keccak256(&topic, LOGS[i].event, strlen(LOGS[i].event));
		json_array_append_new(
			logs, json_pack("{s:o,s:[ooo],s:o}", "address",
					json_data(at.b, sizeof(at.b)), "topics",
					json_data(topic.b, HASH_BYTES),
					word_value(LOGS[i].first),
					word_value(LOGS[i].second), "data",
					word_value(LOGS[i].data)));
	}
	for (size_t i = 0; i < sizeof(effects) / sizeof(effects[0]); i++) {
		assert_true(effect_in_logs(&value, &effects[i], logs, &c));
		assert_memory_equal(&value, &effects[i].expected,
				    sizeof(value));
	}
	assert_false(effect_in_logs(&value, &untold, logs, &c));
	json_decref(logs);
}

TEST_SUITE(test_effects)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(events_tell_of_their_own_contract_and_holder),
		cmocka_unit_test(only_a_token_payment_names_a_token),
		cmocka_unit_test(each_of_our_calls_has_its_effect),
		cmocka_unit_test(a_safe_pays_in_place_of_its_module),
		cmocka_unit_test(a_token_transfer_by_the_gateway_is_checked),
		cmocka_unit_test(other_calls_have_none_that_is_known),
		cmocka_unit_test(payments_to_one_are_summed_up),
	};
	int failed;

	arena_init(&arena, 1u << 20);
	failed = cmocka_run_group_tests(tests, NULL, NULL);
	arena_fini(&arena);
	return failed;
}
