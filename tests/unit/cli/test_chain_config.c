/* What `chain deploy` writes into configurations, and takes from files; how the
 * doctor knows a contract. */
#include "cli/evm/chain_config.h"
#include "cli/evm/contract_code.h"
#include "cli/evm/chain_members.h"
#include "cli/evm/limits_spec.h"

#include "base/files.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define A(digit) "\"0x" digit "00000000000000000000000000000000000000\"\n"
#define ADDRESSES(blanks, gateway)                                             \
	blanks "  gateway: " A(gateway) blanks "  treasury: " A("02") blanks   \
		"  vault: " A("03") blanks "  parameters: " A("04") blanks     \
		"  token: " A("05")
/* What is written, and what somebody else may have. */
#define ENTRY(blanks)                                                          \
	blanks "- chain_id: 5\n" blanks "  endpoints:\n" blanks                \
	       "    - \"http://h/\\\"k\"\n" ADDRESSES(blanks, "01") blanks     \
		"  payer: pays\n" blanks "  start_block: 7\n"
#define OTHER(blanks, id, gateway)                                             \
	blanks "- endpoints: [\"http://x\"]\n" ADDRESSES(blanks, gateway)      \
		blanks "  chain_id: " id " # his\n"

static const struct chain_section SECTION = {
	.chain = 5,
	.end_point = "http://h/\"k",
	.contracts = {.gateway = {{1}},
		      .treasury = {{2}},
		      .vault = {{3}},
		      .parameters = {{4}},
		      .token = {{5}}},
	.payer = "pays",
	.start_block = 7,
};

static const struct {
	const char *name, *before, *after;
	enum err error;
	bool added;
} CASES[] = {
	{"an empty file", "", "main_chain:\n" ENTRY("  "), ERR_OK, true},
	{"a file whose last line has no end", "# mine\nlisten: \"a\"",
	 "# mine\nlisten: \"a\"\nmain_chain:\n" ENTRY("  "), ERR_OK, true},
	{"an empty list", "main_chain: []\nrole: auto\n",
	 "main_chain:\n" ENTRY("  ") "role: auto\n", ERR_OK, true},
	{"another chain at the margin, which stays the main chain",
	 "main_chain: # ours\n# and\n" OTHER("", "55", "01") "\n# of role\n"
							     "role: auto\n",
	 "main_chain: # ours\n# and\n" OTHER("", "55", "01")
		 ENTRY("") "\n# of role\nrole: auto\n",
	 ERR_OK, true},
	{"the same again", "main_chain:\n" OTHER("  ", "5", "01"), NULL, ERR_OK,
	 false},
	{"another gateway for this chain",
	 "main_chain:\n" OTHER("  ", "5", "09"), NULL, ERR_CONFIG, false},
	{"the second of two",
	 "main_chain:\n" OTHER("    ", "4", "09")
		 OTHER("    ", "5", "01") "role: auto\n",
	 NULL, ERR_OK, false},
	{"a file that no node would take", "listne: a\n", NULL, ERR_CONFIG,
	 false},
};

static char folder[] = "/tmp/bcai-config-XXXXXX";
static char path[64];

static void write_text(const char *text)
{
	FILE *f = fopen(path, "w");

	assert_non_null(f);
	fputs(text, f);
	fclose(f);
	assert_int_equal(chmod(path, 0640), 0);
}

static void assert_text(const char *text)
{
	uint8_t *data;
	struct stat st;
	size_t size;

	assert_int_equal(file_read(&data, &size, path, 1 << 16, NULL), ERR_OK);
	assert_string_equal((char *)data, text);
	free(data);
	assert_int_equal(stat(path, &st), 0);
	assert_int_equal(st.st_mode & 0777, 0640);
}

static void a_chain_is_added_and_all_else_stays(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct err_text text = {""};
		bool added;

		print_message("%s\n", CASES[i].name);
		write_text(CASES[i].before);
		assert_int_equal(
			chain_config_add(path, &SECTION, &added, &text),
			CASES[i].error);
		assert_int_equal(added, CASES[i].added);
		assert_text(CASES[i].after ? CASES[i].after : CASES[i].before);
	}
}

static void a_link_stays_one(void **state)
{
	struct err_text text = {""};
	char link[sizeof(path) + 8];
	struct stat st;
	bool added;

	(void)state;
	snprintf(link, sizeof(link), "%s.link", path);
	write_text(CASES[0].before);
	assert_int_equal(symlink(path, link), 0);
	assert_int_equal(chain_config_add(link, &SECTION, &added, &text),
			 ERR_OK);
	assert_true(added);
	assert_text(CASES[0].after);
	assert_int_equal(lstat(link, &st), 0);
	assert_true(S_ISLNK(st.st_mode));
	assert_int_equal(unlink(link), 0);
}

/* Before contracts are made and paid for. */
static void what_cannot_be_added_is_told_before(void **state)
{
	struct err_text text = {""};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		print_message("%s\n", CASES[i].name);
		write_text(CASES[i].before);
		assert_int_equal(chain_config_check(path, 5, &text),
				 CASES[i].added ? ERR_OK : ERR_CONFIG);
		assert_text(CASES[i].before);
	}
	unlink(path);
	assert_int_equal(chain_config_check(path, 5, &text), ERR_OK);
	assert_int_equal(chain_config_check("/no/such/config.yaml", 5, &text),
			 ERR_NOT_FOUND);
}

static void what_was_added_is_known_again(void **state)
{
	struct err_text text = {""};
	struct config_set *set = config_new();
	const struct config_chain *chain;
	bool added;

	(void)state;
	unlink(path);
	assert_int_equal(chain_config_add(path, &SECTION, &added, &text),
			 ERR_OK);
	assert_true(added);
	assert_int_equal(chain_config_add(path, &SECTION, &added, &text),
			 ERR_OK);
	assert_false(added);
	chain = chain_config_read(set, path, 5);
	assert_non_null(chain);
	assert_string_equal(chain->endpoints[0], "http://h/\"k");
	config_free(&set);
	set = config_new();
	assert_null(chain_config_read(set, path, 6));
	config_free(&set);
}

#define SMALL "0x0100000000000000000000000000000000000000"
#define LARGE "0x0900000000000000000000000000000000000000"

static const struct {
	const char *lines;
	const char *says; /* NULL: it is good */
} MEMBERS[] = {
	{"address,weight\n" LARGE ",3\r\n\n" SMALL ",4\n", NULL},
	{"Weight;Address\r\n3;" LARGE "\r\n4;" SMALL, NULL},
	{SMALL "\n", ":1:"},
	{SMALL ",0\n", "weight 0"},
	{SMALL ",1\n" SMALL ",2\n", ":2:"},
	{"0x0000000000000000000000000000000000000000,1\n", "zero"},
	{"\n", "is empty"},
	{"address,weight\n", "no validator"},
};

static void members_stand_in_order_and_once(void **state)
{
	struct members m;

	(void)state;
	for (size_t i = 0; i < sizeof(MEMBERS) / sizeof(MEMBERS[0]); i++) {
		struct err_text text = {""};
		enum err e;

		write_text(MEMBERS[i].lines);
		e = members_read(&m, path, &text);
		assert_int_equal(e, MEMBERS[i].says ? ERR_USAGE : ERR_OK);
		if (MEMBERS[i].says)
			assert_non_null(strstr(text.text, MEMBERS[i].says));
		if (e)
			continue;
		assert_int_equal(m.count, 2);
		assert_int_equal(m.list[0].address.b[0], 1);
		assert_int_equal(m.list[0].weight, 4);
		assert_int_equal(m.list[1].address.b[0], 9);
	}
}

/* The constructor stores one immutable at offsets 1 and 34 of 68 bytes. */
static void code_is_known_whatever_was_put_into_it(void **state)
{
	const uint8_t creation[96] = {
		0x5f, 0x39, 0x5f, 0x81,	       0x81,	 0x60, 1,  0x01,
		0x52, 0x60, 34,	  0x01,	       0x52,	 0x60, 68, 0x5f,
		0xf3, 0xfe, 0x7f, [51] = 0x7f, [84] = 5, 6};
	const struct bytes made = {creation, sizeof(creation)};
	uint8_t code[68];
	const struct bytes whole = {code, sizeof(code)};

	(void)state;
	memcpy(code, creation + 18, sizeof(code));
	code[32] = code[65] = 9;
	assert_true(contract_code_is_made_by(made, whole));
	assert_true(contract_code_is_made_with(made, whole,
					       (struct bytes){code + 1, 32}));
	assert_false(contract_code_is_made_with(made, whole,
						(struct bytes){code, 32}));
	for (size_t i = 0; i < sizeof(code); i++) {
		assert_false(contract_code_is_made_by(made,
						      (struct bytes){code, i}));
		code[i] ^= 1;
		assert_false(contract_code_is_made_by(made, whole));
		code[i] ^= 1;
	}
	assert_false(
		contract_code_is_made_by((struct bytes){creation, 9}, whole));
}

static int make_folder(void **state)
{
	(void)state;
	if (!mkdtemp(folder))
		return -1;
	snprintf(path, sizeof(path), "%s/file", folder);
	return 0;
}

static void a_limit_with_a_unit_uses_the_decimals(void **state)
{
	static const struct {
		const char *amount;
		int decimals;
		const char *base_units; /* NULL: rejected */
	} LIMITS[] = {
		{"2.5tokens", 6, "2500000"},
		{"2.5 Tokens", 6, "2500000"},
		{"1token", 18, "1000000000000000000"},
		{"7tokens", 0, "7"},
		{"10", 6, "10"},
		{"10e18", 6, "10000000000000000000"},
		{"10", DECIMALS_UNKNOWN, "10"},
		{"10tokens", DECIMALS_UNKNOWN, NULL},
		{"0.0000001tokens", 6, NULL},
		{"1e3tokens", 6, NULL},
		{"1,000tokens", 6, NULL},
		{"10coins", 18, NULL},
		{"tokens", 18, NULL},
		{"6000000000000000tokens", 18, NULL},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(LIMITS) / sizeof(LIMITS[0]); i++) {
		char digits[U256_TEXT_BYTES];
		struct err_text text;
		struct u256 most;
		enum err e =
			limits_parse_amount(&most, LIMITS[i].amount, "token",
					    LIMITS[i].decimals, &text);

		assert_int_equal(e, LIMITS[i].base_units ? ERR_OK : ERR_USAGE);
		if (e)
			continue;
		u256_format(digits, &most);
		assert_string_equal(digits, LIMITS[i].base_units);
	}
}

static int remove_folder(void **state)
{
	(void)state;
	unlink(path);
	return rmdir(folder);
}

TEST_SUITE(test_chain_config)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_chain_is_added_and_all_else_stays),
		cmocka_unit_test(a_link_stays_one),
		cmocka_unit_test(what_cannot_be_added_is_told_before),
		cmocka_unit_test(what_was_added_is_known_again),
		cmocka_unit_test(members_stand_in_order_and_once),
		cmocka_unit_test(code_is_known_whatever_was_put_into_it),
		cmocka_unit_test(a_limit_with_a_unit_uses_the_decimals),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
