/* Directed tests of bursts on links of a limited rate. */
#include "tests/nodesim/bandwidth.h"
#include "tests/nodesim/crowd.h"
#include "tests/nodesim/directed.h"

#define SENDERS	     100U
#define PER_SENDER   60U
#define TRANSACTIONS (SENDERS * PER_SENDER)

static const struct submission *burst[TRANSACTIONS];

static void send_burst(const struct secret_key *const *keys, unsigned origins)
{
	for (unsigned i = 0; i < TRANSACTIONS; i++) {
		EXPECT(host_enter(&hosts[i % SENDERS % origins]));
		burst[i] = clients_send_ahead(keys[i % SENDERS], i / SENDERS);
		host_leave();
	}
}

/* Repeat the transactions that a busy node has refused. */
static bool has_drained(void)
{
	bool is_done = true;

	for (unsigned i = 0; i < TRANSACTIONS; i++) {
		if (burst[i]->error == ERR_BUSY)
			burst[i] = clients_repeat(burst[i]);
		is_done = is_done && burst[i]->height > 0;
	}
	return is_done;
}

/* A member of the last validator sends one transaction after the other. */
static void check_burst(uint64_t kbit_per_s, unsigned origins)
{
	const struct secret_key *keys[SENDERS];

	plan();
	network.delay = 10 * MS;
	for (unsigned i = 0; i < SENDERS; i++)
		keys[i] = crowd_add_account();
	start();
	/* Observers would fetch the same data through the validators' links. */
	for (unsigned i = FOUNDERS; i < NODES; i++)
		host_stop(&hosts[i]);
	bandwidth_limit(kbit_per_s);

	const uint64_t began = sim.now;

	send_burst(keys, origins);

	const uint64_t bytes = (FOUNDERS - 1) * (uint64_t)TRANSACTIONS *
			       burst[TRANSACTIONS - 1]->raw.size;
	const uint64_t needed = 8 * bytes / origins * MS / kbit_per_s;

	while (!has_drained()) {
		EXPECT(finalise(&hosts[FOUNDERS - 1], 1) <= 15 * SECOND);
		EXPECT(sim.now - began <= 2 * needed);
	}
	sim_log("the links needed %" PRIu64 " ms for %" PRIu64
		" bytes, and took %" PRIu64 " ms for %" PRIu64 " bytes",
		needed / MS, bytes, (sim.now - began) / MS,
		bandwidth_carried_bytes());
	EXPECT(bandwidth_carried_bytes() <= 2 * bytes);
}

DIRECTED_TEST(a_burst_on_slow_links_delays_no_other_member)
{
	check_burst(256, 2);
}

DIRECTED_TEST(a_burst_at_every_validator_drains)
{
	check_burst(256, FOUNDERS);
}
