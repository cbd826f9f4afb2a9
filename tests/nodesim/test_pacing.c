/* Directed tests of the number of blocks and the latency under load. */
#include "tests/nodesim/crowd.h"
#include "tests/nodesim/directed.h"
#include "tests/nodesim/latency.h"

#define SENDERS	 200U
#define INTERVAL (5 * MS)
#define NEAR	 (MS / 5)
#define FAR	 (50 * MS)

struct outcome {
	uint64_t blocks, busy_latency, lone_latency;
};

/* Send a second of transactions through all validators, then lone ones. */
static struct outcome run_load(unsigned validators, uint64_t delay)
{
	const struct secret_key *keys[SENDERS];
	const struct submission *sent[SENDERS];
	struct outcome o = {0};

	plan_with(PROTOCOL_VERSION, validators);
	network.delay = delay;
	EACH_NODE (h)
		h->sync_delay = NEAR;
	for (unsigned i = 0; i < SENDERS; i++)
		keys[i] = crowd_add_account();
	start();
	task_sleep(10 * SECOND);
	o.blocks = oracle.height;
	for (unsigned i = 0; i < SENDERS; i++) {
		sent[i] = clients_send(&hosts[i % validators], keys[i],
				       &PROBE_PAYLOAD, ADMIN_WAIT_FINALIZED,
				       HOUR);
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

static void check_near(unsigned validators)
{
	const struct outcome o = run_load(validators, NEAR);

	EXPECT(o.blocks <= SENDERS / 4);
	EXPECT(o.busy_latency <= 40 * MS);
	EXPECT(o.lone_latency <= 5 * MS);
}

DIRECTED_TEST(a_busy_validator_spaces_its_blocks)
{
	check_near(1);
}

DIRECTED_TEST(four_busy_validators_space_their_blocks)
{
	check_near(FOUNDERS);
}

/* The protocol needs four delays, and a transaction can just miss a block. */
DIRECTED_TEST(distant_validators_wait_for_no_slot)
{
	const struct outcome o = run_load(FOUNDERS, FAR);

	EXPECT(o.busy_latency <= 7 * FAR + 10 * MS);
	EXPECT(o.lone_latency <= 6 * FAR + 10 * MS);
}
