/* Encodings of the main chain against answers of Foundry's cast 1.7.1. What
 * was asked of it stands in tests/chain/test_cast.py, which asks at random. */
#include "base/hex.h"
#include "chain/evm_tx.h"
#include "chain/rlp.h"
#include "crypto/sign.h"
#include "governance/bridge/mainchain.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define SIGNER "0xFCAd0B19bB29D4674531d6f115237E16AfCE377c"

static struct evm_key *signer_key(void)
{
	uint8_t secret[EVM_SECRET_BYTES];
	struct evm_key *key;

	assert_true(hex_decode(secret, sizeof(secret),
			       "0123456789abcdef0123456789abcdef"
			       "0123456789abcdef0123456789abcdef",
			       64));
	key = evm_key_from_secret(secret);
	assert_non_null(key);
	return key;
}

static void assert_hex(const void *data, size_t size, const char *expected)
{
	char *hex = malloc(2 * size + 1);

	assert_non_null(hex);
	hex_encode(hex, data, size);
	assert_string_equal(hex, expected);
	free(hex);
}

static void assert_address(const struct evm_address *a, const char *expected)
{
	char text[EVM_ADDRESS_TEXT_BYTES];

	evm_address_format(text, a);
	assert_string_equal(text, expected);
}

static struct evm_address address_of(uint8_t byte)
{
	struct evm_address a;

	memset(a.b, byte, sizeof(a.b));
	return a;
}

static struct hash hash_of(uint8_t byte)
{
	struct hash h;

	memset(h.b, byte, sizeof(h.b));
	return h;
}

/* ---- Typed data ---- */

/* r, s and 27 or 28, as wallets write it. Only of the very digest that the
 * wallet signed does it lead back to the signer. */
static void assert_signed_by_wallet(const struct hash *digest,
				    const char *signature)
{
	struct evm_signature s;
	struct evm_address who;
	uint8_t v;

	assert_true(hex_decode(s.b, sizeof(s.b), signature, 128));
	assert_true(hex_decode(&v, 1, signature + 128, 2));
	assert_true(v == 27 || v == 28);
	s.b[32] = (uint8_t)(s.b[32] | (v - 27) << 7);
	assert_true(evm_recover(&who, digest, &s));
	assert_address(&who, SIGNER);
}

static struct hash domain(void)
{
	struct evm_address gateway = address_of(0x11);
	struct hash d;

	chain_domain(&d, 31337, &gateway);
	return d;
}

static void a_wallet_signs_the_same_digest_of_a_batch(void **state)
{
	static const uint8_t DATA[] = {0xde, 0xad, 0xbe, 0xef, 0x01};
	struct hash d = domain(), digest;
	struct chain_call calls[2] = {
		{.target = address_of(0x22),
		 .data = {DATA, sizeof(DATA)},
		 .gas = 100000,
		 .code_hash = hash_of(0x33)},
		{.target = address_of(0x44), .gas = 50000},
	};
	struct chain_batch_data two = {
		.epoch = 1,
		.nonce = 7,
		.deadline_s = 1800000000,
		.calls = calls,
		.call_count = 2,
	};
	struct chain_batch_data none = {
		.epoch = 2, .deadline_s = 1, .emergency = true};

	(void)state;
	assert_true(u256_parse_amount(&calls[0].value, "1000000000000000000"));
	chain_batch_digest(&digest, &d, &two);
	assert_signed_by_wallet(
		&digest,
		"a3d9d6580874203117cfebcad2747e7b76bd132f6bf2d449c19e4e0164287d"
		"2b5e7acf5058dee3174faf1eaa7615d6824a67cd645067f1ae7e67f2807737"
		"3f721c");
	chain_batch_digest(&digest, &d, &none);
	assert_signed_by_wallet(
		&digest,
		"98c0045a1e3aa5f4ba9c7b89e795cca8a9125b961bd35d2bde4ae250ced651"
		"385a5fbb53759decdc5e8218bd2485f62fda4d2bf0c51b1fbe130c3ddbd2cd"
		"92101c");
}

static void a_wallet_signs_the_same_digest_of_a_cancellation(void **state)
{
	struct hash d = domain(), digest;

	(void)state;
	chain_cancel_digest(&digest, &d, 1, 7);
	assert_signed_by_wallet(
		&digest,
		"3a89baa61a2bb126720e293ef528bfa630dd0c4372d7d8f4a30bfe4be7ab85"
		"7527b357602f0bce4d02d9afcaf8b1eda3bfc59914c3c0c5b3b23c8218914b"
		"00f81c");
}

static void a_wallet_signs_the_same_digest_of_an_anchor(void **state)
{
	const struct chain_anchor_data a = {
		.epoch = 3,
		.height = 900,
		.checkpoint = hash_of(0x55),
		.state_root = hash_of(0x66),
		.outcome_root = hash_of(0x77),
	};
	struct hash d = domain(), digest;

	(void)state;
	chain_anchor_digest(&digest, &d, &a);
	assert_signed_by_wallet(
		&digest,
		"0e53deb6eb6676f38cc9ddbf4e58e05b5b5dc90f0515dddb54e086b9475339"
		"f030549161f8279f5aa823a3bf9e2016a6d113b22b90bdef849b319a594c6a"
		"20db1c");
}

static void an_outcome_is_five_words(void **state)
{
	const struct chain_outcome_data o = {.proposal = 42,
					     .id = hash_of(0x88),
					     .state = 9,
					     .reason = 3,
					     .ended_ms = 1800000000123};
	uint8_t payload[OUTCOME_PAYLOAD_BYTES];

	(void)state;
	chain_outcome_payload(payload, &o);
	assert_hex(
		payload, sizeof(payload),
		"000000000000000000000000000000000000000000000000000000000000"
		"002a88888888888888888888888888888888888888888888888888888888"
		"888888880000000000000000000000000000000000000000000000000000"
		"000000000009000000000000000000000000000000000000000000000000"
		"000000000000000300000000000000000000000000000000000000000000"
		"0000000001a3185c507b");
}

/* ---- RLP ---- */

static void rlp_has_one_form_a_string(void **state)
{
	static const struct {
		size_t size;
		uint8_t fill;
		const char *head;
	} ROWS[] = {
		{0, 0, "80"},	       {1, 0x00, "00"},
		{1, 0x7f, "7f"},       {1, 0x80, "8180"},
		{2, 0, "820000"},      {55, 'a', "b76161"},
		{56, 'a', "b8386161"}, {256, 'a', "b901006161"},
	};
	uint8_t data[256], out[300];

	(void)state;
	for (size_t i = 0; i < sizeof(ROWS) / sizeof(ROWS[0]); i++) {
		struct writer w;

		memset(data, ROWS[i].fill, sizeof(data));
		writer_init(&w, out, sizeof(out));
		rlp_write_bytes(&w, data, ROWS[i].size);
		assert_hex(out, strlen(ROWS[i].head) / 2, ROWS[i].head);
	}
}

static void rlp_numbers_have_no_zeros_in_front(void **state)
{
	static const uint8_t NUMBER[4] = {0, 0, 4, 0};
	uint8_t out[32];
	struct writer w;

	(void)state;
	writer_init(&w, out, sizeof(out));
	rlp_write_u64(&w, 0);
	rlp_write_u64(&w, 127);
	rlp_write_u64(&w, 128);
	rlp_write_number(&w, NUMBER, sizeof(NUMBER));
	rlp_write_number(&w, NUMBER, 2);
	assert_hex(out, w.size, "807f818082040080");
}

/* The set-theoretical three of the specification, and a long one. */
static void rlp_lists_hold_lists(void **state)
{
	uint8_t out[80];
	size_t outer, inner, innermost;
	struct writer w;

	(void)state;
	writer_init(&w, out, sizeof(out));
	outer = rlp_list_begin(&w);
	rlp_list_end(&w, rlp_list_begin(&w));
	inner = rlp_list_begin(&w);
	rlp_list_end(&w, rlp_list_begin(&w));
	rlp_list_end(&w, inner);
	inner = rlp_list_begin(&w);
	rlp_list_end(&w, rlp_list_begin(&w));
	innermost = rlp_list_begin(&w);
	rlp_list_end(&w, rlp_list_begin(&w));
	rlp_list_end(&w, innermost);
	rlp_list_end(&w, inner);
	rlp_list_end(&w, outer);
	assert_hex(out, w.size, "c7c0c1c0c3c0c1c0");
	writer_init(&w, out, sizeof(out));
	outer = rlp_list_begin(&w);
	for (uint64_t i = 0; i < 56; i++)
		rlp_write_u64(&w, 1);
	rlp_list_end(&w, outer);
	assert_int_equal(w.size, 58);
	assert_hex(out, 4, "f8380101");
	rlp_write_bytes(&w, out, 30);
	assert_true(w.bad);
}

/* ---- Transactions ---- */

static void assert_tx(const struct evm_tx *tx, const char *expected)
{
	uint8_t out[EVM_TX_OVERHEAD + 64];
	struct evm_key *key = signer_key();
	struct hash hash, again;
	struct writer w;

	writer_init(&w, out, sizeof(out));
	write_u8(&w, 0xff); /* It appends. */
	evm_tx_sign(&w, &hash, tx, key);
	assert_false(w.bad);
	assert_hex(out + 1, w.size - 1, expected);
	keccak256(&again, out + 1, w.size - 1);
	assert_true(hash_equal(&hash, &again));
	/* With a byte less there is no room. */
	writer_init(&w, out, w.size - 2);
	evm_tx_sign(&w, &hash, tx, key);
	assert_true(w.bad);
	assert_true(hash_is_zero(&hash));
	evm_key_free(&key);
}

static void a_transaction_has_the_bytes_a_wallet_makes(void **state)
{
	const struct evm_address to = address_of(0x22);
	uint8_t data[60];
	struct evm_tx pays = {.chain = 31337,
			      .fee_cap_wei = 2000000000,
			      .gas = 21000,
			      .to = &to};
	const struct evm_tx calls = {.chain = 1,
				     .nonce = 300,
				     .tip_wei = 1000000000,
				     .fee_cap_wei = 30000000000,
				     .gas = 100000,
				     .to = &to,
				     .data = {data, sizeof(data)}};

	(void)state;
	memset(data, 0xab, sizeof(data));
	assert_true(u256_parse_amount(&pays.value, "1000000000000000000"));
	assert_tx(&pays,
		  "02f870827a698080847735940082520894222222222222222222222222"
		  "2222222222222222880de0b6b3a764000080c080a0c4150e9b8c70ad8c"
		  "2b285b117bed133849e082b09eddaaa25c22dce85bbf331da03812e935"
		  "f06b81d04dc8fd39b4488355295e1431588b96e1bddd5f06f55c6e95");
	assert_tx(&calls,
		  "02f8ab0182012c843b9aca008506fc23ac00830186a094222222222222"
		  "222222222222222222222222222280b83cabababababababababababab"
		  "ababababababababababababababababababababababababababababab"
		  "abababababababababababababababababababc080a094ae6f5f1fc4bc"
		  "882243377731ef8538ac859cdd5991f6d16ac3b7d3c3da1dbda03d5396"
		  "2cf89bdbf9785bc5ce47fa8fec7f07efb3a1476695d24650e9f6c164f8");
}

static void a_transaction_to_nobody_creates_a_contract(void **state)
{
	static const uint8_t CODE[] = {0x60, 0x01, 0x60, 0x01, 0x55};
	const struct evm_tx creates = {.chain = 1,
				       .nonce = 128,
				       .tip_wei = 1000000000,
				       .fee_cap_wei = 30000000000,
				       .gas = 3000000,
				       .data = {CODE, sizeof(CODE)}};

	(void)state;
	assert_tx(&creates,
		  "02f85e018180843b9aca008506fc23ac00832dc6c08080856001600155"
		  "c001a02cb8f3541d473218570796b9d38cce04d4df3f3c0abd45c48462"
		  "5bf78185d2e5a036167c2f50b338043ffdc275b4f1df3dd1df5c9bd733"
		  "7ade73de75d182bb24d3");
}

static void a_created_contract_stands_where_the_chain_puts_it(void **state)
{
	static const struct {
		uint64_t nonce;
		const char *address;
	} ROWS[] = {
		{0, "0x8bFc6fD9437CF1879fB84aADe867b6E81EfB5631"},
		{127, "0xe9AC3842E2c62c5B802b9fcfD9D6D9F6A286a069"},
		{128, "0xB8619dc69c4c06EeFb05feAe5d77B9a8C7c5a62a"},
		{UINT64_MAX - 1, "0x600A286004cA1f27e2d1b5d7B6DEf7779e65Dff3"},
	};
	struct evm_address creator, created;

	(void)state;
	assert_true(evm_address_parse(&creator, SIGNER));
	for (size_t i = 0; i < sizeof(ROWS) / sizeof(ROWS[0]); i++) {
		evm_created_address(&created, &creator, ROWS[i].nonce);
		assert_address(&created, ROWS[i].address);
	}
}

static int start(void **state)
{
	(void)state;
	return crypto_init() == ERR_OK ? 0 : -1;
}

TEST_SUITE(test_chain_codec)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_wallet_signs_the_same_digest_of_a_batch),
		cmocka_unit_test(
			a_wallet_signs_the_same_digest_of_a_cancellation),
		cmocka_unit_test(a_wallet_signs_the_same_digest_of_an_anchor),
		cmocka_unit_test(an_outcome_is_five_words),
		cmocka_unit_test(rlp_has_one_form_a_string),
		cmocka_unit_test(rlp_numbers_have_no_zeros_in_front),
		cmocka_unit_test(rlp_lists_hold_lists),
		cmocka_unit_test(a_transaction_has_the_bytes_a_wallet_makes),
		cmocka_unit_test(a_transaction_to_nobody_creates_a_contract),
		cmocka_unit_test(
			a_created_contract_stands_where_the_chain_puts_it),
	};

	return cmocka_run_group_tests(tests, start, NULL);
}
