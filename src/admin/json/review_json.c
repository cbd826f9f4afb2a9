#include "admin/json/review_json.h"

#include "admin/json/json.h"
#include "governance/members/result_appeal.h"

static void put_proposal(json_t *o, const char *name, uint32_t number)
{
	if (number > 0)
		json_put(o, name, json_count(number));
}

void json_put_review(json_t *o, const struct review *r,
		     const struct proposal *p)
{
	if (!r)
		return;

	json_t *review = json_object();

	json_put(review, "established", json_count(r->established));
	json_put(review, "recent", json_count(r->recent));
	if (r->until_ms > 0)
		json_put(review, "appeal_until_ms", json_u64(r->until_ms));
	if (review_is_waiting(r, p))
		json_put(review, "waits_until_ms",
			 json_u64(p->execute_after_ms));
	put_proposal(review, "appeal", r->appeal);
	put_proposal(review, "general_appeal", r->general_appeal);
	if (p->reason == REASON_APPEALED)
		put_proposal(review, "cancelled_by", r->upheld);
	json_put(o, "review", review);
}

void json_put_review_in_row(json_t *o, const struct review *r,
			    const struct proposal *p)
{
	if (r && r->until_ms > 0)
		json_put_review(o, r, p);
}

json_t *json_appealed_act(const struct proposal *p)
{
	if (p->appeals == 0 || p->appeals == APPEAL_RESULT)
		return json_null();
	return json_count(p->appeals);
}
