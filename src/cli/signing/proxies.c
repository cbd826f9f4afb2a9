#include "cli/signing/proxies.h"

#include "governance/actions/descriptor.h"

static bool is_unbound(const struct action *a)
{
	return action_is_call(a) &&
	       evm_address_is_zero(&a->call.implementation);
}

static void bind_all(const struct cli *cli, struct action *list, uint32_t count,
		     const json_t *simulation)
{
	const json_t *calls = json_object_get(simulation, "calls");
	struct evm_address behind;
	size_t at = 0;

	for (uint32_t i = 0; i < count; i++) {
		const json_t *call = json_array_get(calls, at);

		at += action_has_flag(&list[i], ACTION_CALLS_CHAIN);
		if (!is_unbound(&list[i]) ||
		    !evm_address_parse(&behind,
				       json_get_text(call, "implementation")))
			continue;
		if (json_get_flag(simulation, "binds"))
			list[i].call.implementation = behind;
		else
			cli_note(
				cli,
				"action %u calls a proxy, whose implementation "
				"could change undetected; binding a call to an "
				"implementation needs a newer protocol version",
				i + 1);
	}
}

void proxies_bind(struct cli *cli, struct action_list *actions,
		  struct action room[ACTIONS_MAX], json_t *params)
{
	struct admin_error error;
	json_t *simulation;
	bool wanted = false;

	for (uint32_t i = 0; i < actions->count; i++) {
		room[i] = actions->list[i];
		wanted = wanted || is_unbound(&room[i]);
	}
	if (!wanted) {
		json_decref(params);
		return;
	}
	if (cli_ask(cli, "action.simulate", params, &simulation, &error)) {
		cli_note(cli,
			 "cannot determine whether a call targets a proxy "
			 "(%s); add implementation=ADDRESS to bind the call to "
			 "an implementation",
			 error.message);
		return;
	}
	if (cli->remote)
		cli_note(cli, "the node's report of proxies and their "
			      "implementations is not verified; add "
			      "implementation=ADDRESS to bind a call yourself");
	bind_all(cli, room, actions->count, simulation);
	actions->list = room;
	json_decref(simulation);
}
