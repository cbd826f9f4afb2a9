#include "tests/nodesim/oracle.h"

#include "node/state.h"
#include "tests/nodesim/clients.h"
#include "tests/nodesim/holds.h"
#include "tests/nodesim/payments.h"
#include "tests/nodesim/recount/recount.h"
#include "tests/nodesim/sealed.h"
#include "tests/nodesim/sign_log.h"
#include "tests/nodesim/world.h"

#define HEIGHTS_MAX 50000u

struct oracle oracle;

/* The checksum of all records stands for the state root between checkpoints,
 * because computing a root would change the node that is being observed. */
static struct {
	struct hash digest, results_root, checkpoint;
	uint64_t checksum, time_ms;
	bool is_waived;
	bool is_checkpoint;
} blocks[HEIGHTS_MAX];

static struct vote_times votes[ORACLE_PROPOSALS_MAX];

/* The statements that one validator has sent for one view. */
static struct signed_view {
	uint64_t epoch_and_view[2];
	struct statement of_kind[VOTE_FINALIZE + 1];
	UT_hash_handle hh;
} * signed_views[HOSTS];

const struct vote_times *oracle_vote(uint32_t proposal)
{
	return &votes[proposal];
}

bool oracle_has_block(uint64_t height, const struct hash *digest)
{
	return hash_equal(&blocks[height].digest, digest);
}

bool oracle_is_checkpoint(uint64_t height)
{
	return blocks[height].is_checkpoint && !blocks[height].is_waived;
}

void oracle_waive_checkpoint(uint64_t height)
{
	blocks[height].is_waived = true;
}

bool oracle_is_validator(const struct host *h)
{
	return validator_set_find(&oracle.validators, host_key(h)) <
	       oracle.validators.count;
}

unsigned oracle_validator_hosts(void)
{
	unsigned members = 0;

	EACH_NODE (h)
		members |= oracle_is_validator(h) ? host_bit(h) : 0;
	return members;
}

bool oracle_is_quorum(unsigned members)
{
	const struct validator_set *set = &oracle.validators;
	uint64_t total = 0, present = 0;

	for (uint32_t i = 0; i < set->count; i++) {
		total += set->list[i].weight;
		if (members >> host_with_key(&set->list[i].key)->identity & 1)
			present += set->list[i].weight;
	}
	return 3 * present > 2 * total;
}

static void record_votes(const struct governance *g)
{
	const uint32_t count = governance_proposal_count(g);

	REQUIRE(count < ORACLE_PROPOSALS_MAX, "set-up: too many proposals");
	for (uint32_t number = 1; number <= count; number++) {
		const struct proposal *p = governance_proposal(g, number);
		struct vote_times *v = &votes[number];

		if (p->state == STATE_VOTING && v->planned_end_ms == 0)
			v->planned_end_ms = p->voting_end_ms;
		if (p->state != STATE_VOTING && p->snapshot_height > 0 &&
		    v->closed_ms == 0)
			v->closed_ms = sim_wall_ms();
	}
}

static void record_block(struct ledger *l, const struct ledger_update *up)
{
	const struct governance *g = ledger_governance(l);
	const uint32_t epoch = up->block.epoch + up->block.seals;
	const uint64_t height = up->block.height;

	REQUIRE(height < HEIGHTS_MAX, "pace: more than %u blocks", HEIGHTS_MAX);
	sim_log("block %" PRIu64 ": epoch %u, view %" PRIu64 "%s", height,
		up->block.epoch, up->block.view,
		up->checkpoint_due ? ", checkpoint" : "");
	blocks[height].digest = up->block.digest;
	blocks[height].time_ms = up->block.time_ms;
	blocks[height].results_root = up->results_root;
	blocks[height].checksum = statetree_checksum(ledger_tree(l));
	blocks[height].is_checkpoint = up->checkpoint_due;
	if (up->checkpoint_due)
		oracle.checkpoint_height = height;
	oracle.height = height;
	oracle.heartbeat_ms =
		ledger_params(l)->value[NETWORK_CONSENSUS_HEARTBEAT_MS];
	oracle.protocol = governance_protocol(g, height + 1);
	oracle.validators = *governance_validators(g, epoch);
	oracle.has_next_validators =
		governance_validators(g, epoch + 1) != NULL;
	record_votes(g);
	sealed_on_block(g, &up->block);
	for (size_t i = 0; i < up->result_count; i++)
		clients_on_result(height, &up->results[i]);
	recount_on_block(g);
	payments_on_block(g);
}

/* Sign logs and peers may supply blocks after a restore, so only the first
 * different block shows the extent of the loss. */
static bool begins_rollback(const struct ledger_block *block)
{
	return oracle.may_lose_from > 0 && oracle.lost.height == 0 &&
	       block->height >= oracle.may_lose_from &&
	       block->height <= oracle.height &&
	       !hash_equal(&blocks[block->height].digest, &block->digest);
}

static void abandon_blocks(uint64_t first)
{
	sim_log("blocks %" PRIu64 " to %" PRIu64 " are lost", first,
		oracle.height);
	oracle.lost.height = first;
	oracle.lost.from_ms = blocks[first].time_ms;
	oracle.lost.until_ms = blocks[oracle.height].time_ms;
	for (; oracle.height >= first; oracle.height--)
		memset(&blocks[oracle.height], 0, sizeof(*blocks));
	memset(votes, 0, sizeof(votes));
	clients_on_rollback(first);
	sealed_on_rollback(first);
}

WRAP(ledger_block_end);
void wrap_ledger_block_end(struct ledger *l, struct ledger_update *up,
			   const struct ledger_sink *sink)
{
	uint64_t height;

	real_ledger_block_end(l, up, sink);
	if (sim.host->is_forking)
		return;
	height = up->block.height;
	if (begins_rollback(&up->block)) {
		abandon_blocks(height);
		oracle.unrecorded_rollbacks +=
			governance_protocol(ledger_governance(l), height) <
			PROTOCOL_HISTORY_GAPS;
	}
	if (height > oracle.height)
		record_block(l, up);
	REQUIRE(hash_equal(&blocks[height].digest, &up->block.digest),
		"agreement: %s applied another block %" PRIu64, sim.host->name,
		height);
	REQUIRE(blocks[height].checksum == statetree_checksum(ledger_tree(l)) &&
			hash_equal(&blocks[height].results_root,
				   &up->results_root),
		"agreement: %s has another state after block %" PRIu64,
		sim.host->name, height);
}

static void compare_checkpoint(uint64_t height, const struct hash *digest)
{
	REQUIRE(height <= oracle.height &&
			hash_equal(&blocks[height].checkpoint, digest),
		"agreement: %s has another checkpoint %" PRIu64, sim.host->name,
		height);
}

WRAP(ledger_checkpoint);
bool wrap_ledger_checkpoint(struct ledger *l, struct checkpoint *out)
{
	struct hash digest;

	if (!real_ledger_checkpoint(l, out))
		return false;
	if (sim.host && sim.host->is_forking)
		return true;
	checkpoint_digest(&digest, &world.genesis_hash, out);
	if (hash_is_zero(&blocks[out->height].checkpoint))
		blocks[out->height].checkpoint = digest;
	compare_checkpoint(out->height, &digest);
	return true;
}

static const struct host *voter_host(const struct node *n, uint32_t epoch,
				     uint32_t voter)
{
	const struct validator_set *set =
		governance_validators(ledger_governance(n->ledger), epoch);

	REQUIRE(set && voter < set->count,
		"signing: %s names an unknown validator", sim.host->name);
	return host_with_key(&set->list[voter].key);
}

WRAP(evidence_keep);
void wrap_evidence_keep(struct node *n, const struct evidence *e)
{
	const struct host *signer = voter_host(n, e->epoch, e->signer);

	REQUIRE(signer->is_byzantine || signer->confirmations > 0,
		"blame: %s has evidence %s against %s in view %" PRIu64,
		sim.host->name, evidence_kind_name(e->kind), signer->name,
		e->view);
	oracle.evidence++;
	real_evidence_keep(n, e);
}

static void record_statement(const struct statement *s, uint32_t voter,
			     const struct signature *signature)
{
	const uint64_t key[2] = {s->epoch, s->view};
	struct signed_view **table = &signed_views[sim.host->identity], *v;
	enum evidence_kind conflict;

	if (voter_host(sim.host->node, s->epoch, voter) != sim.host)
		return;
	sign_log_on_sent(s, signature);
	holds_on_statement(s);
	HASH_FIND(hh, *table, key, sizeof(key), v);
	if (!v) {
		v = mem_alloc(sizeof(*v));
		memcpy(v->epoch_and_view, key, sizeof(key));
		HASH_ADD(hh, *table, epoch_and_view, sizeof(key), v);
	}
	for (size_t i = 0; i < COUNT(v->of_kind); i++)
		REQUIRE(!v->of_kind[i].kind ||
				!evidence_conflict(&v->of_kind[i], s,
						   &conflict),
			"signing: %s sent %s in view %" PRIu64, sim.host->name,
			evidence_kind_name(conflict), s->view);
	v->of_kind[s->kind] = *s;
}

static void record_proposal(struct bytes body)
{
	struct statement s = {.kind = VOTE_PROPOSAL};
	struct wire_proposal proposal;
	struct block_header header;
	struct arena arena;
	struct reader r;

	wire_arena_init(&arena, body.size);
	MUST(wire_decode_proposal(&proposal, &arena, body, NULL));
	reader_init(&r, proposal.header.data, proposal.header.size);
	block_header_read(&r, &header);
	arena_fini(&arena);
	s.epoch = header.epoch;
	s.view = header.view;
	block_digest(&s.digest, &world.genesis_hash, &header);
	record_statement(&s, header.proposer, &proposal.signature);
}

void oracle_on_message(uint8_t kind, struct bytes body)
{
	struct checkpoint_vote checkpoint;
	struct vote vote;
	struct reader r;

	/* A node that is starting has no peers yet. */
	if (sim.host->is_byzantine || sim.host->is_forking || !sim.host->node)
		return;
	reader_init(&r, body.data, body.size);
	if (kind == WIRE_PROPOSAL) {
		record_proposal(body);
	} else if (kind == WIRE_VOTE) {
		vote_read(&r, &vote);
		record_statement(&vote.what, vote.voter, &vote.signature);
	} else if (kind == WIRE_CHECKPOINT_VOTE) {
		checkpoint_vote_read(&r, &checkpoint);
		compare_checkpoint(checkpoint.height, &checkpoint.digest);
	}
}

void oracle_forget_statements(const struct host *h)
{
	signed_views[h->identity] = NULL;
}
