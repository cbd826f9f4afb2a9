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
	/* In a secret vote: its current step, and the number of the trustee
	 * that has begun it, or 0. */
	uint8_t mix_step, holder;
};

/* A running hidden vote, or a vote whose seed file may still exist. */
struct tracked_vote {
	uint32_t proposal;
	bool may_have_seed;
	struct vote_stage stage;
	uint64_t height;   /* of the block that led to `stage` */
	uint64_t phase_ms; /* monotonic start of the phase, attempt and turn */

	uint64_t task_ms; /* monotonic; the next task is not due before */
	struct trustee_message message; /* for stage.step */
	enum err error;			/* of the last task */
	struct err_text error_text;
	struct lasting error_log;

	uint64_t turn_ms;   /* monotonic; a turn is due from then on */
	struct turn *turn;  /* owned; proven and still useful, or NULL */
	uint64_t due_parts; /* bits; 0 unless the ledger has its head */
	bool has_retried;   /* a refused head without a pause, in this stage */
	struct tracked_vote *prev, *next;
};

/* A thread for one task at a time. */
struct trustee_worker {
	struct node *node; /* not for the job's thread */
	struct background_job *job;
	struct tracked_vote *vote; /* stays listed while the job runs */
	struct vote_stage stage;
	struct trustee_task task;
	bool is_seed_gone; /* a result of the job */
	bool is_seed_lost; /* likewise: missing or corrupt, although needed */
};

struct trustee_duties {
	char keys[FILE_PATH_BYTES];
	struct tracked_vote *votes; /* owned; in the order of discovery */
	uint64_t barred; /* trustees, in recent blocks since the start */
	struct ev_timer wake;

	/* A turn can take longer than a round of another vote's key generation,
	 * so turns have their own worker. */
	struct trustee_worker clerk, prover;
};

/* Whether the trustees have nothing left to do. */
static inline bool phase_needs_no_seed(enum hidden_phase phase)
{
	return phase == HIDDEN_OPENING || phase == HIDDEN_ENDED;
}

/* ---- duties.c ---- */

/* Whether another transaction of this trustee may be pending. */
bool duties_can_send(const struct node *n);

/* ---- turns.c ---- */

#define TURN_NEVER UINT64_MAX

/* A generous estimate of the time to prove a turn. */
uint64_t turns_proving_ms(const struct hidden_vote *v);
/* The time for which the trustee waits before it proves a turn, or TURN_NEVER.
 */
uint64_t turns_delay_ms(const struct hidden_vote *v, uint32_t proposal,
			const struct trustee *self);
bool turns_has_decrypted(const struct hidden_vote *v, const struct trustee *t);
/* Compare the vote's proven turn with the state, and free it if it is useless.
 */
void turns_update(struct tracked_vote *vote, const struct hidden_vote *v);
/* Submit its head or its missing parts, if the vote awaits them. */
void turns_send(struct node *n, struct tracked_vote *vote);

#endif
