/* Inspection of a token through an RPC endpoint: whether it can give voting
 * power, and with which clock and unit. */
#ifndef BCAI_CLI_POWER_TOKEN_PROBE_H
#define BCAI_CLI_POWER_TOKEN_PROBE_H

#include "cli/evm/chain_client.h"
#include "governance/power/token.h"

struct token_facts {
	struct power_token token;
	struct u256 supply; /* in base units */
	uint64_t base;	    /* the supply as voting power, above 0 */
	uint8_t scale;	    /* of `base`; 0 for a new network */
};

/* Read the token at the latest block. Its source is its votes, unless it has
 * none or `wants_balances` is set. Returns ERR_CHECK_FAILED with the reason
 * if it is unsuitable. Any other error is the endpoint's. `stated_supply` is
 * the number of tokens of a collection without totalSupply(), as typed, or
 * NULL. */
enum err token_probe(struct token_facts *out, struct chain_client *client,
		     const struct evm_address *address, bool wants_balances,
		     const char *stated_supply, struct err_text *text) MUST_USE;
/* Like token_probe(), for a network's token, whose unit `out` keeps. Also
 * returns ERR_CHECK_FAILED if the interface, clock or decimals differ. */
enum err token_probe_compare(struct token_facts *out,
			     struct chain_client *client,
			     const struct power_token *token,
			     struct err_text *text) MUST_USE;

/* Send a request that returns one amount, and take the request. Returns
 * ERR_CHAIN_CONTRACTS if the call reverts or returns something else. */
enum err token_read(struct u256 *out, struct chain_client *client,
		    json_t *request, struct err_text *text) MUST_USE;
/* Like token_read() for totalSupply(), but a collection without that function
 * gives ERR_OK, and sets *is_stated. */
enum err token_read_total(struct u256 *out, bool *is_stated,
			  struct chain_client *client,
			  const struct evm_address *token,
			  const uint64_t *block,
			  struct err_text *text) MUST_USE;
/* Open the token's chain through --endpoint, or else through the endpoints in
 * the node's configuration. */
enum err token_open_chain(struct chain_client **out, struct cli *cli,
			  const struct power_token *token,
			  struct err_text *text) MUST_USE;

#endif
