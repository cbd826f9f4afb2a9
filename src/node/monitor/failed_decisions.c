#include "node/monitor/failed_decisions.h"

#include "base/log.h"
#include "chain/describe.h"
#include "node/monitor/internal.h"

#include <inttypes.h>
#include <stdio.h>

/* An executed proposal expires if its chain loses the execution. A veto is
 * the council's decision, not a failure. */
static bool is_failure(const struct governance_event *e)
{
	return e->kind == EVENT_STATE &&
	       (e->from == STATE_QUEUED || e->from == STATE_EXECUTED) &&
	       (e->state == STATE_EXECUTION_FAILED ||
		e->state == STATE_EXPIRED);
}

static void describe_cause(char out[ERR_TEXT_BYTES], const struct proposal *p,
			   const struct chain_batch *b)
{
	const char *cause = proposal_reason_text(p->reason);

	if (p->state == STATE_EXECUTION_FAILED && b &&
	    b->settled.outcome == CHAIN_FAILED) {
		chain_revert_describe(out, ERR_TEXT_BYTES,
				      (struct bytes){b->settled.reason,
						     b->settled.reason_size});
		return;
	}
	if (p->state == STATE_EXECUTION_FAILED)
		cause = error_info(p->failure)->sentence;
	else if (p->reason == REASON_NOT_CARRIED_OUT && b)
		cause = b->settled.outcome == CHAIN_LOST
				? "the chain lost its chain batch"
				: "its chain batch expired or was cancelled";
	snprintf(out, ERR_TEXT_BYTES, "%s", cause ? cause : "unknown cause");
}

static const char *outcome_text(const struct proposal *p,
				const struct chain_batch *b)
{
	if (p->reason == REASON_ABANDONED || p->reason == REASON_MAY_HAVE_RUN)
		return "has an unknown result";
	/* Each winner of an election has its own chain batch. */
	return b && b->option ? "was not executed in full" : "was not executed";
}

static void record(struct failed_decisions *failed, const struct governance *g,
		   uint32_t number)
{
	const struct proposal *p = governance_proposal(g, number);
	const struct chain_batch *b = governance_batch_of(g, number);
	char cause[ERR_TEXT_BYTES];

	/* A later report in the same block can correct the failure. */
	if (p->state == STATE_EXECUTED)
		return;
	describe_cause(cause, p, b);
	failed->count++;
	snprintf(failed->latest, sizeof(failed->latest),
		 "Proposal %" PRIu32 " passed, but %s: %s", number,
		 outcome_text(p, b), cause);
	log_warn(NODE, "proposal %" PRIu32 " passed, but %s: %s", number,
		 outcome_text(p, b), cause);
}

void failed_decisions_on_applied(struct node *n, const struct ledger_update *up)
{
	struct monitor *m = n->monitor;

	/* Once the node has been in sync, every block is new, whatever the
	 * clock shows. */
	if (!m->has_caught_up && up->block.time_ms < m->began_wall_ms)
		return;
	for (size_t i = 0; i < up->event_count; i++)
		if (is_failure(&up->events[i]))
			record(&m->failed, ledger_governance(n->ledger),
			       up->events[i].proposal);
}

void failed_decisions_describe(char out[RULE_SENTENCE_BYTES],
			       const struct node *n, unsigned recent)
{
	const char *latest = n->monitor->failed.latest;

	if (recent > 1)
		snprintf(out, RULE_SENTENCE_BYTES,
			 "%.320s (the last of %u; the log has all).", latest,
			 recent);
	else
		snprintf(out, RULE_SENTENCE_BYTES, "%.320s.", latest);
}
