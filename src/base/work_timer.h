/* Measure how long a piece of work occupies its thread, in order to bound it.
 *
 * Time in which the scheduler runs other processes does not count. Otherwise a
 * busy machine would end even trivial work early, for example a list of three
 * rows after its first row. */
#ifndef BCAI_BASE_WORK_TIMER_H
#define BCAI_BASE_WORK_TIMER_H

#include <stdbool.h>
#include <stdint.h>

struct work_timer {
	uint64_t started_us; /* monotonic clock */
	uint64_t cpu_us;     /* CPU time of the thread at the start */
	long waits;	     /* voluntary context switches before the start */
};

struct work_timer work_timer_start(void);

/* Return true if the work has used more than `limit_us` of CPU time. Once the
 * work has blocked, for example on the disk, all elapsed time counts. Call it
 * in the thread that started the timer. */
bool work_timer_exceeds(const struct work_timer *timer, uint64_t limit_us);

#endif
