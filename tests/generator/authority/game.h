/* A game between a group of less than a third and the other members of a club.
 */
#ifndef BCAI_TESTS_GENERATOR_AUTHORITY_GAME_H
#define BCAI_TESTS_GENERATOR_AUTHORITY_GAME_H

#include "tests/generator/authority/club.h"

#define GAME_PEOPLE_MAX 64U /* the bits of motion.voted */
#define GAME_ACTS_MAX	4096U
#define GAME_KINDS_MAX	64U

/* The positions of both sides on a proposal. */
struct motion {
	bool is_by_others;
	bool is_on_authority; /* by the test's own definition */
	bool is_of_list;      /* likewise */
	bool is_contested;    /* both sides vote */
	bool is_supported;    /* by the others */
	bool is_unwanted;     /* they appeal against its result */
	uint64_t passed_ms;   /* of a list vote */
	bool is_proportional;
	bool elects[OFFICES_BUILT_IN];
	bool has_group_candidates;
	uint32_t invented_ballots;
	uint32_t refused; /* ballots of others who joined a probation earlier */
	uint64_t voted, stood; /* a bit for each person */
	uint64_t enrolled; /* likewise: the roll when an appeal was submitted */
	uint64_t group_votes_ms; /* 0: not due */
	struct option_set group_options;
	struct slate group_slate, others_slate;
};

/* The biases are fixed for a seed. */
struct group {
	uint32_t payload_weights[GAME_KINDS_MAX],
		action_weights[GAME_KINDS_MAX];
	uint32_t others_one_in; /* people in a payload */
	uint32_t repeats_max, invitations_max;
	uint32_t hidden_left, repeats_left;
	uint32_t forgeries_left; /* list votes that get a round of them */
	uint64_t pace_ms;
	bool uses_proxies; /* its invented members delegate, and do not vote */
	bool floods, boycotts, votes_late, chooses_dates, vetoes, follows_up;

	enum action_kind action; /* of the current move */
	uint64_t moves_ms, votes_ms;
	bool has_key[GEN_ACTORS_MAX];
	uint32_t accounts[GEN_ACTORS_MAX];
	uint32_t account_count, accounts_seen;
};

struct others {
	uint64_t interval_ms[GAME_PEOPLE_MAX], look_ms[GAME_PEOPLE_MAX];
	bool prefer_general_appeal;
	bool attend_meetings; /* instead of demanding a full ballot */
	uint64_t queue_ends_ms;
	uint64_t hesitation_ms; /* before they appeal against an invite */
	/* The group's acts against them that have not been stopped or undone.
	 */
	uint32_t grievances[GAME_ACTS_MAX];
	uint32_t grievance_count;
	/* Their campaign for all offices. */
	uint64_t campaign_ms;
	uint32_t replacement[OFFICES_BUILT_IN], dismissal[OFFICE_SEATS_MAX];
};

struct game {
	struct club c;
	/* The founding members come first among the people. Of those, the
	 * group's are consecutive, and so are the leaders of the others. */
	uint32_t founding_count, first_of_group, group_count, first_leader;
	/* Founding accounts whose links have expired. */
	uint32_t first_dormant, dormant_count;
	uint64_t founding_ends_ms;
	bool has_invented_council;
	/* By account. */
	bool is_other[GEN_ACTORS_MAX], is_admitted[GEN_ACTORS_MAX];
	bool has_proportional_seat[GEN_ACTORS_MAX];
	struct motion *motions[WORLD_PROPOSALS_MAX]; /* Owned. */
	struct group group;
	struct others others;
};

struct motion *game_motion(struct game *game, uint32_t number);

static inline bool game_has_list(const struct game *game)
{
	return game->c.w.sequence->protocol >= PROTOCOL_LIST_VOTES;
}

/* ---- group.c ---- */

void group_begin(struct game *game);
void group_add_key(struct game *game, const struct actor *key);
bool group_has_key(const struct game *game, const struct actor *key);
/* NULL if the generator has no keys left. */
struct actor *group_new_key(struct game *game);
/* Note the latest register act, which the group proposed with that payload. */
void group_note_act(struct game *game, const struct payload *p);
void group_note_opening(struct game *game, const struct proposal *p);
/* Play a turn at group.moves_ms. */
void group_move(struct game *game);
/* Chair meetings, stand and vote as a bloc at group.votes_ms. */
void group_vote(struct game *game);

/* ---- forgery.c ---- */

/* Take dormant accounts with new links, or replace the keys of the others. */
void forgery_prepare(struct game *game);
/* Vote with the pending keys. */
void forgery_vote(struct game *game, uint32_t number, enum choice choice);
/* Let the invented members name proxies in the group. */
void forgery_delegate(struct game *game);

/* ---- others.c ---- */

void others_begin(struct game *game);
/* Note an act that the group has proposed. */
void others_note_act(struct game *game, const struct register_act *a);
void others_note_opening(struct game *game, const struct proposal *p);
void others_look(struct game *game, uint32_t person);
bool others_have_office(const struct game *game, uint32_t slot);
/* Whether the group has only proportional seats on the board. */
bool others_have_cleared_board(const struct game *game);

static inline bool is_fair_share(const struct motion *m)
{
	return m->is_supported && m->is_proportional &&
	       m->invented_ballots == 0;
}

#endif
