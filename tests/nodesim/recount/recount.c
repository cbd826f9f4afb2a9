/* The snapshot of each vote, and the comparison with the ledger's result. */
#include "tests/nodesim/recount/recount.h"

#include "governance/elections/definition.h"
#include "governance/elections/progress.h"
#include "governance/internal.h"
#include "tests/nodesim/oracle.h"
#include "tests/nodesim/recount/poll.h"

#include <stdlib.h>
#include <string.h>

static struct poll *polls[ORACLE_PROPOSALS_MAX];
static unsigned recounted;

unsigned recount_count(void)
{
	return recounted;
}

/* --- The snapshot --- */

static uint64_t square_root(wide square)
{
	uint64_t root = 0;

	for (uint64_t bit = UINT64_C(1) << 48; bit > 0; bit >>= 1) {
		if ((wide)(root + bit) * (root + bit) <= square)
			root += bit;
	}
	return root;
}

static bool is_in_snapshot(const struct edge *e, const struct snapshot *at)
{
	if (at->electorate_ms > 0 && e->recovery_ms >= at->electorate_ms)
		return false;
	return e->from <= at->height && at->height < e->until &&
	       at->time_ms < e->expires_ms;
}

/* SPEC governance 10.2. */
static void copy_delegations(struct poll *poll, uint32_t account,
			     const struct edges *edges,
			     const struct snapshot *at)
{
	struct poll_account *a = &poll->accounts[account];
	bool has_conditional = false;

	a->delegate = NO_ACCOUNT;
	for (uint32_t i = edges_owner(edges, account).first_out; i != EDGE_NONE;
	     i = edges->pool[i].next_out) {
		const struct edge *e = &edges->pool[i];

		if (!is_in_snapshot(e, at))
			continue;
		if (e->kind == DELEGATION_LIMITED) {
			a->limited[a->limited_count].delegate = e->target;
			a->limited[a->limited_count++].amount = e->amount;
		} else if (e->kind == DELEGATION_FULL) {
			a->delegate = has_conditional ? a->delegate : e->target;
		} else if (e->types >> (poll->proposal.type - 1) & 1) {
			a->delegate = e->target;
			has_conditional = true;
		}
	}
}

static bool is_same(struct power a, struct power b)
{
	return memcmp(&a, &b, sizeof(a)) == 0;
}

/* Except in a list vote, a base can include listed members who cannot vote,
 * with one vote each. SPEC authority 2.5. */
static void check_total(const struct poll *poll)
{
	const struct proposal *p = &poll->proposal;
	struct power_sum rest = p->total;

	EACH_ACCOUNT (a, poll) {
		rest.voters -= a->is_eligible;
		rest.power.tokens -= a->own.tokens;
		rest.power.quadratic -= a->own.quadratic;
		rest.power.reputation -= a->own.reputation;
	}

	const uint64_t expired = rest.voters;

	REQUIRE(expired <= (p->conditions.base_before_ms &&
					    !proposal_is_list_vote(p)
				    ? poll->count
				    : 0) &&
			is_same(rest.power,
				(struct power){expired, expired << 20, 0}),
		"recount: the total of vote %u is not the sum of its accounts",
		p->number);
}

/* A copy shows any later change that leaks into the ledger's snapshot. */
static void open_poll(const struct governance *g, const struct proposal *p)
{
	const uint32_t count = governance_account_count(g);
	struct poll *poll =
		mem_alloc(sizeof(*poll) + count * sizeof(*poll->accounts));
	static struct election_definition definition;
	struct snapshot at;

	free(polls[p->number]);
	polls[p->number] = poll;
	poll->proposal = *p;
	poll->count = count;
	proposal_snapshot(&at, p);
	for (uint32_t i = 0; i < count; i++) {
		struct poll_account *a = &poll->accounts[i];

		a->is_eligible =
			accounts_power_at(&g->accounts, i, &at, &a->own);
		a->own.quadratic = square_root((wide)a->own.tokens << 40);
		a->is_outside_base =
			a->is_eligible &&
			accounts_is_outside_base(&g->accounts, i, &at);
		copy_delegations(poll, i, &g->edges, &at);
	}
	check_total(poll);
	if (contents_election(entry_of(g, p->number), &definition))
		election_count_rules(&poll->rules, &definition);
	MUST(poll->rules.options > POLL_OPTIONS_MAX);
}

/* --- The result --- */

static void check_sums(const struct poll *poll, const struct proposal *p)
{
	for (uint32_t i = 0; i < RECORDED_CHOICES; i++) {
		const struct power_sum *own = &poll->tally.choice[i];
		const struct power_sum *stored = &p->tally.choice[i];

		REQUIRE(own->voters == stored->voters &&
				is_same(own->power, stored->power) &&
				is_same(poll->tally.carried[i],
					p->tally.carried[i]),
			"recount: choice %u of vote %u has %u ballots with "
			"stake %" PRIu64 " + %" PRIu64
			", instead of %u with %" PRIu64 " + %" PRIu64,
			i + 1, p->number, stored->voters, stored->power.tokens,
			p->tally.carried[i].tokens, own->voters,
			own->power.tokens, poll->tally.carried[i].tokens);
	}
	REQUIRE(poll->outside_base == p->conditions.outside_base,
		"recount: vote %u has %u voters outside its base, instead of "
		"%u",
		p->number, p->conditions.outside_base, poll->outside_base);
}

static void check_tally(const struct proposal *p,
			const struct governance_event *end)
{
	const enum proposal_reason stored =
		end->state == STATE_REJECTED ? p->reason : REASON_NONE;
	struct poll *poll = polls[p->number];

	REQUIRE(poll, "recount: vote %u ended without an opening", p->number);
	poll_collect_ballots(poll, end->from == STATE_DECRYPTING);
	poll_add_up(poll);
	check_sums(poll, p);
	REQUIRE(poll_verdict(poll) == stored,
		"recount: vote %u ended with reason %u, instead of %u",
		p->number, stored, poll_verdict(poll));
	recounted += tally_voters(&p->tally) > 0;
}

/* The result is that of the method without the withdrawn options. SPEC
 * elections 4.4. */
static void check_winners(const struct proposal *p,
			  const struct election_progress *stored)
{
	struct poll *poll = polls[p->number];

	for (uint32_t i = 0; i < poll->rules.options; i++) {
		poll->rules.tie_order[i] = stored->tie_order[i];
		poll->rules.withdrawn[i] =
			stored->shortfalls.reason[i] ||
			(p->election.office != OFFICE_NONE &&
			 !option_set_has(&p->election.consented, i));
	}

	const struct count_list winners = poll_winners(poll);
	const char *method = count_method_name(poll->rules.method);

	sim_log("vote %u: %u winners by %s", p->number, winners.count, method);
	REQUIRE(p->state == STATE_REJECTED
			? (p->reason == REASON_NO_WINNER) ==
				  (winners.count == 0)
			: winners.count == stored->winners.count &&
				  memcmp(winners.options,
					 stored->winners.options,
					 winners.count) == 0,
		"recount: election %u has other winners by %s", p->number,
		method);
}

static bool is_decision(const struct governance_event *e)
{
	return (e->from == STATE_VOTING || e->from == STATE_DECRYPTING) &&
	       (e->state == STATE_PASSED || e->state == STATE_REJECTED ||
		e->state == STATE_COUNTING || e->state == STATE_QUEUED);
}

void recount_on_block(const struct governance *g)
{
	size_t count = 0;
	const struct governance_event *events = governance_events(g, &count);

	for (size_t i = 0; i < count; i++) {
		const struct governance_event *e = &events[i];
		const struct proposal *p = governance_proposal(g, e->proposal);

		if (e->kind == EVENT_COUNTED)
			check_winners(
				p, governance_election_progress(g, p->number));
		if (e->kind != EVENT_STATE)
			continue;
		if (e->state == STATE_VOTING && p->state == STATE_VOTING)
			open_poll(g, p);
		else if (is_decision(e))
			check_tally(p, e);
	}
}
