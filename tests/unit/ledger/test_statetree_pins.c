/* Tests of pinned versions of the state tree, and of undo lists. */
#include "crypto/sign.h"
#include "ledger/statetree_undo.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define GROUPS	6u
#define MEMBERS 50u
#define PINS	4u

/* A key consists of a group and a member. Its record has the given number of
 * zero bytes; 0 means no record. */
struct model {
	uint8_t size[GROUPS][MEMBERS];
};

struct version {
	struct model model;
	struct hash root;
	uint32_t number;
};

static const uint8_t ZEROS[UINT8_MAX];

static uint8_t below(unsigned int bound)
{
	return (uint8_t)((unsigned int)rand() % bound);
}

static struct bytes record_of(const struct model *m, const uint8_t *key)
{
	const uint8_t size = m->size[key[0]][key[1]];

	return (struct bytes){size ? ZEROS : NULL, size};
}

static void change(struct statetree *t, struct model *m)
{
	const uint8_t key[] = {below(GROUPS), below(MEMBERS)},
		      dice = below(200);
	uint32_t budget = UINT32_MAX;
	struct hash root;

	m->size[key[0]][key[1]] = dice < 30 ? 0 : (uint8_t)(1 + below(60));
	if (dice == 0)
		memset(m->size[key[0]], 0, MEMBERS);
	if (dice >= 30)
		assert_int_equal(statetree_put(t, (struct bytes){key, 2},
					       record_of(m, key)),
				 ERR_OK);
	else if (statetree_cut(t, (struct bytes){key, dice ? 2 : 1}))
		assert_true(statetree_drop_some(t, &root, &budget));
	if (dice % 16 == 0)
		statetree_hash_some(t, dice);
}

static void expect_version(const struct statetree *t, const struct version *v)
{
	struct arena arena;

	arena_init(&arena, 1u << 20);
	for (unsigned int i = 0; i < GROUPS * MEMBERS; i++) {
		const uint8_t raw[] = {(uint8_t)(i / MEMBERS),
				       (uint8_t)(i % MEMBERS)};
		const struct bytes key = {raw, 2},
				   record = record_of(&v->model, raw);
		struct statetree_value found, wanted;
		struct statetree_proof proof;

		assert_int_equal(statetree_prove_pinned(t, &proof, &arena,
							v->number, key),
				 ERR_OK);
		assert_int_equal(
			statetree_verify(&proof, &v->root, key, &found),
			record.data ? STATETREE_PRESENT : STATETREE_ABSENT);
		statetree_value_of(&wanted, record);
		assert_true(!record.data ||
			    statetree_value_equal(&found, &wanted));
	}
	arena_fini(&arena);
}

static void pin(struct statetree *t, struct version *v, const struct model *m)
{
	v->model = *m;
	v->number = statetree_pin(t, &v->root);
}

static void versions_prove_their_records_in_any_release_order(void **state)
{
	struct statetree *t = statetree_new();
	struct version versions[PINS];
	struct model m = {0};

	(void)state;
	for (unsigned int i = 0; i < PINS; i++)
		pin(t, &versions[i], &m);
	for (int round = 0; round < 150; round++) {
		struct version *v = &versions[below(PINS)];

		expect_version(t, v);
		statetree_unpin(t, v->number);
		for (int i = below(60); i > 0; i--) {
			change(t, &m);
			statetree_sweep_some(t, below(4));
		}
		pin(t, v, &m);
	}
	statetree_unpin(t, versions[0].number);
	statetree_free(&t);
}

static void put_number(struct statetree *t, uint32_t key, uint32_t value)
{
	assert_int_equal(statetree_put(t, (struct bytes){(uint8_t *)&key, 4},
				       (struct bytes){(uint8_t *)&value, 4}),
			 ERR_OK);
}

/* This happens on a node whose checkpoints are not certified while its root is
 * read. */
static void an_old_version_costs_memory_once_per_changed_key(void **state)
{
	struct statetree *t = statetree_new();
	struct hash root;
	size_t before;

	(void)state;
	for (uint32_t i = 0; i < 20000; i++)
		put_number(t, i, 0);
	before = statetree_memory(t);
	statetree_pin(t, &root);
	for (uint32_t i = 0; i < 500; i++) {
		uint32_t passing = statetree_pin(t, &root);

		put_number(t, 7, i);
		statetree_root(t, &root);
		put_number(t, 7, i + 1);
		statetree_unpin(t, passing);
		assert_true(statetree_sweep_some(t, 100));
	}
	assert_in_range(statetree_memory(t) - before, 1, 2048);
	statetree_free(&t);
}

struct undoing {
	const struct model *old;
	struct model left; /* not undone yet */
	struct writer w;
};

static bool add_undo(void *context, struct bytes key,
		     const struct statetree_value *before)
{
	struct undoing *u = context;
	const struct bytes record = record_of(u->old, key.data);

	assert_int_equal(before != NULL, record.data != NULL);
	assert_int_not_equal(record_of(&u->left, key.data).size, record.size);
	u->left.size[key.data[0]][key.data[1]] = (uint8_t)record.size;
	assert_null(undo_find((struct bytes){u->w.data, u->w.size}, key).data);
	undo_write(&u->w, key, record);
	assert_int_equal(
		undo_find((struct bytes){u->w.data, u->w.size}, key).size,
		record.size);
	return true;
}

static void an_undo_list_gives_the_old_state_and_keeps_the_tree(void **state)
{
	struct statetree *t = statetree_new();
	uint8_t list[GROUPS * MEMBERS * 70];
	struct model m = {0};

	(void)state;
	for (int round = 0; round < 20; round++) {
		struct version old;
		struct undoing u = {.old = &old.model};
		struct hash live, root;

		pin(t, &old, &m);
		for (int i = 0; i < 100; i++)
			change(t, &m);
		u.left = m;
		writer_init(&u.w, list, sizeof(list));
		assert_true(statetree_each_change(t, add_undo, &u));
		statetree_unpin(t, old.number);
		statetree_root(t, &live);
		assert_false(undo_pin(t, &old.number, &root,
				      (struct bytes){list, u.w.size - 1}));
		assert_true(undo_pin(t, &old.number, &root,
				     (struct bytes){list, u.w.size}));
		assert_true(statetree_sweep_some(t, UINT32_MAX));
		expect_version(t, &old);
		undo_write(&u.w, (struct bytes){ZEROS, 0},
			   (struct bytes){ZEROS, 1});
		assert_false(undo_pin(t, &old.number, &root,
				      (struct bytes){list, u.w.size}));
		statetree_root(t, &root);
		assert_memory_equal(&root, &live, sizeof(root));
	}
	statetree_free(&t);
}

static bool append_record(void *writer, struct bytes key, struct bytes record)
{
	undo_write(writer, key, record);
	return true;
}

/* Each of four keys is absent or has one of two records, before and after. */
static void a_merged_undo_list_gives_the_earlier_records(void **state)
{
	static const uint8_t TEXT[] = "abc";
	const struct bytes keys[] = {
		{TEXT, 1}, {TEXT, 2}, {TEXT + 1, 2}, {TEXT + 2, 1}};
	const struct bytes records[] = {{NULL, 0}, {TEXT, 0}, {TEXT, 3}};

	(void)state;
	for (unsigned pair = 0; pair < 81 * 81; pair++) {
		struct writer list, expected, found;
		struct undo_merge m = {.visit = append_record,
				       .context = &found};
		unsigned before[4], after[4];
		uint8_t raw[3][64];

		writer_init(&list, raw[0], sizeof(raw[0]));
		writer_init(&expected, raw[1], sizeof(raw[1]));
		writer_init(&found, raw[2], sizeof(raw[2]));
		for (unsigned i = 4, rest = pair; i-- > 0; rest /= 9) {
			before[i] = rest % 3;
			after[i] = rest / 3 % 3;
			if (before[i] != after[i])
				undo_write(&list, keys[i], records[before[i]]);
		}
		undo_merge_begin(&m, (struct bytes){list.data, list.size});
		for (unsigned i = 0; i < 4; i++) {
			if (before[i])
				undo_write(&expected, keys[i],
					   records[before[i]]);
			if (after[i])
				assert_true(undo_merge_add(&m, keys[i],
							   records[after[i]]));
		}
		undo_merge_end(&m);
		assert_int_equal(found.size, expected.size);
		assert_memory_equal(found.data, expected.data, found.size);
	}
}

TEST_SUITE(test_statetree_pins)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_merged_undo_list_gives_the_earlier_records),
		cmocka_unit_test(
			versions_prove_their_records_in_any_release_order),
		cmocka_unit_test(
			an_old_version_costs_memory_once_per_changed_key),
		cmocka_unit_test(
			an_undo_list_gives_the_old_state_and_keeps_the_tree),
	};
	const char *seed = getenv("BCAI_SEED");

	srand(seed ? (unsigned int)atoi(seed) : 1);
	if (crypto_init())
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
