/* The kinds of seeded sequence that test doc/spec/least-support.md. */
#ifndef BCAI_TESTS_GENERATOR_AUTHORITY_SEQUENCES_H
#define BCAI_TESTS_GENERATOR_AUTHORITY_SEQUENCES_H

#include <stdbool.h>
#include <stdint.h>

/* Floods and encryption are costly, so only multiples of these seeds use them.
 */
#define SEED_OF_FLOODS	     97U
#define SEED_OF_HIDDEN_VOTES 31U

/* Ways to power that earlier protocol versions permit. */
enum takeover {
	/* Early members chose the registrars while later ones were refused. */
	TAKEOVER_BY_TIMING = 1,
	/* Invented members chose a council, which vetoed new registrars. */
	TAKEOVER_BY_NEW_ACCOUNTS = 2,
	/* The board was elected within an hour. */
	TAKEOVER_BY_SHORT_VOTE = 4,
	/* A vote weakened the rules of a type that it could not have passed. */
	TAKEOVER_BY_WEAKER_TYPE = 8,
	/* Version 11: invented members passed a resolution. */
	TAKEOVER_BY_FORGED_RESOLUTION = 16,
	/* Version 11: the group passed a short resolution on its own. */
	TAKEOVER_BY_SHORT_RESOLUTION = 32,
	/* Without the rules of founding: one founder, or the registrar. */
	TAKEOVER_BY_FOUNDER = 64,
	TAKEOVER_BY_REGISTRAR = 128,
};

/* Refusals of honest members under protocol version 11. */
enum hindrance {
	HINDRANCE_NEW_LINK = 1,
	HINDRANCE_NEW_PHONE = 2,
	HINDRANCE_NOTICE = 4, /* of a meeting that elects the board */
	HINDRANCES_ALL = 7,
};

/* Events that only some honest organisations meet. */
enum episode {
	EPISODE_UPGRADE = 1,
	EPISODE_FOUNDER_LEAVES = 2,
	EPISODE_BOARD_RESIGNS = 4,
	EPISODE_PENDING_KEY = 8,
	EPISODE_PHONE_FOUND = 16,
	EPISODE_SECOND_PHONE = 32,
	EPISODE_AMENDMENT = 64,
	EPISODE_WITHDRAWAL = 128,
	EPISODE_REPETITION = 256,
	EPISODE_LOSERS_APPEAL = 512,
	EPISODES_ALL = 1023,
};

/* States that only some games reach. */
enum situation {
	SITUATION_FULL_NETWORK = 1,
	SITUATION_QUEUE_OF_APPEALS = 2,
	SITUATION_GENERAL_APPEAL = 4,
	SITUATION_HIDDEN_ELECTION = 8,
	SITUATION_FULL_BALLOT = 16,
	SITUATION_DECISION_IN_MEETING = 32,
	SITUATION_MEETING_OF_BOARD = 64,
	SITUATION_NEW_LINK = 128, /* a ballot of a dormant founding account */
	SITUATION_PENDING_KEY = 256,
	SITUATION_CANCELLED_RESOLUTION = 512,
	SITUATION_CANCELLED_ELECTION = 1024,
	SITUATION_AMENDMENT = 2048,
	SITUATION_WITHDRAWAL = 4096,
	SITUATION_REPEATED_ITEM = 8192,
	SITUATIONS_ALL = 16383,
};

struct sequence {
	uint64_t seed;
	uint32_t protocol;
	bool is_traced;

	char violation[200]; /* the first; empty if the property is true */
	unsigned takeovers, situations, hindrances, episodes;
	/* A bit for each kind that the group has played. */
	uint64_t payloads, actions;
};

/* A group of less than a third plays against the other members. */
void play_minority(struct sequence *s);
/* The holders of a weighted network cast the same ballots in every vote. */
void play_weighted(struct sequence *s);
/* One of a few founders plays against others who only follow notifications. */
void play_founders(struct sequence *s);
void play_founders_with_ledger_defaults(struct sequence *s);
/* Three members of an otherwise inactive club elect registrars. */
void play_three_members(struct sequence *s);
/* A club with a turnout of 15% runs for three years. */
void play_honest_club(struct sequence *s);
/* An organisation of 12, 150 or 2,000 members meets yearly for five years. */
void play_assembly(struct sequence *s);

#endif
