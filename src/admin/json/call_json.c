#include "admin/json/call_json.h"

#include "admin/json/json.h"
#include "governance/authority/second_call.h"
#include "governance/authority/short_vote.h"
#include "governance/meetings/meeting.h"

const char *const CALL_FIELDS[] = {"continuation_ms", "continued_from_ms",
				   "quorum_halvings", "repeat_until_ms",
				   "attendance",      "lost_from_ms",
				   "restored_ms",     "meeting",
				   "awaits_chair",    "awaits_key",
				   "from_floor",      "closing",
				   "closes_ms",	      "advisory",
				   "withdrawn",	      "amended_in",
				   "amends",	      NULL};

static void put_item(json_t *o, const struct proposal *p)
{
	const struct vote_conditions *c = &p->conditions;

	json_put(o, "meeting", json_count(c->meeting));
	json_put_flag(o, "awaits_chair",
		      c->awaits_chair && p->state == STATE_SUBMITTED);
	json_put_flag(o, "awaits_key", proposal_awaits_key(p));
	json_put_flag(o, "from_floor", c->is_from_floor);
	json_put_flag(o, "closing", item_is_closing(p));
	if (item_is_closing(p))
		json_put(o, "closes_ms", json_u64(p->voting_end_ms));
	json_put_flag(o, "advisory", c->is_advisory);
	json_put_flag(o, "withdrawn", p->reason == REASON_WITHDRAWN);
	if (p->reason == REASON_WITHDRAWN && c->continued_in > 0)
		json_put(o, "amended_in", json_count(c->continued_in));
	if (item_is_amendment(p))
		json_put(o, "amends", json_count(c->replaces));
}

void json_put_call(json_t *o, const struct proposal *p)
{
	const struct vote_conditions *c = &p->conditions;

	if (c->continuation_ms > 0)
		json_put(o, "continuation_ms", json_u64(c->continuation_ms));
	if (c->is_continued)
		json_put(o, "continued_from_ms", json_u64(p->ends_ms));
	if (c->quorum_halvings > 0)
		json_put(o, "quorum_halvings", json_count(c->quorum_halvings));
	if (second_call_until_ms(p) > 0)
		json_put(o, "repeat_until_ms",
			 json_u64(second_call_until_ms(p)));
	if (c->restored_ms > 0) {
		json_put(o, "lost_from_ms", json_u64(c->lost_from_ms));
		json_put(o, "restored_ms", json_u64(c->restored_ms));
	}
	if (c->meeting > 0)
		put_item(o, p);
}

void json_put_attendance(json_t *o, const struct proposal *p, uint64_t base)
{
	if (!short_vote_needs_attendance(p))
		return;

	const uint64_t required = short_vote_quorum(p, base);
	const uint64_t reached = p->conditions.own_ballots;

	json_put(o, "attendance",
		 json_pack("{sososb}", "required", json_u64(required),
			   "reached", json_u64(reached), "met",
			   reached >= required));
}
