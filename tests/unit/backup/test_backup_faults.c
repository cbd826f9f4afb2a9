/* Tests of backups and restores whose files change, vanish or cannot be
 * written. No fault depends on permissions, so root gets the same results. */
#include "backup/output.h"
#include "backup/pages.h"
#include "backup/secrets.h"
#include "backup/site_files.h"
#include "backup/source.h"
#include "backup/unpack.h"
#include "db/blockstore.h"

#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define OK(call) assert_int_equal(call, ERR_OK)
#define FAILS(call, error, part)                                               \
	do {                                                                   \
		assert_int_equal(call, error);                                 \
		expect_message(part);                                          \
	} while (0)
#define TEMPLATE "/tmp/bcai-backup-XXXXXX"

static char dir[sizeof(TEMPLATE)];
static char path[FILE_PATH_BYTES];
static struct store *store;
static struct err_text text;

static void expect_message(const char *part)
{
	if (!strstr(text.text, part))
		fail_msg("no \"%s\" in \"%s\"", part, text.text);
	text.text[0] = '\0';
}

/* The result is valid until the next call. */
static const char *in_dir(const char *name)
{
	static char out[FILE_PATH_BYTES];

	OK(file_path(out, dir, name));
	return out;
}

static void make_file(const char *name, const char *content)
{
	OK(file_replace(in_dir(name), content, strlen(content), 0600, NULL));
}

static void make_dir(const char *name)
{
	assert_int_equal(mkdir(in_dir(name), 0700), 0);
}

static void make_loop(const char *name)
{
	char target[FILE_PATH_BYTES];

	OK(file_path(target, dir, name));
	assert_int_equal(symlink(target, target), 0);
}

static int set_up(void **state)
{
	struct store_batch b;
	const struct store_batch *list = &b;

	(void)state;
	memcpy(dir, TEMPLATE, sizeof(TEMPLATE));
	assert_non_null(mkdtemp(dir));
	OK(file_path(path, dir, "backup"));
	make_file("genesis.json", "{}");
	store = store_new_memory();
	store_batch_init(&b);
	store_batch_put(&b, "1", 1, "value", 5);
	OK(store_write(store, &list, 1, false, NULL));
	store_batch_fini(&b);
	return 0;
}

static int tear_down(void **state)
{
	(void)state;
	store_close(&store);
	return file_remove_tree("/tmp", strrchr(dir, '/') + 1, NULL) != ERR_OK;
}

static enum err put(void *output, struct bytes data, struct err_text *why)
{
	return backup_output_put(output, data, why);
}

static enum err accept_piece(void *context, const struct backup_piece *piece,
			     struct err_text *why)
{
	(void)context;
	(void)piece;
	(void)why;
	return ERR_OK;
}

/* Write the backup up to the end of its metadata. */
static struct backup_source *begin_backup(struct backup_output *o,
					  uint64_t claimed_snapshot)
{
	static const uint8_t WORDS[] = BACKUP_TITLE "1\n";
	const struct backup_order order = {.data_dir = dir, .store = store};
	struct backup_source *source;
	struct backup_about about;

	OK(backup_output_init(o, path, NULL, NULL));
	OK(backup_source_open(&source, &order, NULL));
	OK(backup_source_about(source, &about, NULL));
	about.height = about.snapshot = claimed_snapshot;
	OK(put(o, (struct bytes){WORDS, sizeof(WORDS)}, NULL));
	OK(backup_put_about(put, o, &about, NULL));
	return source;
}

static void write_backup(struct backup_output *o, uint64_t claimed_snapshot)
{
	struct backup_source *source = begin_backup(o, claimed_snapshot);

	OK(backup_source_write(source, put, o, NULL));
	OK(backup_output_end(o, NULL));
	backup_source_close(&source);
}

static struct backup_file *open_backup(struct backup_output *o)
{
	struct backup_file *f;

	write_backup(o, 0);
	OK(backup_file_open(&f, o->fd, 2, NULL, NULL, NULL));
	return f;
}

/* ---- Writing ---- */

static void a_missing_or_shrinking_file_fails_the_backup(void **state)
{
	const struct backup_order order = {.data_dir = dir, .store = store};
	struct backup_output o;
	struct backup_source *source = begin_backup(&o, 0);

	(void)state;
	assert_int_equal(truncate(in_dir("genesis.json"), 1), 0);
	FAILS(backup_source_write(source, put, &o, &text), ERR_IO,
	      "cannot read genesis.json");
	backup_source_close(&source);
	backup_output_fini(&o);
	assert_false(file_is_there(dir, "backup"));

	assert_int_equal(unlink(in_dir("genesis.json")), 0);
	FAILS(backup_source_open(&source, &order, &text), ERR_IO,
	      "genesis.json");
	assert_null(source);
}

static void pruning_during_the_start_fails_the_backup(void **state)
{
	const struct backup_order order = {.data_dir = dir, .store = store};
	struct backup_source *source;
	struct backup_about about;
	struct store_batch b;
	const struct store_batch *list = &b;

	(void)state;
	OK(backup_source_open(&source, &order, NULL));
	store_batch_init(&b);
	blockstore_put_base(&b, &order.genesis,
			    &(struct block_header){.height = 3, .view = 3});
	OK(store_write(store, &list, 1, false, NULL));
	store_batch_fini(&b);
	FAILS(backup_source_about(source, &about, &text), ERR_BUSY,
	      "try again");
	backup_source_close(&source);
}

static void a_failed_write_leaves_no_file(void **state)
{
	const int read_only =
		open(in_dir("genesis.json"), O_RDONLY | O_CLOEXEC);
	char long_path[FILE_PATH_BYTES] = "";
	struct backup_output o;

	(void)state;
	OK(backup_output_init(&o, path, NULL, NULL));
	close(o.fd);
	o.fd = read_only;
	FAILS(put(&o, (struct bytes){(const uint8_t *)"x", 1}, &text), ERR_IO,
	      "cannot write");
	FAILS(backup_output_end(&o, &text), ERR_IO, "cannot write");
	backup_output_fini(&o);
	assert_false(file_is_there(dir, "backup"));

	FAILS(backup_output_init(&o, in_dir("absent/backup"), NULL, &text),
	      ERR_NOT_FOUND, "cannot create");
	backup_output_fini(&o);
	memset(long_path, 'x', sizeof(long_path) - 1);
	FAILS(backup_output_init(&o, long_path, NULL, &text), ERR_IO,
	      "path too long");
	backup_output_fini(&o);
}

static void unreadable_mail_files_are_reported_and_left_out(void **state)
{
	struct err_text omitted = {""};
	struct bytes files;

	(void)state;
	make_dir("keys");
	make_dir(BACKUP_MAIL);
	make_file(BACKUP_MAIL "/password", "secret");
	make_loop(BACKUP_MAIL "/link");
	make_loop(BACKUP_REMINDERS);
	OK(backup_secrets_gather(&files, dir, in_dir(BACKUP_CONFIG_NAME),
				 &omitted, NULL));
	assert_string_equal(omitted.text, BACKUP_REMINDERS " and 1 more");
	backup_secrets_forget(&files);

	make_file("keys/node.key", "damaged");
	assert_int_not_equal(backup_secrets_gather(&files, dir,
						   in_dir(BACKUP_CONFIG_NAME),
						   &omitted, &text),
			     ERR_OK);
	expect_message("keys/node.key");
	assert_null(files.data);
}

/* ---- Reading ---- */

static void metadata_must_describe_the_contents(void **state)
{
	struct backup_output o;
	struct backup_file *f;

	(void)state;
	write_backup(&o, 1);
	FAILS(backup_file_open(&f, o.fd, 2, NULL, NULL, &text),
	      ERR_CHECK_FAILED, "do not match its metadata");
	backup_output_fini(&o);
	FAILS(backup_file_open(&f, -1, 2, NULL, NULL, &text), ERR_IO,
	      "cannot stat the backup");
}

static void a_backup_that_changes_after_its_check_is_refused(void **state)
{
	struct backup_output first;
	struct backup_output second;
	struct backup_file *f = open_backup(&first);

	(void)state;
	make_file("genesis.json", "[]");
	write_backup(&second, 0);
	assert_int_equal(dup2(second.fd, first.fd), first.fd);
	FAILS(backup_file_each(f, accept_piece, NULL, &text), ERR_CHECK_FAILED,
	      "has changed since it was verified");
	backup_file_close(&f);
	backup_output_fini(&first);
	backup_output_fini(&second);
}

static void pages_report_a_lost_file_and_refuse_writes(void **state)
{
	struct backup_output o;
	struct backup_file *f = open_backup(&o);
	struct store *pages = backup_pages(f);
	struct store_batch b;
	const struct store_batch *list = &b;
	struct bytes secrets;
	uint8_t *value;
	size_t size;

	(void)state;
	FAILS(backup_secrets_open(&secrets, f, NULL, &text), ERR_CHECK_FAILED,
	      "contains no keys");
	store_batch_init(&b);
	store_batch_put(&b, "2", 1, "value", 5);
	FAILS(store_write(pages, &list, 1, false, &text), ERR_IO, "read-only");
	store_batch_fini(&b);
	assert_int_equal(ftruncate(o.fd, 0), 0);
	FAILS(store_get(pages, &value, &size, "1", 1, &text), ERR_IO,
	      "cannot read the backup");
	store_close(&pages);
	backup_file_close(&f);
	backup_output_fini(&o);
}

/* ---- Restoring ---- */

static void stage_restore(char stage[FILE_PATH_BYTES],
			  const struct backup_file *f)
{
	const struct bytes none = {NULL, 0};

	OK(unpack_fill(stage, dir, f, accept_piece, NULL, NULL));
	OK(unpack_settings(stage, none, none, NULL));
}

static void a_failure_while_staging_keeps_the_old_data(void **state)
{
	const struct bytes none = {NULL, 0};
	char stage[FILE_PATH_BYTES];
	struct backup_output o;
	struct backup_file *f = open_backup(&o);

	(void)state;
	make_dir(UNPACK_FOLDER);
	make_dir(UNPACK_FOLDER "/genesis.json");
	FAILS(unpack_fill(stage, dir, f, accept_piece, NULL, &text),
	      ERR_FILE_EXISTS, "cannot write");
	OK(backup_at_start(dir, NULL));
	assert_true(file_is_there(dir, "genesis.json"));
	assert_false(file_is_there(dir, UNPACK_FOLDER));
	FAILS(unpack_settings(stage, none, none, &text), ERR_NOT_FOUND,
	      "cannot create directory");
	backup_file_close(&f);
	backup_output_fini(&o);
}

static void a_failed_installation_blocks_the_node_until_it_resumes(void **state)
{
	static const char *const OBSTACLES[] = {
		UNPACK_FOLDER "/" BACKUP_SITE_FILES,
		UNPACK_FOLDER "/keys/node.key",
	};
	char stage[FILE_PATH_BYTES];
	struct backup_output o;
	struct backup_file *f = open_backup(&o);
	struct hash finished;

	(void)state;
	for (size_t i = 0; i < sizeof(OBSTACLES) / sizeof(OBSTACLES[0]); i++) {
		stage_restore(stage, f);
		make_loop(OBSTACLES[i]);
		FAILS(unpack_commit(dir, &f->hash, &text), ERR_IO,
		      strrchr(OBSTACLES[i], '/') + 1);
		assert_false(file_is_there(dir, "genesis.json"));
		FAILS(backup_at_start(dir, &text), ERR_DATA_DAMAGED,
		      "run `bcai-gov restore` again");

		assert_int_equal(unlink(in_dir(OBSTACLES[i])), 0);
		OK(unpack_recover(dir, &finished, NULL));
		assert_true(hash_equal(&finished, &f->hash));
		assert_true(file_is_there(dir, "genesis.json"));
		assert_true(file_is_there(dir, "db/CURRENT"));
		OK(backup_at_start(dir, NULL));
	}
	backup_file_close(&f);
	backup_output_fini(&o);
}

static void an_interrupted_restore_is_dropped_after_a_wipe(void **state)
{
	char stage[FILE_PATH_BYTES];
	struct backup_output o;
	struct backup_file *f = open_backup(&o);
	struct hash finished;

	(void)state;
	stage_restore(stage, f);
	OK(file_remove_tree(stage, "keys", NULL));
	FAILS(unpack_commit(dir, &f->hash, &text), ERR_NOT_FOUND,
	      "cannot open directory");
	OK(file_remove_tree(dir, "db", NULL));
	OK(unpack_recover(dir, &finished, NULL));
	assert_true(hash_is_zero(&finished));
	assert_false(file_is_there(dir, UNPACK_FOLDER));
	assert_false(file_is_there(dir, "genesis.json"));
	backup_file_close(&f);
	backup_output_fini(&o);
}

static void only_the_setting_of_a_restored_logo_is_changed(void **state)
{
	char wanted[2 * FILE_PATH_BYTES];
	char *home = realpath(dir, NULL);
	uint8_t *yaml;
	size_t size;

	(void)state;
	make_dir(BACKUP_SITE_FILES);
	make_file(site_file_name(SITE_FILE_LOGO), "logo");
	make_file(BACKUP_CONFIG_NAME,
		  "# /absent/a.png\nsite.logo: /absent/a.png\n");
	OK(site_files_relink(dir, dir, NULL, NULL));
	OK(file_read(&yaml, &size, in_dir(BACKUP_CONFIG_NAME), sizeof(wanted),
		     NULL));
	(void)snprintf(wanted, sizeof(wanted),
		       "# /absent/a.png\nsite.logo: %s/%s\n", home,
		       site_file_name(SITE_FILE_LOGO));
	assert_string_equal((const char *)yaml, wanted);
	free(yaml);
	free(home);

	FAILS(site_files_relink(dir, in_dir("absent"), NULL, &text),
	      ERR_NOT_FOUND, "cannot find");
	make_loop(site_file_name(SITE_FILE_ALERT_COMMAND));
	FAILS(site_files_relink(dir, dir, NULL, &text), ERR_IO,
	      "cannot set the mode of");
}

#define CASE(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

TEST_SUITE(test_backup_faults)
{
	const struct CMUnitTest tests[] = {
		CASE(a_missing_or_shrinking_file_fails_the_backup),
		CASE(pruning_during_the_start_fails_the_backup),
		CASE(a_failed_write_leaves_no_file),
		CASE(unreadable_mail_files_are_reported_and_left_out),
		CASE(metadata_must_describe_the_contents),
		CASE(a_backup_that_changes_after_its_check_is_refused),
		CASE(pages_report_a_lost_file_and_refuse_writes),
		CASE(a_failure_while_staging_keeps_the_old_data),
		CASE(a_failed_installation_blocks_the_node_until_it_resumes),
		CASE(an_interrupted_restore_is_dropped_after_a_wipe),
		CASE(only_the_setting_of_a_restored_logo_is_changed),
	};

	return crypto_init() || cmocka_run_group_tests(tests, NULL, NULL);
}
