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

static void recover_sign_log(struct host *h)
{
	host_kill(h);
	operator_replace_sign_log(h, false);
	host_start(h);
	EXPECT(liveness_check_finality());
	liveness_check_signing();
	finalise(h, 3);
	host_stop(h);
}

/* With an unknown history, it would wait for the absent validator. */
static void expect_quorum_with(struct host *h)
{
	host_kill(&hosts[1]);
	host_start(h);
	EXPECT(liveness_check_finality());
}

DIRECTED_TEST(recovered_history_stays_known_after_a_wipe)
{
	plan_with(PROTOCOL_VERSION, FOUNDERS + 1);
	start();
	leave(&hosts[FOUNDERS]);
	recover_sign_log(FOUNDER);
	operator_wipe(FOUNDER, true);
	expect_quorum_with(FOUNDER);
}

DIRECTED_TEST(recovered_history_stays_known_after_a_missed_epoch)
{
	plan_with(PROTOCOL_VERSION, FOUNDERS + 1);
	start();
	recover_sign_log(FOUNDER);
	leave(&hosts[FOUNDERS]);
	expect_quorum_with(FOUNDER);
}
