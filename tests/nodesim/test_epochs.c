/* Directed tests of consensus epoch transitions. */
#include "node/api/backend.h"
#include "tests/nodesim/directed.h"
#include "tests/nodesim/latency.h"

#define WEIGHT 100u

/* The ballot of the probe account decides a vote on validators. The tests time
 * their faults by its planned end. */
static void start_with_short_votes(void)
{
	plan();
	for (unsigned i = 0; i < FOUNDERS; i++)
		world.genesis.validators[i].weight = WEIGHT;
	world.genesis.accounts[world.genesis.account_count - 1].stake *= 1000;
	world_set("vote.early_end", 0);
	world_set("constitutional.delay_ms", 0);
	world_set("constitutional.voting_ms", 3000);
	world_set("constitutional.timelock_ms", 0);
	world_set("consensus.heartbeat_ms", HOUR / MS);
	start();
}

static const struct submission *execute(const struct payload *payload)
{
	const struct submission *s = clients_send(
		hosts, world.probe_key, payload, ADMIN_WAIT_FINALIZED, HOUR);

	latency_of(s);
	EXPECT(s->code == ERR_OK);
	return s;
}

/* Vote for a new weight, and return `lead` before the vote ends. */
static void decide_weight(const struct host *h, uint64_t weight, uint64_t lead)
{
	const struct action action = {.kind = ACTION_VALIDATORS,
				      .validators = {*host_key(h), weight}};
	const struct payload motion = {
		.kind = PAYLOAD_SUBMIT,
		.submit = {.type = TYPE_CONSTITUTIONAL,
			   .title = {(const uint8_t *)"Weight", 6},
			   .actions = {.list = &action, .count = 1}},
	};
	const struct ballot ballot = {execute(&motion)->proposal, CHOICE_FOR};
	const struct vote_times *vote = oracle_vote(ballot.proposal);

	EXPECT(AWAIT(vote->planned_end_ms, MINUTE));
	execute(&(struct payload){.kind = PAYLOAD_VOTE, .vote = {&ballot, 1}});
	task_sleep((vote->planned_end_ms - sim_wall_ms()) * MS - lead);
}

static bool is_in_epoch(struct host *h, uint32_t epoch)
{
	struct node *n = host_enter(h);
	struct admin_status status = {0};

	if (!n)
		return false;
	NODE_BACKEND.status(n, &status);
	host_leave();
	return status.epoch == epoch;
}

static void check_epoch(uint32_t epoch)
{
	EACH_NODE (h)
		EXPECT(!h->is_enabled ||
		       AWAIT(is_in_epoch(h, epoch), 5 * SECOND));
}

DIRECTED_TEST(new_weights_take_effect_without_a_pause)
{
	const struct validator_set *set = &oracle.validators;

	start_with_short_votes();
	for (uint32_t epoch = 1; epoch <= 5; epoch++) {
		struct host *h = &hosts[epoch % FOUNDERS];

		decide_weight(h, WEIGHT + epoch, 100 * MS);
		EXPECT(set->epoch == epoch - 1);
		for (unsigned i = 0; i < 8; i++)
			EXPECT(latency_of(clients_probe(
				       &hosts[i % FOUNDERS])) <= 200 * MS);
		EXPECT(set->epoch == epoch);
		EXPECT(set->list[validator_set_find(set, host_key(h))].weight ==
		       WEIGHT + epoch);
		check_epoch(epoch);
	}
	liveness_check_checkpoints();
}

/* The kills move through the transition, from before its first block to after
 * its last. */
static void check_kills(unsigned count)
{
	unsigned early_kills = 0;
	const unsigned rounds = 10;

	start_with_short_votes();
	for (uint32_t epoch = 1; epoch <= rounds; epoch++) {
		const struct submission *s;

		decide_weight(hosts, WEIGHT + epoch, 55 * MS);
		s = have_accepted(hosts, HOUR);
		task_sleep(4 * MS * epoch);
		early_kills += !is_in_epoch(hosts, epoch);
		for (unsigned i = 0; i < count; i++)
			host_kill(&hosts[(epoch + i) % FOUNDERS]);
		if (count == 1)
			check_epoch(epoch);
		faults_end(NULL);
		check_epoch(epoch);
		EXPECT(liveness_check_finality() && s->height);
	}
	EXPECT(early_kills > 0 && early_kills < rounds);
	liveness_check_checkpoints();
}

DIRECTED_TEST(an_epoch_begins_although_a_validator_is_killed)
{
	check_kills(1);
}

DIRECTED_TEST(an_epoch_begins_although_all_validators_are_killed)
{
	check_kills(FOUNDERS);
}

/* Descendants of an epoch's last block can have finalizations, although they
 * are discarded. The test reports such a height as consensus would. */
DIRECTED_TEST(a_discarded_finalization_does_not_halt_the_next_epoch)
{
	plan();
	start();
	sync_behind(host_enter(&hosts[1]), oracle.height + 100);
	host_leave();
	leave(&hosts[3]);
	EXPECT(liveness_check_finality());
}
