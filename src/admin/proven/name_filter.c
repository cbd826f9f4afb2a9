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
	{RPC_MEETING_GET, "agenda"},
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

/* An ended meeting shows the names of the time of its first item. */
static void hide_in_meeting(struct name_filter f, json_t *meeting)
{
	uint64_t first = 0;

	if (json_get_number(meeting, "ended_ms") > 0 &&
	    json_get_u64(json_array_get(json_object_get(meeting, "items"), 0),
			 &first))
		hide(f, first, meeting);
}

void name_filter_apply(struct name_filter filter, enum rpc_method_id method,
		       const json_t *params, json_t *result)
{
	const json_t *meetings = json_object_get(result, "meetings");

	if (method == RPC_MEETING_GET)
		hide_in_meeting(filter, result);
	for (size_t i = 0; i < json_array_size(meetings); i++)
		hide_in_meeting(filter, json_array_get(meetings, i));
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
