/* The unit in which amounts of voting power are displayed: micro-tokens, or
 * the unit of the network's token. */
#ifndef BCAI_CLI_CORE_AMOUNTS_H
#define BCAI_CLI_CORE_AMOUNTS_H

#include "cli/core/cli.h"

/* Take the unit from this command's node, if it contacts one. May be NULL. */
void amounts_use_node(struct cli *cli);
/* Take the unit from a result of voting_token_value(), unless that is NULL. */
void amounts_use_token(const json_t *token);

/* The token's symbol, or NULL if the network has no token. */
const char *amounts_symbol(void);
/* The decimal places of a field with this unit. */
unsigned amounts_places(enum field_unit unit);

#endif
