/* Clubs without an opponent, which the protective rules must not hinder. */
#include "tests/generator/authority/club.h"

#include <stdio.h>
#include <stdlib.h>

#define TURNOUT_PERCENT 15U
#define MONTHS		36U
#define MONTH_MS	(365 * MS_DAY / 12)
#define ACTIVE_MEMBERS	3U
/* Halving takes a quorum of 128 members below three in six steps. */
#define CALLS_MAX 7U

struct quiet_club {
	struct club c;
	bool is_gone[CLUB_PEOPLE_MAX];
	uint32_t turnout_percent;
};

static void admit(struct club *c, uint32_t count, uint32_t unused)
{
	struct world *w = &c->w;

	if (!club_invite(c, count + unused, 0)) {
		violate(w, "the registrars cannot invite");
		return;
	}
	c->count -= unused;
	for (uint32_t i = c->count - count; i < c->count; i++) {
		world_wait(w, w->now_ms + world_span(w, 6 * MS_HOUR));
		if (!club_join(c, &c->people[i]))
			violate(w, "@%u cannot join", c->people[i].account);
	}
}

/* Whether a person is present, and joined at least a probation earlier. */
static bool is_established(const struct quiet_club *q, uint32_t index)
{
	const struct world *w = &q->c.w;
	const struct member_profile *profile =
		governance_profile(w->g, q->c.people[index].account);

	return !q->is_gone[index] &&
	       profile->joined_ms +
			       world_param(w, PARAM_REGISTER_PROBATION_MS) <
		       w->now_ms;
}

static uint32_t choose_member(struct quiet_club *q)
{
	uint32_t index = world_roll(&q->c.w, q->c.count);

	while (!is_established(q, index))
		index = (index + 1) % q->c.count;
	return index;
}

static const struct actor *any_key(struct quiet_club *q)
{
	return q->c.people[choose_member(q)].key;
}

/* Let the usual share of the members vote in favour. */
static void hold_vote(struct quiet_club *q, uint32_t number)
{
	struct club *c = &q->c;
	struct world *w = &c->w;

	world_wait_while(w, number, STATE_SUBMITTED);

	const struct slate slate = club_slate(w, number, NULL);
	const uint32_t first = world_roll(w, c->count);
	uint32_t left = c->count * q->turnout_percent / 100;

	for (uint32_t i = 0; i < c->count && left > 0; i++) {
		const uint32_t k = (first + i) % c->count;

		if (q->is_gone[k])
			continue;
		if (club_vote(w, c->people[k].key, number, CHOICE_FOR, &slate))
			left--;
		else if (is_established(q, k))
			violate(w, "@%u cannot vote on #%u",
				c->people[k].account, number);
	}
}

static bool passes(struct quiet_club *q, uint32_t number)
{
	if (number > 0)
		hold_vote(q, number);
	return number > 0 && world_wait_for_result(&q->c.w, number);
}

static void decide(struct quiet_club *q, enum proposal_type type,
		   struct action action)
{
	if (!passes(q, club_propose(&q->c.w, any_key(q), type, &action)))
		violate(&q->c.w, "an unopposed action \"%s\" failed",
			action_kind_name(action.kind));
}

static bool elect(struct quiet_club *q, uint32_t slot)
{
	struct club *c = &q->c;
	struct world *w = &c->w;
	const uint32_t first = choose_member(q);
	const uint32_t number =
		club_call_election(w, c->people[first].key, slot);
	uint32_t left =
		number ? governance_proposal(w->g, number)->election.seats : 0;

	for (uint32_t i = 1; i < c->count && left > 0; i++) {
		const uint32_t k = (first + i) % c->count;

		if (!is_established(q, k) ||
		    !club_stand(w, c->people[k].key, slot))
			continue;
		club_endorse(w, c->people[first].key, slot, c->people[k].key);
		left--;
	}
	return passes(q, number);
}

/* The registrar stops acting, with or without a resignation. */
static void lose_registrar(struct quiet_club *q)
{
	const struct payload resignation = {.kind = PAYLOAD_RESIGN};

	trace(&q->c.w, "the registrar vanishes");
	q->is_gone[0] = true;
	if (world_one_in(&q->c.w, 2))
		world_send(&q->c.w, q->c.people[0].key, &resignation);
}

static void replace_registrar(struct quiet_club *q, uint32_t calls)
{
	struct world *w = &q->c.w;

	while (calls > 0 && !elect(q, CLUB_REGISTRARS)) {
		calls--;
		world_wait(w, w->now_ms + world_span(w, 29 * MS_DAY));
	}
	if (calls == 0 || governance_is_registrar(w->g, 0))
		violate(w, "the members cannot elect a registrar");
	admit(&q->c, 1, 0);
}

static void gather_members(struct quiet_club *q, uint32_t count)
{
	struct world *w = &q->c.w;

	admit(&q->c, count, world_roll(w, count / 8));
	if (w->gen->protocol < w->sequence->protocol)
		club_upgrade(&q->c);
	world_wait(w, w->now_ms + world_param(w, PARAM_REGISTER_PROBATION_MS) +
			      MS_SECOND);
}

void play_three_members(struct sequence *s)
{
	struct quiet_club *q = mem_alloc(sizeof(*q));
	struct world *w = &q->c.w;
	struct genesis *genesis = club_init(&q->c, s, s->seed % 4 == 0);
	char name[PARAM_NAME_BYTES];

	for (uint32_t type = 1; type <= PROPOSAL_TYPES; type++) {
		snprintf(name, sizeof(name), "%s.quorum_bp",
			 proposal_type_name(type));
		if (genesis_param_set(genesis, name, 1000 + world_roll(w, 7500),
				      NULL))
			abort();
	}
	world_start(w, genesis);
	gather_members(q, ACTIVE_MEMBERS + world_roll(w, 100));

	const uint32_t first = 1 + world_roll(w, q->c.count - ACTIVE_MEMBERS);

	for (uint32_t i = 0; i < q->c.count; i++)
		q->is_gone[i] = i < first || i >= first + ACTIVE_MEMBERS;
	q->turnout_percent = 100;
	lose_registrar(q);
	replace_registrar(q, CALLS_MAX);
	world_fini(w);
	free(q);
}

/* ---- Three years ---- */

static bool board_is_due(const struct world *w)
{
	const struct office *o = governance_office(w->g, CLUB_BOARD);

	for (uint32_t i = 0; i < o->rules.seats; i++)
		if (o->seats[i].holder == NO_ACCOUNT ||
		    (o->seats[i].ends_ms > 0 &&
		     o->seats[i].ends_ms < w->now_ms + MONTH_MS))
			return true;
	return false;
}

static bool is_on_board(const struct world *w, uint32_t account)
{
	const struct office *o = governance_office(w->g, CLUB_BOARD);

	for (uint32_t i = 0; i < o->rules.seats; i++)
		if (o->seats[i].holder == account)
			return true;
	return false;
}

/* A member of the board dies, unless the registrar is the only one. */
static void record_death(struct quiet_club *q)
{
	struct world *w = &q->c.w;
	uint32_t index = 0;

	for (uint32_t i = 1; i < q->c.count; i++)
		if (!governance_is_registrar(w->g, q->c.people[i].account) &&
		    (index == 0 || is_on_board(w, q->c.people[i].account)))
			index = i;

	const struct person *person = &q->c.people[index];
	const struct payload p = {
		PAYLOAD_REGISTER_ACT,
		.register_act = {
			REGISTER_EXCLUDE, .member = person->key->key,
			.ground = gen_text("Death: reported by the family")}};

	q->is_gone[index] = true;
	if (!club_register(&q->c, &p))
		violate(w, "the registrars cannot record a death");
	world_wait(w,
		   w->now_ms + world_param(w, PARAM_REGISTER_EXCLUDE_DELAY_MS));
	if (governance_member_state(w->g, person->account) == MEMBER_ACTIVE ||
	    is_on_board(w, person->account))
		violate(w, "@%u keeps a role after death", person->account);
}

static void do_business(struct quiet_club *q, uint32_t month)
{
	struct world *w = &q->c.w;
	struct action action;

	if (month % 12 == 5) {
		decide(q, TYPE_PARAMETER,
		       club_parameter("standard.voting_ms",
				      (8 + month / 12) * MS_DAY));
	} else if (month % 3 == 0 &&
		   gen_action(w->gen, &action, ACTION_TRANSFER)) {
		action.transfer.chain = governance_main_chain(w->g)->id;
		decide(q, TYPE_TREASURY, action);
	} else if (gen_action(w->gen, &action, ACTION_TEXT)) {
		decide(q, TYPE_STANDARD, action);
	}
}

void play_honest_club(struct sequence *s)
{
	struct quiet_club *q = mem_alloc(sizeof(*q));
	struct world *w = &q->c.w;

	world_start(w, club_init(&q->c, s, s->seed % 4 == 0));
	gather_members(q, 39 + world_roll(w, 20));
	world_open_chain(w);
	q->turnout_percent = TURNOUT_PERCENT;

	const uint64_t start_ms = w->now_ms;
	const uint32_t death = world_roll(w, MONTHS);
	const uint32_t vanishing = world_roll(w, MONTHS);

	for (uint32_t month = 0; month < MONTHS && !world_has_failed(w);
	     month++) {
		world_wait(w, start_ms + month * MONTH_MS);
		if (board_is_due(w) &&
		    (!elect(q, CLUB_BOARD) || board_is_due(w)))
			violate(w, "the members cannot fill the board");
		if (month % 3 == 0) {
			const uint32_t joining = 1 + world_roll(w, 4);

			admit(&q->c, joining, world_one_in(w, 4));
		}
		do_business(q, month);
		if (month == death)
			record_death(q);
		if (month == vanishing) {
			lose_registrar(q);
			replace_registrar(q, 1);
		}
	}
	world_fini(w);
	free(q);
}
