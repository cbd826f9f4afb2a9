/* Closed votes: from PROTOCOL_CLOSED_VOTES on, the ballots of a vote leave the
 * state in the block in which it ends, and one record takes their place.
 *
 * The ledger drives this behind the flush of a block, because it has the tree
 * that gives the root. The rules: doc/spec/governance.md, "Closed votes". */
#ifndef BCAI_GOVERNANCE_VOTING_CLOSED_H
#define BCAI_GOVERNANCE_VOTING_CLOSED_H

#include "governance/governance.h"

#define CLOSED_CARRIERS 5u

/* As stored under RECORD_CLOSED. */
struct closed_vote {
	struct hash root; /* of a state tree of just these records: */
	uint32_t ballots; /* RECORD_BALLOT; at least 1 */
	uint32_t carried; /* RECORD_CARRIED */
	uint32_t carrier_count;
	struct governance_carrier carriers[CLOSED_CARRIERS]; /* largest first */
};

void closed_record_write(struct writer *w, const struct closed_vote *v);
/* ERR_DATA_DAMAGED */
enum err closed_record_read(struct closed_vote *out,
			    struct bytes value) MUST_USE;

/* NULL unless the vote is closed. One without ballots never is. Lent for as
 * long as the governance lives. */
const struct closed_vote *governance_closed(const struct governance *g,
					    uint32_t number);
/* Does the version of the current block close votes? */
bool governance_closes(const struct governance *g);

struct closing_host {
	void (*put)(void *context, struct bytes key, struct bytes value);
	void (*remove)(void *context, struct bytes key);
	/* Take the vote's records out of the state, spending *budget. Called
	 * until it returns true, with their root. */
	bool (*cut)(void *context, struct hash *root, uint32_t number,
		    uint32_t *budget);
	void *context;
};

/* Close the votes that ended, for about `budget` microseconds; true when none
 * is left. All their records must have been flushed. */
bool governance_close_some(struct governance *g,
			   const struct closing_host *host, uint32_t budget);

/* Readers still find the ballots of a closed vote in memory until it is
 * released. These are the numbers of such votes, in the order of closing; 0
 * behind the last. */
uint32_t governance_unreleased(const struct governance *g, uint32_t index);
/* Free the ballots of the first of them; false when there is none. */
bool governance_release(struct governance *g);

/* While loading, between ballots and proposals: on how many proposals the
 * account ever voted, and the lowest of their numbers. False when its ballots
 * contradict that. */
bool governance_load_voter(struct governance *g, uint32_t account,
			   uint32_t voted, uint32_t first_vote) MUST_USE;
/* Behind governance_resume. False unless exactly those votes are closed, and
 * those voters remembered, that the version in force asks for. */
bool governance_resume_closing(struct governance *g) MUST_USE;

/* Which of the proposals from `most` down to `least` did an account vote on? */
struct ballot_search {
	uint32_t account;
	uint32_t most, least;
	uint32_t *numbers; /* Borrowed; descending. */
	uint32_t room;	   /* at least 1 */
	uint32_t count;	   /* 0 at first */
};

#endif
