/* Tests of the evaluation of refused host names. */
#include "http/access/refused_hosts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

static struct err_text text;

static enum site_state refuse(struct refused_hosts *r, const char *name,
			      bool is_suspect, unsigned times)
{
	for (unsigned i = 0; i < times; i++)
		refused_hosts_add(r, name, is_suspect, 1);
	return refused_hosts_state(r, 1, &text);
}

static void only_repeated_refusals_break_a_site_without_visitors(void **state)
{
	struct refused_hosts r = {0};

	(void)state;
	assert_int_equal(refused_hosts_state(&r, 1, &text), SITE_OK);
	assert_int_equal(
		refuse(&r, "vote.example", true, REFUSED_HOST_REPEATS - 1),
		SITE_WARNING);
	assert_int_equal(refuse(&r, "VOTE.example", true, 1), SITE_BROKEN);
	assert_non_null(
		strstr(text.text, "5 requests for the host \"vote.example\""));
	assert_int_equal(
		refused_hosts_state(&r, 1 + REFUSED_HOST_MEMORY_MS, &text),
		SITE_OK);
	refused_hosts_add(&r, "vote.example", true, 1 + REFUSED_HOST_MEMORY_MS);
	assert_int_equal(
		refused_hosts_state(&r, 1 + REFUSED_HOST_MEMORY_MS, &text),
		SITE_WARNING);
}

static void a_stranger_cannot_break_a_working_site(void **state)
{
	struct refused_hosts visited = {.has_served = true};
	struct refused_hosts direct = {0};

	(void)state;
	assert_int_equal(refuse(&visited, "odd.example", true, 1), SITE_OK);
	assert_int_equal(refuse(&visited, "odd.example", true, 1000),
			 SITE_WARNING);
	assert_int_equal(refuse(&direct, "odd.example", false, 1), SITE_OK);
	assert_int_equal(refuse(&direct, "odd.example", false, 1000),
			 SITE_WARNING);
}

static void
many_or_long_names_hide_neither_the_site_nor_the_remedy(void **state)
{
	struct refused_hosts r = {0};
	char name[250] = "";

	(void)state;
	refuse(&r, "vote.example", true, 2);
	for (unsigned i = 0; i < 100; i++) {
		snprintf(name, sizeof(name), "scan%u.example", i);
		refuse(&r, name, true, 1);
	}
	assert_non_null(strstr(text.text, "\"vote.example\""));
	memset(name, 'x', sizeof(name) - 1);
	assert_int_equal(refuse(&r, name, true, 1000), SITE_BROKEN);
	assert_non_null(strstr(text.text, "restart the node"));
}

TEST_SUITE(test_refused_hosts)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			only_repeated_refusals_break_a_site_without_visitors),
		cmocka_unit_test(a_stranger_cannot_break_a_working_site),
		cmocka_unit_test(
			many_or_long_names_hide_neither_the_site_nor_the_remedy),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
