/* The formatter and the parser of parameter values. */
#include "governance/param_value.h"

#include "governance/network_params.h"
#include "tests/unit/support/governance_fixture.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define COUNT_OF(array) (sizeof(array) / sizeof(*(array)))

static const struct power_token COARSE = {.source = TOKEN_SOURCE_ERC5805,
					  .decimals = 18,
					  .unit_exponent = 14,
					  .symbol = "GOV"};

static struct governance_param_info named(const char *name)
{
	struct governance_param_info info;

	assert_true(governance_param_lookup(&info, text_of(name),
					    PROTOCOL_VERSION));
	return info;
}

static void expect_parsed(const struct governance_param_info *info,
			  const char *input, struct token_unit token,
			  uint64_t expected)
{
	struct err_text why;
	uint64_t value = 0;

	if (param_parse(&value, info, input, token, &why))
		fail_msg("%s", why.text);
	assert_int_equal(value, expected);
}

static void round_trip(const struct governance_param_info *info,
		       struct token_unit token, struct chance *c)
{
	const uint64_t fixed[] = {
		0,	   1,	       2,	    3,
		4,	   5,	       6,	    7,
		8,	   6667,       UINT64_MAX,  info->min,
		info->max, info->step, info->floor, info->value_default};

	for (size_t i = 0; i < COUNT_OF(fixed) + 32; i++) {
		const uint64_t value = i < COUNT_OF(fixed)
					       ? fixed[i]
					       : chance_next(c) >> (2 * i % 64);

		expect_parsed(info, param_format(info->unit, value, token).text,
			      token, value);
	}
}

static void every_printed_value_parses_to_itself(void **state)
{
	struct governance_param_info info;
	struct chance c;

	(void)state;
	chance_init(&c, 1);
	for (size_t i = 0; i < (size_t)PARAM_COUNT + NETWORK_PARAM_COUNT; i++) {
		if (i < PARAM_COUNT)
			governance_param_info(&info, i);
		else
			network_param_info(&info, i - PARAM_COUNT);
		round_trip(&info, TOKEN_UNIT_UNKNOWN, &c);
		round_trip(&info, token_unit_of(NULL), &c);
		round_trip(&info, token_unit_of(&COARSE), &c);
	}
}

static void amounts_survive_every_unit_and_symbol(void **state)
{
	static const char SYMBOLS[][TOKEN_SYMBOL_BYTES + 1] = {
		"GOV", "1INCH", "000", "e3", "units", "%", "SIXTEEN-LETTERS!"};
	const struct governance_param_info info = named("vote.min_stake");
	struct power_token token = {.source = TOKEN_SOURCE_ERC5805};
	struct chance c;

	(void)state;
	chance_init(&c, 2);
	for (; token.decimals <= TOKEN_DECIMALS_MAX; token.decimals++) {
		for (size_t i = 0; i < COUNT_OF(SYMBOLS); i++) {
			memcpy(token.symbol, SYMBOLS[i], sizeof(token.symbol));
			round_trip(&info, token_unit_of(&token), &c);
		}
	}
}

static void spellings_have_their_values(void **state)
{
	static const struct {
		const char *name;
		const char *input;
		uint64_t value;
		const char *printed;
	} CASES[] = {
		{"standard.quorum_bp", "25%", 2500, "25%"},
		{"standard.quorum_bp", "25", 25, "0.25%"},
		{"standard.quorum_bp", "1/3", 3333, "33.33%"},
		{"standard.quorum_bp", "2/3", 6667, "66.67%"},
		{"meeting.quorum_bp", "0%", 0, "0%"},
		{"meeting.quorum_bp", "1/3", 3333, "33.33%"},
		{"meeting.quorum_bp", "Unset", PARAM_SHARE_UNSET, "unset"},
		{"standard.approval_bp", "4 / 6", 6667, "2/3"},
		{"standard.approval_bp", "3/4", 7500, "75%"},
		{"standard.voting_ms", "14d", 14 * MS_DAY, "14 d"},
		{"standard.voting_ms", " 2 Weeks ", 14 * MS_DAY, "14 d"},
		{"standard.voting_ms", "1.5h", 5400000, "90 min"},
		{"standard.voting_ms", "2m", 120000, "2 min"},
		{"standard.privacy", "sealed", 2, "sealed"},
		{"standard.privacy", "Secret, public", 5, "public+secret"},
		{"standard.mechanism", "3", 3, "reputation-weighted"},
		{"vote.min_stake", "73000000", 73000000, "7,300 GOV"},
		{"vote.min_stake", "9000tokens", 90000000, "9,000 GOV"},
		{"vote.min_stake", "0.5gov", 5000, "0.5 GOV"},
		{"reputation.cap_research", "1points", 1000, "1 point"},
		{"members.protection", "ON", 1, "yes"},
		{"council.veto_successors", "no", 2, "no"},
		{"proposal.max_open", "1", 1, "1 proposal"},
	};
	const struct token_unit token = token_unit_of(&COARSE);

	(void)state;
	for (size_t i = 0; i < COUNT_OF(CASES); i++) {
		const struct governance_param_info info = named(CASES[i].name);
		const struct param_text printed =
			param_format(info.unit, CASES[i].value, token);

		expect_parsed(&info, CASES[i].input, token, CASES[i].value);
		assert_string_equal(printed.text, CASES[i].printed);
	}
}

static void a_refusal_names_the_expected_form(void **state)
{
	static const char *const CASES[][3] = {
		{"standard.quorum_bp", "0.25", "62.5%"},
		{"standard.quorum_bp", "12,5%", "62.5%"},
		{"standard.quorum_bp", "0.001%", "0.01%"},
		{"standard.quorum_bp", "1/0", "2/3"},
		{"standard.approval_bp", "5/6", "0.01%"},
		{"standard.voting_ms", "3M", "30d"},
		{"standard.voting_ms", "-1d", "30d"},
		{"standard.voting_ms", "999999999999999d", "30d"},
		{"standard.voting_ms", "", "30d"},
		{"standard.privacy", "sealed+", "sealed+secret"},
		{"vote.min_stake", "0.00001tokens", "0.0001 GOV"},
		{"vote.min_stake", "9,000", "9000tokens"},
		{"vote.min_stake", "5 ETH", "9000tokens"},
		{"proposal.max_open", "18446744073709551616", "whole number"},
		{"proposal.max_open", "5d", "whole number"},
	};

	(void)state;
	for (size_t i = 0; i < COUNT_OF(CASES); i++) {
		const struct governance_param_info info = named(CASES[i][0]);
		struct err_text why;
		uint64_t value;

		assert_int_equal(param_parse(&value, &info, CASES[i][1],
					     token_unit_of(&COARSE), &why),
				 ERR_USAGE);
		assert_non_null(strstr(why.text, CASES[i][2]));
	}
}

static void an_unknown_token_unit_is_never_guessed(void **state)
{
	const struct governance_param_info info = named("vote.min_stake");
	const struct param_text printed =
		param_format(info.unit, 73000000, TOKEN_UNIT_UNKNOWN);
	uint64_t value;

	(void)state;
	assert_string_equal(printed.text, "73000000 raw units");
	assert_int_equal(param_parse(&value, &info, "73tokens",
				     TOKEN_UNIT_UNKNOWN, NULL),
			 ERR_USAGE);
}

TEST_SUITE(test_param_value)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_printed_value_parses_to_itself),
		cmocka_unit_test(amounts_survive_every_unit_and_symbol),
		cmocka_unit_test(spellings_have_their_values),
		cmocka_unit_test(a_refusal_names_the_expected_form),
		cmocka_unit_test(an_unknown_token_unit_is_never_guessed),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
