/* Checks for a change of the network that owns a vault.
 *
 * The successor knows the stake only from its genesis, so a deposit or a
 * withdrawal after that genesis was written is lost or paid twice. */
#ifndef BCAI_CLI_EVM_SUCCESSION_H
#define BCAI_CLI_EVM_SUCCESSION_H

#include "cli/evm/chain_client.h"

/* The vault as the successor gets it. */
struct succession {
	struct evm_address vault;
	struct hash network;	 /* the successor's genesis hash */
	const char *genesis;	 /* a file that may contain that genesis */
	uint64_t total;		 /* micro-tokens */
	uint64_t first_sequence; /* the successor credits deposits from here */
};

/* The stake of a network's genesis in micro-tokens, or 0 if the file is not
 * that network's genesis. */
uint64_t succession_genesis_stake(const struct hash *network, const char *file);

/* Compare the vault with the successor's genesis, and append a sentence to
 * `warnings` for each difference and for each check that is impossible. */
void succession_check(json_t *warnings, struct chain_client *client,
		      const struct succession *s);
/* The same for a handover that is not complete yet. `word` names the successor
 * by its genesis file or hash. Adds `warnings` to `result`. */
enum err succession_check_planned(json_t *result, struct chain_client *client,
				  const struct evm_address *vault,
				  const struct hash *network, const char *word,
				  struct err_text *text) MUST_USE;

#endif
