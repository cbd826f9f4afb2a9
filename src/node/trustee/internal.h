/* The state of the trustee module, which duties.c writes and report.c reads. */
#ifndef BCAI_NODE_TRUSTEE_INTERNAL_H
#define BCAI_NODE_TRUSTEE_INTERNAL_H

#include "node/trustee/trustee.h"

#include "base/lasting.h"
#include "node/state.h"
#include "node/trustee/task.h"

enum duty {
	DUTY_NONE,   /* not a trustee */
	DUTY_SERVE,  /* the vote needs this node's seed */
	DUTY_ERASE,  /* the seed is of no further use */
	DUTY_ORPHAN, /* a seed exists, and the ledger lacks its vote so far */
};

/* The facts about a vote that decide this node's next action. */
struct vote_stage {
	enum hidden_phase phase; /* 0 if the ledger has no such hidden vote */
	uint8_t attempt;
	enum duty duty;
	enum trustee_step step; /* awaited from this node, or 0 */
};

/* A running hidden vote, or a vote whose seed file may still exist. */
struct tracked_vote {
	uint32_t proposal;
	bool may_have_seed;
	struct vote_stage stage;
	uint64_t height;   /* of the block that led to `stage` */
	uint64_t phase_ms; /* monotonic start of the phase and attempt */

	uint64_t task_ms; /* monotonic; the next task is not due before */
	struct trustee_message message; /* for stage.step */
	enum err error;			/* of the last task */
	struct err_text error_text;
	struct lasting error_log;
	struct tracked_vote *prev, *next;
};

struct trustee_duties {
	char keys[FILE_PATH_BYTES];
	struct tracked_vote *votes; /* owned; in the order of discovery */
	uint64_t barred; /* trustees, in recent blocks since the start */
	struct ev_timer wake;

	struct background_job *job;
	struct tracked_vote *job_vote; /* stays listed while the job runs */
	struct vote_stage job_stage;
	struct trustee_task task;
	bool is_seed_gone; /* a result of the job */
};

#endif
