#include "base/work_timer.h"

#include "base/clock.h"

#include <sys/resource.h>
#include <time.h>

/* getrusage() also reports CPU time, but only as of the last scheduler tick. */
static uint64_t thread_cpu_us(void)
{
	struct timespec t = {0};

	clock_gettime(CLOCK_THREAD_CPUTIME_ID, &t);
	return (uint64_t)t.tv_sec * 1000000 + (uint64_t)t.tv_nsec / 1000;
}

static long thread_waits(void)
{
	struct rusage usage = {0};

	getrusage(RUSAGE_THREAD, &usage);
	return usage.ru_nvcsw;
}

struct work_timer work_timer_start(void)
{
	return (struct work_timer){.started_us = clock_mono_us(),
				   .cpu_us = thread_cpu_us(),
				   .waits = thread_waits()};
}

bool work_timer_exceeds(const struct work_timer *timer, uint64_t limit_us)
{
	/* The first comparison avoids two system calls in the usual case. */
	return clock_mono_us() - timer->started_us > limit_us &&
	       (thread_waits() != timer->waits ||
		thread_cpu_us() - timer->cpu_us > limit_us);
}
