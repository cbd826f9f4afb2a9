#include "bridge/reading/lookups.h"

#include "admin/json/json.h"
#include "base/arena.h"
#include "base/network_time.h"
#include "bridge/mainchain.h"
#include "chain/abi.h"
#include "chain/values.h"

#include <stdlib.h>
#include <string.h>

/* An attacker chooses the size of a chain batch. */
#define PAYMENTS_MAX 64u
/* The attacker can also make a receipt too large to read, and each attempt then
 * counts as a failure of the endpoints that relaying needs. */
#define RECEIPT_KEEP_MS 600000u

/* --- Accounts --- */

enum { ACCOUNT_CODE, ACCOUNT_BALANCE, ACCOUNT_NONCE, ACCOUNT_CALLS };

static void on_account(void *context, enum err e, const json_t *results,
		       const char *data, const struct err_text *text)
{
	const json_t *code = json_array_get(results, ACCOUNT_CODE);
	struct u256 balance;
	uint64_t nonce;
	json_t *o;

	(void)data;
	(void)text;
	if (e || !json_is_string(code) ||
	    !json_read_u256(&balance,
			    json_array_get(results, ACCOUNT_BALANCE)) ||
	    !json_read_quantity(&nonce,
				json_array_get(results, ACCOUNT_NONCE))) {
		shared_read_end(context, e ? e : ERR_CHAIN_ANSWER, NULL);
		return;
	}
	o = json_object();
	json_put(o, "has_code",
		 json_boolean(json_string_length(code) > strlen("0x")));
	json_put(o, "balance_wei", json_u256(&balance));
	json_put(o, "nonce", json_u64(nonce));
	json_put(o, "read_ms", json_u64(network_time_ms()));
	shared_read_end(context, ERR_OK, o);
}

static void request_account(struct shared_read *q, const void *subject)
{
	static const char *const METHODS[ACCOUNT_CALLS] = {
		"eth_getCode", "eth_getBalance", "eth_getTransactionCount"};
	const struct evm_address *address = subject;
	json_t *list = json_array();

	for (unsigned i = 0; i < ACCOUNT_CALLS; i++)
		json_push(list,
			  json_pack("[s[os]]", METHODS[i],
				    json_data(address->b, EVM_ADDRESS_BYTES),
				    "latest"));
	chain_rpc_each(q->client->rpc, list, on_account, q);
}

enum err lookup_account(struct bridge_chain *c, json_t **result,
			const struct evm_address *address)
{
	struct shared_read_request request = {.kind = INQUIRY_ACTIONS,
					      .calls = ACCOUNT_CALLS,
					      .begin = request_account,
					      .subject = address};

	keccak256(&request.key, address->b, EVM_ADDRESS_BYTES);
	return shared_read_get(c, result, &request, NULL);
}

/* --- Payments --- */

struct receipt_read {
	struct shared_read *shared;
	struct chain_contracts contracts;
	uint64_t nonce;
};

static bool read_topic(struct hash *out, const json_t *log, size_t index)
{
	return json_read_data(
		out->b, HASH_BYTES,
		json_array_get(json_object_get(log, "topics"), index));
}

static bool is_event(const json_t *log, const struct evm_address *contract,
		     const char *signature)
{
	struct hash topic, expected;
	struct evm_address source;

	keccak256(&expected, signature, strlen(signature));
	return json_read_data(source.b, EVM_ADDRESS_BYTES,
			      json_object_get(log, "address")) &&
	       evm_address_equal(&source, contract) &&
	       read_topic(&topic, log, 0) && hash_equal(&topic, &expected);
}

static json_t *unknown_payment(void)
{
	return json_pack("{snsnsn}", "token", "to", "amount");
}

static json_t *address_or_null(const struct hash *word)
{
	const struct evm_address address = abi_word_address(word);

	return evm_address_is_zero(&address) ? json_null()
					     : json_address(&address);
}

/* Returns NULL if the log is not about the treasury's assets. */
static json_t *payment_in(const json_t *log, const struct evm_address *treasury)
{
	struct hash token, to;
	struct u256 amount;

	if (is_event(log, treasury, "Sent(address,address,uint256)") &&
	    read_topic(&token, log, 1) && read_topic(&to, log, 2) &&
	    json_read_data(amount.b, U256_BYTES, json_object_get(log, "data")))
		return json_pack("{sososo}", "token", address_or_null(&token),
				 "to", address_or_null(&to), "amount",
				 json_u256(&amount));
	if (is_event(log, treasury, "SentERC721(address,address,uint256)") ||
	    is_event(log, treasury, "AssetCalled(address,bytes)"))
		return unknown_payment();
	return NULL;
}

/* One transaction can settle several chain batches. The logs of each precede
 * its event Settled. Returns NULL if that event is missing. */
static json_t *payments_in(const json_t *logs, const struct receipt_read *r)
{
	json_t *list = json_array();
	const json_t *log;
	size_t i;

	json_array_foreach (logs, i, log) {
		json_t *payment = payment_in(log, &r->contracts.treasury);
		struct hash nonce;

		if (payment && json_array_size(list) < PAYMENTS_MAX)
			json_push(list, json_incref(payment));
		else if (payment && json_array_size(list) == PAYMENTS_MAX)
			json_push(list, unknown_payment());
		json_decref(payment);
		if (!is_event(log, &r->contracts.gateway,
			      "Settled(uint64,uint8,bytes)") ||
		    !read_topic(&nonce, log, 1))
			continue;
		if (abi_word_number(&nonce) == r->nonce)
			return list;
		json_array_clear(list);
	}
	json_decref(list);
	return NULL;
}

static void on_receipt(void *context, enum err e, const json_t *receipt,
		       const char *data, const struct err_text *text)
{
	struct receipt_read *r = context;
	json_t *list =
		e ? NULL : payments_in(json_object_get(receipt, "logs"), r);

	(void)data;
	(void)text;
	shared_read_end(r->shared, e || list ? e : ERR_CHAIN_ANSWER, list);
	free(r);
}

static void request_receipt(struct shared_read *q, const void *subject)
{
	const struct chain_batch *b = subject;
	struct receipt_read *r = mem_alloc(sizeof(*r));

	r->shared = q;
	r->nonce = b->nonce;
	r->contracts = *governance_chain_contracts(client_governance(q->client),
						   b->chain, b->epoch);
	chain_rpc_call(q->client->rpc, "eth_getTransactionReceipt",
		       json_pack("[o]", json_data(b->settled.tx.b, HASH_BYTES)),
		       on_receipt, r);
}

enum err lookup_payments(struct bridge_chain *c, json_t **result,
			 const struct chain_batch *batch)
{
	const struct hash key[] = {batch->settled.tx,
				   abi_number_word(batch->nonce)};
	struct shared_read_request request = {.kind = INQUIRY_ACTIONS,
					      .calls = 1,
					      .keep_ms = RECEIPT_KEEP_MS,
					      .begin = request_receipt,
					      .subject = batch};

	keccak256(&request.key, key, sizeof(key));
	return shared_read_get(c, result, &request, NULL);
}
