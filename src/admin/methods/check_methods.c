/* The methods behind --dry-run, which check a request without executing it. */
#include "admin/methods/values.h"

#include "governance/authority/exposure.h"
#include "base/hex.h"
#include "base/network_time.h"
#include "governance/bridge/mainchain.h"
#include "governance/members/register.h"
#include "ledger/ledger.h"
#include "proto/codec_tx.h"

#include <stdlib.h>
#include <string.h>

static enum err check_quota(const struct governance *g, uint32_t account,
			    uint64_t invitations, struct err_text *text)
{
	const struct governance_params *params = governance_params(g);
	const uint32_t count = invitations < LIMIT_ACCOUNTS
				       ? (uint32_t)invitations
				       : LIMIT_ACCOUNTS;
	const uint32_t acts =
		(count + LIMIT_INVITATIONS - 1) / LIMIT_INVITATIONS;
	const char *limit = "invitation.max_per_epoch";
	struct err_text why;
	enum err e = member_quota_check(
		g, account, QUOTA_INVITATIONS, count,
		governance_param_global(params, PARAM_INVITATION_MAX_PER_EPOCH),
		&why);

	if (!e) {
		limit = "register.max_per_epoch";
		e = member_quota_check(
			g, account, QUOTA_ACTS, acts,
			governance_param_global(params,
						PARAM_REGISTER_MAX_PER_EPOCH),
			&why);
	}
	return e ? err_set(text, e, "%s (%s)", why.text, limit) : ERR_OK;
}

static enum err check_tx(struct rpc_call *call, struct bytes raw)
{
	const uint64_t invitations = call_number(call, "invitations", 0);
	const struct hash any_network = {{0}}; /* It affects only the id. */
	uint32_t account = 0;
	struct arena arena;
	struct tx tx;
	enum err e;

	arena_init(&arena, CODEC_TX_ARENA_BYTES);
	e = codec_tx_decode(&tx, &arena, &any_network, raw, &call->text);
	if (!e) {
		e = ledger_admit(call_ledger(call), &account, &tx,
				 network_time_ms(), &call->text);
		if (e)
			exposure_advise(
				call_governance(call),
				ledger_last_block(call_ledger(call))->height,
				&tx.payload, &call->text);
	}
	/* The limit on the whole list is the more useful error. */
	if (invitations > 0 && (!e || e == ERR_MEMBER_RATE)) {
		const enum err all = check_quota(call_governance(call), account,
						 invitations, &call->text);

		e = all ? all : e;
	}
	arena_fini(&arena);
	return e;
}

enum err rpc_TX_CHECK_handler(struct rpc_call *call)
{
	const char *hex = call_text(call, "tx");
	const size_t digits = strlen(hex), size = digits / 2;
	uint8_t *raw;
	enum err e;

	if (size > LIMIT_TX_BYTES)
		return err_set(&call->text, ERR_TOO_LARGE,
			       "a transaction must be at most %u bytes long",
			       LIMIT_TX_BYTES);
	raw = mem_alloc(size + 1);
	e = hex_decode(raw, size, hex, digits)
		    ? check_tx(call, (struct bytes){raw, size})
		    : ERR_RPC_PARAMS;
	free(raw);
	if (!e)
		call->result = json_pack("{sb}", "admissible", 1);
	return e;
}

static enum err check_request(struct rpc_call *call, enum rpc_method_id id)
{
	const struct admin_backend *backend = call->server->backend;
	const char *value =
		call_text(call, id == RPC_LOG_LEVEL ? "level" : "address");
	struct public_key peer = {{0}};

	if (id == RPC_METHOD_COUNT || !rpc_method(id)->audited)
		return err_set(&call->text, ERR_RPC_PARAMS,
			       "\"method\" must name a method that changes "
			       "the node");
	if (id == RPC_EXECUTION_RETRY || id == RPC_EXECUTION_CANCEL)
		return governance_batch(call_governance(call),
					call_number(call, "chain", 0),
					call_number(call, "nonce", 0))
			       ? ERR_OK
			       : ERR_UNKNOWN_BATCH;
	if (json_object_get(call->params, "node_id"))
		call_key(call, "node_id", &peer);
	return backend->check_request
		       ? backend->check_request(
				 call->server->ctx, rpc_method(id)->name,
				 value ? value : "", &peer, &call->text)
		       : ERR_OK;
}

enum err rpc_NODE_CHECK_handler(struct rpc_call *call)
{
	const char *method = call_text(call, "method");
	const enum err e = check_request(
		call, method ? rpc_method_find(method, strlen(method))
			     : RPC_NODE_STOP);

	if (!e)
		call->result = json_pack("{sb}", "admissible", 1);
	return e;
}
