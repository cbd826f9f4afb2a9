/* Expected responses for meetings. The record lists the items, so the proof
 * also shows that an agenda is complete. */
#include "admin/json/meeting_json.h"
#include "admin/proven/internal.h"

static void put_key(json_t *o, const char *field, void *s, uint32_t account)
{
	json_put(o, field,
		 account == NO_ACCOUNT ? json_null() : current_key(s, account));
}

static json_t *read_meeting(struct proven *s, struct meeting *m,
			    const json_t *subject)
{
	const uint64_t number = json_get_number(subject, "meeting");
	const struct bytes record = record_numbered(s, RECORD_MEETING, number);

	if (!record.data ||
	    !record_is_read(s,
			    meeting_record_read(m, (uint32_t)number, record)))
		return NULL;
	return meeting_value(m, put_key, s);
}

json_t *expect_meeting_row(struct proven *s, const json_t *params,
			   const json_t *said)
{
	struct meeting m;

	(void)params;
	return read_meeting(s, &m, said);
}

static void expect_terms(struct proven *s, json_t *o, struct meeting *m,
			 const json_t *said)
{
	static const char *const TERMS[] = {"terms", NULL};

	/* A node that knows no terms attaches no proof of their absence. */
	if (!json_object_get(said, "terms"))
		return;

	const struct bytes record =
		record_numbered(s, RECORD_ITEM_TERMS, m->number);

	if (record.data && record_is_read(s, item_terms_record_read(m, record)))
		meeting_put_terms(o, m);
	expect_absent(o, said, TERMS);
}

static json_t *expect_item(struct proven *s, json_t *number, json_t *said)
{
	json_auto_t *claim = json_object();

	json_object_update(claim, said);
	json_object_set(claim, "proposal", number);

	json_t *row = expect_proposal_row(s, NULL, claim);

	return row ? row : json_null();
}

json_t *expect_meeting(struct proven *s, const json_t *params,
		       const json_t *said)
{
	struct meeting m;
	json_t *o = read_meeting(s, &m, params);

	if (!o)
		return NULL;
	expect_terms(s, o, &m, said);

	const json_t *items = json_object_get(o, "items");
	const json_t *rows = json_object_get(said, "agenda");
	json_t *agenda = json_array();

	for (size_t i = 0; i < json_array_size(items) && !s->enough; i++)
		json_push(agenda, expect_item(s, json_array_get(items, i),
					      json_array_get(rows, i)));
	json_put(o, "agenda", agenda);
	return o;
}
