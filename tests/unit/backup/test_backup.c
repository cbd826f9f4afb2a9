/* Tests of the backup file format. A backup can be written from any store,
 * reads like that store, and is refused if any byte changes. test_history
 * covers the meaning of the records. */
#include "backup/output.h"
#include "backup/pages.h"
#include "backup/redact.h"
#include "backup/secrets.h"
#include "backup/source.h"
#include "base/arena.h"
#include "crypto/key_file.h"
#include "db/blockstore.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define OK(call)    assert_int_equal(call, ERR_OK)
#define LARGE_BYTES 600000u

static char dir[] = "/tmp/bcai-backup-XXXXXX", path[FILE_PATH_BYTES];

static struct bytes text_of(const char *text)
{
	return (struct bytes){(const uint8_t *)text, strlen(text)};
}

static enum err put(void *output, struct bytes data, struct err_text *text)
{
	return backup_output_put(output, data, text);
}

/* Keys are the odd numbers, with five digits. */
static struct store *make_store(unsigned records)
{
	struct store *s = store_new_memory();
	uint8_t *value = mem_alloc(LARGE_BYTES);
	struct store_batch b;
	const struct store_batch *list = &b;
	char key[16];

	store_batch_init(&b);
	for (unsigned i = 0; i < records; i++) {
		snprintf(key, sizeof(key), "%05u", 2 * i + 1);
		memcpy(value, key, 5);
		store_batch_put(&b, key, 5, value,
				i % 500 == 499 ? LARGE_BYTES : i * 37 % 9000);
	}
	OK(store_write(s, &list, 1, false, NULL));
	store_batch_fini(&b);
	free(value);
	return s;
}

static void write_backup(struct backup_output *o, struct store *s)
{
	static const uint8_t WORDS[] = BACKUP_TITLE "1\nwords\n";
	const struct backup_order order = {.data_dir = dir, .store = s};
	struct backup_source *source;
	struct backup_about about;

	OK(backup_output_init(o, path, NULL, NULL));
	OK(backup_source_open(&source, &order, NULL));
	OK(backup_source_about(source, &about, NULL));
	OK(put(o, (struct bytes){WORDS, sizeof(WORDS)}, NULL));
	OK(backup_put_about(put, o, &about, NULL));
	OK(backup_source_write(source, put, o, NULL));
	OK(backup_output_end(o, NULL));
	backup_source_close(&source);
}

static bool mix(void *context, struct bytes key, struct bytes value)
{
	uint32_t *sum = context;

	*sum = crc32c(*sum + (uint32_t)value.size, key.data, key.size);
	*sum = crc32c(*sum, value.data, value.size < 8 ? value.size : 8);
	return true;
}

/* Everything that a store returns for this key and for one of its prefixes. */
static uint32_t answers(struct store *s, unsigned number)
{
	char key[16];
	const struct bytes prefix = {(const uint8_t *)key, number % 6};
	uint32_t sum = 0;
	uint8_t *value;
	size_t size;
	enum err e;

	snprintf(key, sizeof(key), "%05u", number);
	e = store_get(s, &value, &size, key, 5, NULL);
	assert_true(!e || e == ERR_NOT_FOUND);
	if (!e) {
		mix(&sum, text_of(key), (struct bytes){value, size});
		free(value);
	}
	OK(store_scan(s, prefix, text_of(key), 9, mix, &sum, NULL));
	e = store_last(s, prefix, mix, &sum, NULL);
	return sum + (uint32_t)e;
}

static void pages_return_the_same_results_as_the_store(void **state)
{
	static const size_t MARKS[] = {6, BACKUP_MARKS};
	struct store *s = make_store(2300);
	struct backup_output o;

	(void)state;
	write_backup(&o, s);
	for (size_t m = 0; m < 2; m++) {
		struct backup_file *f;
		struct store *pages;

		OK(backup_file_open(&f, o.fd, MARKS[m], NULL, NULL, NULL));
		assert_true(f->pages > 128 && f->mark_count <= MARKS[m]);
		pages = backup_pages(f);
		for (unsigned i = 0; i < 4700; i++)
			assert_int_equal(answers(pages, i * 7 % 4700),
					 answers(s, i * 7 % 4700));
		store_close(&pages);
		backup_file_close(&f);
	}
	backup_output_fini(&o);
	store_close(&s);
}

static void check_encrypted_ranges(const uint8_t *contents, size_t size)
{
	const struct backup_about about = {.height = 7};
	struct backup_cipher written = {.key = {{1}}}, read = written;
	uint8_t *out = mem_alloc(size + HASH_BYTES);
	struct backup_output o;

	OK(backup_output_init(&o, path, NULL, NULL));
	OK(backup_output_encrypt(&o, &written, BACKUP_ENCRYPTED_TITLE, &about,
				 text_of(""), NULL));
	OK(put(&o, (struct bytes){contents, size}, NULL));
	OK(backup_output_end(&o, NULL));
	assert_true(backup_front_peek(&read.front, o.fd));
	OK(backup_front_read(&read.front, o.fd, NULL));
	assert_int_equal(backup_cipher_contents_size(&read, o.size),
			 size + HASH_BYTES);
	for (size_t start = 0; start < size;
	     start += BACKUP_SEGMENT_BYTES / 2) {
		const struct backup_span rest = {start,
						 size + HASH_BYTES - start};

		OK(backup_cipher_read(&read, o.fd, o.size, out, rest, NULL));
		assert_memory_equal(out, contents + start, size - start);
		assert_memory_equal(out + size - start, read.front.hash.b,
				    HASH_BYTES);
	}
	backup_output_fini(&o);
	free(out);
}

static void encrypted_contents_may_end_anywhere_in_a_segment(void **state)
{
	static const size_t SEGMENTS[] = {1, 4, 16, 17};
	uint8_t *contents = mem_alloc(LARGE_BYTES);

	(void)state;
	random_bytes(contents, LARGE_BYTES);
	for (size_t i = 0; i < sizeof(SEGMENTS) / sizeof(*SEGMENTS); i++) {
		for (size_t less = HASH_BYTES - 1; less <= HASH_BYTES + 1;
		     less++)
			check_encrypted_ranges(
				contents,
				SEGMENTS[i] * BACKUP_SEGMENT_BYTES - less);
	}
	free(contents);
}

static void flip(int fd, off_t at)
{
	uint8_t byte;

	assert_int_equal(pread(fd, &byte, 1, at), 1);
	byte ^= 1;
	assert_int_equal(pwrite(fd, &byte, 1, at), 1);
}

static void any_changed_byte_and_any_other_length_is_refused(void **state)
{
	struct store *s = make_store(4);
	struct backup_output o;
	struct backup_file *f;

	(void)state;
	write_backup(&o, s);
	for (off_t at = 0; at < (off_t)o.size; at++) {
		flip(o.fd, at);
		assert_int_equal(
			backup_file_open(&f, o.fd, 2, NULL, NULL, NULL),
			ERR_CHECK_FAILED);
		flip(o.fd, at);
	}
	for (off_t size = (off_t)o.size + 1; size >= 0; size--) {
		assert_int_equal(ftruncate(o.fd, size), 0);
		assert_int_equal(
			backup_file_open(&f, o.fd, 2, NULL, NULL, NULL),
			size == (off_t)o.size ? ERR_OK : ERR_CHECK_FAILED);
		backup_file_close(&f);
	}
	backup_output_fini(&o);
	store_close(&s);
}

static void key_sizes_are_limited_to_those_a_node_writes(void **state)
{
	const struct batch_ref ref = {0};
	const struct store_key keys[] = {key_batch(&ref),
					 key_unfinished(&ref),
					 key_block(1),
					 key_finalization(1),
					 key_events(1),
					 key_checkpoint(1),
					 key_term_proof(1),
					 key_missing_checkpoint(1),
					 key_seal(1),
					 key_tx(&ref.digest),
					 key_candidate(1, &ref.digest),
					 {"f", 1},
					 {"s", BLOCKSTORE_KEY_BYTES - 1}};

	(void)state;
	for (size_t i = 0; i < sizeof(keys) / sizeof(keys[0]); i++) {
		struct bytes key = {keys[i].data, keys[i].size};

		assert_true(backup_key_is_possible(key));
		key.size++;
		assert_false(backup_key_is_possible(key));
	}
}

static void a_file_created_meanwhile_is_not_overwritten(void **state)
{
	struct backup_output first, second;

	(void)state;
	OK(backup_output_init(&first, path, NULL, NULL));
	OK(backup_output_init(&second, path, NULL, NULL));
	OK(backup_output_publish(&first, NULL));
	assert_int_equal(backup_output_publish(&second, NULL), ERR_FILE_EXISTS);
	backup_output_fini(&first);
	backup_output_fini(&second);
	assert_int_equal(unlink(path), 0);
}

static void a_view_is_taken_when_its_last_block_is_certified(void **state)
{
	const struct store_key keys[] = {key_block(7), key_finalization(7)};
	struct backup_order order = {.data_dir = dir, .store = make_store(1)};
	struct backup_source *source;
	struct backup_about about;
	struct store_batch b;
	const struct store_batch *list = &b;

	(void)state;
	store_batch_init(&b);
	OK(backup_source_open(&source, &order, NULL));
	for (size_t i = 0; i < 2; i++) {
		blockstore_put(&b, &keys[i], "x", 1);
		OK(store_write(order.store, &list, 1, false, NULL));
		assert_int_equal(backup_source_about(source, &about, NULL),
				 i ? ERR_OK : ERR_NOT_READY);
	}
	assert_int_equal(about.height, 7);
	backup_source_close(&source);
	store_batch_fini(&b);
	store_close(&order.store);
}

static void credentials_are_removed_from_every_form_of_url(void **state)
{
	static const char *const CASES[][2] = {
		{"- http://a:85/ # tcp://b:1 c:/d a://\n",
		 "- http://a:85/ # tcp://b:1 c:/d a://\n"},
		{"- https://u:p,w]@a/key # x\r\n", "- https://a # x\r\n"},
		{"- \"https://a:1?k=\\\"y\"\n", "- \"https://a:1\"\n"},
		{"- 'https://u:it''s@a'", "- 'https://a'"},
		{"{e: [http://a/k,http://b/k],n: 1}",
		 "{e: [http://a,http://b],n: 1}"},
		{"# [ was HTTP://a/k\n- http://b/k,k",
		 "# [ was http://a\n- http://b"},
		{"- \"http://a/k\\\n   k\"", "- \"https://removed.invalid\""},
		{"a: {w: http://a/k, p: http://b/k}\nb: http://c/k,k",
		 "a: {w: http://a, p: http://b}\nb: http://c"},
		{"- http://[::1]:1/k", "- http://[::1]:1"},
		{"# smtps://me:word@mail:465/k\n", "# smtps://mail:465\n"},
		{"# 'postgresql://u:p@db/d?password=p'", "# 'postgresql://db'"},
		{"[git+ssh://u:p@a/k,WSS://b?k]", "[git+ssh://a,wss://b]"},
		{"[smtps://me:pa,ss@mail,a://u@b/k,c]",
		 "[smtps://mail,a://b,c]"},
		{"name: \"see ipfs://x/y\"", "name: \"see ipfs://x\""},
		{"# postgres://u:p@a:1,b:2/d", "# https://removed.invalid"},
		{"\"amqp:\\/\\/u:p@a\"", "\"https://removed.invalid\""},
		{"\"http:\\/\\/a\\/k\"", "\"https://removed.invalid\""},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		char out[128] = "";
		struct writer w;

		writer_init(&w, out, sizeof(out) - 1);
		assert_int_equal(backup_redact(&w, CASES[i][0]) > 0, i > 0);
		assert_string_equal(out, CASES[i][1]);
	}
}

static void secrets_may_name_only_key_and_mail_files(void **state)
{
	static const char *const PATHS[] = {"keys/payer.key",
					    "mail/password",
					    "mail/reminders/a.off",
					    "site-files/site.logo",
					    "site-files/../keys/sign.log",
					    "mail/../keys/sign.log",
					    "mail/..",
					    "mail/",
					    "mail/reminders/..",
					    "mail/a/b",
					    "keys/sign.log",
					    "keys/../a.key",
					    "../ab/c.key",
					    "keys/.key",
					    "genesis.json"};
	const struct key_file key = {.form = KEY_FORM_CLEAR,
				     .kind = KEY_ED25519};
	const struct public_key other = {{1}};
	uint8_t raw[KEY_FILE_MAX], room[1024];
	const struct bytes file = {raw, key_file_encode(raw, &key)};

	(void)state;
	for (size_t i = 0; i < sizeof(PATHS) / sizeof(PATHS[0]); i++) {
		struct bytes files = {room, 0};
		struct writer w;

		writer_init(&w, room, sizeof(room));
		backup_record_write(&w, text_of("keys/node.key"), file);
		backup_record_write(&w, text_of(PATHS[i]), file);
		files.size = w.size;
		assert_int_equal(backup_secrets_hold(files, &key.public_key),
				 i < 4);
		assert_false(backup_secrets_hold(files, &other));
	}
}

TEST_SUITE(test_backup)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(pages_return_the_same_results_as_the_store),
		cmocka_unit_test(
			any_changed_byte_and_any_other_length_is_refused),
		cmocka_unit_test(
			encrypted_contents_may_end_anywhere_in_a_segment),
		cmocka_unit_test(key_sizes_are_limited_to_those_a_node_writes),
		cmocka_unit_test(a_file_created_meanwhile_is_not_overwritten),
		cmocka_unit_test(
			credentials_are_removed_from_every_form_of_url),
		cmocka_unit_test(
			a_view_is_taken_when_its_last_block_is_certified),
		cmocka_unit_test(secrets_may_name_only_key_and_mail_files),
	};
	int failed;

	if (crypto_init() || !mkdtemp(dir) ||
	    file_path(path, dir, "genesis.json") ||
	    file_create(path, "{}", 2, 0600, NULL) ||
	    file_path(path, dir, "backup"))
		return 1;
	failed = cmocka_run_group_tests(tests, NULL, NULL);
	return file_remove_tree(dir, "genesis.json", NULL) || rmdir(dir) ||
	       failed;
}
