/* Directed tests of the pause in finality that one faulty validator causes. */
#include "tests/nodesim/clock_jumps.h"
#include "tests/nodesim/directed.h"
#include "tests/nodesim/latency.h"

#define PAUSE_MAX (1500 * MS)

static void start_without_observers(void)
{
	plan();
	start();
	for (unsigned i = FOUNDERS; i < NODES; i++)
		host_kill(&hosts[i]);
}

static void check_recovery(void)
{
	faults_end(NULL);
	EXPECT(liveness_check_finality());
	liveness_check_checkpoints();
}

static void freeze(struct host *h)
{
	h->frozen_until = sim.now + 4 * SECOND;
}

static void stall_outbound(struct host *h)
{
	EACH_NODE (other)
		network_stall(h, other, sim.now + 3 * SECOND);
}

static void stall_inbound(struct host *h)
{
	EACH_NODE (other)
		network_stall(other, h, sim.now + 3 * SECOND);
}

static void *stall_repeatedly(void *host)
{
	for (unsigned i = 0; i < 300; i++) {
		EACH_NODE (other) {
			network_stall(host, other, sim.now + 400 * MS);
			network_stall(other, host, sim.now + 400 * MS);
		}
		task_sleep(10 * MS);
	}
	return NULL;
}

static void delay_links(struct host *h)
{
	task_spawn(NULL, stall_repeatedly, h);
}

static void isolate(struct host *h)
{
	network_isolate(h);
}

static void disconnect(struct host *h)
{
	EACH_NODE (other)
		network_disconnect(h, other);
}

static void lose_database(struct host *h)
{
	host_kill(h);
	operator_wipe(h, true);
}

DIRECTED_TEST(no_fault_of_one_validator_causes_a_long_pause)
{
	static void (*const FAULTS[])(struct host *) = {
		host_kill,	host_stop,     freeze,
		stall_outbound, stall_inbound, delay_links,
		isolate,	disconnect,    lose_database,
	};

	start_without_observers();
	for (size_t i = 0; i < COUNT(FAULTS); i++) {
		struct host *h = &hosts[i % FOUNDERS];

		/* The fault interrupts a view. */
		clients_probe(h);
		task_sleep(5 * MS);
		FAULTS[i](h);
		EXPECT(latency_during(3 * SECOND, h) <= PAUSE_MAX);
		network_heal();
		host_start(h);
		EXPECT(liveness_check_finality());
	}
	check_recovery();
}

/* Each freezes while the previous one is catching up. The last freeze outlasts
 * the connections. */
DIRECTED_TEST(validators_freeze_in_a_row)
{
	static const unsigned SECONDS[] = {1, 2, 3, 4, 1, 2, 3, 22};

	start_without_observers();
	for (size_t i = 0; i < COUNT(SECONDS); i++) {
		struct host *h = &hosts[i % FOUNDERS];

		h->frozen_until = sim.now + SECONDS[i] * SECOND;
		EXPECT(latency_during(SECONDS[i] * SECOND, h) <= PAUSE_MAX);
	}
	check_recovery();
}

DIRECTED_TEST(a_jumping_clock_causes_no_long_pause)
{
	static const int64_t ERRORS_MS[] = {3600000, -3600000, 5000, -5000};
	struct host *h = &hosts[3];

	start_without_observers();
	for (size_t i = 0; i < COUNT(ERRORS_MS); i++) {
		uint64_t height;

		h->clock_error_ms = ERRORS_MS[i];
		EXPECT(latency_during(4 * SECOND, h) <= PAUSE_MAX);
		latency_of(clients_send(h, world.probe_key, &PROBE_PAYLOAD,
					ADMIN_WAIT_FINALIZED, 2 * HOUR));
		height = oracle.height;
		EXPECT(AWAIT(commit_durable_height(h->node) >= height, SECOND));
		h->clock_error_ms = 0;
		EXPECT(latency_during(SECOND, NULL) <= PAUSE_MAX);
	}
	/* The quorum now needs that validator. */
	host_kill(hosts);
	EXPECT(latency_during(SECOND, NULL) <= PAUSE_MAX);
	check_recovery();
}

DIRECTED_TEST(block_time_ahead_of_all_clocks_causes_no_pause)
{
	time_servers_are_down = true;
	start_without_observers();
	EACH_NODE (h)
		h->clock_error_ms = HOUR / MS;
	task_sleep(MINUTE + (10 * SECOND));
	EACH_NODE (h)
		h->clock_error_ms = 0;
	EXPECT(commit_durable_time_ms(hosts->node) >
	       sim_wall_ms() + 59 * MINUTE / MS);
	for (unsigned i = 0; i < 20; i++)
		EXPECT(latency_of(clients_send(
			       hosts, world.probe_key, &PROBE_PAYLOAD,
			       ADMIN_WAIT_FINALIZED, 2 * HOUR)) <= 100 * MS);
}
