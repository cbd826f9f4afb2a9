/* Tests of LevelDB's log and manifest after a power cut. An incomplete last
 * write is truncated; anything else that is unreadable counts as corruption.
 * The tests modify real files as a disk would. */
#include "base/files.h"
#include "base/log.h"
#include "storage/store.h"

#include <dirent.h>
#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define SECTOR	     512u
#define BLOCK	     32768u
#define SMALL	     10u /* writes, each synced */
#define SMALL_BYTES  2500u
#define LARGE_BYTES  45000u /* the last write; spans three blocks */
#define LOG_HEAD     7u
#define LATER_LOG    "999999.log"
#define LENGTH_AT    4u
#define PATH_COMMAND (2 * FILE_PATH_BYTES)

static char folder[64];
static char db_path[FILE_PATH_BYTES];
static char log_path[FILE_PATH_BYTES];
static uint8_t *whole; /* the log as LevelDB wrote it */
static size_t size;
static size_t ends[SMALL + 1]; /* of its records */

static void run(const char *words)
{
	char command[PATH_COMMAND];

	snprintf(command, sizeof(command), "cd %s && %s", folder, words);
	assert_int_equal(system(command), 0);
}

static void put(struct store *s, unsigned number, size_t bytes)
{
	const struct store_batch *batches[1];
	char key[16], value[LARGE_BYTES];
	struct store_batch b;
	int n = snprintf(key, sizeof(key), "key%02u", number);

	memset(value, (int)('a' + number), bytes);
	store_batch_init(&b);
	store_batch_put(&b, key, (size_t)n, value, bytes);
	batches[0] = &b;
	assert_int_equal(store_write(s, batches, 1, true, NULL), ERR_OK);
	store_batch_fini(&b);
}

static void find_log(void)
{
	DIR *d = opendir(db_path);

	assert_non_null(d);
	for (struct dirent *e = readdir(d); e; e = readdir(d)) {
		if (strstr(e->d_name, ".log"))
			assert_int_equal(
				file_path(log_path, db_path, e->d_name),
				ERR_OK);
	}
	closedir(d);
}

static size_t log_size(void)
{
	struct stat st;

	assert_int_equal(stat(log_path, &st), 0);
	return (size_t)st.st_size;
}

static int set_up(void **state)
{
	struct store *s;

	(void)state;
	/* Use a memory file system if there is one, because the test mostly
	 * waits for syncs. */
	strcpy(folder, "/dev/shm/bcai-tail-XXXXXX");
	if (!mkdtemp(folder) &&
	    !mkdtemp(strcpy(folder, "/tmp/bcai-tail-XXXXXX")))
		return -1;
	if (file_path(db_path, folder, "db") != ERR_OK)
		return -1;
	assert_int_equal(store_open(&s, db_path, NULL), ERR_OK);
	find_log();
	for (unsigned i = 0; i <= SMALL; i++) {
		put(s, i, i < SMALL ? SMALL_BYTES : LARGE_BYTES);
		ends[i] = log_size();
	}
	store_close(&s);
	run("cp -r db saved");
	return file_read(&whole, &size, log_path, SIZE_MAX, NULL);
}

static int tear_down(void **state)
{
	char command[128];

	(void)state;
	free(whole);
	snprintf(command, sizeof(command), "rm -r %s", folder);
	return system(command);
}

/* Restore the database, but with this log. */
static void put_log(const uint8_t *data, size_t bytes)
{
	run("rm -r db && cp -r saved db");
	assert_int_equal(file_replace(log_path, data, bytes, 0644, NULL),
			 ERR_OK);
}

static void assert_value(struct store *s, unsigned number, size_t bytes)
{
	char key[16];
	uint8_t *value;
	size_t found;
	int n = snprintf(key, sizeof(key), "key%02u", number);

	assert_int_equal(store_get(s, &value, &found, key, (size_t)n, NULL),
			 bytes ? ERR_OK : ERR_NOT_FOUND);
	assert_int_equal(found, bytes);
	for (size_t i = 0; i < bytes; i++)
		assert_int_equal(value[i], 'a' + number);
	free(value);
}

/* Check that the store opens with exactly the first `count` writes, accepts new
 * writes and keeps them. */
static void assert_kept(unsigned count, const char *what, size_t at)
{
	struct err_text text = {""};
	struct store *s;

	for (unsigned turn = 0; turn < 2; turn++) {
		if (store_open(&s, db_path, &text) != ERR_OK)
			fail_msg("%s at %zu: %s", what, at, text.text);
		for (unsigned i = 0; i <= SMALL; i++)
			assert_value(s, i,
				     i >= count	 ? 0
				     : i < SMALL ? SMALL_BYTES
						 : LARGE_BYTES);
		if (turn == 0)
			put(s, 20, SMALL_BYTES);
		else
			assert_value(s, 20, SMALL_BYTES);
		store_close(&s);
	}
}

static void assert_damaged(const char *what)
{
	struct err_text text = {""};
	struct store *s;
	uint8_t *before, *after;
	size_t old_size, new_size;

	assert_int_equal(
		file_read(&before, &old_size, log_path, SIZE_MAX, NULL),
		ERR_OK);
	if (store_open(&s, db_path, &text) != ERR_DATA_DAMAGED)
		fail_msg("%s: taken for good", what);
	assert_non_null(strstr(text.text, ".log"));
	assert_int_equal(file_read(&after, &new_size, log_path, SIZE_MAX, NULL),
			 ERR_OK);
	assert_int_equal(new_size, old_size);
	assert_memory_equal(after, before, old_size);
	free(before);
	free(after);
}

static void a_last_write_torn_at_any_sector_is_discarded(void **state)
{
	size_t start = ends[SMALL - 1];
	uint8_t *torn = malloc(size);

	(void)state;
	assert_true(start / BLOCK + 2 <= size / BLOCK);
	assert_kept(SMALL + 1, "whole", size);
	for (size_t at = start; at < size; at = (at / SECTOR + 1) * SECTOR) {
		memcpy(torn, whole, size);
		memset(torn + at, 0, size - at);
		put_log(torn, size);
		assert_kept(SMALL, "zeros", at);
		put_log(whole, at);
		assert_kept(SMALL, "cut short", at);
	}
	free(torn);
}

static void an_incomplete_record_header_is_truncated(void **state)
{
	(void)state;
	for (size_t more = 1; more <= LOG_HEAD; more++) {
		put_log(whole, ends[3] + more);
		assert_kept(4, "head", more);
	}
}

/* LevelDB silently treats the first two cases as the end of its log. */
static void a_bad_record_before_good_ones_is_corruption(void **state)
{
	uint8_t *bad = malloc(size);
	size_t in_last_block = ends[2];

	(void)state;
	assert_true(ends[5] < BLOCK);
	memcpy(bad, whole, size);
	bad[in_last_block + LENGTH_AT + 1] ^= 0x20;
	put_log(bad, ends[5]);
	assert_damaged("a length past the end");

	memcpy(bad, whole, size);
	memset(bad + in_last_block, 0, LOG_HEAD);
	put_log(bad, ends[5]);
	assert_damaged("a head of zeros");

	memcpy(bad, whole, size);
	memset(bad + ends[2] / SECTOR * SECTOR + SECTOR, 0, SECTOR);
	put_log(bad, size);
	assert_damaged("a lost sector in the middle");
	free(bad);
}

static void a_changed_bit_in_the_last_write_is_corruption(void **state)
{
	size_t data = ends[SMALL - 1] + LOG_HEAD;
	uint8_t *bad = malloc(size);

	(void)state;
	for (unsigned i = 0; i < 8; i++) {
		memcpy(bad, whole, size);
		bad[data + i * (size - data - 1) / 7] ^= 0x10;
		put_log(bad, size);
		assert_damaged("a bit");
	}
	free(bad);
}

static void only_the_newest_log_with_records_may_be_torn(void **state)
{
	char later[FILE_PATH_BYTES];

	(void)state;
	assert_int_equal(file_path(later, db_path, LATER_LOG), ERR_OK);
	put_log(whole, size - 1);
	assert_int_equal(file_replace(later, "", 0, 0644, NULL), ERR_OK);
	assert_kept(SMALL, "an empty log behind it", size);

	/* Also where a fragment of the last write is complete. */
	for (unsigned i = 0; i < 2; i++) {
		put_log(whole, i == 0 ? size - 1 : BLOCK);
		assert_int_equal(
			file_replace(later, whole, ends[0], 0644, NULL),
			ERR_OK);
		assert_damaged("records in a later log");
	}
}

/* The manifest is also a sequence of records, one for each table created. */
static void
a_last_write_torn_in_the_manifest_is_as_if_it_never_was(void **state)
{
	char current[FILE_PATH_BYTES], manifest[FILE_PATH_BYTES];
	uint8_t *name, *good, *torn;
	size_t name_size, good_size;

	(void)state;
	assert_int_equal(file_path(current, db_path, "CURRENT"), ERR_OK);
	assert_int_equal(file_read(&name, &name_size, current, 64, NULL),
			 ERR_OK);
	name[strcspn((char *)name, "\n")] = '\0';
	assert_int_equal(file_path(manifest, db_path, (char *)name), ERR_OK);
	assert_int_equal(file_read(&good, &good_size, manifest, SIZE_MAX, NULL),
			 ERR_OK);
	torn = calloc(1, good_size + 2 * SECTOR);
	memcpy(torn, good, good_size);
	/* A record header without its data. */
	memcpy(torn + good_size, whole, LOG_HEAD);
	torn[good_size + LENGTH_AT] = (2 * SECTOR - LOG_HEAD) & 0xff;
	torn[good_size + LENGTH_AT + 1] = (2 * SECTOR - LOG_HEAD) >> 8;
	run("rm -r db && cp -r saved db");
	assert_int_equal(file_replace(manifest, torn, good_size + 2 * SECTOR,
				      0644, NULL),
			 ERR_OK);
	assert_kept(SMALL + 1, "manifest", good_size);
	free(name);
	free(good);
	free(torn);
}

static void the_log_of_an_open_database_is_left_alone(void **state)
{
	struct store *s, *second;
	size_t before;
	int fd;

	(void)state;
	assert_int_equal(store_open(&s, db_path, NULL), ERR_OK);
	find_log();
	put(s, 20, SMALL_BYTES);
	/* As if the other process were in the middle of a write. */
	fd = open(log_path, O_WRONLY | O_APPEND);
	assert_int_equal(write(fd, whole, LOG_HEAD), LOG_HEAD);
	close(fd);
	before = log_size();
	assert_int_equal(store_open(&second, db_path, NULL), ERR_DATA_LOCKED);
	assert_int_equal(log_size(), before);
	store_close(&s);
}

/* --- Copies whose files were taken at different times --- */

/* LevelDB started a new log after write 5. The copy has this many writes of the
 * old log. */
static void put_two_logs(unsigned writes)
{
	char later[FILE_PATH_BYTES];

	put_log(whole, writes ? ends[writes - 1] : 0);
	assert_int_equal(file_path(later, db_path, LATER_LOG), ERR_OK);
	assert_int_equal(file_replace(later, whole + ends[4], ends[7] - ends[4],
				      0644, NULL),
			 ERR_OK);
}

static void writes_missing_between_two_logs_are_corruption(void **state)
{
	struct store *s;

	(void)state;
	put_two_logs(5);
	assert_kept(8, "two logs", 5);
	for (unsigned writes = 0; writes < 5; writes++) {
		put_two_logs(writes);
		assert_damaged("a log that was copied early");
	}
	assert_int_equal(unlink(log_path), 0);
	assert_int_equal(store_open(&s, db_path, NULL), ERR_DATA_DAMAGED);
	/* A compaction begins a new log also when the old one is empty. */
	put_log(whole, 0);
	run("cp saved/*.log db/" LATER_LOG);
	assert_kept(SMALL + 1, "an empty log", 0);
}

static void a_table_copied_while_incomplete_is_corruption(void **state)
{
	struct err_text text = {""};
	struct store *s;

	(void)state;
	assert_int_equal(store_open(&s, db_path, NULL), ERR_OK);
	put(s, 0, SMALL_BYTES);
	run("cp db/*.ldb . && truncate -s 100 *.ldb");
	store_compact(s, (struct bytes){NULL, 0}, (struct bytes){NULL, 0});
	store_close(&s);
	run("cp *.ldb db");
	assert_kept(SMALL + 1, "a table that is no longer used", 0);
	run("truncate -s -1 db/*.ldb");
	assert_int_equal(store_open(&s, db_path, &text), ERR_DATA_DAMAGED);
	assert_non_null(strstr(text.text, ".ldb is incomplete"));
}

static bool count_in_order(void *context, struct bytes key, struct bytes value)
{
	unsigned *count = context;

	(void)key;
	assert_int_equal(value.data[0], 'a' + (*count)++);
	return true;
}

/* The manifest, the tables and two listings of logs are each taken at any of
 * four times. */
static void a_slow_copy_is_an_earlier_state_or_refused(void **state)
{
	const struct bytes all = {NULL, 0};
	unsigned opened = 0, refused = 0;
	char words[256];
	struct store *s;

	(void)state;
	assert_int_equal(store_open(&s, db_path, NULL), ERR_OK);
	for (unsigned i = 0; i < 4; i++) {
		if (i >= 2)
			store_compact(s, all, all);
		put(s, SMALL + 1 + i, SMALL_BYTES);
		snprintf(words, sizeof(words), "cp -r db %u", i);
		run(words);
	}
	store_close(&s);
	for (unsigned i = 0; i < 256; i++) {
		unsigned count = 0;
		enum err e;

		if ((i >> 4 & 3) > i >> 6)
			continue;
		snprintf(words, sizeof(words),
			 "rm db/* && cp %u/[CM]* %u/*.ldb %u/*.log db && cp "
			 "%u/*.log db",
			 i & 3, i >> 2 & 3, i >> 4 & 3, i >> 6);
		run(words);
		e = store_open(&s, db_path, NULL);
		refused += e == ERR_DATA_DAMAGED;
		if (e == ERR_DATA_DAMAGED)
			continue;
		assert_int_equal(e, ERR_OK);
		assert_int_equal(store_scan(s, all, all, 0, count_in_order,
					    &count, NULL),
				 ERR_OK);
		assert_true(count > SMALL);
		store_close(&s);
		opened++;
	}
	assert_true(opened > 4 && refused > 4);
}

TEST_SUITE(test_store_tail)
{
#define ON_FILES(test) cmocka_unit_test_setup_teardown(test, set_up, tear_down)
	const struct CMUnitTest tests[] = {
		ON_FILES(a_last_write_torn_at_any_sector_is_discarded),
		ON_FILES(an_incomplete_record_header_is_truncated),
		ON_FILES(writes_missing_between_two_logs_are_corruption),
		ON_FILES(a_table_copied_while_incomplete_is_corruption),
		ON_FILES(a_slow_copy_is_an_earlier_state_or_refused),
		ON_FILES(a_bad_record_before_good_ones_is_corruption),
		ON_FILES(a_changed_bit_in_the_last_write_is_corruption),
		ON_FILES(only_the_newest_log_with_records_may_be_torn),
		ON_FILES(
			a_last_write_torn_in_the_manifest_is_as_if_it_never_was),
		ON_FILES(the_log_of_an_open_database_is_left_alone),
	};

	return log_set_level("error") == ERR_OK
		       ? cmocka_run_group_tests(tests, NULL, NULL)
		       : 1;
}
