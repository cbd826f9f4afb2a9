#include "admin/json/count_json.h"

#include "admin/json/json.h"
#include "base/u128.h"

#include <string.h>

static json_t *figure(unsigned __int128 value, unsigned decimals)
{
	char digits[U128_TEXT_BYTES];
	int whole;

	u128_format(digits, value);
	whole = (int)strlen(digits) - (int)decimals;
	if (decimals == 0)
		return json_string(digits);
	if (whole > 0)
		return json_sprintf("%.*s.%s", whole, digits, digits + whole);
	return json_sprintf("0.%.*d%s", -whole, 0, digits);
}

static json_t *figures(const unsigned __int128 *values, uint32_t count,
		       unsigned decimals)
{
	json_t *list = json_array();

	for (uint32_t i = 0; i < count; i++)
		json_push(list, figure(values[i], decimals));
	return list;
}

static json_t *number(uint32_t option)
{
	return option == COUNT_NO_OPTION ? json_null()
					 : json_integer(option + 1);
}

json_t *json_count_options(const uint8_t *options, uint32_t count)
{
	json_t *list = json_array();

	for (uint32_t i = 0; i < count; i++)
		json_push(list, number(options[i]));
	return list;
}

static json_t *round_json(const struct count_rules *rules,
			  const struct count_result *result, uint32_t index)
{
	const struct count_round *r = &result->rounds[index];
	json_t *out = json_object();

	json_put(out, "round", json_integer(index + 1));
	json_put(out, "step", json_string(count_step_name(r->step)));
	json_put(out, "option", number(r->option));
	json_put(out, "reason", json_string(count_reason_name(r->reason)));
	if (r->votes) {
		json_put(out, "votes",
			 figures(r->votes, rules->options, result->decimals));
		json_put(out, "quota", figure(r->quota, result->decimals));
		json_put(out, "exhausted",
			 figure(r->exhausted, result->decimals));
	}
	if (r->has_amount)
		json_put(out, "amount",
			 figure(r->amount,
				result->decimals + rules->money_decimals));
	json_put(out, "elected",
		 json_count_options(r->elected.options, r->elected.count));
	json_put(out, "excluded",
		 json_count_options(r->excluded.options, r->excluded.count));
	json_put(out, "tie",
		 r->tie == COUNT_TIE_NONE
			 ? json_null()
			 : json_string(count_tie_name(r->tie)));
	return out;
}

static json_t *options_json(const struct count_rules *rules)
{
	json_t *list = json_array();

	for (uint32_t i = 0; i < rules->options; i++) {
		json_t *option = json_object();

		json_put(option, "number", number(i));
		json_put(option, "withdrawn",
			 json_boolean(rules->withdrawn[i]));
		if (count_method_is_budget(rules->method))
			json_put(
				option, "cost",
				figure(rules->costs[i], rules->money_decimals));
		if (rules->default_option != COUNT_NO_OPTION &&
		    rules->default_option != i)
			json_put(option, "ratio",
				 json_sprintf("%u:%u",
					      rules->ratios[i].numerator,
					      rules->ratios[i].denominator));
		json_push(list, option);
	}
	return list;
}

static json_t *pairwise_json(const uint64_t *weights, uint32_t count,
			     uint32_t first, uint32_t end)
{
	json_t *rows = json_array();

	for (uint32_t a = first; a < count && a < end; a++) {
		json_t *row = json_array();

		for (uint32_t b = 0; b < count; b++)
			json_push(row, json_u64(weights[a * count + b]));
		json_push(rows, row);
	}
	return rows;
}

json_t *json_count_page(const struct count_rules *rules,
			const struct count_result *result, uint32_t first,
			uint32_t end)
{
	json_t *out = json_object();
	json_t *rounds = json_array();

	json_put(out, "method", json_string(count_method_name(rules->method)));
	json_put(out, "seats",
		 rules->seats ? json_integer(rules->seats) : json_null());
	json_put(out, "ballots", json_count(result->ballots));
	json_put(out, "weight", json_u64(result->weight));
	json_put(out, "winners",
		 json_count_options(result->winners.options,
				    result->winners.count));
	json_put(out, "options", options_json(rules));
	json_put(out, "tie_order",
		 json_count_options(rules->tie_order, rules->options));
	if (result->totals)
		json_put(out, "totals",
			 figures(result->totals, rules->options, 0));
	for (uint32_t i = first; i < result->round_count && i < end; i++)
		json_push(rounds, round_json(rules, result, i));
	json_put(out, "rounds", rounds);
	if (result->pairwise) {
		json_put(out, "pairwise",
			 pairwise_json(result->pairwise, rules->options, first,
				       end));
		json_put(out, "default_option", number(rules->default_option));
		json_put(out, "quorum", json_u64(rules->quorum));
		json_put(out, "strict_ratios",
			 json_boolean(rules->strict_ratios));
	}
	if (count_method_is_budget(rules->method)) {
		json_put(out, "budget",
			 figure(rules->budget, rules->money_decimals));
		json_put(out, "spent",
			 figure(result->spent, rules->money_decimals));
	}
	if (rules->method == COUNT_EQUAL_SHARES)
		json_put(out, "share",
			 figure(result->share, result->share_decimals +
						       rules->money_decimals));
	json_put(out, "bounded", json_boolean(result->bounded));
	return out;
}

json_t *json_count_result(const struct count_rules *rules,
			  const struct count_result *result)
{
	return json_count_page(rules, result, 0, UINT32_MAX);
}
