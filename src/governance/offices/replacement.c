/* The replacement of an election by a call that is earlier or more private, so
 * that the first caller can neither stall it nor fix its mode. Every seat gets
 * a full nomination period. SPEC authority 2.7. */
#include "governance/offices/offices.h"

#include "base/span.h"
#include "governance/authority/second_call.h"
#include "governance/meetings/meeting.h"

#include <string.h>

/* The usual notice of a meeting, and the longest wait that one caller can
 * impose on a vacant or appointed seat. */
#define TIMELY_MS (30 * MS_DAY)

/* A minimum gain bounds the number of replacements. */
static uint64_t least_gain_ms(const struct governance *g,
			      const struct proposal *p)
{
	const uint64_t voting_ms = governance_param_type(&g->params, p->type,
							 PARAM_TYPE_VOTING_MS);

	return voting_ms < MS_DAY ? voting_ms : MS_DAY;
}

static bool adds_seats(const struct proposal *p, const struct proposal *last)
{
	return p->election.seats > last->election.seats;
}

/* The holders of further seats had no chance to stand in the pending election.
 */
static uint64_t start_of(const struct proposal *p, const struct proposal *last)
{
	return adds_seats(p, last) || p->voting_start_ms < last->voting_start_ms
		       ? p->voting_start_ms
		       : last->voting_start_ms;
}

/* A second call lasts the default period, whatever end it asks for. */
static uint64_t end_of(const struct governance *g, const struct proposal *p,
		       const struct proposal *last)
{
	const uint64_t usual_ms = later(
		start_of(p, last), governance_param_type(&g->params, p->type,
							 PARAM_TYPE_VOTING_MS));

	return last->conditions.quorum_halvings > 0 &&
			       usual_ms > p->voting_end_ms
		       ? usual_ms
		       : p->voting_end_ms;
}

/* One member could otherwise prevent every election that changes the seats or
 * thresholds. */
static bool is_replaceable(const struct governance *g, const struct office *o,
			   const struct proposal *last, uint64_t now_ms)
{
	if (last->conditions.awaits_chair && !o->is_routine)
		return false;
	return office_takes_nominations(g, last) && o->shortlist == 0 &&
	       now_ms < last->voting_start_ms &&
	       (o->is_routine || last->starts_ms > 0 || last->ends_ms > 0);
}

/* An election that stalls nothing keeps its dates, and so does an item of a
 * meeting. The holders of a built-in office have powers, so one member cannot
 * delay their election at all. */
static bool is_timely(const struct governance *g, const struct office *o,
		      const struct proposal *p, const struct proposal *last)
{
	if (last->conditions.awaits_chair || scope_is_announced(g, last))
		return true;
	return last->election.office == OFFICE_NAMED && !adds_seats(p, last) &&
	       (last->voting_end_ms <= handover_ms(o) ||
		last->voting_end_ms <= later(last->submitted_ms, TIMELY_MS));
}

static bool adds_privacy(const struct proposal *p, const struct proposal *last)
{
	return p->privacy > last->privacy && !adds_seats(p, last);
}

/* A more private call without chosen dates requests only its mode. */
static bool moves_dates(const struct governance *g, const struct office *o,
			const struct proposal *p, const struct proposal *last)
{
	if (is_timely(g, o, p, last) ||
	    (adds_privacy(p, last) && p->starts_ms == 0 && p->ends_ms == 0))
		return false;
	return later(end_of(g, p, last), least_gain_ms(g, p)) <=
	       last->voting_end_ms;
}

/* The limit counts from the first call, so that conveners cannot move their own
 * election from one meeting to the next. SPEC meetings 4. */
static enum err check_item(const struct governance *g, const struct proposal *p,
			   const struct proposal *last, struct err_text *text)
{
	const struct proposal *first = last;
	char span[SPAN_BYTES];

	if (last->conditions.awaits_chair)
		return err_set(text, ERR_ELECTION_PENDING,
			       "meeting %u already elects this office",
			       last->conditions.meeting);
	while (first->conditions.replaces > 0 &&
	       first->conditions.replaces < first->number)
		first = governance_proposal(g, first->conditions.replaces);
	if (p->voting_start_ms <= last->voting_start_ms)
		return ERR_OK;
	if (last->election.office == OFFICE_NAMED &&
	    rule_applies(g, PROTOCOL_MEETING_ELECTIONS)) {
		if (p->voting_start_ms <=
		    later(first->submitted_ms, MEETING_HORIZON_MS))
			return ERR_OK;
		return err_set(text, ERR_ELECTION_PENDING,
			       "proposal %u called this election, and the "
			       "meeting must start within %s of that call; "
			       "choose an earlier date",
			       first->number,
			       span_text(span, MEETING_HORIZON_MS));
	}
	if (p->voting_end_ms <=
	    later(first->submitted_ms, OFFICE_ELECTION_MAX_MS))
		return ERR_OK;
	return err_set(text, ERR_ELECTION_PENDING,
		       "proposal %u called this election, which must be able "
		       "to end within %s of that call; choose an earlier date",
		       first->number, span_text(span, OFFICE_ELECTION_MAX_MS));
}

/* Conveners could otherwise end the election of their rivals with an item for
 * the due seats, of which there may be none. */
static bool drops_seats(const struct governance *g, const struct office *o,
			const struct proposal *p, const struct proposal *last)
{
	const struct item_terms *terms = meeting_item_terms(g, last);

	return terms && terms->all_seats && p->election.seats < o->rules.seats;
}

enum err replacement_check_call(const struct governance *g,
				const struct office *o,
				const struct proposal *p,
				const struct proposal *last, uint64_t now_ms,
				struct err_text *text)
{
	const uint64_t gain_ms = least_gain_ms(g, p);
	char span[SPAN_BYTES];

	if (!is_replaceable(g, o, last, now_ms))
		return err_set(text, ERR_ELECTION_PENDING,
			       "proposal %u elects the office \"%s\", and "
			       "cannot be replaced",
			       last->number, o->rules.name);
	if (p->conditions.meeting > 0 && drops_seats(g, o, p, last))
		return err_set(
			text, ERR_ELECTION_PENDING,
			"proposal %u elects all seats of the office "
			"\"%s\", so the meeting must elect all seats too",
			last->number, o->rules.name);
	if (p->conditions.meeting > 0)
		return check_item(g, p, last, text);
	if (adds_privacy(p, last) || moves_dates(g, o, p, last))
		return ERR_OK;
	if (is_timely(g, o, p, last))
		return err_set(
			text, ERR_ELECTION_PENDING,
			"proposal %u elects the office \"%s\" in time and "
			"keeps its dates; a replacement must be more private",
			last->number, o->rules.name);
	return err_set(text, ERR_ELECTION_PENDING,
		       "proposal %u elects the office \"%s\"; a replacement "
		       "must end at least %s earlier, or be more private "
		       "and add no seat",
		       last->number, o->rules.name, span_text(span, gain_ms));
}

/* The replacement of a routine election cannot change its method, unless a new
 * definition has added seats to an election by instant run-off. */
static void take_candidates(struct governance *g, struct entry *e,
			    const struct entry *last, bool was_routine)
{
	struct election_definition called;
	struct election_definition before;
	const bool are_elections = contents_election(e, &called) &&
				   contents_election(last, &before);

	assert(are_elections);
	called.seats = e->p.election.seats;
	if (was_routine && (before.method != COUNT_IRV || called.seats == 1)) {
		called.method = before.method;
		called.max_score = before.max_score;
		called.points = before.points;
		called.max_choices = 0;
	}
	called.option_count = before.option_count;
	memcpy(called.options, before.options,
	       before.option_count * sizeof(*before.options));
	e->p.election.method = (uint8_t)called.method;
	e->p.election.consented = last->p.election.consented;
	e->p.election.declined = last->p.election.declined;
	e->p.conditions.qualified_options =
		last->p.conditions.qualified_options;
	e->p.conditions.quorum_halvings = last->p.conditions.quorum_halvings;
	contents_put_candidates(g, e, &called);
}

static void merge_dates(const struct governance *g, const struct office *o,
			struct proposal *p, const struct proposal *last)
{
	const bool keeps_dates = !moves_dates(g, o, p, last);

	if (keeps_dates || start_of(p, last) < p->voting_start_ms)
		p->starts_ms = last->voting_start_ms;
	if (keeps_dates)
		p->ends_ms = last->ends_ms;
}

/* One member must not be able to write on the agenda of a meeting. */
static void keep_title(struct governance *g, struct entry *e,
		       const struct entry *last)
{
	const struct bytes title = {last->texts.title, last->texts.title_size};
	const struct bytes description = {title.data, 0};

	proposal_text_hash(&e->p.text_hash, title, description);
	entry_texts_set_title(&e->texts, title);
	e->watching.title = last->watching.title;
	pending_texts(g, e, title, description);
}

void replacement_inherit(const struct governance *g, const struct office *o,
			 struct proposal *p, const struct proposal *last)
{
	if (p->conditions.meeting == 0 && scope_is_announced(g, last))
		p->election.seats = last->election.seats;
	if (p->conditions.meeting == 0)
		merge_dates(g, o, p, last);
	if (p->privacy < last->privacy)
		p->privacy = last->privacy;
	p->conditions.replaces = last->number;
	p->conditions.quorum_halvings = last->conditions.quorum_halvings;
}

void replacement_take_over(struct governance *g, const struct office *o,
			   struct entry *e)
{
	struct entry *last = entry_of(g, o->election);
	struct proposal *p = &e->p;

	replacement_inherit(g, o, p, &last->p);
	if (last->p.conditions.awaits_chair)
		keep_title(g, e, last);
	take_candidates(g, e, last, o->is_routine);
	last->p.conditions.continued_in = p->number;
	deposit_return(g, last);
	end_proposal(g, last, STATE_CANCELLED, REASON_REPLACED,
		     g->advance.time_ms);
}

static bool is_second_call(const struct governance *g, const struct office *o,
			   const struct entry *e, const struct proposal *last)
{
	struct action storage[ACTIONS_MAX];
	struct action_list actions;

	contents_actions(e, &actions, storage);
	return second_call_until_ms(last) > 0 &&
	       last->ended_ms > o->changed_ms &&
	       office_of_routine_call(g, &actions);
}

static bool is_recent(const struct governance *g, const struct proposal *p,
		      const struct proposal *last)
{
	const struct item_terms *terms = meeting_item_terms(g, p);

	return g->advance.time_ms < later(last->ended_ms, SECOND_CALL_MS) ||
	       (terms && terms->repeats == last->number);
}

bool replacement_repeats(const struct governance *g, const struct office *o,
			 const struct entry *e)
{
	const struct proposal *last = governance_proposal(g, o->election);

	return last &&
	       (last->reason == REASON_KEY_LOST ||
		is_second_call(g, o, e, last)) &&
	       is_recent(g, &e->p, last);
}

bool replacement_repeat(struct governance *g, struct office *o, struct entry *e)
{
	const struct entry *last = entry_of(g, o->election);

	if (!replacement_repeats(g, o, e))
		return false;
	take_candidates(g, e, last, false);
	/* The endorsements were discarded when its nominations closed. */
	if (proposal_was_opened(&last->p) || o->shortlist > 0 ||
	    last->p.conditions.run_off_of > 0) {
		e->p.conditions.qualified_options = last->p.election.options;
		office_fini(o);
		o->listed = 0;
	}
	return true;
}
