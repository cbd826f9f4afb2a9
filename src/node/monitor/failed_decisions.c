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

static const char *cancellation_text(const struct proposal *p,
				     const struct chain_batch *b)
{
	if (b->settled.outcome == CHAIN_LOST)
		return "the chain lost its chain batch";
	if (!b->cancelling)
		return "the guards cancelled it, unless a theft is reported";
	return p->ended_ms / MS_SECOND > b->deadline_s
		       ? "it was cancelled after its deadline"
		       : "the validators cancelled it, as they do on request "
			 "or if the Safe's module is disabled";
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
		cause = cancellation_text(p, b);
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
	failed->proposals[failed->count++ % FAILED_DECISIONS_NAMED] = number;
	snprintf(failed->latest, sizeof(failed->latest),
		 "Proposal %" PRIu32 " passed, but %s: %s", number,
		 outcome_text(p, b), cause);
	log_warn(NODE, "proposal %" PRIu32 " passed, but %s: %s", number,
		 outcome_text(p, b), cause);
}

static const struct chain_state *main_chain(const struct node *n)
{
	return governance_main_chain(ledger_governance(n->ledger));
}

static bool is_closing(const struct node *n)
{
	return main_chain(n) && main_chain(n)->closing;
}

/* Its proposal counts as executed from the start of the closing, so no event
 * reports this failure. SPEC main-chain 10. */
static void record_closing(struct failed_decisions *failed, uint64_t chain)
{
	failed->proposals[failed->count++ % FAILED_DECISIONS_NAMED] = 0;
	snprintf(failed->latest, sizeof(failed->latest),
		 "The proposal to close chain %" PRIu64 " passed, but the "
		 "vault's payout failed or was cancelled, so the chain stays "
		 "open",
		 chain);
	log_warn(NODE, "%s", failed->latest);
}

void failed_decisions_open(struct node *n)
{
	n->monitor->failed.was_closing = is_closing(n);
}

void failed_decisions_on_applied(struct node *n, const struct ledger_update *up)
{
	struct monitor *m = n->monitor;
	const bool was_closing = m->failed.was_closing;

	m->failed.was_closing = is_closing(n);
	if (monitor_is_history(n, up))
		return;
	if (was_closing && !is_closing(n) && !main_chain(n)->closed)
		record_closing(&m->failed, main_chain(n)->id);
	for (size_t i = 0; i < up->event_count; i++)
		if (is_failure(&up->events[i]))
			record(&m->failed, ledger_governance(n->ledger),
			       up->events[i].proposal);
}

/* List the proposals that failed before the latest, as far as they fit. */
static void name_earlier(char *out, size_t size,
			 const struct failed_decisions *failed, unsigned recent)
{
	size_t used = 0;

	for (unsigned i = 1;
	     i < recent && i < FAILED_DECISIONS_NAMED && i < failed->count &&
	     used + sizeof(", after proposal 4294967295") <= size;
	     i++) {
		const uint32_t number =
			failed->proposals[(failed->count - 1 - i) %
					  FAILED_DECISIONS_NAMED];

		if (number != 0)
			used += (size_t)snprintf(
				out + used, size - used, ", %s%" PRIu32,
				used ? "" : "after proposal ", number);
	}
}

void failed_decisions_describe(char out[RULE_SENTENCE_BYTES],
			       const struct node *n, unsigned recent)
{
	const char *latest = n->monitor->failed.latest;
	const double measured =
		readings_get(monitor_latest(n), METRIC_DECISIONS_FAILED, 0);
	char earlier[80] = "";

	/* `recent` lacks the failures since the last measurement. */
	if (measured >= 0)
		recent += (unsigned)(n->monitor->failed.count -
				     (uint64_t)measured);
	name_earlier(earlier, sizeof(earlier), &n->monitor->failed, recent);
	if (recent > 1)
		snprintf(out, RULE_SENTENCE_BYTES,
			 "%.250s (the last of %u%s; the log has all).", latest,
			 recent, earlier);
	else
		snprintf(out, RULE_SENTENCE_BYTES, "%.320s.", latest);
}
