/* Closed votes. From PROTOCOL_CLOSED_VOTES on, the ballots of a vote are
 * removed from the state in the block in which voting ends, and one summary
 * record replaces them.
 *
 * The ledger drives this after it flushes a block, because it owns the state
 * tree from which the root of the ballots is computed. The rules are in
 * doc/spec/governance.md, "Closed votes". */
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

/* NULL unless the vote is closed. A vote without ballots is never closed. Valid
 * for the lifetime of the state. */
const struct closed_vote *governance_closed(const struct governance *g,
					    uint32_t number);
/* Does the version of the current block close votes? */
bool governance_closes(const struct governance *g);

struct closing_host {
	void (*put)(void *context, struct bytes key, struct bytes value);
	void (*remove)(void *context, struct bytes key);
	/* Remove the vote's records from the state, deducting the work from
	 * *budget. Called repeatedly until it returns true and sets their
	 * Merkle root in `vote`, which already has their numbers. */
	bool (*cut)(void *context, struct closed_vote *vote, uint32_t number,
		    uint32_t *budget);
	/* Whether the host releases this vote with governance_release_vote. */
	bool (*is_deferred)(void *context, uint32_t number);
	/* Remove a record from the state, if it exists, but not from storage.
	 */
	void (*retire)(void *context, struct bytes key);
	/* Write a record to storage without adding it to the state. */
	void (*store)(void *context, struct bytes key, struct bytes value);
	void *context;
};

/* Close the votes that ended and then retire records (records/retired.h), for
 * about `budget` microseconds. Returns true when nothing is left. All their
 * records must have been flushed. */
bool governance_close_some(struct governance *g,
			   const struct closing_host *host, uint32_t budget);

/* The ballots of a closed vote stay readable in memory until the vote is
 * released. Returns the proposal numbers of unreleased votes in order of
 * closing, and 0 after the last. */
uint32_t governance_unreleased(const struct governance *g, uint32_t index);
/* Free the ballots of the oldest unreleased vote. Returns false if there is
 * none. */
bool governance_release(struct governance *g);
/* Free the ballots of a deferred vote, which the two functions above omit. */
void governance_release_vote(struct governance *g, uint32_t number);

/* Load the number of proposals on which the account has ever voted, and the
 * lowest of their numbers. Call after loading ballots and before loading
 * proposals. Returns false if the account's ballots contradict the values. */
bool governance_load_voter(struct governance *g, uint32_t account,
			   uint32_t voted, uint32_t first_vote) MUST_USE;
/* Call after governance_resume. Returns false unless the closed votes, the
 * remembered voters and the retired records are exactly those that the protocol
 * version requires. */
bool governance_resume_closing(struct governance *g) MUST_USE;

/* Search for the proposals, from `most` down to `least`, on which an account
 * voted. */
struct ballot_search {
	uint32_t account;
	uint32_t most, least;
	uint32_t *numbers; /* Borrowed; descending. */
	uint32_t room;	   /* at least 1 */
	uint32_t count;	   /* 0 at first */
};

#endif
