/* What a validator does for EVM chains, as the daemon's core sees it: opened,
 * told of blocks and answers, asked for what the admin socket wants to know.
 *
 * Nothing of it holds up a block, and consensus and sync know nothing of it. A
 * node without a chain in its configuration has no bridge: all of this does
 * nothing then. */
#ifndef BCAI_NODE_BRIDGE_BRIDGE_H
#define BCAI_NODE_BRIDGE_BRIDGE_H

#include "admin/admin.h"
#include "governance/payload.h"
#include "monitor/readings.h"
#include "node/mempool/txpool.h"

struct node;

/* When the configuration names a chain; ERR_KEY_UNKNOWN and those of
 * keystore_open. A chain that cannot be used is no error. */
enum err mainchain_open(struct node *n, struct err_text *text) MUST_USE;
/* After the pool of transactions, before the admin socket. */
void mainchain_free(struct node *n);
void mainchain_on_block(struct node *n);

/* Something that this validator said is in the ledger, or is refused. */
void mainchain_on_decided(struct node *n);

/* The series of each chain. */
void mainchain_measure(const struct node *n, struct readings *out);
/* Until when a gateway delays the proposal's chain batch, or a rotation for
 * which it waits, by the chain's clock; 0: no delay is known. */
uint64_t mainchain_held_until_ms(const struct node *n, uint32_t proposal);

/* A row for each chain, and members of the backend. */
size_t mainchain_health(struct node *n, struct admin_check *out, size_t max);
size_t backend_chains(void *ctx, struct admin_chain *out, size_t max);
bool backend_relay(void *ctx, uint64_t chain, enum chain_kind kind,
		   uint64_t number, struct admin_relay *out);
enum err backend_relay_now(void *ctx, uint64_t chain, uint64_t nonce,
			   struct err_text *text) MUST_USE;
enum err backend_object(void *ctx, uint64_t chain, uint64_t nonce,
			struct err_text *text) MUST_USE;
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
			 const struct evm_address *token) MUST_USE;

#endif
