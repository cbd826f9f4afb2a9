/* Tests of the dates and links that members type or paste. */
#include "cli/core/date.h"
#include "cli/members/register.h"
#include "cli/signing/member_link.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define COUNT(list) (sizeof(list) / sizeof((list)[0]))
#define HOUR_MS	    UINT64_C(3600000)
#define MARCH_25_MS UINT64_C(1805932800000) /* 2027-03-25 00:00 UTC */
#define URL	    "https://vote.example.org"

static uint64_t date_ms(const char *given, enum date_edge edge)
{
	struct err_text text;
	uint64_t ms = 0;

	if (date_parse(&ms, given, edge, &text))
		fail_msg("%s", text.text);
	return ms;
}

static void all_date_formats_give_the_same_time(void **state)
{
	static const char *const SPELLINGS[] = {
		"2027-03-25 18:00",	   "2027-03-25T18:00:00",
		" 2027/3/25 18:00 ",	   "25.3.2027, 18:00",
		"25. 03. 2027 18:00",	   "25/03/2027 18h",
		"25-03-2027 18h00",	   "3/25/2027 6 PM",
		"25 March 2027 6:00pm",	   "mar 25, 2027 6pm",
		"25-Mar-2027 18:00",	   "2027-03-25T17:00Z",
		"2027-03-25 17:00:00 UTC", "2027-03-25T22:30+05:30",
		"2027-03-25 12:00 -0500"};

	(void)state;
	for (size_t i = 0; i < COUNT(SPELLINGS); i++) {
		if (date_ms(SPELLINGS[i], DATE_DAY_END) !=
		    MARCH_25_MS + 17 * HOUR_MS)
			fail_msg("%s is misread", SPELLINGS[i]);
	}
}

static void a_day_lasts_from_midnight_to_midnight(void **state)
{
	(void)state;
	assert_int_equal(date_ms("2027-03-25", DATE_DAY_START),
			 MARCH_25_MS - HOUR_MS);
	assert_int_equal(date_ms("2027-03-25 12 am", DATE_DAY_END),
			 MARCH_25_MS - HOUR_MS);
	assert_int_equal(date_ms("3/3/2027", DATE_DAY_END),
			 date_ms("3.3.2027 24:00", DATE_DAY_START));
	assert_int_equal(date_ms("2027-03-28", DATE_DAY_END) -
				 date_ms("2027-03-28", DATE_DAY_START),
			 23 * HOUR_MS);
}

static void ambiguous_or_invalid_dates_are_refused(void **state)
{
	static const char *const CASES[][2] = {
		{"3/4/2027", "the day or the month"},
		{"03-04-2027 18:00", "the day or the month"},
		{"2027-10-31 02:30", "occurs twice"},
		{"2027-03-28 02:30", "is skipped"},
		{"2027-02-29", "not a date"},
		{"25.3.27", "not a date"},
		{"2027-03-251", "not a date"},
		{"2027-03-25 6", "not a date"},
		{"2027-03-25-05", "not a date"},
		{"2027-03-25 18:00 CST", "not a date"},
		{"", "not a date"},
	};
	struct err_text text;
	uint64_t ms;

	(void)state;
	for (size_t i = 0; i < COUNT(CASES); i++) {
		if (date_parse(&ms, CASES[i][0], DATE_DAY_START, &text) !=
			    ERR_USAGE ||
		    !strstr(text.text, CASES[i][1]))
			fail_msg("%s is not refused for that", CASES[i][0]);
	}
}

static void an_invitation_survives_email_but_not_truncation(void **state)
{
	const struct invitation made = {{0xab, 2}, {{3, 4}}};
	char link[MEMBER_LINK_BYTES], mailed[2 * MEMBER_LINK_BYTES];
	char url[MEMBER_URL_BYTES];
	struct invitation read;

	(void)state;
	invitation_write(link, URL "/", &made);
	snprintf(mailed, sizeof(mailed), "> <%.72s\r\n> %s>.", link, link + 72);
	assert_int_equal(invitation_read(&read, url, mailed, NULL), ERR_OK);
	assert_memory_equal(&read, &made, sizeof(made));
	assert_string_equal(url, URL);
	for (size_t size = strlen(link); size > 0; size--) {
		link[size - 1] = '\0';
		assert_int_equal(invitation_read(&read, url, link, NULL),
				 ERR_USAGE);
	}
}

static void no_digit_of_a_request_can_be_changed(void **state)
{
	struct secret_key *fresh = secret_key_new();
	struct key_request made = {.account = {{1}},
				   .key = *secret_key_public(fresh),
				   .genesis = {{2}}};
	struct key_request read;
	char link[MEMBER_LINK_BYTES];

	(void)state;
	assert_int_equal(register_prove_key(NULL, &made.proof, fresh,
					    &made.genesis, &made.account),
			 CLI_EXIT_OK);
	secret_key_free(&fresh);
	key_request_write(link, "", &made);
	assert_int_equal(key_request_read(&read, link, NULL), ERR_OK);
	assert_memory_equal(&read, &made, sizeof(made));
	for (char *at = strchr(link, '#'); *at; at++) {
		char was = *at;

		*at = was == '0' ? '1' : '0';
		assert_int_equal(key_request_read(&read, link, NULL),
				 ERR_USAGE);
		*at = was;
	}
}

TEST_SUITE(test_member_words)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(all_date_formats_give_the_same_time),
		cmocka_unit_test(a_day_lasts_from_midnight_to_midnight),
		cmocka_unit_test(ambiguous_or_invalid_dates_are_refused),
		cmocka_unit_test(
			an_invitation_survives_email_but_not_truncation),
		cmocka_unit_test(no_digit_of_a_request_can_be_changed),
	};

	/* Central European time, independent of the host's time zone
	 * database. */
	if (crypto_init() || setenv("TZ", "CET-1CEST,M3.5.0,M10.5.0/3", 1))
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
