/* Background jobs. Each job runs in its own low-priority thread and ends with a
 * callback on the event loop. */
#ifndef BCAI_BASE_BACKGROUND_JOB_H
#define BCAI_BASE_BACKGROUND_JOB_H

#include "base/error.h"

#include <stdatomic.h>
#include <stdbool.h>

struct ev_loop;
struct background_job;

/* Runs in the job's thread. Must check *stop often and return when it is
 * set. */
typedef enum err background_job_work(void *context, const atomic_bool *stop,
				     struct err_text *text);
/* Runs on the event loop with the result, also if the thread could not be
 * created. */
typedef void background_job_done(void *context, enum err e, const char *text);

/* Start a job. *slot points to the job while it runs and is NULL again when
 * `done` is called. */
void background_job_start(struct background_job **slot, struct ev_loop *loop,
			  background_job_work *work, background_job_done *done,
			  void *context);
/* Stop the job and wait for its thread. `done` is not called. *slot may be
 * NULL. */
void background_job_cancel(struct background_job **slot);
/* The same, for work that can block in foreign code. Returns false if the work
 * has not returned within `wait_ms`. The thread is then abandoned, and the
 * job's context must never be freed. */
bool background_job_cancel_within(struct background_job **slot,
				  unsigned wait_ms) MUST_USE;

#endif
