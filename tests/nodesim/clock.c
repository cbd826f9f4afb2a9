/* The clocks of a simulated host, and its measurements of the process. */
#include "base/clock.h"
#include "base/libc.h"
#include "base/network_time.h"
#include "node/monitor/internal.h"
#include "tests/nodesim/host.h"
#include "tests/nodesim/task.h"

#include <sys/resource.h>
#include <time.h>
#include <unistd.h>

WRAP(clock_gettime);
int wrap_clock_gettime(clockid_t id, struct timespec *out)
{
	const uint64_t us = id == CLOCK_REALTIME ? host_wall_ms(sim.host) * MS
						 : host_uptime(sim.host);

	*out = (struct timespec){(time_t)(us / SECOND),
				 (long)(us % SECOND * 1000)};
	return 0;
}

/* The correction belongs to a process, and the hosts share one. */
WRAP(network_time_ms);
uint64_t wrap_network_time_ms(void)
{
	const uint64_t offset = sim.host->network_offset_ms;

	return offset ? offset + clock_mono_ms() : clock_wall_ms();
}

WRAP(network_time_correct);
void wrap_network_time_correct(uint64_t now_ms)
{
	sim.host->network_offset_ms = now_ms ? now_ms - clock_mono_ms() : 0;
}

uint64_t sim_cpu_us(void)
{
	struct timespec t = {0};

	MUST(real_clock_gettime(CLOCK_THREAD_CPUTIME_ID, &t));
	return (uint64_t)t.tv_sec * SECOND + (uint64_t)t.tv_nsec / 1000;
}

/* The node measures its work with this clock. Advancing it makes time slices
 * end at points that depend on the seed. */
WRAP(clock_mono_us);
uint64_t wrap_clock_mono_us(void)
{
	sim.now += !sim.is_steady && sim_one_in(100) ? 2 * MS : 1;
	return host_uptime(sim.host);
}

WRAP(clock_sleep_ms);
void wrap_clock_sleep_ms(uint64_t ms)
{
	task_sleep(ms * MS);
}

WRAP(usleep);
int wrap_usleep(useconds_t us)
{
	task_sleep(us);
	return 0;
}

WRAP(getrusage);
int wrap_getrusage(__rusage_who_t who, struct rusage *out)
{
	*out = (struct rusage){0};
	return 0;
}

WRAP(monitor_read_process);
void wrap_monitor_read_process(struct readings *out, double descriptors)
{
}

/* All nodes share one heap, so trimming it would only cost time. */
WRAP(libc_release_free_memory);
void wrap_libc_release_free_memory(void)
{
}
