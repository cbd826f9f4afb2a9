/* What an end point and its chain can do, found out by trying it. No
 * transaction is sent. */
#ifndef BCAI_CLI_EVM_ENDPOINT_PROBE_H
#define BCAI_CLI_EVM_ENDPOINT_PROBE_H

#include "cli/evm/chain_client.h"

/* The block that the chain calls "finalized". ERR_CHAIN_REFUSED with the end
 * point's words when it has none; else as chain_client_ask. */
enum err endpoint_probe_final_block(struct chain_client *c, uint64_t *block,
				    struct err_text *text) MUST_USE;
/* ERR_CHAIN_REFUSED when the chain lacks instructions of our contracts. */
enum err endpoint_probe_check_cancun(struct chain_client *c,
				     struct err_text *text) MUST_USE;

/* How the node uses it. */
struct endpoint_probe_use {
	const char *prefix; /* of each finding; borrowed */
	struct evm_address gateway;
	uint64_t finality_depth; /* 0: it asks for "finalized" */
	uint64_t fee_cap_gwei;	 /* 0: not known */
	uint64_t start_block;	 /* 0: not known */
	bool sends;		 /* it relays */
};

/* Add a finding for each limit: a good one where the node copes with it, a bad
 * one with the remedy where it does not. Without limits there is one that says
 * so. False when the end point has stopped answering. */
bool endpoint_probe_run(json_t *findings, struct chain_client *c,
			const struct endpoint_probe_use *use);
/* The finding for one that does not answer. */
void endpoint_probe_add_failure(json_t *findings, const char *prefix,
				enum err e, const struct err_text *text);

#endif
