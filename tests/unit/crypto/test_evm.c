/* Keccak, signatures and addresses of EVM chains against published answers:
 * EIP-55, EIP-2098, project Wycheproof, and Foundry's cast 1.7.1. */
#include "base/arena.h"
#include "base/hex.h"
#include "crypto/evm.h"
#include "crypto/sign.h"
#include "tests/unit/support/vectors.h"

#include <secp256k1.h>
#include <setjmp.h>
#include <sodium.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

/* ---- Keccak ---- */

/* Around the 136 bytes that the sponge takes at a time. */
static void hashes_are_those_of_an_independent_keccak(void **state)
{
	static const struct {
		size_t size;
		const char *expected;
	} ROWS[] = {
		{0, "c5d2460186f7233c927e7db2dcc703c0"
		    "e500b653ca82273b7bfad8045d85a470"},
		{135, "34367dc248bbd832f4e3e69dfaac2f92"
		      "638bd0bbd18f2912ba4ef454919cf446"},
		{136, "a6c4d403279fe3e0af03729caada8374"
		      "b5ca54d8065329a3ebcaeb4b60aa386e"},
		{137, "d869f639c7046b4929fc92a4d988a8b2"
		      "2c55fbadb802c0c66ebcd484f1915f39"},
		{300, "5b7e0e47a96f32a88b4f14ca17798279"
		      "0807c40e1a105742ba0fc1babe1ef826"},
	};
	char letters[300], hex[HASH_HEX_BYTES];
	struct hash h, pair[2], both;

	(void)state;
	memset(letters, 'a', sizeof(letters));
	for (size_t i = 0; i < sizeof(ROWS) / sizeof(ROWS[0]); i++) {
		keccak256(&h, letters, ROWS[i].size);
		hash_hex(hex, &h);
		assert_string_equal(hex, ROWS[i].expected);
	}
	memset(pair, 7, sizeof(pair));
	pair[1].b[0] = 8;
	keccak256(&h, pair, sizeof(pair));
	keccak256_pair(&both, &pair[0], &pair[1]);
	assert_true(hash_equal(&h, &both));
}

/* ---- Addresses ---- */

static void assert_address(const struct evm_address *a, const char *expected)
{
	char text[EVM_ADDRESS_TEXT_BYTES];

	evm_address_format(text, a);
	assert_string_equal(text, expected);
}

static void addresses_are_written_as_eip_55_says(void **state)
{
	static const char *const PUBLISHED[] = {
		"0x52908400098527886E0F7030069857D2E4169EE7",
		"0x8617E340B3D01FA5F11F306F4090FD50E238070D",
		"0xde709f2102306220921060314715629080e2fb77",
		"0x27b1fdb04752bbc536007a920d24acb045561c26",
		"0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed",
		"0xfB6916095ca1df60bB79Ce92cE3Ea74c37c5d359",
		"0xdbF03B407c01E7cD3CBea99509d93f8DDDC8C6FB",
		"0xD1220A0cf47c7B9Be7A2E6BA89F429762e7b9aDb",
	};

	(void)state;
	for (size_t i = 0; i < sizeof(PUBLISHED) / sizeof(PUBLISHED[0]); i++) {
		struct evm_address a;

		assert_true(evm_address_parse(&a, PUBLISHED[i]));
		assert_address(&a, PUBLISHED[i]);
	}
}

static void an_address_with_a_slip_is_refused(void **state)
{
	static const struct {
		const char *text;
		bool valid;
	} ROWS[] = {
		{"0x5aaeb6053f3e94c9b9a09f33669435e7ef1beaed", true},
		{"0x5AAEB6053F3E94C9B9A09F33669435E7EF1BEAED", true},
		{"0x5aAeb6053F3E94C9b9A09f33669435E7Ef1Beaed", false},
		{"0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAee", false},
		{"5aaeb6053f3e94c9b9a09f33669435e7ef1beaed", false},
		{"0x5aaeb6053f3e94c9b9a09f33669435e7ef1beae", false},
		{"0x5aaeb6053f3e94c9b9a09f33669435e7ef1beaed0", false},
		{"0x5aaeb6053f3e94c9b9a09f33669435e7ef1beaeg", false},
		{"0X5aaeb6053f3e94c9b9a09f33669435e7ef1beaed", false},
		{"", false},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(ROWS) / sizeof(ROWS[0]); i++) {
		struct evm_address a;

		if (evm_address_parse(&a, ROWS[i].text) != ROWS[i].valid)
			fail_msg("\"%s\"", ROWS[i].text);
	}
}

static void addresses_differ_in_any_byte(void **state)
{
	struct evm_address a = {{0}};
	const struct evm_address zero = a;

	(void)state;
	assert_true(evm_address_is_zero(&zero));
	for (size_t i = 0; i < sizeof(a.b); i++) {
		a.b[i] = 0x80;
		assert_false(evm_address_is_zero(&a));
		assert_false(evm_address_equal(&a, &zero));
		assert_true(evm_address_compare(&a, &zero) > 0);
		assert_true(evm_address_compare(&zero, &a) < 0);
		a.b[i] = 0;
	}
	assert_true(evm_address_equal(&a, &zero));
}

/* ---- Keys ---- */

static struct evm_key *key_of(const char *hex)
{
	uint8_t secret[EVM_SECRET_BYTES];

	assert_true(hex_decode(secret, sizeof(secret), hex, strlen(hex)));
	return evm_key_from_secret(secret);
}

static void a_secret_has_its_address_or_is_none(void **state)
{
	static const struct {
		const char *secret, *address;
	} ROWS[] = {
		{"0000000000000000000000000000000000000000000000000000000000"
		 "000000",
		 NULL},
		{"0000000000000000000000000000000000000000000000000000000000"
		 "000001",
		 "0x7E5F4552091A69125d5DfCb7b8C2659029395Bdf"},
		{"0000000000000000000000000000000000000000000000000000000000"
		 "000002",
		 "0x2B5AD5c4795c026514f8317c7a215E218DcCD6cF"},
		/* The order of the group, less one, and itself. */
		{"fffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0"
		 "364140",
		 "0x80C0dbf239224071c59dD8970ab9d542E3414aB2"},
		{"fffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0"
		 "364141",
		 NULL},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(ROWS) / sizeof(ROWS[0]); i++) {
		struct evm_key *key = key_of(ROWS[i].secret);

		assert_true((key != NULL) == (ROWS[i].address != NULL));
		if (key)
			assert_address(evm_key_address(key), ROWS[i].address);
		evm_key_free(&key);
		assert_null(key);
	}
}

/* ---- Signatures ---- */

static void texts_are_signed_as_eip_2098_has_it(void **state)
{
	static const struct {
		const char *text, *signature;
	} ROWS[] = {
		{"Hello World",
		 "68a020a209d3d56c46f38cc50a33f704f4a9a10a59377f8dd762ac66910e"
		 "9b907e865ad05c4035ab5792787d4a0297a43617ae897930a6fe4d822b8f"
		 "aea52064"},
		{"It's a small(er) world",
		 "9328da16089fcba9bececa81663203989f2df5fe1faa6291a45381c81bd1"
		 "7f76939c6d6b623b42da56557e5e734a43dc83345ddfadec52cbe24d0cc6"
		 "4f550793"},
	};
	struct evm_key *key = key_of("1234567890123456789012345678901234567890"
				     "123456789012345678901234");

	(void)state;
	assert_non_null(key);
	for (size_t i = 0; i < sizeof(ROWS) / sizeof(ROWS[0]); i++) {
		char hex[2 * EVM_SIGNATURE_BYTES + 1];
		struct evm_signature s;
		struct evm_address who;
		struct hash digest;

		evm_personal_digest(&digest, ROWS[i].text,
				    strlen(ROWS[i].text));
		evm_sign(&s, key, &digest);
		hex_encode(hex, s.b, sizeof(s.b));
		assert_string_equal(hex, ROWS[i].signature);
		assert_true(evm_recover(&who, &digest, &s));
		assert_true(evm_address_equal(&who, evm_key_address(key)));
		digest.b[0] ^= 1;
		assert_true(!evm_recover(&who, &digest, &s) ||
			    !evm_address_equal(&who, evm_key_address(key)));
	}
	evm_key_free(&key);
}

/* The second s of a signature, and what cannot be one. */
static void what_nobody_can_have_signed_has_no_signer(void **state)
{
	static const char *const ROWS[] = {
		/* r = 0; s = 0; r the order; s just above half the order */
		"00000000000000000000000000000000000000000000000000000000000000"
		"00"
		"7e865ad05c4035ab5792787d4a0297a43617ae897930a6fe4d822b8faea520"
		"64",
		"68a020a209d3d56c46f38cc50a33f704f4a9a10a59377f8dd762ac66910e9b"
		"90"
		"00000000000000000000000000000000000000000000000000000000000000"
		"00",
		"fffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd03641"
		"41"
		"7e865ad05c4035ab5792787d4a0297a43617ae897930a6fe4d822b8faea520"
		"64",
		"68a020a209d3d56c46f38cc50a33f704f4a9a10a59377f8dd762ac66910e9b"
		"90"
		"7fffffffffffffffffffffffffffffff5d576e7357a4501ddfe92f46681b20"
		"a1",
	};
	struct evm_signature s;
	struct evm_address who;
	struct hash digest;

	(void)state;
	evm_personal_digest(&digest, "Hello World", 11);
	for (size_t i = 0; i < sizeof(ROWS) / sizeof(ROWS[0]); i++) {
		assert_true(hex_decode(s.b, sizeof(s.b), ROWS[i], 128));
		if (evm_recover(&who, &digest, &s))
			fail_msg("row %zu", i);
	}
	/* Half the order itself is a good s. */
	s.b[63] = 0xa0;
	assert_true(evm_recover(&who, &digest, &s));
}

/* ---- Wycheproof ---- */

/* A DER integer of at most 32 bytes without its sign; NULL when it is none, or
 * is negative, longer, or not in its shortest form. */
static const uint8_t *take_integer(uint8_t out[32], const uint8_t *at,
				   const uint8_t *end)
{
	size_t size;

	if (end - at < 3 || at[0] != 2 || at[1] == 0 || at[1] > 33 ||
	    end - at - 2 < at[1] || at[2] >= 0x80)
		return NULL;
	size = at[1];
	at += 2;
	if (at[0] == 0 && size > 1) {
		if (at[1] < 0x80)
			return NULL;
		at++;
		size--;
	}
	if (size > 32)
		return NULL;
	memset(out, 0, 32);
	memcpy(out + 32 - size, at, size);
	return at + size;
}

/* What 64 bytes can say: two numbers, s below 2^255. */
static bool compact_of(struct evm_signature *out, const char *der_hex)
{
	size_t size = strlen(der_hex) / 2;
	uint8_t der[80];
	const uint8_t *at;

	if (size < 8 || size > 72 ||
	    !hex_decode(der, size, der_hex, 2 * size) || der[0] != 0x30 ||
	    der[1] != size - 2)
		return false;
	at = take_integer(out->b, der + 2, der + size);
	if (at)
		at = take_integer(out->b + 32, at, der + size);
	return at == der + size && out->b[32] < 0x80;
}

/* One of the two parities leads back to the key. */
static bool leads_to(const char *key_hex, const char *message_hex,
		     struct evm_signature *s)
{
	size_t size = strlen(message_hex) / 2;
	uint8_t *message = mem_alloc(size + 1);
	struct evm_address owner, who;
	struct hash digest, hash;
	uint8_t point[65];
	bool found = false;

	assert_true(hex_decode(point, sizeof(point), key_hex, 130));
	keccak256(&hash, point + 1, 64);
	memcpy(owner.b, hash.b + 12, sizeof(owner.b));
	assert_true(hex_decode(message, size, message_hex, 2 * size));
	crypto_hash_sha256(digest.b, message, size);
	free(message);
	for (unsigned parity = 0; parity < 2; parity++) {
		s->b[32] = (uint8_t)((s->b[32] & 0x7f) | parity << 7);
		found |= evm_recover(&who, &digest, s) &&
			 evm_address_equal(&who, &owner);
	}
	return found;
}

enum outcome { DOES_NOT_APPLY, AS_PUBLISHED, OTHERWISE, OUTCOMES };

static enum outcome try_case(const char *key, const json_t *row)
{
	bool is_valid = strcmp(vectors_text(row, "result"), "valid") == 0;
	struct evm_signature s;

	if (!compact_of(&s, vectors_text(row, "sig"))) {
		assert_false(is_valid);
		return DOES_NOT_APPLY;
	}
	if (leads_to(key, vectors_text(row, "msg"), &s) == is_valid)
		return AS_PUBLISHED;
	if (strcmp(vectors_text(row, "comment"),
		   "k*G has a large x-coordinate") != 0)
		fail_msg("wycheproof %s", vectors_text(row, "comment"));
	return OTHERWISE;
}

/* Ours recovers the signer of 64 bytes, where the publisher verifies DER with a
 * known key. Of the 463 cases those apply whose DER is strict and holds two
 * numbers that fit; the others are about encodings that we never read. One
 * valid signature is none here: its r is the x of a point less the order, which
 * two parities cannot say; nobody meets such a point by chance. */
static void signers_are_recovered_as_published(void **state)
{
	json_t *root = vectors_load("wycheproof_ecdsa_secp256k1_bitcoin.json");
	size_t seen[OUTCOMES] = {0}, i, j;
	json_t *group, *row;

	(void)state;
	if (!root)
		skip();
	json_array_foreach (json_object_get(root, "testGroups"), i, group) {
		const char *key = vectors_text(
			json_object_get(group, "publicKey"), "uncompressed");

		json_array_foreach (json_object_get(group, "tests"), j, row)
			seen[try_case(key, row)]++;
	}
	json_decref(root);
	assert_int_equal(seen[DOES_NOT_APPLY], 268);
	assert_int_equal(seen[AS_PUBLISHED], 194);
	assert_int_equal(seen[OTHERWISE], 1);
}

static void plain_signatures_get_low_s_and_their_parity(void **state)
{
	const uint8_t secret[EVM_SECRET_BYTES] = {1};
	struct evm_key *key = evm_key_from_secret(secret);
	const struct evm_address other = {{1}};
	bool seen[2] = {false, false};

	(void)state;
	for (uint8_t i = 0; i < 16; i++) {
		const struct hash digest = {{i / 2}};
		struct evm_signature wanted, plain, found;

		evm_sign(&wanted, key, &digest);
		seen[wanted.b[32] >> 7] = true;
		plain = wanted;
		plain.b[32] &= 0x7f;
		if (i % 2)
			assert_true(secp256k1_ec_seckey_negate(
				secp256k1_context_static, plain.b + 32));
		assert_true(evm_signature_from_ecdsa(&found, plain.b, &digest,
						     evm_key_address(key)));
		assert_memory_equal(&found, &wanted, sizeof(found));
		assert_false(evm_signature_from_ecdsa(&found, plain.b, &digest,
						      &other));
	}
	assert_true(seen[0] && seen[1]);
	evm_key_free(&key);
}

static int start(void **state)
{
	(void)state;
	return crypto_init() == ERR_OK ? 0 : -1;
}

TEST_SUITE(test_evm)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(hashes_are_those_of_an_independent_keccak),
		cmocka_unit_test(addresses_are_written_as_eip_55_says),
		cmocka_unit_test(an_address_with_a_slip_is_refused),
		cmocka_unit_test(addresses_differ_in_any_byte),
		cmocka_unit_test(a_secret_has_its_address_or_is_none),
		cmocka_unit_test(texts_are_signed_as_eip_2098_has_it),
		cmocka_unit_test(what_nobody_can_have_signed_has_no_signer),
		cmocka_unit_test(signers_are_recovered_as_published),
		cmocka_unit_test(plain_signatures_get_low_s_and_their_parity),
	};

	return cmocka_run_group_tests(tests, start, NULL);
}
