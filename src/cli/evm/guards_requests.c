#include "cli/evm/guards_requests.h"

#include "base/arena.h"
#include "cli/evm/log_search.h"
#include "cli/evm/terms_spec.h"

#define LOGS_MAX   16u /* searched for open requests, the latest first */
#define CALL_BYTES 4096u

enum err guards_request_read(struct guards_request *out, struct chain_client *c,
			     const struct evm_address *gateway,
			     const struct chain_group *guards,
			     struct err_text *text)
{
	uint64_t words[2] = {0};
	struct arena arena;
	struct bytes call;
	json_t *result;
	enum err e;

	arena_init(&arena, CALL_BYTES);
	call = chain_encode_with_group(&arena, "guardsFrom(address[],uint8)",
				       guards);
	e = chain_client_read(c, &result, view_call(NULL, gateway, call, NULL),
			      text);
	arena_fini(&arena);
	if (!e && !view_numbers(words, 2, result))
		e = err_set(text, ERR_CHAIN_CONTRACTS,
			    "the gateway returned an invalid result for "
			    "guardsFrom()");
	json_decref(result);
	out->is_open = words[0] != 0;
	out->from_s = words[1];
	return e;
}

/* The log's data are an offset, the threshold, a count and the addresses. */
static bool read_log(struct chain_group *out, const struct chain_log *log)
{
	struct hash needed, count, member;

	*out = (struct chain_group){.count = 0};
	if (!chain_log_word(&needed, log, 1) ||
	    !chain_log_word(&count, log, 2) ||
	    abi_word_number(&count) > CHAIN_GROUP_MAX)
		return false;
	out->needed = (uint8_t)abi_word_number(&needed);
	while (out->count < abi_word_number(&count)) {
		if (!chain_log_word(&member, log, 3 + out->count))
			return false;
		out->member[out->count++] = abi_word_address(&member);
	}
	return true;
}

/* The same guards can be requested more than once. */
static void add_once(json_t *list, const struct chain_group *guards,
		     uint64_t from_s)
{
	json_t *request = json_object();
	bool is_listed = false;

	json_put(request, "guards", terms_group_value(guards));
	if (from_s)
		json_put(request, "from_ms", json_u64(from_s * 1000));
	for (size_t i = 0; i < json_array_size(list); i++)
		is_listed |= json_equal(json_array_get(list, i), request);
	if (is_listed)
		json_decref(request);
	else
		json_push(list, request);
}

enum err guards_requests_put(json_t *result, struct chain_client *c,
			     const struct evm_address *gateway,
			     const struct gateway_state *state,
			     struct err_text *text)
{
	const uint64_t count = state->safety.guards_requests;
	const struct log_query query = {
		.contract = *gateway,
		.event = {"GuardsRequested(address[],uint8)"},
		.count = count < LOGS_MAX ? count : LOGS_MAX,
	};
	struct log_list logs;
	enum err e = ERR_OK;
	size_t read = 0;
	bool complete;
	json_t *list;

	if (count == 0)
		return ERR_OK;
	complete = log_search(&logs, c, &query) &&
		   gateway_counters_unchanged(c, gateway, &state->safety);
	list = json_array();
	for (; !e && read < logs.count; read++) {
		struct guards_request request = {.is_open = false};
		struct chain_group guards;

		if (!read_log(&guards, &logs.log[read]))
			break;
		e = guards_request_read(&request, c, gateway, &guards, text);
		if (!e && request.is_open)
			add_once(list, &guards, request.from_s);
	}
	if (json_array_size(list) > 0)
		json_put(result, "guards_requests", json_incref(list));
	if (!complete || read < count)
		json_put(result, "guards_requests_unread", json_true());
	json_decref(list);
	log_list_fini(&logs);
	return e;
}
