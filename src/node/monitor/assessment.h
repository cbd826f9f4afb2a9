/* The health model: one evaluation of a node and its network.
 *
 * facts.c gathers the facts, and these functions evaluate them. They do no I/O
 * and read no clock. doc/reference/health.md describes the rules. */
#ifndef BCAI_NODE_MONITOR_ASSESSMENT_H
#define BCAI_NODE_MONITOR_ASSESSMENT_H

#include "consensus/electorate.h"
#include "monitor/condition.h"

/* After this time, a missing report, write or block counts as a fault. */
#define ASSESSMENT_TIMEOUT_MS 5000u
#define AGE_NEVER	      UINT64_MAX
#define REPORT_HOPS_MAX	      4u
#define REPORT_NO_VIEW	      255u

/* The reason why a validator does not take part in consensus. The values up to
 * ABSENCE_REPORTED_MAX are sent to peers (SPEC wire 5.9). */
enum absence {
	ABSENCE_NONE,
	ABSENCE_OBSERVER,
	ABSENCE_SYNCING,
	ABSENCE_NO_SIGN_LOG,
	ABSENCE_RECALLING,
	ABSENCE_SIGN_LOG_OLD,
	ABSENCE_SIGN_LOG_AHEAD,
	ABSENCE_DATA_MISSING,
	ABSENCE_DISK_STALLED,
	ABSENCE_NOT_VOTING,
	ABSENCE_TOKEN,
	ABSENCE_DISCONNECTED,
	ABSENCE_CONNECTING,
	ABSENCE_UNRESPONSIVE,
	ABSENCE_CUT_OFF,
	ABSENCE_UNCONFIRMED,
	ABSENCE_PROTECTED,
};
#define ABSENCE_REPORTED_MAX ABSENCE_TOKEN

/* The value of the JSON field `reason`, or NULL for ABSENCE_NONE. */
const char *absence_name(enum absence absence);
/* A predicate for the validator's name, such as "is not connected". */
const char *absence_text(enum absence absence);

/* The content of a STATUS message. */
struct status_report {
	uint32_t epoch;
	enum absence absence; /* of the sender */
	/* 0 if the sender receives the votes itself, else its distance from
	 * such a validator, or REPORT_NO_VIEW. */
	uint8_t hops;
	bool has_quorum;
	struct voter_set online; /* validators of `epoch` */
	uint64_t gap_until_ms;	 /* of the sender's last gap, or 0 */
	bool has_all_blocks;	 /* of the sender's certificates */
};

struct peer_facts {
	bool is_linked;
	bool is_new; /* its first report may still be on the way */
	bool has_report;
	bool is_protected; /* this node is its sentry */
	bool is_silent;	   /* see liveness.h */
	uint64_t report_age_ms;
	uint64_t vote_age_ms; /* or AGE_NEVER */
	struct status_report report;
};

struct health_facts {
	const struct electorate *voters; /* borrowed */
	int seat;			 /* own index; -1 on an observer */
	enum absence signing; /* according to consensus and the sign log */
	bool is_unheard;      /* the others do not receive our votes */
	bool has_heartbeat;   /* votes are due every few seconds */

	bool is_level;	  /* no peer is known to be ahead */
	bool has_heights; /* enough peers have reported their height */
	bool is_syncing;  /* so far behind that it receives no useful votes */
	bool is_stranded;
	bool has_other_history; /* an observer contradicts the validators */
	/* Another process runs with this key, and takes precedence. */
	bool is_outranked;
	bool has_path; /* transactions can reach a validator */
	/* The sign log has records of finalised blocks that the data lacks. */
	bool is_log_ahead;
	/* How long no peer has offered the next finalised block. */
	uint64_t missing_ms;
	uint64_t write_wait_ms; /* age of the oldest pending write */
	uint64_t overdue_ms;	/* of the next finalised block */
	uint64_t halt_ms;	/* the network has halted above this */
	bool awaits_clock;	/* and every quorum needs this validator */
	uint64_t needed_ms;	/* how long `is_needed` has been true */

	struct peer_facts validators[VOTERS_MAX];
	struct peer_facts relay; /* the best report of any other peer */
};

struct assessment {
	enum condition condition;
	enum absence own;
	bool is_synced;
	/* False if no votes and no report show who takes part. `online` then
	 * has the connected validators. */
	bool is_verified;
	bool has_quorum;
	/* Further failures that the network tolerates; -1 without a quorum. */
	int may_fail;
	/* The other validators reach a quorum only through this node. */
	bool is_needed;
	uint64_t online_weight;
	uint64_t overdue_ms;
	uint64_t view_age_ms; /* of the report that was adopted */
	struct voter_set online;
	enum absence absences[VOTERS_MAX];
	struct status_report report; /* for the peers */
};

/* Whether an observer should adopt the view of `report` rather than that of
 * `other`, which may be NULL. */
bool assessment_prefers(const struct electorate *voters,
			const struct peer_facts *report,
			const struct peer_facts *other);
void assessment_make(struct assessment *out, const struct health_facts *facts);

/* Find the validators that would go on without this node. Only a validator
 * that was heard within `max_age_ms` counts, and only if it reaches a quorum of
 * the others. Fills `absences`, and returns the weight of those that count. */
uint64_t assessment_without_self(enum absence absences[VOTERS_MAX],
				 const struct assessment *assessment,
				 const struct health_facts *facts,
				 uint64_t max_age_ms);
/* The same test for a node that is only in the next validator set. */
enum absence assessment_of_newcomer(const struct peer_facts *peer,
				    uint64_t max_age_ms);

#endif
