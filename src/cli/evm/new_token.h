/* The supply of a token that `chain deploy` creates.
 *
 * The token's constructor gives the supply to the payer, who could deposit it
 * and outvote everybody. The payer therefore backs the genesis stake and sends
 * the rest to the treasury, before any validator attests the contracts. The
 * balances on the chain show how far an interrupted run has come. */
#ifndef BCAI_CLI_EVM_NEW_TOKEN_H
#define BCAI_CLI_EVM_NEW_TOKEN_H

#include "cli/evm/deploy.h"

/* The micro-tokens that back a genesis stake. The vault has a minimum. */
uint64_t new_token_backing(uint64_t stake);

/* False for a given token, and for the token of a gateway that is in use. */
bool new_token_is_possible(const struct deployment *made,
			   const struct deploy_spec *spec);

struct new_token_calls {
	struct new_token_call {
		struct evm_address to;
		struct bytes data; /* in the caller's arena */
		uint64_t usual_gas;
		const char *purpose;
	} list[3];
	unsigned count;
};

/* List the calls that the payer has still to make. Without a gateway in `made`,
 * these are all calls, with placeholder addresses. The list is empty unless the
 * payer has created the token and has all of it that is not in the vault, and
 * the gateway is unused. */
enum err new_token_missing(struct new_token_calls *out, struct arena *arena,
			   const struct deployment *made,
			   struct chain_client *c,
			   const struct deploy_spec *spec,
			   struct err_text *text) MUST_USE;
/* Send those calls, and add them to the totals in `made`. The errors are those
 * of chain_client_send(). */
enum err new_token_hand_over(struct deployment *made, struct chain_client *c,
			     const struct deploy_spec *spec,
			     struct err_text *text) MUST_USE;

/* Returns ERR_CHECK_FAILED if `deployer` has created the token shortly before
 * its transaction `nonce`, and has not handed the supply over. `spec` gives the
 * Safe and the backing; with a backing of 0, any backing is accepted. Returns
 * ERR_NOT_PROVEN without the vault's logs. A gateway that was used passes. */
enum err new_token_check(struct chain_client *c, const struct deploy_spec *spec,
			 const struct chain_contracts *contracts,
			 const struct evm_address *deployer, uint64_t nonce,
			 struct err_text *text) MUST_USE;

#endif
