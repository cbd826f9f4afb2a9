#include "admin/json/effects_json.h"

#include "governance/members/members.h"

static void put_change(json_t *o, const char *when, uint64_t before,
		       uint64_t after)
{
	json_put(o, "when", json_string(when));
	json_put(o, "before", json_u64(before));
	json_put(o, "after", json_u64(after));
}

static void put_parameter(json_t *o, const struct governance *g,
			  const struct execution *x,
			  const struct action_parameter *p)
{
	const uint32_t protocol = governance_protocol(g, x->height);
	const size_t timing = network_param_changeable(p->key, protocol);
	const size_t index = governance_param_known(p->key, protocol);
	struct governance_param_info info;

	if (timing < NETWORK_PARAM_COUNT) {
		network_param_info(&info, timing);
		put_change(o, "next_validators",
			   governance_settings(g)->network.value[timing],
			   p->value);
		json_put(o, "unit", json_string(param_unit_name(info.unit)));
	}
	if (index == PARAM_COUNT)
		return;
	governance_param_info(&info, index);
	put_change(o, x->type == TYPE_EMERGENCY ? "at_once" : "next_epoch",
		   governance_params(g)->value[index], p->value);
	json_put(o, "unit", json_string(param_unit_name(info.unit)));
}

/* Includes the reputation that earlier actions award to the same account. */
static void put_reputation(json_t *o, const struct governance *g,
			   const struct action *first, const struct action *a)
{
	const struct public_key *key = &a->reputation.account;
	uint32_t account;
	uint64_t before;

	if (!governance_find_account(g, &account, key))
		return;
	before = governance_account(g, account)->power.reputation;
	for (; first < a; first++)
		if (first->kind == ACTION_REPUTATION &&
		    public_key_equal(&first->reputation.account, key))
			before += first->reputation.points;
	put_change(o, "at_once", before, before + a->reputation.points);
}

static void put_validator(json_t *o, const struct governance *g,
			  const struct action_list *actions,
			  const struct action_validators *v)
{
	put_change(o, "next_validators",
		   validator_plan_weight(&governance_settings(g)->validators,
					 execute_validator(g, actions, v)),
		   v->weight);
}

/* Naming the version in force cancels the scheduled upgrade. */
static void put_upgrade(json_t *o, uint32_t protocol,
			const struct action_upgrade *u)
{
	put_change(o, u->version == protocol ? "at_once" : "upgrade", protocol,
		   u->version);
}

static void put_call(json_t *o, const struct rpc_call *call,
		     const struct action_call *c)
{
	const struct chain_state *chain =
		governance_chain(call_governance(call), c->chain);

	json_put(o, "when", json_string("chain"));
	json_put(o, "call",
		 call->server->backend->decode_call(
			 &c->target, c->data,
			 chain && chain->open ? &chain->contracts : NULL));
}

static void put_effect(json_t *o, const struct rpc_call *call,
		       const struct preview *p, const struct action *a)
{
	const struct governance *g = call_governance(call);

	switch (a->kind) {
	case ACTION_PARAMETER:
		put_parameter(o, g, &p->x, &a->parameter);
		break;
	case ACTION_REPUTATION:
		put_reputation(o, g, p->actions.list, a);
		break;
	case ACTION_VALIDATORS:
		put_validator(o, g, &p->actions, &a->validators);
		break;
	case ACTION_COUNCIL:
		put_change(o, "at_once", governance_settings(g)->council.count,
			   a->council.count);
		break;
	case ACTION_REGISTRARS:
		put_change(o, "at_once", governance_registrars(g)->count,
			   a->registrars.members.count);
		break;
	case ACTION_TRUSTEES:
		put_change(o, "at_once", governance_settings(g)->trustees.count,
			   a->trustees.count);
		break;
	case ACTION_UPGRADE:
		put_upgrade(o, governance_protocol(g, p->x.height),
			    &a->upgrade);
		break;
	case ACTION_TRANSFER:
		json_put(o, "when", json_string("chain"));
		break;
	case ACTION_CALL:
	case ACTION_TREASURY_CALL:
		put_call(o, call, &a->call);
		break;
	case ACTION_TEXT:
	case ACTION_OVERRIDE:
	case ACTION_APPEAL:
	case ACTION_APPEAL_RESULT:
	case ACTION_ELECTION:
	case ACTION_OFFICE:
	case ACTION_DISMISS:
	case ACTION_RECONCILE:
	case ACTION_CLOSE_CHAIN:
		break;
	}
}

json_t *effects_value(const struct rpc_call *call, const struct preview *p)
{
	json_t *list = json_array();

	for (uint32_t i = 0; i < p->actions.count; i++) {
		const struct action *a = &p->actions.list[i];
		json_t *o = json_object();

		json_put(o, "kind", json_word(action_kind_name(a->kind)));
		json_put(o, "when", json_string("at_once"));
		json_put(o, "before", json_null());
		json_put(o, "after", json_null());
		json_put(o, "unit", json_null());
		json_put(o, "call", json_null());
		put_effect(o, call, p, a);
		json_push(list, o);
	}
	return list;
}
