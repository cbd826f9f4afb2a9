/* Tests of the records of when stake matured, with a writer that lags. */
#include "db/blockstore.h"
#include "db/stake_maturity.h"

#include <setjmp.h>
#include <stdarg.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define ANN 3u
#define BEN (ANN + (1u << 20)) /* in the same bucket */

static struct store *store;
static struct store_batch unwritten;
static struct stake_maturity notes;

static int set_up(void **state)
{
	(void)state;
	store = store_new_memory();
	store_batch_init(&unwritten);
	return 0;
}

static int tear_down(void **state)
{
	(void)state;
	stake_maturity_fini(&notes);
	store_batch_fini(&unwritten);
	store_close(&store);
	return 0;
}

/* A block's time is its height. */
static void add(uint64_t height, uint32_t account, uint64_t amount)
{
	const struct matured_lot lot = {account, {height, amount}};

	stake_maturity_add(&notes, &unwritten, store, height, &lot);
}

static void write_all(void)
{
	const struct store_batch *batch = &unwritten;

	assert_int_equal(store_write(store, &batch, 1, true, NULL), ERR_OK);
	store_batch_clear(&unwritten);
}

static struct matured_lots lots_of(uint32_t account)
{
	struct matured_lots lots;

	assert_int_equal(stake_maturity_get(&notes, &lots, store, account),
			 ERR_OK);
	return lots;
}

static void the_newest_lots_survive_a_restart(void **state)
{
	struct matured_lots lots;

	(void)state;
	for (uint64_t height = 1; height <= 21; height++) {
		add(height, ANN, height);
		add(height, ANN, 100);
		if (height % 3 == 0) {
			write_all();
			stake_maturity_fini(&notes);
		}
	}
	lots = lots_of(ANN);
	assert_int_equal(lots.count, MATURED_LOTS_MAX);
	for (uint32_t i = 0; i < lots.count; i++) {
		assert_int_equal(lots.list[i].mature_ms, 21 - i);
		assert_int_equal(lots.list[i].amount, 121 - i);
	}
	assert_int_equal(lots_of(BEN).count, 0);
}

static void a_note_stays_until_its_last_change_is_written(void **state)
{
	(void)state;
	add(1, BEN, 5);
	add(1, ANN, 7);
	write_all();
	add(2, BEN, 9);
	assert_true(stake_maturity_release_one(&notes, 1));
	assert_false(stake_maturity_release_one(&notes, 1));
	assert_int_equal(lots_of(ANN).count, 1);
	assert_int_equal(lots_of(BEN).count, 2);
	write_all();
	add(3, ANN, 1);
	assert_true(stake_maturity_release_one(&notes, 2));
	assert_int_equal(lots_of(ANN).count, 2);
	assert_int_equal(lots_of(BEN).count, 2);
}

static void a_sum_does_not_wrap(void **state)
{
	(void)state;
	add(1, ANN, UINT64_MAX);
	add(1, ANN, 1);
	assert_int_equal(lots_of(ANN).count, 2);
}

static void a_record_of_the_wrong_size_gives_no_date(void **state)
{
	static const uint8_t RAW[200];
	const struct store_key key = key_matured(ANN);

	(void)state;
	for (size_t size = 0; size <= sizeof(RAW); size++) {
		blockstore_put(&unwritten, &key, RAW, size);
		write_all();
		assert_int_equal(lots_of(ANN).count,
				 size % 16 || size > 128 ? 0 : size / 16);
	}
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

TEST_SUITE(test_stake_maturity)
{
	const struct CMUnitTest tests[] = {
		TEST(the_newest_lots_survive_a_restart),
		TEST(a_note_stays_until_its_last_change_is_written),
		TEST(a_sum_does_not_wrap),
		TEST(a_record_of_the_wrong_size_gives_no_date),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
