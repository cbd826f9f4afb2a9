/* Tests of receipts from a node whose validator set has changed. They are
 * verified with only the genesis. */
#include "governance/internal.h"
#include "ledger/receipt.h"
#include "node/api/backend.h"
#include "tests/unit/support/node_fixture.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define EPOCHS 3u

static const uint64_t ALONE[] = {1};

static struct hash make_one_final(struct scene *s)
{
	struct hash id;
	struct bytes raw = scene_tx(s, &id);

	txpool_submit(s->node->txpool, raw, false, 0, NULL);
	scene_wait(s, scene_tx_is_final, &id);
	return id;
}

static bool has_begun(struct scene *s, void *context)
{
	return s->node->voters.epoch == *(uint32_t *)context;
}

/* An epoch begins before the end of the last one is on disk. */
static bool is_proven(struct scene *s, void *context)
{
	struct admin_bytes raw = {NULL, 0};
	enum err e =
		NODE_BACKEND.epoch_proof(s->node, *(uint32_t *)context, &raw);

	free(raw.data);
	return e == ERR_OK;
}

/* Delete the finalizations up to that height from the store, so that only the
 * seal of their epoch proves those blocks. */
static void forget_finalizations(struct scene *s, uint64_t last)
{
	const struct store_batch *one;
	struct store_batch batch;

	store_batch_init(&batch);
	for (uint64_t h = 1; h <= last; h++) {
		struct store_key key = key_finalization(h);

		store_batch_delete(&batch, key.data, key.size);
	}
	one = &batch;
	assert_int_equal(store_write(s->node->store, &one, 1, false, NULL),
			 ERR_OK);
	store_batch_fini(&batch);
}

static enum err verify(struct scene *s, const struct hash *tx,
		       const struct epoch_proofs *proofs,
		       struct receipt_facts *facts)
{
	struct receipt *r = mem_alloc(sizeof(*r));
	struct err_text text = {""};
	struct admin_bytes raw = {NULL, 0};
	struct arena arena;
	enum err e = NODE_BACKEND.receipt(s->node, tx, &raw);

	if (e == ERR_OK) {
		arena_init(&arena, 1 << 20);
		assert_int_equal(
			receipt_read(r, &arena,
				     (struct bytes){raw.data, raw.size}, NULL),
			ERR_OK);
		e = receipt_verify(facts, r, proofs, &s->genesis, &text);
		if (e)
			print_message("%s\n", text.text);
		arena_fini(&arena);
		free(raw.data);
	}
	free(r);
	return e;
}

static void check_all(struct scene *s, const struct hash *txs,
		      const struct epoch_proofs *proofs)
{
	struct receipt_facts facts = {0};

	for (uint32_t epoch = 0; epoch < EPOCHS; epoch++) {
		assert_int_equal(verify(s, &txs[epoch], proofs, &facts),
				 ERR_OK);
		assert_int_equal(facts.epoch, epoch);
		assert_int_equal(facts.weight, epoch ? 10 * epoch : 1);
	}
}

static void each_epoch_can_be_proven(void **state)
{
	struct scene *s = scene_new(ALONE, 1, 0);
	struct admin_bytes raw[EPOCHS] = {{NULL, 0}};
	struct bytes list[EPOCHS];
	const struct epoch_proofs proofs = {list, EPOCHS};
	struct hash txs[EPOCHS] = {{{0}}};

	(void)state;
	for (uint32_t epoch = 1; epoch <= EPOCHS; epoch++) {
		scene_set_weight(s, 10 * epoch);
		txs[epoch - 1] = make_one_final(s);
		scene_wait(s, has_begun, &epoch);
		scene_wait(s, is_proven, &epoch);
	}
	assert_int_equal(NODE_BACKEND.epoch_proof(s->node, 0, &raw[0]),
			 ERR_NOT_FOUND);
	assert_int_equal(NODE_BACKEND.epoch_proof(s->node, EPOCHS + 1, &raw[0]),
			 ERR_NOT_FOUND);
	for (uint32_t i = 0; i < EPOCHS; i++) {
		assert_int_equal(
			NODE_BACKEND.epoch_proof(s->node, i + 1, &raw[i]),
			ERR_OK);
		list[i] = (struct bytes){raw[i].data, raw[i].size};
	}
	check_all(s, txs, &proofs);
	/* The next finalization belongs to a later epoch; afterwards there is
	 * none at all. */
	forget_finalizations(s, s->node->commit.durable_height - 1);
	check_all(s, txs, &proofs);
	forget_finalizations(s, s->node->commit.durable_height);
	check_all(s, txs, &proofs);
	for (uint32_t i = 0; i < EPOCHS; i++)
		free(raw[i].data);
	scene_free(s);
}

TEST_SUITE(test_epoch_receipts)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_epoch_can_be_proven),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
