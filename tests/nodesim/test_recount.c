/* Votes with many ballots and delegations, which the oracle recounts. */
#include "governance/elections/definition.h"
#include "governance/elections/progress.h"
#include "governance/voting/marks.h"
#include "tests/nodesim/crowd.h"
#include "tests/nodesim/directed.h"
#include "tests/nodesim/recount/recount.h"

#define VOTERS	16U
#define OPTIONS 6U
#define METHODS (COUNT_EQUAL_SHARES + 1U)

static const struct secret_key *voters[VOTERS];

static void transact(const struct secret_key *key, const struct payload *p)
{
	const struct submission *s =
		clients_send(hosts, key, p, ADMIN_WAIT_FINALIZED, HOUR);

	EXPECT(AWAIT(s->answered, MINUTE));
	REQUIRE(!s->error && !s->code, "set-up: tx %u failed with %s",
		clients_number(s), error_name(s->error ? s->error : s->code));
}

/* Random delegates give chains and cycles. */
static void delegate(unsigned from, enum delegation_kind kind)
{
	const uint64_t to = (from + 1 + sim_below(VOTERS - 1)) % VOTERS;
	struct payload p = {.kind = PAYLOAD_DELEGATE};

	p.delegate.kind = kind;
	p.delegate.has_target = true;
	p.delegate.target = *secret_key_public(voters[to]);
	if (kind == DELEGATION_CONDITIONAL)
		p.delegate.types =
			1 + (uint32_t)sim_below(DELEGATION_TYPES_ALL);
	if (kind == DELEGATION_LIMITED)
		p.delegate.amount = (1 + sim_below(90000)) * TOKEN;
	transact(voters[from], &p);
}

static void call_election(enum count_method method)
{
	struct election_definition d = {method, .option_count = OPTIONS};
	struct action action;
	struct arena arena;
	const struct payload p = {
		.kind = PAYLOAD_SUBMIT,
		.submit = {.type = TYPE_STANDARD,
			   .title = {(const uint8_t *)"Election", 8},
			   .actions = {&action, 1}},
	};

	if (count_method_is_budget(method))
		d.budget = 20;
	else
		d.seats = method == COUNT_IRV ? 1 : 3;
	d.max_score = method == COUNT_SCORE ? OPTIONS : 0;
	d.points = method == COUNT_POINTS ? OPTIONS * OPTIONS : 0;
	for (unsigned i = 0; i < OPTIONS; i++) {
		d.options[i].label =
			(struct bytes){(const uint8_t *)"ABCDEF" + i, 1};
		d.options[i].cost = d.budget ? 1 + sim_below(12) : 0;
	}
	arena_init(&arena, LIMIT_DECODE_BYTES);
	MUST(election_pack(&action, &arena, &d, NULL));
	transact(voters[method], &p);
	arena_fini(&arena);
}

static struct bytes random_marks(uint8_t *buffer, enum count_method method)
{
	const bool approves =
		method == COUNT_APPROVAL || count_method_is_budget(method);
	const size_t count =
		method == COUNT_SINGLE ? 1 : 1 + sim_below(OPTIONS);
	struct count_mark marks[OPTIONS] = {0};
	struct bytes encoded;

	for (uint32_t i = 0; i < OPTIONS; i++) {
		const uint64_t other = sim_below(i + 1);

		marks[i].option = marks[other].option;
		marks[other].option = i;
		marks[i].value = approves ? 1 : i + 1;
	}
	MUST(marks_encode(&encoded, buffer, marks, count, NULL));
	return encoded;
}

static const struct governance *state(void)
{
	return ledger_governance(hosts->node->ledger);
}

static void vote_in_all(const struct secret_key *key)
{
	static uint8_t buffers[METHODS][MARKS_BYTES_MAX];
	struct ballot ballots[METHODS];

	for (uint32_t i = 0; i < METHODS; i++)
		ballots[i] = (struct ballot){
			i + 1, CHOICE_FOR, .has_id = true,
			.id = governance_proposal(state(), i + 1)->id,
			.marks =
				random_marks(buffers[i], (enum count_method)i)};
	transact(key, &(struct payload){.kind = PAYLOAD_VOTE,
					.vote = {ballots, METHODS}});
}

static void plan_voters(enum mechanism mechanism)
{
	struct genesis *g = &world.genesis;

	world_plan(mechanism == MECHANISM_HEADS ? PRESET_MEMBERS : PRESET_NONE,
		   PROTOCOL_VERSION, 1);
	for (unsigned i = 0; i < VOTERS; i++) {
		voters[i] = crowd_add_account();
		if (mechanism == MECHANISM_HEADS)
			continue;
		g->accounts[g->account_count - 1].stake =
			200000 * TOKEN + sim_below(900000 * TOKEN);
		g->accounts[g->account_count - 1].reputation =
			sim_below(300 * POINT);
	}
	if (mechanism != MECHANISM_HEADS)
		world_set("standard.mechanism", mechanism);
	world_set("standard.carry_cap_bp", 1000);
	world_set("standard.quorum_bp", 1);
	world_set("standard.voting_ms", 20000);
}

/* Some voters replace their ballots, and about a third cast none. */
static void elect_by_every_method(enum mechanism mechanism)
{
	const unsigned kinds = mechanism == MECHANISM_HEADS ? 2 : 3;

	plan_voters(mechanism);
	world_found();
	EXPECT(liveness_check_finality());
	for (unsigned i = 0; i < 2 * VOTERS; i++)
		delegate(i / 2, (enum delegation_kind)(1 + sim_below(kinds)));
	for (unsigned i = 0; i < METHODS; i++)
		call_election((enum count_method)i);
	EXPECT(AWAIT(oracle_vote(METHODS)->planned_end_ms, MINUTE));
	for (unsigned i = 0; i < VOTERS; i++)
		vote_in_all(voters[sim_below(VOTERS)]);
	for (uint32_t i = 1; i <= METHODS; i++)
		EXPECT(AWAIT(
			governance_election_progress(state(), i)->winners.count,
			LIVENESS_LIMIT));
	finalise(hosts, 1);
	EXPECT(recount_count() == METHODS);
}

DIRECTED_TEST(elections_by_stake_match_the_recount)
{
	elect_by_every_method(MECHANISM_TOKEN);
}

DIRECTED_TEST(elections_by_quadratic_power_match_the_recount)
{
	elect_by_every_method(MECHANISM_QUADRATIC);
}

DIRECTED_TEST(elections_by_reputation_match_the_recount)
{
	elect_by_every_method(MECHANISM_REPUTATION);
}

DIRECTED_TEST(elections_by_hybrid_power_match_the_recount)
{
	elect_by_every_method(MECHANISM_HYBRID);
}

DIRECTED_TEST(elections_by_members_match_the_recount)
{
	elect_by_every_method(MECHANISM_HEADS);
}
