/* Directed tests of the responses to submissions. */
#include "tests/nodesim/directed.h"
#include "tests/nodesim/latency.h"

DIRECTED_TEST(an_observer_tries_another_validator_immediately)
{
	const struct submission *burst[12];

	plan();
	for (unsigned i = 0; i < FOUNDERS - 1; i++)
		host_configure(&hosts[i], "account_rate", "1");
	start();
	for (size_t i = 0; i < COUNT(burst); i++)
		burst[i] = clients_probe(&hosts[FOUNDERS]);
	for (size_t i = 0; i < COUNT(burst); i++)
		EXPECT(latency_of(burst[i]) <= 200 * MS && !burst[i]->code);
}

static bool is_writing_block(const struct node *n)
{
	return ledger_last_block(n->ledger)->height > commit_durable_height(n);
}

DIRECTED_TEST(a_replay_is_refused_while_a_later_block_is_written)
{
	const struct submission *first, *again;

	plan();
	start();
	first = clients_probe(hosts);
	latency_of(first);
	hosts->slow_disk_delay = 300 * MS;
	clients_probe(&hosts[1]);
	EXPECT(AWAIT(is_writing_block(hosts->node), MINUTE));
	again = clients_repeat(first);
	EXPECT(is_writing_block(hosts->node));
	EXPECT(AWAIT(again->answered, MINUTE) && again->error == ERR_REPLAY);
}

/* No peer has a copy, so only the validator's disk can keep the promise. */
DIRECTED_TEST(an_accepted_transaction_survives_a_power_cut)
{
	const struct submission *s;

	plan();
	start();
	network_isolate(hosts);
	hosts->disk_stalled_until = sim.now + 2 * SECOND;
	s = have_accepted(hosts, HOUR);
	host_cut_power(hosts);
	faults_end(NULL);
	EXPECT(AWAIT(s->height, MINUTE));
}
