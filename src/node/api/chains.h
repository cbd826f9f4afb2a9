/* The members of struct admin_backend that concern EVM chains. `ctx` is the
 * node. */
#ifndef BCAI_NODE_API_CHAINS_H
#define BCAI_NODE_API_CHAINS_H

#include "admin/admin.h"
#include "governance/payload.h"

size_t backend_chains(void *ctx, struct admin_chain *out, size_t max);
bool backend_relay(void *ctx, uint64_t chain, enum chain_kind kind,
		   uint64_t number, struct admin_relay *out);
enum err backend_relay_now(void *ctx, uint64_t chain, uint64_t nonce,
			   struct err_text *text) MUST_USE;
enum err backend_object(void *ctx, uint64_t chain, uint64_t nonce,
			struct err_text *text) MUST_USE;
void backend_request_power(void *ctx, struct power_progress *out,
			   const struct power_request *request);
void backend_describe_call(void *ctx, char *out, size_t size,
			   const struct chain_call *call,
			   const struct chain_contracts *ours);
void backend_describe_refusal(void *ctx, char *out, size_t size,
			      struct bytes data);
void backend_simulate(void *ctx, uint64_t chain,
		      const struct chain_batch_data *batch, uint64_t ticket);
enum err backend_simulate_shared(void *ctx, struct json_t **out, uint64_t chain,
				 const struct chain_batch_data *batch,
				 bool is_proposed,
				 struct err_text *text) MUST_USE;
enum err backend_balance(void *ctx, struct json_t **out, uint64_t chain,
			 const struct evm_address *token, uint64_t since_ms,
			 bool is_local) MUST_USE;
enum err backend_account(void *ctx, struct json_t **out, uint64_t chain,
			 const struct evm_address *address) MUST_USE;
enum err backend_payments(void *ctx, struct json_t **out,
			  const struct chain_batch *batch) MUST_USE;

struct node;

/* See mainchain_notices(). */
struct json_t *chains_notices(struct node *n);

#endif
