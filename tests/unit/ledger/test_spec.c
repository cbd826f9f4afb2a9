/* Tests of the tables in doc/spec against the code. Authors of clients rely on
 * the documented order, bounds and numbers. */
#include "base/arena.h"
#include "base/hex.h"
#include "counting/encoding.h"
#include "governance/bridge/mainchain.h"
#include "governance/elections/progress.h"
#include "governance/governance.h"
#include "governance/proposals/actions.h"
#include "governance/network_params.h"

#include <inttypes.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define PAGE_BYTES (1u << 20)

static char *page_of(const char *name)
{
	const char *top = getenv("srcdir");
	char path[512], *text = mem_alloc(PAGE_BYTES);
	FILE *f;

	snprintf(path, sizeof(path), "%s/doc/spec/%s.md", top ? top : ".",
		 name);
	f = fopen(path, "r");
	if (!f || fread(text, 1, PAGE_BYTES - 1, f) == 0)
		fail_msg("%s cannot be read", path);
	fclose(f);
	return text;
}

/* --- Tables --- */

struct table {
	FILE *out;
	char *text; /* of `out`, once it is closed */
	size_t size;
};

static void table_begin(struct table *t)
{
	t->out = open_memstream(&t->text, &t->size);
}

/* Check that the page contains exactly these rows, consecutively, with no
 * further row after them. */
static void table_expect(struct table *t, const char *page)
{
	char *text = page_of(page), *at;

	fclose(t->out);
	at = strstr(text, t->text);
	if (!at || at[t->size] == '|') {
		fputs(t->text, stderr);
		fail_msg("doc/spec/%s.md: the table has to be as above", page);
	}
	free(text);
	free(t->text);
}

static void put_bounds(FILE *out, const struct governance_param_info *info)
{
	fprintf(out, " %" PRIu64 " | %" PRIu64 " |", info->min, info->max);
}

/* The largest step, the proposal types that may change it, and the
 * description. */
static void put_change(FILE *out, const struct governance_param_info *info)
{
	if (info->step)
		fprintf(out, " %" PRIu64 " |", info->step);
	else
		fputs(" any |", out);
	fprintf(out, " %s | %s |\n", governance_param_class_name(info->class),
		info->sentence);
}

static void the_parameters_of_the_network_are_in_the_specification(void **state)
{
	struct table t;

	(void)state;
	table_begin(&t);
	for (size_t i = 0; i < NETWORK_PARAM_COUNT; i++) {
		struct governance_param_info info;

		network_param_info(&info, i);
		assert_int_equal(info.class, PARAM_FIXED);
		fprintf(t.out, "| `%s` | %s | %" PRIu64 " |", info.name,
			param_unit_name(info.unit), info.value_default);
		put_bounds(t.out, &info);
		fprintf(t.out, " %s |\n", info.sentence);
	}
	table_expect(&t, "ledger");
}

static void expect_parameters(const char *page, size_t first, size_t end)
{
	struct table t;

	table_begin(&t);
	for (size_t i = first; i < end; i++) {
		struct governance_param_info info;

		governance_param_info(&info, i);
		fprintf(t.out, "| `%s` | %s | %" PRIu64 " |", info.name,
			param_unit_name(info.unit), info.value_default);
		put_bounds(t.out, &info);
		put_change(t.out, &info);
	}
	table_expect(&t, page);
}

static void the_parameters_of_governance_are_in_the_specification(void **state)
{
	(void)state;
	expect_parameters("governance", 0, PARAM_GLOBALS);
	expect_parameters("members", PARAM_ALWAYS, PARAM_COUNT);
}

/* One row for the parameter of all types, a column for each default. */
static void the_parameters_of_types_are_in_the_specification(void **state)
{
	struct table t;

	(void)state;
	table_begin(&t);
	for (size_t i = 0; i < PARAM_TYPES; i++) {
		struct governance_param_info info;

		governance_param_info(&info, PARAM_GLOBALS + i);
		fprintf(t.out, "| `TYPE%s` | %s |", strchr(info.name, '.'),
			param_unit_name(info.unit));
		for (size_t type = 0; type < PROPOSAL_TYPES; type++) {
			governance_param_info(
				&info, PARAM_GLOBALS + type * PARAM_TYPES + i);
			fprintf(t.out, " %" PRIu64 " |", info.value_default);
		}
		put_bounds(t.out, &info);
		put_change(t.out, &info);
	}
	table_expect(&t, "governance");
}

/* --- Numbers --- */

/* Every run of spaces and line ends is one space. */
static void fold(char *text)
{
	char *to = text;

	for (const char *at = text; *at; at++) {
		if (!strchr(" \n", *at))
			*to++ = *at;
		else if (to == text || to[-1] != ' ')
			*to++ = ' ';
	}
	*to = '\0';
}

static void enumeration_values_are_in_the_specification(void **state)
{
	static const struct {
		const char *page;
		const char *(*name)(uint32_t number);
		uint32_t count;
	} ROWS[] = {
		{"transactions", proposal_type_name, PROPOSAL_TYPES},
		{"transactions", choice_name, CHOICES},
		{"transactions", delegation_kind_name, 3},
		{"transactions", contribution_name, CONTRIBUTIONS},
		{"governance", proposal_state_name, PROPOSAL_STATES},
		{"governance", mechanism_name, 4},
		{"governance", act_state_name, ACT_EXPIRED},
		{"main-chain", withdrawal_state_name, WITHDRAWAL_RETURNED},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(ROWS) / sizeof(ROWS[0]); i++) {
		char *page = page_of(ROWS[i].page), words[512] = "";
		size_t size = 0;

		fold(page);
		for (uint32_t n = 1; n <= ROWS[i].count; n++)
			size += (size_t)snprintf(
				words + size, sizeof(words) - size, "%s%u %s",
				n > 1 ? ", " : "", n, ROWS[i].name(n));
		if (!strstr(page, words))
			fail_msg("doc/spec/%s.md does not say: %s",
				 ROWS[i].page, words);
		free(page);
	}
}

static void the_election_vector_is_in_the_specification(void **state)
{
	static const struct count_mark marks[] = {{0, 1}, {1, 1}, {2, 1}};
	const struct count_ballot ballot = {300, marks, 3};
	struct election_progress p = {.options = 3};
	uint8_t encoded[COUNT_RESULT_BYTES(3)];
	char digits[2 * sizeof(encoded) + 1];
	struct count_rules rules;
	struct hash id, block;
	struct count *count;
	struct writer w;
	struct table t;

	(void)state;
	memset(&id, 0x11, sizeof(id));
	memset(&block, 0x22, sizeof(block));
	progress_draw_tie_order(&p, &id, &block);
	count_rules_init(&rules, COUNT_APPROVAL, p.options);
	memcpy(rules.tie_order, p.tie_order, p.options);
	assert_int_equal(count_new(&count, &rules, NULL), ERR_OK);
	assert_int_equal(count_add(count, &ballot, NULL), ERR_OK);
	assert_int_equal(count_start(count, NULL), ERR_OK);
	assert_true(count_run(count, UINT64_MAX));
	writer_init(&w, encoded, sizeof(encoded));
	count_result_write(&w, count_result(count), p.options);
	count_free(count);
	progress_result_hash(&p.result_hash, (struct bytes){encoded, w.size});

	table_begin(&t);
	fprintf(t.out, "| tie order | %d, %d, %d |\n", p.tie_order[0] + 1,
		p.tie_order[1] + 1, p.tie_order[2] + 1);
	hex_encode(digits, encoded, w.size);
	fprintf(t.out, "| encoded result | `%s` |\n", digits);
	hex_encode(digits, p.result_hash.b, HASH_BYTES);
	fprintf(t.out, "| result hash | `%s` |\n", digits);
	table_expect(&t, "elections");
}

TEST_SUITE(test_spec)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			the_parameters_of_the_network_are_in_the_specification),
		cmocka_unit_test(
			the_parameters_of_governance_are_in_the_specification),
		cmocka_unit_test(
			the_parameters_of_types_are_in_the_specification),
		cmocka_unit_test(enumeration_values_are_in_the_specification),
		cmocka_unit_test(the_election_vector_is_in_the_specification),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
