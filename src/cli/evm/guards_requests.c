#include "cli/evm/guards_requests.h"

#include "base/arena.h"
#include "chain/values.h"
#include "cli/evm/terms_spec.h"

#include <stdlib.h>

#define LOGS_MAX   16u /* searched for open requests, the latest first */
#define CALL_BYTES 4096u

enum err guards_request_read(struct guards_request *out, struct chain_client *c,
			     const struct evm_address *gateway,
			     const struct chain_group *guards,
			     struct err_text *text)
{
	struct bytes words = {NULL, 0};
	struct reader reader;
	struct arena arena;
	enum err e;

	arena_init(&arena, CALL_BYTES);
	e = chain_client_read(
		c, &words, gateway,
		chain_encode_with_group(&arena, "guardsFrom(address[],uint8)",
					guards),
		text);
	arena_fini(&arena);
	if (e)
		return e;
	reader_init(&reader, words.data, words.size);
	out->is_open = word_read_u64(&reader) != 0;
	out->from_s = word_read_u64(&reader);
	free((void *)words.data);
	return reader.bad ? err_set(text, ERR_CHAIN_CONTRACTS,
				    "the gateway returned an invalid result "
				    "for guardsFrom()")
			  : ERR_OK;
}

/* The log's data are an offset, the threshold, a count and the addresses. */
static bool read_log(struct chain_group *out, const json_t *log)
{
	struct hash needed, count, member;

	*out = (struct chain_group){.count = 0};
	if (!gateway_log_word(&needed, log, 1) ||
	    !gateway_log_word(&count, log, 2) ||
	    abi_word_number(&count) > CHAIN_GROUP_MAX)
		return false;
	out->needed = (uint8_t)abi_word_number(&needed);
	while (out->count < abi_word_number(&count)) {
		if (!gateway_log_word(&member, log, 3 + out->count))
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
	uint64_t read = 0;
	enum err e = ERR_OK;
	json_t *logs, *list;

	if (state->guards_requests == 0)
		return ERR_OK;
	logs = gateway_logs(c, gateway, "GuardsRequested(address[],uint8)");
	list = json_array();
	for (size_t i = json_array_size(logs); !e && i-- > 0 && read < LOGS_MAX;
	     read++) {
		struct guards_request request = {.is_open = false};
		struct chain_group guards;

		if (!read_log(&guards, json_array_get(logs, i)))
			break;
		e = guards_request_read(&request, c, gateway, &guards, text);
		if (!e && request.is_open)
			add_once(list, &guards, request.from_s);
	}
	if (json_array_size(list) > 0)
		json_put(result, "guards_requests", json_incref(list));
	if (read < state->guards_requests)
		json_put(result, "guards_requests_unread", json_true());
	json_decref(list);
	json_decref(logs);
	return e;
}
