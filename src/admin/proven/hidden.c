/* Expected responses for hidden votes (SPEC proofs 3.8). */
#include "admin/proven/internal.h"

#include "admin/json/hidden_json.h"

#include <string.h>

void expect_privacy(json_t *o, const struct proposal *p, const json_t *said)
{
	hidden_put_privacy(o, p);
	expect_absent(o, said, (const char *const[]){"privacy", NULL});
}

/* A node has no genesis head here, and leaves the accounts to the client. */
static json_t *name_of(struct proven *s, const struct trustee *t)
{
	struct account_view account;

	if (!s->head)
		return json_null();
	for (uint32_t i = 0; i < s->head->validator_count; i++) {
		const struct genesis_validator *v = &s->head->validators[i];

		if (public_key_equal(&v->key, &t->key) && v->name[0])
			return json_text(v->name, strlen(v->name));
	}
	return record_account(s, &account, t->account)
		       ? account_name(s, &account)
		       : json_null();
}

void expect_trustees(json_t *o, struct proven *s, const struct proposal *p,
		     const json_t *said)
{
	struct bytes record = {NULL, 0};
	struct hidden_vote v;

	if (proposal_is_hidden(p) && p->submitted_ms > 0)
		record = record_numbered(s, RECORD_TRUSTEES, p->number);

	const bool is_read = record.data &&
			     record_is_read(s, !hidden_record_read(&v, record));

	hidden_put_trustees(o, p, is_read ? &v : NULL);
	for (uint32_t i = 0; is_read && i < v.count; i++)
		json_put(json_array_get(hidden_trustee_rows(o), i), "name",
			 name_of(s, &v.trustees[i]));
	expect_absent(o, said,
		      (const char *const[]){"vote_key", "trustees", NULL});
}
