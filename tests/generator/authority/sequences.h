/* The kinds of seeded sequence that test doc/spec/least-support.md. */
#ifndef BCAI_TESTS_GENERATOR_AUTHORITY_SEQUENCES_H
#define BCAI_TESTS_GENERATOR_AUTHORITY_SEQUENCES_H

#include <stdbool.h>
#include <stdint.h>

/* Ways to power that protocol version 10 permits. */
enum takeover {
	/* Early members chose the registrars while later ones were refused. */
	TAKEOVER_BY_TIMING = 1,
	/* Invented members chose a council, which vetoed new registrars. */
	TAKEOVER_BY_NEW_ACCOUNTS = 2,
	/* The board was elected within an hour. */
	TAKEOVER_BY_SHORT_VOTE = 4,
	/* A vote weakened the rules of a type that it could not have passed. */
	TAKEOVER_BY_WEAKER_TYPE = 8,
};

struct sequence {
	uint64_t seed;
	uint32_t protocol;
	bool is_traced;

	char violation[200]; /* the first; empty if the property is true */
	unsigned takeovers;
	/* A bit for each kind that was generated and accepted. */
	uint64_t payloads, actions;
};

/* A group of less than a third plays against the other members. */
void play_minority(struct sequence *s);
/* The holders of a weighted network cast the same ballots in every vote. */
void play_weighted(struct sequence *s);
/* Three members of an otherwise inactive club elect registrars. */
void play_three_members(struct sequence *s);
/* A club with a turnout of 15% runs for three years. */
void play_honest_club(struct sequence *s);

#endif
