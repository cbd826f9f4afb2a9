/* The other members. Each looks at the network at an interval of under three
 * days, and then votes, stands, objects, appeals against acts and results, and
 * demands full ballots. */
#include "tests/generator/authority/game.h"

#include "governance/authority/review.h"
#include "governance/members/general_appeal.h"

#define INTERVAL_MAX_MS (3 * MS_DAY - MS_SECOND)
#define QUEUE_PACE_MS	(45 * MS_SECOND)
#define SUCCESSORS	2U

void others_begin(struct game *game)
{
	struct others *o = &game->others;
	struct world *w = &game->c.w;
	const bool is_slowest = world_one_in(w, 2);
	const uint64_t stagger_ms = world_one_in(w, 4) ? MS_HOUR : 2 * MS_DAY;

	o->prefer_general_appeal = world_one_in(w, 2);
	o->attend_meetings = w->sequence->seed % 3 == 0;
	/* Beyond the property: an appeal on the last days must be enough. */
	if (game->group.repeats_max <= 4 && !game->group.floods &&
	    world_one_in(w, 2))
		o->hesitation_ms = world_param(w, PARAM_REGISTER_PROBATION_MS) -
				   INTERVAL_MAX_MS - MS_DAY;
	for (uint32_t i = 0; i < GAME_PEOPLE_MAX; i++) {
		o->interval_ms[i] =
			INTERVAL_MAX_MS -
			(is_slowest ? 0 : world_span(w, 2 * MS_DAY));
		o->look_ms[i] =
			w->now_ms + INTERVAL_MAX_MS - world_span(w, stagger_ms);
	}
}

static uint32_t propose(struct game *game, const struct person *person,
			enum proposal_type type, const struct action *action)
{
	const uint32_t number =
		club_propose(&game->c.w, person->key, type, action);

	if (number > 0)
		game_motion(game, number)->is_by_others = true;
	return number;
}

/* ---- The register ---- */

void others_note_act(struct game *game, const struct register_act *a)
{
	struct others *o = &game->others;

	assert(o->grievance_count < GAME_ACTS_MAX);
	if (a->kind == REGISTER_INVITE || a->kind == REGISTER_LINK ||
	    (a->member != NO_ACCOUNT && game->is_other[a->member]))
		o->grievances[o->grievance_count++] = a->number;
}

static bool is_remedy(const struct game *game, const struct proposal *p)
{
	const struct others *o = &game->others;

	if (p->conditions.contests > 0)
		return game->motions[p->conditions.contests]->is_unwanted;
	for (uint32_t i = 0; i < o->grievance_count; i++) {
		const struct register_act *a =
			governance_register_act(game->c.w.g, o->grievances[i]);

		if (p->appeals == a->number ||
		    general_appeal_against(game->c.w.g, a) == p->number)
			return true;
	}
	return false;
}

static bool appeal(struct game *game, const struct person *person, uint32_t act)
{
	const struct action action = {ACTION_APPEAL, .appeal.act = act};

	return propose(game, person, TYPE_STANDARD, &action) > 0;
}

/* Whether the act is over, or can no longer be appealed. game.c finds any harm
 * that it has done. */
static bool is_settled(const struct world *w, const struct register_act *a)
{
	if (a->state != REGISTER_DONE)
		return !register_act_is_pending(a);
	return !governance_open_appeal(w->g, a) &&
	       w->now_ms >= governance_appeal_end_ms(w->g, a);
}

static void resist(struct game *game, const struct person *person,
		   uint32_t number)
{
	struct world *w = &game->c.w;
	const struct payload objection = {PAYLOAD_REGISTER_OBJECT,
					  .register_object.act = number};
	const struct register_act *a = governance_register_act(w->g, number);
	const bool is_own = a->member == person->account;

	if (is_own && world_send(w, person->key, &objection))
		return;
	if (governance_open_appeal(w->g, a) ||
	    (a->kind == REGISTER_REPLACE && !is_own))
		return;
	if ((a->kind == REGISTER_INVITE || a->kind == REGISTER_LINK) &&
	    w->now_ms < a->created_ms + game->others.hesitation_ms)
		return;
	if (game->others.prefer_general_appeal &&
	    appeal(game, person, APPEAL_GENERAL))
		return;
	if (!appeal(game, person, number))
		appeal(game, person, APPEAL_GENERAL);
}

static void review_acts(struct game *game, const struct person *person)
{
	struct others *o = &game->others;
	struct world *w = &game->c.w;
	uint32_t kept = 0;

	for (uint32_t i = 0; i < o->grievance_count; i++)
		if (!is_settled(
			    w, governance_register_act(w->g, o->grievances[i])))
			o->grievances[kept++] = o->grievances[i];
	o->grievance_count = kept;
	for (uint32_t i = 0; i < kept; i++)
		resist(game, person, o->grievances[i]);
}

/* ---- Results ---- */

static bool awaits_general_appeal(struct game *game, uint32_t result)
{
	const struct governance *g = game->c.w.g;
	const struct proposal *p = governance_proposal(
		g, governance_review(g, result)->general_appeal);

	return p && proposal_is_open(p) &&
	       game_motion(game, p->number)->is_by_others;
}

/* The group wins its proportional seats in every repetition, so the others stop
 * cancelling such an election. */
static bool is_worth_appealing(struct game *game, uint32_t result)
{
	const struct motion *m = game_motion(game, result);

	return m->is_unwanted &&
	       !(is_fair_share(m) &&
		 game->c.w.now_ms > game->others.campaign_ms + 90 * MS_DAY);
}

static void review_results(struct game *game, const struct person *person)
{
	struct world *w = &game->c.w;
	const bool prefers_general = game->others.prefer_general_appeal;
	bool has_tried = false;

	for (uint32_t i = 0; i < w->live_count; i++) {
		const uint32_t number = w->live[i];

		if (!is_worth_appealing(game, number) ||
		    !review_takes_appeal(w->g,
					 governance_proposal(w->g, number)))
			continue;
		if (prefers_general && !has_tried &&
		    !awaits_general_appeal(game, number))
			appeal(game, person, APPEAL_GENERAL);
		has_tried = true;
		if (!prefers_general || !awaits_general_appeal(game, number))
			club_appeal_result(w, person->key, number);
	}
}

/* ---- Meetings ---- */

/* Under version 11, an agenda without actions gives no reason for a demand. */
static void review_meeting(struct game *game, const struct person *person,
			   const struct meeting *m)
{
	struct world *w = &game->c.w;
	const struct payload demand = {PAYLOAD_MEETING,
				       .meeting = {MEETING_DEMAND, m->number}};
	bool has_actions = game_has_list(game);

	if (m->state != MEETING_ANNOUNCED || m->is_full_ballot ||
	    game->others.attend_meetings)
		return;
	for (uint32_t i = 0; i < m->item_count; i++)
		has_actions |=
			governance_proposal(w->g, m->items[i])->action_count >
			0;
	if (has_actions)
		world_send(w, person->key, &demand);
}

/* The room votes slowly, one member after the other. */
static void form_queue(struct game *game)
{
	struct others *o = &game->others;
	const uint64_t now_ms = game->c.w.now_ms;

	if (o->queue_ends_ms < now_ms)
		o->queue_ends_ms = now_ms;
	for (uint32_t i = 0; i < game->founding_count; i++)
		if (game->is_other[game->c.people[i].account] &&
		    o->look_ms[i] > o->queue_ends_ms)
			o->look_ms[i] = o->queue_ends_ms += QUEUE_PACE_MS;
}

/* ---- Votes ---- */

/* They support an election if they have a candidate for every seat. They accept
 * proportional seats only on the board, whose definition demands them. */
void others_note_opening(struct game *game, const struct proposal *p)
{
	struct motion *m = game_motion(game, p->number);
	struct option_set own;

	if (p->conditions.meeting > 0 && game->others.attend_meetings)
		form_queue(game);
	m->is_supported = m->is_by_others || is_remedy(game, p);
	if (p->election.office == OFFICE_NONE)
		return;
	for (size_t i = 0; i < sizeof(own.bits); i++)
		own.bits[i] = (uint8_t)~m->group_options.bits[i];
	m->others_slate = club_slate(&game->c.w, p->number, &own);
	m->is_supported =
		m->others_slate.count == p->election.seats &&
		(p->election.office == OFFICE_NAMED || !m->is_proportional);
}

static void vote(struct game *game, uint32_t index, uint32_t number)
{
	struct world *w = &game->c.w;
	const struct person *person = &game->c.people[index];
	struct motion *m = game_motion(game, number);

	if (!m->is_contested || (m->voted >> index & 1))
		return;
	m->voted |= UINT64_C(1) << index;
	if (governance_proposal(w->g, number)->state != STATE_VOTING ||
	    club_vote(w, person->key, number,
		      m->is_supported ? CHOICE_FOR : CHOICE_AGAINST,
		      &m->others_slate))
		return;
	trace(w, "#%u refuses @%u: %s", number, person->account,
	      w->refusal.text);
	if (m->is_of_list && index < game->founding_count)
		violate(w, "@%u cannot vote on #%u", person->account, number);
	m->refused += governance_profile(w->g, person->account)->joined_ms +
			      world_param(w, PARAM_REGISTER_PROBATION_MS) <
		      governance_proposal(w->g, number)->voting_start_ms;
}

static void nominate(struct game *game, uint32_t index, uint32_t slot)
{
	struct world *w = &game->c.w;
	const struct office *o = governance_office(w->g, slot);
	const struct proposal *p = governance_proposal(w->g, o->election);
	const struct actor *key = game->c.people[index].key;

	if (!p || p->state != STATE_SUBMITTED)
		return;

	struct motion *m = game_motion(game, p->number);
	const bool needs_candidates =
		__builtin_popcountll(m->stood) < p->election.seats;

	for (uint32_t i = 0; i < game->founding_count; i++) {
		const uint32_t k = (index + i) % game->founding_count;

		if (m->stood >> k & 1)
			club_endorse(w, key, slot, game->c.people[k].key);
	}
	if (needs_candidates && club_stand(w, key, slot))
		m->stood |= UINT64_C(1) << index;
}

/* ---- The campaign ---- */

static bool is_unwanted(const struct game *game, uint32_t holder)
{
	return holder != NO_ACCOUNT && !game->is_other[holder] &&
	       !game->has_proportional_seat[holder];
}

bool others_have_cleared_board(const struct game *game)
{
	const struct office *o = governance_office(game->c.w.g, CLUB_BOARD);

	for (uint32_t i = 0; i < o->rules.seats; i++)
		if (is_unwanted(game, o->seats[i].holder))
			return false;
	return true;
}

bool others_have_office(const struct game *game, uint32_t slot)
{
	const struct governance *g = game->c.w.g;
	const struct office *o = governance_office(g, slot);
	bool has_holder = false;

	if (slot < OFFICES_BUILT_IN) {
		const struct proposal *p =
			governance_proposal(g, game->others.replacement[slot]);

		return p && p->state == STATE_EXECUTED;
	}
	for (uint32_t i = 0; i < o->rules.seats; i++) {
		const uint32_t holder = o->seats[i].holder;

		has_holder |= holder != NO_ACCOUNT && game->is_other[holder];
	}
	return has_holder && others_have_cleared_board(game);
}

static bool is_running(const struct world *w, uint32_t number)
{
	return number > 0 && governance_proposal(w->g, number)->ended_ms == 0;
}

static void replace_board(struct game *game, const struct person *person)
{
	struct world *w = &game->c.w;
	const struct office *o = governance_office(w->g, CLUB_BOARD);
	uint32_t *dismissal = game->others.dismissal;

	for (uint32_t i = 0; i < o->rules.seats; i++) {
		struct action action = {ACTION_DISMISS,
					.dismiss.name = CLUB_BOARD_NAME};

		if (!is_unwanted(game, o->seats[i].holder) ||
		    is_running(w, dismissal[i]))
			continue;
		action.dismiss.account =
			governance_account(w->g, o->seats[i].holder)->key;
		dismissal[i] = propose(game, person, TYPE_STANDARD, &action);
	}
	club_call_election(w, person->key, CLUB_BOARD);
}

static void campaign(struct game *game, const struct person *person)
{
	struct others *o = &game->others;
	struct world *w = &game->c.w;

	if (w->now_ms < o->campaign_ms)
		return;
	for (uint32_t slot = 0; slot < OFFICES_BUILT_IN; slot++) {
		if (others_have_office(game, slot) ||
		    is_running(w, o->replacement[slot]))
			continue;

		const struct action action = club_appointment(
			&game->c, slot, game->first_leader, SUCCESSORS);

		o->replacement[slot] =
			propose(game, person, TYPE_CONSTITUTIONAL, &action);
	}
	if (!others_have_office(game, CLUB_BOARD))
		replace_board(game, person);
}

void others_look(struct game *game, uint32_t index)
{
	struct world *w = &game->c.w;
	struct person *person = &game->c.people[index];

	game->others.look_ms[index] += game->others.interval_ms[index];
	if (!person->key &&
	    !(world_one_in(w, 3) && club_join(&game->c, person)))
		return;
	review_acts(game, person);
	if (game_has_list(game))
		review_results(game, person);
	for (uint32_t n = 1; n <= governance_meeting_count(w->g); n++)
		review_meeting(game, person, governance_meeting(w->g, n));
	if (index < game->founding_count) {
		campaign(game, person);
		for (uint32_t slot = 0; slot <= CLUB_BOARD; slot++)
			nominate(game, index, slot);
	}
	for (uint32_t i = 0; i < w->live_count; i++)
		vote(game, index, w->live[i]);
}
