#include "node/state.h"

#include "node/api/can_stop.h"
#include "base/clock.h"
#include "node/api/diagnosis.h"
#include "node/monitor/peer_reports.h"
#include "node/trustee/trustee.h"

#include <inttypes.h>

/* A validator set without this node. */
struct remainder {
	uint64_t weight, quorum;
	size_t missing_count;
	struct absentee missing[VOTERS_MAX];
};

static void add_missing(struct remainder *r, const struct public_key *key,
			enum absence absence)
{
	r->missing[r->missing_count++] = (struct absentee){key, absence};
}

static void count_current(struct remainder *r, enum absence *absences,
			  const struct diagnosis *d, uint64_t max_age_ms)
{
	const struct electorate *voters = d->facts.voters;

	r->weight = assessment_without_self(absences, &d->result, &d->facts,
					    max_age_ms);
	r->quorum = electorate_quorum(voters);
	r->missing_count = 0;
	for (uint32_t v = 0; v < voters->count; v++) {
		if (absences[v] != ABSENCE_NONE && (int)v != d->facts.seat)
			add_missing(r, &voters->voters[v].key, absences[v]);
	}
}

/* The next set can begin at any moment, so it must also do without this node.
 * Returns false if no decided set includes this node, or a validator that it
 * protects. */
static bool count_next(struct remainder *r, const enum absence *absences,
		       const struct node *n, uint64_t max_age_ms)
{
	const struct validator_set *next = governance_validators(
		ledger_governance(n->ledger), n->voters.epoch + 1);
	const struct public_key *own = secret_key_public(n->key);
	bool is_affected = false;

	if (!next)
		return false;
	*r = (struct remainder){.quorum = validator_set_quorum(next)};
	for (uint32_t i = 0; i < next->count; i++) {
		const struct public_key *key = &next->list[i].key;
		const struct peer_facts peer = peer_reports_of(n, key);
		const int v = electorate_find(&n->voters, key);
		const enum absence absence =
			v >= 0 ? absences[v]
			       : assessment_of_newcomer(&peer, max_age_ms);

		if (public_key_equal(key, own)) {
			is_affected = true;
		} else if (net_protects(n->net, key)) {
			is_affected = true;
			add_missing(r, key, ABSENCE_PROTECTED);
		} else if (absence == ABSENCE_NONE) {
			r->weight += next->list[i].weight;
		} else {
			add_missing(r, key, absence);
		}
	}
	return is_affected;
}

static void describe(struct admin_stop *out, const struct node *n,
		     const struct remainder *r, const char *set)
{
	out->can_stop = r->weight >= r->quorum;
	out->text[0] = '\0';
	diagnosis_append(out->text,
			 "without this node, %s has weight %" PRIu64
			 " online, and a quorum needs %" PRIu64,
			 set, r->weight, r->quorum);
	diagnosis_name(out->text, n, r->missing, r->missing_count);
	out->missing_count = r->missing_count;
	for (size_t i = 0; i < r->missing_count; i++) {
		out->missing[i] = (struct admin_absentee){
			*r->missing[i].key,
			absence_name(r->missing[i].absence)};
	}
}

/* A node that is behind cannot observe the progress of the network. */
static bool is_overdue(const struct assessment *a)
{
	return a->condition == CONDITION_HALTED ||
	       (a->condition == CONDITION_READY &&
		a->overdue_ms >= ASSESSMENT_TIMEOUT_MS);
}

/* Validators that all lack a finalised block still vote for a while, so votes
 * do not prove progress. A node that is behind relies on its peers' heights. */
static bool has_progress(const struct diagnosis *d, uint64_t max_age_ms)
{
	const struct node *n = d->node;
	const uint64_t applied_ms = n->commit.applied_ms;

	if (applied_ms > 0 &&
	    clock_span_ms(applied_ms, clock_mono_ms()) <= max_age_ms)
		return true;
	if (d->result.is_synced)
		return !d->facts.has_heartbeat;
	return peer_reports_has_higher(n, ledger_last_block(n->ledger)->height);
}

static void check(struct admin_stop *out, const struct diagnosis *d,
		  uint64_t max_age_ms)
{
	enum absence absences[VOTERS_MAX];
	struct remainder current, next;
	bool is_in_next;

	count_current(&current, absences, d, max_age_ms);
	is_in_next = count_next(&next, absences, d->node, max_age_ms);
	out->is_observer = d->facts.seat < 0 && !is_in_next &&
			   d->node->config->sentry_for.count == 0;
	if (current.weight >= current.quorum && is_in_next &&
	    next.weight < next.quorum)
		describe(out, d->node, &next, "the next validator set");
	else
		describe(out, d->node, &current, "the validator set");
	if (d->result.condition == CONDITION_CUT_OFF)
		diagnosis_explain(out->text, d, CONDITION_CUT_OFF);
	if (out->can_stop && is_overdue(&d->result)) {
		out->can_stop = false;
		diagnosis_explain(out->text, d, CONDITION_HALTED);
	}
	trustee_check_stop(out, d, max_age_ms);
}

/* The network does not need this process while another process signs with its
 * key. Once that process has stopped, this one may be the only one left that
 * can sign, so the proof must be recent. Returns false if this is no such case.
 */
static bool check_duplicate(struct admin_stop *out, const struct diagnosis *d,
			    uint64_t max_age_ms)
{
	const struct net_duplicate *other = net_duplicate(d->node->net);
	const bool is_recent =
		clock_span_ms(other->proven_ms, clock_mono_ms()) < max_age_ms;

	if (!d->facts.is_outranked || !other->signs ||
	    node_is_validator(d->node))
		return false;
	*out = (struct admin_stop){.can_stop = is_recent,
				   .is_unconfirmed = !is_recent};
	if (is_recent)
		diagnosis_explain(out->text, d, CONDITION_DUPLICATE_KEY);
	else
		diagnosis_append(
			out->text,
			"another process signed with this node's key, but did "
			"not respond during the check; see bcai-gov health");
	return true;
}

/* A vote without a spare trustee expires unless this node returns. */
static void require_return(struct admin_stop *out)
{
	out->can_stop = out->is_observer = false;
	out->can_restart = true;
	out->text[0] = '\0';
	diagnosis_append(out->text,
			 "a hidden vote needs this node as a trustee "
			 "when voting ends");
}

/* The age of the evidence matters only if the answer would otherwise be yes. */
void can_stop_check(void *node, uint64_t max_age_ms, struct admin_stop *out)
{
	struct diagnosis d;

	diagnosis_make(&d, node);
	if (check_duplicate(out, &d, max_age_ms))
		return;
	check(out, &d, AGE_NEVER);
	if (!out->can_stop)
		return;

	const bool lacks_spare = out->is_needed_trustee;

	check(out, &d, max_age_ms < AGE_NEVER ? max_age_ms : AGE_NEVER - 1);
	if (out->can_stop && !has_progress(&d, max_age_ms)) {
		out->can_stop = false;
		out->text[0] = '\0';
		diagnosis_append(out->text,
				 "no new block was finalised during the check; "
				 "see bcai-gov health");
	}
	out->is_unconfirmed =
		!out->can_stop || (out->is_needed_trustee && !lacks_spare);
	if (out->can_stop && out->is_needed_trustee)
		require_return(out);
}
