/* Handler for the list of offices. */
#include "admin/json/office_json.h"
#include "admin/methods/values.h"
#include "governance/authority/roll.h"

static json_t *key_of(void *call, uint32_t account)
{
	const struct governance_account *a =
		governance_account(call_governance(call), account);

	return a ? json_key(&a->key) : json_null();
}

static void put_names(const json_t *rows, const char *field,
		      const struct governance *g)
{
	for (size_t i = 0; i < json_array_size(rows); i++)
		put_name(json_array_get(rows, i), field, g);
}

enum err rpc_OFFICE_LIST_handler(struct rpc_call *call)
{
	const struct governance *g = call_governance(call);
	const struct office_source source = {governance_settings(g), key_of,
					     call};
	json_t *list = json_array();

	for (uint32_t slot = 0; slot < OFFICES_MAX; slot++) {
		const struct office *o = governance_office(g, slot);

		if (slot >= OFFICES_BUILT_IN && o->rules.seats == 0)
			continue;

		json_t *row = office_value(
			o, governance_proposal(g, o->election), &source);

		put_names(json_object_get(row, "holders"), "account", g);
		put_names(json_object_get(row, "holders"), "appointee", g);
		put_names(json_object_get(row, "endorsed"), "account", g);
		json_push(list, row);
	}
	call->result = json_pack("{so}", "offices", list);
	if (json_get_flag(call->params, "founder"))
		json_put(call->result, "founder",
			 key_of(call, roll_founder(g)));
	return ERR_OK;
}
