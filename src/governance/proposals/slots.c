#include "governance/proposals/slots.h"

#include "governance/authority/protection.h"
#include "governance/elections/definition.h"
#include "governance/internal.h"
#include "governance/power/thresholds.h"

/* Chosen dates could occupy a reserved slot for months. */
static bool is_undated(const struct proposal *p)
{
	return p->starts_ms == 0 && p->ends_ms == 0;
}

static enum slot_kind slot_kind_of(const struct proposal *p)
{
	if (p->conditions.has_own_slot)
		return SLOT_OWN;
	if (p->appeals > 0)
		return SLOT_APPEAL;
	if (p->conditions.is_overflow ||
	    (p->type == TYPE_CONSTITUTIONAL && is_undated(p)))
		return SLOT_CONSTITUTIONAL;
	return SLOT_ORDINARY;
}

static uint32_t count_occupied(const struct governance *g)
{
	uint32_t open = g->open;

	for (size_t i = 0;
	     rule_applies(g, PROTOCOL_RESERVED_SLOTS) && i < SLOT_ORDINARY; i++)
		open -= g->slots[i].queue.count;
	return open;
}

/* Other rules admit only one such proposal for each subject at a time. */
static bool has_own_slot(const struct action_list *actions)
{
	struct election_definition d;

	return appeal_has_own_slot(appeal_of(actions)) ||
	       (election_of_actions(&d, actions) && d.office != OFFICE_NONE);
}

enum slot_kind slots_choose(const struct governance *g,
			    const struct proposal *p,
			    const struct action_list *actions)
{
	const enum slot_kind kind = slot_kind_of(p);

	if (p->conditions.meeting > 0)
		return SLOT_OWN;
	if (!protection_applies(g) || p->type == TYPE_EMERGENCY ||
	    p->ratifies > 0)
		return kind;
	if (has_own_slot(actions))
		return SLOT_OWN;
	if (kind == SLOT_ORDINARY && is_undated(p) &&
	    count_occupied(g) >= LIMIT_PROPOSALS_OPEN)
		return SLOT_CONSTITUTIONAL;
	return kind;
}

void slots_assign(const struct governance *g, struct entry *e)
{
	struct action storage[ACTIONS_MAX];
	struct action_list actions;

	contents_actions(e, &actions, storage);

	const enum slot_kind kind = slots_choose(g, &e->p, &actions);

	e->p.conditions.has_own_slot = kind == SLOT_OWN;
	e->p.conditions.is_overflow =
		kind == SLOT_CONSTITUTIONAL && e->p.type != TYPE_CONSTITUTIONAL;
}

static enum err check_ordinary(const struct governance *g, uint32_t account,
			       struct err_text *text)
{
	const uint32_t open = count_occupied(g);

	if (open < LIMIT_PROPOSALS_OPEN)
		return power_check_slot(g, account, open, text);
	return err_set(
		text, ERR_TOO_MANY_OPEN,
		"the network has reached its limit of %u open proposals%s",
		LIMIT_PROPOSALS_OPEN,
		protection_applies(g)
			? "; a proposal without chosen dates can wait in a "
			  "queue, unless its type is emergency"
			: "");
}

/* Enough to appeal against every act that can be pending about one member. */
#define GUARANTEED_PLACES 48u

/* A registrar can create any number of new members, so they get no place. */
static uint32_t places_in_queue(const struct governance *g, uint32_t account,
				bool guaranteed)
{
	if (member_is_new(g, account))
		return 0;
	return guaranteed ? GUARANTEED_PLACES : 1;
}

enum err slots_check(const struct governance *g, uint32_t account,
		     enum slot_kind kind, bool guaranteed,
		     struct err_text *text)
{
	uint32_t open, places;

	if (kind == SLOT_OWN)
		return ERR_OK;
	if (kind == SLOT_ORDINARY || !rule_applies(g, PROTOCOL_RESERVED_SLOTS))
		return check_ordinary(g, account, text);
	open = g->slots[kind].voting + g->slots[kind].queue.count;
	places = places_in_queue(g, account, guaranteed);
	if (open < LIMIT_RESERVED_VOTES ||
	    governance_profile(g, account)->open_reserved < places)
		return ERR_OK;
	return err_set(text, ERR_TOO_MANY_OPEN,
		       "the network has %u open %s, and the account has no "
		       "free place in "
		       "their queue; ask another member to submit it",
		       open,
		       kind == SLOT_APPEAL
			       ? "appeals"
			       : "constitutional or queued proposals");
}

void slots_enlist(struct governance *g, const struct proposal *p)
{
	const enum slot_kind kind = slot_kind_of(p);
	struct deadlines *heap = &g->deadlines;

	if (kind != SLOT_ORDINARY && proposal_is_open(p)) {
		member_profile(g, p->proposer)->open_reserved +=
			kind != SLOT_OWN;
		if (p->state == STATE_VOTING)
			g->slots[kind].voting++;
		else
			heap = &g->slots[kind].queue;
	}
	if (proposal_deadline_ms(p) > 0)
		deadlines_set(heap, p->number, proposal_deadline_ms(p));
}

void slots_delist(struct governance *g, const struct proposal *p)
{
	const enum slot_kind kind = slot_kind_of(p);

	deadlines_clear(&g->deadlines, p->number);
	if (kind == SLOT_ORDINARY || !proposal_is_open(p))
		return;
	member_profile(g, p->proposer)->open_reserved -= kind != SLOT_OWN;
	g->slots[kind].voting -= p->state == STATE_VOTING;
	deadlines_clear(&g->slots[kind].queue, p->number);
}

static bool is_full(const struct governance *g, enum slot_kind kind)
{
	return rule_applies(g, PROTOCOL_RESERVED_SLOTS) && kind != SLOT_OWN &&
	       g->slots[kind].voting >= LIMIT_RESERVED_VOTES;
}

bool slots_next_deadline(const struct governance *g, struct deadline *out)
{
	bool found = deadlines_first(&g->deadlines, out);
	struct deadline first;

	for (enum slot_kind kind = 0; kind < SLOT_ORDINARY; kind++) {
		if (is_full(g, kind) ||
		    !deadlines_first(&g->slots[kind].queue, &first))
			continue;
		if (!found || deadline_is_before(&first, out))
			*out = first;
		found = true;
	}
	return found;
}

bool slots_keep_waiting(const struct governance *g, const struct proposal *p)
{
	return p->state == STATE_SUBMITTED &&
	       slot_kind_of(p) != SLOT_ORDINARY && is_full(g, slot_kind_of(p));
}
