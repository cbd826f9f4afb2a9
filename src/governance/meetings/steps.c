/* The transaction `meeting`, and the steps of the chair. SPEC meetings 1 and 3.
 */
#include "governance/meetings/meetings.h"

#include "governance/elections/definition.h"
#include "governance/offices/offices.h"

#include <stdlib.h>

static bool has_effect(const struct action_list *actions)
{
	struct election_definition d;
	struct action_list all;

	free(election_flatten(&all, actions));
	return all.count > 0 ||
	       (election_of_actions(&d, actions) && d.office != OFFICE_NONE);
}

enum err motion_check_effect(const struct payload_submit *s,
			     struct err_text *text)
{
	if (s->type == TYPE_STANDARD && !has_effect(&s->actions))
		return ERR_OK;
	return err_set(text, ERR_ACTION_NOT_ALLOWED,
		       "a motion from the floor had no notice, so it must be a "
		       "standard proposal without actions");
}

static enum err check_motion(const struct governance *g,
			     const struct governance_context *ctx,
			     const struct payload_meeting *p,
			     struct err_text *text)
{
	const struct meeting *m = meeting_of(g, p->meeting);
	enum err err = check_question(g, ctx, p->items, text);

	if (err)
		return err;
	err = motion_check_effect(p->items, text);
	if (!err)
		err = items_check_place(m, text);
	return err ? err : items_check_slots(g, 1, text);
}

static enum err check_open(const struct governance *g, const struct proposal *p,
			   struct err_text *text)
{
	if (!p->conditions.awaits_chair)
		return err_set(
			text, ERR_WRONG_STATE,
			"proposal %u has already been opened, or has ended",
			p->number);
	if (proposal_awaits_key(p))
		return err_set(text, ERR_WRONG_STATE,
			       "the key of proposal %u is still being "
			       "generated; try again shortly",
			       p->number);
	if (proposal_is_election(p) && p->election.options == 0)
		return err_set(text, ERR_WRONG_STATE,
			       "election %u has no candidate yet", p->number);
	if (scope_is_empty(g, p))
		return err_set(text, ERR_WRONG_STATE,
			       "election %u fills the seats that are vacant or "
			       "due, and no seat is",
			       p->number);
	return ERR_OK;
}

static enum err check_chair_step(const struct governance *g,
				 const struct governance_context *ctx,
				 const struct payload_meeting *p,
				 struct err_text *text)
{
	const struct meeting *m = meeting_of(g, p->meeting);
	const struct proposal *item = governance_proposal(g, p->proposal);

	if (ctx->account != m->chair)
		return err_set(
			text, ERR_UNAUTHORISED,
			"only the chair of meeting %u can take this step",
			m->number);
	if (!meeting_is_in_session(m, expected_ms(ctx)))
		return err_set(text, ERR_WRONG_STATE,
			       "meeting %u is not in session", m->number);

	const enum err err = roles_check(g, ctx->account, "chair", text);

	if (err || p->step == MEETING_END)
		return err;
	if (p->step == MEETING_MOTION)
		return check_motion(g, ctx, p, text);
	if (!item || item->conditions.meeting != m->number)
		return err_set(text, ERR_UNKNOWN_PROPOSAL,
			       "proposal %u is not an item of meeting %u",
			       p->proposal, m->number);
	if (p->step == MEETING_WITHDRAW || p->step == MEETING_AMEND)
		return amendment_check(g, ctx, p, text);
	return p->step == MEETING_OPEN ? check_open(g, item, text)
				       : countdown_check(g, m, item, text);
}

enum err meeting_tx_check(const struct governance *g,
			  const struct governance_context *ctx,
			  const struct payload_meeting *p,
			  struct err_text *text)
{
	const struct meeting *m = meeting_of(g, p->meeting);
	const enum err err = meeting_check_form(p, text);

	if (err)
		return err;
	if (!governance_counts_heads(g))
		return err_set(text, ERR_ACTION_NOT_ALLOWED,
			       "meetings need one vote for each member "
			       "(members.equal)");
	if (!m && p->step != MEETING_CALL)
		return err_set(text, ERR_NOT_FOUND, "meeting %u", p->meeting);
	if (p->step == MEETING_DEMAND)
		return demand_check(g, m, ctx->account, text);
	/* Registrars must not gain a role by replacing its holder's key. */
	if (roles_are_suspended(g, ctx->account, true))
		return err_set(text, ERR_UNAUTHORISED,
			       "the account cannot convene or chair while the "
			       "recovery of its key can be appealed");
	if (p->step == MEETING_CALL)
		return notice_check_call(g, ctx, p, 0, text);
	if (p->step == MEETING_APPROVE || p->step == MEETING_CANCEL ||
	    p->step == MEETING_CHAIR)
		return position_check(g, ctx, p, text);
	return check_chair_step(g, ctx, p, text);
}

/* Halved quorums need the default period, which the chair could cut short. Only
 * an item without terms has them. */
static void open_item(struct governance *g, const struct meeting *m,
		      struct entry *e)
{
	assert(e->p.conditions.awaits_chair);
	assert(e->p.conditions.meeting == m->number);
	e->p.conditions.quorum_halvings = 0;
	item_release(g, e);
	meeting_report(g, m, MEETING_EVENT_ITEM_OPENED, m->chair, e->p.number);
}

static uint32_t add_motion(struct governance *g,
			   const struct governance_context *ctx,
			   struct meeting *m, const struct payload_submit *s)
{
	struct entry *e = item_add(g, ctx, m, m->item_count, s);

	e->p.conditions.is_from_floor = true;
	item_submit(g, e);
	meeting_report(g, m, MEETING_EVENT_ITEM_ADDED, m->chair, e->p.number);
	return e->p.number;
}

uint32_t meeting_tx_apply(struct governance *g,
			  const struct governance_context *ctx,
			  const struct payload_meeting *p)
{
	struct meeting *m = meeting_of(g, p->meeting);

	switch ((enum meeting_step)p->step) {
	case MEETING_CALL:
		return notice_plan(g, ctx, p);
	case MEETING_APPROVE:
	case MEETING_CANCEL:
	case MEETING_CHAIR:
		position_apply(g, ctx->account, p);
		break;
	case MEETING_OPEN:
		open_item(g, m, entry_of(g, p->proposal));
		break;
	case MEETING_CLOSE:
		countdown_begin(g, m, entry_of(g, p->proposal));
		break;
	case MEETING_MOTION:
		return add_motion(g, ctx, m, p->items);
	case MEETING_DEMAND:
		demand_apply(g, m, ctx->account);
		break;
	case MEETING_END:
		meeting_end(g, m);
		break;
	case MEETING_WITHDRAW:
	case MEETING_AMEND:
		return amendment_apply(g, ctx, p);
	}
	return p->proposal;
}
