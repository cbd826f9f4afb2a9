/* Tests of epoch proofs: validator sets proven from the genesis through three
 * epochs, and invalid proofs. */
#include "tests/unit/support/epochs_fixture.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define VOTERS 4u
#define KEYS   7u
#define EPOCHS 3u

static const struct hash GENESIS = {{7, 7}};

/* In epoch e, the validators are the keys from index e on. */
struct made {
	struct arena arena;
	struct secret_key *keys[KEYS];
	struct validator_set sets[EPOCHS + 1];
	struct electorate founders;
	struct bytes proofs[EPOCHS];
};

static struct made *made_new(void)
{
	struct made *m = mem_alloc(sizeof(*m));

	assert_int_equal(crypto_init(), ERR_OK);
	arena_init(&m->arena, 1 << 20);
	for (uint32_t i = 0; i < KEYS; i++) {
		const uint8_t seed[SEED_BYTES] = {(uint8_t)(i + 1)};

		m->keys[i] = secret_key_from_seed(seed);
	}
	for (uint32_t e = 0; e <= EPOCHS; e++) {
		struct validator_set *s = &m->sets[e];

		s->epoch = e;
		s->protocol = 3;
		for (; s->count < VOTERS; s->count++) {
			s->list[s->count].key =
				*secret_key_public(m->keys[e + s->count]);
			s->list[s->count].weight = 10 + e;
		}
	}
	assert_int_equal(epochs_electorate(&m->founders, &m->sets[0]), ERR_OK);
	for (uint32_t e = 0; e < EPOCHS; e++)
		m->proofs[e] = proof_of(&m->arena, &GENESIS, &m->sets[e + 1], e,
					&m->keys[e], VOTERS);
	return m;
}

static void made_free(struct made *m)
{
	for (uint32_t i = 0; i < KEYS; i++)
		secret_key_free(&m->keys[i]);
	arena_fini(&m->arena);
	free(m);
}

/* Advance to `epoch` using this many proofs. */
static enum err advance(const struct made *m, struct electorate *e,
			uint32_t epoch, size_t count, struct err_text *text)
{
	const struct epoch_proofs proofs = {m->proofs, count};

	*e = m->founders;
	return epochs_advance(e, epoch, &proofs, &GENESIS, text);
}

static void each_epoch_is_proven_by_the_one_before(void **state)
{
	struct made *m = made_new();
	struct electorate e;

	(void)state;
	for (uint32_t epoch = 0; epoch <= EPOCHS; epoch++) {
		assert_int_equal(advance(m, &e, epoch, epoch, NULL), ERR_OK);
		assert_int_equal(e.epoch, epoch);
		assert_int_equal(e.count, VOTERS);
		assert_int_equal(e.total, VOTERS * (10 + epoch));
		assert_true(public_key_equal(
			&e.voters[3].key,
			secret_key_public(m->keys[epoch + 3])));
	}
	made_free(m);
}

static void refuses(const struct made *m, size_t count, const char *what)
{
	struct err_text text = {""};
	struct electorate e;

	assert_int_equal(advance(m, &e, EPOCHS, count, &text),
			 ERR_CHECK_FAILED);
	if (!strstr(text.text, what))
		fail_msg("\"%s\", not \"%s\"", text.text, what);
}

static void an_invalid_proof_is_refused_with_a_reason(void **state)
{
	struct made *m = made_new();
	struct validator_set other = m->sets[2];
	struct bytes good = m->proofs[1];

	(void)state;
	refuses(m, 2, "epoch 3: it is missing");
	m->proofs[1] = m->proofs[2];
	refuses(m, 3, "epoch 2: the previous epoch named a different");
	/* Signed by past or future validators. */
	m->proofs[1] = proof_of(&m->arena, &GENESIS, &m->sets[2], 0,
				&m->keys[0], VOTERS);
	refuses(m, 3, "epoch 2: it is not signed by a quorum");
	m->proofs[1] = proof_of(&m->arena, &GENESIS, &m->sets[2], 0,
				&m->keys[2], VOTERS);
	refuses(m, 3, "epoch 2: it is not signed by a quorum");
	m->proofs[1] =
		proof_of(&m->arena, &GENESIS, &m->sets[2], 0, &m->keys[1], 2);
	refuses(m, 3, "epoch 2: it is not signed by a quorum");
	/* A set that the end of the epoch does not name. */
	other.list[0].weight++;
	m->proofs[1] =
		proof_of(&m->arena, &GENESIS, &other, 0, &m->keys[1], VOTERS);
	memcpy((uint8_t *)(uintptr_t)m->proofs[1].data, good.data,
	       4 + 12 + 40 * VOTERS);
	refuses(m, 3, "epoch 2: the previous epoch named a different");
	made_free(m);
}

/* Proofs that are truncated, too long, or have any bit flipped. */
static void every_byte_of_a_proof_is_verified(void **state)
{
	struct made *m = made_new();
	struct bytes good = m->proofs[2];
	uint8_t *raw = mem_alloc(good.size + 1);
	struct electorate e;

	(void)state;
	memcpy(raw, good.data, good.size);
	for (size_t i = 0; i < good.size; i++) {
		m->proofs[2] = (struct bytes){raw, good.size};
		raw[i] ^= (uint8_t)(1u << i % 8);
		assert_int_equal(advance(m, &e, EPOCHS, EPOCHS, NULL),
				 ERR_CHECK_FAILED);
		raw[i] = good.data[i];
		m->proofs[2].size = i;
		assert_int_equal(advance(m, &e, EPOCHS, EPOCHS, NULL),
				 ERR_CHECK_FAILED);
	}
	m->proofs[2].size = good.size;
	assert_int_equal(advance(m, &e, EPOCHS, EPOCHS, NULL), ERR_OK);
	m->proofs[2].size++;
	assert_int_equal(advance(m, &e, EPOCHS, EPOCHS, NULL),
			 ERR_CHECK_FAILED);
	free(raw);
	made_free(m);
}

TEST_SUITE(test_epoch_proofs)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_epoch_is_proven_by_the_one_before),
		cmocka_unit_test(an_invalid_proof_is_refused_with_a_reason),
		cmocka_unit_test(every_byte_of_a_proof_is_verified),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
