/* Tests of durability. After each call that promises it, the test checks that a
 * power cut could lose nothing. */
#include "chain/journal.h"
#include "crypto/keystore.h"
#include "storage/anchorlog.h"
#include "storage/auditlog.h"
#include "storage/datadir.h"
#include "storage/signlog.h"
#include "tests/unit/support/unsynced.h"

#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <cmocka.h>

static const struct hash GENESIS = {{1, 2, 3}};
static char folder[64];
static char path[FILE_PATH_BYTES];

static int set_up(void **state)
{
	(void)state;
	strcpy(folder, "/tmp/bcai-durable-XXXXXX");
	if (!mkdtemp(folder) || file_path(path, folder, "file") != ERR_OK)
		return -1;
	unsynced_forget();
	return 0;
}

static int tear_down(void **state)
{
	char command[128];

	(void)state;
	snprintf(command, sizeof(command), "rm -r %s", folder);
	return system(command);
}

static void assert_durable(enum err e)
{
	assert_int_equal(e, ERR_OK);
	assert_string_equal(unsynced(), "");
}

/* Leave the file as a process would that is killed between writing and
 * syncing. */
static void write_unsynced(const void *data, size_t size)
{
	int fd = open(path, O_WRONLY | O_APPEND);

	assert_true(fd >= 0 && write(fd, data, size) == (ssize_t)size);
	close(fd);
	assert_string_equal(unsynced(), path);
}

static void a_created_or_replaced_file_is_durable(void **state)
{
	(void)state;
	assert_durable(file_create(path, "one", 3, 0600, NULL));
	assert_durable(file_replace(path, "two", 3, 0600, NULL));
}

static void a_key_file_and_a_new_passphrase_are_durable(void **state)
{
	struct secret_key *key = secret_key_new();
	char keys[FILE_PATH_BYTES];

	(void)state;
	assert_int_equal(file_path(keys, folder, "keys"), ERR_OK);
	assert_durable(keystore_create(keys, "a", key, NULL,
				       KEY_COST_INTERACTIVE, NULL));
	assert_durable(keystore_passwd(keys, "a", NULL, NULL,
				       KEY_COST_INTERACTIVE, NULL));
	secret_key_free(&key);
}

static bool keep_all(void *context, struct bytes payload)
{
	(void)context;
	return payload.size > 0;
}

/* Simulates a process that is killed before the new name is synced. */
static void the_name_of_a_sign_log_bound_to_a_network_is_durable(void **state)
{
	static const struct signlog_identity ME = {{{1}}, {{2}}};
	char new[FILE_PATH_BYTES];

	(void)state;
	assert_int_equal(file_path(new, folder, "new"), ERR_OK);
	assert_durable(signlog_create(new, &ME, NULL));
	assert_int_equal(rename(new, path), 0);
	assert_string_not_equal(unsynced(), "");
	assert_durable(signlog_bind(path, &ME, NULL));
}

static void votes_in_the_sign_log_are_durable(void **state)
{
	static const struct signlog_identity ME = {{{1}}, {{2}}},
					     UNBOUND = {.key = {{2}}};
	const struct signlog_group *groups[1];
	struct signlog_summary summary;
	struct signlog_group g;
	struct signlog *log;

	(void)state;
	signlog_group_init(&g);
	signlog_group_add(&g, "vote", 4);
	groups[0] = &g;
	assert_durable(signlog_create(path, &UNBOUND, NULL));
	assert_durable(signlog_bind(path, &ME, NULL));
	for (unsigned cut = 0; cut < 3; cut++) {
		/* Complete or truncated. */
		write_unsynced(g.data, g.size - cut);
		assert_durable(signlog_open(&log, &summary, path, &ME, NULL,
					    NULL, NULL));
		assert_durable(signlog_append(log, groups, 1, NULL));
		assert_durable(signlog_compact(log, keep_all, NULL, NULL));
		assert_durable(signlog_append(log, groups, 1, NULL));
		signlog_close(&log);
	}
	signlog_group_fini(&g);
}

static void audit_log_entries_and_anchors_are_durable(void **state)
{
	const struct anchorlog_entry anchor = {.height = 7};
	struct audit_entry entry = {.method = "node.stop"};
	struct auditlog *audit;
	struct linelog *log;

	(void)state;
	assert_durable(auditlog_open(&audit, path, &GENESIS, NULL));
	assert_int_equal(auditlog_append(audit, &entry, NULL), ERR_OK);
	assert_durable(auditlog_sync(audit, NULL));
	auditlog_close(&audit);
	assert_int_equal(unlink(path), 0);
	assert_durable(linelog_open(&log, path, &ANCHORLOG, &GENESIS, NULL));
	assert_durable(anchorlog_append(log, &anchor, NULL));
	linelog_close(&log);
}

static void count_attempt(void *context, const struct chain_attempt *a)
{
	(void)a;
	++*(unsigned *)context;
}

static void count_drop(void *context, const struct hash *goal)
{
	(void)goal;
	++*(unsigned *)context;
}

static void attempts_in_a_payers_journal_are_durable(void **state)
{
	static const struct evm_address PAYER = {{1}};
	const struct chain_attempt a = {.nonce = 1}, *live[] = {&a};
	unsigned told = 0;
	const struct journal_reader reader = {count_attempt, count_drop, &told};
	struct journal *j;
	uint8_t *data;
	size_t title, size;

	(void)state;
	assert_durable(journal_open(&j, path, 1, &PAYER, &reader, NULL));
	title = journal_size(j);
	assert_durable(journal_attempt(j, &a, NULL));
	assert_durable(journal_drop(j, &a.goal, NULL));
	assert_durable(journal_rewrite(j, live, 1, NULL));
	assert_durable(journal_attempt(j, &a, NULL));
	journal_close(&j);
	/* A replayed attempt may be broadcast again, so it must be durable. */
	assert_int_equal(file_read(&data, &size, path, 4096, NULL), ERR_OK);
	write_unsynced(data + title, size - title);
	free(data);
	assert_durable(journal_open(&j, path, 1, &PAYER, &reader, NULL));
	assert_int_equal(told, 4);
	journal_close(&j);
}

static void a_new_store_and_its_changes_are_durable(void **state)
{
	const struct store_batch *batches[1];
	struct store_batch batch;
	struct store *s;

	(void)state;
	store_batch_init(&batch);
	store_batch_put(&batch, "k", 1, "v", 1);
	batches[0] = &batch;
	for (unsigned turn = 0; turn < 2; turn++) {
		assert_durable(store_open(&s, path, NULL));
		assert_durable(store_claim(s, &GENESIS, NULL));
		assert_durable(store_write(s, batches, 1, true, NULL));
		store_close(&s);
	}
	store_batch_fini(&batch);
}

int main(void)
{
#define DURABLE(test) cmocka_unit_test_setup_teardown(test, set_up, tear_down)
	const struct CMUnitTest tests[] = {
		DURABLE(a_created_or_replaced_file_is_durable),
		DURABLE(a_key_file_and_a_new_passphrase_are_durable),
		DURABLE(the_name_of_a_sign_log_bound_to_a_network_is_durable),
		DURABLE(votes_in_the_sign_log_are_durable),
		DURABLE(audit_log_entries_and_anchors_are_durable),
		DURABLE(attempts_in_a_payers_journal_are_durable),
		DURABLE(a_new_store_and_its_changes_are_durable),
	};

	return crypto_init() == ERR_OK
		       ? cmocka_run_group_tests(tests, NULL, NULL)
		       : 1;
}
