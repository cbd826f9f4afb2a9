/* Comparison of the code on a chain with the contracts of all releases. */
#ifndef BCAI_CLI_EVM_KNOWN_CODE_H
#define BCAI_CLI_EVM_KNOWN_CODE_H

#include "cli/evm/chain_client.h"

enum known_code {
	CODE_UNKNOWN,
	CODE_EARLIER,	    /* of gateway version 1 or 2 */
	CODE_WITHOUT_CALLS, /* a treasury of version 3 that lacks `perform` */
	CODE_CURRENT,	    /* any other known code */
};

/* Find the release whose deployment creates the code at an address. */
enum err known_code_at(enum known_code *out, struct chain_client *c,
		       const struct evm_address *at,
		       struct err_text *text) MUST_USE;
/* Check that the address has this release's gateway implementation, including
 * the helper contract to which it delegates. */
enum err known_code_is_gateway(bool *is, struct chain_client *c,
			       const struct evm_address *at,
			       struct err_text *text) MUST_USE;
/* Check that the address has this release's `GatewaySafeguards`. */
enum err known_code_is_safeguards(bool *is, struct chain_client *c,
				  const struct evm_address *at,
				  struct err_text *text) MUST_USE;
/* Check that `input`, the data of a transaction, runs `Deployment` of a release
 * with a known gateway implementation. */
enum err known_code_is_deployment(bool *is, struct chain_client *c,
				  struct bytes input,
				  struct err_text *text) MUST_USE;

#endif
