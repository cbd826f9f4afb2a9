/* The property of forecasts: the vote is as its forecast states. */
#include "tests/generator/forecast/promises.h"

#include "governance/authority/forecast.h"
#include "governance/internal.h"

#include <stdlib.h>

#define ATTEMPTS 8U

/* The ballots that a sequence casts. */
enum turnout { NOBODY, SOME, EVERYBODY };

static void note(struct world *w, bool is_reached, enum promise_case which)
{
	if (is_reached)
		w->sequence->situations |= which;
}

static bool has_heads(const struct world *w)
{
	return world_param(w, PARAM_MEMBERS_EQUAL);
}

static uint64_t highest_quorum(const struct proposal *p)
{
	uint64_t highest = 0;

	for (uint32_t i = 0; i <= p->rules.further.count; i++) {
		const struct rules set = rules_of_set(&p->rules, i);
		struct tally_result result;

		tally_evaluate(&result, &p->tally, &set, &p->total.power);
		if (result.quorum_required > highest)
			highest = (uint64_t)result.quorum_required;
	}
	return highest;
}

/* ---- The opening ---- */

/* Returns false if the vote has ended without opening. */
static bool check_opening(struct world *w, const struct vote_forecast *f,
			  const struct proposal *p)
{
	const bool is_cancelled = f->lacks_candidates ||
				  f->obstacle == VOTE_OBSTACLE_NO_SEAT ||
				  f->obstacle == VOTE_OBSTACLE_TOO_MANY_MEMBERS;

	note(w, f->lacks_candidates, CASE_NO_CANDIDATE);
	if (proposal_was_opened(p) == is_cancelled)
		violate(w,
			"#%u: the forecast of its opening is wrong; reason %u",
			p->number, p->reason);
	if (!proposal_was_opened(p))
		return false;
	if (!is_near(p->voting_start_ms, f->vote.voting_start_ms) ||
	    !is_near(p->voting_end_ms, f->vote.voting_end_ms))
		violate(w, "#%u has other dates than its forecast", p->number);
	if (!rules_imply(&p->rules, &f->vote.rules) ||
	    !rules_imply(&f->vote.rules, &p->rules) ||
	    p->rules.further.count != f->vote.rules.further.count)
		violate(w, "#%u has other thresholds than its forecast",
			p->number);
	if (has_heads(w) &&
	    (p->total.voters - p->rules.outside_base != f->base ||
	     highest_quorum(p) != f->quorum))
		violate(w,
			"#%u: base %u and quorum %u were forecast, not %u and "
			"%u",
			p->number, f->base, f->quorum,
			p->total.voters - p->rules.outside_base,
			(uint32_t)highest_quorum(p));
	return true;
}

/* ---- The end ---- */

static bool expects_doubling(const struct vote_forecast *f)
{
	return f->obstacle == VOTE_OBSTACLE_ROLL_DOUBLES ||
	       f->obstacle == VOTE_OBSTACLE_ROLL_DOUBLES_LATER;
}

/* For a run without further ballots. */
static void check_cancellation(struct world *w, const struct vote_forecast *f,
			       const struct proposal *p)
{
	const bool has_doubled = p->reason == REASON_ROLL_DOUBLED;

	note(w, has_doubled, CASE_ROLL_DOUBLES);
	if (has_doubled != expects_doubling(f) &&
	    f->obstacle != VOTE_OBSTACLE_QUORUM)
		violate(w,
			"#%u: obstacle %u was forecast, but the reason is %u",
			p->number, f->obstacle, p->reason);
}

/* For a run without any ballot. */
static void check_end(struct world *w, const struct vote_forecast *f,
		      const struct proposal *p)
{
	const uint64_t more_ms = p->conditions.is_continued
					 ? f->vote.conditions.continuation_ms
					 : 0;

	note(w, more_ms > 0, CASE_CONTINUATION);
	check_cancellation(w, f, p);
	if (!is_near(p->voting_end_ms, f->vote.voting_end_ms + more_ms))
		violate(w, "#%u has ended at another time than forecast",
			p->number);
}

static void check_unanimity(struct world *w, const struct vote_forecast *f,
			    const struct proposal *p)
{
	const bool has_failed = p->reason == REASON_BELOW_QUORUM ||
				p->reason == REASON_NO_POWER ||
				p->reason == REASON_ROLL_DOUBLED;
	const bool is_hopeless = f->obstacle == VOTE_OBSTACLE_QUORUM ||
				 f->obstacle == VOTE_OBSTACLE_ROLL_DOUBLES;

	note(w, f->obstacle == VOTE_OBSTACLE_QUORUM, CASE_UNREACHABLE_QUORUM);
	note(w, !has_failed, CASE_UNANIMITY);
	if ((is_hopeless || (f->is_blocked && !f->awaited)) && !has_failed)
		violate(w, "#%u has passed despite obstacle %u", p->number,
			f->obstacle);
	/* Some members have keys that the sequence cannot use. */
	if (!f->obstacle && has_failed && tally_voters(&p->tally) >= f->voters)
		violate(w,
			"the unanimous #%u has failed unannounced, reason %u",
			p->number, p->reason);
	if (f->attendance > 0 && p->conditions.own_ballots >= p->total.voters &&
	    p->conditions.is_continued)
		violate(w, "#%u has continued although all voted", p->number);
}

/* A few members vote in the late window, for and against. */
static void vote_late(struct world *w, uint32_t number)
{
	const struct proposal *p = governance_proposal(w->g, number);
	const uint64_t late_ms =
		p->voting_end_ms - world_span(w, p->rules.late_window_ms + 1);

	if (late_ms > w->now_ms)
		world_wait(w, late_ms);
	if (governance_proposal(w->g, number)->state != STATE_VOTING)
		return;

	const struct slate slate = club_slate(w, number, NULL);

	for (uint32_t n = 1 + world_roll(w, 8); n > 0; n--)
		club_vote(w,
			  &w->gen->actors[world_roll(w, w->gen->actor_count)],
			  number,
			  world_one_in(w, 3) ? CHOICE_AGAINST : CHOICE_FOR,
			  &slate);
}

/* No forecast knows the limits that a later decision gives the detectors. */
static bool has_changed_params(const struct world *w, uint64_t since_ms)
{
	for (size_t i = 0; i < PARAM_GLOBALS; i++)
		if (w->g->settings.change[i].changed_ms > since_ms)
			return true;
	return false;
}

/* The statement of `tally` on an open vote. */
static void check_open_vote(struct club *c, uint32_t number)
{
	struct world *w = &c->w;
	struct vote_forecast f;

	if (world_one_in(w, 2))
		history_support(c, number, world_roll(w, 40));
	world_wait(w, w->now_ms + world_span(w, 2 * MS_DAY));
	if (governance_proposal(w->g, number)->state == STATE_VOTING &&
	    !world_one_in(w, 4))
		vote_late(w, number);
	if (governance_proposal(w->g, number)->state != STATE_VOTING)
		return;
	forecast_proposal(&f, w->g, governance_proposal(w->g, number),
			  w->now_ms);

	const uint64_t stated_ms = w->g->advance.time_ms;
	const uint64_t end_ms = forecast_end_ms(w->g, &f.vote);

	world_wait_while(w, number, STATE_VOTING);
	if (f.is_provisional || has_changed_params(w, stated_ms))
		return;

	const struct entry *e = entry_of(w->g, number);

	note(w, expects_doubling(&f), CASE_OPEN_VOTE_CANCELLED);
	note(w, e->watching.delayed, CASE_DETECTOR_EXTENSION);
	note(w,
	     f.vote.voting_end_ms >
		     f.vote.voting_start_ms + f.vote.rules.voting_ms,
	     CASE_LATE_REVERSAL);
	check_cancellation(w, &f, &e->p);
	if (!is_near(e->p.voting_end_ms, end_ms))
		violate(w, "#%u has ended at another time than shown", number);
}

/* Members who accept their links during the vote can double the roll, which no
 * earlier forecast assumes. Returns false in that case, after comparing the
 * statement of `tally` with the end. */
static bool support_all(struct club *c, const struct vote_forecast *f,
			uint32_t number)
{
	struct world *w = &c->w;
	struct vote_forecast before;
	struct vote_forecast after;

	if (governance_proposal(w->g, number)->state != STATE_VOTING)
		return true;
	forecast_proposal(&before, w->g, governance_proposal(w->g, number),
			  w->now_ms);
	history_support(c, number, UINT32_MAX);
	if (governance_proposal(w->g, number)->state != STATE_VOTING)
		return true;
	forecast_proposal(&after, w->g, governance_proposal(w->g, number),
			  w->now_ms);
	if (f->obstacle || before.obstacle ||
	    after.obstacle != VOTE_OBSTACLE_ROLL_DOUBLES)
		return true;
	world_wait_while(w, number, STATE_VOTING);
	if (!after.is_provisional &&
	    governance_proposal(w->g, number)->reason != REASON_ROLL_DOUBLED)
		violate(w, "#%u has outlived its announced cancellation",
			number);
	return false;
}

static void follow(struct club *c, const struct vote_forecast *f,
		   uint32_t number, enum turnout turnout)
{
	struct world *w = &c->w;

	world_wait_while(w, number, STATE_SUBMITTED);
	if (!check_opening(w, f, governance_proposal(w->g, number)))
		return;
	if (turnout == SOME) {
		check_open_vote(c, number);
		return;
	}
	if (turnout == EVERYBODY && !support_all(c, f, number))
		return;
	world_wait_while(w, number, STATE_VOTING);
	world_wait_while(w, number, STATE_DECRYPTING);
	if (turnout == NOBODY)
		check_end(w, f, governance_proposal(w->g, number));
	else if (has_heads(w))
		check_unanimity(w, f, governance_proposal(w->g, number));
}

/* Only the submitted election shows whether it has candidates. */
static bool complete(struct world *w, struct vote_forecast *f, uint32_t number)
{
	struct vote_forecast submitted;

	forecast_proposal(&submitted, w->g, governance_proposal(w->g, number),
			  w->now_ms);
	f->lacks_candidates = submitted.lacks_candidates;
	if (f->is_provisional || submitted.is_provisional)
		return false;
	if (submitted.base != f->base || submitted.quorum != f->quorum ||
	    submitted.obstacle != f->obstacle)
		violate(w, "the submission has changed the forecast of #%u",
			number);
	return true;
}

/* ---- Proposals ---- */

static struct vote_plan plan_of(const struct payload_submit *s)
{
	struct vote_plan plan = {s->type, s->privacy, .actions = s->actions,
				 .starts_ms = s->starts_ms,
				 .ends_ms = s->ends_ms};

	proposal_text_hash(&plan.text_hash, s->title, s->description);
	return plan;
}

/* Wait as the forecast advises, and submit the same proposal. */
static void check_retry(struct club *c, const struct vote_forecast *f,
			const struct actor *signer, struct payload p)
{
	struct world *w = &c->w;
	const uint64_t wait_ms = f->retry_ms - f->vote.voting_start_ms;
	struct action storage[ACTIONS_MAX];
	struct vote_forecast again;
	size_t size = 0;
	uint8_t *layout = contents_pack(&p.submit.actions, &size);

	contents_unpack(&p.submit.actions, storage, layout, size);
	p.submit.title = p.submit.description = gen_text("Again");
	p.submit.starts_ms += p.submit.starts_ms ? wait_ms : 0;
	p.submit.ends_ms += p.submit.ends_ms ? wait_ms : 0;
	world_wait(w, w->now_ms + wait_ms);

	const struct vote_plan plan = plan_of(&p.submit);

	forecast_plan(&again, w->g, &plan, w->now_ms);
	if (again.obstacle && !again.is_provisional)
		violate(w, "obstacle %u remains on the advised date",
			again.obstacle);
	if (world_send(w, signer, &p) &&
	    complete(w, &again, governance_proposal_count(w->g))) {
		note(w, true, CASE_RETRY);
		follow(c, &again, governance_proposal_count(w->g), EVERYBODY);
	}
	free(layout);
}

static bool check_proposal(struct club *c, bool is_strained)
{
	struct world *w = &c->w;
	struct vote_forecast f;
	struct payload p;
	const struct actor *signer = is_strained
					     ? history_choose_strained(c, &p)
					     : history_choose_proposal(c, &p);

	if (!signer)
		return false;

	const struct vote_plan plan = plan_of(&p.submit);

	forecast_plan(&f, w->g, &plan, w->now_ms);
	if (f.retry_ms > 0 && !f.is_provisional && w->live_count == 0 &&
	    world_one_in(w, 2)) {
		check_retry(c, &f, signer, p);
		return true;
	}
	if (!world_play(w, signer, &p))
		return false;

	const uint32_t number = governance_proposal_count(w->g);

	if (governance_proposal(w->g, number)->conditions.meeting > 0 ||
	    !complete(w, &f, number))
		return true;
	note(w, true, CASE_EXACT_PLAN);
	follow(c, &f, number,
	       is_strained && world_one_in(w, 2) ? EVERYBODY
						 : world_roll(w, 3));
	return true;
}

/* ---- Items ---- */

static bool check_item(struct club *c)
{
	struct world *w = &c->w;
	struct vote_forecast f;
	struct payload call;
	const struct actor *signer = history_choose_call(c, &call);
	const uint32_t place = world_roll(w, call.meeting.item_count);
	struct vote_plan plan = plan_of(&call.meeting.items[place]);

	plan.is_item = true;
	plan.starts_ms = call.meeting.starts_ms;
	forecast_plan(&f, w->g, &plan, w->now_ms);
	if (!world_play(w, signer, &call))
		return false;

	const uint32_t meeting = governance_meeting_count(w->g);
	const uint32_t number = governance_meeting(w->g, meeting)->items[place];
	const struct payload open = {
		PAYLOAD_MEETING, .meeting = {MEETING_OPEN, meeting, number}};

	history_agree(c, MEETING_APPROVE, meeting);
	if (world_one_in(w, 2))
		club_stand(w, c->people[0].key, CLUB_BOARD);
	if (governance_meeting(w->g, meeting)->state != MEETING_ANNOUNCED ||
	    !complete(w, &f, number))
		return true;
	world_wait(w, plan.starts_ms);
	if (!world_send(w, c->people[0].key, &open))
		return true;
	note(w, true, CASE_EXACT_ITEM);
	note(w, f.terms.repeats > 0, CASE_REPEATED_ITEM);
	follow(c, &f, number, world_roll(w, 3));
	return true;
}

/* meeting.forecast takes any type for any actions, and must not trip an
 * assertion of the ledger. */
static void check_any_type(struct club *c)
{
	struct world *w = &c->w;
	struct vote_forecast f;
	struct payload p;

	if (!gen_payload(w->gen, &p, PAYLOAD_SUBMIT) ||
	    actions_check_form(&p.submit.actions, NULL))
		return;

	struct vote_plan plan = {.type = TYPE_STANDARD,
				 .actions = p.submit.actions,
				 .starts_ms = w->now_ms,
				 .is_item = true};

	for (; proposal_type_name(plan.type); plan.type++) {
		forecast_plan(&f, w->g, &plan, w->now_ms);
		if (f.base > f.vote.total.voters)
			violate(w, "the base exceeds the total for type %u",
				plan.type);
	}
}

void play_forecast(struct sequence *s)
{
	struct club *c = history_new(s);
	const bool in_meeting = has_heads(&c->w) && world_one_in(&c->w, 3);
	const bool is_strained = has_heads(&c->w) && world_one_in(&c->w, 3);

	if (has_heads(&c->w))
		check_any_type(c);
	for (uint32_t i = 0; i < ATTEMPTS; i++)
		if (in_meeting ? check_item(c)
			       : check_proposal(c, is_strained && i == 0))
			break;
	history_free(&c);
}
