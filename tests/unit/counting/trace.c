/* Counts of ballots written as text. */
#include "trace.h"

#include "counting/count.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

const struct count_result *trace_finish(struct count *c)
{
	assert_int_equal(count_start(c, NULL), ERR_OK);
	while (!count_run(c, 100))
		assert_null(count_result(c));
	return count_result(c);
}

struct count *trace_count(const struct count_rules *rules, const char *ballots)
{
	struct count *c;

	assert_int_equal(count_new(&c, rules, NULL), ERR_OK);
	while (*ballots) {
		struct count_mark marks[COUNT_OPTIONS_MAX];
		struct count_ballot ballot = {.marks = marks};
		char *at;

		ballot.weight = strtoull(ballots, &at, 0);
		assert_int_equal(*at++, ':');
		while (isupper((unsigned char)*at)) {
			struct count_mark *mark = &marks[ballot.mark_count++];

			mark->option = (uint32_t)(*at++ - 'A');
			mark->value = 1;
			if (isdigit((unsigned char)*at))
				mark->value = (uint32_t)strtoul(at, &at, 10);
			else if (rules->method == COUNT_SCHULZE)
				mark->value = (uint32_t)ballot.mark_count;
		}
		assert_int_equal(count_add(c, &ballot, NULL), ERR_OK);
		ballots = at;
	}
	trace_finish(c);
	return c;
}

void trace_expect(const struct count_rules *rules, const char *ballots,
		  const char *rounds)
{
	struct count *c = trace_count(rules, ballots);
	const struct count_result *result = count_result(c);
	char text[1024] = "";
	size_t used = 0;

	for (uint32_t i = 0; i < result->round_count; i++) {
		const struct count_round *round = &result->rounds[i];
		bool tied = round->tie != COUNT_TIE_NONE;

		assert_int_equal(round->elected.count + round->excluded.count,
				 1);
		used += (size_t)snprintf(
			text + used, sizeof(text) - used, "%s%c%c %s%s%s",
			i ? " " : "", round->elected.count ? '+' : '-',
			'A' + (int)round->option,
			count_reason_name(round->reason), tied ? "/" : "",
			tied ? count_tie_name(round->tie) : "");
		assert_true(used < sizeof(text));
	}
	count_free(c);
	assert_string_equal(text, rounds);
}

uint64_t trace_random(uint64_t *seed, uint64_t limit)
{
	*seed = *seed * UINT64_C(6364136223846793005) + 1;
	return (uint64_t)((unsigned __int128)*seed * limit >> 64);
}
