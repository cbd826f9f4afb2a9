/* The tokens that a node lists for the treasury, for checks and explanations
 * before signing. The ledger does not record symbols or decimals, so they are
 * unverified reports of the node. */
#ifndef BCAI_CLI_SIGNING_ASSETS_H
#define BCAI_CLI_SIGNING_ASSETS_H

#include "cli/core/cli.h"

#include "governance/proposals/actions.h"

/* Initialise with zeros. Each list is requested once, at its first use. */
struct assets {
	bool is_requested;
	json_t *treasury; /* the result of treasury.get, or NULL */
	bool are_tokens_requested;
	json_t *tokens; /* the same with the parameter `tokens` */
	/* The last payment that was simulated, and its call in the result. */
	struct action_transfer simulated;
	json_t *call;
};

void assets_fini(struct assets *assets);

/* Whether the node lists `address` as a token on that EVM chain. Returns false
 * when signing offline. */
bool assets_has_token(struct assets *assets, struct cli *cli, uint64_t chain,
		      const struct evm_address *address);
/* Whether the node has listed all of its tokens on that chain. */
bool assets_are_listed(struct assets *assets, struct cli *cli, uint64_t chain);

/* The decimals of the token that a transfer pays, or -1 if they are unknown. */
int assets_decimals(struct assets *assets, struct cli *cli,
		    const struct action *payment);

/* Its symbol, or "". Borrowed until the next call. */
const char *assets_symbol(struct assets *assets, struct cli *cli,
			  const struct action *payment);

#define ASSETS_AMOUNT_BYTES 192
/* Write the amount of a token transfer as "1,500 DAI", followed by
 * "(unverified)" if only proposals name the token. Returns false if the
 * decimals are unknown. */
bool assets_format_amount(char out[ASSETS_AMOUNT_BYTES], struct assets *assets,
			  struct cli *cli, const struct action *payment);
/* Whether `address`, as the node formats it, is the chain's treasury. */
bool assets_is_treasury(struct assets *assets, struct cli *cli, uint64_t chain,
			const char *address);

/* Print each token payment in whole tokens, with its recipient, to stderr, or
 * that the token's decimals are unknown, and simulate treasury calls. Without
 * --timeout, each request waits only a few seconds, so that a hanging RPC
 * endpoint does not delay a vote. `proposal` is 0 before the submission, which
 * omits the simulation. */
void assets_print_payments(struct assets *assets, struct cli *cli,
			   uint32_t proposal,
			   const struct action_list *actions);

#endif
