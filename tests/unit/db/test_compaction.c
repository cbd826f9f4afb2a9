/* Tests of compaction on a real LevelDB: its files shrink by the size of the
 * deleted data. */
#include "db/compaction.h"

#include "base/files.h"
#include "db/blockstore.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define VALUE_BYTES  UINT64_C(4096)
#define HEIGHT_BYTES (3 * VALUE_BYTES)

static void open_store(struct compaction *c, char *folder)
{
	char path[FILE_PATH_BYTES];

	c->data_dir = mkdtemp(folder);
	assert_int_equal(file_path(path, folder, "db"), ERR_OK);
	assert_int_equal(store_open(&c->store, path, NULL), ERR_OK);
}

static void remove_store(struct compaction *c)
{
	store_close(&c->store);
	assert_int_equal(file_remove_tree("", c->data_dir, NULL), ERR_OK);
}

/* A block, a batch and an id for each height. */
static void change(struct store *s, uint64_t from, uint64_t to, bool put)
{
	uint8_t value[VALUE_BYTES];
	struct store_batch b;
	const struct store_batch *list = &b;

	/* Zeros would be compressed away. */
	random_bytes(value, sizeof(value));
	store_batch_init(&b);
	for (uint64_t h = from; h <= to; h++) {
		struct batch_ref ref = {.origin = (uint32_t)(h % 3),
					.sequence = h};
		const struct hash id = {{(uint8_t)h, (uint8_t)(h >> 8)}};
		const struct store_key keys[] = {key_block(h), key_tx(&id)};

		if (put) {
			blockstore_put_batch(
				&b, &ref, (struct bytes){value, VALUE_BYTES});
			blockstore_put(&b, &keys[0], value, VALUE_BYTES);
			blockstore_put(&b, &keys[1], value, VALUE_BYTES);
		} else {
			assert_int_equal(prune_gone_put(s, &b, &ref, 1, NULL),
					 ERR_OK);
			blockstore_delete_batch(&b, &ref);
			store_batch_delete(&b, keys[0].data, keys[0].size);
			store_batch_delete(&b, keys[1].data, keys[1].size);
		}
	}
	assert_int_equal(store_write(s, &list, 1, false, NULL), ERR_OK);
	store_batch_fini(&b);
}

static void expect_heights(struct compaction *c, uint64_t count)
{
	c->cursor = 0;
	c->done_bytes = 0;
	assert_int_equal(compaction_run(c, NULL, NULL), ERR_OK);
	assert_in_range(store_size(c->store), count * HEIGHT_BYTES,
			count * HEIGHT_BYTES * 21 / 20 + 100000);
}

static void pruned_ranges_shrink_and_the_rest_is_left_alone(void **state)
{
	char folder[] = "/tmp/bcai-compaction-XXXXXX";
	struct compaction c = {.swept = 0};

	(void)state;
	open_store(&c, folder);
	change(c.store, 1, 6000, true);
	expect_heights(&c, 6000);
	c.swept = 1500;
	change(c.store, 1, c.swept, false);
	expect_heights(&c, 4500);
	assert_true(c.done_bytes < 4000 * HEIGHT_BYTES);
	remove_store(&c);
}

struct reach {
	const struct compaction *of;
	uint64_t sequence[3]; /* for each origin, where its last slice ended */
};

static void note_reach(void *context, uint64_t done_bytes)
{
	struct reach *r = context;
	const unsigned __int128 key = r->of->cursor - 1;

	(void)done_bytes;
	if (key >> 120 == 'b')
		r->sequence[(uint32_t)(key >> 88) % 3] = (uint64_t)(key >> 24);
}

/* Checks the cursor, because in such a small store other slices also compact
 * the batches. */
static void batches_are_compacted_after_any_number_of_kept_ones(void **state)
{
	char folder[] = "/tmp/bcai-compaction-XXXXXX";
	struct compaction c = {.swept = 1802, .tell = note_reach};
	struct reach reach = {.of = &c};

	(void)state;
	c.context = &reach;
	open_store(&c, folder);
	change(c.store, 1, 4000, true);
	change(c.store, 1200, c.swept, false);
	assert_int_equal(compaction_run(&c, NULL, NULL), ERR_OK);
	for (size_t origin = 0; origin < 3; origin++)
		assert_int_equal(reach.sequence[origin], 1800 + origin);
	remove_store(&c);
}

static void stop_behind_a_slice(void *stop, uint64_t done_bytes)
{
	atomic_store((atomic_bool *)stop, done_bytes > 0);
}

static void a_repeatedly_interrupted_compaction_finishes(void **state)
{
	char folder[] = "/tmp/bcai-compaction-XXXXXX";
	atomic_bool stop = false;
	struct compaction c = {
		.dead_bytes = 5, .tell = stop_behind_a_slice, .context = &stop};
	struct prune_mark mark = {.dead_bytes = 7};
	struct store_batch b = {0};
	const struct store_batch *list = &b;
	unsigned stops = 0;

	(void)state;
	open_store(&c, folder);
	change(c.store, 1, 3000, true);
	while (stops < 9 && compaction_run(&c, &stop, NULL) != ERR_OK) {
		stops++;
		c.cursor = c.dead_bytes = 0;
		c.done_bytes = 0;
		assert_true(compaction_resume(&c));
	}
	assert_in_range(stops, 2, 8);
	compaction_finish(&c, &mark, &b);
	assert_int_equal(store_write(c.store, &list, 1, false, NULL), ERR_OK);
	assert_int_equal(mark.dead_bytes, 2);
	assert_false(compaction_resume(&c));
	store_batch_fini(&b);
	remove_store(&c);
}

static void data_pinned_by_a_view_is_compacted_the_next_time(void **state)
{
	char folder[] = "/tmp/bcai-compaction-XXXXXX";
	struct compaction c = {.swept = 0};
	struct store *view, *later;

	(void)state;
	open_store(&c, folder);
	change(c.store, 1, 300, true);
	view = store_view(c.store);
	change(c.store, 1, 200, false);
	assert_int_equal(store_views_made(c.store), 1);
	later = store_view(c.store);
	expect_heights(&c, 300);
	assert_true(store_has_view_among(c.store, 1));
	store_close(&view);
	assert_false(store_has_view_among(c.store, 1));
	expect_heights(&c, 100);
	store_close(&later);
	remove_store(&c);
}

TEST_SUITE(test_compaction)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			pruned_ranges_shrink_and_the_rest_is_left_alone),
		cmocka_unit_test(
			batches_are_compacted_after_any_number_of_kept_ones),
		cmocka_unit_test(a_repeatedly_interrupted_compaction_finishes),
		cmocka_unit_test(
			data_pinned_by_a_view_is_compacted_the_next_time),
	};

	if (crypto_init())
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
