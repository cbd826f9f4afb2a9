#include "tests/nodesim/evm_rpc.h"

#include "chain/values.h"
#include "tests/nodesim/evm.h"
#include "tests/nodesim/sim.h"

#include <stdlib.h>

#define CALL_GAS  900000u
#define BLOCK_GAS 30000000u

enum { REVERTED = 3, REFUSED = -32000, UNKNOWN_METHOD = -32601 };

struct request {
	struct evm_view view;
	const json_t *subject; /* the first parameter */
	uint64_t block;	       /* the second parameter, or the head */
	json_t *error;
};

static json_t *fail(struct request *r, int code, const char *message)
{
	r->error = json_pack("{siss}", "code", code, "message", message);
	return NULL;
}

static uint64_t block_number(const struct request *r, const json_t *value)
{
	const char *tag = json_string_value(value);
	uint64_t number;

	if (json_read_quantity(&number, value))
		return number;
	return tag && strcmp(tag, "finalized") == 0 ? r->view.finalised
						    : r->view.head;
}

/* Zeros if the address is absent. */
static struct evm_address address_of(const json_t *value)
{
	struct evm_address a = {{0}};

	MUST(value && !json_read_data(a.b, EVM_ADDRESS_BYTES, value));
	return a;
}

/* --- Blocks and state --- */

static json_t *chain_id(struct request *r)
{
	return json_quantity(GATEWAY_CHAIN);
}

static json_t *head_number(struct request *r)
{
	return json_quantity(r->view.head);
}

static json_t *tip(struct request *r)
{
	return json_quantity(EVM_GWEI);
}

static json_t *gas_price(struct request *r)
{
	return json_quantity(evm.base_fee + EVM_GWEI);
}

static json_t *get_block(struct request *r)
{
	const uint64_t number = block_number(r, r->subject);
	json_t *hashes;

	if (number > r->view.head)
		return json_null();
	hashes = json_array();
	EACH_EVM_TRANSACTION (t) {
		if (number > 0 && t->block == number)
			json_array_append_new(hashes,
					      json_data(t->hash.b, HASH_BYTES));
	}
	return json_pack("{sosososososo}", "number", json_quantity(number),
			 "hash",
			 json_data(evm.blocks[number].hash.b, HASH_BYTES),
			 "timestamp", json_quantity(evm.blocks[number].time),
			 "gasLimit", json_quantity(BLOCK_GAS), "baseFeePerGas",
			 json_quantity(evm.base_fee), "transactions", hashes);
}

/* An absent filter matches everything. */
static bool matches(const json_t *filter, const json_t *value)
{
	for (size_t i = 0; i < json_array_size(filter); i++) {
		if (json_equal(json_array_get(filter, i), value))
			return true;
	}
	return !filter;
}

static const json_t *first_topic(const json_t *object)
{
	return json_array_get(json_object_get(object, "topics"), 0);
}

/* Like some real clients, it silently omits the blocks that it lacks. */
static json_t *get_logs(struct request *r)
{
	const json_t *filter = r->subject;
	const uint64_t to = block_number(r, json_object_get(filter, "toBlock"));
	uint64_t n = block_number(r, json_object_get(filter, "fromBlock"));
	json_t *found = json_array();

	for (; n <= to && n <= r->view.head; n++) {
		for (size_t i = 0; i < json_array_size(evm.blocks[n].logs);
		     i++) {
			json_t *log = json_array_get(evm.blocks[n].logs, i);

			if (matches(json_object_get(filter, "address"),
				    json_object_get(log, "address")) &&
			    matches(first_topic(filter), first_topic(log)))
				json_array_append(found, log);
		}
	}
	return found;
}

static json_t *get_code(struct request *r)
{
	const struct evm_address a = address_of(r->subject);

	return json_string(gateway_has_code(evm.blocks[r->block].state, &a)
				   ? "0xfe"
				   : "0x");
}

static json_t *get_balance(struct request *r)
{
	const struct evm_address a = address_of(r->subject);

	return json_quantity(gateway_balance(evm.blocks[r->block].state, &a));
}

static json_t *get_nonce(struct request *r)
{
	const struct evm_address a = address_of(r->subject);

	return json_quantity(evm_nonce(&a, r->block));
}

static json_t *call(struct request *r)
{
	const struct evm_block *b = &evm.blocks[r->block];
	struct gateway_message m = {
		address_of(json_object_get(r->subject, "from")),
		address_of(json_object_get(r->subject, "to"))};
	struct gateway state = *b->state;
	uint8_t output[GATEWAY_OUTPUT_BYTES];
	struct writer w = {output, sizeof(output)};
	bool has_succeeded;

	if (evm.lacks_finalised_state && r->block <= r->view.finalised)
		return fail(r, REFUSED, "missing trie node");
	MUST(!json_read_bytes(&m.data, json_object_get(r->subject, "data")));
	has_succeeded = gateway_call(&state, &m, b->time, &w, NULL);
	free((void *)m.data.data);
	if (has_succeeded)
		return json_data(output, w.size);
	fail(r, REVERTED, "execution reverted");
	json_object_set_new(r->error, "data", json_data(output, w.size));
	return NULL;
}

static json_t *estimate_gas(struct request *r)
{
	json_decref(call(r));
	return r->error ? NULL : json_quantity(CALL_GAS);
}

/* --- Transactions --- */

static json_t *send_transaction(struct request *r)
{
	struct evm_transaction *t;
	const char *error;
	struct bytes raw;
	struct hash hash;

	MUST(!json_read_bytes(&raw, r->subject));
	keccak256(&hash, raw.data, raw.size);
	free((void *)raw.data);
	t = evm_find(&hash);
	REQUIRE(t, "bridge: a node sent a corrupt EVM transaction");
	error = evm_broadcast(t);
	return error ? fail(r, REFUSED, error) : json_data(hash.b, HASH_BYTES);
}

static const struct evm_transaction *transaction_of(const struct request *r)
{
	struct hash hash;

	MUST(!json_read_data(hash.b, HASH_BYTES, r->subject));
	return evm_find(&hash);
}

static bool is_mined(const struct request *r, const struct evm_transaction *t)
{
	return t->block > 0 && t->block <= r->view.head;
}

static json_t *get_transaction(struct request *r)
{
	const struct evm_transaction *t = transaction_of(r);

	if (!t || !(t->is_pending || is_mined(r, t)))
		return json_null();
	return json_pack("{sosososo}", "hash", json_data(t->hash.b, HASH_BYTES),
			 "to", json_data(t->message.to.b, EVM_ADDRESS_BYTES),
			 "input",
			 json_data(t->message.data.data, t->message.data.size),
			 "blockNumber",
			 t->block ? json_quantity(t->block) : json_null());
}

static json_t *get_receipt(struct request *r)
{
	const struct evm_transaction *t = transaction_of(r);

	if (!t || !is_mined(r, t))
		return json_null();
	return json_pack("{sososososososO}", "transactionHash",
			 json_data(t->hash.b, HASH_BYTES), "blockNumber",
			 json_quantity(t->block), "status",
			 json_quantity(t->has_succeeded), "from",
			 json_data(t->message.from.b, EVM_ADDRESS_BYTES),
			 "gasUsed", json_quantity(CALL_GAS),
			 "effectiveGasPrice", json_quantity(2 * EVM_GWEI),
			 "logs", t->logs);
}

/* --- Dispatch --- */

static const struct {
	const char *name;
	json_t *(*run)(struct request *r);
} METHODS[] = {
	{"eth_call", call},
	{"eth_chainId", chain_id},
	{"eth_blockNumber", head_number},
	{"eth_maxPriorityFeePerGas", tip},
	{"eth_gasPrice", gas_price},
	{"eth_getBlockByNumber", get_block},
	{"eth_getLogs", get_logs},
	{"eth_getCode", get_code},
	{"eth_getBalance", get_balance},
	{"eth_getTransactionCount", get_nonce},
	{"eth_estimateGas", estimate_gas},
	{"eth_sendRawTransaction", send_transaction},
	{"eth_getTransactionByHash", get_transaction},
	{"eth_getTransactionReceipt", get_receipt},
};

static json_t *dispatch(struct request *r, const char *method)
{
	if (r->block > r->view.head)
		return fail(r, REFUSED, "header not found");
	for (size_t i = 0; i < COUNT(METHODS); i++) {
		if (strcmp(METHODS[i].name, method) == 0)
			return METHODS[i].run(r);
	}
	return fail(r, UNKNOWN_METHOD, "the method does not exist");
}

static json_t *respond(const json_t *request, struct evm_view view)
{
	const json_t *params = json_object_get(request, "params");
	struct request r = {view, json_array_get(params, 0)};
	json_t *result;

	r.block = block_number(&r, json_array_get(params, 1));
	result = dispatch(
		&r, json_string_value(json_object_get(request, "method")));
	return json_pack("{sssOso*so*}", "jsonrpc", "2.0", "id",
			 json_object_get(request, "id"), "result", result,
			 "error", r.error);
}

char *evm_rpc_respond(const char *body, struct evm_view view)
{
	json_t *request = json_loads(body, 0, NULL);
	json_t *response =
		json_is_array(request) ? json_array() : respond(request, view);
	char *text;

	for (size_t i = 0; i < json_array_size(request); i++)
		json_array_append_new(
			response, respond(json_array_get(request, i), view));
	text = json_dumps(response, JSON_COMPACT);
	json_decref(request);
	json_decref(response);
	return text;
}
