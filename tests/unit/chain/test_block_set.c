/* The set of blocks, compared with one flag for each block. */
#include "chain/block_set.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

/* So few blocks never need more than BLOCK_SET_RANGES ranges. */
#define BLOCKS (2 * BLOCK_SET_RANGES)

static bool contains(const struct block_set *set, uint64_t block)
{
	return block_set_overlaps(set, (struct block_range){block, block});
}

static void expect_blocks(const struct block_set *set, const bool *is_in)
{
	uint64_t size = 0;
	unsigned ranges = 0;

	for (unsigned block = BLOCKS; block-- > 0;) {
		size += is_in[block];
		ranges += is_in[block] && (block == 0 || !is_in[block - 1]);
		assert_int_equal(contains(set, block), is_in[block]);
		assert_int_equal(block_set_size(set, block), size);
	}
	assert_int_equal(set->count, ranges);
}

static void changes_are_exact(void **state)
{
	struct block_set set = {.count = 0};
	bool is_in[BLOCKS] = {false};
	uint32_t seed = 1;

	(void)state;
	for (unsigned i = 0; i < 2000; i++) {
		struct block_range blocks;

		seed = (seed * 1103515245U) + 12345U;
		blocks.from = (seed >> 16U) % BLOCKS;
		blocks.to = (blocks.from + ((seed >> 24U) % 6)) % BLOCKS;
		if (i % 2)
			block_set_add(&set, blocks);
		else
			block_set_remove(&set, blocks);
		for (uint64_t block = blocks.from; block <= blocks.to; block++)
			is_in[block] = i % 2;
		expect_blocks(&set, is_in);
	}
}

static void a_full_set_joins_its_closest_ranges(void **state)
{
	struct block_set set = {.count = 0};

	(void)state;
	for (uint64_t i = 0; i < BLOCK_SET_RANGES; i++)
		block_set_add(&set, (struct block_range){100 * i, 100 * i});
	block_set_add(&set, (struct block_range){505, 505});
	assert_int_equal(set.count, BLOCK_SET_RANGES);
	assert_int_equal(block_set_size(&set, 0), BLOCK_SET_RANGES + 5);
	assert_true(contains(&set, 505));
}

TEST_SUITE(test_block_set)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(changes_are_exact),
		cmocka_unit_test(a_full_set_joins_its_closest_ranges),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
