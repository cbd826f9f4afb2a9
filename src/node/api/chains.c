#include "node/api/chains.h"

#include "admin/json/abi_text.h"
#include "bridge/bridge.h"
#include "chain/call_result.h"
#include "chain/describe.h"
#include "node/state.h"

static struct mainchain *bridge_of(const struct node *n)
{
	return n->mainchain;
}

struct json_t *chains_notices(struct node *n)
{
	return mainchain_notices(bridge_of(n));
}

size_t backend_chains(void *ctx, struct admin_chain *out, size_t max)
{
	return mainchain_chains(bridge_of(ctx), out, max);
}

bool backend_relay(void *ctx, uint64_t chain, enum chain_kind kind,
		   uint64_t number, struct admin_relay *out)
{
	return mainchain_relay(bridge_of(ctx), chain, kind, number, out);
}

enum err backend_relay_now(void *ctx, uint64_t chain, uint64_t nonce,
			   struct err_text *text)
{
	return mainchain_relay_now(bridge_of(ctx), chain, nonce, text);
}

enum err backend_object(void *ctx, uint64_t chain, uint64_t nonce,
			struct err_text *text)
{
	return mainchain_object(bridge_of(ctx), chain, nonce, text);
}

void backend_simulate(void *ctx, uint64_t chain,
		      const struct chain_batch_data *batch, uint64_t ticket)
{
	mainchain_simulate(bridge_of(ctx), chain, batch, ticket);
}

enum err backend_simulate_shared(void *ctx, struct json_t **out, uint64_t chain,
				 const struct chain_batch_data *batch,
				 bool is_proposed, struct err_text *text)
{
	return mainchain_simulate_shared(bridge_of(ctx), out, chain, batch,
					 is_proposed, text);
}

enum err backend_balance(void *ctx, struct json_t **out, uint64_t chain,
			 const struct evm_address *token, uint64_t since_ms,
			 bool is_local)
{
	return mainchain_balance(bridge_of(ctx), out, chain, token, since_ms,
				 is_local);
}

enum err backend_account(void *ctx, struct json_t **out, uint64_t chain,
			 const struct evm_address *address)
{
	return mainchain_account(bridge_of(ctx), out, chain, address);
}

enum err backend_payments(void *ctx, struct json_t **out,
			  const struct chain_batch *batch)
{
	return mainchain_payments(bridge_of(ctx), out, batch);
}

void backend_request_power(void *ctx, struct power_progress *out,
			   const struct power_request *request)
{
	mainchain_request_power(bridge_of(ctx), out, request);
}

void backend_describe_call(void *ctx, char *out, size_t size,
			   const struct chain_call *call,
			   const struct chain_contracts *ours)
{
	const struct chain_call proposed = call_as_proposed(call);

	(void)ctx;
	chain_call_describe(out, size, &call->target, call->data, ours);
	abi_call_reword(out, size, &proposed);
}

void backend_describe_refusal(void *ctx, char *out, size_t size,
			      struct bytes data)
{
	(void)ctx;
	chain_revert_describe(out, size, data);
}
