#include "governance/bridge/planned_calls.h"

#include "governance/elections/enact.h"
#include "governance/internal.h"

uint32_t governance_planned_calls(const struct governance *g,
				  const struct chain_state *chain,
				  uint32_t proposal,
				  struct chain_call out[LIMIT_EXECUTED_ACTIONS],
				  uint8_t **memory)
{
	const struct entry *e = entry_of(g, proposal);
	const uint64_t pay_gas =
		chain_pay_gas(governance_protocol(g, g->advance.height));
	struct enactment enacted;

	*memory = NULL;
	if (!e->actions || enactment_of(&enacted, g, e) != ERR_OK)
		return 0;
	for (uint32_t i = 0; i < enacted.actions.count; i++)
		if (action_chain(&enacted.actions.list[i]) == chain->id)
			return chain_calls_of(&chain->contracts,
					      &enacted.actions, e->p.type,
					      pay_gas, out, memory);
	return 0;
}
