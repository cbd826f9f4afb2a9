/* The files of a real LevelDB shrink by what was deleted. */
#include "node/keep/compaction.h"

#include "base/files.h"
#include "node/blockstore.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <cmocka.h>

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
static void change(struct store *s, uint64_t count, bool put)
{
	static const uint8_t VALUE[VALUE_BYTES];
	struct store_batch b;
	const struct store_batch *list = &b;

	store_batch_init(&b);
	for (uint64_t h = 1; h <= count; h++) {
		const struct batch_ref ref = {.origin = (uint32_t)(h % 3),
					      .sequence = h};
		const struct hash id = {{(uint8_t)h, (uint8_t)(h >> 8)}};
		const struct store_key keys[] = {key_block(h), key_tx(&id)};

		if (put) {
			blockstore_put_batch(
				&b, &ref, (struct bytes){VALUE, VALUE_BYTES});
			blockstore_put(&b, &keys[0], VALUE, VALUE_BYTES);
			blockstore_put(&b, &keys[1], VALUE, VALUE_BYTES);
		} else {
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
	change(c.store, 6000, true);
	expect_heights(&c, 6000);
	c.swept = 1500;
	change(c.store, c.swept, false);
	expect_heights(&c, 4500);
	assert_true(c.done_bytes < 4000 * HEIGHT_BYTES);
	remove_store(&c);
}

static void what_a_view_held_goes_the_next_time(void **state)
{
	char folder[] = "/tmp/bcai-compaction-XXXXXX";
	struct compaction c = {.swept = 0};
	struct store *view, *later;

	(void)state;
	open_store(&c, folder);
	change(c.store, 300, true);
	view = store_view(c.store);
	change(c.store, 200, false);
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

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			pruned_ranges_shrink_and_the_rest_is_left_alone),
		cmocka_unit_test(what_a_view_held_goes_the_next_time),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
