/* Tests of a validator's export file. It is read back completely or reported as
 * corrupt. */
#include "storage/exportfile.h"

#include "base/arena.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

static const struct export_file SAMPLE = {
	.is = {{{1, 2, 3}}, {{4, 5, 6}}},
	.part = {
		[EXPORT_GENESIS] = {(const uint8_t *)"{}", 2},
		[EXPORT_PEERS] = {(const uint8_t *)"[]\n", 3},
		[EXPORT_SIGN_LOG] = {(const uint8_t *)"log", 3},
		[EXPORT_NODE_KEY] = {(const uint8_t *)"key", 3},
	}};

static void an_export_is_read_back_unchanged(void **state)
{
	struct export_file f;
	uint8_t *data;
	size_t size;

	(void)state;
	export_file_write(&data, &size, &SAMPLE);
	assert_int_equal(export_file_read(&f, (struct bytes){data, size}, NULL),
			 ERR_OK);
	assert_memory_equal(&f.is, &SAMPLE.is, sizeof(f.is));
	for (int i = 0; i < EXPORT_PARTS; i++) {
		assert_int_equal(f.part[i].size, SAMPLE.part[i].size);
		if (f.part[i].size > 0)
			assert_memory_equal(f.part[i].data, SAMPLE.part[i].data,
					    f.part[i].size);
	}
	free(data);
}

static void only_retired_keys_need_format_version_2(void **state)
{
	struct export_file with = SAMPLE, f;
	uint8_t *data;
	size_t size;

	(void)state;
	export_file_write(&data, &size, &SAMPLE);
	assert_memory_equal(data, "bcaimove\0\0\0\1", 12);
	free(data);
	with.retired_keys = (struct bytes){(const uint8_t *)"old", 3};
	export_file_write(&data, &size, &with);
	assert_memory_equal(data, "bcaimove\0\0\0\2", 12);
	assert_int_equal(export_file_read(&f, (struct bytes){data, size}, NULL),
			 ERR_OK);
	assert_int_equal(f.retired_keys.size, 3);
	assert_memory_equal(f.retired_keys.data, "old", 3);
	free(data);
}

static void only_trustee_seeds_need_format_version_3(void **state)
{
	struct export_file with = SAMPLE, f;
	uint8_t *data;
	size_t size;

	(void)state;
	with.seeds = (struct bytes){(const uint8_t *)"seed", 4};
	for (size_t retired = 0; retired <= 3; retired += 3) {
		with.retired_keys =
			(struct bytes){(const uint8_t *)"old", retired};
		export_file_write(&data, &size, &with);
		assert_memory_equal(data, "bcaimove\0\0\0\3", 12);
		assert_int_equal(
			export_file_read(&f, (struct bytes){data, size}, NULL),
			ERR_OK);
		assert_int_equal(f.retired_keys.size, retired);
		assert_int_equal(f.seeds.size, 4);
		assert_memory_equal(f.seeds.data, "seed", 4);
		free(data);
	}
}

static void every_corruption_is_detected(void **state)
{
	struct export_file f;
	struct err_text text;
	uint8_t *data;
	size_t size;

	(void)state;
	export_file_write(&data, &size, &SAMPLE);
	for (size_t cut = 0; cut < size; cut++) {
		/* A separate allocation, so that a read past the end can be
		 * detected. */
		uint8_t *part = mem_copy(data, cut);

		assert_int_equal(
			export_file_read(&f, (struct bytes){part, cut}, &text),
			ERR_CHECK_FAILED);
		assert_non_null(strstr(text.text, cut < 8 ? "not made by"
							  : "is truncated"));
		free(part);
	}
	for (size_t i = 0; i < 8 * size; i++) {
		enum err e;

		data[i / 8] ^= (uint8_t)(1u << i % 8);
		e = export_file_read(&f, (struct bytes){data, size}, &text);
		if (e != ERR_CHECK_FAILED && e != ERR_DATA_NEWER)
			fail_msg("bit %zu: %d", i, e);
		data[i / 8] ^= (uint8_t)(1u << i % 8);
	}
	free(data);
}

/* Anyone can compute a valid checksum. */
static void a_file_without_a_key_is_refused(void **state)
{
	static const enum export_part NEEDED[] = {
		EXPORT_GENESIS, EXPORT_SIGN_LOG, EXPORT_NODE_KEY};

	(void)state;
	for (int i = 0; i < 3; i++) {
		struct export_file f = SAMPLE;
		struct err_text text;
		uint8_t *data;
		size_t size;

		f.part[NEEDED[i]].size = 0;
		export_file_write(&data, &size, &f);
		assert_int_equal(
			export_file_read(&f, (struct bytes){data, size}, &text),
			ERR_CHECK_FAILED);
		assert_non_null(
			strstr(text.text, export_part_info(NEEDED[i])->name));
		free(data);
	}
}

TEST_SUITE(test_exportfile)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_export_is_read_back_unchanged),
		cmocka_unit_test(only_retired_keys_need_format_version_2),
		cmocka_unit_test(only_trustee_seeds_need_format_version_3),
		cmocka_unit_test(every_corruption_is_detected),
		cmocka_unit_test(a_file_without_a_key_is_refused),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
