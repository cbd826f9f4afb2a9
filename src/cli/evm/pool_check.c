#include "cli/evm/pool_check.h"

#include "chain/rpc.h"
#include "chain/values.h"
#include "cli/evm/sent_hashes.h"

#include <inttypes.h>
#include <stdio.h>

static json_t *payer_of(const struct chain_order *order)
{
	return json_data(evm_key_address(order->key)->b, EVM_ADDRESS_BYTES);
}

enum err pool_has_other(struct chain_client *c, bool *found,
			const struct chain_order *order, uint64_t nonce,
			const struct hash *own, unsigned count,
			struct err_text *text)
{
	json_t *requests = json_pack("[[s[os]]]", "eth_getTransactionCount",
				     payer_of(order), "pending");
	json_t *results = NULL;
	uint64_t pending;

	for (unsigned i = 0; i < count; i++)
		json_array_append_new(
			requests,
			json_pack("[s[o]]", "eth_getTransactionByHash",
				  json_data(own[i].b, HASH_BYTES)));

	const enum err e = chain_client_each(c, &results, requests, text);

	*found = json_read_quantity(&pending, json_array_get(results, 0)) &&
		 nonce < pending;
	for (unsigned i = 0; i < count; i++)
		*found &= json_is_null(json_array_get(results, 1 + i));
	json_decref(results);
	return e;
}

/* Takes `expected`. */
static bool has_field(const json_t *tx, const char *name, json_t *expected)
{
	const bool is_equal = json_equal(json_object_get(tx, name), expected);

	json_decref(expected);
	return is_equal;
}

static bool read_price(uint64_t *out, const json_t *tx, const char *name)
{
	return json_read_quantity(out, json_object_get(tx, name)) ||
	       json_read_quantity(out, json_object_get(tx, "gasPrice"));
}

static bool makes_call(const json_t *tx, const struct chain_order *o)
{
	return has_field(tx, "input", json_data(o->data.data, o->data.size)) &&
	       has_field(tx, "value", json_quantity_u256(&o->value)) &&
	       has_field(tx, "to",
			 o->to ? json_data(o->to->b, EVM_ADDRESS_BYTES)
			       : json_null());
}

/* The payer's transaction with this nonce according to txpool_contentFrom, as a
 * new reference, or NULL. */
static json_t *find_listed(struct chain_client *c,
			   const struct chain_order *order, uint64_t nonce)
{
	char key[U256_DECIMAL_BYTES];
	struct err_text unused;
	json_t *pool = NULL;

	if (chain_client_ask_once(c, &pool, "txpool_contentFrom",
				  json_pack("[o]", payer_of(order)), &unused))
		return NULL;
	snprintf(key, sizeof(key), "%" PRIu64, nonce);

	json_t *tx = json_incref(
		json_object_get(json_object_get(pool, "pending"), key));

	json_decref(pool);
	return tx;
}

/* The same for the newest recorded transaction that the endpoint still has. */
static json_t *find_recorded(struct chain_client *c,
			     const struct chain_order *order, uint64_t nonce)
{
	struct sent_hashes sent;
	struct err_text unused;

	sent_hashes_read(&sent, c, order->key);
	for (size_t i = 0; i < sent.count; i++) {
		json_t *tx = NULL;

		if (chain_client_ask(c, &tx, "eth_getTransactionByHash",
				     json_pack("[o]", json_data(sent.tx[i].b,
								HASH_BYTES)),
				     &unused) == ERR_CHAIN_UNREACHABLE)
			break;
		if (has_field(tx, "nonce", json_quantity(nonce)) &&
		    !json_is_string(json_object_get(tx, "blockNumber")))
			return tx;
		json_decref(tx);
	}
	return NULL;
}

bool pool_has_order(struct chain_client *c, struct chain_attempt *a,
		    const struct chain_order *order, bool is_occupied)
{
	json_t *tx = is_occupied ? find_listed(c, order, a->nonce) : NULL;

	if (!tx)
		tx = find_recorded(c, order, a->nonce);

	const bool found =
		makes_call(tx, order) &&
		read_price(&a->fees.cap, tx, "maxFeePerGas") &&
		read_price(&a->fees.tip, tx, "maxPriorityFeePerGas") &&
		json_read_data(a->tx.b, HASH_BYTES,
			       json_object_get(tx, "hash"));

	json_decref(tx);
	return found;
}
