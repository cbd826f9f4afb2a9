/* Validation of a ballot against the rules of a count (SPEC counting 2). */
#include "counting/count.h"

#include <inttypes.h>

static enum err check_options(const struct count_rules *rules,
			      const struct count_ballot *ballot,
			      struct err_text *why)
{
	bool seen[COUNT_OPTIONS_MAX] = {0};
	uint32_t limit = rules->method == COUNT_SINGLE ? 1 : rules->max_choices;
	uint32_t choices = 0;

	for (size_t i = 0; i < ballot->mark_count; i++) {
		uint32_t option = ballot->marks[i].option;

		if (option >= rules->options)
			return err_set(why, ERR_MALFORMED,
				       "the ballot marks option %" PRIu64
				       ", but the last option is %u",
				       (uint64_t)option + 1, rules->options);
		if (seen[option])
			return err_set(why, ERR_MALFORMED,
				       "the ballot marks option %u twice",
				       option + 1);
		seen[option] = true;
		choices += ballot->marks[i].value != 0;
	}
	if (limit != 0 && choices > limit)
		return err_set(
			why, ERR_MALFORMED,
			"the ballot marks %u options, but the limit is %u",
			choices, limit);
	return ERR_OK;
}

static enum err check_range(const struct count_ballot *ballot, const char *noun,
			    uint32_t min, uint32_t max, struct err_text *why)
{
	for (size_t i = 0; i < ballot->mark_count; i++) {
		struct count_mark mark = ballot->marks[i];

		if (mark.value < min || mark.value > max)
			return err_set(why, ERR_MALFORMED,
				       "the ballot gives option %u the %s %u, "
				       "but the %s is %u",
				       mark.option + 1, noun, mark.value,
				       mark.value < min ? "minimum" : "maximum",
				       mark.value < min ? min : max);
	}
	return ERR_OK;
}

static enum err check_points(const struct count_ballot *ballot, uint32_t limit,
			     struct err_text *why)
{
	uint64_t sum = 0;

	for (size_t i = 0; i < ballot->mark_count; i++)
		sum += ballot->marks[i].value;
	if (sum > limit)
		return err_set(why, ERR_MALFORMED,
			       "the ballot distributes %" PRIu64
			       " points, but the limit is %u",
			       sum, limit);
	return ERR_OK;
}

static enum err check_strict_ranking(const struct count_ballot *ballot,
				     struct err_text *why)
{
	bool used[COUNT_OPTIONS_MAX + 1] = {0};

	for (size_t i = 0; i < ballot->mark_count; i++) {
		uint32_t rank = ballot->marks[i].value;

		if (rank == 0 || rank > ballot->mark_count)
			return err_set(why, ERR_MALFORMED,
				       "the ballot uses rank %u, but ranks "
				       "must run from 1 without gaps",
				       rank);
		if (used[rank])
			return err_set(
				why, ERR_MALFORMED,
				"the ballot gives rank %u to several options",
				rank);
		used[rank] = true;
	}
	return ERR_OK;
}

enum err count_check_ballot(const struct count_rules *rules,
			    const struct count_ballot *ballot,
			    struct err_text *why)
{
	enum err e = check_options(rules, ballot, why);

	if (e != ERR_OK)
		return e;
	if (count_method_is_transferable(rules->method))
		return check_strict_ranking(ballot, why);
	if (rules->method == COUNT_SCHULZE)
		return check_range(ballot, "rank", 1, COUNT_OPTIONS_MAX, why);
	if (rules->method == COUNT_SCORE)
		return check_range(ballot, "score", 0, rules->max_score, why);
	if (rules->points != 0)
		return check_points(ballot, rules->points, why);
	return check_range(ballot, "value", 1, 1, why);
}
