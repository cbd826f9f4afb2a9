/* Anchors and the tree of outcomes: SPEC main-chain 6. */
#include "tests/unit/support/mainchain_fixture.h"

#include "crypto/evm_word.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

/* ---- Anchors ---- */

static void checkpoint(struct test_chain *c)
{
	struct hash digest, root;

	memset(&digest, (int)c->n.height, sizeof(digest));
	memset(&root, 0x31, sizeof(root));
	governance_note_checkpoint(c->n.g, c->n.height, &digest, &root);
	gov_sleep(&c->n, 1000);
}

static void early_checkpoints(struct test_chain *c, int count)
{
	const struct hash digest = {{1}};

	for (int i = 0; i < count; i++) {
		governance_note_early_checkpoint(c->n.g, c->n.height, &digest,
						 &digest);
		gov_sleep(&c->n, 250);
	}
}

static void early_checkpoints_count_as_one_towards_an_anchor(void **state)
{
	struct governance_params params;
	struct test_chain c;

	(void)state;
	gov_params(&params);
	params.value[PARAM_ANCHOR_CHECKPOINTS] = 8;
	chain_init(&c, &params, 4, (const uint64_t[]){1, 1, 1, 1});
	chain_link_all(&c);
	chain_open_now(&c, CHAIN_MAIN);
	for (int i = 0; i < 7; i++) {
		early_checkpoints(&c, 7);
		chain_restart(&c);
		assert_int_equal(governance_anchor_count(c.n.g), 0);
		checkpoint(&c);
	}
	assert_int_equal(governance_anchor_count(c.n.g), 1);
	chain_fini(&c);
}

static void some_checkpoints_are_anchored_and_the_last_is_signed(void **state)
{
	const struct chain_anchor *a, *b;
	struct governance_params params;
	struct test_chain c;
	struct payload p;
	uint64_t height;

	(void)state;
	gov_params(&params);
	params.value[PARAM_ANCHOR_CHECKPOINTS] = 8;
	chain_init(&c, &params, 4, (const uint64_t[]){1, 1, 1, 1});
	for (int i = 0; i < 9; i++)
		checkpoint(&c);
	assert_int_equal(governance_anchor_count(c.n.g), 0);
	chain_link_all(&c);
	chain_open_now(&c, CHAIN_MAIN);
	for (int i = 0; i < 7; i++)
		checkpoint(&c);
	assert_int_equal(governance_anchor_count(c.n.g), 0);
	chain_restart(&c);
	height = c.n.height;
	checkpoint(&c);
	assert_int_equal(governance_anchor_count(c.n.g), 1);
	a = governance_anchor_at(c.n.g, 0);
	assert_int_equal(a->data.height, height);
	assert_int_equal(a->made_height, height + 1);
	assert_int_equal(a->data.checkpoint.b[5], (uint8_t)height);
	assert_int_equal(a->data.state_root.b[5], 0x31);
	assert_ptr_equal(governance_anchor(c.n.g, height), a);
	assert_null(governance_anchor(c.n.g, height + 1));
	assert_int_equal(governance_anchor_leaves(c.n.g, height), 0);
	for (uint32_t i = 0; i < 3; i++)
		assert_int_equal(
			chain_sign(&c, i, CHAIN_MAIN, CHAIN_ANCHOR, height),
			ERR_OK);
	assert_true(a->certified);
	assert_int_equal(chain_sign_as(&c, 3, CHAIN_OTHER, CHAIN_ANCHOR, height,
				       &a->signatures.digest),
			 ERR_UNKNOWN_BATCH);
	for (int i = 0; i < 8; i++)
		checkpoint(&c);
	b = governance_anchor_at(c.n.g, 1);
	assert_non_null(b);
	assert_int_equal(a->settled.outcome, CHAIN_SKIPPED);
	assert_false(chain_has_signed(&a->signatures, 0));
	assert_int_equal(chain_sign(&c, 3, CHAIN_MAIN, CHAIN_ANCHOR, height),
			 ERR_CHAIN_SETTLED);
	chain_restart(&c);
	/* It got there all the same. */
	p = chain_seen(CHAIN_MAIN, SEEN_ANCHOR, height);
	for (uint32_t i = 0; i < 3; i++) {
		assert_int_equal(chain_report(&c, i, &p), ERR_OK);
		chain_restart(&c);
	}
	assert_int_equal(governance_anchor(c.n.g, height)->settled.outcome,
			 CHAIN_EXECUTED);
	assert_int_equal(chain_report(&c, 3, &p), ERR_CHAIN_SETTLED);
	p.chain_report.chain = CHAIN_OTHER;
	assert_int_equal(chain_report(&c, 3, &p), ERR_UNKNOWN_BATCH);
	chain_restart(&c);
	assert_int_equal(governance_anchor_count(c.n.g), 2);
	chain_fini(&c);
}

/* Something ends. */
static void end_one(struct test_chain *c)
{
	uint32_t number = gov_submit(&c->n, ALICE, TYPE_STANDARD, true, NULL);

	assert_int_equal(gov_cancel(&c->n, ALICE, number, ""), ERR_OK);
}

static void sleep_with_restart(struct test_chain *c, uint64_t ms)
{
	gov_sleep(&c->n, ms);
	chain_restart(c);
}

/* No new checkpoint is there when the time has come. */
static void what_ended_is_anchored_when_time_has_passed(void **state)
{
	enum { WAIT = 60 * MS_SECOND };
	struct governance_params params;
	const struct chain_anchor *a;
	struct hash before;
	struct test_chain c;
	uint64_t height;

	(void)state;
	gov_params(&params);
	params.value[PARAM_ANCHOR_MS] = WAIT;
	chain_init_open(&c, &params);
	end_one(&c);
	sleep_with_restart(&c, 2 * WAIT);
	assert_int_equal(governance_anchor_count(c.n.g), 0);
	checkpoint(&c);
	assert_int_equal(governance_anchor_count(c.n.g), 1);
	end_one(&c);
	governance_outcome_root(c.n.g, &before);
	height = c.n.height;
	checkpoint(&c);
	end_one(&c);
	sleep_with_restart(&c, WAIT - 1001);
	assert_int_equal(governance_anchor_count(c.n.g), 1);
	sleep_with_restart(&c, 1);
	a = governance_anchor_at(c.n.g, 1);
	assert_non_null(a);
	assert_int_equal(a->data.height, height);
	assert_int_equal(a->made_height, c.n.height);
	assert_int_equal(governance_anchor_leaves(c.n.g, height), 2);
	assert_memory_equal(&a->data.outcome_root, &before, sizeof(before));
	sleep_with_restart(&c, 2 * WAIT);
	assert_int_equal(governance_anchor_count(c.n.g), 2);
	checkpoint(&c);
	assert_int_equal(governance_anchor_count(c.n.g), 3);
	/* Its own signatures and reports make checkpoints, too. */
	for (int i = 0; i < 7; i++) {
		checkpoint(&c);
		sleep_with_restart(&c, 2 * WAIT);
	}
	assert_int_equal(governance_anchor_count(c.n.g), 3);
	chain_fini(&c);
}

/* ---- Outcomes ---- */

/* As the specification says it, from the leaves alone. */
static struct hash naive_root(const struct hash *leaves, uint32_t count)
{
	struct hash left, right, out = {{0}};
	uint32_t half = 1;

	if (count == 0)
		return out;
	if (count == 1)
		return leaves[0];
	while (half * 2 < count)
		half *= 2;
	left = naive_root(leaves, half);
	right = naive_root(leaves + half, count - half);
	if (memcmp(&left, &right, sizeof(left)) < 0)
		keccak256_pair(&out, &left, &right);
	else
		keccak256_pair(&out, &right, &left);
	return out;
}

static struct hash leaf_of(const uint8_t payload[OUTCOME_PAYLOAD_BYTES])
{
	struct hash h;

	keccak256(&h, payload, OUTCOME_PAYLOAD_BYTES);
	keccak256(&h, h.b, HASH_BYTES);
	return h;
}

/* As the contract does it. */
static struct hash climb(struct hash h, const struct hash *proof,
			 uint32_t count)
{
	for (uint32_t i = 0; i < count; i++) {
		if (memcmp(&h, &proof[i], sizeof(h)) < 0)
			keccak256_pair(&h, &h, &proof[i]);
		else
			keccak256_pair(&h, &proof[i], &h);
	}
	return h;
}

static void every_outcome_is_proven_in_every_tree(void **state)
{
	enum { MANY = 70 };
	uint8_t payload[OUTCOME_PAYLOAD_BYTES_MAX];
	struct hash leaves[MANY + 1], proof[OUTCOME_PROOF_MAX], root;
	struct governance_params params;
	struct test_chain c;
	uint32_t size;

	(void)state;
	gov_params(&params);
	params.value[PARAM_PROPOSAL_MAX_PER_EPOCH] = 10000;
	chain_init(&c, &params, 1, (const uint64_t[]){1});
	governance_outcome_root(c.n.g, &root);
	for (size_t i = 0; i < HASH_BYTES; i++)
		assert_int_equal(root.b[i], 0);
	for (uint32_t i = 0; i < MANY; i++) {
		uint32_t number =
			gov_submit(&c.n, ALICE, TYPE_STANDARD, true, NULL);
		struct hash want;

		assert_false(governance_outcome_prove(c.n.g, number, 0, payload,
						      proof, &size));
		assert_int_equal(gov_cancel(&c.n, ALICE, number, ""), ERR_OK);
		assert_true(governance_outcome_prove(c.n.g, number, 0, payload,
						     proof, &size));
		leaves[i] = leaf_of(payload);
		want = naive_root(leaves, i + 1);
		governance_outcome_root(c.n.g, &root);
		assert_memory_equal(&root, &want, sizeof(root));
	}
	chain_restart(&c);
	for (uint32_t count = 1; count <= MANY; count++) {
		root = naive_root(leaves, count);
		for (uint32_t i = 0; i < MANY; i++) {
			struct hash got;
			bool there = governance_outcome_prove(
				c.n.g, i + 1, count, payload, proof, &size);

			assert_int_equal(there, i < count);
			if (!there)
				continue;
			got = climb(leaf_of(payload), proof, size);
			assert_memory_equal(&got, &root, sizeof(root));
		}
	}
	assert_false(governance_outcome_prove(c.n.g, MANY + 1, 0, payload,
					      proof, &size));
	chain_fini(&c);
}

static void a_payload_says_how_it_ended(void **state)
{
	uint8_t payload[OUTCOME_PAYLOAD_BYTES_MAX];
	struct hash proof[OUTCOME_PROOF_MAX], id;
	struct test_chain c;
	struct reader r;
	uint32_t size, number;

	(void)state;
	chain_init_open(&c, NULL);
	number = gov_submit(&c.n, ALICE, TYPE_STANDARD, false, NULL);
	gov_finish(&c.n, number);
	gov_finish(&c.n, number);
	assert_int_equal(gov_see(&c.n, number)->state, STATE_REJECTED);
	assert_true(governance_outcome_prove(c.n.g, number, 0, payload, proof,
					     &size));
	reader_init(&r, payload, OUTCOME_PAYLOAD_BYTES);
	assert_int_equal(word_read_u64(&r), number);
	read_copy(&r, id.b, HASH_BYTES);
	assert_memory_equal(&id, &gov_see(&c.n, number)->id, HASH_BYTES);
	assert_int_equal(word_read_u64(&r), STATE_REJECTED);
	assert_int_equal(word_read_u64(&r), REASON_BELOW_QUORUM);
	assert_int_equal(word_read_u64(&r), c.n.time_ms);
	assert_true(reader_done(&r));
	chain_fini(&c);
}

TEST_SUITE(test_mainchain_anchors)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			some_checkpoints_are_anchored_and_the_last_is_signed),
		cmocka_unit_test(
			early_checkpoints_count_as_one_towards_an_anchor),
		cmocka_unit_test(what_ended_is_anchored_when_time_has_passed),
		cmocka_unit_test(every_outcome_is_proven_in_every_tree),
		cmocka_unit_test(a_payload_says_how_it_ended),
	};

	if (crypto_init())
		return 1;
	return cmocka_run_group_tests_name("anchors", tests, NULL, NULL);
}
