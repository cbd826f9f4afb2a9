/* One meeting of an honest organisation, with the test's own count. */
#ifndef BCAI_TESTS_GENERATOR_AUTHORITY_SESSION_H
#define BCAI_TESTS_GENERATOR_AUTHORITY_SESSION_H

#include "tests/generator/authority/assembly.h"

enum subject { SUBJECT_STATUTES, SUBJECT_MOTION, SUBJECT_BOARD, SUBJECTS };

struct item {
	enum subject subject;
	uint32_t number;
	bool is_amended;
	uint32_t in_favour, against; /* by the test's count */
};

struct session {
	uint32_t meeting;
	bool is_repeated;
	struct item items[SUBJECTS];
	uint32_t item_count;
	/* The first of them win the seats. */
	struct fellow *candidates[ASSEMBLY_SEATS_MAX + 1];
	uint32_t candidate_count;
};

/* Send a step of the chair. A refusal is a violation. */
void session_chair(struct assembly *a, const struct session *s,
		   struct payload_meeting step);

/* ---- room.c ---- */

/* Open the items, and let everybody present vote on them. */
void room_vote(struct assembly *a, const struct session *s, struct item *items,
	       uint32_t count);

#endif
