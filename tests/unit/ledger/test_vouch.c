/* Tests of the evidence that proves a vouch false. */
#include "tests/unit/support/vouch_fixture.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

static const struct hash GENESIS = {{4, 2}};

static struct secret_key *key, *other_key;

static struct vouched vouched_by_key(bool forged)
{
	return (struct vouched){.genesis = &GENESIS,
				.key = key,
				.signer = 2,
				.epoch = 3,
				.forged = forged};
}

static bool convicts(struct bytes raw, const struct hash *genesis,
		     const struct secret_key *of)
{
	struct evidence e;
	struct reader r;

	reader_init(&r, raw.data, raw.size);
	evidence_read(&r, &e);
	return reader_done(&r) &&
	       vouch_fault_check(&e, genesis, secret_key_public(of));
}

static bool is_false(const struct vouched *v)
{
	struct bytes raw = vouched_evidence(v);
	bool found = convicts(raw, &GENESIS, key);

	free((void *)raw.data);
	return found;
}

static void only_a_forgery_in_the_batch_refutes_a_vouch(void **state)
{
	(void)state;
	for (uint32_t count = 1; count <= 9; count++) {
		for (uint32_t index = 0; index < count; index++) {
			struct vouched v = vouched_by_key(true);

			v.count = count;
			v.index = index;
			assert_true(is_false(&v));
			v.forged = false;
			assert_false(is_false(&v));
		}
	}
}

/* The vouch is for one batch, and the forgery is in another. */
static void an_honest_vouch_is_not_refuted_by_another_batch(void **state)
{
	const struct vouched good = vouched_by_key(false),
			     bad = vouched_by_key(true);
	struct bytes raw[2] = {vouched_evidence(&good), vouched_evidence(&bad)};
	struct evidence e[2];
	struct reader r;

	(void)state;
	for (int i = 0; i < 2; i++) {
		reader_init(&r, raw[i].data, raw[i].size);
		evidence_read(&r, &e[i]);
	}
	e[0].second = e[1].second;
	assert_false(
		vouch_fault_check(&e[0], &GENESIS, secret_key_public(key)));
	e[0].first = e[1].first;
	assert_false(
		vouch_fault_check(&e[0], &GENESIS, secret_key_public(key)));
	e[0].first_signature = e[1].first_signature;
	assert_true(vouch_fault_check(&e[0], &GENESIS, secret_key_public(key)));
	e[0].first.size--;
	assert_false(
		vouch_fault_check(&e[0], &GENESIS, secret_key_public(key)));
	free((void *)raw[0].data);
	free((void *)raw[1].data);
}

/* Any change invalidates evidence of a false vouch, and no change turns an
 * honest vouch into evidence. */
static void evidence_changed_anywhere_convicts_nobody(void **state)
{
	(void)state;
	for (int forged = 0; forged <= 1; forged++) {
		struct vouched v = vouched_by_key(forged);
		struct bytes raw;

		v.count = 5;
		v.index = 3;
		raw = vouched_evidence(&v);
		for (size_t i = 0; i < raw.size; i++) {
			/* The signer's index is used only to look up the
			 * key. */
			bool is_place = i >= 13 && i < 17;

			((uint8_t *)raw.data)[i] ^= 2;
			assert_int_equal(convicts(raw, &GENESIS, key),
					 forged && is_place);
			((uint8_t *)raw.data)[i] ^= 2;
		}
		assert_false(convicts(raw, &GENESIS, other_key));
		/* In another network, every signature of this network is
		 * invalid. */
		assert_false(convicts(raw, &(struct hash){{9}}, key));
		free((void *)raw.data);
	}
}

static void evidence_for_any_covered_size_fits_a_transaction(void **state)
{
	struct vouched v = vouched_by_key(true);
	struct bytes raw;

	(void)state;
	v.count = LIMIT_BATCH_TXS;
	v.size = LIMIT_VOUCHED_TX_BYTES;
	raw = vouched_evidence(&v);
	assert_true(convicts(raw, &GENESIS, key));
	assert_in_range(raw.size, LIMIT_VOUCHED_TX_BYTES, LIMIT_EVIDENCE_BYTES);
	free((void *)raw.data);
	v.size++;
	assert_false(is_false(&v));
}

static void a_transaction_without_an_account_counts_as_forged(void **state)
{
	uint8_t raw[120];
	struct tx tx = vouched_tx(raw, sizeof(raw), &GENESIS, false);

	(void)state;
	assert_false(vouch_is_refuted_by(tx.raw, &GENESIS));
	raw[2] ^= 1;
	assert_true(vouch_is_refuted_by(tx.raw, &GENESIS));
	/* Without an envelope it has no Merkle leaf, so it cannot be in a
	 * batch. */
	raw[0] ^= 1;
	assert_false(vouch_is_refuted_by(tx.raw, &GENESIS));
}

TEST_SUITE(test_vouch)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_a_forgery_in_the_batch_refutes_a_vouch),
		cmocka_unit_test(
			an_honest_vouch_is_not_refuted_by_another_batch),
		cmocka_unit_test(evidence_changed_anywhere_convicts_nobody),
		cmocka_unit_test(
			evidence_for_any_covered_size_fits_a_transaction),
		cmocka_unit_test(
			a_transaction_without_an_account_counts_as_forged),
	};
	int failed;

	if (crypto_init() != ERR_OK)
		return 1;
	key = secret_key_new();
	other_key = secret_key_new();
	failed = cmocka_run_group_tests(tests, NULL, NULL);
	secret_key_free(&key);
	secret_key_free(&other_key);
	return failed;
}
