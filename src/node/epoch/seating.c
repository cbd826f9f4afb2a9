#include "node/epoch/seating.h"

#include "base/clock.h"
#include "node/peers/link_reports.h"
#include "node/state.h"

/* Enough for a running node to connect, and for the reports to show it. */
#define SETTLE_MS (2 * NET_REDIAL_MAX_MS + 2000U)
/* Enough for running validators to sign a rotation. */
#define SIGNING_MS 30000U

/* The plan from the viewpoint of an elected node. */
struct outlook {
	struct link_graph graph;
	uint32_t self;
	/* This node, and the nodes of the current and the next set. */
	struct voter_set first_set;
	struct voter_set away;	   /* validators that are not seen */
	struct voter_set declared; /* nodes that are ready */
	struct voter_set present;  /* all but the offline elected nodes */
};

void seating_plan(struct validator_set *out, const struct node *n)
{
	const struct validator_plan *plan =
		&governance_settings(ledger_governance(n->ledger))->validators;

	*out = (struct validator_set){.count = plan->count};
	for (uint32_t i = 0; i < plan->count; i++) {
		out->list[i].key = plan->list[i].key;
		out->list[i].weight = plan->list[i].weight;
	}
}

uint32_t seating_newcomers(const struct node *n,
			   const struct validator_set *set)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < set->count; i++)
		count += electorate_find(&n->voters, &set->list[i].key) < 0;
	return count;
}

bool seating_is_linked(const struct node *n, const struct validator_set *set)
{
	const struct governance *g = ledger_governance(n->ledger);
	struct voter_set usable = {0};
	struct link_graph graph;

	link_reports_graph(&graph, n, set);
	for (uint32_t i = 0; i < set->count; i++) {
		const struct public_key *key = &set->list[i].key;

		if (link_reports_reaches(n, key) &&
		    governance_spoken(g, key) >= set->protocol)
			voter_set_add(&usable, i);
	}
	return link_graph_finds(&graph, &usable, validator_set_quorum(set));
}

static bool contains(const struct validator_set *set,
		     const struct public_key *key)
{
	return set && validator_set_find(set, key) < set->count;
}

static const struct validator_set *next_set(const struct node *n)
{
	return governance_validators(ledger_governance(n->ledger),
				     n->voters.epoch + 1);
}

static bool removes_offender(const struct node *n,
			     const struct validator_set *next)
{
	for (uint32_t i = 0; i < n->voters.count; i++) {
		const struct public_key *key = &n->voters.voters[i].key;
		const struct offence *o =
			governance_offence(ledger_governance(n->ledger), key);

		if (o && o->out == next->epoch && !contains(next, key))
			return true;
	}
	return false;
}

/* The links of the current set are ignored on purpose. It has a linked quorum
 * whenever it finalises a block, and a leaving validator could otherwise end
 * the wait with a false report or a restart. */
bool seating_must_wait(const struct node *n)
{
	const struct validator_set *next = next_set(n);

	return next && node_is_validator(n) && !seating_is_linked(n, next) &&
	       !removes_offender(n, next);
}

void seating_on_second(struct node *n)
{
	uint64_t *since_ms = &n->seating.may_sign_ms;

	if (!next_set(n) || seating_must_wait(n))
		*since_ms = 0;
	else if (*since_ms == 0 || *since_ms > clocks_now_ms(n))
		*since_ms = clocks_now_ms(n);
}

static bool has_unsigned_rotation(const struct governance *g)
{
	for (uint32_t i = 0; i < governance_chain_count(g); i++) {
		const struct chain_state *c = governance_chain_at(g, i);
		const struct chain_rotation *r =
			governance_rotation(g, c->id, c->epoch + 1);

		if (r && !r->certified)
			return true;
	}
	return false;
}

/* The ledger's wait for signatures can expire while they are withheld. A
 * leaving validator could then be shut down before it has signed. */
bool seating_awaits_signatures(struct node *n)
{
	const uint64_t since_ms = n->seating.may_sign_ms;

	return has_unsigned_rotation(ledger_governance(n->ledger)) &&
	       (since_ms == 0 || clocks_now_ms(n) < since_ms + SIGNING_MS);
}

/* Faulty validators alone cannot make a node count as offline or online. */
static bool is_offline(const struct node *n, const struct public_key *key)
{
	uint64_t weight = 0;

	for (uint32_t i = 0; i < n->voters.count; i++) {
		if (link_reports_claim(n, &n->voters.voters[i].key, key) ==
		    LINK_CLAIM_DOWN)
			weight += n->voters.voters[i].weight;
	}
	return weight > electorate_faulty(&n->voters) &&
	       !link_reports_reaches(n, key);
}

static void classify(struct outlook *o, struct node *n, uint32_t i)
{
	const struct governance *g = ledger_governance(n->ledger);
	const struct public_key *key = &o->graph.set.list[i].key;
	const struct candidate *x = governance_candidate(g, key);
	const struct validator_set *running =
		governance_validators(g, governance_running_epoch(g));
	const uint32_t seat = validator_set_find(running, key);
	const bool is_first =
		i == o->self || seat < running->count ||
		contains(governance_validators(g, running->epoch + 1), key);
	const bool is_ready =
		x && clocks_now_ms(n) <= x->declared_ms + CANDIDATE_FRESH_MS;

	if (is_first)
		voter_set_add(&o->first_set, i);
	if (is_ready)
		voter_set_add(&o->declared, i);
	else if (governance_validator_is_away(g, seat))
		voter_set_add(&o->away, i);
	if (is_first || is_ready || !is_offline(n, key))
		voter_set_add(&o->present, i);
}

/* The ledger skips a set in which too few validators are seen. Such a set must
 * not block the nodes that would restore a quorum together. */
static bool is_harmless(const struct outlook *o, const struct voter_set *set)
{
	const struct link_graph *g = &o->graph;

	return link_graph_weight(g, set) - link_graph_weight(g, &o->away) <
		       link_graph_quorum(g, set) ||
	       link_graph_includes(g, set, o->self);
}

static bool lacks_link_to_first_set(const struct outlook *o, uint32_t node)
{
	for (uint32_t i = 0; i < o->graph.set.count; i++) {
		if (voter_set_has(&o->first_set, i) &&
		    !link_graph_has(&o->graph, node, i))
			return true;
	}
	return false;
}

/* Of two nodes that must not join together, the later in the plan waits. */
static bool has_precedence(const struct outlook *o, uint32_t node)
{
	return voter_set_has(&o->declared, node) ||
	       (node < o->self && voter_set_has(&o->present, node) &&
		link_graph_includes(&o->graph, &o->present, node));
}

/* Check the smallest and the largest set that this node could enter, and the
 * set that adds only badly linked nodes. With `expects_all`, any elected node
 * may declare, whatever the reports show. */
static bool links_suffice(const struct outlook *o, bool expects_all)
{
	const struct voter_set last_set =
		expects_all ? link_graph_all(&o->graph) : o->present;
	struct voter_set worst_set = o->first_set;

	if (!link_graph_includes(&o->graph, &last_set, o->self) ||
	    !is_harmless(o, &o->first_set))
		return false;
	for (uint32_t i = 0; i < o->graph.set.count; i++) {
		if (!voter_set_has(&o->first_set, i) &&
		    lacks_link_to_first_set(o, i) &&
		    (expects_all || has_precedence(o, i)))
			voter_set_add(&worst_set, i);
	}
	return is_harmless(o, &worst_set);
}

bool seating_may_declare(struct node *n)
{
	const struct public_key *own = secret_key_public(n->key);
	const struct validator_set *next = next_set(n);
	const uint64_t since_ms = n->seating.sufficient_ms;
	struct validator_set plan;

	n->seating.sufficient_ms = 0;
	if (electorate_find(&n->voters, own) >= 0)
		return true;
	/* This declaration can cause a rotation, which cannot be withdrawn. */
	if (contains(next, own))
		return seating_is_linked(n, next);
	seating_plan(&plan, n);
	if (!contains(&plan, own))
		return false;

	struct outlook o = {.self = validator_set_find(&plan, own)};

	link_reports_graph(&o.graph, n, &plan);
	for (uint32_t i = 0; i < plan.count; i++)
		classify(&o, n, i);
	if (links_suffice(&o, true))
		return true;
	if (!links_suffice(&o, false))
		return false;
	n->seating.sufficient_ms = since_ms ? since_ms : clock_mono_ms();
	return clock_mono_ms() >= n->seating.sufficient_ms + SETTLE_MS;
}
