/* The rules and settings of a new network. Every command that founds a network
 * gets them here, so that the same options give the same network. */
#ifndef BCAI_CLI_SETUP_NEW_NETWORK_H
#define BCAI_CLI_SETUP_NEW_NETWORK_H

#include "cli/core/cli.h"

#include "ledger/genesis.h"

struct founders;

/* Fill a genesis from setup_genesis() with the rules, accounts and offices that
 * the command's options give. `setup` may ask on the terminal. Refuses a
 * genesis in which nobody can propose. */
enum err new_network_decide(struct cli *cli, struct genesis *genesis,
			    struct err_text *text) MUST_USE;

/* The same for `genesis make`. Without --accounts, the accounts are those of
 * the entries. */
enum err new_network_of_founders(struct cli *cli, struct genesis *genesis,
				 const struct founders *founders,
				 struct err_text *text) MUST_USE;

/* Apply only the offices, preset, token and parameters, for `testnet up`. A
 * test network otherwise keeps the ledger's defaults, to show every mechanism.
 */
enum err new_network_for_test(struct cli *cli, struct genesis *genesis,
			      struct err_text *text) MUST_USE;

/* Returns ERR_GENESIS if no account can submit a proposal, and nobody can
 * invite one that could. */
enum err new_network_check_proposer(const struct cli *cli,
				    const struct genesis *genesis,
				    struct err_text *text) MUST_USE;

/* Check that the options of a repeated `setup` agree with the existing genesis.
 * ERR_FILE_EXISTS names the first parameter that differs. */
enum err new_network_compare(struct cli *cli, const struct genesis *existing,
			     struct err_text *text) MUST_USE;

/* Whether a new node of this network serves only members and admitted peers. */
bool new_network_is_private(const struct genesis *genesis);

#endif
