/* The JSON and text forms of offices. */
#include "admin/json/office_json.h"

#include "admin/json/json.h"
#include "base/span.h"
#include "counting/count.h"

#include <stdio.h>

static json_t *time_value(uint64_t ms)
{
	return ms ? json_u64(ms) : json_null();
}

/* SQL exports take an action with the field "method" for an election. */
void office_rules_put(json_t *object, const struct office_rules *rules)
{
	const char *method = count_method_name(rules->method - 1);

	json_put(object, "office", json_cstring(rules->name));
	json_put(object, "seats", json_count(rules->seats));
	json_put(object, "election_method",
		 method ? json_string(method) : json_null());
	json_put(object, "groups", json_count(rules->groups));
	json_put(object, "endorsers", json_count(rules->endorsers));
	json_put(object, "appoints", json_boolean(rules->appoints));
	json_put(object, "term_ms", json_u64(rules->term_ms));
	json_put(object, "nomination_ms", json_u64(rules->nomination_ms));
	json_put_flag(object, "limits_marks", rules->limits_marks);
	json_put_flag(object, "plurality", rules->plurality);
	json_put_flag(object, "convenes", rules->convenes);
}

void office_rules_words(char out[ACTION_WORDS_BYTES],
			const struct office_rules *rules)
{
	char term[SPAN_BYTES];
	char nomination[SPAN_BYTES];

	if (rules->seats == 0) {
		(void)snprintf(out, ACTION_WORDS_BYTES, "%s the office %s",
			       office_kind_of(rules->name) == OFFICE_NAMED
				       ? "abolish"
				       : "remove the election rules of",
			       rules->name);
		return;
	}
	(void)snprintf(
		out, ACTION_WORDS_BYTES,
		"define the office %s: seats %u, method %s, term %s, groups "
		"%u, nominations %s, endorsers %u, vacancies by %s%s%s%s",
		rules->name, rules->seats, count_method_name(rules->method - 1),
		rules->term_ms ? span_text(term, rules->term_ms) : "none",
		rules->groups, span_text(nomination, rules->nomination_ms),
		rules->endorsers, rules->appoints ? "appointment" : "election",
		rules->limits_marks ? ", one mark per seat" : "",
		rules->plurality ? ", no majority needed" : "",
		rules->convenes ? ", calls meetings" : "");
}

static void add_seat(json_t *list, json_t *holder, uint64_t ends_ms,
		     const struct office *o, const struct office_source *source)
{
	const uint32_t i = (uint32_t)json_array_size(list);
	json_t *row = json_object();

	json_put(row, "seat", json_count(i + 1));
	json_put(row, "account", holder);
	json_put(row, "ends_ms", time_value(ends_ms));
	json_put(row, "due_ms", time_value(office_seat_due_ms(o, i)));
	json_put(row, "appointed", json_boolean(o->seats[i].is_appointed));
	json_put(row, "appointee",
		 source->key_of(source->context, o->seats[i].choice));
	json_push(list, row);
}

static json_t *holders_value(const struct office *o,
			     const struct office_source *source)
{
	const struct key_list keys = office_keys(o, source->settings);
	json_t *list = json_array();

	for (uint32_t i = 0; i < keys.count; i++)
		if (!office_key_is_vacancy(&keys.list[i]))
			add_seat(list, json_key(&keys.list[i]), o->ends_ms, o,
				 source);
	for (size_t i = json_array_size(list);
	     i < office_seat_count(o, source->settings); i++)
		add_seat(list,
			 source->key_of(source->context, o->seats[i].holder),
			 o->seats[i].ends_ms, o, source);
	return list;
}

static json_t *endorsed_value(const struct office *o,
			      const struct office_source *source)
{
	json_t *list = json_array();
	uint32_t count = 0;

	for (uint32_t i = 0; i < o->endorsement_count; i++) {
		const uint32_t candidate = o->endorsements[i].candidate;

		count++;
		if (i + 1 < o->endorsement_count &&
		    o->endorsements[i + 1].candidate == candidate)
			continue;
		json_push(list,
			  json_pack("{soso}", "account",
				    source->key_of(source->context, candidate),
				    "endorsers", json_count(count)));
		count = 0;
	}
	return list;
}

json_t *office_value(const struct office *o, const struct proposal *election,
		     const struct office_source *source)
{
	const enum election_office kind = office_kind_of(o->rules.name);
	const struct settings *s = source->settings;
	const bool is_pending =
		election && office_election_is_pending(election);
	const uint64_t opens_ms =
		is_pending && election->state == STATE_SUBMITTED &&
				election->conditions.run_off_of == 0
			? election->voting_start_ms
			: 0;
	const uint32_t places = opens_ms > 0 ? o->shortlist : 0;
	const uint32_t thresholds[OFFICE_NAMED + 1] = {
		[OFFICE_COUNCIL] = s->council.threshold,
		[OFFICE_REGISTRARS] = s->registrars.threshold};
	json_t *row = json_object();

	office_rules_put(row, &o->rules);
	json_put(row, "seats", json_count(office_seat_count(o, s)));
	json_put(row, "threshold", json_count(thresholds[kind]));
	json_put(row, "threshold_delayed",
		 json_count(kind == OFFICE_COUNCIL
				    ? s->council.threshold_delayed
				    : 0));
	json_put(row, "vacated_ms", time_value(o->vacated_ms));
	json_put(row, "proposal",
		 is_pending ? json_count(o->election) : json_null());
	json_put(row, "called_ms",
		 time_value(is_pending ? election->submitted_ms : 0));
	json_put(row, "nominations_end_ms",
		 time_value(places > 0 ? 0 : opens_ms));
	json_put(row, "shortlist_end_ms",
		 time_value(places > 0 ? opens_ms : 0));
	json_put(row, "shortlist_places", json_count(places));
	json_put(row, "holders", holders_value(o, source));
	json_put(row, "endorsed",
		 is_pending ? endorsed_value(o, source) : json_array());
	return row;
}
