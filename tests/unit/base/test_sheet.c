/* Tests of text files and tables in the encodings and formats that users
 * supply. Each input yields the right value or an error with its line
 * number. */
#include "base/cell.h"
#include "base/note_limit.h"
#include "base/numeral.h"
#include "base/sheet.h"
#include "base/text.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define RAW(s)	    ((struct bytes){(const uint8_t *)(s), sizeof(s) - 1})
#define COUNT(list) (sizeof(list) / sizeof((list)[0]))

static void every_form_of_unicode_gives_the_same_text(void **state)
{
	const struct bytes FORMS[] = {
		RAW("Zoë\n"),
		RAW("Zoë\r\n"),
		RAW("Zoë\r"),
		RAW("Zoë\r\r\n"),
		RAW("Zoë\n\x1a"),
		RAW("\xef\xbb\xbfZoë\n"),
		RAW("Zoë\n\xef\xbb\xbf"),
		RAW("\xff\xfeZ\0o\0\xeb\0\r\0\n\0"),
		RAW("\xfe\xff\0Z\0o\0\xeb\0\n"),
		RAW("\xff\xfe\0\0Z\0\0\0o\0\0\0\xeb\0\0\0\n\0\0\0"),
		RAW("\0\0\xfe\xff\0\0\0Z\0\0\0o\0\0\0\xeb\0\0\0\n"),
	};

	(void)state;
	for (size_t i = 0; i < 2 * COUNT(FORMS); i++) {
		char *plain;

		/* Naming a code page does not affect Unicode input. */
		if (text_decode(&plain, FORMS[i / 2], "f",
				i % 2 ? "windows-1252" : NULL, NULL))
			fail_msg("form %zu is refused", i / 2);
		assert_string_equal(plain, "Zoë\n");
		assert_int_equal(text_is_plain(FORMS[i / 2]), i < 2);
		free(plain);
	}
}

static void other_encodings_are_converted_by_name_or_refused(void **state)
{
	const struct {
		struct bytes raw;
		const char *encoding, *want;
	} CASES[] = {
		{RAW("Zo\xeb \x80"), "windows-1252", "Zoë €"},
		{RAW("Zo\x91"), "macintosh", "Zoë"},
		{RAW("\xe3\xef"), "windows-1255", "דן"},
		{RAW("\x14\x04\x30\x04"), "utf-16le", "Да"},
		{RAW("\0Z\0o\0\xeb"), "utf-16be", "Zoë"},
		/* UTF-16 without a mark, even if it is valid UTF-8. */
		{RAW("\x14\x04\x30\x04"), NULL, "save the file as UTF-8"},
		{RAW("\x14\x04\x30\x04"), "windows-1252", "a control byte"},
		{RAW("Z\0o\0"), TEXT_ENCODING_UNNAMED, "--encoding utf-16le"},
		{RAW("\0Z\0o"), TEXT_ENCODING_UNNAMED, "--encoding utf-16be"},
		{RAW("\xeb\0o\0"), TEXT_ENCODING_UNNAMED,
		 "--encoding utf-16le"},
		{RAW("\x04\x14"), TEXT_ENCODING_UNNAMED,
		 "utf-16le or utf-16be"},
		/* Only a mark overrides a named UTF-16 or UTF-32. */
		{RAW("`O}Y"), "utf-16le", "你好"},
		{RAW("O`Y}"), "UTF16BE", "你好"},
		{RAW("`O}Y"), "utf-32le", "not valid in utf-32le"},
		{RAW("\xef\xbb\xbfZoë"), "utf-16le", "Zoë"},
		{RAW("\0\0\0Z"), NULL, "save the file as UTF-8"},
		{RAW("a\rZo\xeb\r"), NULL,
		 "f:2: found a byte that is not valid in UTF-8"},
		{RAW("Zo\xeb"), TEXT_ENCODING_UNNAMED, "--encoding"},
		{RAW("Zo\xeb"), "klingon", "unknown encoding \"klingon\""},
		{RAW("one\ntwo\0three"), NULL, "f:2: found a control byte"},
		{RAW("\xff\xfeZ\0\n\0o"), NULL,
		 "f:2: found a byte that is not valid in UTF-16"},
		{RAW("\xed\xa0\x80"), NULL, "f:1: found a byte"},
		{RAW("PK\3\4\0xl/workbook.xml"), NULL, "a workbook as CSV"},
		{RAW("%PDF-1.7\n%\xe2\xe3"), NULL, "f:2: found a byte"},
		{RAW("{\\rtf1 words}"), NULL, ".rtf"},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(CASES); i++) {
		struct err_text why;
		char *plain;

		if (!text_decode(&plain, CASES[i].raw, "f", CASES[i].encoding,
				 &why))
			assert_string_equal(plain, CASES[i].want);
		else if (!strstr(why.text, CASES[i].want))
			fail_msg("%s, not %s", why.text, CASES[i].want);
		free(plain);
	}
}

static void numbers_are_exact_or_refused(void **state)
{
	static const struct {
		const char *word;
		uint64_t point, comma; /* thousandths; 0: refused */
	} CASES[] = {
		{"+007", 7000, 7000},
		{"1.234", 1234, 1234000},
		{"1,234", 1234000, 1234},
		{"0.234", 234, 0},
		{"1234,567", 0, 1234567},
		{"1.234,5", 0, 1234500},
		{"1\u202f234,5", 0, 1234500},
		{"1’234.50000", 1234500, 0},
		{"12,34,567", 1234567000, 0},
		{".5", 500, 0},
		{"18446744073709551.615", UINT64_MAX, 0},
		{"18446744073709551.617", 0, 0},
		{"340282366920938463463374607431768211457", 0, 0},
		{"1.0001", 0, 0},
		{"1.02.2026", 0, 0},
		{"1 2", 0, 0},
		{"1.2E+11", 0, 0},
		{"1e+05", 100000000, 100000000},
		{"1,25E+01", 0, 12500},
		{"5e-03", 5, 5},
		{"-1", 0, 0},
		{"5%", 0, 0},
	};

	(void)state;
	for (size_t i = 0; i < 2 * COUNT(CASES); i++) {
		struct numeral n;
		uint64_t value;

		if (!numeral_read(&n, CASES[i / 2].word, i % 2 ? ',' : '.') ||
		    !numeral_scale(&value, n, 3))
			value = 0;
		if (value != (i % 2 ? CASES[i / 2].comma : CASES[i / 2].point))
			fail_msg("%s", CASES[i / 2].word);
	}
}

static char notes[8192];

static void keep_note(const char *sentence)
{
	const size_t used = strlen(notes);

	snprintf(notes + used, sizeof(notes) - used, "%s\n", sentence);
}

/* The rows as "name=thousandths ", or the error text. */
static const char *outcome(const char *file, char decimal, bool header_optional)
{
	static const struct sheet_column COLUMNS[] = {
		{"name|fullname", SHEET_REQUIRED | SHEET_FILLED},
		{"stake", SHEET_FILLED | SHEET_NUMBERS},
	};
	const struct sheet_format format = {.columns = COLUMNS,
					    .column_count = 2,
					    .header_optional = header_optional,
					    .decimal = decimal,
					    .note = keep_note};
	const struct bytes raw = {(const uint8_t *)file, strlen(file)};
	static struct err_text said;
	char *at = said.text;
	struct sheet *s;

	*at = *notes = '\0';
	if (sheet_parse(&s, raw, "f", &format, &said))
		return said.text;
	for (size_t row = 0; row < sheet_rows(s); row++) {
		const char *name = sheet_cell(s, row, 0);
		struct bytes identity = {(const uint8_t *)name, strlen(name)};
		uint64_t stake;

		if (sheet_number(s, &stake, row, 1, 3, &said) ||
		    sheet_once(s, row, 0, identity, &said))
			break;
		if (row < 4)
			at += sprintf(at, "%s=%llu ", name,
				      (unsigned long long)stake);
	}
	sheet_free(&s);
	return said.text;
}

static void every_format_of_a_table_gives_the_same_rows(void **state)
{
	static const char *const FILES[] = {
		"name,stake\nann,1200\nbo,2.5",
		"name;stake\r\nann;1.200\r\nbo;2,5\r\n",
		"name\tstake\nann\t1,200\nbo\t2.5\n",
		"name|stake\nann|1 200\nbo|2,50\n",
		"sep=:\nname:stake\nann:1200\nbo:2.5\n",
		"\"name\",\"stake\"\n\"ann\",\"1.200\"\n\"bo\",\"2,5\"",
		" STAKE , Full Name \n 1200 , \"ann\" \n2.5,bo\u00a0\n",
		",name,note,stake\n1,ann,\"a;b,\n\"\"c\"\"\",1200\n2,bo,,2.5\n",
		"Members, 2026;\n;\nname;stake\nann;1200\n\n;\nbo;2,5\n;\n",
		"name,stake\nann,1200\nName,STAKE\nbo,2.5\n",
		"name,stake\nann,1200,\nbo,2.5,\n",
		"name,stake,note\nann,1200\nbo,2.5,5\" disk\n",
		"name,stake\nann,1200\n\xef\xbb\xbfname,stake\nbo,2.5\n",
	};

	(void)state;
	for (size_t i = 0; i < COUNT(FILES); i++)
		assert_string_equal(outcome(FILES[i], 0, false),
				    "ann=1200000 bo=2500 ");
	assert_string_equal(outcome("ann;1\nbo;2\n", 0, true),
			    "ann=1000 bo=2000 ");
	assert_string_equal(outcome("name\nLee, Ann\n", 0, false),
			    "Lee, Ann=0 ");
	assert_string_equal(
		outcome("name\n'=1\n'007\n't Hart\n''+\n", 0, false),
		"=1=0 007=0 't Hart=0 '+=0 ");
}

static void the_decimal_mark_is_inferred_or_must_be_given(void **state)
{
	static const char OPEN[] = "name;stake\na;1.200\n";

	(void)state;
	assert_non_null(strstr(outcome(OPEN, 0, false),
			       "f:2: stake 1.200 is ambiguous"));
	assert_string_equal(outcome(OPEN, '.', false), "a=1200 ");
	assert_string_equal(outcome(OPEN, ',', false), "a=1200000 ");
	assert_string_equal(outcome("name,stake\na,1.200\n", 0, false),
			    "a=1200 ");
}

static void an_error_in_a_table_names_its_line(void **state)
{
	static const struct {
		const char *file, *want;
	} CASES[] = {
		{"\n \n", "f is empty"},
		{"ann,1\n", "f:1: no header"},
		{"[{\"name\": \"a\"}]", "f:1: the file is JSON"},
		{"\nwho,stake\n", "f:2: the header has no column \"name\""},
		{"ann;Name\nbo;Name\ncy;Chair\n", "f:2: this row and line 1"},
		{"name,stake,Stake\n", "f:1: two columns"},
		{"sep=;\nname;stake\na;\n", "f:3: stake is empty"},
		{"name,stake\n\"a\nb\",1\n,2\n", "f:4: name is empty"},
		{"name,stake\na\n", "f:2: the row ends before"},
		{"name,stake\na,1,5\n",
		 "f:2: the row has 3 cells but the header has 2"},
		{"name,stake,note\na,1,\nb,1,5,\n",
		 "f:3: the row has 4 cells but the header has 3"},
		{"name,stake,note\na,1,5,\nb,1,\n",
		 "f:2: the row has 4 cells but the header has 3"},
		{"name,stake\n\"a,1\nb,2\n", "f:2: a quote"},
		{"name,stake\n\"a,1\n\"b\",2\n", "f:2: a quote"},
		{"name,stake\na,1\n\na,2\n",
		 "f:4: duplicate name \"a\", first seen on line 2"},
		{"name,stake\na,\"1,200\"\n", "f:2: stake 1,200 is ambiguous"},
		{"name;stake\na;1,5\nb;2.5\n",
		 "f:3: stake 2.5 is inconsistent with line 2"},
		{"name,stake\na,1E+11\n", "f:2: stake \"1E+11\" is not"},
		{"name,stake\na,0.0001\n", "f:2: stake 0.0001 has more than 3"},
		{"name,stake\na,1\nTotal:,1\n", "f:3: \"Total:\" looks like"},
		{"name,stake\na,1\nb,2\nTotal,3\nBudget,9\n",
		 "f:4: \"Total\" looks"},
		{"name,stake\na,1\nb,2.5\nTotal cost,3.5\n",
		 "f:4: \"Total cost\" looks"},
		{"name,stake\nGrand total,5\na,1\nb,4\n",
		 "f:2: \"Grand total\" looks"},
		{"name,note\n(text),(text)\na,b\n",
		 "f:2: \"(text)\" looks like a row"},
		{"name,ann,bo\nstake,1,2\n", "f:2: \"stake\" is a header"},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(CASES); i++) {
		const char *said = outcome(CASES[i].file, 0, false);

		if (strncmp(said, CASES[i].want, strlen(CASES[i].want)) != 0)
			fail_msg("%s, not %s", said, CASES[i].want);
	}
}

static void a_repeated_number_after_a_zero_is_no_total(void **state)
{
	(void)state;
	assert_non_null(
		strstr(outcome("name,stake\na,0\nb,5\nc,5\n", 0, false), "a="));
	assert_string_equal(notes, "");
}

static void doubtful_rows_and_columns_get_a_note(void **state)
{
	static const struct {
		const char *file, *want;
	} CASES[] = {
		{"name,stake\na,1\nb,2\nc,3\nd,9\n",
		 "f:4: this row is included"},
		{"name\na\nTotal\nb\n", "f:3: \"Total\" is included"},
		{"name\na\nb\nTotal: 2\n", "f:4: \"Total: 2\" is included"},
		{"name\n(text)\na\n", "f:2: \"(text)\" is included"},
		{"name,,stake\na,,1\nb,x,2\n", "f:3: ignoring column 2"},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(CASES); i++) {
		assert_non_null(strstr(outcome(CASES[i].file, 0, false), "a="));
		if (strncmp(notes, CASES[i].want, strlen(CASES[i].want)) != 0)
			fail_msg("%s, not %s", notes, CASES[i].want);
	}
	outcome("name,stake\na,5\nSuma Rao,5\nb,1\n", 0, false);
	assert_string_equal(notes, "");
}

static void notes_are_limited_for_each_kind(void **state)
{
	char file[1024] = "name,\n", *at = file + strlen(file);
	unsigned lines = 0;

	(void)state;
	for (unsigned i = 0; i < 50; i++)
		at += sprintf(at, "Total %u,\n", i);
	strcpy(at, "a,x\n");
	outcome(file, 0, false);
	for (at = notes; (at = strchr(at, '\n')); at++)
		lines++;
	assert_int_equal(lines, NOTES_PER_KIND + 2);
	assert_non_null(strstr(notes, NOTES_OMITTED));
	assert_non_null(strstr(notes, "ignoring column 2"));
}

static void times_are_distinguished_from_numbers_and_names(void **state)
{
	static const char *const TIMES[] = {
		"01.03.26 10:00", "2026-03-01T10:00:00Z", "3/1/26", "9:05 PM",
		"2026/03/01 9:05:00 AM GMT+1"};
	static const char *const OTHERS[] = {
		"1.000.000", "1.5", "3:1", "", "1.3.26 Picnic", "10:30 Yoga"};

	(void)state;
	for (size_t i = 0; i < COUNT(TIMES); i++)
		assert_true(cell_is_time(TIMES[i]));
	for (size_t i = 0; i < COUNT(OTHERS); i++)
		assert_false(cell_is_time(OTHERS[i]));
}

TEST_SUITE(test_sheet)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_form_of_unicode_gives_the_same_text),
		cmocka_unit_test(
			other_encodings_are_converted_by_name_or_refused),
		cmocka_unit_test(numbers_are_exact_or_refused),
		cmocka_unit_test(every_format_of_a_table_gives_the_same_rows),
		cmocka_unit_test(the_decimal_mark_is_inferred_or_must_be_given),
		cmocka_unit_test(an_error_in_a_table_names_its_line),
		cmocka_unit_test(a_repeated_number_after_a_zero_is_no_total),
		cmocka_unit_test(doubtful_rows_and_columns_get_a_note),
		cmocka_unit_test(notes_are_limited_for_each_kind),
		cmocka_unit_test(
			times_are_distinguished_from_numbers_and_names),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
