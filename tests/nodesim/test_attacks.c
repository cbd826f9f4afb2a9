/* Directed tests of the delay that a Byzantine peer causes. The process tests
 * in test_byzantine.py check the other effects of the same attacks. */
#include "tests/daemon/programs/byzantine.h"
#include "tests/nodesim/directed.h"
#include "tests/nodesim/latency.h"

#define VALIDATOR (&hosts[3])
#define OBSERVER  (&hosts[4])
/* An attacker does not propose, so its views can cost a timeout. */
#define LATENCY_MAX (500 * MS)

static bool has_attacked;

static void on_done(void)
{
	has_attacked = true;
}

static void *run_attack(void *name)
{
	struct byzantine_options o = {
		.attack = name,
		.genesis = world.genesis_hash,
		.key = sim.host->key,
		.index = validator_set_find(&oracle.validators,
					    host_key(sim.host)),
		.validators = FOUNDERS,
		.on_done = on_done,
	};

	for (struct host *h = hosts; h < VALIDATOR; h++)
		o.peers[o.peer_count++] = *host_key(h);
	MUST(byzantine_run(&o, NULL));
	return NULL;
}

static void ignore(void *context, const struct public_key *peer, uint8_t kind,
		   struct bytes body)
{
}

static void send_false_tip(struct ev_loop *loop, ev_timer *w, int events)
{
	struct net *net = w->data;
	const struct wire_tip tip = {.height = net->height,
				     .view = net->height};
	struct arena arena;
	struct bytes body;

	wire_arena_init(&arena, 0);
	body = wire_encode_tip(&arena, &tip);
	has_attacked |=
		net_broadcast_peers(net, wire_kind_class(WIRE_TIP), WIRE_TIP,
				    body.data, body.size) >= 3;
	arena_fini(&arena);
}

static void *claim_height(void *height)
{
	const struct net_config config = {.loop = ev_loop_new(0),
					  .genesis = world.genesis_hash,
					  .admit_strangers = true,
					  .callbacks.on_message = ignore};
	struct net *net;
	ev_timer tick;

	MUST(net_new(&net, &config, NULL));
	net_set_height(net, *(uint64_t *)height);
	ev_timer_init(&tick, send_false_tip, 0.1, 0.1);
	tick.data = net;
	ev_timer_start(config.loop, &tick);
	ev_run(config.loop, 0);
	return NULL;
}

/* Replace the daemon of `h` with the attacker. */
static void check(struct host *h, void *(*attacker)(void *),
		  const void *argument)
{
	plan();
	start();
	host_kill(h);
	for (unsigned i = FOUNDERS; i < NODES; i++)
		host_kill(&hosts[i]);
	h->is_byzantine = true;
	task_spawn(h, attacker, (void *)argument);
	EXPECT(AWAIT(has_attacked, MINUTE));
	EXPECT(latency_during(3 * SECOND, NULL) <= LATENCY_MAX);
}

/* An observer may first forward a transaction to the attacker. */
static void check_returning_observer(void)
{
	host_start(&hosts[5]);
	EXPECT(liveness_check_finality());
	for (unsigned i = 0; i < FOUNDERS; i++)
		EXPECT(finalise(&hosts[5], 1) <= 4 * SECOND);
}

DIRECTED_TEST(twin_batches_cause_no_long_pause)
{
	check(VALIDATOR, run_attack, "twins");
	host_kill(VALIDATOR);
	for (struct host *h = hosts; h < VALIDATOR; h++)
		restart(h);
	EXPECT(liveness_check_finality());
	EXPECT(latency_during(2 * SECOND, NULL) <= LATENCY_MAX);
}

DIRECTED_TEST(a_poisoned_batch_causes_no_long_pause)
{
	check(VALIDATOR, run_attack, "poison");
}

DIRECTED_TEST(unrequested_blocks_cause_no_long_pause)
{
	check(VALIDATOR, run_attack, "blocks");
}

DIRECTED_TEST(future_checkpoint_votes_cause_no_long_pause)
{
	check(VALIDATOR, run_attack, "checkpoints");
}

DIRECTED_TEST(a_mangled_chain_causes_no_long_pause)
{
	check(VALIDATOR, run_attack, "mangle");
	check_returning_observer();
}

DIRECTED_TEST(a_misnamed_batch_causes_no_long_pause)
{
	check(VALIDATOR, run_attack, "misname");
}

DIRECTED_TEST(a_forged_transaction_causes_no_long_pause)
{
	check(VALIDATOR, run_attack, "forgery");
	check_returning_observer();
}

DIRECTED_TEST(a_flood_of_evidence_causes_no_long_pause)
{
	check(VALIDATOR, run_attack, "confessions");
}

DIRECTED_TEST(a_flood_of_requests_causes_no_long_pause)
{
	check(OBSERVER, run_attack, "questions");
}

DIRECTED_TEST(a_flood_of_invalid_votes_causes_no_long_pause)
{
	check(VALIDATOR, run_attack, "votes");
}

DIRECTED_TEST(a_validators_false_height_causes_no_long_pause)
{
	check(VALIDATOR, claim_height, &(uint64_t){1000000});
}

DIRECTED_TEST(an_observers_false_height_causes_no_long_pause)
{
	check(OBSERVER, claim_height, &(uint64_t){UINT64_MAX});
	check_returning_observer();
}
