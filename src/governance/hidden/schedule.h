/* The life of hidden votes: their deadlines, and the work of opening ballots.
 * Internal to governance. SPEC hidden-votes 4. */
#ifndef BCAI_GOVERNANCE_HIDDEN_SCHEDULE_H
#define BCAI_GOVERNANCE_HIDDEN_SCHEDULE_H

#include "governance/proposals/deadlines.h"

struct entry;
struct governance;
struct hidden_vote;

struct hidden_schedule {
	struct deadlines
		deadlines;	/* of votes that wait for time or trustees */
	struct deadlines queue; /* of votes with work, by their end of voting */
	struct deadlines waiting; /* secret votes in HIDDEN_QUEUED, likewise */
	struct deadlines running; /* secret votes after that, until they end */
	struct deadlines staffed; /* votes that have trustees, until they end */
	uint32_t grant; /* the units of work that this block has left */
};

void hidden_schedule_fini(struct hidden_schedule *s);
/* Update the trustees' record after the proposal's state has changed. */
void hidden_note_state(struct governance *g, struct entry *e);
/* Whether a vote that has not ended relies on the account as a trustee. */
bool hidden_needs_account(const struct governance *g, uint32_t account);
/* Extend the trustees' deadline after a halt. Returns false if no deadline is
 * running. */
bool hidden_extend(struct governance *g, struct entry *e);
/* Call before the time of the last block is replaced by `time_ms`. */
void hidden_begin_block(struct governance *g, uint64_t time_ms);
/* Process one deadline or one row. Returns its cost in units of
 * governance_work(), or 0 if the block has nothing left to do. */
uint32_t hidden_work_some(struct governance *g);
/* When hidden votes need another block, or UINT64_MAX. */
uint64_t hidden_next_ms(const struct governance *g);

#endif
