/* The checks of `chain doctor` that concern the safety of funds: the gateway's
 * version, policy, binding and freeze, the Safe, and the backing of stake. */
#ifndef BCAI_CLI_EVM_SAFETY_CHECK_H
#define BCAI_CLI_EVM_SAFETY_CHECK_H

#include "cli/evm/chain_client.h"
#include "governance/payload.h"

/* Append the findings. `chain` is the chain's row of chain.status. `decisions`
 * names those that could still execute, and is NULL if they are unknown. */
void safety_check(json_t *findings, struct cli *cli, struct chain_client *c,
		  const json_t *chain, const struct chain_contracts *contracts,
		  bool vault_closed, const char *decisions);

#endif
