/* Response fields about the people on whom a member relies, and about the votes
 * that a delegate would cast. */
#include "admin/methods/values.h"
#include "governance/query/voter_power.h"
#include "ledger/ledger.h"

static void push_if_former(json_t *list, const struct governance *g,
			   const char *role, uint32_t account)
{
	if (account == NO_ACCOUNT || !governance_is_former_member(g, account))
		return;

	const struct register_act *act = governance_register_act(
		g, governance_profile(g, account)->removed_by);
	json_t *row = json_object();

	json_put(row, "role", json_string(role));
	put_account(row, "account", g, account);
	json_put(row, "act", json_count(act->number));
	json_put(row, "since_ms", json_time(act->due_ms));
	for (size_t i = 0; i < json_array_size(list); i++) {
		if (json_equal(row, json_array_get(list, i))) {
			json_decref(row);
			return;
		}
	}
	json_push(list, row);
}

void put_ended_roles(const struct rpc_call *call, json_t *o, uint32_t account)
{
	const struct governance *g = call_governance(call);
	const uint64_t now_ms = ledger_last_block(call_ledger(call))->time_ms;
	const struct guardian_set *guardians =
		&governance_profile(g, account)->guardians;
	struct governance_delegation made[LIMIT_DELEGATIONS];
	const uint32_t count = governance_delegations(g, made, account);
	json_t *list = json_array();

	for (uint32_t i = 0; i < count; i++)
		if (made[i].expires_ms == 0 || made[i].expires_ms > now_ms)
			push_if_former(list, g, "delegate", made[i].target);
	for (uint32_t i = 0; i < guardians->count; i++)
		push_if_former(list, g, "guardian", guardians->accounts[i]);
	if (json_array_size(list) > 0 &&
	    !governance_is_former_member(g, account))
		json_put(o, "ended_roles", list);
	else
		json_decref(list);
}

uint64_t put_castable(const struct rpc_call *call, json_t *o, uint32_t account)
{
	const struct governance *g = call_governance(call);
	struct reach reach;
	const bool is_known =
		governance_reach(g, &reach, account,
				 ledger_last_block(call_ledger(call))->time_ms);

	json_put(o, "castable",
		 is_known ? json_u64(reach.counted_max) : json_null());
	json_put(o, "castable_min",
		 is_known ? json_u64(reach.counted_min) : json_null());
	return is_known ? reach.stake : governance_received_stake(g, account);
}
