/* Handlers for chain.account and treasury.foreign, which read from an EVM chain
 * on request. */
#include "admin/methods/values.h"

#include "crypto/evm_word.h"

#include <string.h>

/* Limits of one page. A receipt costs an RPC call. */
#define RECEIPTS_MAX 8u
#define BATCHES_MAX  20000u
/* A cursor encodes the index of the chain and, in its low bits, the next nonce.
 */
#define NONCE_BITS 48
#define NONCE_MASK ((UINT64_C(1) << NONCE_BITS) - 1)

enum err rpc_CHAIN_ACCOUNT_handler(struct rpc_call *call)
{
	const struct admin_server *s = call->server;
	const uint64_t chain = call_number(call, "chain", 0);
	struct evm_address address;
	enum err e;

	if (!evm_address_parse(&address, call_text(call, "address")))
		return err_set(
			&call->text, ERR_RPC_PARAMS,
			"\"address\" must be 0x and 40 hex digits, either with "
			"a valid checksum or all in one case");
	e = s->backend->account(s->ctx, &call->result, chain, &address);
	call->fetching = e == ERR_BUSY;
	return e;
}

/* Whether an attacker's chain batch may have been executed under this nonce. If
 * the network had assigned the nonce too, its own chain batch has failed with
 * the reason NonceTaken. */
static bool is_foreign(const struct chain_batch *b)
{
	uint8_t selector[4];
	struct writer w;

	if (b->foreign)
		return b->settled.outcome == CHAIN_EXECUTED;
	if (b->settled.outcome != CHAIN_FAILED ||
	    b->settled.reason_size < sizeof(selector))
		return false;
	writer_init(&w, selector, sizeof(selector));
	abi_write_selector(&w, "NonceTaken(bytes32)");
	return memcmp(b->settled.reason, selector, sizeof(selector)) == 0;
}

static void add_payments(struct rpc_call *call, json_t *list,
			 const struct chain_batch *b)
{
	const struct admin_server *s = call->server;
	json_t *payments = NULL, *payment;
	const enum err e = s->backend->payments(s->ctx, &payments, b);
	size_t i;

	call->fetching |= e == ERR_BUSY;
	if (e)
		payments = json_pack("[{snsnsn}]", "token", "to", "amount");
	json_array_foreach (payments, i, payment) {
		json_put(payment, "chain", json_u64(b->chain));
		json_put(payment, "nonce", json_u64(b->nonce));
		json_put(payment, "tx",
			 data_value(b->settled.tx.b, HASH_BYTES));
	}
	json_array_extend(list, payments);
	json_decref(payments);
}

/* Returns the cursor of the next page, or 0 after the last page. */
static uint64_t scan_page(struct rpc_call *call, json_t *list, uint64_t cursor,
			  uint32_t receipts)
{
	const struct governance *g = call_governance(call);
	uint64_t nonce = cursor & NONCE_MASK;
	uint32_t batches = BATCHES_MAX;

	for (uint32_t place = (uint32_t)(cursor >> NONCE_BITS);
	     place < governance_chain_count(g); place++, nonce = 0) {
		const struct chain_state *c = governance_chain_at(g, place);

		for (; nonce < c->next_nonce; nonce++, batches--) {
			const struct chain_batch *b =
				governance_batch(g, c->id, nonce);

			if (batches == 0 || receipts == 0)
				return (uint64_t)place << NONCE_BITS | nonce;
			if (!b || !is_foreign(b))
				continue;
			add_payments(call, list, b);
			receipts--;
		}
	}
	return 0;
}

enum err rpc_TREASURY_FOREIGN_handler(struct rpc_call *call)
{
	uint64_t cursor = 0;
	uint32_t limit;
	const enum err e = call_page(call, &limit, &cursor);
	json_t *list;

	if (e)
		return e;
	list = json_array();
	cursor = scan_page(call, list, cursor,
			   limit < RECEIPTS_MAX ? limit : RECEIPTS_MAX);
	if (call->fetching) {
		json_decref(list);
		return ERR_BUSY;
	}
	call->result = json_object();
	json_put(call->result, "payments", list);
	json_put(call->result, "cursor",
		 cursor ? json_u64(cursor) : json_null());
	return ERR_OK;
}
