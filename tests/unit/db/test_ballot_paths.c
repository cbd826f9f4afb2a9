/* Tests of the Merkle paths of closed votes, against a state tree's root. */
#include "db/ballot_paths.h"
#include "db/blockstore.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define LARGE 3000U
#define FIRST 5U /* the lowest account that votes */

struct sample {
	uint32_t number, count, stride;
	struct closed_vote vote;
};

static struct store *store;
static struct ballot_paths *cache;

static int set_up(void **state)
{
	(void)state;
	store = store_new_memory();
	cache = ballot_paths_new(store);
	return 0;
}

static int tear_down(void **state)
{
	(void)state;
	ballot_paths_free(cache);
	store_close(&store);
	return 0;
}

static void put(struct store_batch *to, struct statetree *tree,
		struct vote_place place)
{
	const uint8_t value[64] = {(uint8_t)place.account};
	const struct bytes record = {value, 1 + place.account % sizeof(value)};
	struct governance_key room;
	const struct bytes key = vote_place_key(&room, &place);
	const struct store_key stored = key_state(key);

	blockstore_put(to, &stored, record.data, record.size);
	assert_int_equal(statetree_put(tree, key, record), ERR_OK);
}

static struct sample make(uint32_t number, uint32_t count, uint32_t stride)
{
	struct sample s = {.number = number, .count = count, .stride = stride};
	struct statetree *tree = statetree_new();
	struct store_batch batch;
	const struct store_batch *all = &batch;

	store_batch_init(&batch);
	for (uint32_t i = 0; i < count; i++) {
		struct vote_place place = {number, RECORD_BALLOT,
					   FIRST + i * stride};

		put(&batch, tree, place);
		place.kind = RECORD_CARRIED;
		if (i % 7 == 2)
			put(&batch, tree, place);
	}
	assert_int_equal(store_write(store, &all, 1, true, NULL), ERR_OK);
	statetree_root(tree, &s.vote.root);
	statetree_free(&tree);
	store_batch_fini(&batch);
	return s;
}

static enum err check(const struct sample *s, uint32_t account)
{
	const struct vote_place place = {s->number, RECORD_BALLOT, account};
	const uint32_t end = FIRST + s->count * s->stride;
	const bool has_voted = account >= FIRST && account < end &&
			       (account - FIRST) % s->stride == 0;
	struct governance_key key;
	struct ballot_path path;
	const enum err e =
		ballot_paths_prove(cache, &path, place, &s->vote, end);

	if (e)
		return e;
	assert_int_equal(statetree_verify(&path.proof, &s->vote.root,
					  vote_place_key(&key, &place), NULL),
			 has_voted ? STATETREE_PRESENT : STATETREE_ABSENT);
	assert_int_equal(path.size, has_voted ? 1 + account % 64 : 0);
	free(path.record);
	return ERR_OK;
}

static void a_path_proves_presence_or_absence(void **state)
{
	const struct sample samples[] = {make(1, 1, 1), make(2, 2, 40),
					 make(3, 100, 1), make(4, 60, 3),
					 make(5, 9, 1000000)};

	(void)state;
	for (size_t i = 0; i < sizeof(samples) / sizeof(*samples); i++) {
		for (uint32_t account = 0; account < 200; account++)
			assert_int_equal(check(&samples[i], account), ERR_OK);
		assert_int_equal(check(&samples[i], UINT32_MAX), ERR_OK);
	}
}

static void a_large_vote_is_built_once_until_it_is_evicted(void **state)
{
	const struct sample large = make(1, LARGE, 2);

	(void)state;
	assert_int_equal(check(&large, FIRST), ERR_NOT_READY);
	while (!ballot_paths_build_some(cache))
		continue;
	for (uint32_t i = 0; i < 2 * BALLOT_PATHS_VOTES; i++) {
		const struct sample small = make(2 + i, 1, 1);

		assert_int_equal(check(&small, FIRST), ERR_OK);
		if (i < BALLOT_PATHS_VOTES)
			assert_int_equal(check(&large, 97 * i), ERR_OK);
	}
	assert_int_equal(check(&large, FIRST), ERR_NOT_READY);
}

static void records_with_another_root_give_no_path(void **state)
{
	const struct sample before = make(1, 20, 1);

	(void)state;
	make(1, 21, 1);
	assert_int_equal(check(&before, FIRST), ERR_DATA_DAMAGED);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

TEST_SUITE(test_ballot_paths)
{
	const struct CMUnitTest tests[] = {
		TEST(a_path_proves_presence_or_absence),
		TEST(a_large_vote_is_built_once_until_it_is_evicted),
		TEST(records_with_another_root_give_no_path),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
