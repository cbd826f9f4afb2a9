/* Tests of member names: their syntax, their folded form and their
 * directory. */
#include "base/hex.h"
#include "crypto/hash.h"
#include "governance/members/directory.h"
#include "governance/node_label.h"
#include "tests/unit/support/members_fixture.h"

#include <stdio.h>
#include <string.h>
#include <utf8proc.h>

#include "tests/unit/support/suite.h"

/* The digest was computed with Python's unicodedata, from SPEC members 2.2. A
 * utf8proc that fails this test would make its node diverge from the network.
 * The marks around each code point make the result depend on its combining
 * class. */
static void the_fold_of_every_code_point_is_pinned(void **state)
{
	char hex[2 * HASH_BYTES + 1];
	struct hasher hasher;
	struct hash digest;

	(void)state;
	hasher_init(&hasher, "test/folds");
	for (int32_t code = 0; code <= 0x10ffff; code++) {
		char folded[NAME_FOLDED_BYTES];
		uint8_t name[8];
		utf8proc_ssize_t size = utf8proc_encode_char(0x345, name);

		size += utf8proc_encode_char(code, name + size);
		size += utf8proc_encode_char(0x323, name + size);
		if (!name_fold(folded, (struct bytes){name, (size_t)size}))
			continue;
		hasher_add(&hasher, folded, strlen(folded) + 1);
		assert_true(strlen(folded) - 4 <= 11 * ((size_t)size - 4));
	}
	hasher_final(&hasher, &digest);
	hex_encode(hex, digest.b, HASH_BYTES);
	assert_string_equal(hex, "6e47e7d94b873bf07271e73ece1cf9b2edac6707bfbf1"
				 "555069fffa612bc1fa6");
}

static void spellings_of_one_name_fold_alike(void **state)
{
	static const char *const PAIRS[][2] = {
		{"Ann Lee", " ann   LEE "},
		{"Ann Lee", "Ａｎｎ\u3000\u00a0Lee"},
		{"Zoë", "ZOE\u0308"},
		{"Οδυσσεύς", "ΟΔΥΣΣΕΎΣ"},
		{"김", "\u1100\u1175\u11b7"},
		{"\u0639\u0644\u06cc\u200c\u0631", "\u0639\u0644\u06cc\u0631"},
		{"Ada Facade", "ADA FACADE"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(PAIRS) / sizeof(PAIRS[0]); i++) {
		char folded[2][NAME_FOLDED_BYTES];

		for (size_t k = 0; k < 2; k++) {
			assert_int_equal(name_check(words(PAIRS[i][k]), NULL),
					 ERR_OK);
			assert_true(name_fold(folded[k], words(PAIRS[i][k])));
		}
		assert_string_equal(folded[0], folded[1]);
	}
}

static void invisible_and_key_like_names_are_refused(void **state)
{
	static const char *const BAD[] = {
		"",	    "\u3000 ",	  "a\nb",	  "a\xff",
		"a\u200fb", "a\u00adb",	  "\u3164",	  "a\u2800",
		"a\ufe0f",  "a\u200db",	  "\u200c\u0639", "\u0639\u200c\u200c",
		"\ue000",   "\U0001fae0", "D04AB232742B", "ｄ04ab232742b",
	};

	(void)state;
	for (size_t i = 0; i < sizeof(BAD) / sizeof(BAD[0]); i++)
		assert_int_equal(name_check(words(BAD[i]), NULL), ERR_BAD_NAME);
}

static void the_longest_fold_fits(void **state)
{
	char name[LIMIT_NAME_BYTES + 2] = "", folded[NAME_FOLDED_BYTES];

	(void)state;
	for (size_t i = 0; i < LIMIT_NAME_BYTES; i += 3)
		memcpy(name + i, "\ufdfa", 4);
	assert_true(name_fold(folded, words(name)));
	assert_int_equal(strlen(folded), NAME_FOLDED_BYTES - 1);
	name[LIMIT_NAME_BYTES] = 'x';
	assert_false(name_fold(folded, words(name)));
}

#define HOLDERS 700u

static void the_directory_agrees_with_a_plain_list(void **state)
{
	static char names[HOLDERS][LIMIT_NAME_BYTES + 1];
	struct directory d = {0};

	(void)state;
	for (uint32_t step = 0; step < 20 * HOLDERS; step++) {
		uint32_t account = step < HOLDERS ? step : step * 37 % HOLDERS;
		char *name = names[account];

		if (*name)
			assert_int_equal(directory_first(&d, words(name)),
					 account);
		assert_string_equal(directory_name(&d, account), name);
		directory_set(&d, account, words(""));
		assert_int_equal(directory_first(&d, words(name)), NO_ACCOUNT);
		snprintf(name, sizeof(names[0]), "n%0*u", (int)(step % 95),
			 step);
		directory_set(&d, account, words(name));
	}
	assert_true(d.texts_size <=
		    (size_t)HOLDERS * 2 * (LIMIT_NAME_BYTES + 2));
	directory_fini(&d);
}

static void assert_label(const char *name, const char *expected)
{
	struct public_key key = {{0xd4, 0xbb, 0x92}};
	char label[NODE_LABEL_BYTES];

	key.b[PUBLIC_KEY_BYTES - 2] = 0xbd;
	key.b[PUBLIC_KEY_BYTES - 1] = 0x65;
	assert_ptr_equal(node_label(label, name, &key), label);
	assert_string_equal(label, expected);
}

static void a_label_without_a_name_is_the_short_key(void **state)
{
	(void)state;
	assert_label("node0", "node0 (d4bb92…bd65)");
	assert_label("", "d4bb92…bd65");
	assert_label(NULL, "d4bb92…bd65");
}

#define BYTES_29 "abcdefghijklmnopqrstuvwxyz012"

static void a_label_truncates_a_name_between_characters(void **state)
{
	(void)state;
	assert_label(BYTES_29 "345", BYTES_29 "345 (d4bb92…bd65)");
	assert_label(BYTES_29 "3456", BYTES_29 "345 (d4bb92…bd65)");
	assert_label(BYTES_29 "€x", BYTES_29 "€ (d4bb92…bd65)");
	assert_label(BYTES_29 "3€", BYTES_29 "3 (d4bb92…bd65)");
	assert_label(BYTES_29 "34é", BYTES_29 "34 (d4bb92…bd65)");
	assert_label(BYTES_29 "\U0001f600", BYTES_29 " (d4bb92…bd65)");
}

static void a_label_replaces_control_characters_with_spaces(void **state)
{
	(void)state;
	assert_label("x\ny\rz\033[m", "x y z [m (d4bb92…bd65)");
	/* U+0085 (next line), U+2028 (line separator) and invalid UTF-8. */
	assert_label("w\xc2\x85x\xe2\x80\xa8y\xffz", "w x y z (d4bb92…bd65)");
}

TEST_SUITE(test_member_names)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_fold_of_every_code_point_is_pinned),
		cmocka_unit_test(spellings_of_one_name_fold_alike),
		cmocka_unit_test(invisible_and_key_like_names_are_refused),
		cmocka_unit_test(the_longest_fold_fits),
		cmocka_unit_test(the_directory_agrees_with_a_plain_list),
		cmocka_unit_test(a_label_without_a_name_is_the_short_key),
		cmocka_unit_test(a_label_truncates_a_name_between_characters),
		cmocka_unit_test(
			a_label_replaces_control_characters_with_spaces),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
