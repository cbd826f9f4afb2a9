/* Blocks, transactions, receipts and checkpoints, as the node stored them. */
#include "admin/server/server.h"

#include "admin/json/json.h"
#include "admin/methods/removed_names.h"
#include "admin/methods/values.h"
#include "admin/server/paused_calls.h"
#include "base/clock.h"
#include "base/network_time.h"
#include "ledger/ledger.h"

#include <stdlib.h>

/* The default checkpoint interval, and the time to certify a checkpoint. */
#define RECEIPT_PAUSE_MAX_MS 250U
#define CERTIFY_MS	     30U
/* Beyond this number of deferred calls, a receipt is built on the event loop,
 * so that none is refused. */
#define RECEIPTS_DEFERRED_MAX 128U

static enum err fetch_tx(struct rpc_call *call, struct admin_fetched *got,
			 struct hash *id)
{
	enum err e;

	call_hash(call, "tx", id);
	e = call_fetch(call, got,
		       &(struct admin_need){.kind = ADMIN_NEED_TX, .tx = *id});
	/* The error stays ERR_NOT_FOUND, because clients poll on it for a
	 * transaction that is not finalised yet. */
	if (got->searched_from > 1)
		call->searched_from = got->searched_from;
	return e;
}

static enum err fetch_height(struct rpc_call *call, enum admin_need_kind kind,
			     uint64_t height)
{
	const struct admin_need need = {.kind = kind, .height = height};
	struct admin_fetched got;

	return call_fetch(call, &got, &need);
}

enum err rpc_TX_GET_handler(struct rpc_call *call)
{
	struct admin_server *s = call->server;
	struct admin_location at = {0};
	struct admin_bytes raw = {NULL, 0};
	struct hash id;
	json_t *o;
	struct admin_fetched got;
	enum err e = fetch_tx(call, &got, &id);

	if (!e)
		e = s->backend->tx_location(s->ctx, &id, &at);
	if (e)
		return e;

	const bool has_raw = !s->backend->tx_raw(s->ctx, &id, &raw);

	if (has_raw)
		e = removed_names_check_tx(call,
					   (struct bytes){raw.data, raw.size});
	if (e) {
		free(raw.data);
		return e;
	}
	o = json_object();
	json_put(o, "tx", json_hash(&id));
	json_put(o, "height", json_u64(at.height));
	json_put(o, "index", json_count(at.index));
	json_put(o, "result", json_outcome(at.code));
	json_put(o, "proposal",
		 at.proposal ? json_count(at.proposal) : json_null());
	if (got.is_told)
		json_put(o, "told_by", json_key(&got.told_by));
	json_put(o, "raw",
		 has_raw ? json_hex(raw.data, raw.size) : json_null());
	free(raw.data);
	call->result = o;
	return ERR_OK;
}

/* A checkpoint that only lacks its certificate may cover the transaction, so
 * the client must not wait for the next checkpoint then. */
static uint64_t checkpoint_in_ms(const struct admin_server *s)
{
	const struct ledger *l = s->backend->ledger(s->ctx);
	struct admin_certified c;

	if (!s->backend->certified(s->ctx, &c, NULL) &&
	    c.height < ledger_checkpoint_height(l))
		return 0;
	/* The checkpoint does not wait for a clock that is behind block time.
	 */
	if (ledger_last_block(l)->time_ms > network_time_ms() + MS_SECOND)
		return 0;
	return clock_span_ms(network_time_ms(),
			     ledger_checkpoint_deadline_ms(l));
}

/* In a crowd, few ballots are in a block that has a checkpoint, so almost every
 * voter would request the receipt twice. */
static bool pause_for_checkpoint(struct rpc_call *call, const struct hash *tx)
{
	const struct admin_server *s = call->server;
	struct admin_location at;
	uint64_t due_ms;

	if (!call->conn->is_public || !json_get_flag(call->params, "when"))
		return false;
	due_ms = checkpoint_in_ms(s);
	return due_ms > 0 && due_ms <= RECEIPT_PAUSE_MAX_MS &&
	       !s->backend->tx_location(s->ctx, tx, &at) &&
	       at.height >
		       ledger_checkpoint_height(s->backend->ledger(s->ctx)) &&
	       call_pause(call, RPC_RECEIPT_GET, (uint32_t)due_ms + CERTIFY_MS);
}

static enum err get_receipt(struct rpc_call *call, const struct hash *tx,
			    struct admin_bytes *out)
{
	const struct admin_server *s = call->server;
	enum err e;

	if (!s->backend->try_receipt || s->older.count >= RECEIPTS_DEFERRED_MAX)
		return s->backend->receipt(s->ctx, tx, out);
	e = s->backend->try_receipt(s->ctx, tx, out);
	call->fetching = e == ERR_BUSY;
	return e;
}

enum err rpc_RECEIPT_GET_handler(struct rpc_call *call)
{
	struct admin_server *s = call->server;
	struct admin_bytes receipt = {NULL, 0};
	struct hash id;
	struct admin_fetched got;
	enum err e = fetch_tx(call, &got, &id);

	if (!e && pause_for_checkpoint(call, &id))
		return ERR_OK;
	if (!e)
		e = get_receipt(call, &id, &receipt);
	if (!e)
		e = removed_names_check_receipt(
			call, (struct bytes){receipt.data, receipt.size});
	if (e) {
		free(receipt.data);
		return e;
	}
	call->result = json_object();
	json_put(call->result, "tx", json_hash(&id));
	json_put(call->result, "receipt", json_hex(receipt.data, receipt.size));
	if (json_is_true(json_object_get(call->params, "when")))
		json_put(call->result, "checkpoint_in_ms",
			 json_u64(checkpoint_in_ms(s)));
	free(receipt.data);
	return ERR_OK;
}

/* By validators of the epoch that it is of. */
static void put_signed(json_t *o, uint64_t weight, uint64_t total,
		       const struct admin_signature *list, uint32_t count)
{
	json_t *weights = json_object(), *rows = json_array();

	for (uint32_t i = 0; i < count; i++) {
		json_t *row = json_object();

		json_put(row, "node_id", json_key(&list[i].node_id));
		json_put(row, "weight", json_u64(list[i].weight));
		json_put(row, "signature",
			 json_hex(list[i].signature.b, SIGNATURE_BYTES));
		json_push(rows, row);
	}
	json_put(weights, "signed", json_u64(weight));
	json_put(weights, "total", json_u64(total));
	json_put(o, "weight", weights);
	json_put(o, "signatures", rows);
}

static json_t *block_value(const struct admin_block *b)
{
	json_t *o = json_object(), *list = json_array();
	json_auto_t *success = json_outcome(ERR_OK); /* shared by most rows */

	json_put(o, "height", json_u64(b->height));
	json_put(o, "hash", json_hash(&b->hash));
	json_put(o, "parent", json_hash(&b->parent));
	json_put(o, "epoch", json_u64(b->epoch));
	json_put(o, "view", json_u64(b->view));
	json_put(o, "time_ms", json_u64(b->time_ms));
	json_put(o, "proposer", json_key(&b->proposer));
	json_put(o, "payload_root", json_hash(&b->payload_root));
	json_put(o, "batches", json_count(b->batch_count));
	for (uint32_t i = 0; i < b->tx_count; i++) {
		json_t *row = json_object();

		json_put(row, "tx", json_hash(&b->txs[i].id));
		json_put(row, "result",
			 b->txs[i].code ? json_outcome(b->txs[i].code)
					: json_incref(success));
		json_put(row, "account_index", json_count(b->txs[i].account));
		json_put(row, "nonce", json_u64(b->txs[i].nonce));
		json_push(list, row);
	}
	json_put(o, "txs", list);
	json_put(o, "final_height",
		 b->final_height ? json_u64(b->final_height) : json_null());
	put_signed(o, b->weight_signed, b->weight_total, b->signatures,
		   b->signature_count);
	return o;
}

/* Name the missing block or checkpoint, unless the error has a text already.
 * Height 0 stands for the latest. Returns `e`. */
static enum err name_missing(struct rpc_call *call, enum err e,
			     const char *what, uint64_t height)
{
	if (e != ERR_NOT_FOUND || call->text.text[0])
		return e;
	if (height == 0)
		return err_set(&call->text, e, "this node has no %s yet", what);
	return err_set(&call->text, e, "this node has no %s at height %llu",
		       what, (unsigned long long)height);
}

enum err rpc_BLOCK_GET_handler(struct rpc_call *call)
{
	struct admin_server *s = call->server;
	uint64_t height = call_number(call, "height", 0);
	struct admin_block block = {.txs = NULL};
	enum err e;

	if (height == 0)
		height = s->height;
	e = fetch_height(call, ADMIN_NEED_BLOCK, height);
	if (!e) {
		e = s->backend->block(s->ctx, height, &block);
		if (e == ERR_PRUNED)
			err_set(&call->text, e,
				"too few validators confirmed the accounts in "
				"block %llu; connect to validators that store "
				"it",
				(unsigned long long)height);
	}
	if (!e) {
		call->result = block_value(&block);
		put_node_name(call->result, "proposer", call);
		put_node_names(json_object_get(call->result, "signatures"),
			       "node_id", call);
	}
	free(block.txs);
	free(block.signatures);
	call->hint = height ? "`bcai-gov status` shows the latest height"
			    : "wait for the first block";
	return name_missing(call, e, "block", height);
}

enum err rpc_CHECKPOINT_GET_handler(struct rpc_call *call)
{
	struct admin_server *s = call->server;
	struct admin_checkpoint c = {.signatures = NULL};
	uint64_t height = call_number(call, "height", 0);
	enum err e = fetch_height(call, ADMIN_NEED_CHECKPOINT, height);
	json_t *o;

	if (!e)
		e = s->backend->checkpoint(s->ctx, height, &c);
	if (e) {
		free(c.signatures);
		call->hint = height ? "only some heights have a checkpoint; "
				      "omit the height to get the latest"
				    : "wait for the first checkpoint, which "
				      "follows the first blocks";
		return name_missing(call, e, "checkpoint", height);
	}
	o = json_object();
	json_put(o, "height", json_u64(c.height));
	json_put(o, "previous", json_u64(c.previous));
	json_put(o, "time_ms", json_u64(c.time_ms));
	json_put(o, "block_hash", json_hash(&c.block_hash));
	json_put(o, "state_root", json_hash(&c.state_root));
	json_put(o, "outcome_root", json_hash(&c.outcome_root));
	json_put(o, "epoch", json_u64(c.epoch));
	json_put(o, "digest", json_hash(&c.digest));
	json_put(o, "certified", json_boolean(c.certified));
	put_signed(o, c.weight_signed, c.weight_total, c.signatures,
		   c.signature_count);
	put_node_names(json_object_get(o, "signatures"), "node_id", call);
	free(c.signatures);
	call->result = o;
	return ERR_OK;
}
