/* The planning of a meeting, and its notice. SPEC meetings 2.2. */
#include "governance/meetings/meetings.h"

#include "base/span.h"
#include "governance/authority/resolutions.h"
#include "governance/offices/offices.h"

#include <string.h>

#define ANNOUNCED_MAX 2U

/* The check of an agenda, item by item. */
struct agenda_review {
	struct governance_context author;
	uint32_t meeting;
	uint32_t postponed; /* a meeting that counts as cancelled, or 0 */
	bool only_dates;
	uint64_t starts_ms;
	uint32_t items; /* checked so far */
	bool elects[OFFICES_MAX];
};

static uint64_t notice_ms(const struct governance *g)
{
	return governance_param_global(&g->params, PARAM_MEETING_NOTICE_MS);
}

static const struct meeting *pending_at(const struct governance *g,
					uint32_t index)
{
	return meeting_of(g, g->meetings.pending.heap[index].number);
}

static enum err check_calendar(const struct governance *g,
			       const struct agenda_review *r, uint32_t items,
			       struct err_text *text)
{
	uint32_t announced = 0;
	char span[SPAN_BYTES];

	if (r->starts_ms < later(expected_ms(&r->author), notice_ms(g)))
		return err_set(
			text, ERR_BAD_DATES,
			"a meeting needs a notice of %s (meeting.notice_ms)",
			span_text(span, notice_ms(g)));
	for (uint32_t i = 0; i < g->meetings.pending.count; i++)
		announced += pending_at(g, i)->state == MEETING_ANNOUNCED &&
			     pending_at(g, i)->number != r->postponed;
	if (announced >= ANNOUNCED_MAX)
		return err_set(text, ERR_TOO_MANY_OPEN,
			       "%u meetings are already announced; hold or "
			       "cancel one first",
			       announced);
	return items_check_slots(g, items, text);
}

static enum err claim_office(const struct governance *g,
			     struct agenda_review *r,
			     const struct action_list *actions,
			     struct err_text *text)
{
	struct election_definition d;
	const struct office *o = election_of_actions(&d, actions)
					 ? office_of_election(g, &d)
					 : NULL;

	if (!o)
		return ERR_OK;
	if (r->elects[o - g->offices])
		return err_set(text, ERR_ELECTION_PENDING,
			       "another item elects the office \"%s\"",
			       o->rules.name);
	r->elects[o - g->offices] = true;
	return ERR_OK;
}

static enum err check_item(const struct governance *g, struct agenda_review *r,
			   const struct payload_submit *s,
			   struct err_text *text)
{
	const struct proposal planned = {
		.type = (enum proposal_type)s->type,
		.privacy = (enum privacy)s->privacy,
		.starts_ms = r->starts_ms,
		.conditions.meeting = r->meeting,
	};
	struct err_text why = {""};
	enum err err =
		r->only_dates ? ERR_OK : check_question(g, &r->author, s, &why);

	if (!err)
		err = resolution_check_dates(g, s->type, &s->actions,
					     expected_ms(&r->author),
					     r->starts_ms, 0, &why);
	if (!err)
		err = office_check_call_after(g, &r->author, &planned,
					      &s->actions, r->postponed, &why);
	if (!err)
		err = claim_office(g, r, &s->actions, &why);
	r->items++;
	if (err)
		err_set(text, err, "item %u: %s", r->items, why.text);
	return err ? err_advise(text, err, why.hint) : ERR_OK;
}

/* A shared limit would let one convener block the plans of the others. */
static enum err check_no_plan(const struct governance *g, uint32_t author,
			      struct err_text *text)
{
	for (uint32_t i = 0; i < g->meetings.pending.count; i++) {
		const struct meeting *m = pending_at(g, i);

		if (m->state == MEETING_PLANNED && m->author == author)
			return err_set(text, ERR_TOO_MANY_OPEN,
				       "the account's meeting %u still awaits "
				       "approval; cancel it first",
				       m->number);
	}
	return ERR_OK;
}

static enum err check_call(const struct governance *g, struct agenda_review *r,
			   const struct payload_meeting *p,
			   struct err_text *text)
{
	const uint32_t author = r->author.account;
	enum err err = convener_check(g, author, text);

	if (!err)
		err = check_author(g, author, text);
	if (!err)
		err = check_no_plan(g, author, text);
	if (!err)
		err = chair_check_candidate(g, &p->chair, text);
	if (!err)
		err = check_calendar(g, r, p->item_count, text);
	for (uint32_t i = 0; !err && i < p->item_count; i++)
		err = check_item(g, r, &p->items[i], text);
	return err;
}

enum err notice_check_call(const struct governance *g,
			   const struct governance_context *ctx,
			   const struct payload_meeting *p, uint32_t postponed,
			   struct err_text *text)
{
	struct agenda_review r = {.author = *ctx,
				  .meeting = g->meetings.count + 1,
				  .postponed = postponed,
				  .starts_ms = p->starts_ms};

	return check_call(g, &r, p, text);
}

enum err notice_check_dates(const struct governance *g,
			    const struct governance_context *ctx,
			    const struct payload_meeting *p, uint32_t postponed,
			    struct err_text *text)
{
	struct agenda_review r = {.author = *ctx,
				  .meeting = g->meetings.count + 1,
				  .postponed = postponed,
				  .only_dates = true,
				  .starts_ms = p->starts_ms};
	enum err err = check_calendar(g, &r, p->item_count, text);

	for (uint32_t i = 0; !err && i < p->item_count; i++)
		err = check_item(g, &r, &p->items[i], text);
	return err;
}

uint32_t notice_plan(struct governance *g, const struct governance_context *ctx,
		     const struct payload_meeting *p)
{
	struct meeting *m = meeting_add(g);
	const struct payload_meeting approval = {.step = MEETING_APPROVE,
						 .meeting = m->number};

	m->state = MEETING_PLANNED;
	m->author = ctx->account;
	m->chair = accounts_index(&g->accounts, &p->chair);
	m->approve_by_ms = p->starts_ms - notice_ms(g);
	m->starts_ms = p->starts_ms;
	m->ends_ms = p->ends_ms;
	m->demands_needed = demands_needed(g);
	memcpy(m->title, p->title.data, p->title.size);
	if (p->place.size > 0)
		memcpy(m->place, p->place.data, p->place.size);
	for (uint32_t i = 0; i < p->item_count; i++) {
		struct entry *e = item_add(g, ctx, m, i, &p->items[i]);

		rules_from_params(&e->p.rules, &g->params, e->p.type);
		e->p.expires_ms = later(m->approve_by_ms, 1);
		set_state(g, e, STATE_DRAFT);
	}
	meeting_report(g, m, MEETING_EVENT_PLANNED, m->author, 0);
	position_apply(g, m->author, &approval);
	return m->items[0];
}

enum err notice_check(const struct governance *g,
		      const struct governance_context *ctx,
		      const struct meeting *m, struct err_text *text)
{
	struct agenda_review r = {.author = *ctx,
				  .meeting = m->number,
				  .starts_ms = m->starts_ms};
	enum err err = check_calendar(g, &r, m->item_count, text);

	r.author.account = m->author;
	for (uint32_t i = 0; !err && i < m->item_count; i++) {
		const struct entry *e = entry_of(g, m->items[i]);
		struct action storage[ACTIONS_MAX];
		struct payload_submit s = {
			.type = e->p.type,
			.title = {e->texts.title, e->texts.title_size},
			.privacy = e->p.privacy,
		};

		contents_actions(e, &s.actions, storage);
		err = check_item(g, &r, &s, text);
	}
	return err;
}

void notice_give(struct governance *g, struct meeting *m)
{
	assert(m->state == MEETING_PLANNED);
	m->state = MEETING_ANNOUNCED;
	m->announced_ms = g->advance.time_ms;
	m->demands_needed = demands_needed(g);
	terms_fix(g, m);
	for (uint32_t i = 0; i < m->item_count; i++)
		item_submit(g, entry_of(g, m->items[i]));
	meeting_report(g, m, MEETING_EVENT_ANNOUNCED, m->author, 0);
}
