/* Governance metrics: proposals by state, pending executions and detector
 * alerts. */
#include "node/monitor/internal.h"

#include "base/clock.h"
#include "base/network_time.h"
#include "base/span.h"
#include "bridge/bridge.h"
#include "governance/elections/progress.h"
#include "governance/query/index.h"
#include "node/driver/clocks.h"
#include "node/sync/sync.h"

#define COUNT_ONE(...) +1 /* NOLINT(bugprone-macro-parentheses) */
_Static_assert(LABEL_DETECTOR_COUNT == 0 DETECTORS(COUNT_ONE),
	       "a label for each detector");
_Static_assert(LABEL_STATE_COUNT == PROPOSAL_STATES, "and for each state");

/* Count new detector alerts. Alerts older than a day are skipped, so that
 * replaying old blocks notifies nobody. */
void monitor_look_at_alerts(struct node *n)
{
	const struct governance *g = ledger_governance(n->ledger);
	struct monitor *m = n->monitor;

	while (m->alerts_seen < governance_alert_count(g)) {
		const struct alert *a = governance_alert(g, ++m->alerts_seen);

		if (clock_span_ms(a->time_ms, network_time_ms()) < MS_DAY)
			m->detector_alerts[a->kind - 1]++;
	}
}

static void read_executions(struct node *n, struct readings *out)
{
	const struct governance *g = ledger_governance(n->ledger);
	const struct index_query queued = {.states = 1u << STATE_QUEUED};
	const uint64_t now_ms = clocks_now_ms(n);
	struct index_place place = {0, 0};
	struct index_walk walk;
	uint64_t oldest_ms = now_ms;
	uint32_t count = 0, doubtful = 0;

	index_begin(&walk, governance_index(g), &queued, &place);
	while (index_next(&walk, &place)) {
		const struct proposal *p = governance_proposal(g, place.number);
		const uint64_t held_ms =
			p->on_chain ? mainchain_held_until_ms(n->mainchain,
							      p->number)
				    : 0;
		const uint64_t due_ms = held_ms > p->execute_after_ms
						? held_ms
						: p->execute_after_ms;

		count += due_ms <= now_ms;
		doubtful += governance_election_is_doubtful(g, p->number);
		if (due_ms < oldest_ms)
			oldest_ms = due_ms;
	}
	readings_set(out, METRIC_EXECUTIONS_DUE, count);
	readings_set(out, METRIC_ELECTIONS_DOUBTFUL, doubtful);
	readings_set(out, METRIC_EXECUTION_OLDEST,
		     seconds_of(now_ms - oldest_ms));
}

void monitor_read_proposals(struct node *n, struct readings *out)
{
	const struct proposal_index *ix =
		governance_index(ledger_governance(n->ledger));

	for (enum proposal_state s = 1; s <= PROPOSAL_STATES; s++) {
		uint32_t count = 0;

		for (enum proposal_type t = 1; t <= PROPOSAL_TYPES; t++)
			count += index_count(ix, t, s);
		readings_set_at(out, METRIC_PROPOSALS, s - 1, count);
	}
	readings_set(out, METRIC_ADMISSIONS, (double)n->monitor->admissions);
	readings_set_counts(out, METRIC_DETECTOR_ALERTS,
			    n->monitor->detector_alerts);
	readings_set(out, METRIC_DECISIONS_FAILED,
		     (double)n->monitor->failed.count);
	/* While the node is catching up, its outdated state would show
	 * executions as overdue. */
	if (sync_is_level(n))
		read_executions(n, out);
}
