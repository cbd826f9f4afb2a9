/* The consequences of a genesis for its staked accounts: which can propose, how
 * much support decides, and which keys the network cannot do without. */
#ifndef BCAI_CLI_SETUP_STAKE_RULES_H
#define BCAI_CLI_SETUP_STAKE_RULES_H

#include "ledger/genesis.h"

#include <jansson.h>

/* The micro-tokens that a proposer needs; at least 1. */
uint64_t stake_rules_proposer_stake(const struct genesis *genesis);
bool stake_rules_have_proposer(const struct genesis *genesis);

/* Each returns a paragraph as a JSON string. */
json_t *stake_rules_power(const struct genesis *genesis);
json_t *stake_rules_least_support(const struct genesis *genesis);
/* NULL if decisions would survive the loss of the 30 largest accounts, or if
 * they depend on later deposits anyway. */
json_t *stake_rules_vital_keys(const struct genesis *genesis);

#endif
