/* The state of a gateway of any version, as read from its chain. */
#ifndef BCAI_CLI_EVM_GATEWAY_STATE_H
#define BCAI_CLI_EVM_GATEWAY_STATE_H

#include "chain/views.h"
#include "cli/evm/chain_client.h"

/* The command with which guards react to a theft. `version` is 0 if unknown. */
const char *gateway_stop_command(uint64_t version);

/* Returns ERR_CHAIN_CONTRACTS if there is no gateway at the address. */
enum err gateway_state_read(struct gateway_state *out, struct chain_client *c,
			    const struct evm_address *gateway,
			    struct err_text *text) MUST_USE;
/* Read the addresses of the contracts that belong to out->gateway. */
enum err gateway_read_contracts(struct chain_contracts *out,
				struct chain_client *c,
				struct err_text *text) MUST_USE;
/* The micro-tokens by which the vault's balance is below its total(), or 0. */
enum err gateway_vault_shortage(uint64_t *out, struct chain_client *c,
				const struct chain_contracts *contracts,
				struct err_text *text) MUST_USE;
/* The Safe from which a treasury pays; zeros for an ordinary treasury. */
enum err gateway_read_safe(struct evm_address *out, struct chain_client *c,
			   const struct evm_address *treasury,
			   struct err_text *text) MUST_USE;
/* Returns ERR_CHAIN_CONTRACTS if there is no Safe at the address. */
enum err gateway_is_module(bool *is, struct chain_client *c,
			   const struct evm_address *safe,
			   const struct evm_address *module,
			   struct err_text *text) MUST_USE;

/* Whether the event counters of `safety` are still those of the gateway. If
 * not, the latest logs are not the events that it counted. */
bool gateway_counters_unchanged(struct chain_client *c,
				const struct evm_address *gateway,
				const struct gateway_safety *safety);

#endif
