/* Lookup of the releases in a chain batch that a restore has lost. Only the EVM
 * transaction names their owners; the events do not. SPEC authority 4.1. */
#ifndef BCAI_BRIDGE_VAULT_RELEASE_LOOKUP_H
#define BCAI_BRIDGE_VAULT_RELEASE_LOOKUP_H

#include "bridge/reading/contract_calls.h"
#include "governance/bridge/stake_release.h"

/* Starts as zeros. Call chain_rpc_forget() for it before freeing it. */
struct release_lookup {
	struct bridge_chain *client;
	uint8_t list[RELEASES_BYTES_MAX];
	size_t size;
	bool is_known, is_asking;
	uint64_t since_ms, again_ms;
	struct failures failures;
};

/* Lend the releases to the report, if they add up to its amount. Returns false
 * while its transaction is being requested. */
bool release_lookup_fill(struct release_lookup *l, struct bridge_chain *c,
			 struct payload_chain_report *r);
bool release_lookup_problem(const struct release_lookup *l,
			    struct err_text *text);

#endif
