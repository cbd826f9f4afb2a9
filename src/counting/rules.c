/* Validation of the rules of a count (SPEC counting 1). */
#include "counting/count.h"

#include <inttypes.h>

bool count_method_is_budget(enum count_method method)
{
	return method == COUNT_GREEDY || method == COUNT_EQUAL_SHARES;
}

bool count_method_is_transferable(enum count_method method)
{
	return method == COUNT_STV || method == COUNT_IRV ||
	       method == COUNT_MEEK;
}

bool count_method_is_ranked(enum count_method method)
{
	return method == COUNT_SCHULZE || count_method_is_transferable(method);
}

void count_rules_init(struct count_rules *rules, enum count_method method,
		      uint32_t options)
{
	*rules = (struct count_rules){
		.method = method,
		.options = options,
		.seats = count_method_is_budget(method) ? 0 : 1,
		.work_limit = COUNT_WORK_LIMIT,
		.default_option = COUNT_NO_OPTION,
	};
	for (uint32_t i = 0; i < COUNT_OPTIONS_MAX; i++) {
		rules->tie_order[i] = (uint8_t)i;
		rules->ratios[i] = (struct count_ratio){1, 1};
	}
}

static enum err check_numbers(const struct count_rules *r, struct err_text *why)
{
	enum count_method m = r->method;
	bool is_budget = count_method_is_budget(m);
	const struct {
		const char *name;
		bool applies;
		uint64_t value, min, max;
	} fields[] = {
		{"the number of options", true, r->options, 1,
		 COUNT_OPTIONS_MAX},
		{"the number of seats", !is_budget, r->seats, 1,
		 COUNT_OPTIONS_MAX},
		{"the work limit", true, r->work_limit, 1, COUNT_WORK_LIMIT},
		{"the limit on choices", true, r->max_choices, 0,
		 m == COUNT_SINGLE ? 1 : r->options},
		{"the highest score", m == COUNT_SCORE, r->max_score, 1,
		 UINT32_MAX},
		{"the number of points", m == COUNT_POINTS || m == COUNT_GREEDY,
		 r->points, m == COUNT_POINTS, UINT32_MAX},
		{"the budget", is_budget, r->budget, 1, COUNT_MONEY_MAX},
		{"stopping at the first project that does not fit",
		 m == COUNT_GREEDY, r->stop_at_first_misfit, 0, 1},
		{"the number of decimals of money", is_budget,
		 r->money_decimals, 0, COUNT_MONEY_DECIMALS_MAX},
		{"the completion", m == COUNT_EQUAL_SHARES, r->completion, 0,
		 COUNT_COMPLETION_NONE},
		/* Numbered from 1, so that COUNT_NO_OPTION wraps to 0. */
		{"the default option", m == COUNT_SCHULZE,
		 (uint32_t)(r->default_option + 1),
		 r->default_option != COUNT_NO_OPTION, r->options},
		{"the quorum", m == COUNT_SCHULZE, r->quorum, 0,
		 COUNT_WEIGHT_MAX},
	};

	for (size_t i = 0; i < sizeof(fields) / sizeof(fields[0]); i++) {
		uint64_t value = fields[i].value;

		if (!fields[i].applies && value != 0)
			return err_set(why, ERR_MALFORMED,
				       "%s does not apply to the method %s",
				       fields[i].name, count_method_name(m));
		if (fields[i].applies &&
		    (value < fields[i].min || value > fields[i].max))
			return err_set(why, ERR_MALFORMED,
				       "%s must be from %" PRIu64 " to %" PRIu64
				       ", not %" PRIu64,
				       fields[i].name, fields[i].min,
				       fields[i].max, value);
	}
	if (m == COUNT_IRV && r->seats != 1)
		return err_set(why, ERR_MALFORMED,
			       "the method irv fills one seat, not %u; use stv "
			       "or meek",
			       r->seats);
	return ERR_OK;
}

static enum err check_tie_order(const struct count_rules *r,
				struct err_text *why)
{
	bool listed[COUNT_OPTIONS_MAX] = {0};

	for (uint32_t i = 0; i < r->options; i++)
		listed[r->tie_order[i]] = true;
	for (uint32_t i = 0; i < r->options; i++)
		if (!listed[i])
			return err_set(why, ERR_MALFORMED,
				       "the tie order lacks option %u", i + 1);
	return ERR_OK;
}

static enum err check_costs(const struct count_rules *r, struct err_text *why)
{
	bool is_budget = count_method_is_budget(r->method);

	for (uint32_t i = 0; i < r->options; i++) {
		if (!is_budget && r->costs[i] != 0)
			return err_set(why, ERR_MALFORMED,
				       "costs do not apply to the method %s",
				       count_method_name(r->method));
		if (is_budget &&
		    (r->costs[i] == 0 || r->costs[i] > COUNT_MONEY_MAX))
			return err_set(
				why, ERR_MALFORMED,
				"the cost of option %u must be from 1 to 2^60",
				i + 1);
	}
	return ERR_OK;
}

static enum err check_default_option(const struct count_rules *r,
				     struct err_text *why)
{
	bool has_default = r->default_option != COUNT_NO_OPTION;

	if (has_default && r->withdrawn[r->default_option])
		return err_set(why, ERR_MALFORMED,
			       "the default option cannot be withdrawn");
	if (!has_default && r->quorum != 0)
		return err_set(why, ERR_MALFORMED,
			       "a quorum needs a default option");
	if (!has_default && r->strict_ratios)
		return err_set(why, ERR_MALFORMED,
			       "strict ratios need a default option");
	for (uint32_t i = 0; i < r->options; i++) {
		struct count_ratio ratio = r->ratios[i];

		if (ratio.denominator == 0 ||
		    ratio.numerator < ratio.denominator)
			return err_set(why, ERR_MALFORMED,
				       "the majority ratio of option %u must "
				       "be at least 1:1, not %u:%u",
				       i + 1, ratio.numerator,
				       ratio.denominator);
		if (ratio.numerator != ratio.denominator &&
		    (!has_default || i == r->default_option))
			return err_set(why, ERR_MALFORMED,
				       "the majority ratio of option %u needs "
				       "another option as the default",
				       i + 1);
	}
	return ERR_OK;
}

enum err count_check_rules(const struct count_rules *rules,
			   struct err_text *why)
{
	if (!count_method_name(rules->method))
		return err_set(why, ERR_MALFORMED, "unknown counting method %u",
			       (unsigned)rules->method);

	enum err e = check_numbers(rules, why);

	if (e == ERR_OK)
		e = check_tie_order(rules, why);
	if (e == ERR_OK)
		e = check_costs(rules, why);
	if (e == ERR_OK)
		e = check_default_option(rules, why);
	return e;
}
