#include "admin/proven/name_filter.h"

#include "admin/proven/internal.h"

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

/* NOLINTNEXTLINE(misc-no-recursion): the depth of a response is bounded. */
static void hide(struct name_filter f, uint64_t proposal, json_t *value)
{
	const char *field = NULL;
	json_t *part = NULL;

	for (size_t i = 0; i < json_array_size(value); i++)
		hide(f, proposal, json_array_get(value, i));
	json_object_foreach (value, field, part) {
		const json_t *keys = keys_beside(value, field);

		for (size_t i = 0; i < json_array_size(keys); i++)
			if (f.is_later(f.context, proposal,
				       json_array_get(keys, i)))
				json_array_set_new(part, i, json_null());
		if (!keys)
			hide(f, proposal, part);
		else if (f.is_later(f.context, proposal, keys))
			json_put(value, field, json_null());
	}
}

static void hide_in_rows(struct name_filter f, const json_t *rows)
{
	for (size_t i = 0; i < json_array_size(rows); i++) {
		json_t *row = json_array_get(rows, i);

		hide(f, json_get_number(row, "proposal"), row);
	}
}

void name_filter_apply(struct name_filter filter, enum rpc_method_id method,
		       const json_t *params, json_t *result)
{
	for (size_t i = 0; i < sizeof(FILTERED) / sizeof(*FILTERED); i++) {
		if (FILTERED[i].method != method)
			continue;
		if (FILTERED[i].rows)
			hide_in_rows(filter,
				     json_object_get(result, FILTERED[i].rows));
		else
			hide(filter, json_get_number(params, "proposal"),
			     result);
	}
}

static bool is_proven_later(void *context, uint64_t proposal, const json_t *key)
{
	struct account_view a;
	struct proposal p;

	return proposal > 0 && record_account_of(context, &a, key) &&
	       a.profile.named_ms > 0 &&
	       record_proposal(context, &p, proposal) &&
	       proposal_was_closed_at(&p, a.profile.named_ms);
}

struct name_filter name_filter_proven(struct proven *s)
{
	return (struct name_filter){is_proven_later, s};
}
