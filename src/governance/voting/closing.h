/* Internal state for closed votes and for the vote that is being closed. The
 * public interface is closed.h. */
#ifndef BCAI_GOVERNANCE_VOTING_CLOSING_H
#define BCAI_GOVERNANCE_VOTING_CLOSING_H

#include "governance/voting/closed.h"
#include "governance/voting/voters.h"

struct entry;

struct closed {
	struct closed_vote vote;
	struct voters voters; /* empty once no detector can ask for them */
};

/* Numbers of proposals, first in, first out. */
struct number_queue {
	uint32_t *list; /* Owned. */
	uint32_t first, end, room;
};

void number_queue_push(struct number_queue *q, uint32_t number);
/* Returns 0 if the queue is empty. */
uint32_t number_queue_pop(struct number_queue *q);

/* The progress of governance/records/retiring.h. */
struct retiring {
	/* The first block that retires records checks every proposal. */
	bool begun;
	uint32_t swept;
	struct number_queue due;
};

enum closing_step {
	CLOSING_NEXT,
	CLOSING_PARTS, /* of a secret vote */
	CLOSING_CUT,
	CLOSING_RANK, /* voters with the most delegated power */
	CLOSING_WRITE,
	CLOSING_FORGET, /* who voted in one that was closed earlier */
};

struct closing {
	/* The first block that closes votes checks every proposal. */
	bool begun;
	uint32_t swept;
	struct number_queue due;
	struct number_queue unreleased;

	enum closing_step step;
	uint32_t number;     /* of the vote being closed */
	uint32_t at;	     /* within the step */
	struct closed *made; /* Owned, until its entry gets it. */

	uint64_t loaded_votes; /* the sum of governance_load_voter */

	struct retiring retiring;
};

void closing_fini(struct closing *c);
/* Free and null. */
void closed_free(struct closed **c);
/* Note that the vote has ended, or that the detectors may no longer need its
 * voters. */
void closing_note(struct governance *g, uint32_t number);

/* One page that somebody voted in. */
void voters_record_write(struct writer *w, const uint64_t *page);
/* Returns false if the record is corrupt or does not match the proposal. */
bool closed_record_load(struct governance *g, struct entry *e,
			struct bytes value);
bool voters_record_load(const struct governance *g, struct entry *e,
			uint32_t page, struct bytes value);
/* Check that every tally has either its ballots or the summary record that
 * replaced them. */
bool closed_are_whole(const struct governance *g);

#endif
