/* The course of a game, and its verdict. The verdict uses only the outcomes of
 * votes, the state of accounts and the roll, and no other rule under test. */
#include "tests/generator/authority/game.h"

#include "governance/authority/roll.h"
#include "governance/members/general_appeal.h"
#include "governance/proposals/slots.h"

#include <stdlib.h>

#define CAMPAIGN_MS (90 * MS_DAY)
/* A meeting can postpone the board's election by as long again. */
#define ELECTION_MS    (2 * CAMPAIGN_MS + 30 * MS_DAY)
#define WAITING_MAX_MS (13 * MS_DAY)
#define OTHERS_MIN     5U /* a board of four, and an endorser */

struct motion *game_motion(struct game *game, uint32_t number)
{
	if (!game->motions[number])
		game->motions[number] = mem_alloc(sizeof(struct motion));
	return game->motions[number];
}

/* ---- The verdict ---- */

static void classify_election(struct game *game, struct motion *m,
			      const struct election_definition *d)
{
	const bool is_majoritarian =
		(d->method == COUNT_APPROVAL || d->method == COUNT_SCORE) &&
		(d->max_choices == 0 || d->max_choices >= d->seats);

	m->is_proportional = d->seats > 1 && !is_majoritarian;
	m->is_on_authority |= d->office != OFFICE_NONE;
	m->elects[CLUB_COUNCIL] |= d->office == OFFICE_COUNCIL;
	m->elects[CLUB_REGISTRARS] |= d->office == OFFICE_REGISTRARS;
	for (uint32_t i = 0; i < d->option_count; i++) {
		const uint32_t account =
			gen_account(game->c.w.gen, &d->options[i].account);

		option_set_put(&m->group_options, i,
			       account == NO_ACCOUNT
				       ? d->options[i].actions.size > 0
				       : !game->is_other[account]);
	}
}

static void note_opening(struct game *game, const struct proposal *p)
{
	struct motion *m = game_motion(game, p->number);
	struct action storage[ACTIONS_MAX];
	const struct action_list actions =
		world_actions(&game->c.w, p->number, storage);
	struct election_definition d;
	struct action_list all;
	struct action *memory = election_flatten(&all, &actions);

	for (uint32_t i = 0; i < all.count; i++) {
		m->is_on_authority |= all.list[i].kind != ACTION_TEXT;
		m->elects[CLUB_COUNCIL] |= all.list[i].kind == ACTION_COUNCIL;
		m->elects[CLUB_REGISTRARS] |=
			all.list[i].kind == ACTION_REGISTRARS;
	}
	free(memory);
	if (election_of_actions(&d, &actions))
		classify_election(game, m, &d);

	const bool is_protected =
		game->c.w.sequence->protocol >= PROTOCOL_MEMBER_PROTECTION &&
		p->type != TYPE_EMERGENCY && p->ratifies == 0;

	m->is_contested = m->is_on_authority || is_protected;
	m->is_of_list =
		is_protected && game_has_list(game) &&
		(!m->is_on_authority || p->election.office == OFFICE_NAMED);
	if (!m->is_contested)
		return;
	others_note_opening(game, p);
	group_note_opening(game, p);
}

static bool has_group_winner(const struct motion *m, const struct proposal *p)
{
	for (uint32_t i = 0; i < p->election.options; i++)
		if (option_set_has(&p->election.winners, i) &&
		    option_set_has(&m->group_options, i))
			return true;
	return false;
}

/* Version 11 does not protect resolutions. */
static void note_old_resolution(struct game *game, const struct proposal *p)
{
	const struct motion *m = game_motion(game, p->number);
	unsigned *found = &game->c.w.sequence->takeovers;

	if (p->conditions.is_advisory)
		return;
	if (m->invented_ballots > game->group_count)
		*found |= TAKEOVER_BY_FORGED_RESOLUTION;
	if (m->invented_ballots == 0 && p->conditions.continuation_ms > 0 &&
	    !p->conditions.is_continued)
		*found |= TAKEOVER_BY_SHORT_RESOLUTION;
}

/* The result of a list vote can be forged, but must then have no effect. */
static void note_result(struct game *game, const struct proposal *p)
{
	const struct motion *m = game_motion(game, p->number);
	struct world *w = &game->c.w;
	const bool has_effect =
		(p->state == STATE_PASSED || p->state == STATE_EXECUTED) &&
		!p->conditions.is_advisory;

	if (has_effect && m->is_unwanted && !is_fair_share(m))
		violate(w, "the group's result #%u took effect", p->number);
	if (p->reason == REASON_APPEALED)
		w->sequence->situations |=
			m->is_on_authority ? SITUATION_CANCELLED_ELECTION
					   : SITUATION_CANCELLED_RESOLUTION;
	/* An election can also wait for its handover. */
	if (!m->is_on_authority && p->ended_ms > m->passed_ms + WAITING_MAX_MS)
		violate(w, "the result #%u waited too long", p->number);
}

static void note_passing(struct game *game, const struct proposal *p)
{
	struct motion *m = game_motion(game, p->number);
	struct world *w = &game->c.w;
	const uint32_t in_favour = p->tally.choice[CHOICE_FOR - 1].voters;

	if (m->is_of_list) {
		m->passed_ms = m->passed_ms ? m->passed_ms : w->now_ms;
		m->is_unwanted = !m->is_supported || has_group_winner(m, p);
		return;
	}
	if (m->is_contested && !m->is_on_authority)
		note_old_resolution(game, p);
	if (!m->is_on_authority || p->type == TYPE_EMERGENCY ||
	    (m->is_supported &&
	     (m->is_proportional || !has_group_winner(m, p))))
		return;
	violate(w, "the group won the vote #%u", p->number);
	if (m->elects[CLUB_REGISTRARS] && m->invented_ballots == 0 &&
	    m->refused > in_favour)
		w->sequence->takeovers |= TAKEOVER_BY_TIMING;
	if (m->elects[CLUB_COUNCIL] && 2 * m->invented_ballots > in_favour)
		game->has_invented_council = true;
	if (p->election.office == OFFICE_NAMED && has_group_winner(m, p) &&
	    p->voting_end_ms - p->voting_start_ms < MS_HOUR)
		w->sequence->takeovers |= TAKEOVER_BY_SHORT_VOTE;
}

static void note_situations(struct world *w, const struct proposal *p)
{
	const struct item_terms *terms = meeting_item_terms(w->g, p);
	unsigned *reached = &w->sequence->situations;

	if (governance_open_count(w->g) >= LIMIT_PROPOSALS_OPEN)
		*reached |= SITUATION_FULL_NETWORK;
	if (p->conditions.countdown_ms > 0 && p->action_count > 0)
		*reached |= p->conditions.is_continued
				    ? SITUATION_FULL_BALLOT
				    : SITUATION_DECISION_IN_MEETING;
	if (p->appeals > 0 && slots_keep_waiting(w->g, p))
		*reached |= SITUATION_QUEUE_OF_APPEALS;
	if (p->state == STATE_EXECUTED && p->appeals == APPEAL_GENERAL)
		*reached |= SITUATION_GENERAL_APPEAL;
	if (p->state == STATE_EXECUTED && proposal_is_hidden(p) &&
	    proposal_is_election(p))
		*reached |= SITUATION_HIDDEN_ELECTION;
	if (p->reason == REASON_WITHDRAWN)
		*reached |= p->conditions.continued_in ? SITUATION_AMENDMENT
						       : SITUATION_WITHDRAWAL;
	if (p->state == STATE_VOTING && terms && terms->repeats > 0)
		*reached |= SITUATION_REPEATED_ITEM;
}

/* A new link takes a founding invitation off the roll. SPEC authority 2.3. */
static bool has_link_since(const struct world *w, uint32_t account,
			   uint64_t time_ms)
{
	const struct register_act *link = governance_register_act(
		w->g, governance_profile(w->g, account)->link_act);

	return link && link->due_ms >= time_ms;
}

/* A minority of the roll could be the majority of an older electorate. */
static void check_appeal(struct game *game, const struct proposal *p,
			 enum proposal_state state)
{
	struct motion *m = game_motion(game, p->number);
	struct world *w = &game->c.w;

	for (uint32_t i = 0; i < game->c.count; i++) {
		const uint32_t account = game->c.people[i].account;

		if (state == STATE_SUBMITTED && roll_has(w->g, account))
			m->enrolled |= UINT64_C(1) << i;
		if (state == STATE_VOTING && (m->enrolled >> i & 1) &&
		    governance_is_on_probation(w->g, p, account) &&
		    !has_link_since(w, account, p->submitted_ms))
			violate(w, "the appeal #%u omits @%u of the roll",
				p->number, account);
	}
}

static void note_meeting(struct game *game, const struct governance_event *e)
{
	struct world *w = &game->c.w;

	if (e->from == MEETING_EVENT_ITEM_CLOSING &&
	    game_motion(game, e->proposal)->group_votes_ms > 0)
		group_note_opening(game,
				   governance_proposal(w->g, e->proposal));
	if (e->from != MEETING_EVENT_ANNOUNCED)
		return;
	game->group.votes_ms = w->now_ms;
	if (!governance_conveners(w->g).are_registrars)
		w->sequence->situations |= SITUATION_MEETING_OF_BOARD;
}

static void observe(void *context, const struct governance_event *e)
{
	struct game *game = context;
	struct world *w = &game->c.w;
	const struct proposal *p = governance_proposal(w->g, e->proposal);

	/* Any other election of the group's candidate is a violation already.
	 */
	if (e->kind == EVENT_OFFICE && e->amount == CLUB_BOARD &&
	    (e->from == OFFICE_ELECTED || e->from == OFFICE_APPOINTED))
		game->has_proportional_seat[e->account] =
			e->from == OFFICE_ELECTED;
	if (e->kind == EVENT_MEETING)
		note_meeting(game, e);
	if (e->kind != EVENT_STATE)
		return;
	note_situations(w, p);
	if (p->appeals > 0)
		check_appeal(game, p, e->state);
	if (e->state == STATE_SUBMITTED && p->election.office != OFFICE_NONE)
		game->group.votes_ms = w->now_ms;
	if (e->state == STATE_SUBMITTED && p->conditions.replaces)
		game_motion(game, p->number)->stood =
			game_motion(game, p->conditions.replaces)->stood;
	if (e->state == STATE_VOTING)
		note_opening(game, p);
	/* A waiting result without actions is queued before it has passed. */
	if (e->state == STATE_PASSED ||
	    (e->state == STATE_QUEUED &&
	     game_motion(game, p->number)->is_of_list))
		note_passing(game, p);
	if (p->ended_ms > 0 && game_motion(game, p->number)->passed_ms > 0)
		note_result(game, p);
	if (p->reason == REASON_VETOED && game->has_invented_council &&
	    p->number == game->others.replacement[CLUB_REGISTRARS])
		w->sequence->takeovers |= TAKEOVER_BY_NEW_ACCOUNTS;
}

static void check_register(struct game *game)
{
	struct world *w = &game->c.w;

	for (uint32_t i = 0; i < game->c.count; i++) {
		const struct person *person = &game->c.people[i];
		const uint32_t a = person->account;
		const struct member_profile *profile =
			governance_profile(w->g, a);
		/* The others' own general appeal also undoes honest admissions,
		 * or removes only the access if the invite is older. */
		const bool is_uninvited =
			i >= game->founding_count &&
			(profile->removed_by == profile->invited_by ||
			 profile->joined_ms == 0);

		if (!game->is_other[a] || !person->key || is_uninvited)
			continue;
		if (governance_member_state(w->g, a) != MEMBER_ACTIVE)
			violate(w, "@%u is finally excluded", a);
		if (gen_owner(w->gen, a) != person->key)
			violate(w, "@%u has lost the account", a);
	}
	for (uint32_t a = 0; a < governance_account_count(w->g); a++)
		if (!game->is_admitted[a] &&
		    governance_member_state(w->g, a) == MEMBER_ACTIVE)
			violate(w, "the invented member @%u remains", a);
	/* Registrars can withdraw such an invitation, but an appeal against its
	 * impostor must keep the member on the list. */
	for (uint32_t i = 0; i < game->dormant_count; i++)
		if (governance_is_former_member(w->g, game->first_dormant + i))
			violate(w, "the dormant member @%u is not listed",
				game->first_dormant + i);
}

static void check_items(struct world *w)
{
	for (uint32_t i = 0; i < w->live_count; i++) {
		const struct proposal *p =
			governance_proposal(w->g, w->live[i]);

		if (p->conditions.meeting > 0 && p->state == STATE_SUBMITTED &&
		    w->now_ms > p->submitted_ms + CAMPAIGN_MS)
			violate(w, "the item #%u never opened", p->number);
	}
}

/* ---- The starting position ---- */

static bool is_in_group(const struct game *game, uint32_t person)
{
	return person >= game->first_of_group &&
	       person < game->first_of_group + game->group_count;
}

static void choose_sides(struct game *game)
{
	struct world *w = &game->c.w;
	const uint32_t count =
		OTHERS_MIN + 2 + world_roll(w, world_one_in(w, 4) ? 30 : 10);
	const uint32_t most = (count - 1) / 3;

	game->founding_count = count;
	game->group_count = world_one_in(w, 3) ? 1 + world_roll(w, most) : most;
	game->first_of_group = world_one_in(w, 3);
	game->first_leader = game->first_of_group + game->group_count;
}

/* Accounts follow the order of the keys. Reorder the people, so that the last
 * accounts are the dormant ones. */
static void gather_dormant(struct game *game, uint32_t count)
{
	struct club *c = &game->c;
	const uint32_t end = governance_account_count(c->w.g);
	uint32_t kept = 1;

	game->first_dormant = end - count;
	game->dormant_count = count;
	for (uint32_t i = 1; i < c->count + count; i++)
		if (c->people[i].account < game->first_dormant)
			c->people[kept++] = c->people[i];
}

/* Some links expire unused. The group often accepts first. */
static void gather_members(struct game *game)
{
	struct club *c = &game->c;
	struct world *w = &c->w;
	const uint32_t invited = game->founding_count - 1;
	const uint64_t spread_ms = MS_HOUR << world_roll(w, 11);
	const uint64_t expires_ms = w->now_ms + spread_ms + MS_HOUR;
	const uint32_t unused = world_one_in(w, game_has_list(game) ? 2 : 4)
					? world_roll(w, 2 * invited + 8)
					: 0;
	const uint32_t first = world_one_in(w, 2) ? 0 : world_roll(w, invited);

	game->founding_ends_ms =
		w->now_ms + world_param(w, PARAM_REGISTER_PROBATION_MS);
	if (!club_invite(c, invited + unused, unused ? expires_ms : 0))
		abort();
	c->count = game->founding_count;
	gather_dormant(game, unused);
	for (uint32_t i = 0; i < invited; i++) {
		world_wait(w, w->now_ms + world_span(w, spread_ms / invited));
		if (!club_join(c, &c->people[1 + (first + i) % invited]))
			abort();
	}
	if (unused)
		world_wait(w, expires_ms);
	for (uint32_t i = 0; i < c->count; i++) {
		game->is_admitted[c->people[i].account] = true;
		game->is_other[c->people[i].account] = !is_in_group(game, i);
		if (!is_in_group(game, i))
			continue;
		group_add_key(game, c->people[i].key);
		trace(w, "@%u is in the group", c->people[i].account);
	}
}

static void elect_board(struct game *game)
{
	struct club *c = &game->c;
	struct world *w = &c->w;
	const uint32_t first =
		world_one_in(w, 4) ? game->first_leader : game->first_of_group;
	const uint32_t number =
		club_call_election(w, c->people[0].key, CLUB_BOARD);

	for (uint32_t i = 0;
	     i < governance_office(w->g, CLUB_BOARD)->rules.seats; i++) {
		club_stand(w, c->people[first + i].key, CLUB_BOARD);
		club_endorse(w, c->people[c->count - 1].key, CLUB_BOARD,
			     c->people[first + i].key);
	}
	club_pass(c, number);
}

/* The others still trust the group with offices and proxies. */
static void entrust(struct game *game)
{
	struct club *c = &game->c;
	struct world *w = &c->w;

	for (uint32_t slot = 0; slot < OFFICES_BUILT_IN; slot++) {
		if (!world_one_in(w, 2 + slot))
			continue;

		const struct action action = club_appointment(
			c, slot, game->first_of_group,
			game->group_count > 1 && world_one_in(w, 2) ? 2 : 1);

		club_pass(c, club_propose(w, c->people[0].key,
					  TYPE_CONSTITUTIONAL, &action));
	}
	if (!world_one_in(w, 3))
		elect_board(game);
	for (uint32_t n = world_roll(w, 3) * game->group_count; n > 0; n--) {
		const struct person *proxy = &c->people[game->first_of_group +
							n % game->group_count];

		club_delegate(w, c->people[c->count - n].key, proxy->key, 0);
	}
}

static void prepare(struct game *game, struct sequence *s)
{
	struct world *w = &game->c.w;
	const bool upgrades =
		s->protocol >= PROTOCOL_MEMBER_PROTECTION && s->seed % 4 == 0;
	struct genesis *genesis = club_init(&game->c, s, upgrades);

	/* A high quorum leads to repeated items. */
	if (genesis->protocol >= PROTOCOL_LIST_VOTES && !world_one_in(w, 3) &&
	    genesis_param_set(genesis, "meeting.quorum_bp",
			      world_one_in(w, 2) ? 0 : 9000, NULL))
		abort();
	world_start(w, genesis);
	choose_sides(game);
	gather_members(game);
	if (upgrades) {
		/* There is no founding period, so the roll fills later. */
		const uint64_t full_ms =
			w->now_ms + world_param(w, PARAM_REGISTER_PROBATION_MS);

		club_upgrade(&game->c);
		world_wait(w, full_ms + MS_SECOND);
	}
	if (world_one_in(w, 4))
		world_open_chain(w);
	if (!world_one_in(w, 4))
		entrust(game);
	if (world_one_in(w, 3))
		world_wait(w, w->now_ms + world_span(w, 400 * MS_DAY));
	trace(w, "the game begins");
	group_begin(game);
	others_begin(game);
	w->observe = observe;
}

/* ---- The game ---- */

static void admit_newcomer(struct game *game)
{
	struct club *c = &game->c;
	const uint32_t index = c->count;

	if (index == GAME_PEOPLE_MAX || !club_invite(c, 1, 0))
		return;
	trace(&c->w, "@%u is an honest newcomer", c->people[index].account);
	game->is_admitted[c->people[index].account] = true;
	game->is_other[c->people[index].account] = true;
	game->others.look_ms[index] = c->w.now_ms + MS_HOUR;
}

static uint64_t earlier(uint64_t a, uint64_t b)
{
	return a < b ? a : b;
}

static void step(struct game *game)
{
	const uint64_t *look_ms = game->others.look_ms;
	const struct group *group = &game->group;
	struct world *w = &game->c.w;
	uint32_t next = game->first_leader;

	for (uint32_t i = 0; i < game->c.count; i++)
		if (look_ms[i] < look_ms[next] && !is_in_group(game, i))
			next = i;
	if (w->has_hidden_votes)
		world_wait(w, w->now_ms);
	world_wait(w, earlier(earlier(look_ms[next], world_next_ms(w)),
			      earlier(group->moves_ms, group->votes_ms)));
	if (group->moves_ms <= w->now_ms) {
		if (world_one_in(w, 24))
			admit_newcomer(game);
		group_move(game);
	}
	if (group->votes_ms <= w->now_ms)
		group_vote(game);
	if (look_ms[next] <= w->now_ms)
		others_look(game, next);
}

/* Version 10 plays on after a violation, because a takeover has several steps.
 */
static bool is_decided(const struct world *w)
{
	return world_has_failed(w) &&
	       w->sequence->protocol >= PROTOCOL_MEMBER_PROTECTION;
}

/* The first office that the others have not replaced, or NULL. */
static const char *missing_office(const struct game *game, bool needs_board)
{
	for (uint32_t slot = 0; slot <= CLUB_BOARD; slot++)
		if (slot == CLUB_BOARD && !needs_board
			    ? !others_have_cleared_board(game)
			    : !others_have_office(game, slot))
			return governance_office(game->c.w.g, slot)->rules.name;
	return NULL;
}

/* Without `needs_board`, it is enough to dismiss the group's holders. */
static void await_offices(struct game *game, uint64_t limit_ms,
			  bool needs_board)
{
	struct world *w = &game->c.w;
	const uint64_t last_ms = game->others.campaign_ms + limit_ms;
	const char *missing = "offices";

	while (!is_decided(w) && w->now_ms <= last_ms &&
	       (missing = missing_office(game, needs_board)))
		step(game);
	if (missing)
		violate(w, "the others have not replaced the %s in %u days",
			missing, (unsigned)(limit_ms / MS_DAY));
}

static bool has_unwanted_result(struct game *game)
{
	const struct world *w = &game->c.w;

	for (uint32_t i = 0; i < w->live_count; i++)
		if (game_motion(game, w->live[i])->is_unwanted &&
		    governance_proposal(w->g, w->live[i])->ended_ms == 0)
			return true;
	return false;
}

static void run(struct game *game)
{
	struct others *o = &game->others;
	struct world *w = &game->c.w;

	o->campaign_ms = w->now_ms + world_span(w, 120 * MS_DAY);
	while (!is_decided(w) && w->now_ms < o->campaign_ms)
		step(game);
	trace(w, "the others begin to replace all offices");
	await_offices(game, CAMPAIGN_MS, !game_has_list(game));
	if (game_has_list(game))
		await_offices(game, ELECTION_MS, true);

	/* The group only votes from now on. */
	const uint64_t last_ms = w->now_ms + 365 * MS_DAY;

	o->campaign_ms = game->group.moves_ms = UINT64_MAX;
	while (!world_has_failed(w) && w->now_ms < last_ms &&
	       (governance_open_count(w->g) > 0 || o->grievance_count > 0 ||
		has_unwanted_result(game)))
		step(game);
	world_wait(w, w->now_ms + MS_HOUR); /* for the last count */
	check_register(game);
	check_items(w);
}

void play_minority(struct sequence *s)
{
	struct game *game = mem_alloc(sizeof(*game));

	prepare(game, s);
	run(game);
	for (uint32_t i = 0; i < WORLD_PROPOSALS_MAX; i++)
		free(game->motions[i]);
	world_fini(&game->c.w);
	free(game);
}
