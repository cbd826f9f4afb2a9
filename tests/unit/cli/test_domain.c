/* Tests of the parser for the argument of `setup`. */
#include "cli/server/domain.h"

#include <locale.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define COUNT(list) (sizeof(list) / sizeof(*(list)))

static const char *const ACCEPTED[][2] = {
	{"vote.example.org", "vote.example.org"},
	{" Vote.EXAMPLE.org.\r\n", "vote.example.org"},
	{"HTTPS://vote.example.org/", "vote.example.org"},
	{"http://vote.example.org.:443/#/", "vote.example.org"},
	{"wahl.bücher.example", "wahl.xn--bcher-kva.example"},
	{"WAHL.BÜCHER.example.", "wahl.xn--bcher-kva.example"},
	{"straße.example", "xn--strae-oqa.example"},
	{"投票。example", "xn--oruz12c.example"},
	{"LocalHost.", "localhost"},
};

static void spellings_give_the_same_name(void **state)
{
	struct err_text text;
	struct domain domain;

	(void)state;
	for (size_t i = 0; i < COUNT(ACCEPTED); i++) {
		assert_int_equal(domain_parse(&domain, ACCEPTED[i][0], &text),
				 ERR_OK);
		assert_string_equal(domain.name, ACCEPTED[i][1]);
		assert_int_equal(domain.is_trial, i == COUNT(ACCEPTED) - 1);
		assert_int_equal(domain.port, 0);
	}
	assert_int_equal(domain_parse(&domain, "http://localhost:9000/", &text),
			 ERR_OK);
	assert_int_equal(domain.port, 9000);
}

static void assert_refused(const char *given, const char *cause)
{
	struct err_text text = {""};
	struct domain domain;

	assert_int_equal(domain_parse(&domain, given, &text), ERR_USAGE);
	if (!strstr(text.text, cause))
		fail_msg("%s: %s", given, text.text);
}

static void a_refusal_names_its_cause(void **state)
{
	static const char *const REFUSED[][2] = {
		{"", "a host name has"},
		{"a..example", "a host name has"},
		{"*.example.org", "a host name has"},
		{"-a.example.org", "a host name has"},
		{"a b.example.org", "a host name has"},
		{"a.org {\nimport x", "a host name has"},
		{"vote", "not a full name"},
		{"192.0.2.1", "IP address"},
		{"https://192.0.2.1:443/", "IP address"},
		{"2001:db8::1", "IP address"},
		{"[::1]:443", "IP address"},
		{"vote.example.org:8443", "port 443"},
		{"localhost:0", "not a number"},
		{"localhost:65536", "not a number"},
		{"example.org/vote", "has a path"},
		{"example.org?x", "has a path"},
		{"ftp://example.org", "HTTPS"},
		{"ana@example.org", "\"@\""},
	};
	char name[2000];

	(void)state;
	for (size_t i = 0; i < COUNT(REFUSED); i++)
		assert_refused(REFUSED[i][0], REFUSED[i][1]);
	snprintf(name, sizeof(name), "%064d.org", 0);
	assert_refused(name, "a host name has");
	snprintf(name, sizeof(name), "%063d.%063d.%063d.%063d.org", 0, 0, 0, 0);
	assert_refused(name, "a host name has");
	snprintf(name, sizeof(name), "%01500d.org", 0);
	assert_refused(name, "too long");
}

/* Every byte at every position of every accepted spelling. */
static void a_name_never_needs_quoting(void **state)
{
	struct domain domain, again;
	struct err_text text;
	char given[64];

	(void)state;
	for (size_t i = 0; i < COUNT(ACCEPTED); i++) {
		for (size_t n = 0; n < 256 * strlen(ACCEPTED[i][0]); n++) {
			snprintf(given, sizeof(given), "%s", ACCEPTED[i][0]);
			given[n / 256] = (char)(n % 256);
			if (domain_parse(&domain, given, &text))
				continue;
			assert_int_equal(strspn(domain.name,
						"abcdefghijklmnopqrstuvwxyz"
						"0123456789.-"),
					 strlen(domain.name));
			assert_int_equal(
				domain_parse(&again, domain.name, &text),
				ERR_OK);
			assert_string_equal(again.name, domain.name);
		}
	}
}

TEST_SUITE(test_domain)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(spellings_give_the_same_name),
		cmocka_unit_test(a_refusal_names_its_cause),
		cmocka_unit_test(a_name_never_needs_quoting),
	};

	setlocale(LC_CTYPE, "C.UTF-8");
	return cmocka_run_group_tests(tests, NULL, NULL);
}
