#include "governance/authority/gap.h"

#include "governance/authority/roll.h"
#include "governance/bridge/lost_releases.h"
#include "governance/offices/offices.h"
#include "governance/proposals/dates.h"

void gap_begin(struct governance *g, struct history_gap gap)
{
	if (governance_protocol(g, g->advance.height + 1) <
		    PROTOCOL_HISTORY_GAPS ||
	    gap.until_ms <= gap.from_ms)
		return;
	g->halt = (struct halt){.since_ms = gap.from_ms,
				.length_ms = gap.until_ms - gap.from_ms,
				.is_gap = true};
	g->gap.probation_from_ms = roll_probation_before(g, gap.from_ms);
	if (gap_may_hide_withdrawals(g, g->halt.length_ms))
		g->gap.long_until_ms = gap.until_ms;
	g->gap.last = gap;
	g->gap.is_pending = true;
}

/* A successor's genesis is stored as a gap without a length. */
static struct history_gap unless_empty(struct history_gap gap)
{
	return gap.until_ms > gap.from_ms ? gap : (struct history_gap){0};
}

struct history_gap gap_last(const struct governance *g)
{
	return unless_empty(g->gap.last);
}

struct history_gap gap_of_record(struct bytes record)
{
	struct history_gap gap;
	struct reader r;

	reader_init(&r, record.data, record.size);
	gap.from_ms = read_u64(&r);
	gap.until_ms = read_u64(&r);
	return unless_empty(gap);
}

bool gap_affects(struct history_gap gap, const struct proposal *p)
{
	if (p->submitted_ms == 0 || p->submitted_ms > gap.from_ms ||
	    (p->ended_ms > 0 && p->ended_ms <= gap.from_ms))
		return false;
	/* A vote that ends because it is settled is due 1 ms later. */
	if (proposal_was_opened(p) && p->voting_end_ms <= later(gap.from_ms, 1))
		return false;
	return p->voting_start_ms <= gap.until_ms ||
	       p->election.office != OFFICE_NONE;
}

struct bytes gap_title(const struct governance *g, uint32_t number)
{
	const struct entry_texts *texts = &entry_of(g, number)->texts;

	return (struct bytes){texts->title, texts->title_size};
}

/* The stored periods include earlier halts, so they are derived again. */
static struct rules default_rules(const struct governance *g,
				  const struct proposal *p)
{
	struct proposal fresh = *p;

	rules_from_params(&fresh.rules, &g->params, p->type);
	office_adapt_rules(g, entry_of(g, p->number), &fresh);
	appeal_adapt_rules(g, &fresh);
	return fresh.rules;
}

uint64_t gap_voting_ms(const struct governance *g, const struct proposal *p)
{
	const uint64_t default_ms = default_rules(g, p).voting_ms;

	return p->ends_ms > later(p->voting_start_ms, default_ms)
		       ? p->ends_ms - p->voting_start_ms
		       : default_ms;
}

uint64_t gap_nominations_ms(const struct governance *g,
			    const struct proposal *p)
{
	const struct rules rules = default_rules(g, p);

	return shortlist_is_open(g, p) ? rules.voting_ms : rules.delay_ms;
}

/* The meeting for which the end was chosen may be over. */
static void plan_full_period(struct governance *g, struct entry *e)
{
	struct proposal *p = &e->p;

	entry_delist(g, e);
	p->ends_ms = later(p->voting_start_ms, gap_voting_ms(g, p));
	dates_schedule(p, &g->params, p->voting_start_ms);
	entry_enlist(g, e);
}

void gap_mark(struct governance *g, struct entry *e)
{
	const struct history_gap gap = g->gap.last;
	struct proposal *p = &e->p;
	struct vote_conditions *c = &p->conditions;

	if (!g->halt.is_gap || !proposal_is_open(p) || !gap_affects(gap, p))
		return;
	if (c->lost_from_ms == 0)
		c->lost_from_ms = gap.from_ms;
	c->restored_ms = gap.until_ms;
	if (p->state == STATE_SUBMITTED && p->ends_ms > 0 &&
	    p->voting_start_ms <= gap.until_ms)
		plan_full_period(g, e);
	if (p->state == STATE_VOTING && !c->is_continued && c->meeting == 0) {
		c->continuation_ms = 0;
		c->own_ballots = 0;
	}
	pending_proposal(g, e);
}

void gap_record_write(struct writer *w, const struct governance *g)
{
	write_u64(w, g->gap.last.from_ms);
	write_u64(w, g->gap.last.until_ms);
	write_u64(w, g->gap.probation_from_ms);
	if (g->gap.long_until_ms > 0)
		write_u64(w, g->gap.long_until_ms);
}

enum err gap_record_load(struct governance *g, struct reader *key,
			 struct bytes value, struct err_text *text)
{
	struct gap_state *s = &g->gap;
	struct reader r;

	reader_init(&r, value.data, value.size);
	s->last.from_ms = read_u64(&r);
	s->last.until_ms = read_u64(&r);
	s->probation_from_ms = read_u64(&r);
	if (reader_left(&r) > 0) {
		s->long_until_ms = read_u64(&r);
		r.bad |= s->long_until_ms == 0 ||
			 s->long_until_ms > s->last.until_ms;
	}
	if (!reader_done(key) || !reader_done(&r) ||
	    s->last.until_ms < s->last.from_ms || s->probation_from_ms == 0)
		return err_set(text, ERR_DATA_DAMAGED,
			       "governance state: the gap record is invalid");
	return ERR_OK;
}
