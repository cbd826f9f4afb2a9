#include "admin/methods/later_names.h"

#include "admin/methods/values.h"
#include "admin/proven/name_filter.h"

static bool is_later(void *call, uint64_t number, const json_t *value)
{
	const struct governance *g = call_governance(call);
	const struct proposal *p = governance_proposal(g, (uint32_t)number);
	struct public_key key;
	uint32_t account = NO_ACCOUNT;

	return p && !proposal_is_open(p) && json_get_key(value, &key) &&
	       governance_find_account(g, &account, &key) &&
	       governance_name_is_later(g, account, p);
}

void call_hide_later_names(struct rpc_call *call, enum rpc_method_id method)
{
	if (!json_get_flag(call->params, "proof"))
		name_filter_apply((struct name_filter){is_later, call}, method,
				  call->params, call->result);
}
