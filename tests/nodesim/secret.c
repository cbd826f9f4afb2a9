#include "tests/nodesim/secret.h"

#include "governance/hidden/secret.h"
#include "tests/nodesim/directed.h"

#include <string.h>

#define CAST_INTERVAL (2 * MS)

static struct secret_key *voters[SECRET_MEMBERS_MAX];
static uint32_t voter_count;

void secret_plan(uint32_t count)
{
	world_plan(PRESET_MEMBERS, PROTOCOL_VERSION, FOUNDERS);
	world_set("epoch.length_ms", 24 * HOUR / MS);
	world_set("standard.delay_ms", 0);
	world_set("standard.voting_ms", 10000 + 2 * CAST_INTERVAL / MS * count);
	world_set("standard.quorum_bp", 1);
	world_set("trustee.round_ms", MINUTE / MS);
	world_set("trustee.wait_ms", SEALED_LONG_WAIT_MS);
	world_set("trustee.work_per_ms", 4);
	voter_count = count;
	for (uint32_t i = 0; i < count; i++) {
		uint8_t seed[SEED_BYTES] = {'v'};

		memcpy(seed + 1, &i, sizeof(i));
		voters[i] = secret_key_from_seed(seed);
		MUST(genesis_add_account(&world.genesis,
					 secret_key_public(voters[i]), 1, 0, "",
					 NULL));
	}
}

/* The three choices get different totals. */
static enum choice choice_of(uint32_t voter)
{
	static const enum choice CYCLE[] = {CHOICE_FOR,	    CHOICE_AGAINST,
					    CHOICE_FOR,	    CHOICE_FOR,
					    CHOICE_ABSTAIN, CHOICE_AGAINST};

	return CYCLE[voter % COUNT(CYCLE)];
}

const struct sealed_vote *secret_hold_vote(void)
{
	const struct submission *s = clients_send(
		hosts, voters[0], &SECRET_MOTION, ADMIN_WAIT_FINALIZED, HOUR);

	EXPECT(AWAIT(s->answered, MINUTE) && s->proposal);

	const struct sealed_vote *vote = sealed_vote(s->proposal);

	EXPECT(AWAIT(vote->proposal.state == STATE_VOTING, LIVENESS_LIMIT));
	task_sleep(SECOND);
	for (uint32_t i = 0; i < voter_count; i++) {
		EXPECT(host_enter(hosts));
		sealed_cast_as(voters[i], s->proposal, choice_of(i));
		host_leave();
		task_sleep(CAST_INTERVAL);
	}
	EXPECT(AWAIT(vote->ballots == voter_count, MINUTE));
	return vote;
}

void secret_expect_result(const struct sealed_vote *vote)
{
	uint32_t totals[CHOICES] = {0};

	EXPECT(AWAIT(vote->trustees.phase == HIDDEN_ENDED, HOUR));
	EXPECT(vote->trustees.opened == voter_count);
	for (uint32_t i = 0; i < voter_count; i++)
		totals[choice_of(i) - 1]++;
	for (uint32_t i = 0; i < CHOICES; i++)
		EXPECT(vote->proposal.tally.choice[i].voters == totals[i]);
	sealed_check_liveness();
}
