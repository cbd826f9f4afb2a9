#include "tests/nodesim/crowd.h"

#include "node/state.h"
#include "tests/nodesim/clients.h"
#include "tests/nodesim/task.h"
#include "tests/nodesim/world.h"

#include <string.h>

/* A run needs eight ballots in one block. */
#define CROWD_MIN 10U
/* No further crowd arrives after this many ballots, to bound the CPU time. */
#define BALLOT_BUDGET 100U
/* A burst exceeds the first send window. */
#define BURST_TXS  400U
#define BURSTS_MAX 2U

static const struct secret_key *voters[CROWD_MAX];
static unsigned voter_count;
static bool is_generating;

static bool has_equal_members(void)
{
	return world.genesis.governance.value[PARAM_MEMBERS_EQUAL] != 0;
}

/* Proposals must pass as easily as before the next member was added. */
static void lower_quorums(void)
{
	struct genesis *g = &world.genesis;
	uint64_t members = 0;

	for (uint32_t i = 0; i < g->account_count; i++)
		members += g->accounts[i].stake;
	for (size_t type = 0; type < PROPOSAL_TYPES; type++) {
		uint64_t *quorum =
			&g->governance
				 .value[PARAM_GLOBALS + type * PARAM_TYPES +
					PARAM_TYPE_QUORUM_BP];

		*quorum -= *quorum / (members + 1);
	}
}

const struct secret_key *crowd_add_account(void)
{
	struct genesis *g = &world.genesis;
	uint8_t seed[SEED_BYTES] = {'c'};

	memcpy(seed + 1, &g->account_count, sizeof(g->account_count));

	const struct secret_key *key = secret_key_from_seed(seed);

	if (has_equal_members())
		lower_quorums();
	MUST(genesis_add_account(g, secret_key_public(key),
				 has_equal_members() ? 1 : 2 * TOKEN, 0, "",
				 NULL));
	return key;
}

void crowd_add_voters(unsigned count)
{
	MUST(count > CROWD_MAX);
	while (voter_count < count)
		voters[voter_count++] = crowd_add_account();
}

void crowd_plan(void)
{
	crowd_add_voters(!has_equal_members() && sim_one_in(6)
				 ? CROWD_MAX
				 : CROWD_MIN + (unsigned)sim_below(8));
}

/* Returns 0 if no proposal takes plain ballots. */
static uint32_t choose_proposal(const struct governance *g)
{
	uint32_t chosen = 0;
	unsigned matches = 0;

	for (uint32_t i = 1; i <= governance_proposal_count(g); i++) {
		const struct proposal *p = governance_proposal(g, i);

		if (p->state == STATE_VOTING && !proposal_is_hidden(p) &&
		    !proposal_is_election(p) && sim_one_in(++matches))
			chosen = i;
	}
	return chosen;
}

/* Nobody votes against, because the scenario needs proposals to pass. A ballot
 * with a long reason does not fit a run. */
static void cast(const struct secret_key *key, uint32_t proposal)
{
	static const uint8_t REASON[] = "As recommended by the working group";
	const struct ballot ballot = {
		.proposal = proposal,
		.choice = sim_one_in(4) ? CHOICE_ABSTAIN : CHOICE_FOR,
		.reason = {REASON, sim_one_in(16) ? sizeof(REASON) - 1 : 0}};

	clients_send_entered(
		key,
		&(struct payload){.kind = PAYLOAD_VOTE, .vote = {&ballot, 1}},
		sim_one_in(4) ? ADMIN_WAIT_ACCEPTED : ADMIN_WAIT_FINALIZED,
		HOUR);
}

bool crowd_vote(struct host *h)
{
	const struct node *n = host_enter(h);

	if (!n)
		return false;

	const uint32_t proposal = choose_proposal(ledger_governance(n->ledger));
	const uint64_t first = sim_below(voter_count);

	for (unsigned i = 0; proposal > 0 && i < voter_count; i++)
		cast(voters[(first + i) % voter_count], proposal);
	host_leave();
	return proposal > 0;
}

void crowd_burst(struct host *h)
{
	static unsigned bursts;

	if (voter_count < CROWD_MIN || bursts == BURSTS_MAX || !host_enter(h))
		return;
	bursts++;
	for (unsigned i = 0; i < BURST_TXS; i++)
		clients_send_ahead(voters[i % CROWD_MIN], i / CROWD_MIN);
	host_leave();
}

/* A crowd that returns soon replaces its ballots, or reuses their nonces. */
static void *generate(void *unused)
{
	unsigned sent = 0;

	while (is_generating && sent < BALLOT_BUDGET) {
		const bool has_voted = crowd_vote(&hosts[sim_below(HOSTS)]);

		sent += has_voted ? voter_count : 0;
		task_sleep(sim_below(has_voted && !sim_one_in(3) ? 20 * SECOND
								 : SECOND));
	}
	return NULL;
}

void crowd_generate(bool is_on)
{
	if (is_on && !is_generating)
		task_spawn(NULL, generate, NULL);
	is_generating = is_on;
}
