/* An honest organisation that decides at yearly meetings.
 *
 * It keeps its own list of members, and expects each of them to be able to
 * vote. It never queries eligibility, and reads no probation period. */
#ifndef BCAI_TESTS_GENERATOR_AUTHORITY_ASSEMBLY_H
#define BCAI_TESTS_GENERATOR_AUTHORITY_ASSEMBLY_H

#include "tests/generator/authority/club.h"

#define ASSEMBLY_PEOPLE_MAX 2600U
#define ASSEMBLY_SEATS_MAX  5U
/* Far longer than any rule treats a member or a key as new. */
#define ASSEMBLY_LONG_MS (150 * MS_DAY)

/* The first people on the list. The registrar stays, and loses no phone. */
enum { ASSEMBLY_FOUNDER, ASSEMBLY_REGISTRAR, ASSEMBLY_PIONEERS = 3 };

/* A row of the list. The keys are unknown to the generator. */
struct fellow {
	struct actor link, key;
	uint32_t account;
	uint32_t replacement; /* the latest such act, or 0 */
	uint64_t listed_ms;
	uint64_t key_ms; /* 0: never joined */
	bool has_link, has_phone, has_left, is_on_board;
	bool has_new_link;
};

struct assembly {
	struct world w;
	struct fellow list[ASSEMBLY_PEOPLE_MAX];
	uint32_t count; /* including former members */
	uint32_t seats;
	uint32_t quorum_bp;
	bool in_meetings; /* setup --votes */
	/* The latest meeting. */
	struct fellow *principal; /* whose proxy is the chair */
	struct fellow *chair, *present[ASSEMBLY_PEOPLE_MAX];
	uint32_t present_count;
	uint64_t starts_ms;
	bool is_secret; /* its election */
	/* The meeting after which the list is no longer needed. */
	bool is_last_meeting;
};

static inline void assembly_reach(struct assembly *a, enum episode episode)
{
	a->w.sequence->episodes |= episode;
}

/* ---- assembly.c ---- */

/* Any current member. */
struct fellow *assembly_member(struct assembly *a);
void assembly_admit(struct assembly *a, uint32_t count);
void assembly_resign_board(struct assembly *a);

/* ---- door.c ---- */

/* Let a registrar invite consecutive people. */
void door_invite(struct assembly *a, const struct fellow *registrar,
		 struct fellow *first, uint32_t count);
/* Let the registrar withdraw the member's invitation. */
bool door_withdraw(struct assembly *a, const struct fellow *f);
/* Give a member without a phone a key, without stepping the clock. */
void door_enter(struct assembly *a, struct fellow *f);
/* Returns false for a member who has no phone, or must keep it. */
bool door_lose_phone(struct assembly *a, struct fellow *f);
/* Whether the member has the account's current key. */
bool door_has_current_key(const struct assembly *a, const struct fellow *f);

/* ---- session.c ---- */

/* Give notice at about that time, meet, and repeat the items that miss their
 * quorum. */
void session_hold(struct assembly *a, uint64_t notice_ms);

/* ---- losers.c ---- */

/* Let at most half of the long-standing voters try to cancel a result. */
void losers_contest(struct assembly *a, uint32_t number);

#endif
