/* The states on which promises are tested: a preset with its real periods, and
 * months of invitations, meetings and generated transactions. */
#include "tests/generator/forecast/promises.h"

#include <stdlib.h>

#define EVENTS_MAX 24U
#define ATTEMPTS   8U

static struct actor *any_member(struct club *c)
{
	struct actor *key = c->people[world_roll(&c->w, c->count)].key;

	return key ? key : c->people[0].key;
}

static struct actor *choose_actor(void *context, enum gen_role role)
{
	struct club *c = context;
	struct actor *link = c->people[world_roll(&c->w, c->count)].link;

	if (role == ROLE_NEWCOMER)
		return gen_add_person(c->w.gen);
	return role == ROLE_INVITEE && link ? link : any_member(c);
}

/* No EVM chain runs, and the only validator must stay. */
static enum action_kind choose_action(void *context)
{
	static const enum action_kind KINDS[] = {
		ACTION_TEXT,	 ACTION_PARAMETER,  ACTION_PARAMETER,
		ACTION_COUNCIL,	 ACTION_REGISTRARS, ACTION_APPEAL,
		ACTION_OFFICE,	 ACTION_DISMISS,    ACTION_APPEAL_RESULT,
		ACTION_ELECTION, ACTION_ELECTION,   ACTION_REPUTATION};
	struct club *c = context;

	return KINDS[world_roll(&c->w, sizeof(KINDS) / sizeof(*KINDS))];
}

/* ---- The genesis ---- */

static struct genesis *found_preset(struct club *c, struct sequence *s,
				    enum preset preset)
{
	struct world *w = &c->w;
	struct genesis *genesis = world_init(w, s);
	const bool has_heads =
		preset == PRESET_MEMBERS || preset == PRESET_ASSOCIATION;

	trace(w, "preset %u", preset);
	for (c->count = 0; c->count < 3 + s->seed / 8 % 4; c->count++) {
		struct actor *founder = gen_founder(w->gen, c->count);
		const uint64_t stake =
			has_heads ? 1
				  : (100000 + world_roll(w, 200000)) * TOKEN;

		c->people[c->count].key = founder;
		if (genesis_add_account(genesis, &founder->key, stake, 0, "",
					NULL))
			abort();
	}
	preset_apply(genesis, preset);
	genesis->registrars =
		(struct registrars){1, {c->people[0].key->key}, 1};
	genesis->office_count = 1;
	gen_office_rules(w->gen, &genesis->offices[0], CLUB_BOARD_NAME);
	genesis->offices[0].term_ms = 365 * MS_DAY;
	genesis->offices[0].nomination_ms = 7 * MS_DAY;
	return genesis;
}

/* Half of the seeds are sites of `setup`, which have the most rules. */
static struct genesis *found(struct club *c, struct sequence *s)
{
	struct genesis *genesis =
		s->seed % 2 == 0
			? club_init(c, s, false)
			: found_preset(c, s, s->seed / 2 % PRESET_COUNT);

	if (genesis->governance.value[PARAM_MEMBERS_EQUAL] &&
	    world_one_in(&c->w, 3))
		genesis->governance.value[PARAM_MEETING_QUORUM_BP] =
			world_roll(&c->w, 6000);
	return genesis;
}

/* ---- Proposals and meetings ---- */

/* Encryption is costly, so only a few seeds use it. */
static uint32_t limit_privacy(const struct club *c, uint32_t privacy)
{
	return c->w.sequence->seed % SEED_OF_HIDDEN_VOTES == 0 ? privacy
							       : PRIVACY_PUBLIC;
}

static void change_registrars(struct club *c, struct payload_submit *s)
{
	struct action *list = gen_alloc(c->w.gen, 2 * sizeof(*list));

	list[0] = club_appointment(c, CLUB_REGISTRARS, 0, 1);
	list[1] = (struct action){ACTION_TEXT, .text = {gen_text("Statutes")}};
	s->type = TYPE_CONSTITUTIONAL;
	s->actions = (struct action_list){list, 1 + world_roll(&c->w, 2)};
}

static void choose_dates(struct world *w, struct payload_submit *s)
{
	const uint64_t delay_ms = governance_param_type(
		governance_params(w->g), s->type, PARAM_TYPE_DELAY_MS);

	s->starts_ms = s->ends_ms = 0;
	if (world_one_in(w, 4))
		s->starts_ms =
			w->now_ms + delay_ms + world_span(w, 20 * MS_DAY);
	if (world_one_in(w, 3))
		s->ends_ms =
			(s->starts_ms ? s->starts_ms : w->now_ms + delay_ms) +
			MS_HOUR + world_span(w, 5 * MS_DAY);
}

struct actor *history_choose_proposal(struct club *c, struct payload *out)
{
	struct world *w = &c->w;
	struct actor *signer = gen_payload(w->gen, out, PAYLOAD_SUBMIT);
	struct payload_submit *s = &out->submit;

	if (!signer || world_one_in(w, 3)) {
		*out = (struct payload){
			PAYLOAD_SUBMIT,
			.submit = {TYPE_STANDARD, .title = gen_text("Motion")}};
		if (!world_one_in(w, 3))
			change_registrars(c, s);
		signer = c->people[0].key;
	}
	s->draft = false;
	s->privacy = limit_privacy(c, s->privacy);
	if (!proposal_type_name(s->type) ||
	    actions_check_form(&s->actions, NULL) ||
	    actions_check(&s->actions, s->type, w->gen->protocol, NULL))
		return NULL;
	choose_dates(w, s);
	return signer;
}

static bool elect_board(struct world *w, struct payload_submit *s)
{
	const struct office *o = governance_office(w->g, CLUB_BOARD);
	struct election_definition d = {.office = OFFICE_NAMED};
	struct action *a = gen_alloc(w->gen, sizeof(*a));

	d.method = o->rules.method - 1;
	d.seats = world_one_in(w, 3) ? 1 : o->rules.seats;
	memcpy(d.office_name, o->rules.name, sizeof(d.office_name));
	s->actions = (struct action_list){a, 1};
	return election_pack(a, &w->gen->arena, &d, NULL) == ERR_OK;
}

const char *history_title(uint32_t place)
{
	static const char *const TITLES[] = {"Accounts", "Board", "Other"};

	return TITLES[place];
}

struct actor *history_choose_call(struct club *c, struct payload *out)
{
	struct world *w = &c->w;
	const struct conveners all = governance_conveners(w->g);
	struct payload_submit *items = gen_alloc(w->gen, 3 * sizeof(*items));
	const uint64_t starts_ms = w->now_ms + MS_HOUR +
				   world_param(w, PARAM_MEETING_NOTICE_MS) +
				   world_span(w, 30 * MS_DAY);
	struct payload other;
	uint32_t count = 0;

	items[count++] = (struct payload_submit){TYPE_STANDARD};
	items[count] = items[0];
	count += !world_one_in(w, 3) && elect_board(w, &items[count]);
	if (world_one_in(w, 2) && history_choose_proposal(c, &other))
		items[count++] = other.submit;
	for (uint32_t i = 0; i < count; i++) {
		items[i].title = gen_text(history_title(i));
		items[i].description = gen_text("");
		items[i].starts_ms = items[i].ends_ms = 0;
	}
	*out = (struct payload){
		PAYLOAD_MEETING,
		.meeting = {MEETING_CALL, .title = gen_text("General meeting"),
			    .chair = c->people[0].key->key,
			    .starts_ms = starts_ms,
			    .ends_ms = starts_ms + 4 * MS_HOUR, .items = items,
			    .item_count = count}};
	return all.count > 0 ? gen_owner(w->gen, all.accounts[0]) : NULL;
}

void history_agree(struct club *c, enum meeting_step step, uint32_t meeting)
{
	const struct conveners all = governance_conveners(c->w.g);
	const struct payload p = {PAYLOAD_MEETING, .meeting = {step, meeting}};

	for (uint32_t i = 0; i < all.count; i++)
		world_send(&c->w, gen_owner(c->w.gen, all.accounts[i]), &p);
}

static void nominate(struct club *c)
{
	for (uint32_t n = world_roll(&c->w, 4); n > 0; n--) {
		const struct actor *candidate = any_member(c);
		const uint32_t slot =
			world_one_in(&c->w, 4) ? CLUB_REGISTRARS : CLUB_BOARD;

		if (club_stand(&c->w, candidate, slot) &&
		    !world_one_in(&c->w, 4))
			club_endorse(&c->w, any_member(c), slot, candidate);
	}
}

uint32_t history_announce(struct club *c)
{
	struct payload call;

	for (uint32_t i = 0; i < ATTEMPTS; i++) {
		if (!world_play(&c->w, history_choose_call(c, &call), &call))
			continue;

		const uint32_t number = governance_meeting_count(c->w.g);

		history_agree(c, MEETING_APPROVE, number);
		nominate(c);
		return number;
	}
	return 0;
}

/* The key of a link that still works, or a new link, gives access. */
static void give_access(struct club *c, struct person *person)
{
	if (person->key || club_join(c, person))
		return;

	struct actor *link = gen_add_person(c->w.gen);
	const struct payload act = club_new_link(&link->key, &person->account);

	if (club_register(c, &act))
		person->link = link;
	club_join(c, person);
}

void history_support(struct club *c, uint32_t number, uint32_t count)
{
	struct world *w = &c->w;
	const struct slate slate = club_slate(w, number, NULL);

	for (uint32_t i = 0; count == UINT32_MAX && i < c->count; i++)
		give_access(c, &c->people[i]);
	for (uint32_t i = 0; i < w->gen->actor_count && i < count; i++)
		club_vote(w, &w->gen->actors[i], number, CHOICE_FOR, &slate);
}

/* ---- Events ---- */

static void admit_some(struct club *c)
{
	for (uint32_t i = 0; i < c->count; i++)
		if (world_one_in(&c->w, 2))
			give_access(c, &c->people[i]);
}

static void play_generated(struct club *c)
{
	static const enum payload_kind KINDS[] = {
		PAYLOAD_REGISTER_ACT, PAYLOAD_REGISTER_APPROVE, PAYLOAD_RECOVER,
		PAYLOAD_DELEGATE,     PAYLOAD_OFFICE,		PAYLOAD_CONSENT,
		PAYLOAD_RESIGN,	      PAYLOAD_TRANSFER,		PAYLOAD_VETO};
	struct payload p;
	const struct actor *signer = gen_payload(
		c->w.gen, &p,
		KINDS[world_roll(&c->w, sizeof(KINDS) / sizeof(*KINDS))]);

	world_play(&c->w, signer, &p);
}

static void play_vote(struct club *c)
{
	struct world *w = &c->w;
	struct payload p;

	if (!world_play(w, history_choose_proposal(c, &p), &p))
		return;

	const uint32_t number = governance_proposal_count(w->g);

	nominate(c);
	if (world_one_in(w, 2))
		return;
	world_wait(w, governance_proposal(w->g, number)->voting_start_ms);
	if (governance_proposal(w->g, number)->state == STATE_VOTING)
		history_support(c, number, world_roll(w, 40));
}

static void play_event(struct club *c)
{
	struct world *w = &c->w;
	const uint32_t roll = world_roll(w, 16);

	if (roll < 2 && c->count < 40)
		club_invite(c, 1 + world_roll(w, 30), 0);
	else if (roll < 4)
		admit_some(c);
	else if (roll < 7)
		play_generated(c);
	else if (roll < 9)
		play_vote(c);
	else if (roll < 10 && world_param(w, PARAM_MEMBERS_EQUAL))
		history_announce(c);
	else if (roll < 11)
		club_call_election(w, any_member(c), CLUB_BOARD);
	else
		world_wait(w, w->now_ms + world_span(w, 30 * MS_DAY));
	world_wait(w, w->now_ms + MINUTE_MS);
}

struct club *history_new(struct sequence *s)
{
	struct club *c = mem_alloc(sizeof(*c));
	struct genesis *genesis = found(c, s);

	c->w.guide = (struct gen_guide){choose_actor, choose_action, c};
	world_start(&c->w, genesis);
	club_invite(c, 1 + world_roll(&c->w, 4), 0);
	admit_some(c);
	for (uint32_t n = world_roll(&c->w, EVENTS_MAX); n > 0; n--)
		play_event(c);
	return c;
}

/* Members on probation double the roll, and members without access raise the
 * quorum of a text. Random events rarely give enough of either. */
struct actor *history_choose_strained(struct club *c, struct payload *out)
{
	struct world *w = &c->w;
	const uint32_t first = c->count;
	const uint64_t probation_ms =
		world_param(w, PARAM_REGISTER_PROBATION_MS);
	const bool do_join = world_one_in(w, 2);

	/* Pending decisions would make the forecast provisional. */
	world_wait(w, w->now_ms + 120 * MS_DAY);
	club_invite(c,
		    do_join ? 8 + world_roll(w, 20) : CLUB_PEOPLE_MAX - first,
		    0);
	for (uint32_t i = first; do_join && i < c->count; i++)
		give_access(c, &c->people[i]);
	world_wait(w, w->now_ms + MINUTE_MS +
			      world_roll(w, 120) * probation_ms / 100);
	*out = (struct payload){PAYLOAD_SUBMIT,
				.submit = {.title = gen_text("Registrar")}};
	change_registrars(c, &out->submit);
	return c->people[0].key;
}

void history_free(struct club **c)
{
	world_fini(&(*c)->w);
	free(*c);
	*c = NULL;
}
