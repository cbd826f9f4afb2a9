#include "admin/methods/gap_values.h"

static struct history_gap local_gap(const struct rpc_call *call)
{
	struct history_gap gap = {0};

	if (call->server->backend->local_gap)
		call->server->backend->local_gap(call->server->ctx, &gap);
	return gap;
}

void put_last_gap(struct rpc_call *call, json_t *status)
{
	struct history_gap gap = {0};

	if (call->server->backend->ledger)
		gap = gap_last(call_governance(call));
	if (gap.until_ms == 0)
		gap = local_gap(call);
	if (gap.until_ms == 0)
		return;
	json_put(status, "lost_from_ms", json_u64(gap.from_ms));
	json_put(status, "restored_ms", json_u64(gap.until_ms));
}

void put_reported_loss(struct rpc_call *call, json_t *o,
		       const struct proposal *p)
{
	const struct history_gap gap = local_gap(call);

	if (gap_affects(gap, p))
		json_put(o, "reported_loss_ms", json_u64(gap.from_ms));
}
