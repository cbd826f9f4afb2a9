/* The signers' open requests to replace a gateway's guards.
 *
 * The gateway stores a request under the hash of its guards, so the requests
 * are found through its logs. */
#ifndef BCAI_CLI_EVM_GUARDS_REQUESTS_H
#define BCAI_CLI_EVM_GUARDS_REQUESTS_H

#include "cli/evm/gateway_state.h"

struct guards_request {
	bool is_open;
	uint64_t from_s; /* end of the notice period; 0: not approved */
};

/* Read the state of the request for these guards. */
enum err guards_request_read(struct guards_request *out, struct chain_client *c,
			     const struct evm_address *gateway,
			     const struct chain_group *guards,
			     struct err_text *text) MUST_USE;

/* Add the open requests to `result` as `guards_requests`, a list of {guards,
 * from_ms}, and `guards_requests_unread` if there may be others. Each field is
 * absent unless it is set. */
enum err guards_requests_put(json_t *result, struct chain_client *c,
			     const struct evm_address *gateway,
			     const struct gateway_state *state,
			     struct err_text *text) MUST_USE;

#endif
