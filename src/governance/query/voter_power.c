#include "governance/query/voter_power.h"

#include "governance/authority/roll.h"
#include "governance/hidden/internal.h"
#include "governance/hidden/proxy_ballots.h"
#include "governance/members/members.h"
#include "governance/proposals/minutes.h"
#include "governance/voting/cast.h"

#include <stdlib.h>

static uint64_t min_stake(const struct governance *g)
{
	return g->accounts.vote_min_stake;
}

/* The delegation graph for a vote that opens at the given time, assuming no
 * further changes. */
static struct carry_graph graph_of_now(const struct governance *g,
				       uint64_t time_ms)
{
	return (struct carry_graph){
		.accounts = &g->accounts,
		.edges = &g->edges,
		.at = {.height = EDGE_SUSPENDED - 1,
		       .time_ms = time_ms,
		       .vote_min_stake = min_stake(g),
		       .epoch = power_snapshot_epoch(g)},
	};
}

struct holding governance_holding(const struct governance *g, uint32_t account)
{
	const struct governance_account *a = governance_account(g, account);
	struct holding out = {a->power.tokens, a->eligible, false};

	if (!governance_holder(g, account))
		return out;
	out.is_unknown = !governance_current_power(g, account, &out.stake);
	if (!out.is_unknown)
		out.scale = governance_current_reading(g, account)->point.scale;
	out.is_eligible =
		!out.is_unknown && !a->excluded && out.stake >= min_stake(g);
	return out;
}

/* ---- Obstacles ---- */

static struct obstacle holder_obstacle(const struct holder *holder,
				       uint32_t reading, uint64_t minimum)
{
	const uint64_t needed = minimum > 0 ? minimum : 1;
	uint64_t power = 0;

	if (!holder_power_in(holder, reading, &power))
		return (struct obstacle){.kind = OBSTACLE_POWER_UNKNOWN};
	if (power >= needed)
		return (struct obstacle){.kind = OBSTACLE_NONE};
	return (struct obstacle){.kind = OBSTACLE_TOO_LITTLE_STAKE,
				 .stake = needed - power};
}

/* The account's mature stake gives it no weight. */
static struct obstacle stake_obstacle(const struct governance *g,
				      uint32_t account)
{
	const struct governance_account *a = governance_account(g, account);
	uint64_t needed = a->eligible || min_stake(g) == 0 ? 1 : min_stake(g);
	uint64_t stake = a->power.tokens;
	uint32_t count;
	const struct stake_lot *lots = governance_lots(g, account, &count);

	for (uint32_t i = 0; i < count; i++) {
		stake += lots[i].amount;
		if (stake >= needed)
			return (struct obstacle){.kind = OBSTACLE_MATURING,
						 .until_ms = lots[i].mature_ms};
	}
	return (struct obstacle){.kind = OBSTACLE_TOO_LITTLE_STAKE,
				 .stake = needed > stake ? needed - stake : 0};
}

static enum obstacle_kind register_obstacle(const struct governance *g,
					    uint32_t account)
{
	switch (governance_member_state(g, account)) {
	case MEMBER_ACTIVE:
		return OBSTACLE_NONE;
	case MEMBER_INVITED:
		return OBSTACLE_INVITED;
	case MEMBER_EXCLUDED:
		return OBSTACLE_EXCLUDED;
	case MEMBER_EXPIRED:
		if (links_are_separate(g) &&
		    governance_profile(g, account)->standing_ms >
			    g->accounts.listed_after_ms)
			return OBSTACLE_NO_LINK;
		break;
	case MEMBER_LEFT:
	case MEMBER_WITHDRAWN:
	case MEMBER_OUTSIDE:
		break;
	}
	return OBSTACLE_NO_MEMBER;
}

struct obstacle governance_obstacle(const struct governance *g,
				    uint32_t account)
{
	const struct governance_account *a = governance_account(g, account);
	enum obstacle_kind kind = register_obstacle(g, account);
	const struct holder *holder = governance_holder(g, account);

	if (holder && kind == OBSTACLE_NONE)
		return holder_obstacle(holder, power_snapshot_epoch(g),
				       min_stake(g));
	if (kind != OBSTACLE_NONE || (a->eligible && !power_is_zero(&a->power)))
		return (struct obstacle){.kind = kind};
	return stake_obstacle(g, account);
}

/* The reason why an account has no weight in this vote. */
static struct obstacle vote_obstacle(const struct governance *g,
				     const struct rules *rules,
				     const struct snapshot *at,
				     uint32_t account)
{
	const struct governance_account *a = governance_account(g, account);
	const struct holder *holder = governance_holder(g, account);

	if (register_obstacle(g, account) != OBSTACLE_NONE)
		return governance_obstacle(g, account);
	if (holder)
		return holder_obstacle(holder, at->epoch, at->vote_min_stake);
	if (a->eligible &&
	    tally_weight(rules, &governance_total(g)->power, &a->power) > 0)
		return (struct obstacle){.kind = OBSTACLE_CAME_LATER};
	if (rules->mechanism == MECHANISM_REPUTATION ||
	    (rules->mechanism == MECHANISM_HYBRID && rules->weight_tokens == 0))
		return (struct obstacle){.kind = OBSTACLE_NO_REPUTATION};
	return stake_obstacle(g, account);
}

uint64_t governance_probation_end_ms(const struct governance *g,
				     uint32_t account)
{
	const uint64_t joined_ms = governance_profile(g, account)->joined_ms;

	return roll_entry_ms(g, joined_ms > 0 ? joined_ms : g->advance.time_ms);
}

uint64_t governance_key_wait_end_ms(const struct governance *g,
				    const struct proposal *p, uint32_t account)
{
	return governance_voting_former_key(g, p, account)
		       ? roll_entry_ms(g, latest_recovery(g, account)->due_ms)
		       : 0;
}

bool governance_awaits_power(const struct governance *g,
			     const struct proposal *p, uint32_t account)
{
	const struct holder *holder = governance_holder(g, account);
	uint64_t unused = 0;

	return holder && p->state == STATE_VOTING &&
	       governance_member_state(g, account) == MEMBER_ACTIVE &&
	       !holder_power_in(holder, p->snapshot_epoch, &unused);
}

/* With its current key, with a former key, or after accepting a link. */
static bool has_access(const struct governance *g, const struct proposal *p,
		       uint32_t account)
{
	const struct eligibility e = eligibility_of(g, p, account, KEY_CURRENT);

	return e.counts &&
	       (e.verdict == VOTER_ADMITTED || e.verdict == VOTER_MUST_ACCEPT ||
		e.former_key ||
		(e.verdict == VOTER_NEEDS_LINK && proposal_is_list_vote(p) &&
		 governance_member_state(g, account) == MEMBER_EXPIRED));
}

bool governance_can_still_vote(const struct governance *g,
			       const struct proposal *p, uint32_t account)
{
	return governance_awaits_power(g, p, account) ||
	       (!governance_ballot_of(g, p->number, account, NULL) &&
		has_access(g, p, account));
}

/* ---- Lent and borrowed ---- */

bool governance_is_represented(const struct governance *g,
			       const struct proposal *p, uint32_t account)
{
	return p->state == STATE_VOTING &&
	       edges_owner(&g->edges, account).first_out != EDGE_NONE &&
	       !governance_ballot_of(g, p->number, account, NULL) &&
	       governance_ballot_weight(g, p, account) > 0 &&
	       governance_left_weight(g, p, account) == 0;
}

bool governance_reach(const struct governance *g, struct reach *out,
		      uint32_t account, uint64_t time_ms)
{
	static const struct carry NO_BALLOTS;
	struct carry_graph graph = graph_of_now(g, time_ms);

	*out = (struct reach){0};
	if (!governance_account(g, account)->eligible)
		return true;
	out->counted_min = UINT64_MAX;
	for (graph.type = 1; graph.type <= PROPOSAL_TYPES; graph.type++) {
		uint32_t budget = VOTER_POWER_SCAN_MAX;
		struct carry_walk walk;
		struct power counted;
		struct rules rules;

		rules_from_params(&rules, &g->params, graph.type);
		graph.depth = rules.depth;
		carry_walk_begin(&walk, &NO_BALLOTS, &graph, account, &budget);
		if (!carry_walk_some(&walk, &NO_BALLOTS, &graph, &budget))
			return false;
		tally_counted(&counted, &rules, &governance_total(g)->power,
			      &walk.gained);
		if (walk.gained.tokens > out->stake)
			out->stake = walk.gained.tokens;
		if (counted.tokens > out->counted_max)
			out->counted_max = counted.tokens;
		if (counted.tokens < out->counted_min)
			out->counted_min = counted.tokens;
	}
	return true;
}

static bool is_in_chain(const struct loan *loan, uint32_t account)
{
	for (uint32_t i = 0; i < loan->chain_length; i++)
		if (loan->chain[i] == account)
			return true;
	return false;
}

static bool proxy_can_cast(const struct governance *g, const struct proposal *p,
			   uint32_t proxy, uint32_t member)
{
	uint32_t count = 0;
	struct proxy_member *list =
		governance_proxy_mandates(g, p, proxy, &count);
	bool can_cast = false;

	for (uint32_t i = 0; i < count; i++)
		can_cast |= list[i].account == member && list[i].can_cast;
	free(list);
	return can_cast && has_access(g, p, proxy);
}

static bool is_stranded(const struct governance *g, const struct proposal *p,
			const struct loan *loan, uint32_t principal)
{
	if (p->state == STATE_VOTING && p->privacy == PRIVACY_SECRET)
		return !proxy_can_cast(g, p, loan->delegate, principal);
	for (uint32_t i = 0; i < loan->chain_length; i++) {
		const uint32_t at = loan->chain[i];

		if (at != principal &&
		    (p->state == STATE_VOTING
			     ? governance_can_still_vote(g, p, at)
			     : governance_would_be_eligible(g, p, at)))
			return false;
	}
	return loan->carrier == NO_ACCOUNT;
}

static void add_loan(struct voter_power *s, const struct entry *e,
		     const struct carry_graph *graph, uint32_t delegate,
		     const struct power *power)
{
	struct loan *loan = &s->loans[s->loan_count];
	uint32_t at = delegate;

	if (delegate == EDGE_NOBODY || power_is_zero(power))
		return;
	s->loan_count++;
	*loan = (struct loan){
		.power = *power, .delegate = delegate, .carrier = NO_ACCOUNT};
	for (uint32_t hop = 0; hop < graph->depth && at != EDGE_NOBODY; hop++) {
		const struct governance_ballot *b =
			ballots_find(&e->ballots, at);

		if (is_in_chain(loan, at))
			return;
		loan->chain[loan->chain_length++] = at;
		/* A proxy's own ballot does not count for its members. */
		if (e->p.privacy == PRIVACY_SECRET)
			return;
		if (b) {
			loan->carrier = at;
			loan->choice = b->choice;
			return;
		}
		at = carry_next(graph, at);
	}
}

static void find_loans(struct voter_power *s, const struct entry *e,
		       const struct carry_graph *graph, uint32_t account)
{
	struct parcels parcels;

	if (!parcels_of(&parcels, graph, account))
		return;
	if (e->p.privacy == PRIVACY_SECRET) {
		add_loan(s, e, graph, carry_next(graph, account), &s->own);
		return;
	}
	add_loan(s, e, graph, carry_next(graph, account), &parcels.rest);
	for (uint32_t i = 0; i < parcels.count; i++) {
		const struct parcel *p = &parcels.limited[i];

		add_loan(s, e, graph, graph->edges->pool[p->edge].target,
			 &p->power);
	}
}

/* Run the delegation traversal of a first ballot without casting a ballot. */
static void find_borrowed(struct voter_power *s, const struct entry *e,
			  const struct carry_graph *graph, uint32_t account)
{
	uint32_t budget = VOTER_POWER_SCAN_MAX;
	struct carry_walk walk;

	carry_walk_begin(&walk, &e->carry, graph, account, &budget);
	s->knows_borrowed = carry_walk_some(&walk, &e->carry, graph, &budget);
	if (s->knows_borrowed)
		s->borrowed = walk.gained;
}

/* The members for whom a proxy has cast a ballot, or can cast one. */
static void find_represented(struct voter_power *s, const struct governance *g,
			     const struct proposal *p, uint32_t proxy,
			     enum signing_key key)
{
	uint32_t count = 0;
	struct proxy_member *list =
		governance_proxy_members(g, p, proxy, key, &count);

	s->borrowed = (struct power){0};
	for (uint32_t i = 0; i < count; i++) {
		if (!list[i].can_cast && list[i].signer != proxy)
			continue;
		power_add(&s->borrowed, &s->own);
		s->proxy_ballots_left += list[i].signer == NO_ACCOUNT;
		if (s->principal_count < VOTER_PRINCIPALS_MAX)
			s->principals[s->principal_count++] = list[i].account;
	}
	if (s->borrowed.tokens > s->principal_count)
		s->principal_count = 0;
	s->knows_borrowed = true;
	free(list);
}

static void find_principals(struct voter_power *s, const struct governance *g,
			    const struct entry *e,
			    const struct carry_graph *graph, uint32_t account)
{
	const uint64_t count = s->borrowed.tokens;
	struct power counted;

	if (count == 0 || count > VOTER_PRINCIPALS_MAX ||
	    !governance_counts_heads(g) ||
	    governance_received_count(g, account) > VOTER_POWER_SCAN_MAX)
		return;
	tally_counted(&counted, &e->p.rules, &s->total, &s->borrowed);
	if (counted.tokens < count)
		return;

	struct minutes *m =
		minutes_of_holder(e, graph, account, (uint32_t)count);

	for (uint32_t i = 0; i < m->proxy_count; i++)
		s->principals[s->principal_count++] = m->proxies[i].principal;
	free(m);
}

bool governance_would_be_eligible(const struct governance *g,
				  const struct proposal *p, uint32_t account)
{
	return eligibility_of(g, p, account, KEY_CURRENT).counts;
}

static struct obstacle obstacle_of(const struct governance *g,
				   const struct eligibility *e,
				   uint32_t account)
{
	struct obstacle x = {.until_ms = e->until_ms};

	switch (e->verdict) {
	case VOTER_ON_PROBATION:
		x.kind = OBSTACLE_PROBATION;
		break;
	case VOTER_MUST_ACCEPT:
	case VOTER_NEEDS_LINK:
		x.kind = register_obstacle(g, account);
		break;
	case VOTER_KEY_TOO_NEW:
		x.kind = OBSTACLE_NEW_KEY;
		break;
	case VOTER_KEY_PENDING:
		x.kind = OBSTACLE_PENDING_KEY;
		break;
	case VOTER_ADMITTED:
	case VOTER_NOT_COUNTED:
	case VOTER_KEY_REPLACED:
		break;
	}
	return x;
}

/* Whether the vote ignores the delegation that the account has made. */
static bool ignores_delegation(const struct carry_graph *graph,
			       uint32_t account)
{
	struct snapshot any = graph->at;

	any.electorate_ms = 0;

	const uint32_t edge =
		edges_effective(graph->edges, account, graph->type, &any);

	return edge != EDGE_NONE &&
	       graph->edges->pool[edge].target != EDGE_NOBODY &&
	       !edge_is_seen(&graph->edges->pool[edge], &graph->at);
}

void governance_voter_power(const struct governance *g, struct voter_power *out,
			    const struct proposal *p, uint32_t account)
{
	governance_key_power(g, out, p, account, KEY_CURRENT);
}

void governance_key_power(const struct governance *g, struct voter_power *out,
			  const struct proposal *p, uint32_t account,
			  enum signing_key key)
{
	const struct entry *e = entry_of(g, p->number);
	const struct eligibility voter = eligibility_of(g, p, account, key);
	const struct governance_ballot *b = ballots_find(&e->ballots, account);
	struct carry_graph graph;
	bool is_voting = p->state == STATE_VOTING, is_eligible;

	assert(proposal_is_open(p));
	*out = (struct voter_power){.total = p->total.power,
				    .knows_borrowed = true};
	cast_graph(&graph, g, p);
	if (!is_voting) {
		graph.at = eligibility_snapshot(g, p);
		/* An item can wait for its chair beyond its planned start. */
		if (graph.at.time_ms < g->advance.time_ms)
			graph.at.time_ms = g->advance.time_ms;
		if (p->privacy == PRIVACY_SECRET)
			graph.depth = 1;
		out->total = governance_total(g)->power;
	}
	is_eligible =
		accounts_power_at(&g->accounts, account, &graph.at, &out->own);
	out->may_vote = is_voting && voter.verdict == VOTER_ADMITTED &&
			(!b || b->changes < LIMIT_BALLOT_CHANGES ||
			 ballot_signer(e, b) != account);
	out->is_recent =
		voter.counts &&
		eligibility_is_recent(g, p, account, key == KEY_PENDING);
	out->ignores_delegation = !b && ignores_delegation(&graph, account);
	if (voter.verdict != VOTER_ON_PROBATION &&
	    tally_weight(&p->rules, &out->total, &out->own) == 0)
		out->obstacle = vote_obstacle(g, &p->rules, &graph.at, account);
	else
		out->obstacle = obstacle_of(g, &voter, account);
	if (b) {
		governance_carried_by(g, p->number, account, &out->borrowed);
	} else if (is_eligible) {
		find_loans(out, e, &graph, account);
		for (uint32_t i = 0; i < out->loan_count; i++)
			out->loans[i].is_stranded =
				is_stranded(g, p, &out->loans[i], account);
		find_borrowed(out, e, &graph, account);
	}
	if (is_voting && p->privacy == PRIVACY_SECRET)
		find_represented(out, g, p, account, key);
	else
		find_principals(out, g, e, &graph, account);
}

uint64_t governance_lent_stake(const struct governance *g, uint32_t account,
			       uint32_t serial, uint64_t time_ms)
{
	const struct carry_graph graph = graph_of_now(g, time_ms);
	const struct edge *pool = g->edges.pool;
	struct parcels parcels;

	if (!parcels_of(&parcels, &graph, account))
		return 0;
	for (uint32_t i = 0; i < parcels.count; i++)
		if (pool[parcels.limited[i].edge].serial == serial)
			return parcels.limited[i].power.tokens;
	for (uint32_t type = 1; type <= PROPOSAL_TYPES; type++) {
		uint32_t edge =
			edges_effective(&g->edges, account, type, &graph.at);

		if (edge != EDGE_NONE && pool[edge].serial == serial &&
		    pool[edge].target != EDGE_NOBODY)
			return parcels.rest.tokens;
	}
	return 0;
}
