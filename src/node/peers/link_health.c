#include "node/peers/link_health.h"

#include "base/arena.h"
#include "net/inflow.h"
#include "node/api/diagnosis.h"
#include "node/peers/link_reports.h"
#include "node/state.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Nodes that have just started or been elected need a moment to connect. */
#define GRACE_SECONDS 3U
#define ITEMS_BYTES   112U
#define MORE_BYTES    20U

/* A list that counts the items for which it has no space. */
struct list {
	char text[ITEMS_BYTES + MORE_BYTES];
	unsigned omitted;
};

static void list_add(struct list *l, const char *item)
{
	const size_t used = strlen(l->text);

	if (used + strlen(item) + 2 < ITEMS_BYTES)
		snprintf(l->text + used, sizeof(l->text) - used, "%s%s",
			 used ? ", " : "", item);
	else
		l->omitted++;
}

/* Returns false if the list is empty. */
static bool list_finish(struct list *l)
{
	const size_t used = strlen(l->text);

	if (l->omitted > 0)
		snprintf(l->text + used, MORE_BYTES, " (%u more)", l->omitted);
	return used > 0;
}

static const char *label(char out[NODE_LABEL_BYTES], const struct node *n,
			 const struct public_key *key)
{
	return public_key_equal(key, secret_key_public(n->key))
		       ? "this node"
		       : label_of_key(out, n, key);
}

static void add_if_missing(struct list *l, const struct node *n,
			   const struct public_key *a,
			   const struct public_key *b)
{
	char labels[2][NODE_LABEL_BYTES];
	char pair[ITEMS_BYTES];

	if (link_reports_claim(n, a, b) != LINK_CLAIM_DOWN &&
	    link_reports_claim(n, b, a) != LINK_CLAIM_DOWN)
		return;
	snprintf(pair, sizeof(pair), "%s and %s", label(labels[0], n, a),
		 label(labels[1], n, b));
	list_add(l, pair);
}

/* A node that this node does not reach appears only once. */
static void list_missing(struct list *l, const struct node *n,
			 const struct validator_set *set)
{
	struct link_graph graph;

	link_reports_graph(&graph, n, set);
	for (uint32_t i = set->count; i-- > 0;) {
		const struct public_key *key = &set->list[i].key;

		if (!link_reports_reaches(n, key)) {
			add_if_missing(l, n, secret_key_public(n->key), key);
			continue;
		}
		for (uint32_t j = 0; j < i; j++) {
			if (!link_graph_has(&graph, i, j) &&
			    link_reports_reaches(n, &set->list[j].key))
				add_if_missing(l, n, &set->list[j].key, key);
		}
	}
}

static const struct public_key *find_unresponsive(const struct node *n)
{
	for (uint32_t i = 0; i < n->voters.count; i++) {
		const struct public_key *key = &n->voters.voters[i].key;

		if (net_peer_is_up(n->net, key) &&
		    !link_reports_reaches(n, key))
			return key;
	}
	return NULL;
}

bool link_health_path_advice(char out[LINK_ADVICE_BYTES], const struct node *n)
{
	const struct public_key *unresponsive = find_unresponsive(n);
	struct net_path_problem problem;
	char label[NODE_LABEL_BYTES];

	if (net_find_path_problem(n->net, &problem) && problem.stalls > 0) {
		(void)snprintf(out, LINK_ADVICE_BYTES,
			       "check the peer ports' firewalls and the MTU: "
			       "connections with %.40s stall",
			       label_of_key(label, n, &problem.peer));
		return true;
	}
	if (unresponsive)
		(void)snprintf(
			out, LINK_ADVICE_BYTES,
			"check for a slow link, a low MTU or a hung process: "
			"%.32s is connected but silent",
			label_of_key(label, n, unresponsive));
	return unresponsive != NULL;
}

static bool explain_set(char out[ERR_TEXT_BYTES], const struct node *n,
			const struct validator_set *set, const char *problem)
{
	char advice[LINK_ADVICE_BYTES] =
		"both must run, and one needs an open peer port at its "
		"advertised address";
	struct list missing = {0};

	list_missing(&missing, n, set);
	if (!list_finish(&missing))
		return false;
	link_health_path_advice(advice, n);
	out[0] = '\0';
	diagnosis_append(out, "%.32s: no link between %s; %s", problem,
			 missing.text, advice);
	return true;
}

/* The row `quorum` covers this node's own connections. */
static bool explain_current(char out[ERR_TEXT_BYTES], const struct node *n)
{
	const struct validator_set *set = governance_validators(
		ledger_governance(n->ledger), n->voters.epoch);

	return set && node_is_validator(n) && epoch_can_begin(n, set) &&
	       !seating_is_linked(n, set) &&
	       explain_set(out, n, set, "no quorum is fully connected");
}

/* Whether the set without one validator would have a quorum online, but no
 * linked quorum. */
static bool halts_without(const struct link_graph *g,
			  const struct voter_set *online, uint32_t removed)
{
	struct voter_set rest = {0}, usable = {0};

	for (uint32_t i = 0; i < g->set.count; i++) {
		if (i == removed)
			continue;
		voter_set_add(&rest, i);
		if (voter_set_has(online, i))
			voter_set_add(&usable, i);
	}

	const uint64_t quorum = link_graph_quorum(g, &rest);

	return link_graph_weight(g, &usable) >= quorum &&
	       !link_graph_finds(g, &usable, quorum);
}

/* A decided change that adds nobody. The plan counts too, because the ledger
 * creates no set while a badly linked validator gets no block finalised. */
static bool explain_pending(char out[ERR_TEXT_BYTES], const struct node *n,
			    const struct validator_set *set)
{
	return set && node_is_validator(n) && seating_newcomers(n, set) == 0 &&
	       !seating_is_linked(n, set) &&
	       explain_set(out, n, set,
			   set->count < n->voters.count
				   ? "a removal waits"
				   : "a change of the set waits");
}

static bool explain_removal(char out[ERR_TEXT_BYTES], const struct node *n)
{
	const struct validator_set *set = governance_validators(
		ledger_governance(n->ledger), n->voters.epoch);
	struct voter_set online = {0};
	struct link_graph graph;

	if (!set || !node_is_validator(n))
		return false;
	link_reports_graph(&graph, n, set);
	for (uint32_t i = 0; i < set->count; i++) {
		if (link_reports_reaches(n, &set->list[i].key))
			voter_set_add(&online, i);
	}
	for (uint32_t i = 0; i < set->count; i++) {
		if (halts_without(&graph, &online, i))
			return explain_set(out, n, set,
					   "a removal may have to wait");
	}
	return false;
}

/* Other observers receive no reports, and do not dial elected nodes. */
static bool explain_seats(char out[ERR_TEXT_BYTES], const struct node *n,
			  const struct validator_set *set)
{
	return set && epoch_may_end(n) && seating_newcomers(n, set) > 0 &&
	       (node_is_validator(n) ||
		validator_set_find(set, secret_key_public(n->key)) <
			set->count) &&
	       explain_set(out, n, set, "elected nodes wait for seats");
}

static bool has_closed_port(const struct node *n, const struct public_key *key)
{
	bool is_closed = false;

	for (uint32_t i = 0; i < n->voters.count; i++) {
		const enum net_port port =
			link_reports_port(n, &n->voters.voters[i].key, key);

		if (port == NET_PORT_OPEN)
			return false;
		is_closed = is_closed || port == NET_PORT_CLOSED;
	}
	return is_closed;
}

/* The nominees of a private network do not admit each other yet, so only their
 * ports can be tested. */
static bool explain_nominees(char out[ERR_TEXT_BYTES], const struct node *n)
{
	size_t count;
	const struct public_key *nominees = link_reports_nominees(n, &count);
	char name[NODE_LABEL_BYTES];
	struct list closed = {0};

	for (size_t i = 0; i < count; i++) {
		if (has_closed_port(n, &nominees[i]))
			list_add(&closed, label(name, n, &nominees[i]));
	}
	if (!list_finish(&closed))
		return false;
	snprintf(out, ERR_TEXT_BYTES,
		 "proposed seats may have to wait: validators cannot connect "
		 "to %s; open the peer port there, and check the setting "
		 "advertise",
		 closed.text);
	return true;
}

void link_health_on_second(struct node *n)
{
	struct link_health *h = &n->link_health;
	const struct validator_set *next = governance_validators(
		ledger_governance(n->ledger), n->voters.epoch + 1);
	struct validator_set plan;

	seating_plan(&plan, n);
	if (explain_current(h->text, n) || explain_seats(h->text, n, next) ||
	    explain_seats(h->text, n, &plan) ||
	    explain_pending(h->text, n, next) ||
	    (plan.count < n->voters.count &&
	     explain_pending(h->text, n, &plan)) ||
	    explain_removal(h->text, n) || explain_nominees(h->text, n))
		h->seconds++;
	else
		h->seconds = 0;
}

bool link_health_check(const struct node *n, struct admin_check *out)
{
	if (n->link_health.seconds <= GRACE_SECONDS)
		return false;
	out->ok = out->is_warning = true;
	memcpy(out->text, n->link_health.text, sizeof(out->text));
	return true;
}
