#include "tests/nodesim/latency.h"

#include "tests/nodesim/directed.h"

uint64_t latency_of(const struct submission *s)
{
	EXPECT(AWAIT(s->answered, LIVENESS_LIMIT) && clients_is_confirmed(s));
	return s->answered - s->sent;
}

uint64_t latency_during(uint64_t duration, const struct host *faulty)
{
	const uint64_t end = sim.now + duration;
	uint64_t longest = 0;

	for (unsigned i = 0; sim.now < end; i++) {
		struct host *h = &hosts[i % NODES];
		uint64_t latency;

		if (h == faulty || !h->is_enabled)
			continue;
		latency = latency_of(clients_probe(h));
		longest = latency > longest ? latency : longest;
		task_sleep(200 * MS);
	}
	sim_log("the slowest transaction took %" PRIu64 " ms", longest / MS);
	return longest;
}
