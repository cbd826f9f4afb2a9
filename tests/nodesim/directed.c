#include "tests/nodesim/directed.h"

#include "base/assert.h"

struct directed_test directed_tests[DIRECTED_TESTS_MAX];
size_t directed_test_count;

void directed_register(const char *name, void (*run)(void))
{
	assert(directed_test_count < DIRECTED_TESTS_MAX);
	directed_tests[directed_test_count++] =
		(struct directed_test){name, run};
}

void plan_with(uint32_t protocol, unsigned validators)
{
	world_plan(PRESET_NONE, protocol, validators);
	world_set("epoch.length_ms", 24 * HOUR / MS);
	world_set("standard.voting_ms", MINUTE / MS);
}

void plan(void)
{
	plan_with(PROTOCOL_VERSION, FOUNDERS);
}

void start(void)
{
	world_start();
	EXPECT(liveness_check_finality());
}

void set_token_delays(uint64_t delay)
{
	EACH_NODE (h)
		h->token_delay = delay;
}

uint64_t finalise(struct host *h, unsigned count)
{
	uint64_t longest = 0;

	while (count-- > 0) {
		const struct submission *s = clients_probe(h);

		EXPECT(AWAIT(clients_is_confirmed(s), LIVENESS_LIMIT));
		if (s->answered - s->sent > longest)
			longest = s->answered - s->sent;
		task_sleep(sim_below(3 * SECOND));
	}
	sim_log("the slowest transaction took %" PRIu64 " ms", longest / MS);
	return longest;
}

const struct submission *have_accepted(struct host *h, uint64_t validity)
{
	const struct submission *s =
		clients_send(h, world.probe_key, &PROBE_PAYLOAD,
			     ADMIN_WAIT_ACCEPTED, validity);

	EXPECT(AWAIT(s->answered, MINUTE) && !s->error);
	return s;
}

void leave(const struct host *h)
{
	const struct payload payload = {.kind = PAYLOAD_LEAVE};

	clients_send(hosts, h->key, &payload, ADMIN_WAIT_FINALIZED, HOUR);
	EXPECT(AWAIT(!oracle_is_validator(h), LIVENESS_LIMIT));
}

void restart(struct host *h)
{
	host_kill(h);
	host_start(h);
}
