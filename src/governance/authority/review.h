/* The review of a list vote's result. Ballots that a registrar may have forged
 * count, but the result then waits, so that the roll can cancel it.
 * SPEC authority 2.11.
 *
 * Every list vote gets one review when it opens, and keeps it. eligibility.h
 * decides which ballots are recent, and recent_ballots.h counts them. A waiting
 * result has no state of its own: the proposal is queued, as in a timelock, and
 * review_intervenes decides whether it is executed when it is due. */
#ifndef BCAI_GOVERNANCE_AUTHORITY_REVIEW_H
#define BCAI_GOVERNANCE_AUTHORITY_REVIEW_H

#include "governance/governance.h"

/* As stored under RECORD_REVIEW. Appeals are proposal numbers, or 0. */
struct review {
	uint32_t established, recent; /* ballots */
	/* The end of the period for appeals; 0 unless the result has waited. */
	uint64_t until_ms;
	uint64_t timelock_end_ms; /* a veto is possible until then */
	uint32_t appeal;	  /* against this result */
	uint32_t general_appeal;  /* the latest for which it has waited */
	uint32_t upheld; /* the passed appeal with the most ballots in favour */
};

/* NULL unless the proposal is a list vote that has opened. */
const struct review *governance_review(const struct governance *g,
				       uint32_t number);
/* Whether the account's vote is recent. A vote that a proxy carries without a
 * ballot is classified when voting ends. */
bool governance_is_recent_voter(const struct governance *g, uint32_t number,
				uint32_t account);

/* The latest votes that ended after `since_ms` or are open, and in which the
 * account's vote is recent. Returns their number, at most `max`. */
uint32_t governance_recent_votes(const struct governance *g, uint32_t *out,
				 uint32_t max, uint32_t account,
				 uint64_t since_ms);

/* Whether `p` is queued as a waiting result. `r` may be NULL. */
bool review_is_waiting(const struct review *r, const struct proposal *p);
/* The own ballots in favour that an appeal needs to cancel the result. */
uint32_t review_ballots_needed(const struct review *r);
/* Whether a member of the roll can appeal against the result now. */
bool review_takes_appeal(const struct governance *g, const struct proposal *p);

void review_record_write(struct writer *w, const struct review *r);
bool review_record_read(struct review *out, struct bytes value);

/* ---- Internal to governance ---- */

struct entry;

/* Call when the vote has passed. Returns false if the result need not wait.
 * Otherwise the proposal is queued, or has been cancelled. `lead` is that of
 * pass_vote. */
bool review_begin(struct governance *g, struct entry *e, uint64_t lead);
/* Call when a queued proposal is due. Returns true if it is not to be executed
 * now, because it still waits or has ended. */
bool review_intervenes(struct governance *g, struct entry *e);
/* Whether only the review keeps the proposal queued. */
bool review_outlasts_timelock(const struct governance *g,
			      const struct proposal *p);
/* Whether a general appeal that is submitted now could cancel a result. */
bool review_takes_general_appeal(const struct governance *g);
/* Call when an appeal of any kind has been scheduled, and when it has ended. */
void review_note_appeal(struct governance *g, const struct proposal *appeal);
void review_note_verdict(struct governance *g, const struct proposal *appeal);
/* Call after the halt in g->halt has moved the queued proposal's deadline. */
void review_extend(struct governance *g, struct entry *e);

#endif
