/* Output of an election's definition. SPEC elections 1.7. */
#include "admin/json/definition_json.h"

#include "base/assert.h"

#include <stdio.h>

static json_t *option_value(const struct election_option *option,
			    bool has_account, struct token_unit token)
{
	struct action room[ACTIONS_MAX];
	struct action_list actions = election_option_actions(option, room);
	json_t *o = json_object();

	json_put(o, "label", json_text(option->label.data, option->label.size));
	json_put(o, "description",
		 json_text(option->description.data, option->description.size));
	json_put(o, "cost", json_u64(option->cost));
	json_put(o, "account",
		 has_account ? json_key(&option->account) : json_null());
	json_put(o, "actions", actions_value(&actions, token));
	return o;
}

void definition_put(json_t *object, const struct action_election *election,
		    struct token_unit token)
{
	struct election_definition d;
	bool is_valid = election_read(&d, election->definition);
	const char *office = election_office_title(&d);
	json_t *options = json_array();

	assert(is_valid);
	json_put(object, "method", json_string(count_method_name(d.method)));
	json_put(object, "seats", json_count(d.seats));
	json_put(object, "max_choices", json_count(d.max_choices));
	json_put(object, "max_score", json_count(d.max_score));
	json_put(object, "points", json_count(d.points));
	json_put(object, "default_option",
		 d.default_option ? json_count(d.default_option) : json_null());
	json_put(object, "budget", json_u64(d.budget));
	json_put(object, "decimals", json_count(d.decimals));
	json_put(object, "asset_decimals", json_count(d.asset_decimals));
	json_put(object, "unit", json_text(d.unit.data, d.unit.size));
	json_put(object, "stop_at_first_misfit",
		 json_boolean(d.stop_at_first_misfit));
	json_put(object, "office", office ? json_cstring(office) : json_null());
	json_put(object, "threshold", json_count(d.threshold));
	json_put(object, "threshold_delayed", json_count(d.threshold_delayed));
	for (uint32_t i = 0; i < d.option_count; i++)
		json_push(options,
			  option_value(&d.options[i], office != NULL, token));
	json_put(object, "options", options);
	if (d.min_support_bp > 0)
		json_put(object, "min_support_bp",
			 json_count(d.min_support_bp));
}

void definition_money(char out[DEFINITION_MONEY_BYTES],
		      const struct election_definition *d, uint64_t amount)
{
	struct u256 wide = {0};
	char digits[U256_DECIMAL_BYTES];
	struct writer w;

	writer_init(&w, wide.b + U256_BYTES - sizeof(amount), sizeof(amount));
	write_u64(&w, amount);
	u256_format_decimal(digits, &wide, d->decimals);
	snprintf(out, DEFINITION_MONEY_BYTES, "%s%s%.*s", digits,
		 d->unit.size > 0 ? " " : "", (int)d->unit.size,
		 (const char *)d->unit.data);
}

void definition_words(char out[ACTION_WORDS_BYTES],
		      const struct action_election *election)
{
	struct election_definition d;
	bool is_valid = election_read(&d, election->definition);
	const char *method = count_method_name(d.method);
	const char *plural = d.option_count == 1 ? "" : "s";
	char budget[DEFINITION_MONEY_BYTES];

	assert(is_valid);
	definition_money(budget, &d, d.budget);
	if (count_method_is_budget(d.method))
		snprintf(out, ACTION_WORDS_BYTES,
			 "divide a budget of %s among %u project%s (method %s)",
			 budget, d.option_count, plural, method);
	else if (d.office == OFFICE_NAMED)
		snprintf(out, ACTION_WORDS_BYTES,
			 "elect up to %u to the office %s (method %s)", d.seats,
			 d.office_name, method);
	else if (d.office == OFFICE_COUNCIL)
		snprintf(out, ACTION_WORDS_BYTES,
			 "elect %u of %u candidate%s as the council (method "
			 "%s): %u must approve to act immediately, %u to act "
			 "after a delay",
			 d.seats, d.option_count, plural, method, d.threshold,
			 d.threshold_delayed);
	else if (d.office == OFFICE_REGISTRARS)
		snprintf(out, ACTION_WORDS_BYTES,
			 "elect %u of %u candidate%s as the registrars (method "
			 "%s): %u must approve an act",
			 d.seats, d.option_count, plural, method, d.threshold);
	else
		snprintf(out, ACTION_WORDS_BYTES,
			 "choose %u of %u option%s (method %s)", d.seats,
			 d.option_count, plural, method);
}
