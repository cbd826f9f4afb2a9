/* The journal of a payer: cut anywhere it holds what was whole, damaged
 * anywhere it never tells anything else. */
#include "chain/journal.h"

#include "base/files.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <signal.h>
#include <unistd.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define CHAIN 31337
#define COUNT 4u
#define BYTES (64u * 1024u)

static const struct evm_address PAYER = {{1, 2, 3}};
static char path[64];

/* What a journal told: attempts by number, less those dropped. */
struct told {
	unsigned attempts, drops;
};

static struct chain_attempt sample(unsigned number)
{
	static uint8_t data[COUNT + 1][100 * COUNT];
	struct chain_attempt a = {
		.nonce = number,
		.gas = 7,
		.fees = {11, 12},
		.data = {data[number], 100 * number},
		.raw = {data[number], 50},
	};

	memset(data[number], (int)number + 1, sizeof(data[number]));
	memset(a.goal.b, (int)number + 10, HASH_BYTES);
	memset(a.tx.b, (int)number + 20, HASH_BYTES);
	memset(a.to.b, (int)number + 30, EVM_ADDRESS_BYTES);
	memset(a.value.b, (int)number + 40, U256_BYTES);
	return a;
}

static void assert_bytes(struct bytes a, struct bytes b)
{
	assert_int_equal(a.size, b.size);
	assert_true(a.size == 0 || memcmp(a.data, b.data, a.size) == 0);
}

/* Each is the next sample, whole. */
static void on_attempt(void *context, const struct chain_attempt *a)
{
	struct told *told = context;
	struct chain_attempt wanted = sample(told->attempts++);

	assert_memory_equal(&a->goal, &wanted.goal, HASH_BYTES);
	assert_memory_equal(&a->tx, &wanted.tx, HASH_BYTES);
	assert_memory_equal(&a->to, &wanted.to, EVM_ADDRESS_BYTES);
	assert_memory_equal(&a->value, &wanted.value, U256_BYTES);
	assert_int_equal(a->nonce, wanted.nonce);
	assert_int_equal(a->gas, wanted.gas);
	assert_int_equal(a->fees.tip, wanted.fees.tip);
	assert_int_equal(a->fees.cap, wanted.fees.cap);
	assert_bytes(a->data, wanted.data);
	assert_bytes(a->raw, wanted.raw);
}

static void on_drop(void *context, const struct hash *goal)
{
	struct told *told = context;
	struct chain_attempt wanted = sample(0);

	assert_memory_equal(goal, &wanted.goal, HASH_BYTES);
	told->drops++;
}

static enum err open_it(struct journal **j, struct told *told)
{
	const struct journal_reader reader = {on_attempt, on_drop, told};

	memset(told, 0, sizeof(*told));
	return journal_open(j, path, CHAIN, &PAYER, &reader, NULL);
}

static void add(struct journal *j, unsigned number)
{
	struct chain_attempt a = sample(number);

	assert_int_equal(journal_attempt(j, &a, NULL), ERR_OK);
}

/* In memory where there is such a place: most of it waits for the disk. */
static int begin(void **state)
{
	char folder[] = "/dev/shm/bcai-journal-XXXXXX";

	(void)state;
	if (!mkdtemp(folder) &&
	    !mkdtemp(strcpy(folder, "/tmp/bcai-journal-XXXXXX")))
		return -1;
	snprintf(path, sizeof(path), "%s/journal", folder);
	return 0;
}

static int end(void **state)
{
	(void)state;
	unlink(path);
	*strrchr(path, '/') = '\0';
	return rmdir(path);
}

/* COUNT attempts and a drop; ends[i]: where the record behind i others ends. */
static size_t fill(uint8_t bytes[BYTES], size_t ends[COUNT + 1])
{
	struct hash goal = sample(0).goal;
	struct journal *j;
	struct told told;
	uint8_t *data;
	size_t size;

	assert_int_equal(open_it(&j, &told), ERR_OK);
	for (unsigned i = 0; i < COUNT; i++) {
		add(j, i);
		ends[i] = journal_size(j);
	}
	assert_int_equal(journal_drop(j, &goal, NULL), ERR_OK);
	ends[COUNT] = journal_size(j);
	journal_close(&j);
	assert_int_equal(file_read(&data, &size, path, BYTES, NULL), ERR_OK);
	assert_int_equal(size, ends[COUNT]);
	memcpy(bytes, data, size);
	free(data);
	return size;
}

static void put(const uint8_t *data, size_t size)
{
	assert_int_equal(file_replace(path, data, size, 0600, NULL), ERR_OK);
}

static void a_cut_file_holds_what_was_whole(void **state)
{
	uint8_t bytes[BYTES];
	size_t ends[COUNT + 1], size = fill(bytes, ends);
	struct journal *j;
	struct told told;

	(void)state;
	for (size_t cut = ends[0]; cut <= size; cut++) {
		unsigned whole = 0;

		while (whole <= COUNT && ends[whole] <= cut)
			whole++;
		put(bytes, cut);
		assert_int_equal(open_it(&j, &told), ERR_OK);
		assert_int_equal(told.attempts + told.drops, whole);
		/* What follows stands behind the last whole record. */
		if (told.attempts < COUNT || told.drops == 0)
			add(j, told.attempts);
		journal_close(&j);
		assert_int_equal(open_it(&j, &told), ERR_OK);
		assert_int_equal(told.attempts + told.drops,
				 whole + (whole <= COUNT));
		journal_close(&j);
	}
}

/* A short record behind half a long one. */
static void nothing_stays_of_what_was_cut_short(void **state)
{
	uint8_t bytes[BYTES];
	size_t ends[COUNT + 1];
	struct hash goal = sample(0).goal;
	struct journal *j;
	struct told told;

	(void)state;
	fill(bytes, ends);
	put(bytes, ends[COUNT - 1] - 1);
	assert_int_equal(open_it(&j, &told), ERR_OK);
	assert_int_equal(told.attempts, COUNT - 1);
	assert_int_equal(journal_drop(j, &goal, NULL), ERR_OK);
	journal_close(&j);
	assert_int_equal(open_it(&j, &told), ERR_OK);
	assert_int_equal(told.attempts, COUNT - 1);
	assert_int_equal(told.drops, 1);
	journal_close(&j);
}

static void a_tail_of_zeros_is_cut_off(void **state)
{
	uint8_t bytes[BYTES];
	size_t ends[COUNT + 1], size = fill(bytes, ends);
	struct journal *j;
	struct told told;

	(void)state;
	memset(bytes + size, 0, 500);
	put(bytes, size + 500);
	assert_int_equal(open_it(&j, &told), ERR_OK);
	assert_int_equal(told.attempts, COUNT);
	assert_int_equal(told.drops, 1);
	journal_close(&j);
}

/* on_attempt checks that nothing but what was written is told. The last record
 * may pass for one that was cut short; those before it must not be lost. */
static void damage_before_the_last_record_is_an_error(void **state)
{
	uint8_t bytes[BYTES];
	size_t ends[COUNT + 1], size = fill(bytes, ends);
	struct journal *j;
	struct told told;

	(void)state;
	for (size_t at = 0; at < size; at++) {
		enum err e;

		bytes[at] ^= (uint8_t)(1u << at % 8);
		put(bytes, size);
		e = open_it(&j, &told);
		if (at < ends[COUNT - 1])
			assert_int_equal(e, ERR_DATA_DAMAGED);
		else
			assert_true(
				e == ERR_DATA_DAMAGED ||
				(told.attempts == COUNT && told.drops == 0));
		journal_close(&j);
		bytes[at] ^= (uint8_t)(1u << at % 8);
	}
}

static void a_rewritten_journal_has_what_is_live(void **state)
{
	const struct chain_attempt zero = sample(0), one = sample(1);
	const struct chain_attempt *live[] = {&zero, &one};
	uint8_t bytes[BYTES];
	size_t ends[COUNT + 1], size = fill(bytes, ends);
	struct journal *j;
	struct told told;

	(void)state;
	assert_int_equal(open_it(&j, &told), ERR_OK);
	assert_int_equal(journal_rewrite(j, live, 2, NULL), ERR_OK);
	assert_true(journal_size(j) < size);
	add(j, 2);
	journal_close(&j);
	assert_int_equal(open_it(&j, &told), ERR_OK);
	assert_int_equal(told.attempts, 3);
	assert_int_equal(told.drops, 0);
	journal_close(&j);
}

static void what_the_disk_refuses_leaves_no_trace(void **state)
{
	const struct chain_attempt a = sample(1), *live[] = {&a, &a};
	struct hash goal = sample(0).goal;
	struct rlimit old, small;
	struct journal *j;
	struct told told;

	(void)state;
	signal(SIGXFSZ, SIG_IGN);
	assert_int_equal(open_it(&j, &told), ERR_OK);
	add(j, 0);
	assert_int_equal(getrlimit(RLIMIT_FSIZE, &old), 0);
	small = old;
	small.rlim_cur = journal_size(j) + 100;
	assert_int_equal(setrlimit(RLIMIT_FSIZE, &small), 0);
	assert_int_equal(journal_attempt(j, &a, NULL), ERR_DISK_FULL);
	assert_int_equal(journal_rewrite(j, live, 2, NULL), ERR_DISK_FULL);
	assert_int_equal(setrlimit(RLIMIT_FSIZE, &old), 0);
	/* Shorter than what was refused. */
	assert_int_equal(journal_drop(j, &goal, NULL), ERR_OK);
	journal_close(&j);
	assert_int_equal(open_it(&j, &told), ERR_OK);
	assert_int_equal(told.attempts, 1);
	assert_int_equal(told.drops, 1);
	journal_close(&j);
}

static void a_file_that_was_removed_takes_nothing_more(void **state)
{
	char moved[sizeof(path) + 8];
	struct chain_attempt a = sample(1);
	struct journal *j;
	struct told told;

	(void)state;
	assert_int_equal(open_it(&j, &told), ERR_OK);
	add(j, 0);
	snprintf(moved, sizeof(moved), "%s.moved", path);
	assert_int_equal(rename(path, moved), 0);
	assert_int_equal(journal_attempt(j, &a, NULL), ERR_IO);
	assert_int_equal(rename(moved, path), 0);
	add(j, 1);
	assert_int_equal(unlink(path), 0);
	assert_int_equal(journal_attempt(j, &a, NULL), ERR_IO);
	journal_close(&j);
}

static void others_journals_are_refused(void **state)
{
	const struct evm_address other = {{9}};
	struct told told;
	const struct journal_reader reader = {on_attempt, on_drop, &told};
	struct journal *j;

	(void)state;
	assert_int_equal(open_it(&j, &told), ERR_OK);
	journal_close(&j);
	assert_int_equal(journal_open(&j, path, CHAIN, &other, &reader, NULL),
			 ERR_DATA_OTHER_KEY);
	assert_int_equal(
		journal_open(&j, path, CHAIN + 1, &PAYER, &reader, NULL),
		ERR_DATA_OTHER_NETWORK);
	assert_null(j);
}

static void oversized_data_is_refused_and_not_written(void **state)
{
	static const uint8_t data[JOURNAL_DATA_MAX + 1];
	struct chain_attempt a = sample(0);
	struct journal *j;
	struct told told;
	size_t size;

	(void)state;
	assert_int_equal(open_it(&j, &told), ERR_OK);
	size = journal_size(j);
	a.data = a.raw = (struct bytes){data, sizeof(data)};
	assert_int_equal(journal_attempt(j, &a, NULL), ERR_TOO_LARGE);
	assert_int_equal(journal_size(j), size);
	a.data.size--;
	assert_int_equal(journal_attempt(j, &a, NULL), ERR_OK);
	journal_close(&j);
}

/* Signing such data again would give a record above the size limit. */
static void a_record_with_oversized_data_is_damage(void **state)
{
	static const uint8_t data[JOURNAL_DATA_MAX + 1];
	struct chain_attempt a = sample(0);
	const struct chain_attempt *live = &a;
	struct journal *j;
	struct told told;

	(void)state;
	assert_int_equal(open_it(&j, &told), ERR_OK);
	a.data = (struct bytes){data, sizeof(data)};
	assert_int_equal(journal_rewrite(j, &live, 1, NULL), ERR_OK);
	journal_close(&j);
	assert_int_equal(open_it(&j, &told), ERR_DATA_DAMAGED);
}

TEST_SUITE(test_journal)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, end)
	const struct CMUnitTest tests[] = {
		TEST(a_cut_file_holds_what_was_whole),
		TEST(nothing_stays_of_what_was_cut_short),
		TEST(a_tail_of_zeros_is_cut_off),
		TEST(damage_before_the_last_record_is_an_error),
		TEST(a_rewritten_journal_has_what_is_live),
		TEST(what_the_disk_refuses_leaves_no_trace),
		TEST(a_file_that_was_removed_takes_nothing_more),
		TEST(others_journals_are_refused),
		TEST(oversized_data_is_refused_and_not_written),
		TEST(a_record_with_oversized_data_is_damage),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
