/* Tests of how the results of calls are evaluated, and of how calls that change
 * who controls the funds are explained. */
#include "chain/call_result.h"

#include "chain/describe.h"
#include "chain/terms.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define ONES   "0x1111111111111111111111111111111111111111"
#define MODULE "execTransactionFromModule(address,uint256,bytes,uint8)"
#define MODULE_DATA                                                            \
	"execTransactionFromModuleReturnData(address,uint256,bytes,uint8)"
#define TRANSFER "transfer(address,uint256)"

static const struct chain_contracts OURS = {
	.gateway = {{1}},
	.treasury = {{2}},
	.vault = {{3}},
	.parameters = {{4}},
	.token = {{5}},
};

static uint8_t buffer[1024];
static struct writer w;

static void begin(const char *signature)
{
	writer_init(&w, buffer, sizeof(buffer));
	abi_write_selector(&w, signature);
}

static struct bytes written(void)
{
	return (struct bytes){buffer, w.size};
}

static struct evm_address ones(void)
{
	struct evm_address a;

	memset(a.b, 0x11, sizeof(a.b));
	return a;
}

static void assert_describes(const struct evm_address *target, int decimals,
			     const char *part)
{
	char words[1024];

	chain_call_describe_scaled(words, sizeof(words), target, written(),
				   &OURS, 1, decimals);
	if (!strstr(words, part))
		fail_msg("\"%s\" lacks \"%s\"", words, part);
}

static void false_is_never_a_success(void **state)
{
	static const struct {
		const char *signature;
		size_t size;  /* of the result */
		uint8_t word; /* its first word */
		bool require_true;
		enum call_verdict verdict;
	} ROWS[] = {
		{MODULE, 32, 0, false, CALL_FAILED},
		{MODULE, 32, 1, false, CALL_SUCCEEDED},
		{MODULE_DATA, 96, 0, false, CALL_FAILED},
		{MODULE_DATA, 96, 1, false, CALL_SUCCEEDED},
		{MODULE_DATA, 96, 1, true, CALL_FAILED},
		{TRANSFER, 32, 0, false, CALL_FAILED},
		{TRANSFER, 0, 0, false, CALL_SUCCEEDED},
		{TRANSFER, 0, 0, true, CALL_FAILED},
		{"f()", 32, 0, false, CALL_DOUBTFUL},
		{"f()", 32, 0, true, CALL_FAILED},
		{"f()", 32, 1, true, CALL_SUCCEEDED},
		{"f()", 32, 2, false, CALL_SUCCEEDED},
		{"f()", 32, 2, true, CALL_FAILED},
		{"f()", 64, 0, false, CALL_SUCCEEDED},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(ROWS) / sizeof(*ROWS); i++) {
		const uint8_t result[96] = {[31] = ROWS[i].word};
		struct chain_call call = {.require_true = ROWS[i].require_true};
		const char *reason;

		begin(ROWS[i].signature);
		call.data = written();
		if (call_result_evaluate(
			    &reason, &call,
			    (struct bytes){result, ROWS[i].size}) !=
		    ROWS[i].verdict)
			fail_msg("row %zu: \"%s\"", i, reason);
		assert_int_equal(!reason[0], ROWS[i].verdict == CALL_SUCCEEDED);
	}
}

static void call_asset_returns_what_the_inner_call_returns(void **state)
{
	const struct evm_address token = ones();
	uint8_t inner[68] = {[35] = 9, [67] = 7};

	(void)state;
	abi_selector(inner, TRANSFER);
	begin("callAsset(address,bytes)");
	word_write_address(&w, &token);
	word_write_u64(&w, 64);
	abi_write_bytes(&w, inner, sizeof(inner));
	assert_int_equal(call_returns_of(written()), CALL_RETURNS_BOOLEAN);
	assert_true(call_may_return_nothing(written()));
	assert_describes(&OURS.treasury, -1,
			 "which calls transfer(0x00000000000000000000000000000"
			 "00000000009, 7) as the owner");
	w.size = 100;
	assert_int_equal(call_returns_of(written()), CALL_RETURNS_UNKNOWN);
}

static void an_amendment_shows_only_the_fields_that_it_changes(void **state)
{
	const struct chain_terms terms = {
		.retry_s = 60,
		.delay_s = 2 * CHAIN_DAY_S,
		.guards = {{ones()}, 1, 1},
	};

	(void)state;
	begin("amendTerms(uint8," CHAIN_TERMS_TYPE ")");
	word_write_u64(&w, 2 + 16);
	word_write_u64(&w, 64);
	chain_terms_write(&w, &terms);
	assert_describes(&OURS.gateway, -1,
			 "amendTerms(delay 2 d 0 h, guards 1 of " ONES "), ");
}

static void new_guards_and_signers_are_listed(void **state)
{
	const struct evm_address address = ones();
	uint8_t member[32] = {[31] = 5};

	(void)state;
	begin("replaceGuards(address[],uint8)");
	word_write_u64(&w, 64);
	word_write_u64(&w, 1);
	word_write_u64(&w, 1);
	word_write_address(&w, &address);
	assert_describes(&OURS.gateway, -1, "(guards 1 of " ONES ")");

	memcpy(member, address.b, sizeof(address.b));
	begin("handOver(bytes32,bytes,uint64,uint64)");
	word_write_u64(&w, 9);
	word_write_u64(&w, 128);
	word_write_u64(&w, 1);
	word_write_u64(&w, 0);
	abi_write_bytes(&w, member, sizeof(member));
	assert_describes(&OURS.gateway, -1, "its signers: " ONES "=5");
	buffer[35] = 0;
	assert_describes(&OURS.gateway, -1, "calls off a pending handover");
}

static void limits_are_shown_in_the_decimals_of_their_asset(void **state)
{
	const struct {
		struct evm_address asset;
		int decimals;
		const char *words;
	} ROWS[] = {
		{{{0}}, -1, "lets 1.5 ETH per day"},
		{OURS.vault, -1, "lets 1.5 tokens of stake per day"},
		{OURS.token, -1, "lets 1.5 tokens per day"},
		{ones(), 6, "lets 1500000000000 tokens per day"},
		{ones(), -1, "lets 1500000000000000000 base units per day"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(ROWS) / sizeof(*ROWS); i++) {
		begin("setLimit(address,uint112)");
		word_write_address(&w, &ROWS[i].asset);
		word_write_u64(&w, UINT64_C(1500000000000000000));
		assert_describes(&OURS.gateway, ROWS[i].decimals,
				 ROWS[i].words);
	}
}

static void token_payments_are_shown_in_whole_tokens(void **state)
{
	const struct {
		struct evm_address token;
		int decimals;
		bool needs_decimals;
		const char *words;
	} ROWS[] = {
		{ones(), 6, true, "1500000), which pays 1.5 tokens"},
		{ones(), -1, true, "1500000)"},
		{OURS.token, -1, false,
		 "1500000), which pays 0.0000000000015 tokens"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(ROWS) / sizeof(*ROWS); i++) {
		struct evm_address token;
		char words[256];

		begin("sendToken(address,address,uint256)");
		word_write_address(&w, &ROWS[i].token);
		word_write_u64(&w, 9);
		word_write_u64(&w, 1500000);
		assert_int_equal(chain_call_needs_decimals(&token,
							   &OURS.treasury,
							   written(), &OURS),
				 ROWS[i].needs_decimals);
		chain_call_describe_scaled(words, sizeof(words), &OURS.treasury,
					   written(), &OURS, 1,
					   ROWS[i].decimals);
		assert_string_equal(strstr(words, "1500000)"), ROWS[i].words);
	}
}

static void errors_of_the_safeguards_are_explained(void **state)
{
	char words[256];

	(void)state;
	begin("IsFrozen()");
	chain_revert_describe(words, sizeof(words), written());
	assert_string_equal(words,
			    "IsFrozen(): the guards have frozen the gateway");
}

TEST_SUITE(test_call_result)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(false_is_never_a_success),
		cmocka_unit_test(
			call_asset_returns_what_the_inner_call_returns),
		cmocka_unit_test(
			an_amendment_shows_only_the_fields_that_it_changes),
		cmocka_unit_test(new_guards_and_signers_are_listed),
		cmocka_unit_test(
			limits_are_shown_in_the_decimals_of_their_asset),
		cmocka_unit_test(token_payments_are_shown_in_whole_tokens),
		cmocka_unit_test(errors_of_the_safeguards_are_explained),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
