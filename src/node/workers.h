/* A pool of threads for signature checks: jobs in, results back on the loop.
 *
 * Workers share nothing: a job carries all it reads and writes, and belongs to
 * the pool between workers_submit() and its `done` call. The loop keeps
 * priority: workers run at a lower scheduling priority. */
#ifndef BCAI_NODE_WORKERS_H
#define BCAI_NODE_WORKERS_H

#include <ev.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Lanes take turns: what others wait for stands behind no flood of clients. */
enum job_lane { JOB_CLIENTS, JOB_PEERS };
#define JOB_LANES 2u

struct job {
	enum job_lane lane;
	void (*run)(struct job *job);  /* in a worker */
	void (*done)(struct job *job); /* on the loop; frees the job */
	size_t bytes;		       /* counted against the bound */
	bool ignores_bound;  /* its submitter has a bound of its own */
	unsigned signatures; /* if that is all its work; or 0 */
	uint64_t queued_us;  /* set by the pool; monotonic */
	struct job *next;    /* the pool's */
};

struct workers;

/* `threads` of at least 1; at most `bytes_max` of jobs are accepted at once.
 * NULL when the system refuses a thread. */
struct workers *workers_new(struct ev_loop *loop, unsigned threads,
			    size_t bytes_max);
/* Finish what is queued, stop the threads, call every outstanding `done`. */
void workers_free(struct workers **w);

/* False, with the job left to the caller, when the bound is reached or the pool
 * is being freed. */
bool workers_submit(struct workers *w, struct job *job);
/* A check or two take less time than their way to a thread and back. After the
 * first call such jobs wait for the next one while the threads have none, and
 * run in it, `done` included. So call it before the loop sleeps. */
void workers_run_short(struct workers *w);
/* For how long the oldest job has waited for a thread. */
uint64_t workers_lag_ms(struct workers *w);
/* Bytes of jobs whose `done` has not run yet. */
size_t workers_queued_bytes(const struct workers *w);

#endif
