/* The token of `testnet up --token demo`, and the wallets of its holders. */
#ifndef BCAI_CLI_TESTNET_DEMO_TOKEN_H
#define BCAI_CLI_TESTNET_DEMO_TOKEN_H

#include "cli/power/token_probe.h"
#include "cli/testnet/network.h"

bool demo_token_is_chosen(const struct cli *cli);
/* Everything but the address, which is not known before the deployment. */
void demo_token_facts(struct token_facts *out, bool counts_balances);
/* Start the network's first chain, deploy the token, fund the holders, and put
 * the token's address into the genesis. */
enum err demo_token_create(struct network *net, const struct network_spec *spec,
			   struct err_text *text) MUST_USE;

#endif
