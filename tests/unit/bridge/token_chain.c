#include "tests/unit/bridge/token_chain.h"

#include "base/arena.h"
#include "base/clock.h"
#include "chain/abi.h"
#include "chain/contracts.h"
#include "chain/http.h"
#include "chain/values.h"
#include "tests/unit/support/ledger_fixture.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <utlist.h>

#include <cmocka.h>

#define FIRST_S	   (START_MS / 1000 - 100000)
#define L1_SLOT_S  12U
#define CODE_OTHER (-32000)

struct chain_post {
	unsigned endpoint;
	json_t *request;
	chain_post_done *done;
	void *context;
	struct chain_post *next;
};

struct token_chain chain;
static struct chain_post *pending;

static uint64_t head(unsigned endpoint)
{
	if (chain.idle_ms > 0 && chain.idle_ms < clock_wall_ms())
		return chain.idle_ms / 1000 - FIRST_S;
	return (chain.mode[endpoint] == ENDPOINT_STALLED ? START_MS - MS_HOUR
							 : clock_wall_ms()) /
		       1000 -
	       FIRST_S;
}

static uint64_t clock_at(uint64_t block)
{
	if (chain.clock == TOKEN_CLOCK_TIMESTAMP)
		return FIRST_S + block;
	return chain.clock == TOKEN_CLOCK_BLOCK ? block : block / L1_SLOT_S;
}

static json_t *word(uint64_t number)
{
	const struct hash h = abi_number_word(number);

	return json_data(h.b, HASH_BYTES);
}

static json_t *header(unsigned endpoint, const json_t *which)
{
	uint64_t fork = chain.mode[endpoint] == ENDPOINT_FORK ? 1U << 30 : 0;
	uint64_t number = head(endpoint);

	if (strcmp(json_string_value(which), "finalized") == 0)
		number -= MOCK_FINALITY;
	else if (strcmp(json_string_value(which), "latest") != 0)
		assert_true(json_read_quantity(&number, which));
	if (number < chain.replaced_below)
		fork = 1U << 30;
	if (number > head(endpoint) ||
	    (number > 0 && number < chain.headers_from) ||
	    (number > 0 && number == chain.lost_block))
		return json_null();
	return json_pack("{sososososo*}", "number", json_quantity(number),
			 "timestamp", json_quantity(FIRST_S + number), "hash",
			 word(fork + number), "parentHash",
			 word(fork + number - 1), "l1BlockNumber",
			 chain.clock == TOKEN_CLOCK_L1_BLOCK
				 ? json_quantity(clock_at(number))
				 : NULL);
}

/* NULL is a revert. */
static json_t *amount(unsigned endpoint, uint64_t tokens, struct reader *in)
{
	const enum endpoint_mode mode = chain.mode[endpoint];

	if (word_read_u64(in) >= clock_at(head(endpoint)))
		return NULL;
	return word(
		tokens * TOKEN *
		(mode == ENDPOINT_FORK || mode == ENDPOINT_DOUBLES ? 2 : 1));
}

static uint64_t tokens_of(const struct evm_address *address)
{
	for (unsigned i = 0; i < MOCK_HOLDERS; i++) {
		if (evm_address_equal(&chain.holders[i].address, address))
			return chain.holders[i].tokens;
	}
	return 0;
}

static json_t *votes(unsigned endpoint, struct reader *in)
{
	struct evm_address address;

	word_read_address(in, &address);
	return amount(endpoint, tokens_of(&address), in);
}

/* contracts/src/PowerScreen.sol, with gas for MOCK_SCREEN_WALLETS wallets. It
 * doubles the power, because a screened value must never be attested. */
static json_t *screen(unsigned endpoint, struct bytes data, bool is_old)
{
	static uint8_t output[8 * 1024];
	const size_t items_at = chain_creation_code("PowerScreen").size +
				(size_t)4 * EVM_WORD_BYTES;
	unsigned wallets = 0;
	struct writer out;
	struct reader in;

	reader_init(&in, data.data + items_at, EVM_WORD_BYTES);
	reader_init(&in, data.data + items_at + EVM_WORD_BYTES,
		    word_read_u64(&in));
	writer_init(&out, output, sizeof(output));
	while (reader_left(&in) > 0 && wallets < MOCK_SCREEN_WALLETS) {
		struct evm_address address;
		uint64_t flags = 1;

		read_copy(&in, address.b, sizeof(address.b));
		(void)read_u64(&in);

		const uint16_t size = read_u16(&in);

		(void)read_lend(&in, size);
		wallets += size > 0;
		if (size > 0 &&
		    (is_old || !evm_address_equal(&address, &chain.wallet) ||
		     !chain.accepts[endpoint]))
			flags |= 2;
		write_u64(&out, flags << 56 | 2 * tokens_of(&address) * TOKEN);
	}
	assert_false(in.bad || out.bad);
	return json_data(output, out.size);
}

static json_t *verdict(unsigned endpoint, const json_t *call)
{
	const struct hash magic = {{0x16, 0x26, 0xba, 0x7e}};
	struct evm_address to;

	chain.wallet_calls++;
	assert_string_equal(json_string_value(json_object_get(call, "gas")),
			    "0x7a120");
	assert_true(json_read_data(to.b, sizeof(to.b),
				   json_object_get(call, "to")));
	if (!evm_address_equal(&to, &chain.wallet))
		return json_string("0x");
	return chain.accepts[endpoint] ? json_data(magic.b, HASH_BYTES) : NULL;
}

static json_t *code_at(const json_t *account)
{
	struct evm_address address;

	assert_true(json_read_data(address.b, sizeof(address.b), account));
	return json_string(evm_address_equal(&address, &chain.wallet) ? "0x6080"
								      : "0x");
}

static json_t *call_result(unsigned endpoint, const json_t *call)
{
	json_t *result = NULL;
	struct bytes data;
	struct reader in;

	if (chain.mode[endpoint] == ENDPOINT_EMPTY)
		return json_string("0x");
	if (chain.mode[endpoint] == ENDPOINT_REVERT)
		return NULL;
	assert_true(json_read_bytes(&data, json_object_get(call, "data")));
	if (!json_object_get(call, "to"))
		result = screen(endpoint, data, false);
	else if (abi_begin(&in, data, "totalSupply()"))
		result = word((chain.supply + chain.minted) * TOKEN);
	else if (abi_begin(&in, data, "isValidSignature(bytes32,bytes)"))
		result = verdict(endpoint, call);
	else if (abi_begin(&in, data,
			   chain.is_compound ? "getPriorVotes(address,uint256)"
					     : "getPastVotes(address,uint256)"))
		result = votes(endpoint, &in);
	else if (chain.is_compound)
		result = NULL;
	else if (abi_begin(&in, data, "getPastTotalSupply(uint256)"))
		result = amount(endpoint, chain.supply, &in);
	else if (abi_begin(&in, data, "clock()"))
		result = word(clock_at(head(endpoint)));
	free((void *)data.data);
	return result;
}

/* No contract wallet exists in old state. */
static json_t *old_result(unsigned endpoint, const json_t *call)
{
	const uint64_t unit =
		chain.mode[endpoint] == ENDPOINT_ZEROS ? 0 : TOKEN;
	struct evm_address address;
	json_t *result = NULL;
	struct bytes data;
	struct reader in;

	assert_true(json_read_bytes(&data, json_object_get(call, "data")));
	if (!json_object_get(call, "to")) {
		result = screen(endpoint, data, true);
	} else if (abi_begin(&in, data, "totalSupply()")) {
		result = word(chain.supply * unit);
	} else {
		assert_true(abi_begin(&in, data, "balanceOf(address)"));
		word_read_address(&in, &address);
		result = word(tokens_of(&address) * unit);
	}
	free((void *)data.data);
	return result;
}

static json_t *error_to(const json_t *request, int code, const char *message)
{
	return json_pack("{sssOs{siss}}", "jsonrpc", "2.0", "id",
			 json_object_get(request, "id"), "error", "code", code,
			 "message", message);
}

static json_t *response_to(unsigned endpoint, const json_t *request)
{
	const char *method =
		json_string_value(json_object_get(request, "method"));
	const json_t *params = json_object_get(request, "params");
	const bool is_screen =
		strcmp(method, "eth_call") == 0 &&
		!json_object_get(json_array_get(params, 0), "to");
	json_t *result = NULL;
	uint64_t block = 0;

	chain.screens += is_screen;
	chain.calls[endpoint]++;
	assert_string_not_equal(method, "eth_getLogs");
	if (strcmp(method, "eth_chainId") == 0) {
		result = json_quantity(chain.mode[endpoint] ==
						       ENDPOINT_WRONG_CHAIN
					       ? 1
					       : MOCK_CHAIN_ID);
	} else if (strcmp(method, "eth_getBlockByNumber") == 0) {
		result = header(endpoint, json_array_get(params, 0));
	} else if (strcmp(method, "eth_getCode") == 0 && !chain.refuses_code) {
		result = code_at(json_array_get(params, 0));
	} else if (strcmp(method, "eth_call") != 0) {
		return error_to(request, -32601, "method not found");
	} else if (is_screen && chain.refuses_screens) {
		return error_to(request, -32602, "missing field to");
	} else if (chain.mode[endpoint] == ENDPOINT_ERROR) {
		return error_to(request, CODE_OTHER, "missing trie node");
	} else if (json_read_quantity(&block, json_array_get(params, 1))) {
		if (block < chain.state_from ||
		    chain.mode[endpoint] == ENDPOINT_NO_STATE)
			return error_to(request, CODE_OTHER,
					"missing trie node");
		result = old_result(endpoint, json_array_get(params, 0));
	} else {
		assert_string_equal(
			json_string_value(json_array_get(params, 1)), "latest");
		result = call_result(endpoint, json_array_get(params, 0));
	}
	return result ? json_pack("{sssOso}", "jsonrpc", "2.0", "id",
				  json_object_get(request, "id"), "result",
				  result)
		      : error_to(request, 3, "execution reverted");
}

static void respond(struct chain_post *post)
{
	json_t *response = json_is_array(post->request)
				   ? json_array()
				   : response_to(post->endpoint, post->request);

	for (size_t i = 0; i < json_array_size(post->request); i++)
		json_array_append_new(
			response,
			response_to(post->endpoint,
				    json_array_get(post->request, i)));

	char *body = json_dumps(response, 0);
	struct chain_reply reply = {
		.status = 200, .body = body, .size = strlen(body)};

	if (chain.mode[post->endpoint] == ENDPOINT_DOWN)
		reply = (struct chain_reply){.failure = "connection refused"};
	post->done(post->context, &reply);
	chain_post_cancel(&post);
	json_decref(response);
	free(body);
}

void token_chain_respond(void)
{
	struct chain_post *post = pending;

	while (post) {
		if (chain.is_slow[post->endpoint]) {
			post = post->next;
			continue;
		}
		respond(post);
		post = pending;
	}
}

/* --- chain/http.h --- */

struct chain_http *chain_http_new(struct ev_loop *loop, uint32_t timeout_ms)
{
	(void)loop;
	(void)timeout_ms;
	return NULL;
}

void chain_http_free(struct chain_http **http)
{
	*http = NULL;
}

struct chain_post *chain_http_post(struct chain_http *http, const char *url,
				   const char *body, size_t bytes_max,
				   chain_post_done *done, void *context)
{
	struct chain_post *post = mem_alloc(sizeof(*post));

	(void)http;
	(void)bytes_max;
	post->endpoint = (unsigned)(url[strlen("http://")] - '0');
	post->request = json_loads(body, 0, NULL);
	post->done = done;
	post->context = context;
	LL_APPEND(pending, post);
	return post;
}

void chain_post_cancel(struct chain_post **post)
{
	if (!*post)
		return;
	LL_DELETE(pending, *post);
	json_decref((*post)->request);
	free(*post);
	*post = NULL;
}
