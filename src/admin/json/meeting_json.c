#include "admin/json/meeting_json.h"

#include "admin/json/json.h"

static void put_time(json_t *o, const char *field, uint64_t ms)
{
	json_put(o, field, ms ? json_u64(ms) : json_null());
}

static void put_lists(json_t *o, const struct meeting *m, account_writer *put,
		      void *context)
{
	json_t *items = json_array();
	json_t *positions = json_array();
	json_t *demands = json_array();

	for (uint32_t i = 0; i < m->item_count; i++)
		json_push(items, json_count(m->items[i]));
	for (uint32_t i = 0; i < m->position_count; i++) {
		const struct meeting_position *p = &m->positions[i];
		json_t *row = json_object();

		put(row, "account", context, p->account);
		json_put(row, "approves", json_boolean(p->approves));
		json_put(row, "cancels", json_boolean(p->cancels));
		put(row, "chair", context, p->chair);
		json_push(positions, row);
	}
	for (uint32_t i = 0; i < m->demand_count; i++) {
		json_t *row = json_object();

		put(row, "account", context, m->demands[i]);
		json_push(demands, row);
	}
	json_put(o, "items", items);
	json_put(o, "positions", positions);
	json_put(o, "demands", demands);
}

json_t *meeting_value(const struct meeting *m, account_writer *put,
		      void *context)
{
	json_t *o = json_object();

	json_put(o, "meeting", json_count(m->number));
	json_put(o, "title", json_cstring(m->title));
	json_put(o, "place", json_cstring(m->place));
	json_put(o, "state", json_string(meeting_state_name(m->state)));
	put(o, "author", context, m->author);
	put(o, "chair", context, m->chair);
	json_put(o, "approve_by_ms", json_u64(m->approve_by_ms));
	put_time(o, "announced_ms", m->announced_ms);
	put_time(o, "starts_ms", m->starts_ms);
	put_time(o, "ends_ms", m->ends_ms);
	put_time(o, "ended_ms", m->ended_ms);
	json_put(o, "full_ballot", json_boolean(m->is_full_ballot));
	json_put(o, "demands_needed", json_count(m->demands_needed));
	put_lists(o, m, put, context);
	return o;
}

void item_terms_put(json_t *o, const struct item_terms *terms)
{
	json_put(o, "all_seats", json_boolean(terms->all_seats));
	json_put(o, "repeats",
		 terms->repeats > 0 ? json_count(terms->repeats) : json_null());
}

void meeting_put_terms(json_t *o, const struct meeting *m)
{
	if (!m->has_terms)
		return;

	json_t *rows = json_array();

	for (uint32_t i = 0; i < m->item_count; i++) {
		json_t *row = json_object();

		json_put(row, "proposal", json_count(m->items[i]));
		item_terms_put(row, &m->terms[i]);
		json_push(rows, row);
	}
	json_put(o, "terms", rows);
}
