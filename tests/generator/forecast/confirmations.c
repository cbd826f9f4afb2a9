/* The property of confirmations: meeting_outlook names everything that opens.
 */
#include "tests/generator/forecast/promises.h"

#include "governance/authority/forecast.h"
#include "governance/internal.h"
#include "governance/meetings/outlook.h"

static bool chair_step(struct club *c, enum meeting_step step, uint32_t number,
		       uint32_t item)
{
	const struct payload p = {PAYLOAD_MEETING,
				  .meeting = {step, number, item}};

	return world_send(
		&c->w,
		gen_owner(c->w.gen, governance_meeting(c->w.g, number)->chair),
		&p);
}

static const struct item_outlook *find(const struct meeting_outlook *stated,
				       uint32_t number)
{
	for (uint32_t i = 0; i < stated->count; i++)
		if (stated->items[i].proposal == number)
			return &stated->items[i];
	return NULL;
}

/* A pending decision can fill a seat or change a period. */
static bool is_provisional(const struct world *w,
			   const struct meeting_outlook *stated)
{
	for (uint32_t i = 0; i < stated->count; i++) {
		struct vote_forecast f;
		const struct proposal *p =
			governance_proposal(w->g, stated->items[i].proposal);

		if (p->state != STATE_SUBMITTED)
			continue;
		forecast_proposal(&f, w->g, p, w->now_ms);
		if (f.is_provisional)
			return true;
	}
	return false;
}

static void check_item(struct world *w, const struct meeting_outlook *stated,
		       const struct proposal *p, bool is_exact)
{
	const struct item_outlook *item = find(stated, p->number);
	const struct item_outlook *first =
		find(stated, p->conditions.run_off_of);

	if (!item && first && first->may_have_run_off)
		return;
	if (!item || item->fate == FATE_CANCELLED) {
		if (proposal_was_opened(p))
			violate(w, "#%u opened without being listed",
				p->number);
		return;
	}
	if (!is_exact || item->fate == FATE_CONTINUES)
		return;
	if (proposal_was_opened(p) != (item->fate == FATE_OPENS))
		violate(w, "#%u had the fate %s, and ended with reason %u",
			p->number, item_fate_name(item->fate), p->reason);
	else if (proposal_was_opened(p) &&
		 (!is_near(p->voting_start_ms, item->opens_ms) ||
		  !is_near(p->voting_end_ms, item->ends_ms)))
		violate(w, "#%u had other dates than those listed", p->number);
}

/* Ends the meeting with `step`, or else lets its window end. */
static void check_consequences(struct club *c, uint32_t number,
			       enum meeting_step step)
{
	struct world *w = &c->w;
	const struct meeting before = *governance_meeting(w->g, number);
	const uint64_t now_ms = w->now_ms;
	const uint64_t height = w->height;
	struct meeting_outlook stated;

	meeting_outlook(&stated, w->g, &before,
			step == MEETING_WITHDRAW ? before.ends_ms : now_ms);

	const bool is_exact = !is_provisional(w, &stated);

	if (step == MEETING_CANCEL)
		history_agree(c, step, number);
	else if (step == MEETING_END)
		chair_step(c, step, number, 0);
	if (step != MEETING_WITHDRAW &&
	    meeting_is_pending(governance_meeting(w->g, number)))
		return;
	world_wait(w, before.ends_ms + 45 * MS_DAY);

	const struct meeting *m = governance_meeting(w->g, number);

	for (uint32_t i = 0; i < m->item_count; i++) {
		const struct proposal *p =
			governance_proposal(w->g, m->items[i]);

		if (proposal_was_opened(p) && p->snapshot_height <= height)
			continue;
		check_item(w, &stated, p, is_exact);
		if (proposal_was_opened(p))
			w->sequence->situations |=
				step == MEETING_CANCEL ? CASE_SURVIVING_ELECTION
						       : CASE_RELEASED_ITEM;
	}
}

/* ---- The session ---- */

static void withdraw_or_open(struct club *c, uint32_t number,
			     const struct item_outlook *item)
{
	struct world *w = &c->w;

	if (world_one_in(w, 3)) {
		if (!chair_step(c, MEETING_OPEN, number, item->proposal))
			return;
		world_wait(w, w->now_ms + MINUTE_MS);
		if (governance_proposal(w->g, item->proposal)->state ==
		    STATE_VOTING)
			history_support(c, item->proposal, world_roll(w, 20));
	} else if (world_one_in(w, 2)) {
		if (chair_step(c, MEETING_WITHDRAW, number, item->proposal) !=
		    item->may_withdraw)
			violate(w, "may_withdraw of #%u is wrong",
				item->proposal);
		if (item->may_withdraw)
			w->sequence->situations |= CASE_WITHDRAWAL;
	}
}

static void hold(struct club *c, uint32_t number)
{
	struct world *w = &c->w;
	struct meeting_outlook stated;

	world_wait(w, governance_meeting(w->g, number)->starts_ms + MINUTE_MS);
	if (!chair_step(c, MEETING_OPEN, number,
			governance_meeting(w->g, number)->items[0]))
		return;
	world_wait(w, w->now_ms + MINUTE_MS);
	meeting_outlook(&stated, w->g, governance_meeting(w->g, number),
			w->now_ms);
	for (uint32_t i = 0; i < stated.count; i++)
		withdraw_or_open(c, number, &stated.items[i]);
	world_wait(w, w->now_ms + MINUTE_MS);
	check_consequences(c, number,
			   world_one_in(w, 2) ? MEETING_END : MEETING_WITHDRAW);
}

/* ---- Postponement ---- */

static void copy_item(struct world *w, struct payload_submit *out,
		      const struct proposal *p, const char *title)
{
	struct action *storage =
		gen_alloc(w->gen, ACTIONS_MAX * sizeof(*storage));
	const struct entry *e = entry_of(w->g, p->number);
	uint8_t *layout = gen_alloc(w->gen, e->actions_size + 1);

	*out = (struct payload_submit){p->type, .title = gen_text(title),
				       .privacy = p->privacy};
	if (e->actions)
		contents_unpack(&out->actions, storage,
				memcpy(layout, e->actions, e->actions_size),
				e->actions_size);
	if (postponement_copy_actions(&out->actions, storage, &w->gen->arena,
				      w->g, p, w->now_ms))
		violate(w, "election #%u cannot be copied", p->number);
}

static uint32_t count_willing(const struct proposal *p)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < p->election.options; i++)
		count += !option_set_has(&p->election.declined, i);
	return count;
}

static uint32_t count_repetitions(const struct meeting *m)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < m->item_count; i++)
		count += m->terms[i].repeats > 0;
	return count;
}

static void check_candidates(struct world *w, const struct meeting *before,
			     const struct meeting *after)
{
	for (uint32_t i = 0; i < before->item_count; i++) {
		const struct proposal *old =
			governance_proposal(w->g, before->items[i]);
		const struct proposal *p =
			governance_proposal(w->g, after->items[i]);

		if (old->state != STATE_CANCELLED)
			violate(w, "#%u outlives the postponement",
				old->number);
		if (count_willing(p) < count_willing(old))
			violate(w, "#%u has lost candidates", p->number);
		if (old->reason == REASON_REPLACED)
			w->sequence->situations |= CASE_KEPT_CANDIDATES;
	}
}

/* Returns the number of the new meeting, or 0. */
static uint32_t postpone(struct club *c, uint32_t number)
{
	struct world *w = &c->w;
	const struct meeting m = *governance_meeting(w->g, number);
	const struct governance_context ctx = {
		.account = m.author, .height = w->height, .time_ms = w->now_ms};
	struct payload_submit items[MEETING_AGENDA_MAX];
	struct payload p = {
		PAYLOAD_MEETING,
		.meeting = {MEETING_CALL, .title = gen_text(m.title),
			    .chair = governance_account(w->g, m.chair)->key,
			    .items = items, .item_count = m.item_count}};
	struct postponement bounds;

	for (uint32_t i = 0; i < m.item_count; i++)
		copy_item(w, &items[i], governance_proposal(w->g, m.items[i]),
			  history_title(i));
	if (postponement_bounds(&bounds, w->g, &m, &p.meeting, w->now_ms, NULL))
		return 0;
	p.meeting.starts_ms =
		world_one_in(w, 2) ? bounds.latest_ms : bounds.earliest_ms;
	p.meeting.ends_ms = p.meeting.starts_ms + MS_HOUR;
	if (postponement_check(w->g, &ctx, &m, &p.meeting, NULL))
		return 0;
	history_agree(c, MEETING_CANCEL, number);
	if (governance_meeting(w->g, number)->state != MEETING_CANCELLED)
		return 0;

	struct payload late = p;

	late.meeting.starts_ms = bounds.latest_ms + MINUTE_MS;
	late.meeting.ends_ms = late.meeting.starts_ms + MS_HOUR;
	/* The last date of a second meeting is not a limit of the ledger. */
	if (count_repetitions(&m) == 0 &&
	    world_send(w, gen_owner(w->gen, m.author), &late))
		violate(w, "a date after the last permitted date is accepted");
	else if (!world_send(w, gen_owner(w->gen, m.author), &p))
		violate(w, "the offered date is refused: %s", w->refusal.text);
	if (world_has_failed(w))
		return 0;

	const uint32_t next = governance_meeting_count(w->g);

	history_agree(c, MEETING_APPROVE, next);
	if (governance_meeting(w->g, next)->state != MEETING_ANNOUNCED)
		return 0;
	check_candidates(w, &m, governance_meeting(w->g, next));
	if (count_repetitions(governance_meeting(w->g, next)) <
	    count_repetitions(&m))
		violate(w, "the postponement has restored a quorum");
	if (meeting_postponed_to(w->g, governance_meeting(w->g, number)) !=
	    governance_meeting(w->g, next))
		violate(w, "meeting %u is not recognised as postponed", number);
	w->sequence->situations |= CASE_POSTPONEMENT;
	return next;
}

void play_confirmation(struct sequence *s)
{
	struct club *c = history_new(s);
	struct world *w = &c->w;
	uint32_t number = history_announce(c);

	if (number > 0 && !world_param(w, PARAM_MEMBERS_EQUAL))
		violate(w, "a weighted network has a meeting");
	for (uint32_t n = world_roll(w, 3); number > 0 && n > 0; n--) {
		world_wait(w,
			   w->now_ms + MS_SECOND + world_span(w, 6 * MS_DAY));
		if (governance_meeting(w->g, number)->state !=
		    MEETING_ANNOUNCED)
			break;

		const uint32_t next = postpone(c, number);

		number = next > 0 ? next : number;
	}
	/* A client reads a finished block, and its step enters a later block.
	 */
	world_wait(w, w->now_ms + MS_SECOND);
	if (number > 0 &&
	    meeting_is_pending(governance_meeting(w->g, number))) {
		if (world_one_in(w, 2))
			check_consequences(c, number, MEETING_CANCEL);
		else
			hold(c, number);
	}
	history_free(&c);
}
