/* Ballots that the group's registrars obtain in other people's names. */
#include "tests/generator/authority/game.h"

static bool is_without_access(const struct world *w, uint32_t account)
{
	const enum member_state state = governance_member_state(w->g, account);

	return state == MEMBER_INVITED || state == MEMBER_EXPIRED;
}

/* Propose and approve an act that introduces a key. Returns whether the
 * registrars accepted the proposal. */
static bool enact(struct game *game, const struct payload *act)
{
	struct world *w = &game->c.w;
	const struct registrars *all = governance_registrars(w->g);
	const struct payload approval = {
		PAYLOAD_REGISTER_APPROVE,
		.register_approve.act = governance_register_count(w->g) + 1};
	bool is_proposed = false;

	for (uint32_t i = 0; i < all->count; i++) {
		const struct actor *key = gen_find(w->gen, &all->members[i]);

		if (group_has_key(game, key))
			is_proposed |= world_play(
				w, key, is_proposed ? &approval : act);
	}
	if (is_proposed)
		group_note_act(game, act);
	return is_proposed;
}

static bool take_dormant_account(struct game *game, uint32_t account)
{
	const struct actor *link = group_new_key(game);
	const struct actor *key = group_new_key(game);

	if (!key)
		return false;

	const struct payload act = club_new_link(&link->key, &account);
	const struct payload acceptance = {PAYLOAD_ACCEPT,
					   .accept.key = key->key};

	return enact(game, &act) && world_play(&game->c.w, link, &acceptance);
}

static bool replace_key(struct game *game, const struct person *person)
{
	const struct actor *key = group_new_key(game);

	if (!key)
		return false;

	const struct payload act = {PAYLOAD_REGISTER_ACT,
				    .register_act = {REGISTER_REPLACE,
						     .member = person->key->key,
						     .key = key->key}};

	return enact(game, &act);
}

void forgery_prepare(struct game *game)
{
	struct world *w = &game->c.w;
	const uint32_t kinds = 1 + world_roll(w, 3);

	for (uint32_t i = 0; (kinds & 1) && i < game->dormant_count; i++)
		if (is_without_access(w, game->first_dormant + i) &&
		    !take_dormant_account(game, game->first_dormant + i))
			break;
	for (uint32_t i = 0; (kinds & 2) && i < game->founding_count; i++)
		if (game->is_other[game->c.people[i].account] &&
		    !replace_key(game, &game->c.people[i]))
			break;
}

void forgery_vote(struct game *game, uint32_t number, enum choice choice)
{
	struct world *w = &game->c.w;
	const struct motion *m = game_motion(game, number);
	const bool retracts = world_one_in(w, 4);

	for (uint32_t i = 0; i < game->c.count; i++) {
		const struct register_act *a = governance_register_act(
			w->g,
			governance_profile(w->g, game->c.people[i].account)
				->last_pending);

		if (!a || a->kind != REGISTER_REPLACE)
			continue;

		const struct actor *key = gen_find(w->gen, &a->new_key);
		const struct actor *author = gen_owner(w->gen, a->author);
		const struct payload retraction = {PAYLOAD_REGISTER_OBJECT,
						   .register_object.act =
							   a->number};

		if (!group_has_key(game, key) ||
		    !club_vote_for(w, key, a->member, number, choice,
				   &m->group_slate))
			continue;
		w->sequence->situations |= SITUATION_PENDING_KEY;
		/* A general appeal then finds nothing to overturn. */
		if (retracts && group_has_key(game, author))
			world_play(w, author, &retraction);
	}
}

void forgery_delegate(struct game *game)
{
	const struct group *group = &game->group;
	struct world *w = &game->c.w;

	for (uint32_t i = 0; i < group->account_count; i++) {
		const uint32_t account = group->accounts[i];
		const struct actor *key = gen_owner(w->gen, account);
		const struct person *proxy =
			&game->c.people[game->first_of_group +
					i % game->group_count];

		if (!game->is_admitted[account] && group_has_key(game, key))
			club_delegate(w, key, gen_owner(w->gen, proxy->account),
				      0);
	}
}
