/* Expected responses for the minutes of ended proposals. */
#include "admin/proven/internal.h"

#include "governance/proposals/minutes.h"

#include <stdlib.h>

/* The caller frees the result, which is NULL without a valid record. */
static struct minutes *read_minutes(struct proven *s, uint64_t number)
{
	const struct bytes record = record_numbered(s, RECORD_MINUTES, number);

	if (!record.data)
		return NULL;

	struct minutes *m = minutes_record_read(record, LIMIT_ACCOUNTS);

	record_is_read(s, m != NULL);
	return m;
}

static json_t *key_at(struct proven *s, const struct minutes *m,
		      uint32_t account)
{
	struct account_view a;

	if (account == NO_ACCOUNT || !record_account(s, &a, account))
		return json_null();
	for (uint32_t i = 0; i < a.former_count; i++) {
		const uint8_t *key = read_lend(&a.former, PUBLIC_KEY_BYTES);

		if (read_varint(&a.former) > m->height)
			return json_hex(key, PUBLIC_KEY_BYTES);
		read_varint(&a.former); /* the number of proposals */
	}
	return json_key(&a.key);
}

void expect_minutes(json_t *o, struct proven *s, const struct proposal *p,
		    const json_t *said)
{
	/* Most proposals have no minutes, so the record is read on demand. */
	if (!json_object_get(said, "minutes"))
		return;

	struct minutes *m = read_minutes(s, p->number);
	json_t *vetoes = json_object_get(o, "vetoes");
	json_t *part = m ? json_object() : json_null();

	json_put(o, "minutes", part);
	if (!m)
		return;

	json_t *seats = json_array();

	s->torn = s->torn || (p->ended_ms > 0 && !m->has_ended);
	json_put(part, "height", json_u64(m->height));
	json_put(part, "cancelled_by", key_at(s, m, m->cancelled_by));
	json_put(part, "proxies",
		 m->lists_proxies ? json_count(m->proxy_count) : json_null());
	for (uint32_t i = 0; i < m->unusable_count; i++)
		json_push(seats, key_at(s, m, m->unusable[i]));
	json_put(part, "unusable_seats", seats);
	if (m->has_ended) {
		json_put(vetoes, "of_members", json_count(m->vetoes));
		json_put(vetoes, "needed", json_count(m->vetoes_needed));
	}
	free(m);
}

json_t *expect_proxy_row(struct proven *s, const json_t *params,
			 const json_t *said)
{
	struct minutes *m =
		read_minutes(s, json_get_number(params, "proposal"));
	const uint64_t at = json_get_number(said, "position");
	json_t *o = NULL;

	if (m && at < m->proxy_count) {
		o = json_object();
		json_put(o, "position", json_count(at));
		json_put(o, "principal",
			 key_at(s, m, m->proxies[at].principal));
		json_put(o, "holder", key_at(s, m, m->proxies[at].holder));
	}
	free(m);
	return o;
}
