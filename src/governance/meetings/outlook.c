#include "governance/meetings/outlook.h"

#include "governance/authority/forecast.h"
#include "governance/authority/resolutions.h"
#include "governance/meetings/meetings.h"
#include "governance/offices/offices.h"

#include <string.h>

/* Other meetings between a postponed meeting and its replacement. */
#define NEIGHBOURS_MAX	16U
#define SEARCH_LIMIT_MS (3650 * MS_DAY)
#define MINUTE_MS	(60 * MS_SECOND)

const char *item_fate_name(uint32_t fate)
{
	static const char *const NAMES[] = {
		[FATE_CANCELLED] = "cancelled",
		[FATE_OPENS] = "opens",
		[FATE_OPENS_WITH_CANDIDATE] = "opens_with_candidate",
		[FATE_OPENS_WITH_SEAT] = "opens_with_seat",
		[FATE_CONTINUES] = "continues",
	};

	return fate < sizeof(NAMES) / sizeof(*NAMES) ? NAMES[fate] : NULL;
}

/* ---- The fate of the items ---- */

static bool is_cancelled_with(const struct governance *g,
			      const struct meeting *m, const struct entry *e,
			      uint64_t now_ms)
{
	return m->state == MEETING_PLANNED ||
	       (m->state == MEETING_ANNOUNCED && now_ms < m->starts_ms &&
		!office_survives_at(g, e, now_ms));
}

static void foresee_opening(struct item_outlook *out,
			    const struct governance *g, const struct entry *e,
			    uint64_t now_ms)
{
	const struct proposal *p = &e->p;
	struct vote_forecast f;

	forecast_opening(&f, g, p,
			 p->voting_start_ms > now_ms ? p->voting_start_ms
						     : now_ms);
	out->fate = f.lacks_candidates ? FATE_OPENS_WITH_CANDIDATE : FATE_OPENS;
	if (f.obstacle == VOTE_OBSTACLE_NO_SEAT)
		out->fate = FATE_OPENS_WITH_SEAT;
	out->opens_ms = f.vote.voting_start_ms;
	out->ends_ms = f.vote.voting_end_ms;
	out->may_withdraw = withdrawal_check(g, e, NULL) == ERR_OK;
}

/* An announced election gets its number of seats only at the opening. */
static bool may_have_run_off(const struct governance *g,
			     const struct proposal *p)
{
	const struct office *o = office_of_proposal(g, p->number);

	if (!o || p->conditions.run_off_of > 0)
		return false;
	if (proposal_was_opened(p))
		return p->conditions.needs_majority && p->election.seats == 1;
	return p->conditions.is_protected && !o->rules.plurality;
}

void meeting_outlook(struct meeting_outlook *out, const struct governance *g,
		     const struct meeting *m, uint64_t now_ms)
{
	out->count = 0;
	for (uint32_t i = 0; i < m->item_count; i++) {
		const struct entry *e = entry_of(g, m->items[i]);
		struct item_outlook *item = &out->items[out->count];

		if (e->p.ended_ms > 0 || e->p.state == STATE_QUEUED)
			continue;
		out->count++;
		*item = (struct item_outlook){e->p.number, FATE_CANCELLED};
		if (is_cancelled_with(g, m, e, now_ms))
			continue;
		item->may_have_run_off = may_have_run_off(g, &e->p);
		if (e->p.state == STATE_SUBMITTED) {
			foresee_opening(item, g, e, now_ms);
			continue;
		}
		item->fate = FATE_CONTINUES;
		item->opens_ms = e->p.voting_start_ms;
		item->ends_ms = e->p.voting_end_ms;
	}
}

/* ---- The second meeting ---- */

static bool is_repeated(const struct governance *g, const struct proposal *p)
{
	for (uint32_t n = p->conditions.meeting; n <= g->meetings.count; n++) {
		const struct meeting *m = meeting_of(g, n);

		for (uint32_t i = 0; i < m->item_count; i++)
			if (m->terms[i].repeats == p->number &&
			    governance_proposal(g, m->items[i])->state !=
				    STATE_CANCELLED)
				return true;
	}
	return false;
}

uint64_t item_repeatable_until_ms(const struct governance *g,
				  const struct proposal *p, uint64_t now_ms)
{
	const uint64_t until_ms = later(p->ended_ms, MEETING_HORIZON_MS);
	const uint64_t earliest_ms =
		later(now_ms, governance_param_global(&g->params,
						      PARAM_MEETING_NOTICE_MS));

	return p->reason == REASON_BELOW_QUORUM && proposal_is_list_vote(p) &&
			       !p->conditions.is_from_floor &&
			       earliest_ms <= until_ms && !is_repeated(g, p)
		       ? until_ms
		       : 0;
}

/* ---- Postponed meetings ---- */

static bool requests_cancellation(const struct meeting *m, uint32_t account)
{
	for (uint32_t i = 0; i < m->position_count; i++)
		if (m->positions[i].account == account)
			return m->positions[i].cancels;
	return false;
}

/* The actions of an election change with its candidates. A more private call
 * can replace it, and drops its description. */
static bool is_same_item(const struct proposal *a, const struct proposal *b)
{
	if (a->type != b->type || a->election.office != b->election.office)
		return false;
	if (a->election.office != OFFICE_NONE)
		return hash_equal(&a->text_hash, &b->text_hash) ||
		       b->conditions.replaces > 0;
	return hash_equal(&a->text_hash, &b->text_hash) &&
	       hash_equal(&a->actions_hash, &b->actions_hash);
}

/* A meeting that was announced before the cancellation had its own notice. */
static bool follows_in_time(const struct governance *g,
			    const struct meeting *next, const struct meeting *m)
{
	const uint64_t notice_ms = next->state == MEETING_PLANNED
					   ? g->advance.time_ms
					   : next->announced_ms;

	if (m->announced_ms == 0 || notice_ms == 0)
		return false;
	if (m->state == MEETING_ANNOUNCED)
		return requests_cancellation(m, next->author);
	return m->state == MEETING_CANCELLED && notice_ms >= m->ended_ms &&
	       notice_ms <= later(m->starts_ms, MEETING_HORIZON_MS);
}

/* The new agenda has all items, or only elections of offices, in their order.
 */
static bool replaces(const struct governance *g, const struct meeting *next,
		     const struct meeting *m)
{
	if (!follows_in_time(g, next, m) || strcmp(next->title, m->title) != 0)
		return false;

	uint32_t place = 0;
	uint32_t copies = 0;
	bool has_motion = false;

	/* The session can insert amendments and run-offs, and append motions.
	 */
	for (uint32_t i = 0; i < next->item_count; i++) {
		const struct proposal *p =
			governance_proposal(g, next->items[i]);

		if (p->conditions.is_from_floor ||
		    p->conditions.run_off_of > 0 || item_is_amendment(p))
			continue;
		do {
			if (place == m->item_count)
				return false;
		} while (!is_same_item(
			governance_proposal(g, m->items[place++]), p));
		copies++;
		has_motion |= p->election.office == OFFICE_NONE;
	}
	return copies == m->item_count || !has_motion;
}

const struct meeting *meeting_postponed_to(const struct governance *g,
					   const struct meeting *m)
{
	for (uint32_t i = 1; i <= NEIGHBOURS_MAX; i++) {
		const struct meeting *next = meeting_of(g, m->number + i);

		if (!next || replaces(g, next, m))
			return next;
	}
	return NULL;
}

const struct meeting *meeting_postponed_from(const struct governance *g,
					     const struct meeting *m)
{
	for (uint32_t i = 1; i <= NEIGHBOURS_MAX && i < m->number; i++) {
		const struct meeting *before = meeting_of(g, m->number - i);

		if (replaces(g, m, before))
			return meeting_postponed_to(g, before) == m ? before
								    : NULL;
	}
	return NULL;
}

uint32_t item_postponed_to(const struct governance *g, const struct proposal *p)
{
	const struct meeting *m = meeting_of(g, p->conditions.meeting);
	const struct meeting *next = m && p->state == STATE_CANCELLED
					     ? meeting_postponed_to(g, m)
					     : NULL;

	if (!next || next->announced_ms == 0)
		return 0;
	for (uint32_t i = 0; i < next->item_count; i++) {
		const struct proposal *copy =
			governance_proposal(g, next->items[i]);

		if (copy->conditions.replaces > 0 &&
				    copy->election.office != OFFICE_NONE
			    ? copy->conditions.replaces == p->number
			    : p->reason == REASON_MEETING_CANCELLED &&
				      is_same_item(p, copy))
			return next->number;
	}
	return 0;
}

/* ---- Proxies for an earlier date ---- */

static uint64_t earliest_former_start_ms(const struct governance *g,
					 const struct meeting *m)
{
	uint64_t start_ms = UINT64_MAX;

	for (uint32_t i = 0; i < NEIGHBOURS_MAX; i++) {
		m = meeting_postponed_from(g, m);
		if (!m)
			break;
		if (m->starts_ms < start_ms)
			start_ms = m->starts_ms;
	}
	return start_ms;
}

/* SPEC governance 10.2. Returns NULL if the account has no delegate then. */
static const struct governance_delegation *
delegation_at(const struct governance_delegation *all, uint32_t count,
	      uint32_t type_bit, uint64_t time_ms)
{
	const struct governance_delegation *found = NULL;

	for (const struct governance_delegation *d = all; d < all + count;
	     d++) {
		if (d->expires_ms > 0 && d->expires_ms <= time_ms)
			continue;
		if (d->kind == DELEGATION_CONDITIONAL && (d->types & type_bit))
			return d->target == NO_ACCOUNT ? NULL : d;
		if (d->kind == DELEGATION_FULL)
			found = d;
	}
	return found;
}

/* A motion from the floor is a standard proposal. */
static uint32_t agenda_types(const struct governance *g,
			     const struct meeting *m)
{
	uint32_t types = 1U << (TYPE_STANDARD - 1);

	for (uint32_t i = 0; i < m->item_count; i++)
		types |= 1U << (governance_proposal(g, m->items[i])->type - 1);
	return types;
}

uint32_t postponement_lapsing_proxies(struct lapsing_proxy *out,
				      const struct governance *g,
				      const struct meeting *m, uint32_t account)
{
	const uint64_t former_ms = earliest_former_start_ms(g, m);

	if (m->state != MEETING_ANNOUNCED || former_ms == UINT64_MAX)
		return 0;

	struct governance_delegation all[LIMIT_DELEGATIONS];
	const uint32_t given = governance_delegations(g, all, account);
	const uint32_t types = agenda_types(g, m);
	uint32_t count = 0;

	for (uint32_t t = 0; t < PROPOSAL_TYPES; t++) {
		const uint32_t bit = 1U << t;
		const struct governance_delegation *before =
			delegation_at(all, given, bit, former_ms);
		const struct governance_delegation *after =
			delegation_at(all, given, bit, m->ends_ms - 1);
		uint32_t row = 0;

		if (!(types & bit) || !before ||
		    (after && after->target == before->target) ||
		    before->expires_ms == 0 || before->expires_ms >= m->ends_ms)
			continue;
		while (row < count && out[row].target != before->target)
			row++;
		if (row == count)
			out[count++] =
				(struct lapsing_proxy){before->target, 0};
		out[row].types |= bit;
	}
	return count;
}

/* ---- A new date ---- */

static enum err check_state(const struct meeting *m, uint64_t now_ms,
			    struct err_text *text)
{
	if (m->announced_ms == 0)
		return err_set(text, ERR_WRONG_STATE,
			       "meeting %u has no notice; cancel the plan, and "
			       "call the meeting again",
			       m->number);
	if (now_ms >= m->starts_ms)
		return err_set(text, ERR_WRONG_STATE,
			       "the start of meeting %u has passed", m->number);
	return ERR_OK;
}

static uint64_t earliest_start_ms(const struct governance *g,
				  const struct payload_meeting *call,
				  uint64_t now_ms)
{
	uint64_t wait_ms =
		governance_param_global(&g->params, PARAM_MEETING_NOTICE_MS);

	for (uint32_t i = 0; i < call->item_count; i++) {
		const struct payload_submit *s = &call->items[i];
		const uint64_t delay_ms =
			resolution_delay_ms(g, s->type, &s->actions);
		const uint64_t nomination_ms = office_item_delay_ms(g, s);
		const uint64_t item_ms =
			delay_ms > nomination_ms ? delay_ms : nomination_ms;

		if (item_ms > wait_ms)
			wait_ms = item_ms;
	}
	return (later(now_ms, wait_ms) / MINUTE_MS + 1) * MINUTE_MS;
}

/* The ledger would accept such a call, but restore the quorum. */
static enum err check_repetitions(const struct governance *g,
				  const struct meeting *m,
				  const struct payload_meeting *call,
				  uint64_t now_ms, struct err_text *text)
{
	const bool only_elections = call->item_count < m->item_count;
	uint32_t copy = 0;

	for (uint32_t i = 0; i < m->item_count && copy < call->item_count;
	     i++) {
		const struct proposal *item =
			governance_proposal(g, m->items[i]);

		if (only_elections &&
		    !postponement_moves_candidates(g, item, now_ms))
			continue;

		struct item_plan plan = {item->type, item->text_hash,
					 call->items[copy++].actions,
					 call->starts_ms};

		if (m->terms[i].repeats == 0 ||
		    item_plan_terms(g, &plan).repeats > 0)
			continue;
		plan.starts_ms = earliest_start_ms(g, call, now_ms);

		const bool has_date = item_plan_terms(g, &plan).repeats > 0;

		err_set(text, ERR_BAD_DATES,
			"item %u repeats proposal %u, and would need the "
			"quorum again %s",
			i + 1, m->terms[i].repeats,
			has_date ? "on so late a date" : "on every new date");
		return err_advise(
			text, ERR_BAD_DATES,
			has_date ? "choose an earlier start"
				 : "keep the date; or, to accept the quorum, "
				   "cancel the meeting and call a new meeting");
	}
	return ERR_OK;
}

enum err postponement_check(const struct governance *g,
			    const struct governance_context *ctx,
			    const struct meeting *m,
			    const struct payload_meeting *call,
			    struct err_text *text)
{
	enum err err = check_state(m, expected_ms(ctx), text);

	if (!err)
		err = meeting_check_form(call, text);
	if (!err)
		err = check_repetitions(g, m, call, expected_ms(ctx), text);
	return err ? err : notice_check_call(g, ctx, call, m->number, text);
}

/* The limit has the time of day of the first notice, which may be at night. */
static uint64_t last_day_ms(const struct postponement *limits,
			    const struct meeting *m)
{
	const uint64_t start_ms = m->starts_ms / MINUTE_MS * MINUTE_MS;

	if (limits->latest_ms < start_ms)
		return limits->latest_ms;

	const uint64_t usual_ms =
		limits->latest_ms - (limits->latest_ms - start_ms) % MS_DAY;

	return usual_ms < limits->earliest_ms ? limits->latest_ms : usual_ms;
}

enum err postponement_bounds(struct postponement *out,
			     const struct governance *g,
			     const struct meeting *m,
			     const struct payload_meeting *call,
			     uint64_t now_ms, struct err_text *text)
{
	const struct governance_context ctx = {.account = m->author,
					       .height = g->advance.height + 1,
					       .time_ms = now_ms};
	struct payload_meeting moved = *call;
	enum err err = check_state(m, now_ms, text);

	moved.starts_ms = earliest_start_ms(g, call, now_ms);
	if (!err)
		err = check_repetitions(g, m, &moved, now_ms, text);
	if (!err)
		err = notice_check_dates(g, &ctx, &moved, m->number, text);
	if (err)
		return err;
	*out = (struct postponement){
		.earliest_ms = moved.starts_ms,
		.latest_ms = moved.starts_ms,
		.needs_cancellation =
			notice_check_dates(g, &ctx, &moved, 0, NULL) != ERR_OK,
	};
	for (uint64_t step = SEARCH_LIMIT_MS / MINUTE_MS; step > 0;) {
		moved.starts_ms = out->latest_ms + step * MINUTE_MS;
		if (check_repetitions(g, m, &moved, now_ms, NULL) == ERR_OK &&
		    notice_check_dates(g, &ctx, &moved, m->number, NULL) ==
			    ERR_OK)
			out->latest_ms = moved.starts_ms;
		step = step > 1 ? (step + 1) / 2 : 0;
	}
	out->last_day_ms = last_day_ms(out, m);
	return ERR_OK;
}

bool postponement_moves_candidates(const struct governance *g,
				   const struct proposal *item, uint64_t now_ms)
{
	return item->state == STATE_SUBMITTED &&
	       item->election.office != OFFICE_NONE &&
	       (!item->conditions.awaits_chair ||
		office_survives_at(g, entry_of(g, item->number), now_ms));
}

enum err postponement_copy_actions(struct action_list *actions,
				   struct action *storage, struct arena *arena,
				   const struct governance *g,
				   const struct proposal *item, uint64_t now_ms)
{
	struct election_definition d;

	if (!election_of_actions(&d, actions))
		return ERR_OK;

	const struct election_summary then =
		office_candidacies_at(g, item, &d, now_ms);

	return election_drop_candidates(
		actions, storage, arena,
		postponement_moves_candidates(g, item, now_ms) ? NULL
							       : &then.declined,
		NULL);
}

enum err election_drop_candidates(struct action_list *actions,
				  struct action *storage, struct arena *arena,
				  const struct option_set *dropped,
				  struct err_text *text)
{
	struct election_definition d;
	uint32_t kept = 0;

	if (!election_of_actions(&d, actions) || d.office == OFFICE_NONE)
		return ERR_OK;
	for (uint32_t i = 0; dropped && i < d.option_count; i++)
		if (!option_set_has(dropped, i))
			d.options[kept++] = d.options[i];
	if (kept == d.option_count)
		return ERR_OK;
	d.option_count = kept;
	d.max_choices = 0;
	actions->list = storage;
	return election_pack(storage, arena, &d, text);
}
