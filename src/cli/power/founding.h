/* Founding a network with a token: the options --token and --endpoint, the
 * proposed parameters, and the endpoint in a node's configuration. */
#ifndef BCAI_CLI_POWER_FOUNDING_H
#define BCAI_CLI_POWER_FOUNDING_H

#include "admin/methods/power_methods.h"
#include "cli/power/old_state.h"
#include "cli/power/token_probe.h"
#include "ledger/genesis.h"

/* The start of the --param that states the size of a collection. */
#define FOUNDING_SUPPLY "power.supply="

/* Set the token, and parameters that suit its supply. */
void founding_apply(struct genesis *genesis, const struct token_facts *facts);
/* Read the token at the address `word` through --endpoint. */
enum err founding_probe(struct token_facts *out, const struct cli *cli,
			const char *word, struct err_text *text) MUST_USE;
/* The same with a choice in the place of --balances. */
enum err founding_probe_as(struct token_facts *out, const struct cli *cli,
			   const char *word, bool wants_balances,
			   struct err_text *text) MUST_USE;
/* Test the old state at --endpoint for the longest vote of the genesis. */
enum err founding_check_history(struct old_state *out, const struct cli *cli,
				const struct genesis *genesis,
				struct err_text *text) MUST_USE;
/* Read and apply the token of --token. Does nothing without that option. */
enum err founding_take_token(struct cli *cli, struct genesis *genesis,
			     struct err_text *text) MUST_USE;

/* Verify that a validator can read the token through --endpoint. */
enum err founding_check_endpoint(struct cli *cli,
				 const struct power_token *token,
				 struct err_text *text) MUST_USE;
/* Add --endpoint to config.yaml, unless the file already lists the chain.
 * `added` may be NULL. */
enum err founding_add_endpoint(const struct cli *cli,
			       const struct power_token *token, bool *added,
			       struct err_text *text) MUST_USE;

/* The token of the running node's network, or else of --genesis or of the
 * data directory's genesis. Returns false if the network has no token. */
bool founding_find_token(struct power_token *out, struct cli *cli);

/* Print a result of voting_token_value() on one line. */
void founding_show_token(const json_t *token);

#endif
