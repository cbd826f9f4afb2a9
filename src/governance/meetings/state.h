/* The meetings within the governance state. */
#ifndef BCAI_GOVERNANCE_MEETINGS_STATE_H
#define BCAI_GOVERNANCE_MEETINGS_STATE_H

#include "governance/proposals/deadlines.h"

/* The open items of all meetings, which have their own slots. */
#define MEETING_SLOTS 128U

struct meetings {
	struct meeting *list; /* Owned; number n is at [n - 1]. */
	uint32_t count;
	uint32_t open_items;
	struct deadlines pending; /* by the time of their expiry or end */
	struct deadlines changed; /* records to be written */
	/* Closing items, by the last height that was checked for an outage. */
	struct deadlines countdowns;
	uint64_t interval_ms; /* between the previous block and this block */
};

#endif
