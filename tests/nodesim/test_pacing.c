/* Directed tests of the number of blocks and the latency under load. */
#include "tests/nodesim/crowd.h"
#include "tests/nodesim/directed.h"
#include "tests/nodesim/latency.h"

#define SENDERS	 200U
#define ROUNDS	 16U
#define INTERVAL (5 * MS)
#define NEAR	 (MS / 5)
#define FAR	 (50 * MS)

struct outcome {
	uint64_t blocks, busy_latency, lone_latency;
};

static void start_with_senders(const struct secret_key *keys[SENDERS],
			       unsigned validators, uint64_t delay)
{
	plan_with(PROTOCOL_VERSION, validators);
	network.delay = delay;
	EACH_NODE (h)
		h->sync_delay = NEAR;
	for (unsigned i = 0; i < SENDERS; i++)
		keys[i] = crowd_add_account();
	start();
	task_sleep(10 * SECOND);
}

/* Send a second of transactions through all validators, then lone ones. Like
 * independent arrivals, a few of the transactions coincide. */
static struct outcome run_load(unsigned validators, uint64_t delay)
{
	const struct secret_key *keys[SENDERS];
	const struct submission *sent[SENDERS];
	struct outcome o = {0};

	start_with_senders(keys, validators, delay);
	o.blocks = oracle.height;
	for (unsigned i = 0; i < SENDERS; i++) {
		sent[i] = clients_send(&hosts[i % validators], keys[i],
				       &PROBE_PAYLOAD, ADMIN_WAIT_FINALIZED,
				       HOUR);
		if (i % 50 < 4 || i % 50 > 5)
			task_sleep(INTERVAL);
	}
	o.blocks = oracle.height - o.blocks;
	for (unsigned i = 0; i < SENDERS; i++) {
		const uint64_t latency = latency_of(sent[i]);

		if (latency > o.busy_latency)
			o.busy_latency = latency;
	}
	task_sleep(100 * MS);
	o.lone_latency = finalise(hosts, 5);
	sim_log("%" PRIu64 " blocks, with a latency of up to %" PRIu64 " ms",
		o.blocks, o.busy_latency / MS);
	return o;
}

DIRECTED_TEST(a_busy_validator_spaces_its_blocks)
{
	const struct outcome o = run_load(1, NEAR);
	const uint64_t slot = 10 * MS;

	EXPECT(o.blocks <= SECOND / slot + 10);
	EXPECT(o.busy_latency <= slot + 15 * MS);
	EXPECT(o.lone_latency <= 5 * MS);
}

DIRECTED_TEST(four_busy_validators_wait_for_no_slot)
{
	const struct outcome o = run_load(FOUNDERS, NEAR);

	EXPECT(o.busy_latency <= 15 * MS);
	EXPECT(o.lone_latency <= 5 * MS);
}

/* A client sends `window` transactions whenever its last ones are finalised. */
static void check_closed_loop(unsigned validators, unsigned window)
{
	const struct secret_key *keys[SENDERS];
	const struct submission *sent[SENDERS];
	uint64_t began;

	start_with_senders(keys, validators, NEAR);
	began = sim.now;
	for (unsigned round = 0; round < ROUNDS; round++) {
		for (unsigned i = 0; i < window; i++)
			sent[i] = clients_send(&hosts[i % validators],
					       keys[round + i], &PROBE_PAYLOAD,
					       ADMIN_WAIT_FINALIZED, HOUR);
		for (unsigned i = 0; i < window; i++) {
			while (!sent[i]->answered && sim.now < began + SECOND)
				task_sleep(NEAR);
			EXPECT(clients_is_confirmed(sent[i]));
		}
	}
	sim_log("the rounds took %" PRIu64 " ms", (sim.now - began) / MS);
	EXPECT(sim.now - began <= 12 * MS * ROUNDS);
}

DIRECTED_TEST(a_sequential_client_waits_for_no_slot)
{
	check_closed_loop(1, 1);
}

DIRECTED_TEST(a_sequential_client_of_four_validators_waits_for_no_slot)
{
	check_closed_loop(FOUNDERS, 1);
}

DIRECTED_TEST(a_bulk_client_waits_for_no_slot)
{
	check_closed_loop(FOUNDERS, 64);
}

/* The protocol needs four delays, and a transaction can just miss a block. */
DIRECTED_TEST(distant_validators_wait_for_no_slot)
{
	const struct outcome o = run_load(FOUNDERS, FAR);

	EXPECT(o.busy_latency <= 7 * FAR + 10 * MS);
	EXPECT(o.lone_latency <= 6 * FAR + 10 * MS);
}
