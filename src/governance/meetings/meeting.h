/* A meeting, for readers: its record, its conveners, and the form of its
 * transaction. SPEC meetings 1 and 6.
 *
 * A meeting is an agenda and a window of time. Its items are ordinary
 * proposals with their own ballots and results. Within the window, the chair
 * chooses when each item opens and closes. The state only moves forward:
 *
 *   planned   -> announced  enough conveners approve, which gives the notice
 *   planned   -> expired    too little time remains for the notice
 *   announced -> ended      by the chair, the window's end or lost history
 *   either    -> cancelled  by the conveners, or by the author of a plan
 *
 * "In session" is not stored: it is an announced meeting within its window.
 *
 * The items are drafts exactly while the meeting is planned. The notice submits
 * them, and they then wait for the chair. An item that still waits at the end
 * opens for its default period, so an absent chair cannot prevent a vote. */
#ifndef BCAI_GOVERNANCE_MEETINGS_MEETING_H
#define BCAI_GOVERNANCE_MEETINGS_MEETING_H

#include "governance/payload.h"
#include "governance/proposals/proposal.h"

struct governance;

#define MEETING_WINDOW_MAX_MS (12 * MS_HOUR)
#define MEETING_COUNTDOWN_MS  (60 * MS_SECOND)
#define MEETING_AGENDA_MAX    32U
/* The agenda, as many motions from the floor, and a run-off for each election.
 */
#define MEETING_ITEMS_MAX     (3 * MEETING_AGENDA_MAX)
#define MEETING_CONVENERS_MAX 32U
#define MEETING_DEMANDS_MAX   20U
/* The longest time to a meeting's start from the first call of its election,
 * and from the missed quorum of an item that it repeats. */
#define MEETING_HORIZON_MS (90 * MS_DAY)

/* A longer time between two blocks does not count towards a countdown. */
#define MEETING_PAUSE_MS (3 * MS_SECOND)

/* Stored. */
enum meeting_state {
	MEETING_PLANNED = 1,
	MEETING_ANNOUNCED = 2,
	MEETING_ENDED = 3,
	MEETING_CANCELLED = 4,
	MEETING_EXPIRED = 5,
};

/* The field `from` of an EVENT_MEETING. */
enum meeting_event {
	MEETING_EVENT_PLANNED = 1,
	MEETING_EVENT_APPROVED,
	MEETING_EVENT_ANNOUNCED,
	MEETING_EVENT_CANCEL_REQUESTED,
	MEETING_EVENT_CANCELLED,
	MEETING_EVENT_EXPIRED,
	MEETING_EVENT_CHAIR_CHOSEN,
	MEETING_EVENT_CHAIR_CHANGED,
	MEETING_EVENT_ITEM_ADDED,
	MEETING_EVENT_ITEM_OPENED,
	MEETING_EVENT_ITEM_CLOSING,
	MEETING_EVENT_ITEM_EXTENDED,
	MEETING_EVENT_DEMANDED,
	MEETING_EVENT_FULL_BALLOT,
	MEETING_EVENT_ENDED,
	MEETING_EVENT_ITEM_WITHDRAWN,
};

/* The steps that one convener has taken. */
struct meeting_position {
	uint32_t account;
	uint32_t chair; /* the chosen replacement, or NO_ACCOUNT */
	bool approves, cancels;
};

/* The terms of one item. SPEC meetings 2.3. */
struct item_terms {
	uint32_t repeats; /* the item that missed its quorum, or 0 */
	/* The election of a named office: whether it fills all seats for new
	 * terms, and otherwise the seats, as bits, that were due at its
	 * opening.
	 */
	bool all_seats;
	uint32_t due_seats;
};

struct meeting {
	uint32_t number;
	enum meeting_state state;
	bool is_full_ballot;
	uint32_t author, chair; /* accounts */
	uint64_t approve_by_ms;
	uint64_t announced_ms;	     /* 0 without a notice */
	uint64_t starts_ms, ends_ms; /* the window */
	uint64_t ended_ms;	     /* 0 while it is planned or announced */
	char title[LIMIT_TITLE_BYTES + 1];
	char place[LIMIT_TITLE_BYTES + 1];
	uint32_t item_count, position_count, demand_count, demands_needed;
	uint32_t items[MEETING_ITEMS_MAX]; /* proposals */
	struct meeting_position positions[MEETING_CONVENERS_MAX];
	uint32_t demands[MEETING_DEMANDS_MAX]; /* accounts */

	/* RECORD_ITEM_TERMS, which exists from a notice under
	 * PROTOCOL_MEETING_TERMS. The meeting's own record has no terms. */
	bool has_terms;
	struct item_terms
		terms[MEETING_ITEMS_MAX]; /* in the order of `items` */
};

struct conveners {
	uint32_t count;
	uint32_t needed;     /* to agree */
	bool are_registrars; /* because no convening office has a holder */
	uint32_t accounts[MEETING_CONVENERS_MAX];
};

/* NULL for an unknown number. */
const char *meeting_step_name(uint32_t step);
const char *meeting_state_name(uint32_t state);
const char *meeting_event_name(uint32_t event);

uint32_t governance_meeting_count(const struct governance *g);
/* NULL unless `number` is from 1 to the count. Valid until the next change. */
const struct meeting *governance_meeting(const struct governance *g,
					 uint32_t number);
/* Visits only the planned and announced meetings. */
bool governance_is_in_session(const struct governance *g, uint64_t time_ms);
struct conveners governance_conveners(const struct governance *g);
bool conveners_include(const struct conveners *c, uint32_t account);
/* Whether the account is among those who can demand a full ballot. */
bool governance_may_demand(const struct governance *g, uint32_t account);

/* NULL unless `p` is an item of a meeting that has terms, or is being submitted
 * to continue such an item. Valid until the next change. */
const struct item_terms *meeting_item_terms(const struct governance *g,
					    const struct proposal *p);

/* An item of an agenda, which need not exist yet. */
struct item_plan {
	enum proposal_type type;
	struct hash text_hash;
	struct action_list actions;
	uint64_t starts_ms; /* of the meeting */
};

/* The terms that a notice would now give to the item. */
struct item_terms item_plan_terms(const struct governance *g,
				  const struct item_plan *plan);
/* The open item that the plan would repeat if that item had already missed its
 * quorum, or 0. */
uint32_t item_plan_awaited(const struct governance *g,
			   const struct item_plan *plan);

static inline bool meeting_is_pending(const struct meeting *m)
{
	return m->state == MEETING_PLANNED || m->state == MEETING_ANNOUNCED;
}

static inline bool meeting_is_in_session(const struct meeting *m,
					 uint64_t time_ms)
{
	return m->state == MEETING_ANNOUNCED && time_ms >= m->starts_ms &&
	       time_ms < m->ends_ms;
}

/* Whether the item counts down to its `voting_end_ms`. */
static inline bool item_is_closing(const struct proposal *p)
{
	return p->state == STATE_VOTING && p->conditions.countdown_ms > 0 &&
	       !p->conditions.is_continued;
}

/* Whether the chair submitted `p` in place of the item that it `replaces`. */
static inline bool item_is_amendment(const struct proposal *p)
{
	return p->conditions.replaces > 0 && p->election.office == OFFICE_NONE;
}

/* The checks that need no state, except those that the items share with every
 * submission. */
MUST_USE enum err meeting_check_form(const struct payload_meeting *p,
				     struct err_text *text);

/* The key is governance_key_vote(RECORD_MEETING, number). */
void meeting_record_write(struct writer *w, const struct meeting *m);
/* Returns false if the record is corrupt. */
bool meeting_record_read(struct meeting *out, uint32_t number,
			 struct bytes value);
/* The key is governance_key_vote(RECORD_ITEM_TERMS, number). */
void item_terms_record_write(struct writer *w, const struct meeting *m);
/* Add the terms to their meeting. Returns false if the record is corrupt. */
bool item_terms_record_read(struct meeting *m, struct bytes value);

#endif
