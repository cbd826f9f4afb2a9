/* Whether a validator that is linked still votes, as doc/reference/metrics.md
 * defines it, and how many may still fail. Pure. */
#ifndef BCAI_NODE_MONITOR_LIVENESS_H
#define BCAI_NODE_MONITOR_LIVENESS_H

#include "consensus/electorate.h"

#define LIVENESS_SILENT_MS    5000u
#define LIVENESS_SILENT_VIEWS 3u

/* Of one validator in one epoch. */
struct liveness {
	uint64_t heard_view;   /* the highest that it voted in */
	uint64_t excused_view; /* it owes nothing before, for want of a link */
	uint64_t owed_view, owed_ms; /* a vote that has not come; 0: none */
	bool was_linked;
	bool is_silent;
};

struct liveness_moment {
	uint64_t view;	 /* the current one */
	bool is_stalled; /* all should have given it up by now */
	uint64_t now_ms;
};

/* About once a second. */
void liveness_look(struct liveness *s, bool is_linked,
		   const struct liveness_moment *m);

/* How many of those online may fail, whichever they are; -1: they are no
 * quorum. */
int liveness_may_fail(const struct electorate *voters,
		      const struct voter_set *online);

#endif
