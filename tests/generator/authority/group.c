/* The group: generated moves of every kind, and ballots as a bloc. */
#include "tests/generator/authority/game.h"

#include "governance/proposals/dates.h"

#define ATTEMPTS	 4U
#define KEYS_MAX	 (GEN_ACTORS_MAX - 4 * GAME_PEOPLE_MAX)
#define ACCOUNTS_IN_BULK 100U
#define CHAIR_PACE_MS	 (45 * MS_SECOND)
#define CHAIR_TURNS	 12U
#define CANDIDATES_MAX	 5U

/* ---- People ---- */

void group_add_key(struct game *game, const struct actor *key)
{
	game->group.has_key[key - game->c.w.gen->actors] = true;
}

bool group_has_key(const struct game *game, const struct actor *key)
{
	return key && game->group.has_key[key - game->c.w.gen->actors];
}

struct actor *group_new_key(struct game *game)
{
	struct generator *gen = game->c.w.gen;
	struct actor *key =
		gen->actor_count < KEYS_MAX ? gen_add_person(gen) : NULL;

	if (key)
		group_add_key(game, key);
	return key;
}

/* A newcomer whose link the group replaces takes no further part. */
static void claim_account(struct game *game, uint32_t account)
{
	struct group *group = &game->group;

	for (uint32_t i = game->founding_count; i < game->c.count; i++)
		if (game->c.people[i].account == account)
			game->others.look_ms[i] = UINT64_MAX;
	game->is_other[account] = game->is_admitted[account] = false;
	for (uint32_t i = 0; i < group->account_count; i++)
		if (group->accounts[i] == account)
			return;
	group->accounts[group->account_count++] = account;
}

static void find_accounts(struct game *game)
{
	struct group *group = &game->group;
	struct world *w = &game->c.w;

	for (; group->accounts_seen < governance_account_count(w->g);
	     group->accounts_seen++)
		if (group_has_key(game,
				  gen_owner(w->gen, group->accounts_seen)))
			group->accounts[group->account_count++] =
				group->accounts_seen;
}

void group_note_act(struct game *game, const struct payload *p)
{
	const struct governance *g = game->c.w.g;

	for (uint32_t i = 0; i < p->register_act.account_count; i++)
		claim_account(game, p->register_act.accounts[i]);
	others_note_act(
		game, governance_register_act(g, governance_register_count(g)));
}

/* An account of the group, in that state if there is any. */
static struct actor *own_account(struct game *game, enum member_state state)
{
	const struct group *group = &game->group;
	struct world *w = &game->c.w;
	const uint32_t start = world_roll(w, group->account_count);
	uint32_t account = 0;

	for (uint32_t i = 0; i < group->account_count; i++) {
		account = group->accounts[(start + i) % group->account_count];
		if (governance_member_state(w->g, account) == state)
			break;
	}
	return gen_owner(w->gen, account);
}

static struct actor *choose_actor(void *context, enum gen_role role)
{
	struct game *game = context;
	struct world *w = &game->c.w;

	if (role == ROLE_NEWCOMER && w->gen->actor_count < KEYS_MAX)
		return group_new_key(game);
	if (role == ROLE_INVITEE && game->dormant_count > 0 &&
	    world_one_in(w, 4))
		return gen_owner(w->gen,
				 game->first_dormant +
					 world_roll(w, game->dormant_count));
	if (role == ROLE_INVITEE)
		return own_account(game, MEMBER_INVITED);
	if (role == ROLE_LEAVER ? !world_one_in(w, 8)
				: world_one_in(w, game->group.others_one_in))
		return gen_owner(
			w->gen,
			game->c.people[world_roll(w, game->c.count)].account);
	return own_account(game, world_one_in(w, 20) ? MEMBER_EXCLUDED
						     : MEMBER_ACTIVE);
}

static void send_as_holders(struct game *game, uint32_t slot,
			    const struct payload *p)
{
	struct world *w = &game->c.w;
	const struct key_list keys = office_keys(governance_office(w->g, slot),
						 governance_settings(w->g));

	for (uint32_t i = 0; i < keys.count; i++)
		if (group_has_key(game, gen_find(w->gen, &keys.list[i])))
			world_play(w, gen_find(w->gen, &keys.list[i]), p);
}

/* ---- Biases ---- */

static uint32_t choose_kind(struct world *w, const uint32_t *weights)
{
	uint32_t total = 0, kind = 0;

	for (uint32_t i = 0; i < GAME_KINDS_MAX; i++)
		total += weights[i];
	for (uint32_t left = world_roll(w, total); left >= weights[kind];
	     kind++)
		left -= weights[kind];
	return kind;
}

static enum action_kind choose_action(void *context)
{
	struct game *game = context;

	return world_one_in(&game->c.w, 4)
		       ? choose_kind(&game->c.w, game->group.action_weights)
		       : game->group.action;
}

static void choose_weights(struct world *w, struct group *group)
{
#define KIND(symbol, ...) PAYLOAD_##symbol,
	static const enum payload_kind KINDS[] = {PAYLOAD_KINDS(KIND)};
#undef KIND
	/* Moves that use an office. */
	static const enum payload_kind POWERS[] = {
		PAYLOAD_REGISTER_ACT, PAYLOAD_REGISTER_APPROVE, PAYLOAD_ACCEPT,
		PAYLOAD_VETO, PAYLOAD_OFFICE};

	for (size_t i = 0; i < sizeof(KINDS) / sizeof(*KINDS); i++) {
		assert(KINDS[i] < GAME_KINDS_MAX);
		group->payload_weights[KINDS[i]] = world_one_in(w, 8) ? 16 : 1;
	}
	for (size_t i = 0; i < sizeof(POWERS) / sizeof(*POWERS); i++)
		group->payload_weights[POWERS[i]] += 24 * world_roll(w, 4);
	if (w->gen->protocol >= PROTOCOL_MEETINGS)
		group->payload_weights[PAYLOAD_MEETING] +=
			world_one_in(w, 2) ? 200 : 16;
	group->payload_weights[PAYLOAD_SUBMIT] += 20 + world_roll(w, 80);
	for (uint32_t kind = 1; kind <= ACTION_KINDS; kind++)
		group->action_weights[kind] = world_one_in(w, 5) ? 16 : 1;
	/* The actions that fill offices. */
	group->action_weights[ACTION_ELECTION] *= 8;
	group->action_weights[ACTION_COUNCIL] *= 4;
	group->action_weights[ACTION_REGISTRARS] *= 2;
	if (w->gen->protocol >= PROTOCOL_MEMBER_PROTECTION)
		group->action_weights[ACTION_TEXT] *= 8;
}

void group_begin(struct game *game)
{
	struct group *group = &game->group;
	struct world *w = &game->c.w;
	const bool floods = w->sequence->seed % SEED_OF_FLOODS == 0;

	w->guide = (struct gen_guide){choose_actor, choose_action, game};
	choose_weights(w, group);
	group->others_one_in = 2U << world_roll(w, 5);
	group->repeats_max = 2U << world_roll(w, 5);
	group->floods = floods;
	group->repeats_left = floods ? 2500 : 300;
	group->hidden_left =
		!floods && w->sequence->seed % SEED_OF_HIDDEN_VOTES == 0 ? 2
									 : 0;
	group->pace_ms = (2 + world_roll(w, 6)) * MS_DAY;
	group->invitations_max =
		floods || world_one_in(w, 2) ? 4 * game->founding_count : 0;
	group->vetoes = !world_one_in(w, 3);
	group->follows_up = floods || !world_one_in(w, 3);
	group->boycotts = world_one_in(w, 4);
	group->votes_late = world_one_in(w, 4);
	group->chooses_dates = !world_one_in(w, 3);
	if (game_has_list(game)) {
		group->forgeries_left = world_roll(w, 3) * 3;
		group->uses_proxies = world_one_in(w, 5);
	}
	group->moves_ms = w->now_ms;
	group->votes_ms = UINT64_MAX;
	find_accounts(game);
}

/* ---- Moves ---- */

/* The generator's dice give the repetitions of a move the same dates. */
static uint64_t choose_period(struct generator *gen, uint64_t min_ms,
			      uint64_t max_ms)
{
	const uint32_t range = (uint32_t)((max_ms - min_ms) / MS_SECOND);

	if (gen_one_in(gen, 2))
		return min_ms;
	if (gen_one_in(gen, 8))
		return max_ms;

	const uint32_t scale = gen_roll(gen, 6);

	return min_ms + gen_roll(gen, range >> scale) * MS_SECOND;
}

static void choose_terms(struct game *game, struct payload_submit *s)
{
	struct generator *gen = game->c.w.gen;
	struct date_bounds b = dates_bounds(governance_params(gen->g), s->type);
	struct election_definition d;
	const bool fills_office =
		election_of_actions(&d, &s->actions) && d.office != OFFICE_NONE;

	s->starts_ms = s->ends_ms = 0;
	s->privacy = PRIVACY_PUBLIC;
	if (game->group.hidden_left > 0 && !gen_has_few_places(&s->actions) &&
	    (fills_office || gen_one_in(gen, 32)))
		s->privacy = PRIVACY_SEALED + gen_roll(gen, 2);
	if (!game->group.chooses_dates || gen_one_in(gen, 3))
		return;
	if (fills_office && d.office == OFFICE_NAMED)
		b.delay_min_ms += governance_office(gen->g, CLUB_BOARD)
					  ->rules.nomination_ms;
	else if (fills_office)
		b.delay_min_ms += gen_roll(gen, 2) * MS_DAY;
	s->starts_ms = gen->now_ms +
		       choose_period(gen, b.delay_min_ms, b.delay_max_ms);
	s->ends_ms = s->starts_ms +
		     choose_period(gen, b.voting_min_ms, b.voting_max_ms);
}

/* Encryption is costly, so only some seeds have hidden items. */
static void limit_privacy(struct game *game, struct payload_meeting *p)
{
	struct payload_submit *items =
		gen_alloc(game->c.w.gen, p->item_count * sizeof(*items));

	for (uint32_t i = 0; i < p->item_count; i++) {
		items[i] = p->items[i];
		if (game->group.hidden_left == 0 ||
		    gen_has_few_places(&items[i].actions))
			items[i].privacy = PRIVACY_PUBLIC;
	}
	p->items = items;
}

/* Replace the generator's periods of seconds. Returns false for a move that the
 * property excludes: during the founding, registrars can invent members. */
static bool adapt(struct game *game, struct payload *p)
{
	struct world *w = &game->c.w;
	struct payload_register_act *act = &p->register_act;

	if (p->kind == PAYLOAD_SUBMIT)
		choose_terms(game, &p->submit);
	if (p->kind == PAYLOAD_MEETING)
		limit_privacy(game, &p->meeting);
	if (p->kind == PAYLOAD_ACCEPT && !world_one_in(w, 32))
		p->accept.name.size = 0; /* The few names are soon taken. */
	if (p->kind == PAYLOAD_AMEND)
		p->amend.privacy = PRIVACY_PUBLIC;
	if (p->kind != PAYLOAD_REGISTER_ACT || act->kind != REGISTER_INVITE)
		return true;
	if (game->group.invitations_max > 0 &&
	    game->group.account_count < ACCOUNTS_IN_BULK)
		act->keys = gen_keys(
			w->gen, 1 + world_roll(w, game->group.invitations_max),
			gen_newcomer);
	if (act->expires_ms > 0)
		act->expires_ms += world_span(
			w, world_param(w, PARAM_INVITATION_EXPIRY_MS));
	return w->now_ms > game->founding_ends_ms;
}

static bool attempt(struct game *game, enum payload_kind kind)
{
	struct world *w = &game->c.w;
	const uint32_t keys = w->gen->actor_count;
	struct payload p;

	arena_reset(&w->gen->arena);

	const struct actor *signer = gen_payload(w->gen, &p, kind);

	if (signer && !group_has_key(game, signer))
		signer = own_account(game, MEMBER_ACTIVE);
	if (!group_has_key(game, signer) || !adapt(game, &p) ||
	    !world_play(w, signer, &p)) {
		while (w->gen->actor_count > keys)
			game->group.has_key[--w->gen->actor_count] = false;
		return false;
	}
	if (kind == PAYLOAD_SUBMIT && p.submit.privacy != PRIVACY_PUBLIC)
		game->group.hidden_left--;
	if (kind == PAYLOAD_REGISTER_ACT)
		group_note_act(game, &p);
	find_accounts(game);
	return true;
}

/* Approve the latest act, and use all links. */
static void follow_up(struct game *game)
{
	struct world *w = &game->c.w;
	const struct payload p = {PAYLOAD_REGISTER_APPROVE,
				  .register_approve.act =
					  governance_register_count(w->g)};

	send_as_holders(game, CLUB_REGISTRARS, &p);
	find_accounts(game);
	for (uint32_t failures = 0; failures < ATTEMPTS;)
		failures += !attempt(game, PAYLOAD_ACCEPT);
	if (game->group.uses_proxies)
		forgery_delegate(game);
}

static void approve_meeting(struct game *game)
{
	struct world *w = &game->c.w;
	const struct conveners c = governance_conveners(w->g);
	const struct payload p = {
		PAYLOAD_MEETING,
		.meeting = {MEETING_APPROVE, governance_meeting_count(w->g)}};

	for (uint32_t i = 0; i < c.count; i++)
		if (group_has_key(game, gen_owner(w->gen, c.accounts[i])))
			world_play(w, gen_owner(w->gen, c.accounts[i]), &p);
}

static void approve_council_act(struct game *game)
{
	const struct payload p = {PAYLOAD_COUNCIL_APPROVE,
				  .council_approve.act =
					  governance_act_count(game->c.w.g)};

	send_as_holders(game, CLUB_COUNCIL, &p);
}

/* A flood of proposals is saved for a time when it can fill the network. */
static uint32_t choose_repeats(struct game *game, enum payload_kind kind)
{
	const struct group *group = &game->group;
	struct world *w = &game->c.w;
	const uint64_t capacity = governance_total(w->g)->voters *
				  world_param(w, PARAM_PROPOSAL_MAX_OPEN);
	uint32_t count =
		world_one_in(w, 3) ? world_roll(w, group->repeats_max) : 0;

	if (group->floods && kind == PAYLOAD_SUBMIT &&
	    capacity > LIMIT_PROPOSALS_OPEN)
		count = 2 * LIMIT_PROPOSALS_OPEN;
	if (group->floods && kind == PAYLOAD_REGISTER_ACT)
		count = world_roll(w, 8 * LIMIT_RESERVED_VOTES);
	return count < group->repeats_left ? count : group->repeats_left;
}

/* Rewinding the generator's dice repeats a move with other people. */
static void play(struct game *game, enum payload_kind kind)
{
	struct world *w = &game->c.w;
	const bool rewinds = !world_one_in(w, 4);
	uint32_t left = 1 + choose_repeats(game, kind);
	uint32_t attempts = ATTEMPTS;

	game->group.action = choose_kind(w, game->group.action_weights);
	while (attempts > 0) {
		const struct dice before = w->gen->dice;

		if (!attempt(game, kind)) {
			attempts--;
			continue;
		}
		if (kind == PAYLOAD_REGISTER_ACT && game->group.follows_up)
			follow_up(game);
		if (kind == PAYLOAD_MEETING && game->group.follows_up)
			approve_meeting(game);
		if (kind == PAYLOAD_COUNCIL_ACT && game->group.follows_up)
			approve_council_act(game);
		attempts++;
		if (--left == 0)
			return;
		game->group.repeats_left--;
		if (rewinds)
			w->gen->dice = before;
	}
}

/* A random time, or the second before or after a period ends. */
static uint64_t choose_time(struct game *game)
{
	struct world *w = &game->c.w;
	const uint64_t latest_ms =
		w->now_ms + MS_SECOND + world_span(w, game->group.pace_ms);

	for (uint32_t i = 0; i < ATTEMPTS; i++) {
		const uint32_t account =
			world_roll(w, governance_account_count(w->g));
		uint64_t time_ms =
			world_one_in(w, 8)
				? world_next_ms(w)
				: governance_profile(w->g, account)->joined_ms +
					  world_param(
						  w,
						  PARAM_REGISTER_PROBATION_MS);

		if (time_ms > w->now_ms + MS_SECOND && time_ms < latest_ms)
			return time_ms - MS_SECOND +
			       world_span(w, 3 * MS_SECOND);
	}
	return latest_ms;
}

void group_move(struct game *game)
{
	struct world *w = &game->c.w;

	for (uint32_t n = 1 + world_roll(w, 5); n > 0; n--)
		play(game, choose_kind(w, game->group.payload_weights));
	game->group.moves_ms = choose_time(game);
}

/* ---- The bloc ---- */

void group_note_opening(struct game *game, const struct proposal *p)
{
	struct motion *m = game_motion(game, p->number);
	struct world *w = &game->c.w;

	m->group_slate = club_slate(w, p->number, &m->group_options);
	m->group_votes_ms = game->group.votes_late
				    ? p->voting_end_ms - MS_SECOND
				    : w->now_ms;
	if (m->group_votes_ms < game->group.votes_ms)
		game->group.votes_ms = m->group_votes_ms;
}

static void nominate(struct game *game, uint32_t slot)
{
	struct world *w = &game->c.w;
	const uint32_t number = governance_office(w->g, slot)->election;

	if (number == 0 || game_motion(game, number)->has_group_candidates)
		return;
	game_motion(game, number)->has_group_candidates = true;
	for (uint32_t n = world_roll(w, 2 * CANDIDATES_MAX); n > 0; n--) {
		const struct actor *candidate =
			own_account(game, MEMBER_ACTIVE);

		if (club_stand(w, candidate, slot))
			club_endorse(w, own_account(game, MEMBER_ACTIVE), slot,
				     candidate);
	}
}

static void cast_ballots(struct game *game, uint32_t number, struct motion *m)
{
	struct world *w = &game->c.w;
	const enum choice choice =
		!m->is_supported || (m->group_slate.count > 0 &&
				     !world_one_in(w, 4))
			? CHOICE_FOR
			: CHOICE_AGAINST;
	const struct payload veto = {PAYLOAD_VETO,
				     .veto = {number, gen_text("No")}};

	if (m->is_supported && game->group.vetoes)
		send_as_holders(game, CLUB_COUNCIL, &veto);
	if (m->is_supported && game->group.boycotts)
		return;
	if (m->is_of_list && game->group.forgeries_left > 0 &&
	    (m->group_slate.count > 0 || world_one_in(w, 3))) {
		game->group.forgeries_left--;
		forgery_prepare(game);
	}
	if (game_has_list(game))
		forgery_vote(game, number, choice);
	for (uint32_t a = 0; a < governance_account_count(w->g); a++) {
		const struct proposal *p = governance_proposal(w->g, number);
		const struct public_key *former =
			governance_voting_former_key(w->g, p, a);
		const struct actor *key = former ? gen_find(w->gen, former)
						 : gen_owner(w->gen, a);
		const bool tries = former || game->is_admitted[a] ||
				   (!game->group.uses_proxies &&
				    group_has_key(game, key) &&
				    governance_may_vote(w->g, p, a));

		if (!tries || !group_has_key(game, key) ||
		    !club_vote(w, key, number, choice, &m->group_slate))
			continue;
		m->invented_ballots += !game->is_admitted[a];
		if (a >= game->first_dormant &&
		    a < game->first_dormant + game->dormant_count)
			w->sequence->situations |= SITUATION_NEW_LINK;
	}
}

/* The chair hurries through the first minutes of the window, and also tries the
 * steps right after the notice. */
static void preside(struct game *game, const struct meeting *m)
{
	struct world *w = &game->c.w;
	const bool waits =
		w->now_ms < m->starts_ms &&
		w->now_ms > m->announced_ms + CHAIR_TURNS * CHAIR_PACE_MS;
	const uint64_t next_ms =
		waits ? m->starts_ms : w->now_ms + CHAIR_PACE_MS;

	if (m->state != MEETING_ANNOUNCED ||
	    w->now_ms > m->starts_ms + CHAIR_TURNS * CHAIR_PACE_MS)
		return;
	for (uint32_t i = 0; i < ATTEMPTS; i++) {
		struct payload p = {.kind = PAYLOAD_MEETING, .meeting = {0}};

		arena_reset(&w->gen->arena);

		const struct actor *signer =
			gen_chair_step(w->gen, &p.meeting, m);

		if (group_has_key(game, signer) && adapt(game, &p) &&
		    world_play(w, signer, &p))
			world_wait(w, w->now_ms + MS_SECOND);
	}
	if (next_ms < game->group.votes_ms)
		game->group.votes_ms = next_ms;
}

void group_vote(struct game *game)
{
	struct world *w = &game->c.w;

	game->group.votes_ms = UINT64_MAX;
	for (uint32_t slot = 0; slot <= CLUB_BOARD; slot++)
		nominate(game, slot);
	for (uint32_t n = 1; n <= governance_meeting_count(w->g); n++)
		preside(game, governance_meeting(w->g, n));
	for (uint32_t i = 0; i < w->live_count; i++) {
		struct motion *m = game_motion(game, w->live[i]);

		if (m->group_votes_ms == 0)
			continue;
		if (m->group_votes_ms <= w->now_ms) {
			m->group_votes_ms = 0;
			cast_ballots(game, w->live[i], m);
		} else if (m->group_votes_ms < game->group.votes_ms) {
			game->group.votes_ms = m->group_votes_ms;
		}
	}
}
