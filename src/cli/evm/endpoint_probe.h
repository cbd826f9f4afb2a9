/* Probes for the capabilities and limits of an RPC endpoint and its chain. No
 * probe sends a valid transaction. */
#ifndef BCAI_CLI_EVM_ENDPOINT_PROBE_H
#define BCAI_CLI_EVM_ENDPOINT_PROBE_H

#include "cli/evm/chain_client.h"

/* Get the number of the "finalized" block. Returns ERR_CHAIN_REFUSED with the
 * endpoint's message if there is no such block, otherwise as
 * chain_client_ask(). */
enum err endpoint_probe_final_block(struct chain_client *c, uint64_t *block,
				    struct err_text *text) MUST_USE;
/* Returns ERR_CHAIN_REFUSED if the chain lacks the Cancun instructions that the
 * contracts use. */
enum err endpoint_probe_check_cancun(struct chain_client *c,
				     struct err_text *text) MUST_USE;

/* How the node uses the endpoint. */
struct endpoint_probe_use {
	const char *prefix; /* of each finding; borrowed */
	struct evm_address gateway;
	uint64_t finality_depth; /* 0: uses the "finalized" block */
	uint64_t fee_cap_gwei;	 /* 0: not known */
	uint64_t start_block;	 /* 0: not known */
	bool sends;		 /* the node relays transactions */
};

/* Add a finding for each limit of the endpoint: a passing one if the node can
 * work around the limit, otherwise a failing one with the remedy. If there are
 * no limits, add one finding that reports this. Returns false if the endpoint
 * stopped responding. */
bool endpoint_probe_run(json_t *findings, struct chain_client *c,
			const struct endpoint_probe_use *use);
/* Add the finding for an endpoint that does not respond. */
void endpoint_probe_add_failure(json_t *findings, const char *prefix,
				enum err e, const struct err_text *text);

#endif
