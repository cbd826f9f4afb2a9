/* The state of a gateway of any version, as read from its chain. */
#ifndef BCAI_CLI_EVM_GATEWAY_STATE_H
#define BCAI_CLI_EVM_GATEWAY_STATE_H

#include "chain/contracts.h"
#include "cli/evm/chain_client.h"

#define GATEWAY_WITH_POLICY 2u
#define GATEWAY_WITH_FREEZE 3u /* also binding, handover and amendTerms */

/* A field that the gateway's version lacks is zero. Times are those of the
 * chain; 0 means that there is no such event. */
struct gateway_state {
	uint64_t version;
	struct hash members;
	uint64_t epoch, next_nonce, last_anchor;
	uint64_t held; /* number of delayed chain batches */
	uint64_t now_s;
	uint64_t recovery_from_s; /* end of the notice period */
	uint64_t handover_from_s; /* the same */
	uint64_t frozen_since_s;
	uint64_t rotations_held;  /* RotationHeld events since the handover */
	uint64_t guards_requests; /* GuardsRequested events, the same */
	struct chain_binding binding;
	uint64_t first_sequence,
		first_total; /* of the vault, at the handover */
};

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

/* All logs of one event of a contract, oldest first, for the caller to free.
 * Returns NULL if the RPC endpoint refuses; it may also omit old logs. */
json_t *gateway_logs(struct chain_client *c, const struct evm_address *contract,
		     const char *event);
/* A topic, or an EVM word of the data, of one of those logs. */
bool gateway_log_topic(struct hash *out, const json_t *log, size_t index);
bool gateway_log_word(struct hash *out, const json_t *log, size_t index);

#endif
