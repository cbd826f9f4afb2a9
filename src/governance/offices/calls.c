/* The rules that keep a proposer from controlling or blocking the election of
 * an office. SPEC offices 2. */
#include "governance/offices/offices.h"

#include "base/span.h"
#include "governance/authority/protection.h"
#include "governance/meetings/meeting.h"
#include "governance/offices/founding.h"
#include "governance/proposals/dates.h"
#include "governance/proposals/early_end.h"

/* With fewer marks than seats, a majority may be unable to give enough
 * candidates the support that they need. */
static bool limits_marks(const struct election_definition *d)
{
	const uint32_t choices = d->method == COUNT_SINGLE ? 1 : d->max_choices;

	return (choices > 0 && choices < d->seats) ||
	       (d->points > 0 && d->points < d->seats);
}

static bool is_routine(const struct governance *g, const struct office *o,
		       const struct election_definition *d)
{
	const struct settings *s = &g->settings;

	if (d->office == OFFICE_NAMED)
		return true;
	if (d->seats != office_seat_count(o, s) || d->min_support_bp > 0 ||
	    (o->rules.seats == 0 && limits_marks(d)))
		return false;
	if (d->office == OFFICE_REGISTRARS)
		return d->threshold == s->registrars.threshold;
	return d->threshold == s->council.threshold &&
	       d->threshold_delayed == s->council.threshold_delayed;
}

/* A series of elections that cannot pass must leave time for a routine one. */
static uint64_t reserved_until_ms(const struct governance *g,
				  const struct office *o)
{
	const struct proposal *last = governance_proposal(g, o->election);

	if (!last || o->is_routine || !proposal_was_opened(last) ||
	    last->reason == REASON_KEY_LOST ||
	    last->reason == REASON_READING_LOST)
		return o->reserved_ms;

	const uint64_t default_ms = governance_param_type(
		&g->params, last->type, PARAM_TYPE_VOTING_MS);

	if (protection_applies(g) && last->rules.voting_ms < default_ms)
		return later(last->ended_ms, default_ms);
	return later(last->ended_ms, last->rules.voting_ms);
}

/* The shortest time from a call to its opening. */
static uint64_t delay_of(const struct governance *g, const struct office *o,
			 enum proposal_type type)
{
	const uint64_t delay_ms =
		governance_param_type(&g->params, type, PARAM_TYPE_DELAY_MS);
	const uint64_t voting_ms =
		governance_param_type(&g->params, type, PARAM_TYPE_VOTING_MS);
	uint64_t least_ms = o->rules.nomination_ms;

	if (least_ms == 0 &&
	    (protection_applies(g) || early_end_is_enabled(&g->params)))
		least_ms = voting_ms < DEFAULT_NOMINATION_MS
				   ? voting_ms
				   : DEFAULT_NOMINATION_MS;
	return delay_ms > least_ms ? delay_ms : least_ms;
}

static void plan_dates(const struct governance *g, const struct office *o,
		       struct proposal *p, uint64_t now_ms)
{
	const uint64_t voting_ms = governance_param_type(&g->params, p->type,
							 PARAM_TYPE_VOTING_MS);

	p->voting_start_ms = p->starts_ms
				     ? p->starts_ms
				     : later(now_ms, delay_of(g, o, p->type));
	p->voting_end_ms =
		p->ends_ms ? p->ends_ms : later(p->voting_start_ms, voting_ms);
}

static enum err check_turn(const struct governance *g, const struct office *o,
			   const struct proposal *p,
			   const struct proposal *last,
			   const struct election_definition *d, uint64_t now_ms,
			   struct err_text *text)
{
	char wait[SPAN_BYTES];

	if (!last)
		return ERR_OK;
	if (office_election_is_pending(last) &&
	    (protection_applies(g) || p->conditions.meeting > 0) &&
	    is_routine(g, o, d) && d->option_count == 0)
		return replacement_check_call(g, o, p, last, now_ms, text);
	if (office_election_is_pending(last))
		return err_set(text, ERR_ELECTION_PENDING,
			       "proposal %u elects the office \"%s\"",
			       last->number, o->rules.name);

	const uint64_t free_ms = reserved_until_ms(g, o);

	if (is_routine(g, o, d) || office_keys(o, &g->settings).count == 0 ||
	    now_ms >= free_ms)
		return ERR_OK;
	return err_set(text, ERR_ACTION_NOT_ALLOWED,
		       "an election with other rules has just failed; use "
		       "`office elect`, or wait %s",
		       span_text(wait, free_ms - now_ms));
}

static enum err check_rules(const struct office *o,
			    const struct election_definition *d,
			    uint64_t now_ms, struct err_text *text)
{
	const struct office_rules *r = &o->rules;
	uint32_t due = 0;

	if (r->seats == 0)
		return ERR_OK;
	for (uint32_t i = 0; i < r->seats; i++)
		due += office_seat_due_ms(o, i) <= now_ms;
	if (due == 0)
		return err_set(text, ERR_ACTION_NOT_ALLOWED,
			       "no seat of the office \"%s\" is vacant or near "
			       "the end of its term",
			       r->name);
	if (d->seats != due || d->method + 1 != r->method ||
	    d->max_choices > 0 || d->min_support_bp > 0)
		return err_set(text, ERR_ACTION_NOT_ALLOWED,
			       "the office \"%s\" needs an election by the "
			       "method %s for %u of its seats, without further "
			       "limits; use `office elect`",
			       r->name, count_method_name(r->method - 1), due);
	return ERR_OK;
}

/* The seats are all those of the office, or stand for those that will be due.
 * SPEC meetings 4. */
static enum err check_announced_rules(const struct office *o,
				      const struct election_definition *d,
				      struct err_text *text)
{
	const struct office_rules *r = &o->rules;

	if (d->seats <= r->seats && d->method + 1 == r->method &&
	    d->max_choices == 0 && d->min_support_bp == 0)
		return ERR_OK;
	return err_set(text, ERR_ACTION_NOT_ALLOWED,
		       "the office \"%s\" needs an election by the method %s "
		       "for at most %u seats, without further limits",
		       r->name, count_method_name(r->method - 1), r->seats);
}

/* The notice is the nomination period. */
static enum err check_announced_dates(const struct proposal *p, uint64_t now_ms,
				      struct err_text *text)
{
	char span[SPAN_BYTES];

	if (p->starts_ms <= later(now_ms, MEETING_HORIZON_MS))
		return ERR_OK;
	return err_set(text, ERR_BAD_DATES,
		       "a meeting that elects an office must start within %s "
		       "of its notice",
		       span_text(span, MEETING_HORIZON_MS));
}

static enum err check_dates(const struct governance *g, const struct office *o,
			    const struct proposal *p, uint64_t now_ms,
			    struct err_text *text)
{
	struct rules rules;
	char span[SPAN_BYTES];

	rules_from_params(&rules, &g->params, p->type);
	rules.delay_ms = delay_of(g, o, p->type);

	const uint64_t first_ms = later(now_ms, rules.delay_ms);
	const uint64_t start_ms = p->voting_start_ms;
	const uint64_t end_ms = p->voting_end_ms;

	if (start_ms < first_ms ||
	    end_ms < later(start_ms,
			   dates_bounds(&g->params, p->type).voting_min_ms))
		return err_set(text, ERR_BAD_DATES,
			       "the dates must leave %s for nominations before "
			       "the voting period",
			       span_text(span, rules.delay_ms));
	if (end_ms > later(now_ms, OFFICE_ELECTION_MAX_MS) &&
	    end_ms > later(first_ms, rules.voting_ms))
		return err_set(text, ERR_BAD_DATES,
			       "the election of an office must end within %s "
			       "of its submission",
			       span_text(span, OFFICE_ELECTION_MAX_MS));
	return ERR_OK;
}

enum err office_check_call(const struct governance *g,
			   const struct governance_context *ctx,
			   const struct proposal *p,
			   const struct action_list *actions,
			   struct err_text *text)
{
	return office_check_call_after(g, ctx, p, actions, 0, text);
}

/* The office's latest election, as the cancellation of a meeting leaves it. */
static const struct proposal *last_election(const struct governance *g,
					    const struct office *o,
					    uint32_t cancelled, uint64_t now_ms,
					    struct proposal *storage)
{
	const struct entry *e = entry_of(g, o->election);

	if (!e || !e->p.conditions.awaits_chair ||
	    e->p.conditions.meeting != cancelled)
		return e ? &e->p : NULL;
	*storage = e->p;
	storage->conditions.awaits_chair = false;
	return office_survives_at(g, e, now_ms) ? storage : NULL;
}

enum err office_check_call_after(const struct governance *g,
				 const struct governance_context *ctx,
				 const struct proposal *p,
				 const struct action_list *actions,
				 uint32_t cancelled, struct err_text *text)
{
	struct election_definition d;

	if (governance_protocol(g, ctx->height) < PROTOCOL_OFFICES ||
	    !election_of_actions(&d, actions) || d.office == OFFICE_NONE)
		return ERR_OK;

	const struct office *o = office_of_election(g, &d);
	const uint64_t now_ms = expected_ms(ctx);

	if (!o)
		return err_set(text, ERR_UNKNOWN_OFFICE, "\"%s\"",
			       d.office_name);
	if (d.option_count > COUNT_OPTIONS_MAX / 2 ||
	    actions->list[0].election.definition.size >
		    LIMIT_ELECTION_BYTES / 2)
		return err_set(text, ERR_TOO_LARGE,
			       "a proposer can list at most %u candidates in "
			       "%u bytes; others can use `office stand`",
			       COUNT_OPTIONS_MAX / 2, LIMIT_ELECTION_BYTES / 2);

	struct proposal released;
	const struct proposal *last =
		last_election(g, o, cancelled, now_ms, &released);
	const bool is_item = d.office == OFFICE_NAMED &&
			     p->conditions.meeting > 0 &&
			     rule_applies(g, PROTOCOL_MEETING_ELECTIONS);
	/* Such a call can only make the item more private. */
	const bool replaces_item = !is_item && last &&
				   office_election_is_pending(last) &&
				   scope_is_announced(g, last);
	struct proposal planned = *p;
	uint64_t due_by_ms = now_ms;

	planned.election.seats =
		replaces_item ? last->election.seats : (uint16_t)d.seats;
	plan_dates(g, o, &planned, now_ms);
	if (is_item)
		due_by_ms =
			d.seats == o->rules.seats ? UINT64_MAX : p->starts_ms;

	enum err err = check_turn(g, o, &planned, last, &d, now_ms, text);

	if (!err)
		err = is_item || replaces_item
			      ? check_announced_rules(o, &d, text)
			      : check_rules(o, &d, now_ms, text);
	for (uint32_t i = 0;
	     !err && d.office == OFFICE_NAMED && i < d.option_count; i++)
		err = office_check_candidate(
			g, o,
			accounts_index(&g->accounts, &d.options[i].account),
			due_by_ms, text);
	if (err)
		return err;
	return is_item ? check_announced_dates(p, now_ms, text)
		       : check_dates(g, o, &planned, now_ms, text);
}

void office_call(struct governance *g, struct entry *e)
{
	struct election_definition d;
	struct office *o =
		rule_applies(g, PROTOCOL_OFFICES) && contents_election(e, &d)
			? office_of_election(g, &d)
			: NULL;

	if (!o)
		return;

	const struct proposal *last = governance_proposal(g, o->election);

	o->reserved_ms = reserved_until_ms(g, o);
	if (last && office_election_is_pending(last)) {
		plan_dates(g, o, &e->p, g->advance.time_ms);
		replacement_take_over(g, o, e);
	} else if (d.option_count > 0 || !replacement_repeat(g, o, e)) {
		office_fini(o);
		o->listed = d.option_count;
	}
	o->election = e->p.number;
	o->is_routine = is_routine(g, o, &d);
	o->was_shortened = false;
	power_nominations_opened(g, e);
	office_touch(g, o);
}

uint64_t office_item_delay_ms(const struct governance *g,
			      const struct payload_submit *s)
{
	struct election_definition d;
	const struct office *o = election_of_actions(&d, &s->actions)
					 ? office_of_election(g, &d)
					 : NULL;

	if (!o || (d.office == OFFICE_NAMED &&
		   rule_applies(g, PROTOCOL_MEETING_ELECTIONS)))
		return 0;
	return delay_of(g, o, (enum proposal_type)s->type);
}

void office_plan_call(const struct governance *g, struct office *offices,
		      struct entry *e)
{
	struct election_definition d;
	const struct office *o =
		contents_election(e, &d) ? office_of_election(g, &d) : NULL;

	if (!o)
		return;

	const struct proposal *last = governance_proposal(g, o->election);

	if (last && office_election_is_pending(last)) {
		plan_dates(g, o, &e->p, g->advance.time_ms);
		replacement_inherit(g, o, &e->p, last);
	} else if (last && d.option_count == 0 &&
		   replacement_repeats(g, o, e)) {
		e->p.conditions.quorum_halvings =
			last->conditions.quorum_halvings;
	}
	offices[o - g->offices].is_routine = is_routine(g, o, &d);
	offices[o - g->offices].election = e->p.number;
}

const struct office *office_of_routine_call(const struct governance *g,
					    const struct action_list *actions)
{
	struct election_definition d;
	const struct office *o =
		rule_applies(g, PROTOCOL_OFFICES) &&
				election_of_actions(&d, actions)
			? office_of_election(g, &d)
			: NULL;

	return o && is_routine(g, o, &d) ? o : NULL;
}

struct office *office_of_proposal(const struct governance *g, uint32_t number)
{
	for (uint32_t i = 0; i < OFFICES_MAX; i++)
		if (g->offices[i].election == number)
			return &g->offices[i];
	return NULL;
}

bool office_takes_nominations(const struct governance *g,
			      const struct proposal *p)
{
	return p->state == STATE_SUBMITTED && p->conditions.run_off_of == 0 &&
	       office_of_proposal(g, p->number);
}

static bool needs_majority(const struct office *o, const struct proposal *p,
			   bool is_uncontested)
{
	return p->conditions.is_protected && o->is_routine &&
	       !o->rules.plurality &&
	       (p->election.seats == 1 || is_uncontested);
}

/* With one mark on a ballot, at most one candidate could have a majority. SPEC
 * authority 2.8. */
void office_require_majority(const struct governance *g, struct proposal *p)
{
	const struct office *o = office_of_proposal(g, p->number);
	const struct election_summary *s = &p->election;
	uint32_t candidates = 0;

	for (uint32_t i = 0; i < s->options; i++)
		candidates += !option_set_has(&s->declined, i);
	if (o && rule_applies(g, PROTOCOL_UNCONTESTED_MAJORITY))
		p->conditions.needs_majority = needs_majority(
			o, p,
			proposal_is_list_vote(p) && candidates <= s->seats &&
				(s->method != COUNT_SINGLE || candidates == 1));
}

void office_adapt_rules(const struct governance *g, const struct entry *e,
			struct proposal *p)
{
	const struct office *o = office_of_proposal(g, p->number);
	struct action storage[ACTIONS_MAX];
	struct action_list actions;

	contents_actions(e, &actions, storage);
	if (o) {
		p->rules.delay_ms = p->conditions.run_off_of > 0
					    ? 0
					    : delay_of(g, o, p->type);
		p->conditions.needs_majority = needs_majority(o, p, false);
	}
	if (o ? o->is_routine : dismissal_is_routine(&actions)) {
		p->rules.approval_bp = BP_ONE / 2;
		p->rules.approval_strict = true;
	}
}

enum err office_check_cancel(const struct governance *g, const struct entry *e,
			     struct err_text *text)
{
	struct election_definition d;

	if (!office_of_proposal(g, e->p.number) || !contents_election(e, &d))
		return ERR_OK;
	if (e->p.conditions.replaces > 0 || e->p.conditions.run_off_of > 0)
		return err_set(text, ERR_UNAUTHORISED,
			       "election %u cannot be cancelled, because it "
			       "continues another election",
			       e->p.number);
	for (uint32_t i = 0; i < d.option_count; i++)
		if (!election_is_withdrawn(&e->p.election, i) &&
		    accounts_index(&g->accounts, &d.options[i].account) !=
			    e->p.proposer)
			return err_set(
				text, ERR_UNAUTHORISED,
				"election %u cannot be cancelled, because it "
				"has a candidate other than its proposer",
				e->p.number);
	return ERR_OK;
}

bool office_is_superseded(const struct governance *g, const struct entry *e)
{
	struct election_definition d;

	if (e->p.election.office == OFFICE_NONE || !contents_election(e, &d))
		return false;

	const struct office *o = office_of_election(g, &d);

	return !o || o->changed_ms > e->p.submitted_ms;
}
