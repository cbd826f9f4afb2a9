/* Tests of the threads that verify the transactions of stored blocks. */
#include "db/verify_pool.h"

#include "base/protocol.h"
#include "proto/codec_tx.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

static const struct hash GENESIS = {{7}};

struct signed_tx {
	uint8_t data[256];
	struct bytes raw;
	struct hash id;
};

/* A transaction that needs PROTOCOL_VALIDATOR_CHANGES. */
static void sign(struct signed_tx *out, uint64_t nonce)
{
	const uint8_t seed[SEED_BYTES] = {1};
	struct secret_key *key = secret_key_from_seed(seed);
	const struct payload leave = {.kind = PAYLOAD_LEAVE};
	const struct codec_tx_request request = {key, &GENESIS, &leave, nonce,
						 1000};
	struct arena arena;
	struct bytes raw;

	arena_init(&arena, CODEC_TX_ARENA_BYTES);
	assert_int_equal(codec_tx_sign(&raw, &out->id, &arena, &request, NULL),
			 ERR_OK);
	assert_true(raw.size <= sizeof(out->data));
	memcpy(out->data, raw.data, raw.size);
	out->raw = (struct bytes){out->data, raw.size};
	arena_fini(&arena);
	secret_key_free(&key);
}

static void the_first_invalid_transaction_of_the_ledger_is_named(void **state)
{
	struct verify_pool *pool = verify_pool_new(&GENESIS);
	struct signed_tx good, forged[2];
	struct verify_summary sum;

	(void)state;
	sign(&good, 0);
	for (size_t i = 0; i < 2; i++) {
		sign(&forged[i], 1 + i);
		forged[i].data[forged[i].raw.size - 1] ^= 1;
	}
	/* Downwards, as the blocks before a snapshot are read. */
	for (uint64_t height = 4; height > 0; height--) {
		if (height > 1)
			verify_pool_add(pool, forged[height != 2].raw, height,
					PROTOCOL_VERSION);
		for (unsigned i = 0; i < 400; i++)
			verify_pool_add(pool, good.raw, height,
					PROTOCOL_VERSION);
		if (height > 1)
			verify_pool_add(pool, forged[1].raw, height,
					PROTOCOL_VERSION);
	}
	verify_pool_finish(&pool, &sum);
	assert_int_equal(sum.valid, 1600);
	assert_int_equal(sum.invalid, 6);
	assert_int_equal(sum.first_height, 2);
	assert_true(hash_equal(&sum.first.id, &forged[0].id));
}

static void expect_invalid(struct bytes raw, unsigned copies, uint32_t protocol,
			   const char *words)
{
	struct verify_pool *pool = verify_pool_new(&GENESIS);
	struct verify_summary sum;
	struct err_text text;

	for (unsigned i = 0; i < copies; i++)
		verify_pool_add(pool, raw, 9, protocol);
	verify_pool_finish(&pool, &sum);
	assert_int_equal(sum.invalid, copies);
	tx_verdict_describe(&sum.first, sum.first_height, &text);
	assert_non_null(strstr(text.text, words));
}

static void a_transaction_of_a_later_version_is_invalid(void **state)
{
	struct signed_tx tx;

	(void)state;
	sign(&tx, 0);
	expect_invalid(tx.raw, 1, PROTOCOL_VALIDATOR_CHANGES - 1,
		       "is not allowed in the block's protocol version");
}

static void the_largest_malformed_transactions_are_counted(void **state)
{
	static const uint8_t ZEROS[LIMIT_TX_BYTES];

	(void)state;
	expect_invalid((struct bytes){ZEROS, sizeof(ZEROS)}, 20,
		       PROTOCOL_VERSION,
		       "block 9: transaction without an id (signer unknown) "
		       "cannot be decoded");
}

TEST_SUITE(test_verify_pool)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			the_first_invalid_transaction_of_the_ledger_is_named),
		cmocka_unit_test(a_transaction_of_a_later_version_is_invalid),
		cmocka_unit_test(
			the_largest_malformed_transactions_are_counted),
	};

	if (crypto_init())
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
