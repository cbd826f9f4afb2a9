/* Tests of vouches: which signers are sufficient, which validators are assigned
 * to a batch, and what proves a vouch false. */
#include "tests/unit/support/vouch_fixture.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

static const struct hash GENESIS = {{4, 2}};

static struct secret_key *key, *other_key;

static void a_vouch_is_bound_to_its_key_epoch_and_batch(void **state)
{
	struct vouch v = {.epoch = 0x01020304, .digest = {{9}}}, read;
	uint8_t raw[VOUCH_BYTES];
	struct writer w;
	struct reader r;

	(void)state;
	vouch_sign(&v, key);
	assert_false(vouch_verify(&v, secret_key_public(other_key)));
	writer_init(&w, raw, sizeof(raw));
	vouch_write(&w, &v);
	assert_true(!w.bad && w.size == VOUCH_BYTES);
	assert_memory_equal(raw, "\1\2\3\4\11", 5);
	/* The last round changes nothing. */
	for (size_t i = 0; i <= VOUCH_BYTES; i++) {
		raw[i % VOUCH_BYTES] ^= i < VOUCH_BYTES;
		reader_init(&r, raw, sizeof(raw));
		vouch_read(&r, &read);
		assert_true(reader_done(&r));
		assert_int_equal(vouch_verify(&read, secret_key_public(key)),
				 i == VOUCH_BYTES);
		raw[i % VOUCH_BYTES] ^= i < VOUCH_BYTES;
	}
	for (size_t size = 0; size < VOUCH_BYTES; size++) {
		reader_init(&r, raw, size);
		vouch_read(&r, &read);
		assert_true(r.bad);
	}
}

/* --- Every validator set of up to five with weights 0 to 3 --- */

#define VOTERS	5u
#define WEIGHTS 4u

static struct voter_set set_of(uint32_t bits)
{
	return (struct voter_set){{(uint8_t)bits}};
}

static uint64_t weight_of(const struct electorate *e, uint32_t bits)
{
	const struct voter_set set = set_of(bits);

	return electorate_weight(e, &set);
}

static bool are_enough(const struct electorate *e, uint32_t bits)
{
	const struct voter_set set = set_of(bits);

	return vouch_is_enough(e, &set);
}

static void for_each_electorate(void (*check)(const struct electorate *e))
{
	static struct electorate e;
	struct voter voters[VOTERS];
	uint32_t cases = 1;

	for (uint32_t count = 1; count <= VOTERS; count++) {
		cases *= WEIGHTS;
		for (uint32_t number = 1; number < cases; number++) {
			for (uint32_t i = 0, n = number; i < count;
			     i++, n /= WEIGHTS)
				voters[i] = (struct voter){{{(uint8_t)i}},
							   n % WEIGHTS};
			assert_int_equal(electorate_init(&e, 0, voters, count),
					 ERR_OK);
			check(&e);
		}
	}
}

static void check_enough(const struct electorate *e)
{
	for (uint32_t who = 0; who < 1u << e->count; who++) {
		uint64_t weight = weight_of(e, who);

		if (weight <= electorate_faulty(e) || 3 * weight == e->total)
			assert_false(are_enough(e, who));
		else
			assert_true(are_enough(e, who));
	}
}

static void the_tolerated_faulty_weight_is_never_enough(void **state)
{
	(void)state;
	for_each_electorate(check_enough);
}

/* Returns the assigned validators. The origin has vouched, whether or not it is
 * online. */
static uint32_t check_batch(const struct electorate *e, uint32_t up,
			    uint32_t origin, uint64_t sequence)
{
	const struct voter_set set = set_of(up);
	uint32_t all = up | (origin < e->count ? 1u << origin : 0);
	uint32_t share = 0, later = 0;
	bool is_least = false;

	for (uint32_t i = 0; i < e->count; i++) {
		uint32_t turn;

		if (!(all >> i & 1))
			continue;
		turn = vouch_turn(e, &set, origin, sequence, i);
		share |= (uint32_t)(turn == 0) << i;
		/* No two fallbacks have the same rank. */
		assert_false(turn > 0 && later >> (turn - 1) & 1);
		later |= turn > 0 ? 1u << (turn - 1) : 0;
	}
	/* The fallback ranks have no gaps. */
	assert_int_equal(later & (later + 1), 0);
	assert_int_equal(are_enough(e, share), are_enough(e, all));
	if (!are_enough(e, all))
		assert_int_equal(share, all);
	/* The assignment stops as soon as it has enough weight. */
	for (uint32_t i = 0; i < e->count; i++)
		is_least |= share >> i & 1 && !are_enough(e, share ^ 1u << i);
	assert_true(is_least || share == 0);
	return share;
}

static void check_turns(const struct electorate *e)
{
	for (uint32_t up = 0; up < 1u << e->count; up++) {
		for (uint32_t origin = 0; origin <= e->count; origin++) {
			uint32_t had_one = 0;

			for (uint64_t i = 0; i < e->count; i++)
				had_one |= check_batch(e, up, origin, i);
			if (origin == e->count || !are_enough(e, 1u << origin))
				assert_int_equal(had_one & up, up);
		}
	}
}

static void the_assigned_suffice_whenever_the_online_ones_do(void **state)
{
	(void)state;
	for_each_electorate(check_turns);
}

static void equal_validators_share_the_work_equally(void **state)
{
	static struct voter voters[VOTERS_MAX];
	static struct electorate e;
	const struct voter_set nobody = {0};
	struct voter_set up = {0};

	(void)state;
	for (uint32_t i = 0; i < VOTERS_MAX; i++) {
		voters[i] =
			(struct voter){{{(uint8_t)i}}, LIMIT_VALIDATOR_WEIGHT};
		voter_set_add(&up, i);
	}
	assert_int_equal(electorate_init(&e, 0, voters, VOTERS_MAX), ERR_OK);
	for (uint32_t me = 1; me < VOTERS_MAX; me++) {
		uint32_t shares = 0;

		for (uint64_t i = 0; i < VOTERS_MAX - 1; i++)
			shares +=
				vouch_turn(&e, &up, 0, UINT64_MAX - i, me) == 0;
		assert_int_equal(shares, VOTERS_MAX / 3);
		/* A validator without connections relies on no other
		 * validator. */
		assert_int_equal(vouch_turn(&e, &nobody, 0, 5, me), 0);
	}
}

/* --- Evidence --- */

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
	assert_true(vouch_covers(tx.raw));
	assert_false(vouch_is_refuted_by(tx.raw, &GENESIS));
	raw[2] ^= 1;
	assert_true(vouch_is_refuted_by(tx.raw, &GENESIS));
	/* Without an envelope it has no Merkle leaf, so it cannot be in a
	 * batch. */
	raw[0] ^= 1;
	assert_false(vouch_is_refuted_by(tx.raw, &GENESIS));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_vouch_is_bound_to_its_key_epoch_and_batch),
		cmocka_unit_test(the_tolerated_faulty_weight_is_never_enough),
		cmocka_unit_test(
			the_assigned_suffice_whenever_the_online_ones_do),
		cmocka_unit_test(equal_validators_share_the_work_equally),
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
