/* The withdrawal and amendment of resolutions by the chair. An amendment is a
 * new proposal, so both texts remain provable, and no ballot can count for a
 * text that its voter has not seen. SPEC meetings 3.5. */
#include "governance/meetings/meetings.h"

#include "governance/authority/protection.h"

enum err withdrawal_check(const struct governance *g, const struct entry *e,
			  struct err_text *text)
{
	struct action storage[ACTIONS_MAX];
	struct action_list actions;

	if (!e->p.conditions.awaits_chair)
		return err_set(
			text, ERR_WRONG_STATE,
			"proposal %u has already been opened, or has ended",
			e->p.number);
	if (!meeting_item_terms(g, &e->p))
		return err_set(text, ERR_ACTION_NOT_ALLOWED,
			       "the notice of proposal %u was given before "
			       "protocol version %u, so the item is fixed",
			       e->p.number, PROTOCOL_AMENDMENTS);
	contents_actions(e, &actions, storage);
	if (protection_concerns_authority(&actions))
		return err_set(text, ERR_ACTION_NOT_ALLOWED,
			       "proposal %u fills an office or executes "
			       "actions; only a resolution can be withdrawn or "
			       "amended",
			       e->p.number);
	return ERR_OK;
}

static bool has_contents(const struct proposal *p,
			 const struct payload_submit *s)
{
	struct hash texts;
	struct hash actions;

	proposal_text_hash(&texts, s->title, s->description);
	actions_hash(&actions, &s->actions);
	return hash_equal(&texts, &p->text_hash) &&
	       hash_equal(&actions, &p->actions_hash);
}

/* Absent members had no notice of the new text. It is therefore permitted only
 * where they can appeal against the result, and only with a quorum. */
static enum err check_wording(const struct governance *g,
			      const struct proposal *p,
			      const struct payload_submit *s,
			      struct err_text *text)
{
	if (!proposal_is_list_vote(p))
		return err_set(text, ERR_ACTION_NOT_ALLOWED,
			       "amendments need member protection "
			       "(members.protection)");
	if (meeting_item_terms(g, p)->repeats > 0)
		return err_set(text, ERR_ACTION_NOT_ALLOWED,
			       "proposal %u is repeated without a quorum, so "
			       "its text is fixed",
			       p->number);
	if (s->type != p->type || s->privacy != p->privacy ||
	    protection_concerns_authority(&s->actions))
		return err_set(text, ERR_ACTION_NOT_ALLOWED,
			       "an amendment must be a resolution with the "
			       "type and the privacy of proposal %u",
			       p->number);
	if (has_contents(p, s))
		return err_set(text, ERR_WRONG_STATE,
			       "proposal %u already has this text", p->number);
	return p->conditions.is_from_floor ? motion_check_effect(s, text)
					   : ERR_OK;
}

enum err amendment_check(const struct governance *g,
			 const struct governance_context *ctx,
			 const struct payload_meeting *p, struct err_text *text)
{
	const struct entry *e = entry_of(g, p->proposal);
	enum err err = withdrawal_check(g, e, text);

	if (err || p->step == MEETING_WITHDRAW)
		return err;
	err = check_wording(g, &e->p, p->items, text);
	if (!err)
		err = check_question(g, ctx, p->items, text);
	return err ? err : items_check_place(meeting_of(g, p->meeting), text);
}

static void withdraw(struct governance *g, const struct meeting *m,
		     struct entry *e)
{
	assert(e->p.deposit == 0);
	end_proposal(g, e, STATE_CANCELLED, REASON_WITHDRAWN,
		     g->advance.time_ms);
	e->minutes->cancelled_by = m->chair;
	meeting_report(g, m, MEETING_EVENT_ITEM_WITHDRAWN, m->chair,
		       e->p.number);
}

uint32_t amendment_apply(struct governance *g,
			 const struct governance_context *ctx,
			 const struct payload_meeting *p)
{
	struct meeting *m = meeting_of(g, p->meeting);

	if (p->step == MEETING_WITHDRAW) {
		withdraw(g, m, entry_of(g, p->proposal));
		return p->proposal;
	}

	struct entry *e =
		item_add(g, ctx, m, item_place(m, p->proposal) + 1, p->items);
	struct entry *original = entry_of(g, p->proposal);

	e->p.conditions.replaces = original->p.number;
	e->p.conditions.is_from_floor = original->p.conditions.is_from_floor;
	original->p.conditions.continued_in = e->p.number;
	withdraw(g, m, original);
	item_submit(g, e);
	meeting_report(g, m, MEETING_EVENT_ITEM_ADDED, m->chair, e->p.number);
	return e->p.number;
}
