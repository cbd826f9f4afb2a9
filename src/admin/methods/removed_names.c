#include "admin/methods/removed_names.h"

#include "admin/methods/values.h"
#include "admin/server/public.h"
#include "governance/members/members.h"
#include "ledger/receipt.h"
#include "proto/codec_tx.h"

#include <stdlib.h>
#include <string.h>

#define RECEIPT_ARENA_BYTES (16U << 20)

static struct bytes name_in(const struct payload *p)
{
	if (p->kind == PAYLOAD_SET_NAME)
		return p->set_name.name;
	return p->kind == PAYLOAD_ACCEPT ? p->accept.name
					 : (struct bytes){NULL, 0};
}

/* An invitation's key signs an acceptance together with the member's key. */
static bool is_signer(const struct tx *tx, const struct public_key *key)
{
	return public_key_equal(key, &tx->account) ||
	       (tx->payload.kind == PAYLOAD_ACCEPT &&
		public_key_equal(key, &tx->payload.accept.key));
}

static bool may_read(const struct rpc_call *call, const struct tx *tx)
{
	const struct governance *g = call_governance(call);
	const struct bytes name = name_in(&tx->payload);
	struct public_key reader;
	uint32_t account;

	if (name.size == 0)
		return true;

	const bool has_reader = json_get_key(
		json_object_get(call->params, PUBLIC_READER), &reader);

	if (has_reader && is_signer(tx, &reader))
		return true;
	if (!governance_find_account(g, &account, &tx->account))
		return false;

	const char *current = governance_name(g, account);

	return (strlen(current) == name.size &&
		memcmp(current, name.data, name.size) == 0) ||
	       (has_reader &&
		public_key_equal(&reader,
				 &governance_account(g, account)->key));
}

enum err removed_names_check_tx(const struct rpc_call *call, struct bytes raw)
{
	static const struct hash ANY_NETWORK;
	struct arena arena;
	struct tx tx;

	if (!call->conn->is_public)
		return ERR_OK;
	arena_init(&arena, CODEC_TX_ARENA_BYTES);

	const bool is_withheld =
		!codec_tx_decode(&tx, &arena, &ANY_NETWORK, raw, NULL) &&
		!may_read(call, &tx);

	arena_fini(&arena);
	return is_withheld ? ERR_WITHHELD : ERR_OK;
}

enum err removed_names_check_receipt(const struct rpc_call *call,
				     struct bytes raw)
{
	struct arena arena;

	if (!call->conn->is_public)
		return ERR_OK;

	struct receipt *receipt = mem_alloc(sizeof(*receipt));

	arena_init(&arena, RECEIPT_ARENA_BYTES);

	const enum err e = receipt_read(receipt, &arena, raw, NULL)
				   ? ERR_DATA_DAMAGED
				   : removed_names_check_tx(call, receipt->tx);

	arena_fini(&arena);
	free(receipt);
	return e;
}
