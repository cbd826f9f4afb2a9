#include "tests/nodesim/clock_jumps.h"

#include "base/clock_sync.h"
#include "tests/nodesim/directed.h"

#include <stdlib.h>

bool time_servers_are_down;
static bool is_planned;

WRAP(clock_sync_query);
enum clock_sync wrap_clock_sync_query(void)
{
	return time_servers_are_down || llabs(sim.host->clock_error_ms) > 1000
		       ? CLOCK_SYNC_NO
		       : CLOCK_SYNC_YES;
}

void clock_jumps_configure(const char *mode)
{
	EACH_HOST (h)
		host_configure(h, "clock_jumps", mode);
}

void clock_jumps_set(int64_t error_ms, bool reboots)
{
	sim_log("all clocks are off by %" PRId64 " ms", error_ms);
	EACH_HOST (h) {
		h->clock_error_ms = error_ms;
		if (!reboots || !h->is_enabled)
			continue;
		host_cut_power(h);
		host_start(h);
	}
}

void clock_jumps_check(int64_t error_ms, bool reboots, uint64_t duration)
{
	clock_jumps_set(error_ms, reboots);
	task_sleep(duration);
	clock_jumps_set(0, reboots && sim_one_in(2));
	task_sleep(5 * SECOND);
	EACH_NODE (h)
		REQUIRE(!h->node || commit_durable_time_ms(h->node) <
					    sim_wall_ms() + MINUTE / MS,
			"clock: the block time of %s is ahead", h->name);
	REQUIRE(liveness_check_finality(),
		"finality: no quorum after a clock jump");
}

void clock_jumps_plan(void)
{
	is_planned = sim_one_in(3);
}

void clock_jumps_step(void)
{
	if (!is_planned)
		return;

	/* From two hours to almost a year. */
	const int64_t size_ms = (int64_t)(2 * HOUR / MS << sim_below(13));
	const int64_t error_ms = sim_one_in(4) ? -size_ms : size_ms;
	const bool reboots = sim_one_in(2);

	clock_jumps_check(error_ms, reboots, SECOND + sim_below(20 * SECOND));
}
