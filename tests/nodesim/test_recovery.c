/* Recoveries in a network that has grown from one validator to four. */
#include "tests/nodesim/directed.h"
#include "tests/nodesim/growth.h"

#define FOUNDER (&hosts[3])

/* The founder has a backup and a copy from before the growth. */
static void grow(bool is_private)
{
	world_plan_founders(PRESET_NONE, PROTOCOL_VERSION, 3, 1);
	world_set("epoch.length_ms", 24 * HOUR / MS);
	growth_plan();
	if (is_private)
		world_make_private();
	world_found();
	EXPECT(liveness_check_finality());
	host_stop(FOUNDER);
	EXPECT(operator_back_up(FOUNDER));
	operator_copy_directory(FOUNDER);
	host_start(FOUNDER);
	growth_join(FOUNDER);
	EXPECT(liveness_check_finality());
	for (unsigned i = FOUNDERS; i < NODES; i++)
		host_kill(&hosts[i]);
	growth_elect(0);
	growth_await_validators();
	finalise(hosts, 3);
}

DIRECTED_TEST(grown_private_network_outlives_its_founder)
{
	grow(true);
	host_kill(FOUNDER);
	for (struct host *h = hosts; h < FOUNDER; h++)
		restart(h);
	EXPECT(liveness_check_finality());
}
