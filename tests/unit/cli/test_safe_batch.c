/* Call decoding, Safe batch files and chain names, mostly with the vectors that
 * the web app must pass too. */
#include "cli/signing/safe_batch.h"

#include "admin/json/abi_text.h"
#include "admin/json/abi_values.h"
#include "base/files.h"
#include "chain/values.h"
#include "cli/core/cli.h"
#include "crypto/evm_word.h"
#include "governance/bridge/chain_names.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

static json_t *vectors;
static struct abi_signature parsed;

static void for_each(const char *list, void (*check)(const json_t *row))
{
	const json_t *rows = json_object_get(vectors, list);

	assert_true(json_array_size(rows) > 0);
	for (size_t i = 0; i < json_array_size(rows); i++)
		check(json_array_get(rows, i));
}

/* Takes ownership of `got`. */
static void expect_field(const json_t *row, const char *name, json_t *got)
{
	if (!json_equal(got, json_object_get(row, name)))
		fail_msg("%s is %s in %s", name,
			 json_dumps(got, JSON_ENCODE_ANY), json_dumps(row, 0));
	json_decref(got);
}

static void check_decoding(const json_t *row)
{
	json_t *values = NULL;
	struct bytes data;

	assert_true(json_read_bytes(&data, json_object_get(row, "data")));
	if (abi_signature_parse(&parsed,
				cli_bytes(json_get_text(row, "signature"))))
		values = abi_decode(&parsed, data);
	expect_field(row, "values", values ? values : json_null());
	free((void *)data.data);
}

static void only_the_standard_encoding_is_decoded(void **state)
{
	(void)state;
	for_each("decode", check_decoding);
}

static void check_call(const json_t *wanted, const struct action_call *c)
{
	expect_field(wanted, "target", json_address(&c->target));
	expect_field(wanted, "value", json_u256(&c->value));
	expect_field(wanted, "data", json_data(c->data.data, c->data.size));
	expect_field(wanted, "signature",
		     json_string(abi_signature_parse(&parsed, c->signature)
					 ? parsed.canonical
					 : ""));
	if (json_object_get(wanted, "named"))
		expect_field(wanted, "named",
			     json_text(c->signature.data, c->signature.size));
}

static const char *cause_of(const char *message)
{
	static const char *const CAUSES[][2] = {
		{"format", "not a Safe Transaction Builder file"},
		{"empty", "no transactions"},
		{"chain", "for OP Mainnet (chain 10), but"},
		{"safe", "but the network's Safe is"},
		{"delegatecall", "no delegatecall"},
		{"to", "transaction 1: to:"},
		{"value", "transaction 1: value must"},
		{"data", "transaction 1: data must"},
		{"mismatch", "different calls"},
		{"method", "unsupported type"},
		{"method", "names no function"},
		{"argument", "transaction 1: argument a"},
	};

	for (size_t i = 0; i < sizeof(CAUSES) / sizeof(CAUSES[0]); i++)
		if (strstr(message, CAUSES[i][1]))
			return CAUSES[i][0];
	return message;
}

static void check_import(const json_t *row)
{
	const json_t *calls = json_object_get(row, "calls");
	char *file = json_dumps(json_object_get(row, "file"), 0);
	json_t *chains = json_pack("[{sssssb}]", "chain",
				   json_get_text(vectors, "chain"), "safe",
				   json_get_text(vectors, "safe"), "open", 1);
	struct err_text why = {""};
	struct safe_batch batch;
	struct arena arena;

	arena_init(&arena, SAFE_BATCH_BYTES);
	if (safe_batch_parse(&batch, &arena, file, &why) ||
	    safe_batch_check(&batch, chains, &why) || !calls)
		expect_field(row, "error", json_string(cause_of(why.text)));
	for (size_t i = 0; i < json_array_size(calls); i++)
		check_call(json_array_get(calls, i), &batch.calls[i]);
	arena_fini(&arena);
	json_decref(chains);
	free(file);
}

static void files_give_calls_or_a_cause(void **state)
{
	(void)state;
	for_each("import", check_import);
}

static void check_chain(const json_t *row)
{
	const uint64_t chain = json_get_number(row, "chain");

	expect_field(row, "name", json_string(chain_known_name(chain)));
	expect_field(row, "coin", json_string(chain_known_coin(chain)));
}

static void check_known(const json_t *row)
{
	uint8_t selector[ABI_SELECTOR_BYTES];

	abi_selector(selector, json_string_value(row));
	assert_true(abi_signature_parse(
		&parsed, abi_known_signature(
				 (struct bytes){selector, sizeof(selector)})));
	assert_string_equal(parsed.canonical, json_string_value(row));
}

static void names_match_those_of_the_web_app(void **state)
{
	(void)state;
	for_each("chains", check_chain);
	for_each("known", check_known);
}

static void a_colliding_name_cannot_disguise_a_payment(void **state)
{
	static const char HARMLESS[] = "func_2093253501(bytes)";
	uint8_t data[ABI_SELECTOR_BYTES + 2 * EVM_WORD_BYTES] = {[35] = 32};

	(void)state;
	abi_selector(data, HARMLESS);

	char *text = abi_call_text(cli_bytes(HARMLESS),
				   (struct bytes){data, sizeof(data)});

	assert_string_equal(
		text,
		"transfer(to: 0x0000000000000000000000000000000000000020, "
		"amount: 0) [usual name of this selector]");
	free(text);
}

static void only_plain_payments_become_transfers(void **state)
{
	uint8_t data[69] = {[35] = 7, [67] = 5};
	struct action_call call = {.data = {data, sizeof(data)}};

	(void)state;
	abi_selector(data, "transfer(address,uint256)");
	assert_int_equal(safe_batch_action(&call).kind, ACTION_TREASURY_CALL);
	call.data.size--;
	assert_int_equal(safe_batch_action(&call).kind, ACTION_TRANSFER);
	call.value.b[0] = 1;
	assert_int_equal(safe_batch_action(&call).kind, ACTION_TREASURY_CALL);
	call.data.size = 0;
	assert_int_equal(safe_batch_action(&call).kind, ACTION_TRANSFER);
}

TEST_SUITE(test_safe_batch)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_the_standard_encoding_is_decoded),
		cmocka_unit_test(files_give_calls_or_a_cause),
		cmocka_unit_test(names_match_those_of_the_web_app),
		cmocka_unit_test(a_colliding_name_cannot_disguise_a_payment),
		cmocka_unit_test(only_plain_payments_become_transfers),
	};
	const char *top = getenv("srcdir");
	char path[FILE_PATH_BYTES];

	if (crypto_init() ||
	    file_path(path, top ? top : ".", "tests/lib/call_vectors.json"))
		return 1;
	vectors = json_load_file(path, 0, NULL);

	const int failed = cmocka_run_group_tests(tests, NULL, NULL);

	json_decref(vectors);
	return failed;
}
