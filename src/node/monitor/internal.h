/* Internal state and functions shared by the files of this directory that
 * access the node. */
#ifndef BCAI_NODE_MONITOR_INTERNAL_H
#define BCAI_NODE_MONITOR_INTERNAL_H

#include "node/monitor/concerned.h"
#include "node/monitor/failed_decisions.h"
#include "node/monitor/hooks.h"
#include "node/monitor/liveness.h"
#include "node/monitor/missed_blocks.h"
#include "node/monitor/monitor.h"
#include "node/monitor/peer_reports.h"
#include "node/state.h"

#define RECENT_SECONDS 60u
#define RECENT_HALTS   16u

/* A histogram's totals at each of the last RECENT_SECONDS seconds. */
struct recent {
	struct {
		uint64_t count, sum_us;
	} at[RECENT_SECONDS];
};

struct monitor {
	uint64_t began_ms;	/* monotonic */
	uint64_t began_wall_ms; /* the same moment */
	uint64_t made_wall_ms;	/* creation of the data directory */
	uint64_t news_ms;	/* earlier blocks are history */
	uint64_t seconds;	/* calls of monitor_on_second */
	bool has_caught_up;	/* at least once since the start */
	uint64_t seated_ms;	/* monotonic; validating in sync since, or 0 */

	struct peer_reports reports;
	struct assessment assessment; /* of the last facts_tick() */
	uint64_t ticked_ms;	      /* monotonic; 0: not yet */
	uint64_t missing_ms; /* monotonic; next block unavailable since, or 0 */
	uint64_t needed_ms;  /* monotonic; assessment.is_needed since, or 0 */
	/* The end of the sign log when the node started. */
	struct {
		uint32_t epoch;
		uint64_t view;
		uint64_t final_view;	 /* of the last block that must exist */
		uint64_t notarized_view; /* below the blocks in progress */
	} logged;

	struct missed_blocks attendance;
	struct liveness silence[VOTERS_MAX];
	uint64_t offline_ms[VOTERS_MAX]; /* monotonic start; 0 if online */
	uint64_t proposed[CONSENSUS_DEFAULT_WINDOW]; /* views with a proposal */
	uint64_t views_failed[LABEL_FAILURE_COUNT];

	struct histogram finality;
	int64_t clock_ms; /* last network time minus monotonic time */
	struct recent recent_finality, recent_disk, recent_signing;
	uint64_t halts;
	uint64_t halt_ms[RECENT_HALTS]; /* a ring of their block times */

	uint64_t transactions[LABEL_RESULT_COUNT];
	uint64_t equivocations;
	uint64_t mismatches, mismatch_height;
	uint32_t protocol; /* of the next block; 0 until a block is applied */
	uint32_t alerts_seen;
	uint64_t admissions;
	uint64_t detector_alerts[LABEL_DETECTOR_COUNT];
	uint64_t chain_alerts[LABEL_CHAIN_ALERT_COUNT];
	struct failed_decisions failed;
	/* The nodes that have caused the alerts which are firing. */
	struct concerned double_signers, mismatch_signers;
	struct concerned barred_trustees, disputed_reporters;
	struct control_watch *control;
	double descriptors; /* NAN: not known */

	struct availability *availability;
	struct readings latest;
};

static inline double seconds_of(uint64_t ms)
{
	return (double)ms / 1000;
}

/* Mean over the last minute in seconds, or 0 without an observation. */
double recent_mean(const struct recent *r, uint64_t second,
		   const struct histogram *h);

/* Whether the node is replaying a block that is too old to report. A block
 * that it missed while it was off is not. */
bool monitor_is_history(const struct node *n, const struct ledger_update *up);

/* --- facts.c --- */

/* The index of the node's key in the validator set. Returns -1 if the key is
 * not in the set or the node's role is observer. */
int monitor_seat(const struct node *n);
bool monitor_has_seat(const struct node *n);
uint64_t monitor_overdue_ms(const struct node *n);

/* --- validators.c --- */

void monitor_look_at_validators(struct node *n);
void monitor_read_validators(const struct node *n, const struct assessment *a,
			     struct readings *out);

/* --- proposals.c --- */

void monitor_look_at_alerts(struct node *n);
void monitor_read_proposals(struct node *n, struct readings *out);

/* --- process.c --- */

/* Returns NAN if /proc is not available. */
double monitor_count_descriptors(void);
void monitor_read_process(struct readings *out, double descriptors);

/* Log the changes of rules and deadlines in a block that was applied. */
void rule_changes_log(struct node *n, const struct ledger_update *up);

#endif
