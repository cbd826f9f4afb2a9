/* Round trips of the proofs of hidden votes, and the effect of changing each of
 * their parts. */
#include "crypto/decryption.h"
#include "crypto/dkg.h"
#include "crypto/shuffle.h"
#include "crypto/sign.h"

#include <setjmp.h>
#include <sodium.h>
#include <stdarg.h>
#include <stdlib.h>

#include <cmocka.h>

#define BALLOTS 4U

static struct dkg dkg;
static struct group_scalar shares[DKG_TRUSTEES_MAX];
static struct vote_context vote;

static struct group_point order_2(void)
{
	const struct group_point order_4 = {{0}};
	bool bad = false;

	return point_add(&bad, order_4, order_4);
}

static struct group_point plus(struct group_point a, struct group_point b)
{
	bool bad = false;

	return point_add(&bad, a, b);
}

/* A model of the libsodium releases that accept a component of order 2. */
static bool library_is_lax;

/* NOLINTBEGIN: the linker prescribes these names. */
int __real_crypto_core_ed25519_is_valid_point(const uint8_t *p);
int __wrap_crypto_core_ed25519_is_valid_point(const uint8_t *p);
int __real_crypto_scalarmult_ed25519_noclamp(uint8_t *q, const uint8_t *n,
					     const uint8_t *p);
int __wrap_crypto_scalarmult_ed25519_noclamp(uint8_t *q, const uint8_t *n,
					     const uint8_t *p);

int __wrap_crypto_core_ed25519_is_valid_point(const uint8_t *p)
{
	uint8_t clean[GROUP_BYTES];

	return __real_crypto_core_ed25519_is_valid_point(p) ||
	       (library_is_lax &&
		crypto_core_ed25519_add(clean, p, order_2().b) == 0 &&
		__real_crypto_core_ed25519_is_valid_point(clean));
}

int __wrap_crypto_scalarmult_ed25519_noclamp(uint8_t *q, const uint8_t *n,
					     const uint8_t *p)
{
	uint8_t clean[GROUP_BYTES];

	if (__real_crypto_scalarmult_ed25519_noclamp(q, n, p) == 0)
		return 0;
	if (!library_is_lax || crypto_core_ed25519_add(clean, p, order_2().b) ||
	    __real_crypto_scalarmult_ed25519_noclamp(q, n, clean))
		return -1;
	return n[0] & 1 ? crypto_core_ed25519_add(q, q, order_2().b) : 0;
}
/* NOLINTEND */

static const struct group_seed *seed_of(uint32_t number)
{
	static struct group_seed seed;

	memcpy(seed.b, scalar_of(number).b, GROUP_BYTES);
	return &seed;
}

static void deal_all(uint8_t count)
{
	dkg = (struct dkg){
		.id = {{7}}, .count = count, .threshold = count / 2 + 1};
	for (uint32_t j = 1; j <= count; j++) {
		dkg.commits[j - 1] = dkg_make_commit(&dkg, j, seed_of(j));
		assert_true(dkg_commit_is_valid(&dkg.commits[j - 1]));
	}
	for (uint32_t j = 1; j <= count; j++) {
		dkg_make_deal(&dkg.deals[j - 1], &dkg, j, seed_of(j));
		assert_true(dkg_deal_is_valid(&dkg, j, &dkg.deals[j - 1]));
	}
}

static void generate_key(uint8_t count)
{
	struct dkg_complaint complaint;

	deal_all(count);
	for (uint32_t j = 1; j <= count; j++)
		assert_true(dkg_make_share(&shares[j - 1], &complaint, &dkg, j,
					   seed_of(j)));
	vote_context_init(&vote, &dkg.id, dkg_public_key(&dkg, 0));
}

static struct group_scalar secret_key(void)
{
	return dkg_secret_key((const uint8_t[]){1, 2, 3, 4}, shares,
			      dkg.threshold);
}

/* Change one 32-byte field of a message. Each letter of `kinds` names a field:
 * p for a point, s for a scalar. Returns false after the last change. */
static bool damage(void *message, const char *kinds, size_t variant)
{
	const size_t field = variant / 3;

	if (field >= strlen(kinds))
		return false;

	uint8_t *at = (uint8_t *)message + field * GROUP_BYTES;
	const struct group_scalar last = scalar_sub(scalar_of(0), scalar_of(1));
	const struct group_point shift =
		variant % 3 == 0 ? point_base(scalar_of(1)) : order_2();

	if (variant % 3 == 2) {
		memset(at, 0, GROUP_BYTES);
		at[0] = kinds[field] == 'p';
	} else if (kinds[field] == 'p') {
		assert_int_equal(crypto_core_ed25519_add(at, at, shift.b), 0);
	} else {
		/* Adding q keeps every equation true. */
		sodium_increment(at, GROUP_BYTES);
		if (variant % 3 == 1)
			sodium_add(at, last.b, GROUP_BYTES);
	}
	return true;
}

static void a_lax_library_gives_the_same_verdicts(void **state)
{
	const struct group_point base = point_base(scalar_of(1));
	const struct group_point mixed = plus(base, order_2());
	bool bad = false;

	(void)state;
	library_is_lax = true;
	assert_true(point_is_valid(mixed));
	assert_true(group_init());
	assert_false(point_is_valid(mixed));
	assert_true(point_equal(point_mul(&bad, scalar_of(5), base),
				point_base(scalar_of(5))));
	assert_false(bad);
	point_mul(&bad, scalar_of(5), mixed);
	assert_true(bad);
	library_is_lax = false;
	assert_true(group_init());
}

static void zero_and_the_identity_are_ordinary_results(void **state)
{
	const struct group_point base = point_base(scalar_of(1));
	const struct group_point off_curve = {{2}};
	bool bad = false;

	(void)state;
	assert_true(point_equal(point_base(scalar_of(0)), GROUP_IDENTITY));
	assert_true(point_equal(point_mul(&bad, scalar_of(0), base),
				GROUP_IDENTITY));
	assert_true(point_equal(
		point_mul_sum(&bad, scalar_of(3), point_sub(&bad, base, base)),
		GROUP_IDENTITY));
	assert_true(scalar_equal(scalar_invert(scalar_of(0)), scalar_of(0)));
	assert_false(bad);
	point_add(&bad, base, off_curve);
	assert_true(bad);
	bad = false;
	point_sub(&bad, base, off_curve);
	assert_true(bad);
}

static void a_plaintext_has_232_bits_for_values(void **state)
{
	static const uint32_t LIMITS[][2] = {
		{232, 1}, {58, 10}, {38, 38}, {29, 255}, {7, UINT32_MAX}};
	uint32_t values[PLAINTEXT_VALUE_BITS];
	uint32_t read[PLAINTEXT_VALUE_BITS];
	struct plaintext_layout layout;
	struct plaintext p;

	(void)state;
	for (size_t i = 0; i < sizeof(LIMITS) / sizeof(*LIMITS); i++) {
		const uint32_t options = LIMITS[i][0];

		assert_false(plaintext_layout_init(&layout, options + 1,
						   LIMITS[i][1]));
		assert_true(
			plaintext_layout_init(&layout, options, LIMITS[i][1]));
		for (uint32_t k = 0; k < options; k++)
			values[k] = LIMITS[i][1] >> k % 3;
		assert_true(plaintext_pack(&p, layout, 1, values));
		p = plaintext_extract(plaintext_embed(&p));
		assert_true(plaintext_unpack(read, layout, &p));
		assert_memory_equal(read, values, options * sizeof(*read));
	}
	p.b[PLAINTEXT_BYTES - 1] |= 1;
	assert_false(plaintext_unpack(read, layout, &p));
	assert_true(plaintext_layout_init(&layout, 2, 1));
	assert_false(plaintext_pack(&p, layout, 1, (const uint32_t[]){0, 256}));
}

static void any_threshold_of_trustees_has_the_key(void **state)
{
	(void)state;
	for (uint8_t count = 1; count <= DKG_TRUSTEES_MAX; count++) {
		generate_key(count);
		for (uint32_t set = 1; set < 1U << count; set++) {
			struct group_scalar chosen[DKG_TRUSTEES_MAX];
			uint8_t trustees[DKG_TRUSTEES_MAX];
			uint32_t size = 0;

			for (uint8_t j = 1; j <= count; j++) {
				trustees[size] = j;
				chosen[size] = shares[j - 1];
				size += set >> (j - 1) & 1;
			}
			if (size <= dkg.threshold)
				assert_int_equal(
					point_equal(point_base(dkg_secret_key(
							    trustees, chosen,
							    size)),
						    vote.key),
					size == dkg.threshold);
		}
	}
}

static void false_key_messages_are_refused(void **state)
{
	(void)state;
	generate_key(4);

	const struct schnorr_proof proof =
		dkg_make_confirmation(shares[0], seed_of(1));
	struct schnorr_proof changed = proof;
	struct dkg_commit commit = dkg.commits[0];
	struct dkg_deal deal = dkg.deals[0];
	struct group_scalar share = shares[0];

	assert_true(dkg_confirmation_is_valid(&dkg, 1, &proof));
	assert_false(dkg_confirmation_is_valid(&dkg, 2, &proof));
	for (size_t i = 0; damage(&changed, "ss", i); i++, changed = proof)
		assert_false(dkg_confirmation_is_valid(&dkg, 1, &changed));
	assert_true(dkg_share_is_valid(&dkg, 1, share));
	for (size_t i = 0; damage(&share, "s", i); i++, share = shares[0])
		assert_false(dkg_share_is_valid(&dkg, 1, share));
	damage(&commit, "p", 1);
	assert_false(dkg_commit_is_valid(&commit));
	for (size_t i = 0; damage(&deal, "ppp", i); i++, deal = dkg.deals[0])
		assert_false(dkg_deal_is_valid(&dkg, 1, &deal));
	damage(&deal.shares[3], "s", 1);
	assert_false(dkg_deal_is_valid(&dkg, 1, &deal));
	/* A commitment is bound to its trustee and its attempt. */
	dkg.commits[1] = dkg.commits[0];
	assert_false(dkg_deal_is_valid(&dkg, 2, &dkg.deals[0]));
	dkg.attempt++;
	assert_false(dkg_deal_is_valid(&dkg, 1, &dkg.deals[0]));
}

static void a_complaint_names_the_culprit(void **state)
{
	struct dkg_complaint complaint;
	struct dkg_complaint changed;
	struct group_scalar share;

	(void)state;
	deal_all(4);
	damage(&dkg.deals[2].shares[1], "s", 0);
	assert_true(dkg_make_share(&share, &complaint, &dkg, 1, seed_of(1)));
	assert_false(dkg_make_share(&share, &complaint, &dkg, 2, seed_of(2)));
	assert_int_equal(dkg_culprit(&dkg, 2, &complaint), 3);
	assert_int_equal(dkg_culprit(&dkg, 1, &complaint), 1);
	changed = complaint;
	for (size_t i = 0; damage(&changed.decryption_key, "s", i);
	     i++, changed = complaint)
		assert_int_equal(dkg_culprit(&dkg, 2, &changed), 2);
	for (changed.dealer = 0; changed.dealer <= 5; changed.dealer++)
		assert_int_equal(dkg_culprit(&dkg, 2, &changed),
				 changed.dealer == 3 ? 3 : 2);
}

static struct encrypted_ballot ballot_of(uint32_t voter)
{
	const struct plaintext plaintext = {{1, (uint8_t)voter}};
	struct encrypted_ballot ballot;

	assert_true(
		ballot_encrypt(&ballot, &vote, voter, &plaintext, seed_of(9)));
	return ballot;
}

static void a_ballot_is_bound_to_its_vote_and_its_voter(void **state)
{
	(void)state;
	generate_key(4);

	const struct encrypted_ballot ballot = ballot_of(5);
	const struct plaintext expected = {{1, 5}};
	struct encrypted_ballot changed = ballot;
	struct plaintext opened = ballot_open(&ballot.ciphertext, secret_key());
	struct vote_context other;

	assert_memory_equal(&opened, &expected, sizeof(opened));
	assert_true(ballot_verify(&ballot, &vote, 5));
	assert_false(ballot_verify(&ballot, &vote, 6));
	for (size_t i = 0; damage(&changed, "ppss", i); i++, changed = ballot)
		assert_false(ballot_verify(&changed, &vote, 5));
	vote_context_init(&other, &(struct hash){{8}}, vote.key);
	assert_false(ballot_verify(&ballot, &other, 5));
	vote_context_init(&other, &vote.id, plus(vote.key, vote.key));
	assert_false(ballot_verify(&ballot, &other, 5));

	/* A repeated seed must not show the difference of two plaintexts. */
	assert_true(ballot_encrypt(&changed, &vote, 5, &(struct plaintext){{2}},
				   seed_of(9)));
	assert_false(point_equal(changed.ciphertext.a, ballot.ciphertext.a));
	/* The identity as a key would publish the plaintext. */
	vote_context_init(&other, &vote.id, GROUP_IDENTITY);
	assert_false(
		ballot_encrypt(&changed, &other, 5, &expected, seed_of(9)));
	changed.ciphertext.a = order_2();
	opened = ballot_open(&changed.ciphertext, secret_key());
	assert_true(sodium_is_zero(opened.b, PLAINTEXT_BYTES));
}

static struct ciphertext input[BALLOTS];
static struct shuffle_head head;
static struct shuffle_row rows[BALLOTS];

static struct shuffle shuffled(uint32_t count, uint32_t seed)
{
	for (uint32_t i = 0; i < count; i++)
		input[i] = ballot_of(i).ciphertext;
	assert_true(
		shuffle_prove(&head, rows, &vote, input, count, seed_of(seed)));
	return (struct shuffle){&vote, count, input, &head, rows};
}

static void a_shuffle_reaches_every_order_and_keeps_the_ballots(void **state)
{
	uint32_t orders = 0;

	(void)state;
	generate_key(1);
	for (uint32_t seed = 0; seed < 30; seed++) {
		const struct shuffle s = shuffled(3, seed);
		uint32_t voters[3];

		assert_true(shuffle_verify(&s));
		for (size_t i = 0; i < 3; i++) {
			voters[i] =
				ballot_open(&rows[i].output, shares[0]).b[1];
			assert_in_range(voters[i], 0, 2);
			assert_false(point_equal(rows[i].output.a,
						 input[voters[i]].a));
		}
		assert_int_equal(
			1 << voters[0] | 1 << voters[1] | 1 << voters[2], 7);
		orders |= 1U << (3 * voters[0] + voters[1]);
	}
	assert_int_equal(__builtin_popcount(orders), 6);

	const struct shuffle single = shuffled(1, 0);

	assert_true(shuffle_verify(&single));
	input[0].b = order_2();
	assert_false(shuffle_prove(&head, rows, &vote, input, 1, seed_of(0)));
}

static void every_field_of_a_shuffle_is_checked(void **state)
{
	(void)state;
	generate_key(1);

	const struct shuffle s = shuffled(2, 1);
	const struct shuffle_head good = head;

	for (size_t i = 0; damage(&head, "pppppssss", i); i++, head = good)
		assert_false(shuffle_verify(&s));
	for (uint32_t k = 0; k < s.count; k++) {
		const struct shuffle_row row = rows[k];
		const struct ciphertext in = input[k];

		for (size_t i = 0; damage(&rows[k], "pppppss", i);
		     i++, rows[k] = row)
			assert_false(shuffle_verify(&s));
		for (size_t i = 0; damage(&input[k], "pp", i);
		     i++, input[k] = in)
			assert_false(shuffle_verify(&s));
	}
	assert_true(shuffle_verify(&s));
}

static void verification_resumes_from_a_stored_cursor(void **state)
{
	struct shuffle_hashing hashing = {0};
	uint8_t stored[SHUFFLE_CURSOR_BYTES];
	struct shuffle_cursor cursor;
	uint32_t steps = 1;
	struct writer w;
	struct reader r;

	(void)state;
	generate_key(1);

	const struct shuffle s = shuffled(BALLOTS, 1);

	while (!shuffle_hash_some(&hashing, &cursor, &s, 1))
		steps++;
	assert_int_equal(steps, SHUFFLE_HASH_PASSES * BALLOTS);
	for (uint32_t i = 0; i < BALLOTS; i++) {
		writer_init(&w, stored, sizeof(stored));
		shuffle_cursor_write(&w, &cursor);
		memset(&cursor, 0, sizeof(cursor));
		reader_init(&r, stored, sizeof(stored));
		shuffle_cursor_read(&r, &cursor);
		assert_true(!w.bad && reader_done(&r));
		assert_true(shuffle_verify_row(&cursor, &s));
	}
	assert_false(shuffle_verify_row(&cursor, &s));
	memset(stored, 0xff, sizeof(stored));
	reader_init(&r, stored, sizeof(stored));
	shuffle_cursor_read(&r, &cursor);
	assert_true(r.bad);
}

static void factors_combine_to_the_plaintext(void **state)
{
	static const uint8_t TRUSTEES[] = {4, 1, 3};
	struct group_scalar weights[3];
	struct group_point factors[3];
	struct decryption_row row;

	(void)state;
	generate_key(4);

	const struct ciphertext c = ballot_of(2).ciphertext;

	for (size_t k = 0; k < 3; k++) {
		const struct group_point key =
			dkg_public_key(&dkg, TRUSTEES[k]);

		assert_true(decryption_prove(&row, &vote,
					     shares[TRUSTEES[k] - 1], key, c.a,
					     seed_of(1)));
		assert_true(decryption_verify(&row, &vote, key, c.a));
		assert_false(decryption_verify(&row, &vote, key, c.b));
		assert_false(decryption_verify(&row, &vote, vote.key, c.a));
		factors[k] = row.factor;

		struct decryption_row changed = row;

		for (size_t i = 0; damage(&changed, "ppss", i);
		     i++, changed = row)
			assert_false(
				decryption_verify(&changed, &vote, key, c.a));
	}
	dkg_weights(weights, TRUSTEES, 3);
	assert_true(point_equal(decryption_message(c.b, factors, weights, 3),
				plaintext_embed(&(struct plaintext){{1, 2}})));
	assert_false(decryption_prove(&row, &vote, shares[0], vote.key,
				      GROUP_IDENTITY, seed_of(1)));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_lax_library_gives_the_same_verdicts),
		cmocka_unit_test(zero_and_the_identity_are_ordinary_results),
		cmocka_unit_test(a_plaintext_has_232_bits_for_values),
		cmocka_unit_test(any_threshold_of_trustees_has_the_key),
		cmocka_unit_test(false_key_messages_are_refused),
		cmocka_unit_test(a_complaint_names_the_culprit),
		cmocka_unit_test(a_ballot_is_bound_to_its_vote_and_its_voter),
		cmocka_unit_test(
			a_shuffle_reaches_every_order_and_keeps_the_ballots),
		cmocka_unit_test(every_field_of_a_shuffle_is_checked),
		cmocka_unit_test(verification_resumes_from_a_stored_cursor),
		cmocka_unit_test(factors_combine_to_the_plaintext),
	};

	if (crypto_init())
		return EXIT_FAILURE;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
