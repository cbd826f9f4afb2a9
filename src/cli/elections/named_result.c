#include "cli/elections/named_result.h"

#include "cli/core/amounts.h"

#include <string.h>

/* The node reports the unit of quadratic and hybrid weights as "weight". */
static const char *weight_unit(const struct fetched_election *e)
{
	const char *mechanism = json_get_text(
		json_object_get(e->proposal.shown, "tally"), "mechanism");

	if (strcmp(mechanism, mechanism_name(MECHANISM_HYBRID)) == 0)
		return "percent of all voting power";
	if (strcmp(mechanism, mechanism_name(MECHANISM_QUADRATIC)) == 0)
		return "quadratic voting power";
	return json_get_text(e->state, "weight_unit");
}

/* The node assumes millionths, but a token has its own unit and scale. */
static void put_token_unit(json_t *result, const struct fetched_election *e)
{
	const json_t *tally = json_object_get(e->proposal.shown, "tally");
	const uint64_t scale = json_get_number(tally, "scale");
	const uint64_t places = amounts_places(UNIT_TOKENS);

	json_put(result, "weight_decimals",
		 json_count(scale < places ? (uint32_t)(places - scale) : 0));
	if (scale > places)
		json_put(result, "weight_unit",
			 json_format("units of %s",
				     amounts_show_power("1", tally)));
}

json_t *named_result(const struct fetched_election *e)
{
	const json_t *counted = json_object_get(e->state, "result");
	json_t *result = json_is_object(counted) ? json_deep_copy(counted)
						 : json_object();
	json_t *options = json_array();

	for (uint32_t i = 0; i < e->definition.option_count; i++) {
		const struct bytes label = e->definition.options[i].label;
		json_t *option = json_object();

		json_object_update(
			option,
			json_array_get(json_object_get(result, "options"), i));
		json_put(option, "name", json_text(label.data, label.size));
		json_push(options, option);
	}
	json_put(result, "options", options);
	/* The count's winner does not win if the proposal was rejected. */
	json_object_del(result, "winners");
	json_object_set(result, "winners",
			json_object_get(e->state, "winners"));
	json_put(result, "weight_unit", json_cstring(weight_unit(e)));
	json_object_set(result, "weight_decimals",
			json_object_get(e->state, "weight_decimals"));
	if (amounts_symbol())
		put_token_unit(result, e);
	return result;
}

json_t *named_rounds(const struct fetched_election *e)
{
	const json_t *rows = json_object_get(e->state, "unsupported");
	json_t *result = named_result(e);

	for (size_t i = 0; i < json_array_size(rows); i++) {
		json_t *option = json_array_get(
			json_object_get(result, "options"),
			json_get_number(json_array_get(rows, i), "option") - 1);

		if (option)
			json_put_flag(option, "unsupported", true);
	}
	return result;
}
