/* Long work beside the loop: a thread of its own that yields to the node's
 * others, and a call on the loop when it is over. */
#ifndef BCAI_NODE_BACKGROUND_JOB_H
#define BCAI_NODE_BACKGROUND_JOB_H

#include "base/error.h"

#include <stdatomic.h>

struct ev_loop;
struct background_job;

/* In the thread. It looks at *stop often, and returns when that is set. */
typedef enum err background_job_work(void *context, const atomic_bool *stop,
				     struct err_text *text);
/* On the loop, with what came of it; also when no thread could be made. */
typedef void background_job_done(void *context, enum err e, const char *text);

/* *slot holds it while it runs, and is NULL again when `done` is called. */
void background_job_start(struct background_job **slot, struct ev_loop *loop,
			  background_job_work *work, background_job_done *done,
			  void *context);
/* Tell it to stop and wait for that; `done` is not called. NULL is fine. */
void background_job_cancel(struct background_job **slot);

#endif
