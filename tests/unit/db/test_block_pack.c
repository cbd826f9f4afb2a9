/* Tests of block packs: the codec, the packing step and pruning. */
#include "db/pack_step.h"
#include "db/prune.h"
#include "node/archive/records.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define PACK   ((uint64_t)BLOCK_PACK_HEIGHTS)
#define BLOCKS (3 * PACK + 1)
/* The offset of the second entry in a pack. */
#define SECOND (HASH_BYTES + 65)

static const struct hash GENESIS = {{7}};

static void apply(struct store *s, struct store_batch *changes)
{
	const struct store_batch *list = changes;

	assert_int_equal(store_write(s, &list, 1, false, NULL), ERR_OK);
	store_batch_fini(changes);
}

static void mark(struct store_batch *to, struct store_key key)
{
	blockstore_put(to, &key, "x", 1);
}

static bool has(struct store *s, struct store_key key)
{
	return blockstore_has(s, &key);
}

/* True about once in `odds` calls; never if `odds` is 0. */
static bool chance(unsigned *seed, int odds)
{
	return odds > 0 && rand_r(seed) % odds == 0;
}

static void advance(struct block_header *h, unsigned *seed, int odds)
{
	block_digest(&h->parent, &GENESIS, h);
	h->height++;
	h->epoch += block_seals(h);
	h->parent_view = block_seals(h) ? 0 : h->view;
	h->view =
		h->parent_view + (chance(seed, odds) ? 253 + h->height % 4 : 1);
	h->time_ms += chance(seed, odds) ? UINT64_C(1) << 40 : 5000;
	h->proposer = (uint32_t)(h->view % 128);
	h->payload.b[0] = chance(seed, odds);
	h->evidence.b[0] = chance(seed, 8 * odds);
	h->set_change.b[0] = chance(seed, 8 * odds);
}

/* A chain in which each irregularity occurs about once in `odds` blocks. */
static struct store *chain_new(int odds)
{
	struct store *s = store_new_memory();
	struct store_batch changes = {0};
	struct ledger_result result = {0};
	struct batch_ref ref = {.sequence = 1};
	struct stored_block b = {.refs = &ref, .results = &result};
	unsigned seed = 1;

	for (uint64_t height = 1; height <= BLOCKS; height++) {
		const struct store_key key = key_block(height);
		uint8_t raw[512];
		struct writer w;

		advance(&b.header, &seed, odds);
		b.ref_count = b.result_count = b.header.payload.b[0];
		writer_init(&w, raw, sizeof(raw));
		stored_block_write(&w, &b);
		blockstore_put(&changes, &key, raw, w.size);
		if (odds == 0 || height == BLOCKS || chance(&seed, 2))
			mark(&changes, key_finalization(height));
		if (chance(&seed, odds))
			mark(&changes, key_events(height));
	}
	apply(s, &changes);
	return s;
}

/* Returns the number of deleted bytes. */
static uint64_t pack_all(struct store *s)
{
	struct pack_step step = {.store = s, .genesis = &GENESIS};
	uint64_t bytes = 0;

	for (step.end = PACK; step.end < BLOCKS; step.end += PACK) {
		assert_int_equal(pack_step_plan(&step, NULL), ERR_OK);
		apply(s, &step.changes);
		assert_int_equal(pack_step_last(s), step.end);
		bytes += step.bytes;
	}
	return bytes;
}

static uint64_t finalised_by(struct store *s, uint64_t height)
{
	struct next_record f;

	assert_int_equal(records_next(s, &f, key_finalization(height)), ERR_OK);
	free(f.data);
	return f.height;
}

static void compare_block(struct store *plain, struct store *packed,
			  uint64_t height)
{
	const uint64_t before = finalised_by(plain, height);
	const uint64_t after = finalised_by(packed, height);
	struct block_header header, last;
	struct hash a, b;
	size_t bytes = 0;

	assert_int_equal(records_witness(plain, &a, &bytes, height, 1), ERR_OK);
	assert_int_equal(records_witness(packed, &b, &bytes, height, 1),
			 ERR_OK);
	assert_memory_equal(a.b, b.b, HASH_BYTES);
	assert_int_equal(blockstore_header(plain, &header, height), ERR_OK);
	assert_int_equal(has(packed, key_block(height)),
			 block_has_content(&header));
	if (after == before)
		return;
	assert_false(block_has_content(&header));
	assert_in_range(after, height, block_pack_end(height));
	assert_int_equal(blockstore_header(plain, &last, after), ERR_OK);
	assert_int_equal(last.epoch, header.epoch);
}

static void compare_outcomes(struct store *plain, struct store *packed)
{
	const struct checkpoint c = {.previous = 7, .height = BLOCKS - 9};
	struct outcome_list a, b;

	assert_int_equal(records_outcomes(plain, &a, &c, NULL), ERR_OK);
	assert_int_equal(records_outcomes(packed, &b, &c, NULL), ERR_OK);
	assert_int_equal(a.count, b.count);
	assert_memory_equal(a.list, b.list, a.count * sizeof(*a.list));
	/* Runs of packed blocks are skipped. */
	assert_true(a.count == a.read_blocks || b.read_bytes < a.read_bytes);
	free(a.list);
	free(b.list);
}

static void packing_preserves_blocks_and_their_proofs(void **state)
{
	static const int ODDS[] = {0, 1, 3, 20, 200};

	(void)state;
	for (size_t i = 0; i < sizeof(ODDS) / sizeof(ODDS[0]); i++) {
		struct store *plain = chain_new(ODDS[i]);
		struct store *packed = chain_new(ODDS[i]);

		pack_all(packed);
		assert_int_equal(pack_all(packed), 0);
		for (uint64_t height = 1; height < BLOCKS; height++)
			compare_block(plain, packed, height);
		compare_outcomes(plain, packed);
		store_close(&plain);
		store_close(&packed);
	}
}

static void an_idle_block_takes_under_five_bytes(void **state)
{
	struct store *s = chain_new(0);
	struct store_stats stats;

	(void)state;
	pack_all(s);
	assert_int_equal(store_check(s, &stats, NULL), ERR_OK);
	assert_true(stats.key_bytes + stats.value_bytes < 5 * BLOCKS);
	assert_int_equal(finalised_by(s, PACK + 1), 2 * PACK);
	store_close(&s);
}

static void a_missing_block_fails_the_step(void **state)
{
	struct pack_step step = {
		.store = chain_new(0), .genesis = &GENESIS, .end = 4 * PACK};
	struct err_text text;

	(void)state;
	assert_int_equal(pack_step_plan(&step, &text), ERR_DATA_DAMAGED);
	assert_string_equal(text.text, "block 770 cannot be read");
	store_batch_fini(&step.changes);
	store_close(&step.store);
}

static enum err find(const uint8_t *raw, size_t size, uint64_t height)
{
	struct block_header h;

	return block_pack_find(&h, (struct bytes){raw, size}, height);
}

static void malformed_packs_are_refused(void **state)
{
	static const size_t VIEW_AND_TIME[] = {HASH_BYTES + 5, SECOND - 12};
	const size_t size = SECOND + 3 + PACK - 2;
	const uint8_t orphan[HASH_BYTES + 2 + PACK] = {[HASH_BYTES + 1] = 1};
	uint8_t raw[512] = {[HASH_BYTES] = 255, [SECOND] = 1, 1};

	(void)state;
	for (size_t cut = 0; cut < sizeof(raw); cut++)
		assert_int_equal(find(raw, cut, 2),
				 cut == size ? ERR_OK : ERR_DATA_DAMAGED);
	assert_int_equal(find(raw, size, 3), ERR_NOT_FOUND);
	assert_int_equal(find(raw, size, PACK + 2), ERR_OK);
	assert_int_equal(find(raw, size, 0), ERR_NOT_FOUND);
	assert_int_equal(find(raw, size, UINT64_MAX), ERR_NOT_FOUND);
	assert_int_equal(find(orphan, sizeof(orphan), 2), ERR_DATA_DAMAGED);
	for (size_t i = 0; i < 2; i++) {
		assert_int_equal(find(raw, size, 2), ERR_OK);
		memset(raw + VIEW_AND_TIME[i], 0xff, 8);
		assert_int_equal(find(raw, size, 2), ERR_DATA_DAMAGED);
		memset(raw + VIEW_AND_TIME[i], 0, 8);
	}
}

/* Packing runs before pruning step number `packs_at` is written. */
static void prune_packed(unsigned packs_at)
{
	const uint64_t base = PACK + 20;
	struct prune_step s = {.store = chain_new(20),
			       .genesis = &GENESIS,
			       .tip = BLOCKS,
			       .allowed = BLOCKS,
			       .until_ms = UINT64_MAX};
	struct block_header header;

	mark(&s.changes, key_checkpoint(base));
	apply(s.store, &s.changes);
	for (unsigned step = 0; step == 0 || s.more; step++) {
		assert_int_equal(prune_step_plan(&s, NULL), ERR_OK);
		if (step == packs_at)
			pack_all(s.store);
		apply(s.store, &s.changes);
	}
	assert_false(has(s.store, key_block_pack(1)));
	assert_true(has(s.store, key_block_pack(base)));
	assert_true(finalised_by(s.store, 1) > base);
	for (uint64_t h = 1; h <= base; h++)
		assert_false(has(s.store, key_block(h)) ||
			     has(s.store, key_events(h)));
	for (uint64_t h = base; h <= BLOCKS; h++)
		assert_int_equal(blockstore_header(s.store, &header, h),
				 ERR_OK);
	store_close(&s.store);
	prune_step_fini(&s);
}

static void a_pack_is_pruned_with_its_last_height(void **state)
{
	(void)state;
	prune_packed(0);
	prune_packed(1);
}

TEST_SUITE(test_block_pack)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(packing_preserves_blocks_and_their_proofs),
		cmocka_unit_test(an_idle_block_takes_under_five_bytes),
		cmocka_unit_test(a_missing_block_fails_the_step),
		cmocka_unit_test(malformed_packs_are_refused),
		cmocka_unit_test(a_pack_is_pruned_with_its_last_height),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
