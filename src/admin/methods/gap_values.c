#include "admin/methods/gap_values.h"

#include "base/network_time.h"

/* Bounds the work for each row of a list. */
#define REPETITION_SEARCH_MAX 4096u
#define RESTORE_NOTICE_MS     (UINT64_C(30) * 86400000)

static struct history_gap local_gap(const struct rpc_call *call)
{
	struct history_gap gap = {0};

	if (call->server->backend->local_gap)
		call->server->backend->local_gap(call->server->ctx, &gap);
	return gap;
}

bool local_gap_affects(struct history_gap gap, const struct proposal *p)
{
	if (p->submitted_ms > gap.from_ms && p->submitted_ms < gap.until_ms)
		gap.from_ms = p->submitted_ms;
	return gap_affects(gap, p);
}

void put_last_gap(const struct rpc_call *call, json_t *status)
{
	struct history_gap gap = {0};

	if (call->server->backend->ledger)
		gap = gap_last(call_governance(call));
	if (gap.until_ms < local_gap(call).until_ms)
		gap = local_gap(call);
	else if (local_gap(call).until_ms > gap.from_ms &&
		 local_gap(call).from_ms < gap.from_ms)
		gap.from_ms = local_gap(call).from_ms;
	if (gap.until_ms == 0)
		return;
	if (call->server->backend->extend_gap)
		call->server->backend->extend_gap(call->server->ctx, &gap);
	json_put(status, "lost_from_ms", json_u64(gap.from_ms));
	json_put(status, "restored_ms", json_u64(gap.until_ms));
}

static bool repeats(const struct proposal *p, const struct proposal *lost)
{
	return p->submitted_ms > 0 && p->state != STATE_CANCELLED &&
	       p->privacy == lost->privacy &&
	       hash_equal(&p->text_hash, &lost->text_hash) &&
	       (hash_equal(&p->actions_hash, &lost->actions_hash) ||
		(p->election.office != OFFICE_NONE &&
		 p->election.office == lost->election.office));
}

static void put_repetition(json_t *o, const struct governance *g,
			   const struct proposal *lost)
{
	for (uint32_t i = 1; i <= REPETITION_SEARCH_MAX; i++) {
		const struct proposal *p =
			governance_proposal(g, lost->number + i);

		if (!p)
			return;
		if (repeats(p, lost)) {
			json_put(o, "repeated_in", json_count(p->number));
			return;
		}
	}
}

uint64_t recent_loss_ms(const struct rpc_call *call)
{
	json_auto_t *gap = json_object();

	put_last_gap(call, gap);
	if (json_get_number(gap, "restored_ms") + RESTORE_NOTICE_MS <
	    network_time_ms())
		return 0;
	return json_get_number(gap, "lost_from_ms");
}

void put_reported_loss(struct rpc_call *call, json_t *o,
		       const struct proposal *p)
{
	const struct history_gap gap = local_gap(call);

	if (p->reason == REASON_KEY_LOST)
		put_repetition(o, call_governance(call), p);
	if (local_gap_affects(gap, p))
		json_put(o, "reported_loss_ms", json_u64(gap.from_ms));
}
