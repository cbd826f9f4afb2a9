/* Tests of files that are deleted or replaced while they are open. */
#include "base/files.h"
#include "storage/auditlog.h"
#include "storage/datadir.h"
#include "storage/store_rescue.h"
#include "storage/writer.h"
#include "tests/unit/support/suite.h"

#include <pthread.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#define COUNT(list) (sizeof(list) / sizeof((list)[0]))

static const struct bytes ALL = {NULL, 0};
static const struct signlog_identity IDENTITY = {.genesis = {{1}}};
static char folder[] = "/tmp/bcai-lost-XXXXXX";
static struct store *store;
static struct signlog *sign_log;

static void shell(const char *command)
{
	assert_int_equal(system(command), 0);
}

static void ignore(void *context)
{
	(void)context;
}

/* Write a record to the store or to the sign log, as a node does. */
static enum err commit(const char *record, bool is_vote)
{
	const struct store_writer_options options = {
		.store = store, .signlog = sign_log, .notify = ignore};
	struct write_job *job = write_job_new();
	struct store_writer *w;

	if (is_vote)
		signlog_group_add(&job->records, record, strlen(record));
	else
		store_batch_put(&job->changes, record, strlen(record), "v", 1);
	assert_int_equal(store_writer_start(&w, &options, NULL), ERR_OK);
	assert_int_equal(store_writer_submit(w, &job), 1);
	return store_writer_stop(&w, NULL);
}

static void close_files(void)
{
	store_close(&store);
	signlog_close(&sign_log);
}

/* Open a new data directory "n", which has an earlier copy "old". */
static void open_files(void)
{
	struct signlog_summary summary;

	close_files();
	shell("rm -rf n old away && mkdir -p n/keys");
	assert_int_equal(store_open(&store, "n/db", NULL), ERR_OK);
	assert_int_equal(signlog_create("n/keys/sign.log", &IDENTITY, NULL),
			 ERR_OK);
	assert_int_equal(signlog_open(&sign_log, &summary, "n/keys/sign.log",
				      &IDENTITY, NULL, NULL, NULL),
			 ERR_OK);
	assert_int_equal(commit("in a table", false), ERR_OK);
	store_compact(store, ALL, ALL);
	assert_int_equal(commit("vote 1", true), ERR_OK);
	/* The next change must not fall into the same tick of file times. */
	shell("cp -a n old && touch -d 2020-01-01 n/db");
	assert_int_equal(commit("in the log", false), ERR_OK);
	assert_int_equal(commit("vote 2", true), ERR_OK);
}

static void nothing_is_durable_after_a_loss(void **state)
{
	static const char *const LOSSES[] = {
		"rm -r n",
		"mv n away && cp -a away n",
		"rm -r n/db",
		"mv n/db away",
		"mv n/db away && cp -a away n/db",
		"cp old/db/* n/db",
		"rm n/db/*.log",
		"cp n/db/*.log away && mv away n/db/*.log",
		"rm n/db/MANIFEST-*",
		"rm n/db/CURRENT",
		"rm n/db/*.ldb",
		"mv n/keys away",
		"rm n/keys/sign.log",
		"cp n/keys/sign.log away && mv away n/keys/sign.log",
		"cp old/keys/sign.log n/keys",
		"cat old/keys/sign.log old/keys/sign.log >n/keys/sign.log",
	};

	(void)state;
	for (size_t i = 0; i < 2 * COUNT(LOSSES); i++) {
		open_files();
		shell(LOSSES[i / 2]);
		if (commit("lost", i % 2) != ERR_DATA_DAMAGED)
			fail_msg("not detected: %s", LOSSES[i / 2]);
	}
}

static void the_periodic_check_finds_a_truncated_table(void **state)
{
	(void)state;
	open_files();
	shell("truncate -s 0 n/db/*.ldb");
	assert_int_equal(store_verify_files(store, true, NULL),
			 ERR_DATA_DAMAGED);
	assert_int_equal(commit("lost", false), ERR_DATA_DAMAGED);
	assert_int_equal(store_rescue(store, "n", "saved", NULL),
			 ERR_DATA_DAMAGED);
}

static void *compact_often(void *is_done)
{
	for (unsigned i = 0; i < 40; i++)
		store_compact(store, ALL, ALL);
	atomic_store((atomic_bool *)is_done, true);
	return NULL;
}

static bool keep_none(void *context, struct bytes payload)
{
	(void)context;
	(void)payload;
	return false;
}

static void compactions_and_backups_are_no_loss(void **state)
{
	atomic_bool is_done = false;
	bool failed = false;
	pthread_t thread;

	(void)state;
	open_files();
	shell("cp -al n away && touch n/*/* && chmod -R go= n && rm n/db/LOG");
	assert_int_equal(signlog_compact(sign_log, keep_none, NULL, NULL),
			 ERR_OK);
	assert_int_equal(pthread_create(&thread, NULL, compact_often, &is_done),
			 0);
	while (!is_done)
		failed |= commit("key", false) ||
			  store_verify_files(store, true, NULL);
	pthread_join(thread, NULL);
	assert_false(failed);
	assert_int_equal(commit("vote 3", true), ERR_OK);
}

static void only_a_sign_log_that_lacks_votes_is_outdated(void **state)
{
	(void)state;
	open_files();
	shell("cp n/keys/sign.log away && mv away n/keys/sign.log");
	assert_false(signlog_is_outdated(sign_log));
	shell("cp old/keys/sign.log n/keys");
	assert_true(signlog_is_outdated(sign_log));
}

static void assert_complete(const char *path)
{
	struct store_stats stats;

	store_close(&store);
	assert_int_equal(store_open(&store, path, NULL), ERR_OK);
	assert_int_equal(store_check(store, &stats, NULL), ERR_OK);
	assert_int_equal(stats.records, 2);
}

static void a_rescue_is_complete_or_absent(void **state)
{
	(void)state;
	open_files();
	shell("rm -r n/db");
	assert_int_equal(store_rescue(store, "n", "saved", NULL), ERR_OK);
	assert_complete("n/saved");
	/* A table that was never read is not open. */
	store_close(&store);
	assert_int_equal(store_open(&store, "old/db", NULL), ERR_OK);
	shell("rm -r old/db");
	assert_int_equal(store_rescue(store, "old", "saved", NULL),
			 ERR_DATA_DAMAGED);
	shell("test \"$(ls old)\" = keys");
}

static void the_advice_repairs_current(void **state)
{
	static const char *const DAMAGE[] = {
		"rm n/db/CURRENT",
		": >n/db/CURRENT",
		"head -c 16 /dev/zero >n/db/CURRENT",
		"seq 100 >n/db/CURRENT",
		"echo LOG >n/db/CURRENT",
		"echo MANIFEST-000099 >n/db/CURRENT",
		": >n/db/CURRENT && : >n/db/MANIFEST-000900",
	};
	struct err_text text;

	(void)state;
	open_files();
	for (size_t i = 0; i < COUNT(DAMAGE); i++) {
		store_close(&store);
		shell(DAMAGE[i]);
		assert_int_equal(store_open(&store, "n/db", &text),
				 ERR_DATA_DAMAGED);
		assert_true(store_error_has_repair(text.text));
		shell(strstr(text.text, "echo "));
		assert_complete("n/db");
	}
	store_close(&store);
	shell("rm n/db/MANIFEST-* && cp old/db/MANIFEST-* n/db");
	assert_int_equal(store_open(&store, "n/db", &text), ERR_DATA_DAMAGED);
	assert_false(store_error_has_repair(text.text));
}

static void a_deleted_audit_log_starts_again(void **state)
{
	struct audit_entry entry = {.method = "node.stop"};
	struct auditlog *log;

	(void)state;
	assert_int_equal(
		auditlog_open(&log, "audit.log", &IDENTITY.genesis, NULL),
		ERR_OK);
	shell("rm audit.log");
	assert_int_equal(auditlog_append(log, &entry, NULL), ERR_OK);
	auditlog_close(&log);
	shell("grep -q node.stop audit.log");
}

static void a_deleted_lock_is_taken_again(void **state)
{
	struct data_lock *lock, *other;
	long pid;

	(void)state;
	assert_int_equal(data_lock_take(&lock, ".", NULL), ERR_OK);
	shell("rm LOCK");
	assert_int_equal(data_lock_renew(lock, NULL), ERR_OK);
	assert_true(data_lock_is_held(".", &pid));
	shell("rm LOCK");
	assert_int_equal(data_lock_take(&other, ".", NULL), ERR_OK);
	assert_int_equal(data_lock_renew(lock, NULL), ERR_DATA_LOCKED);
	data_lock_release(&other);
	data_lock_release(&lock);
}

static int set_up(void **state)
{
	(void)state;
	return mkdtemp(folder) ? chdir(folder) : -1;
}

static int tear_down(void **state)
{
	(void)state;
	close_files();
	return chdir("/") ||
	       file_remove_tree("/tmp", strrchr(folder, '/') + 1, NULL);
}

TEST_SUITE(test_lost_files)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(nothing_is_durable_after_a_loss),
		cmocka_unit_test(the_periodic_check_finds_a_truncated_table),
		cmocka_unit_test(compactions_and_backups_are_no_loss),
		cmocka_unit_test(only_a_sign_log_that_lacks_votes_is_outdated),
		cmocka_unit_test(a_rescue_is_complete_or_absent),
		cmocka_unit_test(the_advice_repairs_current),
		cmocka_unit_test(a_deleted_audit_log_starts_again),
		cmocka_unit_test(a_deleted_lock_is_taken_again),
	};

	return cmocka_run_group_tests(tests, set_up, tear_down);
}
