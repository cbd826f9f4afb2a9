/* Helpers that add member names next to public keys, in the same form in every
 * response. */
#include "admin/json/action_json.h"
#include "admin/methods/values.h"
#include "governance/power/power.h"

#include <stdio.h>
#include <string.h>

#define FIELD_BYTES 48

json_t *name_value(const struct governance *g, uint32_t account)
{
	const char *name = governance_account(g, account)
				   ? governance_name(g, account)
				   : "";

	return name[0] ? json_text(name, strlen(name)) : json_null();
}

static json_t *name_of_key(const struct governance *g, const json_t *value)
{
	struct public_key key;
	uint32_t account;

	return json_get_key(value, &key) &&
			       governance_find_account(g, &account, &key)
		       ? name_value(g, account)
		       : json_null();
}

static void put_beside(json_t *o, const char *field, json_t *name)
{
	char beside[FIELD_BYTES] = "name";

	if (strcmp(field, "account") != 0)
		snprintf(beside, sizeof(beside), "%s_name%s", field,
			 json_is_array(name) ? "s" : "");
	json_put(o, beside, name);
}

void put_account(json_t *o, const char *field, const struct governance *g,
		 uint32_t account)
{
	const struct governance_account *a = governance_account(g, account);

	json_put(o, field, a ? json_key(&a->key) : json_null());
	put_beside(o, field, name_value(g, account));
}

void put_accounts(json_t *o, const char *field, const struct governance *g,
		  const uint32_t *accounts, uint32_t count)
{
	json_t *keys = json_array();

	for (uint32_t i = 0; i < count; i++)
		json_push(keys,
			  json_key(&governance_account(g, accounts[i])->key));
	json_put(o, field, keys);
	put_name(o, field, g);
}

void put_name(json_t *o, const char *field, const struct governance *g)
{
	const json_t *value = json_object_get(o, field), *key;
	json_t *names;
	size_t i;

	if (!value)
		return;
	names = json_is_array(value) ? json_array() : name_of_key(g, value);
	json_array_foreach (value, i, key)
		json_push(names, name_of_key(g, key));
	put_beside(o, field, names);
}

static json_t *name_of_node(const struct rpc_call *call, const json_t *value)
{
	const struct admin_backend *b = call->server->backend;
	const char *name = "";
	struct public_key key;

	if (b->node_name && json_get_key(value, &key))
		name = b->node_name(call->server->ctx, &key);
	return name[0] ? json_text(name, strlen(name)) : json_null();
}

void put_node_name(json_t *o, const char *field, const struct rpc_call *call)
{
	const json_t *value = json_object_get(o, field), *key;
	json_t *names =
		json_is_array(value) ? json_array() : name_of_node(call, value);
	size_t i;

	json_array_foreach (value, i, key)
		json_push(names, name_of_node(call, key));
	put_beside(o, field, names);
}

void put_node_names(const json_t *rows, const char *field,
		    const struct rpc_call *call)
{
	json_t *row;
	size_t i;

	json_array_foreach (rows, i, row)
		put_node_name(row, field, call);
}

static void name_actions(const json_t *actions, const struct governance *g)
{
	json_t *action;
	size_t i;

	json_array_foreach (actions, i, action) {
		put_name(action, "account", g);
		put_name(action, "members", g);
	}
}

json_t *named_actions_value(const struct governance *g,
			    const struct action_list *actions)
{
	json_t *list = actions_value(actions,
				     token_unit_of(governance_token(g))),
	       *option;
	const json_t *options =
		json_object_get(json_array_get(list, 0), "options");
	size_t i;

	name_actions(list, g);
	json_array_foreach (options, i, option) {
		if (json_is_string(json_object_get(option, "account")))
			put_name(option, "account", g);
		name_actions(json_object_get(option, "actions"), g);
	}
	return list;
}
