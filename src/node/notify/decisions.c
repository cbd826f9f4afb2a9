#include "node/notify/decisions.h"

#include "admin/json/json.h"
#include "base/clock.h"
#include "base/network_time.h"
#include "node/api/chains.h"
#include "node/notify/message.h"
#include "node/state.h"

#include <string.h>

const struct rule *decision_notice_rule(const char *name)
{
	if (strcmp(name, ALERT_DECISION_DELAYED) == 0)
		return rule_get(RULE_EXECUTION_DELAYED);
	return strcmp(name, ALERT_DECISION_FAILING) == 0
		       ? rule_get(RULE_EXECUTION_FAILING)
		       : NULL;
}

static json_t *notice_of(const struct node *n, const json_t *row,
			 const struct rule *rule)
{
	static const char *const COPIED[] = {"key", "labels", "cause"};
	const uint64_t proposal =
		json_get_number(json_object_get(row, "labels"), "proposal");
	json_t *o = alert_message_of_rule(rule, json_get_text(row, "name"),
					  json_get_text(row, "summary"),
					  network_time_ms());

	for (size_t i = 0; i < sizeof(COPIED) / sizeof(COPIED[0]); i++)
		if (json_object_get(row, COPIED[i]))
			json_object_set(o, COPIED[i],
					json_object_get(row, COPIED[i]));
	json_put(o, "of_decision", json_true());
	if (proposal)
		admin_put_title(n->admin, o, (uint32_t)proposal);
	return o;
}

void decision_notices_update(struct decision_notices *d, struct node *n)
{
	const uint64_t now_ms = clock_mono_ms();
	json_t *rows = chains_notices(n);
	struct decision_notices next = {rows ? json_object() : NULL,
					json_object()};
	const json_t *row;
	size_t i;

	json_array_foreach (rows, i, row) {
		const struct rule *rule =
			decision_notice_rule(json_get_text(row, "name"));
		const char *key = json_get_text(row, "key");
		const uint64_t since_ms =
			json_object_get(d->since, key)
				? json_get_number(d->since, key)
				: now_ms;
		const uint64_t wait_s =
			rule_for_s(rule, (uint32_t)n->config->alert_drill_s);
		const bool applies = json_object_get(row, "summary") != NULL;

		if (applies)
			json_put(next.since, key, json_u64(since_ms));
		json_put(next.current, key,
			 applies && now_ms - since_ms >= wait_s * MS_SECOND
				 ? notice_of(n, row, rule)
				 : json_null());
	}
	json_decref(rows);
	decision_notices_fini(d);
	*d = next;
}

/* An earlier or lost chain batch may have executed the same decision, so the
 * cancellation of this one must not invite a second payment. */
static bool may_have_run_before(const struct governance *g,
				const struct chain_batch *b,
				const struct proposal *p)
{
	return governance_batch_is_duplicate(g, b) ||
	       (p && (p->reason == REASON_MAY_HAVE_RUN ||
		      p->reason == REASON_ABANDONED));
}

const char *decision_notice_outcome(const struct node *n, const json_t *notice)
{
	const struct governance *g = ledger_governance(n->ledger);
	const json_t *labels = json_object_get(notice, "labels");
	const struct chain_batch *b =
		json_object_get(labels, "nonce")
			? governance_batch(g, json_get_number(labels, "chain"),
					   json_get_number(labels, "nonce"))
			: NULL;
	const struct proposal *p = governance_proposal(
		g, (uint32_t)json_get_number(labels, "proposal"));

	if (b && b->settled.outcome == CHAIN_EXECUTED)
		return "It was executed.";
	if (b && b->settled.outcome == CHAIN_CANCELLED && !b->postponed &&
	    !may_have_run_before(g, b, p))
		return "It was cancelled.";
	if (!p || json_object_get(labels, "option"))
		return "";
	if (p->state == STATE_QUEUED)
		return "The proposal can still be executed.";
	return p->state == STATE_EXECUTED ? "It was executed."
					  : "The proposal has ended without a "
					    "confirmed execution.";
}

void decision_notices_fini(struct decision_notices *d)
{
	json_decref(d->current);
	json_decref(d->since);
}
