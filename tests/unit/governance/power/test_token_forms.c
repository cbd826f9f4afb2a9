/* Tests of the bytes of token power: the genesis, grants and transactions. */
#include "tests/unit/governance/power/fixture.h"

#include "admin/json/genesis_json.h"
#include "base/arena.h"
#include "proto/codec_tx.h"

#include <stdlib.h>
#include <unistd.h>

#include "tests/unit/support/suite.h"

static enum err check_genesis(void)
{
	return genesis_check(&net->genesis, NULL);
}

static void test_the_genesis_head_names_the_token(void **state)
{
	uint8_t head[GENESIS_HEAD_BYTES_MAX];
	struct genesis *copy = mem_alloc(sizeof(*copy));
	uint32_t accounts;
	struct writer w;

	(void)state;
	writer_init(&w, head, sizeof(head));
	genesis_write_head(&w, &net->genesis);
	assert_int_equal(w.size, genesis_head_size(&net->genesis));
	assert_memory_equal(head + w.size - 6, "\x12\x0c\x03GOV", 6);
	for (size_t cut = 0; cut < 2; cut++) {
		genesis_init(copy);
		assert_int_equal(
			genesis_read_head(copy, &accounts,
					  (struct bytes){head, w.size - cut},
					  NULL),
			cut ? ERR_GENESIS : ERR_OK);
		assert_int_equal(copy->token.chain, SAMPLE_TOKEN.chain);
		genesis_fini(copy);
	}
	free(copy);
}

static void test_invalid_tokens_are_refused(void **state)
{
	struct power_token bad[] = {SAMPLE_TOKEN, SAMPLE_TOKEN, SAMPLE_TOKEN,
				    SAMPLE_TOKEN, SAMPLE_TOKEN, SAMPLE_TOKEN,
				    SAMPLE_TOKEN};
	struct genesis *g = &net->genesis;

	(void)state;
	bad[0].source = token_source_parse("erc20");
	bad[1].clock = token_clock_parse("sundial");
	bad[2].chain = 0;
	bad[3].unit_exponent = TOKEN_DECIMALS_MAX + 1;
	bad[4].symbol[1] = '"';
	bad[5].symbol[0] = '\0';
	bad[6].source = token_source_parse("compound");
	for (size_t i = 0; i < sizeof(bad) / sizeof(*bad); i++) {
		g->token = bad[i];
		assert_int_equal(check_genesis(), ERR_GENESIS);
	}
	g->protocol = PROTOCOL_VERSION;
	assert_int_equal(check_genesis(), ERR_OK);
	g->token.source = token_source_parse("balances");
	assert_int_equal(check_genesis(), ERR_OK);
	parameters()[PARAM_POWER_SUPPLY] = BASE;
	assert_int_equal(check_genesis(), ERR_OK);
	g->protocol = PROTOCOL_STATED_SUPPLY - 1;
	assert_int_equal(check_genesis(), ERR_GENESIS);
	parameters()[PARAM_POWER_SUPPLY] = 0;
	g->protocol = PROTOCOL_TOKEN_POWER;
	assert_int_equal(check_genesis(), ERR_GENESIS);
	g->token = bad[6];
	parameters()[PARAM_POWER_SUPPLY] = BASE;
	g->token.clock = token_clock_parse("l1-block");
	assert_int_equal(check_genesis(), ERR_OK);
	g->accounts[0].stake = 1;
	assert_int_equal(check_genesis(), ERR_GENESIS);
	g->accounts[0].stake = 0;
	g->registrars = (struct registrars){.count = 1, .threshold = 1};
	assert_int_equal(check_genesis(), ERR_GENESIS);
	g->registrars = (struct registrars){0};
	g->protocol = PROTOCOL_TOKEN_POWER - 1;
	assert_int_equal(check_genesis(), ERR_GENESIS);
}

static void test_the_genesis_file_names_the_token(void **state)
{
	char path[] = "token-genesis-XXXXXX";
	struct genesis *copy = mem_alloc(sizeof(*copy));
	struct hash written, read;

	(void)state;
	assert_int_equal(close(mkstemp(path)), 0);
	genesis_init(copy);
	assert_int_equal(genesis_json_write(&net->genesis, path, NULL), ERR_OK);
	assert_int_equal(genesis_json_read(copy, path, NULL), ERR_OK);
	assert_int_equal(unlink(path), 0);
	genesis_hash(&written, &net->genesis);
	genesis_hash(&read, copy);
	assert_true(hash_equal(&written, &read));
	genesis_fini(copy);
	free(copy);
}

static void test_errors_in_the_file_name_their_cause(void **state)
{
	static const char *const CASES[][2] = {
		{"{\"token\": {\"source\": \"erc20\"}}", "erc5805 or compound"},
		{"{\"token\": {\"clock\": \"day\"}}", "the clock must be"},
		{"{\"token\": {\"address\": \"0x12\"}}", "invalid address"},
		{"{\"token\": {\"symbol\": \"ABCDEFGHIJKLMNOPQ\"}}",
		 "more than 16"},
		{"{\"token\": {\"decimals\": 300}}", "missing field"},
	};
	struct genesis *g = mem_alloc(sizeof(*g));
	struct err_text why;

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(*CASES); i++) {
		const struct bytes json = {(const uint8_t *)CASES[i][0],
					   strlen(CASES[i][0])};

		genesis_init(g);
		assert_int_equal(genesis_json_parse(g, json, "g", &why),
				 ERR_GENESIS);
		assert_non_null(strstr(why.text, CASES[i][1]));
		genesis_fini(g);
	}
	free(g);
}

static uint64_t power_from(const char *amount)
{
	struct u256 value;
	uint64_t power;

	assert_true(u256_parse_amount(&value, amount));
	return power_from_votes(&power, &SAMPLE_TOKEN, &value) ? power
							       : UINT64_MAX;
}

static void test_votes_are_rounded_down_to_the_unit(void **state)
{
	char text[POWER_TEXT_BYTES];

	(void)state;
	assert_int_equal(power_from("0"), 0);
	assert_int_equal(power_from("999999999999"), 0);
	assert_int_equal(power_from("1500000999999999999"), 1500000);
	assert_int_equal(power_from("72057594037927936e12"), LIMIT_STAKE_TOTAL);
	assert_int_equal(power_from("72057594037927937e12"), UINT64_MAX);
	assert_int_equal(power_from("1e77"), UINT64_MAX);
	assert_string_equal(power_text(text, &SAMPLE_TOKEN, 1500000),
			    "1.5 GOV");
	assert_string_equal(power_text(text, &SAMPLE_TOKEN, 0), "0 GOV");
}

static void test_the_text_of_a_grant(void **state)
{
	static const struct {
		uint64_t time_s;
		const char *text;
	} TIMES[] = {
		{0, "1970-01-01T00:00:00Z"},
		{1835481599, "2028-02-29T23:59:59Z"},
		{4107542400, "2100-03-01T00:00:00Z"},
		{GRANT_ISSUED_MAX_S, "9999-12-31T23:59:59Z"},
	};
	const struct hash genesis = {{0xee}};
	const struct evm_address address = {{0xfa}};
	const struct grant_scope scope = {&genesis, &SAMPLE_TOKEN, &address};
	struct power_grant grant = {.key = {{0xc1}}, .issued_s = 1801386300};
	char text[GRANT_TEXT_BYTES];

	(void)state;
	grant_text(text, &scope, &grant);
	assert_string_equal(
		text, "Allow this key to vote and propose for me for 180 days. "
		      "It cannot move my tokens.\n\nbcai-gov voting key\n"
		      "network: "
		      "ee000000000000000000000000000000000000000000000000000000"
		      "00000000\n"
		      "chain: 31337\n"
		      "token: 0xabcd000000000000000000000000000000000000\n"
		      "holder: 0xfa00000000000000000000000000000000000000\n"
		      "key: "
		      "c1000000000000000000000000000000000000000000000000000000"
		      "00000000\n"
		      "issued: 2027-01-31T09:05:00Z");
	for (size_t i = 0; i < sizeof(TIMES) / sizeof(*TIMES); i++) {
		grant.issued_s = TIMES[i].time_s;

		const size_t size = grant_text(text, &scope, &grant);

		assert_string_equal(text + size - strlen(TIMES[i].text),
				    TIMES[i].text);
	}
}

static void test_a_grant_needs_both_signatures(void **state)
{
	struct secret_key *key = secret_key_from_seed((uint8_t[SEED_BYTES]){1});
	struct evm_key *wallet =
		evm_key_from_secret((uint8_t[EVM_SECRET_BYTES]){2});
	const struct evm_address *address = evm_key_address(wallet);
	const struct hash genesis = {{0xee}};
	const struct grant_scope scope = {&genesis, &SAMPLE_TOKEN, address};
	uint8_t bytes[EVM_SIGNATURE_BYTES + 1];
	struct power_grant grant = {.key = *secret_key_public(key),
				    .signature = {bytes, EVM_SIGNATURE_BYTES}};
	struct hash digest, message;
	struct evm_signature compact;

	(void)state;
	grant_digest(&digest, &scope, &grant);
	grant_proof_digest(&message, &digest);
	sign_message(&grant.proof, key, message.b, HASH_BYTES);
	assert_true(grant_is_proven(&grant, &digest));
	assert_false(grant_is_proven(&grant, &genesis));
	evm_sign(&compact, wallet, &digest);
	memcpy(bytes, compact.b, EVM_SIGNATURE_BYTES);
	assert_true(grant_is_signed(&grant, &digest, address));
	assert_false(grant_is_signed(&grant, &genesis, address));
	bytes[EVM_SIGNATURE_BYTES] = (uint8_t)(27 + (bytes[32] >> 7));
	bytes[32] &= 0x7f;
	grant.signature.size++;
	assert_true(grant_is_signed(&grant, &digest, address));
	assert_false(grant_is_signed(&grant, &digest, &SAMPLE_TOKEN.address));
	bytes[EVM_SIGNATURE_BYTES] = 31;
	assert_false(grant_is_signed(&grant, &digest, address));
	grant.signature.size = 0;
	assert_false(grant_is_signed(&grant, &digest, address));
	secret_key_free(&key);
	evm_key_free(&wallet);
}

static enum err check_form(struct payload payload)
{
	return codec_tx_check_payload(&payload, NULL);
}

static void test_malformed_pages_are_refused(void **state)
{
	struct power_entry entries[PAGE_ENTRIES_MAX + 1];
	struct payload p = reading_page(BASE);

	(void)state;
	p.power_page.reading = 1;
	assert_int_equal(check_form(p), ERR_MALFORMED);
	p.power_page.kind = PAGE_PROBE;
	assert_int_equal(check_form(p), ERR_MALFORMED);
	p.power_page.kind = PAGE_LOSS + 1;
	assert_int_equal(check_form(p), ERR_MALFORMED);
	assert_int_equal(check_form(reading_page(0)), ERR_MALFORMED);
	assert_int_equal(check_form(confirmation(1, 0)), ERR_MALFORMED);
	for (uint32_t i = 0; i <= PAGE_ENTRIES_MAX; i++)
		entries[i] = granted(i, 1, VOTER);
	assert_int_equal(check_form(entries_page(0, entries, PAGE_ENTRIES_MAX)),
			 ERR_OK);
	assert_int_equal(
		check_form(entries_page(0, entries, PAGE_ENTRIES_MAX + 1)),
		ERR_TOO_LARGE);
	p = entries_page(0, entries, 0);
	assert_int_equal(check_form(p), ERR_MALFORMED);
	p.power_page.data.size = PAGE_DATA_BYTES + 1;
	assert_int_equal(check_form(p), ERR_TOO_LARGE);
	entries[0].power = LIMIT_STAKE_TOTAL + 1;
	entries[1].address = (struct evm_address){{0}};
	entries[2].grant.key = account_key_of(1);
	entries[3].grant.issued_s = GRANT_ISSUED_MAX_S + 1;
	for (uint32_t i = 0; i < 4; i++)
		assert_int_equal(check_form(entries_page(0, &entries[i], 1)),
				 ERR_MALFORMED);
}

static void test_transactions_decode_from_version_10_on(void **state)
{
	struct secret_key *key = secret_key_from_seed((uint8_t[SEED_BYTES]){1});
	const struct payload payloads[] = {reading_page(BASE),
					   confirmation(7, 5)};
	const struct hash genesis = {{0xee}};
	struct arena arena;
	struct bytes raw;
	struct tx tx;

	(void)state;
	arena_init(&arena, 4 * CODEC_TX_ARENA_BYTES);
	for (size_t i = 0; i < 2; i++) {
		const struct codec_tx_request request = {.key = key,
							 .genesis = &genesis,
							 .payload =
								 &payloads[i],
							 .valid_until_ms = 1};

		assert_int_equal(
			codec_tx_sign(&raw, NULL, &arena, &request, NULL),
			ERR_OK);
		assert_int_equal(codec_tx_decode_as(&tx, &arena, &genesis, raw,
						    PROTOCOL_TOKEN_POWER - 1,
						    NULL),
				 ERR_MALFORMED);
		assert_int_equal(codec_tx_decode_as(&tx, &arena, &genesis, raw,
						    PROTOCOL_TOKEN_POWER, NULL),
				 ERR_OK);
	}
	assert_int_equal(tx.payload.power_confirm.page, 7);
	assert_int_equal(tx.payload.power_confirm.bits.b[0], 5);
	arena_fini(&arena);
	secret_key_free(&key);
}

#define TEST(name)                                                             \
	cmocka_unit_test_setup_teardown(name, network_plan, network_free)

TEST_SUITE(test_token_forms)
{
	const struct CMUnitTest tests[] = {
		TEST(test_the_genesis_head_names_the_token),
		TEST(test_invalid_tokens_are_refused),
		TEST(test_the_genesis_file_names_the_token),
		TEST(test_errors_in_the_file_name_their_cause),
		TEST(test_votes_are_rounded_down_to_the_unit),
		TEST(test_the_text_of_a_grant),
		TEST(test_a_grant_needs_both_signatures),
		TEST(test_malformed_pages_are_refused),
		TEST(test_transactions_decode_from_version_10_on),
	};

	if (crypto_init())
		return EXIT_FAILURE;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
