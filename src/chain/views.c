#include "chain/views.h"

#include "base/assert.h"
#include "chain/values.h"

#include <stdlib.h>
#include <string.h>

#define STANDING_WORDS 7u
#define SAFETY_WORDS   4u
#define BINDING_WORDS  5u
#define ANCHOR_WORDS   3u

#define IMPLEMENTATION_SLOT                                                    \
	"0x360894a13ba1a3210667c828492db98dca3e2076cc3735a920a3ca505d382bbc"

/* The order of view_state_requests(). */
enum { AT_MEMBERS, AT_VERSION, AT_SAFETY, AT_BINDING, AT_STANDING };

/* ---- Requests ---- */

static json_t *block_value(const uint64_t *block)
{
	return block ? json_quantity(*block) : json_string("latest");
}

json_t *view_call(const struct evm_address *from, const struct evm_address *to,
		  struct bytes data, const uint64_t *block)
{
	return json_pack("[s[{so*soso}o]]", "eth_call", "from",
			 from ? json_data(from->b, EVM_ADDRESS_BYTES) : NULL,
			 "to", json_data(to->b, EVM_ADDRESS_BYTES), "data",
			 json_data(data.data, data.size), block_value(block));
}

json_t *view_request_with(const struct evm_address *to, const char *function,
			  const struct hash *arguments, size_t count,
			  const uint64_t *block)
{
	uint8_t data[ABI_SELECTOR_BYTES + VIEW_ARGUMENTS_MAX * EVM_WORD_BYTES];
	struct writer w;

	assert(count <= VIEW_ARGUMENTS_MAX);
	writer_init(&w, data, sizeof(data));
	abi_write_selector(&w, function);
	for (size_t i = 0; i < count; i++)
		word_write_hash(&w, &arguments[i]);
	return view_call(NULL, to, (struct bytes){data, w.size}, block);
}

json_t *view_request(const struct evm_address *to, const char *function,
		     const uint64_t *block)
{
	return view_request_with(to, function, NULL, 0, block);
}

json_t *view_request_about(const struct evm_address *to, const char *function,
			   const struct evm_address *argument,
			   const uint64_t *block)
{
	const struct hash word = abi_address_word(argument);

	return view_request_with(to, function, &word, 1, block);
}

json_t *view_request_implementation(const struct evm_address *proxy,
				    const uint64_t *block)
{
	return json_pack("[s[oso]]", "eth_getStorageAt",
			 json_data(proxy->b, EVM_ADDRESS_BYTES),
			 IMPLEMENTATION_SLOT, block_value(block));
}

json_t *view_request_anchor(const struct evm_address *gateway, uint64_t height)
{
	const struct hash word = abi_number_word(height);

	return view_request_with(gateway, "anchored(uint64)", &word, 1, NULL);
}

void view_add_standing(json_t *requests, const struct evm_address *gateway,
		       bool has_terms, const uint64_t *block)
{
	static const char *const FUNCTIONS[] = {"standing()", "nextNonce()",
						"lastAnchor()", "epoch()"};
	/* An earlier block may have the code of version 1. */
	const unsigned count = !has_terms ? 4 : block ? 2 : 1;

	for (unsigned i = 0; i < count; i++)
		json_array_append_new(
			requests, view_request(gateway, FUNCTIONS[i], block));
}

json_t *view_state_requests(const struct evm_address *gateway)
{
	json_t *requests = json_pack(
		"[oooo]", view_request(gateway, "membersHash()", NULL),
		view_request(gateway, "version()", NULL),
		view_request(gateway, "safety()", NULL),
		view_request(gateway, "binding()", NULL));

	view_add_standing(requests, gateway, false, NULL);
	return requests;
}

/* ---- Results ---- */

static bool is_revert(const json_t *result)
{
	return chain_result_error(result, NULL) == ERR_CHAIN_REVERTED;
}

bool view_numbers(uint64_t *out, size_t count, const json_t *result)
{
	uint8_t words[VIEW_NUMBERS_MAX * EVM_WORD_BYTES];
	struct reader r;

	assert(count <= VIEW_NUMBERS_MAX);
	if (!json_read_data(words, count * EVM_WORD_BYTES, result))
		return false;
	reader_init(&r, words, count * EVM_WORD_BYTES);
	for (size_t i = 0; i < count; i++)
		out[i] = word_read_u64(&r);
	return !r.bad;
}

bool view_number(uint64_t *out, const json_t *result)
{
	return view_numbers(out, 1, result);
}

/* A reader of a copy that the caller frees. It is empty if `result` is not hex
 * data. */
static struct reader copy_result(const json_t *result)
{
	struct bytes data;
	struct reader r;

	if (!json_read_bytes(&data, result))
		data = (struct bytes){mem_alloc(1), 0};
	reader_init(&r, data.data, data.size);
	return r;
}

bool view_words(struct hash *out, size_t count, const json_t *result)
{
	struct reader r = copy_result(result);

	read_copy(&r, out, count * sizeof(*out));
	free((void *)r.data);
	return !r.bad;
}

static bool read_version_1(struct gateway_standing *out, const json_t *results,
			   size_t at)
{
	if (!view_number(&out->next_nonce, json_array_get(results, at + 1)))
		return false;
	out->settled = out->next_nonce;
	if (json_array_size(results) == at + 2)
		return is_revert(json_array_get(results, at));
	return view_number(&out->last_anchor,
			   json_array_get(results, at + 2)) &&
	       view_number(&out->epoch, json_array_get(results, at + 3));
}

bool view_standing(struct gateway_standing *out, const json_t *results,
		   size_t at)
{
	uint64_t word[STANDING_WORDS];

	memset(out, 0, sizeof(*out));
	if (!view_numbers(word, STANDING_WORDS, json_array_get(results, at)))
		return read_version_1(out, results, at);
	*out = (struct gateway_standing){
		.has_terms = true,
		.next_nonce = word[0],
		.last_anchor = word[1],
		.epoch = word[2],
		.settled = word[3],
		.held = word[4],
		.recovery_s = word[5],
		.time_s = word[6],
	};
	return true;
}

bool view_version(uint64_t *out, const struct gateway_standing *standing,
		  const json_t *result)
{
	/* A gateway has both functions or neither. Otherwise a call failed,
	 * and assuming version 1 would hide a freeze or a recovery. */
	if (view_number(out, result))
		return standing->has_terms;
	*out = 1;
	return !standing->has_terms &&
	       (json_is_string(result) || is_revert(result));
}

bool view_safety(struct gateway_safety *out, const json_t *result)
{
	uint64_t word[SAFETY_WORDS];

	if (!view_numbers(word, SAFETY_WORDS, result))
		return false;
	*out = (struct gateway_safety){
		.frozen_since_s = word[0],
		.handover_from_s = word[1],
		.rotations_held = word[2],
		.guards_requests = word[3],
	};
	return true;
}

bool view_binding(struct chain_binding *out, const json_t *result)
{
	uint8_t words[BINDING_WORDS * EVM_WORD_BYTES] = {0};
	struct chain_binding binding = {.nonce = 0};
	struct reader r;

	if (!is_revert(result) && !json_read_data(words, sizeof(words), result))
		return false;
	reader_init(&r, words, sizeof(words));
	read_copy(&r, binding.network.b, HASH_BYTES);
	binding.salted = word_read_u64(&r) != 0;
	binding.nonce = word_read_u64(&r);
	binding.first_sequence = word_read_u64(&r);
	binding.first_total = word_read_u64(&r);
	if (!r.bad)
		*out = binding;
	return !r.bad;
}

bool view_anchor(struct gateway_anchor *out, const json_t *result)
{
	struct hash word[ANCHOR_WORDS];

	if (!json_read_data(word, sizeof(word), result))
		return false;
	*out = (struct gateway_anchor){word[0], word[1], word[2]};
	return true;
}

bool view_terms(struct chain_terms *out, const json_t *result)
{
	struct reader r = copy_result(result);
	bool valid;

	memset(out, 0, sizeof(*out));
	valid = chain_terms_read(out, &r);
	free((void *)r.data);
	return valid;
}

bool view_takeover(struct chain_takeover *out, const json_t *result)
{
	struct reader r = copy_result(result);
	const bool valid = chain_succession_read(&out->network, &out->nonce,
						 &out->guards, &r);

	free((void *)r.data);
	return valid;
}

static bool read_state(struct gateway_state *out, const json_t *results)
{
	const json_t *version = json_array_get(results, AT_VERSION);
	const json_t *binding = json_array_get(results, AT_BINDING);

	if (!view_words(&out->members, 1,
			json_array_get(results, AT_MEMBERS)) ||
	    !view_standing(&out->at, results, AT_STANDING) ||
	    !view_version(&out->version, &out->at, version))
		return false;
	if (out->version < GATEWAY_WITH_FREEZE)
		return true;
	return view_safety(&out->safety, json_array_get(results, AT_SAFETY)) &&
	       !is_revert(binding) && view_binding(&out->binding, binding);
}

enum err view_state(struct gateway_state *out, const json_t *results,
		    struct err_text *text)
{
	memset(out, 0, sizeof(*out));
	if (read_state(out, results))
		return ERR_OK;
	for (size_t i = 0; i < json_array_size(results); i++) {
		const json_t *result = json_array_get(results, i);
		const enum err e = chain_result_error(result, text);

		if (e == ERR_CHAIN_REFUSED)
			return e;
		if (!e && !json_is_string(result))
			return err_set(text, ERR_CHAIN_ANSWER,
				       "unexpected result of eth_call");
	}
	return err_set(text, ERR_CHAIN_CONTRACTS,
		       "the contract does not implement a gateway's functions");
}
