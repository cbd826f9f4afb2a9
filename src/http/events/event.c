#include "http/events/event.h"

#include "admin/json/json.h"
#include "admin/schema/results.h"
#include "admin/schema/unknown_name.h"

#include <inttypes.h>
#include <string.h>

const struct rpc_param STREAM_PARAMS[] = {
	{"types", RPC_STRINGS, false,
	 "Event types to send (default: all except tally, proof and status)"},
	{"account", RPC_HASH, false,
	 "Omit events that concern only other accounts"},
	{"proposal", RPC_NUMBER, false,
	 "Omit events that concern another proposal"},
	{"from_height", RPC_NUMBER, false,
	 "Start at the block with this height (default: the next block)"},
	{"from_position", RPC_NUMBER, false,
	 "Start at this event position within the block at from_height "
	 "(default: 0)"},
	{"voters", RPC_STRINGS, false,
	 "Send only the ballot events of these accounts, regardless of "
	 "`account`; at most 8"},
	{"closing", RPC_BOOL, false,
	 "Send tally events only for items of a meeting that are counting "
	 "down"},
	{NULL, RPC_STRING, false, NULL},
};

static const struct rpc_field TALLY_EVENT[] = {
	{"type", "string", UNIT_NONE, "Event type"},
	{"proposal", "number", UNIT_ID, ""},
	{"tally", "tally", UNIT_NONE, ""},
	FIELDS_END};

static const struct rpc_field PROOF_EVENT[] = {
	{"type", "string", UNIT_NONE, "Event type"},
	{"proposal", "number", UNIT_ID, ""},
	{"proof", "proof", UNIT_NONE, "State proof of the proposal's record"},
	FIELDS_END};

static const struct rpc_field STATUS_EVENT[] = {
	{"type", "string", UNIT_NONE, "Event type"},
	{"ready", "boolean", UNIT_NONE,
	 "As in node.status; also false if the node is not responding"},
	{"quorum", "boolean or absent", UNIT_NONE, "As in node.status"},
	{"now_ms", "time", UNIT_TIME,
	 "Time of this status, corrected by the validators' clocks"},
	{"voters", "number", UNIT_COUNT, "Number of accounts"},
	{"lost_from_ms", "time or absent", UNIT_TIME, "As in node.status"},
	{"restored_ms", "time or absent", UNIT_TIME, "As in node.status"},
	{"meeting_in_session", "boolean or absent", UNIT_NONE,
	 "As in node.status"},
	{"protocol_supported", "number", UNIT_ID,
	 "Highest protocol version that the node supports"},
	FIELDS_END};

/* The types from EVENT_TALLY on. */
static const struct {
	const char *name, *doc;
	const struct rpc_field *fields;
} GENERATED[EVENT_TYPES - EVENT_TALLY] = {
	{"tally", "a tally changed", TALLY_EVENT},
	{"proof", "a checkpoint proved a changed tally", PROOF_EVENT},
	{"status",
	 "the stream opened, the node's readiness changed, or a keep-alive was "
	 "due",
	 STATUS_EVENT},
};

bool place_is_before(struct place a, struct place b)
{
	return a.height != b.height ? a.height < b.height
				    : a.position < b.position;
}

struct place place_after(struct place p)
{
	return (struct place){p.height + (p.position == UINT32_MAX),
			      p.position + 1};
}

void place_write_id(struct buffer *out, struct place next)
{
	buffer_print(out, "id: %" PRIu64 ":%" PRIu32 "\n",
		     next.height - (next.position == 0), next.position - 1);
}

static bool parse_id(struct place *out, const char *id)
{
	uint64_t height, position;
	char copy[48], *colon;

	if (snprintf(copy, sizeof(copy), "%s", id) >= (int)sizeof(copy))
		return false;
	colon = strchr(copy, ':');
	if (!colon)
		return false;
	*colon = '\0';
	if (!parse_u64(copy, &height) || !parse_u64(colon + 1, &position) ||
	    height == UINT64_MAX || position > UINT32_MAX)
		return false;
	*out = place_after((struct place){height, (uint32_t)position});
	return true;
}

enum err place_parse(struct place *out, const json_t *params,
		     const char *last_id, struct err_text *text)
{
	const uint64_t position = json_get_number(params, "from_position");
	const bool has_height = json_object_get(params, "from_height") != NULL;
	const bool has_id = last_id && last_id[0];

	if (position > UINT32_MAX || (position > 0 && !has_height))
		return err_set(text, ERR_RPC_PARAMS,
			       "\"from_position\" requires \"from_height\" and "
			       "must be below 2^32");
	*out = (struct place){json_get_number(params, "from_height"),
			      (uint32_t)position};
	/* A browser reconnects with the same query, so the header wins. */
	if (has_id && !parse_id(out, last_id))
		return err_set(
			text, ERR_RPC_PARAMS,
			"Last-Event-ID must have the form HEIGHT:POSITION");
	if (out->height == 0 && (has_height || has_id))
		*out = (struct place){1, 0};
	return ERR_OK;
}

const char *event_type_name(uint32_t type)
{
	if (type < EVENT_TALLY)
		return admin_event_name(type);
	return type < EVENT_TYPES ? GENERATED[type - EVENT_TALLY].name : NULL;
}

const char *event_doc(uint32_t type)
{
	return type < EVENT_TALLY ? rpc_event_doc(type)
				  : GENERATED[type - EVENT_TALLY].doc;
}

const struct rpc_field *event_fields(uint32_t type)
{
	return type < EVENT_TALLY ? rpc_event_fields(type)
				  : GENERATED[type - EVENT_TALLY].fields;
}

bool event_is_periodic(const struct event *event)
{
	return event->type == EVENT_TALLY || event->type == EVENT_PROOF;
}

/* Returns EVENT_TYPES for an unknown name. */
static uint32_t type_of(const char *name)
{
	uint32_t type = 0;

	while (type < EVENT_TYPES && strcmp(event_type_name(type), name) != 0)
		type++;
	return type;
}

static bool has_voter(const struct filter *f, const struct public_key *key)
{
	for (uint32_t i = 0; i < f->voter_count; i++) {
		if (public_key_equal(&f->voters[i], key))
			return true;
	}
	return false;
}

static enum err parse_voters(struct filter *out, const json_t *voters,
			     struct err_text *text)
{
	struct public_key key;
	const json_t *item;
	size_t i;

	json_array_foreach (voters, i, item) {
		if (i == FILTER_VOTERS || !json_get_key(item, &key))
			return err_set(text, ERR_RPC_PARAMS,
				       "\"voters\" must be at most %u keys of "
				       "64 hexadecimal digits",
				       FILTER_VOTERS);
		if (!has_voter(out, &key))
			out->voters[out->voter_count++] = key;
	}
	return ERR_OK;
}

enum err filter_parse(struct filter *out, const json_t *params,
		      struct err_text *text)
{
	const json_t *types = json_object_get(params, "types"), *item;
	size_t i;

	memset(out, 0, sizeof(*out));
	out->types = json_array_size(types) ? 0 : EVENT_STORED_TYPES;
	out->proposal = json_get_number(params, "proposal");
	out->only_closing = json_get_flag(params, "closing");
	out->has_account =
		json_get_key(json_object_get(params, "account"), &out->account);
	json_array_foreach (types, i, item) {
		const char *name = json_string_value(item);
		const uint32_t type = type_of(name);

		if (type == EVENT_TYPES)
			return unknown_name_error(text, ERR_RPC_PARAMS,
						  "event type", name,
						  event_type_name);
		if (type == ADMIN_EVENT_PEER)
			return err_set(text, ERR_RPC_PARAMS,
				       "events about peers are not public");
		out->types |= UINT64_C(1) << type;
	}
	return parse_voters(out, json_object_get(params, "voters"), text);
}

bool filter_passes(const struct filter *filter, const struct event *event)
{
	if (!(filter->types >> event->type & 1) ||
	    (filter->proposal && event->proposal &&
	     filter->proposal != event->proposal))
		return false;
	if (event->type == EVENT_TALLY && filter->only_closing)
		return event->is_closing;
	if (event->type == ADMIN_EVENT_BALLOT && filter->voter_count > 0)
		return has_voter(filter, &event->accounts[0]);
	for (uint32_t i = 0; i < event->account_count; i++) {
		if (public_key_equal(&filter->account, &event->accounts[i]))
			return true;
	}
	return !filter->has_account || event->account_count == 0;
}

void event_init(struct event *event, const json_t *value)
{
	static const char *const ACCOUNTS[EVENT_ACCOUNTS] = {
		"account", "to", "author", "signer"};

	memset(event, 0, sizeof(*event));
	event->type = type_of(json_get_text(value, "type"));
	event->proposal = json_get_number(value, "proposal");
	event->is_closing =
		json_get_flag(json_object_get(value, "tally"), "closing");
	for (size_t i = 0; i < EVENT_ACCOUNTS; i++)
		event->account_count +=
			json_get_key(json_object_get(value, ACCOUNTS[i]),
				     &event->accounts[event->account_count]);
	event->text = buffer_new("", 0);
	if (json_object_get(value, "position")) {
		event->place = place_of(value);
		place_write_id(event->text, place_after(event->place));
	}
	buffer_add_text(event->text, "data: ");
	buffer_add_json(event->text, value);
	buffer_add_text(event->text, "\n\n");
}

json_t *page_params(uint64_t types, struct place from)
{
	json_t *o = json_object();

	json_put(o, "from_height", json_u64(from.height));
	json_put(o, "from_position", json_u64(from.position));
	json_put(o, "types", json_u64(types));
	json_put(o, "limit", json_u64(PAGE_EVENTS));
	return o;
}

struct place place_of(const json_t *value)
{
	return (struct place){json_get_number(value, "height"),
			      (uint32_t)json_get_number(value, "position")};
}
