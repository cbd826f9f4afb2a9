#include "tests/nodesim/payments.h"

#include "node/monitor/hooks.h"
#include "node/state.h"
#include "tests/nodesim/evm.h"
#include "tests/nodesim/task.h"
#include "tests/nodesim/world.h"

#define STEP_LIMIT (20 * SECOND)

struct payments payments;
static struct secret_key *treasurer;

/* --- Decisions --- */

void payments_plan(void)
{
	static const uint8_t SEED[SEED_BYTES] = "treasurer";
	struct genesis *g = &world.genesis;

	treasurer = secret_key_from_seed(SEED);
	MUST(genesis_add_account(g, secret_key_public(treasurer),
				 g->accounts[0].stake, 0, "", NULL));
	world_set("treasury.quorum_bp", 1);
	/* Under member protection, a payment also needs this quorum. */
	if (g->governance.value[PARAM_MEMBERS_EQUAL])
		world_set("standard.quorum_bp", 1);
	/* Votes that it misses must not ruin the account. */
	world_set("proposal.deposit", 0);
}

/* Returns NULL if no node responds. */
static const struct submission *send_anywhere(const struct payload *payload)
{
	const uint64_t first = sim_below(HOSTS);

	for (unsigned i = 0; i < HOSTS; i++) {
		const struct submission *s;

		if (!host_enter(&hosts[(first + i) % HOSTS]))
			continue;
		s = clients_send_entered(treasurer, payload,
					 ADMIN_WAIT_FINALIZED, HOUR);
		host_leave();
		return s;
	}
	return NULL;
}

static const struct payment *propose(enum payment_amount amount)
{
	const unsigned index = payments.count++;
	struct action action = {
		.kind = ACTION_TRANSFER,
		.transfer = {GATEWAY_CHAIN, .to = gateway_payee(index)}};
	const struct payload payload = {
		.kind = PAYLOAD_SUBMIT,
		.submit = {.type = TYPE_TREASURY,
			   .title = {(const uint8_t *)"Payment", 7},
			   .actions = {&action, 1}}};

	REQUIRE(index < GATEWAY_PAYEES, "set-up: too many payments");
	word_write_u64(&(struct writer){action.transfer.amount.b, U256_BYTES},
		       amount);
	payments.list[index].submission = send_anywhere(&payload);
	return &payments.list[index];
}

static void vote_for(const struct payment *p)
{
	struct ballot ballot = {p->submission->proposal, CHOICE_FOR};
	const struct payload payload = {.kind = PAYLOAD_VOTE,
					.vote = {&ballot, 1}};

	for (unsigned i = 0; i < 8 && p->state == STATE_VOTING; i++) {
		const struct submission *s = send_anywhere(&payload);

		if (AWAIT(s && s->height && !s->code, SECOND))
			return;
	}
}

static const struct payment *propose_and_vote(enum payment_amount amount)
{
	const struct payment *p = propose(amount);
	const struct submission *s = p->submission;

	AWAIT(!s || s->error || s->code || p->state == STATE_VOTING,
	      STEP_LIMIT);
	if (!s || p->state != STATE_VOTING)
		return NULL;
	vote_for(p);
	return p;
}

const struct payment *payments_pass(enum payment_amount amount)
{
	const struct payment *p = propose_and_vote(amount);

	return p && AWAIT(p->state == STATE_QUEUED, STEP_LIMIT) ? p : NULL;
}

const struct payment *payments_decide(enum payment_amount amount)
{
	const struct payment *p = propose_and_vote(amount);

	if (!p)
		return NULL;
	AWAIT(p->batches > 0 || p->state == STATE_REJECTED, STEP_LIMIT);
	return p->batches > 0 ? p : NULL;
}

void payments_plan_council(void)
{
	world.genesis.council =
		(struct council){1, {*secret_key_public(treasurer)}, 1, 1};
}

void payments_veto(const struct payment *p)
{
	send_anywhere(&(struct payload){
		.kind = PAYLOAD_VETO,
		.veto = {p->submission->proposal, {(const uint8_t *)"No", 2}}});
}

void payments_expect_stop(const struct payment *p)
{
	payments.list[p - payments.list].is_stopped = true;
}

unsigned payments_executed_count(void)
{
	unsigned count = 0;

	for (unsigned i = 0; i < payments.count; i++)
		count += payments.list[i].state == STATE_EXECUTED;
	return count;
}

/* --- Invariants --- */

static uint32_t proposal_of(const struct payment *p)
{
	return p->submission ? p->submission->proposal : 0;
}

static bool is_stopped(uint32_t proposal)
{
	for (unsigned i = 0; i < payments.count; i++)
		if (proposal_of(&payments.list[i]) == proposal)
			return payments.list[i].is_stopped;
	return false;
}

void payments_check(void)
{
	for (unsigned i = 0; i < payments.count; i++) {
		const struct payment *p = &payments.list[i];
		const unsigned paid = evm_latest()->payees[i].payments;

		REQUIRE(paid <= 1, "payments: proposal %u was paid twice",
			proposal_of(p));
		if (p->state == STATE_EXECUTED)
			REQUIRE(evm_finalised()->payees[i].payments == 1,
				"payments: proposal %u is executed, but no "
				"finalised EVM block has paid it",
				proposal_of(p));
		else
			REQUIRE(!paid || p->state == STATE_QUEUED,
				"payments: proposal %u was paid, but is %s",
				proposal_of(p), proposal_state_name(p->state));
	}
}

static void check_batch(const struct governance *g, const struct chain_batch *b)
{
	const enum chain_outcome outcome = b->settled.outcome;
	const bool is_last = governance_batch_of(g, b->proposal) == b;

	REQUIRE(b->nonce < GATEWAY_NONCES, "set-up: too many chain batches");
	REQUIRE(b->proposal, "payments: nobody decided chain batch %" PRIu64,
		b->nonce);
	REQUIRE(outcome == CHAIN_PENDING ||
			outcome == evm_finalised()->waits[b->nonce].outcome,
		"payments: the ledger has a false outcome of chain batch "
		"%" PRIu64,
		b->nonce);
	REQUIRE(outcome == CHAIN_PENDING || b->postponed ||
			is_stopped(b->proposal) ||
			!evm_finalised()->waits[b->nonce].was_revoked,
		"payments: the validators cancelled proposal %u while it was "
		"set aside",
		b->proposal);
	REQUIRE(is_last || outcome == CHAIN_CANCELLED ||
			outcome == CHAIN_FAILED,
		"payments: proposal %u is to be paid again, although chain "
		"batch %" PRIu64 " is %s",
		b->proposal, b->nonce,
		outcome == CHAIN_PENDING ? "pending" : "executed");
	REQUIRE(!is_last || outcome == CHAIN_PENDING ||
			governance_proposal(g, b->proposal)->state !=
				STATE_QUEUED,
		"payments: proposal %u stays queued after its settlement",
		b->proposal);
}

static void record_payment(const struct governance *g, struct payment *p)
{
	const struct proposal *vote = governance_proposal(g, proposal_of(p));

	if (vote->state != p->state)
		sim_log("payment proposal %u is %s %s", vote->number,
			proposal_state_name(vote->state),
			proposal_reason_text(vote->reason));
	p->state = vote->state;
	p->batches = 0;
	for (uint64_t n = 0; n < payments.chain.next_nonce; n++) {
		const struct chain_batch *b =
			governance_batch(g, GATEWAY_CHAIN, n);

		p->batches += b->proposal == proposal_of(p);
	}
}

static void record_signers(const struct governance *g)
{
	struct chain_member members[LIMIT_VALIDATORS];
	const uint32_t count = governance_chain_members(g, members);

	if (count > 0)
		chain_members_hash(&payments.signers, members, count);
}

void payments_on_block(const struct governance *g)
{
	const struct chain_state *c = governance_chain(g, GATEWAY_CHAIN);
	const struct chain_batch *first;

	if (!treasurer)
		return;
	payments.needs_reputation =
		governance_param_type(governance_params(g), TYPE_TREASURY,
				      PARAM_TYPE_MECHANISM) ==
		MECHANISM_REPUTATION;
	record_signers(g);
	if (!c || !c->open)
		return;
	REQUIRE(payments.chain.open ||
			hash_equal(&payments.signers, &evm.genesis.members),
		"bridge: the chain opened with a gateway of other signers");
	payments.chain = *c;
	first = governance_batch(g, c->id, c->settled);
	payments.deadline_s = first ? first->deadline_s : 0;
	payments.is_postponed = first && first->postponed;
	for (uint64_t n = 0; n < c->next_nonce; n++)
		check_batch(g, governance_batch(g, c->id, n));
	for (unsigned i = 0; i < payments.count; i++) {
		if (proposal_of(&payments.list[i]))
			record_payment(g, &payments.list[i]);
	}
	payments_check();
}

/* Nobody steals keys or funds, so every other alert is a false alarm. */
WRAP(monitor_on_chain_alert);
void wrap_monitor_on_chain_alert(struct node *n, const char *kind)
{
	REQUIRE(!treasurer || strcmp(kind, "batch-held") == 0 ||
			strcmp(kind, "gateway-frozen") == 0,
		"bridge: %s raised the false alarm %s", sim.host->name, kind);
	real_monitor_on_chain_alert(n, kind);
}
