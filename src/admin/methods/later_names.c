#include "admin/methods/later_names.h"

#include "admin/methods/values.h"

#include <string.h>

/* `rows` is a list whose rows each name their proposal. Without it, the request
 * names the proposal. */
static const struct {
	enum rpc_method_id method;
	const char *rows;
} FILTERED[] = {
	{RPC_PROPOSAL_LIST, "proposals"},
	{RPC_ALERT_LIST, "alerts"},
	{RPC_PROPOSAL_GET, NULL},
	{RPC_PROPOSAL_PROXIES, NULL},
	{RPC_TALLY_GET, NULL},
	{RPC_ELECTION_GET, NULL},
	{RPC_VOTE_LIST, NULL},
	{RPC_VOTE_GET, NULL},
	{RPC_VOTER_POWER, NULL},
};

/* The key or keys whose names are in `field`; NULL for any other field. */
static const json_t *keys_beside(const json_t *o, const char *field)
{
	const char *suffix = strstr(field, "_name");

	if (suffix)
		return json_object_getn(o, field, (size_t)(suffix - field));
	return strcmp(field, "name") == 0 ? json_object_get(o, "account")
					  : NULL;
}

static bool has_later_name(const struct governance *g, const struct proposal *p,
			   const json_t *value)
{
	struct public_key key;
	uint32_t account = NO_ACCOUNT;

	return json_get_key(value, &key) &&
	       governance_find_account(g, &account, &key) &&
	       governance_name_is_later(g, account, p);
}

/* NOLINTNEXTLINE(misc-no-recursion): the depth is that of our own results. */
static void hide(const struct governance *g, const struct proposal *p,
		 json_t *value)
{
	const char *field = NULL;
	json_t *part = NULL;

	for (size_t i = 0; i < json_array_size(value); i++)
		hide(g, p, json_array_get(value, i));
	json_object_foreach (value, field, part) {
		const json_t *keys = keys_beside(value, field);

		for (size_t i = 0; i < json_array_size(keys); i++)
			if (has_later_name(g, p, json_array_get(keys, i)))
				json_array_set_new(part, i, json_null());
		if (!keys)
			hide(g, p, part);
		else if (has_later_name(g, p, keys))
			json_put(value, field, json_null());
	}
}

static void hide_in_vote(const struct governance *g, uint64_t number,
			 json_t *value)
{
	const struct proposal *p = governance_proposal(g, (uint32_t)number);

	if (p && !proposal_is_open(p))
		hide(g, p, value);
}

static void hide_in_rows(const struct governance *g, const json_t *rows)
{
	for (size_t i = 0; i < json_array_size(rows); i++) {
		json_t *row = json_array_get(rows, i);

		hide_in_vote(g, json_get_number(row, "proposal"), row);
	}
}

void call_hide_later_names(struct rpc_call *call, enum rpc_method_id method)
{
	for (size_t i = 0; i < sizeof(FILTERED) / sizeof(*FILTERED); i++) {
		if (FILTERED[i].method != method)
			continue;
		if (FILTERED[i].rows)
			hide_in_rows(call_governance(call),
				     json_object_get(call->result,
						     FILTERED[i].rows));
		else
			hide_in_vote(call_governance(call),
				     call_number(call, "proposal", 0),
				     call->result);
	}
}
