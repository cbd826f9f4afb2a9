/* Directed tests of wrong clocks, and of block time that is ahead. */
#include "tests/nodesim/clock_jumps.h"
#include "tests/nodesim/directed.h"

#include <sys/stat.h>
#include <unistd.h>

#define MONTH_MS (30 * (int64_t)MS_DAY)

static void start_in_mode(const char *mode, unsigned validators)
{
	plan_with(PROTOCOL_VERSION, validators);
	clock_jumps_configure(mode);
	world_found();
	EXPECT(liveness_check_finality());
}

static bool has_reached(uint64_t time_ms)
{
	return hosts->node && commit_durable_time_ms(hosts->node) >= time_ms;
}

static bool follows_clock(void)
{
	const uint64_t time_ms = host_wall_ms(hosts);

	return AWAIT(has_reached(time_ms), 30 * SECOND);
}

static void expect_a_minute_of_waiting(void)
{
	const uint64_t time_ms = host_wall_ms(hosts);

	EXPECT(!AWAIT(has_reached(time_ms), 59 * SECOND));
	EXPECT(AWAIT(has_reached(time_ms), 10 * SECOND));
}

static void check_jumps(unsigned validators)
{
	start_in_mode("auto", validators);
	clock_jumps_check(12 * MONTH_MS, true, MINUTE);
	clock_jumps_check(MS_HOUR, false, 20 * MINUTE);
	EXPECT(finalise(hosts, 3) < SECOND);
	time_servers_are_down = true;
	clock_jumps_check(-MONTH_MS, false, MINUTE);
	EXPECT(liveness_check_vote(hosts, 10 * SECOND));
}

DIRECTED_TEST(a_sole_validator_makes_no_jump_permanent)
{
	check_jumps(1);
}

DIRECTED_TEST(four_validators_make_no_jump_permanent)
{
	check_jumps(FOUNDERS);
}

DIRECTED_TEST(a_month_offline_ends_with_synchronisation)
{
	start_in_mode("auto", 1);
	host_cut_power(hosts);
	task_sleep(MONTH_MS * MS);
	time_servers_are_down = true;
	host_start(hosts);
	EXPECT(!follows_clock());
	time_servers_are_down = false;
	EXPECT(follows_clock());
}

DIRECTED_TEST(a_machine_without_a_time_service_accepts_only_days)
{
	time_servers_are_down = true;
	start_in_mode("auto", 1);
	clock_jumps_set(3 * MS_DAY, true);
	expect_a_minute_of_waiting();
	EXPECT(hosts->node->clock_hold.accepted_ms > 0);
	clock_jumps_set(MONTH_MS, true);
	task_sleep(2 * MINUTE);
	EXPECT(!follows_clock());
}

DIRECTED_TEST(a_further_jump_gets_its_own_minute)
{
	time_servers_are_down = true;
	start_in_mode("auto", FOUNDERS);
	clock_jumps_set(MS_DAY, true);
	task_sleep(40 * SECOND);
	clock_jumps_set(2 * MS_DAY, false);
	expect_a_minute_of_waiting();
}

DIRECTED_TEST(a_first_synchronisation_corrects_a_wrong_boot_time)
{
	time_servers_are_down = true;
	start_in_mode("auto", FOUNDERS);
	clock_jumps_set(2 * MS_HOUR, true);
	task_sleep(20 * SECOND);
	time_servers_are_down = false;
	clock_jumps_set(0, false);
	EXPECT(follows_clock());
	EXPECT(!has_reached(sim_wall_ms() + MINUTE / MS));
}

DIRECTED_TEST(blocks_of_other_validators_end_the_wait_for_the_clock)
{
	time_servers_are_down = true;
	start_in_mode("wait", FOUNDERS);
	host_stop(hosts);
	task_sleep(15 * MINUTE);
	host_start(hosts);
	EXPECT(follows_clock());
	host_stop(&hosts[1]);
	EXPECT(liveness_check_finality());
}

DIRECTED_TEST(a_synchronised_validator_does_not_follow_a_wrong_median)
{
	plan_with(PROTOCOL_VERSION, 3);
	clock_jumps_configure("warn");
	host_configure(hosts, "clock_jumps", "auto");
	world_found();
	EXPECT(liveness_check_finality());
	hosts[1].clock_error_ms = hosts[2].clock_error_ms = MONTH_MS;
	task_sleep(2 * MINUTE);
	EXPECT(hosts->node->clock_hold.is_active);
	clock_jumps_check(0, false, 0);
}

static void check_checkpoints(uint32_t protocol, uint64_t blocks_max)
{
	time_servers_are_down = true;
	plan_with(protocol, FOUNDERS);
	start();
	clock_jumps_set(MS_HOUR, false);
	expect_a_minute_of_waiting();
	clock_jumps_set(0, false);
	task_sleep(10 * SECOND);
	for (unsigned i = 0; i < 3; i++) {
		const struct submission *s =
			clients_send(hosts, world.probe_key, &PROBE_PAYLOAD,
				     ADMIN_WAIT_FINALIZED, 2 * HOUR);

		EXPECT(AWAIT(clients_is_confirmed(s), SECOND));
		EXPECT(AWAIT(checkpoints_certified_height(hosts->node) >=
				     s->height,
			     blocks_max * 30 * MS));
		task_sleep(3 * SECOND);
		EXPECT(oracle.height <= s->height + blocks_max);
	}
}

DIRECTED_TEST(checkpoints_continue_while_block_time_is_ahead)
{
	check_checkpoints(PROTOCOL_UNTIMED_CHECKPOINTS, 20);
}

DIRECTED_TEST(empty_blocks_reach_the_checkpoint_of_an_older_protocol)
{
	check_checkpoints(PROTOCOL_UNTIMED_CHECKPOINTS - 1, 255);
}

static struct timespec modified(const char *name)
{
	struct stat st;

	MUST(stat(host_path(hosts, name), &st));
	return st.st_mtim;
}

DIRECTED_TEST(file_times_depend_only_on_the_simulation)
{
	const time_t start_s = (time_t)(sim_wall_ms() / 1000);
	long before;

	plan();
	start();
	EXPECT(modified("genesis.json").tv_sec == start_s);
	before = modified("keys").tv_nsec;
	MUST(mkdir(host_path(hosts, "keys/new"), 0700));
	EXPECT(modified("keys").tv_nsec != before);
	MUST(rmdir(host_path(hosts, "keys/new")));
	EXPECT(modified("keys").tv_nsec == before);
}
